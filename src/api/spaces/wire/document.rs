//! The document that describes a whole space, for creating, replacing and exporting it.

use std::collections::BTreeSet;

use mesto_booking::model::{DEFAULT_SLOT_MINUTES, Lengths, SpaceDetails};
use mesto_booking::values::{Added, Change, LocalDate, Name};
use mesto_service::Failure;
use mesto_service::use_cases::{DeskPlan, HallPlan, OptionalSetting, SpacePlan, ZonePlan};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    closures::{ClosureBody, parse_closures},
    desk::DeskDocument,
    hours::{HoursBody, parse_hours},
    people::VisibilityBody,
    plan::PlanBody,
    rules::{RulesBody, given, parse_time_zone},
    zone_rules::ZoneRulesBody,
};
use crate::wire::Fields;

/// A whole space, as an administrator writes it. Settings, halls, zones and desks that are omitted stay unchanged; those that
/// are named are replaced completely.
#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SpaceDocument {
    /// The name in paths: lower-case letters, digits and hyphens.
    #[schema(example = "nevsky", max_length = 40, pattern = "^[a-z][a-z0-9]*(-[a-z0-9]+)*$")]
    pub slug: String,
    /// Its display name.
    #[schema(min_length = 1, max_length = 60)]
    pub name: String,
    /// An IANA time zone.
    #[schema(example = "Europe/Moscow")]
    pub time_zone: String,
    /// The length of a slot; of a new space 60 if it is left out.
    #[serde(default, deserialize_with = "given")]
    #[schema(value_type = u16, required = false, minimum = 15, maximum = 1440)]
    pub slot_minutes: Option<u16>,
    /// Opening hours by weekday: pairs of opening and closing times. A pair that closes before it opens runs over midnight.
    #[schema(value_type = BTreeMap<String, Vec<Vec<String>>>)]
    pub opening_hours: HoursBody,
    /// Dates on which the space is closed, all of them.
    #[serde(default, deserialize_with = "given")]
    #[schema(value_type = Vec<ClosureBody>, required = false)]
    pub closures: Option<Vec<ClosureBody>>,
    /// The booking rules, all of them: one that is left out has its default.
    #[serde(default, deserialize_with = "given")]
    #[schema(value_type = RulesBody, required = false)]
    pub rules: Option<RulesBody>,
    /// Whether it takes bookings at all; a new space does if this is left out.
    #[serde(default, deserialize_with = "given")]
    #[schema(value_type = bool, required = false)]
    pub open: Option<bool>,
    /// The space's visibility. If this is omitted, a new space is for `members`.
    #[serde(default, deserialize_with = "given", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = VisibilityBody, required = false)]
    pub visibility: Option<VisibilityBody>,
    /// The street address, which invitations name; `null` removes it.
    #[serde(default, skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 200)]
    pub address: Change<String>,
    /// The space's halls. Halls are matched by name and desks by label: existing ones are updated, new ones are created, and
    /// omitted ones stay unchanged.
    #[serde(default)]
    pub halls: Vec<HallDocument>,
}

/// A hall, as an administrator writes it.
#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HallDocument {
    /// Unique in its space.
    #[schema(min_length = 1, max_length = 60)]
    pub name: String,
    /// Its floor plan.
    pub plan: PlanBody,
    /// Its named parts.
    #[serde(default)]
    pub zones: Vec<ZoneDocument>,
    /// Its desks.
    #[serde(default)]
    pub desks: Vec<DeskDocument>,
}

/// A zone, as an administrator writes it.
#[derive(Debug, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ZoneDocument {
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

impl SpaceDocument {
    pub fn parse(&self, today: LocalDate) -> Result<SpacePlan, Failure> {
        let mut fields = Fields::new();
        let details = self.details(&mut fields, today);
        let halls: Option<Vec<HallPlan>> = self
            .halls
            .iter()
            .enumerate()
            .map(|(number, hall)| hall.parse(&mut fields, &format!("/halls/{number}"), today))
            .collect();

        self.check_hall_names(&mut fields);
        if let Some(details) = &details
            && let Some(halls) = &halls
        {
            check_zones(&mut fields, details, halls);
        }

        fields.finish(details.zip(halls).map(|(details, halls)| SpacePlan {
            details,
            left_out: self.left_out(),
            lengths: self.lengths(),
            halls,
        }))
    }

    fn lengths(&self) -> Lengths {
        let lengths = self.rules.as_ref().map_or_default(RulesBody::lengths);
        let slot_minutes = self.slot_minutes.unwrap_or(DEFAULT_SLOT_MINUTES);
        let mut zones = self.halls.iter().flat_map(|hall| &hall.zones);
        let has_other_slots = zones.any(|zone| zone.rules.slot_minutes.flatten().is_some());

        // Where zones have slots of their own, an export has both only for a limit in minutes.
        lengths.map(|length| {
            let is_minutes = has_other_slots && length.is_count_of(slot_minutes);
            if is_minutes { length.in_minutes(slot_minutes) } else { length }
        })
    }

