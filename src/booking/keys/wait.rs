//! Waitlist entries, by id.
//!
//! Key: `0x2c`, wait 8. Value: [`Wait`].

use crate::{
    bookings::waitlist::Wait,
    ids::WaitId,
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x2c;

fn key(id: WaitId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: WaitId) -> Option<Wait> {
    super::get(store, &key(id))
}

/// The oldest entry of all waitlists, or the oldest after `after`.
pub(crate) fn first_after(store: &dyn Store, after: Option<WaitId>) -> Option<Wait> {
    let from = after.map_or_else(|| vec![KIND], |id| super::after(&key(id)));
    let pairs = store.scan(&from, &super::after(&[KIND]), Order::Ascending, 1);
    pairs.first().map(|(key, value)| super::read(key, value))
}

pub(crate) fn put(store: &mut dyn StoreMut, wait: &Wait) {
    super::put(store, &key(wait.id), wait);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: WaitId) {
    store.delete(&key(id));
}
