//! The Undo of a new booking: who may take one back, and for how long.
//!
//! It is free whatever the cancellation deadline says, so it must not give away time at a desk. A
//! booking that is running can therefore be undone once a day, and no booking can once it has
//! opened a door.

use super::booking::Booking;
use crate::{
    View,
    authorization::authority,
    command::Actor,
    gate,
    ids::{BookingId, DeviceId, index_of},
    instant::{Instant, MINUTE_MS},
    keys,
    ledger::EventKind,
    query,
    store::Store,
};

/// How long after making a booking its maker can undo it.
pub const MAKER_UNDO_WITHIN_MS: u64 = 2 * MINUTE_MS;

/// The last moment of a booking's Undo.
#[must_use]
pub fn deadline(booking: &Booking) -> Instant {
    booking.created_at.plus_ms(MAKER_UNDO_WITHIN_MS)
}

/// Whether a booking is new enough for an Undo, and has opened no door.
#[must_use]
pub fn is_open(View { store, now, format }: View<'_>, booking: &Booking) -> bool {
    gate::LETS_MAKERS_UNDO.is_enabled(format)
        && now <= deadline(booking)
        && booking.is_active()
        && booking.interval.ends() > now
        && !keys::OPENED_DOOR.contains(store, booking.id)
}

/// The bookings that `actor` made together with this one: itself, its series or its group. The list
/// is empty if `actor` did not make this one.
fn made_with(store: &dyn Store, actor: Actor, id: BookingId) -> Vec<BookingId> {
    let index = index_of(id.number());

    let mut made = Vec::new();
    let mut promoted = Vec::new();
    for event in query::events_of_entry(store, index) {
        match event.kind {
            EventKind::Booked { booking, .. } if event.actor == actor => made.push(booking),
            EventKind::Promoted { booking, .. } | EventKind::HeldFor { booking, .. } => {
                promoted.push(booking);
            }
            _ => {}
        }
    }

    // The same entry may have promoted somebody from the waitlist. Such a booking has no maker.
    made.retain(|booking| index_of(booking.number()) == index && !promoted.contains(booking));
    if made.contains(&id) { made } else { Vec::new() }
}

/// The bookings that an Undo of this one by `actor` cancels; `None` if they may not undo it.
#[must_use]
pub fn by_maker(view: View<'_>, actor: Actor, id: BookingId) -> Option<Vec<Booking>> {
    let authority = authority(view.store, actor).ok()?;
    let made = made_with(view.store, actor, id)
        .into_iter()
        .filter_map(|id| query::booking(view.store, id));
    let remaining = Vec::from_iter(made.filter(|booking| booking.cancelled_at.is_none()));

    // A user can undo one running booking a day. Staff have no such limit.
    let exceeds_daily_limit = |booking: &Booking| {
        booking.is_running(view.now)
            && !authority.manages(booking.space)
            && keys::RUNNING_UNDO.get(view.store, booking.user) == Some(booking.local.date)
    };
    let is_allowed =
        remaining.iter().all(|booking| is_open(view, booking) && !exceeds_daily_limit(booking));
    (is_allowed && !remaining.is_empty()).then_some(remaining)
}

/// Whether a display may undo a booking. Anybody can stand in front of it, so it undoes its own
/// bookings only, and one for each room and slot.
#[must_use]
pub fn is_open_at_display(view: View<'_>, display: DeviceId, booking: &Booking) -> bool {
    let was_made_here = || {
        let mut events = query::events_of_entry(view.store, index_of(booking.id.number()));
        events.any(|event| event.kind == EventKind::DeviceUsed { device: display })
            && !made_with(view.store, Actor::System, booking.id).is_empty()
    };

    is_open(view, booking)
        && keys::DISPLAY_UNDO.get(view.store, booking.desk) != Some(booking.interval.starts())
        && was_made_here()
}
