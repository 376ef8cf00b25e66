//! A batch: the bookings of a group or a series, which one log entry makes, all or none.
//!
//! They are ordinary bookings, each with its own user, version and events. The ids of one entry are
//! numbered in a row, so they follow the id of their group or series, which need not list them.

use crate::model::Refusal;
use crate::values::BookingId;
use serde::{Deserialize, Serialize};

/// The ids of the `size` bookings that were made right after the group or series `number`.
pub(super) fn ids_after(number: u64, size: u16) -> impl Iterator<Item = BookingId> + use<> {
    (1..=u64::from(size)).map(move |ordinal| BookingId::from_number(number + ordinal))
}

/// Why one seat of a group, or one occurrence of a series, was refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Conflict {
    /// The zero-based number of the part in the request.
    pub part: u16,
    pub refusal: Refusal,
}
