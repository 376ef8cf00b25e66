//! The leader's timer loop: fires due timers while nobody writes.
//!
//! It also continues the work that edits and upgrades leave behind.
//!
//! Due timers fire in the next log entry, whatever its command. To ensure that there is such an
//! entry, the leader checks a few times a second whether a timer is due, and if so proposes an
//! empty command. The proposal has no effect if the leader has no quorum or has been replaced; the
//! next leader then continues. Followers only check whether they lead, and learn what is set aside.

use std::{sync::Arc, time::Duration};

use mesto_booking::{Actor, Command, Instant, query};

use crate::shared::ticks::tick;
use crate::shared::{CATCH_UP_TRIES, Context, ReadView, TIMER_POLL_MS, Write, boxed};
use crate::use_cases::Service;

/// Every so many polls, a node reads the others' reports.
const LEARN_EVERY_POLLS: u64 = 8;

impl Service {
    /// Runs the timer loop until the future is dropped.
    #[boxed]
    pub async fn run_timers(self: Arc<Self>) {
        let mut searched = None;
        for poll in (0..LEARN_EVERY_POLLS).cycle() {
            tick(Duration::from_millis(TIMER_POLL_MS)).await;
            if poll == 0 {
                self.learn_failed_items();
            }

            if self.replica.leads() {
                self.fire_due_timers().await;
                self.resolve_waitlists().await;
                self.recount_bookings().await;
                if poll == 0 {
                    self.follow_time_zone_data(&mut searched).await;
                }
                self.recheck_bookings().await;
                self.roll_series().await;
                self.continue_statements().await;
            }
        }
    }

    /// Proposes an empty command if a timer is due by this node's clock. Repeats while timers are
    /// due by the log's own stamps, which happens when more are due than one entry fires. After a
    /// failure, the next poll continues.
    ///
    /// Only the first check uses this node's clock. If another node leads by now and its clock is
    /// behind, the command fires nothing, and neither would hundreds more.
    #[boxed]
    pub async fn fire_due_timers(&self) {
        let mut is_due = self.is_due_by(|view| view.now);
        for _ in 0..CATCH_UP_TRIES {
            if !is_due {
                return;
            }

            let write = Write::unkeyed(&Context::new("timers"));
            let index = match self.propose(Actor::System, &write, Command::Noop).await {
                Ok(proposed) => proposed.index,
                Err(failure) => {
                    tracing::debug!(?failure, "firing due timers failed; it will be retried");
                    return;
                }
            };

            // The next read must see this proposal's effect.
            if self.replica.wait_applied(index, self.read_deadline()).await.is_err() {
                return;
            }
            is_due = self.is_due_by(|view| view.stamped);
        }
    }

    /// Whether a timer is due at the time that `time` takes from the view.
    fn is_due_by(&self, time: impl Fn(&ReadView<'_>) -> Instant) -> bool {
        let due = self.read_local(|view| {
            let next = query::head(view.store).next_due;
            next.is_some_and(|due| due <= time(view))
        });
        due.is_ok_and(|indexed| indexed.value)
    }
}
