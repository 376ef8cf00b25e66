//! Passing an import through the [review](crate::use_cases::review) of a change of terms.

use std::sync::Arc;

use super::file::{FileKind, FileTable};
use super::{Import, ImportFailure, ImportReport, Job};
use crate::shared::{Admin, Context, Indexed, boxed};
use crate::use_cases::{Reviewed, Service};

/// A review holds all writes of its import in memory, and every payer's lines. The dry run of a
/// longer file decides each batch by itself, and keeps only the report.
pub const MAX_REVIEWED_ROWS: usize = 10_000;

impl Import {
    /// Whether the dry run of this table has a review. Bookings change no terms.
    pub fn has_review(&self, table: &FileTable) -> bool {
        self.kind != FileKind::Bookings && table.row_count() <= MAX_REVIEWED_ROWS
    }
}

impl Service {
    /// Imports a table, unless its review has another digest than the one that the administrator
    /// has `confirmed`.
    #[boxed]
    pub async fn confirm_import(
        self: &'async_recursion Arc<Self>,
        admin: &Admin,
        context: &Context,
        import: &Import,
        (table, confirmed): (&Arc<FileTable>, Option<&str>),
    ) -> Result<Reviewed<ImportReport>, ImportFailure> {
        let job = self.import_job(admin, context, import).await;
        let run = |service| job.run_on(service, Arc::clone(table));

        if import.has_review(table) {
            self.review_or_save(admin, confirmed, run).await
        } else {
            Ok(Reviewed::Saved { value: run(Arc::clone(self)).await?, undo: None })
        }
    }
}

impl Job<'_> {
    /// Imports a table. A dry run adds the review to its report.
    pub(super) async fn run_or_review(
        &self,
        table: Arc<FileTable>,
    ) -> Result<Indexed<ImportReport>, ImportFailure> {
        if !self.import.dry_run || !self.import.has_review(&table) {
            return self.run_table(table).await;
        }

        let dry_run = self.service.begin_dry_run(self.admin).await?;
        let report = self.run_on(Arc::clone(dry_run.service()), table).await?;
        let Indexed { value: review, index } = dry_run.review().await?;
        Ok(Indexed { value: ImportReport { review: Some(Box::new(review)), ..report }, index })
    }

    /// Makes all writes of the import on a service, within this job's turn.
    async fn run_on(
        &self,
        service: Arc<Service>,
        table: Arc<FileTable>,
    ) -> Result<ImportReport, ImportFailure> {
        let import = Import { dry_run: false, ..self.import.clone() };
        let job = Job { service: &service, import: &import, ..self.clone() };
        Ok(job.run_table(table).await?.value)
    }
}
