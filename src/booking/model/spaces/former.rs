//! Former opening hours, desks and zones, by which the statistics of past days stay as they were.
//!
//! An edit stores the state that it replaces. The layout of a past day is the present one with all
//! later edits taken back. Nothing is stored until a space has a booking, so its setup also holds
//! for the history that is imported into it.

use super::layout::{Desk, Hall, SpaceDetails, ZoneRules};
use crate::values::{DeskId, Instant, MINUTE_MS, SpaceId, ZoneId};
use serde::{Deserialize, Serialize};

/// Every local day ends on a quarter of an hour, so one record for each quarter is enough.
const GRAIN_MS: u64 = 15 * MINUTE_MS;

/// A part of a space's layout as it was before an edit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FormerLayout {
    /// When it was changed, rounded down to a quarter of an hour.
    pub until: Instant,
    pub state: Former,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Former {
    /// Only its opening hours, closures and slot length count.
    Space(Box<SpaceDetails>),
    Zone(ZoneId, Box<ZoneRules>),
    /// `None` if the desk did not exist.
    Desk(DeskId, Option<Box<Desk>>),
    /// A hall that was deleted or lost a zone, for their names.
    Hall(Box<Hall>),
}

impl Former {
    /// The number of the changed record's id. Ids of different kinds never share a number.
    pub(crate) fn id(&self, space: SpaceId) -> u64 {
        match self {
            Self::Space(_) => space.number(),
            Self::Zone(zone, _) => zone.number(),
            Self::Desk(desk, _) => desk.number(),
            Self::Hall(hall) => hall.id.number(),
        }
    }
}

/// Rounds an instant down to a quarter of an hour.
pub(crate) fn rounded(at: Instant) -> Instant {
    at.minus_ms(at.as_ms() % GRAIN_MS)
}
