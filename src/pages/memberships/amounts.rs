//! This module puts the amounts of bookings into words.
//!
//! Whatever books, changes or cancels shows its quote through [`with_difference`], in a box or on a
//! button: "€60.00 net (€40.00 more than now)".

use maud::{Html, html};
use mesto_booking::model::{Cover, Desk, Flat, Payer, Tariff, Unit};
use mesto_booking::rules::statements::amounts::{BookingCost, PaidTime};
use mesto_booking::rules::statements::quotes::Quote;
use mesto_booking::values::{Amount, Currency, LocalDate, Month, UserId};
use mesto_service::shared::Costs;
use mesto_service::use_cases::TimePrice;

use super::allowances::{self, quantity};
use crate::shared::{context::PageContext, locale::Locale};

/// What a form says of its costs. With `reader`, it also says on whose invoice they go.
pub(crate) fn summary(locale: &Locale, costs: &Costs, reader: Option<UserId>) -> Html {
    in_box(locale, costs, reader, Some("uses"))
}

/// Only a page's main form gives its box an `id`, since a list can have several.
fn in_box(locale: &Locale, costs: &Costs, reader: Option<UserId>, id: Option<&str>) -> Html {
    let Some(quote) = &costs.quote else {
        return allowances::uses(locale, &costs.uses);
    };
    let cost = &quote.cost;
    let parts = breakdown(locale, cost);
    let included = costs.uses.iter().filter(|used| used.cover == Cover::Included);
    let is_free = quote.is_free();

    html! {
        @if !parts.is_empty() || !is_free || !costs.unpriced.is_empty() {
            div.banner.uses.amount.paid[!is_free].overage[!costs.unpriced.is_empty()] id=[id] {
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

/// As [`summary`], for a form that knows only a quote. It is empty if that is free.
pub(crate) fn of_quote(ctx: &PageContext, quote: Option<&Quote>) -> Html {
    let costs =
        Costs { quote: quote.filter(|quote| !quote.is_free()).cloned(), ..Costs::default() };
    in_box(&ctx.locale, &costs, ctx.caller().map(|caller| caller.user), None)
}

/// The box with the amount that is owed after a cancellation. It is empty if that changes no invoice.
pub(crate) fn after_cancelling(locale: &Locale, quote: Option<&Quote>) -> Html {
    html! {
        @if let Some(quote) = quote.filter(|quote| !quote.is_free()) {
            div.banner.amount.paid {
                div {
                    p { strong { (locale.t("amount-after-cancelling")) } }
                    p { (total(locale, quote)) }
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

/// Such as "1 h × €20.00", "1 day × €144.00 (the day's price, 20% off)" or "€50.00 (agreed)".
pub(super) fn paid_time(locale: &Locale, paid: PaidTime, currency: Currency) -> String {
    let time = paid_quantity(locale, paid);
    let Some(price) = paid.unit_amount.map(|price| locale.money(price, currency)) else {
        return locale.t_with("amount-without-price", &[("time", time.into())]);
    };

    let is_one_booking = paid.tariff.flat == Some(Flat::Agreed) && paid.quantity == 1;
    let product = if is_one_booking { price } else { format!("{time} × {price}") };
    with_tariff(locale, product, paid.tariff)
}

/// Such as "3 h", "−1 day" or "2 bookings".
pub(super) fn paid_quantity(locale: &Locale, paid: PaidTime) -> String {
    let sign = if paid.quantity < 0 { "−" } else { "" };
    let count = paid.quantity.unsigned_abs();
    let words = match paid.tariff.flat {
        None => quantity(locale, paid.unit, count),
        Some(Flat::Day) => quantity(locale, Unit::Days, count),
        Some(Flat::Agreed) => locale.t_with("tariff-bookings", &[("count", count.into())]),
    };
    format!("{sign}{words}")
}

/// Adds to some words how their price departs from the listed one, if it does.
pub(super) fn with_tariff(locale: &Locale, words: String, tariff: Tariff) -> String {
    let mut remarks = Vec::new();
    match tariff.flat {
        Some(Flat::Day) => remarks.push(locale.t("tariff-day")),
        Some(Flat::Agreed) => remarks.push(locale.t("tariff-agreed")),
        None => {}
    }
    if tariff.percent_off > 0 {
        remarks
            .push(locale.t_with("tariff-percent-off", &[("percent", tariff.percent_off.into())]));
    }

    if remarks.is_empty() { words } else { format!("{words} ({})", remarks.join(", ")) }
}

/// An amount in `words`, with how the invoice changes unless it grows by just that amount.
fn with_difference(locale: &Locale, words: String, quote: &Quote) -> String {
    let id = match quote.added {
        added if added == quote.cost.amount => return words,
        Amount::ZERO => "amount-same",
        Amount(..0) => "amount-less",
        _ => "amount-more",
    };
    let difference = locale.money(Amount(quote.added.0.abs()), quote.cost.currency);
    locale.t_with(id, &[("amount", words.into()), ("difference", difference.into())])
}

/// The sentence with the net amount and, for a change, how it differs from the present one.
fn total(locale: &Locale, quote: &Quote) -> String {
    let Quote { cost, added, undecided } = quote;
    let net = with_amount(locale, "amount-net", cost.amount, cost.currency);
    let decided = Quote { added: added.minus(*undecided), ..quote.clone() };
    let certain = format!("{}.", with_difference(locale, net, &decided));
    if *undecided == Amount::ZERO {
        return certain;
    }
    format!("{certain} {}", with_amount(locale, "amount-undecided", *undecided, cost.currency))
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

/// A button's words with its amount, such as "Book for €20.00". They stay if it is free.
pub(crate) fn label(locale: &Locale, action: String, quote: Option<&Quote>) -> String {
    let Some(quote) = quote.filter(|quote| !quote.is_free()) else {
        return action;
    };
    let id = if quote.undecided > Amount::ZERO { "amount-for-up-to" } else { "amount-for" };

    let mut at_most = quote.clone();
    at_most.cost.amount = quote.cost.amount.plus(quote.undecided);
    let amount = locale.money(at_most.cost.amount, quote.cost.currency);
    button(locale, id, action, with_difference(locale, amount, &at_most))
}

/// As [`label`], for costs that may be only an upper limit.
pub(crate) fn label_for(locale: &Locale, action: String, costs: &Costs) -> String {
    match &costs.quote {
        Some(quote) if costs.is_upper_limit && costs.exceed(None) => {
            let limit = locale.money(quote.added, quote.cost.currency);
            button(locale, "amount-for-up-to", action, limit)
        }
        _ if costs.is_upper_limit => action,
        quote => label(locale, action, quote.as_ref()),
    }
}

fn button(locale: &Locale, id: &str, action: String, amount: String) -> String {
    locale.t_with(id, &[("action", action.into()), ("amount", amount.into())])
}

/// Such as "€20.00 an hour", or "€20.00 an hour, at most €120.00 a day for one booking".
pub(crate) fn time_price(locale: &Locale, price: TimePrice) -> String {
    let id = match price.unit {
        Unit::Hours => "amount-an-hour",
        Unit::Days => "amount-a-day",
    };
    let each = with_amount(locale, id, price.amount, price.currency);
    let Some(cap) = price.day_amount else {
        return each;
    };

    let cap = locale.money(cap, price.currency);
    locale.t_with("tariff-with-cap", &[("price", each.into()), ("amount", cap.into())])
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
