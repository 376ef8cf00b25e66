//! The read cache for entries, blocks and Bloom filters, bounded in bytes.

use std::hash::Hash;

use quick_cache::sync::DefaultLifecycle;
use quick_cache::{Equivalent, OptionsBuilder, Weighter};
use rustc_hash::FxBuildHasher;

use crate::StorageError;

/// The overhead of an entry in addition to its weight: its allocation, and its slots in the map and
/// in the eviction order.
const ENTRY_OVERHEAD_BYTES: usize = 96;
/// The number of parts with a lock each. There are few, because an entry larger than one part is
/// not cached.
const SHARDS: usize = 4;

/// A value that can be cached under keys of type `K`.
pub(super) trait Weight<K>: Clone {
    /// Returns the bytes of the value and its key together.
    fn weight(&self, key: &K) -> usize;
}

#[derive(Clone)]
struct Weigher;

impl<K, V: Weight<K>> Weighter<K, V> for Weigher {
    fn weight(&self, key: &K, value: &V) -> u64 {
        (ENTRY_OVERHEAD_BYTES + value.weight(key)) as u64
    }
}

/// A cache whose evictions are the same in every process, so that a simulation can be repeated.
pub(super) struct Cache<K, V>(quick_cache::sync::Cache<K, V, Weigher, FxBuildHasher>);

impl<K: Clone + Eq + Hash, V: Weight<K>> Cache<K, V> {
    /// Creates a cache of about `max_bytes`, laid out for entries of `typical_bytes`.
    pub(super) fn new(max_bytes: usize, typical_bytes: usize) -> Self {
        let options = OptionsBuilder::new()
            .shards(SHARDS)
            .estimated_items_capacity(max_bytes / typical_bytes)
            .weight_capacity(max_bytes as u64)
            .build()
            .expect("both capacities are given");

        let lifecycle = DefaultLifecycle::default();
        Cache(quick_cache::sync::Cache::with_options(options, Weigher, FxBuildHasher, lifecycle))
    }

    /// Returns the cached value of `key`, or calls `read` and caches its result.
    pub(super) fn get(
        &self,
        key: &K,
        read: impl FnOnce() -> Result<V, StorageError>,
    ) -> Result<V, StorageError> {
        if let Some(cached) = self.find(key) {
            return Ok(cached);
        }

        let value = read()?;
        self.insert(key.clone(), value.clone());
        Ok(value)
    }

    /// Returns the cached value of `key`, if there is one.
    pub(super) fn find(&self, key: &(impl Hash + Equivalent<K>)) -> Option<V> {
        self.0.get(key)
    }

    pub(super) fn insert(&self, key: K, value: V) {
        self.0.insert(key, value);
    }

    /// If `key` is cached, replaces its value with the result of `value`, or removes it if that is
    /// `None`.
    pub(super) fn refresh(
        &self,
        key: &(impl Hash + Equivalent<K>),
        value: impl FnOnce() -> Option<V>,
    ) {
        if let Some((key, _)) = self.0.remove(key)
            && let Some(value) = value()
        {
            self.insert(key, value);
        }
    }
}
