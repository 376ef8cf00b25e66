//! The content of an email about a booking or a waitlist entry. It describes the state at the time when it is written, so the order in
//! which emails arrive does not matter.

use mesto_booking::{
    Actor, Instant, Interval,
    bookings::review::Unavailable,
    gate,
    ids::WaitId,
    ledger::{EndOfWait, Event, EventKind},
    mail::{Addressee, Notification, Subject, Topic, notification_of_any_age},
    meetings::approval::Approval,
    memberships::balance,
    query,
    settings::Language,
    spaces::{
        calendar::LocalDate,
        layout::{DeskKind, Hall},
    },
    text::TimeZoneName,
};

use super::{
    booking_event::{Date, EventRecipient, is_removal},
    i18n::Texts,
    plan::{Recipient, StatedOrigin, language_of},
    quoting::{Quoted, UserText, host_name, name_of},
};
use crate::{
    ReadView,
    bookings::{ical, recurrence::Pattern},
    meetings::invitation_link,
};

/// The most dates of a series that an email lists as different, and as cancelled.
const LISTED_DATES_MAX: usize = 10;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct BookingEmail {
    /// The `Message-ID` without its angle brackets.
    pub(super) id: String,
    pub(super) to: String,
    /// The verified address of a meeting's host.
    pub(super) reply_to: Option<String>,
    pub(super) has_account: bool,
    pub(super) language: Language,
    /// When the event happened.
    pub(super) at: Instant,
    /// The name in the greeting.
    pub(super) name: Option<Quoted>,
    pub(super) topic: Topic,
    /// The URL of the booking's page, or of an attendee's invitation.
    pub(super) link: Option<String>,
    pub(super) about: About,
}

/// The booking or waitlist entry, as the recipient may know it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct About {
    pub(super) wording: Wording,
    pub(super) approval: Option<Approval>,
    pub(super) cause: Option<ChangeReason>,
    pub(super) place: EmailLocation,
    pub(super) rows: Vec<EmailDetail>,
    /// The parts of its calendar event.
    pub(super) events: Vec<ical::IcalEvent>,
}

