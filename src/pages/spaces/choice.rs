//! The query of the desk search, and the time range that it selects on a day.

use mesto_api::spaces::wire::parse_minute;
use mesto_booking::{
    Instant, Interval,
    ids::BookingId,
    spaces::{
        calendar::LocalDate,
        layout::{Desk, Hall},
    },
    text::TimeZoneName,
};
use mesto_service::spaces::{
    day::{Cell, Day},
    schedule::Slot,
};

use crate::shared::{dates, ignored_parameters::IgnoredParams, links, locale::Locale};

/// How many slots are offered where no time is asked for: half a day at a desk.
const SLOTS_OFFERED: usize = 4;
/// The most features that are looked for.
const FEATURES_MAX: usize = mesto_service::limits::FILTER_FEATURES_MAX;

/// How a day is shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum ViewMode {
    /// On the floor plan, for one time.
    #[default]
    Plan,
    /// As a table, for one time.
    Table,
    /// Every slot.
    Timeline,
}

impl ViewMode {
    pub(crate) const ALL: [Self; 3] = [Self::Plan, Self::Table, Self::Timeline];

    /// The name in URLs.
    #[must_use]
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Plan => "plan",
            Self::Table => "table",
            Self::Timeline => "timeline",
        }
    }
}

/// The parsed query string. A missing or invalid parameter is `None`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct DayParams {
    /// Which local date.
    pub date: Option<LocalDate>,
    /// From which local minute.
    pub from: Option<u16>,
    /// Up to which local minute.
    pub to: Option<u16>,
    /// Which hall, by id.
    pub hall: Option<String>,
    /// Which zone, by id.
    pub zone: Option<String>,
    /// Which features a desk must have.
    pub features: Vec<String>,
    pub shape: ViewMode,
    /// The booking that is to be moved.
    pub moving: Option<BookingId>,
    /// Parameters that were not understood.
    pub ignored: IgnoredParams,
}

impl DayParams {
    /// What a URL asks for.
    #[must_use]
    pub(crate) fn parse(query: &str) -> Self {
        let mut params = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            let text = || (!value.is_empty() && value.len() <= 64).then(|| value.to_string());
            match &*name {
                "date" => params.date = params.ignored.known("date", &value, value.parse().ok()),
                "from" => params.from = params.ignored.known("from", &value, parse_minute(&value)),
                "to" => params.to = params.ignored.known("to", &value, parse_minute(&value)),
                "hall" => params.hall = text(),
                "zone" => params.zone = text(),
                "feature" if params.features.len() < FEATURES_MAX => params.features.extend(text()),
                "view" => {
                    let known = ViewMode::ALL
                        .into_iter()
                        .find(|shape| shape.name() == value);
                    let known = params.ignored.known("shapes", &value, known);
                    params.shape = known.unwrap_or_default();
                }
                "moving" => params.moving = value.parse().ok(),
                _ => {}
            }
        }
        params
    }

    /// Drops the filters that this day and the shown hall do not have, and notes them for the reader.
    #[must_use]
    pub(crate) fn fitted(mut self, day: &Day, hall: Option<&Hall>) -> Self {
        let ignored = &mut self.ignored;
        let shown = hall.map(|hall| hall.id.to_string());
        self.hall = self.hall.filter(|wanted| {
            let known = shown.as_ref().filter(|shown| *shown == wanted);
            ignored.known("halls", wanted, known).is_some()
        });
        self.zone = self.zone.filter(|wanted| {
            let mut zones = hall.into_iter().flat_map(|hall| &hall.zones);
            let known = zones.find(|zone| zone.id.to_string() == *wanted);
            ignored.known("zone", wanted, known).is_some()
        });
        self.features.retain(|wanted| {
            let here = |desk: &&Desk| hall.is_some_and(|hall| hall.id == desk.hall);
            let mut desks = day.desks.iter().map(|(desk, _)| desk).filter(here);
            let has = |desk: &Desk| desk.features.iter().any(|own| own.as_str() == wanted);
            ignored
                .known("features", wanted, desks.find(|desk| has(desk)))
                .is_some()
        });
        if day.slots.is_empty() {
            return self;
        }
        let begins = |minute: &u16| day.slots.iter().any(|slot| slot.local_minute == *minute);
        let ends = |minute: &u16| {
            let mut ends = day.slots.iter().map(|slot| slot.interval.ends());
            ends.any(|ends| end_minute(day, ends) == *minute)
        };
        let from = self.from.filter(|minute| {
            ignored
                .known("from", &clock(*minute), begins(minute).then_some(()))
                .is_some()
        });
        let to = self.to.filter(|minute| {
            ignored
                .known("to", &clock(*minute), ends(minute).then_some(()))
                .is_some()
        });
        Self { from, to, ..self }
    }

    /// What is asked for where a time is known by both its ends.
    #[must_use]
    pub(crate) fn at(time: TimeRange, zone: &TimeZoneName) -> Self {
        Self {
            date: Some(dates::local_date(time.from, zone)),
            from: Some(dates::local_minute(time.from, zone)),
            to: Some(dates::end_minute(time.to, zone)),
            ..Self::default()
        }
    }

    /// The same on another date.
    #[must_use]
    pub(crate) fn on(&self, date: LocalDate) -> Self {
        Self {
            date: Some(date),
            ..self.clone()
        }
    }

    /// Its URL.
    #[must_use]
    pub(crate) fn link(&self, path: &str) -> String {
        let mut pairs: Vec<(&str, String)> = Vec::new();
        pairs.extend(self.date.map(|date| ("date", date.to_string())));
        pairs.extend(self.from.map(|minute| ("from", clock(minute))));
        pairs.extend(self.to.map(|minute| ("to", clock(minute))));
        pairs.extend(self.hall.clone().map(|hall| ("hall", hall)));
        pairs.extend(self.zone.clone().map(|zone| ("zone", zone)));
        pairs.extend(self.features.iter().map(|one| ("feature", one.clone())));
        pairs.extend(self.moving.map(|id| ("moving", id.to_string())));
        if self.shape != ViewMode::default() {
            pairs.push(("view", self.shape.name().to_owned()));
        }
        links::with_query(path, pairs)
    }
}

