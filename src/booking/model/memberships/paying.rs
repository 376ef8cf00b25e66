//! The months in which a team pays for its members.

use crate::values::Month;
use serde::{Deserialize, Serialize};

/// The most times that one team begins or stops to pay.
pub const MAX_PAYING_CHANGES: usize = 240;

/// The months in which a team begins and stops to pay, in turn, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayingMonths(pub Vec<Month>);

/// Whether a team pays in a month and in all later ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayingChange {
    pub pays: bool,
    pub from: Month,
}

impl PayingMonths {
    pub fn contains(&self, month: Month) -> bool {
        let changes = self.0.partition_point(|from| *from <= month);
        changes % 2 == 1
    }

    /// The last change, which may still be ahead.
    pub fn latest(&self) -> PayingChange {
        let from = self.0.last().copied().unwrap_or(Month::FIRST);
        PayingChange { pays: self.contains(from), from }
    }

    pub fn changed(mut self, change: PayingChange) -> PayingMonths {
        self.0.retain(|from| *from < change.from);
        if self.contains(change.from) != change.pays {
            self.0.push(change.from);
        }
        self
    }
}
