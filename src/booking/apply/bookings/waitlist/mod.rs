//! Joining and leaving a waitlist, and confirming holds.
//!
//! `promotion.rs` hands out the desks, and `timers.rs` ends holds and entries.
//!
//! An entry depends on the schedule by which it was placed. When that changes, the leader
//! re-resolves the list
//! ([`Command::ResolveWaitlist`](crate::model::Command::ResolveWaitlist)); until then such
//! entries are skipped.

mod details;
mod fallback;
mod most_of_time;
pub(in crate::apply) mod promotion;
mod search;
mod seat;
mod timers;

use crate::apply::Applier;
use crate::model::bookings::waitlist::is_within_bounds;
use crate::model::meetings::attendee::check_people;
use crate::model::meetings::question::check_shared_answers;
use crate::model::{
    Actor, AdmittedBy, Answer, Booking, Desk, EndOfWait, EventKind, Hall, Hold, Invalid, Limited,
    MAX_RESOLVED, MAX_WAITS_PER_SPACE, MAX_WAITS_PER_USER, Outcome, PassUse, Placement, RecordKind,
    Refusal, Wait, WaitDetails, WantedDesks, ZonePlacements,
};
use crate::query::fallback::{fallback_of, fulfils};
use crate::rules::authorization::{authority, user_booked_for};
use crate::rules::bookings::consent;
use crate::rules::bookings::dry_run::DryRun;
use crate::rules::bookings::judge::check_coherent;
use crate::rules::bookings::judge::guests::Party;
use crate::rules::bookings::origin::Origin;
use crate::store::keys;
use crate::values::{
    Added, BookingId, Interval, LocalStart, SpaceId, UserId, WaitId, ZoneId, gate,
};
use details::{DueInvitations, keep_desks_for};
use search::{DeskSearchResult, PromotionCache, Seeker};
use timers::{ends, expires};

/// How a new entry wants its desk, and what its booking is to have.
pub(in crate::apply) struct WaitOptions {
    pub(in crate::apply) hold: bool,
    pub(in crate::apply) moves_booking: bool,
    pub(in crate::apply) answers: Option<Vec<Answer>>,
    pub(in crate::apply) details: Option<WaitDetails>,
}

