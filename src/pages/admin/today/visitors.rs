//! The people of the Today page who have no desk: visitors, and the outsiders who attend a meeting.

use axum::{extract::Path, response::Response};
use mesto_booking::Instant;
use mesto_booking::model::User;
use mesto_booking::values::VisitorId;
use mesto_service::Failure;
use mesto_service::use_cases::Arrival;

use super::{Group, PATH, TodayView};
use crate::{
    PageResult,
    admin::context::StaffContext,
    shared::{
        context::PageContext,
        flash::Flash,
        form::Form,
        path::{PathId, parse_id},
    },
};

pub(super) struct Visit<'a> {
    /// The id of its row in the page.
    pub(super) id: String,
    pub(super) name: &'a str,
    email: &'a str,
    pub(super) host: Option<&'a User>,
    pub(super) room: Option<&'a str>,
    pub(super) expected_at: Instant,
    pub(super) arrived_at: Option<Instant>,
    /// Whether the meeting is over, or for a visitor the day.
    is_over: bool,
    /// The path that checks them in.
    pub(super) action: String,
}

impl Visit<'_> {
    /// No desk is held for a visit, so nobody is late for one.
    pub(super) const fn group(&self) -> Group {
        Group::Of(match (self.is_over, self.arrived_at) {
            (true, _) => Arrival::Ended,
            (false, Some(_)) => Arrival::Arrived,
            (false, None) => Arrival::Expected,
        })
    }
}

/// The visitors and outside attendees whom the search finds.
pub(super) fn found<'a>(screen: &'a TodayView<'_>) -> Vec<Visit<'a>> {
    let today = &screen.today;
    let mut visits = Vec::from_iter(today.visitors.iter().map(|shown| Visit {
        id: shown.visitor.id.to_string(),
        name: shown.visitor.person.name.as_str(),
        email: shown.visitor.person.email.as_ref().map_or("", |email| email.as_str()),
        host: shown.host.as_ref(),
        room: None,
        expected_at: shown.visitor.expected_at,
        arrived_at: shown.visitor.arrived_at,
        is_over: today.date < today.today,
        action: format!("/admin/visitors/{}/arrival", shown.visitor.id),
    }));

    for listed in &today.bookings {
        let details = &listed.shown.details;
        let booking = &details.booking;
        if !booking.is_active() || booking.is_pending() {
            continue;
        }

        let outsiders = details
            .attendees
            .iter()
            .filter(|attendee| attendee.is_invited() && attendee.user.is_none());
        visits.extend(outsiders.map(|attendee| Visit {
            id: format!("{}-{}", booking.id, attendee.number),
            name: attendee.person.label(),
            email: attendee.person.email.as_ref().map_or("", |email| email.as_str()),
            host: listed.user.as_ref(),
            room: Some(details.desk_label.as_str()),
            expected_at: booking.interval.starts(),
            arrived_at: attendee.arrived_at,
            is_over: booking.interval.ends() <= today.now,
            action: format!("/admin/bookings/{}/attendees/{}/arrival", booking.id, attendee.number),
        }));
    }

    visits.retain(|visit| {
        let host = visit.host.map_or("", User::name);
        screen.search.matches(&[visit.name, visit.email, visit.room.unwrap_or_default(), host])
    });
    visits
}

pub(crate) async fn check_in(
    staff_ctx: StaffContext,
    id: PathId<VisitorId>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let id = id.parse()?;

    let call = || ctx.service().check_in_visitor(caller, form.write(), id);
    let arrived = form.submit(ctx, call).await?.value;
    Ok(back_to_today(ctx, arrived.visitor.person.name.to_string()))
}

pub(crate) async fn check_in_attendee(
    staff_ctx: StaffContext,
    Path((id, number)): Path<(String, String)>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, staff, .. } = &staff_ctx;
    let id = parse_id(&id)?;
    let number = number.parse().map_err(|_| Failure::NotFound("attendee"))?;

    let call = || ctx.service().check_in_attendee(staff, form.write(), id, number);
    let attendees = form.submit(ctx, call).await?.value.details.attendees;
    let arrived = attendees.iter().filter(|attendee| attendee.number == number);
    Ok(back_to_today(ctx, arrived.map(|attendee| attendee.person.label()).collect()))
}

/// Redirects back with a message that names who was checked in.
fn back_to_today(ctx: &PageContext, name: String) -> Response {
    Flash::new(ctx.locale.t_with("visitor-checked-in", &[("name", name.into())])).back(ctx, PATH)
}
