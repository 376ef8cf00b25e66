//! A node's records of its probes.
//!
//! They say what it knows of each other voter, when a large probe is due, and the latest verdicts.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::time::Instant;

use super::LargeResult;
use crate::health::damping::Damping;
use crate::health::disk_speed::DiskTimer;
use crate::health::links::{Link, LinkFault, LinkState, ProbeTiming};
use crate::health::restarts::{LOOP_RESTARTS, Restarts};
use crate::health::survey::{Condition, Exit, Survey};
use crate::health::{HealthProblem, MemberFault};
use crate::peer::client::CallError;
use crate::peer::messages::Probe;
use crate::peer::wire::PeerRefusal;
use crate::types::NodeId;

/// A large probe is as long as the delayed call, within these bounds. The lower one is more than a
/// jumbo frame.
const LARGE_BYTES: RangeInclusive<usize> = (10 << 10)..=(64 << 10);
/// The time between two large probes while no call is delayed.
const LARGE_INTERVAL: Duration = Duration::from_secs(5);
/// Most of those are just longer than an Ethernet packet, which is what faulty links usually drop.
const ROUTINE_BYTES: usize = 1_500;
/// One in so many is longer than a jumbo frame.
const PROBES_PER_JUMBO: u64 = 12;

pub(crate) struct Records {
    id: NodeId,
    incarnation: u64,
    sequence: u64,
    pub(super) timing: ProbeTiming,
    pub(super) own: Condition,
    disk: Arc<Mutex<DiskTimer>>,
    voters: BTreeMap<NodeId, Voter>,
    faulty: BTreeSet<NodeId>,
    damping: Damping,
    /// For how long this process has run since it sent small probes.
    since_probes: Duration,
    /// The same, since the last sign of trouble at any voter.
    since_trouble: Duration,
    /// The problem of each voter that has one, and since when it has had one of that kind.
    problems: BTreeMap<NodeId, (HealthProblem, Instant)>,
}

struct Voter {
    link: Link,
    large: LargeProbes,
    /// Its newest probe or answer, and when that came.
    newest: Option<(Probe, Instant)>,
    /// When it last called or answered.
    heard_at: Option<Instant>,
    restarts: Restarts,
    /// How its previous process ended, if that said so.
    previous_exit: Option<Exit>,
}

/// The schedule of large probes to one voter.
struct LargeProbes {
    /// When the last one ended; `None` while one is under way.
    ended_at: Option<Instant>,
    /// The least pause after it, which keeps probes from filling a narrow link.
    pause: Duration,
    /// The size of a probe that is wanted as soon as possible.
    wanted_bytes: Option<usize>,
    /// The size of the last one, which is tried again if it has failed.
    bytes: usize,
    /// How many have begun.
    count: u64,
    /// The size of this node's own delayed call, until a probe has checked it.
    delayed_bytes: Option<usize>,
}

impl Voter {
    fn new(timing: ProbeTiming) -> Self {
        Self {
            link: Link::new(timing),
            large: LargeProbes {
                ended_at: Some(Instant::now()),
                pause: Duration::ZERO,
                wanted_bytes: None,
                bytes: 0,
                count: 0,
                delayed_bytes: None,
            },
            newest: None,
            heard_at: None,
            restarts: Restarts::default(),
            previous_exit: None,
        }
    }

    fn shows_trouble(&self) -> bool {
        let condition = self.newest.as_ref().map(|(probe, _)| &probe.condition);
        self.link.is_late() || condition.is_none_or(|it| it.shows_trouble(self.link.timing))
    }

    /// How the voter's process has ended, if its last probe said so.
    fn exit(&self) -> Option<&Exit> {
        let (probe, at) = self.newest.as_ref()?;

        // A later call is from a new process, which sends no probes if nobody can reach it.
        if self.heard_at > Some(*at + self.link.timing.report_life()) {
            return None;
        }
        probe.condition.exit.as_ref()
    }
}

