//! Formatting of dates and times for the reader's locale, in the space's time zone.
//!
//! This is for display only: local time becomes UTC in
//! [`mesto_service::spaces::schedule`](mesto_service::shared::schedule).

use jiff::{Span, Timestamp, civil::Date, tz::TimeZone};
use mesto_booking::{
    Instant, Interval,
    values::{DAY_MINUTES, LocalDate, MINUTE_MS, Month, TimeZoneName},
};
use mesto_service::shared::{IntervalFormat, LocalTime};
use mesto_service::use_cases::SlotEnd;

use super::{
    i18n::{FluentValue, translate_if_known},
    locale::Locale,
};

/// The dash between two times, at which no line ends.
const DASH: &str = "–\u{2060}";

impl Locale {
    /// A date with its weekday: "Tuesday, 3 March". The year is included unless it is the current
    /// one.
    pub fn date(&self, date: LocalDate) -> String {
        self.dated("date-long", date)
    }

    /// A date for where there is little room: "Tue, 3 Mar".
    pub fn short_date(&self, date: LocalDate) -> String {
        self.dated("date-short", date)
    }

    /// A date for the record, without its weekday: "3 March 2027".
    pub fn full_date(&self, date: LocalDate) -> String {
        let Some(civil) = civil(date) else {
            return date.to_string();
        };

        let id = if self.american { "date-full-american" } else { "date-full" };
        let month = self.t(&format!("month-{}", civil.month()));
        let day = FluentValue::from(date.day());
        self.t_with(id, &[("day", day), ("month", month.into()), ("year", date.year().into())])
    }

    /// The days from a day of a month until a date in it: "16–30 April".
    pub(crate) fn days_of_month(&self, first_day: u8, last: LocalDate) -> String {
        let days = match last.day() {
            day if day == first_day => day.to_string(),
            day => format!("{first_day}{DASH}{day}"),
        };

        let id = if self.american { "date-days-american" } else { "date-days" };
        let month = self.t(&format!("month-{}", Month::of(last).number() % 12 + 1));
        self.t_with(id, &[("days", days.into()), ("month", month.into())])
    }

    /// A date as people speak of it: today, tomorrow, or its weekday and date.
    pub fn near_date(&self, date: LocalDate, today: LocalDate) -> String {
        match days_between(today, date) {
            Some(0) => self.t("date-today"),
            Some(1) => self.t("date-tomorrow"),
            _ => self.date(date),
        }
    }

    /// Formats a date by the message `id`, which is `date-long` or `date-short`.
    fn dated(&self, id: &str, date: LocalDate) -> String {
        let Some(civil) = civil(date) else {
            return date.to_string();
        };

        let weekday = civil.weekday().to_monday_one_offset();
        let suffix = if id == "date-long" { "" } else { "-short" };
        let name_of = |unit: &str, number: i8| self.t(&format!("{unit}-{number}{suffix}"));
        let regional = |id: &str| format!("{id}{}", if self.american { "-american" } else { "" });
        let formatted = self.t_with(
            &regional(id),
            &[
                ("weekday", name_of("weekday", weekday).into()),
                ("day", FluentValue::from(date.day())),
                ("month", name_of("month", civil.month()).into()),
            ],
        );

        match self.this_year {
            Some(year) if year != date.year() => {
                let with = [("date", formatted.into()), ("year", date.year().into())];
                self.t_with(&regional("date-with-year"), &with)
            }
            _ => formatted,
        }
    }

    /// A local time of day.
    pub fn minute(&self, minute: u16) -> String {
        // "Friday, 12 AM" would be the start of that day.
        if self.american && minute == DAY_MINUTES {
            return self.t("midnight");
        }

        let hour = minute / 60;
        let minute = minute % 60;
        if !self.american {
            // A floor plan has several times for each desk, and padding by `format!` is slow.
            let digit = |number: u16| char::from(b'0' + (number % 10) as u8);
            let time = [digit(hour / 10), digit(hour), ':', digit(minute / 10), digit(minute)];
            return String::from_iter(time);
        }

        let (shown, half) = match hour % 24 {
            0 => (12, "time-am"),
            hour @ 1..=11 => (hour, "time-am"),
            12 => (12, "time-pm"),
            hour => (hour - 12, "time-pm"),
        };
        let half = self.t(half);
        if minute == 0 {
            format!("{shown}\u{a0}{half}")
        } else {
            format!("{shown}:{minute:02}\u{a0}{half}")
        }
    }

    /// The end of a booking that starts on `date`, with its own date if that is a later one.
    pub fn slot_end(&self, date: LocalDate, end: SlotEnd) -> String {
        let time = self.minute(end.minute);
        match plus_days(date, end.day.into()) {
            Some(date) if end.day > 0 => format!("{}, {time}", self.short_date(date)),
            _ => time,
        }
    }

    /// The local time of day of an instant.
    pub fn time(&self, at: Instant, zone: &TimeZoneName) -> String {
        self.minute(LocalTime::of(at, zone).minute)
    }

