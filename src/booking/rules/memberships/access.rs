//! Which desks a member may book on a date: by their plan, their team or an assignment.

use super::offices::is_in_office;
use super::team::team_period;
use super::terms::{default_plan, plan_in_force, team_grant};
use crate::model::{
    Allowance, Booking, Desk, MembershipDates, MembershipPlan, Refusal, Role, Status, User,
};
use crate::store::keys::ASSIGNED_DESK;
use crate::store::{Store, View, keys};
use crate::values::{DeskId, Interval, LocalDate, LocalStart, Month, Since, TeamId, UserId, gate};

impl MembershipDates {
    /// The team that pays on a date. The team's own dates limit those of its members.
    pub(crate) fn team_on(&self, store: &dyn Store, date: LocalDate) -> Option<TeamId> {
        self.teams.on(date).id().filter(|team| team_period(store, *team).contains(date))
    }

    /// The team of a member whose plan has run out while they were in it.
    fn team_after_plan(&self, date: LocalDate) -> Option<TeamId> {
        let plan = self.plans.spans().find(|span| span.period().contains(date))?;
        let team = self.teams.spans().find(|span| span.period().contains(date))?;
        let has_run_out = plan.status == Status::Expired && team.period().from < plan.period().from;
        if has_run_out { team.status.id() } else { None }
    }

    /// Whether a plan or a team has run out by a date.
    fn has_expired(&self, store: &dyn Store, date: LocalDate) -> bool {
        match self.teams.on(date) {
            Status::Has(team) => team_period(store, team).ends_before(date),
            team => team == Status::Expired || self.plans.on(date) == Status::Expired,
        }
    }
}

/// Which desks a member may book on a date.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlanAccess {
    Everything,
    Plan(Box<MembershipPlan>),
    /// Only the kinds that the team has these allowances for.
    Team(Vec<Allowance>),
    Nothing,
}

impl PlanAccess {
    /// The access on a date that has not passed.
    pub fn of(store: &dyn Store, user: &User, date: LocalDate, format: u32) -> PlanAccess {
        let month = Month::of(date);
        let status = match user.dates.as_deref() {
            Some(dates) => dates.effective_plans().on(date),
            None => user.plan_in(month).into(),
        };
        if status == Status::Left {
            return PlanAccess::Nothing;
        }

        let id = status.id().or_else(|| default_plan(store, month));
        if let Some(plan) = id.and_then(|id| plan_in_force(store, id, month, format)) {
            return PlanAccess::Plan(Box::new(plan));
        }

        // Having no plan means having no limit, which must not be what an end leads to.
        let Some(dates) = user.dates.as_deref() else {
            return PlanAccess::Everything;
        };
        if dates.has_expired(store, date) {
            return PlanAccess::Nothing;
        }
        match dates.team_after_plan(date).and_then(|team| team_grant(store, team, month)) {
            Some(team) if !team.allowances.is_empty() => PlanAccess::Team(team.allowances),
            _ => PlanAccess::Everything,
        }
    }

    /// Whether the member may book a desk. Their own desk is part of every plan.
    pub fn allows(&self, desk: &Desk, is_own_desk: bool) -> bool {
        match self {
            PlanAccess::Everything => true,
            PlanAccess::Plan(plan) => is_own_desk || plan.includes(desk),
            PlanAccess::Team(allowances) => {
                is_own_desk
                    || allowances.iter().any(|allowance| allowance.kinds.includes(desk.kind()))
            }
            PlanAccess::Nothing => is_own_desk,
        }
    }
}

/// Whether a member is invoiced for a desk on every date of a booking.
fn is_own_desk(
    store: &dyn Store,
    user: UserId,
    desk: DeskId,
    local: LocalStart,
    interval: Interval,
) -> bool {
    let mut records = ASSIGNED_DESK.all_of(store, user);
    records.retain(|record| record.desk == desk);
    let is_assigned = |date| records.iter().any(|record| record.period.dates().contains(date));
    local.days(interval).all(|(date, _)| is_assigned(date))
}

/// As [`is_own_desk`], also if the member's team rents the place.
pub(crate) fn is_own_place(
    view: View<'_>,
    user: UserId,
    desk: DeskId,
    local: LocalStart,
    interval: Interval,
) -> bool {
    if is_own_desk(view.store, user, desk, local, interval) {
        return true;
    }

    // An older format must not read the desk, since waitlist promotion counts the keys that it reads.
    gate::HAS_OFFICES.is_enabled(view.format)
        && keys::DESK.get(view.store, desk).is_some_and(|desk| {
            local.days(interval).all(|(date, _)| is_in_office(view.store, &desk, user, date))
        })
}

/// Whether the door refuses a booking's holder on a date: they are suspended or erased, or have
/// left, are paused or have no plan any more. Staff, and a member at their own desk, need no plan.
pub(crate) fn is_refused_on(
    view: View<'_>,
    holder: &User,
    booking: &Booking,
    date: LocalDate,
) -> bool {
    if !holder.is_active() {
        return true;
    }

    // Only dates end a plan, which spares most bookings reading one.
    holder.role == Role::Member
        && holder.dates.is_some()
        && PlanAccess::of(view.store, holder, date, view.format) == PlanAccess::Nothing
        && !is_own_place(view, holder.id, booking.desk, booking.local, booking.interval)
}

/// Whether the door would refuse a booking's holder on each of its dates. With a change that waits,
/// that must hold for both places.
pub(crate) fn is_shut_out(view: View<'_>, booking: &Booking) -> bool {
    // Staff can check in somebody whom the door refuses.
    if booking.checked_in_at.is_some() {
        return false;
    }
    let Some(holder) = keys::USER.get(view.store, booking.user) else {
        return false;
    };

    if holder.has_lost_right_to(booking) {
        return true;
    }

    let approved = booking.as_approved();
    std::iter::once(booking).chain(&approved).all(|place| {
        let mut days = place.local.days(place.charged());
        days.all(|(date, _)| is_refused_on(view, &holder, place, date))
    })
}

/// Which desks a user's plan lets them book on a date that has not passed.
pub fn plan_access(view: View<'_>, user: UserId, date: LocalDate) -> PlanAccess {
    let user = keys::USER.get(view.store, user);
    user.map_or(PlanAccess::Everything, |user| PlanAccess::of(view.store, &user, date, view.format))
}

/// The refusal of a user who can book nothing at all, as a format stores it.
pub(crate) fn no_membership(format: u32) -> Refusal {
    if gate::JUDGES_WHO_COMES_IN.is_enabled(format) {
        Refusal::NoMembership(Since)
    } else {
        Refusal::NotInPlan
    }
}
