//! Disk faults: failed flushes, full disks, damage, old copies and wipes.

use mesto_raft::NodeId;
use mesto_storage::{Order, Tree};

use super::{AllowedStop, Later};
use crate::clients::state::Job;
use crate::coverage::Event;
use crate::shared::note;
use crate::world::World;

impl World {
    pub(super) fn fail_flush(&mut self) {
        if let Some(id) = self.node_without_allowed_stop() {
            let after = self.injector.rng.between(0, 5);
            note!(self.shared, "a flush of node {id} will fail");
            self.allow_stop(id, Event::FlushFailed);
            self.machines[&id].disk.fail_flush_after(after);
        }
    }

    pub(super) fn fill_disk(&mut self) {
        if let Some(id) = self.node_without_allowed_stop() {
            note!(self.shared, "the disk of node {id} is full");
            self.allow_stop(id, Event::DiskFull);
            self.injector.full.insert(id);
            self.machines[&id].disk.fail_writes(true);
            let lasting_ms = self.lasting_ms();
            self.later(lasting_ms, Later::FreeDisk(id));
        }
    }

    /// A node waits for one fault at a time, so that it is clear of which one it stops.
    pub(super) fn node_without_allowed_stop(&mut self) -> Option<NodeId> {
        let id = self.someone()?;
        (!self.injector.allowed_stops.contains_key(&id)).then_some(id)
    }

    /// From now on the node may stop, but only of a fault that fires from now on.
    pub(super) fn allow_stop(&mut self, id: NodeId, event: Event) {
        let fired = self.machines[&id].disk.counts().faults;
        self.injector.allowed_stops.insert(id, AllowedStop { event, fired });
    }

    /// Whether the fault that a node waits for has come.
    pub(super) fn has_fired(&self, id: NodeId) -> bool {
        let allowed = self.injector.allowed_stops.get(&id);
        allowed.is_some_and(|allowed| self.machines[&id].disk.counts().faults > allowed.fired)
    }

    /// Whether a node's disk may be destroyed: the voters that are whole without it are a majority
    /// of every membership that may be in force.
    pub(super) fn may_lose(&self, id: NodeId) -> bool {
        let jobs = self.clients.jobs.lock();
        if self.injector.lost.contains(&id) || jobs.joining == Some(id) || jobs.leaving == Some(id)
        {
            return false;
        }
        let changing: Vec<_> = [jobs.joining, jobs.leaving].into_iter().flatten().collect();
        // A job that waits may change the membership any moment.
        let pending = jobs.waiting.iter().chain(&jobs.working);
        if pending.clone().any(|job| matches!(job, Job::Open | Job::Add(..) | Job::Remove(_))) {
            return false;
        }
        let whole = |node: &&NodeId| {
            **node != id && !self.injector.lost.contains(node) && !changing.contains(node)
        };
        let healthy = jobs.members.iter().filter(whole).count();
        let members = jobs.members.len();
        // While it is replaced, one less is left of it.
        healthy * 2 > members && healthy >= 2
    }

    pub(super) fn someone_to_lose(&mut self) -> Option<NodeId> {
        let can_replace = self.injector.next_node <= self.injector.last_node;
        let id = self.someone()?;
        (can_replace && self.may_lose(id) && self.clients.jobs.lock().members.contains(&id))
            .then_some(id)
    }

    pub(super) fn lose(&mut self, id: NodeId) {
        self.injector.lost.insert(id);
        self.invariants.lost(id);
        let in_ms = self.injector.rng.between(500, 4_000);
        self.later(in_ms, Later::Replace(id));
    }

    pub(super) fn damage_log(&mut self) {
        let Some(id) = self.someone_to_lose() else {
            return;
        };
        let seed = self.injector.rng.next();
        let at_rest = self.injector.rng.chance(0.7);
        if at_rest {
            self.kill(id);
        }
        let Some(key) = self.machines[&id].disk.corrupt_value(Tree::Log, seed) else {
            self.start(id);
            return;
        };
        note!(self.shared, "a record in the log of node {id} is damaged: {key:?}");
        self.shared.count(Event::LogDamaged);
        self.injector.hurt.insert(id, Event::LogDamageFound);
        self.lose(id);
        self.start(id);
    }

