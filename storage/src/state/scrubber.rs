//! Schedules scrubbing (`tables/scrub.rs`).
//!
//! It runs after each start and then periodically, slowly, and only while the writer is idle.

use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use super::shared::Shared;
use super::tables::Scrub;
use crate::StorageError;

/// Scrubbing this many 4 KiB blocks after each [`PAUSE`] gives about 1.5 MiB a second.
const BLOCKS: usize = 4;
const PAUSE: Duration = Duration::from_millis(10);

pub(super) struct Scrubber {
    /// When [`Scrubber::step`] is to be called.
    pub(super) due: Instant,
    /// The pass that is under way.
    scrub: Option<Scrub>,
}

impl Scrubber {
    pub(super) fn new() -> Scrubber {
        Scrubber { due: Instant::now(), scrub: None }
    }

    /// Checks a few blocks, beginning a new pass if none is under way, and sets when the next step
    /// is due.
    pub(super) fn step(&mut self, state: &Shared) -> Result<(), StorageError> {
        let begin = || Scrub::of(&state.live.read().tables);
        let scrub = self.scrub.get_or_insert_with(begin);

        let mut pause = PAUSE;
        for _ in 0..BLOCKS {
            if !scrub.step(&state.blobs)? {
                // The pass is complete.
                state.counts.scrubs.fetch_add(1, Ordering::Relaxed);
                self.scrub = None;
                pause = state.options.scrub_interval;
                break;
            }
        }

        self.due = Instant::now() + pause;
        Ok(())
    }
}
