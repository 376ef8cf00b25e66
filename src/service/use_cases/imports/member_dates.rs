//! The first and last days in a member's row, and the column to blame when they are refused.

use mesto_booking::model::imports::is_long_ago;
use mesto_booking::model::{
    ClosedMonths, DayStart, FurtherPeriod, ImportedDates, Invalid, MAX_FURTHER_PERIODS, MemberRow,
    MembershipDates, Period, PeriodChange, PeriodKind, Timeline, User,
};
use mesto_booking::rules::memberships::implied_dates;
use mesto_booking::values::{Added, Change, LocalDate, Month, TimeZoneName, UserId, gate};
use mesto_booking::{Instant, Refusal, query};

use super::{
    file::{Field, ListedPeriod, MemberDates, Moment},
    report::RowError,
};
use crate::shared::{LocalTime, ReadView};
use crate::use_cases::memberships::balances::{time_zone_for, today_for};
use crate::use_cases::memberships::dates::{day_after, day_start};

/// The code of the warning about a first day that has nothing to begin. It refuses no row.
pub(super) const UNUSED_DATE: &str = "unused_date";

/// A row's dates, in the time zone where its member books.
pub(super) struct RowDates {
    zone: TimeZoneName,
    today: LocalDate,
    plan: Period,
    team: Period,
    /// The last day of the membership, and its column.
    last_day: Option<(Field, LocalDate)>,
    /// Whether the row has a first day, but neither a plan nor a team that could begin on it.
    pub(super) has_unused_start: bool,
}

impl RowDates {
    /// Reads a row's dates, and fits them to its member. It takes from `member` the plan and the
    /// team that a former member must not be given today.
    pub(super) fn read(
        view: &ReadView<'_>,
        member: &mut MemberRow,
        written: &MemberDates,
    ) -> Result<Self, RowError> {
        let user = query::user_by_email(view.store, &member.email);
        let id = user.as_ref().map_or(UserId::NOBODY, |user| user.id);
        let zone = time_zone_for(view, id);

        let date = |field, moment: Option<Moment>| {
            moment.map(|moment| local_date(field, moment, &zone)).transpose()
        };
        let plan = Period {
            from: date(Field::PlanFrom, written.plan_from)?,
            until: date(Field::PlanUntil, written.plan_until)?,
        };
        let team = Period {
            from: date(Field::TeamFrom, written.team_from)?,
            until: date(Field::TeamUntil, written.team_until)?,
        };
        let last_day = match written.membership_until {
            Some((field, moment)) => Some((field, local_date(field, moment, &zone)?)),
            None => None,
        };

        let start = date(Field::StartDate, written.start)?;

        let today = today_for(view, id);
        let mut dates = Self { zone, today, plan, team, last_day, has_unused_start: false };
        if let Some(start) = start
            && dates.plan.from.is_none()
        {
            dates.plan.from = dates.first_day_of_plan(view, start, user.as_ref());
        }

        // Somebody who joins later does not use their company's allowances until then.
        let is_in_team = user.as_ref().is_some_and(|user| user.team().is_some());
        if member.team.is_some() && !is_in_team {
            dates.team.from = dates.team.from.or(start.filter(|start| *start > today));

            // A company that pays for its members owes the fees of a new one from their first day.
            if user.is_none() && pays_for_members(view, member) {
                dates.team.from = dates.team.from.or(dates.plan.from);
            }
        }

        dates.check_order()?;
        dates.fit_to_account(view, member, user.as_ref());
        Ok(dates)
    }

    /// The first day that the day of joining gives a plan. It says less than a `plan_from`, so it
    /// neither rewrites the past of an account from an earlier month, nor gets a row refused.
    fn first_day_of_plan(
        &self,
        view: &ReadView<'_>,
        joined: LocalDate,
        user: Option<&User>,
    ) -> Option<LocalDate> {
        let current = Month::of(self.today);
        if let Some(user) = user.filter(|user| user.first_month() < current) {
            let stored = implied_dates::dates_of(view.judged(), user, current);
            let is_stored = begins_on(&stored.plans, joined) || begins_on(&stored.teams, joined);
            return (is_stored || joined >= self.today).then_some(joined);
        }

        let first_open = ClosedMonths::get(view.store).first_open().dates().next();
        let has_ended_before = self.last_day.is_some_and(|(_, last)| Some(last) < first_open);
        if is_long_ago(joined, self.today) || has_ended_before {
            return Some(joined);
        }
        Some(joined).max(first_open)
    }

