//! Dates and months that people type as text.

use mesto_booking::values::{LocalDate, Month};
use mesto_service::shared::text;
use mesto_service::use_cases::TypedDate;

use crate::shared::{field::Field, locale::Locale};

/// No date is longer than this, even with its weekday and in Cyrillic letters.
const MAX_DATE_BYTES: usize = 64;

/// The date with which a text begins, and the rest.
pub(super) fn leading_date(text: &str) -> Option<(TypedDate, &str)> {
    let digits = text.char_indices().filter(|(_, letter)| letter.is_ascii_digit());
    let mut ends = digits.map(|(at, _)| at + 1).take_while(|end| *end <= MAX_DATE_BYTES);

    ends.find_map(|end| {
        let (date, rest) = text.split_at(end);
        if rest.starts_with(char::is_numeric) || !has_clear_year(date) {
            return None;
        }

        // Russian ends a date with the word for "year".
        let rest = rest.trim_start();
        let rest = ["г.", "года"].iter().find_map(|word| rest.strip_prefix(word)).unwrap_or(rest);
        Some((TypedDate::parse(date)?, rest.trim_start()))
    })
}

/// Two digits are a year only where they are joined to the date, unlike in `24 Dec 14:00`.
fn has_clear_year(date: &str) -> bool {
    let mut numbers = date.split(|letter: char| !letter.is_ascii_digit());
    numbers.any(|number| number.len() == 4) || !date.contains(char::is_whitespace)
}

/// The date that the reader means, or `None` if their language puts both the day and the month
/// first, as English does.
pub(super) fn meant(locale: &Locale, typed: TypedDate) -> Option<LocalDate> {
    match typed {
        TypedDate::Clear(date) => Some(date),
        TypedDate::Ambiguous { day_first } => {
            (locale.t("typed-date-order") == "day-first").then_some(day_first)
        }
    }
}

/// A field for a month. Firefox and Safari on a desktop show it as a text field.
pub(super) fn month_field(name: &str, label: String, month: Month) -> Field {
    Field::input("month", name, label).value(month.to_string()).required(true)
}

/// Parses a month such as `2027-03`, `3/2027`, `03.2027` or `March 2027`.
pub(super) fn month(typed: &str) -> Option<Month> {
    let typed = text::clean(typed);
    let first_day = match typed.split_once(['-', '.', '/']) {
        _ if typed.starts_with(char::is_alphabetic) => format!("1 {typed}"),
        Some((year, month)) if year.len() == 4 => format!("{year}-{month}-1"),
        Some((month, year)) if year.len() == 4 => format!("{year}-{month}-1"),
        _ => return None,
    };

    match TypedDate::parse(&first_day)? {
        TypedDate::Clear(date) => Some(Month::of(date)),
        TypedDate::Ambiguous { .. } => None,
    }
}
