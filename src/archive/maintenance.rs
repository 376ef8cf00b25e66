//! Writing an archive's bases, and pruning it.
//!
//! Both can take minutes, so they run on a thread beside the shipper's, one at a time.

use std::io::Write;
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use anyhow::{Context as _, anyhow, ensure};
use mesto_raft::{BackupInfo, Node, ProblemKind};
use mesto_service::shared::{Clock as _, SystemClock, clock};
use mesto_storage::SnapshotReader;

use super::backoff::Backoff;
use super::health::{Run, Task};
use super::other_folders::{OtherFolders, Outcome, Pruner};
use super::store::wait;
use super::{Archive, ArchiveSettings, Base, retention};

/// How often the age of the chains is looked at. That needs no request unless one has expired, or
/// the place has other folders.
const PRUNE_INTERVAL: Duration = Duration::from_secs(3_600);
/// The longest pause after a failure. Each attempt at a base builds a snapshot.
const MAX_BACKOFF: Duration = Duration::from_secs(300);
/// A base that makes no progress for so long counts as hung. A request to S3 fails sooner.
const BASE_HANG: Duration = Duration::from_secs(90);
/// Pruning reports no progress, and may remove a file for each second of a day.
const PRUNE_HANG: Duration = Duration::from_secs(6 * 3_600);
const COPY_BYTES: usize = 256 << 10;

/// The time that a write would get now; `None` while the clock is in doubt.
pub(crate) fn trusted_time_ms(node: &Node) -> Option<u64> {
    let clock_ms = SystemClock.now_ms();
    // This notices a jump of the clock at once.
    let is_ready = node.is_ready();
    let kinds = [ProblemKind::ClockSkew, ProblemKind::TimeAhead];
    let is_right = is_ready && !node.problems().iter().any(|problem| kinds.contains(&problem.kind));
    is_right.then(|| clock_ms.max(node.state().applied().now_ms))
}

/// The result of a job.
pub(super) enum JobResult {
    Written(Base),
    Pruned(Vec<Base>),
}

pub(super) struct Maintenance {
    node: Node,
    settings: ArchiveSettings,
    run: Run,
    job: Option<(Task, JoinHandle<anyhow::Result<JobResult>>)>,
    prune_at: Instant,
    /// The other folders at the last pruning.
    others: OtherFolders,
    base_backoff: Backoff,
    prune_backoff: Backoff,
}

impl Maintenance {
    pub(super) fn new(node: Node, settings: ArchiveSettings, run: Run) -> Self {
        Self {
            node,
            settings,
            run,
            job: None,
            prune_at: clock::monotonic(),
            others: OtherFolders::default(),
            base_backoff: Backoff::new(MAX_BACKOFF),
            prune_backoff: Backoff::new(MAX_BACKOFF),
        }
    }

    /// Begins a base that sorts after `newest`, unless a job is running or the last attempt has
    /// just failed. Says whether it did.
    pub(super) fn write_base(
        &mut self,
        archive: &Archive,
        newest: Option<&Base>,
    ) -> anyhow::Result<bool> {
        if self.job.is_some() || !self.base_backoff.is_over() {
            return Ok(false);
        }

        let node = self.node.clone();
        let run = self.run.clone();
        let archive = archive.clone();
        let recipient = self.settings.recipient.clone();
        let newest = newest.cloned();
        self.begin(Task::Base, move || {
            let building = node.clone();
            let backup = wait(async move { building.backup().await })?;
            let reader = backup.context("cannot build a base")?.into_reader();
            // Older chains are pruned on the strength of this base, and no node can read it once it
            // is encrypted.
            let (info, _) =
                BackupInfo::check(&*reader).context("the snapshot for a base is damaged")?;

            let numbers = [info.index, info.now_ms, written_ms(&node, &info, newest.as_ref())];
            run.expect_progress(Task::Base, BASE_HANG);
            let base = archive
                .write_base(numbers, recipient.as_ref(), |file| copy(&*reader, file, &run))?;
            let file = archive.location.join(&base.object.name);
            tracing::info!(%file, bytes = reader.len(), "a base was written to the backup archive");
            Ok(JobResult::Written(base))
        })?;
        Ok(true)
    }

    /// Forgets what only a leader knows, so that it looks again as soon as it leads.
    pub(super) fn forget_other_folders(&mut self) {
        self.others = OtherFolders::default();
        self.run.update(|health| health.other_folders = Outcome::default());
    }

    /// Whether a base is due after `newest` although nothing was written. Age is measured along the
    /// bases, so other folders would otherwise never expire beside an idle cluster.
    pub(super) fn needs_idle_base(&self, newest: &Base) -> bool {
        let step_ms = retention::max_step_ms(self.settings.full_every_ms, self.settings.keep_ms);
        let is_due = |now_ms: u64| now_ms.saturating_sub(newest.written_ms) >= step_ms;
        self.run.update(|health| health.other_folders.has_waiting) == Some(true)
            && trusted_time_ms(&self.node).is_some_and(is_due)
    }