    /// Checks that nothing ends before it starts. The end of a membership would otherwise drop the
    /// row's plan or team without a word.
    fn check_order(&self) -> Result<(), RowError> {
        let latest_start = self.plan.from.max(self.team.from);
        let membership = self
            .last_day
            .map(|(field, last)| (field, Period { from: latest_start, until: Some(last) }));

        let periods = [(Field::PlanUntil, self.plan), (Field::TeamUntil, self.team)];
        for (field, period) in periods.into_iter().chain(membership) {
            if period.from.is_some_and(|from| period.ends_before(from)) {
                return Err(invalid_date(field, Invalid::EndBeforeStart));
            }
        }
        Ok(())
    }

    fn fit_to_account(&mut self, view: &ReadView<'_>, member: &mut MemberRow, user: Option<&User>) {
        let current = Month::of(self.today);
        let stored = user.map(|user| implied_dates::dates_of(view.judged(), user, current));
        let is_former = self.last_day.is_some_and(|(_, last)| {
            Month::of(last) < current || (last < self.today && user.is_some_and(User::has_left))
        });

        // Other products have one start date. Without a plan, it is the day of joining the company.
        let mut plans = stored.iter().flat_map(|dates| dates.plans.spans());
        let has_plan = member.plan.is_some() || plans.any(|span| span.status.id().is_some());
        if !has_plan && let Some(from) = self.plan.from.take() {
            if member.team.is_some() && !is_former {
                self.team.from.get_or_insert(from);
            } else {
                self.has_unused_start = !is_former;
            }
        }

        // A first day from long ago must not rewrite the months that an account has had here.
        if !gate::IMPORTS_WHOLE_TIMELINES.is_enabled(view.format) {
            self.drop_old_starts(None);
        } else if user.is_some_and(|user| user.first_month() < current) {
            self.drop_old_starts(stored.as_ref());
        }

        if is_former {
            self.drop_undated_terms(member);
        }

        // They are stored as ending with the membership, and a repeated row must find them so.
        if let Some((_, last)) = self.last_day {
            self.plan.until = self.plan.until.map(|until| until.min(last));
            self.team.until = self.team.until.map(|until| until.min(last));
        }
    }

    /// Leaves out the first days from long ago, unless they are `stored`. The row then says only
    /// that the member has the plan or the team.
    fn drop_old_starts(&mut self, stored: Option<&MembershipDates>) {
        let today = self.today;
        self.plan.from.take_if(|from| {
            is_long_ago(*from, today) && stored.is_none_or(|dates| !begins_on(&dates.plans, *from))
        });
        self.team.from.take_if(|from| {
            is_long_ago(*from, today) && stored.is_none_or(|dates| !begins_on(&dates.teams, *from))
        });
    }

    /// Without a first day, a former member's plan or team would begin today. Their company would
    /// even be created, and invoiced.
    fn drop_undated_terms(&mut self, member: &mut MemberRow) {
        if self.plan.from.is_none() {
            member.plan = None;
            self.plan = Period::default();
        }
        if self.team.from.is_none() {
            *member.team = None;
            self.team = Period::default();
        }
    }

    /// The dates for the command, with the row's lists of periods; `None` if there are none.
    pub(super) fn resolve(
        &self,
        listed: Vec<(Field, &ListedPeriod, PeriodKind)>,
    ) -> Result<Option<ImportedDates>, RowError> {
        let mut further = Vec::new();
        for (field, period, kind) in listed {
            if further.len() == MAX_FURTHER_PERIODS {
                let why = format!("a row lists at most {MAX_FURTHER_PERIODS} periods");
                return Err(RowError::new(field, "too_long", why));
            }
            if period.until.is_some_and(|until| until < period.from) {
                return Err(invalid_date(field, Invalid::EndBeforeStart));
            }

            let end = period.until.map(|last| self.day_after(field, last)).transpose()?;
            further.push(FurtherPeriod { kind, start: self.day(field, period.from)?, end });
        }
        // A final end comes last, so that it cuts off whatever lies after it.
        further.sort_by_key(|period| period.kind == PeriodKind::Absence && period.end.is_none());

        let dates = ImportedDates {
            today: self.today,
            plan: self.change(self.plan, (Field::PlanFrom, Field::PlanUntil))?,
            team: self.change(self.team, (Field::TeamFrom, Field::TeamUntil))?,
            end: self.last_day.map(|(field, last)| self.day_after(field, last)).transpose()?,
            further: Added((!further.is_empty()).then_some(further)),
        };
        let has_any = dates.plan.is_some()
            || dates.team.is_some()
            || dates.end.is_some()
            || dates.further.is_some();
        Ok(has_any.then_some(dates))
    }

