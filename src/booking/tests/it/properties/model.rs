//! A naive model of the booking rules over plain lists: no timetables, no keys, no bytes.
//!
//! It is slow, and plain enough to be compared with the specification by eye.

use mesto_booking::model::{
    Booking, GridRefusal, InTheWay, Quota, RecordKind, Role, Rules, ZoneRules,
};
use mesto_booking::values::{
    Added, BlockId, BookingId, DAY_MS, DeskId, GroupId, HOUR_MS, HallId, MINUTE_MS, SpaceId,
    UserId, ZoneId,
};
use mesto_booking::{Actor, Instant, Interval, Placement, Refusal};

use crate::world::week_of;
use std::collections::BTreeMap;

/// The rules of the contract over plain lists.
pub(crate) struct Model {
    pub(crate) now: Instant,
    pub(crate) users: Vec<(UserId, Role, bool)>,
    pub(crate) spaces: Vec<(SpaceId, bool, Rules, u32)>,
    pub(crate) desks: Vec<(DeskId, usize, bool)>,
    pub(crate) bookings: Vec<Booking>,
    /// In which zone a desk is.
    pub(crate) zone_of: BTreeMap<DeskId, ZoneId>,
    /// The rules that each zone overrides.
    pub(crate) zones: BTreeMap<ZoneId, ZoneRules>,
    pub(crate) blocks: Vec<(BlockId, DeskId, Interval)>,
    /// Bookings whose time to check in ran out while nobody had to check in.
    pub(crate) spared: Vec<BookingId>,
    /// Groups and series: whose each is, where it was made, and its bookings.
    pub(crate) groups_and_series: Vec<(UserId, SpaceId, Vec<BookingId>)>,
    /// The time for which each group was booked.
    pub(crate) group_times: BTreeMap<GroupId, Interval>,
}

/// A booking that is to leave its place.
pub(crate) struct Leaving {
    booking: Booking,
    by_member: bool,
}

/// A timer that is this late fell into an outage, and releases no desk.
pub(crate) const MAX_LATE_MS: u64 = 10_000;

/// Neither cancelled nor released.
pub(crate) fn is_active(booking: &Booking) -> bool {
    booking.cancelled_at.is_none() && booking.released_at.is_none()
}

/// Returns the part of a running booking that stays at its desk when `rest` moves to another.
fn used(booking: &Booking, rest: Interval) -> Option<Booking> {
    let interval = Interval::new(booking.interval.starts(), rest.starts()).ok()?;
    Some(Booking {
        interval,
        slots: u16::try_from(interval.length_ms() / HOUR_MS).unwrap(),
        version: 1,
        group: None,
        series: None,
        check_in: booking.checked_in_at.and(booking.check_in),
        ..booking.clone()
    })
}

impl Model {
    /// When one checks in to a booking of a desk.
    fn window(&self, desk: DeskId, mut booking: Interval) -> Option<Interval> {
        if booking.starts() <= self.now {
            booking = Interval::new(self.now, booking.ends()).unwrap();
            if booking.length_ms() < 5 * MINUTE_MS {
                return None;
            }
        }
        let rule = self.limits(desk).check_in?;
        let opens_ms = u64::from(rule.opens_minutes_before) * MINUTE_MS;
        let after_ms = u64::from(rule.release_minutes_after) * MINUTE_MS;
        let closes = booking.starts().as_ms() + after_ms;
        let closes = closes.min(booking.ends().as_ms());
        let opens = booking.starts().as_ms() - opens_ms;
        Some(Interval::new(Instant::from_ms(opens), Instant::from_ms(closes)).unwrap())
    }

    /// Releases the bookings of users who have not checked in by now. Returns the number of timers
    /// fired.
    pub(crate) fn pass(&mut self, index: u64) -> usize {
        let now = self.now;
        let late = |b: &Booking| b.check_in.is_some_and(|window| window.ends() <= now);
        let mut due: Vec<usize> = (0..self.bookings.len()).collect();
        due.retain(|at| {
            let booking = &self.bookings[*at];
            let is_awaited = is_active(booking) && booking.checked_in_at.is_none();
            is_awaited && late(booking) && !self.spared.contains(&booking.id)
        });
        for at in &due {
            if self.limits(self.bookings[*at].desk).check_in.is_none() {
                self.spared.push(self.bookings[*at].id);
                continue;
            }
            let booking = &mut self.bookings[*at];
            let due = booking.check_in.unwrap().ends();
            if now.ms_since(due) > MAX_LATE_MS {
                booking.check_in = None;
            } else {
                booking.released_at = Some(now);
            }
            booking.version += 1;
            booking.index = index;
        }
        due.len()
    }

