//! Changing a booking's attendees, and the attendees' emails.
//!
//! See [`crate::model::meetings::attendee`].

use crate::apply::Applier;
use crate::model::meetings::attendee::find_listed;
use crate::model::{
    Actor, Attendance, Attendee, Booking, EventKind, Invalid, Limited, MAX_ATTENDEES,
    MAX_ATTENDEES_EVER, Person, Refusal, Topic,
};
use crate::query;
use crate::rules::bookings::judge::guests::check_room_for_listed;
use crate::store::keys;
use crate::store::lookups::{account_of, must_verify};
use crate::values::{Added, UserId, gate};

impl Applier<'_> {
    /// Removes each of a booking's `listed` attendees who is not among these people.
    pub(in crate::apply) fn remove_attendees_but(
        &mut self,
        booking: &Booking,
        listed: &[Attendee],
        people: &[Person],
    ) {
        for attendee in listed {
            if attendee.state != Attendance::Removed
                && !people.iter().any(|person| person.is(&attendee.person))
            {
                let mut attendee = attendee.clone();
                if attendee.is_invited() {
                    self.email_attendee(booking, &mut attendee, Topic::Cancelled);
                }

                let is_remembered = attendee.state == Attendance::Declined
                    && self.is_enabled(gate::KEEPS_INVITATIONS_WITH_ADDRESSES);
                attendee.had_declined = Added(is_remembered.then_some(()));
                attendee.state = Attendance::Removed;
                attendee.accepted = Added(None);
                self.save_attendee(booking, &attendee);
            }
        }
    }

    /// Invites these people, and then checks and returns the list. A refusal does not take the
    /// writes back.
    pub(in crate::apply) fn add_attendees(
        &mut self,
        booking: &Booking,
        people: Vec<Person>,
    ) -> Result<Vec<Attendee>, Refusal> {
        let before = query::attendees(self.store, booking);
        self.invite_beside(booking, &before, people);
        let after = query::attendees(self.store, booking);
        self.check_number_of_attendees(booking, &after)?;

        let invited = |listed: &[Attendee]| listed.iter().filter(|one| one.is_invited()).count();
        if invited(&after) == invited(&before) {
            return Ok(after);
        }

        if !booking.is_active() || booking.interval.ends() <= self.now() {
            return Err(Refusal::AlreadyStarted);
        }
        if self.actor == Actor::Member(booking.user)
            && query::user(self.store, booking.user)
                .is_some_and(|user| must_verify(self.store, &user))
        {
            return Err(Refusal::EmailUnverified);
        }
        check_room_for_listed(self.view(), booking.desk, booking, &after)?;
        Ok(after)
    }

    /// Checks a booking's list, together with the people whom its waitlist entry is still to add.
    fn check_number_of_attendees(
        &self,
        booking: &Booking,
        listed: &[Attendee],
    ) -> Result<(), Refusal> {
        let to_invite = query::attendees_to_invite(self.store, booking).len();
        if listed.len() + to_invite > MAX_ATTENDEES_EVER {
            return Err(self.full(Limited::Attendees, MAX_ATTENDEES_EVER));
        }

        let present = listed.iter().filter(|attendee| attendee.state != Attendance::Removed);
        if self.is_enabled(gate::KEEPS_DETAILS_OF_WAITS)
            && present.count() + to_invite > MAX_ATTENDEES
        {
            return Err(Refusal::Invalid(Invalid::Attendees));
        }
        Ok(())
    }

    /// Invites those of these people who are not listed. The others only get their new names.
    pub(in crate::apply) fn invite(&mut self, booking: &Booking, people: Vec<Person>) {
        if !people.is_empty() {
            self.invite_beside(booking, &query::attendees(self.store, booking), people);
        }
    }

    /// As [`Self::invite`], for a booking whose attendees have been read.
    fn invite_beside(&mut self, booking: &Booking, listed: &[Attendee], people: Vec<Person>) {
        if people.is_empty() {
            return;
        }

        let mut next_number = listed.last().map_or(0, |last| last.number.wrapping_add(1));
        for person in people {
            let old = find_listed(listed, &person);
            let person = match old {
                Some(old) => old.listed_as(&person).clone(),
                None => person,
            };

            if let Some(old) = old
                && old.needs_no_invitation_as(&person)
            {
                self.list_attendee_again(booking, old, person);
            } else {
                self.invite_person(booking, person, old, next_number);
                if old.is_none() {
                    next_number = next_number.wrapping_add(1);
                }
            }
        }

        self.arm(self.attendees_expire(booking));
    }

    /// Updates an attendee's name without inviting them. One who was removed after declining is
    /// listed as declined again.
    fn list_attendee_again(&mut self, booking: &Booking, old: &Attendee, person: Person) {
        let state = if old.state == Attendance::Removed { Attendance::Declined } else { old.state };
        let new = Attendee { person, state, ..old.clone() };
        if new != *old || !self.is_enabled(gate::HAS_ATTENDEE_REPLIES) {
            self.save_attendee(booking, &new);
        }
    }

    /// Lists and emails one person, in place of `old` if the booking has listed them before.
    fn invite_person(
        &mut self,
        booking: &Booking,
        person: Person,
        old: Option<&Attendee>,
        next_number: u16,
    ) {
        let account = account_of(self.store, &person);

        // A person has the same number on all dates of a recurring event.
        let in_series = booking.recurring_event().map(|id| self.listed_in_series(id, &person));
        let number = match (old, &in_series) {
            (Some(old), _) => old.number,
            (None, Some(listed)) => listed.number,
            (None, None) => next_number,
        };

        let mut attendee = Attendee {
            number,
            person,
            user: account.map(|user| user.id),
            state: Attendance::Invited,
            emailed: in_series.is_some_and(|listed| listed.emailed),
            missed_change: false,
            arrived_at: None,
            had_declined: Added(None),
            accepted: Added(None),
        };

        let is_same =
            |old: &Attendee| old.user == attendee.user && old.person.email == attendee.person.email;
        if !(old.is_some_and(is_same) && self.is_enabled(gate::KEEPS_ATTENDEE_INDEX)) {
            if let Some(old) = old {
                self.unindex_attendee(booking.id, old);
            }
            self.index_attendee(booking.id, &attendee);
        }
        self.email_attendee(booking, &mut attendee, Topic::Booked);
        self.save_attendee(booking, &attendee);
    }

    /// Tells everybody who is invited that a booking was approved, restored, changed, cancelled or
    /// released.
    pub(in crate::apply) fn email_attendees(&mut self, booking: &Booking, topic: Topic) {
        if !self.is_enabled(gate::HAS_MEETINGS) {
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
            let before = (attendee.emailed, attendee.missed_change);
            self.email_attendee(booking, &mut attendee, topic);
            if before != (attendee.emailed, attendee.missed_change)
                || !self.is_enabled(gate::HAS_ATTENDEE_REPLIES)
            {
                self.save_attendee(booking, &attendee);
            }
        }
    }

    /// Records that an email to an attendee is due, if the limits allow it. The caller saves the
    /// attendee.
    ///
    /// The limits of guests apply to every address alike, but hold back only the emails to
    /// outsiders.
    pub(in crate::apply) fn email_attendee(
        &mut self,
        booking: &Booking,
        attendee: &mut Attendee,
        topic: Topic,
    ) {
        let Some(address) = &attendee.person.email else {
            return;
        };

        // An invitation that the limit held back is tried again with each change.
        let is_first = topic == Topic::Booked || (topic == Topic::Changed && !attendee.emailed);
        let topic = if is_first && attendee.user.is_none() { Topic::Booked } else { topic };
        match topic {
            _ if is_first => {
                if !attendee.emailed && self.admit_attendee(booking, attendee) {
                    attendee.emailed = true;
                    self.mark_emailed_in_series(booking, attendee);
                }
            }
            Topic::Changed => {
                let has_opted_out = attendee.user.is_none()
                    && self.is_enabled(gate::HAS_ATTENDEE_REPLIES)
                    && query::has_opted_out(self.store, address);
                attendee.missed_change = has_opted_out || !self.count_guest_email(booking, false);
            }
            _ => attendee.missed_change = false,
        }

        // An organiser who lists their own address has their own emails.
        let is_due = match attendee.user {
            Some(user) => user != booking.user,
            None => attendee.emailed && !attendee.missed_change,
        };
        if is_due {
            self.record_email_due(booking, attendee.number, topic);
        }
    }

    /// Tells those who see a booking's title and description that one of them has changed.
    pub(in crate::apply) fn email_new_text(&mut self, booking: &Booking) {
        if !self.is_enabled(gate::HAS_MEETINGS) || booking.interval.ends() <= self.now() {
            return;
        }

        let attendees = query::attendees(self.store, booking);
        if attendees.is_empty() || !self.count_guest_email(booking, false) {
            return;
        }

        let tells_outsiders = self.is_enabled(gate::HAS_ATTENDEE_REPLIES)
            && (booking.user != UserId::NOBODY || self.is_enabled(gate::KNOWS_CUSTOMERS))
            && query::is_trusted_host(self.store, booking.user);
        for attendee in attendees.iter().filter(|attendee| attendee.is_invited()) {
            if attendee
                .user
                .map_or(tells_outsiders && attendee.emailed, |user| user != booking.user)
            {
                self.record_email_due(booking, attendee.number, Topic::Changed);
            }
        }
    }

    pub(in crate::apply) fn record_email_due(
        &mut self,
        booking: &Booking,
        number: u16,
        topic: Topic,
    ) {
        if booking.recurring_event().is_some() {
            return self.note_series_email(booking, Some(number), topic);
        }
        self.record(
            booking.space,
            EventKind::AttendeeEmailDue { booking: booking.id, number, topic },
        );
    }

    /// Makes the invitations of a booking that is being restored count towards the limit again,
    /// where that counts emails.
    pub(in crate::apply) fn reset_invitations(&mut self, booking: &Booking) {
        if self.is_enabled(gate::COUNTS_RECIPIENTS) {
            return;
        }
        for mut attendee in query::invited(self.store, booking) {
            attendee.emailed = false;
            self.save_attendee(booking, &attendee);
        }
    }

    pub(in crate::apply) fn save_attendee(&mut self, booking: &Booking, attendee: &Attendee) {
        keys::ATTENDEE.put(self.store, (booking.id, attendee.number), attendee);
    }
}
