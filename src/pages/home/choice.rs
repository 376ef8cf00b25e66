//! The planner's fields: the days, the desk and the hours that a member has chosen.

use std::{collections::BTreeSet, fmt};

use mesto_api::spaces::wire::parse_minute;
use mesto_booking::{
    Instant, Interval,
    values::{DAY_MINUTES, DeskId, LocalDate, TimeZoneName},
};
use mesto_service::shared::LocalTime;
use mesto_service::shared::schedule::at_clock;

use crate::shared::{form::Form, links, locale::Locale};

/// The field of a ticked day.
pub(super) const DAY: &str = "day";
/// The field of the first day that is shown.
pub(super) const FIRST: &str = "from";
/// The arrows, each with the first day that it leads to.
pub(super) const TURN_TO: &str = "turn_to";
/// The field with the [`Choice::summary`] for which the page has said what it books.
pub(super) const SHOWN: &str = "shown";
/// The field of each [`Seat`] that the page has promised.
pub(super) const SEAT: &str = "seat";

/// The most days that are booked at once.
pub(super) const MAX_DAYS: usize = 31;

/// A part of any day, in minutes after local midnight.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Hours {
    pub(super) from: u16,
    pub(super) to: u16,
}

impl Hours {
    pub(super) const WHOLE_DAY: Self = Self::between(0, 24);

    pub(super) const fn between(from_hour: u16, to_hour: u16) -> Self {
        Self { from: from_hour * 60, to: to_hour * 60 }
    }

    /// The hours of an interval on its first day.
    pub(super) fn of(time: Interval, zone: &TimeZoneName) -> Self {
        let start = LocalTime::of(time.starts(), zone);
        let end = LocalTime::of_end(time.ends(), zone);
        let to = if end.date == start.date { end.minute } else { DAY_MINUTES };
        Self { from: start.minute, to }
    }

    fn parse(text: &str) -> Option<Self> {
        let (from, to) = text.split_once('-')?;
        let hours = Self { from: parse_minute(from)?, to: parse_minute(to)? };
        (hours.from < hours.to).then_some(hours)
    }

    pub(super) fn on(self, date: LocalDate, zone: &TimeZoneName) -> Option<Interval> {
        Interval::new(at_clock(zone, date, self.from)?, at_clock(zone, date, self.to)?).ok()
    }

    pub(super) fn label(self, locale: &Locale) -> String {
        format!("{}–{}", locale.minute(self.from), locale.minute(self.to))
    }
}

/// The form's value: `09:00-17:00`.
impl fmt::Display for Hours {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { from, to } = self;
        write!(out, "{:02}:{:02}-{:02}:{:02}", from / 60, from % 60, to / 60, to % 60)
    }
}

/// A desk and a time on one day: one booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Seat {
    pub(super) date: LocalDate,
    pub(super) desk: DeskId,
    pub(super) time: Interval,
}

impl Seat {
    pub(super) fn parse(text: &str) -> Option<Self> {
        let mut parts = text.split(' ');
        let date = parts.next()?.parse().ok()?;
        let desk = parts.next()?.parse().ok()?;

        let mut instant = || -> Option<Instant> { links::instant_in_query(parts.next()?) };
        let time = Interval::new(instant()?, instant()?).ok()?;
        Some(Self { date, desk, time })
    }

    /// The seat as the service takes it.
    pub(super) const fn place(&self) -> (DeskId, Interval) {
        (self.desk, self.time)
    }
}

/// The form's value.
impl fmt::Display for Seat {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let starts = links::instant(self.time.starts());
        let ends = links::instant(self.time.ends());
        write!(out, "{} {} {starts} {ends}", self.date, self.desk)
    }
}

/// The fields of a sent form or of an address. A value that cannot be read counts as not chosen.
#[derive(Debug, Clone, Default)]
pub(super) struct Choice {
    pub(super) space: String,
    pub(super) first: Option<LocalDate>,
    pub(super) desk: Option<DeskId>,
    pub(super) hours: Option<Hours>,
    pub(super) days: BTreeSet<LocalDate>,
}

impl Choice {
    pub(super) fn of(form: &Form) -> Self {
        Self {
            space: form.text("space"),
            first: form.optional(TURN_TO).unwrap_or_else(|| form.text(FIRST)).parse().ok(),
            desk: form.text("desk").parse().ok(),
            hours: Hours::parse(&form.text("time")),
            days: form.all(DAY).iter().filter_map(|day| day.parse().ok()).collect(),
        }
    }

    /// Everything that decides what is booked. `home.js` builds the same text.
    pub(super) fn summary(&self) -> String {
        let days = self.days.iter().map(LocalDate::to_string);
        Vec::from_iter([text(self.desk), text(self.hours)].into_iter().chain(days)).join(" ")
    }

    /// The address of Home with this choice.
    pub(super) fn link(&self) -> String {
        let pairs = [
            ("space", self.space.clone()),
            (FIRST, text(self.first)),
            ("desk", text(self.desk)),
            ("time", text(self.hours)),
        ];
        let days = self.days.iter().map(|day| (DAY, day.to_string()));
        links::with_given("/", pairs.into_iter().chain(days))
    }
}

fn text(value: Option<impl ToString>) -> String {
    value.map_or_default(|value| value.to_string())
}
