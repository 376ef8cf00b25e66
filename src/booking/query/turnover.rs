//! Turnover: the days on which a member joins, pauses, returns and leaves.

use crate::model::{MembershipDates, Role, Status, User, UserStatus};
use crate::rules::memberships::access::PlanAccess;
use crate::rules::memberships::team::team_period;
use crate::rules::memberships::terms::{default_plan_in, plan_grant, team_grant};
use crate::store::{Store, View};
use crate::values::{LocalDate, Month, Name};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TurnKind {
    Leaves,
    Pauses,
    Returns,
    Joins,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Turn {
    /// The last day of somebody who leaves, and otherwise the first.
    pub date: LocalDate,
    pub kind: TurnKind,
}

/// A member's turns within some months.
pub fn turns(view: View<'_>, user: &User, months: &RangeInclusive<Month>) -> Vec<Turn> {
    if user.status == UserStatus::Erased {
        let leaving = last_day_of_erased(user).map(|date| Turn { date, kind: TurnKind::Leaves });
        return leaving.into_iter().filter(|turn| months.contains(&Month::of(turn.date))).collect();
    }

    let joining = first_day(view.store, user).map(|date| Turn { date, kind: TurnKind::Joins });
    let mut all = Vec::from_iter(joining);
    if let Some(dates) = user.dates.as_deref() {
        // Leaving is dated the day before the change, which may be in another month.
        let is_near = |day: &LocalDate| {
            [Some(*day), day.previous()]
                .into_iter()
                .flatten()
                .any(|date| months.contains(&Month::of(date)))
        };
        let days = days_of_change(view.store, dates).into_iter().filter(is_near);
        all.extend(days.filter_map(|day| turn_at(view, user, dates, day)));
    }

    all.retain(|turn| months.contains(&Month::of(turn.date)));
    all
}

/// The last day of an erased account, if it had a plan of its own until then.
fn last_day_of_erased(user: &User) -> Option<LocalDate> {
    let dates = user.dates.as_deref()?;
    let last_day = dates.final_end()?.date.previous()?;
    dates.plans.on(last_day).id().map(|_| last_day)
}

/// The name of a member's own plan on a date, or else that of their team.
pub fn plan_or_team_on(store: &dyn Store, user: &User, date: LocalDate) -> Option<Name> {
    let month = Month::of(date);
    let (plan, team) = match user.dates.as_deref() {
        Some(dates) => (dates.plans.on(date).id(), dates.teams.on(date).id()),
        None => (user.plan_in(month), user.team_in(month)),
    };

    let of_plan = plan.and_then(|id| plan_grant(store, id, month));
    of_plan.or_else(|| team_grant(store, team?, month)).map(|grant| grant.name)
}

/// The day on which a member's first plan or team begins, or else that of the account.
fn first_day(store: &dyn Store, user: &User) -> Option<LocalDate> {
    let created = user.joined_on.or(LocalDate::from_days(user.created_at.day().number()))?;
    let Some(dates) = user.dates.as_deref() else {
        let is_member = user.role == Role::Member || user.plan.is_some() || user.team.is_some();
        return is_member.then_some(created);
    };

    // A team that was given without a date pays from the 1st, also for a new account.
    let of_plan = dates.plans.spans().find(|span| span.status.id().is_some());
    let of_team = dates.teams.spans().find(|span| span.status.id().is_some());
    let starts = [
        of_plan.map(|span| span.period().from),
        of_team.map(|span| span.period().from.map(|from| from.max(created))),
    ];

    match starts.into_iter().flatten().min() {
        // The default plan has made them a member already, unless they have registered in order
        // to begin soon.
        Some(Some(first))
            if Month::of(created).next() < Month::of(first)
                && default_plan_in(store, Month::of(created)).is_some() =>
        {
            Some(created)
        }
        // Terms without a first day are older than the dates reach.
        Some(first) => first,
        None => (user.role == Role::Member).then_some(created),
    }
}

/// The days on which a member's plan, team or pause begins or ends. Only on these can the member
/// have a turn, and [`turn_at`] decides whether they do.
fn days_of_change(store: &dyn Store, dates: &MembershipDates) -> BTreeSet<LocalDate> {
    let of_plans = dates.plans.steps().iter().map(|step| step.day.date);
    let of_teams = dates.teams.steps().iter().map(|step| step.day.date);
    let of_pauses = dates.pause_steps().iter().map(|step| step.day.date);

    // A team's own end is not on its members' timelines.
    let teams = dates.teams.spans().filter_map(|span| span.status.id());
    let after_teams = teams.filter_map(|team| team_period(store, team).until?.plus_days(1));
    of_plans.chain(of_teams).chain(of_pauses).chain(after_teams).collect()
}

#[derive(Clone, Copy)]
enum Standing {
    Member,
    Paused,
    /// The membership has ended, or its plan or team has run out with nothing after it.
    Out,
}

fn turn_at(view: View<'_>, user: &User, dates: &MembershipDates, day: LocalDate) -> Option<Turn> {
    use Standing::{Member, Out, Paused};

    let standing = |date| {
        if dates.is_paused_on(date) && dates.plans.on(date) != Status::Left {
            return Paused;
        }
        let access = PlanAccess::of(view.store, user, date, view.format);
        if access == PlanAccess::Nothing { Out } else { Member }
    };

    let eve = day.previous()?;
    match (standing(eve), standing(day)) {
        (Member | Paused, Out) => Some(Turn { date: eve, kind: TurnKind::Leaves }),
        (Member | Out, Paused) => Some(Turn { date: day, kind: TurnKind::Pauses }),
        (Paused | Out, Member) => Some(Turn { date: day, kind: TurnKind::Returns }),
        (Member, Member) | (Paused, Paused) | (Out, Out) => None,
    }
}
