//! Works out drafts: what is due on a statement, less what early invoices have of it.

use mesto_booking::model::{InvoiceEntry, InvoiceHead, Line, NamedLine, Payer, Recipient};
use mesto_booking::rules::statements::early;
use mesto_booking::values::{Amount, LocalDate, Month};

use super::Document;
use super::line::named_line;
use crate::use_cases::statements::invoices::by_recipient;
use crate::use_cases::{Invoice, Statement};

/// One payer's part of an early invoice, from the statement of one month.
#[derive(Debug, Default)]
pub(crate) struct EarlyPart {
    pub(crate) recipient: Option<Recipient>,
    pub(crate) lines: Vec<NamedLine>,
    /// The statement's lines that it takes, also those that cost nothing.
    pub(crate) covered: Vec<InvoiceEntry>,
    /// How many lines stay in the draft, because they have no price.
    pub(crate) unpriced: usize,
}

impl Statement {
    /// The invoices that closing the month leaves, in the order of the statement.
    pub(crate) fn drafts(&self) -> Vec<Document> {
        let outstanding = self.outstanding();
        let invoices = by_recipient(self.entries.iter().zip(outstanding.iter().map(Vec::as_slice)));
        invoices.iter().filter_map(|invoice| self.draft(invoice)).collect()
    }

    /// A payer's lines of this month for an invoice that is issued now. With `until`, it leaves
    /// the fees of a later month.
    pub(crate) fn early_part(&self, head: &InvoiceHead, until: Option<Month>) -> EarlyPart {
        let outstanding = self.outstanding();
        let invoices = by_recipient(self.entries.iter().zip(outstanding.iter().map(Vec::as_slice)));
        let Some(invoice) = invoices.iter().find(|invoice| invoice.payer == head.payer) else {
            return EarlyPart::default();
        };

        let mut part = EarlyPart { recipient: Some(invoice.recipient()), ..EarlyPart::default() };
        for (entry, line, owed) in invoice.owed() {
            if until.is_some_and(|until| line.advance.is_some_and(|fee| until < fee.month)) {
                continue;
            }
            let Some(invoiced) = early::as_invoiced(self.month, line) else {
                part.unpriced += usize::from(line.is_to_invoice());
                continue;
            };

            let owner = entry.figures.payer;
            part.covered.push(InvoiceEntry::Covers {
                owner,
                month: self.month,
                line: Box::new(invoiced),
            });
            if line.is_to_invoice() {
                part.lines.push(named_line(self, head, (entry, line, owed)));
            }
        }
        part
    }

    /// The head of a payer's invoice that is dated in this month.
    pub(crate) fn head_on(&self, payer: Payer, date: LocalDate, is_early: bool) -> InvoiceHead {
        let settings = self.prices.invoicing.of(Month::of(date));
        let due_date = date.plus_days(settings.due_days.into()).unwrap_or(date);
        InvoiceHead { payer, date, due_date, currency: settings.currency, is_early }
    }

    /// For each entry, the lines that no early invoice has.
    fn outstanding(&self) -> Vec<Vec<Line>> {
        let entries = self.entries.iter();
        entries
            .map(|it| early::outstanding(&self.prices, self.month, &it.figures.lines, &it.early))
            .collect()
    }

    /// `None` if nothing is to be invoiced.
    fn draft(&self, invoice: &Invoice<'_>) -> Option<Document> {
        let head = self.head_on(invoice.payer, self.month.dates().last()?, false);

        // Programs find the months from before an upgrade as they were, with the fees that lack a code.
        let keeps_all = self.prices.first_priced_by_booking.is_none_or(|first| self.month < first);
        let wanted = invoice
            .owed()
            .filter(|(_, line, owed)| line.is_to_invoice() || (keeps_all && owed.cost.is_none()));
        let mut lines: Vec<_> = wanted.map(|owed| named_line(self, &head, owed)).collect();

        // An invoice that was numbered without a price may have turned out to be free. It gets one
        // line of 0, so that the numbers have no gap.
        if lines.is_empty() && invoice.closed_number.is_some() {
            let first = invoice.owed().find(|(_, line, _)| line.code.is_some())?;
            let mut free = named_line(self, &head, first);
            free.line.unit_amount = Some(Amount::ZERO);
            lines.push(free);
        }

        (!lines.is_empty()).then(|| Document {
            id: None,
            number: invoice
                .closed_number
                .map_or_else(|| head.derived_number(), ToString::to_string),
            is_in_sequence: invoice.closed_number.is_some(),
            head,
            recipient: invoice.recipient(),
            lines,
        })
    }
}
