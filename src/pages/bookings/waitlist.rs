//! Waiting for a desk that is not free: joining the list, one's place in it, taking what is held, leaving.

use std::collections::BTreeSet;

use axum::{
    body::Body,
    extract::{Path, RawQuery},
    http::Response,
};
use maud::{Markup, html};
use mesto_api::bookings::wire::waitlist::WaitRequest;
use mesto_booking::{
    Instant, Interval,
    ids::{DeskId, WaitId},
    spaces::layout::{Desk, Hall},
    text::Slug,
};
use mesto_service::{
    Failure,
    bookings::my_bookings::{Placed, PlacedWait},
};

use super::{is_anothers, not_had, tabs};
use crate::{
    Shown, Stop, read,
    shared::{
        dates,
        form::Form,
        layout::{Page, Place, go, icon},
        links,
        session::Guest,
    },
    spaces::{When, another_desk, feature_name, features, when},
    write,
};

/// The address of the page that joins the list, for one desk and a time.
pub(crate) fn wait_link(slug: &Slug, desk: &str, from: &str, to: &str) -> String {
    let pairs = [("desk", desk), ("starts_at", from), ("ends_at", to)];
    let pairs = pairs.map(|(name, value)| (name, value.to_owned()));
    links::with_query(&format!("/spaces/{slug}/wait"), pairs)
}

/// The page that asks what to wait for.
pub(crate) async fn join_form(
    guest: Guest,
    Path(space): Path<String>,
    RawQuery(query): RawQuery,
) -> Shown {
    guest.member()?;
    let query = query.unwrap_or_default();
    let when = when(&guest, &space, &query).await?;
    let mut pairs = form_urlencoded::parse(query.as_bytes());
    let desk = pairs.find(|(name, _)| name == "desk");
    let desk: Option<DeskId> = desk.and_then(|(_, id)| id.parse().ok());
    let mut desks = when.day.desks.iter().map(|(desk, _)| desk);
    let desk = desks.find(|own| Some(own.id) == desk);
    let main = join_main(&guest, &when, desk);
    let page = Page::new(guest.reader.say("wait-title"), Place::Find, main);
    Ok(page.seen(when.index, when.stale).show(&guest))
}

fn join_main(guest: &Guest, when: &When, desk: Option<&Desk>) -> Markup {
    let (reader, day) = (&guest.reader, &when.day);
    let details = &day.space.details;
    let hall = desk.map(|desk| desk.hall);
    let hall = hall.or_else(|| when.ask.hall.as_ref()?.parse().ok());
    html! {
        section.narrow {
            h1 { (reader.say("wait-title")) }
            p { (reader.say("wait-why")) }
            dl.facts {
                dt { (reader.say("when")) }
                dd { strong { (reader.near_date(day.date, day.today)) ", " (when.time.span(reader, day)) } }
                dt { (reader.say("where")) }
                dd { (details.name) }
            }
            form.stack method="post" action="/waitlist" data-send {
                (guest.hidden())
                input type="hidden" name="space" value=(details.slug);
                input type="hidden" name="starts_at" value=(links::instant(when.time.from));
                input type="hidden" name="ends_at" value=(links::instant(when.time.to));
                label.field { span { (reader.say("wait-which")) }
                    select name="where" {
                        @if let Some(desk) = desk {
                            option value={ "desk:" (desk.id) } selected { (reader.say_with("wait-desk", &[("desk", desk.label.to_string().into())])) }
                        }
                        @for hall in &day.halls { (places(guest, when, hall)) }
                    }
                }
                (with_features(guest, when, desk))
                fieldset { legend { (reader.say("wait-how")) }
                    label.check { input type="radio" name="how" value="book" checked; span { (reader.say("wait-book")) } }
                    label.check { input type="radio" name="how" value="hold"; span { (reader.say("wait-hold")) } }
                }
                button.main { (icon("clock")) (reader.say("wait-join")) }
            }
            p { a href=(another_desk(&day.space, when.time, hall, None)) { (reader.say("another-desk")) } }
        }
    }
}

