//! Comparing the dates of a member's row with those that are stored.

use crate::model::{
    ClosedMonths, FurtherPeriod, ImportedDates, Invalid, MAX_FURTHER_PERIODS, MembershipDates,
    Period, PeriodChange, PeriodKind, Refusal, Span, Status, Timeline, User,
};
use crate::rules::memberships::implied_dates::dates_of;
use crate::store::{Store, View, keys};
use crate::values::{LocalDate, MembershipPlanId, Month, Since, TeamId, gate};

/// Which of a row's dates are not stored yet.
#[derive(Default)]
pub(super) struct NewDates {
    /// `None` if the row gives its plan no dates.
    pub(super) of_plan: Option<bool>,
    pub(super) of_team: Option<bool>,
    /// Whether the end of the membership or a further period is new.
    pub(super) has_others: bool,
}

impl NewDates {
    /// `team` has `None` inside for a team that does not exist yet.
    ///
    /// # Errors
    /// A period ends before it starts, or a new date is in a closed month.
    pub(super) fn of(
        view: View<'_>,
        user: Option<&User>,
        dates: &ImportedDates,
        plan: Option<MembershipPlanId>,
        team: Option<Option<TeamId>>,
    ) -> Result<NewDates, Refusal> {
        let further = dates.further_periods();
        if further.len() > MAX_FURTHER_PERIODS {
            return Err(Refusal::BadCommand);
        }

        // Each end has an event for every desk of the member, and an entry has only so many.
        let ends = further
            .iter()
            .filter(|period| period.kind == PeriodKind::Absence && period.end.is_none());
        if ends.count() > 1 && gate::FINISHES_LONG_WORK.is_enabled(view.format) {
            return Err(Refusal::Invalid(Invalid::MembershipEnded));
        }

        // History lies in closed months, and invoices none of them.
        let has_timelines = gate::IMPORTS_WHOLE_TIMELINES.is_enabled(view.format);
        let closed = if has_timelines && dates.has_history() {
            ClosedMonths::default()
        } else {
            ClosedMonths::get(view.store)
        };

        let stored = if has_timelines { user.and_then(|user| user.dates.as_deref()) } else { None };
        let of_plan = dates.plan.map(|change| {
            let same = stored.and_then(|stored| with_same_start(&stored.plans, &change));
            let period = same.or_else(|| user?.plan_period());
            is_new_period(&closed, &change, plan.map(Some), period)
        });
        let of_team = dates.team.map(|change| {
            let same = stored.and_then(|stored| with_same_start(&stored.teams, &change));
            let period = same.or_else(|| user?.team_period());
            is_new_period(&closed, &change, team, period)
        });
        let of_plan = of_plan.transpose()?;
        let of_team = of_team.transpose()?;

        let stored_until = user.and_then(User::membership_until);
        let new_end = dates.end.filter(|end| end.date.previous() != stored_until);
        if let Some(end) = new_end {
            check_open(&closed, end.date)?;
        }

        let has_new_period = !further.is_empty()
            && user.is_none_or(|user| {
                let present = dates_of(view, user, Month::of(dates.today));
                !further.iter().all(|period| is_stored(view.store, &present, period))
            });
        Ok(NewDates { of_plan, of_team, has_others: new_end.is_some() || has_new_period })
    }
}

/// The stored period with the first day of a change. It may be over.
fn with_same_start<Id: Copy + Eq>(
    timeline: &Timeline<Id>,
    change: &PeriodChange<Id>,
) -> Option<(Id, Period)> {
    let from = change.start?.date;
    let span = timeline.spans().find(|span| span.period().from == Some(from))?;
    Some((span.status.id()?, span.period()))
}

/// Whether a row's dates differ from the `stored` period. `named` is the row's plan or team, with
/// `None` inside for a team that does not exist yet.
fn is_new_period<Id: Copy + Eq>(
    closed: &ClosedMonths,
    change: &PeriodChange<Id>,
    named: Option<Option<Id>>,
    stored: Option<(Id, Period)>,
) -> Result<bool, Refusal> {
    let end = change.end.value();
    if change.start.zip(end).is_some_and(|(start, end)| end.date <= start.date) {
        return Err(Refusal::Invalid(Invalid::EndBeforeStart));
    }

    let same = stored.filter(|(id, _)| named.is_none_or(|named| named == Some(*id)));
    let period = same.map_or_default(|(_, period)| period);
    let new_start = change.start.filter(|start| period.from != Some(start.date));
    let new_end = end.filter(|end| period.until != end.date.previous());
    for day in new_start.iter().chain(&new_end) {
        check_open(closed, day.date)?;
    }
    Ok(same.is_none() || new_start.is_some() || new_end.is_some())
}

fn check_open(closed: &ClosedMonths, date: LocalDate) -> Result<(), Refusal> {
    let month = Month::of(date);
    if closed.has(month) {
        return Err(Refusal::MonthClosed(Since, month));
    }
    Ok(())
}

/// Whether a member has a period already. One without an end may have got one since.
pub(crate) fn is_stored(
    store: &dyn Store,
    dates: &MembershipDates,
    period: &FurtherPeriod,
) -> bool {
    match &period.kind {
        PeriodKind::Plan(plan) => has_span(dates.plans.spans(), period, (*plan).into()),
        PeriodKind::Team(None) => has_span(dates.teams.spans(), period, Status::Without),
        PeriodKind::Team(Some(name)) => keys::TEAM_BY_NAME
            .get(store, name)
            .is_some_and(|team| has_span(dates.teams.spans(), period, Status::Has(team))),
        PeriodKind::Pause => has_span(dates.pause_spans(), period, Status::Has(())),
        PeriodKind::Absence => has_span(dates.plans.spans(), period, Status::Left),
    }
}

fn has_span<Id: Copy + Eq>(
    mut spans: impl Iterator<Item = Span<Id>>,
    period: &FurtherPeriod,
    status: Status<Id>,
) -> bool {
    spans.any(|span| {
        span.status == status
            && span.start.is_some_and(|start| start.date == period.start.date)
            && period.end.is_none_or(|end| span.end.is_some_and(|own| own.date == end.date))
    })
}
