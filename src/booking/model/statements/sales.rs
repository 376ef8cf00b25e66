//! Sales: passes, the dates of plans, assigned desks and teams.
//!
//! Their records outlive the things that were sold.

use super::line::{Item, Line};
use crate::model::{Desk, DeskKind, DeskKinds, Pass, Period};
use crate::values::{Added, DeskId, Instant, Interval, Label, LocalDate, MembershipPlanId, Month};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SoldPass {
    /// As it was given.
    pub pass: Pass,
    pub date: LocalDate,
}

impl SoldPass {
    pub(crate) fn line(&self) -> Line {
        let allowance = self.pass.allowance;
        let mut line =
            Line::new(Item::PassGiven(self.pass.id), allowance.kinds, Some(allowance.unit), 1);
        line.included = allowance.quantity().map(i64::from);
        line.from = Some(self.date);
        self.describe(&mut line);
        line
    }

    /// Adds the pass's name and last date to a line about it.
    pub(crate) fn describe(&self, line: &mut Line) {
        line.until = self.pass.expires_on;
        line.note = self.pass.name.cloned().map(String::from);
        line.code = self.pass.code.clone();
    }
}

/// The dates on which a team existed, or a desk was assigned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SalesPeriod {
    pub(crate) first: Month,
    /// `None` if it began before format 9.
    pub(crate) from: Option<LocalDate>,
    pub(crate) until: Option<LocalDate>,
}

impl SalesPeriod {
    pub(crate) fn starting(date: LocalDate) -> SalesPeriod {
        SalesPeriod { first: Month::of(date), from: Some(date), until: None }
    }

    pub(crate) fn first_day(self) -> LocalDate {
        self.from.or(self.first.dates().next()).unwrap_or(LocalDate::LAST)
    }

    pub(crate) fn dates(self) -> Period {
        Period { from: Some(self.first_day()), until: self.until }
    }

    /// Its line for a month that it touches.
    pub(crate) fn line(self, item: Item, month: Month) -> Option<Line> {
        let within = |date: Option<LocalDate>| date.filter(|date| Month::of(*date) == month);
        let touches =
            self.first <= month && self.until.is_none_or(|until| month <= Month::of(until));
        touches.then(|| Line {
            from: within(self.from),
            until: within(self.until),
            ..Line::new(item, DeskKinds::default(), None, 1)
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AssignmentPeriod {
    pub(crate) desk: DeskId,
    /// The date in its key.
    pub(crate) recorded_on: LocalDate,
    /// As they were when the period began or ended.
    pub(crate) label: Label,
    pub(crate) kind: DeskKind,
    pub(crate) period: SalesPeriod,
    pub(crate) changed_at: Instant,
    /// Set if staff have entered its dates: from the first day's start to the last day's end.
    pub(crate) during: Added<10, Interval>,
    /// When it began, if it has been ended or resumed without dates since.
    pub(crate) began_at: Added<10, Instant>,
}

impl AssignmentPeriod {
    /// A record of a desk as it is now, without entered dates.
    pub(crate) fn new(
        desk: &Desk,
        recorded_on: LocalDate,
        period: SalesPeriod,
        now: Instant,
    ) -> AssignmentPeriod {
        AssignmentPeriod {
            desk: desk.id,
            recorded_on,
            label: desk.label.clone(),
            kind: desk.kind(),
            period,
            changed_at: now,
            during: Added(None),
            began_at: Added(None),
        }
    }

    /// When it began. One that ended before format 10 does not know that, and counts as old.
    pub(crate) fn start(&self) -> Instant {
        let entered = self.during.get().map(Interval::starts);
        let recorded = if self.period.until.is_none() { self.changed_at } else { Instant::EPOCH };
        self.began_at.get().or(entered).unwrap_or(recorded)
    }

    /// When an ended one ended.
    pub(crate) fn end(&self) -> Instant {
        self.during.get().map_or(self.changed_at, Interval::ends)
    }
}

/// The changes of a member's own plan within a month.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PlanDates {
    /// At most one a date, in order.
    pub(crate) changes: Vec<PlanChanged>,
    /// The last date of the month's plan, if it does not go on.
    pub(crate) until: Option<LocalDate>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PlanChanged {
    pub(crate) date: LocalDate,
    pub(crate) at: Instant,
    pub(crate) before: Option<MembershipPlanId>,
}
