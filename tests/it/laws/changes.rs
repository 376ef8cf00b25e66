//! Law 1: giving back is never refused, and a change is judged on what it adds.
//!
//! A change leaves the rest of the booking as it is.

use mesto_booking::model::Booking;
use mesto_booking::values::{HOUR_MS, MINUTE_MS};
use mesto_booking::{Interval, query};
use mesto_service::use_cases::Channel;
use mesto_service::{Context, Write};
use serde_json::{Value, json};

use super::{
    Checked, Law,
    features::{CANCEL_NOTICE_MINUTES, Feature, SHORTEST_SLOTS},
    meetings, offers,
    world::{Name, World, merged, span, text},
};
use crate::api::fixture::Response;

/// Moves a booking, and checks what holds for every move.
pub(super) async fn change(
    world: &mut World,
    who: Name,
    old: &Booking,
    body: Value,
) -> Checked<Response> {
    let path = format!("/bookings/{}", old.id);
    let before = world.get(who, &path).await?.body;
    let response = world.call(who, format!("PATCH {path}"), body).await?;
    if !response.status.is_success() {
        return Ok(response);
    }
    let new = world.app.look(|store| query::booking(store, old.id)).expect("it was moved");
    meetings::check_change(world, who, old, &new)?;
    let is_soon =
        old.checked_in_at.is_some_and(|at| new.interval.starts().ms_since(at) <= 12 * HOUR_MS);
    // A change that is taken back also gets back the check-in from before it.
    let stays = new.space == old.space
        && old.approved_as.is_none()
        && !new.is_pending()
        && new.interval.overlaps(old.interval)
        && (new.interval.starts() <= old.interval.starts() || is_soon);
    let kept = [
        "/title",
        "/answers",
        "/attendees/0/email",
        "/guest/name",
        "/guest/email",
        "/series",
        "/group",
        "/user",
    ];
    for field in kept.into_iter().chain(stays.then_some("/checked_in_at")) {
        // A change confirms a hold, which invites the attendees of its waitlist entry.
        let is_gained = old.hold.is_some() && before.pointer(field).is_none();
        let holds = is_gained || before.pointer(field) == response.body.pointer(field);
        Law::GivingBack.require(holds, format!("a change loses {field}"), &response.text)?;
    }
    let adds = new.desk != old.desk || !old.interval.covers(new.interval);
    let is_active = world.name_of(old.user).is_none_or(|name| world.user(name).is_active());
    Law::Rights.require(is_active || !adds, "a suspended member gets more", &response.text)?;
    Ok(response)
}

/// The length of each slot of a booking, unless they are whole days, which differ.
fn slot_ms(booking: &Booking) -> Option<u64> {
    let ms = booking.charged().length_ms() / u64::from(booking.slots);
    [30 * MINUTE_MS, HOUR_MS].contains(&ms).then_some(ms)
}

/// Whether the cancellation deadline may refuse this person.
fn is_past_deadline(world: &World, who: Name, booking: &Booking) -> bool {
    let left_ms = booking.interval.starts().ms_since(world.now());
    world.has(Feature::CancelDeadline)
        && !world.manages(who, booking)
        && booking.unavailable.is_none()
        && left_ms < CANCEL_NOTICE_MINUTES * MINUTE_MS
}

pub(super) async fn shorten(world: &mut World) -> Checked {
    let Some((booking, who)) = world.pick_open_booking() else {
        return Ok(());
    };
    let Some(slot_ms) = slot_ms(&booking) else {
        return Ok(());
    };
    let starts = booking.charged().starts();
    let ends = booking.interval.ends();
    let now = world.now();
    let shorter = if starts > now && world.rng.one_in(3) {
        Interval::new(starts.plus_ms(slot_ms), ends)
    } else {
        Interval::new(starts, ends.minus_ms(slot_ms))
    };
    let Some(shorter) = shorter.ok().filter(|it| it.ends() > now) else {
        return Ok(());
    };
    let response = change(world, who, &booking, span(shorter)).await?;
    let code = text(&response.body["code"]);
    let is_right = match code {
        "too_late_to_cancel" => starts > now && is_past_deadline(world, who, &booking),
        // Otherwise the minimum would mean nothing.
        "too_short" => booking.slots >= SHORTEST_SLOTS,
        _ => response.status.is_success(),
    };
    Law::GivingBack.require(is_right, format!("shortening is refused with {code}"), &response.text)
}

