//! The content of an email about a booking or a waitlist entry. It describes the state at the time when it is written, so the order in
//! which emails arrive does not matter.

use mesto_booking::{
    Actor, Instant, Interval,
    accounts::account::User,
    bookings::{booking::Booking, review::Unavailable},
    ids::{WaitId, index_of},
    ledger::{EndOfWait, Event, EventKind},
    mail::{Addressee, Notification, Subject, Topic, notification_of_any_age},
    meetings::approval::Approval,
    memberships::balance,
    query::{self, BookingDetails, Reader},
    settings::Language,
    spaces::layout::{DeskKind, Hall},
    text::TimeZoneName,
};

use super::{
    backlog::cause_of,
    plan::{Origin, Recipient, language_of},
    quoting::{Quoted, UserText, is_proven},
};
use crate::{
    ReadView,
    bookings::{feeds::event_of, ical},
};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct BookingEmail {
    /// The `Message-ID` without its angle brackets.
    pub(super) id: String,
    pub(super) to: String,
    /// The sender's address, which is the organizer of the event.
    pub(super) from: String,
    pub(super) language: Language,
    /// When the event happened.
    pub(super) at: Instant,
    /// The name in the greeting.
    pub(super) name: Option<Quoted>,
    pub(super) topic: Topic,
    /// The URL of the booking's page.
    pub(super) link: Option<String>,
    pub(super) about: About,
}

/// The booking or waitlist entry, as the recipient may know it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct About {
    pub(super) wording: Wording,
    pub(super) approval: Option<Approval>,
    /// Whether it tells of an edit of the desk or of the opening hours.
    pub(super) is_about_place: bool,
    pub(super) place: Place,
    pub(super) rows: Vec<Row>,
    pub(super) event: Option<ical::Event>,
}

