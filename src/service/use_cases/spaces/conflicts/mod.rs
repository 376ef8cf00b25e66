//! Refuses an edit of a space after which nobody could book at one of its places.
//!
//! A conflict that is stored already refuses no edit that leaves its settings alone. So a space
//! with several can be repaired one form at a time.

mod settings;

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{
    Desk, DeskKind, FloorDraft, Room, RoomChange, RulesKey, Space, SpaceDetails, ZoneRules,
};
use mesto_booking::values::{Added, DeskId, HallId, Name, SpaceId, ZoneId};
use mesto_booking::{Command, Instant, Store, query};

use self::settings::Settings;
use crate::shared::{Admin, Failure, ReadView, RuleConflict};
use crate::use_cases::Service;

/// The parts of a space that decide which rules apply where.
#[derive(Clone)]
struct Layout {
    space: Space,
    /// The zones that have rules of their own.
    zones: BTreeMap<ZoneId, (Name, ZoneRules)>,
    desks: BTreeMap<DeskId, Desk>,
}

/// Desks with the same key have the same settings.
type PlaceKey = (RulesKey, DeskKind);

struct Place {
    name: String,
    settings: Settings,
}

/// A conflict, and the setting of it that the edit has changed.
struct Found {
    conflict: RuleConflict,
    pointer: &'static str,
}

impl Found {
    /// For a request that has the place's settings at the top of its body.
    fn at_setting(self) -> Failure {
        Failure::Fields(vec![self.conflict.at(self.pointer)])
    }

    /// For a request that has the settings of many places.
    fn in_request(self) -> Failure {
        Self { pointer: "", ..self }.at_setting()
    }
}

impl Layout {
    fn of(space: Space) -> Self {
        Self { space, zones: BTreeMap::new(), desks: BTreeMap::new() }
    }

    fn without_desks(store: &dyn Store, id: SpaceId) -> Option<Self> {
        let mut layout = Self::of(query::space(store, id)?);
        let mut rules = query::zone_rules_of_space(store, id);
        let halls = query::halls(store, id).into_iter().filter(|hall| !hall.is_archived());
        for zone in halls.flat_map(|hall| hall.zones) {
            layout.zones.extend(rules.remove(&zone.id).map(|own| (zone.id, (zone.name, own))));
        }
        Some(layout)
    }

    fn read(store: &dyn Store, id: SpaceId) -> Option<Self> {
        let in_use =
            query::desks_of_space(store, id).into_iter().filter(|desk| !desk.is_archived());
        let desks = in_use.map(|desk| (desk.id, desk)).collect();
        Some(Self { desks, ..Self::without_desks(store, id)? })
    }

    /// The layout that a command would leave; `None` if it would be refused for another reason.
    fn after(view: &ReadView<'_>, admin: &Admin, id: SpaceId, command: Command) -> Option<Self> {
        let read = |edited: &dyn Store| Self::read(edited, id);
        mesto_booking::read_after(view.judged(), view.index, admin.actor(), command, read)?
    }

    /// Adds or replaces the zones and the desks of these floors.
    fn put_floors(&mut self, floors: impl IntoIterator<Item = FloorDraft>) {
        // What is new gets an id that no entry of the log will reach.
        let mut unused = u64::MAX;

        for floor in floors {
            let mut zone_ids = Vec::new();
            for zone in floor.hall.zones {
                unused -= 1;
                let id = zone.id.unwrap_or(ZoneId::from_number(unused));
                zone_ids.push(id);
                self.zones.remove(&id);
                if zone.rules != ZoneRules::default() {
                    self.zones.insert(id, (zone.name, zone.rules));
                }
            }

            for draft in floor.desks {
                unused -= 1;
                let id = draft.id.unwrap_or(DeskId::from_number(unused));
                let zone = draft.zone.and_then(|number| zone_ids.get(usize::from(number)).copied());
                let hall = (self.space.id, HallId::from_number(0));
                let desk = Desk::from_draft(id, hall, draft.in_zone(zone), self.desks.get(&id));
                self.desks.insert(id, desk);
            }
        }
    }

    /// One place for each set of desks with the same settings. A zone or a space counts by itself
    /// only while it is empty, because all its desks may override what is in the way.
    fn places(&self) -> BTreeMap<PlaceKey, Place> {
        let mut places = BTreeMap::new();
        for desk in self.desks.values() {
            let key = (desk.rules_key(), desk.kind());
            places.entry(key).or_insert_with(|| self.place(desk.zone, Some(desk)));
        }

        let used: BTreeSet<_> = places.keys().map(|(rules, _)| rules.zone).collect();
        let empty_zones = self.zones.keys().copied().map(Some).filter(|zone| !used.contains(zone));
        for zone in empty_zones.chain(used.is_empty().then_some(None)) {
            let mut rules = RulesKey::default();
            rules.zone = zone;
            places.insert((rules, DeskKind::Desk), self.place(zone, None));
        }
        places
    }

