//! A request to write, with its idempotency key, and its result.

use super::limits::IDEMPOTENCY_KEY_BYTES;
use crate::shared::Context;
use mesto_booking::values::Amount;
use mesto_booking::{Fingerprint, Outcome};
use std::fmt;

/// A client's `Idempotency-Key`: 1 to 255 visible ASCII characters.
#[derive(Clone, PartialEq, Eq)]
pub struct IdempotencyKey(String);

impl IdempotencyKey {
    /// Parses the header's value.
    pub fn parse(text: &str) -> Option<Self> {
        let is_valid = (1..=IDEMPOTENCY_KEY_BYTES).contains(&text.len())
            && text.bytes().all(|byte| byte.is_ascii_graphic());
        is_valid.then(|| Self(text.to_owned()))
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for IdempotencyKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The idempotency key and fingerprint of a write, and its request's context.
#[derive(Debug, Clone)]
pub struct Write {
    pub context: Context,
    /// The client's key, if it sent one.
    pub key: Option<IdempotencyKey>,
    /// The fingerprint of the client's original request.
    pub fingerprint: Fingerprint,
    /// When the new terms start, for a write that changes a plan or a team.
    pub terms_start: TermsStart,
    /// The most that its bookings may add to what is invoiced.
    pub max_amount: Option<Amount>,
}

impl Write {
    /// A write without a client's key.
    pub fn unkeyed(context: &Context) -> Self {
        Self {
            context: context.clone(),
            key: None,
            fingerprint: Fingerprint::of(&[]),
            terms_start: TermsStart::default(),
            max_amount: None,
        }
    }

    /// One of a request's several writes, with a key of its own. No client's key has a space, so
    /// none can equal it.
    #[must_use]
    pub fn step(&self, name: impl fmt::Display) -> Self {
        let key = self.key.as_ref().map(|key| IdempotencyKey(format!("{} {name}", key.0)));
        Self { key, ..self.clone() }
    }
}

/// The outcome of a command that the state machine has accepted.
#[derive(Debug, Clone)]
pub struct Proposed {
    /// The log index at which it was first decided. A retry gets the same index.
    pub index: u64,
    pub outcome: Outcome,
}

/// When the new terms of a write begin.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum TermsStart {
    #[default]
    ThisMonth,
    NextMonth,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_visible_ascii_and_bounded() {
        assert!(IdempotencyKey::parse("a").is_some());
        assert!(IdempotencyKey::parse(&"~".repeat(255)).is_some());
        for bad in ["", " ", "a b", "ключ", "a\u{7f}", &"a".repeat(256)] {
            assert_eq!(IdempotencyKey::parse(bad), None, "{bad:?}");
        }
    }
}
