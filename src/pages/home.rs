//! The home page: an introduction for anonymous visitors; upcoming bookings and suggested desks for members.

mod first_run;
mod shortcuts;

use crate::meetings::{attendees, rooms, visitors};
use axum::extract::RawQuery;
use maud::{Markup, html};
use mesto_api::problem::Problem;
use mesto_booking::{
    Instant, Interval,
    accounts::account::Role,
    query::MAX_PAGE_ITEMS,
    spaces::layout::{Desk, DeskKind},
    statistics::Month,
};
use mesto_service::{
    Failure,
    bookings::{history::Listing, my_bookings::BookingWithPlace},
    collation::sorted_by_name,
    spaces::{
        calendar::{CalendarPeriod, CalendarSubject},
        day::{Cell, Day, WhichDay},
    },
};

use crate::{
    PageResult,
    bookings::{self, running::check_in_due},
    memberships::{kind_name, month_name},
    shared::{
        calls::read,
        context::{PageContext, SignedInUser},
        empty, errors,
        layout::{NavItem, Page, icon, redirect},
        links,
    },
    spaces::{DayParams, DayView, DeskState, TimeRange, draw},
};

/// The number of upcoming bookings shown, in addition to any that are running or due for check-in.
const NEXT: usize = 2;
/// The number of desks offered at once.
const OFFERED: usize = 3;
/// The most desks that are held against the rules to find them.
const TRIED: usize = 30;
/// The maximum number of spaces that are shown.
const SPACES: usize = 4;

pub(super) async fn show(ctx: PageContext, RawQuery(query): RawQuery) -> PageResult {
    if let Some(Role::FrontDesk(_)) = ctx.caller().map(|caller| caller.role) {
        return Ok(redirect("/admin/today", Vec::new()));
    }
    let service = ctx.service();
    let spaces =
        read(|consistency| service.spaces(ctx.viewer(), consistency, None, MAX_PAGE_ITEMS)).await?;
    let erased = query.as_deref() == Some("done=erased");
    if spaces.indexed.value.items.is_empty() {
        if ctx.admin().is_ok() {
            return Ok(redirect("/admin/setup", Vec::new()));
        }
        // A node that is behind may not have the administrator yet.
        if ctx.caller().is_none() && !erased && !spaces.stale && service.lacks_administrator()? {
            return Ok(first_run::show(&ctx));
        }
    }
    let mut days = Vec::new();
    let mut outside_plan = Vec::new();
    for space in &spaces.indexed.value.items {
        let local = mesto_service::Consistency::LOCAL;
        let slug = space.details.slug.as_str();
        let day = service.day(ctx.caller(), local, slug, WhichDay::Next, None);
        let day = day.await?.value;
        if day.halls.is_empty() || day.halls_outside_plan.len() < day.halls.len() {
            days.push(day);
        } else if outside_plan.is_empty() {
            outside_plan.push(day);
        }
        if days.len() == SPACES {
            break;
        }
    }
    if days.is_empty() {
        days = outside_plan;
    }
    let days = sorted_by_name(days, |day| day.space.details.name.as_str());
    let locale = &ctx.locale;
    let main = match ctx.member() {
        Ok(member) => {
            member_main(
                &ctx,
                member,
                &days,
                links::parameter(query.as_deref().unwrap_or_default(), "kind"),
            )
            .await?
        }
        Err(_) => anonymous_main(&ctx, &days, erased),
    };
    let page = Page::new(locale.t("start-title"), NavItem::Home, main);
    Ok(page.at_index(spaces.indexed.index, spaces.stale).wide().show(&ctx))
}

fn anonymous_main(ctx: &PageContext, days: &[Day], erased: bool) -> Markup {
    let locale = &ctx.locale;
    let is_by_invitation = ctx.service().is_by_invitation();
    html! {
        @if erased { div.banner.done role="status" { strong { (locale.t("done-erased")) } } }
        div.hero {
            section {
                h1 { (locale.t("hero")) }
                p.lead { (locale.t("hero-why")) }
                div.actions {
                    @if !is_by_invitation {
                        a.button.main href="/register" { (locale.t("register")) }
                    }
                    a.button.main[is_by_invitation] href="/sign-in" { (locale.t("sign-in")) }
                }
                @for space in ctx.service().spaces_with_public_rooms() {
                    p {
                        a href={ "/spaces/" (space.details.slug) "/request" } {
                            (locale.t_with(
                                "request-title",
                                &[("space", space.details.name.to_string().into())],
                            ))
                        }
                    }
                }
                p { a href="/find" { (locale.t("just-look")) } }
            }
            (right_now(ctx, days))
        }
    }
}

/// The first hall as it is, for the next hours.
fn right_now(ctx: &PageContext, days: &[Day]) -> Markup {
    let params = DayParams::default();
    let Some(day) = days.first() else {
        return html! {};
    };
    let view =
        DayView { ctx, day, params: &params, chosen: TimeRange::of(&params, day), moving: None };
    let Some(hall) = view.hall().filter(|_| view.chosen.is_some()) else {
        return html! {};
    };
    let drawing = crate::spaces::Drawing { live: false, ..view.drawing(hall) };
    html! {
        figure.hero-plan {
            a.plan.picture href={ "/spaces/" (day.space.details.slug) } { (draw(&drawing)) }
            figcaption { (day.space.details.name)
                @if let Some(chosen) = view.chosen { " · " (when(ctx, day, chosen)) }
                " · " (view.summary()) }
        }
    }
}

