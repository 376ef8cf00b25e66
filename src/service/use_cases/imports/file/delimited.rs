//! Reading CSV and TSV: the separator, the quotes, and row numbers as a spreadsheet shows them.

use std::{cmp::Reverse, collections::BTreeMap};

use super::{
    FileError, FileKind, MAX_ROWS,
    cells::{Cells, HEAD_ROWS},
    headers,
};
use crate::use_cases::exports::csv::unguarded;

/// In order of preference.
const USUAL_SEPARATORS: [u8; 4] = *b",;\t|";
/// These count only if they split the header into known names.
const RARE_SEPARATORS: [u8; 4] = *b":^~\x1f";
/// The separator is found from this much of the text.
const HEAD_BYTES: usize = 64 << 10;
/// The width of a worksheet; a program may write all its empty cells.
const MAX_CELLS_IN_ROW: usize = 16_384;

/// The cells and the separator.
pub(super) fn read(text: &str, kind: FileKind) -> Result<(Cells, u8), FileError> {
    if text.bytes().all(|byte| byte.is_ascii_whitespace() || USUAL_SEPARATORS.contains(&byte)) {
        return Err(FileError::Empty);
    }

    let (text, separator) =
        stated_separator(text).unwrap_or_else(|| (text, find_separator(text, kind)));
    let (records, numbers) = tidy(text.as_bytes(), separator)?;

    let mut reader = reader(&records, separator);
    let mut cells = Cells::default();
    let mut record = csv::StringRecord::new();
    for number in numbers {
        reader
            .read_record(&mut record)
            .map_err(|_| FileError::Unreadable(format!("row {number} is not valid CSV")))?;
        cells.push(number, record.iter().map(unguarded))?;
    }
    Ok((cells, separator))
}

fn reader(bytes: &[u8], separator: u8) -> csv::Reader<&[u8]> {
    let mut builder = csv::ReaderBuilder::new();
    builder.has_headers(false).flexible(true);
    builder.delimiter(separator).from_reader(bytes)
}

/// Excel's first line `sep=;`, which it does not show as a row.
fn stated_separator(text: &str) -> Option<(&str, u8)> {
    let (line, rest) = text.split_at(text.find(['\r', '\n'])?);
    let (name, stated) = line.trim_start_matches('"').split_once('=')?;
    let separator = *stated.as_bytes().first()?;
    let rest = rest.strip_prefix("\r\n").unwrap_or(&rest[1..]);
    let is_stated = name.eq_ignore_ascii_case("sep") && separator.is_ascii() && separator != b'"';
    is_stated.then_some((rest, separator))
}

/// The separator that gives the most known headers or, failing that, the most rows of one width.
fn find_separator(text: &str, kind: FileKind) -> u8 {
    let text = text.trim_start_matches(['\r', '\n']);
    let head = &text.as_bytes()[..text.floor_char_boundary(HEAD_BYTES)];

    let rate = |separator: u8| {
        let mut known = 0;
        let mut widths = BTreeMap::<usize, usize>::new();
        let records = reader(head, separator).into_records().flatten();
        let filled = records.filter(|record| record.iter().any(|cell| !cell.is_empty()));
        for record in filled.take(HEAD_ROWS) {
            known = known.max(headers::known(kind, record.iter()));
            *widths.entry(record.len()).or_default() += 1;
        }

        // A row of one cell is no evidence for a separator.
        widths.remove(&1);
        let commonest = widths.into_iter().map(|(width, rows)| (rows, width)).max();
        (known, commonest)
    };

    let usual = USUAL_SEPARATORS.map(|separator| (rate(separator), separator));
    let best = usual.into_iter().min_by_key(|(rate, _)| Reverse(*rate));
    let (known, best_usual) = best.map_or((0, b','), |((known, _), separator)| (known, separator));

    let rare = RARE_SEPARATORS.into_iter().find(|separator| rate(*separator).0 > known.max(1));
    rare.unwrap_or(best_usual)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ParserState {
    CellStart,
    Plain,
    Quoted,
    AfterQuote,
}

/// The rows that are not empty, and their numbers.
///
/// The `csv` library skips empty lines without counting them, lets an unclosed quote swallow the
/// following rows, and takes a quote after a space for text. This pass settles those three, and
/// refuses a file past the limits before any cell is made.
fn tidy(text: &[u8], separator: u8) -> Result<(Vec<u8>, Vec<u32>), FileError> {
    use ParserState::{AfterQuote, CellStart, Plain, Quoted};

    let mut out = Vec::with_capacity(text.len() + 1);
    let mut numbers = Vec::new();
    let mut state = CellStart;
    let mut row = 1;
    let mut row_start = 0;
    let mut separators = 0;
    let mut spans_lines = false;
    let mut previous = 0;

    // The added line break ends a last row that has none.
    for &byte in text.iter().chain(b"\n") {
        let follows_return = std::mem::replace(&mut previous, byte) == b'\r';
        state = match (state, byte) {
            (Quoted, b'"') => AfterQuote,
            (Quoted, _) => {
                spans_lines |= matches!(byte, b'\r' | b'\n');
                Quoted
            }
            (_, b'\n') if follows_return => continue,
            (_, b'\r' | b'\n') => {
                // A row of nothing but separators is empty.
                if out.len() - row_start > separators {
                    numbers.push(row);
                    out.push(b'\n');
                } else {
                    out.truncate(row_start);
                }
                if numbers.len() > 2 * MAX_ROWS {
                    return Err(FileError::TooManyRows);
                }

                state = CellStart;
                row += 1;
                row_start = out.len();
                separators = 0;
                continue;
            }
            _ if byte == separator => {
                separators += 1;
                if separators > MAX_CELLS_IN_ROW {
                    return Err(FileError::TooManyColumns);
                }
                CellStart
            }
            (CellStart, b' ') => continue,
            (CellStart, b'"') => {
                spans_lines = false;
                Quoted
            }
            (AfterQuote, b'"') => Quoted,
            // The apparent closing quote actually opens a cell of a later row.
            (AfterQuote, _) if spans_lines && byte != b' ' => {
                return Err(FileError::UnclosedQuote { row });
            }
            _ => Plain,
        };
        out.push(byte);
    }

    if state == Quoted {
        return Err(FileError::UnclosedQuote { row });
    }
    Ok((out, numbers))
}