    pub(super) fn damage_state(&mut self) {
        let Some(id) = self.someone_to_lose() else {
            return;
        };
        // The handle is a second one beside the node's own, and only reads.
        let engine = self.machines[&id].disk.engine();
        let pairs = engine.scan(Tree::State, &[1], &[], Order::Ascending, 10_000);
        let pairs = pairs.unwrap_or_default();
        if pairs.is_empty() {
            return;
        }
        let key = self.injector.rng.pick(&pairs).0.clone();
        note!(self.shared, "a place in the state of node {id} cannot be read any more: {key:?}");
        self.shared.count(Event::StateDamaged);
        self.machines[&id].disk_faults.spoil(key);
        self.lose(id);
        if self.injector.rng.chance(0.5) {
            self.kill(id);
            self.start(id);
        }
    }

    pub(super) fn damage_snapshot(&mut self) {
        let Some(id) = self.someone() else { return };
        let seed = self.injector.rng.next();
        if let Some(file) = self.machines[&id].disk.corrupt_file(seed) {
            note!(self.shared, "the snapshot {file} of node {id} is damaged");
            self.shared.count(Event::SnapshotDamaged);
        }
    }

    /// Copies a follower's disk, to put it back soon.
    pub(super) fn copy_disk(&mut self) {
        if self.injector.copy.is_none()
            && let Some(id) = self.node_without_allowed_stop()
            && let Some(vitals) = self.machines[&id].running().map(|running| running.node.vitals())
            && vitals.leader.is_some_and(|leader| leader != id)
        {
            let copy = self.machines[&id].disk.copy();
            self.injector.copy = Some((id, copy, (vitals.term, vitals.leader)));
            let in_ms = self.injector.rng.between(50, 500);
            self.later(in_ms, Later::StopCopied(id));
        }
    }

    /// No protocol bears a disk that forgets a vote, or an entry that a majority needs it for. So
    /// the copy is put back only while its leader is still in office, and every other node has all
    /// that this one had.
    pub(super) fn put_back(&mut self) {
        let Some((id, copy, server)) = self.injector.copy.take() else {
            return;
        };
        let (term, last_log) = self.invariants.reached(id);
        let members = self.clients.jobs.lock().members.clone();
        let has_all = |other: &NodeId| {
            let vitals = self.machines[other].running().map(|running| running.node.vitals());
            vitals.is_some_and(|vitals| {
                (vitals.term, vitals.leader) == server
                    && vitals.commit >= last_log
                    && vitals.durable_log >= last_log
            })
        };
        let is_safe = term == server.0
            && self.injector.lost.is_empty()
            && !self.injector.allowed_stops.contains_key(&id)
            && members.iter().filter(|other| **other != id).all(has_all);
        if let Some(machine) = self.machines.get_mut(&id)
            && machine.process.is_none()
            && is_safe
        {
            note!(self.shared, "the disk of node {id} is put back from a copy");
            self.shared.count(Event::OldCopy);
            machine.disk = copy;
            self.invariants.forget(id);
        }
        self.start(id);
    }

    pub(super) fn wipe(&mut self) {
        let Some(id) = self.someone_to_lose() else {
            return;
        };
        note!(
            self.shared,
            "the disk of node {id} is replaced by an empty one, and it starts under its old id"
        );
        self.cut_power(id);
        self.lose(id);
        self.injector.wiped.insert(id, false);
        // Whatever the old disk had in store is gone with it.
        self.injector.allowed_stops.remove(&id);
        self.injector.full.remove(&id);
        if let Some(machine) = self.machines.get_mut(&id) {
            machine.replace_disk();
        }
        self.start(id);
    }
}
