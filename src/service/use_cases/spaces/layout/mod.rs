//! Reading spaces with their halls and desks, through the layout cache. `put.rs` writes them.

pub(crate) mod preflight;
mod put;

use std::{collections::BTreeMap, sync::Arc};

use parking_lot::Mutex;
use quick_cache::{Weighter, unsync::Cache};

pub use self::put::{DeskPlan, HallPlan, OptionalSetting, SpacePlan, ZonePlan};
use mesto_booking::model::{
    Desk, Hall, MAX_DESKS_PER_HALL, MAX_HALLS_PER_SPACE, Room, Rules, Space, ZoneRules,
};
use mesto_booking::query;
use mesto_booking::values::{HallId, SpaceId, ZoneId};

use crate::shared::collation::sort_by_name;
use crate::shared::{
    Admin, Consistency, Failure, Indexed, LAYOUT_CACHE_BYTES, ReadView, Staff, Viewer, boxed,
};
use crate::use_cases::Service;

/// A space with its halls and their desks, normally without the archived ones.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WholeSpace {
    pub space: Space,
    /// Its halls, each with its desks.
    pub halls: Vec<(Hall, Vec<Desk>)>,
    /// The rules of the zones that have some of their own.
    pub zone_rules: BTreeMap<ZoneId, ZoneRules>,
}

/// Recently read layouts, each with the log index at which it was read.
pub(crate) struct LayoutCache {
    /// Behind one lock: a cache in shards keeps nothing that is larger than a shard.
    spaces: Mutex<Cache<SpaceId, (Arc<WholeSpace>, u64), LayoutWeight>>,
    /// The results of [`Service::has_time_zones`]: for members, and for strangers.
    has_time_zones: [Mutex<Option<(bool, u64)>>; 2],
}

impl Default for LayoutCache {
    fn default() -> Self {
        Self {
            spaces: Mutex::new(Cache::with_weighter(LAYOUT_CACHE_BYTES, LayoutWeight)),
            has_time_zones: Default::default(),
        }
    }
}

/// Estimates the memory that a space uses, in bytes.
#[derive(Clone)]
struct LayoutWeight;

impl LayoutWeight {
    const fn of(halls: usize, desks: usize) -> u64 {
        const HALL_BYTES: usize = 8 * 1024;
        const DESK_BYTES: usize = 320;
        ((1 + halls) * HALL_BYTES + desks * DESK_BYTES) as u64
    }
}

// The largest space fits, with room for others: one that did not would be read again for every
// request.
const _: () = assert!(
    LayoutWeight::of(MAX_HALLS_PER_SPACE, MAX_HALLS_PER_SPACE * MAX_DESKS_PER_HALL)
        <= LAYOUT_CACHE_BYTES / 4 * 3
);

impl Weighter<SpaceId, (Arc<WholeSpace>, u64)> for LayoutWeight {
    fn weight(&self, _: &SpaceId, (whole, _): &(Arc<WholeSpace>, u64)) -> u64 {
        let desks = whole.halls.iter().map(|(_, desks)| desks.len());
        LayoutWeight::of(whole.halls.len(), desks.sum())
    }
}

impl WholeSpace {
    /// The space with its halls and desks in natural order. Zones stay in theirs, which decides
    /// their colours.
    #[must_use]
    pub fn sorted_by_name(mut self) -> Self {
        sort_by_name(&mut self.halls, |(hall, _)| hall.name.as_str());
        for (_, desks) in &mut self.halls {
            sort_by_name(desks, |desk| desk.label.as_str());
        }
        self
    }

    /// The space as a desk sees it: with the hours and rules of its zone, and a room's own.
    pub fn space_at(&self, desk: &Desk) -> Space {
        let of_zone = desk.zone.and_then(|zone| self.zone_rules.get(&zone));
        self.space.clone().for_zone(desk.rules_over(of_zone.cloned()).as_ref())
    }

    /// Whether a desk may have other hours or rules than its space.
    pub(crate) fn has_own_rules(&self, desk: &Desk) -> bool {
        desk.zone.is_some_and(|zone| self.zone_rules.contains_key(&zone))
            || desk.room().is_some_and(Room::has_rules)
    }

    /// The limits of the space, and those at each desk that has others.
    pub(crate) fn all_limits(&self) -> impl Iterator<Item = Rules> {
        let details = &self.space.details;
        let rooms = self.halls.iter().flat_map(|(_, desks)| desks);
        let rooms = rooms.filter(|desk| desk.room().is_some_and(Room::has_rules));

        let of_zones = self.zone_rules.values().map(move |own| own.limits(details));
        of_zones.chain(rooms.map(|room| self.limits_at(room))).chain([details.rules])
    }

    pub(crate) fn limits_at(&self, desk: &Desk) -> Rules {
        desk.limits(&self.space, &self.zone_rules)
    }

    fn rules_of(&self, zone: ZoneId) -> ZoneRules {
        self.zone_rules.get(&zone).cloned().unwrap_or_default()
    }
}

