//! A machine: a disk, a wall clock, and at most one process, a whole node on its own runtime.
//!
//! A process runs only while it is stepped. Not stepping it pauses it, as SIGSTOP does: when it
//! goes on, its monotonic clock has leapt, all its timers are due at once, and messages that
//! arrived meanwhile wait in its sockets. Dropping its runtime kills it. Its clock may run faster
//! or slower than others'.

mod blocking;
mod configurator;
mod control;
pub(crate) mod routes;
mod transport;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::AtomicU64;
use std::time::Duration;

use axum::Router;
use bytes::Bytes;
use mesto::node::{BookingApp, ClusterReplica};
use mesto_booking::values::format::OLDEST;
use mesto_raft::{
    Address, App, Blocking, ClusterKey, ControlError, Node, NodeId, NodeParts, Receive, Stamp,
    StorageId, TransportError, Tuning, random_u128,
};
use mesto_service::shared::{Control, Limits, Replica, SeededEntropy};
use mesto_service::tasks::mail::mailer::Mailer;
use mesto_service::tasks::webhooks::dispatcher::Dispatcher;
use mesto_service::use_cases::{PasswordCost, StatedOrigin};
use mesto_service::{Service, ServiceParts};
use mesto_storage::{LogOptions, MemoryDisk, PowerLoss, StateOptions, Transaction};
use parking_lot::Mutex;
use prometheus_client::registry::Registry;
use tokio::runtime::{Builder, Runtime};
use tokio::sync::mpsc::UnboundedReceiver;
use tokio::sync::watch;

use self::blocking::Gate;
use self::configurator::SimConfigurator;
use self::control::SimControl;
use self::transport::{Calls, SimTransport};
use crate::applied::{AppliedLog, RecordingApp};
use crate::bugs::Bug;
use crate::clock::WallClock;
use crate::coverage::Event;
use crate::disk::DiskFaults;
use crate::http;
use crate::net::{Host, Net, Packet, Payload, name};
use crate::plan::TuningPlan;
use crate::rng::Rng;
use crate::shared::{Shared, note};

pub(crate) const OPERATOR: &str = "operator-token-of-the-simulation";
pub(crate) const CLUSTER_SECRET: &[u8] = b"the secret of the simulation";

/// The state shared by all machines of a run.
#[derive(Clone)]
pub(crate) struct Site {
    pub(crate) shared: Arc<Shared>,
    pub(crate) net: Arc<Net>,
    pub(crate) applied_log: Arc<AppliedLog>,
    pub(crate) seed: u64,
    pub(crate) tuning: TuningPlan,
    pub(crate) initial_nodes: u64,
    pub(crate) auto_join: bool,
    pub(crate) bug: Option<Bug>,
}

/// Which binary a machine has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Build {
    /// One that runs the oldest format only. Its consensus is today's; `scripts/verify upgrade` has
    /// the released binary.
    Old,
    New,
}

/// The application of [`Build::Old`], which decides by its one format whatever it is given.
struct OldApp;

impl App for OldApp {
    fn formats(&self) -> RangeInclusive<u32> {
        OLDEST..=OLDEST
    }

    fn apply(&self, transaction: &mut Transaction, stamp: Stamp, command: &[u8]) -> Vec<u8> {
        BookingApp.apply(transaction, Stamp { format: OLDEST, ..stamp }, command)
    }
}

/// Whose a machine is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    Member,
    /// A copy of a member's machine, at this other place on the network.
    Clone(Host),
    /// A new machine at a member's address, with a secret and an empty cluster of its own.
    Stranger,
}

pub(crate) struct Machine {
    pub(crate) id: NodeId,
    /// The machine whose HTTP address it has: itself, or one that it replaces. Nothing dials that
    /// address.
    pub(crate) http_of: NodeId,
    pub(crate) role: Role,
    pub(crate) build: Build,
    pub(crate) disk: MemoryDisk,
    pub(crate) disk_faults: DiskFaults,
    /// How much longer each sync of the log takes.
    pub(crate) sync_delay_ms: Arc<AtomicU64>,
    pub(crate) clock: WallClock,
    /// How much faster its monotonic clock runs, in millionths; negative for slower.
    pub(crate) drift_ppm: i64,
    pub(crate) storage: StorageId,
    pub(crate) process: Option<Process>,
    pub(crate) paused: bool,
    site: Site,
    incarnations: u64,
}

