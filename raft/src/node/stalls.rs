//! Stall detection: measures how late this node's timers fire.
//!
//! The [factor of its timeouts](crate::patience) is set from what the voters have measured.
//!
//! The factor follows the steadiest majority. So one machine that stalls among healthy ones raises
//! no timeout, and is replaced at once if it leads.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::Instant;

use super::Inner;
use crate::types::NodeId;

/// How long a stall is remembered.
const WINDOW: Duration = Duration::from_secs(120);

/// When each recent stall of this process ended, and its length.
#[derive(Default)]
struct Stalls(VecDeque<(Instant, Duration)>);

impl Stalls {
    /// The second longest recent stall. A single one says little about the next minutes.
    fn repeated(&mut self) -> Duration {
        while self.0.pop_front_if(|(at, _)| at.elapsed() > WINDOW).is_some() {}

        let mut longest = Duration::ZERO;
        let mut second = Duration::ZERO;
        for &(_, length) in &self.0 {
            second = second.max(length.min(longest));
            longest = longest.max(length);
        }
        second
    }
}

/// Measures stalls, adapts the timeouts and has a leader send heartbeats, at the heartbeats' interval.
pub(super) async fn watch_stalls(inner: Arc<Inner>) {
    let patience = inner.patience();
    let mut stalls = Stalls::default();

    loop {
        let tick = inner.tick(patience.heartbeat);
        let due = tick.deadline();
        tick.await;
        let delay = due.elapsed();
        if patience.is_stall(delay) {
            stalls.0.push_back((Instant::now(), delay));
        }
        let stall_ms = u64::try_from(stalls.repeated().as_millis()).unwrap_or(u64::MAX);
        inner.stall_ms.store(stall_ms, Ordering::Relaxed);

        let before = patience.factor();
        patience.adapt_to(inner.stall_of_majority());
        let factor = patience.factor();
        if factor > before {
            tracing::warn!(factor, "most machines stall, so timeouts are raised");
        } else if factor < before && factor == 1 {
            tracing::info!("timeouts are back to normal");
        }

        // openraft's own timer would slow down with its clock, and a dead leader would be noticed
        // late.
        if inner.raft.is_leader() {
            // This fails only if consensus has ended, which ends the node.
            let _ = inner.raft.trigger().heartbeat().await;
        }
    }
}

impl Inner {
    /// The length of each voter's repeated stalls, for those that are up.
    fn stalls_of_voters(&self) -> BTreeMap<NodeId, Duration> {
        let membership = self.membership();
        let stalls = membership.voter_ids().filter_map(|id| {
            let stall_ms = if id == self.id() {
                self.stall_ms.load(Ordering::Relaxed)
            } else {
                self.answers.lock().get(&id)?.recent()?.stall_ms
            };
            Some((id, Duration::from_millis(stall_ms)))
        });
        stalls.collect()
    }

    /// The longest stall in the steadiest majority, or among all that are up if they are fewer.
    fn stall_of_majority(&self) -> Duration {
        let majority = self.membership().voter_ids().count() / 2 + 1;
        let mut stalls: Vec<Duration> = self.stalls_of_voters().into_values().collect();
        stalls.sort_unstable();
        stalls.into_iter().take(majority).max().unwrap_or_default()
    }

    /// The voters that stall for longer than the present timeouts allow.
    pub(super) fn stalling_voters(&self) -> BTreeSet<NodeId> {
        let patience = self.patience();
        let mut stalls = self.stalls_of_voters();
        stalls.retain(|_, stall| patience.factor_for(*stall) > patience.factor());
        stalls.into_keys().collect()
    }
}
