//! Settlement of one new booking, whose work does not grow with its member's month.
//!
//! The newest booking takes nothing from older ones, so it is charged from the month's
//! [summary](MonthSummary) by the code that settles a [whole month](super::by_booking). Where it
//! could change an older booking's charges, the whole month is settled.

use super::by_booking::{charge, parts_to_charge};
use super::cover::Budget;
use super::former_charges::FormerCharges;
use super::records::{Recorder, position_of, store_records};
use super::{Occasion, Settlement, budget, terms_by_history, update_sums};
use crate::model::memberships::charges::quantities;
use crate::model::{
    AllowanceKey, CountedBooking, Cover, DayCharges, Desk, MonthSummary, Pricing, RateHistory, Unit,
};
use crate::rules::memberships::passes;
use crate::rules::statements::price_book::PriceBook;
use crate::store::{Store, StoreMut, keys};
use crate::values::ids::index_of;
use crate::values::{BookingId, LocalDate, Month, UserId, gate};

/// Charges the newest booking of a settled month. `None` if the whole month must be settled for it;
/// nothing is written then. `desk` spares reading the booking's desk again.
pub(crate) fn settle(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    occasion: Occasion<'_>,
    booking: &CountedBooking,
    desk: Option<&Desk>,
) -> Option<Settlement> {
    let format = occasion.stamp.format;
    let date = booking.local.date;
    if !gate::KEEPS_MONTH_SUMS.is_enabled(format) || !stands_alone(booking) {
        return None;
    }

    let pricing = Pricing::of_month(store, month)?;
    let Some(mut settled) = keys::SETTLED_MONTH.get(store, (month, user)) else {
        return is_free(store, user, pricing, booking).then(Settlement::default);
    };
    let summary = settled.summary.as_mut().filter(|it| !it.vacated_days.contains(date))?;
    let terms = &settled.terms;

    // Only a day couples the bookings of a date.
    let passes = passes::of_month(store, user, month, format);
    let allowances = budget(store, month, terms, &passes, &summary.charges).0;
    let charged = summary.charges.keys().map(|(key, _)| *key);
    let mut keys = charged.chain(allowances.iter().map(|available| available.key));
    let has_days = keys.any(|key| key.unit == Unit::Days && key.kinds.includes(booking.kind));
    let of_date =
        if has_days { own_records(store, (month, user), summary, date) } else { Vec::new() };

    let mut budget = Budget::new(month, allowances);
    for key in of_date.iter().flat_map(included_days) {
        budget.note_spent_day(date, 0, key);
    }

    let prices =
        PriceBook::new(store, month, pricing).at_present(index_of(booking.id.number()), desk);
    let mut parts = parts_to_charge(&prices, user, terms, vec![*booking], occasion);
    let former = FormerCharges::new((&[], terms), &[], terms, &passes);
    charge(&mut budget, &mut parts, former, (&prices, terms), occasion);

    let mut recorder = Recorder::after(summary.record_counts, &of_date);
    let new = recorder.records(&budget, &parts, &prices);
    if new.iter().any(|record| concerns_older(record, &of_date)) {
        return None;
    }
    if new.is_empty() {
        return Some(Settlement::default());
    }

    let before = summary.charges.clone();
    for (key, quantity) in quantities(&new) {
        *summary.charges.entry(key).or_default() += quantity;
    }
    summary.record_counts = recorder.counts;
    let settlement = Settlement { before, after: summary.charges.clone(), has_new_records: true };

    store_records(store, (user, month), &[], &new);
    keys::SETTLED_MONTH.put(store, (month, user), &settled);
    update_sums(store, month, passes, &settlement, format);
    Some(settlement)
}

/// Whether a month's records are as they were before a booking was made, but for those of that
/// booking and of later ones.
pub(crate) fn has_only_grown(store: &dyn Store, key: (Month, UserId), since: BookingId) -> bool {
    let summary = keys::SETTLED_MONTH.get(store, key).and_then(|settled| settled.summary.0);
    summary.is_some_and(|summary| summary.rewritten_index < index_of(since.number()))
}

/// Guests are numbered among all of their date, and shared slots are charged once.
fn stands_alone(booking: &CountedBooking) -> bool {
    let is_within_one_date = booking.local.days(booking.interval).nth(1).is_none();
    is_within_one_date
        && !booking.is_guest
        && !booking.has_vacated_time
        && booking.has_one_price.is_some()
}

/// Whether nothing prices or limits a booking in a month without charges.
fn is_free(store: &dyn Store, user: UserId, pricing: Pricing, booking: &CountedBooking) -> bool {
    let date = booking.local.date;
    let month = Month::of(date);
    let has_rate = pricing.has_rates
        && RateHistory::get(store).for_kind(booking.kind, booking.price_index(), month).is_some();

    booking.agreed_amount.is_none()
        && !has_rate
        && !terms_by_history(store, user, month).limits(booking.kind, date)
}

/// The records of a date, without those of guests.
fn own_records(
    store: &dyn Store,
    key: (Month, UserId),
    summary: &MonthSummary,
    date: LocalDate,
) -> Vec<DayCharges> {
    let count = usize::from(summary.record_counts[position_of(date)]);
    if count == 0 {
        return Vec::new();
    }

    let after = date.previous().map(|previous| (previous, u16::MAX));
    let mut records = keys::CHARGED_DAY.list_of(store, key, after, count);
    records.retain(|record| record.person == 0);
    records
}

fn included_days(record: &DayCharges) -> impl Iterator<Item = AllowanceKey> {
    let included = record.charges.iter().filter(|charge| charge.cover == Cover::Included);
    included.map(|charge| charge.allowance).filter(|key| key.unit == Unit::Days)
}

/// Whether a record spends a day that also pays for an older booking of its date, or leaves a day
/// that one has spent. The bookings of a day take it, and give it back, only together.
fn concerns_older(record: &DayCharges, of_date: &[DayCharges]) -> bool {
    let Some(day) = included_days(record).next() else {
        let mut spent = of_date.iter().flat_map(included_days);
        return spent.any(|day| is_for_any(day, record));
    };

    let is_first = record.booking.as_ref().is_some_and(|booking| !booking.shares_day);
    is_first && of_date.iter().any(|older| is_for_any(day, older))
}

fn is_for_any(day: AllowanceKey, record: &DayCharges) -> bool {
    record.charges.iter().any(|charge| day.kinds.includes(charge.kind))
}
