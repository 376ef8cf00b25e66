//! Membership changes, and the check that no node stops without cause.

use mesto_raft::{NodeId, gate};

use super::Later;
use crate::clients::state::{Admission, Job, Successor};
use crate::coverage::Event;
use crate::machine::{End, Machine};
use crate::shared::note;
use crate::world::World;

impl World {
    pub(super) fn new_node(&mut self) -> Option<NodeId> {
        if self.injector.next_node > self.injector.last_node {
            return None;
        }
        let id = self.injector.next_node;
        self.injector.next_node += 1;
        self.build(id);
        Some(id)
    }

    pub(super) fn change_membership(&mut self) {
        let jobs = self.clients.jobs.lock();
        let busy = !jobs.waiting.is_empty()
            || matches!(jobs.working, Some(Job::Add(..) | Job::Replace(_) | Job::Remove(_)));
        let members = jobs.members.clone();
        let read_only = jobs.read_only.first().copied();
        drop(jobs);
        if busy || !self.injector.replacing.is_empty() {
            return;
        }
        let removable: Vec<_> =
            members.iter().copied().filter(|id| !self.injector.lost.contains(id)).collect();
        let lost = members.iter().any(|id| self.injector.lost.contains(id));
        if let Some(id) = read_only.filter(|_| self.injector.rng.chance(0.3)) {
            self.queue(Job::Remove(id));
        } else if members.len() > 3 && !lost && self.injector.rng.chance(0.5) {
            let id = *self.injector.rng.pick(&removable);
            self.queue(Job::Remove(id));
        } else if let Some(id) = self.new_node() {
            let read_only = self.has_admissions() && self.injector.rng.chance(0.35);
            self.add(id, read_only);
        }
    }

    fn add(&mut self, id: NodeId, read_only: bool) {
        let admission = Admission {
            by_token: self.has_admissions() && self.injector.rng.chance(0.5),
            read_only,
            storage: self.machines[&id].storage,
        };
        self.queue(Job::Add(id, admission));
    }

    /// Whether the cluster's format has join tokens and read-only members.
    fn has_admissions(&self) -> bool {
        let mut nodes = self.machines.values().filter_map(Machine::running);
        nodes.any(|running| {
            running.node.vitals().applied > 0
                && gate::HAS_ADMISSIONS.is_enabled(running.node.format())
        })
    }

    /// Tells the operator who votes, so that it sees the end of a join.
    pub(crate) fn note_voters(&self, leader: Option<NodeId>) {
        let Some(running) = leader.and_then(|id| self.machines[&id].running()) else {
            return;
        };
        let vitals = running.node.vitals();
        let groups = running.node.voters();
        if let [voters] = &groups[..]
            && vitals.applied == vitals.last_log
        {
            self.clients.jobs.lock().voters.clone_from(voters);
        }
    }

    /// No node ever counts a read-only member among the voters.
    pub(crate) fn check_read_only(&self) {
        let read_only = &self.clients.jobs.lock().read_only;
        if read_only.is_empty() {
            return;
        }
        for running in self.machines.values().filter_map(Machine::running) {
            let mut voters = running.node.voters().into_iter().flatten();
            if let Some(id) = voters.find(|id| read_only.contains(id)) {
                self.shared.fail("admissions", format!("node {id} is read-only, and votes"));
            }
        }
    }

    /// Takes a node whose disk is lost out, and another one in.
    pub(super) fn replace(&mut self, id: NodeId) {
        let jobs = self.clients.jobs.lock();
        let busy = !jobs.waiting.is_empty() || jobs.working.is_some();
        let member = jobs.members.contains(&id);
        drop(jobs);
        if !member {
            return;
        }
        if busy {
            self.later(200, Later::Replace(id));
            return;
        }
        if self.injector.wiped.get(&id) == Some(&true) {
            // It ran for a while, and was given nothing: see `check_refused`.
            self.shared.count(Event::Wiped);
        }
        let has_spare = self.injector.next_node <= self.injector.last_node;
        if self.plan.auto_join && has_spare && self.has_admissions() {
            return self.auto_join(id);
        }
        let successor = self.new_node();
        note!(self.shared, "node {id} is replaced by {successor:?}");
        self.injector.replacing.insert(id, successor);
        self.queue(Job::Remove(id));
        if let Some(successor) = successor {
            self.add(successor, false);
        }
    }

    /// Stops the node, as a real one stops to join under a new id, and builds its successor.
    fn auto_join(&mut self, old: NodeId) {
        self.kill(old);
        self.injector.abandoned.insert(old);
        let id = self.injector.next_node;
        let http_of = self.machines[&old].http_of;
        self.injector.next_node += 1;
        self.build_at(id, http_of);
        note!(self.shared, "node {old} joins again as {id}");
        self.injector.replacing.insert(old, Some(id));
        let storage = self.machines[&id].storage;
        self.queue(Job::Replace(Successor { old, id, http_of, storage }));
    }

    /// Notices which processes ended, and whether they may have.
    pub(crate) fn check_exits(&mut self) {
        let ids: Vec<_> = self.machines.keys().copied().collect();
        for id in ids {
            let gone = self.clients.jobs.lock().gone.contains(&id);
            let machine = &self.machines[&id];
            if gone {
                if machine.process.is_some() {
                    note!(self.shared, "node {id} was removed and is switched off");
                    self.injector.replacing.remove(&id);
                    self.kill(id);
                }
                continue;
            }
            if self.injector.wiped.contains_key(&id) {
                self.check_refused(id);
            }
            let machine = &self.machines[&id];
            if let Some(end) = machine.ended() {
                self.ended(id, &end);
            }
        }
    }

    /// A wiped disk under its old id has forgotten what it acknowledged: nobody may give it
    /// anything to acknowledge again.
    fn check_refused(&mut self, id: NodeId) {
        let Some(running) = self.machines[&id].running() else {
            return;
        };
        let vitals = running.node.vitals();
        self.injector.wiped.insert(id, true);
        // It has a term as soon as it has granted a vote.
        if vitals.last_log > 0 || vitals.commit > 0 || vitals.leads || vitals.term > 0 {
            self.shared.fail(
                "a wiped disk is refused",
                format!("node {id} takes part again after its disk was wiped: {vitals:?}"),
            );
        }
    }

    pub(super) fn ended(&mut self, id: NodeId, end: &End) {
        if self.old_build_refused(id, end) {
            return;
        }
        let Some(cause) = self.cause_of_end(id) else {
            let why = match end {
                End::NotStarted(why) => format!("does not start: {why}"),
                End::Stopped(why) => format!("has stopped: {why}"),
            };
            self.shared.fail("runs until it is stopped", format!("node {id} {why}"));
            return;
        };
        self.shared.count(cause);
        if self.injector.lost.contains(&id) {
            // It stays down until it is replaced.
            self.kill(id);
            self.injector.abandoned.insert(id);
            return;
        }
        // Writes that were not flushed when the disk failed may be lost.
        self.cut_power(id);
        let down_ms = self.lasting_ms();
        self.later(down_ms, Later::Start(id));
    }

    /// Returns the disk fault that the node has run into, which may be why it stopped.
    fn cause_of_end(&self, id: NodeId) -> Option<Event> {
        if self.machines[&id].disk_faults.was_met() {
            return Some(Event::StateDamageFound);
        }
        if self.has_fired(id) {
            return self.injector.allowed_stops.get(&id).map(|allowed| allowed.event);
        }
        self.injector.hurt.get(&id).copied()
    }
}
