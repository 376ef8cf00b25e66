//! Undo: restoring a cancelled booking, and taking back a check-in or a new booking.
//!
//! A restored booking keeps its id, and with it its series, group, title, guest and check-in. It is
//! judged as a new booking is.

use super::guests::erasure_timer;
use crate::apply::Applier;
use crate::model::{Booking, EventKind, Outcome, Placement, RecordKind, Refusal, UNDO_WITHIN_MS};
use crate::rules::authorization::{Authority, host_booked_for, own_booking, user_booked_for};
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::check_coherent;
use crate::rules::bookings::judge::guests::check_room_for;
use crate::rules::bookings::origin::Origin;
use crate::rules::bookings::undo;
use crate::store::keys;
use crate::values::ids::index_of;
use crate::values::{Added, BookingId, gate};

impl Applier<'_> {
    /// Takes a check-in back. A booking without one stays as it is.
    pub(in crate::apply) fn undo_check_in(&mut self, id: BookingId) -> Result<Outcome, Refusal> {
        let mut booking = own_booking(self.store, self.actor, id)?;
        self.require_staff_of(booking.space)?;
        if booking.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        if booking.checked_in_at.take().is_none() {
            return Ok(Outcome::Booking(booking));
        }
        let closed_at = booking.interval.ends();
        if self.now() >= closed_at {
            return Err(Refusal::CheckInTooLate { closed_at });
        }

        // If the window has closed, the member has no chance to check in again, and keeps the desk.
        // The same holds for a window from before a move, which would close before the start.
        let mut too_early = self.now();
        if self.is_enabled(gate::RELEASES_ONLY_AFTER_START) {
            too_early = too_early.max(booking.interval.starts());
        }
        booking.check_in = booking.check_in.filter(|window| window.ends() > too_early);
        self.commit(&mut booking);
        self.record(booking.space, EventKind::CheckInUndone { booking: id });
        Ok(Outcome::Booking(booking))
    }

    /// Cancels a new booking even if it has started. Any other is cancelled under the usual rules.
    pub(in crate::apply) fn undo_booking_as_staff(
        &mut self,
        id: BookingId,
    ) -> Result<Outcome, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        self.require_staff_of(booking.space)?;

        let is_new = self.now().ms_since(booking.created_at) <= UNDO_WITHIN_MS;
        // A recorded visit may be over when it is made.
        let is_visit = booking.is_active()
            && booking.interval.ends() <= booking.created_at
            && self.is_enabled(gate::RECORDS_VISITS);
        let is_upcoming = booking.is_active()
            && booking.interval.starts() > self.now()
            && self.is_enabled(gate::COUNTS_ONLY_REAL_CANCELLATIONS);
        if is_new && (booking.is_running(self.now()) || is_visit || is_upcoming) {
            return Ok(Outcome::Booking(self.take_back(booking)));
        }
        self.cancel_booking(id, None, None)
    }

    /// Cancels a booking that the caller has just made, with the rest of its series or group.
    pub(in crate::apply) fn undo_own_booking(&mut self, id: BookingId) -> Result<Outcome, Refusal> {
        let authority = self.authority()?;
        for booking in undo::by_maker(self.view(), self.actor, id).ok_or(Refusal::Forbidden)? {
            if booking.is_running(self.now()) && !authority.manages(booking.space) {
                keys::RUNNING_UNDO.put(self.store, booking.user, &booking.local.date);
            }
            self.take_back(booking);
        }

        let booking = self.stored_booking(id);
        if let Some(series) = booking.series
            && index_of(series.number()) == index_of(id.number())
        {
            self.end_rolling(series);
        }
        Ok(Outcome::Booking(booking))
    }

    /// Undoes a cancellation. A booking that is not cancelled stays as it is.
    pub(in crate::apply) fn restore_booking(
        &mut self,
        id: BookingId,
        placement: &Placement,
        placed_from: u32,
        origin: Option<Origin>,
    ) -> Result<Outcome, Refusal> {
        check_coherent(placement)?;
        let old = own_booking(self.store, self.actor, id)?;
        if old.cancelled_at.is_none() {
            return Ok(Outcome::Booking(old));
        }
        if placed_from != old.version {
            return Err(self.stale_schedule(old.space));
        }
        if !self.is_own_time(&old, placement) {
            return Err(Refusal::BadCommand);
        }

        // The caller must still be allowed to book for this user or host.
        if old.is_guest() {
            host_booked_for(self.view(), self.actor, Some(old.user), old.desk)?;
            // A guest who has been erased cannot be expected.
            let info = keys::booking_info::get(self.store, &old);
            info.guest.ok_or(Refusal::NotFound(RecordKind::Booking))?;
        } else {
            user_booked_for(self.store, self.actor, Some(old.user), old.desk)?;
        }

        self.restore_by(self.authority()?, &old, placement, origin).map(Outcome::Booking)
    }

    /// Gives a booking that returns to its place what priced it there. Its room's hours may count
    /// more by now.
    pub(super) fn restore_price(&self, before: &Booking, back: &mut Booking) {
        if self.is_enabled(gate::RESTORES_CHARGES_EXACTLY) {
            back.agreed_amount = before.agreed_amount;
            if back.kind() == before.kind() {
                back.charge_percent = before.charge_percent;
            }
        }
    }

    /// Whether a placement has the time of a cancelled booking. New rules of its time zone may have
    /// given that local time other instants.
    fn is_own_time(&self, cancelled: &Booking, placement: &Placement) -> bool {
        let old = cancelled.local;
        let new = placement.local;
        let has_same_start = (old.date, old.minute) == (new.date, new.minute);
        placement.interval == cancelled.charged()
            || (has_same_start && self.is_enabled(gate::KEEPS_LOCAL_TIMES))
    }

    /// Gives a cancelled booking its place back, with these rights.
    pub(in crate::apply) fn restore_by(
        &mut self,
        authority: Authority,
        old: &Booking,
        placement: &Placement,
        origin: Option<Origin>,
    ) -> Result<Booking, Refusal> {
        if old.cancelled_at.is_none() || !self.is_own_time(old, placement) {
            return Err(Refusal::BadCommand);
        }

        // The place must pass the rules again, since others may have taken it meanwhile.
        let mut admission = Admission::by(self.view(), authority, old.user).returning_to(old);
        let undoes_terms = old.interval.starts() > self.now() && self.has_undone(old.index);
        if let Some(origin) = origin.or(undoes_terms.then_some(Origin::UndoOfTerms)) {
            admission = admission.with_origin(origin);
        }
        let admitted = admission.for_guest(old.is_guest()).admit(old.desk, placement)?;
        check_room_for(self.view(), old.desk, old)?;

        let mut booking = Booking {
            cancelled_at: None,
            is_void: Added(None),
            approval: Added(self.restored_approval(authority, old, admitted.needs_approval)),
            ..admitted.place(old)
        };
        if booking.is_pending() {
            booking.checked_in_at = None;
        }
        self.admit_for_charge(&admitted, &booking);
        self.accept_seat(&mut booking);
        self.restore_price(old, &mut booking);

        self.reset_invitations(&booking);
        if booking.info.is_some() {
            let mut info = keys::booking_info::get(self.store, old);
            info.reason = None;
            // Admitted again, so that the email counts towards the host's limit.
            if let Some(guest) = info.guest.take() {
                self.disarm(erasure_timer(&booking, guest.timer_due));
                let emails = admitted.policy.emails_guest;
                info.guest = Some(self.admit_guest(&booking, guest.person, emails));
            }
            keys::booking_info::put(self.store, &booking, &info);
        }

        self.commit(&mut booking);
        self.restore_charges(old, &booking);
        Ok(booking)
    }
}