impl Applier<'_> {
    /// Adds an entry to a waitlist, if a wanted desk is taken and nothing else forbids booking it.
    pub(in crate::apply) fn join_waitlist(
        &mut self,
        for_user: Option<UserId>,
        wanted: WantedDesks,
        placements: ZonePlacements,
        options: WaitOptions,
    ) -> Result<Outcome, Refusal> {
        let WaitOptions { hold, moves_booking, answers, details } = options;
        let people = details.as_ref().map_or(&[][..], |details| &details.attendees);
        check_people(people)?;
        check_shared_answers(answers.as_deref(), self.stamp.format)?;
        placements.check()?;
        placements.all().try_for_each(check_coherent)?;
        if !is_within_bounds(&wanted) {
            return Err(Refusal::Invalid(Invalid::DeskFeatures));
        }

        let hall = self.hall_of(&wanted)?;
        let mut desks = self.desks_of(&hall, &wanted);
        let any_desk = desks.first().ok_or(Refusal::NotFound(RecordKind::Desk))?;
        // All the desks are in one space, which determines the users that the caller may act for.
        let user = user_booked_for(self.store, self.actor, for_user, any_desk.id)?;
        keep_desks_for(Party::of(self.view(), user, people), &mut desks)?;

        let by_staff =
            self.is_enabled(gate::TRUSTS_WAITS_BY_STAFF) && self.actor != Actor::Member(user);
        let mut wait = Wait {
            by_staff: Added(by_staff.then_some(())),
            // A refused entry must take no id.
            id: WaitId::from_number(0),
            user,
            space: hall.space,
            wanted,
            placements,
            hold,
            created_at: self.now(),
            held: None,
            has_details: Added(details.is_some().then_some(())),
            moves_booking: Added(moves_booking.then_some(())),
            knows_of_free_desk: Added(None),
            knows_of_most_time: Added(None),
            max_amount: Added(None),
            pass_use: Added(None),
            retry_at: Added(None),
        };
        wait.max_amount = Added(self.quote_for_wait(&wait).map(|quote| quote.added));

        // A preview shows what the last of the wanted desks would use.
        let shown = desks
            .last()
            .and_then(|desk| self.pass_use_at(user, desk, wait.placements.of(desk.zone), None));
        wait.pass_use = Added(shown);

        let passed_over = self.check_must_wait(&wait, &desks)?;
        self.check_waits_once(user, &wait.wanted, &wait.placements)?;
        self.check_waitlist_limits(user, hall.space)?;

        wait.id = WaitId::assigned(self.stamp.index, self.ordinal());
        if wait.placements.interval().starts() <= self.now() {
            let retry_at = self.next_retry(&wait).ok_or(Refusal::InThePast)?;
            wait.retry_at = Added(Some(retry_at));
        }

        if by_staff {
            self.admit_account(user, AdmittedBy::Booking);
        }
        self.save_wait(&wait);
        if let Some(answers) = answers {
            keys::WAIT_ANSWERS.put(self.store, wait.id, &answers);
        }
        if let Some(details) = details {
            keys::wait_details::put(self.store, wait.id, self.actor, details);
        }
        keys::WAIT_OF_USER.put(self.store, (user, wait.id), &passed_over);
        self.arm(ends(&wait));

        self.record(
            wait.space,
            EventKind::WaitJoined {
                wait: wait.id,
                user,
                interval: wait.placements.interval(),
                wanted: wait.wanted.clone(),
            },
        );
        Ok(Outcome::Waiting(wait))
    }

    /// The pass time that a user would spend by booking a desk, or by moving a booking to it.
    fn pass_use_at(
        &self,
        user: UserId,
        desk: &Desk,
        placement: &Placement,
        moving: Option<BookingId>,
    ) -> Option<PassUse> {
        // Most users have no pass, which spares them a trial settlement.
        if !self.is_enabled(gate::NEEDS_CONSENT_OF_PAYER)
            || keys::PASS.list_of(self.store, user, None, 1).is_empty()
        {
            return None;
        }

        let request = DryRun { moving, ..DryRun::new(Actor::Operator, Some(user), desk.id) };
        let used = consent::pass_use(self.view(), &request, placement);
        (used != PassUse::default()).then_some(used)
    }

    /// Checks that waiting makes sense: no desk is free, and some desk could be booked if it were.
    /// Returns whether only the user's own bookings keep them from one.
    fn check_must_wait(&self, wait: &Wait, desks: &[Desk]) -> Result<bool, Refusal> {
        // Only a user who could book the running slot can begin to wait for it.
        let has_begun = wait.placements.interval().starts() <= self.now();
        let origin = if has_begun && self.is_enabled(gate::WAITS_FOR_THE_REST) {
            Origin::Member
        } else {
            self.origin_of_wait(false)
        };

        // The entry is worth having for a booking that cannot be moved too: its user is told.
        let moving = match desks.first() {
            Some(desk) if wait.moves_booking.is_some() => {
                fallback_of(self.view(), wait, desk.kind())
            }
            _ => None,
        };
        let moving = moving.filter(|booking| {
            !has_begun
                && booking.interval.starts() > self.now()
                && !fulfils(self.view(), booking, wait)
        });
        let seeker = Seeker { user: wait.user, origin, moving };

        let DeskSearchResult { free, may_wait, passed_over, refusal, .. } =
            self.search(&seeker, &wait.placements, desks, &mut PromotionCache::default());
        match (free, refusal) {
            (Some(desk), _) => Err(Refusal::SlotFree { desk }),
            (None, Some(refusal)) if !may_wait => Err(refusal),
            (None, _) => Ok(passed_over),
        }
    }

    /// The hall that is wanted. Refuses if it, or the wanted zone, does not exist.
    pub(in crate::apply) fn hall_of(&self, wanted: &WantedDesks) -> Result<Hall, Refusal> {
        let hall = keys::HALL_BY_ID
            .get(self.store, wanted.hall)
            .and_then(|space| keys::HALL.get(self.store, (space, wanted.hall)))
            .ok_or(Refusal::NotFound(RecordKind::Hall))?;

        let has = |zone: ZoneId| hall.zones.iter().any(|known| known.id == zone);
        if wanted.zone.is_some_and(|zone| !has(zone)) {
            return Err(Refusal::NotFound(RecordKind::Zone));
        }
        Ok(hall)
    }

    /// The desks of a hall that match what is wanted.
    pub(in crate::apply) fn desks_of(&self, hall: &Hall, wanted: &WantedDesks) -> Vec<Desk> {
        match wanted.desk {
            Some(desk) => keys::DESK
                .get(self.store, desk)
                .into_iter()
                .filter(|desk| wanted.takes(desk))
                .collect(),
            None => self.desks(hall).filter(|desk| wanted.takes(desk)).collect(),
        }
    }

    /// Refuses a duplicate entry: both would be promoted, one after the other, whatever becomes of
    /// the first desk.
    fn check_waits_once(
        &self,
        user: UserId,
        wanted: &WantedDesks,
        placements: &ZonePlacements,
    ) -> Result<(), Refusal> {
        for (id, _) in keys::WAIT_OF_USER.all_entries_of(self.store, user) {
            let wait = keys::WAIT
                .get(self.store, id)
                .expect("the list of what a user waits for names entries");
            let overlaps = wait.placements.interval().overlaps(placements.interval());
            if overlaps && wait.wanted.is_for_the_same(wanted) {
                return Err(Refusal::AlreadyWaiting { wait: id });
            }
        }
        Ok(())
    }

    fn check_waitlist_limits(&self, user: UserId, space: SpaceId) -> Result<(), Refusal> {
        if keys::WAIT_OF_USER.all_entries_of(self.store, user).len() >= MAX_WAITS_PER_USER {
            return Err(self.full(Limited::WaitsOfUser, MAX_WAITS_PER_USER));
        }
        let list = keys::wait_of_space::after(self.store, space, None, MAX_WAITS_PER_SPACE);
        if list.len() >= MAX_WAITS_PER_SPACE {
            return Err(self.full(Limited::WaitsOfSpace, MAX_WAITS_PER_SPACE));
        }
        Ok(())
    }

    /// A waitlist entry that the caller may act on.
    fn own_wait(&self, id: WaitId) -> Result<Wait, Refusal> {
        let authority = authority(self.store, self.actor)?;
        keys::WAIT
            .get(self.store, id)
            .filter(|wait| authority.covers(wait.user) || authority.manages(wait.space))
            .ok_or(Refusal::NotFound(RecordKind::Wait))
    }

    pub(in crate::apply) fn leave_waitlist(&mut self, id: WaitId) -> Result<Outcome, Refusal> {
        let wait = self.own_wait(id)?;
        self.leave(&wait);
        Ok(Outcome::Done)
    }

    /// Removes an entry from its waitlist, and frees any desk held for it.
    pub(in crate::apply) fn leave(&mut self, wait: &Wait) {
        self.forget_wait(wait);
        self.record(wait.space, EventKind::WaitLeft { wait: wait.id, user: wait.user });
        self.cancel_held_booking(wait);
    }

    /// Frees the desk that was held for an entry which has been removed, if there was one.
    pub(in crate::apply) fn cancel_held_booking(&mut self, wait: &Wait) {
        if let Some(held) = wait.held {
            let mut booking = self.held_booking(held.booking);
            if booking.is_active() {
                self.cancel(booking);
            } else {
                // It was released in the very entry that ends the hold: its desk is free already.
                booking.hold = None;
                self.commit(&mut booking);
            }
        }
    }

    /// Moving a held booking, or checking in to it, confirms it.
    pub(in crate::apply) fn confirm_hold_implicitly(
        &mut self,
        hold: Hold,
        booking: BookingId,
    ) -> DueInvitations {
        let wait = keys::WAIT
            .get(self.store, hold.wait)
            .expect("what is held names the entry for which it is held");
        self.end_wait_as_confirmed(&wait, booking)
    }

    fn end_wait_as_confirmed(&mut self, wait: &Wait, booking: BookingId) -> DueInvitations {
        let invitations = DueInvitations::of(self.store, wait);
        self.forget_wait(wait);
        self.record(
            wait.space,
            EventKind::HoldConfirmed { wait: wait.id, booking, user: wait.user },
        );
        invitations
    }

    pub(in crate::apply) fn held_booking(&self, id: BookingId) -> Booking {
        keys::BOOKING.get(self.store, id).expect("what is held is a booking that exists")
    }

    /// Takes a user, who can book no more, off all lists.
    pub(in crate::apply) fn leave_all_lists(&mut self, user: UserId) {
        for (id, _) in keys::WAIT_OF_USER.all_entries_of(self.store, user) {
            let wait = keys::WAIT
                .get(self.store, id)
                .expect("the list of what a user waits for names entries");
            self.leave(&wait);
        }
    }

    /// Removes the entry whose held booking was cancelled.
    pub(in crate::apply) fn hold_is_over(&mut self, hold: Hold) {
        if let Some(wait) = keys::WAIT.get(self.store, hold.wait) {
            self.forget_wait(&wait);
            self.record(wait.space, EventKind::WaitLeft { wait: wait.id, user: wait.user });
        }
    }

    pub(in crate::apply) fn confirm_hold(&mut self, id: WaitId) -> Result<Outcome, Refusal> {
        let wait = self.own_wait(id)?;
        let held = wait.held.ok_or(Refusal::NothingHeld)?;
        let booking = self.held_booking(held.booking);
        Ok(Outcome::Booking(self.take_hold(&wait, booking)))
    }

    /// Turns a hold into an ordinary booking.
    pub(in crate::apply) fn take_hold(&mut self, wait: &Wait, mut held: Booking) -> Booking {
        held.hold = None;
        self.commit(&mut held);
        let invitations = self.end_wait_as_confirmed(wait, held.id);
        self.send_invitations(&held, invitations);
        held
    }

    /// Ends an entry that can no longer get a desk, and frees any desk held for it.
    pub(in crate::apply) fn end_wait_because(&mut self, wait: &Wait, why: EndOfWait) {
        self.forget_wait(wait);
        self.record(wait.space, EventKind::WaitEnded { wait: wait.id, user: wait.user, why });
        self.cancel_held_booking(wait);
    }

    pub(in crate::apply) fn save_wait(&mut self, wait: &Wait) {
        keys::WAIT.save(self.store, wait);
        keys::wait_of_space::put(self.store, wait);
    }

    /// Deletes an entry with its answers, details, indexes and timers. The caller records why.
    pub(in crate::apply) fn forget_wait(&mut self, wait: &Wait) {
        keys::WAIT.delete(self.store, wait.id);
        if self.is_enabled(gate::TAKES_ANSWERS_EVERYWHERE) {
            keys::WAIT_ANSWERS.delete(self.store, wait.id);
        }
        keys::wait_details::delete(self.store, wait);
        keys::wait_of_space::delete(self.store, wait.space, wait.id);
        keys::WAIT_OF_USER.delete(self.store, (wait.user, wait.id));

        self.disarm(ends(wait));
        if let Some(held) = wait.held {
            self.disarm(expires(wait.id, held));
        }
    }

    // Schedules that change.

    /// Whether any waitlist entry wants a desk of this zone.
    pub(in crate::apply) fn is_waited_for(&self, space: SpaceId, zone: ZoneId) -> bool {
        let list = keys::wait_of_space::after(self.store, space, None, MAX_WAITS_PER_SPACE);
        list.iter().any(|(_, listed)| listed.wanted.zone == Some(zone))
    }

    /// Marks a space's waitlist for re-resolving after its schedule has changed.
    pub(in crate::apply) fn outdate_list(&mut self, space: SpaceId) {
        let list = keys::wait_of_space::after(self.store, space, None, 1);
        if !list.is_empty() {
            keys::pending_work::put_stale(self.store, space);
        }
    }

    /// Whether a wanted desk is open at that time, and the wanted zone still exists.
    fn is_available(&self, wanted: &WantedDesks, placements: &ZonePlacements) -> bool {
        let is_open = |zone| placements.of(zone).grid.is_ok();
        match (wanted.desk, wanted.zone) {
            (Some(desk), _) => {
                let desk = keys::DESK
                    .get(self.store, desk)
                    .expect("removing a desk ends its waitlist entries");
                is_open(desk.zone)
            }
            (None, Some(zone)) => self.hall_of(wanted).is_ok() && is_open(Some(zone)),
            (None, None) => placements.all().any(|placement| placement.grid.is_ok()),
        }
    }

    /// Places waitlist entries again with the current schedule, and ends those that no longer fit.
    pub(in crate::apply) fn resolve_waitlist(
        &mut self,
        space: SpaceId,
        rows: Vec<(WaitId, Option<ZonePlacements>)>,
    ) -> Result<Outcome, Refusal> {
        if self.actor != Actor::System {
            return Err(Refusal::Forbidden);
        }
        let current = keys::SPACE
            .get(self.store, space)
            .ok_or(Refusal::NotFound(RecordKind::Space))?
            .schedule_revision;
        if rows.len() > MAX_RESOLVED {
            return Err(Refusal::BadCommand);
        }

        // Check all rows before any is written.
        for (_, placements) in &rows {
            let Some(placements) = placements else {
                continue;
            };
            placements.check()?;
            placements.all().try_for_each(check_coherent)?;
            if placements.space.space != space || placements.revision() != current {
                return Err(Refusal::StaleSchedule { current });
            }
        }

        for (id, placements) in rows {
            // The entry may have ended since the leader read the list.
            let Some(mut wait) = keys::WAIT.get(self.store, id).filter(|wait| wait.space == space)
            else {
                continue;
            };

            // A whole day follows the opening hours, so its interval may be another now.
            let old_time = wait.placements.interval();
            let is_same_time = |time: Interval| {
                time == old_time
                    || (time.overlaps(old_time) && self.is_enabled(gate::WAITS_FOR_THE_REST))
            };
            // New rules of the time zone give the same local time other instants.
            let old_start = wait.placements.space.local;
            let is_shifted = |start: LocalStart| {
                (start.date, start.minute) == (old_start.date, old_start.minute)
                    && self.is_enabled(gate::KEEPS_LOCAL_TIMES)
            };
            // A held booking stays valid like any other, regardless of the current schedule.
            let has_place = |placements: &ZonePlacements| {
                (is_same_time(placements.interval()) || is_shifted(placements.space.local))
                    && (wait.held.is_some() || self.is_available(&wait.wanted, placements))
            };
            let Some(placements) = placements.filter(has_place) else {
                self.end_wait_because(&wait, EndOfWait::NoPlace);
                continue;
            };

            let old_timer = ends(&wait);
            wait.placements = placements;
            if wait.placements.interval() != old_time {
                // A timer that is due at once finds the entry's next retry.
                let has_begun = wait.placements.interval().starts() <= self.now();
                wait.retry_at = Added(has_begun.then(|| self.now()));
                self.disarm(old_timer);
                self.arm(ends(&wait));
            }
            self.save_wait(&wait);
            self.promotion.resolved.push(id);
        }

        // A long list takes several commands, and stays marked until all of it is current.
        let list = keys::wait_of_space::after(self.store, space, None, MAX_WAITS_PER_SPACE);
        if list.iter().all(|(_, listed)| listed.revision == current) {
            keys::pending_work::delete_stale(self.store, space);
        }
        Ok(Outcome::Done)
    }
}
