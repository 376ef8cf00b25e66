//! Linearizable reads: one confirmation of leadership for all the reads that wait for it.
//!
//! A read must see every write that was acknowledged before it began. A node's own state may be
//! behind, and even a leader may have been replaced without knowing it. So a read follows the
//! ReadIndex method (Ongaro's thesis, section 6.4):
//!
//! 1. The leader notes its commit index. This is the *read index*.
//! 2. A quorum confirms that it still leads. So no later leader had acknowledged a write when the
//!    read began.
//! 3. The node that serves the read waits until it has applied the read index, and answers from its
//!    own state.
//!
//! The first two steps are a *round*. A round costs a round trip, so this module lets reads share
//! one; the steps themselves are in `node/read.rs`. A read cannot join a round that is under way,
//! whose index may lack a write that was acknowledged just before the read. It waits for the next
//! round, which begins as soon as the [window](crate::window) has room.
//!
//! On a fast link a round ends before the next read arrives, so the window alone would give nearly
//! every read a round of its own. While reads overlap, rounds are therefore paced by time, and
//! their cost does not grow with the number of reads. A lone read never waits for that.

use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, sleep_until};

use crate::window;

/// The most reads that may wait for a round.
const MAX_WAITING: usize = 16 * 1024;
/// How many rounds overlap on loopback.
const BASE_SLOTS: usize = 2;
/// The least time between two rounds on a fast link, while reads overlap. tokio's timers round up to
/// the next millisecond.
const PACE: Duration = Duration::from_millis(1);

/// Why there is no read index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) enum NoIndex {
    /// The node that was asked does not lead.
    NotLeader,
    /// It could not reach a quorum.
    NoQuorum,
    /// It could not be reached, or did not answer in time.
    Lost,
}

/// The result of a round.
pub(crate) type ReadIndex = Result<u64, NoIndex>;

/// A waiting read: the channel on which it gets the result of its round.
type Reader = oneshot::Sender<ReadIndex>;

/// The queue in which reads wait for a round. Clones share it.
#[derive(Clone)]
pub(crate) struct Barrier {
    waiting: mpsc::Sender<Reader>,
}

impl Barrier {
    /// Returns the result of a round that begins after this call, or `None` if too many reads wait
    /// or the node is stopping.
    pub(crate) async fn index(&self) -> Option<ReadIndex> {
        let (sender, receiver) = oneshot::channel();
        self.waiting.try_send(sender).ok()?;
        receiver.await.ok()
    }

    /// Has a round begin, without waiting for its result.
    pub(crate) fn request_round(&self) {
        // If the queue is full, a round begins anyway.
        let _ = self.waiting.try_send(oneshot::channel().0);
    }
}

/// Makes a barrier, and the task that runs its rounds until every [`Barrier`] is gone.
///
/// `round` runs one round. `round_trip` returns how long one takes, which decides how many may
/// overlap.
pub(crate) fn barrier<Round: Future<Output = ReadIndex>>(
    round_trip: impl Fn() -> Duration,
    round: impl Fn() -> Round,
) -> (Barrier, impl Future<Output = ()>) {
    let (sender, receiver) = mpsc::channel(MAX_WAITING);
    (Barrier { waiting: sender }, run_rounds(receiver, round_trip, round))
}

async fn run_rounds<Round: Future<Output = ReadIndex>>(
    mut waiting: mpsc::Receiver<Reader>,
    round_trip: impl Fn() -> Duration,
    round: impl Fn() -> Round,
) {
    let mut in_flight = FuturesUnordered::new();
    let mut slots = BASE_SLOTS;
    let mut paused_until = None;

    loop {
        let has_room = in_flight.len() < slots;
        let readers = tokio::select! {
            biased;
            Some(()) = in_flight.next() => continue,
            Some(readers) = next_readers(&mut waiting, paused_until), if has_room => readers,
            else => return,
        };

        // Between distant nodes the window is larger, and already limits the rate of rounds.
        slots = window::slots(BASE_SLOTS, round_trip());
        let is_busy = readers.len() > 1 || !in_flight.is_empty();
        paused_until = (is_busy && slots == BASE_SLOTS).then(|| Instant::now() + PACE);

        // The readers were collected before the round begins. One that arrives later must wait for
        // the next.
        let confirmation = round();
        in_flight.push(async move {
            let index = confirmation.await;
            for reader in readers {
                // This fails only if the read has stopped waiting.
                let _ = reader.send(index);
            }
        });
    }
}

