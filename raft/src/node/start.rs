//! Startup: assembles a node and spawns its tasks.

use std::sync::atomic::AtomicU64;
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use futures_util::future::BoxFuture;
use mesto_storage::{Log, State};
use openraft::Raft;
use parking_lot::{Mutex, RwLock};
use tokio::sync::Notify;
use tokio::task::JoinHandle;
use tokio::time::Instant;

use super::clones::{Clones, watch_own_address};
use super::failover::{Failover, watch_leader};
use super::freshness::keep_fresh;
use super::hold::{Continuity, last_served_ms, store_continuity};
use super::join::promote_newcomers;
use super::monitor::{self, Monitor};
use super::neighbours::watch_neighbours;
use super::probes;
use super::propose::{answer_all, write_batch};
use super::receiver::Receiver;
use super::stalls::watch_stalls;
use super::tasks::{
    compact_log, flush_periodically, keep_pipelines_open, poll_status, watch_consensus,
};
use super::ticks::last_full_second;
use super::upgrade::finish_raises;
use super::{Inner, Node, NodeParts, StartError, Tuning};
use crate::group_commit::{FORWARD_SLOTS, Queue, Submission, batcher, log_slots};
use crate::history::History;
use crate::identity::{Identity, set_state_format};
use crate::log_compaction::LogRetention;
use crate::log_store::{LogStore, get_vote};
use crate::log_throttle::LogThrottle;
use crate::network::{Followers, Network};
use crate::peer::client::Peers;
use crate::peer::messages::ForwardOutcome;
use crate::read_barrier::{Barrier, NoIndex, barrier};
use crate::runtime::with_patience;
use crate::state_machine::StateMachine;
use crate::window;
use crate::writers::run_writer;

/// The node's shared state, for the queues and the read barrier. They are part of that state, so
/// they are made before it and must not keep it alive.
type InnerSlot = Arc<OnceLock<Weak<Inner>>>;