/// A local minute as URLs have it.
#[must_use]
pub(crate) fn clock(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

/// What a desk is for a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DeskState {
    /// Free for all of it.
    Free,
    /// The viewer has it for some of it.
    Mine,
    /// Another user's booking that is being moved occupies some of it.
    Present,
    /// Free for some of it.
    Partly,
    /// Someone has it.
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
    #[must_use]
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Free => "free",
            // Both are where the booking is that the viewer has in hand, and look like it.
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
#[must_use]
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

/// The time that is wanted on a day.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct TimeRange {
    pub from: Instant,
    pub to: Instant,
}

impl TimeRange {
    /// The time that is asked for, or the next that is likely to be wanted. None where the day has no slots.
    #[must_use]
    pub(crate) fn of(params: &DayParams, day: &Day) -> Option<Self> {
        let open = |slot: &&Slot| day.is_bookable(slot);
        let asked = params
            .from
            .and_then(|minute| day.slots.iter().find(|slot| slot.local_minute == minute));
        let first = asked
            .or_else(|| day.slots.iter().find(open))
            .or(day.slots.first())?;
        let from = first.interval.starts();
        let ends = || {
            let ends = day.slots.iter().map(|slot| slot.interval.ends());
            ends.filter(|ends| *ends > from)
        };
        let asked = params
            .to
            .and_then(|minute| ends().find(|ends| end_minute(day, *ends) == minute));
        let to = asked.unwrap_or_else(|| offered_end(day, from));
        Some(Self { from, to })
    }

    /// The next likely time for a user who already has bookings at these times. `None` if the day has none left.
    #[must_use]
    pub(crate) fn beside(day: &Day, booked: &[Interval]) -> Option<Self> {
        let least = u64::from(day.space.details.rules.shortest_slots.unwrap_or(1));
        let open = day.slots.iter().filter(|slot| day.is_bookable(slot));
        let mut starts = open.map(|slot| slot.interval);
        starts.find_map(|first| {
            let from = first.starts();
            let to = offered_end(day, from);
            let later = booked.iter().filter(|own| own.ends() > from);
            let to = later.map(|own| own.starts()).fold(to, Ord::min);
            let is_enough = to > from && to.ms_since(from) >= first.length_ms() * least;
            is_enough.then_some(Self { from, to })
        })
    }

