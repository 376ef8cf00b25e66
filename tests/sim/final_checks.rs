//! The checks after the fault phase.
//!
//! First a quorum must be live. Once all is healed, convergence and linearizability are checked.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use mesto_raft::NodeId;
use mesto_service::shared::Clock;
use serde_json::json;

use crate::audit;
use crate::checker::{self, Verdict};
use crate::clients::Client;
use crate::clients::state::{Clients, Received};
use crate::coverage::Event;
use crate::http::Request;
use crate::net::name;
use crate::plan::Fault;
use crate::rng::Rng;
use crate::shared::note;
use crate::world::World;
use crate::{mail, webhooks};

/// How long a healed quorum may take to elect, serve and converge, in simulated milliseconds.
const LIVENESS_MS: u64 = 20_000;

/// How long it may take until all emails have gone, in simulated milliseconds: a mailer that found
/// the transport down a few times waits for minutes.
const MAIL_MS: u64 = 400_000;
/// How long what is due may wait while all is well, in simulated milliseconds.
const TIMELY_MS: u64 = 5_000;
/// How many hours pass to see that.
const HOURS: usize = 2;
/// After this many half seconds of waiting, all clocks advance by an hour.
const ROUNDS_PER_HOUR: u64 = 3;
/// The most hours that the clocks advance; work that takes longer is late.
const MOST_HOURS: u64 = 20;
const HOUR_MS: i64 = 3_600_000;
/// How many things that are due one after the other are waited for.
const DUE_IN_TURN: usize = 8;
/// The number of the latecomers' client. Idempotency keys contain it, so no other client has it.
const LATECOMERS: u64 = 1_000;

/// A failure that finds nothing: the checker could not tell.
const OUT_OF_BUDGET: &str = "the checker's budget";

impl World {
    /// As TigerBeetle does it: a quorum is healed, everybody else stays broken for good. A system
    /// that only waits for one more node to come back fails here.
    pub(crate) fn prove_liveness(&mut self) {
        let mut rng = Rng::new(self.plan.seed, "liveness");
        let (core, rest) = self.choose_core(&mut rng);
        note!(self.shared, "{core:?} are healed, {rest:?} are left for good");
        for id in &rest {
            self.abandon(*id, &mut rng);
        }
        self.clients.jobs.lock().waiting.clear();
        self.heal();
        for id in &core {
            for other in &rest {
                self.sim.partition(name(*id), name(*other));
            }
        }
        let began_ms = self.shared.now_ms();
        let served = self.run_until(LIVENESS_MS, |world| world.leader_of(&core).is_some());
        self.demand(served, "elected no leader", &core);
        let proven: Vec<_> = core.iter().copied().filter(|id| self.is_voter(*id, &core)).collect();
        for id in &proven {
            let probe = probe(Arc::clone(&self.clients), *id, began_ms);
            self.client_runtime.spawn(probe);
        }
        let left_ms = (began_ms + LIVENESS_MS).saturating_sub(self.shared.now_ms());
        // A removal that was under way may still be decided, whether or not its operator hears of
        // it.
        let gone = |world: &Self, id: &NodeId| {
            world.clients.jobs.lock().gone.contains(id)
                || (world.leader_of(&core).is_some() && !world.is_voter(*id, &core))
        };
        let has_served =
            |world: &Self, id: &NodeId| world.clients.proven.lock().contains(id) || gone(world, id);
        let served = self.run_until(left_ms, |world| proven.iter().all(|id| has_served(world, id)));
        self.demand(served, "did not serve on every node", &core);
        let target = self.invariants.committed();
        let left_ms = (began_ms + LIVENESS_MS).saturating_sub(self.shared.now_ms());
        let reached = |world: &Self, id: &NodeId| {
            let running = world.machines[id].running();
            running.is_some_and(|running| running.node.vitals().applied >= target)
                || gone(world, id)
        };
        let converged = self.run_until(left_ms, |world| proven.iter().all(|id| reached(world, id)));
        self.demand(converged, "did not converge", &core);
        let took_ms = self.shared.now_ms() - began_ms;
        note!(self.shared, "the quorum is alive after {took_ms} ms");
        self.shared.count(Event::Liveness);
        if !rest.is_empty() {
            self.shared.count(Event::LivenessWithout);
        }
    }

