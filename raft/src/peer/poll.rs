//! The short form of a status poll.
//!
//! A member's status rarely changes, so the request names the one that the caller has, as HTTP's
//! `If-None-Match` does, and the answer leaves that out.

use std::time::Duration;

use bytes::Bytes;
use serde::{Deserialize, Serialize};

use crate::peer::messages::PeerStatus;
use crate::peer::report::{self, NodeReport};

/// The hash of an encoded status, and the body of the request. Its length tells it from the other
/// bodies of a `Status` message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StatusTag(pub(crate) [u8; 8]);

impl StatusTag {
    fn of(encoded: &[u8]) -> Self {
        Self(*blake3::hash(encoded).as_bytes().first_chunk().expect("a hash has 32 bytes"))
    }
}

#[derive(Serialize, Deserialize)]
pub(crate) struct PollAnswer {
    pub(crate) clock_ms: u64,
    pub(crate) staleness: Option<Duration>,
    /// The status and its report, without the clock, unless the caller has them.
    pub(crate) changed: Option<Bytes>,
}

/// The result of a poll in either form.
#[derive(Clone)]
pub(crate) struct Polled {
    pub(crate) tag: StatusTag,
    pub(crate) status: PeerStatus,
    pub(crate) report: Option<NodeReport>,
    /// The member's applied index covers every write that was acknowledged this long ago.
    pub(crate) staleness: Option<Duration>,
}

impl Polled {
    /// Reads a whole status, as [`report::encode`] writes it.
    pub(crate) fn decode(encoded: &[u8]) -> Option<Self> {
        let (status, report) = report::decode(encoded)?;
        Some(Self { tag: StatusTag::of(encoded), status, report, staleness: None })
    }
}

impl PollAnswer {
    pub(crate) fn new(
        known: StatusTag,
        staleness: Option<Duration>,
        status: &PeerStatus,
        mut report: NodeReport,
    ) -> Self {
        let clock_ms = std::mem::take(&mut report.clock_ms);
        let encoded = report::encode(&report::request(), status, || report);
        let changed = (StatusTag::of(&encoded) != known).then(|| encoded.into());
        Self { clock_ms, staleness, changed }
    }

    /// Completes the answer with the status that the request has named.
    pub(crate) fn complete(self, known: Option<Polled>) -> Option<Polled> {
        let mut polled = match self.changed {
            Some(encoded) => Polled::decode(&encoded)?,
            None => known?,
        };
        polled.report.as_mut()?.clock_ms = self.clock_ms;
        polled.staleness = self.staleness;
        Some(polled)
    }
}
