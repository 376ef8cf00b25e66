//! Waitlist promotion: gives a freed desk to the first eligible entry.
//!
//! ```text
//! a desk is freed ──▶ Promotion::freed ──▶ give ──▶ seat: booked, or held
//!                                            │ passed over: the user is elsewhere, or over a quota
//!                                            ▼
//! a user gives up a booking ──▶ Promotion::given_up ──▶ retry, if passed over ──▶ seat
//! ```
//!
//! Every operation that frees a desk notes it in [`Promotion::freed`]. At the end of the same log entry, the waitlists of those
//! spaces are walked in order, and the first entry that passes all rules gets the desk.
//!
//! A waitlist entry is *passed over* if only its user's own bookings keep it from a desk. That is recorded, and only such an entry
//! is retried when its user gives up a booking that may have been the reason: one at the same time, or, since quotas are per space,
//! one in the same space. A search that finds no desk clears the mark. So giving up bookings repeatedly costs no more checks than
//! the number of desks freed meanwhile.
//!
//! The work of one log entry is bounded by [`MAX_CHECKS_PER_ENTRY`]. The rest is stored, with a timer that is due at once. No
//! command is decided while a timer is due, so nobody can jump the queue.

use super::{Entry, bookings::Bonds, waitlist::expires};
use crate::{
    bookings::{
        booking::Hold,
        judge::{Case, Ground, Rule, Wish},
        waitlist::{HOLD_MS, Held, MAX_WAITS_PER_SPACE, Wait, ZonePlacements},
    },
    command::{Actor, Placement},
    ids::{DeskId, HallId, SpaceId, UserId, WaitId, ZoneId},
    instant::{Instant, Interval, MINUTE_MS},
    keys::{
        self,
        pending_work::Owed,
        timer::{Timer, TimerKind},
    },
    ledger::EventKind,
    read_cache::ReadCache,
    reply::Refusal,
    spaces::layout::Desk,
    store::Store,
};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// How many desks one log entry checks. It may exceed this by one waitlist entry with the desks of its hall.
const MAX_LOOKS_PER_ENTRY: usize = 512;
/// How many keys one check may read. A check that reads more, because its user has many bookings, counts as several.
const KEYS_PER_LOOK: usize = 16;
/// How many freed desks one record holds.
const FREED_PER_RECORD: usize = 64;

/// A desk that is free, and when.
pub(super) type Freed = (SpaceId, DeskId, Interval);

/// The promotion work of one log entry.
pub(super) struct Promotion {
    pub(super) freed: Vec<Freed>,
    /// Bookings that users gave up.
    pub(super) given_up: BTreeSet<(UserId, SpaceId, Interval)>,
    /// Entries that were re-resolved. They were passed over while they rested on an old schedule.
    pub(super) placed_anew: Vec<WaitId>,
    /// The timer of the work that is being resumed. Any remainder keeps its place before all later work.
    resumed: Option<Timer>,
    looks_left: usize,
}

impl Default for Promotion {
    fn default() -> Promotion {
        Promotion {
            freed: Vec::new(),
            given_up: BTreeSet::new(),
            placed_anew: Vec::new(),
            resumed: None,
            looks_left: MAX_LOOKS_PER_ENTRY,
        }
    }
}

impl Promotion {
    pub(super) fn is_exhausted(&self) -> bool {
        self.looks_left == 0
    }

    fn take_looks(&mut self, looks: usize, keys: usize) {
        let looks = looks.max(keys / KEYS_PER_LOOK).max(1);
        self.looks_left = self.looks_left.saturating_sub(looks);
    }
}

/// Spaces, zones and desks that were read. Promotion changes none of them, so each is read once.
#[derive(Default)]
pub(super) struct Known {
    grounds: BTreeMap<(SpaceId, Option<ZoneId>), Rc<Ground>>,
    halls: BTreeMap<HallId, Rc<[Desk]>>,
}

/// The result of a search through all matching desks.
pub(super) struct Look {
    /// A desk that could be booked.
    pub(super) free: Option<DeskId>,
    /// Whether some desk could be booked if it were not taken.
    pub(super) may_wait: bool,
    /// Whether some desk could be booked but for the user's own bookings.
    pub(super) hindered: bool,
    /// Why there is none.
    pub(super) refusal: Option<Refusal>,
    /// How many desks were looked at.
    looks: usize,
}

