//! The id of the active data key.
//!
//! Key: `0x86`. Value: [`ActiveDataKey`].

use crate::{
    data_key::ActiveDataKey,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x86;

/// `None` if the cluster stores its keys in clear.
#[must_use]
pub fn get(store: &dyn Store) -> Option<ActiveDataKey> {
    super::get(store, &[KIND])
}

pub(crate) fn put(store: &mut dyn StoreMut, active: ActiveDataKey) {
    super::put(store, &[KIND], &active);
}

pub(crate) fn delete(store: &mut dyn StoreMut) {
    store.delete(&[KIND]);
}
