//! The dates on which a space or zone is closed, in requests and responses.

use std::iter::successors;

use mesto_booking::model::MAX_CLOSURES;
use mesto_booking::model::spaces::rules::make_room;
use mesto_booking::values::format::NEWEST;
use mesto_booking::values::{Added, Closure, DAY_MINUTES, HOUR_MS, Instant, LocalDate, Opening};
use mesto_service::Service;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::hours::{parse_minute, show_minute};
use crate::wire::Fields;

/// A date on which a space or zone is closed.
#[derive(Debug, Clone, Default, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ClosureBody {
    /// The local date.
    #[schema(example = "2026-01-01", format = Date)]
    pub date: String,
    /// The last date, if the closure lasts several days. Responses list each date by itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "2026-01-08", format = Date)]
    pub until: Option<String>,
    /// The reason that is shown to users.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 40)]
    pub reason: Option<String>,
    /// For a half day: the local time from which it is closed. Without it, that is the start of the day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "13:00")]
    pub closed_from: Option<String>,
    /// For a half day: the local time until which it is closed. Without it, that is the end of the day.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "24:00")]
    pub closed_until: Option<String>,
}

impl ClosureBody {
    pub fn show(closure: &Closure) -> Self {
        Self {
            date: closure.date.to_string(),
            until: None,
            reason: closure.reason.as_ref().map(ToString::to_string),
            closed_from: closure.part.map(|part| show_minute(part.opens_minute())),
            closed_until: closure.part.map(|part| show_minute(part.closes_minute())),
        }
    }

    /// The part of each date that is closed, which may be all of it.
    fn part(&self, fields: &mut Fields, at: &str) -> Option<Opening> {
        let from = self.closed_from.as_deref().map_or(Some(0), parse_minute);
        let until = self.closed_until.as_deref().map_or(Some(DAY_MINUTES), parse_minute);
        let part = from.zip(until).and_then(|(from, until)| Opening::new(from, until).ok());
        if part.is_none() {
            let field =
                if from.is_some() && self.closed_until.is_some() { "until" } else { "from" };
            let why = "write the times as HH:MM, with closed_from before closed_until";
            fields.refuse(&format!("{at}/closed_{field}"), "malformed", why);
        }
        part
    }
}

/// Today's date in the time zones that are furthest behind. An earlier one is past everywhere.
pub fn earliest_today(service: &Service) -> LocalDate {
    let now = Instant::from_ms(service.now_ms()).minus_ms(12 * HOUR_MS);
    LocalDate::from_days(now.day().number()).unwrap_or(LocalDate::LAST)
}

/// Parses the closures of a space or a zone into one for each closed date, in order of date. Those
/// before `today` count towards no limit.
pub(super) fn parse_closures(
    fields: &mut Fields,
    at: &str,
    body: &[ClosureBody],
    today: LocalDate,
) -> Option<Vec<Closure>> {
    let max = MAX_CLOSURES.at(NEWEST);

    let mut closures = Vec::new();
    let mut upcoming = 0;
    for (number, closure) in body.iter().enumerate() {
        let at = format!("{at}/{number}");
        let first = closure_date(fields, &format!("{at}/date"), &closure.date);
        let last = match &closure.until {
            Some(until) => closure_date(fields, &format!("{at}/until"), until),
            None => first,
        };
        let reason = match &closure.reason {
            Some(reason) => Some(fields.text(&format!("{at}/reason"), reason)?),
            None => None,
        };
        let first = first?;
        let last = last?;

        let part = closure.part(fields, &at)?;
        let part = Added((!part.is_whole_day()).then_some(part));

        // However long a range is, no more of its past dates are kept than fit, and one date beyond
        // the limit is enough to refuse it.
        let past = successors(last.min(today).previous(), |date| date.previous()).take(max);
        let kept_from = past.take_while(|date| *date >= first).last().unwrap_or(first);
        let dates = kept_from.onwards().take_while(|date| *date <= last).take(2 * max + 1);
        for date in dates {
            upcoming += usize::from(date >= today);
            closures.push(Closure { date, reason: reason.clone(), part });
        }

        if last < first {
            let why = "it must not be before the first date";
            fields.refuse(&format!("{at}/until"), "out_of_range", why);
            return None;
        }
        if first < last && upcoming > max {
            let why = format!("there can be at most {max} closed dates that are not past");
            fields.refuse(&format!("{at}/until"), "out_of_range", why);
            return None;
        }
    }

    closures.sort_by_key(|closure| closure.date);
    make_room(&mut closures, today);
    Some(closures)
}

fn closure_date(fields: &mut Fields, at: &str, text: &str) -> Option<LocalDate> {
    let why = "a closure is a whole date, YYYY-MM-DD, with `until` for several; for a part of a \
               day, add `closed_from` or `closed_until`, or block the desks";
    text.parse().map_err(|_| fields.refuse(at, "malformed", why)).ok()
}
