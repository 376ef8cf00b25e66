//! Changing billing details, keeping them at the closing, and erasing them.

use crate::apply::Applier;
use crate::model::{
    AccountEvent, Actor, BillingChange, Buyer, ClosedMonths, EVERY_MONTH, Extra, Payer, Pricing,
    Refusal, User,
};
use crate::rules::statements::closed::correction_number;
use crate::rules::statements::{extras, names};
use crate::store::keys;
use crate::values::{Change, Month, Since, gate};

/// An extra can be dated up to this many months from the day on which it is recorded.
const MAX_MONTHS_AWAY: u32 = 14;
/// How many texts of charges one step erases. Each takes one of the entry's events.
const TEXTS_PER_STEP: usize = 500;

impl Applier<'_> {
    pub(super) fn change_billing(
        &mut self,
        payer: Payer,
        change: BillingChange,
    ) -> Result<(), Refusal> {
        self.require_admin()?;
        extras::payer_of(self.store, Buyer::from(payer))?;
        self.store_billing(payer, change);
        Ok(())
    }

    pub(in crate::apply) fn store_billing(&mut self, payer: Payer, change: BillingChange) {
        let old = keys::BILLING.get(self.store, payer).unwrap_or_default();
        let new = change.applied_to(old.clone());
        if new != old {
            keys::BILLING.put_unless_default(self.store, payer, &new);
            self.note(AccountEvent::BillingChanged { since: Since, payer });
        }
    }

    /// Call this before an account is renamed. Accounting programs find a customer by name, so the
    /// name that a paying member gives themselves is not for their invoices.
    pub(in crate::apply) fn keep_billing_name(&mut self, user: &User) {
        if self.actor != Actor::Member(user.id)
            || !Pricing::get(self.store).is_some_and(|pricing| pricing.has_prices)
        {
            return;
        }

        let payer = Payer::Member(user.id);
        let has_name = names::billing(self.store, payer).is_some_and(|it| it.name.is_some());
        let is_customer = user.plan.is_some()
            || user.customer_ref.is_some()
            || !keys::INVOICE_NAME.list_of(self.store, user.id, None, 1).is_empty();
        if is_customer && !has_name {
            let name = Change::set_or_keep(user.display_name.clone());
            self.store_billing(payer, BillingChange { name, ..BillingChange::default() });
        }
    }

    /// Stores a recipient's name and billing details for the month that is being closed.
    pub(super) fn keep_contact(&mut self, recipient: Payer, month: Month) {
        if !self.is_enabled(gate::KEEPS_BILLING_DETAILS)
            || keys::CLOSED_CONTACT.get(self.store, (month, recipient)).is_some()
        {
            return;
        }

        let contact = match recipient {
            Payer::Team(id) => Some(names::team_contact(self.store, month, id)),
            Payer::Customer(id) => names::customer_contact(self.store, month, id),
            Payer::Member(_) => None,
        };
        if let Some(contact) = contact {
            keys::CLOSED_CONTACT.put(self.store, (month, recipient), &contact);
        }
    }

    /// Erases what staff have typed about a person whose name no month keeps any more: their billing
    /// details, and the texts of their charges and credits. `months` are their first and their last.
    ///
    /// Returns whether it is done. Otherwise the caller sets a timer that calls it again.
    pub(super) fn erase_billing(&mut self, payer: Payer, (first, last): (Month, Month)) -> bool {
        if !self.is_enabled(gate::KEEPS_BILLING_DETAILS) {
            return true;
        }
        keys::BILLING.delete(self.store, payer);

        let first = Month::from_number(first.number().saturating_sub(MAX_MONTHS_AWAY));
        let last = last.max(Month::from_number(self.month().number() + MAX_MONTHS_AWAY));
        let mut erased = 0;
        for month in std::iter::once(EVERY_MONTH).chain(first.up_to(last)) {
            for extra in extras::sold_in(self.store, payer, month) {
                if extra.own_price.is_none() || extra.name.is_none() {
                    continue;
                }
                if erased == TEXTS_PER_STEP && self.is_enabled(gate::FINISHES_LONG_WORK) {
                    return false;
                }

                self.save_changed_extra(&Extra { name: None, ..extra });
                erased += 1;
            }
        }

        for month in first.up_to(ClosedMonths::get(self.store).first_open()) {
            keys::CLOSED_CONTACT.delete(self.store, (month, payer));
            self.erase_closed_texts(payer, month);
        }
        true
    }

    fn erase_closed_texts(&mut self, payer: Payer, month: Month) {
        for (number, mut line) in keys::CLOSED_LINE.all_entries_of(self.store, (month, payer)) {
            if line.own_price.is_none() {
                continue;
            }

            line.note = None;
            keys::CLOSED_LINE.put(self.store, ((month, payer), number), &line);
            if let Some(corrected) = line.corrects {
                let number = correction_number(month, number);
                keys::CORRECTION.put(self.store, ((corrected, payer), number), &line);
            }
        }
    }
}
