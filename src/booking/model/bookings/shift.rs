//! The shift that keeps a booking's local time when a release changes the rules of its time zone.
//!
//! A booking stores both its instants and its local start. If a country gives up its clock change,
//! a booking for 10:00 would appear at 09:00 or 11:00. The leader finds such bookings, and proposes
//! the instants at which the clocks now show 10:00. If somebody else has that time by then, the
//! booking keeps its instants, and its user and the staff are told.

use serde::{Deserialize, Serialize};

use super::placement::Placement;
use crate::values::{BookingId, Interval, LocalStart};

/// The most shifts in one command.
pub const MAX_SHIFTS: usize = 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shift {
    pub booking: BookingId,
    /// Whether it is for the place that stays reserved while a change waits for approval.
    pub is_of_approved_place: bool,
    /// The interval and the local start that the proposer saw. The shift does nothing if the
    /// booking has others by now.
    pub from: (Interval, LocalStart),
    /// The same local time by the new rules.
    pub to: Placement,
    /// The local start that the new rules give the old interval, in case the booking must stay.
    pub local_if_stays: LocalStart,
    /// Set if the shift of another date sends the recurring event that this one belongs to.
    pub is_silent: bool,
}
