//! The time that is charged of a member's bookings, by local date. Nothing here reads the store.

use crate::model::{ChargedPart, CountedBooking, DayCharges, DeskKind, MinutesByKind};
use crate::values::ids::index_of;
use crate::values::{
    Added, BookingId, Instant, Interval, LocalDate, MINUTE_MS, Month, Stamp, gate,
};
use std::collections::{BTreeMap, BTreeSet};

impl CountedBooking {
    /// Its interval without the waived minutes, which are taken off the start. `None` if nothing
    /// is left.
    fn unwaived(&self) -> Option<Interval> {
        let waived_ms = u64::from(self.waived_minutes) * MINUTE_MS;
        Interval::new(self.interval.starts().plus_ms(waived_ms), self.interval.ends()).ok()
    }

    /// How much its hours count, in percent.
    fn weight(&self) -> u16 {
        if self.is_at_own_desk.is_some() { 0 } else { self.charge_percent.unwrap_or(100) }
    }

    /// Whether it is the member's own, and no no-show.
    fn is_members_stay(&self) -> bool {
        !self.is_guest && self.released_index.is_none()
    }

    /// Whether it takes the place of this no-show, so that their common time is charged once.
    fn replaces(&self, no_show: &CountedBooking) -> bool {
        let is_later = match (no_show.is_guest, self.released_index) {
            // Several guests can be there at one time, so only a booking after the release is the
            // same guest's.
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

/// The charged parts of one member's bookings in a month, in order of booking's start. Waived time
/// is left out.
pub fn parts(mut bookings: Vec<CountedBooking>, month: Month, format: u32) -> Vec<ChargedPart> {
    bookings.retain(|booking| booking.is_shut_out.is_none());
    bookings.sort_unstable_by_key(|booking| (booking.interval, booking.id));

    // An agreed amount is owed whatever the place would cost.
    for booking in bookings.iter_mut().filter(|booking| booking.agreed_amount.is_some()) {
        booking.charge_percent = Added(None);
        booking.is_at_own_desk = Added(None);
    }

    let mut parts = Vec::with_capacity(bookings.len());
    let mut used_guests = BTreeSet::new();
    let mut charged = Vec::new();
    let mut previous: Vec<&CountedBooking> = Vec::new();
    for (position, booking) in bookings.iter().enumerate() {
        charged.clear();
        charged.extend(booking.unwaived());

        // A no-show is not charged for the time that was booked again. One guest's booking
        // replaces one guest's no-show.
        if booking.released_index.is_some() && gate::CHARGES_BY_DATE.is_enabled(format) {
            let others = bookings.iter().filter(|other| other.replaces(booking));
            let others = others.filter(|other| !other.is_guest || used_guests.insert(other.id));
            let max_others = if booking.is_guest { 1 } else { usize::MAX };
            for other in others.take(max_others).filter_map(CountedBooking::unwaived) {
                charged = without(&charged, other);
            }
        }

        // A member who ends a booking and takes another pays for the time that they share once: for
        // the place that counts more, or else for the first.
        if booking.is_members_stay() && gate::ENDS_WITHIN_SLOTS.is_enabled(format) {
            previous.retain(|other| other.interval.ends() > booking.interval.starts());
            let earlier =
                previous.iter().copied().filter(|other| other.weight() >= booking.weight());
            let later = bookings[position + 1..].iter();
            let later = later.take_while(|other| other.interval.starts() < booking.interval.ends());
            let later =
                later.filter(|other| other.is_members_stay() && other.weight() > booking.weight());

            let others = earlier
                .chain(later)
                .filter(|other| other.kind == booking.kind && other.id != booking.id);

            // An agreed amount is not for time, so none of it is shared.
            if booking.agreed_amount.is_none() {
                for other in others.filter_map(CountedBooking::unwaived) {
                    charged = without(&charged, other);
                }
            }
            previous.push(booking);
        }

        for (date, of_date) in booking.days_in(month) {
            let within = charged.iter().filter_map(|interval| interval.intersection(of_date));
            parts.extend(within.map(|interval| ChargedPart { booking: *booking, date, interval }));
        }
    }
    parts
}

fn without(intervals: &[Interval], other: Interval) -> Vec<Interval> {
    intervals.iter().flat_map(|interval| interval.without(other)).flatten().collect()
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
    /// Whether its date has ended. Never set before format 9.
    pub(crate) is_over: bool,
    /// Whether an Undo has given it its former charges.
    pub(crate) is_restored: bool,
}

impl DayToCharge {
    fn add_part(&mut self, part: &ChargedPart, stamp: Stamp) {
        let ChargedPart { booking, interval, .. } = part;
        let minutes = &mut self.minutes[booking.kind as usize];
        *minutes = minutes.saturating_add(part.charged_minutes());

        self.first = self.first.min(booking.id);
        self.last = self.last.max(booking.id);

        let (begins, ends) = part.midnights();
        self.begins = self.begins.min(begins);
        self.booked_until = self.booked_until.max(interval.ends());
        self.is_over |= ends <= stamp.now && gate::CHARGES_BY_DATE.is_enabled(stamp.format);
    }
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
    let mut days = BTreeMap::from_iter(
        old.iter()
            .enumerate()
            .map(|(at, day)| ((day.date, day.person), wanted(day.clone(), Some(at)))),
    );

    let mut guests = GuestNumbers::default();
    for part in parts {
        let person = guests.person(part);
        days.entry((part.date, person))
            .or_insert_with(|| wanted(DayCharges::new(part.date, person), None))
            .add_part(part, stamp);
    }

    let mut days = Vec::from_iter(days.into_values());
    days.sort_by_key(|day| day.first);
    days
}

/// The guests of each date so far.
#[derive(Default)]
pub(crate) struct GuestNumbers(BTreeMap<LocalDate, Vec<NumberedGuest>>);

struct NumberedGuest {
    /// See [`Booking::same_guest_as`](crate::model::Booking::same_guest_as).
    first_booking: Option<BookingId>,
    /// When they leave their place of each kind.
    leaves_at: [Instant; DeskKind::ALL.len()],
}

impl GuestNumbers {
    /// The [person](DayCharges::person) of the next part, in order of start.
    ///
    /// A booking gets the number of the same guest's earlier one, unless they overlap. The people
    /// of an outside customer are not told apart, and neither are guests from before format 13.
    pub(crate) fn person(&mut self, part: &ChargedPart) -> u16 {
        if !part.booking.is_guest {
            return 0;
        }

        let first_booking = part.booking.same_guest_as.get();
        let kind = part.booking.kind as usize;
        let guests = self.0.entry(part.date).or_default();
        let returning = guests.iter().position(|guest| {
            guest.first_booking == first_booking && guest.leaves_at[kind] <= part.interval.starts()
        });

        let position = returning.unwrap_or_else(|| {
            guests.push(NumberedGuest { first_booking, leaves_at: [Instant::EPOCH; _] });
            guests.len() - 1
        });
        guests[position].leaves_at[kind] = part.interval.ends();
        u16::try_from(position + 1).unwrap_or(u16::MAX)
    }
}
