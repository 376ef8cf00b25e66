//! One event of a calendar: its member, its place, its status and its times.

use std::collections::BTreeSet;

use icalendar::parser::{self, Property};
use jiff::{Span, civil::Date};

use super::{
    components::ParsedCalendar, problem, repetitions::repetitions, time_zones::Zones, unsupported,
    when::EventTime,
};
use crate::imports::file::{RowProblem, places};

const MAX_EVENT_BYTES: usize = 256 << 10;

fn parameter<'a>(property: &'a Property<'_>, name: &str) -> Option<&'a str> {
    let found = property.params.iter().find(|it| it.key.as_str().eq_ignore_ascii_case(name))?;
    Some(found.val.as_ref()?.as_str())
}

fn has(property: &Property<'_>, name: &str, values: &[&str]) -> bool {
    let value = parameter(property, name).unwrap_or_default();
    values.iter().any(|it| it.eq_ignore_ascii_case(value))
}

fn has_declined(attendee: &Property<'_>) -> bool {
    has(attendee, "PARTSTAT", &["DECLINED", "DELEGATED"])
}

fn address(uri: &str) -> &str {
    match uri.split_once(':') {
        Some((scheme, address)) if scheme.eq_ignore_ascii_case("mailto") => address,
        _ => uri,
    }
}

pub(super) struct ParsedEvent<'a> {
    properties: Vec<Property<'a>>,
    calendar: &'a ParsedCalendar,
    zones: &'a Zones,
}

impl<'a> ParsedEvent<'a> {
    pub(super) fn empty(calendar: &'a ParsedCalendar, zones: &'a Zones) -> Self {
        Self { properties: Vec::new(), calendar, zones }
    }

    pub(super) fn parse(
        text: &'a str,
        calendar: &'a ParsedCalendar,
        zones: &'a Zones,
    ) -> Option<Self> {
        let text = Some(text).filter(|text| text.len() <= MAX_EVENT_BYTES)?;
        let properties = parser::read_calendar_simple(text).ok()?.pop()?.properties;
        Some(Self { properties, calendar, zones })
    }

