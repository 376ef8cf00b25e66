//! A desk's attributes: the stored record, the draft that commands carry, and their conversions.
//!
//! Other modules build both through these conversions and [`DeskDraft::new`], so a new attribute
//! does not concern them.

use std::collections::BTreeMap;

use super::layout::Space;
use super::{
    desk_kind::{DeskKind, MAX_CAPACITY, MIN_DESK_SIDE, Size},
    layout::{FloorPlan, MAX_FEATURES, MAX_PLAN_SIDE, Point},
    lengths::Lengths,
    removal::Archived,
    room::{Room, RoomChange, RoomLimits},
    rules::{Rules, ZoneRules},
};
use crate::model::{Assignment, Invalid, Timeline};
use crate::values::{
    Added, AddedChange, Amenity, Change, Code, DeskId, HallId, Label, SpaceId, TeamId, UserId,
    ZoneId,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A desk, a room or a parking space, as the state holds it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Desk {
    pub id: DeskId,
    pub space: SpaceId,
    pub hall: HallId,
    /// In which zone, if any.
    pub zone: Option<ZoneId>,
    /// The desk's label, unique in its hall.
    pub label: Label,
    /// The position of the desk's centre on the hall's plan.
    pub at: Point,
    /// Degrees clockwise, 0 to 359.
    pub rotation_degrees: u16,
    /// The desk's amenities (`monitor`, `standing`, `window`), sorted and without duplicates.
    pub features: Vec<Amenity>,
    /// See [`Desk::kind()`].
    pub kind: Added<7, DeskKind>,
    /// How many people it is for.
    pub capacity: Added<7, u16>,
    /// Its size on the plan, if that is not the usual one of its kind.
    pub size: Added<7, Size>,
    /// Whether it can be booked.
    pub active: bool,
    /// Counts changes of this record, from 1.
    pub version: u32,
    pub archived: Added<7, Archived>,
    /// Set if the desk is assigned to a member.
    pub assignment: Added<7, Assignment>,
    /// See [`Desk::room()`].
    pub room: Added<9, Box<Room>>,
    /// Its present and later owners, if staff have entered dates. The assignment follows them.
    pub owners: Added<10, Box<Timeline<UserId>>>,
    /// The owner's code for it on a statement.
    pub code: Added<10, Code>,
    /// The teams that rent it by the month, at all times. No member owns it on their days.
    pub tenants: Added<13, Box<Timeline<TeamId>>>,
}

/// The attributes of a desk that an admin sets. `Z` is the type that identifies its zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeskDraft<Z = ZoneId> {
    /// The desk to change; `None` makes one.
    pub id: Option<DeskId>,
    /// In which zone of the hall, if any.
    pub zone: Option<Z>,
    /// Unique in the hall.
    pub label: Label,
    /// The position of the desk's centre on the hall's plan.
    pub at: Point,
    /// Degrees clockwise, 0 to 359.
    pub rotation_degrees: u16,
    /// The desk's amenities; at most [`MAX_FEATURES`].
    pub features: BTreeSet<Amenity>,
    pub spec: DeskSpec,
    /// Whether it can be booked.
    pub active: bool,
}

/// A desk of a floor. Its zone may be new and have no id yet, so it is a position among the floor's
/// zones, counted from 0.
pub type FloorDesk = DeskDraft<u8>;

/// Changes of a desk's optional attributes. A field that is `None` or `Keep` stays as it is, so a
/// client that does not know these fields cannot erase them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeskSpec {
    pub kind: Added<7, DeskKind>,
    pub capacity: AddedChange<7, u16>,
    /// `Clear` restores the usual size of the kind.
    pub size: AddedChange<7, Size>,
    /// Its photo is ignored.
    pub room: Added<9, Box<RoomChange>>,
    /// Its code for invoices.
    pub code: Added<11, Code>,
}

/// The source of a desk's rules within its space. Desks with equal keys have the same rules.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct RulesKey {
    pub zone: Option<ZoneId>,
    /// The desk itself, if it is a room with rules of its own.
    room: Option<DeskId>,
}

impl Desk {
    /// Builds the record from a draft. `old` is the desk that the draft changes, or `None` for a
    /// new one.
    pub fn from_draft(
        id: DeskId,
        (space, hall): (SpaceId, HallId),
        draft: DeskDraft,
        old: Option<&Desk>,
    ) -> Desk {
        // No `..`, so that a new field must be stored too.
        let DeskSpec { kind, capacity, size, room, code } = draft.spec;
        let kind = kind.or(old.map(Desk::kind)).unwrap_or_default();

        Desk {
            id,
            space,
            hall,
            zone: draft.zone,
            label: draft.label,
            at: draft.at,
            rotation_degrees: draft.rotation_degrees,
            features: draft.features.into_iter().collect(),
            kind: kind.stored(),
            capacity: Added(capacity.applied_to(old.and_then(|old| old.capacity.get()))),
            size: Added(size.applied_to(old.and_then(|old| old.size.get()))),
            active: draft.active,
            version: old.map_or(0, |old| old.version) + 1,
            archived: Added(None),
            assignment: Added(old.and_then(|old| old.assignment.cloned())),
            room: Added(room_after(old, room.as_deref())),
            owners: Added(old.and_then(|old| old.owners.cloned())),
            tenants: Added(old.and_then(|old| old.tenants.cloned())),
            code: Added(code.into_inner().or_else(|| old?.code.cloned())),
        }
    }

