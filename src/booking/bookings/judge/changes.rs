//! A change of a booking is judged on the time and the desk that it adds. All of it is from format 8 on.
//!
//! A booking can break a rule that came after it, or that an import does not ask. Its user may still shorten it, and may change it in
//! any way that breaks the rule no further.

use super::{Case, Rule, cancel_notice_minutes};
use crate::{
    View,
    bookings::{booking::Booking, waitlist::HOLD_MS},
    command::Actor,
    gate,
    ids::{DeskId, index_of},
    instant::{Interval, MINUTE_MS},
    keys,
    ledger::EventKind,
    query,
    spaces::layout::Rules,
    store::Store,
};

/// Whether a booking that moves to this desk and interval only gives time back.
pub(crate) fn only_shrinks(booking: &Booking, desk: DeskId, interval: Interval) -> bool {
    booking.desk == desk && booking.interval.covers(interval)
}

/// How long after its start a booking can be declined where nobody checks in. Otherwise a desk could be used and then given back.
const DECLINE_MS: u64 = 30 * MINUTE_MS;

/// Whether the caller can still decline a booking that they did not choose as it is: a seat in somebody else's group, a desk that the
/// waitlist gave too late to cancel, or one that has become unavailable. Neither the cancellation deadline nor its start binds them until
/// they check in.
#[must_use]
pub fn may_decline(View { store, now, format }: View<'_>, actor: Actor, booking: &Booking) -> bool {
    let is_seat = || {
        let group = booking.group.and_then(|id| keys::GROUP.get(store, id));
        booking.accepted.is_none() && group.is_some_and(|it| it.organiser != booking.user)
    };
    let is_current = gate::LETS_LATE_PROMOTIONS_BE_DECLINED.is_enabled(format);
    let length_ms = booking.interval.length_ms();
    let slot_ms = length_ms / u64::from(booking.slots.max(1));
    let period_ms = if booking.check_in.is_some() || booking.unavailable.is_some() {
        length_ms
    } else if is_current {
        slot_ms.min(DECLINE_MS)
    } else {
        slot_ms
    };
    gate::LETS_SEATS_BE_DECLINED.is_enabled(format)
        && actor == Actor::Member(booking.user)
        && booking.is_active()
        && booking.checked_in_at.is_none()
        && now.ms_since(booking.interval.starts()) < period_ms
        && (booking.unavailable.is_some()
            || is_seat()
            || is_current && was_promoted_late(store, booking))
}

/// Whether the waitlist made a booking so late that its user had less than the time of a hold to cancel it, and it has not moved.
fn was_promoted_late(store: &dyn Store, booking: &Booking) -> bool {
    let notice_ms = u64::from(cancel_notice_minutes(store, booking)) * MINUTE_MS;
    let recorded = |kind: &dyn Fn(&EventKind) -> bool| {
        query::events_of_entry(store, index_of(booking.id.number())).any(|it| kind(&it.kind))
    };
    let as_it_is =
        EventKind::Booked { booking: booking.id, desk: booking.desk, interval: booking.interval };
    booking.interval.starts().ms_since(booking.created_at) < notice_ms + HOLD_MS
        && recorded(
            &|kind| matches!(kind, EventKind::Promoted { booking: id, .. } if *id == booking.id),
        )
        && recorded(&|kind| *kind == as_it_is)
}

impl<'a> Case<'a> {
    /// The booking that moves, in the formats that judge a change on what it adds.
    pub(super) fn changed(&self) -> Option<&'a Booking> {
        let moving = self.candidate.moving?;
        gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD.is_enabled(self.format).then_some(moving.booking)
    }

    pub(super) fn only_shrinks(&self) -> bool {
        let moving = self.candidate.moving;
        moving.is_some_and(|moving| only_shrinks(moving.booking, self.desk.id, self.interval()))
    }

    /// Whether a change may break this rule, because the booking breaks it as much already. The quotas, the buffer and assigned desks
    /// have that in their own verdicts.
    pub(super) fn is_excused(&self, rule: Rule) -> bool {
        let Some(old) = self.changed() else {
            return false;
        };
        let new = self.interval();
        let keeps = |limit: fn(&Rules) -> Option<u32>| {
            self.limits_before(old).is_some_and(|before| limit(&before) == limit(&self.rules))
        };
        match rule {
            Rule::SpaceOpen
            | Rule::DeskActive
            | Rule::OpenBookings
            | Rule::HoursPerWeek
            | Rule::HoursPerMonth
            | Rule::UserFree => self.only_shrinks(),
            Rule::MinimumNotice => {
                old.interval.contains(new.starts()) && keeps(|it| Some(it.minimum_notice_minutes))
            }
            Rule::DaysAhead => old.interval.covers(new) && keeps(|it| Some(it.days_ahead.into())),
            Rule::LongestBooking => {
                old.interval.covers(new) && keeps(|it| it.longest_slots.map(u32::from))
            }
            // A booking that meets the minimum must still meet it after the change, or the minimum could be bypassed.
            Rule::ShortestBooking => {
                old.interval.overlaps(new)
                    && self.rules.shortest_slots.is_some_and(|min| old.slots < min)
                    && keeps(|it| it.shortest_slots.map(u32::from))
            }
            _ => false,
        }
    }

    /// The limits at the booking's present desk, if that is of the candidate's space and kind.
    fn limits_before(&self, old: &Booking) -> Option<Rules> {
        let desk = keys::DESK.get(self.store, old.desk)?;
        let is_alike = desk.space == self.desk.space && desk.kind() == self.desk.kind();
        is_alike.then(|| keys::zone_rules::limits_of_desk(self.store, &self.context.space, &desk))
    }

    /// The time at this desk that the user does not have yet.
    pub(super) fn added_time(&self) -> impl Iterator<Item = Interval> + use<> {
        let kept = self.changed().filter(|old| old.desk == self.desk.id);
        let parts = match kept {
            Some(old) => self.interval().without(old.interval),
            None => [Some(self.interval()), None],
        };
        parts.into_iter().flatten()
    }

    /// Whether the candidate is nearer to a neighbour at its desk than the booking that moves was.
    pub(super) fn comes_closer_to(&self, neighbour: Interval) -> bool {
        let new = self.interval();
        let old = self.changed().filter(|old| old.desk == self.desk.id);
        match old.map(|old| old.interval).filter(|old| old.overlaps(new)) {
            Some(old) if neighbour.starts() < new.starts() => new.starts() < old.starts(),
            Some(old) => new.ends() > old.ends(),
            None => true,
        }
    }
}
