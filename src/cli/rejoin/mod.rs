//! `mesto rejoin`: replaces the member on this machine by a new one with an empty store.
//!
//! The new store is made beside the old one, and takes its place only when the cluster has admitted it. The cluster replaces whichever
//! member has this machine's addresses. So a refused rejoin changes nothing, and an interrupted one can be repeated.

pub(super) mod auto_join;
mod directory;
mod own_address;
mod restart;
pub(super) mod self_repair;

use std::collections::{BTreeMap, BTreeSet};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use futures_util::future::join_all;
use mesto_raft::{
    App as _, ClusterId, ClusterKey, JoinError, JoinToken, Newcomer, Rejoin, StorageId, Welcome,
    serving_cluster,
};
use mesto_service::clock::{Clock as _, SystemClock};

use self::directory::LockedDirectory;
pub(super) use self::directory::old_data;
use super::command_lock::InUse;
use super::serve::choose_node;
use super::{DEFAULT_TIMEOUT_S, say, setup};
use crate::config::{
    Config, NodeSettings, Replacement, Setup, read_own_member_list, with_node_id,
    write_private_file,
};
use crate::node::BookingApp;

/// The pause before the other nodes are asked again.
const POLL: Duration = Duration::from_millis(500);
/// How long the command waits for the data directory. A node that waits to join holds it during each attempt.
const LOCK_PATIENCE: Duration = Duration::from_secs(5);
const UNFINISHED: &str =
    "the old member may have been replaced already; run the same command again";

#[derive(Debug, Args)]
pub(super) struct RejoinArgs {
    /// A token from `mesto cluster token`; needed only if this machine's secrets are gone or outdated
    #[arg(value_name = "TOKEN")]
    token: Option<String>,
    /// The configuration
    #[arg(long, value_name = "FILE", env = "MESTO_CONFIG", default_value = "cluster.toml")]
    config: PathBuf,
    /// The id of this node in the configuration; needed only if it names several
    #[arg(long, value_name = "N", env = "MESTO_NODE")]
    node: Option<u64>,
    /// How long to try before giving up
    #[arg(long, value_name = "SECONDS", default_value_t = DEFAULT_TIMEOUT_S, value_parser = clap::value_parser!(u64).range(1..=3_600))]
    timeout_s: u64,
}

/// The machine of a stopped node.
struct Machine<'a> {
    config_path: &'a Path,
    config: &'a Config,
    node: &'a NodeSettings,
    directory: LockedDirectory,
}

