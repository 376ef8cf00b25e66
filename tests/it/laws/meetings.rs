//! Approval, attendees, visitors, public requests and changes of a series, held to laws 1 and 6.

use mesto_booking::model::{Approval, Booking, Desk, DeskKind};
use mesto_booking::query;
use mesto_booking::values::HOUR_MS;
use serde_json::{Value, json};

use super::{
    Checked, Law,
    features::Feature,
    world::{World, email, items, merged, rfc3339, span, text},
};

/// An attendee without an account.
pub(super) const OUTSIDER: &str = "otto";

/// Compares the bookings with those before a step. `decide` accounts for its own approval.
pub(super) fn check_approvals(world: &mut World) -> Checked {
    let bookings = world.bookings();
    let pending = bookings.iter().filter(|it| it.is_pending());
    let before = std::mem::replace(&mut world.pending, pending.cloned().collect());
    for it in &world.pending {
        let waits = it.checked_in_at.is_none() && it.interval.starts() > world.now();
        Law::Rights.require(waits && it.is_active(), "a pending booking is used", it)?;
    }
    for approved in world.pending.iter().filter_map(Booking::as_approved) {
        let others = bookings.iter().filter(|it| it.is_active() && it.id != approved.id);
        let mut others = others.flat_map(|it| [Some(it.clone()), it.as_approved()]).flatten();
        let is_same_person = |it: &Booking| {
            (it.occupant(), it.kind()) == (approved.user, approved.kind()) && !approved.is_guest()
        };
        let other = others.find(|it| {
            it.interval.overlaps(approved.interval)
                && (it.desk == approved.desk || is_same_person(it))
        });
        world.coverage.note("approval", "a change waits");
        Law::Rights.require(
            other.is_none(),
            "an approved time is given away",
            (&approved, other),
        )?;
    }
    for old in before {
        let new = bookings.iter().find(|it| it.id == old.id).expect("it stays");
        // A move may end at a desk that needs no approval.
        let has_left = new.approval.is_none() && !needs_approval(world, new);
        // A waiting change may return to what was approved.
        let approved = old.as_approved();
        let has_returned = approved
            .as_ref()
            .is_some_and(|it| it.desk == new.desk && it.interval.covers(new.interval));
        let is_lost = approved.is_some()
            && matches!(new.approval.get(), Some(Approval::Declined | Approval::Expired));
        Law::GivingBack.require(!is_lost, "an approved booking is lost with its change", new)?;
        let holds = new.is_pending() || !new.is_active() || has_left || has_returned;
        Law::Rights.require(holds, "a request is approved by nobody", new)?;
    }
    Ok(())
}

pub(super) fn needs_approval(world: &World, booking: &Booking) -> bool {
    let desk = world.app.look(|store| query::desk(store, booking.desk));
    is_approved_by_staff(world, &desk.expect("a booked desk stays"))
}

pub(super) fn is_approved_by_staff(world: &World, desk: &Desk) -> bool {
    let own = desk.room().and_then(|it| it.approval);
    own.unwrap_or(world.has(Feature::Approval) && desk.space == world.space().id)
}

pub(super) async fn decide(world: &mut World) -> Checked {
    let member = world.pick_member();
    let staff = world.pick_staff();
    let who = *world.rng.pick(&[member, staff, staff, staff]);
    let verb = *world.rng.pick(&["approve", "approve", "approve", "decline"]);
    let Some(booking) = world.pick_booking(Booking::is_pending) else {
        return Ok(());
    };
    let series = booking.series.filter(|_| world.rng.chance(0.5));
    let request = match series {
        Some(series) => format!("POST /bookings/series/{series}/{verb}"),
        None => format!("POST /bookings/{}/{verb}", booking.id),
    };
    let response = world.call(who, request, Value::Null).await?;
    if !response.status.is_success() {
        return Ok(());
    }
    let is_meant = |it: &&Booking| it.id == booking.id || series.is_some() && it.series == series;
    let decided = Vec::from_iter(
        world.pending.iter().filter(is_meant).filter(|it| world.manages(who, it)).map(|it| it.id),
    );
    world.pending.retain(|it| !decided.contains(&it.id) || verb == "decline");
    Law::Rights.require(series.is_some() || !decided.is_empty(), "a member decides a request", who)
}

