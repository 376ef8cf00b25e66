//! The form with which staff book a desk for another user.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::problem::{Code, Problem};
use mesto_booking::ids::UserId;
use mesto_service::{
    Failure,
    bookings::booking::{NewDetails, StaffException},
};

use super::{
    blocks::place,
    context::StaffContext,
    form_problem,
    inputs::error_summary,
    layout::{Section, page},
    today,
    undo::{self, Action},
};
use crate::{
    PageResult,
    bookings::day_form::{self, Values},
    shared::{
        calls::write,
        context::PageContext,
        date_bar, dates, empty,
        form::Form,
        links,
        picker::{self, Picker},
    },
};

const ALLOW_OVERAGE: &str = "allow_overage";

pub(crate) async fn form(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    let value = |name: &str| match links::parameter(&query, name) {
        Some(user) if name == "user" => picker::in_query(&user),
        value => value.unwrap_or_default(),
    };
    on_behalf(&staff_ctx, &space, &value, None).await
}

async fn on_behalf(
    staff_ctx: &StaffContext,
    space: &str,
    value: Values<'_>,
    problem: Option<&Problem>,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = staff_ctx;
    let mut read = day_form::read_day(ctx, caller, space, value).await?;
    let (bar, choices) = day_form::fields(ctx, &mut read.indexed.value, value);
    let (day, locale) = (&read.indexed.value, &ctx.locale);
    if !staff_ctx.manages(&day.space) {
        return Err(Failure::Forbidden.into());
    }
    let (title, details) = (locale.t("book-for"), &day.space.details);
    let main = html! {
        div.page-head { h1 { (title) " " small { (place(staff_ctx, details)) } }
            @if ctx.service().has_statements() { a.button.small href={ "/admin/spaces/" (details.slug) "/visit" } { (locale.t("visit")) } }
        }
        @if day.halls.is_empty() { (empty::no_desks(ctx, details.slug.as_str())) } @else {
            form.card.stack.book-for method="post" action={ "/admin/spaces/" (details.slug) "/book" } data-send {
                (ctx.hidden_fields())
                (error_summary(ctx, problem))
                (Picker { name: "user", label: locale.t("who"), value: &value("user"), required: true }.show(ctx, problem))
                (bar)
                @if let Some(choices) = choices { (choices) (overage_box(ctx, value, problem)) button.main { (locale.t("book-for-do")) } }
                @else { p.lead { (locale.t("day-nothing-free")) } }
            }
        }
    };
    let status = problem.map(|problem| problem.code().status());
    Ok(page(ctx, Section::Bookings, title, &main)
        .at_index(read.indexed.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

/// The leave to go beyond an allowance, which is offered once a limit has refused the booking.
fn overage_box(ctx: &PageContext, value: Values<'_>, problem: Option<&Problem>) -> Markup {
    let is_ticked = !value(ALLOW_OVERAGE).is_empty();
    let is_offered = problem.is_some_and(|it| it.code() == Code::QuotaExceeded)
        && ctx.service().has_statements();
    html! {
        @if is_ticked || is_offered {
            label.check { input type="checkbox" name=(ALLOW_OVERAGE) value="yes" checked[is_ticked]; span { (ctx.locale.t("allow-overage")) } }
        }
    }
}

/// The member whom the picker `name` of a form names, to book for in a space.
pub(super) async fn picked(
    staff_ctx: &StaffContext,
    space: &str,
    form: &Form,
    name: &str,
) -> Result<UserId, Failure> {
    let address = picker::resolve(&staff_ctx.ctx, name, &form.text(name)).await?;
    match staff_ctx
        .ctx
        .service()
        .booked_for(&staff_ctx.staff, space, &address)
        .await
    {
        Err(Failure::NotFound("user")) => Err(Failure::field(
            &format!("/{name}"),
            "unknown_user",
            "nobody has this address",
        )),
        user => user,
    }
}

pub(crate) async fn create(
    staff_ctx: StaffContext,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let StaffContext { ctx, caller, .. } = &staff_ctx;
    let value = |name: &str| form.text(name);
    if date_bar::is_browsing(&value) {
        return on_behalf(&staff_ctx, &space, &value, None).await;
    }
    let booked = async {
        let user = picked(&staff_ctx, &space, &form, "user").await?;
        let mut wanted = day_form::wanted(ctx, caller, &space, &value).await?;
        wanted.user = Some(user);
        let keyed = form.write();
        let answered = NewDetails {
            answers: form.answers(),
            exception: form
                .optional(ALLOW_OVERAGE)
                .map(|_| StaffException::Overage),
            ..NewDetails::default()
        };
        let booked = write(|| {
            ctx.service()
                .book(caller, &keyed, form.channel(), wanted, &answered)
        })
        .await
        .0?;
        let details = &booked.value.details;
        let date = dates::local_date(details.booking.interval.starts(), &details.time_zone);
        let day = links::with_query(
            today::PATH,
            [("space", space.clone()), ("date", date.to_string())],
        );
        Ok(undo::notice(&staff_ctx, Action::Book, booked.value)?.at(ctx, &day, ""))
    };
    match booked.await {
        Ok(response) => Ok(response),
        Err(failure) => {
            let problem = form_problem(failure, ctx, &form)?;
            on_behalf(&staff_ctx, &space, &value, Some(&problem)).await
        }
    }
}
