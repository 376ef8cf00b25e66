//! The state that all clients share, and the runtime that they run on.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use mesto_raft::{NodeId, StorageId};
use parking_lot::Mutex;
use tokio::runtime::Runtime;
use tokio::sync::mpsc::UnboundedReceiver;
use tokio::sync::oneshot;
use tokio::task::JoinHandle;

use crate::checker::history::{Answer, History, Id, Record};
use crate::coverage::Event;
use crate::http::{Request, Response};
use crate::net::{CLIENTS, Net, Packet, Payload};
use crate::plan::Plan;
use crate::shared::Shared;

/// The state shared by all clients.
pub(crate) struct Clients {
    pub(crate) shared: Arc<Shared>,
    pub(crate) plan: Plan,
    net: Arc<Net>,
    calls: Mutex<BTreeMap<u64, oneshot::Sender<Received>>>,
    /// The nodes that clients know of.
    pub(crate) nodes: Mutex<Vec<NodeId>>,
    /// The bookable desks, once the space is laid out.
    pub(crate) desks: Mutex<Vec<Id>>,
    /// Bookings that clients have met, to be cancelled and moved by anyone: whose, and which.
    pub(crate) bookings: Mutex<Vec<(u64, Id)>>,
    /// The desks of the hall with rules, the bookings that clients have met there and whose they
    /// are, and its blocks.
    pub(crate) rules_desks: Mutex<Vec<Id>>,
    pub(crate) rules_bookings: Mutex<Vec<(u64, Id)>>,
    pub(crate) rules_blocks: Mutex<Vec<Id>>,
    /// The desks of the check-in hall, and the bookings that clients have met there.
    pub(crate) check_in_desks: Mutex<Vec<Id>>,
    pub(crate) check_in_bookings: Mutex<Vec<(u64, Id)>>,
    /// Its zone, and the entries of its waitlist that clients have made.
    pub(crate) check_in_zone: Mutex<Option<Id>>,
    pub(crate) waits: Mutex<Vec<(u64, Id)>>,
    /// The addresses whose reminder setting was acknowledged, each with the log index.
    pub(crate) reminded: Mutex<BTreeMap<String, u64>>,
    /// The groups and series that clients were told of.
    pub(crate) groups_and_series: Mutex<Vec<GroupOrSeries>>,
    pub(crate) history: Mutex<History>,
    /// Writes that were acknowledged, by index and moment.
    acknowledged: Mutex<VecDeque<(u64, u64)>>,
    pub(crate) jobs: Mutex<Jobs>,
    /// The index at which the space was laid out.
    laid_out: AtomicU64,
    /// The last observed leader.
    leader: AtomicU64,
    /// Whether somebody has asked to turn passwords off. Until then no node may say that they are.
    pub(crate) passwords_were_off: AtomicBool,
    /// The data key of the last rotation that was acknowledged.
    pub(crate) rotated_data_key: Mutex<Option<String>>,
    /// Clients are to make no more requests of their own.
    pub(crate) closing: AtomicBool,
    /// Clients that have ended.
    pub(crate) left: Mutex<u64>,
    /// Nodes that were seen to serve, since the liveness of a quorum was asked for.
    pub(crate) proven: Mutex<BTreeSet<NodeId>>,
}

/// A group or a series that somebody was told of.
#[derive(Debug, Clone)]
pub(crate) struct GroupOrSeries {
    /// The user who may cancel it as a whole.
    pub(crate) owner: u64,
    /// Where in the API it is: `groups` or `series`.
    pub(crate) kind: &'static str,
    pub(crate) id: Id,
    /// Its bookings, each with its user.
    pub(crate) bookings: Vec<(u64, Id)>,
    /// The time for which a group was booked.
    pub(crate) group_slots: Option<Vec<u64>>,
}

/// The result of a request.
#[derive(Debug, Clone)]
pub(crate) enum Received {
    Answer(Arc<Response>),
    /// Nobody listens there.
    Refused,
    /// Nothing in time.
    Nothing,
}

