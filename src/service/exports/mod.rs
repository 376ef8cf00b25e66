//! Exports of members, desks, bookings, usage and the statement as CSV and XLSX files.

pub mod csv;
mod lists;
mod spreadsheet;
mod statement;

use std::sync::Arc;

use jiff::civil::Date;
use mesto_booking::{query, spaces::layout::Space, statistics::Month};

use self::spreadsheet::SpreadsheetWriter;
use crate::{Admin, Consistency, Failure, Indexed, ReadView, Service, memberships::all_spaces};

/// The most rows in one export. An Excel worksheet holds slightly more.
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
        Self::ALL.into_iter().find(|kind| kind.name() == name)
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
    /// Writes a file from many short reads, so a change during a long export may or may not be in
    /// it.
    ///
    /// # Errors
    /// Fails if there is no such space, if there are too many rows for one file, or if other
    /// exports keep the node busy.
    #[crate::boxed]
    pub async fn export_list(
        self: &'async_recursion Arc<Self>,
        admin: &Admin,
        subject: ExportKind,
        format: ExportFormat,
        selection: &Selection,
    ) -> Result<Indexed<Export>, Failure> {
        let named_space = match subject {
            ExportKind::Members | ExportKind::Statement => None,
            ExportKind::Desks | ExportKind::Bookings | ExportKind::Usage => {
                selection.space.as_deref()
            }
        };
        let Indexed { value: spaces, index } = self
            .read_as_admin(admin, |view| selected_spaces(view, named_space))
            .await?
            .found_or(Failure::NotFound("space"))?;

        let acquire = Arc::clone(&self.export_turns).acquire_owned();
        let Ok(Ok(turn)) = tokio::time::timeout(self.read_deadline(), acquire).await else {
            return Err(Failure::Busy);
        };

        let mut name = subject.name().to_owned();
        if let (Some(_), [space]) = (named_space, &spaces[..]) {
            name = format!("{name}-{}", space.details.slug);
        }

        // Usage and the statement are read here, whole. The lists are read while they are written.
        let mut usage = None;
        if subject == ExportKind::Usage {
            let read =
                self.usage(admin, Consistency::LOCAL, selection.month, named_space).await?.value;
            name = format!("{name}-{}", read.statement.month);
            usage = Some(read);
        }
        let mut statement = None;
        if subject == ExportKind::Statement {
            let read = self.statement(admin, Consistency::LOCAL, selection.month).await?.value;
            name = format!("{name}-{}", read.month);
            statement = Some(read);
        }

        let service = Arc::clone(self);
        let selection = selection.clone();
        let reader = admin.actor().into();
        let written = tokio::task::spawn_blocking(move || {
            // The task holds the turn, since it runs on even if the request is dropped.
            let _turn = turn;

            let mut writer = SpreadsheetWriter::new(format, subject.name())?;
            match (subject, usage, statement) {
                (_, Some(usage), _) => lists::usage(&mut writer, &usage),
                (.., Some(statement)) => statement::write(&mut writer, &statement),
                (ExportKind::Desks, ..) => lists::desks(&mut writer, &service, &spaces),
                (ExportKind::Bookings, ..) => {
                    lists::bookings(&mut writer, &service, reader, &spaces, &selection)
                }
                _ => lists::members(&mut writer, &service),
            }?;
            writer.finish(&name)
        });

        let value = written.await.map_err(|_| Failure::Internal("an export panicked"))??;
        Ok(Indexed { value, index })
    }
}

/// Returns the space with this id or slug, or without a name all spaces that are not archived.
fn selected_spaces(view: &ReadView<'_>, name: Option<&str>) -> Option<Vec<Space>> {
    match name {
        Some(name) => query::space_by_id_or_slug(view.store, name).map(|space| vec![space]),
        None => Some(all_spaces(view).into_iter().filter(|space| !space.is_archived()).collect()),
    }
}
