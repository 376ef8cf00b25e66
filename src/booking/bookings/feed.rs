//! Calendar feeds: what a calendar program may fetch without signing in.

use crate::{instant::Instant, secret::TokenHash};
use serde::{Deserialize, Serialize};

/// What opens a user's feed. Its token grants the feed and nothing else, and only its hash is here.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Feed {
    /// The hash of the one token that is good.
    pub token_hash: TokenHash,
    /// When that token was made.
    pub created_at: Instant,
}
