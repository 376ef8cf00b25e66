//! A member's plan and allowances in a month, and the time zone that decides their month.

use mesto_booking::model::{DeskKind, MembershipPlan, Period, Space, Upcoming, User};
use mesto_booking::query;
use mesto_booking::rules::memberships::access::PlanAccess;
use mesto_booking::rules::memberships::balance::Balance;
use mesto_booking::rules::memberships::terms::plan_as_of;
use mesto_booking::rules::memberships::{balance, settlement};
use mesto_booking::values::{LocalDate, MINUTE_MS, Month, Name, SpaceId, TimeZoneName, UserId};

use crate::shared::{Caller, Consistency, Failure, Indexed, LocalTime, ReadView, boxed};
use crate::use_cases::Service;

/// A member's plan, and how much of it is booked in one month.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberMonth {
    /// The plan of that month, which may be the default plan.
    pub plan: Option<MembershipPlan>,
    pub month: Month,
    /// The date where the member books.
    pub today: LocalDate,
    pub booked_ms: u64,
    /// The allowances of plan, team and passes, in the order of charging.
    pub balances: Vec<Balance>,
    /// The name of the member's present team.
    pub team: Option<Name>,
    /// The date on which the plan changes, and the name of the plan from then on.
    pub next_plan: Option<(LocalDate, Option<Name>)>,
    /// The same for the team.
    pub next_team: Option<(LocalDate, Option<Name>)>,
    /// The last day of the membership, if it has ended or is going to.
    pub until: Option<LocalDate>,
    /// Whether the member's plan or membership has ended, so that they can book nothing today.
    pub has_ended: bool,
    /// The running pause, or else the next one.
    pub pause: Option<Period>,
}

impl MemberMonth {
    /// The time that is left under the plan's `hours_per_month`, or `None` if there is no such cap.
    pub fn left_ms(&self) -> Option<u64> {
        self.plan.as_ref()?.left_ms(self.booked_ms)
    }
}

impl Service {
    /// The caller's plan and allowances in a month, by default the current one.
    #[boxed]
    pub async fn allowance(
        &self,
        caller: &Caller,
        consistency: Consistency,
        month: Option<Month>,
    ) -> Result<Indexed<MemberMonth>, Failure> {
        let reader = |view: &ReadView<'_>| member_month(view, caller.user, month);
        self.read_own(caller, consistency, reader).await
    }
}

pub(crate) fn member_month(view: &ReadView<'_>, id: UserId, month: Option<Month>) -> MemberMonth {
    let today = today_for(view, id);
    let month = month.unwrap_or(Month::of(today));
    let plan = settlement::terms(view.store, id, month)
        .plan
        .and_then(|plan_id| plan_as_of(view.store, plan_id, month));
    let user = query::user(view.store, id);
    let team = user.as_ref().and_then(|user| query::team(view.store, user.team()?));

    let with_plan_name = |next: Upcoming<_>| match query::plan_access(view.judged(), id, next.from)
    {
        PlanAccess::Plan(plan) => (next.from, Some(plan.name)),
        PlanAccess::Everything | PlanAccess::Team(_) | PlanAccess::Nothing => (next.from, None),
    };
    let with_team_name = |next: Upcoming<_>| {
        let team = next.id.and_then(|team_id| query::team(view.store, team_id));
        (next.from, team.map(|team| team.name))
    };

    // The end of the membership is said once, and not as the end of its plan and team too.
    let until = user.as_ref().and_then(User::membership_until);
    let is_the_end = |from: LocalDate| until.is_some() && from.previous() == until;
    let next_plan =
        user.as_ref().and_then(User::upcoming_plan).filter(|next| !is_the_end(next.from));
    let next_team =
        user.as_ref().and_then(User::upcoming_team).filter(|next| !is_the_end(next.from));

    let mut pauses = user.iter().flat_map(User::pauses);
    let pause = pauses.find(|pause| !pause.ends_before(today));
    let is_paused = pause.is_some_and(|pause| pause.contains(today));

    MemberMonth {
        today,
        until,
        pause,
        has_ended: !is_paused
            && query::plan_access(view.judged(), id, today) == PlanAccess::Nothing,
        plan,
        month,
        booked_ms: query::booked_in_month_ms(view.store, id, month),
        balances: balance::of_member(view.store, id, month),
        team: team.map(|team| team.name),
        next_plan: next_plan.map(with_plan_name),
        next_team: next_team.map(with_team_name),
    }
}

/// The most time of a kind that a member can still book on a date; `None` if nothing limits it.
pub(crate) fn time_that_fits_ms(
    view: &ReadView<'_>,
    user: UserId,
    kind: DeskKind,
    date: LocalDate,
) -> Option<u64> {
    let month = Month::of(date);
    let capped = query::plan_in_month(view.store, user, month, view.format)
        .filter(|plan| plan.hours_per_month.is_some());
    let under_cap =
        capped.and_then(|plan| plan.left_ms(query::booked_in_month_ms(view.store, user, month)));

    let under_allowances = balance::minutes_that_fit(view.store, user, kind, date)
        .map(|minutes| u64::from(minutes) * MINUTE_MS);
    under_cap.into_iter().chain(under_allowances).min()
}

/// The time zone of the space where a member books.
pub(crate) fn time_zone_for(view: &ReadView<'_>, user: UserId) -> TimeZoneName {
    time_zone(view, home_space(view, user, query::plan_of_user(view.store, user).as_ref()))
}

/// The time zone of the space where a new member with this plan will book.
pub(crate) fn time_zone_of_plan(view: &ReadView<'_>, plan: &MembershipPlan) -> TimeZoneName {
    let mut spaces = plan.spaces.iter().filter_map(|id| query::space(view.store, *id));
    time_zone(view, spaces.find(|space| !space.is_archived()))
}

pub(crate) fn today_for(view: &ReadView<'_>, user: UserId) -> LocalDate {
    LocalTime::of(view.now, &time_zone_for(view, user)).date
}

/// The space where a member books: that of their latest booking, of their own desk, or the first of
/// their plan.
fn home_space(view: &ReadView<'_>, user: UserId, plan: Option<&MembershipPlan>) -> Option<Space> {
    let in_use = |id: SpaceId| {
        let is_in_plan =
            plan.is_none_or(|plan| plan.spaces.is_empty() || plan.spaces.contains(&id));
        query::space(view.store, id).filter(|space| is_in_plan && !space.is_archived())
    };

    let latest = query::bookings_of_user(view.store, user, None, None, 1, view.now).items;
    let booked = latest.first().and_then(|booking| in_use(booking.space));
    booked.or_else(|| {
        let own = query::desks_of_owner(view.store, user);
        let listed = plan.into_iter().flat_map(|plan| plan.spaces.iter().copied());
        own.iter().map(|desk| desk.space).chain(listed).find_map(in_use)
    })
}

/// The time zone of a space, by default the oldest one.
fn time_zone(view: &ReadView<'_>, space: Option<Space>) -> TimeZoneName {
    let space = space.or_else(|| query::spaces_in_use(view.store, None, 1).items.pop());
    let utc = || "UTC".parse().expect("UTC is the name of a zone");
    space.map_or_else(utc, |space| space.details.time_zone)
}

/// The month that it is now in a space, by default the oldest one.
pub(crate) fn current_month(view: &ReadView<'_>, space: Option<Space>) -> Month {
    Month::of(LocalTime::of(view.now, &time_zone(view, space)).date)
}
