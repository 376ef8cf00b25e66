//! A cache of the decoded settings, which every booking reads.

use crate::model::Settings;
use crate::store::Store;
use std::cell::RefCell;

/// Reads a part of the settings. They are decoded only if their stored bytes differ from the last
/// ones, so no result depends on the cache.
pub(crate) fn read<T>(store: &dyn Store, part: impl Fn(&Settings) -> T) -> T {
    thread_local! {
        static CACHE: RefCell<Option<(Vec<u8>, Settings)>> = RefCell::default();
    }

    let key = [super::SETTINGS.kind];
    let mut found = None;
    store.visit(&key, &mut |bytes| {
        CACHE.with_borrow_mut(|cache| {
            cache.take_if(|(cached_bytes, _)| cached_bytes != bytes);
            let (_, settings) =
                cache.get_or_insert_with(|| (bytes.to_vec(), super::read(&key, bytes)));
            found = Some(part(settings));
        });
    });

    found.unwrap_or_else(|| part(&Settings::default()))
}
