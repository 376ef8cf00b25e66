//! The test fixture: nodes in one process, with a small replicated application.
//!
//! The network and the disks are in memory. Links can be cut, and a disk survives its node.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use mesto_storage::{Engine, LogOptions, MemoryDisk, Order, StateOptions, StateView, Transaction};
use parking_lot::Mutex;

use crate::app::{App, Clock, Stamp};
use crate::blocking::Blocking;
use crate::node::{Decided, Node, NodeParts, StartError, Tuning};
use crate::peer::transport::{Lane, Receive, Transport, TransportError};
use crate::peer::wire::ClusterKey;
use crate::types::{Address, NodeId, StorageId};

/// One register per key: `key=value` writes and returns `old>new@index`. A repeated command returns
/// its first reply, as every application must. `format` holds the active format, blanks do nothing,
/// and `defect=N` gives a different result on node N.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Register {
    newest_format: u32,
    node: NodeId,
}

/// The register of a build that limits replacements.
pub(super) const LIMITS_REPLACEMENTS: Register =
    Register { newest_format: crate::gate::LIMITS_REPLACEMENTS.format(), ..NEW };

/// The register of a build with the first format only.
pub(crate) const REGISTER: Register = Register { newest_format: 6, node: 0 };
/// The register of the next build.
pub(crate) const NEW: Register = Register { newest_format: 7, node: 0 };

/// The register of a build whose members call each other back.
pub(crate) const CALLS_BACK: Register =
    Register { newest_format: crate::gate::REQUIRES_CALLBACK.format(), node: 0 };

/// The register of a build that has all of this package's features.
pub(crate) const NEWEST: Register =
    Register { newest_format: crate::gate::HAS_SHORT_POLLS.format(), node: 0 };

impl App for Register {
    fn has_data(&self, state: &StateView<'_>) -> bool {
        let answers = state.scan(b"answer/", b"answer0", Order::Ascending, 1);
        !answers.is_ok_and(|it| it.is_empty())
    }

    fn formats(&self) -> RangeInclusive<u32> {
        6..=self.newest_format
    }

    fn apply(&self, transaction: &mut Transaction, stamp: Stamp, command: &[u8]) -> Vec<u8> {
        transaction.put(b"key/format", stamp.format.to_string().into_bytes());
        if command.starts_with(b" ") || command == format!("defect={}", self.node).as_bytes() {
            return Vec::new();
        }
        let answered = [b"answer/", blake3::hash(command).as_bytes().as_slice()].concat();
        if let Some(answer) = transaction.get(&answered) {
            return answer;
        }
        let at = command.iter().position(|byte| *byte == b'=').unwrap_or(command.len());
        let (key, value) = command.split_at(at);
        let key = [b"key/", key].concat();
        let old = transaction.get(&key).unwrap_or_default();
        let text = String::from_utf8_lossy(&old).into_owned();
        let answer =
            format!("{text}>{}@{}", String::from_utf8_lossy(value), stamp.index).into_bytes();
        transaction.put(&key, value.to_vec());
        transaction.put(&answered, answer.clone());
        answer
    }
}

/// The wall clocks of all nodes, which stand still until they are set.
#[derive(Default)]
pub(crate) struct TestClock {
    now_ms: AtomicU64,
    offsets_ms: Mutex<BTreeMap<NodeId, i64>>,
}

impl TestClock {
    pub(crate) fn set(&self, now_ms: u64) {
        self.now_ms.store(now_ms, Ordering::SeqCst);
    }
}

struct NodeClock(Arc<TestClock>, NodeId);

impl Clock for NodeClock {
    fn now_ms(&self) -> u64 {
        let offset_ms = self.0.offsets_ms.lock().get(&self.1).copied();
        let now_ms = self.0.now_ms.load(Ordering::SeqCst);
        now_ms.saturating_add_signed(offset_ms.unwrap_or(0))
    }
}

/// The size from which a frame counts as large.
const LARGE_FRAME_BYTES: usize = 64 << 10;

/// A network in memory. Frames take two milliseconds each way; a link that is cut swallows them.
#[derive(Default)]
pub(crate) struct TestNetwork {
    pub(crate) receivers: Mutex<BTreeMap<String, Arc<dyn Receive>>>,
    cut: Mutex<BTreeSet<(NodeId, String)>>,
    /// Links on which connections are refused.
    pub(crate) refused: Mutex<BTreeSet<(NodeId, String)>>,
    pub(crate) frames: AtomicU64,
    pub(crate) forward_frames: AtomicU64,
    /// The lane, the address and the bytes both ways of each answered call, while this is set.
    pub(crate) recording: Mutex<Option<Vec<(Lane, String, usize)>>>,
    /// The bytes of the appends whose callers wait for an answer.
    pub(crate) bytes_in_flight: AtomicUsize,
    /// How much longer large frames take.
    pub(crate) large_frames_ms: AtomicU64,
    /// If it is not zero, how many bytes of an append travel in a millisecond.
    pub(crate) append_bytes_per_ms: AtomicU64,
    /// How much longer every frame takes, each way.
    pub(crate) distance_ms: AtomicU64,
    /// Calls to this node take 100 ms longer each way.
    pub(crate) slow_node: AtomicU64,
}

