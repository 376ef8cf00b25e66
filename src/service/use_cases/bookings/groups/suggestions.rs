//! Suggestions of free desks near each other, for a group booking.
//!
//! Rooms and parking spaces are not suggested.
//!
//! A desk is free here if the caller could book it: see [`DeskFilter::for_organiser`]. The limits
//! of the colleagues who will sit there come to light when the group is booked.

use std::collections::{BTreeMap, BTreeSet};

use mesto_booking::model::{Desk, DeskKind, Hall, Space};
use mesto_booking::rules::bookings::dry_run::DeskFilter;
use mesto_booking::rules::bookings::nearby::clusters;
use mesto_booking::values::{Amenity, Name, UserId, ZoneId};
use mesto_booking::{Instant, Interval, Placement, query};

use crate::shared::{
    Caller, Consistency, Context, Failure, Indexed, MAX_SUGGESTIONS, ReadView, Schedule, WorkKind,
    boxed,
};
use crate::use_cases::bookings::placement::{beyond_the_calendar, interval};
use crate::use_cases::{AvailabilityQuery, Service};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SuggestionQuery {
    /// The space, by id or slug.
    pub space: String,
    pub starts_at: Instant,
    /// Until when; one slot if left out.
    pub ends_at: Option<Instant>,
    pub seats: usize,
    /// Only in this hall, by id or name.
    pub hall: Option<String>,
    /// Only in this zone, by id, name or kind.
    pub zone: Option<String>,
    /// Only desks with all of these.
    pub features: BTreeSet<Amenity>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Suggested {
    pub space: Space,
    pub interval: Interval,
    /// How many desks are free then.
    pub free: usize,
    /// The suggestions, those nearest together first.
    pub suggestions: Vec<Suggestion>,
}

/// Some desks of one hall that are free and near each other.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Suggestion {
    pub hall: Name,
    pub desks: Vec<Desk>,
    /// The sum of the distances between any two of them, in plan units.
    pub spread: u64,
}

impl Service {
    /// Some sets of free desks that are near each other.
    ///
    /// # Errors
    /// Fails if there is no such space or the interval is invalid.
    #[boxed]
    pub async fn suggest(
        &self,
        context: &Context,
        caller: &Caller,
        consistency: Consistency,
        wanted: &SuggestionQuery,
    ) -> Result<Indexed<Suggested>, Failure> {
        let _turn = self.turns.take(context, caller.user, WorkKind::Large).await?;

        let find = |view: &ReadView<'_>| free_desks(view, caller.user, wanted);
        let Indexed { value, index } = self.read(Some(caller), consistency, find).await?;

        // Nearby desks are computed after the read, so that the computation blocks nothing else.
        let value = value?.suggest(wanted.seats);
        Ok(Indexed { value, index })
    }
}

/// The free desks of a space in an interval.
struct FreeDesks {
    space: Space,
    interval: Interval,
    halls: Vec<Hall>,
    desks: Vec<Desk>,
}

impl FreeDesks {
    fn suggest(self, seats: usize) -> Suggested {
        let mut suggestions: Vec<Suggestion> =
            self.halls.iter().flat_map(|hall| in_hall(hall, &self.desks, seats)).collect();
        suggestions.sort_by_key(|suggestion| suggestion.spread);
        suggestions.truncate(MAX_SUGGESTIONS);

        Suggested {
            space: self.space,
            interval: self.interval,
            free: self.desks.len(),
            suggestions,
        }
    }
}

/// Finds the desks that match the query, and that `user` could book for a group.
fn free_desks(
    view: &ReadView<'_>,
    user: UserId,
    wanted: &SuggestionQuery,
) -> Result<FreeDesks, Failure> {
    let space = query::space_by_id_or_slug(view.store, &wanted.space)
        .filter(|space| !space.is_archived())
        .ok_or(Failure::NotFound("space"))?;

    // The space's schedule decides the interval. A zone with rules of its own places it again.
    let zones = query::zone_rules_of_space(view.store, space.id);
    let in_space = place(&space, wanted.starts_at, wanted.ends_at)?;
    let interval = in_space.interval;
    let mut in_zones: BTreeMap<ZoneId, Placement> = BTreeMap::new();
    for (zone, rules) in &zones {
        let space = space.clone().for_zone(Some(rules));
        let placement = place(&space, interval.starts(), Some(interval.ends()))?;
        in_zones.insert(*zone, placement);
    }

    // Keep the desks that match the query.
    let halls = query::halls(view.store, space.id);
    let mut desks = query::desks_of_space(view.store, space.id);
    let filter = AvailabilityQuery {
        hall: wanted.hall.clone(),
        zone: wanted.zone.clone(),
        features: wanted.features.clone(),
        kind: Some(DeskKind::Desk),
        ..AvailabilityQuery::day(in_space.local.date)
    };
    desks.retain(filter.desks(&halls.iter().collect::<Vec<_>>()));

    // Of those, keep the ones that the booking rules allow.
    let mut desk_filter = DeskFilter::for_organiser(view.judged(), user, space.id, interval);
    desks.retain(|desk| {
        let in_zone = desk.zone.and_then(|zone| in_zones.get(&zone));
        desk_filter.passes(desk, in_zone.unwrap_or(&in_space))
    });

    Ok(FreeDesks { space, interval, halls, desks })
}

/// Places an interval on a space's schedule. Without an end, it is one slot.
fn place(
    space: &Space,
    starts_at: Instant,
    ends_at: Option<Instant>,
) -> Result<Placement, Failure> {
    let schedule = Schedule::of(space)?;
    let ends_at = ends_at.unwrap_or_else(|| schedule.slot_end(starts_at));
    let interval = interval(starts_at, ends_at, "/ends_at")?;
    schedule.place(interval).ok_or_else(beyond_the_calendar)
}

/// The best sets of `seats` free desks in one hall.
fn in_hall<'a>(
    hall: &'a Hall,
    free: &[Desk],
    seats: usize,
) -> impl Iterator<Item = Suggestion> + use<'a> {
    let desks: Vec<Desk> = free.iter().filter(|desk| desk.hall == hall.id).cloned().collect();
    let places: Vec<_> = desks.iter().map(|desk| desk.at).collect();
    let found = clusters(&places, seats, MAX_SUGGESTIONS);

    found.into_iter().map(move |cluster| Suggestion {
        hall: hall.name.clone(),
        desks: cluster.members.iter().map(|member| desks[*member].clone()).collect(),
        spread: cluster.spread,
    })
}
