//! Divergence checks: compares this node's state and log with other members'.
//!
//! See [`crate::health::divergence`].

use std::sync::atomic::Ordering;

use openraft::async_runtime::watch::WatchReceiver;
use openraft::raft::AppendEntriesRequest;

use super::Inner;
use crate::peer::messages::PeerStatus;
use crate::peer::report::NodeReport;
use crate::peer::wire::{MessageKind, PeerRefusal};
use crate::types::{Entry, LogId, NodeId, StoredLogId, Types, decode_entry};

/// This node's progress at one moment: its last applied entry, and its term.
#[derive(Clone, Copy)]
pub(super) struct Position {
    applied: StoredLogId,
    /// No lower than the term in which `applied` was committed, so every leader from this term on
    /// has that entry.
    term: u64,
}

impl Inner {
    pub(super) fn position(&self) -> Option<Position> {
        let applied = self.progress.record.lock().log_id?;
        // A follower's metrics show a term only after it has done what that term's leader asked
        // for.
        let shown = self.raft.server_metrics().borrow_watched().vote.leader_id.term;
        let term = self.highest_term.load(Ordering::Relaxed).max(shown);
        Some(Position { applied, term })
    }

    /// Records the term of a leader that calls. Call this before consensus sees the request.
    pub(crate) fn note_leader_term(&self, term: u64) {
        self.highest_term.fetch_max(term, Ordering::Relaxed);
    }

    /// Records a member's call. If that member's state differs, it may only ask about this node.
    pub(crate) fn admit_call(&self, kind: MessageKind, from: NodeId) -> Result<(), PeerRefusal> {
        if kind == MessageKind::Identify || from == self.id() {
            return Ok(());
        }

        self.peers.incoming.note();
        self.probes.lock().note_call(from);

        if !matches!(kind, MessageKind::Status | MessageKind::Callback)
            && self.peers.divergence.index_of(from).is_some()
        {
            return Err(PeerRefusal::Diverged);
        }
        Ok(())
    }

    /// Compares a member's digests with this node's. `before` is where this node was when it asked.
    pub(super) fn compare_status(
        &self,
        id: NodeId,
        before: Option<Position>,
        status: &PeerStatus,
        report: Option<&NodeReport>,
    ) {
        let divergence = &self.peers.divergence;
        let told = report.and_then(|report| report.differs.get(&self.id()).copied());
        divergence.record_status(id, status.applied, told);

        // Compare at the member's last checkpoint and at its applied index, wherever this node
        // knows its own digest.
        let compare_at = |index: u64, theirs: &str| {
            if let Some(ours) = self.progress.digests.lock().at(index) {
                divergence.record_comparison(id, index, ours.to_string() == theirs);
            }
        };
        if let Some((index, digest)) = report.and_then(|report| report.checkpoint.as_ref()) {
            compare_at(*index, digest);
        }
        compare_at(status.applied, &status.digest);

        // A leader from `before.term` on must have every entry that this node had applied.
        if let Some(before) = before
            && let Some(report) = report
            && report.leads_in >= Some(before.term)
            && report.last_index < before.applied.index
        {
            divergence.record_comparison(id, before.applied.index, false);
        }
    }

    /// Whether an append fits what this node has applied. One that does not would replace committed
    /// entries.
    pub(crate) fn append_fits(&self, from: NodeId, append: &AppendEntriesRequest<Types>) -> bool {
        let term = append.vote.leader_id.term;
        self.note_leader_term(term);
        let Some(position) = self.position() else {
            return true;
        };

        // Two logs that agree at one index agree before it, too. So it is enough to check the last
        // log id in the request whose index this node has applied.
        let entry_ids = append.entries.iter().map(|entry| entry.log_id);
        let mut log_ids = append.prev_log_id.into_iter().chain(entry_ids);
        let last = log_ids.rfind(|id| id.index <= position.applied.index);
        self.fits(from, last, position, term >= position.term)
    }

    /// Whether the end of a candidate's log fits what this node has applied.
    pub(crate) fn candidate_fits(&self, from: NodeId, last: Option<LogId>) -> bool {
        let position = self.position();
        position.is_none_or(|position| self.fits(from, last, position, false))
    }

    /// Whether the entry `id` in the log of `from` fits what this node has applied. If it does
    /// not, the divergence is recorded.
    fn fits(&self, from: NodeId, id: Option<LogId>, position: Position, is_leader: bool) -> bool {
        let applied = position.applied;
        let Some(id) = id.map(StoredLogId::from).filter(|id| id.index <= applied.index) else {
            return true;
        };

        // A node that was cut off may have uncommitted entries of any past term, but a current
        // leader may not.
        let is_fork = if id.term > applied.term {
            is_leader || id.term >= position.term
        } else {
            is_leader
                && id.term < applied.term
                && self.entry_at(id.index).is_some_and(|own| *own.log_id.leader_id != id.term)
        };

        if is_fork {
            self.peers.divergence.record_comparison(from, id.index, false);
        }
        !is_fork
    }

    pub(super) fn entry_at(&self, index: u64) -> Option<Entry> {
        let records = self.log.read(index, index + 1, usize::MAX).ok()?;
        let record = records.first().filter(|record| record.index == index)?;
        decode_entry(index, &record.bytes).ok()
    }
}
