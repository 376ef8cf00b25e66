//! The background tasks of a node: log compaction, status polling and periodic flushes.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use mesto_storage::State;
use openraft::async_runtime::watch::WatchReceiver;

use super::Inner;
use crate::log_compaction::compaction_limit;
use crate::log_store::completed;
use crate::peer::messages::PeerStatus;
use crate::peer::transport::{IDLE_TIME, Lane};
use crate::peer::wire::MessageKind;

/// The longest time for which applied entries are only in memory, however few they are.
const PERSIST_INTERVAL: Duration = Duration::from_secs(10);
/// How often the other nodes are asked for their status.
const STATUS_INTERVAL: Duration = Duration::from_millis(500);
/// How often this node checks whether more of the log can be purged. It also checks after each
/// snapshot.
const COMPACTION_INTERVAL: Duration = Duration::from_millis(200);

/// Purges the log of this node whenever more of it can go, until the node ends.
pub(super) async fn compact_log(inner: Arc<Inner>, keep_entries: u64, hold_entries: u64) {
    let mut snapshots = inner.progress.snapshot_index.subscribe();
    loop {
        tokio::select! {
            changed = snapshots.changed() => if changed.is_err() {
                return;
            },
            () = inner.tick(COMPACTION_INTERVAL) => {}
        }

        let Some(snapshot) = *snapshots.borrow_and_update() else {
            continue;
        };
        let Some(upto) = next_purge(&inner, snapshot, keep_entries, hold_entries) else {
            continue;
        };

        inner.snapshots.prepare_purge(upto).await;
        if inner.raft.trigger().purge_log(upto).await.is_err() {
            return;
        }
    }
}

/// Returns the index up to which the log may be purged, if that is further than it has been. Also
/// releases the holds of members that have caught up.
fn next_purge(inner: &Inner, snapshot: u64, keep_entries: u64, hold_entries: u64) -> Option<u64> {
    let metrics = inner.raft.metrics();
    let metrics = metrics.borrow_watched();
    let last = metrics.last_log_index.unwrap_or(0);

    // A member needs its hold until it has installed its snapshot, and is near enough for the
    // entries that are kept anyway.
    let replication = metrics.replication.as_ref();
    let held = inner.retention.lowest(|member, held_index| {
        // A node that is not the leader replicates to no member, so it holds no entries for one.
        let Some(matched) = replication.and_then(|members| members.get(&member)) else {
            return false;
        };
        let matched = matched.as_ref().map_or(0, |id| id.index);
        matched < held_index || last - matched.min(last) > keep_entries
    });

    let purged = metrics.purged.as_ref().map(|id| id.index);
    compaction_limit(snapshot, keep_entries, held, last, hold_entries)
        .filter(|upto| Some(*upto) > purged)
}

/// Flushes the applied state now and then, even if there is too little to trigger a flush. A node
/// that restarts without a majority knows only its flushed state, because only a leader can tell it
/// how much of its log is committed.
pub(super) async fn flush_periodically(inner: Arc<Inner>) {
    loop {
        inner.tick(PERSIST_INTERVAL).await;
        if completed(|done| inner.state.persist(done)).await.is_err() {
            // The state has failed, which ends the node.
            return;
        }

        // This costs nothing if the state has not changed.
        let sync = |state: &mut State| state.flush().map(|()| true);
        if !matches!(inner.blocking.run(inner.state.clone(), sync).await, Ok(Ok(_))) {
            return;
        }
    }
}

/// Polls the other members for their status at intervals, and sooner when the health monitor asks
/// for it.
pub(super) async fn poll_status(inner: Arc<Inner>) {
    loop {
        inner.ask_members().await;
        tokio::select! {
            biased;
            () = inner.monitor.poll_now.notified() => {}
            () = inner.tick(STATUS_INTERVAL) => {}
        }
    }
}

/// Uses the pipelined connections before they close for being idle. Otherwise the first booking
/// after a quiet minute, or after an election, would wait two more round trips for a handshake.
pub(super) async fn keep_pipelines_open(inner: Arc<Inner>) {
    loop {
        inner.tick(IDLE_TIME * 2 / 3).await;

        let membership = inner.membership();
        if inner.progress.is_read_only(inner.id()) {
            // Only a leader uses these connections.
            continue;
        }

        let mut calls = Vec::new();
        for (id, member) in membership.nodes().filter(|(id, _)| **id != inner.id()) {
            for lane in Lane::PIPELINED {
                let to = (*id, member);
                calls.push(inner.peers.call::<_, PeerStatus>(
                    lane,
                    MessageKind::Status,
                    to,
                    &(),
                    inner.small_timeout(),
                ));
            }
        }
        join_all(calls).await;
    }
}

/// Logs who leads, whenever that changes, and signals the end of consensus.
pub(super) async fn watch_consensus(inner: Arc<Inner>) {
    let mut metrics = inner.raft.server_metrics();
    let mut before = None;
    loop {
        let (leader, term) = {
            let metrics = metrics.borrow_and_update();
            (metrics.current_leader, metrics.vote.leader_id.term)
        };
        if leader != before {
            match leader {
                Some(leader) => tracing::info!(leader, term, "a leader was elected"),
                None => tracing::warn!(term, "there is no leader"),
            }
            before = leader;
        }

        if metrics.changed().await.is_err() {
            inner.consensus_ended.notify_one();
            return;
        }
    }
}
