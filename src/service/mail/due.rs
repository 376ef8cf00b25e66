//! Reads the booking emails and invitations that are due, new ones from the ledger and retries from the outbox, with their content.

use std::iter;

use mesto_booking::{
    Actor, Instant, Interval,
    accounts::account::User,
    bookings::booking::Booking,
    ids::{BookingId, EmailId, SpaceId, UserId, WaitId},
    ledger::{EndOfWait, Event, EventKind},
    mail::{
        FailedEmail, MAX_AGE_MS, Notification, Subject, Topic, invitee, notification_of_any_age,
    },
    meetings::{approval::Approval, attendee::Attendee},
    memberships::balance,
    query,
    settings::Language,
    spaces::layout::DeskKind,
    text,
};

use super::{BookingEmail, Email, TokenEmail, link_email::LinkEmail};
use crate::{
    Context, Failure, ReadView, Service,
    accounts::sessions::Secret,
    bookings::{
        feeds::{attendees_event_of, event_of, untitled_event_of},
        ical,
    },
};

/// How many ledger records are read at a time to go through one log entry. Most have one or two.
const ENTRY_PAGE: usize = 8;

/// The origin that emails state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin {
    /// The sender's address.
    pub sender: String,
    /// The base of links.
    pub public_url: String,
}

/// The next emails after the cursor.
#[derive(Debug)]
pub(super) struct Batch {
    /// The current cursor.
    pub(super) from: u64,
    /// The cursor after the emails are sent.
    pub(super) to: u64,
    /// Whether the ledger has records after `to`.
    pub(super) more: bool,
    /// In the order of the ledger.
    pub(super) new: Vec<DueEmail>,
    /// How many emails were left out for their age.
    pub(super) too_old: usize,
}

/// An email that a ledger record calls for.
#[derive(Debug, Clone)]
pub(super) struct DueEmail {
    pub(super) id: EmailId,
    pub(super) user: UserId,
    is_verified: bool,
    pub(super) to: String,
    /// When its event happened.
    pub(super) at: Instant,
    pub(super) content: Content,
}

#[derive(Debug, Clone)]
pub(super) enum Content {
    Booking(Box<BookingEmail>),
    /// Its token is issued when it is sent, because the ledger holds no secret.
    Invitation(text::Email, Language),
    Link(Box<LinkEmail>),
}

#[derive(Debug)]
pub(super) struct Recipient {
    pub(super) address: String,
    is_verified: bool,
}

/// A failed email whose retry is due.
#[derive(Debug)]
pub(super) struct Retry {
    pub(super) id: EmailId,
    /// `None` if the email is no longer needed.
    pub(super) recipient: Option<Recipient>,
}

impl DueEmail {
    pub(super) fn recipient(&self) -> Recipient {
        Recipient {
            address: self.to.clone(),
            is_verified: self.is_verified,
        }
    }

    pub(super) async fn render(self, service: &Service, origin: &Origin) -> Result<Email, Failure> {
        let (to, language) = match &self.content {
            Content::Booking(content) => return Ok(content.render(&service.brand())),
            Content::Invitation(to, language) => (to.clone(), *language),
            Content::Link(it) => (it.to.clone(), it.language),
        };
        let mut content = TokenEmail {
            to,
            language,
            message_id: format!("{}-{}", self.id, service.cluster_name()),
            at_ms: self.at.as_ms(),
            name: None,
            purpose: super::EmailKind::Invitation,
            token: Secret::new(String::new()),
            brand: service.brand(),
        };
        if let Content::Link(it) = &self.content {
            return Ok(it.render(&content, &origin.public_url));
        }
        let invitee = || service.read_local(|view| query::user(view.store, self.user));
        content.name = invitee()?.value.and_then(|user| user.display_name);
        let has_passwords = service.read_local(|view| query::allows_passwords(view.store));
        if !has_passwords?.value {
            return Ok(content.render_sso_invitation(&origin.public_url));
        }
        let context = Context::new("mailer");
        let token = service.invitation_token(Actor::System, &context, self.user);
        content.token = token.await?;
        // A mistyped address may have been corrected just before the token was stored.
        if let Some(present) = invitee()?.value.and_then(|user| user.email) {
            content.to = present;
        }
        Ok(content.render(&origin.public_url))
    }
}

