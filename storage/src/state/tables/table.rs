//! A sorted table (SSTable): changes in key order, written once.
//!
//! Its blobs in the blob store:
//!
//! ```text
//! 0, 1, ..    its blocks
//! 2^32 - 2    its index: a block with the last key of each of them
//! 2^32 - 1    the filter of its keys
//! ```

use std::sync::Arc;

use super::MaybeValue;
use super::blob_store::{BlobStore, Lease};
use super::block::{Block, BlockWriter};
use crate::state::bloom::BloomFilter;
use crate::state::key::{Hashed, Key, hash};
use crate::state::merge::{KeyChange, Range};
use crate::{Order, StorageError};

pub(super) const INDEX: u32 = u32::MAX - 1;
pub(super) const FILTER: u32 = u32::MAX;
/// The most bytes that the three lengths in front of a change take.
const CHANGE_OVERHEAD_BYTES: usize = 6;

/// The size of a table, or of any other set of changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct TableSize {
    /// The bytes without prefix compression.
    pub(super) bytes: usize,
    pub(super) changes: usize,
    /// The number of changes that remove a key.
    pub(super) tombstones: usize,
}

impl TableSize {
    pub(super) fn of((key, value): KeyChange<'_>) -> TableSize {
        TableSize {
            bytes: CHANGE_OVERHEAD_BYTES + key.len() + value.map_or(0, <[u8]>::len),
            changes: 1,
            tombstones: usize::from(value.is_none()),
        }
    }

    pub(super) fn plus(self, more: TableSize) -> TableSize {
        TableSize {
            bytes: self.bytes + more.bytes,
            changes: self.changes + more.changes,
            tombstones: self.tombstones + more.tombstones,
        }
    }
}

/// A table with at least one change.
pub(in crate::state) struct Table {
    pub(super) lease: Lease,
    pub(super) size: TableSize,
}

impl Table {
    /// Looks up a key. Returns `None` if the table has neither a value nor a tombstone for it.
    pub(super) fn get(
        &self,
        blobs: &BlobStore,
        Hashed { hash, bytes: key }: Hashed<'_>,
    ) -> Result<Option<MaybeValue>, StorageError> {
        if !blobs.filter(&self.lease, FILTER)?.may_hold(hash) {
            return Ok(None);
        }

        // The cursor finds the first key from this one on, which may be another.
        let Some(cursor) = Cursor::seek(blobs, self, Range::upwards(key))? else {
            return Ok(None);
        };
        let (found, value) = cursor.change();
        Ok(if found == key { Some(value.map(Arc::from)) } else { None })
    }

    fn block(&self, blobs: &BlobStore, number: usize) -> Result<Arc<Block>, StorageError> {
        blobs.block(&self.lease, block_number(number))
    }
}

/// Returns the blob number of the block at `position` in the index.
pub(super) fn block_number(position: usize) -> u32 {
    u32::try_from(position).expect("an index has less than 4 GiB")
}

/// Points at one change of a table, and moves through a range.
pub(in crate::state) struct Cursor<'a> {
    blobs: &'a BlobStore,
    table: &'a Table,
    range: Range<'a>,
    block_count: usize,
    /// The number of `block` in the table.
    number: usize,
    block: Arc<Block>,
    /// The position of the current change in `block`.
    position: usize,
}

impl<'a> Cursor<'a> {
    /// Returns a cursor at the first change in `range`, in the range's order, or `None` if the
    /// table has none there.
    pub(in crate::state) fn seek(
        blobs: &'a BlobStore,
        table: &'a Table,
        range: Range<'a>,
    ) -> Result<Option<Cursor<'a>>, StorageError> {
        let index = blobs.block(&table.lease, INDEX)?;
        let block_count = index.len();
        let (last_key, _) = index.at(block_count - 1);
        if last_key < range.from {
            return Ok(None);
        }

