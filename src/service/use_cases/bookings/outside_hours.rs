//! Counts the bookings that lie outside a space's current opening hours.
//!
//! A change of opening hours, closures or the time zone cancels nothing, though it
//! [tells](super::recheck) the users. The administrator decides what happens to the bookings that
//! now fall on closed days or outside the hours, and so needs a list of them. The list is
//! recomputed on each request from the timetables of the coming days, and reads only the bookings
//! that lie in closed time.

use std::collections::BTreeMap;

use mesto_booking::model::{MAX_DAYS_AHEAD, Space};
use mesto_booking::values::{DAY_MS, DeskId, LocalDate, ZoneId};
use mesto_booking::{Instant, Interval, query};

use super::recheck::{Schedules, zone_spaces};
use crate::shared::{
    Consistency, Failure, Indexed, MAX_OUTSIDE_HOURS_SCAN, ReadView, Staff, boxed,
};
use crate::use_cases::Service;

/// Bookings that have not started, and lie in a time when the space or their zone is closed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct OutsideHours {
    /// The affected bookings by the local date on which they start.
    pub days: BTreeMap<LocalDate, AffectedDay>,
    /// Whether all upcoming bookings were examined. The scan is bounded.
    pub complete: bool,
}

/// The affected bookings of one date.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct AffectedDay {
    pub bookings: usize,
    /// Whether the space is closed all day.
    pub closed: bool,
}

impl OutsideHours {
    pub fn count(&self) -> usize {
        self.days.values().map(|day| day.bookings).sum()
    }
}

impl Service {
    /// Counts the upcoming bookings of a space that lie outside its current opening hours, or in a
    /// closure.
    ///
    /// # Errors
    /// Fails if the space is not known or is not theirs to manage.
    #[boxed]
    pub async fn outside_hours(
        &self,
        staff: &Staff,
        consistency: Consistency,
        space: &str,
    ) -> Result<Indexed<OutsideHours>, Failure> {
        self.read_as_staff(staff, consistency, space, scan).await
    }
}

fn scan(view: &ReadView<'_>, space: &Space) -> OutsideHours {
    let zone_spaces = zone_spaces(view.store, space);

    // The desks are read only if some zone has rules of its own.
    let desks = if zone_spaces.is_empty() {
        Vec::new()
    } else {
        query::desks_of_space(view.store, space.id)
    };
    let zone_of: BTreeMap<DeskId, ZoneId> =
        desks.into_iter().filter_map(|desk| Some((desk.id, desk.zone?))).collect();

    let mut found = OutsideHours::default();
    let Ok(schedules) = Schedules::of(space, &zone_spaces) else {
        return found;
    };

    let mut scanned = 0;
    for day in days_from(view.now) {
        for (desk, row) in query::occupied(view.store, space.id, day) {
            let schedule = schedules.of_zone(zone_of.get(&desk).copied());

            // A booking that begins earlier was examined with the day before, or has started.
            for taken in row.iter().filter(|taken| taken.interval.starts() >= day.starts()) {
                scanned += 1;
                if schedule.is_open_throughout(taken.interval) {
                    continue;
                }

                // Staff may have booked it anyway.
                let booking = query::booking(view.store, taken.booking);
                let overrides = booking.map_or_default(|booking| booking.overrides());
                if schedule.is_open_despite(overrides, taken.interval) {
                    continue;
                }

                if let Some(date) = schedule.date_of(taken.interval.starts()) {
                    let outside_hours = found.days.entry(date).or_default();
                    outside_hours.bookings += 1;
                    outside_hours.closed = schedules.of_zone(None).slots(date).is_empty();
                }
            }
        }

        if scanned >= MAX_OUTSIDE_HOURS_SCAN {
            return found;
        }
    }

    found.complete = true;
    found
}

/// The rest of this day, and the days after it for which one may book.
fn days_from(now: Instant) -> impl Iterator<Item = Interval> {
    let midnight = now.as_ms() / DAY_MS * DAY_MS;
    (0..=u64::from(MAX_DAYS_AHEAD) + 1).filter_map(move |number| {
        let starts = Instant::from_ms(midnight + number * DAY_MS);
        let ends = starts.plus_ms(DAY_MS);
        Interval::new(starts.max(now.plus_ms(1)), ends).ok()
    })
}
