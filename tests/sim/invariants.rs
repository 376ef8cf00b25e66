//! Checks Raft's invariants across all nodes, throughout the run.
//!
//! | check | says |
//! |---|---|
//! | one leader a term | no two nodes ever lead in the same term |
//! | logs match | entries of equal index and term are equal, on all nodes |
//! | committed stays | what one node knew to be committed is in every log that reaches that far |
//! | committed on a quorum | when a leader counts an entry as committed, a quorum has it durably |
//! | flushed stays | after a crash a node has every entry that was durable before, and its term |
//! | nothing goes back | term, commit, applied of a process only grow |
//! | applied within commit | what a node has applied is on a quorum's disks, or another node holds it to be committed |
//! | equal digests | states at the same index are equal |
//! | no false alarm | no node takes another's state for a different one |
//! | runs until it is stopped | a node ends only of what was done to its disk |

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use mesto_raft::{EntryMark, NodeId, ProblemKind, Vitals};

use crate::coverage::Event;
use crate::machine::{Machine, Running};
use crate::shared::{Shared, note};

/// The checker's view of a node's log.
#[derive(Debug, Default)]
struct Copy {
    marks: BTreeMap<u64, (u64, [u8; 16])>,
    durable: u64,
    /// The greatest index that was ever in its log.
    last_log: u64,
    /// The process that `seen` is about.
    seen: Option<Vitals>,
    /// Entries up to this index were compared with the committed entries.
    compared: u64,
    /// The highest term in which it led.
    led: u64,
    /// The highest term that it was seen in, by any process on this disk. Consensus shows a term
    /// only once it is flushed, so a node owes it from then on.
    term: u64,
    /// A term whose leader is taken to have cut its log, and within how many looks it must show
    /// that it knows that term.
    alibi: Option<(u64, u32)>,
    /// The greatest index that it ever held to be committed.
    commit: u64,
    /// Its log cannot be read any more, since its disk has failed: what it acknowledged last is not
    /// known.
    unread: bool,
    /// The length of the node's log when its disk was damaged or replaced. Losing entries up to
    /// there is not a violation.
    lost_at: Option<u64>,
}

pub(crate) struct Invariants {
    shared: Arc<Shared>,
    copies: BTreeMap<NodeId, Copy>,
    leaders: BTreeMap<u64, NodeId>,
    /// The hash of every entry ever seen, by index and term.
    entries: BTreeMap<(u64, u64), [u8; 16]>,
    committed: BTreeMap<u64, (u64, [u8; 16])>,
    /// Committed entries up to here were found on a quorum.
    on_quorum: u64,
    digests: BTreeMap<u64, ([u8; 16], NodeId)>,
    /// The groups of voters by which entries may have been committed lately, and when they were
    /// seen last.
    groups: VecDeque<(u64, Vec<BTreeSet<NodeId>>)>,
}

/// For how long a group of voters may have been the one by which an entry was committed, in
/// milliseconds.
const GROUPS_MS: u64 = 2_000;
/// Consensus shows a term only after it has done the work that the term's leader requested, which
/// may take this many checks.
const ALIBI_LOOKS: u32 = 100;

impl Invariants {
    pub(crate) fn new(shared: Arc<Shared>) -> Self {
        Self {
            shared,
            copies: BTreeMap::new(),
            leaders: BTreeMap::new(),
            entries: BTreeMap::new(),
            committed: BTreeMap::new(),
            on_quorum: 0,
            digests: BTreeMap::new(),
            groups: VecDeque::new(),
        }
    }

    /// The terms that had a leader so far.
    pub(crate) fn elections(&self) -> usize {
        self.leaders.len()
    }

    /// The last index that is known to be committed.
    pub(crate) fn committed(&self) -> u64 {
        self.committed.last_key_value().map_or(0, |(index, _)| *index)
    }

    /// A node's process has ended; its disk has been through a crash.
    pub(crate) fn ended(&mut self, id: NodeId) {
        let copy = self.copies.entry(id).or_default();
        let durable = copy.durable;
        copy.marks.retain(|index, _| *index <= durable);
        copy.seen = None;
    }

    /// Marks the current contents of a node's disk as unreliable. Entries that it receives later
    /// are reliable.
    pub(crate) fn lost(&mut self, id: NodeId) {
        let copy = self.copies.entry(id).or_default();
        let last = copy.marks.last_key_value().map_or(0, |(last, _)| *last);
        copy.lost_at = Some(last.max(copy.durable));
    }

    /// The highest term and the last index that a node was seen with.
    pub(crate) fn reached(&self, id: NodeId) -> (u64, u64) {
        self.copies.get(&id).map_or((0, 0), |copy| (copy.term, copy.last_log))
    }

