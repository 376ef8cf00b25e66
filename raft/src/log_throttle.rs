//! Rate limiting of repeated log lines.

use std::time::Duration;

use tokio::time::Instant;

/// Lets a log line about peers through every few seconds, and counts those that it suppresses. A
/// misconfigured peer would cause the same line many times a second.
#[derive(Default)]
pub(crate) struct LogThrottle(parking_lot::Mutex<ThrottleState>);

#[derive(Default)]
struct ThrottleState {
    logged_at: Option<Instant>,
    /// How many lines were suppressed since then.
    suppressed: u64,
}

impl LogThrottle {
    const INTERVAL: Duration = Duration::from_secs(5);

    /// Returns `None` if the line is to be suppressed, and otherwise how many were suppressed since
    /// the last one.
    pub(crate) fn due(&self) -> Option<u64> {
        let mut state = self.0.lock();
        if state.logged_at.is_some_and(|logged_at| logged_at.elapsed() < Self::INTERVAL) {
            state.suppressed += 1;
            return None;
        }

        state.logged_at = Some(Instant::now());
        Some(std::mem::take(&mut state.suppressed))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn log_lines_are_suppressed_for_a_while_and_counted() {
        let log_throttle = LogThrottle::default();
        assert_eq!(log_throttle.due(), Some(0));
        assert_eq!(log_throttle.due(), None);
        tokio::time::advance(LogThrottle::INTERVAL / 2).await;
        assert_eq!(log_throttle.due(), None);
        tokio::time::advance(LogThrottle::INTERVAL / 2).await;
        assert_eq!(log_throttle.due(), Some(2));
        assert_eq!(log_throttle.due(), None);
        tokio::time::advance(LogThrottle::INTERVAL).await;
        assert_eq!(log_throttle.due(), Some(1));
    }
}
