//! The mail outbox: which ledger records cause an email, and how far they have been sent.
//!
//! There is no queue of waiting emails. The ledger is the queue: a cursor says how far it has been processed, and [`notification`]
//! says for each later record who must be notified. So a booking writes nothing for its email, and none can be lost or made up. Only
//! an email that could not be handed over is stored, as a [`FailedEmail`], so that the cursor can move on.
//!
//! An email is named by the record that causes it: the same [`EmailId`] on every node, at every attempt.

use crate::{
    accounts::{account::User, identity::Identity},
    command::Command,
    format::{self, Added, Since},
    ids::{BookingId, EmailId, UserId, WaitId},
    instant::{HOUR_MS, Instant},
    keys,
    ledger::{Event, EventKind},
    meetings::attendee::Attendee,
    named::named,
    settings::Language,
    store::Store,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The most failed emails that one command can report.
pub const MAX_REPORTED: usize = 64;
/// How often an email is tried before it is given up.
pub const MAX_ATTEMPTS: u16 = 10;
/// The longest time between two attempts, in milliseconds.
pub const MAX_RETRY_MS: u64 = 12 * HOUR_MS;
/// Older events cause no email, so that mail that is switched on late does not send old news.
pub const MAX_AGE_MS: u64 = 48 * HOUR_MS;

/// The least minutes before a booking's start to be reminded of it.
pub const MIN_REMINDER_MINUTES: u16 = 5;
/// The most: a week.
pub const MAX_REMINDER_MINUTES: u16 = 10_080;

/// In place of a reply code: the mail server has not replied, or the email was not offered to it.
pub const NO_REPLY: u16 = 0;

/// The most failed emails that wait for a retry; more are given up at once. As many that were given up are kept; more push out the
/// oldest.
#[must_use]
pub const fn max_failed_emails(format: u32) -> u16 {
    if format::has_large_outbox(format) {
        4_096
    } else {
        256
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Topic {
    /// A desk was booked.
    Booked,
    /// A booking has another desk or another time.
    Changed,
    /// A booking was cancelled, by any actor.
    Cancelled,
    /// A desk was given away because nobody came.
    NoShow,
    /// A waitlist entry got a desk.
    Promoted,
    /// A desk is held for a waitlist entry.
    Held,
    /// A hold was not confirmed in time.
    HoldExpired,
    /// A booking starts soon.
    Reminder,
    /// A waitlist entry ended without a desk.
    WaitEnded,
}

impl Topic {
    pub const ALL: [Topic; 9] = [
        Topic::Booked,
        Topic::Changed,
        Topic::Cancelled,
        Topic::NoShow,
        Topic::Promoted,
        Topic::Held,
        Topic::HoldExpired,
        Topic::Reminder,
        Topic::WaitEnded,
    ];

    /// Its name, in snake case.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Topic::Booked => "booked",
            Topic::Changed => "changed",
            Topic::Cancelled => "cancelled",
            Topic::NoShow => "no_show",
            Topic::Promoted => "promoted",
            Topic::Held => "held",
            Topic::HoldExpired => "hold_expired",
            Topic::Reminder => "reminder",
            Topic::WaitEnded => "wait_ended",
        }
    }
}

/// A user's notification preferences. Nothing is stored for the defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Preferences {
    /// In which language; `None` leaves it to the cluster.
    pub language: Option<Language>,
    /// The topics that the user has turned off.
    pub silent: BTreeSet<Topic>,
    /// How many minutes before a booking starts to be reminded of it; `None`: not at all.
    pub reminder_minutes: Option<u16>,
}

impl Preferences {
    /// Whether they are within bounds.
    pub(crate) fn are_valid(&self) -> bool {
        let bounds = MIN_REMINDER_MINUTES..=MAX_REMINDER_MINUTES;
        self.reminder_minutes.is_none_or(|it| bounds.contains(&it))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Booking(BookingId),
    /// An entry of a waitlist that is there no more.
    Wait(WaitId),
}

/// An email that an event calls for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Notification {
    pub email: EmailId,
    pub topic: Topic,
    /// The recipient; of an email to a guest, the host.
    pub user: UserId,
    pub subject: Subject,
}

/// The mail cursor in the ledger, and the counts of failed emails.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailOutbox {
    /// The first unprocessed record has this [`EmailId`] number or a higher one.
    pub cursor: u64,
    /// Emails that are tried again.
    pub waiting: u16,
    /// Emails that were given up.
    pub dead: u16,
    /// How many emails that were given up have been pushed out by newer ones.
    pub pushed_out: Added<7, u64>,
    /// The mail outage that the leader last reported.
    pub outage: Added<7, Outage>,
}

