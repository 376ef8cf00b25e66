//! The rules for giving up a booking's place, by cancelling, declining or moving it.

use super::{Case, Moving, Verdict, require};
use crate::model::{Actor, Approval, Booking, EventKind, HOLD_MS, Refusal};
use crate::store::{Store, View, keys, lookups};
use crate::values::ids::index_of;
use crate::values::{Instant, MINUTE_MS, gate};

/// How long after its start a booking can be declined where nobody checks in. Otherwise a desk
/// could be used and then given back.
const DECLINE_MS: u64 = 30 * MINUTE_MS;

/// Checks that a booking can be changed at all.
///
/// # Errors
/// It is cancelled, or it has started.
pub(crate) fn may_change(booking: &Booking, now: Instant) -> Result<(), Refusal> {
    if booking.cancelled_at.is_some() {
        return Err(Refusal::BookingCancelled);
    }
    if booking.interval.starts() <= now {
        return Err(Refusal::AlreadyStarted);
    }
    Ok(())
}

/// Checks that a booking can be moved at all. Unlike [`may_change`], it accepts a running booking.
///
/// # Errors
/// It is cancelled, or it has started and is not running.
pub(crate) fn may_move(
    booking: &Booking,
    View { now, format, .. }: View<'_>,
) -> Result<(), Refusal> {
    if gate::ALLOWS_RUNNING_BOOKINGS.is_enabled(format) && booking.is_running(now) {
        return Ok(());
    }
    may_change(booking, now)
}

/// Checks that a booking's cancellation deadline has not passed.
///
/// # Errors
/// It starts too soon.
pub(crate) fn may_give_up(
    store: &dyn Store,
    booking: &Booking,
    now: Instant,
) -> Result<(), Refusal> {
    // While a change waits for approval, the deadline is that of the approved place.
    if let Some(approved) = booking.as_approved() {
        return may_give_up(store, &approved, now);
    }

    let minutes = cancel_notice_minutes(store, booking);
    let left_ms = booking.interval.starts().ms_since(now);
    if left_ms < u64::from(minutes) * MINUTE_MS {
        return Err(Refusal::TooLateToCancel { minutes });
    }
    Ok(())
}

/// The end of the slots that are still charged if a member gives up the rest of a running booking
/// now: those within the cancellation deadline. `None` where there is no deadline.
pub fn charged_after_leaving(view: View<'_>, booking: &Booking) -> Option<Instant> {
    if !gate::CHARGES_LATE_LEAVING.is_enabled(view.format) {
        return None;
    }
    let notice_ms = u64::from(cancel_notice_minutes(view.store, booking)) * MINUTE_MS;
    if notice_ms == 0 {
        return None;
    }

    let slots = booking.charged();
    let slot_ms = (slots.length_ms() / u64::from(booking.slots.max(1))).max(MINUTE_MS);
    let minute = view.now.minus_ms(view.now.as_ms() % MINUTE_MS);
    let deadline_ms = minute.plus_ms(notice_ms).ms_since(slots.starts());
    let until = slots.starts().plus_ms(deadline_ms.next_multiple_of(slot_ms));
    Some(until.min(slots.ends()))
}

/// How many minutes before its start a booking's cancellation deadline is.
pub fn cancel_notice_minutes(store: &dyn Store, booking: &Booking) -> u32 {
    // A hold or a request is not certain yet, and others may be waiting. An unavailable booking
    // cannot be used as it was made.
    let is_tentative = booking.hold.is_some() || booking.approval.get() == Some(Approval::Pending);
    if is_tentative || booking.unavailable.is_some() {
        return 0;
    }

    let desk = keys::DESK.get(store, booking.desk).expect("a booked desk is never deleted");
    let space =
        keys::space::get_shared(store, booking.space).expect("a booked space is never deleted");
    keys::zone_rules::limits_of_desk(store, &space, &desk).cancel_notice_minutes
}

/// Whether the caller can decline a booking that they did not choose as it is:
///
/// - a booking that has become unavailable,
/// - a seat in somebody else's group, or
/// - a desk that the waitlist gave them too late to cancel.
///
/// Declining is possible after the cancellation deadline and even after the start, but not after
/// check-in.
pub fn may_decline(View { store, now, format }: View<'_>, actor: Actor, booking: &Booking) -> bool {
    if !gate::LETS_SEATS_BE_DECLINED.is_enabled(format) || actor != Actor::Member(booking.user) {
        return false;
    }
    if !booking.is_active() || booking.checked_in_at.is_some() {
        return false;
    }
    if now.ms_since(booking.interval.starts()) >= decline_period_ms(booking, format) {
        return false;
    }

    is_unusable(booking)
        || is_unaccepted_seat(store, booking)
        || (gate::LETS_LATE_PROMOTIONS_BE_DECLINED.is_enabled(format)
            && was_promoted_late(store, booking))
}

