//! Tells a restore drill from a real restore, so that a drill sends no emails or webhooks.
//!
//! `mesto restore --copy` says so. Without it, the restored settings stay off while the old cluster
//! shows signs of life: it serves at its addresses, or its archive grows. A restore that has been
//! alone, and is then used, takes over: its settings stay on whatever the old cluster does.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use mesto_raft::{Ancestor, Node, ProblemKind, Severity};
use mesto_service::shared::ticks::tick;
use mesto_service::shared::{Clock as _, SystemClock};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::{Effective, LiveSettings, Pause};
use crate::archive::{self, Location};
use crate::node::{notes::NotesFile, supervisor::CHECK_INTERVAL};

const MINUTE_MS: u64 = 60_000;
const DAY_MS: u64 = 24 * 60 * MINUTE_MS;
/// How long a write counts that came between the restore and this node's start. When a cluster
/// moves, that is its last.
const EARLY_WRITE_MS: u64 = 10 * MINUTE_MS;
/// How far the clocks of the two clusters are taken to differ.
const SKEW_MS: u64 = 2_000;
/// A longer time between two checks is a step of the clock, or a pause in which the node looked for
/// nothing.
const CLOCK_STEP_MS: u64 = 60 * MINUTE_MS;
const LOOK_INTERVAL: Duration = Duration::from_secs(2);
/// The interval grows fourfold up to this for a bucket, where each request costs money.
const MAX_BUCKET_INTERVAL: Duration = Duration::from_secs(3_600);
const MIN_BUCKET_INTERVAL: Duration = Duration::from_secs(15);

/// The signs of life that a node has seen of the old cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(in crate::node) struct AncestorSigns {
    was_reachable: bool,
    /// The last index in its archive.
    archive_end: Option<u64>,
    /// Until when the signs count, by this node's clock.
    alive_until_ms: u64,
    /// Since when there has been none.
    quiet_since_ms: Option<u64>,
    /// Whether the old cluster has been quiet for a day. This is then the real one, whatever runs
    /// at the old addresses later.
    is_gone: bool,
    /// When its archive was last seen to grow.
    shipped_at_ms: Option<u64>,
    /// Set while this cluster finds itself alone. If anybody uses it after this index, it takes
    /// over.
    alone_after: Option<u64>,
}

impl AncestorSigns {
    fn is_alive(&self, now_ms: u64) -> bool {
        // A time that is further ahead comes from a wrong clock.
        (1..=DAY_MS).contains(&self.alive_until_ms.saturating_sub(now_ms))
    }

    /// Counts the old cluster as alive until `until_ms`, unless an earlier sign lasts longer.
    fn note_life(&mut self, until_ms: u64, now_ms: u64) {
        if !self.is_alive(now_ms) || until_ms > self.alive_until_ms {
            self.alive_until_ms = until_ms;
        }
    }

    /// Notes that the old cluster serves. That counts for a minute, because its nodes may be
    /// restarting. The notes are written whenever they change, so the time moves in steps.
    fn note_serving(&mut self, now_ms: u64) {
        self.note_life(now_ms.next_multiple_of(MINUTE_MS / 4) + MINUTE_MS, now_ms);
    }

    /// Notes where the old cluster's archive ends, and when that was written. An archive that grows
    /// is a sign of life.
    ///
    /// `next_look` is the time until the next call. Only the first call relies on the other
    /// cluster's clock.
    fn note_archive(
        &mut self,
        ancestor: &Ancestor,
        (index, written_ms): (u64, u64),
        now_ms: u64,
        next_look: Duration,
    ) {
        let since_restore = ancestor.restored_at_ms + SKEW_MS..=now_ms + SKEW_MS;
        // A quiet cluster writes nothing for hours. A reachable cluster shows that it is alive in
        // the meantime.
        let lasts_ms = match u64::try_from(next_look.as_millis()) {
            Ok(next_ms) if self.was_reachable => MINUTE_MS + 2 * next_ms,
            _ => DAY_MS,
        };

        match self.archive_end.replace(index) {
            Some(known) if index > known => {
                self.shipped_at_ms = Some(now_ms);
                self.note_life(now_ms + lasts_ms, now_ms);
            }
            None if index > ancestor.index && since_restore.contains(&written_ms) => {
                self.note_life(written_ms + EARLY_WRITE_MS, now_ms);
            }
            _ => {}
        }
    }