    fn demand(&self, done: bool, what: &str, core: &[NodeId]) {
        if !done {
            self.shared.fail(
                "liveness",
                format!("the healed quorum {core:?} {what} within {LIVENESS_MS} ms"),
            );
        }
    }

    /// A quorum of every membership that may be in force, of whole nodes; and the other members.
    fn choose_core(&self, rng: &mut Rng) -> (Vec<NodeId>, Vec<NodeId>) {
        let jobs = self.clients.jobs.lock();
        let changing: BTreeSet<NodeId> =
            [jobs.joining, jobs.leaving].into_iter().flatten().collect();
        let with = jobs.members.clone();
        let memberships: Vec<BTreeSet<NodeId>> = vec![
            with.clone(),
            with.iter().copied().filter(|id| Some(*id) != jobs.leaving).collect(),
            with.iter().copied().filter(|id| Some(*id) != jobs.joining).collect(),
            with.difference(&changing).copied().collect(),
        ];
        let is_quorum = |core: &BTreeSet<NodeId>| {
            memberships.iter().all(|members| members.intersection(core).count() * 2 > members.len())
        };
        let mut core: BTreeSet<NodeId> =
            with.iter().copied().filter(|id| !self.injector.lost.contains(id)).collect();
        let mut order: Vec<NodeId> = core.iter().copied().collect();
        rng.shuffle(&mut order);
        for id in order {
            let mut less = core.clone();
            less.remove(&id);
            if !changing.contains(&id) && rng.chance(0.8) && is_quorum(&less) {
                core = less;
            }
        }
        let rest = self
            .machines
            .keys()
            .copied()
            .filter(|id| !core.contains(id) && !jobs.gone.contains(id));
        let rest = rest.collect();
        (core.into_iter().collect(), rest)
    }

    /// Leaves a node to its fate: dead, paused, or cut off while it runs.
    fn abandon(&mut self, id: NodeId, rng: &mut Rng) {
        self.injector.abandoned.insert(id);
        self.invariants.look(&self.machines);
        match rng.below(3) {
            0 => {
                if let Some(machine) = self.machines.get_mut(&id) {
                    machine.kill();
                }
                self.invariants.ended(id);
            }
            1 => {
                if let Some(machine) = self.machines.get_mut(&id) {
                    machine.paused = machine.process.is_some();
                }
            }
            _ => {}
        }
    }

    pub(crate) fn leader_of(&self, core: &[NodeId]) -> Option<NodeId> {
        let leads = |id: &&NodeId| {
            let running = self.machines[*id].running();
            running.is_some_and(|running| running.node.vitals().leads)
        };
        // A leader that was paused or cut off believes that it leads until it hears of a later
        // term.
        let term = |id: &&NodeId| {
            let running = self.machines[*id].running();
            running.map(|running| running.node.vitals().term)
        };
        core.iter().filter(leads).max_by_key(term).copied()
    }

    /// Waits for scheduled retries. They follow replicated time, which a fast clock may have moved
    /// far beyond the current leader's clock, so all clocks are advanced now and then.
    fn await_retries(&mut self, rounds: &mut u64) {
        self.run_until(500, |_| false);
        *rounds += 1;
        // A machine that was added later has missed the jumps before it.
        let hours = MOST_HOURS + self.injector.jumped_ms / HOUR_MS.unsigned_abs();
        if rounds.is_multiple_of(ROUNDS_PER_HOUR) && *rounds <= hours * ROUNDS_PER_HOUR {
            note!(self.shared, "an hour passes");
            self.jump_all_clocks(HOUR_MS);
        }
    }

    fn is_voter(&self, id: NodeId, core: &[NodeId]) -> bool {
        let leader = self.leader_of(core).and_then(|leader| self.machines[&leader].running());
        leader.is_some_and(|leader| leader.node.voters().iter().any(|voters| voters.contains(&id)))
    }

    /// Everybody whose disk is whole is healed.
    pub(crate) fn heal_everything(&mut self) {
        let lost = self.injector.lost.clone();
        self.injector.abandoned.retain(|id| lost.contains(id));
        self.heal();
    }