    pub(crate) fn check_in(
        &mut self,
        index: u64,
        actor: Actor,
        id: BookingId,
    ) -> Result<Booking, Refusal> {
        let at = self.find(actor, id)?;
        let now = self.now;
        let booking = &mut self.bookings[at];
        if booking.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        if booking.checked_in_at.is_none() {
            let window = booking.check_in.ok_or(Refusal::CheckInOff)?;
            let opens_at = window.starts();
            let closed_at = window.ends();
            if now < opens_at {
                return Err(Refusal::CheckInTooEarly { opens_at });
            }
            if now >= closed_at {
                return Err(Refusal::CheckInTooLate { closed_at });
            }
            booking.checked_in_at = Some(now);
            booking.version += 1;
            booking.index = index;
        }
        Ok(booking.clone())
    }

    /// With which role the actor acts: nobody's if suspended or unknown.
    pub(crate) fn role(&self, actor: Actor) -> Option<Role> {
        let Actor::Member(id) = actor else {
            return Some(Role::Admin);
        };
        let (_, role, suspended) = self.users.iter().find(|(user, ..)| *user == id)?;
        (!suspended).then_some(*role)
    }

    /// Whether the actor, who may act at all, may do so for that user at a desk of that space.
    fn may_act(&self, actor: Actor, user: UserId, space: Option<SpaceId>) -> bool {
        actor == Actor::Member(user) || self.manages(actor, space)
    }

    /// Whether the actor manages all bookings of that space; an unknown space is managed by admins
    /// alone.
    pub(crate) fn manages(&self, actor: Actor, space: Option<SpaceId>) -> bool {
        match self.role(actor) {
            Some(Role::Admin) => true,
            Some(Role::FrontDesk(own)) => space == Some(own),
            Some(Role::Member) | None => false,
        }
    }

    fn space_of(&self, desk: DeskId) -> Option<SpaceId> {
        let desk = self.desks.iter().find(|(id, ..)| *id == desk)?;
        Some(self.spaces[desk.1].0)
    }

    pub(crate) fn create(
        &mut self,
        index: u64,
        actor: Actor,
        for_user: Option<UserId>,
        desk: DeskId,
        placement: &Placement,
    ) -> Result<Booking, Refusal> {
        let user = self.guest(actor, for_user, desk)?;
        self.check((actor, user), desk, placement, None)?;
        let booking = self.booked(index, 0, user, desk, placement);
        self.bookings.push(booking.clone());
        Ok(booking)
    }

    /// Determines the booking's user (rule 1).
    pub(crate) fn guest(
        &self,
        actor: Actor,
        for_user: Option<UserId>,
        desk: DeskId,
    ) -> Result<UserId, Refusal> {
        let user = match (for_user, actor) {
            (Some(user), _) | (None, Actor::Member(user)) => user,
            _ => return Err(Refusal::BadCommand),
        };
        let may = self.role(actor).is_some() && self.may_act(actor, user, self.space_of(desk));
        if !may {
            return Err(Refusal::Forbidden);
        }
        let known = self.users.iter().find(|(id, ..)| *id == user);
        if known.ok_or(Refusal::NotFound(RecordKind::User))?.2 {
            return Err(Refusal::Forbidden);
        }
        Ok(user)
    }

    /// A new booking, as the entry's so-and-so-manieth thing.
    pub(crate) fn booked(
        &self,
        index: u64,
        ordinal: u16,
        user: UserId,
        desk: DeskId,
        placement: &Placement,
    ) -> Booking {
        let slots = placement.grid.unwrap().slots;
        let hall = HallId::from_number(0);
        Booking {
            id: BookingId::assigned(index, ordinal),
            user,
            space: placement.space,
            hall,
            desk,
            interval: placement.interval,
            slots,
            created_at: self.now,
            cancelled_at: None,
            version: 1,
            index,
            zone: self.zone_of.get(&desk).copied(),
            kind: Default::default(),
            local: placement.local,
            group: None,
            series: None,
            checked_in_at: None,
            released_at: None,
            check_in: self.window(desk, placement.interval),
            hold: None,
            guest: Default::default(),
            info: Default::default(),
            accepted: Default::default(),
            unavailable: Default::default(),
            waived_minutes: Default::default(),
            approval: Default::default(),
            approved_as: Default::default(),
            is_recurring: Default::default(),
            whole_slots: Default::default(),
            is_closed_by_staff: Default::default(),
            is_void: Default::default(),
            charge_percent: Added(None),
            charged_until: Added(None),
            overrides: Added(None),
            earlier_price_index: Added(None),
            agreed_amount: Added(None),
            is_shut_out: Added(None),
            has_one_price: Added(Some(())),
            same_guest_as: Added(None),
            charged_desk: Added(None),
            is_at_own_desk: Added(None),
        }
    }

