//! Recurrence rules of a series: the supported subset of RRULE (RFC 5545, section 3.3.10).
//!
//! The `rrule` library parses a rule, and this module limits what it may say.
//!
//! | `FREQ` | with |
//! |---|---|
//! | `DAILY`, `WEEKLY` | `BYDAY` without numbers, `WKST` |
//! | `MONTHLY` | one `BYMONTHDAY`, or one `BYDAY` with a number or a `BYSETPOS` |
//!
//! Each takes `INTERVAL`, and `COUNT` or `UNTIL` as a date or in UTC. A first date that matches none
//! of the weekdays is skipped.

use std::str::FromStr;

use chrono::{DateTime, Weekday};
use mesto_booking::Instant;
use mesto_booking::model::{Frequency, MonthDay, Recurrence, Weekdays};
use mesto_booking::values::{Added, LocalDate, Since};
use rrule::{NWeekday, RRule, Tz, Unvalidated};

/// The most days, weeks or months from one time to the next.
pub const MAX_INTERVAL: u8 = 52;
/// How many days after the first date a rule may reach, unless it rolls on: as far as any space takes bookings.
pub const MAX_SPAN_DAYS: u32 = 366;

/// In a [`MonthDay`] of a pattern: the day that the first date has.
pub const AS_FIRST_DATE: i8 = 0;

/// The longest rule that is read.
const MAX_RULE_BYTES: usize = 200;

const DAY_SECONDS: i64 = 86_400;

/// The text is not a rule, or not a supported one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RuleError {
    /// Zero, or more than [`MAX_INTERVAL`].
    #[error("an interval is 1 to {MAX_INTERVAL}")]
    Interval,
    /// Longer than any rule that is understood.
    #[error("a rule has at most {MAX_RULE_BYTES} bytes")]
    TooLong,
    /// No rule of iCalendar.
    #[error("a rule is written like FREQ=WEEKLY;BYDAY=MO,WE;UNTIL=20261231")]
    Malformed,
    /// The rule uses a feature that a series does not support.
    #[error(
        "of RRULE, FREQ=DAILY and WEEKLY with BYDAY without numbers, FREQ=MONTHLY with one BYMONTHDAY or one BYDAY such as 2TU or -1FR, INTERVAL, WKST, and COUNT or UNTIL (a date, or in UTC) are understood"
    )]
    Unsupported,
    /// Neither `COUNT` nor `UNTIL`, or both.
    #[error(
        "a rule ends by COUNT or by UNTIL, and by one of them only; with `rolling` it needs neither"
    )]
    Endless,
}

/// How a pattern ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ends {
    /// After this many occurrences.
    Count(u32),
    /// On this local date at the latest.
    On(LocalDate),
    /// With the last occurrence that starts at or before this time.
    At(Instant),
    /// It has no end, which only a rolling series may.
    Never,
}

/// A recurrence pattern, as requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pattern {
    frequency: Frequency,
    interval: u8,
    weekdays: Option<Weekdays>,
    ends: Ends,
    week_start: Weekday,
}

impl From<Recurrence> for Pattern {
    fn from(rule: Recurrence) -> Self {
        let is_by_date = matches!(rule.frequency, Frequency::Monthly(_, MonthDay::Date(_)));
        Pattern {
            frequency: rule.frequency,
            interval: rule.interval,
            weekdays: (!is_by_date).then_some(rule.weekdays),
            ends: Ends::On(rule.until),
            week_start: rule.week_start.and_then(|it| it.try_into().ok()).unwrap_or(Weekday::Mon),
        }
    }
}

impl Pattern {
    /// Every `interval` days or weeks, on these weekdays: where none are given, on every day, or on that of the first date.
    ///
    /// # Errors
    /// [`RuleError::Interval`].
    pub fn new(
        frequency: Frequency,
        interval: u8,
        weekdays: Option<Weekdays>,
        ends: Ends,
    ) -> Result<Pattern, RuleError> {
        if !(1..=MAX_INTERVAL).contains(&interval) {
            return Err(RuleError::Interval);
        }
        Ok(Pattern { frequency, interval, weekdays, ends, week_start: Weekday::Mon })
    }

    pub const fn ends(self) -> Ends {
        self.ends
    }