    /// Notes that this cluster is alone at the index `applied`. Writes that it took beside the old
    /// cluster were those of a drill, and do not count when that cluster goes down.
    fn note_alone(&mut self, ancestor: &Ancestor, applied: u64) {
        let has_seen_life = self.alive_until_ms > 0;
        self.alone_after.get_or_insert(if has_seen_life { applied } else { ancestor.index });
    }

    /// Notes that nobody has used this cluster up to `index`. If the old one is back, it has only
    /// had an outage, and later writes here are those of a drill.
    fn note_unused(&mut self, index: u64, is_alone: bool) {
        self.alone_after = is_alone.then_some(index);
    }

    /// Counts how long the old cluster has been quiet, and takes it for gone after a day.
    ///
    /// `checked_ms` is the time of the previous call, if this process made one. A step of the clock
    /// begins the quiet day again.
    fn note_time(&mut self, checked_ms: Option<u64>, now_ms: u64) {
        let has_stepped =
            checked_ms.is_some_and(|checked_ms| checked_ms.abs_diff(now_ms) > CLOCK_STEP_MS);
        let since_ms = if has_stepped { now_ms } else { self.quiet_since_ms.unwrap_or(now_ms) };

        self.quiet_since_ms = if self.is_alive(now_ms) { None } else { Some(since_ms) };
        self.is_gone |= self.quiet_since_ms.is_some() && now_ms.saturating_sub(since_ms) >= DAY_MS;
    }
}

/// When the old cluster's archive is read next.
struct ArchiveSchedule {
    look_at: Instant,
    /// The additional wait if the archive is in a bucket, or the old cluster is gone.
    bucket_interval: Duration,
}

impl ArchiveSchedule {
    fn advance(&mut self, location: &Location, is_gone: bool) {
        self.look_at = Instant::now() + LOOK_INTERVAL;
        if is_gone || matches!(location, Location::S3 { .. }) {
            self.look_at += self.bucket_interval;
            self.bucket_interval = (4 * self.bucket_interval).min(MAX_BUCKET_INTERVAL);
        }
    }
}

/// Watches the cluster that this one was restored from, and decides which settings stay off.
pub(in crate::node) struct Drill {
    node: Node,
    notes: Arc<NotesFile>,
    has_looked: AtomicBool,
}

impl Drill {
    pub(in crate::node) fn new(node: Node, notes: Arc<NotesFile>) -> Arc<Self> {
        let has_looked = AtomicBool::new(false);
        Arc::new(Self { node, notes, has_looked })
    }

    /// The id of the old cluster, while it serves and this one has not taken over.
    pub(super) fn serving_ancestor(&self) -> Option<String> {
        let ancestor = self.node.ancestor()?;
        if self.node.ancestor_serves() && !self.node.has_taken_over() {
            Some(ancestor.cluster)
        } else {
            None
        }
    }

    /// Whether this node does not serve because of another cluster at its addresses, or because it
    /// is a clone.
    pub(in crate::node) fn gives_way(&self) -> bool {
        let problem = self.node.problem(Severity::Refusing);
        problem.is_some_and(|problem| {
            matches!(problem.kind, ProblemKind::OtherCluster | ProblemKind::Cloned)
        })
    }

    /// Whether this is known to be no drill.
    fn is_real(&self) -> bool {
        self.node.has_taken_over() || self.notes.lock().ancestor.is_gone
    }

    /// Whether this is a restored cluster that does not know yet whether it is alone.
    pub(in crate::node) fn is_starting(&self) -> bool {
        !self.is_real()
            && !self.has_looked.load(Ordering::Relaxed)
            && self.node.ancestor().is_some()
    }

