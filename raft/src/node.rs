//! One node: the small face that the rest of the program sees.
//!
//! [`Node::propose`] has a command decided, wherever the leader is; [`Node::read_barrier`] makes a local read
//! linearizable; [`Node::state`] is what was applied. Everything else is for operators: bootstrap, membership,
//! hand-over, status.
//!
//! Two rules decide what an error means. A command that was certainly never appended may be tried elsewhere at once. A
//! command whose fate is unknown is tried again only because the application remembers it by a key of its own and
//! answers the second try as the first; an application without such keys must not be run on this.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Duration;

use bytes::Bytes;
use futures_util::StreamExt;
use futures_util::future::BoxFuture;
use mesto_storage::{
    Engine, Log, LogOptions, LogStats, SnapshotFiles, State, StateOptions, StateStats,
};
use openraft::async_runtime::watch::WatchReceiver;
use openraft::errors::ClientWriteError;
use openraft::{Raft, ReadPolicy};
use parking_lot::{Mutex, RwLock};
use tokio::sync::{Notify, watch};
use tokio::task::JoinHandle;
use tokio::time::Instant;

mod checks;
mod control;
mod divergence;
mod errors;
mod failure;
mod inspect;
mod monitor;
mod other_clusters;
mod receiver;
mod start;
mod status;
mod transfer;
mod tuning;
mod upgrade;

pub use control::{Address, SNAPSHOT_TIMEOUT};
pub use errors::{ControlError, ProposeError, ReadError, StartError};
pub use inspect::{EntryMark, Vitals};
#[cfg(test)]
pub(crate) use start::Writer;
pub(crate) use start::run_writer;
pub use status::{MemberStatus, Seen, Status};
pub use tuning::Tuning;

use self::receiver::Receiver;
use crate::app::{App, Clock};
use crate::blocking::Blocking;
use crate::group_commit::{Queue, Submission, Traced, batcher};
use crate::identity::Identity;
use crate::log_compaction::Holds;
use crate::log_store::{LogStore, completed};
use crate::network::Network;
use crate::peer::client::{CallError, Peers};
use crate::peer::messages::{Outcome, ProposeBatch};
use crate::peer::transport::{Lane, Receive, Transport};
use crate::peer::wire::{ClusterKey, Kind};
use crate::read_barrier::{Barrier, NoIndex, ReadIndex, barrier};
use crate::state_machine::{Machine, Progress};
use crate::types::{Command, Member, NodeId, StorageId, StoredMembership, Types};

/// The most that one command may take, in bytes; below what one record of the log may.
pub const MAX_COMMAND_BYTES: usize = 512 << 10;
/// How long a peer may take to answer a batch of forwarded commands.
const FORWARD_TIMEOUT: Duration = Duration::from_secs(5);
/// How long a peer may take to answer what is small.
const SMALL_TIMEOUT: Duration = Duration::from_millis(500);
/// How long what was applied is in memory alone at the most, however little it is.
const PERSIST_INTERVAL: Duration = Duration::from_secs(10);
/// How often this node makes sure of how fresh its state is.
const FRESHNESS_INTERVAL: Duration = Duration::from_millis(100);
/// How often the other nodes are asked for their status.
const STATUS_INTERVAL: Duration = Duration::from_millis(500);
/// How long a proposer waits before it tries again, unless a leader turns up earlier.
const RETRY_PAUSE: Duration = Duration::from_millis(20);
/// How long a node that stops may take to put on its disk what it applied.
const PERSIST_TIMEOUT: Duration = Duration::from_secs(2);
/// How long leadership may take to be handed over.
const HANDOVER_TIMEOUT: Duration = Duration::from_secs(2);

/// What a node is made of. Clock, transport, store and application are injected, so that whole nodes run in a
/// simulation.
pub struct NodeParts {
    /// This node's id.
    pub id: NodeId,
    /// The incarnation of its disk.
    pub storage_id: StorageId,
    /// Where log and state are kept.
    pub engine: Arc<dyn Engine>,
    /// Where snapshots are kept.
    pub snapshots: Arc<dyn SnapshotFiles>,
    /// How steps that block on the disk are run.
    pub blocking: Blocking,
    /// How the log is kept.
    pub log_options: LogOptions,
    /// How the state is kept.
    pub state_options: StateOptions,
    /// How frames reach the other nodes.
    pub transport: Arc<dyn Transport>,
    /// The key that all frames are authenticated with.
    pub key: ClusterKey,
    /// The nodes of the configuration. They are compared with the membership, and asked whether they belong to another cluster.
    pub configured: BTreeMap<NodeId, Address>,
    /// This node's wall clock.
    pub clock: Arc<dyn Clock>,
    /// What is replicated.
    pub app: Arc<dyn App>,
    /// Timing and bounds.
    pub tuning: Tuning,
}

