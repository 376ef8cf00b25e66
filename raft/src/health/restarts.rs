//! Notices a peer that crashes and restarts again and again.

use std::collections::VecDeque;
use std::time::Duration;

use tokio::time::Instant;

/// This many restarts within [`WINDOW`] are a loop.
pub(crate) const LOOP_RESTARTS: usize = 3;
const WINDOW: Duration = Duration::from_secs(15 * 60);

/// The times of a peer's latest restarts, the newest first.
#[derive(Default)]
pub(crate) struct Restarts(VecDeque<Instant>);

impl Restarts {
    pub(crate) fn note(&mut self) {
        self.0.push_front(Instant::now());
        self.0.truncate(LOOP_RESTARTS);
    }

    /// A loop is over once the peer has not restarted for as long as its last two runs took, and
    /// half as much again.
    pub(crate) fn is_looping(&self) -> bool {
        let Some(oldest) = self.0.get(LOOP_RESTARTS - 1) else {
            return false;
        };
        let newest = self.0[0];
        let span = newest - *oldest;
        span <= WINDOW && newest.elapsed() <= span * 3 / 2
    }
}
