//! Bulk cancel requests and their limits. `apply/bookings/bulk_cancel.rs` carries them out.

use crate::model::Invalid;
use crate::values::{DAY_MS, DeskId, HallId, Interval, Limit, Notice, ZoneId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The most desks that a bulk cancel can name; a hall, a zone or the whole space can have more.
pub const MAX_BULK_CANCEL_DESKS: usize = 64;
/// The most UTC days that one bulk cancel can span.
pub const MAX_BULK_CANCEL_DAYS: u64 = 400;
/// The most bookings that one entry cancels. A person gets one email for each entry.
pub const MAX_BULK_CANCEL_BOOKINGS: Limit = Limit::raised(100, 500);
/// How many desk timetables one entry reads before it stops. It still finishes the current day.
pub const MAX_TIMETABLES_READ: usize = 2_048;

/// The bookings of a space to cancel, and the notice for their users.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BulkCancel {
    /// Only bookings that overlap this interval and have not started.
    pub interval: Interval,
    /// Only in this hall.
    pub hall: Option<HallId>,
    /// Only at desks that are in this zone now.
    pub zone: Option<ZoneId>,
    /// Only at these desks; all desks if the list is empty.
    pub desks: BTreeSet<DeskId>,
    /// The message for the users who lose a booking.
    pub notice: Option<Notice>,
}

impl BulkCancel {
    pub fn validate(&self) -> Result<(), Invalid> {
        if self.desks.len() > MAX_BULK_CANCEL_DESKS {
            return Err(Invalid::BulkCancelDesks);
        }
        if self.interval.length_ms() > MAX_BULK_CANCEL_DAYS * DAY_MS {
            return Err(Invalid::BulkCancelLength);
        }
        Ok(())
    }
}
