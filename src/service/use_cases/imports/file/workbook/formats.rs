//! The text of a workbook's cell: its value in a form that the import parses, or as formatted.

use std::{borrow::Cow, collections::HashMap};

use calamine::{DataRef, Style};
use jiff::{SignedDuration, civil};
use ssfmt::{DateSystem, FormatOptions, NumberFormat, ast::FormatPart};

use crate::use_cases::imports::file::dates::DAY_SECONDS;

/// Excel's limit.
const MAX_CODE_BYTES: usize = 255;
/// Above this, a number has lost digits.
const MAX_EXACT: f64 = 1e15;
/// The days up to the year 10000.
const MAX_DAYS: f64 = 2_958_466.0;

/// The number formats of a workbook's styles.
pub(super) struct Formats {
    options: FormatOptions,
    formats: Vec<CellFormat>,
    /// The index in `formats` for each style.
    of_style: Vec<usize>,
}

struct CellFormat {
    shows_time: bool,
    shown: NumberDisplay,
}

enum NumberDisplay {
    AsItIs,
    By(NumberFormat),
    Unknown,
}

impl CellFormat {
    fn of(code: &str) -> Self {
        let is_plain = code.is_empty() || code == "@" || code.eq_ignore_ascii_case("general");

        // The library's arithmetic overflows with the long runs of digits that fractions and
        // seconds can have.
        let digits = code.split(';').map(|section| section.matches(['0', '#', '?']).count()).max();
        let most_digits = if code.contains(['/', 's', 'S']) { 8 } else { 15 };
        let is_bounded = code.len() <= MAX_CODE_BYTES && digits <= Some(most_digits);

        let shown = if is_plain {
            NumberDisplay::AsItIs
        } else if is_bounded && let Ok(format) = NumberFormat::parse(code) {
            NumberDisplay::By(format)
        } else {
            NumberDisplay::Unknown
        };

        Self { shows_time: code.contains(':'), shown }
    }
}

impl Formats {
    pub(super) fn new(is_1904: bool) -> Self {
        let date_system = if is_1904 { DateSystem::Date1904 } else { DateSystem::Date1900 };
        Self {
            options: FormatOptions { date_system, ..FormatOptions::default() },
            formats: Vec::new(),
            of_style: Vec::new(),
        }
    }

    /// All worksheets have the same styles, so only the first call does anything.
    pub(super) fn load(&mut self, styles: &[Style]) {
        let mut known = HashMap::new();
        for style in styles.iter().skip(self.of_style.len()) {
            let code = style.number_format.as_ref().map_or("", |format| &format.format_code);
            self.of_style.push(*known.entry(code).or_insert_with(|| {
                self.formats.push(CellFormat::of(code));
                self.formats.len() - 1
            }));
        }
    }

    fn get(&self, style: usize) -> Option<&CellFormat> {
        self.formats.get(*self.of_style.get(style)?)
    }

    /// Numbers without their format, and dates as in ISO 8601.
    pub(super) fn value<'a>(&self, value: &DataRef<'a>, style: usize) -> Cow<'a, str> {
        Cow::Owned(match value {
            DataRef::Empty => return Cow::Borrowed(""),
            DataRef::SharedString(text) => return Cow::Borrowed(*text),
            DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => {
                text.clone()
            }
            DataRef::Int(number) => number.to_string(),
            DataRef::Float(number) => number.to_string(),
            DataRef::Bool(value) => value.to_string(),
            DataRef::Error(error) => error.to_string(),
            DataRef::DateTime(at) => {
                let shows_time = self.get(style).is_some_and(|format| format.shows_time);
                let is_1904 = self.options.date_system == DateSystem::Date1904;
                date_text(at.as_f64(), shows_time, is_1904)
                    .unwrap_or_else(|| at.as_f64().to_string())
            }
        })
    }

    /// The text that the worksheet shows; `None` if the cell's format is not understood.
    pub(super) fn shown<'a>(&self, value: &DataRef<'a>, style: usize) -> Option<Cow<'a, str>> {
        let number = match value {
            DataRef::Int(number) => Some(*number as f64),
            DataRef::Float(number) => Some(*number),
            DataRef::DateTime(at) => Some(at.as_f64()),
            _ => None,
        };

        let plain = self.value(value, style);
        match (self.get(style).map(|format| &format.shown), number) {
            (Some(NumberDisplay::Unknown), Some(_)) => None,
            (Some(NumberDisplay::By(format)), Some(number)) => {
                let range =
                    if format.is_date_format() { 0.0..MAX_DAYS } else { -MAX_EXACT..MAX_EXACT };
                if !range.contains(&number) {
                    return None;
                }
                let text = format.try_format(number, &self.options).ok()?;
                if text.trim().is_empty() { None } else { Some(Cow::Owned(text)) }
            }
            (Some(NumberDisplay::By(format)), None)
                if matches!(value, DataRef::SharedString(_) | DataRef::String(_)) =>
            {
                with_literals(format, plain)
            }
            _ => Some(plain),
        }
    }
}

/// Shows a text under a format such as `"A-"@`. Returns `None` if the format repeats the text.
fn with_literals<'a>(format: &NumberFormat, text: Cow<'a, str>) -> Option<Cow<'a, str>> {
    if text.is_empty() {
        return Some(text);
    }
    let Some(section) = format.sections().iter().find(|section| section.has_text_placeholder())
    else {
        return Some(text);
    };

    let mut shown = String::new();
    let mut has_text = false;
    for part in &section.parts {
        match part {
            FormatPart::TextPlaceholder if has_text => return None,
            FormatPart::TextPlaceholder => {
                shown += &text;
                has_text = true;
            }
            FormatPart::Literal(literal) | FormatPart::EscapedLiteral(literal) => shown += literal,
            _ => {}
        }
    }
    Some(shown.into())
}

/// A serial number of days as a time, a date or both. A date has no time only if its cell shows
/// none.
fn date_text(days: f64, shows_time: bool, is_1904: bool) -> Option<String> {
    let exact = SignedDuration::try_from_secs_f64((days * 86_400.0).round());
    let seconds = exact.ok().filter(|exact| !exact.is_negative())?.as_secs();
    let of_day = if seconds <= DAY_SECONDS { seconds } else { seconds % DAY_SECONDS };

    let time = match (of_day / 3_600, of_day / 60 % 60, of_day % 60) {
        (hour, minute, 0) => format!("{hour:02}:{minute:02}"),
        (hour, minute, second) => format!("{hour:02}:{minute:02}:{second:02}"),
    };
    if seconds <= DAY_SECONDS {
        return Some(time);
    }

    let epoch = if is_1904 { civil::date(1904, 1, 1) } else { civil::date(1899, 12, 30) };
    let date = epoch.checked_add(SignedDuration::from_secs(seconds)).ok()?;
    Some(if of_day == 0 && !shows_time { date.to_string() } else { format!("{date} {time}") })
}
