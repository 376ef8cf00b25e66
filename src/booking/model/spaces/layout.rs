//! The layout: spaces, halls and zones, and the floors that hold their [desks](super::desk).
//!
//! A change of a space, or of a zone's rules, raises its `schedule_revision`. The proposer names
//! the revision by which it placed an interval on the grid; a booking placed by an older one is
//! refused and placed again. Nothing that has had a booking is ever deleted: see
//! [`removal`](super::removal).

pub use super::desk::{Desk, DeskDraft, DeskSpec, FloorDesk};
pub use super::desk_kind::{DeskKind, Size};
pub use super::rules::{
    CheckIn, DEFAULT_DAYS_AHEAD, MAX_BUFFER_MINUTES, MAX_CLOSURES, MAX_DAYS_AHEAD,
    MAX_NOTICE_MINUTES, Rules, ZoneRules,
};
use super::{
    removal::Archived,
    rules::{check_closures, check_size},
};
use crate::model::meetings::question::{self, check_questions};
use crate::model::{ImageId, Invalid, Length, Lengths, Question};
use crate::values::{
    Added, Change, Closure, HallId, Instant, Label, Limit, Name, OpeningHours, Slug, SpaceId,
    StreetAddress, TimeZoneName, ZoneId, format,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The slot length unless set, in minutes.
pub const DEFAULT_SLOT_MINUTES: u16 = 60;
/// The shortest slot, in minutes.
pub const MIN_SLOT_MINUTES: u16 = 15;
/// The longest slot, in minutes. Such a slot lasts from opening to closing, however long that is.
pub const MAX_SLOT_MINUTES: u16 = 1440;
/// The largest width or height of a floor plan, in plan units.
pub const MAX_PLAN_SIDE: u16 = 10_000;
/// The most walls on a plan.
pub const MAX_WALLS: usize = 160;
/// The most labels on a plan.
pub const MAX_PLAN_LABELS: usize = 30;
/// The most zones in a hall.
pub const MAX_ZONES: usize = 20;
/// The most bytes that a hall's name, the labels of its plan and the names of its zones take
/// together.
const MAX_HALL_TEXT_BYTES: Limit = Limit::removed(3_960);
/// The most halls in a space.
pub const MAX_HALLS_PER_SPACE: usize = 64;
/// The most desks in a hall.
pub const MAX_DESKS_PER_HALL: usize = 500;
/// The most features of a desk.
pub const MAX_FEATURES: usize = 12;

/// One coworking location, as the state holds it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Space {
    pub id: SpaceId,
    pub details: SpaceDetails,
    /// Starts at 1, and is raised by every change that a placement depends on: of `details`, of a
    /// zone's rules, and of which rules a desk is under.
    pub schedule_revision: u32,
    pub created_at: Instant,
    pub archived: Added<7, Archived>,
}

/// The attributes of a space that an admin sets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpaceDetails {
    /// Unique among spaces.
    pub slug: Slug,
    pub name: Name,
    /// The time zone of its opening hours and closures.
    pub time_zone: TimeZoneName,
    /// By weekday, in local time.
    pub opening_hours: OpeningHours,
    /// Dates without opening, in order, each once.
    pub closures: Vec<Closure>,
    /// Length of a slot, [`MIN_SLOT_MINUTES`] to [`MAX_SLOT_MINUTES`].
    pub slot_minutes: u16,
    pub rules: Rules,
    /// Whether it takes bookings at all.
    pub open: bool,
    /// `None` is public; see [`Visibility::stored`].
    pub visibility: Added<7, Visibility>,
    /// The questions that a booking answers; `None` if there are none. They are a rule, but
    /// [`Rules`] is `Copy`.
    pub questions: Added<8, Vec<Question>>,
    /// The postal address, which invitations name.
    pub address: Added<9, StreetAddress>,
}

/// The visibility of a space.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Visibility {
    Public,
    /// Only signed-in users.
    Members,
}

impl Visibility {
    /// The value of [`SpaceDetails::visibility`]. A public space stores nothing, so it needs no new
    /// format.
    pub fn stored(self) -> Added<7, Visibility> {
        Added((self != Visibility::Public).then_some(self))
    }
}

impl Space {
    pub fn is_archived(&self) -> bool {
        self.archived.is_some()
    }

    /// Whether only signed-in users may know of it.
    pub fn is_private(&self) -> bool {
        self.details.visibility.get() == Some(Visibility::Members)
    }

