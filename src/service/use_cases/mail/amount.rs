//! An email about a booking names its amount to whoever has booked it.

use mesto_booking::model::{Booking, Flat, Payer, Tariff};
use mesto_booking::query::{self, DetailsReader};
use mesto_booking::rules::mail::notification::Addressee;
use mesto_booking::rules::memberships::balance;
use mesto_booking::rules::statements::amounts::{self, BookingCost};
use mesto_booking::values::Amount;

use super::{booking_email::EmailDetail, booking_event::EventRecipient, i18n::Texts};
use crate::shared::money;

/// The rows about what a booking costs. Attendees and the guests of a host get none.
pub(super) fn rows(viewer: &EventRecipient<'_>, booking: &Booking) -> Vec<EmailDetail> {
    let view = viewer.view;
    let cost = match viewer.addressee {
        Addressee::User => amounts::cost_of(view.judged(), std::slice::from_ref(booking)),
        Addressee::Guest => query::booking_cost(view.judged(), booking, DetailsReader::Guest),
        _ => None,
    };
    let is_over = viewer.addressee == Addressee::User && balance::has_overage(view.store, booking);
    let Some(cost) = cost else {
        return is_over.then_some(EmailDetail::Overage).into_iter().collect();
    };

    let is_unpriced = is_over && cost.paid.iter().any(|paid| paid.unit_amount.is_none());
    let is_included = cost.paid.is_empty() && cost.included_minutes + cost.included_days > 0;
    let has_tariff = cost.paid.iter().any(|paid| paid.tariff != Tariff::default());
    let mut rows = Vec::new();
    if is_included || cost.amount != Amount::ZERO || has_tariff {
        rows.push(EmailDetail::Amount { cost, is_of_series: booking.series.is_some() });
    }
    if is_unpriced {
        rows.push(EmailDetail::Unpriced);
    }
    rows
}

/// Such as "€20.00 net", or "€144.00 net (the day's price, 20% off)".
pub(super) fn in_words(texts: &Texts, cost: &BookingCost) -> String {
    let remarks = remarks(texts, cost);
    if cost.amount == Amount::ZERO && remarks.is_empty() {
        return texts.get("amount-included");
    }

    let number = cost.currency.text(cost.amount).replace('.', &texts.get("amount-decimal-mark"));
    let number = ("amount", number.into());
    let amount = match money::sign(cost.currency) {
        Some(sign) => texts.format("amount-with-sign", [number, ("sign", sign.into())]),
        None => {
            let code = cost.currency.code().unwrap_or_default();
            texts.format("amount-with-code", [number, ("code", code.into())]).trim().to_owned()
        }
    };

    let is_teams = matches!(cost.paid_by, Some(Payer::Team(_)));
    let id = if is_teams { "amount-of-team" } else { "amount-net" };
    let amount = texts.format(id, [("amount", amount.into())]);
    if remarks.is_empty() { amount } else { format!("{amount} ({})", remarks.join(", ")) }
}

/// How an amount departs from the time at the listed price.
fn remarks(texts: &Texts, cost: &BookingCost) -> Vec<String> {
    let tariffs = cost.paid.iter().map(|paid| paid.tariff);
    let mut remarks = Vec::new();
    match tariffs.clone().filter_map(|tariff| tariff.flat).max() {
        Some(Flat::Day) => remarks.push(texts.get("tariff-day")),
        Some(Flat::Agreed) => remarks.push(texts.get("tariff-agreed")),
        None => {}
    }
    if let Some(percent @ 1..) = tariffs.map(|tariff| tariff.percent_off).max() {
        remarks.push(texts.format("tariff-percent-off", [("percent", percent.into())]));
    }
    remarks
}
