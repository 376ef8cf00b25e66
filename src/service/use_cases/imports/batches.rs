//! Sending the rows of an import through the log in paced batches, or through a dry run.

use std::{collections::VecDeque, sync::Arc, time::Duration};

use mesto_booking::model::{Batch, BatchOutcome, RowOutcome, User};
use mesto_booking::rules::imports::dry_run::BookingsDryRun;
use mesto_booking::values::{LocalDate, gate};
use mesto_booking::{Actor, Command, Fingerprint, Refusal, Stamp};
use tokio::time::Instant;

use super::{
    ImportReport, Job,
    file::{FileRow, RowValues, Rows},
    preview,
    report::{RowError, Tally},
    unproven::{self, Warned},
};
use crate::shared::{Failure, Indexed, ProposeError, Proposed, SCHEDULE_RETRIES};
use crate::use_cases::Service;
use crate::use_cases::write::outcome;

/// How long a command is sent again while the cluster has no leader. An election is much shorter.
const RETRY_TIMEOUT: Duration = Duration::from_secs(10);
const RETRY_PAUSE: Duration = Duration::from_millis(100);
/// The longest pause after a command, in which other requests have the log to themselves.
const MAX_PAUSE: Duration = Duration::from_millis(20);

/// Turns the records of a file into the rows of batches. It runs on a blocking thread.
pub(super) trait RowResolver: Send + 'static {
    type Row;
    const BATCH_ROWS: usize;

    /// Returns how much of [`Self::BATCH_ROWS`] a record uses up. The last record of a batch may
    /// exceed that limit.
    fn size_in_rows(_record: &RowValues) -> usize {
        1
    }

    /// Divides a record that represents several rows of a batch.
    fn split(
        &mut self,
        _service: &Service,
        number: u32,
        record: RowValues,
    ) -> Result<Vec<RowPart>, Unresolved> {
        Ok(vec![RowPart::whole(number, record)])
    }

    /// Resolves the names in a record. A record may be resolved again after [`Self::reload`].
    fn resolve(
        &mut self,
        service: &Service,
        number: u32,
        record: &RowValues,
    ) -> Result<Self::Row, Unresolved>;

    fn batch(&self, rows: Vec<Self::Row>) -> Batch;

    /// Turns the state machine's refusal of the row at `index` into the error that the report shows.
    fn explain(refusal: &Refusal, batch: &Batch, index: usize) -> RowError;

    /// Returns a warning, if any, about the row at `index`, which is not refused.
    fn warning(&self, _batch: &Batch, _index: usize) -> Option<RowError> {
        None
    }

    /// Returns a warning, if any, about the row at `index`, which has created a record.
    fn warning_about_new(&self, _batch: &Batch, _index: usize) -> Option<RowError> {
        None
    }

    /// Reads the schedule again, which has changed.
    fn reload(&mut self, _service: &Service) -> Result<(), Failure> {
        Ok(())
    }
}

/// A row of the file, or one of its days.
pub(super) struct RowPart {
    pub(super) number: u32,
    /// Set if the row has several parts.
    pub(super) date: Option<LocalDate>,
    pub(super) record: RowValues,
}

impl RowPart {
    pub(super) fn whole(number: u32, record: RowValues) -> Self {
        Self { number, date: None, record }
    }
}

pub(super) enum Unresolved {
    /// The row is refused, and the import continues.
    Row(RowError),
    Failed(Failure),
}

impl From<RowError> for Unresolved {
    fn from(error: RowError) -> Self {
        Self::Row(error)
    }
}

