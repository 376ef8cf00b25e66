//! Calls for groups, series, check-in, waitlists, assigned desks and imports.

use jiff::ToSpan;
use mesto_booking::values::{DAY_MS, HOUR_MS, MINUTE_MS};
use serde_json::{Value, json};

use super::{
    Checked, Law, charges, emails,
    features::Feature,
    rights,
    world::{MEMBERS, STAFF, VISITOR, World, email, items, merged, rfc3339, span, text},
};
use crate::api::imports;

pub(super) async fn book_group(world: &mut World) -> Checked {
    let who = world.pick_member();
    let colleague = world.pick_member();
    let interval = world.pick_interval();
    let own = world.pick_desk().id.to_string();
    let other = world.pick_desk().id.to_string();
    let mut seats = vec![json!({"desk": other, "email": email(colleague)})];
    if world.rng.chance(0.5) {
        seats.push(json!({"desk": own}));
    }
    let response = world
        .call(who, "POST /bookings/group", merged(json!({"seats": seats}), span(interval)))
        .await?;
    let of_colleague =
        items(&response.body["conflicts"]).iter().find(|it| it["seat"] == 0 && who != colleague);
    of_colleague.map_or(Ok(()), rights::check_refusal_about_another)
}

pub(super) async fn book_series(world: &mut World) -> Checked {
    let who = world.pick_member();
    let desk = world.pick_desk();
    let interval = world.pick_interval();
    let until = world.date_of(interval.starts()) + 2.days();
    let people = super::invitations::invitees(world, desk.kind());
    let body = json!({"desk": desk.id.to_string(), "every": "day", "until": until.to_string(), "attendees": people});
    world.call(who, "POST /bookings/series", merged(body, span(interval))).await.map(drop)
}

pub(super) async fn cancel_group_or_series(world: &mut World) -> Checked {
    let Some(booking) = world.pick_booking(|it| it.group.is_some() || it.series.is_some()) else {
        return Ok(());
    };
    let path = match (booking.group, booking.series) {
        (Some(group), _) => format!("groups/{group}"),
        (_, series) => format!("series/{}", series.expect("it was picked for that")),
    };
    let group_time = world.app.look(|store| {
        let (group, _) = mesto_booking::query::group(store, booking.group?)?;
        mesto_booking::query::group_interval(store, &group)
    });
    // The upcoming bookings that have moved out of their group's time, and the others.
    let upcoming = |world: &World| -> (Vec<_>, Vec<_>) {
        let mut all = world.bookings();
        all.retain(|it| (it.group, it.series) == (booking.group, booking.series));
        all.retain(|it| it.is_active() && it.interval.starts() > world.now());
        all.into_iter().partition(|it| group_time.is_some_and(|time| !time.overlaps(it.interval)))
    };
    let (moved, _) = upcoming(world);
    let response = world.call("ada", format!("POST /bookings/{path}/cancel"), json!({})).await?;
    let (stayed, left) = upcoming(world);
    Law::GivingBack.require(stayed == moved, "a moved seat ends with its group", moved)?;
    let holds = left.is_empty() || !response.status.is_success() || !world.user("ada").is_admin();
    Law::GivingBack.require(holds, "a booking outlives its group or series", left)
}

pub(super) async fn set_title(world: &mut World) -> Checked {
    let Some((booking, who)) = world.pick_open_booking() else {
        return Ok(());
    };
    let title = *world.rng.pick(&["Review", "=1+1", "a;b, \"c\"", "007"]);
    world
        .call(who, format!("PATCH /bookings/{}", booking.id), json!({"title": title}))
        .await
        .map(drop)
}

/// Waits for a booking that starts within hours, and checks in.
pub(super) async fn check_in(world: &mut World) -> Checked {
    let Some((booking, who)) = world.pick_open_booking() else {
        return Ok(());
    };
    let near = booking.interval.starts().minus_ms(15 * MINUTE_MS);
    if near.ms_since(world.now()) < 6 * HOUR_MS {
        world.wait_until(near).await;
    }
    let verb = if world.manages(who, &booking) { "arrival" } else { "check-in" };
    world.call(who, format!("POST /bookings/{}/{verb}", booking.id), Value::Null).await.map(drop)
}

/// Scans the code of a desk at which a booking awaits its check-in, or else of any desk.
pub(super) async fn scan_code(world: &mut World) -> Checked {
    let now = world.now();
    let member = world.pick_member();
    let desk = world.pick_desk().id;
    let due = world.pick_booking(|it| {
        let is_open = it.is_active() && it.interval.ends() > now;
        is_open && it.check_in.is_some_and(|window| window.contains(now))
    });
    let due = due.and_then(|it| Some((world.name_of(it.user)?, it.desk)));
    let (who, desk) = due.unwrap_or((member, desk));
    let code = world.get("operator", format!("/admin/desks/{desk}/check-in-code")).await?.body;
    let response = world
        .call(who, format!("POST /desks/{desk}/check-in"), json!({"code": code["code"]}))
        .await?;
    let holds = due.is_none() || response.body["code"] != "no_booking_here";
    Law::Offers.require(holds, "a desk's code does not find a booking that is due", response.text)
}

