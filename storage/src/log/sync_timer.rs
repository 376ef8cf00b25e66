//! Measures the log's syncs, for metrics and for [`super::Log::append_here`].

use std::sync::atomic::{AtomicBool, AtomicU32, AtomicU64, Ordering};
use std::time::{Duration, Instant};

/// A flush that takes no longer than this is quick: a heartbeat may wait for it.
const QUICK_FLUSH: Duration = Duration::from_millis(1);
/// The number of consecutive fast flushes after which the next one is expected to be fast.
const QUICK_FLUSHES: u32 = 32;

/// The upper bounds of the buckets of [`SyncTimes`], in microseconds. They are dense in the range
/// of flash disks, and reach the latency of a disk that is about to fail.
pub const SYNC_BOUNDS_US: [u64; 20] = [
    60, 80, 100, 125, 150, 200, 250, 300, 400, 500, 750, 1_000, 2_000, 5_000, 10_000, 25_000,
    50_000, 100_000, 250_000, 1_000_000,
];

/// A histogram of the durations of the group commits' syncs, since the log was opened.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct SyncTimes {
    /// The number of syncs in each bucket of [`SYNC_BOUNDS_US`]. The last bucket counts those above
    /// all bounds.
    pub counts: [u64; SYNC_BOUNDS_US.len() + 1],
    /// The sum of all durations, in microseconds.
    pub total_us: u64,
}

/// Measurements of the disk's sync latency.
#[derive(Default)]
pub(super) struct SyncTimer {
    /// The number of quick flushes since the last slow one, up to [`QUICK_FLUSHES`].
    quick: AtomicU32,
    /// Whether the writer is waiting for the disk.
    busy: AtomicBool,
    counts: [AtomicU64; SYNC_BOUNDS_US.len() + 1],
    total_us: AtomicU64,
}

impl SyncTimer {
    /// Runs `work`, which may wait for the disk. Meanwhile [`SyncTimer::is_busy`] returns `true`.
    pub(super) fn busy<T>(&self, work: impl FnOnce() -> T) -> T {
        self.busy.store(true, Ordering::Relaxed);
        let result = work();
        self.busy.store(false, Ordering::Relaxed);
        result
    }

    /// Runs `flush`, and records its duration if it succeeds.
    pub(super) fn time<E>(&self, flush: impl FnOnce() -> Result<(), E>) -> Result<(), E> {
        let began = Instant::now();
        self.busy(flush).map(|()| self.note(began.elapsed()))
    }

    /// Records the duration of one flush.
    fn note(&self, took: Duration) {
        let quick = if took > QUICK_FLUSH {
            0
        } else {
            QUICK_FLUSHES.min(self.quick.load(Ordering::Relaxed) + 1)
        };
        self.quick.store(quick, Ordering::Relaxed);

        let took_us = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
        let bucket = SYNC_BOUNDS_US.partition_point(|bound| *bound < took_us);
        self.counts[bucket].fetch_add(1, Ordering::Relaxed);
        self.total_us.fetch_add(took_us, Ordering::Relaxed);
    }

    /// Returns whether the recent flushes were so quick that a thread with other work can afford to
    /// wait for one.
    pub(super) fn is_quick(&self) -> bool {
        self.quick.load(Ordering::Relaxed) == QUICK_FLUSHES
    }

    pub(super) fn is_busy(&self) -> bool {
        self.busy.load(Ordering::Relaxed)
    }

    pub(super) fn times(&self) -> SyncTimes {
        SyncTimes {
            counts: std::array::from_fn(|bucket| self.counts[bucket].load(Ordering::Relaxed)),
            total_us: self.total_us.load(Ordering::Relaxed),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_time_counts_in_the_first_bucket_that_holds_it() {
        let sync_timer = SyncTimer::default();
        for took_us in [0, 60, 61, 1_000_000, 1_000_001] {
            sync_timer.note(Duration::from_micros(took_us));
        }
        let times = sync_timer.times();
        assert_eq!(times.counts[..2], [2, 1]);
        assert_eq!(times.counts[19..], [1, 1]);
        assert_eq!(times.counts.iter().sum::<u64>(), 5);
        assert_eq!(times.total_us, 2_000_122);
    }

    #[test]
    fn one_slow_flush_makes_a_disk_slow_for_a_while() {
        let sync_timer = SyncTimer::default();
        for _ in 0..QUICK_FLUSHES {
            assert!(!sync_timer.is_quick());
            sync_timer.note(QUICK_FLUSH);
        }
        assert!(sync_timer.is_quick());
        sync_timer.note(QUICK_FLUSH + Duration::from_micros(1));
        assert!(!sync_timer.is_quick());
    }

    #[test]
    fn a_flush_that_failed_tells_nothing_of_the_disk() {
        let sync_timer = SyncTimer::default();
        assert_eq!(sync_timer.time(|| Err("full")), Err("full"));
        assert_eq!(sync_timer.times(), SyncTimes::default());
        assert!(!sync_timer.is_busy());
    }
}
