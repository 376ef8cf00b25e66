//! The records that the settlement of a member's month keeps, beside its charges.

use super::charges::{DayCharges, Quantities, quantities};
use super::terms::Terms;
use crate::model::statements::uses::PaidUses;
use crate::model::{DeskKind, Used};
use crate::values::Added;
use serde::{Deserialize, Serialize};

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
}
