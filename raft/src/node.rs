//! [`Node`], the public interface of this package.
//!
//! [`Node::propose`] has a command decided, wherever the leader is; [`Node::read_barrier`] makes a
//! local read linearizable; [`Node::state`] is the applied state. Everything else is for operators:
//! bootstrap, membership, hand-over, status.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Duration;

use futures_util::future::BoxFuture;
use mesto_storage::{
    Engine, Log, LogOptions, LogStats, SnapshotFiles, State, StateOptions, StateStats,
};
use openraft::Raft;
use openraft::async_runtime::watch::WatchReceiver;
use parking_lot::{Mutex, RwLock};
use tokio::sync::{Notify, watch};
use tokio::task::JoinHandle;
use tokio::time::Instant;

mod archive;
mod bootstrap;
mod checks;
pub(crate) mod clones;
mod control;
mod directory;
mod divergence;
mod errors;
mod failover;
mod failure;
mod freshness;
mod gossip;
mod history;
pub(crate) mod hold;
mod inspect;
mod join;
mod membership;
mod monitor;
mod moving;
mod neighbours;
pub(crate) mod probes;
mod propose;
mod read;
mod receiver;
mod snapshots;
mod stalls;
mod start;
mod status;
mod steps;
mod tasks;
mod ticks;
mod transfer;
mod tuning;
mod upgrade;

pub use errors::{ProposeError, ReadError, StartError};
pub use hold::BREAK_TIME;
pub use inspect::{EntryMark, Vitals};
pub use propose::{Decided, MAX_COMMAND_BYTES};
pub use snapshots::SNAPSHOT_TIMEOUT;
pub use status::{MemberStatus, ObservedStatus, Status};
pub use tuning::Tuning;

use self::receiver::Receiver;
use crate::app::{App, Clock};
use crate::blocking::Blocking;
use crate::gate;
use crate::group_commit::Queue;
use crate::history::History;
use crate::log_compaction::LogRetention;
use crate::log_store::completed;
use crate::network::Followers;
use crate::patience::Patience;
use crate::peer::client::Peers;
use crate::peer::transport::{Receive, Transport};
use crate::peer::wire::ClusterKey;
use crate::read_barrier::Barrier;
use crate::state_machine::{ApplyProgress, Snapshots, StateMachine};
use crate::types::{Address, Member, NodeId, StorageId, StoredMembership, Types, Vote};

/// How long a proposer waits before it tries again, unless a leader turns up earlier.
const RETRY_PAUSE: Duration = Duration::from_millis(20);
/// How long a stopping node may take to flush its applied state to disk.
const PERSIST_TIMEOUT: Duration = Duration::from_secs(2);

/// The components of a node. Clock, transport, store and application are injected, so that whole
/// nodes run in a simulation.
pub struct NodeParts {
    pub id: NodeId,
    /// The incarnation of its disk.
    pub storage_id: StorageId,
    /// Where log and state are kept.
    pub engine: Arc<dyn Engine>,
    pub snapshots: Arc<dyn SnapshotFiles>,
    pub blocking: Blocking,
    pub log_options: LogOptions,
    pub state_options: StateOptions,
    pub transport: Arc<dyn Transport>,
    pub key: ClusterKey,
    /// The nodes of the configuration. They are compared with the membership, and asked whether
    /// they belong to another cluster.
    pub configured: BTreeMap<NodeId, Address>,
    /// This node's wall clock.
    pub clock: Arc<dyn Clock>,
    pub app: Arc<dyn App>,
    pub tuning: Tuning,
}

/// One node of the cluster. Clones share it.
#[derive(Clone)]
pub struct Node {
    inner: Arc<Inner>,
    receiver: Arc<Receiver>,
    tasks: Arc<Mutex<Vec<JoinHandle<()>>>>,
    /// The tasks that write the log and the state, when those writers are not threads.
    writers: Arc<Mutex<Vec<JoinHandle<()>>>>,
}

