//! The query of the desk search: its parameters, and fitting them to a day and a hall.

use mesto_api::spaces::wire::parse_minute;
use mesto_booking::model::{Desk, DeskKind, Hall};
use mesto_booking::values::{
    Amenity, BookingId, DAY_MINUTES, HallId, LocalDate, MINUTE_MS, TimeZoneName,
};
use mesto_service::shared::text::stored_amenity;
use mesto_service::shared::{LocalTime, MAX_FILTER_FEATURES, MAX_NIGHTS, text};
use mesto_service::use_cases::{Day, SlotEnd};

use super::TimeRange;
use crate::shared::{dates, ignored_parameters::IgnoredParams, links};

/// A value of this length is no id or name, so the page reports it as unknown.
const MAX_VALUE_CHARS: usize = 64;
/// The most features that are looked for.
const MAX_FEATURES: usize = MAX_FILTER_FEATURES;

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
    pub(crate) const fn usual_for(kind: DeskKind) -> Self {
        match kind {
            DeskKind::Room => Self::Timeline,
            DeskKind::Desk | DeskKind::Parking => Self::Plan,
        }
    }

    /// The name in URLs.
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
    pub(crate) fn parse(query: &str) -> Self {
        let mut params = Self::default();
        for (name, value) in form_urlencoded::parse(query.as_bytes()) {
            let text = || {
                (!value.is_empty()).then(|| value.chars().take(MAX_VALUE_CHARS).collect::<String>())
            };
            match &*name {
                "date" => params.date = params.ignored.known("date", &value, value.parse().ok()),
                "from" => params.from = params.ignored.known("from", &value, parse_minute(&value)),
                "to" => params.to = params.ignored.known("to", &value, parse_minute(&value)),
                "end_day" => {
                    let days = value.parse().ok().filter(|days| *days <= MAX_NIGHTS);
                    params.end_day = params.ignored.known("end-day", &value, days).unwrap_or(0);
                }
                "all_day" => {
                    let known = (value == "1").then_some(());
                    params.all_day = params.ignored.known("all-day", &value, known).is_some();
                }
                "hall" => params.hall = text(),
                "zone" => params.zone = text(),
                "feature" => {
                    let tag = if params.features.len() < MAX_FEATURES {
                        text::parse_amenity(&value).ok()
                    } else {
                        None
                    };
                    let tag = params.ignored.known("features", &value, tag);
                    params.features.extend(tag.map(String::from));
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
            params.from = None;
            params.to = None;
            params.end_day = 0;
        }

        // An end at 00:00 is 24:00 of the day before.
        if params.to == Some(0) {
            params.to = Some(DAY_MINUTES);
            params.end_day = params.end_day.saturating_sub(1);
        }

        params
    }

    /// Over how many midnights the time may last. An end that is not after the start is on the next
    /// day.
    pub(crate) fn nights(&self) -> u8 {
        let is_overnight = self.from.zip(self.to).is_some_and(|(from, to)| to <= from);
        self.end_day.max(is_overnight.into())
    }

    /// Whether this is the end that is asked for.
    pub(super) fn names_end(&self, end: &SlotEnd) -> bool {
        Some(end.minute) == self.to && (self.end_day..=self.nights()).contains(&end.day)
    }

    /// The end that is asked for, if the clocks skip it: the first one after the gap.
    pub(super) fn skipped_end<'a>(&self, day: &'a Day) -> Option<&'a SlotEnd> {
        let to = self.to?;

        // Two adjacent ends are further apart on the clock than in real time.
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

    /// Returns the time of the booking that is being moved, if the parameters request that time. It
    /// is used unchanged, because it may lie in a repeated hour or on an earlier grid.
    pub(super) fn unchanged(&self, day: &Day) -> Option<TimeRange> {
        let time = TimeRange::from(day.moving?);
        let own = Self::at(time, &day.space.details.time_zone);
        let asked = (Some(day.date), self.from, self.to, self.end_day);
        (asked == (own.date, own.from, own.to, own.end_day)).then_some(time)
    }

    /// Makes the day offer the times of one kind of desk in a hall. If the query names no kind, and
    /// a time that this kind lacks, it offers those of the whole hall.
    pub(super) fn offer_times(&self, day: &mut Day, hall: HallId, kind: DeskKind) {
        day.offer_times_of(|desk| desk.hall == hall && desk.kind() == kind);

        let has_start = |from| day.first_slots().iter().any(|slot| slot.local_minute == from);
        let has_end = self.to.is_none() || day.ends.iter().any(|end| self.names_end(end));
        if self.kind.is_none() && !(self.from.is_none_or(has_start) && has_end) {
            day.offer_times_of(|desk| desk.hall == hall);
        }
    }

    /// Drops the filters that this day and the shown hall do not have, and notes them for the
    /// reader.
    #[must_use]
    pub(crate) fn fitted(mut self, day: &Day, hall: Option<&Hall>) -> Self {
        self = self.fitted_to_hall(day, hall);
        if !day.slots.is_empty() && self.unchanged(day).is_none() {
            self.drop_unknown_times(day);
        }
        self
    }

    /// Drops a hall, zone, feature or kind that the shown hall does not have, and settles the view.
    fn fitted_to_hall(mut self, day: &Day, hall: Option<&Hall>) -> Self {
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
        self
    }

    /// Drops a start, a last day or an end that the day's slots do not have.
    fn drop_unknown_times(&mut self, day: &Day) {
        if let Some(from) = self.from
            && !day.first_slots().iter().any(|slot| slot.local_minute == from)
        {
            self.ignored.note("from", &clock(from));
            self.from = None;
        }

        if !day.ends.iter().any(|end| end.day == self.end_day) {
            let date = dates::plus_days(day.date, self.end_day.into());
            self.ignored.note("end-day", &date.unwrap_or(day.date).to_string());
            self.end_day = 0;
        }

        self.to = self.skipped_end(day).map(|end| end.minute).or(self.to);
        if let Some(to) = self.to
            && !day.ends.iter().any(|end| self.names_end(end))
        {
            self.ignored.note("to", &clock(to));
            self.to = None;
        }
    }

    /// Returns the parameters that select a time range.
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

    /// The same parameters on another date.
    #[must_use]
    pub(crate) fn on(&self, date: LocalDate) -> Self {
        Self { date: Some(date), ..self.clone() }
    }

    /// The URL of the page at `path` with these parameters.
    pub(crate) fn link(&self, path: &str) -> String {
        links::with_query(path, self.pairs())
    }

    /// These parameters as the names and values of a query.
    pub(super) fn pairs(&self) -> Vec<(&'static str, String)> {
        let mut pairs = Vec::new();
        pairs.extend(self.date.map(|date| ("date", date.to_string())));
        pairs.extend(self.from.map(|minute| ("from", clock(minute))));
        pairs.extend(self.to.map(|minute| ("to", clock(minute))));
        if self.all_day {
            pairs.push(("all_day", "1".to_owned()));
        }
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

        pairs
    }
}

/// A local minute as URLs have it.
pub(crate) fn clock(minute: u16) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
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
