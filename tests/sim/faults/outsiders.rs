//! Machines that are not the cluster's own: clones of members, and strangers at their addresses.

use mesto_raft::{NodeId, ProblemKind, Severity, gate};

use super::Later;
use crate::coverage::Event;
use crate::machine::{Machine, Role};
use crate::net::Host;
use crate::shared::note;
use crate::world::World;

/// The place on the network of the first clone, and how many a run may have.
const FIRST_CLONE: Host = 100;
const MAX_CLONES: usize = 3;
/// A stranger listens for a second and a half before it bootstraps.
const STRANGER_SERVES_MS: u64 = 2_500;

impl World {
    /// Copies a running member's machine. The copy starts at once or later, so it is current or
    /// stale.
    pub(super) fn clone_machine(&mut self) {
        let count = self.injector.clones.len();
        let Some(id) = self.node_without_allowed_stop() else {
            return;
        };
        let original = &self.machines[&id];
        let is_guarded = original
            .running()
            .is_some_and(|it| gate::REQUIRES_CALLBACK.is_enabled(it.node.format()));
        if count == MAX_CLONES || !is_guarded || self.injector.lost.contains(&id) {
            return;
        }
        let mut clone = Machine::new(&self.site, id);
        let host = FIRST_CLONE + count as u64;
        (clone.disk, clone.storage) = (original.disk.copy(), original.storage);
        (clone.role, clone.clock) = (Role::Clone(host), original.clock.clone());
        clone.http_of = original.http_of;
        self.net.plug(&mut self.sim, host);
        self.injector.clones.push(clone);
        let in_ms = *self.injector.rng.pick(&[0, 0, 50, 2_000]);
        self.later(in_ms, Later::StartClone(count));
    }

    /// A clone has its chance while the leader is down. Its original may start after it.
    pub(super) fn start_clone(&mut self, number: usize) {
        let original = self.injector.clones[number].id;
        for id in self.leader().into_iter().chain([original]) {
            if self.injector.rng.chance(0.6) {
                self.kill(id);
                let down_ms = self.lasting_ms();
                self.later(down_ms, Later::Start(id));
            }
        }
        self.shared.count(Event::Clone);
        self.injector.clones[number].start();
    }

    /// While all nodes are down, a new machine takes one's address and makes a cluster. Then the
    /// others start.
    pub(super) fn let_stranger_in(&mut self) {
        let Some(taken) = self.someone().filter(|_| self.injector.stranger.is_none()) else {
            return;
        };
        for id in Vec::from_iter(self.machines.keys().copied()) {
            self.kill(id);
            let down_ms = STRANGER_SERVES_MS * if id == taken { 2 } else { 1 };
            self.later(down_ms, Later::Start(id));
        }
        let mut stranger = Machine::new(&self.site, taken);
        stranger.role = Role::Stranger;
        stranger.start();
        self.injector.stranger = Some(stranger);
    }

    /// Switches the stranger off if it has the address of this node.
    pub(super) fn evict_stranger(&mut self, id: NodeId) {
        if let Some(mut stranger) = self.injector.stranger.take_if(|it| it.id == id) {
            note!(self.shared, "the stranger at node {id} is switched off");
            stranger.kill();
        }
    }

    pub(crate) fn step_outsiders(&mut self, tick_us: u64) {
        let clones = self.injector.clones.iter_mut();
        clones.chain(&mut self.injector.stranger).for_each(|it| it.step(tick_us));
    }

    pub(crate) fn check_outsiders(&self) {
        for clone in &self.injector.clones {
            if clone.running().is_some_and(|it| it.node.vitals().leads) {
                let why = format!("a clone of node {} leads", clone.id);
                self.shared.fail("only the process at a member's address speaks for it", why);
            }
        }
        let Some(stranger) = self.injector.stranger.as_ref().and_then(Machine::running) else {
            return;
        };
        if stranger.node.is_ready() {
            self.shared.count(Event::StrangerServes);
        }
        for (id, running) in self.machines.iter().filter_map(|(id, it)| Some((id, it.running()?))) {
            if let Some(problem) = running.node.problems().iter().find(|it| {
                it.kind == ProblemKind::Held
                    || (it.kind, it.severity) == (ProblemKind::OtherCluster, Severity::Refusing)
                        && !it.message.contains("removed")
            }) {
                let why = format!("node {id}: {}", problem.message);
                self.shared.fail("an empty cluster stops none that has data", why);
            }
        }
    }
}
