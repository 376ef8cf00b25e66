//! Exports of members, desks, bookings, usage and the statement as CSV and XLSX files.

pub mod csv;
mod lists;
mod spreadsheet;
mod statement;

use std::sync::Arc;

use jiff::civil::Date;
use mesto_booking::{query, statistics::Month};

use self::spreadsheet::SpreadsheetWriter;
use crate::{Admin, Consistency, Failure, Indexed, Service, memberships::all_spaces};

/// A sheet of Excel holds a few more.
pub const MAX_EXPORTED_ROWS: u32 = 1_000_000;
/// How many files a node writes at a time. Each is held in memory until it is sent.
pub(crate) const CONCURRENT_EXPORTS: usize = 2;

/// The kind of records to export.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExportKind {
    Members,
    Desks,
    Bookings,
    Usage,
    Statement,
}

impl ExportKind {
    pub const ALL: [Self; 5] =
        [Self::Members, Self::Desks, Self::Bookings, Self::Usage, Self::Statement];

    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Desks => "desks",
            Self::Bookings => "bookings",
            Self::Usage => "usage",
            Self::Statement => "statement",
        }
    }

    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.name() == name)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExportFormat {
    /// Excel expects the separator of its locale: a semicolon where the comma is the decimal mark.
    Csv {
        separator: char,
    },
    Xlsx,
}

/// The rows to export. Each subject uses the parts that fit it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Selection {
    /// The id or slug of a space; all spaces if `None`. Not for members or the statement.
    pub space: Option<String>,
    /// Bookings that start on this local day or later.
    pub from: Option<Date>,
    /// Bookings that start on this local day or earlier.
    pub until: Option<Date>,
    /// The month of usage or of the statement; the current one if `None`.
    pub month: Option<Month>,
}

/// A file to download.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Export {
    /// ASCII without quotes, so it fits into `Content-Disposition`.
    pub name: String,
    pub content_type: &'static str,
    pub bytes: Vec<u8>,
}

impl Service {
    /// Writes a file from many short reads, so a change during a long export may or may not be in it.
    ///
    /// # Errors
    /// Fails if there is no such space, if there are too many rows for one file, or if other exports keep the node busy.
    #[crate::boxed]
    pub async fn export_list(
        self: &'async_recursion Arc<Self>,
        admin: &Admin,
        subject: ExportKind,
        format: ExportFormat,
        selection: &Selection,
    ) -> Result<Indexed<Export>, Failure> {
        let named = selection
            .space
            .as_deref()
            .filter(|_| !matches!(subject, ExportKind::Members | ExportKind::Statement));
        let spaces = self.read_as_admin(admin, |view| match named {
            Some(name) => query::space_by_id_or_slug(view.store, name).map(|space| vec![space]),
            None => {
                Some(Vec::from_iter(all_spaces(view).into_iter().filter(|it| !it.is_archived())))
            }
        });
        let Indexed { value: spaces, index } =
            spaces.await?.found_or(Failure::NotFound("space"))?;
        let turn = Arc::clone(&self.export_turns).acquire_owned();
        let turn = tokio::time::timeout(self.read_deadline(), turn).await;
        let turn = turn.ok().and_then(Result::ok).ok_or(Failure::Busy)?;
        let mut name = subject.name().to_owned();
        if let (Some(_), [space]) = (named, &spaces[..]) {
            name = format!("{name}-{}", space.details.slug);
        }
        let mut usage = None;
        if subject == ExportKind::Usage {
            let read = self.usage(admin, Consistency::LOCAL, selection.month, named);
            let read = usage.insert(read.await?.value);
            name = format!("{name}-{}", read.statement.month);
        }
        let mut statement = None;
        if subject == ExportKind::Statement {
            let read = self.statement(admin, Consistency::LOCAL, selection.month);
            name = format!("{name}-{}", statement.insert(read.await?.value).month);
        }
        let service = Arc::clone(self);
        let selection = selection.clone();
        let reader = admin.actor().into();
        let written = tokio::task::spawn_blocking(move || {
            let _turn = turn;
            let mut sheet = SpreadsheetWriter::new(format, subject.name())?;
            match (subject, usage, statement) {
                (_, Some(usage), _) => lists::usage(&mut sheet, &usage),
                (.., Some(statement)) => statement::write(&mut sheet, &statement),
                (ExportKind::Desks, ..) => lists::desks(&mut sheet, &service, &spaces),
                (ExportKind::Bookings, ..) => {
                    lists::bookings(&mut sheet, &service, reader, &spaces, &selection)
                }
                _ => lists::members(&mut sheet, &service),
            }?;
            sheet.finish(&name)
        });
        let value = written.await.map_err(|_| Failure::Internal("an export panicked"))??;
        Ok(Indexed { value, index })
    }
}
