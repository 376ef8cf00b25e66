//! The page "Add a charge or credit", which puts a text and an amount on a payer's invoice.
//!
//! The owner chooses invoices, by their months. The dates of the extra follow from those.

use axum::extract::{Path, RawQuery};
use axum::response::Response;
use maud::{Html, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::model::{ExtraDates, Payer};
use mesto_booking::values::{Amount, LocalDate, Month, Title};
use mesto_service::shared::collation::sort_by_name;
use mesto_service::shared::{money, text};
use mesto_service::use_cases::{ExtraRequest, Extras, NamedBuyer, Prices};
use mesto_service::{Consistency, Failure, FieldError};

use super::price_fields::amount_field;
use super::{extras, own_page, parse_payer, path_of, way_back};
use crate::PageResult;
use crate::admin::{context::AdminContext, inputs::require_valid, layout::page, typed_dates};
use crate::memberships::{lines::ONE_ITEM, month_and_year};
use crate::shared::{
    alert::alert,
    calls::{read, with_retries},
    context::PageContext,
    draft::Draft,
    field::Field,
    flash::Flash,
    form::Form,
    layout::icon,
    links,
};

const CHARGE: &str = "charge";
const CREDIT: &str = "credit";

/// The page, for the invoice of a month. Without one it is for the next invoice.
pub(super) fn path(payer: Payer, month: Option<Month>) -> String {
    let month = month.map_or_default(|month| month.to_string());
    links::with_given(&format!("/admin/charges/{payer}"), [("month", month)])
}

/// The invoice that a charge or a credit is for.
struct Target<'a> {
    ctx: &'a PageContext,
    extras: &'a Extras,
    month: Month,
}

impl<'a> Target<'a> {
    /// That of the `wanted` month, or else the first one that can still change.
    fn new(ctx: &'a PageContext, extras: &'a Extras, wanted: Option<Month>) -> Self {
        let Prices { list, current, first_open, .. } = &extras.prices;
        let first_invoiced = list.invoicing.first_month().unwrap_or(Month::FIRST);

        // An owner who closes months has not sent last month's invoices until it is closed.
        let next_invoice = if first_open.next() == *current { *first_open } else { *current };
        let month = wanted.unwrap_or(next_invoice).max(*first_open).max(first_invoiced);
        Self { ctx, extras, month }
    }

    /// The day of the month that is nearest to today. If a team pays for a member on some days only,
    /// it is one of the others.
    fn date(&self) -> LocalDate {
        let today = self.extras.usual_date;
        let best = self.month.dates().min_by_key(|date| {
            let distance = date.days_since_epoch().abs_diff(today.days_since_epoch());
            (self.paying_team(*date).is_some(), distance)
        });
        best.unwrap_or(today)
    }

    /// The month whose fees are on the invoice of `month`.
    fn month_of_fees(&self, month: Month) -> Month {
        let prices = &self.extras.prices;
        let is_in_advance = prices.list.invoicing.of(month).fees_in_advance.is_some()
            && prices.first_with_amounts.is_some_and(|first| first <= month.next());
        if is_in_advance { month.next() } else { month }
    }

    /// Whole months, so that nothing is prorated.
    fn monthly_dates(&self, last_invoice: Option<Month>) -> ExtraDates {
        let from = self.month_of_fees(self.month).dates().next();
        let until = last_invoice.and_then(|last| self.month_of_fees(last).dates().last());
        ExtraDates::Monthly { from: from.unwrap_or(self.extras.usual_date), until }
    }

    /// The name of the team that is invoiced in a member's place on a date.
    fn paying_team(&self, date: LocalDate) -> Option<String> {
        let Payer::Member(member) = self.extras.payer else {
            return None;
        };
        Some(self.ctx.service().paying_team(member, date).ok()??.name.into())
    }

    /// Says so if a team would be invoiced, for a single amount or only for a monthly one.
    fn team_remark(&self) -> Option<String> {
        let (message, team) = match self.paying_team(self.date()) {
            Some(team) => ("charge-paid-by-team", team),
            None => {
                ("charge-monthly-paid-by-team", self.paying_team(self.monthly_dates(None).first())?)
            }
        };
        Some(self.ctx.locale.t_with(message, &[("team", team.into())]))
    }
}