    /// Returns which settings must stay off at this moment.
    pub(super) fn pause(&self) -> Pause {
        let Some(ancestor) = self.node.ancestor() else {
            return Pause::None;
        };

        let signs = self.notes.lock().ancestor.clone();
        let may_be_alive = !self.is_real()
            && (!self.has_looked.load(Ordering::Relaxed)
                || self.node.ancestor_serves()
                || signs.is_alive(SystemClock.now_ms()));

        if ancestor.is_copy {
            Pause::Copy
        } else if may_be_alive {
            Pause::Restored { index: ancestor.index }
        } else {
            Pause::None
        }
    }

    /// Keeps looking for signs of life. To be started once the node has asked the old cluster's
    /// addresses.
    pub(in crate::node) async fn watch(self: Arc<Self>, settings: Arc<LiveSettings>) {
        let mut schedule =
            ArchiveSchedule { look_at: Instant::now(), bucket_interval: MIN_BUCKET_INTERVAL };
        let mut was_paused = false;
        let mut checked_ms = None;

        loop {
            let current = settings.current();
            if let Some(ancestor) = self.node.ancestor()
                && !ancestor.is_copy
            {
                self.look_at_addresses();
                self.look_at_archive(&ancestor, &current, &mut schedule).await;

                let now_ms = SystemClock.now_ms();
                let before_ms = checked_ms.replace(now_ms);
                self.notes.lock().ancestor.note_time(before_ms, now_ms);
                self.has_looked.store(true, Ordering::Relaxed);
                self.take_over_if_used(&ancestor).await;
            }

            // Read again, because what was just seen of the old cluster may pause or resume a
            // setting.
            let current = settings.current();
            let is_paused = !current.paused.is_empty();
            match (std::mem::replace(&mut was_paused, is_paused), current.why_paused()) {
                (false, Some((_, why))) => tracing::warn!("{why}"),
                (true, None) => tracing::info!("the restored settings are in effect"),
                _ => {}
            }
            tick(CHECK_INTERVAL).await;
        }
    }

    /// Takes over if somebody has used this cluster while it was alone.
    async fn take_over_if_used(&self, ancestor: &Ancestor) {
        // A node that is not ready may still be replaying its log.
        if self.node.has_taken_over() || self.gives_way() || !self.node.is_ready() {
            return;
        }

        let applied = *self.node.applied().borrow();
        let is_alone = self.pause() == Pause::None;
        if is_alone {
            self.notes.lock().ancestor.note_alone(ancestor, applied);
        }

        let Some(index) = self.notes.lock().ancestor.alone_after else {
            return;
        };
        if !self.node.is_used_after(index) {
            self.notes.lock().ancestor.note_unused(index.max(applied), is_alone);
        } else if self.node.vitals().leads {
            // The leader decides, because a member that has just joined has missed the earlier signs.
            tracing::info!(
                old = ancestor.cluster,
                "this restored cluster is in use, and takes over"
            );
            self.node.take_over().await;
        }
    }

    /// Notes whether the old cluster responds and serves at its addresses.
    fn look_at_addresses(&self) {
        self.notes.lock().ancestor.was_reachable |= self.node.has_heard_ancestor();
        if self.node.ancestor_serves() && !self.gives_way() {
            self.notes.lock().ancestor.note_serving(SystemClock.now_ms());
        }
    }

