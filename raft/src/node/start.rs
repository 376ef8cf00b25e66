//! Putting a node together, and the tasks that it runs.

use std::ops::RangeInclusive;
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use futures_util::future::BoxFuture;
use mesto_storage::{Log, LogWriter, State, StateWriter};
use openraft::Raft;
use openraft::async_runtime::watch::WatchReceiver;
use parking_lot::{Mutex, RwLock};
use tokio::sync::Notify;
use tokio::task::JoinHandle;
use tokio::time::Instant;

use super::monitor::{self, Monitor};
use super::upgrade::finish_raises;
use super::{
    Barrier, Blocking, FRESHNESS_INTERVAL, Identity, Inner, LogStore, Machine, Network, Node,
    NodeParts, PERSIST_INTERVAL, Peers, Queue, Receiver, SMALL_TIMEOUT, STATUS_INTERVAL,
    StartError, Submission, answer_all, barrier, batcher, completed, write_batch,
};
use crate::group_commit::Pace;
use crate::log_compaction::{Holds, keep_purged};
use crate::log_store::get_vote;
use crate::log_throttle::Complaints;
use crate::peer::messages::Outcome;
use crate::read_barrier::NoIndex;
use crate::runtime::random_u64;
use crate::state_machine::{SnapshotFile, is_damaged};

impl Node {
    /// Starts a node on what its disk holds. It takes part in a cluster as soon as it belongs to one: since an earlier
    /// run, by [`Node::initialize`], or when a cluster admits it.
    pub fn start(parts: NodeParts) -> BoxFuture<'static, Result<Self, StartError>> {
        Box::pin(Self::assemble(parts))
    }

    async fn assemble(parts: NodeParts) -> Result<Self, StartError> {
        let config = parts.tuning.config()?;
        let (log, writer) = Log::open(Arc::clone(&parts.engine), parts.log_options.clone())?;
        let log_writer = run_writer(writer, parts.blocking, 0..=parts.tuning.simulated_sync_ms);
        let options = parts.state_options.clone();
        let (state, writer) = State::open(Arc::clone(&parts.engine), &log, options)?;
        let state_writer = run_writer(writer, parts.blocking, 1..=1);
        let formats = parts.app.formats();
        let identity = Identity::open(log.clone(), parts.id, parts.storage_id, formats).await;
        let identity = Arc::new(identity.map_err(|error| StartError::Identity(error.to_string()))?);
        let peers = Peers::new(
            Arc::clone(&identity),
            parts.key.clone(),
            Arc::clone(&parts.transport),
        );

        let (machine, progress) = Machine::open(
            state.clone(),
            Arc::clone(&parts.app),
            Arc::clone(&parts.snapshots),
            parts.blocking,
            identity.own_cluster(),
        )?;
        let snapshot = machine.current_file();
        let append_timeout = Duration::from_millis(parts.tuning.append_timeout_ms);
        let commit_wanted = Arc::new(Notify::new());
        let brought_up = Holds::default();
        let server = Arc::new(OnceLock::new());
        let highest_term = get_vote(&log)?.map_or(0, |vote| vote.leader_id.term);
        let network = Network {
            peers: peers.clone(),
            append_timeout,
            blocking: parts.blocking,
            commit_wanted: Arc::clone(&commit_wanted),
            brought_up: brought_up.clone(),
            server: Arc::clone(&server),
        };
        let raft = Raft::new(
            parts.id,
            Arc::new(config),
            network,
            LogStore::new(
                log.clone(),
                state.clone(),
                parts.tuning.max_append_bytes,
                parts.id,
            ),
            machine,
        )
        .await;
        let raft = raft.map_err(|error| StartError::Consensus(error.to_string()))?;
        // Once consensus answers, its metrics show the membership.
        let running = raft.is_initialized().await;
        running.map_err(|error| StartError::Consensus(error.to_string()))?;
        server.get_or_init(|| raft.server_metrics());

        if identity.cluster().is_none() {
            tracing::warn!(
                "this node belongs to no cluster yet: bootstrap one, or add this node to one"
            );
        }
        let capacity = parts.tuning.max_waiting_commands;
        let own = Arc::new(OnceLock::<Weak<Inner>>::new());
        let (local, run_local) = queue(capacity, Pace::LOG, Arc::clone(&own), write_batch);
        let forward = |inner: Arc<Inner>, batch| async move { inner.forward(batch).await };
        let (remote, run_remote) = queue(capacity, Pace::FORWARD, Arc::clone(&own), forward);
        let (reads, run_reads) = reader(Arc::clone(&own));

        let inner = Arc::new(Inner {
            raft,
            files: Arc::clone(&parts.snapshots),
            blocking: parts.blocking,
            log,
            state,
            progress: Arc::clone(&progress),
            peers,
            commit_wanted,
            brought_up,
            local,
            remote,
            barrier: RwLock::new(Some(reads)),
            sync_timeout: Duration::from_millis(parts.tuning.sync_timeout_ms),
            fresh_at: Mutex::new(None),
            member_since: Mutex::new(Instant::now()),
            answers: Mutex::default(),
            monitor: Monitor::new(parts.id, parts.clock, parts.configured, &parts.tuning),
            highest_term: AtomicU64::new(highest_term),
            changing: tokio::sync::Mutex::default(),
        });
        own.set(Arc::downgrade(&inner))
            .expect("it is set once, here");
        let receiver = Arc::new(Receiver {
            key: parts.key,
            identity,
            progress,
            node: OnceLock::from(Arc::clone(&inner)),
            incoming: tokio::sync::Mutex::new(None),
            complaints: Complaints::default(),
        });
        let mut tasks = vec![
            tokio::spawn(run_local),
            tokio::spawn(run_remote),
            tokio::spawn(run_reads),
        ];
        tasks.push(tokio::spawn(keep_fresh(Arc::clone(&inner))));
        tasks.push(tokio::spawn(keep_status(Arc::clone(&inner))));
        tasks.push(tokio::spawn(keep_persisted(Arc::clone(&inner))));
        tasks.push(tokio::spawn(monitor::run(Arc::clone(&inner))));
        tasks.push(tokio::spawn(watch_addresses(Arc::clone(&inner))));
        tasks.push(tokio::spawn(finish_raises(Arc::clone(&inner))));
        let heartbeat = Duration::from_millis(parts.tuning.heartbeat_ms);
        tasks.push(tokio::spawn(send_heartbeats(Arc::clone(&inner), heartbeat)));
        tasks.push(tokio::spawn(tell_leaders(Arc::clone(&inner))));
        let (keep, most) = (parts.tuning.keep_log_entries, parts.tuning.hold_log_entries);
        tasks.push(tokio::spawn(keep_purged(Arc::clone(&inner), keep, most)));
        if let Some(snapshot) = snapshot {
            tasks.push(tokio::spawn(check_snapshot(Arc::clone(&inner), snapshot)));
        }
        let writers = log_writer.into_iter().chain(state_writer).collect();
        Ok(Self {
            inner,
            receiver,
            tasks: Arc::new(Mutex::new(tasks)),
            writers: Arc::new(Mutex::new(writers)),
        })
    }
}

