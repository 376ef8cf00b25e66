//! A space's schedule: places an interval on the slot grid, by the time zone and opening hours.
//!
//! Bookings are stored in UTC, but opening hours are local. The state machine has no time-zone
//! data, because two nodes with different data would decide differently. So the node that proposes
//! a booking works out everything that depends on the time zone, in [`Schedule::place`], and sends
//! it with the command as a [`Placement`]. The placement names the revision of the schedule that it
//! was made by, and the state machine refuses it if the schedule has changed since.
//!
//! For a space that opens from 09:00 to 18:00 with slots of an hour:
//!
//! | interval | result |
//! |---|---|
//! | 10:00 to 12:00 | two slots |
//! | 10:30 to 11:30 | [`GridRefusal::OffGrid`] |
//! | 17:00 to 19:00 | [`GridRefusal::OutsideOpeningHours`] |
//! | 10:00 to 12:00, on the date of a closure | [`GridRefusal::Closed`] |
//!
//! This file builds on two others: `slots.rs` cuts the opening hours into slots, and `time_zone.rs`
//! converts between local time and UTC. `closed_time.rs` is for bookings that staff make while the
//! space is closed.

mod closed_time;
mod slots;
mod time_zone;

use std::borrow::Cow;

use jiff::{ToSpan, tz::TimeZone};
use mesto_booking::model::{Grid, GridRefusal, MAX_DAYS_AHEAD, Space};
use mesto_booking::values::{
    Added, AddedChange, DAY_MINUTES, DAY_MS, LocalDate, LocalStart, Opening,
};
use mesto_booking::{Instant, Interval, Placement};

use self::time_zone::{from_civil, minute_of_day, to_civil};
pub use self::{
    slots::Slot,
    time_zone::{TIME_ZONE_DATA, at_clock, known_zone},
};
use crate::shared::Failure;

/// The most midnights within one booking.
pub const MAX_NIGHTS: u8 = 7;
/// A longer interval is too long for a booking whatever the clocks do, so only its first days are
/// checked against the grid.
pub(crate) const MAX_CHECKED_MS: u64 = 8 * DAY_MS;
/// The most local dates that are checked.
const MAX_CHECKED_DAYS: usize = 9;

/// A space's schedule in its own time zone. For a zone of the floor plan with its own hours, it
/// uses the space as that zone sees it ([`Space::for_zone`]).
#[derive(Debug, Clone)]
pub struct Schedule<'a> {
    space: &'a Space,
    time_zone: TimeZone,
}

impl<'a> Schedule<'a> {
    /// Returns the schedule of a space.
    ///
    /// # Errors
    /// Fails if the compiled-in data does not know its time zone.
    pub fn of(space: &'a Space) -> Result<Self, Failure> {
        let time_zone = TimeZone::get(space.details.time_zone.as_str())
            .map_err(|_| Failure::Internal("the space's time zone is not known to this node"))?;
        Ok(Self { space, time_zone })
    }

    /// The space, with the rules of the zone that the schedule is for.
    pub const fn space(&self) -> &Space {
        self.space
    }

    /// Places an interval on the grid. Returns `None` if it lies beyond the calendar.
    ///
    /// An interval that misses the grid gets a placement too. The refusal travels in it, so that
    /// the state machine can report it in its turn among the other rules.
    pub fn place(&self, interval: Interval) -> Option<Placement> {
        let starts = self.local_time(interval.starts())?;
        let date = from_civil(starts.date())?;

        // Weekly limits count from one local Monday to the next.
        let days_since_monday = starts.weekday().to_monday_zero_offset();
        let monday = starts.date().checked_sub(days_since_monday.days()).ok()?;
        let next_monday = monday.checked_add(7.days()).ok()?;

        Some(Placement {
            space: self.space.id,
            schedule_revision: self.space.schedule_revision,
            interval,
            grid: self.check_grid(interval, date),
            bookable_from: self.bookable_from(date)?,
            overrides_rules: Added(None),
            agreed_amount: AddedChange::default(),
            week: Interval::new(self.midnight(monday)?, self.midnight(next_monday)?).ok()?,
            local: LocalStart::new(date, minute_of_day(starts.time())?),
        })
    }

