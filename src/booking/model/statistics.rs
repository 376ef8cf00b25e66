//! Usage statistics: one small record of counters per desk and local month.
//!
//! The counts are updated in the same entry that creates, moves, cancels or releases a booking. A
//! report on a year therefore reads twelve records for each desk, regardless of the number of
//! bookings. The counts name no user, so they outlive accounts.
//!
//! A booking is stored whole in the month in which it starts, with hours and weekdays counted on
//! from its start. Month ends and clock changes need time-zone data, so the service layer splits
//! bookings there as it reads.

use crate::model::Booking;
use crate::values::{HOUR_MS, MINUTE_MS};
use serde::{Deserialize, Serialize};

/// The upper bounds of the buckets of lead time, in hours. See [`LEADS`].
pub const LEAD_HOURS: [u64; 7] = [1, 4, 24, 72, 168, 336, 720];
/// How many buckets of lead time there are: made after the start, below each of [`LEAD_HOURS`], and
/// above.
pub const LEADS: usize = LEAD_HOURS.len() + 2;

/// The monthly counts of one desk, or the sum for several desks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Counts {
    /// Bookings that aren't cancelled.
    pub bookings: u32,
    /// Cancelled bookings, without those that are [void](Booking::is_void).
    pub cancelled: u32,
    /// Bookings whose users never came: given back after the start.
    pub no_shows: u32,
    /// Minutes for which the desk was held: until its booking ended, or it was given back.
    pub minutes: u64,
    /// The same by weekday, Monday first.
    pub by_weekday: [u64; 7],
    /// The same by hour of the day.
    pub by_hour: [u64; 24],
    /// Bookings that aren't cancelled by how long before their start they were made.
    pub leads: [u32; LEADS],
}

impl Counts {
    /// Returns the counts that one booking contributes.
    pub fn of(booking: &Booking) -> Counts {
        let mut counts = Counts::default();
        if booking.cancelled_at.is_some() {
            counts.cancelled = u32::from(booking.is_void.is_none());
            return counts;
        }

        counts.bookings = 1;
        counts.no_shows = u32::from(booking.released_at.is_some());
        counts.leads[lead_bucket(booking)] = 1;
        counts.count_minutes(booking);
        counts
    }

    /// Counts the minutes for which a booking held its desk, by hour and weekday.
    fn count_minutes(&mut self, booking: &Booking) {
        // A no-show may be released after the booking's end, if the cluster was down when that was
        // due.
        let ends = booking.interval.ends();
        let held_until = booking.released_at.map_or(ends, |at| at.min(ends));
        self.minutes = held_until.ms_since(booking.interval.starts()) / MINUTE_MS;

        // Go through the booking from its local start, to the end of one hour at a time.
        let mut left = self.minutes;
        let into_slot_ms = booking.interval.starts().ms_since(booking.charged().starts());
        let mut minute_of_day =
            (u64::from(booking.local.minute) + into_slot_ms / MINUTE_MS).min(1_439);
        let mut weekday = usize::from(booking.local.date.weekday());
        while left > 0 {
            let held = left.min(60 - minute_of_day % 60);
            let hour = usize::try_from(minute_of_day / 60).expect("an hour of the day");
            self.by_hour[hour] += held;
            self.by_weekday[weekday] += held;

            left -= held;
            minute_of_day += held;
            if minute_of_day == 1_440 {
                minute_of_day = 0;
                weekday = (weekday + 1) % 7;
            }
        }
    }

    pub fn add(&mut self, more: &Counts) {
        self.combine(more, |mine, more| *mine += more);
    }

    /// Subtracts counts that were added before.
    ///
    /// # Panics
    /// They weren't counted: bookings and statistics have come apart.
    pub fn take(&mut self, less: &Counts) {
        self.combine(less, |mine, less| {
            *mine =
                mine.checked_sub(less).expect("what is not counted any more was counted before");
        });
    }

    /// Calls `change` with each counter, and the same counter of `other`.
    fn combine(&mut self, other: &Counts, change: impl Fn(&mut u64, u64)) {
        let change_u32 = |mine: &mut u32, other: u32| {
            let mut wide = u64::from(*mine);
            change(&mut wide, u64::from(other));
            *mine = u32::try_from(wide).unwrap_or(u32::MAX);
        };

        change_u32(&mut self.bookings, other.bookings);
        change_u32(&mut self.cancelled, other.cancelled);
        change_u32(&mut self.no_shows, other.no_shows);
        change(&mut self.minutes, other.minutes);

        for (mine, &other) in self.by_weekday.iter_mut().zip(&other.by_weekday) {
            change(mine, other);
        }
        for (mine, &other) in self.by_hour.iter_mut().zip(&other.by_hour) {
            change(mine, other);
        }
        for (mine, &other) in self.leads.iter_mut().zip(&other.leads) {
            change_u32(mine, other);
        }
    }
}

/// The bucket of a booking's lead time.
fn lead_bucket(booking: &Booking) -> usize {
    let starts = booking.interval.starts();
    if booking.created_at >= starts {
        return 0;
    }
    let lead_ms = starts.ms_since(booking.created_at);
    1 + LEAD_HOURS.partition_point(|hours| hours * HOUR_MS <= lead_ms)
}