    /// Returns the recurrence to store for a series with these first and last dates.
    pub fn between(self, first: LocalDate, last: LocalDate) -> Recurrence {
        let own = match self.frequency {
            Frequency::Daily => Weekdays::ALL,
            Frequency::Weekly | Frequency::Monthly(..) => Weekdays::of(first),
        };
        Recurrence {
            frequency: self.frequency_from(first),
            interval: self.interval,
            weekdays: self.weekdays.unwrap_or(own),
            until: last,
            week_start: Added(
                Some(self.week_start as u8).filter(|it| {
                    *it != 0 && self.frequency == Frequency::Weekly && self.interval > 1
                }),
            ),
        }
    }

    /// The frequency, with the day of the month that the first date gives it. A fifth weekday is taken to mean the last.
    fn frequency_from(self, first: LocalDate) -> Frequency {
        let (date, nth) = (first.day().cast_signed(), first.day().div_ceil(7).cast_signed());
        let day = match self.frequency {
            Frequency::Monthly(_, MonthDay::Date(AS_FIRST_DATE)) => MonthDay::Date(date),
            Frequency::Monthly(_, MonthDay::Weekday(AS_FIRST_DATE)) => {
                MonthDay::Weekday(if nth == 5 { MonthDay::LAST } else { nth })
            }
            frequency => return frequency,
        };
        Frequency::Monthly(Since, day)
    }

    /// The local dates on which it falls from the first on, in order and without regard to how it
    /// ends: none after [`MAX_SPAN_DAYS`].
    pub fn dates(self, first: LocalDate) -> Vec<LocalDate> {
        self.dates_within(first, MAX_SPAN_DAYS).collect()
    }

    /// As [`Self::dates`], for this many days after the first.
    pub fn dates_within(self, first: LocalDate, days: u32) -> impl Iterator<Item = LocalDate> {
        let rule = self.between(first, LocalDate::LAST);
        let span = first.onwards().zip(0..=days).map(|(date, _)| date);
        span.filter(move |date| rule.falls_on(first, *date))
    }
}

/// An RRULE, without the name of the property.
impl FromStr for Pattern {
    type Err = RuleError;

    fn from_str(text: &str) -> Result<Pattern, RuleError> {
        let pattern = Pattern::parse_with_open_end(text)?;
        if pattern.ends == Ends::Never { Err(RuleError::Endless) } else { Ok(pattern) }
    }
}

impl Pattern {
    /// Parses an RRULE that need not have an end.
    ///
    /// # Errors
    /// The text is no rule, or not a supported one.
    pub fn parse_with_open_end(text: &str) -> Result<Pattern, RuleError> {
        if text.len() > MAX_RULE_BYTES {
            return Err(RuleError::TooLong);
        }
        // The library panics at weekdays that are not ASCII, and would take names of properties and lines.
        if !text.is_ascii() || text.contains([':', '\n', '\r']) {
            return Err(RuleError::Malformed);
        }
        let mut ends_with_date = false;
        let parts = text.to_ascii_uppercase();
        let parts = parts.split(';').map(|part| match part.split_once('=') {
            // The library reads a date as midnight in the machine's time zone, where that midnight may not exist.
            Some(("UNTIL", date)) if date.len() == 8 => {
                ends_with_date = true;
                Ok(format!("{part}T000000Z"))
            }
            // The library parses any text before a weekday as a number, and a missing number as zero.
            Some(("BYDAY" | "BYWEEKDAY", days)) if !days.split(',').all(is_weekday) => {
                Err(RuleError::Unsupported)
            }
            _ => Ok(part.to_owned()),
        });
        let parts = parts.collect::<Result<Vec<String>, RuleError>>()?;
        let rule = parts.join(";").parse::<RRule<Unvalidated>>();
        let rule = rule.map_err(|_| RuleError::Malformed)?;
        let ends = match (rule.get_count(), rule.get_until()) {
            (Some(count), None) => Ends::Count(count),
            (None, Some(until)) => ends_at(until, ends_with_date)?,
            (None, None) => Ends::Never,
            (Some(_), Some(_)) => return Err(RuleError::Endless),
        };
        let interval = u8::try_from(rule.get_interval()).map_err(|_| RuleError::Interval)?;
        let (frequency, weekdays) = match rule.get_freq() {
            _ if says_more(&rule) => return Err(RuleError::Unsupported),
            rrule::Frequency::Monthly => monthly(&rule)?,
            _ => (frequency(&rule)?, weekdays(&rule)?),
        };
        let week_start = rule.get_week_start();
        Ok(Pattern { week_start, ..Pattern::new(frequency, interval, weekdays, ends)? })
    }
}

