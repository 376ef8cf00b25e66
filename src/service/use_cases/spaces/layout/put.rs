//! Creating or updating a whole space from a document.
//!
//! A whole space is put in several commands: the space, each hall, and the desks page by page. Each
//! step moves towards the document and none undoes another, so putting an interrupted document
//! again completes it. Steps that would change nothing are not proposed. If a later step would be
//! refused, the document is refused before the first.
//!
//! The state machine enforces unique names, because the state read here may be stale when a step is
//! decided. A step that would duplicate a concurrently created item is refused; the item is then
//! looked up and the step repeated. With a client's key, each step gets a key derived from that
//! key, the step and the attempt, so that a retry gets each step's first reply. A step that had
//! nothing to do is not stored.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::spaces::layout::digest_of_names;
use mesto_booking::model::{
    Desk, DeskDraft, FloorDraft, FloorPlan, Hall, HallDraft, Invalid, Lengths,
    MAX_DESKS_PER_COMMAND, SpaceDetails, Zone, ZoneDraft, ZoneRules,
};
use mesto_booking::values::{Added, HallId, Label, Name, Slug, SpaceId, ZoneId};
use mesto_booking::{Command, Refusal, query};

use super::{WholeSpace, preflight, whole, whole_with_archived};
use crate::shared::{Admin, Failure, Indexed, Proposed, ReadView, Write, boxed};
use crate::use_cases::Service;
use crate::use_cases::spaces::names::{NAME_RETRIES, have_names_changed, resolve_halls};
use crate::use_cases::write::outcome;

/// How often one step is repeated because its item was created concurrently.
const ATTEMPTS: u8 = 8;

/// A space as it should be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SpacePlan {
    pub details: SpaceDetails,
    /// The settings that the plan omits. An existing space keeps its values for them.
    pub left_out: BTreeSet<OptionalSetting>,
    /// The lengths as the plan states them, which those of `details` only approximate.
    pub lengths: Lengths,
    /// Halls to make or change, by name.
    pub halls: Vec<HallPlan>,
}

/// A setting that a plan of a space may omit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum OptionalSetting {
    SlotMinutes,
    /// Dates without opening.
    Closures,
    Rules,
    /// The rule `book_running_slot`, which older clients do not know.
    RunningSlot,
    /// The rule `guests_per_member`, likewise.
    GuestsPerMember,
    /// The rule `charge_no_shows`, likewise.
    ChargeNoShows,
    /// The rules `hours_per_day` and `room_hours_per_day`, likewise.
    HoursPerDay,
    RoomHoursPerDay,
    /// The rules `approval`, `public_requests` and `questions`, likewise.
    Approval,
    PublicRequests,
    Questions,
    /// Whether it takes bookings at all.
    Open,
    Visibility,
    Address,
}

impl OptionalSetting {
    /// Copies this setting from the present details.
    pub fn keep(self, details: &mut SpaceDetails, present: &SpaceDetails) {
        let rules = &mut details.rules;
        let old = present.rules;
        match self {
            Self::SlotMinutes => details.slot_minutes = present.slot_minutes,
            Self::Closures => details.closures.clone_from(&present.closures),
            Self::Rules => {
                *rules = old;
                details.questions = present.questions.clone();
            }
            Self::RunningSlot => rules.book_running_slot = old.book_running_slot,
            Self::GuestsPerMember => rules.guests_per_member = old.guests_per_member,
            Self::ChargeNoShows => rules.charge_no_shows = old.charge_no_shows,
            Self::HoursPerDay => rules.hours_per_day = old.hours_per_day,
            Self::RoomHoursPerDay => rules.room_hours_per_day = old.room_hours_per_day,
            Self::Approval => rules.approval = old.approval,
            Self::PublicRequests => rules.public_requests = old.public_requests,
            Self::Questions => details.questions.clone_from(&present.questions),
            Self::Open => details.open = present.open,
            Self::Address => details.address.clone_from(&present.address),
            Self::Visibility => details.visibility = present.visibility,
        }
    }
}