impl Service {
    /// At most `emails` new emails. Reads at most `records` records after the cursor, or after `looked`, up to which an earlier
    /// batch found nothing to send.
    pub(super) fn mail_batch(
        &self,
        origin: &Origin,
        looked: u64,
        (records, emails): (usize, usize),
        of_any_age: bool,
    ) -> Result<Batch, Failure> {
        let cluster = self.cluster_name();
        let look = |view: &ReadView<'_>| {
            let from = query::mail_outbox(view.store).cursor;
            let to = from.max(looked);
            let found = query::ledger(view.store, EmailId::from_number(to).origin(), records);
            let mut batch = Batch {
                from,
                to,
                more: found.len() == records,
                new: Vec::new(),
                too_old: 0,
            };
            for event in found.into_iter().map(|record| record.event) {
                if let Some(notification) = notification_of_any_age(view.store, &event, view.now) {
                    if !of_any_age && event.at.plus_ms(MAX_AGE_MS) < view.now {
                        batch.too_old += 1;
                    } else if batch.new.len() < emails {
                        batch
                            .new
                            .extend(due_email(view, &event, notification, origin, &cluster));
                    } else {
                        batch.more = true;
                        break;
                    }
                } else if let Some(email) = about_account(view, &event) {
                    if batch.new.len() == emails {
                        batch.more = true;
                        break;
                    }
                    batch.new.push(email);
                }
                batch.to = EmailId::assigned(event.index, event.ordinal).number() + 1;
            }
            batch
        };
        Ok(self.read_local(look)?.value)
    }

    /// The `wanted` ones of the failed emails whose retry is due, oldest first.
    pub(super) fn due_retries(
        &self,
        wanted: impl Fn(&FailedEmail) -> bool,
    ) -> Result<Vec<Retry>, Failure> {
        let (mut found, mut after) = (Vec::new(), None);
        // One read for each page, so that a long list does not keep `apply` waiting.
        loop {
            let look = |view: &ReadView<'_>| {
                if query::mail_outbox(view.store).waiting == 0 {
                    return None;
                }
                let page = query::failed_emails(view.store, after, query::MAX_PAGE_ITEMS);
                let due = page
                    .items
                    .iter()
                    .filter(|it| is_due(view, it) && wanted(it));
                found.extend(due.map(|failed| Retry {
                    id: failed.email,
                    recipient: recipient(view, failed.email),
                }));
                page.next
            };
            after = self.read_local(look)?.value;
            if after.is_none() {
                return Ok(found);
            }
        }
    }

    /// A failed email if its retry is due, with its content if it is still needed.
    pub(super) fn retried_email(
        &self,
        origin: &Origin,
        id: EmailId,
    ) -> Result<Option<(FailedEmail, Option<DueEmail>)>, Failure> {
        let cluster = self.cluster_name();
        let look = |view: &ReadView<'_>| {
            let failed = query::failed_email(view.store, id).filter(|it| is_due(view, it))?;
            let email =
                query::event_of_email(view.store, id).and_then(
                    |event| match notification_of_any_age(view.store, &event, view.now) {
                        Some(notification) => {
                            due_email(view, &event, notification, origin, &cluster)
                        }
                        None => about_account(view, &event),
                    },
                );
            Some((failed, email))
        };
        Ok(self.read_local(look)?.value)
    }

    /// How long an email must wait for the rate limit of an unverified address, which may be a stranger's.
    pub(super) fn unverified_wait_ms(&self, to: &Recipient) -> Option<u64> {
        let wait_s = self.emails_unverified.check(&to.address, self.now_ms());
        wait_s.err().filter(|_| !to.is_verified).map(|s| s * 1_000)
    }

    /// Counts a sent email towards that limit.
    pub(super) fn count_unverified(&self, to: &Recipient) {
        if !to.is_verified {
            self.emails_unverified.failed(&to.address, self.now_ms());
        }
    }
}

