//! Group commit: commands that arrive while others are in flight are sent together, as one batch.
//!
//! A sync of the log or a message to a peer costs about as much for many commands as for one. So no
//! proposer sends its own command:
//!
//! 1. It puts the command into a [`Queue`], and waits on the [`Ticket`] that it gets.
//! 2. Whenever the [window](crate::window) has room, the [`batcher`] takes the waiting commands and
//!    sends them as one batch. There is no timer: a lone command goes at once, and batches grow
//!    only while the window is full.
//! 3. The code that sent the batch reports each command's outcome through [`Submission::answer`].
//!
//! A node has two batchers. One writes into the log while the node leads, and the other forwards to
//! the leader.
//!
//! A proposer whose deadline has passed must know whether its command can still take effect. It
//! calls [`Ticket::withdraw`], which races with the batcher for one flag. If the proposer wins, the
//! command is never sent. Otherwise its outcome is unknown.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use crate::peer::messages::{ForwardOutcome, TracedCommand};
use crate::window::{self, Load};

/// The most commands in one batch.
pub(crate) const MAX_BATCH_COMMANDS: usize = 512;
/// A batch ends with the command that brings it to this many bytes.
pub(crate) const MAX_BATCH_BYTES: usize = 1 << 20;

/// How many batches may be in flight into the log, on loopback and a fast disk. Overlapping would
/// only split the commands over more messages and syncs there: with three, the bookings of four
/// clients take a quarter more syncs.
const LOG_SLOTS: usize = 1;
/// How many may be in flight if a sync takes at least [`SLOW_SYNC`]. Overlapping then hides the
/// time of the sync.
const SLOW_LOG_SLOTS: usize = 3;
const SLOW_SYNC: Duration = Duration::from_millis(1);
/// How many batches may be in flight to the leader, on loopback. The leader batches their commands
/// again.
pub(crate) const FORWARD_SLOTS: usize = 3;

/// The slots of the window into the log, on loopback.
pub(crate) fn log_slots(sync_time: Duration) -> usize {
    if sync_time < SLOW_SYNC { LOG_SLOTS } else { SLOW_LOG_SLOTS }
}

/// A queued command, as the batcher sees it.
pub(crate) struct Submission {
    pub(crate) command: TracedCommand,
    /// Set by whichever comes first: the batcher that sends the command, or the proposer that
    /// withdraws it.
    claimed: Arc<AtomicBool>,
    answer: oneshot::Sender<ForwardOutcome>,
}

impl Submission {
    /// Claims the command for sending. Returns `false` if its proposer has withdrawn it.
    fn claim(&self) -> bool {
        !self.claimed.swap(true, Ordering::AcqRel)
    }

    /// Sends the outcome to the proposer, unless it has stopped waiting.
    pub(crate) fn answer(self, outcome: ForwardOutcome) {
        let _ = self.answer.send(outcome);
    }
}

/// The proposer's side of a [`Submission`].
pub(crate) struct Ticket {
    claimed: Arc<AtomicBool>,
    pub(crate) answer: oneshot::Receiver<ForwardOutcome>,
}

impl Ticket {
    /// Withdraws the command. Returns `true` if it was not sent and never will be.
    pub(crate) fn withdraw(&self) -> bool {
        !self.claimed.swap(true, Ordering::AcqRel)
    }
}

/// The sending end of a batcher's queue. Clones share it.
#[derive(Clone)]
pub(crate) struct Queue {
    sender: mpsc::Sender<Submission>,
}

impl Queue {
    /// Queues a command without waiting. Returns `None` if the queue is full or closed.
    pub(crate) fn put(&self, command: TracedCommand) -> Option<Ticket> {
        let (answer_sender, answer_receiver) = oneshot::channel();
        let claimed = Arc::new(AtomicBool::new(false));

        let submission =
            Submission { command, claimed: Arc::clone(&claimed), answer: answer_sender };
        self.sender.try_send(submission).ok()?;

        Some(Ticket { claimed, answer: answer_receiver })
    }
}

/// Makes a queue of at most `capacity` commands, and the task that passes its batches to `send`
/// until every [`Queue`] is gone.
///
/// `slots` returns the current size of the window. A batch occupies one slot until the future from
/// `send` has ended.
pub(crate) fn batcher<Sent: Future<Output = ()>>(
    capacity: usize,
    slots: impl Fn() -> usize,
    send: impl Fn(Vec<Submission>) -> Sent,
) -> (Queue, impl Future<Output = ()>) {
    let (sender, receiver) = mpsc::channel(capacity);

    let start_batch = move |first, waiting: &mut mpsc::Receiver<Submission>| {
        let batch = gather_batch(first, waiting);
        if batch.is_empty() {
            // Every command was withdrawn.
            return None;
        }

        let bytes = batch.iter().map(|submission| submission.command.bytes.len()).sum();
        Some((Load { slots: 1, bytes }, send(batch)))
    };

    let task = window::send_in_batches(receiver, slots, start_batch);
    (Queue { sender }, task)
}

