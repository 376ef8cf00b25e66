//! The page of the price list.

use std::sync::Arc;

use axum::{extract::RawQuery, response::Response};
use maud::{Html, html};
use mesto_api::problem::{Code as ProblemCode, Problem};
use mesto_api::statements::wire::price::NewPrice;
use mesto_booking::model::{Price, PriceList};
use mesto_booking::values::{Change, Code, Month};
use mesto_service::use_cases::statements::prices::code_from;
use mesto_service::use_cases::{PriceRequest, Prices, Reviewed};
use mesto_service::{Failure, Service};

use super::price_fields::{self, amount_field};
use super::{invoicing, listed_pass, way_back};
use crate::PageResult;
use crate::admin::{
    context::AdminContext,
    done,
    layout::{Section, page},
    memberships::rates,
    review::{self, Heading},
    rows::{self, Fold},
    typed_dates,
};
use crate::memberships::month_name;
use crate::shared::{
    alert::alert, calls::read, context::PageContext, draft::Draft, field::Field, form::Form, links,
    table::pager,
};

const PATH: &str = "/admin/prices";
const PAGE: usize = 50;
/// The field that tells the form of a listed code from that of a new one.
const LISTED: &str = "listed";

type Sent<'a> = Option<(&'a Form, &'a Problem)>;

/// The page, with the form that gives a code its missing price from a month on.
pub(in crate::admin) fn path_for(code: &Code, month: Month) -> String {
    links::with_query(PATH, [("code", code.to_string()), ("from", month.to_string())])
}

/// The page, with the form of a listed code open.
pub(super) fn path_of_listed(list: &PriceList, code: Option<&Code>) -> String {
    let Some(position) = list.prices.keys().position(|listed| Some(listed) == code) else {
        return PATH.to_owned();
    };
    let page = links::with_query(PATH, [("offset", (position / PAGE * PAGE).to_string())]);
    rows::opened(&page, &fold_id(position))
}

fn fold_id(position: usize) -> String {
    format!("price-{position}")
}

pub(crate) async fn show(admin_ctx: AdminContext, RawQuery(query): RawQuery) -> PageResult {
    prices_page(&admin_ctx, &query.unwrap_or_default(), None).await
}

async fn prices_page(admin_ctx: &AdminContext, query: &str, sent: Sent<'_>) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let found = read(|consistency| ctx.service().prices(admin, consistency)).await?;
    let prices = &found.indexed.value;
    let codes = &prices.list.prices;

    let of_listed = sent.filter(|(form, _)| form.has(LISTED));
    let of_new = sent.filter(|_| of_listed.is_none());

    // A refused form is shown on the page that has its code.
    let refused_code = of_listed.map(|(form, _)| form.text("code"));
    let is_refused = |code: &Code| refused_code.as_deref() == Some(code.as_str());
    let asked = links::parameter(query, "offset").and_then(|text| text.parse::<u16>().ok());
    let of_refused = codes.keys().position(is_refused).map(|position| position / PAGE * PAGE);
    let offset = of_refused.or(asked.map(usize::from)).unwrap_or(0);

    let wanted = Form::of_query(ctx, query);
    let is_open = codes.is_empty() || of_new.is_some() || wanted.has("code");
    let main = html! {
        div.page-head { h1 { (locale.t("prices")) } }
        p.lead { (locale.t("prices-why")) }
        div.space-part {
            @if prices.list.currency(prices.current).code().is_none() {
                p.banner {
                    span { (locale.t("check-no-currency")) }
                    a href=(invoicing::terms_path(None)) { (locale.t("check-set-currency")) }
                }
            }
            (rows::add(ctx, &locale.t("price-new"), is_open, &new_form(ctx, &wanted, of_new)))
            @if !codes.is_empty() {
                section.card.folds #price-list {
                    @for (position, code) in codes.keys().enumerate().skip(offset).take(PAGE) {
                        (price_fold(ctx, prices, (position, code), of_listed.filter(|_| is_refused(code))))
                    }
                }
                (pager(ctx, PATH, offset, PAGE, codes.len()))
            }
        }
    };

    let problem = sent.map(|(_, problem)| problem);
    Ok(page(ctx, Section::Prices, locale.t("prices"), &main)
        .as_of(&found)
        .status_of(problem)
        .show(ctx))
}

pub(super) fn from_field(ctx: &PageContext, hint: &str) -> Field {
    Field::input("month", "from", ctx.locale.t("price-from"))
        .hint(ctx.locale.t(hint))
        .refused_as(ProblemCode::MonthClosed)
}

