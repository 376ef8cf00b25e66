//! The health of continuous backup: its age, the backup alarm, the hold on the log, and metrics.
//!
//! The age is measured apart from the shipper, so it grows even while the shipper hangs on a volume
//! or a server.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt;
use std::sync::Arc;
use std::time::{Duration, Instant};

use mesto_raft::{Node, NodeId};
use mesto_service::shared::clock;
use parking_lot::Mutex;
use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, EncodeMetric as _};
use prometheus_client::metrics::MetricType;
use prometheus_client::metrics::counter::ConstCounter;

use super::other_folders::Outcome;
use super::peers::Note;

const CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// A failure raises the alarm when it has lasted this long. At the first start, followers check
/// before the leader has written anything.
const FAILURE_GRACE: Duration = Duration::from_secs(5);
/// How much older than two intervals of shipping the backup may be. Followers learn of new files
/// some seconds late.
const AGE_GRACE: Duration = Duration::from_secs(15);
/// Damage may be repaired within a second. Its alarm lasts at least so long, so that monitoring can
/// see it.
const DAMAGE_ALARM: Duration = Duration::from_secs(20);
/// How long the log is still held after a stop: the node may be exiting, or about to go on with
/// other settings.
const HOLD_AFTER_STOP: Duration = Duration::from_secs(30);
const MAX_UNSHIPPED: usize = 4_096;

#[derive(Clone, Copy, Debug)]
pub(super) enum Task {
    /// Listing the archive, and shipping segments.
    Shipping,
    Base,
    Pruning,
}

#[derive(Debug, Default)]
pub(super) struct ArchiveHealth {
    /// Counts the starts and stops.
    run: u64,
    is_enabled: bool,
    /// The index after which the log must keep its entries.
    pub(super) held_after: u64,
    /// How much later than usual this node learns of new files.
    pub(super) delay: Duration,
    /// The latest damage, and the last time at which it was not yet repaired.
    pub(super) damage: Option<(Instant, String)>,
    /// The last index that this node has found in the archive.
    pub(super) index: u64,
    /// Once a run has ended, the index up to which it knew the archive to be whole.
    whole_to_at_stop: Option<u64>,
    /// When the newest base was written.
    pub(super) base_written_ms: u64,
    /// Whether the archive is on the file system of this node's data.
    pub(super) is_on_data_disk: bool,
    /// What the leader's last pruning has left in the other folders.
    pub(super) other_folders: Outcome,
    /// Applied indexes after `index`, each with the time when it was first seen.
    unshipped: VecDeque<(u64, Instant)>,
    /// For each task that fails, since when, and the latest cause.
    failing: [Option<(Instant, String)>; 3],
    failures: u64,
    /// For each task that is using the archive, when it counts as hung.
    hung_at: [Option<Instant>; 3],
    /// Whether this run has found a base, and the entries that were waiting for the archive.
    has_caught_up: bool,
    /// This node's note for the other voters, and theirs.
    pub(super) note: Option<Note>,
    pub(super) heard: BTreeMap<NodeId, String>,
}

impl ArchiveHealth {
    /// Forgets everything but the counter of failures and the notes of others.
    fn begin_next_run(&mut self, is_enabled: bool) {
        *self = Self {
            run: self.run + 1,
            is_enabled,
            failures: self.failures,
            heard: std::mem::take(&mut self.heard),
            ..Self::default()
        };
    }

    fn note_applied(&mut self, applied: u64) {
        let shipped = self.index;
        let awaited = self.unshipped.front().map_or(applied, |(index, _)| *index);
        self.has_caught_up |= self.base_written_ms > 0 && shipped >= awaited;

        self.unshipped.retain(|(index, _)| *index > shipped);
        let newest = self.unshipped.back().map_or(shipped, |(index, _)| *index);
        if applied > newest && self.unshipped.len() < MAX_UNSHIPPED {
            self.unshipped.push_back((applied, clock::monotonic()));
        }
    }

    /// The age of the oldest write that this node has not found in the archive.
    fn age(&self) -> Duration {
        let oldest = self.unshipped.front();
        oldest.map_or(Duration::ZERO, |(_, since)| clock::since(*since))
    }

    /// The index up to which the archive restores this cluster. `None` if it has no base, has
    /// somebody else's entries, or has lately had a gap.
    fn whole_to(&self) -> Option<u64> {
        let is_foreign = self.note.as_ref().is_some_and(|note| note.is_foreign);
        let is_damaged =
            self.damage.as_ref().is_some_and(|(at, _)| clock::since(*at) < DAMAGE_ALARM);
        (self.base_written_ms > 0 && !is_foreign && !is_damaged).then_some(self.index)
    }