fn is_due(view: &ReadView<'_>, failed: &FailedEmail) -> bool {
    failed.retry_at.is_some_and(|at| at <= view.now)
}

fn recipient(view: &ReadView<'_>, id: EmailId) -> Option<Recipient> {
    let event = query::event_of_email(view.store, id)?;
    match notification_of_any_age(view.store, &event, view.now) {
        Some(notification) => recipient_of(view, &event, notification.user),
        None => about_account(view, &event).map(|email| email.recipient()),
    }
}

/// The invitation, or the email about a membership, that an event calls for.
fn about_account(view: &ReadView<'_>, event: &Event) -> Option<DueEmail> {
    if let Some(email) = LinkEmail::of(view, event) {
        return Some(DueEmail {
            id: EmailId::assigned(event.index, event.ordinal),
            user: email.user,
            is_verified: email.is_verified,
            to: email.to.to_string(),
            at: event.at,
            content: Content::Link(Box::new(email)),
        });
    }
    let user = invitee(view.store, event)?;
    let (to, own) = (
        user.email?,
        query::preferences(view.store, user.id).language,
    );
    let language = own.unwrap_or_else(|| query::settings(view.store).language);
    Some(DueEmail {
        id: EmailId::assigned(event.index, event.ordinal),
        user: user.id,
        is_verified: false,
        to: to.to_string(),
        at: event.at,
        content: Content::Invitation(to, language),
    })
}

/// The guest or outsider, if the event is about an email to one; else the user.
fn recipient_of(view: &ReadView<'_>, event: &Event, user: UserId) -> Option<Recipient> {
    if let EventKind::GuestEmailDue { booking, .. } = event.kind {
        let booking = query::booking(view.store, booking)?;
        let guest = query::booking_info(view.store, &booking).guest?;
        return Some(Recipient {
            is_verified: false,
            address: guest.person.email?.to_string(),
        });
    }
    if let Some(outsider) = attendee_of(view, event).filter(|it| it.user.is_none()) {
        return Some(Recipient {
            is_verified: false,
            address: outsider.person.email?.to_string(),
        });
    }
    let user = query::user(view.store, user)?;
    Some(Recipient {
        is_verified: user.email_verified_at.is_some(),
        address: user.email?.to_string(),
    })
}

/// The email that an event calls for.
fn due_email(
    view: &ReadView<'_>,
    event: &Event,
    notification: Notification,
    origin: &Origin,
    cluster: &str,
) -> Option<DueEmail> {
    let name = query::user(view.store, notification.user).and_then(|it| it.display_name);
    let Recipient {
        address,
        is_verified,
    } = recipient_of(view, event, notification.user)?;
    let about = match notification.subject {
        Subject::Booking(booking) => match attendee_of(view, event) {
            Some(attendee) => about_meeting(view, booking, &attendee, is_verified)?,
            None => about_booking(view, event, booking, notification.topic)?,
        },
        Subject::Wait(wait) => about_wait(view, wait)?,
    };
    let space = query::space(view.store, about.space)?;
    let preferences = query::preferences(view.store, notification.user);
    let to_guest = is_to_guest(event);
    Some(DueEmail {
        id: notification.email,
        user: notification.user,
        is_verified,
        to: address.clone(),
        at: event.at,
        content: Content::Booking(Box::new(BookingEmail {
            id: format!(
                "{}.{}@{cluster}.mesto",
                notification.email, notification.user
            ),
            to: address,
            to_guest,
            to_attendee: matches!(event.kind, EventKind::AttendeeEmailDue { .. }),
            approval: about.approval,
            title: about.title,
            guest: about.guest,
            is_for_guest: about.is_for_guest,
            is_guest_uninformed: about.is_guest_uninformed,
            has_overage: about.has_overage,
            organiser: about.organiser,
            // A person who registers another's address must not be able to send them text through the name.
            name: name.filter(|_| is_verified).map(|name| name.to_string()),
            language: preferences
                .language
                .unwrap_or_else(|| query::settings(view.store).language),
            topic: notification.topic,
            by_another: event.actor != Actor::Member(notification.user),
            at: event.at,
            desk: about.place,
            kind: about.kind,
            hall: about.hall,
            space: space.details.name.to_string(),
            time_zone: space.details.time_zone,
            interval: about.interval,
            until: match &event.kind {
                EventKind::HeldFor { until, .. } => Some(*until),
                _ => None,
            },
            check_in_by: about.check_in_by,
            displaced: matches!(
                event.kind,
                EventKind::WaitEnded {
                    why: EndOfWait::NoPlace,
                    ..
                }
            ),
            notice: about.notice,
            link: match notification.subject {
                Subject::Booking(id) if !to_guest => Some(format!(
                    "{}/bookings/{id}",
                    origin.public_url.trim_end_matches('/')
                )),
                Subject::Booking(_) | Subject::Wait(_) => None,
            },
            event: about.event,
            from: origin.sender.clone(),
        })),
    })
}

