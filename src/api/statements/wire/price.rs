//! Request and response bodies of prices, and of the settings of invoices.

use mesto_booking::model::{
    AccountingChange, Allowance, DeskKind, InvoicingChange, MAX_DUE_DAYS, MAX_INVOICE_NUMBER,
    MAX_VALID_DAYS, PassOffer, Price, PricePeriod, Program, Rate,
};
use mesto_booking::values::{Added, Change, Currency, Month};
use mesto_service::Failure;
use mesto_service::use_cases::{InvoicingRequest, PriceRequest, Prices};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::memberships::wire::allowance::{AllowanceTermsBody, UnitBody, kind_names};
use crate::memberships::wire::dates::text_of;
use crate::wire::Fields;

/// The period of a room's or a desk's price: an `hour` of an outside customer, or a `month` of a member that it is assigned to. Lines in the other unit then have no price.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PricePeriodBody {
    Hour,
    Month,
}

/// The price of a code from a month on. An optional field that is left out stays as it is, and `null` removes it.
#[derive(Debug, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewPrice {
    /// The net price of one month, day, hour, pass or item, as a decimal string.
    #[schema(example = "190.00")]
    pub amount: String,
    /// The most that the hours of one booking cost on one date, before any `percent_off`. It is only for an hourly price, and not less than `amount`.
    #[serde(default)]
    #[schema(value_type = Option<String>, example = "180.00")]
    pub day_amount: Change<String>,
    /// Its first month. If left out, a code's first price is for all open months, and a later one begins with the current month, or with the next if a closed invoice has this month's fee in advance.
    #[serde(default)]
    #[schema(example = "2027-03")]
    pub from: Option<String>,
    /// With `null`, the amount is for whatever unit a line has.
    #[serde(default)]
    #[schema(value_type = Option<PricePeriodBody>)]
    pub per: Change<PricePeriodBody>,
    /// The text of its invoice lines.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 100)]
    pub description: Change<String>,
    /// The code of its account in your accounting program.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 40)]
    pub account: Change<String>,
    /// The name of its tax rate in your accounting program.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 60)]
    pub tax: Change<String>,
    /// Makes it the price of a pass, which staff can then give by its code alone.
    #[serde(default)]
    #[schema(value_type = Option<PassOfferBody>)]
    pub pass: Change<PassOfferBody>,
}

/// The price of a code, from a month until its next price.
#[derive(Debug, Serialize, ToSchema)]
pub struct PriceBody {
    /// The code that lines of the statement have.
    pub code: String,
    /// Its first month. `1970-01` stands for all months.
    pub from: String,
    /// Net, as a decimal string.
    #[schema(example = "190.00")]
    pub amount: String,
    /// The most that the hours of one booking cost on one date; `null` without such a cap.
    pub day_amount: Option<String>,
    /// `null` if the amount is for whatever unit a line has.
    pub per: Option<PricePeriodBody>,
    /// The text of its invoice lines.
    pub description: Option<String>,
    /// The code of its account.
    pub account: Option<String>,
    /// The name of its tax rate.
    pub tax: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pass: Option<PassOfferBody>,
}

/// The pass that is given for a price.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PassOfferBody {
    pub unit: UnitBody,
    /// `null` is unlimited.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true, minimum = 1, maximum = 999_999)]
    pub amount: Option<i64>,
    /// The kinds of desks. None stands for all.
    #[serde(default)]
    #[schema(max_items = 3)]
    pub kinds: Option<Vec<String>>,
    /// For how many days it is valid, with its first. Without it, the pass does not expire.
    #[serde(default)]
    #[schema(minimum = 1, maximum = 3_660)]
    pub valid_days: Option<i64>,
}

/// A standard rate: the price of the time that no plan or team has an allowance for.
#[derive(Debug, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RateBody {
    /// The kinds of desks. None stands for all.
    #[serde(default)]
    #[schema(max_items = 3)]
    pub kinds: Option<Vec<String>>,
    pub unit: UnitBody,
    /// The code whose price is that of one hour or one day.
    #[schema(max_length = 40)]
    pub code: String,
}

/// An accounting program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ProgramBody {
    Xero,
    Quickbooks,
    InvoiceNinja,
}

