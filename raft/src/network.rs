//! openraft's network traits: one client for each peer and lane, over [`Peers`].

mod bandwidth;
mod followers;
mod pacing;
mod replication;
mod snapshot_transfer;

use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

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
use tokio::time::Instant;

use self::bandwidth::Bandwidth;
pub(crate) use self::followers::Followers;
use self::snapshot_transfer::WRITE_PAUSES;
use crate::blocking::Blocking;
use crate::log_compaction::LogRetention;
use crate::peer::client::{CallError, Peers};
use crate::peer::consensus::{
    Append, AppendAnswer, AppendRange, RequestVote, TransferAnswer, TransferLeader, VoteAnswer,
};
use crate::peer::transport::Lane;
use crate::peer::wire::MessageKind;
use crate::state_machine::{ApplyProgress, SnapshotData};
use crate::types::{Member, NodeId, Types, Vote};

/// The pause between two heartbeats to a read-only member, which holds no elections.
const READ_ONLY_HEARTBEAT_PAUSE: Duration = Duration::from_millis(500);

/// The follower's answer to an append, or the reason why there is none.
type Appended = Result<AppendResult<Types>, RPCError<Types>>;

/// Makes openraft's clients, and holds what they share.
#[derive(Clone)]
pub(crate) struct Network {
    pub(crate) peers: Peers,
    pub(crate) engine: Arc<dyn Engine>,
    /// How long an append of the log may take. openraft would allow it no more than a heartbeat's
    /// interval.
    pub(crate) append_timeout: Duration,
    /// How long a heartbeat may take. A heartbeat's interval would be too short for distant peers.
    pub(crate) heartbeat_timeout: Duration,
    pub(crate) blocking: Blocking,
    pub(crate) followers: Arc<Followers>,
    pub(crate) progress: Arc<ApplyProgress>,
    /// Tracks the members that are sent snapshots, so that the log keeps the entries they need
    /// next.
    pub(crate) retention: LogRetention,
}

/// openraft's client for one member and one lane.
pub(crate) struct PeerConnection {
    network: Network,
    target: NodeId,
    member: Member,
    lane: Lane,
    bandwidth: Bandwidth,
    /// The pause after the next failure to write a snapshot file.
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
    fn scale(&self, timeout: Duration) -> Duration {
        self.network.peers.patience.scale(timeout)
    }

    fn is_read_only(&self) -> bool {
        self.network.progress.is_read_only(self.target)
    }

    fn append_timeout(&self) -> Duration {
        self.scale(self.network.append_timeout)
    }

    /// Calls the member, and converts a failure into openraft's error.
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
        let answer: VoteAnswer =
            self.ask(Lane::Heartbeat, kind, &request, self.scale(timeout)).await?;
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
        let vote = rpc.vote;
        let sent_at = Instant::now();
        let answer = self.append(rpc, self.scale(self.network.heartbeat_timeout)).await?;
        if answer.is_err() {
            return Ok(answer);
        }
        self.network.followers.note_accepted(self.target, vote, sent_at);

        // openraft has one interval for all members, but sends the next heartbeat only after this
        // one has ended.
        if self.is_read_only() {
            tokio::time::sleep(READ_ONLY_HEARTBEAT_PAUSE).await;
        }
        Ok(answer)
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

        let client = &*self;
        let wanted = client.network.followers.watch_wanted(client.target);
        let requests = Box::pin(pacing::pace(input, wanted, || client.is_read_only()));
        let answers = replication::replicate(client, requests);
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
            .ask(
                Lane::Heartbeat,
                MessageKind::TransferLeader,
                &request,
                self.scale(option.hard_ttl()),
            )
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
        self.send_snapshot(vote, &snapshot, cancel, option.hard_ttl()).await
    }

    fn backoff(&self) -> Option<Backoff> {
        // Short at first, so that a restarted peer is served at once; never longer than half a
        // second.
        let pauses_ms = [20_u64, 50, 100, 200, 300].into_iter().chain(std::iter::repeat(500));
        Some(Backoff::new(pauses_ms.map(Duration::from_millis)))
    }
}
