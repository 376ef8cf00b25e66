//! The dates and times of a calendar's properties.

use jiff::{
    Span, Timestamp, ZonedDateTime,
    civil::{Date, DateTime, Time},
    tz::TimeZone,
};
use mesto_booking::values::DAY_MINUTES;

use super::{problem, time_zones::Zones};
use crate::use_cases::imports::file::{RowProblem, excerpt};

/// A date, a floating time, or a time in a zone.
#[derive(Clone)]
pub(super) struct EventTime {
    pub(super) local: DateTime,
    pub(super) zone: Option<TimeZone>,
    pub(super) is_date: bool,
}

impl EventTime {
    /// Parses the value of the property `name`. `zone` applies unless the value is a date, or ends
    /// in `Z`.
    pub(super) fn parse(
        name: &str,
        value: &str,
        zone: Option<&str>,
        zones: &Zones,
    ) -> Result<Self, RowProblem> {
        let value = value.trim();
        let civil = value.trim_end_matches(['Z', 'z']);
        let is_date = !civil.contains(['T', 't']);

        // The parser also accepts an offset, which it would ignore.
        let is_plain =
            civil.len() <= 19 && !civil.contains('+') && civil.rfind('-').is_none_or(|at| at < 8);
        let local = match civil.parse::<DateTime>() {
            Ok(local) if is_plain => local,
            _ => {
                let why = format!("{name} \"{}\" is not a date or time", excerpt(value, 40));
                return Err(problem("invalid_date", &why));
            }
        };

        let zone = match zone {
            _ if is_date => None,
            _ if civil.len() < value.len() => Some(TimeZone::UTC),
            Some(zone) => Some(zones.get(zone).ok_or_else(|| {
                let why = format!(
                    "the time zone \"{}\" is not known; use a name such as Europe/Berlin",
                    excerpt(zone, 60)
                );
                problem("unknown_time_zone", &why)
            })?),
            None => None,
        };
        Ok(Self { local, zone, is_date })
    }

    /// A time without a zone is taken to be in `default`, or else in UTC, where every day has 24
    /// hours.
    pub(super) fn zoned(&self, default: Option<&TimeZone>) -> Option<ZonedDateTime> {
        let zone = self.zone.as_ref().or(default).cloned();
        self.local.to_zoned_datetime(zone.unwrap_or(TimeZone::UTC)).ok()
    }

    pub(super) fn timestamp(&self) -> Option<Timestamp> {
        self.zoned(None).map(|zoned| zoned.timestamp())
    }

    pub(super) fn is_midnight(&self) -> bool {
        self.local.time() == Time::midnight()
    }

    /// The date that begins at this time somewhere, from Hawaii (-10:00) to New Zealand (+13:00).
    pub(super) fn into_date(self) -> Self {
        let date = self.local.saturating_add(Span::new().hours(13)).date();
        Self { local: date.into(), zone: None, is_date: true }
    }

    /// The same moment by the clock of another zone. A time without a zone has none.
    pub(super) fn in_zone(&self, zone: TimeZone) -> Option<Self> {
        self.zone.as_ref()?;
        Some(Self { local: zone.to_datetime(self.timestamp()?), zone: Some(zone), is_date: false })
    }

    /// How many days an event of this length lasts, if they are whole. The clocks may change during
    /// them, and some programs end them a minute early.
    pub(super) fn whole_days(&self, length: Span) -> Option<i64> {
        let start = self.zoned(None)?;
        let minutes = start.duration_until(&start.checked_add(length).ok()?).as_mins();
        let day = i64::from(DAY_MINUTES);
        let days = (minutes + day / 2) / day;
        let is_whole = days > 0 && (minutes - days * day).abs() <= 61;
        (is_whole || minutes == 0 && self.is_midnight()).then_some(days)
    }

    pub(super) fn on(&self, date: Date) -> Self {
        Self { local: date.to_datetime(self.local.time()), ..self.clone() }
    }

    /// Its date in the zone of `start`.
    pub(super) fn date_for(&self, start: &Self) -> Date {
        match (self.zoned(start.zone.as_ref()), &start.zone) {
            (Some(at), Some(zone)) => zone.to_datetime(at.timestamp()).date(),
            _ => self.local.date(),
        }
    }

    /// Returns the cells of the start and the end of an event of this length.
    pub(super) fn cells(&self, length: Span) -> Option<(String, String)> {
        let start = self.zoned(None)?;
        let end = start.checked_add(length).ok()?;
        if self.is_date && end.time() == Time::midnight() {
            // A calendar names the day after the last; a table names the last.
            let last = end.date().yesterday().ok()?.max(start.date());
            return Some((start.date().to_string(), last.to_string()));
        }
        let format = if self.zone.is_some() { "%Y-%m-%d %H:%M:%S%:z" } else { "%Y-%m-%d %H:%M:%S" };
        Some((start.strftime(format).to_string(), end.strftime(format).to_string()))
    }
}