    fn is_hung(&self) -> bool {
        self.hung_at.iter().flatten().any(|at| *at <= Instant::now())
    }

    /// The message of the backup alarm: a hang, else a lasting failure, else recent damage, else a
    /// backup that is behind.
    fn problem(&self, ship_every: Duration) -> Option<String> {
        if self.is_hung() {
            return Some(
                "continuous backup fails: the archive does not answer this node. Check its mount, or the way to the S3 server"
                    .to_owned(),
            );
        }

        let mut failing = self.failing.iter().flatten();
        if let Some((_, cause)) = failing.find(|(since, _)| clock::since(*since) > FAILURE_GRACE) {
            return Some(format!("continuous backup fails: {cause}"));
        }

        if let Some((at, cause)) = &self.damage
            && clock::since(*at) < DAMAGE_ALARM
        {
            return Some(format!(
                "the backup archive had a gap: {cause}. A new base repairs it; find out what removes or changes files there"
            ));
        }

        if self.age() > 2 * ship_every + AGE_GRACE + self.delay {
            return Some(format!(
                "continuous backup is behind: this node finds no entry after index {} in the archive. It is slow, or the leader \
                 cannot write to it, or the nodes do not share it",
                self.index
            ));
        }
        None
    }
}

/// Only voters can lead, so only they need the archive.
pub(super) fn is_voter(node: &Node, id: NodeId) -> bool {
    node.voters().iter().any(|voters| voters.contains(&id))
}

/// The handle through which one start of continuous backup updates the health. It stops working
/// with the stop, so a thread that was stuck on the archive cannot disturb the next start.
#[derive(Clone)]
pub(super) struct Run {
    metrics: BackupMetrics,
    number: u64,
}

impl Run {
    pub(super) fn begin(node: &Node, metrics: &BackupMetrics) -> Self {
        let mut health = metrics.0.lock();
        health.begin_next_run(true);
        node.hold_log_after(Some(0));
        Self { metrics: metrics.clone(), number: health.run }
    }

    /// Applies `change` under the lock. Does nothing and returns `None` if this run has ended.
    pub(super) fn update<T>(&self, change: impl FnOnce(&mut ArchiveHealth) -> T) -> Option<T> {
        let mut health = self.metrics.0.lock();
        if health.run == self.number { Some(change(&mut health)) } else { None }
    }

    pub(super) fn is_current(&self) -> bool {
        self.update(|_| ()).is_some()
    }

    /// Counts `task` as hung unless it reports, or calls this again, within `limit`. A call that
    /// hangs returns no error, so only the time can tell.
    pub(super) fn expect_progress(&self, task: Task, limit: Duration) {
        self.update(|health| health.hung_at[task as usize] = Some(Instant::now() + limit));
    }

    /// Records the outcome of an attempt.
    pub(super) fn report(&self, task: Task, error: Option<&anyhow::Error>) {
        self.update(|health| {
            health.hung_at[task as usize] = None;
            let failing = &mut health.failing[task as usize];
            let since = failing.take().map_or_else(clock::monotonic, |(since, _)| since);
            if let Some(error) = error {
                tracing::debug!(?task, "continuous backup failed: {error:#}");
                *failing = Some((since, format!("{error:#}")));
                health.failures += 1;
            }
        });
    }

    pub(super) fn end(&self, node: &Node) {
        self.update(|health| {
            let whole_to = health.whole_to();
            health.begin_next_run(false);
            health.whole_to_at_stop = whole_to;
            node.set_backup_problem(None);
        });
    }

    /// Keeps the age, the node's alarm and the hold on its log up to date, until the run has ended.
    pub(super) async fn watch(self, node: Node, id: NodeId, ship_every: Duration) {
        let check = || {
            let is_voter = is_voter(&node, id);
            let applied = *node.applied().borrow();
            self.update(|health| {
                if is_voter {
                    health.note_applied(applied);
                } else {
                    health.unshipped.clear();
                }
                let problem = if is_voter { health.problem(ship_every) } else { None };
                node.set_backup_problem(problem);
                node.hold_log_after(is_voter.then_some(health.held_after));
            })
        };

        while check().is_some() {
            tokio::time::sleep(CHECK_INTERVAL).await;
        }

        // Release the log, unless backup has started again since this run's stop.
        tokio::time::sleep(HOLD_AFTER_STOP).await;
        let health = self.metrics.0.lock();
        if health.run == self.number + 1 && !health.is_enabled {
            node.hold_log_after(None);
        }
    }
}

