//! Changing prices and the settings of invoices, except where a closed month has them.

use crate::apply::Applier;
use crate::model::memberships::allowance;
use crate::model::statements::rates::{PriceChange, PriceHistory, UnitPrice};
use crate::model::{
    AccountEvent, ClosedMonths, Invalid, Invoicing, InvoicingChange, InvoicingHistory,
    MAX_DUE_DAYS, MAX_PRICES, Outcome, Price, PriceList, PricePeriod, Pricing, RecordKind, Refusal,
};
use crate::rules::statements::pricing::key_of;
use crate::store::keys;
use crate::store::keys::pending_work::AffectedUsers;
use crate::values::{Added, Amount, Change, Code, Limit, Month, Since, gate};

/// A first month that is further ahead has a mistyped year.
const MAX_MONTHS_AHEAD: u32 = 120;
/// A former program may have invoiced a year of fees.
const MAX_MONTHS_INVOICED_AHEAD: u32 = 12;
/// Earlier formats store the settings of no more months.
const MAX_INVOICING_CHANGES: Limit = Limit::removed(240);

impl Applier<'_> {
    /// Whether a month is closed, or being closed.
    pub(in crate::apply) fn is_closed(&self, month: Month) -> bool {
        month < ClosedMonths::get(self.store).first_untouched()
    }

    pub(in crate::apply) fn check_first_month(&self, from: Month) -> Result<(), Refusal> {
        if from.number() > self.month().number() + MAX_MONTHS_AHEAD {
            return Err(Refusal::Invalid(Invalid::DateOutOfRange));
        }
        Ok(())
    }

    /// A correction also holds for what is booked or sold already.
    pub(super) fn set_price(&mut self, price: &Price, is_correction: bool) -> Result<(), Refusal> {
        self.require_admin()?;
        self.check_first_month(price.from)?;
        if !(Amount::ZERO..=Amount::MAX_PRICE).contains(&price.amount) {
            return Err(Refusal::Invalid(Invalid::Price));
        }

        if let Some(day_amount) = price.day_amount.get()
            && !(price.may_be_hourly() && (price.amount..=Amount::MAX_PRICE).contains(&day_amount))
        {
            return Err(Refusal::Invalid(Invalid::Price));
        }

        if let Some(offer) = price.pass.get() {
            let is_empty = offer.allowance.amount == Some(0) || offer.valid_days == Some(0);
            if is_empty || allowance::validate(&[offer.allowance]).is_err() {
                return Err(Refusal::Invalid(Invalid::PassAmount));
            }
        }

        // A correction to the present price still reaches what was booked at an earlier one.
        let list = PriceList::get(self.store);
        let old = list.price(&price.code, price.from);
        let is_correction = is_correction && !self.is_closed(price.from);
        if old == Some(price) && !(is_correction && self.has_other_prices(price)) {
            return Ok(());
        }
        let last_closed = ClosedMonths::get(self.store).first_untouched().previous();
        let changes_invoices = |old: &Price| {
            !price.only_adds_to(old)
                || last_closed.is_some_and(|last| list.defaults.is_replaced_by(price, old, last))
        };
        if self.is_closed(price.from) && old.is_some_and(changes_invoices) {
            return Err(Refusal::MonthClosed(Since, price.from));
        }
        if old.is_none_or(|old| old.from != price.from) && self.count_prices(&list) >= MAX_PRICES {
            return Err(Refusal::Invalid(Invalid::Prices));
        }

        self.store_price(price.from, key_of(&price.code), Some(price));
        self.record_price(key_of(&price.code), price.from, Some(price), is_correction);
        if self.is_closed(price.from) && self.is_enabled(gate::STORES_INVOICES) {
            self.issue_again_from(price.from);
        }

        // A room's price that turns out to be a month's rent is none for the hours that are booked.
        let becomes_rent =
            price.per == Some(PricePeriod::Month) && old.is_some_and(|old| old.per != price.per);
        if is_correction && becomes_rent && self.is_enabled(gate::HAS_ONE_PRICE) {
            self.resettle_priced_months(AffectedUsers::Everybody(Since), price.from);
        }
        Ok(())
    }

    /// The number of prices that count towards the limit. That of an earlier month does not, once
    /// another has replaced it.
    fn count_prices(&self, list: &PriceList) -> usize {
        if !self.is_enabled(gate::RAISES_LIMITS) {
            return list.all().count();
        }

        let month = self.month();
        let is_replaced = |price: &Price| {
            list.price(&price.code, month).is_some_and(|present| present.from > price.from)
        };
        list.all().filter(|price| !is_replaced(price)).count()
    }

    pub(super) fn outcome_of_price(&self, price: Price) -> Outcome {
        if self.is_enabled(gate::REPLIES_WITH_PRICES) {
            Outcome::Price(Since, Box::new(price))
        } else {
            Outcome::Done
        }
    }

    /// Whether anything may have been booked or sold at another price, since the last correction.
    fn has_other_prices(&self, price: &Price) -> bool {
        let changes = keys::PRICE_CHANGE.all_of(self.store, key_of(&price.code));
        changes.len() > 1 && changes.last().is_some_and(|last| !last.is_correction)
    }

    /// Adds a change to the history of a code's prices.
    fn record_price(
        &mut self,
        code: [u8; 32],
        from: Month,
        price: Option<&Price>,
        is_correction: bool,
    ) {
        if Pricing::get(self.store).is_none() {
            return;
        }

        let index = self.stamp.index;
        let price = price.map(UnitPrice::from);
        let change = PriceChange { since: Since, index, from, price, is_correction };
        keys::PRICE_CHANGE.put(self.store, (code, (index, from)), &change);
        self.update_pricing(|pricing| pricing.has_prices = true);
    }

    /// Takes back the change of a price at a log index, and restores the `former` one.
    pub(in crate::apply) fn undo_price(
        &mut self,
        index: u64,
        (from, code): (Month, [u8; 32]),
        former: Option<&Price>,
    ) {
        self.store_price(from, code, former);

        // What was booked at a lower price in the meantime keeps that.
        let history = PriceHistory(keys::PRICE_CHANGE.all_of(self.store, code));
        let undone = history.0.iter().find(|change| (change.index, change.from) == (index, from));
        let prices = history.as_of(index + 1, from).zip(history.as_of(index, from));
        let was_lower = prices.is_some_and(|(new, old)| can_cost_less(new, old));
        if undone.is_some_and(|change| change.is_correction || !was_lower) {
            keys::PRICE_CHANGE.delete(self.store, (code, (index, from)));
        } else {
            self.record_price(code, from, former, false);
        }
    }

    pub(super) fn remove_price(&mut self, from: Month, code: &Code) -> Result<(), Refusal> {
        self.require_admin()?;
        let code = key_of(code);
        keys::PRICE.get(self.store, (from, code)).ok_or(Refusal::NotFound(RecordKind::Price))?;
        if self.is_closed(from) {
            return Err(Refusal::MonthClosed(Since, from));
        }

        self.store_price(from, code, None);
        self.record_price(code, from, None, false);
        Ok(())
    }

    /// Stores or deletes the price under a key.
    fn store_price(&mut self, from: Month, code: [u8; 32], price: Option<&Price>) {
        let described = price.cloned().or_else(|| keys::PRICE.get(self.store, (from, code)));
        let name = if self.is_enabled(gate::REPORTS_SALES) {
            Added(described.map(|price| price.code))
        } else {
            Added(None)
        };

        match price {
            Some(price) => keys::PRICE.put(self.store, (from, code), price),
            None => keys::PRICE.delete(self.store, (from, code)),
        }

        let settings = keys::INVOICING.get_or_default(self.store).of(from.max(self.month()));
        let amount = price.map(|price| (price.amount, settings.currency));
        self.note(AccountEvent::PriceChanged { since: Since, from, amount, code: name });
    }

    pub(super) fn change_invoicing(
        &mut self,
        from: Month,
        mut change: InvoicingChange,
    ) -> Result<(), Refusal> {
        self.require_admin()?;
        self.check_first_month(from)?;
        if let Some(first) = change.first_month.get() {
            self.check_first_month(first)?;
        }
        if change.due_days > Some(MAX_DUE_DAYS) {
            return Err(Refusal::Invalid(Invalid::DueDays));
        }

        if let Some(moved_in) = change.moved_in.0.value() {
            let months_ahead = self.month().number() + MAX_MONTHS_INVOICED_AHEAD;
            if Month::of(moved_in.invoiced_until).number() > months_ahead {
                return Err(Refusal::Invalid(Invalid::DateOutOfRange));
            }
        }

        let old = keys::INVOICING.get_or_default(self.store);
        // A corrected answer makes no old member of somebody who has joined since the first.
        if let Change::Set(answer) = &mut change.moved_in.0
            && let Some(earlier) =
                old.moved_in().filter(|_| old.months_of_former_program().is_some())
        {
            answer.answered_on = earlier.answered_on;
        }

        let new = old.changed(from, change);
        if new.0.len() > MAX_INVOICING_CHANGES.at(self.stamp.format) {
            return Err(Refusal::Invalid(Invalid::DateOutOfRange));
        }
        self.store_invoicing(&new)?;

        let start = |settings: &InvoicingHistory| (settings.first_month(), settings.moved_in());
        if new.moved_in().is_some() && start(&new) != start(&old) {
            self.begin_recording_opening(&old);
        }
        Ok(())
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

        for month in starts.clone().map(|month| month.max(first_priced)) {
            if self.is_closed(month) && !only_names_currency(old.of(month), new.of(month)) {
                return Err(Refusal::MonthClosed(Since, month));
            }
        }

        self.check_currency_in_advance(&list, new)?;
        self.check_early_invoices(old, new)?;

        keys::INVOICING.put(self.store, new);
        self.note(AccountEvent::InvoicingChanged { since: Since, from });

        // Prorating also decides whether each plan has its own days.
        let prorated = starts.filter(|month| old.of(*month).prorate != new.of(*month).prorate);
        if let Some(first) = prorated.min() {
            self.resettle_priced_months(AffectedUsers::Everybody(Since), first);
        }
        Ok(())
    }

    /// The first open month keeps its currency if its fees are on a closed invoice, since nothing
    /// could convert them. Nor can a former program have invoiced them.
    fn check_currency_in_advance(
        &self,
        list: &PriceList,
        new: &InvoicingHistory,
    ) -> Result<(), Refusal> {
        let first_open = ClosedMonths::get(self.store).first_untouched();
        let Some(last_closed) = first_open.previous() else {
            return Ok(());
        };

        let closed = list.invoicing.of(last_closed);
        let was_invoiced = closed.fees_in_advance.is_some()
            && closed.is_invoiced_elsewhere.is_none()
            && list.first_month().is_some_and(|first| first <= last_closed)
            && closed.currency.agrees_with(list.currency(first_open));
        let settings = new.of(first_open);
        let has_other_start = settings.moved_in != list.invoicing.of(first_open).moved_in;
        if was_invoiced && (!closed.currency.agrees_with(settings.currency) || has_other_start) {
            return Err(Refusal::MonthClosed(Since, last_closed));
        }
        Ok(())
    }

    /// A month of which an early invoice has lines keeps its currency, and stays in Mesto.
    fn check_early_invoices(
        &self,
        old: &InvoicingHistory,
        new: &InvoicingHistory,
    ) -> Result<(), Refusal> {
        let last_closed = self.first_open_month().previous().unwrap_or(Month::FIRST);
        for month in keys::EARLY_LINES.months_after(self.store, last_closed) {
            let (old, new) = (old.of(month), new.of(month));
            let keeps_currency = old.currency.agrees_with(new.currency);
            if !keeps_currency || old.is_invoiced_elsewhere != new.is_invoiced_elsewhere {
                return Err(Refusal::AlreadyInvoiced(Since, month));
            }
        }
        Ok(())
    }
}

/// Whether some booking costs less at the `new` price.
fn can_cost_less(new: UnitPrice, old: UnitPrice) -> bool {
    let has_lower_cap =
        new.day_amount.get().is_some_and(|cap| old.day_amount.get().is_none_or(|old| cap < old));
    new.amount < old.amount || has_lower_cap
}

fn only_names_currency(old: Invoicing, new: Invoicing) -> bool {
    let is_named_now = old.currency.code().is_none() && old.currency.agrees_with(new.currency);
    old == new || is_named_now && new == Invoicing { currency: new.currency, ..old }
}
