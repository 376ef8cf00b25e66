//! The first page: for strangers what this is, for members their day, and a desk two clicks away.

use axum::extract::RawQuery;
use maud::{Markup, html};
use mesto_booking::{Instant, Interval, spaces::layout::Desk};
use mesto_service::{
    Failure,
    bookings::{booking::Listing, my_bookings::Placed},
    spaces::day::{Cell, Day, Which},
};

use crate::{
    Shown, bookings, read,
    shared::{
        layout::{Page, Place, icon},
        links,
        session::{Guest, Member},
    },
    spaces::{Ask, Chosen, DeskState, View, draw},
};

/// So many desks are offered at once.
const OFFERED: usize = 3;
/// So many spaces are looked at.
const SPACES: usize = 4;

/// The page.
pub(super) async fn show(guest: Guest, RawQuery(query): RawQuery) -> Shown {
    let service = guest.service();
    let spaces = read(|consistency| service.spaces(consistency, None, SPACES)).await?;
    let mut days = Vec::new();
    for space in &spaces.seen.value.items {
        let local = mesto_service::Consistency::LOCAL;
        let slug = space.details.slug.as_str();
        let day = service.day(guest.caller(), local, slug, Which::Next, None);
        days.push(day.await?.value);
    }
    let reader = &guest.reader;
    let main = match guest.member() {
        Ok(member) => member_main(&guest, member, &days).await?,
        Err(_) => stranger_main(&guest, &days, query.as_deref() == Some("done=erased")),
    };
    let page = Page::new(reader.say("start-title"), Place::Elsewhere, main);
    Ok(page
        .seen(spaces.seen.index, spaces.stale)
        .wide()
        .show(&guest))
}

fn stranger_main(guest: &Guest, days: &[Day], erased: bool) -> Markup {
    let reader = &guest.reader;
    html! {
        @if erased { div.banner.done role="status" { strong { (reader.say("done-erased")) } } }
        div.hero {
            section {
                h1 { (reader.say("hero")) }
                p.lead { (reader.say("hero-why")) }
                div.actions {
                    a.button.main href="/register" { (reader.say("register")) }
                    a.button href="/sign-in" { (reader.say("sign-in")) }
                }
                p { a href="/find" { (reader.say("just-look")) } }
            }
            (right_now(guest, days))
        }
    }
}

/// The first hall as it is, for the next hours.
fn right_now(guest: &Guest, days: &[Day]) -> Markup {
    let reader = &guest.reader;
    let ask = Ask::default();
    let Some(day) = days.first() else {
        return html! {};
    };
    let view = View {
        guest,
        day,
        ask: &ask,
        chosen: Chosen::of(&ask, day),
        moving: None,
    };
    let Some(hall) = view.hall().filter(|_| view.chosen.is_some()) else {
        return html! {};
    };
    let drawing = crate::spaces::Drawing {
        live: false,
        ..view.drawing(hall)
    };
    html! {
        figure.hero-plan {
            a.plan.picture href={ "/spaces/" (day.space.details.slug) } { (draw(&drawing)) }
            figcaption { (day.space.details.name) " · " (reader.near_date(day.date, day.today))
                @if let Some(chosen) = view.chosen { ", " (when(guest, day, chosen)) }
                " · " (view.summary()) }
        }
    }
}

/// From when to when, by the clock of the space.
fn when(guest: &Guest, day: &Day, time: Chosen) -> String {
    let span = Interval::new(time.from, time.to);
    span.map_or_else(
        |_| String::new(),
        |span| guest.span(span, &day.space.details.time_zone),
    )
}

async fn member_main(guest: &Guest, member: &Member, days: &[Day]) -> Result<Markup, Failure> {
    let reader = &guest.reader;
    let caller = &member.caller;
    let service = guest.service();
    let active = bookings::upcoming(guest, caller).await?.seen.value;
    let newest = Listing {
        status: None,
        before: None,
        limit: 20,
    };
    let recent = read(|consistency| service.placed_bookings(caller, consistency, newest));
    let recent = recent.await?.seen.value.0;
    let booked: Vec<Interval> = active
        .iter()
        .map(|placed| placed.shown.details.booking.interval)
        .collect();
    let now = Instant::from_ms(service.now_ms());
    Ok(html! {
        h1 { (reader.say_with("hello", &[("name", member.name.clone().into())])) }
        div.start {
            section.next {
                h2 { (reader.say(if active.is_empty() { "nothing-next" } else { "next" })) }
                @if active.is_empty() { p { (reader.say("nothing-next-why")) } }
                ol.bookings { @for placed in active.iter().take(2) { (bookings::row(guest, placed, now)) } }
                @if active.len() > 2 { p { a href="/bookings" { (reader.say_with("all-upcoming", &[("count", active.len().into())])) } } }
            }
            div.offers-of { @for day in days { (offer(guest, day, &recent, &booked)) } }
            (right_now(guest, days))
        }
    })
}

/// A space with desks that are likely to be wanted: those that the user had before, then those that are free longest. Nobody can be
/// at two desks at a time, so it is for when the user has none.
fn offer(guest: &Guest, day: &Day, recent: &[Placed], booked: &[Interval]) -> Markup {
    let reader = &guest.reader;
    let ask = Ask::default();
    let view = View {
        guest,
        day,
        ask: &ask,
        chosen: Chosen::beside(day, booked),
        moving: None,
    };
    let name = day.space.details.name.as_str();
    let path = format!("/spaces/{}", day.space.details.slug);
    let Some(chosen) = view.chosen else {
        let why = if day.slots.is_empty() {
            "shut-why"
        } else {
            "offer-booked"
        };
        return html! { section.offer { h2 { (name) } p { (reader.say(why)) } a.button href=(path) { (reader.say("to-plan")) } } };
    };
    let rank = |desk: &Desk| {
        let before = recent.iter().filter(|placed| placed.desk.id == desk.id);
        std::cmp::Reverse(before.count())
    };
    let free_count = |cells: &[Cell]| cells.iter().filter(|cell| **cell == Cell::Free).count();
    let mut free: Vec<&(Desk, Vec<Cell>)> = day
        .desks
        .iter()
        .filter(|(_, cells)| chosen.state(day, cells) == DeskState::Free)
        .collect();
    let all = free.len();
    free.sort_by_key(|(desk, cells)| (rank(desk), std::cmp::Reverse(free_count(cells)), desk.id));
    html! {
        section.offer {
            div.offer-head {
                h2 { (name) }
                p { (reader.near_date(day.date, day.today)) ", " (when(guest, day, chosen)) " · "
                    (reader.say_with("free-count", &[("count", all.into())])) }
            }
            ul.offers {
                @for (desk, cells) in free.iter().take(OFFERED) {
                    @let usual = recent.iter().any(|placed| placed.desk.id == desk.id).then(|| reader.say("usual"));
                    @let zone = view.zone_name(desk.zone).map(str::to_owned);
                    @let said: Vec<String> = usual.into_iter().chain(zone).collect();
                    li { a.offer-desk href=[view.book_link(desk, cells)] {
                        strong { (desk.label) }
                        span { (said.join(" · ")) }
                        span.feature-icons { @for feature in &desk.features { (icon(feature.as_str())) } }
                        em { (reader.say("book")) }
                    } }
                }
            }
            p { a.button href=(links::with_query(&path, [])) { (icon("plan")) (reader.say("to-plan")) } }
        }
    }
}
