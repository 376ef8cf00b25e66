//! Timer coalescing for background tasks.
//!
//! Waking an idle thread costs more than most of them do, so they count their intervals from one
//! origin, and those that are due wake together.

use std::{sync::OnceLock, time::Duration};

use tokio::time::{Instant, Sleep, sleep_until};

/// Unset in tests and simulations, where one process has many clocks.
static ORIGIN: OnceLock<Instant> = OnceLock::new();

/// Sets the origin for this process. Only the first call has an effect.
pub fn set_origin(origin: Instant) {
    ORIGIN.get_or_init(|| origin);
}

/// Sleeps until the next multiple of `interval`, or for all of it if there is no origin.
pub fn tick(interval: Duration) -> Sleep {
    let now = Instant::now();
    let origin = ORIGIN.get().copied().unwrap_or(now);
    let passed = (now - origin).as_nanos() % interval.as_nanos();
    sleep_until(now + interval - Duration::from_nanos_u128(passed))
}
