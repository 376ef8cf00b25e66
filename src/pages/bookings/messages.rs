//! The messages after an action on a booking, a series or a group.

use axum::response::Response;
use mesto_booking::Instant;
use mesto_booking::model::Booking;

use super::undo;
use crate::shared::{context::PageContext, flash::Flash, layout::redirect, links};

/// Redirects to a booking's page, which says what has been done. `booking` is as the action left
/// it.
pub(crate) fn done(ctx: &PageContext, booking: &Booking, what: &str, waited: bool) -> Response {
    let page = format!("/bookings/{}", booking.id);

    // A form that is sent again is answered with its booking as it is by now.
    if booking.cancelled_at.is_some() != (what == "cancelled") {
        return without_message(&page, what);
    }

    let is_anothers = ctx.caller().is_some_and(|caller| caller.user != booking.user);
    let text = if booking.is_pending() && matches!(what, "booked" | "moved" | "back") {
        ctx.locale.t("done-requested")
    } else {
        ctx.locale.t_for(&format!("done-{what}"), is_anothers)
    };

    let flash = Flash::new(text).named(what).about(booking).waited(waited);
    let flash = match what {
        "booked" if undo::is_single(booking) => undo::offer(ctx, flash, booking),
        "moved" => undo::offer_moving_back(ctx, flash, booking),
        "cancelled" => undo::offer_restoring(ctx, flash, booking),
        _ => flash,
    };
    with_promotions(ctx, flash, booking).at(ctx, &page, "")
}

/// Redirects to the page of a series or a group with these bookings. `flash` words `what`.
pub(super) fn done_to_several(
    ctx: &PageContext,
    page: &str,
    bookings: &[Booking],
    what: &str,
    flash: Flash,
) -> Response {
    let now = Instant::from_ms(ctx.service().now_ms());
    let is_cancellation = matches!(what, "cancelled" | "partly");

    // One booking stands for all: the last that was cancelled, or else the first that is left.
    let subject = if is_cancellation {
        let cancelled = bookings.iter().filter(|booking| booking.cancelled_at.is_some());
        cancelled.max_by_key(|booking| booking.index)
    } else {
        bookings.iter().find(|booking| booking.is_active() && booking.interval.ends() > now)
    };

    let flash = flash.named(what);
    let flash = match subject {
        Some(booking) if is_cancellation => with_promotions(ctx, flash.about(booking), booking),
        Some(_) if what == "booked" => {
            let upcoming = bookings.iter().filter(|booking| booking.interval.ends() > now);
            undo::offer_for_new(ctx, flash, upcoming)
        }
        Some(booking) => flash.about(booking),
        None if is_cancellation => flash,
        None => return without_message(page, what),
    };
    flash.at(ctx, page, "")
}

fn without_message(page: &str, what: &str) -> Response {
    redirect(&links::replacing(page, "done", Some(what)), Vec::new())
}

/// Links to the desks that the waitlist gave the visitor because this booking of theirs changed.
pub(super) fn with_promotions(ctx: &PageContext, mut flash: Flash, changed: &Booking) -> Flash {
    let given = ctx.caller().and_then(|caller| ctx.service().promoted_with(caller, changed).ok());

    for placed in given.unwrap_or_default() {
        let details = &placed.shown.details;
        let booking = &details.booking;
        let id = if booking.hold.is_some() { "done-held" } else { "done-promoted" };
        let with = [
            ("desk", details.desk_label.to_string().into()),
            ("when", ctx.interval(booking.interval, &details.time_zone).into()),
        ];
        flash = flash.link(ctx.locale.t_with(id, &with), format!("/bookings/{}", booking.id));
    }
    flash
}
