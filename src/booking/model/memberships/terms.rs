//! A member's terms in one month: the plan and team, with the allowances that they had then.
//!
//! A change of plan, team or allowances holds from the start of the current month. The former value
//! is stored under the month before, so the value for any month is the first one stored under that
//! month or a later one, and else the present one. New terms that begin with the next month leave
//! the former ones under the current month.
//!
//! A member with [dates](super::dates) has each team on its own days. Where fees are prorated in a
//! month that is [priced by booking](crate::model::Pricing), each plan is on its own days too.
//! Otherwise the last plan that touches the month holds for all of it.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::allowance::Allowance;
use super::charges::AllowanceSource;
use super::dates::DatedChange;
use super::plan::MembershipPlan;
use super::team::Team;
use crate::model::{DeskKind, User};
use crate::values::{
    Added, AddedChange, Change, Instant, LocalDate, MembershipPlanId, Month, Name, Since, SpaceId,
    TeamId, ZoneId, gate,
};

/// A change of plan that takes effect on the first of a month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextPlan {
    /// `None` ends the present plan.
    pub plan: Option<MembershipPlanId>,
    pub from: Month,
    /// When that month begins where the member books.
    pub starts_at: Instant,
}

/// A change of team that takes effect on the first of a month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NextTeam {
    /// `None` leaves the present team.
    pub team: Option<TeamId>,
    pub is_manager: bool,
    pub from: Month,
    pub starts_at: Instant,
}

/// The calendar as the proposer of a command saw it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProposerCalendar {
    /// The latest date that has begun in any space.
    pub today: LocalDate,
    /// Set if the command's new terms are to begin with the next month: when that begins.
    pub postponed_until: Option<Instant>,
}

impl ProposerCalendar {
    /// The one with the longest encoding.
    pub(crate) fn longest() -> ProposerCalendar {
        ProposerCalendar {
            today: LocalDate::new(9_999, 12, 31).expect("it is a date"),
            postponed_until: Some(Instant::MAX),
        }
    }
}

/// An administrator's change of a user's team and next plan. A `None` or `Keep` leaves its field
/// unchanged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MembershipChange {
    /// A user who changes teams does not manage the new one, unless `manages_team` says so.
    pub team: Change<TeamId>,
    pub manages_team: Option<bool>,
    pub next_plan: Change<NextPlan>,
    pub next_team: AddedChange<9, NextTeam>,
    pub dated: Added<10, DatedChange>,
}

/// The part of a plan or a team that a month's figures depend on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Grant {
    pub name: Name,
    pub allowances: Vec<Allowance>,
    pub charges_guests: bool,
    pub access: Added<9, Access>,
}

/// The rest of a plan's terms, which no charge depends on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Access {
    pub(crate) spaces: BTreeSet<SpaceId>,
    pub(crate) zones: BTreeSet<ZoneId>,
    pub(crate) kinds: BTreeSet<DeskKind>,
    pub(crate) hours_per_month: Option<u16>,
}

impl Grant {
    /// All terms of a plan, as far as a format stores them.
    pub fn of_plan(plan: &MembershipPlan, format: u32) -> Grant {
        Grant {
            access: Added(gate::KEEPS_TERMS_BY_MONTH.is_enabled(format).then(|| Access::of(plan))),
            ..plan.clone().into()
        }
    }

    /// Whether both would charge the same bookings in the same way.
    pub fn charges_like(&self, other: &Grant) -> bool {
        (&self.allowances, self.charges_guests) == (&other.allowances, other.charges_guests)
    }

    /// Takes over a change from `old` to `new` that leaves allowances and kinds alone, so that it
    /// does not bring the next month's forward. Returns whether it is such a change.
    pub(crate) fn take_other_changes(&mut self, old: &Grant, new: &Grant) -> bool {
        let before = old.access.cloned().unwrap_or_default();
        let after = new.access.cloned().unwrap_or_default();
        if !old.charges_like(new) || before.kinds != after.kinds {
            return false;
        }

        if let Some(own) = self.access.as_mut() {
            if (&before.spaces, &before.zones) != (&after.spaces, &after.zones) {
                own.spaces = after.spaces;
                own.zones = after.zones;
            }
            if before.hours_per_month != after.hours_per_month {
                own.hours_per_month = after.hours_per_month;
            }
        }
        true
    }
}

impl Access {
    pub(crate) fn of(plan: &MembershipPlan) -> Access {
        Access {
            spaces: plan.spaces.clone(),
            zones: plan.zones.clone(),
            kinds: plan.kinds.clone(),
            hours_per_month: plan.hours_per_month,
        }
    }
}

impl From<MembershipPlan> for Grant {
    fn from(plan: MembershipPlan) -> Grant {
        Grant {
            charges_guests: plan.charges_guests.is_some(),
            allowances: plan.allowances.into_inner().unwrap_or_default(),
            name: plan.name,
            access: Added(None),
        }
    }
}