/// A command that was decided.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decided {
    /// Its place in the log.
    pub index: u64,
    /// The application's reply.
    pub reply: Bytes,
}

/// One node of the cluster. Clones share it.
#[derive(Clone)]
pub struct Node {
    inner: Arc<Inner>,
    receiver: Arc<Receiver>,
    tasks: Arc<Mutex<Vec<JoinHandle<()>>>>,
    /// Tasks that write log and state, where these are no threads.
    writers: Arc<Mutex<Vec<JoinHandle<()>>>>,
}

/// What the tasks of a node share.
pub(crate) struct Inner {
    pub(crate) raft: Raft<Types, Machine>,
    pub(crate) files: Arc<dyn SnapshotFiles>,
    pub(crate) blocking: Blocking,
    log: Log,
    pub(crate) state: State,
    pub(crate) progress: Arc<Progress>,
    peers: Peers,
    /// Told when a follower waits to hear what is committed.
    pub(crate) commit_wanted: Arc<Notify>,
    /// Whom snapshots are sent to.
    pub(crate) brought_up: Holds,
    local: Queue,
    remote: Queue,
    barrier: RwLock<Option<Barrier>>,
    sync_timeout: Duration,
    fresh_at: Mutex<Option<Instant>>,
    /// Since when this process has belonged to a cluster.
    member_since: Mutex<Instant>,
    answers: Mutex<BTreeMap<NodeId, status::Answers>>,
    monitor: monitor::Monitor,
    /// The highest term of a leader that has called this node.
    highest_term: AtomicU64,
    /// One change of the membership at a time; see [`Inner::turn_to_change`].
    changing: tokio::sync::Mutex<()>,
}

/// Where a command goes.
enum Route {
    Here,
    To(NodeId),
    Nowhere,
}

impl Node {
    /// Has `command` decided and gives its reply; ends within `deadline`.
    ///
    /// The command may be handed to consensus more than once, after a failure that leaves its fate unknown. The
    /// application must therefore know it again. `request_id` is for log lines, on this node and on the leader.
    pub async fn propose(
        &self,
        command: Bytes,
        deadline: Duration,
        request_id: &str,
    ) -> Result<Decided, ProposeError> {
        if command.len() > MAX_COMMAND_BYTES {
            return Err(ProposeError::TooLarge);
        }
        if self.inner.peers.identity.cluster().is_none() {
            return Err(ProposeError::NoCluster);
        }
        let command = Traced {
            request_id: Arc::from(request_id),
            bytes: command,
        };
        let end = Instant::now() + deadline;
        let mut server = self.inner.raft.server_metrics();
        let mut uncertain = false;
        loop {
            match self.inner.submit(&command, end, true).await {
                Outcome::Applied { index, reply } => return Ok(Decided { index, reply }),
                Outcome::Overloaded if uncertain => return Err(ProposeError::Unknown),
                Outcome::Overloaded => return Err(ProposeError::Overloaded),
                Outcome::Unknown => uncertain = true,
                Outcome::NotLeader => {}
            }
            let pause = RETRY_PAUSE.min(end.saturating_duration_since(Instant::now()));
            if pause.is_zero() {
                return Err(if uncertain {
                    ProposeError::Unknown
                } else {
                    ProposeError::NoLeader
                });
            }
            if let Ok(Err(_)) = tokio::time::timeout(pause, server.changed()).await {
                // Consensus has ended, so there is nothing more to wait for.
                return Err(if uncertain {
                    ProposeError::Unknown
                } else {
                    ProposeError::NoLeader
                });
            }
        }
    }

    /// Makes the local state fit for a linearizable read: when this returns, this node has applied everything that was
    /// acknowledged anywhere before the call. Gives the index that was reached.
    pub async fn read_barrier(&self, deadline: Duration) -> Result<u64, ReadError> {
        if self.inner.peers.identity.cluster().is_none() {
            return Err(ReadError::NoCluster);
        }
        let end = Instant::now() + deadline;
        let index = loop {
            let waiting = self.inner.barrier.read().clone();
            let round = async { Some(waiting?.index().await) };
            match tokio::time::timeout_at(end, round).await {
                Ok(Some(Some(Ok(index)))) => break index,
                Ok(Some(Some(Err(_)))) => {}
                Ok(Some(None)) => return Err(ReadError::Overloaded),
                Ok(None) | Err(_) => return Err(ReadError::NoLeader),
            }
            if Instant::now() + RETRY_PAUSE >= end {
                return Err(ReadError::NoLeader);
            }
            tokio::time::sleep(RETRY_PAUSE).await;
        };
        self.wait_applied(index, end.saturating_duration_since(Instant::now()))
            .await?;
        Ok(index)
    }

