//! The request body of one hall with its zones and desks, as the floor plan editor sends it.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{
    FloorDesk, FloorDraft, HallDraft, Invalid, MAX_ZONES, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{LocalDate, ZoneId};
use mesto_service::Failure;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{FloorDeskDocument, PlanBody, ZoneRulesBody};
use crate::wire::Fields;

/// A hall with its zones and desks.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FloorDocument {
    /// Unique in its space.
    #[schema(min_length = 1, max_length = 60)]
    pub name: String,
    /// Its floor plan.
    pub plan: PlanBody,
    /// All its zones, at most 20.
    #[serde(default)]
    pub zones: Vec<FloorZoneDocument>,
    /// Desks to make or change, at most 500.
    #[serde(default)]
    pub desks: Vec<FloorDeskDocument>,
}

/// A zone of a floor.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct FloorZoneDocument {
    /// The zone to change; left out for a new one.
    #[serde(default)]
    pub id: Option<String>,
    /// Unique in its hall.
    #[schema(min_length = 1, max_length = 60)]
    pub name: String,
    /// The zone's purpose, in Latin letters and digits; `Quiet room` is stored as `quiet-room`.
    #[schema(example = "quiet", max_length = 40)]
    pub kind: String,
    /// The rules that it has instead of its space's; one that is left out is the space's.
    #[serde(default)]
    pub rules: ZoneRulesBody,
}

impl FloorDocument {
    pub fn parse(&self, today: LocalDate) -> Result<FloorDraft, Failure> {
        let mut fields = Fields::new();
        let name = fields.name("/name", &self.name);
        let plan = self.plan.parse(&mut fields, "/plan");
        let zones = self.parse_zones(&mut fields, today);
        let desks = self.parse_desks(&mut fields);

        let all = name.zip(plan).zip(zones.zip(desks));
        let floor = all.map(|((name, plan), (zones, desks))| FloorDraft {
            hall: HallDraft { name, plan, zones },
            desks,
        });
        if let Some(floor) = &floor
            && let Err((pointer, invalid)) = validate_parts(floor)
        {
            fields.refuse(&pointer, "out_of_range", invalid);
        }
        fields.finish(floor)
    }

    /// Gives each zone that does not name its limit of guests the one that it has.
    pub fn keep_guest_limits(&mut self, stored: &BTreeMap<ZoneId, ZoneRules>) {
        for zone in &mut self.zones {
            let id = zone.id.as_ref().and_then(|id| id.parse().ok());
            let limit = id.and_then(|id| stored.get(&id)?.guests_per_member.get());
            zone.rules.guests_per_member.get_or_insert(limit);
        }
    }

    fn parse_zones(&self, fields: &mut Fields, today: LocalDate) -> Option<Vec<ZoneDraft>> {
        let why = format!("a hall has at most {MAX_ZONES} zones");
        fields.check_length("/zones", self.zones.len(), 0..=MAX_ZONES, why);

        self.zones
            .iter()
            .enumerate()
            .map(|(number, zone)| zone.parse(fields, &format!("/zones/{number}"), today))
            .collect()
    }

    /// Parses the desks, up to the first invalid one.
    fn parse_desks(&self, fields: &mut Fields) -> Option<Vec<FloorDesk>> {
        let mut labels = BTreeSet::new();
        let mut desks = Vec::new();
        for (number, desk) in self.desks.iter().enumerate() {
            let at = format!("/desks/{number}");
            if !labels.insert(desk.label.trim()) {
                let why = "another desk of the hall has this label";
                fields.refuse(&format!("{at}/label"), "duplicate", why);
            }
            desks.push(desk.parse(fields, &at, &self.zones)?);
        }
        Some(desks)
    }
}

/// Validates the floor's parts one by one, so that the error can point to the invalid part.
fn validate_parts(floor: &FloorDraft) -> Result<(), (String, Invalid)> {
    let at_field = |invalid: Invalid| (format!("/{}", invalid.field()), invalid);
    floor.hall.validate().map_err(at_field)?;

    for (number, desk) in floor.desks.iter().enumerate() {
        let alone = FloorDraft { hall: floor.hall.clone(), desks: vec![desk.clone()] };
        alone.validate().map_err(|invalid| (format!("/desks/{number}"), invalid))?;
    }

    floor.validate().map_err(at_field)
}

impl FloorZoneDocument {
    fn parse(&self, fields: &mut Fields, at: &str, today: LocalDate) -> Option<ZoneDraft> {
        let id = match &self.id {
            Some(text) => fields.parse(&format!("{at}/id"), text).map(Some),
            None => Some(None),
        };
        let name = fields.name(&format!("{at}/name"), &self.name);
        let kind = fields.tag(&format!("{at}/kind"), &self.kind);
        let rules = self.rules.parse(fields, &format!("{at}/rules"), today);
        Some(ZoneDraft { id: id?, name: name?, kind: kind?, rules: rules? })
    }
}