    fn all(&self, name: &'static str) -> impl Iterator<Item = &Property<'a>> {
        self.properties.iter().filter(move |it| it.name.as_str() == name)
    }

    pub(super) fn text(&self, name: &'static str) -> Option<&str> {
        self.all(name).map(|it| it.val.as_str()).find(|it| !it.is_empty())
    }

    fn says(&self, name: &'static str, value: &str) -> bool {
        self.text(name).is_some_and(|it| it.eq_ignore_ascii_case(value))
    }

    pub(super) fn parameter_of(&self, property: &'static str, name: &str) -> Option<&str> {
        parameter(self.all(property).next()?, name)
    }

    pub(super) fn when(&self, name: &'static str) -> Result<Option<EventTime>, RowProblem> {
        let property = self.all(name).next();
        property.map(|it| self.parse_when(it, it.val.as_str())).transpose()
    }

    fn parse_when(&self, property: &Property<'_>, value: &str) -> Result<EventTime, RowProblem> {
        let zone = parameter(property, "TZID").or(self.calendar.zone.as_deref());
        EventTime::parse(property.name.as_str(), value, zone, self.zones)
    }

    /// The attendees that are rooms, or else those that are people. Some programs mark a room only by naming it as the location.
    fn attendees(&self, rooms: bool) -> impl Iterator<Item = &Property<'a>> {
        let location = self.text("LOCATION").unwrap_or_default().split(';');
        let names: Vec<&str> =
            location.map(str::trim).filter(|it| !it.is_empty()).take(16).collect();
        let is_room = move |it: &Property<'_>| {
            has(it, "CUTYPE", &["ROOM", "RESOURCE"]) || has(it, "CN", &names)
        };
        self.all("ATTENDEE").filter(move |it| is_room(it) == rooms)
    }

    /// The organizer, or else the only person who attends. In Mesto's own emails the organizer is the space.
    pub(super) fn member(&self) -> &str {
        let mut people = self.attendees(false);
        let only = people.next().filter(|_| people.next().is_none());
        let organizer = self.text("ORGANIZER").filter(|_| !self.calendar.is_own);
        address(organizer.or(only.map(|it| it.val.as_str())).unwrap_or_default())
    }

    pub(super) fn is_called_off(&self) -> bool {
        self.calendar.cancels() || self.says("STATUS", "CANCELLED")
    }

    /// The cell of the status. An event books nothing if its member has declined, or all its rooms have.
    pub(super) fn status(&self) -> &str {
        let member = self.member();
        let is_member = |it: &&Property<'_>| address(it.val.as_str()).eq_ignore_ascii_case(member);
        let mut rooms = self.attendees(true).peekable();
        if self.is_called_off() {
            "cancelled"
        } else if rooms.peek().is_some() && rooms.all(has_declined)
            || self.attendees(false).filter(is_member).any(has_declined)
        {
            "declined"
        } else {
            self.text("STATUS").unwrap_or("confirmed")
        }
    }

    /// The desk, the hall and the title.
    pub(super) fn place(&self) -> (String, &str, &str) {
        let [summary, location] =
            ["SUMMARY", "LOCATION"].map(|it| self.text(it).unwrap_or_default());
        // Mesto writes "title · desk, space" and "space, hall", and each name may have commas.
        let own = location.match_indices(", ").take(16).find_map(|(at, comma)| {
            let front = summary.strip_suffix(&location[..at])?.strip_suffix(comma)?;
            let (title, desk) = front.rsplit_once(" · ").unwrap_or(("", front));
            Some((desk, &location[at + comma.len()..], title))
        });
        match own.filter(|_| self.calendar.is_own) {
            Some((desk, hall, title)) => (desk.to_owned(), hall, title),
            None => (self.desks(), "", summary),
        }
    }

    /// The places that the event takes, with semicolons between them.
    fn desks(&self) -> String {
        let values = |name| Vec::from_iter(self.all(name).map(|it| it.val.as_str())).join(";");
        let location = values("LOCATION");
        let resources = values("RESOURCES");
        let rooms = self.attendees(true).filter(|it| !has_declined(it));
        let rooms: Vec<&str> = rooms.filter_map(|it| parameter(it, "CN")).collect();
        // A location is free text: it may still name a room that has declined, or only one of several.
        let rooms_decide = self.attendees(true).count() > 1 && !rooms.is_empty();
        if rooms_decide {
            rooms.join("; ")
        } else if places::physical(&location).next().is_some() {
            location
        } else if !resources.is_empty() {
            resources
        } else {
            rooms.first().map_or(location, |room| (*room).to_owned())
        }
    }

    fn is_all_day(&self) -> bool {
        self.says("X-MICROSOFT-CDO-ALLDAYEVENT", "TRUE")
            || self.says("X-MICROSOFT-MSNCALENDAR-ALLDAYEVENT", "TRUE")
    }

    fn start_and_length(&self) -> Result<(EventTime, Span), RowProblem> {
        let start =
            self.when("DTSTART")?.ok_or_else(|| problem("missing", "the event has no start"))?;
        let end = self.when("DTEND")?;
        let (start, end) = match end {
            Some(end) if self.is_all_day() && start.is_midnight() && end.is_midnight() => {
                (start.into_date(), Some(end.into_date()))
            }
            end => (start, end),
        };
        let length = match (end, self.text("DURATION")) {
            (Some(end), _) => {
                let seconds = end.zoned(start.zone.as_ref()).zip(start.zoned(None));
                let seconds = seconds.map(|(end, start)| start.duration_until(&end).as_secs());
                seconds.and_then(|it| Span::new().try_seconds(it).ok()).ok_or_else(invalid)?
            }
            (None, Some(duration)) => duration.parse().map_err(|_| invalid())?,
            (None, None) if start.is_date => Span::new().days(1),
            (None, None) => return Err(problem("missing", "the event has no end")),
        };
        Ok((start, length))
    }

    /// The cells of the start and the end of each repetition.
    pub(super) fn times(
        &self,
        replaced: &[EventTime],
    ) -> Result<Vec<(String, String)>, RowProblem> {
        if let Some(name) = ["DTSTART", "DTEND", "DURATION", "RRULE"]
            .into_iter()
            .find(|it| self.all(it).count() > 1)
        {
            return Err(problem("malformed", &format!("the event has {name} twice")));
        }
        if let Some(name) = ["RDATE", "EXRULE"].into_iter().find(|it| self.text(it).is_some()) {
            return Err(unsupported(&format!("{name} is not supported")));
        }
        let (start, length) = self.start_and_length()?;
        let mut dates = match self.text("RRULE") {
            Some(rule) => repetitions(rule, &start)?,
            None => vec![start.local.date()],
        };
        // A rule falls on a date at most once, so the date tells which repetition is meant.
        let mut left_out: BTreeSet<Date> = replaced.iter().map(|it| it.date_for(&start)).collect();
        for property in self.all("EXDATE") {
            for value in property.val.as_str().split(',') {
                left_out.insert(self.parse_when(property, value)?.date_for(&start));
            }
        }
        dates.retain(|date| !left_out.contains(date));
        let cells = dates.into_iter().map(|date| start.on(date).cells(length));
        cells.collect::<Option<_>>().ok_or_else(invalid)
    }

    /// The cells of the start and the end of an event that is refused. They never lose its time zone.
    pub(super) fn times_as_written(&self) -> (String, String) {
        let first = self.start_and_length().ok();
        first.and_then(|(start, length)| start.cells(length)).unwrap_or_else(|| {
            let written = |name| {
                let zone = self.parameter_of(name, "TZID").or(self.calendar.zone.as_deref());
                Vec::from_iter(self.text(name).into_iter().chain(zone)).join(" ")
            };
            (written("DTSTART"), written("DTEND"))
        })
    }
}

fn invalid() -> RowProblem {
    problem("invalid_date", "the event's length is not valid")
}
