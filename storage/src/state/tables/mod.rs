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
//! The engine is expensive by the value and cheap by the byte, so it is given blocks of many entries, under rising keys. A
//! memtable puts one table on top of each partition that it touches, and takes some of those below into it (`compaction.rs`);
//! all other partitions stay as they are. This is a log-structured merge tree with one level of tiered partitions: no merge is
//! larger than a partition, and history that nobody changes is never written again.
//!
//! # Invariants
//! - Partitions do not overlap, and all keys of one begin with the same byte: callers tell kinds of records apart by it, and
//!   kinds change at different paces.
//! - Of a key, the newest table that holds it is right. The oldest table of a partition holds no tombstone.
//! - [`Tables`] never change, and stay readable for as long as they are held, however the state changes.
//!
//! # Not here
//! Partitions that have shrunk are not joined; one that is empty is gone.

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
    partitions: Vec<Partition>,
    /// A state that was never stored has none.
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
        let apart = partitions.is_sorted_by(|one, next| one.last < next.first);
        assert!(apart, "partitions are in order and do not overlap");
        let listed: Vec<Listed> = partitions.iter().map(Partition::listed).collect();
        let lease = blobs.lease();
        blobs.write(&lease, 0, &manifest::encode(&listed))?;
        let id = lease.id;
        Ok((Tables { partitions, _manifest: Some(lease) }, id))
    }

    /// The value of a key, if any.
    pub(super) fn get(
        &self,
        blobs: &BlobStore,
        key: Hashed<'_>,
    ) -> Result<MaybeValue, StorageError> {
        let sought = Key::from(key.bytes);
        let before = self.partitions.partition_point(|it| it.last < sought);
        let partition = self.partitions.get(before).filter(|it| it.first <= sought);
        for table in partition.iter().flat_map(|it| &it.tables) {
            if let Some(value) = table.get(blobs, key)? {
                return Ok(value);
            }
        }
        Ok(None)
    }

    /// Passes the entries in `range` to `visit` while it returns `true`. The changes in `above` (newest first) override
    /// the tables.
    pub(super) fn visit(
        &self,
        blobs: &BlobStore,
        above: Vec<Changes<'_>>,
        range: Range<'_>,
        mut visit: impl FnMut(&[u8], &[u8]) -> bool,
    ) -> Result<(), StorageError> {
        let before = self.partitions.partition_point(|it| *it.last < *range.from);
        let rest = &self.partitions[before..];
        let count = rest.partition_point(|it| range.ends_after(&it.first));
        let mut within = rest[..count].iter().map(|it| it.tables.as_slice());
        let below = std::iter::from_fn(|| match range.order {
            Order::Ascending => within.next(),
            Order::Descending => within.next_back(),
        });
        let entries = |(key, value): KeyChange<'_>| Ok(value.is_none_or(|value| visit(key, value)));
        merge::walk(blobs, above, below, range, entries).map(drop)
    }

    /// The first `limit` entries that [`Tables::visit`] shows.
    pub(super) fn scan(
        &self,
        blobs: &BlobStore,
        above: Vec<Changes<'_>>,
        range: Range<'_>,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        let mut entries = Vec::new();
        if limit > 0 {
            self.visit(blobs, above, range, |key, value| {
                entries.push((key.to_vec(), value.to_vec()));
                entries.len() < limit
            })?;
        }
        Ok(entries)
    }

    pub(super) fn count(&self) -> usize {
        self.partitions.iter().map(|it| it.tables.len()).sum()
    }
}

impl Partition {
    fn listed(&self) -> Listed {
        Listed {
            first: self.first.clone(),
            last: self.last.clone(),
            tables: self.tables.iter().map(|it| (it.lease.id, it.size)).collect(),
        }
    }
}

/// Makes partitions of one table each out of changes in order of key.
pub(super) struct PartitionWriter {
    /// A table ends when it has as many.
    table_bytes: usize,
    block_bytes: usize,
    filled: Vec<Partition>,
    /// The table that is being written, and its first key.
    open: Option<(TableWriter, Key)>,
}

impl PartitionWriter {
    pub(super) fn new(options: &StateOptions) -> PartitionWriter {
        PartitionWriter::of_tables(options, partition_bytes(options))
    }

    fn of_tables(options: &StateOptions, table_bytes: usize) -> PartitionWriter {
        PartitionWriter {
            table_bytes,
            block_bytes: (partition_bytes(options) / 4).min(PIECE_BYTES),
            filled: Vec::new(),
            open: None,
        }
    }

    pub(super) fn add(
        &mut self,
        blobs: &BlobStore,
        change: KeyChange<'_>,
    ) -> Result<(), StorageError> {
        if let Some((table, first)) = &self.open
            && (table.size().bytes >= self.table_bytes || kind(first) != kind(change.0))
        {
            self.end_table(blobs)?;
        }
        let begin = || (TableWriter::new(blobs, self.block_bytes), Key::from(change.0));
        self.open.get_or_insert_with(begin).0.add(blobs, change)
    }

    pub(super) fn finish(mut self, blobs: &BlobStore) -> Result<Vec<Partition>, StorageError> {
        self.end_table(blobs)?;
        Ok(self.filled)
    }

    fn end_table(&mut self, blobs: &BlobStore) -> Result<(), StorageError> {
        if let Some((table, first)) = self.open.take() {
            let (table, last) = table.finish(blobs)?;
            let tables = vec![Arc::new(table)];
            self.filled.push(Partition { first, last, tables });
        }
        Ok(())
    }
}

/// Returns the maximum size of a new partition. It is derived from the memtable size, so that the writer finishes a few
/// partitions before the next memtable is full.
fn partition_bytes(options: &StateOptions) -> usize {
    (options.max_memtable_bytes / 4).max(1024)
}

fn kind(key: &[u8]) -> Option<u8> {
    key.first().copied()
}