    fn place(&self, zone: Option<ZoneId>, desk: Option<&Desk>) -> Place {
        let zone = zone.and_then(|zone| self.zones.get(&zone));
        let mut name = zone.map_or(&self.space.details.name, |(name, _)| name).to_string();
        let mut rules = zone.map(|(_, rules)| rules.clone());
        if let Some(room) = desk.filter(|desk| desk.room().is_some_and(Room::has_rules)) {
            name = room.label.to_string();
            rules = room.rules_over(rules);
        }

        let space = self.space.clone().for_zone(rules.as_ref());
        Place { name, settings: Settings::of(space, desk.map_or(DeskKind::Desk, Desk::kind)) }
    }

    /// Fails with the first conflict that was not there before.
    fn check(&self, before: Option<&Self>) -> Result<(), Found> {
        let former = before.map_or_default(Self::places);
        let mut bookable = Vec::new();

        for (key, Place { name, settings }) in self.places() {
            let own = former.get(&key).map(|place| &place.settings);
            if own == Some(&settings) || bookable.contains(&settings) {
                continue;
            }
            let Some(conflict) = settings.conflict() else {
                bookable.push(settings);
                continue;
            };

            // A new place may have inherited its conflict from any other.
            let was_there = match own {
                Some(old) => old.has_conflict_of(&settings, &conflict),
                None => {
                    former.values().any(|old| old.settings.has_conflict_of(&settings, &conflict))
                }
            };
            if was_there {
                continue;
            }

            let changed = own.and_then(|old| old.first_difference(&settings, &conflict));
            let pointer =
                changed.or(conflict.last().copied()).map_or("", |setting| setting.pointer);
            let settings = conflict.iter().map(|setting| setting.name()).collect();
            return Err(Found { conflict: RuleConflict { place: name, settings }, pointer });
        }
        Ok(())
    }
}

impl Service {
    /// Checks a command that puts the details or one floor of a space.
    pub(crate) fn check_rules_after(
        &self,
        admin: &Admin,
        space: SpaceId,
        command: &Command,
    ) -> Result<(), Failure> {
        let read = self.read_local(|view| {
            Layout::read(view.store, space).zip(Layout::after(view, admin, space, command.clone()))
        });
        let Some((before, after)) = read?.value else { return Ok(()) };

        let is_floor = matches!(command, Command::PutFloor { .. });
        after.check(Some(&before)).map_err(if is_floor {
            Found::in_request
        } else {
            Found::at_setting
        })
    }

    /// Checks a space as a whole document would leave it. The steps on the way there may conflict.
    pub(super) fn check_rules_of_document(
        &self,
        admin: &Admin,
        stored: Option<SpaceId>,
        details: SpaceDetails,
        floors: Vec<FloorDraft>,
    ) -> Result<(), Failure> {
        let (before, after) = if let Some(id) = stored {
            let command = Command::PutSpace { space: stored, details, expected_revision: None };
            let read = |view: &ReadView<'_>| {
                (Layout::read(view.store, id), Layout::after(view, admin, id, command))
            };
            self.read_local(read)?.value
        } else {
            let space = Space {
                id: SpaceId::from_number(0),
                details,
                schedule_revision: 0,
                created_at: Instant::EPOCH,
                archived: Added(None),
            };
            (None, Some(Layout::of(space)))
        };
        let Some(mut after) = after else { return Ok(()) };

        after.put_floors(floors);
        after.check(before.as_ref()).map_err(Found::in_request)
    }

    /// Checks floors that are saved one after another.
    pub(crate) fn check_rules_of_floors(
        &self,
        space: SpaceId,
        floors: impl IntoIterator<Item = FloorDraft>,
    ) -> Result<(), Failure> {
        let before = self.read_local(|view| Layout::read(view.store, space))?.value;
        let before = before.ok_or(Failure::NotFound("space"))?;

        let mut after = before.clone();
        after.put_floors(floors);
        after.check(Some(&before)).map_err(Found::in_request)
    }

    /// Checks a change of one room.
    pub(super) fn check_rules_of_room(
        &self,
        id: DeskId,
        change: &RoomChange,
    ) -> Result<(), Failure> {
        let read = self.read_local(|view| {
            let room = query::desk(view.store, id).filter(|desk| desk.kind() == DeskKind::Room)?;
            Some((Layout::without_desks(view.store, room.space)?, room))
        });
        let Some((mut before, mut room)) = read?.value else { return Ok(()) };
        before.zones.retain(|zone, _| Some(*zone) == room.zone);
        before.desks.insert(id, room.clone());

        let changed = room.room().cloned().unwrap_or_default().changed(change.clone());
        room.room = Added(Some(changed.into()));

        // Values out of range have refusals of their own.
        let zone = before.zones.values().next().map(|(_, rules)| rules.clone());
        let limits = room.rules_over(zone).unwrap_or_default().limits(&before.space.details);
        if limits.validate().is_err() {
            return Ok(());
        }

        let mut after = before.clone();
        after.desks.insert(id, room);
        after.check(Some(&before)).map_err(Found::at_setting)
    }
}
