//! Imports of members, desks and bookings from files.
//!
//! ```text
//! bytes ─ file ─▶ rows ─ members, bookings ─▶ batches ─▶ the log, or a dry run ─▶ Report
//!                    └── desks, layout ─────▶ floors ──┘
//! ```
//!
//! A row that is stored already changes nothing, so an import that was interrupted is simply
//! repeated. A node runs one import at a time, on a blocking thread, with one batch in the log at a
//! time.
//!
//! The dry run of members or desks is the import itself, on the service of a
//! [review](super::review).

mod batches;
mod bookings;
mod desks;
pub mod file;
pub mod invitations;
pub mod layout;
mod member_dates;
mod members;
mod names;
mod new_teams;
pub mod one_member;
mod places;
mod preview;
mod report;
mod review;
mod unproven;

use std::sync::Arc;

use bytes::Bytes;
use mesto_booking::model::Space;
use mesto_booking::query;
use mesto_booking::values::Added;
use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use self::file::{DeskRow, FileError, FileKind, FileRow, FileTable, RowValues};
use self::report::Tally;
pub use self::{
    preview::{PreviewValue, StoredRow},
    report::{ImportProblem, ImportReport},
    review::MAX_REVIEWED_ROWS,
};
use crate::shared::{Admin, Consistency, Context, Failure, Indexed, ReadView, boxed};
use crate::use_cases::Service;
use crate::use_cases::memberships::all_spaces;

/// The codes of the problems that refuse no row.
pub const WARNINGS: [&str; 3] =
    [unproven::UNVERIFIED_ADDRESS, members::POSSIBLE_DUPLICATE, member_dates::UNUSED_DATE];

/// The parameters of an import, apart from the file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Import {
    pub kind: FileKind,
    /// The id or slug of the space of desks and bookings. It may be left out if there is only one
    /// space.
    pub space: Option<String>,
    /// Reports what would happen, and changes nothing.
    pub dry_run: bool,
    /// Emails an invitation to each member of the file who cannot sign in yet and has not been sent
    /// one.
    pub invite: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ImportFailure {
    /// Nothing has changed.
    File(FileError),
    Other(Failure),
}

impl From<FileError> for ImportFailure {
    fn from(error: FileError) -> Self {
        Self::File(error)
    }
}

impl From<Failure> for ImportFailure {
    fn from(failure: Failure) -> Self {
        Self::Other(failure)
    }
}

/// How far the running import is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ImportProgress {
    pub kind: FileKind,
    pub rows: usize,
    pub done: usize,
}

/// The imports of one node.
#[derive(Debug)]
pub(crate) struct Imports {
    turns: Arc<Semaphore>,
    progress: Arc<Mutex<Option<ImportProgress>>>,
}

impl Default for Imports {
    fn default() -> Self {
        Self { turns: Arc::new(Semaphore::new(1)), progress: Arc::default() }
    }
}

/// The right to run an import. Blocking work holds a clone, because it continues when its request
/// is dropped.
#[derive(Clone)]
struct ImportPermit(Arc<Running>);

struct Running {
    progress: Arc<Mutex<Option<ImportProgress>>>,
    _permit: OwnedSemaphorePermit,
}

impl Drop for Running {
    fn drop(&mut self) {
        *self.progress.lock() = None;
    }
}

impl Imports {
    async fn turn(&self) -> ImportPermit {
        let permit = Arc::clone(&self.turns).acquire_owned().await;
        ImportPermit(Arc::new(Running {
            progress: Arc::clone(&self.progress),
            _permit: permit.expect("the semaphore is never closed"),
        }))
    }
}

impl ImportPermit {
    /// Runs `work` off the async threads.
    async fn blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, Failure> {
        let turn = self.clone();
        let task = tokio::task::spawn_blocking(move || {
            let _turn = turn;
            work()
        });
        let panicked = |_| Failure::Internal("an import panicked");
        task.await.map_err(panicked)
    }

    async fn read(
        &self,
        kind: FileKind,
        bytes: Bytes,
        options: &file::Options,
    ) -> Result<Arc<FileTable>, ImportFailure> {
        let options = options.clone();
        let table = self.blocking(move || FileTable::read(&bytes, kind, &options));
        Ok(Arc::new(table.await??))
    }

    fn advance(&self, rows: usize) {
        if let Some(progress) = &mut *self.0.progress.lock() {
            // A row of several days counts for each.
            progress.done = progress.rows.min(progress.done + rows);
        }
    }
}

/// One running import.
#[derive(Clone)]
struct Job<'a> {
    service: &'a Arc<Service>,
    admin: &'a Admin,
    context: &'a Context,
    import: &'a Import,
    turn: ImportPermit,
    /// As the real service knows it; that of a dry run has no settings.
    has_mail_server: Added<11, bool>,
}

