//! A sorted table (SSTable): changes in key order, written once. Its blobs in the blob store:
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
/// The most that the three numbers in front of a change take.
const CHANGE_OVERHEAD_BYTES: usize = 6;

/// How much some changes are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct TableSize {
    /// With every key in full.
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
        let cursor = Cursor::seek(blobs, self, Range::upwards(key))?;
        let found = cursor.as_ref().map(Cursor::change);
        let found = found.filter(|(found, _)| *found == key);
        Ok(found.map(|(_, value)| value.map(Arc::from)))
    }

    fn block(&self, blobs: &BlobStore, number: usize) -> Result<Arc<Block>, StorageError> {
        blobs.block(&self.lease, block_number(number))
    }
}

/// The blob of the block at this place of the index.
pub(super) fn block_number(place: usize) -> u32 {
    u32::try_from(place).expect("an index has less than 4 GiB")
}

/// Stands on one change of a table, within a range.
pub(in crate::state) struct Cursor<'a> {
    blobs: &'a BlobStore,
    table: &'a Table,
    range: Range<'a>,
    blocks: usize,
    number: usize,
    block: Arc<Block>,
    place: usize,
}

impl<'a> Cursor<'a> {
    /// On the first change in the range, in its order; `None` where there is none.
    pub(in crate::state) fn seek(
        blobs: &'a BlobStore,
        table: &'a Table,
        range: Range<'a>,
    ) -> Result<Option<Cursor<'a>>, StorageError> {
        let index = blobs.block(&table.lease, INDEX)?;
        let blocks = index.len();
        if index.at(blocks - 1).0 < range.from {
            return Ok(None);
        }
        let before = |block: &Block| match range.order {
            Order::Ascending => block.before(range.from),
            Order::Descending if range.to.is_empty() => block.len(),
            Order::Descending => block.before(range.to),
        };
        let number = before(&index).min(blocks - 1);
        let block = table.block(blobs, number)?;
        let place = before(&block);
        let mut cursor = Cursor { blobs, table, range, blocks, number, block, place };
        let found = match range.order {
            Order::Ascending => range.reaches(cursor.change().0),
            // The cursor is just past the range.
            Order::Descending => cursor.advance()?,
        };
        Ok(found.then_some(cursor))
    }

    pub(in crate::state) fn change(&self) -> KeyChange<'_> {
        self.block.at(self.place)
    }

    /// Goes to the next change. `false` where there is none in the range; it is of no use after that.
    pub(in crate::state) fn advance(&mut self) -> Result<bool, StorageError> {
        match self.range.order {
            Order::Ascending if self.place + 1 < self.block.len() => self.place += 1,
            Order::Ascending if self.number + 1 < self.blocks => {
                self.number += 1;
                self.block = self.table.block(self.blobs, self.number)?;
                self.place = 0;
            }
            Order::Descending if self.place > 0 => self.place -= 1,
            Order::Descending if self.number > 0 => {
                self.number -= 1;
                self.block = self.table.block(self.blobs, self.number)?;
                self.place = self.block.len() - 1;
            }
            Order::Ascending | Order::Descending => return Ok(false),
        }
        Ok(self.range.reaches(self.change().0))
    }
}

/// Writes a table. Dropped before it is finished, what it wrote is left over.
pub(super) struct TableWriter {
    table: Table,
    block_bytes: usize,
    block: BlockWriter,
    blocks: u32,
    index: BlockWriter,
    hashes: Vec<u64>,
}

impl TableWriter {
    /// Its blocks have at most `block_bytes`, or one change.
    pub(super) fn new(blobs: &BlobStore, block_bytes: usize) -> TableWriter {
        TableWriter {
            table: Table { lease: blobs.lease(), size: TableSize::default() },
            block_bytes,
            block: BlockWriter::default(),
            blocks: 0,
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

    /// The table, and its last key. Something must have been added.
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
        blobs.write_block(&self.table.lease, self.blocks, self.block.bytes())?;
        self.index.add((self.block.last_key(), None));
        self.block.clear();
        self.blocks += 1;
        Ok(())
    }
}
