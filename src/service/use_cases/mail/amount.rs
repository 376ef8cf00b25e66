//! An email about a booking names what is then owed, to whoever has booked it.

use mesto_booking::model::{Booking, Flat, Payer, Tariff};
use mesto_booking::query::{self, DetailsReader};
use mesto_booking::rules::mail::notification::Addressee;
use mesto_booking::rules::memberships::balance;
use mesto_booking::rules::statements::amounts::{self, BookingCost};
use mesto_booking::values::Amount;

use super::booking_event::{Date, EventRecipient};
use super::{booking_email::EmailDetail, extras, i18n::Texts};
use crate::shared::money;

/// The bookings that an amount is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Scope {
    Booking,
    /// The dates of a series that the email applies to.
    Dates(usize),
    /// All booked dates of a series that have not ended.
    DatesToCome(usize),
}

impl Scope {
    pub(super) fn label_id(self) -> &'static str {
        match self {
            Self::Booking => "row-amount",
            Self::Dates(_) => "row-amount-of-dates",
            Self::DatesToCome(_) => "row-amount-to-come",
        }
    }
}

/// The rows about what a booking and its extras cost.
pub(super) fn of_booking(viewer: &EventRecipient<'_>, booking: &Booking) -> Vec<EmailDetail> {
    let alone = std::slice::from_ref(booking);
    let mut all = rows(viewer, alone, Scope::Booking);
    all.extend(extras::rows(viewer, alone));
    all
}

/// The rows about the dates that an email applies to, and about all that are to come.
pub(super) fn of_series(
    viewer: &EventRecipient<'_>,
    reached: &[Booking],
    dates: &[Date],
) -> Vec<EmailDetail> {
    let mut all = rows(viewer, reached, Scope::Dates(reached.len()));
    all.extend(extras::rows(viewer, reached));

    // After a handover, a date that has begun is still the former user's.
    let to_come = dates.iter().map(|date| &date.details.booking).filter(|booking| {
        booking.is_active()
            && booking.interval.ends() > viewer.view.now
            && booking.user == viewer.user
    });
    let to_come: Vec<_> = to_come.cloned().collect();
    if to_come.iter().any(|booking| reached.iter().all(|other| other.id != booking.id)) {
        for row in rows(viewer, &to_come, Scope::DatesToCome(to_come.len())) {
            if !all.contains(&row) {
                all.push(row);
            }
        }
    }
    all
}

/// What some bookings cost the recipient. Attendees and the guests of a host learn nothing.
pub(super) fn cost_for(viewer: &EventRecipient<'_>, bookings: &[Booking]) -> Option<BookingCost> {
    let view = viewer.view.judged();
    let may_know = match viewer.addressee {
        Addressee::User => true,
        Addressee::Guest => {
            query::booking_cost(view, bookings.first()?, DetailsReader::Guest).is_some()
        }
        _ => false,
    };
    if may_know { amounts::cost_of(view, bookings) } else { None }
}

/// The rows for bookings that all take place, or that all do not.
fn rows(viewer: &EventRecipient<'_>, bookings: &[Booking], scope: Scope) -> Vec<EmailDetail> {
    let is_over = viewer.addressee == Addressee::User
        && bookings.iter().any(|booking| balance::has_overage(viewer.view.store, booking));
    let Some(cost) = cost_for(viewer, bookings) else {
        return is_over.then_some(EmailDetail::Overage).into_iter().collect();
    };

    let is_removal = !bookings.iter().any(Booking::is_active);
    let is_unpriced = is_over && cost.paid.iter().any(|paid| paid.unit_amount.is_none());
    let has_tariff = cost.paid.iter().any(|paid| paid.tariff != Tariff::default());
    let is_free_again = is_removal && !is_unpriced;

    let mut rows = Vec::new();
    if is_included(&cost) || cost.amount != Amount::ZERO || has_tariff || is_free_again {
        rows.push(EmailDetail::Amount { cost, scope, is_removal });
    }
    if is_unpriced {
        rows.push(EmailDetail::Unpriced);
    }
    rows
}

pub(super) fn is_included(cost: &BookingCost) -> bool {
    cost.paid.is_empty() && cost.included_minutes + cost.included_days > 0
}

/// As [`in_words`], for a booking that does not take place.
pub(super) fn after_removal(texts: &Texts, cost: &BookingCost) -> String {
    if cost.amount != Amount::ZERO {
        return in_words(texts, cost);
    }
    texts.get(if is_included(cost) { "amount-still-counts" } else { "amount-nothing" })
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
