//! Compaction of sorted tables: merges a flushed memtable into them, partition by partition, a few entries a step.
//!
//! The memtable's changes to a partition are merged with the partition's newest tables into one new table. The number
//! of tables to merge affects only cost ([`depth`]): few tables make reads fast, and few merges make writes cheap. When
//! all tables are merged, tombstones have nothing left to hide and are dropped, and a partition that has grown too
//! large is split.
//!
//! Nothing of this counts before a head names it, so it can be given up at any moment.

use std::collections::VecDeque;
use std::sync::Arc;

use super::table::TableSize;
use super::{BlobStore, Partition, PartitionWriter, Table, Tables, kind, partition_bytes};
use crate::StorageError;
use crate::state::StateOptions;
use crate::state::key::successor;
use crate::state::memtable::Memtable;
use crate::state::merge::{self, KeyChange, Range};

/// The most tables of a partition, and so the most that a read looks into.
const MAX_TABLES: usize = 12;
/// The most tombstones that a partition keeps. A caller that takes keys off the front of a queue reads past all of them
/// each time.
const MAX_TOMBSTONES: usize = 256;
/// The number of similarly sized tables that is worth a merge.
const TIER_TABLES: usize = 3;
/// A merge of less than this part of a partition's size is always worth it.
const SMALL_PART: usize = 64;
/// For each kind of key, a memtable flush does optional merges of this many partitions' worth of data. Partitions that
/// grow alike are all due at once, which would stall commits; the others are merged with later memtables.
const BUDGET_PARTITIONS: usize = 2;

/// The way from the tables without a memtable to those with it.
pub(in crate::state) struct Compaction {
    options: StateOptions,
    behind: Vec<Partition>,
    ahead: VecDeque<Partition>,
    /// The memtable's keys from here on are in no merge yet; `None` after the last of all keys.
    from: Option<Vec<u8>>,
    merge: Option<Merge>,
    /// The kind of keys that is being flushed, and the bytes of its tables that were written again so far.
    spent: (Option<u8>, usize),
}

struct Merge {
    /// The keys that are still to come: `[from, to)`.
    from: Vec<u8>,
    to: Vec<u8>,
    merged: Vec<Arc<Table>>,
    /// The partition without those, unless nothing is left of it.
    below: Option<Partition>,
    output: PartitionWriter,
}

impl Compaction {
    pub(in crate::state) fn new(tables: &Tables, options: &StateOptions) -> Compaction {
        Compaction {
            options: options.clone(),
            behind: Vec::new(),
            ahead: tables.partitions.iter().cloned().collect(),
            from: Some(Vec::new()),
            merge: None,
            spent: (None, 0),
        }
    }

    /// Handles one portion of entries; after the last, gives the partitions. The memtable is the same each time.
    pub(in crate::state) fn step(
        &mut self,
        blobs: &BlobStore,
        memtable: &Memtable,
    ) -> Result<Option<Vec<Partition>>, StorageError> {
        let mut entries = self.options.step_entries.max(1);
        while entries > 0 {
            let Some(mut merge) = self.merge.take().or_else(|| self.plan(memtable)) else {
                self.behind.extend(self.ahead.drain(..));
                return Ok(Some(std::mem::take(&mut self.behind)));
            };
            if merge.advance(blobs, memtable, &mut entries)? {
                self.behind.extend(merge.finish(blobs)?);
            } else {
                self.merge = Some(merge);
            }
        }
        Ok(None)
    }

    /// The merge that takes the memtable's next key.
    fn plan(&mut self, memtable: &Memtable) -> Option<Merge> {
        let (key, _) = memtable.changes(Range::upwards(&self.from.take()?)).next()?;
        let (mut partition, to) = self.partition_for(key);
        self.from = (!to.is_empty()).then(|| to.clone());
        let changes = memtable.changes(Range { to: &to, ..Range::upwards(key) });
        let coming = changes.map(TableSize::of).fold(TableSize::default(), TableSize::plus);
        let most = partition_bytes(&self.options);
        if self.spent.0 != kind(key) {
            self.spent = (kind(key), 0);
        }
        let has_budget = self.spent.1 < BUDGET_PARTITIONS * most;
        let mut from = key.to_vec();
        let mut merged = Vec::new();
        if let Some(partition) = &mut partition {
            let sizes: Vec<TableSize> = partition.tables.iter().map(|table| table.size).collect();
            let depth = depth(coming, &sizes, most / SMALL_PART, has_budget);
            merged.extend(partition.tables.drain(..depth));
            from = key.min(&partition.first).to_vec();
        }
        self.spent.1 += bytes(&merged);
        let below = partition.filter(|partition| !partition.tables.is_empty());
        let all = coming.bytes + bytes(&merged);
        let table_bytes = match below {
            Some(_) => usize::MAX,
            None => all.div_ceil(all.div_ceil(most)),
        };
        let output = PartitionWriter::of_tables(&self.options, table_bytes);
        Some(Merge { from, to, merged, below, output })
    }

