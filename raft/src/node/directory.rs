//! A node whose data directory is lost, or cannot be written.
//!
//! The store keeps working on its open files, but nothing in them survives a restart, so the node
//! acknowledges nothing more. A member ends, because the other voters have the data. The only voter
//! stays up, because it has the last copy.

use std::sync::Arc;

use mesto_storage::Engine;
use parking_lot::Mutex;

use super::receiver::Receiver;
use super::{Inner, Node};
use crate::health::{HealthProblem, ProblemKind, Severity};
use crate::peer::wire::{MessageKind, PeerRefusal};

/// Anybody can read this in `/readyz`, so it names no path.
pub(super) const LOST: &str =
    "the data directory was deleted, emptied, moved or unmounted, or a volume was mounted over it";

pub(super) struct DirectoryWatch {
    engine: Arc<dyn Engine>,
    write_error: Mutex<Option<String>>,
}

impl DirectoryWatch {
    pub(super) fn new(engine: Arc<dyn Engine>) -> Self {
        Self { engine, write_error: Mutex::default() }
    }

    pub(super) fn is_lost(&self) -> bool {
        self.engine.is_lost()
    }
}

impl Node {
    /// Whether the data directory is lost. That lasts until the process ends, and nothing may be
    /// written at its path.
    pub fn has_lost_directory(&self) -> bool {
        self.inner.directory.is_lost()
    }

    /// Raises the alarm for a data directory that cannot be written, or ends it with `None`. The
    /// cause must name no path.
    pub fn set_directory_error(&self, cause: Option<String>) {
        *self.inner.directory.write_error.lock() = cause;
    }
}

impl Receiver {
    /// Withholds an answer that promises something durable. The sync for that answer may be what
    /// has found the loss.
    pub(super) fn unless_directory_lost(
        &self,
        kind: MessageKind,
        answer: Result<Vec<u8>, PeerRefusal>,
    ) -> Result<Vec<u8>, PeerRefusal> {
        let is_promise = matches!(
            kind,
            MessageKind::AppendEntries | MessageKind::Vote | MessageKind::SnapshotChunk
        );
        if is_promise && self.node.get().is_some_and(|node| node.directory.is_lost()) {
            return Err(PeerRefusal::NotRunning);
        }
        answer
    }
}

impl Inner {
    fn is_only_voter(&self) -> bool {
        self.membership().voter_ids().eq([self.id()])
    }

    /// Stops the consensus of a member that has lost its directory, and returns the reason for its
    /// exit.
    pub(super) async fn stop_without_directory(&self) -> Option<String> {
        if !self.directory.is_lost() || self.is_only_voter() {
            return None;
        }

        // The process first waits for its clients, and a leader's heartbeats would prevent an
        // election for that long.
        let _ = tokio::time::timeout(self.small_timeout(), self.raft.shutdown()).await;
        Some(LOST.to_owned())
    }

    pub(super) fn directory_problem(&self) -> Option<HealthProblem> {
        if self.directory.is_lost() {
            let consequence = if self.is_only_voter() {
                "This node refuses writes, and may have the last copy of the data: run `mesto backup FILE` before you stop it"
            } else {
                "This node exits"
            };
            return Some(HealthProblem {
                kind: ProblemKind::DirectoryLost,
                severity: Severity::NotReady,
                message: format!("{LOST}. {consequence}"),
            });
        }

        let cause = self.directory.write_error.lock().clone()?;
        Some(HealthProblem {
            kind: ProblemKind::DirectoryUnwritable,
            severity: Severity::Warning,
            message: format!(
                "no file can be written in the data directory: {cause}. The node exits if its log cannot grow"
            ),
        })
    }
}
