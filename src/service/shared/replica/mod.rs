//! The interface between the service layer and a node: proposing, reading and cluster control.
//!
//! A [`Replica`] takes a command as bytes, replicates it and returns the reply. It also gives
//! access to the local state, and reports that state's position and freshness. The node implements
//! it over consensus, and [`LocalReplica`] is a single in-memory replica for tests of the layers
//! above.
//!
//! The errors are chosen by what the caller may conclude. A refusal by the domain is not an error:
//! it travels in the reply. [`ProposeError::Unknown`] is the one case in which nobody can say
//! whether the command took effect; every other variant promises that it did not.

mod local;
mod overlay;
pub mod report;

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::stream::BoxStream;
use serde::Serialize;
use thiserror::Error;

pub use local::{Fault, LocalReplica};
pub(crate) use overlay::OverlayReplica;

use mesto_booking::model::DataKeyId;
use mesto_booking::values::format;
use mesto_booking::{MemoryStore, Order, Store, StoreMut};

use report::NodeReport;

/// The release of this build.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");
/// The lowest and the highest format that this build can run.
pub const FORMATS: [u32; 2] = [format::OLDEST, format::NEWEST];

/// One node of the replicated state machine.
pub trait Replica: Send + Sync + 'static {
    /// Replicates and applies `command`, wherever the leader is, and returns the decision.
    ///
    /// Retries inside are safe, because every envelope carries its dedup key. `request_id` follows
    /// the command to the leader and into its log lines. The future ends within `deadline`, give or
    /// take a scheduling delay.
    fn propose<'a>(
        &'a self,
        command: Bytes,
        deadline: Duration,
        request_id: &'a str,
    ) -> BoxFuture<'a, Result<Decided, ProposeError>>;

    /// A linearizable read barrier: when it returns, this node has applied at least everything that
    /// was acknowledged anywhere before the call. Returns the index that was reached.
    fn read_barrier(&self, deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>>;

    /// Waits until this node has applied `index`.
    fn wait_applied(&self, index: u64, deadline: Duration) -> BoxFuture<'_, Result<(), ReadError>>;

    /// Runs `f` once on one consistent view of the local state, under the state's read lock: `f`
    /// must be quick, and must not wait for anything.
    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError>;

    /// The local state as it is now, which can be read for long without holding up writes. By
    /// default it is copied, which suits only a replica in memory.
    fn read_snapshot(&self) -> Result<Arc<dyn ReadSnapshot>, ReadError> {
        let mut copy = None;
        self.view(&mut |store, position| {
            let mut entries = MemoryStore::new();
            for (key, value) in store.scan(&[], &[], Order::Ascending, usize::MAX) {
                entries.put(&key, value);
            }
            copy = Some(CopiedState { entries, position });
        })?;
        Ok(Arc::new(copy.ok_or(ReadError::Unavailable)?))
    }

    /// Whether its writes are thrown away.
    fn is_dry_run(&self) -> bool {
        false
    }

    /// The applied index, and a wake-up for every change of it.
    fn applied(&self) -> tokio::sync::watch::Receiver<u64>;

    /// How old this node's state may be at most; `None` where the node cannot vouch for any bound.
    fn staleness(&self) -> Option<Duration>;

    /// Returns `clock_ms`, a reading of this node's clock, or the other nodes' time if they show
    /// that clock to be wrong.
    fn corrected_ms(&self, clock_ms: u64) -> u64 {
        clock_ms
    }

    /// The cluster as this node sees it.
    fn cluster(&self) -> ClusterView;

    /// The latest reports of the other members that are up.
    fn member_reports(&self) -> BTreeMap<u64, NodeReport> {
        BTreeMap::new()
    }

    /// Whether this node leads, as far as it knows.
    fn leads(&self) -> bool {
        self.cluster().state == "leader"
    }

    /// The newest format of commands that may be proposed here.
    fn format(&self) -> u32 {
        self.cluster().format
    }

    /// Whether this node has lost its data directory. It then refuses writes, and nothing may be
    /// written at that path.
    fn has_lost_directory(&self) -> bool {
        false
    }

    /// The kind of problem for which this node must refuse clients, if it has one. Asked for every
    /// request.
    fn refuses_clients(&self) -> Option<&'static str> {
        None
    }

    /// Whether the cluster refuses every write, because it cannot know whether it may sell.
    fn is_held(&self) -> bool {
        false
    }
}

/// The state as of one log entry.
pub trait ReadSnapshot: Send + Sync {
    /// As [`Replica::view`], but `f` may take its time.
    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError>;
}

struct CopiedState {
    entries: MemoryStore,
    position: ViewPosition,
}

impl ReadSnapshot for CopiedState {
    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        f(&self.entries, self.position);
        Ok(())
    }
}

