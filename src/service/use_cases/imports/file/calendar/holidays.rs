//! Reads an iCalendar file of holidays as the dates on which a space is closed.
//!
//! An event with times closes that part of its day. Only the dates from today to the end of the
//! year after next are read, since a rule may have no end.

use std::collections::BTreeMap;

use bytes::Bytes;
use jiff::{Span, Timestamp, civil::Date, civil::DateTime, tz::TimeZone};
use mesto_booking::values::{
    Added, Closure, DAY_MINUTES, LocalDate, Opening, Reason, TimeZoneName,
};

use super::day_kind::DayKind;
use super::{event::ParsedEvent, problem, repetitions::repetitions, versions::Versions};
use super::{is_calendar, join_folded_letters, split, unsupported, when::EventTime, yearly};
use crate::shared::{Failure, text};
use crate::use_cases::Service;
use crate::use_cases::imports::file::{FileError, RowProblem, table::decode};

pub const MAX_HOLIDAY_FILE_BYTES: usize = 1 << 20;
/// The most events, and the most dates that they come to, counting those that several have.
const MAX_EVENTS: usize = 5_000;
const MAX_DATES: usize = 20_000;
/// The most events with a rule. Each is expanded over several years.
const MAX_RULES: usize = 500;
/// The longest reason of a closure.
const MAX_NAME_CHARS: usize = 40;

/// The holidays of a file.
#[derive(Debug, Default)]
pub struct HolidayFile {
    /// In order, each date once.
    pub days: Vec<Closure>,
    /// The days that may not be public holidays: `regional`, `observance`, or `unmarked` in a
    /// calendar that has all kinds.
    pub doubts: BTreeMap<LocalDate, &'static str>,
    /// How many events are past, or too far ahead.
    pub outside: usize,
    /// The name of each event that cannot be read, with the code of its problem.
    pub unread: Vec<(String, &'static str)>,
}

impl Service {
    /// Reads a file of holidays for a space in this time zone.
    pub async fn read_holidays(
        &self,
        bytes: Bytes,
        zone: &TimeZoneName,
    ) -> Result<Result<HolidayFile, FileError>, Failure> {
        let now = Timestamp::from_millisecond(self.now_ms().cast_signed()).ok();
        let (now, zone) = now
            .zip(TimeZone::get(zone.as_str()).ok())
            .ok_or(Failure::Internal("the space's local time is not known to this node"))?;
        let today = zone.to_datetime(now).date();
        let reading = tokio::task::spawn_blocking(move || HolidayFile::read(&bytes, &zone, today));
        reading.await.map_err(|_| Failure::Internal("reading the file has failed"))
    }
}

impl HolidayFile {
    pub fn read(bytes: &[u8], zone: &TimeZone, today: Date) -> Result<Self, FileError> {
        let bytes = join_folded_letters(bytes);
        let text = decode(&bytes)?;
        if text.trim().is_empty() {
            return Err(FileError::Empty);
        }
        if !is_calendar(text.as_bytes()) {
            return Err(FileError::UnsupportedFormat("text"));
        }

        let file = split(&text)?;
        let rules = file.events().filter(|(text, _)| text.contains("\nRRULE")).count();
        if file.events().count() > MAX_EVENTS || rules > MAX_RULES {
            return Err(FileError::TooManyRows);
        }

        let versions = Versions::of(&file);
        let mut holidays = Self::default();
        let mut days = Days { zone, today, by_date: BTreeMap::new(), count: 0 };
        let events = file.events().zip(file.descriptions());
        for (number, ((text, calendar), description)) in events.enumerate() {
            let Some(event) = ParsedEvent::parse(text, calendar, &file.zones) else {
                holidays.unread.push((format!("#{}", number + 1), "malformed"));
                continue;
            };
            if event.is_called_off() || versions.is_series_cancelled(&event) {
                continue;
            }

            let summary = event.text("SUMMARY").unwrap_or_default();
            let kind = DayKind::of(summary, description, calendar.mixes_days);
            let count = days.count;
            match versions.replaced(&event).and_then(|replaced| days.add(&event, kind, replaced)) {
                Ok(()) => holidays.outside += usize::from(days.count == count),
                Err(problem) => {
                    let name = name_of(&event).map_or(format!("#{}", number + 1), String::from);
                    holidays.unread.push((name, problem.code));
                }
            }
            if days.count > MAX_DATES {
                return Err(FileError::TooManyRows);
            }
        }

        for (kind, day) in days.by_date.into_values() {
            holidays.doubts.extend(kind.doubt().map(|doubt| (day.date, doubt)));
            holidays.days.push(day);
        }
        Ok(holidays)
    }
}

/// An event's summary, cut to the length of a closure's reason.
fn name_of(event: &ParsedEvent<'_>) -> Option<Reason> {
    let words: Vec<&str> = event.text("SUMMARY")?.split_whitespace().collect();
    let mut name = text::clean(&words.join(" "));
    if name.chars().count() > MAX_NAME_CHARS {
        name = name.chars().take(MAX_NAME_CHARS - 1).chain(['…']).collect();
    }
    text::parse(&name).ok()
}

/// The closed dates that have been found so far.
struct Days<'a> {
    zone: &'a TimeZone,
    today: Date,
    by_date: BTreeMap<LocalDate, (DayKind, Closure)>,
    /// How often a date was closed.
    count: usize,
}