    fn change<Id>(
        &self,
        period: Period,
        (from_field, until_field): (Field, Field),
    ) -> Result<Option<PeriodChange<Id>>, RowError> {
        if period == Period::default() {
            return Ok(None);
        }

        let start = period.from.map(|from| self.day(from_field, from)).transpose()?;
        let end = period.until.map(|last| self.day_after(until_field, last)).transpose()?;
        Ok(Some(PeriodChange { id: Change::Keep, start, end: Change::set_or_keep(end) }))
    }

    fn day(&self, field: Field, date: LocalDate) -> Result<DayStart, RowError> {
        day_start(date, &self.zone, "").map_err(|_| invalid_date(field, Invalid::DateOutOfRange))
    }

    fn day_after(&self, field: Field, last: LocalDate) -> Result<DayStart, RowError> {
        day_after(last, &self.zone, "").map_err(|_| invalid_date(field, Invalid::DateOutOfRange))
    }
}

fn pays_for_members(view: &ReadView<'_>, member: &MemberRow) -> bool {
    let team = member.team.as_ref().and_then(|name| query::team_by_name(view.store, name));
    team.is_some_and(|team| !team.paying_months().0.is_empty())
}

fn local_date(field: Field, moment: Moment, zone: &TimeZoneName) -> Result<LocalDate, RowError> {
    let date = match moment {
        Moment::Local(at) => at.date().to_string().parse().ok(),
        Moment::Exact(at) => {
            let ms = u64::try_from(at.as_millisecond()).ok();
            ms.map(|ms| LocalTime::of(Instant::from_ms(ms), zone).date)
        }
    };
    date.ok_or_else(|| invalid_date(field, Invalid::DateOutOfRange))
}

fn begins_on<Id: Copy + Eq>(timeline: &Timeline<Id>, date: LocalDate) -> bool {
    timeline.steps().iter().any(|step| step.day.date == date && step.status.id().is_some())
}

fn invalid_date(field: Field, why: Invalid) -> RowError {
    RowError::new(field, "invalid_date", why.to_string())
}

/// The column whose date caused a refusal; `None` if several could have.
pub(super) fn refused_column(dates: &ImportedDates, refusal: &Refusal) -> Option<Field> {
    let columns = [
        (Field::PlanFrom, dates.plan.and_then(|change| change.start)),
        (Field::PlanUntil, dates.plan.and_then(|change| change.end.value())),
        (Field::TeamFrom, dates.team.and_then(|change| change.start)),
        (Field::TeamUntil, dates.team.and_then(|change| change.end.value())),
        (Field::MembershipUntil, dates.end),
    ];
    let further =
        dates.further_periods().iter().map(|period| (column_of(&period.kind), Some(period.start)));
    let could_cause = |date: LocalDate| match refusal {
        Refusal::MonthClosed(_, month) => Month::of(date) == *month,
        _ => true,
    };

    let all = columns.into_iter().chain(further);
    let mut suspects = all.filter(|(_, day)| day.is_some_and(|day| could_cause(day.date)));
    let (first, _) = suspects.next()?;
    suspects.next().is_none().then_some(first)
}

pub(super) fn column_of(kind: &PeriodKind) -> Field {
    match kind {
        PeriodKind::Plan(_) => Field::LaterPlans,
        PeriodKind::Team(_) => Field::LaterTeams,
        PeriodKind::Pause => Field::Pauses,
        PeriodKind::Absence => Field::Absences,
    }
}
