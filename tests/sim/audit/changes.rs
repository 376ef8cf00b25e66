//! Audits the approvals and the changes of running bookings, by replaying the ledger.

use std::collections::BTreeMap;

use mesto_booking::model::{Approval, EventKind, Exception, LedgerRecord};
use mesto_booking::values::{BookingId, DeskId, MINUTE_MS, Since};
use mesto_booking::{Actor, Instant, Interval};

use crate::any_state::ledger::Ledger;
use crate::any_state::stored::Stored;

/// Replays the approvals in the ledger. No simulated booking moves from a desk that needs approval
/// to one that does not.
pub(super) fn check_approvals(stored: &Stored) -> Result<(), String> {
    let mut replayed = BTreeMap::<BookingId, Approval>::new();
    for LedgerRecord { event, .. } in &stored.ledger.records {
        let Some(id) = event.kind.booking() else {
            continue;
        };
        let old = replayed.get(&id).copied();
        let new = match (&event.kind, old.is_some_and(Approval::is_pending)) {
            (EventKind::ApprovalRequested { .. }, false) if old.is_none() => Approval::Pending,
            (EventKind::ApprovalRequested { .. }, false) => Approval::PendingAgain,
            (EventKind::Approved { .. }, true) => Approval::Approved,
            (EventKind::Declined { .. }, true) if event.actor == Actor::System => Approval::Expired,
            (EventKind::Declined { .. }, true) => Approval::Declined,
            // A change that was not approved has returned.
            (EventKind::Moved { .. }, false)
                if matches!(old, Some(Approval::Declined | Approval::Expired)) =>
            {
                Approval::Approved
            }
            (EventKind::Cancelled { .. }, true) => Approval::Withdrawn,
            (EventKind::Approved { .. } | EventKind::Declined { .. }, false)
            | (EventKind::CheckedIn { .. }, true) => {
                return Err(format!("{event:?} happened to a booking that was {old:?}"));
            }
            _ => continue,
        };
        replayed.insert(id, new);
    }

    for (id, booking) in &stored.bookings {
        let told = replayed.get(id).copied();
        if told != booking.approval.get() {
            return Err(format!("the ledger says {told:?} of {booking:?}"));
        }
    }
    Ok(())
}

impl Ledger {
    /// A change of a running booking leaves no gap: the time before its new start is booked at the
    /// old desk by the next record.
    pub(super) fn check_used_time_stays(&self) -> Result<(), String> {
        for (at, LedgerRecord { event, .. }) in self.records.iter().enumerate() {
            let EventKind::Moved { booking, from_desk, from, to_desk, to } = event.kind else {
                continue;
            };
            if from.starts() > event.at {
                continue;
            }
            let next = self.records.get(at + 1).map(|next| &next.event.kind);

            // A correction by staff says so, and stays in the past.
            let corrected = EventKind::Exception { booking, what: Exception::Amended(Since) };
            if next == Some(&corrected) && from.ends().max(to.ends()) <= event.at {
                continue;
            }

            // The whole running slot moves. If a booking was ended at the new desk within that slot,
            // the record begins at that end, and not with the slot. All slots here are an hour long.
            let moved_from = if to_desk != from_desk && self.was_ended_at(to_desk, to.starts(), at)
            {
                to.ends().minus_ms(to.length_ms().next_multiple_of(60 * MINUTE_MS))
            } else {
                to.starts()
            };

            let is_kept = Interval::new(from.starts(), moved_from).ok().is_none_or(|used| {
                matches!(next, Some(EventKind::Booked { desk, interval, .. }) if (*desk, *interval) == (from_desk, used))
            });

            // A booking that is ended at once keeps its time up to the running minute.
            let reaches_now = to.starts() <= event.at && event.at.ms_since(to.ends()) < MINUTE_MS;
            if !is_kept || !reaches_now {
                return Err(format!("at {} {booking} lost time that was used", event.index));
            }
        }
        Ok(())
    }

    /// Whether one of the first `records` cut a booking of this desk short at `end`.
    fn was_ended_at(&self, desk: DeskId, end: Instant, records: usize) -> bool {
        self.records[..records].iter().any(|record| match record.event.kind {
            EventKind::Moved { to_desk, from, to, .. } => {
                to_desk == desk && to.ends() == end && end < from.ends()
            }
            _ => false,
        })
    }
}
