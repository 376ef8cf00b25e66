//! `auto_join` in a running node that is empty.
//!
//! It waits to be part of a new cluster, or ends so that its process can join one.
//!
//! Only the first listed node bootstraps, and a bootstrap needs an answer from every listed node
//! that it is empty. A machine that remembers a cluster, or has another node's data, runs no empty
//! node, and so prevents the bootstrap too.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::join_all;
use mesto_raft::{Address, ControlError, Node, serving_cluster};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::foreign_data_owner;
use crate::archive;
use crate::config::{Config, NodeSettings, Replacement};

const POLL: Duration = Duration::from_millis(500);
/// How long a serving cluster has to call an empty node that is one of its first members.
const CALL_TIME: Duration = Duration::from_secs(5);

/// Ends a node that must join a cluster under a new id, which needs a new store.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, thiserror::Error)]
pub enum MustJoin {
    #[error("this node is empty, and must join its cluster")]
    Empty { storage: u128 },
    /// Its volume may have come back after an empty one had taken its place.
    #[error("this node was removed from its cluster")]
    Removed { storage: u128 },
}

/// Ends when the node hears that it is no member any more.
pub(super) async fn await_removal(node: &Node, storage: u128) -> MustJoin {
    while !node.is_removed() {
        tokio::time::sleep(POLL).await;
    }
    MustJoin::Removed { storage }
}

pub(super) struct AutoJoin<'a> {
    config: &'a Config,
    own: &'a NodeSettings,
    configured: BTreeMap<u64, Address>,
    /// The peer addresses of the other listed nodes.
    others: Vec<String>,
    is_first: bool,
    storage: u128,
}

impl<'a> AutoJoin<'a> {
    /// `None` if `auto_join` is off, or a cluster has admitted this node already.
    pub(super) fn new(
        config: &'a Config,
        own: &'a NodeSettings,
        configured: BTreeMap<u64, Address>,
        storage: u128,
    ) -> Option<Self> {
        let is_admitted =
            Replacement::read(&config.data_dir(own)).is_some() || own.join_marker().exists();
        if !config.cluster.auto_join || is_admitted {
            return None;
        }

        let others = config.nodes.iter().filter(|node| node.id != own.id);
        Some(Self {
            config,
            own,
            configured,
            storage,
            others: others.map(|node| node.peer.to_string()).collect(),
            is_first: config.nodes.first().is_some_and(|node| node.id == own.id),
        })
    }

    /// Ends when the node has a cluster, and returns whether it has bootstrapped that.
    pub(super) async fn run(&self, node: &Node) -> Result<bool, MustJoin> {
        let mut serving_since = None;
        let mut logged_cause = String::new();
        loop {
            let is_empty = node.status().cluster.is_none();
            let is_misplaced = is_empty && foreign_data_owner(self.config, self.own).is_some();
            if is_misplaced || node.former_cluster().is_some() {
                return Err(MustJoin::Empty { storage: self.storage });
            }

            let serves = is_empty && self.finds_a_cluster().await;
            if serves {
                serving_since.get_or_insert_with(Instant::now);
            } else {
                serving_since = None;
            }

            let cause = match serving_since {
                Some(since) if since.elapsed() >= CALL_TIME && node.status().cluster.is_none() => {
                    return Err(MustJoin::Empty { storage: self.storage });
                }
                Some(_) => "a cluster serves, and may be about to call this node".to_owned(),
                None if self.is_first => match self.bootstrap(node, is_empty).await {
                    Ok(has_bootstrapped) => return Ok(has_bootstrapped),
                    Err(cause) => cause,
                },
                None if is_empty => {
                    "no cluster with a majority answers, and only the first listed node bootstraps one"
                        .to_owned()
                }
                None => return Ok(false),
            };

            if cause != logged_cause {
                tracing::warn!("this node is empty, and waits: {cause}");
                logged_cause = cause;
            }
            tokio::time::sleep(POLL).await;
        }
    }

    async fn finds_a_cluster(&self) -> bool {
        let answers = join_all(self.others.iter().map(|peer| serving_cluster(peer))).await;
        answers.iter().any(Option::is_some)
    }

    /// Also finishes a bootstrap that a crash has interrupted. Returns whether it has made the
    /// cluster, or why it cannot yet.
    async fn bootstrap(&self, node: &Node, is_empty: bool) -> Result<bool, String> {
        if is_empty {
            self.check_archive().await?;
        }

        match node.initialize(self.configured.clone()).await {
            Ok(_) => Ok(true),
            Err(ControlError::AlreadyInitialized) if node.status().cluster.is_some() => Ok(false),
            Err(error) => Err(format!(
                "no cluster with a majority answers, and a new one needs every listed node empty: {error}"
            )),
        }
    }

    /// Refuses a bootstrap while `backup.to` holds, or may hold, the backup of an earlier cluster.
    async fn check_archive(&self) -> Result<(), String> {
        let found = match self.config.backup.for_shipper() {
            Ok(Some(settings)) => archive::any_folder(&settings).await,
            Ok(None) => Ok(None),
            Err(error) => Err(error),
        };

        match found {
            Ok(None) => Ok(()),
            Ok(Some(folder)) => Err(format!(
                "{folder} is the backup of an earlier cluster. Restore it, or run `mesto cluster init` to begin anew"
            )),
            Err(error) => {
                Err(format!("backup.to may hold an earlier cluster, and cannot be read: {error:#}"))
            }
        }
    }
}
