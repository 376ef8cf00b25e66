//! The fault injector: it schedules faults and heals them.
//!
//! A fault injector draws events by the plan: an interval, a fault, its victims, how long it lasts.
//! The one rule that it keeps is that a quorum's data is never destroyed for good: disks are
//! damaged, wiped or replaced only while the healthy voters are a majority of every membership that
//! may be in force. Everything else may happen to everyone at once.

mod builds;
mod disks;
mod lasting;
mod links;
mod members;
mod outsiders;
mod processes;
mod wrong_clocks;

use std::collections::{BTreeMap, BTreeSet};

use mesto_raft::NodeId;
use mesto_storage::MemoryDisk;

use crate::clients::state::Job;
use crate::coverage::Event;
use crate::machine::{Build, Machine};
use crate::net::{CLIENTS, Host, name};
use crate::plan::{Fault, Plan};
use crate::rng::Rng;
use crate::shared::Shared;
use crate::world::World;

/// How many nodes beside the initial nodes a run may have.
const MORE_NODES: u64 = 4;
/// The most that all jumps of the clocks forward may come to, in milliseconds: the slots that
/// clients fight for must not start meanwhile.
const JUMPS_MS: u64 = 40 * 3_600_000;

/// A scheduled action.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Later {
    /// Heal these links.
    Repair(Vec<(Host, Host)>),
    /// Accept connections on these links again.
    Accept(Vec<(Host, Host)>),
    /// Deliver what was held on this link.
    Release(Host, Host),
    /// Make this link as fast as the others again.
    SpeedUp(Host, Host),
    Start(NodeId),
    /// Cut the node's power once this many entries are unflushed, or once this many milliseconds
    /// have passed.
    Cut(NodeId, u64, u64),
    Resume(NodeId),
    /// Make room on the disk, and start the process again.
    FreeDisk(NodeId),
    /// Replace a node whose disk is lost.
    Replace(NodeId),
    /// Bring the peers close to each other again.
    Approach,
    SetClockRight,
    /// Take the next step of the upgrade.
    Upgrade,
    /// Stop the node whose disk was copied.
    StopCopied(NodeId),
    /// Put the copy in the place of its node's disk, and start the node.
    PutBack,
    /// Start the clone with this number.
    StartClone(usize),
    /// Kill a node that restarts without end.
    CrashAgain(NodeId),
}

/// A fault that a node is allowed to stop for.
#[derive(Debug, Clone, Copy)]
struct AllowedStop {
    /// The event to count when the node stops.
    event: Event,
    /// How many faults of the disk had fired when this one was set up.
    fired: u64,
}

pub(crate) struct FaultInjector {
    rng: Rng,
    next_ms: u64,
    later: BTreeMap<(u64, u64), Later>,
    numbers: u64,
    /// Nodes whose disk is damaged, wiped or gone.
    pub(crate) lost: BTreeSet<NodeId>,
    /// Nodes that may stop by themselves once a fault of their disk has fired.
    allowed_stops: BTreeMap<NodeId, AllowedStop>,
    /// The nodes whose disk was damaged, each with the event to count when it finds the damage.
    hurt: BTreeMap<NodeId, Event>,
    /// Nodes whose disk is full.
    full: BTreeSet<NodeId>,
    /// Nodes that are on their way out, with those that take their place.
    replacing: BTreeMap<NodeId, Option<NodeId>>,
    next_node: NodeId,
    last_node: NodeId,
    pub(crate) jumped_ms: u64,
    /// Nodes whose disk was replaced by an empty one under their old id, and whether they have run
    /// since.
    wiped: BTreeMap<NodeId, bool>,
    /// Nodes that stay as they are until the end of the run.
    pub(crate) abandoned: BTreeSet<NodeId>,
    /// The node whose clock is beyond the tolerance, and by how much.
    wrong_clock: Option<(NodeId, i64)>,
    next_wrong_clock_ms: u64,
    /// The latest time that any other clock has shown.
    latest_right_ms: u64,
    /// A copy of a follower's disk, with the term and the leader of that moment.
    copy: Option<(NodeId, MemoryDisk, (u64, Option<NodeId>))>,
    clones: Vec<Machine>,
    stranger: Option<Machine>,
}

