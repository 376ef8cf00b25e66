//! The head of the ledger, with the totals.
//!
//! Key: `0x50`. Value: [`Head`]. One record, because whatever changes one of its parts changes another as well.

use crate::{
    ledger::Head,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x50;

pub(crate) fn get(store: &dyn Store) -> Head {
    super::get(store, &[KIND]).unwrap_or_default()
}

pub(crate) fn put(store: &mut dyn StoreMut, head: &Head) {
    super::put(store, &[KIND], head);
}
