//! An interval on a space's slot grid, as the proposer has placed it in local time.

use crate::values::{
    AddedChange, AddedFlag, Amount, DeskId, Instant, Interval, LocalStart, Month, SpaceId,
};
use serde::{Deserialize, Serialize};

/// An interval's position on a space's grid, as the proposer computed it from its time-zone data.
/// `schedule_revision` identifies the schedule that it used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Placement {
    /// The space by whose grid it was placed.
    pub space: SpaceId,
    /// The space's revision then.
    pub schedule_revision: u32,
    pub interval: Interval,
    /// Whether it lies on the grid.
    pub grid: Result<Grid, GridRefusal>,
    /// From when on the interval may be booked: the local midnight that lies the space's
    /// `days_ahead` before the local day in which it starts.
    pub bookable_from: Instant,
    /// The local week (Monday to Monday) in which it starts; at most eight days long.
    pub week: Interval,
    /// The local start time.
    pub local: LocalStart,
    /// Set if staff want this time even though it breaks rules that they can override.
    pub overrides_rules: AddedFlag<11>,
    /// The amount that staff agree for this time and place. Clearing it gives the usual price.
    pub agreed_amount: AddedChange<13, Amount>,
}

impl Placement {
    /// The local month in which it starts.
    pub fn month(&self) -> Month {
        Month::of(self.local.date)
    }
}

/// An interval that lies on the grid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grid {
    /// How many consecutive slots it covers; never 0.
    pub slots: u16,
}

/// Why an interval doesn't lie on the grid (rule 3), in order of precedence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GridRefusal {
    /// It doesn't begin or end on a slot's edge.
    OffGrid,
    /// It reaches outside the opening hours.
    OutsideOpeningHours,
    /// The space is closed on that date.
    Closed,
}

/// The destination of a move: see
/// [`Command::MoveBooking`](crate::model::Command::MoveBooking).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MoveTo {
    pub desk: Option<DeskId>,
    pub placement: Placement,
    pub placed_from: u32,
}