/// A running node.
pub(crate) struct Process {
    runtime: Runtime,
    gate: Arc<Gate>,
    slot: Arc<Mutex<Slot>>,
    began: tokio::time::Instant,
    /// How far its own time has got.
    run_us: u64,
    /// For how long it has not been stepped.
    missed_us: u64,
}

/// How far a process has got.
#[derive(Default)]
struct Slot {
    running: Option<Running>,
    ended: Option<End>,
}

/// The handles that a running process gives the simulation.
#[derive(Clone)]
pub(crate) struct Running {
    pub(crate) node: Node,
    router: Router,
    /// The mailer and the webhook dispatcher go on for as long as this is there.
    _mail: watch::Sender<bool>,
}

/// Why a process is of no use any more.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum End {
    NotStarted(String),
    /// Consensus ended.
    Stopped(String),
}

/// Where a node serves.
pub(crate) fn place(id: NodeId) -> Address {
    Address { peer: format!("{}:1", name(id)), http: format!("{}:2", name(id)) }
}

/// The addresses of a machine that takes another's place. The network names machines by their ids,
/// so only the HTTP address is shared.
pub(crate) fn shared_place(id: NodeId, http_of: NodeId) -> Address {
    Address { http: place(http_of).http, ..place(id) }
}

impl Machine {
    pub(crate) fn new(site: &Site, id: NodeId) -> Self {
        Self {
            id,
            http_of: id,
            role: Role::Member,
            build: Build::New,
            disk: MemoryDisk::new(),
            disk_faults: DiskFaults::default(),
            sync_delay_ms: Arc::default(),
            clock: WallClock::new(Arc::clone(&site.shared)),
            drift_ppm: 0,
            storage: StorageId(random_u128()),
            process: None,
            paused: false,
            site: site.clone(),
            incarnations: 0,
        }
    }

    fn host(&self) -> Host {
        match self.role {
            Role::Clone(host) => host,
            Role::Member | Role::Stranger => self.id,
        }
    }

    /// A new disk in the place of the old one, which is gone.
    pub(crate) fn replace_disk(&mut self) {
        self.disk = MemoryDisk::new();
        self.disk_faults = DiskFaults::default();
        self.storage = StorageId(random_u128());
    }

    pub(crate) fn start(&mut self) {
        assert!(self.process.is_none(), "one process at a time");
        self.incarnations += 1;
        let seed =
            Rng::new(self.site.seed, &format!("process {} {}", self.id, self.incarnations)).next();
        self.site.net.power_on(self.host());
        note!(
            self.site.shared,
            "node {} ({:?}) starts, the {}. time",
            self.id,
            self.role,
            self.incarnations
        );
        if let Some(bug) = self.site.bug {
            bug.prepare(&self.disk);
        }
        let mut builder = runtime_builder(seed);
        let gate = Gate::install(&mut builder);
        let runtime = builder.build().expect("a runtime without I/O needs nothing of the system");
        let slot = Arc::new(Mutex::new(Slot::default()));
        let arriving = self.site.net.listen(self.host());
        let life = ProcessContext {
            site: self.site.clone(),
            id: self.id,
            host: self.host(),
            role: self.role,
            seed,
            clock: self.clock.clone(),
            slot: Arc::clone(&slot),
            calls: Arc::default(),
        };
        let parts = self.parts(&life);
        let began = {
            let _entered = runtime.enter();
            tokio::time::Instant::now()
        };
        runtime.spawn(life.run(parts, arriving));
        self.paused = false;
        self.process = Some(Process { runtime, gate, slot, began, run_us: 0, missed_us: 0 });
    }

