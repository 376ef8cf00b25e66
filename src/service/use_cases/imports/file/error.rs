//! The reasons for which a whole file is refused.

use super::{Field, MAX_COLUMNS, MAX_FILE_BYTES, MAX_ROWS};

/// Why a file cannot be imported.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum FileError {
    #[error("the file is larger than {} MiB; split it", MAX_FILE_BYTES >> 20)]
    TooLarge,
    #[error("the file has more than {MAX_ROWS} rows; split it")]
    TooManyRows,
    #[error("the file has more than {MAX_COLUMNS} columns; remove those that are not needed")]
    TooManyColumns,
    #[error("the file unpacks to too much data; split it, or save it as CSV")]
    UnpacksTooLarge,
    #[error("the file is empty")]
    Empty,
    /// Names the format, such as `PDF`.
    #[error("the file's format is {0}, which cannot be imported here; save it as XLSX or CSV")]
    UnsupportedFormat(&'static str),
    #[error("the file cannot be read: {0}")]
    Unreadable(String),
    #[error("a quotation mark in row {row} is never closed")]
    UnclosedQuote { row: u32 },
    #[error("no column was recognised as {}; put that name above the column, or assign the column", names(.0))]
    MissingColumns(Vec<Field>),
    #[error("the columns \"{first}\" and \"{second}\" both stand for {}; remove or rename one", .field.name())]
    DuplicateColumn { field: Field, first: String, second: String },
    #[error(
        "the remark in the header \"{0}\" is not understood and may change what the column means; remove the remark, or assign the column. A time zone is written like (UTC) or (Europe/Berlin)"
    )]
    UnclearColumn(String),
    #[error("no column has the header or the letter \"{0}\"")]
    UnknownColumn(String),
    #[error("the sheets {} each have such a list; name the sheet, and import one at a time", quoted(.0))]
    SeveralSheets(Vec<String>),
    #[error("the file has no sheet \"{0}\"")]
    UnknownSheet(String),
    #[error(
        "the date \"{text}\" in row {row} is ambiguous: the file does not show whether the day or the month comes first; set date_order to dmy or mdy"
    )]
    AmbiguousDates { row: u32, text: String },
    #[error(
        "row {day_first} has the day before the month and row {month_first} has the month before the day; write all dates in one way, or set date_order"
    )]
    MixedDates { day_first: u32, month_first: u32 },
}

fn names(fields: &[Field]) -> String {
    let names = fields.iter().map(|field| field.name());
    names.collect::<Vec<_>>().join(", ")
}

fn quoted(names: &[String]) -> String {
    let names = names.iter().map(|name| format!("\"{name}\""));
    names.collect::<Vec<_>>().join(" and ")
}

impl FileError {
    pub fn code(&self) -> &'static str {
        match self {
            Self::TooLarge => "file_too_large",
            Self::TooManyRows => "too_many_rows",
            Self::TooManyColumns => "too_many_columns",
            Self::UnpacksTooLarge => "unpacks_too_large",
            Self::Empty => "empty_file",
            Self::UnsupportedFormat(_) => "unsupported_format",
            Self::Unreadable(_) | Self::SeveralSheets(_) => "unreadable_file",
            Self::UnclosedQuote { .. } => "unclosed_quote",
            Self::MissingColumns(_) => "missing_columns",
            Self::DuplicateColumn { .. } => "duplicate_column",
            Self::UnclearColumn(_) => "unclear_column",
            Self::UnknownColumn(_) => "unknown_column",
            Self::UnknownSheet(_) => "unknown_sheet",
            Self::AmbiguousDates { .. } => "ambiguous_dates",
            Self::MixedDates { .. } => "mixed_dates",
        }
    }
}
