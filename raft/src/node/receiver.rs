//! Handles messages from peers: checks the sender, then passes each message to openraft or to the node.

use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use futures_util::future::BoxFuture;
use mesto_storage::SnapshotWriter;
use mesto_storage::snapshot::SnapshotRestore;
use openraft::raft::AppendEntriesRequest;
use openraft::storage::Snapshot;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::sync::Mutex;

use super::Inner;
use crate::codec;
use crate::identity::Identity;
use crate::log_throttle::LogThrottle;
use crate::peer::consensus::{
    Append, AppendAnswer, RequestVote, SnapshotAnswer, SnapshotChunk, TransferLeader,
    TransferRefusal, VoteAnswer, WireSnapshotMeta, WireVote,
};
use crate::peer::messages::{ControlRequest, Introduction, ProposeBatch};
use crate::peer::report;
use crate::peer::transport::Receive;
use crate::peer::wire::{FrameError, Keyring, MessageKind, PeerRefusal, Request};
use crate::state_machine::{ApplyProgress, Filled, SnapshotData, snapshot_name};
use crate::types::{LogId, NodeId, Party, SnapshotMeta, Vote};

pub(crate) struct Receiver {
    pub(crate) keys: Arc<Keyring>,
    pub(crate) identity: Arc<Identity>,
    pub(crate) progress: Arc<ApplyProgress>,
    pub(crate) node: OnceLock<Arc<Inner>>,
    pub(crate) incoming: Mutex<Option<Incoming>>,
    pub(crate) log_throttle: LogThrottle,
}

/// A snapshot that is being received; at most one at a time.
pub(crate) struct Incoming {
    from: NodeId,
    vote: Vote,
    meta: SnapshotMeta,
    total_bytes: u64,
    offset: u64,
    writer: Box<dyn SnapshotWriter>,
}

impl Receive for Receiver {
    fn receive(&self, frame: Bytes) -> BoxFuture<'_, Option<Bytes>> {
        Box::pin(async move {
            let (request, key) = match self.keys.open_request(&frame) {
                Ok(opened) => opened,
                Err(error) => {
                    if let Some(silenced) = self.log_throttle.due() {
                        tracing::warn!(%error, silenced, "a peer was refused");
                    }
                    // A sender that is not a peer learns nothing, not even which part was wrong.
                    return match error {
                        FrameError::Protocol { answer, .. } => Some(answer),
                        FrameError::NotAuthentic | FrameError::Malformed(_) => None,
                    };
                }
            };
            let answer = match self.admit(&request).await {
                Ok(()) => self.answer(&request).await,
                Err(refusal) => {
                    let from = request.header.from.node;
                    if let Some(silenced) = self.log_throttle.due() {
                        let kind = request.header.kind;
                        // The words are for the one who asked: "the peer" in them is this node.
                        tracing::warn!(from, ?kind, told = %refusal, silenced, "a peer was refused");
                    }
                    Err(refusal)
                }
            };
            let answer = self.unless_directory_lost(request.header.kind, answer);
            Some(request.seal_answer(&key, answer))
        })
    }

    fn announce(&self, question: &[u8]) -> Option<Bytes> {
        Some(self.node.get()?.announce(question))
    }
}

impl Receiver {
    /// Checks that the message is meant for this node and comes from one that may speak to it.
    async fn admit(&self, request: &Request) -> Result<(), PeerRefusal> {
        let header = &request.header;
        let us = &self.identity;
        if header.kind != MessageKind::Identify && !us.formats.contains(&header.from.format) {
            let theirs = *us.formats.end();
            return Err(PeerRefusal::Format { theirs });
        }
        if header.to != us.node {
            return Err(PeerRefusal::Node);
        }
        if header.kind == MessageKind::Identify {
            return Ok(());
        }
        // Before the cluster: a wiped disk under its old id must hear that it is not known, whatever cluster it is in.
        if header.to_storage != Some(us.storage) {
            if let Some(node) = self.node.get() {
                node.note_call_to_other_disk();
            }
            return Err(PeerRefusal::Storage);
        }
        let cluster = header.cluster.ok_or(PeerRefusal::Cluster)?;
        match self.identity.cluster() {
            Some(ours) if ours != cluster => return Err(PeerRefusal::Cluster),
            Some(_) => {}
            // A sender that knows this disk's id was told to admit it.
            None => {
                self.identity.join(cluster).await.map_err(|_| PeerRefusal::NotRunning)?;
                tracing::info!(%cluster, "this node was admitted to a cluster");
            }
        }
        self.admit_sender(header.from)?;
        // The sender may not be able to read the reply. If it can, the next frame raises its format, and it asks again.
        if header.kind == MessageKind::Propose && header.from.format < us.format() {
            return Err(PeerRefusal::Format { theirs: us.format() });
        }
        let raised = us.raise_format(header.from.format).await;
        raised.map_err(|_| PeerRefusal::NotRunning)
    }