/// The operator's pending jobs, and the operator's view of the cluster.
#[derive(Debug, Default)]
pub(crate) struct Jobs {
    pub(crate) waiting: VecDeque<Job>,
    pub(crate) working: Option<Job>,
    /// Every node that may be a voter, or may be becoming one.
    pub(crate) members: BTreeSet<NodeId>,
    /// The read-only members, from the first request to add them on.
    pub(crate) read_only: BTreeSet<NodeId>,
    /// The voters that a leader was last seen to have, with no change of them under way.
    pub(crate) voters: BTreeSet<NodeId>,
    /// The node that is being taken in, and the one that is being removed.
    pub(crate) joining: Option<NodeId>,
    pub(crate) leaving: Option<NodeId>,
    /// Nodes that were removed for certain.
    pub(crate) gone: BTreeSet<NodeId>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Job {
    /// Bootstrap the cluster, and lay the space out.
    Open,
    /// Have a client make bookings that will be old when the faults begin.
    BookThePast,
    AddWebhooks,
    Add(NodeId, Admission),
    /// Do what `auto_join` does on a machine that has lost its disk.
    Replace(Successor),
    /// Remove one for good.
    Remove(NodeId),
    Transfer,
    Snapshot(NodeId),
    /// Try to raise the format, and then a command that needs it.
    Upgrade,
}

/// How a node is added.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Admission {
    /// With a join token, and not by its id.
    pub(crate) by_token: bool,
    pub(crate) read_only: bool,
    /// The disk of its machine.
    pub(crate) storage: StorageId,
}

/// A machine that takes the place of a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Successor {
    pub(crate) old: NodeId,
    pub(crate) id: NodeId,
    pub(crate) http_of: NodeId,
    pub(crate) storage: StorageId,
}

impl Clients {
    pub(crate) fn new(shared: Arc<Shared>, net: Arc<Net>, plan: Plan) -> Self {
        Self {
            shared,
            plan,
            net,
            calls: Mutex::default(),
            nodes: Mutex::default(),
            desks: Mutex::default(),
            bookings: Mutex::default(),
            rules_desks: Mutex::default(),
            rules_bookings: Mutex::default(),
            rules_blocks: Mutex::default(),
            check_in_desks: Mutex::default(),
            check_in_bookings: Mutex::default(),
            check_in_zone: Mutex::default(),
            waits: Mutex::default(),
            reminded: Mutex::default(),
            groups_and_series: Mutex::default(),
            history: Mutex::default(),
            acknowledged: Mutex::default(),
            jobs: Mutex::default(),
            laid_out: AtomicU64::new(0),
            leader: AtomicU64::new(0),
            passwords_were_off: AtomicBool::new(false),
            rotated_data_key: Mutex::default(),
            closing: AtomicBool::new(false),
            left: Mutex::default(),
            proven: Mutex::default(),
        }
    }

    /// Asks a node, and waits so long.
    pub(crate) async fn ask(&self, node: NodeId, request: Request, patience_ms: u64) -> Received {
        let call = self.net.number();
        let (sender, told) = oneshot::channel();
        self.calls.lock().insert(call, sender);
        let request = Arc::new(request);
        self.net.send(CLIENTS, node, Payload::Request { call, request });
        let told = tokio::time::timeout(Duration::from_millis(patience_ms), told).await;
        self.calls.lock().remove(&call);
        match told {
            Ok(Ok(told)) => told,
            Ok(Err(_)) | Err(_) => Received::Nothing,
        }
    }

    /// Passes arriving responses to the waiting callers.
    async fn receive(self: Arc<Self>, mut arriving: UnboundedReceiver<Packet>) {
        while let Some(packet) = arriving.recv().await {
            let (call, told) = match packet.payload {
                Payload::Response { call, response } => {
                    self.look_at(packet.from, &response);
                    (call, Received::Answer(response))
                }
                Payload::Refused { call } => (call, Received::Refused),
                Payload::Call { .. }
                | Payload::Ask { .. }
                | Payload::Answer { .. }
                | Payload::Request { .. } => continue,
            };
            if let Some(waiting) = self.calls.lock().remove(&call) {
                // It may just have given up.
                let _ = waiting.send(told);
            }
        }
    }

