//! Requests from the public, and what outside customers do by their links.
//!
//! A requester is a guest without a host, whose booking always needs approval.

use crate::apply::bookings::{Draft, check_not_released};
use crate::apply::{Applier, check_version};
use crate::model::meetings::question::check_answers;
use crate::model::{
    Answer, Booking, CustomerAction, Guest, Language, NewInfo, Outcome, Placement, Refusal,
};
use crate::query;
use crate::rules::bookings::judge::{check_coherent, may_change, may_give_up};
use crate::store::keys;
use crate::values::{Added, BookingId, DeskId, TokenHash, gate};

impl Applier<'_> {
    /// Makes the booking for a request whose address is confirmed. A token that has made one
    /// returns it again.
    pub(super) fn confirm_request(
        &mut self,
        token: TokenHash,
        desk: DeskId,
        placement: &Placement,
        guest: Guest,
        answers: Vec<Answer>,
        language: Option<Language>,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        if let Some(booking) = query::booking_of_request(self.store, token) {
            return Ok(Outcome::Booking(booking));
        }

        check_answers(Some(&answers))?;
        let address = guest.email.as_ref().ok_or(Refusal::BadCommand)?;
        let admitted = query::meetings::admit_request(self.view(), desk, placement, Some(address))?;

        let info = NewInfo {
            guest: Some(guest),
            answers: Added(Some(answers).filter(|answers| !answers.is_empty())),
            ..NewInfo::default()
        };
        let draft = Draft { request_token: Some(token), language, ..Draft::with(Some(info)) };
        Ok(Outcome::Booking(self.create(&admitted, draft)))
    }

    pub(super) fn check_in_request(&mut self, token: TokenHash) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let booking = query::booking_of_request(self.store, token).ok_or(Refusal::TokenInvalid)?;
        self.check_in_to(booking)
    }

    pub(super) fn withdraw_request(&mut self, token: TokenHash) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let booking = query::booking_of_request(self.store, token).ok_or(Refusal::TokenInvalid)?;
        self.cancel_for_customer(booking)
    }

    pub(super) fn act_for_customer(
        &mut self,
        id: BookingId,
        version: u32,
        action: CustomerAction,
    ) -> Result<Outcome, Refusal> {
        self.require_system()?;
        let booking = keys::BOOKING.get(self.store, id).filter(Booking::has_no_host);
        let booking = booking.ok_or(Refusal::TokenInvalid)?;

        // The address may have been corrected since the link was checked.
        check_version(Some(version), booking.version)?;
        match action {
            CustomerAction::CheckInLate(placement) if booking.released_at.is_some() => {
                check_coherent(&placement)?;
                self.take_back_no_show(&booking, self.actor, &placement, version)
                    .map(Outcome::Booking)
            }
            CustomerAction::CheckIn | CustomerAction::CheckInLate(_) => self.check_in_to(booking),
            CustomerAction::Cancel => self.cancel_for_customer(booking),
        }
    }

    /// A customer has the cancellation deadline of a member.
    fn cancel_for_customer(&mut self, booking: Booking) -> Result<Outcome, Refusal> {
        if booking.cancelled_at.is_some() {
            return Ok(Outcome::Booking(booking));
        }

        // Somebody who has come early is in the room already.
        if booking.checked_in_at.is_some() && self.is_enabled(gate::KNOWS_CUSTOMERS) {
            return Err(Refusal::AlreadyStarted);
        }

        may_change(&booking, self.now())?;
        may_give_up(self.store, &booking, self.now())?;
        check_not_released(&booking)?;
        Ok(Outcome::Booking(self.cancel(booking)))
    }
}
