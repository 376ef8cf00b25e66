//! The types of consensus: ids, members, commands and replies as bytes, and stored log entries.
//!
//! openraft is configured here, once. A term has at most one leader (`leader_id_std`), as in the
//! Raft paper, so a log id is a term and an index. The stored form of an entry is this package's
//! own, not openraft's: a log on disk outlives a release of a library.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use bytes::Bytes;
use openraft::impls::leader_id_std;
use openraft::{EntryPayload, Membership};
use serde::{Deserialize, Serialize};

use crate::codec::{self, CodecError};
use crate::runtime::Runtime;

/// The id of a node. It is never used twice in the life of a cluster.
pub type NodeId = u64;

openraft::declare_raft_types!(
    pub(crate) Types:
        D = Command,
        R = Reply,
        NodeId = NodeId,
        Node = Member,
        LeaderId = leader_id_std::LeaderId<u64, NodeId>,
        AsyncRuntime = Runtime,
);

pub(crate) type LogId = openraft::alias::LogIdOf<Types>;
pub(crate) type Vote = openraft::alias::VoteOf<Types>;
pub(crate) type Entry = openraft::alias::EntryOf<Types>;
pub(crate) type StoredMembership = openraft::alias::StoredMembershipOf<Types>;
pub(crate) type SnapshotMeta = openraft::alias::SnapshotMetaOf<Types>;

/// The format of the first release. Its entries and its applied record do not name it.
pub(crate) const FIRST_FORMAT: u32 = 6;
/// The bits of a stamp that hold the time, which reach beyond the year 10000.
const TIME_BITS: u32 = 48;
const MAX_TIME_MS: u64 = (1 << TIME_BITS) - 1;
/// The bit of a stamp that marks a command of this package's own.
const INTERNAL_BIT: u64 = 1 << 63;

/// A client's command, with the time and the format that the leader stamped on it.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Command {
    /// Milliseconds since the epoch in the low bits. The format is above them, or zero for
    /// [`FIRST_FORMAT`], so that entries of all formats have one layout on disk and between nodes.
    stamp: u64,
    /// The application's own encoding.
    pub(crate) bytes: Bytes,
}

impl Command {
    pub(crate) fn new(time_ms: u64, format: u32, bytes: Bytes) -> Self {
        let format = if format > FIRST_FORMAT { format } else { 0 };
        let stamp = (u64::from(format) << TIME_BITS) | time_ms.min(MAX_TIME_MS);
        Self { stamp, bytes }
    }

    /// An entry that only raises the format.
    pub(crate) fn raise(format: u32) -> Self {
        Self::new(0, format, Bytes::new())
    }

    /// An entry for this package's own records, which the application never sees.
    pub(crate) fn internal(format: u32, bytes: Bytes) -> Self {
        let mut command = Self::new(0, format, bytes);
        command.stamp |= INTERNAL_BIT;
        command
    }

    pub(crate) fn is_internal(&self) -> bool {
        self.stamp & INTERNAL_BIT != 0
    }

    pub(crate) fn is_raise(&self) -> bool {
        self.bytes.is_empty() && self.format() > FIRST_FORMAT
    }

    pub(crate) fn time_ms(&self) -> u64 {
        self.stamp & MAX_TIME_MS
    }

    pub(crate) fn format(&self) -> u32 {
        let format =
            u32::try_from((self.stamp & !INTERNAL_BIT) >> TIME_BITS).expect("15 bits are left");
        format.max(FIRST_FORMAT)
    }
}

impl fmt::Debug for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The bytes may hold a password's hash: they never reach a log line.
        write!(f, "Command({} bytes at {} ms)", self.bytes.len(), self.time_ms())
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// The application's encoded reply to a command.
#[derive(Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct Reply(pub(crate) Bytes);

impl fmt::Debug for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Reply({} bytes)", self.0.len())
    }
}

/// The id of a node's disk, drawn at random when the disk is first used. A wiped disk gets another
/// one, and is therefore not the member that the cluster knows.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
pub struct StorageId(pub u128);

impl fmt::Debug for StorageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

impl fmt::Display for StorageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// The id of a cluster. A bootstrap or a restore draws a new one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ClusterId(pub u128);

impl fmt::Debug for ClusterId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

