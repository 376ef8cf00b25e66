//! Availability: the free desks and slots of a space on one local day, with a cache of responses.
//!
//! A slot that has started is not offered, nor one that is within the minimum notice or beyond the booking window. A desk without a
//! free slot is left out. The result does not depend on the caller, so it knows no quota, and a slot in the buffer around a
//! booking is not offered, although that booking's user may book it.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use mesto_booking::{
    Instant, Interval,
    ids::{HallId, ZoneId},
    instant::MINUTE_MS,
    query,
    spaces::{
        calendar::{DAY_MINUTES, LocalDate},
        layout::{Desk, DeskKind, Hall, Space},
    },
    text::Amenity,
};
use quick_cache::{Weighter, sync::Cache};

use super::{
    layout::WholeSpace,
    names::{halls_named, zones_named},
    occupancy::Occupancy,
    schedule::{Schedule, Slot},
};
use crate::{
    Consistency, Failure, Indexed, ReadView, Service, Viewer,
    cache::{Cached, CachedBody, Validity},
    text::has_amenity,
};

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
    /// The slots that can still be booked, in order of start: the space's, and those of zones that open at times of their own.
    /// These may overlap the others.
    pub slots: Vec<Slot>,
    free: Vec<FreeDesk>,
}

/// A desk with a free slot.
#[derive(Debug, Clone, PartialEq, Eq)]
struct FreeDesk {
    /// The index of the hall in the space, and of the desk in the hall.
    place: (usize, usize),
    /// The indexes of the free slots.
    slots: Vec<usize>,
}

impl Availability {
    /// Desks with a free slot, hall by hall, and which slots are free: indexes into `slots`.
    pub fn desks(&self) -> impl Iterator<Item = (&Desk, &[usize])> {
        self.free.iter().map(|free| {
            let (hall, desk) = free.place;
            (&self.whole.halls[hall].1[desk], &free.slots[..])
        })
    }
}

impl AvailabilityQuery {
    /// All of a day.
    #[must_use]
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

    /// Keeps the slots within the wanted times. Where slots are so long that none is, those that overlap them.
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

    /// Rejects a hall or zone that is not among these halls, because a response without desks would suggest that all are taken.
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

