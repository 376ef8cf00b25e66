//! Answers that are kept for as long as they hold.
//!
//! What is free is asked for far more often than it changes. An answer holds while nothing has changed from which it was
//! worked out, which the state itself can tell ([`Store::changed_at`](mesto_booking::Store::changed_at)), and while no slot
//! has started that it offers. Whether it does is asked in the very view of the state in which it would be worked out anew:
//! a kept answer is as fresh as a new one.

use std::sync::Arc;

use bytes::Bytes;
use mesto_booking::{Instant, Interval, ids::SpaceId, query};

use crate::ReadView;

/// An answer as it is sent.
#[derive(Debug, Clone)]
pub struct Text {
    /// All of it.
    pub bytes: Bytes,
    /// Twenty hexadecimal digits that another text does not have.
    pub hash: Arc<str>,
}

impl From<Vec<u8>> for Text {
    fn from(bytes: Vec<u8>) -> Self {
        let hash = blake3::hash(&bytes).to_hex();
        Self {
            bytes: bytes.into(),
            hash: Arc::from(&hash[..20]),
        }
    }
}

/// An answer, and what it rests on.
#[derive(Debug, Clone)]
pub(super) struct Cached {
    pub(super) text: Text,
    pub(super) basis: Basis,
}

/// What an answer about a space rests on.
#[derive(Debug, Clone, Copy)]
pub(super) struct Basis {
    /// The space.
    pub(super) space: SpaceId,
    /// Bookings of when were looked at.
    pub(super) around: Option<Interval>,
    /// The log index of the state.
    pub(super) index: u64,
    /// From when on it holds.
    pub(super) since: Instant,
    /// Until when, at the latest.
    pub(super) until: Option<Instant>,
}

impl Basis {
    /// Whether the answer would be the same now.
    pub(super) fn holds(&self, view: &ReadView<'_>) -> bool {
        view.now >= self.since
            && self.until.is_none_or(|until| view.now < until)
            && query::free_desks_changed_at(view.store, self.space, self.around)
                .is_some_and(|changed| changed <= self.index)
    }
}
