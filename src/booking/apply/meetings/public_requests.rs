//! Requests from the public. A requester is a guest without a host, whose booking always needs approval.

use crate::{
    apply::{Entry, bookings::Links},
    bookings::{
        info::{BookingInfo, Guest},
        judge::{may_change, may_give_up},
    },
    command::Placement,
    format::Added,
    ids::{DeskId, UserId},
    keys,
    mail::Topic,
    meetings::question::{Answer, check_answers},
    query,
    reply::{Outcome, Refusal},
    secret::TokenHash,
};

impl Entry<'_> {
    pub(super) fn confirm_request(
        &mut self,
        token: TokenHash,
        to: (DeskId, &Placement),
        guest: Guest,
        answers: Vec<Answer>,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        if let Some(booking) = query::booking_of_request(self.store, token) {
            return Ok(Outcome::Booking(booking));
        }
        check_answers(Some(&answers))?;
        let address = guest.email.as_ref().ok_or(Refusal::BadCommand)?;
        let place = query::meetings::judge_request(
            self.store,
            (self.now(), self.stamp.format),
            to,
            Some(address),
        )?;
        let links = Links {
            is_guest: true,
            has_info: true,
            ..Links::default()
        };
        let booking = self.book(UserId::NOBODY, &place, to.1, links);
        self.record_booked(&booking);
        let mut guest = self.admit_guest(&booking, guest);
        // The address has just been confirmed, so no limit applies.
        guest.emailed = true;
        let info = BookingInfo {
            guest: Some(guest),
            answers: Added(Some(answers).filter(|it| !it.is_empty())),
            request_token: Added(Some(token)),
            ..BookingInfo::default()
        };
        keys::booking_info::put(self.store, &booking, &info);
        keys::BOOKING_BY_REQUEST.put(self.store, token, &booking.id);
        self.email_guest(&booking, Topic::Booked);
        Ok(Outcome::Booking(booking))
    }

    pub(super) fn withdraw_request(&mut self, token: TokenHash) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let booking = query::booking_of_request(self.store, token).ok_or(Refusal::TokenInvalid)?;
        if booking.cancelled_at.is_some() {
            return Ok(Outcome::Booking(booking));
        }
        may_change(&booking, self.now())?;
        may_give_up(self.store, &booking, self.now())?;
        Ok(Outcome::Booking(self.cancel(booking)))
    }
}
