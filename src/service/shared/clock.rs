//! The clock abstraction, and the only file that reads the wall clock.
//!
//! All code that needs the time takes a [`Clock`], so that tests and the simulator decide the time.
//! The wall clock never decides about a booking: the leader stamps each log entry, and the
//! replicated time that follows from the stamps never runs backwards. This clock only dates tokens,
//! windows of failed sign-ins and log lines.
//!
//! A test cannot hand a [`Clock`] to another process. So in a build with debug assertions,
//! `MESTO_TEST_CLOCKS` may name a folder whose files `wall` and `monotonic` hold the milliseconds
//! to add to [`SystemClock`] and to [`monotonic`]. A release build ignores it.

use std::{
    env, fmt, fs,
    path::PathBuf,
    sync::{
        Arc, LazyLock,
        atomic::{AtomicU64, Ordering},
    },
    time::{Duration, Instant, SystemTime, UNIX_EPOCH},
};

/// Tells the time.
pub trait Clock: Send + Sync + fmt::Debug + 'static {
    /// Milliseconds since 1970-01-01T00:00:00Z, leap seconds not counted.
    fn now_ms(&self) -> u64;
}

/// The clock of the machine.
#[derive(Debug, Default, Clone, Copy)]
pub struct SystemClock;

impl Clock for SystemClock {
    #[expect(clippy::disallowed_methods, reason = "this is the wall clock")]
    fn now_ms(&self) -> u64 {
        // A clock that is set before 1970 reads as 1970: tokens are then refused as not yet valid,
        // which is a clearer failure than a panic.
        SystemTime::now()
            .duration_since(UNIX_EPOCH)
            .map_or(0, |since| u64::try_from(since.as_millis()).unwrap_or(u64::MAX))
            .saturating_add_signed(test_offset_ms("wall"))
    }
}

/// The monotonic clock, for threads whose long pauses a test must be able to skip. Async code uses
/// tokio's clock.
pub fn monotonic() -> Instant {
    Instant::now() + Duration::from_millis(test_offset_ms("monotonic").unsigned_abs())
}

/// The time since a reading of [`monotonic`].
pub fn since(earlier: Instant) -> Duration {
    monotonic().saturating_duration_since(earlier)
}

/// How far a test has moved one of this process's clocks.
fn test_offset_ms(clock: &str) -> i64 {
    static FOLDER: LazyLock<Option<PathBuf>> =
        LazyLock::new(|| env::var_os("MESTO_TEST_CLOCKS").map(PathBuf::from));
    if !cfg!(debug_assertions) {
        return 0;
    }
    let read = |folder: &PathBuf| fs::read_to_string(folder.join(clock)).ok()?.parse().ok();
    FOLDER.as_ref().and_then(read).unwrap_or(0)
}

/// A clock that only moves when it is set or advanced.
#[derive(Debug, Clone)]
pub struct ManualClock {
    now_ms: Arc<AtomicU64>,
}

impl ManualClock {
    /// A clock that shows `now_ms`.
    pub fn new(now_ms: u64) -> Self {
        Self { now_ms: Arc::new(AtomicU64::new(now_ms)) }
    }

    /// Moves the clock forward.
    pub fn advance_ms(&self, by_ms: u64) {
        self.now_ms.fetch_add(by_ms, Ordering::SeqCst);
    }

    /// Sets the clock, backwards too.
    pub fn set_ms(&self, now_ms: u64) {
        self.now_ms.store(now_ms, Ordering::SeqCst);
    }
}

impl Clock for ManualClock {
    fn now_ms(&self) -> u64 {
        self.now_ms.load(Ordering::SeqCst)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn system_clock_is_later_than_2025() {
        assert!(SystemClock.now_ms() > 1_735_689_600_000);
    }

    #[test]
    fn a_manual_clock_moves_only_when_told() {
        let clock = ManualClock::new(5);
        assert_eq!(clock.now_ms(), 5);
        clock.advance_ms(10);
        assert_eq!(clock.clone().now_ms(), 15);
        clock.set_ms(1);
        assert_eq!(clock.now_ms(), 1);
    }
}
