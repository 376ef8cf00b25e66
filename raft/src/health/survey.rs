//! Decides which voter is faulty, from what all voters report about their links and disks.
//!
//! Every judgement is a comparison. A voter is faulty if a majority has trouble with it, and could
//! work without it. Where all are equally badly off, as in a ring or under overload, none is
//! faulty, and so the leader stays.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::disk_speed::DiskSpeed;
use super::links::{LinkFault, LinkState, ProbeTiming};
use super::{HealthProblem, ProblemKind, Severity, describe_ms};
use crate::types::NodeId;

/// A voter's report about itself, which travels with each probe and each answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Condition {
    /// How its calls to each other voter fare.
    pub(crate) links: BTreeMap<NodeId, LinkState>,
    /// The voters to which a call of this many bytes has just been delayed. The receiver tries that
    /// size too.
    pub(crate) delayed_calls: BTreeMap<NodeId, usize>,
    pub(crate) disk: DiskSpeed,
    pub(crate) lacks_descriptors: bool,
    /// See [`damping`](super::damping).
    pub(crate) tolerates_slowness: bool,
    pub(crate) exit: Option<Exit>,
}

impl Condition {
    pub(crate) fn shows_trouble(&self, timing: ProbeTiming) -> bool {
        self.links.values().any(|link| *link != LinkState::Good)
            || !self.delayed_calls.is_empty()
            || self.disk.is_slow(timing)
            || self.lacks_descriptors
            || self.exit.is_some()
    }
}

/// Why a process is ending.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Exit {
    pub(crate) reason: String,
    /// False if it was asked to stop.
    pub(crate) is_failure: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FaultKind {
    Slowness,
    Failure,
}

/// The reports of the voters, as this node knows them.
pub(crate) struct Survey<'a> {
    pub(crate) timing: ProbeTiming,
    /// The voters; two groups while the membership changes.
    pub(crate) groups: &'a [BTreeSet<NodeId>],
    /// The voters whose processes stall for longer than the timeouts allow.
    pub(crate) stalling: &'a BTreeSet<NodeId>,
    /// This node's own condition, and those that it has heard recently.
    pub(crate) conditions: BTreeMap<NodeId, &'a Condition>,
    /// The voters that have recently called or answered, and this node.
    pub(crate) running: BTreeSet<NodeId>,
}