impl From<Team> for Grant {
    fn from(team: Team) -> Grant {
        Grant {
            name: team.name,
            allowances: team.allowances,
            charges_guests: false,
            access: Added(None),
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
    /// Set unless one team, or none, pays for the whole month. [`Self::team`] is then the last of
    /// these.
    pub teams_by_day: Added<10, Vec<TeamTerms>>,
    /// Set unless [`Self::plan`], or none, holds for the whole month.
    pub plans_by_day: Added<12, Vec<PlanTerms>>,
    /// Those of the teams that pay for their members, in a month that is priced by booking.
    pub paying_teams: Added<12, Vec<TeamId>>,
}

/// A plan that holds for some days of a month, with its whole allowances.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlanTerms {
    pub plan: MembershipPlanId,
    pub allowances: Vec<Allowance>,
    pub charges_guests: bool,
    pub days: DaysOfMonth,
}

/// A team that pays for some days of a month.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamTerms {
    pub team: TeamId,
    pub allowances: Vec<Allowance>,
    pub days: DaysOfMonth,
}

/// A set of days within one month.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DaysOfMonth(pub(crate) u32);

impl DaysOfMonth {
    pub(crate) const ALL: DaysOfMonth = DaysOfMonth(u32::MAX);

    pub const fn contains(self, date: LocalDate) -> bool {
        self.0 & (1 << date.day()) != 0
    }
}

impl FromIterator<LocalDate> for DaysOfMonth {
    fn from_iter<Dates: IntoIterator<Item = LocalDate>>(dates: Dates) -> Self {
        DaysOfMonth(dates.into_iter().fold(0, |days, date| days | 1 << date.day()))
    }
}

impl Terms {
    /// Each plan of the month, as the source of its allowances, with those and its days.
    pub fn plans(&self) -> impl Iterator<Item = (AllowanceSource, &[Allowance], DaysOfMonth)> {
        let by_day = self.plans_by_day.iter().flatten().map(|terms| {
            let source = if Some(terms.plan) == self.plan {
                AllowanceSource::Plan
            } else {
                AllowanceSource::OtherPlan(Since, terms.plan)
            };
            (source, &terms.allowances[..], terms.days)
        });

        let whole_month = (AllowanceSource::Plan, &self.plan_allowances[..], DaysOfMonth::ALL);
        by_day.chain(self.plans_by_day.is_none().then_some(whole_month))
    }

    /// The plan that a source stands for.
    pub fn plan_of(&self, source: AllowanceSource) -> Option<MembershipPlanId> {
        match source {
            AllowanceSource::Plan => self.plan,
            AllowanceSource::OtherPlan(_, plan) => Some(plan),
            _ => None,
        }
    }

    /// Whether the guests of a date share the member's allowances.
    pub fn charges_guests_on(&self, date: LocalDate) -> bool {
        match self.plans_by_day.as_ref() {
            Some(plans) => plans.iter().any(|plan| plan.charges_guests && plan.days.contains(date)),
            None => self.charges_guests,
        }
    }

    /// Each team that pays in the month, with its allowances and its days.
    pub fn teams(&self) -> impl Iterator<Item = (TeamId, &[Allowance], DaysOfMonth)> {
        let by_day = self.teams_by_day.iter().flatten();
        let by_day = by_day.map(|terms| (terms.team, &terms.allowances[..], terms.days));
        let whole_month = if self.teams_by_day.is_some() { None } else { self.team };
        by_day.chain(whole_month.map(|team| (team, &self.team_allowances[..], DaysOfMonth::ALL)))
    }

    /// Whether both have the same plan, and the same team on each day.
    pub(crate) fn has_dates_of(&self, other: &Terms) -> bool {
        let own_days = self.teams().map(|(team, _, days)| (team, days));
        self.plan == other.plan && own_days.eq(other.teams().map(|(team, _, days)| (team, days)))
    }

    /// Whether the plan or the team of a date has an allowance for this kind. Otherwise it is
    /// unlimited, and spends no pass.
    pub fn limits(&self, kind: DeskKind, date: LocalDate) -> bool {
        let teams = self.teams().filter(|(.., days)| days.contains(date));
        let of_team = teams.flat_map(|(_, allowances, _)| allowances);
        let plans = self.plans().filter(|(.., days)| days.contains(date));
        let of_plan = plans.flat_map(|(_, allowances, _)| allowances);
        of_plan.chain(of_team).any(|allowance| allowance.kinds.includes(kind))
    }

    pub fn has_allowances(&self) -> bool {
        self.plans().any(|(_, allowances, _)| !allowances.is_empty())
            || self.teams().any(|(_, allowances, _)| !allowances.is_empty())
    }
}

impl User {
    /// The user's own plan in the current month or a later one.
    pub fn plan_in(&self, month: Month) -> Option<MembershipPlanId> {
        if let Some(dates) = self.dates.as_deref() {
            return dates.effective_plans().ids_in(month).last();
        }
        match self.next_plan.get() {
            Some(next) if next.from <= month => next.plan,
            _ => self.plan.get(),
        }
    }

    /// The user's team in the current month or a later one.
    pub fn team_in(&self, month: Month) -> Option<TeamId> {
        if let Some(dates) = self.dates.as_deref() {
            return dates.teams.ids_in(month).last();
        }
        match self.next_team.get() {
            Some(next) if next.from <= month => next.team,
            _ => self.team(),
        }
    }

    /// The month in which the account was made.
    pub fn first_month(&self) -> Month {
        let in_utc = || Month::in_utc_at(self.created_at);
        self.joined_on.map_or_else(in_utc, Month::of)
    }
}
