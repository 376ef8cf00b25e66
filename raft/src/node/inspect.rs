//! Cheap, read-only inspection of a node, for the simulator's checks.
//!
//! [`Node::status`] is for people and costs accordingly; these values are read at every step of a
//! simulation.

use std::collections::BTreeSet;
use std::io;
use std::sync::atomic::Ordering;

use openraft::async_runtime::watch::WatchReceiver;

use super::Node;
use crate::types::{NodeId, decode_entry};

/// A node's role and progress at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vitals {
    /// Whether consensus runs; it ends for good when the disk fails.
    pub running: bool,
    pub leads: bool,
    /// The node that this node believes to be the leader.
    pub leader: Option<NodeId>,
    pub term: u64,
    pub first_log: Option<u64>,
    /// The last index in the log, or purged from it.
    pub last_log: u64,
    /// The last index that is known to be durable here, or purged.
    pub durable_log: u64,
    pub commit: u64,
    pub applied: u64,
    /// The state's digest at that index.
    pub digest: [u8; 16],
    /// The last index that the newest snapshot covers.
    pub snapshot: Option<u64>,
    /// How many elections it has begun before the timeout, because the leader looked dead.
    pub fast_elections: u64,
}

/// A log entry, to be compared with that of another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EntryMark {
    pub index: u64,
    pub term: u64,
    /// A hash of all of it, as it is stored.
    pub hash: [u8; 16],
}

impl Node {
    pub fn vitals(&self) -> Vitals {
        let inner = &self.inner;
        let (running, term, leads, leader, commit) = {
            let metrics = inner.raft.metrics();
            let metrics = metrics.borrow_watched();
            (
                metrics.running_state.is_ok(),
                metrics.current_term,
                metrics.state.is_leader(),
                metrics.current_leader,
                metrics.local_committed.map_or(0, |id| id.index),
            )
        };

        let (applied, digest) =
            inner.state.read(|view| (view.applied().index, view.digest().to_bytes()));
        let last = inner.log.last().map(|record| record.index);
        // For an empty log, this is the purge point. Consensus' own metrics report a purge only
        // after a delay.
        let durable_log = inner.log.stats().durable.unwrap_or(0);

        Vitals {
            running,
            leads: running && leads,
            leader,
            term,
            first_log: inner.log.first_index(),
            last_log: last.unwrap_or(durable_log),
            durable_log,
            commit,
            applied,
            digest,
            snapshot: *inner.progress.snapshot_index.borrow(),
            fast_elections: inner.failover.elections.load(Ordering::Relaxed),
        }
    }

    /// The voters as this node knows them; two sets while the membership changes, and a quorum of
    /// each is needed then.
    pub fn voters(&self) -> Vec<BTreeSet<NodeId>> {
        let metrics = self.inner.raft.server_metrics();
        let metrics = metrics.borrow_watched();
        let membership = metrics.membership_config.membership();
        membership.get_joint_config().clone()
    }

    /// The entries with `from <= index < to` that are in the log.
    pub fn log_marks(&self, from: u64, to: u64) -> io::Result<Vec<EntryMark>> {
        let records = self.inner.log.read(from, to, usize::MAX).map_err(io::Error::other)?;
        let marks = records.into_iter().map(|record| {
            let entry = decode_entry(record.index, &record.bytes).map_err(io::Error::other)?;
            let mut hash = [0; 16];
            hash.copy_from_slice(&blake3::hash(&record.bytes).as_bytes()[..16]);
            Ok(EntryMark { index: record.index, term: *entry.log_id.leader_id, hash })
        });
        marks.collect()
    }
}