/// The booking or waitlist entry that an email is about.
struct About {
    space: SpaceId,
    /// The label of a desk, or the name of the place that was waited for.
    place: String,
    kind: DeskKind,
    hall: String,
    interval: Interval,
    check_in_by: Option<Instant>,
    /// The notice from the administrator who cancelled the booking.
    notice: Option<String>,
    title: Option<String>,
    /// The name of the guest.
    guest: Option<String>,
    is_for_guest: bool,
    is_guest_uninformed: bool,
    has_overage: bool,
    approval: Option<Approval>,
    organiser: Option<String>,
    /// The booking as an event of a calendar, where it is about one.
    event: Option<ical::Event>,
}

fn about_booking(
    view: &ReadView<'_>,
    event: &Event,
    booking: BookingId,
    topic: Topic,
) -> Option<About> {
    let booking = query::booking(view.store, booking)?;
    let (desk, interval) = match &event.kind {
        EventKind::Moved { to_desk, to, .. } => (*to_desk, *to),
        EventKind::Booked { desk, interval, .. }
        | EventKind::Cancelled { desk, interval, .. }
        | EventKind::NoShow { desk, interval, .. } => (*desk, *interval),
        _ => (booking.desk, booking.interval),
    };
    // An email may be written long after its event. The deadline is that of the booking as it is now.
    let is_as_described = (booking.desk, booking.interval) == (desk, interval);
    let is_awaited = booking.is_active()
        && booking.checked_in_at.is_none()
        && booking.hold.is_none()
        && !booking.is_pending();
    let check_in = booking
        .check_in
        .filter(|_| is_as_described && is_awaited && !is_removal(topic));
    let desk = query::desk(view.store, desk)?;
    let mut details = query::booking_details(view.store, booking.clone());
    // The reason belongs to the cancellation that is in force, and to no earlier event.
    let is_of_reason = topic == Topic::Cancelled && booking.cancelled_at == Some(event.at);
    details.notice.take_if(|_| !is_of_reason);
    let guest = details
        .guest
        .as_ref()
        .filter(|it| it.person.email.is_some());
    let is_guest_uninformed = guest.is_some_and(|it| !it.is_informed())
        && !is_to_guest(event)
        && matches!(topic, Topic::Booked | Topic::Changed);
    let current = if may_quote(view, event, &booking) {
        event_of(view, &booking)
    } else {
        (details.title, details.guest) = (None, None);
        // The reason for declining a request is by staff.
        let is_declined = booking.approval.0 == Some(Approval::Declined);
        details.notice.take_if(|_| {
            !is_declined && (is_to_guest(event) || event.actor == Actor::Member(booking.user))
        });
        untitled_event_of(view, &booking)
    };
    let shown = calendar_event(view, event, &booking, topic, current);
    Some(About {
        space: desk.space,
        place: desk.label.to_string(),
        kind: desk.kind(),
        hall: query::hall(view.store, desk.hall)?.name.to_string(),
        interval,
        check_in_by: check_in.map(Interval::ends),
        notice: details.notice.map(|notice| notice.to_string()),
        title: details.title.map(String::from),
        guest: details.guest.map(|guest| guest.person.name.into()),
        is_for_guest: details.booking.is_guest(),
        is_guest_uninformed,
        approval: booking.approval.0,
        has_overage: is_as_described
            && !is_removal(topic)
            && !is_to_guest(event)
            && balance::has_overage(view.store, &booking),
        organiser: organiser_of(view, &booking).filter(|_| topic == Topic::Booked),
        event: shown,
    })
}

