//! The pages that list, create and edit spaces: opening hours, closures and rules.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

mod closures;
pub(super) mod first;
pub(super) mod new;
pub(super) mod places;
pub(super) mod rules;
mod time_zone;
pub(super) mod zone;

use std::collections::BTreeMap;

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{
    problem::{Code, Problem},
    spaces::wire::{DayHours, HoursBody, Period, SpaceBody, SpaceChange, VisibilityBody},
};
use mesto_booking::model::spaces::layout::{MAX_SLOT_MINUTES, MIN_SLOT_MINUTES};
use mesto_booking::values::calendar::LocalDate;
use mesto_booking::values::gate;
use mesto_booking::values::ids::SpaceId;
use mesto_booking::values::text::Slug;
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::bookings::outside_hours::OutsideHours;
use mesto_service::use_cases::spaces::floors::SpaceCounts;
use mesto_service::{Failure, FieldError, Staff};

use super::{
    context::AdminContext,
    done, form_problem,
    inputs::{DAYS, map_errors, number, require_valid},
    layout::{Section, page, space_tabs},
    meetings::questions,
    removal,
};
use crate::{
    PageResult,
    shared::{
        alert::alert,
        calls::{all_spaces, read, with_retries},
        context::PageContext,
        draft::Draft,
        field::Field,
        form::Form,
        layout::redirect,
        links::{encoded, parameter, with_query},
        locale::Locale,
    },
};

const PAGE: usize = 100;
/// The maximum number of days listed with bookings outside the opening hours or in closures.
const OUTSIDE_HOURS_DAYS: usize = 10;

/// All spaces, and the form of a new one.
pub(crate) async fn list(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    let after = parameter(query.as_deref().unwrap_or(""), "after").and_then(|id| id.parse().ok());
    list_page(&admin_ctx, after, None).await
}

async fn list_page(
    admin_ctx: &AdminContext,

    after: Option<SpaceId>,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let read = read(|consistency| service.counted_spaces(admin, consistency, after, PAGE)).await?;

    let locale = &ctx.locale;
    let spaces =
        sorted_by_name(&read.indexed.value.items, |counts| counts.space.details.name.as_str());
    let problem = sent.map(|(_, problem)| problem);
    let suggested = new::Suggested {
        name: "",
        time_zone: spaces.first().map(|counts| counts.space.details.time_zone.as_str()),
    };

    let main = html! {
        div.page-head {
            h1 { (locale.t("admin-spaces")) }
            a.button.small href="/admin/setup" { (locale.t("setup-guide")) }
        }

        div.cards.spaces { @for counts in &spaces { (card(ctx, counts)) } }
        @if let Some(next) = read.indexed.value.next {
            p.actions {
                a.button href=(with_query("/admin/spaces", [("after", next.to_string())])) {
                    (locale.t("more"))
                }
            }
        }

        details.card.new open[spaces.is_empty() || sent.is_some()] {
            summary { (locale.t("space-new")) }
            (alert(ctx, problem))
            form.stack method="post" action="/admin/spaces" data-send {
                (new::fields(ctx, &suggested, sent))
                button.main { (locale.t("space-make")) }
            }
        }
    };

    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Spaces, locale.t("admin-spaces"), &main)
        .scripts(&["new-space.js"])
        .at_index(read.indexed.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

fn card(ctx: &PageContext, counts: &SpaceCounts) -> Markup {
    let locale = &ctx.locale;
    let details = &counts.space.details;
    let arguments = [("halls", counts.halls.into()), ("desks", counts.desks.into())];
    html! {
        a.card.link href={ "/admin/spaces/" (details.slug) } {
            h2 { (details.name) }
            p { (locale.t_with("space-counts", &arguments)) }
            p.fine { (details.time_zone) }
            p {
                @if counts.space.is_archived() {
                    span.tag { (locale.t("space-archived")) }
                }
                @else {
                    span.tag.free[details.open] {
                        (locale.t(if details.open { "space-open" } else { "space-shut" }))
                    }
                }
                @if counts.space.is_private() { " " span.tag { (locale.t("space-members-only")) } }
            }
        }
    }
}

/// Creates a space, and opens the editor for its first hall.
pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    match new::create(&admin_ctx, &form).await {
        Ok(slug) => Ok(redirect(&format!("/admin/spaces/{slug}/new-hall"), Vec::new())),
        Err(failure) => {
            let problem = form_problem(failure, &admin_ctx.ctx, &form)?;
            list_page(&admin_ctx, None, Some((&form, &problem))).await
        }
    }
}

/// A space, with the form that changes it.
pub(crate) async fn show(admin_ctx: AdminContext, Path(space): Path<String>) -> PageResult {
    space_page(&admin_ctx, &space, None, None).await
}

