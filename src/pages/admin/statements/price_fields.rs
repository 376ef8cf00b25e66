//! The field for a price, beside the code in the form of a plan, a team or a place.
//!
//! Both fields have one prefix: `allowances/0/price` belongs to `allowances/0/code`. A price that
//! is typed without a code gets one, so an owner need not know what codes are.

use maud::{Html, html};
use mesto_booking::model::{DeskKind, Price, PricePeriod, Unit};
use mesto_booking::values::{Amount, Change, Code, Month, gate};
use mesto_service::shared::{money, text};
use mesto_service::use_cases::statements::prices::code_from;
use mesto_service::use_cases::{PriceRequest, Prices};
use mesto_service::{Admin, Consistency, Failure, FieldError, Service, Write};

use crate::admin::{context::AdminContext, inputs::require_valid};
use crate::memberships::month_name;
use crate::shared::{
    context::PageContext,
    draft::{Draft, first},
    field::Field,
    form::{Form, NEXT_MONTH, TERMS_FROM},
};

/// The field with the most that the hours of a day cost.
pub(in crate::admin) const DAY_AMOUNT: &str = "day_amount";
/// The field that says what the price of a place is for.
const PER: &str = "per";
/// Its values, with their messages.
const PERIODS: [(Option<PricePeriod>, &str, &str); 3] = [
    (Some(PricePeriod::Hour), "hour", "price-for-hour"),
    (Some(PricePeriod::Month), "month", "price-for-month"),
    (None, "any", "price-for-any"),
];

/// Something in a form that can have a price.
pub(in crate::admin) struct Priced {
    pub(in crate::admin) prefix: String,
    /// A new code is made from it.
    pub(in crate::admin) name: String,
    /// The text of its invoice lines, unless those have a name of their own.
    pub(in crate::admin) description: Option<String>,
}

/// The prices that a form changes.
#[derive(Default)]
pub(in crate::admin) struct PriceEdits(Vec<PriceEdit>);

struct PriceEdit {
    /// That of its fields.
    prefix: String,
    request: PriceRequest,
    /// The month of a planned price, if the request only goes back to the present one.
    takes_back: Option<Month>,
}

pub(in crate::admin) fn are_offered(ctx: &PageContext) -> bool {
    ctx.service().is_enabled(gate::HAS_PRICES)
}

/// Whether a price can have a day's cap, and an allowance a percentage off.
pub(in crate::admin) fn has_room_prices(ctx: &PageContext) -> bool {
    ctx.service().is_enabled(gate::HAS_ROOM_PRICES)
}

/// The field `{prefix}price`, with the price that `code` has this month.
///
/// It is blank while next month has another price. Either amount may be typed for either month, and
/// one that was filled in could not be told from a field that is left alone.
pub(in crate::admin) fn field(
    ctx: &PageContext,
    draft: Draft<'_>,
    (prefix, label): (&str, &str),
    code: Option<&Code>,
) -> Html {
    let Some(prices) = ctx.service().prices_for_form().ok().filter(|_| are_offered(ctx)) else {
        return html! {};
    };

    let locale = &ctx.locale;
    let currency = prices.list.currency(prices.current);
    let present = code.and_then(|code| prices.list.price(code, prices.current));
    let has_two_prices = present.is_some_and(|price| planned_after(&prices, price).is_some());
    let shown = present.filter(|_| !has_two_prices);
    let shown = shown.map(|price| locale.typed_money(price.amount, currency));

    let next = code.and_then(|code| next_in_words(ctx, &prices, code));
    let amounts = match (present, next) {
        (Some(price), Some(next)) if has_two_prices => {
            let present = ("present", locale.money(price.amount, currency).into());
            Some(locale.t_with("price-now-and-next", &[present, ("next", next.into())]))
        }
        (_, next) => next,
    };
    let fee = code.filter(|_| prefix.is_empty());

    let field = amount_field(&format!("{prefix}price"), locale.t(label))
        .attribute("placeholder", currency.code().unwrap_or_default())
        .hint(amounts)
        .hint(fee.and_then(|code| invoiced_hint(ctx, &prices, code)));
    draft.field(field, &shown.unwrap_or_default())
}

