//! The mail outbox: how far the emails of the ledger have been sent.
//!
//! There is no queue of waiting emails. The ledger is the queue: a cursor says how far it has been
//! processed, and [`notification`](crate::rules::mail::notification) says for each later record who
//! must be notified. So a booking writes nothing for its email, and none can be lost or made up.
//! Only an email that could not be handed over is stored, as a [`FailedEmail`], so that the cursor
//! can move on.
//!
//! An email is named by the record that causes it: the same [`EmailId`] on every node, at every
//! attempt.

use crate::model::Language;
use crate::values::named::named;
use crate::values::{Added, AddedFlag, EmailId, HOUR_MS, Instant, Since, UserId, gate};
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

/// The shortest time between a reminder and its booking's start, in minutes.
pub const MIN_REMINDER_MINUTES: u16 = 5;
/// The longest such time: a week.
pub const MAX_REMINDER_MINUTES: u16 = 10_080;

/// In place of a reply code: the mail server has not replied, or the email was not offered to it.
pub const NO_REPLY: u16 = 0;

/// The most failed emails that wait for a retry; further ones are given up at once. The same number
/// of given-up emails is kept; further ones push out the oldest.
pub const fn max_failed_emails(format: u32) -> u16 {
    if gate::HAS_LARGE_OUTBOX.is_enabled(format) { 4_096 } else { 256 }
}

/// The topic of an email. A user can turn each topic off.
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

    /// Whether an email on this topic tells that the booking is gone.
    pub fn is_removal(self) -> bool {
        matches!(self, Topic::Cancelled | Topic::NoShow | Topic::HoldExpired)
    }

    /// Its name, in snake case.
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
    /// The language of the user's emails; `None` means the cluster's.
    pub language: Option<Language>,
    /// The topics that the user has turned off.
    pub silent: BTreeSet<Topic>,
    /// How many minutes before a booking's start the user is reminded; `None` for no reminders.
    pub reminder_minutes: Option<u16>,
}

impl Preferences {
    /// Whether the time of the reminder is within its bounds.
    pub(crate) fn are_valid(&self) -> bool {
        let bounds = MIN_REMINDER_MINUTES..=MAX_REMINDER_MINUTES;
        self.reminder_minutes.is_none_or(|minutes| bounds.contains(&minutes))
    }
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
    /// The cursor since which emails go to a mail server; `None` while they go to files.
    pub sent_from: Added<12, u64>,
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
    pub trouble: MailFailure,
}

/// Why an email could not be handed over. The mail server's text is not stored: it may name people.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MailFailure {
    /// It could not be sent now, and may be later.
    Postponed {
        /// The mail server's reply code, or [`NO_REPLY`].
        code: u16,
    },
    /// The mail server has refused it.
    Refused {
        /// Its reply code; [`NO_REPLY`] if Mesto itself refused, because too many emails wait that
        /// are over a rate limit.
        code: u16,
    },
    /// No email can be built for it, because the address is unusable.
    Malformed,
}

impl MailFailure {
    /// The mail server's reply code, if it gave one.
    pub fn code(self) -> Option<u16> {
        match self {
            MailFailure::Postponed { code } | MailFailure::Refused { code } => {
                (code != NO_REPLY).then_some(code)
            }
            MailFailure::Malformed => None,
        }
    }

    /// Whether the failure is permanent, so that the email is not retried.
    pub fn is_final(self) -> bool {
        matches!(self, MailFailure::Refused { .. } | MailFailure::Malformed)
    }
}

/// The result of an attempt to send an email.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SendAttempt {
    pub email: EmailId,
    /// `None` if the email was handed over, or is no longer needed.
    pub trouble: Option<MailFailure>,
    /// After how long to try again, in milliseconds.
    pub retry_in_ms: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MailCommand {
    /// Advances the mail cursor. If it is not at `from`, nothing happens and the reply says where
    /// it is. System only.
    AdvanceMail {
        from: u64,
        to: u64,
        /// The emails between the two that could not be handed over, at most [`MAX_REPORTED`].
        failed: Vec<SendAttempt>,
        has_mail_server: AddedFlag<12>,
    },
    /// Records the results of retrying failed emails. System only.
    SettleEmails {
        /// At most [`MAX_REPORTED`]; emails that are no longer failed are skipped.
        emails: Vec<SendAttempt>,
    },
    /// Makes a failed email due at once, as if for the first time. Operator and admins.
    RetryEmail { email: EmailId },
    /// Gives a failed email up for good. Operator and admins.
    DropEmail { email: EmailId },
    /// Sets a user's notification preferences. The user or an admin.
    SetPreferences { user: UserId, preferences: Preferences },
    /// Reports that no email can be sent, or with `None` that emails are sent again. System only.
    ReportOutage { reason: Option<OutageReason>, since: Since<7> },
}