impl FaultInjector {
    pub(crate) fn new(plan: &Plan) -> Self {
        Self {
            rng: Rng::new(plan.seed, "faults"),
            next_ms: 0,
            later: BTreeMap::new(),
            numbers: 0,
            lost: BTreeSet::new(),
            allowed_stops: BTreeMap::new(),
            hurt: BTreeMap::new(),
            full: BTreeSet::new(),
            replacing: BTreeMap::new(),
            next_node: plan.initial_nodes + 1,
            last_node: plan.initial_nodes + MORE_NODES,
            jumped_ms: 0,
            wiped: BTreeMap::new(),
            abandoned: BTreeSet::new(),
            wrong_clock: None,
            next_wrong_clock_ms: 0,
            latest_right_ms: 0,
            copy: None,
            clones: Vec::new(),
            stranger: None,
        }
    }

    /// How wrong a new machine's clocks are.
    pub(crate) fn set_clock(&mut self, plan: &Plan, machine: &mut Machine, shared: &Shared) {
        if plan.has(Fault::ClockSkew) {
            let skew_ms = self.rng.between(0, 120_000);
            machine.clock.jump(60_000 - i64::try_from(skew_ms).unwrap_or(0));
            shared.count(Event::ClockSkew);
        }
        if plan.has(Fault::ClockDrift) {
            machine.drift_ppm = 50_000 - i64::try_from(self.rng.between(0, 100_000)).unwrap_or(0);
            shared.count(Event::ClockDrift);
        }
    }

    fn after(&mut self, now_ms: u64, in_ms: u64, what: Later) {
        self.numbers += 1;
        self.later.insert((now_ms + in_ms, self.numbers), what);
    }
}

impl World {
    pub(crate) fn inject_faults(&mut self) {
        let now_ms = self.shared.now_ms();
        if now_ms >= self.injector.next_ms && !self.plan.events.is_empty() {
            let gap_ms = self.plan.gap_ms;
            if self.injector.next_ms > 0 {
                let fault = *self.injector.rng.weighted(&self.plan.events);
                self.happen(fault);
            }
            self.injector.next_ms = now_ms + self.injector.rng.between(1, 2 * gap_ms);
        }
    }

    pub(crate) fn do_what_is_due(&mut self) {
        let now_ms = self.shared.now_ms();
        while let Some(entry) = self.injector.later.first_entry() {
            if entry.key().0 > now_ms {
                break;
            }
            let what = entry.remove();
            self.do_later(what);
        }
    }

    fn do_later(&mut self, what: Later) {
        match what {
            Later::Repair(links) => {
                for (from, to) in links {
                    self.sim.repair_oneway(name(from), name(to));
                }
            }
            Later::Accept(links) => self.net.set_refusing(&links, false),
            Later::Release(a, b) => self.sim.release(name(a), name(b)),
            Later::SpeedUp(a, b) => self.set_speed(a, b, self.plan.network.latency_ms.1),
            Later::Start(id) => self.start(id),
            Later::Cut(id, unflushed, left_ms) => self.cut_when(id, unflushed, left_ms),
            Later::Resume(id) => self.resume(id),
            Later::FreeDisk(id) => {
                if let Some(machine) = self.machines.get_mut(&id) {
                    machine.disk.fail_writes(false);
                }
                self.injector.full.remove(&id);
                if !self.has_fired(id) {
                    self.injector.allowed_stops.remove(&id);
                }
                self.start(id);
            }
            Later::Replace(id) => self.replace(id),
            Later::Approach => self.net.set_distance_ms(0),
            Later::SetClockRight => self.set_clock_right(),
            Later::Upgrade => self.upgrade(),
            Later::StopCopied(id) => {
                self.kill(id);
                self.later(200, Later::PutBack);
            }
            Later::PutBack => self.put_back(),
            Later::StartClone(number) => self.start_clone(number),
            Later::CrashAgain(id) => self.crash_again(id),
        }
    }

    fn lasting_ms(&mut self) -> u64 {
        let most_ms = self.plan.lasting_ms;
        self.injector.rng.between(20, most_ms)
    }

    fn later(&mut self, in_ms: u64, what: Later) {
        let now_ms = self.shared.now_ms();
        self.injector.after(now_ms, in_ms, what);
    }

