//! Commands about [statements](crate::model::statements), and the upkeep of their facts.

mod accounting;
mod agreed_amounts;
mod amendments;
mod billing;
mod closing;
mod customer_changes;
mod customers;
mod exceptions;
mod extras;
mod invoices;
mod names;
mod opening;
mod prices;
mod rates;
mod sales;
mod upgrade;

use super::Applier;
use crate::model::{Outcome, Refusal, StatementCommand};
use crate::values::Since;

impl Applier<'_> {
    pub(super) fn decide_statement(
        &mut self,
        command: StatementCommand,
    ) -> Result<Outcome, Refusal> {
        match command {
            StatementCommand::Close { month } => self.close_month(month).map(|()| Outcome::Done),
            StatementCommand::ContinueClosing => {
                self.require_system()?;
                self.continue_closing();
                Ok(Outcome::Done)
            }
            StatementCommand::Waive { booking, reason } => {
                self.waive(booking, reason).map(Outcome::Booking)
            }
            StatementCommand::RemoveWaiver { booking } => {
                self.remove_waiver(booking).map(Outcome::Booking)
            }
            StatementCommand::Book { is_visit, for_user, desk, placement, info, occupied } => self
                .book_as_exception(is_visit, for_user, desk, (&placement, occupied.get()), info)
                .map(Outcome::Booking),
            StatementCommand::Amend { amendment, .. } => {
                self.atomically(|applier| applier.amend_booking(&amendment)).map(Outcome::Booking)
            }
            StatementCommand::SetPrice { price } => {
                self.set_price(&price, false).map(|()| self.outcome_of_price(price))
            }
            StatementCommand::CorrectPrice { price, .. } => {
                self.set_price(&price, true).map(|()| self.outcome_of_price(price))
            }
            StatementCommand::SetRates { from, rates, .. } => {
                self.set_rates(from, rates).map(|()| Outcome::Done)
            }
            StatementCommand::BeginPricing { after, .. } => {
                self.require_system()?;
                self.check_first_month(after)?;
                self.begin_pricing(after);
                self.index_former_customers();
                Ok(Outcome::Done)
            }
            StatementCommand::RemovePrice { code, from, .. } => {
                self.remove_price(from, &code).map(|()| Outcome::Done)
            }
            StatementCommand::ChangeInvoicing { from, change, .. } => {
                self.change_invoicing(from, change).map(|()| Outcome::Done)
            }
            StatementCommand::ChangeAccounting { change, .. } => {
                self.change_accounting(change).map(|()| Outcome::Done)
            }
            StatementCommand::ChangeBilling { payer, change, .. } => {
                self.change_billing(payer, change).map(|()| Outcome::Done)
            }
            StatementCommand::ChangeCustomer { customer, person, billing, .. } => self
                .atomically(|applier| applier.change_customer(customer, person, billing))
                .map(|()| Outcome::Done),
            StatementCommand::MergeCustomers { customer, into, .. } => self
                .atomically(|applier| applier.merge_customers(customer, into))
                .map(|()| Outcome::Done),
            StatementCommand::EraseCustomer { customer, .. } => {
                self.atomically(|applier| applier.erase_customer(customer)).map(|()| Outcome::Done)
            }
            StatementCommand::RecordExtra { extra, .. } => {
                self.record_extra(extra).map(Box::new).map(Outcome::Extra)
            }
            StatementCommand::EndExtra { extra, until, .. } => {
                self.end_extra(extra, until).map(Box::new).map(Outcome::Extra)
            }
            StatementCommand::RemoveExtra { extra, .. } => {
                self.remove_extra(extra).map(|()| Outcome::Done)
            }
            StatementCommand::StageInvoice { entries, .. } => {
                self.stage_invoice(&entries).map(|()| Outcome::Done)
            }
            StatementCommand::IssueEarly { invoice, basis, .. } => {
                self.issue_early(*invoice, basis).map(|id| Outcome::Invoice(Since, id))
            }
            StatementCommand::IssueClosed { invoices, .. } => {
                self.atomically(|applier| applier.issue_closed(invoices)).map(|()| Outcome::Done)
            }
            StatementCommand::FinishIssuing { month, revision, .. } => {
                self.finish_issuing(month, revision).map(|()| Outcome::Done)
            }
            StatementCommand::ContinueMovingIn { .. } => {
                self.require_system()?;
                self.continue_moving_in();
                Ok(Outcome::Done)
            }
            StatementCommand::RecordSales { after, passes } => {
                self.require_system()?;
                self.record_former_sales(after, &passes);
                Ok(Outcome::Done)
            }
        }
    }
}