    /// The partition that takes `key`, unless it is a new one, and the key before which it ends (empty: none).
    fn partition_for(&mut self, key: &[u8]) -> (Option<Partition>, Vec<u8>) {
        while self.ahead.front().is_some_and(|it| kind(&it.first) < kind(key))
            || self.ahead.get(1).is_some_and(|next| *next.first <= *key)
        {
            self.behind.extend(self.ahead.pop_front());
        }
        let is_alike = |it: &Partition| kind(&it.first) == kind(key);
        let next_kind = kind(key).map_or(Some(0), |kind| kind.checked_add(1));
        let next_kind = Vec::from_iter(next_kind);
        let Some(partition) = self.ahead.pop_front_if(|it| is_alike(it)) else {
            return (None, next_kind);
        };
        if let Some(next) = self.ahead.front().filter(|next| is_alike(next)) {
            return (Some(partition), next.first.to_vec());
        }
        // The last of its kind takes later keys only while it is small: keys that only ever rise are written once.
        if bytes(&partition.tables) < partition_bytes(&self.options) / 2 {
            (Some(partition), next_kind)
        } else if *key <= *partition.last {
            let to = successor(&partition.last);
            (Some(partition), to)
        } else {
            self.behind.push(partition);
            (None, next_kind)
        }
    }
}

impl Merge {
    /// Handles at most `entries`, and counts them off. `true` once there are no more.
    fn advance(
        &mut self,
        blobs: &BlobStore,
        memtable: &Memtable,
        entries: &mut usize,
    ) -> Result<bool, StorageError> {
        let range = Range { to: &self.to, ..Range::upwards(&self.from) };
        let add = |change: KeyChange<'_>| {
            if change.1.is_some() || self.below.is_some() {
                self.output.add(blobs, change)?;
            }
            *entries -= 1;
            Ok(*entries > 0)
        };
        let tables = std::iter::once(self.merged.as_slice());
        let Some(last) = merge::walk(blobs, vec![memtable.changes(range)], tables, range, add)?
        else {
            return Ok(true);
        };
        self.from = successor(&last);
        Ok(false)
    }

    fn finish(self, blobs: &BlobStore) -> Result<Vec<Partition>, StorageError> {
        let mut made = self.output.finish(blobs)?;
        if let Some(below) = self.below {
            let [top] = made.as_mut_slice() else {
                unreachable!("changes of one kind, none of them dropped, make one table");
            };
            top.first = below.first.min(top.first.clone());
            top.last = below.last.max(top.last.clone());
            top.tables.extend(below.tables);
        }
        Ok(made)
    }
}

/// With how many of a partition's `tables`, from the newest on, the changes that are `coming` are merged.
fn depth(coming: TableSize, tables: &[TableSize], small_bytes: usize, has_budget: bool) -> usize {
    let all = tables.iter().copied().fold(coming, TableSize::plus);
    if all.tombstones > MAX_TOMBSTONES.min(all.changes / 4) {
        return tables.len();
    }
    let is_full = tables.len() >= MAX_TABLES;
    let least = if is_full { MAX_TABLES / 2 } else { 0 };
    let mut bytes = coming.bytes;
    let mut alike = 0;
    let mut small = 0;
    for table in tables {
        if alike >= least && table.bytes > 2 * bytes {
            break;
        }
        bytes += table.bytes;
        alike += 1;
        small += usize::from(bytes <= small_bytes);
    }
    if is_full || (alike >= TIER_TABLES && has_budget) { alike } else { small }
}

fn bytes(tables: &[Arc<Table>]) -> usize {
    tables.iter().map(|table| table.size.bytes).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_are_merged_where_it_pays_or_must_be() {
        let size = |bytes, tombstones| TableSize { bytes, changes: bytes, tombstones };
        for (coming, tables, has_budget, merged, why) in [
            (size(100, 0), &[100, 100, 9_000][..], true, 0, "too few alike"),
            (size(100, 0), &[100, 100, 600, 9_000], true, 3, "a tier"),
            (size(100, 0), &[100, 100, 601, 9_000], true, 0, "one is larger"),
            (size(100, 0), &[100, 100, 100], false, 0, "it can wait"),
            (size(10, 0), &[20, 60, 9_000], false, 1, "what is small"),
            (size(100, 0), &[100; MAX_TABLES], false, MAX_TABLES, "too many"),
            (
                size(1, 0),
                &[9, 9, 9, 9, 9, 9, 900, 900, 900, 900, 900, 900],
                false,
                6,
                "the newer half",
            ),
            (size(300, 256), &[9_000], true, 0, "few tombstones"),
            (size(300, 257), &[9_000], false, 1, "many tombstones"),
            (size(100, 100), &[250], false, 1, "many for so few keys"),
        ] {
            let tables: Vec<TableSize> = tables.iter().map(|bytes| size(*bytes, 0)).collect();
            assert_eq!(depth(coming, &tables, 50, has_budget), merged, "{why}");
        }
    }
}
