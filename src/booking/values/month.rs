//! Calendar months, by which allowances, statements and statistics count.

use super::calendar::LocalDate;
use super::instant::Instant;
use super::meter;
use serde::{Deserialize, Serialize};
use std::{fmt, str::FromStr};

/// A month of a local calendar, counted from January 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Month(u32);

/// There is no such month, or it isn't written `YYYY-MM`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not a month")]
pub struct MonthError;

impl Month {
    /// January 1970.
    pub const FIRST: Month = Month(0);
    /// It comes after every month of the calendar.
    pub const LAST: Month = Month(u32::MAX);

    /// The month in which a date lies.
    pub fn of(date: LocalDate) -> Month {
        Month(u32::from(date.year() - 1970) * 12 + u32::from(date.month()) - 1)
    }

    /// The month in which a moment lies in UTC.
    pub fn in_utc_at(moment: Instant) -> Month {
        LocalDate::from_days(moment.day().number()).map_or(Month::LAST, Month::of)
    }

    /// Months since January 1970.
    pub const fn number(self) -> u32 {
        self.0
    }

    /// The month with this number.
    pub const fn from_number(number: u32) -> Month {
        Month(number)
    }

    pub const fn next(self) -> Month {
        Month(self.0.saturating_add(1))
    }

    pub fn previous(self) -> Option<Month> {
        self.0.checked_sub(1).map(Month)
    }

    /// This month and the later ones, with `last` as the last.
    pub fn up_to(self, last: Month) -> impl Iterator<Item = Month> {
        (self.0..=last.0).map(Month).inspect(|_| meter::count(1))
    }

    /// Its dates, in order.
    pub fn dates(self) -> impl Iterator<Item = LocalDate> {
        let year = u16::try_from(1970 + self.0 / 12).unwrap_or(u16::MAX);
        let month = u8::try_from(self.0 % 12 + 1).expect("a month is 1 to 12");
        (1..=31).filter_map(move |day| LocalDate::new(year, month, day).ok())
    }
}

impl fmt::Display for Month {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}", 1970 + self.0 / 12, self.0 % 12 + 1)
    }
}

impl FromStr for Month {
    type Err = MonthError;

    fn from_str(text: &str) -> Result<Month, MonthError> {
        let date: LocalDate = format!("{text}-01").parse().map_err(|_| MonthError)?;
        Ok(Month::of(date))
    }
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]
mod tests {
    use super::*;

    #[test]
    fn months_are_counted_and_written() {
        for (text, number, days) in
            [("1970-01", 0, 31), ("2024-02", 649, 29), ("9999-12", 96_359, 31)]
        {
            let month: Month = text.parse().unwrap();
            assert_eq!((month.number(), month.to_string()), (number, text.to_owned()));
            assert_eq!(month.dates().count(), days);
            assert!(month.dates().all(|date| Month::of(date) == month));
        }
        for bad in ["", "2024", "2024-13", "2024-1", "1969-12", "2024-01-01"] {
            assert_eq!(bad.parse::<Month>(), Err(MonthError), "{bad}");
        }
    }
}
