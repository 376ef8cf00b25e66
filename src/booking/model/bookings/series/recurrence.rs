//! Recurrence rules: every N days, weeks or months, on given days, until a date.
//!
//! A rule gives local dates. The proposer turns those into times, which travel in the command.
//!
//! As text it is a recurrence rule of iCalendar (RFC 5545, section 3.3.10).

use crate::values::{Added, LocalDate, Month, Since};
use serde::{Deserialize, Serialize};
use std::fmt;

const DAY_NAMES: [&str; 7] = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"];

/// The unit of the interval between occurrences.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Frequency {
    /// Days.
    Daily,
    /// Weeks.
    Weekly,
    /// Months, on one day of each.
    Monthly(Since<8>, MonthDay),
}

/// The day of a month on which a series falls. A month that lacks it is left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MonthDay {
    /// 1 to 31, or [`MonthDay::LAST`].
    Date(i8),
    /// The first to fifth of the series' weekday, or [`MonthDay::LAST`].
    Weekday(i8),
}

impl MonthDay {
    pub const LAST: i8 = -1;

    /// Whether a date is at this position in its month. For [`MonthDay::Weekday`], the caller
    /// checks the weekday itself.
    pub fn is(self, date: LocalDate) -> bool {
        let is_within_last =
            |days| date.plus_days(days).is_none_or(|it| it.month() != date.month());
        match self {
            Self::Date(Self::LAST) => is_within_last(1),
            Self::Weekday(Self::LAST) => is_within_last(7),
            Self::Date(day) => day.unsigned_abs() == date.day(),
            Self::Weekday(nth) => nth.unsigned_abs() == date.day().div_ceil(7),
        }
    }

    /// The earliest and the latest day of a month that it can be.
    fn possible_days(self) -> (u32, u32) {
        match self {
            Self::Date(Self::LAST) => (28, 31),
            Self::Weekday(Self::LAST) => (22, 31),
            Self::Date(day) => (day.unsigned_abs().into(), day.unsigned_abs().into()),
            Self::Weekday(nth) => {
                let latest = 7 * u32::from(nth.unsigned_abs());
                (latest.saturating_sub(6), latest)
            }
        }
    }
}

/// A non-empty set of weekdays, with one bit for each, from Monday in bit 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "u8", into = "u8")]
pub struct Weekdays(u8);

/// The error for a set of weekdays that is empty, or has a number above 6.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("name at least one weekday")]
pub struct NoWeekday;

impl Weekdays {
    /// All seven days.
    pub const ALL: Weekdays = Weekdays(0x7f);

    /// Makes a set from day numbers, 0 for Monday to 6 for Sunday.
    ///
    /// # Errors
    /// Fails if there are no days, or a number is not a weekday.
    pub fn new(days: impl IntoIterator<Item = u8>) -> Result<Weekdays, NoWeekday> {
        let mut set = 0;
        for day in days {
            set |= 1u8.checked_shl(day.into()).ok_or(NoWeekday)?;
        }
        Weekdays::try_from(set)
    }

    /// The set that has only this date's weekday.
    pub fn of(date: LocalDate) -> Weekdays {
        Weekdays(1 << date.weekday())
    }

    pub const fn contains(self, day: u8) -> bool {
        day < 7 && self.0 & (1 << day) != 0
    }

    pub fn iter(self) -> impl Iterator<Item = u8> {
        (0..7).filter(move |day| self.contains(*day))
    }
}

impl TryFrom<u8> for Weekdays {
    type Error = NoWeekday;

    fn try_from(set: u8) -> Result<Weekdays, NoWeekday> {
        if set == 0 || set > Weekdays::ALL.0 { Err(NoWeekday) } else { Ok(Weekdays(set)) }
    }
}

impl From<Weekdays> for u8 {
    fn from(days: Weekdays) -> u8 {
        days.0
    }
}

/// The recurrence of a series. Its end is always a date, however the request expressed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recurrence {
    pub frequency: Frequency,
    /// How many days, weeks or months lie between two repetitions.
    pub interval: u8,
    /// The weekdays on which it occurs.
    pub weekdays: Weekdays,
    /// The local date of the last occurrence, or [`LocalDate::LAST`] if there is none.
    pub until: LocalDate,
    /// The day on which its weeks begin, if that is not Monday and makes a difference.
    pub week_start: Added<9, u8>,
}

impl Recurrence {
    /// Whether it gives a date, if it counts from `first`. Its end is not looked at.
    pub fn falls_on(&self, first: LocalDate, date: LocalDate) -> bool {
        if date < first {
            return false;
        }

        let month = |date: LocalDate| u32::from(date.year()) * 12 + u32::from(date.month());
        let is_on_weekday = self.weekdays.contains(date.weekday());
        let (steps, is_its_day) = match self.frequency {
            Frequency::Daily => (date.days_since_epoch() - first.days_since_epoch(), is_on_weekday),
            Frequency::Weekly => (self.week_of(date) - self.week_of(first), is_on_weekday),
            Frequency::Monthly(_, day @ MonthDay::Date(_)) => {
                (month(date) - month(first), day.is(date))
            }
            Frequency::Monthly(_, day) => {
                (month(date) - month(first), is_on_weekday && day.is(date))
            }
        };
        is_its_day && steps.is_multiple_of(self.interval.into())
    }

