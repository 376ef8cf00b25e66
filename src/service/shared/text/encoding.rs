//! Character encodings of files and request bodies, and positions in them for error messages.
//!
//! An encoding that is stated is used. One that would have to be guessed is only named in the
//! error, because a wrong guess would garble names in silence. Tables are the exception:
//! spreadsheets save them in legacy code pages, and an import has a preview.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};

/// How much of a text is looked at to guess its encoding.
const GUESSED_FROM_BYTES: usize = 4 * 1024;

/// Why bytes are not text. It never quotes them, since they may be a secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum EncodingError {
    #[error("it is encoded in UTF-16; save it as UTF-8")]
    Utf16,
    #[error("line {line} is not UTF-8 and looks like {guess}; save it as UTF-8")]
    Legacy { line: usize, guess: &'static str },
}

/// The text of a file: UTF-8, or UTF-16 with a byte-order mark, as PowerShell writes it.
pub fn decode_file(bytes: &[u8]) -> Result<Cow<'_, str>, EncodingError> {
    decode(bytes, Encoding::for_bom(bytes).map(|(encoding, _)| encoding))
}

/// The text of a request body: UTF-8, or else the `charset` of its `Content-Type`. Clients state
/// charsets that they do not use, so valid UTF-8 comes first.
pub fn decode_body<'a>(
    bytes: &'a [u8],
    charset: Option<&str>,
) -> Result<Cow<'a, str>, EncodingError> {
    let stated = charset.and_then(|label| Encoding::for_label_no_replacement(label.as_bytes()));
    decode(bytes, stated)
}

/// A table's bytes are partly UTF-8 and partly not, so no encoding reads all its names right.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("line {line} is not in the encoding of the other lines; save the file as UTF-8")]
pub(crate) struct MixedEncodings {
    line: usize,
}

/// The text of a table: UTF-8, UTF-16 with or without a byte-order mark, or the likeliest legacy
/// code page.
pub(crate) fn decode_table(bytes: &[u8]) -> Result<Cow<'_, str>, MixedEncodings> {
    // In UTF-16, an ASCII character has a zero as its high byte: at odd offsets in little-endian,
    // and at even ones in big-endian.
    let head = &bytes[..bytes.len().min(GUESSED_FROM_BYTES)];
    let zeros =
        |first: usize| head.iter().skip(first).step_by(2).filter(|byte| **byte == 0).count();
    let is_high_byte = |at: usize| zeros(at) > head.len() / 16 + 4 * zeros(1 - at);

    let encoding = match Encoding::for_bom(bytes) {
        Some((encoding, _)) => encoding,
        None if is_high_byte(1) => UTF_16LE,
        None if is_high_byte(0) => UTF_16BE,
        None if is_mostly_utf_8(bytes) => UTF_8,
        None => guess_code_page(bytes),
    };

    let (text, has_errors) = encoding.decode_with_bom_removal(bytes);
    if has_errors && encoding == UTF_8 {
        let before_error = text.split(char::REPLACEMENT_CHARACTER).next().unwrap_or_default();
        return Err(MixedEncodings { line: before_error.split('\n').count() });
    }
    Ok(text)
}

/// Text in a code page is valid UTF-8 only by chance, and then in few places.
fn is_mostly_utf_8(bytes: &[u8]) -> bool {
    let mut valid = 0;
    let mut invalid = 0;
    for chunk in bytes.utf8_chunks() {
        if invalid == 0 && chunk.invalid().is_empty() {
            return true;
        }
        valid += chunk.valid().chars().filter(|c| !c.is_ascii()).count();
        invalid += chunk.invalid().len();
    }

    valid >= invalid
}

/// Guesses a table's code page from its first cells that are not ASCII.
fn guess_code_page(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    let cells = bytes.split(|byte| b",;\t\r\n".contains(byte));
    let mut left = 8 * GUESSED_FROM_BYTES;

    for cell in cells.filter(|cell| !cell.is_ascii()) {
        let Some(rest) = left.checked_sub(cell.len()) else {
            detector.feed(&cell[..left], false);
            break;
        };
        left = rest;
        detector.feed(cell, false);
        detector.feed(b" ", false);
    }

    detector.guess(None, Utf8Detection::Deny)
}

/// Decodes UTF-8, or else the stated encoding if that fits the bytes.
fn decode<'a>(
    bytes: &'a [u8],
    stated: Option<&'static Encoding>,
) -> Result<Cow<'a, str>, EncodingError> {
    let error = match std::str::from_utf8(bytes) {
        _ if is_utf_16(bytes) => EncodingError::Utf16,
        Ok(text) => return Ok(text.trim_start_matches('\u{feff}').into()),
        Err(error) => legacy_error(bytes, error.valid_up_to()),
    };

    if let Some(encoding) = stated {
        let (text, _, has_errors) = encoding.decode(bytes);
        if !has_errors && !text.contains('\0') {
            return Ok(text);
        }
    }
    Err(error)
}

/// The error for bytes that are UTF-8 only up to an offset, with a guess at their encoding.
fn legacy_error(bytes: &[u8], valid_up_to: usize) -> EncodingError {
    let (valid, rest) = bytes.split_at(valid_up_to);

    // The sample begins with the word that holds the first invalid byte, at most 32 bytes earlier.
    let word_start = valid.iter().rposition(|byte| !byte.is_ascii_alphabetic()).unwrap_or(0);
    let start = word_start.max(valid.len().saturating_sub(32));
    let end = valid.len() + rest.len().min(GUESSED_FROM_BYTES);

    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&bytes[start..end], false);
    EncodingError::Legacy {
        line: valid.split(|byte| *byte == b'\n').count(),
        guess: detector.guess(None, Utf8Detection::Deny).name(),
    }
}

/// JSON, TOML and secrets begin with ASCII, which has a zero byte beside each character in UTF-16.
fn is_utf_16(bytes: &[u8]) -> bool {
    matches!(
        bytes,
        [0xff, 0xfe, ..]
            | [0xfe, 0xff, ..]
            | [1..=127, 0, 1..=127, 0, ..]
            | [0, 1..=127, 0, 1..=127, ..]
    )
}

/// Returns the line and column of a byte offset, counted from 1 as editors do.
pub fn line_and_column(text: &str, offset: usize) -> (usize, usize) {
    let before = text.get(..offset).unwrap_or(text);
    let line = before.rsplit('\n').next().unwrap_or_default();
    (before.split('\n').count(), line.chars().count() + 1)
}

/// An addition to a syntax error at a byte offset, if a word processor or a web page is the likely
/// cause. Else it is empty.
pub fn syntax_hint(text: &str, offset: usize) -> &'static str {
    let mut near = text.char_indices().filter(|(at, _)| at.abs_diff(offset) <= 3);
    let hint = near.find_map(|(_, c)| match c {
        '“' | '”' | '„' | '‘' | '’' | '«' | '»' => {
            Some("; use straight quotes, not typographic ones")
        }
        _ if super::is_invisible(c) || (c != '\t' && super::is_space(c)) => {
            Some("; there is a no-break space or an invisible character, so retype this part")
        }
        _ => None,
    });
    hint.unwrap_or_default()
}