/// A hall as it should be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HallPlan {
    /// Unique in the space.
    pub name: Name,
    pub plan: FloorPlan,
    /// Zones to make or change, by name.
    pub zones: Vec<ZonePlan>,
    /// Desks to make or change, by label.
    pub desks: Vec<DeskPlan>,
}

/// A zone as it should be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ZonePlan {
    /// Unique in the hall.
    pub name: Name,
    /// The zone's purpose.
    pub kind: Slug,
    /// Its own rules: these, and no others that it may have now.
    pub rules: ZoneRules,
    /// Whether its limit of guests stays as it is. Its rules cannot say that.
    pub keeps_guests: bool,
}

impl ZonePlan {
    /// The rules to store in place of `old`.
    fn rules_over(&self, old: Option<&ZoneRules>) -> ZoneRules {
        let mut rules = self.rules.clone().over(old);
        if self.keeps_guests
            && let Some(old) = old
        {
            rules.guests_per_member = old.guests_per_member;
        }
        rules
    }
}

/// A desk as it should be. It has no id, because it is matched by its label; its zone is matched by
/// name.
pub type DeskPlan = DeskDraft<Name>;

impl SpacePlan {
    /// Returns the space's new details, filling omitted settings from the present ones.
    fn details(&self, present: Option<&SpaceDetails>) -> SpaceDetails {
        let mut details = self.details.clone();
        let Some(present) = present else {
            return details;
        };
        for setting in &self.left_out {
            setting.keep(&mut details, present);
        }

        let keeps_rules = self.left_out.contains(&OptionalSetting::Rules);
        let unchanged = present.rules.lengths().shown(present.slot_minutes);
        details.set_lengths(if keeps_rules { unchanged } else { self.lengths }, Some(present));
        details
    }
}

impl HallPlan {
    /// Checks the bounds that the fields' types do not.
    pub fn validate(&self) -> Result<(), Invalid> {
        self.draft(None, |_| ZoneRules::default()).validate()?;
        self.desks.iter().try_for_each(|desk| desk.validate(&self.plan))
    }

    /// Builds the draft to propose from the existing hall. Zones that the plan omits stay, with
    /// their rules.
    pub(super) fn draft(
        &self,
        hall: Option<&Hall>,
        rules_of: impl Fn(ZoneId) -> ZoneRules,
    ) -> HallDraft {
        let present: &[Zone] = hall.map_or(&[], |hall| &hall.zones);
        let id_of =
            |name: &Name| present.iter().find(|zone| zone.name == *name).map(|zone| zone.id);

        let mut zones: Vec<ZoneDraft> = self
            .zones
            .iter()
            .map(|zone| ZoneDraft {
                id: id_of(&zone.name),
                name: zone.name.clone(),
                kind: zone.kind.clone(),
                rules: zone.rules_over(id_of(&zone.name).map(&rules_of).as_ref()),
            })
            .collect();

        let is_planned = |zone: &Zone| self.zones.iter().any(|planned| planned.name == zone.name);
        zones.extend(present.iter().filter(|zone| !is_planned(zone)).map(|zone| ZoneDraft {
            id: Some(zone.id),
            name: zone.name.clone(),
            kind: zone.kind.clone(),
            rules: rules_of(zone.id),
        }));

        HallDraft { name: self.name.clone(), plan: self.plan.clone(), zones }
    }

    /// The hall with its planned desks, as one draft over the stored space.
    fn floor(&self, stored: Option<&WholeSpace>) -> FloorDraft {
        let old =
            stored.and_then(|whole| whole.halls.iter().find(|(hall, _)| hall.name == self.name));
        let rules_of = |zone| stored.map_or_default(|whole| whole.rules_of(zone));
        let hall = self.draft(old.map(|(hall, _)| hall), rules_of);

        let desks = self.desks.iter().map(|desk| {
            let was = old.and_then(|(_, desks)| desks.iter().find(|was| was.label == desk.label));
            let zone = hall.zones.iter().position(|zone| Some(&zone.name) == desk.zone.as_ref());
            desk_draft(desk, was, None).in_zone(zone.and_then(|number| u8::try_from(number).ok()))
        });
        FloorDraft { desks: desks.collect(), hall }
    }
}

