//! Titles, guests and reasons for cancelling: setting them, and erasing them with an account.

use super::{Entry, bookings::Links, check_version};
use crate::{
    authorization::{account_to_seat, host_booked_for, own_booking},
    bookings::{
        booking::Booking,
        info::{BookingInfo, NewInfo},
        judge::{
            Candidate, Rule, check_coherent,
            guests::{check_capacity, may_host},
        },
    },
    command::{MoveTo, Placement},
    format::Added,
    ids::{BookingId, DeskId, UserId},
    instant::DAY_MS,
    keys,
    ledger::EventKind,
    mail::Topic,
    meetings::{attendee::check_people, question::check_answers},
    reply::{Outcome, Refusal},
    text::{Notice, Title},
};

/// The maximum number of bookings whose text one entry erases.
const MAX_ERASED: usize = 500;

impl Entry<'_> {
    pub(super) fn create_booking_with_info(
        &mut self,
        for_user: Option<UserId>,
        desk: DeskId,
        placement: &Placement,
        NewInfo {
            title,
            guest,
            answers,
            attendees,
        }: NewInfo,
    ) -> Result<Outcome, Refusal> {
        check_coherent(placement)?;
        let is_guest = guest.is_some();
        let user = if is_guest {
            host_booked_for(self.store, (self.actor, self.stamp.format), for_user, desk)?
        } else {
            account_to_seat(self.store, self.actor, for_user, desk)?.id
        };
        if is_guest {
            may_host(
                self.store,
                self.now(),
                self.actor,
                (user, None),
                (desk, placement.month()),
            )?;
        }
        let candidate = Candidate {
            user: if is_guest { UserId::NOBODY } else { user },
            desk,
            placement,
            moving: None,
        };
        let place = self
            .case(candidate)?
            .hosted_by(is_guest.then_some(user))
            .decide(Rule::ALL)?;
        let attendees = attendees.0.unwrap_or_default();
        check_answers(answers.0.as_deref())?;
        check_people(&attendees)?;
        check_capacity(self.store, desk, attendees.len())?;
        let links = Links {
            is_guest,
            has_info: true,
            ..Links::default()
        };
        let mut booking = self.book(user, &place, placement, links);
        self.record_booked(&booking);
        let info = BookingInfo {
            title,
            guest: guest.map(|guest| self.admit_guest(&booking, guest)),
            answers,
            ..BookingInfo::default()
        };
        keys::booking_info::put(self.store, &booking, &info);
        self.email_guest(&booking, Topic::Booked);
        self.invite(&booking, attendees);
        // A guest who is given a desk from now on has walked in.
        let has_begun = booking.interval.starts() <= self.now();
        if is_guest && has_begun && booking.checked_in_at.is_none() {
            booking = self.mark_checked_in(booking);
        }
        Ok(Outcome::Booking(booking))
    }

    pub(super) fn set_title(
        &mut self,
        id: BookingId,
        title: Option<Title>,
        expected_version: Option<u32>,
        to: Option<MoveTo>,
    ) -> Result<Outcome, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        check_version(expected_version, booking.version)?;
        if booking.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        // Nothing would erase a title whose user is gone.
        if !self.keeps_info(&booking) {
            return Err(Refusal::Forbidden);
        }
        if let Some(to) = to {
            self.move_booking(id, to.desk, &to.placement, (None, Some(to.placed_from)))?;
        }
        let version = booking.version;
        let mut booking = self.stored_booking(id);
        let has_moved = booking.version != version;
        let info = keys::booking_info::get(self.store, &booking);
        if info.title != title {
            booking.info = Added(Some(()));
            keys::booking_info::put(self.store, &booking, &BookingInfo { title, ..info });
            self.save_booking(&mut booking);
            self.record(booking.space, EventKind::TitleChanged { booking: id });
            if !has_moved {
                self.email_title(&booking);
            }
        }
        Ok(Outcome::Booking(booking))
    }

    pub(super) fn cancel_booking_with_reason(
        &mut self,
        id: BookingId,
        expected_version: Option<u32>,
        reason: Notice,
    ) -> Result<Outcome, Refusal> {
        let was_cancelled = own_booking(self.store, self.actor, id)?
            .cancelled_at
            .is_some();
        self.cancel_booking(id, expected_version)?;
        let mut booking = self.stored_booking(id);
        if !was_cancelled {
            self.give_reason(&mut booking, reason);
        }
        Ok(Outcome::Booking(booking))
    }

    /// Stores why a booking has just been cancelled.
    pub(super) fn give_reason(&mut self, booking: &mut Booking, reason: Notice) {
        if self.keeps_info(booking) {
            let mut info = keys::booking_info::get(self.store, booking);
            info.reason = Some(reason);
            booking.info = Added(Some(()));
            keys::booking_info::put(self.store, booking, &info);
            keys::BOOKING.save(self.store, booking);
        }
    }

    /// Gives the part of a booking that stays at its old desk the same title and guest.
    pub(super) fn copy_booking_info(&mut self, from: &Booking, to: &Booking) {
        let mut info = keys::booking_info::get(self.store, from);
        info.request_token = Added(None);
        if let Some(guest) = &mut info.guest {
            guest.timer_due = self.now().plus_ms(DAY_MS);
            self.arm(super::guests::erasure_timer(to, guest.timer_due));
        }
        if to.info.0.is_some() {
            keys::booking_info::put(self.store, to, &info);
        }
    }

    /// Whether a booking may get a text: its user's account is not erased, and neither is its guest.
    pub(super) fn keeps_info(&self, booking: &Booking) -> bool {
        let user = keys::USER.get(self.store, booking.user);
        let has_guest = || keys::booking_info::get(self.store, booking).guest.is_some();
        let has_owner = user.is_some_and(|user| user.email.is_some()) || booking.has_no_host();
        has_owner && (!booking.is_guest() || has_guest())
    }

    /// Erases the text of a user's bookings, as much as one entry may. Returns whether some is left.
    pub(super) fn erase_booking_info_of(&mut self, user: UserId) -> bool {
        let ids = keys::booking_info::of_user(self.store, user, MAX_ERASED + 1);
        for id in ids.iter().take(MAX_ERASED) {
            let booking = self.stored_booking(*id);
            self.erase_booking_info(&booking);
        }
        ids.len() > MAX_ERASED
    }

    /// Attendees stay until their own timer, so that those of an erased organiser are still told of the cancellation.
    pub(super) fn erase_booking_info(&mut self, booking: &Booking) {
        let info = keys::booking_info::get(self.store, booking);
        if let Some(guest) = info.guest {
            self.disarm(super::guests::erasure_timer(booking, guest.timer_due));
        }
        if let Some(token) = info.request_token.0 {
            keys::BOOKING_BY_REQUEST.delete(self.store, token);
        }
        keys::booking_info::put(self.store, booking, &BookingInfo::default());
    }

    /// A booking that a key or a timer names.
    pub(super) fn stored_booking(&self, id: BookingId) -> Booking {
        keys::BOOKING
            .get(self.store, id)
            .expect("keys and timers name bookings that exist")
    }
}