    /// Notes where the old cluster's archive ends, if a look is due.
    async fn look_at_archive(
        &self,
        ancestor: &Ancestor,
        current: &Effective,
        schedule: &mut ArchiveSchedule,
    ) {
        let Ok(Some(backup)) = current.config.backup.for_shipper() else {
            return;
        };
        if Instant::now() < schedule.look_at {
            return;
        }
        schedule.advance(&backup.location, self.notes.lock().ancestor.is_gone);

        // An archive that cannot be read is no sign of life.
        if let Ok(Some(end)) = archive::end_of(&backup, &ancestor.cluster).await {
            let signs = &mut self.notes.lock().ancestor;
            let next_look = schedule.look_at.saturating_duration_since(Instant::now());
            signs.note_archive(ancestor, end, SystemClock.now_ms(), next_look);
        }

        // Of a cluster that can be reached, its answers tell better whether it still runs.
        let signs = self.notes.lock().ancestor.clone();
        let shipped_at_ms = if signs.was_reachable { None } else { signs.shipped_at_ms };
        self.node.set_ancestor_shipped(shipped_at_ms);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW_MS: u64 = 2_000_000;

    fn ancestor() -> Ancestor {
        Ancestor { cluster: String::new(), index: 50, restored_at_ms: 1_000_000, is_copy: false }
    }

    #[test]
    fn only_writes_after_the_restore_are_signs_of_life() {
        for (end, is_alive) in [
            ((90, 900_000), false),
            ((90, 1_500_000), true),
            // The old cluster's clock was ahead.
            ((90, 9_000_000), false),
            ((50, 1_500_000), false),
        ] {
            let mut signs = AncestorSigns::default();
            signs.note_archive(&ancestor(), end, NOW_MS, LOOK_INTERVAL);
            assert_eq!(signs.is_alive(NOW_MS), is_alive, "{end:?}");
            signs.note_archive(&ancestor(), end, 9_000_000, LOOK_INTERVAL);
            assert!(!signs.is_alive(9_000_000), "{end:?}");
            signs.note_archive(&ancestor(), (91, 0), NOW_MS, LOOK_INTERVAL);
            assert!(signs.is_alive(NOW_MS + DAY_MS - 1) && !signs.is_alive(NOW_MS + DAY_MS));
        }
    }

    #[test]
    fn growth_counts_until_the_next_look_even_if_the_old_cluster_once_answered() {
        let mut signs = AncestorSigns {
            was_reachable: true,
            archive_end: Some(60),
            ..AncestorSigns::default()
        };
        signs.note_archive(&ancestor(), (61, 0), NOW_MS, MAX_BUCKET_INTERVAL);
        signs.note_serving(NOW_MS);
        assert!(signs.is_alive(NOW_MS + 61 * MINUTE_MS));
    }

    #[test]
    fn writes_beside_the_old_cluster_do_not_count_once_it_is_down() {
        let mut signs = AncestorSigns::default();
        signs.note_serving(NOW_MS);
        signs.note_alone(&ancestor(), 70);
        assert_eq!(signs.alone_after, Some(70));
    }

    #[test]
    fn an_outage_of_the_old_cluster_does_not_make_later_writes_count() {
        let mut signs = AncestorSigns::default();
        signs.note_alone(&ancestor(), 70);
        signs.note_serving(NOW_MS);
        signs.note_unused(70, false);

        signs.note_alone(&ancestor(), 90);
        assert_eq!(signs.alone_after, Some(90));
    }

    #[test]
    fn a_day_without_a_sign_ends_the_doubt() {
        let mut signs = AncestorSigns::default();
        signs.note_time(None, NOW_MS);
        signs.note_serving(NOW_MS + DAY_MS - 1);
        signs.note_time(None, NOW_MS + DAY_MS);
        signs.note_time(None, NOW_MS + 2 * DAY_MS);
        assert!(!signs.is_gone);
        signs.note_time(None, NOW_MS + 3 * DAY_MS);
        assert!(signs.is_gone);
    }

    #[test]
    fn a_step_of_the_clock_is_not_a_quiet_day() {
        let mut signs = AncestorSigns::default();
        signs.note_time(None, NOW_MS);
        let mut now_ms = NOW_MS + 2 * DAY_MS;
        signs.note_time(Some(NOW_MS), now_ms);
        for _ in 0..DAY_MS / CLOCK_STEP_MS {
            assert!(!signs.is_gone);
            signs.note_time(Some(now_ms), now_ms + CLOCK_STEP_MS);
            now_ms += CLOCK_STEP_MS;
        }
        assert!(signs.is_gone);
    }
}