impl Service {
    /// Imports a file. Rows that are refused are left out, and reported.
    ///
    /// # Errors
    /// Fails if the file cannot be read or is ambiguous, or the space is not known.
    #[boxed]
    pub async fn import_file(
        self: &'async_recursion Arc<Self>,
        admin: &Admin,
        context: &Context,
        import: &Import,
        (bytes, options): (Bytes, &file::Options),
    ) -> Result<Indexed<ImportReport>, ImportFailure> {
        let job = self.import_job(admin, context, import).await;
        let table = job.turn.read(import.kind, bytes, options).await?;
        job.run_or_review(table).await
    }

    /// The first half of [`Self::import_file`], for a caller who shows a preview or offers the
    /// refused rows.
    #[boxed]
    pub async fn read_import_file(
        &self,
        kind: FileKind,
        bytes: Bytes,
        options: &file::Options,
    ) -> Result<Arc<FileTable>, ImportFailure> {
        self.imports.turn().await.read(kind, bytes, options).await
    }

    /// The second half of [`Self::import_file`].
    #[boxed]
    pub async fn import_table(
        self: &'async_recursion Arc<Self>,
        admin: &Admin,
        context: &Context,
        import: &Import,
        table: &Arc<FileTable>,
    ) -> Result<Indexed<ImportReport>, ImportFailure> {
        let job = self.import_job(admin, context, import).await;
        job.run_or_review(Arc::clone(table)).await
    }

    /// Imports desks that are given directly, without a file; the report counts them from 1.
    /// Missing halls are made, and desks without a position are laid out in rows.
    #[boxed]
    pub async fn import_desks(
        self: &'async_recursion Arc<Self>,
        admin: &Admin,
        context: &Context,
        space: &str,
        desks: Vec<DeskRow>,
    ) -> Result<Indexed<ImportReport>, Failure> {
        let import = Import {
            kind: FileKind::Desks,
            space: Some(space.to_owned()),
            dry_run: false,
            invite: false,
        };
        let rows = desks
            .into_iter()
            .zip(1..)
            .map(|(desk, number)| FileRow { number, record: Ok(RowValues::Desk(desk)) });

        let job = self.import_job(admin, context, &import).await;
        desks::import(&job, rows, Tally::default()).await
    }

    /// The import that this node is running.
    #[boxed]
    pub async fn import_progress(
        &self,
        admin: &Admin,
        consistency: Consistency,
    ) -> Result<Indexed<Option<ImportProgress>>, Failure> {
        let progress = |_: &ReadView<'_>| *self.imports.progress.lock();
        self.read_as_admin_at(admin, consistency, progress).await
    }

    /// Waits until no other import runs.
    async fn import_job<'a>(
        self: &'a Arc<Self>,
        admin: &'a Admin,
        context: &'a Context,
        import: &'a Import,
    ) -> Job<'a> {
        let turn = self.imports.turn().await;
        let has_mail_server = self.mail_server_of_batch();
        Job { service: self, admin, context, import, turn, has_mail_server }
    }
}

impl Job<'_> {
    async fn run_table(
        &self,
        table: Arc<FileTable>,
    ) -> Result<Indexed<ImportReport>, ImportFailure> {
        let kind = self.import.kind;
        *self.turn.0.progress.lock() =
            Some(ImportProgress { kind, rows: table.row_count(), done: 0 });

        let tally = Tally::of(&table, kind);
        let rows = self.turn.blocking(move || table.rows()).await??;
        let report = match kind {
            FileKind::Members => Box::pin(members::import(self, rows, tally)).await,
            FileKind::Desks => Box::pin(desks::import(self, rows, tally)).await,
            FileKind::Bookings => Box::pin(bookings::import(self, rows, tally)).await,
        };
        Ok(report?)
    }

    /// Whether its commands go to the log.
    fn is_stored(&self) -> bool {
        !self.import.dry_run && !self.service.replica.is_dry_run()
    }

    /// Waits until this node has all earlier writes, and returns the space that the rows are for.
    async fn space(&self) -> Result<Space, Failure> {
        let find = |view: &ReadView<'_>| match &self.import.space {
            Some(name) => {
                query::space_by_id_or_slug(view.store, name).ok_or(Failure::NotFound("space"))
            }
            None => only_space(view)
                .ok_or_else(|| Failure::field("/space", "missing_field", "name the space")),
        };
        self.service.read_as_admin(self.admin, find).await?.value
    }
}

/// Returns the one space that is not archived, if there is exactly one.
fn only_space(view: &ReadView<'_>) -> Option<Space> {
    let mut spaces = all_spaces(view);
    spaces.retain(|space| !space.is_archived());
    if spaces.len() == 1 { spaces.pop() } else { None }
}
