//! Reads the field `closures` of the [earlier form](super::earlier_form) of a space.
//!
//! Each line is one closure: a date or a range of dates, and then a reason.

use mesto_api::spaces::wire::ClosureBody;
use mesto_booking::values::LocalDate;
use mesto_service::FieldError;
use mesto_service::shared::text;
use mesto_service::use_cases::TypedDate;

use crate::{
    admin::typed_dates::{leading_date, meant},
    shared::{form::Form, locale::Locale},
};

/// The separators allowed between the two dates of a range. One that begins another comes after it.
const RANGE_MARKS: [&str; 22] = [
    "--", "-", "‑", "–", "—", "−", "...", "..", "…", "/", "to", "until", "till", "through", "по",
    "до", "bis zum", "bis", "hasta", "al", "au", "jusqu'au",
];
/// The words that may come before a range.
const RANGE_OPENERS: [&str; 6] = ["from ", "vom ", "von ", "desde ", "du ", "с "];

/// How the names of the months begin.
const MONTHS: &str = "jan feb mar apr may jun jul aug sep oct nov dec янв фев мар апр мая июн июл авг сен окт ноя дек";

/// The closures of a form. A line whose reason looks like a part of its time is noted in `wrong`,
/// since it would close more or less than was meant; one that the form was shown with is left
/// alone.
pub(super) fn read(locale: &Locale, form: &Form, wrong: &mut Vec<FieldError>) -> Vec<ClosureBody> {
    let text = form.text("closures");
    let shown = form.text("first/closures");

    let mut closures = Vec::new();
    for (number, (_, line)) in lines(&text).enumerate() {
        let Some(closure) = parse(locale, line) else {
            let why = "the day and the month could be swapped";
            wrong.push(FieldError::new(&format!("/closures/{number}"), "ambiguous", why));
            continue;
        };

        let is_new = !lines(&shown).any(|(_, old)| old == line);
        if is_new && let Some((code, why)) = closure.reason.as_deref().and_then(misread) {
            wrong.push(FieldError::new(&format!("/closures/{number}"), code, why));
        }
        closures.push(closure);
    }
    closures
}

/// An error names a closure by its place in the list. This makes it name the line, since blank
/// lines may come between.
pub(super) fn point_at_line(error: &mut FieldError, form: &Form) {
    let text = form.text("closures");
    let steps = error.pointer.strip_prefix("/closures/");
    let number = steps.and_then(|steps| steps.split('/').next()?.parse().ok());
    if let Some((line, _)) = number.and_then(|number| lines(&text).nth(number)) {
        error.pointer = format!("/closures/{line}");
    }
}

/// The lines that are not blank, each with its number from 0.
fn lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.lines().map(str::trim).enumerate().filter(|(_, line)| !line.is_empty())
}

/// Returns `None` if a date of the line could mean two days. A line without a date is passed on
/// unchanged, and is refused with the rest of the form.
fn parse(locale: &Locale, line: &str) -> Option<ClosureBody> {
    let line = text::clean(line);
    let Some((first, last, rest)) = leading_range(without_opener(&line)) else {
        return Some(ClosureBody { date: line, ..ClosureBody::default() });
    };

    let until = match last {
        Some(last) => Some(meant(locale, last)?.to_string()),
        None => None,
    };
    let reason = rest.trim_start_matches([':', ',', '.', ' ']);
    Some(ClosureBody {
        date: meant(locale, first)?.to_string(),
        until,
        reason: (!reason.is_empty()).then(|| reason.to_owned()),
        ..ClosureBody::default()
    })
}

fn without_opener(line: &str) -> &str {
    let after = |opener: &&str| {
        let (start, rest) = line.split_at_checked(opener.len())?;
        (start.to_lowercase() == *opener).then_some(rest)
    };
    RANGE_OPENERS.iter().find_map(after).unwrap_or(line)
}

