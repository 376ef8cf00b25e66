//! The guest bookings of a host that hold or held a desk, in order of end.
//!
//! Key: `0x79`, host 8, end 8, booking 8. Value: the interval and the space. A host's guests may
//! overlap, so they cannot be stored on the host's timetables.

use crate::model::Booking;
use crate::store::{Order, Store, StoreMut};
use crate::values::{BookingId, Instant, Interval, SpaceId, UserId};

const KIND: u8 = 0x79;

pub(crate) struct GuestStay {
    pub(crate) booking: BookingId,
    pub(crate) interval: Interval,
    pub(crate) space: SpaceId,
}

fn key(host: UserId, ends: Instant, booking: u64) -> super::Key {
    let numbers = [host.number(), ends.as_ms(), booking].map(u64::to_be_bytes);
    super::key(KIND, &[&numbers[0], &numbers[1], &numbers[2]])
}

fn key_of(booking: &Booking) -> super::Key {
    key(booking.user, booking.interval.ends(), booking.id.number())
}

pub(crate) fn put(store: &mut dyn StoreMut, booking: &Booking) {
    super::put(store, &key_of(booking), &(booking.interval, booking.space));
}

pub(crate) fn delete(store: &mut dyn StoreMut, booking: &Booking) {
    store.delete(&key_of(booking));
}

/// The first `limit` guest bookings of a host that end after a moment.
pub(crate) fn ending_after(
    store: &dyn Store,
    host: UserId,
    moment: Instant,
    limit: usize,
) -> Vec<GuestStay> {
    let end = super::after(&super::key(KIND, &[&host.number().to_be_bytes()]));
    let pairs = store.scan(&key(host, moment, u64::MAX), &end, Order::Ascending, limit);

    let stay = |key: &[u8], value: &[u8]| {
        let (interval, space) = super::read(key, value);
        GuestStay { booking: BookingId::from_number(super::number_at(key, 17)), interval, space }
    };
    pairs.iter().map(|(key, value)| stay(key, value)).collect()
}
