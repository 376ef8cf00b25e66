//! Outgoing email: rendering, transports, and the two ways that an email takes to a transport.
//!
//! ```text
//! request ─► MailQueue (this node's memory) ─ TokenEmail ───┐
//!                                                           ├─► render ─► Email ─► Transport: SMTP or files
//! ledger ──► plan ─► Mailer (the leader) ───── BookingEmail ┘
//! ```
//!
//! No error holds an address, a subject or the text of a mail server's reply: errors get into logs,
//! and those name people. Only an [`SmtpReport`] quotes a reply, for the person who asked for a
//! test.

mod access_email;
mod account_email;
mod address_guard;
mod amount;
mod booking_email;
mod booking_event;
mod booking_rows;
mod booking_sections;
mod brand;
mod example;
mod extras;
mod file;
mod forward;
pub(crate) mod health;
pub(crate) mod i18n;
mod legal_links;
mod link_email;
mod mime;
mod mime_reader;
mod notice;
mod oauth;
pub mod outbox;
pub(crate) mod plan;
mod queue;
mod quoting;
mod render;
mod section;
mod security_email;
mod series_email;
pub(crate) mod smtp;
mod smtp_options;
mod smtp_reply;
mod smtp_report;
mod smtp_session;
pub(crate) mod throttle;

use std::{fmt, time::Duration};

use futures_util::future::BoxFuture;
use mesto_booking::Instant;
use mesto_booking::model::{MailFailure, NO_REPLY, OutageCause, OutageReason};
use thiserror::Error;

use super::branding::images::Image;
pub use account_email::{EMAIL_VERIFICATION_PATH, EmailKind, PASSWORD_RESET_PATH, TokenEmail};
use booking_email::BookingEmail;
pub(crate) use booking_event::has_proven_authors;
pub use brand::Brand;
pub use example::{ExampleEmail, mark_as_example};
pub use file::{ACCOUNTS_HEADER, FileTransport, FolderKind};
pub use i18n::languages;
pub use lettre::message::Mailbox as Sender;
pub use mime_reader::EmailText;
pub use oauth::parse_token_url;
pub use plan::StatedOrigin;
pub(crate) use plan::language_of;
pub use queue::{MailQueue, QueueFull, QueueHost, QueueStatus};
pub(crate) use quoting::{host_name, is_proven, reaches_attendee};
pub(crate) use render::when_in;
pub use smtp::SmtpTransport;
pub use smtp_options::{SmtpLogin, SmtpOptions, SmtpTls, helo_name};
pub use smtp_reply::{outage_advice, outage_reply_code};
pub use smtp_report::{SmtpProblem, SmtpReport};
pub(crate) use throttle::Throttle;

/// A rendered email, ready to send. Its `Debug` shows only the id, because the text may hold a
/// token.
#[derive(Clone, PartialEq, Eq)]
pub struct Email {
    /// The `Message-ID` without its angle brackets: the same for every attempt, on every node.
    pub id: String,
    pub to: String,
    /// A language tag, such as `en`.
    pub language: &'static str,
    pub subject: String,
    pub text: String,
    pub html: String,
    /// Its iTIP messages (RFC 5546), each with its method and one event.
    pub calendars: Vec<(String, &'static str)>,
    /// The address that a reply goes to, instead of the sender's.
    pub reply_to: Option<String>,
    /// The URL at which the recipient can stop such emails.
    pub unsubscribe: Option<String>,
    /// The image that `html` refers to.
    pub logo: Option<Image>,
    pub at: Instant,
}

impl fmt::Debug for Email {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Email({})", self.id)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum SendError {
    /// The problem is with this email; others may be sent.
    #[error("the email was rejected: {0:?}")]
    Rejected(MailFailure),
    /// The server did not take this email, and it is not known whether it would take another.
    #[error("the mail server did not take the email (code {code})")]
    Inconclusive {
        /// The reply code, or [`NO_REPLY`].
        code: u16,
        /// Whether the reply speaks of the sender, its login or its quota.
        blames_account: bool,
    },
    /// The server got the whole email and did not reply, so it may have taken it.
    #[error("the mail server did not confirm the email")]
    Unconfirmed,
    /// No email can be sent now, and this one is not at fault.
    #[error("the mail transport is unavailable: {} (code {})", .0.cause.name(), outage_reply_code(*.0).unwrap_or(NO_REPLY))]
    Unavailable(OutageReason),
}

impl SendError {
    /// An outage without a reply of the server.
    pub fn unavailable(cause: OutageCause) -> Self {
        Self::Unavailable(OutageReason { cause, code: NO_REPLY })
    }

    /// The error as the outbox records it.
    pub(crate) fn trouble(self) -> MailFailure {
        match self {
            Self::Rejected(trouble) => trouble,
            Self::Unconfirmed => MailFailure::Postponed { code: NO_REPLY },
            Self::Inconclusive { code, .. } => MailFailure::Postponed { code },
            Self::Unavailable(reason) => {
                MailFailure::Postponed { code: outage_reply_code(reason).unwrap_or(NO_REPLY) }
            }
        }
    }
}

pub trait Transport: Send + Sync + fmt::Debug + 'static {
    /// Sends one email, within a bounded time.
    fn send<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<(), SendError>>;

    /// Like [`Self::send`], but fails unless the server is ready for the content within `timeout`.
    /// Up to that point, giving up cannot lead to a second copy.
    fn send_promptly<'a>(
        &'a self,
        email: &'a Email,
        _timeout: Duration,
    ) -> BoxFuture<'a, Result<(), SendError>> {
        self.send(email)
    }
}

#[cfg(test)]
mod fixtures {
    use mesto_booking::model::Language;

    use super::TokenEmail;
    use crate::use_cases::Secret;

    pub(super) fn password_reset(to: &str) -> TokenEmail {
        TokenEmail {
            to: to.parse().expect("an address"),
            language: Language::Russian,
            message_id: "id1".to_owned(),
            at_ms: 1_772_433_000_000,
            about: None,
            name: None,
            purpose: super::EmailKind::PasswordReset,
            token: Secret::new("s3cret".to_owned()),
            brand: super::Brand::default(),
        }
    }
}
