//! Keeping the names of erased payers for their invoices, and erasing them in time.
//!
//! A timer looks at the names daily, so a change of the setting reaches all of them within a day.

use crate::apply::Applier;
use crate::model::{Booking, ClosedMonths, Contact, Payer, PriceList, UserStatus};
use crate::rules::statements::closed::payer_month;
use crate::rules::statements::names::{
    are_kept, are_kept_on_invoices, is_kept_for_invoices, is_named, is_on_invoice,
    may_await_invoice,
};
use crate::rules::statements::{early, extras};
use crate::store::keys;
use crate::store::keys::timer::{Timer, TimerKind};
use crate::values::{CustomerId, DAY_MS, Month, UserId, gate};

/// The time between two steps of an erasure.
const STEP_PAUSE_MS: u64 = 100;

impl Applier<'_> {
    /// The months up to `last` that still keep names, and in which a payer has a line to invoice.
    fn months_to_invoice(&self, payer: Payer, last: Month) -> Vec<Month> {
        let months = std::iter::successors(Some(last), |month| month.previous());
        let has_line = |month: &Month| {
            payer_month(self.view(), payer, *month)
                .is_some_and(|found| found.invoiced().next().is_some())
        };
        let mut kept: Vec<Month> =
            months.take_while(|month| are_kept(self.view(), *month)).filter(has_line).collect();
        kept.extend(self.months_awaiting_invoice(payer, last));
        kept
    }

    /// The months up to `last` without a closing invoice in which a payer owes an amount, or may get
    /// one back.
    pub(super) fn months_awaiting_invoice(&self, payer: Payer, last: Month) -> Vec<Month> {
        let first = match payer {
            Payer::Member(id) => keys::USER.get(self.store, id).map(|user| user.first_month()),
            Payer::Customer(id) => keys::CUSTOMER.get(self.store, id).map(|it| it.first_month),
            Payer::Team(_) => None,
        };
        let months = first.unwrap_or(last).up_to(last);
        let mut months: Vec<Month> =
            months.filter(|month| may_await_invoice(self.view(), payer, *month)).collect();
        if months.is_empty() {
            return months;
        }

        let prices = PriceList::get(self.store);
        months.retain(|month| {
            let early = early::lines(self.view(), payer, *month);
            if early.iter().any(|line| line.paid_by.is_none()) {
                return true;
            }

            payer_month(self.view(), payer, *month).is_some_and(|mut figures| {
                prices.apply_to(*month, &mut figures);
                let mut own = figures.lines.iter().filter(|line| line.paid_by.is_none());
                own.any(|line| {
                    line.is_to_invoice() && line.owed.is_some_and(|it| it.cost.is_some())
                })
            })
        });
        months
    }

    /// Call this once an account is erased and its upcoming bookings are cancelled.
    pub(in crate::apply) fn keep_names(
        &mut self,
        user: UserId,
        contact: &Contact,
        last_month: Option<Month>,
    ) {
        if !self.is_enabled(gate::KEEPS_INVOICE_NAMES) {
            return;
        }
        if contact.billing.is_some() {
            keys::BILLING.delete(self.store, Payer::Member(user));
        }

        // The lines depend on the charges, which the cancellations have only marked so far.
        self.charge_marked();
        let closed = ClosedMonths::get(self.store);
        let later_months = last_month.into_iter().chain(self.last_month_with_extras(user));
        let last_month = later_months.fold(self.month().next(), Month::max);
        for month in self.months_to_invoice(Payer::Member(user), last_month) {
            if !closed.has(month) && keys::INVOICE_NAME.get(self.store, (user, month)).is_none() {
                keys::INVOICE_NAME.put(self.store, (user, month), &(month, contact.clone()));
            }
        }

        self.expire_names(user);
        self.expire_invoice_names(Payer::Member(user));
    }

    /// An extra may be dated ahead, as the return of a deposit is.
    fn last_month_with_extras(&self, user: UserId) -> Option<Month> {
        let has_extras =
            |month: &Month| !extras::sold_in(self.store, Payer::Member(user), *month).is_empty();
        let later_months = keys::EXTRA_OF_PAYER.months_after(self.store, self.month());
        later_months
            .into_iter()
            .rfind(has_extras)
            .filter(|_| self.is_enabled(gate::KEEPS_BILLING_DETAILS))
    }

    /// Gives an erased account's name, if one is still kept, to the month of a correction: the
    /// first open one, or the next while that is being closed. The daily timer takes it from the
    /// one without a line.
    pub(super) fn keep_name_for_correction(&mut self, user: UserId, first_open: Month) {
        if keys::USER
            .get(self.store, user)
            .is_none_or(|account| account.status != UserStatus::Erased)
        {
            return;
        }
        if let Some((_, contact)) = keys::INVOICE_NAME.all_of(self.store, user).pop() {
            for month in [first_open, first_open.next()] {
                keys::INVOICE_NAME.put(self.store, (user, month), &(month, contact.clone()));
            }
        }
    }

    /// Deletes an erased account's names from the months that do not need them, and looks at the
    /// rest again the next day.
    pub(in crate::apply) fn expire_names(&mut self, user: UserId) {
        let names = keys::INVOICE_NAME.all_of(self.store, user);
        let kept = names
            .last()
            .map_or_default(|(last, _)| self.months_to_invoice(Payer::Member(user), *last));

        for (month, _) in names.iter().filter(|(month, _)| !kept.contains(month)) {
            keys::INVOICE_NAME.delete(self.store, (user, *month));
        }
        if names.iter().any(|(month, _)| kept.contains(month)) {
            self.arm_at_midnight(TimerKind::InvoiceNamesExpire, user.number());
        } else if let Some(account) = keys::USER.get(self.store, user)
            && !self.erase_billing(Payer::Member(user), (account.first_month(), self.month()))
        {
            self.arm_next_step(TimerKind::InvoiceNamesExpire, user.number());
        }
    }

    /// Call this once a booking's guest is erased.
    pub(in crate::apply) fn forget_customer_of(&mut self, booking: &Booking) {
        if let Some(id) = self.customer_of(booking)
            && keys::NAMED_BOOKING.contains(self.store, (id, booking.id))
        {
            keys::NAMED_BOOKING.remove(self.store, (id, booking.id));
            self.expire_customer(id);
        }
    }

    /// Erases a customer whom no booking names, once no month keeps their name for an invoice.
    pub(in crate::apply) fn expire_customer(&mut self, id: CustomerId) {
        let Some(customer) = keys::CUSTOMER.get(self.store, id) else {
            return;
        };
        if is_named(self.store, id) {
            return;
        }

        self.expire_invoice_names(Payer::Customer(id));
        if is_kept_for_invoices(self.store, id)
            || !self.months_to_invoice(Payer::Customer(id), customer.last_month).is_empty()
        {
            return self.arm_at_midnight(TimerKind::CustomerExpires, id.number());
        }
        if !self.erase_billing(Payer::Customer(id), (customer.first_month, customer.last_month)) {
            return self.arm_next_step(TimerKind::CustomerExpires, id.number());
        }

        keys::CUSTOMER.delete(self.store, id);
        self.unindex_customer(id, &customer.person);
        self.take_merged(id);
        self.take_merged_addresses(id);
    }

    pub(in crate::apply) fn expire_recipient(&mut self, number: u64) {
        self.expire_invoice_names(Payer::Member(UserId::from_number(number)));
        self.expire_invoice_names(Payer::Customer(CustomerId::from_number(number)));
    }

    /// Erases a person who is gone from the invoices whose time has come, and looks at the rest again
    /// the next day.
    pub(super) fn expire_invoice_names(&mut self, person: Payer) {
        if !is_on_invoice(self.store, person) {
            return;
        }
        let (number, is_gone) = match person {
            Payer::Member(id) => {
                let user = keys::USER.get(self.store, id);
                (id.number(), user.is_none_or(|user| user.status == UserStatus::Erased))
            }
            Payer::Customer(id) => (id.number(), !is_named(self.store, id)),
            Payer::Team(_) => return,
        };
        if !is_gone {
            return;
        }

        // Invoices are issued nearly in the order of their months, so the oldest one decides.
        while let Some((id, names)) =
            keys::INVOICE_NAMES.entries_of(self.store, person, None, 1).pop()
        {
            if are_kept_on_invoices(self.view(), names.month) {
                return self.arm_at_midnight(TimerKind::RecipientExpires, number);
            }
            keys::INVOICE_NAMES.delete(self.store, (person, id));
        }
    }

    fn arm_next_step(&mut self, kind: TimerKind, id: u64) {
        self.arm(Timer { due: self.now().plus_ms(STEP_PAUSE_MS), kind, id });
    }

    /// Sets a timer for the next midnight in UTC, which is when a name's time ends.
    fn arm_at_midnight(&mut self, kind: TimerKind, id: u64) {
        let due = self.now().plus_ms(DAY_MS).day().starts();
        self.arm(Timer { due, kind, id });
    }
}
