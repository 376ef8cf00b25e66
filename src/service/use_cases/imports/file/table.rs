//! A file with a recognised format and header: its columns, its preview and its refused rows.

use std::{borrow::Cow, collections::BTreeMap, sync::Arc};

use super::{
    Column, Field, FileError, FileKind, MAX_FILE_BYTES, MAX_ROWS, Options, PreviewRow, RowProblem,
    Rows, calendar,
    cells::{Cells, HEAD_ROWS},
    delimited, excerpt, headers,
    remarks::Remark,
    times, unread,
    workbook::{self, Worksheets},
};
use crate::shared::text;
use crate::use_cases::{Csv, Dialect};

const PREVIEW_CELL_CHARS: usize = 200;

/// The first bytes of files that people bring by mistake.
const OTHER_FORMATS: [(&[u8], &str); 7] = [
    (b"\xd0\xcf\x11\xe0", "XLS (Excel 97-2003) or a workbook with a password"),
    (b"%PDF-", "PDF"),
    (b"\x89PNG", "PNG"),
    (b"\xff\xd8\xff", "JPEG"),
    (b"\x1f\x8b", "gzip"),
    (b"{\\rtf", "RTF"),
    (b"SQLite format", "SQLite"),
];

/// The cells of a file, with its header found. It owns them, in about as much memory as their text
/// takes; clones share them.
#[derive(Debug, Clone)]
pub struct FileTable(pub(super) Arc<Contents>);

#[derive(Debug)]
pub(super) struct Contents {
    pub(super) kind: FileKind,
    pub(super) options: Options,
    pub(super) columns: Vec<Column>,
    /// One for each column.
    pub(super) remarks: Vec<Remark>,
    pub(super) worksheets: Option<Worksheets>,
    pub(super) cells: Cells,
    /// The rows of `cells` that are data.
    pub(super) data: Vec<usize>,
    pub(super) is_calendar: bool,
    /// The rows that the reader of the file's format has refused, by number.
    pub(super) problems: BTreeMap<u32, RowProblem>,
    /// The separator of a CSV file.
    separator: Option<u8>,
    /// A row of a CSV file with cells past this width has a separator inside an unquoted cell.
    pub(super) width: usize,
    header: Option<usize>,
}

impl FileTable {
    /// Reads a file, whose format is recognised from its bytes. It succeeds even if columns are
    /// missing or dates are ambiguous.
    pub fn read(bytes: &[u8], kind: FileKind, options: &Options) -> Result<Self, FileError> {
        if bytes.len() > MAX_FILE_BYTES {
            return Err(FileError::TooLarge);
        }

        let mut problems = BTreeMap::new();
        let mut separator = None;
        let mut is_calendar = false;
        let mut worksheets = None;
        let cells = if bytes.starts_with(b"PK\x03\x04") {
            let (cells, found) = workbook::read(bytes, kind, options, &mut problems)?;
            worksheets = Some(found);
            cells
        } else {
            let bytes = calendar::join_folded_letters(bytes);
            let text = decode(&bytes)?;
            is_calendar = calendar::is_calendar(text.as_bytes());
            if !is_calendar {
                let (cells, found) = delimited::read(&text, kind)?;
                separator = Some(found);
                cells
            } else if kind == FileKind::Bookings {
                calendar::read(&text, &mut problems)?
            } else {
                return Err(FileError::UnsupportedFormat("iCalendar"));
            }
        };

        if cells.len() == 0 {
            return Err(FileError::Empty);
        }

        let (header, first) = headers::find(kind, &cells);
        // Files that were joined repeat their header.
        let is_header =
            |row: usize| header.is_some_and(|header| cells.row(row).eq(cells.row(header)));
        let data: Vec<usize> = (first..cells.len()).filter(|row| !is_header(*row)).collect();
        if data.len() > MAX_ROWS {
            return Err(FileError::TooManyRows);
        }

        let (columns, remarks) = headers::columns(kind, &cells, (header, first), options)?;
        let width = match (separator, header) {
            (Some(_), Some(header)) => cells.width(header),
            _ => usize::MAX,
        };
        Ok(Self(Arc::new(Contents {
            kind,
            options: options.clone(),
            columns,
            remarks,
            worksheets,
            width,
            cells,
            data,
            is_calendar,
            problems,
            separator,
            header,
        })))
    }

    pub fn columns(&self) -> &[Column] {
        &self.0.columns
    }

    /// The name of the worksheet that is read, if the file is a workbook.
    pub fn sheet(&self) -> Option<&str> {
        Some(&self.0.worksheets.as_ref()?.chosen)
    }

    /// The names of the worksheets that are not empty.
    pub fn sheets(&self) -> &[String] {
        self.0.worksheets.as_ref().map_or(&[], |worksheets| &worksheets.filled)
    }

    /// The headers of the columns that are not imported.
    pub fn ignored(&self) -> Vec<String> {
        let Contents { cells, data, header, .. } = &*self.0;
        let is_used = |index: usize| {
            let rows = header.iter().chain(data.iter().take(HEAD_ROWS));
            rows.into_iter().any(|row| !cells.cell(*row, index).is_empty())
        };

        let columns = self.columns().iter().enumerate();
        let ignored = columns.filter(|(index, column)| column.field.is_none() && is_used(*index));
        ignored.map(|(_, column)| column.header.clone()).collect()
    }

