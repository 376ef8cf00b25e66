//! Reading import files: CSV, TSV, XLSX and iCalendar, as people save them.
//!
//! Everything here is pure and synchronous, and knows nothing of the stored data. A large file takes seconds, so call it off
//! the async threads. [`Table::read`] finds the header, which is enough for a preview; [`Table::rows`] gives the typed rows.

mod calendar;
mod cells;
mod dates;
mod delimited;
mod headers;
mod places;
mod rows;
mod table;
#[cfg(test)]
mod tests;
mod times;
mod workbook;
mod zones;

use jiff::{Timestamp, civil::DateTime};
use mesto_booking::{accounts::account::RoleKind, spaces::desk_kind::DeskKind};

pub use self::{rows::Rows, table::Table};

pub const MAX_FILE_BYTES: usize = 20 << 20;
/// Rows below the header that are not empty.
pub const MAX_ROWS: usize = 200_000;
pub const MAX_COLUMNS: usize = 256;
/// What an XLSX file may unpack to.
pub const MAX_UNPACKED_BYTES: usize = 160 << 20;

/// What a file lists.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Kind {
    Members,
    Desks,
    Bookings,
}

impl Kind {
    pub const ALL: [Self; 3] = [Self::Members, Self::Desks, Self::Bookings];

    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Desks => "desks",
            Self::Bookings => "bookings",
        }
    }

    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// The fields that a column of such a file can hold.
    #[must_use]
    pub fn fields(self) -> &'static [Field] {
        use Field::*;
        match self {
            Self::Members => &[Email, Name, FirstName, LastName, Role, Plan, Status, Space],
            Self::Desks => &[Hall, Label, Zone, Kind, Capacity, Features, X, Y, Space],
            Self::Bookings => &[
                Email, Name, FirstName, LastName, Desk, Hall, Start, End, Date, StartTime, EndDate,
                EndTime, Title, Status, Space,
            ],
        }
    }
}

/// What a column holds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Field {
    Email,
    Name,
    FirstName,
    LastName,
    Role,
    Plan,
    Hall,
    Label,
    Zone,
    Kind,
    Capacity,
    Features,
    X,
    Y,
    Desk,
    Start,
    End,
    /// The day of the start, and of the end unless that has its own.
    Date,
    StartTime,
    EndDate,
    EndTime,
    Title,
    /// Marks cancelled bookings and inactive members.
    Status,
    /// A space's slug.
    Space,
}

impl Field {
    /// Its stable name, which is also a header that is recognised.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Email => "email",
            Self::Name => "name",
            Self::FirstName => "first_name",
            Self::LastName => "last_name",
            Self::Role => "role",
            Self::Plan => "plan",
            Self::Hall => "hall",
            Self::Label => "label",
            Self::Zone => "zone",
            Self::Kind => "kind",
            Self::Capacity => "capacity",
            Self::Features => "features",
            Self::X => "x",
            Self::Y => "y",
            Self::Desk => "desk",
            Self::Start => "start",
            Self::End => "end",
            Self::Date => "date",
            Self::StartTime => "start_time",
            Self::EndDate => "end_date",
            Self::EndTime => "end_time",
            Self::Title => "title",
            Self::Status => "status",
            Self::Space => "space_slug",
        }
    }

    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        let mut all = Kind::ALL.into_iter().flat_map(Kind::fields).copied();
        all.find(|field| field.name() == name)
    }
}

/// How `04/05/2027` is read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DateOrder {
    DayFirst,
    MonthFirst,
}

impl DateOrder {
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::DayFirst => "dmy",
            Self::MonthFirst => "mdy",
        }
    }

    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        let all = [Self::DayFirst, Self::MonthFirst];
        all.into_iter().find(|order| order.name() == name)
    }
}

/// What the administrator says about a file.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Options {
    pub date_order: Option<DateOrder>,
    /// Columns by index from 0, each with its field or with `None` to ignore it. The other columns go by their headers.
    pub columns: Vec<(usize, Option<Field>)>,
    /// The address of the member for bookings that name nobody, as in a personal calendar.
    pub email: Option<String>,
}

