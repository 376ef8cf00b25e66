//! Timeouts and limits of leader election and replication, which openraft carries out.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use openraft::{Config, SnapshotPolicy};

use super::StartError;
use crate::health::links::ProbeTiming;
use crate::patience::Patience;

/// Timing and bounds of consensus. All durations are in milliseconds. The timeouts of elections and
/// calls grow while machines stall.
#[derive(Clone, Debug)]
pub struct Tuning {
    /// The cluster's name, for logs.
    pub cluster_name: String,
    pub heartbeat_ms: u64,
    /// The least time without a leader after which a node stands for election.
    pub election_min_ms: u64,
    /// The greatest such time.
    pub election_max_ms: u64,
    /// How long a leader without a quorum is silent before it probes again; at least twice
    /// `election_max_ms`.
    pub quorum_loss_probe_ms: u64,
    /// How far this node's clock may be from the voters' median.
    pub max_clock_skew_ms: u64,
    /// Whether a lone voter follows any step of its clock, as on a laptop that sleeps for days.
    pub trusts_clock: bool,
    pub append_timeout_ms: u64,
    /// How long a whole snapshot may take to be sent and installed.
    pub snapshot_timeout_ms: u64,
    pub max_append_entries: u64,
    /// The most bytes of entries in one append; a single entry may be longer.
    pub max_append_bytes: usize,
    /// A snapshot is taken, and the log purged, whenever this many entries were applied since the
    /// last.
    pub snapshot_every_entries: u64,
    /// How many entries that a snapshot covers stay in the log, for nodes that are only a little
    /// behind.
    pub keep_log_entries: u64,
    /// How many entries stay at the most for a member that is catching up by a snapshot, or for
    /// continuous backup.
    pub hold_log_entries: u64,
    /// How long one sync of the log may take. After that the disk counts as hung, and the node
    /// ends. As a leader it would otherwise lead on until its memory is full, and then hold up
    /// everybody.
    pub sync_timeout_ms: u64,
    pub max_waiting_commands: usize,
    /// The longest time that a simulated sync of the log takes. It applies with
    /// [`Blocking::Inline`](crate::Blocking::Inline), where disk work takes no time of its own.
    pub simulated_sync_ms: u64,
    /// Added to each simulated sync. A test raises it to make the disk of a running node slow.
    pub simulated_sync_delay_ms: Arc<AtomicU64>,
}

impl Default for Tuning {
    fn default() -> Self {
        Self {
            cluster_name: "mesto".to_owned(),
            heartbeat_ms: 50,
            election_min_ms: 200,
            election_max_ms: 400,
            quorum_loss_probe_ms: 800,
            max_clock_skew_ms: 5_000,
            trusts_clock: false,
            append_timeout_ms: 1_000,
            snapshot_timeout_ms: 60_000,
            max_append_entries: 300,
            max_append_bytes: 1 << 20,
            snapshot_every_entries: 100_000,
            keep_log_entries: 20_000,
            hold_log_entries: 1_000_000,
            sync_timeout_ms: 30_000,
            max_waiting_commands: 4_096,
            simulated_sync_ms: 0,
            simulated_sync_delay_ms: Arc::default(),
        }
    }
}

impl Tuning {
    pub(super) fn patience(&self) -> Patience {
        let heartbeat = Duration::from_millis(self.heartbeat_ms);
        Patience::new(heartbeat, Duration::from_millis(self.election_min_ms))
    }

    pub(super) fn heartbeat_timeout(&self) -> Duration {
        Duration::from_millis(self.heartbeat_ms.max(self.election_min_ms * 3 / 4))
    }

    pub(super) fn probe_timing(&self) -> ProbeTiming {
        ProbeTiming {
            interval: Duration::from_millis(self.election_min_ms),
            late: self.heartbeat_timeout(),
        }
    }

    /// Returns a function that gives the bounds of the next simulated sync.
    pub(super) fn simulated_syncs(&self) -> impl Fn() -> RangeInclusive<u64> + use<> {
        let most_ms = self.simulated_sync_ms;
        let delay_ms = Arc::clone(&self.simulated_sync_delay_ms);
        move || {
            let delay_ms = delay_ms.load(Ordering::Relaxed);
            delay_ms..=delay_ms + most_ms
        }
    }

    /// Translates the settings into openraft's, and validates them.
    pub(super) fn config(&self) -> Result<Config, StartError> {
        let config = Config {
            cluster_name: self.cluster_name.clone(),
            heartbeat_interval: self.heartbeat_ms,
            // `stalls.rs` triggers the heartbeats.
            enable_tick: false,
            // The health monitor lets a node stand once its clock is known to be right.
            enable_elect: false,
            // A follower whose disk was put back from a copy is sent what it lost, instead of being
            // stuck until the next election.
            allow_log_reversion: Some(true),
            election_timeout_min: self.election_min_ms,
            election_timeout_max: self.election_max_ms,
            quorum_loss_probe_interval: Some(self.quorum_loss_probe_ms),
            install_snapshot_timeout: self.snapshot_timeout_ms,
            max_payload_entries: self.max_append_entries,
            snapshot_policy: SnapshotPolicy::LogsSinceLast(self.snapshot_every_entries),
            replication_lag_threshold: self.snapshot_every_entries + self.keep_log_entries,
            // `log_compaction.rs` decides how far the log is purged.
            max_in_snapshot_log_to_keep: u64::MAX,
            enable_pre_vote: Some(true),
            // Followers are sent entries while the leader's own sync is on its way. Measured
            // against the default, side by side: a lone client's booking p50 1.14 to 1.05 ms, 64
            // clients 1,100 to 1,570 bookings a second.
            broadcast_submitted_on_append: Some(true),
            // A restarted leader would stand for election at once, before the health monitor has
            // checked its clock.
            enable_leader_restore: Some(false),
            ..Config::default()
        };

        config.validate().map_err(|error| StartError::Tuning(error.to_string()))
    }
}