/// A meeting as it is now, for an attendee. Only a member with a verified address gets the title and the organiser's name. Anybody else
/// may be a stranger, and learns the organiser's address if that is verified.
fn about_meeting(
    view: &ReadView<'_>,
    booking: BookingId,
    attendee: &Attendee,
    is_verified: bool,
) -> Option<About> {
    let booking = query::booking(view.store, booking)?;
    let (desk, organiser) = (
        query::desk(view.store, booking.desk)?,
        query::user(view.store, booking.user),
    );
    // Anybody can register, so an unverified organiser's text is left out if it could advertise anything.
    let is_trusted = organiser
        .as_ref()
        .is_none_or(|it| it.email_verified_at.is_some());
    let may_quote = |text: &String| is_verified && (is_trusted || !has_contact(text));
    let title = query::booking_info(view.store, &booking)
        .title
        .map(String::from)
        .filter(may_quote);
    let mut event = if title.is_some() {
        attendees_event_of(view, &booking)
    } else {
        untitled_event_of(view, &booking)
    };
    if !attendee.is_invited() {
        event.status = ical::Status::Cancelled;
    }
    let name_of = |it: User| {
        let address = it
            .email
            .filter(|_| is_verified || is_trusted)
            .map(String::from);
        it.display_name
            .map(String::from)
            .filter(may_quote)
            .or(address)
    };
    Some(About {
        space: desk.space,
        place: desk.label.to_string(),
        kind: desk.kind(),
        hall: query::hall(view.store, desk.hall)?.name.to_string(),
        interval: booking.interval,
        check_in_by: None,
        notice: None,
        title,
        guest: None,
        is_for_guest: false,
        is_guest_uninformed: false,
        has_overage: false,
        approval: booking.approval.0,
        organiser: organiser.filter(|it| it.email.is_some()).and_then(name_of),
        event: Some(event),
    })
}

/// Returns the organiser who booked a group's seat for a colleague. An unverified organiser's name is left out if it could
/// advertise anything.
fn organiser_of(view: &ReadView<'_>, booking: &Booking) -> Option<String> {
    let (group, _) = query::group(view.store, booking.group?)?;
    let user = query::user(view.store, group.organiser).filter(|it| it.id != booking.user)?;
    let name = user.display_name.map(String::from);
    let name = name.filter(|name| user.email_verified_at.is_some() || !has_contact(name));
    name.or(user.email.map(String::from))
}

/// The calendar event for an email. It is the booking as it is now, so the order in which emails arrive does not matter.
///
/// The exception is an invitation to a booking that has ended since. It is sent one version back if the cancellation is still to
/// come, which then finds an event to remove; otherwise it is left out.
fn calendar_event(
    view: &ReadView<'_>,
    event: &Event,
    booking: &Booking,
    topic: Topic,
    current: ical::Event,
) -> Option<ical::Event> {
    if booking.is_active() || is_removal(topic) {
        return Some(current);
    }
    is_removal_pending(view, booking).then(|| ical::Event {
        status: if booking
            .approval
            .0
            .is_some_and(|it| it != Approval::Approved)
        {
            ical::Status::Tentative
        } else {
            ical::Status::Confirmed
        },
        sequence: current.sequence - 1,
        changed_at: event.at,
        ..current
    })
}

