//! Adds a space's holidays from an iCalendar file, after a preview in which the owner chooses.
//!
//! The preview is a form that holds all its days, so the file is sent once and stored nowhere.

use axum::extract::Path;
use maud::{Html, html};
use mesto_api::problem::Problem;
use mesto_api::spaces::wire::{ClosureBody, SpaceChange, earliest_today};
use mesto_booking::model::{MAX_CLOSURES, SpaceDetails};
use mesto_booking::values::LocalDate;
use mesto_service::use_cases::{FileError, HolidayFile, MAX_HOLIDAY_FILE_BYTES};
use mesto_service::{Consistency, Failure};

use super::holidays::{closure, part_field, part_text};
use super::tabs::{SpaceView, Tab};
use crate::PageResult;
use crate::admin::{
    context::AdminContext,
    layout::{Section, page},
};
use crate::shared::{
    alert::alert, calls::with_retries, context::PageContext, field::Field, flash::Flash,
    form::Form, layout::icon, locale::Locale, upload::Upload,
};

const FILE: &str = "file";
/// Each date of the preview. Its other fields have the date in their names.
const LISTED: &str = "listed";
/// The sentences about what the preview leaves out.
const NOTE: &str = "note";
/// The most dates of a preview, which must stay within the fields of a form.
const MAX_LISTED: usize = 200;
/// The most unreadable events that are named.
const MAX_NAMED: usize = 10;

fn field(date: &str, name: &str) -> String {
    format!("day/{date}/{name}")
}

pub(super) fn link(view: &SpaceView<'_>) -> Html {
    html! {
        p {
            a href={ (view.path(Tab::Hours)) "/holidays" } {
                (icon("plus")) " " (view.ctx.locale.t("holiday-file"))
            }
        }
    }
}

pub(in crate::admin) async fn show(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
) -> PageResult {
    let details = details(&admin_ctx, &space).await?;
    Ok(render(&admin_ctx.ctx, &details, &file_form(&admin_ctx.ctx, None), None))
}

/// Shows the preview of a file, or saves the days that were ticked in a preview.
pub(in crate::admin) async fn submit(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    upload: Upload<MAX_HOLIDAY_FILE_BYTES>,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let details = details(&admin_ctx, &space).await?;
    let form = &upload.form;

    if form.has(LISTED) {
        return match save(&admin_ctx, &space, form).await {
            Ok(count) => {
                let done = ctx.locale.t_with("holiday-file-added", &[("count", count.into())]);
                Ok(Flash::new(done).at(ctx, &Tab::Hours.path(details.slug.as_str()), ""))
            }
            Err(failure) => {
                let problem = form.problem(ctx, failure)?;
                Ok(render(ctx, &details, &preview(ctx, form, Some(&problem)), Some(&problem)))
            }
        };
    }

    let bytes = upload.file(FILE).map_or_default(|file| file.bytes.clone());
    match ctx.service().read_holidays(bytes, &details.time_zone).await? {
        Ok(file) => {
            let days = days_of(ctx, &file, &details);
            Ok(render(ctx, &details, &preview(ctx, &days, None), None))
        }
        Err(error) => {
            let problem = Problem::field("/file", error.code(), error.to_string());
            let content = file_form(ctx, Some(cause(&ctx.locale, &error)));
            Ok(render(ctx, &details, &content, Some(&problem)))
        }
    }
}

async fn details(admin_ctx: &AdminContext, space: &str) -> Result<SpaceDetails, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let found = ctx.service().exported_space(admin, Consistency::Linearizable, space).await?;
    Ok(found.value.space.details)
}

fn render(
    ctx: &PageContext,
    details: &SpaceDetails,
    content: &Html,
    problem: Option<&Problem>,
) -> axum::response::Response {
    let title = ctx.locale.t("holiday-file");
    let home = Tab::Hours.path(details.slug.as_str());
    let main = html! {
        section.narrow.roomy {
            h1 { (title) " " small { a href=(home) { (details.name) } } }
            form.stack method="post" action={ (home) "/holidays" } enctype="multipart/form-data" {
                (ctx.hidden_fields())
                (content)
            }
        }
    };
    page(ctx, Section::Spaces, title, &main).status_of(problem).show(ctx)
}

fn file_form(ctx: &PageContext, error: Option<String>) -> Html {
    let locale = &ctx.locale;
    let size = [("size", (MAX_HOLIDAY_FILE_BYTES >> 20).into())];
    let file = Field::input("file", FILE, locale.t("holiday-file-label"))
        .attribute("accept", ".ics,text/calendar")
        .hint(locale.t_with("holiday-file-hint", &size))
        .required(true)
        .error(error);
    html! { (file.show(ctx, None)) button.main { (locale.t("holiday-file-preview")) } }
}

