//! Reading the fields of the admin forms, and pointing errors at them.

use std::{ops::RangeInclusive, str::FromStr};

use maud::Markup;
use mesto_api::problem::Problem;
use mesto_service::{Failure, FieldError, text};

use crate::shared::{context::PageContext, field::Field, form::Form, input::alert, locale::Locale};
pub(super) use crate::shared::{
    draft::{Draft, first},
    input::choice,
};

/// Weekdays, as the fields of opening hours name them.
pub(super) const DAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// One line of a form.
pub(super) struct FormField<'a> {
    /// The field's name. It is a JSON pointer without the first slash, which is how errors refer to
    /// it.
    pub name: &'a str,
    /// The translated label.
    pub label: String,
    /// The type of the input.
    pub kind: &'static str,
    pub value: String,
    pub hint: Option<String>,
    pub required: bool,
}

impl FormField<'_> {
    /// Renders the field with any error at or below its pointer.
    pub(super) fn show(&self, ctx: &PageContext, problem: Option<&Problem>) -> Markup {
        let label = self.label.clone();
        let field = match self.kind {
            "textarea" => Field::textarea(self.name, label, 4),
            "email" => Field::email(self.name, label),
            "password" => Field::new_password(self.name, label),
            kind => Field::input(kind, self.name, label),
        };
        field.value(&self.value).hint(self.hint.clone()).required(self.required).show(ctx, problem)
    }
}

/// Renders the error of a whole form, for display above it.
pub(super) fn error_summary(ctx: &PageContext, problem: Option<&Problem>) -> Markup {
    alert(ctx, problem)
}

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

/// Fails with all the field errors, if there are any.
pub(super) fn require_valid(wrong: Vec<FieldError>) -> Result<(), Failure> {
    if wrong.is_empty() { Ok(()) } else { Err(Failure::Fields(wrong)) }
}
