//! Timer coalescing for a node's periodic tasks.
//!
//! Waking an idle thread costs more than most of these tasks do. So they all count their intervals
//! from the node's start, and those that are due wake together.

use std::time::Duration;

use tokio::time::{Instant, Sleep, sleep_until};

use super::{Inner, Node};

impl Node {
    /// The moment from which this node's periodic tasks count their intervals.
    pub fn started_at(&self) -> Instant {
        self.inner.started_at
    }
}

impl Inner {
    /// Sleeps until the next multiple of `interval`.
    pub(super) fn tick(&self, interval: Duration) -> Sleep {
        let now = Instant::now();
        let passed = (now - self.started_at).as_nanos() % interval.as_nanos();
        sleep_until(now + interval - Duration::from_nanos_u128(passed))
    }
}