/// Whether an email may hold the text that a booking's user chose. A guest's address may be anybody's, so a guest gets none. An
/// unverified address may be a stranger's too, and gets none that could advertise anything.
fn may_quote(view: &ReadView<'_>, event: &Event, booking: &Booking) -> bool {
    let user = query::user(view.store, booking.user);
    let is_verified = user.is_some_and(|user| user.email_verified_at.is_some());
    let info = query::booking_info(view.store, booking);
    let texts = [
        info.title.map(String::from),
        info.guest.map(|guest| guest.person.name.into()),
        info.reason.map(String::from),
    ];
    !is_to_guest(event) && (is_verified || !texts.iter().flatten().any(|text| has_contact(text)))
}

/// Whether a text seems to hold a link, an address or a phone number.
pub(super) fn has_contact(text: &str) -> bool {
    let mut after_dots = text.split(['.', '。', '．']).skip(1);
    after_dots.any(|rest| rest.starts_with(char::is_alphabetic))
        || text.contains('@')
        || text.chars().filter(|c| c.is_numeric()).count() >= 9
}

fn is_to_guest(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::GuestEmailDue { .. } | EventKind::AttendeeEmailDue { .. }
    )
}

fn attendee_of(view: &ReadView<'_>, event: &Event) -> Option<Attendee> {
    match event.kind {
        EventKind::AttendeeEmailDue {
            booking, number, ..
        } => query::attendee(view.store, booking, number),
        _ => None,
    }
}

fn is_removal(topic: Topic) -> bool {
    matches!(topic, Topic::Cancelled | Topic::NoShow | Topic::HoldExpired)
}

/// Whether the email about the end of a booking has yet to be sent.
fn is_removal_pending(view: &ReadView<'_>, booking: &Booking) -> bool {
    let page = |from| query::ledger(view.store, from, ENTRY_PAGE);
    let pages = iter::successors(Some(page((booking.index, 0))), |records| {
        let last = &records.last()?.event;
        (last.index == booking.index).then(|| page((last.index, last.ordinal + 1)))
    });
    let removal = pages
        .flatten()
        .map(|record| record.event)
        .filter(|event| {
            event.kind.booking() == Some(booking.id)
                && !matches!(event.kind, EventKind::AttendeeEmailDue { .. })
        })
        .filter_map(|event| notification_of_any_age(view.store, &event, view.now))
        .find(|notification| is_removal(notification.topic));
    removal.is_some_and(|Notification { email, .. }| {
        email.number() >= query::mail_outbox(view.store).cursor
            || query::failed_email(view.store, email).is_some_and(|it| it.retry_at.is_some())
    })
}

/// The subject of an ended waitlist entry: a desk, a zone or a hall.
fn about_wait(view: &ReadView<'_>, wait: WaitId) -> Option<About> {
    let joined = query::event_of_wait(view.store, wait)?;
    let EventKind::WaitJoined {
        interval, wanted, ..
    } = joined.kind
    else {
        return None;
    };
    let hall = query::hall(view.store, wanted.hall)?;
    let zone = wanted.zone.and_then(|id| {
        let zone = hall.zones.iter().find(|zone| zone.id == id)?;
        Some(zone.name.to_string())
    });
    let desk = wanted.desk.and_then(|id| query::desk(view.store, id));
    let desk = desk.map(|desk| desk.label.to_string());
    Some(About {
        space: hall.space,
        place: desk.or(zone).unwrap_or_else(|| hall.name.to_string()),
        kind: wanted.kind(),
        hall: hall.name.to_string(),
        interval,
        check_in_by: None,
        notice: None,
        title: None,
        guest: None,
        is_for_guest: false,
        is_guest_uninformed: false,
        has_overage: false,
        approval: None,
        organiser: None,
        event: None,
    })
}