    pub(crate) fn check(
        &self,
        (actor, user): (Actor, UserId),
        desk: DeskId,
        placement: &Placement,
        leaving: Option<&Leaving>,
    ) -> Result<(), Refusal> {
        let moving = leaving.map(|leaving| leaving.booking.id);
        let interval = placement.interval;
        let (_, space, active) = self
            .desks
            .iter()
            .find(|(id, ..)| *id == desk)
            .ok_or(Refusal::NotFound(RecordKind::Desk))?;
        let running = leaving.map(|leaving| &leaving.booking);
        let running = running.filter(|booking| booking.interval.starts() <= self.now);
        if let Some(booking) = running {
            let is_later = interval.starts() > self.now;
            let goes_on = if booking.desk == desk {
                interval.starts() == booking.interval.starts()
            } else {
                // Another zone must not take over an hour that has been used.
                let taken_from = interval.starts().max(booking.interval.starts());
                let keeps_history = booking.zone == self.zone_of.get(&desk).copied()
                    || self.now < taken_from.plus_ms(HOUR_MS);
                booking.space == self.spaces[*space].0 && !is_later && keeps_history
            };
            if !goes_on {
                return Err(Refusal::AlreadyStarted);
            }
        } else if let Some(Leaving { booking, by_member }) = leaving
            && *by_member
            && !(booking.desk == desk
                && interval.starts() <= booking.interval.starts()
                && interval.ends() >= booking.interval.ends())
        {
            self.may_give_up(booking)?;
        }
        let (space, open, _, revision) = &self.spaces[*space];
        let rules = self.limits(desk);
        // A change is judged on what it adds.
        let old = leaving.map(|leaving| &leaving.booking);
        let at_same_desk = old.filter(|old| old.desk == desk);
        let shrinks = at_same_desk.is_some_and(|old| old.interval.covers(interval));
        let in_same_space = old.filter(|old| old.space == *space);
        let before = in_same_space.map(|old| (old, self.limits(old.desk)));
        let no_longer = before.filter(|(old, _)| old.interval.covers(interval));
        if !open && !shrinks {
            return Err(Refusal::SpaceClosed);
        }
        if !active && !shrinks {
            return Err(Refusal::DeskInactive);
        }
        if placement.schedule_revision != *revision {
            return Err(Refusal::StaleSchedule { current: *revision });
        }
        let slots = match placement.grid {
            Ok(grid) => grid.slots,
            Err(GridRefusal::OffGrid) => return Err(Refusal::OffGrid),
            Err(GridRefusal::OutsideOpeningHours) => return Err(Refusal::OutsideOpeningHours),
            Err(GridRefusal::Closed) => return Err(Refusal::Closed),
        };
        let had_notice = before.is_some_and(|(old, it)| {
            old.interval.contains(interval.starts())
                && it.minimum_notice_minutes == rules.minimum_notice_minutes
        });
        match self.check_start(actor, desk, interval, running) {
            Err(Refusal::TooShortNotice) if had_notice => {}
            verdict => verdict?,
        }
        let used = running.and_then(|booking| used(booking, interval));
        let day = |moment: Instant| moment.as_ms() / DAY_MS;
        if day(interval.starts()) > day(self.now) + u64::from(rules.days_ahead)
            && no_longer.is_none_or(|(_, it)| it.days_ahead != rules.days_ahead)
        {
            return Err(Refusal::TooFarAhead);
        }
        if (rules.longest_slots.is_some_and(|longest| slots > longest)
            || interval.length_ms() > 7 * DAY_MS)
            && no_longer.is_none_or(|(_, it)| it.longest_slots != rules.longest_slots)
        {
            return Err(Refusal::TooLong);
        }
        if let Some(min) = rules.shortest_slots
            && slots < min
            && used.is_none()
            && !before.is_some_and(|(old, it)| {
                old.slots < min && old.interval.overlaps(interval) && it.shortest_slots == Some(min)
            })
        {
            return Err(Refusal::TooShort { min });
        }
        let others = || self.bookings.iter().filter(|b| is_active(b) && Some(b.id) != moving);
        let theirs = || others().filter(|b| b.user == user && b.space == *space);
        let here = self.zone_of.get(&desk).copied();
        let has_quotas = user != UserId::NOBODY && !shrinks;
        let counted = |sets| {
            in_same_space.filter(|old| self.account(old.zone, sets) == self.account(here, sets))
        };
        if let Some(max) = rules.open_bookings_per_user.filter(|_| has_quotas)
            && counted(|zone| zone.open_bookings_per_user.is_some()).is_none()
            && theirs()
                .filter(|b| b.interval.ends() > self.now)
                .filter(|b| {
                    let sets = |zone: &ZoneRules| zone.open_bookings_per_user.is_some();
                    self.account(b.zone, sets) == self.account(here, sets)
                })
                .count()
                >= usize::from(max)
        {
            return Err(Refusal::QuotaExceeded(Quota::OpenBookings { max }));
        }
        if let Some(max) = rules.hours_per_week.filter(|_| has_quotas) {
            let weeks_of_hours = |interval: Interval| {
                let hours = 0..interval.length_ms() / HOUR_MS;
                hours.map(move |hour| week_of(interval.starts().plus_ms(hour * HOUR_MS)))
            };
            let booked: Vec<_> = theirs()
                .chain(&used)
                .filter(|b| {
                    let sets = |zone: &ZoneRules| zone.hours_per_week.is_some();
                    self.account(b.zone, sets) == self.account(here, sets)
                })
                .flat_map(|b| weeks_of_hours(b.interval))
                .chain(weeks_of_hours(interval))
                .collect();
            let hours_in = |week| booked.iter().filter(|own| **own == week).count();
            let part = |interval, week| weeks_of_hours(interval).filter(|it| *it == week).count();
            let grows = |week| {
                let stays = used.as_ref().map_or(0, |used| part(used.interval, week));
                counted(|zone| zone.hours_per_week.is_some())
                    .is_none_or(|old| part(interval, week) + stays > part(old.interval, week))
            };
            if weeks_of_hours(interval).any(|week| hours_in(week) > usize::from(max) && grows(week))
            {
                return Err(Refusal::QuotaExceeded(Quota::HoursPerWeek { max }));
            }
        }
        let mut blocks: Vec<_> = self.blocks.iter().filter(|block| block.1 == desk).collect();
        blocks.sort_by_key(|(id, _, interval)| (*interval, *id));
        let in_the_way = blocks.iter().find(|(_, _, blocked)| {
            blocked.starts() < interval.ends() && interval.starts().max(self.now) < blocked.ends()
        });
        if let Some((_, _, blocked)) = in_the_way {
            let blocked = *blocked;
            let reason = None;
            return Err(Refusal::DeskBlocked { blocked, reason });
        }
        let overlapping = || {
            others().filter(|b| {
                b.interval.starts() < interval.ends() && interval.starts() < b.interval.ends()
            })
        };
        if let Some(taken) = overlapping().filter(|b| b.desk == desk).map(|b| b.interval).min() {
            return Err(Refusal::SlotTaken { taken });
        }
        let minutes = rules.buffer_minutes;
        let buffer_ms = u64::from(minutes) * MINUTE_MS;
        let too_close = others()
            .filter(|b| b.desk == desk && b.user != user)
            .filter(|b| {
                b.interval.starts() < interval.ends().plus_ms(buffer_ms)
                    && interval.starts() < b.interval.ends().plus_ms(buffer_ms)
            })
            .map(|b| b.interval)
            .filter(|other| {
                let old = at_same_desk.map(|old| old.interval);
                let gap = |own: Interval| {
                    own.starts().ms_since(other.ends()) + other.starts().ms_since(own.ends())
                };
                old.is_none_or(|old| !old.overlaps(interval) || gap(interval) < gap(old))
            })
            .min();
        if let Some(taken) = too_close {
            return Err(Refusal::BufferRequired { taken, minutes });
        }
        let first = overlapping().filter(|b| b.user == user && !shrinks).min_by_key(|b| b.interval);
        match first {
            Some(booking) => Err(Refusal::UserAlreadyBooked { booking: booking.id }),
            None => Ok(()),
        }
    }

