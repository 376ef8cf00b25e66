//! A read cache for one decision, valid while nothing is written.
//!
//! A search for a desk in twenty zones is judged twenty times, and each time the rules read the
//! same timetables of the same user. Behind a [`CachedStore`], each key is read from the store
//! once. The cache also counts its reads, which bounds the work of waitlist promotion.

use crate::store::{Order, Pair, Store};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::rc::Rc;

/// A value with its key; `None` if the store has none.
type CachedValue = (Vec<u8>, Option<Rc<[u8]>>);

/// A scan's arguments and its result.
struct CachedScan {
    from: Vec<u8>,
    to: Vec<u8>,
    order: Order,
    limit: usize,
    pairs: Vec<Pair>,
}

/// Cached reads. Drop it after any write.
///
/// They are filed by their hashes, because keys share long prefixes and are slow to compare.
#[derive(Default)]
pub(crate) struct ReadCache {
    values: RefCell<BTreeMap<u64, CachedValue>>,
    scans: RefCell<BTreeMap<u64, CachedScan>>,
    keys: Cell<usize>,
}

impl ReadCache {
    /// A store that reads through this cache.
    pub(crate) fn reader<'a>(&'a self, under: &'a dyn Store) -> CachedStore<'a> {
        CachedStore { cache: self, under }
    }

    /// How many keys were read from the store itself.
    pub(crate) fn keys(&self) -> usize {
        self.keys.get()
    }

    fn count(&self, keys: usize) {
        self.keys.set(self.keys.get() + keys);
    }
}

/// See [`ReadCache::reader`].
pub(crate) struct CachedStore<'a> {
    cache: &'a ReadCache,
    under: &'a dyn Store,
}

impl CachedStore<'_> {
    fn value(&self, key: &[u8]) -> Option<Rc<[u8]>> {
        let hash = hash_of(key);
        if let Some((known_key, value)) = self.cache.values.borrow().get(&hash)
            && known_key == key
        {
            return value.clone();
        }

        let mut value = None;
        self.under.visit(key, &mut |bytes| value = Some(Rc::from(bytes)));
        self.cache.count(1);
        self.cache.values.borrow_mut().insert(hash, (key.to_vec(), value.clone()));
        value
    }
}

impl Store for CachedStore<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.value(key).map(|value| value.to_vec())
    }

    fn visit(&self, key: &[u8], visitor: &mut dyn FnMut(&[u8])) {
        if let Some(value) = self.value(key) {
            visitor(&value);
        }
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        let hash = hash_of((from, to, order == Order::Descending, limit));
        if let Some(known) = self.cache.scans.borrow().get(&hash)
            && (&*known.from, &*known.to, known.order, known.limit) == (from, to, order, limit)
        {
            return known.pairs.clone();
        }

        let pairs = self.under.scan(from, to, order, limit);
        self.cache.count(1 + pairs.len());
        let scan =
            CachedScan { from: from.to_vec(), to: to.to_vec(), order, limit, pairs: pairs.clone() };
        self.cache.scans.borrow_mut().insert(hash, scan);
        pairs
    }
}

/// A hash without a random seed.
fn hash_of(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(value)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::{MemoryStore, StoreMut};

    #[test]
    fn a_key_is_read_once_and_counted_once() {
        let mut store = MemoryStore::new();
        for key in 0..3 {
            store.put(&[key], vec![key]);
        }
        let cache = ReadCache::default();
        for _ in 0..2 {
            let reader = cache.reader(&store);
            assert_eq!(reader.get(&[1]), Some(vec![1]));
            assert_eq!(reader.get(&[9]), None);
            let all = reader.scan(&[0], &[], Order::Ascending, 9);
            assert_eq!(all, store.scan(&[0], &[], Order::Ascending, 9));
            assert_eq!(cache.keys(), 2 + 4);
        }
        let reader = cache.reader(&store);
        assert_eq!(reader.scan(&[0], &[], Order::Descending, 1), [(vec![2], vec![2])]);
        assert_eq!(reader.scan(&[0], &[], Order::Ascending, 1).len(), 1);
        assert_eq!(cache.keys(), 2 + 4 + 2 + 2);
    }
}
