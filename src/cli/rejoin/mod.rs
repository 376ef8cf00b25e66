//! `mesto rejoin`: replaces the member on this machine by a new one with an empty store.
//!
//! The new store is made beside the old one, and takes its place only when the cluster has admitted
//! it. The cluster replaces whichever member has this machine's addresses. So a refused rejoin
//! changes nothing, and an interrupted one can be repeated.

pub(super) mod auto_join;
mod directory;
mod machine;
mod own_address;
mod restart;
pub(super) mod self_repair;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use futures_util::future::join_all;
use mesto_raft::{ClusterId, JoinError, JoinToken, serving_cluster};

use self::directory::LockedDirectory;
pub(super) use self::directory::old_data;
use self::machine::{Machine, RejoinReason, Rejoined};
use super::serve::choose_node;
use super::{DEFAULT_TIMEOUT_S, say};
use crate::config::{Config, NodeSettings, read_own_member_list};

/// The pause before the other nodes are asked again.
const POLL: Duration = Duration::from_millis(500);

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
    #[arg(
        long,
        value_name = "SECONDS",
        default_value_t = DEFAULT_TIMEOUT_S,
        value_parser = clap::value_parser!(u64).range(1..=3_600)
    )]
    timeout_s: u64,
}

pub(super) async fn run(args: &RejoinArgs) -> anyhow::Result<ExitCode> {
    let token: Option<JoinToken> = args.token.as_deref().map(str::parse).transpose()?;
    ensure!(
        args.config.try_exists().unwrap_or(true),
        "{} does not exist: name this machine's configuration with --config. If that is lost, run \
         `mesto cluster remove-node --id N` and `mesto cluster token` on a member, and \
         `mesto join` here",
        args.config.display()
    );

    let config = Config::load(&args.config)?;
    finish_interrupted(&config, args.node)?;
    let node = match choose_node(&config, &args.config, args.node)? {
        Ok(node) => node,
        Err(code) => return Ok(code),
    };
    let machine = Machine::open_when_free(&args.config, &config, node).await?;

    let timeout = Duration::from_secs(args.timeout_s);
    let addresses = match &token {
        Some(token) => token.addresses().iter().cloned().collect(),
        None => other_addresses(&config, node),
    };
    let remembered = node.read_member_list(&config).map(|list| list.cluster);
    let (cluster, serving) = find_cluster(&addresses, remembered, timeout).await?;
    let rejoined = machine.rejoin(token, serving, RejoinReason::Operator, timeout).await?;

    print_summary(args, &config, node, cluster, &rejoined);
    Ok(ExitCode::SUCCESS)
}

/// Says what this machine is now, and what to do next. `node` is the member that it was, and
/// `cluster` the one that it has joined.
fn print_summary(
    args: &RejoinArgs,
    config: &Config,
    node: &NodeSettings,
    cluster: ClusterId,
    rejoined: &Rejoined,
) {
    if let Some(path) = &rejoined.old_data {
        let advice = match read_own_member_list(path) {
            Some(old) if old.cluster != cluster => {
                "keep it, because it is another cluster's, and may hold bookings that this one lacks. `mesto recover` can read it"
            }
            _ => "remove it when you no longer need it",
        };
        say(&format!("the old data is in {}; {advice}", path.display()));
    }

    let role = if rejoined.read_only {
        "it is a read-only member"
    } else {
        "it votes once it has caught up"
    };
    let unless = if config.cluster.auto_join { ", unless it runs and waits" } else { "" };
    say(&format!(
        "this machine is node {} now: start it with `mesto serve` as before{unless}; {role}",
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
}

/// Finishes a swap of stores that was interrupted. Until then, the directory may not say which id
/// its node has.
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

/// The cluster to join, with its addresses: the `remembered` one, or the one that serves in its
/// place.
async fn find_cluster(
    addresses: &BTreeSet<String>,
    remembered: Option<ClusterId>,
    timeout: Duration,
) -> anyhow::Result<(ClusterId, Vec<String>)> {
    ensure!(
        !addresses.is_empty(),
        "this machine knows no other member, and nothing was changed. Give a token from \
         `mesto cluster token`; if it was the only node, restore a backup"
    );

    let deadline = Instant::now() + timeout;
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

        if Instant::now() >= deadline {
            bail!(
                "no cluster with a majority answers at {}, and nothing was changed. Start the \
                 other nodes; one of them must run mesto 0.3 or later. If the majority is lost for \
                 good, run `mesto recover` or `mesto restore`",
                Vec::from_iter(addresses.iter().map(String::as_str)).join(", ")
            );
        }
        tokio::time::sleep(POLL).await;
    }
}