/// The Fluent message that words a rule, in the pages and in emails, and its variable `day`: the
/// date or the week in the month, or 0 for the last.
pub fn rule_message(rule: &Recurrence) -> (&'static str, i8) {
    match rule.frequency {
        Frequency::Weekly => ("series-weekly", 0),
        Frequency::Daily if rule.weekdays == Weekdays::ALL => ("series-daily", 0),
        Frequency::Daily => ("series-daily-on", 0),
        Frequency::Monthly(_, MonthDay::Date(day)) => ("series-monthly", day.max(0)),
        Frequency::Monthly(_, MonthDay::Weekday(nth)) => ("series-monthly-on", nth.max(0)),
    }
}

/// Whether a text has the form of `MO`, `2MO`, `+2MO` or `-1MO`.
fn is_weekday(text: &str) -> bool {
    let number = text.len().checked_sub(2).map(|end| &text[..end]);
    number.is_some_and(|it| it.is_empty() || it.parse::<i8>().is_ok_and(|it| it != 0))
}

/// Whether a rule has a part that no series supports.
fn says_more(rule: &RRule<Unvalidated>) -> bool {
    [
        rule.get_by_month().is_empty(),
        rule.get_by_year_day().is_empty(),
        rule.get_by_week_no().is_empty(),
        rule.get_by_hour().is_empty(),
        rule.get_by_minute().is_empty(),
        rule.get_by_second().is_empty(),
    ]
    .contains(&false)
}

fn frequency(rule: &RRule<Unvalidated>) -> Result<Frequency, RuleError> {
    match (rule.get_freq(), rule.get_by_month_day(), rule.get_by_set_pos()) {
        (rrule::Frequency::Daily, [], []) => Ok(Frequency::Daily),
        (rrule::Frequency::Weekly, [], []) => Ok(Frequency::Weekly),
        _ => Err(RuleError::Unsupported),
    }
}

fn monthly(rule: &RRule<Unvalidated>) -> Result<(Frequency, Option<Weekdays>), RuleError> {
    let weekday = |nth: i32, day: &Weekday| match i8::try_from(nth) {
        Ok(nth @ (MonthDay::LAST | 1..=5)) => {
            Ok((MonthDay::Weekday(nth), Weekdays::new([*day as u8]).ok()))
        }
        _ => Err(RuleError::Unsupported),
    };
    let (day, weekdays) =
        match (rule.get_by_month_day(), rule.get_by_weekday(), rule.get_by_set_pos()) {
            ([], [], []) => (MonthDay::Date(AS_FIRST_DATE), None),
            ([day @ (MonthDay::LAST | 1..=31)], [], []) => (MonthDay::Date(*day), None),
            ([], [NWeekday::Nth(nth, day)], []) => weekday((*nth).into(), day)?,
            // Outlook's form.
            ([], [NWeekday::Every(day)], [nth]) => weekday(*nth, day)?,
            _ => return Err(RuleError::Unsupported),
        };
    Ok((Frequency::Monthly(Since, day), weekdays))
}

fn weekdays(rule: &RRule<Unvalidated>) -> Result<Option<Weekdays>, RuleError> {
    let number = |day: &NWeekday| match day {
        NWeekday::Every(day) => Ok(*day as u8),
        NWeekday::Nth(..) => Err(RuleError::Unsupported),
    };
    let days = rule.get_by_weekday().iter().map(number);
    let days = days.collect::<Result<Vec<u8>, RuleError>>()?;
    Ok(Weekdays::new(days).ok())
}