/// The state shared by a node's tasks.
pub(crate) struct Inner {
    pub(crate) raft: Raft<Types, StateMachine>,
    app: Arc<dyn App>,
    pub(crate) files: Arc<dyn SnapshotFiles>,
    snapshots: Arc<Snapshots>,
    pub(crate) blocking: Blocking,
    log: Log,
    pub(crate) state: State,
    pub(crate) progress: Arc<ApplyProgress>,
    peers: Peers,
    followers: Arc<Followers>,
    /// Tracks the members that are sent snapshots, so that the log keeps the entries they need
    /// next.
    pub(crate) retention: LogRetention,
    /// The commands that wait to be written to this node's log, while it leads.
    log_queue: Queue,
    /// The commands that wait to be forwarded to the leader.
    forward_queue: Queue,
    /// Where reads wait for a read index; `None` once the node is stopping.
    barrier: RwLock<Option<Barrier>>,
    /// The voters that last confirmed a read index of this node.
    last_quorum: Mutex<BTreeSet<NodeId>>,
    sync_timeout: Duration,
    /// Wakes [`Node::failed`]. That runs on another thread, which openraft's metrics would wake for
    /// every message from the leader.
    consensus_ended: Notify,
    tick_origin: Instant,
    /// The local state has every write that was acknowledged before this moment.
    fresh_at: Mutex<Option<Instant>>,
    /// Since when this process has belonged to a cluster.
    member_since: Mutex<Instant>,
    /// The results of polling each other member for its status.
    answers: Mutex<BTreeMap<NodeId, status::Answers>>,
    monitor: monitor::Monitor,
    history: Mutex<History>,
    continuity: Mutex<hold::Continuity>,
    /// How long this node was down before this start, as far as it knows.
    downtime_ms: u64,
    neighbours: Mutex<neighbours::Neighbours>,
    clones: clones::Clones,
    failover: failover::Failover,
    probes: Mutex<probes::Records>,
    /// The length of this process's repeated [`stalls`], or 0.
    stall_ms: AtomicU64,
    /// The highest term of a leader that has called this node.
    highest_term: AtomicU64,
    /// One change of the membership at a time; see [`Inner::lock_membership`].
    membership_lock: tokio::sync::Mutex<()>,
    steps: steps::Steps,
    gossip: gossip::Gossip,
    directory: directory::DirectoryWatch,
}

/// Where a command or a request for the read index goes, which is where the leader is.
enum Destination {
    Here,
    To(NodeId),
    Nowhere,
}

impl Node {
    /// Returns this node's applied state.
    pub fn state(&self) -> &State {
        &self.inner.state
    }

    /// Returns how much of the state is only in memory, and how much was flushed to disk.
    pub fn state_stats(&self) -> StateStats {
        self.inner.state.stats()
    }

    /// How much the log has written, and in how many syncs.
    pub fn log_stats(&self) -> LogStats {
        self.inner.log.stats()
    }

    #[cfg(test)]
    pub(crate) fn log(&self) -> Log {
        self.inner.log.clone()
    }

    /// The last applied index, and a wake-up for every change of it.
    pub fn applied(&self) -> watch::Receiver<u64> {
        self.inner.progress.applied.subscribe()
    }

    /// Whether others have said that this node was removed from the cluster.
    pub fn is_removed(&self) -> bool {
        self.inner.peers.removed_at().is_some()
    }

    /// Returns the handler of the messages that peers send to this node.
    pub fn receiver(&self) -> Arc<dyn Receive> {
        Arc::clone(&self.receiver) as Arc<dyn Receive>
    }

