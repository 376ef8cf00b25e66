//! The home page: an introduction for anonymous visitors; upcoming bookings and suggested desks for
//! members.

mod first_run;
mod offer;
mod shortcuts;

use axum::extract::RawQuery;
use maud::{Markup, html};
use mesto_booking::{
    Instant, Interval,
    accounts::account::Role,
    query::MAX_PAGE_ITEMS,
    spaces::layout::{DeskKind, Space},
};
use mesto_service::{
    Caller, Consistency, Failure,
    bookings::{history::Listing, my_bookings::BookingWithPlace},
    collation::sorted_by_name,
    spaces::{
        calendar::{CalendarPeriod, CalendarSubject},
        day::{Day, WhichDay},
    },
};

use crate::{
    PageResult,
    bookings::{self, running::check_in_due},
    meetings::{attendees, rooms},
    shared::{
        calls::read,
        context::{PageContext, SignedInUser},
        empty,
        layout::{NavItem, Page, redirect},
        links,
    },
    spaces::{DayParams, DayView, TimeRange, draw},
};

/// The number of upcoming bookings shown, in addition to any that are running or due for check-in.
const NEXT: usize = 2;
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

    let days = next_days(&ctx, &spaces.indexed.value.items).await?;
    let locale = &ctx.locale;
    let main = match ctx.member() {
        Ok(member) => {
            let kind = links::parameter(query.as_deref().unwrap_or_default(), "kind");
            member_main(&ctx, member, &days, kind.as_deref()).await?
        }
        Err(_) => anonymous_main(&ctx, &days, erased),
    };
    let page = Page::new(locale.t("start-title"), NavItem::Home, main);
    Ok(page.at_index(spaces.indexed.index, spaces.stale).wide().show(&ctx))
}

/// The next day of each space to show, by name. A space in which every hall has desks outside
/// the member's plan is shown only if there is no other.
async fn next_days(ctx: &PageContext, spaces: &[Space]) -> Result<Vec<Day>, Failure> {
    let mut days = Vec::new();
    let mut first_outside_plan = None;
    for space in spaces {
        let slug = space.details.slug.as_str();
        let day = ctx
            .service()
            .day(ctx.caller(), Consistency::LOCAL, slug, WhichDay::Next, None)
            .await?
            .value;
        if day.halls.is_empty() || day.halls_outside_plan.len() < day.halls.len() {
            days.push(day);
        } else if first_outside_plan.is_none() {
            first_outside_plan = Some(day);
        }
        if days.len() == SPACES {
            break;
        }
    }

    if days.is_empty() {
        days.extend(first_outside_plan);
    }
    Ok(sorted_by_name(days, |day| day.space.details.name.as_str()))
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
    let (Some(hall), Some(chosen)) = (view.hall(), view.chosen) else {
        return html! {};
    };

    let drawing = crate::spaces::Drawing { live: false, ..view.drawing(hall) };
    html! {
        figure.hero-plan {
            a.plan.picture href={ "/spaces/" (day.space.details.slug) } { (draw(&drawing)) }
            figcaption {
                (day.space.details.name) " · " (time_label(ctx, day, chosen)) " · " (view.summary())
            }
        }
    }
}

/// From when to when, by the clock of the space.
fn time_label(ctx: &PageContext, day: &Day, time: TimeRange) -> String {
    let span = Interval::new(time.from, time.to);
    span.map_or_else(|_| String::new(), |span| ctx.interval(span, &day.space.details.time_zone))
}

