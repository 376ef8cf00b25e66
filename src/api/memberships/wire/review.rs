//! The response to a dry run of a change of terms.

use mesto_booking::model::Period;
use mesto_booking::query::terms::MemberTimeline;
use mesto_booking::values::{DeskId, Month};
use mesto_service::use_cases::{
    AffectedBooking, AffectedSeries, GroupPrices, PayerChange, Review, TimePrice, Warning,
};
use serde::Serialize;
use std::collections::BTreeMap;
use utoipa::ToSchema;

use super::allowance::UnitBody;
use crate::bookings::wire::booking::BookingBody;
use crate::statements::wire::statement::StatementLineBody;

/// No further month is listed once a review has this many lines.
const MAX_LINES: usize = 50_000;

/// The difference that a change would make.
#[derive(Debug, Serialize, ToSchema)]
pub struct ReviewBody {
    /// The open months whose lines would change, in order.
    pub months: Vec<ReviewMonthBody>,
    /// Whether every month after the last one listed would change as that one does.
    pub continues: bool,
    /// Whether later months are left out, because the listed ones have 50,000 lines.
    pub is_truncated: bool,
    /// The prices that would change for new bookings, where their time is not included.
    pub prices: Vec<ReviewPriceBody>,
    /// The affected bookings as they would be, in order of start.
    pub bookings: Vec<ReviewBookingBody>,
    /// The affected series.
    pub series: Vec<ReviewSeriesBody>,
    /// The assignments whose dates would change.
    pub desks: Vec<ReviewDeskBody>,
    /// Results that are rarely meant.
    pub warnings: Vec<ReviewWarningBody>,
}

/// All lines of the payers whose lines would change in a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct ReviewMonthBody {
    /// The local month.
    #[schema(example = "2027-03")]
    pub month: String,
    /// Their lines now.
    pub before: Vec<StatementLineBody>,
    /// Their lines after the change.
    pub after: Vec<StatementLineBody>,
}

/// A price that would change for everybody with one plan and one team.
#[derive(Debug, Serialize, ToSchema)]
pub struct ReviewPriceBody {
    /// The name of the plan; `null` for people without one.
    pub plan: Option<String>,
    /// The name of the team; `null` for people without one that has allowances.
    pub team: Option<String>,
    /// `desk`, `room` or `parking`.
    pub kind: String,
    /// The label of a place whose price is not that of its kind.
    pub place: Option<String>,
    /// The first month with the new price.
    #[schema(example = "2027-03")]
    pub from: String,
    /// The price now; `null` if there is nothing to pay.
    pub before: Option<TimePriceBody>,
    /// The price after the change; `null` if there is nothing to pay.
    pub after: Option<TimePriceBody>,
}

/// The net price of an hour or a day, less any percentage off.
#[derive(Debug, Serialize, ToSchema)]
pub struct TimePriceBody {
    /// What `amount` is for.
    pub unit: UnitBody,
    /// The price of one unit.
    #[schema(example = "24.00")]
    pub amount: String,
    /// The most that the hours of one booking cost on one date.
    #[schema(example = "144.00")]
    pub day_amount: Option<String>,
}

/// A booking that a change would affect.
#[derive(Debug, Serialize, ToSchema)]
pub struct ReviewBookingBody {
    /// The booking.
    #[serde(flatten)]
    pub booking: BookingBody,
    /// `cancelled`, `restored`, `booked` from the waitlist, or `uncovered`: it stays, although the new terms would not allow it.
    pub effect: String,
}

/// A series that a change would affect.
#[derive(Debug, Serialize, ToSchema)]
pub struct ReviewSeriesBody {
    /// Its id.
    pub id: String,
    /// The id of its member.
    pub user: String,
    /// Whether it would lose its last dates; otherwise it goes on.
    pub ends: bool,
}

/// The dates on which a member has a desk.
#[derive(Debug, Serialize, ToSchema)]
pub struct ReviewDeskBody {
    /// The id of the desk.
    pub id: String,
    /// Its label.
    pub label: String,
    /// The id of the member.
    pub user: String,
    /// The dates now.
    pub before: Vec<DatesBody>,
    /// The dates after the change.
    pub after: Vec<DatesBody>,
}

/// Something about a member's new terms that is rarely meant.
#[derive(Debug, Serialize, ToSchema)]
pub struct ReviewWarningBody {
    /// `unlimited`: no plan or team limits the member; `over_limit`: bookings exceed an allowance without overage;
    /// `desk_without_plan`: a desk is still invoiced; `extra_without_plan`: a monthly extra is;
    /// `end_removed`: a membership that had a last day goes on.
    /// `fee_not_paid_by_team`: the member joins a team that pays, but the whole fee of these days' month stays with its first payer.
    pub code: String,
    /// The id of the member.
    pub user: String,
    /// The days that it is about.
    pub dates: DatesBody,
}

/// Local dates, both included.
#[derive(Debug, Clone, Serialize, ToSchema)]
pub struct DatesBody {
    /// The first day; `null` if it is long ago.
    #[schema(format = Date)]
    pub from: Option<String>,
    /// The last day; `null` without one.
    #[schema(format = Date)]
    pub until: Option<String>,
}

impl DatesBody {
    pub(crate) fn show(period: Period) -> Self {
        Self {
            from: period.from.map(|date| date.to_string()),
            until: period.until.map(|date| date.to_string()),
        }
    }
}

