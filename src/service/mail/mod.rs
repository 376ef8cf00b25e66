//! Outgoing email: rendering, transports, and the two ways that an email takes to a transport.
//!
//! ```text
//! request ─► MailQueue (this node's memory) ─ TokenEmail ───┐
//!                                                           ├─► render ─► Email ─► Transport: SMTP or files
//! ledger ──► outbox ─► Mailer (the leader) ─── BookingEmail ┘
//! ```
//!
//! No error holds an address, a subject or the text of a mail server's reply: errors get into logs, and those name people.

mod file;
mod i18n;
pub mod mailer;
mod mime;
pub mod outbox;
mod queue;
mod render;
mod smtp;

use std::fmt;

use futures_util::future::BoxFuture;
use mesto_booking::{Instant, mail::Trouble};
use thiserror::Error;

pub use file::{FileTransport, FolderKind};
pub use lettre::message::Mailbox as Sender;
pub use queue::{MailQueue, QueueFull};
pub use render::{BookingEmail, EMAIL_VERIFICATION_PATH, PASSWORD_RESET_PATH, TokenEmail};
pub use smtp::{SmtpOptions, SmtpTls, SmtpTransport};

/// A rendered email, ready to send. Its `Debug` shows only the id, because the text may hold a token.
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
    /// A `text/calendar` attachment, with its method.
    pub calendar: Option<(String, &'static str)>,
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
    Rejected(Trouble),
    /// No email can be sent now, and this one is not at fault.
    #[error("the mail transport is unavailable: {0}")]
    Unavailable(&'static str),
}

pub trait Transport: Send + Sync + fmt::Debug + 'static {
    /// Sends one email, within a bounded time.
    fn send<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<(), SendError>>;
}

#[cfg(test)]
mod fixtures {
    use mesto_booking::{accounts::token::Purpose, settings::Language};

    use super::TokenEmail;
    use crate::accounts::sessions::Secret;

    pub(super) fn password_reset(to: &str) -> TokenEmail {
        TokenEmail {
            to: to.parse().expect("an address"),
            language: Language::Russian,
            message_id: "id1".to_owned(),
            at_ms: 1_772_433_000_000,
            purpose: Purpose::PasswordReset,
            token: Secret::new("s3cret".to_owned()),
        }
    }
}
