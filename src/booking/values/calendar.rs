//! Local dates, weekdays and opening hours, as plain numbers.
//!
//! They are stored and compared, never turned into UTC here: that needs time-zone data, and two
//! replicas could hold two versions of it.

use super::meter;
use crate::values::{Added, DAY_MS, Instant, Interval, MINUTE_MS, Reason};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// Minutes in a local day without a time change.
pub const DAY_MINUTES: u16 = 1440;
/// The most opening intervals in one weekday.
pub const MAX_OPENINGS_PER_DAY: usize = 4;
/// The number of 1 January 1970, in days since 1 March of the year 0.
const EPOCH_DAY_NUMBER: u32 = 719_468;

/// A date of the Gregorian calendar in some local time, years 1970 to 9999.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "(u16, u8, u8)", into = "(u16, u8, u8)")]
pub struct LocalDate {
    year: u16,
    month: u8,
    day: u8,
}

/// There is no such date, or it isn't written `YYYY-MM-DD`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("must be a date from 1970 on, written YYYY-MM-DD, such as 2027-05-03")]
pub struct DateError;

impl LocalDate {
    /// The last day of the calendar. As the end of a period, it stands for "no end".
    pub const LAST: LocalDate = LocalDate { year: 9999, month: 12, day: 31 };

    /// This date and all after it.
    pub fn onwards(self) -> impl Iterator<Item = LocalDate> {
        std::iter::successors(Some(self), |date| date.plus_days(1))
    }

    /// Makes a date from its parts.
    ///
    /// # Errors
    /// The calendar has no such date, or the year is outside 1970 to 9999.
    pub fn new(year: u16, month: u8, day: u8) -> Result<LocalDate, DateError> {
        // Every walk through local dates makes each of them here.
        meter::count(1);

        let is_leap =
            year.is_multiple_of(4) && (!year.is_multiple_of(100) || year.is_multiple_of(400));
        let days = match month {
            1 | 3 | 5 | 7 | 8 | 10 | 12 => 31,
            4 | 6 | 9 | 11 => 30,
            2 if is_leap => 29,
            2 => 28,
            _ => 0,
        };

        if (1970..=9999).contains(&year) && (1..=days).contains(&day) {
            Ok(LocalDate { year, month, day })
        } else {
            Err(DateError)
        }
    }

    /// The year, 1970 to 9999.
    pub const fn year(self) -> u16 {
        self.year
    }

    /// The month, 1 to 12.
    pub const fn month(self) -> u8 {
        self.month
    }

    /// The day of the month, from 1.
    pub const fn day(self) -> u8 {
        self.day
    }

    /// Days since 1 January 1970.
    pub fn days_since_epoch(self) -> u32 {
        // Years begin in March here, so that the day which a leap year adds is a year's last.
        let month = u32::from(self.month);
        let year = u32::from(self.year) - u32::from(month < 3);
        let months_since_march = (month + 9) % 12;

        // From March on, the lengths of the months repeat every five months, which have 153 days.
        let day_of_year = (153 * months_since_march + 2) / 5 + u32::from(self.day) - 1;
        let leap_days = year / 4 - year / 100 + year / 400;
        365 * year + leap_days + day_of_year - EPOCH_DAY_NUMBER
    }

    /// Returns the date `days` days later, if it is before the year 10000.
    pub fn plus_days(self, days: u32) -> Option<LocalDate> {
        if days == 0 {
            return Some(self);
        }

        // The inverse of `days_since_epoch`. The calendar repeats in eras of 400 years, or 146,097
        // days.
        let number = self.days_since_epoch().checked_add(days)?.checked_add(EPOCH_DAY_NUMBER)?;
        let era = number / 146_097;
        let day_of_era = number % 146_097;
        let leap_days = day_of_era / 1_460 - day_of_era / 36_524 + day_of_era / 146_096;
        let year_of_era = (day_of_era - leap_days) / 365;

        // These years begin in March, so January and February belong to the next calendar year.
        let day_of_year = day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
        let months_since_march = (5 * day_of_year + 2) / 153;
        let day = day_of_year - (153 * months_since_march + 2) / 5 + 1;
        let month =
            if months_since_march < 10 { months_since_march + 3 } else { months_since_march - 9 };
        let year = era * 400 + year_of_era + u32::from(month < 3);

        let narrow = |part: u32| u8::try_from(part).ok();
        LocalDate::new(u16::try_from(year).ok()?, narrow(month)?, narrow(day)?).ok()
    }

