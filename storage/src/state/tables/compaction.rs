//! Compaction of sorted tables: merges a flushed memtable into them.
//!
//! It works partition by partition, a few entries a step.
//!
//! The memtable's changes to a partition are merged with the partition's newest tables into one new
//! table. The number of tables to merge affects only cost ([`depth`]): few tables make reads fast,
//! and few merges make writes cheap. When all tables are merged, tombstones have nothing left to
//! hide and are dropped, and a partition that has grown too large is split.
//!
//! The new tables have no effect until a head names them, so a compaction can be abandoned at any
//! moment.

use std::collections::VecDeque;
use std::sync::Arc;

use super::table::TableSize;
use super::{BlobStore, Partition, PartitionWriter, Table, Tables, kind, partition_bytes};
use crate::StorageError;
use crate::state::StateOptions;
use crate::state::key::successor;
use crate::state::memtable::Memtable;
use crate::state::merge::{self, KeyChange, Range};

/// The most tables in a partition, and so the most that a read looks into.
const MAX_TABLES: usize = 12;
/// The most tombstones that a partition keeps. A caller that takes keys off the front of a queue
/// reads past all of them each time.
const MAX_TOMBSTONES: usize = 256;
/// The number of similarly sized tables that is worth a merge.
const TIER_TABLES: usize = 3;
/// A merge is always worth it if its result is no larger than a partition's size divided by this.
const SMALL_PART: usize = 64;
/// For each kind of key, a memtable flush does optional merges of this many partitions' worth of
/// data. Partitions that grow alike are all due at once, which would stall commits; the others are
/// merged with later memtables.
const BUDGET_PARTITIONS: usize = 2;

/// The flush of one memtable. It goes through the partitions in key order, and merges the memtable
/// into those that it touches.
pub(in crate::state) struct Compaction {
    options: StateOptions,
    /// The partitions of the result so far: new ones, and old ones that the memtable does not
    /// touch.
    finished: Vec<Partition>,
    /// The old partitions that have not been reached yet.
    remaining: VecDeque<Partition>,
    /// The key from which the next merge is planned, or `None` if the last merge had no upper
    /// bound.
    next_key: Option<Vec<u8>>,
    /// The merge that the last step has left unfinished.
    merge: Option<Merge>,
    /// The [`kind`] of keys that is being flushed.
    current_kind: Option<u8>,
    /// The bytes of old tables that were merged for this kind so far. See [`BUDGET_PARTITIONS`].
    rewritten_bytes: usize,
}

/// The merge of a range of the memtable with the newest tables of one partition.
struct Merge {
    /// The keys that are still to be merged are `[from, to)`. An empty `to` means no upper bound.
    from: Vec<u8>,
    to: Vec<u8>,
    /// The tables that the merge replaces, the newest first.
    merged: Vec<Arc<Table>>,
    /// The partition with the older tables that stay, or `None` if none stays.
    kept: Option<Partition>,
    output: PartitionWriter,
}

impl Compaction {
    pub(in crate::state) fn new(tables: &Tables, options: &StateOptions) -> Compaction {
        Compaction {
            options: options.clone(),
            finished: Vec::new(),
            remaining: tables.partitions.iter().cloned().collect(),
            next_key: Some(Vec::new()),
            merge: None,
            current_kind: None,
            rewritten_bytes: 0,
        }
    }

    /// Merges up to [`StateOptions::step_entries`] entries. After the last, returns all partitions
    /// of the new state.
    ///
    /// Every call must pass the same memtable.
    pub(in crate::state) fn step(
        &mut self,
        blobs: &BlobStore,
        memtable: &Memtable,
    ) -> Result<Option<Vec<Partition>>, StorageError> {
        let mut entries_left = self.options.step_entries.max(1);
        while entries_left > 0 {
            let Some(mut merge) = self.merge.take().or_else(|| self.plan(memtable)) else {
                // The memtable has no more keys, so the other partitions stay as they are.
                self.finished.extend(self.remaining.drain(..));
                return Ok(Some(std::mem::take(&mut self.finished)));
            };

            if merge.advance(blobs, memtable, &mut entries_left)? {
                self.finished.extend(merge.finish(blobs)?);
            } else {
                self.merge = Some(merge);
            }
        }
        Ok(None)
    }

    /// Plans the merge for the memtable's next key. Returns `None` if no key is left.
    fn plan(&mut self, memtable: &Memtable) -> Option<Merge> {
        // Find the partition that the key belongs to, and measure the memtable's changes to it.
        let next_key = self.next_key.take()?;
        let (key, _) = memtable.changes(Range::upwards(&next_key)).next()?;
        let (mut partition, to) = self.partition_for(key);
        self.next_key = if to.is_empty() { None } else { Some(to.clone()) };
        let incoming = memtable
            .changes(Range { to: &to, ..Range::upwards(key) })
            .map(TableSize::of)
            .fold(TableSize::default(), TableSize::plus);

        // Each kind of key has its own budget for optional merges.
        let max_bytes = partition_bytes(&self.options);
        if self.current_kind != kind(key) {
            self.current_kind = kind(key);
            self.rewritten_bytes = 0;
        }
        let has_budget = self.rewritten_bytes < BUDGET_PARTITIONS * max_bytes;

        // Take the tables to merge off the top of the partition. They may begin before the
        // memtable's key.
        let mut from = key.to_vec();
        let mut merged = Vec::new();
        if let Some(partition) = &mut partition {
            let sizes: Vec<TableSize> = partition.tables.iter().map(|table| table.size).collect();
            let depth = depth(incoming, &sizes, max_bytes / SMALL_PART, has_budget);
            merged.extend(partition.tables.drain(..depth));
            from = key.min(&partition.first).to_vec();
        }
        self.rewritten_bytes += bytes(&merged);
        let kept = partition.filter(|partition| !partition.tables.is_empty());

        // On top of older tables, the result must be one table. Otherwise it is split evenly, into
        // as few partitions as their maximum size allows.
        let total_bytes = incoming.bytes + bytes(&merged);
        let table_bytes = match kept {
            Some(_) => usize::MAX,
            None => {
                let partitions = total_bytes.div_ceil(max_bytes);
                total_bytes.div_ceil(partitions)
            }
        };

        let output = PartitionWriter::of_tables(&self.options, table_bytes);
        Some(Merge { from, to, merged, kept, output })
    }