/// Replaces the attendees of a room. Then one of them may decline or arrive.
pub(super) async fn invite(world: &mut World) -> Checked {
    let now = world.now();
    let is_meeting =
        |it: &Booking| it.kind() == DeskKind::Room && it.is_active() && it.interval.ends() > now;
    let picked = world.pick_booking(is_meeting);
    let Some((who, booking)) = picked.and_then(|it| Some((world.name_of(it.user)?, it))) else {
        return Ok(());
    };
    let member = world.pick_member();
    let path = format!("/bookings/{}", booking.id);
    let names = Vec::from_iter([member, OUTSIDER].into_iter().filter(|_| world.rng.chance(0.7)));
    let people = names.iter().map(|it| json!({"email": email(it)}));
    let mut body = json!({"attendees": Value::from_iter(people)});
    if world.has(Feature::Questions) {
        body["answers"] = json!({"purpose": "Interview"});
    }
    let changed = world.call(who, format!("PATCH {path}"), body).await?;
    let holds = changed.status.is_success() || !names.is_empty() || !world.user(who).is_active();
    Law::GivingBack.require(holds, "removing attendees is refused", &changed.text)?;

    let seen = world.get(member, "/bookings?attending=true").await?;
    let holds = !seen.text.contains("Interview") && !seen.text.contains(&email(OUTSIDER));
    Law::Rights.require(holds, "an attendee reads the organiser's details", &seen.text)?;
    let is_listed = items(&seen.body["items"]).iter().any(|it| it["id"] == booking.id.to_string());
    let holds = !is_listed || names.contains(&member) || !changed.status.is_success();
    Law::Rights.require(holds, "a removed attendee sees the meeting", &seen.text)?;
    if is_listed && world.rng.one_in(3) {
        let declined = world.call(member, format!("DELETE {path}/attendance"), Value::Null).await?;
        Law::GivingBack.require(
            declined.status.is_success(),
            "declining an invitation is refused",
            declined.text,
        )?;
    } else if world.rng.one_in(3) {
        world.call("fred", format!("POST {path}/attendees/0/check-in"), Value::Null).await?;
    }
    Ok(())
}

/// A visitor is known only to the host and to staff.
pub(super) async fn expect_visitor(world: &mut World) -> Checked {
    let host = world.pick_member();
    let other = world.pick_member();
    let body = json!({"name": "Vic", "expected_at": rfc3339(world.pick_interval().starts())});
    let made = world.call(host, "POST /spaces/spree/visitors", body).await?;
    let Some(id) = made.body["id"].as_str() else {
        return Ok(());
    };
    world.call("fred", format!("POST /visitors/{id}/check-in"), Value::Null).await?;
    let is_seen = world.get(other, "/spaces/spree/visitors").await?.text.contains(id);
    let removed = world.call(other, format!("DELETE /visitors/{id}"), Value::Null).await?;
    let is_removed = removed.status.is_success();
    Law::GivingBack.require(
        is_removed || other != host,
        "a host cannot remove a visitor",
        &removed.text,
    )?;
    let has_right = other == host || world.manages_space(other, world.space().id);
    Law::Rights.require(
        has_right || !(is_seen || is_removed),
        "a member reaches another's visitor",
        other,
    )
}

/// A request that is accepted holds nothing, can be confirmed at once, and can be withdrawn while
/// it is pending.
pub(super) async fn ask_as_outsider(world: &mut World) -> Checked {
    let desk = world.pick_desk();
    let interval = world.pick_interval();
    let before = world.bookings();
    let desk =
        super::invitations::pick_room(world).filter(|_| world.rng.chance(0.8)).unwrap_or(desk);
    let answers =
        if world.has(Feature::Questions) { json!({"purpose": "Interview"}) } else { json!({}) };
    let address = email(&format!("client{}", world.rng.next()));
    let body = json!({"desk": desk.id.to_string(), "name": "Client", "email": address, "answers": answers});
    let asked = world.call("", "POST /spaces/spree/requests", merged(body, span(interval))).await?;
    Law::Rights.require(
        world.bookings() == before,
        "an unconfirmed request holds a room",
        &asked.text,
    )?;
    let mut emails = std::iter::from_fn(|| world.app.take_email());
    let Some((_, token)) =
        asked.status.is_success().then(|| emails.find(|it| it.0 == address)).flatten()
    else {
        return Ok(());
    };
    let own = desk.room().and_then(|it| it.public_requests);
    let is_open =
        own.unwrap_or(world.has(Feature::PublicRequests)) && desk.kind() == DeskKind::Room;
    Law::Rights.require(is_open, "the public asks for a place that is not open to it", desk)?;
    let made = world.call("", "POST /requests/confirm", json!({"token": token})).await?;
    Law::Offers.require(
        made.body["approval"] == "pending",
        "an accepted request is not confirmed",
        &made.text,
    )?;
    if world.rng.one_in(3) {
        let gone = world.call("", "POST /requests/withdraw", json!({"token": token})).await?;
        Law::GivingBack.require(
            gone.body["status"] == "cancelled",
            "withdrawing a request is refused",
            gone.text,
        )?;
    } else if interval.starts().ms_since(world.now()) < 36 * HOUR_MS
        && !made.body["check_in"].is_null()
    {
        let approved = world
            .call(
                "operator",
                format!("POST /bookings/{}/approve", text(&made.body["id"])),
                Value::Null,
            )
            .await?;
        world.wait_until(interval.starts()).await;
        let came = world.call("", "POST /requests/check-in", json!({"token": token})).await?;
        Law::Offers.require(
            came.status.is_success(),
            "an approved requester cannot check in",
            (approved.text, came.text),
        )?;
    }
    Ok(())
}