    /// The date before; `None` for the first of the calendar.
    pub fn previous(self) -> Option<LocalDate> {
        LocalDate::from_days(self.days_since_epoch().checked_sub(1)?)
    }

    /// The date with this [number](Self::days_since_epoch).
    pub fn from_days(days: u32) -> Option<LocalDate> {
        LocalDate::new(1970, 1, 1).ok()?.plus_days(days)
    }

    /// The day of the week: 0 is Monday, 6 is Sunday.
    pub fn weekday(self) -> u8 {
        // 1 January 1970 was a Thursday.
        let days = self.days_since_epoch() + 3;
        u8::try_from(days % 7).expect("a remainder of seven")
    }
}

/// A moment in a space's local time, to the minute. Two moments may have the same local time when
/// the clocks go back, so it is for counting by date, weekday and hour, never for telling one
/// moment from another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "StoredStart", into = "StoredStart")]
pub struct LocalStart {
    pub date: LocalDate,
    /// Minutes since midnight by that clock, under [`DAY_MINUTES`].
    pub minute: u16,
    /// Set if a change of the clocks moves a midnight within the booking that starts here.
    pub clock_change: Added<8, ClockChange>,
}

/// A local day that does not have 24 hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClockChange {
    /// Its number among the days of a booking, from 0.
    pub day: u8,
    /// How much later it ends than it would without the change.
    pub minutes: i16,
}

type StoredStart = (LocalDate, u16, Added<8, ClockChange>);

impl LocalStart {
    /// The most local dates that a booking touches.
    pub const MAX_DAYS: u8 = 9;

    pub const fn new(date: LocalDate, minute: u16) -> LocalStart {
        LocalStart { date, minute, clock_change: Added(None) }
    }

    /// The instant of the `number`th midnight after this start, or the start itself for 0.
    pub fn midnight(self, starts: Instant, number: u32) -> Instant {
        // A change of the clocks moves every midnight after its day.
        let change = self.clock_change.filter(|change| u32::from(change.day) < number);
        let shift_ms =
            change.map_or(0, |change| i64::from(change.minutes)) * MINUTE_MS.cast_signed();

        let ms = (u64::from(number) * DAY_MS).saturating_sub(u64::from(self.minute) * MINUTE_MS);
        starts.plus_ms(ms.saturating_add_signed(shift_ms))
    }

    /// Splits an interval with this start at the local midnights.
    pub fn days(self, interval: Interval) -> impl Iterator<Item = (LocalDate, Interval)> {
        let midnight = move |number| self.midnight(interval.starts(), number).min(interval.ends());
        let starts = (0..u32::from(Self::MAX_DAYS)).map(move |day| (day, midnight(day)));
        let days = starts.take_while(move |(_, start)| *start < interval.ends());
        days.filter_map(move |(day, start)| {
            let part = Interval::new(start, midnight(day + 1)).ok()?;
            Some((self.date.plus_days(day)?, part))
        })
    }
}

impl TryFrom<StoredStart> for LocalStart {
    type Error = DateError;

    fn try_from((date, minute, clock_change): StoredStart) -> Result<LocalStart, DateError> {
        let is_within_a_day = |change: ClockChange| change.minutes.unsigned_abs() <= DAY_MINUTES;
        if minute < DAY_MINUTES && clock_change.is_none_or(is_within_a_day) {
            Ok(LocalStart { date, minute, clock_change })
        } else {
            Err(DateError)
        }
    }
}

impl From<LocalStart> for StoredStart {
    fn from(local: LocalStart) -> StoredStart {
        (local.date, local.minute, local.clock_change)
    }
}

impl TryFrom<(u16, u8, u8)> for LocalDate {
    type Error = DateError;

    fn try_from((year, month, day): (u16, u8, u8)) -> Result<LocalDate, DateError> {
        LocalDate::new(year, month, day)
    }
}

impl From<LocalDate> for (u16, u8, u8) {
    fn from(date: LocalDate) -> (u16, u8, u8) {
        (date.year, date.month, date.day)
    }
}

impl FromStr for LocalDate {
    type Err = DateError;

