//! `auto_join` before a node starts: an empty machine joins the cluster at the listed addresses.
//!
//! It does so as `mesto rejoin` would, if that cluster serves.
//!
//! [`crate::node`] has the other half, for a node that finds no cluster at its start.

use std::path::Path;
use std::time::Duration;

use anyhow::ensure;
use mesto_raft::JoinError;
use mesto_service::use_cases::doctor::WAITING_TO_JOIN;
use mesto_storage::DataDir;
use tokio::sync::watch;

use super::machine::{Machine, RejoinReason};
use super::own_address::check_own_address;
use super::restart::{JOIN_VARIABLE, restart_with};
use super::{directory, find_cluster, other_addresses};
use crate::config::{Config, NodeSettings, read_own_member_list};
use crate::node::{MustJoin, answer_probes, foreign_data_owner, stop_signal};

/// How long one attempt may take.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(15);
/// The pause before the next attempt.
const RETRY_PAUSE: Duration = Duration::from_secs(1);
/// The pause after a refusal, which may be repeated for a day. Each such attempt makes a store.
const REFUSAL_PAUSE: Duration = Duration::from_secs(3);

/// Replaces this process with one that joins, if `error` asks for that. Otherwise returns the
/// error.
pub(in crate::cli) fn restart_after(error: anyhow::Error) -> anyhow::Error {
    if let Some(Ok(cause)) = error.downcast_ref::<MustJoin>().map(serde_json::to_string) {
        restart_with(JOIN_VARIABLE, &cause);
    }
    error
}

/// The cause of this process's restart, if it was to join.
fn earlier_cause() -> Option<MustJoin> {
    serde_json::from_str(&std::env::var(JOIN_VARIABLE).ok()?).ok()
}

/// Whether `folder` has the store that was found empty. The cluster may have called it at the last
/// moment.
fn has_empty_store(folder: &Path) -> bool {
    let found = DataDir::storage_id_in(folder);
    matches!(earlier_cause(), Some(MustJoin::Empty { storage }) if found == Some(storage))
        && read_own_member_list(folder).is_none()
}

/// Whether `folder` has the store that this process, before its restart, found to be a removed
/// member's.
fn has_removed_store(folder: &Path) -> bool {
    let found = DataDir::storage_id_in(folder);
    matches!(earlier_cause(), Some(MustJoin::Removed { storage }) if found == Some(storage))
}

/// Refuses a file that lists only this member of a larger cluster. After the loss of its volume, it
/// would found a second one.
pub(in crate::cli) fn check_list(config: &Config, node: &NodeSettings) -> anyhow::Result<()> {
    let members = read_own_member_list(&config.data_dir(node)).map_or(0, |list| list.members.len());
    ensure!(
        !config.cluster.auto_join || config.nodes.len() > 1 || members <= 1,
        "cluster.auto_join needs a file that lists all nodes, but this one lists 1 of {members}. Add the others, or turn it off"
    );
    Ok(())
}

/// Whether the node must join, or wait, before it starts. If not, it starts with what it has, which
/// may be nothing.
pub(in crate::cli) fn is_due(config: &Config, node: &NodeSettings) -> bool {
    if !config.cluster.auto_join {
        return false;
    }
    let folder = config.data_dir(node);
    if DataDir::exists(&folder) {
        return has_empty_store(&folder) || has_removed_store(&folder);
    }

    let was_member = node.read_member_list(config).is_some_and(|list| {
        list.members.values().any(|member| member.peer == node.peer.to_string())
    });
    was_member
        || earlier_cause().is_some()
        || directory::is_rejoining(&folder)
        || foreign_data_owner(config, node).is_some()
}

