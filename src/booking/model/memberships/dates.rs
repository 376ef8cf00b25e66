//! A member's plans and teams by date.
//!
//! An account gets [`MembershipDates`] with its first dated change. From then on they decide, and
//! [`User::plan`] and [`User::team`] only follow them. Earlier months keep their
//! [terms by month](super::terms).

use super::pause::Pauses;
use super::timeline::{DayStart, Period, PeriodChange, Status, Timeline};
use crate::model::{Role, User};
use crate::values::{Added, DeskId, Instant, LocalDate, MembershipPlanId, Month, TeamId};
use serde::{Deserialize, Serialize};

/// An older date is a mistyped year.
pub const MAX_BACKDATE_DAYS: u32 = 366;
/// So is one that lies further ahead.
pub const MAX_AHEAD_DAYS: u32 = 3_660;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MembershipDates {
    /// The first month that is charged and invoiced by these dates.
    pub(crate) since: Month,
    /// When the account's present plan and team last followed them.
    pub as_of: Instant,
    /// Only this timeline has [`Status::Left`]. It ignores the pauses: see
    /// [`Self::effective_plans`].
    pub plans: Timeline<MembershipPlanId>,
    pub teams: Timeline<TeamId>,
    /// The team that the member manages once they join it.
    pub(crate) will_manage: Option<TeamId>,
    pub(crate) pauses: Added<11, Pauses>,
    /// Set for a member who was imported with dates from long ago. The dates before this month are
    /// history: they are shown, and never invoiced.
    pub(crate) moved_in: Added<11, Month>,
}

/// An administrator's change of the dates of a member's plan, team, or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DatedChange {
    /// The date where the member books.
    pub today: LocalDate,
    pub plan: Option<PeriodChange<MembershipPlanId>>,
    pub team: Option<PeriodChange<TeamId>>,
}

/// The record for the Undo of a member's last dated change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastChange {
    pub(crate) at: Instant,
    pub(crate) before: MembershipDates,
    pub(crate) was_manager: bool,
    /// The assignments that an ending has cut short.
    pub(crate) desks: Vec<LostAssignment>,
    /// The log indexes of the endings, whose events name the bookings that they cancelled. Empty
    /// for any other change.
    pub endings: Vec<u64>,
}

/// The terms that the end of a membership has cut off. Unlike the [`LastChange`], it outlasts other
/// changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CutOff {
    /// The first day after the membership. The record counts only while that is still so.
    pub(crate) end: LocalDate,
    pub(crate) terms: LastChange,
    /// The last day that this end has replaced, unless that was the last day of their team.
    pub(crate) own_last_day: Option<LocalDate>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LostAssignment {
    pub(crate) desk: DeskId,
    pub(crate) start: DayStart,
    pub(crate) end: Option<DayStart>,
}

impl MembershipDates {
    /// The first date with another plan, team or pause than in `other`. A difference in the
    /// history counts from the month of moving in, so that no earlier month is invoiced.
    pub(crate) fn first_difference(&self, other: &Self) -> Option<LocalDate> {
        let of_plans = self.plans.first_difference(&other.plans);
        let of_teams = self.teams.first_difference(&other.teams);

        let edges = self.pause_steps().iter().chain(other.pause_steps()).map(|step| step.day.date);
        let of_pauses = edges.filter(|date| self.is_paused_on(*date) != other.is_paused_on(*date));
        let first = of_pauses.chain(of_plans).chain(of_teams).min()?;

        let moved_in = self.moved_in.or(other.moved_in.get());
        Some(first).max(moved_in.and_then(|month| month.dates().next()))
    }

    /// Whether the membership has ended or is paused on every day of a month.
    pub(crate) fn is_away_in(&self, month: Month) -> bool {
        let plans = self.effective_plans();
        let mut touching = plans.spans().filter(|span| span.period().touches(month));
        touching.all(|span| span.status == Status::Left)
    }

    /// The first day after the membership, unless it has no end or begins again.
    pub(crate) fn final_end(&self) -> Option<DayStart> {
        let last = self.plans.steps().last()?;
        (last.status == Status::Left).then_some(last.day)
    }

    /// Lets the plan and the team go on that end before this day.
    pub(crate) fn remove_end(&mut self, end: DayStart) {
        self.plans.remove_steps(|step| step.day.date == end.date);
        self.teams.remove_steps(|step| step.day.date == end.date && step.status == Status::Without);
    }