/// Builds the draft to propose from the existing desk.
pub(super) fn desk_draft(plan: &DeskPlan, old: Option<&Desk>, zone: Option<ZoneId>) -> DeskDraft {
    let mut draft = plan.clone().in_zone(zone);
    draft.id = old.map(|old| old.id);
    draft.spec.retain_changes(old);
    draft
}

impl Service {
    /// Creates or updates a space to match the plan, and returns whether the space is new.
    ///
    /// # Errors
    /// Returns the failure of the first step that was refused or has an unknown outcome, in
    /// [`Failure::After`] if an earlier step succeeded. Putting the same plan again resumes from
    /// there.
    #[boxed]
    pub async fn put_space(
        &self,
        admin: &Admin,
        write: &Write,
        mut plan: SpacePlan,
    ) -> Result<(Indexed<WholeSpace>, bool), Failure> {
        let mut work = LayoutUpdate::new(self, admin, write);
        let put = async {
            let Indexed { value: stored, index } = self
                .read_as_admin(admin, |view| {
                    let space = query::space_by_id_or_slug(view.store, plan.details.slug.as_str());
                    space.map(|space| whole_with_archived(view.store, space))
                })
                .await?;
            self.settle_plan(&mut plan, stored.as_ref())?;
            preflight::check(&plan.halls, stored.as_ref(), index, self.replica.format())?;
            self.check_rules_of_plan(admin, &plan, stored.as_ref())?;

            let (space, is_new) = work.put_details(&plan).await?;
            let whole = work.put_halls(space, &plan.halls).await?;

            self.recount_bookings().await;
            self.recheck_bookings().await;
            Ok((whole, is_new))
        };
        put.await.map_err(|failure| work.failed(failure))
    }

    /// Creates a space. The state machine checks that the slug is free, so only one of several
    /// concurrent requests succeeds.
    ///
    /// # Errors
    /// As [`Self::put_space`], and [`Refusal::SlugTaken`].
    #[boxed]
    pub async fn create_space(
        &self,
        admin: &Admin,
        write: &Write,
        mut plan: SpacePlan,
    ) -> Result<Indexed<WholeSpace>, Failure> {
        let mut work = LayoutUpdate::new(self, admin, write);
        let create = async {
            let index = *self.replica.applied().borrow();
            self.settle_plan(&mut plan, None)?;
            preflight::check(&plan.halls, None, index, self.replica.format())?;
            self.check_rules_of_plan(admin, &plan, None)?;

            let command = Command::PutSpace {
                space: None,
                details: self.storable(plan.details.clone()),
                expected_revision: None,
            };
            let (space, _) = space_of(&work.step(&[], command).await?)?;
            work.put_halls(space, &plan.halls).await
        };
        create.await.map_err(|failure| work.failed(failure))
    }

    fn check_rules_of_plan(
        &self,
        admin: &Admin,
        plan: &SpacePlan,
        stored: Option<&WholeSpace>,
    ) -> Result<(), Failure> {
        let space = stored.map(|whole| &whole.space);
        let details = self.storable(plan.details(space.map(|space| &space.details)));
        let halls = resolve_halls(&plan.halls, stored.map_or(&[][..], |whole| &whole.halls))?;
        let floors = halls.iter().map(|hall| hall.floor(stored)).collect();
        self.check_rules_of_document(admin, space.map(|space| space.id), details, floors)
    }

