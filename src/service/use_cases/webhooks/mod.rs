//! Webhooks: administration, signing and the HTTP client.
//!
//! A [`Post`] is a complete request, signed by the Standard Webhooks convention
//! (<https://github.com/standard-webhooks/standard-webhooks/blob/main/spec/standard-webhooks.md>).
//! A [`WebhookClient`] delivers it. [`HttpWebhookClient`] is the real one, and the only place from
//! which a node calls addresses that its users chose; [`ssrf`] decides which of them it may call.
//!
//! No error holds an address, a secret or a receiver's response: errors get into logs.

pub mod admin;
mod client;
mod message;
mod retry_after;
pub mod ssrf;

use std::fmt;

use futures_util::future::BoxFuture;

pub use client::{HttpWebhookClient, Resolve, SystemResolver};
pub use message::{Signed, secret_text, sign, write};

use mesto_booking::model::{DeliveryFailure, WebhookUrl};
use mesto_booking::values::MessageId;

/// A delivery, ready to send.
#[derive(Clone, PartialEq, Eq)]
pub struct Post {
    /// The same for every attempt, on every node.
    pub id: MessageId,
    pub url: WebhookUrl,
    /// The body, as JSON.
    pub body: String,
    /// The timestamp and the signature over it and the body.
    pub signed: Signed,
}

impl fmt::Debug for Post {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Post({})", self.id)
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DeliveryError {
    pub trouble: DeliveryFailure,
    /// The wait that the receiver asks for in its `Retry-After`.
    pub retry_after_ms: Option<u64>,
}

impl From<DeliveryFailure> for DeliveryError {
    fn from(trouble: DeliveryFailure) -> Self {
        Self { trouble, retry_after_ms: None }
    }
}

pub trait WebhookClient: Send + Sync + fmt::Debug + 'static {
    /// Delivers one message, within a bounded time.
    fn deliver<'a>(&'a self, post: &'a Post) -> BoxFuture<'a, Result<(), DeliveryError>>;
}
