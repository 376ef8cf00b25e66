//! The record of an outside customer.

use crate::model::Guest;
use crate::values::Month;
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Customer {
    pub(crate) person: Guest,
    /// No booking of theirs is in an earlier month than the first, or a later one than the last.
    pub(crate) first_month: Month,
    pub(crate) last_month: Month,
}
