//! Changing a booking's attendees and answers, and the attendees' emails and erasure. See [`crate::meetings::attendee`].

use crate::{
    accounts::unproven::is_stranger,
    apply::{Entry, check_version, full, guests::over_at},
    authorization::own_booking,
    bookings::{booking::Booking, judge::guests::check_capacity},
    command::{Actor, MoveTo},
    format::{self, Added},
    ids::{BookingId, UserId},
    instant::DAY_MS,
    keys::{
        self,
        timer::{Timer, TimerKind},
    },
    ledger::EventKind,
    mail::Topic,
    meetings::{
        DetailsChange,
        attendee::{Attendance, Attendee, MAX_ATTENDEES_EVER, Person, check_people},
        question::check_answers,
    },
    query,
    reply::{Kind, Outcome, Refusal},
};

/// The most bookings from which one entry erases an attendee.
const MAX_ERASED: usize = 50;

impl Entry<'_> {
    /// It writes before its last check, so it must have passed on a copy of the state.
    pub(super) fn change_booking_details(
        &mut self,
        id: BookingId,
        change: DetailsChange,
        expected_version: Option<u32>,
        to: Option<MoveTo>,
    ) -> Result<Outcome, Refusal> {
        let old = own_booking(self.store, self.actor, id)?;
        check_version(expected_version, old.version)?;
        check_answers(change.answers.as_deref())?;
        let before = (
            keys::booking_info::get(self.store, &old).answers,
            query::attendees(self.store, &old),
        );
        // Those who leave go first and those who join come last, so that a smaller room fits and nobody gets two emails.
        if let Some(people) = &change.attendees {
            check_people(people)?;
            self.remove_attendees_but(&old, people);
        }
        let title = change
            .title
            .unwrap_or_else(|| keys::booking_info::get(self.store, &old).title);
        self.set_title(id, title, None, to)?;
        let mut booking = self.stored_booking(id);
        booking.info = Added(Some(()));
        if let Some(answers) = change.answers {
            let mut info = keys::booking_info::get(self.store, &booking);
            info.answers = Added(Some(answers).filter(|it| !it.is_empty()));
            keys::booking_info::put(self.store, &booking, &info);
        }
        if let Some(people) = change.attendees {
            self.add_attendees(&booking, people)?;
        }
        if before
            != (
                keys::booking_info::get(self.store, &booking).answers,
                query::attendees(self.store, &booking),
            )
        {
            self.save_booking(&mut booking);
            self.record(booking.space, EventKind::DetailsChanged { booking: id });
        }
        Ok(Outcome::Booking(self.stored_booking(id)))
    }

    fn remove_attendees_but(&mut self, booking: &Booking, people: &[Person]) {
        for mut attendee in query::attendees(self.store, booking) {
            if attendee.state != Attendance::Removed
                && !people.iter().any(|it| it.is(&attendee.person))
            {
                if attendee.is_invited() {
                    self.email_attendee(booking, &mut attendee, Topic::Cancelled);
                }
                attendee.state = Attendance::Removed;
                self.save_attendee(booking, &attendee);
            }
        }
    }

    fn add_attendees(&mut self, booking: &Booking, people: Vec<Person>) -> Result<(), Refusal> {
        let invited = |entry: &Self| {
            query::attendees(entry.store, booking)
                .iter()
                .filter(|it| it.is_invited())
                .count()
        };
        let before = invited(self);
        self.invite(booking, people);
        if query::attendees(self.store, booking).len() > MAX_ATTENDEES_EVER {
            return Err(full(MAX_ATTENDEES_EVER));
        }
        match invited(self) {
            now if now == before => Ok(()),
            _ if !booking.is_active() || booking.interval.ends() <= self.now() => {
                Err(Refusal::AlreadyStarted)
            }
            now => check_capacity(self.store, booking.desk, now),
        }
    }

    /// Invites those of these people who are not listed. The others only get their new names.
    pub(in crate::apply) fn invite(&mut self, booking: &Booking, people: Vec<Person>) {
        if people.is_empty() {
            return;
        }
        let listed = query::attendees(self.store, booking);
        let mut next = listed.last().map_or(0, |it| it.number + 1);
        for person in people {
            let old = listed.iter().find(|it| it.person.is(&person));
            if let Some(old) = old.filter(|it| it.state != Attendance::Removed) {
                self.save_attendee(
                    booking,
                    &Attendee {
                        person,
                        ..old.clone()
                    },
                );
                continue;
            }
            let account = person
                .email
                .as_ref()
                .and_then(|it| query::user_by_email(self.store, it));
            let account = account.filter(|it| it.is_active() && !is_stranger(self.store, it));
            let mut attendee = Attendee {
                number: old.map_or(next, |it| it.number),
                person,
                user: account.map(|it| it.id),
                state: Attendance::Invited,
                emailed: false,
                missed_change: false,
                arrived_at: None,
            };
            next += u16::from(old.is_none());
            if let Some(user) = old.and_then(|it| it.user) {
                keys::BOOKING_OF_ATTENDEE.remove(self.store, (user, booking.id));
            }
            if let Some(user) = attendee.user {
                keys::BOOKING_OF_ATTENDEE.insert(self.store, (user, booking.id));
            }
            self.email_attendee(booking, &mut attendee, Topic::Booked);
            self.save_attendee(booking, &attendee);
        }
        self.arm(self.attendees_expire(booking));
    }

    /// Tells everybody who is invited that a booking was approved, restored, changed, cancelled or released.
    pub(in crate::apply) fn email_attendees(&mut self, booking: &Booking, topic: Topic) {
        if !format::has_meetings(self.stamp.format) {
            return;
        }
        let attendees = query::attendees(self.store, booking);
        if !attendees.is_empty() {
            self.arm(self.attendees_expire(booking));
        }
        let topic = if matches!(topic, Topic::Booked | Topic::Changed) {
            Topic::Changed
        } else {
            Topic::Cancelled
        };
        for mut attendee in attendees.into_iter().filter(Attendee::is_invited) {
            self.email_attendee(booking, &mut attendee, topic);
            self.save_attendee(booking, &attendee);
        }
    }

    /// The limits of guests apply to every address alike, but hold back only the emails to outsiders. The caller saves the attendee.
    fn email_attendee(&mut self, booking: &Booking, attendee: &mut Attendee, topic: Topic) {
        if attendee.person.email.is_none() {
            return;
        }
        match topic {
            Topic::Booked => attendee.emailed = self.count_guest_email(booking, true),
            Topic::Changed => {
                attendee.missed_change = attendee.emailed && !self.count_guest_email(booking, false)
            }
            _ => attendee.missed_change = false,
        }
        // An organiser who lists their own address has their own emails.
        let is_due = attendee
            .user
            .map_or(attendee.emailed && !attendee.missed_change, |user| {
                user != booking.user
            });
        if is_due {
            let (id, number) = (booking.id, attendee.number);
            self.record(
                booking.space,
                EventKind::AttendeeEmailDue {
                    booking: id,
                    number,
                    topic,
                },
            );
        }
    }

    fn save_attendee(&mut self, booking: &Booking, attendee: &Attendee) {
        keys::ATTENDEE.put(self.store, (booking.id, attendee.number), attendee);
    }

    pub(super) fn decline_attendance(&mut self, id: BookingId) -> Result<Outcome, Refusal> {
        self.authority()?;
        let is_own = |it: &Attendee| {
            it.user.map(Actor::Member) == Some(self.actor) && it.state != Attendance::Removed
        };
        let own = keys::ATTENDEE
            .all_of(self.store, id)
            .into_iter()
            .find(is_own);
        let mut attendee = own.ok_or(Refusal::NotFound(Kind::Booking))?;
        if attendee.is_invited() {
            let mut booking = self.stored_booking(id);
            self.email_attendee(&booking, &mut attendee, Topic::Cancelled);
            attendee.state = Attendance::Declined;
            self.save_attendee(&booking, &attendee);
            // The index stays, since it leads to the notice of a bulk cancel.
            booking.version += 1;
            keys::BOOKING.save(self.store, &booking);
            self.record(booking.space, EventKind::DetailsChanged { booking: id });
        }
        Ok(Outcome::Done)
    }

    pub(super) fn check_in_attendee(
        &mut self,
        id: BookingId,
        number: u16,
    ) -> Result<Outcome, Refusal> {
        let booking = own_booking(self.store, self.actor, id)?;
        self.require_staff_of(booking.space)?;
        let attendee = keys::ATTENDEE
            .get(self.store, (id, number))
            .filter(Attendee::is_invited);
        let attendee = attendee.ok_or(Refusal::NotFound(Kind::Attendee))?;
        if booking.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        self.mark_arrived(&booking, attendee);
        Ok(Outcome::Booking(booking))
    }

    pub(super) fn mark_arrived(&mut self, booking: &Booking, mut attendee: Attendee) {
        if attendee.arrived_at.is_none() {
            attendee.arrived_at = Some(self.now());
            self.save_attendee(booking, &attendee);
            let (id, number) = (booking.id, attendee.number);
            self.record(
                booking.space,
                EventKind::AttendeeArrived {
                    booking: id,
                    number,
                },
            );
        }
    }

    /// A booking whose end changes gets a second timer. Both look at the booking as it is then.
    fn attendees_expire(&self, booking: &Booking) -> Timer {
        Timer {
            due: over_at(booking).max(self.now()).plus_ms(DAY_MS),
            kind: TimerKind::AttendeesExpire,
            id: booking.id.number(),
        }
    }

    pub(in crate::apply) fn expire_attendees(&mut self, timer: Timer) {
        let booking = self.stored_booking(BookingId::from_number(timer.id));
        let attendees = keys::ATTENDEE.all_of(self.store, booking.id);
        if !attendees.is_empty() && self.has_expired(over_at(&booking), timer) {
            for attendee in &attendees {
                self.erase_attendee(booking.id, attendee);
            }
        }
    }

    fn erase_attendee(&mut self, booking: BookingId, attendee: &Attendee) {
        keys::ATTENDEE.delete(self.store, (booking, attendee.number));
        if let Some(user) = attendee.user {
            keys::BOOKING_OF_ATTENDEE.remove(self.store, (user, booking));
        }
    }

    /// Erases a user as an attendee and as a host of visitors, as far as one entry may. Returns whether more is left.
    pub(in crate::apply) fn erase_from_meetings(&mut self, user: UserId) -> bool {
        if !format::has_meetings(self.stamp.format) {
            return false;
        }
        self.erase_visitors_of(user);
        let bookings = keys::BOOKING_OF_ATTENDEE.newest_of(self.store, user, None, MAX_ERASED + 1);
        for booking in bookings.iter().take(MAX_ERASED) {
            // The number stays taken, so that no email that is still due reaches another attendee.
            for old in keys::ATTENDEE
                .all_of(self.store, *booking)
                .into_iter()
                .filter(|it| it.user == Some(user))
            {
                let person = Person {
                    email: None,
                    name: None,
                };
                let erased = Attendee {
                    person,
                    user: None,
                    state: Attendance::Removed,
                    ..old
                };
                keys::ATTENDEE.put(self.store, (*booking, erased.number), &erased);
            }
            keys::BOOKING_OF_ATTENDEE.remove(self.store, (user, *booking));
        }
        bookings.len() > MAX_ERASED
    }
}
