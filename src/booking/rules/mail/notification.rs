//! Who is emailed about a booking or a waitlist entry, for each ledger record.

use super::action::Action;
use crate::model::{
    AccountEvent, Actor, Attendee, Booking, CalendarEvent, Event, EventKind, Exception, MAX_AGE_MS,
    Meeting, PartNews, Topic, User, WaitNews,
};
use crate::rules::imports;
use crate::store::{Store, keys, lookups};
use crate::values::ids::index_of;
use crate::values::{BookingId, Email, EmailId, Instant, SeriesId, UserId, WaitId};

/// The booking or waitlist entry that an email is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    Booking(BookingId),
    /// A waitlist entry that has got no desk.
    Wait(WaitId),
}

/// The recipient of an email, by their relation to its subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Addressee {
    /// The user of the booking or the waitlist entry.
    User,
    Guest,
    /// The attendee with this number.
    Attendee(u16),
    /// The booking's user, about the reply of the attendee with this number.
    HostOf(u16),
    /// The user from whom the booking's series was taken.
    FormerUser(UserId),
}

/// Emails of one thread say the same about the same thing to the same person. Each describes the
/// state at the time when it is written, so a later one makes an earlier one that is still unsent
/// needless.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Thread {
    pub subject: Subject,
    /// The part of a series, if the emails have its event.
    pub part: Option<u16>,
    pub addressee: Addressee,
    pub topic: Topic,
}

impl Thread {
    /// The thread of the email that an event causes, if it causes one.
    pub fn of(kind: &EventKind) -> Option<Self> {
        let (topic, mut subject) = subject(kind)?;
        let part = part_of(kind).map(|(part, _)| part);
        let addressee = match *kind {
            EventKind::SeriesEmailDue { series, number, event, former_user, .. } => {
                // No booking has the number of a series, so that stands for all its dates.
                if event.get() != Some(CalendarEvent::Date) {
                    subject = Subject::Booking(BookingId::from_number(series.number()));
                }
                let user = former_user.map_or(Addressee::User, Addressee::FormerUser);
                number.map_or(user, Addressee::Attendee)
            }
            EventKind::AttendeeDeclined { number, .. } => Addressee::HostOf(number),
            EventKind::GuestEmailDue { .. } => Addressee::Guest,
            EventKind::AttendeeEmailDue { number, .. } => Addressee::Attendee(number),
            _ => Addressee::User,
        };
        Some(Self { subject, part, addressee, topic })
    }
}

