//! The pages that list, create, change and delete membership plans.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use std::{collections::BTreeSet, fmt::Display, sync::Arc};

use axum::{extract::Path, response::Response};
use maud::{Markup, html};
use mesto_api::{
    memberships::wire::plan::MembershipPlanChange,
    problem::{Code, Problem},
};
use mesto_booking::model::memberships::plan::{
    MAX_HOURS_PER_MONTH, MAX_PLAN_PLACES, MembershipPlan,
};
use mesto_booking::model::spaces::desk_kind::DeskKind;
use mesto_service::shared::collation::sorted_by_name;
use mesto_service::use_cases::memberships::new_terms::Owner;
use mesto_service::use_cases::memberships::plans::{PlanRequest, SpaceWithHalls};
use mesto_service::use_cases::review::Reviewed;
use mesto_service::{Failure, Service};

use super::{allowances, dates};
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        done, form_problem,
        inputs::{number, require_valid, too_many},
        layout::{Section, page},
        review::{self, Heading},
    },
    memberships::{kind_name, terms, zones},
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        draft::Draft,
        field::Field,
        form::Form,
    },
};

/// A form that was refused, and why.
type RefusedForm<'a> = Option<(&'a Form, &'a Problem)>;

pub(crate) async fn list(admin_ctx: AdminContext) -> PageResult {
    list_page(&admin_ctx, None).await
}

