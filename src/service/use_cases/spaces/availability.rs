//! Availability: the free desks and slots of a space on one local day, with a cache of responses.
//!
//! A slot that has started is not offered, nor one that is within the minimum notice or beyond the
//! booking window. A desk without a free slot is left out. The result does not depend on the
//! caller, so it knows no quota, and a slot in the buffer around a booking is not offered, although
//! that booking's user may book it.

use std::collections::btree_map::Entry;
use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use mesto_booking::model::{Desk, DeskKind, Hall, RulesKey, Space};
use mesto_booking::values::{
    Amenity, DAY_MINUTES, HallId, LocalDate, MINUTE_MS, Month, UserId, ZoneId,
};
use mesto_booking::{Instant, Interval, query};
use quick_cache::{Weighter, sync::Cache};

use super::layout::WholeSpace;
use super::names::{halls_named, zones_named};
use super::occupancy::{Occupancy, taken_at};
use crate::shared::text::has_amenity;
use crate::shared::{
    Cached, CachedBody, Consistency, Failure, Indexed, ReadView, Schedule, Slot, Validity, Viewer,
};
use crate::use_cases::{Service, TimePrices};

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct AvailabilityQuery {
    /// The local date.
    pub date: LocalDate,
    /// Only slots that start at this local minute or later.
    pub from_minute: u16,
    /// Only slots that end by this local minute.
    pub to_minute: u16,
    /// Only this hall, by id or name.
    pub hall: Option<String>,
    /// Only this zone, by id, name or kind.
    pub zone: Option<String>,
    /// Only desks with all of these.
    pub features: BTreeSet<Amenity>,
    /// Only desks of this kind.
    pub kind: Option<DeskKind>,
    /// Only desks for at least this many people. A desk without a capacity is for one.
    pub capacity: Option<u16>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Availability {
    /// The space.
    pub whole: Arc<WholeSpace>,
    /// The slots that can still be booked, in order of start: the space's, and those of zones that
    /// open at times of their own. These may overlap the others.
    pub slots: Vec<Slot>,
    free: Vec<FreeDesk>,
}

/// The index of a hall in its space, and of a desk in that hall.
type DeskPosition = (usize, usize);

/// A desk with a free slot.
#[derive(Debug, Clone, PartialEq, Eq)]
struct FreeDesk {
    position: DeskPosition,
    /// The indexes of the free slots.
    slots: Vec<usize>,
}

impl Availability {
    /// Desks with a free slot, hall by hall, and which slots are free: indexes into `slots`.
    pub fn desks(&self) -> impl Iterator<Item = (&Desk, &[usize])> {
        self.free.iter().map(|free| {
            let (hall, desk) = free.position;
            (&self.whole.halls[hall].1[desk], &free.slots[..])
        })
    }
}

impl AvailabilityQuery {
    /// All of a day.
    pub fn day(date: LocalDate) -> Self {
        Self {
            date,
            from_minute: 0,
            to_minute: DAY_MINUTES,
            hall: None,
            zone: None,
            features: BTreeSet::new(),
            kind: None,
            capacity: None,
        }
    }

    /// Keeps the slots within the wanted times. If slots are so long that none fits, keeps those
    /// that overlap the times.
    fn retain_slots(&self, schedule: &Schedule<'_>, slots: &mut BTreeSet<Slot>) {
        // By the slot's last minute, since the clocks may change within it or at its end.
        let end_minute = |slot: &Slot| {
            let last = schedule.clock(slot.interval.ends().minus_ms(1));
            last.map_or(DAY_MINUTES, |last| last.minute + 1)
        };
        let is_within = |slot: &Slot| {
            slot.local_minute >= self.from_minute && end_minute(slot) <= self.to_minute
        };

        if slots.iter().any(is_within) {
            slots.retain(is_within);
        } else {
            slots.retain(|slot| {
                slot.local_minute < self.to_minute && end_minute(slot) > self.from_minute
            });
        }
    }

    /// Rejects a hall or zone that is not among these halls, because a response without desks would
    /// suggest that all are taken.
    fn check(&self, halls: &[&Hall]) -> Result<(), Failure> {
        if self.halls(halls).is_some_and(|named| named.is_empty()) {
            return Err(Failure::NotFound("hall"));
        }
        if self.zones(halls).is_some_and(|named| named.is_empty()) {
            return Err(Failure::NotFound("zone"));
        }
        Ok(())
    }

    /// Returns the requested halls among these, or `None` if all are requested.
    fn halls(&self, halls: &[&Hall]) -> Option<Vec<HallId>> {
        let wanted = self.hall.as_deref()?;
        let named = halls_named(halls.iter().copied(), wanted);
        Some(named.iter().map(|hall| hall.id).collect())
    }

    /// Returns the requested zones of these halls, or `None` if all are requested.
    fn zones(&self, halls: &[&Hall]) -> Option<Vec<ZoneId>> {
        let wanted = self.zone.as_deref()?;
        Some(zones_named(halls.iter().copied(), wanted))
    }

    /// Returns a test for the desks of these halls that are active and match the query.
    pub(crate) fn desks<'a>(&'a self, halls: &[&Hall]) -> impl Fn(&Desk) -> bool + use<'a> {
        let in_halls = self.halls(halls);
        let in_zones = self.zones(halls);

        move |desk| {
            let in_zone = |zones: &Vec<ZoneId>| desk.zone.is_some_and(|zone| zones.contains(&zone));
            desk.active
                && in_halls.as_ref().is_none_or(|halls| halls.contains(&desk.hall))
                && in_zones.as_ref().is_none_or(in_zone)
                && self.features.iter().all(|feature| has_amenity(&desk.features, feature))
                && self.kind.is_none_or(|kind| kind == desk.kind())
                && self.capacity <= desk.capacity.or(Some(1))
        }
    }
}

