//! Opens a node's store and starts consensus on it, with the options from the configuration.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use anyhow::Context as _;
use mesto_raft::{
    Address, Blocking, ClusterKey, HttpTransport, Node, NodeParts, StorageId, Tuning,
};
use mesto_service::shared::{Clock as _, SystemClock};
use mesto_storage::{DataDir, DataDirOptions, LogOptions, StateOptions};
use tokio::runtime::Handle;

use crate::config::{Config, NodeSettings, RaftSettings};
use crate::node::BookingApp;
use crate::node::rotation::Secrets;

/// Opens and locks the data directory `folder`.
pub(super) fn open_store(config: &Config, folder: &Path) -> anyhow::Result<Arc<DataDir>> {
    let options = DataDirOptions {
        cache_bytes: config.storage.page_cache_bytes(),
        ..DataDirOptions::default()
    };
    let data = DataDir::open(folder, &options).context("cannot open the node's data")?;
    Ok(Arc::new(data))
}

/// Starts the Raft node on the runtime `consensus`, where its tasks then run.
pub(super) async fn start_consensus(
    consensus: &Handle,
    config: &Config,
    id: u64,
    data: &DataDir,
    secrets: &Secrets,
) -> anyhow::Result<Node> {
    let (key, other_keys) = secrets.cluster_keys();
    let parts = node_parts(config, id, data, key.clone(), secrets.transport.clone());

    let node = consensus
        .spawn(Node::start(parts))
        .await
        .context("the task that starts consensus failed")?
        .context("cannot start consensus")?;
    node.set_keys(&key, &other_keys);
    Ok(node)
}

fn node_parts(
    config: &Config,
    id: u64,
    data: &DataDir,
    key: ClusterKey,
    transport: HttpTransport,
) -> NodeParts {
    NodeParts {
        id,
        storage_id: StorageId(data.storage_id()),
        engine: data.engine(),
        snapshots: data.snapshots(),
        blocking: Blocking::Threads,
        log_options: LogOptions {
            cache_bytes: mib(config.storage.log_cache_mb),
            ..LogOptions::default()
        },
        state_options: StateOptions {
            cache_bytes: config.storage.state_cache_bytes(),
            mark: Some(mesto_booking::mark),
            ..StateOptions::default()
        },
        transport: Arc::new(transport),
        key,
        configured: initial_members(config),
        clock: Arc::new(LeaderClock),
        app: Arc::new(BookingApp),
        tuning: Tuning {
            trusts_clock: config.trusts_clock,
            ..tuning(&config.cluster.name, &config.raft)
        },
    }
}

fn tuning(cluster_name: &str, raft: &RaftSettings) -> Tuning {
    Tuning {
        cluster_name: cluster_name.to_owned(),
        heartbeat_ms: raft.heartbeat_ms,
        election_min_ms: raft.election_min_ms,
        election_max_ms: raft.election_max_ms,
        quorum_loss_probe_ms: raft.quorum_loss_probe_ms,
        max_clock_skew_ms: raft.max_clock_skew_ms,
        append_timeout_ms: raft.append_timeout_ms,
        snapshot_timeout_ms: raft.install_snapshot_timeout_ms,
        max_append_entries: raft.max_append_entries,
        max_append_bytes: usize::try_from(raft.max_append_kb << 10).unwrap_or(usize::MAX),
        snapshot_every_entries: raft.snapshot_every_entries,
        keep_log_entries: raft.keep_log_entries,
        max_waiting_commands: raft.max_inflight_proposals,
        ..Tuning::default()
    }
}

/// The nodes that a new cluster begins with: all that the configuration lists.
pub(super) fn initial_members(config: &Config) -> BTreeMap<u64, Address> {
    let address =
        |node: &NodeSettings| Address { peer: node.peer.to_string(), http: node.http.to_string() };
    config.nodes.iter().map(|node| (node.id, address(node))).collect()
}

fn mib(count: u64) -> usize {
    usize::try_from(count << 20).unwrap_or(usize::MAX)
}

/// The clock that a leader stamps with.
struct LeaderClock;

impl mesto_raft::Clock for LeaderClock {
    fn now_ms(&self) -> u64 {
        SystemClock.now_ms()
    }
}
