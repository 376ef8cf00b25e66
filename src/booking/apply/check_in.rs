//! Check-in, and the release of no-shows.
//!
//! When a booking is made or moved, the rules of its desk fix its check-in window ([`crate::bookings::booking::Booking::check_in`]),
//! and a timer is set for the end of the window. If nobody has checked in by then, the booking is released: its desk and its user
//! are free for the rest of the interval, and its hours count towards no quota. It stays in the history as a no-show, which is
//! neither cancelled nor active. If the space has switched check-in off meanwhile, or the cluster was down when the window ended,
//! nobody loses a desk.

use super::{Applier, bookings::Draft};
use crate::{
    accounts::unproven::is_stranger,
    authorization::{authority, own_booking},
    bookings::{
        admission::{Admission, Seated},
        booking::Booking,
        desk_code::DeskCode,
        info::MAX_OPEN_GUESTS,
        judge::check_coherent,
    },
    command::{Actor, Placement},
    gate,
    ids::{BookingId, DeskId},
    instant::{DAY_MS, Interval},
    keys::{
        self,
        timer::{Timer, TimerKind},
    },
    ledger::EventKind,
    meetings::{
        attendee::Attendee,
        question::{Answer, check_answers},
    },
    query,
    reply::{Outcome, RecordKind, Refusal},
    spaces::layout::{DeskKind, Rules},
};

/// On how many UTC days, from today on, a booking can begin into which one can check in now.
const DAYS_TO_CHECK_IN: usize = 2;

