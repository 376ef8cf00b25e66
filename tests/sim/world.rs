//! One run of one seed: setup, faults and final checks.
//!
//! ```text
//!   every tick:   network (turmoil) ─► each machine's process, in random order ─► clients ─► faults ─► invariants
//!
//!   open          the cluster is bootstrapped, the space is laid out; in some runs it is booked, and weeks pass
//!   faults        clients work, things go wrong
//!   liveness      a quorum is healed, everything else stays broken for good: it must elect, serve and converge
//!   healing       the rest is healed: all must converge; clients read everything again
//!   final checks  states, history, bookings
//! ```

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, UNIX_EPOCH};

use mesto_raft::NodeId;

use crate::applied::AppliedLog;
use crate::audit;
use crate::bugs::Bug;
use crate::clients::Client;
use crate::clients::retention::PAST_MS;
use crate::clients::state::{ClientRuntime, Clients, Job};
use crate::coverage::{Coverage, Event};
use crate::faults::FaultInjector;
use crate::invariants::Invariants;
use crate::machine::{Build, Machine, Site};
use crate::net::{CLIENTS, Net};
use crate::operator::Operator;
use crate::plan::{Fault, Plan};
use crate::rng::Rng;
use crate::shared::{Failure, Shared, note};
use crate::trace::{Trace, TraceId};

/// How often everything is looked at, in ticks.
const INVARIANT_TICKS: u64 = 10;
/// How often all bookings of one node are looked at, in ticks.
const AUDIT_TICKS: u64 = 1_500;
/// How long each step of the opening may take, in milliseconds: messages are lost meanwhile, and
/// each loss costs its operator the whole of a time-out.
const OPEN_MS: u64 = 120_000;

/// How long clients may take to end what they have begun, in milliseconds: some wait for answers
/// that were lost, and then try again.
const CLOSING_MS: u64 = 120_000;
/// How long it may take to ask everything once more, in milliseconds.
const FINAL_READS_MS: u64 = 60_000;

pub(crate) struct World {
    pub(crate) sim: turmoil::Sim<'static>,
    pub(crate) shared: Arc<Shared>,
    pub(crate) net: Arc<Net>,
    pub(crate) plan: Plan,
    pub(crate) site: Site,
    pub(crate) machines: BTreeMap<NodeId, Machine>,
    pub(crate) clients: Arc<Clients>,
    pub(crate) client_runtime: ClientRuntime,
    pub(crate) invariants: Invariants,
    pub(crate) injector: FaultInjector,
    order: Rng,
    ticks: u64,
    client_count: u64,
}

#[derive(Debug, Clone)]
pub(crate) struct Report {
    pub(crate) seed: u64,
    pub(crate) trace: TraceId,
    pub(crate) coverage: Coverage,
    pub(crate) failure: Option<Failure>,
    pub(crate) tail: String,
    pub(crate) requests: usize,
    pub(crate) entries: u64,
    pub(crate) simulated_ms: u64,
}

pub(crate) fn run(plan: Plan, bug: Option<Bug>, trace: Option<&Path>) -> std::io::Result<Report> {
    crate::panics::keep_on_this_thread();
    let trace = Trace::new(trace)?;
    let shared = Arc::new(Shared::new(trace));
    let logs = Arc::clone(&shared);
    let live = move || {
        let mut world = World::new(plan, bug, &shared);
        world.run();
        world.report()
    };
    if !logs.trace.lock().is_written() {
        return Ok(live());
    }
    let subscriber = tracing_subscriber::fmt()
        .with_max_level(tracing::Level::DEBUG)
        .with_ansi(false)
        .without_time()
        .with_writer(move || Aside(Arc::clone(&logs)))
        .finish();
    Ok(tracing::subscriber::with_default(subscriber, live))
}

/// Writes the nodes' log output to the trace file, without making it part of the trace.
struct Aside(Arc<Shared>);

