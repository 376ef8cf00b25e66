//! iCalendar (RFC 5545) output: the part that bookings need.
//!
//! Events have times in UTC. A recurring one has local times, and brings its time zone. The RFC has
//! three requirements: lines end with CR LF, they are folded before they have more than 75 octets
//! and never within a character, and commas, semicolons, backslashes and line breaks in a text are
//! escaped. Two third-party parsers check the output: `scripts/steps/messages-from-outside`.
//!
//! The `icalendar` crate, which reads imported calendars, does not write this output: it can fold a
//! line at 76 octets, keeps control characters, and stamps every component with the system's clock.

use std::fmt::Write as _;

use jiff::{
    civil::DateTime,
    tz::{Offset, TimeZone},
};
use mesto_booking::{Instant, Interval, values::DAY_MS};

use super::ical_time_zone::observances;
use crate::shared::json::timestamp;

/// The longest line, in octets, its end not counted.
const LINE_OCTETS: usize = 75;

/// A calendar of events.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IcalCalendar {
    /// The calendar's name, for programs that show one.
    pub name: String,
    /// The action for a program that receives the calendar by email; `None` for a fetched calendar.
    pub method: Option<Method>,
    pub events: Vec<IcalEvent>,
}

/// One event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IcalEvent {
    /// An id that is stable for one event and globally unique.
    pub uid: String,
    /// Grows with each change.
    pub sequence: u32,
    pub changed_at: Instant,
    pub created_at: Instant,
    pub interval: Interval,
    /// A one-line summary.
    pub summary: String,
    pub location: String,
    pub description: String,
    pub status: EventStatus,
    /// Whether the person is busy meanwhile, as in a room. At a desk they can still be invited to
    /// meetings.
    pub is_busy: bool,
    /// The sender and recipient, if the event is sent by email.
    pub parties: Option<Parties>,
    /// Set for the parts of a recurring event, which share one `uid`.
    pub recurring: Option<Recurring>,
}

/// A part of a recurring event. Its times are local times in its zone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Recurring {
    Rule {
        zone: TimeZone,
        first: DateTime,
        /// An RRULE without its end.
        rule: String,
        /// No occurrence starts after this time.
        until: Option<Instant>,
        skipped: Vec<DateTime>,
        added: Vec<DateTime>,
    },
    /// It takes the place of the occurrence that starts at this time.
    Exception(TimeZone, DateTime),
}

/// The email addresses of an event's sender and recipient.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Parties {
    pub organizer: String,
    pub attendee: String,
    /// The name of the meeting's host. Mesto reads no mail, so the organizer's address stays its
    /// own, and replies come by a link.
    pub host: Option<String>,
    pub has_accepted: bool,
}

/// The action for a program that receives a calendar by email (RFC 5546).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Method {
    /// Put the event in, or change it.
    Request,
    /// Take it out.
    Cancel,
    /// Add the event from a file that the user has opened.
    Publish,
}

impl Method {
    pub fn name(self) -> &'static str {
        match self {
            Self::Request => "REQUEST",
            Self::Cancel => "CANCEL",
            Self::Publish => "PUBLISH",
        }
    }
}

/// Whether an event takes place.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum EventStatus {
    /// It awaits approval.
    Tentative,
    Confirmed,
    Cancelled,
}

impl IcalCalendar {
    /// The text, for `text/calendar`.
    pub fn render(&self) -> String {
        let mut text = IcalWriter::default();
        text.line("BEGIN", "VCALENDAR");
        text.line("VERSION", "2.0");
        text.line("PRODID", "-//Mesto//Mesto//EN");
        text.line("CALSCALE", "GREGORIAN");

        if let Some(method) = self.method {
            // With a name, Outlook would open it as a new calendar.
            text.line("METHOD", method.name());
        } else {
            text.escaped_line("X-WR-CALNAME", &self.name);
            text.line("REFRESH-INTERVAL;VALUE=DURATION", "PT15M");
            text.line("X-PUBLISHED-TTL", "PT15M");
        }

        if self.events.is_empty() {
            text.utc_time_zone();
        }
        if let Some(Recurring::Rule { zone, .. }) =
            self.events.first().and_then(|event| event.recurring.as_ref())
        {
            let first = self.events.iter().map(|event| event.interval.starts()).min();
            text.time_zone(zone, first.unwrap_or(Instant::EPOCH));
        }

        for event in &self.events {
            text.event(event);
        }
        text.line("END", "VCALENDAR");
        text.0
    }
}

/// Collects the lines of a calendar.
#[derive(Default)]
struct IcalWriter(String);

