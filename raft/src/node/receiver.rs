//! Handles messages from peers: checks the sender, and passes each to openraft or to the node.

mod snapshot;

use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use futures_util::future::BoxFuture;
use openraft::raft::AppendEntriesRequest;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::sync::Mutex;

use self::snapshot::Incoming;
use super::Inner;
use crate::codec;
use crate::identity::Identity;
use crate::log_throttle::LogThrottle;
use crate::peer::consensus::{
    Append, AppendAnswer, RequestVote, SnapshotChunk, TransferLeader, TransferRefusal, VoteAnswer,
    WireVote,
};
use crate::peer::messages::{ControlRequest, Introduction, ProposeBatch};
use crate::peer::report;
use crate::peer::transport::Receive;
use crate::peer::wire::{FrameError, Keyring, MessageKind, PeerRefusal, Request};
use crate::state_machine::ApplyProgress;
use crate::types::Party;

pub(crate) struct Receiver {
    pub(crate) keys: Arc<Keyring>,
    pub(crate) identity: Arc<Identity>,
    pub(crate) progress: Arc<ApplyProgress>,
    pub(crate) node: OnceLock<Arc<Inner>>,
    /// The snapshot that is being received, if there is one.
    pub(crate) incoming: Mutex<Option<Incoming>>,
    pub(crate) log_throttle: LogThrottle,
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
                        tracing::warn!(
                            from,
                            ?kind,
                            told = %refusal,
                            silenced,
                            "a peer was refused"
                        );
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

        // `Identify` is how a peer learns this node's formats, disk and cluster, so it needs only
        // the right node id.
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

        // The disk is checked before the cluster: a wiped disk under its old id must hear that it
        // is not known, whatever cluster it is in.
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

        // A proposer with a lower format may not be able to read the reply. If its build can, the
        // next frame raises its format, and it asks again.
        if header.kind == MessageKind::Propose && header.from.format < us.format() {
            return Err(PeerRefusal::Format { theirs: us.format() });
        }

        // A higher format is recorded before the message is handled, which may be in that format.
        us.raise_format(header.from.format).await.map_err(|_| PeerRefusal::NotRunning)
    }

    /// Refuses a sender that was removed, or that has another disk than the member with its id.
    fn admit_sender(&self, from: Party) -> Result<(), PeerRefusal> {
        let record = self.progress.record.lock();
        if record.is_removed(from.node) {
            return Err(PeerRefusal::Removed);
        }
        // A sender that we do not know yet may be newer than our membership; one that we know must
        // have its disk.
        match record.members().nodes.get(&from.node) {
            Some(member) if member.storage != from.storage => Err(PeerRefusal::Sender),
            _ => Ok(()),
        }
    }

    /// Handles an admitted message, and returns the encoded answer.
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
                self.drop_outdated_snapshot(node, &rpc.vote);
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
            MessageKind::ReadIndex => Ok(codec::encode(&node.read_index_for_peer(from).await)),
            MessageKind::Status => Ok(node.answer_status(body)),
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
}

/// Decodes the body of a message.
fn read<T: DeserializeOwned>(body: &[u8]) -> Result<T, PeerRefusal> {
    codec::decode(body).map_err(|_| PeerRefusal::Malformed)
}

/// Encodes openraft's response. An error means that openraft has stopped, and becomes a refusal.
fn reply<T: Serialize, E>(answer: Result<T, E>) -> Result<Vec<u8>, PeerRefusal> {
    answer.map(|value| codec::encode(&value)).map_err(|_| PeerRefusal::NotRunning)
}