    /// A node's disk was put back from a copy, so it owes nothing that it had.
    pub(crate) fn forget(&mut self, id: NodeId) {
        self.copies.remove(&id);
    }

    pub(crate) fn look(&mut self, machines: &BTreeMap<NodeId, Machine>) {
        let mut leaders = Vec::new();
        // Nodes that have just started come last, because the others' logs may explain what their
        // own logs lack.
        let mut machines = Vec::from_iter(machines);
        machines.sort_by_key(|(id, _)| self.copies.get(id).is_none_or(|copy| copy.seen.is_none()));
        for (id, machine) in machines {
            let Some(running) = machine.running() else {
                continue;
            };
            if machine.paused {
                continue;
            }
            let vitals = running.node.vitals();
            let mut copy = self.copies.remove(id).unwrap_or_default();
            copy.commit = copy.commit.max(vitals.commit);
            copy.last_log = copy.last_log.max(vitals.last_log);
            if !vitals.running || machine.ended().is_some() {
                // It says nothing any more, but what it made durable before it stopped still
                // counts.
                self.read_log(*id, &mut copy, vitals, &running);
                self.copies.insert(*id, copy);
                continue;
            }
            self.compare(*id, &mut copy, vitals, &running);
            self.copies.insert(*id, copy);
            if vitals.leads {
                leaders.push((*id, vitals, running));
            }
        }
        for (id, vitals, running) in leaders {
            self.look_at_quorum(id, vitals, &running);
        }
        self.check_applied();
    }

    fn compare(&mut self, id: NodeId, copy: &mut Copy, vitals: Vitals, running: &Running) {
        match copy.seen {
            None => {
                if !self.check_recovered(id, copy, vitals, running) {
                    return;
                }
            }
            Some(before) => self.check_forward(id, before, vitals),
        }
        self.check_alibi(id, copy, vitals);
        if vitals.leads {
            self.note_leader(id, copy, vitals);
        }
        self.read_log(id, copy, vitals, running);
        self.compare_committed(id, copy, vitals);
        let digest = self.digests.entry(vitals.applied).or_insert((vitals.digest, id));
        if digest.0 != vitals.digest {
            self.shared.fail(
                "equal digests",
                format!("nodes {} and {id} differ at index {}", digest.1, vitals.applied),
            );
        }
        let mut problems = running.node.problems().into_iter();
        if let Some(alarm) = problems.find(|problem| problem.kind == ProblemKind::Diverged) {
            self.shared.fail("no false alarm", format!("node {id}: {}", alarm.message));
        }
        self.count(copy.seen, vitals);
        copy.term = copy.term.max(vitals.term);
        copy.seen = Some(vitals);
    }

    /// Checks the data that a process recovers from its disk at start. Returns `false` if the data
    /// cannot be inspected.
    fn check_recovered(
        &mut self,
        id: NodeId,
        copy: &mut Copy,
        vitals: Vitals,
        running: &Running,
    ) -> bool {
        if copy.lost_at.is_some() {
            return true;
        }
        let last_term = copy.marks.last_key_value().map_or(0, |(_, mark)| mark.0);
        let owed = last_term.max(copy.led).max(copy.term);
        if vitals.term < owed {
            self.shared.fail(
                "flushed stays",
                format!("node {id} is back in term {} but had reached term {owed}", vitals.term),
            );
        }
        let first = vitals.first_log.unwrap_or(vitals.last_log + 1);
        let kept = copy.marks.range(first..).map(|(index, mark)| (*index, *mark));
        let kept: Vec<_> = kept.collect();
        let Some(((from, _), (to, _))) = kept.first().zip(kept.last()) else {
            return true;
        };
        let found = match running.node.log_marks(*from, to + 1) {
            Ok(found) => found,
            // The disk is already failing. Another check decides whether that is allowed; this one
            // waits for the next start.
            Err(_) => return false,
        };
        let found: BTreeMap<u64, (u64, [u8; 16])> =
            found.into_iter().map(|mark| (mark.index, (mark.term, mark.hash))).collect();
        // A leader of a later term may already have replaced what was never committed.
        let last_term = found.last_key_value().map_or(0, |(_, mark)| mark.0);
        for (index, mark) in kept {
            if found.get(&index) != Some(&mark) && last_term <= mark.0 {
                // Or it has had the log cut here, and its own entry is about to follow.
                if index == vitals.last_log + 1
                    && let Some(term) = self.overruled_in(index, mark)
                {
                    copy.alibi = Some((term, ALIBI_LOOKS));
                    break;
                }
                self.shared.fail(
                    "flushed stays",
                    format!(
                        "node {id} had flushed entry {index} of term {}, but after a crash has {:?} there: {vitals:?}",
                        mark.0,
                        found.get(&index).map(|found| found.0)
                    ),
                );
                return true;
            }
        }
        // Any other entries were written before the crash, and are checked again.
        copy.marks.clear();
        copy.compared = 0;
        true
    }