async fn list_page(admin_ctx: &AdminContext, sent: RefusedForm<'_>) -> PageResult {
    let AdminContext { ctx, admin, caller } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let plans = read(|consistency| service.plans(admin, consistency)).await?;
    let places = read(|consistency| service.plan_places(caller, consistency)).await?;
    let places = &places.indexed.value;

    let main = html! {
        div.page-head {
            h1 { (locale.t("membership-plans")) }
            a.button.small href="/admin/statement" { (locale.t("statement")) }
        }
        p.lead {
            (locale.t("membership-plans-why")) " "
            a href="/admin/settings#default-plan" { (locale.t("default-plan")) }
        }

        div.cards {
            @for plan in sorted_by_name(&plans.indexed.value, |plan| plan.name.as_str()) {
                section.card {
                    h2 { a href={ "/admin/plans/" (plan.id) } { (plan.name) } }
                    (terms(locale, plan, places))
                    p.fine {
                        (locale.t_with("membership-members", &[("count", plan.members.into())]))
                    }
                }
            }
        }

        form.card.stack method="post" action="/admin/plans" data-send {
            h2 { (locale.t("membership-new")) }
            (fields(ctx, None, places, sent))
            button.main { (locale.t("membership-create")) }
        }
    };

    let status = sent.map(|(_, problem)| problem.code().status());
    Ok(page(ctx, Section::Plans, locale.t("membership-plans"), &main)
        .at_index(plans.indexed.index, plans.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

pub(crate) async fn show(admin_ctx: AdminContext, Path(plan): Path<String>) -> PageResult {
    plan_page(&admin_ctx, &plan, None, None).await
}

/// Renders a plan's page. `not_deleted` is why its deletion was refused.
async fn plan_page(
    admin_ctx: &AdminContext,
    name: &str,
    sent: RefusedForm<'_>,
    not_deleted: Option<&Problem>,
) -> PageResult {
    let AdminContext { ctx, admin, caller } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let found = read(|consistency| service.plan(admin, consistency, name)).await?;
    let places = read(|consistency| service.plan_places(caller, consistency)).await?;
    let plan = &found.indexed.value;
    let pending = service.allowances_until_next_month(Owner::Plan(plan.id))?;

    let main = html! {
        div.page-head { h1 { (plan.name) } }
        (alert(ctx, not_deleted))
        form.card.stack method="post" action={ "/admin/plans/" (plan.id) } data-send {
            (Draft::new(ctx, sent).version("version", plan.version))
            (fields(ctx, Some(plan), &places.indexed.value, sent))
            (allowances::start(ctx, sent, pending))
            button.main { (locale.t("save")) }
        }

        form.card.stack method="post" action={ "/admin/plans/" (plan.id) "/delete" } data-send {
            (ctx.hidden_fields())
            p { (locale.t_with("membership-members", &[("count", plan.members.into())])) }
            button.danger { (locale.t("membership-delete")) }
        }
    };

    let problem = sent.map(|(_, problem)| problem).or(not_deleted);
    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Plans, plan.name.to_string(), &main)
        .at_index(found.indexed.index, found.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// Renders the fields of a plan, or of a new one.
fn fields(
    ctx: &PageContext,
    plan: Option<&MembershipPlan>,
    places: &[SpaceWithHalls],
    sent: RefusedForm<'_>,
) -> Markup {
    let locale = &ctx.locale;
    let draft = Draft::new(ctx, sent);
    let problem = sent.map(|(_, problem)| problem);

    let name_field =
        Field::text("name", locale.t("place-name")).required(true).refused_as(Code::PlanNameTaken);
    let hours_field = Field::input("number", "hours_per_month", locale.t("membership-hours"))
        .hint(locale.t("membership-hours-hint"));

    let name = plan.map(|plan| plan.name.to_string()).unwrap_or_default();
    let hours = plan
        .and_then(|plan| plan.hours_per_month)
        .map(|hours| hours.to_string())
        .unwrap_or_default();

    let spaces =
        places.iter().map(|(space, _)| (space.id.to_string(), space.details.name.to_string()));
    let zones = zones(places).into_iter().map(|(id, name)| (id.to_string(), name));
    let kinds = DeskKind::ALL.map(|kind| (kind.name().to_owned(), kind_name(locale, kind)));

    let codes = plan.and_then(|plan| plan.codes.as_ref());
    let charges_guests = plan.is_some_and(|plan| plan.charges_guests.is_some());
    let own_spaces = texts(plan.iter().flat_map(|plan| &plan.spaces));
    let own_zones = texts(plan.iter().flat_map(|plan| &plan.zones));
    let own_kinds = texts(plan.iter().flat_map(|plan| &plan.kinds).map(|kind| kind.name()));
    let list =
        |names, options, chosen| checkboxes(ctx, draft, names, options, chosen, MAX_PLAN_PLACES);

    html! {
        (ctx.hidden_fields())
        (alert(ctx, problem))
        div.columns {
            (draft.field(name_field, &name))
            (draft.field(hours_field, &hours))
            (dates::code_field(ctx, draft, ("code", "invoice-code"), codes.and_then(|codes| codes.own.as_ref())))
        }

        (allowances::rows(ctx, sent, plan.map_or(&[], MembershipPlan::allowances), codes))
        (draft.checkbox("charge_guests", locale.t("allowance-charge-guests"), charges_guests))

        p.hint { (locale.t("membership-lists-hint")) }
        div.columns {
            (list(("spaces", "membership-spaces"), spaces.collect(), &own_spaces))
            (list(("zones", "membership-zones"), zones.collect(), &own_zones))
            (list(("kinds", "membership-kinds"), kinds.into(), &own_kinds))
        }
    }
}

pub(super) fn texts(items: impl Iterator<Item = impl Display>) -> BTreeSet<String> {
    items.map(|item| item.to_string()).collect()
}

/// Renders a group of checkboxes. `options` are values with their labels, and `legend` is a
/// message id.
pub(super) fn checkboxes(
    ctx: &PageContext,
    draft: Draft<'_>,
    (name, legend): (&str, &str),
    mut options: Vec<(String, String)>,
    chosen: &BTreeSet<String>,
    ticked_max: usize,
) -> Markup {
    // A removed space or zone stays ticked: saving the form must not widen the plan by accident.
    for value in chosen {
        if options.iter().all(|(known, _)| known != value) {
            options.push((value.clone(), ctx.locale.t("membership-removed")));
        }
    }

    if options.is_empty() {
        return html! {};
    }

    let is_ticked = |value: &String| draft.ticked(name, value, chosen.contains(value));
    let boxes = html! {
        @for (value, word) in &options {
            (Field::checkbox(name, word, is_ticked(value)).value(value).show(ctx, None))
        }
        (draft.shown(name, chosen.iter().map(String::as_str)))
    };

    let ticked_count = options.iter().filter(|(value, _)| is_ticked(value)).count();
    Field::group(name, ctx.locale.t(legend), boxes)
        .error(too_many(&ctx.locale, ticked_count, ticked_max))
        .show(ctx, draft.problem())
}

/// Saves the form, or shows its review first.
async fn save(
    admin_ctx: &AdminContext,
    plan: Option<&str>,
    form: &Form,
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let request = &request_of(form)?;
    let write = &form.write();
    let version = form.text("version").parse().ok();

    let change = |service: Arc<Service>| async move {
        service.save_plan(admin, write, plan, request, version).await
    };
    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, value } => {
            let name = value.value.name.to_string();
            let title = ctx.locale.t_with("review-change-of", &[("name", name.into())]);
            review::page(admin_ctx, form, Heading::new(Section::Plans, title), &review).await
        }
        Reviewed::Saved { undo, .. } => {
            Ok(review::with_undo(done(ctx, "saved"), undo).at(ctx, "/admin/plans", ""))
        }
    }
}

fn request_of(form: &Form) -> Result<PlanRequest, Failure> {
    let mut wrong = Vec::new();
    let hours = number(form, "hours_per_month", 0..=MAX_HOURS_PER_MONTH, &mut wrong);
    let allowances = allowances::parse_rows(form, &mut wrong);
    require_valid(wrong)?;

    let list = |name| Some(Some(form.all(name).to_vec()));
    let change = MembershipPlanChange {
        name: Some(form.text("name")),
        spaces: list("spaces"),
        zones: list("zones"),
        kinds: list("kinds"),
        hours_per_month: Some(hours),
        charge_guests: allowances.is_some().then(|| form.optional("charge_guests").is_some()),
        allowances: allowances.map(Some),
        code: dates::sent(form, "code"),
    };
    change.parse()
}

pub(crate) async fn create(admin_ctx: AdminContext, form: Form) -> PageResult {
    match save(&admin_ctx, None, &form).await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form_problem(failure, &admin_ctx.ctx, &form)?;
            list_page(&admin_ctx, Some((&form, &problem))).await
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
            let problem = form_problem(failure, &admin_ctx.ctx, &form)?;
            plan_page(&admin_ctx, &plan, Some((&form, &problem)), None).await
        }
    }
}

pub(crate) async fn delete(
    admin_ctx: AdminContext,
    Path(plan): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let write = form.write();
    let call = || ctx.service().delete_plan(admin, &write, &plan);
    let Err(failure) = with_retries(call).await else {
        return Ok(done(ctx, "removed").at(ctx, "/admin/plans", ""));
    };
    let problem = form_problem(failure, ctx, &form)?;
    plan_page(&admin_ctx, &plan, None, Some(&problem)).await
}
