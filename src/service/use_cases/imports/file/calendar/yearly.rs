//! The dates of a yearly rule, as calendars of holidays write them.
//!
//! A booking's series cannot be yearly or endless, so [`super::repetitions`] refuses these. The
//! `rrule` crate bounds its work only by a count of loops, which a file can multiply by its events.

use jiff::civil::Date;

use super::{repetitions::weekday, unsupported};
use crate::use_cases::imports::file::RowProblem;

/// The most years that are gone through to follow a `COUNT`.
const MAX_YEARS: i16 = 100;
/// The most values of one part of a rule.
const MAX_VALUES: usize = 31;

#[derive(Default)]
struct YearlyRule {
    interval: Option<i16>,
    count: Option<usize>,
    until: Option<Date>,
    months: Vec<i8>,
    /// A negative day counts from the end of the month, as do the next two.
    days: Vec<i8>,
    /// Days from Monday, each with its number in the month; 0 stands for all of them.
    weekdays: Vec<(i8, u8)>,
    positions: Vec<i8>,
}

fn list<T>(values: &str, parse: impl Fn(&str) -> Option<T>) -> Option<Vec<T>> {
    let values: Vec<T> = values.split(',').map(parse).collect::<Option<_>>()?;
    (values.len() <= MAX_VALUES).then_some(values)
}

/// Whether `number` names the item at `position` of `length`, from 1 or from the end.
fn names(number: i8, position: i8, length: i8) -> bool {
    number == position || number == position - length - 1
}

impl YearlyRule {
    fn parse(rule: &str) -> Option<Self> {
        let number = |text: &str| text.parse::<i8>().ok();
        let numbered_weekday = |text: &str| {
            let (position, name) = text.split_at_checked(text.len().checked_sub(2)?)?;
            Some((if position.is_empty() { 0 } else { number(position)? }, weekday(name)?))
        };

        let mut parsed = Self::default();
        for part in rule.split(';').map(str::trim).filter(|part| !part.is_empty()) {
            match part.split_once('=')? {
                ("FREQ" | "WKST", _) => {}
                ("INTERVAL", years) => {
                    parsed.interval = Some(years.parse().ok().filter(|years| *years > 0)?);
                }
                ("COUNT", count) => parsed.count = Some(count.parse().ok()?),
                ("UNTIL", at) => parsed.until = Some(at.get(..8)?.parse().ok()?),
                ("BYMONTH", months) => {
                    parsed.months =
                        list(months, |text| number(text).filter(|n| (1..=12).contains(n)))?;
                }
                ("BYMONTHDAY", days) => parsed.days = list(days, number)?,
                ("BYDAY", days) => parsed.weekdays = list(days, numbered_weekday)?,
                ("BYSETPOS", positions) => parsed.positions = list(positions, number)?,
                _ => return None,
            }
        }

        // Without a month, a weekday would be counted through the whole year.
        (parsed.weekdays.is_empty() || !parsed.months.is_empty()).then_some(parsed)
    }

    fn falls_on(&self, date: Date, start: Date) -> bool {
        if self.days.is_empty() && self.weekdays.is_empty() {
            return date.day() == start.day();
        }

        let length = date.days_in_month();
        let week = (date.day() - 1) / 7 + 1;
        let weeks = week + (length - date.day()) / 7;
        let is_weekday = |(number, day): &(i8, u8)| {
            date.weekday().to_monday_zero_offset().unsigned_abs() == *day
                && (*number == 0 || names(*number, week, weeks))
        };
        (self.days.is_empty() || self.days.iter().any(|day| names(*day, date.day(), length)))
            && (self.weekdays.is_empty() || self.weekdays.iter().any(is_weekday))
    }

    fn dates_in(&self, year: i16, start: Date) -> Vec<Date> {
        // Some publishers leave out the month of a rule that names a day, and mean the start's.
        let has_month = |month: &i8| {
            self.months.contains(month) || (self.months.is_empty() && *month == start.month())
        };
        let days_of = |month| (1..=31).filter_map(move |day| Date::new(year, month, day).ok());
        let days = (1..=12).filter(has_month).flat_map(days_of);
        let dates: Vec<Date> = days.filter(|date| self.falls_on(*date, start)).collect();
        if self.positions.is_empty() {
            return dates;
        }

        let at = |position: &i8| {
            let distance = usize::from(position.unsigned_abs());
            let index =
                if *position > 0 { distance - 1 } else { dates.len().checked_sub(distance)? };
            dates.get(index).copied()
        };
        let mut chosen: Vec<Date> = self.positions.iter().filter_map(at).collect();
        chosen.sort_unstable();
        chosen
    }
}

/// The dates of a yearly rule in upper case, at least those of the years `first` to `last`.
pub(super) fn dates(
    rule: &str,
    start: Date,
    [first, last]: [i16; 2],
) -> Result<Vec<Date>, RowProblem> {
    let parsed = YearlyRule::parse(rule)
        .filter(|parsed| parsed.count.is_none() || last - MAX_YEARS < start.year())
        .ok_or_else(|| unsupported("the yearly rule is not understood"))?;

    // Only a count depends on the earlier years.
    let from = if parsed.count.is_some() { start.year() } else { first.max(start.year()) };
    let years =
        (from..=last).filter(|year| (year - start.year()) % parsed.interval.unwrap_or(1) == 0);
    let later = years.flat_map(|year| parsed.dates_in(year, start)).filter(|date| *date > start);
    let later = later.take_while(|date| parsed.until.is_none_or(|until| *date <= until));
    Ok([start].into_iter().chain(later).take(parsed.count.unwrap_or(usize::MAX)).collect())
}
