//! Those who wait.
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

/// The entry.
pub(crate) fn get(store: &dyn Store, id: WaitId) -> Option<Wait> {
    super::get(store, &key(id))
}

/// Writes the entry under its own id.
pub(crate) fn put(store: &mut dyn StoreMut, wait: &Wait) {
    super::put(store, &key(wait.id), wait);
}

/// Removes it.
pub(crate) fn delete(store: &mut dyn StoreMut, id: WaitId) {
    store.delete(&key(id));
}
