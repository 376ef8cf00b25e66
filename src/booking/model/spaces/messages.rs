//! A space's messages to those who have booked.
//!
//! The arrival instructions may hold a door code. So they are no part of the space's own record,
//! which every visitor, feed and export can read.

use serde::{Deserialize, Serialize};

use crate::values::{Description, Since};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpaceMessages {
    pub since: Since<11>,
    pub arrival_instructions: Description,
}
