//! The slot grid: cuts a space's opening hours into slots.
//!
//! Slots follow each other from each opening time of a local day to the closing time. The remainder
//! after the last whole slot is not bookable, except that a day-long slot covers the whole opening.
//!
//! Slots follow the wall clock. If the clocks change by a whole number of slots, every slot keeps
//! its length, and the day has more or fewer of them: two may have the same local name. Otherwise
//! the slot in which they change is longer or shorter.

use mesto_booking::model::{Grid, MIN_SLOT_MINUTES};
use mesto_booking::values::{DAY_MINUTES, LocalDate, MINUTE_MS, Opening};
use mesto_booking::{Instant, Interval};

use super::{
    MAX_NIGHTS, Schedule, closes_minute,
    time_zone::{minute_of_day, to_civil},
};

/// One cell of the grid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slot {
    pub interval: Interval,
    /// The local time at which it starts, in minutes after midnight.
    pub local_minute: u16,
}

impl Slot {
    /// The local start as people read it: `HH:MM`.
    pub fn local(&self) -> String {
        format!("{:02}:{:02}", self.local_minute / 60, self.local_minute % 60)
    }
}

impl Schedule<'_> {
    /// Returns the slots of a local date, in order of time; none on a closure or a day off.
    pub fn slots(&self, date: LocalDate) -> Vec<Slot> {
        if self.is_closure(date) {
            return Vec::new();
        }

        let with_local_start = |interval: Interval| {
            let local_minute = minute_of_day(self.local_time(interval.starts())?.time())?;
            Some(Slot { interval, local_minute })
        };
        self.slot_intervals(date).filter_map(with_local_start).collect()
    }

    /// Returns the slots of later dates into which a booking that starts on `date` can run without
    /// a break.
    pub fn slots_after(&self, date: LocalDate) -> Vec<Slot> {
        let Some(last_of_date) = self.slot_intervals(date).last() else {
            return Vec::new();
        };
        if self.is_closure(date) {
            return Vec::new();
        }

        let longest = self.space.details.rules.longest_slots.map_or(usize::MAX, usize::from);
        let later_dates = self.days_from(date).skip(1).take(MAX_NIGHTS.into());

        let mut run: Vec<Slot> = Vec::new();
        for slot in later_dates.flat_map(|date| self.slots(date)) {
            let reached = run.last().map_or(last_of_date, |slot| slot.interval).ends();
            // The booking also has at least one slot on `date` itself.
            if slot.interval.starts() != reached || run.len() + 1 >= longest {
                break;
            }
            run.push(slot);
        }
        run
    }

    /// Returns the slot in which an instant lies, if the space is open then.
    pub fn slot_at(&self, at: Instant) -> Option<Interval> {
        let date = self.date_of(at).filter(|date| !self.is_closure(*date))?;
        self.slot_intervals(date).find(|slot| slot.contains(at))
    }

    /// Returns the end of the slot that starts at an instant. If none does, returns where a slot of
    /// the usual length would end.
    pub fn slot_end(&self, starts_at: Instant) -> Instant {
        let slot = self
            .date_of(starts_at)
            .and_then(|date| self.slot_intervals(date).find(|slot| slot.starts() == starts_at));
        slot.map_or(starts_at.plus_ms(self.slot_ms()), Interval::ends)
    }

    /// Returns the start of an interval's first slot, and the end of its last. An edge that lies in
    /// no slot stays where it is.
    pub(crate) fn whole_slots(&self, interval: Interval) -> (Instant, Instant) {
        let first = self.slot_at(interval.starts()).unwrap_or(interval);
        let last = self.slot_at(interval.ends().minus_ms(1)).unwrap_or(interval);
        (first.starts(), last.ends())
    }

    /// Whether a slot starts or ends at an instant, closures aside.
    pub(crate) fn is_slot_edge(&self, at: Instant) -> bool {
        // A slot that ends at midnight belongs to the date before.
        let dates = [at.minus_ms(1), at].into_iter().filter_map(|moment| self.date_of(moment));
        let mut slots = dates.flat_map(|date| self.slot_intervals(date));
        slots.any(|slot| slot.starts() == at || slot.ends() == at)
    }

    /// Returns the end of a booking that moves from `old` to start at `starts_at`: after the same
    /// number of slots, or after the same duration if `old` is not on the grid.
    pub fn moved_end(&self, old: Interval, starts_at: Instant) -> Instant {
        match self.place(old).map(|placement| placement.grid) {
            Some(Ok(Grid { slots })) => (0..slots).fold(starts_at, |at, _| self.slot_end(at)),
            _ => starts_at.plus_ms(old.length_ms()),
        }
    }

    /// The usual length of a slot.
    pub(crate) fn slot_ms(&self) -> u64 {
        u64::from(self.space.details.slot_minutes.max(1)) * MINUTE_MS
    }

    /// Returns the slots of a date in UTC, in order of time, even if the date is a closure.
    pub(super) fn slot_intervals(&self, date: LocalDate) -> impl Iterator<Item = Interval> {
        let slot_ms = self.slot_ms();
        let openings = self
            .openings(date)
            .filter_map(move |opening| Some((opening, self.opening_interval(date, opening)?)));

        openings.flat_map(move |(opening, open)| {
            // An opening's real length differs from its length on the clock if the clocks change in
            // it.
            let by_clock_ms =
                u64::from(closes_minute(opening) - opening.opens_minute()) * MINUTE_MS;
            let clock_change_ms = open.length_ms().abs_diff(by_clock_ms);

            // Slots are either all even or all listed. Even ones, the usual case, need no
            // allocation.
            let (even_count, listed) = if self.is_one_slot(opening) {
                (0, vec![open])
            } else if clock_change_ms.is_multiple_of(slot_ms) {
                (open.length_ms() / slot_ms, Vec::new())
            } else {
                (0, self.uneven_slots(date, opening))
            };

            let even = (0..even_count).filter_map(move |number| {
                let starts = open.starts().plus_ms(number * slot_ms);
                Interval::new(starts, starts.plus_ms(slot_ms)).ok()
            });
            even.chain(listed)
        })
    }

    /// Whether an opening is one slot, because slots are days and it is shorter than a day.
    pub(super) fn is_one_slot(&self, opening: Opening) -> bool {
        self.space.details.slot_minutes == DAY_MINUTES
            && closes_minute(opening) - opening.opens_minute() < DAY_MINUTES
    }

    /// Returns the slots of an opening in which the clocks change by part of a slot. Their edges
    /// are at the usual local times, and a slot that would be too short joins its neighbour.
    fn uneven_slots(&self, date: LocalDate, opening: Opening) -> Vec<Interval> {
        let step = usize::from(self.space.details.slot_minutes.max(1));
        let edge_minutes = (opening.opens_minute()..=closes_minute(opening)).step_by(step);
        let shortest_ms = u64::from(MIN_SLOT_MINUTES) * MINUTE_MS;

        let mut edges: Vec<Instant> = Vec::new();
        for edge in edge_minutes.filter_map(|minute| self.instant_at(to_civil(date)?, minute)) {
            match edges.as_mut_slice() {
                // A short first slot joins the next one, so that the opening time stays an edge.
                [first] if edge.ms_since(*first) < shortest_ms => {}
                // Any other short slot joins the one before it.
                [.., last] if edge.ms_since(*last) < shortest_ms => *last = edge,
                _ => edges.push(edge),
            }
        }

        edges.windows(2).filter_map(|pair| Interval::new(pair[0], pair[1]).ok()).collect()
    }
}