    /// Returns when a booking that starts on `date` can first be made, or `None` if that lies
    /// before the calendar.
    pub fn bookable_from(&self, date: LocalDate) -> Option<Instant> {
        let days_ahead = i64::from(self.space.details.rules.days_ahead.min(MAX_DAYS_AHEAD));
        self.midnight(to_civil(date)?.checked_sub(days_ahead.days()).ok()?)
    }

    /// Counts the slots of an interval that starts on `first_date`, or returns the first part of
    /// booking rule 3 that it breaks: on the grid, within opening hours, not on a closure.
    fn check_grid(&self, interval: Interval, first_date: LocalDate) -> Result<Grid, GridRefusal> {
        let dates = self.checked_dates(first_date, interval.ends());

        // An overlong interval is cut off with the last checked date, which bounds the work.
        let checked_until = if interval.length_ms() > MAX_CHECKED_MS
            && let Some(last_date) = dates.last()
            && let Some(last_day) = self.day(*last_date)
        {
            last_day.ends().min(interval.ends())
        } else {
            interval.ends()
        };

        // Follow the slots from the interval's start, while each begins where the last one ended.
        let slots = dates.iter().flat_map(|date| self.slot_intervals(*date));
        let mut slot_count = 0_u16;
        let mut reached = interval.starts();
        for slot in slots.skip_while(|slot| slot.starts() != interval.starts()) {
            if slot.starts() != reached || slot.ends() > checked_until {
                break;
            }
            reached = slot.ends();
            slot_count = slot_count.saturating_add(1);
        }

        if reached != checked_until {
            return Err(self.why_not_whole_slots(interval, &dates));
        }
        if dates.iter().any(|date| self.is_closure(*date)) {
            return Err(GridRefusal::Closed);
        }
        Ok(Grid { slots: slot_count })
    }

    /// Chooses the refusal for an interval on these dates that is not a run of whole slots.
    fn why_not_whole_slots(&self, interval: Interval, dates: &[LocalDate]) -> GridRefusal {
        let is_off_grid = if self.has_uneven_slots(dates) {
            // A grid of several lengths cannot be continued outside the hours. So the interval
            // counts as off the grid only if the hours cannot be the reason.
            self.is_open_throughout(interval)
        } else {
            !self.is_aligned(interval)
        };

        if is_off_grid { GridRefusal::OffGrid } else { GridRefusal::OutsideOpeningHours }
    }

    /// Whether a slot on these dates may differ from the usual length: it is a whole opening, or
    /// the clocks change by part of a slot.
    fn has_uneven_slots(&self, dates: &[LocalDate]) -> bool {
        let mut openings = dates.iter().flat_map(|date| self.openings(*date));
        let mut days = dates.iter().filter_map(|date| self.day(*date));
        openings.any(|opening| self.is_one_slot(opening))
            || days.any(|day| !day.length_ms().abs_diff(DAY_MS).is_multiple_of(self.slot_ms()))
    }

    /// Whether both ends would lie on the edges of slots, if the grid continued through the hours
    /// when the space is closed.
    fn is_aligned(&self, interval: Interval) -> bool {
        if !interval.length_ms().is_multiple_of(self.slot_ms()) {
            return false;
        }
        self.grid_start(interval.starts()).is_some_and(|start| {
            start.as_ms().abs_diff(interval.starts().as_ms()).is_multiple_of(self.slot_ms())
        })
    }

