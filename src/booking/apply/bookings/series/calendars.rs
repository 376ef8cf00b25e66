//! Turns the notes of an entry into emails, each with one calendar event.
//!
//! Outlook reads only the first event of an invitation, so no email can carry a rule together with
//! its exceptions. A part is one recurring event. A date that comes to differ from its part is
//! excluded from that event, and is an ordinary event from then on.

use std::collections::{BTreeMap, BTreeSet};

use super::notes::{DateEmail, PartEmail};
use crate::apply::Applier;
use crate::model::{
    Booking, CalendarEvent, EventKind, Intent, PartNews, Series, SeriesDate, Template, Topic,
};
use crate::store::keys::{self, series_details};
use crate::values::{Added, BookingId, SeriesId, Since, gate};

/// A calendar event of one series. Parts come first, so that a date leaves its recurring event
/// before it arrives as its own.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum EventKey {
    Part(u16),
    Date(BookingId),
}

/// The emails about one series: one for each event and person.
#[derive(Default)]
struct Emails(BTreeMap<(EventKey, Option<u16>), (DateEmail, PartNews)>);

impl Emails {
    /// Adds an email about a date. One that is about several names the first.
    fn add(&mut self, key: EventKey, email: DateEmail) {
        let (noted, _) = self.0.entry((key, email.number)).or_insert((email, PartNews::Dates));
        if noted.topic != email.topic {
            noted.topic = Topic::Changed;
        }
    }

    /// Adds an email, unless the person gets this event anyway.
    fn add_if_missing(&mut self, key: EventKey, email: DateEmail, news: PartNews) {
        let (_, noted) = self.0.entry((key, email.number)).or_insert((email, news));
        if news == PartNews::Stopped && *noted != PartNews::Dates {
            *noted = news;
        }
    }
}