impl LargeProbes {
    /// Asks for a probe of at least `bytes`, as soon as possible.
    fn want(&mut self, bytes: Option<usize>) {
        self.wanted_bytes = self.wanted_bytes.max(bytes);
    }

    /// Returns the size of the next probe, if it is due.
    fn begin(&mut self) -> Option<usize> {
        let idle_for = self.ended_at?.elapsed();
        let is_wanted = self.wanted_bytes.is_some() || idle_for >= LARGE_INTERVAL;
        if !is_wanted || idle_for < self.pause {
            return None;
        }

        self.bytes = match self.wanted_bytes.take() {
            Some(bytes) => bytes.clamp(*LARGE_BYTES.start(), *LARGE_BYTES.end()),
            None if self.count.is_multiple_of(PROBES_PER_JUMBO) => *LARGE_BYTES.start(),
            None => ROUTINE_BYTES,
        };
        self.count += 1;
        self.ended_at = None;
        Some(self.bytes)
    }
}

impl Records {
    pub(crate) fn new(
        id: NodeId,
        incarnation: u64,
        timing: ProbeTiming,
        disk: Arc<Mutex<DiskTimer>>,
    ) -> Self {
        Self {
            id,
            incarnation,
            sequence: 0,
            timing,
            own: Condition::default(),
            disk,
            voters: BTreeMap::new(),
            faulty: BTreeSet::new(),
            damping: Damping::default(),
            since_probes: Duration::ZERO,
            since_trouble: Duration::ZERO,
            problems: BTreeMap::new(),
        }
    }

    /// Brings the set of probed voters up to date, and advances their links by `time`.
    pub(super) fn pass_time(&mut self, voters: &[NodeId], time: Duration) {
        self.since_probes += time;
        self.since_trouble += time;

        self.voters.retain(|id, _| voters.contains(id));
        for id in voters {
            let voter = self.voters.entry(*id).or_insert_with(|| Voter::new(self.timing));
            voter.link.timing = self.timing;
            voter.link.pass_time(time);
        }
    }

    /// Returns whether small probes are due: at once if there is news for the others, often after
    /// a sign of trouble, and otherwise rarely.
    pub(super) fn begin_small_probes(&mut self) -> bool {
        let has_news = self.update_own_condition();
        if self.own.shows_trouble(self.timing) || self.voters.values().any(Voter::shows_trouble) {
            self.since_trouble = Duration::ZERO;
        }

        let interval = if self.suspects_trouble() {
            self.timing.interval
        } else {
            self.timing.healthy_interval()
        };
        if !has_news && self.since_probes < interval {
            return false;
        }

        self.since_probes = Duration::ZERO;
        for voter in self.voters.values_mut() {
            voter.link.note_sent();
        }
        true
    }

    pub(super) fn suspects_trouble(&self) -> bool {
        self.since_trouble < self.timing.suspicion_time()
    }

    /// Updates what this node reports about itself. Returns whether a link has failed or recovered,
    /// or a call is newly delayed. The others are told that at once.
    fn update_own_condition(&mut self) -> bool {
        let old_links = std::mem::take(&mut self.own.links);
        let old_delays = std::mem::take(&mut self.own.delayed_calls);
        self.own.disk = self.disk.lock().speed();

        let mut has_news = false;
        for (id, voter) in &self.voters {
            let state = voter.link.state();
            let was_faulty = matches!(old_links.get(id), Some(LinkState::Faulty(_)));
            has_news |= was_faulty != matches!(state, LinkState::Faulty(_));
            self.own.links.insert(*id, state);

            if let Some(bytes) = voter.large.delayed_bytes {
                has_news |= !old_delays.contains_key(id);
                self.own.delayed_calls.insert(*id, bytes);
            }
        }
        has_news
    }

    pub(super) fn has_hung_disk(&self) -> bool {
        self.disk.lock().speed().hangs(self.timing)
    }

