//! The content of an email about a booking or a waitlist entry.
//!
//! It describes the state at the time when it is written, so the order in which emails arrive does
//! not matter.

use std::collections::BTreeSet;

use mesto_booking::model::{
    Approval, Attendance, Attendee, Booking, Cost, DeskKind, EndOfWait, Event, EventKind, Extra,
    Hall, Intent, Interruption, Language, PartNews, Recurrence, SkipReason, StopReason, Topic,
    Unavailable, WaitNews,
};
use mesto_booking::rules::mail::notification::{
    Addressee, Notification, Subject, notification_of_any_age, part_of,
};
use mesto_booking::rules::statements::amounts::BookingCost;
use mesto_booking::values::{
    Amount, Currency, LocalDate, LocalStart, SeriesId, TimeZoneName, WaitId, gate,
};
use mesto_booking::{Actor, Instant, Interval, query};

use super::{
    amount::{self, Scope},
    booking_event::{Date, EventRecipient, stamped},
    booking_rows::rows,
    i18n::Texts,
    plan::{Recipient, StatedOrigin, language_of},
    quoting::{Quoted, UserText, host_name},
    series_email::affected,
};
use crate::shared::ReadView;
use crate::use_cases::bookings::ical;
use crate::use_cases::bookings::series::intent_of;
use crate::use_cases::meetings::{customer_link, invitation_link};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct BookingEmail {
    pub(super) to: String,
    /// The verified address of a meeting's host, or an outside customer's contact.
    pub(super) reply_to: Option<String>,
    pub(super) has_account: bool,
    pub(super) language: Language,
    /// When the event happened.
    pub(super) at: Instant,
    /// The name in the greeting.
    pub(super) name: Option<Quoted>,
    /// The URL of the booking's page, or of an attendee's invitation.
    pub(super) link: Option<String>,
    pub(super) about: About,
}

/// The booking or waitlist entry, as the recipient may know it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct About {
    /// The topic as it is true now.
    pub(super) topic: Topic,
    pub(super) wording: Wording,
    pub(super) approval: Option<Approval>,
    pub(super) cause: Option<ChangeReason>,
    /// Set if its rows describe a whole series.
    pub(super) series: Option<SeriesId>,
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
    /// The recurring event of a series has changed as a whole, or dates have left it.
    SeriesUpdated,
    DateSkipped(LocalDate),
    SeriesStopped,
    SeriesInterrupted,
    DatesReturned,
    HandedOver,
    /// An attendee's meeting takes place for nobody.
    CalledOff,
    /// The rules of its time zone have changed. It has the local start that could not be kept.
    TimeZoneRules(Option<LocalStart>),
}

impl ChangeReason {
    /// Whether its email is about the series, and not about the date that stands for it.
    pub(super) fn names_no_date(self) -> bool {
        matches!(
            self,
            Self::DateSkipped(_)
                | Self::SeriesStopped
                | Self::SeriesInterrupted
                | Self::DatesReturned
                | Self::HandedOver
        )
    }
}

/// Selects among the texts of a topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Wording {
    Own,
    ByAnother,
    ToHost,
    ToGuest,
    /// A guest without a host, who has a link.
    ToCustomer,
    ToAttendee,
    /// A waitlist entry ended because the schedule no longer offers its desk or time.
    Displaced,
    /// A waitlist entry's desk is free, but its user has another booking.
    DeskIsFree,
    /// A waitlist entry's desk is free, but a rule or its price is in the way.
    PassedOver,
    /// A waitlist entry's desk is free for most of its time.
    MostlyFree,
    /// The desks of a waitlist entry are blocked.
    Blocked,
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
    ArrivalInstructions(Quoted),
    /// The booking lets nobody in, because its user is a stranger.
    NotAdmitted,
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
    /// It has its reason if that is not the one of the whole email.
    CancelledDate(Interval, Option<Quoted>),
    /// A date of a series that was left out, or skipped for this reason.
    Gap(LocalDate, Option<SkipReason>),
    /// The rule of a recurring event, and its last day.
    Repeats(Recurrence, LocalDate),
    Stopped(StopReason),
    /// The desk and the time before a move.
    Former(String, Interval),
    /// The local start that new rules of the time zone have taken away.
    BookedFor(LocalStart),
    /// The note that a calendar program's reply reaches nobody.
    ReplyByLink,
    Guest(Quoted),
    GuestNotEmailed,
    Pending,
    Unavailable(Unavailable),
    Organiser(Quoted),
    /// The address that an outside customer can write to.
    Contact(String),
    Desk,
    Hall,
    Time,
    HeldUntil(Instant),
    /// `is_charged` says whether a booking that misses this deadline still has its price.
    CheckInBy {
        at: Instant,
        is_charged: bool,
    },
    CancelBy {
        at: Instant,
        is_charged: bool,
    },
    /// What is owed for the booking, or for some dates of its series.
    Amount {
        cost: BookingCost,
        scope: Scope,
        is_removal: bool,
    },
    /// What is sold with the booking.
    Extras(Vec<(Extra, Option<Cost>)>),
    /// What the booking and its extras cost together.
    Total(Amount, Currency),
    /// The note of time beyond an allowance, for which there is no price yet.
    Unpriced,
    /// The same note where there are no amounts.
    Overage,
    Reason(Quoted),
    /// The Fluent id of a reason that nobody had to type.
    KnownReason(&'static str),
    MembershipEnds(LocalDate),
    /// The rule that keeps a waitlist entry from a free desk.
    Refused(SkipReason),
}

