//! Turns: limits the costly work that one account has in progress.
//!
//! The rest waits in a bounded queue, in order of arrival.

use std::{
    collections::BTreeMap,
    sync::{Arc, Weak},
    time::Duration,
};

use mesto_booking::values::UserId;
use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::shared::{
    AccountLimit, Context, Failure, Limits, QUEUED_PER_ACCOUNT, QUEUED_PER_NODE,
    SMALL_WRITES_PER_ACCOUNT,
};

/// The kinds of costly work.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum WorkKind {
    /// Work on one booking. A few run at once.
    Small,
    /// Work on many bookings, which runs alone.
    Large,
    /// Large work that the account's other work must not prevent, such as cancelling a series. It
    /// has its own queue and no budget.
    Exempt,
}

impl WorkKind {
    fn slots(self) -> u32 {
        match self {
            Self::Small => 1,
            Self::Large | Self::Exempt => SMALL_WRITES_PER_ACCOUNT,
        }
    }

    /// The failure of a request that gets no turn.
    fn refusal(self) -> Failure {
        match self {
            Self::Small | Self::Large => {
                Failure::AccountLimited { limit: AccountLimit::Queue, retry_after_s: 1 }
            }
            Self::Exempt => Failure::Busy,
        }
    }
}

/// A request's place among the node's requests in flight. The request gives it up if it must wait
/// for its turn.
#[derive(Debug, Clone, Default)]
pub struct AdmissionPermit(Weak<Mutex<Option<OwnedSemaphorePermit>>>);

impl AdmissionPermit {
    /// Returns the handle for a [`Context`], and the guard that owns `permit`. A context that
    /// outlives its request holds nothing.
    pub fn share(permit: Option<OwnedSemaphorePermit>) -> (Self, impl Send) {
        let guard = Arc::new(Mutex::new(permit));
        (Self(Arc::downgrade(&guard)), guard)
    }

    fn release(&self) {
        if let Some(permit) = self.0.upgrade() {
            *permit.lock() = None;
        }
    }
}

/// The queues of all accounts. A queue exists only while it has requests.
#[derive(Debug)]
pub(crate) struct Turns {
    queues: Queues,
    waiting: Arc<Semaphore>,
    wait_max: Duration,
}

type Queues = Arc<Mutex<BTreeMap<QueueId, TurnQueue>>>;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct QueueId {
    account: UserId,
    is_exempt: bool,
}

#[derive(Debug)]
struct TurnQueue {
    slots: Arc<Semaphore>,
    /// Both waiting and running.
    requests: usize,
}

/// Counts a request in its queue until it is dropped.
#[derive(Debug)]
struct QueueGuard {
    id: QueueId,
    slots: Arc<Semaphore>,
    queues: Queues,
}

/// The right to do costly work, which passes on when it is dropped.
#[derive(Debug)]
pub(crate) struct Turn {
    _slots: OwnedSemaphorePermit,
    _ticket: QueueGuard,
    /// Bounds the requests that run without their [`AdmissionPermit`].
    _waiting: Option<OwnedSemaphorePermit>,
}

impl Turns {
    pub(crate) fn new(limits: &Limits) -> Self {
        Self {
            queues: Queues::default(),
            waiting: Arc::new(Semaphore::new(QUEUED_PER_NODE)),
            // Leaves time for the write. A request that times out as a whole has an unknown
            // outcome.
            wait_max: Duration::from_millis(limits.request_ms / 3),
        }
    }

    /// Waits for the account's turn, unless the request has it already.
    pub(crate) async fn take(
        &self,
        context: &Context,
        account: UserId,
        work: WorkKind,
    ) -> Result<Arc<Turn>, Failure> {
        if let Some(turn) = &context.turn {
            return Ok(Arc::clone(turn));
        }

        let id = QueueId { account, is_exempt: work == WorkKind::Exempt };
        let ticket = self.join(id).ok_or_else(|| work.refusal())?;

        let mut waiting = None;
        let slots = match Arc::clone(&ticket.slots).try_acquire_many_owned(work.slots()) {
            Ok(slots) => slots,
            Err(_) => {
                let place = Arc::clone(&self.waiting).try_acquire_owned();
                waiting = Some(place.map_err(|_| Failure::Busy)?);
                context.admission.release();
                self.wait(&ticket, work).await?
            }
        };
        let turn = Turn { _slots: slots, _ticket: ticket, _waiting: waiting };

        // A dry run may never await. Without this, a thread would run a burst of them before any
        // other request.
        tokio::task::yield_now().await;
        Ok(Arc::new(turn))
    }

    /// Returns `None` if the queue is full.
    fn join(&self, id: QueueId) -> Option<QueueGuard> {
        let mut queues = self.queues.lock();
        let queue = queues.entry(id).or_insert_with(|| TurnQueue {
            slots: Arc::new(Semaphore::new(SMALL_WRITES_PER_ACCOUNT as usize)),
            requests: 0,
        });
        if queue.requests == QUEUED_PER_ACCOUNT {
            return None;
        }

        queue.requests += 1;
        Some(QueueGuard { id, slots: Arc::clone(&queue.slots), queues: Arc::clone(&self.queues) })
    }

    async fn wait(
        &self,
        ticket: &QueueGuard,
        work: WorkKind,
    ) -> Result<OwnedSemaphorePermit, Failure> {
        let acquiring = Arc::clone(&ticket.slots).acquire_many_owned(work.slots());
        match tokio::time::timeout(self.wait_max, acquiring).await {
            Ok(slots) => Ok(slots.expect("the semaphore is never closed")),
            Err(_) => Err(work.refusal()),
        }
    }
}

impl Drop for QueueGuard {
    fn drop(&mut self) {
        let mut queues = self.queues.lock();
        if let Some(queue) = queues.get_mut(&self.id) {
            queue.requests -= 1;
            if queue.requests == 0 {
                queues.remove(&self.id);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::future::join_all;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn waiting_is_bounded_on_the_node_and_leaves_nothing_behind() {
        let turns = Turns::new(&Limits::default());
        let context = Context::new("test");

        // Each account asks twice, and keeps its first turn.
        let accounts = (0..=QUEUED_PER_NODE as u64).map(UserId::from_number);
        let requests = accounts.flat_map(|account| [account; 2]);
        let results =
            join_all(requests.map(|account| turns.take(&context, account, WorkKind::Large))).await;

        let failures = results.iter().filter_map(|result| result.as_ref().err());
        let (shed, late): (Vec<_>, Vec<_>) =
            failures.partition(|failure| **failure == Failure::Busy);
        assert_eq!(shed.len(), 1);
        assert_eq!(late, vec![&WorkKind::Large.refusal(); QUEUED_PER_NODE]);

        drop(results);
        assert!(turns.queues.lock().is_empty());
        assert_eq!(turns.waiting.available_permits(), QUEUED_PER_NODE);
    }
}
