//! This card says the standard rates in sentences, each of which opens to its form.

use std::sync::Arc;

use axum::{extract::Path, response::Response};
use maud::{Html, html};
use mesto_api::{problem::Problem, wire::Fields};
use mesto_booking::model::{Desk, DeskKind, InvoicingChange, Rate, Team, Unit};
use mesto_booking::values::{Change, Code, gate};
use mesto_service::use_cases::statements::prices::code_from;
use mesto_service::use_cases::{PriceRequest, Prices, Reviewed};
use mesto_service::{Consistency, Failure, Service};

use super::plans::{self, Refusal};
use crate::PageResult;
use crate::admin::{
    context::AdminContext,
    done,
    layout::Section,
    review::{self, Heading},
    rows::{self, Fold},
    statements::{
        price_fields::{self, DAY_AMOUNT},
        prices::path_for,
        way_back,
    },
};
use crate::memberships::{allowances, kind_name, month_name};
use crate::shared::{alert::alert, context::PageContext, draft::Draft, field::Field, form::Form};

/// The most places whose own price a sentence names, and the most teams.
const MAX_NAMED: usize = 5;

pub(in crate::admin) struct RatesCard<'a> {
    pub(super) ctx: &'a PageContext,
    pub(super) prices: &'a Prices,
    pub(super) places: &'a [Desk],
    pub(super) teams: &'a [Team],
    /// The plan that is open below the card.
    pub(super) open_plan: Option<&'a str>,
    /// The form that was refused, with the kind that it is for.
    pub(super) sent: Option<(DeskKind, &'a Form, &'a Problem)>,
}

pub(in crate::admin) fn are_offered(ctx: &PageContext) -> bool {
    ctx.service().is_enabled(gate::PRICES_BOOKINGS)
}

/// The address of the page, with the form of one kind's rate open.
pub(in crate::admin) fn url(kind: DeskKind) -> String {
    rows::opened(plans::PATH, &fold_id(kind))
}

fn fold_id(kind: DeskKind) -> String {
    format!("rate-{}", kind.name())
}

/// For an upgraded cluster: the sentence that says from when its rates count.
pub(in crate::admin) fn later_start(ctx: &PageContext, prices: &Prices) -> Option<String> {
    let first = prices.first_with_amounts.unwrap_or(prices.current.next());
    let month = month_name(&ctx.locale, first);
    (first > prices.current).then(|| ctx.locale.t_with("rates-begin", &[("month", month.into())]))
}

/// The message that says who pays a place's own price for an hour, unless everybody does.
pub(in crate::admin) fn only_some_pay(
    ctx: &PageContext,
    prices: &Prices,
    kind: DeskKind,
) -> Option<&'static str> {
    match prices.rate(kind) {
        Some(rate) if rate.unit == Unit::Hours => None,
        None if price_fields::has_room_prices(ctx) => Some("place-paid-beyond-plans"),
        _ => Some("place-paid-by-outsiders"),
    }
}

/// The kinds of which a place has its own price, which time beyond an allowance costs without a rate.
pub(super) fn priced_kinds(ctx: &PageContext, prices: &Prices, places: &[Desk]) -> Vec<DeskKind> {
    let kinds = DeskKind::ALL.into_iter().filter(|_| price_fields::has_room_prices(ctx));
    kinds.filter(|kind| !with_own_price(prices, places, *kind).is_empty()).collect()
}

/// The places of a kind that have their own price for an hour, with the code of that.
fn with_own_price<'a>(
    prices: &Prices,
    places: &'a [Desk],
    kind: DeskKind,
) -> Vec<(&'a Desk, &'a Code)> {
    let mut priced = Vec::new();
    for place in places.iter().filter(|place| place.kind() == kind) {
        if let Some(code) = place.code.as_ref()
            && let Some(price) = prices.list.price(code, prices.current)
            && price_fields::is_hourly(price, kind)
        {
            priced.push((place, code));
        }
    }
    priced
}

