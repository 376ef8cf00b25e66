//! The page of a refused booking: why, the nearest alternatives, and the waitlist.

use maud::{Markup, html};
use mesto_api::{
    problem::{Code, Problem},
    wire::parse_instant,
};
use mesto_booking::{
    ids::{BookingId, DeskId},
    spaces::layout::{Desk, Space},
    text::Slug,
};
use mesto_service::{
    Failure,
    spaces::day::{Day, WhichDay},
};

use super::{sheet, terms, waitlist};
use crate::{
    PageError, PageResult,
    shared::{
        context::PageContext,
        dates,
        errors::explanation,
        form::Form,
        layout::{NavItem, Page, icon},
        links,
    },
    spaces::{TimeRange, another_desk, refusal_title},
};

/// The conflict page: why the desk was refused, the nearest alternatives, and a link to the waitlist. A user who wanted to wait
/// while a desk is free is offered that desk. `moving` is the booking that was to be moved.
pub(crate) async fn conflict_page(
    ctx: &PageContext,
    form: &Form,
    failure: Failure,
    wanted: &(String, String, String),
    moving: Option<BookingId>,
) -> PageResult {
    let (desk, from, to) = wanted;
    let Failure::Refused(refused) = &failure else {
        return Err(PageError::of_form(failure, ctx, form));
    };
    let alternatives = refused.alternatives.clone();
    let index = refused.index;
    let problem = Problem::from(failure);
    let locale = &ctx.locale;
    let free = problem.member("desk").and_then(serde_json::Value::as_str);
    let place = place_of(ctx, free.unwrap_or(desk)).await;
    let kind = place.as_ref().map(|(desk, _)| desk.kind());
    let kind = kind.unwrap_or_default();
    let title = refusal_title(locale, &problem, kind);
    let stay = own_booking(&problem);
    let time = parse_instant(from).ok().zip(parse_instant(to).ok());
    let time = time.map(|(from, to)| TimeRange { from, to });
    let others = place.as_ref().zip(time).map_or_else(
        || "/find".to_owned(),
        |((desk, space), time)| another_desk(space, time, Some(desk.hall), moving),
    );
    // Another desk does not help against a limit of the member's own.
    let is_over_limit = problem.code() == Code::QuotaExceeded;
    let fitting = match place.as_ref().zip(time).filter(|_| is_over_limit && moving.is_none()) {
        Some(((desk, space), time)) => {
            let which = WhichDay::On(dates::local_date(time.from, &space.details.time_zone));
            let local = mesto_service::Consistency::LOCAL;
            let day =
                ctx.service().day(ctx.caller(), local, space.details.slug.as_str(), which, None);
            day.await.ok().and_then(|day| what_fits(ctx, &day.value, desk, time))
        }
        None => None,
    };
    let offered = alternatives.iter().map(|(desk, _)| desk.as_str()).chain(free);
    let offered: Vec<DeskId> = offered.filter_map(|it| it.parse().ok()).collect();
    let main = html! {
        section.conflict {
            p.eyebrow { @if let Some((desk, _)) = &place { (desk.label) } }
            h1 { (title) }
            p.lead { (explanation(locale, &problem)) }
            @if let Some((_, space)) = place.as_ref().filter(|_| !offered.is_empty()) {
                (terms::before_booking(ctx, space.id, &offered, time.map(|it| it.from)))
            }
            @if let Some(free) = free {
                form method="post" action="/bookings" data-send {
                    (ctx.hidden_fields())
                    input type="hidden" name="desk" value=(free);
                    input type="hidden" name="starts_at" value=(from);
                    input type="hidden" name="ends_at" value=(to);
                    button.main {
                        (icon("check"))
                        span {
                            (locale.t("book"))
                            @if let Some((desk, _)) = &place { " " (desk.label) }
                        }
                    }
                }
            }
            @if !alternatives.is_empty() {
                h2 { (locale.t("alternatives")) }
                ul.alternatives {
                    @for (desk, label) in &alternatives {
                        li {
                            form method="post" action=(form.path()) data-send {
                                (ctx.hidden_fields())
                                input type="hidden" name="desk" value=(desk);
                                input type="hidden" name="starts_at" value=(from);
                                input type="hidden" name="ends_at" value=(to);
                                (sheet::typed_fields(form))
                                button {
                                    (icon("check"))
                                    span {
                                        (locale.t_with(
                                            if moving.is_some() {
                                                "move-instead"
                                            } else {
                                                "book-instead"
                                            },
                                            &[("desk", label.clone().into())],
                                        ))
                                    }
                                }
                            }
                        }
                    }
                }
            }
            div.actions {
                @if let Some(stay) = stay {
                    a.button.main href={ "/bookings/" (stay) } { (locale.t("see-that-booking")) }
                }
                @if problem.code() == Code::VersionMismatch {
                    a.button.main href="/bookings" { (locale.t("nav-bookings")) }
                }
                @if problem.code() == Code::AlreadyWaiting {
                    a.button.main href="/waitlist" { (locale.t("waitlist")) }
                }
                @if let (Some((_, space)), None) = (&place, moving) {
                    (waitlist_button(ctx, &space.details.slug, &problem, wanted))
                }
                @if let (Some((desk, space)), Code::UserAlreadyBooked, None) =
                    (&place, problem.code(), moving)
                {
                    (sheet::guest_link(ctx, space, Some(desk), time))
                }
                @if let Some(fitting) = fitting { (fitting) }
                @if sheet::has_typed_text(form) {
                    form method="post" action=(form.path()) data-send {
                        (ctx.hidden_fields()) (sheet::typed_fields(form))
                        @for (name, value) in [("desk", desk), ("starts_at", from), ("ends_at", to)]
                        {
                            input type="hidden" name=(name) value=(value);
                        }
                        button name="apply" value=(sheet::CHANGE_PLACE) {
                            (locale.t("sheet-change-place"))
                        }
                    }
                }
                @if is_over_limit {
                    a.button href="/bookings" { (locale.t("nav-bookings")) }
                }
                @else {
                    a.button href=(others) { (locale.t_of("another-desk", kind, &[])) }
                }
            }
        }
    };
    let page = Page::new(title, NavItem::Find, main);
    let page = page.status(problem.code().status()).at_index(index, false);
    Ok(page.show(ctx))
}

