//! The merging iterator: one sorted sequence from memtables and tables.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use super::key::Key;
use super::tables::{BlobStore, Cursor, Table};
use crate::{Order, StorageError};

/// A key with its value, or with `None` if the key was removed (a *tombstone*).
pub(super) type KeyChange<'a> = (&'a [u8], Option<&'a [u8]>);

/// The changes of one memtable or transaction, in the order of a [`Range`].
pub(super) type Changes<'a> = Box<dyn Iterator<Item = KeyChange<'a>> + 'a>;

/// A range of keys, `[from, to)`, in one direction; an empty `to` means no bound.
#[derive(Clone, Copy)]
pub(super) struct Range<'a> {
    pub(super) from: &'a [u8],
    pub(super) to: &'a [u8],
    pub(super) order: Order,
}

impl Range<'_> {
    /// Returns the range of all keys from `from` on, in ascending order.
    pub(super) fn upwards(from: &[u8]) -> Range<'_> {
        Range { from, to: &[], order: Order::Ascending }
    }

    /// Returns whether `key` is below the upper bound.
    pub(super) fn ends_after(&self, key: &[u8]) -> bool {
        self.to.is_empty() || key < self.to
    }

    /// Returns whether `key` is not past the end at which a walk in this order stops.
    pub(super) fn reaches(&self, key: &[u8]) -> bool {
        match self.order {
            Order::Ascending => self.ends_after(key),
            Order::Descending => key >= self.from,
        }
    }

    /// Returns the entries of `map` that lie in this range, in its order. `value` gets the value
    /// out of an entry.
    pub(super) fn changes_in<'a, V>(
        self,
        map: &'a BTreeMap<Key, V>,
        value: impl Fn(&'a V) -> Option<&'a [u8]> + 'a,
    ) -> Changes<'a> {
        // `BTreeMap::range` panics if the end is before the start, so the end is raised to the
        // start.
        let upper = match self.to {
            [] => Bound::Unbounded,
            to => Bound::Excluded(Key::from(to.max(self.from))),
        };

        let found = map
            .range((Bound::Included(Key::from(self.from)), upper))
            .map(move |(key, entry)| (&**key, value(entry)));

        match self.order {
            Order::Ascending => Box::new(found),
            Order::Descending => Box::new(found.rev()),
        }
    }

    /// Returns the change whose key comes first, or `newer` if the keys are equal.
    fn first<'a>(&self, newer: KeyChange<'a>, older: KeyChange<'a>) -> KeyChange<'a> {
        match self.order {
            Order::Ascending if older.0 < newer.0 => older,
            Order::Descending if older.0 > newer.0 => older,
            Order::Ascending | Order::Descending => newer,
        }
    }
}

/// Passes the newest change of each key in `range` to `visit`, until that returns `false`. Returns
/// the key at which it did, or `None` if the range was exhausted.
///
/// `in_memory` is newer than all tables, and has the newest source first. `partitions` yields the
/// tables of one partition after the other, in the order of the range.
pub(super) fn walk<'a>(
    blobs: &'a BlobStore,
    in_memory: Vec<Changes<'_>>,
    mut partitions: impl Iterator<Item = &'a [Arc<Table>]>,
    range: Range<'a>,
    mut visit: impl FnMut(KeyChange<'_>) -> Result<bool, StorageError>,
) -> Result<Option<Vec<u8>>, StorageError> {
    let mut in_memory: Vec<_> = in_memory.into_iter().map(Iterator::peekable).collect();
    let mut cursors = Vec::new();
    let mut key = Vec::new();

    loop {
        // Partitions do not overlap, so the next one is opened only when the last is exhausted.
        while cursors.is_empty()
            && let Some(tables) = partitions.next()
        {
            for table in tables {
                cursors.extend(Cursor::seek(blobs, table, range)?);
            }
        }

        // Find the next key. The sources go from the newest to the oldest, so its newest change
        // wins.
        let candidates = in_memory
            .iter_mut()
            .filter_map(|changes| changes.peek().copied())
            .chain(cursors.iter().map(Cursor::change));
        let Some(change) = candidates.reduce(|newer, older| range.first(newer, older)) else {
            return Ok(None);
        };

        // The key is copied, because it may be borrowed from a cursor that moves below.
        change.0.clone_into(&mut key);
        if !visit(change)? {
            return Ok(Some(key));
        }

        // Move every source past the key, which skips its older changes. Exhausted cursors are
        // dropped.
        for changes in &mut in_memory {
            changes.next_if(|(other, _)| *other == key);
        }
        for position in (0..cursors.len()).rev() {
            if cursors[position].change().0 == key && !cursors[position].advance()? {
                cursors.remove(position);
            }
        }
    }
}