impl EmailDetail {
    /// Whether it may stand once for several bookings that all have it.
    pub(super) fn may_be_common(&self) -> bool {
        matches!(
            self,
            Self::Hall
                | Self::Address(_)
                | Self::ArrivalInstructions(_)
                | Self::NotAdmitted
                | Self::ReplyByLink
                | Self::Contact(_)
                | Self::Reason(_)
                | Self::KnownReason(_)
                | Self::MembershipEnds(_)
        )
    }

    /// The number of dates that its label names.
    pub(super) fn number_of_dates(&self) -> usize {
        match self {
            Self::Amount { scope: Scope::Dates(count) | Scope::DatesToCome(count), .. } => *count,
            _ => 1,
        }
    }
}

impl BookingEmail {
    /// `None` if the event calls for no email in this state. `entries` are those of its action.
    pub(super) fn of(
        view: &ReadView<'_>,
        event: &Event,
        entries: &BTreeSet<u64>,
        origin: &StatedOrigin,
    ) -> Option<Self> {
        let notification = notification_of_any_age(view.store, event, view.now)?;
        let to = Recipient::of(view, &notification);
        let mut language = language_of(view, Some(to.user));
        let mut customer_name = None;

        let (about, link, reply_to) = match notification.subject {
            Subject::Booking(id) => {
                let booking = query::booking(view.store, id)?;
                let attendee = match notification.addressee {
                    Addressee::Attendee(number) => Some(attendee_of(view, &booking, number)?),
                    _ => None,
                };
                let link = match part_of(&event.kind).zip(booking.series) {
                    _ if matches!(notification.addressee, Addressee::FormerUser(_)) => None,
                    _ if notification.addressee == Addressee::Guest => {
                        customer_link::link(view, &origin.public_url, &booking)
                    }
                    Some(((_, news), series)) if news != PartNews::Dates && attendee.is_none() => {
                        Some(format!("{}/series/{series}", origin.public_url.trim_end_matches('/')))
                    }
                    _ => link_to(view, origin, &booking, notification.addressee, attendee.as_ref()),
                };

                // Only an attendee is told the host, and can reply to them.
                let mut host = None;
                let mut reply_to = None;
                let mut footnotes = Vec::new();
                if attendee.is_some() {
                    let hosted = with_host_of_event(view, event, &booking);
                    host = host_name(view, &hosted, to.is_verified);
                    reply_to = verified_address_of_host(view, &hosted);
                    footnotes = attendee_footnotes(
                        Texts::of(language),
                        host.as_ref(),
                        reply_to.as_ref(),
                        link.as_ref(),
                    );
                }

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

                // A request from the public has a language of its own.
                language = date.details.language.unwrap_or(language);
                let guest = date.details.guest.clone();
                let mut about = about_booking(&viewer, event, entries, &notification, date)?;

                if about.wording == Wording::ToCustomer {
                    customer_name = guest.map(|guest| guest.person.name);
                    reply_to = customer_link::contact_for(view, &booking).map(String::from);
                    let contact = reply_to.clone().unwrap_or_else(|| origin.sender.clone());
                    about.rows.push(EmailDetail::Contact(contact));
                }
                (about, link, reply_to)
            }
            Subject::Wait(wait) => (
                about_wait(view, event, wait, notification.topic)?,
                link_about_wait(origin, event),
                None,
            ),
        };

        // A person who registers another's address must not be able to send them text through the
        // name.
        let account = if to.is_verified { query::user(view.store, to.user) } else { None };
        let name = account.and_then(|user| UserText::new(user.display_name?, true).quote(true));

        Some(Self {
            to: to.address.to_string(),
            reply_to,
            has_account: to.has_account,
            language,
            at: event.at,
            name: name.or_else(|| UserText::new(customer_name?, false).quote(false)),
            link,
            about,
        })
    }
}

