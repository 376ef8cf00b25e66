//! Queries of membership plans, teams, passes and assigned desks.

use crate::model::{Desk, FormerMember, MembershipPlan, Pass, Team, TeamInvitation, User};
use crate::rules::memberships::month;
use crate::rules::memberships::terms::{default_plan, plan_in_force};
use crate::store::{Store, keys};
use crate::values::{
    Email, MembershipPlanId, Month, Name, PassId, TeamId, TeamInvitationId, UserId,
};
use std::collections::BTreeSet;

pub fn membership_plan(store: &dyn Store, id: MembershipPlanId) -> Option<MembershipPlan> {
    keys::MEMBERSHIP_PLAN.get(store, id)
}

/// All plans, oldest first.
pub fn membership_plans(store: &dyn Store) -> Vec<MembershipPlan> {
    keys::MEMBERSHIP_PLAN.all(store)
}

/// The plan that was given to a user, and not the default plan.
pub fn plan_of_user(store: &dyn Store, user: UserId) -> Option<MembershipPlan> {
    membership_plan(store, keys::USER.get(store, user)?.plan.get()?)
}

/// The time that counts against a user's allowance in a local month.
pub fn booked_in_month_ms(store: &dyn Store, user: UserId, month: Month) -> u64 {
    month::booked_ms(store, user, month)
}

pub fn desks_of_owner(store: &dyn Store, user: UserId) -> Vec<Desk> {
    let desks = keys::DESK_OF_OWNER.all_of(store, user).into_iter();
    desks.filter_map(|id| keys::DESK.get(store, id)).collect()
}

/// The plan that a user books under in the current month or a later one: their own, their next or
/// the default plan.
pub fn plan_in_month(
    store: &dyn Store,
    user: UserId,
    month: Month,
    format: u32,
) -> Option<MembershipPlan> {
    let own = keys::USER.get(store, user)?.plan_in(month);
    plan_in_force(store, own.or_else(|| default_plan(store, month))?, month, format)
}

pub fn team(store: &dyn Store, id: TeamId) -> Option<Team> {
    keys::TEAM.get(store, id)
}

pub fn team_by_name(store: &dyn Store, name: &Name) -> Option<Team> {
    team(store, keys::TEAM_BY_NAME.get(store, name)?)
}

/// All teams, oldest first.
pub fn teams(store: &dyn Store) -> Vec<Team> {
    keys::TEAM.all(store)
}

/// The members of a team, oldest account first.
pub fn members_of_team(store: &dyn Store, team: TeamId) -> Vec<User> {
    let ids = keys::MEMBER_OF_TEAM.all_of(store, team).into_iter();
    ids.filter_map(|id| keys::USER.get(store, id)).collect()
}

pub fn team_invitation(store: &dyn Store, id: TeamInvitationId) -> Option<TeamInvitation> {
    keys::TEAM_INVITATION.get(store, id)
}

/// A team's invitations, oldest first.
pub fn invitations_of_team(store: &dyn Store, team: TeamId) -> Vec<TeamInvitation> {
    let ids = keys::INVITATION_OF_TEAM.all_of(store, team).into_iter();
    ids.filter_map(|id| team_invitation(store, id)).collect()
}

/// The invitations of all teams to an address, oldest first.
pub fn team_invitations_to(store: &dyn Store, email: &Email) -> Vec<TeamInvitation> {
    let ids = keys::TEAM_INVITATIONS_TO.get(store, email).unwrap_or_default();
    ids.into_iter().filter_map(|id| team_invitation(store, id)).collect()
}

pub fn pass(store: &dyn Store, user: UserId, id: PassId) -> Option<Pass> {
    keys::PASS.get(store, (user, id))
}

/// A user's passes, oldest first.
pub fn passes(store: &dyn Store, user: UserId) -> Vec<Pass> {
    keys::PASS.all_of(store, user)
}

/// Whether a member's month has charges.
pub fn has_charges(store: &dyn Store, user: UserId, month: Month) -> bool {
    keys::SETTLED_MONTH.get(store, (month, user)).is_some()
}

/// The users who have left a team. Some may have joined it again.
pub fn former_members(store: &dyn Store, team: TeamId) -> Vec<FormerMember> {
    keys::FORMER_MEMBER.all_of(store, team)
}

/// The users who join a team on a later date.
pub fn future_members(store: &dyn Store, team: TeamId) -> Vec<UserId> {
    keys::FUTURE_MEMBER.all_of(store, team)
}

/// A team's former, present and future members.
pub fn members_at_any_time(store: &dyn Store, team: TeamId) -> BTreeSet<UserId> {
    let former = former_members(store, team).into_iter().map(|former| former.user);
    former
        .chain(keys::MEMBER_OF_TEAM.all_of(store, team))
        .chain(future_members(store, team))
        .collect()
}
