//! Matching the names in requests with the stored halls, zones and desks.
//!
//! `apply` compares names byte for byte, so the proposer writes each name as it is stored. From
//! format 7 on, a command that adds a name carries a digest of the names that the proposer saw, and
//! `apply` refuses it if they have changed since.

use mesto_booking::Refusal;
use mesto_booking::model::{Desk, FloorDraft, Hall, MAX_HALLS_PER_SPACE, Zone};
use mesto_booking::values::{Added, HallId, ZoneId, gate};

use super::layout::HallPlan;
use crate::shared::{Failure, FieldError, Names, text};
use crate::use_cases::Service;

/// How often a command is prepared again because the names have changed. Each time, another command
/// succeeded.
pub(super) const NAME_RETRIES: usize = MAX_HALLS_PER_SPACE;

impl Service {
    /// The `names_seen` of a command, where the active format has it.
    pub(crate) fn names_seen(&self, digest: impl FnOnce() -> u64) -> Added<7, u64> {
        Added(self.is_enabled(gate::CHECKS_NAMES_SEEN).then(digest))
    }
}

/// Whether a command was refused because the names that its proposer saw have changed.
pub(super) fn have_names_changed(failure: &Failure) -> bool {
    matches!(
        failure,
        Failure::Refused(refused) if matches!(refused.refusal, Refusal::StaleSchedule { .. })
    )
}

/// The halls that an id or a name means.
pub(crate) fn halls_named<'a>(
    halls: impl IntoIterator<Item = &'a Hall> + Clone,
    wanted: &str,
) -> Vec<&'a Hall> {
    let id = wanted.parse::<HallId>().ok();
    match halls.clone().into_iter().find(|hall| Some(hall.id) == id) {
        Some(hall) => vec![hall],
        None => text::named(wanted, halls.into_iter().map(|hall| (hall.name.as_str(), hall))),
    }
}

/// The zones that an id, a name or a kind means.
pub(crate) fn zones_named<'a>(
    halls: impl IntoIterator<Item = &'a Hall>,
    wanted: &str,
) -> Vec<ZoneId> {
    let zones: Vec<&Zone> = halls.into_iter().flat_map(|hall| &hall.zones).collect();
    let id = wanted.parse::<ZoneId>().ok();
    if let Some(zone) = zones.iter().find(|zone| Some(zone.id) == id) {
        return vec![zone.id];
    }

    let words = |zone: &&'a Zone| [(zone.name.as_str(), zone.id), (zone.kind.as_str(), zone.id)];
    text::named(wanted, zones.iter().flat_map(words))
}

fn invalid(error: FieldError, pointer: &str) -> Failure {
    Failure::Fields(vec![error.at(pointer)])
}

/// The halls of a document, with every name that is stored already in its stored spelling.
pub(super) fn resolve_halls(
    halls: &[HallPlan],
    stored: &[(Hall, Vec<Desk>)],
) -> Result<Vec<HallPlan>, Failure> {
    let mut halls = halls.to_vec();
    Names::new(stored.iter().map(|(hall, _)| &hall.name))
        .resolve(halls.iter_mut().map(|hall| &mut hall.name))
        .map_err(|(at, error)| invalid(error, &format!("/halls/{at}/name")))?;

    for (number, plan) in halls.iter_mut().enumerate() {
        let found = stored.iter().find(|(hall, _)| hall.name == plan.name);
        let typed_zones: Vec<_> = plan.zones.iter().map(|zone| zone.name.clone()).collect();
        let zones = found.into_iter().flat_map(|(hall, _)| &hall.zones);
        Names::new(zones.map(|zone| &zone.name))
            .resolve(plan.zones.iter_mut().map(|zone| &mut zone.name))
            .map_err(|(at, error)| invalid(error, &format!("/halls/{number}/zones/{at}/name")))?;

        // Desks name their zones as typed, so they must follow the new spelling.
        for zone in plan.desks.iter_mut().filter_map(|desk| desk.zone.as_mut()) {
            if let Some(at) = typed_zones.iter().position(|name| name == zone) {
                *zone = plan.zones[at].name.clone();
            }
        }

        let desks = found.into_iter().flat_map(|(_, desks)| desks);
        Names::new(desks.clone().map(|desk| &desk.label))
            .resolve(plan.desks.iter_mut().map(|desk| &mut desk.label))
            .map_err(|(at, error)| invalid(error, &format!("/halls/{number}/desks/{at}/label")))?;

        // Amenities take the spelling that the hall's other desks have.
        let is_left_out = |old: &&Desk| plan.desks.iter().all(|desk| desk.label != old.label);
        let left_out: Vec<&Desk> = desks.filter(is_left_out).collect();
        text::unify_amenities(
            left_out.iter().flat_map(|desk| &desk.features),
            plan.desks.iter_mut().map(|desk| &mut desk.features),
        );
    }
    Ok(halls)
}