/// All upcoming dates of a series change, or none.
pub(super) async fn change_series(world: &mut World) -> Checked {
    let now = world.now();
    let desk = world.pick_desk().id;
    let hour = world.rng.between(9, 15);
    let is_upcoming = |it: &Booking| it.is_active() && it.interval.starts() > now;
    let picked = world.pick_booking(|it| it.series.is_some() && is_upcoming(it));
    let Some((who, series)) = picked.and_then(|it| world.name_of(it.user).zip(it.series)) else {
        return Ok(());
    };
    let start = world.rng.chance(0.5).then(|| format!("{hour:02}:00"));
    let body = json!({"desk": desk.to_string(), "start_time": start});
    let before = world.bookings();
    let response = world.call(who, format!("PATCH /bookings/series/{series}"), body).await?;
    if !response.status.is_success() {
        let kind = format!("a series changes despite {}", text(&response.body["code"]));
        return Law::GivingBack.require(world.bookings() == before, kind, response.text);
    }
    for old in before.iter().filter(|it| it.series == Some(series)) {
        let new = world.app.look(|store| query::booking(store, old.id)).expect("it stays");
        let holds = if is_upcoming(old) {
            new.is_active() && (new.desk, new.series) == (desk, old.series)
        } else {
            new == *old
        };
        Law::GivingBack.require(holds, "the wrong dates of a series change", (old, &new))?;
        check_change(world, who, old, &new)?;
    }
    Ok(())
}

/// All upcoming dates of a series go to the new user as they are, or none does.
pub(super) async fn hand_over_series(world: &mut World) -> Checked {
    let now = world.now();
    let is_upcoming = |booking: &Booking| booking.is_active() && booking.interval.starts() > now;
    let picked = world.pick_booking(|booking| booking.series.is_some() && is_upcoming(booking));
    let Some(series) = picked.and_then(|booking| booking.series) else {
        return Ok(());
    };

    let successor = world.pick_member();
    let user = world.user(successor).id;
    let before = world.bookings();
    let body = json!({"user": user.to_string()});
    let response = world.call("ada", format!("PATCH /bookings/series/{series}"), body).await?;

    for old in before.iter().filter(|booking| booking.series == Some(series)) {
        let new = world.app.look(|store| query::booking(store, old.id)).expect("it stays");
        let is_handed_over = response.status.is_success() && is_upcoming(old);
        let holds = if is_handed_over {
            new.is_active() && (new.user, new.desk, new.interval) == (user, old.desk, old.interval)
        } else {
            new == *old || response.status.is_success() && !old.is_active() && !new.is_active()
        };
        Law::GivingBack.require(holds, "a handover changes the wrong dates", (old, &new))?;
    }
    Ok(())
}

/// A member's change needs a new approval exactly if it adds something.
pub(super) fn check_change(world: &World, who: &str, old: &Booking, new: &Booking) -> Checked {
    if old.as_approved().is_some_and(|it| it.desk == new.desk && it.interval.covers(new.interval)) {
        return Law::GivingBack.require(
            !new.is_pending(),
            "taking a change back needs approval",
            new,
        );
    }
    if new.desk == old.desk && old.interval.covers(new.interval) {
        let holds = old.approval.map(Approval::name) == new.approval.map(Approval::name);
        return Law::GivingBack.require(holds, "giving back changes the approval", new);
    }
    let holds = new.is_pending() || !needs_approval(world, new) || world.manages(who, new);
    Law::Rights.require(holds, "a change avoids approval", new)
}