/// Renders a space's page. `warning` takes the place of the error summary of `sent`.
async fn space_page(
    admin_ctx: &AdminContext,
    space: &str,

    sent: Option<(&Form, &Problem)>,
    warning: Option<Markup>,
) -> PageResult {
    let AdminContext { ctx, admin, caller } = admin_ctx;
    let service = ctx.service();
    let found = read(|consistency| service.exported_space(admin, consistency, space)).await?;
    let whole = &found.indexed.value;
    let staff = Staff::User(*caller);
    let outside =
        read(|consistency| service.outside_hours(&staff, consistency, space)).await?.indexed.value;
    let spaces = all_spaces(ctx).await?.indexed.value;

    let body = SpaceBody::show(whole);
    let name = whole.space.details.name.to_string();
    let problem = sent.map(|(_, problem)| problem);
    let locale = &ctx.locale;
    let slug = &whole.space.details.slug;
    let main = html! {
        div.page-head {
            h1 { (name) }
            (space_tabs(ctx, &spaces, whole.space.id, |slug| format!("/admin/spaces/{slug}")))
            div.buttons {
                a.button.small href="/admin/spaces" { (locale.t("space-all")) }
                a.button.small href={ "/spaces/" (slug) } { (locale.t("space-as-member")) }
            }
        }

        @if whole.space.is_archived() {
            (removal::banner(ctx, &format!("/admin/spaces/{slug}"), &name))
        }
        (outside_hours(ctx, slug, &outside))

        form.card.stack.settings method="post" action={ "/admin/spaces/" (slug) } data-send {
            (ctx.hidden_fields())
            (Draft::new(ctx, sent).version("revision", whole.space.schedule_revision))
            (warning.unwrap_or_else(|| alert(ctx, problem)))
            (settings(ctx, &body, sent))
            (rules::space_fields(ctx, whole, sent))
            button.main { (locale.t("save")) }
        }

        @if !whole.space.is_archived() {
            p.actions {
                a.button href={ "/admin/spaces/" (slug) "/remove" } { (locale.t("remove-space")) }
            }
        }
    };

    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Spaces, name, &main)
        .at_index(found.indexed.index, found.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// Renders the bookings that fall in closures or outside the opening hours. Nothing else reports
/// them.
fn outside_hours(ctx: &PageContext, slug: &Slug, outside: &OutsideHours) -> Markup {
    let locale = &ctx.locale;
    let count = [("count", outside.count().into())];
    let id = if outside.complete { "stranded" } else { "stranded-so-far" };
    let day_link = |date: &LocalDate| {
        let date = date.to_string();
        let pairs = [
            ("space", slug.to_string()),
            ("status", "active".to_owned()),
            ("from", date.clone()),
            ("to", date),
        ];
        with_query("/admin/bookings", pairs)
    };

    html! {
        @if !outside.days.is_empty() {
            div.verdict.bad role="status" {
                strong { (locale.t_with(id, &count)) }
                p { (locale.t("stranded-why")) }
                ul {
                    @for (date, day) in outside.days.iter().take(OUTSIDE_HOURS_DAYS) {
                        li {
                            a href=(day_link(date)) {
                                (locale.short_date(*date)) ": "
                                (locale
                                    .t_with("stranded-of-day", &[("count", day.bookings.into())]))
                            }
                            @if day.closed {
                                " · "
                                a href={ "/admin/spaces/" (slug) "/clear?date=" (date) } {
                                    (locale.t("clear"))
                                }
                            }
                        }
                    }
                    @if outside.days.len() > OUTSIDE_HOURS_DAYS { li { "…" } }
                }
            }
        }
    }
}

fn settings(ctx: &PageContext, body: &SpaceBody, sent: Option<(&Form, &Problem)>) -> Markup {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let summary = &body.summary;

    let name = Field::text("name", locale.t("place-name"));
    let address = Field::text("address", locale.t("space-address"));
    let slug = Field::text("slug", locale.t("space-slug"))
        .hint(locale.t("space-slug-hint"))
        .refused_as(Code::SlugTaken);
    let time_zone = Field::text("time_zone", locale.t("space-time-zone"))
        .hint(locale.t("space-time-zone-hint"));
    let slot = Field::input("number", "slot_minutes", locale.t("space-slot"))
        .hint(locale.t("space-slot-hint"));
    let closed_days = Field::textarea("closures", locale.t("space-closures"), 4)
        .hint(locale.t("space-closures-hint"))
        .errors_by_line();

    let visibility = match summary.visibility {
        VisibilityBody::Public => "public",
        VisibilityBody::Members => "members",
    };
    let audiences = [("members", "space-members-only"), ("public", "space-public")]
        .map(|(value, id)| (value.to_owned(), locale.t(id)));

    html! {
        h2 { (locale.t("space-settings")) }
        (draft.checkbox("open", locale.t("space-takes-bookings"), summary.open))

        div.columns {
            (draft.field(name, &summary.name))
            @if ctx.service().is_enabled(gate::HAS_SPACE_ADDRESSES) {
                (draft.field(address, summary.address.as_deref().unwrap_or_default()))
            }
            (draft.field(slug, &summary.slug))
            (draft.field(time_zone, &summary.time_zone))
            (draft.field(slot, &summary.slot_minutes.to_string()))
            (draft.choice("visibility", &locale.t("space-visibility"), audiences, visibility))
        }

        fieldset {
            legend { h3 { (locale.t("space-hours")) } }
            p.hint { (locale.t("space-hours-hint")) }
            (hours_fields(ctx, draft, &body.opening_hours))
        }
        (draft.field(closed_days, &closures::show(&body.closures)))
    }
}

/// Renders the opening hours of each weekday.
fn hours_fields(ctx: &PageContext, draft: Draft<'_>, hours: &HoursBody) -> Markup {
    let locale = &ctx.locale;
    html! {
        div.columns.hours {
            @for (number, day) in DAYS.iter().enumerate() {
                @let label = locale.t(&format!("weekday-{}", number + 1));
                @let field = Field::text(&format!("opening_hours/{day}"), label);
                (draft.field(field, &show_hours(hours.get(*day))))
            }
        }
    }
}

/// Points an error at the field that causes it, in the form of a space or of a zone.
fn point_at_field(error: &mut FieldError, form: &Form) {
    // Of periods that overlap, the API names the day only in its explanation.
    if error.pointer == "/opening_hours"
        && let Some(day) = DAYS.iter().find(|day| error.detail.starts_with(*day))
    {
        error.pointer = format!("/opening_hours/{day}");
    }

    closures::point_at_line(error, form);
    questions::point_at_row(error, form);
}

/// Formats a day's opening hours, as in `08:00–20:00, 21:00–23:00`.
fn show_hours(day: Option<&DayHours>) -> String {
    let periods = day.into_iter().flat_map(|day| &day.0);
    let shown: Vec<String> =
        periods.map(|Period([opens, closes])| format!("{opens}–{closes}")).collect();
    shown.join(", ")
}

fn hours_of(form: &Form) -> HoursBody {
    let day = |day: &&str| {
        let text = form.text(&format!("opening_hours/{day}"));
        let hours = (!text.trim().is_empty()).then(|| DayHours::typed(&text));
        ((*day).to_owned(), hours.unwrap_or_default())
    };
    DAYS.iter().map(day).collect::<BTreeMap<_, _>>()
}

/// The change that a form asks for: all of it, since the form shows all of it.
fn change_of(locale: &Locale, form: &Form) -> Result<SpaceChange, Failure> {
    let mut wrong: Vec<FieldError> = Vec::new();
    let hours = hours_of(form);
    let rules = rules::of_space(form, &mut wrong);
    let slot_minutes =
        number(form, "slot_minutes", MIN_SLOT_MINUTES..=MAX_SLOT_MINUTES, &mut wrong);
    let closures = closures::read(locale, form, &mut wrong);

    let visibility = match form.text("visibility").as_str() {
        "" => None,
        "public" => Some(VisibilityBody::Public),
        "members" => Some(VisibilityBody::Members),
        _ => {
            wrong.push(FieldError::new("/visibility", "not_an_option", "it is public or members"));
            None
        }
    };
    require_valid(wrong)?;

    Ok(SpaceChange {
        slug: Some(form.text("slug").trim().to_owned()),
        name: Some(form.text("name")),
        time_zone: Some(form.text("time_zone").trim().to_owned()),
        slot_minutes,
        opening_hours: Some(hours),
        closures: Some(closures),
        rules: Some(rules),
        open: Some(form.optional("open").is_some()),
        visibility,
        address: (!form.all("address").is_empty()).then(|| form.optional("address")),
    })
}

/// Changes a space, if it is as it was when the form was shown.
pub(crate) async fn change(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let (failure, warning) = match save(&admin_ctx, &space, &form).await {
        Ok(SaveOutcome::Saved(slug)) => {
            let page = format!("/admin/spaces/{}", encoded(slug.as_str()));
            return Ok(done(ctx, "saved").at(ctx, &page, ""));
        }
        Ok(SaveOutcome::Unconfirmed(warning)) => {
            let why = "confirm the new time zone";
            (Failure::field("/time_zone", "unconfirmed", why), Some(warning))
        }
        Err(failure) => (failure, None),
    };

    let problem = form_problem(failure, ctx, &form)?;
    let problem = map_errors(problem, |error| point_at_field(error, &form));
    space_page(&admin_ctx, &space, Some((&form, &problem)), warning).await
}

enum SaveOutcome {
    /// The space is saved, and has this slug.
    Saved(Slug),
    /// Nothing is saved until this warning about the new time zone is confirmed.
    Unconfirmed(Markup),
}

async fn save(admin_ctx: &AdminContext, space: &str, form: &Form) -> Result<SaveOutcome, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let change = change_of(&ctx.locale, form)?.parse()?;
    if let Some(warning) = time_zone::warning(admin_ctx, space, form).await? {
        return Ok(SaveOutcome::Unconfirmed(warning));
    }

    let revision = form.text("revision").parse().ok();
    let write = form.write();
    let call = || {
        let service = ctx.service();
        service.change_space(admin, &write, form.channel(), space, revision, |details| {
            change.apply(details)
        })
    };
    let saved = with_retries(call).await?.value;
    Ok(SaveOutcome::Saved(saved.space.details.slug))
}
