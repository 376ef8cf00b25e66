//! Visitors who need no desk. They get no email, and are erased as guests are.

use crate::model::Guest;
use crate::values::{Instant, SpaceId, UserId, VisitorId};
use serde::{Deserialize, Serialize};

/// The most visitors of one space on a UTC day.
pub const MAX_VISITORS_PER_DAY: usize = 1_000;
/// The most of those that have one host.
pub const MAX_VISITORS_PER_HOST: usize = 200;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Visitor {
    pub id: VisitorId,
    pub space: SpaceId,
    pub person: Guest,
    pub host: Option<UserId>,
    pub expected_at: Instant,
    pub arrived_at: Option<Instant>,
}