    /// When the present plan or team changes next, or a pause begins or ends.
    pub(crate) fn next_change(&self) -> Option<Instant> {
        let of_plans = self.plans.upcoming(self.as_of).iter().map(|step| step.day.at);
        let of_teams = self.teams.upcoming(self.as_of).iter().map(|step| step.day.at);
        let of_pauses = self.pause_steps().iter().map(|step| step.day.at);
        of_plans.chain(of_teams).chain(of_pauses.filter(|at| *at > self.as_of)).min()
    }
}

/// A change of plan or team that is entered for a later date.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Upcoming<Id> {
    pub from: LocalDate,
    /// `None` ends the present one.
    pub id: Option<Id>,
}

fn upcoming<Id: Copy + Eq>(timeline: &Timeline<Id>, now: Instant) -> Option<Upcoming<Id>> {
    let present = timeline.present(now).status.id();
    let next = timeline.upcoming(now).iter().find(|step| step.status.id() != present)?;
    Some(Upcoming { from: next.day.date, id: next.status.id() })
}

impl User {
    /// The dates, if they decide a month.
    pub(crate) fn dates_in(&self, month: Month) -> Option<&MembershipDates> {
        self.dates.as_deref().filter(|dates| dates.since <= month)
    }

    pub fn upcoming_plan(&self) -> Option<Upcoming<MembershipPlanId>> {
        if let Some(dates) = self.dates.as_deref() {
            return upcoming(&dates.plans, dates.as_of);
        }
        let next = self.next_plan.get()?;
        Some(Upcoming { from: next.from.dates().next()?, id: next.plan })
    }

    pub fn upcoming_team(&self) -> Option<Upcoming<TeamId>> {
        if let Some(dates) = self.dates.as_deref() {
            return upcoming(&dates.teams, dates.as_of);
        }
        let next = self.next_team.get()?;
        Some(Upcoming { from: next.from.dates().next()?, id: next.team })
    }

    pub fn will_manage_next_team(&self) -> bool {
        match self.dates.as_deref() {
            Some(dates) => {
                let next = self.upcoming_team().and_then(|next| next.id);
                next.is_some() && next == dates.will_manage
            }
            None => self.next_team.is_some_and(|next| next.is_manager),
        }
    }

    /// The present plan with its dates, or else the next one. `None` for an account without dates.
    pub fn plan_period(&self) -> Option<(MembershipPlanId, Period)> {
        let dates = self.dates.as_deref()?;
        let span = dates.plans.present_or_next(dates.as_of)?;
        Some((span.status.id()?, span.period()))
    }

    /// As [`Self::plan_period`], for the team.
    pub fn team_period(&self) -> Option<(TeamId, Period)> {
        let dates = self.dates.as_deref()?;
        let span = dates.teams.present_or_next(dates.as_of)?;
        Some((span.status.id()?, span.period()))
    }

    /// The last day of the membership, if it has ended or is going to.
    pub fn membership_until(&self) -> Option<LocalDate> {
        let dates = self.dates.as_deref()?;
        let mut ahead = dates.plans.spans().filter(|span| !span.is_over(dates.as_of));
        ahead.find(|span| span.status == Status::Left)?.start?.date.previous()
    }

    /// Whether a date is after the end of the membership, or within a pause.
    pub fn is_away_on(&self, date: LocalDate) -> bool {
        self.dates.as_deref().is_some_and(|dates| dates.effective_plans().on(date) == Status::Left)
    }

    /// As [`Self::is_away_on`], for a moment.
    pub(crate) fn is_away_at(&self, at: Instant) -> bool {
        let dates = self.dates.as_deref();
        dates.is_some_and(|dates| dates.effective_plans().present(at).status == Status::Left)
    }

    /// Whether the user has left for good, and so sees no private space and no colleague. Somebody
    /// whose return is entered still books for the time after it, and staff keep their role.
    pub fn is_former_member(&self) -> bool {
        self.role == Role::Member && self.has_left() && !self.is_paused()
    }

    /// Whether the membership has ended, and has not begun again.
    pub fn has_left(&self) -> bool {
        let dates = self.dates.as_deref();
        dates.is_some_and(|dates| dates.plans.present(dates.as_of).status == Status::Left)
    }
}
