//! Check-in, and the release of no-shows.
//!
//! When a booking is made or moved, the rules of its desk fix its check-in window
//! ([`crate::model::Booking::check_in`]), and a timer is set for the end of the
//! window. If nobody has checked in by then, the booking is released: its desk and its user are
//! free for the rest of the interval, and its hours count towards no quota. It stays in the history
//! as a no-show, which is neither cancelled nor active. If the space has switched check-in off
//! meanwhile, or the cluster was down when the window ended, nobody loses a desk. Neither does an
//! outside customer who was sent no link.

use super::Draft;
use crate::apply::Applier;
use crate::model::meetings::question::check_answers;
use crate::model::{
    Actor, Answer, Attendee, Booking, Desk, DeskCode, DeskKind, EventKind, MAX_OPEN_GUESTS,
    Outcome, Placement, RecordKind, Refusal, Rules,
};
use crate::query;
use crate::rules::authorization::{authority, own_booking};
use crate::rules::bookings::admission::{Admission, Seated};
use crate::rules::bookings::judge::check_coherent;
use crate::rules::statements::no_shows;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::store::lookups::must_verify;
use crate::values::{BookingId, DAY_MS, DeskId, Instant, Interval, UserId, gate};

/// How many UTC days, from today on, are searched for a booking that can be checked in to now.
const DAYS_TO_CHECK_IN: usize = 2;

