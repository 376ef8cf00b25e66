//! Text from people: the one place that turns typed, pasted and saved text into domain values.
//!
//! The API, the pages and the configuration call it before a command is proposed. `apply` and the
//! decoders never do: Unicode's tables change with a library's version, and two builds must decide
//! the same log in the same way.

mod address;
mod amenities;
mod encoding;
mod link;
mod names;
pub(crate) mod number;
pub(crate) mod password;
mod person_search;
mod slug;

use std::{fmt, ops::RangeInclusive, str::FromStr};

use icu_normalizer::ComposingNormalizer;
use mesto_booking::values::{
    Code, Description, DisplayName, Email, Label, MailDomain, Name, Notice, NumberPrefix, Phone,
    PostalAddress, Reason, RoomDescription, Slug, StaffNote, StreetAddress, TextError,
    TimeZoneName, Title,
};

pub(crate) use self::{
    address::AddressPrefix,
    amenities::unify_amenities,
    encoding::decode_table,
    names::{Names, ambiguous, fold, fold_loosely},
};
pub use self::{
    address::{ascii_host, ascii_mailbox, ascii_url},
    amenities::{has_amenity, parse_amenity, stored_amenity},
    encoding::{EncodingError, decode_body, decode_file, line_and_column, syntax_hint},
    link::{parse_link, parse_origin},
    names::{Search, named},
    person_search::PersonSearch,
    slug::{LATIN_SPELLINGS, suggest_slug},
};
use crate::shared::FieldError;

/// The form that a refused value should have had. The pages say it in the reader's language.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Expected {
    #[error(
        "must be one email address, such as anna@example.com, with ASCII characters before the @"
    )]
    Address,
    #[error("must be one domain, such as example.com")]
    Domain,
    #[error(
        "must be one line of text, without control characters or marks that change its direction"
    )]
    Line,
    #[error(
        "must be lower-case Latin letters, digits and single hyphens, starting with a letter, such as my-space"
    )]
    Slug,
    #[error(
        "must be Latin letters, digits, spaces and hyphens, starting with a letter, such as standing-desk"
    )]
    Tag,
    #[error("must be the name of one amenity, on one line, without commas or semicolons")]
    Amenity,
    #[error("must be the name of an IANA time zone, such as Europe/Berlin")]
    TimeZone,
    #[error("must be at most {0} characters")]
    AtMost(usize),
    #[error("must have at most {0} items")]
    AtMostItems(usize),
    #[error("a series has at most {0} dates")]
    AtMostDates(usize),
    #[error("must be a whole number from {0} to {1}")]
    Number(u64, u64),
}

impl Expected {
    /// An error that names this form. [`FieldError::at`] adds the field.
    pub fn error(self, code: &'static str) -> FieldError {
        FieldError { expected: Some(self), ..FieldError::new("", code, self.to_string()) }
    }
}

/// A text type of the domain that people type.
pub trait Typed: FromStr<Err = TextError> + fmt::Display + Clone + Ord {
    const EXPECTED: Expected = Expected::Line;

    /// Rewrites cleaned text in the form that is stored; `None` if its meaning is unclear.
    fn canonical(text: String) -> Option<String> {
        Some(text)
    }
}

impl Typed for Code {}
impl Typed for DisplayName {}
impl Typed for Label {}
impl Typed for Name {}
impl Typed for Notice {}
impl Typed for NumberPrefix {}
impl Typed for Phone {}
impl Typed for Reason {}
impl Typed for Title {}

impl Typed for Description {
    /// A line break counts as one character, however a browser sends it.
    fn canonical(text: String) -> Option<String> {
        Some(text.replace("\r\n", "\n"))
    }
}

impl Typed for RoomDescription {
    fn canonical(text: String) -> Option<String> {
        Description::canonical(text)
    }
}

impl Typed for PostalAddress {
    /// Empty lines are dropped, since each line has a column of its own in some programs.
    fn canonical(text: String) -> Option<String> {
        let lines = text.split(['\r', '\n']).map(str::trim).filter(|line| !line.is_empty());
        Some(lines.collect::<Vec<_>>().join("\n"))
    }
}

impl Typed for StreetAddress {
    /// The lines of a pasted address are joined.
    fn canonical(text: String) -> Option<String> {
        let lines = text
            .lines()
            .map(|line| line.trim().trim_end_matches(','))
            .filter(|line| !line.is_empty());
        Some(Vec::from_iter(lines).join(", "))
    }
}

impl Typed for StaffNote {
    /// Line breaks become spaces.
    fn canonical(text: String) -> Option<String> {
        Some(text.split_whitespace().collect::<Vec<_>>().join(" "))
    }
}

impl Typed for Slug {
    const EXPECTED: Expected = Expected::Slug;
}

