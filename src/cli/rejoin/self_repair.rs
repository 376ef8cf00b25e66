//! Self-repair: a node whose store is damaged rejoins its cluster by itself.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use mesto_raft::{ClusterId, StartError, describe_ms};
use mesto_service::shared::{Clock as _, SystemClock};
use mesto_service::use_cases::doctor::WAITING_TO_REPAIR;
use mesto_storage::StorageError;
use tokio::sync::watch;

use super::machine::{Machine, RejoinReason, Rejoined};
use super::restart::{FAILURE_VARIABLE, restart_with};
use super::{other_addresses, serving_clusters};
use crate::cli::output::chain;
use crate::config::{Config, NodeSettings, Replacement, read_own_member_list};
use crate::node::{ConsensusFailed, answer_probes};

/// The least time between two repairs of one machine. A disk that damages data again needs a
/// person.
const REPAIR_INTERVAL_MS: u64 = 86_400_000;
/// How many folders of old data a machine may collect.
const MAX_OLD_FOLDERS: u32 = 3;
/// How often the cluster may refuse. A member that is slow for a moment is a cause of that too.
const MAX_REFUSALS: u32 = 5;
/// How long one attempt may take.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(15);
/// The pause before the next attempt.
const RETRY_PAUSE: Duration = Duration::from_secs(1);

/// Replaces this process with one that attempts a repair, if `error` may come from a damaged store.
/// Otherwise returns the error.
pub(in crate::cli) fn restart_after(error: anyhow::Error) -> anyhow::Error {
    if !(error.is::<StorageError>() || error.is::<StartError>() || error.is::<ConsensusFailed>()) {
        return error;
    }
    restart_with(FAILURE_VARIABLE, &chain(&error));
    error
}

/// The failure that has ended the node which this process ran before.
pub(in crate::cli) fn earlier_failure() -> Option<String> {
    std::env::var(FAILURE_VARIABLE).ok()
}

/// Rejoins if `failure` came from a damaged store, and waits for the others' majority as long as it
/// takes.
///
/// # Errors
/// The failure itself if the store is sound, or with the reason why it is not repaired.
pub(in crate::cli) async fn repair(
    config_path: &Path,
    config: &Config,
    node: &NodeSettings,
    failure: String,
) -> anyhow::Result<()> {
    let folder = config.data_dir(node);
    // A directory without this list is empty or unfinished, or has never been a member's.
    let cluster = match read_own_member_list(&folder) {
        Some(list) if list.members.len() > 1 && is_damaged(&folder, &failure) => list.cluster,
        _ => return Err(with_advice(anyhow::anyhow!(failure), &folder)),
    };

    let repair = async {
        let machine = Machine::open(config_path, config, node)?;
        check_limits(&machine, &folder)?;
        tracing::error!(
            failure,
            "the store is damaged; this node rejoins its cluster as soon as the others have a majority"
        );
        rejoin_when_serving(&machine, &other_addresses(config, node), cluster).await
    };
    let waiting = "this node's store is damaged, and it repairs itself as soon as the other members have a majority";
    let (_, cause) = watch::channel(waiting.to_owned());
    let repaired = answer_probes(config, node, WAITING_TO_REPAIR, cause, Box::pin(repair)).await;
    let rejoined = repaired.with_context(|| {
        format!(
            "{failure}. Check the disk, and run `mesto rejoin`; the node does not repair itself"
        )
    })?;

    let old_data = rejoined.old_data.unwrap_or_default();
    tracing::warn!(
        node = rejoined.node,
        old_data = %old_data.display(),
        "this node has repaired itself under a new id; check the disk, and remove the old data"
    );
    Ok(())
}

/// Tries to rejoin whenever `cluster` serves at one of the `addresses`. After [`MAX_REFUSALS`]
/// refusals, the next failure is final.
async fn rejoin_when_serving(
    machine: &Machine<'_>,
    addresses: &BTreeSet<String>,
    cluster: ClusterId,
) -> anyhow::Result<Rejoined> {
    let mut has_warned = false;
    let mut refusals = 0;
    loop {
        if let Some(serving) = serving_clusters(addresses).await.remove(&cluster) {
            let reason = RejoinReason::SelfRepair { cluster };
            match machine.rejoin(None, serving, reason, ATTEMPT_TIMEOUT).await {
                Err(error) if refusals < MAX_REFUSALS => {
                    refusals += u32::from(super::is_final(&error));
                    if !has_warned {
                        has_warned = true;
                        tracing::warn!(error = format!("{error:#}"), "the self-repair waits");
                    }
                }
                ended => return ended,
            }
        }
        tokio::time::sleep(RETRY_PAUSE).await;
    }
}

/// Adds the remedy to a failure that comes from a damaged store in `folder`.
pub(in crate::cli) fn with_advice(error: anyhow::Error, folder: &Path) -> anyhow::Error {
    if !format!("{error:#}").contains("damaged") {
        return error;
    }
    anyhow::anyhow!("{}. To repair this node, {}", chain(&error), remedy(folder))
}

/// The advice for the damaged store in `folder`.
pub(in crate::cli) fn remedy(folder: &Path) -> &'static str {
    match read_own_member_list(folder).map(|list| list.members.len()) {
        Some(1) => {
            "move its data directory away, and run `mesto restore` with a backup: it is the only member, so no other has the data"
        }
        Some(_) => "replace it with `mesto rejoin`, which keeps its old data",
        None => {
            "replace it with `mesto rejoin`. If it is the only member, move its data directory away, and run `mesto restore` with a backup"
        }
    }
}

/// Whether the store itself is damaged. A full disk, a lack of permission or a wrong build also
/// stops a node, and a new store would not help.
fn is_damaged(folder: &Path, failure: &str) -> bool {
    // The failure has passed through consensus as text.
    let corruption = StorageError::Corruption { what: "".into() }.to_string();
    let is_full = |text: &String| text.contains("No space left") || text.contains("quota exceeded");
    failure.contains(&corruption)
        || mesto_storage::verify(folder).is_ok_and(|report| !report.damages.iter().all(is_full))
}

/// Refuses a repair soon after the last one, or when too many folders of old data have collected.
fn check_limits(machine: &Machine<'_>, folder: &Path) -> anyhow::Result<()> {
    if let Some(repaired_at_ms) = Replacement::read(folder).and_then(|last| last.repaired_at_ms) {
        let ago_ms = SystemClock.now_ms().saturating_sub(repaired_at_ms);
        ensure!(ago_ms >= REPAIR_INTERVAL_MS, "it has done so {} ago", describe_ms(ago_ms));
    }
    ensure!(
        machine.directory.next_number() <= MAX_OLD_FOLDERS,
        "it has {MAX_OLD_FOLDERS} folders of old data already"
    );
    Ok(())
}
