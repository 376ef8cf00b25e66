//! The time that is charged of a member's bookings, by local date. Nothing here reads the store.

use super::{
    charges::{DayCharges, MinutesByKind},
    month::CountedBooking,
};
use crate::{
    Stamp, gate,
    ids::{BookingId, index_of},
    instant::{Instant, Interval, MINUTE_MS},
    spaces::{calendar::LocalDate, desk_kind::DeskKind},
    statistics::Month,
};
use std::collections::{BTreeMap, BTreeSet};

/// A charged part of a booking, within one local date.
#[derive(Clone, Copy, Debug)]
pub struct ChargedPart {
    pub booking: CountedBooking,
    pub date: LocalDate,
    pub interval: Interval,
}

impl ChargedPart {
    /// The midnights before and after it.
    fn midnights(&self) -> (Instant, Instant) {
        let local = self.booking.local;
        let starts = self.booking.interval.starts();
        let number = self.date.days_since_epoch() - local.date.days_since_epoch();
        let before = match number {
            0 => starts.minus_ms(u64::from(local.minute) * MINUTE_MS),
            _ => local.midnight(starts, number),
        };
        (before, local.midnight(starts, number + 1))
    }
}

impl CountedBooking {
    fn unwaived(&self) -> Option<Interval> {
        let waived_ms = u64::from(self.waived_minutes) * MINUTE_MS;
        Interval::new(self.interval.starts().plus_ms(waived_ms), self.interval.ends()).ok()
    }

    /// Whether it takes the place of this no-show, so that their common time is charged once.
    fn replaces(&self, no_show: &CountedBooking) -> bool {
        let is_later = match (no_show.is_guest, self.released_index) {
            // Several guests can be there at one time, so only a booking after the release is the same guest's.
            (true, _) => Some(index_of(self.id.number())) >= no_show.released_index,
            (false, None) => true,
            (false, Some(_)) => self.id > no_show.id,
        };
        is_later
            && self.id != no_show.id
            && (self.kind, self.is_guest) == (no_show.kind, no_show.is_guest)
            && self.interval.overlaps(no_show.interval)
    }
}

/// The charged parts of one member's bookings in a month, in order of booking's start. Waived time is left out.
#[must_use]
pub fn parts(mut bookings: Vec<CountedBooking>, month: Month, format: u32) -> Vec<ChargedPart> {
    bookings.sort_unstable_by_key(|it| (it.interval, it.id));
    let mut parts = Vec::with_capacity(bookings.len());
    let mut used_guests = BTreeSet::new();
    let mut charged = Vec::new();
    for booking in &bookings {
        charged.clear();
        charged.extend(booking.unwaived());
        if booking.released_index.is_some() && gate::CHARGES_BY_DATE.is_enabled(format) {
            let others = bookings.iter().filter(|it| it.replaces(booking));
            let others = others.filter(|it| !it.is_guest || used_guests.insert(it.id));
            let most = if booking.is_guest { 1 } else { usize::MAX };
            for other in others.take(most).filter_map(CountedBooking::unwaived) {
                let rest = charged.iter().flat_map(|it| it.without(other));
                charged = rest.flatten().collect();
            }
        }
        for (date, of_date) in booking.days_in(month) {
            let within = charged.iter().filter_map(|it| it.intersection(of_date));
            parts.extend(within.map(|interval| ChargedPart { booking: *booking, date, interval }));
        }
    }
    parts
}

/// A day, with the minutes that it is to be charged for.
pub(crate) struct DayToCharge {
    pub(crate) day: DayCharges,
    pub(crate) minutes: MinutesByKind,
    /// Its oldest booking, and its newest.
    pub(crate) first: BookingId,
    pub(crate) last: BookingId,
    /// Its position among the stored days.
    pub(crate) stored: Option<usize>,
    /// Its midnight, and the end of its last booking.
    pub(crate) begins: Instant,
    pub(crate) booked_until: Instant,
    /// Never set before format 9.
    pub(crate) is_over: bool,
    /// Whether an Undo has given it its former charges.
    pub(crate) is_restored: bool,
}

/// The days that have charges or bookings, in the order in which they were booked.
pub(crate) fn wanted_days(
    old: &[DayCharges],
    parts: &[ChargedPart],
    stamp: Stamp,
) -> Vec<DayToCharge> {
    let wanted = |day, stored| DayToCharge {
        day,
        minutes: MinutesByKind::default(),
        first: BookingId::from_number(u64::MAX),
        last: BookingId::from_number(0),
        stored,
        begins: Instant::MAX,
        booked_until: Instant::EPOCH,
        is_over: false,
        is_restored: false,
    };
    let old = old.iter().enumerate();
    let mut days = BTreeMap::from_iter(
        old.map(|(at, it)| ((it.date, it.person), wanted(it.clone(), Some(at)))),
    );
    // For each date and kind, when each guest leaves. A guest who comes later takes the same number.
    let mut guests: BTreeMap<(LocalDate, DeskKind), Vec<Instant>> = BTreeMap::new();
    for part in parts {
        let booking = &part.booking;
        let date = part.date;
        let interval = part.interval;
        let mut person = 0;
        if booking.is_guest {
            let ends = guests.entry((date, booking.kind)).or_default();
            let free = ends.iter().position(|it| *it <= interval.starts());
            let free = free.unwrap_or(ends.len());
            ends.resize(ends.len().max(free + 1), interval.ends());
            ends[free] = interval.ends();
            person = u16::try_from(free + 1).unwrap_or(u16::MAX);
        }
        let day = days.entry((date, person));
        let day = day.or_insert_with(|| wanted(DayCharges::new(date, person), None));
        let minutes = &mut day.minutes[booking.kind as usize];
        let more = u16::try_from(interval.length_ms().div_ceil(MINUTE_MS));
        *minutes = minutes.saturating_add(more.unwrap_or(u16::MAX));
        (day.first, day.last) = (day.first.min(booking.id), day.last.max(booking.id));
        let (begins, ends) = part.midnights();
        day.begins = day.begins.min(begins);
        day.booked_until = day.booked_until.max(interval.ends());
        day.is_over |= ends <= stamp.now && gate::CHARGES_BY_DATE.is_enabled(stamp.format);
    }
    let mut days = Vec::from_iter(days.into_values());
    days.sort_by_key(|it| it.first);
    days
}
