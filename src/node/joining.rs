//! A running node's part in `mesto init` and `mesto join`.
//!
//! This is the first bootstrap, the setup of newcomers, and the list of members.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Weak};
use std::time::Duration;

use anyhow::Context as _;
use mesto_raft::{Address, ControlError, MemberList, Node};
use mesto_service::shared::ticks::tick;
use mesto_storage::DataDir;

use super::rotation::Secrets;
use crate::archive::SEEN_FILE;
use crate::config::{
    ADMITTED_FILE, Config, NodeSettings, Replacement, Secret, Setup, UNUSED_STORE_FILE,
    read_data_keys, shared_settings, write_members,
};

/// How often the membership is compared with the file.
const MEMBERS_INTERVAL: Duration = Duration::from_millis(250);

/// Bootstraps a cluster of this node alone at the first start after `mesto init`, unless a restore
/// has made one meanwhile, or another cluster runs at this machine's addresses. Returns whether
/// this is such a first start, and the node has a cluster.
pub(super) async fn bootstrap_once(
    node: &Node,
    settings: &NodeSettings,
    configured: BTreeMap<u64, Address>,
) -> anyhow::Result<bool> {
    let marker = settings.bootstrap_marker();
    if !marker.exists() {
        return Ok(false);
    }

    // A file that has been extended to several nodes is for `mesto cluster init`.
    let has_cluster = configured.len() == 1
        && match node.initialize(configured).await {
            Ok(_) | Err(ControlError::AlreadyInitialized) => true,
            Err(ControlError::Refused(why)) if node.status().cluster.is_none() => {
                tracing::error!("no cluster was bootstrapped: {why}");
                false
            }
            Err(error) => return Err(error).context("cannot bootstrap the cluster"),
        };

    remove_marker(&marker)?;
    Ok(has_cluster)
}

/// Notes that a node has started on the store of a rejoin, so that the next rejoin makes a new one.
pub(super) fn mark_used(folder: &Path) -> anyhow::Result<()> {
    remove_marker(&folder.join(UNUSED_STORE_FILE))
}

/// Whether `mesto join` or `mesto rejoin` has had the store in `folder` admitted to a cluster.
pub(super) fn is_admitted(folder: &Path) -> bool {
    folder.join(ADMITTED_FILE).exists() || Replacement::read(folder).is_some()
}

/// Removes a marker file, if it exists, and syncs its folder.
fn remove_marker(marker: &Path) -> anyhow::Result<()> {
    if !marker.exists() {
        return Ok(());
    }
    let folder = marker.parent().unwrap_or(Path::new("."));
    let removed = fs::remove_file(marker).and_then(|()| File::open(folder)?.sync_all());
    removed.with_context(|| format!("cannot remove {}", marker.display()))
}

/// Gives the [`Setup`] of a newcomer: the settings that this node runs with, and the tokens of that
/// moment.
pub(super) fn setup(
    config: &Config,
    text: &str,
    secrets: &Arc<Secrets>,
    folder: &Path,
) -> anyhow::Result<impl Fn() -> Result<String, String> + use<>> {
    let config = config.clone();
    let settings = shared_settings(text)?;
    let secrets = Arc::clone(secrets);
    let seen_file = folder.join(SEEN_FILE);

    Ok(move || {
        let (secret, token) = secrets.current();
        let texts =
            |values: &[Secret]| values.iter().map(|value| value.expose().to_owned()).collect();
        let metrics_token = config.metrics_token().map_err(|error| error.to_string())?;
        let data_keys =
            read_data_keys(&config.data_key_file()).map_err(|error| format!("{error:#}"))?;

        let setup = Setup {
            cluster_secret: secret.in_use.expose().to_owned(),
            operator_token: token.in_use.expose().to_owned(),
            accepted_secrets: texts(&secret.accepted),
            accepted_tokens: texts(&token.accepted),
            metrics_token: metrics_token.map(|token| token.expose().to_owned()),
            data_keys: texts(&data_keys),
            archive_folder: fs::read_to_string(&seen_file).ok(),
            settings: settings.clone(),
        };
        serde_json::to_string(&setup).map_err(|error| error.to_string())
    })
}

/// Keeps the lists of members up to date: the one in the data directory `folder`, and the one
/// beside it.
pub(super) async fn note_members(
    node: Node,
    settings: NodeSettings,
    data: Weak<DataDir>,
    folder: PathBuf,
) {
    let mut noted = None;
    let mut has_warned = false;
    while !node.has_lost_directory() {
        if let Some(list) = node.member_list().filter(|list| noted.as_ref() != Some(list)) {
            // The node may not have noticed a loss yet, and must write nothing at a lost path.
            let is_present = || data.upgrade().is_some_and(|data| data.find_lost_file().is_none());
            if !tokio::task::block_in_place(is_present) {
                return;
            }

            let written = tokio::task::block_in_place(|| {
                write_members(&folder, &list)?;
                remove_marker(&folder.join(ADMITTED_FILE))
            });
            match written {
                Ok(()) => {
                    write_outside_copy(&settings, &list);
                    noted = Some(list);
                    has_warned = false;
                }
                Err(_) if has_warned => {}
                Err(error) => {
                    tracing::warn!(
                        error = format!("{error:#}"),
                        "cannot note the members' addresses; commands on this machine may need --server"
                    );
                    has_warned = true;
                }
            }
        }
        tick(MEMBERS_INTERVAL).await;
    }
}

/// Writes the member list beside the data directory. The folder may be read-only, so a failure is
/// only logged, and not tried again.
fn write_outside_copy(settings: &NodeSettings, list: &MemberList) {
    if let Err(error) = tokio::task::block_in_place(|| settings.write_member_list(list)) {
        let error = format!("{error:#}");
        tracing::info!(error, "the member list will not outlive the data directory");
    }
}
