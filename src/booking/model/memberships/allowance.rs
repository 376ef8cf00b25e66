//! Allowances: an amount of hours or days for some kinds of desks.
//!
//! Plans and teams grant one each month, and a pass grants one once.

use crate::model::{DeskKind, Invalid};
use serde::{Deserialize, Serialize};

/// The largest amount of an allowance, in its unit.
pub const MAX_AMOUNT: u32 = 999_999;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Unit {
    Hours,
    /// Local dates on which one person has any booking, however short.
    Days,
}

impl Unit {
    pub const ALL: [Unit; 2] = [Unit::Hours, Unit::Days];

    /// Its stable name.
    pub const fn name(self) -> &'static str {
        match self {
            Unit::Hours => "hours",
            Unit::Days => "days",
        }
    }

    /// The quantity that makes one of this unit. Quantities are whole numbers: minutes for hours,
    /// and days for days.
    pub const fn scale(self) -> u32 {
        match self {
            Unit::Hours => 60,
            Unit::Days => 1,
        }
    }
}

/// The kinds of desks that an allowance is for. An empty set stands for all kinds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct DeskKinds(u8);

impl DeskKinds {
    pub const fn includes(self, kind: DeskKind) -> bool {
        self.0 == 0 || self.0 & (1 << kind as u8) != 0
    }

    /// Whether it names only kinds that exist.
    pub(crate) const fn is_known(self) -> bool {
        self.0 >> DeskKind::ALL.len() == 0
    }

    /// The kinds that are named; none if it stands for all.
    pub fn listed(self) -> impl Iterator<Item = DeskKind> {
        let all = DeskKind::ALL.into_iter();
        all.filter(move |kind| self.0 != 0 && self.includes(*kind))
    }
}

impl FromIterator<DeskKind> for DeskKinds {
    fn from_iter<I: IntoIterator<Item = DeskKind>>(kinds: I) -> DeskKinds {
        DeskKinds(kinds.into_iter().fold(0, |bits, kind| bits | (1 << kind as u8)))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Allowance {
    pub unit: Unit,
    /// `None` is unlimited.
    pub amount: Option<u32>,
    pub kinds: DeskKinds,
    /// Whether a member may book more, which is then counted as overage.
    pub overage: bool,
}

impl Allowance {
    /// The amount in minutes or days; `None` is unlimited.
    pub fn quantity(&self) -> Option<u32> {
        self.amount.map(|amount| amount.saturating_mul(self.unit.scale()))
    }
}

/// Checks the allowances of one plan, team or pass.
pub fn validate(allowances: &[Allowance]) -> Result<(), Invalid> {
    if allowances.iter().any(|allowance| allowance.amount > Some(MAX_AMOUNT)) {
        return Err(Invalid::AllowanceAmount);
    }

    // A kind may have only one allowance.
    let count = |kind| allowances.iter().filter(|allowance| allowance.kinds.includes(kind)).count();
    let has_unknown_kind = |allowance: &Allowance| !allowance.kinds.is_known();
    if DeskKind::ALL.into_iter().any(|kind| count(kind) > 1)
        || allowances.iter().any(has_unknown_kind)
    {
        return Err(Invalid::AllowanceKinds);
    }
    Ok(())
}
