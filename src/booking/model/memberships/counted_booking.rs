//! A booking as a member's month counts it.

use crate::model::{Booking, DeskKind};
use crate::values::ids::index_of;
use crate::values::{
    Added, AddedFlag, Amount, BookingId, DeskId, Instant, Interval, LocalDate, LocalStart,
    MINUTE_MS, Month,
};
use serde::{Deserialize, Serialize};

/// The part of a booking that allowances count.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CountedBooking {
    pub id: BookingId,
    pub kind: DeskKind,
    /// See [`Booking::paid_for`].
    pub interval: Interval,
    pub local: LocalStart,
    pub is_guest: bool,
    /// See [`Booking::waived_minutes`].
    pub waived_minutes: u16,
    /// For a no-show: the log index of its release.
    pub released_index: Option<u64>,
    /// See [`Booking::charge_percent`].
    pub charge_percent: Added<10, u16>,
    /// See [`Booking::is_at_own_desk`].
    pub is_at_own_desk: AddedFlag<10>,
    /// See [`Booking::earlier_price_index`].
    pub earlier_price_index: Added<12, u64>,
    /// See [`Booking::agreed_amount`].
    pub agreed_amount: Added<13, Amount>,
    /// See [`Booking::is_shut_out`].
    pub is_shut_out: AddedFlag<13>,
    /// See [`Booking::has_one_price`].
    pub has_one_price: AddedFlag<13>,
    /// See [`Booking::same_guest_as`].
    pub same_guest_as: Added<13, BookingId>,
    /// Whether it is charged for time in which its member can book again. It is not stored.
    #[serde(skip)]
    pub has_vacated_time: bool,
    /// Whether staff have yet to decide on a change of it. It is not stored.
    #[serde(skip)]
    pub has_waiting_change: bool,
    /// `None` once it is anonymous, since it is not stored.
    #[serde(skip)]
    pub desk: Option<DeskId>,
    /// See [`Booking::charged_desk`]. It is not stored.
    #[serde(skip)]
    pub charged_desk: Option<DeskId>,
}

impl From<&Booking> for CountedBooking {
    fn from(booking: &Booking) -> CountedBooking {
        CountedBooking {
            id: booking.id,
            kind: booking.kind(),
            interval: booking.paid_for(),
            local: booking.local,
            is_guest: booking.is_guest(),
            waived_minutes: booking.waived_minutes.unwrap_or(0),
            released_index: booking.released_at.map(|_| booking.index),
            charge_percent: booking.charge_percent,
            is_at_own_desk: booking.is_at_own_desk,
            earlier_price_index: booking.earlier_price_index,
            agreed_amount: booking.agreed_amount,
            is_shut_out: booking.is_shut_out,
            has_one_price: booking.has_one_price,
            same_guest_as: booking.same_guest_as,
            has_vacated_time: booking.released_at.is_some()
                || booking.paid_for() != booking.interval,
            has_waiting_change: false,
            desk: Some(booking.desk),
            charged_desk: booking.charged_desk.get(),
        }
    }
}

impl CountedBooking {
    /// The log index at which it has its prices.
    pub(crate) fn price_index(&self) -> u64 {
        self.earlier_price_index.unwrap_or(index_of(self.id.number()))
    }

    /// Its parts on the local dates of a month.
    pub fn days_in(&self, month: Month) -> impl Iterator<Item = (LocalDate, Interval)> + use<> {
        let days = self.local.days(self.interval);
        days.filter(move |(date, _)| Month::of(*date) == month)
    }

    /// The one or two months that it touches.
    pub fn months(&self) -> impl Iterator<Item = Month> + use<> {
        let first = Month::of(self.local.date);
        let second = self.days_in(first.next()).next().map(|_| first.next());
        std::iter::once(first).chain(second)
    }
}

/// The part of an interval that lies in a local month, given the local time at its start.
pub fn part_in(month: Month, interval: Interval, local: LocalStart) -> Option<Interval> {
    let mut dates = month.dates();
    let first = dates.next()?.days_since_epoch();
    let next = dates.last()?.days_since_epoch() + 1;
    let at = |day: u32| {
        local.midnight(interval.starts(), day.saturating_sub(local.date.days_since_epoch()))
    };
    let part = Interval::new(at(first), at(next)).ok()?;
    part.intersection(interval)
}

/// A charged part of a booking, within one local date.
#[derive(Clone, Copy, Debug)]
pub struct ChargedPart {
    pub booking: CountedBooking,
    pub date: LocalDate,
    pub interval: Interval,
}

impl ChargedPart {
    /// Its length, weighted by its room.
    pub fn charged_ms(&self) -> u64 {
        let length_ms = self.interval.length_ms();
        match self.booking.charge_percent.get() {
            Some(percent) => {
                (length_ms.div_ceil(MINUTE_MS) * u64::from(percent)).div_ceil(100) * MINUTE_MS
            }
            None => length_ms,
        }
    }

    pub(crate) fn charged_minutes(&self) -> u16 {
        u16::try_from(self.charged_ms().div_ceil(MINUTE_MS)).unwrap_or(u16::MAX)
    }

    /// The hundredths of a minute by which its weighted minutes are rounded up. Allowances count
    /// whole minutes, but nobody pays for the rounding.
    pub(crate) fn rounding(&self) -> u16 {
        let minutes = self.interval.length_ms().div_ceil(MINUTE_MS);
        let exact = minutes * u64::from(self.booking.charge_percent.unwrap_or(100));
        u16::try_from(exact.next_multiple_of(100) - exact).expect("it is below 100")
    }

    /// Whether its room counts no hours.
    pub(crate) fn is_free(&self) -> bool {
        self.booking.charge_percent.get() == Some(0)
    }

    /// The midnights before and after it.
    pub(crate) fn midnights(&self) -> (Instant, Instant) {
        let local = self.booking.local;
        let starts = self.booking.interval.starts();
        if self.date == local.date {
            let before = starts.minus_ms(u64::from(local.minute) * MINUTE_MS);
            return (before, local.midnight(starts, 1));
        }

        let day_offset = self.date.days_since_epoch() - local.date.days_since_epoch();
        (local.midnight(starts, day_offset), local.midnight(starts, day_offset + 1))
    }
}
