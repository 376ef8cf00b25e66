//! A follower's record of its leader's heartbeats: the last one, and their recent intervals.

use std::time::Duration;

use tokio::time::Instant;

use crate::patience::{Patience, SlowInstant};
use crate::types::Vote;

/// A gap is remembered for between one and two of these.
const WINDOW: Duration = Duration::from_secs(30);

pub(super) struct Heartbeats {
    /// A gap this long is an outage of this node or its link, because a leader would have been
    /// replaced meanwhile.
    outage: Duration,
    /// The leader's vote, and since when it has been heard without an outage.
    leader: Option<(Vote, Instant)>,
    last_at: Instant,
    /// The same moment on the slowed clock, on which gaps are measured.
    last_reading: SlowInstant,
    window_began_at: Instant,
    longest_in_previous_window: Duration,
    longest_in_window: Duration,
}

impl Heartbeats {
    pub(super) fn new(outage: Duration, reading: SlowInstant) -> Self {
        Self {
            outage,
            leader: None,
            last_at: Instant::now(),
            last_reading: reading,
            window_began_at: Instant::now(),
            longest_in_previous_window: Duration::ZERO,
            longest_in_window: Duration::ZERO,
        }
    }

    /// Records a heartbeat of the leader that has this vote.
    pub(super) fn note(&mut self, vote: Vote, patience: &Patience) {
        let reading = patience.now();
        let now = Instant::now();
        let gap = self.silent_for(reading);
        self.last_at = now;
        self.last_reading = reading;

        if now - self.window_began_at >= WINDOW {
            self.window_began_at = now;
            self.longest_in_previous_window = self.longest_in_window;
            self.longest_in_window = Duration::ZERO;
        }

        // A gap across an outage or a change of leader says nothing about this leader's rhythm.
        if gap < self.outage && self.leader.is_some_and(|(known, _)| known == vote) {
            self.longest_in_window = self.longest_in_window.max(patience.scale(gap));
        } else {
            self.leader = Some((vote, now));
        }
    }

    pub(super) fn last_at(&self) -> Instant {
        self.last_at
    }

    pub(super) fn silent_for(&self, reading: SlowInstant) -> Duration {
        reading - self.last_reading
    }

    /// The longest recent gap between two heartbeats, in real time. `None` until the leader has
    /// been heard for as long as an outage takes.
    pub(super) fn longest_gap(&self) -> Option<Duration> {
        let (_, since) = self.leader?;
        (self.last_at - since >= self.outage)
            .then(|| self.longest_in_previous_window.max(self.longest_in_window))
    }
}
