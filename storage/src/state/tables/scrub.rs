//! Scrubbing: every table is read once, so that damage is found before somebody needs what it has hit, and while other nodes still
//! have their copies.
//!
//! A scrub also makes sure that a look for each key would come upon it: by the bounds of its partition, the filter and the index. It
//! goes past the caches of the blob store, and keeps no table alive: one that is replaced meanwhile is left out.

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
    /// With the bounds of their partitions. The last one has its turn.
    tables: Vec<(Weak<Table>, RangeInclusive<Key>)>,
    open: Option<Open>,
}

/// The table that has its turn.
struct Open {
    filter: BloomFilter,
    index: Block,
    next: usize,
}

impl Scrub {
    pub(in crate::state) fn of(tables: &Tables) -> Scrub {
        let tables = tables.partitions.iter().flat_map(|partition| {
            let bounds = || partition.first.clone()..=partition.last.clone();
            let tables = partition.tables.iter();
            tables.map(move |table| (Arc::downgrade(table), bounds()))
        });
        Scrub { tables: tables.collect(), open: None }
    }

    /// Checks one block. `false` when none was left.
    pub(in crate::state) fn step(&mut self, blobs: &BlobStore) -> Result<bool, StorageError> {
        let Some((table, bounds)) = self.tables.last() else {
            return Ok(false);
        };
        let open = self.open.take();
        if let Some(table) = table.upgrade() {
            let open = open.map_or_else(|| Open::read(blobs, &table), Ok)?;
            self.open = open.check_next(blobs, &table, bounds)?;
        }
        if self.open.is_none() {
            self.tables.pop();
        }
        Ok(true)
    }
}

impl Open {
    fn read(blobs: &BlobStore, table: &Table) -> Result<Open, StorageError> {
        Ok(Open {
            filter: blobs.read_filter(&table.lease, FILTER)?,
            index: blobs.read_block(&table.lease, INDEX)?,
            next: 0,
        })
    }

    /// Checks the next block. Returns `self` unless that block was the last.
    fn check_next(
        mut self,
        blobs: &BlobStore,
        table: &Table,
        bounds: &RangeInclusive<Key>,
    ) -> Result<Option<Open>, StorageError> {
        let block = blobs.read_block(&table.lease, block_number(self.next))?;
        let bounds = &**bounds.start()..=&**bounds.end();
        let is_found =
            |(key, _): KeyChange<'_>| bounds.contains(&key) && self.filter.may_hold(hash(key));
        let last = block.at(block.len() - 1).0;
        if last != self.index.at(self.next).0 || !block.changes().all(is_found) {
            let id = table.lease.id;
            return Err(StorageError::corruption(format!(
                "table {id} of the state has keys that would not be found"
            )));
        }
        self.next += 1;
        Ok((self.next < self.index.len()).then_some(self))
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
