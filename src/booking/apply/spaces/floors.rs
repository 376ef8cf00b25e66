//! Saving a floor: a hall with its plan, its zones and its desks, in one entry.
//!
//! The floor editor saves this way. Everything is checked before anything is written, so a floor is
//! never saved in part. Every change of a desk raises its hall's version, so a caller who names the
//! version they edited cannot undo another's change. Desks that are left out stay as they are:
//! bookings refer to them for ever.

use crate::apply::{Applier, check_version};
use crate::model::{
    Desk, DeskDraft, EventKind, FloorDesk, FloorDraft, Hall, Invalid, Limited, MAX_DESKS_PER_HALL,
    MAX_HALLS_PER_SPACE, Outcome, RecordKind, Refusal, Zone,
};
use crate::store::keys;
use crate::values::{Added, DeskId, HallId, Label, SpaceId, ZoneId};
use std::collections::{BTreeMap, BTreeSet};

impl Applier<'_> {
    /// Creates a hall, or changes the one that `id` names, together with its zones and desks.
    pub(in crate::apply) fn put_floor(
        &mut self,
        space: SpaceId,
        id: Option<HallId>,
        floor: FloorDraft,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let revision = self.schedule_revision(space)?;
        let old = match id {
            None => None,
            Some(id) => {
                let old = keys::HALL.get(self.store, (space, id));
                Some(old.ok_or(Refusal::NotFound(RecordKind::Hall))?)
            }
        };
        let old_version = old.as_ref().map_or(0, |old| old.version);
        check_version(expected_version, old_version)?;

        floor.validate_in(self.stamp.format).map_err(Refusal::Invalid)?;
        if let Some(hall) = &old {
            self.check_not_archived(hall, floor.desks.iter().map(|desk| (desk.id, &desk.label)))?;
        }
        self.check_floor(old.as_ref(), &floor)?;
        self.check_name(space, old.as_ref(), &floor.hall)?;
        if old.is_none() && keys::HALL.all_of(self.store, space).len() >= MAX_HALLS_PER_SPACE {
            return Err(self.full(Limited::Halls, MAX_HALLS_PER_SPACE));
        }
        self.check_joins(space, floor.desks.iter().filter(|desk| desk.id.is_none()).count())?;

        // Zones come before desks, because a desk may be in a zone that only now gets its id.
        let id = id.unwrap_or_else(|| self.make_hall(space));
        let zones = self.put_zones(space, old.as_ref(), floor.hall.zones);
        let mut hall = Hall {
            id,
            space,
            name: floor.hall.name,
            plan: floor.hall.plan,
            zones,
            version: old_version,
            archived: Added(None),
            image: Added(old.as_ref().and_then(|old| old.image.get())),
        };
        let drafts = drafts(floor.desks, &hall.zones);
        let has_changed_desks = self.put_floor_desks(&hall, drafts);

        // A hall's zone rules are stored separately, and the schedule depends on them.
        let has_new_rules = self.schedule_revision(space)? != revision;
        if has_changed_desks || has_new_rules || old.as_ref() != Some(&hall) {
            hall.version += 1;
            keys::HALL.save(self.store, &hall);
            self.record(space, EventKind::HallChanged { hall: id });
        }

        let zones = hall.zones.iter().map(|zone| zone.id).collect();
        Ok(Outcome::Hall { id, zones, version: hall.version })
    }

    fn schedule_revision(&self, space: SpaceId) -> Result<u32, Refusal> {
        let space =
            keys::SPACE.get(self.store, space).ok_or(Refusal::NotFound(RecordKind::Space))?;
        Ok(space.schedule_revision)
    }

    /// Writes the desks that differ from the stored ones, and returns whether any did.
    fn put_floor_desks(&mut self, hall: &Hall, drafts: Vec<DeskDraft>) -> bool {
        let is_as_drafted = |draft: &DeskDraft| {
            let desk = draft.id.and_then(|id| keys::DESK.get(self.store, id));
            desk.is_some_and(|desk| desk.is_as_drafted(draft))
        };
        let changed: Vec<DeskDraft> =
            drafts.into_iter().filter(|draft| !is_as_drafted(draft)).collect();

        if changed.iter().any(|draft| self.changes_rules(hall, draft)) {
            self.raise_schedule(hall.space);
        }
        let has_changes = !changed.is_empty();
        for draft in changed {
            self.put_desk(hall, draft);
        }
        has_changes
    }

    /// Checks that the named desks and zones belong to the hall, and that the resulting hall is
    /// valid: unique labels, desks on the plan and in existing zones, and no more desks than fit.
    fn check_floor(&self, old: Option<&Hall>, floor: &FloorDraft) -> Result<(), Refusal> {
        let present: BTreeMap<DeskId, Desk> =
            old.into_iter().flat_map(|hall| self.desks(hall)).map(|desk| (desk.id, desk)).collect();

        // Each zone that the draft names must be the hall's, and be named once.
        let zones_before = old.map_or(&[][..], |hall| &hall.zones);
        let known: BTreeSet<ZoneId> = zones_before.iter().map(|zone| zone.id).collect();
        let named: Vec<ZoneId> = floor.hall.zones.iter().filter_map(|zone| zone.id).collect();
        let kept: BTreeSet<ZoneId> = named.iter().copied().collect();
        if !kept.is_subset(&known) {
            return Err(Refusal::NotFound(RecordKind::Zone));
        }
        if kept.len() < named.len() {
            return Err(Refusal::Invalid(Invalid::Zones));
        }

        let drafted: BTreeSet<DeskId> = floor.desks.iter().filter_map(|desk| desk.id).collect();
        if !drafted.iter().all(|id| present.contains_key(id)) {
            return Err(Refusal::NotFound(RecordKind::Desk));
        }

        // Desks that the draft leaves out stay, so they must still fit the hall.
        let left_out = || present.values().filter(|desk| !drafted.contains(&desk.id));
        for desk in left_out().filter(|desk| !desk.is_archived()) {
            if desk.zone.is_some_and(|zone| !kept.contains(&zone)) {
                return Err(Refusal::ZoneInUse);
            }
            if !floor.hall.plan.holds(desk.at) {
                return Err(Refusal::Invalid(Invalid::DeskPosition));
            }
        }

        let mut labels: BTreeSet<&Label> = left_out().map(|desk| &desk.label).collect();
        if !floor.desks.iter().all(|desk| labels.insert(&desk.label)) {
            return Err(Refusal::LabelTaken);
        }
        if labels.len() > MAX_DESKS_PER_HALL {
            return Err(self.full(Limited::Desks, MAX_DESKS_PER_HALL));
        }
        Ok(())
    }
}

/// The desks of a floor as drafts of their own, now that its zones have ids.
fn drafts(desks: Vec<FloorDesk>, zones: &[Zone]) -> Vec<DeskDraft> {
    let draft = |desk: FloorDesk| {
        let zone = desk.zone.map(|number| zones[usize::from(number)].id);
        desk.in_zone(zone)
    };
    desks.into_iter().map(draft).collect()
}