/// An extension is allowed if the added slot alone could be booked, and the whole is not too long.
pub(super) async fn extend(world: &mut World) -> Checked {
    let Some((booking, who)) = world.pick_open_booking() else {
        return Ok(());
    };
    let starts = booking.interval.starts();
    let ends = booking.interval.ends();
    let added = Interval::new(ends, ends.plus_ms(HOUR_MS)).expect("in order");
    let question = json!({"desk": booking.desk.to_string(), "user": booking.user.to_string()});
    let broken = offers::broken_rules(world, who, question, added).await?;
    let not_about_the_slot = ["open_bookings", "minimum_notice", "shortest_booking"];
    let is_free = broken
        .is_some_and(|rules| rules.iter().all(|it| not_about_the_slot.contains(&it.as_str())));
    let longer = Interval::new(starts, added.ends()).expect("in order");
    let response = change(world, who, &booking, span(longer)).await?;
    let code = text(&response.body["code"]);
    let desk = world.app.look(|store| query::desk(store, booking.desk)).expect("a desk");
    // A desk of another zone or kind takes the whole booking into other quotas.
    let is_alike =
        (desk.zone, desk.kind()) == (booking.zone, booking.kind()) && !booking.is_guest();
    // A running booking cannot wait for a decision.
    let cannot_wait = code == "approval_required" && booking.is_running(world.now());
    let holds =
        response.status.is_success() || !is_free || !is_alike || code == "too_long" || cannot_wait;
    Law::GivingBack.require(
        holds,
        format!("an extension by a free slot is refused with {code}"),
        &response.text,
    )
}

/// Another desk under the same rules adds no time, so no limit on time refuses it.
pub(super) async fn change_desk(world: &mut World) -> Checked {
    let Some((booking, who)) = world.pick_open_booking() else {
        return Ok(());
    };
    let mut desks = world.desks();
    desks.retain(|it| {
        (it.space, it.zone, it.kind()) == (booking.space, booking.zone, booking.kind())
    });
    if desks.is_empty() || slot_ms(&booking).is_none() {
        return Ok(());
    }
    let target = world.rng.pick(&desks).clone();
    let body = json!({"desk": target.id.to_string()});
    let response = change(world, who, &booking, merged(body, span(booking.interval))).await?;
    let code = text(&response.body["code"]);
    let is_about_time = ["quota_exceeded", "too_short_notice", "too_far_ahead"].contains(&code);
    // Time at one's own desk counts towards no allowance, so at another desk it is new.
    let leaves_own_desk = booking.is_at_own_desk.is_some() && code == "quota_exceeded";
    // So are the further hours of a room that counts more of them.
    let counts_more = target.id != booking.desk
        && target.charge_percent().unwrap_or(100) > booking.charge_percent.get().unwrap_or(100)
        && response.body["quota"]["kind"] == "allowance";
    let adds_time = leaves_own_desk
        || counts_more
        || (booking.is_running(world.now()) && world.has(Feature::WholeDaySlots));
    let holds = !is_about_time || adds_time || response.body["quota"]["kind"] == "guests";
    Law::GivingBack.require(
        holds,
        format!("another desk at the same time is refused with {code}"),
        &response.text,
    )
}

pub(super) async fn cancel(world: &mut World) -> Checked {
    let Some((booking, who)) = world.pick_open_booking() else {
        return Ok(());
    };
    let body = if world.rng.one_in(3) { json!({"reason": "Painting"}) } else { Value::Null };
    let response = world.call(who, format!("POST /bookings/{}/cancel", booking.id), body).await?;
    let group = booking.group.and_then(|id| world.app.look(|store| query::group(store, id)));
    let is_unasked = group.is_some_and(|(group, _)| group.organiser != booking.user)
        && world.user(who).id == booking.user
        && booking.checked_in_at.is_none()
        && booking.accepted.is_none()
        && (booking.check_in.is_some()
            || world.now() < booking.interval.starts().plus_ms(30 * MINUTE_MS));
    let code = text(&response.body["code"]);
    let is_right = match code {
        "too_late_to_cancel" => !is_unasked && is_past_deadline(world, who, &booking),
        "already_started" => !is_unasked && booking.interval.starts() <= world.now(),
        _ => response.status.is_success(),
    };
    Law::GivingBack.require(is_right, format!("cancelling is refused with {code}"), &response.text)
}

