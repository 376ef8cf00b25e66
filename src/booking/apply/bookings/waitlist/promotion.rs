//! Waitlist promotion: gives a freed desk to the first eligible entry.
//!
//! ```text
//! a desk is freed ──▶ Promotion::freed ──▶ give ──▶ seat: booked, or held
//!                                            │ passed over: the user is elsewhere, or over a quota
//!                                            ▼
//! a user gives up a booking ──▶ Promotion::given_up ──▶ retry, if passed over ──▶ seat
//! ```
//!
//! Every operation that frees a desk notes it in [`Promotion::freed`]. At the end of the same log
//! entry, the waitlists of those spaces are walked in order, and the first entry that passes all
//! rules gets the desk.
//!
//! A waitlist entry is *passed over* if only its user's own bookings keep it from a desk. That is
//! recorded, and only such an entry is retried when its user gives up a booking that may have been
//! the reason: one at the same time, or, since quotas are per space, one in the same space, or any
//! if the user has a membership plan or a team. A search that finds no desk clears the mark. So
//! giving up bookings repeatedly costs no more checks than the number of desks freed meanwhile.
//!
//! The work of one log entry is bounded by [`MAX_CHECKS_PER_ENTRY`]. The rest is stored, with a
//! timer that is due at once. No command is decided while a timer is due, so nobody can jump the
//! queue.

use super::search::PromotionCache;
use super::seat::Offer;
use super::timers::gives_begun_time;
use crate::apply::Applier;
use crate::model::{Actor, Desk, MAX_WAITS_PER_SPACE, Wait};
use crate::query::fallback::fallback_to_move;
use crate::rules::bookings::judge::ZoneContext;
use crate::rules::memberships::terms::default_plan;
use crate::store::keys;
use crate::store::keys::pending_work::PendingWork;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::store::read_cache::ReadCache;
use crate::values::{
    DeskId, Interval, Limit, MINUTE_MS, MembershipPlanId, SpaceId, TeamId, UserId, WaitId, gate,
};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// How many desks one log entry checks. It may exceed this by one waitlist entry with the desks of
/// its hall.
const MAX_CHECKS_PER_ENTRY: usize = 512;
/// How many keys one check may read. A check that reads more, because its user has many bookings,
/// counts as several.
const KEYS_PER_CHECK: usize = 16;
/// How many freed desks are offered together.
const FREED_PER_RECORD: Limit = Limit::removed(64);
/// The number of ledger events after which a log entry leaves long work to later ones.
const MAX_EVENTS_OF_LONG_WORK: Limit = Limit::raised(usize::MAX, 5_000);

/// A desk that is free, and when.
pub(in crate::apply) type Freed = (SpaceId, DeskId, Interval);

/// The promotion work of one log entry.
#[derive(Clone)]
pub(in crate::apply) struct Promotion {
    /// The desks that this log entry has freed.
    pub(in crate::apply) freed: Vec<Freed>,
    /// Bookings that users gave up.
    pub(in crate::apply) given_up: BTreeSet<(UserId, SpaceId, Interval)>,
    /// Entries to retry: they were re-resolved after resting on an old schedule, or their user has
    /// another plan.
    pub(in crate::apply) resolved: Vec<WaitId>,
    /// Entries that were passed over for a desk, which may still be free when all have been tried.
    pub(in crate::apply) free_for_others: Vec<(WaitId, DeskId)>,
    /// Entries that could not get a freed desk, which may be free for most of their time.
    refused: Vec<(WaitId, DeskId)>,
    /// The timer of the work that is being resumed. Any remainder keeps its place before all later
    /// work.
    resumed: Option<Timer>,
    /// How much more work this log entry may do.
    checks_left: usize,
}

impl Default for Promotion {
    fn default() -> Promotion {
        Promotion {
            freed: Vec::new(),
            given_up: BTreeSet::new(),
            resolved: Vec::new(),
            free_for_others: Vec::new(),
            refused: Vec::new(),
            resumed: None,
            checks_left: MAX_CHECKS_PER_ENTRY,
        }
    }
}

impl Promotion {
    /// Whether a desk or an entry waits to be tried.
    fn has_offers(&self) -> bool {
        !self.freed.is_empty() || !self.given_up.is_empty() || !self.resolved.is_empty()
    }

    /// Whether some user may have to be told of a desk that they did not get.
    fn has_news(&self) -> bool {
        !self.free_for_others.is_empty() || !self.refused.is_empty()
    }

    pub(in crate::apply) fn is_exhausted(&self) -> bool {
        self.checks_left == 0
    }