/// Whether a booking is unavailable, and cannot have been used before that. One that staff closed
/// while it ran may have been, unless its check-in is still missing.
fn is_unusable(booking: &Booking) -> bool {
    let may_be_used = booking.is_closed_by_staff.is_some() && booking.check_in.is_none();
    booking.unavailable.is_some() && !may_be_used
}

/// Whether a booking that is made now would leave its user less than the time of a hold to cancel.
pub(crate) fn is_too_late_to_cancel(notice_minutes: u32, starts: Instant, now: Instant) -> bool {
    starts.ms_since(now) < u64::from(notice_minutes) * MINUTE_MS + HOLD_MS
}

/// How long after its start a booking can still be declined, in milliseconds.
fn decline_period_ms(booking: &Booking, format: u32) -> u64 {
    let length_ms = booking.interval.length_ms();
    if booking.check_in.is_some() || is_unusable(booking) {
        return length_ms;
    }

    // Without check-in, nothing shows whether the desk was used, so the period is short.
    let slot_ms = booking.charged().length_ms() / u64::from(booking.slots.max(1));
    if gate::LETS_LATE_PROMOTIONS_BE_DECLINED.is_enabled(format) {
        slot_ms.min(DECLINE_MS)
    } else {
        slot_ms
    }
}

/// Whether a booking is a seat in somebody else's group, which its user has not accepted.
fn is_unaccepted_seat(store: &dyn Store, booking: &Booking) -> bool {
    let group = booking.group.and_then(|id| keys::GROUP.get(store, id));
    booking.accepted.is_none() && group.is_some_and(|group| group.organiser != booking.user)
}

/// Whether the waitlist made a booking so late that its user had less than the time of a hold to
/// cancel it, and it has not moved since.
fn was_promoted_late(store: &dyn Store, booking: &Booking) -> bool {
    let notice_minutes = cancel_notice_minutes(store, booking);
    if !is_too_late_to_cancel(notice_minutes, booking.interval.starts(), booking.created_at) {
        return false;
    }

    // A booking does not record how or where it was made. Its id names the log entry that made it,
    // and the events of that entry tell both.
    let events = || lookups::events_of_entry(store, index_of(booking.id.number()));
    let was_promoted = events().any(
        |event| matches!(event.kind, EventKind::Promoted { booking: id, .. } if id == booking.id),
    );
    let booked_at_present_place =
        EventKind::Booked { booking: booking.id, desk: booking.desk, interval: booking.interval };
    was_promoted && events().any(|event| event.kind == booked_at_present_place)
}

/// The three rules about the booking that moves. A new booking satisfies them all.
impl Case<'_> {
    pub(super) fn not_cancelled(&self) -> Verdict {
        let is_cancelled =
            self.moving_booking().is_some_and(|booking| booking.cancelled_at.is_some());
        require(!is_cancelled, || Refusal::BookingCancelled)
    }

    pub(super) fn not_begun(&self) -> Verdict {
        let Some(booking) = self.moving_booking() else {
            return Verdict::Satisfied;
        };
        if self.running_booking().is_some() {
            return require(self.continues(booking), || Refusal::AlreadyStarted);
        }

        match may_change(booking, self.now) {
            Ok(()) => Verdict::Satisfied,
            // `not_cancelled` reports this one.
            Err(Refusal::BookingCancelled) => Verdict::Open,
            Err(refusal) => Verdict::Broken(refusal),
        }
    }

    pub(super) fn cancel_deadline(&self) -> Verdict {
        let Some(Moving { booking, at_any_time, .. }) = self.candidate.moving else {
            return Verdict::Satisfied;
        };
        if self.running_booking().is_some() {
            return Verdict::Satisfied;
        }

        // One of the two rules above reports a booking that is cancelled or has started.
        if may_change(booking, self.now).is_err() {
            return Verdict::Open;
        }

        // The deadline is about giving time up, which an extension does not do.
        let only_extends = booking.desk == self.desk.id && self.interval().covers(booking.interval);
        if at_any_time || only_extends {
            return Verdict::Satisfied;
        }

        match may_give_up(self.store, booking, self.now) {
            Ok(()) => Verdict::Satisfied,
            Err(refusal) => Verdict::Broken(refusal),
        }
    }
}
