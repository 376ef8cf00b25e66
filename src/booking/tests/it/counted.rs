//! A store that measures how much is read from it.

use std::cell::Cell;

use mesto_booking::{MemoryStore, Order, Pair, Store, StoreMut};

pub(crate) struct Counted {
    pub(crate) store: MemoryStore,
    /// The number of keys read. A scan counts as one more than it returns.
    pub(crate) keys: Cell<usize>,
    /// The largest limit of any scan.
    pub(crate) longest_scan: Cell<usize>,
}

impl Counted {
    pub(crate) fn new(store: MemoryStore) -> Counted {
        Counted { store, keys: Cell::new(0), longest_scan: Cell::new(0) }
    }
}

impl Store for Counted {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.keys.set(self.keys.get() + 1);
        self.store.get(key)
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        self.longest_scan.set(self.longest_scan.get().max(limit));
        let pairs = self.store.scan(from, to, order, limit);
        self.keys.set(self.keys.get() + 1 + pairs.len());
        pairs
    }
}

impl StoreMut for Counted {
    fn put(&mut self, key: &[u8], value: Vec<u8>) {
        self.store.put(key, value);
    }

    fn delete(&mut self, key: &[u8]) {
        self.store.delete(key);
    }
}