/// The booking with the user who hosts what the email describes. A recurring event is hosted by the
/// user of its series, while a date that had begun at a handover stays the former user's.
fn with_host_of_event(view: &ReadView<'_>, event: &Event, booking: &Booking) -> Booking {
    let series = part_of(&event.kind).and(booking.series);
    let series = series.and_then(|id| query::series_record(view.store, id));
    Booking { user: series.map_or(booking.user, |series| series.user), ..booking.clone() }
}

/// The attendee of a booking, or else of the later dates of its series. Such a person is no attendee
/// of this booking, and sees none of its texts.
fn attendee_of(view: &ReadView<'_>, booking: &Booking, number: u16) -> Option<Attendee> {
    query::recipient(view.store, booking.id, number).or_else(|| {
        let listed = query::series_attendee(view.store, booking.series?, number)?;
        Some(Attendee { state: Attendance::Removed, ..listed.attendee })
    })
}

/// The link of an email: an attendee's invitation, or the booking's page for its user. Other
/// recipients get none.
fn link_to(
    view: &ReadView<'_>,
    origin: &StatedOrigin,
    booking: &Booking,
    addressee: Addressee,
    attendee: Option<&Attendee>,
) -> Option<String> {
    match attendee {
        Some(attendee) if gate::HAS_ATTENDEE_REPLIES.is_enabled(view.format) => {
            let token = query::invitation_token(view.store, booking, attendee)?;
            Some(invitation_link::link(&origin.public_url, token))
        }
        None if addressee == Addressee::User => {
            Some(format!("{}/bookings/{}", origin.public_url.trim_end_matches('/'), booking.id))
        }
        _ => None,
    }
}

/// The page on which a user gets a desk that has become free: by a move of their other booking, or
/// from the list that has their waitlist entry.
fn link_about_wait(origin: &StatedOrigin, event: &Event) -> Option<String> {
    let list = format!("{}/bookings", origin.public_url.trim_end_matches('/'));
    match event.kind {
        EventKind::WaitEmailDue { news: WaitNews::DeskIsFree { fallback, .. }, .. } => {
            Some(format!("{list}/{fallback}/move"))
        }
        EventKind::WaitEmailDue { news: WaitNews::PassedOver { .. }, .. } => Some(list),
        _ => None,
    }
}

fn verified_address_of_host(view: &ReadView<'_>, booking: &Booking) -> Option<String> {
    let host =
        query::user(view.store, booking.user).filter(|user| user.email_verified_at.is_some())?;
    host.email.map(String::from)
}

/// The last paragraphs of an attendee's calendar event: the host, and the link.
fn attendee_footnotes(
    texts: &Texts,
    host: Option<&String>,
    address: Option<&String>,
    link: Option<&String>,
) -> Vec<String> {
    let mut footnotes = Vec::new();
    if let Some(host) = host {
        // A host whose name is missing or may not be quoted is named by their address already.
        let address = match address {
            Some(address) if address != host => format!(" <{address}>"),
            _ => String::new(),
        };
        footnotes.push(format!("{}: {host}{address}", texts.get("row-organiser")));
    }
    if let Some(link) = link {
        footnotes.push(format!("{}: {link}", texts.get("open-invitation")));
    }

    footnotes
}

