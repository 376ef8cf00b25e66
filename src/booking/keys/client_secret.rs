//! The client secrets of identity providers.
//!
//! Key: `0x93`, provider 8. Value: a [`Wrappable`] secret.

use crate::{
    acme::PrivateKey,
    data_key::Wrappable,
    ids::ProviderId,
    store::{Store, StoreMut},
};

const KIND: u8 = 0x93;

fn key(id: ProviderId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: ProviderId) -> Option<Wrappable<PrivateKey>> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, id: ProviderId, secret: &Wrappable<PrivateKey>) {
    super::put(store, &key(id), secret);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: ProviderId) {
    store.delete(&key(id));
}
