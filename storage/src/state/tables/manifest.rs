//! The manifest: the list of the tables that make up the state.
//!
//! It is one block, stored as blob 0 under an id of its own, which the head names.
//!
//! ```text
//! key     the first key of a partition
//! value   the length of its last key, that key; then for each table, the newest first: id, bytes, changes, tombstones
//! ```
//! Numbers are written as in a block.

use super::block::{Block, BlockWriter, put_number, take_number, take_size};
use super::table::TableSize;
use crate::state::key::Key;

/// A partition as the manifest lists it.
#[derive(PartialEq, Eq)]
pub(in crate::state) struct Listed {
    pub(super) first: Key,
    pub(super) last: Key,
    /// The id and the size of each table, the newest first.
    pub(super) tables: Vec<(u64, TableSize)>,
}

pub(in crate::state) fn encode(partitions: &[Listed]) -> Vec<u8> {
    let mut block = BlockWriter::default();
    let mut value = Vec::new();

    for partition in partitions {
        value.clear();
        put_number(&mut value, partition.last.len() as u64);
        value.extend_from_slice(&partition.last);
        for (id, size) in &partition.tables {
            put_number(&mut value, *id);
            for number in [size.bytes, size.changes, size.tombstones] {
                put_number(&mut value, number as u64);
            }
        }

        block.add((&partition.first, Some(&value)));
    }
    block.bytes().to_vec()
}

pub(in crate::state) fn decode(bytes: Vec<u8>) -> Option<Vec<Listed>> {
    let block = Block::decode(bytes)?;
    block.changes().map(|(first, value)| decode_partition(first, value?)).collect()
}

fn decode_partition(first: &[u8], mut value: &[u8]) -> Option<Listed> {
    let last_length = take_size(&mut value)?;
    let first = Key::from(first);
    let last = Key::from(value.split_off(..last_length)?);

    let mut tables = Vec::new();
    while !value.is_empty() {
        let id = take_number(&mut value)?;
        let size = TableSize {
            bytes: take_size(&mut value)?,
            changes: take_size(&mut value)?,
            tombstones: take_size(&mut value)?,
        };
        tables.push((id, size));
    }

    Some(Listed { first, last, tables })
}