/// The metrics of continuous backup; all are zero without it. Clones share them.
#[derive(Clone, Debug, Default)]
pub(crate) struct BackupMetrics(Arc<Mutex<ArchiveHealth>>);

/// The state of continuous backup, as this node knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BackupSummary {
    pub(crate) is_on: bool,
    pub(crate) is_on_data_disk: bool,
    /// The age of the oldest write that is not in the archive; zero if all are.
    pub(crate) age: Duration,
    /// When the newest base was written, in milliseconds since the epoch.
    pub(crate) base_written_ms: Option<u64>,
}

impl BackupMetrics {
    /// Takes the notes of the members that have responded recently, and returns this node's note
    /// for them. A node calls it a few times a second.
    pub(crate) fn exchange_notes(&self, heard: BTreeMap<NodeId, String>) -> Option<String> {
        let mut health = self.0.lock();
        health.heard = heard;

        // A shipper that hangs cannot update its note.
        let mut note = health.note.clone()?;
        note.end = note.end.filter(|_| !health.is_hung());
        serde_json::to_string(&note).ok()
    }

    /// The other voters that say that they find the archive.
    pub(crate) fn voters_with_access(&self) -> BTreeSet<NodeId> {
        let has_access =
            |json: &str| serde_json::from_str::<Note>(json).is_ok_and(|note| note.end.is_some());
        let health = self.0.lock();
        health.heard.iter().filter(|(_, json)| has_access(json)).map(|(id, _)| *id).collect()
    }

    /// The detail of the advice `backup_not_pruned`.
    pub(crate) fn unpruned_folders(&self) -> Option<String> {
        self.0.lock().other_folders.advice.clone()
    }

    /// Whether this node cannot ship, because the archive fails or hangs.
    pub(crate) fn is_shipping_failing(&self) -> bool {
        let health = self.0.lock();
        health.is_hung() || health.failing[Task::Shipping as usize].is_some()
    }

    /// Whether the backup is known to work. No alarm is no proof of that, because an alarm takes
    /// some time to begin.
    pub(crate) fn is_working(&self) -> bool {
        let health = self.0.lock();
        health.has_caught_up && health.failing.iter().all(Option::is_none)
    }

    /// After a stop, the index up to which the archive is known to be whole.
    pub(crate) fn whole_to_at_stop(&self) -> Option<u64> {
        self.0.lock().whole_to_at_stop
    }

    pub(crate) fn summary(&self) -> BackupSummary {
        let health = self.0.lock();
        BackupSummary {
            is_on: health.is_enabled,
            is_on_data_disk: health.is_on_data_disk,
            age: health.age(),
            base_written_ms: Some(health.base_written_ms).filter(|ms| *ms > 0),
        }
    }
}

impl Collector for BackupMetrics {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let health = self.0.lock();
        let gauges = [
            (
                "mesto_backup_enabled",
                "1 where continuous backup is configured",
                u64::from(health.is_enabled),
            ),
            (
                "mesto_backup_age_seconds",
                "The age of the oldest write that this node has not found in the archive",
                health.age().as_secs(),
            ),
            (
                "mesto_backup_index",
                "The last index that this node has found in the archive",
                health.index,
            ),
            (
                "mesto_backup_base_time_seconds",
                "When the newest base was written, in Unix time",
                health.base_written_ms / 1_000,
            ),
        ];
        for (name, help, value) in gauges {
            encoder
                .encode_descriptor(name, help, None, MetricType::Gauge)?
                .encode_gauge(&i64::try_from(value).unwrap_or(i64::MAX))?;
        }

        let help = "Failed attempts to list, write or prune the archive";
        let counter = ConstCounter::new(health.failures);
        counter.encode(encoder.encode_descriptor(
            "mesto_backup_failures",
            help,
            None,
            MetricType::Counter,
        )?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn age_comes_from_the_oldest_unshipped_write() {
        let ago = |seconds| clock::monotonic() - Duration::from_secs(seconds);
        let mut health = ArchiveHealth {
            unshipped: [(5, ago(30)), (9, ago(10))].into(),
            ..ArchiveHealth::default()
        };
        for (shipped, age_s, has_alarm) in [(4, 30, true), (5, 10, false), (9, 0, false)] {
            health.index = shipped;
            health.note_applied(9);
            assert_eq!(health.age().as_secs() / 10 * 10, age_s);
            let alarm = health.problem(Duration::from_secs(1));
            assert_eq!(alarm.is_some(), has_alarm);
        }
    }
}
