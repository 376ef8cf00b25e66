//! Validation of request fields, and the JSON types that all features share.
//!
//! Those types are lists, problems and times.
//!
//! Wire types stay in this package: the service takes and returns domain values. A request is read
//! twice: first as JSON of the right types, where unknown fields are refused, then field by field
//! into parsed values. Each invalid field is reported with its JSON pointer.

mod cursor;
mod problem;

use std::{fmt::Display, ops::RangeInclusive, str::FromStr};

use jiff::Timestamp;
use mesto_booking::{
    Instant,
    values::{Amenity, Change, Slug},
};
pub use mesto_service::shared::json::{show_instant, show_utc};
use mesto_service::shared::{Expected, Typed, text};
use mesto_service::{Failure, FieldError};
use serde::Serialize;
use utoipa::ToSchema;

pub use self::cursor::{Cursor, CursorError};
pub use self::problem::{FieldErrorBody, ProblemBody};

/// Collects the field errors of a request body.
///
/// Each parsing method takes the field's JSON pointer. For an invalid field it notes an error and
/// returns `None`, so the caller can go on with the next field. [`Fields::finish`] then returns
/// either the parsed value or all errors.
#[derive(Debug, Default)]
pub struct Fields {
    errors: Vec<FieldError>,
}

/// The most errors that one response lists.
const MAX_ERRORS: usize = 32;

impl Fields {
    pub fn new() -> Self {
        Self::default()
    }

    /// Records an error for a field.
    pub fn refuse(&mut self, pointer: &str, code: &'static str, detail: impl Display) {
        self.note(FieldError::new(pointer, code, detail.to_string()));
    }

    /// Records an error for a list that is too long or too short. Returns whether it is neither.
    pub fn check_length(
        &mut self,
        pointer: &str,
        length: usize,
        allowed: RangeInclusive<usize>,
        detail: impl Display,
    ) -> bool {
        if allowed.contains(&length) {
            return true;
        }

        let max = *allowed.end();
        let error = FieldError::new(pointer, "out_of_range", detail.to_string());
        self.note(if length > max { error.expecting(Expected::AtMostItems(max)) } else { error });
        false
    }

    fn note(&mut self, error: FieldError) {
        if self.errors.len() < MAX_ERRORS {
            self.errors.push(error);
        }
    }

    /// Returns a valid value, or notes its error at `pointer`.
    pub(crate) fn checked<T>(&mut self, pointer: &str, value: Result<T, FieldError>) -> Option<T> {
        value.map_err(|error| self.note(error.at(pointer))).ok()
    }

    /// Parses a text that people type.
    pub fn text<T: Typed>(&mut self, pointer: &str, typed: &str) -> Option<T> {
        self.checked(pointer, text::parse(typed))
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

    /// Parses the name of a hall, zone or desk.
    pub fn name<T: Typed>(&mut self, pointer: &str, typed: &str) -> Option<T> {
        self.checked(pointer, text::parse_name(typed))
    }

    pub fn amenity(&mut self, pointer: &str, typed: &str) -> Option<Amenity> {
        self.checked(pointer, text::parse_amenity(typed))
    }

    /// Parses a zone's kind.
    pub fn tag(&mut self, pointer: &str, typed: &str) -> Option<Slug> {
        self.checked(pointer, text::parse_tag(typed))
    }

    /// Parses an id, or anything else that is either well formed or not.
    pub fn parse<T: FromStr<Err: Display>>(&mut self, pointer: &str, text: &str) -> Option<T> {
        text.parse().map_err(|error| self.refuse(pointer, "malformed", error)).ok()
    }

    /// Parses a time: RFC 3339 with an offset, in whole seconds, between 1970 and 9999.
    pub fn instant(&mut self, pointer: &str, text: &str) -> Option<Instant> {
        self.time(pointer, parse_instant(text))
    }

    /// Parses a time that is only used as a bound, so it may have fractions of a second.
    pub fn bound(&mut self, pointer: &str, text: &str) -> Option<Instant> {
        self.time(pointer, parse_bound(text))
    }

    fn time(&mut self, pointer: &str, parsed: Result<Instant, &'static str>) -> Option<Instant> {
        parsed.map_err(|why| self.refuse(pointer, "malformed", why)).ok()
    }

    /// Checks `/expires_in_days`, which must be from 1 to `max` and is `default` if left out.
    pub fn days(&mut self, given: Option<u16>, default: u16, max: u64) -> Option<u16> {
        let days = given.unwrap_or(default);
        if (1..=max).contains(&u64::from(days)) {
            return Some(days);
        }

        let detail = format!("it is 1 to {max} days");
        self.refuse("/expires_in_days", "out_of_range", detail);
        None
    }

    /// Returns `value` if it is there and no error was noted, and the errors otherwise.
    pub fn finish<T>(self, value: Option<T>) -> Result<T, Failure> {
        match value {
            Some(value) if self.errors.is_empty() => Ok(value),
            _ => Err(Failure::Fields(self.errors)),
        }
    }

    /// As [`Fields::finish`], for a value of several fields, which `build` can unwrap with `?`.
    pub fn finish_with<T>(self, build: impl FnOnce() -> Option<T>) -> Result<T, Failure> {
        self.finish(build())
    }
}

/// Parses RFC 3339 with an offset, whole seconds: when something starts or ends.
pub fn parse_instant(text: &str) -> Result<Instant, &'static str> {
    let timestamp = parse_timestamp(text)?;
    if timestamp.subsec_nanosecond() != 0 {
        return Err("times are whole seconds");
    }
    to_instant(timestamp)
}

