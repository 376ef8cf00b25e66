//! The Undo of a booking that the visitor has just made, moved, ended or cancelled.

use maud::{Html, html};
use mesto_booking::model::Booking;
use mesto_booking::values::BookingId;
use mesto_booking::values::ids::index_of;
use mesto_booking::{Instant, Refusal};
use mesto_service::Failure;

use crate::{
    PageError, PageResult,
    shared::{
        calls::with_retries, context::PageContext, errors, flash::Flash, form::Form, path::PathId,
    },
};

fn path(booking: &Booking) -> String {
    format!("/bookings/{}/undo-new", booking.id)
}

fn deadline(ctx: &PageContext, booking: &Booking) -> Option<Instant> {
    ctx.service().undo_deadline(ctx.caller()?, booking)
}

/// Whether a booking belongs to no series and no group, which would be undone with it.
pub(super) fn is_single(booking: &Booking) -> bool {
    booking.series.is_none() && booking.group.is_none()
}

/// The button that undoes a new booking, or nothing if the visitor cannot. Outside a message it
/// names its result, since a bare "Undo" would seem to mean the last action. A script removes it
/// when its time is over.
pub(crate) fn button(ctx: &PageContext, booking: &Booking) -> Html {
    let path = path(booking);
    html! {
        @if let Some(deadline) = deadline(ctx, booking) && !ctx.has_undo_in_message(&path) {
            form.undo method="post" action=(path) data-send
                data-expires-in-ms=(deadline.as_ms().saturating_sub(ctx.service().now_ms()))
            {
                (ctx.hidden_fields())
                button.quiet { (ctx.locale.t("cancel-free")) }
            }
        }
    }
}

/// Adds Undo to the message which says that this booking was made.
pub(super) fn offer(ctx: &PageContext, flash: Flash, booking: &Booking) -> Flash {
    let flash = flash.about(booking);
    match deadline(ctx, booking) {
        Some(deadline) => flash.undo_until(path(booking), deadline),
        None => flash,
    }
}

/// As [`offer`], for the bookings of a new series or group. A booking that has become the first
/// date is older than the others, and stays.
pub(super) fn offer_for_new<'a>(
    ctx: &PageContext,
    flash: Flash,
    bookings: impl Iterator<Item = &'a Booking>,
) -> Flash {
    let is_new = |booking: &&Booking| {
        booking
            .series
            .is_none_or(|series| index_of(series.number()) <= index_of(booking.id.number()))
    };
    match bookings.filter(|booking| booking.is_active()).find(is_new) {
        Some(new) => offer(ctx, flash, new),
        None => flash,
    }
}

/// Adds Undo to the message which says that this booking was moved or ended, if the visitor can
/// undo that.
pub(super) fn offer_moving_back(ctx: &PageContext, flash: Flash, booking: &Booking) -> Flash {
    match move_deadline(ctx, booking) {
        Some(deadline) => flash.undo_until(format!("/bookings/{}/undo-move", booking.id), deadline),
        None => flash,
    }
}

pub(super) fn move_deadline(ctx: &PageContext, booking: &Booking) -> Option<Instant> {
    ctx.service().move_undo_deadline(ctx.caller()?, booking)
}

pub(crate) async fn move_back(ctx: PageContext, id: PathId<BookingId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;

    // Of a booking that has begun, only the end can be undone.
    let has_begun = |booking: Booking| booking.interval.starts().as_ms() <= ctx.service().now_ms();
    let (done, refused) = if ctx.service().local_booking(&caller, id).is_some_and(has_begun) {
        ("undo-end-done", "undo-end-refused")
    } else {
        ("undo-move-done", "undo-move-refused")
    };

    let flash = match with_retries(|| ctx.service().undo_move(&caller, form.write(), id)).await {
        Ok(_) => Flash::new(ctx.locale.t(done)),
        Err(failure @ Failure::Refused(_)) => {
            let why = errors::title(&ctx.locale, &failure.into());
            Flash::refusal(ctx.locale.t_with(refused, &[("why", why.into())]))
        }
        Err(failure) => return Err(PageError::of_form(failure, &ctx, &form)),
    };
    Ok(flash.back(&ctx, &format!("/bookings/{id}")))
}

fn restore_path(booking: &Booking) -> String {
    format!("/bookings/{}/undo", booking.id)
}

fn can_restore(ctx: &PageContext, booking: &Booking) -> bool {
    booking.cancelled_at.is_some()
        && booking.interval.starts().as_ms() > ctx.service().now_ms()
        && ctx.caller().is_some_and(|caller| ctx.service().may_restore(caller, booking))
}

/// The button that takes a cancellation back, or nothing if the visitor cannot.
pub(super) fn restore_button(ctx: &PageContext, booking: &Booking) -> Html {
    let path = restore_path(booking);
    html! {
        @if !ctx.has_undo_in_message(&path) && can_restore(ctx, booking) {
            form method="post" action=(path) data-send {
                (ctx.hidden_fields())
                button { (ctx.locale.t("restore-booking")) }
            }
        }
    }
}

/// Adds Undo to the message which says that this booking was cancelled.
pub(super) fn offer_restoring(ctx: &PageContext, flash: Flash, booking: &Booking) -> Flash {
    if can_restore(ctx, booking) {
        flash.undo_until(restore_path(booking), booking.interval.starts())
    } else {
        flash
    }
}

pub(crate) async fn submit(ctx: PageContext, id: PathId<BookingId>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = id.parse()?;
    let write = form.write();

    let flash = match with_retries(|| ctx.service().undo_own_booking(&caller, write, id)).await {
        Ok(_) => Flash::new(ctx.locale.t("undone")),
        Err(failure) if failure.refusal() == Some(&Refusal::Forbidden) => {
            Flash::refusal(ctx.locale.t("undo-too-late"))
        }
        Err(failure) => return Err(PageError::of_form(failure, &ctx, &form)),
    };
    Ok(flash.back(&ctx, "/"))
}