    /// The space as it applies to the desks of a zone with these rules: with the zone's limits,
    /// slots, hours and questions.
    pub fn for_zone(mut self, zone: Option<&ZoneRules>) -> Space {
        let Some(zone) = zone else {
            return self;
        };

        let details = &mut self.details;
        details.rules = zone.limits(details);
        details.slot_minutes = zone.own_slot_minutes().unwrap_or(details.slot_minutes);
        if let Some(hours) = &zone.opening_hours {
            details.opening_hours.clone_from(hours);
        }
        if let Some(closures) = &zone.closures {
            // A zone is also closed whenever its space is. Its own reason for a date comes first,
            // and a whole day before a part of it.
            details.closures.splice(..0, closures.iter().cloned());
            details.closures.sort_by_key(|closure| (closure.date, closure.part.is_some()));
            details.closures.dedup_by(|later, first| first.covers(later.date));
        }
        if let Some(questions) = zone.own_questions() {
            details.questions = Added(Some(questions.clone()));
        }
        self
    }
}

impl SpaceDetails {
    /// The length of the slots in a zone with these rules.
    pub fn slot_minutes_in(&self, zone: Option<&ZoneRules>) -> u16 {
        zone.and_then(ZoneRules::own_slot_minutes).unwrap_or(self.slot_minutes)
    }

    /// Sets the lengths that a request states. `old` are the details that it replaces.
    pub fn set_lengths(&mut self, wanted: Lengths, old: Option<&SpaceDetails>) {
        let stored = old.map_or_default(|old| old.rules).lengths();
        let old_slot_minutes = old.map_or(self.slot_minutes, |old| old.slot_minutes);
        let meant = wanted.meant(stored, old_slot_minutes, self.slot_minutes);

        // A space has nothing to inherit, so a length that is left out is no limit.
        let lengths = meant.map(|length| length.or(Length::of_slots(Change::Clear)));
        self.rules = self.rules.with_lengths(lengths).on_grid(self.slot_minutes);
    }

    pub fn questions(&self) -> &[Question] {
        self.questions.as_deref().unwrap_or_default()
    }

    pub fn validate(&self) -> Result<(), Invalid> {
        self.validate_in(format::NEWEST)
    }

    /// As [`Self::validate`], with the limits of `format`.
    pub(crate) fn validate_in(&self, format: u32) -> Result<(), Invalid> {
        (MIN_SLOT_MINUTES..=MAX_SLOT_MINUTES)
            .contains(&self.slot_minutes)
            .ok_or(Invalid::SlotMinutes)?;
        check_closures(&self.closures, format)?;
        check_questions(self.questions(), self, format)?;
        check_size(self, format)?;

        // With an address, the record may be too long for a format that limits values.
        if self.address.is_some() && !question::fits(self, format) {
            return Err(Invalid::Closures);
        }

        self.rules.validate()
    }
}

/// A digest of names that does not depend on their order.
pub fn digest_of_names<'a>(names: impl IntoIterator<Item = &'a str>) -> u64 {
    let hash = |name: &str| {
        let hash = blake3::hash(name.as_bytes());
        u64::from_be_bytes(*hash.as_bytes().first_chunk().expect("a hash has 32 bytes"))
    };
    names.into_iter().map(hash).fold(0, u64::wrapping_add)
}

/// A room or floor of a space, as the state holds it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hall {
    pub id: HallId,
    pub space: SpaceId,
    pub name: Name,
    pub plan: FloorPlan,
    pub zones: Vec<Zone>,
    /// Counts changes of this record and of its desks, from 1. Changes of `image` do not count.
    pub version: u32,
    pub archived: Added<7, Archived>,
    /// The picture under the plan.
    pub image: Added<7, ImageId>,
}

impl Hall {
    pub fn is_archived(&self) -> bool {
        self.archived.is_some()
    }
}

/// A floor plan. Coordinates are plan units from the upper left corner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FloorPlan {
    /// 1 to [`MAX_PLAN_SIDE`].
    pub width: u16,
    /// 1 to [`MAX_PLAN_SIDE`].
    pub height: u16,
    /// At most [`MAX_WALLS`].
    pub walls: Vec<Wall>,
    /// At most [`MAX_PLAN_LABELS`].
    pub labels: Vec<PlanLabel>,
}

