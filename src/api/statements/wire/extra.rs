//! Request and response bodies of extras.

use mesto_booking::model::ExtraDates;
use mesto_booking::values::{Change, LocalDate, Title};
use mesto_service::Failure;
use mesto_service::shared::money;
use mesto_service::use_cases::{ExtraRequest, NamedBuyer, Sale};
use serde::{Deserialize, Serialize};
use serde_json::Number;
use utoipa::ToSchema;

use crate::memberships::wire::{allowance::decimal, dates::text_of};
use crate::wire::Fields;

/// An extra, a charge or a credit to record, for one of `user`, `team`, `booking` and `customer`.
#[derive(Debug, Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewSale {
    /// The code by which its price is found. A charge or a credit needs none, and takes only the
    /// account and the tax rate from it.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 40, example = "LOCKER")]
    pub code: Option<String>,
    /// The net price of a charge, or with a minus that of a credit. Only for administrators.
    #[serde(default)]
    #[schema(example = "-30.00")]
    pub unit_amount: Option<String>,
    /// The text of its invoice line. It goes with `unit_amount`.
    #[serde(default)]
    #[schema(min_length = 1, max_length = 100, example = "Building noise on 12 March")]
    pub description: Option<String>,
    /// From 0.01 to 10000, with up to two decimals; 1 if left out.
    #[serde(default)]
    #[schema(value_type = Option<f64>)]
    pub quantity: Option<Number>,
    /// A user's id or email address.
    #[serde(default)]
    pub user: Option<String>,
    /// A team's id or name.
    #[serde(default)]
    pub team: Option<String>,
    /// A booking's id. The extra is for its user, or for its outside customer.
    #[serde(default)]
    pub booking: Option<String>,
    /// An outside customer's id. Only for administrators.
    #[serde(default)]
    pub customer: Option<String>,
    /// The date of an extra that is sold once. If left out, it is that of the booking, or today.
    #[serde(default)]
    #[schema(format = Date)]
    pub date: Option<String>,
    /// The first day of a monthly extra.
    #[serde(default)]
    #[schema(format = Date)]
    pub from: Option<String>,
    /// Its last day. It ends with the membership or the team at the latest.
    #[serde(default)]
    #[schema(format = Date)]
    pub until: Option<String>,
}

/// A change of a monthly extra.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SalePatch {
    /// Its last day; `null` for none.
    #[serde(default)]
    #[schema(value_type = Option<String>, format = Date)]
    pub until: Change<String>,
}

/// An extra that was sold.
#[derive(Debug, Serialize, ToSchema)]
pub struct SaleBody {
    /// Its id.
    #[schema(example = "sal_0000000002000")]
    pub id: String,
    /// The id of the member, the team or the outside customer.
    pub payer: String,
    /// Its code; `CHARGE` or `CREDIT` if it was recorded without one.
    pub code: String,
    /// The text of its invoice line, if it has one.
    pub description: Option<String>,
    /// `false` while its code has no price, which may mean that the code is mistyped.
    pub has_price: bool,
    /// The net price of one, as a decimal string. It is left out without a price, and for the front
    /// desk unless the extra belongs to a booking.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unit_amount: Option<String>,
    /// Its net amount, once or for a whole month. It comes with `unit_amount`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<String>,
    /// The id of the booking that it belongs to.
    pub booking: Option<String>,
    /// `true` while it is not invoiced, because its booking does not take place.
    pub lapsed: bool,
    /// How many were sold, once or each month.
    #[schema(value_type = f64)]
    pub quantity: Number,
    /// Its date, if it was sold once.
    #[schema(format = Date)]
    pub date: Option<String>,
    /// Its first day, if it is monthly.
    #[schema(format = Date)]
    pub from: Option<String>,
    /// The last day that was entered for it.
    #[schema(format = Date)]
    pub until: Option<String>,
}

