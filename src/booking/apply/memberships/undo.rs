//! Undoing a log entry's change of terms, from the [former terms](super::former_terms).

use super::former_terms::{hash, is_bare_account};
use crate::apply::Applier;
use crate::model::{
    AccountEvent, DefaultOfMonth, FormerTerms, Grant, Invalid, MembershipDates, MembershipPlan,
    Outcome, Payer, Refusal, Subject, SubjectTerms, Team,
};
use crate::query;
use crate::store::keys;
use crate::store::keys::pending_work::AffectedUsers;
use crate::values::ids::index_of;
use crate::values::{Added, MembershipPlanId, Month, Since, UserId};

pub(super) const TOO_LATE: Refusal = Refusal::Invalid(Invalid::TooLateToUndo);

impl Applier<'_> {
    /// Restores all terms that the entry at `index` has changed. A repeat changes nothing. It
    /// writes even if it refuses, so it must run atomically.
    pub(super) fn undo_terms(&mut self, index: u64, last_index: u64) -> Result<Outcome, Refusal> {
        self.require_admin()?;
        let mut entry = keys::UNDOABLE_ENTRY.get(self.store, index).ok_or(TOO_LATE)?;
        if entry.undone_until.is_some() {
            return Ok(Outcome::Done);
        }

        self.proposed_month = Some(entry.month);
        if self.month() != entry.month {
            return Err(Refusal::MonthClosed(Since, entry.month));
        }

        let all = keys::FORMER_TERMS.all_of(self.store, index);
        if all.iter().any(|former| hash(self.read_terms(former.subject)) != former.after) {
            return Err(TOO_LATE);
        }
        if all.iter().any(|former| self.would_cut_off_more(former, &all, last_index)) {
            return Err(TOO_LATE);
        }

        self.undo_opening(index);

        // A new account without terms has no record that would show a change since.
        for user in self.accounts_made_by(index) {
            let subject = Subject::Member(user.id);
            let is_recorded = all.iter().any(|former| former.subject == subject);
            if !is_recorded && !self.read_terms(subject).as_ref().is_some_and(is_bare_account) {
                return Err(TOO_LATE);
            }
            self.delete_imported(user)?;
        }

        let subjects: Vec<Subject> = all.iter().map(|former| former.subject).collect();
        for former in all {
            self.restore_terms(index, former)?;
        }
        for subject in subjects {
            self.yield_to_later_holder(subject)?;
        }

        entry.undone_until = Some(last_index.min(self.stamp.index));
        keys::UNDOABLE_ENTRY.put(self.store, index, &entry);
        Ok(Outcome::Done)
    }

    /// A place that is restored stays with the member or the team that has got it since.
    fn yield_to_later_holder(&mut self, subject: Subject) -> Result<(), Refusal> {
        match subject {
            Subject::Desk(id) => self.yield_to_tenants(id),
            Subject::Office(_, id) => self.yield_office(id),
            _ => Ok(()),
        }
    }

    /// Whether a member's former terms have an end that a later sale or booking lies beyond.
    fn would_cut_off_more(
        &self,
        former: &FormerTerms,
        all: &[FormerTerms],
        last_index: u64,
    ) -> bool {
        let (Subject::Member(id), Some(SubjectTerms::Member { dates, .. })) =
            (former.subject, &former.before)
        else {
            return false;
        };
        let Some(end) = dates.final_end().filter(|end| self.end_of_membership(id) != Some(*end))
        else {
            return false;
        };

        let passes = query::leaving::passes_from(self.store, id, end.date);
        let bookings = query::leaving::bookings_from(self.view(), id, end.date);
        let desks = query::leaving::assignments_from(self.store, id, end.date);
        let is_restored = |desk| all.iter().any(|other| other.subject == Subject::Desk(desk));

        passes.iter().any(|pass| index_of(pass.id.number()) > last_index)
            || bookings.iter().any(|booking| index_of(booking.id.number()) > last_index)
            || desks.iter().any(|(desk, _)| !is_restored(desk.id))
    }

    /// Whether the entry at `index` is part of a change that the caller has made and undone.
    pub(in crate::apply) fn has_undone(&self, index: u64) -> bool {
        let nearest = keys::UNDOABLE_ENTRY.newest(self.store, Some(index + 1), 1).pop();
        nearest.is_some_and(|entry| entry.actor == self.actor && Some(index) <= entry.undone_until)
    }

    fn restore_terms(&mut self, index: u64, former: FormerTerms) -> Result<(), Refusal> {
        match (former.subject, former.before) {
            (Subject::Member(id), Some(SubjectTerms::Member { dates, is_manager })) => {
                self.restore_member(id, &dates, is_manager)?;
            }
            // The import has made this account, which is deleted by now.
            (Subject::Member(_), _) => {}
            (Subject::LastChange(id), Some(SubjectTerms::LastChange(last))) => {
                keys::LAST_MEMBERSHIP_CHANGE.put(self.store, id, &last);
            }
            (Subject::LastChange(id), _) => keys::LAST_MEMBERSHIP_CHANGE.delete(self.store, id),
            (Subject::Desk(id), Some(SubjectTerms::Desk(owners))) => {
                self.restore_owners(id, owners, index)?;
            }
            (Subject::Office(_, id), Some(SubjectTerms::Office(_, tenants))) => {
                self.store_tenants(id, &tenants)?;
            }
            (_, Some(SubjectTerms::Team { team, this_month })) => {
                self.restore_team(team, this_month)?;
            }
            (Subject::Team(id), _) => {
                self.delete_team(id)?;
                keys::TEAM_PERIOD.put(self.store, id, &None);
                self.forget_opening(Payer::Team(id));
            }
            (_, Some(SubjectTerms::Plan { plan, this_month })) => {
                self.restore_plan(plan, this_month)?;
            }
            (_, Some(SubjectTerms::DefaultPlan { plan, this_month })) => {
                self.restore_default_plan(plan, this_month)?;
            }
            (Subject::Price(from, code), Some(SubjectTerms::Price(price, _))) => {
                self.undo_price(index, (from, code), price.as_ref());
            }
            (Subject::Rates(_), _) => self.undo_rates(index),
            (_, Some(SubjectTerms::Invoicing(history))) => self.store_invoicing(&history)?,
            _ => return Err(TOO_LATE),
        }
        Ok(())
    }

    fn restore_member(
        &mut self,
        id: UserId,
        dates: &MembershipDates,
        was_manager: bool,
    ) -> Result<(), Refusal> {
        let mut user = self.account(id)?;
        let present = self.dates_of(&user);
        self.check_new_dates(&present, dates)?;
        let Some(from) = present.first_difference(dates) else {
            return Ok(());
        };

        let end = dates.final_end();
        let former_team = dates.teams.present(dates.as_of).status.id();
        let is_returning = user.team() != former_team;
        self.save_undated_charges(&user, Month::of(from));
        self.store_dates(&mut user, dates.clone(), Month::of(from));
        if is_returning && user.team() == former_team {
            self.set_team(&mut user, former_team, Some(was_manager));
        }
        self.save_user(&mut user);
        self.note_new_dates(id, &present, dates, from);

        if end != present.final_end() {
            self.restore_lost_passes(id, present.final_end());
            if let Some(end) = end {
                self.take_later_passes(id, end.date)?;
            }
        }
        Ok(())
    }

    fn restore_team(&mut self, former: Team, this_month: Option<Grant>) -> Result<(), Refusal> {
        let present = self.team(former.id)?;
        let mut team = Team { members: present.members, version: present.version, ..former };
        let first_new_date = self.write_team(&present, &mut team)?;
        self.keep_undone_percents(team.id.number(), present.codes.as_ref(), team.codes.as_ref());

        let month = self.month();
        match this_month {
            Some(grant) => keys::FORMER_TEAM.put(self.store, (team.id, month), &grant),
            None => keys::FORMER_TEAM.delete(self.store, (team.id, month)),
        }

        let first = first_new_date.map_or(month, |date| Month::of(date).min(month));
        self.resettle(AffectedUsers::Team(team.id), first, None);
        self.follow_payments(&present, &team);
        self.retry_waits_later(None);
        Ok(())
    }

    fn restore_plan(
        &mut self,
        former: MembershipPlan,
        this_month: Option<Grant>,
    ) -> Result<(), Refusal> {
        let present = self.membership_plan(former.id)?;
        let others = keys::MEMBERSHIP_PLAN.all(self.store);
        if others.iter().any(|other| other.id != former.id && other.name == former.name) {
            return Err(Refusal::PlanNameTaken);
        }

        let plan = MembershipPlan {
            members: present.members,
            future_members: present.future_members,
            version: present.version + 1,
            ..former
        };
        keys::MEMBERSHIP_PLAN.save(self.store, &plan);
        self.note(AccountEvent::PlanSaved { plan: plan.id });
        self.keep_undone_percents(plan.id.number(), present.codes.as_ref(), plan.codes.as_ref());

        let month = self.month();
        match this_month {
            Some(grant) => keys::FORMER_PLAN.put(self.store, (plan.id, month), &grant),
            None => keys::FORMER_PLAN.delete(self.store, (plan.id, month)),
        }
        self.resettle(AffectedUsers::Plan(Some(plan.id)), month, None);
        self.retry_waits_later(None);
        Ok(())
    }

    fn restore_default_plan(
        &mut self,
        plan: Option<MembershipPlanId>,
        this_month: Option<DefaultOfMonth>,
    ) -> Result<(), Refusal> {
        let this_month = this_month.filter(|(month, _)| *month == self.month());
        for id in plan.into_iter().chain(this_month.and_then(|(_, plan)| plan)) {
            self.membership_plan(id)?;
        }

        let mut settings = query::settings_in_force(self.store, self.stamp.format);
        let replaced = settings.default_plan.get();
        settings.default_plan = Added(plan);
        settings.former_default_plan = Added(this_month);
        settings.version += 1;
        keys::SETTINGS.put(self.store, &settings);
        self.note(AccountEvent::SettingsChanged { version: settings.version });

        self.default_plan_changed(replaced, this_month);
        Ok(())
    }
}
