//! Response bodies of spaces, halls and zones.

use std::collections::BTreeMap;

use mesto_booking::model::{Desk, Hall, Space, Zone, ZoneRules};
use mesto_booking::values::ZoneId;
use mesto_service::use_cases::{Floor, WholeSpace};
use serde::Serialize;
use utoipa::ToSchema;

use super::{
    closures::ClosureBody,
    desk::DeskBody,
    hours::{HoursBody, show_hours},
    people::VisibilityBody,
    plan::PlanBody,
    rules::RulesBody,
    zone_rules::ZoneRulesBody,
};
use crate::{branding::wire::hall_image_url, wire::show_instant};

/// A space in a list.
#[derive(Debug, Serialize, ToSchema)]
pub struct SpaceSummary {
    /// Its id.
    #[schema(example = "spc_0000000002000")]
    pub id: String,
    /// Its name in paths.
    pub slug: String,
    /// Its display name.
    pub name: String,
    /// Its IANA time zone.
    pub time_zone: String,
    /// The length of a slot.
    pub slot_minutes: u16,
    /// Whether it takes bookings at all.
    pub open: bool,
    /// The space's visibility.
    pub visibility: VisibilityBody,
    /// Its street address; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub address: Option<String>,
    /// Present and `true` if it is archived; only administrators see such a space.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub archived: bool,
}

/// A whole space.
#[derive(Debug, Serialize, ToSchema)]
pub struct SpaceBody {
    /// The summary of the space.
    #[serde(flatten)]
    pub summary: SpaceSummary,
    /// Opening hours by weekday.
    #[schema(value_type = BTreeMap<String, Vec<Vec<String>>>)]
    pub opening_hours: HoursBody,
    /// Dates on which the space is closed.
    pub closures: Vec<ClosureBody>,
    /// The booking rules.
    pub rules: RulesBody,
    /// Raised by each change of the above, of a zone's rules, and of which of them hold of a desk.
    pub schedule_revision: u32,
    /// When it was made.
    pub created_at: String,
    /// Its halls.
    pub halls: Vec<HallBody>,
}

/// A hall with its desks.
#[derive(Debug, Serialize, ToSchema)]
pub struct HallBody {
    /// Its id.
    pub id: String,
    /// Its display name.
    pub name: String,
    /// Its floor plan.
    pub plan: PlanBody,
    /// The path of the picture under its plan; present only if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub image_url: Option<String>,
    /// Its named parts.
    pub zones: Vec<ZoneBody>,
    /// Its desks.
    pub desks: Vec<DeskBody>,
    /// Counts its changes, and those of its desks.
    pub version: u32,
    /// Present and `true` if it is archived; only administrators see such a hall.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub archived: bool,
}

/// A zone.
#[derive(Debug, Serialize, ToSchema)]
pub struct ZoneBody {
    /// Its id.
    pub id: String,
    /// Its display name.
    pub name: String,
    /// The zone's purpose.
    pub kind: String,
    /// The rules that it has instead of its space's.
    pub rules: ZoneRulesBody,
}

impl SpaceSummary {
    pub fn show(space: &Space) -> Self {
        Self {
            id: space.id.to_string(),
            slug: space.details.slug.to_string(),
            name: space.details.name.to_string(),
            time_zone: space.details.time_zone.to_string(),
            slot_minutes: space.details.slot_minutes,
            open: space.details.open,
            visibility: VisibilityBody::show(&space.details),
            address: space.details.address.cloned().map(String::from),
            archived: space.is_archived(),
        }
    }
}

impl SpaceBody {
    pub fn show(whole: &WholeSpace) -> Self {
        let WholeSpace { space, halls, zone_rules } = whole;
        Self {
            summary: SpaceSummary::show(space),
            opening_hours: show_hours(&space.details.opening_hours),
            closures: space.details.closures.iter().map(ClosureBody::show).collect(),
            rules: RulesBody::show(&space.details),
            schedule_revision: space.schedule_revision,
            created_at: show_instant(space.created_at, &space.details.time_zone),
            halls: halls
                .iter()
                .map(|(hall, desks)| {
                    HallBody::of(hall, desks, zone_rules, space.details.slot_minutes)
                })
                .collect(),
        }
    }
}

impl HallBody {
    pub fn show(floor: &Floor) -> Self {
        Self::of(&floor.hall, &floor.desks, &floor.zone_rules, floor.slot_minutes)
    }

    fn of(
        hall: &Hall,
        desks: &[Desk],
        rules: &BTreeMap<ZoneId, ZoneRules>,
        slot_minutes: u16,
    ) -> Self {
        let desk = |desk: &Desk| {
            let of_zone = desk.zone.and_then(|zone| rules.get(&zone)?.own_slot_minutes());
            DeskBody::show(desk, of_zone.unwrap_or(slot_minutes))
        };
        let zone = |zone: &Zone| ZoneBody {
            id: zone.id.to_string(),
            name: zone.name.to_string(),
            kind: zone.kind.to_string(),
            rules: rules
                .get(&zone.id)
                .map_or_default(|own| ZoneRulesBody::show(own, Some(slot_minutes))),
        };
        Self {
            id: hall.id.to_string(),
            name: hall.name.to_string(),
            plan: PlanBody::show(&hall.plan),
            image_url: hall.image.map(|image| hall_image_url(hall, image)),
            zones: hall.zones.iter().map(zone).collect(),
            desks: desks.iter().map(desk).collect(),
            version: hall.version,
            archived: hall.is_archived(),
        }
    }
}
