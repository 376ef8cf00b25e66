//! The details of a booking that one recipient of an email may see, and their calendar event.

use mesto_booking::model::{Approval, Attendance, Attendee, Booking, Event, Meeting, Topic};
use mesto_booking::query::{BookingDetails, DetailsReader};
use mesto_booking::rules::mail::notification::{Addressee, is_removal_unsent};
use mesto_booking::values::UserId;
use mesto_booking::values::ids::index_of;
use mesto_booking::{Actor, query};

use super::quoting::{Quoted, UserText};
use crate::shared::ReadView;
use crate::use_cases::bookings::feeds::event_of;
use crate::use_cases::bookings::ical;
use crate::use_cases::bookings::series::event_without_intent::recurring_event;
use crate::use_cases::mail::plan::cause_of;

/// The recipient of an email about a booking.
pub(super) struct EventRecipient<'a> {
    pub(super) view: &'a ReadView<'a>,
    pub(super) addressee: Addressee,
    /// Their account, or else the host's.
    pub(super) user: UserId,
    pub(super) is_verified: bool,
    pub(super) parties: ical::Parties,
    /// The last paragraphs of an attendee's event: the host, and the link.
    pub(super) footnotes: Vec<String>,
}

/// One date, as its recipient knows it.
pub(super) struct Date {
    pub(super) details: BookingDetails,
    /// The recipient, if they are an attendee.
    pub(super) attendee: Option<Attendee>,
    pub(super) title: Option<Quoted>,
    pub(super) description: Option<Quoted>,
    pub(super) guest_name: Option<Quoted>,
    pub(super) event: ical::IcalEvent,
}

impl Date {
    /// Whether it belongs in the recipient's calendar.
    pub(super) fn is_in_calendar(&self) -> bool {
        self.details.booking.is_active() && self.attendee.as_ref().is_none_or(Attendee::is_invited)
    }
}

