//! Request and response bodies of the administrators' space list and desk switch.

use mesto_booking::model::RoomChange;
use mesto_booking::values::{Added, Change};
use mesto_service::Failure;
use mesto_service::use_cases::{AssignmentRequest, SpaceCounts};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::RoomRulesBody;
use super::SpaceSummary;
use crate::wire::{Fields, show_instant};

/// A space in an administrator's list.
#[derive(Debug, Serialize, ToSchema)]
pub struct AdminSpaceBody {
    /// The summary of the space.
    #[serde(flatten)]
    pub summary: SpaceSummary,
    /// Raised by each change of its hours and rules, and of its zones'.
    pub schedule_revision: u32,
    /// When it was made.
    #[schema(format = DateTime)]
    pub created_at: String,
    /// How many halls it has, including archived ones.
    pub halls: usize,
    /// How many desks it has, including inactive and archived ones.
    pub desks: usize,
}

impl AdminSpaceBody {
    pub fn show(counts: &SpaceCounts) -> Self {
        let space = &counts.space;
        Self {
            summary: SpaceSummary::show(space),
            schedule_revision: space.schedule_revision,
            created_at: show_instant(space.created_at, &space.details.time_zone),
            halls: counts.halls,
            desks: counts.desks,
        }
    }
}

/// Whether a desk can be booked, and by whom. A field that is left out stays as it is.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DeskSwitch {
    /// Whether it can be booked.
    #[serde(default)]
    pub active: Option<bool>,
    /// Its owner, by id or email address; `null` for nobody. Others can book the desk only while the owner has released it.
    #[serde(default)]
    #[schema(value_type = Option<String>)]
    pub assigned_to: Change<String>,
    /// The first local day of `assigned_to`, or without it of the present or next assignment. It may be past, in a month that is not closed.
    #[serde(default)]
    #[schema(format = Date)]
    pub assigned_from: Option<String>,
    /// Its last day; `null` removes the end.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = Date)]
    pub assigned_until: Change<String>,
    /// Its code on the statement; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 40)]
    pub code: Change<String>,
    /// A room's description; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 500)]
    pub description: Change<String>,
    /// A room's own rule `approval`; `null` for that of its zone or space.
    #[serde(default)]
    #[schema(value_type = Option<bool>)]
    pub approval: Change<bool>,
    /// Likewise the rule `public_requests`.
    #[serde(default)]
    #[schema(value_type = Option<bool>)]
    pub public_requests: Change<bool>,
    /// The weight of a room's hours in a charge, in percent; 100 at first. Bookings that exist keep theirs.
    #[serde(default)]
    #[schema(maximum = 1000)]
    pub charge_percent: Option<u16>,
    /// All of a room's own limits; `{}` or `null` removes them.
    #[serde(default)]
    #[schema(value_type = Option<RoomRulesBody>)]
    pub rules: Change<RoomRulesBody>,
}

impl DeskSwitch {
    /// Parses the fields that only a room has.
    pub fn of_room(&self) -> Result<RoomChange, Failure> {
        let mut fields = Fields::new();
        let rules = [self.approval, self.public_requests];
        let change = super::desk::room_change(&mut fields, "", self.description.as_ref(), rules);
        let inherited = || RoomRulesBody { hours_per_day: Change::Set(0), ..Default::default() };
        let limits = self
            .rules
            .clone()
            .new_value()
            .map(|rules| rules.unwrap_or_else(inherited).parse(&mut fields, ""));

        let charge_percent = Added(self.charge_percent);
        fields.finish(Some(RoomChange { charge_percent, limits: Added(limits), ..change }))
    }

    /// Parses the fields that every desk has.
    pub fn of_desk(&self) -> Result<AssignmentRequest, Failure> {
        let mut fields = Fields::new();
        let request = AssignmentRequest {
            owner: match &self.assigned_to {
                Change::Keep => Change::Keep,
                Change::Clear => Change::Clear,
                Change::Set(name) => Change::Set(name.clone()),
            },
            dates: fields.dates(
                "assigned_",
                self.assigned_from.as_ref(),
                self.assigned_until.as_ref(),
            ),
            active: self.active,
            code: fields.optional_text_change("/code", self.code.as_ref()),
        };
        fields.finish(Some(request))
    }
}