    /// All whole members come to the same index and state, with no time limit but this.
    pub(crate) fn expect_convergence(&mut self, when: &'static str, most_ms: u64) {
        let done = self.run_until(most_ms, Self::is_converged);
        if !done {
            let states: BTreeMap<_, _> = self
                .machines
                .iter()
                .filter_map(|(id, machine)| {
                    let vitals = machine.running()?.node.vitals();
                    Some((id, (vitals.leads, vitals.term, vitals.last_log, vitals.applied)))
                })
                .collect();
            self.shared.fail(
                "liveness",
                format!("no convergence {when} within {most_ms} ms: (leads, term, last, applied) {states:?}"),
            );
        }
    }

    fn is_converged(&self) -> bool {
        let seen: Vec<_> = self
            .whole_members()
            .iter()
            .map(|id| self.machines[id].running().map(|running| running.node.vitals()))
            .collect();
        let first = seen.first().copied().flatten();
        let same = |vitals: &Option<mesto_raft::Vitals>| {
            vitals.is_some_and(|vitals| {
                first.is_some_and(|first| {
                    vitals.applied == first.applied
                        && vitals.last_log == first.last_log
                        && vitals.applied == vitals.last_log
                })
            })
        };
        seen.iter().all(same) && seen.iter().flatten().any(|vitals| vitals.leads)
    }

    /// The voters and read-only members as the leader knows them, but for those whose disks were
    /// damaged.
    pub(crate) fn whole_members(&self) -> Vec<NodeId> {
        let all: Vec<NodeId> = self.machines.keys().copied().collect();
        let leader = self.leader_of(&all).and_then(|leader| self.machines[&leader].running());
        let Some(leader) = leader else { return all };
        let mut members: BTreeSet<_> = leader.node.voters().into_iter().flatten().collect();
        if !self.clients.jobs.lock().read_only.is_empty() {
            let known = leader.node.status().members.into_iter();
            members.extend(known.filter(|member| member.read_only).map(|member| member.id));
        }
        let whole = members.into_iter().filter(|id| !self.injector.lost.contains(id));
        whole.collect()
    }

    /// Advances all clocks by hours, and checks each time that due timers fire soon: no-shows lose
    /// their desks, and reminders are sent. At first the clocks move from one deadline to the next,
    /// as in a serving cluster, and then in one jump.
    pub(crate) fn expect_timeliness(&mut self) {
        for _ in 0..DUE_IN_TURN {
            let due_ms = self.until_due_ms().and_then(|ms| i64::try_from(ms).ok());
            let Some(due_ms) = due_ms.filter(|due_ms| *due_ms < HOUR_MS) else {
                break;
            };
            self.pass(due_ms);
        }

        // The fault phase is seldom long enough for a check-in to close, so latecomers come now.
        let latecomers = Client::new(&self.clients, LATECOMERS).bring_latecomers();
        let latecomers = self.client_runtime.spawn(latecomers);
        if !self.run_until(LIVENESS_MS, |_| latecomers.is_finished()) {
            let what = format!("latecomers had no answers within {LIVENESS_MS} ms");
            self.shared.fail("liveness", what);
        }

        for _ in 0..HOURS {
            self.pass(HOUR_MS);
        }
    }

    /// So much time passes on all clocks.
    fn pass(&mut self, by_ms: i64) {
        self.jump_all_clocks(by_ms);
        if !self.run_until(TIMELY_MS, Self::is_timely) {
            let what = format!("what was due was not done within {TIMELY_MS} ms");
            self.shared.fail("liveness", what);
        }
    }

    /// Whether somebody leads, and nothing is due by their clock.
    pub(crate) fn is_timely(&self) -> bool {
        let all: Vec<NodeId> = self.machines.keys().copied().collect();
        let Some(machine) = self.leader_of(&all).map(|id| &self.machines[&id]) else {
            return false;
        };
        let now_ms = Clock::now_ms(&machine.clock);
        let next = machine.running().map(|running| audit::next_due(&running));
        matches!(next, Some(Ok(next)) if next.is_none_or(|due| due.as_ms() > now_ms))
    }

