//! The page "Plans and prices" has the standard rates, the list of plans, and the editor of one.

use std::sync::Arc;

use axum::{extract::Path, response::Response};
use maud::{Html, html};
use mesto_api::{memberships::wire::plan::MembershipPlanChange, problem::Problem};
use mesto_booking::model::{DeskKind, MAX_HOURS_PER_MONTH, MembershipPlan};
use mesto_booking::values::Change;
use mesto_service::shared::collation::sort_by_name;
use mesto_service::use_cases::{Owner, PlanRequest, Prices, Reviewed};
use mesto_service::{Consistency, Failure, Service};

use super::plan_fields::{GUESTS, PART, PlanFields, WHERE};
use super::{allowances, included, rates, rates::RatesCard};
use crate::admin::statements::way_back;
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        done,
        inputs::{number, require_valid},
        layout::{Section, page},
        review::{self, Heading},
        rows, settings,
        statements::price_fields::Priced,
    },
    shared::{
        alert::alert,
        calls::{read, with_retries},
        form::Form,
        layout::icon,
    },
};

pub(in crate::admin) const PATH: &str = "/admin/plans";

#[derive(Clone, Copy)]
pub(super) enum Refusal<'a> {
    Plan(&'a Form, &'a Problem),
    Deletion(&'a Problem),
    Rate(DeskKind, &'a Form, &'a Problem),
}

pub(crate) async fn list(admin_ctx: AdminContext) -> PageResult {
    plans_page(&admin_ctx, None, None).await
}

pub(crate) async fn show(admin_ctx: AdminContext, Path(plan): Path<String>) -> PageResult {
    plans_page(&admin_ctx, Some(&plan), None).await
}

/// Renders the list, with the editor of the plan `name`, or else with the form of a new one.
pub(super) async fn plans_page(
    admin_ctx: &AdminContext,
    name: Option<&str>,
    refusal: Option<Refusal<'_>>,
) -> PageResult {
    let AdminContext { ctx, admin, caller } = admin_ctx;
    let service = ctx.service();
    let mut found = read(|consistency| service.plans(admin, consistency)).await?;
    sort_by_name(&mut found.indexed.value, |plan| plan.name.as_str());
    let plans = &found.indexed.value;

    // The first read has brought this node up to date.
    let local = Consistency::LOCAL;
    let places = service.plan_places(caller, local).await?.value;
    let default_plan = service.settings(admin, local).await?.value.default_plan.get();
    let prices = service.prices(admin, local).await?.value;
    let all_places = service.places_in_use(admin, local).await?.value;
    let teams = service.teams(admin, local).await?.value;
    let open = match name {
        Some(name) => Some(service.plan(admin, local, name).await?.value),
        None => None,
    };

    let (sent, sent_rate, problem) = match refusal {
        Some(Refusal::Plan(form, problem)) => (Some((form, problem)), None, Some(problem)),
        Some(Refusal::Rate(kind, form, problem)) => {
            (None, Some((kind, form, problem)), Some(problem))
        }
        Some(Refusal::Deletion(problem)) => (None, None, Some(problem)),
        None => (None, None, None),
    };
    let prices = &prices;
    let priced_kinds = &rates::priced_kinds(ctx, prices, &all_places);
    let fields =
        PlanFields { ctx, plan: open.as_ref(), places: &places, prices, priced_kinds, sent };
    let rates = RatesCard {
        ctx,
        prices,
        places: &all_places,
        teams: &teams,
        open_plan: name,
        sent: sent_rate,
    };

    let locale = &ctx.locale;
    let list = html! {
        nav.card.alone[open.is_none()] #plan-list aria-label=(locale.t("membership-plans")) {
            ul {
                @for plan in plans {
                    @let is_open = open.as_ref().is_some_and(|open| open.id == plan.id);
                    (item(&fields, plan, is_open, default_plan == Some(plan.id)))
                }
            }
        }
    };
    let main = html! {
        div.page-head {
            h1 { (locale.t("menu-plans")) }
            @if open.is_some() {
                a.button.small href=(rows::opened(PATH, "new")) {
                    (icon("plus")) (locale.t("membership-new"))
                }
            }
        }
        (rates.show())

        @if let Some(plan) = &open {
            div.plans { (list) (editor(&fields, plan, problem.filter(|_| sent_rate.is_none()))?) }
        } @else {
            h2 { (locale.t("membership-plans")) }
            p.lead {
                (locale.t("membership-plans-why")) " "
                a href=(settings::default_plan_url()) { (locale.t("default-plan")) }
            }
            (new_form(&fields, plans.is_empty()))
            @if !plans.is_empty() { (list) }
        }
    };

    let title = open.map_or_else(|| locale.t("menu-plans"), |plan| plan.name.to_string());
    Ok(page(ctx, Section::Plans, title, &main)
        .at_index(found.indexed.index, found.stale)
        .status_of(problem)
        .show(ctx))
}