pub(super) async fn join_waitlist(world: &mut World) -> Checked {
    let now = world.now();
    let who = world.pick_member();
    let hold = world.rng.chance(0.6);
    let Some(taken) = world.pick_booking(|it| it.is_active() && it.interval.ends() > now) else {
        return Ok(());
    };
    let move_booking = world.rng.chance(0.5);
    let mut body =
        json!({"desk": taken.desk.to_string(), "hold": hold, "move_booking": move_booking});
    if world.rng.chance(0.5) {
        body["title"] = "Workshop".into();
        body["attendees"] = super::invitations::invitees(world, taken.kind());
    }
    let joined = world.call(who, "POST /waitlist", merged(body, span(taken.charged()))).await?;
    if joined.status.is_success() && world.rng.chance(0.5) {
        let (verb, body) = if taken.is_running(now) {
            ("end", json!({"at_once": true}))
        } else {
            ("cancel", Value::Null)
        };
        world.call("ada", format!("POST /bookings/{}/{verb}", taken.id), body).await?;
        // A hold is soon over.
        if hold && world.rng.chance(0.5) {
            return answer_waitlist(world).await;
        }
    }
    Ok(())
}

/// Confirms a hold, or leaves the waitlist, which is never refused.
pub(super) async fn answer_waitlist(world: &mut World) -> Checked {
    let member = world.pick_member();
    let held = world.pick_booking(|it| it.hold.is_some());
    let who = held.and_then(|it| world.name_of(it.user)).unwrap_or(member);
    let list = world.get(who, "/waitlist").await?.body;
    let Some(entry) = items(&list["items"]).iter().max_by_key(|it| it["booking"].is_string())
    else {
        return Ok(());
    };
    let path = format!("/waitlist/{}", text(&entry["id"]));
    if entry["booking"].is_string() && world.rng.chance(0.7) {
        let confirmed = world.call(who, format!("POST {path}/confirm"), Value::Null).await?;
        let invited = items(&confirmed.body["attendees"]);
        let is_invited =
            |person: &Value| invited.iter().any(|attendee| attendee["email"] == person["email"]);
        let holds =
            !confirmed.status.is_success() || items(&entry["attendees"]).iter().all(is_invited);
        return Law::Offers.require(holds, "a confirmed hold lacks an attendee", confirmed.text);
    }
    let left = world.call(who, format!("DELETE {path}"), Value::Null).await?;
    Law::GivingBack.require(left.status.is_success(), "leaving a waitlist is refused", left.text)
}

pub(super) async fn release_or_take_back(world: &mut World) -> Checked {
    let interval = world.pick_interval();
    let verb = *world.rng.pick(&["release", "release", "take-back"]);
    if !world.has(Feature::AssignedDesk) {
        return Ok(());
    }
    let body = json!({"from": rfc3339(interval.starts()), "until": rfc3339(interval.ends())});
    world.call("boris", format!("POST /desks/{}/{verb}", world.desks()[0].id), body).await.map(drop)
}

/// Imports skip the quotas, the notice and the booking window.
pub(super) async fn import_booking(world: &mut World) -> Checked {
    let who = world.pick_member();
    let desk = world.pick_desk();
    let interval = world.pick_interval();
    let before = world.bookings().len();
    world.may_add_excess = true;
    if world.rng.one_in(3) {
        let row = merged(json!({"user": email(who), "desk": desk.id.to_string()}), span(interval));
        let body = json!({"space": desk.space.to_string(), "bookings": [row]});
        world.call("operator", "POST /admin/bookings/import", body).await?;
    } else {
        let starts = rfc3339(interval.starts());
        let ends = rfc3339(interval.ends());
        let row = format!("{},{},{starts},{ends}", email(who), desk.label);
        let file = format!("email,desk,start,end\n{row}\n");
        let what = format!("bookings?space={}", desk.space);
        let report =
            imports::send(&world.app, world.token("operator"), &what, file.as_bytes()).await.body;
        world.log.push(format!("import {row} -> {} created", report["created"]));
    }
    let holds = world.bookings().len() == before || !rights::is_unproven(world, who);
    Law::Rights.require(holds, "an unverified address gets an imported booking", who)
}

pub(super) async fn let_time_pass(world: &mut World) -> Checked {
    let minutes = *world.rng.pick(&[7, 7, 25, 25, 60, 60, 150, 400, 1_000]);
    if world.rng.one_in(60) {
        // Emails that wait for two days are dropped, so a long wait has the mailer running.
        // Only a series has dates after the first week.
        let has_series = world.bookings().iter().any(|booking| booking.series.is_some());
        let waits: &[u64] = if has_series { &[1; 37] } else { &[1, 1, 1, 1, 1, 1, 1, 30] };
        for days in waits {
            emails::read_mail(world).await?;
            world.wait_until(world.now().plus_ms(days * DAY_MS)).await;
            // The model must see a month's last charges before its bookings become anonymous.
            charges::recount(world)?;
        }
        for name in STAFF.into_iter().chain(MEMBERS).chain([VISITOR]) {
            world.sign_in(name).await;
        }
    } else if minutes > 60 {
        emails::read_mail(world).await?;
    }
    world.wait_until(world.now().plus_ms(minutes * MINUTE_MS)).await;
    Ok(())
}
