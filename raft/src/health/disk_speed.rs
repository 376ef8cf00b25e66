//! Measures how long the log's disk takes, for comparison with the other voters' disks.

use std::collections::VecDeque;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::links::ProbeTiming;

/// A disk is slow if this many writes in a row were.
const SAMPLES: usize = 5;
/// How many times as long as another a disk must take to count as worse.
const WORSE_FACTOR: u32 = 4;
/// After this long without a write, a slow disk may have recovered unnoticed.
const SAMPLE_LIFE: Duration = Duration::from_secs(60);

/// Times one append at a time, so that a single slow sync gives a single sample.
#[derive(Default)]
pub(crate) struct DiskTimer {
    began_at: Option<Instant>,
    ended_at: Option<Instant>,
    samples: VecDeque<Duration>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DiskSpeed {
    /// How long the current write has taken so far.
    pub(crate) waiting: Duration,
    /// The bounds of the latest writes. The shortest is zero if too little is known.
    pub(crate) shortest: Duration,
    pub(crate) longest: Duration,
}

impl DiskTimer {
    /// Returns whether this append is timed. If so, [`DiskTimer::end`] must follow.
    pub(crate) fn begin(&mut self) -> bool {
        if self.began_at.is_some() {
            return false;
        }
        self.began_at = Some(Instant::now());
        true
    }

    pub(crate) fn end(&mut self) {
        if let Some(began_at) = self.began_at.take() {
            let now = Instant::now();
            self.ended_at = Some(now);
            self.samples.push_front(now - began_at);
            self.samples.truncate(SAMPLES);
        }
    }

    pub(crate) fn speed(&self) -> DiskSpeed {
        let mut speed = DiskSpeed {
            waiting: self.began_at.map_or_default(|at| at.elapsed()),
            shortest: Duration::ZERO,
            longest: self.samples.iter().copied().max().unwrap_or_default(),
        };

        let is_recent = self.ended_at.is_some_and(|at| at.elapsed() <= SAMPLE_LIFE);
        if is_recent && self.samples.len() == SAMPLES {
            speed.shortest = self.samples.iter().copied().min().unwrap_or_default();
        }
        speed
    }
}

impl DiskSpeed {
    pub(crate) fn hangs(self, timing: ProbeTiming) -> bool {
        self.waiting >= timing.silence()
    }

    /// Whether the current write is slow, or all of the latest were.
    pub(crate) fn is_slow(self, timing: ProbeTiming) -> bool {
        self.waiting.max(self.shortest) >= timing.interval / 2
    }

    /// Whether this disk is slow, and at its best much slower than the other at its worst.
    pub(crate) fn is_worse_than(self, other: Self, timing: ProbeTiming) -> bool {
        let own_best =
            if self.hangs(timing) { self.waiting.max(self.shortest) } else { self.shortest };
        let other_worst = other.longest.max(other.waiting);
        own_best >= timing.interval / 2 && own_best / WORSE_FACTOR > other_worst
    }
}
