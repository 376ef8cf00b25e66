//! Raises the format of a cluster.
//!
//! The leader raises the format of its own disk, and from then on its frames raise the others' (see
//! [`crate::identity`]) and its entries carry the new format. The first such entry that is applied
//! makes it the state's format. Asking every member beforehand is for availability only: a node
//! with an older build would be shut out, never misled.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;

use super::errors::broken;
use super::{Inner, Node, ObservedStatus};
use crate::identity::describe_formats;
use crate::peer::client::CallError;
use crate::peer::messages::{ControlAnswer, ControlError, ControlRequest};
use crate::types::{Command, NodeId};

/// How often a leader checks whether its state lags behind the format of its disk.
const CHECK_INTERVAL: Duration = Duration::from_millis(100);

impl Node {
    /// The format of this node's disk. A command of this format may be proposed here: its frame
    /// takes the format to the leader.
    pub fn format(&self) -> u32 {
        self.inner.peers.identity.format()
    }

    /// Raises the format to the highest that every member can run. Works on any node.
    pub fn upgrade(&self) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(self.control(ControlRequest::Upgrade))
    }
}

impl Inner {
    /// Raises the format to the highest that every member can run, on the leader.
    pub(super) async fn upgrade(&self) -> ControlAnswer {
        let identity = &self.peers.identity;
        let mut members = self.ask_members().await;
        members.insert(self.id(), Ok(self.own_observed_status()));

        let highest_formats = members.values().flatten().map(|seen| *seen.build.formats.end());
        let common = highest_formats.clone().min().unwrap_or_default();
        let newest = highest_formats.max().unwrap_or_default();
        let active = identity.format();

        // If no build offers a higher format, nothing is raised, and so no member is in the way.
        if newest > active {
            let obstacles = obstacles(&members, active);
            if !obstacles.is_empty() {
                return Err(ControlError::Refused(format!(
                    "the format stays {}: {}. Every member must be up and run the new build",
                    identity.format(),
                    obstacles.join("; ")
                )));
            }
        }

        identity.raise_format(common).await.map_err(|error| broken(&error))?;
        self.commit_format().await?;

        // A poll takes the format to each member, so that every disk has it when the operator hears
        // of it.
        self.ask_members().await;
        Ok(())
    }

    /// Commits an entry in the format of this disk, unless the state has it already.
    async fn commit_format(&self) -> ControlAnswer {
        let format = self.peers.identity.format();
        if self.progress.record.lock().format() < format {
            self.raft
                .client_write(Command::raise(format))
                .await
                .map_err(|_| ControlError::Unknown)?;
        }
        Ok(())
    }
}

/// Describes each member that is down, or whose build runs no format above `active`.
fn obstacles(
    members: &BTreeMap<NodeId, Result<ObservedStatus, CallError>>,
    active: u32,
) -> Vec<String> {
    members
        .iter()
        .filter_map(|(id, answer)| match answer {
            Err(error) => Some(format!("node {id} is down ({error})")),
            Ok(seen) if *seen.build.formats.end() <= active => {
                let formats = describe_formats(&seen.build.formats);
                Some(format!("node {id} has mesto {}, which runs {formats}", seen.build.version))
            }
            Ok(_) => None,
        })
        .collect()
}

/// Finishes a raise of the format that a bootstrap or an earlier leader began.
pub(super) async fn finish_raises(inner: Arc<Inner>) {
    loop {
        inner.tick(CHECK_INTERVAL).await;
        if inner.raft.is_leader() {
            // If it fails, another node leads and does it.
            let _ = inner.commit_format().await;
        }
    }
}