    /// Refuses each hall that has the name of an earlier one.
    fn check_hall_names(&self, fields: &mut Fields) {
        let mut names = BTreeSet::new();
        for (number, hall) in self.halls.iter().enumerate() {
            if !names.insert(hall.name.trim()) {
                let why = "another hall of the space has this name";
                fields.refuse(&format!("/halls/{number}/name"), "duplicate", why);
            }
        }
    }

    /// The settings that the document omits. An existing space keeps its values for them.
    fn left_out(&self) -> BTreeSet<OptionalSetting> {
        let given = [
            (OptionalSetting::SlotMinutes, self.slot_minutes.is_some()),
            (OptionalSetting::Closures, self.closures.is_some()),
            (OptionalSetting::Rules, self.rules.is_some()),
            (OptionalSetting::Open, self.open.is_some()),
            (OptionalSetting::Visibility, self.visibility.is_some()),
            (OptionalSetting::Address, !self.address.is_keep()),
        ];

        given
            .into_iter()
            .filter(|(_, is_given)| !is_given)
            .map(|(setting, _)| setting)
            .chain(self.rules.iter().flat_map(RulesBody::left_out))
            .collect()
    }

    /// Parses everything but the halls. An omitted setting gets the default of a new space.
    fn details(&self, fields: &mut Fields, today: LocalDate) -> Option<SpaceDetails> {
        let slug = fields.text("/slug", &self.slug);
        let name = fields.text("/name", &self.name);
        let time_zone = parse_time_zone(fields, &self.time_zone);
        let opening_hours = parse_hours(fields, "/opening_hours", &self.opening_hours);
        let closures =
            parse_closures(fields, "/closures", self.closures.as_deref().unwrap_or(&[]), today);
        let address = fields.text_change("/address", self.address.as_ref()).value();

        let mut details = SpaceDetails {
            address: Added(address),
            slug: slug?,
            name: name?,
            time_zone: time_zone?,
            opening_hours: opening_hours?,
            closures: closures?,
            slot_minutes: self.slot_minutes.unwrap_or(DEFAULT_SLOT_MINUTES),
            rules: self.rules.as_ref().map_or_default(RulesBody::parse),
            questions: self.rules.as_ref().map_or_default(|rules| rules.questions(fields)),
            open: self.open.unwrap_or(true),
            visibility: self.visibility.unwrap_or(VisibilityBody::Members).parse().stored(),
        };

        details.set_lengths(self.lengths(), None);
        if let Err(invalid) = details.validate() {
            fields.refuse(
                &details_pointer(details.rules.field_of(invalid)),
                "out_of_range",
                invalid,
            );
            return None;
        }
        Some(details)
    }
}

/// Returns the JSON pointer of a field that [`SpaceDetails::validate`] has refused. All but two of
/// those fields are within `rules`.
pub(super) fn details_pointer(field: &str) -> String {
    let within = if matches!(field, "slot_minutes" | "closures") { "" } else { "/rules" };
    format!("{within}/{field}")
}

/// A zone's rules override some of the space's. Checks that the combined rules still allow a
/// booking.
fn check_zones(fields: &mut Fields, details: &SpaceDetails, halls: &[HallPlan]) {
    for (hall_number, hall) in halls.iter().enumerate() {
        for (zone_number, zone) in hall.zones.iter().enumerate() {
            let limits = zone.rules.limits(details);
            if let Err(invalid) = limits.validate() {
                let field = limits.field_of(invalid);
                let pointer = format!("/halls/{hall_number}/zones/{zone_number}/rules/{field}");
                fields.refuse(&pointer, "out_of_range", invalid);
            }
        }
    }
}

impl HallDocument {
    fn parse(&self, fields: &mut Fields, at: &str, today: LocalDate) -> Option<HallPlan> {
        let name = fields.name::<Name>(&format!("{at}/name"), &self.name);
        let plan = self.plan.parse(fields, &format!("{at}/plan"));

        // Desks name their zones, so they are parsed only if all zones are valid.
        let zones = self
            .zones
            .iter()
            .enumerate()
            .map(|(number, zone)| zone.parse(fields, &format!("{at}/zones/{number}"), today))
            .collect::<Option<Vec<ZonePlan>>>()?;
        let desks = self.parse_desks(fields, at, &zones);

        let hall = HallPlan { name: name?, plan: plan?, zones, desks: desks? };
        if let Err(invalid) = hall.validate() {
            fields.refuse(at, "out_of_range", invalid);
            return None;
        }
        Some(hall)
    }