impl Applier<'_> {
    pub(super) fn update_calendars(&mut self) {
        let notes = &self.series;
        let of_emails = notes.emails.iter().map(|email| email.series);
        let of_parts = notes.part_emails.iter().map(|noted| noted.email.series);
        let of_dates = notes.dates.iter().map(|(series, _)| *series);

        for id in BTreeSet::from_iter(of_emails.chain(of_parts).chain(of_dates)) {
            let mut series = self.stored_series(id);
            let mut intent = self.intent_of(&series);
            self.settle_waiting_parts(&series, &mut intent);
            let separated = self.separate_dates(&series, &mut intent);

            for ((key, _), (email, news)) in self.emails_of(&series, &intent, &separated).0 {
                let DateEmail { series, number, space, booking, topic } = email;
                let event = Added(Some(match key {
                    EventKey::Part(part) => CalendarEvent::Part(part, news),
                    EventKey::Date(_) => CalendarEvent::Date,
                }));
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
            self.save_intent(&mut series, intent);
        }
    }

    /// The dates of a part that take place and have not ended.
    fn upcoming_in_part(&self, intent: &Intent, part: u16) -> Vec<(SeriesDate, Booking)> {
        let today = self.now().day().number();
        let is_recent = |date: &&SeriesDate| date.date.days_since_epoch() + 10 >= today;
        let dates = intent.dates.iter().filter(|date| date.part == Some(part)).filter(is_recent);

        let mut all = Vec::from_iter(dates.map(|date| (*date, self.stored_booking(date.booking))));
        all.retain(|(_, booking)| booking.is_active() && booking.interval.ends() > self.now());
        all
    }

    /// Ends the wait of each part whose change staff have decided. If they have approved none of
    /// its dates, it returns to its former template, as its bookings have.
    fn settle_waiting_parts(&mut self, series: &Series, intent: &mut Intent) {
        for position in 0..intent.parts.len() {
            let part = intent.parts[position];
            let Some(former) = part.former else {
                continue;
            };
            let upcoming = self.upcoming_in_part(intent, part.number);
            if upcoming.iter().any(|(_, booking)| booking.is_pending()) {
                continue;
            }

            intent.parts[position].former = None;
            let is_new = |(own, booking): &(SeriesDate, Booking)| {
                // A date that has a room of its own takes only the new time.
                let describes = |template: Template| template.describes(own.date, booking);
                let has_time_of = |template| describes(Template { desk: booking.desk, ..template });
                (describes(part.template) && !describes(former))
                    || (has_time_of(part.template) && !has_time_of(former))
            };
            if upcoming.iter().any(is_new) {
                continue;
            }

            self.tell_part(series, intent, part.number, PartNews::Updated);
            intent.parts[position].template = former;
            intent.version = intent.version.wrapping_add(1);
            for date in intent.dates.iter_mut().filter(|date| date.part == Some(part.number)) {
                let own_day = self.stored_booking(date.booking).local.date;
                if !former.falls_on(date.date) && former.falls_on(own_day) {
                    date.date = own_day;
                }
            }
            self.check_dates_of_part(series.id, intent, part.number);
        }
    }

    /// Gives the dates that differ from their parts events of their own, and returns those.
    fn separate_dates(&mut self, series: &Series, intent: &mut Intent) -> Vec<Booking> {
        let of_emails = self.series.emails.iter().map(|email| (email.series, email.booking));
        let noted = of_emails.chain(self.series.dates.iter().copied());
        let noted = BTreeSet::from_iter(noted.filter(|(id, _)| *id == series.id));

        let mut separated = Vec::new();
        let mut parts = BTreeSet::new();
        for (_, id) in noted {
            if let Some(date) = intent.date_of(id).filter(|date| !date.has_own_event) {
                let booking = self.stored_booking(id);
                parts.extend(date.part);
                if booking.is_active() && !self.follows_part(series.id, intent, date, &booking) {
                    separate(intent, id);
                    separated.push(booking);
                }
            }
        }

        for part in parts {
            separated.extend(self.separate_by_status(series, intent, part));
        }
        separated
    }

    fn follows_part(
        &self,
        series: SeriesId,
        intent: &Intent,
        date: &SeriesDate,
        booking: &Booking,
    ) -> bool {
        let Some(part) = date.part.and_then(|number| intent.part(number)) else {
            return false;
        };
        let has_same_text = || {
            let own = keys::booking_info::get(self.store, booking);
            let text = series_details::text(self.store, series, part.number);
            // An agenda is sent in the body of an email, which spares everybody a second one.
            let ignores_agenda = self.is_enabled(gate::KEEPS_DATES_IN_THEIR_EVENT);
            own.title == text.title && (ignores_agenda || own.description == text.description)
        };
        part.template.describes(date.date, booking) && has_same_text()
    }

    /// Makes a part's event tentative or confirmed, as most of its upcoming dates are. The others
    /// get events of their own, and are returned.
    fn separate_by_status(
        &mut self,
        series: &Series,
        intent: &mut Intent,
        number: u16,
    ) -> Vec<Booking> {
        let Some(position) = intent.parts.iter().position(|part| part.number == number) else {
            return Vec::new();
        };
        let was_tentative = intent.parts[position].is_tentative;
        let upcoming = self.upcoming_in_part(intent, number).into_iter();
        let upcoming = upcoming.filter(|(own, _)| !own.has_own_event).map(|(_, booking)| booking);
        let (same, mut others): (Vec<_>, Vec<_>) =
            upcoming.partition(|booking| booking.is_tentative() == was_tentative);

        if others.len() > same.len() {
            intent.parts[position].is_tentative = !was_tentative;
            self.tell_part(series, intent, number, PartNews::Updated);
            others = same;
        }
        for booking in &others {
            separate(intent, booking.id);
        }
        others
    }

    fn emails_of(&self, series: &Series, intent: &Intent, separated: &[Booking]) -> Emails {
        let mut emails = Emails::default();
        let is_new = |part| self.series.new_parts.contains(&(series.id, part));
        let part_of = |date: &SeriesDate| date.part.unwrap_or(intent.part_on(date.date).number);
        let dates = BTreeMap::from_iter(intent.dates.iter().map(|date| (date.booking, date)));

        // Nobody is told that an event is cancelled which they have never had.
        let mut new_to = BTreeSet::new();
        for &email in self.series.emails.iter().filter(|email| email.series == series.id) {
            let Some(&date) = dates.get(&email.booking) else {
                emails.add(EventKey::Date(email.booking), email);
                continue;
            };
            let is_separated = separated.iter().any(|booking| booking.id == email.booking);
            let is_removal = email.topic == Topic::Cancelled;

            if date.has_own_event && !(is_separated && is_removal) {
                emails.add(EventKey::Date(email.booking), email);
            } else if !(is_removal && is_new(part_of(date))) {
                emails.add(EventKey::Part(part_of(date)), email);
            }
            let is_approval = self.series.approved.contains(&email.booking);
            // After a late check-in, the email about the no-show may still be unsent. It would
            // then have the date's own event, and leave the date in its part too.
            let has_come =
                |booking: &Booking| booking.id == email.booking && booking.checked_in_at.is_some();
            let was_in_part = is_approval || separated.iter().any(has_come);
            if is_separated && email.topic == Topic::Booked && !was_in_part {
                new_to.insert((email.booking, email.number));
            }
        }

        for booking in separated {
            let part = part_of(dates[&booking.id]);
            for number in self.recipients_of_date(booking) {
                let space = booking.space;
                let topic = Topic::Changed;
                let email =
                    DateEmail { series: series.id, number, space, booking: booking.id, topic };
                emails.add_if_missing(EventKey::Date(booking.id), email, PartNews::Dates);
                if !is_new(part) && !new_to.contains(&(booking.id, number)) {
                    emails.add_if_missing(EventKey::Part(part), email, PartNews::Updated);
                }
            }
        }

        for &PartEmail { part, news, email } in &self.series.part_emails {
            if email.series == series.id && !(email.topic == Topic::Cancelled && is_new(part)) {
                emails.add_if_missing(EventKey::Part(part), email, news);
            }
        }
        emails
    }
}

fn separate(intent: &mut Intent, booking: BookingId) {
    for date in intent.dates.iter_mut().filter(|date| date.booking == booking) {
        date.has_own_event = true;
    }
}
