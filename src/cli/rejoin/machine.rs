//! A rejoin on a stopped node's machine: a new store is admitted, and replaces the old one.

use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail};
use mesto_raft::{
    App as _, ClusterId, ClusterKey, JoinToken, Newcomer, Rejoin, StorageId, Welcome,
};
use mesto_service::shared::{Clock as _, SystemClock};

use super::POLL;
use super::directory::LockedDirectory;
use crate::cli::command_lock::InUse;
use crate::cli::{owner, setup};
use crate::config::{Config, NodeSettings, Replacement, Setup, with_node_id, write_private_file};
use crate::node::BookingApp;

/// How long the command waits for the data directory. A node that waits to join holds it during
/// each attempt.
const LOCK_TIMEOUT: Duration = Duration::from_secs(5);
const UNFINISHED: &str =
    "the old member may have been replaced already; run the same command again";

/// The machine of a stopped node.
pub(super) struct Machine<'a> {
    config_path: &'a Path,
    config: &'a Config,
    node: &'a NodeSettings,
    pub(super) directory: LockedDirectory,
}

/// The reason for a rejoin.
#[derive(Clone, Copy)]
pub(super) enum RejoinReason {
    Operator,
    /// `member_of` is set if the machine remembers being a member of the cluster that it asks.
    AutoJoin {
        member_of: Option<ClusterId>,
    },
    SelfRepair {
        cluster: ClusterId,
    },
}

/// The result of a rejoin.
pub(super) struct Rejoined {
    pub(super) node: u64,
    pub(super) read_only: bool,
    /// The new location of the old data, if there was any.
    pub(super) old_data: Option<PathBuf>,
    /// Whether the configuration has the new id.
    pub(super) is_configured: bool,
}

impl<'a> Machine<'a> {
    /// Checks that the node is stopped and belongs on this machine, and keeps it from starting.
    pub(super) fn open(
        config_path: &'a Path,
        config: &'a Config,
        node: &'a NodeSettings,
    ) -> anyhow::Result<Self> {
        owner::check_node(config, &config.data_dir(node))?;
        let directory = LockedDirectory::open(config.data_dir(node))?;

        let listen = node.peer_listen();
        TcpListener::bind((listen.host(), listen.port())).with_context(|| {
            format!(
                "node {} still runs, or belongs on another machine: cannot listen on {listen}",
                node.id
            )
        })?;
        Ok(Self { config_path, config, node, directory })
    }

    /// Like [`Machine::open`], but with `auto_join` it waits a while for the directory's lock.
    pub(super) async fn open_when_free(
        config_path: &'a Path,
        config: &'a Config,
        node: &'a NodeSettings,
    ) -> anyhow::Result<Self> {
        let deadline = Instant::now() + LOCK_TIMEOUT;
        loop {
            let may_wait = config.cluster.auto_join && Instant::now() < deadline;
            match Self::open(config_path, config, node) {
                Err(error) if may_wait && error.is::<InUse>() => tokio::time::sleep(POLL).await,
                opened => return opened,
            }
        }
    }

    /// Replaces the member through one of the `serving` addresses.
    pub(super) async fn rejoin(
        &self,
        token: Option<JoinToken>,
        serving: Vec<String>,
        reason: RejoinReason,
        timeout: Duration,
    ) -> anyhow::Result<Rejoined> {
        // An earlier attempt of this process may have failed halfway.
        self.directory.finish_swap()?;

        let member_of = match reason {
            RejoinReason::SelfRepair { cluster } => Some(cluster),
            RejoinReason::AutoJoin { member_of } => member_of,
            RejoinReason::Operator => None,
        };
        let list = self.node.read_member_list(self.config);
        let rejoin = Rejoin {
            read_only: list.is_some_and(|list| list.read_only),
            member_of,
            is_auto_join: matches!(reason, RejoinReason::AutoJoin { .. }),
        };

        // Asks the cluster to admit a store. The outer error is this machine's, the inner one the
        // cluster's.
        let spend = async |storage: StorageId| {
            let token = self.token_for(token.as_ref(), storage, &serving)?;
            let newcomer = Newcomer {
                peer: self.node.peer.to_string(),
                http: self.node.http.to_string(),
                storage,
                formats: BookingApp.formats(),
                rejoin: Some(rejoin),
            };
            anyhow::Ok(token.spend(newcomer, timeout).await)
        };

        // An earlier run may have spent the token on a store that has never been started.
        if let Some(store) = self.directory.unused_store() {
            match spend(store.id).await? {
                Ok(welcome) => return self.finish(&store.path, &welcome, reason),
                Err(error) if error.is_refusal => {}
                Err(error) => return Err(error).context(UNFINISHED),
            }
        }

        let store = self.directory.create_store()?;
        let error = match spend(store.id).await {
            Ok(Ok(welcome)) => return self.finish(&store.path, &welcome, reason),
            // The cluster may have admitted this store, so it is kept for the next run.
            Ok(Err(error)) if error.may_be_spent => return Err(error).context(UNFINISHED),
            Ok(Err(error)) if error.is_refusal => error.into(),
            Ok(Err(error)) => anyhow::Error::from(error).context(
                "the other nodes have no majority, or this machine's secrets are outdated and it needs a token from `mesto cluster token`",
            ),
            Err(error) => error,
        };
        self.directory.discard_store();
        Err(error.context("nothing was changed"))
    }

