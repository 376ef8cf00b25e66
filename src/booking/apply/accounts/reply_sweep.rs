//! Removing stored replies on time after an erasure.
//!
//! A stored reply can hold a name and an address. Expired replies are swept as commands come in, so
//! a quiet cluster would keep them for ever. An erasure therefore sets a timer for the moment when
//! all replies until then have expired.

use crate::apply::Applier;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{Instant, gate};

/// How many replies of each kind one step removes.
const STEP_REPLIES: usize = 256;
const STEP_PAUSE_MS: u64 = 100;

impl Applier<'_> {
    /// Sets the timer of a sweep. All erasures of a day share one.
    pub(super) fn schedule_reply_sweep(&mut self) {
        if self.is_enabled(gate::SWEEPS_REPLIES_AFTER_ERASURE) {
            self.arm(timer(keys::stored_reply::expiry(self.now())));
        }
    }

    /// Removes some expired replies, and goes on shortly if there may be more.
    pub(in crate::apply) fn sweep_replies(&mut self) {
        if keys::stored_reply::sweep(self.store, self.stamp.now, STEP_REPLIES) {
            self.arm(timer(self.now().plus_ms(STEP_PAUSE_MS)));
        }
    }
}

fn timer(due: Instant) -> Timer {
    Timer { due, kind: TimerKind::SweepReplies, id: 0 }
}