/// A straight wall from one point to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wall {
    pub from: Point,
    pub to: Point,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Point {
    /// Plan units from the left.
    pub x: u16,
    /// Plan units from the top.
    pub y: u16,
}

/// A word on the plan, such as "kitchen".
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanLabel {
    pub at: Point,
    pub text: Label,
}

/// A named part of a hall.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Zone {
    pub id: ZoneId,
    pub name: Name,
    /// The zone's purpose (`quiet`, `window`, `team`).
    pub kind: Slug,
}

/// The attributes of a hall that an admin sets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HallDraft {
    pub name: Name,
    pub plan: FloorPlan,
    /// All its zones. A zone that is left out is removed, which is possible only if it is empty.
    pub zones: Vec<ZoneDraft>,
}

/// The attributes of a zone that an admin sets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZoneDraft {
    /// The zone to change; `None` makes one.
    pub id: Option<ZoneId>,
    /// Unique in the hall.
    pub name: Name,
    /// The zone's purpose (`quiet`, `window`, `team`).
    pub kind: Slug,
    pub rules: ZoneRules,
}

impl HallDraft {
    pub fn validate(&self) -> Result<(), Invalid> {
        self.validate_in(format::NEWEST)
    }

    /// As [`Self::validate`], with the limits of `format`.
    pub fn validate_in(&self, format: u32) -> Result<(), Invalid> {
        let plan = &self.plan;
        let sides = 1..=MAX_PLAN_SIDE;
        (sides.contains(&plan.width) && sides.contains(&plan.height)).ok_or(Invalid::PlanSize)?;
        (plan.walls.len() <= MAX_WALLS).ok_or(Invalid::Walls)?;
        plan.walls
            .iter()
            .all(|wall| plan.holds(wall.from) && plan.holds(wall.to))
            .ok_or(Invalid::Walls)?;
        (plan.labels.len() <= MAX_PLAN_LABELS).ok_or(Invalid::PlanLabels)?;
        plan.labels.iter().all(|label| plan.holds(label.at)).ok_or(Invalid::PlanLabels)?;

        (self.zones.len() <= MAX_ZONES).ok_or(Invalid::Zones)?;
        let names: BTreeSet<_> = self.zones.iter().map(|zone| &zone.name).collect();
        (names.len() == self.zones.len()).ok_or(Invalid::Zones)?;
        (self.text_bytes() <= MAX_HALL_TEXT_BYTES.at(format)).ok_or(Invalid::HallText)?;
        self.zones.iter().try_for_each(|zone| zone.rules.validate_in(format))
    }

    fn text_bytes(&self) -> usize {
        let labels = self.plan.labels.iter().map(|label| label.text.as_str());
        let zones = self.zones.iter().map(|zone| zone.name.as_str());
        self.name.as_str().len() + labels.chain(zones).map(str::len).sum::<usize>()
    }
}

impl FloorPlan {
    /// Whether the point lies on the plan, its edges included.
    pub fn holds(&self, point: Point) -> bool {
        point.x <= self.width && point.y <= self.height
    }
}

/// A hall and all its contents, as an admin sets them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FloorDraft {
    pub hall: HallDraft,
    /// Desks to make or change, at most [`MAX_DESKS_PER_HALL`]; those that are left out stay as
    /// they are.
    pub desks: Vec<FloorDesk>,
}

impl FloorDraft {
    pub fn validate(&self) -> Result<(), Invalid> {
        self.validate_in(format::NEWEST)
    }

    /// As [`Self::validate`], with the limits of `format`.
    pub(crate) fn validate_in(&self, format: u32) -> Result<(), Invalid> {
        self.hall.validate_in(format)?;
        (self.desks.len() <= MAX_DESKS_PER_HALL).ok_or(Invalid::FloorDesks)?;

        // No desk may be named twice.
        let mut seen = BTreeSet::new();
        let mut ids = self.desks.iter().filter_map(|desk| desk.id);
        ids.all(|id| seen.insert(id)).ok_or(Invalid::FloorDesks)?;

        let zone_count = self.hall.zones.len();
        for desk in &self.desks {
            let has_valid_zone = desk.zone.is_none_or(|number| usize::from(number) < zone_count);
            has_valid_zone.ok_or(Invalid::Zones)?;
            desk.validate(&self.hall.plan)?;
        }
        Ok(())
    }
}
