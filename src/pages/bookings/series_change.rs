//! The form that changes a series from a date on.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::{
    bookings::wire::series::SeriesChangeRequest, meetings::wire::attendee::parse_attendees,
};
use mesto_booking::{
    bookings::{group_and_series::Series, recurrence::Frequency},
    spaces::layout::{Desk, DeskKind},
    text::Description,
};
use mesto_service::bookings::my_bookings::BookingWithPlace;

use super::{
    series_page::{Refused, after, input, series_id},
    sheet::repeat::{WEEKDAYS, weekday_chips},
};
use crate::{
    PageResult,
    meetings::{attendees, details::description_input, pasted_people},
    shared::{
        calls::{read, write},
        context::PageContext,
        dates,
        form::Form,
        input::choice,
        links,
    },
};

/// The desks in use that have the kind and the space of a booking's desk.
pub(super) async fn desks_like(ctx: &PageContext, placed: &BookingWithPlace) -> Vec<Desk> {
    let slug = placed.space.details.slug.as_str();
    let Ok(whole) = read(|consistency| ctx.service().space(ctx.viewer(), consistency, slug)).await
    else {
        return Vec::new();
    };
    let desks = whole
        .indexed
        .value
        .halls
        .iter()
        .flat_map(|(_, desks)| desks);
    desks
        .filter(|it| it.active && it.kind() == placed.desk.kind())
        .cloned()
        .collect()
}

pub(super) fn change_form(
    ctx: &PageContext,
    series: &Series,
    (open, desks): (&[&BookingWithPlace], &[Desk]),
    may_need_approval: bool,
    refused: Option<&Refused<'_>>,
) -> Markup {
    let (locale, refused) = (
        &ctx.locale,
        refused.filter(|it| it.form.path().ends_with("/change")),
    );
    let sent = |name| refused.map(|it| it.form.text(name)).unwrap_or_default();
    let dates = open.iter().map(|it| {
        let (starts, zone) = (
            it.shown.details.booking.interval.starts(),
            &it.shown.details.time_zone,
        );
        (
            links::instant(starts),
            locale.short_date(dates::local_date(starts, zone)),
        )
    });
    let unchanged = (String::new(), locale.t("series-unchanged"));
    let desks = [unchanged].into_iter().chain(
        desks
            .iter()
            .map(|it| (it.id.to_string(), it.label.to_string())),
    );
    html! {
        details.card open[refused.is_some()] { summary { (locale.t("series-change")) }
            form.stack method="post" action={ "/series/" (series.id) "/change" } data-send {
                (ctx.hidden_fields())
                p.hint { (locale.t("series-change-hint")) }
                @if may_need_approval { p.hint { (locale.t("approval-again")) } }
                div.columns {
                    (choice("from", &locale.t("series-change-from"), dates, &sent("from")))
                    (choice("desk", &locale.t("where"), desks, &sent("desk")))
                    (input(ctx, ("start_time", "time", "from"), false, refused))
                    (input(ctx, ("end_time", "time", "to"), false, refused))
                    (input(ctx, ("title", "text", "title"), false, refused))
                    @if ctx.service().has_invitations() { (input(ctx, ("until", "date", "series-until"), false, refused)) }
                }
                @if let Some(next) = open.first().filter(|_| ctx.service().has_invitations()) { (filled_fields(ctx, series, next, refused)) }
                button.main { (locale.t("series-change-confirm")) }
            }
        }
    }
}

/// The fields that show their present values. Each has a hidden copy, so that only an edit changes anything.
fn filled_fields(
    ctx: &PageContext,
    series: &Series,
    next: &BookingWithPlace,
    refused: Option<&Refused<'_>>,
) -> Markup {
    let (details, sent, problem) = (
        &next.shown.details,
        refused.map(|it| it.form),
        refused.map(|it| &it.problem),
    );
    let weekdays = Vec::from_iter(
        series
            .rule
            .weekdays
            .iter()
            .map(|it| WEEKDAYS[usize::from(it)]),
    );
    let (people, description) = (
        attendees::text(&details.attendees),
        details.description.as_ref().map_or("", Description::as_str),
    );
    let value =
        |name: &str, present: &str| sent.map_or_else(|| present.to_owned(), |it| it.text(name));
    let copy = |name: &str, present: &str| html! { input type="hidden" name=(name) value=(value(name, present)); };
    let is_ticked = |number: usize| match sent {
        Some(form) => form.all("weekday").iter().any(|it| it == WEEKDAYS[number]),
        None => weekdays.contains(&WEEKDAYS[number]),
    };
    html! {
        @if !matches!(series.rule.frequency, Frequency::Monthly(..)) { (weekday_chips(ctx, is_ticked)) (copy("was_weekdays", &weekdays.join(" "))) }
        @if next.desk.kind() == DeskKind::Room {
            (attendees::input(ctx, &value("attendees", &people), &value("colleague", ""), problem)) (copy("was_attendees", &people))
            (description_input(ctx, &value("description", description), problem)) (copy("was_description", description))
        }
    }
}

/// Changes the upcoming bookings from a date on. A blank field changes nothing.
pub(crate) async fn change(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let (caller, id, keyed) = (ctx.member()?.caller, series_id(&id)?, form.write());
    let is_edited = |name: &str| {
        !form
            .text(name)
            .trim()
            .lines()
            .eq(form.text(&format!("was_{name}")).trim().lines())
    };
    let weekdays = form.all("weekday").to_vec();
    let request = SeriesChangeRequest {
        from: form.optional("from"),
        desk: form.optional("desk"),
        start_time: form.optional("start_time"),
        // A time input cannot say 24:00.
        end_time: form
            .optional("end_time")
            .map(|it| it.replace("00:00", "24:00")),
        until: form.optional("until"),
        weekdays: Some(weekdays)
            .filter(|it| !it.is_empty() && it.join(" ") != form.text("was_weekdays")),
        description: is_edited("description").then(|| form.optional("description")),
        attendees: (is_edited("attendees") || form.optional("colleague").is_some()).then(Vec::new),
        title: form.optional("title").map(Some),
        answers: crate::meetings::questions::changed(&form),
    };
    let changed = async {
        let mut edit = request.parse()?;
        // Single dates may have other people than the form has shown.
        if edit.attendees.is_some() {
            let former = parse_attendees(&pasted_people::requests(&form.text("was_attendees")))?;
            edit.attendees = Some(attendees::of_form(&ctx, &form, &former).await?);
            edit.former_attendees = Some(former);
        }
        write(|| {
            ctx.service()
                .change_series(&caller, &keyed, form.channel(), id, &edit)
        })
        .await
        .0
    };
    after(&ctx, id, &form, changed.await.map(|_| "changed")).await
}