    /// Rule 4 and the minimum notice. Slots are hours here.
    fn check_start(
        &self,
        actor: Actor,
        desk: DeskId,
        interval: Interval,
        running: Option<&Booking>,
    ) -> Result<(), Refusal> {
        let rules = self.limits(desk);
        let zone = self.zone_of.get(&desk).copied();
        let own = zone.and_then(|zone| self.zones.get(&zone));
        // A user who is in the zone already is not asked its own rules.
        let own = own.filter(|_| running.is_some_and(|booking| booking.zone != zone));
        let mut notice_minutes = rules.minimum_notice_minutes;
        if interval.starts() <= self.now {
            let is_staff = self.manages(actor, self.space_of(desk));
            let in_first_slot = self.now < interval.starts().plus_ms(HOUR_MS);
            let may = match running {
                Some(booking) if booking.desk == desk => self.now < interval.ends(),
                _ if is_staff => in_first_slot,
                Some(_) => {
                    in_first_slot && own.is_none_or(|own| own.own_running_slot() != Some(false))
                }
                None => in_first_slot && rules.book_running_slot.get() == Some(true),
            };
            if !may {
                return Err(Refusal::InThePast);
            }
            if is_staff || running.is_some_and(|booking| booking.desk == desk) {
                notice_minutes = 0;
            } else if running.is_some() {
                notice_minutes = own.and_then(|own| own.minimum_notice_minutes).unwrap_or(0);
            }
        }
        if interval.starts().ms_since(self.now) < u64::from(notice_minutes) * MINUTE_MS {
            return Err(Refusal::TooShortNotice);
        }
        Ok(())
    }