fn about_booking(
    viewer: &EventRecipient<'_>,
    event: &Event,
    entries: &BTreeSet<u64>,
    notification: &Notification,
    mut date: Date,
) -> Option<About> {
    let view = viewer.view;
    let mut topic = notification.topic;
    let wording = match notification.addressee {
        Addressee::User if date.details.booking.is_guest() => Wording::ToHost,
        Addressee::User if event.actor != Actor::Member(notification.user) => Wording::ByAnother,
        Addressee::User | Addressee::HostOf(_) | Addressee::FormerUser(_) => Wording::Own,
        Addressee::Guest
            if date.details.booking.has_no_host()
                && gate::KNOWS_CUSTOMERS.is_enabled(view.format) =>
        {
            Wording::ToCustomer
        }
        Addressee::Guest => Wording::ToGuest,
        Addressee::Attendee(_) => Wording::ToAttendee,
    };

    // The other records of a change's action say why it was made, and which dates of a series it
    // reached.
    let is_of_series = matches!(event.kind, EventKind::SeriesEmailDue { .. });
    let entry_events = if is_of_series || topic == Topic::Changed {
        let all = entries.iter().flat_map(|index| query::events_of_entry(view.store, *index));
        all.map(|other| other.kind).collect()
    } else {
        Vec::new()
    };
    let mut cause = change_reason(&entry_events, &date.details.booking, wording);

    let series = date.details.booking.recurring_event();
    let series = series.and_then(|id| query::series_record(view.store, id));
    let dates = if series.is_some() { viewer.dates_beside(&date) } else { Vec::new() };
    let mut series_rows = Vec::new();
    let mut reached = None;

    let mut events = match (&series, part_of(&event.kind)) {
        (Some(series), Some((number, news))) => {
            let intent = series.intent.as_deref()?;
            let part = viewer.part_event(series, number, &date)?;
            if topic != Topic::Booked && !viewer.has_upcoming(series, &date, &dates) {
                topic = Topic::Cancelled;
            }

            // News of the whole part are told by its next date.
            if news != PartNews::Dates {
                cause = series_reason(intent, news, topic);
                date = part.example.unwrap_or(date);
            } else if cause == Some(ChangeReason::TimeZoneRules(None)) {
                date = part.example.unwrap_or(date);
            } else if topic == Topic::Changed
                && !date.is_in_calendar()
                && let Some(next) = part.example
            {
                // One action has cancelled this date and booked or changed others.
                cause = Some(ChangeReason::SeriesUpdated);
                date = next;
            } else {
                reached = Some(affected(&entry_events, &date, &dates));
            }
            if news == PartNews::Stopped && notification.addressee == Addressee::User {
                series_rows.extend(intent.stop_reason().map(EmailDetail::Stopped));
            }

            series_rows.extend(part.repeats);
            series_rows.extend(viewer.series_rows(intent, &date, &dates));

            // The rule and its gaps say nothing to somebody who is invited to single dates.
            let is_regular = date.attendee.as_ref().is_none_or(|attendee| {
                query::series_attendee(view.store, series.id, attendee.number).is_some()
            });
            if !is_regular {
                series_rows
                    .retain(|row| !matches!(row, EmailDetail::Repeats(..) | EmailDetail::Gap(..)));
            }
            vec![stamped(part.event, view)]
        }
        (Some(series), None) if is_of_series => {
            reached = Some(affected(&entry_events, &date, &dates));
            series_rows.extend(viewer.series_rows(&intent_of(view, series), &date, &dates));
            viewer.events(event, topic, &date, &dates)
        }
        _ => viewer.events(event, topic, &date, &dates),
    };

    let amounts = if is_of_series && series.is_some() {
        amount::of_series(viewer, reached.as_deref().unwrap_or_default(), &dates)
    } else {
        amount::of_booking(viewer, &date.details.booking)
    };
    let mut rows = rows(viewer, event, topic, cause, &date, amounts);
    // A leaver's series loses its later dates too, even if only one was booked.
    let is_leaver = rows.iter().any(|row| matches!(row, EmailDetail::MembershipEnds(_)));
    let count = reached.as_ref().map(Vec::len).filter(|count| *count > 1 || !is_leaver);
    rows.extend(count.map(EmailDetail::Affected));
    rows.append(&mut series_rows);
    if matches!(notification.addressee, Addressee::FormerUser(_)) {
        // The series goes on, but no longer for this reader.
        cause = Some(ChangeReason::HandedOver);
        rows = vec![EmailDetail::Desk, EmailDetail::Hall];
        for event in &mut events {
            event.status = ical::EventStatus::Cancelled;
        }
    }
    if wording == Wording::ToAttendee
        && !topic.is_removal()
        && gate::HAS_ATTENDEE_REPLIES.is_enabled(view.format)
    {
        rows.push(EmailDetail::ReplyByLink);
    }

    let booking = &date.details.booking;
    let is_any_held = reached.iter().flatten().chain([booking]).any(Booking::is_active);
    if wording == Wording::ToAttendee && topic == Topic::Cancelled && !is_any_held {
        cause = cause.or(Some(ChangeReason::CalledOff));
    }

    let desk = query::desk(view.store, booking.desk)?;
    let hall = query::hall(view.store, desk.hall)?;
    Some(About {
        topic,
        wording,
        approval: booking.approval.get(),
        cause,
        series: if is_of_series { booking.series } else { None },
        place: place(view, &hall, desk.label.to_string(), desk.kind(), booking.interval)?,
        rows,
        events,
    })
}

