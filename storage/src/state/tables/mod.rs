//! The LSM tree: immutable sorted tables (SSTables), a few for each range of keys.
//!
//! ```text
//!   keys ───────────────────────────────────────────────────────►
//!   │ partition      │ partition            │ partition │ ...
//!   │ table (newest) │ table                │ table     │
//!   │ table          │ table                │           │
//!   │                │ table (oldest)       │           │
//! ```
//!
//! The engine costs much for each value and little for each byte, so it is given blocks of many
//! entries, under ascending keys. A flush puts one table on top of each partition that the memtable
//! touches, and merges some of the tables below into it (`compaction.rs`); all other partitions
//! stay as they are. This is a log-structured merge tree with one level of tiered partitions: no
//! merge is larger than a partition, and history that nobody changes is never written again.
//!
//! # Invariants
//! - Partitions do not overlap, and all keys of one begin with the same byte, their *kind*. Callers
//!   tell kinds of records apart by it, and kinds change at different rates.
//! - The newest table that holds a key has its current value. The oldest table of a partition holds
//!   no tombstone.
//! - [`Tables`] never change, and stay readable for as long as they are held, however the state
//!   changes.
//!
//! # Not here
//! Joining partitions that have shrunk. Only an empty one is dropped.

mod blob_store;
pub(super) mod block;
mod compaction;
pub(super) mod manifest;
mod scrub;
mod table;

use std::sync::Arc;

pub(super) use self::blob_store::BlobStore;
use self::blob_store::{Lease, PIECE_BYTES};
pub(super) use self::compaction::Compaction;
use self::manifest::Listed;
pub(super) use self::scrub::Scrub;
use self::table::TableWriter;
pub(super) use self::table::{Cursor, Table};
use super::StateOptions;
use super::key::{Hashed, Key};
use super::merge::{self, Changes, KeyChange, Range};
use crate::{KeyValue, Order, StorageError};

/// The value of a key, or `None` if it has none.
type MaybeValue = Option<Arc<[u8]>>;

/// The tables of the keys from `first` to `last`, both included.
#[derive(Clone)]
pub(super) struct Partition {
    first: Key,
    last: Key,
    /// The newest first.
    tables: Vec<Arc<Table>>,
}

/// All tables of the state, as of one commit.
#[derive(Default)]
pub(super) struct Tables {
    /// In key order.
    partitions: Vec<Partition>,
    /// Keeps the manifest from being removed. A state that was never stored has none.
    _manifest: Option<Lease>,
}

impl Tables {
    /// Opens the tables that the manifest under `id` lists.
    pub(super) fn open(blobs: &BlobStore, id: u64) -> Result<Tables, StorageError> {
        let lease = blobs.claim(id)?;

        let claim = |(id, size)| blobs.claim(id).map(|lease| Arc::new(Table { lease, size }));
        let mut partitions = Vec::new();
        for Listed { first, last, tables } in blobs.read(&lease, 0, manifest::decode)? {
            let tables = tables.into_iter().map(claim).collect::<Result<_, _>>()?;
            partitions.push(Partition { first, last, tables });
        }

        Ok(Tables { partitions, _manifest: Some(lease) })
    }

    /// Writes the manifest of these partitions. Returns the tables and the manifest's id.
    pub(super) fn write(
        blobs: &BlobStore,
        partitions: Vec<Partition>,
    ) -> Result<(Tables, u64), StorageError> {
        let are_disjoint = partitions.is_sorted_by(|one, next| one.last < next.first);
        assert!(are_disjoint, "partitions are in order and do not overlap");

        let listed: Vec<Listed> = partitions.iter().map(Partition::listed).collect();
        let lease = blobs.lease();
        blobs.write(&lease, 0, &manifest::encode(&listed))?;
        let id = lease.id;
        Ok((Tables { partitions, _manifest: Some(lease) }, id))
    }

    /// Returns the value of `key`, if it has one.
    pub(super) fn get(
        &self,
        blobs: &BlobStore,
        key: Hashed<'_>,
    ) -> Result<MaybeValue, StorageError> {
        // Only the first partition that does not end before the key can hold it.
        let sought = Key::from(key.bytes);
        let position = self.partitions.partition_point(|partition| partition.last < sought);
        let tables = match self.partitions.get(position) {
            Some(partition) if partition.first <= sought => &partition.tables,
            _ => return Ok(None),
        };

        // The newest table that has the key decides, even with a tombstone.
        for table in tables {
            if let Some(value) = table.get(blobs, key)? {
                return Ok(value);
            }
        }
        Ok(None)
    }

