//! The pages on which people without an account ask for a room, confirm their request, and manage it.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::{extract::ClientAddress, meetings::wire::request::RoomRequest, problem::Problem};
use mesto_booking::{
    Interval, bookings::booking::BookingStatus, meetings::approval::Approval, text::TimeZoneName,
};
use mesto_service::{
    Failure,
    meetings::public_requests::{NewRequest, PublicRoom, PublicRooms, RequestState},
};

use super::{details, questions};
use crate::{
    PageError, PageResult,
    shared::{
        calls::{read, write},
        context::PageContext,
        dates,
        form::Form,
        input::{Input, alert, choice},
        layout::{NavItem, Page, redirect},
        links,
    },
};

fn path(space: &str) -> String {
    format!("/spaces/{}/request", links::encoded(space))
}

/// The stretches of time in which a room is free.
fn free_times(room: &PublicRoom) -> Vec<Interval> {
    let mut times: Vec<Interval> = Vec::new();
    for (slot, _) in room.slots.iter().filter(|(_, is_free)| *is_free) {
        let before = times.pop_if(|it| it.ends() == slot.starts());
        times.extend(Interval::new(
            before.map_or(slot.starts(), Interval::starts),
            slot.ends(),
        ));
    }
    times
}

pub(crate) async fn show(
    ctx: PageContext,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let query = query.unwrap_or_default();
    page(
        &ctx,
        &space,
        &|name| links::parameter(&query, name).unwrap_or_default(),
        None,
    )
    .await
}

/// `value` reads the query, or the form that was refused.
async fn page(
    ctx: &PageContext,
    space: &str,
    value: &(dyn Fn(&str) -> String + Sync),
    sent: Option<(&Form, &Problem)>,
) -> PageResult {
    let (locale, date) = (&ctx.locale, value("date").parse().ok());
    let found = read(|consistency| ctx.service().public_rooms(consistency, space, date)).await?;
    let all = &found.indexed.value;
    let link = |date: Option<_>, desk: String| {
        links::with_given(
            &path(space),
            [
                ("date", date.unwrap_or(all.date).to_string()),
                ("desk", desk),
            ],
        )
    };
    let chosen = all
        .rooms
        .iter()
        .find(|it| it.desk.id.to_string() == value("desk"));
    let title = locale.t_with("request-title", &[("space", all.name.to_string().into())]);
    let main = html! {
        h1 { (title) }
        @if let Some(room) = chosen {
            section.narrow {
                h2 { (room.desk.label) ", " (locale.date(all.date)) }
                (alert(ctx, sent.map(|(_, problem)| problem)))
                (request_form(ctx, (space, all), room, sent))
                p { a href=(link(None, String::new())) { (locale.t("back")) } }
            }
        } @else {
            p.lead { (locale.t_with("request-why", &[("city", locale.city(&all.time_zone).into())])) }
            form.find-room method="get" action=(path(space)) {
                label.field { span { (locale.t("date")) } input type="date" name="date" value=(all.date) min=(all.today) required; }
                button.small { (locale.t("show")) }
                a.button.small href=(link(dates::plus_days(all.date, 1), String::new())) { (locale.t("day-after")) }
            }
            h2 { (locale.date(all.date)) }
            div.cards { @for room in &all.rooms {
                @let free = free_times(room);
                section.card {
                    h3 { (room.desk.label) }
                    p.fine { (crate::spaces::traits(ctx, &room.desk).join(", ")) }
                    @if free.is_empty() { p { (locale.t("request-not-free")) } } @else {
                        p { @for time in &free { span.tag.free { (locale.span(*time, &all.time_zone)) } " " } }
                        a.button.main href=(link(None, room.desk.id.to_string())) aria-label={ (locale.t("request-ask")) ": " (room.desk.label) } { (locale.t("request-ask")) }
                    }
                }
            } }
        }
    };
    let status = sent
        .map(|(_, problem)| problem.code().status())
        .unwrap_or_default();
    Ok(Page::new(title, NavItem::Elsewhere, main)
        .status(status)
        .at_index(found.indexed.index, found.stale)
        .show(ctx))
}

