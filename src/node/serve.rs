//! Node start-up and graceful shutdown.
//!
//! Shutdown has a fixed order. First the node hands over leadership while everything else keeps
//! running. Then it stops accepting connections and finishes the requests in flight. Last, it stops
//! listening to peers and stops consensus. A client that is asked to retry finds the new leader
//! immediately.

mod consensus;
mod local_node;
mod membership;
mod servers;

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context as _;
use mesto_api::server::Tls;
use mesto_raft::gate;
use mesto_service::Service;
use mesto_service::shared::{TIME_ZONE_DATA, VERSION, ticks};
use tokio::runtime::Handle;
use tokio::signal::unix::{SignalKind, signal};
use tokio::task::JoinHandle;

use self::consensus::{open_store, start_consensus};
use self::local_node::LocalNode;
use self::membership::Membership;
use self::servers::{ClientServer, PeerServer};
use super::data_dir::{keep_sealed, watch_for_loss};
use super::https::{Acceptor, Acme, Https};
use super::listen::listen;
use super::outbound::Outbound;
use super::rotation::{Secrets, data_key::DataKeyFile};
use super::waiting::StartProgress;
use super::{
    LastFailure, LastStop, MustJoin, Reloader, descriptors, disk, first_admin, joining, systemd,
};
use crate::config::Config;

/// How long the peer server, and then consensus, may each take to stop.
const STOP_TIMEOUT: Duration = Duration::from_secs(5);

/// How long a node that has failed may take to end by itself.
const END_TIMEOUT: Duration = Duration::from_secs(30);

/// The failure that ends a running node.
#[derive(Debug, thiserror::Error)]
#[error("consensus has failed and will not go on: {0}")]
pub struct ConsensusFailed(String);

/// Runs node `id` of `config` until it is told to stop, or fails.
///
/// Consensus and peers run on a runtime of their own: a client that asks for much makes other
/// clients wait, but never a heartbeat.
///
/// # Errors
/// Returns the error that prevented the start or ended the node. A store that can no longer be
/// written is fatal.
pub async fn serve(
    config: Config,
    id: u64,
    consensus: &Handle,
    reloader: Reloader,
) -> anyhow::Result<()> {
    // Read the settings, the certificate and the data keys.
    let settings = config.node(id).with_context(|| format!("no node {id} is configured"))?.clone();
    let http_settings = config.http_settings()?;
    let folder = config.data_dir(&settings);
    let https = Https::new(&config)?;
    let data_keys = DataKeyFile::open(config.data_key_file(), &folder)?;

    // Open the store, and start consensus on it.
    joining::mark_used(&folder)?;
    let progress = StartProgress::begin("reading the journal, and opening the store");
    let data = open_store(&config, &folder)?;
    LastStop::remove(&folder)?;
    let secrets = Secrets::load(&config, https.clone(), Arc::clone(&data_keys))?;
    progress.step("checking the log, and loading the state");
    let node = start_consensus(consensus, &config, id, &data, &secrets).await?;
    ticks::set_origin(node.tick_origin());
    let local = LocalNode { node, secrets, data, data_keys, folder, settings, config };
    warn_if_peers_talk_in_clear(&local);

    // Continuous backup starts at once, because it keeps the log from being compacted.
    let replica = local.build_replica(https.clone());
    let mut outbound = local.start_outbound(&replica)?;
    watch_for_loss(&local.data).context("cannot start a thread")?;

    // Bind both ports. Signals are caught before anybody can see that this node is up: one that
    // comes earlier ends it on the spot, or is lost.
    progress.step("looking up this node's addresses");
    let peer_listener = PeerServer::listen(consensus, &local.settings).await?;
    let stop_requested = stop_signal()?;
    let client_listener = listen(local.settings.http_listen()).await?;

    // Serve the peers, and find this node's place among them.
    let newcomer_setup =
        joining::setup(&local.config, &reloader.started_with, &local.secrets, &local.folder)?;
    let peers = PeerServer::start(consensus, peer_listener, &local, newcomer_setup);
    let membership = Membership::establish(&local, &progress).await?;
    warn_if_without_cluster(&membership);
    progress.step("looking in the backup archive for a cluster that has replaced this one");
    outbound.watch_head().await;

    // Build the service. The three futures run only once the node serves.
    let service = local.start_service(&replica, &mut outbound);
    let metrics_token = http_settings.metrics_token.clone();
    let reloading = reloader.run(Arc::clone(&local.secrets), metrics_token, https.clone());
    let inviting = first_admin::print_link(Arc::clone(&service), outbound.public_url());
    let finding_data_key =
        Arc::clone(&local.data_keys).watch(local.node.clone(), Arc::clone(&service));

    // Serve the clients.
    let metrics = local.build_metrics(&outbound, https.as_ref());
    let ClientTls { acceptor, renewing } = ClientTls::start(https, &service)?;
    let router = local.build_router(&service, replica, metrics, http_settings, acceptor.is_some());
    let timekeeping = tokio::spawn(Arc::clone(&service).run_timers());
    let grace = Duration::from_millis(local.config.http.shutdown_grace_ms);
    let clients =
        ClientServer::start(client_listener, &local.settings, acceptor, router, service, grace);
    drop(progress);
    LastFailure::remove(&local.folder);
    announce_serving(&local);

    // Run until a signal or a failure ends the node.
    let tasks = BackgroundTasks::start(&local, timekeeping, renewing, reloading, finding_data_key);
    let must_join = Box::pin(membership.watch(inviting));
    let ended = wait_for_end(&local, stop_requested, must_join).await;

    shut_down(&local, &ended, outbound, peers, clients, tasks).await?;
    ended
}