    /// Parses the desks of the hall at the pointer `at`, up to the first invalid one.
    fn parse_desks(
        &self,
        fields: &mut Fields,
        at: &str,
        zones: &[ZonePlan],
    ) -> Option<Vec<DeskPlan>> {
        let mut labels = BTreeSet::new();
        let mut desks = Vec::new();
        for (number, desk) in self.desks.iter().enumerate() {
            let at = format!("{at}/desks/{number}");
            let parsed = desk.parse(fields, &at, zones);
            if !labels.insert(desk.label.trim()) {
                let why = "another desk of the hall has this label";
                fields.refuse(&format!("{at}/label"), "duplicate", why);
            }
            desks.push(parsed?);
        }
        Some(desks)
    }
}

impl ZoneDocument {
    fn parse(&self, fields: &mut Fields, at: &str, today: LocalDate) -> Option<ZonePlan> {
        let name = fields.name(&format!("{at}/name"), &self.name);
        let kind = fields.tag(&format!("{at}/kind"), &self.kind);
        let rules = self.rules.parse(fields, &format!("{at}/rules"), today);
        let keeps_guests = self.rules.guests_per_member.is_none();
        Some(ZonePlan { name: name?, kind: kind?, rules: rules?, keeps_guests })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spaces::wire::hours::show_hours;
    use mesto_booking::model::Rules;

    fn document() -> serde_json::Value {
        serde_json::json!({
            "slug": "nevsky", "name": "Nevsky", "time_zone": "Europe/Moscow",
            "opening_hours": {"mon": [["08:00", "12:00"], ["13:00", "24:00"]]},
            "closures": [{"date": "2026-05-09"}, {"date": "2026-01-01", "reason": "New Year"}],
            "halls": [{
                "name": "Main", "plan": {"width": 100, "height": 50, "walls": [{"x1": 0, "y1": 0, "x2": 100, "y2": 0}]},
                "zones": [{"name": "Quiet", "kind": "quiet"}],
                "desks": [{"label": "A-1", "x": 10, "y": 10, "zone": "Quiet", "features": ["monitor"]}]
            }]
        })
    }

    fn errors(change: impl FnOnce(&mut serde_json::Value)) -> Vec<(String, &'static str)> {
        let mut json = document();
        change(&mut json);
        let document: SpaceDocument = serde_json::from_value(json).expect("the types are right");
        match document.parse(LocalDate::LAST) {
            Err(Failure::Fields(errors)) => {
                errors.into_iter().map(|error| (error.pointer, error.code)).collect()
            }
            other => panic!("expected field errors, got {other:?}"),
        }
    }

    #[test]
    fn a_document_becomes_a_plan_with_defaults_and_sorted_closures() {
        let document: SpaceDocument =
            serde_json::from_value(document()).expect("the types are right");
        let plan = document.parse(LocalDate::LAST).expect("nothing is wrong");
        assert_eq!(plan.details.slot_minutes, 60);
        assert!(plan.details.open);
        let left_out = [
            OptionalSetting::SlotMinutes,
            OptionalSetting::Rules,
            OptionalSetting::Open,
            OptionalSetting::Visibility,
            OptionalSetting::Address,
        ];
        assert_eq!(plan.left_out, BTreeSet::from(left_out));
        assert_eq!(plan.details.rules, Rules::default());
        assert_eq!(plan.details.closures[0].date.to_string(), "2026-01-01");
        assert_eq!(plan.details.opening_hours.of_weekday(0)[1].closes_minute(), 1440);
        assert_eq!(plan.halls[0].desks[0].zone.as_ref().map(Name::as_str), Some("Quiet"));
        assert_eq!(show_hours(&plan.details.opening_hours)["mon"].0[0].0, ["08:00", "12:00"]);
    }

    #[test]
    fn each_bad_field_is_named() {
        let pointer = |pointer: &str, code| vec![(pointer.to_owned(), code)];
        assert_eq!(errors(|json| json["slug"] = "Невский".into()), pointer("/slug", "malformed"));
        assert_eq!(
            errors(|json| json["time_zone"] = "Mars/Base".into()),
            pointer("/time_zone", "unknown_time_zone")
        );
        assert_eq!(
            errors(|json| json["slot_minutes"] = 7.into()),
            pointer("/slot_minutes", "out_of_range")
        );
        assert_eq!(
            errors(|json| json["opening_hours"]["mon"][0][1] = "12:60".into()),
            pointer("/opening_hours/mon/0", "malformed")
        );
        assert_eq!(
            errors(|json| json["rules"] = serde_json::json!({"days_ahead": 1000})),
            pointer("/rules/days_ahead", "out_of_range")
        );
        assert_eq!(
            errors(|json| json["halls"][0]["desks"][0]["zone"] = "Loud".into()),
            pointer("/halls/0/desks/0/zone", "unknown_zone")
        );
        assert_eq!(
            errors(|json| json["halls"][0]["desks"][0]["x"] = 101.into()),
            pointer("/halls/0", "out_of_range")
        );
    }
}
