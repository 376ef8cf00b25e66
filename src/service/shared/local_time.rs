//! Formatting of intervals in a space's local time: the one rule for all pages and emails.

use jiff::{
    Timestamp,
    tz::{Offset, TimeZone},
};
use mesto_booking::{
    Instant, Interval,
    values::{DAY_MINUTES, LocalDate, TimeZoneName},
};

/// The local date and time of an instant.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LocalTime {
    pub date: LocalDate,
    /// Minutes after midnight; 1440 at the end of the date.
    pub minute: u16,
    offset: Offset,
    /// Whether the clocks show this time twice, because they go back.
    is_repeated: bool,
}

/// The moment at which the clocks of a zone show a time such as `09:30` on a date.
pub fn instant_at(date: LocalDate, time: &str, zone: &TimeZoneName) -> Option<Instant> {
    let civil: jiff::civil::DateTime = format!("{date}T{time:0>5}").parse().ok()?;
    let ms = civil.in_tz(zone.as_str()).ok()?.timestamp().as_millisecond();
    Some(Instant::from_ms(ms.try_into().ok()?))
}

impl LocalTime {
    /// The local time of an instant. A local date before 1970 becomes 1 January 1970.
    pub fn of(at: Instant, zone: &TimeZoneName) -> Self {
        Self::in_zone(at, &look_up(zone))
    }

    fn in_zone(at: Instant, zone: &TimeZone) -> Self {
        let ms = i64::try_from(at.as_ms()).unwrap_or(i64::MAX);
        let stamp = Timestamp::from_millisecond(ms).unwrap_or(Timestamp::MAX);
        let offset = zone.to_offset(stamp);
        let local = offset.to_datetime(stamp);

        let [month, day, hour, minute] =
            [local.month(), local.day(), local.hour(), local.minute()].map(i8::unsigned_abs);
        let date = LocalDate::new(local.year().unsigned_abs(), month, day)
            .or_else(|_| LocalDate::new(1970, 1, 1));

        Self {
            date: date.expect("the calendar has a first day"),
            minute: u16::from(hour) * 60 + u16::from(minute),
            offset,
            is_repeated: zone.to_ambiguous_timestamp(local).is_ambiguous(),
        }
    }

    /// Returns the local time of an end. The end of a day is 24:00, even if the clock skips the
    /// next midnight.
    pub fn of_end(at: Instant, zone: &TimeZoneName) -> Self {
        Self::end_in_zone(at, &look_up(zone))
    }

    fn end_in_zone(at: Instant, zone: &TimeZone) -> Self {
        let before = Self::in_zone(at.minus_ms(1), zone);
        let end = Self::in_zone(at, zone);
        if before.date < end.date { Self { minute: DAY_MINUTES, ..before } } else { end }
    }
}

fn look_up(zone: &TimeZoneName) -> TimeZone {
    TimeZone::get(zone.as_str()).unwrap_or(TimeZone::UTC)
}

/// How a reader writes the parts of an interval.
pub struct IntervalFormat<'a> {
    /// The date of the start. `None` where the context gives the day: it is then shown only if the
    /// interval ends on another.
    pub first_date: Option<&'a dyn Fn(LocalDate) -> String>,
    /// Any other date.
    pub date: &'a dyn Fn(LocalDate) -> String,
    /// A time of day, from minutes after midnight.
    pub time: &'a dyn Fn(u16) -> String,
    /// The separator between two times of one day.
    pub dash: &'a str,
}

impl IntervalFormat<'_> {
    /// `3 March, 10:00–12:00`, or `3 March, 22:00 – 4 March, 02:00`. If the clocks change in
    /// between, or show one of the times twice, each time has its UTC offset.
    pub fn show(&self, interval: Interval, zone: &TimeZoneName) -> String {
        let zone = look_up(zone);
        let from = LocalTime::in_zone(interval.starts(), &zone);
        let to = LocalTime::end_in_zone(interval.ends(), &zone);

        let [starts, ends] = [from, to].map(|at| {
            let time = (self.time)(at.minute);
            if from.offset == to.offset && !from.is_repeated && !to.is_repeated {
                time
            } else {
                format!("{time}\u{a0}({})", at.offset)
            }
        });

        if from.date != to.date {
            let first = self.first_date.unwrap_or(self.date)(from.date);
            return format!("{first}, {starts} – {}, {ends}", (self.date)(to.date));
        }

        let times = [&starts, self.dash, &ends].concat();
        match self.first_date {
            Some(date) => format!("{}, {times}", date(from.date)),
            None => times,
        }
    }
}
