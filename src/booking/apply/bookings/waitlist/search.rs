//! The search for a desk that a waitlist entry could get.

use crate::apply::Applier;
use crate::model::{Booking, Desk, Refusal, Rules, Wait, ZonePlacements};
use crate::rules::bookings::admission::Admission;
use crate::rules::bookings::judge::{Rule, ZoneContext};
use crate::rules::bookings::origin::Origin;
use crate::store::read_cache::ReadCache;
use crate::store::{View, keys};
use crate::values::{DeskId, HallId, SpaceId, UserId, ZoneId, gate};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Spaces, zones and desks that were read. Promotion changes none of them, so each is read once.
#[derive(Default)]
pub(in crate::apply) struct PromotionCache {
    /// A room may have rules of its own, so it shares no context.
    contexts: BTreeMap<(SpaceId, Option<ZoneId>, Option<DeskId>), Rc<ZoneContext>>,
    halls: BTreeMap<HallId, Rc<[Desk]>>,
}

impl PromotionCache {
    /// The space and zone rules of a desk.
    pub(in crate::apply) fn context(&mut self, view: View<'_>, desk: &Desk) -> Rc<ZoneContext> {
        let has_own =
            desk.room().is_some() && gate::PROMOTES_BY_RULES_OF_ROOMS.is_enabled(view.format);
        let context = self.contexts.entry((desk.space, desk.zone, has_own.then_some(desk.id)));
        Rc::clone(context.or_insert_with(|| Rc::new(ZoneContext::of_desk(view.store, desk))))
    }

    pub(in crate::apply) fn limits(&mut self, view: View<'_>, desk: &Desk) -> Rules {
        self.context(view, desk).limits()
    }
}

/// The user for whom desks are judged.
pub(in crate::apply) struct Seeker {
    pub(in crate::apply) user: UserId,
    pub(in crate::apply) origin: Origin,
    /// Their booking that would move to the desk.
    pub(in crate::apply) moving: Option<Booking>,
}

impl Seeker {
    pub(in crate::apply) fn admission<'a>(&self, view: View<'a>) -> Admission<'a> {
        Admission::new(view, self.origin, self.user).with_moving(self.moving.clone())
    }
}

/// The result of a search through all matching desks.
pub(in crate::apply) struct DeskSearchResult {
    /// A desk that could be booked.
    pub(in crate::apply) free: Option<DeskId>,
    /// Whether some desk could be booked if it were not taken.
    pub(in crate::apply) may_wait: bool,
    /// Whether only the user's own bookings prevented booking some desk.
    pub(in crate::apply) passed_over: bool,
    /// The reason why no desk is available.
    pub(in crate::apply) refusal: Option<Refusal>,
    /// How many desks were looked at.
    pub(super) checks: usize,
}

impl Applier<'_> {
    fn desks_of_hall(
        &self,
        layout: &mut PromotionCache,
        space: SpaceId,
        hall: HallId,
    ) -> Rc<[Desk]> {
        let read = |id| keys::DESK.get(self.store, id).expect("the index of desks names them");
        let all = || keys::DESK_OF_SPACE.all_of(self.store, (space, hall));
        let desks = layout.halls.entry(hall);
        Rc::clone(desks.or_insert_with(|| all().into_iter().map(read).collect()))
    }

    /// The desks that match an entry.
    pub(super) fn desks_for(&self, layout: &mut PromotionCache, wait: &Wait) -> Vec<Desk> {
        let wanted = &wait.wanted;
        let is_wanted = |desk: &&Desk| wanted.takes(desk);
        match wanted.desk {
            Some(desk) => {
                let desk = keys::DESK.get(self.store, desk);
                desk.iter().filter(is_wanted).cloned().collect()
            }
            None => {
                let desks = self.desks_of_hall(layout, wait.space, wanted.hall);
                desks.iter().filter(is_wanted).cloned().collect()
            }
        }
    }

    /// Looks for a desk that a user could book now.
    pub(in crate::apply) fn search(
        &self,
        seeker: &Seeker,
        placements: &ZonePlacements,
        desks: &[Desk],
        layout: &mut PromotionCache,
    ) -> DeskSearchResult {
        self.search_cached(&ReadCache::default(), seeker, placements, desks, layout)
    }

    /// As [`Self::search`], with a read cache. Rules about the user and the interval are judged
    /// once per zone, and their keys are read once.
    pub(super) fn search_cached(
        &self,
        reads: &ReadCache,
        seeker: &Seeker,
        placements: &ZonePlacements,
        desks: &[Desk],
        layout: &mut PromotionCache,
    ) -> DeskSearchResult {
        let store = reads.reader(self.store);
        let admission = seeker.admission(View { store: &store, ..self.view() });
        let mut search = DeskSearchResult {
            free: None,
            may_wait: false,
            passed_over: false,
            refusal: None,
            checks: 0,
        };

        // Look for a free desk. Desks of one zone, kind and owner share the verdict of the rules
        // that must hold even for waiting, unless a room has limits of its own.
        let mut verdicts: BTreeMap<_, Option<Refusal>> = BTreeMap::new();
        let mut refused_for_user = Vec::new();
        for desk in desks {
            let context = layout.context(self.view(), desk);
            let case = admission.case_at(desk, &context, placements.of(desk.zone));
            let has_limits = desk.room().is_some_and(|room| room.limits.is_some());
            let own_limits = has_limits.then_some(desk.id);
            let broken = verdicts
                .entry((desk.zone, own_limits, desk.kind(), desk.owner() == Some(seeker.user)))
                .or_insert_with(|| case.broken(Rule::OF_WAITING));
            if let Some(refusal) = broken {
                search.refusal.get_or_insert_with(|| refusal.clone());
                if refusal.is_about_the_user() {
                    refused_for_user.push(desk);
                }
                continue;
            }

            search.may_wait = true;
            search.checks += 1;
            if case.broken(Rule::WAITED_FOR).is_none() {
                search.free = Some(desk.id);
                return search;
            }
        }

        // There is none. Find out whether one would be free, were it not for the user's own
        // bookings.
        for desk in refused_for_user {
            // If the user's bookings prevent every zone, no desk was checked, and a later retry
            // costs nothing extra.
            if !search.may_wait {
                search.passed_over = true;
                break;
            }

            let context = layout.context(self.view(), desk);
            search.checks += 1;
            let case = admission.case_at(desk, &context, placements.of(desk.zone));
            if case.broken(Rule::WAITED_FOR).is_none() {
                search.passed_over = true;
                break;
            }
        }
        search
    }

    pub(in crate::apply) fn origin_of_wait(&self, by_staff: bool) -> Origin {
        if self.is_enabled(gate::WAITS_FOR_THE_REST) {
            Origin::Promotion { by_staff }
        } else {
            Origin::Waitlist { by_staff }
        }
    }

    pub(in crate::apply) fn seeker_of(
        &self,
        wait: &Wait,
        by_staff: bool,
        moving: Option<Booking>,
    ) -> Seeker {
        Seeker { user: wait.user, origin: self.origin_of_wait(by_staff), moving }
    }
}
