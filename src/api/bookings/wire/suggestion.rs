//! Request and response bodies of desk suggestions.

use std::collections::BTreeSet;

use mesto_booking::model::{Desk, MAX_SEATS};
use mesto_booking::values::Amenity;
use mesto_service::Failure;
use mesto_service::shared::MAX_FILTER_FEATURES;
use mesto_service::use_cases::{Suggested, Suggestion, SuggestionQuery};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::booking::optional;
use crate::wire::{Fields, show_instant};

/// A request for nearby desks: their number, the time and their requirements.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SuggestRequest {
    /// The space, by id or slug.
    #[schema(example = "nevsky", min_length = 1, max_length = 64)]
    pub space: String,
    /// From when: the start of a slot.
    #[schema(example = "2026-03-02T09:00:00+03:00", format = DateTime)]
    pub starts_at: String,
    /// Until when: the end of a slot. One slot if left out.
    #[serde(default)]
    #[schema(example = "2026-03-02T11:00:00+03:00", format = DateTime)]
    pub ends_at: Option<String>,
    /// How many desks, at most 20.
    #[schema(minimum = 1, maximum = 20)]
    pub seats: usize,
    /// Only in this hall, by id or name.
    #[serde(default)]
    #[schema(max_length = 64)]
    pub hall: Option<String>,
    /// Only in this zone, by id, name or kind.
    #[serde(default)]
    #[schema(max_length = 64)]
    pub zone: Option<String>,
    /// Only desks with all of these.
    #[serde(default)]
    #[schema(max_items = 16)]
    pub features: Vec<String>,
}

/// Sets of free desks.
#[derive(Debug, Serialize, ToSchema)]
pub struct SuggestBody {
    /// The space's id.
    pub space: String,
    /// From when, in the space's local time.
    #[schema(format = DateTime)]
    pub starts_at: String,
    /// Until when.
    #[schema(format = DateTime)]
    pub ends_at: String,
    /// How many desks that were asked for are free then.
    pub free: usize,
    /// At most five, those nearest together first.
    pub items: Vec<SuggestionBody>,
}

/// Desks of one hall that are free and near each other.
#[derive(Debug, Serialize, ToSchema)]
pub struct SuggestionBody {
    /// The hall's name.
    pub hall_name: String,
    /// The sum of the distances between any two of them, in units of the hall's plan.
    pub spread: u64,
    /// The desks.
    pub desks: Vec<SuggestedDeskBody>,
}

/// A desk that is free.
#[derive(Debug, Serialize, ToSchema)]
pub struct SuggestedDeskBody {
    /// Its id.
    pub desk: String,
    /// Its label.
    pub label: String,
    /// The hall's id.
    pub hall: String,
    /// The zone's id, if it has one.
    pub zone: Option<String>,
    /// Its amenities.
    pub features: Vec<String>,
    /// Plan units from the left.
    pub x: u16,
    /// Plan units from the top.
    pub y: u16,
}

impl SuggestRequest {
    pub fn parse(&self) -> Result<SuggestionQuery, Failure> {
        let mut fields = Fields::new();
        let starts_at = fields.instant("/starts_at", &self.starts_at);
        let ends_at = optional(self.ends_at.as_deref(), |text| fields.instant("/ends_at", text));

        if !(1..=MAX_SEATS).contains(&self.seats) {
            let why = format!("ask for 1 to {MAX_SEATS} seats");
            fields.refuse("/seats", "out_of_range", why);
        }
        let why = format!("ask for at most {MAX_FILTER_FEATURES} features");
        fields.check_length("/features", self.features.len(), 0..=MAX_FILTER_FEATURES, why);

        // All features are parsed before the results are combined, so that each invalid one is
        // reported.
        let parsed_features: Vec<Option<Amenity>> = self
            .features
            .iter()
            .take(MAX_FILTER_FEATURES)
            .enumerate()
            .map(|(number, text)| fields.amenity(&format!("/features/{number}"), text))
            .collect();
        let features: Option<BTreeSet<Amenity>> = parsed_features.into_iter().collect();

        fields.finish_with(|| {
            Some(SuggestionQuery {
                space: self.space.clone(),
                starts_at: starts_at?,
                ends_at: ends_at?,
                seats: self.seats,
                hall: self.hall.clone(),
                zone: self.zone.clone(),
                features: features?,
            })
        })
    }
}

impl SuggestBody {
    pub fn show(suggested: &Suggested) -> Self {
        let time_zone = &suggested.space.details.time_zone;
        Self {
            space: suggested.space.id.to_string(),
            starts_at: show_instant(suggested.interval.starts(), time_zone),
            ends_at: show_instant(suggested.interval.ends(), time_zone),
            free: suggested.free,
            items: suggested.suggestions.iter().map(SuggestionBody::show).collect(),
        }
    }
}

impl SuggestionBody {
    fn show(suggestion: &Suggestion) -> Self {
        let show_desk = |desk: &Desk| SuggestedDeskBody {
            desk: desk.id.to_string(),
            label: desk.label.to_string(),
            hall: desk.hall.to_string(),
            zone: desk.zone.map(|zone| zone.to_string()),
            features: desk.features.iter().map(ToString::to_string).collect(),
            x: desk.at.x,
            y: desk.at.y,
        };

        Self {
            hall_name: suggestion.hall.to_string(),
            spread: suggestion.spread,
            desks: suggestion.desks.iter().map(show_desk).collect(),
        }
    }
}