/// Joins, however long that takes. Returns `false` if the process is told to stop before.
pub(in crate::cli) async fn join(
    config_path: &Path,
    config: &Config,
    node: &NodeSettings,
) -> anyhow::Result<bool> {
    let (publish, cause) = watch::channel(explain(config, node, None));
    let attempts = async {
        let mut logged = String::new();
        while let Err(error) = attempt(config_path, config, node).await {
            let refusal = error.downcast_ref::<JoinError>().filter(|error| error.is_refusal);
            let cause = explain(config, node, refusal);
            let error = format!("{error:#}");

            if error != logged {
                tracing::warn!(error, "{cause}");
                logged = error;
            }
            publish.send_replace(cause);

            let pause = if refusal.is_some() { REFUSAL_PAUSE } else { RETRY_PAUSE };
            tokio::time::sleep(pause).await;
        }
    };

    tokio::select! {
        _ = stop_signal()? => return Ok(false),
        () = answer_probes(config, node, WAITING_TO_JOIN, cause, Box::pin(attempts)) => {}
    }

    // The join has set the earlier store aside as old data. An empty one is not worth keeping.
    for old in directory::old_data(&config.data_dir(node)) {
        if has_empty_store(&old) {
            // If it stays, it only takes some room.
            let _ = std::fs::remove_dir_all(old);
        }
    }
    Ok(true)
}

/// Says why the node waits, and what to do. Anybody can read this in `/readyz`, so it names no
/// path.
fn explain(config: &Config, node: &NodeSettings, refusal: Option<&JoinError>) -> String {
    let rejoin = format!("run `mesto rejoin --node {}` on its machine", node.id);
    if let Some(owner) = foreign_data_owner(config, node) {
        return format!(
            "this node waits, because its volume holds the data of node {owner}, another member: \
             bind each volume to its own node. If they share a machine, start that node. If this \
             node's own data is lost, {rejoin}"
        );
    }

    let is_removed = has_removed_store(&config.data_dir(node));
    let state = if is_removed {
        "this node has the old data of a member that was removed"
    } else {
        "this node has no data"
    };
    match refusal {
        Some(refusal) if is_removed => {
            format!("{state}, and waits: {refusal}. To set that data aside and join, {rejoin}")
        }
        Some(refusal) => {
            format!("{state}, and waits: {refusal}. Mount its volume; if that is lost, {rejoin}")
        }
        None => format!(
            "{state}, and waits to join its cluster. The other members must have a majority, and \
             its peer address must lead to it. If most members have lost their data, run \
             `mesto recover` or `mesto restore`"
        ),
    }
}

/// Succeeds when the node can start: it has joined, or a person has mounted its volume, restored a
/// backup or run `mesto rejoin`.
async fn attempt(config_path: &Path, config: &Config, node: &NodeSettings) -> anyhow::Result<()> {
    let folder = config.data_dir(node);
    if !is_due(config, node) || directory::is_swapping(&folder) {
        // This fails while the person's command still runs.
        return directory::LockedDirectory::open(folder).map(drop);
    }
    ensure!(
        foreign_data_owner(config, node).is_none(),
        "another node's data lies beside {}",
        folder.display()
    );

    let addresses = other_addresses(config, node);
    let remembered = node.read_member_list(config).map(|list| list.cluster);
    let (cluster, serving) = find_cluster(&addresses, remembered, Duration::ZERO).await?;

    // The lock also keeps `mesto rejoin` from finding the peer port taken.
    let machine = Machine::open(config_path, config, node)?;
    check_own_address(node).await?;
    if !is_due(config, node) {
        return Ok(());
    }

    // A member that an operator has removed stays out.
    let member_of = if has_removed_store(&folder) {
        // A node that stopped right after its join has written no member list.
        remembered.or(Some(cluster))
    } else {
        remembered.filter(|own| *own == cluster)
    };
    let rejoined = machine
        .rejoin(None, serving, RejoinReason::AutoJoin { member_of }, ATTEMPT_TIMEOUT)
        .await?;
    tracing::info!(node = rejoined.node, "this node has joined its cluster");
    Ok(())
}
