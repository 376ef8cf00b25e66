//! Forwarding of emails with a token, from a node that cannot send them to the queue of another.

use mesto_booking::model::Language;
use mesto_booking::values::{Added, codec, text};

use super::{EmailKind, TokenEmail};
use crate::use_cases::{Secret, Service};

/// The recipient, language, message id, time, purpose and token. The receiver adds the branding
/// from its own state.
type Forwarded = (text::Email, Language, String, u64, EmailKind, String);

impl TokenEmail {
    /// The message for [`Service::queue_forwarded_email`]. It holds the token, so it must travel
    /// encrypted.
    pub fn to_forward(&self) -> Vec<u8> {
        let to = self.to.clone();
        let id = self.message_id.clone();
        let token = self.token.reveal().to_owned();
        let forwarded: Forwarded = (to, self.language, id, self.at_ms, self.purpose, token);
        codec::encode(&(forwarded, Added::<9, _>(self.about.clone())))
    }
}

impl Service {
    /// Queues an email that another node has forwarded. Returns whether it was queued.
    pub fn queue_forwarded_email(&self, message: &[u8]) -> bool {
        let Ok((forwarded, about)) = codec::decode::<(Forwarded, Added<9, String>)>(message) else {
            return false;
        };
        let (to, language, message_id, at_ms, purpose, token) = forwarded;
        let email = TokenEmail {
            to,
            about: about.into_inner(),
            name: None,
            language,
            message_id,
            at_ms,
            purpose,
            token: Secret::new(token),
            brand: self.brand(),
        };
        self.mail_queue.push(email).is_ok()
    }
}