    fn admit_sender(&self, from: Party) -> Result<(), PeerRefusal> {
        let record = self.progress.record.lock();
        if record.is_removed(from.node) {
            return Err(PeerRefusal::Removed);
        }
        // A sender that we do not know yet may be newer than our membership; one that we know must have its disk.
        match record.members().nodes.get(&from.node) {
            Some(member) if member.storage != from.storage => Err(PeerRefusal::Sender),
            _ => Ok(()),
        }
    }

    async fn answer(&self, request: &Request) -> Result<Vec<u8>, PeerRefusal> {
        let body = request.header.body();
        let kind = request.header.kind;
        let from = request.header.from.node;
        let node = self.node.get().ok_or(PeerRefusal::NotRunning)?;
        node.admit_call(kind, from)?;
        let raft = &node.raft;
        match kind {
            MessageKind::AppendEntries => {
                let rpc = AppendEntriesRequest::from(read::<Append>(body)?);
                if !node.append_fits(from, &rpc) {
                    return Err(PeerRefusal::Diverged);
                }
                node.admit_leader(from, rpc.vote)?;
                self.forget_what_others_sent(node, &rpc.vote);
                reply(raft.append_entries(rpc).await.map(AppendAnswer::from))
            }
            MessageKind::Vote | MessageKind::PreVote => {
                let rpc = read::<RequestVote>(body)?.into_request(node.vote());
                if !node.candidate_fits(from, rpc.last_log_id) {
                    Err(PeerRefusal::Diverged)
                } else if kind == MessageKind::Vote {
                    reply(raft.vote(rpc).await.map(VoteAnswer::from))
                } else if node.is_faulty(from) {
                    Err(PeerRefusal::Faulty)
                } else {
                    reply(raft.pre_vote(rpc).await.map(VoteAnswer::from))
                }
            }
            MessageKind::TransferLeader => {
                let request: TransferLeader = read(body)?;
                let handled = raft.handle_transfer_leader(request.into()).await;
                reply(handled.map(|answer| answer.map_err(TransferRefusal::from)))
            }
            MessageKind::SnapshotChunk => {
                let chunk: SnapshotChunk = read(body)?;
                node.note_leader_term(chunk.vote.0.leader_id.term);
                Ok(codec::encode(&self.take_chunk(node, from, chunk).await))
            }
            MessageKind::Propose => {
                let batch: ProposeBatch = read(body)?;
                Ok(codec::encode(&node.propose_for_peer(batch.commands).await))
            }
            MessageKind::ReadIndex => Ok(codec::encode(&node.read_index_for_peer().await)),
            MessageKind::Status => Ok(report::encode(body, &node.own_status(), || node.report())),
            MessageKind::Control => {
                let control: ControlRequest = read(body)?;
                Ok(codec::encode(&node.control_as_leader(control).await))
            }
            MessageKind::Step => Ok(codec::encode(&node.take_step(read(body)?).await)),
            MessageKind::Message => Ok(codec::encode(&node.gossip.receive(&read::<Bytes>(body)?))),
            MessageKind::LeaderCheck => {
                let WireVote(vote) = read(body)?;
                Ok(codec::encode(&node.check_leader(vote).await))
            }
            MessageKind::Probe => Ok(codec::encode(&node.answer_probe(from, read(body)?))),
            MessageKind::Callback => {
                let answers = node.call_back(request.header.from, read(body)?).await;
                Ok(codec::encode(&answers))
            }
            MessageKind::Identify => {
                let introduction = Introduction {
                    node: self.identity.node,
                    storage: self.identity.storage,
                    cluster: self.identity.cluster(),
                };
                Ok(report::encode(body, &introduction, || node.report()))
            }
        }
    }

    /// Drops a partly received snapshot from an earlier leader. The new leader brings this node up to date in its own
    /// way.
    fn forget_what_others_sent(&self, node: &Inner, vote: &Vote) {
        let Ok(mut slot) = self.incoming.try_lock() else {
            return;
        };
        if let Some(incoming) = slot.take_if(|incoming| incoming.vote < *vote) {
            node.blocking.detach(move || drop(incoming));
        }
    }

