//! The configuration that is stored in the cluster.
//!
//! Key: `0x97`. Value: a [`ClusterConfig`]. Key: `0x97`, secret 1. Value: a [`Wrapped`] secret.

use crate::model::{ClusterConfig, ConfigSecret, Wrapped};
use crate::store::{Store, StoreMut};

const KIND: u8 = 0x97;

pub fn get(store: &dyn Store) -> ClusterConfig {
    super::get(store, &[KIND]).unwrap_or_default()
}

pub(crate) fn put(store: &mut dyn StoreMut, config: &ClusterConfig) {
    super::put(store, &[KIND], config);
}

pub fn secret(store: &dyn Store, secret: ConfigSecret) -> Option<Wrapped> {
    super::get(store, &[KIND, secret as u8])
}

pub(crate) fn set_secret(store: &mut dyn StoreMut, secret: ConfigSecret, value: Option<&Wrapped>) {
    match value {
        Some(value) => super::put(store, &[KIND, secret as u8], value),
        None => store.delete(&[KIND, secret as u8]),
    }
}
