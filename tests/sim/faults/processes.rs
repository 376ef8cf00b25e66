//! Process faults: kills, pauses, power cuts and clock jumps.

use mesto_raft::NodeId;
use mesto_service::shared::Clock;

use super::{JUMPS_MS, Later};
use crate::audit;
use crate::coverage::Event;
use crate::shared::note;
use crate::world::World;

/// How long a power cut waits for a moment at which it hurts, in milliseconds.
const CUT_WAITS_MS: u64 = 300;
/// The part of the clocks' jumps that all machines make at once.
const ALL_SLEEP: f64 = 0.3;
/// The part of these after which what was due is long overdue.
const OUTAGE: f64 = 0.4;

impl World {
    pub(super) fn crash_one(&mut self) {
        let victim = if self.injector.rng.chance(0.4) { self.leader() } else { self.someone() };
        if let Some(id) = victim {
            self.shared.count(Event::Crash);
            self.kill(id);
            let down_ms = self.lasting_ms();
            self.later(down_ms, Later::Start(id));
        }
    }

    pub(super) fn long_outage(&mut self) {
        if let Some(id) = self.someone() {
            self.shared.count(Event::LongOutage);
            self.kill(id);
            let down_ms = self.injector.rng.between(3_000, 9_000);
            self.later(down_ms, Later::Start(id));
        }
    }

    /// Mostly a cut waits for a moment at which it hurts: when entries are on their way to the
    /// disk, now and then many.
    pub(super) fn cut_one(&mut self) {
        if let Some(id) = self.someone() {
            let unflushed = *self.injector.rng.pick(&[0, 1, 1, 8, 30]);
            self.cut_when(id, unflushed, CUT_WAITS_MS);
        }
    }

    /// Cuts a node's power as soon as `unflushed` entries are not flushed, or after `left_ms` at
    /// the latest.
    pub(super) fn cut_when(&mut self, id: NodeId, unflushed: u64, left_ms: u64) {
        let Some(machine) = self.machines.get(&id).filter(|machine| machine.is_up()) else {
            return;
        };
        let waiting = machine.running().map_or(0, |running| {
            let vitals = running.node.vitals();
            vitals.last_log.saturating_sub(vitals.durable_log)
        });
        if waiting < unflushed && left_ms > 0 {
            self.later(1, Later::Cut(id, unflushed, left_ms - 1));
            return;
        }
        self.shared.count(Event::PowerCut);
        self.cut_power(id);
        let down_ms = self.lasting_ms();
        self.later(down_ms, Later::Start(id));
    }

    pub(super) fn crash_all(&mut self, power: bool) {
        self.shared.count(if power { Event::PowerCutAll } else { Event::CrashAll });
        let ids: Vec<_> = self.machines.keys().copied().collect();
        for id in ids {
            if self.machines[&id].process.is_none() {
                continue;
            }
            if power {
                self.cut_power(id);
            } else {
                self.kill(id);
            }
            let down_ms = self.injector.rng.between(1, 500);
            self.later(down_ms, Later::Start(id));
        }
    }

    pub(super) fn kill(&mut self, id: NodeId) {
        self.invariants.look(&self.machines);
        note!(self.shared, "node {id} is killed");
        if let Some(machine) = self.machines.get_mut(&id) {
            machine.kill();
        }
        self.invariants.ended(id);
    }

    pub(super) fn cut_power(&mut self, id: NodeId) {
        let seed = self.injector.rng.next();
        self.invariants.look(&self.machines);
        note!(self.shared, "the power of node {id} is cut");
        if let Some(machine) = self.machines.get_mut(&id) {
            machine.cut_power(seed);
        }
        self.invariants.ended(id);
    }

    pub(crate) fn start(&mut self, id: NodeId) {
        self.evict_stranger(id);
        let gone = self.clients.jobs.lock().gone.contains(&id);
        if gone || self.injector.abandoned.contains(&id) {
            return;
        }
        if let Some(machine) = self.machines.get_mut(&id)
            && machine.process.is_none()
        {
            machine.start();
            // A new process meets a disk that is full still, but not what the last one was to meet.
            self.injector.allowed_stops.remove(&id);
            if self.injector.full.contains(&id) {
                self.allow_stop(id, Event::DiskFull);
            }
        }
    }

    pub(super) fn pause(&mut self, leader: bool) {
        let victim = if leader { self.leader() } else { self.someone() };
        let Some(id) = victim else { return };
        self.shared.count(if leader { Event::PauseLeader } else { Event::Pause });
        self.invariants.look(&self.machines);
        note!(self.shared, "node {id} is paused");
        if let Some(machine) = self.machines.get_mut(&id) {
            machine.paused = true;
        }
        let lasting_ms = self.lasting_ms();
        self.later(lasting_ms, Later::Resume(id));
    }

    pub(super) fn resume(&mut self, id: NodeId) {
        if let Some(machine) = self.machines.get_mut(&id)
            && machine.paused
        {
            note!(self.shared, "node {id} goes on");
            machine.paused = false;
        }
    }

    pub(super) fn jump(&mut self) {
        if self.injector.rng.chance(ALL_SLEEP) {
            self.sleep();
            return;
        }
        let Some(id) = self.someone() else { return };
        let back = self.injector.rng.chance(0.4);
        let by_ms = *self.injector.rng.pick(&[500, 5_000, 60_000, 1_000_000, 3_600_000]);
        if !back && !self.may_jump(by_ms) {
            return;
        }
        let signed = i64::try_from(by_ms).expect("an hour fits");
        if let Some(machine) = self.machines.get_mut(&id) {
            if back {
                self.shared.count(Event::ClockJumpBack);
                machine.clock.jump(-signed);
            } else {
                self.shared.count(Event::ClockJumpForward);
                machine.clock.jump(signed);
            }
        }
        note!(self.shared, "the clock of node {id} jumps {by_ms} ms, back: {back}");
    }

    /// All machines sleep as one, as when the host of them all is suspended: each clock goes on
    /// from the same later time. A jump of one clock moves the time of the log only while its node
    /// leads; this moves it for the next leader too, so that timers set for a quarter of an hour or
    /// for the next slot fire within a run. Mostly they wake when something is due, as if they had
    /// served all the while; else it was due during an outage.
    fn sleep(&mut self) {
        let outage_ms = *self.injector.rng.pick(&[60_000, 1_000_000, 3_600_000]);
        let is_outage = self.injector.rng.chance(OUTAGE);
        let until_due_ms = self.until_due_ms().filter(|_| !is_outage);
        let by_ms = until_due_ms.unwrap_or(outage_ms);
        if !self.may_jump(by_ms) {
            return;
        }
        self.shared.count(Event::ClocksForward);
        let signed = i64::try_from(by_ms).expect("an hour fits");
        for machine in self.machines.values_mut() {
            machine.clock.jump(signed);
        }
        note!(self.shared, "all machines sleep for {by_ms} ms");
    }

    /// How long it takes until something happens by itself, as far as anybody knows.
    pub(crate) fn until_due_ms(&self) -> Option<u64> {
        let mut waits = self.machines.values().filter_map(|machine| {
            let due = audit::next_due(&machine.running()?).ok()??;
            due.as_ms().checked_sub(machine.clock.now_ms())
        });
        waits.next()
    }

    /// Takes `by_ms` from the total budget for forward jumps. Returns `false` if too little is
    /// left.
    fn may_jump(&mut self, by_ms: u64) -> bool {
        let may = self.injector.jumped_ms + by_ms <= JUMPS_MS;
        if may {
            self.injector.jumped_ms += by_ms;
        }
        may
    }
}