impl EventRecipient<'_> {
    /// Quotes a text of a booking's user.
    pub(super) fn quote(&self, booking: &Booking, text: impl Into<String>) -> Option<Quoted> {
        let takes_any_text = match self.addressee {
            Addressee::Attendee(_) => {
                query::may_send_own_text(self.view.store, booking.user, self.is_verified)
            }
            // Staff have written the texts of an outside customer's booking.
            Addressee::Guest => booking.has_no_host(),
            _ => self.is_verified,
        };
        UserText::new(text, has_proven_authors(self.view, booking)).quote(takes_any_text)
    }

    /// A booking with the details and the calendar event that this recipient may see.
    pub(super) fn date(&self, booking: &Booking, attendee: Option<Attendee>) -> Date {
        let details = self.view.details(booking, self.reader(attendee.as_ref()));
        self.with_event(details, attendee)
    }

    /// As [`Self::date`], for a date of a part that is not booked yet.
    pub(super) fn date_of_part(
        &self,
        booking: Booking,
        part: u16,
        attendee: Option<Attendee>,
    ) -> Option<Date> {
        let details =
            query::part_details(self.view.store, booking, part, self.reader(attendee.as_ref()))?;
        Some(self.with_event(details, attendee))
    }

    fn reader(&self, attendee: Option<&Attendee>) -> DetailsReader {
        match attendee {
            Some(attendee) if attendee.state == Attendance::Removed => DetailsReader::Outsider,
            Some(_) => DetailsReader::Invitee { is_verified: self.is_verified },
            None if self.addressee == Addressee::Guest => DetailsReader::Guest,
            None => Actor::Member(self.user).into(),
        }
    }

    fn with_event(&self, details: BookingDetails, attendee: Option<Attendee>) -> Date {
        let booking = &details.booking;
        let title = details.title.clone().and_then(|text| self.quote(booking, text));
        let description = details.description.clone().and_then(|text| self.quote(booking, text));

        // A guest's address may be anybody's, so a guest gets no text that the host chose.
        let guest_name = match &details.guest {
            Some(guest) if self.addressee == Addressee::User => {
                self.quote(booking, guest.person.name.clone())
            }
            _ => None,
        };

        let owned = |text: &Quoted| text.as_str().to_owned();
        let mut event = event_of(self.view, booking, title.iter().chain(&guest_name).map(owned))
            .described(description.iter().map(owned).chain(self.footnotes.clone()));
        let has_accepted = attendee.as_ref().is_none_or(|attendee| attendee.accepted.is_some());
        event.parties = Some(ical::Parties { has_accepted, ..self.parties.clone() });
        if attendee.as_ref().is_some_and(|attendee| !attendee.is_invited()) {
            event.status = ical::EventStatus::Cancelled;
        }

        Date { details, attendee, title, description, guest_name, event }
    }

    /// All dates of a recurring event that the recipient has or had, in order of start.
    pub(super) fn dates_beside(&self, date: &Date) -> Vec<Date> {
        let store = self.view.store;
        let meeting = Meeting::of(&date.details.booking);
        let listed = date
            .attendee
            .as_ref()
            .and_then(|attendee| Some((attendee.number, attendee.person.email.as_ref()?)));

        let mut dates: Vec<Date> = match listed {
            Some((number, address)) => {
                let dates = query::dates_with(store, meeting, number, address).into_iter();
                dates.map(|invited| self.date(&invited.booking, Some(invited.attendee))).collect()
            }
            None => query::dates_of(store, meeting)
                .iter()
                .map(|booking| self.date(booking, None))
                .collect(),
        };

        dates.sort_by_key(|other| other.event.interval);
        dates
    }

    /// The parts of the event in the email about `date`. `dates` are those beside it, for a
    /// recurring event.
    pub(super) fn events(
        &self,
        cause: &Event,
        topic: Topic,
        date: &Date,
        dates: &[Date],
    ) -> Vec<ical::IcalEvent> {
        let booking = &date.details.booking;
        // A calendar program ignores a message whose stamp is not later than that of the last one.
        let current = ical::IcalEvent {
            changed_at: date.event.changed_at.max(cause.at),
            ..date.event.clone()
        };

        let series =
            booking.recurring_event().and_then(|id| query::series_record(self.view.store, id));
        if let Some(series) = &series
            && let Some(intent) = series.intent.as_ref()
        {
            // An email about one date, such as a reminder, has the event that holds this date.
            let own = intent.date_of(booking.id).filter(|own| !own.has_own_event);
            if let Some(own) = own {
                let part = own.part.unwrap_or(intent.part_on(own.date).number);
                let of_part = self.part_event(series, part, date).map(|part| part.event);
                return Vec::from_iter(of_part.map(|event| stamped(event, self.view)));
            }
        } else if let Some(series) = series {
            let on = dates
                .iter()
                .filter(|other| other.is_in_calendar())
                .map(|other| other.event.clone());
            return recurring_event(self.view, &series, on.collect(), current);
        }

        if booking.is_active() || topic.is_removal() {
            return vec![current];
        }
        Vec::from_iter(before_removal(self.view, cause, booking, current))
    }
}

/// A part's event with the time at which it is written, since many dates go into it.
pub(super) fn stamped(event: ical::IcalEvent, view: &ReadView<'_>) -> ical::IcalEvent {
    ical::IcalEvent { changed_at: view.stamped, ..event }
}

/// Whether a booking's texts are by proven authors. The authors are its user, and the accounts that
/// made it and its series.
pub(crate) fn has_proven_authors(view: &ReadView<'_>, booking: &Booking) -> bool {
    let mut events = query::events_of_entry(view.store, index_of(booking.id.number()));
    let made = events.find(|event| event.kind.booking() == Some(booking.id));
    let maker = made.as_ref().and_then(cause_of);
    let maker_of_series = booking.series.and_then(|series| {
        let mut events = query::events_of_entry(view.store, index_of(series.number()));
        events.find_map(|event| cause_of(&event))
    });

    let authors = maker.into_iter().chain(maker_of_series).chain([booking.user]);
    authors
        .filter_map(|id| query::user(view.store, id))
        .all(|author| query::is_proven_author(view.store, &author))
}

/// The event of an invitation to a booking that has ended since. It is sent one version back if the
/// cancellation is still to come, which then finds an event to remove; otherwise it is left out.
fn before_removal(
    view: &ReadView<'_>,
    event: &Event,
    booking: &Booking,
    current: ical::IcalEvent,
) -> Option<ical::IcalEvent> {
    if !is_removal_unsent(view.store, booking, view.now) {
        return None;
    }

    let is_request = booking.approval.is_some_and(|approval| approval != Approval::Approved);
    Some(ical::IcalEvent {
        status: if is_request {
            ical::EventStatus::Tentative
        } else {
            ical::EventStatus::Confirmed
        },
        sequence: current.sequence - 1,
        changed_at: event.at,
        ..current
    })
}
