//! The records of a month that is priced by booking: one for each booking and date.

use std::collections::{BTreeMap, BTreeSet};

use super::cover::{Budget, Part};
use crate::model::{AllowanceKey, Charge, ChargedBooking, Cover, DayCharges, Unit};
use crate::rules::memberships::balance::PROPOSED;
use crate::rules::statements::price_book::PriceBook;
use crate::store::{StoreMut, keys};
use crate::values::{Added, Amount, BookingId, LocalDate, Month, UserId};

/// One person's date, and what it is charged to.
type Day = (LocalDate, u16, AllowanceKey, Cover);

/// Makes the records of one member's month, oldest booking first.
#[derive(Default)]
pub(super) struct Recorder {
    /// The number of records on each day of the month.
    pub(super) counts: [u16; 31],
    /// The booking that is charged each day.
    days: BTreeMap<Day, ChargedBooking>,
    /// The bookings whose agreed amount is charged.
    agreed: BTreeSet<BookingId>,
}

impl Recorder {
    /// Goes on after stored records. `of_date` are those of the date that gets more.
    pub(super) fn after(counts: [u16; 31], of_date: &[DayCharges]) -> Self {
        let mut recorder = Self { counts, ..Self::default() };
        for record in of_date {
            if let Some((day, booking)) = day_of(record).zip(record.booking.as_ref()) {
                recorder.days.entry(day).or_insert_with(|| booking.clone());
            }
        }
        recorder
    }

    /// The records of the parts that have charges.
    pub(super) fn records(
        &mut self,
        budget: &Budget,
        parts: &[Part],
        prices: &PriceBook<'_>,
    ) -> Vec<DayCharges> {
        parts.iter().filter_map(|part| self.record(budget, part, prices)).collect()
    }

    fn record(
        &mut self,
        budget: &Budget,
        part: &Part,
        prices: &PriceBook<'_>,
    ) -> Option<DayCharges> {
        let overage = part.overage.as_ref();
        let mut charges = part.covers.clone();
        charges.extend(overage.map(|terms| Charge {
            allowance: terms.allowance,
            cover: terms.cover,
            kind: part.kind,
            minutes: part.uncovered_minutes(),
        }));
        if charges.is_empty() {
            return None;
        }

        let team = budget.allowances_for(part).find_map(|available| available.key.source.team());
        let count = &mut self.counts[position_of(part.date)];
        let mut booking = ChargedBooking {
            id: part.booking,
            price_index: part.price_index,
            number: *count,
            desk: part.desk,
            shares_day: false,
            rounding: part.rounding,
            code: overage.and_then(|terms| terms.code.clone()),
            weight: overage.and_then(|terms| terms.weight),
            team: overage.and(team),
            percent_off: Added(overage.map(|terms| terms.percent_off).filter(|off| *off > 0)),
            agreed_amount: Added(part.agreed_amount),
        };
        *count = count.saturating_add(1);

        let mut record = DayCharges {
            charges,
            booked_index: part.booked_index,
            ..DayCharges::new(part.date, part.person)
        };
        if part.agreed_amount.is_some() {
            // The dates of a series in a dry run are several bookings with one id.
            let is_charged =
                part.is_first && part.booking != PROPOSED && !self.agreed.insert(part.booking);
            booking.shares_day = !part.is_first || is_charged;
        } else if let Some(day) = day_of(&record) {
            self.share_day(day, &mut booking, part, prices);
        }

        record.booking = Added(Some(booking));
        Some(record)
    }

    /// The first booking of a day is charged it. A later one keeps that price if it is lower than its
    /// own, so that cancelling the first raises nothing.
    fn share_day(
        &mut self,
        day: Day,
        booking: &mut ChargedBooking,
        part: &Part,
        prices: &PriceBook<'_>,
    ) {
        let Some(first) = self.days.get(&day) else {
            self.days.insert(day, booking.clone());
            return;
        };

        booking.shares_day = true;
        if part.has_one_price
            && let Some(of_first) = unit_amount(prices, first)
            && Some(of_first) < unit_amount(prices, booking)
        {
            booking.price_index = first.price_index;
            booking.code.clone_from(&first.code);
            booking.percent_off = first.percent_off;
        }
    }
}

/// The place of a date in [`Recorder::counts`].
pub(super) fn position_of(date: LocalDate) -> usize {
    usize::from(date.day() - 1)
}

fn day_of(record: &DayCharges) -> Option<Day> {
    let charge = record.charges.iter().find(|charge| charge.allowance.unit == Unit::Days)?;
    Some((record.date, record.person, charge.allowance, charge.cover))
}

fn unit_amount(prices: &PriceBook<'_>, booking: &ChargedBooking) -> Option<Amount> {
    let listed = prices.unit_amount(booking.code.as_ref()?, booking.price_index)?;
    Some(prices.less_percent(listed, booking.percent_off.unwrap_or(0)))
}

/// The `stored` records are in the order of their keys, and the `new` ones in that of their bookings.
pub(super) fn has_same_records(stored: &[DayCharges], new: &[DayCharges]) -> bool {
    let mut new: Vec<&DayCharges> = new.iter().collect();
    new.sort_by_key(|record| record.key());
    stored.iter().eq(new)
}

/// Writes the records that differ from the `old` ones.
pub(super) fn store_records(
    store: &mut dyn StoreMut,
    (user, month): (UserId, Month),
    old: &[DayCharges],
    new: &[DayCharges],
) {
    // Most settlements add a booking after all others.
    let same = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let (old, new) = (&old[same..], &new[same..]);

    let old_by_key: BTreeMap<_, _> = old.iter().map(|record| (record.key(), record)).collect();
    let new_by_key: BTreeMap<_, _> = new.iter().map(|record| (record.key(), record)).collect();

    for record in old.iter().filter(|record| new_by_key.get(&record.key()) != Some(record)) {
        delete_record(store, user, month, record);
    }

    for record in new.iter().filter(|record| old_by_key.get(&record.key()) != Some(record)) {
        keys::CHARGED_DAY.put(store, ((month, user), record.key()), record);
        if let Some(ChargedBooking { id, team: Some(team), .. }) = record.booking.as_ref() {
            let key = ((month, *team), (*id, record.key()));
            keys::TEAM_OVERAGE.put(store, key, &(user, record.clone()));
        }
    }
}

/// Deletes a record, and its entry in its team's overage.
pub(crate) fn delete_record(
    store: &mut dyn StoreMut,
    user: UserId,
    month: Month,
    record: &DayCharges,
) {
    keys::CHARGED_DAY.delete(store, ((month, user), record.key()));
    if let Some(ChargedBooking { id, team: Some(team), .. }) = record.booking.as_ref() {
        keys::TEAM_OVERAGE.delete(store, ((month, *team), (*id, record.key())));
    }
}
