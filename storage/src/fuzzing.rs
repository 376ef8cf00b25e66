//! Fuzz targets for every decoder of stored bytes. Nothing else uses this.
//!
//! Most decoders begin with a checksum, which random bytes never have. So there are two ways in:
//! the bytes as they are, and the bytes as the body of something sealed as this package seals it,
//! which is what a decoder meets when a fault happened before the checksum was made.

use std::sync::Arc;

use bytes::Bytes;

use crate::frame::{frame, unframe};
use crate::snapshot;
use crate::util::same;
use crate::{Record, SnapshotReader, StorageError, Tree, journal, log, state};

/// A decoder: takes any bytes, and must neither panic nor allocate much more than it was given.
/// `Err` says which promise was broken.
pub type Target = fn(&[u8]) -> Result<(), String>;

/// Every decoder of this package, by name.
pub const TARGETS: [(&str, Target); 6] = [
    ("log_chunk", log::fuzzing::chunk),
    ("stored_fact", stored_fact),
    ("state_head", state::fuzzing::head),
    ("state_block", state::fuzzing::block),
    ("journal_segment", journal::fuzzing::segment),
    ("snapshot_file", snapshot_file),
];

/// Examples to begin with, for the target `name`: bytes that are decoded.
pub fn examples(name: &str) -> Vec<Vec<u8>> {
    match name {
        "log_chunk" => {
            log::fuzzing::examples(&[record(7, 0), record(8, 40), record(9, 9_000), record(10, 3)])
        }
        "stored_fact" => {
            frame(b"fact", b"content").map_or_default(|value| vec![value.into_bytes()])
        }
        "state_head" => state::fuzzing::head_examples(),
        "state_block" => state::fuzzing::block_examples(),
        "journal_segment" => vec![journal::fuzzing::example()],
        "snapshot_file" => snapshot::fuzzing::examples(),
        _ => Vec::new(),
    }
}

fn record(index: u64, length: usize) -> Record {
    Record { index, bytes: Bytes::from(vec![0x5a; length]) }
}

fn stored_fact(bytes: &[u8]) -> Result<(), String> {
    drop(unframe(Tree::Meta, b"fact", bytes));
    let Ok(sealed) = frame(b"fact", bytes) else {
        return Ok(());
    };
    let content = unframe(Tree::Meta, b"fact", sealed.as_bytes());
    same(&bytes.to_vec(), &content.map_err(|error| error.to_string())?)
}

struct InMemory(Vec<u8>);

impl SnapshotReader for InMemory {
    fn len(&self) -> u64 {
        self.0.len() as u64
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> Result<(), StorageError> {
        let from = usize::try_from(offset).ok();
        let bytes = from.and_then(|from| self.0.get(from..)?.get(..buffer.len()));
        let bytes = bytes.ok_or_else(|| StorageError::corruption("a read past the end"))?;
        buffer.copy_from_slice(bytes);
        Ok(())
    }
}

fn snapshot_file(bytes: &[u8]) -> Result<(), String> {
    for bytes in [bytes.to_vec(), snapshot::fuzzing::sealed(bytes)] {
        let reader: Arc<dyn SnapshotReader> = Arc::new(InMemory(bytes));
        drop(snapshot::read_header(reader.as_ref()));
        drop(snapshot::check(reader.as_ref()));
    }
    Ok(())
}
