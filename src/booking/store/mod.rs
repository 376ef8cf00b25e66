//! The store: where each record is kept, and how it is found. This layer decides nothing.
//!
//! This file has the key-value traits that the domain reads and writes, and an in-memory store.
//!
//! Both traits are infallible. A real store can fail to read, but nothing sensible can be decided
//! then: its adapter ends the decision there, and nothing of it is committed.

pub(crate) mod keys;
pub(crate) mod lookups;
pub(crate) mod read_cache;
pub(crate) mod scratch_store;
pub mod state_walk;

use crate::values::{Instant, meter};
use std::collections::BTreeMap;
use std::ops::Bound;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    Ascending,
    Descending,
}

/// A key and its value.
pub type Pair = (Vec<u8>, Vec<u8>);

/// An ordered key-value store, for reading.
pub trait Store {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>>;

    /// Shows `visitor` the value of a key, if it has one. A store may save a copy that way.
    /// `visitor` must not use the store.
    fn visit(&self, key: &[u8], visitor: &mut dyn FnMut(&[u8])) {
        if let Some(value) = self.get(key) {
            visitor(&value);
        }
    }

    /// At most `limit` pairs with keys in `[from, to)`; an empty `to` is no bound.
    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair>;

    /// The log index at which a key with this [`mark`](keys::mark) last changed, or a later one.
    /// `None` if the store does not track changes, or could not read them.
    fn changed_at(&self, mark: &[u8]) -> Option<u64> {
        let _ = mark;
        None
    }
}

/// A writable store. Reads see earlier writes.
pub trait StoreMut: Store {
    fn put(&mut self, key: &[u8], value: Vec<u8>);

    /// Sets the value of a key that has none, such as a key that contains the current entry's
    /// index. A store may rely on this and skip the lookup of the old value.
    fn put_new(&mut self, key: &[u8], value: Vec<u8>) {
        self.put(key, value);
    }

    /// Removes a key; fine if it isn't there.
    fn delete(&mut self, key: &[u8]);
}

/// A store in memory, for tests, benches and a node without a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MemoryStore {
    map: BTreeMap<Vec<u8>, Vec<u8>>,
}

impl MemoryStore {
    pub fn new() -> MemoryStore {
        MemoryStore::default()
    }

    /// All pairs in order of key.
    pub fn iter(&self) -> impl Iterator<Item = (&[u8], &[u8])> {
        self.map.iter().map(|(key, value)| (key.as_slice(), value.as_slice()))
    }
}

impl Store for MemoryStore {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        meter::count(1);
        self.map.get(key).cloned()
    }

    fn visit(&self, key: &[u8], visitor: &mut dyn FnMut(&[u8])) {
        meter::count(1);
        if let Some(value) = self.map.get(key) {
            visitor(value);
        }
    }

    fn scan(&self, from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<Pair> {
        meter::count(1);
        if !to.is_empty() && to <= from {
            return Vec::new();
        }

        let end = if to.is_empty() { Bound::Unbounded } else { Bound::Excluded(to) };
        let range = self.map.range::<[u8], _>((Bound::Included(from), end));
        let range = range.inspect(|_| meter::count(1));
        let owned = |(key, value): (&Vec<u8>, &Vec<u8>)| (key.clone(), value.clone());
        match order {
            Order::Ascending => range.take(limit).map(owned).collect(),
            Order::Descending => range.rev().take(limit).map(owned).collect(),
        }
    }
}

impl StoreMut for MemoryStore {
    fn put(&mut self, key: &[u8], value: Vec<u8>) {
        meter::count(1);
        self.map.insert(key.to_vec(), value);
    }

    fn put_new(&mut self, key: &[u8], value: Vec<u8>) {
        meter::count(1);
        let old = self.map.insert(key.to_vec(), value);
        assert!(old.is_none(), "a key of kind {:#04x} is not new", key[0]);
    }

    fn delete(&mut self, key: &[u8]) {
        meter::count(1);
        self.map.remove(key);
    }
}

/// A state, with the time and the format by which it is judged.
#[derive(Clone, Copy)]
pub struct View<'a> {
    pub store: &'a dyn Store,
    pub now: Instant,
    pub format: u32,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(from: &[u8], to: &[u8], order: Order, limit: usize) -> Vec<u8> {
        let mut store = MemoryStore::new();
        for key in 1..=5 {
            store.put(&[key], vec![key * 10]);
        }
        store.delete(&[3]);
        store.delete(&[3]);
        let pairs = store.scan(from, to, order, limit);
        assert!(pairs.iter().all(|(key, value)| value[0] == key[0] * 10));
        pairs.into_iter().map(|(key, _)| key[0]).collect()
    }

    #[test]
    fn a_scan_is_half_open_ordered_and_bounded() {
        use Order::{Ascending, Descending};
        assert_eq!(keys(&[], &[], Ascending, 9), [1, 2, 4, 5]);
        assert_eq!(keys(&[2], &[5], Ascending, 9), [2, 4]);
        assert_eq!(keys(&[2], &[5], Descending, 1), [4]);
        assert_eq!(keys(&[2], &[], Descending, 2), [5, 4]);
        assert_eq!(keys(&[2], &[], Ascending, 0), [0; 0]);
        // A range that ends where it begins, or before, holds nothing.
        assert_eq!(keys(&[2], &[2], Ascending, 9), [0; 0]);
        assert_eq!(keys(&[4], &[2], Descending, 9), [0; 0]);
    }
}
