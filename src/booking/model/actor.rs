//! The actor of a command: who sends it.

use crate::values::UserId;
use serde::{Deserialize, Serialize};

/// The caller. A member's rights are looked up in the state, never taken from the command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Actor {
    Member(UserId),
    /// The operator's command line, which holds the cluster's secrets.
    Operator,
    /// The cluster itself, or an anonymous request that the service layer accepted (registering).
    System,
}