impl<'a> RatesCard<'a> {
    /// The card for a page without plans.
    pub(in crate::admin) fn new(
        ctx: &'a PageContext,
        prices: &'a Prices,
        places: &'a [Desk],
    ) -> Self {
        Self { ctx, prices, places, teams: &[], open_plan: None, sent: None }
    }

    pub(in crate::admin) fn show(&self) -> Html {
        let Self { ctx, prices, places, .. } = *self;
        if !are_offered(ctx) {
            return html! {};
        }

        // Most spaces have no parking, and need no row for it.
        let has_parking = places.iter().any(|place| place.kind() == DeskKind::Parking);
        let shows_parking = has_parking || prices.rate(DeskKind::Parking).is_some();

        html! {
            section.card #rates {
                div.card-head {
                    h2 { (ctx.locale.t("rates")) }
                    p.fine { (ctx.locale.t("rates-why")) }
                }
                @if let Some(start) = later_start(ctx, prices) { p.banner { (start) } }
                (self.fold(DeskKind::Room))
                (self.fold(DeskKind::Desk))
                @if shows_parking { (self.fold(DeskKind::Parking)) }
                @if price_fields::has_room_prices(ctx) && !prices.list.is_empty() {
                    p.fine.user-text { (self.team_discounts()) (ctx.locale.t("rates-agreed")) }
                }
            }
        }
    }

    fn fold(&self, kind: DeskKind) -> Html {
        let sent = self.sent.filter(|(refused, ..)| *refused == kind);
        let draft = Draft::new(self.ctx, sent.map(|(_, form, problem)| (form, problem)));

        let id = fold_id(kind);
        let state = html! { (self.sentence(kind)) " " span.fine { (self.own_prices(kind)) } };
        let is_open = sent.is_some() || rows::is_opened(self.ctx, &id);
        let fold = Fold { id: &id, group: None, topic: String::new(), state, is_open };
        fold.show(&self.form(kind, draft))
    }

    /// Such as "Rooms cost €20 an hour."
    fn sentence(&self, kind: DeskKind) -> String {
        let Self { ctx, prices, .. } = *self;
        let rate = prices.rate(kind);
        let price = rate.and_then(|it| price_fields::per_unit(ctx, prices, &it.code, it.unit));
        let Some(price) = price else {
            let kinds = kind_name(&ctx.locale, kind);
            return ctx.locale.t_with("rate-none", &[("kinds", kinds.into())]);
        };

        let message = match kind {
            DeskKind::Desk => "rate-of-desks",
            DeskKind::Room => "rate-of-rooms",
            DeskKind::Parking => "rate-of-parking",
        };
        let present = ctx.locale.t_with(message, &[("price", price.into())]);
        match rate.and_then(|rate| price_fields::next_in_words(ctx, prices, &rate.code)) {
            Some(next) => {
                format!(
                    "{present} {}",
                    ctx.locale.t_with("rate-planned", &[("price", next.into())])
                )
            }
            None => present,
        }
    }

    /// Such as "Acme: 20% off each room."
    fn team_discounts(&self) -> Html {
        let locale = &self.ctx.locale;
        let today = self.ctx.service().latest_date();

        let mut all = Vec::new();
        for team in self.teams {
            let has_ended = team.dates.and_then(|dates| dates.until).is_some_and(|it| it < today);
            for allowance in team.allowances.iter().filter(|_| !has_ended) {
                let discount = allowances::discount(locale, allowance, team.codes.as_ref());
                all.extend(discount.map(|discount| (team.name.as_str(), discount)));
            }
        }

        html! {
            @for (name, discount) in all.iter().take(MAX_NAMED) {
                (locale.t_with("rate-of-team", &[("name", (*name).into()), ("discount", discount.as_str().into())])) " "
            }
            @if all.len() > MAX_NAMED {
                (locale.t_with("rate-more-teams", &[("count", (all.len() - MAX_NAMED).into())])) " "
            }
        }
    }

    /// Such as "Boardroom costs €50 an hour."
    fn own_prices(&self, kind: DeskKind) -> Html {
        let Self { ctx, prices, places, .. } = *self;
        let locale = &ctx.locale;
        let priced = with_own_price(prices, places, kind);

        let payers = only_some_pay(ctx, prices, kind).filter(|_| !priced.is_empty());
        html! {
            @for (place, code) in priced.iter().take(MAX_NAMED) {
                @let name = place.label.to_string();
                @let price = price_fields::per_unit(ctx, prices, code, Unit::Hours).unwrap_or_default();
                (locale.t_with("rate-own-price", &[("name", name.into()), ("price", price.into())])) " "
            }
            @if priced.len() > MAX_NAMED {
                (locale.t_with("rate-more-own-prices", &[("count", (priced.len() - MAX_NAMED).into())])) " "
            }
            @if let Some(message) = payers { (locale.t(message)) }
        }
    }

    fn form(&self, kind: DeskKind, draft: Draft<'_>) -> Html {
        let Self { ctx, prices, open_plan, .. } = *self;
        let locale = &ctx.locale;
        let currency = prices.list.currency(prices.current);

        let rate = prices.rate(kind);
        let price = rate.and_then(|rate| prices.list.price(&rate.code, prices.current));
        let amount = price.map(|price| locale.typed_money(price.amount, currency));
        let amount_field = price_fields::amount_field("amount", locale.t("price-net"))
            .attribute("id", format!("{}-amount", fold_id(kind)))
            .attribute("placeholder", currency.code().unwrap_or_default())
            .attribute("data-first", "")
            .hint(rate.and_then(|rate| price_fields::next_in_words(ctx, prices, &rate.code)));

        let unit = rate.map_or(usual_unit(kind), |rate| rate.unit);
        let units = [(Unit::Hours, "price-for-hour"), (Unit::Days, "price-for-day")]
            .map(|(unit, message)| (unit.name().to_owned(), locale.t(message)));
        let currency_field = Field::text("currency", locale.t("currency"))
            .attribute("placeholder", "EUR")
            .required(rate.is_none());

        html! {
            form.stack method="post" action={ "/admin/rates/" (kind.name()) } data-send {
                (ctx.hidden_fields())
                @if let Some(plan) = open_plan { input type="hidden" name="plan" value=(plan); }
                (alert(ctx, draft.problem()))
                div.side-by-side {
                    (draft.field(amount_field, &amount.unwrap_or_default()))
                    (draft.choice("unit", &locale.t("price-for"), units, unit.name()))
                    (price_fields::day_amount_field(ctx, draft, prices, rate.map(|rate| &rate.code)))
                    @if currency.code().is_none() { (draft.field(currency_field, "")) }
                }
                p.hint {
                    (locale.t("rate-hint"))
                    @if let Some(rate) = rate {
                        " "
                        a href=(path_for(&rate.code, prices.current)) { (locale.t("rate-correct")) }
                    }
                }
                button.main { (locale.t("save")) }
            }
        }
    }
}