/// The price that replaces the present one next month.
fn planned_after<'a>(prices: &'a Prices, present: &Price) -> Option<&'a Price> {
    prices.list.prices.get(&present.code)?.get(&prices.current.next())
}

/// Says when a new price begins, if this month's fee is on a closed invoice.
fn invoiced_hint(ctx: &PageContext, prices: &Prices, code: &Code) -> Option<String> {
    let first = ctx.service().usual_first_month(prices, code).ok()?;
    let month = ("month", month_name(&ctx.locale, first).into());
    (first > prices.current).then(|| ctx.locale.t_with("price-is-invoiced", &[month]))
}

/// The choice of what the price of a place is for. `usual` is chosen until `code` has a price.
pub(in crate::admin) fn period_field(
    ctx: &PageContext,
    draft: Draft<'_>,
    code: Option<&Code>,
    usual: PricePeriod,
) -> Html {
    let Some(prices) = ctx.service().prices_for_form().ok().filter(|_| are_offered(ctx)) else {
        return html! {};
    };

    let price = code.and_then(|code| prices.list.price(code, prices.current));
    let present = price.map_or(Some(usual), |price| price.per);
    let chosen = PERIODS.iter().find(|(period, ..)| *period == present).map_or("", |it| it.1);

    // One amount for both is rarely meant, so it is only listed for a price that is saved so.
    let offered = PERIODS.iter().filter(|(period, ..)| period.is_some() || present.is_none());
    let options = offered.map(|(_, value, message)| ((*value).to_owned(), ctx.locale.t(message)));
    draft.choice(PER, &ctx.locale.t("price-for"), options, chosen)
}

/// The field [`DAY_AMOUNT`], with the cap that `code` has this month.
pub(in crate::admin) fn day_amount_field(
    ctx: &PageContext,
    draft: Draft<'_>,
    prices: &Prices,
    code: Option<&Code>,
) -> Html {
    if !has_room_prices(ctx) {
        return html! {};
    }

    let currency = prices.list.currency(prices.current);
    let present = code.and_then(|code| prices.list.price(code, prices.current)?.day_amount.get());
    let present = present.map_or_default(|amount| ctx.locale.typed_money(amount, currency));
    let field =
        amount_field(DAY_AMOUNT, ctx.locale.t("price-day-amount")).attribute("placeholder", "–");
    html! { div.day-amount { (draft.field(field, &present)) } }
}

/// The words for a price, followed by its cap if it has one.
fn with_day_amount(ctx: &PageContext, prices: &Prices, price: &Price, words: String) -> String {
    let Some(day_amount) = price.day_amount.get() else {
        return words;
    };
    let amount = ("amount", plain_amount(ctx, prices, day_amount).into());
    ctx.locale.t_with("tariff-with-cap", &[("price", words.into()), amount])
}

pub(in crate::admin) fn amount_field(name: &str, label: String) -> Field {
    Field::text(name, label).attribute("inputmode", "decimal")
}

/// The price that a code has this month, such as "€150.00" or "€40.00 an hour".
pub(in crate::admin) fn in_words(
    ctx: &PageContext,
    prices: &Prices,
    code: &Code,
) -> Option<String> {
    let price = prices.list.price(code, prices.current)?;
    let amount = ctx.locale.money(price.amount, prices.list.currency(prices.current));
    let words = match price.per {
        Some(PricePeriod::Hour) => ctx.locale.t_with("price-an-hour", &[("amount", amount.into())]),
        Some(PricePeriod::Month) => {
            ctx.locale.t_with("price-a-month", &[("amount", amount.into())])
        }
        None => amount,
    };
    Some(with_day_amount(ctx, prices, price, words))
}

