//! A booking's page shows its amount and its extras to its holder and to staff.

use maud::{Html, html};
use mesto_booking::model::{Cost, Extra};
use mesto_booking::rules::statements::{amounts::BookingCost, extras};
use mesto_booking::values::Amount;

use crate::memberships::amounts;
use crate::shared::{context::PageContext, locale::Locale};

/// The entries of the page's list of facts. A booking that is free and uses nothing has none.
pub(crate) fn facts(
    ctx: &PageContext,
    cost: Option<&BookingCost>,
    extras: &[(Extra, Option<Cost>)],
) -> Html {
    let locale = &ctx.locale;
    let reader = ctx.caller().map(|caller| caller.user);
    let total = extras::total(cost, extras);
    let cost = cost.map(|cost| (cost, amounts::breakdown(locale, cost)));

    html! {
        @if let Some((cost, parts)) = cost && !parts.is_empty() {
            dt { (locale.t("amount-of-booking")) }
            dd #amount {
                @if cost.amount == Amount::ZERO {
                    (parts)
                } @else {
                    strong { (amounts::with_amount(locale, "amount-net", cost.amount, cost.currency)) }
                    br;
                    (parts)
                    br;
                    span.fine { (amounts::payer_note(locale, cost, reader)) }
                }
            }
        }

        @if !extras.is_empty() {
            dt { (locale.t("extras")) }
            dd #booking-extras { @for (extra, cost) in extras { (extra_line(locale, extra, *cost)) } }
        }
        @if let Some((amount, currency)) = total {
            dt { (locale.t("total")) }
            dd #booking-total { strong { (amounts::with_amount(locale, "amount-net", amount, currency)) } }
        }
    }
}

/// Such as "2 × Lunch: €18.00 net".
pub(crate) fn extra_line(locale: &Locale, extra: &Extra, cost: Option<Cost>) -> Html {
    html! {
        div {
            (locale.hundredths(extra.quantity.into())) " × " span.user-text { (extra.label()) }
            @if let Some(cost) = cost {
                ": " (amounts::with_amount(locale, "amount-net", cost.amount, cost.currency))
            }
        }
    }
}
