//! Request and response bodies of displays and doors.

use std::collections::BTreeSet;

use mesto_booking::model::{DeviceKind, MAX_DESKS_PER_DEVICE};
use mesto_booking::values::{DeskId, Email};
use mesto_service::Failure;
use mesto_service::use_cases::{DeviceChange, NewDevice, ShownDevice};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::{Fields, show_utc};

/// A new device.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeviceRequest {
    /// Its name. A booking that is made at a display has it as its guest.
    #[schema(example = "Boardroom display", min_length = 1, max_length = 60)]
    pub name: String,
    /// `display` or `door`.
    #[schema(example = "display", pattern = "^(display|door)$")]
    pub kind: String,
    /// The space, by id or slug.
    #[schema(example = "nevsky", min_length = 1)]
    pub space: String,
    /// The ids of a display's rooms; without any, it shows the day of all rooms and has no buttons. A door with desks admits only the
    /// people who have one of them.
    #[serde(default)]
    #[schema(max_items = 64)]
    pub desks: Vec<String>,
    /// Whether a display shows the titles of meetings.
    #[serde(default)]
    pub show_titles: bool,
}

/// A change of a device. Omitted fields keep their values.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
pub struct DeviceChangeRequest {
    /// Its name.
    #[schema(min_length = 1, max_length = 60)]
    pub name: Option<String>,
    /// The ids of its desks.
    #[schema(max_items = 64)]
    pub desks: Option<Vec<String>>,
    /// Whether a display shows the titles of meetings.
    pub show_titles: Option<bool>,
}

/// A display or a door.
#[derive(Debug, Serialize, ToSchema)]
pub struct DeviceBody {
    /// Its id.
    #[schema(example = "dev_0000000002000")]
    pub id: String,
    /// Its name.
    pub name: String,
    /// `display` or `door`.
    pub kind: String,
    /// The space's id.
    pub space: String,
    /// The ids of its desks.
    pub desks: Vec<String>,
    /// Whether a display shows the titles of meetings.
    pub show_titles: bool,
    /// Whether its token works: not once its space is archived, or the administrator who issued the token is none any more.
    pub active: bool,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
    /// Its token; only in the response that makes the device.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub token: Option<String>,
}

/// The code that pairs a tablet.
#[derive(Debug, Serialize, ToSchema)]
pub struct PairingBody {
    /// It works once.
    #[schema(example = "7K2M-Q9XD")]
    pub code: String,
    /// When it expires.
    #[schema(format = DateTime)]
    pub expires_at: String,
}

/// A person at a door.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct EntryRequest {
    /// Their address.
    #[schema(example = "member@example.com", max_length = 254)]
    pub email: String,
}

/// The decision at a door.
#[derive(Debug, Serialize, ToSchema)]
pub struct EntryBody {
    /// Whether they may come in now.
    pub allowed: bool,
}

/// Parses the field `desks`. Ids that are malformed are noted in `fields`, and left out.
fn parse_desks(fields: &mut Fields, ids: &[String]) -> BTreeSet<DeskId> {
    let mut desks = BTreeSet::new();
    for (number, id) in ids.iter().enumerate() {
        let Some(desk) = fields.parse(&format!("/desks/{number}"), id) else {
            // The request is refused, so errors need not be collected without end.
            if number > MAX_DESKS_PER_DEVICE {
                break;
            }
            continue;
        };
        desks.insert(desk);

        // One desk beyond the limit is kept, so that the domain refuses the list as too long.
        if desks.len() > MAX_DESKS_PER_DEVICE {
            break;
        }
    }
    desks
}

impl DeviceRequest {
    pub fn parse(&self) -> Result<NewDevice, Failure> {
        let mut fields = Fields::new();
        let kind = [DeviceKind::Display, DeviceKind::Door]
            .into_iter()
            .find(|kind| kind.name() == self.kind);
        if kind.is_none() {
            fields.refuse("/kind", "malformed", "it is display or door");
        }
        let name = fields.text("/name", &self.name);
        let desks = parse_desks(&mut fields, &self.desks);

        fields.finish(name.zip(kind).map(|(name, kind)| NewDevice {
            name,
            kind,
            space: self.space.clone(),
            desks,
            shows_titles: self.show_titles,
        }))
    }
}

impl DeviceChangeRequest {
    pub fn parse(&self) -> Result<DeviceChange, Failure> {
        let mut fields = Fields::new();
        let change = DeviceChange {
            name: self.name.as_ref().and_then(|name| fields.text("/name", name)),
            desks: self.desks.as_ref().map(|ids| parse_desks(&mut fields, ids)),
            shows_titles: self.show_titles,
        };
        fields.finish(Some(change))
    }
}

impl EntryRequest {
    pub fn parse(&self) -> Result<Email, Failure> {
        let mut fields = Fields::new();
        let email = fields.text("/email", &self.email);
        fields.finish(email)
    }
}

impl DeviceBody {
    pub fn show(ShownDevice { device, is_active }: &ShownDevice) -> Self {
        let settings = &device.settings;
        Self {
            id: device.id.to_string(),
            name: settings.name.to_string(),
            kind: settings.kind.name().to_owned(),
            space: settings.space.to_string(),
            desks: settings.desks.iter().map(ToString::to_string).collect(),
            show_titles: settings.shows_titles,
            active: *is_active,
            created_at: show_utc(device.created_at),
            token: None,
        }
    }
}