    /// An interval with its dates: "Tuesday, 3 March, 10:00–12:00". Given `today`, it may start
    /// "Today" or "Tomorrow".
    pub fn interval(
        &self,
        interval: Interval,
        zone: &TimeZoneName,
        today: Option<LocalDate>,
    ) -> String {
        let first =
            |date| today.map_or_else(|| self.date(date), |today| self.near_date(date, today));
        let format = IntervalFormat {
            first_date: Some(&first),
            date: &|date| self.date(date),
            time: &|minute| self.minute(minute),
            dash: DASH,
        };
        format.show(interval, zone)
    }

    /// An interval for where there is little room: "Tue, 3 Mar, 10:00–12:00".
    pub fn short_interval(&self, interval: Interval, zone: &TimeZoneName) -> String {
        self.short(interval, zone, true)
    }

    /// An interval on a page that names its day: "10:00–12:00". One that ends on another day has
    /// both dates.
    pub fn span(&self, interval: Interval, zone: &TimeZoneName) -> String {
        self.short(interval, zone, false)
    }

    fn short(&self, interval: Interval, zone: &TimeZoneName, always_dated: bool) -> String {
        let date: &dyn Fn(LocalDate) -> String = &|date| self.short_date(date);
        let format = IntervalFormat {
            first_date: always_dated.then_some(date),
            date,
            time: &|minute| self.minute(minute),
            dash: DASH,
        };
        format.show(interval, zone)
    }

    /// How long: "2 h", "45 min", "1 h 30 min".
    pub fn length(&self, length_ms: u64) -> String {
        let minutes = length_ms / MINUTE_MS;
        let hours = minutes / 60;
        let minutes = minutes % 60;
        let hour = self.t("length-hours");
        let minute = self.t("length-minutes");

        match (hours, minutes) {
            (0, minutes) => format!("{minutes}\u{a0}{minute}"),
            (hours, 0) => format!("{hours}\u{a0}{hour}"),
            (hours, minutes) => format!("{hours}\u{a0}{hour} {minutes}\u{a0}{minute}"),
        }
    }
}

impl Locale {
    /// Returns the city that a time zone is named after, in the reader's language if there is a
    /// translation.
    pub fn city(&self, zone: &TimeZoneName) -> String {
        let name = zone.as_str();

        // These zones have no city, and their sign is the opposite of the usual one.
        if let Some(hours) = name.strip_prefix("Etc/GMT-") {
            return format!("UTC+{hours}");
        }
        if let Some(hours) = name.strip_prefix("Etc/GMT+") {
            return format!("UTC−{hours}");
        }

        let (_, city) = name.rsplit_once('/').unwrap_or(("", name));
        let known = format!("city-{}", city.to_ascii_lowercase().replace('_', "-"));
        translate_if_known(self.language, &known).unwrap_or_else(|| city.replace('_', "\u{a0}"))
    }
}

/// The local date of an instant.
pub fn local_date(at: Instant, zone: &TimeZoneName) -> LocalDate {
    LocalTime::of(at, zone).date
}

/// Parses a local date and minute as the calendar sends them: `2026-03-03T09:00`, with or without
/// seconds.
pub fn clock_time(text: &str) -> Option<(LocalDate, u16)> {
    let (date, time) = text.split_once('T')?;
    let minute = mesto_api::spaces::wire::parse_minute(time.get(..5)?)?;
    Some((date.parse().ok()?, minute))
}

/// The year of an instant, in UTC.
pub fn year(at: Instant) -> u16 {
    let ms = i64::try_from(at.as_ms()).unwrap_or(i64::MAX);
    let stamp = Timestamp::from_millisecond(ms).unwrap_or(Timestamp::MAX);
    let date = TimeZone::UTC.to_datetime(stamp).date();
    date.year().unsigned_abs()
}

/// Adds a number of days, which may be negative. Returns `None` beyond the calendar.
pub fn plus_days(date: LocalDate, days: i32) -> Option<LocalDate> {
    let date = civil(date)?.checked_add(Span::new().try_days(days).ok()?).ok()?;
    let year = u16::try_from(date.year()).ok()?;
    LocalDate::new(year, date.month().unsigned_abs(), date.day().unsigned_abs()).ok()
}

/// How many days from one date to another.
pub fn days_between(from: LocalDate, to: LocalDate) -> Option<i32> {
    let span = civil(from)?.until(civil(to)?).ok()?;
    Some(span.get_days())
}

