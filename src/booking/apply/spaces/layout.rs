//! Creating and changing spaces, halls and desks.

use crate::apply::{Applier, check_version};
use crate::model::{
    Desk, DeskDraft, EventKind, Hall, HallDraft, Invalid, Limited, MAX_DESKS_PER_COMMAND,
    MAX_DESKS_PER_HALL, MAX_HALLS_PER_SPACE, Outcome, RecordKind, Refusal, Rules, Space,
    SpaceDetails, Zone, ZoneDraft, ZoneRules,
};
use crate::query;
use crate::store::keys;
use crate::values::{Added, DeskId, HallId, Instant, Interval, Label, SpaceId, ZoneId, gate};
use std::collections::{BTreeMap, BTreeSet};

const MAX_SPACES: u32 = 1_000;

impl Applier<'_> {
    /// Creates a space, or changes the one that `id` names.
    pub(in crate::apply) fn put_space(
        &mut self,
        id: Option<SpaceId>,
        details: SpaceDetails,
        expected_revision: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let old = match id {
            None => None,
            Some(id) => {
                let old = keys::SPACE.get(self.store, id);
                Some(old.ok_or(Refusal::NotFound(RecordKind::Space))?)
            }
        };
        check_version(expected_revision, old.as_ref().map_or(0, |old| old.schedule_revision))?;

        details.validate_in(self.stamp.format).map_err(Refusal::Invalid)?;
        let owner = keys::SPACE_BY_SLUG.get(self.store, &details.slug);
        if owner.is_some_and(|owner| Some(owner) != id) {
            return Err(Refusal::SlugTaken);
        }

        self.prepare_for_requests(details.rules);
        match old {
            None => self.make_space(details),
            Some(old) => Ok(self.change_space(old, details)),
        }
    }

    fn make_space(&mut self, details: SpaceDetails) -> Result<Outcome, Refusal> {
        if self.head.totals.spaces >= u64::from(MAX_SPACES) {
            return Err(self.full(Limited::Spaces, MAX_SPACES as usize));
        }

        let id = SpaceId::assigned(self.stamp.index, self.ordinal());
        self.totals().spaces += 1;
        keys::SPACE_BY_SLUG.put(self.store, &details.slug, &id);
        let space = Space {
            id,
            details,
            schedule_revision: 1,
            created_at: self.now(),
            archived: Added(None),
        };
        Ok(self.save_space(&space))
    }

    fn change_space(&mut self, mut space: Space, details: SpaceDetails) -> Outcome {
        if space.details == details {
            return Outcome::Space { id: space.id, schedule_revision: space.schedule_revision };
        }

        if space.details.slug != details.slug {
            keys::SPACE_BY_SLUG.delete(self.store, &space.details.slug);
            keys::SPACE_BY_SLUG.put(self.store, &details.slug, &space.id);
        }

        let has_new_time_zone = space.details.time_zone != details.time_zone;
        self.keep_lengths(&space, &details);
        self.replace_hours(space.id, &space.details, &details);
        space.details = details;
        space.schedule_revision += 1;
        if has_new_time_zone {
            self.begin_recount(&space);
        }
        self.save_space(&space)
    }

    /// Stores a space whose schedule is new, and has its waitlist placed again.
    pub(in crate::apply) fn save_space(&mut self, space: &Space) -> Outcome {
        keys::SPACE.save(self.store, space);
        self.outdate_list(space.id);
        self.record(space.id, EventKind::SpaceChanged);
        Outcome::Space { id: space.id, schedule_revision: space.schedule_revision }
    }

    /// Creates a hall, or changes the one that `id` names. Its desks stay as they are.
    pub(in crate::apply) fn put_hall(
        &mut self,
        space: SpaceId,
        id: Option<HallId>,
        draft: HallDraft,
        expected_version: Option<u32>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        keys::SPACE.get(self.store, space).ok_or(Refusal::NotFound(RecordKind::Space))?;
        let old = match id {
            None => None,
            Some(id) => {
                let old = keys::HALL.get(self.store, (space, id));
                Some(old.ok_or(Refusal::NotFound(RecordKind::Hall))?)
            }
        };
        let old_version = old.as_ref().map_or(0, |old| old.version);
        check_version(expected_version, old_version)?;

        draft.validate_in(self.stamp.format).map_err(Refusal::Invalid)?;
        self.check_zones(old.as_ref(), &draft)?;
        self.check_name(space, old.as_ref(), &draft)?;
        if old.is_none() && keys::HALL.all_of(self.store, space).len() >= MAX_HALLS_PER_SPACE {
            return Err(self.full(Limited::Halls, MAX_HALLS_PER_SPACE));
        }

        let id = id.unwrap_or_else(|| self.make_hall(space));
        let image = Added(old.as_ref().and_then(|old| old.image.get()));
        let zones = self.put_zones(space, old.as_ref(), draft.zones);
        let hall = Hall {
            id,
            space,
            name: draft.name,
            plan: draft.plan,
            zones,
            version: old_version + 1,
            archived: Added(None),
            image,
        };

        keys::HALL.save(self.store, &hall);
        self.record(space, EventKind::HallChanged { hall: id });
        let zones = hall.zones.iter().map(|zone| zone.id).collect();
        Ok(Outcome::Hall { id, zones, version: hall.version })
    }

    /// Hall names are unique in a space. Otherwise two callers who both saw no such hall would
    /// create it twice, with the same desks in each. An archived hall keeps its name, and cannot be
    /// changed.
    pub(in crate::apply) fn check_name(
        &self,
        space: SpaceId,
        old: Option<&Hall>,
        draft: &HallDraft,
    ) -> Result<(), Refusal> {
        if old.is_some_and(Hall::is_archived) {
            return Err(Refusal::Archived(RecordKind::Hall));
        }
        let keeps_name = old.is_some_and(|old| old.name == draft.name);
        if keeps_name {
            return Ok(());
        }

        let halls = keys::HALL.all_of(self.store, space);
        match halls.iter().find(|hall| hall.name == draft.name) {
            Some(hall) if hall.is_archived() => Err(Refusal::Archived(RecordKind::Hall)),
            Some(_) => Err(Refusal::NameTaken),
            None => Ok(()),
        }
    }

    /// Refuses as stale if the names of halls or desks are no longer those that the proposer saw.
    /// Only the proposer knows which spellings are the same name, so it must check them again.
    pub(in crate::apply) fn check_names_seen(
        &self,
        seen: Added<7, u64>,
        space: Option<SpaceId>,
        hall: Option<HallId>,
    ) -> Result<(), Refusal> {
        let is_current = |seen| seen == query::names_digest(self.store, space, hall);
        if seen.is_none_or(is_current) {
            return Ok(());
        }

        let space = space.or_else(|| keys::HALL_BY_ID.get(self.store, hall?));
        let space = space.and_then(|space| keys::SPACE.get(self.store, space));
        let current = space.map_or(0, |space| space.schedule_revision);
        Err(Refusal::StaleSchedule { current })
    }

    pub(in crate::apply) fn make_hall(&mut self, space: SpaceId) -> HallId {
        let id = HallId::assigned(self.stamp.index, self.ordinal());
        keys::HALL_BY_ID.put(self.store, id, &space);
        self.totals().halls += 1;
        id
    }

    /// Stores the rules of a hall's zones, and returns the zones in the order of the drafts.
    pub(in crate::apply) fn put_zones(
        &mut self,
        space: SpaceId,
        old: Option<&Hall>,
        drafts: Vec<ZoneDraft>,
    ) -> Vec<Zone> {
        let mut zones = Vec::with_capacity(drafts.len());
        let mut changed = false;
        for ZoneDraft { id, name, kind, rules } in drafts {
            let id = id.unwrap_or_else(|| ZoneId::assigned(self.stamp.index, self.ordinal()));
            let stored = keys::zone_rules::get(self.store, space, id).unwrap_or_default();
            if let Some(hall) = old
                && stored.own_slot_minutes() != rules.own_slot_minutes()
            {
                self.keep_lengths_of_rooms(hall, |room| room.zone == Some(id));
            }

            changed |= self.set_zone_rules(space, id, &rules);
            self.prepare_for_requests(rules.overlay(Rules::default()));
            zones.push(Zone { id, name, kind });
        }

        let is_gone = |old: &&Zone| zones.iter().all(|zone| zone.id != old.id);
        if let Some(hall) = old {
            for gone in hall.zones.iter().filter(is_gone) {
                self.keep_former_hall(hall);
                if self.slot_minutes_in(space, Some(gone.id)) != self.slot_minutes_in(space, None) {
                    self.keep_lengths_of_rooms(hall, |room| room.zone == Some(gone.id));
                }
                changed |= self.set_zone_rules(space, gone.id, &ZoneRules::default());
                changed |= self.is_waited_for(space, gone.id);
            }
        }

        // Placements in flight rest on the old rules, and waitlist entries for a removed zone must
        // end.
        if changed {
            self.raise_schedule(space);
        }
        zones
    }

    /// Raises the schedule revision, which makes earlier placements stale.
    pub(in crate::apply) fn raise_schedule(&mut self, space: SpaceId) {
        let mut space = keys::SPACE.get(self.store, space).expect("a hall's space exists");
        space.schedule_revision += 1;
        self.save_space(&space);
    }

    /// Checks that changed zones exist, removed zones are empty, and all desks still lie on the
    /// plan.
    fn check_zones(&self, old: Option<&Hall>, draft: &HallDraft) -> Result<(), Refusal> {
        let present: BTreeSet<ZoneId> =
            old.iter().flat_map(|hall| hall.zones.iter().map(|zone| zone.id)).collect();
        let named: Vec<ZoneId> = draft.zones.iter().filter_map(|zone| zone.id).collect();
        let kept: BTreeSet<ZoneId> = named.iter().copied().collect();
        if !kept.is_subset(&present) {
            return Err(Refusal::NotFound(RecordKind::Zone));
        }
        if kept.len() < named.len() {
            return Err(Refusal::Invalid(Invalid::Zones));
        }

        let Some(hall) = old else { return Ok(()) };
        for desk in self.desks(hall).filter(|desk| !desk.is_archived()) {
            if desk.zone.is_some_and(|zone| !kept.contains(&zone)) {
                return Err(Refusal::ZoneInUse);
            }
            if !draft.plan.holds(desk.at) {
                return Err(Refusal::Invalid(Invalid::DeskPosition));
            }
        }
        Ok(())
    }

    /// The desks of a hall, archived ones included.
    pub(in crate::apply) fn desks(&self, hall: &Hall) -> impl Iterator<Item = Desk> {
        let ids = keys::DESK_OF_SPACE.all_of(self.store, (hall.space, hall.id));
        let read = |id| keys::DESK.get(self.store, id).expect("the index of desks names them");
        ids.into_iter().map(read)
    }

    pub(in crate::apply) fn put_desks(
        &mut self,
        hall: HallId,
        drafts: Vec<DeskDraft>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let hall = keys::HALL_BY_ID
            .get(self.store, hall)
            .and_then(|space| keys::HALL.get(self.store, (space, hall)))
            .ok_or(Refusal::NotFound(RecordKind::Hall))?;
        self.check_not_archived(&hall, drafts.iter().map(|draft| (draft.id, &draft.label)))?;
        self.check_desks(&hall, &drafts)?;
        self.check_joins(hall.space, drafts.iter().filter(|draft| draft.id.is_none()).count())?;

        if drafts.iter().any(|draft| self.changes_rules(&hall, draft)) {
            self.raise_schedule(hall.space);
        }
        let desks = drafts.into_iter().map(|draft| self.put_desk(&hall, draft)).collect();
        self.raise_hall(hall);
        Ok(Outcome::Desks(desks))
    }

    /// Checks each draft, and that the hall ends up with unique labels and not too many desks.
    fn check_desks(&self, hall: &Hall, drafts: &[DeskDraft]) -> Result<(), Refusal> {
        if !(1..=MAX_DESKS_PER_COMMAND).contains(&drafts.len()) {
            return Err(Refusal::Invalid(Invalid::DeskCount));
        }

        // A desk that a draft changes gives up its old label.
        let mut labels: BTreeMap<DeskId, Label> =
            self.desks(hall).map(|desk| (desk.id, desk.label)).collect();
        let mut changed = BTreeSet::new();
        for draft in drafts {
            draft.validate(&hall.plan).map_err(Refusal::Invalid)?;
            if draft.zone.is_some_and(|id| hall.zones.iter().all(|zone| zone.id != id)) {
                return Err(Refusal::NotFound(RecordKind::Zone));
            }
            let Some(id) = draft.id else { continue };
            if !changed.insert(id) {
                return Err(Refusal::Invalid(Invalid::DeskCount));
            }
            labels.remove(&id).ok_or(Refusal::NotFound(RecordKind::Desk))?;
        }

        let mut taken: BTreeSet<&Label> = labels.values().collect();
        let all_free = drafts.iter().all(|draft| taken.insert(&draft.label));
        if !all_free {
            return Err(Refusal::LabelTaken);
        }
        if taken.len() > MAX_DESKS_PER_HALL {
            return Err(self.full(Limited::Desks, MAX_DESKS_PER_HALL));
        }
        Ok(())
    }

    /// Whether a desk comes under other rules, because it goes to another zone or gets new limits.
    pub(in crate::apply) fn changes_rules(&self, hall: &Hall, draft: &DeskDraft) -> bool {
        let desk = draft.id.and_then(|id| keys::DESK.get(self.store, id));
        let rules = |zone: Option<ZoneId>| {
            zone.and_then(|zone| keys::zone_rules::get(self.store, hall.space, zone))
        };
        let Some(desk) = desk else {
            return false;
        };

        let new_limits = draft.spec.room.as_ref().and_then(|change| change.limits.get());
        new_limits.is_some_and(|limits| limits != desk.own_limits())
            || (desk.zone != draft.zone && rules(desk.zone) != rules(draft.zone))
    }

    /// Creates or changes one desk, from a draft that has been checked.
    pub(in crate::apply) fn put_desk(&mut self, hall: &Hall, draft: DeskDraft) -> DeskId {
        let id = draft.id.unwrap_or_else(|| self.make_desk(hall));
        let mut old = keys::DESK.get(self.store, id);
        if let Some(old) = old.as_mut().filter(|old| old.zone != draft.zone)
            && self.slot_minutes_in(hall.space, old.zone)
                != self.slot_minutes_in(hall.space, draft.zone)
        {
            self.convert_lengths(old);
        }

        let desk = Desk::from_draft(id, (hall.space, hall.id), draft, old.as_ref());
        if desk.room().is_some()
            && let Some(own) = keys::zone_rules::of_desk(self.store, &desk)
        {
            self.prepare_for_requests(own.overlay(Rules::default()));
        }
        if let Some(old) = old.as_ref().filter(|old| old.code != desk.code) {
            self.keep_former_code(old);
        }
        self.save_desk(&desk, old.as_ref());
        id
    }

    fn make_desk(&mut self, hall: &Hall) -> DeskId {
        let id = DeskId::assigned(self.stamp.index, self.ordinal());
        keys::DESK_OF_SPACE.insert(self.store, ((hall.space, hall.id), id));
        self.totals().desks += 1;
        id
    }

    pub(in crate::apply) fn set_desk_active(
        &mut self,
        id: DeskId,
        active: bool,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut desk = keys::DESK.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::Desk))?;
        if desk.is_archived() {
            return Err(Refusal::Archived(RecordKind::Desk));
        }

        if desk.active != active {
            let old = desk.clone();
            desk.active = active;
            desk.version += 1;
            self.save_desk(&desk, Some(&old));
            let hall = keys::HALL.get(self.store, (desk.space, desk.hall));
            self.raise_hall(hall.expect("a desk's hall exists"));
        }
        Ok(Outcome::Desks(vec![id]))
    }

    /// Raises the hall's version after a change of a desk, so that an editor with the old version
    /// must reload.
    pub(in crate::apply) fn raise_hall(&mut self, mut hall: Hall) {
        hall.version += 1;
        keys::HALL.save(self.store, &hall);
    }

    fn save_desk(&mut self, desk: &Desk, old: Option<&Desk>) {
        keys::DESK.save(self.store, desk);
        self.keep_former_desk(old, Some(desk));
        if let Some(old) = old {
            self.recheck_desk(old, desk);
        }

        // Offer the desk to the waitlist if it is new, back in service, or may match other entries.
        // Its position and label do not matter for that.
        let matched_by = |desk: &Desk| (desk.zone, desk.kind, desk.features.clone());
        let has_new_capacity = |old: &Desk| {
            old.capacity != desk.capacity && self.is_enabled(gate::KEEPS_DETAILS_OF_WAITS)
        };
        let may_match_more = old.is_none_or(|old| {
            !old.active || matched_by(old) != matched_by(desk) || has_new_capacity(old)
        });
        if desk.active
            && may_match_more
            && let Ok(from_now_on) = Interval::new(self.now(), Instant::MAX)
        {
            self.promotion.freed.push((desk.space, desk.id, from_now_on));
        }

        self.record(desk.space, EventKind::DeskChanged { desk: desk.id });
        if old.is_none() {
            self.join_closings(desk);
        }
    }
}
