//! The things of which there can be only so many, as a refusal names them.

use crate::model::Refusal;
use crate::values::{Added, gate};
use serde::{Deserialize, Serialize};

macro_rules! limited {
    ($($variant:ident = $name:literal, $words:literal;)*) => {
        /// The thing that a [`Refusal::Full`] counts. Variants are stored by position, so a new
        /// one goes at the end.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Limited {
            $($variant,)*
        }

        impl Limited {
            /// The stable name on the wire.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }

            /// The words that follow the number in a refusal.
            pub(crate) const fn words(self) -> &'static str {
                match self {
                    $(Self::$variant => $words,)*
                }
            }
        }
    };
}

limited! {
    ApiTokens = "api_tokens", "API tokens of an account";
    Invitations = "invitations", "open invitations";
    IdentityProviders = "identity_providers", "identity providers";
    Spaces = "spaces", "spaces";
    Halls = "halls", "halls in a space";
    Desks = "desks", "desks in a hall";
    Blocks = "blocks", "upcoming blocks of a desk";
    RoomFeeds = "room_feeds", "room calendars that an account follows";
    Attendees = "attendees", "attendees of a meeting, removed ones included";
    Devices = "devices", "devices";
    VisitorsOfHost = "visitors_of_host", "visitors of one host on one day";
    VisitorsOfDay = "visitors_of_day", "visitors of a space on one day";
    PublicRequests = "public_requests", "pending public requests in a space";
    RequestsOfAddress = "requests_of_address", "pending requests from one email address";
    DatedChanges = "dated_changes",
        "dated changes of a member's plan or team, or of a desk's owner";
    EndedAssignments = "ended_assignments", "desk assignments that end with one membership";
    AssignedDesks = "assigned_desks", "desks assigned to one member";
    Releases = "releases", "separate releases of a desk";
    Passes = "passes", "passes of a member";
    Plans = "plans", "plans";
    Teams = "teams", "teams";
    TeamInvitations = "team_invitations", "open invitations to a team";
    WaitsOfUser = "waits_of_user", "waitlist entries of an account";
    WaitsOfSpace = "waits_of_space", "waitlist entries in a space";
    Webhooks = "webhooks", "webhooks";
    WebhookRotations = "webhook_rotations", "rotations of a webhook's secret";
    WebhookReplays = "webhook_replays", "messages of a webhook that wait to be replayed";
    SeriesBookings = "series_bookings",
        "recent and upcoming bookings of a series, cancelled ones included";
    SeriesGaps = "series_gaps", "upcoming dates of a series that are left out or skipped";
    SeriesParts = "series_parts", "parts of a series; each change of its later dates begins one";
    RollingSeries = "rolling_series", "rolling series of an account";
    StackedSeries = "stacked_series", "rolling series of an account on one desk at the same time";
    CustomerBookings = "customer_bookings", "bookings of a customer that can change at once";
    ChangedBookings = "changed_bookings", "bookings that one request cancels or changes";
    SeriesOfDesk = "series_of_desk", "rolling series of a desk";
    Changes = "changes", "changes of records in one request";
}

impl Limited {
    /// The refusal of more than `max` of these, as `format` can store it.
    pub fn refusal(self, max: usize, format: u32) -> Refusal {
        let max = u32::try_from(max).unwrap_or(u32::MAX);
        Refusal::Full { max, of: Added(gate::NAMES_LIMITS.is_enabled(format).then_some(self)) }
    }
}
