//! The first and last days of assigned desks.
//!
//! The records of sales say who had a desk when. A change reads them into a timeline, changes that,
//! and writes them back. The desk keeps the part from its present owner on, which decides who may
//! book it.

use super::offices::vacate_rented;
use crate::apply::Applier;
use crate::model::{
    AccountEvent, AssignmentPeriod, DayStart, Desk, DeskChange, Limited, LostAssignment,
    MAX_ASSIGNED_DESKS, MAX_STEPS, Outcome, Period, PeriodChange, RecordKind, Refusal, SalesPeriod,
    Span, Status, Timeline, Vacated,
};
use crate::query;
use crate::rules::memberships::access::is_own_place;
use crate::rules::memberships::month;
use crate::rules::memberships::settlement::SettlementCause;
use crate::rules::statements::sales;
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::ids::index_of;
use crate::values::{
    Added, Change, DeskId, Instant, Interval, LocalDate, Month, Since, UserId, gate,
};
use std::collections::BTreeSet;

type Owners = Timeline<UserId>;

impl Applier<'_> {
    pub(super) fn desk(&self, id: DeskId) -> Result<Desk, Refusal> {
        keys::DESK.get(self.store, id).ok_or(Refusal::NotFound(RecordKind::Desk))
    }

    /// Changes a desk's assignment, its code, and whether it is in service. It writes even if it
    /// refuses, so it must run atomically.
    pub(super) fn change_desk(
        &mut self,
        id: DeskId,
        change: DeskChange,
    ) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        if let Some(active) = change.active {
            self.set_desk_active(id, active)?;
        }
        if let Some(code) = change.code.new_value() {
            self.set_desk_code(self.desk(id)?, code);
        }

        match change.assignment {
            Some(PeriodChange { id: owner, start: None, end: Change::Keep })
                if !owner.is_keep() =>
            {
                self.assign_desk(id, owner.value(), None)?;
            }
            Some(assignment) => self.assign_by_date(&self.desk(id)?, &assignment, change.today)?,
            None => {}
        }

        match change.rental.get() {
            Some(rental) => self.let_office(id, &rental, change.today)?,
            None if change.assignment.is_some() => self.yield_office(id)?,
            None => {}
        }
        Ok(Outcome::Desks(vec![id]))
    }

    pub(super) fn assign_by_date(
        &mut self,
        desk: &Desk,
        change: &PeriodChange<UserId>,
        today: LocalDate,
    ) -> Result<(), Refusal> {
        if sales::is_archived(self.store, desk) {
            return Err(Refusal::Archived(RecordKind::Desk));
        }
        self.check_days(change.days())?;

        let old = self.owners_of(desk);
        let mut new = old.clone();
        new.change(change, self.day_of_now(today), Vacated::StayEmpty).map_err(Refusal::Invalid)?;

        // Without a last day of its own, an assignment ends with its owner's membership.
        if let Change::Set(owner) = change.id
            && let Some(end) = self.end_of_membership(owner)
            && change.end.is_keep()
            && self.begins_before(change.start, today, end)
        {
            take_from(&mut new, owner, desk.id, end);
        }
        let Some(first) = old.first_difference(&new) else {
            return Ok(());
        };

        self.check_open(first)?;
        if new.upcoming(self.now()).len() > MAX_STEPS {
            return Err(self.full(Limited::DatedChanges, MAX_STEPS));
        }
        let ahead = new.spans().filter(|span| !span.is_over(self.now()));
        for owner in ahead.filter_map(|span| span.status.id()).chain(change.id.value()) {
            self.check_new_owner(owner, desk.id)?;
        }

        self.store_owners(desk.clone(), &old, &new);
        Ok(())
    }

    /// Whether an assignment from `start`, or else from now, begins before the day `end`.
    fn begins_before(&self, start: Option<DayStart>, today: LocalDate, end: DayStart) -> bool {
        // That day may have begun at the desk, and not yet where the member books.
        let is_still_member =
            self.is_enabled(gate::ENDS_LAST_DAY_ASSIGNMENTS) && self.now() < end.at;
        start.map_or(today < end.date || is_still_member, |start| start.date < end.date)
    }

    fn check_new_owner(&self, owner: UserId, desk: DeskId) -> Result<(), Refusal> {
        self.account(owner)?;

        let assigned = query::leaving::assignments_from(self.store, owner, self.after_today().date);
        let mut desks = BTreeSet::from_iter(assigned.iter().map(|(desk, _)| desk.id));
        desks.extend(keys::DESK_OF_OWNER.all_of(self.store, owner));
        desks.insert(desk);
        if desks.len() > MAX_ASSIGNED_DESKS {
            return Err(self.full(Limited::AssignedDesks, MAX_ASSIGNED_DESKS));
        }
        Ok(())
    }

    /// Every recorded assignment of a desk, with its owner, in order of first day.
    fn records_of(&self, desk: &Desk) -> Vec<(UserId, AssignmentPeriod)> {
        let mut users = BTreeSet::from_iter(keys::OWNER_OF_DESK.all_of(self.store, desk.id));
        users.extend(desk.owner());

        let mut all = Vec::new();
        for user in users {
            let own = keys::ASSIGNED_DESK.all_of(self.store, user).into_iter();
            all.extend(own.filter(|record| record.desk == desk.id).map(|record| (user, record)));
        }
        all.sort_by_key(|(_, record)| (record.period.first_day(), record.changed_at));
        all
    }

    pub(super) fn owners_of(&self, desk: &Desk) -> Owners {
        let now = self.now();
        let records = self.records_of(desk);

        // An assignment from before format 9 may have no record yet.
        let is_recorded = |owner| records.iter().any(|(user, _)| *user == owner);
        let mut owners = Timeline::new(desk.owner().filter(|owner| !is_recorded(*owner)).into());

        for (user, record) in records {
            let day = |date, at: Option<Instant>| match at {
                Some(at) => DayStart { date, at },
                None => DayStart::begun(date, now),
            };
            let during = record.during.get();
            let start = day(record.period.first_day(), during.map(Interval::starts));
            let end = record.period.until.and_then(|until| until.plus_days(1));
            let end = end.map(|date| day(date, during.map(Interval::ends)));
            if end.is_none_or(|end| start.date < end.date) {
                owners.fill(start, end, Status::Has(user));
            }
        }
        owners
    }

    /// Stores a desk's new owners: the sales, the desk itself, and the charges of their bookings.
    fn store_owners(&mut self, desk: Desk, old: &Owners, new: &Owners) {
        let Some(first) = old.first_difference(new) else {
            return;
        };

        // An assignment stays as it is recorded unless one of its dates has changed hands.
        let spans_of = |owners: &Owners, user| {
            let own = owners.spans().filter(|span| span.status == Status::Has(user));
            Vec::from_iter(own.map(|span| span.period()))
        };
        let all = old.spans().chain(new.spans()).filter_map(|span| span.status.id());
        let mut changed = BTreeSet::from_iter(all);
        changed.retain(|user| spans_of(old, *user) != spans_of(new, *user));

        for &user in &changed {
            self.record_assignments(user, &desk, new, first);
            self.follow_own_desk(user, desk.id, first);

            let former = spans_of(old, user);
            let dates = spans_of(new, user).into_iter().find(|period| !former.contains(period));
            self.note(AccountEvent::AssignmentDatesChanged {
                since: Since,
                user,
                desk: desk.id,
                from: first,
                dates: Added(self.is_enabled(gate::NAMES_DATES_IN_EVENTS).then_some(dates)),
            });
        }
        self.note_sale_in(Month::of(first));
        self.follow_owners(desk, new.clone());
    }

    /// Records a user's assignments of a desk anew, as far as they reach the day before `first`.
    fn record_assignments(&mut self, user: UserId, desk: &Desk, owners: &Owners, first: LocalDate) {
        let eve = first.previous().unwrap_or(first);
        let mut undated_start = None;
        for record in keys::ASSIGNED_DESK.all_of(self.store, user) {
            if record.desk == desk.id && !record.period.dates().ends_before(eve) {
                if record.period.from.is_none() {
                    undated_start = Some(record.period.first_day());
                }
                keys::ASSIGNED_DESK.delete(self.store, (user, (desk.id, record.recorded_on)));
            }
        }

        let is_own = |span: &Span<UserId>| span.status == Status::Has(user);
        for span in owners.spans().filter(is_own).filter(|span| !span.period().ends_before(eve)) {
            let start = span.start.unwrap_or_else(|| self.first_day_of(self.month()));
            let has_first_day = span.start.is_some() && Some(start.date) != undated_start;
            let period = SalesPeriod {
                first: Month::of(start.date),
                from: has_first_day.then_some(start.date),
                until: span.period().until,
            };

            let ends = span.end.map_or(Instant::MAX, |end| end.at);
            let mut record = AssignmentPeriod::new(desk, start.date, period, self.now());
            record.during = Added(Interval::new(start.at, ends).ok());
            self.save_assigned_desk(user, &record);
        }
    }

    /// Takes a desk's next step, when its timer fires.
    pub(in crate::apply) fn take_assignment_step(&mut self, id: DeskId) {
        if let Ok(desk) = self.desk(id)
            && let Some(owners) = desk.owners.as_deref().cloned()
        {
            self.follow_owners(desk, owners);
        }
    }

    /// Puts a timeline on a desk, with the owner that it has now.
    fn follow_owners(&mut self, mut desk: Desk, mut owners: Owners) {
        let now = self.now();
        if let Some(timer) = desk.owners.as_deref().and_then(|old| timer(desk.id, old, now)) {
            self.disarm(timer);
        }
        if let Some(timer) = timer(desk.id, &owners, now) {
            self.arm(timer);
        }

        let present = owners.present(now);
        if let Some(start) = present.start {
            owners.forget_before(start.date);
        }
        let is_assigned = owners.present_or_next(now).is_some();
        desk.owners = Added(is_assigned.then(|| Box::new(owners)));
        self.switch_owner(desk, present.status.id());
    }

    /// Takes the dates off a desk whose assignment is about to change without any. Returns `false`
    /// if a later change is entered, which they are still needed for.
    pub(super) fn drop_past_dates(&self, desk: &mut Desk) -> bool {
        let owners = desk.owners.as_deref();
        if owners.is_some_and(|owners| !owners.upcoming(self.now()).is_empty()) {
            return false;
        }
        desk.owners = Added(None);
        true
    }

    /// Call this before a desk's assignment ends by archiving or deletion. If a later change is
    /// entered, all assignments end today, since nothing would follow them. Returns the desk.
    pub(in crate::apply) fn end_dated_assignments(&mut self, desk: &Desk) -> Desk {
        if desk.owners.is_none() {
            return desk.clone();
        }

        let mut undated = desk.clone();
        if self.drop_past_dates(&mut undated) {
            keys::DESK.save(self.store, &undated);
            return undated;
        }

        let old = self.owners_of(desk);
        let mut new = old.clone();
        new.end_at_once(self.after_today(), Status::Without);
        self.store_owners(desk.clone(), &old, &new);
        self.follow_owners(self.desk(desk.id).expect("it is not deleted yet"), new);

        let planned = desk.owners.as_deref().expect("it was checked above");
        keys::ARCHIVED_OWNERS.put(self.store, desk.id, planned);
        self.desk(desk.id).expect("it has just been saved")
    }

    /// Gives a restored desk the assignments that it was to have from today on.
    pub(in crate::apply) fn resume_dated_assignments(&mut self, desk: &Desk) {
        let Some(planned) = keys::ARCHIVED_OWNERS.get(self.store, desk.id) else {
            return;
        };
        keys::ARCHIVED_OWNERS.delete(self.store, desk.id);

        let today = DayStart { date: self.today(), at: self.now() };
        let old = self.owners_of(desk);
        let mut new = old.clone();
        for span in planned.spans().filter(|span| !span.period().ends_before(today.date)) {
            let start = span.start.filter(|start| start.date > today.date).unwrap_or(today);
            let owner =
                span.status.id().filter(|owner| self.check_new_owner(*owner, desk.id).is_ok());
            if let Some(owner) = owner {
                new.fill(start, span.end, Status::Has(owner));
                if let Some(end) = self.end_of_membership(owner) {
                    take_from(&mut new, owner, desk.id, end);
                }
            }
        }
        self.store_owners(desk.clone(), &old, &new);
    }

    /// The first day after a user's membership, if it has an end.
    pub(super) fn end_of_membership(&self, user: UserId) -> Option<DayStart> {
        keys::USER.get(self.store, user)?.dates.as_deref()?.final_end()
    }

    /// Gives a member back the assignments that an earlier ending took, and ends all of them before
    /// the day `end`. Returns what the member has lost.
    pub(super) fn end_assignments(
        &mut self,
        user: UserId,
        end: DayStart,
        earlier: &[LostAssignment],
    ) -> Result<Vec<LostAssignment>, Refusal> {
        let assigned = query::leaving::assignments_from(self.store, user, end.date);
        let mut desks = BTreeSet::from_iter(assigned.iter().map(|(desk, _)| desk.id));
        desks.extend(keys::DESK_OF_OWNER.all_of(self.store, user));
        desks.extend(earlier.iter().map(|lost| lost.desk));

        let mut lost = Vec::new();
        for desk in Vec::from_iter(desks.into_iter().filter_map(|id| self.desk(id).ok())) {
            if sales::is_archived(self.store, &desk) {
                // It is not invoiced now, but would be once it is restored.
                if desk.owner() == Some(user) {
                    self.switch_owner(desk, None);
                }
                continue;
            }

            let old = self.owners_of(&desk);
            let mut new = old.clone();
            give_back(&mut new, user, desk.id, earlier);
            vacate_rented(&mut new, &desk);
            lost.extend(take_from(&mut new, user, desk.id, end));
            self.check_and_store_owners(desk, &old, &new)?;
        }

        if lost.len() > 2 * MAX_STEPS {
            return Err(self.full(Limited::EndedAssignments, 2 * MAX_STEPS));
        }
        Ok(lost)
    }

    /// Undoes [`Self::end_assignments`], for the dates on which nobody else has the desk.
    pub(super) fn restore_assignments(
        &mut self,
        user: UserId,
        lost: &[LostAssignment],
    ) -> Result<(), Refusal> {
        for id in BTreeSet::from_iter(lost.iter().map(|lost| lost.desk)) {
            if let Ok(desk) = self.desk(id)
                && !sales::is_archived(self.store, &desk)
            {
                let old = self.owners_of(&desk);
                let mut new = old.clone();
                give_back(&mut new, user, id, lost);
                vacate_rented(&mut new, &desk);
                self.check_and_store_owners(desk, &old, &new)?;
            }
        }
        Ok(())
    }

    /// Gives a desk the owners that it had before the log entry `index`, as far as they are still
    /// members.
    pub(super) fn restore_owners(
        &mut self,
        id: DeskId,
        mut owners: Owners,
        index: u64,
    ) -> Result<(), Refusal> {
        let desk = self.desk(id)?;
        if sales::is_archived(self.store, &desk) {
            return Err(Refusal::Archived(RecordKind::Desk));
        }

        let ahead = owners.spans().filter(|span| !span.is_over(self.now()));
        let ahead: Vec<_> =
            ahead.filter_map(|span| Some((span.status.id()?, span.period()))).collect();
        for (owner, period) in ahead {
            self.check_new_owner(owner, id)?;
            if let Some(end) = self.end_of_membership(owner)
                && period.until.is_none()
                && !self.was_given_after_leaving(owner, period, end, index)
            {
                take_from(&mut owners, owner, id, end);
            }
        }

        let present = self.owners_of(&desk);
        self.check_and_store_owners(desk, &present, &owners)
    }

    /// Whether an assignment was made for somebody who had already left at the log entry `index`.
    fn was_given_after_leaving(
        &self,
        owner: UserId,
        assignment: Period,
        end: DayStart,
        index: u64,
    ) -> bool {
        let last_change = keys::LAST_MEMBERSHIP_CHANGE.get(self.store, owner);
        let has_left_since = last_change.is_some_and(|it| it.endings.iter().any(|it| *it > index));
        let begins_after = assignment.from.is_some_and(|from| from >= end.date);
        begins_after && !has_left_since && self.is_enabled(gate::RESTORES_DESKS_OF_LEAVERS)
    }

    pub(super) fn check_and_store_owners(
        &mut self,
        desk: Desk,
        old: &Owners,
        new: &Owners,
    ) -> Result<(), Refusal> {
        if let Some(first) = old.first_difference(new) {
            self.check_open(first)?;
        }
        self.store_owners(desk, old, new);
        Ok(())
    }

    /// Ends an erased account's assignments of the desks that have dates. Today is still invoiced.
    pub(super) fn end_assignments_of_erased(&mut self, user: UserId) {
        if !self.is_enabled(gate::HAS_MEMBERSHIP_DATES) {
            return;
        }

        let now = self.now();
        let assigned = query::leaving::assignments_from(self.store, user, self.today());
        let mut desks = BTreeSet::from_iter(assigned.iter().map(|(desk, _)| desk.id));
        desks.extend(keys::DESK_OF_OWNER.all_of(self.store, user));

        for id in desks {
            let Some(desk) = self.desk(id).ok().filter(|desk| desk.owners.is_some()) else {
                continue;
            };
            let old = self.owners_of(&desk);
            let mut new = old.clone();
            take_from(&mut new, user, id, self.after_today());
            self.store_owners(desk.clone(), &old, &new);

            // On their last day no date changes hands, but the desk must not stay theirs.
            if new.present(now).status == Status::Has(user) {
                new.take_next_step(now);
                self.record_assignments(user, &desk, &new, self.today());
                self.follow_owners(self.desk(id).unwrap_or(desk), new);
            }
        }
    }

    /// Marks anew which of a member's bookings of a desk are at their own, from a date on.
    pub(super) fn follow_own_desk(&mut self, user: UserId, desk: DeskId, from: LocalDate) {
        if self.is_enabled(gate::INCLUDES_OWN_DESKS) {
            // A member's own desk opens the door, also to their guests.
            self.note_new_entry(user);
            self.follow_own_desks(user, |_, other| other == desk, from);
        }
    }

    /// As [`Self::follow_own_desk`], for each desk that `is_concerned`.
    pub(super) fn follow_own_desks(
        &mut self,
        user: UserId,
        is_concerned: impl Fn(&Self, DeskId) -> bool,
        from: LocalDate,
    ) {
        for month in month::booked_months(self.view(), user, Month::of(from)) {
            for counted in month::bookings(self.store, user, month, self.stamp.format) {
                let reaches_date = counted.days_in(month).any(|(date, _)| date >= from);
                let is_own_booking = reaches_date && !counted.is_guest;
                let Some(desk) =
                    counted.desk.filter(|desk| is_own_booking && is_concerned(self, *desk))
                else {
                    continue;
                };

                let booking = self.stored_booking(counted.id);
                let is_own =
                    is_own_place(self.view(), user, desk, booking.local, booking.charged());
                if booking.desk == desk && is_own != booking.is_at_own_desk.is_some() {
                    let cause = SettlementCause::Booked(index_of(booking.id.number()));
                    self.mark_before_format_13(&booking, cause);
                    self.commit_own_desk(&booking, is_own);
                }
            }
        }
    }
}