    /// Settles the lengths of zones and rooms by the space as the client saw it, before any step.
    fn settle_plan(
        &self,
        plan: &mut SpacePlan,
        stored: Option<&WholeSpace>,
    ) -> Result<(), Failure> {
        let details = plan.details(stored.map(|whole| &whole.space.details));

        // Only now is it known which field of a length the client has changed.
        if let Err(invalid) = details.rules.validate() {
            let pointer = format!("/rules/{}", details.rules.field_of(invalid));
            return Err(Failure::field(&pointer, "out_of_range", invalid.to_string()));
        }

        let old_details = stored.map_or(&details, |whole| &whole.space.details);
        let halls = stored.map_or(&[][..], |whole| &whole.halls);
        let zones = stored.map_or_default(|whole| whole.zone_rules.clone());
        let resolved = resolve_halls(&plan.halls, halls)?;

        for (hall, named) in plan.halls.iter_mut().zip(&resolved) {
            let old = halls.iter().find(|(old, _)| old.name == named.name);
            let rules_of = |name: &Name| {
                let zone = old?.0.zones.iter().find(|zone| zone.name == *name)?;
                zones.get(&zone.id)
            };

            let mut slots = BTreeMap::new();
            for (zone, named) in hall.zones.iter_mut().zip(&named.zones) {
                let was = (old_details, rules_of(&named.name));
                let minutes = self.settle_zone(&mut zone.rules, was, details.slot_minutes);
                slots.insert(zone.name.clone(), minutes);
            }
            for (desk, named) in hall.desks.iter_mut().zip(&named.desks) {
                let was =
                    old.and_then(|(_, desks)| desks.iter().find(|it| it.label == named.label));
                let of_zone = desk.zone.as_ref().and_then(|zone| slots.get(zone));
                let minutes = *of_zone.unwrap_or(&details.slot_minutes);
                self.settle_room(&mut desk.spec, (old_details, &zones), was, minutes);
            }
        }
        Ok(())
    }
}

/// The steps of one request.
struct LayoutUpdate<'a> {
    service: &'a Service,
    admin: &'a Admin,
    write: &'a Write,
    /// The index of the last step that was decided.
    last_index: Option<u64>,
    /// The halls that these steps have made since the space was last read.
    made_halls: Vec<Name>,
}

impl<'a> LayoutUpdate<'a> {
    fn new(service: &'a Service, admin: &'a Admin, write: &'a Write) -> Self {
        Self { service, admin, write, last_index: None, made_halls: Vec::new() }
    }

    /// Marks a failure as one after a change, if an earlier step was decided.
    fn failed(&self, failure: Failure) -> Failure {
        match self.last_index {
            Some(_) => failure.after(),
            None => failure,
        }
    }

    /// Puts the space itself, and returns whether it is new. With a client's key the command is
    /// always proposed, which binds the key to the whole request and gives a retry the first
    /// attempt's reply.
    async fn put_details(&mut self, plan: &SpacePlan) -> Result<(SpaceId, bool), Failure> {
        let slug = plan.details.slug.as_str();
        let mut attempt = 0_u8;
        loop {
            let reader = |view: &ReadView<'_>| query::space_by_id_or_slug(view.store, slug);
            let space = self.service.read_as_admin(self.admin, reader).await?.value;
            let details = plan.details(space.as_ref().map(|space| &space.details));
            let details = self.service.storable(details);
            if let Some(space) = &space
                && space.details == details
                && self.write.key.is_none()
            {
                return Ok((space.id, false));
            }

            let command = Command::PutSpace {
                space: space.as_ref().map(|space| space.id),
                details,
                expected_revision: space.as_ref().map(|space| space.schedule_revision),
            };
            let attempt_bytes: &[u8] = &[attempt];
            let step: &[&[u8]] = if attempt == 0 { &[] } else { &[b"space", attempt_bytes] };
            match self.step(step, command).await {
                Err(failure) if was_made_meanwhile(&failure) && attempt < ATTEMPTS => attempt += 1,
                proposed => return space_of(&proposed?),
            }
        }
    }