    /// Begins to prune if that is due and the clock can be trusted. `bases` and `others` are the
    /// latest listings.
    pub(super) fn prune(
        &mut self,
        archive: &Archive,
        bases: &[Base],
        others: &OtherFolders,
    ) -> anyhow::Result<()> {
        let is_due = self.prune_at <= clock::monotonic() || self.others != *others;
        if self.job.is_some() || !is_due || !self.prune_backoff.is_over() {
            return Ok(());
        }
        let Some(now_ms) = trusted_time_ms(&self.node) else {
            return Ok(());
        };

        let full_every_ms = self.settings.full_every_ms;
        let keep_ms = self.settings.keep_ms;
        let expired = move |bases: &[Base]| {
            let written_ms: Vec<u64> = bases.iter().map(|base| base.written_ms).collect();
            retention::expired(&written_ms, now_ms, full_every_ms, keep_ms)
        };

        let problems = self.node.problems();
        let pruner = Pruner {
            settings: self.settings.clone(),
            ancestor: self.node.ancestor(),
            has_rival: problems.iter().any(|problem| problem.kind == ProblemKind::OtherCluster),
            now_ms,
        };
        self.others = others.clone();

        let others = others.clone();
        let archive = archive.clone();
        let run = self.run.clone();
        let has_work = expired(bases) > 0;
        self.begin(Task::Pruning, move || {
            run.expect_progress(Task::Pruning, PRUNE_HANG);

            // These come first, so that they are named even if no file can be removed.
            let outcome = pruner.prune(&archive, &others, || run.is_current())?;
            run.update(|health| health.other_folders = outcome);

            // With no expired base, this only removes partial files.
            let mut bases = if has_work { archive.bases()? } else { Vec::new() };
            let count = if run.is_current() { expired(&bases) } else { 0 };
            archive.prune(&bases, count)?;
            bases.truncate(count);
            Ok(JobResult::Pruned(bases))
        })
    }

    fn begin(
        &mut self,
        task: Task,
        job: impl FnOnce() -> anyhow::Result<JobResult> + Send + 'static,
    ) -> anyhow::Result<()> {
        let thread = thread::Builder::new().name("backup-base".to_owned());
        self.job = Some((task, thread.spawn(job).context("cannot start a thread")?));
        Ok(())
    }

    pub(super) fn has_finished(&self) -> bool {
        self.job.as_ref().is_some_and(|(_, thread)| thread.is_finished())
    }

    /// Waits for the job, if there is one. A failure goes to the alarm.
    pub(super) fn finish(&mut self) -> Option<JobResult> {
        let (task, thread) = self.job.take()?;
        let result =
            thread.join().unwrap_or_else(|_| Err(anyhow!("writing a base or pruning panicked")));

        match task {
            Task::Base => self.base_backoff.note(result.is_err()),
            _ => self.prune_backoff.note(result.is_err()),
        }

        // After a base that failed too: pruning makes room in an archive that is full.
        self.prune_at = match result {
            Ok(JobResult::Pruned(_)) => clock::monotonic() + PRUNE_INTERVAL,
            _ => clock::monotonic(),
        };
        self.run.report(task, result.as_ref().err());
        result.ok()
    }
}

/// The time of writing for the base of the snapshot `info`. If `newest` has the same index, this is
/// later, so that the new base sorts after it.
fn written_ms(node: &Node, info: &BackupInfo, newest: Option<&Base>) -> u64 {
    let earliest_ms = match newest {
        Some(base) if base.index == info.index => base.written_ms + 1,
        _ => info.now_ms,
    };
    let now_ms = match trusted_time_ms(node) {
        Some(now_ms) => now_ms,
        // Before its first write, a cluster has no time of its own.
        None if info.now_ms == 0 => SystemClock.now_ms(),
        // The state of a restored cluster may be much older than the cluster itself.
        None => info.now_ms.max(node.ancestor().map_or(0, |ancestor| ancestor.restored_at_ms)),
    };
    now_ms.max(earliest_ms)
}

/// Copies a snapshot into `file`, and gives up when the run ends.
fn copy(reader: &dyn SnapshotReader, file: &mut dyn Write, run: &Run) -> anyhow::Result<()> {
    let mut piece = vec![0; COPY_BYTES];
    for offset in (0..reader.len()).step_by(COPY_BYTES) {
        ensure!(run.is_current(), "continuous backup was stopped");
        piece.truncate(usize::try_from(reader.len() - offset).unwrap_or(COPY_BYTES));
        reader.read_at(offset, &mut piece)?;
        file.write_all(&piece)?;
        run.expect_progress(Task::Base, BASE_HANG);
    }
    Ok(())
}