/// A change of the settings of invoices. A field that is left out stays as it is.
#[derive(Debug, Default, PartialEq, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct InvoicingPatch {
    /// A code of ISO 4217. It sets the decimals of all amounts, and converts none.
    #[serde(default)]
    #[schema(example = "EUR")]
    pub currency: Option<String>,
    /// The days from an invoice's date until it is due.
    #[serde(default)]
    #[schema(minimum = 0, maximum = 365)]
    pub due_days: Option<i64>,
    /// Whether monthly fees are owed only for their days.
    #[serde(default)]
    pub prorate: Option<bool>,
    /// Whether a month's invoices have the next month's fees, in place of its own. The first such
    /// month has both.
    #[serde(default)]
    pub fees_in_advance: Option<bool>,
    /// The first month that Mesto invoices. Earlier ones have a statement, but no amounts and no
    /// invoices. `from` does not apply to it.
    #[serde(default)]
    #[schema(example = "2027-03")]
    pub first_month: Option<String>,
    /// The last day whose fees your former program has invoiced. It holds for the present members, for those whom you import
    /// later without a first day, and for fees that begin before today. Unless `first_month` is given, the months that have ended by then get no amounts.
    #[serde(default)]
    #[schema(format = Date, example = "2027-03-31")]
    pub invoiced_until: Option<String>,
    /// Your accounting program, for which *Month's end* checks and exports; `null` for none. This and
    /// the next four fields are for all open months.
    #[serde(default)]
    #[schema(value_type = Option<ProgramBody>)]
    pub program: Change<ProgramBody>,
    /// The account of the lines whose price names none.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 40)]
    pub account: Change<String>,
    /// The name of the tax rate of the lines whose price names none.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 60)]
    pub tax: Change<String>,
    /// The text in front of the numbers of invoices. A new one begins with 1, unless `next_number` is given. `{year}` stands for the
    /// year of the invoice's date, and each year then begins with 1.
    #[serde(default)]
    #[schema(value_type = Option<String>, max_length = 12, example = "F-")]
    pub number_prefix: Change<String>,
    /// Invoices are numbered in sequence from this one on, with at least four digits. It must
    /// be above the last one with this prefix. `null` ends the sequence.
    #[serde(default)]
    #[schema(value_type = Option<i64>, minimum = 1, maximum = 99_999_999)]
    pub next_number: Change<i64>,
    /// Replaces the standard rates, for the bookings that are made from now on. A kind of desk has
    /// at most one.
    #[serde(default)]
    #[schema(max_items = 3)]
    pub rates: Option<Vec<RateBody>>,
    /// The first month of the change. If left out, the first settings are for all months that can still change, and later ones begin with the current month.
    #[serde(default)]
    #[schema(example = "2027-03")]
    pub from: Option<String>,
}

/// The settings of invoices in one month.
#[derive(Debug, Serialize, ToSchema)]
pub struct InvoicingBody {
    /// A code of ISO 4217; `null` until one is chosen.
    pub currency: Option<String>,
    /// The days from an invoice's date until it is due.
    pub due_days: u16,
    /// Whether monthly fees are owed only for their days.
    pub prorate: bool,
    /// Whether the month's invoices have the next month's fees.
    pub fees_in_advance: bool,
    /// The first month that Mesto invoices; `null` until one is named.
    pub first_month: Option<String>,
    /// The last day whose fees the former program has invoiced; `null` until that or `first_month` is named.
    #[schema(format = Date)]
    pub invoiced_until: Option<String>,
    /// `null` until one is named.
    pub program: Option<ProgramBody>,
    /// The account of the lines whose price names none.
    pub account: Option<String>,
    /// The name of the tax rate of the lines whose price names none.
    pub tax: Option<String>,
    /// The text in front of the numbers of invoices.
    pub number_prefix: Option<String>,
    /// The number of the next invoice; `null` without a sequence.
    pub next_number: Option<u32>,
    /// The standard rates of a booking that is made now.
    pub rates: Vec<RateBody>,
    /// The month in which these settings began. `1970-01` stands for all months.
    pub from: String,
}

impl From<PricePeriodBody> for PricePeriod {
    fn from(period: PricePeriodBody) -> Self {
        match period {
            PricePeriodBody::Hour => Self::Hour,
            PricePeriodBody::Month => Self::Month,
        }
    }
}