fn request_form(
    ctx: &PageContext,
    (space, all): (&str, &PublicRooms),
    room: &PublicRoom,
    sent: Option<(&Form, &Problem)>,
) -> Markup {
    let (locale, problem) = (&ctx.locale, sent.map(|(_, problem)| problem));
    let typed = |name: &str| sent.map(|(form, _)| form.text(name)).unwrap_or_default();
    let free = room
        .slots
        .iter()
        .filter(|(_, is_free)| *is_free)
        .map(|(slot, _)| *slot);
    let time = |at| (links::instant(at), locale.time(at, &all.time_zone));
    let input = |name, kind| {
        Input {
            name,
            label: locale.t(name),
            kind,
            complete: name,
            value: typed(name),
            hint: None,
            required: true,
        }
        .show(ctx, problem)
    };
    let given = sent
        .map(|(form, _)| questions::given(form, &room.questions))
        .unwrap_or_default();
    html! {
        p { @for time in free_times(room) { span.tag.free { (locale.span(time, &all.time_zone)) } " " } }
        form.stack method="post" action=(path(space)) data-send {
            (ctx.hidden_fields())
            input type="hidden" name="desk" value=(room.desk.id);
            input type="hidden" name="date" value=(all.date);
            div.day-choices {
                (choice("starts_at", &locale.t("from"), free.clone().map(|it| time(it.starts())), &typed("starts_at")))
                (choice("ends_at", &locale.t("to"), free.map(|it| time(it.ends())), &typed("ends_at")))
            }
            @if problem.is_some_and(|it| it.errors().iter().any(|error| error.pointer == "/ends_at")) { p.wrong { (locale.t("request-end-first")) } }
            (input("name", "text"))
            (input("email", "email"))
            (questions::inputs(ctx, &room.questions, true, &given, problem))
            button.main { (locale.t("request-send")) }
        }
    }
}