    fn parts(&self, life: &ProcessContext) -> NodeParts {
        let Site { tuning, bug, applied_log, .. } = &self.site;
        let engine = self.disk_faults.wrap(self.disk.engine());
        let app: Arc<dyn App> = match self.build {
            Build::Old => Arc::new(OldApp),
            Build::New => Arc::new(BookingApp),
        };
        let parts = NodeParts {
            id: self.id,
            storage_id: self.storage,
            engine: match bug {
                Some(bug) => bug.engine(engine),
                None => engine,
            },
            snapshots: self.disk.snapshots(),
            blocking: Blocking::Inline,
            log_options: LogOptions {
                cache_bytes: tuning.log_cache_bytes,
                planted_bug_answer_before_flush: *bug == Some(Bug::AnsweredBeforeFlush),
                ..LogOptions::default()
            },
            state_options: StateOptions {
                cache_bytes: tuning.state_cache_bytes,
                max_memtable_bytes: tuning.max_memtable_bytes,
                step_entries: tuning.step_entries,
                mark: Some(mesto_booking::mark),
                planted_bug_snapshot_without: bug.and_then(Bug::left_out),
                ..StateOptions::default()
            },
            transport: Arc::new(SimTransport {
                from: self.host(),
                net: Arc::clone(&self.site.net),
                calls: Arc::clone(&life.calls),
                shared: Arc::clone(&self.site.shared),
                bug: *bug,
            }),
            key: ClusterKey::from_secret(CLUSTER_SECRET),
            configured: (1..=self.site.initial_nodes)
                .map(|id| (id, place(id)))
                .chain([(self.id, shared_place(self.id, self.http_of))])
                .collect(),
            clock: Arc::new(self.clock.clone()),
            app: Arc::new(RecordingApp {
                app: match bug {
                    Some(bug) => bug.app(app, self.id, self.clock.clone()),
                    None => app,
                },
                node: self.host(),
                applied_log: Arc::clone(applied_log),
            }),
            tuning: Tuning {
                snapshot_every_entries: tuning.snapshot_every_entries,
                keep_log_entries: tuning.keep_log_entries,
                max_append_entries: tuning.max_append_entries,
                max_append_bytes: tuning.max_append_bytes,
                snapshot_timeout_ms: 5_000,
                max_clock_skew_ms: match bug {
                    Some(Bug::ClockUnchecked) => u64::MAX,
                    _ => tuning.max_clock_skew_ms,
                },
                simulated_sync_ms: tuning.sync_ms,
                simulated_sync_delay_ms: Arc::clone(&self.sync_delay_ms),
                ..Tuning::default()
            },
        };
        if self.role != Role::Stranger {
            return parts;
        }
        NodeParts {
            key: ClusterKey::from_secret(b"the secret of a stranger"),
            configured: BTreeMap::from([(self.id, place(self.id))]),
            app: Arc::new(BookingApp),
            ..parts
        }
    }

    /// Kills the process. Its writes are kept.
    pub(crate) fn kill(&mut self) {
        if self.end(true) {
            self.disk.process_crash();
        }
    }

    /// Cuts the power. Of what was not flushed, some is lost.
    pub(crate) fn cut_power(&mut self, seed: u64) {
        self.end(false);
        let PowerLoss { log, state } = self.disk.power_cut(seed);
        let shared = &self.site.shared;
        for (what, loss) in [("the log", log), ("the state", state)] {
            note!(
                shared,
                "node {} lost {} of {} unflushed writes to {what}",
                self.id,
                loss.lost,
                loss.unflushed
            );
        }
        // A purge's removals are not flushed at once either, but only lost records matter.
        if log.lost_entries > 0 {
            shared.count(Event::LogTailLost);
            if log.is_torn() {
                shared.count(Event::LogTailTorn);
            }
        }
        if state.lost > 0 {
            shared.count(Event::StateTailLost);
        }
        if state.is_torn() {
            shared.count(Event::StateTailTorn);
        }
    }

    fn end(&mut self, powered: bool) -> bool {
        self.site.net.close(self.host(), powered);
        self.paused = false;
        let Some(process) = self.process.take() else {
            return false;
        };
        let Process { runtime, slot, .. } = process;
        // Its tasks end here and now, and with them every handle of its disk.
        drop(runtime);
        drop(slot);
        true
    }

    /// Lets the process run for so long, unless it is paused.
    pub(crate) fn step(&mut self, tick_us: u64) {
        let drift = i64::try_from(tick_us).unwrap_or(0) * self.drift_ppm / 1_000_000;
        let own_us = tick_us.saturating_add_signed(drift);
        let Some(process) = &mut self.process else {
            return;
        };
        if self.paused {
            process.missed_us += own_us;
            return;
        }
        if let Some(panic) = process.step(own_us) {
            self.site.shared.fail("no panic", format!("node {} panicked: {panic}", self.id));
        }
    }

    /// Returns the process's handles, if it is running and has finished starting.
    pub(crate) fn running(&self) -> Option<Running> {
        let process = self.process.as_ref()?;
        process.slot.lock().running.clone()
    }