/// Selects among the texts of a topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Wording {
    Own,
    ByAnother,
    ToHost,
    ToGuest,
    ToAttendee,
    /// A waitlist entry ended because the schedule no longer offers its desk or time.
    Displaced,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Place {
    /// The label of the desk, or the zone or hall of a waitlist entry.
    pub(super) desk: String,
    pub(super) kind: DeskKind,
    pub(super) hall: String,
    pub(super) space: String,
    pub(super) time_zone: TimeZoneName,
    pub(super) interval: Interval,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Row {
    Title(Quoted),
    Guest(Quoted),
    GuestNotEmailed,
    Pending,
    Unavailable(Unavailable),
    Organiser(Quoted),
    Desk,
    Hall,
    Time,
    HeldUntil(Instant),
    CheckInBy(Instant),
    Overage,
    Reason(Quoted),
}

impl BookingEmail {
    /// `None` if the event calls for no email in this state.
    pub(super) fn of(
        view: &ReadView<'_>,
        event: &Event,
        origin: &Origin,
        cluster: &str,
    ) -> Option<Self> {
        let notification = notification_of_any_age(view.store, event, view.now)?;
        let to = Recipient::of(view, &notification);
        let (about, link) = match notification.subject {
            Subject::Booking(id) => {
                let booking = query::booking(view.store, id)?;
                let link = format!("{}/bookings/{id}", origin.public_url.trim_end_matches('/'));
                let about = about_booking(view, event, &notification, &booking, to.is_verified)?;
                (
                    about,
                    Some(link).filter(|_| notification.addressee == Addressee::User),
                )
            }
            Subject::Wait(wait) => (about_wait(view, event, wait)?, None),
        };
        // A person who registers another's address must not be able to send them text through the name.
        let account = query::user(view.store, to.user).filter(|_| to.is_verified);
        Some(Self {
            id: format!("{}.{}@{cluster}.mesto", notification.email, to.user),
            to: to.address.to_string(),
            from: origin.sender.clone(),
            language: language_of(view, Some(to.user)),
            at: event.at,
            name: account.and_then(|it| UserText::new(it.display_name?, true).quote(true)),
            topic: notification.topic,
            link,
            about,
        })
    }
}

fn about_booking(
    view: &ReadView<'_>,
    event: &Event,
    notification: &Notification,
    booking: &Booking,
    to_verified: bool,
) -> Option<About> {
    let Notification {
        topic,
        addressee,
        user,
        ..
    } = *notification;
    let own = Actor::Member(user);
    let (wording, reader) = match addressee {
        Addressee::User if booking.is_guest() => (Wording::ToHost, own.into()),
        Addressee::User if event.actor != own => (Wording::ByAnother, own.into()),
        Addressee::User => (Wording::Own, own.into()),
        Addressee::Guest => (Wording::ToGuest, Reader::Guest),
        Addressee::Attendee(_) if to_verified => (Wording::ToAttendee, own.into()),
        Addressee::Attendee(_) => (Wording::ToAttendee, Reader::Outsider),
    };
    let BookingDetails {
        title,
        guest,
        notice,
        ..
    } = view.details(booking, reader);
    let quote =
        |text: String| UserText::new(text, has_proven_authors(view, booking)).quote(to_verified);
    let (to_user, is_removal) = (addressee == Addressee::User, is_removal(topic));
    // A guest's address may be anybody's, so a guest gets no text that the host chose.
    let guest = guest.filter(|_| to_user);
    let title = title.and_then(|it| quote(it.into()));
    let guest_name = guest
        .as_ref()
        .and_then(|it| quote(it.person.name.to_string()));
    let texts = Vec::from_iter(
        title
            .iter()
            .chain(&guest_name)
            .map(|it| it.as_str().to_owned()),
    );
    let mut current = event_of(view, booking, texts);
    let is_uninformed = guest.is_some_and(|it| it.person.email.is_some() && !it.is_informed());
    let organiser = match wording {
        Wording::ToAttendee => Some(booking.user),
        _ if topic == Topic::Booked => (booking.group.and_then(|id| query::group(view.store, id)))
            .map(|(group, _)| group.organiser)
            .filter(|it| *it != booking.user),
        _ => None,
    };
    let organiser =
        organiser.and_then(|it| name_of(query::user(view.store, it)?, to_user, to_verified));
    let is_awaited = booking.is_active()
        && booking.checked_in_at.is_none()
        && booking.hold.is_none()
        && !booking.is_pending();
    // The reason belongs to the cancellation that is in force, and to no earlier event.
    let is_of_reason = topic == Topic::Cancelled
        && booking.cancelled_at == Some(event.at)
        && wording != Wording::ToAttendee;
    let reason = notice.filter(|_| is_of_reason).and_then(|it| {
        if event.actor == Actor::Member(booking.user) {
            quote(it.into())
        } else {
            Some(Quoted::trusted(it))
        }
    });
    let is_attending = wording != Wording::ToAttendee || !is_removal;
    let rows = [
        title.map(Row::Title),
        guest_name.map(Row::Guest),
        (is_uninformed && matches!(topic, Topic::Booked | Topic::Changed))
            .then_some(Row::GuestNotEmailed),
        (wording == Wording::ToAttendee && booking.is_pending()).then_some(Row::Pending),
        booking.unavailable.0.map(Row::Unavailable),
        organiser.map(Row::Organiser),
        Some(Row::Desk),
        Some(Row::Hall),
        Some(Row::Time),
        (booking.hold.filter(|_| topic == Topic::Held)).map(|it| Row::HeldUntil(it.until)),
        (booking
            .check_in
            .filter(|_| is_awaited && !is_removal && wording != Wording::ToAttendee))
        .map(|it| Row::CheckInBy(it.ends())),
        (to_user && !is_removal && balance::has_overage(view.store, booking))
            .then_some(Row::Overage),
        reason.map(Row::Reason),
    ];
    if !is_attending {
        current.status = ical::Status::Cancelled;
    }
    let desk = query::desk(view.store, booking.desk)?;
    let hall = query::hall(view.store, desk.hall)?;
    Some(About {
        wording,
        approval: booking.approval.0,
        is_about_place: matches!(event.kind, EventKind::PlaceChanged { .. }),
        place: place(
            view,
            &hall,
            desk.label.to_string(),
            desk.kind(),
            booking.interval,
        )?,
        rows: rows.into_iter().flatten().collect(),
        event: if booking.is_active() || is_removal {
            Some(current)
        } else {
            before_removal(view, event, booking, current)
        },
    })
}

/// Whether a booking's texts are by proven authors. Those are its user, and whoever made it for them.
pub(super) fn has_proven_authors(view: &ReadView<'_>, booking: &Booking) -> bool {
    let mut events = query::events_of_entry(view.store, index_of(booking.id.number()));
    let made = events.find(|it| it.kind.booking() == Some(booking.id));
    let maker = made.as_ref().and_then(cause_of);
    let authors = maker.into_iter().chain([booking.user]);
    authors
        .filter_map(|it| query::user(view.store, it))
        .all(|it| is_proven(&it))
}

/// An organiser's name, or else their address. An attendee who may be a stranger learns only a verified address.
fn name_of(organiser: User, is_colleague: bool, to_verified: bool) -> Option<Quoted> {
    let (is_proven, is_known) = (is_proven(&organiser), is_colleague || to_verified);
    let address = organiser.email?;
    let name = organiser.display_name.filter(|_| is_known);
    let name = name.and_then(|it| UserText::new(it, is_proven).quote(to_verified));
    name.or((is_known || is_proven).then(|| Quoted::trusted(address)))
}

fn place(
    view: &ReadView<'_>,
    hall: &Hall,
    desk: String,
    kind: DeskKind,
    interval: Interval,
) -> Option<Place> {
    let space = query::space(view.store, hall.space)?.details;
    Some(Place {
        desk,
        kind,
        hall: hall.name.to_string(),
        space: space.name.to_string(),
        time_zone: space.time_zone,
        interval,
    })
}

fn is_removal(topic: Topic) -> bool {
    matches!(topic, Topic::Cancelled | Topic::NoShow | Topic::HoldExpired)
}

/// The event of an invitation to a booking that has ended since. It is sent one version back if the cancellation is still to come,
/// which then finds an event to remove; otherwise it is left out.
fn before_removal(
    view: &ReadView<'_>,
    event: &Event,
    booking: &Booking,
    current: ical::Event,
) -> Option<ical::Event> {
    let removal = query::events_of_entry(view.store, booking.index)
        .filter(|it| it.kind.booking() == Some(booking.id))
        .filter_map(|it| notification_of_any_age(view.store, &it, view.now))
        .find(|it| is_removal(it.topic) && !matches!(it.addressee, Addressee::Attendee(_)))?;
    let is_unsent = removal.email.number() >= query::mail_outbox(view.store).cursor
        || query::failed_email(view.store, removal.email).is_some_and(|it| it.retry_at.is_some());
    let is_request = booking
        .approval
        .0
        .is_some_and(|it| it != Approval::Approved);
    is_unsent.then(|| ical::Event {
        status: if is_request {
            ical::Status::Tentative
        } else {
            ical::Status::Confirmed
        },
        sequence: current.sequence - 1,
        changed_at: event.at,
        ..current
    })
}

/// The subject of an ended waitlist entry: a desk, a zone or a hall.
fn about_wait(view: &ReadView<'_>, event: &Event, wait: WaitId) -> Option<About> {
    let joined = query::event_of_wait(view.store, wait)?;
    let EventKind::WaitJoined {
        interval, wanted, ..
    } = joined.kind
    else {
        return None;
    };
    let hall = query::hall(view.store, wanted.hall)?;
    let zone = hall.zones.iter().find(|zone| Some(zone.id) == wanted.zone);
    let desk = wanted.desk.and_then(|id| query::desk(view.store, id));
    let name = desk.map_or_else(
        || zone.map_or(&hall.name, |it| &it.name).to_string(),
        |it| it.label.to_string(),
    );
    let is_displaced = matches!(
        event.kind,
        EventKind::WaitEnded {
            why: EndOfWait::NoPlace,
            ..
        }
    );
    Some(About {
        wording: if is_displaced {
            Wording::Displaced
        } else {
            Wording::Own
        },
        approval: None,
        is_about_place: false,
        place: place(view, &hall, name, wanted.kind(), interval)?,
        rows: vec![Row::Desk, Row::Hall, Row::Time],
        event: None,
    })
}