/// The operator's actions on a cluster. Implemented by the node beside [`Replica`].
pub trait Control: Send + Sync + 'static {
    /// Bootstraps a new cluster, once and explicitly, with this node as its first voter or with all
    /// configured nodes. Returns the cluster id.
    fn initialize(&self) -> BoxFuture<'_, Result<String, ControlError>>;

    /// Hands leadership to node `to`, or to the most advanced other voter.
    fn transfer_leader(&self, to: Option<u64>) -> BoxFuture<'_, Result<(), ControlError>>;

    /// Takes a snapshot on this node. Returns the last log index that it covers.
    fn snapshot(&self) -> BoxFuture<'_, Result<u64, ControlError>>;

    /// A backup of everything that this node has applied by the time of the call, piece by piece.
    /// It waits until a snapshot is built; a failure after that is an item of the stream, which
    /// ends with it.
    fn backup(&self) -> BoxFuture<'_, Result<BackupStream, ControlError>>;

    /// Adds a node, first as a learner, then, unless it is read-only, as a voter.
    fn add_node(&self, node: NewNode) -> BoxFuture<'_, Result<(), ControlError>>;

    /// Makes a token with which one node can join within `ttl`.
    fn join_token(
        &self,
        read_only: bool,
        ttl: Duration,
    ) -> BoxFuture<'_, Result<String, ControlError>>;

    /// Removes a node from the membership for good.
    fn remove_node(&self, id: u64) -> BoxFuture<'_, Result<(), ControlError>>;

    /// Changes the addresses of a member; one that is left out stays.
    fn update_node(
        &self,
        id: u64,
        http: Option<String>,
        peer: Option<String>,
    ) -> BoxFuture<'_, Result<(), ControlError>>;

    /// Ends a hold on the operator's word.
    fn confirm(&self) -> BoxFuture<'_, Result<(), ControlError>>;

    /// The public key to which backups are to be encrypted.
    fn backup_recipient(&self) -> Option<String>;

    /// Makes a data key, and has every member store it durably. Refused, naming the member, if one
    /// does not.
    fn new_data_key(&self) -> BoxFuture<'_, Result<DataKeyId, ControlError>>;

    /// Raises the format to the highest that every member can run.
    fn upgrade(&self) -> BoxFuture<'_, Result<(), ControlError>>;

    /// Replaces the cluster secret on every member with a random one.
    fn rotate_secret(&self) -> BoxFuture<'_, Result<(), ControlError>>;

    /// Replaces the operator token on every member.
    fn rotate_operator_token(&self, token: String) -> BoxFuture<'_, Result<(), ControlError>>;
}

/// The bytes of a backup, in order.
pub type BackupStream = BoxStream<'static, io::Result<Bytes>>;

/// A node that is to join.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewNode {
    /// Never used before in this cluster.
    pub id: u64,
    /// `host:port` where it serves clients.
    pub http: String,
    /// `host:port` where it serves its peers.
    pub peer: String,
    /// Whether it is never to vote.
    pub read_only: bool,
}

/// A command that went through the log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Decided {
    /// The log index of the entry.
    pub index: u64,
    /// The encoded reply of the state machine; a refusal travels here too.
    pub reply: Bytes,
}

/// The position of the state that a view shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ViewPosition {
    /// The last applied log index.
    pub index: u64,
    /// The replicated time of that entry, in milliseconds since the epoch.
    pub now_ms: u64,
}

/// Why a command has no reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum ProposeError {
    /// Nobody led within the deadline. Not applied.
    #[error("no leader was found in time")]
    NoLeader,
    /// There is no cluster yet. Not applied.
    #[error("the cluster is not initialized yet")]
    NotInitialized,
    /// Too much is in flight. Not applied.
    #[error("the replication queue is full")]
    Overloaded,
    /// Longer than one log entry may be. Not applied.
    #[error("the command is longer than a log entry may be")]
    TooLarge,
    /// This node has lost its data directory. Not applied.
    #[error("this node has lost its data directory")]
    DirectoryLost,
    /// The cluster cannot know whether it may sell. Not applied.
    #[error("the cluster holds")]
    Held,
    /// It may or may not have taken effect, or may yet do so.
    #[error("the outcome of the command is unknown")]
    Unknown,
}

/// Why the state could not be read as asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum ReadError {
    /// No leader confirmed the read within the deadline.
    #[error("no leader confirmed the read in time")]
    NoLeader,
    /// There is no cluster yet.
    #[error("the cluster is not initialized yet")]
    NotInitialized,
    /// This node did not apply the wanted index in time.
    #[error("the wanted index was not applied in time")]
    Timeout,
    /// This node cannot vouch for the wanted freshness.
    #[error("the local state may be older than was asked for")]
    TooStale,
    /// This node was removed from its cluster, and no longer receives updates.
    #[error("this node was removed from its cluster")]
    Removed,
    /// The state of this node cannot be read at all: it is stopping, or its store has failed.
    #[error("the local state cannot be read")]
    Unavailable,
}

