//! openraft's network traits: one client for each peer and lane, over [`Peers`].

mod bandwidth;
mod commit_index;
mod replication;

use std::future::Future;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::stream::{BoxStream, Stream};
use mesto_storage::Engine;
use openraft::alias::SnapshotOf;
use openraft::errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{
    Backoff, RPCOption, RaftNetworkFactory, RaftNetworkV2, stream_append_sequential,
};
use openraft::raft::{
    AppendEntriesRequest, AppendResult, SnapshotResponse, TransferLeaderError,
    TransferLeaderRequest, TransferLeaderResponse, VoteRequest, VoteResponse,
};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::sync::Notify;

use self::bandwidth::Bandwidth;
use self::commit_index::merge_commits;
use crate::blocking::Blocking;
use crate::log_compaction::LogRetention;
use crate::peer::client::{CallError, Peers};
use crate::peer::consensus::{
    Append, AppendAnswer, AppendRange, RequestVote, SnapshotAnswer, SnapshotChunk, TransferAnswer,
    TransferLeader, VoteAnswer, WireSnapshotMeta, WireVote,
};
use crate::peer::messages::PeerStatus;
use crate::peer::transport::Lane;
use crate::peer::wire::MessageKind;
use crate::state_machine::{SnapshotData, SnapshotFile};
use crate::types::{Member, NodeId, SnapshotMeta, Types, Vote};

/// The size of the pieces that a snapshot travels in, in bytes.
const SNAPSHOT_CHUNK_BYTES: usize = 1 << 20;
/// How long one piece may take.
const SNAPSHOT_CHUNK_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a member may take to show that it is up, a new connection included.
const SNAPSHOT_PROBE_TIMEOUT: Duration = Duration::from_secs(2);
/// The pause after a snapshot file could not be written doubles within these bounds. Each try on a nearly full disk fills it for a moment.
const WRITE_PAUSES: RangeInclusive<Duration> = Duration::from_secs(5)..=Duration::from_secs(80);

type Appended = Result<AppendResult<Types>, RPCError<Types>>;

#[derive(Clone)]
pub(crate) struct Network {
    pub(crate) peers: Peers,
    pub(crate) engine: Arc<dyn Engine>,
    /// How long an append of the log may take. openraft would allow it no more than a heartbeat's interval.
    pub(crate) append_timeout: Duration,
    /// How long a heartbeat may take. That interval would rule out peers that are further away.
    pub(crate) heartbeat_timeout: Duration,
    pub(crate) blocking: Blocking,
    /// Told when a follower waits to hear what is committed.
    pub(crate) commit_wanted: Arc<Notify>,
    /// Tracks the members that are sent snapshots, so that the log keeps the entries they need next.
    pub(crate) retention: LogRetention,
}

pub(crate) struct PeerConnection {
    network: Network,
    target: NodeId,
    member: Member,
    lane: Lane,
    bandwidth: Bandwidth,
    write_pause: Duration,
}

impl Network {
    fn client(&self, target: NodeId, member: &Member, lane: Lane) -> PeerConnection {
        PeerConnection {
            network: self.clone(),
            target,
            member: member.clone(),
            lane,
            bandwidth: Bandwidth::unlimited(),
            write_pause: *WRITE_PAUSES.start(),
        }
    }
}

impl RaftNetworkFactory<Types> for Network {
    type Network = PeerConnection;

    async fn new_client(&mut self, target: NodeId, node: &Member) -> PeerConnection {
        self.client(target, node, Lane::Log)
    }

    async fn new_heartbeat_client(&mut self, target: NodeId, node: &Member) -> PeerConnection {
        self.client(target, node, Lane::Heartbeat)
    }

    async fn new_snapshot_client(&mut self, target: NodeId, node: &Member) -> PeerConnection {
        self.client(target, node, Lane::Snapshot)
    }
}