fn timer(desk: DeskId, owners: &Owners, now: Instant) -> Option<Timer> {
    let due = owners.upcoming(now).iter().map(|step| step.day.at).min()?;
    Some(Timer { due, kind: TimerKind::AssignmentStep, id: desk.number() })
}

/// Takes a desk from a user on `end` and all later days. Returns those periods.
fn take_from(
    owners: &mut Owners,
    user: UserId,
    desk: DeskId,
    end: DayStart,
) -> Vec<LostAssignment> {
    let own = owners.spans().filter(|span| span.status == Status::Has(user));
    let later = own.filter(|span| !span.period().ends_before(end.date));
    let lost = Vec::from_iter(later.map(|span| LostAssignment {
        desk,
        start: span.start.filter(|start| start.date > end.date).unwrap_or(end),
        end: span.end,
    }));

    for period in &lost {
        owners.fill(period.start, period.end, Status::Without);
    }
    lost
}

/// Undoes [`take_from`], up to the day on which another user has the desk.
fn give_back(owners: &mut Owners, user: UserId, desk: DeskId, lost: &[LostAssignment]) {
    for period in lost.iter().filter(|period| period.desk == desk) {
        if owners.on(period.start.date).id().is_some() {
            continue;
        }

        let later = owners.steps().iter().filter(|step| step.day.date > period.start.date);
        let taken = later.filter(|step| step.status.id().is_some()).map(|step| step.day);
        let end = taken.chain(period.end).min_by_key(|day| day.date);
        owners.fill(period.start, end, Status::Has(user));
    }
}
