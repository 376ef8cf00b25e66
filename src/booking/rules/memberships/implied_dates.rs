//! The [dates](crate::model::memberships::dates) that an account's terms by month imply.

use crate::model::{
    AllowanceSource, ChargedPart, DayStart, MembershipDates, Status, Timeline, User,
};
use crate::rules::memberships::charged_time::parts;
use crate::rules::memberships::month;
use crate::rules::memberships::terms::own_terms_by_month;
use crate::store::{View, keys};
use crate::values::{Added, Instant, LocalDate, Month, TeamId};

/// How many months of an account's history become dates. No earlier one can be changed.
const DERIVED_MONTHS: u32 = 13;

/// A member's stored dates, or else those that their terms by month imply.
pub fn dates_of(view: View<'_>, user: &User, current: Month) -> MembershipDates {
    if let Some(dates) = user.dates.as_deref() {
        return dates.clone();
    }

    let oldest = Month::from_number(current.number().saturating_sub(DERIVED_MONTHS));
    let (plan, team) = match oldest.previous() {
        Some(before) if before >= user.first_month() => {
            own_terms_by_month(view.store, user, before)
        }
        _ => (None, None),
    };
    let mut dates = MembershipDates {
        since: current,
        as_of: view.now,
        plans: Timeline::new(plan.into()),
        teams: Timeline::new(team.into()),
        will_manage: user.next_team.filter(|next| next.is_manager).and_then(|next| next.team),
        pauses: Added(None),
        moved_in: Added(None),
    };

    for month in oldest.max(user.first_month().min(current)).up_to(current) {
        derive_month(view, user, month, &mut dates);
    }
    if let Some(next) = user.next_plan.get() {
        dates.plans.set(first_day(next.from, next.starts_at), next.plan.into());
    }
    if let Some(next) = user.next_team.get() {
        dates.teams.set(first_day(next.from, next.starts_at), next.team.into());
    }
    dates
}

/// Adds the steps of one month.
fn derive_month(view: View<'_>, user: &User, month: Month, dates: &mut MembershipDates) {
    let (plan, team) = own_terms_by_month(view.store, user, month);
    let first = DayStart::begun(first_day(month, view.now).date, view.now);

    // A plan that was given up without a successor did not count for its month.
    let mut start = first;
    if plan.is_some() {
        let changes = keys::PLAN_DATES.get(view.store, (month, user.id)).unwrap_or_default();
        for (position, change) in changes.changes.iter().enumerate() {
            dates.plans.fill(start, None, change.before.into());

            // If no other plan followed at once, the day of the change was its last.
            let next = changes.changes.get(position + 1);
            let has_gap =
                next.is_some_and(|next| next.before.is_none()) && start.date < change.date;
            let date = change.date.plus_days(has_gap.into()).unwrap_or(change.date);
            start = DayStart::begun(date, view.now);
        }
    }
    dates.plans.fill(start, None, plan.into());

    // A team that was left paid for the dates that had begun.
    let mut start = first;
    for (left, at) in keys::LEFT_TEAMS.get(view.store, (month, user.id)).unwrap_or_default() {
        dates.teams.fill(start, None, Status::Has(left));
        let next_date = first_date_after(view, user, month, (left, at)).unwrap_or(start.date);
        start = DayStart { date: next_date.max(start.date), at };
    }
    dates.teams.fill(start, None, team.into());
}

/// The first date on which a team that was left at a moment did not pay. `apply` knows no time
/// zones, but only the dates of the member's bookings matter, and those are known.
fn first_date_after(
    view: View<'_>,
    user: &User,
    month: Month,
    (team, at): (TeamId, Instant),
) -> Option<LocalDate> {
    let days = keys::CHARGED_DAY.all_of(view.store, (month, user.id));
    let was_charged = |date| {
        let mut charges = days.iter().filter(|day| day.date == date).flat_map(|day| &day.charges);
        charges.any(|charge| charge.allowance.source == AllowanceSource::Team(team))
    };
    let was_in_team = |part: &&ChargedPart| {
        part.interval.ends() <= at || (part.midnights().0 <= at && was_charged(part.date))
    };
    let parts = parts(month::bookings(view.store, user.id, month, view.format), month, view.format);
    let (paid, later): (Vec<&ChargedPart>, Vec<&ChargedPart>) = parts.iter().partition(was_in_team);

    let in_utc = LocalDate::from_days(at.day().number() + 1)?;
    let earliest = later.iter().map(|part| part.date).fold(in_utc, LocalDate::min);
    Some(paid.iter().filter_map(|part| part.date.plus_days(1)).fold(earliest, LocalDate::max))
}

pub(crate) fn first_day(month: Month, at: Instant) -> DayStart {
    DayStart { date: month.dates().next().unwrap_or(LocalDate::LAST), at }
}
