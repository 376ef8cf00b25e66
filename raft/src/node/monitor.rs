//! The health monitor: runs a node's checks, logs its problems, and keeps it from leading if unfit.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicI64, Ordering};
use std::time::Duration;

use futures_util::future::BoxFuture;
use parking_lot::{Mutex, RwLock};
use tokio::sync::Notify;
use tokio::time::Instant;

use super::{Inner, Node, RETRY_PAUSE, Tuning};
use crate::app::Clock;
use crate::health::clocks::{ClockReading, Clocks, Comparison};
use crate::health::trusted_time::TrustedTime;
use crate::health::{HealthProblem, Severity};
use crate::patience::SlowInstant;
use crate::runtime::random_u64;
use crate::types::{Address, NodeId};

/// How often the monitor checks.
const CHECK_INTERVAL: Duration = Duration::from_millis(100);
/// After this long without a commit, on the slowed clock, a leader with uncommitted entries is
/// stalled.
const STALLED_TIME: Duration = Duration::from_secs(2);
/// How long a leader must be unfit before it hands over. When all clocks jump together, each seems
/// skewed for a moment.
const HANDOVER_DELAY: Duration = Duration::from_secs(1);

pub(super) struct Monitor {
    clock: Arc<dyn Clock>,
    pub(super) clocks: Mutex<Clocks>,
    pub(super) max_skew_ms: u64,
    pub(super) skew_ms: AtomicI64,
    /// [`Inner::grace_period`] while no timeout is raised.
    pub(super) grace_period: Duration,
    /// The nodes of the configuration.
    pub(super) configured: BTreeMap<NodeId, Address>,
    /// Why continuous backup fails, if it does.
    pub(super) backup_problem: Mutex<Option<String>>,
    /// Whether this node leads and cannot commit.
    pub(super) stalled: AtomicBool,
    /// When a peer last called this node with the id of another disk.
    pub(super) mistaken_at: Mutex<Option<Instant>>,
    /// See [`Node::expect_first_call`].
    pub(super) is_admitted: AtomicBool,
    /// The free space, while the disk is nearly full.
    pub(super) low_disk_bytes: Mutex<Option<u64>>,
    /// Notified to poll the members for their status at once.
    pub(super) poll_now: Notify,
    /// The known problems, the most severe first.
    problems: RwLock<Vec<HealthProblem>>,
}

impl Monitor {
    pub(super) fn new(
        node: NodeId,
        clock: Arc<dyn Clock>,
        last_run_ms: u64,
        configured: BTreeMap<NodeId, Address>,
        tuning: &Tuning,
    ) -> Self {
        let max_skew_ms = tuning.max_clock_skew_ms;
        let mut clocks = Clocks::new(node, max_skew_ms, clock.now_ms());
        clocks.trusted = TrustedTime::after(last_run_ms);
        clocks.is_trusted = tuning.trusts_clock;

        Self {
            clocks: Mutex::new(clocks),
            clock,
            max_skew_ms,
            skew_ms: AtomicI64::new(0),
            grace_period: Duration::from_millis(4 * tuning.election_max_ms),
            configured,
            backup_problem: Mutex::default(),
            stalled: AtomicBool::new(false),
            mistaken_at: Mutex::new(None),
            is_admitted: AtomicBool::new(false),
            low_disk_bytes: Mutex::new(None),
            poll_now: Notify::new(),
            problems: RwLock::default(),
        }
    }

    pub(super) fn now_ms(&self) -> u64 {
        self.clock.now_ms()
    }

    pub(super) fn read_clock(&self) -> ClockReading {
        self.clocks.lock().read_own(self.clock.now_ms())
    }

    /// The worst problem, if it is at least that severe.
    pub(super) fn problem(&self, severity: Severity) -> Option<HealthProblem> {
        let problems = self.problems.read();
        problems.first().filter(|worst| worst.severity >= severity).cloned()
    }

    /// Replaces the problems, and logs those that begin or end.
    pub(super) fn publish(&self, mut problems: Vec<HealthProblem>) {
        problems.sort_by_key(|problem| std::cmp::Reverse(problem.severity));
        let before = std::mem::replace(&mut *self.problems.write(), problems.clone());

        for new in &problems {
            let is_known =
                before.iter().any(|old| old.kind == new.kind && old.severity == new.severity);
            if is_known {
                continue;
            }

            let problem = new.kind.name();
            let message = &new.message;
            match new.severity {
                Severity::Warning => tracing::warn!(problem, "{message}"),
                Severity::NotReady | Severity::Refusing => tracing::error!(problem, "{message}"),
            }
        }

        for old in before {
            if problems.iter().all(|new| new.kind != old.kind) {
                tracing::info!(problem = old.kind.name(), "the problem is over");
            }
        }
    }
}

impl Node {
    /// Returns this node's known problems, the most severe first.
    pub fn problems(&self) -> Vec<HealthProblem> {
        self.inner.monitor.problems.read().clone()
    }

    /// The worst problem, if it is at least that severe. Cheap enough for every request.
    pub fn problem(&self, severity: Severity) -> Option<HealthProblem> {
        let inner = &self.inner;
        let monitor = &self.inner.monitor;

        // Until the next check, a request would be served by the wrong time.
        let has_jumped = monitor.clocks.lock().take_jump(monitor.clock.now_ms());
        if has_jumped {
            inner.update_problems(inner.compare_clocks());
        }
        monitor.problem(severity)
    }

    /// Raises the problem of a nearly full disk with its free bytes, or ends it with `None`.
    pub fn set_low_disk(&self, free_bytes: Option<u64>) {
        *self.inner.monitor.low_disk_bytes.lock() = free_bytes;
    }

