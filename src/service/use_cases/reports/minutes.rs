//! Splits time into local months, weekdays and hours, for the statistics.
//!
//! The state machine has no time-zone data, so it counts a booking whole in the month of its start,
//! and sees no clock change. That is wrong only for the bookings that are running when a month
//! begins or the clocks change. A desk has at most one at each of these moments, so they are found
//! on the timetables and counted again as a month is read. Nothing that is stored changes.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::Counts;
use mesto_booking::values::{BookingId, DAY_MINUTES, DeskId, MINUTE_MS, Month, SpaceId};
use mesto_booking::{Instant, Interval, Store, query};

use crate::shared::Schedule;

/// An amount of time, by the wall clock.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Minutes {
    pub all: u64,
    /// The same by weekday, Monday first.
    pub by_weekday: [u64; 7],
    /// The same by hour of the day.
    pub by_hour: [u64; 24],
}

impl Minutes {
    pub(super) fn add(&mut self, more: &Minutes) {
        self.all += more.all;
        let weekdays = self.by_weekday.iter_mut().zip(more.by_weekday);
        weekdays.for_each(|(mine, more)| *mine += more);
        let hours = self.by_hour.iter_mut().zip(more.by_hour);
        hours.for_each(|(mine, more)| *mine += more);
    }

    /// Raises each figure to the minutes that were booked.
    pub(super) fn cover(&mut self, booked: &Counts) {
        self.all = self.all.max(booked.minutes);
        let weekdays = self.by_weekday.iter_mut().zip(booked.by_weekday);
        let hours = self.by_hour.iter_mut().zip(booked.by_hour);
        weekdays.chain(hours).for_each(|(mine, booked)| *mine = booked.max(*mine));
    }

    /// Counts each minute of an interval under the weekday and hour that the clock shows then.
    pub(super) fn count(&mut self, schedule: &Schedule<'_>, interval: Interval) {
        let mut from = interval.starts();
        for to in schedule.clock_changes(interval).chain([interval.ends()]) {
            let Some(clock) = schedule.clock(from) else {
                return;
            };

            let mut left = to.ms_since(from) / MINUTE_MS;
            let mut weekday = usize::from(clock.date.weekday());
            let mut minute = clock.minute;
            self.all += left;
            while left > 0 {
                let rest_of_hour = 60 - minute % 60;
                let part = left.min(rest_of_hour.into());
                self.by_hour[usize::from(minute / 60)] += part;
                self.by_weekday[weekday] += part;
                left -= part;
                minute += rest_of_hour;
                if minute == DAY_MINUTES {
                    minute = 0;
                    weekday = (weekday + 1) % 7;
                }
            }
            from = to;
        }
    }

    fn as_counts(&self) -> Counts {
        Counts {
            minutes: self.all,
            by_weekday: self.by_weekday,
            by_hour: self.by_hour,
            ..Counts::default()
        }
    }
}

/// The counts of each desk in a month: of the bookings that start in it, and of the minutes that
/// lie in it.
pub(super) fn of_month(
    store: &dyn Store,
    space: SpaceId,
    schedule: &Schedule<'_>,
    month: Month,
) -> BTreeMap<DeskId, Counts> {
    let mut desks = BTreeMap::from_iter(query::desk_months(store, space, month));
    let dates = month.dates().next().zip(month.dates().last());
    let Some(whole) = dates.and_then(|(first, last)| schedule.days(first, last)) else {
        return desks;
    };

    let moments = schedule.clock_changes(whole);
    let moments = moments.chain([whole.starts(), whole.ends()]);
    let running: BTreeSet<_> = moments.flat_map(|at| running_at(store, space, at)).collect();
    let bookings = running.iter().filter_map(|id| query::booking(store, *id));

    for booking in bookings.filter(|booking| booking.space == space) {
        // The minutes that the state machine counted are taken out, and those that lie in this
        // month are put in.
        if Month::of(booking.local.date) == month {
            let Some(counts) = desks.get_mut(&booking.desk) else {
                continue;
            };
            counts.take(&Counts { bookings: 0, leads: Default::default(), ..Counts::of(&booking) });
        } else if whole.covers(booking.interval) {
            // It was counted under an earlier time zone, in a month that does not find it here and
            // so keeps it.
            continue;
        }

        if let Some(part) = booking.interval.intersection(whole) {
            let mut minutes = Minutes::default();
            minutes.count(schedule, part);
            desks.entry(booking.desk).or_default().add(&minutes.as_counts());
        }
    }
    desks
}

/// The bookings that have begun before a moment and end after it.
fn running_at(store: &dyn Store, space: SpaceId, at: Instant) -> impl Iterator<Item = BookingId> {
    let moment = Interval::new(at, at.plus_ms(1)).into_iter();
    let rows = moment.flat_map(move |moment| query::occupied(store, space, moment).into_values());
    rows.flatten().filter(move |taken| taken.interval.starts() < at).map(|taken| taken.booking)
}
