//! The live state: the memtables, the entry cache and the tables, and the order in which a read asks them.
//!
//! ```text
//!   commit ──► active ──(full, or asked for)──► frozen, frozen ──► tables
//!   get:       active, then frozen from the newest to the oldest, then the entry cache and the tables
//! ```
//!
//! Only the active memtable changes. A frozen one never does, so that a writer and a read snapshot share it.
//!
//! # The entry cache
//! A decision reads some twenty keys, and most are the same from one to the next, so entries that were found are cached. The cache
//! has what the tables say, for every key that no memtable holds. Only such keys are asked for, by readers that hold the live
//! state shared, so nothing changes between their look into the tables and their note. And only keys of a memtable change in the
//! tables: the writer refreshes each before it lets go of the memtable.
//!
//! A missing key is not cached: Bloom filters find that out quickly, and every write asks for idempotency keys that nobody asks for again.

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

/// The most memtables that wait for the writer before commits wait, too.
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
    pub(super) begun: bool,
    /// Grows with each commit and import; a transaction must have seen the last.
    pub(super) commits: u64,
    /// The index of the stored head, which the state would recover to after a crash.
    pub(super) persisted: Option<u64>,
    pub(super) active: Memtable,
    /// The oldest first.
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
    /// The state that the engine has; without a head, one to which nothing was applied.
    pub(super) fn new(head: Option<Head>, tables: Tables, options: &StateOptions) -> Live {
        let persisted = head.as_ref().map(|head| head.applied.index);
        Live {
            head: head.unwrap_or_default(),
            begun: persisted.is_some(),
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
        if let Some(value) = self.memtables().find_map(|memtable| memtable.get(key)) {
            return Ok(read(value));
        }
        if let Some(value) = self.entry_cache.find(&key) {
            return Ok(read(Some(&value)));
        }
        let value = self.tables.get(blobs, key)?;
        if let Some(value) = &value {
            let key = Key::from(key.bytes);
            self.entry_cache.insert(key, Arc::clone(value));
        }
        Ok(read(value.as_deref()))
    }

    /// The first `limit` entries in `range`, with the changes `above` the last commit.
    pub(super) fn scan<'a>(
        &'a self,
        blobs: &BlobStore,
        above: Option<Changes<'a>>,
        range: Range<'_>,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        let memtables = self.memtables().map(|memtable| memtable.changes(range));
        let above = above.into_iter().chain(memtables).collect();
        self.tables.scan(blobs, above, range, limit)
    }

    /// Every memtable, the newest first.
    fn memtables(&self) -> impl Iterator<Item = &Memtable> {
        let frozen = self.frozen.iter().rev().map(|frozen| &frozen.memtable);
        std::iter::once(&self.active).chain(frozen)
    }

    /// Closes the active memtable, if anything was committed since the last one was closed.
    pub(super) fn freeze(&mut self) {
        let newest = self.frozen.back().map(|frozen| frozen.head.applied.index);
        let closed = newest.or(self.persisted);
        if !self.begun || closed == Some(self.head.applied.index) {
            return;
        }
        self.frozen.push_back(Arc::new(FrozenMemtable {
            memtable: std::mem::take(&mut self.active),
            head: self.head.clone(),
        }));
    }

    /// Closes the active memtable if it is full and nothing waits for the writer.
    pub(super) fn freeze_if_full(&mut self) -> bool {
        let full = self.active.bytes() >= self.max_memtable_bytes && self.frozen.is_empty();
        if full {
            self.freeze();
        }
        full
    }

    /// Whether commits may go on.
    pub(super) fn has_room(&self) -> bool {
        self.frozen.len() < MAX_FROZEN && self.bytes() < 2 * self.max_memtable_bytes
    }

    pub(super) fn bytes(&self) -> usize {
        self.memtables().map(Memtable::bytes).sum()
    }

    /// Replaces this state with the imported one. Returns the old state, because dropping it takes a while.
    pub(super) fn replace(&mut self, mut imported: Live) -> Live {
        imported.commits = self.commits + 1;
        imported.failed = self.failed.take();
        std::mem::replace(self, imported)
    }
}
