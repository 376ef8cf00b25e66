//! The list of the Today page with the people who have no desk: visitors, and the outsiders who
//! attend a meeting.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_booking::{Instant, accounts::account::User};
use mesto_service::Failure;

use super::{PATH, TodayView};
use crate::{
    PageError, PageResult,
    admin::{context::StaffContext, people},
    shared::{calls::with_retries, form::Form, notice::Notice},
    spaces::booking_id,
};

/// The most rows; those who are still expected come first.
const ROWS_MAX: usize = 50;

struct VisitorRow<'a> {
    name: &'a str,
    email: &'a str,
    host: Option<&'a User>,
    room: &'a str,
    expected_at: Instant,
    arrived_at: Option<Instant>,
    /// The path that checks them in.
    action: String,
}

/// The visitors and outside attendees whom the search finds, those who have not arrived first.
fn rows<'a>(screen: &'a TodayView<'_>) -> Vec<VisitorRow<'a>> {
    let mut rows = Vec::from_iter(screen.today.visitors.iter().map(|shown| VisitorRow {
        name: shown.visitor.person.name.as_str(),
        email: shown.visitor.person.email.as_ref().map_or("", |email| email.as_str()),
        host: shown.host.as_ref(),
        room: "",
        expected_at: shown.visitor.expected_at,
        arrived_at: shown.visitor.arrived_at,
        action: format!("/admin/visitors/{}/arrival", shown.visitor.id),
    }));

    for listed in &screen.today.bookings {
        let details = &listed.shown.details;
        let booking = &details.booking;
        if !booking.is_active() || booking.is_pending() {
            continue;
        }

        let outsiders = details
            .attendees
            .iter()
            .filter(|attendee| attendee.is_invited() && attendee.user.is_none());
        rows.extend(outsiders.map(|attendee| VisitorRow {
            name: attendee.person.label(),
            email: attendee.person.email.as_ref().map_or("", |email| email.as_str()),
            host: listed.user.as_ref(),
            room: details.desk_label.as_str(),
            expected_at: booking.interval.starts(),
            arrived_at: attendee.arrived_at,
            action: format!("/admin/bookings/{}/attendees/{}/arrival", booking.id, attendee.number),
        }));
    }

    rows.retain(|row| {
        screen.search.matches(&[row.name, row.email, row.room, row.host.map_or("", User::name)])
    });
    rows.sort_by_key(|row| (row.arrived_at.is_some(), row.expected_at));
    rows
}

pub(super) fn show(screen: &TodayView<'_>) -> Markup {
    let locale = &screen.ctx.locale;
    let rows = rows(screen);

    html! {
        @if !rows.is_empty() {
            section #today-visitors {
                h2 { (locale.t("visitors")) }
                table.dense {
                    tbody { @for row in rows.iter().take(ROWS_MAX) { (table_row(screen, row)) } }
                }
                @if rows.len() > ROWS_MAX {
                    @let more = rows.len() - ROWS_MAX;
                    p.hint { (locale.t_with("visitors-more", &[("count", more.into())])) }
                }
            }
        }
    }
}

fn table_row(screen: &TodayView<'_>, row: &VisitorRow<'_>) -> Markup {
    let ctx = screen.ctx;
    let locale = &ctx.locale;
    let today = &screen.today;
    let time = |at| locale.time(at, &today.space.details.time_zone);

    html! {
        tr {
            th.user-text scope="row" {
                (row.name)
                @if let Some(host) = row.host {
                    " "
                    span.fine {
                        (locale.t_with("guest-of", &[("host", people::name(ctx, host).into())]))
                    }
                }
            }
            td { (row.room) }
            td.when {
                (time(row.expected_at))
                @if let Some(at) = row.arrived_at {
                    span.fine { (locale.t_with("today-arrived-at", &[("time", time(at).into())])) }
                }
            }

            td.do {
                @if row.arrived_at.is_none() && today.date == today.today {
                    form method="post" action=(row.action) data-send {
                        (ctx.hidden_fields())
                        button.small.main
                            aria-label={ (locale.t("today-check-in")) ": " (row.name) }
                        {
                            (locale.t("today-check-in"))
                        }
                    }
                }
            }
        }
    }
}

pub(crate) async fn check_in(
    staff_ctx: StaffContext,
    Path(id): Path<String>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let id = id.parse().map_err(|_| Failure::NotFound("visitor"))?;
    let write = form.write();

    let arrived = with_retries(|| ctx.service().check_in_visitor(caller, &write, id)).await;
    back_to_today(
        &staff_ctx,
        &form,
        arrived.map(|shown| shown.value.visitor.person.name.to_string()),
    )
}

pub(crate) async fn check_in_attendee(
    staff_ctx: StaffContext,
    Path((id, number)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let id = booking_id(&id)?;
    let number = number.parse().map_err(|_| Failure::NotFound("attendee"))?;
    let write = form.write();

    let arrived = with_retries(|| ctx.service().check_in_attendee(staff, &write, id, number)).await;
    let name = arrived.map(|shown| {
        shown
            .value
            .details
            .attendees
            .iter()
            .filter(|attendee| attendee.number == number)
            .map(|attendee| attendee.person.label())
            .collect()
    });
    back_to_today(&staff_ctx, &form, name)
}

/// Redirects back with a notice that names who was checked in, or fails as the check-in did.
fn back_to_today(
    StaffContext { ctx, .. }: &StaffContext,
    form: &Form,
    name: Result<String, Failure>,
) -> PageResult {
    let name = name.map_err(|failure| PageError::of_form(failure, ctx, form))?;
    Ok(Notice::new(ctx.locale.t_with("visitor-checked-in", &[("name", name.into())]))
        .back(ctx, PATH))
}