/// `wanted` has the code and the month that a link from month's end asks for.
fn new_form(ctx: &PageContext, wanted: &Form, sent: Sent<'_>) -> Html {
    let draft = Draft::new(ctx, sent);
    let code =
        Field::text("code", ctx.locale.t("invoice-code")).hint(ctx.locale.t("price-code-hint"));
    html! {
        form.card.stack method="post" action=(PATH) data-send {
            (ctx.hidden_fields())
            (alert(ctx, draft.problem()))
            (fields(ctx, draft, None, ""))
            (listed_pass::fields(ctx, sent, None))
            div.columns {
                (draft.field(code, &wanted.text("code")))
                (draft.field(from_field(ctx, "price-from-hint"), &wanted.text("from")))
            }
            button.main { (ctx.locale.t("save")) }
        }
    }
}

/// The fields that every price has.
fn fields(ctx: &PageContext, draft: Draft<'_>, price: Option<&Price>, amount: &str) -> Html {
    let locale = &ctx.locale;
    let text_field = |name, label, value: Option<String>| {
        draft.field(Field::text(name, locale.t(label)), &value.unwrap_or_default())
    };
    let description = price.and_then(|price| price.description.clone()).map(String::from);
    let account = price.and_then(|price| price.account.clone()).map(String::from);
    let tax = price.and_then(|price| price.tax.clone()).map(String::from);

    html! {
        div.columns {
            (text_field("description", "price-description", description))
            (draft.field(amount_field("amount", locale.t("price-net")).required(true), amount))
        }
        div.columns { (text_field("account", "price-account", account)) (text_field("tax", "price-tax", tax)) }
    }
}

fn price_fold(
    ctx: &PageContext,
    prices: &Prices,
    (position, code): (usize, &Code),
    sent: Sent<'_>,
) -> Html {
    let locale = &ctx.locale;
    let Some(price) = prices.list.price_or_first(code, prices.current) else {
        return html! {};
    };

    let present = price_fields::in_words(ctx, prices, code);
    let amounts: Vec<_> =
        present.into_iter().chain(price_fields::next_in_words(ctx, prices, code)).collect();
    let state = html! {
        b { (amounts.join(" · ")) }
        @if let Some(description) = &price.description { " " (description) }
        @if let Some(offer) = price.pass.get() { " · " (listed_pass::in_words(locale, offer)) }
    };

    // The refused form may be one that removes a price.
    let edited = sent.filter(|(form, _)| form.has("amount"));
    let draft = Draft::new(ctx, edited);
    let amount = locale.typed_money(price.amount, prices.currency_of(code, price.from));
    let keeps_booked = rates::later_start(ctx, prices).is_none();
    let from_hint = if keeps_booked { "price-change-hint" } else { "price-from-hint" };

    let content = html! {
        (alert(ctx, sent.map(|(_, problem)| problem)))
        form.stack method="post" action=(PATH) data-send {
            (hidden_code(ctx, code))
            (fields(ctx, draft, Some(price), &amount))
            (listed_pass::fields(ctx, edited, price.pass.get()))
            (draft.field(from_field(ctx, from_hint), ""))
            button.main { (locale.t("save")) }
        }
        ul.rows {
            @for price in prices.list.prices[code].values().rev() { (history_row(ctx, prices, price)) }
        }
    };

    let id = fold_id(position);
    let is_open = sent.is_some() || rows::is_opened(ctx, &id);
    let topic = code.to_string();
    Fold { id: &id, group: Some("price"), topic, state, is_open }.show(&content)
}

fn hidden_code(ctx: &PageContext, code: &Code) -> Html {
    html! {
        (ctx.hidden_fields())
        input type="hidden" name="code" value=(code);
        input type="hidden" name=(LISTED) value="yes";
    }
}

fn history_row(ctx: &PageContext, prices: &Prices, price: &Price) -> Html {
    let locale = &ctx.locale;
    let amount = locale.money(price.amount, prices.currency_of(&price.code, price.from));
    let text = if price.from == Month::FIRST {
        locale.t_with("price-from-start", &[("amount", amount.into())])
    } else {
        let month = month_name(locale, price.from);
        locale.t_with("price-from-month", &[("amount", amount.into()), ("month", month.into())])
    };

    html! {
        li {
            span { (text) }
            @if price.from >= prices.first_open {
                form method="post" action={ (PATH) "/delete" } data-send {
                    (hidden_code(ctx, &price.code))
                    input type="hidden" name="month" value=(price.from);
                    button.small aria-label={ (locale.t("remove-do")) ": " (text) } { (locale.t("remove-do")) }
                }
            }
        }
    }
}

