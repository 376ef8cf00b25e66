//! Issued invoices. Their figures never change, and the names on them can be erased.
//!
//! The proposer works out an invoice and its texts. `apply` only checks that nothing was issued in
//! the meantime, numbers it and stores it.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::billing::Billing;
use super::line::{Item, Line, Payer};
use crate::values::{Amount, Code, Currency, ExtraId, InvoiceId, LocalDate, Month, Name, Since};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssuedInvoice {
    pub since: Since<13>,
    pub id: InvoiceId,
    pub number: Code,
    /// Whether the number is of the owner's sequence.
    pub is_in_sequence: bool,
    pub head: InvoiceHead,
    pub lines: Vec<InvoiceLine>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoiceHead {
    pub payer: Payer,
    /// It is listed under the month of this date.
    pub date: LocalDate,
    pub due_date: LocalDate,
    pub currency: Currency,
    /// Whether it is issued on request, before its month is closed.
    pub is_early: bool,
}

impl InvoiceHead {
    pub fn month(&self) -> Month {
        Month::of(self.date)
    }

    /// Such as `INV-202703-5K2000`: the number without a sequence. It depends only on the month and
    /// the payer, so a draft has it already.
    pub fn derived_number(&self) -> String {
        format!("INV-{}-{}", self.month().to_string().replace('-', ""), self.short_id())
    }

    /// Such as `PREVIEW-03-5K2000`. A trial import must not take the number of the real invoice.
    pub fn preview_number(&self) -> String {
        format!("PREVIEW-{:02}-{}", self.date.month(), self.short_id())
    }

    fn short_id(&self) -> String {
        let id = self.payer.to_string().to_ascii_uppercase();
        let digits = id.rsplit('_').next().unwrap_or_default().trim_start_matches('0');
        format!("{digits:0>1}")
    }
}

/// A line in the words and figures that an accounting program gets. It names no person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoiceLine {
    /// Whose it is. A company's invoice has the lines of those whom it pays for.
    pub owner: Payer,
    pub item: Item,
    pub code: Option<Code>,
    /// The thing sold. The text of a charge or a credit is in [`InvoiceNames`], and replaces this.
    pub subject: String,
    /// Its dates, its tariff and its calculation.
    pub details: Vec<String>,
    /// The days that it covers.
    pub from: LocalDate,
    pub until: LocalDate,
    /// The closed month whose invoice it corrects.
    pub corrects: Option<Month>,
    /// In hundredths. With the unit amount, it makes the line's amount exactly.
    pub quantity: i64,
    /// `None` if the line has no price.
    pub unit_amount: Option<Amount>,
    pub account: Option<Code>,
    pub tax: Option<Name>,
    /// The month whose price fills in an account or a tax rate that it lacks.
    pub price_month: Month,
    /// Whether it is a fee that an accounting program could repeat by itself.
    pub is_repeated: bool,
}

impl InvoiceLine {
    /// Zero without a price.
    pub fn amount(&self) -> Amount {
        Amount(self.unit_amount.map_or(0, |price| price.0 * i128::from(self.quantity)) / 100)
    }
}

/// Whom an invoice is addressed to. Its texts are empty if they were erased before it was issued.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recipient {
    /// The name in the billing details, or else the payer's own.
    pub name: String,
    pub email: String,
    pub customer_ref: Option<Code>,
    pub billing: Option<Billing>,
}

/// All that one invoice says about one person or team.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoiceNames {
    /// The invoice's month, from whose end the names are kept.
    pub month: Month,
    pub recipient: Option<Recipient>,
    /// Their name on the lines that another pays for them.
    pub name: Option<String>,
    /// The texts of their charges and credits.
    pub charges: BTreeMap<ExtraId, String>,
}

/// A line of an invoice, with the words that can be erased.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedLine {
    pub line: InvoiceLine,
    /// The name of its owner, if another pays it.
    pub name: Option<String>,
    /// The text of a charge or a credit.
    pub text: Option<String>,
}

/// A line of a statement that an early invoice has, with its amount.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct EarlyLine {
    /// The payer whose statement has it.
    pub(crate) owner: Payer,
    /// The log index of the invoice. A fee keeps the price that it had then.
    pub(crate) index: u64,
    /// The first open month at that time. No earlier statement can have the line.
    pub(crate) first_open: Month,
    pub(crate) line: Line,
}

/// One of the things that a new invoice stores.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvoiceEntry {
    Line(Box<NamedLine>),
    /// A line of its owner's statement of a month that an early invoice has.
    Covers {
        owner: Payer,
        month: Month,
        line: Box<Line>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewInvoice {
    pub head: InvoiceHead,
    pub recipient: Recipient,
    /// The log indexes at which its first entries were staged, if one command cannot hold all.
    pub staged: Vec<u64>,
    pub entries: Vec<InvoiceEntry>,
}

/// The state that an early invoice was worked out in. It is refused in any other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoiceBasis {
    pub last_invoice: Option<InvoiceId>,
    pub first_open: Month,
}

/// How far the invoices of closed months are issued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Issuing {
    /// Up to this month, every invoice is issued that has its prices.
    pub(crate) last_done: Month,
    /// Rises when a closed month gets a price, for which an invoice may have waited.
    pub revision: u32,
    /// The first month whose invoices are numbered when they are issued. Earlier ones were numbered
    /// by their closing.
    pub(crate) first_numbered: Option<Month>,
}

impl Default for Issuing {
    fn default() -> Self {
        Issuing { last_done: Month::FIRST, revision: 0, first_numbered: None }
    }
}

impl Issuing {
    /// Whether the invoices of a closed month get their numbers when they are issued.
    pub fn numbers(&self, month: Month) -> bool {
        self.first_numbered.is_some_and(|first| first <= month)
    }
}
