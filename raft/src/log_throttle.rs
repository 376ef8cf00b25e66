//! Complaints that do not fill the log.

use std::time::Duration;

use tokio::time::Instant;

/// Lets a complaint about peers through every few seconds, and counts those that it holds back: a peer that is wrong
/// is wrong many times a second.
#[derive(Default)]
pub(crate) struct Complaints(parking_lot::Mutex<(Option<Instant>, u64)>);

impl Complaints {
    const INTERVAL: Duration = Duration::from_secs(5);

    /// Whether to complain now, and how many complaints were held back since the last.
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
    async fn complaints_are_held_back_for_a_while_and_counted() {
        let complaints = Complaints::default();
        assert_eq!(complaints.due(), Some(0));
        assert_eq!(complaints.due(), None);
        tokio::time::advance(Complaints::INTERVAL / 2).await;
        assert_eq!(complaints.due(), None);
        tokio::time::advance(Complaints::INTERVAL / 2).await;
        assert_eq!(complaints.due(), Some(2));
        assert_eq!(complaints.due(), None);
        tokio::time::advance(Complaints::INTERVAL).await;
        assert_eq!(complaints.due(), Some(1));
    }
}