impl Service {
    /// The availability of a space, by id or slug, as `show` serializes it. The bytes are cached,
    /// so every caller must pass the same `show`.
    ///
    /// # Errors
    /// Fails if there is no such space, hall or zone.
    pub async fn availability(
        &self,
        viewer: Viewer,
        consistency: Consistency,
        space: &str,
        wanted: &AvailabilityQuery,
        show: impl FnOnce(&Availability, Option<&TimePrices>) -> Vec<u8>,
    ) -> Result<Indexed<CachedBody>, Failure> {
        let key = (space.to_owned(), wanted.clone());
        let indexed = self
            .read(viewer, consistency, |view| {
                if let Some(cached) = self.availability_cache.0.get(&key)
                    && cached.validity.is_valid(view)
                {
                    return Some(Ok(CacheLookup::Cached(cached.text)));
                }

                let whole = self.whole_space(view, query::space_id(view.store, space)?)?;
                let found = find_availability(view, whole, wanted);

                // Whoever reads a space's website would pay as an outside customer does.
                let prices = TimePrices::read(view, Some(UserId::NOBODY), Month::of(wanted.date));
                let prices = prices.map(Box::new);
                Some(found.map(|(free, validity)| CacheLookup::New(free, prices, validity)))
            })
            .await?;

        let value = match indexed.value.ok_or(Failure::NotFound("space"))?? {
            CacheLookup::Cached(text) => text,
            // It is cached after the read, because only then is it certain that all of the state
            // could be read.
            CacheLookup::New(free, prices, validity) => {
                let text = CachedBody::from(show(&free, prices.as_deref()));
                let cached = Cached { text: text.clone(), validity };
                self.availability_cache.0.insert(key, cached);
                text
            }
        };
        Ok(Indexed { value, index: indexed.index })
    }
}

enum CacheLookup {
    Cached(CachedBody),
    New(Availability, Option<Box<TimePrices>>, Validity),
}

/// The space as it was named, and the query.
type CacheKey = (String, AvailabilityQuery);

/// Recent availability responses.
pub(crate) struct AvailabilityCache(Cache<CacheKey, Cached, AvailabilityWeight>);

impl AvailabilityCache {
    /// Creates a cache that holds about `max_bytes` of responses.
    pub(crate) fn new(max_bytes: u64) -> Self {
        Self(Cache::with_weighter(1_000, max_bytes, AvailabilityWeight))
    }
}

/// The approximate size of a cache entry, in bytes.
#[derive(Clone)]
struct AvailabilityWeight;

