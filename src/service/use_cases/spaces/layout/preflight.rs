//! Checks a space's document before its first command, so that no limit leaves half a space.
//!
//! The checks repeat the state machine's checks of each step, so only a concurrent change can still
//! make a step fail.

use mesto_booking::model::{
    Desk, Hall, Invalid, Limited, MAX_COMMAND_BYTES, MAX_DESKS_PER_COMMAND, MAX_DESKS_PER_HALL,
    MAX_HALLS_PER_SPACE, RecordKind,
};
use mesto_booking::values::{Added, HallId, SpaceId, ZoneId};
use mesto_booking::{Command, Refusal};

use super::{
    DeskPlan, HallPlan, WholeSpace,
    put::{desk_draft, is_as_drafted},
};
use crate::shared::Failure;
use crate::use_cases::spaces::names::resolve_halls;

/// The failure of a hall that does not fit into a command.
pub(crate) fn hall_too_large(pointer: &str) -> Failure {
    let why = format!(
        "a hall with the rules and closures of its zones takes at most {} KiB; shorten or remove some closures",
        MAX_COMMAND_BYTES >> 10
    );
    Failure::field(pointer, "out_of_range", why)
}

/// Refuses a document of which some step would fail. `stored` is the space with its archived halls
/// and desks, as read at `index`.
pub(super) fn check(
    halls: &[HallPlan],
    stored: Option<&WholeSpace>,
    index: u64,
    format: u32,
) -> Result<(), Failure> {
    let stored_halls = stored.map_or(&[][..], |whole| &whole.halls);
    let refused = |refusal| Failure::refused(refusal, index);

    let mut hall_count = stored_halls.len();
    for (number, plan) in resolve_halls(halls, stored_halls)?.iter().enumerate() {
        let found = stored_halls.iter().find(|(hall, _)| hall.name == plan.name);
        let hall = found.map(|(hall, _)| hall);
        let desks = found.map_or(&[][..], |(_, desks)| desks);

        hall_count += usize::from(found.is_none());
        if hall_count > MAX_HALLS_PER_SPACE {
            return Err(refused(full(Limited::Halls, MAX_HALLS_PER_SPACE)));
        }
        check_desks(plan, hall, desks).map_err(refused)?;

        if !hall_fits(plan, stored, hall, format).map_err(refused)? {
            return Err(hall_too_large(&format!("/halls/{number}/zones")));
        }
        if !desks_fit(plan, desks) {
            let why = format!(
                "{MAX_DESKS_PER_COMMAND} desks in a row take at most {} KiB; shorten their features",
                MAX_COMMAND_BYTES >> 10
            );
            return Err(Failure::field(&format!("/halls/{number}/desks"), "out_of_range", why));
        }
    }
    Ok(())
}

fn full(of: Limited, max: usize) -> Refusal {
    let max = u32::try_from(max).unwrap_or(u32::MAX);
    Refusal::Full { max, of: Added(Some(of)) }
}

/// Checks a hall's plan and desks against the desks that it has.
fn check_desks(plan: &HallPlan, hall: Option<&Hall>, stored: &[Desk]) -> Result<(), Refusal> {
    if hall.is_some_and(Hall::is_archived) {
        return Err(Refusal::Archived(RecordKind::Hall));
    }

    // The hall is put before its desks, so its new floor plan must hold them where they are.
    if stored.iter().any(|desk| !desk.is_archived() && !plan.plan.holds(desk.at)) {
        return Err(Refusal::Invalid(Invalid::DeskPosition));
    }

    let mut count = stored.len();
    for desk in &plan.desks {
        match stored.iter().find(|stored| stored.label == desk.label) {
            Some(stored) if stored.is_archived() => {
                return Err(Refusal::Archived(RecordKind::Desk));
            }
            Some(_) => {}
            None => count += 1,
        }
    }
    if count > MAX_DESKS_PER_HALL {
        return Err(full(Limited::Desks, MAX_DESKS_PER_HALL));
    }
    Ok(())
}

/// Whether a hall fits into a command, with the stored zones that the document leaves out.
fn hall_fits(
    plan: &HallPlan,
    stored: Option<&WholeSpace>,
    hall: Option<&Hall>,
    format: u32,
) -> Result<bool, Refusal> {
    let rules_of = |zone| stored.map_or_default(|whole| whole.rules_of(zone));
    let draft = plan.draft(hall, rules_of);
    // An unchanged hall is not proposed.
    if hall.zip(stored).is_some_and(|(hall, whole)| is_as_drafted(hall, whole, &draft)) {
        return Ok(true);
    }
    draft.validate_in(format).map_err(Refusal::Invalid)?;

    // The largest numbers stand in for those that are not known yet.
    let command = Command::PutHall {
        space: SpaceId::from_number(u64::MAX),
        hall: hall.map(|hall| hall.id),
        draft,
        expected_version: hall.map(|hall| hall.version),
        names_seen: Added(Some(u64::MAX)),
    };
    Ok(command.fits())
}

/// Whether the desks fit into their commands.
fn desks_fit(plan: &HallPlan, stored: &[Desk]) -> bool {
    let draft = |desk: &DeskPlan| {
        let old = stored.iter().find(|stored| stored.label == desk.label);
        let zone = desk.zone.as_ref().map(|_| ZoneId::from_number(u64::MAX));
        desk_draft(desk, old, zone)
    };

    plan.desks.chunks(MAX_DESKS_PER_COMMAND).all(|page| {
        let command = Command::PutDesks {
            hall: HallId::from_number(u64::MAX),
            desks: page.iter().map(draft).collect(),
            names_seen: Added(Some(u64::MAX)),
        };
        command.fits()
    })
}
