//! Looks up issued invoices, the next number, and the closed months whose invoices are not issued.

use std::collections::BTreeMap;

use crate::model::{
    ClosedMonths, InvoiceBasis, InvoiceNames, IssuedInvoice, Issuing, Item, NamedLine, Payer,
    Recipient, Sequence,
};
use crate::store::{Store, keys};
use crate::values::{Added, Code, InvoiceId, Month};

impl Issuing {
    pub fn get(store: &dyn Store) -> Issuing {
        keys::ISSUING.get_or_default(store)
    }
}

/// The first closed month whose invoices are still to be issued.
pub fn next_to_issue(store: &dyn Store) -> Option<Month> {
    let last_done = Issuing::get(store).last_done;
    let last_closed = ClosedMonths::get(store).last.filter(|last| last_done < *last)?;

    let mut months = keys::CLOSED_PAYER.months_after(store, last_done);
    months.extend(keys::EARLY_LINES.months_after(store, last_done));
    months.first().copied().filter(|month| *month <= last_closed)
}

/// The state that a payer's early invoice needs; `None` while a month is being closed or issued, or
/// the fees of a former program are being recorded.
pub fn basis(store: &dyn Store, payer: Payer) -> Option<InvoiceBasis> {
    let months = ClosedMonths::get(store);
    let is_busy = months.closing.is_some()
        || next_to_issue(store).is_some()
        || super::opening::is_being_recorded(store);
    let last_invoice = keys::LAST_INVOICE.get(store, payer).map(|(_, id)| id);
    (!is_busy).then_some(InvoiceBasis { last_invoice, first_open: months.first_open() })
}

pub fn by_id(store: &dyn Store, id: InvoiceId) -> Option<IssuedInvoice> {
    keys::INVOICE.get(store, id)
}

/// The invoices that are dated in a month, by payer and then oldest first.
pub fn of_month(store: &dyn Store, month: Month) -> Vec<InvoiceId> {
    keys::INVOICE_OF_MONTH.all_under(store, month)
}

/// As [`of_month`], for one payer.
pub fn of_payer_in(store: &dyn Store, payer: Payer, month: Month) -> Vec<InvoiceId> {
    keys::INVOICE_OF_MONTH.all_of(store, (month, payer))
}

/// At most `limit` of a payer's invoices, newest first.
pub fn newest_of(
    store: &dyn Store,
    payer: Payer,
    before: Option<InvoiceId>,
    limit: usize,
) -> Vec<InvoiceId> {
    keys::INVOICE_OF_PAYER.newest_of(store, payer, before, limit)
}

/// The next payer who has an invoice, with their last one.
pub fn next_invoiced(store: &dyn Store, after: Option<Payer>) -> Option<(Payer, InvoiceId)> {
    keys::LAST_INVOICE.list(store, after, 1).pop()
}

/// Whether the invoice that a month's closing leaves for a payer is issued.
pub fn has_closing_invoice(store: &dyn Store, month: Month, payer: Payer) -> bool {
    keys::CLOSING_INVOICE.contains(store, (month, payer))
}

/// Whom an invoice is addressed to; `None` once that is erased.
pub fn recipient(store: &dyn Store, payer: Payer, id: InvoiceId) -> Option<Recipient> {
    keys::INVOICE_NAMES.get(store, (payer, id))?.recipient
}

/// An invoice's lines, with the names and the texts that are not erased.
pub fn named_lines(store: &dyn Store, invoice: &IssuedInvoice) -> Vec<NamedLine> {
    let mut people = BTreeMap::<Payer, Option<InvoiceNames>>::new();

    let mut lines = Vec::new();
    for line in &invoice.lines {
        let names = people
            .entry(line.owner)
            .or_insert_with(|| keys::INVOICE_NAMES.get(store, (line.owner, invoice.id)))
            .as_ref();
        let text = match line.item {
            Item::Extra(_, id) | Item::MonthlyExtra(_, id) => {
                names.and_then(|names| names.charges.get(&id).cloned())
            }
            _ => None,
        };
        let name = names.and_then(|names| names.name.clone());
        lines.push(NamedLine { line: line.clone(), name, text });
    }
    lines
}

/// The number of the next invoice that is dated in a year; `None` without a sequence.
pub fn next_number(store: &dyn Store, year: u16) -> Option<Code> {
    let sequence = keys::ACCOUNTING.get_or_default(store).sequence?;
    Some(advanced(store, sequence, year).number_in(year))
}

/// A sequence at its next free number of a year.
pub(crate) fn advanced(store: &dyn Store, mut sequence: Sequence, year: u16) -> Sequence {
    let first_unused = last_number(store, &sequence.prefix_in(year)) + 1;
    let is_of_other_year = sequence.year.is_some_and(|own| own != year);
    sequence.next = if is_of_other_year { first_unused } else { sequence.next.max(first_unused) };
    sequence.year = Added(sequence.has_year().then_some(year));

    // `2028` and 1 make the same number as no prefix and 20280001.
    while is_used(store, sequence.number_in(year).as_str()) {
        sequence.next += 1;
    }
    sequence
}

/// The last number that an invoice has got behind a prefix, or 0.
pub(crate) fn last_number(store: &dyn Store, prefix: &str) -> u32 {
    keys::LAST_INVOICE_NUMBER.get(store, key_of(prefix)).unwrap_or(0)
}

pub(crate) fn is_used(store: &dyn Store, number: &str) -> bool {
    keys::USED_INVOICE_NUMBER.contains(store, key_of(number))
}

/// A prefix or a number as a key.
pub(crate) fn key_of(text: &str) -> [u8; 32] {
    blake3::hash(text.as_bytes()).into()
}
