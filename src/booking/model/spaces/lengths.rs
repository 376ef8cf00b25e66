//! The shortest and the longest booking, in minutes or as the older counts of slots.
//!
//! A limit is stored as it was stated. One in minutes outlasts a change of the slot length, and
//! [`Rules::on_grid`](super::rules::Rules::on_grid) derives the count by which a booking is judged.

use crate::values::{AddedChange, Change};
use serde::{Deserialize, Serialize};

/// One limit. With neither field it is inherited, and `Clear` lifts it. Only a request or a
/// response has both fields.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Length {
    pub slots: Change<u16>,
    pub minutes: AddedChange<12, u16>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lengths {
    pub longest: Length,
    pub shortest: Length,
}

/// Converts minutes to slots of some length.
type Rounding = fn(u16, u16) -> u16;

/// The longest booking is rounded down, but one slot can always be booked.
pub(super) fn most_slots(minutes: u16, slot_minutes: u16) -> u16 {
    (minutes / slot_minutes.max(1)).max(1)
}

pub(super) fn fewest_slots(minutes: u16, slot_minutes: u16) -> u16 {
    minutes.div_ceil(slot_minutes.max(1))
}

impl Length {
    pub const fn new(slots: Change<u16>, minutes: Change<u16>) -> Self {
        Self { slots, minutes: AddedChange(minutes) }
    }

    pub const fn of_slots(slots: Change<u16>) -> Self {
        Self::new(slots, Change::Keep)
    }

    pub fn is_own(self) -> bool {
        self != Self::default()
    }

    /// This limit, or `other` if this one is inherited.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        if self.is_own() { self } else { other }
    }

    /// The same limit in minutes, where slots have this length.
    #[must_use]
    pub fn in_minutes(self, slot_minutes: u16) -> Self {
        let counted = self.slots.map(|slots| slots.saturating_mul(slot_minutes));
        match self.minutes.or(counted) {
            Change::Clear => Self::of_slots(Change::Clear),
            minutes => Self::new(Change::Keep, minutes),
        }
    }

    /// Whether both fields are set, and say exactly the same.
    pub fn is_count_of(self, slot_minutes: u16) -> bool {
        let counted = self.slots.map(|slots| slots.saturating_mul(slot_minutes));
        counted.is_set() && counted == *self.minutes
    }

    /// Without a limit there are no minutes, so a client that then sets a count states it only once.
    fn shown(self, slot_minutes: u16, round: Rounding) -> Self {
        let slots = self.slots.or(self.minutes.map(|minutes| round(minutes, slot_minutes)));
        Self::new(slots, *self.in_minutes(slot_minutes).minutes)
    }

    /// Reduces a request to one field. A client may send back both, so the changed one wins.
    fn meant(self, stored: Self, shown: Self, [old, new]: [u16; 2]) -> Self {
        let keeps_slot = old == new;
        let has_same_slots = self.slots == shown.slots;
        let has_same_minutes = self.minutes.value() == shown.minutes.value();
        let by_minutes = Self::new(Change::Keep, *self.minutes).in_minutes(1);
        match (self.slots, *self.minutes) {
            (Change::Keep, _) => by_minutes,
            (_, Change::Keep) if has_same_slots && keeps_slot => stored,
            _ if has_same_slots && has_same_minutes && keeps_slot => stored,
            (slots, Change::Keep) => Self::of_slots(slots),
            (slots, _) if has_same_minutes && !has_same_slots => Self::of_slots(slots),
            (slots @ Change::Set(_), Change::Clear) if !has_same_slots => Self::of_slots(slots),
            // A copy of a place with a count has that count.
            (slots, _) if !shown.slots.is_set() && self.is_count_of(new) => Self::of_slots(slots),
            _ => by_minutes,
        }
    }
}

impl Lengths {
    #[must_use]
    pub fn map(self, change: impl Fn(Length) -> Length) -> Self {
        Self { longest: change(self.longest), shortest: change(self.shortest) }
    }

    /// Stored limits with both fields, as a response has them.
    #[must_use]
    pub fn shown(self, slot_minutes: u16) -> Self {
        Self {
            longest: self.longest.shown(slot_minutes, most_slots),
            shortest: self.shortest.shown(slot_minutes, fewest_slots),
        }
    }

    /// The limits to store for this request, which replaces `stored` and perhaps the slot length.
    #[must_use]
    pub fn meant(self, stored: Self, old_slot_minutes: u16, new_slot_minutes: u16) -> Self {
        let shown = stored.shown(old_slot_minutes);
        let slot_minutes = [old_slot_minutes, new_slot_minutes];
        Self {
            longest: self.longest.meant(stored.longest, shown.longest, slot_minutes),
            shortest: self.shortest.meant(stored.shortest, shown.shortest, slot_minutes),
        }
    }
}