pub(crate) async fn create(
    ctx: PageContext,
    ClientAddress(client): ClientAddress,
    Path(space): Path<String>,
    form: Form,
) -> PageResult {
    let service = ctx.service();
    let rooms = service
        .public_rooms(mesto_service::Consistency::LOCAL, &space, None)
        .await?
        .value
        .rooms;
    let room = rooms
        .iter()
        .find(|it| it.desk.id.to_string() == form.text("desk"))
        .ok_or(Failure::NotFound("desk"))?;
    let request = RoomRequest {
        desk: form.text("desk"),
        starts_at: form.text("starts_at"),
        ends_at: form.optional("ends_at"),
        name: form.text("name"),
        email: form.text("email"),
        answers: questions::given(&form, &room.questions),
    };
    let requested = async {
        let wanted = NewRequest {
            language: Some(ctx.locale.language.into()),
            ..request.parse()?
        };
        service
            .request_room(&ctx.context, client, form.channel(), &space, &wanted)
            .await
    };
    match requested.await {
        Ok(_) => Ok(redirect("/requests/sent", Vec::new())),
        Err(failure @ (Failure::Fields(_) | Failure::Questions(_) | Failure::Refused(_))) => {
            page(
                &ctx,
                &space,
                &|name| form.text(name),
                Some((&form, &failure.into())),
            )
            .await
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

pub(crate) async fn sent(ctx: PageContext) -> PageResult {
    let title = ctx.locale.t("request-sent");
    let main =
        html! { section.narrow { h1 { (title) } p.lead { (ctx.locale.t("request-sent-why")) } } };
    Ok(Page::new(title, NavItem::Elsewhere, main).show(&ctx))
}

/// The page of an email's link.
pub(crate) async fn state(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    let (locale, token) = (
        &ctx.locale,
        links::parameter(&query.unwrap_or_default(), "token").unwrap_or_default(),
    );
    // No form may name a page whose address has the token.
    ctx.set_return_page("/");
    let button = |action: &str, id: &str| {
        html! {
            form method="post" action=(action) data-send {
                (ctx.hidden_fields())
                input type="hidden" name="token" value=(token);
                button.main[id != "request-withdraw"] { (locale.t(id)) }
            }
        }
    };
    let when = |interval, zone: &TimeZoneName| html! { dt { (locale.t("when")) } dd { strong { (locale.interval(interval, zone, None)) } " (" (locale.city(zone)) ")" } };
    let (title, main) = match ctx.service().request_state(&token).await? {
        RequestState::Unconfirmed {
            room,
            interval,
            time_zone,
        } => (
            "request-confirm",
            html! {
                h1 { (room.label) }
                dl.facts { (when(interval, &time_zone)) }
                (button("/requests/confirm", "request-confirm"))
            },
        ),
        RequestState::Confirmed(shown) => {
            let (all, booking) = (&shown.details, &shown.details.booking);
            let now = mesto_booking::Instant::from_ms(ctx.service().now_ms());
            let may_check_in = booking.is_active()
                && !booking.is_pending()
                && booking.check_in.is_some_and(|it| it.contains(now));
            let is_upcoming = shown.status == BookingStatus::Active
                && booking.interval.starts().as_ms() > ctx.service().now_ms();
            (
                status_id(booking.approval.0, shown.status),
                html! {
                    h1 { (all.desk_label) }
                    dl.facts { (when(booking.interval, &all.time_zone)) (details::facts(&ctx, all)) }
                    @if booking.is_pending() { p { (locale.t("pending-why")) } }
                    @if let Some(notice) = &all.notice { p.alert.user-text { (notice) } }
                    @if booking.checked_in_at.is_some() { p.banner.done role="status" { (locale.t("attendance-arrived")) } }
                    @else if may_check_in { (button("/requests/check-in", "check-in")) }
                    @if is_upcoming { (button("/requests/withdraw", "request-withdraw")) }
                },
            )
        }
    };
    let main =
        html! { section.narrow.ticket { p.eyebrow role="status" { (locale.t(title)) } (main) } };
    Ok(Page::new(locale.t(title), NavItem::Elsewhere, main)
        .once(true)
        .show(&ctx))
}

/// The message for the status of a booking that has not started.
pub(crate) fn status_id(approval: Option<Approval>, status: BookingStatus) -> &'static str {
    match (approval, status) {
        (Some(Approval::Pending | Approval::PendingAgain), _) => "status-pending",
        (Some(Approval::Declined), _) => "status-declined",
        (Some(Approval::Expired), _) => "status-expired",
        (_, BookingStatus::Active) => "status-active",
        (_, BookingStatus::Past) => "status-past",
        (_, BookingStatus::Cancelled) => "status-cancelled",
    }
}

pub(crate) async fn confirm(ctx: PageContext, form: Form) -> PageResult {
    let token = form.text("token");
    back_to_state(
        &ctx,
        &form,
        write(|| ctx.service().confirm_request(&ctx.context, &token))
            .await
            .0,
    )
}

pub(crate) async fn withdraw(ctx: PageContext, form: Form) -> PageResult {
    let token = form.text("token");
    back_to_state(
        &ctx,
        &form,
        write(|| ctx.service().withdraw_request(&ctx.context, &token))
            .await
            .0,
    )
}

pub(crate) async fn check_in(ctx: PageContext, form: Form) -> PageResult {
    let token = form.text("token");
    back_to_state(
        &ctx,
        &form,
        write(|| ctx.service().check_in_request(&ctx.context, &token))
            .await
            .0,
    )
}

fn back_to_state<T>(ctx: &PageContext, form: &Form, result: Result<T, Failure>) -> PageResult {
    result.map_err(|failure| PageError::of_form(failure, ctx, form))?;
    Ok(redirect(
        &links::with_query("/requests/confirm", [("token", form.text("token"))]),
        Vec::new(),
    ))
}
