//! Keeps the dates of a recurring event together: a person has one number on all of them, and gets one email for an entry.

use std::collections::BTreeSet;

use crate::{
    apply::Applier,
    bookings::booking::Booking,
    format::Since,
    ids::{BookingId, SeriesId, SpaceId},
    keys,
    ledger::EventKind,
    mail::Topic,
    meetings::attendee::{Attendee, Person},
};

/// The notes of one entry about recurring events.
#[derive(Clone, Default)]
pub(in crate::apply) struct SeriesNotes {
    emails: Vec<DueEmail>,
    /// Everybody whom any date of one series lists, in order of number. It is read when the first person is added.
    people: Option<(SeriesId, Vec<Listed>)>,
    /// The attendees who have been marked as emailed on all their dates.
    marked: Vec<(SeriesId, u16)>,
    /// The dates that this has changed. Each gets one record, however many attendees were marked.
    marked_dates: BTreeSet<BookingId>,
}

#[derive(Clone)]
struct DueEmail {
    series: SeriesId,
    number: Option<u16>,
    space: SpaceId,
    booking: BookingId,
    topic: Topic,
}

#[derive(Clone)]
pub(super) struct Listed {
    pub(super) number: u16,
    person: Person,
    /// Whether an invitation to some date was sent.
    pub(super) emailed: bool,
}

impl Applier<'_> {
    /// The records of a recurring event's dates cause no email to its user, so call this with each that would.
    #[inline]
    pub(in crate::apply) fn email_user_of_series(&mut self, booking: &Booking, topic: Topic) {
        if booking.recurring_event().is_some() {
            self.note_series_email(booking, None, topic);
        }
    }

    pub(super) fn note_series_email(
        &mut self,
        booking: &Booking,
        number: Option<u16>,
        topic: Topic,
    ) {
        let Some(series) = booking.recurring_event() else {
            return;
        };
        let emails = &mut self.series.emails;
        match emails.iter_mut().find(|it| (it.series, it.number) == (series, number)) {
            Some(noted) if noted.topic != topic => noted.topic = Topic::Changed,
            Some(_) => {}
            None => emails.push(DueEmail {
                series,
                number,
                space: booking.space,
                booking: booking.id,
                topic,
            }),
        }
    }

    #[inline]
    pub(in crate::apply) fn record_series_notes(&mut self) {
        if self.series.emails.is_empty() && self.series.marked_dates.is_empty() {
            return;
        }
        let notes = std::mem::take(&mut self.series);
        for date in notes.marked_dates {
            if let Some(booking) = keys::BOOKING.get(self.store, date) {
                self.record_details_changed(&booking);
            }
        }
        for DueEmail { series, number, space, booking, topic } in notes.emails {
            self.record(
                space,
                EventKind::SeriesEmailDue { since: Since, series, booking, number, topic },
            );
        }
    }

    /// An invitation to one date of a series describes every date that lists its recipient, so they must be told when any of those
    /// changes. The caller saves the attendee of this date.
    pub(super) fn mark_emailed_in_series(&mut self, booking: &Booking, attendee: &Attendee) {
        let key = booking.recurring_event().map(|id| (id, attendee.number));
        let Some((series, number)) = key.filter(|it| !self.series.marked.contains(it)) else {
            return;
        };
        self.series.marked.push((series, number));
        let stored = keys::SERIES.get(self.store, series);
        let dates = stored.into_iter().flat_map(|it| it.bookings());
        for date in dates.filter(|it| *it != booking.id) {
            if let Some(mut other) = keys::ATTENDEE.get(self.store, (date, number))
                && !other.emailed
                && other.person.email == attendee.person.email
            {
                other.emailed = true;
                keys::ATTENDEE.put(self.store, (date, number), &other);
                self.series.marked_dates.insert(date);
            }
        }
    }

    /// A person as another date lists them, or else with the next number.
    pub(super) fn listed_in_series(&mut self, series: SeriesId, person: &Person) -> Listed {
        if self.series.people.as_ref().is_none_or(|(id, _)| *id != series) {
            let dates =
                keys::SERIES.get(self.store, series).into_iter().flat_map(|it| it.bookings());
            let mut all: Vec<Attendee> =
                dates.flat_map(|id| keys::ATTENDEE.all_of(self.store, id)).collect();
            all.sort_by_key(|it| (it.number, !it.emailed));
            all.dedup_by_key(|it| it.number);
            let listed =
                |it: Attendee| Listed { number: it.number, person: it.person, emailed: it.emailed };
            self.series.people = Some((series, all.into_iter().map(listed).collect()));
        }
        let (_, people) = self.series.people.get_or_insert((series, Vec::new()));
        if let Some(known) = people.iter().find(|it| it.person.is(person)) {
            return known.clone();
        }
        let number = people.last().map_or(0, |it| it.number.wrapping_add(1));
        let new = Listed { number, person: person.clone(), emailed: false };
        people.push(new.clone());
        new
    }
}