impl From<Failure> for Unresolved {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

/// The state of an import, which goes to a blocking thread and back for each batch.
struct ImportState<R> {
    service: Arc<Service>,
    actor: Actor,
    resolver: R,
    rows: Rows,
    tally: Tally,
    warned: Warned,
    /// The records of the current batch, which are kept until the batch is decided.
    records: Vec<RowPart>,
    /// The parts of the last row that did not fit into the batch.
    waiting: VecDeque<RowPart>,
    is_dry_run: bool,
    /// The bookings of a dry run's earlier batches.
    bookings: BookingsDryRun,
    /// Whether the last batch changed something. If it did not, the next one gets a dry run first,
    /// so that a repeated import writes nothing to the log.
    is_changing: bool,
}

/// A batch whose rows are resolved, and which is ready to be proposed.
struct Prepared {
    batch: Batch,
    /// The row numbers of the batch, with the dates of parts.
    numbers: Vec<(u32, Option<LocalDate>)>,
    refused: Vec<(u32, RowError)>,
    /// For each row of the batch, its account if that is unproven.
    unproven: Vec<Option<User>>,
    /// Set if nothing has to be proposed.
    outcome: Option<Indexed<BatchOutcome>>,
}

impl<R: RowResolver> ImportState<R> {
    /// The next batch, or the current one again if it was stale; `None` at the end of the file.
    fn prepare(&mut self) -> Result<Option<Prepared>, Failure> {
        if self.records.is_empty() {
            self.read_records()?;
        } else {
            self.resolver.reload(&self.service)?;
        }
        if self.records.is_empty() {
            return Ok(None);
        }

        let mut rows = Vec::new();
        let mut numbers = Vec::new();
        let mut refused = Vec::new();
        for RowPart { number, date, record } in &self.records {
            match self.resolver.resolve(&self.service, *number, record) {
                Ok(row) => {
                    rows.push(row);
                    numbers.push((*number, *date));
                }
                Err(Unresolved::Row(error)) => refused.push((*number, error.on(*date))),
                Err(Unresolved::Failed(failure)) => return Err(failure),
            }
        }

        let batch = self.resolver.batch(rows);
        let unproven = self.service.read_local(|view| unproven::accounts_of(view, &batch))?.value;
        Ok(Some(Prepared {
            unproven,
            outcome: self.outcome_without_log(&batch)?,
            batch,
            numbers,
            refused,
        }))
    }

    /// Fills `records` with the next batch of the file. Rows that cannot be read or split are
    /// reported at once.
    fn read_records(&mut self) -> Result<(), Failure> {
        let mut size = 0;
        while size < R::BATCH_ROWS {
            if let Some(part) = self.waiting.pop_front() {
                size += R::size_in_rows(&part.record);
                self.records.push(part);
                continue;
            }

            let Some(FileRow { number, record }) = self.rows.next() else {
                break;
            };
            match record.map(|values| self.resolver.split(&self.service, number, values)) {
                Ok(Ok(parts)) => self.waiting.extend(parts),
                Ok(Err(Unresolved::Row(error))) => self.tally.refuse(number, error),
                Ok(Err(Unresolved::Failed(failure))) => return Err(failure),
                Err(problem) => self.tally.unreadable(number, problem),
            }
        }
        Ok(())
    }

    /// Returns the outcome of a batch that need not be proposed: in a dry run, or if it would
    /// change nothing.
    fn outcome_without_log(
        &mut self,
        batch: &Batch,
    ) -> Result<Option<Indexed<BatchOutcome>>, Failure> {
        // The overlay of a review has no log to spare.
        if (self.is_changing && !self.is_dry_run) || self.service.replica.is_dry_run() {
            return Ok(None);
        }

        let outcome = match batch {
            Batch::Members { .. } => {
                outcome!(self.service.rehearse(self.actor, batch.clone().into())?, Batch)?
            }
            Batch::Bookings { .. } => self.judge_bookings(batch)?,
        };
        Ok((self.is_dry_run || !outcome.value.changes_anything()).then_some(outcome))
    }

    fn judge_bookings(&mut self, batch: &Batch) -> Result<Indexed<BatchOutcome>, Failure> {
        // A real import has stored its earlier batches.
        if !self.is_dry_run {
            self.bookings = BookingsDryRun::default();
        }

        let Indexed { value, index } = self.service.read_local(|view| {
            let stamp = Stamp { now: view.now, ..view.stamp() };
            self.bookings.run(view.store, stamp, self.actor, batch)
        })?;
        let value = value.map_err(|refusal| Failure::refused(refusal, index))?;
        Ok(Indexed { value, index })
    }

