//! The time range that the desk search selects on a day, and the state of a desk during it.

use std::collections::BTreeSet;

use mesto_booking::model::{Desk, DeskKind};
use mesto_booking::values::MINUTE_MS;
use mesto_booking::{Instant, Interval};
use mesto_service::shared::Slot;
use mesto_service::use_cases::{Cell, Day};

use super::DayParams;
use crate::shared::locale::Locale;

/// The default number of slots to offer: half a day at a desk.
const SLOTS_OFFERED: usize = 4;

/// The state of a desk during a time range.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeskState {
    /// Free for all of it.
    Free,
    /// The viewer has booked the desk for part of the time.
    Mine,
    /// Another user's booking that is being moved occupies some of it.
    Present,
    /// Free for some of it.
    Partly,
    /// Another user has booked the desk.
    Taken,
    /// Blocked, or out of service.
    Blocked,
    /// The time is over.
    Over,
    /// Not open then.
    Closed,
}

impl DeskState {
    /// The name in styles and messages.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Free => "free",
            // Somebody else's booking that the viewer is moving looks like the viewer's own.
            Self::Mine | Self::Present => "mine",
            Self::Partly => "partly",
            Self::Taken => "taken",
            Self::Blocked => "blocked",
            Self::Over => "over",
            Self::Closed => "shut",
        }
    }
}

/// A cell in one letter, for the script that keeps the plan live.
pub(crate) const fn cell_code(cell: Cell) -> char {
    match cell {
        Cell::Free => 'f',
        Cell::Mine(_) => 'm',
        Cell::Taken => 't',
        Cell::Blocked => 'b',
        Cell::Over => 'o',
        Cell::Closed => 's',
    }
}

/// The time that is wanted. It starts on the day that is shown, and may end on a later one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct TimeRange {
    pub from: Instant,
    pub to: Instant,
}

impl From<Interval> for TimeRange {
    fn from(interval: Interval) -> Self {
        Self { from: interval.starts(), to: interval.ends() }
    }
}

impl TimeRange {
    /// A time that has begun is suggested only while this much of it is left.
    pub(crate) const MIN_USABLE_MS: u64 = 30 * MINUTE_MS;

    /// The time that is asked for, or the next that is likely to be wanted. None where the day has
    /// no slots.
    pub(crate) fn of(params: &DayParams, day: &Day) -> Option<Self> {
        let slots = day.first_slots();
        let asked_start = slots.iter().find(|slot| Some(slot.local_minute) == params.from);
        let first = asked_start
            .or_else(|| slots.iter().find(|slot| day.is_bookable(slot)))
            .or(slots.first())?;
        if let Some(unchanged) = params.unchanged(day) {
            return Some(unchanged);
        }

        let from = first.interval.starts();
        if params.all_day {
            let to = end_of_day(day, from);
            return Some(Self { from, to });
        }

        // The end is the one asked for, or else the last one of the later day asked for, or else
        // the usual one.
        let ends = || day.ends.iter().filter(|end| end.at > from);
        let skipped = params.skipped_end(day);
        let asked_end = ends().find(|end| params.names_end(end) || skipped == Some(end));
        let last = || ends().rfind(|end| end.day > 0 && end.day == params.end_day);
        let to = asked_end.or_else(last).map_or_else(|| offered_end(day, from), |end| end.at);
        Some(Self { from, to })
    }

    /// The next likely time for a user who already has bookings at these times. `None` if the day
    /// has none left.
    pub(crate) fn beside(day: &Day, booked: &[Interval]) -> Option<Self> {
        let open = day.first_slots().iter().filter(|slot| day.is_bookable(slot));
        Self::first_beside(day, open, booked)
    }

