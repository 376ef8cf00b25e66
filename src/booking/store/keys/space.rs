//! A cache of decoded spaces.

use std::{cell::RefCell, sync::Arc};

use crate::model::Space;
use crate::store::Store;
use crate::values::SpaceId;
use crate::values::ids::index_of;

/// Reads a space for the paths of every booking: a space is large and seldom changes, so each
/// thread keeps a few decoded.
///
/// A cached space is used only if the stored bytes are those that it was decoded from. So the cache
/// is never stale, and no result depends on it.
pub(crate) fn get_shared(store: &dyn Store, id: SpaceId) -> Option<Arc<Space>> {
    const CACHED_SPACES: u8 = 17;
    type Decoded = Option<(Vec<u8>, Arc<Space>)>;
    thread_local! {
        static CACHE: RefCell<[Decoded; CACHED_SPACES as usize]> = RefCell::default();
    }

    // Each space has one slot, which it may share with others.
    let slot = usize::try_from(index_of(id.number()) % u64::from(CACHED_SPACES)).ok()?;

    let key = super::SPACE.key(id);
    let mut found = None;
    store.visit(&key, &mut |bytes| {
        CACHE.with_borrow_mut(|cache| {
            cache[slot].take_if(|(cached_bytes, _)| cached_bytes != bytes);
            let decode = || (bytes.to_vec(), Arc::new(super::read(&key, bytes)));
            let (_, space) = cache[slot].get_or_insert_with(decode);
            found = Some(Arc::clone(space));
        });
    });
    found
}
