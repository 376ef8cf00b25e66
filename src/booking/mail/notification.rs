//! Who is emailed about a booking or a waitlist entry, for each ledger record.

use super::{MAX_AGE_MS, Topic};
use crate::{
    accounts::{account::User, identity::AccountEvent},
    bookings::booking::Booking,
    ids::{BookingId, EmailId, UserId, WaitId},
    instant::Instant,
    keys,
    ledger::{Event, EventKind},
    meetings::{attendee::Attendee, invitation::Meeting},
    query,
    store::Store,
    text::Email,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Booking(BookingId),
    /// An entry of a waitlist that is there no more.
    Wait(WaitId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Addressee {
    /// The user of the booking or the waitlist entry.
    User,
    Guest,
    /// By number.
    Attendee(u16),
    /// The booking's user, about the reply of the attendee with this number.
    HostOf(u16),
}

/// Emails of one thread say the same about the same thing to the same person. Each describes the state at the time when it is
/// written, so a later one makes an earlier one that is still unsent needless.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Thread {
    pub subject: Subject,
    pub addressee: Addressee,
    pub topic: Topic,
}

impl Thread {
    #[must_use]
    pub fn of(kind: &EventKind) -> Option<Self> {
        let (topic, mut subject) = subject(kind)?;
        let addressee = match *kind {
            EventKind::SeriesEmailDue { series, number, .. } => {
                // Its first booking stands for the series.
                subject = Subject::Booking(BookingId::from_number(series.number() + 1));
                number.map_or(Addressee::User, Addressee::Attendee)
            }
            EventKind::AttendeeDeclined { number, .. } => Addressee::HostOf(number),
            EventKind::GuestEmailDue { .. } => Addressee::Guest,
            EventKind::AttendeeEmailDue { number, .. } => Addressee::Attendee(number),
            _ => Addressee::User,
        };
        Some(Self { subject, addressee, topic })
    }
}

/// An email that an event calls for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notification {
    pub email: EmailId,
    pub topic: Topic,
    pub subject: Subject,
    pub addressee: Addressee,
    pub address: Email,
    /// The recipient's account; of a recipient without one, the booking's user.
    pub user: UserId,
    pub has_account: bool,
}

/// The email that an event calls for, if any: its user wants it, and the event is recent.
#[must_use]
pub fn notification(store: &dyn Store, event: &Event, now: Instant) -> Option<Notification> {
    if event.at.plus_ms(MAX_AGE_MS) < now {
        return None;
    }
    notification_of_any_age(store, event, now)
}

/// As [`notification`], without the age limit, for an email that is retried.
#[must_use]
pub fn notification_of_any_age(
    store: &dyn Store,
    event: &Event,
    now: Instant,
) -> Option<Notification> {
    let addressee = Thread::of(&event.kind)?.addressee;
    let (topic, subject) = subject(&event.kind)?;
    let to = |user, address, has_account| Notification {
        email: EmailId::assigned(event.index, event.ordinal),
        topic,
        subject,
        addressee,
        address,
        user,
        has_account,
    };
    let Subject::Booking(booking) = subject else {
        let EventKind::WaitEnded { user, .. } = event.kind else {
            return None;
        };
        let account = keys::USER.get(store, user).filter(User::is_active)?;
        return Some(to(user, address_for(store, account, topic)?, true));
    };
    let booking = keys::BOOKING.get(store, booking)?;
    let is_of_series = matches!(event.kind, EventKind::SeriesEmailDue { .. });
    // The email about its end tells the rest.
    if topic == Topic::Changed && !booking.is_active() && !is_of_series {
        return None;
    }
    let user = match addressee {
        Addressee::HostOf(_) => return None,
        Addressee::User if is_of_series => {
            let dates = query::dates_of(store, Meeting::of(&booking));
            is_still_true(topic, booking.is_active(), dates.iter().any(Booking::is_active))
                .then_some(booking.user)?
        }
        Addressee::User => {
            let has_series_email = booking.recurring_event().is_some()
                && matches!(topic, Topic::Booked | Topic::Changed | Topic::Cancelled);
            (!has_series_email && is_news_for_user(store, event, topic, &booking, now))
                .then_some(booking.user)?
        }
        // Its restoring has its own email, which may go first.
        Addressee::Guest if topic == Topic::Cancelled && booking.is_active() => return None,
        Addressee::Guest => {
            let guest = keys::booking_info::get(store, &booking).guest?;
            let is_wanted = |it: &Email| booking.has_no_host() || !query::has_opted_out(store, it);
            return Some(to(booking.user, guest.person.email.filter(is_wanted)?, false));
        }
        Addressee::Attendee(number) => match attendee_to_tell(store, &booking, number, topic)? {
            Attendee { user: Some(user), .. } => user,
            outsider => {
                let address =
                    outsider.person.email.filter(|it| !query::has_opted_out(store, it))?;
                return Some(to(booking.user, address, false));
            }
        },
    };
    // A suspended member keeps their bookings, and must be notified of changes to them.
    let account =
        keys::USER.get(store, user).filter(|it| it.is_active() || topic != Topic::Reminder)?;
    // The preferences are about a member's own bookings.
    let address = if addressee == Addressee::User {
        address_for(store, account, topic)
    } else {
        account.email
    };
    Some(to(user, address?, true))
}

/// Whether an email about a meeting is still true, given whether its first date is on, and whether any is. A later change
/// that makes it untrue has its own.
fn is_still_true(topic: Topic, is_on: bool, is_any_on: bool) -> bool {
    if topic == Topic::Cancelled { !is_on } else { is_any_on }
}

