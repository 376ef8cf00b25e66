//! The observances of an iCalendar time zone: its clock changes, as yearly rules if it has those.
//!
//! Outlook reads one `STANDARD` and one `DAYLIGHT` observance with their rules (MS-OXCICAL), so a
//! list of single changes would leave it an hour off for half of the year.

use jiff::{
    Timestamp,
    civil::{Date, DateTime},
    tz::{Offset, TimeZone},
};

/// How many changes of the clocks must follow the yearly rules: those of twelve years, in which
/// every date falls on every weekday.
const CHECKED_CHANGES: usize = 24;
/// The year in which yearly rules begin.
const FIRST_YEAR: i16 = 1970;
const DAY_NAMES: [&str; 7] = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"];

/// A change of the clocks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Observance {
    pub(super) is_daylight: bool,
    /// By the clocks before the change.
    pub(super) starts: DateTime,
    pub(super) before: Offset,
    pub(super) after: Offset,
    pub(super) rule: Option<String>,
}

/// The observances that describe a zone from a time on.
pub(super) fn observances(zone: &TimeZone, from: Timestamp) -> Vec<Observance> {
    let offset = zone.to_offset(from);
    let mut changes = Vec::new();
    let mut before = offset;
    for change in zone.following(from).take(CHECKED_CHANGES) {
        let after = change.offset();
        let starts = before.to_datetime(change.timestamp());
        changes.push(Observance { is_daylight: after > before, starts, before, after, rule: None });
        before = after;
    }

    if changes.len() == CHECKED_CHANGES {
        let yearly =
            [0, 1].map(|first| yearly(&Vec::from_iter(changes.iter().skip(first).step_by(2))));
        if let [Some(one), Some(other)] = yearly {
            return vec![one, other];
        }
    }

    let starts = Date::constant(FIRST_YEAR, 1, 1).at(0, 0, 0, 0);
    let present =
        Observance { is_daylight: false, starts, before: offset, after: offset, rule: None };
    std::iter::once(present).chain(changes).collect()
}

/// The observance of changes that fall on the same weekday of the same week of a month each year.
fn yearly(changes: &[&Observance]) -> Option<Observance> {
    let first = *changes.first()?;
    let date = first.starts.date();
    let on = |year: i16, nth: i8| {
        let day = Date::new(year, date.month(), 1).ok()?.nth_weekday_of_month(nth, date.weekday());
        Some(Observance { starts: day.ok()?.to_datetime(first.starts.time()), ..first.clone() })
    };

    let fits = |nth: &i8| {
        changes
            .iter()
            .zip(date.year()..)
            .all(|(change, year)| on(year, *nth).as_ref() == Some(*change))
    };
    let nth = [-1, (date.day() + 6) / 7].into_iter().find(fits)?;
    let weekday = DAY_NAMES[usize::from(date.weekday().to_monday_zero_offset().unsigned_abs())];
    let rule = format!("FREQ=YEARLY;BYDAY={nth}{weekday};BYMONTH={}", date.month());
    Some(Observance { rule: Some(rule), ..on(FIRST_YEAR, nth)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rules(name: &str) -> Vec<Option<String>> {
        let zone = TimeZone::get(name).expect("a zone");
        let from = "2026-03-02T00:00:00Z".parse().expect("a time");
        observances(&zone, from).into_iter().map(|observance| observance.rule).collect()
    }

    #[test]
    fn a_zone_with_summer_time_has_two_yearly_rules() {
        for (name, first, second) in [
            ("Europe/Berlin", "-1SU;BYMONTH=3", "-1SU;BYMONTH=10"),
            ("America/New_York", "2SU;BYMONTH=3", "1SU;BYMONTH=11"),
            ("Australia/Sydney", "1SU;BYMONTH=4", "1SU;BYMONTH=10"),
        ] {
            let expected = [first, second].map(|rule| Some(format!("FREQ=YEARLY;BYDAY={rule}")));
            assert_eq!(rules(name), expected);
        }
    }

    #[test]
    fn any_other_zone_lists_its_changes() {
        assert_eq!(rules("Europe/Moscow"), [None]);
        assert_eq!(rules("Asia/Jerusalem"), vec![None; 1 + CHECKED_CHANGES]);
    }
}