/// Takes all waiting reads, once the pause is over and there is one. Loses none if it is cancelled.
async fn next_readers(
    waiting: &mut mpsc::Receiver<Reader>,
    paused_until: Option<Instant>,
) -> Option<Vec<Reader>> {
    if let Some(end) = paused_until {
        sleep_until(end).await;
    }

    let mut readers = Vec::new();
    let count = waiting.recv_many(&mut readers, MAX_WAITING).await;
    (count > 0).then_some(readers)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;
    use std::sync::atomic::{AtomicU64, Ordering};

    use super::*;

    /// Lets each client read 100 times without a pause. Returns the number of rounds, which take no
    /// time themselves, and the simulated time of all reads.
    async fn read_in_loops(clients: usize) -> (u64, Duration) {
        let rounds = Arc::new(AtomicU64::new(0));
        let counter = Arc::clone(&rounds);
        let round = move || std::future::ready(Ok(counter.fetch_add(1, Ordering::SeqCst)));
        let (barrier, run) = barrier(Duration::default, round);
        tokio::spawn(run);

        let began = Instant::now();
        let client = async |_| {
            for _ in 0..100 {
                barrier.index().await.expect("it runs").expect("an index");
            }
        };
        futures_util::future::join_all((0..clients).map(client)).await;
        (rounds.load(Ordering::SeqCst), began.elapsed())
    }

    #[tokio::test(start_paused = true)]
    async fn a_lone_client_is_never_paced() {
        assert_eq!(read_in_loops(1).await, (100, Duration::ZERO));
    }

    #[tokio::test(start_paused = true)]
    async fn the_rate_of_rounds_does_not_grow_with_the_clients() {
        for clients in [2, 20] {
            assert_eq!(read_in_loops(clients).await, (100, 99 * PACE));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_shared_round_that_hangs_does_not_hold_up_the_next() {
        let rounds = AtomicU64::new(0);
        let (barrier, run) = barrier(Duration::default, move || {
            let is_first = rounds.fetch_add(1, Ordering::SeqCst) == 0;
            async move { if is_first { std::future::pending().await } else { Ok(7) } }
        });
        barrier.request_round();
        barrier.request_round();
        tokio::spawn(run);

        tokio::time::sleep(PACE).await;
        assert_eq!(tokio::time::timeout(PACE, barrier.index()).await, Ok(Some(Ok(7))));
    }

    #[tokio::test(start_paused = true)]
    async fn reads_share_rounds_and_never_join_one_that_began_before_them() {
        let rounds = Arc::new(AtomicU64::new(0));
        let counter = Arc::clone(&rounds);
        let (barrier, run) = barrier(Duration::default, move || {
            let number = counter.fetch_add(1, Ordering::SeqCst);
            async move {
                tokio::time::sleep(Duration::from_millis(10)).await;
                Ok(number)
            }
        });
        tokio::spawn(run);
        let ask = |barrier: &Barrier| {
            let barrier = barrier.clone();
            tokio::spawn(async move { barrier.index().await })
        };
        let first = ask(&barrier);
        tokio::time::sleep(Duration::from_millis(1)).await;
        let second = ask(&barrier);
        tokio::time::sleep(Duration::from_millis(1)).await;
        let rest: Vec<_> = (0..100).map(|_| ask(&barrier)).collect();
        assert_eq!(first.await.expect("no panic"), Some(Ok(0)));
        assert_eq!(second.await.expect("no panic"), Some(Ok(1)));
        for reader in rest {
            assert_eq!(reader.await.expect("no panic"), Some(Ok(2)));
        }
        assert_eq!(rounds.load(Ordering::SeqCst), 3);
    }
}