    /// Waits until this node has applied `index`.
    pub async fn wait_applied(&self, index: u64, deadline: Duration) -> Result<(), ReadError> {
        let mut applied = self.inner.progress.applied.subscribe();
        let reached = applied.wait_for(|applied| *applied >= index);
        match tokio::time::timeout(deadline, reached).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) | Err(_) => Err(ReadError::NotApplied),
        }
    }

    /// What this node has applied.
    pub fn state(&self) -> &State {
        &self.inner.state
    }

    /// What of the state is in memory only, and how much was carried to the disk.
    pub fn state_stats(&self) -> StateStats {
        self.inner.state.stats()
    }

    /// How much the log has written, and in how many syncs.
    pub fn log_stats(&self) -> LogStats {
        self.inner.log.stats()
    }

    /// The last applied index, and a wake-up for every change of it.
    pub fn applied(&self) -> watch::Receiver<u64> {
        self.inner.progress.applied.subscribe()
    }

    /// How old this node's state may be: it holds everything that was acknowledged anywhere up to that long ago.
    /// `None` before that was ever established.
    pub fn staleness(&self) -> Option<Duration> {
        self.inner.fresh_at.lock().map(|at| at.elapsed())
    }

    /// Whether others have said that this node was removed from the cluster.
    pub fn is_removed(&self) -> bool {
        self.inner.peers.is_removed()
    }

    /// The receiving end for this node's peers.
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

    /// Stops this node at once; see [`Node::step_down`]. What was applied is put on the disk if that does not take long,
    /// so that the next start need not apply it again.
    pub fn stop(&self) -> BoxFuture<'_, ()> {
        Box::pin(self.end())
    }

    async fn end(&self) {
        self.inner.barrier.write().take();
        let tasks: Vec<_> = self.tasks.lock().drain(..).collect();
        for task in &tasks {
            task.abort();
        }
        // None of them may ask consensus for anything once it has ended.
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
        for writer in self.writers.lock().drain(..) {
            writer.abort();
        }
    }
}

impl Inner {
    fn id(&self) -> NodeId {
        self.peers.identity.node
    }

    /// The membership that is in force here, committed or not.
    fn membership(&self) -> Arc<StoredMembership> {
        Arc::clone(
            &self
                .raft
                .server_metrics()
                .borrow_watched()
                .membership_config,
        )
    }

    fn leader(&self) -> Option<NodeId> {
        self.raft.server_metrics().borrow_watched().current_leader
    }

    fn route(&self) -> Route {
        match self.leader() {
            Some(leader) if leader == self.id() => Route::Here,
            Some(leader) => Route::To(leader),
            None => Route::Nowhere,
        }
    }

    fn member(&self, id: NodeId) -> Option<Member> {
        self.membership().get_node(&id).cloned()
    }

    /// One try: into the log where this node leads, to the leader where it may be forwarded.
    async fn submit(&self, command: &Traced, end: Instant, may_forward: bool) -> Outcome {
        let queue = match self.route() {
            Route::Here => &self.local,
            Route::To(_) if may_forward => &self.remote,
            Route::To(_) | Route::Nowhere => return Outcome::NotLeader,
        };
        let Some(mut ticket) = queue.put(command.clone()) else {
            return Outcome::Overloaded;
        };
        match tokio::time::timeout_at(end, &mut ticket.answer).await {
            Ok(Ok(outcome)) => outcome,
            Ok(Err(_)) | Err(_) if ticket.withdraw() => Outcome::NotLeader,
            Ok(Err(_)) | Err(_) => Outcome::Unknown,
        }
    }

    /// Commands that a peer forwarded. They are never forwarded again: one hop at most.
    pub(crate) async fn propose_for_peer(&self, commands: Vec<Traced>) -> Vec<Outcome> {
        let end = Instant::now() + FORWARD_TIMEOUT.mul_f32(0.9);
        let tries = commands.iter().map(|command| async move {
            let outcome = self.submit(command, end, false).await;
            if let Outcome::Applied { index, .. } = &outcome {
                tracing::info!(request_id = %command.request_id, index, "decided for a peer");
            }
            outcome
        });
        futures_util::future::join_all(tries).await
    }

