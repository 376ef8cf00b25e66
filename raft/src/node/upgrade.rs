//! Raises the format of a cluster.
//!
//! The leader raises the format of its own disk, and from then on its frames raise the others' (see [`crate::identity`]) and
//! its entries carry the new format. The first such entry that is applied makes it the state's format. Asking every member
//! beforehand is for availability only: a node with an older build would be shut out, never misled.

use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;

use super::errors::broken;
use super::{Inner, Node};
use crate::identity::describe_formats;
use crate::peer::messages::{ControlAnswer, ControlError, ControlRequest};
use crate::types::Command;

/// How often a leader checks whether its state lags behind the format of its disk.
const CHECK_INTERVAL: Duration = Duration::from_millis(100);

impl Node {
    /// The format of this node's disk. A command of this format may be proposed here: its frame takes the format to the leader.
    pub fn format(&self) -> u32 {
        self.inner.peers.identity.format()
    }

    /// Raises the format to the highest that every member can run. Works on any node.
    pub fn upgrade(&self) -> BoxFuture<'_, ControlAnswer> {
        Box::pin(self.control(ControlRequest::Upgrade))
    }
}

impl Inner {
    pub(super) async fn upgrade(&self) -> ControlAnswer {
        let identity = &self.peers.identity;
        let mut members = self.ask_members().await;
        members.insert(self.id(), Ok(self.own_seen()));
        let highest = members.values().flatten().map(|seen| *seen.build.formats.end());
        let common = highest.clone().min();
        let newest = highest.max();
        let active = Some(identity.format());
        let obstacles = members.iter().filter_map(|(id, answer)| match answer {
            Err(error) if newest > active => Some(format!("node {id} is down ({error})")),
            Ok(seen) if newest > active && Some(*seen.build.formats.end()) <= active => {
                let formats = describe_formats(&seen.build.formats);
                Some(format!("node {id} has mesto {}, which runs {formats}", seen.build.version))
            }
            _ => None,
        });
        let obstacles: Vec<String> = obstacles.collect();
        if !obstacles.is_empty() {
            return Err(ControlError::Refused(format!(
                "the format stays {}: {}. Every member must be up and run the new build",
                identity.format(),
                obstacles.join("; ")
            )));
        }
        let raised = identity.raise_format(common.unwrap_or_default()).await;
        raised.map_err(|error| broken(&error))?;
        self.commit_format().await?;
        // So that every disk has the format when the operator hears of it.
        self.ask_members().await;
        Ok(())
    }

    /// Commits an entry in the format of this disk, unless the state has it already.
    async fn commit_format(&self) -> ControlAnswer {
        let format = self.peers.identity.format();
        if self.progress.record.lock().format() < format {
            let written = self.raft.client_write(Command::raise(format)).await;
            written.map_err(|_| ControlError::Unknown)?;
        }
        Ok(())
    }
}

/// Finishes a raise of the format that a bootstrap or an earlier leader began.
pub(super) async fn finish_raises(inner: Arc<Inner>) {
    loop {
        tokio::time::sleep(CHECK_INTERVAL).await;
        if inner.raft.is_leader() {
            // If it fails, another node leads and does it.
            let _ = inner.commit_format().await;
        }
    }
}