/// What writes in the background: of the log, or of the state.
pub(crate) trait Writer: Send + 'static {
    /// The name of its thread.
    const NAME: &'static str;

    fn run(self);
    /// The first half of a step, up to where the disk takes its time; `false` when nothing waits.
    fn begin(&mut self) -> bool;
    /// The other half.
    fn end(&mut self);
    fn on_work(&mut self, wake: Box<dyn Fn() + Send + Sync>);
}

impl Writer for LogWriter {
    const NAME: &'static str = "log-writer";

    fn run(self) {
        Self::run(self);
    }

    fn begin(&mut self) -> bool {
        self.write()
    }

    fn end(&mut self) {
        self.flush();
    }

    fn on_work(&mut self, wake: Box<dyn Fn() + Send + Sync>) {
        Self::on_work(self, wake);
    }
}

impl Writer for StateWriter {
    const NAME: &'static str = "state-writer";

    fn run(self) {
        Self::run(self);
    }

    fn begin(&mut self) -> bool {
        self.step()
    }

    fn end(&mut self) {}

    fn on_work(&mut self, wake: Box<dyn Fn() + Send + Sync>) {
        Self::on_work(self, wake);
    }
}

/// Runs a writer: on a thread of its own, or, in a simulation, as a task. Nothing takes any time of its own there, so
/// each step takes one of `simulated_ms`, during which what was written is in no safety yet.
pub(crate) fn run_writer<W: Writer>(
    mut writer: W,
    blocking: Blocking,
    simulated_ms: RangeInclusive<u64>,
) -> Option<JoinHandle<()>> {
    match blocking {
        Blocking::Threads => {
            // It ends by itself when the last handle of what it writes is gone.
            std::thread::Builder::new()
                .name(W::NAME.to_owned())
                .spawn(move || writer.run())
                .expect("a process that cannot start a thread cannot run");
            None
        }
        Blocking::Inline => {
            let work = Arc::new(Notify::new());
            let wake = Arc::clone(&work);
            writer.on_work(Box::new(move || wake.notify_one()));
            Some(tokio::spawn(async move {
                loop {
                    while writer.begin() {
                        let (least, most) = (*simulated_ms.start(), *simulated_ms.end());
                        match least + random_u64() % (most - least + 1) {
                            0 => tokio::task::yield_now().await,
                            ms => tokio::time::sleep(Duration::from_millis(ms)).await,
                        }
                        writer.end();
                    }
                    work.notified().await;
                }
            }))
        }
    }
}

