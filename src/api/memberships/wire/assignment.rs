//! Request and response bodies of assigned desks.

use mesto_booking::Interval;
use mesto_booking::model::Space;
use mesto_booking::values::Description;
use mesto_service::Failure;
use mesto_service::use_cases::{Absence, AssignedDesk, Edge};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::wire::{Fields, parse_bound, show_instant};

/// The time for which a desk is released or taken back.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReleaseRequest {
    /// The first local day, or a time in RFC 3339.
    #[schema(example = "2026-03-09")]
    pub from: String,
    /// The last local day, which is included, or a time in RFC 3339.
    #[schema(example = "2026-03-13")]
    pub until: String,
}

/// A time during which others may book an assigned desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct ReleaseBody {
    /// From when, in the space's local time.
    #[schema(format = DateTime)]
    pub from: String,
    /// Until when, in the space's local time.
    #[schema(format = DateTime)]
    pub until: String,
}

/// An assigned desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct AssignedDeskBody {
    /// The desk's id.
    pub desk: String,
    /// Its label.
    pub label: String,
    /// The space's id.
    pub space: String,
    /// The releases that have not ended, in order. Those that touch are merged.
    pub releases: Vec<ReleaseBody>,
}

/// The desks that are assigned to a user.
#[derive(Debug, Serialize, ToSchema)]
pub struct AssignedDesksBody {
    /// At most 16.
    pub items: Vec<AssignedDeskBody>,
    /// How to get into each space in which the user has a desk, or their team an office.
    pub arrival_instructions: Vec<InstructionsBody>,
}

/// The arrival instructions of a space.
#[derive(Debug, Serialize, ToSchema)]
pub struct InstructionsBody {
    /// The space's id.
    pub space: String,
    /// The text, which may hold a door code.
    pub text: String,
}

impl InstructionsBody {
    pub fn show((space, text): &(Space, Description)) -> Self {
        Self { space: space.id.to_string(), text: text.to_string() }
    }
}

impl ReleaseRequest {
    pub fn parse(&self) -> Result<Absence, Failure> {
        let mut fields = Fields::new();
        let from = parse_edge(&mut fields, "/from", &self.from);
        let until = parse_edge(&mut fields, "/until", &self.until);
        fields.finish(from.zip(until).map(|(from, until)| Absence { from, until }))
    }
}

/// Parses one end of a release, which is a local date or a time.
fn parse_edge(fields: &mut Fields, pointer: &str, text: &str) -> Option<Edge> {
    if let Ok(day) = text.parse() {
        return Some(Edge::Day(day));
    }
    if let Ok(instant) = parse_bound(text) {
        return Some(Edge::At(instant));
    }

    let why = "must be a date such as 2026-03-09, or a time such as 2026-03-09T13:00:00+03:00";
    fields.refuse(pointer, "malformed", why);
    None
}

impl AssignedDeskBody {
    pub fn show(assigned: &AssignedDesk) -> Self {
        let zone = &assigned.space.details.time_zone;
        let release = |release: &Interval| ReleaseBody {
            from: show_instant(release.starts(), zone),
            until: show_instant(release.ends(), zone),
        };
        Self {
            desk: assigned.desk.id.to_string(),
            label: assigned.desk.label.to_string(),
            space: assigned.space.id.to_string(),
            releases: assigned.releases.iter().map(release).collect(),
        }
    }
}