/// The buyer that a request names; `None` unless it names exactly one.
pub fn buyer_of(
    user: Option<String>,
    team: Option<String>,
    booking: Option<&str>,
    customer: Option<&str>,
) -> Option<Result<NamedBuyer, Failure>> {
    match (user, team, booking, customer) {
        (Some(user), None, None, None) => Some(Ok(NamedBuyer::User(user))),
        (None, Some(team), None, None) => Some(Ok(NamedBuyer::Team(team))),
        (None, None, Some(id), None) => {
            Some(id.parse().map(NamedBuyer::Booking).map_err(|_| Failure::NotFound("booking")))
        }
        (None, None, None, Some(id)) => {
            Some(id.parse().map(NamedBuyer::Customer).map_err(|_| Failure::NotFound("customer")))
        }
        _ => None,
    }
}

impl NewSale {
    pub fn parse(self) -> Result<ExtraRequest, Failure> {
        let mut fields = Fields::new();
        let code = self.code.as_ref().and_then(|code| fields.text("/code", code));
        let own = self.own_price(&mut fields);
        let dates = self.dates(&mut fields);

        let quantity = self.quantity.map_or_else(|| "1".to_owned(), |number| number.to_string());
        let quantity = fields.checked("/quantity", money::parse_quantity("/quantity", &quantity));

        let (booking, customer) = (self.booking.as_deref(), self.customer.as_deref());
        let buyer = buyer_of(self.user, self.team, booking, customer).transpose()?;
        if buyer.is_none() {
            fields.refuse("/user", "missing_field", "name one of user, team, booking and customer");
        }

        fields.finish_with(|| {
            Some(ExtraRequest { buyer: buyer?, code, own, quantity: quantity?, dates })
        })
    }

    fn own_price(&self, fields: &mut Fields) -> Option<(Title, String)> {
        let (missing, why) = match (&self.description, &self.unit_amount) {
            (Some(description), Some(amount)) => {
                return Some((fields.text("/description", description)?, amount.clone()));
            }
            (None, None) if self.code.is_some() => return None,
            (None, None) => ("/code", "name a code, or a unit_amount"),
            (None, Some(_)) => ("/description", "a charge or a credit needs its text"),
            (Some(_), None) => ("/unit_amount", "is needed with a description"),
        };
        fields.refuse(missing, "missing_field", why);
        None
    }

    fn dates(&self, fields: &mut Fields) -> Option<ExtraDates> {
        if self.date.is_some() && self.from.is_some() {
            fields.refuse("/from", "conflict", "give either date, or from for a monthly extra");
        }
        if self.until.is_some() && self.from.is_none() {
            fields.refuse("/from", "missing_field", "a monthly extra needs its first day");
        }

        let mut parse = |pointer, text: &Option<String>| -> Option<LocalDate> {
            fields.parse(pointer, text.as_ref()?.trim())
        };
        let date = parse("/date", &self.date);
        let from = parse("/from", &self.from);
        let until = parse("/until", &self.until);
        from.map(|from| ExtraDates::Monthly { from, until }).or(date.map(ExtraDates::Once))
    }
}

impl SalePatch {
    /// Returns the last day.
    pub fn parse(&self) -> Result<Option<LocalDate>, Failure> {
        let mut fields = Fields::new();
        let until = fields.date_change("/until", self.until.as_ref());
        if until.is_keep() {
            fields.refuse("", "empty", "name something to change");
        }
        fields.finish(until.new_value())
    }
}

impl SaleBody {
    pub fn show(Sale { extra, has_price, has_lapsed, cost }: &Sale) -> Self {
        let (date, from, until) = match extra.dates {
            ExtraDates::Once(date) => (Some(date), None, None),
            ExtraDates::Monthly { from, until } => (None, Some(from), until),
        };
        Self {
            id: extra.id.to_string(),
            payer: extra.payer.to_string(),
            code: extra.code.to_string(),
            description: text_of(extra.name.as_ref()),
            has_price: *has_price,
            unit_amount: cost.map(|cost| cost.currency.text(cost.unit_amount)),
            amount: cost.map(|cost| cost.currency.text(cost.amount)),
            booking: text_of(extra.booking.get()),
            lapsed: *has_lapsed,
            quantity: decimal(extra.quantity.into()),
            date: text_of(date),
            from: text_of(from),
            until: text_of(until),
        }
    }
}
