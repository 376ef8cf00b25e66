//! How stale a node's state may be.
//!
//! Readiness and reads with bounded staleness depend on it, and linearizable reads do not.
//!
//! A node is *fresh* at a moment if it has applied every write that was acknowledged before. Each
//! linearizable read proves that. At rest, messages that travel anyway prove it too: the answers to
//! heartbeats on the leader, and the leader's status on the others. A node that has had no proof for
//! a while asks for a read index.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, timeout};

use super::{Inner, Node};
use crate::types::NodeId;

/// How often a node checks whether it needs a read index.
const CHECK_INTERVAL: Duration = Duration::from_millis(100);
/// A node that is staler than this needs one. It is a little more than the time between two status
/// polls.
const MAX_IDLE_STALENESS: Duration = Duration::from_millis(600);

impl Node {
    /// How old this node's state may be: it holds everything that was acknowledged anywhere up to
    /// that long ago. `None` before that was ever established.
    pub fn staleness(&self) -> Option<Duration> {
        self.inner.staleness()
    }
}

/// Keeps this node fresh, until it stops.
pub(super) async fn keep_fresh(inner: Arc<Inner>) {
    loop {
        inner.tick(CHECK_INTERVAL).await;
        inner.refresh_as_leader();
        if !inner.is_fresh() {
            inner.refresh_by_read_index().await;
        }
    }
}

impl Inner {
    pub(super) fn staleness(&self) -> Option<Duration> {
        self.fresh_at.lock().map(|at| at.elapsed())
    }

    fn is_fresh(&self) -> bool {
        // Even with short timeouts, most of the grace period must be left for an election.
        let limit = MAX_IDLE_STALENESS.min(self.monitor.grace_period * 3 / 8);
        self.staleness().is_some_and(|age| age < limit)
    }

    /// Records that this node has applied everything that was acknowledged before `at`. Reads and
    /// writes call this before they respond, so that other clusters hear that this one serves as
    /// soon as any client has seen it.
    pub(super) fn note_fresh(&self, at: Instant) {
        let mut fresh_at = self.fresh_at.lock();
        *fresh_at = (*fresh_at).max(Some(at));
    }

    /// A leader is fresh at the moment when it sent heartbeats that a quorum has accepted, because no
    /// later leader had been elected then.
    pub(super) fn refresh_as_leader(&self) {
        // It applies its own writes before it acknowledges them. Those of earlier leaders come
        // before its first entry.
        let vote = self.vote();
        let applied_term = self.progress.record.lock().log_id.map(|id| id.term);
        if vote.leader_id.voted_for != self.id() || applied_term != Some(vote.leader_id.term) {
            return;
        }

        let membership = self.membership();
        let groups = membership.membership().get_joint_config();
        if let Some(at) = self.followers.accepted_by_quorum_at(vote, groups) {
            self.note_fresh(at);
        }
    }

    /// Takes over the freshness of `member`, if it leads and this node has applied as much.
    pub(super) fn inherit_freshness(&self, member: NodeId, applied: u64, fresh_at: Instant) {
        // After a gap, only a quorum is believed: the leader's machine may have been suspended, and
        // its clock with it.
        if self.is_fresh()
            && self.leader() == Some(member)
            && self.peers.divergence.index_of(member).is_none()
            && *self.progress.applied.borrow() >= applied
        {
            self.note_fresh(fresh_at);
        }
    }

    async fn refresh_by_read_index(&self) {
        let began = Instant::now();
        let Ok(Ok(index)) = self.await_round(began + self.small_timeout()).await else {
            return;
        };

        let mut applied = self.progress.applied.subscribe();
        let reached = applied.wait_for(|applied| *applied >= index);
        let is_applied = matches!(timeout(self.small_timeout(), reached).await, Ok(Ok(_)));
        if is_applied {
            self.note_fresh(began);
        }
    }
}