pub(super) fn usual_unit(kind: DeskKind) -> Unit {
    if kind == DeskKind::Room { Unit::Hours } else { Unit::Days }
}

pub(crate) async fn set(
    admin_ctx: AdminContext,
    Path(kind): Path<String>,
    form: Form,
) -> PageResult {
    let kind = kind.parse().map_err(|_| Failure::NotFound("page"))?;
    match save(&admin_ctx, kind, &form).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            let refusal = Refusal::Rate(kind, &form, &problem);
            plans::plans_page(&admin_ctx, form.optional("plan").as_deref(), Some(refusal)).await
        }
    }
}

/// Saves the form, or shows its review first. A blank amount removes the rate.
async fn save(admin_ctx: &AdminContext, kind: DeskKind, form: &Form) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let prices = ctx.service().prices(admin, Consistency::Linearizable).await?.value;

    let mut fields = Fields::new();
    let currency = form.optional("currency").and_then(|it| fields.parse("/currency", it.trim()));
    let currency = fields.finish(Some(currency))?;

    let unit = if form.text("unit") == Unit::Days.name() { Unit::Days } else { Unit::Hours };
    let mut rates = rates_of_other_kinds(&prices, kind);
    let mut price = None;
    if let Some(amount) = form.optional("amount") {
        let code = code_for(admin_ctx, &prices, kind, unit).await?;
        rates.push(Rate { kinds: [kind].into_iter().collect(), unit, code: code.clone() });
        let request = price_request(ctx, &prices, kind, code, amount);
        price = Some(PriceRequest { day_amount: form.change(DAY_AMOUNT), ..request });
    } else if form.optional(DAY_AMOUNT).is_some() && prices.rate(kind).is_none() {
        return Err(Failure::field("/amount", "not_an_amount", "enter the price of an hour"));
    }
    // The same rates in another order would be stored as a change.
    rates.sort_by_key(|rate| rate.kinds);

    let rates = &rates;
    let price = price.as_ref();
    let write = form.write();
    let change = |service: Arc<Service>| async move {
        if currency.is_some() {
            let settings = InvoicingChange { currency, ..InvoicingChange::default() };
            service.change_invoicing(admin, &write.step("currency"), None, settings).await?;
        }

        // The rate comes before its price, so that a form which is sent again finds the same code.
        service.set_rates(admin, &write.step("rates"), None, rates.clone()).await?;
        if let Some(price) = price {
            service.set_price(admin, &write.step("price"), price).await?;
        }
        Ok(())
    };

    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, .. } => {
            let heading = Heading::new(Section::Plans, ctx.locale.t("rates"));
            review::page(admin_ctx, form, heading, &review).await
        }
        Reviewed::Saved { undo, .. } => {
            let page = if ctx.back() == "/" { plans::PATH } else { ctx.back() };
            Ok(way_back::or_at(review::with_undo(done(ctx, "saved"), undo), ctx, page))
        }
    }
}

