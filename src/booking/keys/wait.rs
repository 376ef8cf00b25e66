//! Waitlist entries, by id.
//!
//! Key: `0x2c`, wait 8. Value: [`Wait`].

use crate::{
    bookings::waitlist::Wait,
    ids::WaitId,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x2c;

fn key(id: WaitId) -> Vec<u8> {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: WaitId) -> Option<Wait> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, wait: &Wait) {
    super::put(store, &key(wait.id), wait);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: WaitId) {
    store.delete(&key(id));
}
