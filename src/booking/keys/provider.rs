//! Identity providers, by id, so oldest first.
//!
//! Key: `0x92`, provider 8. Value: [`Provider`].

use crate::{
    accounts::sso::{MAX_PROVIDERS, Provider},
    ids::ProviderId,
    store::{Order, Store, StoreMut},
};

const KIND: u8 = 0x92;

fn key(id: ProviderId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: ProviderId) -> Option<Provider> {
    super::get(store, &key(id))
}

pub(crate) fn put(store: &mut dyn StoreMut, provider: &Provider) {
    super::put(store, &key(provider.id), provider);
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: ProviderId) {
    store.delete(&key(id));
}

pub(crate) fn all(store: &dyn Store) -> Vec<Provider> {
    let pairs = store.scan(
        &[KIND],
        &super::after(&[KIND]),
        Order::Ascending,
        MAX_PROVIDERS,
    );
    let providers = pairs.iter().map(|(key, value)| super::read(key, value));
    providers.collect()
}