    /// Returns the operator's token if one is `given`, or else makes one from the cluster secret.
    /// Either leads to the `serving` addresses.
    fn token_for(
        &self,
        given: Option<&JoinToken>,
        storage: StorageId,
        serving: &[String],
    ) -> anyhow::Result<JoinToken> {
        if let Some(token) = given {
            return Ok(token.through(serving.to_vec()));
        }

        let Ok(secret) = self.config.cluster_secret() else {
            bail!(
                "this machine's cluster secret cannot be read: give a token from `mesto cluster token`"
            );
        };
        let key = ClusterKey::from_secret(secret.expose().as_bytes());
        Ok(JoinToken::from_secret(&key, storage, serving.to_vec())?)
    }

    /// Makes this machine the member that the cluster has admitted with `store`.
    fn finish(
        &self,
        store: &Path,
        welcome: &Welcome,
        reason: RejoinReason,
    ) -> anyhow::Result<Rejoined> {
        let old_data = self.install(store, welcome, reason).with_context(|| {
            format!(
                "node {} was admitted, but this machine is not ready for it: run the same command again",
                welcome.node
            )
})?;
        Ok(Rejoined {
            node: welcome.node,
            read_only: welcome.read_only,
            old_data,
            is_configured: self.write_id(welcome.node).is_some(),
        })
    }

    /// Writes the secrets and the new id, and moves `store` into place. Returns where the old data
    /// is, if there was any.
    fn install(
        &self,
        store: &Path,
        welcome: &Welcome,
        reason: RejoinReason,
    ) -> anyhow::Result<Option<PathBuf>> {
        let now_ms = SystemClock.now_ms();
        let setup = Setup::parse(&welcome.setup)?;
        setup::write_secrets(self.config, &setup, store)?;

        let mut former_ids = Replacement::read(&self.config.data_dir(self.node))
            .map_or_default(|earlier| earlier.former_ids);
        if !former_ids.contains(&self.node.id) {
            former_ids.push(self.node.id);
        }

        let is_repair = matches!(reason, RejoinReason::SelfRepair { .. });
        let is_replacement = match reason {
            // Before format 10 the cluster keeps no record, and only a machine that remembers it
            // can tell.
            RejoinReason::AutoJoin { member_of } => welcome.is_replacement || member_of.is_some(),
            RejoinReason::Operator | RejoinReason::SelfRepair { .. } => false,
        };
        let replacement = Replacement {
            former_ids,
            id: welcome.node,
            repaired_at_ms: is_repair.then_some(now_ms),
            replaced_at_ms: is_replacement.then_some(now_ms),
        };

        for marker in [self.node.bootstrap_marker(), self.node.join_marker()] {
            if marker.exists() {
                std::fs::remove_file(&marker)
                    .with_context(|| format!("cannot remove {}", marker.display()))?;
            }
        }

        // From here on, any later process finishes the swap.
        replacement.write(store)?;
        self.directory.finish_swap()
    }

    /// Writes the new id into a configuration that names only this node, if that is possible. A
    /// file that lists all nodes must stay the same on all machines.
    fn write_id(&self, id: u64) -> Option<()> {
        let text = std::fs::read_to_string(self.config_path).ok()?;
        let permissions = std::fs::metadata(self.config_path).ok()?.permissions();
        if permissions.readonly() {
            return None;
        }

        write_private_file(self.config_path, &with_node_id(&text, id)?).ok()?;
        std::fs::set_permissions(self.config_path, permissions).ok()
    }
}
