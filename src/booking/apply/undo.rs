//! Undo: restoring a cancelled booking.
//!
//! The booking keeps its id, and with it its series, group, title, guest and check-in. It is judged as a new booking is.

use super::{Entry, guests::erasure_timer};
use crate::{
    authorization::{own_booking, user_booked_for},
    bookings::{
        booking::Booking,
        judge::{Candidate, Rule, check_coherent, guests::may_host},
    },
    command::Placement,
    ids::BookingId,
    keys,
    mail::Topic,
    reply::{Kind, Outcome, Refusal},
};

impl Entry<'_> {
    pub(super) fn restore_booking(
        &mut self,
        id: BookingId,
        placement: &Placement,
        placed_from: u32,
    ) -> Result<Outcome, Refusal> {
        check_coherent(placement)?;
        let old = own_booking(self.store, self.actor, id)?;
        if old.cancelled_at.is_none() {
            return Ok(Outcome::Booking(old));
        }
        if placed_from != old.version {
            let space = keys::SPACE
                .get(self.store, old.space)
                .expect("a booking has its space");
            let current = space.schedule_revision;
            return Err(Refusal::StaleSchedule { current });
        }
        if placement.interval != old.interval {
            return Err(Refusal::BadCommand);
        }
        user_booked_for(self.store, self.actor, Some(old.user), old.desk)?;
        let mut info = keys::booking_info::get(self.store, &old);
        if old.is_guest() {
            // A guest who has been erased cannot be expected.
            info.guest
                .as_ref()
                .ok_or(Refusal::NotFound(Kind::Booking))?;
            may_host(
                self.store,
                self.now(),
                self.actor,
                (old.user, None),
                old.desk,
            )?;
        }
        let candidate = Candidate {
            user: old.occupant(),
            desk: old.desk,
            placement,
            moving: None,
        };
        let host = old.is_guest().then_some(old.user);
        let place = self.case(candidate)?.hosted_by(host).decide(Rule::ALL)?;
        let mut booking = Booking {
            cancelled_at: None,
            slots: place.slots,
            zone: place.desk.zone,
            kind: place.desk.kind,
            local: placement.local,
            check_in: place.check_in,
            ..old
        };
        self.accept_seat(&mut booking);
        if booking.info.0.is_some() {
            info.reason = None;
            // Admitted again, so that the email counts towards the host's limit.
            info.guest = info.guest.map(|guest| {
                self.disarm(erasure_timer(&booking, guest.timer_due));
                self.admit_guest(&booking, guest.person)
            });
            keys::booking_info::put(self.store, &booking, &info);
        }
        self.occupy(&booking);
        self.save_booking(&mut booking);
        let totals = self.totals();
        totals.bookings += 1;
        totals.bookings_cancelled -= 1;
        self.record_booked(&booking);
        self.email_guest(&booking, Topic::Booked);
        Ok(Outcome::Booking(booking))
    }
}
