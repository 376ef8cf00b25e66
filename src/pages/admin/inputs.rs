//! Reading the fields of the admin forms, and pointing errors at them.

use std::{ops::RangeInclusive, str::FromStr};

use mesto_api::problem::Problem;
use mesto_booking::values::Change;
use mesto_service::shared::text;
use mesto_service::{Failure, FieldError};

use crate::shared::draft::first;
use crate::shared::{form::Form, locale::Locale};

/// Weekdays, as the fields of opening hours name them.
pub(super) const DAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// Changes a problem's field errors, where a form names or words them otherwise than the API.
pub(super) fn map_errors(problem: Problem, change: impl FnMut(&mut FieldError)) -> Problem {
    if problem.errors().is_empty() {
        return problem;
    }

    let mut errors = problem.errors().to_vec();
    errors.iter_mut().for_each(change);
    Problem::fields(errors)
}

/// The error of a list with more than `max` items. The API's error for it does not carry the limit.
pub(super) fn too_many(locale: &Locale, count: usize, max: usize) -> Option<String> {
    (count > max).then(|| locale.t_with("field-expected-items", &[("max", max.into())]))
}

/// Parses a whole number of a form, if the field is not blank. Anything that is not a number in
/// `range` adds an error to `wrong`.
pub(super) fn number<T: Copy + PartialOrd + FromStr + Into<u64>>(
    form: &Form,
    name: &str,
    range: RangeInclusive<T>,
    wrong: &mut Vec<FieldError>,
) -> Option<T> {
    match text::parse_number(&form.optional(name)?, range) {
        Ok(number) => Some(number),
        Err(error) => {
            wrong.push(error.at(&format!("/{name}")));
            None
        }
    }
}

/// The change that a field asks for, if it differs from the value that it was first shown with.
pub(super) fn edited(form: &Form, name: &str) -> Change<String> {
    let shown = form.text(&first(name));
    if form.text(name).lines().eq(shown.lines()) { Change::Keep } else { form.change(name) }
}

/// Fails with all the field errors, if there are any.
pub(super) fn require_valid(wrong: Vec<FieldError>) -> Result<(), Failure> {
    if wrong.is_empty() { Ok(()) } else { Err(Failure::Fields(wrong)) }
}