fn warn_if_peers_talk_in_clear(local: &LocalNode) {
    let is_in_clear = !gate::REQUIRES_TLS.is_enabled(local.node.format())
        && local.node.status().cluster.is_some();
    if is_in_clear && !local.settings.peer.is_loopback() {
        tracing::warn!(
            "peers talk in the clear until `mesto cluster upgrade` raises the format; keep their ports in a private network"
        );
    }
}

fn warn_if_without_cluster(membership: &Membership<'_>) {
    if membership.waits_to_be_added() {
        tracing::warn!(
            "this node belongs to no cluster yet. If its volume is not mounted, mount it and restart the node. If it has lost its data, run `mesto rejoin`, or `mesto restore` if it was the only node. If it is new, bootstrap a cluster or add it to one"
        );
    }
}

/// HTTPS on the client port. Both parts are `None` without `[tls]`.
struct ClientTls {
    acceptor: Option<Arc<dyn Tls>>,
    /// The task that renews the certificate, if the node uses ACME.
    renewing: Option<JoinHandle<()>>,
}

impl ClientTls {
    fn start(https: Option<Arc<Https>>, service: &Arc<Service>) -> anyhow::Result<Self> {
        let Some(https) = https else {
            return Ok(Self { acceptor: None, renewing: None });
        };

        let renewing = Acme::start(&https, service)?;
        let acceptor = Acceptor::new(https, Some(Arc::clone(service)))?;
        Ok(Self { acceptor: Some(Arc::new(acceptor)), renewing })
    }
}

/// Tells the log and systemd that the start is complete.
fn announce_serving(local: &LocalNode) {
    tracing::info!(
        node = local.settings.id,
        version = VERSION,
        time_zone_data = TIME_ZONE_DATA,
        format = local.node.format(),
        http = %local.settings.http,
        peer = %local.settings.peer,
        data = %local.folder.display(),
        "serving"
    );
    systemd::ready();
}

/// The tasks that run beside the servers, and are aborted at shutdown.
struct BackgroundTasks {
    /// Aborted when the shutdown begins, in this order.
    watchers: Vec<JoinHandle<()>>,
    /// Seals the data until consensus has stopped.
    sealing: JoinHandle<()>,
}

