//! Request and response bodies of notification preferences and the outbox of failed emails.

use mesto_booking::model::{MailFailure, Outage, Preferences, Topic};
use mesto_booking::rules::mail::notification::{self, Subject};
use mesto_booking::values::ids::index_of;
use mesto_service::use_cases::mail::{outage_advice, outage_reply_code};
use mesto_service::use_cases::{MailState, MailStatus, ShownEmail};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{accounts::wire::language::LanguageBody, webhooks::wire::WebhookBody, wire::show_utc};

/// A user's choice of emails and their language.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NotificationsBody {
    /// In which language; `null` for the cluster's.
    #[serde(default)]
    pub language: Option<LanguageBody>,
    /// When a desk was booked.
    #[serde(default = "yes")]
    pub booked: bool,
    /// When a booking has another desk or another time.
    #[serde(default = "yes")]
    pub changed: bool,
    /// When a booking was cancelled.
    #[serde(default = "yes")]
    pub cancelled: bool,
    /// Whether to email when a booking is released as a no-show.
    #[serde(default = "yes")]
    pub no_show: bool,
    /// When the user got a desk from a waitlist.
    #[serde(default = "yes")]
    pub promoted: bool,
    /// When a waitlist holds a desk for the user.
    #[serde(default = "yes")]
    pub held: bool,
    /// When a hold was not confirmed in time.
    #[serde(default = "yes")]
    pub hold_expired: bool,
    /// When a waitlist entry ended without a desk.
    #[serde(default = "yes")]
    pub wait_ended: bool,
    /// How many minutes before a booking starts to be reminded of it, 5 to 10080; `null` or left out: not at all.
    #[serde(default)]
    #[schema(minimum = 5, maximum = 10080)]
    pub reminder_minutes: Option<u16>,
}

/// The state of outgoing email and webhooks.
#[derive(Debug, Serialize, ToSchema)]
pub struct OutboxBody {
    /// The log index up to which the ledger has been processed.
    pub worked_off: u64,
    /// How many emails will be retried.
    pub waiting: u16,
    /// How many emails were given up.
    pub dead: u16,
    /// How many more were given up, and have been pushed out of the list by newer ones.
    pub pushed_out: u64,
    /// Set while no email can be sent. Emails then wait, and are sent later.
    pub outage: Option<MailOutageBody>,
    /// How many password reset and verification emails wait on the node that responds.
    pub token_emails_waiting: usize,
    /// How many of those it has given up since it started.
    pub token_emails_failed: u64,
    /// A page of the emails that will be retried or were given up, oldest first.
    pub items: Vec<FailedEmailBody>,
    /// The cursor of the next page.
    pub next_cursor: Option<String>,
    /// Webhooks whose next message could not be delivered, including those that gave up; the same on each page.
    pub webhooks: Vec<WebhookBody>,
}

/// A time in which no email can be sent.
#[derive(Debug, Serialize, ToSchema)]
pub struct MailOutageBody {
    /// When it began.
    pub since: String,
    /// `connection`, `timeout` or `tls`; what the server refuses: `greeting`, `login`, `sender` or all `messages`; or the `folder` of
    /// the file transport.
    pub cause: &'static str,
    /// The mail server's code, if it gave one.
    pub smtp_code: Option<u16>,
    /// An explanation and a remedy in English, where the cause alone would mislead: Microsoft 365 no longer accepts a password.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub advice: Option<&'static str>,
}

/// An email that could not be sent.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = StuckLetterBody)]
pub struct FailedEmailBody {
    /// Its id.
    #[schema(example = "ltr_0000000002000")]
    pub id: String,
    /// The kind of email, as in `/me/notifications`.
    pub topic: Option<&'static str>,
    /// About which booking, where it is about one.
    pub booking: Option<String>,
    /// How often it was tried.
    pub attempts: u16,
    /// When it was tried last.
    pub tried_at: String,
    /// When it is tried again; `null` if it was given up.
    pub retry_at: Option<String>,
    /// The cause of the failure: `postponed`, `refused` or `malformed`.
    pub trouble: &'static str,
    /// The mail server's code, if it gave one.
    pub smtp_code: Option<u16>,
}

fn yes() -> bool {
    true
}

impl NotificationsBody {
    pub fn parse(&self) -> Preferences {
        let wanted = |topic: &Topic| match topic {
            Topic::Booked => self.booked,
            Topic::Changed => self.changed,
            Topic::Cancelled => self.cancelled,
            Topic::NoShow => self.no_show,
            Topic::Promoted => self.promoted,
            Topic::Held => self.held,
            Topic::HoldExpired => self.hold_expired,
            Topic::WaitEnded => self.wait_ended,
            // Reminders are turned off through `reminder_minutes`.
            Topic::Reminder => true,
        };

        let language = self.language.map(|body| body.0);
        let silent = Topic::ALL.into_iter().filter(|topic| !wanted(topic));
        Preferences { language, silent: silent.collect(), reminder_minutes: self.reminder_minutes }
    }

    pub fn show(preferences: &Preferences) -> Self {
        let wanted = |topic| !preferences.silent.contains(&topic);
        Self {
            language: preferences.language.map(LanguageBody),
            booked: wanted(Topic::Booked),
            changed: wanted(Topic::Changed),
            cancelled: wanted(Topic::Cancelled),
            no_show: wanted(Topic::NoShow),
            promoted: wanted(Topic::Promoted),
            held: wanted(Topic::Held),
            hold_expired: wanted(Topic::HoldExpired),
            wait_ended: wanted(Topic::WaitEnded),
            reminder_minutes: preferences.reminder_minutes,
        }
    }
}

impl OutboxBody {
    pub fn show(state: &MailState) -> Self {
        let MailStatus { outbox, queue, outage } = state.status;
        Self {
            worked_off: index_of(outbox.cursor),
            waiting: outbox.waiting,
            dead: outbox.dead,
            pushed_out: outbox.pushed_out.unwrap_or(0),
            outage: outage.map(|Outage { since, reason }| MailOutageBody {
                since: show_utc(since),
                cause: reason.cause.name(),
                smtp_code: outage_reply_code(reason),
                advice: outage_advice(reason),
            }),
            token_emails_waiting: queue.waiting,
            token_emails_failed: queue.failed,
            items: state.failed.items.iter().map(FailedEmailBody::show).collect(),
            next_cursor: state.failed.next.map(|next| next.to_string()),
            webhooks: state.failing.iter().map(WebhookBody::show).collect(),
        }
    }
}

impl FailedEmailBody {
    fn show(shown: &ShownEmail) -> Self {
        let failed = &shown.failed;
        let subject = shown.event.as_ref().and_then(|event| notification::subject(&event.kind));
        let trouble = match failed.trouble {
            MailFailure::Postponed { .. } => "postponed",
            MailFailure::Refused { .. } => "refused",
            MailFailure::Malformed => "malformed",
        };

        Self {
            id: failed.email.to_string(),
            topic: subject.map(|(topic, _)| topic.name()),
            booking: subject.and_then(|(_, about)| match about {
                Subject::Booking(booking) => Some(booking.to_string()),
                Subject::Wait(_) => None,
            }),
            attempts: failed.attempts,
            tried_at: show_utc(failed.tried_at),
            retry_at: failed.retry_at.map(show_utc),
            trouble,
            smtp_code: failed.trouble.code(),
        }
    }
}
