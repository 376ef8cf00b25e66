//! Allowances and their balances, as plans, teams and passes share them.

use mesto_booking::model::{
    Allowance, Codes, CodesChange, Cover, DeskKind, DeskKinds, MAX_AMOUNT, Overage, Unit,
};
use mesto_booking::rules::memberships::balance::{AllowanceUse, Balance};
use mesto_booking::values::{Added, Change};
use serde::{Deserialize, Serialize};
use serde_json::Number;
use utoipa::ToSchema;

use crate::wire::Fields;

/// The unit of an allowance. A day is a local date with any booking of the allowance's kinds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum UnitBody {
    /// Hours.
    Hours,
    /// Days.
    Days,
}

/// An amount of hours or days.
#[derive(Debug, Clone, Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct AllowanceTermsBody {
    /// The unit of `amount`.
    pub unit: UnitBody,
    /// A whole number; `null` is unlimited.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true, minimum = 0, maximum = 999_999)]
    pub amount: Option<i64>,
    /// Any of `desk`, `room` and `parking`; all if empty or left out.
    #[serde(default)]
    #[schema(max_items = 3)]
    pub kinds: Option<Vec<String>>,
    /// Whether more may be booked, and is then counted as overage. If left out, it is `false`, or `true` beside a `percent_off`.
    #[serde(default)]
    pub overage: Option<bool>,
    /// The code of its line on the statement. If it is left out of a request, it stays as it is; `null` removes it.
    #[serde(default, skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<String>, max_length = 40)]
    pub code: Change<String>,
    /// The percentage off a place's own price or the standard rate, for time beyond `amount`. It comes before the price of `code`. If it is left out of a request, it stays as it is; `null` or 0 removes it.
    #[serde(default, skip_serializing_if = "Change::is_keep")]
    #[schema(value_type = Option<i64>, minimum = 0, maximum = 100)]
    pub percent_off: Change<i64>,
}

/// One allowance in one month. Hours have up to two decimals.
#[derive(Debug, Serialize, ToSchema)]
pub struct BalanceBody {
    /// `plan`, `team` or `pass`; in what a booking uses, also `rate`.
    #[schema(example = "plan")]
    pub source: String,
    /// The id of the pass; absent for another source.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pass: Option<String>,
    /// The unit of the numbers.
    pub unit: UnitBody,
    /// Its kinds of desks; all if empty.
    pub kinds: Vec<String>,
    /// `null` is unlimited.
    pub amount: Option<u32>,
    /// By the whole team for a team, and in all months for a pass. It does not include overage.
    #[schema(value_type = f64)]
    pub used: Number,
    /// `null` is unlimited.
    #[schema(value_type = Option<f64>)]
    pub left: Option<Number>,
    /// Whether more than `amount` may be booked.
    pub overage: bool,
    /// How much is booked beyond `amount` in the month.
    #[schema(value_type = f64)]
    pub overage_used: Number,
    /// The last date of a pass; absent without one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expires_on: Option<String>,
}

/// The share of one allowance that bookings would take.
#[derive(Debug, Serialize, ToSchema)]
pub struct AllowanceUseBody {
    /// The local month.
    #[schema(example = "2026-03")]
    pub month: String,
    /// In the unit of the allowance.
    #[schema(value_type = f64)]
    pub quantity: Number,
    /// Whether that quantity would be overage.
    pub is_overage: bool,
    /// The allowance as it would be afterwards.
    pub allowance: BalanceBody,
}

/// Overage, upcoming bookings included.
#[derive(Debug, Serialize, ToSchema)]
pub struct OverageBody {
    /// Of allowances in hours, with up to two decimals.
    #[schema(value_type = f64)]
    pub hours: Number,
    /// Of allowances in days.
    pub days: u64,
}

/// Converts minutes or days to a JSON number in `unit`, rounded to two decimals.
pub(crate) fn quantity(unit: Unit, quantity: impl Into<u64>) -> Number {
    let scale = u64::from(unit.scale());
    let hundredths = (quantity.into() * 100 + scale / 2) / scale;
    decimal(hundredths.cast_signed())
}

/// Converts hundredths to a JSON number. A whole number is written without a fraction, and so is
/// one whose hundredths exceed an `i32`.
pub(crate) fn decimal(hundredths: i64) -> Number {
    if hundredths % 100 != 0
        && let Ok(hundredths) = i32::try_from(hundredths)
        && let Some(number) = Number::from_f64(f64::from(hundredths) / 100.0)
    {
        return number;
    }
    (hundredths / 100).into()
}

pub(crate) fn kind_names(kinds: DeskKinds) -> Vec<String> {
    kinds.listed().map(|kind| kind.name().to_owned()).collect()
}

impl From<Unit> for UnitBody {
    fn from(unit: Unit) -> Self {
        match unit {
            Unit::Hours => Self::Hours,
            Unit::Days => Self::Days,
        }
    }
}

impl AllowanceTermsBody {
    /// Terms that say nothing about the price of more.
    pub(crate) const fn new(
        unit: UnitBody,
        amount: Option<i64>,
        kinds: Option<Vec<String>>,
        overage: Option<bool>,
    ) -> Self {
        Self { unit, amount, kinds, overage, code: Change::Keep, percent_off: Change::Keep }
    }

