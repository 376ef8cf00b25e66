//! The fields that plans, teams, passes and desks share: first and last days, and codes.

use mesto_booking::values::{Change, LocalDate};
use mesto_service::shared::{Typed, text};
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

    /// Parses a change of a text. A blank text is refused.
    pub fn text_change<T: Typed>(&mut self, pointer: &str, given: Change<&String>) -> Change<T> {
        given.and_then(|typed| self.text(pointer, typed))
    }

    /// Parses a change of a text, such as a code. A blank text clears the field, as `null` does.
    pub fn optional_text_change<T: Typed>(
        &mut self,
        pointer: &str,
        given: Change<&String>,
    ) -> Change<T> {
        let given = given.and_then(|typed| (!text::clean(typed).is_empty()).then_some(typed));
        self.text_change(pointer, given)
    }
}

/// The text of an optional value, for a response.
pub(crate) fn text_of(value: Option<impl ToString>) -> Option<String> {
    value.map(|value| value.to_string())
}
