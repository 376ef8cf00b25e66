//! Alternative desks to offer when a booking is refused.
//!
//! When many want one desk, nearly every response is a refusal, so this uses the cached layout and
//! reads few timetables.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::Desk;
use mesto_booking::query::Surroundings;
use mesto_booking::rules::bookings::dry_run::{DeskFilter, DryRun};
use mesto_booking::values::{BookingId, DeskId, UserId};
use mesto_booking::{Interval, Refusal, query};

use super::{placement::place_on, proposal::RequestedBooking};
use crate::shared::{
    ALTERNATIVES_LOOKED_AT, Caller, MAX_ALTERNATIVES, ReadView, Refused, Schedule,
};
use crate::use_cases::Service;

impl Service {
    /// Adds the affected user to a refusal, and alternative desks if they may help. Details that
    /// this node cannot determine are omitted, because the result is a refusal either way.
    pub(super) async fn with_alternatives(
        &self,
        mut refused: Refused,
        caller: &Caller,
        requested: RequestedBooking,
        interval: Interval,
    ) -> Refused {
        refused.is_anothers = requested.user != caller.user;
        if !comes_with_alternatives(&refused.refusal) {
            return refused;
        }

        // The second of two concurrent requests conflicts with a booking that this node may not
        // have applied yet.
        if self.replica.wait_applied(refused.index, self.read_deadline()).await.is_err() {
            return refused;
        }

        let RequestedBooking { user, dry_run, attendees } = requested;
        let found = self.read_local(|view| {
            let desk = dry_run.desk;
            let own = match &refused.refusal {
                Refusal::SlotTaken { taken } if !dry_run.for_guest => {
                    own_conflict(view, user, desk, *taken)
                }
                _ => None,
            };
            let free =
                self.alternatives(view, desk, interval, Some(dry_run), attendees, &BTreeSet::new());
            (own, free.unwrap_or_default())
        });

        if let Ok(found) = found {
            (refused.own, refused.alternatives) = found.value;
        }
        refused
    }

    /// Returns the ids and labels of bookable desks near this one, other than `excluded`. All rules
    /// are checked for the user that the dry run names; without a dry run, only the rules that are
    /// not about a person. Returns `None` if the desk does not exist or the dry run is not allowed.
    pub(crate) fn alternatives(
        &self,
        view: &ReadView<'_>,
        desk: DeskId,
        interval: Interval,
        dry_run: Option<DryRun>,
        attendees: usize,
        excluded: &BTreeSet<DeskId>,
    ) -> Option<Vec<(String, String)>> {
        let store = view.store;
        let desk = query::desk(store, desk)?;
        let whole = self.whole_space(view, desk.space)?;
        let (_, desks) = whole.halls.iter().find(|(hall, _)| hall.id == desk.hall)?;
        let surroundings =
            Surroundings { space: &whole.space, zone_rules: &whole.zone_rules, desks };

        let mut desk_filter = match dry_run {
            Some(dry_run) => DeskFilter::for_dry_run(view.judged(), &dry_run, interval).ok()?,
            None => DeskFilter::for_anybody(view.judged()),
        };

        // A booking that has ended within the running slot is not in the way.
        let to_come = Interval::new(interval.starts().max(view.now), interval.ends());
        let to_come = to_come.unwrap_or(interval);

        // The desks of a zone share a schedule, so the interval is placed once for each zone.
        let mut placements = BTreeMap::new();
        let mut is_bookable = |other: &&Desk| {
            let span = |_: &Schedule<'_>| (interval.starts(), interval.ends());
            let placement =
                placements.entry(other.zone).or_insert_with(|| place_on(view, other.id, span).ok());
            placement.is_some_and(|placement| desk_filter.passes(other, &placement))
        };

        let mut find_for = |people: usize| {
            query::alternatives(store, &desk, surroundings, to_come)
                .filter(|other| !excluded.contains(&other.id))
                .filter(|other| other.capacity.is_none_or(|seats| usize::from(seats) >= people))
                .take(ALTERNATIVES_LOOKED_AT)
                .filter(&mut is_bookable)
                .take(MAX_ALTERNATIVES)
                .map(|other| (other.id.to_string(), other.label.to_string()))
                .collect::<Vec<_>>()
        };

        // A room must hold the attendees and their organiser. Without attendees, a smaller room
        // than this one is the last resort.
        if attendees == 0
            && let Some(capacity) = desk.capacity.get()
        {
            let as_large = find_for(capacity.into());
            Some(if as_large.is_empty() { find_for(1) } else { as_large })
        } else {
            Some(find_for(attendees + 1))
        }
    }
}

/// Whether other desks are offered with this refusal.
fn comes_with_alternatives(refusal: &Refusal) -> bool {
    matches!(
        refusal,
        Refusal::SlotTaken { .. }
            | Refusal::BufferRequired { .. }
            | Refusal::DeskBlocked { .. }
            | Refusal::DeskAssigned
    )
}

/// The user's own booking that occupies this desk for this interval.
pub(super) fn own_conflict(
    view: &ReadView<'_>,
    user: UserId,
    desk: DeskId,
    taken: Interval,
) -> Option<BookingId> {
    let is_at_desk = |id: &BookingId| {
        query::booking(view.store, *id).is_some_and(|booking| booking.desk == desk)
    };

    query::stays(view.store, user, taken)
        .iter()
        .filter(|stay| stay.interval == taken)
        .map(|stay| stay.booking)
        .find(is_at_desk)
}