fn item(fields: &PlanFields<'_>, plan: &MembershipPlan, is_open: bool, is_default: bool) -> Html {
    let locale = &fields.ctx.locale;

    let mut terms = Vec::new();
    if !fields.prices.list.is_empty() {
        terms.push(fields.fee_in_words(plan));
    }
    // A plan with only a cap is not unlimited.
    if plan.hours_per_month.is_none() || !plan.allowances().is_empty() {
        terms.push(included::summary(locale, fields.prices, plan));
    }
    if let Some(hours) = plan.hours_per_month {
        terms.push(locale.t_with("plan-cap-hours", &[("hours", hours.into())]));
    }

    html! {
        li {
            a href={ (PATH) "/" (plan.id) } aria-current=[is_open.then_some("page")] {
                span {
                    b.user-text { (plan.name) }
                    @if is_default { " " span.tag { (locale.t("default-plan")) } }
                }
                @for term in terms { span.fine { (term) } }
                span.fine { (locale.t_with("membership-members", &[("count", plan.members.into())])) }
            }
        }
    }
}

/// The form of a new plan, for the setup guide.
pub(in crate::admin) async fn form_of_new_plan(
    AdminContext { ctx, caller, .. }: &AdminContext,
    prices: &Prices,
    is_first: bool,
) -> Result<Html, Failure> {
    let places = ctx.service().plan_places(caller, Consistency::LOCAL).await?.value;
    let fields =
        PlanFields { ctx, plan: None, places: &places, prices, priced_kinds: &[], sent: None };
    Ok(new_form(&fields, is_first))
}

fn new_form(fields: &PlanFields<'_>, is_first: bool) -> Html {
    let ctx = fields.ctx;
    let form = html! {
        div.card #plan-editor {
            form.stack method="post" action=(PATH) data-send {
                (fields.of_new_plan())
                button.main { (ctx.locale.t("membership-create")) }
            }
        }
    };
    rows::add(ctx, &ctx.locale.t("membership-new"), is_first || fields.sent.is_some(), &form)
}

/// `problem` is why a change of the plan, or its deletion, was refused.
fn editor(
    fields: &PlanFields<'_>,
    plan: &MembershipPlan,
    problem: Option<&Problem>,
) -> Result<Html, Failure> {
    let ctx = fields.ctx;
    let locale = &ctx.locale;
    let pending = ctx.service().allowances_until_next_month(Owner::Plan(plan.id))?;
    let delete = html! {
        form method="post" action={ (PATH) "/" (plan.id) "/delete" } data-send {
            (ctx.hidden_fields())
            button.small.danger { (locale.t("membership-delete")) }
        }
    };

    Ok(html! {
        section.card #plan-editor {
            div.editor-head {
                h2.user-text { (plan.name) }
                (rows::more(ctx, &delete))
            }
            (alert(ctx, problem))
            (allowances::pending_banner(locale, pending))
            (fields.of_saved_plan(plan))
        }
    })
}

