//! Importing desks: merges the rows into a space's floors in memory, and saves the changed floors.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::spaces::layout::digest_of_names;
use mesto_booking::model::{
    DEFAULT_SLOT_MINUTES, Desk, DeskKind, FloorDesk, FloorDraft, FloorPlan, Hall, HallDraft,
    MAX_DESKS_PER_HALL, MAX_FEATURES, MAX_HALLS_PER_SPACE, MAX_PLAN_SIDE, MAX_SLOT_MINUTES, Point,
    RoomChange, Space, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{
    Added, AddedChange, Amenity, Change, HallId, Name, SpaceId, ZoneId, gate,
};
use mesto_booking::{Command, query};

use super::{
    ImportReport, Job,
    file::{DeskRow, Field, FileRow, RowValues},
    layout::{Area, lay_out},
    names::NameIndex,
    preview::{self, PreviewValue},
    report::{RowError, Tally, check_space, parse},
};
use crate::shared::{Failure, Indexed, text};
use crate::use_cases::Service;
use crate::use_cases::mail::i18n::Texts;
use crate::use_cases::spaces::layout::preflight::hall_too_large;
use crate::use_cases::write::outcome;

/// This many desks with the longest amenities fit into one command, together with their hall.
const DESKS_PER_COMMAND: usize = 50;
/// The size of a new hall before it grows, as in the floor plan editor.
const NEW_PLAN: (u16, u16) = (1_200, 800);

pub(super) async fn import(
    job: &Job<'_>,
    rows: impl Iterator<Item = FileRow> + Send + 'static,
    mut tally: Tally,
) -> Result<Indexed<ImportReport>, Failure> {
    let service = job.service.clone();
    let space = job.space().await?;
    let space_id = space.id;
    let mut index = *service.replica.applied().borrow();

    let merge = move || {
        let mut floors = Floors::read(&service, space)?;
        floors.merge(rows, &mut tally);
        // Checked now, so that no hall is saved before another is refused.
        if !floors.floors.iter().all(|floor| floor.fits(space_id)) {
            return Err(hall_too_large("/hall"));
        }
        let drafts = floors.floors.iter().map(|floor| FloorDraft {
            hall: floor.hall.clone(),
            desks: floor.changed().cloned().collect(),
        });
        service.check_rules_of_floors(space_id, drafts)?;
        Ok::<_, Failure>((floors.floors, tally.finish()))
    };
    let (floors, value) = job.turn.blocking(merge).await??;
    if job.import.dry_run {
        return Ok(Indexed { value, index });
    }

    job.turn.advance(value.refused + value.unchanged);

    let stored = floors.iter().filter(|floor| floor.id.is_some());
    let mut names: Vec<Name> = stored.map(|floor| floor.hall.name.clone()).collect();
    let mut has_written = false;
    for mut floor in floors {
        let changed: Vec<FloorDesk> = floor.changed().cloned().collect();
        for desks in changed.chunks(DESKS_PER_COMMAND) {
            let saved = floor.save(job, space_id, desks, &mut names).await;
            index = saved.map_err(|failure| if has_written { failure.after() } else { failure })?;
            has_written = job.is_stored();
            job.turn.advance(desks.len());
        }
    }
    Ok(Indexed { value, index })
}

/// The halls of a space, stored and new.
struct Floors {
    space: Space,
    floors: Vec<PlannedHall>,
    by_name: NameIndex<usize>,
    /// Set if the space is booked by whole days: the name of the zone for new rooms.
    zone_of_rooms: Option<String>,
}

/// A hall as it will be after the import.
struct PlannedHall {
    /// `None` until a new hall is saved.
    id: Option<HallId>,
    version: Option<u32>,
    is_archived: bool,
    hall: HallDraft,
    desks: Vec<PlannedDesk>,
    by_label: NameIndex<usize>,
}

/// A desk as it will be after the import.
struct PlannedDesk {
    stored: Option<Desk>,
    draft: FloorDesk,
    has_position: bool,
    /// The row that names it.
    row: Option<u32>,
    is_changed: bool,
}

impl Floors {
    fn read(service: &Service, space: Space) -> Result<Self, Failure> {
        let (halls, rules) = service
            .read_local(|view| {
                let rules = query::zone_rules_of_space(view.store, space.id);
                (query::halls(view.store, space.id), rules)
            })?
            .value;

        let mut floors = Vec::new();
        for hall in halls {
            // If the hall changes in between, its version is refused later.
            let desks = service.read_local(|view| query::desks_of_hall(view.store, &hall))?.value;
            floors.push(PlannedHall::stored(hall, desks, &rules));
        }

        let mut zone_of_rooms = None;
        if space.details.slot_minutes == MAX_SLOT_MINUTES
            && service.is_enabled(gate::IMPORTS_ROOMS_BY_THE_HOUR)
        {
            let language = service.read_local(|view| query::settings(view.store).language)?.value;
            zone_of_rooms = Some(Texts::of(language).get("zone-of-rooms"));
        }

        let names = floors.iter().map(|floor| floor.hall.name.to_string());
        Ok(Self { by_name: names.zip(0..).collect(), space, floors, zone_of_rooms })
    }

    fn merge(&mut self, rows: impl Iterator<Item = FileRow>, tally: &mut Tally) {
        let mut without_hall = Vec::new();
        for FileRow { number, record } in rows {
            match record {
                Ok(RowValues::Desk(row)) if row.hall.is_none() => without_hall.push((number, row)),
                Ok(RowValues::Desk(row)) => self.add(number, &row, tally),
                Ok(RowValues::Member(_) | RowValues::Booking(_)) => {}
                Err(problem) => tally.unreadable(number, problem),
            }
        }

        // These come last, so that they see the same halls when the import is repeated.
        for (number, row) in without_hall {
            self.add(number, &row, tally);
        }

        for floor in &mut self.floors {
            if let Some(name) = &self.zone_of_rooms {
                floor.book_new_rooms_by_the_hour(name);
            }
            floor.finish(tally);
        }
    }

    fn add(&mut self, number: u32, row: &DeskRow, tally: &mut Tally) {
        if let Err(error) = self.try_add(number, row) {
            tally.refuse(number, error);
        }
    }

    /// Adds a row to its hall, which is created if it is new. A row may leave the hall out if only
    /// one is in use.
    fn try_add(&mut self, number: u32, row: &DeskRow) -> Result<(), RowError> {
        check_space(row.space.as_deref(), self.space.details.slug.as_str())?;
        let Some(name) = &row.hall else {
            let mut in_use = self.floors.iter_mut().filter(|floor| !floor.is_archived);
            return match (in_use.next(), in_use.next()) {
                (Some(only), None) => only.add(number, row),
                _ => Err(RowError::new(Field::Hall, "missing", "name the desk's hall")),
            };
        };

        if let Some(at) = self.by_name.one(Field::Hall, name)? {
            return self.floors[*at].add(number, row);
        }

        if self.floors.len() >= MAX_HALLS_PER_SPACE {
            let why = format!("a space has at most {MAX_HALLS_PER_SPACE} halls");
            return Err(RowError::new(Field::Hall, "full", why));
        }
        let mut floor = PlannedHall::new(parse(Field::Hall, name)?);
        floor.add(number, row)?;
        self.by_name.insert(name.clone(), self.floors.len());
        self.floors.push(floor);
        Ok(())
    }
}

impl PlannedHall {
    fn stored(hall: Hall, desks: Vec<Desk>, rules: &BTreeMap<ZoneId, ZoneRules>) -> Self {
        let zone_of = |desk: &Desk| {
            let at = hall.zones.iter().position(|zone| Some(zone.id) == desk.zone)?;
            u8::try_from(at).ok()
        };
        let desks: Vec<PlannedDesk> =
            desks.into_iter().map(|desk| PlannedDesk::stored(zone_of(&desk), desk)).collect();
        let labels = desks.iter().map(|desk| desk.draft.label.to_string());

        Self {
            id: Some(hall.id),
            version: Some(hall.version),
            is_archived: hall.is_archived(),
            by_label: labels.zip(0..).collect(),
            desks,
            hall: HallDraft {
                name: hall.name,
                plan: hall.plan,
                zones: Vec::from_iter(hall.zones.into_iter().map(|zone| ZoneDraft {
                    id: Some(zone.id),
                    rules: rules.get(&zone.id).cloned().unwrap_or_default(),
                    name: zone.name,
                    kind: zone.kind,
                })),
            },
        }
    }

    fn new(name: Name) -> Self {
        let plan = FloorPlan {
            width: NEW_PLAN.0,
            height: NEW_PLAN.1,
            walls: Vec::new(),
            labels: Vec::new(),
        };
        let zones = Vec::new();
        Self {
            id: None,
            version: None,
            is_archived: false,
            hall: HallDraft { name, plan, zones },
            desks: Vec::new(),
            by_label: NameIndex::default(),
        }
    }

    /// Merges a row, or changes nothing. Empty cells leave a stored desk's values as they are.
    fn add(&mut self, number: u32, row: &DeskRow) -> Result<(), RowError> {
        let found = self.by_label.one(Field::Label, &row.label)?.copied();
        let old = found.map(|at| &self.desks[at]);
        let stored = old.and_then(|old| old.stored.as_ref());

        if self.is_archived || stored.is_some_and(Desk::is_archived) {
            let why = "the desk or its hall is archived; restore it first";
            return Err(RowError::new(Field::Label, "archived", why));
        }
        if let Some(first) = old.and_then(|old| old.row) {
            return Err(RowError::duplicate(Field::Label, "desk", first));
        }
        if old.is_none() && self.desks.len() >= MAX_DESKS_PER_HALL {
            let why = format!("a hall has at most {MAX_DESKS_PER_HALL} desks");
            return Err(RowError::new(Field::Label, "full", why));
        }

        let mut draft = match old {
            Some(old) => old.draft.clone(),
            None => FloorDesk::new(parse(Field::Label, &row.label)?, Point { x: 0, y: 0 }),
        };
        fill(&mut draft, row, stored)?;
        // Last, because it may add a zone.
        if let Some(name) = &row.zone {
            draft.zone = Some(self.zone(name)?);
        }

        if let Some(at) = found {
            let desk = &mut self.desks[at];
            desk.is_changed = draft != desk.draft;
            desk.row = Some(number);
            desk.draft = draft;
        } else {
            self.by_label.insert(row.label.clone(), self.desks.len());
            self.desks.push(PlannedDesk {
                stored: None,
                draft,
                has_position: row.at.is_some(),
                row: Some(number),
                is_changed: true,
            });
        }
        Ok(())
    }

    /// The position of the zone with this name, which is added if it is new.
    fn zone(&mut self, name: &str) -> Result<u8, RowError> {
        let zones = self.hall.zones.iter().map(|zone| zone.name.as_str());
        if let Some(at) = text::named(name, zones.zip(0..)).first() {
            return Ok(*at);
        }

        let kind = text::parse_tag(name).or_else(|_| text::parse_tag("zone"));
        self.hall.zones.push(ZoneDraft {
            id: None,
            name: parse(Field::Zone, name)?,
            kind: kind.map_err(|error| RowError::of_field(Field::Zone, error))?,
            rules: ZoneRules::default(),
        });

        if let Err(invalid) = self.hall.validate() {
            self.hall.zones.pop();
            return Err(RowError::new(Field::Zone, "full", invalid.to_string()));
        }
        Ok(u8::try_from(self.hall.zones.len() - 1).expect("a valid hall has few zones"))
    }

    /// Keeps new rooms from being booked by whole days, like the desks around them. Only a zone can
    /// have another slot length, so a room without one goes into the zone with this name.
    fn book_new_rooms_by_the_hour(&mut self, zone_name: &str) {
        let needs_zone = |desk: &PlannedDesk| {
            desk.stored.is_none() && desk.kind() == DeskKind::Room && desk.draft.zone.is_none()
        };
        // A hall that has no room for another zone takes the rooms as they are.
        if self.desks.iter().any(needs_zone)
            && let Ok(zone) = self.zone(zone_name)
        {
            for room in self.desks.iter_mut().filter(|desk| needs_zone(desk)) {
                room.draft.zone = Some(zone);
            }
        }

        // A stored zone keeps its rules, and a zone with desks keeps the space's.
        for (zone, position) in self.hall.zones.iter_mut().zip(0u8..) {
            let mut inside = self.desks.iter().filter(|desk| desk.draft.zone == Some(position));
            if zone.id.is_none() && inside.all(|desk| desk.kind() == DeskKind::Room) {
                zone.rules.slot_minutes = Added(Some(Some(DEFAULT_SLOT_MINUTES)));
            }
        }
    }

    /// Completes the hall after its last row, and adds its rows to the report.
    fn finish(&mut self, tally: &mut Tally) {
        self.place_desks();
        self.count_rows(tally);

        let (changed, staying): (Vec<_>, Vec<_>) =
            self.desks.iter_mut().partition(|desk| desk.is_changed);
        text::unify_amenities(
            staying.iter().flat_map(|desk| &desk.draft.features),
            changed.into_iter().map(|desk| &mut desk.draft.features),
        );

        for desk in self.desks.iter().filter(|desk| desk.has_position) {
            if let Some(row) = desk.row {
                tally.preview(row, || desk.values(&self.hall));
            }
        }
    }

    /// Enlarges the plan for the desks that have a position, and gives the others one, as far as
    /// there is room.
    fn place_desks(&mut self) {
        let (placed, mut new): (Vec<_>, Vec<_>) =
            self.desks.iter_mut().partition(|desk| desk.has_position);
        let in_use =
            placed.iter().filter(|desk| !desk.stored.as_ref().is_some_and(Desk::is_archived));
        let taken: Vec<Area> = in_use.map(|desk| desk.area()).collect();

        let plan = &mut self.hall.plan;
        for desk in placed.iter().filter(|desk| desk.is_changed) {
            // A desk at the edge of a stored plan does not enlarge it: a picture may lie under it.
            if self.id.is_none() || !plan.holds(desk.draft.at) {
                desk.area().fit_on(plan);
            }
        }

        let kinds: Vec<DeskKind> = new.iter().map(|desk| desk.kind()).collect();
        for (desk, at) in new.iter_mut().zip(lay_out(plan, &taken, &kinds)) {
            desk.draft.at = at;
            desk.has_position = true;
        }
    }

    /// Counts the row of each desk. A desk that found no room is refused, and is not saved.
    fn count_rows(&mut self, tally: &mut Tally) {
        for desk in &mut self.desks {
            let Some(row) = desk.row else { continue };
            if !desk.has_position {
                desk.is_changed = false;
                let why = "the floor plan has no room left; give the desk x and y";
                tally.refuse(row, RowError::new(None, "full", why));
            } else if desk.stored.is_none() {
                tally.report.created += 1;
            } else if desk.is_changed {
                tally.report.updated += 1;
            } else {
                tally.report.unchanged += 1;
            }
        }
    }

    fn changed(&self) -> impl Iterator<Item = &FloorDesk> {
        self.desks.iter().filter(|desk| desk.is_changed).map(|desk| &desk.draft)
    }

    /// Whether every command that saves the hall is short enough.
    fn fits(&self, space: SpaceId) -> bool {
        let changed: Vec<FloorDesk> = self.changed().cloned().collect();
        let mut pages = changed.chunks(DESKS_PER_COMMAND);
        pages.all(|desks| self.command(space, desks, Added(Some(u64::MAX))).fits())
    }

    fn command(&self, space: SpaceId, desks: &[FloorDesk], names_seen: Added<7, u64>) -> Command {
        Command::PutFloor {
            space,
            hall: self.id,
            floor: FloorDraft { hall: self.hall.clone(), desks: desks.to_vec() },
            expected_version: self.version,
            names_seen,
        }
    }

    /// Saves the hall with some of its desks, and returns the log index. `names` are the names of
    /// the space's stored halls.
    async fn save(
        &mut self,
        job: &Job<'_>,
        space: SpaceId,
        desks: &[FloorDesk],
        names: &mut Vec<Name>,
    ) -> Result<u64, Failure> {
        let is_new = self.id.is_none();
        let digest = || digest_of_names(names.iter().map(Name::as_str));
        // The version of a stored hall covers its labels.
        let names_seen = if is_new { job.service.names_seen(digest) } else { Added(None) };

        let command = self.command(space, desks, names_seen);
        let proposed = job.commit(command).await?;
        let (id, zones, version) =
            outcome!(proposed, Hall { id, zones, version } => (id, zones, version))?.value;

        // The next command for this hall must name the hall and the zones that this one created.
        if is_new {
            names.push(self.hall.name.clone());
        }
        self.id = Some(id);
        self.version = Some(version);
        for (draft, id) in self.hall.zones.iter_mut().zip(zones) {
            draft.id = Some(id);
        }
        Ok(proposed.index)
    }
}

/// Copies a row's attributes to a desk, except its zone.
fn fill(draft: &mut FloorDesk, row: &DeskRow, stored: Option<&Desk>) -> Result<(), RowError> {
    let spec = &mut draft.spec;
    let is_new_room = stored.is_none() && row.seems_a_room;
    spec.kind = Added(row.kind.or(is_new_room.then_some(DeskKind::Room)));
    spec.capacity = AddedChange(Change::set_or_keep(row.capacity));
    spec.validate()
        .map_err(|why| RowError::new(Field::Capacity, "out_of_range", why.to_string()))?;

    spec.code = Added(row.code.as_deref().map(|code| parse(Field::Code, code)).transpose()?);
    if let Some(percent) = row.charge_percent {
        let change = RoomChange { charge_percent: Added(Some(percent)), ..RoomChange::default() };
        spec.room = Added(Some(Box::new(change)));
        spec.validate()
            .map_err(|why| RowError::new(Field::ChargePercent, "out_of_range", why.to_string()))?;
    }
    spec.retain_changes(stored);

    if let Some((x, y)) = row.at {
        if x.max(y) > MAX_PLAN_SIDE {
            let field = if x > y { Field::X } else { Field::Y };
            let why = format!("must be 0 to {MAX_PLAN_SIDE}");
            return Err(RowError::new(field, "out_of_range", why));
        }
        draft.at = Point { x, y };
    }

    draft.active = row.is_active.unwrap_or(draft.active);
    if !row.features.is_empty() {
        draft.features = amenities(&row.features, &draft.features)?;
    }
    Ok(())
}

/// The amenities of a cell, in the spelling that the desk has for them.
fn amenities(names: &[String], old: &BTreeSet<Amenity>) -> Result<BTreeSet<Amenity>, RowError> {
    let mut all = BTreeSet::new();
    for name in names {
        let amenity = text::parse_amenity(name)
            .map_err(|error| RowError::of_field(Field::Features, error))?;
        let known = text::stored_amenity(old.iter().chain(&all), &amenity).cloned();
        all.insert(known.unwrap_or(amenity));
        if all.len() > MAX_FEATURES {
            let why = format!("a desk has at most {MAX_FEATURES} features");
            return Err(RowError::new(Field::Features, "out_of_range", why));
        }
    }
    Ok(all)
}

impl PlannedDesk {
    fn stored(zone: Option<u8>, desk: Desk) -> Self {
        Self {
            draft: desk.to_draft().in_zone(zone),
            stored: Some(desk),
            has_position: true,
            row: None,
            is_changed: false,
        }
    }

    fn kind(&self) -> DeskKind {
        let stored = self.stored.as_ref().map(Desk::kind);
        self.draft.spec.kind.or(stored).unwrap_or_default()
    }

    /// Returns the desk's values for the preview.
    fn values(&self, hall: &HallDraft) -> Vec<(Field, PreviewValue)> {
        let draft = &self.draft;
        let zone = draft.zone.and_then(|at| hall.zones.get(usize::from(at)));
        let stored = self.stored.as_ref().and_then(|desk| desk.capacity.get());
        let features = Vec::from_iter(draft.features.iter().map(ToString::to_string)).join(", ");
        let stored_code = self.stored.as_ref().and_then(|desk| desk.code.as_ref());
        let stored_percent = self.stored.as_ref().and_then(|desk| desk.charge_percent().get());
        let new_percent = draft.spec.room.as_ref().and_then(|room| room.charge_percent.get());

        let values = [
            preview::text(Field::Hall, Some(&hall.name)),
            preview::text(Field::Label, Some(&draft.label)),
            preview::text(Field::Zone, zone.map(|zone| &zone.name)),
            preview::text(Field::Kind, Some(self.kind().name())),
            preview::text(Field::Capacity, draft.spec.capacity.applied_to(stored)),
            preview::text(Field::Features, Some(features).filter(|features| !features.is_empty())),
            preview::text(Field::X, Some(draft.at.x)),
            preview::text(Field::Y, Some(draft.at.y)),
            preview::text(Field::Code, draft.spec.code.as_ref().or(stored_code)),
            preview::text(Field::ChargePercent, new_percent.or(stored_percent)),
            preview::text(Field::Status, (!draft.active).then_some("inactive")),
        ];
        values.into_iter().flatten().collect()
    }

    fn area(&self) -> Area {
        let size = self.stored.as_ref().and_then(|desk| desk.size.get());
        Area::of_desk(self.draft.at, self.kind(), size, self.draft.rotation_degrees)
    }
}