/// A column of the file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Column {
    pub header: String,
    /// `None` if the column is ignored.
    pub field: Option<Field>,
    /// A password column: its cells are dropped, and it cannot be assigned.
    pub is_secret: bool,
}

/// A row as text, with one cell for each column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PreviewRow {
    pub number: u32,
    pub cells: Vec<String>,
}

/// A row below the header that is not empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    /// As a spreadsheet shows it, from 1. In a calendar, events and their repetitions are counted from 1.
    pub number: u32,
    pub record: Result<Record, Problem>,
}

/// The values of a row. Texts are cleaned ([`crate::text::clean`]) and never empty, but not checked against the domain's
/// types. `None` is an empty cell or a missing column; [`Table::header_of`] tells which.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Record {
    Member(MemberRow),
    Desk(DeskRow),
    Booking(BookingRow),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberRow {
    pub email: String,
    /// From one column, or the first and the last name joined.
    pub name: Option<String>,
    pub role: Option<RoleKind>,
    pub plan: Option<String>,
    /// Whether the file gives the member a status other than active.
    pub is_inactive: bool,
    /// The slug of the space of a front desk.
    pub space: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DeskRow {
    pub hall: Option<String>,
    pub label: String,
    pub zone: Option<String>,
    pub kind: Option<DeskKind>,
    pub capacity: Option<u16>,
    pub features: Vec<String>,
    /// `x` and `y`.
    pub at: Option<(u16, u16)>,
    /// The slug of the row's space. Only exports of several spaces have it; a row of another space must not be imported.
    pub space: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BookingRow {
    /// This, `name` or both are there.
    pub email: Option<String>,
    pub name: Option<String>,
    pub desk: String,
    pub hall: Option<String>,
    pub start: Moment,
    /// Exclusive. `23:59`, `24:00` and an end without a time are the following midnight already.
    pub end: Moment,
    /// The file gives days without times: `start` and `end` are local midnights.
    pub whole_days: bool,
    pub title: Option<String>,
    /// The file marks it as cancelled: it must not be booked.
    pub cancelled: bool,
    /// As in [`DeskRow::space`].
    pub space: Option<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Moment {
    /// In the space's time zone.
    Local(DateTime),
    /// The file gives an offset or a time zone.
    Exact(Timestamp),
}

/// Why a row cannot be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Problem {
    /// The header of the column as the file spells it, unless the whole row is at fault.
    pub column: Option<String>,
    /// Stable, in snake case; docs/api/imports.md lists them.
    pub code: &'static str,
    pub detail: String,
}

/// The start of a cell, short enough to be quoted in a message.
fn excerpt(text: &str, chars: usize) -> String {
    match text.char_indices().nth(chars) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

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
    #[error("no column was recognised as {}; put that name above the column", names(.0))]
    MissingColumns(Vec<Field>),
    #[error("the columns \"{first}\" and \"{second}\" both stand for {}; remove or rename one", .field.name())]
    DuplicateColumn {
        field: Field,
        first: String,
        second: String,
    },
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

impl FileError {
    #[must_use]
    pub fn code(&self) -> &'static str {
        match self {
            Self::TooLarge => "file_too_large",
            Self::TooManyRows => "too_many_rows",
            Self::TooManyColumns => "too_many_columns",
            Self::UnpacksTooLarge => "unpacks_too_large",
            Self::Empty => "empty_file",
            Self::UnsupportedFormat(_) => "unsupported_format",
            Self::Unreadable(_) => "unreadable_file",
            Self::UnclosedQuote { .. } => "unclosed_quote",
            Self::MissingColumns(_) => "missing_columns",
            Self::DuplicateColumn { .. } => "duplicate_column",
            Self::AmbiguousDates { .. } => "ambiguous_dates",
            Self::MixedDates { .. } => "mixed_dates",
        }
    }
}
