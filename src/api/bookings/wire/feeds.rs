//! The response body of a new calendar feed.

use mesto_service::use_cases::OpenFeed;
use serde::Serialize;
use utoipa::ToSchema;

use crate::wire::show_utc;
use mesto_booking::values::DeskId;

/// An open calendar feed.
#[derive(Serialize, ToSchema)]
pub struct FeedBody {
    /// Opens the feed and nothing else. Shown this once.
    pub token: String,
    /// The feed's path, including the token and valid on any node. Append it to this API's address to get the URL for a
    /// calendar program.
    pub path: String,
    /// When the token was made.
    pub created_at: String,
}

impl FeedBody {
    /// The feed of a user's own bookings.
    pub fn show(feed: &OpenFeed) -> Self {
        Self::at("/api/v1/me/calendar.ics", feed)
    }

    /// The feed of a room's busy times.
    pub fn of_room(desk: DeskId, feed: &OpenFeed) -> Self {
        Self::at(&format!("/api/v1/desks/{desk}/busy.ics"), feed)
    }

    fn at(path: &str, feed: &OpenFeed) -> Self {
        let token = feed.token.reveal();
        Self { path: format!("{path}?token={token}"), token, created_at: show_utc(feed.created_at) }
    }
}
