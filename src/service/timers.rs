//! The leader's timer loop: fires due timers while nobody writes, and re-resolves waitlists and recounts bookings after a schedule changes.
//!
//! What is due happens in the next log entry, whatever that is. So that there is one, the leader looks a few times a second
//! whether a timer of its state is due, and if so proposes an empty command. A leader that cannot reach a quorum, or is none
//! any more, achieves nothing by it; whoever leads next goes on. Followers only look at whether they lead.

use std::{sync::Arc, time::Duration};

use mesto_booking::{Actor, Command, Instant, query};

use crate::{
    Context, ReadView, Service, Write,
    limits::{CATCH_UP_TRIES, TIMER_POLL_MS},
};

impl Service {
    /// Runs the timer loop until the future is dropped.
    pub async fn run_timers(self: Arc<Self>) {
        loop {
            tokio::time::sleep(Duration::from_millis(TIMER_POLL_MS)).await;
            if self.replica.leads() {
                self.fire_due_timers().await;
                self.resolve_waitlists().await;
                self.recount_bookings().await;
            }
        }
    }

    /// Proposes an empty command if something is due by this node's clock, and goes on for as long as something is due by the
    /// log's own stamps, which is when there is more than one entry does. If it does not work out, the next look goes on.
    ///
    /// The two are not the same where another node leads by now, and its clock is behind: then the entry brings nothing about,
    /// nor would hundreds more.
    pub async fn fire_due_timers(&self) {
        let mut is_due = self.is_due_by(|view| view.now);
        for _ in 0..CATCH_UP_TRIES {
            if !is_due {
                return;
            }
            let write = Write::unkeyed(&Context::new("timers"));
            let empty = self.propose(Actor::System, &write, Command::Noop);
            let index = match empty.await {
                Ok(proposed) => proposed.index,
                Err(failure) => {
                    tracing::debug!(?failure, "firing due timers failed; it will be retried");
                    return;
                }
            };
            // The next look must see what this one did.
            let reached = self.replica.wait_applied(index, self.read_deadline());
            if reached.await.is_err() {
                return;
            }
            is_due = self.is_due_by(|view| view.stamped);
        }
    }

    fn is_due_by(&self, time: impl Fn(&ReadView<'_>) -> Instant) -> bool {
        let due = self.read_local(|view| {
            let next = query::head(view.store).next_due;
            next.is_some_and(|due| due <= time(view))
        });
        due.is_ok_and(|indexed| indexed.value)
    }
}
