//! Booking a desk for a guest: the form, and the links to it.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{
    bookings::wire::info::{GuestRequest, parse_info},
    problem::Problem,
};
use mesto_booking::bookings::info::NewInfo;
use mesto_booking::spaces::layout::{Desk, Space};
use mesto_service::{Failure, bookings::booking::NewDetails};

use super::{
    book::done,
    day_form::{self, Values},
    title::title_input,
};
use crate::{
    PageError, PageResult,
    shared::{
        calls::write,
        context::PageContext,
        date_bar, dates,
        form::Form,
        input::{Input, alert},
        layout::{NavItem, Page},
        links,
    },
    spaces::TimeRange,
};

/// The link to the form, for those who may book for guests there. The form starts with this desk and time.
pub(crate) fn link(
    ctx: &PageContext,
    space: &Space,
    desk: Option<&Desk>,
    time: Option<TimeRange>,
) -> Markup {
    let may = |caller| ctx.service().may_host_in(caller, space.id);
    let mut pairs = Vec::from_iter(desk.map(|desk| ("desk", desk.id.to_string())));
    if let Some(time) = time {
        let date = dates::local_date(time.from, &space.details.time_zone);
        pairs.push(("date", date.to_string()));
        pairs.push(("starts_at", links::instant(time.from)));
        pairs.push(("ends_at", links::instant(time.to)));
    }
    html! {
        @if ctx.caller().is_some_and(may) {
            a href=(links::with_query(&path(space), pairs)) { (ctx.locale.t("guest-book")) }
        }
    }
}

fn path(space: &Space) -> String {
    format!("/spaces/{}/guest", space.details.slug)
}

/// The inputs for a guest's name and address. `value` returns a field's value.
pub(crate) fn guest_inputs(
    ctx: &PageContext,
    value: &dyn Fn(&str) -> String,
    problem: Option<&Problem>,
) -> Markup {
    let input = |name, label, kind, required| Input {
        name,
        label: ctx.locale.t(label),
        kind,
        complete: "off",
        value: value(name),
        hint: None,
        required,
    };
    html! {
        div { (input("guest/name", "guest-name", "text", true).show(ctx, problem)) }
        div { (input("guest/email", "guest-email", "email", false).show(ctx, problem)) }
    }
}

/// The guest and the title that a form names.
pub(crate) fn info_of(form: &Form) -> Result<NewInfo, Failure> {
    let guest = GuestRequest {
        name: form.text("guest/name"),
        email: form.optional("guest/email"),
    };
    parse_info(form.optional("title").as_deref(), Some(&guest))
}

pub(crate) async fn form(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    let value = |name: &str| links::parameter(&query, name).unwrap_or_default();
    page(&ctx, &space, &value, None).await
}

async fn page(
    ctx: &PageContext,
    space: &str,
    value: Values<'_>,
    problem: Option<&Problem>,
) -> PageResult {
    let (service, caller) = (ctx.service(), ctx.member()?.caller);
    let mut read = day_form::read_day(ctx, &caller, space, value).await?;
    let (bar, choices) = day_form::fields(ctx, &mut read.indexed.value, value);
    let (day, locale) = (&read.indexed.value, &ctx.locale);
    let main = html! {
        section.narrow.roomy {
            p.eyebrow { (day.space.details.name) }
            h1 { (locale.t("guest-book")) }
            @if service.may_host_in(&caller, day.space.id) {
                (alert(ctx, problem))
                form.stack method="post" action=(path(&day.space)) data-send {
                    (ctx.hidden_fields())
                    (bar)
                    (guest_inputs(ctx, value, problem))
                    @if let Some(choices) = &choices { (choices) } @else { p.lead { (locale.t("day-nothing-free")) } }
                    @for error in problem.iter().flat_map(|it| it.errors()) {
                        @if error.pointer == "/ends_at" { p.wrong { (locale.t("guest-ends-first")) } }
                        @if error.pointer == "/desk" { p.wrong { (crate::shared::errors::field(locale, error)) } }
                    }
                    (title_input(ctx, &value("title"), problem))
                    @if choices.is_some() { (super::terms::before_booking(ctx, day.space.id, &[], None)) button.main { (locale.t("book")) } }
                }
            } @else {
                p.lead { (locale.t("problem-guests-not-allowed-why")) }
            }
        }
    };
    let status = problem.map(|problem| problem.code().status());
    Ok(Page::new(locale.t("guest-book"), NavItem::Find, main)
        .at_index(read.indexed.index, read.stale)
        .status(status.unwrap_or_default())
        .show(ctx))
}

pub(crate) async fn create(ctx: PageContext, Path(space): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let value = |name: &str| form.text(name);
    if date_bar::is_browsing(&value) {
        return page(&ctx, &space, &value, None).await;
    }
    let booked = async {
        let details = NewDetails {
            exception: None,
            info: info_of(&form)?,
            answers: form.answers(),
        };
        let (wanted, keyed) = (
            day_form::wanted(&ctx, &caller, &space, &value).await?,
            form.write(),
        );
        let (booked, waited) = write(|| {
            ctx.service()
                .book(&caller, &keyed, form.channel(), wanted, &details)
        })
        .await;
        Ok(done(booked?.value.details.booking.id, "booked", waited))
    };
    match booked.await {
        Ok(response) => Ok(response),
        Err(failure @ (Failure::Fields(_) | Failure::Refused(_))) => {
            page(&ctx, &space, &value, Some(&failure.into())).await
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