impl Weighter<CacheKey, Cached> for AvailabilityWeight {
    fn weight(&self, (space, wanted): &CacheKey, cached: &Cached) -> u64 {
        const BASE_BYTES: usize = 512;
        let names: usize =
            [&wanted.hall, &wanted.zone].into_iter().flatten().map(String::len).sum();
        let features: usize =
            wanted.features.iter().map(|feature| 64 + feature.as_str().len()).sum();
        let bytes = BASE_BYTES + space.len() + names + features + cached.text.bytes.len();
        u64::try_from(bytes).unwrap_or(u64::MAX)
    }
}

/// The slots of one date and the rules about them, as they apply in one zone or outside all zones.
pub(crate) struct ZoneSlots {
    /// The slots for which its desks can be booked.
    pub(crate) slots: BTreeSet<Slot>,
    pub(crate) buffer_minutes: u16,
    /// When a booking for the date can first be made.
    pub(crate) bookable_from: Option<Instant>,
    /// How long before its start it must be made.
    pub(crate) notice_ms: u64,
    /// Whether members may book the running slot.
    pub(crate) offers_running: bool,
}

impl ZoneSlots {
    /// Returns all slots of a date. `space` is the space as the zone sees it.
    pub(crate) fn of(space: &Space, date: LocalDate) -> Result<Self, Failure> {
        let schedule = Schedule::of(space)?;
        Ok(Self {
            slots: schedule.slots(date).into_iter().collect(),
            buffer_minutes: space.details.rules.buffer_minutes,
            bookable_from: schedule.bookable_from(date),
            notice_ms: u64::from(space.details.rules.minimum_notice_minutes) * MINUTE_MS,
            offers_running: space.details.rules.offers_running_slot(),
        })
    }

    /// How far around a slot bookings count.
    pub(crate) fn buffer_ms(&self) -> u64 {
        u64::from(self.buffer_minutes) * MINUTE_MS
    }

    /// Keeps the slots that can be booked at `now`, and adds to `changes_at` the moments at which
    /// the booking window or the notice changes that.
    fn retain_bookable(&mut self, now: Instant, changes_at: &mut Vec<Instant>) {
        changes_at.extend(self.bookable_from);
        let is_in_window = self.bookable_from.is_none_or(|from| from <= now);

        self.slots.retain(|slot| {
            // With exactly the minimum notice a slot is still bookable, so it changes a millisecond
            // later.
            let starts = slot.interval.starts();
            changes_at.push(starts.minus_ms(self.notice_ms).plus_ms(self.notice_ms.min(1)));

            let is_ahead = starts > now && starts.ms_since(now) >= self.notice_ms;
            is_in_window && (is_ahead || (self.offers_running && slot.interval.contains(now)))
        });
    }
}

/// The slots that a query asks for and that can be booked now, whether or not they are taken.
struct BookableSlots {
    of_space: ZoneSlots,
    /// For the wanted desks whose zones, or who themselves, have rules of their own.
    of_zones: BTreeMap<RulesKey, ZoneSlots>,
    /// The moments at which a slot becomes bookable, or ceases to be.
    changes_at: Vec<Instant>,
}

impl BookableSlots {
    fn new(
        whole: &WholeSpace,
        wanted: &AvailabilityQuery,
        desks: &[(DeskPosition, &Desk)],
        now: Instant,
    ) -> Result<Self, Failure> {
        let schedule = Schedule::of(&whole.space)?;
        let wanted_slots = |space: &Space| {
            let mut zone_slots = ZoneSlots::of(space, wanted.date)?;
            wanted.retain_slots(&schedule, &mut zone_slots.slots);
            Ok::<_, Failure>(zone_slots)
        };

        let mut changes_at = Vec::new();
        let mut of_space = wanted_slots(&whole.space)?;
        of_space.retain_bookable(now, &mut changes_at);

        let mut of_zones = BTreeMap::new();
        for (_, desk) in desks.iter().filter(|(_, desk)| whole.has_own_rules(desk)) {
            if let Entry::Vacant(entry) = of_zones.entry(desk.rules_key()) {
                let mut own = wanted_slots(&whole.space_at(desk))?;
                own.retain_bookable(now, &mut changes_at);
                entry.insert(own);
            }
        }

        Ok(Self { of_space, of_zones, changes_at })
    }

    #[inline]
    fn of_desk(&self, desk: &Desk) -> &ZoneSlots {
        self.of_zones.get(&desk.rules_key()).unwrap_or(&self.of_space)
    }