/// A hall and its zones, as what may be waited for.
fn places(guest: &Guest, when: &When, hall: &Hall) -> Markup {
    let reader = &guest.reader;
    let is_asked = |asked: &Option<String>, id: String| asked.as_deref() == Some(id.as_str());
    let any = |place: &str| reader.say_with("wait-any", &[("place", place.to_owned().into())]);
    html! {
        option value={ "hall:" (hall.id) } selected[is_asked(&when.ask.hall, hall.id.to_string())] { (any(hall.name.as_str())) }
        @for zone in &hall.zones {
            option value={ "zone:" (zone.id) } selected[is_asked(&when.ask.zone, zone.id.to_string())] {
                (any(&format!("{}, {}", zone.name, hall.name)))
            }
        }
    }
}

/// What a desk must have; of one desk that is settled.
fn with_features(guest: &Guest, when: &When, desk: Option<&Desk>) -> Markup {
    let desks = when.day.desks.iter().map(|(desk, _)| desk);
    let all: BTreeSet<&Slug> = desks.flat_map(|desk| &desk.features).collect();
    html! {
        @if desk.is_none() && !all.is_empty() {
            fieldset.chips { legend { (guest.reader.say("features")) }
                @for feature in all {
                    label.chip {
                        input type="checkbox" name="feature" value=(feature) checked[when.ask.features.contains(&feature.to_string())];
                        span { (icon(feature.as_str())) (feature_name(guest, feature)) }
                    }
                }
            }
        }
    }
}

/// Joins the list.
pub(crate) async fn join(guest: Guest, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let place = form.text("where");
    let of_kind = |kind: &str| {
        let (own, id) = place.split_once(':')?;
        (own == kind).then(|| id.to_owned())
    };
    let request = WaitRequest {
        space: form.optional("space"),
        desk: of_kind("desk"),
        zone: of_kind("zone"),
        hall: of_kind("hall"),
        features: form.all("feature").to_vec(),
        starts_at: form.text("starts_at"),
        ends_at: form.optional("ends_at"),
        hold: form.text("how") == "hold",
        user: None,
    };
    let wanted = request.parse()?;
    let keyed = form.write();
    let ask = || {
        let (service, space) = (guest.service(), request.space.as_deref());
        service.join_waitlist(&caller, &keyed, space, &wanted)
    };
    match write(ask).await.0 {
        Ok(_) => Ok(done("joined")),
        Err(failure) => {
            let desk = request.desk.unwrap_or_default();
            let (from, to) = (request.starts_at, request.ends_at.unwrap_or_default());
            not_had(&guest, &form, failure, &(desk, from, to), None).await
        }
    }
}

fn done(what: &str) -> Response<Body> {
    go(&format!("/waitlist?done={what}"), Vec::new())
}

/// What I wait for.
pub(crate) async fn list(guest: Guest, RawQuery(query): RawQuery) -> Shown {
    let caller = guest.member()?.caller;
    let service = guest.service();
    let read = read(|consistency| service.placed_waits(&caller, consistency)).await?;
    let waits = &read.seen.value;
    let now = Instant::from_ms(service.now_ms());
    let reader = &guest.reader;
    let note = query
        .as_deref()
        .and_then(|query| query.strip_prefix("done="));
    let note = note.filter(|what| matches!(*what, "joined" | "left"));
    let main = html! {
        @if let Some(note) = note {
            div.banner.done role="status" { (icon("check")) strong { (reader.say(&format!("done-{note}"))) } }
        }
        div.page-head { h1 { (reader.say("waitlist")) } (tabs(&guest, "waiting")) }
        @if waits.is_empty() {
            section.empty {
                p.lead { (reader.say("waitlist-empty")) }
                a.button.main href="/find" { (reader.say("nav-find")) }
            }
        }
        ol.bookings { @for wait in waits { (row(&guest, wait, now)) } }
    };
    let page = Page::new(reader.say("waitlist"), Place::Bookings, main);
    Ok(page.seen(read.seen.index, read.stale).show(&guest))
}

