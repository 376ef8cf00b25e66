//! The notes that one entry takes about recurring events.
//!
//! They say who is to be emailed about which date or part, and the one number that a person has on
//! all dates.

use std::collections::{BTreeMap, BTreeSet};

use crate::apply::Applier;
use crate::model::{
    Attendee, Booking, EventKind, Intent, PartNews, Person, RecipientKind, Series, SeriesAttendee,
    Topic,
};
use crate::query;
use crate::store::keys::{self, series_details};
use crate::values::{Added, BookingId, LocalDate, SeriesId, Since, SpaceId, gate};

#[derive(Clone, Default)]
pub(in crate::apply) struct SeriesNotes {
    pub(super) emails: Vec<DateEmail>,
    pub(super) part_emails: Vec<PartEmail>,
    /// The dates that may differ from their parts now.
    pub(super) dates: Vec<(SeriesId, BookingId)>,
    /// The parts that this entry has made, whose events nobody has yet.
    pub(super) new_parts: Vec<(SeriesId, u16)>,
    /// The dates that this entry has approved. Their emails say "booked", but calendars have them.
    pub(in crate::apply) approved: Vec<BookingId>,
    /// Everybody whom one series lists, in order of number. It is read when the first person is
    /// added.
    people: Option<(SeriesId, Vec<Listed>)>,
    /// The attendees who have been marked as emailed on all their dates.
    marked: Vec<(SeriesId, u16)>,
    /// The attendees whose invitations the limits have held back, in one space.
    held_back: Vec<(SeriesId, SpaceId, u16)>,
    /// The dates that this has changed. Each gets one record, however many attendees were marked.
    marked_dates: BTreeSet<BookingId>,
}

impl SeriesNotes {
    /// How many emails are noted. Several may become one event.
    pub(in crate::apply) fn number_of_emails(&self) -> usize {
        self.emails.len() + self.part_emails.len()
    }
}

/// One person is to be told of a change of one date.
#[derive(Clone, Copy)]
pub(super) struct DateEmail {
    pub(super) series: SeriesId,
    /// The attendee's number; `None` for the series' user.
    pub(super) number: Option<u16>,
    pub(super) space: SpaceId,
    pub(super) booking: BookingId,
    pub(super) topic: Topic,
}

/// One person is to get the event of a part again.
#[derive(Clone, Copy)]
pub(super) struct PartEmail {
    pub(super) part: u16,
    pub(super) news: PartNews,
    /// Its booking is any date that lists the person.
    pub(super) email: DateEmail,
}

#[derive(Clone)]
pub(in crate::apply) struct Listed {
    pub(in crate::apply) number: u16,
    person: Person,
    /// Whether an invitation to some date was sent.
    pub(in crate::apply) emailed: bool,
}

impl Listed {
    /// The person as they are to be listed. A picked member keeps their address, and it stays
    /// hidden.
    pub(super) fn person_for(&self, person: Person) -> Person {
        let is_picked = self.person.is_picked.is_some() && person.email.is_some();
        if is_picked { self.person.clone() } else { person }
    }
}