/// The address of an account that wants emails of this topic.
fn address_for(store: &dyn Store, account: User, topic: Topic) -> Option<Email> {
    let preferences = keys::PREFERENCES.get(store, account.id).unwrap_or_default();
    account.email.filter(|_| !preferences.silent.contains(&topic))
}

/// An attendee, unless a later change has made this email untrue. That change has its own.
fn attendee_to_tell(
    store: &dyn Store,
    booking: &Booking,
    number: u16,
    topic: Topic,
) -> Option<Attendee> {
    let attendee =
        keys::ATTENDEE.get(store, (booking.id, number)).filter(|it| it.person.email.is_some())?;
    // An account that is listed under its old and its new address stays invited while either is.
    let is_same = |it: &Attendee| it.user.is_some() && it.user == attendee.user && it.is_invited();
    if !attendee.is_invited() && keys::ATTENDEE.all_of(store, booking.id).iter().any(is_same) {
        return None;
    }
    let is_on = attendee.is_invited() && booking.is_active();
    let dates =
        query::dates_with(store, Meeting::of(booking), number, attendee.person.email.as_ref()?);
    let is_any_on = dates.iter().any(|it| it.attendee.is_invited() && it.booking.is_active());
    is_still_true(topic, is_on, is_any_on).then_some(attendee)
}

/// The member to whom an event sends an invitation, if they still need one. It has no age limit: nothing else lets them know.
#[must_use]
pub fn invitee(store: &dyn Store, event: &Event) -> Option<User> {
    let EventKind::Identity(AccountEvent::Invited { user }) = event.kind else {
        return None;
    };
    keys::USER.get(store, user).filter(|user| crate::imports::needs_invitation(store, user))
}

/// Whether the booking's user is told. Each booking of a series from before format 9 has an email of its own, because
/// calendar programs take one event from an email.
fn is_news_for_user(
    store: &dyn Store,
    event: &Event,
    topic: Topic,
    held: &Booking,
    now: Instant,
) -> bool {
    match event.kind {
        // A booking that moves to another space is cancelled in one and booked in the other; its user is notified once.
        EventKind::Cancelled { .. } if held.cancelled_at.is_none() => false,
        // The part that a desk change leaves at the old desk.
        EventKind::Booked { interval, .. } if interval.ends() <= event.at => false,
        EventKind::ReminderDue { interval, .. } => {
            held.cancelled_at.is_none() && held.interval == interval && interval.starts() > now
        }
        // No email asks to confirm a hold that has ended or was extended: another email gives the new deadline.
        EventKind::HeldFor { until, .. } => {
            until > now && held.hold.is_some_and(|hold| hold.until == until)
        }
        _ => !is_covered_by_adjacent(store, event, topic, held.id),
    }
}

/// Whether the email of the adjacent record already covers this one: a booking that came from the waitlist, a hold that ended, or a
/// hold that was moved.
fn is_covered_by_adjacent(
    store: &dyn Store,
    event: &Event,
    topic: Topic,
    booking: BookingId,
) -> bool {
    let beside = match topic {
        Topic::Booked => event.ordinal.checked_add(1),
        Topic::Cancelled => event.ordinal.checked_sub(1),
        _ => None,
    };
    let Some(ordinal) = beside else {
        return false;
    };
    let records = keys::ledger::from(store, (event.index, ordinal), 1);
    let beside = records.first().map(|record| &record.event);
    let beside = beside.filter(|it| (it.index, it.ordinal) == (event.index, ordinal));
    let adjacent = beside.and_then(|beside| Thread::of(&beside.kind));
    adjacent.is_some_and(|other| {
        let tells = matches!(
            (topic, other.topic),
            (Topic::Booked, Topic::Promoted | Topic::Held | Topic::Changed)
                | (Topic::Cancelled, Topic::HoldExpired)
        );
        other.subject == Subject::Booking(booking) && other.addressee == Addressee::User && tells
    })
}

/// The topic and subject of an event that causes an email.
#[must_use]
pub fn subject(kind: &EventKind) -> Option<(Topic, Subject)> {
    let of = |topic, booking: &BookingId| Some((topic, Subject::Booking(*booking)));
    match kind {
        EventKind::Booked { booking, .. } => of(Topic::Booked, booking),
        EventKind::Moved { booking, .. } | EventKind::PlaceChanged { booking } => {
            of(Topic::Changed, booking)
        }
        EventKind::Cancelled { booking, .. } => of(Topic::Cancelled, booking),
        EventKind::NoShow { booking, .. } => of(Topic::NoShow, booking),
        EventKind::Promoted { booking, .. } => of(Topic::Promoted, booking),
        EventKind::HeldFor { booking, .. } => of(Topic::Held, booking),
        EventKind::HoldConfirmed { booking, .. } | EventKind::Approved { booking } => {
            of(Topic::Booked, booking)
        }
        EventKind::HoldExpired { booking, .. } => of(Topic::HoldExpired, booking),
        EventKind::ReminderDue { booking, .. } => of(Topic::Reminder, booking),
        EventKind::GuestEmailDue { booking, topic }
        | EventKind::AttendeeEmailDue { booking, topic, .. }
        | EventKind::SeriesEmailDue { booking, topic, .. } => of(*topic, booking),
        EventKind::AttendeeDeclined { booking, .. } => of(Topic::Changed, booking),
        EventKind::WaitEnded { wait, .. } => Some((Topic::WaitEnded, Subject::Wait(*wait))),
        _ => None,
    }
}