fn civil(date: LocalDate) -> Option<Date> {
    let year = i16::try_from(date.year()).ok()?;
    let month = i8::try_from(date.month()).ok()?;
    Date::new(year, month, i8::try_from(date.day()).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use axum::http::{HeaderMap, Uri};

    use super::*;
    use crate::shared::locale::Language;

    fn locale(tag: &str, american: bool) -> Locale {
        Locale {
            language: Language::parse(tag).expect("a language"),
            american,
            ..Locale::of(&HeaderMap::new(), &Uri::from_static("/"))
        }
    }

    fn date(text: &str) -> LocalDate {
        text.parse().expect("a date")
    }

    #[test]
    fn dates_are_written_as_the_reader_writes_them() {
        let day = date("2026-03-03");
        let today = date("2026-03-02");
        let english = locale("en", false);
        assert_eq!(english.date(day), "Tuesday, 3\u{a0}March");
        assert_eq!(english.short_date(day), "Tue, 3\u{a0}Mar");
        assert_eq!(english.near_date(day, today), "Tomorrow");
        assert_eq!(locale("en", true).date(day), "Tuesday, March\u{a0}3");
        let russian = locale("ru", false);
        assert_eq!(russian.date(day), "вторник, 3\u{a0}марта");
        assert_eq!(russian.near_date(today, today), "Сегодня");
        assert_eq!(locale("de", false).date(day), "Dienstag, 3.\u{a0}März");
        assert_eq!(locale("es", false).date(day), "martes, 3\u{a0}de marzo");
        let first = locale("fr", false).date(date("2026-03-01"));
        assert_eq!(first, "dimanche 1er\u{a0}mars");
    }

    #[test]
    fn another_year_is_shown() {
        let day = date("2025-12-19");
        let formatted = |language, american, year| {
            let locale = Locale { this_year: Some(year), ..locale(language, american) };
            locale.short_date(day)
        };
        assert_eq!(formatted("en", false, 2025), "Fri, 19\u{a0}Dec");
        assert_eq!(formatted("en", false, 2026), "Fri, 19\u{a0}Dec\u{a0}2025");
        assert_eq!(formatted("en", true, 2026), "Fri, Dec\u{a0}19,\u{a0}2025");
    }

    #[test]
    fn a_repeated_hour_shows_its_utc_offset() {
        let zone: TimeZoneName = "Europe/Berlin".parse().expect("a zone");
        // 25 October 2026, 00:00 UTC: 02:00 in summer time, for the first time.
        let from = Instant::from_ms(1_792_886_400_000);
        let span = |from: Instant| {
            let span = Interval::new(from, from.plus_ms(60 * MINUTE_MS)).expect("in order");
            locale("en", false).span(span, &zone)
        };
        assert_eq!(span(from), "02:00\u{a0}(+02)–\u{2060}02:00\u{a0}(+01)");
        assert_eq!(span(from.plus_ms(60 * MINUTE_MS)), "02:00\u{a0}(+01)–\u{2060}03:00\u{a0}(+01)");
    }

    #[test]
    fn a_day_ends_at_24_00_where_the_clock_skips_midnight() {
        let zone: TimeZoneName = "America/Santiago".parse().expect("a zone");
        // 6 September 2026, 04:00 UTC, when the clocks go from 00:00 to 01:00.
        let to = Instant::from_ms(1_788_667_200_000);
        let span = Interval::new(to.minus_ms(120 * MINUTE_MS), to).expect("in order");
        let shown = locale("en", false).short_interval(span, &zone);
        assert_eq!(shown, "Sat, 5\u{a0}Sep, 22:00–\u{2060}24:00");
    }

    #[test]
    fn times_use_the_time_zone_of_the_space() {
        let zone: TimeZoneName = "Europe/Moscow".parse().expect("a zone");
        let at = |ms| Instant::from_ms(ms);
        // 2 March 2026, 15:00 and 21:00 UTC.
        let span = Interval::new(at(1_772_463_600_000), at(1_772_485_200_000)).expect("in order");
        assert_eq!(locale("ru", false).span(span, &zone), "18:00–\u{2060}24:00");
        assert_eq!(locale("en", true).span(span, &zone), "6\u{a0}PM–\u{2060}midnight");
        assert_eq!(local_date(at(1_772_485_200_000), &zone), date("2026-03-03"));
    }

    #[test]
    fn twelve_hour_clock_has_no_hour_zero() {
        let american = locale("en", true);
        let shown = [0, 61, 720, 13 * 60 + 30].map(|minute| american.minute(minute));
        assert_eq!(shown, ["12\u{a0}AM", "1:01\u{a0}AM", "12\u{a0}PM", "1:30\u{a0}PM"]);
    }

    #[test]
    fn a_time_zone_is_called_by_its_city() {
        let city = |language, zone: &str| {
            let zone = zone.parse().expect("a zone");
            locale(language, false).city(&zone)
        };
        assert_eq!(city("en", "America/New_York"), "New\u{a0}York");
        assert_eq!(city("ru", "America/New_York"), "Нью-Йорк");
        for language in ["en", "ru"] {
            assert_eq!(city(language, "America/Argentina/Ushuaia"), "Ushuaia");
            assert_eq!(city(language, "UTC"), "UTC");
            assert_eq!(city(language, "Etc/GMT-6"), "UTC+6");
            assert_eq!(city(language, "Etc/GMT+5"), "UTC−5");
        }
    }

    #[test]
    fn days_are_counted_over_months() {
        assert_eq!(plus_days(date("2026-02-28"), 1), Some(date("2026-03-01")));
        assert_eq!(days_between(date("2026-02-28"), date("2026-03-02")), Some(2));
        assert_eq!(plus_days(date("1970-01-01"), -1), None);
    }
}