impl fmt::Display for ClusterId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// One end of a message: a node, the incarnation of its disk, and the format of that disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Party {
    pub(crate) node: NodeId,
    pub(crate) storage: StorageId,
    pub(crate) format: u32,
}

/// The two addresses of a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    /// `host:port` where it serves its peers.
    pub peer: String,
    /// `host:port` where it serves clients.
    pub http: String,
}

/// A member of the cluster: where it is, and which disk it is known by.
#[derive(Clone, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Member {
    /// `host:port` where it serves its peers.
    pub peer: String,
    /// `host:port` where it serves clients.
    pub http: String,
    /// The incarnation of its disk.
    pub storage: StorageId,
}

impl Member {
    pub(crate) fn shares_address(&self, other: &Self) -> bool {
        self.peer == other.peer || self.http == other.http
    }
}

/// A log id in its stored form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredLogId {
    pub(crate) term: u64,
    pub(crate) index: u64,
}

impl From<LogId> for StoredLogId {
    fn from(id: LogId) -> Self {
        Self { term: *id.leader_id, index: id.index }
    }
}

impl From<StoredLogId> for LogId {
    fn from(id: StoredLogId) -> Self {
        LogId { leader_id: id.term.into(), index: id.index }
    }
}

/// A membership in its stored form: the voters (two sets while it changes), and every member.
#[derive(Clone, Debug, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct Members {
    pub(crate) voters: Vec<BTreeSet<NodeId>>,
    pub(crate) nodes: BTreeMap<NodeId, Member>,
}

impl Members {
    pub(crate) fn from_membership(membership: &Membership<NodeId, Member>) -> Self {
        Self {
            voters: membership.get_joint_config().clone(),
            nodes: membership.nodes().map(|(id, node)| (*id, node.clone())).collect(),
        }
    }

    pub(crate) fn to_membership(&self) -> Result<Membership<NodeId, Member>, CodecError> {
        if self.voters.is_empty() {
            return Ok(Membership::default());
        }
        Membership::new(self.voters.clone(), self.nodes.clone())
            .map_err(|_| CodecError::Impossible("a voter that is no member"))
    }
}

/// The payload of an entry in its stored form.
#[derive(Serialize, Deserialize)]
pub(crate) enum StoredPayload {
    Blank,
    Command(Command),
    Members(Members),
}

impl StoredPayload {
    pub(crate) fn of(entry: &Entry) -> Self {
        match &entry.payload {
            EntryPayload::Blank => Self::Blank,
            EntryPayload::Normal(command) => Self::Command(command.clone()),
            EntryPayload::Membership(membership) => {
                Self::Members(Members::from_membership(membership))
            }
        }
    }

    pub(crate) fn into_entry(self, log_id: StoredLogId) -> Result<Entry, CodecError> {
        let payload = match self {
            Self::Blank => EntryPayload::Blank,
            Self::Command(command) => EntryPayload::Normal(command),
            Self::Members(members) => EntryPayload::Membership(members.to_membership()?),
        };
        Ok(Entry { log_id: log_id.into(), payload })
    }
}

#[derive(Serialize, Deserialize)]
struct StoredEntry {
    term: u64,
    payload: StoredPayload,
}

/// The stored form of `entry`; its index is kept beside it, by the log.
pub(crate) fn encode_entry(entry: &Entry) -> Bytes {
    Bytes::from(codec::encode(&StoredEntry {
        term: *entry.log_id.leader_id,
        payload: StoredPayload::of(entry),
    }))
}

pub(crate) fn decode_entry(index: u64, bytes: &[u8]) -> Result<Entry, CodecError> {
    let StoredEntry { term, payload } = codec::decode(bytes)?;
    payload.into_entry(StoredLogId { term, index })
}

/// Whether the voters that agree are a majority of each of the `groups` of voters. There are two
/// groups while they change.
pub(crate) fn is_quorum(groups: &[BTreeSet<NodeId>], agrees: impl Fn(&NodeId) -> bool) -> bool {
    let has_majority = |voters: &BTreeSet<NodeId>| {
        let agreeing = voters.iter().filter(|voter| agrees(voter));
        2 * agreeing.count() > voters.len()
    };
    !groups.is_empty() && groups.iter().all(has_majority)
}