impl Service {
    /// Spaces that are not archived, oldest first.
    #[boxed]
    pub async fn spaces(
        &self,
        viewer: Viewer,
        consistency: Consistency,
        after: Option<SpaceId>,
        limit: usize,
    ) -> Result<Indexed<query::Page<Space, SpaceId>>, Failure> {
        self.read(viewer, consistency, |view| query::spaces_in_use(view.store, after, limit)).await
    }

    /// As [`Self::spaces`], with the archived ones.
    #[boxed]
    pub async fn spaces_with_archived(
        &self,
        admin: &Admin,
        consistency: Consistency,
        after: Option<SpaceId>,
        limit: usize,
    ) -> Result<Indexed<query::Page<Space, SpaceId>>, Failure> {
        self.read_as_admin_at(admin, consistency, |view| query::spaces(view.store, after, limit))
            .await
    }

    /// Whether the spaces on this node differ in their local time. Pages check this for every time
    /// that they show, so the result is cached like a layout.
    pub fn has_time_zones(&self, sees_only_public: bool) -> Result<bool, Failure> {
        let indexed = self.read_local(|view| {
            let changed = query::layouts_changed_at(view.store);
            let mut cached = self.layouts.has_time_zones[usize::from(sees_only_public)].lock();
            if let Some((differ, index)) = *cached
                && changed.is_some_and(|changed| changed <= index)
            {
                return differ;
            }

            // A stranger must not learn of a private space from its time zone.
            let differ = if sees_only_public {
                has_time_zones(&query::PublicStore::over(view.store))
            } else {
                has_time_zones(view.store)
            };
            *cached = changed.map(|_| (differ, view.index));
            differ
        });
        Ok(indexed?.value)
    }

    /// A space that is not archived, by id or slug.
    #[boxed]
    pub async fn space(
        &self,
        viewer: Viewer,
        consistency: Consistency,
        name: &str,
    ) -> Result<Indexed<WholeSpace>, Failure> {
        self.read(viewer, consistency, |view| {
            let space = query::space_by_id_or_slug(view.store, name)?;
            (!space.is_archived()).then(|| whole(view.store, space))
        })
        .await?
        .found_or(Failure::NotFound("space"))
    }

    /// A space that the caller manages, by id or slug. It may be archived.
    #[boxed]
    pub async fn managed_space(
        &self,
        staff: &Staff,
        consistency: Consistency,
        name: &str,
    ) -> Result<Indexed<WholeSpace>, Failure> {
        self.read_as_staff(staff, consistency, name, |view, space| whole(view.store, space.clone()))
            .await
    }

    /// A space with its halls and desks, from this view. It is cached, since a layout is read far
    /// more often than it changes.
    pub(crate) fn whole_space(&self, view: &ReadView<'_>, id: SpaceId) -> Option<Arc<WholeSpace>> {
        let changed = query::layouts_changed_at(view.store);
        if let Some((cached, index)) = self.layouts.spaces.lock().get(&id)
            && changed.is_some_and(|changed| changed <= *index)
        {
            // The cache bypasses the store that hides private spaces.
            let is_hidden = view.sees_only_public && cached.space.is_private();
            return (!is_hidden).then(|| Arc::clone(cached));
        }

        let space = query::space(view.store, id).filter(|space| !space.is_archived())?;
        let whole = Arc::new(whole(view.store, space));

        // Not every store reports when layouts changed, and without that the cache could not be
        // invalidated.
        if changed.is_some() {
            let cached = (Arc::clone(&whole), view.index);
            self.layouts.spaces.lock().insert(id, cached);
        }
        Some(whole)
    }
}

fn has_time_zones(store: &dyn mesto_booking::Store) -> bool {
    let mut first = None;
    let mut after = None;

    loop {
        let page = query::spaces(store, after, query::MAX_PAGE_ITEMS);
        for space in page.items {
            let zone = space.details.time_zone;
            if *first.get_or_insert_with(|| zone.clone()) != zone {
                return true;
            }
        }
        after = page.next;
        if after.is_none() {
            return false;
        }
    }
}

/// A space with its halls and desks that are not archived.
pub(crate) fn whole(store: &dyn mesto_booking::Store, space: Space) -> WholeSpace {
    let mut whole = whole_with_archived(store, space);
    whole.halls.retain(|(hall, _)| !hall.is_archived());
    for (_, desks) in &mut whole.halls {
        desks.retain(|desk| !desk.is_archived());
    }
    whole
}

/// A space with all that is in it.
pub(crate) fn whole_with_archived(store: &dyn mesto_booking::Store, space: Space) -> WholeSpace {
    let mut by_hall: BTreeMap<HallId, Vec<Desk>> = BTreeMap::new();
    for desk in query::desks_of_space(store, space.id) {
        by_hall.entry(desk.hall).or_default().push(desk);
    }

    let halls = query::halls(store, space.id).into_iter().map(|hall| {
        let desks = by_hall.remove(&hall.id).unwrap_or_default();
        (hall, desks)
    });
    WholeSpace {
        zone_rules: query::zone_rules_of_space(store, space.id),
        halls: halls.collect(),
        space,
    }
}