    async fn take_chunk(&self, node: &Inner, from: NodeId, chunk: SnapshotChunk) -> SnapshotAnswer {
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

    async fn store_chunk(
        &self,
        node: &Inner,
        slot: &mut Option<Incoming>,
        from: NodeId,
        chunk: SnapshotChunk,
    ) -> Result<SnapshotAnswer, std::io::Error> {
        let WireVote(vote) = chunk.vote;
        let WireSnapshotMeta(meta) = chunk.meta;

        let applied = self.progress.record.lock().log_id.map(LogId::from);
        if meta.last_log_id <= applied {
            // Its answer was lost, or it comes too late. Consensus declines it, and is asked without the file.
            *slot = None;
            let nothing = Snapshot {
                meta,
                snapshot: SnapshotData::Received { name: String::new(), filled: Filled::default() },
            };
            let response = node.raft.install_full_snapshot(vote, nothing).await;
            return response
                .map(|response| SnapshotAnswer::Done(WireVote(response.vote)))
                .map_err(std::io::Error::other);
        }
        let belongs = slot.as_ref().is_some_and(|incoming| {
            incoming.from == from
                && incoming.vote == vote
                && incoming.meta == meta
                && incoming.total_bytes == chunk.total_bytes
        });
        if chunk.offset == 0 {
            // The name differs from that of a snapshot of our own at the same log id, which may be in use.
            let name = format!("{}-from-{from}", snapshot_name(&meta));
            *slot = None;
            let writer = node.files.create(&name).map_err(std::io::Error::other)?;
            *slot = Some(Incoming {
                from,
                vote,
                meta: meta.clone(),
                total_bytes: chunk.total_bytes,
                offset: 0,
                writer,
            });
        } else if !belongs {
            return Ok(SnapshotAnswer::Continue { offset: 0 });
        }
        let mut incoming = slot.take().expect("it was just put there, or belongs");
        let due = incoming.offset;
        if due != chunk.offset {
            *slot = Some(incoming);
            return Ok(SnapshotAnswer::Continue { offset: due });
        }
        let offset = due + chunk.data.len() as u64;
        incoming.offset = offset;
        let data = chunk.data;
        let write = move |incoming: &mut Incoming| incoming.writer.write(&data).map(|()| true);
        let written = node.blocking.run(incoming, write).await?;
        let incoming = written.map_err(std::io::Error::other)?;
        if offset < incoming.total_bytes {
            *slot = Some(incoming);
            return Ok(SnapshotAnswer::Continue { offset });
        }
        let name = format!("{}-from-{from}", snapshot_name(&incoming.meta));
        let commit = |writer: &mut Option<Box<dyn SnapshotWriter>>| {
            writer.take().map_or(Ok(()), SnapshotWriter::commit).map(|()| true)
        };
        let committed = node.blocking.run(Some(incoming.writer), commit).await?;
        committed.map_err(std::io::Error::other)?;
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
        let unused = filled.lock().take();
        let response = response.map_err(std::io::Error::other)?;
        if unused.is_some() {
            // It was declined: a newer leader, or a state that is further already.
            remove_file(node, &name);
        }
        Ok(SnapshotAnswer::Done(WireVote(response.vote)))
    }
}

/// Reads a whole snapshot into the state, beside what counts there. All but the last step is done here, where only the sender waits:
/// while consensus installs one, this node takes part in no election.
async fn fill(node: &Inner, name: &str) -> Result<SnapshotRestore, std::io::Error> {
    let reader = node.files.open(name);
    let restore = reader.and_then(|reader| SnapshotRestore::new(reader, &node.state));
    let restore = restore.map_err(std::io::Error::other)?;
    let files = Arc::clone(&node.files);
    let fill = move |restore: &mut SnapshotRestore| {
        files.check_room(restore.read_bytes())?;
        restore.fill()
    };
    let filled = node.blocking.run(restore, fill).await?;
    filled.map_err(std::io::Error::other)
}

fn remove_file(node: &Inner, name: &str) {
    if let Err(error) = node.files.remove(name) {
        tracing::warn!(%error, file = name, "cannot remove a snapshot that is not used");
    }
}

fn read<T: DeserializeOwned>(body: &[u8]) -> Result<T, PeerRefusal> {
    codec::decode(body).map_err(|_| PeerRefusal::Malformed)
}

/// Encodes openraft's response. An error means that openraft has stopped, and becomes a refusal.
fn reply<T: Serialize, E>(answer: Result<T, E>) -> Result<Vec<u8>, PeerRefusal> {
    answer.map(|value| codec::encode(&value)).map_err(|_| PeerRefusal::NotRunning)
}