impl Survey<'_> {
    /// Whether a majority has trouble with `node`, and one of that majority could lead the rest.
    pub(crate) fn is_faulty(&self, node: NodeId) -> bool {
        let reporting = self.conditions.keys().copied();
        let troubled: Vec<NodeId> =
            reporting.filter(|voter| self.has_trouble_with(*voter, node)).collect();

        troubled.iter().any(|candidate| {
            let follows = |voter: &&NodeId| {
                troubled.contains(voter) && self.are_connected(*candidate, **voter)
            };
            let has_majority =
                |group: &BTreeSet<NodeId>| 2 * group.iter().filter(follows).count() > group.len();
            self.groups.iter().all(has_majority)
        })
    }

    /// Whether `voter` is sound itself, and would be served badly with `node` as its leader.
    fn has_trouble_with(&self, voter: NodeId, node: NodeId) -> bool {
        let own = self.conditions[&voter];
        let is_sound = !own.lacks_descriptors && own.exit.is_none() && !own.disk.hangs(self.timing);
        if voter == node || !is_sound {
            return false;
        }

        match self.trouble(voter, node) {
            Some(FaultKind::Failure) => true,
            Some(FaultKind::Slowness) => !own.tolerates_slowness,
            None => false,
        }
    }

    /// Whether load could explain all the trouble with `node`.
    pub(crate) fn is_only_slow(&self, node: NodeId) -> bool {
        let troubles = self.conditions.keys().filter_map(|voter| self.trouble(*voter, node));
        troubles.max() == Some(FaultKind::Slowness)
    }

    /// The worst trouble that `voter` has with `node`: on the links between them, or with the
    /// machine of `node`.
    fn trouble(&self, voter: NodeId, node: NodeId) -> Option<FaultKind> {
        let link_faults = [self.link_fault(voter, node), self.link_fault(node, voter)];
        let link_troubles = link_faults.into_iter().flatten().map(|fault| match fault {
            LinkFault::Slow | LinkFault::LargeMessages => FaultKind::Slowness,
            LinkFault::Silent | LinkFault::Refused | LinkFault::NewConnections => {
                FaultKind::Failure
            }
        });

        link_troubles.chain(self.machine_trouble(voter, node)).max()
    }

    /// Whether `node` is out of file descriptors, or has a much worse disk than `voter`.
    fn machine_trouble(&self, voter: NodeId, node: NodeId) -> Option<FaultKind> {
        let suspect = self.conditions.get(&node)?;
        let has_worse_disk = suspect.disk.is_worse_than(self.conditions[&voter].disk, self.timing);

        if suspect.lacks_descriptors || (has_worse_disk && suspect.disk.hangs(self.timing)) {
            Some(FaultKind::Failure)
        } else if has_worse_disk {
            Some(FaultKind::Slowness)
        } else {
            None
        }
    }

    fn are_connected(&self, one: NodeId, other: NodeId) -> bool {
        let is_good = |from, to| self.link(from, to) == Some(LinkState::Good);
        one == other || (is_good(one, other) && is_good(other, one))
    }

    fn link(&self, from: NodeId, to: NodeId) -> Option<LinkState> {
        self.conditions.get(&from)?.links.get(&to).copied()
    }

    fn link_fault(&self, from: NodeId, to: NodeId) -> Option<LinkFault> {
        match self.link(from, to)? {
            LinkState::Faulty(fault) => Some(fault),
            LinkState::Good | LinkState::Doubtful => None,
        }
    }

    /// The fault of a link, unless it is a delay that the stalls at one of its ends explain.
    fn network_fault(&self, from: NodeId, to: NodeId) -> Option<LinkFault> {
        let fault = self.link_fault(from, to)?;
        let is_delay = !matches!(fault, LinkFault::Silent | LinkFault::Refused);
        let has_stalls = self.stalling.contains(&from) || self.stalling.contains(&to);
        if is_delay && has_stalls { None } else { Some(fault) }
    }

    /// The cause of the trouble with a voter that runs. A fault of the machine comes first, because
    /// it can make links fail too.
    pub(crate) fn explain(&self, node: NodeId) -> Option<HealthProblem> {
        let condition = self.conditions.get(&node);
        let (kind, message) = if condition.is_some_and(|condition| condition.lacks_descriptors) {
            let message = format!(
                "node {node} has run out of file descriptors, and can open no file or connection"
            );
            (ProblemKind::OpenFiles, message)
        } else if let Some(message) = self.explain_disk(node) {
            (ProblemKind::DiskSlow, message)
        } else {
            (ProblemKind::Network, self.explain_links(node)?)
        };

        Some(HealthProblem { kind, severity: Severity::Warning, message })
    }

    fn explain_disk(&self, node: NodeId) -> Option<String> {
        let disk = self.conditions.get(&node)?.disk;
        if self.stalling.contains(&node) && !disk.hangs(self.timing) {
            // The times of its writes include its stalls.
            return None;
        }

        let describe = |time: std::time::Duration| {
            describe_ms(u64::try_from(time.as_millis()).unwrap_or(u64::MAX))
        };

        let is_better = |other: &&Condition| disk.is_worse_than(other.disk, self.timing);
        if !self.conditions.values().any(is_better) {
            None
        } else if disk.hangs(self.timing) {
            Some(format!(
                "the disk of node {node} hangs: a write has waited for {}",
                describe(disk.waiting)
            ))
        } else {
            Some(format!(
                "the disk of node {node} takes {} or more for each write",
                describe(disk.shortest)
            ))
        }
    }

    /// A failing link is reported for its faulty end if it has one, and otherwise for the caller.
    fn explain_links(&self, node: NodeId) -> Option<String> {
        if !self.running.contains(&node) {
            return None;
        }

        // The other nodes are grouped by direction and fault, and each group becomes one clause.
        let is_faulty = self.is_faulty(node);
        let mut failures = BTreeMap::<(&str, LinkFault), Vec<String>>::new();
        for other in self.running.iter().filter(|other| !self.is_faulty(**other)) {
            if is_faulty && let Some(fault) = self.network_fault(*other, node) {
                failures.entry(("to", fault)).or_default().push(format!("from node {other}"));
            }
            if let Some(fault) = self.network_fault(node, *other) {
                failures.entry(("from", fault)).or_default().push(format!("to node {other}"));
            }
        }

        let mut clauses = Vec::new();
        for ((direction, fault), others) in failures {
            let symptom = match fault {
                LinkFault::Silent => "get no answer",
                LinkFault::Refused => "are refused",
                LinkFault::Slow => "are slow",
                LinkFault::NewConnections => "fail on new connections",
                LinkFault::LargeMessages => "lose or delay large messages",
            };
            clauses.push(format!("calls {direction} it {symptom} ({})", others.join(" and ")));
        }

        if clauses.is_empty() {
            return None;
        }
        Some(format!("node {node} runs, but {}", clauses.join(", and ")))
    }
}
