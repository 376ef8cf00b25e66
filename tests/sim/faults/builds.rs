//! Rolling upgrades: restarting nodes with the new build or the old one, and raising the format.

use mesto_raft::NodeId;

use super::Later;
use crate::clients::state::Job;
use crate::coverage::Event;
use crate::machine::{Build, End};
use crate::shared::note;
use crate::world::World;

/// The part of restarts that go to the old build, whether or not the disk still allows it.
const ROLLBACKS: f64 = 0.15;

impl World {
    pub(super) fn begin_upgrade(&mut self) {
        if !self.injector.later.values().any(|later| *later == Later::Upgrade) {
            self.upgrade();
        }
    }

    /// One step of an operator who upgrades carelessly, and goes on until the fault phase is over.
    pub(super) fn upgrade(&mut self) {
        let in_ms = self.injector.rng.between(300, 1_500);
        self.later(in_ms, Later::Upgrade);
        let old = self.old_builds();
        let rolls_back = self.injector.rng.chance(ROLLBACKS);
        if old.is_empty() || self.injector.rng.chance(0.3) {
            self.queue(Job::Upgrade);
        }
        if rolls_back && let Some(id) = self.someone() {
            self.shared.count(Event::RolledBack);
            self.restart_with(id, Build::Old);
        } else if !old.is_empty() {
            let id = *self.injector.rng.pick(&old);
            self.restart_with(id, Build::New);
        }
    }

    /// The nodes that run the old build or would start with it.
    pub(super) fn old_builds(&self) -> Vec<NodeId> {
        let old = self.machines.iter().filter(|(id, machine)| {
            machine.build == Build::Old && !self.injector.abandoned.contains(id)
        });
        old.map(|(id, _)| *id).collect()
    }

    pub(super) fn restart_with(&mut self, id: NodeId, build: Build) {
        note!(self.shared, "node {id} gets the build {build:?}");
        self.kill(id);
        if let Some(machine) = self.machines.get_mut(&id) {
            machine.build = build;
        }
        let down_ms = self.injector.rng.between(1, 100);
        self.later(down_ms, Later::Start(id));
    }

    /// Whether this is the old build refusing a disk whose format was raised. The operator then
    /// goes forward again.
    pub(super) fn old_build_refused(&mut self, id: NodeId, end: &End) -> bool {
        let is_refusal =
            matches!(end, End::NotStarted(why) if why.contains("this disk has format"));
        let refused = is_refusal && self.machines[&id].build == Build::Old;
        if refused {
            self.shared.count(Event::OldBuildRefused);
            self.restart_with(id, Build::New);
        }
        refused
    }
}
