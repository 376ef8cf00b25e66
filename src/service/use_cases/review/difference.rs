//! The contents of a review.

use mesto_booking::model::{DeskKind, Payer, Period, Series};
use mesto_booking::query::terms::MemberTimeline;
use mesto_booking::values::{LocalDate, Month};

use crate::shared::ShownBooking;
use crate::use_cases::{PayerStatement, StatementRow, TimePrice};

/// The difference that a change makes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Review {
    /// The affected payers, in the order of a statement.
    pub payers: Vec<PayerChange>,
    /// What time that is not included would cost from now on.
    pub prices: Vec<GroupPrices>,
    /// In order of start, with those of series.
    pub bookings: Vec<AffectedBooking>,
    pub series: Vec<AffectedSeries>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PayerChange {
    /// The id of an account or a team that the change creates will be another once it is saved.
    pub payer: Payer,
    pub name: String,
    pub is_new: bool,
    /// The open months whose lines differ, in order.
    pub months: Vec<MonthChange>,
    /// Set for a member whose plans, teams, desks, pauses or end differ.
    pub timeline: Option<TimelineChange>,
    pub warnings: Vec<Warning>,
}

/// The prices that change for everybody with one plan and one team, or without.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupPrices {
    pub plan: Option<String>,
    pub team: Option<String>,
    pub changes: Vec<TimePriceChange>,
}

/// The price of an hour or a day. It is `None` where there is nothing to pay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TimePriceChange {
    pub kind: DeskKind,
    /// The label of a place whose price is not that of its kind.
    pub place: Option<String>,
    pub from: Month,
    pub before: Option<TimePrice>,
    pub after: Option<TimePrice>,
}

/// All lines of one payer, in consecutive months that change in the same way.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MonthChange {
    pub first: Month,
    /// `None` if every later month changes in this way.
    pub last: Option<Month>,
    pub before: Option<PayerStatement>,
    pub after: Option<PayerStatement>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TimelineChange {
    pub before: MemberTimeline,
    pub after: MemberTimeline,
}

/// Something about a member's new terms that is rarely meant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Warning {
    /// No plan and no team limits the member on these days, so they book for free.
    Unlimited(Period),
    /// The month's bookings exceed an allowance that permits no overage.
    OverLimit(Month),
    /// The desk with this label is still invoiced from a day on which the member has no plan left.
    DeskWithoutPlan(String, LocalDate),
    /// Likewise for the monthly extra with this name.
    ExtraWithoutPlan(String, LocalDate),
    /// The membership had this last day, and now has none.
    EndRemoved(LocalDate),
    /// The member joins a team that pays, but the whole fee of this month stays with its first payer.
    FeeNotPaidByTeam(Month),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AffectedBooking {
    pub shown: ShownBooking,
    /// The name of its member.
    pub member: String,
    pub effect: BookingEffect,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum BookingEffect {
    Cancelled,
    Restored,
    /// It stays, although the new terms would not allow it. It may be over.
    Uncovered,
    /// It is made for somebody on the waitlist.
    Booked,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AffectedSeries {
    /// As the change leaves it.
    pub series: Series,
    /// The name of its member, and the label of its desk.
    pub member: String,
    pub desk: String,
    /// Whether it loses its last dates. Otherwise it goes on.
    pub ends: bool,
}

impl Review {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The last month that differs from the one before it.
    pub fn last_month(&self) -> Option<Month> {
        let changes = self.payers.iter().flat_map(|payer| &payer.months);
        changes.map(|change| change.last.map_or(change.first, Month::next)).max()
    }
}

impl MonthChange {
    pub fn contains(&self, month: Month) -> bool {
        self.first <= month && self.last.is_none_or(|last| month <= last)
    }

    pub fn rows_before(&self) -> Vec<StatementRow<'_>> {
        rows(self.before.as_ref())
    }

    pub fn rows_after(&self) -> Vec<StatementRow<'_>> {
        rows(self.after.as_ref())
    }
}

fn rows(statement: Option<&PayerStatement>) -> Vec<StatementRow<'_>> {
    let Some(statement) = statement else {
        return Vec::new();
    };
    statement.figures.invoiced().map(|line| StatementRow::of(statement, line)).collect()
}

impl BookingEffect {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Cancelled => "cancelled",
            Self::Restored => "restored",
            Self::Uncovered => "uncovered",
            Self::Booked => "booked",
        }
    }
}
