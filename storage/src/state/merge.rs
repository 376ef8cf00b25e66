//! The merging iterator: one sorted sequence from memtables and tables.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use super::key::Key;
use super::tables::{BlobStore, Cursor, Table};
use crate::{Order, StorageError};

/// A key with its value; `None` where the key was removed.
pub(super) type KeyChange<'a> = (&'a [u8], Option<&'a [u8]>);

pub(super) type Changes<'a> = Box<dyn Iterator<Item = KeyChange<'a>> + 'a>;

/// A range of keys, `[from, to)`, in one direction; an empty `to` means no bound.
#[derive(Clone, Copy)]
pub(super) struct Range<'a> {
    pub(super) from: &'a [u8],
    pub(super) to: &'a [u8],
    pub(super) order: Order,
}

impl Range<'_> {
    /// All keys from this one on.
    pub(super) fn upwards(from: &[u8]) -> Range<'_> {
        Range { from, to: &[], order: Order::Ascending }
    }

    pub(super) fn ends_after(&self, key: &[u8]) -> bool {
        self.to.is_empty() || key < self.to
    }

    /// Whether a walk that has come to `key` is still within.
    pub(super) fn reaches(&self, key: &[u8]) -> bool {
        match self.order {
            Order::Ascending => self.ends_after(key),
            Order::Descending => key >= self.from,
        }
    }

    /// The changes within, of a map whose entries have this `value`.
    pub(super) fn of<'a, V>(
        self,
        map: &'a BTreeMap<Key, V>,
        value: impl Fn(&'a V) -> Option<&'a [u8]> + 'a,
    ) -> Changes<'a> {
        let upper = match self.to {
            [] => Bound::Unbounded,
            to => Bound::Excluded(Key::from(to.max(self.from))),
        };
        let found = map.range((Bound::Included(Key::from(self.from)), upper));
        let found = found.map(move |(key, entry)| (&**key, value(entry)));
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

/// Passes the newest change of each key in `range` to `visit` until it returns `false`, and returns the key at which it
/// stopped.
///
/// `above` has the newest first. `below` gives the tables of one partition after the other, in the order of the range.
pub(super) fn walk<'a>(
    blobs: &'a BlobStore,
    above: Vec<Changes<'_>>,
    mut below: impl Iterator<Item = &'a [Arc<Table>]>,
    range: Range<'a>,
    mut visit: impl FnMut(KeyChange<'_>) -> Result<bool, StorageError>,
) -> Result<Option<Vec<u8>>, StorageError> {
    let mut above: Vec<_> = above.into_iter().map(Iterator::peekable).collect();
    let mut cursors = Vec::new();
    let mut key = Vec::new();
    loop {
        while cursors.is_empty()
            && let Some(tables) = below.next()
        {
            for table in tables {
                cursors.extend(Cursor::seek(blobs, table, range)?);
            }
        }
        let in_memory = above.iter_mut().filter_map(|it| it.peek().copied());
        let next = in_memory.chain(cursors.iter().map(Cursor::change));
        let Some(change) = next.reduce(|newer, older| range.first(newer, older)) else {
            return Ok(None);
        };
        change.0.clone_into(&mut key);
        if !visit(change)? {
            return Ok(Some(key));
        }
        for changes in &mut above {
            changes.next_if(|(other, _)| *other == key);
        }
        for place in (0..cursors.len()).rev() {
            if cursors[place].change().0 == key && !cursors[place].advance()? {
                cursors.remove(place);
            }
        }
    }
}