fn row(guest: &Guest, placed: &PlacedWait, now: Instant) -> Markup {
    let reader = &guest.reader;
    let wait = &placed.waiting.wait;
    let zone = &placed.waiting.time_zone;
    let interval: Interval = wait.placements.interval();
    let date = dates::local_date(interval.starts(), zone);
    let wanted: Vec<Slug> = wait.wanted.features.iter().cloned().collect();
    html! {
        li.booking.now[placed.held.is_some()] {
            div.booking-date aria-hidden="true" {
                b { (date.day()) } span { (reader.say(&format!("month-{}-short", date.month()))) }
            }
            div.booking-what {
                h2 { (reader.near_date(date, dates::local_date(now, zone))) ", " (guest.span(interval, zone)) }
                p { strong { (place(guest, placed)) } " · " (placed.space.details.name)
                    @if !wanted.is_empty() { " · " (features(guest, &wanted).join(", ")) } }
                @match (&placed.held, wait.held) {
                    (Some(held), Some(until)) => p { (held_until(guest, held, until.until)) },
                    _ => p.fine { (reader.say_with("wait-place", &[("count", placed.waiting.position.into())]))
                        " · " (reader.say(if wait.hold { "wait-will-hold" } else { "wait-will-book" })) },
                }
            }
            div.booking-do {
                @if placed.held.is_some() { (confirm_form(guest, wait.id)) }
                (leave_form(guest, wait.id, if placed.held.is_some() { "wait-give-back" } else { "wait-leave" }))
            }
        }
    }
}

/// Where the desk would be.
fn place(guest: &Guest, placed: &PlacedWait) -> String {
    if let Some(desk) = &placed.desk {
        return desk.label.to_string();
    }
    let zones = placed.hall.zones.iter();
    let mut own = zones.filter(|zone| Some(zone.id) == placed.waiting.wait.wanted.zone);
    let hall = placed.hall.name.as_str();
    let place = own
        .next()
        .map_or(hall.to_owned(), |zone| format!("{}, {hall}", zone.name));
    guest
        .reader
        .say_with("wait-any", &[("place", place.into())])
}

/// Which desk is held, and until when.
pub(crate) fn held_until(guest: &Guest, placed: &Placed, until: Instant) -> String {
    let reader = &guest.reader;
    let time = reader.time(until, &placed.shown.details.time_zone);
    let desk = placed.desk.label.to_string();
    let id = if is_anothers(guest, placed) {
        "wait-held-of-guest"
    } else {
        "wait-held"
    };
    reader.say_with(id, &[("desk", desk.into()), ("time", time.into())])
}

/// The button that takes what is held.
pub(crate) fn confirm_form(guest: &Guest, wait: WaitId) -> Markup {
    html! {
        form method="post" action={ "/waitlist/" (wait) "/confirm" } data-send {
            (guest.hidden())
            button.main.small { (icon("check")) (guest.reader.say("wait-confirm")) }
        }
    }
}

/// The button that waits no longer.
pub(crate) fn leave_form(guest: &Guest, wait: WaitId, word: &str) -> Markup {
    html! {
        form method="post" action={ "/waitlist/" (wait) "/leave" } data-send {
            (guest.hidden())
            button.quiet { (guest.reader.say(word)) }
        }
    }
}

/// Waits no longer.
pub(crate) async fn leave(guest: Guest, Path(id): Path<String>, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let (id, keyed) = (wait_id(&id)?, form.write());
    let ask = || {
        let service = guest.service();
        service.leave_waitlist(&caller, &keyed, id)
    };
    match write(ask).await.0 {
        Ok(_) => Ok(done("left")),
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}

/// Takes what is held.
pub(crate) async fn confirm(guest: Guest, Path(id): Path<String>, form: Form) -> Shown {
    let caller = guest.member()?.caller;
    let (id, keyed) = (wait_id(&id)?, form.write());
    let ask = || {
        let service = guest.service();
        service.confirm_hold(&caller, &keyed, id)
    };
    match write(ask).await.0 {
        Ok(seen) => {
            let booking = seen.value.details.booking.id;
            Ok(go(&format!("/bookings/{booking}?done=booked"), Vec::new()))
        }
        Err(failure) => Err(Stop::of_form(failure, &guest, &form)),
    }
}

fn wait_id(text: &str) -> Result<WaitId, Failure> {
    text.parse()
        .map_err(|_| Failure::NotFound("waitlist entry"))
}
