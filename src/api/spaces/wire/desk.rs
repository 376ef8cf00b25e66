//! A desk's attributes in requests and responses.

use std::collections::BTreeSet;

use mesto_booking::Instant;
use mesto_booking::model::{Desk, DeskDraft, DeskSpec, FloorDesk, Hall, Point, RoomChange, Size};
use mesto_booking::values::{Added, AddedChange, Amenity, Change};
use mesto_service::shared::text;
use mesto_service::use_cases::{DeskPlan, ZonePlan};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{FloorZoneDocument, RoomRulesBody, given};
use crate::memberships::wire::dates::text_of;
use crate::wire::Fields;

/// Declares a request body with a desk's attributes. The bodies differ only in whether they have an `id`, and in what `zone` means.
///
/// serde's `flatten` cannot share the fields: it does not work with `deny_unknown_fields`, and its errors have no path.
macro_rules! desk_document {
    ($(#[$doc:meta])* $name:ident, $(id: $id_doc:literal,)? zone: $zone_doc:literal,) => {
        $(#[$doc])*
        #[derive(Debug, Deserialize, Serialize, ToSchema)]
        #[serde(deny_unknown_fields)]
        pub struct $name {
            $(
                #[doc = $id_doc]
                #[serde(default)]
                pub id: Option<String>,
            )?
            /// Unique in its hall.
            #[schema(example = "A-12", min_length = 1, max_length = 24)]
            pub label: String,
            /// The x coordinate of the desk's centre on the plan.
            pub x: u16,
            /// The y coordinate of the desk's centre on the plan.
            pub y: u16,
            /// Degrees clockwise.
            #[serde(default)]
            #[schema(maximum = 359, default = 0)]
            pub rotation: u16,
            #[doc = $zone_doc]
            #[serde(default)]
            pub zone: Option<String>,
            /// Its amenities, in any script. A name of Latin letters and digits becomes a slug: `Standing desk` is `standing-desk`.
            #[serde(default)]
            pub features: Vec<String>,
            /// `desk`, `room` or `parking`. If it is left out, the kind stays as it is, and a new desk is a `desk`.
            #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
            #[schema(value_type = String, required = false, pattern = "^(desk|room|parking)$")]
            pub kind: Option<String>,
            /// How many people it is for. If it is left out, it stays as it is; `null` removes it.
            #[serde(default, skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<u16>, minimum = 1, maximum = 1000)]
            pub capacity: Change<u16>,
            /// Its size on the plan. If it is left out, it stays as it is; `null` is the usual size of its kind.
            #[serde(default, skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<SizeBody>)]
            pub size: Change<SizeBody>,
            /// A room's description. If it is left out, it stays as it is; `null` removes it.
            #[serde(default, skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<String>, max_length = 500)]
            pub description: Change<String>,
            /// A room's own rule `approval`. If it is left out, it stays as it is; `null` is that of its zone or space.
            #[serde(default, skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<bool>)]
            pub approval: Change<bool>,
            /// Likewise the rule `public_requests`.
            #[serde(default, skip_serializing_if = "Change::is_keep")]
            #[schema(value_type = Option<bool>)]
            pub public_requests: Change<bool>,
            /// The weight of a room's hours in a charge, in percent. If it is left out, it stays as it is; a new room has 100.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            #[schema(maximum = 1000)]
            pub charge_percent: Option<u16>,
            /// All of a room's own limits. If it is left out, they stay as they are; `{}` removes them.
            #[serde(default, skip_serializing_if = "Option::is_none")]
            pub rules: Option<RoomRulesBody>,
            /// Whether it can be booked.
            #[serde(default = "yes")]
            #[schema(default = true)]
            pub active: bool,
        }

        impl $name {
            /// Parses the desk at the pointer `at`, except its id. `find_zone` returns the zone
            /// that a text means, or why there is none.
            fn draft<Z>(
                &self,
                fields: &mut Fields,
                at: &str,
                find_zone: impl FnOnce(&str) -> Result<Z, &'static str>,
            ) -> Option<DeskDraft<Z>> {
                let label = fields.name(&format!("{at}/label"), &self.label);
                let zone = self.zone.as_deref().map(str::trim).map(find_zone).transpose();
                if let Err(why) = zone {
                    fields.refuse(&format!("{at}/zone"), "unknown_zone", why);
                }
                let spec = self.spec(fields, at);
                let features = parse_features(fields, at, &self.features);

                Some(DeskDraft {
                    id: None,
                    zone: zone.ok()?,
                    label: label?,
                    at: Point { x: self.x, y: self.y },
                    rotation_degrees: self.rotation,
                    features: features?,
                    spec: spec?,
                    active: self.active,
                })
            }

            /// Parses the attributes that stay as they are if the request leaves them out.
            fn spec(&self, fields: &mut Fields, at: &str) -> Option<DeskSpec> {
                let kind = match &self.kind {
                    Some(kind) => Some(fields.parse(&format!("{at}/kind"), kind)?),
                    None => None,
                };
                let rules = [self.approval, self.public_requests];
                let mut room = room_change(fields, at, self.description.as_ref(), rules);
                room.charge_percent = Added(self.charge_percent);
                room.limits = Added(self.rules.as_ref().map(|rules| rules.parse(fields, at)));

                let spec = DeskSpec {
                    room: Added((room != RoomChange::default()).then(|| Box::new(room))),
                    kind: Added(kind),
                    capacity: AddedChange(self.capacity),
                    size: AddedChange(self.size.map(SizeBody::parse)),
                    code: Added(None),
                };
                if let Err(invalid) = spec.validate() {
                    let pointer = format!("{at}/{}", invalid.field());
                    fields.refuse(&pointer, "out_of_range", invalid);
                    return None;
                }
                Some(spec)
            }
        }
    };
}

desk_document! {
    /// A desk, as an administrator writes it.
    DeskDocument,
    zone: "The name of its zone, if it has one.",
}

desk_document! {
    /// A desk of a floor.
    FloorDeskDocument,
    id: "The desk to change; left out for a new one.",
    zone: "Its zone, if it has one: the id of one of this document's zones, or the name, which a new zone has only.",
}

/// The change of a room at the pointer `at`, from its description and its rules `approval` and
/// `public_requests`.
pub(super) fn room_change(
    fields: &mut Fields,
    at: &str,
    description: Change<&String>,
    [approval, public_requests]: [Change<bool>; 2],
) -> RoomChange {
    let description = fields.optional_text_change(&format!("{at}/description"), description);
    RoomChange { description, approval, public_requests, ..RoomChange::default() }
}

fn yes() -> bool {
    true
}

fn parse_features(fields: &mut Fields, at: &str, names: &[String]) -> Option<BTreeSet<Amenity>> {
    names
        .iter()
        .enumerate()
        .map(|(number, name)| fields.amenity(&format!("{at}/features/{number}"), name))
        .collect()
}

impl DeskDocument {
    pub(super) fn parse(
        &self,
        fields: &mut Fields,
        at: &str,
        zones: &[ZonePlan],
    ) -> Option<DeskPlan> {
        self.draft(fields, at, |name| {
            let names = zones.iter().map(|zone| (zone.name.as_str(), &zone.name));
            match text::named(name, names)[..] {
                [zone] => Ok(zone.clone()),
                _ => Err("the hall has no zone of exactly this name"),
            }
        })
    }

    pub(super) fn show(hall: &Hall, desk: &Desk, slot_minutes: Option<u16>) -> Self {
        let zone = hall.zones.iter().find(|zone| Some(zone.id) == desk.zone);
        let room = desk.room().cloned().unwrap_or_default();
        Self {
            label: desk.label.to_string(),
            x: desk.at.x,
            y: desk.at.y,
            rotation: desk.rotation_degrees,
            zone: zone.map(|zone| zone.name.to_string()),
            features: desk.features.iter().map(ToString::to_string).collect(),
            kind: desk.kind.map(|kind| kind.name().to_owned()),
            capacity: Change::set_or_keep(desk.capacity.get()),
            size: Change::set_or_keep(desk.size.map(SizeBody::show)),
            description: Change::set_or_keep(room.description.map(String::from)),
            approval: Change::set_or_keep(room.approval),
            public_requests: Change::set_or_keep(room.public_requests),
            charge_percent: room.charge_percent.get(),
            rules: RoomRulesBody::show(desk, slot_minutes),
            active: desk.active,
        }
    }
}

impl FloorDeskDocument {
    pub(super) fn parse(
        &self,
        fields: &mut Fields,
        at: &str,
        zones: &[FloorZoneDocument],
    ) -> Option<FloorDesk> {
        let id = match &self.id {
            Some(text) => fields.parse(&format!("{at}/id"), text).map(Some),
            None => Some(None),
        };

        let draft = self.draft(fields, at, |id_or_name| {
            zone_position(zones, id_or_name)
                .ok_or("the hall has no zone of exactly this name or id")
        });
        Some(FloorDesk { id: id?, ..draft? })
    }
}

/// Returns the position of the zone with this id, or else of the only zone with this name.
fn zone_position(zones: &[FloorZoneDocument], id_or_name: &str) -> Option<u8> {
    let by_id = zones.iter().position(|zone| zone.id.as_deref() == Some(id_or_name));
    let position = by_id.or_else(|| {
        let names = zones.iter().map(|zone| zone.name.trim()).zip(0..);
        match text::named(id_or_name, names)[..] {
            [position] => Some(position),
            _ => None,
        }
    })?;
    u8::try_from(position).ok()
}

/// A desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct DeskBody {
    /// Its id.
    pub id: String,
    /// Its label.
    pub label: String,
    /// The x coordinate of the desk's centre on the plan.
    pub x: u16,
    /// The y coordinate of the desk's centre on the plan.
    pub y: u16,
    /// Degrees clockwise.
    pub rotation: u16,
    /// The id of its zone, if it has one.
    pub zone: Option<String>,
    /// Its amenities.
    pub features: Vec<String>,
    /// `desk`, `room` or `parking`.
    #[schema(example = "desk")]
    pub kind: String,
    /// How many people it is for, if that is set.
    pub capacity: Option<u16>,
    /// Its size on the plan, if that is not the usual one of its kind.
    pub size: Option<SizeBody>,
    /// Whether it can be booked.
    pub active: bool,
    /// Present and `true` if it is archived; only administrators see such a desk.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub archived: bool,
    /// The id of the member to whom it is assigned, or of the team that rents it; or `null`. Only under `/admin/desks`.
    #[serde(skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<String>)]
    pub assigned_to: Change<String>,
    /// The first day of that assignment; left out unless dates were entered. While the desk has no owner, these three fields describe its next one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub assigned_from: Option<String>,
    /// Its last day; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub assigned_until: Option<String>,
    /// The assignment that is entered to follow it; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_assignment: Option<NextAssignmentBody>,
    /// Its code on the statement; left out without one, and outside `/admin/desks`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The weight of a room's hours in a charge, in percent; left out if it is 100.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub charge_percent: Option<u16>,
    /// A room's description, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub description: Option<String>,
    /// A room's own rule `approval`, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub approval: Option<bool>,
    /// Likewise the rule `public_requests`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub public_requests: Option<bool>,
    /// A room's own limits, if it has some.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rules: Option<RoomRulesBody>,
    /// Counts its changes.
    pub version: u32,
}

/// An assignment that begins on a later day.
#[derive(Debug, Serialize, ToSchema)]
pub struct NextAssignmentBody {
    /// The id of the member or the team.
    pub assigned_to: String,
    /// Its first day.
    #[schema(format = Date)]
    pub assigned_from: Option<String>,
    /// Its last day; `null` without one.
    #[schema(format = Date)]
    pub assigned_until: Option<String>,
}

impl DeskBody {
    /// The desk with its owner, or the team that rents it.
    pub fn for_admin(desk: &Desk, slot_minutes: u16, now: Instant) -> Self {
        let mut assignments = desk.holders(now).into_iter();
        let (owner, dates) = assignments.next().unzip();
        let next_assignment = assignments.next().map(|(owner, dates)| NextAssignmentBody {
            assigned_to: owner.to_string(),
            assigned_from: text_of(dates.from),
            assigned_until: text_of(dates.until),
        });

        Self {
            assigned_to: Change::to(text_of(owner)),
            assigned_from: text_of(dates.and_then(|dates| dates.from)),
            assigned_until: text_of(dates.and_then(|dates| dates.until)),
            next_assignment,
            code: text_of(desk.code.as_ref()),
            ..Self::show(desk, slot_minutes)
        }
    }

    pub fn show(desk: &Desk, slot_minutes: u16) -> Self {
        Self {
            id: desk.id.to_string(),
            label: desk.label.to_string(),
            x: desk.at.x,
            y: desk.at.y,
            rotation: desk.rotation_degrees,
            zone: desk.zone.map(|zone| zone.to_string()),
            features: desk.features.iter().map(ToString::to_string).collect(),
            kind: desk.kind().name().to_owned(),
            capacity: desk.capacity.get(),
            size: desk.size.map(SizeBody::show),
            active: desk.active,
            archived: desk.is_archived(),
            assigned_to: Change::Keep,
            assigned_from: None,
            assigned_until: None,
            next_assignment: None,
            code: None,
            charge_percent: desk.charge_percent().get(),
            description: desk.room().and_then(|room| room.description.clone()).map(String::from),
            approval: desk.room().and_then(|room| room.approval),
            public_requests: desk.room().and_then(|room| room.public_requests),
            rules: RoomRulesBody::show(desk, Some(slot_minutes)),
            version: desk.version,
        }
    }
}

/// The size of a desk on the plan before it is rotated, in plan units.
#[derive(Debug, Clone, Copy, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SizeBody {
    /// From left to right.
    #[schema(minimum = 10, maximum = 10000)]
    pub width: u16,
    /// From top to bottom.
    #[schema(minimum = 10, maximum = 10000)]
    pub height: u16,
}

impl SizeBody {
    fn parse(Self { width, height }: Self) -> Size {
        Size { width, height }
    }

    fn show(Size { width, height }: Size) -> Self {
        Self { width, height }
    }
}