/// Claims `first` and the commands that already wait behind it, until the batch is full. Withdrawn
/// commands are dropped.
fn gather_batch(first: Submission, waiting: &mut mpsc::Receiver<Submission>) -> Vec<Submission> {
    let mut batch = Vec::new();
    let mut dequeued_bytes = 0;
    let mut submission = first;

    loop {
        dequeued_bytes += submission.command.bytes.len();
        if submission.claim() {
            batch.push(submission);
        }

        if batch.len() >= MAX_BATCH_COMMANDS || dequeued_bytes >= MAX_BATCH_BYTES {
            return batch;
        }

        // A batch never waits for more commands, because that would delay those that it has.
        match waiting.try_recv() {
            Ok(next) => submission = next,
            Err(_) => return batch,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use bytes::Bytes;

    use std::sync::Mutex;

    use tokio::sync::Semaphore;

    use super::*;

    fn traced(bytes: &'static [u8]) -> TracedCommand {
        TracedCommand { request_id: Arc::from("test"), bytes: Bytes::from_static(bytes) }
    }

    type Sizes = Arc<Mutex<Vec<usize>>>;

    fn recorder(capacity: usize, round_trip: Duration, gate: &Arc<Semaphore>) -> (Queue, Sizes) {
        let sizes = Sizes::default();
        let recorded = Arc::clone(&sizes);
        let gate = Arc::clone(gate);
        let (queue, run) = batcher(
            capacity,
            move || window::slots(LOG_SLOTS, round_trip),
            move |batch: Vec<Submission>| {
                let recorded = Arc::clone(&recorded);
                let gate = Arc::clone(&gate);
                async move {
                    recorded.lock().expect("no panic holds it").push(batch.len());
                    gate.acquire().await.expect("the gate stays open").forget();
                    for (index, submission) in batch.into_iter().enumerate() {
                        submission.answer(ForwardOutcome::Applied {
                            index: index as u64,
                            reply: Bytes::new(),
                        });
                    }
                }
            },
        );
        tokio::spawn(run);
        (queue, sizes)
    }

    #[tokio::test]
    async fn commands_that_arrive_meanwhile_form_one_batch() {
        let gate = Arc::new(Semaphore::new(0));
        let (queue, sizes) = recorder(100, Duration::ZERO, &gate);
        let first = queue.put(traced(b"a")).expect("room");
        while sizes.lock().expect("no panic holds it").is_empty() {
            tokio::task::yield_now().await;
        }
        let rest: Vec<_> = (0..10).map(|_| queue.put(traced(b"b")).expect("room")).collect();
        gate.add_permits(2);
        assert_matches!(first.answer.await, Ok(ForwardOutcome::Applied { index: 0, .. }));
        for (index, ticket) in rest.into_iter().enumerate() {
            let reply = Bytes::new();
            assert_eq!(
                ticket.answer.await,
                Ok(ForwardOutcome::Applied { index: index as u64, reply })
            );
        }
        assert_eq!(*sizes.lock().expect("no panic holds it"), [1, 10]);
    }

    #[tokio::test(start_paused = true)]
    async fn batches_in_flight_are_bounded_in_count_and_in_bytes() {
        static MEBIBYTE: [u8; 1 << 20] = [0; 1 << 20];

        for (command, expected) in [(&b"a"[..], window::MAX_SLOTS), (&MEBIBYTE, 4)] {
            let gate = Arc::new(Semaphore::new(0));
            let (queue, sizes) = recorder(100, Duration::MAX, &gate);
            for _ in 0..100 {
                queue.put(traced(command)).expect("room");
                tokio::time::sleep(Duration::from_millis(1)).await;
            }
            assert_eq!(sizes.lock().expect("no panic holds it").len(), expected);
        }
    }

    #[tokio::test]
    async fn a_withdrawn_command_is_never_sent_and_a_full_queue_refuses() {
        let gate = Arc::new(Semaphore::new(0));
        let (queue, sizes) = recorder(2, Duration::ZERO, &gate);
        let sent = queue.put(traced(b"a")).expect("room");
        while sizes.lock().expect("no panic holds it").is_empty() {
            tokio::task::yield_now().await;
        }
        assert!(!sent.withdraw(), "it is on its way");
        let mut waiting = Vec::new();
        while let Some(ticket) = queue.put(traced(b"b")) {
            waiting.push(ticket);
            tokio::task::yield_now().await;
        }
        assert_eq!(waiting.len(), 2);
        for ticket in &waiting {
            assert!(ticket.withdraw(), "it was not sent yet");
        }
        gate.add_permits(1);
        for ticket in waiting {
            assert!(ticket.answer.await.is_err(), "dropped, never answered");
        }
        assert_eq!(*sizes.lock().expect("no panic holds it"), [1]);
    }
}
