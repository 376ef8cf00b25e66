//! Recurring meetings, replies to invitations and the feeds of rooms.
//!
//! `emails.rs` compares each recipient's calendar with the result.

use std::collections::BTreeSet;

use jiff::ToSpan;
use mesto_booking::model::{Attendee, Booking, Desk, DeskKind};
use mesto_booking::query;
use serde_json::{Value, json};

use super::{
    Checked, Law,
    emails::read_mail,
    features::Feature,
    meetings::OUTSIDER,
    page_offers::browser_of,
    world::{World, email, merged, span, text, timestamp},
};

pub(super) fn pick_room(world: &mut World) -> Option<Desk> {
    let mut rooms = world.desks();
    rooms.retain(|it| it.kind() == DeskKind::Room);
    (!rooms.is_empty()).then(|| world.rng.pick(&rooms).clone())
}

/// Books a room for some days in a row, with people who then read their emails.
pub(super) async fn book_meeting(world: &mut World) -> Checked {
    let who = world.pick_member();
    let interval = world.pick_interval();
    let Some(room) = pick_room(world) else {
        return Ok(());
    };
    let rule = format!("FREQ=DAILY;COUNT={}", world.rng.between(2, 4));
    let mut body = json!({"desk": room.id.to_string(), "rrule": rule, "title": "Stand-up", "attendees": invitees(world, DeskKind::Room)});
    body["skip_conflicts"] = world.rng.one_in(3).into();
    if world.rng.one_in(4) {
        body["rrule"] = format!("FREQ=WEEKLY;COUNT={}", world.rng.between(2, 12)).into();
        body["rolling"] = true.into();
    }
    if world.has(Feature::Questions) {
        body["answers"] = json!({"purpose": "Interview"});
    }
    let made = world.call(who, "POST /bookings/series", merged(body, span(interval))).await?;
    if made.status.is_success() {
        if made.text.contains("crowd") {
            world.coverage.note("email of", "a series is held back");
        }
        read_mail(world).await?;
    }
    Ok(())
}

/// Gives a series other people, weekdays or another end, from a date on. A refusal changes nothing.
pub(super) async fn revise_series(world: &mut World) -> Checked {
    let now = world.now();
    let picked = world
        .pick_booking(|it| it.series.is_some() && it.is_active() && it.interval.starts() > now);
    let Some((who, booking)) = picked.and_then(|it| Some((world.name_of(it.user)?, it))) else {
        return Ok(());
    };
    let date = world.date_of(booking.interval.starts());
    if world.rng.one_in(4) {
        return change_and_undo(world, who, &booking).await;
    }
    let mut body = match world.rng.below(5) {
        3 => json!({"except": [date.to_string()], "include": [(date + 1.day()).to_string()]}),
        4 => json!({"title": "Review", "start_time": "15:00", "skip_conflicts": true}),
        0 => json!({"until": (date + world.rng.between(0, 4).cast_signed().days()).to_string()}),
        1 => {
            json!({"weekdays": [world.rng.pick(&["mon", "tue", "wed"]), world.rng.pick(&["thu", "fri", "sat"])]})
        }
        _ => json!({"attendees": invitees(world, booking.kind()), "description": "Agenda"}),
    };
    body["from"] = world.rng.chance(0.5).then(|| date.to_string()).into();
    let before = world.bookings();
    let series = booking.series.expect("it was picked for that");
    let response = world.call(who, format!("PATCH /bookings/series/{series}"), body).await?;
    let kind = format!("a series changes despite {}", text(&response.body["code"]));
    Law::GivingBack.require(
        response.status.is_success() || world.bookings() == before,
        kind,
        response.text,
    )
}

