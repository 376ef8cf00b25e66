//! These sentences say that a missed check-in is charged, before it is missed and afterwards.

use maud::{Html, html};
use mesto_booking::values::Amount;
use mesto_service::shared::ShownBooking;

use crate::memberships::amounts;
use crate::shared::context::PageContext;

/// The warning on a form that books, where the rules charge no-shows.
pub(super) fn warning(ctx: &PageContext) -> String {
    ctx.locale.t(if ctx.service().has_amounts() { "no-show-charged" } else { "no-show-counts" })
}

/// The sentence about the charge for a no-show, to follow another. It is empty if there is none.
pub(crate) fn charge(ctx: &PageContext, shown: &ShownBooking) -> Html {
    html! { @if let Some(sentence) = sentence(ctx, shown) { " " (sentence) } }
}

/// A paragraph with what a booking costs that was released as a no-show.
pub(crate) fn after_release(ctx: &PageContext, shown: &ShownBooking) -> Html {
    html! {
        @if shown.details.booking.released_at.is_some() && let Some(sentence) = sentence(ctx, shown) {
            p { strong { (sentence) } }
        }
    }
}

fn sentence(ctx: &PageContext, shown: &ShownBooking) -> Option<String> {
    let locale = &ctx.locale;
    let booking = &shown.details.booking;
    if !ctx.service().charges_no_show(booking) {
        return None;
    }

    let uses_allowance = match &shown.cost {
        Some(cost) if cost.amount > Amount::ZERO && booking.released_at.is_some() => {
            return Some(amounts::with_amount(locale, "no-show-owed", cost.amount, cost.currency));
        }
        Some(cost) if cost.amount > Amount::ZERO => return Some(locale.t("no-show-charged")),
        Some(cost) => cost.included_minutes > 0 || cost.included_days > 0,
        None => !booking.has_no_host() && !booking.is_waived(),
    };
    uses_allowance.then(|| locale.t("no-show-counts"))
}