/// Returns a desk and its space, if they can be read.
async fn place_of(ctx: &PageContext, desk: &str) -> Option<(Desk, Space)> {
    let desk: DeskId = desk.parse().ok()?;
    let place = ctx.service().desk_with_space(ctx.viewer(), desk);
    place.await.ok().flatten()
}

/// The visitor's own booking that is in the way.
pub(super) fn own_booking(problem: &Problem) -> Option<&str> {
    problem.member("booking").and_then(serde_json::Value::as_str)
}

/// The way to the waitlist, where waiting may help.
pub(super) fn waitlist_button(
    ctx: &PageContext,
    slug: &Slug,
    problem: &Problem,
    (desk, from, to): &(String, String, String),
) -> Markup {
    // Do not offer the waitlist for the user's own booking.
    let has_it = own_booking(problem).is_some();
    let helps = !has_it
        && matches!(
            problem.code(),
            Code::SlotTaken | Code::BufferRequired | Code::DeskBlocked | Code::DeskAssigned
        );
    html! {
        @if helps {
            a.button href=(waitlist::wait_link(slug, desk, from, to)) {
                (icon("clock")) (ctx.locale.t("wait-title"))
            }
        }
    }
}

/// The link that books the start of a time, as far as the member's allowances reach.
pub(super) fn what_fits(
    ctx: &PageContext,
    day: &Day,
    desk: &Desk,
    time: TimeRange,
) -> Option<Markup> {
    let slug = &day.space.details.slug;
    let zone = &day.space.details.time_zone;
    let limit = Some(time.from.plus_ms(*day.allowance_ms.get(&desk.kind())?))
        .filter(|limit| *limit < time.to)?;
    let ends = day.slots_of(desk).map(|slot| slot.interval.ends());
    let part =
        mesto_booking::Interval::new(time.from, ends.filter(|at| *at <= limit).max()?).ok()?;
    let pairs = [
        ("desk", desk.id.to_string()),
        ("starts_at", links::instant(part.starts())),
        ("ends_at", links::instant(part.ends())),
    ];
    let text = ctx.locale.t_with("book-what-fits", &[("when", ctx.locale.span(part, zone).into())]);
    Some(html! {
        a.button.main href=(links::with_query(&format!("/spaces/{slug}/book"), pairs)) {
            (text)
        }
    })
}