pub(crate) async fn show(
    admin_ctx: AdminContext,
    Path(payer): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let month = links::parameter(&query.unwrap_or_default(), "month");
    let month = month.and_then(|typed| typed_dates::month(&typed));
    charge_page(&admin_ctx, parse_payer(&payer)?, month, None).await
}

async fn charge_page(
    admin_ctx: &AdminContext,
    payer: Payer,
    month: Option<Month>,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let locale = &ctx.locale;
    let staff = (*admin).into();
    let buyer = NamedBuyer::from(payer);
    let found = read(|consistency| ctx.service().extras(&staff, consistency, &buyer)).await?;
    let extras = &found.indexed.value;

    let target = Target::new(ctx, extras, month);
    let draft = Draft::new(ctx, sent);
    let (section, own_page) = own_page(payer);
    let title = locale.t("charge-add");
    let main = html! {
        @if way_back::month_page(ctx).is_none() {
            a.to-list.user-text href=(own_page) { (icon("left")) (extras.name) }
        }
        div.page-head { h1 { (title) " " small.user-text { (extras.name) } } }
        div.space-part.stack {
            form.card.stack #charge method="post" action=(path(payer, None)) data-send {
                (ctx.hidden_fields())
                (alert(ctx, draft.problem()))
                (amount_fields(&target, draft))
                (item_field(&target, draft))
                (month_fields(&target, draft))
                @if let Some(remark) = target.team_remark() { p.banner.waiting.user-text { (remark) } }
                button.main { (locale.t("charge-save")) }
            }
            @if !extras.sold.is_empty() {
                p { a href=(way_back::kept(ctx, &extras::path(&buyer))) { (locale.t("charge-earlier")) } }
            }
        }
    };

    Ok(page(ctx, section, title, &main).as_of(&found).status_of(draft.problem()).show(ctx))
}

fn amount_fields(target: &Target<'_>, draft: Draft<'_>) -> Html {
    let ctx = target.ctx;
    let locale = &ctx.locale;
    let currency = target.extras.prices.list.currency(target.month);

    // Neither is chosen at first, so that no credit is charged by mistake.
    let kinds = html! {
        @for (kind, message) in [(CHARGE, "charge-kind-charge"), (CREDIT, "charge-kind-credit")] {
            label.check {
                input type="radio" name="kind" value=(kind) required checked[draft.value("kind", "") == kind];
                span { (locale.t(message)) }
            }
        }
    };
    let description = Field::text("description", locale.t("price-description")).required(true);
    let amount = amount_field("amount", locale.t("statement-net-amount"))
        .attribute("placeholder", currency.code().unwrap_or_default())
        .required(true);

    html! {
        (Field::group("kind", locale.t("charge-kind"), kinds).show(ctx, draft.problem()))
        div.columns { (draft.field(description, "")) (draft.field(amount, "")) }
    }
}

/// The item of the price list whose account and tax rate it has, such as a returned deposit's.
fn item_field(target: &Target<'_>, draft: Draft<'_>) -> Html {
    let locale = &target.ctx.locale;
    let list = &target.extras.prices.list;
    let option = |code| {
        let price = list.price_or_first(code, target.month)?;
        let name = price.description.as_ref().map_or(code.as_str(), |text| text.as_str());
        Some((code.to_string(), name.to_owned()))
    };
    let mut options: Vec<(String, String)> = list.prices.keys().filter_map(option).collect();
    if options.is_empty() {
        return html! {};
    }

    sort_by_name(&mut options, |(_, name)| name.as_str());
    options.insert(0, (String::new(), locale.t("charge-item-none")));
    Field::select("code", locale.t("charge-item"), options, &draft.value("code", ""))
        .hint(locale.t("charge-item-hint"))
        .show(target.ctx, draft.problem())
}

fn month_fields(target: &Target<'_>, draft: Draft<'_>) -> Html {
    let locale = &target.ctx.locale;
    let month = Field::input("month", "month", locale.t("charge-month"))
        .required(true)
        .errors_at("/date")
        .errors_at("/from")
        .refused_as(Code::MonthClosed);

    let is_in_advance = target.month_of_fees(target.month) != target.month;
    let last_month = Field::input("month", "last_month", locale.t("charge-last-month"))
        .hint(locale.t("charge-last-month-hint"))
        .hint(is_in_advance.then(|| locale.t("charge-in-advance-hint")))
        .errors_at("/until");

    html! {
        (draft.field(month, &target.month.to_string()))
        @if !matches!(target.extras.payer, Payer::Customer(_)) {
            (draft.checkbox("monthly", locale.t("charge-monthly"), false))
            div.if-monthly { (draft.field(last_month, "")) }
        }
    }
}