    /// Tells the desks that are active and asked for, of these halls.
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
    /// The availability of a space, by id or slug, as `show` serializes it. The bytes are cached, so every caller must pass the
    /// same `show`.
    ///
    /// # Errors
    /// Fails if there is no such space, hall or zone.
    pub async fn availability(
        &self,
        viewer: Viewer,
        consistency: Consistency,
        space: &str,
        wanted: &AvailabilityQuery,
        show: impl FnOnce(&Availability) -> Vec<u8>,
    ) -> Result<Indexed<CachedBody>, Failure> {
        let key = (space.to_owned(), wanted.clone());
        let indexed = self.read(viewer, consistency, |view| {
            if let Some(cached) = self.availability_cache.0.get(&key)
                && cached.validity.is_valid(view)
            {
                return Some(Ok(CacheLookup::Cached(cached.text)));
            }
            let whole = self.whole_space(view, query::space_id(view.store, space)?)?;
            Some(free(view, whole, wanted).map(|(free, validity)| CacheLookup::New(free, validity)))
        });
        let indexed = indexed.await?;
        let value = match indexed.value.ok_or(Failure::NotFound("space"))?? {
            CacheLookup::Cached(text) => text,
            // Only here is it certain that all of the state could be read.
            CacheLookup::New(free, validity) => {
                let text = CachedBody::from(show(&free));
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
    New(Availability, Validity),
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
        let names = [&wanted.hall, &wanted.zone].into_iter().flatten();
        let names = names.map(String::len).sum::<usize>();
        let features = wanted.features.iter();
        let features: usize = features.map(|it| 64 + it.as_str().len()).sum();
        let bytes = BASE_BYTES + space.len() + names + features + cached.text.bytes.len();
        u64::try_from(bytes).unwrap_or(u64::MAX)
    }
}

/// A space's slots and rules as they apply in one zone.
pub(crate) struct Variant {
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

impl Variant {
    /// How far around a slot bookings count.
    pub(crate) fn buffer_ms(&self) -> u64 {
        u64::from(self.buffer_minutes) * MINUTE_MS
    }
}

fn free(
    view: &ReadView<'_>,
    whole: Arc<WholeSpace>,
    wanted: &AvailabilityQuery,
) -> Result<(Availability, Validity), Failure> {
    let space = &whole.space;
    let halls: Vec<&Hall> = whole.halls.iter().map(|(hall, _)| hall).collect();
    wanted.check(&halls)?;
    let is_wanted = wanted.desks(&halls);
    let places = whole.halls.iter().enumerate().flat_map(|(hall, (_, desks))| {
        let desks = desks.iter().enumerate();
        desks.map(move |(desk, it)| ((hall, desk), it))
    });
    let desks: Vec<_> = places.filter(|(_, desk)| is_wanted(desk)).collect();
    let zones: BTreeSet<ZoneId> = desks.iter().filter_map(|(_, desk)| desk.zone).collect();
    let schedule = Schedule::of(space)?;
    // The moments at which a slot that is not listed becomes bookable, and one that is listed ceases to be.
    let mut changes = Vec::new();
    let mut offered = |space: &Space| {
        let mut it = variant(space, wanted.date, |_| true)?;
        wanted.retain_slots(&schedule, &mut it.slots);
        changes.extend(it.bookable_from);
        let is_in_window = it.bookable_from.is_none_or(|from| from <= view.now);
        it.slots.retain(|slot| {
            let starts = slot.interval.starts();
            changes.push(starts.minus_ms(it.notice_ms).plus_ms(it.notice_ms.min(1)));
            let is_ahead = starts > view.now && starts.ms_since(view.now) >= it.notice_ms;
            is_in_window && (is_ahead || it.offers_running && slot.interval.contains(view.now))
        });
        Ok::<_, Failure>(it)
    };
    let as_space = offered(space)?;
    let mut variants = BTreeMap::new();
    let own = whole.zone_rules.iter();
    for (zone, rules) in own.filter(|(zone, _)| zones.contains(zone)) {
        let space = space.clone().for_zone(Some(rules));
        variants.insert(*zone, offered(&space)?);
    }
    let of_desk = |desk: &Desk| {
        let zone = desk.zone.and_then(|zone| variants.get(&zone));
        zone.unwrap_or(&as_space)
    };
    // A query for one kind lists the slots of that kind only.
    let is_as_space = |desk: &Desk| desk.zone.is_none_or(|zone| !variants.contains_key(&zone));
    let has_space_slots = wanted.kind.is_none() || desks.iter().any(|(_, desk)| is_as_space(desk));
    let all = variants.values().chain(has_space_slots.then_some(&as_space));
    let slots: BTreeSet<Slot> = all.flat_map(|variant| &variant.slots).copied().collect();
    let slots: Vec<Slot> = slots.into_iter().collect();
    let buffers = desks.iter().map(|(_, desk)| of_desk(desk).buffer_ms());
    let buffer_ms = buffers.max().unwrap_or(0);
    let around = span(&slots).map(|span| span.widened(buffer_ms));
    let ids = desks.iter().map(|(_, desk)| desk.id);
    let taken = around.zip(ids.clone().min().zip(ids.max())).map(|(around, (first, last))| {
        query::occupied_among(view.store, space.id, &(first..=last), around)
    });
    let occupancy = Occupancy::with(view, space.id, taken.unwrap_or_default());
    let validity = Validity {
        space: space.id,
        is_private: space.is_private(),
        around,
        index: view.index,
        since: view.now,
        until: slots
            .iter()
            .flat_map(|slot| [slot.interval.starts(), slot.interval.ends()])
            .chain(occupancy.blocked.values().flatten().map(|it| it.interval.ends()))
            .chain(desks.iter().flat_map(|(_, it)| it.releases()).map(|it| it.starts()))
            .chain(changes)
            .filter(|edge| *edge > view.now)
            .min(),
    };
    let with_free_slots = desks.iter().filter(|_| space.details.open).map(|(place, desk)| {
        let variant = of_desk(desk);
        let occupancy = occupancy.at(desk);
        let is_free = |slot: &Slot| {
            variant.slots.contains(slot)
                && (slot.interval.starts() > view.now || !desk.has_own_approval())
                && occupancy.obstacle(slot.interval, variant.buffer_minutes, None).is_none()
        };
        let mut numbers = Vec::with_capacity(slots.len());
        numbers.extend((0..slots.len()).filter(|it| is_free(&slots[*it])));
        FreeDesk { place: *place, slots: numbers }
    });
    let free = with_free_slots.filter(|it| !it.slots.is_empty()).collect();
    Ok((Availability { whole, slots, free }, validity))
}

/// From when to when there are slots.
pub(crate) fn span(slots: &[Slot]) -> Option<Interval> {
    let starts = slots.first()?.interval.starts();
    let ends = slots.iter().map(|slot| slot.interval.ends()).max()?;
    Interval::new(starts, ends).ok()
}

/// Returns the requested slots of a space on a date, with one zone's settings.
pub(crate) fn variant(
    space: &Space,
    date: LocalDate,
    takes: impl Fn(&Slot) -> bool,
) -> Result<Variant, Failure> {
    let schedule = Schedule::of(space)?;
    let slots = schedule.slots(date).into_iter();
    Ok(Variant {
        slots: slots.filter(|slot| takes(slot)).collect(),
        buffer_minutes: space.details.rules.buffer_minutes,
        bookable_from: schedule.bookable_from(date),
        notice_ms: u64::from(space.details.rules.minimum_notice_minutes) * MINUTE_MS,
        offers_running: space.details.rules.offers_running_slot(),
    })
}