impl From<PricePeriod> for PricePeriodBody {
    fn from(period: PricePeriod) -> Self {
        match period {
            PricePeriod::Hour => Self::Hour,
            PricePeriod::Month => Self::Month,
        }
    }
}

impl From<ProgramBody> for Program {
    fn from(program: ProgramBody) -> Self {
        match program {
            ProgramBody::Xero => Self::Xero,
            ProgramBody::Quickbooks => Self::QuickBooks,
            ProgramBody::InvoiceNinja => Self::InvoiceNinja,
        }
    }
}

impl From<Program> for ProgramBody {
    fn from(program: Program) -> Self {
        match program {
            Program::Xero => Self::Xero,
            Program::QuickBooks => Self::Quickbooks,
            Program::InvoiceNinja => Self::InvoiceNinja,
        }
    }
}

impl NewPrice {
    pub fn parse(self, code: &str) -> Result<PriceRequest, Failure> {
        let mut fields = Fields::new();
        let code = fields.text("/code", code);
        let from = first_month(&mut fields, "/from", self.from.as_deref());
        let description = fields.optional_text_change("/description", self.description.as_ref());
        let account = fields.optional_text_change("/account", self.account.as_ref());
        let tax = fields.optional_text_change("/tax", self.tax.as_ref());

        let pass = self.pass.map(|offer| offer.parse(&mut fields));
        let Self { amount, day_amount, .. } = self;
        let per = self.per.map(PricePeriod::from);
        fields.finish(code.map(|code| PriceRequest {
            code,
            amount,
            day_amount,
            from,
            per,
            description,
            account,
            tax,
            pass,
        }))
    }
}

impl PassOfferBody {
    fn parse(self, fields: &mut Fields) -> PassOffer {
        let Self { unit, amount, kinds, valid_days } = self;
        let terms = AllowanceTermsBody::new(unit, amount, kinds, None);

        let days = valid_days.and_then(|days| u16::try_from(days).ok());
        let days = days.filter(|days| (1..=MAX_VALID_DAYS).contains(days));
        if valid_days.is_some() && days.is_none() {
            let why = format!("must be 1 to {MAX_VALID_DAYS}");
            fields.refuse("/pass/valid_days", "out_of_range", why);
        }
        if amount == Some(0) {
            fields.refuse("/pass/amount", "out_of_range", "must be at least 1");
        }
        PassOffer { allowance: terms.parse(fields, "/pass"), valid_days: days }
    }

    fn show(offer: PassOffer) -> Self {
        Self {
            unit: offer.allowance.unit.into(),
            amount: offer.allowance.amount.map(i64::from),
            kinds: Some(kind_names(offer.allowance.kinds)),
            valid_days: offer.valid_days.map(i64::from),
        }
    }
}

impl RateBody {
    fn parse_all(all: &[Self], fields: &mut Fields) -> Vec<Rate> {
        let mut rates: Vec<Rate> = Vec::new();
        for (number, body) in all.iter().enumerate() {
            let at = format!("/rates/{number}");
            let terms = AllowanceTermsBody::new(body.unit, None, body.kinds.clone(), None);
            let Allowance { kinds, unit, .. } = terms.parse(fields, &at);

            let has_rate = |kind| rates.iter().any(|rate| rate.kinds.includes(kind));
            if DeskKind::ALL.into_iter().any(|kind| kinds.includes(kind) && has_rate(kind)) {
                fields.refuse(&format!("{at}/kinds"), "duplicate", "a kind can have only one rate");
            }
            if let Some(code) = fields.text(&format!("{at}/code"), &body.code) {
                rates.push(Rate { kinds, unit, code });
            }
        }
        rates
    }

    fn show(rate: &Rate) -> Self {
        Self {
            kinds: Some(kind_names(rate.kinds)),
            unit: rate.unit.into(),
            code: rate.code.to_string(),
        }
    }
}