    /// The limits that apply to a desk that there is.
    fn limits(&self, desk: DeskId) -> Rules {
        let (_, space, _) = self.desks.iter().find(|(id, ..)| *id == desk).unwrap();
        let rules = self.spaces[*space].2;
        let zone = self.zone_of.get(&desk).and_then(|zone| self.zones.get(zone));
        zone.map_or(rules, |zone| zone.overlay(rules))
    }

    /// Returns the scope of a quota for a booking in this zone: the zone if it sets the quota, or
    /// else the space.
    fn account(&self, zone: Option<ZoneId>, sets: fn(&ZoneRules) -> bool) -> Option<ZoneId> {
        zone.filter(|zone| self.zones.get(zone).is_some_and(sets))
    }

    /// Blocks a desk, and returns the block's interval and the number of cancelled bookings.
    pub(crate) fn block(
        &mut self,
        index: u64,
        desk: DeskId,
        interval: Interval,
        cancel: bool,
    ) -> Result<(Interval, u32), Refusal> {
        if interval.ends() <= self.now {
            return Err(Refusal::InThePast);
        }
        let interval = Interval::new(interval.starts().max(self.now), interval.ends()).unwrap();
        let mut in_the_way: Vec<&mut Booking> = self
            .bookings
            .iter_mut()
            .filter(|b| b.desk == desk && is_active(b))
            .filter(|b| {
                b.interval.starts() < interval.ends() && interval.starts() < b.interval.ends()
            })
            .collect();
        let may_go = |b: &&mut Booking| cancel && b.interval.starts() > self.now;
        if !in_the_way.iter().all(may_go) {
            let mut bookings: Vec<InTheWay> = in_the_way
                .iter()
                .map(|b| InTheWay { interval: b.interval, desk, booking: b.id })
                .collect();
            bookings.sort();
            let more = false;
            return Err(Refusal::BookingsInTheWay { bookings, more });
        }
        for booking in &mut in_the_way {
            booking.cancelled_at = Some(self.now);
            booking.version += 1;
            booking.index = index;
        }
        Ok((interval, u32::try_from(in_the_way.len()).unwrap()))
    }

    pub(crate) fn may_give_up(&self, booking: &Booking) -> Result<(), Refusal> {
        let minutes = self.limits(booking.desk).cancel_notice_minutes;
        let last = booking.interval.starts().as_ms() - u64::from(minutes) * MINUTE_MS;
        if self.now.as_ms() > last {
            return Err(Refusal::TooLateToCancel { minutes });
        }
        Ok(())
    }

    fn find(&self, actor: Actor, id: BookingId) -> Result<usize, Refusal> {
        self.role(actor).ok_or(Refusal::Forbidden)?;
        let found = self
            .bookings
            .iter()
            .position(|b| b.id == id && self.may_act(actor, b.user, Some(b.space)));
        found.ok_or(Refusal::NotFound(RecordKind::Booking))
    }

