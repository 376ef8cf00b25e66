//! Waitlist entries: requests for a desk that is not free yet.
//!
//! First come, first served, in the order of the log. An entry asks for one desk, any desk of a
//! zone, or any desk of a hall. It waits until a desk is free and all rules allow the booking; the
//! log entry that frees the desk then books it. An entry may ask for a hold instead, which goes to
//! the next entry unless it is confirmed in time.
//!
//! An entry outlives its start, within that local date. It then waits for the rest of its time,
//! which is always offered as a hold, so that nobody pays for time that they did not know they had.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::model::{
    Desk, DeskKind, Grid, MAX_FEATURES, MAX_ZONES, MIN_BOOKING_MS, Person, Placement, Refusal,
};
use crate::values::{
    Added, AddedFlag, Amenity, Amount, BookingId, DAY_MINUTES, Description, DeskId, HallId,
    Instant, Interval, LocalStart, MINUTE_MS, SpaceId, Title, UserId, WaitId, ZoneId,
};

/// The most entries of one user on all waitlists.
pub const MAX_WAITS_PER_USER: usize = 20;
/// The most entries on the waitlist of a space.
pub const MAX_WAITS_PER_SPACE: usize = 1_000;
/// The most entries that one
/// [`Command::ResolveWaitlist`](crate::model::Command::ResolveWaitlist) re-resolves.
pub const MAX_RESOLVED: usize = 16;
/// How long a desk is held for a user to confirm it, in milliseconds. A hold ends with its
/// booking at the latest.
pub const HOLD_MS: u64 = 15 * MINUTE_MS;

/// A waitlist entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Wait {
    /// Assigned when it was made; the list is in this order.
    pub id: WaitId,
    pub user: UserId,
    pub space: SpaceId,
    pub wanted: WantedDesks,
    /// The interval, as the proposer placed it.
    pub placements: ZonePlacements,
    /// Whether the desk is only held until it is confirmed.
    pub hold: bool,
    pub created_at: Instant,
    /// The current hold, if any.
    pub held: Option<Held>,
    /// Set if staff of the space made it, so that its booking needs no approval.
    pub by_staff: AddedFlag<9>,
    /// Set if it has [`WaitDetails`].
    pub has_details: AddedFlag<10>,
    /// Set if another booking that its user has at that time is to move to the desk.
    pub moves_booking: AddedFlag<10>,
    /// Set while its user knows that a desk is free, which their other booking keeps them from.
    pub knows_of_free_desk: AddedFlag<10>,
    /// When its timer is next due, once its time has begun.
    pub retry_at: Added<10, Instant>,
    /// Set once its user has been told of a desk that is free for most of the time.
    pub knows_of_most_time: AddedFlag<11>,
    /// The most that its booking may cost. `None` if there were no amounts when it was made.
    pub max_amount: Added<12, Amount>,
    /// The pass time that its booking would have used when it was made, if any. A booking that
    /// takes more is only offered.
    pub pass_use: Added<13, PassUse>,
}

/// The time that a booking takes from its user's passes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassUse {
    pub minutes: u32,
    pub days: u32,
}

impl PassUse {
    pub(crate) fn exceeds(self, other: PassUse) -> bool {
        self.minutes > other.minutes || self.days > other.days
    }
}

/// The texts and people of the booking that an entry waits for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitDetails {
    pub title: Option<Title>,
    pub description: Option<Description>,
    /// They are invited when the entry gets a booking, or its hold is confirmed.
    pub attendees: Vec<Person>,
}

/// A desk that is held for a waitlist entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Held {
    pub booking: BookingId,
    /// The deadline for confirming it.
    pub until: Instant,
}

/// The desks that an entry accepts: those of a hall that meet all given conditions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WantedDesks {
    pub hall: HallId,
    /// Only in this zone.
    pub zone: Option<ZoneId>,
    /// Only this one.
    pub desk: Option<DeskId>,
    /// Only desks with all of these amenities; at most [`MAX_FEATURES`].
    pub features: BTreeSet<Amenity>,
    /// See [`WantedDesks::kind()`].
    pub kind: Added<7, DeskKind>,
}

impl WantedDesks {
    /// The kind that is wanted. An entry for one desk takes it even if its kind changes.
    pub fn kind(&self) -> DeskKind {
        self.kind.unwrap_or_default()
    }

    /// Whether a desk matches, active or not.
    pub fn takes(&self, desk: &Desk) -> bool {
        desk.hall == self.hall
            && !desk.is_archived()
            && self.desk.map_or(self.kind() == desk.kind(), |only| only == desk.id)
            && self.zone.is_none_or(|only| Some(only) == desk.zone)
            && self.features.iter().all(|wanted| desk.features.contains(wanted))
    }

    /// Whether both are for the same desk, zone or hall. Features are ignored, or a user could join
    /// once per feature.
    pub fn is_for_the_same(&self, other: &WantedDesks) -> bool {
        match (self.desk, other.desk) {
            (None, None) => {
                (self.hall, self.zone, self.kind) == (other.hall, other.zone, other.kind)
            }
            (one, another) => one == another,
        }
    }

