//! Splitting an iCalendar file into its calendars, events and time zones.
//!
//! The library parses one event at a time: its parser recurses into nested components, and one bad
//! line fails all that it is given.

use super::time_zones::Zones;
use crate::use_cases::{FileError, imports::file::MAX_ROWS};

/// The properties of an event that are read.
const READ_PROPERTIES: &str = "UID SEQUENCE DTSTAMP LAST-MODIFIED DTSTART DTEND DURATION \
    RRULE RDATE EXRULE EXDATE RECURRENCE-ID STATUS SUMMARY LOCATION RESOURCES ORGANIZER ATTENDEE \
    X-MICROSOFT-CDO-ALLDAYEVENT X-MICROSOFT-MSNCALENDAR-ALLDAYEVENT X-FUNAMBOL-ALLDAY";
/// How much of a description is kept. Publishers say at its start what kind of day it is.
const MAX_DESCRIPTION_BYTES: usize = 500;

/// A file may have several calendars, as joined invitations do.
#[derive(Default)]
pub(super) struct File {
    calendars: Vec<ParsedCalendar>,
    pub(super) zones: Zones,
}

#[derive(Default)]
pub(super) struct ParsedCalendar {
    /// The text of each event, as a component with only the properties that are read.
    events: Vec<String>,
    /// The start of each event's description. It is free text, which must not fail the parser.
    descriptions: Vec<String>,
    /// Whether its publisher lists observances among the holidays, and marks neither.
    pub(super) mixes_days: bool,
    /// Whether Mesto wrote it.
    pub(super) is_own: bool,
    /// In upper case.
    method: String,
    /// The zone of times that name none.
    pub(super) zone: Option<String>,
}

impl ParsedCalendar {
    pub(super) fn cancels(&self) -> bool {
        self.method == "CANCEL"
    }

    /// Whether its events are replies or proposals (RFC 5546, section 3.2).
    pub(super) fn is_answer(&self) -> bool {
        ["REPLY", "REFRESH", "COUNTER", "DECLINECOUNTER"].contains(&&*self.method)
    }
}

impl File {
    pub(super) fn events(&self) -> impl Iterator<Item = (&str, &ParsedCalendar)> {
        let calendars = self.calendars.iter();
        calendars.flat_map(|calendar| calendar.events.iter().map(move |event| (&**event, calendar)))
    }

    /// In the order of [`Self::events`].
    pub(super) fn descriptions(&self) -> impl Iterator<Item = &str> {
        self.calendars.iter().flat_map(|calendar| &calendar.descriptions).map(String::as_str)
    }
}

/// The name of a line, and the rest from the colon or semicolon on.
pub(super) fn name_and_rest(line: &str) -> (&str, &str) {
    line.split_at(line.find([':', ';']).unwrap_or(0))
}

pub(super) fn split(unfolded: &str) -> Result<File, FileError> {
    let mut file = File::default();
    let mut calendar = ParsedCalendar::default();
    let mut event_count = 0;
    let mut is_closed = false;

    let mut lines = unfolded.lines().map(str::trim);
    while let Some(line) = lines.next() {
        let (name, rest) = name_and_rest(line);
        let value = rest.split_once(':').map_or("", |(_, value)| value);
        let is = |wanted: &str| value.eq_ignore_ascii_case(wanted);
        match &*name.to_ascii_uppercase() {
            "BEGIN" if is("VEVENT") => {
                let (text, description) = event(&mut lines)?;
                calendar.events.push(text);
                calendar.descriptions.push(description.to_owned());
                event_count += 1;
                is_closed = false;
                if event_count > MAX_ROWS {
                    return Err(FileError::TooManyRows);
                }
            }
            "BEGIN" if is("VTIMEZONE") => {
                let is_inside = |line: &&str| !line.eq_ignore_ascii_case("END:VTIMEZONE");
                file.zones.define(lines.by_ref().take_while(is_inside));
                is_closed = false;
            }
            "PRODID" => {
                calendar.is_own = is("-//Mesto//Mesto//EN");
                calendar.mixes_days |= value.starts_with("-//Calendar Labs//");
            }
            "X-APPLE-REGION" => calendar.mixes_days = true,
            "METHOD" => calendar.method = value.to_ascii_uppercase(),
            "X-WR-TIMEZONE" if !value.is_empty() => calendar.zone = Some(value.to_owned()),
            "END" if is("VCALENDAR") => {
                let closed = std::mem::take(&mut calendar);
                if !closed.events.is_empty() {
                    file.calendars.push(closed);
                }
                is_closed = true;
            }
            _ => {}
        }
    }

    if is_closed {
        Ok(file)
    } else {
        let why = "the calendar ends before END:VCALENDAR; export it again";
        Err(FileError::Unreadable(why.into()))
    }
}

/// Consumes the lines of one event, and returns it without nested components and without the
/// properties that are not read. Also returns the start of its description.
fn event<'a>(lines: &mut impl Iterator<Item = &'a str>) -> Result<(String, &'a str), FileError> {
    let mut description = "";
    let mut text = "BEGIN:VEVENT\r\n".to_owned();
    let mut nested = 0_usize;
    for (name, rest) in lines.map(name_and_rest) {
        let is = |wanted: &str| name.eq_ignore_ascii_case(wanted);
        if is("BEGIN") {
            nested += 1;
        } else if nested > 0 {
            nested -= usize::from(is("END"));
        } else if is("END") {
            return Ok((text + "END:VEVENT\r\n", description));
        } else if is("DESCRIPTION") {
            let value = rest.split_once(':').map_or("", |(_, value)| value);
            description = &value[..value.floor_char_boundary(MAX_DESCRIPTION_BYTES)];
        } else if let Some(name) = READ_PROPERTIES.split(' ').find(|known| is(known)) {
            text.extend([name, rest, "\r\n"]);
        }
    }

    let why = "an event of the calendar has no END:VEVENT; export it again";
    Err(FileError::Unreadable(why.into()))
}