    /// The first later term that has another entry in the place of this one, unless this one was
    /// committed.
    fn overruled_in(&self, index: u64, mark: (u64, [u8; 16])) -> Option<u64> {
        let mut later = self.entries.range((index, mark.0 + 1)..(index + 1, 0));
        let ((_, term), _) = later.next()?;
        (self.committed.get(&index) != Some(&mark)).then_some(*term)
    }

    fn check_alibi(&self, id: NodeId, copy: &mut Copy, vitals: Vitals) {
        match copy.alibi.take().filter(|(term, _)| vitals.term < *term) {
            Some((term, 0)) if copy.lost_at.is_none() => self.shared.fail(
                "flushed stays",
                format!("node {id} lost the end of its log, and has not heard of term {term}"),
            ),
            Some((term, looks @ 1..)) => copy.alibi = Some((term, looks - 1)),
            _ => {}
        }
    }

    fn check_forward(&self, id: NodeId, before: Vitals, now: Vitals) {
        for (what, before, now) in [
            ("term", before.term, now.term),
            ("commit", before.commit, now.commit),
            ("applied", before.applied, now.applied),
        ] {
            if now < before {
                self.shared.fail(
                    "nothing goes back",
                    format!("the {what} of node {id} went from {before} to {now}"),
                );
            }
        }
    }

    /// A node's own word that something is committed is not enough.
    fn check_applied(&self) {
        for (id, copy) in &self.copies {
            let applied = copy.seen.map_or(0, |seen| seen.applied);
            let others = self.copies.iter().filter(|(other, _)| *other != id);
            let known = others.map(|(_, other)| other.commit).max().unwrap_or(0);
            if applied <= self.on_quorum.max(known) {
                continue;
            }
            // The node may have purged the entry already. Then it must have applied the entry that
            // a quorum has there, or the states will differ.
            let marks = match copy.marks.get(&applied) {
                Some(own) => vec![*own],
                None => self.marks_at(applied),
            };
            if !marks.into_iter().any(|mark| self.is_on_quorum(applied, mark)) {
                self.shared.fail(
                    "applied within commit",
                    format!(
                        "node {id} has applied {applied}, which is on no quorum, and no other node knows more than {known} to be committed"
                    ),
                );
            }
        }
    }

    fn note_leader(&mut self, id: NodeId, copy: &mut Copy, vitals: Vitals) {
        copy.led = copy.led.max(vitals.term);
        match self.leaders.insert(vitals.term, id) {
            Some(other) if other != id => {
                self.shared.fail(
                    "one leader a term",
                    format!("nodes {other} and {id} both led in term {}", vitals.term),
                );
            }
            Some(_) => {}
            None => {
                note!(self.shared, "node {id} leads in term {}", vitals.term);
                self.shared.count(Event::Election);
            }
        }
    }

    /// Brings the copy of a node's log up to date.
    fn read_log(&mut self, id: NodeId, copy: &mut Copy, vitals: Vitals, running: &Running) {
        let last_known = copy.marks.last_key_value().map(|(index, _)| *index);
        if last_known.is_some_and(|known| known > vitals.last_log) {
            self.truncated(id, copy, vitals.last_log + 1);
        }
        let first = vitals.first_log.unwrap_or(vitals.last_log + 1);
        copy.marks = copy.marks.split_off(&first);
        let mut from = copy.marks.last_key_value().map_or(first, |(index, _)| *index);
        loop {
            let Ok(read) = running.node.log_marks(from, vitals.last_log + 1) else {
                // It is about to stop, or the entries were just purged.
                copy.unread = true;
                copy.durable = vitals.durable_log;
                return;
            };
            let agrees = read.first().is_none_or(|mark| {
                let known = copy.marks.get(&mark.index);
                known.is_none_or(|known| *known == (mark.term, mark.hash))
            });
            if agrees {
                for mark in read {
                    self.note_entry(id, mark);
                    copy.marks.insert(mark.index, (mark.term, mark.hash));
                }
                break;
            }
            // Entries were replaced since the last look: go back to where the logs agree.
            let back = from.saturating_sub(16).max(first);
            self.truncated(id, copy, back.max(1));
            if back == from {
                copy.marks.clear();
            }
            from = back;
        }
        copy.durable = vitals.durable_log;
        copy.unread = false;
    }