/// Why an operator's request was not carried out.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum ControlError {
    /// The cluster exists already.
    #[error("the cluster is already initialized")]
    AlreadyInitialized,
    /// There is no cluster yet.
    #[error("the cluster is not initialized yet")]
    NotInitialized,
    /// No leader was found in time. Nothing was changed.
    #[error("no leader was found in time")]
    NoLeader,
    /// The request cannot be carried out as asked; the text is for the operator and names no
    /// secret.
    #[error("{0}")]
    Refused(String),
    /// It may or may not have been carried out.
    #[error("the outcome is unknown")]
    Unknown,
}

/// The cluster as one node sees it: the response to `GET /cluster`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ClusterView {
    /// The cluster's id, once it is initialised.
    pub cluster: Option<String>,
    /// The cluster that this machine was a member of, while its data directory is empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub former_cluster: Option<String>,
    /// The responding node.
    pub node: u64,
    /// The node's current state: `leader`, `follower`, `candidate`, `learner` or `stopped`.
    pub state: String,
    /// The leader as far as this node knows.
    pub leader: Option<u64>,
    pub term: u64,
    /// The last log index of this node.
    pub last_log: u64,
    /// The last log index that this node knows to be committed.
    pub commit: u64,
    /// The last log index that this node has applied.
    pub applied: u64,
    /// The last log index that this node's newest snapshot covers.
    pub snapshot: Option<u64>,
    /// The last log index that this node has purged.
    pub purged: Option<u64>,
    /// The digest of this node's state at `applied`, in hexadecimal.
    pub digest: String,
    /// How old this node's state may be, in milliseconds; absent where it cannot vouch for any
    /// bound.
    pub staleness_ms: Option<u64>,
    /// The active format.
    pub format: u32,
    /// The release that this node runs.
    pub version: &'static str,
    /// The lowest and the highest format that this node can run.
    pub formats: [u32; 2],
    /// The problems that this node knows of, worst first.
    pub problems: Vec<NodeProblem>,
    /// Every member, by id.
    pub nodes: Vec<NodeView>,
}

/// Something that a node knows to be wrong.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NodeProblem {
    /// A stable name, such as `clock_skew`.
    pub kind: &'static str,
    /// Whether it alone makes the node not ready.
    pub blocking: bool,
    /// The cause and the remedy, for an operator.
    pub message: String,
}

/// The stage of an upgrade that has not raised the format yet.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Upgrade {
    /// Some nodes can run a higher format; others cannot, or are down.
    Rolling,
    /// All nodes can run a higher format.
    Waiting,
}

impl Upgrade {
    /// Derives the stage from the active format and each node's highest, where that is known.
    /// Returns `None` if no node can run a higher format.
    pub fn of(format: u32, highest: impl IntoIterator<Item = Option<u32>>) -> Option<Self> {
        let (new, others): (Vec<_>, Vec<_>) =
            highest.into_iter().partition(|highest| *highest > Some(format));
        match (new.is_empty(), others.is_empty()) {
            (true, _) => None,
            (false, false) => Some(Self::Rolling),
            (false, true) => Some(Self::Waiting),
        }
    }
}

/// One member of the cluster as another sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct NodeView {
    pub id: u64,
    /// `host:port` where it serves clients.
    pub http: String,
    /// `host:port` where it serves its peers.
    pub peer: String,
    /// `leader`, `follower`, `candidate`, `learner`, `stopped`, or `unknown` if the node did not
    /// respond.
    pub state: String,
    pub voter: bool,
    /// Whether it serves clients without ever voting. Its `state` is `learner`.
    pub read_only: bool,
    /// Whether it was heard of lately.
    pub up: bool,
    /// The last log index that it has applied, as far as is known.
    pub applied: Option<u64>,
    /// The digest of its state at `applied`, in hexadecimal, as far as is known.
    pub digest: Option<String>,
    /// The number of entries by which the node lags the responding node's commit index, if known.
    pub lag: Option<u64>,
    /// The release that it runs, as far as is known.
    pub version: Option<String>,
    /// The lowest and the highest format that it can run, as far as is known.
    pub formats: Option<[u32; 2]>,
    /// Why it is not ready, where it knows a cause.
    pub problem: Option<String>,
    /// The kind and the detail of a fault that the responding node observes in it, for the doctor.
    #[serde(skip)]
    pub fault: Option<(&'static str, String)>,
    /// For how long its process has repeatedly been kept from running, or 0. For the doctor.
    #[serde(skip)]
    pub stall_ms: u64,
}
