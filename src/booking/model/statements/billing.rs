//! Billing details: how an invoice names its recipient. Only administrators change them.

use serde::{Deserialize, Serialize};

use crate::values::{Change, Code, DisplayName, Name, PostalAddress};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Billing {
    /// In place of the name of the member, the team or the outside customer.
    pub name: Option<DisplayName>,
    pub address: Option<PostalAddress>,
    pub vat_number: Option<Code>,
    /// The payer's own reference, such as the number of a purchase order.
    pub reference: Option<Name>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct BillingChange {
    pub name: Change<DisplayName>,
    pub address: Change<PostalAddress>,
    pub vat_number: Change<Code>,
    pub reference: Change<Name>,
}

impl BillingChange {
    /// The change that sets what `billing` has, and keeps the rest.
    pub(crate) fn adding(billing: Billing) -> BillingChange {
        BillingChange {
            name: Change::set_or_keep(billing.name),
            address: Change::set_or_keep(billing.address),
            vat_number: Change::set_or_keep(billing.vat_number),
            reference: Change::set_or_keep(billing.reference),
        }
    }

    pub(crate) fn applied_to(self, old: Billing) -> Billing {
        Billing {
            name: self.name.applied_to(old.name),
            address: self.address.applied_to(old.address),
            vat_number: self.vat_number.applied_to(old.vat_number),
            reference: self.reference.applied_to(old.reference),
        }
    }
}