    /// Passes the entries in `range` to `visit` while it returns `true`. The changes `in_memory`
    /// (newest first) override the tables.
    pub(super) fn visit(
        &self,
        blobs: &BlobStore,
        in_memory: Vec<Changes<'_>>,
        range: Range<'_>,
        mut visit: impl FnMut(&[u8], &[u8]) -> bool,
    ) -> Result<(), StorageError> {
        // Find the partitions that overlap the range, and go through them in its order.
        let before = self.partitions.partition_point(|partition| *partition.last < *range.from);
        let rest = &self.partitions[before..];
        let count = rest.partition_point(|partition| range.ends_after(&partition.first));
        let mut overlapping = rest[..count].iter().map(|partition| partition.tables.as_slice());
        let partitions = std::iter::from_fn(|| match range.order {
            Order::Ascending => overlapping.next(),
            Order::Descending => overlapping.next_back(),
        });

        let visit_change = |(key, value): KeyChange<'_>| match value {
            Some(value) => Ok(visit(key, value)),
            // A removed key is skipped.
            None => Ok(true),
        };
        merge::walk(blobs, in_memory, partitions, range, visit_change).map(drop)
    }

    /// Returns the first `limit` entries that [`Tables::visit`] finds.
    pub(super) fn scan(
        &self,
        blobs: &BlobStore,
        in_memory: Vec<Changes<'_>>,
        range: Range<'_>,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        let mut entries = Vec::new();
        if limit > 0 {
            self.visit(blobs, in_memory, range, |key, value| {
                entries.push((key.to_vec(), value.to_vec()));
                entries.len() < limit
            })?;
        }
        Ok(entries)
    }

    /// Returns the number of tables.
    pub(super) fn count(&self) -> usize {
        self.partitions.iter().map(|partition| partition.tables.len()).sum()
    }
}

impl Partition {
    fn listed(&self) -> Listed {
        Listed {
            first: self.first.clone(),
            last: self.last.clone(),
            tables: self.tables.iter().map(|table| (table.lease.id, table.size)).collect(),
        }
    }
}

/// Writes changes, which come in key order, as partitions of one table each.
pub(super) struct PartitionWriter {
    /// A table ends when it reaches this size.
    table_bytes: usize,
    block_bytes: usize,
    finished: Vec<Partition>,
    /// The table that is being written, and its first key.
    open: Option<(TableWriter, Key)>,
}

impl PartitionWriter {
    /// Creates a writer whose tables have the maximum size of a partition.
    pub(super) fn new(options: &StateOptions) -> PartitionWriter {
        PartitionWriter::of_tables(options, partition_bytes(options))
    }

    /// Creates a writer whose tables end when they reach `table_bytes`.
    fn of_tables(options: &StateOptions, table_bytes: usize) -> PartitionWriter {
        PartitionWriter {
            table_bytes,
            block_bytes: (partition_bytes(options) / 4).min(PIECE_BYTES),
            finished: Vec::new(),
            open: None,
        }
    }

    /// Adds a change whose key comes after the last. It begins a new table if the open one is
    /// full, or has another kind of key.
    pub(super) fn add(
        &mut self,
        blobs: &BlobStore,
        change: KeyChange<'_>,
    ) -> Result<(), StorageError> {
        let (key, _) = change;
        if let Some((table, first)) = &self.open
            && (table.size().bytes >= self.table_bytes || kind(first) != kind(key))
        {
            self.end_table(blobs)?;
        }

        let begin_table = || (TableWriter::new(blobs, self.block_bytes), Key::from(key));
        let (table, _) = self.open.get_or_insert_with(begin_table);
        table.add(blobs, change)
    }

    pub(super) fn finish(mut self, blobs: &BlobStore) -> Result<Vec<Partition>, StorageError> {
        self.end_table(blobs)?;
        Ok(self.finished)
    }

    fn end_table(&mut self, blobs: &BlobStore) -> Result<(), StorageError> {
        if let Some((table, first)) = self.open.take() {
            let (table, last) = table.finish(blobs)?;
            let tables = vec![Arc::new(table)];
            self.finished.push(Partition { first, last, tables });
        }
        Ok(())
    }
}

/// Returns the maximum size of a new partition. It is derived from the memtable size, so that the
/// writer finishes a few partitions before the next memtable is full.
fn partition_bytes(options: &StateOptions) -> usize {
    (options.max_memtable_bytes / 4).max(1024)
}

/// Returns the kind of a key, which is its first byte.
fn kind(key: &[u8]) -> Option<u8> {
    key.first().copied()
}
