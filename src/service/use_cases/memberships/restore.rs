//! Restoring the bookings and series that an end or a pause has cancelled.

use std::collections::BTreeSet;

use mesto_booking::model::{Booking, EventKind};
use mesto_booking::values::{Since, UserId};
use mesto_booking::{Actor, Command, query};

use crate::shared::{Admin, Failure, Indexed, ReadView, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::bookings::placement::place_own_time;
use crate::use_cases::bookings::series::cancel::{is_left_to_retry, restore_command};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Restored {
    /// The upcoming bookings that are back.
    pub restored: usize,
    /// Those that stay cancelled, mostly because somebody else has their place by now.
    pub lost: usize,
}

impl Service {
    /// Restores what some log entries have cancelled for these members, once this node has applied
    /// `index`. Each booking passes admission again, so a day that is still paused stays free.
    #[boxed]
    pub(crate) async fn restore_cancelled(
        &self,
        admin: &Admin,
        write: &Write,
        members: &[UserId],
        entries: &[u64],
        mut index: u64,
    ) -> Result<Indexed<Restored>, Failure> {
        self.replica.wait_applied(index, self.read_deadline()).await?;
        let cancelled = self.read_local(|view| cancelled_by(view, entries))?.value;
        let write = &Write::unkeyed(&write.context.in_steps());

        // A series comes back as a whole, with the dates that it has not booked yet.
        for user in members {
            for command in self.read_local(|view| restore_series(view, *user, entries))?.value {
                index = self.propose_if_allowed(admin, write, command).await?.max(index);
            }
        }

        let mut restored = 0;
        for booking in &cancelled {
            if let Some(command) = self.read_local(|view| restore_one(view, booking))?.value {
                index = self.propose_if_allowed(admin, write, command).await?.max(index);
            }
            let stored = self.read_local(|view| query::booking(view.store, booking.id))?.value;
            restored += usize::from(stored.is_some_and(|stored| stored.is_active()));
        }
        Ok(Indexed { value: Restored { restored, lost: cancelled.len() - restored }, index })
    }

    /// Proposes a command that may well be refused, and waits until this node has applied it.
    /// Returns its log index, or 0 after a refusal.
    pub(crate) async fn propose_if_allowed(
        &self,
        admin: &Admin,
        write: &Write,
        command: Command,
    ) -> Result<u64, Failure> {
        let index =
            match self.propose(admin.actor(), &Write::unkeyed(&write.context), command).await {
                Ok(proposed) => proposed.index,
                Err(Failure::Refused(_)) => return Ok(0),
                Err(failure) => return Err(failure),
            };
        self.replica.wait_applied(index, self.read_deadline()).await?;
        Ok(index)
    }
}

/// The commands that restore those of a member's series that these entries were the last to cancel.
fn restore_series(view: &ReadView<'_>, user: UserId, entries: &[u64]) -> Vec<Command> {
    let mut all = query::leaving::series_of(view.store, user);
    all.retain(|series| {
        let last = series.intent.as_ref().and_then(|intent| intent.last_cancellation);
        last.is_some_and(|last| entries.contains(&last.index))
    });
    all.iter().filter_map(|series| restore_command(view, series).ok()).collect()
}

/// The upcoming bookings that these log entries have cancelled, and that nothing has changed since.
pub(super) fn cancelled_by(view: &ReadView<'_>, indexes: &[u64]) -> Vec<Booking> {
    let events = indexes.iter().flat_map(|index| query::events_of_entry(view.store, *index));
    let ids = BTreeSet::from_iter(events.filter_map(|event| match event.kind {
        EventKind::Cancelled { booking, .. } if event.actor != Actor::System => Some(booking),
        _ => None,
    }));

    let bookings = ids.into_iter().filter_map(|id| query::booking(view.store, id));
    let is_wanted = |booking: &Booking| {
        indexes.contains(&booking.index)
            && booking.interval.starts() > view.now
            && !is_left_to_retry(view, booking)
    };
    bookings.filter(is_wanted).collect()
}

/// The command that restores a booking, unless it has changed since it was read.
pub(super) fn restore_one(view: &ReadView<'_>, cancelled: &Booking) -> Option<Command> {
    let booking = query::booking(view.store, cancelled.id).filter(|stored| stored == cancelled)?;
    Some(Command::RestoreBooking {
        since: Since,
        booking: booking.id,
        placement: place_own_time(view, &booking).ok()?,
        placed_from: booking.version,
    })
}
