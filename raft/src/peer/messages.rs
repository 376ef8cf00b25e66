//! The bodies of this package's peer messages. Raft's own are in [`consensus`](super::consensus).

use std::ops::RangeInclusive;
use std::sync::Arc;

use bytes::Bytes;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::admissions::{LearnerRole, TokenHash};
use crate::health::survey::Condition;
use crate::types::{ClusterId, Member, NodeId, StorageId, StoredLogId};

/// The outcome of a forwarded command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ForwardOutcome {
    /// In the log at `index`, and answered.
    Applied { index: u64, reply: Bytes },
    /// Certainly never appended: this node does not lead.
    NotLeader,
    /// Certainly never appended: too much is in flight.
    Overloaded,
    /// It may or may not take effect.
    Unknown,
}

/// A command and the id of the request that it came with, which follows it into the leader's log
/// lines.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct TracedCommand {
    pub(crate) request_id: Arc<str>,
    pub(crate) bytes: Bytes,
}

/// Commands that a node forwards to the leader. The answer has a [`ForwardOutcome`] for each, in
/// the same order.
#[derive(Serialize, Deserialize)]
pub(crate) struct ProposeBatch {
    pub(crate) commands: Vec<TracedCommand>,
}

/// The answer to `Identify`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Introduction {
    pub(crate) node: NodeId,
    pub(crate) storage: StorageId,
    pub(crate) cluster: Option<ClusterId>,
}

/// A node's place in the cluster.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct PeerStatus {
    pub(crate) state: String,
    /// The last index of its log, once it knows.
    pub(crate) last_log: Option<u64>,
    pub(crate) applied: u64,
    /// The state's digest at `applied`.
    pub(crate) digest: String,
}

/// An operator's request to the leader. New ones go at the end; an older leader refuses them as
/// malformed.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum ControlRequest {
    TransferLeader {
        to: Option<NodeId>,
    },
    AddNode {
        id: NodeId,
        peer: String,
        http: String,
    },
    RemoveNode {
        id: NodeId,
    },
    Upgrade,
    UpdateNode {
        id: NodeId,
        peer: Option<String>,
        http: Option<String>,
    },
    AddReadOnlyNode {
        id: NodeId,
        peer: String,
        http: String,
    },
    AddToken {
        hash: TokenHash,
        role: LearnerRole,
        ttl_ms: u64,
    },
    Join {
        hash: TokenHash,
        member: Member,
        formats: RangeInclusive<u32>,
    },
    RunOnMembers {
        steps: Vec<MemberStep>,
    },
    /// Asks whether `auto_join` may replace the member `old` with a node at `peer`, and records it
    /// if so.
    RecordReplacement {
        old: NodeId,
        peer: String,
    },
}

/// The application's bytes for one step of a change on every member. They may hold a secret, so
/// `Debug` does not show them.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct MemberStep(pub(crate) Vec<u8>);

impl std::fmt::Debug for MemberStep {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Step(…)")
    }
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct StepRequest {
    /// The term of the leader that sends it.
    pub(crate) term: u64,
    /// Rises with each step that this leader sends.
    pub(crate) number: u64,
    pub(crate) step: MemberStep,
}

pub(crate) type ControlAnswer = Result<(), ControlError>;

#[derive(Clone, Debug, PartialEq, Eq, Error, Serialize, Deserialize)]
pub enum ControlError {
    #[error("there is a cluster already")]
    AlreadyInitialized,
    #[error("there is no cluster yet")]
    NotInitialized,
    /// No leader was found in time, so nothing was done.
    #[error("no leader was found in time")]
    NoLeader,
    /// It cannot be done as asked.
    #[error("{0}")]
    Refused(String),
    /// It may or may not have been done.
    #[error("the outcome is not known")]
    Unknown,
}

/// The report of a voter that believes the leader is dead.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct Witness {
    pub(crate) last_log: Option<StoredLogId>,
    /// Whether it is fit to stand for election.
    pub(crate) may_stand: bool,
}

/// A test of the link between two voters. The answer is a probe too, with the same padding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Probe {
    pub(crate) incarnation: u64,
    /// Rises with each probe of that process, because a slow one may be overtaken.
    pub(crate) sequence: u64,
    pub(crate) condition: Condition,
    pub(crate) padding: Bytes,
}

/// A request to be called at one's recorded address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Callback {
    /// That address in the sender's membership, and the entry that the membership comes from.
    pub(crate) peer: String,
    pub(crate) membership: Option<StoredLogId>,
    pub(crate) incarnation: u64,
    /// Whether the sender knows that it is a clone.
    pub(crate) is_clone: bool,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec;
    use crate::peer::wire::MessageKind;

    #[test]
    fn a_callback_has_stable_bytes() {
        let callback = Callback {
            peer: "a:1".to_owned(),
            membership: Some(StoredLogId { term: 2, index: 3 }),
            incarnation: 4,
            is_clone: true,
        };
        let bytes = codec::encode(&(MessageKind::Callback, &callback));
        assert_eq!(bytes, b"\x01\x0d\x03a:1\x01\x02\x03\x04\x01");
        assert_eq!(codec::decode(&bytes).ok(), Some((MessageKind::Callback, callback)));
    }
}
