//! The exemptions of a change: it is judged on the time and the desk that it adds.
//!
//! A booking can break a rule that was set after it was made, or that imports skip. From format 8
//! on, its user may still shorten it, and may change it in any way that breaks the rule no further.

use std::cmp::Reverse;

use super::{Case, Rule, ZoneContext};
use crate::model::{Booking, Rules};
use crate::store::keys;
use crate::values::{Added, DeskId, Interval, gate};

/// Whether a booking that moves to this desk and interval only gives time back.
pub(crate) fn only_shrinks(booking: &Booking, desk: DeskId, interval: Interval) -> bool {
    booking.desk == desk && booking.interval.covers(interval)
}

/// The weight of a booking that moves to this desk and interval, where `of_desk` is the desk's
/// present one. An extension does not make the time that was booked dearer.
pub(crate) fn charge_percent_after(
    booking: &Booking,
    (desk, interval): (DeskId, Interval),
    of_desk: Added<10, u16>,
) -> Added<10, u16> {
    let stays = booking.desk == desk && booking.interval.overlaps(interval);
    let is_cheaper = booking.charge_percent.unwrap_or(100) < of_desk.unwrap_or(100);
    if only_shrinks(booking, desk, interval) || (stays && is_cheaper) {
        booking.charge_percent
    } else {
        of_desk
    }
}

impl<'a> Case<'a> {
    /// The booking that moves, in the formats that judge a change on what it adds. In older ones
    /// it is `None`, which turns the exemptions of this file off.
    pub(super) fn changed_booking(&self) -> Option<&'a Booking> {
        if gate::JUDGES_CHANGES_ON_WHAT_THEY_ADD.is_enabled(self.format) {
            self.moving_booking()
        } else {
            None
        }
    }

    /// Whether the candidate is a change that only gives time back, in any format.
    pub(super) fn only_shrinks(&self) -> bool {
        self.moving_booking()
            .is_some_and(|booking| only_shrinks(booking, self.desk.id, self.interval()))
    }

    /// Whether a change may break this rule, because the booking breaks it as much already.
    ///
    /// The quotas, the buffer and assigned desks have further exemptions in their own functions.
    pub(super) fn is_excused(&self, rule: Rule) -> bool {
        let Some(old) = self.changed_booking() else {
            return false;
        };
        let new = self.interval();

        // A move to a desk with a different limit is held to that limit.
        let has_same = |limit: fn(&Rules) -> Option<u32>| {
            self.limits_before(old).is_some_and(|before| limit(&before) == limit(&self.limits))
        };

        match rule {
            Rule::SpaceOpen
            | Rule::DeskActive
            | Rule::OpenBookings
            | Rule::HoursPerDay
            | Rule::HoursPerWeek
            | Rule::HoursPerMonth
            | Rule::UserFree => self.only_shrinks(),
            Rule::MinimumNotice => {
                old.interval.contains(new.starts())
                    && has_same(|limits| Some(limits.minimum_notice_minutes))
            }
            Rule::DaysAhead => {
                old.interval.covers(new) && has_same(|limits| Some(limits.days_ahead.into()))
            }
            Rule::LongestBooking => {
                old.interval.covers(new)
                    && has_same(|limits| limits.longest_slots.map(u32::from))
                    && !self.is_stricter_than_before(|_, slot| Some(Reverse(slot)))
            }
            // A booking that meets the minimum must still meet it after the change, or the minimum
            // could be bypassed.
            Rule::ShortestBooking => {
                old.interval.overlaps(new)
                    && self.limits.shortest_slots.is_some_and(|min| old.slots < min)
                    && has_same(|limits| limits.shortest_slots.map(u32::from))
                    && !self.is_stricter_than_before(|_, slot| Some(slot))
            }
            _ => false,
        }
    }

    /// Whether the candidate moves to a place where a limit is stricter than at its present one.
    /// `strictness` gets the limits of each place, and the minutes of its slots.
    pub(super) fn is_stricter_than_before<T: Ord>(
        &self,
        strictness: impl Fn(&Rules, u32) -> Option<T>,
    ) -> bool {
        let old = self.moving_booking().and_then(|old| keys::DESK.get(self.store, old.desk));
        let Some(old) = old.filter(|_| gate::HOLDS_MOVES_TO_THEIR_TARGET.is_enabled(self.format))
        else {
            return false;
        };

        let before = ZoneContext::of_desk(self.store, &old);
        let slot_minutes_before = before.space.details.slot_minutes_in(Some(&before.zone));
        strictness(&self.limits, self.slot_minutes().into())
            > strictness(&before.limits(), slot_minutes_before.into())
    }

    /// The limits at the booking's present desk, if that is of the candidate's space and kind.
    fn limits_before(&self, old: &Booking) -> Option<Rules> {
        let desk = keys::DESK.get(self.store, old.desk)?;
        if desk.space != self.desk.space || desk.kind() != self.desk.kind() {
            return None;
        }
        Some(keys::zone_rules::limits_of_desk(self.store, &self.context.space, &desk))
    }

    /// The time that the changed booking has at the candidate's desk already.
    fn old_time_at_desk(&self) -> Option<Interval> {
        let old = self.changed_booking()?;
        (old.desk == self.desk.id).then_some(old.interval)
    }

    /// The parts of the interval that the booking does not have at this desk yet.
    pub(super) fn added_time(&self) -> impl Iterator<Item = Interval> + use<> {
        let parts = match self.old_time_at_desk() {
            Some(old) => self.interval().without(old),
            None => [Some(self.interval()), None],
        };
        parts.into_iter().flatten()
    }

    /// Whether the candidate is nearer to a neighbour at its desk than the changed booking was.
    pub(super) fn comes_closer_to(&self, neighbour: Interval) -> bool {
        let new = self.interval();

        // A new booking, or one that comes from another desk or time, has no distance to keep.
        let Some(old) = self.old_time_at_desk().filter(|old| old.overlaps(new)) else {
            return true;
        };

        if neighbour.starts() < new.starts() {
            new.starts() < old.starts()
        } else {
            new.ends() > old.ends()
        }
    }
}
