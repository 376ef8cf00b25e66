//! The large example's time: where it is morning now, and the months that it has been in business.

use std::time::Duration;

use anyhow::Context as _;
use jiff::civil::{Date, Weekday};
use jiff::{Timestamp, ToSpan as _, ZonedDateTime};
use serde_json::{Value, json};

/// Cities around the world, of which one always has morning.
const TIME_ZONES: [&str; 12] = [
    "Europe/Berlin",
    "Europe/London",
    "Asia/Dubai",
    "Asia/Dhaka",
    "Asia/Singapore",
    "Australia/Brisbane",
    "Pacific/Auckland",
    "Pacific/Honolulu",
    "America/Los_Angeles",
    "America/Denver",
    "America/New_York",
    "America/Sao_Paulo",
];

/// From one full hour to another, in local time.
pub(super) type Hours = (i8, i8);

pub(super) const WEEKDAY_HOURS: Hours = (8, 20);
pub(super) const WEEKEND_HOURS: Hours = (9, 17);

/// The present, in the example's time zone.
pub(super) struct Calendar {
    pub(super) now: ZonedDateTime,
}

impl Calendar {
    /// Chooses a time zone where some members have come and others are still expected.
    ///
    /// Its date is that of the small example. Plans and teams hold from the latest month that has
    /// begun in any space, so a space that is still in the month before would show no used hours.
    pub(super) fn in_late_morning(now: Timestamp) -> anyhow::Result<Self> {
        let today = now.in_tz(super::TIME_ZONE)?.date();
        let zones = TIME_ZONES.iter().filter_map(|name| now.in_tz(name).ok());
        let now = zones
            .filter(|there| there.date() == today)
            .min_by_key(|there| (there.hour() - 11).abs().max(1))
            .context("no time zone is known")?;
        Ok(Self { now })
    }

    pub(super) fn today(&self) -> Date {
        self.now.date()
    }

    /// The date that is so many days from today.
    pub(super) fn day(&self, days: i32) -> Date {
        self.today().saturating_add(days.days())
    }

    /// As [`Self::day`], or the Monday after it.
    pub(super) fn working_day(&self, days: i32) -> Date {
        let date = self.day(days);
        date.series(1.day()).find(|date| !is_weekend(*date)).unwrap_or(date)
    }

    /// The first day of the month that is so many months from this one.
    pub(super) fn month(&self, months: i32) -> Date {
        self.today().first_of_month().saturating_add(months.months())
    }

    /// The first day with bookings. It leaves one month to be closed, and one that waits for it.
    /// Each booking costs an unoptimised node some milliseconds, so there are no more.
    pub(super) fn first_day(&self) -> Date {
        self.month(-2)
    }

    /// A local time as the API takes it.
    pub(super) fn instant(&self, date: Date, hour: i8) -> anyhow::Result<String> {
        let time = date.at(hour, 0, 0, 0).to_zoned_datetime(self.now.time_zone().clone())?;
        Ok(time.timestamp().to_string())
    }

    /// The body of a request that books a place.
    pub(super) fn booking(&self, place: &str, date: Date, hours: Hours) -> anyhow::Result<Value> {
        let starts_at = self.instant(date, hours.0)?;
        let ends_at = self.instant(date, hours.1)?;
        Ok(json!({ "desk": place, "starts_at": starts_at, "ends_at": ends_at }))
    }
}

/// How long it is until the next month begins in the small example, and so in the cluster.
pub(super) fn left_of_month(now: Timestamp) -> anyhow::Result<Duration> {
    let there = now.in_tz(super::TIME_ZONE)?;
    let next_month = there.last_of_month()?.tomorrow()?.start_of_day()?;
    Ok(next_month.timestamp().duration_since(now).unsigned_abs())
}

fn is_weekend(date: Date) -> bool {
    matches!(date.weekday(), Weekday::Saturday | Weekday::Sunday)
}

pub(super) fn opening_hours(date: Date) -> Hours {
    if is_weekend(date) { WEEKEND_HOURS } else { WEEKDAY_HOURS }
}

/// A date's month as the API names it, such as `2027-03`.
pub(super) fn month_of(date: Date) -> String {
    date.strftime("%Y-%m").to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_month_ends_at_midnight_in_the_small_example() {
        let now = "2027-02-28T20:59:50Z".parse().expect("an instant");
        assert_eq!(left_of_month(now).expect("a time zone"), Duration::from_secs(10));
    }

    #[test]
    fn the_example_begins_between_nine_and_two_at_any_time_of_the_year() {
        let first: Timestamp = "2027-01-01T00:59:00Z".parse().expect("an instant");
        for now in first.series(7.hours()).take(366 * 24 / 7) {
            let there = Calendar::in_late_morning(now).expect("a time zone").now;
            assert!((9..14).contains(&there.hour()), "{there}");
        }
    }
}