    pub(super) fn new_probe(&mut self, padding: Bytes) -> Probe {
        self.sequence += 1;
        self.own.disk = self.disk.lock().speed();
        Probe {
            incarnation: self.incarnation,
            sequence: self.sequence,
            condition: self.own.clone(),
            padding,
        }
    }

    /// Records a call of any kind, which proves that its sender runs.
    pub(crate) fn note_call(&mut self, from: NodeId) {
        if let Some(voter) = self.voters.get_mut(&from) {
            voter.heard_at = Some(Instant::now());
        }
    }

    /// Records a voter's probe or answer.
    pub(super) fn note_probe(&mut self, from: NodeId, probe: Probe) {
        self.note_call(from);

        // This node also tests the voters to which the sender's calls are delayed.
        for (id, voter) in &mut self.voters {
            voter.large.want(probe.condition.delayed_calls.get(id).copied());
        }

        let Some(voter) = self.voters.get_mut(&from) else {
            return;
        };
        match &voter.newest {
            // The voter has restarted.
            Some((known, _)) if known.incarnation != probe.incarnation => {
                voter.previous_exit = known.condition.exit.clone();
                if voter.previous_exit.as_ref().is_none_or(|exit| exit.is_failure) {
                    voter.restarts.note();
                }
                voter.link = Link::new(self.timing);
            }
            // This probe was overtaken by a later one.
            Some((known, _)) if known.sequence > probe.sequence => return,
            _ => {}
        }
        voter.newest = Some((probe, Instant::now()));
    }

    pub(super) fn end_small_probe(
        &mut self,
        id: NodeId,
        result: &Result<(), CallError>,
        time: Duration,
    ) {
        let Some(voter) = self.voters.get_mut(&id) else {
            return;
        };
        match result {
            Ok(()) => voter.link.note_answer(time),
            Err(CallError::Unreachable(_) | CallError::Lost(_)) => voter.link.note_failure(time),
            Err(CallError::Refused(
                PeerRefusal::Node | PeerRefusal::Storage | PeerRefusal::Cluster,
            )) => {
                // Another store answers there, so the way in which the member's last process ended
                // explains nothing.
                voter.newest.take_if(|(probe, _)| probe.condition.exit.is_some());
                voter.link.note_failure(time);
            }
            // The probe was not sent, or the right node has declined it. Other checks report why.
            Err(_) => voter.link = Link::new(self.timing),
        }
    }

    /// Returns the large probes that are due, each with its size.
    pub(super) fn begin_large_probes(
        &mut self,
        delayed_calls: &BTreeMap<NodeId, usize>,
    ) -> Vec<(NodeId, usize)> {
        let mut due = Vec::new();
        for (id, Voter { link, large, .. }) in &mut self.voters {
            let delayed_bytes = delayed_calls.get(id).copied();
            large.want(delayed_bytes);

            if link.is_responsive() {
                large.delayed_bytes = large.delayed_bytes.max(delayed_bytes);
                due.extend(large.begin().map(|bytes| (*id, bytes)));
            } else {
                large.delayed_bytes = None;
            }
        }
        due
    }

    /// The time limit of a large probe. The handshakes and TCP's slow start take up to ten round
    /// trips.
    pub(super) fn large_timeout(&self, id: NodeId) -> Duration {
        let round_trip = self.voters.get(&id).map(|voter| voter.link.round_trip());
        2 * self.timing.interval + 10 * round_trip.unwrap_or_default()
    }

    pub(super) fn end_large_probe(&mut self, id: NodeId, result: LargeResult, time: Duration) {
        let Some(Voter { link, large, .. }) = self.voters.get_mut(&id) else {
            return;
        };

        large.ended_at = Some(Instant::now());
        large.pause = LARGE_INTERVAL.min(self.timing.interval + 3 * time);
        large.delayed_bytes = None;

        match result {
            LargeResult::Passed => link.large_fault = None,
            LargeResult::Unclear => large.want(Some(large.bytes)),
            LargeResult::Failed(fault) => {
                // The other voters check a new fault at once, which shows whose it is.
                if link.large_fault.replace(fault).is_none() {
                    large.delayed_bytes = Some(large.bytes);
                }
                large.want(Some(large.bytes));
            }
        }
    }

