//! The page of the membership plans: their list, and the editor of one.

use std::sync::Arc;

use axum::{extract::Path, response::Response};
use maud::{Markup, html};
use mesto_api::{memberships::wire::plan::MembershipPlanChange, problem::Problem};
use mesto_booking::model::{MAX_HOURS_PER_MONTH, MembershipPlan};
use mesto_booking::values::Change;
use mesto_service::shared::collation::sort_by_name;
use mesto_service::use_cases::{Owner, PlanRequest, Prices, Reviewed};
use mesto_service::{Consistency, Failure, Service};

use super::{allowances, plan_fields::PlanFields};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        done,
        inputs::{number, require_valid},
        layout::{Section, page},
        review::{self, Heading},
        rows, settings,
        statements::price_fields,
    },
    memberships::allowances::describe,
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        draft::Draft,
        form::Form,
        layout::icon,
    },
};

const PATH: &str = "/admin/plans";

#[derive(Clone, Copy)]
enum Refusal<'a> {
    OfForm(&'a Form, &'a Problem),
    OfDeletion(&'a Problem),
}

pub(crate) async fn list(admin_ctx: AdminContext) -> PageResult {
    plans_page(&admin_ctx, None, None).await
}

pub(crate) async fn show(admin_ctx: AdminContext, Path(plan): Path<String>) -> PageResult {
    plans_page(&admin_ctx, Some(&plan), None).await
}

/// Renders the list, with the editor of the plan `name`, or else with the form of a new one.
async fn plans_page(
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
    let open = match name {
        Some(name) => Some(service.plan(admin, local, name).await?.value),
        None => None,
    };

    let (sent, not_deleted) = match refusal {
        Some(Refusal::OfForm(form, problem)) => (Some((form, problem)), None),
        Some(Refusal::OfDeletion(problem)) => (None, Some(problem)),
        None => (None, None),
    };
    let fields = PlanFields { ctx, plan: open.as_ref(), places: &places, sent };

    let locale = &ctx.locale;
    let list = html! {
        nav.card.alone[open.is_none()] #plan-list aria-label=(locale.t("membership-plans")) {
            ul {
                @for plan in plans {
                    @let is_open = open.as_ref().is_some_and(|open| open.id == plan.id);
                    (item(ctx, plan, &prices, is_open, default_plan == Some(plan.id)))
                }
            }
        }
    };
    let main = match &open {
        Some(plan) => html! {
            div.page-head {
                h1 { (locale.t("membership-plans")) }
                a.button.small href=(rows::opened(PATH, "new")) {
                    (icon("plus")) (locale.t("membership-new"))
                }
            }
            div.plans { (list) (editor(&fields, plan, not_deleted)?) }
        },
        None => html! {
            div.page-head { h1 { (locale.t("membership-plans")) } }
            p.lead {
                (locale.t("membership-plans-why")) " "
                a href=(settings::default_plan_url()) { (locale.t("default-plan")) }
            }
            (new_form(&fields, plans.is_empty()))
            @if !plans.is_empty() { (list) }
        },
    };

    let title = open.map_or_else(|| locale.t("membership-plans"), |plan| plan.name.to_string());
    let problem = sent.map(|(_, problem)| problem).or(not_deleted);
    Ok(page(ctx, Section::Plans, title, &main)
        .at_index(found.indexed.index, found.stale)
        .status_of(problem)
        .show(ctx))
}

fn item(
    ctx: &PageContext,
    plan: &MembershipPlan,
    prices: &Prices,
    is_open: bool,
    is_default: bool,
) -> Markup {
    let locale = &ctx.locale;
    let mut terms: Vec<_> = plan.allowances().iter().map(|own| describe(locale, own)).collect();
    let cap = |hours: u16| locale.t_with("plan-cap-hours", &[("hours", hours.into())]);
    terms.extend(plan.hours_per_month.map(cap));
    if terms.is_empty() {
        terms.push(locale.t("membership-unlimited"));
    }
    let code = plan.codes.as_ref().and_then(|codes| codes.own.as_ref());
    terms.splice(0..0, code.and_then(|code| price_fields::in_words(ctx, prices, code)));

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

fn new_form(fields: &PlanFields<'_>, is_first: bool) -> Markup {
    let ctx = fields.ctx;
    let form = html! {
        div.card #plan-editor {
            form.stack method="post" action=(PATH) data-send {
                (fields.show())
                button.main { (ctx.locale.t("membership-create")) }
            }
        }
    };
    rows::add(ctx, &ctx.locale.t("membership-new"), is_first || fields.sent.is_some(), &form)
}

/// `not_deleted` is why the plan's deletion was refused.
fn editor(
    fields: &PlanFields<'_>,
    plan: &MembershipPlan,
    not_deleted: Option<&Problem>,
) -> Result<Markup, Failure> {
    let PlanFields { ctx, sent, .. } = *fields;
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
            (alert(ctx, not_deleted))

            form.stack method="post" action={ (PATH) "/" (plan.id) } data-send {
                (Draft::new(ctx, sent).version("version", plan.version))
                (fields.show())
                (allowances::start(ctx, sent, pending))
                button.main { (locale.t("save")) }
            }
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
    let (with_codes, prices) =
        price_fields::read(admin_ctx, form, allowances::priced(ctx, form, None)).await?;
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
        Reviewed::Saved { undo, .. } => {
            // The Undo of a new plan would only take its prices away.
            let undo = if plan.is_some() { undo } else { None };
            Ok(review::with_undo(done(ctx, "saved"), undo).at(ctx, PATH, ""))
        }
    }
}

fn request_of(form: &Form) -> Result<PlanRequest, Failure> {
    let mut wrong = Vec::new();
    let hours = number(form, "hours_per_month", 0..=MAX_HOURS_PER_MONTH, &mut wrong);
    let allowances = allowances::parse_rows(form, &mut wrong);
    require_valid(wrong)?;

    let list = |name| Change::Set(form.all(name).to_vec());
    let change = MembershipPlanChange {
        name: Some(form.text("name")),
        spaces: list("spaces"),
        zones: list("zones"),
        kinds: list("kinds"),
        hours_per_month: Change::to(hours),
        charge_guests: allowances.is_some().then(|| form.optional("charge_guests").is_some()),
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
            plans_page(&admin_ctx, None, Some(Refusal::OfForm(&form, &problem))).await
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
            plans_page(&admin_ctx, Some(&plan), Some(Refusal::OfForm(&form, &problem))).await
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
    plans_page(&admin_ctx, Some(&plan), Some(Refusal::OfDeletion(&problem))).await
}