impl Node {
    /// Starts a node from the data on its disk. It takes part in a cluster as soon as it belongs to
    /// one: since an earlier run, by [`Node::initialize`], or when a cluster admits it.
    pub fn start(parts: NodeParts) -> BoxFuture<'static, Result<Self, StartError>> {
        Box::pin(Self::assemble(parts))
    }

    async fn assemble(parts: NodeParts) -> Result<Self, StartError> {
        let config = parts.tuning.config()?;

        // Open the disk: the log, the state, and the identity that the log records.
        let (log, writer) = Log::open(Arc::clone(&parts.engine), parts.log_options.clone())?;
        let log_writer = run_writer(writer, parts.blocking, parts.tuning.simulated_syncs());
        let options = parts.state_options.clone();
        let (state, writer) = State::open(Arc::clone(&parts.engine), &log, options)?;
        let state_writer = run_writer(writer, parts.blocking, || 1..=1);
        let identity = Arc::new(open_identity(&parts, &log, &state).await?);

        let timing = parts.tuning.probe_timing();
        let patience = Arc::new(parts.tuning.patience());
        let peers = Peers::new(
            Arc::clone(&identity),
            &parts.key,
            Arc::clone(&parts.transport),
            Arc::clone(&patience),
            timing.interval,
        );

        let (machine, progress) = StateMachine::open(
            state.clone(),
            &log,
            Arc::clone(&parts.app),
            Arc::clone(&parts.snapshots),
            parts.blocking,
            identity.own_cluster(),
        )?;
        let snapshots = Arc::clone(&machine.snapshots);

        // Load what earlier runs have stored in the log's metadata.
        let highest_term = get_vote(&log)?.map_or(0, |vote| vote.leader_id.term);
        let history = History::load(&log).map_err(std::io::Error::from)?;
        snapshots.predecessors.lock().clone_from(&history.predecessors);
        let now_ms = parts.clock.now_ms();
        let continuity = Continuity::load(&log, &history, now_ms).map_err(std::io::Error::from)?;
        let served_ms = last_served_ms(&log, &history).map_err(std::io::Error::from)?;
        let last_run_ms = match served_ms.max(state.applied().now_ms) {
            0 => now_ms,
            known_ms => known_ms,
        };

        // Start consensus.
        let followers = Arc::new(Followers::default());
        let retention = LogRetention::default();
        let network = Network {
            peers: peers.clone(),
            engine: Arc::clone(&parts.engine),
            append_timeout: Duration::from_millis(parts.tuning.append_timeout_ms),
            heartbeat_timeout: parts.tuning.heartbeat_timeout(),
            blocking: parts.blocking,
            followers: Arc::clone(&followers),
            progress: Arc::clone(&progress),
            retention: retention.clone(),
        };
        let log_store =
            LogStore::new(log.clone(), state.clone(), parts.tuning.max_append_bytes, parts.id);
        let disk_timer = Arc::clone(&log_store.disk_timer);
        let starting = Raft::new(parts.id, Arc::new(config), network, log_store, machine);
        let raft = with_patience(Arc::clone(&patience), starting)
            .await
            .map_err(|error| StartError::Consensus(error.to_string()))?;
        // Once consensus answers, its metrics show the membership.
        raft.is_initialized().await.map_err(|error| StartError::Consensus(error.to_string()))?;

        // Make the queues that batch writes and reads.
        let slot = InnerSlot::default();
        let capacity = parts.tuning.max_waiting_commands;
        let timer = Arc::clone(&disk_timer);
        let log_window = move || log_slots(timer.lock().speed().shortest);
        let (log_queue, run_log_queue) =
            command_queue(capacity, log_window, Arc::clone(&slot), write_batch);
        let forward = |inner: Arc<Inner>, batch| async move { inner.forward(batch).await };
        let (forward_queue, run_forward_queue) =
            command_queue(capacity, || FORWARD_SLOTS, Arc::clone(&slot), forward);
        let (barrier, run_barrier) = read_barrier(Arc::clone(&slot));

        let clones = Clones::new();
        let records = probes::Records::new(parts.id, clones.incarnation, timing, disk_timer);
        let inner = Arc::new(Inner {
            raft,
            app: parts.app,
            files: Arc::clone(&parts.snapshots),
            snapshots,
            blocking: parts.blocking,
            log,
            state,
            progress: Arc::clone(&progress),
            peers,
            followers,
            retention,
            log_queue,
            forward_queue,
            barrier: RwLock::new(Some(barrier)),
            last_quorum: Mutex::default(),
            sync_timeout: Duration::from_millis(parts.tuning.sync_timeout_ms),
            consensus_ended: Notify::new(),
            tick_origin: last_full_second(&*parts.clock),
            fresh_at: Mutex::new(None),
            member_since: Mutex::new(Instant::now()),
            answers: Mutex::default(),
            monitor: Monitor::new(
                parts.id,
                parts.clock,
                last_run_ms,
                parts.configured,
                &parts.tuning,
            ),
            history: Mutex::new(history),
            continuity: Mutex::new(continuity),
            downtime_ms: now_ms.saturating_sub(last_run_ms),
            neighbours: Mutex::default(),
            clones,
            probes: Mutex::new(records),
            failover: Failover::new(&parts.tuning, patience),
            stall_ms: AtomicU64::new(0),
            highest_term: AtomicU64::new(highest_term),
            membership_lock: tokio::sync::Mutex::default(),
            steps: super::steps::Steps::default(),
            gossip: super::gossip::Gossip::default(),
            directory: super::directory::DirectoryWatch::new(parts.engine),
        });
        slot.set(Arc::downgrade(&inner)).expect("it is set once, here");

        let receiver = Arc::new(Receiver {
            keys: Arc::clone(&inner.peers.keys),
            identity,
            progress,
            node: OnceLock::from(Arc::clone(&inner)),
            incoming: tokio::sync::Mutex::new(None),
            log_throttle: LogThrottle::default(),
        });

        let mut tasks = vec![
            tokio::spawn(run_log_queue),
            tokio::spawn(run_forward_queue),
            tokio::spawn(run_barrier),
        ];
        tasks.extend(spawn_background_tasks(&inner, &parts.tuning));

        let writers = log_writer.into_iter().chain(state_writer).collect();
        Ok(Self {
            inner,
            receiver,
            tasks: Arc::new(Mutex::new(tasks)),
            writers: Arc::new(Mutex::new(writers)),
        })
    }
}