/// Parses RFC 3339 with an offset, to the millisecond. It is for bounds that are only compared with
/// other times, such as a client's current time.
pub fn parse_bound(text: &str) -> Result<Instant, &'static str> {
    to_instant(parse_timestamp(text)?)
}

fn to_instant(timestamp: Timestamp) -> Result<Instant, &'static str> {
    let ms =
        u64::try_from(timestamp.as_millisecond()).map_err(|_| "times before 1970 are not taken")?;
    Ok(Instant::from_ms(ms))
}

fn parse_timestamp(text: &str) -> Result<Timestamp, &'static str> {
    // jiff accepts more than RFC 3339 does: names of zones, missing colons, bare hours. So the
    // shape is checked first. The length and `is_ascii` also make the slice below safe.
    let has_date_and_time = (20..=35).contains(&text.len())
        && text.is_ascii()
        && text.as_bytes().get(10).is_some_and(|byte| matches!(byte, b'T' | b't'));
    let is_rfc_3339 =
        has_date_and_time && (text.ends_with(['Z', 'z']) || is_offset(&text[text.len() - 6..]));
    if !is_rfc_3339 {
        return Err("a time is written as RFC 3339 with an offset, like 2026-03-02T09:00:00+03:00");
    }

    text.parse().map_err(|_| "there is no such time")
}

/// Whether the text has the shape of `+03:00` or `-03:00`.
fn is_offset(text: &str) -> bool {
    let bytes = text.as_bytes();
    bytes.len() == 6
        && matches!(bytes[0], b'+' | b'-')
        && bytes[3] == b':'
        && [1, 2, 4, 5].iter().all(|at| bytes[*at].is_ascii_digit())
}

/// A page of a list.
#[derive(Debug, Serialize, ToSchema)]
pub struct ListBody<T> {
    /// The items of this page.
    pub items: Vec<T>,
    /// The cursor of the next page; `null` on the last page.
    pub next_cursor: Option<String>,
}

impl<T> ListBody<T> {
    /// A page with each item as `show` presents it, and the cursor of the next page.
    pub fn new<S>(items: &[S], next: Option<impl ToString>, show: impl Fn(&S) -> T) -> Self {
        Self {
            items: items.iter().map(show).collect(),
            next_cursor: next.map(|next| next.to_string()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_rfc_3339_with_an_offset_in_whole_seconds() {
        let ms = parse_instant("2026-03-02T09:00:00+03:00").expect("well formed").as_ms();
        assert_eq!(parse_instant("2026-03-02T06:00:00Z").expect("well formed").as_ms(), ms);
        assert_eq!(parse_instant("2026-03-02t06:00:00.000z").expect("well formed").as_ms(), ms);
        for bad in [
            "",
            "now",
            "2026-03-02",
            "2026-03-02T09:00:00",
            "2026-03-02 09:00:00Z",
            "2026-03-02T09:00:00+0300",
            "2026-03-02T09:00:00+03",
            "2026-02-30T09:00:00Z",
            "2026-03-02T25:00:00Z",
            "2026-03-02T09:00:00.5Z",
            "1969-12-31T23:59:59Z",
            "2026-03-02T09:00:00+03:00[Europe/Moscow]",
            "２026-03-02T09:00:00Z",
            "+12026-03-02T09:00:00Z",
        ] {
            assert!(parse_instant(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn a_bound_may_have_fractions_of_a_second() {
        let ms = |text| parse_bound(text).map(Instant::as_ms);
        let whole = ms("2026-03-02T06:00:00Z").expect("well formed");
        assert_eq!(ms("2026-03-02T09:00:00.250+03:00"), Ok(whole + 250));
        assert_eq!(ms("2026-03-02T06:00:00.000999999Z"), Ok(whole));
        assert!(ms("2026-03-02T06:00:00.25").is_err(), "without an offset");
        assert!(ms("1969-12-31T23:59:59.5Z").is_err());
    }

    #[test]
    fn times_are_shown_with_the_offset_of_their_zone() {
        let at = parse_instant("2026-07-02T06:00:00Z").expect("well formed");
        assert_eq!(
            show_instant(at, &"Europe/Berlin".parse().expect("well formed")),
            "2026-07-02T08:00:00+02:00"
        );
        assert_eq!(
            show_instant(at, &"UTC".parse().expect("well formed")),
            "2026-07-02T06:00:00+00:00"
        );
        assert_eq!(show_utc(at), "2026-07-02T06:00:00Z");
    }
}
