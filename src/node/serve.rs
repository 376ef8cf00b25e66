//! Node start-up and graceful shutdown.
//!
//! Shutdown has a fixed order. First the node hands over leadership while everything else keeps running. Then it stops
//! accepting connections and finishes the requests in flight. Last, it stops listening to peers and stops consensus. A client
//! that is asked to retry finds the new leader immediately.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use mesto_raft::{
    Address, Blocking, ClusterKey, HttpTransport, Node, NodeParts, StorageId, Tuning, gate,
    serve_peers,
};
use mesto_service::{
    Service, ServiceParts,
    accounts::passwords::PasswordCost,
    clock::{Clock, SystemClock},
    entropy::SystemEntropy,
};
use mesto_storage::{DataDir, DataDirOptions, LogOptions, StateOptions};
use prometheus_client::registry::Registry;
use tokio::runtime::Handle;
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::watch;

use super::auto_join::{AutoJoin, MustJoin, await_removal};
use super::data_dir::{keep_sealed, watch_for_loss};
use super::https::{self, Acceptor, Acme, CertificateMetrics, Https};
use super::outbound::Outbound;
use super::rotation::{Secrets, data_key::DataKeyFile};
use super::waiting::StartProgress;
use super::{
    BookingApp, ClusterReplica, Reloader, disk, joining, listen::listen, metrics::NodeMetrics,
    systemd,
};
use crate::config::{Config, NodeSettings, RaftSettings};

/// How long consensus may take to stop.
const STOP_TIMEOUT: Duration = Duration::from_secs(5);

/// How long a node that has failed may take to end by itself.
const END_TIMEOUT: Duration = Duration::from_secs(30);

/// The failure that ends a running node.
#[derive(Debug, thiserror::Error)]
#[error("consensus has failed and will not go on: {0}")]
pub struct ConsensusFailed(String);

