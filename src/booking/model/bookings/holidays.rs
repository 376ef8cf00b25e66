//! A change of a space's holidays that also cancels the bookings in them.
//!
//! Opening hours need time-zone data, so the service finds the bookings, as in a
//! [recheck](super::recheck). The recheck that follows marks any that it has missed.

use crate::model::{RecheckFinding, Unavailable};
use crate::values::{Closure, Instant, Interval, LocalDate, SpaceId};
use serde::{Deserialize, Serialize};

/// The most bookings that one change of holidays cancels or marks.
pub const MAX_HOLIDAY_FINDINGS: usize = 1_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HolidayChange {
    pub space: SpaceId,
    /// The schedule's revision that the findings rest on. Refused as stale if there is another.
    pub revision: u32,
    /// They replace all closures of the space.
    pub closures: Vec<Closure>,
    /// The closures whose bookings are cancelled, each with the time that it closes.
    pub cleared: Vec<(LocalDate, Interval)>,
    /// The bookings to cancel, and those that stay and get another mark.
    pub findings: Vec<RecheckFinding>,
}

impl HolidayChange {
    /// The first cleared date that this time reaches into.
    pub fn cleared_date(&self, time: Interval) -> Option<LocalDate> {
        self.cleared.iter().find(|(_, closed)| closed.overlaps(time)).map(|(date, _)| *date)
    }

    /// The date that cancels a booking. None does if the booking has begun, since somebody may be
    /// sitting there, or if a part of it can still be used.
    pub fn cancelling_date(&self, finding: &RecheckFinding, now: Instant) -> Option<LocalDate> {
        let is_lost =
            finding.unavailable == Some(Unavailable::Closed) && finding.interval.starts() > now;
        if is_lost { self.cleared_date(finding.interval) } else { None }
    }
}
