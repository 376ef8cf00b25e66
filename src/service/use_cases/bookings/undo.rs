//! Undo: restoring a cancelled booking, and taking back a check-in, a move or a new booking.

use mesto_booking::model::{Booking, Event, EventKind, LastMove, NewInfo};
use mesto_booking::query::BookingDetails;
use mesto_booking::rules::bookings::undo;
use mesto_booking::values::{BookingId, Since, UserId, gate, ids};
use mesto_booking::{Command, Instant, Refusal, query};

use super::booking::{NewBooking, NewDetails, visible_booking};
use super::channel::Channel;
use super::placement::{for_move, place_own_time};
use super::proposal::RequestedBooking;
use super::series::cancel::place_again;
use crate::shared::{Caller, Consistency, Failure, Indexed, ReadView, ShownBooking, Write, boxed};
use crate::use_cases::Service;

impl Service {
    /// Takes a check-in back, for staff.
    #[boxed]
    pub async fn undo_check_in(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = Command::UndoCheckIn { since: Since, booking };
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// Cancels a booking, for staff. Unlike [`Self::cancel`], this works for a booking that has
    /// started, if it is only minutes old.
    #[boxed]
    pub async fn undo_booking_as_staff(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = Command::UndoBookingAsStaff { since: Since, booking };
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// Undoes a booking that the caller has just made, with the rest of its series or group.
    ///
    /// # Errors
    /// Refused as forbidden if [`Self::undo_deadline`] has none.
    #[boxed]
    pub async fn undo_own_booking(
        &self,
        caller: &Caller,
        write: &Write,
        booking: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let command = Command::UndoOwnBooking { since: Since, booking };
        self.propose_and_show(caller.actor(), write, command).await
    }

    /// Undoes the caller's last move of a booking, with the dates that moved with it. Doing it again
    /// changes nothing.
    ///
    /// # Errors
    /// Refused if it is too late, or if the former place is taken by now.
    #[boxed]
    pub async fn undo_move(
        &self,
        caller: &Caller,
        write: &Write,
        id: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let prepare = |view: &ReadView<'_>| {
            let booking = visible_booking(view, id)?;
            let moves = undo::moves_by(view.judged(), caller.actor(), &booking)
                .map_err(|refusal| Failure::refused(refusal, view.index))?;
            let former = Vec::from_iter(moves.into_iter().map(|last| last.before));

            let (mut places, parts) = place_again(view, &former)?;
            for ((_, to), before) in places.iter_mut().zip(&former) {
                to.placement = for_move(view, before, before.desk, to.placement)?;
            }
            Ok((Command::UndoMove { since: Since, booking: id, places }, parts))
        };

        // The charges return to what they were, so nothing needs a new consent.
        let proposed = self.propose_dates(caller, write, Channel::Api, prepare).await?;
        self.show(caller.actor(), proposed).await
    }

    /// Undoes what the caller has just done to a booking: its last move, or else making it.
    ///
    /// # Errors
    /// Refused if it is too late.
    #[boxed]
    pub async fn undo(
        &self,
        caller: &Caller,
        write: &Write,
        id: BookingId,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let read = self.read_own(caller, Consistency::Linearizable, |view| {
            let booking = query::booking(view.store, id).ok_or(Failure::NotFound("booking"))?;
            if !undo::is_maker(view.store, caller.actor(), id) {
                visible_booking(view, id)?;
            }
            Ok::<_, Failure>((undo::has_just_moved(view.store, &booking), booking))
        });
        let (has_moved, booking) = read.await?.value?;
        if has_moved {
            return self.undo_move(caller, write, id).await;
        }

        match self.undo_own_booking(caller, write, id).await {
            Err(Failure::Refused(refused)) if refused.refusal == Refusal::Forbidden => {
                // Undoing it again changes nothing.
                if booking.is_void.is_some() {
                    return self.booking(caller, Consistency::LOCAL, id).await;
                }
                Err(Failure::refused(Refusal::TooLateToUndo, refused.index))
            }
            result => result,
        }
    }

    /// Until when the caller can undo the last move of a booking, as this node knows.
    pub fn move_undo_deadline(&self, caller: &Caller, booking: &Booking) -> Option<Instant> {
        let read = self.read_local(|view| undo::moves_by(view.judged(), caller.actor(), booking));
        read.ok()?.value.ok()?.first().map(LastMove::deadline)
    }

    /// Until when the caller can [undo] a booking, as this node knows.
    pub fn undo_deadline(&self, caller: &Caller, booking: &Booking) -> Option<Instant> {
        let read = self.read_local(|view| {
            // A booking that this node has not applied yet is the result of the caller's own write.
            let is_just_made = view.index < ids::index_of(booking.id.number());
            undo::is_open(view.judged(), booking)
                && (is_just_made
                    || undo::by_maker(view.judged(), caller.actor(), booking.id).is_some())
        });
        read.ok()?.value.then(|| undo::deadline(booking))
    }

    /// The host of a walk-in whom staff seat: nobody, or the caller until the cluster's format
    /// allows that.
    pub fn no_host(&self) -> Option<UserId> {
        self.is_enabled(gate::HAS_GUESTS_WITHOUT_HOSTS).then_some(UserId::NOBODY)
    }

    /// Whether the caller could take a cancellation back now.
    pub fn may_restore(&self, caller: &Caller, booking: &Booking) -> bool {
        let read = self.read_local(|view| {
            let Ok(command) = restore_command(view, caller, booking) else {
                return false;
            };

            // An older format has no such command to try: it makes a new booking instead.
            if !gate::RESTORES_BOOKINGS.is_enabled(view.format) {
                return true;
            }

            mesto_booking::read_after(view.judged(), view.index, caller.actor(), command, |_| ())
                .is_some()
        });
        read.is_ok_and(|indexed| indexed.value)
    }

    /// Restores a cancelled booking, with its series, group, title and guest. Until the cluster's
    /// format has that, it makes a new booking with the same title and guest.
    ///
    /// # Errors
    /// Fails as a new booking would, if the booking's guest has been erased, or if a member has not
    /// cancelled it themselves.
    #[boxed]
    pub async fn restore_booking(
        &self,
        caller: &Caller,
        write: &Write,
        channel: Channel,
        cancelled: &BookingDetails,
    ) -> Result<Indexed<ShownBooking>, Failure> {
        let booking = &cancelled.booking;
        if booking.is_guest() && cancelled.guest.is_none() {
            return Err(Failure::NotFound("guest"));
        }
        self.read_local(|view| check_may_restore(view, caller, booking))?.value?;

        let for_user = (booking.user != caller.user).then_some(booking.user);
        if !self.is_enabled(gate::RESTORES_BOOKINGS) {
            let (wanted, details) = as_new_booking(cancelled, for_user);
            return self.book(caller, write, channel, wanted, &details).await;
        }

        let mut requested =
            RequestedBooking::new(caller, for_user, booking.desk, booking.is_guest());
        requested.attendees = cancelled.attendees.len();

        let prepare = |view: &ReadView<'_>| {
            let stored =
                query::booking(view.store, booking.id).ok_or(Failure::NotFound("booking"))?;
            Ok((restore_command(view, caller, &stored)?, stored.charged()))
        };
        self.propose_and_explain(caller, write, channel, requested, prepare).await
    }
}