/// From when to when, by the clock of the space.
fn when(ctx: &PageContext, day: &Day, time: TimeRange) -> String {
    let span = Interval::new(time.from, time.to);
    span.map_or_else(|_| String::new(), |span| ctx.interval(span, &day.space.details.time_zone))
}

async fn member_main(
    ctx: &PageContext,
    member: &SignedInUser,
    days: &[Day],
    kind: Option<String>,
) -> Result<Markup, Failure> {
    let locale = &ctx.locale;
    let caller = &member.caller;
    let service = ctx.service();
    let active = bookings::upcoming(ctx, caller).await?.indexed.value;
    let newest = Listing::newest(None, 20);
    let recent = read(|consistency| service.bookings_with_places(caller, consistency, newest));
    let recent = recent.await?.indexed.value.0;
    let booked: Vec<Interval> = active
        .iter()
        .filter(|placed| !placed.shown.details.booking.is_guest())
        .filter(|placed| placed.desk.kind() == DeskKind::Desk)
        .map(|placed| placed.shown.details.booking.interval)
        .collect();
    let now = Instant::from_ms(service.now_ms());
    let needs_attention = |placed: &BookingWithPlace| {
        placed.running.is_some() || check_in_due(&placed.shown.details.booking, now).is_some()
    };
    let shown = active.iter().enumerate();
    let shown = shown.filter(|(number, placed)| *number < NEXT || needs_attention(placed));
    let membership = crate::memberships::summary(ctx, None).await?;
    let own_desk = crate::memberships::own_desk(ctx).await?;
    let invitations = attendees::invitations(ctx).await?;
    let groups = bookings::group_page::for_others(ctx, caller).await?;
    let has = |kind: &DeskKind| {
        days.iter().flat_map(|day| &day.desks).any(|(desk, _)| desk.kind() == *kind)
    };
    let kinds = Vec::from_iter([DeskKind::Desk, DeskKind::Room].into_iter().filter(has));
    let kind = kinds
        .iter()
        .find(|it| Some(it.name()) == kind.as_deref())
        .or(kinds.first())
        .copied()
        .unwrap_or_default();
    let mut week = html! {};
    if let Some(day) = days.first().filter(|day| !day.halls.is_empty()) {
        let slug = day.space.details.slug.as_str();
        let local = mesto_service::Consistency::LOCAL;
        let coming = service
            .calendar(
                Some(caller),
                local,
                slug,
                (CalendarPeriod::Coming, None),
                &CalendarSubject::Viewer,
            )
            .await?
            .value;
        let free = |date| {
            DayParams {
                date: Some(date),
                kind: Some(kind).filter(|it| *it == DeskKind::Room),
                ..DayParams::default()
            }
            .link(&format!("/spaces/{slug}"))
        };
        week = crate::calendar::coming_days(ctx, &coming, free);
    }
    Ok(html! {
        h1.hello { (locale.t_with("hello", &[("name", member.name.clone().into())])) }
        div.home-top { (week) (membership) }
        @if caller.is_stranger { (crate::accounts::email_links::verification_notice(ctx)) }
        @if days.is_empty() {
            @if !caller.is_stranger { (empty::no_spaces(ctx)) }
        }
        @else if let Some(day) = days.first().filter(|_| days.iter().all(|day| day.halls.is_empty())) {
            (empty::no_desks(ctx, day.space.details.slug.as_str()))
        } @else {
            div.start {
                section.next {
                    @if let Some(own) = own_desk.filter(|_| active.is_empty()) {
                        h2 { (own) }
                    } @else {
                        h2 { (locale.t(if active.is_empty() { "nothing-next" } else { "next" })) }
                        @if active.is_empty() { p { (locale.t("nothing-next-why")) } }
                    }
                    ol.bookings { @for (_, placed) in shown { (bookings::row(ctx, placed, now)) } }
                    @if active.len() > NEXT {
                        p {
                            a href="/bookings" {
                                (locale.t_with("all-upcoming", &[("count", active.len().into())]))
                            }
                        }
                    }
                    (groups)
                    (invitations)
                }
                div.offers-of #offers {
                    (crate::spaces::kind_switch(locale, &kinds, kind, |kind| {
                        format!("/?kind={}#offers", kind.name())
                    }))
                    @for day in days {
                        @if kind == DeskKind::Room {
                            (rooms::offer(ctx, day))
                        } @else {
                            (offer(ctx, day, &recent, &booked))
                        }
                    }
                }
                (right_now(ctx, days))
            }
        }
    })
}

