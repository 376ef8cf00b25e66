//! Group commit: commands that arrive while others are on their way travel together.
//!
//! A batcher takes the commands in its queue, up to a bound in count and bytes, and sends them as one batch: on the
//! leader into the log, on any other node to the leader. Commands accumulate while the
//! [window](crate::window) is full.
//!
//! A command that nobody waits for any more is dropped before it is sent, and its proposer may then conclude that it
//! was not applied; see [`Ticket::withdraw`].

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::sync::{mpsc, oneshot};

use crate::peer::messages::{ForwardOutcome, TracedCommand};
use crate::window::{self, Load};

pub(crate) const MAX_BATCH_COMMANDS: usize = 512;
/// The most bytes in one batch, unless a single command is longer.
pub(crate) const MAX_BATCH_BYTES: usize = 1 << 20;

/// How many batches are on their way into the log at once, on loopback and a fast disk. Overlapping would only split the commands
/// over more messages and syncs there: with three, the bookings of four clients take a quarter more syncs.
const LOG_SLOTS: usize = 1;
/// The same on a disk whose sync takes at least [`SLOW_SYNC`]. Overlapping hides its time.
const SLOW_LOG_SLOTS: usize = 3;
const SLOW_SYNC: Duration = Duration::from_millis(1);
/// The same for forwarding to the leader, which batches the commands again.
pub(crate) const FORWARD_SLOTS: usize = 3;

/// The slots of the window into the log, on loopback.
pub(crate) fn log_slots(sync_time: Duration) -> usize {
    if sync_time < SLOW_SYNC { LOG_SLOTS } else { SLOW_LOG_SLOTS }
}

pub(crate) struct Submission {
    pub(crate) command: TracedCommand,
    /// Set by whichever comes first: the batcher that sends the command, or the proposer that withdraws it.
    claimed: Arc<AtomicBool>,
    answer: oneshot::Sender<ForwardOutcome>,
}

impl Submission {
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

/// The entrance to a batcher. Clones share it.
#[derive(Clone)]
pub(crate) struct Queue {
    sender: mpsc::Sender<Submission>,
}

impl Queue {
    /// Puts a command in; `None` where the queue is full or closed.
    pub(crate) fn put(&self, command: TracedCommand) -> Option<Ticket> {
        let (answer, receiver) = oneshot::channel();
        let claimed = Arc::new(AtomicBool::new(false));
        let submission = Submission { command, claimed: Arc::clone(&claimed), answer };
        self.sender.try_send(submission).ok()?;
        Some(Ticket { claimed, answer: receiver })
    }
}

/// Makes a queue of at most `capacity` commands, and the task that passes its batches to `send` until every [`Queue`] is gone.
/// `slots` tells the present size of the window.
pub(crate) fn batcher<Sent: Future<Output = ()>>(
    capacity: usize,
    slots: impl Fn() -> usize,
    send: impl Fn(Vec<Submission>) -> Sent,
) -> (Queue, impl Future<Output = ()>) {
    let (sender, receiver) = mpsc::channel(capacity);

    let start = move |first, waiting: &mut mpsc::Receiver<Submission>| {
        let batch = gather(first, waiting);
        if batch.is_empty() {
            return None;
        }

        let sizes = batch.iter().map(|queued| queued.command.bytes.len());
        let load = Load { slots: 1, bytes: sizes.sum() };
        Some((load, send(batch)))
    };

    let run = window::send_in_batches(receiver, slots, start);
    (Queue { sender }, run)
}

fn gather(first: Submission, receiver: &mut mpsc::Receiver<Submission>) -> Vec<Submission> {
    let mut bytes = 0;
    let mut batch = Vec::new();
    let mut next = Some(first);
    while let Some(submission) = next.take() {
        bytes += submission.command.bytes.len();
        if submission.claim() {
            batch.push(submission);
        }
        if batch.len() < MAX_BATCH_COMMANDS && bytes < MAX_BATCH_BYTES {
            next = receiver.try_recv().ok();
        }
    }
    batch
}

#[cfg(test)]
mod tests {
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
        assert!(matches!(first.answer.await, Ok(ForwardOutcome::Applied { index: 0, .. })));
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
