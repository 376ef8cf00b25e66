//! The record of which months are closed.

use super::line::Payer;
use crate::model::Actor;
use crate::values::Month;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClosedMonths {
    /// The earlier ones are closed too.
    pub last: Option<Month>,
    pub closing: Option<Closing>,
}

/// The progress of closing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Closing {
    /// The last month to close, and who asked for that.
    pub until: Month,
    pub(crate) actor: Actor,
    /// The last payer of the first open month whose lines are stored.
    pub(crate) after: Option<Payer>,
}

impl ClosedMonths {
    pub fn first_open(self) -> Month {
        self.last.map_or(Month::from_number(0), Month::next)
    }

    /// The first month that is neither closed nor being closed.
    pub fn first_untouched(self) -> Month {
        self.closing.map_or(self.first_open(), |closing| closing.until.next())
    }

    /// Whether a month is closed.
    pub fn has(self, month: Month) -> bool {
        Some(month) <= self.last
    }
}
