//! Check-in: from the page of a booking, or by the code on the desk.

use axum::extract::{Path, RawQuery};
use maud::{Markup, html};
use mesto_api::bookings::wire::check_in::DeskCheckInRequest;
use mesto_booking::{Instant, Interval, ids::DeskId, instant::HOUR_MS, text::TimeZoneName};
use mesto_service::Failure;

use super::{
    running::{check_in_due, move_form},
    upcoming,
};
use crate::{
    PageError, PageResult,
    shared::{
        calls::write,
        context::PageContext,
        form::Form,
        layout::{NavItem, Page, icon, redirect},
        links,
    },
    spaces::booking_id,
};

/// For how long a free desk is offered at first.
const OFFERED_MS: u64 = 4 * HOUR_MS;

/// Checks in to a booking.
pub(crate) async fn to_booking(ctx: PageContext, Path(id): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let id = booking_id(&id)?;
    let keyed = form.write();
    let call = || ctx.service().check_in(&caller, &keyed, id);
    match write(call).await.0 {
        Ok(_) => Ok(redirect(&format!("/bookings/{id}?done=here"), Vec::new())),
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

/// Shows the page that a desk's code links to. Opening it changes nothing; one button checks in, and books the desk if it is
/// free.
pub(crate) async fn at_desk(
    ctx: PageContext,
    Path(desk): Path<String>,
    RawQuery(query): RawQuery,
) -> PageResult {
    let caller = ctx.member()?.caller;
    let service = ctx.service();
    let place = service.desk_with_space(ctx.viewer(), desk_id(&desk)?).await?;
    let (desk, space) = place.ok_or(Failure::NotFound("desk"))?;
    let now = Instant::from_ms(service.now_ms());
    let own = upcoming(&ctx, &caller).await?.indexed.value;
    let mut bookings = own.iter().map(|placed| &placed.shown.details.booking);
    let is_expected = bookings
        .any(|it| it.desk == desk.id && (it.is_running(now) || check_in_due(it, now).is_some()));
    let is_attendee = crate::meetings::attendees::is_expected_at(&ctx, desk.id).await?;
    let mut ends = Vec::new();
    let mut elsewhere = None;
    if !is_expected && !is_attendee {
        ends = service.walk_in_ends(&caller, desk.id).await?;
        elsewhere = own.iter().find(|it| {
            it.running.is_some()
                && !it.shown.details.booking.is_guest()
                && it.space.id == space.id
                && it.desk.kind() == desk.kind()
        });
    }
    let is_refused = match elsewhere {
        Some(placed) => {
            let booking = &placed.shown.details.booking;
            let rest = placed
                .running
                .and_then(|it| Interval::new(it.rest_from, booking.interval.ends()).ok());
            rest.is_some_and(|it| {
                service.refusal_of_move(&caller, Some(booking.id), desk.id, it).is_some()
            })
        }
        None => !is_attendee && ends.is_empty() && own.iter().all(|it| it.desk.id != desk.id),
    };
    let query = query.unwrap_or_default();
    let mut pairs = form_urlencoded::parse(query.as_bytes());
    let code = pairs.find(|(name, _)| name == "code");
    let code = code.map(|(_, code)| code.into_owned()).unwrap_or_default();
    let locale = &ctx.locale;
    let main = html! {
        section.narrow {
            p.eyebrow { (locale.t("check-in")) }
            h1 { (desk.label) }
            @if is_refused {
                p { (locale.t("scan-refused")) }
                p {
                    a.button.main href={ "/spaces/" (space.details.slug) } {
                        (locale.t("nav-find"))
                    }
                }
            } @else if let Some(placed) = elsewhere {
                @let booking = &placed.shown.details.booking;
                p {
                    (locale.t_with(
                        "scan-elsewhere",
                        &[("desk", placed.desk.label.to_string().into())],
                    ))
                }
                (move_form(&ctx, booking, (desk.id, booking.interval.ends()), &html! {
                    input type="hidden" name="arrived" value="yes";
                    button.main { (icon("check")) (locale.t("move-here")) }
                }))
            } @else {
                form.stack method="post" action={ "/desks/" (desk.id) "/check-in" } data-send {
                    (ctx.hidden_fields())
                    input type="hidden" name="code" value=(code);
                    @if !ends.is_empty() { (until(&ctx, &ends, now, &space.details.time_zone)) }
                    button.main {
                        (icon("check"))
                        (locale.t(if ends.is_empty() { "check-in-here" } else { "scan-book" }))
                    }
                }
            }
        }
    };
    Ok(Page::new(locale.t("check-in"), NavItem::Bookings, main).show(&ctx))
}

/// The choice of the end for a desk that is free now.
fn until(ctx: &PageContext, ends: &[Instant], now: Instant, zone: &TimeZoneName) -> Markup {
    let locale = &ctx.locale;
    let offered = ends.iter().rfind(|at| at.ms_since(now) <= OFFERED_MS);
    html! {
        p { (locale.t("scan-free")) }
        label.field {
            span { (locale.t("scan-until")) }
            select name="ends_at" {
                @for at in ends {
                    option value=(links::instant(*at)) selected[Some(at) == offered] {
                        (locale.time(*at, zone))
                    }
                }
            }
        }
    }
}

/// Checks in by the code of a desk.
pub(crate) async fn by_code(ctx: PageContext, Path(desk): Path<String>, form: Form) -> PageResult {
    let caller = ctx.member()?.caller;
    let desk = desk_id(&desk)?;
    let request = DeskCheckInRequest {
        code: form.text("code"),
        ends_at: form.optional("ends_at"),
        answers: form.answers(),
    };
    let scan = request.parse()?;
    let keyed = form.write();
    let service = ctx.service();
    let call = || service.check_in_at_desk(&caller, &keyed, form.channel(), desk, &scan);
    match write(call).await.0 {
        Ok(indexed) if indexed.value.details.booking.user != caller.user => {
            Ok(crate::shared::notice::Notice::new(ctx.locale.t("attendance-arrived")).at(
                &ctx,
                "/bookings",
                "",
            ))
        }
        Ok(indexed) => {
            let booking = indexed.value.details.booking.id;
            Ok(redirect(&format!("/bookings/{booking}?done=here"), Vec::new()))
        }
        Err(failure) => Err(PageError::of_form(failure, &ctx, &form)),
    }
}

fn desk_id(text: &str) -> Result<DeskId, Failure> {
    text.parse().map_err(|_| Failure::NotFound("desk"))
}