/// The present rates without one kind, which may have shared a rate with others.
fn rates_of_other_kinds(prices: &Prices, kind: DeskKind) -> Vec<Rate> {
    let mut rates = Vec::new();
    for rate in prices.list.rates.of(prices.current) {
        let own_kinds = DeskKind::ALL.into_iter().filter(|own| rate.kinds.includes(*own));
        let others: Vec<_> = own_kinds.filter(|own| *own != kind).collect();
        if !others.is_empty() {
            rates.push(Rate { kinds: others.into_iter().collect(), ..rate.clone() });
        }
    }
    rates
}

/// The code of a kind's rate. It gets a new one, such as `ROOM-HOUR`, if the present code prices
/// another unit or another kind too.
async fn code_for(
    admin_ctx: &AdminContext,
    prices: &Prices,
    kind: DeskKind,
    unit: Unit,
) -> Result<Code, Failure> {
    let others = rates_of_other_kinds(prices, kind);
    if let Some(rate) = prices.rate(kind)
        && rate.unit == unit
        && others.iter().all(|other| other.code != rate.code)
    {
        return Ok(rate.code.clone());
    }

    let taken = admin_ctx.ctx.service().codes_in_use(&admin_ctx.admin).await?;
    let period = if unit == Unit::Hours { "hour" } else { "day" };
    let code = code_from(&format!("{} {period}", kind.name()), &taken);
    code.ok_or(Failure::Internal("no code is left for a rate"))
}

fn price_request(
    ctx: &PageContext,
    prices: &Prices,
    kind: DeskKind,
    code: Code,
    amount: String,
) -> PriceRequest {
    let is_new = !prices.list.prices.contains_key(&code);
    let description = kind_name(&ctx.locale, kind).parse().ok().filter(|_| is_new);
    PriceRequest {
        code,
        amount,
        day_amount: Change::Keep,
        from: None,
        per: Change::Keep,
        description: Change::set_or_keep(description),
        account: Change::Keep,
        tax: Change::Keep,
        pass: Change::Keep,
    }
}
