//! CSV and XLSX exports of members, desks, bookings, usage, the statement and invoices.

mod charges;
pub mod csv;
mod invoices;
mod lists;
mod members;
mod selection;
mod spreadsheet;
mod statement;

use std::sync::Arc;

use mesto_booking::model::Space;
use mesto_booking::query;
use mesto_booking::values::Month;
use tokio::sync::OwnedSemaphorePermit;

use self::invoices::Invoices;
pub use self::selection::{Selection, UnusableFilter};
use self::spreadsheet::SpreadsheetWriter;
use crate::shared::{Admin, Caller, Consistency, Failure, Indexed, ReadView, boxed};
use crate::use_cases::memberships::all_spaces;
use crate::use_cases::memberships::balances::today_for;
use crate::use_cases::{MonthInvoices, Service};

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
    /// The statement, itemised.
    Charges,
    Invoices,
}

impl ExportKind {
    pub const ALL: [Self; 7] = [
        Self::Members,
        Self::Desks,
        Self::Bookings,
        Self::Usage,
        Self::Statement,
        Self::Charges,
        Self::Invoices,
    ];

    pub fn name(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Desks => "desks",
            Self::Bookings => "bookings",
            Self::Usage => "usage",
            Self::Statement => "statement",
            Self::Charges => "charges",
            Self::Invoices => "invoices",
        }
    }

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
    #[boxed]
    pub async fn export_list(
        self: &'async_recursion Arc<Self>,
        admin: &Admin,
        subject: ExportKind,
        format: ExportFormat,
        selection: &Selection,
    ) -> Result<Indexed<Export>, Failure> {
        let named_space = match subject {
            ExportKind::Members | ExportKind::Statement | ExportKind::Invoices => None,
            ExportKind::Desks | ExportKind::Bookings | ExportKind::Usage | ExportKind::Charges => {
                selection.space.as_deref()
            }
        };
        let Indexed { value: spaces, index } = self
            .read_as_admin(admin, |view| selected_spaces(view, named_space))
            .await?
            .found_or(Failure::NotFound("space"))?;

        let turn = self.export_turn().await?;
        let is_one_space = named_space.is_some();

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
        if matches!(subject, ExportKind::Statement | ExportKind::Charges) {
            let read =
                self.statement_for(admin, Consistency::LOCAL, selection.month, selection.payer);
            let mut read = read.await?.value;
            if let Some(payer) = selection.payer {
                read.entries.retain(|entry| entry.figures.payer == payer);
            }
            name = format!("{name}-{}", read.month);
            statement = Some(read);
        }
        let mut documents = None;
        if subject == ExportKind::Invoices {
            let (read, words) = self.invoices_to_export(admin, selection).await?;
            name = words.join("-");
            documents = Some(read);
        }
        if let Some(part) = selection.part.filter(|_| statement.is_some() || documents.is_some()) {
            name = format!("{name}-{part}");
        }

        let service = Arc::clone(self);
        let selection = selection.clone();
        let reader = admin.actor().into();
        let written = tokio::task::spawn_blocking(move || {
            // The task holds the turn, since it runs on even if the request is dropped.
            let _turn = turn;

            let mut writer = match format {
                ExportFormat::Csv { separator }
                    if subject == ExportKind::Invoices
                        && (separator == ',' || selection.program.is_some()) =>
                {
                    SpreadsheetWriter::for_accounting(separator)
                }
                _ => SpreadsheetWriter::new(format, subject.name())?,
            };
            match (subject, usage, statement) {
                _ if let Some(documents) = &documents => {
                    invoices::write(&mut writer, documents, &selection)
                }
                (_, Some(usage), _) => lists::usage(&mut writer, &usage),
                (ExportKind::Charges, _, Some(statement)) => {
                    let space = if is_one_space { spaces.first() } else { None };
                    let space = space.map(|space| (space.id, space.details.slug.as_str()));
                    charges::write(&mut writer, &statement, space)
                }
                (.., Some(statement)) => statement::write(&mut writer, &statement),
                (ExportKind::Desks, ..) => lists::desks(&mut writer, &service, &spaces),
                (ExportKind::Bookings, ..) => {
                    lists::bookings(&mut writer, &service, reader, &spaces, &selection)
                }
                _ => members::write(&mut writer, &service),
            }?;
            writer.finish(&name)
        });

        let value = written.await.map_err(|_| Failure::Internal("an export panicked"))??;
        Ok(Indexed { value, index })
    }

    /// The selected invoices, and the words of their file's name. That is such as
    /// `invoices-2027-03-xero-preview` for a month that can still change.
    async fn invoices_to_export(
        &self,
        admin: &Admin,
        selection: &Selection,
    ) -> Result<(Invoices, Vec<String>), Failure> {
        let (invoices, mut words) = if let Some(id) = selection.invoice {
            let document = self.invoice(admin, Consistency::LOCAL, id).await?.value.document;
            let is_unusual = |letter: char| !letter.is_ascii_alphanumeric();
            let words = vec!["invoice".to_owned(), document.number.replace(is_unusual, "-")];
            let prices = self.prices_for_form()?.list;
            (Invoices { documents: vec![document], prices, is_preview: false }, words)
        } else {
            let read =
                self.month_invoices(admin, Consistency::LOCAL, selection.month, selection.payer);
            let MonthInvoices { statement, all } = read.await?.value;
            let words = vec!["invoices".to_owned(), statement.month.to_string()];
            let is_preview = statement.closed_at.is_none();
            (Invoices { documents: all, prices: statement.prices, is_preview }, words)
        };

        words.extend(selection.program.map(|program| program.name().to_owned()));
        words.extend(invoices.is_preview.then(|| "preview".to_owned()));
        words.extend(selection.without_early.then(|| "without-early".to_owned()));
        words.extend(selection.allows_incomplete.then(|| "incomplete".to_owned()));
        Ok((invoices, words))
    }

    /// The itemised file of the caller's own lines, and of those of the team that they manage. It
    /// is for the current month unless another is given.
    #[boxed]
    pub async fn export_own_charges(
        &self,
        caller: &Caller,
        format: ExportFormat,
        month: Option<Month>,
    ) -> Result<Indexed<Export>, Failure> {
        let today = self.read_local(|view| today_for(view, caller.user))?.value;
        let month = month.unwrap_or(Month::of(today));
        let Indexed { value: statement, index } =
            self.own_statement(caller, Consistency::Linearizable, month).await?;

        let turn = self.export_turn().await?;
        let written = tokio::task::spawn_blocking(move || {
            let _turn = turn;
            let name = ExportKind::Charges.name();
            let mut writer = SpreadsheetWriter::new(format, name)?;
            charges::write(&mut writer, &statement, None)?;
            writer.finish(&format!("{name}-{month}"))
        });

        let value = written.await.map_err(|_| Failure::Internal("an export panicked"))??;
        Ok(Indexed { value, index })
    }

    async fn export_turn(&self) -> Result<OwnedSemaphorePermit, Failure> {
        let acquire = Arc::clone(&self.export_turns).acquire_owned();
        let turn = tokio::time::timeout(self.read_deadline(), acquire).await;
        turn.ok().and_then(Result::ok).ok_or(Failure::Busy)
    }
}

/// Returns the space with this id or slug, or without a name all spaces that are not archived.
fn selected_spaces(view: &ReadView<'_>, name: Option<&str>) -> Option<Vec<Space>> {
    match name {
        Some(name) => query::space_by_id_or_slug(view.store, name).map(|space| vec![space]),
        None => Some(all_spaces(view).into_iter().filter(|space| !space.is_archived()).collect()),
    }
}