    /// Brings the verdicts up to date. `groups` are the voters.
    pub(super) fn judge(
        &mut self,
        groups: &[BTreeSet<NodeId>],
        leader: Option<NodeId>,
        stalling: &BTreeSet<NodeId>,
    ) {
        let mut survey = Survey {
            timing: self.timing,
            groups,
            stalling,
            conditions: BTreeMap::from([(self.id, &self.own)]),
            running: BTreeSet::from([self.id]),
        };

        // Only recent reports count, and none from a voter that has announced its exit.
        let is_recent = |at: Instant| at.elapsed() <= self.timing.report_life();
        for (id, voter) in self.voters.iter().filter(|(_, voter)| voter.exit().is_none()) {
            if voter.heard_at.is_some_and(is_recent) {
                survey.running.insert(*id);
            }
            if let Some((probe, at)) = &voter.newest
                && is_recent(*at)
            {
                survey.conditions.insert(*id, &probe.condition);
            }
        }

        let before = std::mem::take(&mut self.problems);
        self.faulty.clear();
        for id in self.voters.keys().copied().chain([self.id]) {
            if survey.is_faulty(id) {
                self.faulty.insert(id);
                if leader == Some(id) && survey.is_only_slow(id) {
                    self.damping.note_slow_leader(id);
                }
            }
            if let Some(problem) = survey.explain(id) {
                let since = match before.get(&id) {
                    Some((old, since)) if old.kind == problem.kind => *since,
                    _ => Instant::now(),
                };
                self.problems.insert(id, (problem, since));
            }
        }

        self.damping.note_verdicts(&self.faulty);
        self.own.tolerates_slowness = self.damping.tolerates_slowness();
    }

    pub(super) fn is_faulty(&self, id: NodeId) -> bool {
        self.faulty.contains(&id)
    }

    /// A voter's problem, once it has lasted. A node that stops or starts looks like a network
    /// fault for a moment.
    pub(crate) fn problem(&self, id: NodeId) -> Option<HealthProblem> {
        let (problem, since) = self.problems.get(&id)?;
        (since.elapsed() >= self.timing.silence()).then(|| problem.clone())
    }

    /// The fault of another voter, as this node sees it.
    pub(crate) fn fault(&self, id: NodeId) -> Option<MemberFault> {
        let voter = self.voters.get(&id)?;

        if voter.restarts.is_looping() {
            let cause = match voter.exit().or(voter.previous_exit.as_ref()) {
                Some(exit) => &exit.reason,
                None => "it gave no reason, as when it is killed for lack of memory",
            };
            let message = format!(
                "node {id} has ended and restarted at least {LOOP_RESTARTS} times in a row: {cause}"
            );
            return Some(MemberFault::Restarting(message));
        }
        if let Some(exit) = voter.exit() {
            return Some(MemberFault::Down(format!("it has ended: {}", exit.reason)));
        }
        if let Some(problem) = self.problem(id) {
            return Some(MemberFault::Problem(problem));
        }

        let last_condition = voter.newest.as_ref().map(|(probe, _)| &probe.condition);
        let cause = match voter.link.state() {
            _ if last_condition.is_some_and(|last| last.lacks_descriptors) => {
                "it had run out of file descriptors"
            }
            _ if last_condition.is_some_and(|last| last.disk.hangs(self.timing)) => {
                "its disk had stopped responding"
            }
            LinkState::Faulty(LinkFault::Silent) => {
                "it is silent, so it is paused, switched off or cut off"
            }
            _ => return None,
        };
        Some(MemberFault::Down(cause.to_owned()))
    }
}