pub(crate) async fn add(
    admin_ctx: AdminContext,
    Path(payer): Path<String>,
    form: Form,
) -> PageResult {
    let payer = parse_payer(&payer)?;

    match with_retries(|| record(&admin_ctx, payer, &form)).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            let month = typed_dates::month(&form.text("month"));
            charge_page(&admin_ctx, payer, month, Some((&form, &problem))).await
        }
    }
}

async fn record(admin_ctx: &AdminContext, payer: Payer, form: &Form) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let staff = (*admin).into();
    let buyer = NamedBuyer::from(payer);
    let extras = ctx.service().extras(&staff, Consistency::Linearizable, &buyer).await?.value;

    let target = Target::new(ctx, &extras, typed_dates::month(&form.text("month")));
    let request = request_of(form, &target)?;
    let extra = ctx.service().record_extra(&staff, form.write(), &request).await?.value;

    let locale = &ctx.locale;
    let recipient = target.paying_team(extra.dates.first()).unwrap_or_else(|| extras.name.clone());
    let with = [
        ("text", extra.label().into()),
        ("name", recipient.into()),
        ("month", month_and_year(locale, target.month).into()),
    ];
    let flash = extras::with_undo(Flash::new(locale.t_with("charge-added", &with)), &buyer, &extra);

    let page = match payer {
        Payer::Customer(_) => path_of(target.month),
        _ => extras::path(&buyer),
    };
    Ok(way_back::or_at(flash, ctx, &page))
}

fn request_of(form: &Form, target: &Target<'_>) -> Result<ExtraRequest, Failure> {
    let mut wrong = Vec::new();
    let description = text::parse::<Title>(&form.text("description"));
    let description = description.map_err(|error| wrong.push(error.at("/description"))).ok();
    let amount = signed_amount(form, target, &mut wrong);
    let code = form
        .optional("code")
        .and_then(|typed| text::parse(&typed).map_err(|error| wrong.push(error.at("/code"))).ok());

    month_in(form, "month", &mut wrong);
    let dates = if form.has("monthly") {
        let last =
            form.optional("last_month").and_then(|_| month_in(form, "last_month", &mut wrong));
        if last.is_some_and(|last| last < target.month) {
            wrong.push(FieldError::new(
                "/last_month",
                "before_start",
                "must not be before the first month",
            ));
        }
        target.monthly_dates(last)
    } else {
        ExtraDates::Once(target.date())
    };

    require_valid(wrong)?;
    Ok(ExtraRequest {
        buyer: target.extras.payer.into(),
        code,
        own: description.zip(amount),
        quantity: ONE_ITEM.try_into().expect("one item is a quantity"),
        dates: Some(dates),
    })
}

fn month_in(form: &Form, name: &str, wrong: &mut Vec<FieldError>) -> Option<Month> {
    let month = typed_dates::month(&form.text(name));
    if month.is_none() {
        wrong.push(FieldError::new(&format!("/{name}"), "not_a_month", "must be a month"));
    }
    month
}

/// The amount as the service reads it. A credit may be typed with a minus or without.
fn signed_amount(form: &Form, target: &Target<'_>, wrong: &mut Vec<FieldError>) -> Option<String> {
    let kind = form.text("kind");
    if kind != CHARGE && kind != CREDIT {
        wrong.push(FieldError::new("/kind", "missing_field", "choose a charge or a credit"));
    }

    let currency = target.extras.prices.list.currency(target.month);
    let typed = money::parse_signed("/amount", &form.text("amount"), currency);
    let typed = typed.map_err(|error| wrong.push(error)).ok()?;
    if typed == Amount::ZERO {
        wrong.push(FieldError::new("/amount", "zero", "must not be 0"));
    }
    if typed < Amount::ZERO && kind == CHARGE {
        wrong.push(FieldError::new("/amount", "negative_charge", "a charge is not negative"));
    }

    let amount = if kind == CREDIT { Amount(-typed.0.abs()) } else { typed };
    Some(currency.text(amount))
}
