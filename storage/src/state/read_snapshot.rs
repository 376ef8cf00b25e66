//! Read snapshots: a consistent view of the whole state, read while commits go on.
//!
//! A read snapshot freezes the active memtable, and holds on to the frozen memtables and to the tables below them. None of
//! these ever changes, so nobody waits for a read snapshot and nothing is copied for it. Tables that are replaced meanwhile
//! stay on the disk until it ends.

use std::sync::Arc;

use super::head::Head;
use super::key::successor;
use super::live::FrozenMemtable;
use super::merge::Range;
use super::tables::Tables;
use super::{Applied, Digest, Inner, WakeOnDrop};
use crate::{KeyValue, StorageError};

/// All entries as of the commit at which it was begun, in key order, page by page.
pub struct ReadSnapshot {
    head: Head,
    /// The newest first.
    memtables: Vec<Arc<FrozenMemtable>>,
    tables: Arc<Tables>,
    /// Keys below this were given out.
    cursor: Vec<u8>,
    of: WakeOnDrop,
}

impl ReadSnapshot {
    pub(super) fn begin(inner: &Arc<Inner>) -> ReadSnapshot {
        let mut live = inner.live.write();
        live.freeze();
        let snapshot = ReadSnapshot {
            head: live.head.clone(),
            memtables: live.frozen.iter().rev().cloned().collect(),
            tables: Arc::clone(&live.tables),
            cursor: Vec::new(),
            of: WakeOnDrop(Arc::clone(inner)),
        };
        drop(live);
        inner.notify();
        snapshot
    }

    #[must_use]
    pub fn applied(&self) -> &Applied {
        &self.head.applied
    }

    #[must_use]
    pub fn digest(&self) -> Digest {
        self.head.digest
    }

    /// The next entries, up to the one with which keys and values come to `bytes`; `None` after the last.
    pub fn next_page(&mut self, bytes: usize) -> Result<Option<Vec<KeyValue>>, StorageError> {
        let Inner { blobs, options, .. } = &*self.of.0;
        let range = Range::upwards(&self.cursor);
        let above = self.memtables.iter().map(|it| it.memtable.changes(range));
        let mut entries = Vec::new();
        let mut taken = 0;
        self.tables.visit(blobs, above.collect(), range, |key, value| {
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