/// Counts bytes as in flight until it is dropped.
struct InFlight<'a> {
    total: &'a AtomicUsize,
    bytes: usize,
}

impl<'a> InFlight<'a> {
    fn new(total: &'a AtomicUsize, bytes: usize) -> Self {
        total.fetch_add(bytes, Ordering::SeqCst);
        Self { total, bytes }
    }
}

impl Drop for InFlight<'_> {
    fn drop(&mut self) {
        self.total.fetch_sub(self.bytes, Ordering::SeqCst);
    }
}

/// One node's end of the network.
pub(crate) struct Endpoint {
    network: Arc<TestNetwork>,
    from: NodeId,
    /// A node that has moved may check its new address.
    is_copy: bool,
}

impl Transport for Endpoint {
    fn call<'a>(
        &'a self,
        lane: Lane,
        address: &'a str,
        frame: Bytes,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<Bytes, TransportError>> {
        Box::pin(async move {
            let is_own = address == place(self.from).peer;
            assert!(self.is_copy || !is_own, "no node calls itself");
            self.network.frames.fetch_add(1, Ordering::SeqCst);
            if lane == Lane::Forward {
                self.network.forward_frames.fetch_add(1, Ordering::SeqCst);
            }
            let _in_flight = (lane == Lane::Log)
                .then(|| InFlight::new(&self.network.bytes_in_flight, frame.len()));
            let lost = || TransportError::Lost(address.to_owned());
            let travel = async {
                let larger_ms = if frame.len() < LARGE_FRAME_BYTES {
                    0
                } else {
                    self.network.large_frames_ms.load(Ordering::SeqCst)
                };
                let slow_node = self.network.slow_node.load(Ordering::SeqCst);
                let slower_ms = if address == place(slow_node).peer { 100 } else { 0 };
                let way_ms = 2 + self.network.distance_ms.load(Ordering::SeqCst) + slower_ms;
                let bytes_per_ms = self.network.append_bytes_per_ms.load(Ordering::SeqCst);
                let sending_ms = match lane {
                    Lane::Log => (frame.len() as u64).checked_div(bytes_per_ms).unwrap_or(0),
                    _ => 0,
                };
                tokio::time::sleep(Duration::from_millis(way_ms + larger_ms + sending_ms)).await;
                if self.network.cut.lock().contains(&(self.from, address.to_owned())) {
                    std::future::pending::<()>().await;
                }
                let receiver = self.network.receivers.lock().get(address).cloned();
                let link = (self.from, address.to_owned());
                let receiver = receiver
                    .filter(|_| !self.network.refused.lock().contains(&link))
                    .ok_or_else(|| TransportError::Unreachable(address.to_owned()))?;
                let answer = receiver.receive(frame.clone()).await.ok_or_else(lost)?;
                if let Some(calls) = &mut *self.network.recording.lock() {
                    calls.push((lane, address.to_owned(), frame.len() + answer.len()));
                }
                tokio::time::sleep(Duration::from_millis(way_ms)).await;
                Ok(answer)
            };
            tokio::time::timeout(timeout, travel).await.unwrap_or_else(|_| Err(lost()))
        })
    }

    fn ask<'a>(&'a self, address: &'a str, question: Bytes) -> BoxFuture<'a, Option<Bytes>> {
        Box::pin(async move {
            let network = &self.network;
            let link = (self.from, address.to_owned());
            if network.cut.lock().contains(&link) {
                tokio::time::sleep(Duration::from_secs(1)).await;
                return None;
            }
            tokio::time::sleep(Duration::from_millis(2)).await;
            let receiver = network.receivers.lock().get(address).cloned();
            let receiver = receiver.filter(|_| !network.refused.lock().contains(&link));
            let answer = receiver.and_then(|receiver| receiver.announce(&question));
            tokio::time::sleep(Duration::from_millis(2)).await;
            answer
        })
    }
}

/// A function that wraps a node's storage engine.
pub(crate) type WrapEngine = Box<dyn Fn(NodeId, Arc<dyn Engine>) -> Arc<dyn Engine> + Send + Sync>;