    fn truncated(&self, id: NodeId, copy: &mut Copy, from: u64) {
        self.shared.count(Event::Truncated);
        let gone = copy.marks.split_off(&from);
        copy.compared = copy.compared.min(from - 1);
        for (index, mark) in gone {
            if self.committed.get(&index) == Some(&mark) {
                // Read again, it may be the same; the comparison that follows says so.
                copy.compared = copy.compared.min(index - 1);
            }
        }
        note!(self.shared, "node {id} replaced its log from {from} on");
    }

    fn note_entry(&mut self, id: NodeId, mark: EntryMark) {
        let known = self.entries.entry((mark.index, mark.term)).or_insert(mark.hash);
        if *known != mark.hash {
            self.shared.fail(
                "logs match",
                format!(
                    "node {id} has another entry {} of term {} than others",
                    mark.index, mark.term
                ),
            );
        }
    }

    fn compare_committed(&mut self, id: NodeId, copy: &mut Copy, vitals: Vitals) {
        let from = copy.compared + 1;
        for (index, mark) in copy.marks.range(from..) {
            if *index <= vitals.commit {
                let known = self.committed.entry(*index).or_insert(*mark);
                if known != mark {
                    self.shared.fail(
                        "committed stays",
                        format!(
                            "node {id} holds entry {index} of term {} to be committed, others that of term {}",
                            mark.0, known.0
                        ),
                    );
                }
            }
        }
        copy.compared = vitals.commit;
    }

    /// Checks that the entries a leader counts as committed are on a quorum's disks.
    fn look_at_quorum(&mut self, id: NodeId, vitals: Vitals, running: &Running) {
        self.note_groups(running.node.voters());
        if vitals.commit <= self.on_quorum {
            return;
        }
        let new: Vec<_> = self
            .committed
            .range(self.on_quorum + 1..=vitals.commit)
            .map(|(index, mark)| (*index, *mark))
            .collect();
        for (index, mark) in new {
            if !self.is_on_quorum(index, mark) {
                let all = self.copies.keys();
                let holders: BTreeSet<_> =
                    all.filter(|id| self.has_durably(**id, index, mark)).collect();
                self.shared.fail(
                    "committed on a quorum",
                    format!(
                        "leader {id} counts entry {index} as committed by {:?}, but only {holders:?} have it durably",
                        self.groups.back()
                    ),
                );
            }
        }
        self.on_quorum = vitals.commit;
    }

    /// Returns the mark at `index` from each log that has one.
    fn marks_at(&self, index: u64) -> Vec<(u64, [u8; 16])> {
        let logs = self.copies.values();
        logs.filter_map(|copy| copy.marks.get(&index).copied()).collect()
    }

    /// Whether a quorum of the voters has an entry on its disks.
    fn is_on_quorum(&self, index: u64, mark: (u64, [u8; 16])) -> bool {
        let has = |voter: &&NodeId| self.has_durably(**voter, index, mark);
        let is_quorum =
            |voters: &BTreeSet<NodeId>| voters.iter().filter(has).count() * 2 > voters.len();
        let mut groups = self.groups.iter();
        groups.any(|(_, groups)| groups.iter().all(is_quorum))
    }

    /// An entry may have been committed just before the membership changed.
    fn note_groups(&mut self, groups: Vec<BTreeSet<NodeId>>) {
        let now_ms = self.shared.now_ms();
        self.groups.retain(|(seen_ms, known)| *known != groups && seen_ms + GROUPS_MS >= now_ms);
        self.groups.push_back((now_ms, groups));
    }

    fn has_durably(&self, id: NodeId, index: u64, mark: (u64, [u8; 16])) -> bool {
        let Some(copy) = self.copies.get(&id) else {
            return false;
        };
        // Entries that a damaged disk has lost still count, because the disk did hold them.
        if copy.lost_at.is_some_and(|lost_at| index <= lost_at) {
            return true;
        }
        let first = copy.marks.first_key_value().map_or(copy.durable + 1, |(first, _)| *first);
        let purged = index < first && index <= copy.durable;
        let last = copy.marks.last_key_value().map_or(0, |(last, _)| *last);
        let unread = copy.unread && index > last && index <= copy.durable;
        purged || unread || (index <= copy.durable && copy.marks.get(&index) == Some(&mark))
    }

    fn count(&self, before: Option<Vitals>, now: Vitals) {
        let Some(before) = before else { return };
        if now.snapshot > before.snapshot {
            let installed = now.snapshot > Some(before.last_log);
            self.shared.count(if installed {
                Event::SnapshotInstalled
            } else {
                Event::SnapshotBuilt
            });
        }
        if now.fast_elections > before.fast_elections {
            self.shared.count(Event::FastElection);
        }
        if now.first_log > before.first_log {
            self.shared.count(Event::LogPurged);
        }
    }
}