    /// Why the process is of no use any more, if it is not.
    pub(crate) fn ended(&self) -> Option<End> {
        let process = self.process.as_ref()?;
        process.slot.lock().ended.clone()
    }

    /// Whether a process is there and its node serves.
    pub(crate) fn is_up(&self) -> bool {
        !self.paused && self.running().is_some() && self.ended().is_none()
    }
}

impl Process {
    fn step(&mut self, own_us: u64) -> Option<String> {
        let missed = Duration::from_micros(std::mem::take(&mut self.missed_us));
        self.run_us += own_us + u64::try_from(missed.as_micros()).unwrap_or(0);
        let until = self.began + Duration::from_micros(self.run_us);
        let stepped = catch_unwind(AssertUnwindSafe(|| {
            self.runtime.block_on(async {
                if !missed.is_zero() {
                    tokio::time::advance(missed).await;
                }
                tokio::time::sleep_until(until).await;
            });
        }));
        self.gate.run_waiting_work(self.runtime.handle());
        stepped.err().map(|_| crate::panics::last())
    }
}

/// Builds a runtime whose time is simulated and whose randomness is seeded.
pub(crate) fn runtime_builder(seed: u64) -> Builder {
    let mut builder = Builder::new_current_thread();
    builder.enable_time().start_paused(true);
    seed_runtime(&mut builder, seed);
    builder
}

#[cfg(tokio_unstable)]
fn seed_runtime(builder: &mut Builder, seed: u64) {
    use tokio::runtime::{RngSeed, UnhandledPanic};

    builder.rng_seed(RngSeed::from_bytes(&seed.to_be_bytes()));
    builder.unhandled_panic(UnhandledPanic::ShutdownRuntime);
}

#[cfg(not(tokio_unstable))]
fn seed_runtime(_: &mut Builder, _: u64) {
    unreachable!("`main` starts no run without tokio_unstable");
}

/// One life of a process.
struct ProcessContext {
    site: Site,
    id: NodeId,
    host: Host,
    role: Role,
    seed: u64,
    clock: WallClock,
    slot: Arc<Mutex<Slot>>,
    calls: Calls,
}

impl ProcessContext {
    async fn run(self, parts: NodeParts, mut arriving: UnboundedReceiver<Packet>) {
        let node = match Node::start(parts).await {
            Ok(node) => node,
            Err(error) => {
                note!(self.site.shared, "node {} does not start: {error}", self.id);
                self.slot.lock().ended = Some(End::NotStarted(error.to_string()));
                return;
            }
        };
        let receiver = node.receiver();
        let running = self.serve(node.clone());
        self.slot.lock().running = Some(running.clone());
        let starting = node.clone();
        let id = self.id;
        let role = self.role;
        let bootstraps = self.site.auto_join && (id, role) == (1, Role::Member);
        let listed: BTreeMap<_, _> =
            (1..=self.site.initial_nodes).map(|id| (id, place(id))).collect();
        tokio::spawn(async move {
            starting.check_health().await;
            // It tries at every start, also on a wiped disk.
            while bootstraps && let Err(error) = starting.initialize(listed.clone()).await {
                if error == ControlError::AlreadyInitialized && starting.status().cluster.is_some()
                {
                    break;
                }
                tokio::time::sleep(Duration::from_millis(500)).await;
            }
            if role == Role::Stranger {
                // It is refused if a member has called.
                let _ = starting.initialize(BTreeMap::from([(id, place(id))])).await;
            }
        });
        let failed = async move {
            let why = node.failed().await;
            node.announce_exit(&why, true).await;
            why
        };
        tokio::pin!(failed);
        loop {
            tokio::select! {
                biased;
                packet = arriving.recv() => match packet {
                    Some(packet) => self.take(packet, &receiver, &running.router),
                    None => return,
                },
                why = &mut failed => break self.slot.lock().ended = Some(End::Stopped(why)),
            }
        }
        note!(self.site.shared, "node {} stopped: {:?}", self.id, self.slot.lock().ended);
        // The process ends, so nobody listens any more.
        self.site.net.close(self.host, true);
    }