/// The news of a part, as far as they are still true.
fn series_reason(intent: &Intent, news: PartNews, topic: Topic) -> Option<ChangeReason> {
    let is_retried = intent.interruption.is_some_and(Interruption::is_retried);
    let mut refused = intent.gaps.iter().filter(|gap| gap.reason.is_some());
    let newest_skipped = refused.rfind(|gap| gap.date <= intent.booked_until);

    match news {
        PartNews::Stopped if is_retried => Some(ChangeReason::SeriesInterrupted),
        PartNews::Stopped if intent.stop_reason().is_some() => Some(ChangeReason::SeriesStopped),
        PartNews::Skipped if newest_skipped.is_some() => {
            newest_skipped.map(|gap| ChangeReason::DateSkipped(gap.date))
        }
        PartNews::Returned(_) if topic == Topic::Changed => Some(ChangeReason::DatesReturned),
        PartNews::Dates => None,
        _ => (topic == Topic::Changed).then_some(ChangeReason::SeriesUpdated),
    }
}

/// The cause of a change, if the records of its log entry show one that has its own text.
fn change_reason(
    entry_events: &[EventKind],
    booking: &Booking,
    wording: Wording,
) -> Option<ChangeReason> {
    if entry_events.contains(&EventKind::Declined { booking: booking.id }) {
        // A declined change leaves the booking as it was approved, while a declined request cancels
        // it.
        let still_stands = booking.is_active() && !booking.is_pending();
        return still_stands.then_some(ChangeReason::NotApproved);
    }

    if let Some(reason) = entry_events.iter().find_map(|kind| new_rules_for(kind, booking)) {
        return Some(reason);
    }

    let is_own = !matches!(wording, Wording::ToAttendee | Wording::ToGuest | Wording::ToCustomer);
    (is_own && entry_events.contains(&EventKind::PlaceChanged { booking: booking.id }))
        .then_some(ChangeReason::Place)
}

/// The reason that a record gives, if it is about new rules of this booking's time zone.
pub(super) fn new_rules_for(kind: &EventKind, booking: &Booking) -> Option<ChangeReason> {
    match *kind {
        EventKind::TimeZoneRulesChanged { booking: id, lost, .. } if id == booking.id => {
            Some(ChangeReason::TimeZoneRules(lost))
        }
        _ => None,
    }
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

/// The subject of a waitlist entry: a desk, a zone or a hall.
fn about_wait(view: &ReadView<'_>, event: &Event, wait: WaitId, topic: Topic) -> Option<About> {
    let joined = query::event_of_wait(view.store, wait)?;
    let EventKind::WaitJoined { interval, wanted, .. } = joined.kind else {
        return None;
    };

    let hall = query::hall(view.store, wanted.hall)?;
    let zone = hall.zones.iter().find(|zone| Some(zone.id) == wanted.zone);
    let news = match event.kind {
        EventKind::WaitEmailDue { news, .. } => Some(news),
        _ => None,
    };
    let (desk, interval) = match news {
        Some(WaitNews::DeskIsFree { desk, .. } | WaitNews::PassedOver { desk, .. }) => {
            (Some(desk), interval)
        }
        Some(WaitNews::MostlyFree { desk, free, .. }) => (Some(desk), free),
        _ => (wanted.desk, interval),
    };
    let desk = desk.and_then(|id| query::desk(view.store, id));
    let name = match (desk, zone) {
        (Some(desk), _) => desk.label.to_string(),
        (None, Some(zone)) => zone.name.to_string(),
        (None, None) => hall.name.to_string(),
    };

    let is_displaced = matches!(event.kind, EventKind::WaitEnded { why: EndOfWait::NoPlace, .. });
    let mut rows = vec![EmailDetail::Desk, EmailDetail::Hall, EmailDetail::Time];
    let wording = match news {
        Some(WaitNews::DeskIsFree { .. }) => Wording::DeskIsFree,
        Some(WaitNews::MostlyFree { .. }) => Wording::MostlyFree,
        Some(WaitNews::PassedOver { reason, amount, .. }) => {
            rows.extend(reason.map(EmailDetail::Refused));
            rows.extend(amount.map(|(amount, currency)| EmailDetail::Amount {
                cost: BookingCost { amount, currency, ..BookingCost::default() },
                scope: Scope::Booking,
                is_removal: false,
            }));
            Wording::PassedOver
        }
        Some(WaitNews::Blocked { block }) => {
            let reason = query::reason_of_block(view.store, hall.space, block);
            rows.extend(reason.map(|text| EmailDetail::Reason(Quoted::trusted(text))));
            Wording::Blocked
        }
        None if is_displaced => Wording::Displaced,
        None => Wording::Own,
    };

    Some(About {
        topic,
        wording,
        approval: None,
        cause: None,
        series: None,
        place: place(view, &hall, name, wanted.kind(), interval)?,
        rows,
        events: Vec::new(),
    })
}
