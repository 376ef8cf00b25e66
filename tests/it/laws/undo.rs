//! Law 1 for a new booking: only its maker can take it back, for two minutes and at no charge.

use mesto_booking::model::Booking;
use mesto_booking::query;
use mesto_service::{Context, Write};
use serde_json::json;

use super::{
    Checked, Law,
    world::{Name, World, email, merged, span, text},
};

/// Whether the Undo was offered, and whether it worked.
async fn undo_as(world: &mut World, who: Name, booking: &Booking) -> Option<(bool, bool)> {
    let service = &world.app.service;
    let caller = service.authenticate(world.token(who)).await.ok()?;
    let is_offered = service.undo_deadline(&caller, booking).is_some();
    let write = Write::unkeyed(&Context::new("undo"));
    let is_done = service.undo_own_booking(&caller, &write, booking.id).await.is_ok();
    world.log.push(format!("{who} undoes {} -> {is_done}", booking.id));
    Some((is_offered, is_done))
}

pub(super) async fn book_and_undo(world: &mut World) -> Checked {
    let member = world.pick_member();
    let staff = world.pick_staff();
    let other = world.pick_member();
    let maker = if world.rng.one_in(3) { staff } else { member };
    let desk = world.pick_desk();
    let interval = world.pick_interval();
    let body = json!({"desk": desk.id.to_string(), "user": email(member)});
    let made = world.call(maker, "POST /bookings", merged(body, span(interval))).await?;
    let id = text(&made.body["id"]).parse().ok();
    let stored = |world: &World| world.app.look(|store| query::booking(store, id?));
    let Some(booking) = stored(world) else {
        return Ok(());
    };
    if other != maker {
        let undone = undo_as(world, other, &booking).await.unwrap_or_default();
        Law::Rights.require(
            undone == (false, false),
            "another member undoes a booking",
            &booking,
        )?;
    }
    let is_late = world.rng.one_in(4);
    world.wait_until(world.now().plus_ms(if is_late { 121_000 } else { 60_000 })).await;
    // A running one has one Undo a day, and a request expires at its start.
    let is_upcoming = booking.interval.starts() > world.now();
    let Some((is_offered, is_done)) = undo_as(world, maker, &booking).await else {
        return Ok(());
    };
    Law::Offers.require(is_offered == is_done, "an Undo differs from its offer", &booking)?;
    Law::Rights.require(!is_late || !is_done, "an Undo works after two minutes", &booking)?;
    Law::GivingBack.require(is_done || is_late || !is_upcoming, "an Undo is refused", &booking)?;
    let is_cancelled = stored(world).is_some_and(|it| it.cancelled_at.is_some());
    Law::GivingBack.require(!is_done || is_cancelled, "an Undo leaves its booking", &booking)
}