pub(super) async fn leave_early(world: &mut World) -> Checked {
    let now = world.now();
    let running = world.pick_booking(|it| it.is_running(now));
    let Some((who, booking)) = running.and_then(|it| Some((world.name_of(it.user)?, it))) else {
        return Ok(());
    };
    let at_once = world.rng.chance(0.7);
    let body = if at_once { json!({"at_once": true}) } else { Value::Null };
    let response = world.call(who, format!("POST /bookings/{}/end", booking.id), body).await?;
    let holds = response.status.is_success() || !world.user(who).is_active();
    Law::GivingBack.require(holds, "leaving early is refused", &response.text)?;
    if !at_once || !response.status.is_success() {
        return Ok(());
    }

    let ended = world.app.look(|store| query::booking(store, booking.id)).expect("it was ended");
    let is_free = !ended.is_active() || ended.interval.ends() <= world.now().plus_ms(1_000);
    Law::GivingBack.require(is_free, "a booking that was ended keeps its desk", &ended)?;
    let holds = booking.charged().covers(ended.charged()) && ended.charged().covers(ended.interval);
    Law::Totals.require(holds, "ending a booking charges other time", &ended)?;

    let has_ended = ended.is_active() && ended.interval != booking.interval;
    if has_ended && world.rng.chance(0.3) {
        undo_leaving(world, who, &booking).await?;
    }
    Ok(())
}

/// The Undo of an end gives the booking its time back. It may be refused, as when the waitlist has
/// taken that time.
async fn undo_leaving(world: &mut World, who: Name, before: &Booking) -> Checked {
    let undo = format!("POST /bookings/{}/undo", before.id);
    if !world.call(who, undo, Value::Null).await?.status.is_success() {
        return Ok(());
    }

    let resumed = world.app.look(|store| query::booking(store, before.id)).expect("it goes on");
    let holds = resumed.is_active()
        && (resumed.interval, resumed.charged()) == (before.interval, before.charged());
    Law::GivingBack.require(holds, "the Undo of an end gives other time back", &resumed)
}

/// A latecomer who is offered the booking back gets it, checked in. Only the pages offer it, so this
/// calls the service.
pub(super) async fn come_late(world: &mut World) -> Checked {
    let now = world.now();
    let missed = world.pick_booking(|booking| {
        booking.check_in.is_some()
            && booking.checked_in_at.is_none()
            && booking.cancelled_at.is_none()
            && booking.interval.ends() > now
            && booking.interval.starts().ms_since(now) < 6 * HOUR_MS
    });
    let Some((who, booking)) = missed.and_then(|old| Some((world.name_of(old.user)?, old))) else {
        return Ok(());
    };
    let deadline = booking.check_in.expect("it was picked for that").ends();
    let late_ms = *world.rng.pick(&[1, 20, 70]) * MINUTE_MS;
    world.wait_until(deadline.plus_ms(late_ms)).await;

    let service = &world.app.service;
    let Ok(caller) = service.authenticate(world.token(who)).await else {
        return Ok(());
    };
    let old = world.app.look(|store| query::booking(store, booking.id)).expect("a booking");
    if old.released_at.is_none() {
        return Ok(());
    }
    let is_offered = service.may_check_in_late(&caller, &old);
    let write = Write::unkeyed(&Context::new("late"));
    let is_done = service.check_in_late(&caller, &write, Channel::Api, old.id).await.is_ok();
    world.log.push(format!("{who} checks in late to {} -> {is_done}", old.id));
    Law::Offers.require(is_offered == is_done, "a late check-in differs from its offer", &old)?;

    let new = world.app.look(|store| query::booking(store, old.id)).expect("a booking");
    let is_back = new.is_active()
        && new.checked_in_at.is_some()
        && (new.desk, new.interval.ends()) == (old.desk, old.interval.ends());
    Law::GivingBack.require(is_back == is_done, "a late check-in gives something else back", &new)
}

/// Undo brings a booking back as it was. Only the pages offer it, so this calls the service.
pub(super) async fn undo(world: &mut World) -> Checked {
    let cancelled = world.pick_booking(|it| it.cancelled_at.is_some());
    let Some((who, old)) = cancelled.and_then(|it| Some((world.name_of(it.user)?, it))) else {
        return Ok(());
    };
    let service = &world.app.service;
    let Ok(caller) = service.authenticate(world.token(who)).await else {
        return Ok(());
    };
    let before = world
        .app
        .look(|store| {
            query::booking_details(store, old.clone(), mesto_booking::Actor::Operator.into())
        })
        .expect("its desk");
    let write = Write::unkeyed(&Context::new("undo"));
    let restored = service.restore_booking(&caller, &write, Channel::Api, &before).await;
    world.log.push(format!("{who} restores {} -> {}", old.id, restored.is_ok()));
    let Ok(after) = restored.map(|it| it.value.details) else {
        return Ok(());
    };
    let new = &after.booking;
    let holds = new.is_active()
        && (new.series, new.group, new.interval) == (old.series, old.group, old.interval)
        && after.title == before.title
        && after.notice.is_none();
    Law::GivingBack.require(holds, "undo brings another booking back", after)
}