    /// Puts the halls of an existing space, and returns the resulting space.
    async fn put_halls(
        &mut self,
        space: SpaceId,
        halls: &[HallPlan],
    ) -> Result<Indexed<WholeSpace>, Failure> {
        let mut present = self.present(space).await?;
        let mut resolved = resolve_halls(halls, &present.halls)?;

        for number in 0..halls.len() {
            let mut attempt = 0;
            let mut retries = 0;
            loop {
                match self.put_hall(&resolved[number], &present, attempt).await {
                    Err(failure) if was_made_meanwhile(&failure) && attempt < ATTEMPTS => {
                        attempt += 1;
                    }
                    Err(failure) if have_names_changed(&failure) && retries < NAME_RETRIES => {
                        retries += 1;
                    }
                    put => break put?,
                }

                // A concurrent change got in the way, so read the space again before the next try.
                present = self.present(space).await?;
                resolved = resolve_halls(halls, &present.halls)?;
                self.made_halls.clear();
            }
        }

        if let Some(index) = self.last_index {
            let deadline = self.service.read_deadline();
            self.service.replica.wait_applied(index, deadline).await?;
        }
        let indexed = self.service.read_local(|view| {
            query::space(view.store, space).map(|space| whole(view.store, space))
        })?;
        indexed.found_or(Failure::NotFound("space"))
    }

    /// Reads the space from the newest state, with its archived halls and desks.
    async fn present(&self, space: SpaceId) -> Result<WholeSpace, Failure> {
        let reader = |view: &ReadView<'_>| {
            query::space(view.store, space).map(|space| whole_with_archived(view.store, space))
        };
        let indexed = self.service.read_as_admin(self.admin, reader).await?;
        indexed.value.ok_or(Failure::NotFound("space"))
    }

    /// Puts one hall, if it differs from the plan, and then its desks.
    async fn put_hall(
        &mut self,
        planned: &HallPlan,
        whole: &WholeSpace,
        attempt: u8,
    ) -> Result<(), Failure> {
        let found = whole.halls.iter().find(|(hall, _)| hall.name == planned.name);
        let hall = found.map(|(hall, _)| hall);
        let draft = planned.draft(hall, |zone| whole.rules_of(zone));

        // Desks name their zones, and a new zone gets its id only with the hall.
        let mut zones: BTreeMap<Name, ZoneId> = match hall {
            Some(hall) => hall.zones.iter().map(|zone| (zone.name.clone(), zone.id)).collect(),
            None => BTreeMap::new(),
        };

        let hall_id = match hall {
            Some(hall) if is_as_drafted(hall, whole, &draft) => hall.id,
            _ => {
                let (id, zone_ids) = self.send_hall(whole, hall, draft, attempt).await?;
                // The planned zones come first in every draft, so this holds for the reply to an
                // earlier attempt too.
                let names = planned.zones.iter().map(|zone| zone.name.clone());
                zones.extend(names.zip(zone_ids));
                id
            }
        };

        let present: &[Desk] = found.map_or(&[], |(_, desks)| desks);
        self.put_desks(hall_id, planned, &zones, present, attempt).await
    }

    /// Proposes a hall, and returns its id and the ids of its zones in the draft's order.
    async fn send_hall(
        &mut self,
        whole: &WholeSpace,
        hall: Option<&Hall>,
        draft: HallDraft,
        attempt: u8,
    ) -> Result<(HallId, Vec<ZoneId>), Failure> {
        let name = draft.name.clone();
        let stored = whole.halls.iter().map(|(hall, _)| &hall.name);
        let names = stored.chain(&self.made_halls).map(Name::as_str);
        let command = Command::PutHall {
            space: whole.space.id,
            hall: hall.map(|hall| hall.id),
            draft,
            expected_version: hall.map(|hall| hall.version),
            names_seen: match hall {
                None => self.service.names_seen(|| digest_of_names(names)),
                Some(_) => Added(None),
            },
        };

        let step: [&[u8]; 3] = [b"hall", name.as_str().as_bytes(), &[attempt]];
        let proposed = self.step(&step, command).await?;

        if hall.is_none() {
            self.made_halls.push(name);
        }
        Ok(outcome!(proposed, Hall { id, zones, .. } => (id, zones))?.value)
    }

    /// Puts the desks page by page. The pages are those of the plan, so that a retry cuts them in
    /// the same places.
    async fn put_desks(
        &mut self,
        hall: HallId,
        planned: &HallPlan,
        zones: &BTreeMap<Name, ZoneId>,
        present: &[Desk],
        attempt: u8,
    ) -> Result<(), Failure> {
        let mut labels: Vec<Label> = present.iter().map(|desk| desk.label.clone()).collect();
        for (number, page) in (0_u64..).zip(planned.desks.chunks(MAX_DESKS_PER_COMMAND)) {
            let desks = changed_desks(page, zones, present)?;

            if desks.is_empty() {
                continue;
            }

            let new_labels: Vec<Label> = desks
                .iter()
                .filter(|desk| desk.id.is_none())
                .map(|desk| desk.label.clone())
                .collect();
            let names_seen = if new_labels.is_empty() {
                Added(None)
            } else {
                self.service.names_seen(|| digest_of_names(labels.iter().map(Label::as_str)))
            };

            let name = planned.name.as_str().as_bytes();
            let step: [&[u8]; 4] = [b"desks", name, &number.to_be_bytes(), &[attempt]];
            self.step(&step, Command::PutDesks { hall, desks, names_seen }).await?;
            labels.extend(new_labels);
        }
        Ok(())
    }

    /// Proposes one step, under a key derived from the request's key and `step`. An empty `step`
    /// uses the request's key itself.
    async fn step(&mut self, step: &[&[u8]], command: Command) -> Result<Proposed, Failure> {
        let service = self.service;
        let actor = self.admin.actor();
        let request_key = self.write.dedup(service, actor);
        let dedup = if step.is_empty() { request_key } else { request_key.for_step(step) };

        let proposed = service
            .propose_as(&self.write.context, actor, dedup, self.write.fingerprint, command)
            .await?;
        self.last_index = self.last_index.max(Some(proposed.index));
        Ok(proposed)
    }
}

