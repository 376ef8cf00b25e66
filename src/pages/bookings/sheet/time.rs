//! The time that a sheet's form or link names.
//!
//! The sheet's own fields hold times on the clock, so they mean the same on whichever date is
//! chosen. Links and shorter forms name instants, and the calendar names local dates with times.

use std::{collections::BTreeSet, fmt, str::FromStr};

use mesto_api::spaces::wire::parse_minute;
use mesto_booking::{
    Instant,
    values::{DAY_MINUTES, DeskId, HOUR_MS, LocalDate, MINUTE_MS, TimeZoneName},
};
use mesto_service::shared::LocalTime;
use mesto_service::shared::schedule::at_clock;

use super::{Sheet, change::DRAGGED};
use crate::{
    shared::{date_bar, dates, links, locale::Locale},
    spaces::DayParams,
};

/// A dragged booking of this length or more keeps its times on the clock, and a shorter one keeps
/// its length.
const LONG_MS: u64 = 12 * HOUR_MS;
/// The calendar ends with the year 9999.
const MAX_YEAR: u16 = 9997;
/// The amounts by which clocks go back, the shortest first.
const CLOCK_CHANGES_MS: [u64; 3] = [30 * MINUTE_MS, HOUR_MS, 2 * HOUR_MS];

/// A time on the clock, counted from the sheet's date. A field holds it as `09:30`, as `06:00+1` on
/// the next day, and as `02:30b` the second time that the clocks show it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ClockTime {
    minute: u16,
    days_later: u8,
    is_second: bool,
}

impl ClockTime {
    pub(super) fn of_start(at: Instant, zone: &TimeZoneName) -> Self {
        let local = LocalTime::of(at, zone);
        Self::of(at, local, local.date, zone)
    }

    /// The end of a booking that starts on `date`. Midnight is 24:00 of the day that it ends.
    pub(super) fn of_end(at: Instant, date: LocalDate, zone: &TimeZoneName) -> Self {
        Self::of(at, LocalTime::of_end(at, zone), date, zone)
    }

    fn of(at: Instant, local: LocalTime, date: LocalDate, zone: &TimeZoneName) -> Self {
        let first = at_clock(zone, local.date, local.minute).unwrap_or(at);
        let days = dates::days_between(date, local.date);
        Self {
            minute: local.minute,
            days_later: days.and_then(|days| u8::try_from(days).ok()).unwrap_or(0),
            is_second: at.ms_since(first) >= CLOCK_CHANGES_MS[0],
        }
    }

    /// The instant on a date. A time that is shown only once on that date is that one.
    pub(super) fn on(self, date: LocalDate, zone: &TimeZoneName) -> Option<Instant> {
        let first = at_clock(zone, dates::plus_days(date, self.days_later.into())?, self.minute)?;
        if !self.is_second {
            return Some(first);
        }

        let mut later = CLOCK_CHANGES_MS.into_iter().map(|change_ms| first.plus_ms(change_ms));
        let second = later.find(|at| LocalTime::of(*at, zone).minute == self.minute % DAY_MINUTES);
        second.or(Some(first))
    }

    /// The text of its option in a sheet for `date`.
    pub(super) fn label(self, locale: &Locale, date: LocalDate) -> String {
        let mut text = locale.minute(self.minute);
        if self.is_second {
            text = locale.t_with("sheet-second-time", &[("time", text.into())]);
        }

        match dates::plus_days(date, self.days_later.into()) {
            Some(later) if self.days_later > 0 => format!("{}, {text}", locale.short_date(later)),
            _ => text,
        }
    }
}

impl fmt::Display for ClockTime {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:02}:{:02}", self.minute / 60, self.minute % 60)?;
        if self.days_later > 0 {
            write!(formatter, "+{}", self.days_later)?;
        }
        formatter.write_str(if self.is_second { "b" } else { "" })
    }
}

impl FromStr for ClockTime {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let without_mark = text.strip_suffix('b');
        let is_second = without_mark.is_some();
        let text = without_mark.unwrap_or(text);

        // A plus that was not escaped in a query arrives as a space.
        let (time, days) = text.split_once(['+', ' ']).unwrap_or((text, "0"));
        let minute = parse_minute(time).ok_or(())?;
        Ok(Self { minute, days_later: days.parse().map_err(|_| ())?, is_second })
    }
}

/// The ends of a time, as far as they are named.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct NamedTime {
    pub(super) start: Option<Instant>,
    pub(super) end: Option<Instant>,
}