fn cause(locale: &Locale, error: &FileError) -> String {
    match error {
        FileError::Empty => locale.t("import-file-empty"),
        FileError::UnsupportedFormat(_) => locale.t("holiday-file-other-format"),
        FileError::TooManyRows => locale.t("holiday-file-too-many"),
        _ => locale.t("holiday-file-damaged"),
    }
}

/// The fields of a file's preview. As many new days are ticked as the space has room for.
fn days_of(ctx: &PageContext, file: &HolidayFile, details: &SpaceDetails) -> Form {
    let locale = &ctx.locale;
    let today = earliest_today(ctx.service());
    let upcoming = details.closures.iter().filter(|closure| closure.date >= today).count();
    let room = MAX_CLOSURES.at(ctx.service().replica().format()).saturating_sub(upcoming);
    let is_known = |date| details.closures.iter().any(|closure| closure.date == date);
    let new: Vec<_> = file.days.iter().filter(|day| !is_known(day.date)).collect();

    let mut form = Form::of_query(ctx, "");
    for (number, day) in new.iter().enumerate().take(MAX_LISTED) {
        let date = day.date.to_string();
        form.set(&field(&date, "reason"), day.reason.clone().map_or_default(String::from));
        form.set(&field(&date, "closed"), part_text(*day.part));
        if number < room {
            form.set(&field(&date, "add"), "yes");
        }
        form.add(LISTED, date);
    }

    for (message, count) in [
        ("holiday-file-known", file.days.len() - new.len()),
        ("holiday-file-outside", file.outside),
        ("holiday-file-full", new.len().saturating_sub(room)),
        ("holiday-file-unread", file.unread.len()),
    ] {
        if count > 0 {
            form.add(NOTE, locale.t_with(message, &[("count", count.into())]));
        }
    }
    for (name, code) in file.unread.iter().take(MAX_NAMED) {
        let why = match *code {
            "unsupported_recurrence" => "holiday-unread-rule",
            "unknown_time_zone" => "holiday-unread-zone",
            "superseded" => "holiday-unread-superseded",
            "malformed" => "holiday-unread-malformed",
            _ => "holiday-unread-date",
        };
        form.add(NOTE, locale.t_with(why, &[("name", name.clone().into())]));
    }
    form
}

fn preview(ctx: &PageContext, form: &Form, problem: Option<&Problem>) -> Html {
    let locale = &ctx.locale;
    let dates = form.all(LISTED).iter().filter_map(|text| text.parse::<LocalDate>().ok());

    html! {
        (alert(ctx, problem))
        p { (locale.t(if form.has(LISTED) { "holiday-file-choose" } else { "holiday-file-none" })) }
        @for note in form.all(NOTE) {
            p.fine.user-text { (note) }
            input type="hidden" name=(NOTE) value=(note);
        }
        @for date in dates { (row(ctx, form, date)) }
        @if form.has(LISTED) {
            button.main { (locale.t("holiday-file-save")) }
        } @else {
            (file_form(ctx, None))
        }
    }
}

fn row(ctx: &PageContext, form: &Form, date: LocalDate) -> Html {
    let locale = &ctx.locale;
    let [add, reason, closed] =
        ["add", "reason", "closed"].map(|name| field(&date.to_string(), name));
    let label = match form.optional(&reason) {
        Some(name) => format!("{} · {name}", locale.full_date(date)),
        None => locale.full_date(date),
    };
    let part_label = format!("{}: {}", locale.t("holiday-closed"), locale.full_date(date));

    html! {
        div.side-by-side {
            input type="hidden" name=(LISTED) value=(date);
            input type="hidden" name=(reason) value=(form.text(&reason));
            (Field::checkbox(&add, label, form.has(&add)).class("user-text").show(ctx, None))
            (part_field(ctx, &closed, part_label, &form.text(&closed)).hide_label().show(ctx, None))
        }
    }
}

/// Adds the days that are ticked, and returns their number.
async fn save(admin_ctx: &AdminContext, space: &str, form: &Form) -> Result<usize, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let text = |date: &str, name| form.optional(&field(date, name));
    let ticked = form.all(LISTED).iter().filter(|date| text(date, "add").is_some());
    let added: Vec<_> = ticked
        .map(|date| closure(date.clone(), text(date, "reason"), text(date, "closed").as_deref()))
        .collect();

    // A date that somebody has added since the preview is replaced, because it is closed only once.
    let change = |stored: SpaceDetails| {
        let kept = stored.closures.iter().map(ClosureBody::show);
        let kept = kept.filter(|old| added.iter().all(|new| new.date != old.date));
        let closures = Some(kept.chain(added.iter().cloned()).collect());
        SpaceChange { closures, ..SpaceChange::default() }
            .parse(earliest_today(service))?
            .apply(stored)
    };
    with_retries(|| service.change_space(admin, form.write(), form.channel(), space, None, change))
        .await?;
    Ok(added.len())
}
