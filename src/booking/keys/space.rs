//! Spaces, by id.
//!
//! Key: `0x10`, space 8. Value: [`Space`].

use std::{cell::RefCell, sync::Arc};

use crate::{
    ids::{SpaceId, index_of},
    spaces::layout::Space,
    store::{Order, Store, StoreMut},
};

pub(super) const KIND: u8 = 0x10;

fn key(id: SpaceId) -> super::Key {
    super::key(KIND, &[&id.number().to_be_bytes()])
}

pub(crate) fn get(store: &dyn Store, id: SpaceId) -> Option<Space> {
    super::get(store, &key(id))
}

/// As [`get`], for the paths of every booking: a space is large and seldom changes, so each thread keeps a few decoded.
///
/// A cached space is used only if the stored bytes are those that it was decoded from. So the cache is never stale, and no
/// result depends on it.
pub(crate) fn get_shared(store: &dyn Store, id: SpaceId) -> Option<Arc<Space>> {
    const CACHED_SPACES: u8 = 17;
    type Decoded = Option<(Vec<u8>, Arc<Space>)>;
    thread_local! {
        static CACHE: RefCell<[Decoded; CACHED_SPACES as usize]> = RefCell::default();
    }
    let place = usize::try_from(index_of(id.number()) % u64::from(CACHED_SPACES)).ok()?;
    let (key, mut found) = (key(id), None);
    store.visit(&key, &mut |bytes| {
        CACHE.with_borrow_mut(|cache| {
            cache[place].take_if(|(cached, _)| cached != bytes);
            let decode = || (bytes.to_vec(), Arc::new(super::read(&key, bytes)));
            found = Some(Arc::clone(&cache[place].get_or_insert_with(decode).1));
        });
    });
    found
}

pub(crate) fn put(store: &mut dyn StoreMut, space: &Space) {
    super::put(store, &key(space.id), space);
}

/// At most `limit` records in order of id, those after `after`.
pub(crate) fn list(store: &dyn Store, after: Option<SpaceId>, limit: usize) -> Vec<Space> {
    let mut from = key(after.unwrap_or(SpaceId::from_number(0)));
    if after.is_some() {
        from.push(0);
    }
    let pairs = store.scan(&from, &super::after(&[KIND]), Order::Ascending, limit);
    pairs
        .iter()
        .map(|(key, value)| super::read(key, value))
        .collect()
}

pub(crate) fn delete(store: &mut dyn StoreMut, id: SpaceId) {
    store.delete(&key(id));
}
