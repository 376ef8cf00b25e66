//! Recording sales: passes, and the dates of plans, assigned desks and teams.

use crate::apply::Applier;
use crate::model::{
    Actor, AdmittedBy, AssignmentPeriod, Desk, Pass, Payer, PlanChanged, SalesPeriod, SoldPass,
    Timeline, UNDO_WITHIN_MS, User, UserStatus,
};
use crate::rules::statements::sales;
use crate::store::keys;
use crate::values::{Added, Instant, LocalDate, MembershipPlanId, Month, TeamId, UserId, gate};

impl Applier<'_> {
    /// Whether something from this date and time is so new that its reversal leaves no trace on a
    /// statement.
    fn can_take_back(&self, date: Option<LocalDate>, at: Instant) -> bool {
        date.is_some_and(|date| date >= self.today() || self.now().ms_since(at) <= UNDO_WITHIN_MS)
    }

    /// Records the sale of a pass, unless it is recorded. Without a plausible local date, the one
    /// in UTC counts.
    pub(in crate::apply) fn record_pass(&mut self, pass: &Pass, date: Option<LocalDate>) {
        if !self.is_enabled(gate::STORES_SALES)
            || keys::SOLD_PASS.get(self.store, (pass.user, pass.id)).is_some()
        {
            return;
        }

        let day = pass.created_at.day().number();
        let date = date
            .filter(|date| date.days_since_epoch().abs_diff(day) <= 1)
            .or(LocalDate::from_days(day))
            .expect("the cluster's time is within the calendar");

        // A pass with a first day is invoiced on it, whenever it was entered.
        let date = pass.covers_from.unwrap_or(date);
        if pass.covers_from.is_some() {
            self.note_sale_in(Month::of(date));
        }

        let sold = SoldPass { pass: pass.clone(), date };
        keys::SOLD_PASS.put(self.store, (pass.user, pass.id), &sold);
        keys::PASS_OF_MONTH.insert(self.store, ((Month::of(date), pass.user), pass.id));
        self.mark_changed(Payer::Member(pass.user), Month::of(date));
    }

    pub(in crate::apply) fn take_sale_back(&mut self, pass: &Pass) {
        if let Some(sold) = keys::SOLD_PASS.get(self.store, (pass.user, pass.id)) {
            keys::SOLD_PASS.delete(self.store, (pass.user, pass.id));
            keys::PASS_OF_MONTH.remove(self.store, ((Month::of(sold.date), pass.user), pass.id));
            self.mark_changed(Payer::Member(pass.user), Month::of(sold.date));
        }
    }

    /// Call this before a user gets another plan from a month on.
    pub(in crate::apply) fn record_plan_change(
        &mut self,
        user: &User,
        new: Option<MembershipPlanId>,
        from: Month,
    ) {
        let has_dates = user.dates.is_some();
        if !self.is_enabled(gate::STORES_SALES) || user.status == UserStatus::Erased || has_dates {
            return;
        }

        // A timer has no local date, and makes a change on the first.
        let is_timer = self.timing.is_none() && self.actor == Actor::System;
        let today = self.today();
        let date =
            if !is_timer && Month::of(today) == from { Some(today) } else { from.dates().next() };
        let Some(date) = date else {
            return;
        };

        let mut dates = keys::PLAN_DATES.get(self.store, (from, user.id)).unwrap_or_default();
        match dates.changes.last() {
            // A prompt return to the former plan leaves no trace.
            Some(last) if last.before == new && self.can_take_back(Some(last.date), last.at) => {
                dates.changes.pop();
            }
            // A date has at most one change.
            Some(last) if last.date >= date => {}
            _ => dates.changes.push(PlanChanged { date, at: self.now(), before: user.plan.get() }),
        }
        keys::PLAN_DATES.put_unless_default(self.store, (from, user.id), &dates);
    }

    /// Records the last date of the plan that a user has in that date's month.
    pub(in crate::apply) fn end_plan(&mut self, user: UserId, last: LocalDate) {
        if self.is_enabled(gate::STORES_SALES) {
            let key = (Month::of(last), user);
            let mut dates = keys::PLAN_DATES.get(self.store, key).unwrap_or_default();
            dates.until = dates.until.or(Some(last));
            keys::PLAN_DATES.put(self.store, key, &dates);
        }
    }

    /// Call this before a change without a date gives a member these plans. It records what the
    /// previous month's line needs to stay as it is: see
    /// [`sales::names_last_day`](crate::rules::statements::sales::names_last_day).
    pub(in crate::apply) fn keep_last_months_line(
        &mut self,
        user: UserId,
        old: &Timeline<MembershipPlanId>,
        new: &Timeline<MembershipPlanId>,
    ) {
        let month = self.month();
        let Some(first_day) = month.dates().next() else {
            return;
        };
        let Some(eve) = first_day.previous().filter(|eve| old.on(*eve).id().is_some()) else {
            return;
        };

        let names_eve = |plans| sales::names_last_day(self.store, user, plans, Month::of(eve));
        match (names_eve(old), names_eve(new)) {
            (true, false) => self.end_plan(user, eve),
            (false, true) => {
                let mut dates = keys::PLAN_DATES.get(self.store, (month, user)).unwrap_or_default();
                let before = old.on(eve).id();
                dates.changes.push(PlanChanged { date: first_day, at: self.now(), before });
                keys::PLAN_DATES.put(self.store, (month, user), &dates);
            }
            _ => {}
        }
    }

    pub(super) fn last_assignment(&self, user: UserId, desk: &Desk) -> Option<AssignmentPeriod> {
        keys::ASSIGNED_DESK
            .all_of(self.store, user)
            .into_iter()
            .rfind(|assigned| assigned.desk == desk.id)
    }

    /// Notes that a month may have lines, although it is before every account and team.
    pub(in crate::apply) fn note_sale_in(&mut self, month: Month) {
        let first = keys::FIRST_BACKDATED.get(self.store).unwrap_or_else(|| self.month());
        if month < first {
            keys::FIRST_BACKDATED.put(self.store, &month);
        }
    }

    pub(in crate::apply) fn save_assigned_desk(&mut self, user: UserId, record: &AssignmentPeriod) {
        if self.is_enabled(gate::HAS_MEMBERSHIP_DATES) {
            keys::OWNER_OF_DESK.insert(self.store, (record.desk, user));
        }
        keys::ASSIGNED_DESK.put(self.store, (user, (record.desk, record.recorded_on)), record);
        self.admit_account(user, AdmittedBy::Terms);
        self.note_changed_payer(Payer::Member(user));
    }

    /// Gives a recorded assignment a last day, or takes that away.
    fn set_end_of_assignment(
        &mut self,
        user: UserId,
        desk: &Desk,
        old: &AssignmentPeriod,
        until: Option<LocalDate>,
    ) {
        let period = SalesPeriod { until, ..old.period };
        let mut record = AssignmentPeriod::new(desk, old.recorded_on, period, self.now());
        if self.is_enabled(gate::KEEPS_STARTS_OF_ASSIGNMENTS) {
            record.began_at = Added(Some(old.start()));
        }
        self.save_assigned_desk(user, &record);
    }

    /// Records that a desk is assigned from today. An assignment that has only just ended goes on
    /// instead.
    pub(in crate::apply) fn begin_assignment(&mut self, user: UserId, desk: &Desk) {
        if !self.is_enabled(gate::STORES_SALES) || sales::is_archived(self.store, desk) {
            return;
        }

        match self.last_assignment(user, desk) {
            Some(last) if last.period.until.is_none() => {}
            Some(last) if self.can_take_back(last.period.until, last.end()) => {
                self.set_end_of_assignment(user, desk, &last, None);
            }
            _ => {
                let period = SalesPeriod::starting(self.today());
                let record = AssignmentPeriod::new(desk, self.today(), period, self.now());
                self.save_assigned_desk(user, &record);
            }
        }
    }

    /// Records that an assignment ends today. With `is_by_staff`, one that has only just begun was
    /// a mistake, and is deleted.
    pub(in crate::apply) fn end_assignment(
        &mut self,
        user: UserId,
        desk: &Desk,
        is_by_staff: bool,
    ) {
        let Some(open) =
            self.last_assignment(user, desk).filter(|last| last.period.until.is_none())
        else {
            return;
        };

        let is_new = open.period.from >= self.today().previous()
            && self.can_take_back(open.period.from, open.start());
        if is_new && is_by_staff {
            return keys::ASSIGNED_DESK.delete(self.store, (user, (desk.id, open.recorded_on)));
        }

        self.set_end_of_assignment(user, desk, &open, Some(self.today()));
    }

    /// Call this once a desk or its space is archived or restored.
    pub(in crate::apply) fn follow_archiving(&mut self, desk: &Desk) {
        if !self.is_enabled(gate::STORES_SALES) {
            return;
        }

        if sales::is_archived(self.store, desk) {
            let desk = self.end_dated_assignments(desk);
            if let Some(user) = desk.owner() {
                self.end_assignment(user, &desk, false);
            }
            self.end_rental(&desk);
        } else if let Some(user) = desk.owner()
            && desk.owners.is_none()
        {
            self.begin_assignment(user, desk);
        } else if self.is_enabled(gate::HAS_MEMBERSHIP_DATES) {
            self.resume_dated_assignments(desk);
        }
    }

    pub(in crate::apply) fn begin_team_period(&mut self, team: TeamId) {
        if self.is_enabled(gate::STORES_SALES) {
            let period = SalesPeriod::starting(self.today());
            keys::TEAM_PERIOD.put(self.store, team, &Some(period));
        }
    }

    /// Records that a team ends today. One that is deleted on its first day is on no statement,
    /// unless it has charges.
    pub(in crate::apply) fn end_team_period(&mut self, team: TeamId) {
        if !self.is_enabled(gate::STORES_SALES) {
            return;
        }
        let today = self.today();
        let first = self.month();
        let old = keys::TEAM_PERIOD.get(self.store, team).flatten();

        // A company that leaves with a month is usually deleted on the next morning. An earlier
        // last day would change the line of a month that is over.
        if today.day() == 1 && self.is_enabled(gate::ENDS_DELETED_TEAMS_EARLY) {
            keys::DELETED_ON_FIRST.put(self.store, team, &Month::of(today));
        }

        let period = SalesPeriod {
            until: Some(today),
            ..old.unwrap_or(SalesPeriod { first, from: None, until: None })
        };

        // A team from before format 9 has no first date, and `None` sorts before every date.
        let has_lasted = period.from < Some(today);
        keys::TEAM_PERIOD.put(self.store, team, &has_lasted.then_some(period));
    }
}
