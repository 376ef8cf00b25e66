//! Adaptive timeouts: one factor by which all timeouts of a node grow while machines stall.
//!
//! The configured timeouts suit machines that run whenever they have work. A throttled or
//! overcommitted machine stops its processes for hundreds of milliseconds, and each stop would look
//! like a failure. `node/stalls.rs` measures those stalls and sets the factor.
//!
//! The timeout of a call is simply [multiplied](Patience::scale). openraft's timeouts are fixed
//! when it starts, so it reads a [slowed clock](Patience::now) instead. Safety depends on neither,
//! because no read relies on a lease.

use std::ops::{Add, AddAssign, Sub, SubAssign};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;

/// The most by which timeouts grow.
const MAX_FACTOR: u32 = 20;
/// The shortest election timeout grows to about this many stalls. A call and its answer can each
/// meet one.
const STALLS_PER_TIMEOUT: u32 = 3;
/// The factor rises at once, and is halved in this time.
const DECAY_TIME: Duration = Duration::from_secs(5);

pub(crate) struct Patience {
    pub(crate) heartbeat: Duration,
    election_min: Duration,
    state: Mutex<State>,
}

struct State {
    factor: u32,
    /// When the factor was last needed, or last fell.
    held_at: Instant,
    /// The last reading of the slowed clock, and when it was taken.
    reading: SlowInstant,
    read_at: Instant,
}

impl Patience {
    pub(crate) fn new(heartbeat: Duration, election_min: Duration) -> Self {
        let now = Instant::now();
        let state = State { factor: 1, held_at: now, reading: SlowInstant(now), read_at: now };
        Self { heartbeat, election_min, state: Mutex::new(state) }
    }

    pub(crate) fn factor(&self) -> u32 {
        self.state.lock().factor
    }

    pub(crate) fn scale(&self, timeout: Duration) -> Duration {
        timeout.saturating_mul(self.factor())
    }

    /// Lengthens a deadline by as much as an election timeout has grown. Most of a deadline is
    /// spare time, and a client should not wait for a multiple of that.
    pub(crate) fn extend(&self, deadline: Duration) -> Duration {
        deadline.saturating_add(self.election_min * (self.factor() - 1))
    }

    /// How long a peer may take to answer a small request.
    pub(crate) fn small_timeout(&self) -> Duration {
        const LEAST: Duration = Duration::from_millis(500);
        self.scale(LEAST.max(self.election_min * 5 / 2))
    }

    /// The round trip for which to size a [window](crate::window). The shortest one hides stalls,
    /// and a request should not wait out the stalls of an earlier batch before its own. A few more
    /// slots are enough for that, and each costs processor time, which is short.
    pub(crate) fn window_round_trip(&self, shortest: Duration) -> Duration {
        if self.factor() > 1 { shortest.max(Duration::from_millis(2)) } else { shortest }
    }

    /// The factor that stalls of this length call for.
    pub(crate) fn factor_for(&self, stall: Duration) -> u32 {
        let factor =
            stall.as_millis() * u128::from(STALLS_PER_TIMEOUT) / self.election_min.as_millis();
        u32::try_from(factor).unwrap_or(MAX_FACTOR).clamp(1, MAX_FACTOR)
    }

    /// Whether longer timeouts are the remedy for a delay. A short one needs none, and a very long
    /// one is an outage, as when a laptop sleeps.
    pub(crate) fn is_stall(&self, delay: Duration) -> bool {
        self.factor_for(delay) > 1 && delay <= self.election_min * MAX_FACTOR
    }

    /// Moves the factor towards the one that stalls of this length call for.
    pub(crate) fn adapt_to(&self, stall: Duration) {
        // The time so far counts at the old rate.
        self.now();

        let needed = self.factor_for(stall);
        let mut state = self.state.lock();
        if needed >= state.factor || state.held_at.elapsed() >= DECAY_TIME {
            state.factor = needed.max(state.factor / 2);
            state.held_at = Instant::now();
        }
    }

    /// Reads a clock that runs slower than real time by the factor.
    ///
    /// The clock is read at least once in each heartbeat's interval. A much longer gap means that
    /// this process did not run, and is cut short: a node that could not listen must not blame the
    /// others for the silence.
    pub(crate) fn now(&self) -> SlowInstant {
        let mut state = self.state.lock();
        let now = Instant::now();
        let passed = (now - state.read_at) / state.factor;

        state.reading += passed.min(2 * self.heartbeat);
        state.read_at = now;
        state.reading
    }

    /// The real time until the slowed clock reaches `deadline`, if it keeps its rate.
    pub(crate) fn time_until(&self, deadline: SlowInstant) -> Duration {
        self.scale(deadline - self.now())
    }

    /// Sleeps for `time` on the slowed clock.
    pub(crate) async fn sleep(&self, time: Duration) {
        let deadline = self.now() + time;
        while self.now() < deadline {
            tokio::time::sleep(self.time_until(deadline).min(self.heartbeat)).await;
        }
    }
}

/// A reading of one node's slowed clock. It cannot be compared with real time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct SlowInstant(pub(crate) Instant);

impl Add<Duration> for SlowInstant {
    type Output = Self;

    fn add(self, time: Duration) -> Self {
        Self(self.0 + time)
    }
}

impl AddAssign<Duration> for SlowInstant {
    fn add_assign(&mut self, time: Duration) {
        self.0 += time;
    }
}

impl Sub<Duration> for SlowInstant {
    type Output = Self;

    fn sub(self, time: Duration) -> Self {
        Self(self.0 - time)
    }
}

impl SubAssign<Duration> for SlowInstant {
    fn sub_assign(&mut self, time: Duration) {
        self.0 -= time;
    }
}

impl Sub for SlowInstant {
    type Output = Duration;

    /// Zero if `earlier` is later.
    fn sub(self, earlier: Self) -> Duration {
        self.0.saturating_duration_since(earlier.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MS: Duration = Duration::from_millis(1);

    #[tokio::test(start_paused = true)]
    async fn the_clock_runs_slower_by_the_factor() {
        let patience = Patience::new(50 * MS, 200 * MS);
        patience.adapt_to(400 * MS);

        let began = Instant::now();
        patience.sleep(100 * MS).await;
        let took = began.elapsed().as_millis();
        assert!((600..605).contains(&took), "{took}");
    }

    #[tokio::test(start_paused = true)]
    async fn a_pause_of_the_process_counts_as_two_heartbeats() {
        let patience = Patience::new(50 * MS, 200 * MS);

        let began = patience.now();
        tokio::time::advance(3_000 * MS).await;
        assert_eq!(patience.now() - began, 100 * MS);
    }
}
