//! The cluster's settings.
//!
//! Key: `0x0d`. Value: [`Settings`].

use crate::{
    settings::Settings,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x0d;

/// Returns the stored settings, or the defaults if none are stored.
pub(crate) fn get(store: &dyn Store) -> Settings {
    super::get(store, &[KIND]).unwrap_or_default()
}

pub(crate) fn put(store: &mut dyn StoreMut, settings: &Settings) {
    super::put(store, &[KIND], settings);
}
