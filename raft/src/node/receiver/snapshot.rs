//! Receives a snapshot from the leader: stores its chunks in a file, and installs the whole file.

use std::io;
use std::sync::Arc;

use mesto_storage::SnapshotWriter;
use mesto_storage::snapshot::SnapshotRestore;
use openraft::storage::Snapshot;

use super::Receiver;
use crate::node::Inner;
use crate::peer::consensus::{SnapshotAnswer, SnapshotChunk, WireSnapshotMeta, WireVote};
use crate::state_machine::{Filled, SnapshotData, snapshot_name};
use crate::types::{LogId, NodeId, SnapshotMeta, Vote};

/// A snapshot that is being received; at most one at a time.
pub(crate) struct Incoming {
    from: NodeId,
    vote: Vote,
    meta: SnapshotMeta,
    total_bytes: u64,
    /// How many bytes are written, which is where the next chunk must begin.
    offset: u64,
    writer: Box<dyn SnapshotWriter>,
}

impl Receiver {
    /// Drops a partly received snapshot from a leader before the one with `vote`. The new leader
    /// brings this node up to date in its own way.
    pub(super) fn drop_outdated_snapshot(&self, node: &Inner, vote: &Vote) {
        // An append must not wait for a chunk that is being stored. The next append tries again.
        let Ok(mut slot) = self.incoming.try_lock() else {
            return;
        };
        if let Some(incoming) = slot.take_if(|incoming| incoming.vote < *vote) {
            node.blocking.detach(move || drop(incoming));
        }
    }

    /// Handles one chunk of a snapshot. After an error, the sender must begin again.
    pub(super) async fn take_chunk(
        &self,
        node: &Inner,
        from: NodeId,
        chunk: SnapshotChunk,
    ) -> SnapshotAnswer {
        let mut slot = self.incoming.lock().await;
        match self.store_chunk(node, &mut slot, from, chunk).await {
            Ok(answer) => answer,
            Err(error) => {
                tracing::error!(%error, from, "a snapshot could not be received");
                *slot = None;
                SnapshotAnswer::Failed
            }
        }
    }

    /// Appends a chunk to the snapshot in `slot`, and installs the snapshot after its last chunk.
    /// Until then, the answer tells the sender at which offset to go on.
    async fn store_chunk(
        &self,
        node: &Inner,
        slot: &mut Option<Incoming>,
        from: NodeId,
        chunk: SnapshotChunk,
    ) -> io::Result<SnapshotAnswer> {
        let WireVote(vote) = chunk.vote;
        let WireSnapshotMeta(meta) = chunk.meta;

        // The state has all of this snapshot if the last answer was lost, or if it comes too late.
        let applied = self.progress.record.lock().log_id.map(LogId::from);
        if meta.last_log_id <= applied {
            *slot = None;
            return decline(node, vote, meta).await;
        }

        // A first chunk replaces whatever was being received. Any other must be of that snapshot.
        let is_same_snapshot = slot.as_ref().is_some_and(|incoming| {
            incoming.from == from
                && incoming.vote == vote
                && incoming.meta == meta
                && incoming.total_bytes == chunk.total_bytes
        });
        if chunk.offset == 0 {
            *slot = None;
            let writer = node.files.create(&file_name(&meta, from)).map_err(io::Error::other)?;
            let total_bytes = chunk.total_bytes;
            tracing::info!(from, bytes = total_bytes, "receiving a snapshot");
            *slot = Some(Incoming { from, vote, meta, total_bytes, offset: 0, writer });
        } else if !is_same_snapshot {
            return Ok(SnapshotAnswer::Continue { offset: 0 });
        }

        // Only the next chunk is written, not one that is repeated or out of order.
        let mut incoming = slot.take().expect("it was just put there, or belongs");
        let expected_offset = incoming.offset;
        if expected_offset != chunk.offset {
            *slot = Some(incoming);
            return Ok(SnapshotAnswer::Continue { offset: expected_offset });
        }

        let data = chunk.data;
        let offset = expected_offset + data.len() as u64;
        incoming.offset = offset;
        let write = move |incoming: &mut Incoming| incoming.writer.write(&data).map(|()| true);
        let incoming = node.blocking.run(incoming, write).await?.map_err(io::Error::other)?;

        if offset < incoming.total_bytes {
            *slot = Some(incoming);
            return Ok(SnapshotAnswer::Continue { offset });
        }
        install(node, incoming).await
    }
}

/// The name of a received snapshot's file. It differs from that of this node's own snapshot at the
/// same log id, which may be in use.
fn file_name(meta: &SnapshotMeta, from: NodeId) -> String {
    format!("{}-from-{from}", snapshot_name(meta))
}

/// Answers for a snapshot that the state already covers. Consensus declines such a snapshot, so it
/// is asked without the file.
async fn decline(node: &Inner, vote: Vote, meta: SnapshotMeta) -> io::Result<SnapshotAnswer> {
    let without_file = Snapshot {
        meta,
        snapshot: SnapshotData::Received { name: String::new(), filled: Filled::default() },
    };
    let response =
        node.raft.install_full_snapshot(vote, without_file).await.map_err(io::Error::other)?;
    Ok(SnapshotAnswer::Done(WireVote(response.vote)))
}

/// Commits the file of a completely received snapshot, imports it, and has consensus install it.
async fn install(node: &Inner, incoming: Incoming) -> io::Result<SnapshotAnswer> {
    let name = file_name(&incoming.meta, incoming.from);
    let commit = |writer: &mut Option<Box<dyn SnapshotWriter>>| {
        writer.take().map_or(Ok(()), SnapshotWriter::commit).map(|()| true)
    };
    node.blocking.run(Some(incoming.writer), commit).await?.map_err(io::Error::other)?;

    let filled = Filled::default();
    match fill(node, &name).await {
        Ok(restore) => *filled.lock() = Some(restore),
        Err(error) => {
            // Installing a damaged file would end this node, and again at each start.
            remove_file(node, &name);
            return Err(error);
        }
    }

    let snapshot = Snapshot {
        meta: incoming.meta,
        snapshot: SnapshotData::Received { name: name.clone(), filled: Arc::clone(&filled) },
    };
    let response = node.raft.install_full_snapshot(incoming.vote, snapshot).await;

    // The installation takes the imported data. If that is still there, consensus has declined the
    // snapshot, because of a newer leader or a state that is further already.
    let unused = filled.lock().take();
    let response = response.map_err(io::Error::other)?;
    if unused.is_some() {
        remove_file(node, &name);
    } else {
        tracing::info!(from = incoming.from, "installed a snapshot");
    }
    Ok(SnapshotAnswer::Done(WireVote(response.vote)))
}

/// Imports a snapshot file beside the live state, which leaves only the last step to consensus.
///
/// Here only the sender waits, whereas a node takes part in no election while consensus installs a
/// snapshot.
async fn fill(node: &Inner, name: &str) -> io::Result<SnapshotRestore> {
    let restore = node
        .files
        .open(name)
        .and_then(|reader| SnapshotRestore::new(reader, &node.state))
        .map_err(io::Error::other)?;

    let files = Arc::clone(&node.files);
    let step = move |restore: &mut SnapshotRestore| {
        files.check_room(restore.read_bytes())?;
        restore.fill()
    };
    node.blocking.run(restore, step).await?.map_err(io::Error::other)
}

fn remove_file(node: &Inner, name: &str) {
    if let Err(error) = node.files.remove(name) {
        tracing::warn!(%error, file = name, "cannot remove a snapshot that is not used");
    }
}
