//! The plan and the payer of each date, in a month that is [priced by booking](Pricing).

use std::collections::BTreeMap;

use super::terms::{default_plan_in, own_terms_by_month, plan_grant};
use crate::model::{DaysOfMonth, MembershipDates, PlanTerms, Pricing, Status, Terms, User};
use crate::rules::statements::team;
use crate::store::{Store, keys};
use crate::values::{Added, LocalDate, MembershipPlanId, Month, TeamId};

/// Whether a month's fees are owed by the day.
pub(crate) fn is_prorated(store: &dyn Store, month: Month) -> bool {
    keys::INVOICING.get(store).is_some_and(|history| history.of(month).prorate)
}

impl Terms {
    /// Adds the days of each plan, and the teams that pay. `plans` gives the plan of each date.
    pub(super) fn by_day(
        mut self,
        store: &dyn Store,
        month: Month,
        plans: impl FnOnce() -> Vec<Option<MembershipPlanId>>,
    ) -> Terms {
        let has_terms = self.plan.is_some() || self.teams().next().is_some();
        if !has_terms || Pricing::of_month(store, month).is_none() {
            return self;
        }

        let teams = self.teams().map(|(team, ..)| team);
        let paying: Vec<TeamId> = teams.filter(|team| pays_in(store, *team, month)).collect();
        self.paying_teams = Added((!paying.is_empty()).then_some(paying));

        // Where a change of plan costs the last plan's whole fee, it gives its allowances too.
        if self.plan.is_none() || !is_prorated(store, month) {
            return self;
        }
        let plans = plans();
        if plans.iter().all(|plan| *plan == self.plan) {
            return self;
        }

        let mut dates_by_plan = BTreeMap::<MembershipPlanId, Vec<LocalDate>>::new();
        for (date, plan) in month.dates().zip(plans) {
            if let Some(plan) = plan {
                dates_by_plan.entry(plan).or_default().push(date);
            }
        }

        let mut all = Vec::new();
        for (plan, dates) in dates_by_plan {
            let grant = plan_grant(store, plan, month);
            all.push(PlanTerms {
                plan,
                charges_guests: grant.as_ref().is_some_and(|grant| grant.charges_guests),
                allowances: grant.map_or_default(|grant| grant.allowances),
                days: dates.into_iter().collect::<DaysOfMonth>(),
            });
        }
        all.sort_by_key(|terms| terms.days.0);
        Terms { plans_by_day: Added(Some(all)), ..self }
    }
}

fn pays_in(store: &dyn Store, team: TeamId, month: Month) -> bool {
    team::invoiced(store, team).is_some_and(|team| team.paying_months().contains(month))
}

/// The plan of each date of a month, by a member's dates.
pub(super) fn dated_plans(
    store: &dyn Store,
    dates: &MembershipDates,
    month: Month,
) -> Vec<Option<MembershipPlanId>> {
    let default = default_plan_in(store, month);
    let plans = dates.effective_plans();
    let of_dates = month.dates().map(|date| match plans.on(date) {
        Status::Has(plan) => Some(plan),
        Status::Without | Status::Expired => default,
        Status::Left => None,
    });
    of_dates.collect()
}

/// As [`dated_plans`], by the changes that were made without a date.
pub(super) fn undated_plans(
    store: &dyn Store,
    user: &User,
    month: Month,
) -> Vec<Option<MembershipPlanId>> {
    let default = default_plan_in(store, month);
    let (last, _) = own_terms_by_month(store, user, month);

    // A plan that was taken away without a date does not count for its month.
    let changes = match keys::PLAN_DATES.get(store, (month, user.id)) {
        Some(dates) if last.is_some() => dates.changes,
        _ => Vec::new(),
    };
    let of_dates = month.dates().map(|date| {
        // Only an import has bookings from before the account, and its first plan covers them.
        let date = date.max(user.joined_on.unwrap_or(date));
        let next_change = changes.iter().find(|change| change.date > date);
        next_change.map_or(last, |change| change.before).or(default)
    });
    of_dates.collect()
}

/// Says which team is invoiced in a member's place on each date of one month.
pub(crate) struct PayersByDay(Vec<(TeamId, DaysOfMonth)>);

impl PayersByDay {
    pub(crate) fn of(store: &dyn Store, user: &User, month: Month) -> Self {
        // A team also pays during a pause, when the member has no terms.
        let dates = user.dates_in(month);
        let mut teams: Vec<TeamId> = match dates {
            Some(dates) => dates.teams.ids_in(month).collect(),
            None => own_terms_by_month(store, user, month).1.into_iter().collect(),
        };
        teams.retain(|team| pays_in(store, *team, month));

        let with_days = teams.into_iter().map(|team| {
            let days = month
                .dates()
                .filter(|date| dates.is_none_or(|dates| dates.team_on(store, *date) == Some(team)));
            (team, days.collect())
        });
        Self(with_days.collect())
    }

    pub(crate) fn on(&self, date: LocalDate) -> Option<TeamId> {
        self.0.iter().find(|(_, days)| days.contains(date)).map(|(team, _)| *team)
    }
}
