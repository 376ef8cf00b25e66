//! Mail: what a letter is, and who carries it away.
//!
//! A [`Mail`] is complete: addressed, written in the reader's language, with its date and its `Message-ID`. A [`Carrier`] takes
//! it or says why not, and only two answers are told apart, by what the asker may conclude. [`Undelivered::Letter`] is about
//! this letter: others may go. [`Undelivered::Carrier`] is about the carrier: nothing goes now, and this letter is none the
//! worse.
//!
//! No error holds an address, a subject or what a mail server said in words: errors get into logs, and those name people.

pub mod express;
mod file;
pub mod mailer;
mod mime;
pub mod outbox;
pub mod postman;
mod render;
mod smtp;
pub mod spool;

use std::fmt;

use futures_util::future::BoxFuture;
use thiserror::Error;

pub use file::FileCarrier;
pub use render::{Occasion, render};
pub use smtp::{SmtpCarrier, SmtpOptions, SmtpTls};

use mesto_booking::{Instant, mail::Trouble};

/// From whom letters come: an address, with a name or without.
pub use lettre::message::Mailbox as Sender;

/// A letter, ready to go.
#[derive(Clone, PartialEq, Eq)]
pub struct Mail {
    /// What stands between the angle brackets of its `Message-ID`: the same at every try, on every node.
    pub id: String,
    /// To which address.
    pub to: String,
    /// In which language, as a tag.
    pub language: &'static str,
    /// The subject.
    pub subject: String,
    /// The text for programs that show none other.
    pub text: String,
    /// The same as HTML.
    pub html: String,
    /// A calendar's `text/calendar`, with its method.
    pub calendar: Option<(String, &'static str)>,
    /// When it was written.
    pub at: Instant,
}

impl fmt::Debug for Mail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Mail({})", self.id)
    }
}

/// Why a letter did not go.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum Undelivered {
    /// It is about this letter.
    #[error("the letter was not taken: {0:?}")]
    Letter(Trouble),
    /// Nothing can be carried now.
    #[error("no mail can be carried now: {0}")]
    Carrier(&'static str),
}

/// Carries letters away.
pub trait Carrier: Send + Sync + fmt::Debug + 'static {
    /// Carries one away, within a bounded time.
    fn carry<'a>(&'a self, mail: &'a Mail) -> BoxFuture<'a, Result<(), Undelivered>>;
}