/// A queue whose batches go to `send`.
fn queue<Sent: Future<Output = ()> + Send + 'static>(
    capacity: usize,
    pace: Pace,
    own: Arc<OnceLock<Weak<Inner>>>,
    send: fn(Arc<Inner>, Vec<Submission>) -> Sent,
) -> (Queue, impl Future<Output = ()> + Send + 'static) {
    batcher(capacity, pace, move |batch: Vec<Submission>| {
        let inner = own.get().and_then(Weak::upgrade);
        async move {
            match inner {
                Some(inner) => send(inner, batch).await,
                None => answer_all(batch, &Outcome::NotLeader),
            }
        }
    })
}

fn reader(own: Arc<OnceLock<Weak<Inner>>>) -> (Barrier, impl Future<Output = ()> + Send + 'static) {
    barrier(move || {
        let inner = own.get().and_then(Weak::upgrade);
        async move {
            match inner {
                Some(inner) => inner.read_index().await,
                None => Err(NoIndex::NotLeader),
            }
        }
    })
}

/// Establishes again and again how fresh the local state is: a read index that began at some moment and was applied
/// proves that everything acknowledged before that moment is here.
async fn keep_fresh(inner: Arc<Inner>) {
    let mut applied = inner.progress.applied.subscribe();
    loop {
        tokio::time::sleep(FRESHNESS_INTERVAL).await;
        let began = Instant::now();
        let Some(waiting) = inner.barrier.read().clone() else {
            return;
        };
        let Ok(Some(Ok(index))) = tokio::time::timeout(SMALL_TIMEOUT, waiting.index()).await else {
            continue;
        };
        drop(waiting);
        let reached =
            tokio::time::timeout(SMALL_TIMEOUT, applied.wait_for(|applied| *applied >= index))
                .await;
        if matches!(reached, Ok(Ok(_))) {
            let mut fresh_at = inner.fresh_at.lock();
            *fresh_at = (*fresh_at).max(Some(began));
        }
    }
}

/// Puts what was applied on the disk now and then, also where it is too little to be carried there by itself. A node that comes back
/// without a majority knows no more than that: only a leader can tell it what of its log is committed.
async fn keep_persisted(inner: Arc<Inner>) {
    loop {
        tokio::time::sleep(PERSIST_INTERVAL).await;
        if completed(|done| inner.state.persist(done)).await.is_err() {
            // The state has failed, which ends the node.
            return;
        }
    }
}

/// Reads the snapshot that an earlier run has left, and has another one built if it is damaged: the log before it is gone, so
/// nothing else could bring up a member that is far behind.
async fn check_snapshot(inner: Arc<Inner>, file: SnapshotFile) {
    if is_damaged(&file, inner.blocking).await {
        tracing::error!(file = %file.name, "the snapshot is damaged; another one is built in its place");
        if let Err(error) = inner.raft.trigger().snapshot().await {
            tracing::warn!(%error, "no snapshot could be built in the place of a damaged one");
        }
    }
}

/// Asks the other members again and again how they are, and sooner where the health monitor needs to know.
async fn keep_status(inner: Arc<Inner>) {
    loop {
        inner.ask_members().await;
        let _ = tokio::time::timeout(STATUS_INTERVAL, inner.monitor.poll_now.notified()).await;
    }
}

/// Looks for other clusters again and again.
async fn watch_addresses(inner: Arc<Inner>) {
    loop {
        tokio::time::sleep(STATUS_INTERVAL / 2).await;
        inner.look_for_other_clusters().await;
    }
}

/// Has a leader send its heartbeats; see [`Tuning`](super::Tuning).
async fn send_heartbeats(inner: Arc<Inner>, interval: Duration) {
    loop {
        tokio::time::sleep(interval).await;
        if inner.raft.is_leader() && inner.raft.trigger().heartbeat().await.is_err() {
            return;
        }
    }
}

/// Logs who leads, whenever that changes.
async fn tell_leaders(inner: Arc<Inner>) {
    let mut metrics = inner.raft.server_metrics();
    let mut before = None;
    loop {
        let (leader, term) = {
            let metrics = metrics.borrow_and_update();
            (metrics.current_leader, metrics.vote.leader_id.term)
        };
        if leader != before {
            match leader {
                Some(leader) => tracing::info!(leader, term, "a leader was elected"),
                None => tracing::warn!(term, "there is no leader"),
            }
            before = leader;
        }
        if metrics.changed().await.is_err() {
            return;
        }
    }
}