/// An amount of this month in a sentence, without cents if it has none: "€20".
pub(in crate::admin) fn plain_amount(ctx: &PageContext, prices: &Prices, amount: Amount) -> String {
    let currency = prices.list.currency(prices.current);
    let text = ctx.locale.money(amount, currency);
    if currency.decimals() != 2 {
        return text;
    }
    text.replace(&format!("{}00", ctx.locale.decimal_mark()), "")
}

/// The price that a code has this month for some time, such as "€20 an hour".
pub(in crate::admin) fn per_unit(
    ctx: &PageContext,
    prices: &Prices,
    code: &Code,
    unit: Unit,
) -> Option<String> {
    let price = prices.list.price(code, prices.current)?;
    let amount = [("amount", plain_amount(ctx, prices, price.amount).into())];
    Some(match unit {
        Unit::Hours => {
            with_day_amount(ctx, prices, price, ctx.locale.t_with("price-an-hour", &amount))
        }
        Unit::Days => ctx.locale.t_with("price-a-day", &amount),
    })
}

/// Whether the price of a place is for an hour. Where the owner has not said, only a room's is.
pub(in crate::admin) fn is_hourly(price: &Price, kind: DeskKind) -> bool {
    price.per.map_or(kind == DeskKind::Room, |period| period == PricePeriod::Hour)
}

/// The next price that is planned for a code, such as "€160.00 from May 2027".
pub(in crate::admin) fn next_in_words(
    ctx: &PageContext,
    prices: &Prices,
    code: &Code,
) -> Option<String> {
    let (month, next) = prices.list.prices.get(code)?.range(prices.current.next()..).next()?;
    let amount = ctx.locale.money(next.amount, prices.list.currency(*month));
    let with = [("amount", amount.into()), ("month", month_name(&ctx.locale, *month).into())];
    Some(with_day_amount(ctx, prices, next, ctx.locale.t_with("price-from-month", &with)))
}

/// Reads the prices of a form. Returns them, and the form with the codes that were made for them.
pub(in crate::admin) async fn read(
    admin_ctx: &AdminContext,
    form: &Form,
    all: Vec<Priced>,
) -> Result<(Form, PriceEdits), Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let mut form = form.to(form.path());
    let mut edits = PriceEdits::default();
    if !all.iter().any(|priced| form.has(&format!("{}price", priced.prefix))) {
        return Ok((form, edits));
    }

    let prices = ctx.service().prices(admin, Consistency::Linearizable).await?.value;
    let mut taken = ctx.service().codes_in_use(admin).await?;
    let mut wrong = Vec::new();

    for priced in all {
        let code_name = format!("{}code", priced.prefix);
        let has_price = form.optional(&format!("{}price", priced.prefix)).is_some()
            || form.optional(DAY_AMOUNT).is_some();
        if has_price
            && form.optional(&code_name).is_none()
            && let Some(code) = code_from(&priced.name, &taken)
        {
            form.set(&code_name, code.as_str());
            taken.insert(code);
        }

        match edit_of(&form, &prices, &priced) {
            Ok(Some(request)) => {
                let takes_back = month_taken_back(ctx, &prices, &request)?;
                edits.add(PriceEdit { prefix: priced.prefix, request, takes_back }, &mut wrong);
            }
            Ok(None) => {}
            Err(error) => wrong.push(error),
        }
    }

    require_valid(wrong)?;
    Ok((form, edits))
}