impl Days<'_> {
    fn last_year(&self) -> i16 {
        self.today.year() + 2
    }

    fn add(
        &mut self,
        event: &ParsedEvent<'_>,
        kind: DayKind,
        replaced: &[EventTime],
    ) -> Result<(), RowProblem> {
        let (start, length) = event.start_and_length()?;

        // Some publishers write the midnights of the calendar's own time zone in UTC.
        let own_midnight = event.by_calendars_clock(&start).filter(EventTime::is_midnight);
        let start = own_midnight.unwrap_or(start);
        let first = start.local.date();
        if event.text("EXRULE").is_some() {
            return Err(unsupported("EXRULE is not supported"));
        }

        // A holiday of last year may last into this one.
        let years = [self.today.year() - 1, self.last_year()];
        let mut dates = match event.text("RRULE").map(str::to_ascii_uppercase) {
            Some(rule) if rule.contains("FREQ=YEARLY") => yearly::dates(&rule, first, years)?,
            Some(rule) => repetitions(&rule, &start)?,
            None => vec![first],
        };
        dates.extend(event.dates_in("RDATE", &start)?);
        event.leave_out(&mut dates, &start, replaced)?;

        let name = name_of(event);
        for date in dates {
            let times = self.local_times(&start.on(date), length);
            let times = times.ok_or_else(|| problem("invalid_date", "the event has no length"))?;
            if self.count <= MAX_DATES {
                self.close(times, kind, name.as_ref());
            }
        }
        Ok(())
    }

    /// When a repetition starts and ends by the space's clock.
    fn local_times(&self, start: &EventTime, length: Span) -> Option<[DateTime; 2]> {
        let starts = start.zoned(None)?;
        let ends = starts.checked_add(length).ok()?;
        let by_own_clock = [starts.datetime(), ends.datetime()];

        // Publishers write whole days as midnights of any time zone, or end them a moment before.
        let [from, until] = by_own_clock;
        let is_whole = start.is_midnight() && [0, DAY_MINUTES - 1].contains(&minute_of(until));
        if start.is_date && from == until {
            Some([from, from.tomorrow().ok()?])
        } else if start.zone.is_none() || is_whole {
            (from < until).then_some(by_own_clock)
        } else {
            let times = [starts, ends].map(|at| self.zone.to_datetime(at.timestamp()));
            (from < until).then_some(times)
        }
    }

    fn close(&mut self, [from, until]: [DateTime; 2], kind: DayKind, name: Option<&Reason>) {
        let last_year = self.last_year();
        let dates =
            std::iter::successors(Some(from.date().max(self.today)), |day| day.tomorrow().ok());
        for day in dates.take_while(|day| *day <= until.date() && day.year() <= last_year) {
            let opens = if day == from.date() { minute_of(from) } else { 0 };
            let ends_early = day == until.date() && minute_of(until) < DAY_MINUTES - 1;
            let closes = if ends_early { minute_of(until) } else { DAY_MINUTES };
            let (Ok(part), Ok(date)) = (Opening::new(opens, closes), day.to_string().parse())
            else {
                continue;
            };

            // An observance neither names nor lengthens a holiday of the same date.
            self.count += 1;
            let new = Closure { date, reason: name.cloned(), part: Added(Some(part)) };
            let (first_kind, closure) = self.by_date.entry(date).or_insert((kind, new.clone()));
            if kind > *first_kind {
                continue;
            }
            if kind < *first_kind {
                (*first_kind, *closure) = (kind, new);
            }

            // Events of one kind close the date from the first's start to the last's end.
            let joined = closure.part.and_then(|old| {
                Opening::new(old.opens_minute().min(opens), old.closes_minute().max(closes)).ok()
            });
            closure.part = Added(joined.filter(|part| !part.is_whole_day()));
        }
    }
}

fn minute_of(at: DateTime) -> u16 {
    u16::from(at.hour().unsigned_abs()) * 60 + u16::from(at.minute().unsigned_abs())
}