impl PeerConnection {
    async fn ask<Q: Serialize + Sync, A: DeserializeOwned>(
        &self,
        lane: Lane,
        kind: MessageKind,
        request: &Q,
        timeout: Duration,
    ) -> Result<A, RPCError<Types>> {
        let to = (self.target, &self.member);
        let answer = self.network.peers.call(lane, kind, to, request, timeout).await;
        answer.map_err(|error| match error {
            // A peer that cannot be reached, or that refuses us, is tried again after a pause.
            CallError::Unreachable(_)
            | CallError::Refused(_)
            | CallError::NoCluster
            | CallError::Unconfirmed => RPCError::Unreachable(Unreachable::new(&error)),
            CallError::Lost(_) => RPCError::Network(NetworkError::new(&error)),
        })
    }

    async fn append(&self, request: AppendEntriesRequest<Types>, timeout: Duration) -> Appended {
        let sent = AppendRange::of(&request);
        let answer: AppendAnswer = self
            .ask(self.lane, MessageKind::AppendEntries, &Append::from(request), timeout)
            .await?;

        // A heartbeat names the last entry that the member has acknowledged.
        if self.lane == Lane::Heartbeat && matches!(answer, AppendAnswer::Conflict) {
            tracing::warn!(
                member = self.target,
                "a member has lost log entries that it had acknowledged, and is sent them again: was its directory put back from a copy?"
            );
        }

        let misfit = || NetworkError::from_string("the answer does not fit the append").into();
        answer.into_result(sent).ok_or_else(misfit)
    }

    async fn request_vote(
        &self,
        kind: MessageKind,
        request: VoteRequest<Types>,
        timeout: Duration,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        // As the leader, this node would count its own copy of each entry towards the majority.
        if self.network.engine.is_lost() {
            return Err(Unreachable::from_string("this node has lost its data directory").into());
        }

        let request = RequestVote::from(request);
        let answer: VoteAnswer = self.ask(Lane::Heartbeat, kind, &request, timeout).await?;
        Ok(answer.into())
    }
}

impl RaftNetworkV2<Types> for PeerConnection {
    type SnapshotData = SnapshotData;

    async fn append_entries(
        &mut self,
        rpc: AppendEntriesRequest<Types>,
        _option: RPCOption,
    ) -> Appended {
        self.append(rpc, self.network.heartbeat_timeout).await
    }

    fn stream_append<'s, S>(
        &'s mut self,
        input: S,
        option: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, Appended>, RPCError<Types>>>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin + 'static,
    {
        if self.lane == Lane::Heartbeat {
            return stream_append_sequential(self, input, option);
        }

        let wanted = Arc::clone(&self.network.commit_wanted);
        let requests = Box::pin(merge_commits(input, wanted));
        let answers = replication::replicate(self, requests);
        Box::pin(async { Ok(answers) })
    }

    async fn vote(
        &mut self,
        rpc: VoteRequest<Types>,
        option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        self.request_vote(MessageKind::Vote, rpc, option.hard_ttl()).await
    }

    async fn pre_vote(
        &mut self,
        rpc: VoteRequest<Types>,
        option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        self.request_vote(MessageKind::PreVote, rpc, option.hard_ttl()).await
    }

    async fn transfer_leader(
        &mut self,
        req: TransferLeaderRequest<Types>,
        option: RPCOption,
    ) -> Result<TransferLeaderResponse<Types>, RPCError<Types>> {
        let request = TransferLeader::from(req);
        let answer: TransferAnswer = self
            .ask(Lane::Heartbeat, MessageKind::TransferLeader, &request, option.hard_ttl())
            .await?;
        Ok(answer.map_err(TransferLeaderError::from))
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: SnapshotOf<Types, SnapshotData>,
        cancel: impl Future<Output = ReplicationClosed> + Send + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let retention = self.network.retention.clone();
        let target = self.target;
        let index_of = |meta: &SnapshotMeta| meta.last_log_id.map_or(0, |id| id.index);
        retention.begin(target, index_of(&snapshot.meta));
        let mut is_held = false;
        let send = async {
            // The time limit does not count the writing of the file.
            let file = self.file_for(&vote, &snapshot).await?;
            if file.meta != snapshot.meta {
                // openraft credits the member with the snapshot that it passed in. It tries again, and then passes this one.
                retention.begin(target, index_of(&file.meta));
                is_held = true;
                return Err(cannot_send(&"its file was only just written"));
            }
            let limit = option.hard_ttl();
            let sent = tokio::time::timeout(limit, self.transfer(vote, file, limit)).await;
            sent.unwrap_or_else(|_| Err(cannot_send(&"it took too long")))
        };
        let sent = tokio::select! {
            closed = cancel => Err(StreamingError::Closed(closed)),
            sent = send => sent,
        };
        if sent.is_err() && !is_held {
            retention.give_up(target);
        }
        sent
    }

