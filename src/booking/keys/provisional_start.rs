//! The local start of a booking of a group or series that has passed the rules and has no record yet.
//!
//! Key: `0x7e`, booking 8. Value: [`LocalStart`]. It exists only in a [`ScratchStore`], never in the state.

use crate::{
    ids::BookingId, scratch_store::ScratchStore, spaces::calendar::LocalStart, store::Store,
};

const KIND: u8 = 0x7e;

fn key(booking: BookingId) -> super::Key {
    super::key(KIND, &[&booking.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, booking: BookingId) -> Option<LocalStart> {
    super::get(store, &key(booking))
}

pub(crate) fn put(store: &mut ScratchStore<'_>, booking: BookingId, local: LocalStart) {
    super::put(store, &key(booking), &local);
}