/// A cause of a change that has its own text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ChangeReason {
    /// An edit of the desk or of the opening hours.
    Place,
    /// A change that waited was declined or has expired.
    NotApproved,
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
pub(super) struct EmailLocation {
    /// The label of the desk, or the zone or hall of a waitlist entry.
    pub(super) desk: String,
    pub(super) kind: DeskKind,
    pub(super) hall: String,
    pub(super) space: String,
    pub(super) time_zone: TimeZoneName,
    pub(super) interval: Interval,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum EmailDetail {
    Title(Quoted),
    Description(Quoted),
    Address(String),
    /// How many attendees the daily limit has kept from being emailed.
    AttendeesNotEmailed(usize),
    /// The desk and the time that stay reserved.
    ApprovedAs(String, Interval),
    /// How many dates of a series the email is about, from its own on.
    Affected(usize),
    /// How many dates of a series are to come, and the last one.
    Dates(usize, Instant),
    /// A date of a series with a desk or a time of its own.
    OtherDate(String, Interval),
    CancelledDate(Interval),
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
        origin: &StatedOrigin,
        cluster: &str,
    ) -> Option<Self> {
        let notification = notification_of_any_age(view.store, event, view.now)?;
        let to = Recipient::of(view, &notification);
        let mut language = language_of(view, Some(to.user));
        let (about, link, reply_to) = match notification.subject {
            Subject::Booking(id) => {
                let booking = query::booking(view.store, id)?;
                let attendee = match notification.addressee {
                    Addressee::Attendee(number) => Some(query::recipient(view.store, id, number)?),
                    _ => None,
                };
                let link = match &attendee {
                    Some(it) => query::invitation_token(view.store, &booking, it)
                        .filter(|_| gate::HAS_ATTENDEE_REPLIES.is_enabled(view.format))
                        .map(|it| invitation_link::link(&origin.public_url, it)),
                    None => (notification.addressee == Addressee::User).then(|| {
                        format!("{}/bookings/{id}", origin.public_url.trim_end_matches('/'))
                    }),
                };
                let host =
                    attendee.as_ref().and_then(|_| host_name(view, &booking, to.is_verified));
                let account = query::user(view.store, booking.user)
                    .filter(|it| attendee.is_some() && it.email_verified_at.is_some());
                let reply_to = account.and_then(|it| it.email).map(String::from);
                let footnotes = footnotes(
                    Texts::of(language),
                    host.as_ref(),
                    reply_to.as_ref(),
                    attendee.as_ref().and(link.as_ref()),
                );
                let viewer = EventRecipient {
                    view,
                    addressee: notification.addressee,
                    user: notification.user,
                    is_verified: to.is_verified,
                    parties: ical::Parties {
                        organizer: origin.sender.clone(),
                        attendee: to.address.to_string(),
                        host,
                        has_accepted: true,
                    },
                    footnotes,
                };
                let date = viewer.date(&booking, attendee);
                language = date.details.language.unwrap_or(language);
                (about_booking(&viewer, event, &notification, &date)?, link, reply_to)
            }
            Subject::Wait(wait) => (about_wait(view, event, wait)?, None, None),
        };
        // A person who registers another's address must not be able to send them text through the name.
        let account = query::user(view.store, to.user).filter(|_| to.is_verified);
        Some(Self {
            id: format!("{}.{}@{cluster}.mesto", notification.email, to.user),
            to: to.address.to_string(),
            reply_to,
            has_account: to.has_account,
            language,
            at: event.at,
            name: account.and_then(|it| UserText::new(it.display_name?, true).quote(true)),
            topic: notification.topic,
            link,
            about,
        })
    }
}

/// The last paragraphs of an attendee's calendar event.
fn footnotes(
    texts: &Texts,
    host: Option<&String>,
    address: Option<&String>,
    link: Option<&String>,
) -> Vec<String> {
    let address = address.filter(|it| Some(*it) != host).map(|it| format!(" <{it}>"));
    let host = host
        .map(|it| format!("{}: {it}{}", texts.get("row-organiser"), address.unwrap_or_default()));
    let link = link.map(|it| format!("{}: {it}", texts.get("open-invitation")));
    host.into_iter().chain(link).collect()
}

fn about_booking(
    viewer: &EventRecipient<'_>,
    event: &Event,
    notification: &Notification,
    date: &Date,
) -> Option<About> {
    let view = viewer.view;
    let booking = &date.details.booking;
    let topic = notification.topic;
    let wording = match notification.addressee {
        Addressee::User if booking.is_guest() => Wording::ToHost,
        Addressee::User if event.actor != Actor::Member(notification.user) => Wording::ByAnother,
        Addressee::User | Addressee::HostOf(_) => Wording::Own,
        Addressee::Guest => Wording::ToGuest,
        Addressee::Attendee(_) => Wording::ToAttendee,
    };
    // A change's own records say why it was made, and which dates of a series it reached.
    let is_of_series = matches!(event.kind, EventKind::SeriesEmailDue { .. });
    let entry = query::events_of_entry(view.store, event.index)
        .take_while(|_| is_of_series || topic == Topic::Changed);
    let entry = Vec::from_iter(entry.map(|it| it.kind));
    let cause = if entry.contains(&EventKind::Declined { booking: booking.id }) {
        Some(ChangeReason::NotApproved).filter(|_| booking.is_active() && !booking.is_pending())
    } else {
        let is_own = wording != Wording::ToAttendee && wording != Wording::ToGuest;
        (is_own && entry.contains(&EventKind::PlaceChanged { booking: booking.id }))
            .then_some(ChangeReason::Place)
    };
    let dates =
        if booking.recurring_event().is_some() { viewer.dates_beside(date) } else { Vec::new() };
    let mut rows = rows(viewer, event, (topic, wording, cause), date);
    if let Some((series, _)) =
        booking.series.filter(|_| is_of_series).and_then(|id| query::series(view.store, id))
    {
        let rule = Pattern::from(series.rule).dates(series.first.get()?);
        rows.extend(series_rows(view.now, &entry, &dates, &rule));
    }
    let desk = query::desk(view.store, booking.desk)?;
    let hall = query::hall(view.store, desk.hall)?;
    Some(About {
        wording,
        approval: booking.approval.get(),
        cause,
        place: place(view, &hall, desk.label.to_string(), desk.kind(), booking.interval)?,
        rows,
        events: viewer.events(event, topic, date, &dates),
    })
}