/// Returns the drafts of the planned desks that are new or differ from the present ones.
fn changed_desks(
    planned: &[DeskPlan],
    zones: &BTreeMap<Name, ZoneId>,
    present: &[Desk],
) -> Result<Vec<DeskDraft>, Failure> {
    let zone_id = |name: &Name| {
        zones.get(name).copied().ok_or(Failure::Internal("a zone that was just put is not there"))
    };

    let mut changed = Vec::new();
    for desk in planned {
        let zone = desk.zone.as_ref().map(zone_id).transpose()?;
        let existing = present.iter().find(|present| present.label == desk.label);
        let draft = desk_draft(desk, existing, zone);
        if !existing.is_some_and(|existing| existing.is_as_drafted(&draft)) {
            changed.push(draft);
        }
    }
    Ok(changed)
}

/// Whether the item was created concurrently, in which case a new read finds it and it can be
/// updated.
fn was_made_meanwhile(failure: &Failure) -> bool {
    matches!(
        failure,
        Failure::Refused(refused) if matches!(
            refused.refusal,
            Refusal::SlugTaken | Refusal::NameTaken | Refusal::LabelTaken
        )
    )
}

/// Returns the space that was put, and whether this proposal created it. An id contains the index
/// of the entry that created it.
fn space_of(proposed: &Proposed) -> Result<(SpaceId, bool), Failure> {
    let id = outcome!(proposed, Space { id, .. } => id)?.value;
    Ok((id, id == SpaceId::assigned(proposed.index, 0)))
}

/// Whether putting this draft would change nothing.
pub(super) fn is_as_drafted(hall: &Hall, whole: &WholeSpace, draft: &HallDraft) -> bool {
    let same_zones = hall.zones.len() == draft.zones.len()
        && draft.zones.iter().all(|wanted| {
            hall.zones.iter().any(|zone| {
                Some(zone.id) == wanted.id
                    && zone.name == wanted.name
                    && zone.kind == wanted.kind
                    && whole.rules_of(zone.id) == wanted.rules
            })
        });
    hall.name == draft.name && hall.plan == draft.plan && same_zones && !hall.is_archived()
}
