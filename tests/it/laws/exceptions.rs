//! Waivers, recorded visits, bookings beyond allowances or rules, and closing, among all features.

use mesto_booking::Interval;
use mesto_booking::model::Booking;
use mesto_booking::values::{DAY_MS, HOUR_MS};
use serde_json::{Value, json};

use super::{
    Checked, Law, terms,
    world::{World, email, merged, span, text},
};

pub(super) async fn waive(world: &mut World) -> Checked {
    let removes = world.rng.one_in(3);
    let staff = world.pick_staff();
    let Some(booking) =
        world.pick_booking(|it| it.cancelled_at.is_none() && it.is_waived() == removes)
    else {
        return Ok(());
    };
    world.may_add_excess = removes;
    let (method, body) =
        if removes { ("DELETE", Value::Null) } else { ("POST", json!({"reason": "Noise"})) };
    world.call(staff, format!("{method} /bookings/{}/waive", booking.id), body).await.map(drop)
}

pub(super) async fn book_as_staff(world: &mut World) -> Checked {
    let who = world.pick_member();
    let desk = world.pick_desk();
    let mut interval = world.pick_interval();
    let flag = *world.rng.pick(&["allow_overage", "record_visit"]);
    if flag == "record_visit" {
        let [starts, ends] = [interval.starts(), interval.ends()].map(|it| it.minus_ms(2 * DAY_MS));
        interval = Interval::new(starts, ends).expect("in order");
    }
    world.may_add_excess = true;
    let body = merged(
        json!({"desk": desk.id.to_string(), "user": email(who), flag: true}),
        span(interval),
    );
    world.call("ada", "POST /bookings", body).await.map(drop)
}

/// Staff book or move at any hour, and for up to a little more than the longest booking. Nothing
/// may overlap, and no rule that they can override may refuse.
pub(super) async fn book_anyway(world: &mut World) -> Checked {
    let usual = world.pick_interval();
    let starts = usual.starts().plus_ms(*world.rng.pick(&[0, 6, 12, 24 * 70]) * HOUR_MS);
    let length_ms = *world.rng.pick(&[1, 1, 2, 3, 3, 30, 168, 170]) * HOUR_MS;
    let interval = Interval::new(starts, starts.plus_ms(length_ms)).expect("in order");

    let desk = world.pick_desk().id.to_string();
    let body = merged(json!({"desk": desk, "override_rules": true}), span(interval));
    let open = world.pick_open_booking();
    let is_move = open.is_some() && world.rng.one_in(3);
    let moving = if is_move { open } else { None };
    let response = if let Some((booking, _)) = moving {
        world.call("ada", format!("PATCH /bookings/{}", booking.id), body).await?
    } else {
        let person = if world.rng.one_in(3) {
            json!({"guest": {"name": "Customer"}, "without_host": true})
        } else {
            json!({"user": email(world.pick_member())})
        };
        world.call("ada", "POST /bookings", merged(body, person)).await?
    };

    let code = text(&response.body["code"]);
    let overridable =
        ["outside_opening_hours", "closed", "too_short_notice", "too_far_ahead", "buffer_required"];
    let is_right = match code {
        "too_long" => length_ms >= 168 * HOUR_MS,
        _ => !overridable.contains(&code) && code != "too_short",
    };
    Law::GivingBack.require(is_right, "a rule does not give way to staff", &response.text)?;
    require_no_overlap(world)
}

pub(super) fn require_no_overlap(world: &World) -> Checked {
    let active: Vec<_> = world.bookings().into_iter().filter(Booking::is_active).collect();
    for one in active.iter().filter(|one| !one.overrides().is_empty()) {
        let mut others = active.iter().filter(|other| other.desk == one.desk && other.id != one.id);
        let overlap = others.find(|other| other.interval.overlaps(one.interval));
        Law::GivingBack.require(overlap.is_none(), "an override books twice", (one, overlap))?;
    }
    Ok(())
}

pub(super) async fn close_month(world: &mut World) -> Checked {
    let month = terms::current_month(world).previous().expect("a month");
    world
        .call("operator", format!("POST /admin/statements/{month}/close"), Value::Null)
        .await
        .map(drop)
}
