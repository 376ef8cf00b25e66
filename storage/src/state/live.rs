//! The live state: the memtables, the entry cache and the tables, and the order of reading them.
//!
//! ```text
//!   commit ──► active ──(full, or asked for)──► frozen, frozen ──► tables
//!   get:       active, then frozen from the newest to the oldest, then the entry cache and the tables
//! ```
//!
//! Only the active memtable changes. A frozen one never does, so that a writer and a read snapshot
//! share it.
//!
//! # The entry cache
//! A decision reads about twenty keys, mostly the same as the previous one, so entries that were
//! found in the tables are cached. For every key that no memtable holds, the cache agrees with the
//! tables:
//!
//! - A reader holds the read lock from its look into the tables until it has cached the value, so
//!   the tables cannot change in between.
//! - A key changes in the tables only while a memtable holds it, and the writer refreshes the cache
//!   before it drops the memtable.
//!
//! A missing key is not cached. Bloom filters rule it out quickly, and every write looks up an
//! idempotency key that is rarely looked up again.

use std::collections::VecDeque;
use std::sync::Arc;

use super::StateOptions;
use super::cache::{Cache, Weight};
use super::change_tracker::ChangeTracker;
use super::head::Head;
use super::key::{Hashed, Key};
use super::memtable::Memtable;
use super::merge::{Changes, Range};
use super::tables::{BlobStore, Tables};
use crate::{KeyValue, StorageError};

/// The size of an entry that the cache is laid out for.
const TYPICAL_ENTRY_BYTES: usize = 192;

/// With this many frozen memtables, commits wait for the writer.
const MAX_FROZEN: usize = 4;

impl Weight<Key> for Arc<[u8]> {
    fn weight(&self, key: &Key) -> usize {
        key.len() + self.len()
    }
}

/// A memtable that no longer changes, and the head of the state once it is flushed.
pub(super) struct FrozenMemtable {
    pub(super) memtable: Memtable,
    pub(super) head: Head,
}

/// The current state: its head, its tables, and the changes that are not in them yet.
pub(super) struct Live {
    pub(super) head: Head,
    /// Whether anything was ever applied.
    pub(super) has_applied: bool,
    /// Counts commits and imports, so that a transaction notices one that came after its beginning.
    pub(super) commits: u64,
    /// The applied index of the head in the engine, or `None` if no state was stored yet.
    pub(super) persisted: Option<u64>,
    /// The memtable that commits write to.
    pub(super) active: Memtable,
    /// The memtables that wait for the writer, the oldest first.
    pub(super) frozen: VecDeque<Arc<FrozenMemtable>>,
    max_memtable_bytes: usize,
    /// The tables that the engine's head refers to.
    pub(super) tables: Arc<Tables>,
    /// A cache of the entries recently read from the tables.
    pub(super) entry_cache: Arc<Cache<Key, Arc<[u8]>>>,
    /// When groups of keys last changed.
    pub(super) tracker: ChangeTracker,
    /// The failure that ended the writer.
    pub(super) failed: Option<StorageError>,
}

impl Live {
    /// Creates the live state from the stored one. `head` is `None` if nothing was applied.
    pub(super) fn new(head: Option<Head>, tables: Tables, options: &StateOptions) -> Live {
        let persisted = head.as_ref().map(|head| head.applied.index);
        Live {
            head: head.unwrap_or_default(),
            has_applied: persisted.is_some(),
            commits: 0,
            persisted,
            active: Memtable::default(),
            frozen: VecDeque::new(),
            max_memtable_bytes: options.max_memtable_bytes,
            tables: Arc::new(tables),
            entry_cache: Arc::new(Cache::new(options.entry_cache_bytes(), TYPICAL_ENTRY_BYTES)),
            tracker: ChangeTracker::new(options.mark, persisted.unwrap_or(0)),
            failed: None,
        }
    }

    /// Looks up a key, passes its value to `read`, and returns the result.
    pub(super) fn get<T>(
        &self,
        blobs: &BlobStore,
        key: Hashed<'_>,
        read: impl FnOnce(Option<&[u8]>) -> T,
    ) -> Result<T, StorageError> {
        // The newest memtable that has the key decides, even with a tombstone.
        if let Some(value) = self.memtables().find_map(|memtable| memtable.get(key)) {
            return Ok(read(value));
        }

        if let Some(value) = self.entry_cache.find(&key) {
            return Ok(read(Some(&value)));
        }

        let value = self.tables.get(blobs, key)?;
        if let Some(value) = &value {
            self.entry_cache.insert(Key::from(key.bytes), Arc::clone(value));
        }
        Ok(read(value.as_deref()))
    }

    /// Returns the first `limit` entries in `range`. A transaction's `uncommitted` changes override
    /// all others.
    pub(super) fn scan<'a>(
        &'a self,
        blobs: &BlobStore,
        uncommitted: Option<Changes<'a>>,
        range: Range<'_>,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        let memtables = self.memtables().map(|memtable| memtable.changes(range));
        let in_memory = uncommitted.into_iter().chain(memtables).collect();
        self.tables.scan(blobs, in_memory, range, limit)
    }

    /// Returns every memtable, the newest first.
    fn memtables(&self) -> impl Iterator<Item = &Memtable> {
        let frozen = self.frozen.iter().rev().map(|frozen| &frozen.memtable);
        std::iter::once(&self.active).chain(frozen)
    }

    /// Freezes the active memtable, if anything was committed since the last one was frozen.
    pub(super) fn freeze(&mut self) {
        // The indexes decide, because an empty memtable must be flushed too if the applied index
        // has advanced.
        let newest_frozen = self.frozen.back().map(|frozen| frozen.head.applied.index);
        let frozen_to = newest_frozen.or(self.persisted);
        if !self.has_applied || frozen_to == Some(self.head.applied.index) {
            return;
        }

        self.frozen.push_back(Arc::new(FrozenMemtable {
            memtable: std::mem::take(&mut self.active),
            head: self.head.clone(),
        }));
    }

    /// Freezes the active memtable if it is full and no other one waits for the writer. Returns
    /// whether that is so.
    pub(super) fn freeze_if_full(&mut self) -> bool {
        let full = self.active.bytes() >= self.max_memtable_bytes && self.frozen.is_empty();
        if full {
            self.freeze();
        }
        full
    }

    /// Returns whether commits may go on without waiting for the writer.
    pub(super) fn has_room(&self) -> bool {
        self.frozen.len() < MAX_FROZEN && self.bytes() < 2 * self.max_memtable_bytes
    }

    /// Returns the size of all memtables.
    pub(super) fn bytes(&self) -> usize {
        self.memtables().map(Memtable::bytes).sum()
    }

    /// Replaces this state with the imported one. Returns the old state, because dropping it takes
    /// a while.
    pub(super) fn replace(&mut self, mut imported: Live) -> Live {
        // The higher count invalidates every transaction on the old state.
        imported.commits = self.commits + 1;
        imported.failed = self.failed.take();
        std::mem::replace(self, imported)
    }
}
