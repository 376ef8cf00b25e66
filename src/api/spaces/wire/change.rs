//! The request body of a partial update of a space.

use mesto_booking::model::{Lengths, Question, Rules, SpaceDetails};
use mesto_booking::values::{
    Added, Change, Closure, LocalDate, Name, OpeningHours, Slug, StreetAddress, TimeZoneName,
};
use mesto_service::Failure;
use mesto_service::use_cases::OptionalSetting;
use serde::Deserialize;
use utoipa::ToSchema;

use super::{
    HoursBody, RulesBody, VisibilityBody,
    closures::{ClosureBody, parse_closures},
    document::details_pointer,
    hours::parse_hours,
    rules::parse_time_zone,
};
use crate::wire::Fields;

/// Changes to a space. Omitted fields keep their values.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SpaceChange {
    /// The name in paths.
    #[serde(default)]
    #[schema(max_length = 40, pattern = "^[a-z][a-z0-9]*(-[a-z0-9]+)*$")]
    pub slug: Option<String>,
    /// Its display name.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 60)]
    pub name: Option<String>,
    /// An IANA time zone.
    #[serde(default)]
    #[schema(example = "Europe/Moscow")]
    pub time_zone: Option<String>,
    /// The length of a slot.
    #[serde(default)]
    #[schema(minimum = 15, maximum = 1440)]
    pub slot_minutes: Option<u16>,
    /// Opening hours by weekday, all of them.
    #[serde(default)]
    #[schema(value_type = Option<BTreeMap<String, Vec<Vec<String>>>>)]
    pub opening_hours: Option<HoursBody>,
    /// Dates on which the space is closed, all of them.
    #[serde(default)]
    pub closures: Option<Vec<ClosureBody>>,
    /// The booking rules, all of them: one that is left out has its default.
    #[serde(default)]
    pub rules: Option<RulesBody>,
    /// Whether it takes bookings at all.
    #[serde(default)]
    pub open: Option<bool>,
    /// The space's visibility.
    #[serde(default)]
    pub visibility: Option<VisibilityBody>,
    /// The street address, which invitations name; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, min_length = 1, max_length = 200)]
    pub address: Change<String>,
}

/// A parsed [`SpaceChange`]. A field that is `None` or `Keep` keeps its value.
#[derive(Debug)]
pub struct ParsedSpaceChange {
    slug: Option<Slug>,
    name: Option<Name>,
    time_zone: Option<TimeZoneName>,
    slot_minutes: Option<u16>,
    opening_hours: Option<OpeningHours>,
    closures: Option<Vec<Closure>>,
    rules: Option<(Rules, Added<8, Vec<Question>>)>,
    lengths: Option<Lengths>,
    /// The rules that stay although `rules` replaces the others.
    kept_rules: Vec<OptionalSetting>,
    open: Option<bool>,
    visibility: Option<VisibilityBody>,
    address: Change<StreetAddress>,
}

impl SpaceChange {
    pub fn parse(&self, today: LocalDate) -> Result<ParsedSpaceChange, Failure> {
        let mut fields = Fields::new();
        if self.is_empty() {
            fields.refuse("", "empty", "name something to change");
        }

        // An invalid field becomes `None` too, but `fields` then has an error and the change is
        // refused.
        let slug = self.slug.as_ref().and_then(|text| fields.text("/slug", text));
        let name = self.name.as_ref().and_then(|text| fields.text("/name", text));
        let time_zone = self.time_zone.as_ref().and_then(|text| parse_time_zone(&mut fields, text));
        let opening_hours = self
            .opening_hours
            .as_ref()
            .and_then(|hours| parse_hours(&mut fields, "/opening_hours", hours));
        let closures = self
            .closures
            .as_ref()
            .and_then(|closures| parse_closures(&mut fields, "/closures", closures, today));
        let rules = self.rules.as_ref().map(|rules| (rules.parse(), rules.questions(&mut fields)));
        let address = fields.text_change("/address", self.address.as_ref());

        let change = ParsedSpaceChange {
            slug,
            name,
            time_zone,
            slot_minutes: self.slot_minutes,
            opening_hours,
            closures,
            rules,
            lengths: self.rules.as_ref().map(RulesBody::lengths),
            kept_rules: self.rules.iter().flat_map(RulesBody::left_out).collect(),
            open: self.open,
            visibility: self.visibility,
            address,
        };
        fields.finish(Some(change))
    }

    fn is_empty(&self) -> bool {
        self.slug.is_none()
            && self.name.is_none()
            && self.time_zone.is_none()
            && self.slot_minutes.is_none()
            && self.opening_hours.is_none()
            && self.closures.is_none()
            && self.rules.is_none()
            && self.open.is_none()
            && self.visibility.is_none()
            && self.address.is_keep()
    }
}

impl ParsedSpaceChange {
    /// Returns the space's details with this change applied.
    pub fn apply(&self, details: SpaceDetails) -> Result<SpaceDetails, Failure> {
        let previous = details.clone();
        let (rules, questions) = self.rules.clone().unwrap_or((details.rules, details.questions));
        let mut changed = SpaceDetails {
            questions,
            slug: self.slug.clone().unwrap_or(details.slug),
            name: self.name.clone().unwrap_or(details.name),
            time_zone: self.time_zone.clone().unwrap_or(details.time_zone),
            slot_minutes: self.slot_minutes.unwrap_or(details.slot_minutes),
            opening_hours: self.opening_hours.clone().unwrap_or(details.opening_hours),
            closures: self.closures.clone().unwrap_or(details.closures),
            rules,
            address: Added(self.address.clone().applied_to(details.address.into_inner())),
            open: self.open.unwrap_or(details.open),
            visibility: self.visibility.map_or(details.visibility, |body| body.parse().stored()),
        };

        for setting in &self.kept_rules {
            setting.keep(&mut changed, &previous);
        }

        let unchanged = previous.rules.lengths().shown(previous.slot_minutes);
        changed.set_lengths(self.lengths.unwrap_or(unchanged), Some(&previous));

        if let Err(invalid) = changed.validate() {
            let pointer = details_pointer(changed.rules.field_of(invalid));
            return Err(Failure::field(&pointer, "out_of_range", invalid.to_string()));
        }
        Ok(changed)
    }
}
