//! The response bodies of invoices. They have the same rows as the export without a program.

use mesto_booking::values::{Amount, Currency};
use mesto_service::use_cases::{Draft, DraftRow, Statement};
use serde::Serialize;
use serde_json::Number;
use utoipa::ToSchema;

use super::billing::BillingBody;
use crate::memberships::wire::{allowance::decimal, dates::text_of};

/// The invoice of one payer for one month. Amounts are net decimal strings.
#[derive(Debug, Serialize, ToSchema)]
pub struct InvoiceBody {
    /// Its number. With the owner's own sequence, it gets another one at the closing.
    #[schema(example = "INV-202703-5K2000")]
    pub number: String,
    /// The month that it is for.
    #[schema(example = "2027-03")]
    pub month: String,
    /// Whether that month is closed. Until then, the invoice can change.
    pub closed: bool,
    /// The month's last day.
    #[schema(format = Date)]
    pub date: Option<String>,
    /// When it is due.
    #[schema(format = Date)]
    pub due_date: Option<String>,
    /// The id of the member, the team or the outside customer.
    pub payer: String,
    /// The name in the billing details, or else the payer's own; `null` once it is erased.
    pub name: Option<String>,
    /// The payer's address.
    pub email: Option<String>,
    /// The payer's customer number.
    pub customer_ref: Option<String>,
    /// The payer's billing details; `null` without any.
    pub billing: Option<BillingBody>,
    /// The code of its currency; `null` until the owner names one.
    #[schema(example = "EUR")]
    pub currency: Option<String>,
    /// The sum of the lines that have a price. It is negative for a credit note.
    #[schema(example = "350.00")]
    pub total: String,
    /// Whether every line has a price.
    pub complete: bool,
    /// Its lines.
    pub lines: Vec<InvoiceLineBody>,
}

/// A line of an invoice.
#[derive(Debug, Serialize, ToSchema)]
pub struct InvoiceLineBody {
    /// Its text.
    pub description: String,
    /// The code of its price.
    pub code: Option<String>,
    /// With `unit_amount`, it makes `amount` exactly.
    #[schema(value_type = f64)]
    pub quantity: Number,
    /// The price of one; `null` without a price.
    pub unit_amount: Option<String>,
    /// The amount of the line; `null` without a price.
    pub amount: Option<String>,
    /// The account of its price, or else the usual one.
    pub account: Option<String>,
    /// The tax rate of its price, or else the usual one.
    pub tax: Option<String>,
    /// The closed month that it corrects.
    pub corrects: Option<String>,
}

impl InvoiceBody {
    pub fn show(statement: &Statement, draft: &Draft<'_>) -> Self {
        let invoice = &draft.invoice;
        let currency = statement.prices.currency(statement.month);
        let (date, due_date) = statement.invoice_dates().unzip();
        let total: Amount = draft.rows.iter().map(DraftRow::amount).sum();

        Self {
            number: draft.number.clone(),
            month: statement.month.to_string(),
            closed: statement.closed_at.is_some(),
            date: text_of(date),
            due_date: text_of(due_date),
            payer: invoice.payer.to_string(),
            name: unless_empty(invoice.name),
            email: unless_empty(invoice.email),
            customer_ref: text_of(invoice.customer_ref),
            billing: invoice.billing.cloned().map(BillingBody::show),
            currency: text_of(currency.code()),
            total: currency.text(total),
            complete: draft.rows.iter().all(|row| row.unit_amount.is_some()),
            lines: draft.rows.iter().map(|row| InvoiceLineBody::show(row, currency)).collect(),
        }
    }
}

impl InvoiceLineBody {
    fn show(row: &DraftRow<'_>, currency: Currency) -> Self {
        Self {
            description: row.description.clone(),
            code: text_of(row.line.code.as_ref()),
            quantity: decimal(row.quantity),
            unit_amount: row.unit_amount.map(|amount| currency.text(amount)),
            amount: row.unit_amount.map(|_| currency.text(row.amount())),
            account: text_of(row.account),
            tax: text_of(row.tax),
            corrects: text_of(row.line.corrects),
        }
    }
}

fn unless_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}
