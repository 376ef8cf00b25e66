//! The details of a booking that one recipient of an email may see, and the calendar event that
//! they get for it.

use mesto_booking::{
    Actor,
    bookings::booking::Booking,
    ids::{UserId, index_of},
    ledger::Event,
    mail::{Addressee, Topic, notification_of_any_age},
    meetings::{
        approval::Approval,
        attendee::{Attendance, Attendee},
        invitation::Meeting,
    },
    query::{self, BookingDetails, DetailsReader},
};

use super::{
    backlog::cause_of,
    quoting::{Quoted, UserText, is_proven},
};
use crate::{
    ReadView,
    bookings::{feeds::event_of, ical, series_event::recurring_event},
};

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
            _ => self.is_verified,
        };
        UserText::new(text, has_proven_authors(self.view, booking)).quote(takes_any_text)
    }

    /// A booking with the details and the calendar event that this recipient may see.
    pub(super) fn date(&self, booking: &Booking, attendee: Option<Attendee>) -> Date {
        let reader = match &attendee {
            Some(attendee) if attendee.state == Attendance::Removed => DetailsReader::Outsider,
            Some(_) => DetailsReader::Invitee { is_verified: self.is_verified },
            None if self.addressee == Addressee::Guest => DetailsReader::Guest,
            None => Actor::Member(self.user).into(),
        };
        let details = self.view.details(booking, reader);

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

        if let Some((series, _)) =
            booking.recurring_event().and_then(|id| query::series(self.view.store, id))
        {
            let on = dates
                .iter()
                .filter(|other| other.is_in_calendar())
                .map(|other| other.event.clone());
            return recurring_event(self.view, &series, on.collect(), current);
        }

        if booking.is_active() || is_removal(topic) {
            return vec![current];
        }
        Vec::from_iter(before_removal(self.view, cause, booking, current))
    }
}

/// Whether a booking's texts are by proven authors. The authors are its user, and the account that
/// made it.
pub(crate) fn has_proven_authors(view: &ReadView<'_>, booking: &Booking) -> bool {
    let mut events = query::events_of_entry(view.store, index_of(booking.id.number()));
    let made = events.find(|event| event.kind.booking() == Some(booking.id));
    let maker = made.as_ref().and_then(cause_of);
    let authors = maker.into_iter().chain([booking.user]);
    authors.filter_map(|id| query::user(view.store, id)).all(|author| is_proven(&author))
}

/// Whether an email on this topic tells that the booking is gone.
pub(super) fn is_removal(topic: Topic) -> bool {
    matches!(topic, Topic::Cancelled | Topic::NoShow | Topic::HoldExpired)
}

/// The event of an invitation to a booking that has ended since. It is sent one version back if the
/// cancellation is still to come, which then finds an event to remove; otherwise it is left out.
fn before_removal(
    view: &ReadView<'_>,
    event: &Event,
    booking: &Booking,
    current: ical::IcalEvent,
) -> Option<ical::IcalEvent> {
    let removal = query::events_of_entry(view.store, booking.index)
        .filter(|other| other.kind.booking() == Some(booking.id))
        .filter_map(|other| notification_of_any_age(view.store, &other, view.now))
        .find(|notification| {
            is_removal(notification.topic)
                && !matches!(notification.addressee, Addressee::Attendee(_))
        })?;

    let is_unsent = removal.email.number() >= query::mail_outbox(view.store).cursor
        || query::failed_email(view.store, removal.email)
            .is_some_and(|failed| failed.retry_at.is_some());
    let is_request = booking.approval.is_some_and(|approval| approval != Approval::Approved);
    if !is_unsent {
        return None;
    }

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