impl Typed for Email {
    const EXPECTED: Expected = Expected::Address;

    fn canonical(text: String) -> Option<String> {
        address::address(&text)
    }
}

impl Typed for MailDomain {
    const EXPECTED: Expected = Expected::Domain;

    fn canonical(text: String) -> Option<String> {
        ascii_host(text.trim_prefix('@'))
    }
}

impl Typed for TimeZoneName {
    const EXPECTED: Expected = Expected::TimeZone;

    fn canonical(text: String) -> Option<String> {
        Some(text.replace(' ', "_"))
    }
}

/// Reads a typed text.
pub fn parse<T: Typed>(typed: &str) -> Result<T, FieldError> {
    T::canonical(clean(typed))
        .ok_or(TextError::Malformed)
        .and_then(|text| text.parse())
        .map_err(|error| field_error(error, T::EXPECTED))
}

/// Reads the name of a hall, zone or desk. It keeps its spelling if it can, because a stored name
/// with exactly that spelling is the one that is meant. The use case cleans a name that turns out
/// to be new.
pub fn parse_name<T: Typed>(typed: &str) -> Result<T, FieldError> {
    typed.parse().or_else(|_| parse(typed))
}

/// Reads a zone's kind: `Quiet room` is `quiet-room`.
pub fn parse_tag(typed: &str) -> Result<Slug, FieldError> {
    let folded = names::fold(typed);
    let words = folded.split([' ', '_', '-']).filter(|word| !word.is_empty());
    let tag = words.collect::<Vec<_>>().join("-").parse();
    tag.map_err(|error| field_error(error, Expected::Tag))
}

/// Reads a whole number. Spaces may group its digits; `1.000` and `1,000` are refused, since each
/// is 1 in some countries.
pub fn parse_number<T>(typed: &str, range: RangeInclusive<T>) -> Result<T, FieldError>
where
    T: Copy + PartialOrd + FromStr + Into<u64>,
{
    let expected = Expected::Number((*range.start()).into(), (*range.end()).into());
    let text = compatible(&clean(typed));
    let is_grouped = text.split(' ').skip(1).all(|group| group.len() == 3);

    match text.replace(' ', "").parse() {
        Ok(number) if is_grouped && range.contains(&number) => Ok(number),
        Ok(_) if is_grouped => Err(expected.error("out_of_range")),
        _ => Err(expected.error("malformed")),
    }
}

/// A pasted token, without the spaces, line breaks and invisible marks that emails and chats add.
pub fn token(typed: &str) -> String {
    let is_added = |c: char| c.is_whitespace() || is_invisible(c) || is_trimmed(c);
    compatible(typed).replace(is_added, "")
}

/// A typed code in lower case, without the spaces and dashes that group it.
pub fn code(typed: &str) -> String {
    names::fold(&token(typed)).replace('-', "")
}

/// Text in its composed form (NFC), trimmed, with plain spaces and line breaks, and without
/// invisible marks.
pub fn clean(typed: &str) -> String {
    let visible =
        typed.replace(is_invisible, "").replace(is_space, " ").replace(is_line_break, "\n");
    let composed = ComposingNormalizer::new_nfc().normalize(&visible);
    composed.trim_matches(is_trimmed).to_owned()
}

/// Text in its compatibility form (NFKC), in which full-width letters and digits are plain ones.
fn compatible(text: &str) -> String {
    ComposingNormalizer::new_nfkc().normalize(text).into_owned()
}

/// The soft hyphen, zero-width spaces, the byte-order mark, and the direction marks that programs
/// put around copied text.
fn is_invisible(c: char) -> bool {
    matches!(
        c,
        '\u{ad}'
            | '\u{200b}'
            | '\u{200e}'
            | '\u{200f}'
            | '\u{202a}'..='\u{202c}'
            | '\u{2060}'..='\u{2069}'
            | '\u{feff}'
    )
}

/// Joiners and direction overrides change how a text looks, so they are dropped only at its ends.
fn is_trimmed(c: char) -> bool {
    c.is_whitespace() || matches!(c, '\u{200c}' | '\u{200d}' | '\u{202d}')
}

fn is_space(c: char) -> bool {
    matches!(c, '\t' | '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}')
}

/// The line breaks that word processors and chats put into copied text: the vertical tab, the form
/// feed, "next line", and the separators of lines and of paragraphs.
fn is_line_break(c: char) -> bool {
    matches!(c, '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

fn field_error(error: TextError, expected: Expected) -> FieldError {
    match error {
        TextError::Empty => FieldError::new("", "empty", error.to_string()),
        TextError::TooLong { max_chars } => Expected::AtMost(max_chars).error("too_long"),
        TextError::Malformed => expected.error("malformed"),
    }
}