impl Applier<'_> {
    /// Checks in to a booking that the caller may act on, or is invited to.
    pub(in crate::apply) fn check_in(&mut self, id: BookingId) -> Result<Outcome, Refusal> {
        let attended = || {
            keys::BOOKING.get(self.store, id).filter(|booking| self.as_attendee(booking).is_some())
        };
        let booking =
            own_booking(self.store, self.actor, id).or_else(|refusal| attended().ok_or(refusal))?;
        self.check_in_to(booking)
    }

    /// The caller, if another user has invited them to a booking.
    pub(super) fn as_attendee(&self, booking: &Booking) -> Option<Attendee> {
        let Actor::Member(user) = self.actor else {
            return None;
        };
        if user == booking.user || !self.is_enabled(gate::HAS_ATTENDEE_REPLIES) {
            return None;
        }

        let attendee = query::invited(self.store, booking)
            .into_iter()
            .find(|attendee| attendee.user == Some(user))?;
        let account = keys::USER.get(self.store, user)?;
        (account.is_active() && !must_verify(self.store, &account)).then_some(attendee)
    }

    /// Checks in to a booking that the caller has the right to. An attendee is also marked as
    /// arrived.
    pub(in crate::apply) fn check_in_to(&mut self, booking: Booking) -> Result<Outcome, Refusal> {
        let booking = self.check_in_within_window(booking)?;
        if let Some(attendee) = self.as_attendee(&booking) {
            self.mark_arrived(&booking, attendee);
        }
        Ok(Outcome::Booking(booking))
    }

    /// Checks in if the window is open. Doing it again changes nothing.
    fn check_in_within_window(&mut self, booking: Booking) -> Result<Booking, Refusal> {
        if booking.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        if booking.is_pending() {
            return Err(Refusal::ApprovalPending);
        }
        if booking.checked_in_at.is_some() {
            return Ok(booking);
        }

        self.check_may_come_in(&booking)?;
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

    /// Checks that a booking's holder [may come in](query::entry). Staff can let anybody in.
    pub(in crate::apply) fn check_may_come_in(&self, booking: &Booking) -> Result<(), Refusal> {
        let Some(refusal) = query::refusal_to_come_in(self.view(), booking) else {
            return Ok(());
        };
        self.require_staff_of(booking.space).map_err(|_| refusal)
    }

    /// Records an arrival on behalf of staff, at any time from a day before the start until the
    /// booking ends or is released.
    pub(in crate::apply) fn record_arrival(&mut self, id: BookingId) -> Result<Outcome, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        self.require_staff_of(booking.space)?;

        // These get the reply of an ordinary check-in.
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

    /// Stores a check-in, without any checks. That confirms a held booking.
    pub(in crate::apply) fn mark_checked_in(&mut self, mut booking: Booking) -> Booking {
        let hold = booking.hold.take();
        let invitations = hold.map(|hold| self.confirm_hold_implicitly(hold, booking.id));
        booking.checked_in_at = Some(self.now());
        self.commit(&mut booking);

        let Booking { id, desk, interval, .. } = booking;
        self.record(booking.space, EventKind::CheckedIn { booking: id, desk, interval });
        if let Some(invitations) = invitations {
            self.send_invitations(&booking, invitations);
        }
        booking
    }

    /// Books a desk from the running slot on for a caller who is at the desk, unless a booking of
    /// theirs is due there.
    pub(in crate::apply) fn book_at_desk(
        &mut self,
        desk: DeskId,
        code: DeskCode,
        placement: &Placement,
        answers: Option<Vec<Answer>>,
    ) -> Result<Outcome, Refusal> {
        check_coherent(placement)?;
        check_answers(answers.as_deref())?;

        // It is only a check-in if a booking of theirs is due, or if no slot is running.
        let now = self.now();
        let own = self.own_booking_at(desk, code)?;
        let is_due = |booking: &Booking| {
            booking.is_running(now) || booking.check_in.is_some_and(|window| window.contains(now))
        };
        if own.as_ref().is_some_and(is_due) || placement.interval.starts() > now {
            return self.check_in_to(own.ok_or(Refusal::NoBookingHere)?);
        }

        // Likewise if the rules do not let them book the running slot.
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
        let booking = self.create(&admitted, Draft::with_shared_answers(answers));
        Ok(Outcome::Booking(self.mark_checked_in(booking)))
    }

    /// Checks the caller in to whichever booking of theirs is there now.
    pub(in crate::apply) fn check_in_at_desk(
        &mut self,
        desk: DeskId,
        code: DeskCode,
    ) -> Result<Outcome, Refusal> {
        let own = self.own_booking_at(desk, code)?;
        self.check_in_to(own.ok_or(Refusal::NoBookingHere)?)
    }

    /// Checks a desk's code, and finds the booking that the caller means by scanning it.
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

        Ok(pick_for_check_in(self.next_bookings_at(user, &desk), self.now()))
    }

    /// The caller's next bookings of a desk: their own, their guests', and those that they are
    /// invited to.
    fn next_bookings_at(&self, user: UserId, desk: &Desk) -> Vec<Booking> {
        let now = self.now();
        let today = now.day();

        // These lists name a booking's space but not its desk.
        let stays = keys::user_timetable::from_day(self.store, user, today, DAYS_TO_CHECK_IN);
        let own =
            stays.iter().filter(|stay| stay.space == desk.space && stay.interval.ends() > now);
        let mut ids: Vec<BookingId> = own.map(|stay| stay.booking).collect();
        if self.is_enabled(gate::TREATS_GUESTS_AS_THEIR_HOSTS) {
            let guests =
                keys::guest_of_host::ending_after(self.store, user, now, MAX_OPEN_GUESTS.into());
            let soon = guests.iter().filter(|stay| {
                stay.space == desk.space && stay.interval.starts().day() <= today.next()
            });
            ids.extend(soon.map(|stay| stay.booking));
        }

        let in_space = ids.into_iter().map(|id| self.stored_booking(id));
        let mut bookings: Vec<Booking> =
            in_space.filter(|booking| booking.desk == desk.id).collect();

        // Meetings are found through the room's timetable.
        if self.is_enabled(gate::HAS_ATTENDEE_REPLIES)
            && desk.kind() == DeskKind::Room
            && let Ok(next_day) = Interval::new(now, now.plus_ms(DAY_MS))
        {
            for taken in query::desk_occupied(self.store, desk, next_day) {
                let meeting = self.stored_booking(taken.booking);
                if meeting.desk == desk.id && self.as_attendee(&meeting).is_some() {
                    bookings.push(meeting);
                }
            }
        }
        bookings
    }

    /// Sets the timer for the end of the check-in window.
    pub(in crate::apply) fn await_check_in(&mut self, booking: &Booking) {
        if let Some(timer) = no_show(booking) {
            self.arm(timer);
        }
    }

    /// Removes the no-show timer, because the user has checked in or no longer needs to.
    pub(in crate::apply) fn stop_awaiting_check_in(&mut self, booking: &Booking) {
        if let Some(timer) = no_show(booking) {
            self.disarm(timer);
        }
    }

    /// The present rules of a booking's desk.
    pub(in crate::apply) fn rules_of(&self, booking: &Booking) -> Rules {
        let desk =
            keys::DESK.get(self.store, booking.desk).expect("a booked desk is never deleted");
        let space =
            keys::SPACE.get(self.store, booking.space).expect("a booked space is never deleted");
        keys::zone_rules::limits_of_desk(self.store, &space, &desk)
    }

    /// Releases a booking whose user has not checked in. One that is unavailable is cancelled
    /// instead, so it is never charged.
    pub(in crate::apply) fn release_no_show(&mut self, timer: Timer) {
        let mut booking = keys::BOOKING
            .get(self.store, BookingId::from_number(timer.id))
            .expect("a timer names a booking that exists");
        let rules = self.rules_of(&booking);

        // An offer that lasts until the booking's end expires by its own timer.
        if booking.hold.is_some() && self.is_enabled(gate::WAITS_FOR_THE_REST) {
            return;
        }
        if self.is_enabled(gate::CARRIES_CHECK_INS_OVER)
            && query::is_present_beside(self.store, &booking)
        {
            self.mark_checked_in(booking);
            return;
        }
        if booking.unavailable.is_some() {
            self.cancel(booking);
            return;
        }
        // Check-in has been switched off since the booking was made.
        if rules.check_in.is_none() {
            return;
        }
        if self.was_down_at(timer.due) || self.lacks_link(&booking) {
            // They may be there, but could not check in.
            booking.check_in = None;
            self.commit(&mut booking);
            return self.record_details_changed(&booking);
        }

        if no_shows::is_charged_on_release(self.view(), &booking) {
            self.charge_no_show(&booking);
        }
        booking.released_at = Some(self.now());
        self.commit(&mut booking);
    }
}