    /// Takes the partition that `key` belongs to, or returns `None` for it if `key` begins a new
    /// one. Also returns the key before which the partition's range ends, which is empty if it has
    /// no end.
    fn partition_for(&mut self, key: &[u8]) -> (Option<Partition>, Vec<u8>) {
        // Pass the partitions of earlier kinds, and those that are followed by one that begins no
        // later than `key`.
        while self.remaining.front().is_some_and(|partition| kind(&partition.first) < kind(key))
            || self.remaining.get(1).is_some_and(|next| *next.first <= *key)
        {
            self.finished.extend(self.remaining.pop_front());
        }

        // A partition holds one kind of key, so none reaches beyond the end of the kind.
        let next_kind = kind(key).map_or(Some(0), |kind| kind.checked_add(1));
        let end_of_kind = Vec::from_iter(next_kind);
        let has_same_kind = |partition: &Partition| kind(&partition.first) == kind(key);
        let Some(partition) = self.remaining.pop_front_if(|partition| has_same_kind(partition))
        else {
            return (None, end_of_kind);
        };

        if let Some(next) = self.remaining.front()
            && has_same_kind(next)
        {
            return (Some(partition), next.first.to_vec());
        }

        // The last partition of a kind takes later keys only while it is small. Keys that are only
        // appended then go to a new partition, and the old ones are not written again.
        if bytes(&partition.tables) < partition_bytes(&self.options) / 2 {
            (Some(partition), end_of_kind)
        } else if *key <= *partition.last {
            let to = successor(&partition.last);
            (Some(partition), to)
        } else {
            self.finished.push(partition);
            (None, end_of_kind)
        }
    }
}

impl Merge {
    /// Merges at most `entries_left` entries, and subtracts them from it. Returns `true` once there
    /// are no more.
    fn advance(
        &mut self,
        blobs: &BlobStore,
        memtable: &Memtable,
        entries_left: &mut usize,
    ) -> Result<bool, StorageError> {
        let add = |change: KeyChange<'_>| {
            // A tombstone is needed only while an older table may hold its key.
            let (_, value) = change;
            if value.is_some() || self.kept.is_some() {
                self.output.add(blobs, change)?;
            }
            *entries_left -= 1;
            Ok(*entries_left > 0)
        };

        let range = Range { to: &self.to, ..Range::upwards(&self.from) };
        let tables = std::iter::once(self.merged.as_slice());
        let stopped_at = merge::walk(blobs, vec![memtable.changes(range)], tables, range, add)?;
        let Some(last) = stopped_at else {
            return Ok(true);
        };

        self.from = successor(&last);
        Ok(false)
    }

    /// Returns the partitions that replace the old one. There are none if every key was removed.
    fn finish(self, blobs: &BlobStore) -> Result<Vec<Partition>, StorageError> {
        let mut partitions = self.output.finish(blobs)?;

        // The tables that stay go below the new one.
        if let Some(kept) = self.kept {
            let [top] = partitions.as_mut_slice() else {
                unreachable!("changes of one kind, none of them dropped, make one table");
            };
            top.first = kept.first.min(top.first.clone());
            top.last = kept.last.max(top.last.clone());
            top.tables.extend(kept.tables);
        }
        Ok(partitions)
    }
}

/// Returns how many of a partition's `tables`, from the newest on, are merged with the `incoming`
/// changes.
fn depth(incoming: TableSize, tables: &[TableSize], small_bytes: usize, has_budget: bool) -> usize {
    // Only a merge of all tables gets rid of tombstones.
    let total = tables.iter().copied().fold(incoming, TableSize::plus);
    if total.tombstones > MAX_TOMBSTONES.min(total.changes / 4) {
        return tables.len();
    }

    // The tier is the newest tables of similar size: each is at most twice as large as everything
    // newer. A full partition must lose tables, so its tier has a minimum.
    let is_full = tables.len() >= MAX_TABLES;
    let min_tier = if is_full { MAX_TABLES / 2 } else { 0 };
    let mut merged_bytes = incoming.bytes;
    let mut tier = 0;
    let mut small = 0;
    for table in tables {
        if tier >= min_tier && table.bytes > 2 * merged_bytes {
            break;
        }
        merged_bytes += table.bytes;
        tier += 1;
        if merged_bytes <= small_bytes {
            small += 1;
        }
    }

    // Merge the whole tier if that is necessary, or pays and is affordable. Otherwise merge only as
    // much of it as is cheap.
    if is_full || (tier >= TIER_TABLES && has_budget) { tier } else { small }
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
