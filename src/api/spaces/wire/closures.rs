//! The dates on which a space or zone is closed, in requests and responses.

use mesto_booking::model::MAX_CLOSURES;
use mesto_booking::values::{Closure, LocalDate};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::Fields;

/// A date on which a space or zone is closed.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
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
}

impl ClosureBody {
    pub(super) fn show(closure: &Closure) -> Self {
        Self {
            date: closure.date.to_string(),
            until: None,
            reason: closure.reason.as_ref().map(ToString::to_string),
        }
    }
}

/// Parses the closures of a space or a zone into one for each closed date, in order of date.
pub(super) fn parse_closures(
    fields: &mut Fields,
    at: &str,
    body: &[ClosureBody],
) -> Option<Vec<Closure>> {
    let mut closures = Vec::new();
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

        // One date beyond the limit is enough to refuse a range, however long it is.
        let dates = (0..)
            .map_while(|days| first.plus_days(days))
            .take_while(|date| *date <= last)
            .take(MAX_CLOSURES + 1);
        closures.extend(dates.map(|date| Closure { date, reason: reason.clone() }));

        if last < first {
            let why = "it must not be before the first date";
            fields.refuse(&format!("{at}/until"), "out_of_range", why);
            return None;
        }
        if first < last && closures.len() > MAX_CLOSURES {
            let why = format!("there can be at most {MAX_CLOSURES} closed dates in all");
            fields.refuse(&format!("{at}/until"), "out_of_range", why);
            return None;
        }
    }

    closures.sort_by_key(|closure| closure.date);
    Some(closures)
}

fn closure_date(fields: &mut Fields, at: &str, text: &str) -> Option<LocalDate> {
    let why = "a closure is a whole date, YYYY-MM-DD, with `until` for several; for a part of a \
               day, block the desks";
    text.parse().map_err(|_| fields.refuse(at, "malformed", why)).ok()
}
