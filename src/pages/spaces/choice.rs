//! The query of the desk search, and the time range that it selects on a day.

use std::collections::BTreeSet;

use mesto_api::spaces::wire::parse_minute;
use mesto_booking::{
    Instant, Interval,
    ids::{BookingId, HallId},
    instant::MINUTE_MS,
    spaces::{
        calendar::{DAY_MINUTES, LocalDate},
        layout::{Desk, DeskKind, Hall},
    },
    text::{Amenity, TimeZoneName},
};
use mesto_service::spaces::{
    day::{Cell, Day, SlotEnd},
    local_time::LocalTime,
    schedule::NIGHTS_MAX,
};
use mesto_service::text::stored_amenity;

use crate::shared::{dates, ignored_parameters::IgnoredParams, links, locale::Locale};

/// The default number of slots to offer: half a day at a desk.
const SLOTS_OFFERED: usize = 4;
/// A value of this length is no id or name, so the page reports it as unknown.
const VALUE_CHARS_MAX: usize = 64;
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
    /// On the calendar, which has an address of its own.
    Timeline,
}

impl ViewMode {
    pub(crate) const ALL: [Self; 3] = [Self::Plan, Self::Table, Self::Timeline];

    /// The view of a kind, unless the reader chooses another.
    #[must_use]
    pub(crate) const fn usual_for(kind: DeskKind) -> Self {
        match kind {
            DeskKind::Room => Self::Timeline,
            DeskKind::Desk | DeskKind::Parking => Self::Plan,
        }
    }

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
    /// The local date.
    pub date: Option<LocalDate>,
    /// From which local minute.
    pub from: Option<u16>,
    /// Up to which local minute.
    pub to: Option<u16>,
    /// How many days after the date that end is.
    pub end_day: u8,
    /// Whether all that is left of the date is wanted, instead of a start and an end.
    pub all_day: bool,
    /// The hall's id.
    pub hall: Option<String>,
    /// The zone's id.
    pub zone: Option<String>,
    /// The amenities that a desk must have.
    pub features: Vec<String>,
    /// The kind of desk.
    pub kind: Option<DeskKind>,
    pub shape: ViewMode,
    /// Whether the URL names the view; otherwise it follows the kind that is shown.
    pub names_shape: bool,
    /// The booking that is to be moved.
    pub moving: Option<BookingId>,
    /// Parameters that were not understood.
    pub ignored: IgnoredParams,
}

