//! Checking in after the deadline: one press gives a latecomer their booking back.

use maud::{Html, html};
use mesto_booking::model::BookingStatus;
use mesto_booking::values::{BookingId, gate};
use mesto_booking::{Instant, Refusal};
use mesto_service::shared::ShownBooking;
use mesto_service::use_cases::{BookingWithPlace, ListOrder, Listing};
use mesto_service::{Caller, Consistency, Failure};

use crate::{
    PageError,
    shared::{
        calls::with_retries, context::PageContext, errors, flash::Flash, form::Form, layout::icon,
    },
};

/// The most released bookings that are offered at once: a member's own, and those of their guests.
const MAX_OFFERED: usize = 20;

/// The member's bookings that were released, and that they can have back now.
pub(crate) async fn possible(
    ctx: &PageContext,
    caller: &Caller,
) -> Result<Vec<BookingWithPlace>, Failure> {
    let service = ctx.service();
    let now = Instant::from_ms(service.now_ms());

    // A booking that is past before its end is a no-show.
    let listing = Listing {
        status: Some(BookingStatus::Past),
        from: Some(now),
        to: Some(now.plus_ms(1)),
        order: ListOrder::LatestStart(None),
        limit: MAX_OFFERED,
    };
    let (mut released, _) =
        service.bookings_with_places(caller, Consistency::LOCAL, listing).await?.value;
    released.retain(|placed| service.may_check_in_late(caller, &placed.shown.details.booking));
    Ok(released)
}

/// The button for a booking that the member can have back.
pub(crate) fn form(ctx: &PageContext, id: BookingId) -> Html {
    let locale = &ctx.locale;
    html! {
        form.check-in-due method="post" action={ "/bookings/" (id) "/check-in" } data-send {
            (ctx.hidden_fields())
            button.main { (icon("check")) span { (locale.t("late-check-in")) } }
            p { (locale.t("late-still-free")) }
        }
    }
}

/// Goes on from a check-in that has failed: if it was only too late, this takes the booking back.
/// Returns that booking, or the message that says why it is lost.
pub(crate) async fn after(
    ctx: &PageContext,
    caller: &Caller,
    form: &Form,
    id: BookingId,
    failure: Failure,
) -> Result<Result<ShownBooking, Flash>, PageError> {
    let service = ctx.service();
    let is_late = matches!(failure.refusal(), Some(Refusal::CheckInTooLate { .. }));
    if !is_late || !service.is_enabled(gate::CHECKS_IN_LATE) {
        return Err(PageError::of_form(failure, ctx, form));
    }

    // The form's own key has the refusal as its reply.
    let write = form.to("/late-check-in").write().clone();
    let call = || service.check_in_late(caller, &write, form.channel(), id);
    match with_retries(call).await {
        Ok(shown) => Ok(Ok(shown.value)),
        Err(Failure::NotFound(_)) => Err(PageError::of_form(failure, ctx, form)),
        Err(refused @ Failure::Refused(_)) => {
            let locale = &ctx.locale;
            let text = match refused.refusal() {
                Some(Refusal::SlotTaken { .. } | Refusal::BufferRequired { .. }) => {
                    locale.t("late-taken")
                }
                Some(Refusal::CheckInTooLate { .. }) => locale.t("end-over"),
                _ => {
                    let why = errors::title(locale, &refused.into());
                    locale.t_with("late-refused", &[("why", why.into())])
                }
            };
            Ok(Err(Flash::refusal(text).link(locale.t("nav-find"), "/find".to_owned())))
        }
        Err(other) => Err(PageError::of_form(other, ctx, form)),
    }
}