    /// Hands leadership over where this node leads, so that stopping it is hardly noticed.
    pub fn step_down(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {
            if self.inner.raft.is_leader()
                && let Err(error) = self.inner.hand_over(None).await
            {
                tracing::warn!(%error, "no node took over leadership; that is expected if all are stopping");
            }
        })
    }

    /// Stops this node at once; see [`Node::step_down`]. The applied state is flushed to disk if
    /// that does not take long, so that the next start need not apply it again.
    pub fn stop(&self) -> BoxFuture<'_, ()> {
        Box::pin(self.shut_down())
    }

    async fn shut_down(&self) {
        self.inner.barrier.write().take();
        self.inner.note_stop().await;

        // The tasks end first, because none of them may ask consensus for anything once it has
        // ended.
        let tasks: Vec<_> = self.tasks.lock().drain(..).collect();
        for task in &tasks {
            task.abort();
        }
        futures_util::future::join_all(tasks).await;

        if let Err(error) = self.inner.raft.shutdown().await {
            tracing::error!(%error, "consensus ended badly");
        }

        let persisted = completed(|done| self.inner.state.persist(done));
        match tokio::time::timeout(PERSIST_TIMEOUT, persisted).await {
            Ok(Ok(())) => {}
            Ok(Err(error)) => {
                tracing::warn!(%error, "the next start applies the end of the log again");
            }
            Err(_) => tracing::warn!("the next start applies the end of the log again"),
        }

        // The writers end last, because the flush needs them.
        for writer in self.writers.lock().drain(..) {
            writer.abort();
        }
    }
}

impl Inner {
    fn id(&self) -> NodeId {
        self.peers.identity.node
    }

    fn patience(&self) -> &Patience {
        &self.peers.patience
    }

    /// How long a peer may take to answer a small request.
    fn small_timeout(&self) -> Duration {
        self.patience().small_timeout()
    }

    /// The membership that is in force here, committed or not.
    fn membership(&self) -> Arc<StoredMembership> {
        Arc::clone(&self.raft.server_metrics().borrow_watched().membership_config)
    }

    /// Whether the cluster has no other member, not even a read-only one.
    fn is_alone(&self) -> bool {
        self.membership().nodes().count() == 1
    }

    fn leader(&self) -> Option<NodeId> {
        self.raft.server_metrics().borrow_watched().current_leader
    }

    /// This node's vote: its term, and the node that it supports in that term.
    fn vote(&self) -> Vote {
        self.raft.server_metrics().borrow_watched().vote
    }

    fn route(&self) -> Destination {
        match self.leader() {
            Some(leader) if leader == self.id() => Destination::Here,
            Some(leader) => Destination::To(leader),
            None => Destination::Nowhere,
        }
    }

    /// How long a write or a read from this node spends on the network: to the leader, and from
    /// there to a majority.
    fn round_trip(&self) -> Duration {
        // Calls would only queue up at a follower that answers one at a time.
        if !gate::PIPELINES_APPENDS.is_enabled(self.peers.identity.format()) {
            return Duration::ZERO;
        }

        let round_trips = &self.peers.round_trips;
        let to_leader = self.leader().map(|leader| round_trips.to(leader));

        // This node's own distance from a majority stands in for the leader's.
        let to_majority = round_trips.to_majority(self.membership().voter_ids());
        self.patience().window_round_trip(to_leader.unwrap_or_default() + to_majority)
    }

    fn members(&self) -> BTreeMap<NodeId, Member> {
        let membership = self.membership();
        membership.nodes().map(|(id, member)| (*id, member.clone())).collect()
    }

    fn member(&self, id: NodeId) -> Option<Member> {
        self.membership().get_node(&id).cloned()
    }

    /// Awaits `call` for as long as this node takes `leader` for the leader, and returns `None`
    /// after that. A leader that is paused or cut off never answers, and nobody should wait for it
    /// once there is another.
    async fn while_leading<A>(&self, leader: NodeId, call: impl Future<Output = A>) -> Option<A> {
        let mut server = self.raft.server_metrics();
        tokio::pin!(call);
        loop {
            tokio::select! {
                answer = &mut call => return Some(answer),
                changed = server.changed() => {
                    let leads = server.borrow_watched().current_leader == Some(leader);
                    if changed.is_err() || !leads {
                        return None;
                    }
                }
            }
        }
    }
}