    pub(crate) fn move_to(
        &mut self,
        index: u64,
        actor: Actor,
        id: BookingId,
        desk: Option<DeskId>,
        placement: &Placement,
        version: Option<u32>,
    ) -> Result<Booking, Refusal> {
        let at = self.find(actor, id)?;
        let old = self.bookings[at].clone();
        let goes_to = desk.filter(|desk| *desk != old.desk);
        if goes_to.is_some_and(|desk| !self.may_act(actor, old.user, self.space_of(desk))) {
            return Err(Refusal::Forbidden);
        }
        let shrinks = goes_to.is_none() && old.interval.covers(placement.interval);
        if !shrinks && self.role(Actor::Member(old.user)).is_none() {
            return Err(Refusal::Forbidden);
        }
        if version.is_some_and(|version| version != old.version) {
            return Err(Refusal::VersionMismatch { current: old.version });
        }
        if old.cancelled_at.is_some() {
            return Err(Refusal::BookingCancelled);
        }
        let has_started = old.interval.starts() <= self.now;
        if has_started && (old.interval.ends() <= self.now || old.released_at.is_some()) {
            return Err(Refusal::AlreadyStarted);
        }
        let desk = desk.unwrap_or(old.desk);
        if desk == old.desk && placement.interval == old.interval {
            return Ok(old);
        }
        let leaving =
            Leaving { booking: old.clone(), by_member: !self.manages(actor, Some(old.space)) };
        self.check((actor, old.user), desk, placement, Some(&leaving))?;
        let zone = if shrinks { old.zone } else { self.zone_of.get(&desk).copied() };
        let mut check_in = self.window(desk, placement.interval);
        if has_started && old.checked_in_at.is_some() {
            check_in = old.check_in;
        } else if has_started {
            let open = check_in.and(old.check_in).filter(|it| it.ends() > self.now);
            check_in = open.map(|window| {
                let closes = window.ends().min(placement.interval.ends());
                Interval::new(window.starts(), closes).unwrap()
            });
        }
        if let Some(used) = used(&old, placement.interval).filter(|_| has_started) {
            let id = BookingId::assigned(index, 0);
            self.bookings.push(Booking { id, index, ..used });
        }
        let starts = placement.interval.starts();
        let is_soon = starts <= old.interval.starts()
            || old.checked_in_at.is_some_and(|at| starts.ms_since(at) <= 12 * HOUR_MS);
        let is_same_visit = old.space == placement.space
            && (old.interval.overlaps(placement.interval) && is_soon
                || check_in.is_some_and(|it| it.contains(self.now)));
        let booking = &mut self.bookings[at];
        let stays_checked_in = is_same_visit && old.checked_in_at.is_some();
        booking.check_in = if stays_checked_in { old.check_in } else { check_in };
        booking.checked_in_at = old.checked_in_at.filter(|_| has_started || is_same_visit);
        if !shrinks && old.group.is_some() && actor == Actor::Member(old.user) {
            booking.accepted = Added(Some(()));
        }
        booking.desk = desk;
        booking.space = placement.space;
        booking.zone = zone;
        booking.interval = placement.interval;
        booking.slots = placement.grid.unwrap().slots;
        booking.local = placement.local;
        booking.version += 1;
        booking.index = index;
        Ok(booking.clone())
    }

    pub(crate) fn cancel(
        &mut self,
        index: u64,
        actor: Actor,
        id: BookingId,
        version: Option<u32>,
    ) -> Result<Booking, Refusal> {
        let at = self.find(actor, id)?;
        let by_member = !self.manages(actor, Some(self.bookings[at].space));
        let may_give_up = self.may_give_up(&self.bookings[at]);
        let seat = &self.bookings[at];
        let mut groups = self.groups_and_series.iter();
        let declines = actor == Actor::Member(seat.user)
            && groups.any(|(owner, _, ids)| ids.contains(&id) && *owner != seat.user)
            && is_active(seat)
            && seat.checked_in_at.is_none()
            && seat.accepted.is_none()
            && seat.interval.ends() > self.now
            && (seat.check_in.is_some() || self.now < seat.interval.starts().plus_ms(HOUR_MS));
        let now = self.now;
        let booking = &mut self.bookings[at];
        if booking.cancelled_at.is_none() {
            if version.is_some_and(|version| version != booking.version) {
                return Err(Refusal::VersionMismatch { current: booking.version });
            }
            if booking.interval.starts() <= now && !declines {
                return Err(Refusal::AlreadyStarted);
            }
            if by_member && !declines {
                may_give_up?;
            }
            booking.cancelled_at = Some(now);
            booking.version += 1;
            booking.index = index;
        }
        Ok(booking.clone())
    }
}
