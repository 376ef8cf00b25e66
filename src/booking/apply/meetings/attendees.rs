//! Changing a booking's attendees, and the attendees' emails. See [`crate::meetings::attendee`].

use crate::{
    accounts::unproven::is_stranger,
    apply::{Entry, full},
    authorization::own_booking,
    bookings::{booking::Booking, judge::guests::check_capacity},
    command::Actor,
    format::{self, Added},
    ids::BookingId,
    keys,
    ledger::EventKind,
    mail::Topic,
    meetings::attendee::{Attendance, Attendee, MAX_ATTENDEES_EVER, Person},
    query,
    reply::{Kind, Outcome, Refusal},
};

impl Entry<'_> {
    pub(in crate::apply) fn remove_attendees_but(&mut self, booking: &Booking, people: &[Person]) {
        for mut attendee in query::attendees(self.store, booking) {
            if attendee.state != Attendance::Removed
                && !people.iter().any(|it| it.is(&attendee.person))
            {
                if attendee.is_invited() {
                    self.email_attendee(booking, &mut attendee, Topic::Cancelled);
                }
                let is_remembered = attendee.state == Attendance::Declined
                    && format::keeps_invitations_with_addresses(self.stamp.format);
                attendee.had_declined = Added(is_remembered.then_some(()));
                attendee.state = Attendance::Removed;
                self.save_attendee(booking, &attendee);
            }
        }
    }

    pub(in crate::apply) fn add_attendees(
        &mut self,
        booking: &Booking,
        people: Vec<Person>,
    ) -> Result<(), Refusal> {
        let before = query::invited(self.store, booking).len();
        self.invite(booking, people);
        if query::attendees(self.store, booking).len() > MAX_ATTENDEES_EVER {
            return Err(full(MAX_ATTENDEES_EVER));
        }
        match query::invited(self.store, booking).len() {
            now if now == before => Ok(()),
            _ if !booking.is_active() || booking.interval.ends() <= self.now() => {
                Err(Refusal::AlreadyStarted)
            }
            _ if self.actor == Actor::Member(booking.user)
                && query::user(self.store, booking.user)
                    .is_some_and(|it| is_stranger(self.store, &it)) =>
            {
                Err(Refusal::EmailUnverified)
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
            let is_listed = |it: &&Attendee| it.state != Attendance::Removed;
            if let Some(old) = old.filter(|it| is_listed(it) || it.had_declined.0.is_some()) {
                let state = if is_listed(&old) {
                    old.state
                } else {
                    Attendance::Declined
                };
                self.save_attendee(
                    booking,
                    &Attendee {
                        person,
                        state,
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
                had_declined: Added(None),
            };
            next += u16::from(old.is_none());
            if let Some(old) = old {
                self.unindex_attendee(booking.id, old);
            }
            self.index_attendee(booking.id, &attendee);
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
        // An invitation that the limit held back is tried again with each change.
        let is_first = topic == Topic::Booked || topic == Topic::Changed && !attendee.emailed;
        let topic = if is_first && attendee.user.is_none() {
            Topic::Booked
        } else {
            topic
        };
        match topic {
            _ if is_first => attendee.emailed = self.count_guest_email(booking, true),
            Topic::Changed => {
                attendee.missed_change = !self.count_guest_email(booking, false);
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
            self.record_email_due(booking, attendee.number, topic);
        }
    }

    /// Tells the invited members of a new title. Outsiders never see it.
    pub(in crate::apply) fn email_title(&mut self, booking: &Booking) {
        if !format::has_meetings(self.stamp.format) || booking.interval.ends() <= self.now() {
            return;
        }
        let attendees = query::attendees(self.store, booking);
        if attendees.is_empty() || !self.count_guest_email(booking, false) {
            return;
        }
        for attendee in attendees {
            if attendee.is_invited() && attendee.user.is_some_and(|it| it != booking.user) {
                self.record_email_due(booking, attendee.number, Topic::Changed);
            }
        }
    }

    fn record_email_due(&mut self, booking: &Booking, number: u16, topic: Topic) {
        self.record(
            booking.space,
            EventKind::AttendeeEmailDue {
                booking: booking.id,
                number,
                topic,
            },
        );
    }

    /// Makes the invitations of a booking that is being restored count towards the limit again.
    pub(in crate::apply) fn reset_invitations(&mut self, booking: &Booking) {
        for mut attendee in query::invited(self.store, booking) {
            attendee.emailed = false;
            self.save_attendee(booking, &attendee);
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
        // After a change of address, an account can be listed twice.
        let mut own = keys::ATTENDEE.all_of(self.store, id);
        own.retain(is_own);
        own.first().ok_or(Refusal::NotFound(Kind::Booking))?;
        for mut attendee in own.into_iter().filter(Attendee::is_invited) {
            let booking = self.stored_booking(id);
            self.email_attendee(&booking, &mut attendee, Topic::Cancelled);
            attendee.state = Attendance::Declined;
            self.save_attendee(&booking, &attendee);
            if !crate::format::reports_every_change(self.stamp.format) {
                self.record(booking.space, EventKind::DetailsChanged { booking: id });
            }
            self.commit_version(booking);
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
        if booking.is_pending() {
            return Err(Refusal::ApprovalPending);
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
}