/// The month in a field, as the API writes it.
pub(in crate::admin) fn month_in(form: &Form, name: &str) -> Option<String> {
    let typed = form.optional(name)?;
    Some(typed_dates::month(&typed).map_or(typed, |month| month.to_string()))
}

/// Whether a new price would replace that of something with another name, or has a code that only
/// differs from a listed one in its letter case.
fn is_of_another_thing(prices: &Prices, request: &PriceRequest) -> bool {
    let lowercase = request.code.as_str().to_lowercase();
    let Some(old) = prices.list.price_or_first(&request.code, prices.current) else {
        return prices.list.prices.keys().any(|code| code.as_str().to_lowercase() == lowercase);
    };

    let is_before_its_first =
        request.from.is_some_and(|from| prices.list.price(&old.code, from).is_none());
    let is_renamed = request.description.alters(old.description.as_ref());
    is_renamed && !is_before_its_first
}

pub(crate) async fn set(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let write = form.write();

    let saved = async {
        let code = match (form.optional("code"), form.optional("description")) {
            (Some(code), _) => code,
            (None, Some(name)) => {
                let taken = ctx.service().codes_in_use(admin).await?;
                code_from(&name, &taken).map_or_default(String::from)
            }
            (None, None) => return Err(Failure::field("/description", "missing_field", "name it")),
        };

        // The form of a new price has not shown the texts that its code may have.
        let text = |name| match form.optional(name) {
            None if !form.has(LISTED) => Change::Keep,
            text => Change::to(text),
        };
        let price = NewPrice {
            amount: form.text("amount"),
            day_amount: Change::Keep,
            from: month_in(&form, "from"),
            per: Change::Keep,
            description: text("description"),
            account: text("account"),
            tax: text("tax"),
            pass: listed_pass::parse(&form, form.has(LISTED))?,
        };
        let request = &price.parse(&code)?;
        let prices = ctx.service().prices_for_form()?;
        if !form.has(LISTED) && is_of_another_thing(&prices, request) {
            return Err(Failure::field("/code", "has_price", "already has a price"));
        }

        let change = |service: Arc<Service>| async move {
            service.set_price(admin, write, request).await.map(drop)
        };
        let heading = heading_of_price(ctx, &prices, request);
        respond(&admin_ctx, &form, heading, review::run(&admin_ctx, &form, change).await?).await
    };
    finish(&admin_ctx, &form, saved.await).await
}

/// The heading of a price's review. It says so if a price that was already charged is corrected.
fn heading_of_price(ctx: &PageContext, prices: &Prices, request: &PriceRequest) -> Heading {
    let locale = &ctx.locale;
    let code = [("code", request.code.as_str().into())];
    let priced_month =
        request.from.filter(|from| prices.list.price(&request.code, *from).is_some());
    let Some(month) = priced_month.filter(|_| prices.is_corrected_by(request)) else {
        return Heading::new(Section::Prices, locale.t_with("review-price-of", &code));
    };

    let why =
        locale.t_with("review-price-corrected-why", &[("month", month_name(locale, month).into())]);
    Heading {
        section: Section::Prices,
        title: locale.t_with("review-price-corrected", &code),
        remarks: html! { p.banner { (why) } },
    }
}

pub(crate) async fn remove(admin_ctx: AdminContext, form: Form) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let named = form.text("code").parse::<Code>().ok().zip(form.text("month").parse().ok());
    let (code, from) = &named.ok_or(Failure::NotFound("price"))?;
    let write = form.write();

    let change = |service: Arc<Service>| async move {
        service.remove_price(admin, write, code.clone(), *from).await.map(drop)
    };
    let removed = async {
        let title = ctx.locale.t_with("review-price-of", &[("code", code.as_str().into())]);
        let heading = Heading::new(Section::Prices, title);
        respond(&admin_ctx, &form, heading, review::run(&admin_ctx, &form, change).await?).await
    };
    finish(&admin_ctx, &form, removed.await).await
}

/// Shows the review of a change, or the list once it is saved.
async fn respond(
    admin_ctx: &AdminContext,
    form: &Form,
    heading: Heading,
    reviewed: Reviewed<()>,
) -> Result<Response, Failure> {
    let ctx = &admin_ctx.ctx;
    match reviewed {
        Reviewed::Pending { review, .. } => review::page(admin_ctx, form, heading, &review).await,
        Reviewed::Saved { undo, .. } => {
            Ok(way_back::or_at(review::with_undo(done(ctx, "saved"), undo), ctx, PATH))
        }
    }
}

async fn finish(
    admin_ctx: &AdminContext,
    form: &Form,
    result: Result<Response, Failure>,
) -> PageResult {
    match result {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            prices_page(admin_ctx, "", Some((form, &problem))).await
        }
    }
}
