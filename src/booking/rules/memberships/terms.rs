//! Finds a member's [terms](crate::model::memberships::terms) in a month.
//!
//! They follow from the history of the member's plan and team.

use std::collections::BTreeSet;

use super::{by_day, team};
use crate::model::{
    Access, DaysOfMonth, Grant, MembershipDates, MembershipPlan, TeamTerms, Terms, User,
};
use crate::store::keys::{FORMER_MEMBERSHIP, FORMER_PLAN, FORMER_TEAM, MEMBERSHIP_PLAN, TEAM};
use crate::store::{Store, keys};
use crate::values::{Added, LocalDate, MembershipPlanId, Month, TeamId, UserId, gate};

/// The teams that pay in a month, in order of their last days.
fn teams_by_day(store: &dyn Store, dates: &MembershipDates, month: Month) -> Vec<TeamTerms> {
    let mut all: Vec<TeamTerms> = Vec::new();
    for team in BTreeSet::from_iter(dates.teams.ids_in(month)) {
        let period = team::team_period(store, team);
        let pays =
            |date: &LocalDate| dates.teams.on(*date).id() == Some(team) && period.contains(*date);
        let days = DaysOfMonth::from_iter(month.dates().filter(pays));
        if days.0 != 0 {
            let allowances = team_grant(store, team, month).map(|grant| grant.allowances);
            all.push(TeamTerms { team, allowances: allowances.unwrap_or_default(), days });
        }
    }
    all.sort_by_key(|terms| terms.days.0);
    all
}

/// A user's own plan and team in a month that no dates decide.
pub(crate) fn own_terms_by_month(
    store: &dyn Store,
    user: &User,
    month: Month,
) -> (Option<MembershipPlanId>, Option<TeamId>) {
    let last_undated = user.dates.as_deref().and_then(|dates| dates.since.previous());
    let month = month.max(user.first_month().min(last_undated.unwrap_or(Month::LAST)));
    FORMER_MEMBERSHIP
        .first_from(store, user.id, month)
        .unwrap_or_else(|| (user.plan_in(month), user.team_in(month)))
}

impl Terms {
    /// The terms by the history of the user, the plan and the team. Months before the account was
    /// made, which only an import can fill, have the terms of its first month.
    pub fn of(store: &dyn Store, user: &User, month: Month) -> Terms {
        if let Some(dates) = user.dates_in(month) {
            return Terms::by_dates(store, dates, month);
        }

        let (plan, team) = own_terms_by_month(store, user, month);
        let of_account = month.max(user.first_month());
        let plan = plan.or_else(|| default_plan_in(store, of_account));
        let terms = Terms::with(store, plan, team, of_account);
        terms.by_day(store, month, || by_day::undated_plans(store, user, of_account))
    }

    pub(crate) fn by_dates(store: &dyn Store, dates: &MembershipDates, month: Month) -> Terms {
        if dates.is_away_in(month) {
            return Terms::default();
        }

        let own = dates.effective_plans().ids_in(month).last();
        let plan = own.or_else(|| default_plan_in(store, month));
        let teams = teams_by_day(store, dates, month);
        let terms = Terms::with(store, plan, teams.last().map(|last| last.team), month);

        let is_partial = |team: &TeamTerms| !month.dates().all(|date| team.days.contains(date));
        let teams_by_day = Added(teams.iter().any(is_partial).then_some(teams));
        let terms = Terms { teams_by_day, ..terms };
        terms.by_day(store, month, || by_day::dated_plans(store, dates, month))
    }

    fn with(
        store: &dyn Store,
        plan: Option<MembershipPlanId>,
        team: Option<TeamId>,
        month: Month,
    ) -> Terms {
        let of_plan = plan.and_then(|id| plan_grant(store, id, month));
        let of_team = team.and_then(|id| team_grant(store, id, month));
        Terms {
            plan,
            charges_guests: of_plan.as_ref().is_some_and(|grant| grant.charges_guests),
            plan_allowances: of_plan.map_or_default(|grant| grant.allowances),
            team,
            team_allowances: of_team.map_or_default(|grant| grant.allowances),
            ..Terms::default()
        }
    }
}

/// The plan of the users who have none, in the current month or a later one.
pub fn default_plan(store: &dyn Store, month: Month) -> Option<MembershipPlanId> {
    keys::settings::read(store, |settings| settings.default_plan_in(month))
}

/// As [`default_plan`], for any month, past ones included.
pub(crate) fn default_plan_in(store: &dyn Store, month: Month) -> Option<MembershipPlanId> {
    let former = FORMER_MEMBERSHIP.first_from(store, UserId::NOBODY, month);
    former.map_or_else(|| default_plan(store, month), |(plan, _)| plan)
}

/// A plan as it was in a month, even if it has been deleted since.
pub fn plan_grant(store: &dyn Store, id: MembershipPlanId, month: Month) -> Option<Grant> {
    let former = FORMER_PLAN.first_from(store, id, month);
    former.or_else(|| MEMBERSHIP_PLAN.get(store, id).map(Grant::from))
}

/// The plan that decides what can be booked in the current month or a later one. New terms may wait
/// for the next month.
pub(crate) fn plan_in_force(
    store: &dyn Store,
    id: MembershipPlanId,
    month: Month,
    format: u32,
) -> Option<MembershipPlan> {
    if gate::KEEPS_TERMS_BY_MONTH.is_enabled(format) {
        plan_as_of(store, id, month)
    } else {
        MEMBERSHIP_PLAN.get(store, id)
    }
}

/// As [`plan_grant`], with all of the plan's terms.
pub fn plan_as_of(store: &dyn Store, id: MembershipPlanId, month: Month) -> Option<MembershipPlan> {
    let present = MEMBERSHIP_PLAN.get(store, id);
    let Some(former) = FORMER_PLAN.first_from(store, id, month) else {
        return present;
    };

    // A grant from before format 9 has no access of its own.
    let access =
        former.access.into_inner().or(present.as_ref().map(Access::of)).unwrap_or_default();
    Some(MembershipPlan {
        id,
        name: former.name,
        spaces: access.spaces,
        zones: access.zones,
        kinds: access.kinds,
        hours_per_month: access.hours_per_month,
        allowances: Added(Some(former.allowances).filter(|allowances| !allowances.is_empty())),
        charges_guests: Added(former.charges_guests.then_some(())),
        future_members: Added(None),
        members: 0,
        version: 0,
        codes: present.map_or(Added(None), |plan| plan.codes),
    })
}

/// A team as it was in a month, even if it has been deleted since.
pub fn team_grant(store: &dyn Store, id: TeamId, month: Month) -> Option<Grant> {
    let former = FORMER_TEAM.first_from(store, id, month);
    former.or_else(|| TEAM.get(store, id).map(Grant::from))
}
