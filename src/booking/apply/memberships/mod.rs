//! Commands about memberships: plans and assigned desks.

mod assignments;
mod plans;

use super::Entry;
use crate::{
    accounts::account::User,
    keys,
    memberships::MembershipCommand,
    reply::{Outcome, Refusal},
};

impl Entry<'_> {
    pub(super) fn decide_membership(
        &mut self,
        command: MembershipCommand,
    ) -> Result<Outcome, Refusal> {
        match command {
            MembershipCommand::SavePlan {
                plan,
                change,
                expected_version,
            } => self.save_plan(plan, change, expected_version),
            MembershipCommand::DeletePlan { plan } => self.delete_plan(plan),
            MembershipCommand::AssignDesk {
                desk,
                owner,
                active,
            } => self.assign_desk(desk, owner, active),
            MembershipCommand::ReleaseDesk { desk, interval } => self.release_desk(desk, interval),
            MembershipCommand::TakeBackDesk { desk, interval } => {
                self.take_back_desk(desk, interval)
            }
        }
    }

    /// Takes the plan and the desks from an account that is being erased. The caller saves the account.
    pub(super) fn end_membership(&mut self, user: &mut User) {
        self.set_plan(user, None);
        // The index is empty in format 6.
        for desk in keys::DESK_OF_OWNER.all_of(self.store, user.id) {
            let desk = keys::DESK.get(self.store, desk);
            self.set_owner(desk.expect("the index of assigned desks names them"), None);
        }
    }
}
