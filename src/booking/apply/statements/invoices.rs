//! Numbering and storing the invoices that a proposer has worked out.

use std::collections::BTreeMap;

use crate::apply::Applier;
use crate::model::{
    AccountEvent, ClosedMonths, EarlyLine, InvoiceBasis, InvoiceEntry, InvoiceHead, InvoiceNames,
    IssuedInvoice, Issuing, Item, Line, NamedLine, NewInvoice, Payer, Refusal,
};
use crate::rules::statements::{early, invoices};
use crate::store::keys;
use crate::values::{Code, InvoiceId, Month, Since};

impl Applier<'_> {
    /// Keeps some entries for an invoice that one command cannot hold.
    pub(super) fn stage_invoice(&mut self, entries: &Vec<InvoiceEntry>) -> Result<(), Refusal> {
        self.require_system()?;
        keys::STAGED_INVOICE.put(self.store, self.stamp.index, entries);
        Ok(())
    }

    pub(super) fn issue_early(
        &mut self,
        mut new: NewInvoice,
        basis: InvoiceBasis,
    ) -> Result<InvoiceId, Refusal> {
        self.require_admin()?;
        let payer = new.head.payer;
        let month = new.head.month();
        if month < basis.first_open || !new.head.is_early {
            return Err(Refusal::BadCommand);
        }
        if new.entries.is_empty() {
            return Err(Refusal::NothingToInvoice(Since));
        }

        let currency = keys::INVOICING.get_or_default(self.store).of(month).currency;
        let is_current =
            invoices::basis(self.store, payer) == Some(basis) && currency == new.head.currency;
        if !is_current {
            return Err(Refusal::InvoiceOutdated(Since));
        }

        self.take_staged(&mut new)?;
        let invoice = self.store_invoice(new);
        self.note(AccountEvent::InvoiceIssued { since: Since, invoice, payer });
        Ok(invoice)
    }

    /// Issues what closed months have left. Two nodes may propose the same, and the first counts.
    pub(super) fn issue_closed(&mut self, all: Vec<NewInvoice>) -> Result<(), Refusal> {
        self.require_system()?;
        let months = ClosedMonths::get(self.store);
        if all.iter().any(|new| new.head.is_early || !months.has(new.head.month())) {
            return Err(Refusal::BadCommand);
        }

        for mut new in all {
            self.take_staged(&mut new)?;
            let key = (new.head.month(), new.head.payer);
            if !keys::CLOSING_INVOICE.contains(self.store, key) {
                keys::CLOSING_INVOICE.insert(self.store, key);
                self.store_invoice(new);
            }
        }
        Ok(())
    }

    /// Notes that a month's invoices are issued, unless it has got a price since they were read.
    pub(super) fn finish_issuing(&mut self, month: Month, revision: u32) -> Result<(), Refusal> {
        self.require_system()?;
        let issuing = Issuing::get(self.store);
        if invoices::next_to_issue(self.store) == Some(month) && issuing.revision == revision {
            keys::ISSUING.put(self.store, &Issuing { last_done: month, ..issuing });
        }

        // A proposer that has failed leaves its entries behind, and they have names.
        for (index, _) in keys::STAGED_INVOICE.entries(self.store, None, usize::MAX) {
            keys::STAGED_INVOICE.delete(self.store, index);
        }
        Ok(())
    }

    /// Call this once a closed month has got a price, for which an invoice may have waited.
    pub(super) fn issue_again_from(&mut self, month: Month) {
        let mut issuing = Issuing::get(self.store);
        issuing.last_done = issuing.last_done.min(month.previous().unwrap_or(month));
        issuing.revision = issuing.revision.wrapping_add(1);
        keys::ISSUING.put(self.store, &issuing);
    }

    /// Moves an invoice's staged entries in front of its own.
    fn take_staged(&mut self, new: &mut NewInvoice) -> Result<(), Refusal> {
        let mut entries = Vec::new();
        for index in &new.staged {
            let staged = keys::STAGED_INVOICE.get(self.store, index);
            entries.extend(staged.ok_or(Refusal::InvoiceOutdated(Since))?);
        }

        for index in std::mem::take(&mut new.staged) {
            keys::STAGED_INVOICE.delete(self.store, index);
        }
        new.entries.splice(0..0, entries);
        Ok(())
    }

    fn store_invoice(&mut self, new: NewInvoice) -> InvoiceId {
        let NewInvoice { head, recipient, entries, .. } = new;
        let id = InvoiceId::assigned(self.stamp.index, self.ordinal());
        let month = head.month();

        let nothing = InvoiceNames { month, recipient: None, name: None, charges: BTreeMap::new() };
        let addressed = InvoiceNames { recipient: Some(recipient), ..nothing.clone() };
        let mut people = BTreeMap::from([(head.payer, addressed)]);
        let mut lines = Vec::new();
        for entry in entries {
            match entry {
                InvoiceEntry::Line(named) => {
                    let names = people.entry(named.line.owner).or_insert_with(|| nothing.clone());
                    add_names(names, &named);
                    lines.push(named.line);
                }
                InvoiceEntry::Covers { owner, month, line } => self.cover(owner, month, *line),
            }
        }

        let (number, is_in_sequence) = self.number_for(&head);
        keys::USED_INVOICE_NUMBER.insert(self.store, invoices::key_of(number.as_str()));
        let invoice = IssuedInvoice { since: Since, id, number, is_in_sequence, head, lines };
        keys::INVOICE.put(self.store, id, &invoice);
        keys::INVOICE_OF_MONTH.insert(self.store, ((month, head.payer), id));
        keys::INVOICE_OF_PAYER.insert(self.store, (head.payer, id));
        keys::LAST_INVOICE.put(self.store, head.payer, &(head.payer, id));

        for (person, names) in people {
            keys::INVOICE_NAMES.put(self.store, (person, id), &names);
            self.expire_invoice_names(person);
        }
        id
    }

    /// Notes that an early invoice has a line of its owner's statement of a month.
    fn cover(&mut self, owner: Payer, month: Month, line: Line) {
        // A fee is subtracted by its days, so one without them would stop every later statement.
        if line.item.is_fee() == line.advance.is_some() {
            let first_open = ClosedMonths::get(self.store).first_open();
            let early = EarlyLine { owner, index: self.stamp.index, first_open, line };
            early::store_line(self.store, month, early);
        }
    }

    /// Takes an invoice's number. Also returns whether it is of the owner's sequence.
    fn number_for(&mut self, head: &InvoiceHead) -> (Code, bool) {
        let key = (head.month(), head.payer);
        let of_closing = keys::INVOICE_NUMBER.get(self.store, key).filter(|_| !head.is_early);
        let takes_next = head.is_early || Issuing::get(self.store).numbers(head.month());
        let in_sequence = match of_closing {
            None if takes_next => self.take_next_number(head.date.year()),
            given => given,
        };

        let Some(number) = in_sequence else {
            return (self.derived_number(head), false);
        };
        // A statement shows the number of the invoice that its closing has left.
        if !head.is_early {
            keys::INVOICE_NUMBER.put(self.store, key, &number);
        }
        (number, true)
    }

    pub(super) fn take_next_number(&mut self, year: u16) -> Option<Code> {
        let mut accounting = keys::ACCOUNTING.get_or_default(self.store);
        let mut sequence = invoices::advanced(self.store, accounting.sequence?, year);
        let number = sequence.number_in(year);

        let prefix = invoices::key_of(&sequence.prefix_in(year));
        keys::LAST_INVOICE_NUMBER.put(self.store, prefix, &sequence.next);
        keys::USED_INVOICE_NUMBER.insert(self.store, invoices::key_of(number.as_str()));
        sequence.next += 1;
        accounting.sequence = Some(sequence);
        keys::ACCOUNTING.put(self.store, &accounting);
        Some(number)
    }

    /// An early invoice gets `-1`, `-2` and so on, so that the draft's number stays free for the
    /// closing.
    fn derived_number(&self, head: &InvoiceHead) -> Code {
        let stem = head.derived_number();
        let counted = (1..=u32::MAX).map(|count| format!("{stem}-{count}"));
        let mut numbers = (!head.is_early).then(|| stem.clone()).into_iter().chain(counted);

        let free = numbers.find(|number| !invoices::is_used(self.store, number));
        free.and_then(|number| number.parse().ok()).expect("a month, an id and a count are short")
    }
}

fn add_names(names: &mut InvoiceNames, named: &NamedLine) {
    if named.name.is_some() {
        names.name.clone_from(&named.name);
    }
    if let Item::Extra(_, id) | Item::MonthlyExtra(_, id) = named.line.item
        && let Some(text) = &named.text
    {
        names.charges.insert(id, text.clone());
    }
}
