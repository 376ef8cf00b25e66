//! Read snapshots: a consistent view of the whole state, read while commits go on.
//!
//! A read snapshot freezes the active memtable, and holds on to the frozen memtables and to the
//! tables below them. None of these ever changes, so nobody waits for a read snapshot and nothing
//! is copied for it. Tables that are replaced meanwhile stay on the disk until it ends.

use std::sync::Arc;

use super::head::Head;
use super::key::{Hashed, successor};
use super::live::FrozenMemtable;
use super::merge::Range;
use super::shared::{Shared, WakeOnDrop};
use super::tables::Tables;
use super::{Applied, Digest};
use crate::{KeyValue, Order, StorageError};

/// All entries as of the commit at which it was begun: by key, by range, or page by page.
pub struct ReadSnapshot {
    head: Head,
    /// The newest first.
    memtables: Vec<Arc<FrozenMemtable>>,
    tables: Arc<Tables>,
    /// The key at which the next page begins.
    cursor: Vec<u8>,
    state: WakeOnDrop,
}

impl ReadSnapshot {
    pub(super) fn begin(shared: &Arc<Shared>) -> ReadSnapshot {
        let mut live = shared.live.write();
        live.freeze();
        let snapshot = ReadSnapshot {
            head: live.head.clone(),
            memtables: live.frozen.iter().rev().cloned().collect(),
            tables: Arc::clone(&live.tables),
            cursor: Vec::new(),
            state: WakeOnDrop(Arc::clone(shared)),
        };
        drop(live);

        // The writer may have a newly frozen memtable to flush.
        shared.notify();
        snapshot
    }

    pub fn applied(&self) -> &Applied {
        &self.head.applied
    }

    pub fn digest(&self) -> Digest {
        self.head.digest
    }

    /// Returns the value of `key`, if it has one.
    pub fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        let key = Hashed::new(key);
        if let Some(value) = self.memtables.iter().find_map(|frozen| frozen.memtable.get(key)) {
            return Ok(value.map(<[u8]>::to_vec));
        }

        // The entry cache is of no use here: it follows the live tables, which may be newer.
        let value = self.tables.get(&self.state.0.blobs, key)?;
        Ok(value.map(|value| value.to_vec()))
    }

    /// As [`StateView::scan`](super::StateView::scan).
    pub fn scan(
        &self,
        from: &[u8],
        to: &[u8],
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        let range = Range { from, to, order };
        let in_memory = self.memtables.iter().map(|frozen| frozen.memtable.changes(range));
        self.tables.scan(&self.state.0.blobs, in_memory.collect(), range, limit)
    }

    /// Returns the next entries, until their keys and values reach `bytes`. Returns `None` after
    /// the last entry.
    pub fn next_page(&mut self, bytes: usize) -> Result<Option<Vec<KeyValue>>, StorageError> {
        let Shared { blobs, options, .. } = &*self.state.0;
        let range = Range::upwards(&self.cursor);
        let in_memory = self.memtables.iter().map(|frozen| frozen.memtable.changes(range));

        let mut entries = Vec::new();
        let mut taken = 0;
        self.tables.visit(blobs, in_memory.collect(), range, |key, value| {
            if options.planted_bug_snapshot_without.is_some_and(|kind| key.starts_with(&[kind])) {
                return true;
            }
            entries.push((key.to_vec(), value.to_vec()));
            taken += key.len() + value.len();
            taken < bytes
        })?;

        let Some((last, _)) = entries.last() else {
            return Ok(None);
        };
        self.cursor = successor(last);
        Ok(Some(entries))
    }
}
