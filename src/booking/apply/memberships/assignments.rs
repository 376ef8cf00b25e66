//! Assigning desks, releasing them and taking them back.
//!
//! The space's event stream says only that the desk has changed. The owner is named in an audit
//! record that belongs to no space.

use crate::apply::Applier;
use crate::model::{
    AccountEvent, Assignment, Desk, EventKind, Limited, MAX_ASSIGNED_DESKS, MAX_DAYS_AHEAD,
    MAX_RELEASES, Outcome, PeriodChange, RecordKind, Refusal,
};
use crate::store::keys;
use crate::values::{Added, Change, DeskId, Instant, Interval, Limit, UserId, gate};

/// Earlier formats look no more days ahead for bookings, although an imported one can be later.
const MAX_BOOKED_DAYS: Limit = Limit::removed(MAX_DAYS_AHEAD as usize + 10);

impl Applier<'_> {
    /// As [`Self::assign_desk`]. A team that rents the place loses it to the new owner.
    pub(super) fn assign_place(
        &mut self,
        id: DeskId,
        owner: Option<UserId>,
        active: Option<bool>,
    ) -> Result<Outcome, Refusal> {
        if keys::OFFICE.get(self.store, id).is_none() {
            return self.assign_desk(id, owner, active);
        }
        self.atomically(|applier| {
            let outcome = applier.assign_desk(id, owner, active)?;
            applier.yield_office(id).map(|()| outcome)
        })
    }

    pub(super) fn assign_desk(
        &mut self,
        id: DeskId,
        owner: Option<UserId>,
        active: Option<bool>,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;

        let read = |applier: &Self| {
            keys::DESK.get(applier.store, id).ok_or(Refusal::NotFound(RecordKind::Desk))
        };
        let is_leaving = owner.is_some_and(|owner| self.end_of_membership(owner).is_some());
        if is_leaving || !self.drop_past_dates(&mut read(self)?) {
            return self.atomically(|applier| applier.assign_beside_dates(id, owner, active));
        }

        let old_owner = read(self)?.owner();
        if owner != old_owner
            && let Some(new) = owner
        {
            self.account(new)?;
            if read(self)?.is_archived() {
                return Err(Refusal::Archived(RecordKind::Desk));
            }
            if keys::DESK_OF_OWNER.all_of(self.store, new).len() >= MAX_ASSIGNED_DESKS {
                return Err(self.full(Limited::AssignedDesks, MAX_ASSIGNED_DESKS));
            }
        }

        if let Some(active) = active {
            self.set_desk_active(id, active)?;
        }
        // The desk is read again, because switching it on or off may have saved it.
        self.set_owner(read(self)?, owner);
        Ok(Outcome::Desks(vec![id]))
    }

    /// Changes the owner from today, if a change of the desk or an end of that owner is entered. It
    /// writes even if it refuses, so it must run atomically.
    fn assign_beside_dates(
        &mut self,
        id: DeskId,
        owner: Option<UserId>,
        active: Option<bool>,
    ) -> Result<Outcome, Refusal> {
        if let Some(active) = active {
            self.set_desk_active(id, active)?;
        }

        // Removing the owner of a desk that has none yet withdraws the next assignment.
        let desk = self.desk(id)?;
        let next = desk.owners.as_deref().and_then(|owners| owners.present_or_next(self.now()));
        let start = match (owner, desk.owner()) {
            (None, None) => next.and_then(|next| next.start),
            _ => None,
        };
        self.assign_by_date(
            &desk,
            &PeriodChange { id: Change::to(owner), start, end: Change::Keep },
            self.today(),
        )?;
        Ok(Outcome::Desks(vec![id]))
    }

    /// Gives a desk another owner from now on, or none, and records the sale.
    pub(super) fn set_owner(&mut self, mut desk: Desk, owner: Option<UserId>) {
        if desk.owner() == owner {
            return;
        }

        if let Some(user) = desk.owner() {
            self.end_assignment(user, &desk, true);
        }
        if let Some(user) = owner {
            self.begin_assignment(user, &desk);
        }
        for user in desk.owner().into_iter().chain(owner) {
            self.follow_own_desk(user, desk.id, self.today());
        }

        desk.owners = Added(None);
        self.switch_owner(desk, owner);
    }

    /// Saves a desk with its present owner. The releases of a former one end, until that owner
    /// returns.
    pub(super) fn switch_owner(&mut self, desk: Desk, owner: Option<UserId>) {
        // The waitlist may have people who can book the desk now.
        let id = desk.id;
        if let Ok(from_now_on) = Interval::new(self.now(), Instant::MAX) {
            self.promotion.freed.push((desk.space, id, from_now_on));
        }
        if desk.owner() == owner {
            let assignment = desk.assignment.cloned();
            return self.save_assignment(desk, assignment);
        }

        if let Some(user) = desk.owner() {
            keys::DESK_OF_OWNER.remove(self.store, (user, id));
            self.note(AccountEvent::DeskUnassigned { user, desk: id });
        }
        if let Some(user) = owner {
            keys::DESK_OF_OWNER.insert(self.store, (user, id));
            self.note(AccountEvent::DeskAssigned { user, desk: id });
        }

        let releases = self.swap_releases(&desk, owner);
        if let Some(user) = owner {
            for &interval in &releases {
                self.note(AccountEvent::DeskReleased { user, desk: id, interval });
            }
        }
        self.save_assignment(desk, owner.map(|owner| Assignment { owner, releases }));
    }

    /// Keeps the releases of a desk's present owner, and returns those that its next owner had, so
    /// that an Undo loses none.
    fn swap_releases(&mut self, desk: &Desk, next: Option<UserId>) -> Vec<Interval> {
        if !self.is_enabled(gate::RESTORES_RELEASES) {
            return Vec::new();
        }

        let now = self.now();
        let ahead = |mut assignment: Assignment| {
            assignment.drop_ended(now);
            if assignment.releases.is_empty() { None } else { Some(assignment) }
        };

        let former = keys::FORMER_ASSIGNMENT
            .get(self.store, desk.id)
            .filter(|former| Some(former.owner) == next);
        match desk.assignment.cloned().and_then(ahead) {
            Some(present) => keys::FORMER_ASSIGNMENT.put(self.store, desk.id, &present),
            None if former.is_some() => keys::FORMER_ASSIGNMENT.delete(self.store, desk.id),
            None => {}
        }
        former.and_then(ahead).map_or_default(|assignment| assignment.releases)
    }

    pub(super) fn release_desk(
        &mut self,
        id: DeskId,
        interval: Interval,
    ) -> Result<Outcome, Refusal> {
        let (desk, old) = self.assignment_to_change(id, interval)?;
        let mut new = old.clone();
        new.release(interval);
        if new != old {
            self.check_releases(&new)?;
            self.promotion.freed.push((desk.space, id, interval));
            self.note(AccountEvent::DeskReleased { user: new.owner, desk: id, interval });
            self.save_assignment(desk, Some(new));
        }
        Ok(Outcome::Desks(vec![id]))
    }

    pub(super) fn take_back_desk(
        &mut self,
        id: DeskId,
        interval: Interval,
    ) -> Result<Outcome, Refusal> {
        let (desk, old) = self.assignment_to_change(id, interval)?;
        for release in &old.releases {
            if let Some(part) = release.intersection(interval) {
                self.check_unbooked(&desk, part)?;
            }
        }

        let mut new = old.clone();
        new.take_back(interval);
        new.drop_ended(self.now());
        if new != old {
            self.check_releases(&new)?;
            self.note(AccountEvent::DeskTakenBack { user: new.owner, desk: id, interval });
            self.save_assignment(desk, Some(new));
        }
        Ok(Outcome::Desks(vec![id]))
    }

    /// A desk and its assignment, if the caller may change its releases during an interval.
    fn assignment_to_change(
        &self,
        id: DeskId,
        interval: Interval,
    ) -> Result<(Desk, Assignment), Refusal> {
        let authority = self.authority()?;
        let desk = keys::DESK.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::Desk))?;
        let is_owner = desk.owner().is_some_and(|owner| authority.covers(owner));
        if !is_owner && !authority.manages(desk.space) {
            return Err(Refusal::Forbidden);
        }

        let mut assignment = desk.assignment.cloned().ok_or(Refusal::DeskNotAssigned)?;
        if interval.ends() <= self.now() {
            return Err(Refusal::InThePast);
        }
        assignment.drop_ended(self.now());
        Ok((desk, assignment))
    }

    /// Refuses if anybody but the owner has the desk during the rest of an interval.
    fn check_unbooked(&self, desk: &Desk, interval: Interval) -> Result<(), Refusal> {
        let Ok(rest) = Interval::new(interval.starts().max(self.now()), interval.ends()) else {
            return Ok(());
        };

        let today = self.now().day().number();
        let max_days = MAX_BOOKED_DAYS.at(self.stamp.format);
        let days = keys::desk_timetable::days(self.store, desk.space, rest);
        for day in days.take_while(|day| (day.number() - today) as usize <= max_days) {
            let timetable = keys::desk_timetable::get(self.store, desk.space, day, desk.id);
            for taken in timetable.overlapping(rest) {
                let booking = keys::BOOKING.get(self.store, taken.booking);
                if booking.map(|booking| booking.user) != desk.owner() {
                    return Err(Refusal::SlotTaken { taken: taken.interval });
                }
            }
        }
        Ok(())
    }

    /// Saves a desk with another assignment. The hall's version stays: the floor plan editor
    /// neither shows nor changes assignments.
    fn save_assignment(&mut self, mut desk: Desk, assignment: Option<Assignment>) {
        desk.assignment = Added(assignment);
        desk.version += 1;
        keys::DESK.save(self.store, &desk);
        self.record(desk.space, EventKind::DeskChanged { desk: desk.id });
    }

    fn check_releases(&self, assignment: &Assignment) -> Result<(), Refusal> {
        let max = MAX_RELEASES.at(self.stamp.format);
        if assignment.releases.len() > max {
            return Err(self.full(Limited::Releases, max));
        }
        Ok(())
    }
}