/// Picks the booking that a scan of a desk's code is for: one that has begun and still awaits its
/// check-in, else the nearest whose window is open, else the earliest.
fn pick_for_check_in(mut bookings: Vec<Booking>, now: Instant) -> Option<Booking> {
    bookings.sort_by_key(|booking| booking.interval);
    let is_open = |booking: &Booking| booking.check_in.is_some_and(|window| window.contains(now));

    let awaited = bookings.iter().position(|booking| {
        is_open(booking) && booking.interval.starts() <= now && booking.checked_in_at.is_none()
    });

    // A user who stays for their next booking checks in to that one once it is the nearer, even if
    // the first window is still open. Scanning twice only repeats the check-in.
    let distance_ms = |booking: &Booking| booking.interval.starts().as_ms().abs_diff(now.as_ms());
    let open = bookings.iter().enumerate().filter(|(_, booking)| is_open(booking));
    let nearest = open.min_by_key(|(_, booking)| distance_ms(booking)).map(|(index, _)| index);

    bookings.into_iter().nth(awaited.or(nearest).unwrap_or(0))
}

/// The timer that releases a booking, if a check-in is still awaited.
fn no_show(booking: &Booking) -> Option<Timer> {
    if booking.checked_in_at.is_some() {
        return None;
    }
    let window = booking.check_in?;
    Some(Timer { due: window.ends(), kind: TimerKind::NoShow, id: booking.id.number() })
}