impl Applier<'_> {
    /// The records of a recurring event's dates cause no email to its user, so call this with each
    /// that would.
    #[inline]
    pub(in crate::apply) fn email_user_of_series(&mut self, booking: &Booking, topic: Topic) {
        if booking.recurring_event().is_some() {
            self.note_series_email(booking, None, topic);
        }
    }

    /// Whether calendars have a booking as a date of its series' event, and not as its own event.
    pub(in crate::apply) fn is_in_recurring_event(&self, booking: &Booking) -> bool {
        let Some(series) = booking.recurring_event() else {
            return false;
        };
        let intent = self.stored_series(series).intent.into_inner();
        intent.is_some_and(|own| own.date_of(booking.id).is_some_and(|date| !date.has_own_event))
    }

    pub(in crate::apply) fn note_series_email(
        &mut self,
        booking: &Booking,
        number: Option<u16>,
        topic: Topic,
    ) {
        if let Some(series) = booking.recurring_event() {
            let space = booking.space;
            self.series.emails.push(DateEmail {
                series,
                number,
                space,
                booking: booking.id,
                topic,
            });
        }
    }

    /// As [`Self::admit_recipient`], for an attendee. The limits only get tighter within an entry,
    /// so one who is held back for one date of a series is not judged again for the others.
    pub(in crate::apply) fn admit_attendee(
        &mut self,
        booking: &Booking,
        attendee: &Attendee,
    ) -> bool {
        let key = match booking.recurring_event() {
            Some(series) if self.is_enabled(gate::STORES_SERIES_INTENT) => {
                Some((series, booking.space, attendee.number))
            }
            _ => None,
        };
        if key.is_some_and(|key| self.series.held_back.contains(&key)) {
            return false;
        }

        let address = attendee.person.email.as_ref();
        let is_admitted = address.is_some_and(|address| {
            self.admit_recipient(booking, address, RecipientKind::of(attendee))
        });
        if !is_admitted {
            self.series.held_back.extend(key);
        }
        is_admitted
    }

    /// Notes a change of a date that causes no email of its own.
    pub(in crate::apply) fn note_date_of_series(&mut self, booking: &Booking) {
        if let Some(series) = booking.recurring_event()
            && self.is_enabled(gate::STORES_SERIES_INTENT)
        {
            self.series.dates.push((series, booking.id));
        }
    }

    /// Has the upcoming dates of a part compared with it.
    pub(in crate::apply) fn check_dates_of_part(
        &mut self,
        id: SeriesId,
        intent: &Intent,
        part: u16,
    ) {
        for date in intent.dates.iter().filter(|date| date.part == Some(part)) {
            if self.stored_booking(date.booking).interval.ends() > self.now() {
                self.series.dates.push((id, date.booking));
            }
        }
    }

    pub(super) fn note_new_part(&mut self, series: SeriesId, part: u16) {
        self.series.new_parts.push((series, part));
    }

    /// Runs `work`, and emails nobody about the dates that it books.
    pub(super) fn without_series_emails<T>(&mut self, work: impl FnOnce(&mut Self) -> T) -> T {
        let earlier = self.series.emails.len();
        let result = work(self);

        let notes = &mut self.series;
        let of_user = notes.emails.drain(earlier..).filter(|email| email.number.is_none());
        notes.dates.extend(of_user.map(|email| (email.series, email.booking)));
        result
    }

    /// Sends a part's event to everybody who has upcoming dates in it, by this intent.
    pub(in crate::apply) fn tell_part(
        &mut self,
        series: &Series,
        intent: &Intent,
        part: u16,
        news: PartNews,
    ) {
        for (number, booking) in self.recipients_of_part(series, intent, part) {
            self.note_part_email(series, (number, booking), part, news, Topic::Changed);
        }
    }

    /// As [`Self::tell_part`], for news that leave the booked dates as they are. Those who are
    /// invited to single dates are not told: a change of such a date has its own email.
    pub(super) fn tell_of_other_dates(
        &mut self,
        series: &Series,
        intent: &Intent,
        part: u16,
        news: PartNews,
    ) {
        self.tell_regulars_and_those_of(&[], series, intent, part, news);
    }

    /// As [`Self::tell_of_other_dates`], but everybody who is invited to one of `dates` is told too.
    pub(super) fn tell_regulars_and_those_of(
        &mut self,
        dates: &[BookingId],
        series: &Series,
        intent: &Intent,
        part: u16,
        news: PartNews,
    ) {
        let mut recipients = self.recipients_of_part(series, intent, part);
        if self.is_enabled(gate::TELLS_ONLY_OF_OWN_DATES) {
            let is_concerned = |number: u16| {
                series_details::attendee(self.store, (series.id, number)).is_some()
                    || dates
                        .iter()
                        .any(|date| keys::ATTENDEE.get(self.store, (*date, number)).is_some())
            };
            recipients.retain(|number, _| number.is_none_or(is_concerned));
        }

        for recipient in recipients {
            self.note_part_email(series, recipient, part, news, Topic::Changed);
        }
    }

    /// As [`Self::tell_of_other_dates`], for each part that has undecided dates.
    pub(super) fn tell_rolling_parts(&mut self, series: &Series, intent: &Intent, news: PartNews) {
        for part in intent.parts.iter().filter(|part| intent.undecided_days(part).is_some()) {
            self.tell_of_other_dates(series, intent, part.number, news);
        }
    }

    /// As [`Self::tell_of_other_dates`], for each part that has dates from a day on.
    pub(super) fn tell_parts_from(
        &mut self,
        series: &Series,
        intent: &Intent,
        day: LocalDate,
        news: PartNews,
    ) {
        for part in intent.parts.iter().filter(|part| intent.end_of(part) >= Some(day)) {
            self.tell_of_other_dates(series, intent, part.number, news);
        }
    }

    /// Sends one attendee the events of the parts whose undecided dates they are invited to.
    pub(super) fn tell_of_undecided_dates(
        &mut self,
        series: &Series,
        intent: &Intent,
        listed: &SeriesAttendee,
        topic: Topic,
    ) {
        let Some(last) = intent.dates.last() else {
            return;
        };
        for part in &intent.parts {
            if intent.undecided_days(part).is_some_and(|days| listed.gets_emails(series, days)) {
                let to = (Some(listed.attendee.number), last.booking);
                self.note_part_email(series, to, part.number, PartNews::Updated, topic);
            }
        }
    }

    pub(super) fn note_part_email(
        &mut self,
        series: &Series,
        (number, booking): (Option<u16>, BookingId),
        part: u16,
        news: PartNews,
        topic: Topic,
    ) {
        if series.first.is_some() {
            let email =
                DateEmail { series: series.id, number, space: series.space, booking, topic };
            self.series.part_emails.push(PartEmail { part, news, email });
        }
    }

    /// The people whose event of a part has upcoming dates, each with a date that lists them.
    pub(super) fn recipients_of_part(
        &self,
        series: &Series,
        intent: &Intent,
        number: u16,
    ) -> BTreeMap<Option<u16>, BookingId> {
        let mut recipients = BTreeMap::new();
        let Some(part) = intent.part(number) else {
            return recipients;
        };
        let Some(last) = intent.dates.last() else {
            return recipients;
        };

        for date in intent.dates.iter().filter(|date| date.is_in_event_of(number)) {
            let booking = self.stored_booking(date.booking);
            if booking.is_active() && booking.interval.ends() > self.now() {
                for recipient in self.recipients_of_date(&booking) {
                    recipients.entry(recipient).or_insert(booking.id);
                }
            }
        }

        if let Some(days) = intent.undecided_days(part) {
            recipients.entry(None).or_insert(last.booking);
            for listed in series_details::attendees(self.store, series.id) {
                if listed.gets_emails(series, days) {
                    recipients.entry(Some(listed.attendee.number)).or_insert(last.booking);
                }
            }
        }
        recipients
    }

    /// The user of a date, and the attendees who get emails about it.
    pub(super) fn recipients_of_date(&self, booking: &Booking) -> Vec<Option<u16>> {
        let mut invited = query::invited(self.store, booking);
        invited.retain(|attendee| attendee.gets_emails(booking.user));
        let numbers = invited.iter().map(|attendee| Some(attendee.number));
        std::iter::once(None).chain(numbers).collect()
    }

    /// Notes that a series from before format 10 gets its intent. Calendars have all its dates in
    /// the event of the first part, so those of a second part must leave that.
    pub(super) fn note_conversion(&mut self, series: &Series, intent: &Intent, all: &[Booking]) {
        let now = self.now();
        for booking in all.iter().filter(|date| date.is_active() && date.interval.ends() > now) {
            self.note_date_of_series(booking);
        }

        for part in intent.parts.iter().skip(1) {
            self.note_new_part(series.id, part.number);
            for to in self.recipients_of_part(series, intent, part.number) {
                self.note_part_email(series, to, 0, PartNews::Updated, Topic::Changed);
                self.note_part_email(series, to, part.number, PartNews::Updated, Topic::Changed);
            }
        }
    }

    #[inline]
    pub(in crate::apply) fn record_series_notes(&mut self) {
        let notes = &self.series;
        if notes.emails.is_empty()
            && notes.marked_dates.is_empty()
            && notes.dates.is_empty()
            && notes.part_emails.is_empty()
        {
            return;
        }

        for date in std::mem::take(&mut self.series.marked_dates) {
            if let Some(booking) = keys::BOOKING.get(self.store, date) {
                self.record_details_changed(&booking);
            }
        }
        if self.is_enabled(gate::STORES_SERIES_INTENT) {
            self.update_calendars();
        } else {
            self.record_one_email_for_each_series();
        }
        self.series = SeriesNotes::default();
    }

    /// Before format 10, a person gets one email with the whole series.
    fn record_one_email_for_each_series(&mut self) {
        let mut merged = Vec::<DateEmail>::new();
        for email in std::mem::take(&mut self.series.emails) {
            let key = (email.series, email.number);
            match merged.iter_mut().find(|noted| (noted.series, noted.number) == key) {
                Some(noted) if noted.topic != email.topic => noted.topic = Topic::Changed,
                Some(_) => {}
                None => merged.push(email),
            }
        }

        for DateEmail { series, number, space, booking, topic } in merged {
            let event = Added(None);
            let former_user = Added(None);
            let kind = EventKind::SeriesEmailDue {
                since: Since,
                series,
                booking,
                number,
                topic,
                event,
                former_user,
            };
            self.record(space, kind);
        }
    }

    /// An invitation to one date of a series describes every date that lists its recipient, so they
    /// must be told when any of those changes. The caller saves the attendee of this date.
    pub(in crate::apply) fn mark_emailed_in_series(
        &mut self,
        booking: &Booking,
        attendee: &Attendee,
    ) {
        let key = booking.recurring_event().map(|id| (id, attendee.number));
        let Some((id, number)) = key.filter(|key| !self.series.marked.contains(key)) else {
            return;
        };
        self.series.marked.push((id, number));
        let Some(series) = keys::SERIES.get(self.store, id) else {
            return;
        };
        let has_several_events = self.is_enabled(gate::STORES_SERIES_INTENT);
        let is_unmarked =
            |other: &Attendee| !other.emailed && other.person.email == attendee.person.email;

        for date in series.bookings().filter(|date| *date != booking.id) {
            let other = keys::ATTENDEE.get(self.store, (date, number));
            let Some(mut other) = other.filter(is_unmarked) else {
                continue;
            };
            other.emailed = true;
            keys::ATTENDEE.put(self.store, (date, number), &other);
            self.series.marked_dates.insert(date);

            // A member has had their invitations despite the limit.
            if has_several_events && other.user.is_none() && other.is_invited() {
                let date = self.stored_booking(date);
                if date.is_active() && date.interval.ends() > self.now() {
                    self.note_series_email(&date, Some(number), Topic::Booked);
                }
            }
        }

        if let Some(intent) = series.intent.as_deref()
            && let Some(mut listed) = series_details::attendee(self.store, (id, number))
            && is_unmarked(&listed.attendee)
        {
            listed.attendee.emailed = true;
            series_details::put_attendee(self.store, id, &listed);
            if listed.attendee.user.is_none() {
                self.tell_of_undecided_dates(&series, intent, &listed, Topic::Booked);
            }
        }
    }

    /// A person as their series lists them already, or else with the next number.
    pub(in crate::apply) fn listed_in_series(
        &mut self,
        series: SeriesId,
        person: &Person,
    ) -> Listed {
        if self.series.people.as_ref().is_none_or(|(id, _)| *id != series) {
            self.series.people = Some((series, self.everybody_in_series(series)));
        }

        let (_, people) = self.series.people.get_or_insert((series, Vec::new()));
        if let Some(known) = people.iter().find(|known| known.person.is(person)) {
            return known.clone();
        }

        let number = people.last().map_or(0, |last| last.number.wrapping_add(1));
        let new = Listed { number, person: person.clone(), emailed: false };
        people.push(new.clone());
        new
    }

    fn everybody_in_series(&self, id: SeriesId) -> Vec<Listed> {
        let series = keys::SERIES.get(self.store, id);
        let dates = series.iter().flat_map(Series::bookings);
        let mut all =
            Vec::from_iter(dates.flat_map(|date| keys::ATTENDEE.all_of(self.store, date)));
        if self.is_enabled(gate::STORES_SERIES_INTENT) {
            let of_series = series_details::attendees(self.store, id);
            all.extend(of_series.into_iter().map(|listed| listed.attendee));
        }

        all.sort_by_key(|attendee| (attendee.number, !attendee.emailed));
        all.dedup_by_key(|attendee| attendee.number);
        let listed = |Attendee { number, person, emailed, .. }| Listed { number, person, emailed };
        all.into_iter().map(listed).collect()
    }
}
