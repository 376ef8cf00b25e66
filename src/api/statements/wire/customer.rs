//! Request and response bodies of outside customers.

use mesto_booking::model::{BillingChange, CustomerChoice, PersonChange};
use mesto_booking::values::{Change, CustomerId};
use mesto_service::Failure;
use mesto_service::use_cases::ListedCustomer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::billing::{BillingBody, BillingPatch};
use crate::wire::Fields;

/// The value of `customer` that asks for a new one.
pub const NEW_CUSTOMER: &str = "new";

/// A change of an outside customer. A field that is left out stays as it is.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CustomerPatch {
    /// Their name.
    #[schema(min_length = 1, max_length = 100)]
    pub name: Option<String>,
    /// Their email address; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 254)]
    pub email: Change<String>,
    /// For administrators. `null` removes all billing details.
    #[serde(default)]
    #[schema(value_type = Option<BillingPatch>)]
    pub billing: Change<BillingPatch>,
}

/// A correction of a guest. A field that is left out stays as it is.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GuestPatch {
    /// Their name.
    #[schema(min_length = 1, max_length = 100)]
    pub name: Option<String>,
    /// Their email address; `null` removes it.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 254)]
    pub email: Change<String>,
}

/// The customer who stays.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct MergeRequest {
    /// Their id.
    #[schema(example = "cus_0000000002000")]
    pub into: String,
}

/// Somebody without an account who has booked.
#[derive(Debug, Serialize, ToSchema)]
pub struct CustomerBody {
    /// Their id, which is the `payer` of their lines.
    #[schema(example = "cus_0000000002000")]
    pub id: String,
    /// Their name.
    pub name: String,
    /// Their email address.
    pub email: Option<String>,
    /// The local date of their latest booking, while that still names them.
    #[schema(format = Date)]
    pub last_booking: Option<String>,
    /// For administrators; left out without any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub billing: Option<BillingBody>,
}

impl CustomerPatch {
    pub fn parse(&self) -> Result<(PersonChange, Option<BillingChange>), Failure> {
        let mut fields = Fields::new();
        if self.name.is_none() && self.email.is_keep() && self.billing.is_keep() {
            fields.refuse("", "empty", "name something to change");
        }

        let person = GuestPatch { name: self.name.clone(), email: self.email.clone() };
        let person = person.parse("", &mut fields);
        let billing = BillingPatch::parse(self.billing.as_ref(), &mut fields);
        fields.finish(Some((person, billing)))
    }
}

impl GuestPatch {
    /// `pointer` is that of the object with these fields.
    pub fn parse(&self, pointer: &str, fields: &mut Fields) -> PersonChange {
        PersonChange {
            name: self.name.as_ref().and_then(|text| fields.text(&format!("{pointer}/name"), text)),
            email: fields.optional_text_change(&format!("{pointer}/email"), self.email.as_ref()),
        }
    }
}

impl MergeRequest {
    pub fn parse(&self) -> Result<CustomerId, Failure> {
        let mut fields = Fields::new();
        let into = fields.parse("/into", &self.into);
        fields.finish(into)
    }
}

/// Parses the field `customer` of a booking or a series.
pub fn parse_choice(text: Option<&str>, fields: &mut Fields) -> Option<CustomerChoice> {
    match text? {
        NEW_CUSTOMER => Some(CustomerChoice::New),
        id => fields.parse("/customer", id).map(CustomerChoice::Known),
    }
}

impl CustomerBody {
    pub fn show(customer: &ListedCustomer) -> Self {
        Self {
            id: customer.id.to_string(),
            name: customer.person.name.to_string(),
            email: customer.person.email.as_ref().map(ToString::to_string),
            last_booking: customer.last_booking.map(|date| date.to_string()),
            billing: customer.billing.clone().map(BillingBody::show),
        }
    }
}