/// Saves the form, or shows its review first.
async fn save(
    admin_ctx: &AdminContext,
    plan: Option<&str>,
    form: &Form,
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let name = match plan.filter(|_| !form.has("name")) {
        Some(plan) => {
            let found = ctx.service().plan(admin, Consistency::Linearizable, plan).await?;
            found.value.name.to_string()
        }
        None => form.text("name"),
    };

    let fee = Priced { prefix: String::new(), name, description: None };
    let (with_codes, prices) = allowances::read_prices(admin_ctx, form, fee).await?;
    let prices = &prices;
    let request = &request_of(&with_codes)?;
    let write = form.write();
    let version = form.text("version").parse().ok();

    let change = |service: Arc<Service>| async move {
        let saved = service.save_plan(admin, write, plan, request, version).await?;
        prices.save(&service, admin, write).await?;
        Ok(saved)
    };
    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, value } => {
            let name = value.value.name.to_string();
            let title = ctx.locale.t_with("review-change-of", &[("name", name.into())]);
            review::page(admin_ctx, form, Heading::new(Section::Plans, title), &review).await
        }
        // The Undo of a new plan would only take its prices away.
        Reviewed::Saved { .. } if plan.is_none() => {
            Ok(way_back::or_at(done(ctx, "saved"), ctx, PATH))
        }
        Reviewed::Saved { value, undo } => {
            let own_page = format!("{PATH}/{}", value.value.id);
            Ok(way_back::or_at(review::with_undo(done(ctx, "saved"), undo), ctx, &own_page))
        }
    }
}

fn request_of(form: &Form) -> Result<PlanRequest, Failure> {
    let mut wrong = Vec::new();
    let hours = number(form, "hours_per_month", 0..=MAX_HOURS_PER_MONTH, &mut wrong);
    let allowances = allowances::parse_rows(form, &mut wrong);
    require_valid(wrong)?;

    // Browsers leave out a checkbox that is not ticked. So only the part tells whether the form
    // had one.
    let is_whole = !form.has(PART);
    let part = form.text(PART);
    let has_guests = part == GUESTS || is_whole && allowances.is_some();
    let list = |name| {
        let is_sent = is_whole || part == WHERE || form.has(name);
        Change::set_or_keep(is_sent.then(|| form.all(name).to_vec()))
    };

    let has_cap = is_whole || form.has("hours_per_month");
    let change = MembershipPlanChange {
        name: (is_whole || form.has("name")).then(|| form.text("name")),
        spaces: list("spaces"),
        zones: list("zones"),
        kinds: list("kinds"),
        hours_per_month: if has_cap { Change::to(hours) } else { Change::Keep },
        charge_guests: has_guests.then(|| form.optional("charge_guests").is_some()),
        allowances: Change::set_or_keep(allowances),
        code: form.change("code"),
    };
    change.parse()
}

pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    match save(&admin_ctx, None, &form).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            plans_page(&admin_ctx, None, Some(Refusal::Plan(&form, &problem))).await
        }
    }
}

pub(crate) async fn change(
    admin_ctx: AdminContext,
    Path(plan): Path<String>,
    form: Form,
) -> PageResult {
    match save(&admin_ctx, Some(&plan), &form).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form.problem(&admin_ctx.ctx, failure)?;
            plans_page(&admin_ctx, Some(&plan), Some(Refusal::Plan(&form, &problem))).await
        }
    }
}

pub(crate) async fn delete(
    admin_ctx: AdminContext,
    Path(plan): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let call = || ctx.service().delete_plan(admin, form.write(), &plan);
    let Err(failure) = with_retries(call).await else {
        return Ok(done(ctx, "removed").at(ctx, PATH, ""));
    };
    let problem = form.problem(ctx, failure)?;
    plans_page(&admin_ctx, Some(&plan), Some(Refusal::Deletion(&problem))).await
}