    /// A draft that leaves the desk as it is.
    pub fn to_draft(&self) -> DeskDraft {
        DeskDraft {
            id: Some(self.id),
            zone: self.zone,
            label: self.label.clone(),
            at: self.at,
            rotation_degrees: self.rotation_degrees,
            features: self.features.iter().cloned().collect(),
            spec: DeskSpec::default(),
            active: self.active,
        }
    }

    /// Whether saving the draft would change nothing but the version.
    pub fn is_as_drafted(&self, draft: &DeskDraft) -> bool {
        let mut saved =
            Desk::from_draft(self.id, (self.space, self.hall), draft.clone(), Some(self));
        saved.version = self.version;
        saved == *self
    }

    pub fn kind(&self) -> DeskKind {
        self.kind.unwrap_or_default()
    }

    /// Its description, photo and own rules, if it is a room that has any. A desk of another kind
    /// keeps them stored, but they have no effect.
    pub fn room(&self) -> Option<&Room> {
        if self.kind() == DeskKind::Room { self.room.as_deref() } else { None }
    }

    /// See [`Room::charge_percent`].
    pub fn charge_percent(&self) -> Added<10, u16> {
        self.room().map_or(Added(None), |room| room.charge_percent)
    }

    /// The rules that override the space's at this desk, given those of its zone. A room's own
    /// rules override its zone's in turn.
    pub fn rules_over(&self, of_zone: Option<ZoneRules>) -> Option<ZoneRules> {
        match self.room() {
            Some(room) => Some(room.rules_over(of_zone.unwrap_or_default())),
            None => of_zone,
        }
    }

    /// Its limits, given its space and the rules of that space's zones.
    pub fn limits(&self, space: &Space, zones: &BTreeMap<ZoneId, ZoneRules>) -> Rules {
        let of_zone = self.zone.and_then(|zone| zones.get(&zone));
        let inherited = of_zone.map_or(space.details.rules, |own| own.limits(&space.details));
        let slot_minutes = space.details.slot_minutes_in(of_zone);
        self.rules_over(None).map_or(inherited, |own| own.overlay(inherited).on_grid(slot_minutes))
    }

    /// The limits that it has of its own, as a room.
    pub fn own_limits(&self) -> RoomLimits {
        self.room().and_then(|room| room.limits.get()).unwrap_or_default()
    }

    pub fn rules_key(&self) -> RulesKey {
        let has_own = self.room().is_some_and(Room::has_rules);
        RulesKey { zone: self.zone, room: has_own.then_some(self.id) }
    }

    pub fn is_archived(&self) -> bool {
        self.archived.is_some()
    }
}

impl<Z> DeskDraft<Z> {
    /// A new, active desk in no zone.
    pub fn new(label: Label, at: Point) -> Self {
        DeskDraft {
            id: None,
            zone: None,
            label,
            at,
            rotation_degrees: 0,
            features: BTreeSet::new(),
            spec: DeskSpec::default(),
            active: true,
        }
    }

    /// The same draft with another zone, which may be identified by another type.
    pub fn in_zone<T>(self, zone: Option<T>) -> DeskDraft<T> {
        DeskDraft {
            id: self.id,
            zone,
            label: self.label,
            at: self.at,
            rotation_degrees: self.rotation_degrees,
            features: self.features,
            spec: self.spec,
            active: self.active,
        }
    }

    pub fn validate(&self, plan: &FloorPlan) -> Result<(), Invalid> {
        plan.holds(self.at).ok_or(Invalid::DeskPosition)?;
        (self.rotation_degrees < 360).ok_or(Invalid::DeskRotation)?;
        (self.features.len() <= MAX_FEATURES).ok_or(Invalid::DeskFeatures)?;
        self.spec.validate()
    }
}

impl DeskSpec {
    pub fn validate(&self) -> Result<(), Invalid> {
        if let Some(room) = self.room.as_deref() {
            room.validate()?;
        }

        let capacity = self.capacity.value();
        if capacity.is_some_and(|people| !(1..=MAX_CAPACITY).contains(&people)) {
            return Err(Invalid::DeskCapacity);
        }

        let fits = |side| (MIN_DESK_SIDE..=MAX_PLAN_SIDE).contains(&side);
        match self.size.value() {
            Some(size) if !(fits(size.width) && fits(size.height)) => Err(Invalid::DeskSize),
            _ => Ok(()),
        }
    }

    /// Drops the fields that would not change the desk `old`, or a new one. Naming the defaults
    /// therefore needs no new format.
    pub fn retain_changes(&mut self, old: Option<&Desk>) {
        // No `..`, so that a new field must be compared too.
        let DeskSpec { kind, capacity, size, room, code } = self;
        kind.take_if(|kind| *kind == old.map_or_default(Desk::kind));
        capacity.0 = capacity.if_different(old.and_then(|old| old.capacity.as_ref()));
        size.0 = size.if_different(old.and_then(|old| old.size.as_ref()));
        code.take_if(|code| old.is_some_and(|old| old.code.as_ref() == Some(code)));

        // Lengths stay in the draft: the same count is another length if the slots change with it.
        room.take_if(|change| {
            change.limits.unwrap_or_default().lengths == Lengths::default()
                && room_after(old, Some(change)) == room_after(old, None)
        });
    }
}

/// A desk's room details after a change; `None` if they are all defaults. The change's photo is
/// ignored.
fn room_after(old: Option<&Desk>, change: Option<&RoomChange>) -> Option<Box<Room>> {
    let old = old.and_then(|desk| desk.room.cloned());
    let Some(change) = change else { return old };
    let new = old.unwrap_or_default().changed(RoomChange { photo: Change::Keep, ..change.clone() });
    (new != Room::default()).then(|| Box::new(new))
}