/// The result of offering a desk to an entry.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Seating {
    Done,
    /// Only the user's own bookings prevent it.
    Hindered,
    No,
}

impl Entry<'_> {
    fn ground(&self, known: &mut Known, desk: &Desk) -> Rc<Ground> {
        let read = || Rc::new(Ground::of_desk(self.store, desk));
        let ground = known.grounds.entry((desk.space, desk.zone));
        Rc::clone(ground.or_insert_with(read))
    }

    fn desks_of_hall(&self, known: &mut Known, space: SpaceId, hall: HallId) -> Rc<[Desk]> {
        let read = |id| keys::desk::get(self.store, id).expect("the index of desks names them");
        let all = || keys::desk_of_space::of_hall(self.store, space, hall);
        let desks = known.halls.entry(hall);
        Rc::clone(desks.or_insert_with(|| all().into_iter().map(read).collect()))
    }

    /// The desks that match an entry.
    fn desks_for(&self, known: &mut Known, wait: &Wait) -> Vec<Desk> {
        let wanted = &wait.wanted;
        let would_do = |desk: &&Desk| wanted.takes(desk);
        match wanted.desk {
            Some(desk) => {
                let desk = keys::desk::get(self.store, desk);
                desk.iter().filter(would_do).cloned().collect()
            }
            None => {
                let desks = self.desks_of_hall(known, wait.space, wanted.hall);
                desks.iter().filter(would_do).cloned().collect()
            }
        }
    }

    /// Looks for a desk that a user could book now.
    pub(super) fn look(
        &self,
        user: UserId,
        placements: &ZonePlacements,
        desks: &[Desk],
        known: &mut Known,
    ) -> Look {
        self.look_through(&ReadCache::default(), user, placements, desks, known)
    }

    /// As [`Self::search`], with a read cache. Rules about the user and the interval are judged once per zone, and their keys are
    /// read once.
    fn look_through(
        &self,
        memo: &ReadCache,
        user: UserId,
        placements: &ZonePlacements,
        desks: &[Desk],
        known: &mut Known,
    ) -> Look {
        let store = memo.reader(self.store);
        let mut zones: BTreeMap<Option<ZoneId>, Option<Refusal>> = BTreeMap::new();
        let mut look = Look {
            free: None,
            may_wait: false,
            hindered: false,
            refusal: None,
            looks: 0,
        };
        let mut but_for_the_user = Vec::new();
        for desk in desks {
            let ground = self.ground(known, desk);
            let case = self.case_on(&store, user, placements, (desk, &ground));
            let broken = zones
                .entry(desk.zone)
                .or_insert_with(|| case.broken(Rule::OF_WAITING));
            if let Some(refusal) = broken {
                look.refusal.get_or_insert_with(|| refusal.clone());
                if refusal.is_about_the_user() {
                    but_for_the_user.push(desk);
                }
                continue;
            }
            look.may_wait = true;
            look.looks += 1;
            if case.broken(Rule::WAITED_FOR).is_none() {
                look.free = Some(desk.id);
                return look;
            }
        }
        for desk in but_for_the_user {
            // If the user's bookings prevent every zone, no desk was checked, and a later retry costs nothing extra.
            if !look.may_wait {
                look.hindered = true;
                break;
            }
            let ground = self.ground(known, desk);
            look.looks += 1;
            let case = self.case_on(&store, user, placements, (desk, &ground));
            if case.broken(Rule::WAITED_FOR).is_none() {
                look.hindered = true;
                break;
            }
        }
        look
    }

    fn case_on<'a>(
        &self,
        store: &'a dyn Store,
        user: UserId,
        placements: &'a ZonePlacements,
        (desk, ground): (&'a Desk, &'a Ground),
    ) -> Case<'a> {
        let wish = Wish {
            user,
            desk: desk.id,
            placement: placements.of(desk.zone),
            moving: None,
        };
        Case::on(store, self.now(), wish, (desk, ground))
    }

    /// Offers the desks that this log entry has freed to the waitlists.
    pub(super) fn promote_waitlist(&mut self) {
        let freed = std::mem::take(&mut self.serving.freed);
        let given_up = std::mem::take(&mut self.serving.given_up);
        let mut retries = std::mem::take(&mut self.serving.placed_anew);
        if freed.is_empty() && given_up.is_empty() && retries.is_empty() {
            return;
        }
        let principal = std::mem::replace(&mut self.actor, Actor::System);
        let mut known = Known::default();
        let mut spaces: BTreeMap<SpaceId, Vec<(DeskId, Interval)>> = BTreeMap::new();
        for (space, desk, interval) in freed {
            spaces.entry(space).or_default().push((desk, interval));
        }
        for (space, freed) in spaces {
            for some in freed.chunks(FREED_PER_RECORD) {
                self.give(space, some.to_vec(), None, &mut known);
            }
        }
        self.note_passed_over(&given_up, &mut retries);
        // Two users who gave something up may wait for the same: the one who came first comes first.
        retries.sort_unstable();
        retries.dedup();
        for wait in retries {
            self.retry(wait, &mut known);
        }
        self.actor = principal;
    }

    /// The entries that were passed over, perhaps because of what their users have given up now.
    fn note_passed_over(
        &self,
        given_up: &BTreeSet<(UserId, SpaceId, Interval)>,
        retries: &mut Vec<WaitId>,
    ) {
        let users: BTreeSet<UserId> = given_up.iter().map(|(user, ..)| *user).collect();
        for user in users {
            for (id, is_passed_over) in keys::wait_of_user::all(self.store, user) {
                let wait = Some(id).filter(|_| is_passed_over);
                let wait = wait.and_then(|id| keys::wait::get(self.store, id));
                let may_be_why = |wait: &Wait| {
                    let interval = wait.placements.interval();
                    given_up.iter().any(|(whose, space, when)| {
                        *whose == user && (*space == wait.space || when.overlaps(interval))
                    })
                };
                retries.extend(wait.filter(may_be_why).map(|wait| wait.id));
            }
        }
    }

    /// Resumes work that an earlier log entry could not finish.
    pub(super) fn go_on_serving(&mut self, timer: Timer) {
        let mut known = Known::default();
        self.serving.resumed = Some(timer);
        match keys::pending_work::take(self.store, timer.id) {
            Some(Owed::Freed {
                space,
                freed,
                after,
            }) => self.give(space, freed, after, &mut known),
            Some(Owed::Retry(wait)) => self.retry(wait, &mut known),
            None => {}
        }
        self.serving.resumed = None;
    }

    fn owe(&mut self, owed: &Owed) {
        let timer = self.serving.resumed.unwrap_or_else(|| Timer {
            due: self.now(),
            kind: TimerKind::Owed,
            id: u64::from(self.ordinal()) | self.stamp.index << 16,
        });
        keys::pending_work::put(self.store, timer.id, owed);
        self.arm(timer);
    }

    /// Offers freed desks to a space's waitlist, starting after the entry `after`.
    fn give(
        &mut self,
        space: SpaceId,
        freed: Vec<(DeskId, Interval)>,
        after: Option<WaitId>,
        known: &mut Known,
    ) {
        let list = keys::wait_of_space::after(self.store, space, after, MAX_WAITS_PER_SPACE);
        if list.is_empty() {
            return;
        }
        let desks = self.with_buffers(&freed, known);
        let mut last = after;
        for (id, listed) in list {
            let wants = |(desk, around, ground): &&(Desk, Interval, Rc<Ground>)| {
                // An entry on an old schedule is passed over until it is re-resolved.
                let is_fresh = listed.revision == ground.space().schedule_revision;
                is_fresh && listed.wanted.takes(desk) && around.overlaps(listed.interval)
            };
            let (mut wait, mut is_hindered) = (None, false);
            let memo = ReadCache::default();
            for (desk, _, ground) in desks.iter().filter(wants).filter(|_| !listed.held) {
                if self.serving.is_exhausted() {
                    let after = last;
                    self.owe(&Owed::Freed {
                        space,
                        freed,
                        after,
                    });
                    return;
                }
                let before = memo.keys();
                let wait = wait.get_or_insert_with(|| self.listed_wait(id));
                let seating = self.seat(wait, desk, ground, &memo);
                self.serving.take_looks(1, memo.keys() - before);
                is_hindered = seating == Seating::Hindered || is_hindered && seating == Seating::No;
                if seating == Seating::Done {
                    break;
                }
            }
            if let Some(wait) = wait.filter(|_| is_hindered) {
                self.note_whether_passed_over(&wait, true);
            }
            last = Some(id);
        }
    }

    fn listed_wait(&self, id: WaitId) -> Wait {
        keys::wait::get(self.store, id).expect("a list names entries that exist")
    }

    /// The freed desks, with their intervals widened by the buffer: entries within that reach may now fit.
    fn with_buffers(
        &self,
        freed: &[(DeskId, Interval)],
        known: &mut Known,
    ) -> Vec<(Desk, Interval, Rc<Ground>)> {
        let with_buffer = |(desk, interval): &(DeskId, Interval)| {
            let desk = keys::desk::get(self.store, *desk).expect("desks are never deleted");
            let ground = self.ground(known, &desk);
            let buffer_ms = u64::from(ground.limits().buffer_minutes) * MINUTE_MS;
            (desk, interval.widened(buffer_ms), ground)
        };
        freed.iter().map(with_buffer).collect()
    }

    /// Tries all matching desks for an entry.
    fn retry(&mut self, id: WaitId, known: &mut Known) {
        let Some(wait) = keys::wait::get(self.store, id).filter(|wait| wait.held.is_none()) else {
            return;
        };
        if self.serving.is_exhausted() {
            return self.owe(&Owed::Retry(id));
        }
        let desks = self.desks_for(known, &wait);
        let Some(any) = desks.first() else {
            return;
        };
        let current = self.ground(known, any).space().schedule_revision;
        if wait.placements.revision() != current {
            // The entry is retried when it is re-resolved.
            return self.serving.take_looks(1, 0);
        }
        let memo = ReadCache::default();
        let look = self.look_through(&memo, wait.user, &wait.placements, &desks, known);
        self.serving.take_looks(look.looks, memo.keys());
        if let Some(free) = look.free
            && let Some(desk) = desks.iter().find(|desk| desk.id == free)
        {
            let ground = self.ground(known, desk);
            if self.seat(&wait, desk, &ground, &memo) == Seating::Done {
                return;
            }
        }
        self.note_whether_passed_over(&wait, look.hindered);
    }

    fn note_whether_passed_over(&mut self, wait: &Wait, passed_over: bool) {
        if keys::wait_of_user::is_passed_over(self.store, wait.user, wait.id) != passed_over {
            keys::wait_of_user::put(self.store, wait.user, wait.id, passed_over);
        }
    }

    /// Gives a desk to an entry, if all rules allow it. `reads` must be current, which it no longer is once a desk was given.
    fn seat(&mut self, wait: &Wait, desk: &Desk, ground: &Ground, memo: &ReadCache) -> Seating {
        let user = keys::user::get(self.store, wait.user);
        if !user.is_some_and(|user| user.is_active()) {
            return Seating::No;
        }
        let store = memo.reader(self.store);
        let case = self.case_on(&store, wait.user, &wait.placements, (desk, ground));
        if let Some(refusal) = case.broken(Rule::ALL) {
            let could_be_had =
                refusal.is_about_the_user() && case.broken(Rule::WAITED_FOR).is_none();
            return if could_be_had {
                Seating::Hindered
            } else {
                Seating::No
            };
        }
        let place = case.place();
        let placement: Placement = *wait.placements.of(desk.zone);
        let until = self.hold_until(placement.interval);
        let bonds = Bonds {
            hold: wait.hold.then_some(Hold {
                wait: wait.id,
                until,
            }),
            ..Bonds::default()
        };
        let booking = self.book(wait.user, &place, &placement, bonds);
        self.tell_booked(&booking);
        let (booking, user) = (booking.id, wait.user);
        if wait.hold {
            self.hold_for(wait.clone(), Held { booking, until });
        } else {
            self.forget_wait(wait);
            let promoted = EventKind::Promoted {
                wait: wait.id,
                booking,
                user,
            };
            self.record(desk.space, promoted);
        }
        Seating::Done
    }

    /// When a hold that begins now expires.
    pub(super) fn hold_until(&self, interval: Interval) -> Instant {
        self.now().plus_ms(HOLD_MS).min(interval.starts())
    }

    /// Stores a hold and records its event.
    pub(super) fn hold_for(&mut self, mut wait: Wait, held: Held) {
        wait.held = Some(held);
        self.save_wait(&wait);
        self.arm(expires(wait.id, held));
        let Held { booking, until } = held;
        let (space, user) = (wait.space, wait.user);
        let wait = wait.id;
        self.record(
            space,
            EventKind::HeldFor {
                wait,
                booking,
                user,
                until,
            },
        );
    }
}