/// A cluster in one process.
pub(crate) struct Cluster {
    pub(crate) network: Arc<TestNetwork>,
    pub(crate) clock: Arc<TestClock>,
    pub(crate) disks: BTreeMap<NodeId, (MemoryDisk, StorageId)>,
    pub(crate) nodes: BTreeMap<NodeId, Node>,
    pub(crate) tuning: Tuning,
    pub(crate) state_options: StateOptions,
    pub(crate) secret: &'static [u8],
    /// With threads, time must be real.
    pub(crate) blocking: Blocking,
    /// Wraps the engine of each node that is started.
    pub(crate) wrap_engine: Option<WrapEngine>,
    /// The build that nodes are started with.
    pub(crate) app: Register,
    /// The configuration that nodes are started with. One that it does not name is at its
    /// [`place`].
    pub(crate) configured: BTreeMap<NodeId, Address>,
    /// The machines that were copied from others, each with the id of its node.
    pub(crate) copies: BTreeMap<NodeId, NodeId>,
}

pub(crate) fn address(id: NodeId) -> String {
    format!("node-{id}")
}

pub(crate) fn place(id: NodeId) -> Address {
    Address { peer: address(id), http: format!("http-{id}") }
}

/// Returns a tuning that takes a snapshot every `entries` entries, and keeps `kept` entries behind
/// it.
pub(crate) fn snapshots_every(entries: u64, kept: u64) -> Tuning {
    Tuning { snapshot_every_entries: entries, keep_log_entries: kept, ..Tuning::default() }
}

impl Cluster {
    /// No node yet.
    pub(crate) fn empty(tuning: Tuning) -> Self {
        Self {
            network: Arc::default(),
            clock: Arc::default(),
            disks: BTreeMap::new(),
            nodes: BTreeMap::new(),
            tuning,
            state_options: StateOptions::default(),
            secret: b"secret",
            blocking: Blocking::Inline,
            wrap_engine: None,
            app: REGISTER,
            configured: BTreeMap::new(),
            copies: BTreeMap::new(),
        }
    }

    /// Restarts node `id` with this build, and waits for a leader.
    pub(crate) async fn restart_with(&mut self, id: NodeId, build: Register) {
        self.kill(id).await;
        self.app = build;
        self.start(id).await;
        self.leader().await;
    }

    /// Puts an earlier copy in the place of a stopped node's disk.
    pub(crate) fn put_back(&mut self, id: NodeId, copy: MemoryDisk) {
        self.disks.get_mut(&id).expect("it has one").0 = copy;
    }

    /// Copies the disk of node `id` to a new machine, at another address, and returns that
    /// machine's number.
    pub(crate) fn copy_machine(&mut self, id: NodeId) -> NodeId {
        let (disk, storage) = &self.disks[&id];
        let machine = 10 + id;
        self.disks.insert(machine, (disk.copy(), *storage));
        self.copies.insert(machine, id);
        machine
    }

    /// Sets the clock of node `id` that far from the right time.
    pub(crate) fn offset_clock(&self, id: NodeId, offset_ms: i64) {
        self.clock.offsets_ms.lock().insert(id, offset_ms);
    }

    /// A cluster of nodes 1 to `size`, bootstrapped, with a leader.
    pub(crate) async fn new(size: u64, tuning: Tuning) -> Self {
        Self::with_state_options(size, tuning, StateOptions::default()).await
    }

    /// The same, with other limits of the state.
    pub(crate) async fn with_state_options(
        size: u64,
        tuning: Tuning,
        state_options: StateOptions,
    ) -> Self {
        let mut cluster = Self::empty(tuning);
        cluster.state_options = state_options;
        for id in 1..=size {
            cluster.start(id).await;
        }
        let initial_members = (1..=size).map(|id| (id, place(id))).collect();
        cluster.nodes[&1].initialize(initial_members).await.expect("a first bootstrap");
        cluster.leader().await;
        cluster
    }

    /// A cluster of three of which one that does not lead was killed: the cluster, its leader, and
    /// the one that is away.
    pub(crate) async fn with_one_away(tuning: Tuning) -> (Self, NodeId, NodeId) {
        let mut cluster = Self::new(3, tuning).await;
        let leader = cluster.leader().await;
        let away = cluster.any_but(leader);
        cluster.kill(away).await;
        (cluster, leader, away)
    }

    /// Starts node `id` on its disk, a new one where it has none.
    pub(crate) async fn start(&mut self, id: NodeId) -> &Node {
        let started = self.try_to_start(id).await;
        started.expect("a node starts on its own disk");
        &self.nodes[&id]
    }