/// A time in which no email can be sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outage {
    pub since: Instant,
    pub reason: OutageReason,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutageReason {
    pub cause: OutageCause,
    /// The mail server's reply code, or [`NO_REPLY`].
    pub code: u16,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OutageCause {
    /// The connection could not be made, or broke.
    Connection,
    Timeout,
    Tls,
    /// The server refuses the session in its greeting, or in its reply to EHLO.
    Greeting,
    Login,
    /// The server refuses the sender's address.
    Sender,
    /// The server refuses every recipient or message.
    Messages,
    /// The folder of the file transport is not writable.
    Folder,
}

named! { OutageCause:
    OutageCause::Connection => "connection",
    OutageCause::Timeout => "timeout",
    OutageCause::Tls => "tls",
    OutageCause::Greeting => "greeting",
    OutageCause::Login => "login",
    OutageCause::Sender => "sender",
    OutageCause::Messages => "messages",
    OutageCause::Folder => "folder",
}

/// An email that could not be handed over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FailedEmail {
    pub email: EmailId,
    pub attempts: u16,
    pub tried_at: Instant,
    /// When it is tried again; `None` if it was given up.
    pub retry_at: Option<Instant>,
    pub trouble: Trouble,
}

/// Why an email could not be handed over. The mail server's text is not stored: it may name people.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Trouble {
    /// It could not be sent now, and may be later.
    Postponed {
        /// The mail server's reply code, or [`NO_REPLY`].
        code: u16,
    },
    /// The mail server does not take it.
    Refused {
        /// Its reply code; [`NO_REPLY`] if Mesto itself refused, because too many emails wait for an unverified address.
        code: u16,
    },
    /// It cannot be put into the form of a mail: the address is of no use.
    Malformed,
}

impl Trouble {
    /// The mail server's reply code, if it gave one.
    #[must_use]
    pub fn code(self) -> Option<u16> {
        match self {
            Trouble::Postponed { code } | Trouble::Refused { code } => {
                (code != NO_REPLY).then_some(code)
            }
            Trouble::Malformed => None,
        }
    }

    /// Whether trying again is of no use.
    #[must_use]
    pub fn is_final(self) -> bool {
        matches!(self, Trouble::Refused { .. } | Trouble::Malformed)
    }
}

/// The result of an attempt to send an email.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SendAttempt {
    pub email: EmailId,
    /// `None` if the email was handed over, or is no longer needed.
    pub trouble: Option<Trouble>,
    /// After how long to try again, in milliseconds.
    pub retry_in_ms: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MailCommand {
    /// Advances the mail cursor. If it is not at `from`, nothing happens and the reply says where it is. System only.
    AdvanceMail {
        from: u64,
        to: u64,
        /// The emails between the two that could not be handed over, at most [`MAX_REPORTED`].
        failed: Vec<SendAttempt>,
    },
    /// Records the results of retrying failed emails. System only.
    SettleEmails {
        /// At most [`MAX_REPORTED`]; emails that are no longer failed are skipped.
        emails: Vec<SendAttempt>,
    },
    /// Has a failed email tried at once, as if for the first time. Operator and admins.
    RetryEmail { email: EmailId },
    /// Gives a failed email up for good. Operator and admins.
    DropEmail { email: EmailId },
    /// Sets a user's notification preferences. The user or an admin.
    SetPreferences {
        user: UserId,
        preferences: Preferences,
    },
    /// Reports that no email can be sent, or with `None` that emails are sent again. System only.
    ReportOutage {
        reason: Option<OutageReason>,
        since: Since<7>,
    },
}

impl From<MailCommand> for Command {
    fn from(command: MailCommand) -> Command {
        Command::Mail(command)
    }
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
    let (topic, subject) = subject(&event.kind)?;
    let email = EmailId::assigned(event.index, event.ordinal);
    if let EventKind::GuestEmailDue { booking, .. } = event.kind {
        let booking = keys::BOOKING.get(store, booking)?;
        keys::booking_info::get(store, &booking).guest?;
        let user = booking.user;
        return Some(Notification {
            email,
            topic,
            user,
            subject,
        });
    }
    if let EventKind::AttendeeEmailDue {
        booking, number, ..
    } = event.kind
    {
        let user = of_attendee(store, (booking, number), topic)?;
        return Some(Notification {
            email,
            topic,
            user,
            subject,
        });
    }
    let user = match subject {
        Subject::Booking(booking) => of_booking(store, event, topic, booking, now)?,
        Subject::Wait(_) => match event.kind {
            EventKind::WaitEnded { user, .. } => user,
            _ => return None,
        },
    };
    // A suspended member keeps their bookings, and must be notified of changes to them.
    let is_news_of_booking = matches!(subject, Subject::Booking(_)) && topic != Topic::Reminder;
    keys::USER
        .get(store, user)
        .filter(|user| user.is_active() || is_news_of_booking)?
        .email?;
    let preferences = keys::PREFERENCES.get(store, user).unwrap_or_default();
    (!preferences.silent.contains(&topic)).then_some(Notification {
        email,
        topic,
        user,
        subject,
    })
}

