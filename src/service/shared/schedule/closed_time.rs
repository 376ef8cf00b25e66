//! The schedule of bookings for which staff override the opening hours or a closure.
//!
//! For them, the slot grid continues through the time when the space is closed.

use std::collections::BTreeSet;

use mesto_booking::model::{Booking, Overrides};
use mesto_booking::rules::bookings::judge::Rule;
use mesto_booking::values::{DAY_MINUTES, LocalDate};
use mesto_booking::{Instant, Interval};

use super::Schedule;

impl Schedule<'_> {
    /// As [`Self::is_open_throughout`], for a booking with these overrides.
    pub fn is_open_despite(&self, overrides: Overrides, interval: Interval) -> bool {
        if overrides.contains(Rule::Closures) {
            return true;
        }
        if !overrides.contains(Rule::OpeningHours) {
            return self.is_open_throughout(interval);
        }

        // Staff did not know of a closure that was added later.
        let first = self.date_of(interval.starts());
        let dates = first.map(|first| self.checked_dates(first, interval.ends()));
        !dates.unwrap_or_default().into_iter().any(|date| self.is_closure(date))
    }

    /// As [`Self::slot_at`], for a booking that may have been made in closed time.
    pub(crate) fn slot_of_booking(&self, booking: &Booking, at: Instant) -> Option<Interval> {
        if booking.overrides().of_closed_time().is_empty() {
            self.slot_at(at)
        } else {
            self.slot_at_any_hour(at)
        }
    }

    /// As [`Self::whole_slots`], also in closed time.
    pub(crate) fn whole_slots_at_any_hour(&self, interval: Interval) -> (Instant, Instant) {
        let first = self.slot_at_any_hour(interval.starts()).unwrap_or(interval);
        let last = self.slot_at_any_hour(interval.ends().minus_ms(1)).unwrap_or(interval);
        (first.starts(), last.ends())
    }

    /// As [`Self::slot_at`], also in closed time. Slots of a whole day do not continue there.
    fn slot_at_any_hour(&self, at: Instant) -> Option<Interval> {
        let usual = self.slot_intervals(self.date_of(at)?).find(|slot| slot.contains(at));
        if usual.is_some() || self.space.details.slot_minutes == DAY_MINUTES {
            return usual;
        }

        // The grid continues in both directions from its start, which may be after `at`. So the
        // distance can be negative, and `rem_euclid` still gives the time since a slot began.
        let slot_ms = self.slot_ms();
        let distance_ms = at.as_ms().cast_signed() - self.grid_start(at)?.as_ms().cast_signed();
        let into_slot_ms = distance_ms.rem_euclid(slot_ms.cast_signed()).cast_unsigned();

        let starts = at.minus_ms(into_slot_ms);
        Interval::new(starts, starts.plus_ms(slot_ms)).ok()
    }

    /// The instants of a date at which a booking can start or end, if it may lie in closed time.
    pub fn edges_at_any_hour(&self, date: LocalDate) -> BTreeSet<Instant> {
        let Some(day) = self.day(date) else {
            return BTreeSet::new();
        };

        let mut slots: Vec<Interval> = self.slot_intervals(date).collect();
        if self.space.details.slot_minutes == DAY_MINUTES {
            slots.push(day);
        }
        let mut at = day.starts();
        while at < day.ends() {
            slots.extend(self.slot_at_any_hour(at));
            at = at.plus_ms(self.slot_ms());
        }

        let edges = slots.into_iter().flat_map(|slot| [slot.starts(), slot.ends()]);
        edges.filter(|at| (day.starts()..=day.ends()).contains(at)).collect()
    }
}