/// Moves or cancels a series from a date on, and undoes that at once. Its dates, with their approval
/// and their replies, are then as before.
async fn change_and_undo(world: &mut World, who: &'static str, booking: &Booking) -> Checked {
    let id = booking.series.expect("a date of a series");
    let state = |world: &World| {
        let dates = world.bookings().into_iter().filter(|date| date.series == Some(id));
        let with_replies = |date: Booking| {
            let attendees = world.app.look(|store| query::attendees(store, &date));
            let replies = Vec::from_iter(attendees.iter().map(Attendee::response));
            (date.id, date.desk, date.interval, date.is_active(), date.is_pending(), replies)
        };
        Vec::from_iter(dates.map(with_replies))
    };
    let before = state(world);
    // A cancellation withdraws a change that waits.
    let has_waiting =
        world.bookings().iter().any(|date| date.series == Some(id) && date.approved_as.is_some());

    let from = timestamp(booking.interval.starts()).to_string();
    let (change, body, undo) = if has_waiting || world.rng.chance(0.5) {
        let body = json!({"from": from, "start_time": "16:00"});
        (
            format!("PATCH /bookings/series/{id}"),
            body,
            format!("POST /bookings/{}/undo", booking.id),
        )
    } else {
        let path = format!("POST /bookings/series/{id}");
        (format!("{path}/cancel"), json!({"from": from}), format!("{path}/restore"))
    };
    let changed = world.call(who, change, body).await?;
    let has_changed = |date: &Booking| date.id == booking.id && date.version != booking.version;
    if !changed.status.is_success() || !world.bookings().iter().any(has_changed) {
        return Ok(());
    }

    let undone = world.call(who, undo, Value::Null).await?;
    let holds = !undone.status.is_success() || state(world) == before;
    Law::GivingBack.require(holds, "an Undo leaves a series changed", (before, state(world)))
}

/// Some people for a room, and nobody for another place. A crowd passes the daily limit.
pub(super) fn invitees(world: &mut World, kind: DeskKind) -> Value {
    let mut names = Vec::from_iter(
        [world.pick_member(), OUTSIDER]
            .into_iter()
            .filter(|_| world.rng.chance(0.7))
            .map(str::to_owned),
    );
    if world.rng.one_in(6) {
        let crowd = world.rng.below(3);
        names.extend((0..21).map(|it| format!("crowd{crowd}-{it}")));
    }
    Value::from_iter(
        names.iter().filter(|_| kind == DeskKind::Room).map(|it| json!({"email": email(it)})),
    )
}

/// Somebody uses the link of their last invitation. A refusal changes nothing.
pub(super) async fn use_link(world: &mut World) -> Checked {
    let tokens = Vec::from_iter(world.inbox.1.tokens.values().cloned());
    if tokens.is_empty() {
        return Ok(());
    }
    let token = world.rng.pick(&tokens).clone();
    let before = world.bookings();
    let response = match *world.rng.pick(&["accepted", "declined", "check-in"]) {
        "check-in" => world.call("", "POST /attendance/check-in", json!({"token": token})).await?,
        response => {
            world
                .call("", "POST /attendance", json!({"token": token, "response": response}))
                .await?
        }
    };
    Law::Rights.require(
        response.status.is_success() || world.bookings() == before,
        "a refused link changes a booking",
        response.text,
    )
}

/// A member accepts an invitation on the pages.
pub(super) async fn accept(world: &mut World) -> Checked {
    let name = world.pick_member();
    let Some(mut browser) = browser_of(&world.app, name).await else {
        return Ok(());
    };
    let page = browser.open("/bookings").await;
    let actions = page.text.split("action=\"").filter_map(|it| it.split('"').next());
    let Some(action) =
        actions.into_iter().find(|it| it.starts_with("/bookings/") && it.ends_with("/accept"))
    else {
        return Ok(());
    };
    let sent = browser.submit(&page.form(action)).await;
    world.log.push(format!("{name}: POST {action} -> {}", sent.status));
    Law::Offers.require(sent.status.is_redirection(), "an Accept button is refused", sent.text)
}

/// A room's feed has each of its upcoming bookings, and names nobody.
pub(super) async fn follow_room(world: &mut World) -> Checked {
    let (who, Some(room)) = (world.pick_member(), pick_room(world)) else {
        return Ok(());
    };
    let made =
        world.call(who, format!("POST /desks/{}/calendar-token", room.id), Value::Null).await?;
    let Some(path) = text(&made.body["path"]).strip_prefix("/api/v1") else {
        return Ok(());
    };
    let feed = world.get("", path).await?;
    let names_somebody =
        ["usr_", "bkg_", "example.com", "Stand-up"].iter().any(|it| feed.text.contains(it));
    Law::Rights.require(
        feed.status.is_success() && !names_somebody,
        "a room's feed fails, or names somebody",
        &feed.text,
    )?;
    let times =
        |name| BTreeSet::from_iter(feed.text.lines().filter_map(|it| it.strip_prefix(name)));
    let is_shown = |it: &Booking| {
        times("DTSTART:").contains(
            timestamp(it.interval.starts()).strftime("%Y%m%dT%H%M%SZ").to_string().as_str(),
        )
    };
    let all = world.bookings();
    let missing = all.iter().find(|it| {
        it.desk == room.id && it.is_active() && it.interval.starts() > world.now() && !is_shown(it)
    });
    Law::Offers.require(missing.is_none(), "a room's feed lacks a booking", (missing, &feed.text))
}
