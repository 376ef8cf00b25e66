//! Raft's own messages on the wire, and their conversions to and from openraft's types.
//!
//! Nodes of different releases must read each other's bytes, and openraft's types change with its
//! versions. So openraft is built without serde, and the layouts are fixed here.

use bytes::Bytes;
use openraft::raft::{
    AppendEntriesRequest, AppendError, AppendResult, TransferLeaderError, TransferLeaderRequest,
    VoteRequest, VoteResponse,
};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::types::{
    Entry, LogId, Members, NodeId, SnapshotMeta, StoredLogId, StoredMembership, StoredPayload,
    Types, Vote,
};

/// A vote. Released nodes expect its node id as an `Option`, although it is always set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct WireVote(pub(crate) Vote);

impl Serialize for WireVote {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(vote) = self;
        let leader = vote.leader_id;
        (leader.term, Some(leader.voted_for), vote.committed).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for WireVote {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match Deserialize::deserialize(deserializer)? {
            (term, Some(node), true) => Ok(Self(Vote::new_committed(term, node))),
            (term, Some(node), false) => Ok(Self(Vote::new(term, node))),
            (_, None, _) => Err(D::Error::custom("a vote for no node")),
        }
    }
}

/// A log entry. Its payload has the same layout as on disk.
pub(crate) struct WireEntry(pub(crate) Entry);

impl Serialize for WireEntry {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(entry) = self;
        (StoredLogId::from(entry.log_id), StoredPayload::of(entry)).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for WireEntry {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let (log_id, payload): (StoredLogId, StoredPayload) =
            Deserialize::deserialize(deserializer)?;
        let entry = payload.into_entry(log_id).map_err(D::Error::custom)?;
        Ok(Self(entry))
    }
}

/// A snapshot's metadata. Released nodes expect a snapshot id at the end, which is unused and sent
/// as an empty string.
pub(crate) struct WireSnapshotMeta(pub(crate) SnapshotMeta);

impl Serialize for WireSnapshotMeta {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(meta) = self;
        let last_log_id = meta.last_log_id.map(StoredLogId::from);
        let membership_log_id = meta.last_membership.log_id().map(StoredLogId::from);
        let members = Members::from_membership(meta.last_membership.membership());
        (last_log_id, membership_log_id, members, "").serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for WireSnapshotMeta {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        type Fields = (Option<StoredLogId>, Option<StoredLogId>, Members, String);
        let (last_log_id, membership_log_id, members, _id) = Fields::deserialize(deserializer)?;

        let membership = members.to_membership().map_err(D::Error::custom)?;
        Ok(Self(SnapshotMeta {
            last_log_id: last_log_id.map(LogId::from),
            last_membership: StoredMembership::new(membership_log_id.map(LogId::from), membership),
        }))
    }
}

/// Entries for a follower's log, or a heartbeat if there are none.
#[derive(Serialize, Deserialize)]
pub(crate) struct Append {
    vote: WireVote,
    prev_log_id: Option<StoredLogId>,
    entries: Vec<WireEntry>,
    leader_commit: Option<StoredLogId>,
}

impl Append {
    /// A heartbeat that says nothing about the log. A follower accepts it unless it has a higher
    /// vote.
    pub(crate) fn heartbeat(vote: Vote) -> Self {
        Self { vote: WireVote(vote), prev_log_id: None, entries: Vec::new(), leader_commit: None }
    }
}

impl From<AppendEntriesRequest<Types>> for Append {
    fn from(request: AppendEntriesRequest<Types>) -> Self {
        Self {
            vote: WireVote(request.vote),
            prev_log_id: request.prev_log_id.map(StoredLogId::from),
            entries: request.entries.into_iter().map(WireEntry).collect(),
            leader_commit: request.leader_commit.map(StoredLogId::from),
        }
    }
}

impl From<Append> for AppendEntriesRequest<Types> {
    fn from(append: Append) -> Self {
        Self {
            vote: append.vote.0,
            prev_log_id: append.prev_log_id.map(LogId::from),
            entries: append.entries.into_iter().map(|entry| entry.0).collect(),
            leader_commit: append.leader_commit.map(LogId::from),
        }
    }
}

#[derive(Serialize, Deserialize)]
pub(crate) enum AppendAnswer {
    Success,
    /// Only the entries up to this one were stored. No release sends it.
    PartialSuccess(Option<StoredLogId>),
    /// The follower's log lacks the entry before the first.
    Conflict,
    HigherVote(WireVote),
}

impl From<AppendResult<Types>> for AppendAnswer {
    fn from(result: AppendResult<Types>) -> Self {
        match result {
            Ok(_) => Self::Success,
            Err(AppendError::Conflict { .. }) => Self::Conflict,
            Err(AppendError::HigherVote(vote)) => Self::HigherVote(WireVote(vote)),
        }
    }
}

/// The log ids that an append's answer refers to.
#[derive(Clone, Copy)]
pub(crate) struct AppendRange {
    /// The entry before the first.
    pub(crate) prev: Option<LogId>,
    /// The last entry, or `prev` if there is none.
    pub(crate) last: Option<LogId>,
}

impl AppendRange {
    pub(crate) fn of(request: &AppendEntriesRequest<Types>) -> Self {
        let last_entry = request.entries.last().map(|entry| entry.log_id);
        Self { prev: request.prev_log_id, last: last_entry.or(request.prev_log_id) }
    }
}