    /// The indexes of the columns that hold dates, and are neither read nor set to be ignored.
    pub fn unread_dates(&self) -> Vec<usize> {
        let Contents { cells, data, columns, .. } = &*self.0;
        let holds_dates = |index: &usize| {
            let column = &columns[*index];
            data.iter().any(|row| unread::is_unread_date(column, cells.cell(*row, *index)))
        };
        (0..columns.len()).filter(holds_dates).collect()
    }

    /// The header of a field's column, if the file has one.
    pub fn header_of(&self, field: Field) -> Option<&str> {
        Some(&self.columns()[self.0.index_of(field)?].header)
    }

    /// How many rows [`FileTable::rows`] gives.
    pub fn row_count(&self) -> usize {
        self.0.data.len()
    }

    /// The first rows.
    pub fn preview(&self, rows: usize) -> Vec<PreviewRow> {
        let show = |row: &usize| {
            let cells = self.0.shown(*row).into_iter().take(self.columns().len());
            PreviewRow {
                number: self.0.cells.number(*row),
                cells: cells.map(|cell| excerpt(cell, PREVIEW_CELL_CHARS)).collect(),
            }
        };
        self.0.data.iter().take(rows).map(show).collect()
    }

    /// The rows in the file's order. Fails if columns are missing or doubled, or if the order of
    /// day and month is unclear. The iterator shares the cells with the table and borrows nothing.
    pub fn rows(&self) -> Result<Rows, FileError> {
        Rows::new(Arc::clone(&self.0))
    }

    /// A CSV file of the header and the rows with these numbers, each with its reason in a last
    /// column. It can be corrected and imported. Password columns are left out.
    pub fn refused_csv(&self, refused: impl IntoIterator<Item = (u32, String)>) -> Vec<u8> {
        let mut reasons = BTreeMap::new();
        for (number, reason) in refused {
            reasons.entry(number).or_insert(reason);
        }

        let separator = if self.0.separator == Some(b';') { ';' } else { ',' };
        let mut csv = Csv::new(Dialect::Spreadsheet { separator });
        for column in self.columns().iter().filter(|column| !column.is_secret) {
            csv.text(&column.header);
        }
        csv.text("reason");
        csv.end();

        for row in &self.0.data {
            let Some(reason) = reasons.get(&self.0.cells.number(*row)) else {
                continue;
            };

            let cells = self.0.shown(*row);
            for (column, cell) in self.columns().iter().zip(&cells) {
                match column.field {
                    _ if column.is_secret => {}
                    Some(field) if times::is_time(field) => csv.text(cell),
                    _ => csv.name(cell),
                }
            }
            csv.text(reason);
            // Cells beyond the header come after the reason, so that it stays under its own header.
            for surplus in &cells[self.columns().len()..] {
                csv.name(surplus);
            }
            csv.end();
        }
        csv.finish().into_bytes()
    }
}

impl Contents {
    pub(super) fn index_of(&self, field: Field) -> Option<usize> {
        self.columns.iter().position(|column| column.field == Some(field))
    }

    /// The cells of a row without passwords, at least one for each column.
    fn shown(&self, row: usize) -> Vec<&str> {
        let mut cells: Vec<&str> = self.cells.row(row).collect();
        cells.resize(cells.len().max(self.columns.len()), "");

        // In a row with too many cells the password may have moved to the right.
        let is_shifted = self.cells.width(row) > self.width;
        let mut follows_secret = false;
        for (index, cell) in cells.iter_mut().enumerate() {
            let is_secret = self.columns.get(index).is_some_and(|column| column.is_secret);
            follows_secret |= is_secret;
            if is_secret || (follows_secret && is_shifted) {
                *cell = "";
            }
        }
        cells
    }
}

/// Decodes a text file, and refuses the formats that are recognisably something else.
pub(super) fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, FileError> {
    if let Some((_, name)) = OTHER_FORMATS.iter().find(|(magic, _)| bytes.starts_with(magic)) {
        return Err(FileError::UnsupportedFormat(name));
    }

    let text =
        text::decode_table(bytes).map_err(|error| FileError::Unreadable(error.to_string()))?;
    let head = text[..text.floor_char_boundary(1_024)].trim_start();
    let controls = head.matches(|c: char| c < '\t' || ('\u{e}'..'\u{1a}').contains(&c));

    let lower = head.to_ascii_lowercase();
    let begins = |starts: &[&str]| starts.iter().any(|start| lower.starts_with(start));
    let other = if controls.count() > 4 + head.len() / 32 {
        "binary"
    } else if begins(&["<!doctype", "<html", "<table", "<?xml"]) {
        "HTML or XML"
    } else if begins(&["{", "[{", "[\n", "[\r"]) {
        "JSON"
    } else {
        return Ok(text);
    };
    Err(FileError::UnsupportedFormat(other))
}
