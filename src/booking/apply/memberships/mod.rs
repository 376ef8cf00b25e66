//! Commands about memberships: plans, teams, passes and assigned desks.

mod assignment_dates;
mod assignments;
mod charging;
mod cut_off;
mod date_events;
mod dates;
mod ending;
mod former_terms;
mod imported_accounts;
mod imported_dates;
mod invited_plan;
mod marks_by_hand;
mod next_terms;
mod notice;
mod offices;
mod passes;
mod pauses;
mod plans;
mod refunds;
mod saved;
mod shut_out;
mod team_managers;
mod teams;
mod terms;
mod undated;
mod undo;

use super::Applier;
use crate::model::{MembershipChange, MembershipCommand, Outcome, Refusal, User};
use crate::store::keys;
use crate::values::{AddedChange, Change, LocalDate, gate};

impl Applier<'_> {
    pub(super) fn decide_membership(
        &mut self,
        command: MembershipCommand,
    ) -> Result<Outcome, Refusal> {
        match command {
            MembershipCommand::SavePlan { plan, change, expected_version } => {
                self.save_plan(plan, change, expected_version)
            }
            MembershipCommand::DeletePlan { plan } => self.delete_plan(plan),
            MembershipCommand::AssignDesk { desk, owner, active } => {
                self.assign_place(desk, owner, active)
            }
            MembershipCommand::ReleaseDesk { desk, interval } => self.release_desk(desk, interval),
            MembershipCommand::TakeBackDesk { desk, interval } => {
                self.take_back_desk(desk, interval)
            }
            MembershipCommand::SaveTeam { team, change, expected_version, .. } => {
                self.save_team(team, change, expected_version).map(Outcome::Team)
            }
            MembershipCommand::DeleteTeam { team, .. } => self.delete_team(team),
            MembershipCommand::InviteToTeam { email, .. } => self.invite_to_team(email),
            MembershipCommand::AcceptTeamInvitation { invitation, .. } => {
                self.accept_team_invitation(invitation)
            }
            MembershipCommand::DeleteTeamInvitation { invitation, .. } => {
                self.delete_team_invitation(invitation)
            }
            MembershipCommand::RemoveFromTeam { user, .. } => self.remove_from_team(user),
            MembershipCommand::GivePass { user, allowance, expires_on, details, .. } => {
                self.give_pass(user, allowance, expires_on, details.into_inner())
            }
            MembershipCommand::RemovePass { user, pass, is_mistake, .. } => {
                self.remove_pass(user, pass, is_mistake.is_some())
            }
            MembershipCommand::ChangeDesk { desk, change, .. } => {
                self.atomically(|applier| applier.change_desk(desk, change))
            }
            MembershipCommand::EndMembership {
                user,
                end,
                cancel_bookings,
                expected_version,
                ..
            } => self.atomically(|applier| {
                applier.end_membership(user, end, cancel_bookings, expected_version)
            }),
            MembershipCommand::UndoMembershipChange { user, expected_version, .. } => {
                self.atomically(|applier| applier.undo_membership_change(user, expected_version))
            }
            MembershipCommand::Pause {
                user,
                start,
                end,
                cancel_bookings,
                expected_version,
                ..
            } => self.atomically(|applier| {
                applier.pause_membership(user, (start, end), cancel_bookings, expected_version)
            }),
            MembershipCommand::Resume { user, day, expected_version, .. } => {
                self.resume_membership(user, day, expected_version)
            }
            MembershipCommand::WithdrawEnd { user, expected_version, .. } => {
                self.atomically(|applier| applier.withdraw_end(user, expected_version))
            }
            MembershipCommand::UndoTerms { index, last_index, .. } => {
                self.atomically(|applier| applier.undo_terms(index, last_index))
            }
        }
    }

    /// Takes the plan, the team, the passes and the desks from an account whose status has become
    /// erased. The caller saves the account.
    pub(super) fn erase_membership(&mut self, user: &mut User) {
        let last_day = self.last_day_to_invoice(user);
        let assigned = keys::ASSIGNED_DESK.all_of(self.store, user.id);
        if user.dates.is_some() {
            self.end_dates_of_erased(user, last_day);
        } else {
            self.end_terms_of_erased(user, last_day.unwrap_or_else(|| self.today()));
        }

        // A pass from before format 9 may have no record of its sale yet, which must outlive it.
        for pass in keys::PASS.all_of(self.store, user.id) {
            self.record_pass(&pass, None);
            keys::PASS.delete(self.store, (user.id, pass.id));
        }
        if keys::PASSES_IN_USE.get(self.store, user.id).is_some() {
            keys::PASSES_IN_USE.delete(self.store, user.id);
        }

        self.end_assignments_of_erased(user.id);

        // The index is empty in format 6.
        for desk in keys::DESK_OF_OWNER.all_of(self.store, user.id) {
            let desk =
                keys::DESK.get(self.store, desk).expect("the index of assigned desks names them");
            self.end_assignment(user.id, &desk, false);
            self.set_owner(desk, None);
        }
        if let Some(last_day) = last_day {
            self.keep_fees_of_desks(user.id, assigned, last_day);
        }
    }

    fn end_terms_of_erased(&mut self, user: &mut User, last_day: LocalDate) {
        // This month is still to be invoiced by its terms.
        if self.is_enabled(gate::HAS_ALLOWANCES) {
            let month = self.month();
            let last = (user.plan.get(), user.team());
            keys::FORMER_MEMBERSHIP.keep_before(self.store, user.id, month.next(), &last);
        }

        self.end_plan(user.id, last_day);
        self.set_plan(user, None);
        let nothing = MembershipChange {
            team: Change::Clear,
            next_plan: Change::Clear,
            next_team: AddedChange(Change::Clear),
            ..MembershipChange::default()
        };
        self.change_membership(user, &nothing);
    }
}
