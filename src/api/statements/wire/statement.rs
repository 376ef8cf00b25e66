//! The statement of a month, and the reason for a waiver.

use mesto_booking::values::Notice;
use mesto_service::Failure;
use mesto_service::use_cases::{Statement, StatementRow};
use serde::{Deserialize, Serialize};
use serde_json::Number;
use utoipa::ToSchema;

use crate::{
    memberships::wire::allowance::{decimal, kind_names},
    wire::{Fields, show_utc},
};

/// The lines to invoice for a month.
#[derive(Debug, Serialize, ToSchema)]
pub struct StatementBody {
    /// The local month.
    #[schema(example = "2026-03")]
    pub month: String,
    /// When it was closed; `null` while it is open.
    #[schema(format = DateTime)]
    pub closed_at: Option<String>,
    /// Teams, members and outside customers, each oldest first.
    pub lines: Vec<StatementLineBody>,
}

/// One thing to invoice, as in the statement's file. Hours have up to two decimals.
#[derive(Debug, Serialize, ToSchema)]
pub struct StatementLineBody {
    /// The id of the team, the member or the outside customer.
    pub payer: String,
    /// The name of the team in that month.
    pub team: Option<String>,
    /// The payer's address.
    pub email: Option<String>,
    /// The payer's name.
    pub name: Option<String>,
    /// The name of the plan in that month.
    pub plan: Option<String>,
    /// `team`, `team_allowance`, `plan`, `plan_allowance`, `pass_used`, `pass_given`, `assigned_desk`, `unlimited`, `guests`,
    /// `outside_guest`, `extra` or `correction`.
    pub item: String,
    /// Its kinds of desks; all if empty.
    pub kinds: Vec<String>,
    /// `hours`, `days`, `months`, `items` for an extra, or `bookings` for agreed amounts. Hours that have reached a day's cap count as `days`.
    pub unit: String,
    /// The amount of an allowance, or of a pass that was given; `null` without a limit.
    #[schema(value_type = Option<f64>)]
    pub included: Option<Number>,
    /// Without the overage. In a correction it is a difference, and may be negative.
    #[schema(value_type = Option<f64>)]
    pub used: Option<Number>,
    /// Likewise; `null` for an item that cannot have any.
    #[schema(value_type = Option<f64>)]
    pub overage: Option<Number>,
    /// The date on which a pass was given, or on which a plan, a team or an assignment began, if that was in the month.
    #[schema(format = Date)]
    pub from: Option<String>,
    /// The last date of a pass, or of a plan, a team or an assignment that ended in the month.
    #[schema(format = Date)]
    pub until: Option<String>,
    /// The name of a pass or an extra, or the label of a desk; or `day price`, `20% off` or `agreed`. In a correction it begins with the item that is corrected.
    pub note: Option<String>,
    /// The closed month that a correction is for.
    #[schema(example = "2026-02")]
    pub corrects: Option<String>,
    /// The amount to invoice: months, the number of passes or extras, an allowance's overage, or an outside customer's hours. 0 for anything else.
    #[schema(value_type = f64)]
    pub quantity: Number,
    /// The code of its plan, team, allowance, pass or desk.
    pub code: Option<String>,
    /// The payer's customer number.
    pub customer_ref: Option<String>,
    /// The slug of its space; `null` where it spans several.
    pub space: Option<String>,
    /// The id of the team that is invoiced for it, in place of the member; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paid_by: Option<String>,
    /// The number that its invoice has got at the closing; left out without a sequence of numbers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub invoice_number: Option<String>,
    /// The month of a fee in advance, or of a correction of one; left out on other lines.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "2026-04")]
    pub fee_month: Option<String>,
    /// The net price of one unit, as a decimal string. Only administrators get it, on a line that is owed and has a price.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unit_amount: Option<String>,
    /// The net amount of the line, prorated if that is chosen. It comes with `unit_amount`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<String>,
}

/// A waiver.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WaiveRequest {
    /// Why the booking is not charged. Its user and staff can read it.
    #[schema(min_length = 1, example = "The projector was broken")]
    pub reason: String,
}

impl WaiveRequest {
    pub fn parse(&self) -> Result<Notice, Failure> {
        let mut fields = Fields::new();
        let reason = fields.text("/reason", &self.reason);
        fields.finish(reason)
    }
}

impl StatementBody {
    pub fn show(statement: &Statement) -> Self {
        Self {
            month: statement.month.to_string(),
            closed_at: statement.closed_at.map(show_utc),
            lines: StatementRow::all(statement).map(StatementLineBody::show).collect(),
        }
    }
}

impl StatementLineBody {
    pub(crate) fn show(row: StatementRow<'_>) -> Self {
        let cost = row.line.owed.and_then(|owed| owed.cost);
        Self {
            payer: row.payer.to_string(),
            team: row.team.map(str::to_owned),
            email: row.email.map(str::to_owned),
            name: row.name.map(str::to_owned),
            plan: row.plan.map(str::to_owned),
            item: row.item.to_owned(),
            kinds: kind_names(row.line.kinds),
            unit: row.unit.to_owned(),
            included: row.included.map(decimal),
            used: row.used.map(decimal),
            overage: row.overage.map(decimal),
            from: row.from.map(|date| date.to_string()),
            until: row.until.map(|date| date.to_string()),
            note: row.note,
            corrects: row.line.corrects.map(|month| month.to_string()),
            quantity: decimal(row.quantity),
            code: row.code.map(str::to_owned),
            customer_ref: row.customer_ref.map(str::to_owned),
            space: row.space.map(str::to_owned),
            paid_by: row.paid_by.map(|(team, _)| team.to_string()),
            invoice_number: row.invoice_number.map(ToString::to_string),
            fee_month: row.line.advance.map(|advance| advance.month.to_string()),
            unit_amount: cost.map(|cost| cost.currency.text(cost.unit_amount)),
            amount: cost.map(|cost| cost.currency.text(cost.amount)),
        }
    }
}