impl DayParams {
    /// Parses the query string of a URL.
    #[must_use]
    pub(crate) fn parse(query: &str) -> Self {
        let mut params = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            let text = || {
                (!value.is_empty()).then(|| value.chars().take(VALUE_CHARS_MAX).collect::<String>())
            };
            match &*name {
                "date" => params.date = params.ignored.known("date", &value, value.parse().ok()),
                "from" => params.from = params.ignored.known("from", &value, parse_minute(&value)),
                "to" => params.to = params.ignored.known("to", &value, parse_minute(&value)),
                "end_day" => {
                    let days = value.parse().ok().filter(|days| *days <= NIGHTS_MAX);
                    params.end_day = params.ignored.known("end-day", &value, days).unwrap_or(0);
                }
                "all_day" => {
                    let known = (value == "1").then_some(());
                    params.all_day = params.ignored.known("all-day", &value, known).is_some();
                }
                "hall" => params.hall = text(),
                "zone" => params.zone = text(),
                "feature" => {
                    let tag = mesto_service::text::parse_amenity(&value).ok();
                    let tag = tag.filter(|_| params.features.len() < FEATURES_MAX);
                    params
                        .features
                        .extend(params.ignored.known("features", &value, tag).map(String::from));
                }
                "kind" => {
                    params.kind = params.ignored.known("desk-kind", &value, value.parse().ok());
                }
                "view" => {
                    let known = ViewMode::ALL.into_iter().find(|shape| shape.name() == value);
                    let known = params.ignored.known("shapes", &value, known);
                    params.names_shape = known.is_some();
                    params.shape = known.unwrap_or_default();
                }
                "moving" => params.moving = value.parse().ok(),
                _ => {}
            }
        }
        if params.all_day {
            (params.from, params.to, params.end_day) = (None, None, 0);
        }
        if params.to == Some(0) {
            params.to = Some(DAY_MINUTES);
            params.end_day = params.end_day.saturating_sub(1);
        }
        params
    }

    /// Over how many midnights the time may last. An end that is not after the start is on the next day.
    #[must_use]
    pub(crate) fn nights(&self) -> u8 {
        let is_overnight = self.from.zip(self.to).is_some_and(|(from, to)| to <= from);
        self.end_day.max(is_overnight.into())
    }

    /// Whether this is the end that is asked for.
    fn names_end(&self, end: &SlotEnd) -> bool {
        Some(end.minute) == self.to && (self.end_day..=self.nights()).contains(&end.day)
    }

    /// The end that is asked for, if the clocks skip it: the first one after the gap.
    fn skipped_end<'a>(&self, day: &'a Day) -> Option<&'a SlotEnd> {
        let to = self.to?;
        let is_gap = |pair: &&[SlotEnd]| {
            let before = pair[0];
            let after = pair[1];
            (before.day, after.day) == (self.nights(), self.nights())
                && before.minute < to
                && to < after.minute
                && after.at.ms_since(before.at)
                    < u64::from(after.minute - before.minute) * MINUTE_MS
        };
        day.ends.windows(2).find(is_gap).map(|pair| &pair[1])
    }

    /// Returns the time of the booking that is being moved, if the parameters request that time. It is used unchanged, because
    /// it may lie in a repeated hour or on an earlier grid.
    fn unchanged(&self, day: &Day) -> Option<TimeRange> {
        let time = TimeRange::from(day.moving?);
        let own = Self::at(time, &day.space.details.time_zone);
        let asked = (Some(day.date), self.from, self.to, self.end_day);
        (asked == (own.date, own.from, own.to, own.end_day)).then_some(time)
    }

    /// Has the day offer the times of the kind that is looked for in a hall. A time that only another kind has adds that kind's.
    pub(super) fn offer_times(&self, day: &mut Day, hall: HallId, kind: DeskKind) {
        day.offer_times_of(|desk| desk.hall == hall && desk.kind() == kind);
        let has_start = |from| day.first_slots().iter().any(|it| it.local_minute == from);
        let has_end = self.to.is_none() || day.ends.iter().any(|end| self.names_end(end));
        if self.kind.is_none() && !(self.from.is_none_or(has_start) && has_end) {
            day.offer_times_of(|desk| desk.hall == hall);
        }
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
        let here = |desk: &&Desk| hall.is_some_and(|hall| hall.id == desk.hall);
        let desks = || day.desks.iter().map(|(desk, _)| desk).filter(here);
        let stored = |wanted: &String| {
            let amenities = desks().flat_map(|desk| &desk.features);
            let parsed = wanted.parse::<Amenity>().ok();
            let known = parsed.and_then(|wanted| stored_amenity(amenities, &wanted));
            ignored.known("features", wanted, known.map(ToString::to_string))
        };
        self.features = self.features.iter().filter_map(stored).collect();
        self.kind = self.kind.filter(|kind| {
            let known = desks().find(|desk| desk.kind() == *kind);
            ignored.known("desk-kind", kind.name(), known).is_some()
        });
        if !self.names_shape {
            let kind = self.kind.or_else(|| desks().map(Desk::kind).min());
            self.shape = ViewMode::usual_for(kind.unwrap_or_default());
        }
        if day.slots.is_empty() || self.unchanged(day).is_some() {
            return self;
        }
        let starts = day.first_slots().iter();
        if let Some(from) = self.from
            && !starts.map(|slot| slot.local_minute).any(|own| own == from)
        {
            self.ignored.note("from", &clock(from));
            self.from = None;
        }
        if !day.ends.iter().any(|end| end.day == self.end_day) {
            let date = dates::plus_days(day.date, self.end_day.into());
            self.ignored.note("end-day", &date.unwrap_or(day.date).to_string());
            self.end_day = 0;
        }
        self.to = self.skipped_end(day).map(|it| it.minute).or(self.to);
        if let Some(to) = self.to
            && !day.ends.iter().any(|end| self.names_end(end))
        {
            self.ignored.note("to", &clock(to));
            self.to = None;
        }
        self
    }

    /// Returns the parameters that select a time range.
    #[must_use]
    pub(crate) fn at(time: TimeRange, zone: &TimeZoneName) -> Self {
        let from = LocalTime::of(time.from, zone);
        let to = LocalTime::of_end(time.to, zone);
        let days = to.date.days_since_epoch().saturating_sub(from.date.days_since_epoch());
        Self {
            date: Some(from.date),
            from: Some(from.minute),
            to: Some(to.minute),
            end_day: u8::try_from(days).unwrap_or(u8::MAX),
            ..Self::default()
        }
    }

    /// The same on another date.
    #[must_use]
    pub(crate) fn on(&self, date: LocalDate) -> Self {
        Self { date: Some(date), ..self.clone() }
    }

    /// Its URL.
    #[must_use]
    pub(crate) fn link(&self, path: &str) -> String {
        let mut pairs: Vec<(&str, String)> = Vec::new();
        pairs.extend(self.date.map(|date| ("date", date.to_string())));
        pairs.extend(self.from.map(|minute| ("from", clock(minute))));
        pairs.extend(self.to.map(|minute| ("to", clock(minute))));
        pairs.extend(self.all_day.then(|| ("all_day", "1".to_owned())));
        if self.end_day > 0 {
            pairs.push(("end_day", self.end_day.to_string()));
        }
        pairs.extend(self.hall.clone().map(|hall| ("hall", hall)));
        pairs.extend(self.zone.clone().map(|zone| ("zone", zone)));
        pairs.extend(self.features.iter().map(|one| ("feature", one.clone())));
        pairs.extend(self.kind.map(|kind| ("kind", kind.name().to_owned())));
        pairs.extend(self.moving.map(|id| ("moving", id.to_string())));
        if self.names_shape {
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
    /// The time that is asked for, or the next that is likely to be wanted. None where the day has no slots.
    #[must_use]
    pub(crate) fn of(params: &DayParams, day: &Day) -> Option<Self> {
        let slots = day.first_slots();
        let asked = slots.iter().find(|slot| Some(slot.local_minute) == params.from);
        let first =
            asked.or_else(|| slots.iter().find(|slot| day.is_bookable(slot))).or(slots.first())?;
        if let Some(unchanged) = params.unchanged(day) {
            return Some(unchanged);
        }
        let from = first.interval.starts();
        if params.all_day {
            let to = end_of_day(day, from);
            return Some(Self { from, to });
        }
        let ends = || day.ends.iter().filter(|end| end.at > from);
        let skipped = params.skipped_end(day);
        let asked = ends().find(|end| params.names_end(end) || skipped == Some(end));
        let last = || ends().rfind(|end| end.day > 0 && end.day == params.end_day);
        let to = asked.or_else(last);
        let to = to.map_or_else(|| offered_end(day, from), |end| end.at);
        Some(Self { from, to })
    }

    /// The next likely time for a user who already has bookings at these times. `None` if the day has none left.
    #[must_use]
    pub(crate) fn beside(day: &Day, booked: &[Interval]) -> Option<Self> {
        let least = u64::from(day.space.details.rules.shortest_slots.unwrap_or(1));
        let open = day.first_slots().iter().filter(|slot| day.is_bookable(slot));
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

    /// This time from its first slot that has not started, if it has one.
    #[must_use]
    pub(crate) fn not_started(self, day: &Day) -> Self {
        let starts = day.grids.offered().iter().map(|slot| slot.interval.starts());
        let next = starts.filter(|at| *at > day.now && *at < self.to).min();
        let from = next.filter(|_| self.from <= day.now).unwrap_or(self.from);
        Self { from, ..self }
    }

    /// This time in whole slots of a desk, where slot lengths differ: an hour at a desk that is booked by the day is that day.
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
    #[must_use]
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
    #[must_use]
    pub(crate) fn free_part(&self, day: &Day, cells: &[Cell]) -> Option<Interval> {
        let mut free =
            self.within(day, cells).filter(|(_, cell)| *cell == Cell::Free).map(|(part, _)| part);
        let first = free.next()?;
        let to =
            free.fold(first.ends(), |to, next| if next.starts() == to { next.ends() } else { to });
        Interval::new(first.starts(), to).ok()
    }

    /// The slots within this time, with their cells. A booking from an earlier grid that keeps its time also has parts of slots.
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

    /// The choices for the start, in local minutes: the slots that have not started, and the chosen one.
    #[must_use]
    pub(crate) fn starts(&self, day: &Day) -> BTreeSet<u16> {
        let starts = day.first_slots().iter().filter(|slot| day.is_bookable(slot));
        let minutes = starts.map(|slot| slot.local_minute);
        minutes.chain(self.params(day).from).collect()
    }

    /// The choices for the end, on whichever day.
    #[must_use]
    pub(crate) fn ends(&self, day: &Day) -> BTreeSet<u16> {
        let ends = day.ends.iter().filter(|end| end.at > day.bookable);
        ends.map(|end| end.minute).chain(self.params(day).to).collect()
    }

    /// The choices for the day of the end, as days after the start.
    #[must_use]
    pub(crate) fn end_days(&self, day: &Day) -> BTreeSet<u8> {
        let days = day.ends.iter().map(|end| end.day);
        days.chain([self.params(day).end_day]).collect()
    }

    /// This time as a URL names it.
    pub(super) fn params(&self, day: &Day) -> DayParams {
        DayParams::at(*self, &day.space.details.time_zone)
    }

    /// From when to when, on a page that names the day.
    #[must_use]
    pub(crate) fn span(&self, locale: &Locale, day: &Day) -> String {
        let interval = Interval::new(self.from, self.to);
        interval
            .map_or(String::new(), |interval| locale.span(interval, &day.space.details.time_zone))
    }

    /// From when to when, with the date.
    #[must_use]
    pub(crate) fn dated(&self, locale: &Locale, day: &Day) -> String {
        let interval = Interval::new(self.from, self.to);
        interval.map_or(String::new(), |interval| {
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
                .get(&mesto_booking::spaces::desk_kind::DeskKind::Desk)
                .is_none_or(|left| slot.interval.ends().ms_since(from) <= *left);
        if slot.interval.starts() == to && taken < wanted && fits {
            to = slot.interval.ends();
            taken += 1;
        }
    }
    to
}

/// The end of the date's slots that follow each other from a start, as far as the rules of the space allow.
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
#[must_use]
pub(crate) fn free_runs(day: &Day, cells: &[Cell]) -> Vec<Interval> {
    let mut runs: Vec<Interval> = Vec::new();
    let free = day.slots.iter().zip(cells).filter(|(_, cell)| **cell == Cell::Free);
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_parameters_are_ignored_and_noted() {
        let params =
            DayParams::parse("date=2026-13-45&from=25:00&to=x&view=cube&moving=42&hall=&unknown=1");
        let asked = DayParams { ignored: IgnoredParams::default(), ..params.clone() };
        assert_eq!(asked, DayParams::default());
        let mut expected = IgnoredParams::default();
        for (label, value) in
            [("date", "2026-13-45"), ("from", "25:00"), ("to", "x"), ("shapes", "cube")]
        {
            expected.note(label, value);
        }
        assert_eq!(params.ignored, expected);
    }

    #[test]
    fn parameters_round_trip_through_the_url() {
        let query = "date=2026-03-03&from=10%3A00&to=24%3A00&end_day=2&hall=hal_1&zone=zon_1&feature=lamp&feature=monitor&view=table";
        let params = DayParams::parse(query);
        assert_eq!(params.link("/spaces/nevsky"), format!("/spaces/nevsky?{query}"));
        assert_eq!(params.to, Some(24 * 60));
    }
}