impl InvoicingPatch {
    /// Returns the first month, and the change.
    pub fn parse(&self) -> Result<InvoicingRequest, Failure> {
        let mut fields = Fields::new();
        if *self == (Self { from: self.from.clone(), ..Self::default() }) {
            fields.refuse("", "empty", "name something to change");
        }

        let due_days = self.due_days.and_then(|days| u16::try_from(days).ok());
        let due_days = due_days.filter(|days| *days <= MAX_DUE_DAYS);
        if self.due_days.is_some() && due_days.is_none() {
            fields.refuse("/due_days", "out_of_range", format!("must be 0 to {MAX_DUE_DAYS}"));
        }

        let currency = self.currency.as_ref().and_then(|it| fields.parse("/currency", it.trim()));
        let from = first_month(&mut fields, "/from", self.from.as_deref());
        let rates = self.rates.as_deref().map(|rates| RateBody::parse_all(rates, &mut fields));
        let first = first_month(&mut fields, "/first_month", self.first_month.as_deref());
        let settings = InvoicingChange {
            currency,
            due_days,
            prorate: self.prorate,
            fees_in_advance: Added(self.fees_in_advance),
            first_month: Added(first),
            ..InvoicingChange::default()
        };

        let typed_until = self.invoiced_until.as_deref();
        let invoiced_until =
            typed_until.and_then(|date| fields.parse("/invoiced_until", date.trim()));
        let has_settings = settings != InvoicingChange::default() || invoiced_until.is_some();
        let settings = has_settings.then_some(settings);
        let accounting = self.accounting(&mut fields);
        fields.finish(Some(InvoicingRequest { from, settings, invoiced_until, rates, accounting }))
    }

    fn accounting(&self, fields: &mut Fields) -> Option<AccountingChange> {
        let next_number = self.next_number.and_then(|number| {
            let valid =
                u32::try_from(number).ok().filter(|it| (1..=MAX_INVOICE_NUMBER).contains(it));
            if valid.is_none() {
                let why = format!("must be 1 to {MAX_INVOICE_NUMBER}");
                fields.refuse("/next_number", "out_of_range", why);
            }
            valid
        });

        let change = AccountingChange {
            program: self.program.map(Program::from),
            account: fields.optional_text_change("/account", self.account.as_ref()),
            tax: fields.optional_text_change("/tax", self.tax.as_ref()),
            number_prefix: fields
                .optional_text_change("/number_prefix", self.number_prefix.as_ref()),
            next_number,
        };
        (change != AccountingChange::default()).then_some(change)
    }
}

pub(crate) fn first_month(
    fields: &mut Fields,
    pointer: &str,
    typed: Option<&str>,
) -> Option<Month> {
    let month = typed?.trim().parse().ok();
    if month.is_none() {
        fields.refuse(pointer, "not_a_month", "must be a month from 1970-01 on, YYYY-MM");
    }
    month
}

impl PriceBody {
    pub fn show(price: &Price, currency: Currency) -> Self {
        Self {
            code: price.code.to_string(),
            from: price.from.to_string(),
            amount: currency.text(price.amount),
            day_amount: price.day_amount.map(|amount| currency.text(amount)),
            per: price.per.map(PricePeriodBody::from),
            description: text_of(price.description.as_ref()),
            account: text_of(price.account.as_ref()),
            tax: text_of(price.tax.as_ref()),
            pass: price.pass.map(PassOfferBody::show),
        }
    }
}

impl InvoicingBody {
    pub fn show(prices: &Prices, month: Month) -> Self {
        let history = &prices.list.invoicing;
        let settings = history.of(month);
        let (account, tax) = prices.list.defaults.of(month);
        let sequence = prices.list.accounting.sequence.as_ref();
        let from = history.0.range(..=month).next_back().map_or(Month::FIRST, |(from, _)| *from);
        Self {
            currency: text_of(settings.currency.code()),
            due_days: settings.due_days,
            prorate: settings.prorate,
            fees_in_advance: settings.fees_in_advance.is_some(),
            first_month: text_of(history.first_month()),
            invoiced_until: text_of(history.invoiced_until()),
            program: prices.list.accounting.program.map(ProgramBody::from),
            account: text_of(account),
            tax: text_of(tax),
            number_prefix: text_of(sequence.and_then(|sequence| sequence.prefix.as_ref())),
            next_number: sequence.map(|sequence| sequence.next),
            rates: prices
                .list
                .rates
                .of(month.max(prices.current))
                .iter()
                .map(RateBody::show)
                .collect(),
            from: from.to_string(),
        }
    }
}
