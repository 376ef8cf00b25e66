//! The records that the settlement of a member's month keeps, beside its charges.

use super::charges::{DayCharges, Quantities, quantities};
use super::terms::{DaysOfMonth, Terms};
use crate::model::statements::uses::PaidUses;
use crate::model::{DeskKind, Used};
use crate::values::{Added, BookingId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The figures of a member's month.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Sums {
    pub(crate) used: Used,
    /// The minutes that no allowance is charged for, by kind: the member's own, and the guests'.
    pub(crate) uncharged: [[u64; 2]; DeskKind::ALL.len()],
    pub(crate) charges: Quantities,
    /// Set once a month that is priced by booking is reduced to sums.
    pub(crate) paid: Added<12, PaidUses>,
}

impl Sums {
    pub(crate) fn add_charges(&mut self, days: &[DayCharges]) {
        for (key, quantity) in quantities(days) {
            *self.charges.entry(key).or_default() += quantity;
        }
    }
}

/// The terms by which a member's month was charged. It is stored while the month has charges.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SettledMonth {
    pub(crate) terms: Terms,
    /// Set by format 8 once one of its bookings is anonymous. That format cannot work the charges
    /// out again then.
    pub(crate) is_frozen: bool,
    /// Set in a month that is priced by booking, until it is reduced to [`Sums`].
    pub(crate) summary: Added<13, MonthSummary>,
}

/// The sums of a member's month, from which a new booking is charged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MonthSummary {
    /// The sum of the month's records. It has no amounts, because a correction changes those.
    pub(crate) charges: Quantities,
    /// The number of records on each day of the month.
    pub(crate) record_counts: [u16; 31],
    /// The days on which a new booking may overlap time that is charged already.
    pub(crate) vacated_days: DaysOfMonth,
    /// The bookings with a change that waits for staff.
    pub(crate) waiting_changes: BTreeSet<BookingId>,
    /// Whether any booking lacks [`has_one_price`](crate::model::Booking::has_one_price).
    pub(crate) has_older_bookings: bool,
    /// The last log index at which the records changed, other than by those of a new booking.
    pub(crate) rewritten_index: u64,
}
