//! The state of the link to one other voter, from the results of [probes](crate::node::probes).

use std::collections::VecDeque;
use std::time::Duration;

use serde::{Deserialize, Serialize};

/// How many of the latest small probes tell whether a link is slow.
const WINDOW_PROBES: usize = 25;
/// A link is slow if this many of them were late. One stall of the network or of a process does not
/// reach that.
const SLOW_PROBES: usize = 12;
/// With this many late probes, a link no longer counts as good.
const DOUBTFUL_PROBES: usize = 6;
/// A slow link has recovered when this many probes in a row were in time.
const RECOVERY_PROBES: usize = 5;

/// The intervals and limits of probes. They follow the election timeouts, which an operator raises
/// for a slow network, and which grow while machines stall.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ProbeTiming {
    /// The time between two small probes after a sign of trouble. A call that takes longer than
    /// this is such a sign, and a reason for a large probe.
    pub(crate) interval: Duration,
    /// A slower round trip is too slow for heartbeats.
    pub(crate) late: Duration,
}

impl ProbeTiming {
    pub(crate) fn scaled(self, factor: u32) -> Self {
        Self { interval: self.interval * factor, late: self.late * factor }
    }

    /// A link or a disk that is silent for this long has failed.
    pub(crate) fn silence(self) -> Duration {
        5 * self.interval
    }

    /// The time between two small probes while all is well.
    pub(crate) fn healthy_interval(self) -> Duration {
        5 * self.interval
    }

    /// How long probes stay frequent after the last sign of trouble.
    pub(crate) fn suspicion_time(self) -> Duration {
        10 * self.interval
    }

    /// How long a voter's report counts.
    pub(crate) fn report_life(self) -> Duration {
        7 * self.interval
    }

    /// How long a small probe waits for its answer.
    pub(crate) fn timeout(self) -> Duration {
        10 * self.interval
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum LinkFault {
    Silent,
    Refused,
    Slow,
    /// Only the connections that are already open work.
    NewConnections,
    /// Only small messages arrive in time.
    LargeMessages,
}

/// The gap between good and faulty keeps the leader in place when all links degrade or recover at
/// about the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum LinkState {
    Good,
    Doubtful,
    Faulty(LinkFault),
}

pub(crate) struct Link {
    pub(crate) timing: ProbeTiming,
    /// The time since the last answer in which this process has run. A node that was paused must
    /// not blame its peers.
    silent_for: Duration,
    /// Whether a probe was sent after the last answer.
    awaits_answer: bool,
    is_refused: bool,
    /// The round trips of the latest probes, the newest first. A lost one counts as the timeout.
    round_trips: VecDeque<Duration>,
    /// The result of the last large probe.
    pub(crate) large_fault: Option<LinkFault>,
}

impl Link {
    pub(crate) fn new(timing: ProbeTiming) -> Self {
        Self {
            timing,
            silent_for: Duration::ZERO,
            awaits_answer: false,
            is_refused: false,
            round_trips: VecDeque::new(),
            large_fault: None,
        }
    }

    pub(crate) fn pass_time(&mut self, time: Duration) {
        // A peer is not to blame for the long pause between two probes of a healthy cluster.
        if self.awaits_answer || self.silent_for < self.timing.interval {
            self.silent_for += time;
        }

        // A peer that returns from an outage is judged anew.
        if self.is_down() {
            self.round_trips.clear();
            self.large_fault = None;
        }
    }

    pub(crate) fn note_sent(&mut self) {
        self.awaits_answer = true;
    }

    pub(crate) fn note_answer(&mut self, round_trip: Duration) {
        self.awaits_answer = false;
        self.silent_for = Duration::ZERO;
        self.is_refused = false;
        self.note_probe(round_trip);
    }

    /// Records a probe that has failed after `time`. A quick failure counts as a refusal.
    pub(crate) fn note_failure(&mut self, time: Duration) {
        self.is_refused = time <= self.timing.late;
        self.note_probe(self.timing.timeout());
    }

    fn note_probe(&mut self, round_trip: Duration) {
        self.round_trips.push_front(round_trip);
        self.round_trips.truncate(WINDOW_PROBES);
    }

    /// The best of the last few round trips.
    pub(crate) fn round_trip(&self) -> Duration {
        let latest = self.round_trips.iter().take(RECOVERY_PROBES);
        latest.copied().min().unwrap_or_default()
    }

    fn is_down(&self) -> bool {
        self.silent_for >= self.timing.silence()
    }

    /// Whether small probes pass at the moment, so that the failure of a large one would mean
    /// something.
    pub(crate) fn is_responsive(&self) -> bool {
        // One late answer is normal on a busy machine.
        let mut latest = self.round_trips.iter().take(2);
        let is_quick = latest.any(|time| *time <= self.timing.late);
        is_quick && !self.is_refused && self.silent_for <= self.timing.silence() / 2
    }

    /// Whether the newest probe was late, has failed, or is overdue.
    pub(crate) fn is_late(&self) -> bool {
        self.round_trips.front().is_some_and(|time| *time > self.timing.late)
            || self.silent_for > self.timing.interval + self.timing.late
    }

    pub(crate) fn state(&self) -> LinkState {
        if self.is_down() {
            let fault = if self.is_refused { LinkFault::Refused } else { LinkFault::Silent };
            return LinkState::Faulty(fault);
        }

        let is_late = |time: &Duration| *time > self.timing.late;
        let late_probes = self.round_trips.iter().copied().filter(is_late).count();
        let is_still_late = self.round_trips.iter().take(RECOVERY_PROBES).any(is_late);
        if is_still_late && late_probes >= SLOW_PROBES {
            return LinkState::Faulty(LinkFault::Slow);
        }
        if let Some(fault) = self.large_fault {
            return LinkState::Faulty(fault);
        }

        if self.is_responsive()
            && self.round_trips.len() >= RECOVERY_PROBES
            && late_probes < DOUBTFUL_PROBES
        {
            LinkState::Good
        } else {
            LinkState::Doubtful
        }
    }
}
