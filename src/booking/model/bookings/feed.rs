//! The calendar feed record, which lets a calendar program fetch bookings without signing in.

use crate::values::{DeskId, Instant, TokenHash, UserId};
use serde::{Deserialize, Serialize};

/// A user's feed. Its token grants the feed and nothing else, and only the token's hash is stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Feed {
    /// The hash of the only valid token.
    pub token_hash: TokenHash,
    /// When that token was made.
    pub created_at: Instant,
}

/// The most rooms whose feeds one user has.
pub const MAX_ROOM_FEEDS: usize = 100;

/// A user's feed of a room's busy times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomFeed {
    pub user: UserId,
    pub desk: DeskId,
    pub feed: Feed,
}