    /// The start of the grid that applies at an instant, also while the space is closed.
    fn grid_start(&self, at: Instant) -> Option<Instant> {
        let date = self.date_of(at)?;

        // Each opening starts a grid of its own. On a day without any, it starts at midnight.
        let mut grid_starts: Vec<Instant> =
            self.opening_intervals(date).map(Interval::starts).collect();
        if grid_starts.is_empty() {
            grid_starts.extend(self.day(date).map(Interval::starts));
        }

        // The last grid to start before the instant applies, or else the first of the day.
        let last_before = grid_starts.iter().rev().find(|start| **start <= at);
        last_before.or(grid_starts.first()).copied()
    }

    /// Returns the local dates from `first` to the last one that begins before `ends`, but at most
    /// [`MAX_CHECKED_DAYS`].
    fn checked_dates(&self, first: LocalDate, ends: Instant) -> Vec<LocalDate> {
        // The end is exclusive, so an interval that ends at midnight does not touch the next date.
        let last = self.date_of(ends.minus_ms(1)).unwrap_or(first);

        let mut dates = Vec::new();
        let mut next = to_civil(first);
        while let Some(date) = next.and_then(from_civil) {
            if date > last || dates.len() == MAX_CHECKED_DAYS {
                break;
            }
            dates.push(date);
            next = next.and_then(|date| date.tomorrow().ok());
        }
        dates
    }
}

/// Opening hours and closures.
impl Schedule<'_> {
    /// Whether the space is open for all of an interval, wherever the edges of slots are.
    pub fn is_open_throughout(&self, interval: Interval) -> bool {
        let Some(first) = self.date_of(interval.starts()) else {
            return false;
        };
        let dates = self.checked_dates(first, interval.ends());
        if dates.iter().any(|date| self.is_closure(*date)) {
            return false;
        }

        // Openings come in order of time, and one that starts after a gap does not help.
        let mut open_until = interval.starts();
        for opening in dates.iter().flat_map(|date| self.opening_intervals(*date)) {
            if opening.starts() <= open_until {
                open_until = open_until.max(opening.ends());
            }
        }
        open_until >= interval.ends()
    }

    /// Whether the space is open for any part of an interval.
    pub(crate) fn is_open_within(&self, interval: Interval) -> bool {
        let Some(first) = self.date_of(interval.starts()) else {
            return false;
        };

        self.checked_dates(first, interval.ends())
            .into_iter()
            .filter(|date| !self.is_closure(*date))
            .any(|date| self.opening_intervals(date).any(|opening| opening.overlaps(interval)))
    }

    fn is_closure(&self, date: LocalDate) -> bool {
        self.space.details.closures.iter().any(|closure| closure.covers(date))
    }

    /// Returns the opening hours of a date, even if it is a closure. A half day shortens them.
    fn openings(&self, date: LocalDate) -> impl Iterator<Item = Opening> {
        let details = &self.space.details;
        let mut openings = Cow::Borrowed(details.opening_hours.of_weekday(date.weekday().into()));

        let closures = details.closures.iter().filter(|closure| closure.date == date);
        for part in closures.filter_map(|closure| *closure.part) {
            openings = openings.iter().flat_map(|opening| opening.without(part)).collect();
        }
        (0..openings.len()).map(move |number| openings[number])
    }

    /// As [`Self::openings`], in UTC.
    fn opening_intervals(&self, date: LocalDate) -> impl Iterator<Item = Interval> {
        self.openings(date).filter_map(move |opening| self.opening_interval(date, opening))
    }

    /// Converts an opening on a date to UTC. Returns `None` if the clocks skip all of it.
    fn opening_interval(&self, date: LocalDate, opening: Opening) -> Option<Interval> {
        let date = to_civil(date)?;
        let starts = self.instant_at(date, opening.opens_minute())?;
        let ends = self.instant_at(date, closes_minute(opening))?;
        Interval::new(starts, ends).ok()
    }
}

/// Returns when an opening closes. Stored hours may say 23:59 where midnight was meant.
fn closes_minute(opening: Opening) -> u16 {
    match opening.closes_minute() {
        minute if minute == DAY_MINUTES - 1 => DAY_MINUTES,
        minute => minute,
    }
}

#[cfg(test)]
mod tests;
