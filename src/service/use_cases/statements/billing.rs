//! Billing details of members, teams and outside customers.

use mesto_booking::model::{Billing, BillingChange, Guest, Payer, StatementCommand};
use mesto_booking::rules::statements::names;
use mesto_booking::values::{CustomerId, Since};

use super::extras::is_admin;
use crate::shared::{Admin, Failure, Indexed, Staff, Write, boxed};
use crate::use_cases::Service;

impl Service {
    /// A payer's present billing details in this node's state. Only administrators and the payer
    /// may be shown them.
    pub fn billing(&self, payer: Payer) -> Result<Option<Billing>, Failure> {
        Ok(self.read_local(|view| names::billing(view.store, payer))?.value)
    }

    /// As [`Self::billing`], but none for the front desk.
    pub fn billing_for(&self, staff: &Staff, payer: Payer) -> Result<Option<Billing>, Failure> {
        let read = self
            .read_local(|view| names::billing(view.store, payer).filter(|_| is_admin(view, staff)));
        Ok(read?.value)
    }

    /// As [`Self::billing`], after the change at a log index.
    #[boxed]
    pub async fn billing_after(
        &self,
        index: u64,
        payer: Payer,
    ) -> Result<Option<Billing>, Failure> {
        let applied = self.replica.wait_applied(index, self.read_deadline()).await;
        applied.map_err(|error| Failure::from(error).after())?;
        self.billing(payer).map_err(Failure::after)
    }

    /// Changes the details for the payer's invoices of all open months.
    #[boxed]
    pub async fn change_billing(
        &self,
        admin: &Admin,
        write: &Write,
        payer: Payer,
        change: BillingChange,
    ) -> Result<u64, Failure> {
        let command = StatementCommand::ChangeBilling { since: Since, payer, change };
        Ok(self.propose(admin.actor(), write, command.into()).await?.index)
    }

    /// An outside customer, unless they are erased.
    #[boxed]
    pub async fn customer(&self, admin: &Admin, id: CustomerId) -> Result<Indexed<Guest>, Failure> {
        let read = self.read_as_admin(admin, |view| names::customer(view.store, id));
        read.await?.found_or(Failure::NotFound("customer"))
    }
}
