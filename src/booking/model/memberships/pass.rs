//! Passes: an allowance that staff give to one member, and that does not renew.

use super::allowance::Allowance;
use crate::values::{Added, Code, Instant, LocalDate, Name, PassId, UserId};
use serde::{Deserialize, Serialize};

/// The most passes of one user, spent and expired ones included.
pub const MAX_PASSES: usize = 100;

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

impl Pass {
    /// The minutes or days that are left; `None` is unlimited.
    pub fn left(&self) -> Option<u32> {
        Some(self.allowance.quantity()?.saturating_sub(self.used))
    }
}
