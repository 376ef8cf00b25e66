//! Checking in after the deadline, which gives a released booking its desk back.

use mesto_booking::model::{Booking, Placement};
use mesto_booking::values::{BookingId, Since, gate};
use mesto_booking::{Actor, Command, Interval, Refusal, query};

use super::booking::visible_booking;
use super::channel::Channel;
use super::placement::place_on;
use crate::shared::{
    Caller, Consistency, Failure, Indexed, ReadView, Schedule, ShownBooking, Write, boxed,
};
use crate::use_cases::Service;

impl Service {
    /// Gives a booking that was released as a no-show the rest of its time, and checks it in.
    ///
    /// # Errors
    /// Fails if the booking is over, or a new booking of that desk and time would be refused.
    #[boxed]
    pub async fn check_in_late(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = |view: &ReadView<'_>| {
            let visible = visible_booking(view, booking);
            late_command(view, &visible.or_else(|failure| attended(view, booking).ok_or(failure))?)
        };
        let prepare = || async {
            let command = self.read_own(caller, Consistency::Linearizable, &command).await?.value?;
            Ok((command, ()))
        };

        let proposed = self.propose_booking(caller, write, channel, prepare).await.decided?;
        self.show(caller.actor(), proposed).await
    }

    /// Whether [`Self::check_in_late`] would give this booking its desk back, as this node knows.
    pub fn may_check_in_late(&self, caller: &Caller, booking: &Booking) -> bool {
        booking.released_at.is_some()
            && self
                .read_local(|view| would_succeed(view, caller.actor(), booking))
                .is_ok_and(|read| read.value)
    }

    /// Whether a booking needs no check-in of its own, because its person has checked in to the
    /// adjoining one.
    pub fn is_check_in_carried_over(&self, booking: &Booking) -> bool {
        let read = self.read_local(|view| {
            gate::CARRIES_CHECK_INS_OVER.is_enabled(view.format)
                && query::is_present_beside(view.store, booking)
        });
        read.is_ok_and(|read| read.value)
    }
}

fn would_succeed(view: &ReadView<'_>, actor: Actor, booking: &Booking) -> bool {
    let is_accepted = |command| {
        mesto_booking::read_after(view.judged(), view.index, actor, command, |_| ()).is_some()
    };
    gate::CHECKS_IN_LATE.is_enabled(view.format)
        && late_command(view, booking).is_ok_and(is_accepted)
}

/// A booking to which the caller is invited.
fn attended(view: &ReadView<'_>, id: BookingId) -> Option<Booking> {
    let booking = query::booking(view.store, id)?;
    let attendee = query::own_attendee(view.store, &booking, view.caller?.user)?;
    attendee.is_invited().then_some(booking)
}

fn late_command(view: &ReadView<'_>, booking: &Booking) -> Result<Command, Failure> {
    Ok(Command::CheckInLate {
        since: Since,
        booking: booking.id,
        placement: place_rest(view, booking)?,
        placed_from: booking.version,
    })
}

/// Places a booking from the running slot on.
pub(crate) fn place_rest(view: &ReadView<'_>, booking: &Booking) -> Result<Placement, Failure> {
    let booked = booking.charged();
    if view.now >= booked.ends() {
        let closed_at = booking.released_at.unwrap_or(booked.ends());
        return Err(Failure::refused(Refusal::CheckInTooLate { closed_at }, view.index));
    }

    let rest = |schedule: &Schedule<'_>| {
        let slot = schedule.slot_of_booking(booking, view.now);
        let slot_starts = slot.map_or(booked.starts(), Interval::starts);
        (slot_starts.max(booked.starts()), booked.ends())
    };
    place_on(view, booking.desk, rest)
}