    fn from_str(text: &str) -> Result<LocalDate, DateError> {
        let is_well_formed = text.len() == 10
            && text.bytes().enumerate().all(|(at, byte)| match at {
                4 | 7 => byte == b'-',
                _ => byte.is_ascii_digit(),
            });
        if !is_well_formed {
            return Err(DateError);
        }

        let year = text[..4].parse().map_err(|_| DateError)?;
        let month = text[5..7].parse().map_err(|_| DateError)?;
        let day = text[8..].parse().map_err(|_| DateError)?;
        LocalDate::new(year, month, day)
    }
}

impl fmt::Display for LocalDate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:04}-{:02}-{:02}", self.year, self.month, self.day)
    }
}

impl fmt::Debug for LocalDate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// A date on which a space doesn't open, or opens for less than usual.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Closure {
    pub date: LocalDate,
    /// The reason shown to visitors.
    pub reason: Option<Reason>,
    /// On a half day, the part of it that is closed. It is taken from the opening hours.
    pub part: Added<12, Opening>,
}

impl Closure {
    /// Whether it closes all of this date.
    pub fn covers(&self, date: LocalDate) -> bool {
        self.date == date && self.part.is_none()
    }
}

/// A part of a local day, `[opens, closes)` in minutes after midnight; `closes` may be 1440.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "(u16, u16)", into = "(u16, u16)")]
pub struct Opening {
    opens_minute: u16,
    closes_minute: u16,
}

/// An opening ends before it starts or after midnight, or two of one day overlap.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OpeningError {
    /// It doesn't close after it opens, or closes after 24:00.
    #[error("an opening must close after it opens and by 24:00")]
    Empty,
    /// Two of one day overlap, or they aren't in order.
    #[error("openings of a day must be in order and must not overlap")]
    Overlap,
    /// More than [`MAX_OPENINGS_PER_DAY`] in a day.
    #[error("a day has at most {MAX_OPENINGS_PER_DAY} openings")]
    TooMany,
}

impl Opening {
    /// `[opens, closes)` in minutes after local midnight.
    pub fn new(opens_minute: u16, closes_minute: u16) -> Result<Opening, OpeningError> {
        if opens_minute < closes_minute && closes_minute <= DAY_MINUTES {
            Ok(Opening { opens_minute, closes_minute })
        } else {
            Err(OpeningError::Empty)
        }
    }

    pub const fn is_whole_day(self) -> bool {
        self.closes_minute - self.opens_minute == DAY_MINUTES
    }

    /// What is left of it before and after `part`.
    pub fn without(self, part: Opening) -> impl Iterator<Item = Opening> {
        let before = Opening::new(self.opens_minute, self.closes_minute.min(part.opens_minute));
        let after = Opening::new(self.opens_minute.max(part.closes_minute), self.closes_minute);
        before.into_iter().chain(after)
    }

    /// When it opens, in minutes after local midnight.
    pub const fn opens_minute(self) -> u16 {
        self.opens_minute
    }

    /// When it closes, in minutes after local midnight, at most 1440.
    pub const fn closes_minute(self) -> u16 {
        self.closes_minute
    }
}

impl TryFrom<(u16, u16)> for Opening {
    type Error = OpeningError;

    fn try_from((opens, closes): (u16, u16)) -> Result<Opening, OpeningError> {
        Opening::new(opens, closes)
    }
}

impl From<Opening> for (u16, u16) {
    fn from(opening: Opening) -> (u16, u16) {
        (opening.opens_minute, opening.closes_minute)
    }
}

/// When a space is open, by weekday. A day without openings is a day off.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "[Vec<Opening>; 7]", into = "[Vec<Opening>; 7]")]
pub struct OpeningHours([Vec<Opening>; 7]);

impl OpeningHours {
    /// The openings of each weekday, Monday first, each day's in order.
    pub fn new(days: [Vec<Opening>; 7]) -> Result<OpeningHours, OpeningError> {
        for day in &days {
            if day.len() > MAX_OPENINGS_PER_DAY {
                return Err(OpeningError::TooMany);
            }
            if day.windows(2).any(|pair| pair[0].closes_minute > pair[1].opens_minute) {
                return Err(OpeningError::Overlap);
            }
        }
        Ok(OpeningHours(days))
    }

    /// The same openings every day.
    pub fn daily(openings: &[Opening]) -> Result<OpeningHours, OpeningError> {
        OpeningHours::new(std::array::from_fn(|_| openings.to_vec()))
    }

    /// The openings of a weekday, 0 for Monday to 6 for Sunday; none for another number.
    pub fn of_weekday(&self, days_from_monday: usize) -> &[Opening] {
        self.0.get(days_from_monday).map_or(&[], Vec::as_slice)
    }
}

