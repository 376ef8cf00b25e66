//! The errors of a node's operations. Each says whether the operation may have taken effect.

use std::io;

use mesto_storage::StorageError;
use openraft::errors::{ChangeMembershipError, ClientWriteError, RaftError};
use thiserror::Error;

use crate::peer::messages::ControlError;
use crate::types::Types;

pub(super) const CHANGE_UNDER_WAY: &str =
    "another change of the membership is under way; ask again when it is done";

/// Why a node does not start.
#[derive(Debug, Error)]
pub enum StartError {
    /// The settings contradict each other.
    #[error("the timing of consensus: {0}")]
    Tuning(String),
    /// The stored data cannot be used.
    #[error(transparent)]
    Storage(#[from] StorageError),
    #[error("reading what is stored: {0}")]
    Io(#[from] io::Error),
    /// The disk is another node's.
    #[error("{0}")]
    Identity(String),
    #[error("consensus: {0}")]
    Consensus(String),
}

/// Why a command has no reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum ProposeError {
    /// No leader took it in time. Certainly not applied.
    #[error("no leader took the command in time")]
    NoLeader,
    /// This node belongs to no cluster yet. Certainly not applied.
    #[error("this node belongs to no cluster yet")]
    NoCluster,
    /// Too many commands wait. Certainly not applied.
    #[error("too many commands wait")]
    Overloaded,
    /// It is longer than [`MAX_COMMAND_BYTES`](super::MAX_COMMAND_BYTES). Certainly not applied.
    #[error("the command is too long")]
    TooLarge,
    /// The cluster holds. Certainly not applied.
    #[error("the cluster holds")]
    Held,
    /// This node has lost its data directory. Certainly not applied.
    #[error("this node has lost its data directory")]
    DirectoryLost,
    /// It may or may not have been applied, or may yet be.
    #[error("it is not known whether the command was applied")]
    Unknown,
}

/// Why a read cannot be made linearizable, or an index not be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum ReadError {
    #[error("no leader confirmed the read in time")]
    NoLeader,
    #[error("this node belongs to no cluster yet")]
    NoCluster,
    #[error("the index was not applied in time")]
    NotApplied,
    #[error("too many reads wait")]
    Overloaded,
}

/// Converts openraft's error for a write or a change of the membership into the operator's error.
pub(super) fn refused(error: &RaftError<Types, ClientWriteError<Types>>) -> ControlError {
    let why = match error {
        RaftError::APIError(ClientWriteError::ForwardToLeader(_)) => return ControlError::NoLeader,
        RaftError::APIError(ClientWriteError::ChangeMembershipError(error)) => error,
        RaftError::APIError(_) | RaftError::Fatal(_) => return ControlError::Unknown,
    };

    ControlError::Refused(match why {
        ChangeMembershipError::EmptyMembership(_) => "the last voter cannot be removed".to_owned(),
        ChangeMembershipError::InProgress(_) => CHANGE_UNDER_WAY.to_owned(),
        // A new leader has yet to commit its first entry. Nothing was appended, so the caller tries
        // again.
        ChangeMembershipError::UncommittedLeaderLog(_) => return ControlError::NoLeader,
        other => other.to_string(),
    })
}

/// Converts a fatal error into a refusal. The details go only to the log, because they may name
/// files.
pub(super) fn broken(error: &dyn std::fmt::Display) -> ControlError {
    tracing::error!(%error, "an operator's request failed");
    ControlError::Refused("this node cannot do that any more; its log says why".to_owned())
}
