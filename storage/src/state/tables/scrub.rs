//! Scrubbing: reads every table once to find damage.
//!
//! So damage is found before the data is needed, and while other nodes still have their copies.
//!
//! A scrub also checks that a lookup would find each key, through the bounds of its partition, the
//! filter and the index. It bypasses the caches of the blob store, and keeps no table alive: one
//! that is replaced meanwhile is skipped.

use std::ops::RangeInclusive;
use std::sync::{Arc, Weak};

use super::block::Block;
use super::table::{FILTER, INDEX, block_number};
use super::{BlobStore, Table, Tables};
use crate::StorageError;
use crate::state::bloom::BloomFilter;
use crate::state::key::{Key, hash};
use crate::state::merge::KeyChange;

/// One pass over the tables of one commit, a block at a time.
pub(in crate::state) struct Scrub {
    /// The tables that are left, each with the bounds of its partition. They are checked from the
    /// last to the first.
    tables: Vec<(Weak<Table>, RangeInclusive<Key>)>,
    /// The progress in the last of `tables`.
    progress: Option<TableProgress>,
}

/// The table that is being checked.
struct TableProgress {
    filter: BloomFilter,
    index: Block,
    next_block: usize,
}

impl Scrub {
    pub(in crate::state) fn of(tables: &Tables) -> Scrub {
        let tables = tables.partitions.iter().flat_map(|partition| {
            let bounds = || partition.first.clone()..=partition.last.clone();
            partition.tables.iter().map(move |table| (Arc::downgrade(table), bounds()))
        });
        Scrub { tables: tables.collect(), progress: None }
    }

    /// Checks one block. Returns `false` if none was left.
    pub(in crate::state) fn step(&mut self, blobs: &BlobStore) -> Result<bool, StorageError> {
        let Some((table, bounds)) = self.tables.last() else {
            return Ok(false);
        };

        let progress = self.progress.take();
        if let Some(table) = table.upgrade() {
            let progress = match progress {
                Some(progress) => progress,
                None => TableProgress::begin(blobs, &table)?,
            };
            self.progress = progress.check_next(blobs, &table, bounds)?;
        }

        // The table is finished, or has been replaced.
        if self.progress.is_none() {
            self.tables.pop();
        }
        Ok(true)
    }
}

impl TableProgress {
    fn begin(blobs: &BlobStore, table: &Table) -> Result<TableProgress, StorageError> {
        Ok(TableProgress {
            filter: blobs.read_filter(&table.lease, FILTER)?,
            index: blobs.read_block(&table.lease, INDEX)?,
            next_block: 0,
        })
    }

    /// Checks the next block. Returns `self` unless that block was the last.
    fn check_next(
        mut self,
        blobs: &BlobStore,
        table: &Table,
        bounds: &RangeInclusive<Key>,
    ) -> Result<Option<TableProgress>, StorageError> {
        let block = blobs.read_block(&table.lease, block_number(self.next_block))?;

        // A lookup needs each key within the bounds and in the filter, and the block's last key in
        // the index.
        let bounds = &**bounds.start()..=&**bounds.end();
        let is_found =
            |(key, _): KeyChange<'_>| bounds.contains(&key) && self.filter.may_hold(hash(key));
        let (last_key, _) = block.at(block.len() - 1);
        let (indexed_key, _) = self.index.at(self.next_block);
        if last_key != indexed_key || !block.changes().all(is_found) {
            let id = table.lease.id;
            return Err(StorageError::corruption(format!(
                "table {id} of the state has keys that would not be found"
            )));
        }

        self.next_block += 1;
        Ok(if self.next_block < self.index.len() { Some(self) } else { None })
    }
}

#[cfg(test)]
mod tests {
    use super::super::Partition;
    use super::super::table::TableWriter;
    use super::*;
    use crate::MemoryDisk;
    use crate::state::key::Hashed;

    /// One table with a block for `b` and one for `c`, in a partition that ends with `last`.
    fn stored(last: &[u8]) -> (BlobStore, Tables) {
        let blobs = BlobStore::open(MemoryDisk::new().engine(), 1 << 20).expect("it is empty");
        let mut writer = TableWriter::new(&blobs, 1);
        for key in [b"b", b"c"] {
            writer.add(&blobs, (key, None)).expect("it is written");
        }
        let partition = Partition {
            first: Key::from(&b"a"[..]),
            last: Key::from(last),
            tables: vec![Arc::new(writer.finish(&blobs).expect("it is written").0)],
        };
        let (tables, _) = Tables::write(&blobs, vec![partition]).expect("it is written");
        (blobs, tables)
    }

    #[test]
    fn scrub_finds_damage_that_hides_a_key_despite_correct_caches() {
        let is_sound = |last: &[u8], replaced: Option<(u32, &[u8])>| {
            let (blobs, tables) = stored(last);
            let table = &tables.partitions[0].tables[0];
            table.get(&blobs, Hashed::new(b"c")).expect("it is read");
            if let Some((number, bytes)) = replaced {
                let written = blobs.write(&table.lease, number, bytes);
                written.expect("it is written");
            }
            let mut scrub = Scrub::of(&tables);
            (0..3).all(|_| scrub.step(&blobs).is_ok())
        };
        assert!(is_sound(b"c", None));
        assert!(!is_sound(b"b", None));
        assert!(!is_sound(b"c", Some((FILTER, &[0; 8]))));
        assert!(!is_sound(b"c", Some((INDEX, &[0, 1, 0, b'a']))));
        assert!(!is_sound(b"c", Some((1, &[]))));
    }

    #[test]
    fn a_table_that_is_removed_half_way_is_no_damage() {
        let (blobs, tables) = stored(b"c");
        let mut scrub = Scrub::of(&tables);
        assert!(scrub.step(&blobs).expect("it is sound"));
        let table = Arc::downgrade(&tables.partitions[0].tables[0]);
        drop(tables);
        assert!(table.upgrade().is_none(), "the scrub does not keep it");
        blobs.remove_leftovers().expect("it is removed");
        while scrub.step(&blobs).expect("it is left out") {}
    }
}
