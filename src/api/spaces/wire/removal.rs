//! Bodies for removing a space, hall or desk, and for the list of archived ones.

use mesto_service::Failure;
use mesto_service::use_cases::{ArchivedParts, RemovalOptions, Removed};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::Fields;

/// How to handle bookings that have not ended.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RemovalRequest {
    /// Cancel the bookings that have not started. Those that have started run to their end.
    #[serde(default)]
    pub cancel_bookings: bool,
    /// A message for the users whose bookings are cancelled.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 280)]
    pub notice: Option<String>,
}

/// The result of a removal.
#[derive(Debug, Serialize, ToSchema)]
pub struct RemovedBody {
    /// The result of the removal.
    pub result: RemovalResult,
    /// How many bookings were cancelled.
    pub bookings_cancelled: u32,
}

/// The result of removing a space, hall or desk.
#[derive(Debug, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum RemovalResult {
    /// It never had a booking, and is gone.
    Deleted,
    /// It is hidden and takes no bookings, and can be restored.
    Archived,
}

/// The archived parts of a space.
#[derive(Debug, Serialize, ToSchema)]
pub struct ArchivedBody {
    /// Archived halls.
    pub halls: Vec<ArchivedPartBody>,
    /// Archived desks of the other halls.
    pub desks: Vec<ArchivedPartBody>,
}

/// An archived hall or desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct ArchivedPartBody {
    /// Its id.
    pub id: String,
    /// The name of the hall, or the label of the desk.
    pub name: String,
}

impl RemovalRequest {
    pub fn parse(&self) -> Result<RemovalOptions, Failure> {
        let mut fields = Fields::new();
        let notice = match &self.notice {
            Some(text) => fields.text("/notice", text).map(Some),
            None => Some(None),
        };

        fields.finish(
            notice.map(|notice| RemovalOptions { cancel_bookings: self.cancel_bookings, notice }),
        )
    }
}

impl RemovedBody {
    pub fn show(removed: Removed) -> Self {
        Self {
            result: if removed.is_deleted {
                RemovalResult::Deleted
            } else {
                RemovalResult::Archived
            },
            bookings_cancelled: removed.bookings_cancelled,
        }
    }
}

impl ArchivedBody {
    pub fn show(parts: &ArchivedParts) -> Self {
        let halls = parts
            .halls
            .iter()
            .map(|hall| ArchivedPartBody { id: hall.id.to_string(), name: hall.name.to_string() });
        let desks = parts
            .desks
            .iter()
            .map(|desk| ArchivedPartBody { id: desk.id.to_string(), name: desk.label.to_string() });

        Self { halls: halls.collect(), desks: desks.collect() }
    }
}
