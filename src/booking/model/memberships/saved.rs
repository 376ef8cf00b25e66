//! Saved charges, which an Undo restores exactly.
//!
//! They are saved before a change of terms, a waiver, a move or a cancellation.
//!
//! Settling again would not do that: who pays depends on the order in which things happened. A
//! change saves the days of its member, and of the colleagues who take over time that the team gets
//! back. A later change is its Undo if it returns to the same terms.

use super::charges::{DayCharges, MinutesByKind};
use super::terms::Terms;
use crate::values::{BookingId, HOUR_MS, Instant, Month, PassId, SeriesId, Since, UserId};
use serde::{Deserialize, Serialize};

/// How long after a change of terms its reversal counts as the correction of a mistake.
pub const UNDO_TERMS_WITHIN_MS: u64 = 12 * HOUR_MS;
/// The most changes of one member's month that are saved.
pub(crate) const MAX_CHANGES: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SavedChange {
    pub(crate) month: Month,
    pub(crate) index: u64,
    pub(crate) at: Instant,
    /// The member's terms before it.
    pub(crate) terms: Terms,
    pub(crate) action: SavedAction,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SavedAction {
    NewTerms,
    Waiver(BookingId),
    Cancellation(BookingId),
    SeriesCancellation(Since<10>, SeriesId),
    /// The moves of the log entry with this index.
    Moves(Since<10>, u64),
}

impl SavedAction {
    pub(crate) fn series_cancellation(series: SeriesId) -> Self {
        Self::SeriesCancellation(Since, series)
    }

    pub(crate) fn moved(index: u64) -> Self {
        Self::Moves(Since, index)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SavedDay {
    pub(crate) user: UserId,
    pub(crate) terms: Terms,
    /// The booked minutes, whether they were charged or not.
    pub(crate) minutes: MinutesByKind,
    pub(crate) day: DayCharges,
    /// The passes that paid for it although they were removed. One that is removed later may have
    /// been refunded.
    pub(crate) removed_passes: Vec<PassId>,
}