/// Renders a space with desks that the user is likely to want: previously used desks first, then those that are free longest. A
/// user cannot be at two desks at once, so the offer is for a time when the user has none.
fn offer(ctx: &PageContext, day: &Day, recent: &[BookingWithPlace], booked: &[Interval]) -> Markup {
    let locale = &ctx.locale;
    let params = DayParams::default();
    let view =
        DayView { ctx, day, params: &params, chosen: TimeRange::beside(day, booked), moving: None };
    let name = day.space.details.name.as_str();
    let path = format!("/spaces/{}", day.space.details.slug);
    let viewer = ctx.caller().map(|caller| caller.user);
    let here = recent.iter().filter(|placed| {
        let booking = &placed.shown.details.booking;
        booking.space == day.space.id
            && booking.is_active()
            && !booking.is_guest()
            && placed.desk.active
            && !placed.desk.is_archived()
            && placed.desk.owner().is_none_or(|owner| Some(owner) == viewer)
            && placed.desk.kind() == DeskKind::Desk
    });
    // The last one that has started, or else the newest.
    let last =
        here.clone().filter(|placed| placed.shown.details.booking.interval.starts() <= day.now);
    let last = last.max_by_key(|placed| placed.shown.details.booking.interval);
    let shortcuts = shortcuts::show(ctx, day, last.or(here.clone().next()), booked);
    let meetings = html! { p { (visitors::link(ctx, &day.space)) } };
    let Some(chosen) = view.chosen else {
        let why = if day.slots.is_empty() { "shut-why" } else { "offer-booked" };
        return html! {
            section.offer {
                h2 { (name) }
                p { (locale.t(why)) }
                (shortcuts)
                a.button href=(path) { (locale.t("to-plan")) }
                (meetings)
            }
        };
    };
    let left_ms = day.allowance_ms.get(&DeskKind::Desk);
    if left_ms.is_some_and(|it| *it < chosen.to.ms_since(chosen.from)) {
        let args = [
            ("kinds", kind_name(locale, DeskKind::Desk).into()),
            ("month", month_name(locale, Month::of(day.date)).into()),
        ];
        return html! {
            section.offer {
                h2 { (name) }
                p { (locale.t_with("allowance-nothing-left", &args)) }
                a.button href=(path) { (locale.t("to-plan")) }
                (meetings)
            }
        };
    }
    let rank = |desk: &Desk| {
        let before = here.clone().filter(|placed| placed.desk.id == desk.id);
        std::cmp::Reverse((desk.owner() == viewer, before.count()))
    };
    let free_count = |cells: &[Cell]| cells.iter().filter(|cell| **cell == Cell::Free).count();
    let mut free: Vec<&(Desk, Vec<Cell>)> = day
        .desks
        .iter()
        .filter(|(desk, _)| desk.kind() == DeskKind::Desk)
        .filter(|(_, cells)| chosen.state(day, cells) == DeskState::Free)
        .filter(|(desk, _)| day.grids.allows_length(desk, chosen.to.ms_since(chosen.from)))
        .collect();
    let all = free.len();
    free.sort_by_key(|(desk, cells)| (rank(desk), std::cmp::Reverse(free_count(cells)), desk.hall));
    let mut refusal = None;
    let can_book = |(desk, _): &&&(Desk, Vec<Cell>)| {
        let time = view.chosen_for(desk).and_then(|it| Interval::new(it.from, it.to).ok());
        let refused = ctx
            .caller()
            .zip(time)
            .and_then(|(caller, time)| ctx.service().refusal_of(caller, desk.id, time));
        let can_book = refused.is_none();
        refusal = refusal.take().or(refused);
        can_book
    };
    let offered = Vec::from_iter(free.iter().take(TRIED).filter(can_book).take(OFFERED));
    let refusal =
        refusal.filter(|_| offered.is_empty()).map(|it| Problem::from(Failure::refused(it, 0)));
    html! {
        section.offer {
            div.offer-head {
                h2 { (name) }
                p {
                    (when(ctx, day, chosen)) " · "
                    (locale.t_with("free-count", &[("count", all.into())]))
                }
            }
            @if let Some(problem) = &refusal {
                p { (errors::title(locale, problem)) ". " (errors::explanation(locale, problem)) }
            }
            ul.offers {
                @for (desk, cells) in &offered {
                    @let usual = here
                        .clone()
                        .any(|placed| placed.desk.id == desk.id)
                        .then(|| locale.t("usual"));
                    @let zone = view.zone_name(desk.zone).map(str::to_owned);
                    @let description: Vec<String> = usual.into_iter().chain(zone).collect();
                    li {
                        a.offer-desk href=[view.book_link(desk, cells)] {
                            strong { (desk.label) }
                            span { (description.join(" · ")) }
                            span.feature-icons {
                                @for feature in &desk.features { (icon(feature.as_str())) }
                            }
                            em { (locale.t("book")) }
                        }
                    }
                }
            }
            @if !offered.is_empty() {
                (crate::spaces::any_desk::button(
                    ctx,
                    &day.space,
                    Some(&DayParams::at(chosen, &day.space.details.time_zone).link("")),
                ))
            }
            (shortcuts)
            p {
                a.button href=(links::with_query(&path, [])) {
                    (icon("plan")) (locale.t("to-plan"))
                }
            }
            (meetings)
        }
    }
}
