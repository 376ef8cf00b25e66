//! The list of the Today page with the people who have no desk: visitors, and the outsiders who attend a meeting.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_booking::{Instant, accounts::account::User};
use mesto_service::Failure;

use super::{PATH, TodayView};
use crate::{
    PageError, PageResult,
    admin::{context::StaffContext, people},
    shared::{calls::write, form::Form, notice::Notice},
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

fn rows<'a>(screen: &'a TodayView<'_>) -> Vec<VisitorRow<'a>> {
    let mut rows = Vec::from_iter(screen.today.visitors.iter().map(|it| VisitorRow {
        name: it.visitor.person.name.as_str(),
        email: it.visitor.person.email.as_ref().map_or("", |it| it.as_str()),
        host: it.host.as_ref(),
        room: "",
        expected_at: it.visitor.expected_at,
        arrived_at: it.visitor.arrived_at,
        action: format!("/admin/visitors/{}/arrival", it.visitor.id),
    }));
    for listed in
        screen.today.bookings.iter().filter(|it| {
            it.shown.details.booking.is_active() && !it.shown.details.booking.is_pending()
        })
    {
        let details = &listed.shown.details;
        rows.extend(
            details.attendees.iter().filter(|it| it.is_invited() && it.user.is_none()).map(|it| {
                VisitorRow {
                    name: it.person.label(),
                    email: it.person.email.as_ref().map_or("", |it| it.as_str()),
                    host: listed.user.as_ref(),
                    room: details.desk_label.as_str(),
                    expected_at: details.booking.interval.starts(),
                    arrived_at: it.arrived_at,
                    action: format!(
                        "/admin/bookings/{}/attendees/{}/arrival",
                        details.booking.id, it.number
                    ),
                }
            }),
        );
    }
    rows.retain(|it| {
        screen.search.matches(&[it.name, it.email, it.room, it.host.map_or("", User::name)])
    });
    rows.sort_by_key(|it| (it.arrived_at.is_some(), it.expected_at));
    rows
}

pub(super) fn show(screen: &TodayView<'_>) -> Markup {
    let ctx = screen.ctx;
    let locale = &screen.ctx.locale;
    let today = &screen.today;
    let rows = rows(screen);
    let time = |at| locale.time(at, &today.space.details.time_zone);
    html! {
        @if !rows.is_empty() {
            section #today-visitors {
                h2 { (locale.t("visitors")) }
                table.dense {
                    tbody {
                        @for row in rows.iter().take(ROWS_MAX) {
                            tr {
                                th.user-text scope="row" {
                                    (row.name)
                                    @if let Some(host) = row.host {
                                        " "
                                        span.fine {
                                            (locale.t_with(
                                                "guest-of",
                                                &[("host", people::name(ctx, host).into())],
                                            ))
                                        }
                                    }
                                }
                                td { (row.room) }
                                td.when {
                                    (time(row.expected_at))
                                    @if let Some(at) = row.arrived_at {
                                        span.fine {
                                            (locale.t_with(
                                                "today-arrived-at",
                                                &[("time", time(at).into())],
                                            ))
                                        }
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
                }
                @if rows.len() > ROWS_MAX {
                    p.hint {
                        (locale
                            .t_with("visitors-more", &[("count", (rows.len() - ROWS_MAX).into())]))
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
    let (id, keyed) = (id.parse().map_err(|_| Failure::NotFound("visitor"))?, form.write());
    let arrived = write(|| ctx.service().check_in_visitor(caller, &keyed, id)).await.0;
    after(&staff_ctx, &form, arrived.map(|it| it.value.visitor.person.name.to_string()))
}

pub(crate) async fn check_in_attendee(
    staff_ctx: StaffContext,
    Path((id, number)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let (id, number, keyed) = (
        booking_id(&id)?,
        number.parse().map_err(|_| Failure::NotFound("attendee"))?,
        form.write(),
    );
    let arrived = write(|| ctx.service().check_in_attendee(staff, &keyed, id, number)).await.0;
    let name = arrived.map(|it| {
        it.value
            .details
            .attendees
            .iter()
            .filter(|it| it.number == number)
            .map(|it| it.person.label())
            .collect()
    });
    after(&staff_ctx, &form, name)
}

fn after(
    StaffContext { ctx, .. }: &StaffContext,
    form: &Form,
    name: Result<String, Failure>,
) -> PageResult {
    let name = name.map_err(|failure| PageError::of_form(failure, ctx, form))?;
    Ok(Notice::new(ctx.locale.t_with("visitor-checked-in", &[("name", name.into())]))
        .back(ctx, PATH, ""))
}