    /// Returns the slots that the response lists, in order.
    fn listed(&self, wanted: &AvailabilityQuery, desks: &[(DeskPosition, &Desk)]) -> Vec<Slot> {
        // A query for one kind lists the slots of that kind only.
        let follows_space = |desk: &Desk| !self.of_zones.contains_key(&desk.rules_key());
        let lists_space =
            wanted.kind.is_none() || desks.iter().any(|(_, desk)| follows_space(desk));

        let listed = self.of_zones.values().chain(lists_space.then_some(&self.of_space));
        let distinct: BTreeSet<Slot> = listed.flat_map(|zone| &zone.slots).copied().collect();
        distinct.into_iter().collect()
    }
}

/// Answers a query, and says for how long the answer may be cached.
fn find_availability(
    view: &ReadView<'_>,
    whole: Arc<WholeSpace>,
    wanted: &AvailabilityQuery,
) -> Result<(Availability, Validity), Failure> {
    let space = &whole.space;
    let desks = wanted_desks(&whole, wanted)?;
    let bookable = BookableSlots::new(&whole, wanted, &desks, view.now)?;
    let slots = bookable.listed(wanted, &desks);

    // A booking just outside the slots still matters if its buffer reaches into them.
    let buffer_ms =
        desks.iter().map(|(_, desk)| bookable.of_desk(desk).buffer_ms()).max().unwrap_or(0);
    let around = span(&slots).map(|span| span.widened(buffer_ms));
    let taken = match around {
        Some(around) => taken_at(view, space.id, desks.iter().map(|(_, desk)| desk.id), around),
        None => BTreeMap::new(),
    };
    let occupancy = Occupancy::with(view, space.id, taken);

    // The answer holds until the passing of time alone could change it.
    let validity = Validity {
        space: space.id,
        is_private: space.is_private(),
        around,
        index: view.index,
        since: view.now,
        until: slots
            .iter()
            .flat_map(|slot| [slot.interval.starts(), slot.interval.ends()])
            .chain(occupancy.blocked.values().flatten().map(|block| block.interval.ends()))
            .chain(
                desks.iter().flat_map(|(_, desk)| desk.releases()).map(|release| release.starts()),
            )
            .chain(bookable.changes_at.iter().copied())
            .filter(|edge| *edge > view.now)
            .min(),
    };

    let with_free_slots = |(position, desk): &(DeskPosition, &Desk)| {
        let zone = bookable.of_desk(desk);
        let occupancy = occupancy.at(desk);
        let is_free = |slot: &Slot| {
            zone.slots.contains(slot)
                && occupancy.obstacle(slot.interval, zone.buffer_minutes, None).is_none()
        };

        let mut indexes = Vec::with_capacity(slots.len());
        indexes.extend((0..slots.len()).filter(|index| is_free(&slots[*index])));
        FreeDesk { position: *position, slots: indexes }
    };
    let free = if space.details.open {
        desks.iter().map(with_free_slots).filter(|desk| !desk.slots.is_empty()).collect()
    } else {
        Vec::new()
    };

    Ok((Availability { whole, slots, free }, validity))
}

/// Returns the active desks that match a query, hall by hall.
fn wanted_desks<'a>(
    whole: &'a WholeSpace,
    wanted: &AvailabilityQuery,
) -> Result<Vec<(DeskPosition, &'a Desk)>, Failure> {
    let halls: Vec<&Hall> = whole.halls.iter().map(|(hall, _)| hall).collect();
    wanted.check(&halls)?;
    let is_wanted = wanted.desks(&halls);

    let all = whole.halls.iter().enumerate().flat_map(|(hall_index, (_, desks))| {
        desks.iter().enumerate().map(move |(desk_index, desk)| ((hall_index, desk_index), desk))
    });
    Ok(all.filter(|(_, desk)| is_wanted(desk)).collect())
}

/// Returns the interval from the first slot's start to the latest end. The slots must be in order
/// of start.
pub(crate) fn span(slots: &[Slot]) -> Option<Interval> {
    let starts = slots.first()?.interval.starts();
    let ends = slots.iter().map(|slot| slot.interval.ends()).max()?;
    Interval::new(starts, ends).ok()
}