/// Opens the identity that the disk records. It tells the transport and the state of the format.
async fn open_identity(
    parts: &NodeParts,
    log: &Log,
    state: &State,
) -> Result<Identity, StartError> {
    let formats = parts.app.formats();
    let transport = Arc::clone(&parts.transport);
    let state = state.clone();
    let on_format = Box::new(move |format| {
        transport.set_format(format);
        set_state_format(&state, format);
    });

    Identity::open(log.clone(), parts.id, parts.storage_id, formats, on_format)
        .await
        .map_err(|error| StartError::Identity(error.to_string()))
}

fn spawn_background_tasks(inner: &Arc<Inner>, tuning: &Tuning) -> Vec<JoinHandle<()>> {
    let keep_entries = tuning.keep_log_entries;
    let hold_entries = tuning.hold_log_entries;
    vec![
        tokio::spawn(keep_fresh(Arc::clone(inner))),
        tokio::spawn(poll_status(Arc::clone(inner))),
        tokio::spawn(keep_pipelines_open(Arc::clone(inner))),
        tokio::spawn(flush_periodically(Arc::clone(inner))),
        tokio::spawn(monitor::run(Arc::clone(inner))),
        tokio::spawn(probes::run(Arc::clone(inner))),
        tokio::spawn(watch_stalls(Arc::clone(inner))),
        tokio::spawn(watch_leader(Arc::clone(inner))),
        tokio::spawn(watch_neighbours(Arc::clone(inner))),
        tokio::spawn(store_continuity(Arc::clone(inner))),
        tokio::spawn(watch_own_address(Arc::clone(inner))),
        tokio::spawn(finish_raises(Arc::clone(inner))),
        tokio::spawn(promote_newcomers(Arc::clone(inner))),
        tokio::spawn(watch_consensus(Arc::clone(inner))),
        tokio::spawn(compact_log(Arc::clone(inner), keep_entries, hold_entries)),
        tokio::spawn(Arc::clone(&inner.snapshots).check_kept_file()),
    ]
}

/// Makes a queue of commands, and the task that passes its batches to `send`. Its window grows from
/// `base_slots` with the round trip.
fn command_queue<Sent: Future<Output = ()> + Send + 'static>(
    capacity: usize,
    base_slots: impl Fn() -> usize + Send + 'static,
    slot: InnerSlot,
    send: fn(Arc<Inner>, Vec<Submission>) -> Sent,
) -> (Queue, impl Future<Output = ()> + Send + 'static) {
    let round_trip = round_trip(Arc::clone(&slot));
    let slots = move || window::slots(base_slots(), round_trip());

    batcher(capacity, slots, move |batch: Vec<Submission>| {
        let inner = slot.get().and_then(Weak::upgrade);
        async move {
            match inner {
                Some(inner) => send(inner, batch).await,
                None => answer_all(batch, &ForwardOutcome::NotLeader),
            }
        }
    })
}

/// Makes the read barrier, and the task that runs its rounds.
fn read_barrier(slot: InnerSlot) -> (Barrier, impl Future<Output = ()> + Send + 'static) {
    barrier(round_trip(Arc::clone(&slot)), move || {
        let inner = slot.get().and_then(Weak::upgrade);
        async move {
            match inner {
                Some(inner) => inner.read_index().await,
                None => Err(NoIndex::NotLeader),
            }
        }
    })
}

/// Returns a function that gives the node's present [round trip](Inner::round_trip).
fn round_trip(slot: InnerSlot) -> impl Fn() -> Duration {
    move || {
        let inner = slot.get().and_then(Weak::upgrade);
        inner.map_or(Duration::ZERO, |inner| inner.round_trip())
    }
}
