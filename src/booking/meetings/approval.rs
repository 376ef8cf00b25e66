//! The approval of a booking by staff.
//!
//! A pending booking holds its desk and is charged like any other. Only [`Approve`](super::MeetingCommand::Approve) approves it: no
//! move, check-in or outage does. It expires when it would start, so a booking never runs while it is pending.

use serde::{Deserialize, Serialize};

/// The most pending requests from the public in one space, and the most of those that have one address.
pub const MAX_PUBLIC_REQUESTS: usize = 50;
pub const MAX_REQUESTS_PER_ADDRESS: usize = 3;
/// The most staff who are emailed about one request.
pub const MAX_STAFF_EMAILED: usize = 20;
/// The most requests on a UTC day that staff are emailed about: of one member, and of the public together.
pub const MAX_ANNOUNCED_PER_MEMBER: u16 = 20;
pub const MAX_ANNOUNCED_OF_PUBLIC: u16 = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Approval {
    /// A new booking awaits a decision. Its user can withdraw it at any time.
    Pending,
    /// A booking that was certain awaits a decision about a change. The cancellation deadline still binds its user.
    PendingAgain,
    Approved,
    Declined,
    /// Nobody decided before its start.
    Expired,
    /// It was cancelled while it was pending.
    Withdrawn,
}

impl Approval {
    #[must_use]
    pub const fn is_pending(self) -> bool {
        matches!(self, Self::Pending | Self::PendingAgain)
    }

    /// Its stable name; a withdrawn request has none.
    #[must_use]
    pub const fn name(self) -> Option<&'static str> {
        match self {
            Self::Pending | Self::PendingAgain => Some("pending"),
            Self::Approved => Some("approved"),
            Self::Declined | Self::Expired => Some("declined"),
            Self::Withdrawn => None,
        }
    }
}