    /// How far this node's clock is ahead of the voters' median, in milliseconds; negative if it is
    /// behind.
    pub fn clock_skew_ms(&self) -> i64 {
        self.inner.monitor.skew_ms.load(Ordering::Relaxed)
    }

    /// Returns `clock_ms`, a reading of this node's clock, or the voters' time if that clock is
    /// wrong. After a [read barrier](Node::read_barrier), the clock has been compared with another.
    pub fn corrected_ms(&self, clock_ms: u64) -> u64 {
        self.inner.monitor.clocks.lock().corrected_ms(clock_ms)
    }

    /// Whether this node is in step with a majority and has no problem that keeps it from serving.
    pub fn is_ready(&self) -> bool {
        let grace_period = self.inner.grace_period();
        self.staleness().is_some_and(|age| age <= grace_period)
            && self.problem(Severity::NotReady).is_none()
    }

    /// Asks the other nodes now, and brings [`Node::problems`] up to date. Await it once, after the
    /// node begins to serve peers and before it serves its first client.
    pub fn check_health(&self) -> BoxFuture<'_, ()> {
        Box::pin(async {
            let inner = &self.inner;
            inner.ask_members().await;
            inner.ask_before_serving().await;
            inner.update_problems(inner.compare_clocks());
        })
    }
}

impl Inner {
    /// Longer than any election that goes well.
    pub(super) fn grace_period(&self) -> Duration {
        self.patience().scale(self.monitor.grace_period)
    }

    /// Compares this node's clock with the voters'. `None` while too few of theirs are known.
    pub(super) fn compare_clocks(&self) -> Option<Comparison> {
        let membership = self.membership();
        let voters: Vec<NodeId> = membership.voter_ids().collect();
        let cluster_ms = self.progress.now_ms.load(Ordering::Relaxed);
        let monitor = &self.monitor;
        let mut clocks = monitor.clocks.lock();
        clocks.compare(monitor.clock.now_ms(), &voters, cluster_ms)
    }

    /// Compares the clocks, and waits a moment for a majority's if they are not known.
    pub(super) async fn await_clocks(&self) -> Option<Comparison> {
        let end = Instant::now() + self.small_timeout();
        loop {
            let comparison = self.compare_clocks();
            if comparison.is_some() || Instant::now() >= end {
                return comparison;
            }
            self.monitor.poll_now.notify_one();
            tokio::time::sleep(RETRY_PAUSE).await;
        }
    }

    /// Waits until this node's clock has recently been compared with another. Returns `false` if
    /// `end` comes first.
    pub(super) async fn await_reference_clock(&self, end: Instant) -> bool {
        let has_reference = || self.monitor.clocks.lock().reference_ms().is_some();
        while !has_reference() {
            self.compare_clocks();
            if has_reference() {
                break;
            }
            if Instant::now() + RETRY_PAUSE >= end {
                return false;
            }
            self.monitor.poll_now.notify_one();
            tokio::time::sleep(RETRY_PAUSE).await;
        }
        true
    }
}

/// Runs the health checks again and again, and decides each time whether this node may lead.
pub(super) async fn run(inner: Arc<Inner>) {
    let mut stall = Stall::default();
    let mut unfit_since = None;

    loop {
        // The grace period of an empty node begins only when it is admitted to a cluster.
        if inner.peers.identity.cluster().is_none() {
            *inner.member_since.lock() = Instant::now();
        }

        let is_stalled = stall.check(inner.uncommitted_after(), inner.patience().now());
        inner.monitor.stalled.store(is_stalled, Ordering::Relaxed);

        let clocks = inner.compare_clocks();
        inner.update_problems(clocks);
        let is_skewed = clocks.is_some_and(|clocks| clocks.is_skewed);
        if clocks.is_none() || is_skewed {
            inner.monitor.poll_now.notify_one();
        }

        // A node with a wrong clock, or one that its peers cannot call, is unfit to lead.
        let is_unfit = is_skewed || inner.is_unreachable();
        if !is_unfit {
            unfit_since = None;
        } else if unfit_since.is_none() {
            unfit_since = Some(Instant::now());
        }
        let unfit_for = unfit_since.map(|since| since.elapsed());

        // An unfit node may have the longest log, and then no other can be elected until it has led
        // for a moment.
        let is_needed = unfit_for > Some(inner.grace_period()) && inner.is_out_of_step();
        let may_stand = clocks.is_some() && (!is_unfit || is_needed);
        inner.raft.runtime_config().elect(may_stand);
        inner.failover.may_stand.store(may_stand, Ordering::Relaxed);

        if is_skewed && unfit_for > Some(HANDOVER_DELAY) && inner.raft.is_leader() {
            // If it fails, the next check tries again.
            let _ = inner.hand_over(None).await;
        }

        if may_stand {
            inner.tick(CHECK_INTERVAL).await;
        } else {
            // An overdue election begins as soon as a check allows it. All nodes tick together, so
            // after a partition they would stand at the same moment, and split the vote.
            let percent = 100 - (random_u64() % 75) as u32;
            tokio::time::sleep(CHECK_INTERVAL * percent / 100).await;
        }
    }
}

/// A leader's commit index while it stands still below the end of its log, and since when it has.
#[derive(Default)]
struct Stall(Option<(u64, SlowInstant)>);

impl Stall {
    /// Returns whether the leader is stalled. `commit` is its commit index, if it has entries after
    /// that.
    fn check(&mut self, commit: Option<u64>, now: SlowInstant) -> bool {
        match self.0 {
            Some((known, since)) if commit == Some(known) => now - since >= STALLED_TIME,
            _ => {
                self.0 = commit.map(|commit| (commit, now));
                false
            }
        }
    }
}