/// The date with which a text begins, the last date if they make a range, and the rest.
fn leading_range(text: &str) -> Option<(TypedDate, Option<TypedDate>, &str)> {
    let Some((first, rest)) = leading_date(text) else {
        return shortened_range(text);
    };
    Some(match after_range_mark(rest).and_then(leading_date) {
        Some((last, rest)) => (first, Some(last), rest),
        None => (first, None, rest),
    })
}

/// Reads a range whose first date leaves its year, or its month too, to the last one, as in
/// `24.12.–02.01.2028` and `24–26 December 2027`.
fn shortened_range(text: &str) -> Option<(TypedDate, Option<TypedDate>, &str)> {
    let end = text.find(|letter: char| !letter.is_ascii_digit() && letter != '.')?;
    let (start, rest) = text.split_at(end);
    let after_mark = after_range_mark(rest.trim_start())?;
    let (TypedDate::Clear(last), reason) = leading_date(after_mark)? else {
        return None;
    };

    let (last_year, last_month, _): (u16, u8, u8) = last.into();
    let start = start.trim_end_matches('.');
    let (day, month) = match start.split_once('.') {
        Some((day, month)) => (day.parse().ok()?, month.parse().ok()?),

        None => (start.parse().ok()?, last_month),
    };

    let year = if month > last_month { last_year - 1 } else { last_year };
    let first = LocalDate::new(year, month, day).ok()?;
    Some((TypedDate::Clear(first), Some(TypedDate::Clear(last)), reason))
}

fn after_range_mark(text: &str) -> Option<&str> {
    let rest = RANGE_MARKS.iter().find_map(|mark| text.strip_prefix(mark));
    rest.map(str::trim_start)
}

/// The error of a reason that holds a time of day or a further date.
fn misread(reason: &str) -> Option<(&'static str, &'static str)> {
    let shape = shape(reason);
    let has = |parts: &[&str]| parts.iter().any(|part| shape.contains(part));
    let continues_range =
        after_range_mark(reason).is_some_and(|rest| rest.starts_with(char::is_numeric));

    if has(&["0:0", "0 am ", "0 pm ", "0 a.m", "0 p.m"]) {
        Some(PART_OF_DAY)
    } else if continues_range || ends_on_named_date(&shape) || has(&["0-0-0", "0.0.0", "0/0/0"]) {
        Some(("malformed", "write a range as two dates, YYYY-MM-DD"))
    } else if has(&["0-0", "0 h-0", "0 to 0", "0 до 0"]) {
        Some(PART_OF_DAY)
    } else {
        None
    }
}

/// Whether the shape of a reason has a range mark and then a day with its month, as in `– Jan 3` or
/// `until 3rd January`.
fn ends_on_named_date(shape: &str) -> bool {
    let spaced = shape.replace('-', " - ");
    let filler = ["the", "of", "st", "nd", "rd", "th"];
    let words = spaced.split_whitespace().filter(|word| !filler.contains(word));

    let is_month = |word: &str| MONTHS.split(' ').any(|month| word.starts_with(month));
    let is_date = |day: &str, month: &str| day.starts_with('0') && is_month(month);
    words.collect::<Vec<_>>().windows(3).any(|words| {
        RANGE_MARKS.contains(&words[0])
            && (is_date(words[1], words[2]) || is_date(words[2], words[1]))
    })
}

const PART_OF_DAY: (&str, &str) = ("part_of_day", "for a part of a day, block the desks");

/// Reduces a text to a shape in which times and dates are easy to find, with `0` for every number:
/// `Party 2pm – 14.30` becomes `party 0 pm -0.0 `.
fn shape(text: &str) -> String {
    let mut shape = String::new();
    for letter in text.to_lowercase().chars() {
        match letter {
            '0'..='9' if shape.ends_with('0') => {}
            '0'..='9' => shape.push('0'),
            '‑' | '–' | '—' | '−' => shape.push('-'),
            _ if letter.is_alphabetic() && shape.ends_with('0') => shape.extend([' ', letter]),
            _ if letter.is_whitespace() => shape.push(' '),
            _ => shape.push(letter),
        }
    }
    shape.replace(" -", "-").replace("- ", "-").replace("m-", "m -") + " "
}
