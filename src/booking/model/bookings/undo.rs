//! The records from which a move is undone.

use super::booking::Booking;
use crate::model::{Actor, Answer, Attendee, Response};
use crate::values::{DeskId, Instant, Interval, MINUTE_MS};
use serde::{Deserialize, Serialize};

/// How long after making or moving a booking the same caller can undo that.
pub const MAKER_UNDO_WITHIN_MS: u64 = 2 * MINUTE_MS;

/// A booking as it was before its last move. It is stored for as long as the move can be undone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastMove {
    /// The log index of the move.
    pub(crate) index: u64,
    pub(crate) at: Instant,
    pub(crate) actor: Actor,
    pub before: Booking,
    /// The desk and the time that it moved to.
    pub(crate) to: (DeskId, Interval),
    pub(crate) replies: Vec<FormerReply>,
    /// Its answers, if it left the desk that asked for them.
    pub(crate) answers: Option<Vec<Answer>>,
    pub(crate) is_undone: bool,
}

impl LastMove {
    /// Whether the move was the early end of a running booking. No other move of one is saved.
    pub(crate) fn is_end(&self) -> bool {
        self.before.interval.starts() <= self.at
    }

    /// The last moment of its Undo.
    pub fn deadline(&self) -> Instant {
        self.at.plus_ms(MAKER_UNDO_WITHIN_MS)
    }
}

/// An attendee's reply and arrival before a move.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct FormerReply {
    pub(crate) number: u16,
    pub(crate) response: Option<Response>,
    pub(crate) arrived_at: Option<Instant>,
}

impl FormerReply {
    /// `None` if there is nothing to put back.
    pub(crate) fn of(attendee: &Attendee) -> Option<Self> {
        let Attendee { number, arrived_at, .. } = *attendee;
        let response = attendee.response();
        (response.is_some() || arrived_at.is_some()).then_some(Self {
            number,
            response,
            arrived_at,
        })
    }
}

/// The last change of a series, if it only moved dates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SeriesMove {
    pub(crate) index: u64,
    /// The version that it gave the intent.
    pub(crate) version: u32,
    /// The former replies to the whole series.
    pub(crate) replies: Vec<FormerReply>,
}
