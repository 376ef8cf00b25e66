//! The asynchronous runtime that consensus runs on.
//!
//! It is tokio, with the node's [slowed clock](crate::patience) and a source of randomness that a
//! simulation can seed.
//!
//! openraft asks its runtime for randomness when it draws an election time-out. In production that
//! comes from the operating system. A simulation runs every node on one thread and calls
//! [`seed_this_thread`] first; from then on all randomness drawn on that thread follows from the
//! seed, and with tokio's paused clock so does everything else.

use std::cell::RefCell;
use std::future::Future;
use std::sync::Arc;
use std::time::Duration;

use openraft::{AsyncRuntime, OptionalSend};
use openraft_rt_tokio::TokioRuntime;
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};

use crate::patience::{Patience, SlowInstant};

tokio::task_local! {
    /// openraft asks for the time without naming a node, and tests run several nodes on one thread.
    /// So each of its tasks carries its node's clock.
    static PATIENCE: Option<Arc<Patience>>;
}

thread_local! {
    static SEEDED: RefCell<Option<StdRng>> = const { RefCell::new(None) };
}

/// Makes all randomness that consensus draws on this thread follow from `seed`.
pub fn seed_this_thread(seed: u64) {
    SEEDED.with(|cell| *cell.borrow_mut() = Some(StdRng::seed_from_u64(seed)));
}

/// Sixty-four random bits: from this thread's seed where there is one, from the operating system
/// otherwise.
pub fn random_u64() -> u64 {
    SEEDED
        .with(|cell| cell.borrow_mut().as_mut().map(Rng::next_u64))
        .unwrap_or_else(|| rand::rng().next_u64())
}

/// One hundred and twenty-eight random bits, for identifiers.
pub fn random_u128() -> u128 {
    (u128::from(random_u64()) << 64) | u128::from(random_u64())
}

/// Runs `future`, and every task that openraft spawns from it, on the slowed clock of `patience`.
pub(crate) fn with_patience<F: Future>(
    patience: Arc<Patience>,
    future: F,
) -> impl Future<Output = F::Output> {
    PATIENCE.scope(Some(patience), future)
}

/// `None` in a task that only calls openraft. Such a task has real time, which openraft uses there
/// only to bound the call's own wait.
fn patience() -> Option<Arc<Patience>> {
    PATIENCE.try_with(Clone::clone).ok().flatten()
}

/// The real time until `deadline`. The clock may slow down meanwhile, which is harmless: openraft
/// reads it again after every wait for a lease or an election.
fn time_until(deadline: SlowInstant) -> Duration {
    match patience() {
        Some(patience) => patience.time_until(deadline),
        None => deadline.0.saturating_duration_since(tokio::time::Instant::now()),
    }
}

impl openraft::Instant for SlowInstant {
    fn now() -> Self {
        match patience() {
            Some(patience) => patience.now(),
            None => Self(tokio::time::Instant::now()),
        }
    }

    fn checked_add(&self, time: Duration) -> Option<Self> {
        self.0.checked_add(time).map(Self)
    }

    fn checked_sub(&self, time: Duration) -> Option<Self> {
        self.0.checked_sub(time).map(Self)
    }
}

/// tokio, with [`random_u64`] as its randomness. Deadlines are on the slowed clock, while plain
/// pauses, such as those between retries, stay in real time.
#[derive(Debug)]
pub(crate) struct Runtime(TokioRuntime);

impl AsyncRuntime for Runtime {
    type JoinError = <TokioRuntime as AsyncRuntime>::JoinError;
    type JoinHandle<T: OptionalSend + 'static> = <TokioRuntime as AsyncRuntime>::JoinHandle<T>;
    type Sleep = <TokioRuntime as AsyncRuntime>::Sleep;
    type Instant = SlowInstant;
    type TimeoutError = <TokioRuntime as AsyncRuntime>::TimeoutError;
    type Timeout<R, T: Future<Output = R> + OptionalSend> =
        <TokioRuntime as AsyncRuntime>::Timeout<R, T>;
    type ThreadLocalRng = StdRng;
    type Mpsc = <TokioRuntime as AsyncRuntime>::Mpsc;
    type Watch = <TokioRuntime as AsyncRuntime>::Watch;
    type Oneshot = <TokioRuntime as AsyncRuntime>::Oneshot;
    type Mutex<T: OptionalSend + 'static> = <TokioRuntime as AsyncRuntime>::Mutex<T>;

    fn spawn<T>(future: T) -> Self::JoinHandle<T::Output>
    where
        T: Future + OptionalSend + 'static,
        T::Output: OptionalSend + 'static,
    {
        TokioRuntime::spawn(PATIENCE.scope(patience(), future))
    }

    fn sleep(duration: Duration) -> Self::Sleep {
        TokioRuntime::sleep(duration)
    }

    fn sleep_until(deadline: Self::Instant) -> Self::Sleep {
        TokioRuntime::sleep(time_until(deadline))
    }

    fn timeout<R, F: Future<Output = R> + OptionalSend>(
        duration: Duration,
        future: F,
    ) -> Self::Timeout<R, F> {
        TokioRuntime::timeout(duration, future)
    }

    fn timeout_at<R, F: Future<Output = R> + OptionalSend>(
        deadline: Self::Instant,
        future: F,
    ) -> Self::Timeout<R, F> {
        TokioRuntime::timeout(time_until(deadline), future)
    }

    fn is_panic(join_error: &Self::JoinError) -> bool {
        TokioRuntime::is_panic(join_error)
    }

    fn thread_rng() -> Self::ThreadLocalRng {
        StdRng::seed_from_u64(random_u64())
    }

    fn new(threads: usize) -> Self {
        Self(TokioRuntime::new(threads))
    }

    fn block_on<F, T>(&mut self, future: F) -> T
    where
        F: Future<Output = T>,
    {
        self.0.block_on(future)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seed_repeats_the_same_randomness() {
        let draw = || {
            seed_this_thread(7);
            (random_u64(), random_u128(), Runtime::thread_rng().next_u64())
        };
        assert_eq!(draw(), draw());
        seed_this_thread(8);
        assert_ne!(random_u64(), draw().0);
    }
}
