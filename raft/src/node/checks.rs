//! The health checks: one function for each kind of problem.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::Instant;

use super::Inner;
use crate::health::clocks::Comparison;
use crate::health::{HealthProblem, ProblemKind, Severity, describe_ms};
use crate::types::NodeId;

/// A node is not ready once the cluster's time is this far ahead of the clock. Below that, most
/// bookings can still be made.
const DAY_MS: u64 = 86_400_000;

impl Inner {
    /// Runs all checks, and publishes the problems that they find.
    pub(super) fn update_problems(&self, clocks: Option<Comparison>) {
        let skew_ms = clocks.map_or(0, |clocks| clocks.skew_ms);
        self.monitor.skew_ms.store(skew_ms, Ordering::Relaxed);

        if self.is_shut_out() {
            // Whatever else a clone finds concerns only itself, and the remedies would harm the
            // real cluster.
            return self.monitor.publish(Vec::from_iter(self.clone_problem()));
        }

        let probed = self.probes.lock().problem(self.id());
        let problems = [
            self.clone_problem(),
            self.directory_problem(),
            self.diverged(),
            self.hold_problem(),
            self.other_cluster(),
            clocks.and_then(|clocks| self.clock_skew(clocks)),
            clocks.and_then(|clocks| self.time_ahead(clocks)),
            self.address_changed(),
            self.writes_stalled(),
            self.backup_problem(),
            self.disk_full(),
            self.never_called().or_else(|| self.disk_replaced()),
            probed,
            self.no_majority(),
            self.disk_low(),
        ];
        self.monitor.publish(problems.into_iter().flatten().collect());
    }

    /// Whether this node has been out of step with a majority for longer than an election takes.
    pub(super) fn is_out_of_step(&self) -> bool {
        self.out_of_step_for() > self.grace_period()
    }

    pub(super) fn out_of_step_for(&self) -> Duration {
        let since = self.fresh_at.lock().unwrap_or(*self.member_since.lock());
        since.elapsed()
    }

    /// Reports the members whose state differs from this node's. Only the side with a majority
    /// serves on.
    fn diverged(&self) -> Option<HealthProblem> {
        let stored = self.membership();
        let membership = stored.membership();
        let differing: BTreeMap<NodeId, u64> = membership
            .nodes()
            .filter_map(|(id, _)| Some((*id, self.peers.divergence.index_of(*id)?)))
            .collect();
        let index = differing.values().min()?;
        let nodes = name_nodes(differing.keys());

        let (agreeing, others): (Vec<_>, Vec<_>) =
            membership.voter_ids().partition(|voter| !differing.contains_key(voter));
        let (severity, verdict) = if agreeing.len() <= others.len() || self.is_out_of_step() {
            let verdict = "no majority agrees with this node, so it does not serve. If the others \
                           serve, stop it and run `mesto rejoin`, which keeps its directory for an \
                           inquiry";
            (Severity::Refusing, verdict)
        } else {
            (Severity::Warning, "this node serves on with the majority")
        };

        Some(HealthProblem {
            kind: ProblemKind::Diverged,
            severity,
            message: format!(
                "the state of this node differs from that of {nodes} at index {index}: {verdict}"
            ),
        })
    }

    fn clock_skew(&self, clocks: Comparison) -> Option<HealthProblem> {
        let direction = if clocks.skew_ms > 0 { "ahead of" } else { "behind" };
        clocks.is_skewed.then(|| HealthProblem {
            kind: ProblemKind::ClockSkew,
            severity: Severity::Refusing,
            message: format!(
                "the clock of this node is {} {direction} the other nodes' (raft.max_clock_skew_ms is {}): set it right",
                describe_ms(clocks.skew_ms.unsigned_abs()),
                self.monitor.max_skew_ms
            ),
        })
    }

    /// Reports that the cluster's time, which never runs backwards, is ahead of the voters'
    /// clocks.
    fn time_ahead(&self, clocks: Comparison) -> Option<HealthProblem> {
        let cluster_ms = self.progress.now_ms.load(Ordering::Relaxed);
        let ahead_ms = cluster_ms.saturating_sub(clocks.median_ms);
        // The leader's clock and this one may each be off the median by the most that is allowed.
        (ahead_ms > self.monitor.max_skew_ms.saturating_mul(2)).then(|| HealthProblem {
            kind: ProblemKind::TimeAhead,
            severity: if ahead_ms >= DAY_MS { Severity::NotReady } else { Severity::Warning },
            message: format!(
                "the clock is {} behind the cluster's time, so earlier slots count as past: correct \
                 the clock. Only if it is right, wait, or take a backup and run \
                 `mesto restore --reset-time`",
                describe_ms(ahead_ms)
            ),
        })
    }

    /// Reports that this node's configured addresses are not those in the membership.
    pub(super) fn address_changed(&self) -> Option<HealthProblem> {
        let id = self.id();
        let member = self.member(id)?;
        let own = self.monitor.configured.get(&id)?;

        // A node that no peer calls is sent no entries, though it may be up to date until the next
        // write.
        let is_uncalled =
            !self.is_alone() && self.peers.incoming.since_last() > self.grace_period();
        (member.peer != own.peer || member.http != own.http).then(|| HealthProblem {
            kind: ProblemKind::AddressChanged,
            severity: if is_uncalled { Severity::NotReady } else { Severity::Warning },
            message: format!(
                "this node is configured with peer {} and http {}, but the cluster knows it at \
                 peer {} and http {}: if the node has moved, run \
                 `mesto cluster update-node --id {id} --peer {} --http {}`. If this machine is a \
                 copy, stop it",
                own.peer, own.http, member.peer, member.http, own.peer, own.http
            ),
        })
    }

