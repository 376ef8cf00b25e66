//! Booked time by kind of desk. Waived time does not count.

use crate::model::{ChargedPart, DeskKind};
use crate::values::{Instant, MINUTE_MS};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Used([OfKind; DeskKind::ALL.len()]);

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
struct OfKind {
    /// The member's own bookings and the guests', up to now.
    past_ms: [u64; 2],
    upcoming_ms: [u64; 2],
    days: u32,
}

impl Used {
    /// The figures of one payer's parts in one month, without no-shows.
    pub fn of(parts: &[ChargedPart], now: Instant) -> Used {
        let held = parts.iter().filter(|part| part.booking.released_index.is_none());
        Used::with_no_shows(held, now)
    }

    /// As [`Self::of`], and counts the no-shows that are charged.
    pub fn with_no_shows<'a>(
        parts: impl IntoIterator<Item = &'a ChargedPart>,
        now: Instant,
    ) -> Used {
        let now = now.minus_ms(now.as_ms() % MINUTE_MS);

        let mut used = Used::default();
        let mut date_bits = [0_u32; DeskKind::ALL.len()];
        for ChargedPart { booking, date, interval } in parts {
            let kind = booking.kind as usize;
            let whose = usize::from(booking.is_guest);
            let past_ms = now.ms_since(interval.starts()).min(interval.length_ms());
            used.0[kind].past_ms[whose] += past_ms;
            used.0[kind].upcoming_ms[whose] += interval.length_ms() - past_ms;

            // One bit for each day of the month, so that a date counts once.
            date_bits[kind] |= u32::from(!booking.is_guest) << date.day();
            used.0[kind].days = date_bits[kind].count_ones();
        }
        used
    }

    /// The member's own bookings of one kind, up to now.
    pub fn own_minutes(&self, kind: DeskKind) -> u64 {
        self.0[kind as usize].past_ms[0] / MINUTE_MS
    }

    /// The bookings of one kind that the member made for guests, up to now.
    pub fn guest_minutes(&self, kind: DeskKind) -> u64 {
        self.0[kind as usize].past_ms[1] / MINUTE_MS
    }

    /// The minutes booked in the rest of the month, for the member and for guests.
    pub fn upcoming_minutes(&self) -> u64 {
        self.0.iter().flat_map(|of_kind| of_kind.upcoming_ms).sum::<u64>() / MINUTE_MS
    }

    /// The member's own bookings of one kind, or the guests', in the whole month.
    pub fn booked_minutes(&self, kind: DeskKind, of_guests: bool) -> u64 {
        let of_kind = self.0[kind as usize];
        let whose = usize::from(of_guests);
        (of_kind.past_ms[whose] + of_kind.upcoming_ms[whose]) / MINUTE_MS
    }

    /// The local dates with one of the member's own bookings of a kind, upcoming ones included.
    pub fn days(&self, kind: DeskKind) -> u32 {
        self.0[kind as usize].days
    }

    pub fn is_empty(&self) -> bool {
        *self == Used::default()
    }

    /// Adds the figures of another payer.
    pub fn absorb(&mut self, other: &Used) {
        for (own, other) in self.0.iter_mut().zip(other.0) {
            own.days += other.days;
            for whose in [0, 1] {
                own.past_ms[whose] += other.past_ms[whose];
                own.upcoming_ms[whose] += other.upcoming_ms[whose];
            }
        }
    }
}