/// Prepares the names of a floor, in which zones and desks are known by their ids. An unchanged
/// name stays as it is. A new name that another hall or a left-out desk has gets that spelling, so
/// that `apply` refuses it as taken.
pub(super) fn resolve_floor(
    floor: &mut FloorDraft,
    halls: &[Hall],
    old: Option<&Hall>,
    old_desks: &[Desk],
) -> Result<(), Failure> {
    resolve_hall_name(floor, halls, old)?;
    resolve_zone_names(floor, old)?;
    resolve_desk_names(floor, old_desks)
}

fn resolve_hall_name(
    floor: &mut FloorDraft,
    halls: &[Hall],
    old: Option<&Hall>,
) -> Result<(), Failure> {
    let name = &mut floor.hall.name;
    if old.is_some_and(|old| old.name == *name) {
        return Ok(());
    }

    let others = halls.iter().filter(|hall| Some(hall.id) != old.map(|old| old.id));
    let mut other_names = Names::new(others.map(|hall| &hall.name));
    match other_names.equal_to(name).first() {
        Some(taken) => *name = taken.clone(),
        None => other_names.add(name).map_err(|error| invalid(error, "/name"))?,
    }
    Ok(())
}

fn resolve_zone_names(floor: &mut FloorDraft, old: Option<&Hall>) -> Result<(), Failure> {
    let old_zones = old.map_or(&[][..], |old| &old.zones);
    let zones = floor.hall.zones.iter_mut().enumerate();
    let (same, new): (Vec<_>, Vec<_>) = zones.partition(|(_, zone)| {
        let is_same = |old: &Zone| Some(old.id) == zone.id && old.name == zone.name;
        old_zones.iter().any(is_same)
    });

    let mut names = Names::new(same.iter().map(|(_, zone)| &zone.name));
    for (at, zone) in new {
        names.add(&mut zone.name).map_err(|error| invalid(error, &format!("/zones/{at}/name")))?;
    }
    Ok(())
}

/// Prepares the labels and the amenities of a floor's desks.
fn resolve_desk_names(floor: &mut FloorDraft, old_desks: &[Desk]) -> Result<(), Failure> {
    let is_left_out = |old: &&Desk| floor.desks.iter().all(|desk| desk.id != Some(old.id));
    let left_out: Vec<&Desk> = old_desks.iter().filter(is_left_out).collect();
    text::unify_amenities(
        left_out.iter().flat_map(|desk| &desk.features),
        floor.desks.iter_mut().map(|desk| &mut desk.features),
    );

    let left_out_labels = Names::new(left_out.iter().map(|desk| &desk.label));
    let desks = floor.desks.iter_mut().enumerate();
    let (same, new): (Vec<_>, Vec<_>) = desks.partition(|(_, desk)| {
        let is_same = |old: &Desk| Some(old.id) == desk.id && old.label == desk.label;
        old_desks.iter().any(is_same)
    });

    let mut labels = Names::new(same.iter().map(|(_, desk)| &desk.label));
    for (at, desk) in new {
        labels
            .add(&mut desk.label)
            .map_err(|error| invalid(error, &format!("/desks/{at}/label")))?;
        if let Some(taken) = left_out_labels.equal_to(&desk.label).first() {
            desk.label = taken.clone();
        }
    }
    Ok(())
}
