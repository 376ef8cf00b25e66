//! The exceptions that staff make: waivers, recorded visits, and bookings beyond an allowance.

use crate::{
    apply::Entry,
    authorization::own_booking,
    bookings::{booking::Booking, info::NewInfo, origin::Origin},
    command::Placement,
    format::Added,
    ids::{BookingId, DeskId, UserId},
    instant::MINUTE_MS,
    keys,
    ledger::EventKind,
    memberships::{balance, month::Booked, settlement::Cause},
    reply::{Invalid, Kind, Refusal},
    statements::Exception,
    text::Notice,
};

impl Entry<'_> {
    /// A booking whose waiver the caller may change. An anonymous one is charged only as part of a sum.
    fn booking_to_waive(&self, id: BookingId) -> Result<Booking, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        self.require_staff_of(booking.space)?;
        if booking.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        if booking.is_anonymous() && !booking.is_guest()
            || booking.has_no_host() && self.is_former_guest(&booking)
        {
            return Err(Refusal::NotFound(Kind::User));
        }
        Ok(booking)
    }

    /// Whether a booking without a user was a member's guest's.
    fn is_former_guest(&self, booking: &Booking) -> bool {
        self.customer_of(booking).is_none() && crate::query::is_history_indexed(self.store)
    }

    pub(super) fn waive(&mut self, id: BookingId, reason: Notice) -> Result<Booking, Refusal> {
        let mut booking = self.booking_to_waive(id)?;
        let minutes = u16::try_from(booking.interval.length_ms().div_ceil(MINUTE_MS))
            .expect("a booking lasts about a week at most");
        if booking.waived_minutes.0 >= Some(minutes) {
            return Ok(booking);
        }
        if !booking.is_anonymous() {
            for month in Booked::from(&booking).months() {
                self.save_charges(booking.user, month, Some(id));
            }
        }
        self.set_waiver(&mut booking, Some((minutes, reason)));
        self.mark_unsettled(&booking, Cause::Other);
        self.retry_waits_of(booking.user);
        Ok(booking)
    }

    pub(super) fn remove_waiver(&mut self, id: BookingId) -> Result<Booking, Refusal> {
        let mut booking = self.booking_to_waive(id)?;
        if !booking.is_waived() {
            return Ok(booking);
        }
        self.set_waiver(&mut booking, None);
        if !booking.is_anonymous() {
            for month in Booked::from(&booking).months() {
                self.settle_undoing(
                    (booking.user, month),
                    Cause::Booked(self.stamp.index),
                    |it| it.waived == Some(id),
                );
            }
        }
        Ok(booking)
    }

    fn set_waiver(&mut self, booking: &mut Booking, waiver: Option<(u16, Notice)>) {
        let what = waiver
            .as_ref()
            .map_or(Exception::WaiverRemoved, |_| Exception::Waived);
        let (minutes, reason) = waiver.unzip();
        if self.keeps_info(booking) {
            let mut info = keys::booking_info::get(self.store, booking);
            (info.waiver_reason, booking.info) = (Added(reason), Added(Some(())));
            keys::booking_info::put(self.store, booking, &info);
        }
        booking.waived_minutes = Added(minutes);
        self.commit_waiver(booking);
        self.record(
            booking.space,
            EventKind::Exception {
                booking: booking.id,
                what,
            },
        );
    }

    pub(super) fn book_as_exception(
        &mut self,
        is_visit: bool,
        for_user: Option<UserId>,
        desk: DeskId,
        placement: &Placement,
        info: Option<NewInfo>,
    ) -> Result<Booking, Refusal> {
        let space = keys::DESK
            .get(self.store, desk)
            .ok_or(Refusal::NotFound(Kind::Desk))?
            .space;
        self.require_staff_of(space)?;
        if is_visit && placement.interval.starts() > self.now() {
            return Err(Refusal::Invalid(Invalid::VisitAhead));
        }
        // Nobody is invited to a meeting that has happened.
        if is_visit && info.as_ref().is_some_and(|it| it.attendees.0.is_some()) {
            return Err(Refusal::AlreadyStarted);
        }
        let (origin, what) = if is_visit {
            (Origin::Visit, Exception::VisitRecorded)
        } else {
            (Origin::StaffWithOverage, Exception::OverageAllowed)
        };
        let mut booking = self.create_booking_as(Some(origin), for_user, desk, placement, info)?;
        if is_visit && booking.is_running(self.now()) && booking.checked_in_at.is_none() {
            booking = self.mark_checked_in(booking);
        }
        if is_visit || balance::has_overage(self.store, &booking) {
            self.record(
                space,
                EventKind::Exception {
                    booking: booking.id,
                    what,
                },
            );
        }
        Ok(booking)
    }
}