fn rows(
    viewer: &EventRecipient<'_>,
    event: &Event,
    (topic, wording, cause): (Topic, Wording, Option<ChangeReason>),
    date: &Date,
) -> Vec<EmailDetail> {
    let view = viewer.view;
    let details = &date.details;
    let booking = &date.details.booking;
    let to_user = viewer.addressee == Addressee::User;
    let to_attendee = wording == Wording::ToAttendee;
    let is_removal = is_removal(topic);
    let is_news = to_user && matches!(topic, Topic::Booked | Topic::Changed);
    let is_uninformed =
        details.guest.as_ref().is_some_and(|it| it.person.email.is_some() && !it.is_informed());
    let not_emailed = details
        .attendees
        .iter()
        .filter(|it| it.is_invited() && it.person.email.is_some() && !it.emailed)
        .count();
    let group = booking
        .group
        .filter(|_| topic == Topic::Booked)
        .and_then(|id| query::group(view.store, id));
    let organiser = group
        .filter(|(it, _)| it.organiser != booking.user)
        .and_then(|(it, _)| query::user(view.store, it.organiser));
    let organiser = match &viewer.parties.host {
        Some(host) => Some(Quoted::trusted(host)),
        None => organiser
            .filter(|_| !to_attendee)
            .and_then(|it| name_of(it, to_user, viewer.is_verified)),
    };
    let is_awaited = booking.is_active()
        && booking.checked_in_at.is_none()
        && booking.hold.is_none()
        && !booking.is_pending();
    // The reason belongs to the cancellation or the decision that is in force, and to no earlier event.
    let is_of_reason = topic == Topic::Cancelled && booking.cancelled_at == Some(event.at)
        || cause == Some(ChangeReason::NotApproved);
    let reason = details.notice.clone().filter(|_| is_of_reason && !to_attendee).and_then(|it| {
        if event.actor == Actor::Member(booking.user) {
            viewer.quote(booking, it)
        } else {
            Some(Quoted::trusted(it))
        }
    });
    let approved =
        details.approved_label.as_ref().zip(booking.approved_as.as_ref()).filter(|_| to_user);
    let address =
        query::space(view.store, booking.space).and_then(|it| it.details.address.into_inner());
    let rows = [
        date.title.clone().map(EmailDetail::Title),
        date.guest_name.clone().map(EmailDetail::Guest),
        (is_news && is_uninformed).then_some(EmailDetail::GuestNotEmailed),
        (is_news && not_emailed > 0).then_some(EmailDetail::AttendeesNotEmailed(not_emailed)),
        (to_attendee && booking.is_pending()).then_some(EmailDetail::Pending),
        booking.unavailable.map(EmailDetail::Unavailable),
        organiser.map(EmailDetail::Organiser),
        Some(EmailDetail::Desk),
        Some(EmailDetail::Hall),
        address.map(|it| EmailDetail::Address(it.into())),
        Some(EmailDetail::Time),
        approved.map(|(label, it)| EmailDetail::ApprovedAs(label.to_string(), it.interval)),
        (booking.hold.filter(|_| topic == Topic::Held)).map(|it| EmailDetail::HeldUntil(it.until)),
        (booking.check_in.filter(|_| is_awaited && !is_removal && !to_attendee))
            .map(|it| EmailDetail::CheckInBy(it.ends())),
        (to_user && !is_removal && balance::has_overage(view.store, booking))
            .then_some(EmailDetail::Overage),
        reason.map(EmailDetail::Reason),
        date.description.clone().filter(|_| !is_removal).map(EmailDetail::Description),
    ];
    rows.into_iter().flatten().collect()
}