/// A request for a new booking with the desk, time, title and guest of a cancelled one.
fn as_new_booking(
    cancelled: &BookingDetails,
    for_user: Option<UserId>,
) -> (NewBooking, NewDetails) {
    let booking = &cancelled.booking;
    let wanted = NewBooking {
        user: for_user,
        desk: booking.desk,
        starts_at: booking.interval.starts(),
        ends_at: Some(booking.interval.ends()),
    };

    let info = NewInfo {
        title: cancelled.title.clone(),
        guest: cancelled.guest.clone().map(|guest| guest.person),
        ..NewInfo::default()
    };
    (wanted, NewDetails { info, ..NewDetails::default() })
}

/// Builds the command that restores a booking at its own desk and time, if the caller may do that.
fn restore_command(
    view: &ReadView<'_>,
    caller: &Caller,
    booking: &Booking,
) -> Result<Command, Failure> {
    check_may_restore(view, caller, booking)?;

    Ok(Command::RestoreBooking {
        since: Since,
        booking: booking.id,
        placement: place_own_time(view, booking)?,
        placed_from: booking.version,
    })
}

/// A member takes back only their own cancellation: not a decision of staff, or of a group's
/// organiser.
fn check_may_restore(
    view: &ReadView<'_>,
    caller: &Caller,
    booking: &Booking,
) -> Result<(), Failure> {
    let is_own_cancellation = |event: Event| {
        event.actor == caller.actor()
            && matches!(event.kind, EventKind::Cancelled { booking: id, .. } if id == booking.id)
    };

    let may_restore = booking.cancelled_at.is_none()
        || caller.manages(booking.space)
        || query::events_of_entry(view.store, booking.index).any(is_own_cancellation);
    may_restore.ok_or(Failure::Forbidden)
}
