//! Entries of the availability cache, and when they become invalid.
//!
//! Availability is read far more often than it changes. A cached response is valid while nothing
//! that it was computed from has changed, which the state can tell
//! ([`Store::changed_at`](mesto_booking::Store::changed_at)), and while no slot that it offers has
//! started or ended. This is checked in the same read view in which it would be recomputed, so a
//! cached response is as fresh as a new one.

use std::sync::Arc;

use bytes::Bytes;
use mesto_booking::{Instant, Interval, query, values::SpaceId};

use crate::shared::ReadView;

/// A response body with its hash.
#[derive(Debug, Clone)]
pub struct CachedBody {
    pub bytes: Bytes,
    /// The first twenty hexadecimal digits of the body's hash.
    pub hash: Arc<str>,
}

impl From<Vec<u8>> for CachedBody {
    fn from(bytes: Vec<u8>) -> Self {
        let hash = blake3::hash(&bytes).to_hex();
        Self { bytes: bytes.into(), hash: Arc::from(&hash[..20]) }
    }
}

/// A cached response body, and when it is valid.
#[derive(Debug, Clone)]
pub(crate) struct Cached {
    pub(crate) text: CachedBody,
    pub(crate) validity: Validity,
}

/// The conditions under which a cached response about a space is valid.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Validity {
    pub(crate) space: SpaceId,
    pub(crate) is_private: bool,
    /// The interval whose bookings were read.
    pub(crate) around: Option<Interval>,
    /// The log index of the state.
    pub(crate) index: u64,
    /// The time from which it is valid.
    pub(crate) since: Instant,
    /// The time at which it becomes invalid at the latest.
    pub(crate) until: Option<Instant>,
}

impl Validity {
    /// Whether the response would be the same now.
    pub(crate) fn is_valid(&self, view: &ReadView<'_>) -> bool {
        !(self.is_private && view.sees_only_public)
            && view.now >= self.since
            && self.until.is_none_or(|until| view.now < until)
            && query::free_desks_changed_at(view.store, self.space, self.around)
                .is_some_and(|changed| changed <= self.index)
    }
}
