//! Bodies about privacy: who may see a space, and the people in it.

use mesto_booking::model::{SpaceDetails, Visibility};
use mesto_service::use_cases::People;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::show_instant;

/// The visibility of a space.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum VisibilityBody {
    /// Anyone.
    Public,
    /// Signed-in users only. For anyone else the space does not exist.
    Members,
}

/// A page of the people in a space on one day.
#[derive(Debug, Serialize, ToSchema)]
pub struct PeopleBody {
    /// The local date.
    #[schema(format = Date)]
    pub date: String,
    /// One item for each booking, in order of desk and start. A page may be empty though more follow.
    pub items: Vec<PersonBody>,
    /// The cursor of the next page; `null` on the last.
    pub next_cursor: Option<String>,
}

/// A user at a desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct PersonBody {
    /// The user's display name.
    pub name: String,
    /// The id of the desk.
    pub desk: String,
    /// The label of the desk.
    pub desk_label: String,
    /// The id of the desk's hall.
    pub hall: String,
    /// When the booking starts.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// When it ends.
    #[schema(format = DateTime)]
    pub ends_at: String,
}

impl VisibilityBody {
    pub fn show(details: &SpaceDetails) -> Self {
        match details.visibility.get() {
            None | Some(Visibility::Public) => Self::Public,
            Some(Visibility::Members) => Self::Members,
        }
    }

    pub(super) const fn parse(self) -> Visibility {
        match self {
            Self::Public => Visibility::Public,
            Self::Members => Visibility::Members,
        }
    }
}

impl PeopleBody {
    pub fn show(people: &People) -> Self {
        let zone = &people.space.details.time_zone;
        let items = people.page.items.iter().map(|colleague| PersonBody {
            name: colleague.presence.name.to_string(),
            desk: colleague.desk.id.to_string(),
            desk_label: colleague.desk.label.to_string(),
            hall: colleague.desk.hall.to_string(),
            starts_at: show_instant(colleague.presence.interval.starts(), zone),
            ends_at: show_instant(colleague.presence.interval.ends(), zone),
        });
        Self {
            date: people.date.to_string(),
            items: items.collect(),
            next_cursor: people.page.next.map(|desk| desk.to_string()),
        }
    }
}