impl IcalWriter {
    fn event(&mut self, event: &IcalEvent) {
        self.line("BEGIN", "VEVENT");
        self.escaped_line("UID", &event.uid);
        self.line("SEQUENCE", &event.sequence.to_string());
        self.line("DTSTAMP", &utc(event.changed_at));
        self.line("CREATED", &utc(event.created_at));
        self.line("LAST-MODIFIED", &utc(event.changed_at));

        self.times(event);

        self.escaped_line("SUMMARY", &event.summary);
        self.escaped_line("LOCATION", &event.location);
        self.escaped_line("DESCRIPTION", &event.description);

        let status = match event.status {
            EventStatus::Tentative => "TENTATIVE",
            EventStatus::Confirmed => "CONFIRMED",
            EventStatus::Cancelled => "CANCELLED",
        };
        self.line("STATUS", status);

        let (transparency, in_outlook) = if event.is_busy && event.status == EventStatus::Tentative
        {
            ("OPAQUE", "TENTATIVE")
        } else if event.is_busy {
            ("OPAQUE", "BUSY")
        } else {
            ("TRANSPARENT", "FREE")
        };
        self.line("TRANSP", transparency);
        self.line("X-MICROSOFT-CDO-BUSYSTATUS", in_outlook);

        if let Some(parties) = &event.parties {
            // Outlook gives an invitation this status in the attendee's calendar.
            self.line("X-MICROSOFT-CDO-INTENDEDSTATUS", in_outlook);
            self.parties(parties);
        }

        self.line("END", "VEVENT");
    }

    fn parties(&mut self, parties: &Parties) {
        // A parameter's value cannot hold a quotation mark.
        let is_forbidden = |c: char| c == '"' || c == '^' || c.is_control();
        let common_name = match &parties.host {
            Some(host) => format!(";CN=\"{}\"", host.replace(is_forbidden, "'")),
            None => String::new(),
        };
        self.line(&format!("ORGANIZER{common_name}"), &mailto(&parties.organizer));

        let reply = if parties.has_accepted { "ACCEPTED" } else { "NEEDS-ACTION" };
        self.line(&format!("ATTENDEE;PARTSTAT={reply};RSVP=FALSE"), &mailto(&parties.attendee));
    }

    /// Writes the start and end: in local time for a recurrence rule, and otherwise in UTC.
    fn times(&mut self, event: &IcalEvent) {
        if let Some(Recurring::Rule { zone, first, rule, until, skipped, added }) = &event.recurring
        {
            self.local("DTSTART", zone, *first);
            let length =
                timestamp(event.interval.ends()).duration_since(timestamp(event.interval.starts()));
            self.local("DTEND", zone, first.saturating_add(length));
            let end = until.map_or_default(|until| format!(";UNTIL={}", utc(until)));
            self.line("RRULE", &format!("{rule}{end}"));
            for at in skipped {
                self.local("EXDATE", zone, *at);
            }
            for at in added {
                self.local("RDATE", zone, *at);
            }
            return;
        }

        if let Some(Recurring::Exception(zone, at)) = &event.recurring {
            self.local("RECURRENCE-ID", zone, *at);
        }
        self.line("DTSTART", &utc(event.interval.starts()));
        self.line("DTEND", &utc(event.interval.ends()));
    }

    fn local(&mut self, name: &str, zone: &TimeZone, at: DateTime) {
        self.line(&format!("{name};TZID={}", zone.iana_name().unwrap_or("UTC")), &wall_clock(at));
    }

    /// The offsets of a zone, from shortly before `start` on.
    fn time_zone(&mut self, zone: &TimeZone, start: Instant) {
        self.line("BEGIN", "VTIMEZONE");
        self.line("TZID", zone.iana_name().unwrap_or("UTC"));

        for observance in observances(zone, timestamp(start.minus_ms(DAY_MS))) {
            let kind = if observance.is_daylight { "DAYLIGHT" } else { "STANDARD" };
            self.line("BEGIN", kind);
            self.line("DTSTART", &wall_clock(observance.starts));
            self.line("TZOFFSETFROM", &utc_offset(observance.before));
            self.line("TZOFFSETTO", &utc_offset(observance.after));
            if let Some(rule) = &observance.rule {
                self.line("RRULE", rule);
            }
            self.line("END", kind);
        }

        self.line("END", "VTIMEZONE");
    }

    /// A calendar must have a component (RFC 5545, section 3.6); this one shows nothing.
    fn utc_time_zone(&mut self) {
        self.line("BEGIN", "VTIMEZONE");
        self.line("TZID", "UTC");
        self.line("BEGIN", "STANDARD");
        self.line("DTSTART", "19700101T000000");
        self.line("TZOFFSETFROM", "+0000");
        self.line("TZOFFSETTO", "+0000");
        self.line("END", "STANDARD");
        self.line("END", "VTIMEZONE");
    }