    /// The next day after `date` that it may give, if it counts from `first`. The days, weeks or
    /// months between two repetitions are passed in one step.
    pub(crate) fn next_candidate(&self, first: LocalDate, date: LocalDate) -> Option<LocalDate> {
        let next = date.plus_days(1)?.max(first);
        let to_repetition =
            |steps: u32| steps.next_multiple_of(self.interval.max(1).into()) - steps;

        match self.frequency {
            Frequency::Daily => {
                next.plus_days(to_repetition(next.days_since_epoch() - first.days_since_epoch()))
            }
            Frequency::Weekly => {
                let weekday = u32::from(next.weekday());
                let into_week = (weekday + 7 - u32::from(self.week_start.unwrap_or(0) % 7)) % 7;
                let weeks = to_repetition(self.week_of(next) - self.week_of(first));
                let to_week = (7 * weeks).saturating_sub(into_week);

                let reached = (weekday + to_week) % 7;
                let to_weekdays =
                    self.weekdays.iter().map(|day| (u32::from(day) + 7 - reached) % 7);
                next.plus_days(to_week + to_weekdays.min()?)
            }
            Frequency::Monthly(_, day) => {
                let (earliest, latest) = day.possible_days();
                let month = Month::of(next).number() + u32::from(u32::from(next.day()) > latest);
                let month = month + to_repetition(month - Month::of(first).number());
                let first_of_month = Month::from_number(month).dates().next()?;
                Some(first_of_month.plus_days(earliest.saturating_sub(1))?.max(next))
            }
        }
    }

    /// The number of a date's week, by the day on which this rule's weeks begin.
    pub fn week_of(&self, date: LocalDate) -> u32 {
        // Day 0 is a Thursday, so the Monday ten days before it begins week 0.
        (date.days_since_epoch() + 10 - u32::from(self.week_start.unwrap_or(0) % 7)) / 7
    }
}

/// Writes the RRULE, with `UNTIL` as a local date. The alternate form (`{:#}`) omits `UNTIL`.
impl fmt::Display for Recurrence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.frequency {
            Frequency::Daily => "FREQ=DAILY",
            Frequency::Weekly => "FREQ=WEEKLY",
            Frequency::Monthly(..) => "FREQ=MONTHLY",
        })?;
        if self.interval != 1 {
            write!(f, ";INTERVAL={}", self.interval)?;
        }
        let names = self.weekdays.iter().map(|day| DAY_NAMES[usize::from(day)]);
        let names = names.collect::<Vec<_>>().join(",");
        match self.frequency {
            Frequency::Monthly(_, MonthDay::Date(day)) => write!(f, ";BYMONTHDAY={day}")?,
            Frequency::Monthly(_, MonthDay::Weekday(nth)) => write!(f, ";BYDAY={nth}{names}")?,
            Frequency::Daily if self.weekdays == Weekdays::ALL => {}
            Frequency::Daily | Frequency::Weekly => write!(f, ";BYDAY={names}")?,
        }
        if let Some(name) = self.week_start.and_then(|it| DAY_NAMES.get(usize::from(it))) {
            write!(f, ";WKST={name}")?;
        }
        if f.alternate() || self.until == LocalDate::LAST {
            return Ok(());
        }
        let (year, month, day) = (self.until.year(), self.until.month(), self.until.day());
        write!(f, ";UNTIL={year:04}{month:02}{day:02}")
    }
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]
mod tests {
    use super::*;

    #[test]
    fn a_rule_is_shown_as_icalendar_writes_it() {
        let rule = |frequency, interval, days: &[u8]| Recurrence {
            frequency,
            interval,
            weekdays: Weekdays::new(days.iter().copied()).unwrap(),
            until: "2026-03-31".parse().unwrap(),
            week_start: Added(None),
        };
        for (rule, text) in [
            (rule(Frequency::Daily, 1, &[0, 1, 2, 3, 4, 5, 6]), "FREQ=DAILY;UNTIL=20260331"),
            (
                rule(Frequency::Daily, 3, &[4, 0]),
                "FREQ=DAILY;INTERVAL=3;BYDAY=MO,FR;UNTIL=20260331",
            ),
            (rule(Frequency::Weekly, 1, &[3]), "FREQ=WEEKLY;BYDAY=TH;UNTIL=20260331"),
        ] {
            assert_eq!(rule.to_string(), text);
        }
    }

    #[test]
    fn weekday_set_is_never_empty() {
        for days in [&[][..], &[7], &[0, 200]] {
            assert_eq!(Weekdays::new(days.iter().copied()), Err(NoWeekday));
        }
        assert_eq!(Weekdays::new(0..7), Ok(Weekdays::ALL));
    }
}