    /// Fails the run on a response that must never occur.
    fn look_at(&self, node: NodeId, response: &Response) {
        if response.code() == "internal" {
            self.shared.fail("no panic", format!("node {node} answered with an internal error"));
        }
        if response.code() == "passwords_off" && !self.passwords_were_off.load(Ordering::Relaxed) {
            self.shared.fail("accounts", format!("node {node} says that passwords are off"));
        }
    }

    /// Records a client's request, and returns the record's number. The outcome is unknown until a
    /// response arrives, whatever happens to the client.
    pub(crate) fn record(&self, record: Record) -> usize {
        let records = &mut self.history.lock().records;
        records.push(record);
        records.len() - 1
    }

    /// Writes down what it was told.
    pub(crate) fn answer(&self, number: usize, answer: Answer) {
        self.history.lock().records[number].answer = Some(answer);
    }

    /// Notes that a write was acknowledged at an index.
    pub(crate) fn acknowledge(&self, index: u64) {
        let mut acknowledged = self.acknowledged.lock();
        let highest = acknowledged.back().map_or(0, |(highest, _)| *highest);
        if index > highest {
            acknowledged.push_back((index, self.shared.now_ms()));
        }
    }

    /// The highest index that was acknowledged up to then.
    pub(crate) fn acknowledged_by(&self, at_ms: u64) -> u64 {
        let acknowledged = self.acknowledged.lock();
        let by = acknowledged.iter().rev().find(|(_, when)| *when <= at_ms);
        by.map_or(0, |(index, _)| *index)
    }

    /// The index from which on there are desks.
    pub(crate) fn laid_out(&self) -> u64 {
        self.laid_out.load(Ordering::Relaxed)
    }

    /// The desks are there from this index on.
    pub(crate) fn lay_out(&self, [desks, ruled, check_in]: [Vec<Id>; 3], index: u64) {
        *self.check_in_desks.lock() = check_in;
        *self.rules_desks.lock() = ruled;
        *self.desks.lock() = desks;
        self.laid_out.store(index, Ordering::Relaxed);
    }

    /// Returns the last observed leader, or 0 if there was none.
    pub(crate) fn leader(&self) -> NodeId {
        self.leader.load(Ordering::Relaxed)
    }

    pub(crate) fn note_leader(&self, leader: Option<NodeId>) {
        self.leader.store(leader.unwrap_or(0), Ordering::Relaxed);
    }

    pub(crate) fn is_closing(&self) -> bool {
        self.closing.load(Ordering::Relaxed)
    }

    pub(crate) fn count(&self, event: Event) {
        self.shared.count(event);
    }
}

/// The runtime of all clients.
pub(crate) struct ClientRuntime {
    runtime: Runtime,
    began: tokio::time::Instant,
    run_us: u64,
    shared: Arc<Shared>,
}

impl ClientRuntime {
    /// A crowd that receives what is sent to it, and does nothing else yet.
    pub(crate) fn new(clients: &Arc<Clients>, net: &Net, seed: u64) -> Self {
        let runtime = crate::machine::runtime_builder(seed)
            .build()
            .expect("a runtime without I/O needs nothing of the system");
        let began = {
            let _entered = runtime.enter();
            tokio::time::Instant::now()
        };
        runtime.spawn(Arc::clone(clients).receive(net.listen(CLIENTS)));
        Self { runtime, began, run_us: 0, shared: Arc::clone(&clients.shared) }
    }

    pub(crate) fn spawn(&self, life: impl Future<Output = ()> + Send + 'static) -> JoinHandle<()> {
        self.runtime.spawn(life)
    }

    /// Lets everybody go on for so long.
    pub(crate) fn step(&mut self, tick_us: u64) {
        self.run_us += tick_us;
        let until = self.began + Duration::from_micros(self.run_us);
        let stepped = catch_unwind(AssertUnwindSafe(|| {
            self.runtime.block_on(async { tokio::time::sleep_until(until).await });
        }));
        if stepped.is_err() {
            let panic = crate::panics::last();
            self.shared.fail("no panic", format!("a client panicked: {panic}"));
        }
    }
}
