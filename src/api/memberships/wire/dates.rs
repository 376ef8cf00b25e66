//! The fields that plans, teams, passes and desks share: first and last days.

use mesto_booking::values::{Change, LocalDate};
use mesto_service::use_cases::RequestedDates;

use crate::wire::Fields;

impl Fields {
    /// Parses the fields `{prefix}from` and `{prefix}until`.
    pub fn dates(
        &mut self,
        prefix: &str,
        from: Option<&String>,
        until: Change<&String>,
    ) -> RequestedDates {
        RequestedDates {
            from: from.and_then(|text| self.parse(&format!("/{prefix}from"), text.trim())),
            until: self.date_change(&format!("/{prefix}until"), until),
        }
    }

    pub fn date_change(&mut self, pointer: &str, given: Change<&String>) -> Change<LocalDate> {
        given.and_then(|text| self.parse(pointer, text.trim()))
    }
}

/// The text of an optional value, for a response.
pub(crate) fn text_of(value: Option<impl ToString>) -> Option<String> {
    value.map(|value| value.to_string())
}