    pub(crate) async fn try_to_start(&mut self, id: NodeId) -> Result<(), StartError> {
        let (disk, storage_id) = self
            .disks
            .entry(id)
            .or_insert_with(|| (MemoryDisk::new(), StorageId(crate::runtime::random_u128())))
            .clone();
        let engine = match &self.wrap_engine {
            Some(wrap_engine) => wrap_engine(id, disk.engine()),
            None => disk.engine(),
        };
        let node_id = self.copies.get(&id).copied().unwrap_or(id);
        let parts = NodeParts {
            id: node_id,
            storage_id,
            engine,
            snapshots: disk.snapshots(),
            blocking: self.blocking,
            log_options: LogOptions::default(),
            state_options: self.state_options.clone(),
            transport: Arc::new(Endpoint {
                network: Arc::clone(&self.network),
                from: id,
                is_copy: node_id != id,
            }),
            key: ClusterKey::from_secret(self.secret),
            configured: self.configured.clone(),
            clock: Arc::new(NodeClock(Arc::clone(&self.clock), id)),
            app: Arc::new(Register { node: id, ..self.app }),
            tuning: self.tuning.clone(),
        };
        let node = Node::start(parts).await?;
        let address = self.configured.get(&id).map_or_else(|| address(id), |own| own.peer.clone());
        self.network.receivers.lock().insert(address, node.receiver());
        self.nodes.insert(id, node);
        Ok(())
    }

    /// Kills node `id`: its tasks end, what it had not flushed stays written, nothing is handed
    /// over.
    pub(crate) async fn kill(&mut self, id: NodeId) {
        self.end(id, MemoryDisk::process_crash).await;
    }

    /// Cuts node `id`'s power. `seed` determines which part of its unflushed writes survives.
    pub(crate) async fn lose_power(&mut self, id: NodeId, seed: u64) {
        self.end(id, |disk| {
            disk.power_cut(seed);
        })
        .await;
    }

    async fn end(&mut self, id: NodeId, how: impl FnOnce(&MemoryDisk)) {
        self.network.receivers.lock().remove(&address(id));
        self.cut(id, true);
        let node = self.nodes.remove(&id).expect("it runs");
        how(&self.disks[&id].0);
        node.stop().await;
        self.cut(id, false);
    }

    /// Cuts node `id` off from all others, both ways, or undoes that.
    pub(crate) fn cut(&self, id: NodeId, cut: bool) {
        let all: Vec<NodeId> = self.disks.keys().copied().collect();
        self.cut_from(id, &all, cut);
    }

    /// Cuts or restores the links between node `id` and `others` only, which may include `id`.
    pub(crate) fn cut_from(&self, id: NodeId, others: &[NodeId], cut: bool) {
        let mut links = self.network.cut.lock();
        for other in others.iter().filter(|other| **other != id) {
            for link in [(id, address(*other)), (*other, address(id))] {
                if cut {
                    links.insert(link)
                } else {
                    links.remove(&link)
                };
            }
        }
    }

    /// The id of a node that leads and whose leadership a quorum confirms.
    pub(crate) async fn leader(&self) -> NodeId {
        let found = async {
            loop {
                for (id, node) in &self.nodes {
                    let leads = node.status().state == "leader";
                    if leads && node.read_barrier(Duration::from_millis(300)).await.is_ok() {
                        return *id;
                    }
                }
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        tokio::time::timeout(Duration::from_secs(20), found).await.expect("a leader is found")
    }

    pub(crate) fn any_but(&self, id: NodeId) -> NodeId {
        *self.nodes.keys().find(|other| **other != id).expect("another node runs")
    }

    /// Has `command` decided through node `id`.
    pub(crate) async fn propose(&self, id: NodeId, command: &str) -> Decided {
        let command = Bytes::copy_from_slice(command.as_bytes());
        self.nodes[&id]
            .propose(command, Duration::from_secs(10), "test")
            .await
            .expect("it is decided")
    }

    /// The same, owning its command.
    pub(crate) async fn propose_owned(&self, id: NodeId, command: String) -> Decided {
        self.propose(id, &command).await
    }

    /// Waits until all running nodes have applied the same index, where their states must be the
    /// same, and returns that index and the digest.
    pub(crate) async fn converge(&self) -> (u64, String) {
        let converged = async {
            loop {
                let seen: Vec<_> = self
                    .nodes
                    .values()
                    .map(super::super::node::Node::status)
                    .map(|status| (status.applied, status.digest))
                    .collect();
                let target = self.nodes.values().map(|node| node.status().last_log).max();
                if seen.iter().all(|(applied, _)| Some(*applied) == target) {
                    return seen;
                }
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        let seen = tokio::time::timeout(Duration::from_secs(30), converged)
            .await
            .expect("the nodes converge");
        assert!(seen.windows(2).all(|entry| entry[0] == entry[1]), "{seen:?}");
        seen.into_iter().next().expect("a node runs")
    }

    /// Returns the value of `key` on node `id`.
    pub(crate) fn value(&self, id: NodeId, key: &str) -> Option<String> {
        let key = format!("key/{key}");
        let stored = self.nodes[&id].state().read(|view| view.get(key.as_bytes()));
        stored.expect("the store reads").map(|bytes| String::from_utf8_lossy(&bytes).into_owned())
    }
}