/// The reason for a rejoin.
#[derive(Clone, Copy)]
enum RejoinReason {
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
struct Rejoined {
    node: u64,
    read_only: bool,
    /// The new location of the old data, if there was any.
    old_data: Option<PathBuf>,
    /// Whether the configuration has the new id.
    is_configured: bool,
}

pub(super) async fn run(args: &RejoinArgs) -> anyhow::Result<ExitCode> {
    let token: Option<JoinToken> = args.token.as_deref().map(str::parse).transpose()?;
    ensure!(
        args.config.try_exists().unwrap_or(true),
        "{} does not exist: name this machine's configuration with --config. If that is lost, run `mesto cluster remove-node --id N` \
         and `mesto cluster token` on a member, and `mesto join` here",
        args.config.display()
    );
    let config = Config::load(&args.config)?;
    finish_interrupted(&config, args.node)?;
    let node = match choose_node(&config, &args.config, args.node)? {
        Ok(node) => node,
        Err(code) => return Ok(code),
    };
    let machine = Machine::open_when_free(&args.config, &config, node).await?;
    let patience = Duration::from_secs(args.timeout_s);
    let addresses = match &token {
        Some(token) => token.addresses().iter().cloned().collect(),
        None => other_addresses(&config, node),
    };
    let remembered = node.read_member_list(&config).map(|list| list.cluster);
    let (cluster, serving) = find_cluster(&addresses, remembered, patience).await?;
    let rejoined = machine.rejoin(token, serving, RejoinReason::Operator, patience).await?;

    if let Some(path) = &rejoined.old_data {
        let advice = match read_own_member_list(path) {
            Some(old) if old.cluster != cluster => {
                "keep it, because it is another cluster's, and may hold bookings that this one lacks. `mesto recover` can read it"
            }
            _ => "remove it when you no longer need it",
        };
        say(&format!("the old data is in {}; {advice}", path.display()));
    }
    let then = match rejoined.read_only {
        true => "it is a read-only member",
        false => "it votes once it has caught up",
    };
    let unless = if config.cluster.auto_join { ", unless it runs and waits" } else { "" };
    say(&format!(
        "this machine is node {} now: start it with `mesto serve` as before{unless}; {then}",
        rejoined.node
    ));
    if !rejoined.is_configured {
        say(&format!(
            "{} still calls it node {}, which keeps working; an older version of mesto needs `id = {}` there",
            args.config.display(),
            node.id,
            rejoined.node
        ));
    }
    Ok(ExitCode::SUCCESS)
}

/// Finishes a swap of stores that was interrupted. Until then, the directory may not say which id its node has.
pub(super) fn finish_interrupted(config: &Config, wanted: Option<u64>) -> anyhow::Result<()> {
    let named = wanted.and_then(|id| config.node(id));
    for node in named.map_or(&config.nodes[..], std::slice::from_ref) {
        let folder = config.data_dir(node);
        if directory::is_swapping(&folder) {
            super::owner::check_node(config, &folder)?;
            LockedDirectory::open(folder).context("cannot finish an interrupted rejoin")?;
        }
    }
    Ok(())
}

/// Whether an attempt failed for a reason other than an unresponsive cluster.
fn is_final(error: &anyhow::Error) -> bool {
    error.downcast_ref::<JoinError>().is_none_or(|error| error.is_refusal)
}

/// The peer addresses of the other members, as far as a node's machine knows them.
fn other_addresses(config: &Config, node: &NodeSettings) -> BTreeSet<String> {
    let configured = config.nodes.iter().map(|node| node.peer.to_string());
    let mut addresses: BTreeSet<String> = configured.collect();
    if let Some(list) = node.read_member_list(config) {
        addresses.extend(list.peer_addresses());
    }
    addresses.remove(&node.peer.to_string());
    addresses
}

/// The addresses at which each cluster serves.
async fn serving_clusters(addresses: &BTreeSet<String>) -> BTreeMap<ClusterId, Vec<String>> {
    let answers = join_all(addresses.iter().map(|address| serving_cluster(address))).await;
    let mut serving = BTreeMap::<_, Vec<_>>::new();
    for (address, cluster) in addresses.iter().zip(answers) {
        if let Some(cluster) = cluster {
            serving.entry(cluster).or_default().push(address.clone());
        }
    }
    serving
}

/// The cluster to join, with its addresses: the `remembered` one, or the one that serves in its place.
async fn find_cluster(
    addresses: &BTreeSet<String>,
    remembered: Option<ClusterId>,
    patience: Duration,
) -> anyhow::Result<(ClusterId, Vec<String>)> {
    ensure!(
        !addresses.is_empty(),
        "this machine knows no other member, and nothing was changed. Give a token from `mesto cluster token`; if it was the only \
         node, restore a backup"
    );
    let end = Instant::now() + patience;
    loop {
        let mut serving = serving_clusters(addresses).await;
        if let Some(own) = remembered.and_then(|cluster| serving.remove_entry(&cluster)) {
            return Ok(own);
        }
        ensure!(
            serving.len() <= 1,
            "several clusters serve at the members' addresses, and nothing was changed. Give a token of the one to join"
        );
        if let Some(only) = serving.pop_first() {
            return Ok(only);
        }
        if Instant::now() >= end {
            bail!(
                "no cluster with a majority answers at {}, and nothing was changed. Start the other nodes; one of them must run mesto 0.3 \
                 or later. If the majority is lost for good, run `mesto recover` or `mesto restore`",
                Vec::from_iter(addresses.iter().map(String::as_str)).join(", ")
            );
        }
        tokio::time::sleep(POLL).await;
    }
}

impl<'a> Machine<'a> {
    /// Checks that the node is stopped and belongs on this machine, and keeps it from starting.
    fn open(
        config_path: &'a Path,
        config: &'a Config,
        node: &'a NodeSettings,
    ) -> anyhow::Result<Self> {
        super::owner::check_node(config, &config.data_dir(node))?;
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

    async fn open_when_free(
        config_path: &'a Path,
        config: &'a Config,
        node: &'a NodeSettings,
    ) -> anyhow::Result<Self> {
        let end = Instant::now() + LOCK_PATIENCE;
        loop {
            let may_wait = config.cluster.auto_join && Instant::now() < end;
            match Self::open(config_path, config, node) {
                Err(error) if may_wait && error.is::<InUse>() => tokio::time::sleep(POLL).await,
                opened => return opened,
            }
        }
    }

    /// Replaces the member through one of the `serving` addresses.
    async fn rejoin(
        &self,
        token: Option<JoinToken>,
        serving: Vec<String>,
        cause: RejoinReason,
        patience: Duration,
    ) -> anyhow::Result<Rejoined> {
        // An earlier attempt of this process may have failed halfway.
        self.directory.finish_swap()?;

        let member_of = match cause {
            RejoinReason::SelfRepair { cluster } => Some(cluster),
            RejoinReason::AutoJoin { member_of } => member_of,
            RejoinReason::Operator => None,
        };
        let list = self.node.read_member_list(self.config);
        let rejoin = Rejoin {
            read_only: list.is_some_and(|list| list.read_only),
            member_of,
            is_auto_join: matches!(cause, RejoinReason::AutoJoin { .. }),
        };
        let spend = async |storage: StorageId| {
            let token = match &token {
                Some(token) => token.through(serving.clone()),
                None => {
                    let secret = self.config.cluster_secret().map_err(|_| {
                        anyhow::anyhow!("this machine's cluster secret cannot be read: give a token from `mesto cluster token`")
                    })?;
                    let key = ClusterKey::from_secret(secret.expose().as_bytes());
                    JoinToken::from_secret(&key, storage, serving.clone())?
                }
            };
            let newcomer = Newcomer {
                peer: self.node.peer.to_string(),
                http: self.node.http.to_string(),
                storage,
                formats: BookingApp.formats(),
                rejoin: Some(rejoin),
            };
            anyhow::Ok(token.spend(newcomer, patience).await)
        };
        // An earlier run may have spent the token on a store that has never been started.
        if let Some(store) = self.directory.unused_store() {
            match spend(store.id).await? {
                Ok(welcome) => return self.finish(&store.path, &welcome, cause),
                Err(error) if error.is_refusal => {}
                Err(error) => return Err(error).context(UNFINISHED),
            }
        }
        let store = self.directory.create_store()?;
        let error = match spend(store.id).await {
            Ok(Ok(welcome)) => return self.finish(&store.path, &welcome, cause),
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

    fn finish(
        &self,
        store: &Path,
        welcome: &Welcome,
        cause: RejoinReason,
    ) -> anyhow::Result<Rejoined> {
        let now_ms = SystemClock.now_ms();
        let is_repair = matches!(cause, RejoinReason::SelfRepair { .. });
        // Before format 10 the cluster keeps no record, and only a machine that remembers it can tell.
        let is_replacement = matches!(cause, RejoinReason::AutoJoin { member_of } if welcome.is_replacement || member_of.is_some());

        let install = || {
            let setup = Setup::parse(&welcome.setup)?;
            setup::write_secrets(self.config, &setup, store)?;

            let earlier = Replacement::read(&self.config.data_dir(self.node));
            let mut former_ids = earlier.map(|it| it.former_ids).unwrap_or_default();
            if !former_ids.contains(&self.node.id) {
                former_ids.push(self.node.id);
            }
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
        };
        let old_data = install().with_context(|| {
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

    /// Writes the new id into a configuration that names only this node, if that is possible. A file that lists all nodes must stay
    /// the same on all machines.
    fn write_id(&self, id: u64) -> Option<()> {
        let text = std::fs::read_to_string(self.config_path).ok()?;
        let before = std::fs::metadata(self.config_path).ok()?.permissions();
        let text = with_node_id(&text, id).filter(|_| !before.readonly())?;
        write_private_file(self.config_path, &text).ok()?;
        std::fs::set_permissions(self.config_path, before).ok()
    }
}
