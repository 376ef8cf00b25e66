//! The secret from which the desks' check-in codes are derived.
//!
//! Key: `0x17`. Value: [`KeySecret`]. Written with the first signing key, and again only by a rotation: codes hang on desks.

use crate::{
    secret::KeySecret,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x17;

/// The secret; none before there is a signing key.
pub(crate) fn get(store: &dyn Store) -> Option<KeySecret> {
    super::get(store, &[KIND])
}

pub(crate) fn put(store: &mut dyn StoreMut, secret: &KeySecret) {
    super::put(store, &[KIND], secret);
}