    /// What a desk with these cells is for this time.
    #[must_use]
    pub(crate) fn state(&self, day: &Day, cells: &[Cell]) -> DeskState {
        let within: Vec<(&Slot, Cell)> = self.within(day, cells).collect();
        let any = |wanted: fn(Cell) -> bool| within.iter().any(|(_, cell)| wanted(*cell));
        let free_ms: u64 = within
            .iter()
            .filter(|(_, cell)| *cell == Cell::Free)
            .map(|(slot, _)| slot.interval.length_ms())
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
    #[must_use]
    pub(crate) fn free_part(&self, day: &Day, cells: &[Cell]) -> Option<Interval> {
        let mut free = self
            .within(day, cells)
            .filter(|(_, cell)| *cell == Cell::Free)
            .map(|(slot, _)| slot.interval);
        let first = free.next()?;
        let to = free.fold(first.ends(), |to, next| {
            if next.starts() == to { next.ends() } else { to }
        });
        Interval::new(first.starts(), to).ok()
    }

    fn within<'a>(
        &self,
        day: &'a Day,
        cells: &'a [Cell],
    ) -> impl Iterator<Item = (&'a Slot, Cell)> + use<'a> {
        let (from, to) = (self.from, self.to);
        let pairs = day.slots.iter().zip(cells.iter().copied());
        pairs.filter(move |(slot, _)| slot.interval.starts() >= from && slot.interval.ends() <= to)
    }

    /// When bookings may start, in local minutes: those slots that have not started, and the chosen one.
    #[must_use]
    pub(crate) fn starts(&self, day: &Day) -> Vec<u16> {
        let open = |slot: &&Slot| day.is_bookable(slot) || slot.interval.starts() == self.from;
        let starts = day.slots.iter().filter(open);
        let mut minutes: Vec<u16> = starts.map(|slot| slot.local_minute).collect();
        minutes.dedup();
        minutes
    }

    /// When they may end.
    #[must_use]
    pub(crate) fn ends(&self, day: &Day) -> Vec<u16> {
        let mut ends: Vec<Instant> = day.slots.iter().map(|slot| slot.interval.ends()).collect();
        ends.retain(|ends| *ends > day.bookable);
        ends.sort();
        let mut minutes: Vec<u16> = ends.iter().map(|ends| end_minute(day, *ends)).collect();
        minutes.dedup();
        minutes
    }

    pub(super) fn first_minute(&self, day: &Day) -> u16 {
        dates::local_minute(self.from, &day.space.details.time_zone)
    }

    pub(super) fn last_minute(&self, day: &Day) -> u16 {
        end_minute(day, self.to)
    }

    /// From when to when, by the clock.
    #[must_use]
    pub(crate) fn span(&self, locale: &Locale, day: &Day) -> String {
        let interval = Interval::new(self.from, self.to);
        interval.map_or(String::new(), |interval| {
            locale.span(interval, &day.space.details.time_zone)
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
    for slot in day
        .slots
        .iter()
        .filter(|slot| slot.interval.starts() >= from)
    {
        if slot.interval.starts() == to && taken < wanted {
            to = slot.interval.ends();
            taken += 1;
        }
    }
    to
}

/// The times of a day for which a desk is free, each in one piece.
#[must_use]
pub(crate) fn free_runs(day: &Day, cells: &[Cell]) -> Vec<Interval> {
    let mut runs: Vec<Interval> = Vec::new();
    let free = day
        .slots
        .iter()
        .zip(cells)
        .filter(|(_, cell)| **cell == Cell::Free);
    for (slot, _) in free {
        match runs.last_mut() {
            Some(run) if run.ends() == slot.interval.starts() => {
                if let Ok(longer) = Interval::new(run.starts(), slot.interval.ends()) {
                    *run = longer;
                }
            }
            _ => runs.push(slot.interval),
        }
    }
    runs
}

/// The local minute of an end.
fn end_minute(day: &Day, ends: Instant) -> u16 {
    dates::end_minute(ends, &day.space.details.time_zone)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_parameters_are_ignored_and_noted() {
        let params =
            DayParams::parse("date=2026-13-45&from=25:00&to=x&view=cube&moving=42&hall=&unknown=1");
        let asked = DayParams {
            ignored: IgnoredParams::default(),
            ..params.clone()
        };
        assert_eq!(asked, DayParams::default());
        let mut expected = IgnoredParams::default();
        for (label, value) in [
            ("date", "2026-13-45"),
            ("from", "25:00"),
            ("to", "x"),
            ("shapes", "cube"),
        ] {
            expected.note(label, value);
        }
        assert_eq!(params.ignored, expected);
    }

    #[test]
    fn parameters_round_trip_through_the_url() {
        let query = "date=2026-03-03&from=10%3A00&to=24%3A00&hall=hal_1&zone=zon_1&feature=lamp&feature=monitor&view=table";
        let params = DayParams::parse(query);
        assert_eq!(
            params.link("/spaces/nevsky"),
            format!("/spaces/nevsky?{query}")
        );
        assert_eq!(params.to, Some(24 * 60));
    }
}
