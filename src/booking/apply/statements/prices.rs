//! Changing prices and the settings of invoices, except where a closed month has them.

use crate::apply::Applier;
use crate::model::{
    AccountEvent, ClosedMonths, Invalid, Invoicing, InvoicingChange, InvoicingHistory,
    MAX_DUE_DAYS, MAX_PRICES, Price, PriceList, RecordKind, Refusal,
};
use crate::rules::statements::pricing::key_of;
use crate::store::keys;
use crate::values::{Amount, Code, Month, Since};

/// A first month that is further ahead has a mistyped year.
const MAX_MONTHS_AHEAD: u32 = 120;
/// The settings of this many months fit one value of the store.
const MAX_INVOICING_CHANGES: usize = 240;

impl Applier<'_> {
    /// Whether a month is closed, or being closed.
    pub(super) fn is_closed(&self, month: Month) -> bool {
        month < ClosedMonths::get(self.store).first_untouched()
    }

    pub(in crate::apply) fn check_first_month(&self, from: Month) -> Result<(), Refusal> {
        if from.number() > self.month().number() + MAX_MONTHS_AHEAD {
            return Err(Refusal::Invalid(Invalid::DateOutOfRange));
        }
        Ok(())
    }

    pub(super) fn set_price(&mut self, price: &Price) -> Result<(), Refusal> {
        self.require_admin()?;
        self.check_first_month(price.from)?;
        if !(Amount::ZERO..=Amount::MAX_PRICE).contains(&price.amount) {
            return Err(Refusal::Invalid(Invalid::Price));
        }

        let list = PriceList::get(self.store);
        let old = list.price(&price.code, price.from);
        if old == Some(price) {
            return Ok(());
        }
        if self.is_closed(price.from) && old.is_some_and(|old| !price.only_adds_to(old)) {
            return Err(Refusal::MonthClosed(Since, price.from));
        }
        if old.is_none_or(|old| old.from != price.from) && list.all().count() >= MAX_PRICES {
            return Err(Refusal::Invalid(Invalid::Prices));
        }

        self.store_price(price.from, key_of(&price.code), Some(price));
        Ok(())
    }

    pub(super) fn remove_price(&mut self, from: Month, code: &Code) -> Result<(), Refusal> {
        self.require_admin()?;
        let code = key_of(code);
        keys::PRICE.get(self.store, (from, code)).ok_or(Refusal::NotFound(RecordKind::Price))?;
        if self.is_closed(from) {
            return Err(Refusal::MonthClosed(Since, from));
        }

        self.store_price(from, code, None);
        Ok(())
    }

    /// Stores or deletes the price under a key.
    pub(in crate::apply) fn store_price(
        &mut self,
        from: Month,
        code: [u8; 32],
        price: Option<&Price>,
    ) {
        match price {
            Some(price) => keys::PRICE.put(self.store, (from, code), price),
            None => keys::PRICE.delete(self.store, (from, code)),
        }

        let settings = keys::INVOICING.get_or_default(self.store).of(from.max(self.month()));
        let amount = price.map(|price| (price.amount, settings.currency));
        self.note(AccountEvent::PriceChanged { since: Since, from, amount });
    }

    pub(super) fn change_invoicing(
        &mut self,
        from: Month,
        change: InvoicingChange,
    ) -> Result<(), Refusal> {
        self.require_admin()?;
        self.check_first_month(from)?;
        if change.due_days > Some(MAX_DUE_DAYS) {
            return Err(Refusal::Invalid(Invalid::DueDays));
        }

        let new = keys::INVOICING.get_or_default(self.store).changed(from, change);
        if new.0.len() > MAX_INVOICING_CHANGES {
            return Err(Refusal::Invalid(Invalid::DateOutOfRange));
        }
        self.store_invoicing(&new)
    }

    /// Stores the settings of all months. A closed month that has prices keeps its own, but its
    /// currency can still be named.
    pub(in crate::apply) fn store_invoicing(
        &mut self,
        new: &InvoicingHistory,
    ) -> Result<(), Refusal> {
        let list = PriceList::get(self.store);
        let old = &list.invoicing;
        let first_priced = list.first_month().unwrap_or(Month::LAST);

        // Two histories can only begin to differ where one of them has an entry.
        let starts = old.0.keys().chain(new.0.keys()).copied();
        let Some(from) = starts.clone().filter(|month| old.of(*month) != new.of(*month)).min()
        else {
            return Ok(());
        };

        for month in starts.map(|month| month.max(first_priced)) {
            if self.is_closed(month) && !only_names_currency(old.of(month), new.of(month)) {
                return Err(Refusal::MonthClosed(Since, month));
            }
        }

        keys::INVOICING.put(self.store, new);
        self.note(AccountEvent::InvoicingChanged { since: Since, from });
        Ok(())
    }
}

fn only_names_currency(old: Invoicing, new: Invoicing) -> bool {
    let is_named_now = old.currency.code().is_none() && old.currency.agrees_with(new.currency);
    old == new || is_named_now && new == Invoicing { currency: new.currency, ..old }
}