impl ReviewBody {
    pub fn show(review: &Review) -> Self {
        let mut changes = review.payers.iter().flat_map(|payer| &payer.months);
        let first = changes.clone().map(|change| change.first).min();
        let all_months =
            first.zip(review.last_month()).into_iter().flat_map(|(first, last)| first.up_to(last));

        let mut months = Vec::new();
        let mut lines = 0;
        let mut is_truncated = false;
        for month in all_months.filter_map(|month| ReviewMonthBody::show(review, month)) {
            is_truncated = lines >= MAX_LINES;
            if is_truncated {
                break;
            }
            lines += month.before.len() + month.after.len();
            months.push(month);
        }

        Self {
            months,
            continues: !is_truncated && changes.any(|change| change.last.is_none()),
            is_truncated,
            prices: review.prices.iter().flat_map(ReviewPriceBody::all_of).collect(),
            bookings: review.bookings.iter().map(ReviewBookingBody::show).collect(),
            series: review.series.iter().map(ReviewSeriesBody::show).collect(),
            desks: review.payers.iter().flat_map(ReviewDeskBody::all_of).collect(),
            warnings: review.payers.iter().flat_map(ReviewWarningBody::all_of).collect(),
        }
    }
}

impl ReviewMonthBody {
    /// `None` if nothing changes in the month.
    fn show(review: &Review, month: Month) -> Option<Self> {
        let mut before = Vec::new();
        let mut after = Vec::new();

        let changes = review.payers.iter().flat_map(|payer| &payer.months);
        for change in changes.filter(|change| change.contains(month)) {
            before.extend(change.rows_before().into_iter().map(StatementLineBody::show));
            after.extend(change.rows_after().into_iter().map(StatementLineBody::show));
        }

        let has_lines = !before.is_empty() || !after.is_empty();
        has_lines.then(|| Self { month: month.to_string(), before, after })
    }
}

impl ReviewPriceBody {
    fn all_of(group: &GroupPrices) -> impl Iterator<Item = Self> {
        group.changes.iter().map(|change| Self {
            plan: group.plan.clone(),
            team: group.team.clone(),
            kind: change.kind.name().to_owned(),
            place: change.place.clone(),
            from: change.from.to_string(),
            before: change.before.map(TimePriceBody::show),
            after: change.after.map(TimePriceBody::show),
        })
    }
}

impl TimePriceBody {
    fn show(TimePrice { unit, amount, day_amount, currency }: TimePrice) -> Self {
        Self {
            unit: unit.into(),
            amount: currency.text(amount),
            day_amount: day_amount.map(|amount| currency.text(amount)),
        }
    }
}

impl ReviewBookingBody {
    fn show(affected: &AffectedBooking) -> Self {
        Self {
            booking: BookingBody::show(&affected.shown),
            effect: affected.effect.name().to_owned(),
        }
    }
}

impl ReviewSeriesBody {
    fn show(AffectedSeries { series, ends, .. }: &AffectedSeries) -> Self {
        Self { id: series.id.to_string(), user: series.user.to_string(), ends: *ends }
    }
}

impl ReviewDeskBody {
    fn all_of(change: &PayerChange) -> Vec<Self> {
        let Some(timeline) = &change.timeline else {
            return Vec::new();
        };
        let terms = timeline.before.desks.iter().chain(&timeline.after.desks);
        let labels: BTreeMap<_, _> = terms.map(|term| (term.id, &term.name)).collect();

        let mut all = Vec::new();
        for (desk, label) in labels {
            let before = periods_at(&timeline.before, desk);
            let after = periods_at(&timeline.after, desk);
            if before != after {
                all.push(Self {
                    id: desk.to_string(),
                    label: label.clone(),
                    user: change.payer.to_string(),
                    before: before.into_iter().map(DatesBody::show).collect(),
                    after: after.into_iter().map(DatesBody::show).collect(),
                });
            }
        }
        all
    }
}

fn periods_at(timeline: &MemberTimeline, desk: DeskId) -> Vec<Period> {
    timeline.desks.iter().filter(|term| term.id == desk).map(|term| term.period).collect()
}

impl ReviewWarningBody {
    fn all_of(change: &PayerChange) -> impl Iterator<Item = Self> {
        change.warnings.iter().map(|warning| {
            let (code, period) = match warning {
                Warning::Unlimited(period) => ("unlimited", *period),
                Warning::OverLimit(month) => (
                    "over_limit",
                    Period { from: month.dates().next(), until: month.dates().last() },
                ),
                Warning::DeskWithoutPlan(_, day) => {
                    ("desk_without_plan", Period { from: Some(*day), until: None })
                }
                Warning::ExtraWithoutPlan(_, day) => {
                    ("extra_without_plan", Period { from: Some(*day), until: None })
                }
                Warning::FeeNotPaidByTeam(month) => {
                    let days = Period { from: month.dates().next(), until: month.dates().last() };
                    ("fee_not_paid_by_team", days)
                }
                Warning::EndRemoved(last) => {
                    ("end_removed", Period { from: Some(*last), until: Some(*last) })
                }
            };
            Self {
                code: code.to_owned(),
                user: change.payer.to_string(),
                dates: DatesBody::show(period),
            }
        })
    }
}
