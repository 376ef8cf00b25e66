//! Booking a desk for a guest: the form, and the links to it.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{
    bookings::wire::{
        booking::BookingRequest,
        info::{GuestRequest, parse_info},
    },
    problem::Problem,
};
use mesto_booking::bookings::info::NewInfo;
use mesto_booking::spaces::layout::{Desk, Space};
use mesto_service::{
    Failure,
    spaces::day::{Cell, Day, WhichDay},
};

use super::{book::done, one_kind, title::title_input};
use crate::{
    PageError, PageResult,
    shared::{
        calls::{read, write},
        context::PageContext,
        dates,
        form::Form,
        input::{Input, alert, choice},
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
    value: &(dyn Fn(&str) -> String + Sync),
    problem: Option<&Problem>,
) -> PageResult {
    let (service, caller) = (ctx.service(), ctx.member()?.caller);
    let which = value("date").parse().map_or(WhichDay::Next, WhichDay::On);
    let read = read(|consistency| service.day(Some(&caller), consistency, space, which, None));
    let mut read = read.await?;
    let kinds = one_kind::narrow(ctx, &mut read.indexed.value, &value("kind"), &value("desk"));
    let day = &read.indexed.value;
    let locale = &ctx.locale;
    let main = html! {
        section.narrow {
            p.eyebrow { (day.space.details.name) }
            h1 { (locale.t("guest-book")) }
            @if service.may_host_in(&caller, day.space.id) {
                form.filter method="get" action=(path(&day.space)) {
                    label.field { span { (locale.t("date")) } input type="date" name="date" value=(day.date) min=(day.today); }
                    (kinds)
                    button { (locale.t("show")) }
                }
                (alert(ctx, problem))
                (booking_form(ctx, day, value, problem))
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

fn booking_form(
    ctx: &PageContext,
    day: &Day,
    value: &dyn Fn(&str) -> String,
    problem: Option<&Problem>,
) -> Markup {
    let locale = &ctx.locale;
    let slots = one_kind::starting_slots(day)
        .into_iter()
        .filter(|slot| day.is_bookable(slot));
    let Some(first) = slots.clone().next() else {
        return html! { p.lead { (locale.t("shut-why")) } };
    };
    let desks = day.desks.iter().filter_map(|(desk, cells)| {
        let free = cells.iter().filter(|cell| **cell == Cell::Free).count();
        let all = day.slots_of(desk).count();
        let with = [("free", free.into()), ("all", all.into())];
        let word = format!(
            "{} · {}",
            desk.label,
            locale.t_with("desk-free-slots", &with)
        );
        (free > 0).then(|| (desk.id.to_string(), word))
    });
    let starts: Vec<_> = slots
        .map(|slot| {
            (
                links::instant(slot.interval.starts()),
                locale.minute(slot.local_minute),
            )
        })
        .collect();
    let ends = day
        .ends
        .iter()
        .filter(|end| end.at > first.interval.starts());
    let ends = ends.map(|end| (links::instant(end.at), locale.slot_end(day.date, *end)));
    html! {
        form.stack method="post" action=(path(&day.space)) data-send {
            (ctx.hidden_fields())
            input type="hidden" name="date" value=(day.date);
            (guest_inputs(ctx, value, problem))
            (choice("desk", &locale.t("desk"), desks, &value("desk")))
            (choice("starts_at", &locale.t("from"), starts, &value("starts_at")))
            (choice("ends_at", &locale.t("to"), ends, &value("ends_at")))
            @if problem.is_some_and(|it| it.errors().iter().any(|error| error.pointer == "/ends_at")) { p.wrong { (locale.t("guest-ends-first")) } }
            (title_input(ctx, &value("title"), problem))
            button.main { (locale.t("book")) }
        }
    }
}

pub(crate) async fn create(ctx: PageContext, Path(space): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let booked = async {
        let info = info_of(&form)?;
        let request = BookingRequest {
            desk: form.text("desk"),
            starts_at: form.text("starts_at"),
            ends_at: form.optional("ends_at"),
            ..BookingRequest::default()
        };
        let (wanted, keyed) = (request.parse()?, form.write());
        let (booked, waited) =
            write(|| ctx.service().book_with(&caller, &keyed, wanted, &info)).await;
        Ok(done(booked?.value.details.booking.id, "booked", waited))
    };
    match booked.await {
        Ok(response) => Ok(response),
        Err(failure @ (Failure::Fields(_) | Failure::Refused(_))) => {
            page(&ctx, &space, &|name| form.text(name), Some(&failure.into())).await
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}