/// The price to set for one pair of fields; `None` if it stays as it is.
fn edit_of(
    form: &Form,
    prices: &Prices,
    priced: &Priced,
) -> Result<Option<PriceRequest>, FieldError> {
    let name = format!("{}price", priced.prefix);
    let pointer = format!("/{name}");

    // The form's own parser reports a code that is not valid.
    let Ok(code) = text::clean(&form.text(&format!("{}code", priced.prefix))).parse::<Code>()
    else {
        return Ok(None);
    };
    let present = prices.list.price(&code, prices.current);
    let keeps_code = form.text(&first(&format!("{}code", priced.prefix))) == code.as_str();
    let is_edited = [name.as_str(), PER, DAY_AMOUNT].iter().any(|name| has_edit(form, name));

    let amount = match (form.optional(&name), present) {
        (Some(typed), _) if is_edited || present.is_none() => typed,
        (None, Some(_)) if keeps_code && form.optional(&first(&name)).is_some() => {
            return Err(FieldError::new(&pointer, "price_emptied", "enter 0 if it is free"));
        }
        // The field was blank beside a planned price.
        (None, Some(price)) if keeps_code && is_edited => {
            prices.list.currency(prices.current).text(price.amount)
        }
        (None, _) if has_edit(form, DAY_AMOUNT) => {
            return Err(FieldError::new(&pointer, "not_an_amount", "enter the price of an hour"));
        }
        // Another code brings its own price, unless the owner has typed one.
        _ => return Ok(None),
    };

    let waits = form.text(TERMS_FROM) == NEXT_MONTH;
    let month = if waits { prices.current.next() } else { prices.current };
    money::parse_price(&pointer, &amount, prices.list.currency(month))?;

    let is_new = !prices.list.prices.contains_key(&code);
    let description = priced.description.as_ref().filter(|_| is_new);
    let period = PERIODS.iter().find(|(_, value, _)| *value == form.text(PER));
    Ok(Some(PriceRequest {
        code,
        amount,
        day_amount: form.change(DAY_AMOUNT),
        from: waits.then_some(month),
        per: period.map_or(Change::Keep, |(period, ..)| Change::to(*period)),
        description: Change::set_or_keep(description)
            .and_then(|text| text::clean(text).parse().ok()),
        account: Change::Keep,
        tax: Change::Keep,
        pass: Change::Keep,
    }))
}

fn has_edit(form: &Form, name: &str) -> bool {
    form.text(name).trim() != form.text(&first(name))
}

/// The month of the planned price that a request takes back. Saved as a price of its own, the present
/// amount would return in that month after a later change.
fn month_taken_back(
    ctx: &PageContext,
    prices: &Prices,
    request: &PriceRequest,
) -> Result<Option<Month>, Failure> {
    let present = prices.list.price(&request.code, prices.current);
    let Some((present, planned)) = present.and_then(|it| Some((it, planned_after(prices, it)?)))
    else {
        return Ok(None);
    };

    let month = match request.from {
        Some(month) => month,
        None => ctx.service().usual_first_month(prices, &request.code)?,
    };
    let typed = money::parse_price("", &request.amount, prices.list.currency(month)).ok();
    let differs_only_in_amount =
        *present == Price { from: present.from, amount: present.amount, ..planned.clone() };
    let is_taken_back = month == planned.from
        && typed == Some(present.amount)
        && differs_only_in_amount
        && !request.day_amount.is_set()
        && !request.per.alters(present.per.as_ref());
    Ok(is_taken_back.then_some(month))
}

impl PriceEdits {
    /// A code has one price, even if two rows of a form have that code.
    fn add(&mut self, edit: PriceEdit, wrong: &mut Vec<FieldError>) {
        match self.0.iter().find(|other| other.request.code == edit.request.code) {
            None => self.0.push(edit),
            Some(other) if other.request.amount == edit.request.amount => {}
            Some(_) => {
                let pointer = format!("/{}price", edit.prefix);
                wrong.push(FieldError::new(&pointer, "two_prices", "its code has another price"));
            }
        }
    }

    pub(in crate::admin) async fn save(
        &self,
        service: &Service,
        admin: &Admin,
        write: &Write,
    ) -> Result<(), Failure> {
        for PriceEdit { prefix, request, takes_back } in &self.0 {
            let write = write.step(format!("{prefix}price"));
            if let Some(month) = takes_back {
                service.remove_price(admin, &write, request.code.clone(), *month).await?;
            } else {
                service.set_price(admin, &write, request).await?;
            }
        }
        Ok(())
    }
}
