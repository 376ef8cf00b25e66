//! The booking pages.
//!
//! This file has the parts that they share, and the handlers that cancel, restore and move a
//! booking.

pub(crate) mod amount;
pub(crate) mod arrival;
mod booking_page;
pub(crate) mod check_in;
pub(crate) mod deadlines;
pub(crate) mod groups;
pub(crate) mod late_check_in;
mod list;
mod messages;
pub(crate) mod no_show;
pub(crate) mod overrides;
mod picture;
pub(crate) mod running;
pub(crate) mod series;
pub(crate) mod sheet;
mod status;
pub(crate) mod title;
pub(crate) mod undo;
pub(crate) mod waitlist;

use maud::{Html, html};
use mesto_booking::model::{Booking, DeskKind, Unavailable, User};
use mesto_booking::values::BookingId;
use mesto_service::use_cases::BookingWithPlace;
use mesto_service::{Consistency, Failure};

pub(super) use self::{
    booking_page::show,
    list::{list, row, tabs, upcoming},
    picture::picture,
    sheet::conflict_page,
};
pub(crate) use self::{messages::done, status::Status};
use crate::{
    PageError, PageResult,
    memberships::consent,
    shared::{
        calls::{read, with_timed_retries},
        context::PageContext,
        form::Form,
        layout::{icon, redirect},
        links,
        path::PathId,
    },
    spaces::{TimeRange, another_desk},
};

/// Whether a booking belongs to another user whose bookings the viewer manages.
pub(super) fn is_anothers(ctx: &PageContext, placed: &BookingWithPlace) -> bool {
    let user = placed.shown.details.booking.user;
    ctx.caller().is_some_and(|caller| caller.user != user)
}

/// Renders the name and email address of a booking's user, where the account has them.
pub(super) fn whose(user: Option<&User>) -> Html {
    let name = user.and_then(|user| user.display_name.as_ref());
    let email = user.and_then(|user| user.email.as_ref());
    let email = email.map_or_else(|| "–".to_owned(), ToString::to_string);
    html! { @if let Some(name) = name { (name) br; } span.fine { (email) } }
}

/// Renders the actions for an upcoming booking. A held booking can only be confirmed or declined.
fn actions(ctx: &PageContext, placed: &BookingWithPlace) -> Html {
    let booking = &placed.shown.details.booking;
    let is_past_deadline = deadlines::is_past_deadline(ctx, placed);
    let change = ctx.locale.t(if is_past_deadline { "extend" } else { "move" });

    html! {
        @if let Some(hold) = booking.hold {
            (waitlist::confirm_form(ctx, hold.wait))
            (waitlist::leave_form(ctx, hold.wait, "wait-give-back"))
        } @else {
            a.button.small href={ "/bookings/" (booking.id) "/move" }
                aria-label={ (change) " " (placed.desk.label) } {
                (icon("clock")) (change)
            }
            (cancel_action(ctx, placed))
        }
    }
}

/// Renders the way to cancel an upcoming booking, if the visitor has one.
fn cancel_action(ctx: &PageContext, placed: &BookingWithPlace) -> Html {
    let booking = &placed.shown.details.booking;
    html! {
        @if is_anothers(ctx, placed) {
            a.button.quiet
                href={ "/admin/bookings/" (booking.id) "/cancel?back=/bookings/" (booking.id) }
            {
                (ctx.locale.t("cancel"))
            }
        } @else if !deadlines::is_past_deadline(ctx, placed) || placed.is_declinable {
            (cancel_form(ctx, booking.id, booking.version))
        }
    }
}

/// Renders the cancel button. Cancelling can be undone until another user takes the desk, so
/// only a booking with a price leads to a question.
fn cancel_form(ctx: &PageContext, id: BookingId, version: u32) -> Html {
    html! {
        form method="post" action={ "/bookings/" (id) "/cancel" } data-send {
            (ctx.hidden_fields())
            input type="hidden" name="version" value=(version);
            button.quiet { (ctx.locale.t("cancel")) }
        }
    }
}

/// The id of the message that says why a booking's desk is unavailable.
pub(crate) const fn unavailable_id(why: Unavailable) -> &'static str {
    match why {
        Unavailable::OutOfService => "unavailable-out-of-service",
        Unavailable::Closed | Unavailable::PartlyClosed => "unavailable-closed",
    }
}

/// The tag of an active booking whose desk is unavailable.
pub(crate) fn unavailable_tag(ctx: &PageContext, booking: &Booking) -> Html {
    html! {
        @if booking.is_active() && let Some(why) = booking.unavailable.get() {
            " " span.tag.bad { (ctx.locale.t(unavailable_id(why))) }
        }
    }
}

pub(super) async fn cancel(ctx: PageContext, id: PathId<BookingId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    if let Some(quote) = ctx.service().quote_for_cancelling(&caller, id) {
        let details = ctx.service().booking(&caller, Consistency::LOCAL, id).await?.value.details;
        let when = ctx.interval(details.booking.interval, &details.time_zone);
        let name = format!("{} · {when}", details.desk_label);
        consent::before_cancelling(&ctx, &form, Some(&quote), Some(&name))?;
    }

    let version = form.text("version").parse().ok();
    let call = || ctx.service().cancel(&caller, form.write(), id, version, None);
    match with_timed_retries(call).await {
        (Ok(shown), waited) => Ok(done(&ctx, &shown.value.details.booking, "cancelled", waited)),
        (Err(failure), _) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// Restores a cancelled booking, if its desk is still available.
pub(super) async fn undo(ctx: PageContext, id: PathId<BookingId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let details = ctx.service().booking(&caller, Default::default(), id).await?.value.details;
    let booking = &details.booking;

    let call = || ctx.service().restore_booking(&caller, form.write(), form.channel(), &details);
    match with_timed_retries(call).await {
        (Ok(indexed), waited) => Ok(done(&ctx, &indexed.value.details.booking, "back", waited)),
        // An alternative would be booked for the viewer, not for the booking's user or guest.
        (Err(failure), _)
            if booking.user != caller.user
                || booking.is_guest()
                || !matches!(failure, Failure::Refused(_)) =>
        {
            Err(PageError::of_form(failure, &ctx, &form))
        }
        (Err(failure), _) => {
            let from = links::instant(booking.charged().starts());
            let to = links::instant(booking.interval.ends());
            let form = form.to("/bookings");
            conflict_page(&ctx, &form, failure, &(booking.desk.to_string(), from, to), None).await
        }
    }
}

/// Redirects to the plan of a booking's day and time, to choose where to move it. A room is chosen
/// on the sheet.
pub(super) async fn find_new_place(ctx: PageContext, id: PathId<BookingId>) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let read =
        read(|consistency| ctx.service().booking_with_place(&caller, consistency, id)).await?;
    let placed = &read.indexed.value;
    let booking = &placed.shown.details.booking;

    if placed.desk.kind() == DeskKind::Room {
        return Ok(redirect(&format!("/bookings/{id}/edit"), Vec::new()));
    }

    let mut time = TimeRange::from(booking.charged());
    time.from = placed.running.map_or(time.from, |running| running.rest_from);
    let plan = another_desk(&placed.space, time, Some(booking.hall), Some(id));
    Ok(redirect(&plan, Vec::new()))
}
