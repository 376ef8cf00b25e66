//! The bodies of invoices. A response has the same rows as the export without a program.

use mesto_booking::model::NamedLine;
use mesto_booking::values::Currency;
use mesto_service::Failure;
use mesto_service::use_cases::statements::documents::description;
use mesto_service::use_cases::{Document, InvoiceRequest};
use serde::{Deserialize, Serialize};
use serde_json::Number;
use utoipa::ToSchema;

use super::billing::BillingBody;
use super::price::first_month;
use crate::memberships::wire::{allowance::decimal, dates::text_of};
use crate::wire::Fields;

/// An invoice to issue now.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewInvoice {
    /// The id of the member, the team or the outside customer.
    pub payer: String,
    /// Its date, in an open month; today if left out.
    #[serde(default)]
    #[schema(format = Date)]
    pub date: Option<String>,
    /// The last month that it covers, at most 12 after its date. If left out, it has the payer's drafts up to the month of its date.
    #[serde(default)]
    #[schema(example = "2027-04")]
    pub until: Option<String>,
}

impl NewInvoice {
    pub fn parse(&self) -> Result<InvoiceRequest, Failure> {
        let mut fields = Fields::new();
        let payer = self.payer.trim().parse().ok();
        if payer.is_none() {
            fields.refuse(
                "/payer",
                "malformed",
                "must be the id of a member, a team or a customer",
            );
        }

        let date = self.date.as_deref().and_then(|date| fields.parse("/date", date.trim()));
        let until = first_month(&mut fields, "/until", self.until.as_deref());
        fields.finish(payer.map(|payer| InvoiceRequest { payer, date, until, shown_total: None }))
    }
}

/// An issued invoice, or the draft of what a payer still owes for a month. Amounts are net decimal strings.
#[derive(Debug, Serialize, ToSchema)]
pub struct InvoiceBody {
    /// `null` for a draft.
    pub id: Option<String>,
    /// Whether it is issued, and so never changes. A draft of a closed month waits for a price, or has none.
    pub issued: bool,
    /// Its number. With the owner's own sequence, a draft gets another one when it is issued.
    #[schema(example = "INV-202703-5K2000")]
    pub number: String,
    /// The month of its date.
    #[schema(example = "2027-03")]
    pub month: String,
    /// Whether that month is closed. Until then, a draft can change.
    pub closed: bool,
    /// The month's last day, unless it was issued earlier.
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
    /// The first day that it covers. Booked time has the days of its month.
    #[schema(format = Date)]
    pub from: String,
    /// The last day that it covers.
    #[schema(format = Date)]
    pub until: String,
}

impl InvoiceBody {
    pub fn show(document: &Document, is_month_closed: bool) -> Self {
        let Document { id, number, head, recipient, lines, .. } = document;
        Self {
            id: text_of(*id),
            issued: id.is_some(),
            number: number.clone(),
            month: head.month().to_string(),
            closed: is_month_closed,
            date: Some(head.date.to_string()),
            due_date: Some(head.due_date.to_string()),
            payer: head.payer.to_string(),
            name: unless_empty(&recipient.name),
            email: unless_empty(&recipient.email),
            customer_ref: text_of(recipient.customer_ref.as_ref()),
            billing: recipient.billing.clone().map(BillingBody::show),
            currency: text_of(head.currency.code()),
            total: head.currency.text(document.total()),
            complete: lines.iter().all(|named| named.line.unit_amount.is_some()),
            lines: lines.iter().map(|named| InvoiceLineBody::show(named, head.currency)).collect(),
        }
    }
}

impl InvoiceLineBody {
    fn show(named: &NamedLine, currency: Currency) -> Self {
        let line = &named.line;
        Self {
            description: description(named),
            code: text_of(line.code.as_ref()),
            quantity: decimal(line.quantity),
            unit_amount: line.unit_amount.map(|amount| currency.text(amount)),
            amount: line.unit_amount.map(|_| currency.text(line.amount())),
            account: text_of(line.account.as_ref()),
            tax: text_of(line.tax.as_ref()),
            corrects: text_of(line.corrects),
            from: line.from.to_string(),
            until: line.until.to_string(),
        }
    }
}

fn unless_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}
