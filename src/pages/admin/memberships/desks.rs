//! The page that lists a space's assigned desks, assigns a desk and ends an assignment.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use axum::extract::Path;
use maud::{Markup, html};
use mesto_api::problem::Problem;
use mesto_booking::{accounts::account::User, ids::DeskId, spaces::layout::Desk};
use mesto_service::Failure;

use crate::{
    PageResult,
    admin::{
        bookings,
        context::AdminContext,
        form_problem,
        layout::{Section, page},
        people,
    },
    shared::{
        alert::alert,
        calls::{read, with_retries},
        context::PageContext,
        field::Field,
        form::Form,
        notice::Notice,
        picker::{self, Picker},
    },
};

pub(crate) async fn list(admin_ctx: AdminContext, Path(space): Path<String>) -> PageResult {
    list_page(&admin_ctx, &space, None).await
}

async fn list_page(
    admin_ctx: &AdminContext,
    space: &str,

    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let locale = &ctx.locale;
    let staff = (*admin).into();
    let found = read(|consistency| service.managed_space(&staff, consistency, space)).await?;
    let whole = found.indexed.value.sorted_by_name();

    let desks = whole.halls.iter().flat_map(|(hall, desks)| {
        let named = |desk: &Desk| format!("{}, {}", desk.label, hall.name);
        desks.iter().map(move |desk| (desk, named(desk)))
    });
    let (assigned, free): (Vec<_>, Vec<_>) = desks.partition(|(desk, _)| desk.owner().is_some());
    let assigned_desks: Vec<&Desk> = assigned.iter().map(|(desk, _)| *desk).collect();
    let owners = read(|consistency| service.owners(admin, consistency, &assigned_desks)).await?;

    let action = format!("/admin/spaces/{}/assignments", whole.space.details.slug);
    let problem = sent.map(|(_, problem)| problem);
    let typed = |name| sent.map(|(form, _)| form.text(name)).unwrap_or_default();
    let options = free.into_iter().map(|(desk, name)| (desk.id.to_string(), name));
    let main = html! {
        div.page-head {
            h1 { (locale.t("assignments")) }
            a.button.small href={ "/admin/spaces/" (whole.space.details.slug) } {
                (whole.space.details.name)
            }
        }

        @if !assigned.is_empty() {
            div.scroll {
                table.list {
                    thead {
                        tr {
                            th scope="col" { (locale.t("desk")) }
                            th scope="col" { (locale.t("who")) }
                            th scope="col" { (locale.t("action")) }
                        }
                    }
                    tbody {
                        @for ((desk, name), owner) in assigned.iter().zip(&owners.indexed.value) {
                            (row(ctx, &action, desk, name, owner.as_ref()))
                        }
                    }
                }
            }
        }

        form.card.stack method="post" action=(action) data-send {
            (ctx.hidden_fields())
            h2 { (locale.t("assignment-new")) }
            (alert(ctx, problem))
            div.columns {
                (Field::select("desk", locale.t("desk"), options, &typed("desk"))
                    .show(ctx, problem))
                (Picker {
                    name: "assigned_to",
                    label: locale.t("who"),
                    value: &typed("assigned_to"),
                    required: true,
                }
                .show(ctx, problem))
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

/// Renders an assigned desk, with a button that ends the assignment.
fn row(ctx: &PageContext, action: &str, desk: &Desk, name: &str, owner: Option<&User>) -> Markup {
    let locale = &ctx.locale;
    html! {
        tr {
            th scope="row" { (name) }
            td { @if let Some(owner) = owner { (people::link(ctx, owner)) } }
            td {
                form method="post" action=(action) data-send {
                    (ctx.hidden_fields())
                    input type="hidden" name="desk" value=(desk.id);
                    button.small aria-label={ (locale.t("assignment-end")) ": " (name) } {
                        (locale.t("assignment-end"))
                    }
                }
            }
        }
    }
}

/// Assigns a desk. A form without the field `assigned_to` ends the assignment.
pub(crate) async fn assign(
    admin_ctx: AdminContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let ctx = &admin_ctx.ctx;
    let desk = form.text("desk").parse().map_err(|_| Failure::NotFound("desk"))?;

    match set_owner(&admin_ctx, &space, desk, &form).await {
        Ok(notice) => Ok(notice.at(ctx, form.path(), "")),
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            list_page(&admin_ctx, &space, Some((&form, &problem))).await
        }
    }
}

/// Sets or removes a desk's owner, and returns a notice whose Undo restores the previous one.
async fn set_owner(
    admin_ctx: &AdminContext,
    space: &str,
    desk: DeskId,
    form: &Form,
) -> Result<Notice, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let service = ctx.service();
    let staff = (*admin).into();
    let whole =
        read(|consistency| service.managed_space(&staff, consistency, space)).await?.indexed.value;
    let before = whole
        .halls
        .iter()
        .flat_map(|(_, desks)| desks)
        .find(|candidate| candidate.id == desk)
        .ok_or(Failure::NotFound("desk"))?;

    let owner = match form.all("assigned_to").first() {
        Some(typed) => Some(picker::resolve(ctx, "assigned_to", typed).await?),
        None => None,
    };
    let write = form.write();
    let call = || service.assign_desk(admin, &write, desk, owner.as_deref(), None);
    let after = with_retries(call).await?.value;

    // The notice names the new owner, or the previous one if there is no new one.
    let desks = [before, &after];
    let owners =
        read(|consistency| service.owners(admin, consistency, &desks)).await?.indexed.value;
    let name = owners.iter().flatten().next_back().map(|user| people::name(ctx, user));
    let arguments =
        [("name", name.unwrap_or_default().into()), ("desk", after.label.to_string().into())];
    let id = if owner.is_some() { "notice-assigned" } else { "notice-unassigned" };
    let mut text = ctx.locale.t_with(id, &arguments);
    if owner.is_some() {
        text.push_str(&others_at(admin_ctx, &after).await?);
    }

    let old_owner = before.owner().map(|id| ("assigned_to", id.to_string()));
    let undo_fields = old_owner.into_iter().chain([("desk", desk.to_string())]);
    Ok(Notice::new(text).undo(form.path().to_owned(), undo_fields))
}

/// A sentence about the next bookings that others keep at an assigned desk; empty if there are
/// none.
async fn others_at(admin_ctx: &AdminContext, desk: &Desk) -> Result<String, Failure> {
    let mut kept = bookings::ahead(admin_ctx, desk.space, None, Some(desk.id)).await?;
    kept.retain(|listed| Some(listed.shown.details.booking.user) != desk.owner());
    if kept.is_empty() {
        return Ok(String::new());
    }

    let list: Vec<_> =
        kept.iter().take(3).map(|listed| bookings::in_words(&admin_ctx.ctx, listed)).collect();
    let arguments = [("count", kept.len().into()), ("list", list.join("; ").into())];
    Ok(format!(" {}", admin_ctx.ctx.locale.t_with("notice-bookings-stay", &arguments)))
}
