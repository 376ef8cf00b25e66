//! The report of an import: its counts, and the problem of each refused row.

use mesto_booking::values::LocalDate;

use super::{
    file::{self, Field, FileKind, FileTable},
    preview::{PREVIEW_ROWS, PreviewValue, StoredRow},
};
use crate::shared::Failure;
use crate::shared::{FieldError, Typed, text};
use crate::use_cases::Review;

/// How much of a cell or a header a problem quotes, in characters.
const QUOTED_CHARS: usize = 80;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ImportReport {
    /// The sum of the next four.
    pub rows: usize,
    pub created: usize,
    pub updated: usize,
    pub unchanged: usize,
    pub refused: usize,
    /// Members who are emailed an invitation.
    pub invited: usize,
    /// The worksheet that was read, if the file is a workbook.
    pub sheet: Option<String>,
    /// The ignored worksheets and columns, and then one for each refused row, in the order of the
    /// file.
    pub problems: Vec<ImportProblem>,
    /// Warnings about rows that are not refused, in the order of the file.
    pub warnings: Vec<ImportProblem>,
    /// The first rows that are not refused, as they are stored.
    pub preview: Vec<StoredRow>,
    /// Set by the dry run of an import that [has one](super::Import::has_review).
    pub review: Option<Box<Review>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportProblem {
    /// As a spreadsheet shows it, from 1; `None` for an ignored worksheet or column.
    pub row: Option<u32>,
    /// The column's header, unless the whole row is at fault.
    pub column: Option<String>,
    /// Stable, in snake case; docs/api/imports.md lists them.
    pub code: &'static str,
    pub detail: String,
}

/// Why a row is refused.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct RowError {
    field: Option<Field>,
    code: &'static str,
    detail: String,
}

impl RowError {
    /// The error of a request whose fields are named as the columns are.
    pub(super) fn into_failure(self) -> Failure {
        let pointer = self.field.map_or_default(|field| format!("/{}", field.name()));
        Failure::field(&pointer, "out_of_range", self.detail)
    }

    pub(super) fn new(
        field: impl Into<Option<Field>>,
        code: &'static str,
        detail: impl Into<String>,
    ) -> Self {
        Self { field: field.into(), code, detail: detail.into() }
    }

    pub(super) fn of_field(field: Field, error: FieldError) -> Self {
        Self::new(field, error.code, error.detail)
    }

    /// Names the date, if the row represents several bookings.
    pub(super) fn on(mut self, date: Option<LocalDate>) -> Self {
        if let Some(date) = date {
            self.detail = format!("{date}: {}", self.detail);
        }
        self
    }

    pub(super) fn duplicate(field: impl Into<Option<Field>>, what: &str, first: u32) -> Self {
        let detail = format!("row {first} has the same {what}");
        Self::new(field, "duplicate", detail)
    }

    pub(super) fn unknown(field: Field, code: &'static str, what: &str, cell: &str) -> Self {
        Self::new(field, code, format!("there is no {what} “{}”", cut(cell)))
    }
}

/// Reads a cell as one of the domain's texts.
pub(super) fn parse<T: Typed>(field: Field, cell: &str) -> Result<T, RowError> {
    text::parse(cell).map_err(|error| RowError::of_field(field, error))
}

/// Refuses a row that names another space than the one with this slug.
pub(super) fn check_space(cell: Option<&str>, slug: &str) -> Result<(), RowError> {
    match cell.filter(|cell| !cell.eq_ignore_ascii_case(slug)) {
        Some(other) => {
            let detail = format!("the row belongs to the space “{}”", cut(other));
            Err(RowError::new(Field::Space, "other_space", detail))
        }
        None => Ok(()),
    }
}

fn cut(text: &str) -> String {
    text.chars().take(QUOTED_CHARS).collect()
}

/// A report under construction.
#[derive(Debug, Default)]
pub(super) struct Tally {
    pub(super) report: ImportReport,
    /// The file's header of each field, by which a problem names its column.
    headers: Vec<(Field, String)>,
}

impl Tally {
    pub(super) fn of(table: &FileTable, kind: FileKind) -> Self {
        let header = |field: &Field| Some((*field, cut(table.header_of(*field)?)));

        let ignored = |header: String| ImportProblem {
            row: None,
            column: Some(cut(&header)),
            code: "ignored_column",
            detail: format!("the column “{}” is ignored", cut(&header)),
        };
        let others = table.sheets().iter().filter(|name| Some(name.as_str()) != table.sheet());
        let others = others.map(|name| ImportProblem {
            row: None,
            column: None,
            code: "ignored_sheet",
            detail: format!("the sheet “{}” is not read", cut(name)),
        });

        Self {
            headers: kind.fields().iter().filter_map(header).collect(),
            report: ImportReport {
                sheet: table.sheet().map(str::to_owned),
                problems: others.chain(table.ignored().into_iter().map(ignored)).collect(),
                ..ImportReport::default()
            },
        }
    }

    pub(super) fn refuse(&mut self, row: u32, error: RowError) {
        let header = self.headers.iter().find(|(field, _)| Some(*field) == error.field);
        let problem = file::RowProblem {
            column: header.map(|(_, header)| header.clone()),
            code: error.code,
            detail: error.detail,
        };
        self.unreadable(row, problem);
    }

    pub(super) fn warn(&mut self, row: u32, warning: RowError) {
        let header = self.headers.iter().find(|(field, _)| Some(*field) == warning.field);
        self.report.warnings.push(ImportProblem {
            row: Some(row),
            column: header.map(|(_, header)| header.clone()),
            code: warning.code,
            detail: warning.detail,
        });
    }

    pub(super) fn unreadable(&mut self, row: u32, problem: file::RowProblem) {
        self.report.refused += 1;
        self.report.problems.push(ImportProblem {
            row: Some(row),
            column: problem.column.as_deref().map(cut),
            code: problem.code,
            detail: problem.detail,
        });
    }

    /// Adds a row to the preview if it is among the first. Rows may come in any order.
    pub(super) fn preview(
        &mut self,
        row: u32,
        values: impl FnOnce() -> Vec<(Field, PreviewValue)>,
    ) {
        let preview = &mut self.report.preview;
        let at = preview.partition_point(|stored| stored.row <= row);
        if at < PREVIEW_ROWS {
            preview.insert(at, StoredRow { row, values: values() });
            preview.truncate(PREVIEW_ROWS);
        }
    }

    pub(super) fn counted(&self) -> usize {
        let report = &self.report;
        report.created + report.updated + report.unchanged + report.refused
    }

    pub(super) fn finish(self) -> ImportReport {
        let rows = self.counted();
        let mut report = ImportReport { rows, ..self.report };
        report.problems.sort_by_key(|problem| problem.row);
        report
    }
}