/// Runs node `id` of `config` until it is told to stop, or fails.
///
/// Consensus and peers run on a runtime of their own: a client that asks for much makes other clients wait, but never a
/// heartbeat.
///
/// # Errors
/// Returns the error that prevented the start or ended the node. A store that can no longer be written is fatal.
pub async fn serve(
    config: Config,
    id: u64,
    consensus: &Handle,
    reloader: Reloader,
) -> anyhow::Result<()> {
    let settings = config.node(id).with_context(|| format!("no node {id} is configured"))?.clone();
    let http_settings = config.http_settings()?;
    let folder = config.data_dir(&settings);
    let https = Https::new(&config)?;
    let data_keys = DataKeyFile::open(config.data_key_file(), &folder)?;
    let options = DataDirOptions {
        cache_bytes: config.storage.page_cache_bytes(),
        ..DataDirOptions::default()
    };
    joining::mark_used(&folder)?;
    let progress = StartProgress::begin("reading the journal, and opening the store");
    let data = DataDir::open(&folder, &options).context("cannot open the node's data")?;
    let data = Arc::new(data);
    let clock = Arc::new(SystemClock);
    let secrets = Secrets::load(&config, https.clone(), Arc::clone(&data_keys))?;
    let (key, other_keys) = secrets.cluster_keys();
    let transport = secrets.transport.clone();
    progress.step("checking the log, and loading the state");
    let starting =
        Node::start(parts(&config, id, &data, Arc::clone(&clock), key.clone(), transport.clone()));
    let node = consensus.spawn(starting).await.context("the task that starts consensus failed")?;
    let node = node.context("cannot start consensus")?;
    node.set_keys(&key, &other_keys);
    let is_in_clear =
        !gate::REQUIRES_TLS.is_enabled(node.format()) && node.status().cluster.is_some();
    if is_in_clear && !settings.peer.is_loopback() {
        tracing::warn!(
            "peers talk in the clear until `mesto cluster upgrade` raises the format; keep their ports in a private network"
        );
    }
    let replica = ClusterReplica::new(node.clone(), initial_members(&config))
        .with_data_keys(Arc::clone(&data_keys))
        .with_secrets(&secrets)
        .with_https(https.clone());
    let replica = Arc::new(replica);
    let mut outbound = Outbound::start(
        &config,
        &settings,
        &folder,
        (&node, Arc::clone(&replica) as _),
        Arc::clone(&data_keys.keys),
        http_settings.metrics_token.clone(),
    )?;

    watch_for_loss(&data).context("cannot start a thread")?;
    progress.step("looking up this node's addresses");
    let peer_address = settings.peer_listen().clone();
    let peer_listener = consensus.spawn(async move { listen(&peer_address).await });
    let peer_listener = peer_listener.await.context("the peer server failed")??;
    // Before anybody can see that this node is up: a signal that comes earlier ends it on the spot, or is lost.
    let stop_requested = stop_signal()?;
    let client_listener = listen(settings.http_listen()).await?;
    let setup = joining::setup(&config, &reloader.started_with, &secrets, &folder)?;
    let (stop_peers, peers_stopped) = watch::channel(false);
    let mut peers = consensus.spawn(serve_peers(
        peer_listener,
        node.receiver(),
        node.join_receiver(setup),
        transport,
        Box::pin(stopped(peers_stopped)),
    ));

    // A node with a wrong clock, or beside another cluster, must know it before its first client comes.
    if let Some(list) = settings.read_member_list(&config) {
        node.remember(list);
    }
    progress.step("asking the other members, and looking for other clusters at their addresses");
    node.check_health().await;
    let is_first_start =
        joining::bootstrap_once(&node, &settings, initial_members(&config)).await?;
    let auto_join = AutoJoin::new(&config, &settings, initial_members(&config), data.storage_id());
    if node.status().cluster.is_none() && auto_join.is_none() {
        tracing::warn!(
            "this node belongs to no cluster yet: after `mesto join` or `mesto rejoin` it only waits for the leader. If its volume is not mounted, mount it and restart the node. If it has lost its data, run `mesto rejoin`, or `mesto restore` if it was the only node. If it is new, bootstrap a cluster or add it to one"
        );
    }
    let service = Service::new(ServiceParts {
        replica: Arc::clone(&replica) as _,
        clock: clock as _,
        entropy: Arc::new(SystemEntropy),
        limits: config.limits(),
        password_cost: PasswordCost::RECOMMENDED,
        operator_token: None,
        data_keys: Arc::clone(&data_keys.keys),
        mail_queue: outbound.mail_queue(),
        callable_networks: Vec::new(),
    });
    secrets.serve(&node, &service);
    outbound.serve(&service);
    let metrics_token = http_settings.metrics_token.clone();
    let reloading = reloader.run(Arc::clone(&secrets), metrics_token, https.clone());
    let inviting = super::first_admin::print_link(Arc::clone(&service), outbound.public_url());
    let joining = async {
        let has_bootstrapped = match &auto_join {
            Some(auto_join) if !is_first_start => auto_join.run(&node).await?,
            _ => is_first_start,
        };
        if has_bootstrapped {
            inviting.await;
        }
        if config.cluster.auto_join {
            return Err(await_removal(&node, data.storage_id()).await);
        }
        std::future::pending::<Result<(), MustJoin>>().await
    };
    let finding_data_key = Arc::clone(&data_keys).watch(node.clone(), Arc::clone(&service));
    let mut registry = Registry::default();
    registry.register_collector(Box::new(NodeMetrics::new(
        node.clone(),
        data.engine(),
        folder.clone(),
        Arc::clone(&data_keys),
    )));
    registry.register_collector(Box::new(outbound.backup_metrics()));
    let mut tls = None;
    let mut renewing = None;
    if let Some(https) = https {
        registry.register_collector(Box::new(CertificateMetrics(Arc::clone(&https))));
        renewing = Acme::start(&https, &service)?;
        tls = Some(Arc::new(Acceptor::new(https, Some(Arc::clone(&service)))?) as _);
    }
    let mut router = mesto_api::router(
        Arc::clone(&service),
        Some(replica),
        registry,
        http_settings,
        mesto_pages::Site { secure_cookies: config.pages.secure_cookies },
    );
    if tls.is_some() {
        router = https::secure(router);
    }
    let timekeeping = tokio::spawn(Arc::clone(&service).run_timers());
    let grace = Duration::from_millis(config.http.shutdown_grace_ms);
    let (stop_clients, clients_stopped) = watch::channel(false);
    let clients = tokio::spawn(mesto_api::serve(
        client_listener,
        tls,
        router,
        service,
        stopped(clients_stopped),
        grace,
    ));
    drop(progress);
    tracing::info!(node = id, version = mesto_service::replica::VERSION, format = node.format(), http = %settings.http, peer = %settings.peer, data = %folder.display(), "serving");
    systemd::ready();
    let watchers = [
        tokio::spawn(reloading),
        tokio::spawn(finding_data_key),
        tokio::spawn(super::descriptors::watch(node.clone())),
        tokio::spawn(systemd::report_status(node.clone())),
        tokio::spawn(disk::watch(node.clone(), folder.clone(), config.storage.low_disk_mb)),
    ];

    let sealing = tokio::spawn(keep_sealed(Arc::clone(&data), node.clone()));
    let noting =
        tokio::spawn(joining::note_members(node.clone(), settings.clone(), folder.clone()));
    let ended: anyhow::Result<()> = tokio::select! {
        name = stop_requested => { tracing::info!(signal = name, "stopping"); Ok(()) }
        Err(must_join) = Box::pin(joining) => Err(must_join.into()),
        why = node.failed() => {
            // Logged at once: anything that waits for an unresponsive disk may never end.
            tracing::error!(%why, "consensus has failed and will not go on");
            exit_after_timeout();
            Err(ConsensusFailed(why).into())
        }
    };
    timekeeping.abort();
    renewing.inspect(tokio::task::JoinHandle::abort);
    for watcher in watchers.into_iter().chain([noting]) {
        watcher.abort();
    }
    if ended.is_ok() {
        // A failed node may continue after a self-repair, and systemd would kill a process that has announced that it is
        // stopping.
        systemd::stopping();
        outbound.stop_sending().await;
        node.step_down().await;
    }
    match &ended {
        Ok(()) => node.announce_exit("it was asked to stop", false).await,
        Err(error) => node.announce_exit(&format!("{error:#}"), true).await,
    }
    stop_clients.send_replace(true);
    clients.await.context("the HTTP server failed")?;
    if ended.is_ok() {
        outbound.stop_backup().await;
    }
    drop(outbound);
    // Stop the peer server before consensus, or incoming messages would have no receiver and be logged as failures.
    stop_peers.send_replace(true);
    if tokio::time::timeout(STOP_TIMEOUT, &mut peers).await.is_err() {
        peers.abort();
    }
    if tokio::time::timeout(STOP_TIMEOUT, node.stop()).await.is_err() {
        tracing::warn!("consensus did not stop in time");
    }
    sealing.abort();
    tracing::info!(node = id, "stopped");
    ended
}

