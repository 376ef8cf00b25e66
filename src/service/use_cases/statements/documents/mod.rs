//! Invoices as documents: the issued ones, and the drafts of what is left to issue.
//!
//! ```text
//! a statement ─ less early invoices ─▶ drafts ─ issuing ─▶ stored invoices
//!                                         └────────┬────────────┘
//!                                                  ▼
//!                                  the API, the pages and a program's file
//! ```

mod credits;
mod drafts;
mod file;
mod line;

use mesto_booking::Store;
use mesto_booking::model::{InvoiceHead, IssuedInvoice, NamedLine, PriceList, Recipient};
use mesto_booking::rules::statements::invoices;
use mesto_booking::values::{Amount, Code, InvoiceId, Month};

pub(crate) use self::file::percentage;
pub use self::file::{FileInvoice, FileRow, InvoiceFile};

/// An issued invoice, or a draft.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Document {
    /// `None` for a draft.
    pub id: Option<InvoiceId>,
    pub number: String,
    /// Whether that is of the owner's sequence.
    pub is_in_sequence: bool,
    pub head: InvoiceHead,
    /// Empty once it is erased.
    pub recipient: Recipient,
    pub lines: Vec<NamedLine>,
}

impl Document {
    /// Reads an issued invoice. `prices` fill in the currency, accounts and tax rates that it lacks.
    pub(crate) fn issued(store: &dyn Store, prices: &PriceList, invoice: &IssuedInvoice) -> Self {
        let mut head = invoice.head;
        if head.currency.code().is_none() {
            head.currency = prices.currency(head.month());
        }

        let mut lines = invoices::named_lines(store, invoice);
        for NamedLine { line, .. } in &mut lines {
            let price = line.code.as_ref().and_then(|code| prices.price(code, line.price_month));
            line::fill_in_account(line, price, prices);
        }

        Self {
            id: Some(invoice.id),
            number: invoice.number.to_string(),
            is_in_sequence: invoice.is_in_sequence,
            head,
            recipient: invoices::recipient(store, head.payer, invoice.id).unwrap_or_default(),
            lines,
        }
    }

    /// The net total, without the lines that have no price.
    pub fn total(&self) -> Amount {
        self.lines.iter().map(|named| named.line.amount()).sum()
    }

    /// The codes that it lacks a price for, each with the month that needs one.
    pub(crate) fn missing_prices<'a>(
        &'a self,
        prices: &'a PriceList,
    ) -> impl Iterator<Item = (&'a Code, Month)> {
        self.lines.iter().filter_map(|named| missing_price(named, prices))
    }
}

fn missing_price<'a>(named: &'a NamedLine, prices: &PriceList) -> Option<(&'a Code, Month)> {
    let line = &named.line;
    let code = line.code.as_ref().filter(|_| line.unit_amount.is_none())?;
    prices.price(code, line.price_month).is_none().then_some((code, line.price_month))
}

/// A line's whole text, such as `Resident · Anna · 2027-03-17 – 2027-03-31 · 15/31 × 310.00`.
pub fn description(named: &NamedLine) -> String {
    let subject = named.text.as_ref().unwrap_or(&named.line.subject);
    let parts = std::iter::once(subject).chain(&named.name).chain(&named.line.details);
    parts.map(String::as_str).collect::<Vec<_>>().join(" · ")
}