/// The part of a series whose event a record has emailed, and why.
pub fn part_of(kind: &EventKind) -> Option<(u16, PartNews)> {
    match kind {
        EventKind::SeriesEmailDue { event, .. } => match event.get()? {
            CalendarEvent::Part(part, news) => Some((part, news)),
            CalendarEvent::Date => None,
        },
        _ => None,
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
    /// The recipient's account, or the booking's user if the recipient has no account.
    pub user: UserId,
    pub has_account: bool,
}

/// The email that an event calls for, if any: its user wants it, and the event is recent.
pub fn notification(store: &dyn Store, event: &Event, now: Instant) -> Option<Notification> {
    if event.at.plus_ms(MAX_AGE_MS) < now {
        return None;
    }
    notification_of_any_age(store, event, now)
}

/// As [`notification`], without the age limit, for an email that is retried.
pub fn notification_of_any_age(
    store: &dyn Store,
    event: &Event,
    now: Instant,
) -> Option<Notification> {
    let mut addressee = Thread::of(&event.kind)?.addressee;
    let (topic, subject) = subject(&event.kind)?;

    let recipient = match subject {
        Subject::Wait(_) => recipient_about_wait(store, event, topic)?,
        Subject::Booking(id) => {
            let booking = keys::BOOKING.get(store, id)?;

            // An outside customer gets the emails that the user of a series would.
            let is_of_series = matches!(event.kind, EventKind::SeriesEmailDue { .. });
            if is_of_series && addressee == Addressee::User && booking.has_no_host() {
                addressee = Addressee::Guest;
            }

            let is_of_former_user = matches!(addressee, Addressee::FormerUser(_));
            match part_of(&event.kind) {
                Some(part) if !is_of_former_user => {
                    recipient_about_part(store, topic, addressee, &booking, part)?
                }
                _ => recipient_about_booking(store, event, topic, addressee, &booking, now)?,
            }
        }
    };

    Some(Notification {
        email: EmailId::assigned(event.index, event.ordinal),
        topic,
        subject,
        addressee,
        address: recipient.address,
        user: recipient.user,
        has_account: recipient.has_account,
    })
}

/// The fields of a [`Notification`] that say who gets it.
struct Recipient {
    address: Email,
    user: UserId,
    has_account: bool,
}

impl Recipient {
    fn member(user: UserId, address: Email) -> Self {
        Self { address, user, has_account: true }
    }

    /// A guest or an attendee without an account.
    fn outsider(booking: &Booking, address: Email) -> Self {
        Self { address, user: booking.user, has_account: false }
    }
}

/// The recipient of an email about a waitlist entry, if it is to be sent.
fn recipient_about_wait(store: &dyn Store, event: &Event, topic: Topic) -> Option<Recipient> {
    let user = match event.kind {
        EventKind::WaitEnded { user, .. } => user,
        // This is no news once the entry has got a desk, or has ended.
        EventKind::WaitEmailDue { wait, .. } => keys::WAIT.get(store, wait)?.user,
        _ => return None,
    };
    let account = keys::USER.get(store, user).filter(User::is_active)?;
    Some(Recipient::member(user, address_for(store, account, topic)?))
}

/// The recipient of an email about a booking, if it is to be sent.
fn recipient_about_booking(
    store: &dyn Store,
    event: &Event,
    topic: Topic,
    addressee: Addressee,
    booking: &Booking,
    now: Instant,
) -> Option<Recipient> {
    // The own event of a cancelled date is still sent, so that its cancellation finds it.
    let has_own_event =
        matches!(event.kind, EventKind::SeriesEmailDue { event, .. } if event.is_some());
    let precedes_removal = has_own_event
        && addressee == Addressee::User
        && !topic.is_removal()
        && !booking.is_active()
        && is_removal_unsent(store, booking, now);
    if precedes_removal {
        let account = account_to_tell(store, booking.user, topic)?;
        return Some(Recipient::member(booking.user, address_for(store, account, topic)?));
    }

    // A change needs no email once the booking is cancelled or released, which has its own.
    let is_of_series = has_whole_series(event);
    if topic == Topic::Changed && !booking.is_active() && !is_of_series {
        return None;
    }

    match addressee {
        Addressee::User if is_for_user(store, event, topic, booking, now) => {
            let account = account_to_tell(store, booking.user, topic)?;
            Some(Recipient::member(booking.user, address_for(store, account, topic)?))
        }
        Addressee::User | Addressee::HostOf(_) => None,
        Addressee::FormerUser(user) => {
            // The series may be theirs again.
            keys::SERIES.get(store, booking.series?).filter(|series| series.user != user)?;
            let account = account_to_tell(store, user, topic)?;
            Some(Recipient::member(user, address_for(store, account, topic)?))
        }
        Addressee::Guest => guest_recipient(store, booking, topic),
        Addressee::Attendee(number) => {
            let meeting =
                if is_of_series { Meeting::of(booking) } else { Meeting::Booking(booking.id) };
            let attendee = attendee_to_tell(store, booking, meeting, number, topic)?;
            attendee_recipient(store, booking, attendee, topic)
        }
    }
}

/// Whether the email that tells a booking's user or guest of its end is still to be sent.
pub fn is_removal_unsent(store: &dyn Store, booking: &Booking, now: Instant) -> bool {
    let is_removal = |event: &Event| {
        event.kind.booking() == Some(booking.id)
            && subject(&event.kind).is_some_and(|(topic, _)| topic.is_removal())
    };
    let is_told = |event: &Event| {
        notification_of_any_age(store, event, now)
            .is_some_and(|notification| !matches!(notification.addressee, Addressee::Attendee(_)))
    };
    let mut removals = lookups::events_of_entry(store, booking.index).filter(is_removal);
    let Some(removal) = removals.find(is_told) else {
        return false;
    };

    let email = Action::of(store, removal.index).email_of(&removal);
    email.number() >= lookups::mail_outbox(store).cursor
        || lookups::failed_email(store, email).is_some_and(|failed| failed.retry_at.is_some())
}

/// Whether an event's email has a whole series, as before format 10.
fn has_whole_series(event: &Event) -> bool {
    matches!(event.kind, EventKind::SeriesEmailDue { event, .. } if event.is_none())
}

/// The recipient of an email with the event of a part. One about a change is needed even if its date
/// has changed again since, because that change may have gone to another event.
fn recipient_about_part(
    store: &dyn Store,
    topic: Topic,
    addressee: Addressee,
    booking: &Booking,
    (part, news): (u16, PartNews),
) -> Option<Recipient> {
    let series = keys::SERIES.get(store, booking.series?)?;
    let intent = series.intent.as_ref()?;
    intent.part(part)?;

    let number = if let Addressee::Attendee(number) = addressee { Some(number) } else { None };
    let has_date = |date: &Booking| {
        let is_invited = |number| {
            lookups::recipient(store, date.id, number).is_some_and(|attendee| attendee.is_invited())
        };
        date.is_active() && number.is_none_or(is_invited)
    };
    let has_later_dates = || {
        let is_invited = |number| {
            let listed = lookups::series_attendee(store, series.id, number);
            listed.is_some_and(|listed| {
                listed.attendee.is_invited() && listed.until > intent.booked_until
            })
        };
        intent.has_undecided_days() && number.is_none_or(is_invited)
    };

    // The change that made this email untrue has one of its own, with the same event.
    let is_untrue = match topic {
        Topic::Booked => {
            !has_date(booking)
                && !has_later_dates()
                && !lookups::dates_of(store, Meeting::of(booking)).iter().any(has_date)
        }
        Topic::Cancelled => {
            let date = intent.date_of(booking.id);
            news == PartNews::Dates
                && date.is_some_and(|date| date.is_in_event_of(part))
                && has_date(booking)
        }
        _ => false,
    };
    if is_untrue {
        return None;
    }

    if addressee == Addressee::Guest {
        let address = lookups::series_guest(store, booking)?.person.email?;
        return Some(Recipient::outsider(booking, address));
    }
    let Some(number) = number else {
        let account = account_to_tell(store, series.user, topic)?;
        return Some(Recipient::member(series.user, address_for(store, account, topic)?));
    };
    let attendee = lookups::recipient(store, booking.id, number)
        .or_else(|| Some(lookups::series_attendee(store, series.id, number)?.attendee))?;
    if is_listed_twice(store, booking, &attendee) {
        return None;
    }
    attendee_recipient(store, booking, attendee, topic)
}

/// Whether the booking's user gets an email about this event.
fn is_for_user(
    store: &dyn Store,
    event: &Event,
    topic: Topic,
    booking: &Booking,
    now: Instant,
) -> bool {
    if has_whole_series(event) {
        let dates = lookups::dates_of(store, Meeting::of(booking));
        return is_still_true(topic, booking.is_active(), dates.iter().any(Booking::is_active));
    }
    if matches!(event.kind, EventKind::SeriesEmailDue { .. }) {
        return is_still_true(topic, booking.is_active(), booking.is_active());
    }

    !has_series_email(event, topic, booking) && is_news_for_user(store, event, topic, booking, now)
}

/// Whether a `SeriesEmailDue` stands for this record of a date, and for those of the other dates.
pub(super) fn has_series_email(event: &Event, topic: Topic, booking: &Booking) -> bool {
    booking.recurring_event().is_some_and(|series| was_in_series(series, event, booking))
        && matches!(topic, Topic::Booked | Topic::Changed | Topic::Cancelled)
}

/// Whether a booking was a date of its series at an event. One that a series has adopted is older
/// than the series.
fn was_in_series(series: SeriesId, event: &Event, booking: &Booking) -> bool {
    booking.id.number() > series.number() || event.index > index_of(series.number())
}

fn guest_recipient(store: &dyn Store, booking: &Booking, topic: Topic) -> Option<Recipient> {
    // The booking has been restored. That has its own email, which may be sent first.
    if topic == Topic::Cancelled && booking.is_active() {
        return None;
    }

    let address = keys::booking_info::get(store, booking).guest?.person.email?;
    if !booking.has_no_host() && lookups::has_opted_out(store, &address) {
        return None;
    }
    Some(Recipient::outsider(booking, address))
}

fn attendee_recipient(
    store: &dyn Store,
    booking: &Booking,
    attendee: Attendee,
    topic: Topic,
) -> Option<Recipient> {
    if let Some(user) = attendee.user {
        // The member's preferences do not apply: they are about the member's own bookings.
        let account = account_to_tell(store, user, topic)?;
        return Some(Recipient::member(user, account.email?));
    }

    let address = attendee.person.email.filter(|email| !lookups::has_opted_out(store, email))?;
    Some(Recipient::outsider(booking, address))
}

/// The account that gets an email about a booking. A suspended member keeps their bookings and must
/// be notified of changes to them, but gets no reminders.
fn account_to_tell(store: &dyn Store, user: UserId, topic: Topic) -> Option<User> {
    keys::USER.get(store, user).filter(|account| account.is_active() || topic != Topic::Reminder)
}

/// Whether an email about a meeting is still true. `is_on` says whether the date that the email
/// names takes place, and `is_any_on` whether any date does. A later change that makes the email
/// untrue has its own.
fn is_still_true(topic: Topic, is_on: bool, is_any_on: bool) -> bool {
    if topic == Topic::Cancelled { !is_on } else { is_any_on }
}

/// The address of an account, unless its user has turned off emails of this topic.
fn address_for(store: &dyn Store, account: User, topic: Topic) -> Option<Email> {
    let preferences = keys::PREFERENCES.get(store, account.id).unwrap_or_default();
    if preferences.silent.contains(&topic) { None } else { account.email }
}

/// The attendee with this number, unless a later change has made this email untrue. That change has
/// its own email.
fn attendee_to_tell(
    store: &dyn Store,
    booking: &Booking,
    meeting: Meeting,
    number: u16,
    topic: Topic,
) -> Option<Attendee> {
    let attendee = keys::ATTENDEE.get(store, (booking.id, number))?;
    let address = attendee.person.email.as_ref()?;
    if is_listed_twice(store, booking, &attendee) {
        return None;
    }

    let is_on = attendee.is_invited() && booking.is_active();
    let dates = lookups::dates_with(store, meeting, number, address);
    let is_any_on = dates.iter().any(|date| date.attendee.is_invited() && date.booking.is_active());
    is_still_true(topic, is_on, is_any_on).then_some(attendee)
}

/// Whether an attendee has left a booking that still invites their account under another address.
fn is_listed_twice(store: &dyn Store, booking: &Booking, attendee: &Attendee) -> bool {
    let invites_same_account = |other: &Attendee| {
        other.user.is_some() && other.user == attendee.user && other.is_invited()
    };
    !attendee.is_invited()
        && keys::ATTENDEE.all_of(store, booking.id).iter().any(invites_same_account)
}

/// The member to whom an event sends an invitation, if they still need one. It has no age limit:
/// nothing else lets them know.
pub fn invitee(store: &dyn Store, event: &Event) -> Option<User> {
    let EventKind::Identity(AccountEvent::Invited { user }) = event.kind else {
        return None;
    };
    keys::USER.get(store, user).filter(|user| imports::needs_invitation(store, user))
}

/// Whether the booking's user is told. Each booking of a series from before format 9 has an email
/// of its own, because calendar programs take one event from an email.
fn is_news_for_user(
    store: &dyn Store,
    event: &Event,
    topic: Topic,
    booking: &Booking,
    now: Instant,
) -> bool {
    match event.kind {
        // A booking that moves to another space is cancelled in one and booked in the other; its
        // user is notified once.
        EventKind::Cancelled { .. } if booking.cancelled_at.is_none() => false,
        // A desk change leaves the past part at the old desk, as a booking that has already ended.
        EventKind::Booked { interval, .. } if interval.ends() <= event.at => false,
        // Staff have amended a booking that is over.
        EventKind::Moved { from, .. } | EventKind::Cancelled { interval: from, .. }
            if from.ends() <= event.at && is_amendment(store, event) =>
        {
            false
        }
        // A move by the waitlist has the email of the promotion.
        EventKind::Moved { .. } if event.actor == Actor::System => {
            let is_promotion = |other: Event| matches!(other.kind, EventKind::Promoted { booking: id, .. } if id == booking.id);
            !lookups::events_of_entry(store, event.index).any(is_promotion)
        }
        EventKind::ReminderDue { interval, .. } => {
            booking.cancelled_at.is_none()
                && booking.interval == interval
                && interval.starts() > now
        }
        // No email asks to confirm a hold that has ended or was extended: another email gives the
        // new deadline.
        EventKind::HeldFor { until, .. } => {
            until > now && booking.hold.is_some_and(|hold| hold.until == until)
        }
        _ => !is_covered_by_adjacent(store, event, topic, booking.id),
    }
}

fn is_amendment(store: &dyn Store, event: &Event) -> bool {
    lookups::events_of_entry(store, event.index)
        .any(|other| matches!(other.kind, EventKind::Exception { what: Exception::Amended(_), .. }))
}

/// Whether the email of the adjacent record already covers this one: a booking that came from the
/// waitlist, a hold that ended, or a hold that was moved.
fn is_covered_by_adjacent(
    store: &dyn Store,
    event: &Event,
    topic: Topic,
    booking: BookingId,
) -> bool {
    // A promotion or a hold is recorded just after its booking, and a hold's expiry just before its
    // cancellation.
    let adjacent_ordinal = match topic {
        Topic::Booked => event.ordinal.checked_add(1),
        Topic::Cancelled => event.ordinal.checked_sub(1),
        _ => None,
    };
    let Some(ordinal) = adjacent_ordinal else {
        return false;
    };

    // If that position has no record, the scan returns a later one.
    let records = keys::ledger::from(store, (event.index, ordinal), 1);
    let adjacent = records
        .first()
        .map(|record| &record.event)
        .filter(|other| (other.index, other.ordinal) == (event.index, ordinal))
        .and_then(|other| Thread::of(&other.kind));

    adjacent.is_some_and(|other| {
        let covers = matches!(
            (topic, other.topic),
            (Topic::Booked, Topic::Promoted | Topic::Held | Topic::Changed)
                | (Topic::Cancelled, Topic::HoldExpired)
        );
        other.subject == Subject::Booking(booking) && other.addressee == Addressee::User && covers
    })
}

/// The topic and subject of an event that causes an email.
pub fn subject(kind: &EventKind) -> Option<(Topic, Subject)> {
    let of = |topic, booking: &BookingId| Some((topic, Subject::Booking(*booking)));
    match kind {
        EventKind::Booked { booking, .. } => of(Topic::Booked, booking),
        EventKind::Moved { booking, .. }
        | EventKind::PlaceChanged { booking }
        | EventKind::UserEmailDue { booking, .. } => of(Topic::Changed, booking),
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
        EventKind::WaitEmailDue { wait, news, .. } => {
            let topic = match news {
                WaitNews::DeskIsFree { .. }
                | WaitNews::MostlyFree { .. }
                | WaitNews::PassedOver { .. } => Topic::Promoted,
                WaitNews::Blocked { .. } => Topic::WaitEnded,
            };
            Some((topic, Subject::Wait(*wait)))
        }
        _ => None,
    }
}