    /// Adds the outcome of a batch to the report.
    fn count(&mut self, prepared: Prepared, outcome: BatchOutcome) {
        self.records.clear();
        self.is_changing = outcome.changes_anything();
        self.tally.report.invited += usize::from(outcome.invited);

        for (number, error) in prepared.refused {
            self.tally.refuse(number, error);
        }

        let rows = prepared.numbers.into_iter().zip(outcome.rows);
        for (index, ((number, date), row)) in rows.enumerate() {
            if !matches!(row, RowOutcome::Refused(_)) {
                let unproven = prepared.unproven[index].as_ref();
                if let Some(warning) = unproven.and_then(|user| self.warned.warning_about(user)) {
                    self.tally.warn(number, warning);
                }
                if let Some(warning) = self.resolver.warning(&prepared.batch, index) {
                    self.tally.warn(number, warning);
                }
                self.tally.preview(number, || {
                    let read = self
                        .service
                        .read_local(|view| preview::of_batch(view, &prepared.batch, index));
                    // The rows are stored, so a failed read must not fail the import.
                    read.map_or_default(|indexed| indexed.value)
                });
            }

            match row {
                RowOutcome::Created => {
                    self.tally.report.created += 1;
                    if let Some(warning) = self.resolver.warning_about_new(&prepared.batch, index) {
                        self.tally.warn(number, warning);
                    }
                }
                RowOutcome::Updated => self.tally.report.updated += 1,
                RowOutcome::Unchanged => self.tally.report.unchanged += 1,
                RowOutcome::Refused(refusal) => {
                    let error = R::explain(&refusal, &prepared.batch, index);
                    self.tally.refuse(number, error.on(date));
                }
            }
        }
    }
}

impl Job<'_> {
    /// Imports all rows, one batch at a time, and returns the report.
    pub(super) async fn run_batches<R: RowResolver>(
        &self,
        resolver: R,
        rows: Rows,
        tally: Tally,
    ) -> Result<Indexed<ImportReport>, Failure> {
        self.service.require_format(gate::HAS_IMPORTS.format()).await?;
        let mut work = Box::new(ImportState {
            service: Arc::clone(self.service),
            actor: self.admin.actor(),
            resolver,
            rows,
            tally,
            warned: Warned::default(),
            records: Vec::new(),
            waiting: VecDeque::new(),
            is_dry_run: self.import.dry_run,
            bookings: BookingsDryRun::default(),
            is_changing: false,
        });

        let mut index = *self.service.replica.applied().borrow();
        let mut has_written = false;
        let mut stale_retries = 0;
        let mut done = 0;
        loop {
            let (prepared, returned) = self.turn.blocking(move || (work.prepare(), work)).await?;
            work = returned;
            let decided = match prepared {
                Ok(Some(prepared)) => self.decide(prepared).await,
                Ok(None) => break,
                Err(failure) => Err(failure),
            };

            match decided {
                Ok((prepared, outcome)) => {
                    work.count(prepared, outcome.value);
                    has_written |= work.is_changing && self.is_stored();
                    index = outcome.index;
                    stale_retries = 0;

                    let counted = work.tally.counted();
                    self.turn.advance(counted - done);
                    done = counted;
                }
                Err(Failure::Refused(stale))
                    if matches!(stale.refusal, Refusal::StaleSchedule { .. })
                        && stale_retries < SCHEDULE_RETRIES =>
                {
                    stale_retries += 1;
                    // If this node is still behind, the next attempt is stale too.
                    let _ = self.service.replica.wait_applied(stale.index, RETRY_TIMEOUT).await;
                }
                Err(failure) if has_written => return Err(failure.after()),
                Err(failure) => return Err(failure),
            }
        }

        // Dropping the tables of a large import takes a while too.
        let finish = move || std::mem::take(&mut work.tally).finish();
        let value = self.turn.blocking(finish).await?;
        Ok(Indexed { value, index })
    }

    /// Returns the outcome of a batch, and proposes the batch if that is not known yet.
    async fn decide(
        &self,
        mut prepared: Prepared,
    ) -> Result<(Prepared, Indexed<BatchOutcome>), Failure> {
        if let Some(outcome) = prepared.outcome.take() {
            return Ok((prepared, outcome));
        }
        let proposed = self.commit(prepared.batch.clone().into()).await?;
        Ok((prepared, outcome!(proposed, Batch)?))
    }

    /// Proposes one command of the import, through a failover too. Waits until this node has
    /// applied it, and then pauses.
    pub(super) async fn commit(&self, command: Command) -> Result<Proposed, Failure> {
        let service = self.service;
        let actor = self.admin.actor();
        let dedup = service.node_key();
        let fingerprint = Fingerprint::of(&[]);
        let began = Instant::now();

        // Every attempt carries the same key, so the command is applied at most once.
        let mut may_have_applied = false;
        let proposed = loop {
            match service.propose_as(self.context, actor, dedup, fingerprint, command.clone()).await
            {
                Ok(proposed) => break proposed,
                Err(Failure::Propose(
                    error @ (ProposeError::NoLeader
                    | ProposeError::Overloaded
                    | ProposeError::Unknown),
                )) if began.elapsed() < RETRY_TIMEOUT => {
                    may_have_applied |= error == ProposeError::Unknown;
                    tokio::time::sleep(RETRY_PAUSE).await;
                }
                Err(failure @ Failure::Propose(_)) if may_have_applied => {
                    return Err(failure.after());
                }
                Err(failure) => return Err(failure),
            }
        };

        let applied = service.replica.wait_applied(proposed.index, RETRY_TIMEOUT).await;
        applied.map_err(|error| Failure::from(error).after())?;

        if self.is_stored() {
            tokio::time::sleep(MAX_PAUSE.min(began.elapsed() / 2)).await;
        }
        Ok(proposed)
    }
}