    /// Hands a batch to the leader.
    async fn forward(&self, batch: Vec<Submission>) {
        let outcomes = match self.route() {
            Route::To(leader) => match self.member(leader) {
                Some(member) => self.forward_to(leader, &member, &batch).await,
                None => Err(Outcome::NotLeader),
            },
            Route::Here | Route::Nowhere => Err(Outcome::NotLeader),
        };
        match outcomes {
            Ok(outcomes) if outcomes.len() == batch.len() => {
                for (submission, outcome) in batch.into_iter().zip(outcomes) {
                    submission.answer(outcome);
                }
            }
            Ok(_) => answer_all(batch, &Outcome::Unknown),
            Err(outcome) => answer_all(batch, &outcome),
        }
    }

    async fn forward_to(
        &self,
        leader: NodeId,
        member: &Member,
        batch: &[Submission],
    ) -> Result<Vec<Outcome>, Outcome> {
        let message = ProposeBatch {
            commands: batch
                .iter()
                .map(|submission| submission.command.clone())
                .collect(),
        };
        let call = self.peers.call(
            Lane::Forward,
            Kind::Propose,
            (leader, member),
            &message,
            FORWARD_TIMEOUT,
        );
        let Some(answer) = self.while_leading(leader, call).await else {
            return Err(Outcome::Unknown);
        };
        answer.map_err(|error| match error {
            // Refused and unreachable mean never delivered; only a lost answer leaves doubt.
            CallError::Unreachable(_) | CallError::Refused(_) | CallError::NoCluster => {
                Outcome::NotLeader
            }
            CallError::Lost(_) => Outcome::Unknown,
        })
    }

    /// Waits for a leader's answer for as long as this node takes it for the leader. One that is paused or cut off
    /// never answers, and nobody should wait for it once there is another.
    async fn while_leading<A>(
        &self,
        leader: NodeId,
        call: impl Future<Output = Result<A, CallError>>,
    ) -> Option<Result<A, CallError>> {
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

    /// The read index, from the leader, wherever it is.
    async fn read_index(&self) -> ReadIndex {
        match self.route() {
            Route::Here => self.read_index_as_leader().await,
            Route::To(leader) => {
                let member = self.member(leader).ok_or(NoIndex::NotLeader)?;
                let ask = self.peers.call(
                    Lane::Heartbeat,
                    Kind::ReadIndex,
                    (leader, &member),
                    &(),
                    SMALL_TIMEOUT,
                );
                match self.while_leading(leader, ask).await {
                    Some(Ok(index)) => index,
                    Some(Err(_)) | None => Err(NoIndex::Lost),
                }
            }
            Route::Nowhere => Err(NoIndex::NotLeader),
        }
    }

    /// The read index of this node as the leader, confirmed by a quorum after this call.
    pub(crate) async fn read_index_as_leader(&self) -> ReadIndex {
        match self.raft.get_read_linearizer(ReadPolicy::ReadIndex).await {
            Ok(linearizer) => Ok(linearizer.read_log_id().index()),
            Err(error) if error.forward_to_leader().is_some() => Err(NoIndex::NotLeader),
            Err(_) => Err(NoIndex::NoQuorum),
        }
    }
}

/// Writes a batch into the log of this node, the leader, and answers each command as it is applied.
async fn write_batch(inner: Arc<Inner>, batch: Vec<Submission>) {
    // A leader that hears no majority's clocks could commit nothing either.
    let Some(clocks) = inner.await_clocks().await else {
        return answer_all(batch, &Outcome::NotLeader);
    };
    let format = inner.peers.identity.format();
    let stamped = |submission: &Submission| {
        Command::new(clocks.now_ms, format, submission.command.bytes.clone())
    };
    let commands: Vec<_> = batch.iter().map(stamped).collect();
    let mut answers = match inner.raft.client_write_many(commands).await {
        Ok(answers) => answers,
        Err(_) => return answer_all(batch, &Outcome::Unknown),
    };
    let mut waiting = batch.into_iter();
    while let Some(submission) = waiting.next() {
        match answers.next().await {
            Some(Ok(Ok(written))) => {
                let index = written.log_id.index;
                submission.answer(Outcome::Applied {
                    index,
                    reply: written.response.0,
                });
            }
            Some(Ok(Err(ClientWriteError::ForwardToLeader(_)))) => {
                submission.answer(Outcome::NotLeader);
            }
            Some(Ok(Err(_))) => submission.answer(Outcome::Unknown),
            Some(Err(_)) | None => {
                submission.answer(Outcome::Unknown);
                return answer_all(waiting.collect(), &Outcome::Unknown);
            }
        }
    }
}

fn answer_all(batch: Vec<Submission>, outcome: &Outcome) {
    for submission in batch {
        submission.answer(outcome.clone());
    }
}
