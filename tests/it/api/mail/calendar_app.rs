//! A calendar program that takes emails by the rules of iTIP (RFC 5546).
//!
//! It expands recurring events with the `rrule` library.

use std::collections::{BTreeMap, BTreeSet};

use icalendar::parser::{Component, read_calendar, unfold};
use jiff::{Timestamp, civil::DateTime};
use mesto_service::use_cases::Email;

/// How many dates of an event without an end are shown.
const MAX_DATES: u16 = 400;

/// One date in the calendar.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Occurrence {
    pub(crate) starts: Timestamp,
    pub(crate) ends: Timestamp,
    pub(crate) summary: String,
    pub(crate) is_tentative: bool,
}

#[derive(Debug, Default)]
pub(crate) struct CalendarApp {
    /// By UID, with the sequence number.
    pub(crate) events: BTreeMap<String, (u32, BTreeSet<Occurrence>)>,
}

pub(super) fn field(event: &Component<'_>, name: &str) -> String {
    event.find_prop(name).expect(name).val.to_string()
}

fn time(event: &Component<'_>, name: &str) -> Timestamp {
    let property = event.find_prop(name).expect(name);
    let text = field(event, name);
    let zone = property.params.iter().find(|it| it.key == "TZID").and_then(|it| it.val.as_ref());
    assert_eq!(zone.is_none(), text.ends_with('Z'), "{text}");
    let local = DateTime::strptime("%Y%m%dT%H%M%S", text.trim_end_matches('Z')).expect("a time");
    local.in_tz(zone.map_or("UTC", |it| it.as_str())).expect("a zone").timestamp()
}

fn occurrence(event: &Component<'_>) -> Occurrence {
    Occurrence {
        starts: time(event, "DTSTART"),
        ends: time(event, "DTEND"),
        summary: field(event, "SUMMARY"),
        is_tentative: field(event, "STATUS") == "TENTATIVE",
    }
}

fn expand(text: &str, events: &[&Component<'_>]) -> BTreeSet<Occurrence> {
    let first = occurrence(events[0]);
    let rule = events[0].find_prop("RRULE");
    if rule.is_none() {
        assert_eq!(events.len(), 1, "{text}");
        return BTreeSet::from([first]);
    }
    let names = ["DTSTART;TZID", "RRULE", "EXDATE", "RDATE"];
    let of_events = text.lines().skip_while(|line| *line != "BEGIN:VEVENT");
    let lines =
        Vec::from_iter(of_events.filter(|line| names.iter().any(|name| line.starts_with(name))));
    let set: rrule::RRuleSet = lines.join("\n").parse().expect("a rule");
    let at = |starts: Timestamp| Occurrence {
        starts,
        ends: starts + first.ends.duration_since(first.starts),
        ..first.clone()
    };
    let starts = set
        .all(MAX_DATES)
        .dates
        .into_iter()
        .map(|it| Timestamp::from_second(it.timestamp()).expect("a time"));
    let mut all = BTreeMap::from_iter(starts.map(|it| (it, at(it))));

    // An excluded first date that comes back at another time has been moved.
    let excluded = format!(":{}", field(events[0], "DTSTART"));
    let is_moved = lines.iter().any(|line| line.starts_with("EXDATE") && line.ends_with(&excluded))
        && lines.iter().any(|line| line.starts_with("RDATE"));
    assert!(is_moved || all.contains_key(&first.starts), "the start is not on the rule: {text}");
    for exception in &events[1..] {
        let replaced = all.insert(time(exception, "RECURRENCE-ID"), occurrence(exception));
        assert!(replaced.is_some(), "an exception replaces no date: {text}");
    }
    all.into_values().collect()
}

impl CalendarApp {
    /// The calendar of one address after these emails.
    pub(crate) fn of<'a>(address: &str, emails: impl IntoIterator<Item = &'a Email>) -> Self {
        let mut app = Self::default();
        for email in emails.into_iter().filter(|it| it.to == address) {
            app.take(email);
        }
        app
    }

    /// Takes each of an email's messages. Returns whether it knew all their events.
    pub(crate) fn take(&mut self, email: &Email) -> bool {
        let unknown =
            email.calendars.iter().filter(|(text, method)| !self.take_message(text, method));
        unknown.count() == 0
    }

    /// Returns whether it knew the message's event.
    pub(crate) fn take_message(&mut self, text: &str, method: &str) -> bool {
        let text = unfold(text);
        let calendar = read_calendar(&text).expect("iCalendar");
        let value =
            |name| calendar.properties.iter().find(|it| it.name == name).map(|it| it.val.as_str());
        assert_eq!((value("METHOD"), value("X-WR-CALNAME")), (Some(method), None));
        let events = Vec::from_iter(calendar.components.iter().filter(|it| it.name == "VEVENT"));
        let uid = field(events[0], "UID");
        let sequence = field(events[0], "SEQUENCE").parse().expect("a number");
        for event in &events {
            assert_eq!(field(event, "UID"), uid, "a program takes one event from a message");
            assert!(
                ["ORGANIZER", "ATTENDEE"].iter().all(|it| field(event, it).starts_with("mailto:")),
                "{text}"
            );
        }
        let known = self.events.get(&uid).map(|(before, _)| *before);
        if known.is_none_or(|before| before < sequence) {
            let dates = if method == "REQUEST" { expand(&text, &events) } else { BTreeSet::new() };
            self.events.insert(uid, (sequence, dates));
        }
        known.is_some()
    }

    pub(crate) fn occurrences(&self) -> Vec<Occurrence> {
        let mut all = Vec::from_iter(self.events.values().flat_map(|(_, it)| it).cloned());
        all.sort();
        all
    }
}
