//! The attendees of a whole series: whom each new date invites, and their replies to all dates.

use crate::apply::Applier;
use crate::model::meetings::attendee::{check_people, edited_list, find_listed};
use crate::model::{
    Attendance, Attendee, Booking, Intent, Limited, MAX_ATTENDEES_EVER, Person, RecipientKind,
    Refusal, Response, Series, SeriesAttendee, SeriesChange, SeriesDetails, Topic,
};
use crate::query;
use crate::store::keys::{self, series_details};
use crate::store::lookups::account_of;
use crate::values::{Added, LocalDate, SeriesId};

impl Applier<'_> {
    /// The attendees of a new series. Those of an adopted booking keep their numbers.
    pub(super) fn first_series_attendees(
        &self,
        adopted: Option<&Booking>,
        details: &SeriesDetails,
    ) -> Vec<SeriesAttendee> {
        let listed = adopted.map(|booking| query::attendees(self.store, booking));
        let attendee = |(person, number): (&Person, u16)| {
            let attendee = match listed.as_ref().and_then(|listed| find_listed(listed, person)) {
                Some(known) => without_reply(known),
                None => self.new_attendee(person.clone(), number),
            };
            SeriesAttendee { attendee, from: details.first, until: LocalDate::LAST }
        };
        details.attendees.iter().zip(0..).map(attendee).collect()
    }

    fn new_attendee(&self, person: Person, number: u16) -> Attendee {
        Attendee {
            number,
            user: account_of(self.store, &person).map(|account| account.id),
            person,
            state: Attendance::Invited,
            emailed: false,
            missed_change: false,
            arrived_at: None,
            had_declined: Added(None),
            accepted: Added(None),
        }
    }

    /// Stores the attendees of a series from before format 10: those of its most usual date.
    pub(super) fn derive_series_attendees(
        &mut self,
        series: SeriesId,
        model: &Booking,
        bookings: &[Booking],
    ) {
        for attendee in query::invited(self.store, model) {
            let lists_them = |booking: &&Booking| {
                keys::ATTENDEE.get(self.store, (booking.id, attendee.number)).is_some()
            };
            let from = bookings.iter().find(lists_them).unwrap_or(model).local.date;
            let attendee = without_reply(&attendee);
            let listed = SeriesAttendee { attendee, from, until: LocalDate::LAST };
            self.save_series_attendee(series, &listed);
        }
    }

    /// Stores attendees, and counts those who were never emailed towards the host's daily limit.
    /// `booking` is any date of the series.
    pub(super) fn admit_series_attendees(
        &mut self,
        series: SeriesId,
        booking: &Booking,
        attendees: &mut [SeriesAttendee],
    ) {
        for listed in attendees {
            let attendee = &mut listed.attendee;
            if let Some(address) = &attendee.person.email
                && !attendee.emailed
            {
                let kind = RecipientKind::of(attendee);
                attendee.emailed = self.admit_recipient(booking, address, kind);
            }
            self.save_series_attendee(series, listed);
        }
    }

    fn save_series_attendee(&mut self, series: SeriesId, listed: &SeriesAttendee) {
        series_details::put_attendee(self.store, series, listed);
        self.watch_series_retention(series);
    }

    /// Lists a series' attendees on its new booking for `date`, with their replies to the series.
    pub(super) fn invite_from_series(
        &mut self,
        booking: &Booking,
        date: LocalDate,
        attendees: &[SeriesAttendee],
    ) {
        let mut has_any = false;
        for SeriesAttendee { attendee, .. } in attendees.iter().filter(|one| one.covers(date)) {
            self.index_attendee(booking.id, attendee);
            self.save_attendee(booking, attendee);
            if attendee.is_invited() && attendee.gets_emails(booking.user) {
                self.record_email_due(booking, attendee.number, Topic::Booked);
            }
            has_any = true;
        }

        if has_any {
            self.arm(self.attendees_expire(booking));
        }
    }

    /// Gives a series the attendees of a change, from a date on. The change has been made to its
    /// bookings already, and `booking` is one of those.
    pub(super) fn change_series_attendees(
        &mut self,
        series: &Series,
        intent: &Intent,
        from: LocalDate,
        change: &SeriesChange,
        booking: &Booking,
    ) -> Result<(), Refusal> {
        let Some(named) = change.attendees.as_ref() else {
            return Ok(());
        };
        let stored = series_details::attendees(self.store, series.id);
        let (present, former): (Vec<_>, Vec<_>) =
            stored.iter().partition(|listed| listed.until >= from);

        let people = present.iter().map(|listed| listed.attendee.person.clone());
        let wanted = edited_list(people, change.former_attendees.as_deref(), named.clone());
        check_people(&wanted)?;

        // Somebody whom the edit does not add keeps the dates that they have.
        let is_named = |person: &Person| {
            let mut former = change.former_attendees.iter().flatten();
            named.iter().any(|new| new.is(person)) && !former.any(|old| old.is(person))
        };

        for &listed in &present {
            if !wanted.iter().any(|person| person.is(&listed.attendee.person)) {
                let until = from.previous().unwrap_or(from);
                self.tell_of_undecided_dates(series, intent, listed, Topic::Cancelled);
                self.save_series_attendee(series.id, &SeriesAttendee { until, ..listed.clone() });
            }
        }

        let mut added = Vec::new();
        for person in wanted {
            let known = find_listed(present.iter().map(|listed| &listed.attendee), &person);
            let old = known.and_then(|known| present.iter().find(|one| one.attendee == *known));
            match old {
                Some(&old)
                    if old.attendee.needs_no_invitation_as(old.attendee.listed_as(&person)) =>
                {
                    let mut kept = old.clone();
                    kept.attendee.person = old.attendee.listed_as(&person).clone();
                    if is_named(&person) {
                        kept.from = old.from.min(from);
                        kept.until = LocalDate::LAST;
                    }
                    self.save_series_attendee(series.id, &kept);
                }
                _ => added.push(self.added_attendee(series.id, person, from, &former)),
            }
        }

        self.admit_series_attendees(series.id, booking, &mut added);
        for listed in &added {
            self.tell_of_undecided_dates(series, intent, listed, Topic::Booked);
        }
        if series_details::attendees(self.store, series.id).len() > MAX_ATTENDEES_EVER {
            return Err(self.full(Limited::Attendees, MAX_ATTENDEES_EVER));
        }
        Ok(())
    }

    /// A person who joins a series. One who had declined it before their removal is not asked again.
    fn added_attendee(
        &mut self,
        series: SeriesId,
        person: Person,
        from: LocalDate,
        former: &[&SeriesAttendee],
    ) -> SeriesAttendee {
        let known = self.listed_in_series(series, &person);
        let mut attendee = self.new_attendee(known.person_for(person), known.number);
        attendee.emailed = known.emailed;

        if let Some(old) = former.iter().find(|old| old.attendee.number == known.number) {
            attendee.state = old.attendee.state;
        }
        SeriesAttendee { attendee, from, until: LocalDate::LAST }
    }

    /// Stores a reply to all dates, for the dates that are booked later. Returns whether there are
    /// such dates for this attendee.
    pub(in crate::apply) fn reply_to_series(
        &mut self,
        id: SeriesId,
        number: u16,
        response: Response,
    ) -> bool {
        let series = self.stored_series(id);
        let Some(intent) = series.intent.as_deref() else {
            return false;
        };
        let Some(old) = series_details::attendee(self.store, (id, number)) else {
            return false;
        };

        let mut new = old.clone();
        new.attendee.set_response(Some(response));
        if old.attendee.is_invited() && !new.attendee.is_invited() {
            self.tell_of_undecided_dates(&series, intent, &old, Topic::Cancelled);
        } else if !old.attendee.is_invited() {
            self.tell_of_undecided_dates(&series, intent, &new, Topic::Changed);
        }

        self.save_series_attendee(id, &new);
        intent.has_undecided_days() && new.until > intent.booked_until
    }

    /// Sets the replies to a whole series. `reply` gives an attendee's new one.
    pub(in crate::apply) fn set_series_replies(
        &mut self,
        series: SeriesId,
        reply: impl Fn(&Attendee) -> Option<Response>,
    ) {
        for mut listed in series_details::attendees(self.store, series) {
            listed.attendee.set_response(reply(&listed.attendee));
            series_details::put_attendee(self.store, series, &listed);
        }
    }
}

/// An attendee of one date, as they are invited to others.
fn without_reply(attendee: &Attendee) -> Attendee {
    Attendee {
        state: Attendance::Invited,
        missed_change: false,
        arrived_at: None,
        had_declined: Added(None),
        accepted: Added(None),
        ..attendee.clone()
    }
}