    /// Whether the two may want the same desk. `zone_of` returns a desk's zone.
    pub fn competes(
        &self,
        other: &WantedDesks,
        zone_of: impl Fn(DeskId) -> Option<ZoneId>,
    ) -> bool {
        if self.hall != other.hall {
            return false;
        }
        if let (Some(one), Some(another)) = (self.desk, other.desk) {
            return one == another;
        }
        if self.kind != other.kind {
            return false;
        }

        // The zones decide the rest. An entry for one desk has the zone of that desk.
        let zone = |wanted: &WantedDesks| wanted.zone.or_else(|| wanted.desk.and_then(&zone_of));
        match (zone(self), zone(other)) {
            (Some(one), Some(another)) => one == another,
            // An entry for the whole hall competes with any other. But a desk without a zone never
            // matches an entry for a zone.
            _ => {
                let is_for_unzoned_desk =
                    |wanted: &WantedDesks| wanted.desk.is_some() && zone(wanted).is_none();
                let excludes = |one: &WantedDesks, another: &WantedDesks| {
                    is_for_unzoned_desk(one) && another.zone.is_some()
                };
                !excludes(self, other) && !excludes(other, self)
            }
        }
    }
}

/// One interval, placed for desks under the space's own rules, and for those of each zone with
/// rules of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZonePlacements {
    /// The placement for desks that are in none of `zones`.
    pub space: Placement,
    /// The placements for zones with rules of their own, sorted by zone, each zone once.
    pub zones: Vec<(ZoneId, Placement)>,
}

impl ZonePlacements {
    pub fn interval(&self) -> Interval {
        self.space.interval
    }

    pub fn revision(&self) -> u32 {
        self.space.schedule_revision
    }

    /// The placement for the desks of a zone.
    pub fn of(&self, zone: Option<ZoneId>) -> &Placement {
        if let Some(zone) = zone
            && let Ok(index) = self.zones.binary_search_by_key(&zone, |(zone, _)| *zone)
        {
            return &self.zones[index].1;
        }
        &self.space
    }

    pub fn all(&self) -> impl Iterator<Item = &Placement> {
        let zones = self.zones.iter().map(|(_, placement)| placement);
        std::iter::once(&self.space).chain(zones)
    }

    /// The placements of the time that is left, each from its own running slot on.
    pub fn rest(&self, now: Instant) -> ZonePlacements {
        let zones = self.zones.iter().map(|(zone, placement)| (*zone, placement.rest(now)));
        ZonePlacements { space: self.space.rest(now), zones: zones.collect() }
    }

    /// When an entry stops waiting: when too little of its time is left, or its first date is over.
    pub fn last_chance(&self) -> Instant {
        let interval = self.interval();
        let midnight = self.space.local.midnight(interval.starts(), 1);
        midnight.min(interval.ends().minus_ms(MIN_BOOKING_MS))
    }

    /// When the next slot begins, in any zone.
    pub fn next_slot_starts(&self, now: Instant) -> Option<Instant> {
        let next = |placement: &Placement| {
            Some(placement.rest(now).interval.starts().plus_ms(placement.slot_ms()?))
        };
        self.all().filter_map(next).filter(|at| *at > now).min()
    }

    /// Checks that all placements have the same interval, space and schedule, and that the zones
    /// are sorted. A correct proposer makes no others.
    pub fn check(&self) -> Result<(), Refusal> {
        let first = &self.space;
        let agree = self.all().all(|placement| {
            (placement.space, placement.schedule_revision, placement.interval)
                == (first.space, first.schedule_revision, first.interval)
        });
        let in_order = self.zones.windows(2).all(|pair| pair[0].0 < pair[1].0);

        if agree && in_order && self.zones.len() <= MAX_ZONES {
            Ok(())
        } else {
            Err(Refusal::BadCommand)
        }
    }
}

impl Placement {
    /// The length of its slots, if it is on the grid and they can all have the same.
    fn slot_ms(&self) -> Option<u64> {
        let slots = u64::from(self.grid.ok()?.slots);
        let length_ms = self.interval.length_ms();
        (slots > 0 && length_ms.is_multiple_of(slots * MINUTE_MS)).then(|| length_ms / slots)
    }

    /// The placement without its slots that are over. It stays as it is if the running slot is its
    /// first, or lies on a later date.
    pub fn rest(&self, now: Instant) -> Placement {
        let later = || {
            let slot_ms = self.slot_ms()?;
            let starts = self.interval.starts();
            let passed_slots = now.ms_since(starts) / slot_ms;
            let passed_ms = passed_slots * slot_ms;

            let interval = Interval::new(starts.plus_ms(passed_ms), self.interval.ends()).ok()?;
            let slots = u16::try_from(interval.length_ms() / slot_ms).ok()?;
            let minute =
                u16::try_from(u64::from(self.local.minute) + passed_ms / MINUTE_MS).ok()?;
            let local = LocalStart { minute, ..self.local };
            let rest = Placement { interval, grid: Ok(Grid { slots }), local, ..*self };
            (minute < DAY_MINUTES && self.week.contains(interval.starts())).then_some(rest)
        };
        later().unwrap_or(*self)
    }
}

/// Whether the request is within the limits.
pub fn is_within_bounds(wanted: &WantedDesks) -> bool {
    wanted.features.len() <= MAX_FEATURES
}
