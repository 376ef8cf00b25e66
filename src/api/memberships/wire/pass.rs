//! Request and response bodies of passes.

use mesto_booking::model::{Allowance, Pass};
use mesto_booking::values::Change;
use mesto_service::Failure;
use mesto_service::use_cases::memberships::passes;
use serde::{Deserialize, Serialize};
use serde_json::Number;
use utoipa::ToSchema;

use super::{
    allowance::{AllowanceTermsBody, UnitBody, kind_names, quantity},
    dates::text_of,
};
use crate::wire::{Fields, show_utc};

/// A pass to give.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPass {
    /// The unit of `amount`.
    /// Without it and `amount`, this gives the pass that `code` has on the price list.
    #[serde(default)]
    pub unit: Option<UnitBody>,
    /// A whole number; `null` is unlimited.
    /// It is required beside `unit`.
    #[serde(default)]
    #[schema(value_type = Option<i64>, minimum = 1, maximum = 999_999)]
    pub amount: Change<i64>,
    /// Any of `desk`, `room` and `parking`; all if empty or left out.
    #[serde(default)]
    #[schema(max_items = 3)]
    pub kinds: Option<Vec<String>>,
    /// Whether more may be booked until it expires, and is then counted as overage; `false` if left out.
    #[serde(default)]
    pub overage: Option<bool>,
    /// The last local date that it covers; it does not expire if left out.
    #[serde(default)]
    #[schema(format = Date)]
    pub expires_on: Option<String>,
    /// Its name on the statement.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 60, example = "Week ticket")]
    pub name: Option<String>,
    /// The first local date that it covers, also the overage that is booked already. If left out, it covers the bookings that are made after it.
    #[serde(default)]
    #[schema(format = Date)]
    pub covers_from: Option<String>,
    /// The code of its lines on the statement.
    #[serde(default)]
    #[schema(max_length = 40)]
    pub code: Option<String>,
}

/// A pass. Hours have up to two decimals.
#[derive(Debug, Serialize, ToSchema)]
pub struct PassBody {
    /// Its id.
    #[schema(example = "pas_0000000002000")]
    pub id: String,
    /// The id of its user.
    pub user: String,
    /// Its name on the statement.
    pub name: Option<String>,
    /// The unit of the numbers.
    pub unit: UnitBody,
    /// `null` is unlimited.
    pub amount: Option<u32>,
    /// Its kinds of desks; all if empty.
    pub kinds: Vec<String>,
    /// Whether more than `amount` may be booked.
    pub overage: bool,
    /// The last local date that it covers.
    pub expires_on: Option<String>,
    /// The first local date that it covers; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = Date)]
    pub covers_from: Option<String>,
    /// Its code on the statement; left out without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// How much bookings have spent, upcoming ones included.
    #[schema(value_type = f64)]
    pub used: Number,
    /// `null` is unlimited.
    #[schema(value_type = Option<f64>)]
    pub left: Option<Number>,
    /// When it was given.
    pub created_at: String,
}

impl NewPass {
    pub fn parse(self) -> Result<passes::NewPass, Failure> {
        let Self { unit, amount, kinds, overage, expires_on, name, covers_from, code } = self;
        let mut fields = Fields::new();
        let is_listed = code.is_some() && unit.is_none() && amount.is_keep();
        for (pointer, is_missing) in [("/unit", unit.is_none()), ("/amount", amount.is_keep())] {
            if is_missing && !is_listed {
                fields.refuse(pointer, "required", "give it, or only the code of a listed pass");
            }
        }
        let allowance = unit.map(|unit| {
            let amount = amount.value();
            let terms = AllowanceTermsBody::new(unit, amount, kinds, overage);
            terms.parse(&mut fields, "")
        });

        let expires_on = expires_on.and_then(|text| fields.parse("/expires_on", text.trim()));
        let name = name.and_then(|text| fields.text("/name", &text));
        let covers_from = covers_from.and_then(|text| fields.parse("/covers_from", text.trim()));
        let code = fields.optional_text_change("/code", Change::to(code.as_ref())).value();
        fields.finish(Some(passes::NewPass { allowance, expires_on, name, covers_from, code }))
    }
}

impl PassBody {
    pub fn show(pass: &Pass) -> Self {
        let Allowance { unit, amount, kinds, overage } = pass.allowance;
        Self {
            id: pass.id.to_string(),
            user: pass.user.to_string(),
            name: pass.name.as_ref().map(ToString::to_string),
            unit: unit.into(),
            amount,
            kinds: kind_names(kinds),
            overage,
            expires_on: pass.expires_on.map(|date| date.to_string()),
            covers_from: text_of(pass.covers_from.get()),
            code: text_of(pass.code.as_ref()),
            used: quantity(unit, pass.used),
            left: pass.left().map(|left| quantity(unit, left)),
            created_at: show_utc(pass.created_at),
        }
    }
}