        // The index has the last key of each block, so the same search finds the block, and then
        // the position in it.
        let search = |block: &Block| match range.order {
            Order::Ascending => block.before(range.from),
            Order::Descending if range.to.is_empty() => block.len(),
            Order::Descending => block.before(range.to),
        };
        let number = search(&index).min(block_count - 1);
        let block = table.block(blobs, number)?;
        let position = search(&block);

        let mut cursor = Cursor { blobs, table, range, block_count, number, block, position };
        let is_in_range = match range.order {
            Order::Ascending => range.reaches(cursor.change().0),
            // The upper bound is exclusive, so the cursor is one position past the range.
            Order::Descending => cursor.advance()?,
        };
        Ok(is_in_range.then_some(cursor))
    }

    /// Returns the change that the cursor points at.
    pub(in crate::state) fn change(&self) -> KeyChange<'_> {
        self.block.at(self.position)
    }

    /// Moves to the next change. Returns `false` if the range has no more, and the cursor must not
    /// be used after that.
    pub(in crate::state) fn advance(&mut self) -> Result<bool, StorageError> {
        match self.range.order {
            Order::Ascending if self.position + 1 < self.block.len() => self.position += 1,
            Order::Ascending if self.number + 1 < self.block_count => {
                self.number += 1;
                self.block = self.table.block(self.blobs, self.number)?;
                self.position = 0;
            }
            Order::Descending if self.position > 0 => self.position -= 1,
            Order::Descending if self.number > 0 => {
                self.number -= 1;
                self.block = self.table.block(self.blobs, self.number)?;
                self.position = self.block.len() - 1;
            }
            Order::Ascending | Order::Descending => return Ok(false),
        }

        Ok(self.range.reaches(self.change().0))
    }
}

/// Writes a table. If it is dropped unfinished, its blobs become leftovers.
pub(super) struct TableWriter {
    table: Table,
    block_bytes: usize,
    block: BlockWriter,
    block_count: u32,
    index: BlockWriter,
    /// The hashes of the keys. The filter is built at the end, when their number is known.
    hashes: Vec<u64>,
}

impl TableWriter {
    /// Creates a writer whose blocks have at most `block_bytes`, or a single change.
    pub(super) fn new(blobs: &BlobStore, block_bytes: usize) -> TableWriter {
        TableWriter {
            table: Table { lease: blobs.lease(), size: TableSize::default() },
            block_bytes,
            block: BlockWriter::default(),
            block_count: 0,
            index: BlockWriter::default(),
            hashes: Vec::new(),
        }
    }

    pub(super) fn size(&self) -> TableSize {
        self.table.size
    }

    /// Adds a change whose key comes after the last.
    pub(super) fn add(
        &mut self,
        blobs: &BlobStore,
        change: KeyChange<'_>,
    ) -> Result<(), StorageError> {
        let size = TableSize::of(change);
        let filled = self.block.bytes().len();
        if filled > 0 && filled + size.bytes > self.block_bytes {
            self.end_block(blobs)?;
        }

        self.block.add(change);
        self.hashes.push(hash(change.0));
        self.table.size = self.table.size.plus(size);
        Ok(())
    }

    /// Writes the last block, the index and the filter. Returns the table and its last key. At
    /// least one change must have been added.
    pub(super) fn finish(mut self, blobs: &BlobStore) -> Result<(Table, Key), StorageError> {
        self.end_block(blobs)?;

        let mut filter = BloomFilter::with_capacity(self.hashes.len());
        for hash in self.hashes {
            filter.add(hash);
        }

        blobs.write(&self.table.lease, INDEX, self.index.bytes())?;
        blobs.write(&self.table.lease, FILTER, &filter.encode())?;
        Ok((self.table, Key::from(self.index.last_key())))
    }

    fn end_block(&mut self, blobs: &BlobStore) -> Result<(), StorageError> {
        blobs.write_block(&self.table.lease, self.block_count, self.block.bytes())?;
        self.index.add((self.block.last_key(), None));
        self.block.clear();
        self.block_count += 1;
        Ok(())
    }
}
