//! The background tasks of a node: log compaction, status polling and periodic flushes.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::join_all;
use openraft::async_runtime::watch::WatchReceiver;
use tokio::time::Instant;

use super::other_clusters::ROUND_INTERVAL;
use super::{Inner, SMALL_TIMEOUT};
use crate::log_compaction::compaction_limit;
use crate::log_store::completed;
use crate::peer::messages::PeerStatus;
use crate::peer::transport::{IDLE_TIME, Lane};
use crate::peer::wire::MessageKind;

/// How long what was applied is in memory alone at the most, however little it is.
const PERSIST_INTERVAL: Duration = Duration::from_secs(10);
/// How often this node makes sure of how fresh its state is.
const FRESHNESS_INTERVAL: Duration = Duration::from_millis(100);
/// How often the other nodes are asked for their status.
const STATUS_INTERVAL: Duration = Duration::from_millis(500);
/// How often it is looked whether more can be purged; a new snapshot is looked at in no time.
const COMPACTION_INTERVAL: Duration = Duration::from_millis(200);

/// Purges the log of this node whenever more of it can go, until the node ends.
pub(super) async fn compact_log(inner: Arc<Inner>, keep: u64, most: u64) {
    let mut snapshots = inner.progress.snapshot_index.subscribe();
    loop {
        tokio::select! {
            changed = snapshots.changed() => if changed.is_err() {
                return;
            },
            () = tokio::time::sleep(COMPACTION_INTERVAL) => {}
        }
        let Some(snapshot) = *snapshots.borrow_and_update() else {
            continue;
        };
        let (upto, purged) = {
            let metrics = inner.raft.metrics();
            let metrics = metrics.borrow_watched();
            let last = metrics.last_log_index.unwrap_or(0);
            let replication = metrics.replication.as_ref();
            let held = inner.retention.lowest(|member, index| {
                let matched = replication.and_then(|all| all.get(&member));
                // A node that is not the leader replicates to no member, so it holds no entries for one.
                matched.is_some_and(|matched| {
                    let matched = matched.as_ref().map_or(0, |id| id.index);
                    matched < index || last - matched.min(last) > keep
                })
            });
            let upto = compaction_limit(snapshot, keep, held, last, most);
            (upto, metrics.purged.as_ref().map(|id| id.index))
        };
        if upto > purged
            && let Some(upto) = upto
        {
            inner.snapshots.prepare_purge(upto).await;
            if inner.raft.trigger().purge_log(upto).await.is_err() {
                return;
            }
        }
    }
}

/// Establishes again and again how fresh the local state is: a read index that began at some moment and was applied
/// proves that everything acknowledged before that moment is here.
pub(super) async fn track_staleness(inner: Arc<Inner>) {
    let mut applied = inner.progress.applied.subscribe();
    loop {
        tokio::time::sleep(FRESHNESS_INTERVAL).await;
        let began = Instant::now();
        let Some(waiting) = inner.barrier.read().clone() else {
            return;
        };
        let Ok(Some(Ok(index))) = tokio::time::timeout(SMALL_TIMEOUT, waiting.index()).await else {
            continue;
        };
        drop(waiting);
        let reached =
            tokio::time::timeout(SMALL_TIMEOUT, applied.wait_for(|applied| *applied >= index))
                .await;
        if matches!(reached, Ok(Ok(_))) {
            inner.note_fresh(began);
        }
    }
}

/// Puts what was applied on the disk now and then, also where it is too little to be flushed there by itself. A node that comes back
/// without a majority knows no more than that: only a leader can tell it what of its log is committed.
pub(super) async fn flush_periodically(inner: Arc<Inner>) {
    loop {
        tokio::time::sleep(PERSIST_INTERVAL).await;
        if completed(|done| inner.state.persist(done)).await.is_err() {
            // The state has failed, which ends the node.
            return;
        }
    }
}

/// Asks the other members again and again how they are, and sooner where the health monitor needs to know.
pub(super) async fn poll_status(inner: Arc<Inner>) {
    loop {
        inner.ask_members().await;
        let _ = tokio::time::timeout(STATUS_INTERVAL, inner.monitor.poll_now.notified()).await;
    }
}

/// Uses the pipelined connections before they close for being idle. Otherwise the first booking after a quiet minute, or after an
/// election, would wait two more round trips for a handshake.
pub(super) async fn keep_pipelines_open(inner: Arc<Inner>) {
    loop {
        tokio::time::sleep(IDLE_TIME / 3).await;

        let membership = inner.membership();
        let mut calls = Vec::new();
        for (id, member) in membership.nodes().filter(|(id, _)| **id != inner.id()) {
            for lane in Lane::PIPELINED {
                let to = (*id, member);
                calls.push(inner.peers.call::<_, PeerStatus>(
                    lane,
                    MessageKind::Status,
                    to,
                    &(),
                    SMALL_TIMEOUT,
                ));
            }
        }
        join_all(calls).await;
    }
}

pub(super) async fn watch_addresses(inner: Arc<Inner>) {
    loop {
        tokio::time::sleep(ROUND_INTERVAL).await;
        inner.look_for_other_clusters().await;
    }
}

/// Logs who leads, whenever that changes.
pub(super) async fn log_leader_changes(inner: Arc<Inner>) {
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
            return;
        }
    }
}