    /// Parses the allowance at the JSON pointer `at`. Errors are noted in `fields`.
    pub(crate) fn parse(&self, fields: &mut Fields, at: &str) -> Allowance {
        // A negative or huge amount becomes `u32::MAX`, and so is out of range.
        let amount = self.amount.map(|amount| u32::try_from(amount).unwrap_or(u32::MAX));
        if amount > Some(MAX_AMOUNT) {
            let why = format!("it is 0 to {MAX_AMOUNT}, or null for no limit");
            fields.refuse(&format!("{at}/amount"), "out_of_range", why);
        }

        let kinds = self.kinds.iter().flatten().enumerate().filter_map(|(number, kind)| {
            fields.parse::<DeskKind>(&format!("{at}/kinds/{number}"), kind)
        });
        Allowance {
            unit: match self.unit {
                UnitBody::Hours => Unit::Hours,
                UnitBody::Days => Unit::Days,
            },
            amount,
            kinds: kinds.collect(),
            overage: self.overage.unwrap_or_else(|| self.percent_off.value() > Some(0)),
        }
    }

    /// Parses the field `allowances` of a plan or a team.
    pub(super) fn parse_all(all: &[Self], fields: &mut Fields) -> Vec<Allowance> {
        // A kind may have only one allowance, so one more than there are kinds is enough for the
        // domain to refuse the list.
        all.iter()
            .take(DeskKind::ALL.len() + 1)
            .enumerate()
            .map(|(number, terms)| terms.parse(fields, &format!("/allowances/{number}")))
            .collect()
    }

    /// Parses the `own` code of a plan or a team, and the codes and percentages of its allowances.
    pub(super) fn codes(
        own: Change<&String>,
        all: Option<&[Self]>,
        fields: &mut Fields,
    ) -> CodesChange {
        let mut change = CodesChange {
            own: fields.optional_text_change("/code", own),
            ..CodesChange::default()
        };
        let mut percents = Vec::new();
        for (number, terms) in all.unwrap_or_default().iter().take(DeskKind::ALL.len()).enumerate()
        {
            // An unknown kind is reported with the allowance.
            let kinds =
                terms.kinds.iter().flatten().filter_map(|kind| kind.parse::<DeskKind>().ok());
            let kinds: DeskKinds = kinds.collect();
            let code = fields
                .optional_text_change(&format!("/allowances/{number}/code"), terms.code.as_ref());
            change.of_allowances.extend(code.new_value().map(|code| (kinds, code)));
            percents.extend(terms.new_percent_off(fields, number).map(|percent| (kinds, percent)));
        }

        change.percents_off = Added((!percents.is_empty()).then_some(percents));
        change
    }

    /// The percentage that the allowance with this number names, with 0 for `null`.
    fn new_percent_off(&self, fields: &mut Fields, number: usize) -> Option<u8> {
        let named = self.percent_off.new_value()?.unwrap_or(0);
        let percent = u8::try_from(named).ok().filter(|percent| *percent <= 100);
        if percent.is_none() {
            let pointer = format!("/allowances/{number}/percent_off");
            fields.refuse(&pointer, "out_of_range", "it is a whole number from 0 to 100");
        }
        percent
    }

    pub(super) fn show_all(allowances: &[Allowance], codes: Option<&Codes>) -> Vec<Self> {
        allowances.iter().map(|allowance| Self::show(allowance, codes)).collect()
    }

    fn show(allowance: &Allowance, codes: Option<&Codes>) -> Self {
        let code = codes.and_then(|codes| codes.of_allowances.get(&allowance.kinds));
        let percent_off = codes.map(|codes| codes.percent_off(allowance.kinds));
        Self {
            unit: allowance.unit.into(),
            amount: allowance.amount.map(i64::from),
            kinds: Some(kind_names(allowance.kinds)),
            overage: Some(allowance.overage),
            code: Change::set_or_keep(code.map(ToString::to_string)),
            percent_off: Change::set_or_keep(percent_off.filter(|it| *it > 0).map(i64::from)),
        }
    }
}

impl BalanceBody {
    pub fn show(balance: &Balance) -> Self {
        let Allowance { unit, amount, kinds, overage } = balance.allowance;
        Self {
            source: balance.source.name().to_owned(),
            pass: balance.source.pass().map(|id| id.to_string()),
            unit: unit.into(),
            kinds: kind_names(kinds),
            amount,
            used: quantity(unit, balance.used),
            left: balance.left().map(|left| quantity(unit, left)),
            overage,
            overage_used: quantity(unit, balance.overage),
            expires_on: balance.expires_on.map(|date| date.to_string()),
        }
    }
}

impl AllowanceUseBody {
    pub fn show(used: &AllowanceUse) -> Self {
        Self {
            month: used.month.to_string(),
            quantity: quantity(used.after.allowance.unit, used.quantity),
            is_overage: used.cover != Cover::Included,
            allowance: BalanceBody::show(&used.after),
        }
    }
}

impl From<Overage> for OverageBody {
    fn from(overage: Overage) -> Self {
        Self { hours: quantity(Unit::Hours, overage.minutes), days: overage.days }
    }
}