    fn serve(&self, node: Node) -> Running {
        let initial_nodes = (1..=self.site.initial_nodes).map(|id| (id, place(id))).collect();
        let cluster = Arc::new(ClusterReplica::new(node.clone(), initial_nodes));
        let replica: Arc<dyn Replica> = match self.site.bug {
            Some(bug) => bug.replica(Arc::clone(&cluster) as _),
            None => Arc::clone(&cluster) as _,
        };
        let service = Service::new(ServiceParts {
            replica: Arc::clone(&replica),
            clock: Arc::new(self.clock.clone()),
            entropy: Arc::new(SeededEntropy::new(self.seed)),
            limits: Limits {
                // The number of cores must not matter.
                password_hashes: 2,
                write_ms: self.site.tuning.write_ms,
                read_ms: self.site.tuning.read_ms,
                failed_sign_ins_per_account: 1_000,
                failed_sign_ins_per_address: 100_000,
                emails_per_account: 1_000,
                emails_per_address: 100_000,
                emails_unverified: 100_000,
                ..Limits::default()
            },
            password_cost: PasswordCost::LEAST,
            operator_token: Some(OPERATOR.to_owned()),
            data_keys: Arc::clone(&self.site.shared.data_keys),
            mail_queue: Arc::clone(&self.site.shared.mail_queue),
            callable_networks: Vec::new(),
        });
        let origin = StatedOrigin {
            sender: "mesto@example.com".to_owned(),
            public_url: "https://mesto.example".to_owned(),
        };
        service.set_configurator(Arc::new(SimConfigurator { replica, origin: origin.clone() }));
        let control: Arc<dyn Control> =
            Arc::new(SimControl { cluster, shared: Arc::clone(&self.site.shared) });
        let (stop_mail, mail_stopped) = watch::channel(false);
        let mailer = Mailer {
            service: Arc::clone(&service),
            transport: Arc::clone(&self.site.shared.mail_server) as _,
            token_transport: Arc::clone(&self.site.shared.mail_server) as _,
            origin,
            emails_per_second: 1_000,
        };
        let dispatcher = Dispatcher {
            service: Arc::clone(&service),
            client: Arc::clone(&self.site.shared.receiver) as _,
        };
        // All machines share the queue of emails, which is the members' alone. The tasks end with
        // the process.
        if self.role == Role::Member {
            tokio::spawn(Arc::clone(&service).run_timers());
            tokio::spawn(configurator::publish_report(node.clone(), Arc::clone(&service)));
            tokio::spawn(dispatcher.run(mail_stopped.clone()));
            tokio::spawn(mailer.run(mail_stopped));
        }
        let router = mesto_api::router(
            Arc::clone(&service),
            Some(control),
            Registry::default(),
            mesto_api::ServerSettings::default(),
            mesto_pages::Site::default(),
        )
        .merge(routes::router(service, &node));
        Running { node, router, _mail: stop_mail }
    }

    fn take(&self, packet: Packet, receiver: &Arc<dyn Receive>, router: &Router) {
        let Packet { from, payload, .. } = packet;
        let us = self.host;
        let net = Arc::clone(&self.site.net);
        match payload {
            Payload::Call { call, frame, .. } => {
                let receiver = Arc::clone(receiver);
                tokio::spawn(async move {
                    let frame = receiver.receive(frame).await;
                    net.send(us, from, Payload::Answer { call, frame });
                });
            }
            Payload::Ask { call, question } => {
                let frame = receiver.announce(&question);
                net.send(us, from, Payload::Answer { call, frame });
            }
            // The clients' history is that of one cluster.
            Payload::Request { call, .. } if self.role == Role::Stranger => {
                net.send(us, from, Payload::Refused { call });
            }
            Payload::Request { call, request } => {
                let router = router.clone();
                let request = match self.site.bug {
                    Some(bug) => bug.request(request),
                    None => request,
                };
                tokio::spawn(async move {
                    let response = Arc::new(http::answer(router, request).await);
                    net.send(us, from, Payload::Response { call, response });
                });
            }
            Payload::Answer { call, frame } => {
                let lost = || TransportError::Lost(name(from));
                self.settle(call, frame.ok_or_else(lost));
            }
            Payload::Refused { call } => {
                self.settle(call, Err(TransportError::Unreachable(name(from))));
            }
            Payload::Response { .. } => {}
        }
    }

    fn settle(&self, call: u64, answer: Result<Bytes, TransportError>) {
        if let Some(waiting) = self.calls.lock().remove(&call) {
            // The caller may have stopped waiting.
            let _ = waiting.send(answer);
        }
    }
}
