//! Places waitlist entries again after a change of their space's schedule.

use crate::shared::{CATCH_UP_TRIES, Failure, ReadView, Schedule, boxed};
use crate::use_cases::bookings::waitlist::place;
use crate::use_cases::{Item, Service};
use mesto_booking::model::{Space, Wait, ZonePlacements};
use mesto_booking::values::{DAY_MINUTES, SpaceId, gate};
use mesto_booking::{Command, Interval, query};

impl Service {
    /// Re-resolves the waitlist entries that depend on an outdated schedule. The leader calls this
    /// periodically.
    #[boxed]
    pub async fn resolve_waitlists(&self) {
        // A waitlist that this node cannot resolve now does not hold up the others.
        self.take_steps("waitlists", CATCH_UP_TRIES, |view| {
            let mut spaces = query::outdated_lists(view.store).into_iter();
            spaces.find_map(|id| self.step(Item::Waitlist(id), || next_resolution_in(view, id)))
        })
        .await;
    }
}

/// The command that re-resolves the next outdated entries of one space.
fn next_resolution_in(view: &ReadView<'_>, space: SpaceId) -> Option<Command> {
    let (space, outdated) = query::outdated_waits(view.store, space)?;
    let has_outdated = !outdated.is_empty();

    let resolve = |wait: Wait| {
        let interval = whole_day_of(view, &space, &wait).unwrap_or(wait.placements.interval());
        let placed = place(view, &space, wait.wanted.hall, interval);
        Some((wait.id, settled(placed)?))
    };
    let waits: Vec<_> = outdated.into_iter().filter_map(resolve).collect();
    if has_outdated && waits.is_empty() {
        tracing::warn!(space = %space.id, "this node cannot re-resolve a waitlist");
        return None;
    }

    Some(Command::ResolveWaitlist { space: space.id, waits })
}

/// The present opening hours of an entry for desks that are booked by the whole day, if its own time
/// no longer matches them.
fn whole_day_of(view: &ReadView<'_>, space: &Space, wait: &Wait) -> Option<Interval> {
    if !gate::WAITS_FOR_THE_REST.is_enabled(view.format) || wait.held.is_some() {
        return None;
    }

    let hall = query::hall(view.store, wait.wanted.hall)?;
    let desks = query::desks_of_hall(view.store, &hall);
    let desk = desks.iter().find(|desk| wait.wanted.takes(desk))?;
    let space = space.clone().for_zone(query::zone_rules(view.store, desk).as_ref());
    let schedule = Schedule::of(&space).ok()?;

    let old = wait.placements.interval();
    if space.details.slot_minutes != DAY_MINUTES || schedule.place(old)?.grid.is_ok() {
        return None;
    }
    let slots = schedule.slots(schedule.date_of(old.starts())?);
    slots.iter().map(|slot| slot.interval).find(|slot| slot.overlaps(old))
}

/// The result of re-resolving an entry: its placements, or that it definitely has none. `None` if
/// only this node cannot tell: a node of another release may know the time zone, so the entry must
/// not be dropped.
fn settled(placed: Result<ZonePlacements, Failure>) -> Option<Option<ZonePlacements>> {
    match placed {
        Ok(placements) => Some(Some(placements)),
        Err(Failure::Fields(_)) => Some(None),
        Err(failure) => {
            tracing::debug!(?failure, "a waitlist entry cannot be resolved now");
            None
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::use_cases::bookings::placement;

    #[test]
    fn only_permanent_failures_drop_an_entry() {
        assert_eq!(settled(Err(placement::beyond_the_calendar())), Some(None));
        for passing in [
            Failure::Internal("the space's time zone is not known to this node"),
            Failure::NotFound("hall"),
            Failure::Busy,
        ] {
            assert_eq!(settled(Err(passing)), None);
        }
    }
}