/// The account of an attendee who is to be emailed, or the organiser's for an outsider. An email that a later change has overtaken is
/// left out, because that change has its own.
fn of_attendee(
    store: &dyn Store,
    (booking, number): (BookingId, u16),
    topic: Topic,
) -> Option<UserId> {
    let attendee = keys::ATTENDEE
        .get(store, (booking, number))
        .filter(|it| it.person.email.is_some())?;
    let booking = keys::BOOKING.get(store, booking)?;
    // An account that is listed under its old and its new address stays invited while either is.
    let is_same = |it: &Attendee| it.user.is_some() && it.user == attendee.user && it.is_invited();
    if !attendee.is_invited() && keys::ATTENDEE.all_of(store, booking.id).iter().any(is_same) {
        return None;
    }
    let is_on = attendee.is_invited() && booking.is_active();
    let preferences = attendee
        .user
        .and_then(|user| keys::PREFERENCES.get(store, user));
    let is_wanted = !preferences.is_some_and(|it| it.silent.contains(&topic));
    (is_wanted && is_on == (topic != Topic::Cancelled))
        .then_some(attendee.user.unwrap_or(booking.user))
}

/// The member to whom an event sends an invitation, if they still need one. It has no age limit: nothing else lets them know.
#[must_use]
pub fn invitee(store: &dyn Store, event: &Event) -> Option<User> {
    let EventKind::Identity(Identity::Invited { user }) = event.kind else {
        return None;
    };
    keys::USER
        .get(store, user)
        .filter(|user| crate::imports::needs_invitation(store, user))
}

/// Returns the booking's user if that user should be notified. Each booking of a series has an email of its own, because
/// calendar programs take one event from an email.
fn of_booking(
    store: &dyn Store,
    event: &Event,
    topic: Topic,
    booking: BookingId,
    now: Instant,
) -> Option<UserId> {
    let held = keys::BOOKING.get(store, booking)?;
    // A booking that moves to another space is cancelled in one and booked in the other; its user is notified once.
    if topic == Topic::Cancelled && held.cancelled_at.is_none() {
        return None;
    }
    // The user needs no email about the part that a desk change leaves at the old desk.
    if matches!(event.kind, EventKind::Booked { interval, .. } if interval.ends() <= event.at) {
        return None;
    }
    // Skip the reminder if the booking has started, been cancelled or moved by the time the email is sent.
    if let EventKind::ReminderDue { interval, .. } = event.kind {
        let is_still = held.cancelled_at.is_none() && held.interval == interval;
        return (is_still && interval.starts() > now).then_some(held.user);
    }
    // No email asks to confirm a hold that has ended or was extended: another email gives the new deadline.
    if let EventKind::HeldFor { until, .. } = event.kind
        && (until <= now || held.hold.is_none_or(|hold| hold.until != until))
    {
        return None;
    }
    (!is_covered_by_adjacent(store, event, topic, booking)).then_some(held.user)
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
    let beside = beside.filter(|it| {
        !matches!(
            it.kind,
            EventKind::GuestEmailDue { .. } | EventKind::AttendeeEmailDue { .. }
        )
    });
    let adjacent = beside.and_then(|beside| subject(&beside.kind));
    adjacent.is_some_and(|(other, of)| {
        let tells = matches!(
            (topic, other),
            (
                Topic::Booked,
                Topic::Promoted | Topic::Held | Topic::Changed
            ) | (Topic::Cancelled, Topic::HoldExpired)
        );
        of == Subject::Booking(booking) && tells
    })
}

/// The topic and subject of an event that causes an email.
#[must_use]
pub fn subject(kind: &EventKind) -> Option<(Topic, Subject)> {
    let of = |topic, booking: &BookingId| Some((topic, Subject::Booking(*booking)));
    match kind {
        EventKind::Booked { booking, .. } => of(Topic::Booked, booking),
        EventKind::Moved { booking, .. } => of(Topic::Changed, booking),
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
        | EventKind::AttendeeEmailDue { booking, topic, .. } => of(*topic, booking),
        EventKind::WaitEnded { wait, .. } => Some((Topic::WaitEnded, Subject::Wait(*wait))),
        _ => None,
    }
}