impl AppendAnswer {
    /// Returns `None` if no follower could give this answer to a request with that range.
    pub(crate) fn into_result(self, sent: AppendRange) -> Option<AppendResult<Types>> {
        match self {
            Self::Success => Some(Ok(sent.last)),
            Self::PartialSuccess(stored) => {
                let stored = stored.map(LogId::from);
                let was_sent = (sent.prev..=sent.last).contains(&stored);
                if was_sent { Some(Ok(stored)) } else { None }
            }
            Self::Conflict => Some(Err(AppendError::Conflict { log_id: sent.prev?, hint: None })),
            Self::HigherVote(WireVote(vote)) => Some(Err(AppendError::HigherVote(vote))),
        }
    }
}

/// A candidate's request for a vote or a pre-vote.
#[derive(Serialize, Deserialize)]
pub(crate) struct RequestVote {
    vote: WireVote,
    last_log_id: Option<StoredLogId>,
    /// Whether the leader has handed over to the candidate, so that its lease does not count.
    is_transfer: bool,
}

impl From<VoteRequest<Types>> for RequestVote {
    fn from(request: VoteRequest<Types>) -> Self {
        Self {
            vote: WireVote(request.vote),
            last_log_id: request.last_log_id.map(StoredLogId::from),
            is_transfer: request.leadership_transfer_from.is_some(),
        }
    }
}

impl RequestVote {
    /// Converts the request for a voter whose own vote is `own_vote`.
    ///
    /// openraft overrides only the lease of the leader that has handed over, and the message does
    /// not name that leader. No read relies on a lease, so a transfer overrides whichever one the
    /// voter holds.
    pub(crate) fn into_request(self, own_vote: Vote) -> VoteRequest<Types> {
        VoteRequest {
            vote: self.vote.0,
            last_log_id: self.last_log_id.map(LogId::from),
            leadership_transfer_from: self.is_transfer.then_some(own_vote),
        }
    }
}

#[derive(Serialize, Deserialize)]
pub(crate) struct VoteAnswer {
    vote: WireVote,
    is_granted: bool,
    last_log_id: Option<StoredLogId>,
}

impl From<VoteResponse<Types>> for VoteAnswer {
    fn from(response: VoteResponse<Types>) -> Self {
        Self {
            vote: WireVote(response.vote),
            is_granted: response.vote_granted,
            last_log_id: response.last_log_id.map(StoredLogId::from),
        }
    }
}

impl From<VoteAnswer> for VoteResponse<Types> {
    fn from(answer: VoteAnswer) -> Self {
        Self {
            vote: answer.vote.0,
            vote_granted: answer.is_granted,
            last_log_id: answer.last_log_id.map(LogId::from),
        }
    }
}

/// A request to hand leadership over.
#[derive(Serialize, Deserialize)]
pub(crate) struct TransferLeader {
    from_leader: WireVote,
    to: NodeId,
    last_log_id: Option<StoredLogId>,
}

impl From<TransferLeaderRequest<Types>> for TransferLeader {
    fn from(request: TransferLeaderRequest<Types>) -> Self {
        Self {
            from_leader: WireVote(*request.from_leader()),
            to: *request.to_node_id(),
            last_log_id: request.last_log_id().copied().map(StoredLogId::from),
        }
    }
}

impl From<TransferLeader> for TransferLeaderRequest<Types> {
    fn from(request: TransferLeader) -> Self {
        let last_log_id = request.last_log_id.map(LogId::from);
        Self::new(request.from_leader.0, request.to, last_log_id)
    }
}

pub(crate) type TransferAnswer = Result<(), TransferRefusal>;

#[derive(Serialize, Deserialize)]
pub(crate) enum TransferRefusal {
    VoteChanged { expected: WireVote, actual: WireVote },
    LogNotFlushed { expected: Option<StoredLogId>, actual: Option<StoredLogId> },
}

impl From<TransferLeaderError<Types>> for TransferRefusal {
    fn from(error: TransferLeaderError<Types>) -> Self {
        match error {
            TransferLeaderError::VoteChanged { expected, actual } => {
                Self::VoteChanged { expected: WireVote(expected), actual: WireVote(actual) }
            }
            TransferLeaderError::LogNotFlushed { expected, actual } => Self::LogNotFlushed {
                expected: expected.map(StoredLogId::from),
                actual: actual.map(StoredLogId::from),
            },
        }
    }
}

impl From<TransferRefusal> for TransferLeaderError<Types> {
    fn from(refusal: TransferRefusal) -> Self {
        match refusal {
            TransferRefusal::VoteChanged { expected, actual } => {
                Self::VoteChanged { expected: expected.0, actual: actual.0 }
            }
            TransferRefusal::LogNotFlushed { expected, actual } => Self::LogNotFlushed {
                expected: expected.map(LogId::from),
                actual: actual.map(LogId::from),
            },
        }
    }
}

/// A piece of a snapshot's file.
#[derive(Serialize, Deserialize)]
pub(crate) struct SnapshotChunk {
    pub(crate) vote: WireVote,
    pub(crate) meta: WireSnapshotMeta,
    /// The length of the whole file in bytes.
    pub(crate) total_bytes: u64,
    /// Where this piece begins.
    pub(crate) offset: u64,
    pub(crate) data: Bytes,
}

#[derive(Serialize, Deserialize)]
pub(crate) enum SnapshotAnswer {
    /// The receiver wants the chunk at this offset next; 0 if it lost the earlier chunks.
    Continue { offset: u64 },
    /// The file was whole, and is installed, or refused because the receiver has this higher vote.
    Done(WireVote),
    /// The file could not be stored.
    Failed,
}
