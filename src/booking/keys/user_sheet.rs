//! User sheets: where a user is expected on one UTC day.
//!
//! Key: `0x23`, user 8, UTC day 4. Value: a [`Sheet`] of [`Stay`]: the user's
//! bookings, not cancelled, that touch the day, each with its whole interval.
//!
//! So whether a user is somewhere else is one read for each day that the interval touches, and
//! limits of open bookings and of hours a week are one short scan.

use crate::{
    bookings::sheet::{Line, Sheet},
    ids::{BookingId, SpaceId, UserId, ZoneId},
    instant::{Interval, UtcDay},
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x23;

/// A user is expected in a space.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stay {
    pub interval: Interval,
    pub booking: BookingId,
    pub space: SpaceId,
    /// In which zone: quotas may be the zone's own.
    pub zone: Option<ZoneId>,
}

/// Stands for no zone. No id has it: the first entry of a log is no command.
const NO_ZONE: u64 = 0;

impl Line for Stay {
    const NUMBERS: usize = 3;

    fn interval(&self) -> Interval {
        self.interval
    }

    fn numbers(&self) -> impl IntoIterator<Item = u64> {
        let zone = self.zone.map_or(NO_ZONE, ZoneId::number);
        [self.booking.number(), self.space.number(), zone]
    }

    fn from_parts(interval: Interval, number: impl Fn(usize) -> u64) -> Stay {
        Stay {
            interval,
            booking: BookingId::from_number(number(0)),
            space: SpaceId::from_number(number(1)),
            zone: (number(2) != NO_ZONE).then(|| ZoneId::from_number(number(2))),
        }
    }
}

fn key(user: UserId, day: UtcDay) -> Vec<u8> {
    super::key(
        KIND,
        &[&user.number().to_be_bytes(), &day.number().to_be_bytes()],
    )
}

/// The sheet of a day, in order of start.
pub(crate) fn get(store: &dyn Store, user: UserId, day: UtcDay) -> Sheet<Stay> {
    super::get_sheet(store, &key(user, day))
}

/// The stays on at most `max_days` sheets from a day on, in order, each once.
pub(crate) fn from_day(
    store: &dyn Store,
    user: UserId,
    first: UtcDay,
    max_days: usize,
) -> Vec<Stay> {
    let prefix = super::key(KIND, &[&user.number().to_be_bytes()]);
    let pairs = store.scan(
        &key(user, first),
        &super::after(&prefix),
        Order::Ascending,
        max_days,
    );
    let mut stays: Vec<Stay> = Vec::new();
    for (key, value) in pairs {
        for stay in super::read_sheet(&key, value).lines() {
            // A stay across midnight is the last of one sheet and the first of the next.
            if stays.last() != Some(&stay) {
                stays.push(stay);
            }
        }
    }
    stays
}

/// Enters a booking on every day it touches.
///
/// # Panics
/// Another booking of the user overlaps: rule 7 is broken.
pub(crate) fn insert(store: &mut dyn StoreMut, user: UserId, stay: Stay) {
    for day in stay.interval.days() {
        super::change_sheet(store, &key(user, day), |sheet| {
            assert!(
                sheet.insert(stay),
                "{user} would be in two places at once, by {} and another, on UTC day {}",
                stay.booking,
                day.number()
            );
        });
    }
}

/// Takes a booking off every day it touches.
///
/// # Panics
/// It isn't there: sheets and bookings have come apart.
pub(crate) fn remove(store: &mut dyn StoreMut, user: UserId, stay: Stay) {
    for day in stay.interval.days() {
        super::change_sheet(store, &key(user, day), |sheet| {
            assert!(
                sheet.remove(stay),
                "a booking that isn't cancelled stands on its user's sheets"
            );
        });
    }
}