    fn backoff(&self) -> Option<Backoff> {
        // Short at first, so that a restarted peer is served at once; never longer than half a second.
        let pauses_ms = [20_u64, 50, 100, 200, 300].into_iter().chain(std::iter::repeat(500));
        Some(Backoff::new(pauses_ms.map(Duration::from_millis)))
    }
}

fn cannot_send(error: &dyn std::fmt::Display) -> StreamingError<Types> {
    let message = format!("cannot send the snapshot: {error}");
    StreamingError::Network(NetworkError::from_string(message))
}

impl PeerConnection {
    /// A file that covers the snapshot, and perhaps more.
    async fn file_for(
        &mut self,
        vote: &Vote,
        snapshot: &SnapshotOf<Types, SnapshotData>,
    ) -> Result<SnapshotFile, StreamingError<Types>> {
        let SnapshotData::Local(snapshots) = &snapshot.snapshot else {
            return Err(cannot_send(&"it is not this node's"));
        };
        // A receiver stops at a snapshot with an entry of a term after its sender's.
        let last = snapshot.meta.last_log_id;
        if last.is_some_and(|last| *last.leader_id > vote.leader_id.term) {
            return Err(cannot_send(&"there is a newer leader"));
        }
        // No file is written for a member that is down.
        let _: PeerStatus =
            self.ask(Lane::Snapshot, MessageKind::Status, &(), SNAPSHOT_PROBE_TIMEOUT).await?;
        let file = snapshots.file(last).await;
        if file.is_err() {
            tokio::time::sleep(self.write_pause).await;
            self.write_pause = (2 * self.write_pause).min(*WRITE_PAUSES.end());
        }
        file.map_err(|error| cannot_send(&error))
    }

    async fn transfer(
        &self,
        vote: Vote,
        SnapshotFile { meta, reader }: SnapshotFile,
        limit: Duration,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let total_bytes = reader.len();
        let mut offset = 0;
        let mut restarts = 0;
        loop {
            // Two pieces at least: the long wait for the last is only for a member that has just answered.
            let piece = (total_bytes - offset).min(total_bytes.div_ceil(2));
            let piece = usize::try_from(piece).unwrap_or(usize::MAX);
            let data = vec![0; piece.min(SNAPSHOT_CHUNK_BYTES)];
            let source = Arc::clone(&reader);
            let read = move |data: &mut Vec<u8>| source.read_at(offset, data).map(|()| true);
            let data = match self.network.blocking.run(data, read).await {
                Ok(read) => read.map_err(|error| cannot_send(&error))?,
                Err(error) => return Err(cannot_send(&error)),
            };
            let chunk = SnapshotChunk {
                vote: WireVote(vote),
                meta: WireSnapshotMeta(meta.clone()),
                total_bytes,
                offset,
                data: Bytes::from(data),
            };
            let last = offset + chunk.data.len() as u64 == total_bytes;
            // The last chunk is acknowledged only after the whole file is installed, so it gets all the remaining time.
            let timeout = if last { limit } else { SNAPSHOT_CHUNK_TIMEOUT };
            match self.ask(Lane::Snapshot, MessageKind::SnapshotChunk, &chunk, timeout).await? {
                SnapshotAnswer::Done(WireVote(vote)) => return Ok(SnapshotResponse { vote }),
                SnapshotAnswer::Failed => {
                    // It may be the receiver's disk, or our own file, which is checked before the next try.
                    return Err(cannot_send(&"the receiver could not store it"));
                }
                SnapshotAnswer::Continue { offset: wanted } => {
                    restarts += u32::from(wanted <= offset);
                    if restarts > 3 || wanted > total_bytes {
                        return Err(cannot_send(&"the receiver keeps losing it"));
                    }
                    offset = wanted;
                }
            }
        }
    }
}
