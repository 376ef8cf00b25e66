//! Passes: an allowance that staff give to one member, and that does not renew.

use super::allowance::Allowance;
use crate::values::{Added, Code, Instant, Limit, LocalDate, Month, Name, PassId, Since, UserId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The most passes of one user that are neither spent nor expired. Earlier formats count all.
pub const MAX_PASSES: Limit = Limit::raised(100, 400);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pass {
    pub id: PassId,
    pub user: UserId,
    pub allowance: Allowance,
    /// The last local date that it covers.
    pub expires_on: Option<LocalDate>,
    /// The minutes or days that bookings have spent.
    pub used: u32,
    pub created_at: Instant,
    pub name: Added<9, Name>,
    /// The first local date that it covers. Without one, it covers the bookings that are made
    /// after it was given.
    pub covers_from: Added<10, LocalDate>,
    pub code: Added<10, Code>,
}

/// The parts of a new pass that came after its first format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassDetails {
    pub name: Option<Name>,
    /// The local date where it is given.
    pub given_on: LocalDate,
    pub covers_from: Added<10, LocalDate>,
    pub code: Added<10, Code>,
}

/// The passes of one member that can pay, or have paid, in the months from one on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PassesInUse {
    pub(crate) since: Since<13>,
    pub(crate) from: Month,
    /// Some may have been removed since.
    pub(crate) ids: BTreeSet<PassId>,
}

impl Pass {
    pub(crate) fn is_spent(&self) -> bool {
        self.left() == Some(0)
    }

    /// The minutes or days that are left; `None` is unlimited.
    pub fn left(&self) -> Option<u32> {
        Some(self.allowance.quantity()?.saturating_sub(self.used))
    }
}
