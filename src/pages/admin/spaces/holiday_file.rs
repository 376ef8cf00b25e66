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

use super::holidays::{self, closure, part_field, part_text};
use super::tabs::{SpaceView, Tab};
use crate::PageResult;
use crate::admin::{
    context::AdminContext,
    layout::{Section, page},
};
use crate::shared::{
    alert::alert, context::PageContext, field::Field, flash::Flash, form::Form, layout::icon,
    locale::Locale, upload::Upload,
};

const FILE: &str = "file";
/// Each date of the preview, then a space and any doubt that it is a public holiday. Its other
/// fields have the date in their names.
const LISTED: &str = "listed";
/// The sentences about what the preview leaves out.
const NOTE: &str = "note";
/// The most dates of a preview, which must stay within the fields of a form.
const MAX_LISTED: usize = 200;
/// The most unreadable events that are named.
const MAX_NAMED: usize = 10;
/// The doubt of the days that the preview folds away.
const OBSERVANCE: &str = "observance";

fn field(date: LocalDate, name: &str) -> String {
    format!("day/{date}/{name}")
}

/// The dates of a preview, each with its doubt or an empty text.
fn listed(form: &Form) -> impl Iterator<Item = (LocalDate, &str)> {
    form.all(LISTED).iter().filter_map(|text| {
        let (date, doubt) = text.split_once(' ').unwrap_or((text, ""));
        Some((date.parse().ok()?, doubt))
    })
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

/// The fields of a file's preview. The nearest public holidays are ticked, as many as fit.
fn days_of(ctx: &PageContext, file: &HolidayFile, details: &SpaceDetails) -> Form {
    let locale = &ctx.locale;
    let today = earliest_today(ctx.service());
    let upcoming = details.closures.iter().filter(|closure| closure.date >= today).count();
    let room = MAX_CLOSURES.at(ctx.service().replica().format()).saturating_sub(upcoming);
    let is_known = |date| details.closures.iter().any(|closure| closure.date == date);
    let mut new: Vec<_> = file.days.iter().filter(|day| !is_known(day.date)).collect();

    // Doubtful days get only the rows that the public holidays leave.
    let doubt = |date| file.doubts.get(&date).copied().unwrap_or_default();
    let public = new.iter().filter(|day| doubt(day.date).is_empty()).count();
    new.sort_by_key(|day| (!doubt(day.date).is_empty(), doubt(day.date) == OBSERVANCE));

    let mut form = Form::of_query(ctx, "");
    for (number, day) in new.iter().enumerate().take(MAX_LISTED) {
        form.set(&field(day.date, "reason"), day.reason.clone().map_or_default(String::from));
        form.set(&field(day.date, "closed"), part_text(*day.part));
        if number < room.min(public) {
            form.set(&field(day.date, "add"), "yes");
        }
        form.add(LISTED, format!("{} {}", day.date, doubt(day.date)));
    }

    if new.iter().any(|day| doubt(day.date) == "unmarked") {
        form.add(NOTE, locale.t("holiday-file-unmarked"));
    }
    for (message, count) in [
        ("holiday-file-known", file.days.len() - new.len()),
        ("holiday-file-outside", file.outside),
        ("holiday-file-full", public.saturating_sub(room)),
        ("holiday-file-unlisted", new.len().saturating_sub(MAX_LISTED.max(public))),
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
    let mut days: Vec<_> = listed(form).collect();
    days.sort_unstable();
    let observances: Vec<_> = days.extract_if(.., |(_, doubt)| *doubt == OBSERVANCE).collect();
    let has_ticked_observance = observances.iter().any(|(date, _)| form.has(&field(*date, "add")));

    html! {
        (alert(ctx, problem))
        p { (locale.t(if form.has(LISTED) { "holiday-file-choose" } else { "holiday-file-none" })) }
        @for note in form.all(NOTE) {
            p.fine.user-text { (note) }
            input type="hidden" name=(NOTE) value=(note);
        }
        @for (date, doubt) in days { (row(ctx, form, date, doubt)) }
        @if !observances.is_empty() {
            details open[has_ticked_observance] {
                @let count = [("count", observances.len().into())];
                summary { (locale.t_with("holiday-file-observances", &count)) }
                div.stack { @for (date, doubt) in observances { (row(ctx, form, date, doubt)) } }
            }
        }
        @if form.has(LISTED) {
            button.main { (locale.t("holiday-file-save")) }
        } @else {
            (file_form(ctx, None))
        }
    }
}

fn row(ctx: &PageContext, form: &Form, date: LocalDate, doubt: &str) -> Html {
    let locale = &ctx.locale;
    let [add, reason, closed] = ["add", "reason", "closed"].map(|name| field(date, name));
    let regional = (doubt == "regional").then(|| locale.t("holiday-file-regional"));
    let words = [Some(locale.full_date(date)), form.optional(&reason), regional];
    let label = words.into_iter().flatten().collect::<Vec<_>>().join(" · ");
    let part_label = format!("{}: {}", locale.t("holiday-closed"), locale.full_date(date));

    html! {
        div.side-by-side {
            input type="hidden" name=(LISTED) value={ (date) " " (doubt) };
            input type="hidden" name=(reason) value=(form.text(&reason));
            (Field::checkbox(&add, label, form.has(&add)).class("user-text").show(ctx, None))
            (part_field(ctx, &closed, part_label, &form.text(&closed)).hide_label().show(ctx, None))
        }
    }
}

/// Adds the days that are ticked, and returns their number.
async fn save(admin_ctx: &AdminContext, space: &str, form: &Form) -> Result<usize, Failure> {
    let service = admin_ctx.ctx.service();
    let text = |date, name| form.optional(&field(date, name));
    let ticked: Vec<_> =
        listed(form).map(|(date, _)| date).filter(|date| text(*date, "add").is_some()).collect();
    let added: Vec<_> = ticked
        .iter()
        .map(|&date| {
            closure(date.to_string(), text(date, "reason"), text(date, "closed").as_deref())
        })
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
    let dates = ticked.iter().map(|date| *date..=*date).collect();
    holidays::save(admin_ctx, space, form, dates, change).await?;
    Ok(added.len())
}
