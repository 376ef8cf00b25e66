//! Fits appends to a narrow link.
//!
//! An append that cannot cross the link within its timeout would be sent again for ever, and the
//! follower would never catch up. So each append that gets no answer makes the next ones smaller,
//! and quick answers let them grow again.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use openraft::EntryPayload;

use crate::types::Entry;

/// A link must carry this much within one timeout.
const MIN_BYTES: usize = 16 << 10;

/// How many bytes the link to one follower is believed to carry within one timeout.
pub(super) struct Bandwidth(AtomicUsize);

impl Bandwidth {
    pub(super) fn unlimited() -> Self {
        Self(AtomicUsize::new(usize::MAX))
    }

    fn bytes(&self) -> usize {
        self.0.load(Ordering::Relaxed)
    }

    /// How many of `entries` one append may carry. The first is always among them.
    pub(super) fn fitting(&self, entries: &[Entry]) -> usize {
        let mut bytes = 0;
        for (position, entry) in entries.iter().enumerate() {
            bytes += command_bytes(entry);
            if position > 0 && bytes > self.bytes() {
                return position;
            }
        }
        entries.len()
    }

    /// The time for an append of this size. It is longer than `timeout` only for a single entry
    /// that does not fit.
    pub(super) fn time_for(&self, bytes: usize, timeout: Duration) -> Duration {
        let timeouts = bytes.div_ceil(self.bytes()).max(1);
        timeout.saturating_mul(u32::try_from(timeouts).unwrap_or(u32::MAX))
    }

    /// Notes that an append of this size has got no answer.
    pub(super) fn shrink(&self, bytes: usize) {
        if bytes > MIN_BYTES {
            let half = bytes.min(self.bytes()) / 2;
            self.0.store(half.max(MIN_BYTES), Ordering::Relaxed);
        }
    }

    /// Notes that an append of this size took less than a quarter of the timeout.
    pub(super) fn grow(&self, bytes: usize) {
        self.0.fetch_max(2 * bytes, Ordering::Relaxed);
    }
}

pub(super) fn command_bytes(entry: &Entry) -> usize {
    match &entry.payload {
        EntryPayload::Normal(command) => command.bytes.len(),
        EntryPayload::Blank | EntryPayload::Membership(_) => 0,
    }
}
