//! How many emails a member's guests were sent on the last UTC day with any.
//!
//! Key: `0x7a`, host 8. Value: the day's number and the count.

use crate::{
    store::{Store, StoreMut},
    values::{UserId, UtcDay},
};

const KIND: u8 = 0x7a;

fn key(host: UserId) -> super::Key {
    super::key(KIND, &[&host.number().to_be_bytes()])
}

/// The count of a day. It is 0 unless that is the stored day.
pub(crate) fn get(store: &dyn Store, host: UserId, day: UtcDay) -> u16 {
    let stored = super::get::<(u32, u16)>(store, &key(host));
    let of_day = stored.filter(|(number, _)| *number == day.number());
    of_day.map_or(0, |(_, count)| count)
}

pub(crate) fn put(store: &mut dyn StoreMut, host: UserId, day: UtcDay, count: u16) {
    super::put(store, &key(host), &(day.number(), count));
}
