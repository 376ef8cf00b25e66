//! The Undo of a new booking or of a move: who may take one back, and for how long.
//!
//! It is free whatever the cancellation deadline says, so it must not give away time at a desk. A
//! booking that is running can therefore be undone once a day, and no booking can once it has
//! opened a door.

use crate::model::{Actor, Booking, Event, EventKind, LastMove, MAKER_UNDO_WITHIN_MS, Refusal};
use crate::rules::authorization::{authority, user_booked_for};
use crate::store::{Store, View, keys, lookups};
use crate::values::ids::index_of;
use crate::values::{BookingId, DeviceId, Instant, gate};

/// The last moment of a booking's Undo.
pub fn deadline(booking: &Booking) -> Instant {
    booking.created_at.plus_ms(MAKER_UNDO_WITHIN_MS)
}

/// Whether a booking is new enough for an Undo, and has opened no door.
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
    for event in lookups::events_of_entry(store, index) {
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

/// Whether `actor` has made a booking, perhaps for somebody else.
pub fn is_maker(store: &dyn Store, actor: Actor, id: BookingId) -> bool {
    !made_with(store, actor, id).is_empty()
}

/// The bookings that an Undo of this one by `actor` cancels; `None` if they may not undo it.
pub fn by_maker(view: View<'_>, actor: Actor, id: BookingId) -> Option<Vec<Booking>> {
    let authority = authority(view.store, actor).ok()?;
    let made = made_with(view.store, actor, id)
        .into_iter()
        .filter_map(|id| lookups::booking(view.store, id));
    let remaining = Vec::from_iter(made.filter(|booking| booking.cancelled_at.is_none()));

    // A user can undo one running booking a day. Staff have no such limit.
    let exceeds_daily_limit = |booking: &Booking| {
        booking.is_running(view.now)
            && !authority.manages(booking.space)
            && keys::RUNNING_UNDO.get(view.store, booking.user) == Some(booking.local.date)
    };
    let is_allowed = remaining.iter().all(|booking| {
        is_open(view, booking)
            && !exceeds_daily_limit(booking)
            && !is_handed_over(view, actor, booking)
    });
    (is_allowed && !remaining.is_empty()).then_some(remaining)
}

/// Whether a date of a series now belongs to somebody for whom its maker may not book.
fn is_handed_over(view: View<'_>, maker: Actor, booking: &Booking) -> bool {
    booking.series.is_some()
        && maker != Actor::Member(booking.user)
        && gate::RETRIES_REFUSED_DATES.is_enabled(view.format)
        && user_booked_for(view.store, maker, Some(booking.user), booking.desk).is_err()
}

/// Whether a display may undo a booking. Anybody can stand in front of it, so it undoes its own
/// bookings only, and one for each room and slot.
pub fn is_open_at_display(view: View<'_>, display: DeviceId, booking: &Booking) -> bool {
    let was_made_here = || {
        let mut events = lookups::events_of_entry(view.store, index_of(booking.id.number()));
        events.any(|event| event.kind == EventKind::DeviceUsed { device: display })
            && !made_with(view.store, Actor::System, booking.id).is_empty()
    };

    is_open(view, booking)
        && keys::DISPLAY_UNDO.get(view.store, booking.desk) != Some(booking.interval.starts())
        && was_made_here()
}

impl LastMove {
    /// Whether `actor` has made the move, and the booking is still as that left it.
    fn is_open(&self, view: View<'_>, actor: Actor) -> bool {
        let Some(booking) = lookups::booking(view.store, self.before.id) else {
            return false;
        };
        // A waiting change can return only while its approved place is still reserved.
        let has_reservation =
            self.before.approved_as.is_none() || self.before.approved_as == booking.approved_as;

        let is_in_time = if self.is_end() {
            booking.index == self.index && self.before.interval.ends() > view.now
        } else {
            booking.interval.starts().min(self.before.interval.starts()) > view.now
        };

        self.actor == actor
            && view.now <= self.deadline()
            && booking.is_active()
            && (booking.desk, booking.interval) == self.to
            && is_in_time
            && has_reservation
    }
}

/// Whether a booking has moved so recently that an Undo means the move, and not the booking itself.
pub fn has_just_moved(store: &dyn Store, booking: &Booking) -> bool {
    let is_move = |event: Event| matches!(event.kind, EventKind::Moved { booking: id, .. } if id == booking.id);
    keys::LAST_MOVE.get(store, booking.id).is_some()
        || lookups::events_of_entry(store, booking.index).any(is_move)
}

/// The moves that an Undo of this booking's last one takes back: that one, or all of a change of
/// its series. There are none if it has been undone already.
///
/// # Errors
/// `actor` has not made it, it is too old, or something has changed since.
pub fn moves_by(view: View<'_>, actor: Actor, booking: &Booking) -> Result<Vec<LastMove>, Refusal> {
    let store = view.store;
    let own = keys::LAST_MOVE.get(store, booking.id).ok_or(Refusal::TooLateToUndo)?;
    if own.is_undone && own.actor == actor {
        return Ok(Vec::new());
    }

    let index = own.index;
    let mut moves = vec![own];
    if let Some(series) = booking.series.and_then(|id| keys::SERIES.get(store, id))
        && let Some(moved) = keys::LAST_SERIES_MOVE.get(store, series.id)
        && moved.index == index
    {
        if series.intent.as_ref().is_none_or(|intent| intent.version != moved.version) {
            return Err(Refusal::TooLateToUndo);
        }
        let all = series.bookings().filter_map(|id| keys::LAST_MOVE.get(store, id));
        moves = all.filter(|last| last.index == index).collect();
    }

    if !moves.iter().all(|last| last.is_open(view, actor)) {
        return Err(Refusal::TooLateToUndo);
    }
    Ok(moves)
}