/// Ends the process after a timeout, even if work is still blocked on a hung disk. Acknowledged writes are on other disks too,
/// and a restart of the node must remain possible.
fn exit_after_timeout() {
    let end = || {
        std::thread::sleep(END_TIMEOUT);
        tracing::error!("a task still waits for the disk; exiting without it");
        std::process::exit(1);
    };
    // If the thread cannot be spawned, the process still ends unless the disk hangs.
    let _ = std::thread::Builder::new().name("end".to_owned()).spawn(end);
}

fn parts(
    config: &Config,
    id: u64,
    data: &DataDir,
    clock: Arc<SystemClock>,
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
        clock: Arc::new(LeaderClock(clock)),
        app: Arc::new(BookingApp),
        tuning: tuning(&config.cluster.name, &config.raft),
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

fn initial_members(config: &Config) -> BTreeMap<u64, Address> {
    let address =
        |node: &NodeSettings| Address { peer: node.peer.to_string(), http: node.http.to_string() };
    config.nodes.iter().map(|node| (node.id, address(node))).collect()
}

fn mib(count: u64) -> usize {
    usize::try_from(count << 20).unwrap_or(usize::MAX)
}

async fn stopped(mut stop: watch::Receiver<bool>) {
    // A sender that is gone has nothing left to wait for either.
    let _ = stop.wait_for(|stop| *stop).await;
}

/// Listens from now on for signals that ask this process to stop, and ends with the name of the first.
pub(crate) fn stop_signal() -> anyhow::Result<impl Future<Output = &'static str>> {
    let mut terminate = signal(SignalKind::terminate()).context("cannot listen for SIGTERM")?;
    let mut interrupt = signal(SignalKind::interrupt()).context("cannot listen for SIGINT")?;
    Ok(async move {
        tokio::select! {
            _ = terminate.recv() => "SIGTERM",
            _ = interrupt.recv() => "SIGINT",
        }
    })
}

/// The clock that a leader stamps with.
struct LeaderClock(Arc<SystemClock>);

impl mesto_raft::Clock for LeaderClock {
    fn now_ms(&self) -> u64 {
        self.0.now_ms()
    }
}
