//! Desk timetables: when a desk is taken on one UTC day.
//!
//! Key: `0x22`, space 8, UTC day 4, desk 8. Value: a [`Timetable`] of [`Taken`]: the bookings, not
//! cancelled, that touch the day, each with its whole interval. A booking across midnight is on
//! both days' timetables. A desk without bookings on a day has no timetable. The approved time of a
//! [waiting change](crate::model::meetings::approval) is on the timetables too, under its booking's
//! id.
//!
//! So whether a desk is free is one read for each day that the interval touches, and the
//! availability of a whole space on a day is one scan.

use std::ops::RangeInclusive;

use crate::model::{Taken, Timetable};
use crate::store::{Order, Pair, Store, StoreMut};
use crate::values::{DeskId, Interval, SpaceId, UtcDay};

pub(super) const KIND: u8 = 0x22;

fn key(space: SpaceId, day: UtcDay, desk: DeskId) -> super::Key {
    let numbers = [space.number(), desk.number()].map(u64::to_be_bytes);
    super::key(KIND, &[&numbers[0], &day.number().to_be_bytes(), &numbers[1]])
}

/// The length of the key prefix that all of a space's timetables of one day share.
pub(super) const DAY_PREFIX_BYTES: usize = 1 + 8 + 4;

/// The key prefix that all of a space's timetables of one day share. It is also their [change
/// mark](super::mark).
pub(crate) fn day_prefix(space: SpaceId, day: UtcDay) -> Vec<u8> {
    key(space, day, DeskId::from_number(0))[..DAY_PREFIX_BYTES].to_vec()
}

/// The timetable of a desk, in order of start.
pub(crate) fn get(
    store: &dyn Store,
    space: SpaceId,
    day: UtcDay,
    desk: DeskId,
) -> Timetable<Taken> {
    super::get_timetable(store, &key(space, day, desk))
}

/// The timetables of all desks of a space that are taken at some time of the day, in order of desk.
pub(crate) fn of_day(store: &dyn Store, space: SpaceId, day: UtcDay) -> Vec<(DeskId, Vec<Taken>)> {
    let timetables = of_desks(store, space, day, &ALL_DESKS);
    timetables.map(|(desk, timetable)| (desk, timetable.rows().collect())).collect()
}

/// Every id that a desk can have.
pub(crate) const ALL_DESKS: RangeInclusive<DeskId> =
    DeskId::from_number(0)..=DeskId::from_number(u64::MAX);

/// Like [`of_day`], for the desks in a range of ids. The rows are not decoded yet.
pub(crate) fn of_desks(
    store: &dyn Store,
    space: SpaceId,
    day: UtcDay,
    desks: &RangeInclusive<DeskId>,
) -> impl Iterator<Item = (DeskId, Timetable<Taken>)> + use<> {
    let [first, last] = [desks.start(), desks.end()].map(|desk| key(space, day, *desk));
    let pairs = store.scan(&first, &super::after(&last), Order::Ascending, usize::MAX);
    pairs.into_iter().map(|(key, value): Pair| {
        let desk = DeskId::from_number(super::number_at(&key, DAY_PREFIX_BYTES));
        (desk, super::read_timetable(&key, value))
    })
}

/// The first day from `first` on for which any desk of the space has a timetable.
pub(crate) fn next_day(store: &dyn Store, space: SpaceId, first: UtcDay) -> Option<UtcDay> {
    let prefix = super::key(KIND, &[&space.number().to_be_bytes()]);
    let from = key(space, first, DeskId::from_number(0));
    let pairs = store.scan(&from, &super::after(&prefix), Order::Ascending, 1);

    let day = |key: &[u8]| {
        let bytes = key.get(9..).and_then(<[u8]>::first_chunk);
        let bytes = bytes.expect("the scanned range holds keys of one layout only");
        UtcDay::from_number(u32::from_be_bytes(*bytes))
    };
    pairs.first().map(|(key, _)| day(key))
}

/// The days that an interval touches and that have a timetable of the space, in order.
pub(crate) fn days(
    store: &dyn Store,
    space: SpaceId,
    interval: Interval,
) -> impl Iterator<Item = UtcDay> {
    let last = interval.ends().minus_ms(1).day();
    let next = move |day: UtcDay| next_day(store, space, day).filter(|day| *day <= last);
    std::iter::successors(next(interval.starts().day()), move |day| next(day.next()))
}

/// Adds a booking to the timetable of every day that it touches.
///
/// # Panics
/// If another booking of the desk overlaps. A replica that is about to book a desk twice must stop
/// rather than confirm it.
pub(crate) fn insert(store: &mut dyn StoreMut, space: SpaceId, desk: DeskId, taken: Taken) {
    for day in taken.interval.days() {
        super::change_timetable(store, &key(space, day, desk), |timetable| {
            assert!(
                timetable.insert(taken),
                "{desk} would be booked twice, by {} and another, on UTC day {}",
                taken.booking,
                day.number()
            );
        });
    }
}

/// Removes a booking from the timetable of every day that it touches.
///
/// # Panics
/// If one of the timetables lacks it, which means that timetables and bookings disagree.
pub(crate) fn remove(store: &mut dyn StoreMut, space: SpaceId, desk: DeskId, taken: Taken) {
    for day in taken.interval.days() {
        super::change_timetable(store, &key(space, day, desk), |timetable| {
            assert!(
                timetable.remove(taken),
                "a booking that isn't cancelled stands on its desk's timetables"
            );
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::values::{BookingId, Instant, MINUTE_MS};

    #[test]
    fn booking_conflicts_extend_over_its_buffer() {
        let at = |minute| Instant::from_ms(minute * MINUTE_MS);
        let hour_from = |minute| Interval::new(at(minute), at(minute + 60)).expect("in order");
        let taken = Taken { interval: hour_from(0), booking: BookingId::from_number(1) };
        assert!(taken.hinders(hour_from(74), 15));
        assert!(!taken.hinders(hour_from(75), 15));
    }
}
