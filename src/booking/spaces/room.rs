//! Room details: a description, a photo, and the room's own rules for requests.
//!
//! The rules are the room's and not those of a new zone, because plans, teams and quotas name
//! zones: opening one room to the public must not take it out of theirs. The description is short,
//! so that it can lie in the record that each booking of the room reads.

use serde::{Deserialize, Serialize};

use crate::{branding::image::ImageId, text::RoomDescription};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Room {
    pub description: Option<RoomDescription>,
    pub photo: Option<ImageId>,
    /// In place of [`Rules::approval`](super::rules::Rules::approval) of its zone or space.
    pub approval: Option<bool>,
    /// In place of [`Rules::public_requests`](super::rules::Rules::public_requests) of its zone or
    /// space.
    pub public_requests: Option<bool>,
}

/// A change of a [`Room`]. `None` leaves a field unchanged, and `Some(None)` removes it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomChange {
    pub description: Option<Option<RoomDescription>>,
    pub photo: Option<Option<ImageId>>,
    pub approval: Option<Option<bool>>,
    pub public_requests: Option<Option<bool>>,
}

impl Room {
    #[must_use]
    pub fn changed(&self, change: RoomChange) -> Self {
        Self {
            description: change.description.unwrap_or_else(|| self.description.clone()),
            photo: change.photo.unwrap_or(self.photo),
            approval: change.approval.unwrap_or(self.approval),
            public_requests: change.public_requests.unwrap_or(self.public_requests),
        }
    }
}