fn ends_at(until: &DateTime<Tz>, is_date: bool) -> Result<Ends, RuleError> {
    let ms = u64::try_from(until.timestamp_millis());
    let at = ms.ok().filter(|_| !until.timezone().is_local());
    let at = Instant::from_ms(at.ok_or(RuleError::Unsupported)?);
    if !is_date {
        return Ok(Ends::At(at));
    }
    let epoch = LocalDate::new(1970, 1, 1).map_err(|_| RuleError::Unsupported)?;
    let days = u32::try_from(until.timestamp() / DAY_SECONDS);
    let date = days.ok().and_then(|days| epoch.plus_days(days));
    Ok(Ends::On(date.ok_or(RuleError::Unsupported)?))
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn date(text: &str) -> LocalDate {
        text.parse().unwrap()
    }

    fn dates(rule: &str, first: &str) -> Vec<String> {
        let pattern: Pattern = rule.parse().unwrap();
        let dates = pattern.dates(date(first)).into_iter();
        dates.map(|date| date.to_string()).collect()
    }

    #[test]
    fn rule_length_is_within_the_documented_limit() {
        let rule = |digits: usize| format!("FREQ=DAILY;COUNT={:0digits$}", 3).parse::<Pattern>();
        assert!(rule(183).is_ok());
        assert_eq!(rule(184).err(), Some(RuleError::TooLong));
    }

    #[test]
    fn a_rule_falls_on_its_dates() {
        // 2 March 2026 is a Monday.
        for (rule, first, expected) in [
            ("FREQ=DAILY;COUNT=3", "2026-02-27", ["2026-02-27", "2026-02-28", "2026-03-01"]),
            (
                "FREQ=DAILY;INTERVAL=10;COUNT=3",
                "2026-02-27",
                ["2026-02-27", "2026-03-09", "2026-03-19"],
            ),
            (
                "FREQ=DAILY;BYDAY=MO,TU,WE,TH,FR;COUNT=3",
                "2026-02-27",
                ["2026-02-27", "2026-03-02", "2026-03-03"],
            ),
            ("FREQ=WEEKLY;COUNT=3", "2026-03-05", ["2026-03-05", "2026-03-12", "2026-03-19"]),
            (
                "FREQ=WEEKLY;BYDAY=FR,MO;COUNT=3",
                "2026-03-05",
                ["2026-03-06", "2026-03-09", "2026-03-13"],
            ),
            ("FREQ=MONTHLY;COUNT=3", "2026-01-31", ["2026-01-31", "2026-03-31", "2026-05-31"]),
            (
                "FREQ=MONTHLY;BYMONTHDAY=-1;COUNT=3",
                "2026-01-05",
                ["2026-01-31", "2026-02-28", "2026-03-31"],
            ),
            (
                "FREQ=MONTHLY;BYDAY=2TU;INTERVAL=2;COUNT=3",
                "2026-11-05",
                ["2026-11-10", "2027-01-12", "2027-03-09"],
            ),
            (
                "FREQ=MONTHLY;BYDAY=FR;BYSETPOS=-1;COUNT=3",
                "2026-03-05",
                ["2026-03-27", "2026-04-24", "2026-05-29"],
            ),
            (
                "freq=weekly;interval=2;wkst=MO;byday=MO,SU;count=3",
                "2026-03-05",
                ["2026-03-08", "2026-03-16", "2026-03-22"],
            ),
        ] {
            assert_eq!(dates(rule, first)[..3], expected, "{rule}");
        }
        // Each of them is a Monday.
        let never = dates("FREQ=DAILY;INTERVAL=14;BYDAY=TU;COUNT=1", "2026-03-02");
        assert!(never.is_empty());
        let year = dates("FREQ=DAILY;UNTIL=99991231", "2026-03-02");
        assert_eq!((year.len(), year[366].as_str()), (367, "2027-03-03"));
        assert_eq!(dates("FREQ=DAILY;COUNT=9", "9999-12-30").len(), 2);
    }

    #[test]
    fn a_rule_ends_by_a_count_a_date_or_a_moment() {
        let ends = |text: &str| text.parse::<Pattern>().map(Pattern::ends);
        assert_eq!(ends("FREQ=DAILY;COUNT=12"), Ok(Ends::Count(12)));
        assert_eq!(ends("UNTIL=20260331;FREQ=DAILY"), Ok(Ends::On(date("2026-03-31"))));
        assert_eq!(
            ends("FREQ=DAILY;UNTIL=19700102T010203Z"),
            Ok(Ends::At(Instant::from_ms((24 * 3_600 + 3_600 + 120 + 3) * 1_000)))
        );
        assert_eq!(ends("FREQ=DAILY"), Err(RuleError::Endless));
        assert_eq!(ends("FREQ=DAILY;COUNT=1;UNTIL=20260331"), Err(RuleError::Endless));
    }

    #[test]
    fn unsupported_rule_is_refused() {
        use RuleError::{Interval, Malformed, Unsupported};
        for (text, error) in [
            ("", Malformed),
            ("FREQ", Malformed),
            ("COUNT=1", Malformed),
            ("FREQ=DAILY;FREQ=DAILY;COUNT=1", Malformed),
            ("FREQ=DAILY;COUNT=-1", Malformed),
            ("FREQ=DAILY;COUNT=many", Malformed),
            ("FREQ=DAILY;PER=DAY;COUNT=1", Malformed),
            ("RRULE:FREQ=DAILY;COUNT=1", Malformed),
            ("FREQ=DAILY;COUNT=1\nCOUNT=2", Malformed),
            ("FREQ=YEARLY;COUNT=1", Unsupported),
            ("FREQ=MONTHLY;BYDAY=MO;COUNT=1", Unsupported),
            ("FREQ=MONTHLY;BYDAY=0MO;COUNT=1", Unsupported),
            ("FREQ=MONTHLY;BYDAY=-2MO;COUNT=1", Unsupported),
            ("FREQ=MONTHLY;BYMONTHDAY=1,15;COUNT=1", Unsupported),
            ("FREQ=WEEKLY;BYDAY=1MO;COUNT=1", Unsupported),
            ("FREQ=WEEKLY;BYDAY=;COUNT=1", Unsupported),
            ("FREQ=WEEKLY;BYDAY=XX;COUNT=1", Malformed),
            ("FREQ=WEEKLY;BYDAY=M\u{e9};COUNT=1", Malformed),
            ("FREQ=WEEKLY;BYMONTH=1;COUNT=1", Unsupported),
            ("FREQ=DAILY;BYHOUR=9;COUNT=1", Unsupported),
            ("FREQ=WEEKLY;UNTIL=20260231", Malformed),
            ("FREQ=WEEKLY;UNTIL=20260331T010203", Unsupported),
            ("FREQ=WEEKLY;UNTIL=20260331T240000Z", Malformed),
            ("FREQ=WEEKLY;UNTIL=19691231T000000Z", Unsupported),
            ("FREQ=DAILY;INTERVAL=0;COUNT=1", Interval),
            ("FREQ=DAILY;INTERVAL=53;COUNT=1", Interval),
            ("FREQ=DAILY;INTERVAL=1000;COUNT=1", Interval),
        ] {
            assert_eq!(text.parse::<Pattern>(), Err(error), "{text}");
        }
    }

    #[test]
    fn a_series_is_stored_with_the_weekdays_that_it_has() {
        let (first, last) = (date("2026-03-05"), date("2026-03-31"));
        for (rule, stored) in [
            ("FREQ=DAILY;COUNT=2", "FREQ=DAILY;UNTIL=20260331"),
            ("FREQ=MONTHLY;COUNT=2", "FREQ=MONTHLY;BYMONTHDAY=5;UNTIL=20260331"),
            ("FREQ=MONTHLY;BYDAY=-1FR;COUNT=2", "FREQ=MONTHLY;BYDAY=-1FR;UNTIL=20260331"),
            ("FREQ=WEEKLY;COUNT=2", "FREQ=WEEKLY;BYDAY=TH;UNTIL=20260331"),
            (
                "BYDAY=SU,MO,SU;FREQ=WEEKLY;COUNT=9;INTERVAL=2",
                "FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,SU;UNTIL=20260331",
            ),
        ] {
            let pattern: Pattern = rule.parse().unwrap();
            assert_eq!(pattern.between(first, last).to_string(), stored);
        }
    }

    proptest! {
        #[test]
        fn no_text_makes_the_library_panic(
            text in "\\PC{0,40}",
            parts in prop::collection::vec("(FREQ|UNTIL|COUNT|INTERVAL|BYDAY|WKST|BYSETPOS|BYMONTHDAY)=[-+0-9A-Z,é]{0,16}", 0..6),
        ) {
            let _ = text.parse::<Pattern>();
            let weekly = format!("FREQ=WEEKLY;COUNT=3;{}", parts.join(";"));
            for rule in [parts.join(";"), weekly] {
                if let Ok(pattern) = rule.parse::<Pattern>() {
                    let days = pattern.dates(date("2026-03-05"));
                    prop_assert!(days.is_sorted() && days.len() <= 367);
                }
            }
        }
    }
}