    /// As [`Self::beside`], starting with one of the `open` slots.
    pub(super) fn first_beside<'a>(
        day: &Day,
        open: impl Iterator<Item = &'a Slot>,
        booked: &[Interval],
    ) -> Option<Self> {
        let least = u64::from(day.space.details.rules.shortest_slots.unwrap_or(1));
        let mut starts = open.map(|slot| slot.interval);

        starts.find_map(|first| {
            let from = first.starts();
            // The usual length, cut short by the user's next booking.
            let later = booked.iter().filter(|own| own.ends() > from);
            let to = later.map(|own| own.starts()).fold(offered_end(day, from), Ord::min);
            let is_enough = to > from && to.ms_since(from) >= first.length_ms() * least;
            let time = Self { from, to };
            (is_enough && time.is_worth_suggesting(day)).then_some(time)
        })
    }

    /// Whether this time is still ahead, or enough of it is left to be of use. At 14:58, nobody
    /// wants a room from 14:00 to 15:00.
    pub(crate) fn is_worth_suggesting(self, day: &Day) -> bool {
        self.from >= day.now || self.to.ms_since(day.now) >= Self::MIN_USABLE_MS
    }

    /// This time from its first slot that has not started, if it has one.
    #[must_use]
    pub(crate) fn not_started(self, day: &Day) -> Self {
        if self.from > day.now {
            return self;
        }

        let starts = day.grids.offered().iter().map(|slot| slot.interval.starts());
        let next = starts.filter(|at| *at > day.now && *at < self.to).min();
        Self { from: next.unwrap_or(self.from), ..self }
    }

    /// This time in whole slots of a desk, where slot lengths differ: an hour at a desk that is
    /// booked by the day is that day.
    #[must_use]
    pub(crate) fn widened_for(self, day: &Day, desk: &Desk) -> Self {
        if !day.grids.are_mixed() || day.moving.map(Self::from) == Some(self) {
            return self;
        }

        let slots = || day.slots_of(desk).map(|slot| slot.interval);
        let first = slots().rfind(|slot| slot.contains(self.from));
        let last = slots().find(|slot| slot.contains(self.to.minus_ms(1)));
        Self {
            from: first.map_or(self.from, Interval::starts),
            to: last.map_or(self.to, Interval::ends),
        }
    }

    /// Returns the state of a desk with these cells during this time range.
    pub(crate) fn state(&self, day: &Day, cells: &[Cell]) -> DeskState {
        let within: Vec<(Interval, Cell)> = self.within(day, cells).collect();
        let any = |wanted: fn(Cell) -> bool| within.iter().any(|(_, cell)| wanted(*cell));
        let free_ms: u64 = within
            .iter()
            .filter(|(_, cell)| *cell == Cell::Free)
            .map(|(part, _)| part.length_ms())
            .sum();

        if any(|cell| matches!(cell, Cell::Mine(_))) {
            DeskState::Mine
        } else if free_ms == self.to.ms_since(self.from) {
            DeskState::Free
        } else if free_ms > 0 {
            DeskState::Partly
        } else if any(|cell| cell == Cell::Taken) {
            DeskState::Taken
        } else if any(|cell| cell == Cell::Blocked) {
            DeskState::Blocked
        } else if any(|cell| cell == Cell::Over) {
            DeskState::Over
        } else {
            DeskState::Closed
        }
    }

    /// The first piece of this time for which a desk is free.
    pub(crate) fn free_part(&self, day: &Day, cells: &[Cell]) -> Option<Interval> {
        self.free_parts(day, cells).first().copied()
    }

    /// The pieces of this time for which a desk is free.
    pub(super) fn free_parts(&self, day: &Day, cells: &[Cell]) -> Vec<Interval> {
        let free = self.within(day, cells).filter(|(_, cell)| *cell == Cell::Free);
        joined(free.map(|(part, _)| part))
    }

    pub(super) fn interval(self) -> Option<Interval> {
        Interval::new(self.from, self.to).ok()
    }

    /// The slots within this time, with their cells. A booking from an earlier grid that keeps its
    /// time also has parts of slots.
    fn within<'a>(
        &self,
        day: &'a Day,
        cells: &'a [Cell],
    ) -> impl Iterator<Item = (Interval, Cell)> + use<'a> {
        let whole = Interval::new(self.from, self.to).ok();
        let slots = || day.slots.iter().map(|slot| slot.interval);
        let takes_parts = whole == day.moving
            && !(slots().any(|slot| slot.starts() == self.from)
                && slots().any(|slot| slot.ends() == self.to));

        slots().zip(cells).filter_map(move |(slot, cell)| {
            let part = slot.intersection(whole?)?;
            (takes_parts || part == slot).then_some((part, *cell))
        })
    }

    /// The choices for the start, in local minutes: the slots that have not started, and the chosen
    /// one.
    pub(crate) fn starts(&self, day: &Day) -> BTreeSet<u16> {
        let starts = day.first_slots().iter().filter(|slot| day.is_bookable(slot));
        let minutes = starts.map(|slot| slot.local_minute);
        minutes.chain(self.params(day).from).collect()
    }

    /// The choices for the end, on whichever day.
    pub(crate) fn ends(&self, day: &Day) -> BTreeSet<u16> {
        let ends = day.ends.iter().filter(|end| end.at > day.bookable);
        ends.map(|end| end.minute).chain(self.params(day).to).collect()
    }

    /// The choices for the day of the end, as days after the start.
    pub(crate) fn end_days(&self, day: &Day) -> BTreeSet<u8> {
        let days = day.ends.iter().map(|end| end.day);
        days.chain([self.params(day).end_day]).collect()
    }

    /// This time as a URL names it.
    pub(super) fn params(&self, day: &Day) -> DayParams {
        DayParams::at(*self, &day.space.details.time_zone)
    }

    /// From when to when, on a page that names the day.
    pub(crate) fn span(&self, locale: &Locale, day: &Day) -> String {
        let interval = Interval::new(self.from, self.to);
        interval.map_or_default(|interval| locale.span(interval, &day.space.details.time_zone))
    }

    /// From when to when, with the date.
    pub(crate) fn dated(&self, locale: &Locale, day: &Day) -> String {
        let interval = Interval::new(self.from, self.to);
        interval.map_or_default(|interval| {
            locale.interval(interval, &day.space.details.time_zone, Some(day.today))
        })
    }
}