impl std::io::Write for Aside {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        // A line that is logged while the trace itself is being written has nowhere to go.
        if let Some(mut trace) = self.0.trace.try_lock() {
            trace.aside(bytes);
        }
        Ok(bytes.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

impl World {
    fn new(plan: Plan, bug: Option<Bug>, shared: &Arc<Shared>) -> Self {
        let seed = plan.seed;
        mesto_raft::seed_this_thread(Rng::new(seed, "consensus").next());
        let (least_ms, most_ms) = plan.network.latency_ms;
        let mut sim = turmoil::Builder::new()
            .rng_seed(Rng::new(seed, "links").next())
            .epoch(UNIX_EPOCH)
            .tick_duration(Duration::from_micros(plan.tick_us))
            .simulation_duration(Duration::from_secs(3_600))
            .min_message_latency(Duration::from_millis(least_ms))
            .max_message_latency(Duration::from_millis(most_ms))
            .udp_capacity(1 << 16)
            .build();
        if plan.has_data_key {
            shared.data_keys.add("the first data key");
        }
        let net = Arc::new(Net::new(Arc::clone(shared), seed, plan.network));
        let site = Site {
            shared: Arc::clone(shared),
            net: Arc::clone(&net),
            applied_log: Arc::new(AppliedLog::new(Arc::clone(shared))),
            seed,
            tuning: plan.tuning,
            initial_nodes: plan.initial_nodes,
            auto_join: plan.auto_join,
            bug,
        };
        net.plug(&mut sim, CLIENTS);
        let clients = Arc::new(Clients::new(Arc::clone(shared), Arc::clone(&net), plan.clone()));
        let client_runtime = ClientRuntime::new(&clients, &net, Rng::new(seed, "crowd").next());
        note!(shared, "seed {seed}: {}", plan.text());
        let mut world = Self {
            sim,
            shared: Arc::clone(shared),
            net,
            machines: BTreeMap::new(),
            clients,
            client_runtime,
            invariants: Invariants::new(Arc::clone(shared)),
            injector: FaultInjector::new(&plan),
            order: Rng::new(seed, "order"),
            ticks: 0,
            client_count: 0,
            site,
            plan,
        };
        for id in 1..=world.plan.initial_nodes {
            world.build(id);
            world.clients.nodes.lock().push(id);
            world.clients.jobs.lock().members.insert(id);
        }
        world
    }

    /// Puts up a machine and starts a node on it.
    pub(crate) fn build(&mut self, id: NodeId) {
        self.build_at(id, id);
    }

    /// Builds a machine that has the HTTP address of the machine `http_of`.
    pub(crate) fn build_at(&mut self, id: NodeId, http_of: NodeId) {
        self.net.plug(&mut self.sim, id);
        let mut machine = Machine::new(&self.site, id);
        machine.http_of = http_of;
        self.injector.set_clock(&self.plan, &mut machine, &self.shared);
        if self.plan.has(Fault::Upgrade) && id <= self.plan.initial_nodes {
            machine.build = Build::Old;
        }
        machine.start();
        self.machines.insert(id, machine);
    }

    fn run(&mut self) {
        self.open();
        if let Some(cell) = self.plan.cell {
            return self.run_cell(cell);
        }
        if self.plan.is_drawn {
            return self.run_drawn();
        }

        self.client_runtime.spawn(Client::new(&self.clients, 1).tour());
        for number in 2..=self.plan.load.clients {
            let client = Client::new(&self.clients, number);
            self.client_runtime.spawn(client.run());
        }
        self.client_count = self.plan.load.clients;
        if self.plan.is_tour && !self.run_until(CLOSING_MS, |world| *world.clients.left.lock() == 1)
        {
            self.shared.fail("liveness", format!("the tour did not end within {CLOSING_MS} ms"));
        }
        let end_ms = self.shared.now_ms() + self.plan.fault_phase_ms;
        while self.shared.now_ms() < end_ms && self.goes_on() {
            self.inject_faults();
            self.tick();
        }
        note!(self.shared, "the fault phase is over");
        let fast_elections = self.shared.coverage.lock().of(Event::FastElection);
        if self.plan.enabled == [Fault::Refusals] && fast_elections > 0 {
            let why = "the refused connections of one peer have unseated a leader".to_owned();
            self.shared.fail("a healthy leader stays", why);
        }
        self.prove_liveness();
        self.heal_and_converge();
        self.judge();
        self.recover_from_one_disk();
    }

    fn open(&mut self) {
        self.client_runtime.spawn(Operator::new(&self.clients).run());
        let past_ms = if self.plan.has_past { PAST_MS.cast_signed() } else { 0 };
        self.jump_all_clocks(-past_ms);
        self.await_job(Job::Open);
        if self.plan.has_past {
            self.await_job(Job::BookThePast);
        }
        self.jump_all_clocks(past_ms);
        // Only now: a webhook whose delivery had been failing for weeks would be switched off.
        self.await_job(Job::AddWebhooks);
    }

    fn await_job(&mut self, job: Job) {
        self.clients.jobs.lock().waiting.push_back(job);
        let is_done = |world: &Self| {
            let jobs = world.clients.jobs.lock();
            jobs.waiting.is_empty() && jobs.working.is_none()
        };
        if !self.run_until(OPEN_MS, is_done) {
            self.shared.fail("liveness", format!("{job:?} was not done within {OPEN_MS} ms"));
        }
    }

    pub(crate) fn jump_all_clocks(&self, by_ms: i64) {
        for machine in self.machines.values() {
            machine.clock.jump(by_ms);
        }
    }

    /// Whether no check has failed yet.
    pub(crate) fn goes_on(&self) -> bool {
        self.shared.failure().is_none()
    }

    pub(crate) fn tick(&mut self) {
        self.ticks += 1;
        self.shared.set_now_us(self.ticks * self.plan.tick_us);
        if let Err(error) = self.sim.step() {
            self.shared.fail("no panic", format!("the network failed: {error}"));
        }
        let mut ids: Vec<_> = self.machines.keys().copied().collect();
        self.order.shuffle(&mut ids);
        for id in ids {
            if let Some(machine) = self.machines.get_mut(&id) {
                machine.step(self.plan.tick_us);
            }
        }
        self.step_outsiders(self.plan.tick_us);
        self.client_runtime.step(self.plan.tick_us);
        self.check_exits();
        self.do_what_is_due();
        if self.ticks.is_multiple_of(INVARIANT_TICKS) {
            self.invariants.look(&self.machines);
            self.check_time();
            self.check_read_only();
            self.check_outsiders();
            let leader = self.leader();
            self.clients.note_leader(leader);
            self.note_voters(leader);
        }
        if self.ticks.is_multiple_of(AUDIT_TICKS) {
            self.audit_one();
        }
    }

    /// Looks at all bookings of one node, another one each time.
    fn audit_one(&self) {
        let up: Vec<_> = self.machines.iter().filter(|(_, machine)| machine.is_up()).collect();
        let turn = usize::try_from(self.ticks / AUDIT_TICKS).unwrap_or(0);
        if let Some((id, machine)) = up.get(turn % up.len().max(1))
            && let Some(running) = machine.running()
        {
            audit::look_at(self, **id, &running);
        }
    }

    /// Lets time pass until something holds, or too much of it has passed.
    pub(crate) fn run_until(&mut self, most_ms: u64, holds: impl Fn(&Self) -> bool) -> bool {
        let end_ms = self.shared.now_ms() + most_ms;
        while self.goes_on() {
            if holds(self) {
                return true;
            }
            if self.shared.now_ms() >= end_ms {
                return false;
            }
            self.tick();
        }
        // Another check has failed, which is what counts.
        true
    }

    /// Ends the fault phase and all its effects: heals or replaces damaged nodes, waits until all
    /// converge, and has clients read everything again.
    fn heal_and_converge(&mut self) {
        self.heal_everything();
        self.clients.closing.store(true, Ordering::Relaxed);
        let clients = self.client_count;
        if !self.run_until(CLOSING_MS, |world| *world.clients.left.lock() == clients) {
            self.shared.fail(
                "liveness",
                format!("of {clients} clients some do not end within {CLOSING_MS} ms of healing"),
            );
        }
        self.expect_convergence("after everything was healed", 30_000);
        let client = Client::new(&self.clients, 0);
        let reads = self.client_runtime.spawn(client.final_reads());
        if !self.run_until(FINAL_READS_MS, |_| reads.is_finished()) {
            self.shared.fail(
                "liveness",
                format!("a client did not get all answers within {FINAL_READS_MS} ms of healing"),
            );
        }
        self.expect_timeliness();
        self.expect_mail();
        self.expect_webhooks();
        self.expect_convergence("at the end", 30_000);
    }

    fn report(self) -> Report {
        let requests = self.clients.history.lock().records.len();
        let coverage = self.shared.coverage.lock().clone();
        let mut trace = self.shared.trace.lock();
        trace.flush();
        Report {
            seed: self.plan.seed,
            trace: trace.id(),
            coverage,
            failure: self.shared.failure(),
            tail: trace.tail(),
            requests,
            entries: self.site.applied_log.last(),
            simulated_ms: self.shared.now_ms(),
        }
    }
}