    /// Takes some checks, and the keys that they read, from the budget. Every call costs at least
    /// one.
    pub(in crate::apply) fn spend_checks(&mut self, checks: usize, keys: usize) {
        let checks = checks.max(keys / KEYS_PER_CHECK).max(1);
        self.checks_left = self.checks_left.saturating_sub(checks);
    }
}

/// A freed desk that is being offered to a waitlist.
struct FreedDesk {
    desk: Desk,
    /// The freed interval, widened by the buffer: entries within this reach may now fit.
    reach: Interval,
    context: Rc<ZoneContext>,
}

impl Applier<'_> {
    /// Offers the desks that this log entry has freed to the waitlists.
    pub(in crate::apply) fn promote_waitlist(&mut self) {
        if !self.promotion.has_offers() && !self.promotion.has_news() {
            return;
        }

        // The bookings that follow are the system's doing, not the caller's.
        let caller = std::mem::replace(&mut self.actor, Actor::System);
        let mut layout = PromotionCache::default();

        // A fallback that moves frees its own desk in turn. Each such move ends an entry.
        self.make_offers(&mut layout);
        while self.promotion.has_offers() && self.is_enabled(gate::KNOWS_FALLBACKS) {
            self.make_offers(&mut layout);
        }

        for (wait, desk) in std::mem::take(&mut self.promotion.free_for_others) {
            self.tell_of_free_desk(wait, desk, &mut layout);
        }
        let refused = std::mem::take(&mut self.promotion.refused);
        self.tell_of_mostly_free_desks(&refused, &mut layout);
        self.actor = caller;
    }

    fn make_offers(&mut self, layout: &mut PromotionCache) {
        let freed = std::mem::take(&mut self.promotion.freed);
        let given_up = std::mem::take(&mut self.promotion.given_up);
        let mut retries = std::mem::take(&mut self.promotion.resolved);

        // Offer the freed desks.
        let mut spaces: BTreeMap<SpaceId, Vec<(DeskId, Interval)>> = BTreeMap::new();
        for (space, desk, interval) in freed {
            spaces.entry(space).or_default().push((desk, interval));
        }
        for (space, freed) in spaces {
            for chunk in freed.chunks(FREED_PER_RECORD.at(self.stamp.format)) {
                self.give(space, chunk.to_vec(), None, layout);
            }
        }

        self.note_passed_over(&given_up, &mut retries);
        // Two users who gave up bookings may wait for the same desk, so keep the waitlist order.
        retries.sort_unstable();
        retries.dedup();
        for wait in retries {
            self.retry(wait, layout);
        }
    }

    /// Collects the skipped entries that may have conflicted with the bookings that their users
    /// have just given up.
    fn note_passed_over(
        &self,
        given_up: &BTreeSet<(UserId, SpaceId, Interval)>,
        retries: &mut Vec<WaitId>,
    ) {
        let users: BTreeSet<UserId> = given_up.iter().map(|(user, ..)| *user).collect();
        for user in users {
            let may_be_unblocked = |wait: &Wait| {
                let interval = wait.placements.interval();
                let was_in_the_way = given_up.iter().any(|(whose, space, when)| {
                    *whose == user && (*space == wait.space || when.overlaps(interval))
                });
                was_in_the_way || self.has_terms(user, wait)
            };

            for (id, is_passed_over) in keys::WAIT_OF_USER.all_entries_of(self.store, user) {
                if is_passed_over
                    && let Some(wait) = keys::WAIT.get(self.store, id)
                    && may_be_unblocked(&wait)
                {
                    retries.push(wait.id);
                }
            }
        }
    }

    /// Resumes work that an earlier log entry could not finish.
    pub(in crate::apply) fn resume_promotion(&mut self, timer: Timer) {
        let mut layout = PromotionCache::default();
        self.promotion.resumed = Some(timer);

        match keys::pending_work::take(self.store, timer.id) {
            Some(PendingWork::Freed { space, freed, after }) => {
                self.give(space, freed, after, &mut layout);
            }
            Some(PendingWork::Retry(wait)) => self.retry(wait, &mut layout),
            Some(PendingWork::PlanChanged { plan, after }) => {
                let has_plan = |applier: &Self, wait: &Wait| applier.plan_for(wait) == Some(plan);
                let rest = |after| PendingWork::PlanChanged { plan, after };
                self.retry_some(after, has_plan, rest, &mut layout);
            }
            Some(PendingWork::RetryWaits { team, after }) => {
                let is_in_team = |applier: &Self, wait: &Wait| {
                    team.is_none_or(|team| {
                        keys::MEMBER_OF_TEAM.contains(applier.store, (team, wait.user))
                    })
                };
                let rest = |after| PendingWork::RetryWaits { team, after };
                self.retry_some(after, is_in_team, rest, &mut layout);
            }
            Some(PendingWork::Resettle { whose, from, after }) => self.resettle(whose, from, after),
            Some(PendingWork::Refund { refund, after }) => self.pass_on(refund, after),
            Some(PendingWork::RefundByBooking { refund, after, .. }) => {
                self.cover_oldest_overage(refund, after);
            }
            Some(PendingWork::JudgeEntry { user, after, .. }) => self.follow_entry(user, after),
            Some(PendingWork::Cancel { user, only_guests, .. }) => {
                // A step is as much work as one log entry may do.
                self.cancel_all(user, only_guests);
                self.promotion.spend_checks(MAX_CHECKS_PER_ENTRY, 0);
            }
            None => {}
        }

        self.promotion.resumed = None;
    }

    /// Retries the entries that `is_meant` picks, oldest first. `rest` describes the work that is
    /// left after an entry.
    fn retry_some(
        &mut self,
        mut after: Option<WaitId>,
        is_meant: impl Fn(&Self, &Wait) -> bool,
        rest: impl Fn(Option<WaitId>) -> PendingWork,
        layout: &mut PromotionCache,
    ) {
        while let Some(wait) = keys::WAIT.list(self.store, after, 1).pop() {
            if self.promotion.is_exhausted() {
                return self.defer(&rest(after));
            }
            if is_meant(self, &wait) {
                self.retry(wait.id, layout);
            }
            self.promotion.spend_checks(1, 0);
            after = Some(wait.id);
        }
    }

    /// Retries a user's entries at the end of this log entry.
    pub(in crate::apply) fn retry_waits_of(&mut self, user: UserId) {
        let waits = keys::WAIT_OF_USER.all_entries_of(self.store, user);
        self.promotion.resolved.extend(waits.into_iter().map(|(wait, _)| wait));
    }

    /// Retries the entries of a team's members, or all entries, before the next command is decided.
    pub(in crate::apply) fn retry_waits_later(&mut self, team: Option<TeamId>) {
        if keys::WAIT.list(self.store, None, 1).pop().is_some() {
            // It must not take the place of the work that is being resumed.
            let resumed = self.promotion.resumed.take();
            self.defer(&PendingWork::RetryWaits { team, after: None });
            self.promotion.resumed = resumed;
        }
    }

    /// The membership plan that applies to an entry's user in the month that they wait for.
    fn plan_for(&self, wait: &Wait) -> Option<MembershipPlanId> {
        let month = wait.placements.of(None).month();
        let own = keys::USER.get(self.store, wait.user)?.plan_in(month);
        own.or_else(|| default_plan(self.store, month))
    }

    /// Whether a user's bookings in other spaces can keep an entry from a desk.
    fn has_terms(&self, user: UserId, wait: &Wait) -> bool {
        self.plan_for(wait).is_some()
            || keys::USER.get(self.store, user).is_some_and(|account| account.team().is_some())
    }

    /// Whether this log entry has so many events that long work must stop. One cancellation may
    /// email fifty attendees, and an entry can number only 65,535 events.
    pub(in crate::apply) fn is_entry_full(&self) -> bool {
        let events = usize::from(self.next_event) + self.series.number_of_emails();
        events >= MAX_EVENTS_OF_LONG_WORK.at(self.stamp.format)
    }

    /// Stores work for a later log entry, with a timer that is due at once. Work that is being
    /// resumed keeps its timer, and so its turn.
    pub(in crate::apply) fn defer(&mut self, pending: &PendingWork) {
        let timer = self.promotion.resumed.unwrap_or_else(|| Timer {
            due: self.now(),
            kind: TimerKind::PendingWork,
            id: u64::from(self.ordinal()) | self.stamp.index << 16,
        });
        keys::pending_work::put(self.store, timer.id, pending);
        self.arm(timer);
    }

    /// Offers freed desks to a space's waitlist, starting after the entry `after`.
    fn give(
        &mut self,
        space: SpaceId,
        freed: Vec<(DeskId, Interval)>,
        after: Option<WaitId>,
        layout: &mut PromotionCache,
    ) {
        let list = keys::wait_of_space::after(self.store, space, after, MAX_WAITS_PER_SPACE);
        if list.is_empty() {
            return;
        }

        let desks = self.with_buffers(&freed, layout);
        let mut last_done = after;
        for (id, listed) in list {
            // An entry is skipped if it holds a desk already, or rests on an old schedule.
            let is_wanted = |freed: &&FreedDesk| {
                !listed.held
                    && listed.revision == freed.context.space().schedule_revision
                    && listed.wanted.takes(&freed.desk)
                    && freed.reach.overlaps(listed.interval)
            };

            // The entry's own record is read only once some desk matches.
            let mut wait = None;
            let mut is_passed_over = false;
            let reads = ReadCache::default();
            for FreedDesk { desk, context, .. } in desks.iter().filter(is_wanted) {
                // The work resumes with an entry's first desk, so stopping at a later one might
                // repeat the same checks for ever.
                let may_stop = wait.is_none() || !self.is_enabled(gate::FINISHES_LONG_WORK);
                if may_stop && self.promotion.is_exhausted() {
                    self.defer(&PendingWork::Freed { space, freed, after: last_done });
                    return;
                }

                let keys_before = reads.keys();
                let wait = wait.get_or_insert_with(|| self.listed_wait(id));
                let offer = self.seat(wait, desk, context, &reads);
                self.promotion.spend_checks(1, reads.keys() - keys_before);

                match offer {
                    Offer::Done => {
                        is_passed_over = false;
                        break;
                    }
                    Offer::PassedOver => {
                        is_passed_over = true;
                        self.promotion.free_for_others.push((id, desk.id));
                    }
                    Offer::Unavailable if self.is_enabled(gate::TELLS_OF_MOSTLY_FREE_DESKS) => {
                        self.promotion.refused.push((id, desk.id));
                    }
                    Offer::Unavailable => {}
                }
            }

            if is_passed_over && let Some(wait) = wait {
                self.note_whether_passed_over(&wait, true);
            }
            last_done = Some(id);
        }
    }

    fn listed_wait(&self, id: WaitId) -> Wait {
        keys::WAIT.get(self.store, id).expect("a list names entries that exist")
    }

    /// Reads the freed desks, and widens their intervals by the buffer.
    fn with_buffers(
        &self,
        freed: &[(DeskId, Interval)],
        layout: &mut PromotionCache,
    ) -> Vec<FreedDesk> {
        let with_buffer = |(desk, interval): &(DeskId, Interval)| {
            // A block that has ended may name a deleted desk.
            let desk = keys::DESK.get(self.store, *desk)?;
            let context = layout.context(self.view(), &desk);
            let buffer_ms = u64::from(context.limits().buffer_minutes) * MINUTE_MS;
            Some(FreedDesk { desk, reach: interval.widened(buffer_ms), context })
        };
        freed.iter().filter_map(with_buffer).collect()
    }

    /// Tries all matching desks for an entry.
    fn retry(&mut self, id: WaitId, layout: &mut PromotionCache) {
        let Some(wait) = keys::WAIT.get(self.store, id).filter(|wait| wait.held.is_none()) else {
            return;
        };
        if self.promotion.is_exhausted() {
            return self.defer(&PendingWork::Retry(id));
        }

        let mut desks = self.desks_for(layout, &wait);
        let Some(any_desk) = desks.first() else {
            return;
        };
        let current = layout.context(self.view(), any_desk).space().schedule_revision;
        if wait.placements.revision() != current {
            // The entry is retried when it is re-resolved.
            return self.promotion.spend_checks(1, 0);
        }

        let reads = ReadCache::default();
        let party = self.party_of(&reads.reader(self.store), &wait);
        desks.retain(|desk| party.check(desk).is_ok());

        let mut placements = wait.placements.clone();
        let has_begun = placements.interval().starts() <= self.now();
        if has_begun && self.is_enabled(gate::WAITS_FOR_THE_REST) {
            placements = placements.rest(self.now());
            desks.retain(|desk| gives_begun_time(&layout.limits(self.view(), desk), &wait));
        }

        let moving =
            desks.first().and_then(|desk| fallback_to_move(self.view(), &wait, desk.kind()));
        let seeker = self.seeker_of(&wait, has_begun && wait.by_staff.is_some(), moving);
        let search = self.search_cached(&reads, &seeker, &placements, &desks, layout);
        self.promotion.spend_checks(search.checks, reads.keys());

        if let Some(free) = search.free
            && let Some(desk) = desks.iter().find(|desk| desk.id == free)
        {
            let context = layout.context(self.view(), desk);
            if self.seat(&wait, desk, &context, &reads) == Offer::Done {
                return;
            }
        }

        // A desk that a fallback could not move to is the entry's once the fallback is gone.
        let is_left_for_fallback = search.free.is_some() && seeker.moving.is_some();
        self.note_whether_passed_over(&wait, search.passed_over || is_left_for_fallback);
        self.note_free_desk(&wait, &desks, layout);
    }

    fn note_whether_passed_over(&mut self, wait: &Wait, passed_over: bool) {
        if keys::WAIT_OF_USER.get(self.store, (wait.user, wait.id)).unwrap_or(false) != passed_over
        {
            keys::WAIT_OF_USER.put(self.store, (wait.user, wait.id), &passed_over);
        }
    }
}
