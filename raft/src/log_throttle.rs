//! Rate limiting of repeated log lines.

use std::time::Duration;

use tokio::time::Instant;

/// Lets a log line about peers through every few seconds, and counts those that it holds back: a peer that is wrong
/// is wrong many times a second.
#[derive(Default)]
pub(crate) struct LogThrottle(parking_lot::Mutex<(Option<Instant>, u64)>);

impl LogThrottle {
    const INTERVAL: Duration = Duration::from_secs(5);

    /// Whether to log now, and how many lines were suppressed since the last.
    pub(crate) fn due(&self) -> Option<u64> {
        let mut state = self.0.lock();
        let (last, silenced) = *state;
        if last.is_some_and(|last| last.elapsed() < Self::INTERVAL) {
            state.1 += 1;
            return None;
        }
        *state = (Some(Instant::now()), 0);
        Some(silenced)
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
