//! User timetables: where a user is expected on one UTC day.
//!
//! Key: `0x23` for desks, `0x74` for rooms or `0x75` for parking; user 8, UTC day 4. Value: a
//! [`Timetable`] of [`Stay`]: the user's bookings of that kind, not cancelled, that touch the day,
//! each with its whole interval.
//!
//! So whether a user is somewhere else is one read for each day that the interval touches, and
//! limits of open bookings and of hours a week are one short scan.

use crate::model::{DeskKind, Timetable, TimetableRow};
use crate::store::{Order, Store, StoreMut};
use crate::values::{BookingId, Interval, SpaceId, UserId, UtcDay, ZoneId};

const fn first_byte(kind: DeskKind) -> u8 {
    match kind {
        DeskKind::Desk => 0x23,
        DeskKind::Room => 0x74,
        DeskKind::Parking => 0x75,
    }
}

/// An interval in which a user is expected in a space.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stay {
    pub interval: Interval,
    pub booking: BookingId,
    pub space: SpaceId,
    /// The desk's zone, which may have quotas of its own.
    pub zone: Option<ZoneId>,
    /// Whether it is approved time that a [waiting change](crate::model::meetings::approval) does
    /// not cover. Only the rules read those.
    pub is_reserved: bool,
}

/// The bit of the space's number that holds [`Stay::is_reserved`]. It is the highest bit of the
/// id's ordinal, and no log entry assigns that many ids.
const RESERVED: u64 = 1 << 15;

/// Represents no zone. No id has this number, because the first entry of a log is not a command.
const NO_ZONE: u64 = 0;

impl TimetableRow for Stay {
    const NUMBERS: usize = 3;

    fn interval(&self) -> Interval {
        self.interval
    }

    fn numbers(&self) -> impl IntoIterator<Item = u64> {
        let zone = self.zone.map_or(NO_ZONE, ZoneId::number);
        let space = self.space.number() | if self.is_reserved { RESERVED } else { 0 };
        [self.booking.number(), space, zone]
    }

    fn from_parts(interval: Interval, number: impl Fn(usize) -> u64) -> Stay {
        Stay {
            interval,
            booking: BookingId::from_number(number(0)),
            space: SpaceId::from_number(number(1) & !RESERVED),
            is_reserved: number(1) & RESERVED != 0,
            zone: (number(2) != NO_ZONE).then(|| ZoneId::from_number(number(2))),
        }
    }
}

fn key(user: UserId, kind: DeskKind, day: UtcDay) -> super::Key {
    super::key(first_byte(kind), &[&user.number().to_be_bytes(), &day.number().to_be_bytes()])
}

/// The timetable of a day, in order of start.
pub(crate) fn get(store: &dyn Store, user: UserId, kind: DeskKind, day: UtcDay) -> Timetable<Stay> {
    super::get_timetable(store, &key(user, kind, day))
}

/// A user's stays of all kinds from a day on, in order of start, without the reserved ones. It
/// reads at most `max_days` timetables of each kind.
pub(crate) fn from_day(
    store: &dyn Store,
    user: UserId,
    first: UtcDay,
    max_days: usize,
) -> Vec<Stay> {
    let of_kind = |kind| of_kind_from_day(store, user, kind, first, max_days);
    let mut stays: Vec<Stay> = DeskKind::ALL.into_iter().flat_map(of_kind).collect();
    stays.retain(|stay| !stay.is_reserved);
    stays.sort_by_key(|stay| stay.interval.starts());
    stays
}

/// A user's stays of one kind from a day on, in order, each once, with the reserved ones. It reads
/// at most `max_days` timetables.
pub(crate) fn of_kind_from_day(
    store: &dyn Store,
    user: UserId,
    kind: DeskKind,
    first: UtcDay,
    max_days: usize,
) -> Vec<Stay> {
    let prefix = super::key(first_byte(kind), &[&user.number().to_be_bytes()]);
    let pairs =
        store.scan(&key(user, kind, first), &super::after(&prefix), Order::Ascending, max_days);

    let mut stays: Vec<Stay> = Vec::with_capacity(pairs.len());
    for (key, value) in pairs {
        for stay in super::read_timetable(&key, value).rows() {
            // A stay across midnight is the last of one timetable and the first of the next.
            if stays.last() != Some(&stay) {
                stays.push(stay);
            }
        }
    }
    stays
}

/// A user's stays of one kind that start on `first` or beyond it in the direction of `order`,
/// without the reserved ones. The timetables are read lazily.
pub(crate) fn by_start(
    store: &dyn Store,
    user: UserId,
    kind: DeskKind,
    first: UtcDay,
    order: Order,
) -> impl Iterator<Item = Stay> {
    const PAGE_TIMETABLES: usize = 32;

    let prefix = super::key(first_byte(kind), &[&user.number().to_be_bytes()]);
    let mut low = prefix.to_vec();
    let mut high = super::after(&prefix);
    match order {
        Order::Ascending => low = key(user, kind, first).to_vec(),
        Order::Descending => high = super::after(&key(user, kind, first)),
    }

    // Each page narrows the range to the keys beyond its last one.
    let pages = std::iter::from_fn(move || {
        let pairs = store.scan(&low, &high, order, PAGE_TIMETABLES);
        let (last, _) = pairs.last()?;
        match order {
            Order::Ascending => low = [last, &[0][..]].concat(),
            Order::Descending => high.clone_from(last),
        }
        Some(pairs)
    });

    pages.flatten().flat_map(move |(own_key, value)| {
        // A stay across midnight counts on its first timetable.
        let starts_here =
            |stay: &Stay| key(user, kind, stay.interval.starts().day())[..] == own_key[..];
        let timetable = super::read_timetable(&own_key, value);
        let mut stays = Vec::from_iter(
            timetable.rows().filter(|stay: &Stay| !stay.is_reserved && starts_here(stay)),
        );
        if order == Order::Descending {
            stays.reverse();
        }
        stays
    })
}

/// Adds a booking to the timetable of every day that it touches.
///
/// # Panics
/// If another booking of that user and kind overlaps, which rule 7 forbids.
pub(crate) fn insert(store: &mut dyn StoreMut, user: UserId, kind: DeskKind, stay: Stay) {
    for day in stay.interval.days() {
        super::change_timetable(store, &key(user, kind, day), |timetable| {
            assert!(
                timetable.insert(stay),
                "{user} would be in two places at once, by {} and another, on UTC day {}",
                stay.booking,
                day.number()
            );
        });
    }
}

/// Removes a booking from the timetable of every day that it touches.
///
/// # Panics
/// If one of the timetables lacks it, which means that timetables and bookings disagree.
pub(crate) fn remove(store: &mut dyn StoreMut, user: UserId, kind: DeskKind, stay: Stay) {
    for day in stay.interval.days() {
        super::change_timetable(store, &key(user, kind, day), |timetable| {
            assert!(
                timetable.remove(stay),
                "a booking that isn't cancelled stands on its user's timetables"
            );
        });
    }
}