    /// A property whose value is text.
    fn escaped_line(&mut self, name: &str, value: &str) {
        let mut escaped = String::with_capacity(value.len());
        for character in value.chars() {
            match character {
                '\\' | ';' | ',' => escaped.extend(['\\', character]),
                '\n' => escaped.push_str("\\n"),
                // A text may contain no other control character.
                control if control.is_control() => {}
                other => escaped.push(other),
            }
        }

        self.line(name, &escaped);
    }

    /// A property, folded.
    fn line(&mut self, name: &str, value: &str) {
        let mut octets = 0;
        for character in name.chars().chain([':']).chain(value.chars()) {
            if octets + character.len_utf8() > LINE_OCTETS {
                self.0.push_str("\r\n ");
                octets = 1;
            }
            self.0.push(character);
            octets += character.len_utf8();
        }
        self.0.push_str("\r\n");
    }
}

/// An address as a URI (RFC 6068). An address may hold `?`, `%` or `#`, which mean something there.
fn mailto(address: &str) -> String {
    let mut uri = "mailto:".to_owned();
    for byte in address.bytes() {
        if byte.is_ascii_alphanumeric() || b"-._~!$'*+@".contains(&byte) {
            uri.push(char::from(byte));
        } else {
            let _ = write!(uri, "%{byte:02X}");
        }
    }
    uri
}

/// An offset from UTC, such as `+0130`.
fn utc_offset(offset: Offset) -> String {
    let sign = if offset.is_negative() { '-' } else { '+' };
    let minutes = offset.seconds().abs() / 60;
    format!("{sign}{:02}{:02}", minutes / 60, minutes % 60)
}

fn wall_clock(at: DateTime) -> String {
    at.strftime("%Y%m%dT%H%M%S").to_string()
}

/// A time in UTC, such as `20260303T083000Z`. iCalendar has no fractions of a second.
fn utc(at: Instant) -> String {
    let stamp = timestamp(at.minus_ms(at.as_ms() % 1_000));
    let digits = stamp.to_string();

    let mut text = String::with_capacity(16);
    for character in digits.chars().filter(|character| !matches!(character, '-' | ':')) {
        let _ = text.write_char(character);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event(summary: &str) -> IcalEvent {
        let from = Instant::from_ms(1_772_526_600_999);
        IcalEvent {
            uid: "bkg_1@mesto".to_owned(),
            sequence: 2,
            changed_at: from,
            created_at: from,
            interval: Interval::new(from, from.plus_ms(3_600_000)).expect("in order"),
            summary: summary.to_owned(),
            location: "Nevsky".to_owned(),
            description: String::new(),
            status: EventStatus::Cancelled,
            is_busy: false,
            parties: None,
            recurring: None,
        }
    }

    fn render(summary: &str) -> String {
        let calendar =
            IcalCalendar { name: "Mesto".to_owned(), method: None, events: vec![event(summary)] };
        calendar.render()
    }

    /// Unfolds the lines as a calendar reader does.
    fn unfolded(text: &str) -> Vec<String> {
        let lines = text.strip_suffix("\r\n").expect("the last line ends too");
        let lines = lines.replace("\r\n ", "");
        lines.split("\r\n").map(str::to_owned).collect()
    }

    #[test]
    fn event_has_time_location_and_status() {
        let lines = unfolded(&render("Desk A-1"));
        for line in [
            "SEQUENCE:2",
            "DTSTART:20260303T083000Z",
            "DTEND:20260303T093000Z",
            "SUMMARY:Desk A-1",
            "STATUS:CANCELLED",
        ] {
            assert!(lines.iter().any(|it| it == line), "{line} in {lines:?}");
        }
        assert_eq!(lines.first().map(String::as_str), Some("BEGIN:VCALENDAR"));
        assert_eq!(lines.last().map(String::as_str), Some("END:VCALENDAR"));
    }

    #[test]
    fn special_characters_are_escaped_in_text() {
        let lines = unfolded(&render("a,b;c\\d\ne\r\u{7}BEGIN:VEVENT"));
        let expected = "SUMMARY:a\\,b\\;c\\\\d\\neBEGIN:VEVENT";
        assert!(lines.iter().any(|it| it == expected), "{lines:?}");
    }

    #[test]
    fn lines_are_folded_within_75_octets_and_never_within_a_character() {
        let long = "Место у окна с видом на Неву и Петропавловскую крепость, ".repeat(4);
        let text = render(&long);
        for line in text.split("\r\n") {
            assert!(line.len() <= 75, "{} octets: {line}", line.len());
        }
        let escaped = format!("SUMMARY:{}", long.replace(',', "\\,"));
        let lines = unfolded(&text);
        assert!(lines.contains(&escaped), "{lines:?}");
    }
}