/// The dates that an entry has reached, and all that are unusual now, because this email may have taken the place of earlier ones.
fn series_rows(
    now: Instant,
    entry: &[EventKind],
    dates: &[Date],
    rule: &[LocalDate],
) -> Vec<EmailDetail> {
    let affected = dates
        .iter()
        .filter(|it| entry.iter().any(|kind| kind.booking() == Some(it.details.booking.id)));
    let upcoming = || dates.iter().filter(|it| it.event.interval.ends() > now);
    let on = Vec::from_iter(upcoming().filter(|it| it.is_on()));
    let shape = |it: &Date| {
        (it.details.booking.desk, it.details.booking.local.minute, it.event.interval.length_ms())
    };
    let usual = on
        .iter()
        .map(|it| shape(it))
        .max_by_key(|one| on.iter().filter(|it| shape(it) == *one).count());
    let is_off_rule = |it: &Date| !rule.contains(&it.details.booking.local.date);
    let other = on.iter().filter(|it| Some(shape(it)) != usual || is_off_rule(it));
    let other = other
        .map(|it| EmailDetail::OtherDate(it.details.desk_label.to_string(), it.event.interval));
    let last = on.last().map(|it| it.event.interval.starts());
    let is_booked = |date| on.iter().any(|it| it.details.booking.local.date == date);
    let gone = upcoming().filter(|it| {
        !is_booked(it.details.booking.local.date) && Some(it.event.interval.starts()) < last
    });
    let mut rows = vec![EmailDetail::Affected(affected.count())];
    rows.extend(last.map(|it| EmailDetail::Dates(on.len(), it)));
    rows.extend(other.take(LISTED_DATES_MAX));
    rows.extend(
        gone.take(LISTED_DATES_MAX).map(|it| EmailDetail::CancelledDate(it.event.interval)),
    );
    rows
}

fn place(
    view: &ReadView<'_>,
    hall: &Hall,
    desk: String,
    kind: DeskKind,
    interval: Interval,
) -> Option<EmailLocation> {
    let space = query::space(view.store, hall.space)?.details;
    Some(EmailLocation {
        desk,
        kind,
        hall: hall.name.to_string(),
        space: space.name.to_string(),
        time_zone: space.time_zone,
        interval,
    })
}

/// The subject of an ended waitlist entry: a desk, a zone or a hall.
fn about_wait(view: &ReadView<'_>, event: &Event, wait: WaitId) -> Option<About> {
    let joined = query::event_of_wait(view.store, wait)?;
    let EventKind::WaitJoined { interval, wanted, .. } = joined.kind else {
        return None;
    };
    let hall = query::hall(view.store, wanted.hall)?;
    let zone = hall.zones.iter().find(|zone| Some(zone.id) == wanted.zone);
    let desk = wanted.desk.and_then(|id| query::desk(view.store, id));
    let name = desk.map_or_else(
        || zone.map_or(&hall.name, |it| &it.name).to_string(),
        |it| it.label.to_string(),
    );
    let is_displaced = matches!(event.kind, EventKind::WaitEnded { why: EndOfWait::NoPlace, .. });
    Some(About {
        wording: if is_displaced { Wording::Displaced } else { Wording::Own },
        approval: None,
        cause: None,
        place: place(view, &hall, name, wanted.kind(), interval)?,
        rows: vec![EmailDetail::Desk, EmailDetail::Hall, EmailDetail::Time],
        events: Vec::new(),
    })
}