impl Applier<'_> {
    pub(super) fn check_in(&mut self, id: BookingId) -> Result<Outcome, Refusal> {
        let attended =
            || keys::BOOKING.get(self.store, id).filter(|it| self.as_attendee(it).is_some());
        let booking =
            own_booking(self.store, self.actor, id).or_else(|refusal| attended().ok_or(refusal))?;
        self.check_in_to(booking)
    }

    /// The caller, if another user has invited them to a booking.
    fn as_attendee(&self, booking: &Booking) -> Option<Attendee> {
        let Actor::Member(user) = self.actor else {
            return None;
        };
        if user == booking.user || !self.is_enabled(gate::HAS_ATTENDEE_REPLIES) {
            return None;
        }
        let attendee =
            query::invited(self.store, booking).into_iter().find(|it| it.user == Some(user))?;
        let account = keys::USER.get(self.store, user)?;
        (account.is_active() && !is_stranger(self.store, &account)).then_some(attendee)
    }

    pub(super) fn check_in_to(&mut self, booking: Booking) -> Result<Outcome, Refusal> {
        let booking = self.checked_in(booking)?;
        if let Some(attendee) = self.as_attendee(&booking) {
            self.mark_arrived(&booking, attendee);
        }
        Ok(Outcome::Booking(booking))
    }

    fn checked_in(&mut self, booking: Booking) -> Result<Booking, Refusal> {
        if booking.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        if booking.is_pending() {
            return Err(Refusal::ApprovalPending);
        }
        if booking.checked_in_at.is_some() {
            return Ok(booking);
        }
        let window = booking.check_in.ok_or(Refusal::CheckInOff)?;
        if self.now() < window.starts() {
            let opens_at = window.starts();
            return Err(Refusal::CheckInTooEarly { opens_at });
        }
        if booking.released_at.is_some() || self.now() >= window.ends() {
            let closed_at = window.ends();
            return Err(Refusal::CheckInTooLate { closed_at });
        }
        Ok(self.mark_checked_in(booking))
    }

    /// Records an arrival on behalf of staff, at any time from a day before the start until the booking ends or is released.
    pub(super) fn record_arrival(&mut self, id: BookingId) -> Result<Outcome, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        self.require_staff_of(booking.space)?;
        if booking.cancelled_at.is_some() || booking.checked_in_at.is_some() || booking.is_pending()
        {
            return self.check_in_to(booking);
        }
        let opens_at = booking.interval.starts().minus_ms(DAY_MS);
        if self.now() < opens_at {
            return Err(Refusal::CheckInTooEarly { opens_at });
        }
        let closed_at = booking.released_at.unwrap_or(booking.interval.ends());
        if self.now() >= closed_at {
            return Err(Refusal::CheckInTooLate { closed_at });
        }
        Ok(Outcome::Booking(self.mark_checked_in(booking)))
    }

    pub(in crate::apply) fn mark_checked_in(&mut self, mut booking: Booking) -> Booking {
        if let Some(hold) = booking.hold.take() {
            self.confirm_hold_implicitly(hold, booking.id);
        }
        booking.checked_in_at = Some(self.now());
        self.commit(&mut booking);
        let id = booking.id;
        let desk = booking.desk;
        let interval = booking.interval;
        self.record(booking.space, EventKind::CheckedIn { booking: id, desk, interval });
        booking
    }

    /// Books a desk from the running slot on for a caller who is at the desk, unless a booking of theirs is due there.
    pub(super) fn book_at_desk(
        &mut self,
        desk: DeskId,
        code: DeskCode,
        placement: &Placement,
        answers: Option<Vec<Answer>>,
    ) -> Result<Outcome, Refusal> {
        check_coherent(placement)?;
        check_answers(answers.as_deref())?;
        let now = self.now();
        let own = self.own_booking_at(desk, code)?;
        let is_due = |it: &Booking| {
            it.is_running(now) || it.check_in.is_some_and(|window| window.contains(now))
        };
        if own.as_ref().is_some_and(is_due) || placement.interval.starts() > now {
            return self.check_in_to(own.ok_or(Refusal::NoBookingHere)?);
        }
        let admission = Admission::of_new(self.view(), self.actor, Seated::User(None), desk)?;
        let case = admission.case(desk, placement)?;
        if !case.may_book_running_slot() {
            return self.check_in_to(own.ok_or(Refusal::NoBookingHere)?);
        }
        let admitted = match (case.admit(), own) {
            // A user who is early for a desk that is still taken learns when to check in.
            (Err(_), Some(later)) => return self.check_in_to(later),
            (admitted, _) => admitted?,
        };
        let booking = self.create(&admitted, Draft::answering(answers));
        Ok(Outcome::Booking(self.mark_checked_in(booking)))
    }

    /// Checks the caller in to whichever booking of theirs is there now.
    pub(super) fn check_in_at_desk(
        &mut self,
        desk: DeskId,
        code: DeskCode,
    ) -> Result<Outcome, Refusal> {
        let own = self.own_booking_at(desk, code)?;
        self.check_in_to(own.ok_or(Refusal::NoBookingHere)?)
    }

    /// The booking, their own, their guest's or one that they are invited to, that a caller means who scans the code of a desk.
    fn own_booking_at(&self, desk: DeskId, code: DeskCode) -> Result<Option<Booking>, Refusal> {
        authority(self.store, self.actor)?;
        let Actor::Member(user) = self.actor else {
            return Err(Refusal::BadCommand);
        };
        let desk = keys::DESK.get(self.store, desk).ok_or(Refusal::NotFound(RecordKind::Desk))?;
        let secret = keys::CHECK_IN_SECRET.get(self.store);
        if secret.map(|secret| DeskCode::of(&secret, desk.id)) != Some(code) {
            return Err(Refusal::WrongDeskCode);
        }
        let today = self.now().day();
        let stays = keys::user_timetable::from_day(self.store, user, today, DAYS_TO_CHECK_IN);
        let here = stays
            .iter()
            .filter(|stay| stay.space == desk.space && stay.interval.ends() > self.now());
        let now = self.now();
        let mut ids: Vec<BookingId> = here.map(|stay| stay.booking).collect();
        if self.is_enabled(gate::TREATS_GUESTS_AS_THEIR_HOSTS) {
            let guests =
                keys::guest_of_host::ending_after(self.store, user, now, MAX_OPEN_GUESTS.into());
            let soon = guests
                .iter()
                .filter(|it| it.space == desk.space && it.interval.starts().day() <= today.next());
            ids.extend(soon.map(|stay| stay.booking));
        }
        let bookings = ids.into_iter().map(|id| self.stored_booking(id));
        let mut bookings: Vec<Booking> = bookings.filter(|it| it.desk == desk.id).collect();
        if self.is_enabled(gate::HAS_ATTENDEE_REPLIES) && desk.kind() == DeskKind::Room {
            let soon = Interval::new(now, now.plus_ms(DAY_MS)).into_iter();
            let taken = soon.flat_map(|it| query::desk_occupied(self.store, &desk, it));
            let meetings = taken.map(|it| self.stored_booking(it.booking));
            bookings
                .extend(meetings.filter(|it| it.desk == desk.id && self.as_attendee(it).is_some()));
        }
        bookings.sort_by_key(|it| it.interval);
        let is_open = |it: &Booking| it.check_in.is_some_and(|open| open.contains(now));
        let is_expected =
            |it: &Booking| is_open(it) && it.interval.starts() <= now && it.checked_in_at.is_none();
        // A user who stays for their next booking checks in to that one once it is the nearer, even if the first window is still
        // open. Scanning twice only repeats the check-in.
        let away = |it: &Booking| it.interval.starts().as_ms().abs_diff(now.as_ms());
        let open = bookings.iter().enumerate().filter(|(_, it)| is_open(it));
        let nearest = open.min_by_key(|(_, it)| away(it)).map(|(at, _)| at);
        let at = bookings.iter().position(is_expected).or(nearest);
        Ok(bookings.into_iter().nth(at.unwrap_or(0)))
    }

    /// Sets the timer for the end of the check-in window.
    pub(super) fn await_check_in(&mut self, booking: &Booking) {
        if let Some(timer) = no_show(booking) {
            self.arm(timer);
        }
    }

    /// Removes the no-show timer, because the user has checked in or no longer needs to.
    pub(super) fn stop_awaiting_check_in(&mut self, booking: &Booking) {
        if let Some(timer) = no_show(booking) {
            self.disarm(timer);
        }
    }

    /// The present rules of a booking's desk.
    pub(super) fn rules_of(&self, booking: &Booking) -> Rules {
        let desk =
            keys::DESK.get(self.store, booking.desk).expect("a booked desk is never deleted");
        let space =
            keys::SPACE.get(self.store, booking.space).expect("a booked space is never deleted");
        keys::zone_rules::limits_of_desk(self.store, &space, &desk)
    }

    /// Releases a booking whose user has not checked in. One that is unavailable is cancelled instead, so it is never charged.
    pub(super) fn release_no_show(&mut self, timer: Timer) {
        let booking = keys::BOOKING.get(self.store, BookingId::from_number(timer.id));
        let mut booking = booking.expect("a timer names a booking that exists");
        let rules = self.rules_of(&booking);
        if booking.unavailable.is_some() {
            self.cancel(booking);
            return;
        }
        if rules.check_in.is_none() {
            return;
        }
        if self.was_down_at(timer.due) {
            // The user may be there, but could not check in during the outage.
            booking.check_in = None;
            self.commit(&mut booking);
            return self.record_details_changed(&booking);
        }
        if rules.charge_no_shows.is_some() {
            self.charge_no_show(&booking);
        }
        booking.released_at = Some(self.now());
        self.commit(&mut booking);
    }
}

fn no_show(booking: &Booking) -> Option<Timer> {
    let window = booking.check_in.filter(|_| booking.checked_in_at.is_none())?;
    Some(Timer { due: window.ends(), kind: TimerKind::NoShow, id: booking.id.number() })
}
