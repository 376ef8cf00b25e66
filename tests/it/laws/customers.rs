//! Staff book series for outside customers, and correct, merge and erase them, among all features.

use jiff::ToSpan;
use mesto_booking::Interval;
use mesto_booking::model::Booking;
use mesto_booking::values::HOUR_MS;
use serde_json::{Value, json};

use super::world::{World, merged, span, text};
use super::{Checked, Law, exceptions};

const NAMES: [&str; 3] = ["Customer", "School", "Choir"];

/// The series may lie outside the opening hours. None of its dates may overlap another booking.
pub(super) async fn book_series(world: &mut World) -> Checked {
    let starts = world.pick_interval().starts().plus_ms(*world.rng.pick(&[0, 6, 12]) * HOUR_MS);
    let interval = Interval::new(starts, starts.plus_ms(2 * HOUR_MS)).expect("in order");
    let until = world.date_of(starts) + 2.days();

    let body = json!({
        "desk": world.pick_desk().id.to_string(), "every": "day", "until": until.to_string(),
        "guest": {"name": world.rng.pick(&NAMES)}, "without_host": true,
        "override_rules": world.rng.one_in(2),
    });
    world.call("ada", "POST /bookings/series", merged(body, span(interval))).await?;
    exceptions::require_no_overlap(world)
}

/// A correction or a merge changes who pays, but no booking's time, place or state.
pub(super) async fn correct_or_merge(world: &mut World) -> Checked {
    let (Some(one), Some(other)) = (pick(world).await?, pick(world).await?) else {
        return Ok(());
    };
    let held = |world: &World| -> Vec<_> {
        let active = world.bookings().into_iter().filter(Booking::is_active);
        active.map(|booking| (booking.id, booking.desk, booking.interval)).collect()
    };
    let before = held(world);

    let name = *world.rng.pick(&NAMES);
    let customer = format!("/admin/customers/{}", text(&one["customer"]));
    let (request, body) = match world.rng.below(3) {
        0 => (format!("PATCH /bookings/{}", text(&one["id"])), json!({"guest": {"name": name}})),
        1 => (format!("PATCH {customer}"), json!({"name": name})),
        _ => (format!("POST {customer}/merge"), json!({"into": other["customer"]})),
    };
    world.call("ada", &request, body).await?;

    Law::GivingBack.require(held(world) == before, "a correction changes a booking", request)
}

pub(super) async fn erase(world: &mut World) -> Checked {
    let Some(booking) = pick(world).await? else {
        return Ok(());
    };
    let request = format!("DELETE /admin/customers/{}", text(&booking["customer"]));
    world.call("ada", request, Value::Null).await.map(drop)
}

/// An outside customer's booking, as staff read it.
async fn pick(world: &mut World) -> Checked<Option<Value>> {
    let Some(booking) = world.pick_booking(Booking::has_no_host) else {
        return Ok(None);
    };
    let shown = world.call("ada", format!("GET /bookings/{}", booking.id), Value::Null).await?;
    Ok(shown.body["customer"].is_string().then_some(shown.body))
}
