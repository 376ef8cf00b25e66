//! Attendees on the pages: those of a booking, and the meetings that a member is invited to.

use maud::{Html, html};
use mesto_booking::Instant;
use mesto_booking::model::{Attendee, Booking, BookingStatus, Meeting, Response};
use mesto_booking::query::BookingDetails;
use mesto_booking::values::{BookingId, DeskId, SeriesId, gate};
use mesto_service::Failure;
use mesto_service::use_cases::{Invitation, Listing};

use super::people_list::Chip;
use crate::{
    PageResult,
    bookings::Status,
    shared::{calls::read, context::PageContext, flash::Flash, form::Form, path::PathId},
};

/// The attendees of a booking, for its organiser and staff.
pub(crate) fn list(ctx: &PageContext, attendees: &[Attendee]) -> Html {
    let note = |attendee: &Attendee| match attendee {
        _ if !attendee.is_invited() => Some("attendee-declined"),
        Attendee { arrived_at: Some(_), .. } => Some("today-arrived"),
        _ if attendee.accepted.is_some() => Some("attendee-accepted"),
        _ if attendee.person.email.is_some() && (!attendee.emailed || attendee.missed_change) => {
            Some("attendee-not-emailed")
        }
        _ if attendee.person.is_picked.is_some() => Some("attendee-member"),
        _ if attendee.person.email.is_none() => Some("chip-no-address"),
        _ => None,
    };

    html! {
        @for attendee in attendees {
            div {
                (Chip::of_listed(&attendee.person).text())
                @if let Some(id) = note(attendee) { " " span.fine { "(" (ctx.locale.t(id)) ")" } }
            }
        }
        @if attendees.iter().any(|attendee| note(attendee) == Some("attendee-not-emailed")) {
            p.fine { (ctx.locale.t("attendee-not-emailed-why")) }
        }
    }
}

/// The upcoming meetings that the visitor is invited to.
pub(crate) async fn invitations(ctx: &PageContext) -> Result<Html, Failure> {
    let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
    let locale = &ctx.locale;
    let listing = Listing::newest(Some(BookingStatus::Active), usize::MAX);
    let (mut all, _) = read(|consistency| ctx.service().invitations(caller, consistency, listing))
        .await?
        .indexed
        .value;

    all.sort_by_key(|invitation| invitation.shown.details.booking.interval);
    let count_dates = |series| {
        all.iter()
            .filter(|invitation| invitation.shown.details.booking.recurring_event() == Some(series))
            .count()
    };

    let mut seen = std::collections::BTreeSet::new();
    // The next date stands for its series.
    let next = all.iter().filter(|invitation| {
        invitation.shown.details.booking.recurring_event().is_none_or(|id| seen.insert(id))
    });

    Ok(html! {
        @if !all.is_empty() {
            section #invitations {
                h2 { (locale.t("invitations")) }
                ul.meetings {
                    @for invitation in next {
                        @let series = invitation.shown.details.booking
                            .recurring_event()
                            .map(|id| (id, count_dates(id)))
                            .filter(|(_, count)| *count > 1);
                        (invitation_row(ctx, invitation, series))
                    }
                }
            }
        }
    })
}

/// One meeting, with the buttons that reply to it. `series` is its series and the number of
/// upcoming dates, if there are several.
fn invitation_row(
    ctx: &PageContext,
    invitation: &Invitation,
    series: Option<(SeriesId, usize)>,
) -> Html {
    let locale = &ctx.locale;
    let details = &invitation.shown.details;
    let booking = &details.booking;
    let when = ctx.interval(booking.interval, &details.time_zone);
    let title = details.title.iter().map(ToString::to_string);
    let title_and_organiser = Vec::from_iter(title.chain(invitation.organiser.clone())).join(" · ");

    let has_accepted = invitation.response == Some(Response::Accepted);
    let button = |action, id, series| reply_button(ctx, details, action, id, series);

    html! {
        li {
            div.user-text {
                a href={ "/bookings/" (booking.id) } { strong { (when) } }
                " · " (details.desk_label)
                @if booking.is_pending() { " " (Status::Pending.tag(locale)) }
                (crate::bookings::unavailable_tag(ctx, booking))

                div.fine { (title_and_organiser) }
                @if let Some((_, count)) = series {
                    div.fine { (locale.t_with("invitation-dates", &[("count", count.into())])) }
                }
                @if has_accepted { div.fine { (locale.t("invitation-accepted")) } }
                a.fine href={ "/bookings/" (booking.id) "/calendar.ics" } download {
                    (locale.t("add-to-calendar"))
                }
            }

            div.actions {
                @if !has_accepted && ctx.service().is_enabled(gate::HAS_ATTENDEE_REPLIES)
                {
                    @let label = if series.is_some() { "accept-all" } else { "accept" };
                    (button("accept", label, series.map(|(id, _)| id)))
                }
                (button("decline", "decline", None))
                @if let Some((id, _)) = series { (button("decline", "decline-all", Some(id))) }
            }
        }
    }
}

/// The button with the message `id`, which posts a reply to one date, or to all of its `series`.
pub(super) fn reply_button(
    ctx: &PageContext,
    details: &BookingDetails,
    action: &str,
    id: &str,
    series: Option<SeriesId>,
) -> Html {
    let words = ctx.locale.t(id);
    let when = ctx.interval(details.booking.interval, &details.time_zone);
    html! {
        form method="post" action={ "/bookings/" (details.booking.id) "/" (action) } data-send {
            (ctx.hidden_fields())
            @if let Some(series) = series { input type="hidden" name="series" value=(series); }
            button.quiet[action != "accept"] aria-label={ (words) ": " (when) } { (words) }
        }
    }
}

pub(crate) async fn accept(ctx: PageContext, id: PathId<BookingId>, form: Form) -> PageResult {
    respond(&ctx, &id, &form, Response::Accepted).await
}

pub(crate) async fn decline(ctx: PageContext, id: PathId<BookingId>, form: Form) -> PageResult {
    respond(&ctx, &id, &form, Response::Declined).await
}

/// Replies for one booking, or for the series that the form names.
async fn respond(
    ctx: &PageContext,
    id: &PathId<BookingId>,
    form: &Form,
    response: Response,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;

    let meeting = form.text("series").parse().map_or(Meeting::Booking(id), Meeting::Series);
    form.submit(ctx, || ctx.service().respond(&caller, form.write(), meeting, response)).await?;

    let text = ctx.locale.t(&format!("invitation-{}", response.name()));
    Ok(Flash::new(text).back(ctx, "/bookings"))
}

/// Whether the visitor is invited to a meeting in this room that runs, or is open for check-in.
pub(crate) async fn is_expected_at(ctx: &PageContext, desk: DeskId) -> Result<bool, Failure> {
    let caller = ctx.caller().ok_or(Failure::Unauthenticated)?;
    let listing = Listing::newest(Some(BookingStatus::Active), usize::MAX);
    let (all, _) = read(|consistency| ctx.service().invitations(caller, consistency, listing))
        .await?
        .indexed
        .value;

    let now = Instant::from_ms(ctx.service().now_ms());
    let is_due = |booking: &Booking| {
        booking.desk == desk
            && (booking.is_running(now)
                || booking.check_in.is_some_and(|window| window.contains(now)))
    };
    Ok(all.iter().any(|invitation| is_due(&invitation.shown.details.booking)))
}
