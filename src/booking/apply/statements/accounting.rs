//! Changing the settings for the accounting program, and numbering invoices at the closing.

use crate::apply::Applier;
use crate::model::{
    AccountDefaults, AccountEvent, Accounting, AccountingChange, ClosedMonths, Invalid, Issuing,
    MAX_INVOICE_NUMBER, Payer, PayerMonth, PriceList, Refusal, Sequence,
};
use crate::rules::statements::invoices;
use crate::store::keys;
use crate::values::{Added, Change, LocalDate, Month, Since, gate};

impl Applier<'_> {
    pub(super) fn change_accounting(&mut self, change: AccountingChange) -> Result<(), Refusal> {
        self.require_admin()?;
        let months = ClosedMonths::get(self.store);
        let old = keys::ACCOUNTING.get_or_default(self.store);
        let new = Accounting {
            program: change.program.applied_to(old.program),
            sequence: self.changed_sequence(old.sequence.clone(), &change)?,
        };
        if let Some(closing) = months.closing.filter(|_| new.sequence != old.sequence) {
            return Err(Refusal::MonthClosed(Since, closing.until));
        }

        let from = months.first_untouched();
        let latest = keys::ACCOUNT_DEFAULTS.newest(self.store, None, 1).pop();
        let (latest_from, old_defaults) = latest.unwrap_or((from, AccountDefaults::default()));
        let defaults = AccountDefaults {
            account: change.account.applied_to(old_defaults.account.clone()),
            tax: change.tax.applied_to(old_defaults.tax.clone()),
        };
        if new == old && defaults == old_defaults {
            return Ok(());
        }

        // The latest defaults begin after `from` only if the cluster's time was set back.
        let from = from.max(latest_from);
        if defaults != old_defaults {
            self.fill_in_defaults(from, &defaults);
            keys::ACCOUNT_DEFAULTS.put(self.store, from, &(from, defaults));
        }
        keys::ACCOUNTING.put(self.store, &new);
        self.note(AccountEvent::InvoicingChanged { since: Since, from });
        Ok(())
    }

    /// Gives the months before `from` the defaults that they lack. As with a price, what is filled in
    /// then stays.
    fn fill_in_defaults(&mut self, from: Month, new: &AccountDefaults) {
        let mut earlier = keys::ACCOUNT_DEFAULTS.all(self.store);
        if earlier.first().is_none_or(|(month, _)| *month > Month::FIRST) {
            earlier.push((Month::FIRST, AccountDefaults::default()));
        }

        for (month, old) in earlier.into_iter().filter(|(month, _)| *month < from) {
            let filled = AccountDefaults {
                account: old.account.or_else(|| new.account.clone()),
                tax: old.tax.or_else(|| new.tax.clone()),
            };
            keys::ACCOUNT_DEFAULTS.put(self.store, month, &(month, filled));
        }
    }

    /// Each prefix has numbers of its own, so a new one begins with 1 unless a number is named.
    fn changed_sequence(
        &self,
        old: Option<Sequence>,
        change: &AccountingChange,
    ) -> Result<Option<Sequence>, Refusal> {
        let is_begun =
            old.is_some() || change.number_prefix.is_set() || change.next_number.is_set();
        if !is_begun || change.next_number == Change::Clear {
            return Ok(None);
        }

        let old_prefix = old.as_ref().and_then(|old| old.prefix.clone());
        let prefix = change.number_prefix.clone().applied_to(old_prefix);
        let kept = old.filter(|old| old.prefix == prefix);
        let mut new = Sequence { prefix, next: 0, year: Added(None) };

        let has_year = new.has_year() && self.is_enabled(gate::STORES_INVOICES);
        let year = kept.as_ref().and_then(|old| old.year.get()).unwrap_or(self.today().year());
        let prefix = if has_year { new.prefix_in(year) } else { new.prefix().to_owned() };
        let first_unused = invoices::last_number(self.store, &prefix) + 1;

        match change.next_number.value() {
            Some(named) if (first_unused..=MAX_INVOICE_NUMBER).contains(&named) => new.next = named,
            Some(_) => return Err(Refusal::Invalid(Invalid::InvoiceNumber)),
            None if kept.is_some() => return Ok(kept),
            None => {
                new.next = first_unused;
                new.year = Added(has_year.then_some(year));
            }
        }
        Ok(Some(new))
    }

    /// Numbers the recipients of a payer's lines. A company gets its number with its first line,
    /// which may be a member's.
    pub(super) fn number_invoices(&mut self, prices: &PriceList, month: Month, own: &PayerMonth) {
        let mut figures = PayerMonth { lines: own.lines.clone(), ..PayerMonth::empty(own.payer) };
        prices.apply_to(month, &mut figures);

        // A line without a code can never get a price.
        for line in figures.lines.iter().filter(|line| line.is_to_invoice() && line.code.is_some())
        {
            let recipient = line.paid_by.map_or(own.payer, Payer::Team);
            if keys::INVOICE_NUMBER.get(self.store, (month, recipient)).is_none() {
                self.give_number(month, recipient);
            }
        }
    }

    fn give_number(&mut self, month: Month, recipient: Payer) {
        if Issuing::get(self.store).numbers(month) {
            let year = month.dates().next().map_or(0, LocalDate::year);
            if let Some(number) = self.take_next_number(year) {
                keys::INVOICE_NUMBER.put(self.store, (month, recipient), &number);
            }
            return;
        }

        let mut accounting = keys::ACCOUNTING.get_or_default(self.store);
        let Some(sequence) = &mut accounting.sequence else {
            return;
        };

        keys::INVOICE_NUMBER.put(
            self.store,
            (month, recipient),
            &sequence.number_behind(sequence.prefix()),
        );
        keys::LAST_INVOICE_NUMBER.put(
            self.store,
            invoices::key_of(sequence.prefix()),
            &sequence.next,
        );
        sequence.next += 1;
        keys::ACCOUNTING.put(self.store, &accounting);
    }
}
