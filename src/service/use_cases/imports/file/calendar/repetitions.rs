//! The dates on which a recurring event of a calendar falls.

use jiff::{Span, Timestamp, civil::Date, tz::TimeZone};
use mesto_booking::values::LocalDate;

use super::{problem, unsupported, when::EventTime};
use crate::use_cases::bookings::series::recurrence::MAX_SPAN_DAYS;
use crate::use_cases::imports::file::RowProblem;
use crate::use_cases::{Ends, Pattern, RuleError};

const WEEKDAYS: [&str; 7] = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"];

/// The days from Monday to the weekday with this name.
pub(super) fn weekday(name: &str) -> Option<u8> {
    (0..).zip(WEEKDAYS).find(|(_, known)| *known == name).map(|(days, _)| days)
}

/// Parses an `RRULE`, and says whether its `UNTIL` is a local time.
///
/// Such an `UNTIL` is marked as UTC for the parser, so the caller must read it back in UTC.
fn parse_rule(rule: &str) -> Result<(Pattern, bool), RowProblem> {
    let rule = rule.to_ascii_uppercase();
    let mut is_until_local = false;
    let mut parts = Vec::new();
    for part in rule.split(';').filter(|part| !part.is_empty()) {
        match part.split_once('=') {
            Some(("UNTIL", at)) if at.contains('T') && !at.ends_with('Z') => {
                is_until_local = true;
                parts.push(format!("{part}Z"));
            }
            _ => parts.push(part.to_owned()),
        }
    }

    let pattern = parts.join(";").parse::<Pattern>().map_err(|error| match error {
        RuleError::Endless => unsupported("it has no last date"),
        RuleError::Unsupported => unsupported("only daily, weekly and monthly rules are supported, with INTERVAL, BYDAY, BYMONTHDAY, WKST, and COUNT or UNTIL"),
        other => unsupported(&other.to_string()),
    })?;
    Ok((pattern, is_until_local))
}

/// The dates of a rule, which must end within [`MAX_SPAN_DAYS`]: importing only a part of a series
/// would hide the rest.
pub(super) fn repetitions(rule: &str, start: &EventTime) -> Result<Vec<Date>, RowProblem> {
    let (pattern, is_until_local) = parse_rule(rule)?;

    let first = start.local.date();
    let local = LocalDate::new(
        first.year().unsigned_abs(),
        first.month().unsigned_abs(),
        first.day().unsigned_abs(),
    )
    .map_err(|_| problem("invalid_date", "the event starts before 1970"))?;
    let civil = |date: LocalDate| {
        let after = i64::from(date.days_since_epoch()) - i64::from(local.days_since_epoch());
        first.checked_add(Span::new().try_days(after).ok()?).ok()
    };

    let mut dates: Vec<Date> = pattern.dates(local).into_iter().filter_map(civil).collect();
    // The start is always the first repetition, even on a weekday that the rule leaves out.
    if dates.first() != Some(&first) {
        dates.insert(0, first);
    }

    let last = match pattern.ends() {
        Ends::Count(count) => dates.get((count as usize).saturating_sub(1)).copied(),
        Ends::On(date) => civil(date),
        Ends::Never => None,
        Ends::At(at) => {
            let at =
                i64::try_from(at.as_ms()).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok());
            let zone = match &start.zone {
                Some(zone) if !is_until_local => zone.clone(),
                _ => TimeZone::UTC,
            };
            at.map(|at| zone.to_datetime(at)).and_then(|until| {
                // On its last day, the rule may end before the event's time of day.
                if until.time() < start.local.time() {
                    until.date().yesterday().ok()
                } else {
                    Some(until.date())
                }
            })
        }
    };

    let limit = first.saturating_add(Span::new().days(i64::from(MAX_SPAN_DAYS)));
    let too_long = || unsupported(&format!("it goes on for more than {MAX_SPAN_DAYS} days"));
    let last = last.filter(|last| *last <= limit).ok_or_else(too_long)?;
    dates.retain(|date| *date <= last.max(first));
    Ok(dates)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_day_of_the_week_does_not_move_a_monthly_rule() {
        let start = EventTime {
            local: jiff::civil::date(2026, 3, 10).at(9, 0, 0, 0),
            zone: None,
            is_date: false,
        };
        for (day, second) in [("BYMONTHDAY=10", "2026-04-10"), ("BYDAY=2TU", "2026-04-14")] {
            let dates = repetitions(&format!("FREQ=MONTHLY;WKST=SU;{day};COUNT=2"), &start)
                .expect("a supported rule");
            assert_eq!(
                Vec::from_iter(dates.iter().map(ToString::to_string)),
                ["2026-03-10", second]
            );
        }
    }
}
