//! This module puts the amounts of bookings into words.

use maud::{Html, html};
use mesto_booking::model::{Cover, Desk, Payer, Unit};
use mesto_booking::rules::statements::amounts::{BookingCost, PaidTime, Quote};
use mesto_booking::values::{Amount, Currency, LocalDate, Month, UserId};
use mesto_service::shared::Costs;
use mesto_service::use_cases::TimePrice;

use super::allowances::{self, quantity};
use crate::shared::{context::PageContext, locale::Locale};

/// What a form says of its costs. With `reader`, it also says on whose invoice they go.
pub(crate) fn summary(locale: &Locale, costs: &Costs, reader: Option<UserId>) -> Html {
    let Some(quote) = &costs.quote else {
        return allowances::uses(locale, &costs.uses);
    };
    let cost = &quote.cost;
    let parts = breakdown(locale, cost);
    let included = costs.uses.iter().filter(|used| used.cover == Cover::Included);
    let is_free = cost.amount == Amount::ZERO && quote.added == Amount::ZERO;

    html! {
        @if !parts.is_empty() || !is_free || !costs.unpriced.is_empty() {
            div.banner.uses.amount.paid[!is_free].overage[!costs.unpriced.is_empty()] #uses {
                div {
                    @if !parts.is_empty() { p { strong { (parts) } } }
                    @for used in included { p { (allowances::use_in_words(locale, used)) } }
                    @for used in &costs.unpriced { p { (allowances::unpriced_use(locale, used)) } }
                    @if costs.is_upper_limit && !is_free {
                        p { (with_amount(locale, "amount-at-most", quote.added, cost.currency)) }
                    } @else if !is_free {
                        p { (total(locale, quote)) " " (payer_note(locale, cost, reader)) }
                    }
                }
            }
        }
    }
}

/// Such as "2 h included · 1 h × €20.00"; empty for time that is free without an allowance.
pub(crate) fn breakdown(locale: &Locale, cost: &BookingCost) -> String {
    let covered = [(Unit::Days, cost.included_days), (Unit::Hours, cost.included_minutes)];
    let covered = covered.into_iter().filter(|(_, count)| *count > 0);

    let mut parts: Vec<_> = covered.map(|(unit, count)| included(locale, unit, count)).collect();
    parts.extend(cost.paid.iter().map(|paid| paid_time(locale, *paid, cost.currency)));
    parts.join(" · ")
}

/// Such as "2 h included".
pub(super) fn included(locale: &Locale, unit: Unit, count: impl Into<u64>) -> String {
    locale.t_with("amount-included", &[("time", quantity(locale, unit, count).into())])
}

/// Such as "1 h × €20.00".
pub(super) fn paid_time(locale: &Locale, paid: PaidTime, currency: Currency) -> String {
    let sign = if paid.quantity < 0 { "−" } else { "" };
    let time = format!("{sign}{}", quantity(locale, paid.unit, paid.quantity.unsigned_abs()));
    match paid.unit_amount {
        Some(price) => format!("{time} × {}", locale.money(price, currency)),
        None => locale.t_with("amount-without-price", &[("time", time.into())]),
    }
}

/// The sentence with the net amount and, for a change, how it differs from the present one.
pub(crate) fn total(locale: &Locale, Quote { cost, added }: &Quote) -> String {
    let id = match *added {
        added if added == cost.amount => "amount-total",
        Amount::ZERO => "amount-total-same",
        Amount(..0) => "amount-total-less",
        _ => "amount-total-more",
    };
    let values = [
        ("amount", locale.money(cost.amount, cost.currency).into()),
        ("difference", locale.money(Amount(added.0.abs()), cost.currency).into()),
    ];
    locale.t_with(id, &values)
}

/// The sentence that says on whose invoice an amount goes. Without `reader` it names nobody, since
/// the seats of a group have several payers.
pub(crate) fn payer_note(locale: &Locale, cost: &BookingCost, reader: Option<UserId>) -> String {
    locale.t(match (cost.paid_by, reader) {
        (None, _) | (_, None) => "amount-invoiced",
        (Some(Payer::Member(payer)), Some(reader)) if payer == reader => "amount-invoiced-to-you",
        (Some(Payer::Member(_)), _) => "amount-invoiced-to-member",
        (Some(Payer::Team(_)), _) => "amount-invoiced-to-team",
        (Some(Payer::Customer(_)), _) => "amount-invoiced-to-customer",
    })
}

/// A button's words with what it adds, such as "Book for €20.00". They stay if it adds nothing.
pub(crate) fn label(locale: &Locale, action: String, quote: Option<&Quote>) -> String {
    match quote.filter(|quote| quote.added > Amount::ZERO) {
        Some(quote) if quote.added == quote.cost.amount => {
            button(locale, "amount-for", action, quote)
        }
        Some(quote) => button(locale, "amount-for-more", action, quote),
        None => action,
    }
}

/// As [`label`], for costs that may be only an upper limit.
pub(crate) fn label_for(locale: &Locale, action: String, costs: &Costs) -> String {
    match &costs.quote {
        Some(quote) if costs.is_upper_limit && costs.exceed(None) => {
            button(locale, "amount-for-up-to", action, quote)
        }
        quote => label(locale, action, quote.as_ref()),
    }
}

fn button(locale: &Locale, id: &str, action: String, quote: &Quote) -> String {
    let amount = locale.money(quote.added, quote.cost.currency);
    locale.t_with(id, &[("action", action.into()), ("amount", amount.into())])
}

/// Such as "€20.00 an hour".
pub(crate) fn time_price(locale: &Locale, price: TimePrice) -> String {
    let id = match price.unit {
        Unit::Hours => "amount-an-hour",
        Unit::Days => "amount-a-day",
    };
    with_amount(locale, id, price.amount, price.currency)
}

/// The message `id`, which names an amount.
pub(crate) fn with_amount(locale: &Locale, id: &str, amount: Amount, currency: Currency) -> String {
    locale.t_with(id, &[("amount", locale.money(amount, currency).into())])
}

/// The price of a room on a date, for a member or for an outside customer ([`UserId::NOBODY`]).
pub(crate) fn room_price(
    ctx: &PageContext,
    user: UserId,
    room: &Desk,
    date: LocalDate,
) -> Option<String> {
    let price = ctx.service().time_prices(Some(user), Month::of(date))?.of_desk(room)?;
    Some(time_price(&ctx.locale, price))
}
