//! The page that lists a space's assigned desks, assigns a desk and ends an assignment.

use axum::extract::{Path, RawQuery};
use maud::html;
use mesto_api::problem::Problem;
use mesto_booking::{accounts::account::User, spaces::layout::Desk};
use mesto_service::Failure;

use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        form_problem,
        inputs::{FormField, choice, error_summary},
        layout::{Section, page, success_banner},
    },
    shared::{
        calls::{read, write},
        form::Form,
        layout::redirect,
    },
};

pub(crate) async fn list(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    list_page(&admin_ctx, &space, query.as_deref(), None).await
}

async fn list_page(
    admin_ctx: &AdminContext,
    space: &str,
    query: Option<&str>,
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let (service, locale) = (ctx.service(), &ctx.locale);
    let staff = (*admin).into();
    let found = read(|consistency| service.managed_space(&staff, consistency, space)).await?;
    let whole = found.indexed.value.sorted_by_name();
    let desks = whole.halls.iter().flat_map(|(hall, desks)| {
        let named = |desk: &Desk| format!("{}, {}", desk.label, hall.name);
        desks.iter().map(move |desk| (desk, named(desk)))
    });
    let (assigned, free): (Vec<_>, Vec<_>) = desks.partition(|(desk, _)| desk.owner().is_some());
    let desks: Vec<&Desk> = assigned.iter().map(|(desk, _)| *desk).collect();
    let owners = read(|consistency| service.owners(admin, consistency, &desks)).await?;
    let email = |owner: &Option<User>| owner.as_ref().and_then(|owner| owner.email.clone());
    let action = format!("/admin/spaces/{}/assignments", whole.space.details.slug);
    let problem = sent.map(|(_, problem)| problem);
    let typed = |name| sent.map(|(form, _)| form.text(name)).unwrap_or_default();
    let owner_field = FormField {
        name: "assigned_to",
        label: locale.t("who-email"),
        kind: "email",
        value: typed("assigned_to"),
        hint: None,
        required: true,
    };
    let options = free
        .into_iter()
        .map(|(desk, name)| (desk.id.to_string(), name));
    let main = html! {
        (success_banner(ctx, query))
        div.page-head {
            h1 { (locale.t("assignments")) }
            a.button.small href={ "/admin/spaces/" (whole.space.details.slug) } { (whole.space.details.name) }
        }
        @if !assigned.is_empty() {
            div.scroll { table.list {
                thead { tr {
                    th scope="col" { (locale.t("desk")) } th scope="col" { (locale.t("email")) } th scope="col" { (locale.t("action")) }
                } }
                tbody { @for ((desk, name), owner) in assigned.iter().zip(&owners.indexed.value) { tr {
                    th scope="row" { (name) }
                    td { @if let Some(email) = email(owner) { (email) } }
                    td { form method="post" action=(action) data-send {
                        (ctx.hidden_fields())
                        input type="hidden" name="desk" value=(desk.id);
                        button.small aria-label={ (locale.t("assignment-end")) ": " (name) } { (locale.t("assignment-end")) }
                    } }
                } } }
            } }
        }
        form.card.stack method="post" action=(action) data-send {
            (ctx.hidden_fields())
            h2 { (locale.t("assignment-new")) }
            (error_summary(ctx, problem))
            div.columns {
                (choice("desk", &locale.t("desk"), options, &typed("desk")))
                (owner_field.show(ctx, problem))
            }
            p.hint { (locale.t("assignment-hint")) }
            button.main { (locale.t("assignment-new")) }
        }
    };
    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Spaces, locale.t("assignments"), &main)
        .at_index(found.indexed.index, found.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// Assigns a desk. A form without the field `assigned_to` ends the assignment.
pub(crate) async fn assign(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = &admin_ctx;
    let desk = form
        .text("desk")
        .parse()
        .map_err(|_| Failure::NotFound("desk"))?;
    let (owner, keyed) = (
        form.all("assigned_to").first().map(String::as_str),
        form.write(),
    );
    let call = || ctx.service().assign_desk(admin, &keyed, desk, owner, None);
    let Err(failure) = write(call).await.0 else {
        return Ok(redirect(&format!("{}?done=saved", form.path()), Vec::new()));
    };
    let problem = form_problem(failure, ctx, &form)?;
    list_page(&admin_ctx, &space, None, Some((&form, &problem))).await
}