/// Half a day from a start, as far as slots follow each other and the rules of the space allow.
fn offered_end(day: &Day, from: Instant) -> Instant {
    let rules = &day.space.details.rules;
    let least = usize::from(rules.shortest_slots.unwrap_or(1));
    let most = rules.longest_slots.map_or(usize::MAX, usize::from);
    let wanted = SLOTS_OFFERED.clamp(least.min(most), most);

    let mut to = from;
    let mut taken = 0;
    for slot in day.grids.offered().iter().filter(|slot| slot.interval.starts() >= from) {
        // The shortest booking is offered even if it does not fit: its refusal says why.
        let fits = taken < least
            || day
                .allowance_ms
                .get(&DeskKind::Desk)
                .is_none_or(|left| slot.interval.ends().ms_since(from) <= *left);
        if slot.interval.starts() == to && taken < wanted && fits {
            to = slot.interval.ends();
            taken += 1;
        }
    }
    to
}

/// The end of the date's slots that follow each other from a start, as far as the rules of the
/// space allow.
fn end_of_day(day: &Day, from: Instant) -> Instant {
    let longest = day.space.details.rules.longest_slots;
    let next = |at: &Instant| {
        let slots = day.first_slots().iter().map(|slot| slot.interval);
        let starting = slots.filter(|slot| slot.starts() == *at);
        starting.map(Interval::ends).max()
    };

    let ends = std::iter::successors(next(&from), next);
    let ends = ends.take(longest.map_or(usize::MAX, usize::from));
    ends.last().unwrap_or(from)
}

/// The times of a day for which a desk is free, each in one piece.
pub(crate) fn free_runs(day: &Day, cells: &[Cell]) -> Vec<Interval> {
    let free = day.slots.iter().zip(cells).filter(|(_, cell)| **cell == Cell::Free);
    joined(free.map(|(slot, _)| slot.interval))
}

/// The times of a day for which the viewer has a desk, each in one piece.
pub(super) fn own_runs(day: &Day, cells: &[Cell]) -> Vec<Interval> {
    let own = day.slots.iter().zip(cells).filter(|(_, cell)| matches!(cell, Cell::Mine(_)));
    joined(own.map(|(slot, _)| slot.interval))
}

/// Joins the parts that follow each other without a gap.
fn joined(parts: impl Iterator<Item = Interval>) -> Vec<Interval> {
    let mut runs: Vec<Interval> = Vec::new();
    for part in parts {
        match runs.last_mut() {
            Some(run) if run.ends() == part.starts() => {
                if let Ok(longer) = Interval::new(run.starts(), part.ends()) {
                    *run = longer;
                }
            }
            _ => runs.push(part),
        }
    }
    runs
}
