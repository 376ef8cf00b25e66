//! One event of a calendar: its member, its place, its status and its times.

use std::collections::BTreeSet;

use icalendar::parser::{self, Property};
use jiff::{Span, civil::Date};

use super::{
    components::ParsedCalendar, problem, repetitions::repetitions, time_zones::Zones, unsupported,
    when::EventTime,
};
use crate::use_cases::imports::file::{RowProblem, places};

const MAX_EVENT_BYTES: usize = 256 << 10;

fn parameter<'a>(property: &'a Property<'_>, name: &str) -> Option<&'a str> {
    let found =
        property.params.iter().find(|param| param.key.as_str().eq_ignore_ascii_case(name))?;
    Some(found.val.as_ref()?.as_str())
}

/// Whether the property's parameter `name` has one of these values, in any letter case.
fn has(property: &Property<'_>, name: &str, values: &[&str]) -> bool {
    let value = parameter(property, name).unwrap_or_default();
    values.iter().any(|wanted| wanted.eq_ignore_ascii_case(value))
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
        if text.len() > MAX_EVENT_BYTES {
            return None;
        }
        let properties = parser::read_calendar_simple(text).ok()?.pop()?.properties;
        Some(Self { properties, calendar, zones })
    }

    fn all(&self, name: &'static str) -> impl Iterator<Item = &Property<'a>> {
        self.properties.iter().filter(move |property| property.name.as_str() == name)
    }

    /// Returns the first value of a property that is not empty.
    pub(super) fn text(&self, name: &'static str) -> Option<&str> {
        self.all(name).map(|property| property.val.as_str()).find(|value| !value.is_empty())
    }

    fn says(&self, name: &'static str, value: &str) -> bool {
        self.text(name).is_some_and(|text| text.eq_ignore_ascii_case(value))
    }

    pub(super) fn parameter_of(&self, property: &'static str, name: &str) -> Option<&str> {
        parameter(self.all(property).next()?, name)
    }

    pub(super) fn when(&self, name: &'static str) -> Result<Option<EventTime>, RowProblem> {
        let property = self.all(name).next();
        property.map(|property| self.parse_when(property, property.val.as_str())).transpose()
    }

    fn parse_when(&self, property: &Property<'_>, value: &str) -> Result<EventTime, RowProblem> {
        let zone = parameter(property, "TZID").or(self.calendar.zone.as_deref());
        EventTime::parse(property.name.as_str(), value, zone, self.zones)
    }

    /// The attendees that are rooms, or else those that are people. Some programs mark a room only
    /// by naming it as the location.
    fn attendees(&self, rooms: bool) -> impl Iterator<Item = &Property<'a>> {
        let location = self.text("LOCATION").unwrap_or_default().split(';');
        let names: Vec<&str> =
            location.map(str::trim).filter(|name| !name.is_empty()).take(16).collect();
        let is_room = move |attendee: &Property<'_>| {
            has(attendee, "CUTYPE", &["ROOM", "RESOURCE"]) || has(attendee, "CN", &names)
        };
        self.all("ATTENDEE").filter(move |attendee| is_room(attendee) == rooms)
    }

    /// The organizer, or else the only person who attends. In Mesto's own emails the organizer is
    /// the space.
    pub(super) fn member(&self) -> &str {
        let mut people = self.attendees(false);
        let only = match (people.next(), people.next()) {
            (Some(only), None) => Some(only),
            _ => None,
        };
        let organizer = if self.calendar.is_own { None } else { self.text("ORGANIZER") };
        address(organizer.or(only.map(|attendee| attendee.val.as_str())).unwrap_or_default())
    }

    pub(super) fn is_called_off(&self) -> bool {
        self.calendar.cancels() || self.says("STATUS", "CANCELLED")
    }

    /// The cell of the status. An event books nothing if its member has declined, or all its rooms
    /// have.
    pub(super) fn status(&self) -> &str {
        let member = self.member();
        let is_member =
            |attendee: &&Property<'_>| address(attendee.val.as_str()).eq_ignore_ascii_case(member);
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
            ["SUMMARY", "LOCATION"].map(|name| self.text(name).unwrap_or_default());

        // Mesto writes "title · desk, space" and "space, hall", and each name may have commas.
        let own = location.match_indices(", ").take(16).find_map(|(at, comma)| {
            let front = summary.strip_suffix(&location[..at])?.strip_suffix(comma)?;
            let (title, desk) = front.rsplit_once(" · ").unwrap_or(("", front));
            Some((desk, &location[at + comma.len()..], title))
        });

        if self.calendar.is_own
            && let Some((desk, hall, title)) = own
        {
            (desk.to_owned(), hall, title)
        } else {
            (self.desks(), "", summary)
        }
    }

    /// The places that the event takes, with semicolons between them.
    fn desks(&self) -> String {
        let values =
            |name| Vec::from_iter(self.all(name).map(|property| property.val.as_str())).join(";");
        let location = values("LOCATION");
        let resources = values("RESOURCES");
        let rooms = self.attendees(true).filter(|room| !has_declined(room));
        let rooms: Vec<&str> = rooms.filter_map(|room| parameter(room, "CN")).collect();

        // A location is free text: it may still name a room that has declined, or only one of
        // several.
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
            || self.says("X-FUNAMBOL-ALLDAY", "1")
    }

    /// A time by the clock of the calendar's own zone, if it has one.
    pub(super) fn by_calendars_clock(&self, time: &EventTime) -> Option<EventTime> {
        time.in_zone(self.zones.get(self.calendar.zone.as_deref()?)?)
    }

    pub(super) fn start_and_length(&self) -> Result<(EventTime, Span), RowProblem> {
        let start =
            self.when("DTSTART")?.ok_or_else(|| problem("missing", "the event has no start"))?;
        let length = match (self.when("DTEND")?, self.text("DURATION")) {
            (Some(end), _) => {
                let seconds = end.zoned(start.zone.as_ref()).zip(start.zoned(None));
                let seconds = seconds.map(|(end, start)| start.duration_until(&end).as_secs());
                seconds
                    .and_then(|seconds| Span::new().try_seconds(seconds).ok())
                    .ok_or_else(invalid)?
            }
            (None, Some(duration)) => duration.parse().map_err(|_| invalid())?,
            (None, None) if start.is_date || self.is_all_day() => Span::new().days(1),
            (None, None) => return Err(problem("missing", "the event has no end")),
        };

        // Outlook writes an all-day event as a flag and two midnights of its author's time zone,
        // often in UTC. It means whole dates, in whatever time zone the space has.
        let days = if self.is_all_day() { start.whole_days(length) } else { None };
        match days {
            Some(days) => {
                Ok((start.into_date(), Span::new().try_days(days).map_err(|_| invalid())?))
            }
            None => Ok((start, length)),
        }
    }

    /// The date of the repetition that a time names.
    fn date_of(&self, time: &EventTime, start: &EventTime) -> Date {
        if start.is_date && self.is_all_day() {
            time.clone().into_date().local.date()
        } else {
            time.date_for(start)
        }
    }

    /// The cells of the start and the end of each repetition, except those in `replaced` and
    /// `EXDATE`.
    pub(super) fn times(
        &self,
        replaced: &[EventTime],
    ) -> Result<Vec<(String, String)>, RowProblem> {
        if let Some(name) = ["DTSTART", "DTEND", "DURATION", "RRULE"]
            .into_iter()
            .find(|name| self.all(name).count() > 1)
        {
            return Err(problem("malformed", &format!("the event has {name} twice")));
        }
        if let Some(name) = ["RDATE", "EXRULE"].into_iter().find(|name| self.text(name).is_some()) {
            return Err(unsupported(&format!("{name} is not supported")));
        }

        let (start, length) = self.start_and_length()?;
        let mut dates = match self.text("RRULE") {
            Some(rule) => repetitions(rule, &start)?,
            None => vec![start.local.date()],
        };

        self.leave_out(&mut dates, &start, replaced)?;

        let cells = dates.into_iter().map(|date| start.on(date).cells(length));
        cells.collect::<Option<_>>().ok_or_else(invalid)
    }

    /// Removes the repetitions in `replaced` and `EXDATE`.
    pub(super) fn leave_out(
        &self,
        dates: &mut Vec<Date>,
        start: &EventTime,
        replaced: &[EventTime],
    ) -> Result<(), RowProblem> {
        // A rule falls on a date at most once, so the date tells which repetition is meant.
        let mut left_out: BTreeSet<Date> =
            replaced.iter().map(|time| self.date_of(time, start)).collect();
        left_out.extend(self.dates_in("EXDATE", start)?);
        dates.retain(|date| !left_out.contains(date));
        Ok(())
    }

    /// The dates that a property lists, in the time zone of `start`.
    pub(super) fn dates_in(
        &self,
        name: &'static str,
        start: &EventTime,
    ) -> Result<Vec<Date>, RowProblem> {
        let mut dates = Vec::new();
        for property in self.all(name) {
            for value in property.val.as_str().split(',') {
                dates.push(self.date_of(&self.parse_when(property, value)?, start));
            }
        }
        Ok(dates)
    }

    /// The cells of the start and the end of an event that is refused. They never lose its time
    /// zone.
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