    /// Waits until all emails are sent, and checks them against the ledger.
    pub(crate) fn expect_mail(&mut self) {
        let server = Arc::clone(&self.shared.mail_server);
        server.calm.store(true, Ordering::Relaxed);
        let end_ms = self.shared.now_ms() + MAIL_MS;
        let mut rounds = 0;
        while self.goes_on() {
            let all: Vec<NodeId> = self.machines.keys().copied().collect();
            let leader = self.leader_of(&all);
            let running = leader.and_then(|leader| self.machines[&leader].running());
            let state = running.and_then(|running| audit::everything(&running).ok());
            let found = state.map(|(pairs, now_ms)| mail::check(&pairs, now_ms, &server));
            let late = self.shared.now_ms() >= end_ms;
            match found {
                Some(Ok(counts)) => {
                    note!(self.shared, "mail: {counts:?}");
                    for _ in 0..counts.emails {
                        self.shared.count(Event::Email);
                    }
                    for _ in 0..counts.doubled {
                        self.shared.count(Event::EmailTwice);
                    }
                    for _ in 0..counts.failed {
                        self.shared.count(Event::EmailFailed);
                    }
                    return;
                }
                Some(Err(mail::Wrong::Never(what))) => return self.shared.fail("mail", what),
                Some(Err(mail::Wrong::NotYet(what))) if late => {
                    return self.shared.fail("mail", what);
                }
                None if late => return self.shared.fail("mail", "nobody leads".to_owned()),
                _ => self.await_retries(&mut rounds),
            }
        }
    }

    /// Webhooks are worked off, and were told what the ledger holds for them.
    pub(crate) fn expect_webhooks(&mut self) {
        let receiver = Arc::clone(&self.shared.receiver);
        receiver.calm.store(true, Ordering::Relaxed);
        let end_ms = self.shared.now_ms() + MAIL_MS;
        let mut rounds = 0;
        while self.goes_on() {
            let all: Vec<NodeId> = self.machines.keys().copied().collect();
            let leader = self.leader_of(&all);
            let running = leader.and_then(|leader| self.machines[&leader].running());
            let state = running.and_then(|running| audit::everything(&running).ok());
            let found = state.map(|(pairs, _)| webhooks::check(&pairs, &receiver));
            let late = self.shared.now_ms() >= end_ms;
            match found {
                Some(Ok(told)) => {
                    note!(self.shared, "webhooks: {told:?}");
                    let mut coverage = self.shared.coverage.lock();
                    coverage.add(Event::Webhook, told.messages as u64);
                    coverage.add(Event::WebhookTwice, told.doubled as u64);
                    return;
                }
                Some(Err(webhooks::Wrong::Never(what))) => {
                    return self.shared.fail("webhooks", what);
                }
                Some(Err(webhooks::Wrong::NotYet(what))) if late => {
                    return self.shared.fail("webhooks", what);
                }
                None if late => return self.shared.fail("webhooks", "nobody leads".to_owned()),
                _ => self.await_retries(&mut rounds),
            }
        }
    }

    /// Checks the final state against the responses that clients received.
    pub(crate) fn judge(&mut self) {
        if !self.goes_on() {
            return;
        }
        crate::audit::audit(self);
        let history = self.clients.history.lock();
        let verdict = checker::check(&history, checker::BUDGET);
        note!(
            self.shared,
            "{} records, {}",
            history.records.len(),
            first_line(&verdict.to_string())
        );
        match verdict {
            Verdict::Linearizable { .. } => {}
            Verdict::Violation(_) => self.shared.fail("linearizability", verdict.to_string()),
            Verdict::OutOfBudget { .. } => self.shared.fail(OUT_OF_BUDGET, verdict.to_string()),
        }
        if self.plan.has(Fault::Crash) && self.invariants.elections() == 0 {
            self.shared.fail("liveness", "nobody was ever seen to lead");
        }
    }
}

fn first_line(text: &str) -> &str {
    text.lines().next().unwrap_or("")
}

/// Writes and reads through one node until both succeed.
async fn probe(clients: Arc<Clients>, node: NodeId, number: u64) {
    let email = format!("probe-{node}-{number}@example.com");
    let body = json!({"email": email, "password": "a password of a probe"});
    let mut key = format!("probe-{node}-{number}");
    loop {
        let write = Request::new("POST", "/api/v1/users").body(body.clone()).key(&key);
        let read = Request::new("GET", "/api/v1/spaces");
        let told = clients.ask(node, write, 3_000).await;
        // The old key would get this refusal again when passwords are back on.
        if matches!(&told, Received::Answer(response) if response.code() == "passwords_off") {
            key = format!("probe-{}", clients.shared.tick());
        }
        if succeeded(&told) && succeeded(&clients.ask(node, read, 3_000).await) {
            clients.proven.lock().insert(node);
            return;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

fn succeeded(told: &Received) -> bool {
    matches!(told, Received::Answer(response) if response.is_success())
}