impl TryFrom<[Vec<Opening>; 7]> for OpeningHours {
    type Error = OpeningError;

    fn try_from(days: [Vec<Opening>; 7]) -> Result<OpeningHours, OpeningError> {
        OpeningHours::new(days)
    }
}

impl From<OpeningHours> for [Vec<Opening>; 7] {
    fn from(hours: OpeningHours) -> [Vec<Opening>; 7] {
        hours.0
    }
}

#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test that cannot go on has failed")]
mod tests {
    use super::*;
    use crate::values::codec::{decode, encode};

    #[test]
    fn days_and_weekdays_are_counted() {
        for (text, days, weekday) in [
            ("1970-01-01", 0, 3),
            ("2000-02-29", 11_016, 1),
            ("2000-03-01", 11_017, 2),
            ("2024-10-07", 20_003, 0),
            ("9999-12-31", 2_932_896, 4),
        ] {
            let date: LocalDate = text.parse().unwrap();
            assert_eq!((date.days_since_epoch(), date.weekday()), (days, weekday));
        }
    }

    #[test]
    fn invalid_local_start_does_not_decode() {
        let date: LocalDate = "2024-10-07".parse().unwrap();
        let good = LocalStart::new(date, 1439);
        assert_eq!(decode(&encode(&good)), Ok(good));
        let bad = LocalStart::new(date, 1440);
        assert!(decode::<LocalStart>(&encode(&bad)).is_err());
    }

    #[test]
    fn dates_follow_the_calendar() {
        for good in ["2024-02-29", "2000-02-29", "1970-01-01", "9999-12-31"] {
            assert_eq!(good.parse::<LocalDate>().unwrap().to_string(), good);
        }
        for bad in [
            "2023-02-29",
            "2100-02-29",
            "2024-04-31",
            "2024-13-01",
            "2024-00-01",
            "2024-01-00",
            "1969-12-31",
            "2024-1-01",
            "2024-01-1",
            "+024-01-01",
            "2024/01/01",
            "2024-01-01 ",
            "２024-01-1",
        ] {
            assert_eq!(bad.parse::<LocalDate>(), Err(DateError), "{bad}");
        }
    }

    #[test]
    fn date_exposes_its_parts_and_formats() {
        let date = LocalDate::new(2024, 10, 7).unwrap();
        assert_eq!((date.year(), date.month(), date.day()), (2024, 10, 7));
        assert_eq!(format!("{date} {date:?}"), "2024-10-07 2024-10-07");
    }

    #[test]
    fn adding_days_matches_day_numbers() {
        let first = LocalDate::new(1970, 1, 1).unwrap();
        let last = LocalDate::new(9999, 12, 31).unwrap();
        let mut date = first;
        for days in 0..=last.days_since_epoch() {
            assert_eq!(first.plus_days(days), Some(date));
            assert_eq!(date.days_since_epoch(), days);
            date = date.plus_days(1).unwrap_or(first);
        }
        assert_eq!(last.plus_days(1), None);
        assert_eq!(last.plus_days(u32::MAX), None);
        assert_eq!(LocalDate::from_days(u32::MAX), None);
    }

    #[test]
    fn week_returns_the_openings_of_each_day() {
        let mut days: [Vec<Opening>; 7] = Default::default();
        days[6] = vec![Opening::new(600, 1440).unwrap()];
        let hours = OpeningHours::new(days).unwrap();
        let sunday = hours.of_weekday(6)[0];
        assert_eq!((sunday.opens_minute(), sunday.closes_minute()), (600, 1440));
        assert!(hours.of_weekday(0).is_empty() && hours.of_weekday(7).is_empty());
    }

    #[test]
    fn openings_are_sorted_and_disjoint() {
        let opening = |from, to| Opening::new(from, to).unwrap();
        assert!(OpeningHours::daily(&[opening(0, 600), opening(600, 1440)]).is_ok());
        assert_eq!(
            OpeningHours::daily(&[opening(0, 601), opening(600, 1440)]),
            Err(OpeningError::Overlap)
        );
        let five = [0, 1, 2, 3, 4].map(|n| opening(n * 60, n * 60 + 60));
        assert_eq!(OpeningHours::daily(&five), Err(OpeningError::TooMany));
        assert_eq!(Opening::new(600, 600), Err(OpeningError::Empty));
        assert_eq!(Opening::new(600, 1441), Err(OpeningError::Empty));
    }
}
