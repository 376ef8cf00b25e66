//! The page that lists a space's assigned desks, assigns a desk and ends an assignment.
//!
//! The `data-*` attributes are for the scripts in `assets/`, such as `send.js`.

use std::sync::Arc;

use axum::{extract::Path, response::Response};
use maud::{Markup, html};
use mesto_api::{problem::Problem, wire::Fields};
use mesto_booking::model::accounts::account::User;
use mesto_booking::model::memberships::timeline::Period;
use mesto_booking::model::spaces::layout::Desk;
use mesto_booking::values::ids::DeskId;
use mesto_booking::values::month::Month;
use mesto_service::use_cases::memberships::assignments::{AssignmentRequest, NewOwner};
use mesto_service::use_cases::review::Reviewed;
use mesto_service::{Failure, Service};

use super::dates;
use crate::{
    PageResult,
    admin::{
        context::AdminContext,
        form_problem,
        layout::{Section, page},
        people,
        review::{self, Heading},
    },
    shared::{
        alert::alert,
        calls::read,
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
    let desks = Vec::from_iter(desks);
    let assigned = Vec::from_iter(desks.iter().flat_map(|(desk, name)| {
        desk.assignments().into_iter().map(move |(owner, period)| (*desk, name, owner, period))
    }));
    let ids = Vec::from_iter(assigned.iter().map(|(_, _, owner, _)| *owner));
    let owners = read(|consistency| service.owners(admin, consistency, &ids)).await?;

    // With dates, an assigned desk can be given to its next owner.
    let choices =
        desks.iter().filter(|(desk, _)| desk.owner().is_none() || dates::are_offered(ctx));

    let action = format!("/admin/spaces/{}/assignments", whole.space.details.slug);
    let problem = sent.map(|(_, problem)| problem);
    let typed = |name| sent.map(|(form, _)| form.text(name)).unwrap_or_default();
    let options = choices.map(|(desk, name)| (desk.id.to_string(), name.clone()));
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
                        @for ((desk, name, _, period), owner) in assigned.iter().zip(&owners.indexed.value) {
                            @if let Some(owner) = owner { (row(ctx, &action, (desk, name, *period), owner)) }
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
            @if dates::are_offered(ctx) {
                div.columns {
                    (dates::fields(ctx, "assigned_", sent))
                    (Field::text("code", locale.t("invoice-code")).value(typed("code")).show(ctx, problem))
                }
            }
            p.hint { (locale.t("assignment-hint")) }
            button.main { (locale.t("assignment-new")) }
        }
    };

    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Assignments, locale.t("assignments"), &main)
        .at_index(found.indexed.index, found.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// Renders an assignment, with a form that ends it on a date, or withdraws it before it begins.
fn row(
    ctx: &PageContext,
    action: &str,
    (desk, name, period): (&Desk, &str, Period),
    owner: &User,
) -> Markup {
    let locale = &ctx.locale;
    let last_day = locale.t("last-day");

    let today = ctx.service().latest_date();
    let has_begun = period.from <= Some(today);
    let suggested = if has_begun { period.until.or(Month::of(today).dates().last()) } else { None };

    html! {
        tr {
            th scope="row" {
                (name) @if let Some(code) = desk.code.as_ref() { " " span.tag { (code) } }
            }
            td { (people::link(ctx, owner)) " " span.fine { (dates::in_words(locale, period)) } }
            td {
                form.inline method="post" action=(action) data-send {
                    (ctx.hidden_fields())
                    input type="hidden" name="desk" value=(desk.id);
                    @if dates::are_offered(ctx) {
                        input type="hidden" name="ending" value=(owner.id);
                        @if let Some(from) = period.from {
                            input type="hidden" name="ending_from" value=(from);
                        }
                        label {
                            span.fine { (last_day) " " }
                            input type="date" name="ending_until" value=[suggested]
                                required[has_begun]
                                aria-label={ (last_day) ": " (name) };
                        }
                    }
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
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            list_page(&admin_ctx, &space, Some((&form, &problem))).await
        }
    }
}

/// Sets or removes a desk's owner, or shows the review of that first.
async fn set_owner(
    admin_ctx: &AdminContext,
    space: &str,
    desk: DeskId,
    form: &Form,
) -> Result<Response, Failure> {
    let AdminContext { ctx, admin, .. } = admin_ctx;
    let staff = (*admin).into();
    let found = read(|consistency| ctx.service().managed_space(&staff, consistency, space)).await?;
    let mut desks = found.indexed.value.halls.iter().flat_map(|(_, desks)| desks);
    let stored = desks.find(|candidate| candidate.id == desk).ok_or(Failure::NotFound("desk"))?;

    let request = &request_of(ctx, form, stored).await?;
    let write = &form.write();
    let change = |service: Arc<Service>| async move {
        service.enter_assignment(admin, write, desk, request.clone()).await
    };

    let with_label = |id| ctx.locale.t_with(id, &[("desk", stored.label.to_string().into())]);
    match review::run(admin_ctx, form, change).await? {
        Reviewed::Pending { review, .. } => {
            let heading = Heading::new(Section::Assignments, with_label("terms-assignment-of"));
            review::page(admin_ctx, form, heading, &review).await
        }
        Reviewed::Saved { undo, .. } => {
            let notice = Notice::new(with_label("terms-assignment-saved"));
            Ok(review::with_undo(notice, undo).at(ctx, form.path(), ""))
        }
    }
}

/// The change that a form asks for. One that ends an assignment names its owner in `ending`.
async fn request_of(
    ctx: &PageContext,
    form: &Form,
    desk: &Desk,
) -> Result<AssignmentRequest, Failure> {
    let mut fields = Fields::new();
    let until = form.optional("assigned_until").map(Some);
    let mut request = AssignmentRequest {
        owner: NewOwner::Nobody,
        dates: fields.dates("assigned_", form.optional("assigned_from").as_ref(), until.as_ref()),
        active: None,
        code: fields.code("/code", form.optional("code").map(Some).as_ref()),
    };

    if let Some(typed) = form.all("assigned_to").first() {
        request.owner = NewOwner::User(picker::resolve(ctx, "assigned_to", typed).await?);
    } else if let Some(owner) = form.optional("ending") {
        let last_day = form.optional("ending_until").map(Some);
        let ending =
            fields.dates("ending_", form.optional("ending_from").as_ref(), last_day.as_ref());
        if ending.until.is_some() {
            request.owner = NewOwner::User(owner);
            request.dates = ending;
        } else if desk.owner().is_none_or(|present| present.to_string() != owner) {
            // An assignment that has not begun is withdrawn.
            request.dates = ending;
        }
    }
    fields.finish(Some(request))
}
