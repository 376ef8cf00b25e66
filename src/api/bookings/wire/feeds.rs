//! The response body of a new calendar feed.

use mesto_service::bookings::feeds::OpenFeed;
use serde::Serialize;
use utoipa::ToSchema;

use crate::wire::show_utc;

/// An open calendar feed.
#[derive(Serialize, ToSchema)]
pub struct FeedBody {
    /// Opens the feed and nothing else. Shown this once.
    pub token: String,
    /// The path of the feed on any node, the token in it: what to give to a calendar program, behind the address under which
    /// this API is reached.
    pub path: String,
    /// When the token was made.
    pub created_at: String,
}

impl FeedBody {
    #[must_use]
    pub fn show(feed: &OpenFeed) -> Self {
        let token = feed.token.reveal();
        Self {
            path: format!("/api/v1/me/calendar.ics?token={token}"),
            token,
            created_at: show_utc(feed.created_at),
        }
    }
}
