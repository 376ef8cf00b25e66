//! The time that a lone voter trusts, which has no other clock to compare its own with.
//!
//! Timers erase names and close months, and the cluster's time never runs backwards. So the voter
//! carries the last plausible reading forward on the monotonic clock, and does not follow a leap.

use tokio::time::Instant;

const DAY_MS: u64 = 86_400_000;
/// How far the clock may be ahead of the last run at a start: a holiday with the server off.
const MAX_DOWNTIME_MS: u64 = 14 * DAY_MS;
/// How far it may step ahead at once while the node runs.
const MAX_STEP_MS: u64 = DAY_MS;

pub(crate) struct TrustedTime {
    at: Instant,
    time_ms: u64,
    /// How far the clock may be ahead of the trusted time.
    allowed_ms: u64,
    /// How far it was ahead at the last reading, if that was too far.
    leap_ms: Option<u64>,
}

impl TrustedTime {
    /// For a node that is known to have run at `last_ms`.
    pub(crate) fn after(last_ms: u64) -> Self {
        Self { at: Instant::now(), time_ms: last_ms, allowed_ms: MAX_DOWNTIME_MS, leap_ms: None }
    }

    pub(crate) fn now_ms(&self) -> u64 {
        let elapsed_ms = u64::try_from(self.at.elapsed().as_millis()).unwrap_or(u64::MAX);
        self.time_ms.saturating_add(elapsed_ms)
    }

    pub(crate) fn leap_ms(&self) -> Option<u64> {
        self.leap_ms
    }

    /// Trusts this reading of the clock, however far it is from the last.
    pub(crate) fn accept(&mut self, clock_ms: u64) {
        *self =
            Self { at: Instant::now(), time_ms: clock_ms, allowed_ms: MAX_STEP_MS, leap_ms: None };
    }

    /// Follows the clock unless it has leapt. It does not follow one that is far behind either, because
    /// its correction would then be a leap.
    pub(crate) fn follow(&mut self, clock_ms: u64) {
        let trusted_ms = self.now_ms();
        let ahead_ms = clock_ms.saturating_sub(trusted_ms);
        self.leap_ms = (ahead_ms > self.allowed_ms).then_some(ahead_ms);

        if self.leap_ms.is_none() && clock_ms.saturating_add(MAX_STEP_MS) >= trusted_ms {
            self.accept(clock_ms);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LAST: u64 = 1_800_000_000_000;

    /// Whether each of these readings, in hours after the last run, is a leap.
    fn leaps<const N: usize>(hours: [i64; N]) -> [bool; N] {
        let mut trusted = TrustedTime::after(LAST);
        hours.map(|hours| {
            trusted.follow(LAST.saturating_add_signed(hours * 3_600_000));
            trusted.leap_ms().is_some()
        })
    }

    #[tokio::test(start_paused = true)]
    async fn a_start_may_come_two_weeks_later_and_a_step_may_be_a_day() {
        assert_eq!(leaps([337, 335, 358, 383, 358]), [true, false, false, true, false]);
    }

    #[tokio::test(start_paused = true)]
    async fn the_correction_of_a_clock_that_was_behind_is_no_leap() {
        assert_eq!(leaps([-200_000, 72, -9_000, 72]), [false; 4]);
    }
}