async fn member_main(
    ctx: &PageContext,
    member: &SignedInUser,
    days: &[Day],
    wanted_kind: Option<&str>,
) -> Result<Markup, Failure> {
    let locale = &ctx.locale;
    let caller = &member.caller;
    let service = ctx.service();
    let active = bookings::upcoming(ctx, caller).await?.indexed.value;
    let newest = Listing::newest(None, 20);
    let (recent, _) = read(|consistency| service.bookings_with_places(caller, consistency, newest))
        .await?
        .indexed
        .value;
    let now = Instant::from_ms(service.now_ms());

    let membership = crate::memberships::summary(ctx, None).await?;
    let own_desk = crate::memberships::own_desk(ctx).await?;
    let invitations = attendees::invitations(ctx).await?;
    let groups = bookings::group_page::for_others(ctx, caller).await?;

    let kinds = offered_kinds(days);
    let wanted_kind = kinds.iter().find(|kind| Some(kind.name()) == wanted_kind);
    let kind = wanted_kind.or(kinds.first()).copied().unwrap_or_default();
    let week = match days.first() {
        Some(day) if !day.halls.is_empty() => coming_days(ctx, caller, day, kind).await?,
        _ => html! {},
    };
    let booked = times_at_desks(&active);

    Ok(html! {
        h1.hello { (locale.t_with("hello", &[("name", member.name.clone().into())])) }
        div.home-top { (week) (membership) }
        @if caller.is_stranger { (crate::accounts::email_links::verification_notice(ctx)) }

        @if days.is_empty() {
            @if !caller.is_stranger { (empty::no_spaces(ctx)) }
        } @else if let Some(day) = days.first() && days.iter().all(|day| day.halls.is_empty()) {
            (empty::no_desks(ctx, day.space.details.slug.as_str()))
        } @else {
            div.start {
                section.next {
                    @if active.is_empty() && let Some(own) = own_desk {
                        h2 { (own) }
                    } @else {
                        h2 { (locale.t(if active.is_empty() { "nothing-next" } else { "next" })) }
                        @if active.is_empty() { p { (locale.t("nothing-next-why")) } }
                    }
                    (next_bookings(ctx, &active, now))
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
                            (offer::show(ctx, day, &recent, &booked))
                        }
                    }
                }

                (right_now(ctx, days))
            }
        }
    })
}

/// Which of desks and rooms these spaces have.
fn offered_kinds(days: &[Day]) -> Vec<DeskKind> {
    let exists = |kind: &DeskKind| {
        days.iter().flat_map(|day| &day.desks).any(|(desk, _)| desk.kind() == *kind)
    };
    [DeskKind::Desk, DeskKind::Room].into_iter().filter(exists).collect()
}

/// The times at which the member has a desk for their own use.
fn times_at_desks(active: &[BookingWithPlace]) -> Vec<Interval> {
    active
        .iter()
        .filter(|placed| !placed.shown.details.booking.is_guest())
        .filter(|placed| placed.desk.kind() == DeskKind::Desk)
        .map(|placed| placed.shown.details.booking.interval)
        .collect()
}

/// Renders the member's coming days in the space of `day`, with links to its plan.
async fn coming_days(
    ctx: &PageContext,
    caller: &Caller,
    day: &Day,
    kind: DeskKind,
) -> Result<Markup, Failure> {
    let slug = day.space.details.slug.as_str();
    let period = (CalendarPeriod::Coming, None);
    let coming = ctx
        .service()
        .calendar(Some(caller), Consistency::LOCAL, slug, period, &CalendarSubject::Viewer)
        .await?
        .value;

    let kind = if kind == DeskKind::Room { Some(kind) } else { None };
    let plan_link = |date| {
        let params = DayParams { date: Some(date), kind, ..DayParams::default() };
        params.link(&format!("/spaces/{slug}"))
    };
    Ok(crate::calendar::coming_days(ctx, &coming, plan_link))
}

/// Lists the first of the active bookings, and every one that is running or due for check-in.
fn next_bookings(ctx: &PageContext, active: &[BookingWithPlace], now: Instant) -> Markup {
    let locale = &ctx.locale;
    let needs_attention = |placed: &BookingWithPlace| {
        placed.running.is_some() || check_in_due(&placed.shown.details.booking, now).is_some()
    };

    html! {
        ol.bookings {
            @for (number, placed) in active.iter().enumerate() {
                @if number < NEXT || needs_attention(placed) { (bookings::row(ctx, placed, now)) }
            }
        }
        @if active.len() > NEXT {
            p {
                a href="/bookings" {
                    (locale.t_with("all-upcoming", &[("count", active.len().into())]))
                }
            }
        }
    }
}
