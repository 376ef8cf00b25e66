//! A member's terms in one month: the plan and team of that month, with the allowances that they had then.
//!
//! A change of plan, team or allowances holds from the start of the current month. The former value is stored under the month before,
//! so the value for any month is the first one stored under that month or a later one, and else the present one.

use super::{allowance::Allowance, plan::MembershipPlan, team::Team};
use crate::{
    accounts::account::User,
    ids::{MembershipPlanId, TeamId, UserId},
    instant::Instant,
    keys,
    spaces::desk_kind::DeskKind,
    statistics::Month,
    store::Store,
    text::Name,
};
use serde::{Deserialize, Serialize};

/// A change of plan that takes effect on the first of a month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextPlan {
    /// `None` ends the present plan.
    pub plan: Option<MembershipPlanId>,
    pub from: Month,
    /// When that month begins where the member books.
    pub starts_at: Instant,
}

/// An administrator's change of a user's team and next plan. A `None` leaves its field unchanged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MembershipChange {
    /// A user who changes teams does not manage the new one, unless `manages_team` says so.
    pub team: Option<Option<TeamId>>,
    pub manages_team: Option<bool>,
    pub next_plan: Option<Option<NextPlan>>,
}

/// The part of a plan or a team that a month's figures depend on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grant {
    pub name: Name,
    pub allowances: Vec<Allowance>,
    pub charges_guests: bool,
}

impl From<MembershipPlan> for Grant {
    fn from(plan: MembershipPlan) -> Grant {
        Grant {
            charges_guests: plan.charges_guests.0.is_some(),
            allowances: plan.allowances.0.unwrap_or_default(),
            name: plan.name,
        }
    }
}

impl From<Team> for Grant {
    fn from(team: Team) -> Grant {
        Grant {
            name: team.name,
            allowances: team.allowances,
            charges_guests: false,
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Terms {
    pub plan: Option<MembershipPlanId>,
    pub plan_allowances: Vec<Allowance>,
    /// Whether the bookings of the member's guests are charged like the member's own.
    pub charges_guests: bool,
    pub team: Option<TeamId>,
    pub team_allowances: Vec<Allowance>,
}

impl Terms {
    /// The terms by the history of the user, the plan and the team. Months before the account was made, which only an import can
    /// fill, have the terms of its first month.
    #[must_use]
    pub fn of(store: &dyn Store, user: &User, month: Month) -> Terms {
        let month = month.max(Month::in_utc_at(user.created_at));
        let (plan, team) = keys::FORMER_MEMBERSHIP
            .first_from(store, user.id, month)
            .unwrap_or_else(|| (user.plan_in(month), user.team()));
        let plan = plan.or_else(|| default_plan_in(store, month));
        let of_plan = plan.and_then(|id| plan_grant(store, id, month));
        let of_team = team.and_then(|id| team_grant(store, id, month));
        Terms {
            plan,
            charges_guests: of_plan.as_ref().is_some_and(|it| it.charges_guests),
            plan_allowances: of_plan.map(|it| it.allowances).unwrap_or_default(),
            team,
            team_allowances: of_team.map(|it| it.allowances).unwrap_or_default(),
        }
    }

    /// Whether the plan or the team has an allowance for this kind. Otherwise it is unlimited, and spends no pass.
    #[must_use]
    pub fn limits(&self, kind: DeskKind) -> bool {
        let mut all = self.plan_allowances.iter().chain(&self.team_allowances);
        all.any(|it| it.kinds.includes(kind))
    }

    #[must_use]
    pub fn has_allowances(&self) -> bool {
        !self.plan_allowances.is_empty() || !self.team_allowances.is_empty()
    }
}

impl User {
    /// The user's own plan in the current month or a later one.
    #[must_use]
    pub fn plan_in(&self, month: Month) -> Option<MembershipPlanId> {
        match self.next_plan.0 {
            Some(next) if next.from <= month => next.plan,
            _ => self.plan.0,
        }
    }
}

/// The plan of the users who have none.
#[must_use]
pub fn default_plan(store: &dyn Store) -> Option<MembershipPlanId> {
    keys::settings::read(store, |it| it.default_plan.0)
}

pub(crate) fn default_plan_in(store: &dyn Store, month: Month) -> Option<MembershipPlanId> {
    let former = keys::FORMER_MEMBERSHIP.first_from(store, UserId::NOBODY, month);
    former.map_or_else(|| default_plan(store), |(plan, _)| plan)
}

/// A plan as it was in a month, even if it has been deleted since.
#[must_use]
pub fn plan_grant(store: &dyn Store, id: MembershipPlanId, month: Month) -> Option<Grant> {
    let former = keys::FORMER_PLAN.first_from(store, id, month);
    former.or_else(|| keys::MEMBERSHIP_PLAN.get(store, id).map(Grant::from))
}

/// A team as it was in a month, even if it has been deleted since.
#[must_use]
pub fn team_grant(store: &dyn Store, id: TeamId, month: Month) -> Option<Grant> {
    let former = keys::FORMER_TEAM.first_from(store, id, month);
    former.or_else(|| keys::TEAM.get(store, id).map(Grant::from))
}