impl BackgroundTasks {
    /// Takes over `timekeeping` and `renewing`, which run already, and spawns the other tasks.
    fn start(
        local: &LocalNode,
        timekeeping: JoinHandle<()>,
        renewing: Option<JoinHandle<()>>,
        reloading: impl Future<Output = ()> + Send + 'static,
        finding_data_key: impl Future<Output = ()> + Send + 'static,
    ) -> Self {
        let LocalNode { node, data, folder, settings, config, .. } = local;

        let mut watchers = vec![timekeeping];
        watchers.extend(renewing);
        watchers.extend([
            tokio::spawn(reloading),
            tokio::spawn(finding_data_key),
            tokio::spawn(descriptors::watch(node.clone())),
            tokio::spawn(systemd::report_status(node.clone())),
            tokio::spawn(disk::watch(node.clone(), folder.clone(), config.storage.low_disk_mb)),
        ]);

        let sealing = tokio::spawn(keep_sealed(Arc::clone(data), node.clone()));
        let noting_members = joining::note_members(
            node.clone(),
            settings.clone(),
            Arc::downgrade(data),
            folder.clone(),
        );
        watchers.push(tokio::spawn(noting_members));
        Self { watchers, sealing }
    }
}

/// Waits for whatever ends the node first. Only a signal ends it without an error.
async fn wait_for_end(
    local: &LocalNode,
    stop_requested: impl Future<Output = &'static str>,
    must_join: impl Future<Output = MustJoin>,
) -> anyhow::Result<()> {
    // A reason to join is about the open store. If a volume has covered that meanwhile, the node
    // ends with that failure instead.
    let must_join = async {
        let reason = must_join.await;
        if local.data.find_lost_file().is_some() {
            std::future::pending::<()>().await;
        }
        reason
    };

    tokio::select! {
        name = stop_requested => {
            tracing::info!(signal = name, "stopping");
            Ok(())
        }
        reason = must_join => Err(reason.into()),
        why = local.node.failed() => {
            // Logged at once: anything that waits for an unresponsive disk may never end.
            tracing::error!(%why, "consensus has failed and will not go on");
            exit_after_timeout();
            Err(ConsensusFailed(why).into())
        }
    }
}

/// Stops the parts of the node in order. A node that has `ended` with an error skips the handover
/// and the last backup.
async fn shut_down(
    local: &LocalNode,
    ended: &anyhow::Result<()>,
    mut outbound: Outbound,
    mut peers: PeerServer,
    mut clients: ClientServer,
    tasks: BackgroundTasks,
) -> anyhow::Result<()> {
    let node = &local.node;
    for watcher in tasks.watchers {
        watcher.abort();
    }

    // Hand over while both servers still run.
    if ended.is_ok() {
        // A failed node may continue after a self-repair, and systemd would kill a process that has
        // announced that it is stopping.
        systemd::stopping();
        outbound.stop_sending().await;
        node.step_down().await;
    }
    match &ended {
        Ok(()) => node.announce_exit("it was asked to stop", false).await,
        Err(error) => node.announce_exit(&format!("{error:#}"), true).await,
    }

    // The requests in flight finish first, so that the backup has their writes.
    clients.stop().await?;
    if ended.is_ok() {
        outbound.stop_backup().await;
    }
    drop(outbound);

    // Stop the peer server before consensus, or incoming messages would have no receiver and be
    // logged as failures.
    peers.stop().await;
    if tokio::time::timeout(STOP_TIMEOUT, node.stop()).await.is_err() {
        tracing::warn!("consensus did not stop in time");
    }
    tasks.sealing.abort();

    tracing::info!(node = local.settings.id, "stopped");
    systemd::flush();
    Ok(())
}

/// Ends the process after a timeout, even if work is still blocked on a hung disk. Acknowledged
/// writes are on other disks too, and a restart of the node must remain possible.
fn exit_after_timeout() {
    let end = || {
        std::thread::sleep(END_TIMEOUT);
        tracing::error!("a task still waits for the disk; exiting without it");
        crate::console::flush();
        std::process::exit(1);
    };
    // If the thread cannot be spawned, the process still ends unless the disk hangs.
    let _ = std::thread::Builder::new().name("end".to_owned()).spawn(end);
}

/// Listens from now on for signals that ask this process to stop, and ends with the name of the
/// first.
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
