//! A no-show who comes after all: they get their booking back, if its desk is still free.
//!
//! An attendee can do that for the organiser. The booking keeps its id, and with it its title,
//! attendees and approval. It goes on from the running slot. Where no-shows are charged, the slots
//! that were missed stay one, and both parts together cost no more than the whole did.

use super::running::first_part;
use crate::apply::Applier;
use crate::model::{Actor, Attendee, Booking, Outcome, Placement, Refusal};
use crate::rules::authorization::{authority, host_booked_for, own_booking, user_booked_for};
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::{check_coherent, used_before};
use crate::rules::bookings::origin::Origin;
use crate::rules::memberships::settlement::SettlementCause;
use crate::rules::statements::amounts;
use crate::store::keys;
use crate::values::{Added, Amount, BookingId, gate};

impl Applier<'_> {
    pub(in crate::apply) fn check_in_late(
        &mut self,
        id: BookingId,
        placement: &Placement,
        placed_from: u32,
    ) -> Result<Outcome, Refusal> {
        check_coherent(placement)?;
        let old = match own_booking(self.store, self.actor, id) {
            Ok(own) => own,
            Err(refusal) => {
                let (old, attendee) = self.attended_by_caller(id).ok_or(refusal)?;
                let booking =
                    self.check_attendee_in_late(&old, attendee, placement, placed_from)?;
                return Ok(Outcome::Booking(booking));
            }
        };
        if old.released_at.is_none() {
            return self.check_in_to(old);
        }

        Ok(Outcome::Booking(self.take_back_no_show(&old, self.actor, placement, placed_from)?))
    }

    fn attended_by_caller(&self, id: BookingId) -> Option<(Booking, Attendee)> {
        let booking = keys::BOOKING.get(self.store, id)?;
        let attendee = self.as_attendee(&booking)?;
        self.is_enabled(gate::CHECKS_ATTENDEES_IN_LATE).then_some((booking, attendee))
    }

    /// Takes a released room back for its organiser, if the organiser could do that.
    pub(in crate::apply) fn check_attendee_in_late(
        &mut self,
        old: &Booking,
        attendee: Attendee,
        placement: &Placement,
        placed_from: u32,
    ) -> Result<Booking, Refusal> {
        check_coherent(placement)?;
        match old.released_at {
            // The organiser's plan and other bookings are not the attendee's business.
            Some(closed_at) => {
                let taken =
                    self.take_back_no_show(old, Actor::Member(old.user), placement, placed_from);
                taken.map_err(|refusal| match refusal {
                    Refusal::SlotTaken { .. } => refusal,
                    _ if refusal.is_transient() => refusal,
                    _ => Refusal::CheckInTooLate { closed_at },
                })?;
            }
            // Somebody else has taken it back first.
            None if old.is_active() && old.checked_in_at.is_some() => {}
            None => return Err(self.stale_schedule(old.space)),
        }

        self.mark_arrived(&self.stored_booking(old.id), attendee);
        Ok(self.stored_booking(old.id))
    }

    /// Books the rest of a released booking with the rights of `actor`, and checks it in.
    pub(in crate::apply) fn take_back_no_show(
        &mut self,
        old: &Booking,
        actor: Actor,
        placement: &Placement,
        placed_from: u32,
    ) -> Result<Booking, Refusal> {
        if self.now() >= old.interval.ends() {
            let closed_at = old.released_at.unwrap_or(old.interval.ends());
            return Err(Refusal::CheckInTooLate { closed_at });
        }
        if placed_from != old.version || placement.interval.starts() > self.now() {
            return Err(self.stale_schedule(old.space));
        }
        if !old.charged().covers(placement.interval) {
            return Err(Refusal::BadCommand);
        }

        // The actor must still be allowed to book for this user or host, and the desk be free.
        if old.is_guest() {
            host_booked_for(self.view(), actor, Some(old.user), old.desk)?;
        } else {
            user_booked_for(self.store, actor, Some(old.user), old.desk)?;
        }
        let by_staff = authority(self.store, actor)?.manages(old.space);
        let admission = Admission::new(self.view(), Origin::Latecomer { by_staff }, old.user);
        let admission = admission.for_guest(old.is_guest()).returning_to(old);
        let admitted = admission.admit(old.desk, placement)?;

        let missed = used_before(&old.clone().with_whole_first_slot(), placement.interval);
        let owed = amounts::owed_around(self.view(), old);
        let was_charged = self.stop_charging_no_show(old);
        self.mark_before_format_13(old, SettlementCause::Other);

        let mut booking = Booking {
            released_at: None,
            waived_minutes: Added(old.waiver_after(missed)),
            agreed_amount: old.agreed_amount,
            has_one_price: old.has_one_price,
            ..admitted.place(old)
        };
        self.commit(&mut booking);

        // An agreed amount pays for the missed time too.
        if let Some(missed) = missed
            && was_charged
            && old.agreed_amount.is_none()
        {
            let no_show = self.split_off(&booking, first_part(old, missed));
            self.charge_no_show(&no_show);
            self.keep_within(owed, old, no_show);
        }
        Ok(self.mark_checked_in(booking))
    }

    /// Lowers the amount of the missed time if the months of the `whole` booking would cost more
    /// than was `owed` for them, as they do where each part has a day's cap of its own.
    fn keep_within(&mut self, owed: Amount, whole: &Booking, mut missed: Booking) {
        if !self.is_enabled(gate::CHARGES_ABSENT_CUSTOMERS) {
            return;
        }

        self.settle_marked();
        let excess = amounts::owed_around(self.view(), whole).minus(owed);
        let cost = amounts::cost_of(self.view(), std::slice::from_ref(&missed)).unwrap_or_default();
        if excess <= Amount::ZERO || cost.amount == Amount::ZERO {
            return;
        }

        if cost.amount > excess {
            missed.agreed_amount = Added(Some(cost.amount.minus(excess)));
            self.commit(&mut missed);
        } else {
            self.stop_charging_no_show(&missed);
            self.mark_given_back(&missed);
        }
    }
}
