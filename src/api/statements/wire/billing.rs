//! Request and response bodies of billing details.

use mesto_booking::model::{Billing, BillingChange};
use mesto_booking::values::Change;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::memberships::wire::dates::text_of;
use crate::wire::Fields;

/// A change of billing details. A field that is left out stays as it is, and `null` removes it. A
/// closed month keeps the details that it had.
#[derive(Clone, Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BillingPatch {
    /// The name on invoices, in place of the payer's own.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 100)]
    pub name: Change<String>,
    /// The postal address. It may have several lines.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 300)]
    pub address: Change<String>,
    /// The payer's VAT number. Mesto does not check it.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 40)]
    pub vat_number: Change<String>,
    /// The payer's own reference, such as the number of a purchase order.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 60)]
    pub reference: Change<String>,
}

/// How invoices name a payer.
#[derive(Debug, Serialize, ToSchema)]
pub struct BillingBody {
    /// The name on invoices; `null` for the payer's own.
    pub name: Option<String>,
    /// The postal address.
    pub address: Option<String>,
    /// The payer's VAT number.
    pub vat_number: Option<String>,
    /// The payer's own reference.
    pub reference: Option<String>,
}

impl BillingPatch {
    /// Parses the field `billing` of a request; `None` if that is left out.
    pub fn parse(given: Change<&Self>, fields: &mut Fields) -> Option<BillingChange> {
        let Some(patch) = given.new_value()? else {
            return Some(BillingChange {
                name: Change::Clear,
                address: Change::Clear,
                vat_number: Change::Clear,
                reference: Change::Clear,
            });
        };

        let Self { name, address, vat_number, reference } = patch;
        Some(BillingChange {
            name: fields.optional_text_change("/billing/name", name.as_ref()),
            address: fields.optional_text_change("/billing/address", address.as_ref()),
            vat_number: fields.optional_text_change("/billing/vat_number", vat_number.as_ref()),
            reference: fields.optional_text_change("/billing/reference", reference.as_ref()),
        })
    }
}

impl BillingBody {
    pub fn show(billing: Billing) -> Self {
        Self {
            name: text_of(billing.name),
            address: text_of(billing.address),
            vat_number: text_of(billing.vat_number),
            reference: text_of(billing.reference),
        }
    }
}