    /// One of the nodes whose process runs.
    fn someone(&mut self) -> Option<NodeId> {
        let up: Vec<_> = self
            .machines
            .iter()
            .filter(|(_, machine)| machine.is_up())
            .map(|(id, _)| *id)
            .collect();
        (!up.is_empty()).then(|| *self.injector.rng.pick(&up))
    }

    /// Returns the node that believes it is the leader, or the last one if several do.
    pub(crate) fn leader(&self) -> Option<NodeId> {
        let leads = |machine: &Machine| {
            let running = machine.running();
            running.is_some_and(|running| running.node.vitals().leads)
        };
        let leaders = self.machines.iter().filter(|(_, machine)| machine.is_up() && leads(machine));
        leaders.map(|(id, _)| *id).next_back()
    }

    fn happen(&mut self, fault: Fault) {
        match fault {
            Fault::PartitionOne
            | Fault::PartitionMinority
            | Fault::PartitionOneWay
            | Fault::PartitionBridge
            | Fault::PartitionRing
            | Fault::PartitionLeader
            | Fault::PartitionClients => self.partition(fault),
            Fault::Refusals => self.refuse_connections(),
            Fault::Hold => self.hold(),
            Fault::SlowLink => self.slow_down(),
            Fault::Crash => self.crash_one(),
            Fault::CrashAll => self.crash_all(false),
            Fault::PowerCutAll => self.crash_all(true),
            Fault::LongOutage => self.long_outage(),
            Fault::PowerCut => self.cut_one(),
            Fault::Pause => self.pause(false),
            Fault::PauseLeader => self.pause(true),
            Fault::ClockJump => self.jump(),
            Fault::FlushFailure => self.fail_flush(),
            Fault::DiskFull => self.fill_disk(),
            Fault::DamageLog => self.damage_log(),
            Fault::DamageState => self.damage_state(),
            Fault::DamageSnapshot => self.damage_snapshot(),
            Fault::Wipe => self.wipe(),
            Fault::OldCopy => self.copy_disk(),
            Fault::Clone => self.clone_machine(),
            Fault::Stranger => self.let_stranger_in(),
            Fault::DistantPeers => self.move_apart(),
            Fault::WrongClock => self.set_clock_wrong(),
            Fault::Upgrade => self.begin_upgrade(),
            Fault::Membership => self.change_membership(),
            Fault::Transfer => self.queue(Job::Transfer),
            Fault::Snapshot => {
                if let Some(id) = self.someone() {
                    self.queue(Job::Snapshot(id));
                }
            }
            Fault::Loss
            | Fault::Duplicates
            | Fault::Delay
            | Fault::ClockSkew
            | Fault::ClockDrift => {}
        }
    }

    fn queue(&mut self, job: Job) {
        let mut jobs = self.clients.jobs.lock();
        if jobs.waiting.len() < 2 {
            jobs.waiting.push_back(job);
        }
    }

    /// Ends every fault but those of abandoned nodes, whose links are left as they are.
    pub(crate) fn heal(&mut self) {
        // An old build may have been shut out.
        for id in self.old_builds() {
            self.restart_with(id, Build::New);
        }
        self.injector.later.clear();
        if let Some(id) = self.injector.stranger.as_ref().map(|it| it.id) {
            self.evict_stranger(id);
        }
        self.set_clock_right();
        self.net.calm();
        let ids: Vec<_> = self.machines.keys().copied().collect();
        let abandoned = self.injector.abandoned.clone();
        for id in ids.iter().filter(|id| !abandoned.contains(id)) {
            for other in ids.iter().chain([&CLIENTS]).filter(|other| *other != id) {
                if !abandoned.contains(other) {
                    self.sim.release(name(*id), name(*other));
                    self.set_speed(*id, *other, self.plan.network.latency_ms.1);
                }
            }
            self.machines[id].disk.fail_writes(false);
            // A flush that was to fail does not fail any more in all the time that is left.
            self.machines[id].disk.fail_flush_after(u64::MAX);
            self.injector.full.remove(id);
            // One that has failed may not have been noticed yet.
            if !self.has_fired(*id) {
                self.injector.allowed_stops.remove(id);
            }
            self.resume(*id);
            self.start(*id);
        }
    }
}