    /// Reports that the leader cannot commit its entries.
    fn writes_stalled(&self) -> Option<HealthProblem> {
        let leader = self.leader()?;
        let is_stalled = if leader == self.id() {
            self.monitor.stalled.load(Ordering::Relaxed)
        } else {
            self.observed_status(leader).is_some_and(|seen| seen.stalled)
        };

        // Without a majority nothing else is to be expected, and that is the better explanation.
        (is_stalled && !self.is_out_of_step()).then(|| HealthProblem {
            kind: ProblemKind::WritesStalled,
            severity: Severity::NotReady,
            message: if self.is_alone() {
                "this node's disk is too slow to store what it writes".to_owned()
            } else {
                format!(
                    "node {leader} leads, but no majority stores what it writes: the other nodes \
                     are down, catching up, or have slow disks"
                )
            },
        })
    }

    fn backup_problem(&self) -> Option<HealthProblem> {
        Some(HealthProblem {
            kind: ProblemKind::Backup,
            severity: Severity::Warning,
            message: self.monitor.backup_problem.lock().clone()?,
        })
    }

    fn disk_full(&self) -> Option<HealthProblem> {
        let lacks_room = self.progress.lacks_room.load(Ordering::Relaxed);
        lacks_room.then(|| HealthProblem {
            kind: ProblemKind::DiskFull,
            severity: Severity::Warning,
            message: "the disk had no room for a snapshot, which backups and members that are far behind need: make room, then run `mesto cluster snapshot` on this node"
                .to_owned(),
        })
    }

    fn disk_low(&self) -> Option<HealthProblem> {
        let free_bytes = (*self.monitor.low_disk_bytes.lock())?;
        Some(HealthProblem {
            kind: ProblemKind::DiskLow,
            severity: Severity::Warning,
            message: format!(
                "the disk is nearly full, with {} MiB left: free some space, because a node exits when its disk is full",
                free_bytes >> 20
            ),
        })
    }

    /// Records that a peer has called this node's id with the id of another disk.
    pub(crate) fn note_call_to_other_disk(&self) {
        *self.monitor.mistaken_at.lock() = Some(Instant::now());
    }

    /// Reports that this node has joined a cluster, and still waits for the leader's first call.
    fn never_called(&self) -> Option<HealthProblem> {
        let own = self.monitor.configured.get(&self.id())?;
        let is_admitted = self.monitor.is_admitted.load(Ordering::Relaxed);
        (is_admitted && self.peers.identity.cluster().is_none()).then(|| HealthProblem {
            kind: ProblemKind::Network,
            severity: Severity::Warning,
            message: format!(
                "this node has joined, but no leader has reached it at its peer address {} yet: \
                 if that lasts, open this port to the other nodes, and check that they serve",
                own.peer
            ),
        })
    }

    /// Reports that this node is empty, although a cluster knows it with data.
    fn disk_replaced(&self) -> Option<HealthProblem> {
        let mistaken_at = *self.monitor.mistaken_at.lock();
        let is_mistaken = mistaken_at.is_some_and(|at| at.elapsed() <= self.grace_period());
        let is_empty = self.peers.identity.cluster().is_none();
        (is_empty && (is_mistaken || self.is_missed())).then(|| HealthProblem {
            kind: ProblemKind::DiskReplaced,
            severity: Severity::Warning,
            message: "a cluster knows this node with data, but its directory is empty: start the \
                      node on its own directory, or stop it and run `mesto rejoin`. With \
                      auto_join, it does that itself while the others have a majority"
                .to_owned(),
        })
    }

    fn no_majority(&self) -> Option<HealthProblem> {
        if self.peers.identity.cluster().is_none() || !self.is_out_of_step() {
            return None;
        }

        // The majority is well, and this node's own problem is the better explanation.
        if self.is_faulty(self.id()) && self.probes.lock().problem(self.id()).is_some() {
            return None;
        }

        let is_removed = self.peers.removed_at().is_some();
        let mut message = if is_removed {
            "this node was removed from the cluster, which goes on without it: stop it. To use its machine again, run `mesto rejoin`"
        } else if self.is_alone() {
            "this node does not keep up with its own log: its disk or its processor is too slow"
        } else {
            "this node reaches no majority, or is far behind it"
        }
        .to_owned();

        if !is_removed {
            if !self.peers.is_confirmed()
                && self.membership().nodes().any(|(id, _)| self.answers_now(*id))
            {
                message.push_str("; other members answer, but cannot call it at its address, so it has moved, is behind a firewall, or is a copy of a machine that is down");
            }
            for (id, error) in self.silent_members() {
                message.push_str(&format!("; node {id}: {error}"));
            }
        }

        Some(HealthProblem { kind: ProblemKind::NoMajority, severity: Severity::Warning, message })
    }

    /// Whether this node has moved to an address at which its peers do not call it. As a leader it
    /// would get no forwarded write.
    pub(super) fn is_unreachable(&self) -> bool {
        self.address_changed().is_some_and(|problem| problem.severity == Severity::NotReady)
    }
}

/// Names nodes in a message: "node 1", or "node 1 and node 2".
pub(super) fn name_nodes<'a>(ids: impl IntoIterator<Item = &'a NodeId>) -> String {
    let names: Vec<String> = ids.into_iter().map(|id| format!("node {id}")).collect();
    names.join(" and ")
}
