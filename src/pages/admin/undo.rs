//! The messages after staff have acted on a booking, and the Undo that they offer.

use mesto_booking::values::BookingId;
use mesto_service::Failure;
use mesto_service::shared::{ListedBooking, ShownBooking};

use super::{bookings::occupant_name, context::StaffContext};
use crate::{
    PageError, PageResult,
    shared::{
        calls::{read, with_retries},
        flash::Flash,
        form::Form,
        path::PathId,
    },
};

/// An action on a booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum StaffAction {
    Book,
    Seat,
    CheckIn,
    Cancel,
}

impl StaffAction {
    const ALL: [Self; 4] = [Self::Book, Self::Seat, Self::CheckIn, Self::Cancel];

    /// The messages for the action, which also names it in a form, and for its reversal.
    const fn messages(self) -> (&'static str, &'static str) {
        match self {
            Self::Book => ("notice-booked", "notice-cancelled"),
            Self::Seat => ("notice-seated", "notice-cancelled"),
            Self::CheckIn => ("notice-checked-in", "notice-check-in-undone"),
            Self::Cancel => ("notice-cancelled", "notice-restored"),
        }
    }
}

/// Says what happened to whom at which desk, and offers to undo it.
pub(super) fn flash(
    staff_ctx: &StaffContext,
    action: StaffAction,
    shown: ShownBooking,
) -> Result<Flash, Failure> {
    let id = action.messages().0;
    let path = format!("/admin/bookings/{}/undo", shown.details.booking.id);
    Ok(message(staff_ctx, id, shown)?.undo(path, [("undo", id.to_owned())]))
}

/// A flash with the message `id` about a booking, without Undo.
pub(super) fn message(
    staff_ctx: &StaffContext,
    id: &str,
    shown: ShownBooking,
) -> Result<Flash, Failure> {
    summary(staff_ctx, id, shown).map(Flash::new)
}

/// A message with a booking's person, desk and time.
pub(super) fn summary(
    staff_ctx: &StaffContext,
    id: &str,
    shown: ShownBooking,
) -> Result<String, Failure> {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let user = ctx.service().user_of_booking(caller, &shown.details.booking)?;
    let listed = ListedBooking { shown, user };
    let details = &listed.shown.details;
    let arguments = [
        ("name", occupant_name(ctx, &listed).into()),
        ("desk", details.desk_label.to_string().into()),
        ("when", ctx.interval(details.booking.interval, &details.time_zone).into()),
    ];
    Ok(ctx.locale.t_with(id, &arguments))
}

/// Reverses the action that the form names.
pub(super) async fn submit(
    staff_ctx: StaffContext,
    id: PathId<BookingId>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let service = ctx.service();
    let id = id.parse()?;
    let write = form.write();
    let action = StaffAction::ALL
        .into_iter()
        .find(|action| action.messages().0 == form.text("undo"))
        .ok_or(Failure::NotFound("page"))?;

    let undone = match action {
        StaffAction::Book | StaffAction::Seat => {
            with_retries(|| service.undo_booking_as_staff(caller, write, id)).await
        }
        StaffAction::CheckIn => with_retries(|| service.undo_check_in(caller, write, id)).await,
        StaffAction::Cancel => {
            let cancelled = read(|consistency| service.booking(caller, consistency, id)).await?;
            let details = &cancelled.indexed.value.details;
            with_retries(|| service.restore_booking(caller, write, form.channel(), details)).await
        }
    };
    let undone = undone.map_err(|failure| PageError::of_form(failure, ctx, &form))?;

    let (_, reversal) = action.messages();
    let flash = message(&staff_ctx, reversal, undone.value)?;
    Ok(flash.back_at(ctx, "/admin/today", &id.to_string()))
}