impl Sheet<'_> {
    /// The form's date, unless the calendar would end before a series from it does.
    pub(super) fn typed_date(&self) -> Option<LocalDate> {
        date_bar::date_in(&|name| self.form.text(name)).filter(|date| date.year() <= MAX_YEAR)
    }

    /// Whether the date field holds something that is not a date of the calendar.
    pub(super) fn has_bad_date(&self) -> bool {
        self.typed_date().is_none() && self.form.optional("date").is_some()
    }

    /// The start and the end that the form names. If it has a date, that decides the day, also of
    /// instants.
    pub(super) fn typed_time(&self, zone: &TimeZoneName) -> NamedTime {
        if let Some(time) = self.calendar_time(zone) {
            return time;
        }

        let instant = |name| links::instant_in_query(&self.form.text(name));
        let named_start = instant("starts_at");
        let date = self.typed_date().or(named_start.map(|at| dates::local_date(at, zone)));
        let on_date = |name| {
            if let Ok(time) = self.form.text(name).parse::<ClockTime>() {
                return time.on(date?, zone);
            }
            let at = instant(name)?;
            date_bar::moved_to(date?, zone, named_start.unwrap_or(at.minus_ms(1)), at)
        };
        NamedTime { start: on_date("starts_at"), end: on_date("ends_at") }
    }

    /// The time of a click or a drag on the calendar, which knows only the space's clock.
    fn calendar_time(&self, zone: &TimeZoneName) -> Option<NamedTime> {
        let local = |name| {
            let (date, minute) = dates::clock_time(&self.form.text(name))?;
            at_clock(zone, date, minute)
        };
        let start = local("local_start")?;
        let end = local("local_end");
        let (Some(old), true) = (self.old_booking(), self.form.has(DRAGGED)) else {
            return Some(NamedTime { start: Some(start), end });
        };

        // Where the clocks change, a time on the clock names no moment, or two.
        let clock = |at| (dates::local_date(at, zone), LocalTime::of(at, zone).minute);
        let stays = clock(start) == clock(old.interval.starts());
        let start = if stays { old.charged().starts() } else { start };

        let length_ms = old.charged().length_ms();
        let keeps_length = self.form.text(DRAGGED) == "move" && (stays || length_ms < LONG_MS);
        let end = if keeps_length { Some(start.plus_ms(length_ms)) } else { end };
        Some(NamedTime { start: Some(start), end })
    }

    /// The desk and the time of an address of the former timeline, which names each slot as
    /// `c=DESK.START`. The end lies within the last slot.
    pub(super) fn timeline_cells(&self) -> Option<(DeskId, NamedTime)> {
        let cells = self.form.all("c").iter().filter_map(|cell| {
            let (desk, at) = cell.split_once('.')?;
            Some((desk.parse::<DeskId>().ok()?, links::instant_in_query(at)?))
        });
        let cells = BTreeSet::from_iter(cells);

        let (desk, first) = *cells.first()?;
        let (_, last) = cells.iter().rfind(|(own, _)| *own == desk)?;
        Some((desk, NamedTime { start: Some(first), end: Some(last.plus_ms(1)) }))
    }

    /// The time of an address that names it as the floor plan's does.
    pub(super) fn time_of_plan(&self) -> Option<DayParams> {
        let names = ["date", "from", "to", "end_day", "all_day"];
        let query = links::with_given("", names.map(|name| (name, self.form.text(name))));
        let params = DayParams::parse(query.trim_start_matches('?'));
        (params.from.is_some() || params.all_day).then_some(params)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_half_hour_around_a_clock_change_survives_its_field() {
        for (zone, date) in [
            ("Europe/Berlin", "2026-10-24"),
            ("Europe/Berlin", "2026-03-28"),
            ("America/Havana", "2026-10-31"),
            ("America/Santiago", "2026-09-05"),
            ("Australia/Lord_Howe", "2026-04-04"),
        ] {
            let zone: TimeZoneName = zone.parse().expect("a zone");
            let date: LocalDate = date.parse().expect("a date");
            let noon = at_clock(&zone, date, 12 * 60).expect("noon");

            for step in 0..60 {
                let at = noon.plus_ms(step * 30 * MINUTE_MS);
                let read = |time: ClockTime| time.to_string().parse::<ClockTime>().expect("a time");

                let end = read(ClockTime::of_end(at, date, &zone));
                assert_eq!(end.on(date, &zone), Some(at), "{zone} {end}");
                let start = read(ClockTime::of_start(at, &zone));
                assert_eq!(
                    start.on(dates::local_date(at, &zone), &zone),
                    Some(at),
                    "{zone} {start}"
                );
            }
        }
    }
}
