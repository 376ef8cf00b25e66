//! Log metadata in the `Meta` tree, each value in a frame (`frame.rs`).
//!
//! ```text
//! log.base    index of the first record ever (u64, big-endian): a log that was never purged
//!             begins exactly there, so that a lost beginning is noticed
//! log.purge   index of the last purged record (u64, big-endian), then the caller's mark
//! user.KEY    the caller's metadata value KEY
//! ```
//!
//! A KEY that begins with `hint.` is as durable as any other, but an idle store is not sealed for it.

use crate::frame::{frame, unframe};
use crate::{Engine, Order, StorageError, Tree, Value};

const BASE_KEY: &[u8] = b"log.base";
const PURGE_KEY: &[u8] = b"log.purge";

/// Returns the stored key of the caller's metadata value `key`.
pub(super) fn meta_key(key: &str) -> Vec<u8> {
    [b"user.", key.as_bytes()].concat()
}

pub(super) fn encode_meta(key: &str, value: &[u8]) -> Result<Value, StorageError> {
    frame(&meta_key(key), value)
}

pub(super) fn write_meta(
    engine: &dyn Engine,
    key: &str,
    meta_value: Value,
) -> Result<(), StorageError> {
    engine.insert(Tree::Meta, &meta_key(key), meta_value)
}

pub(super) fn read_meta(engine: &dyn Engine, key: &str) -> Result<Option<Vec<u8>>, StorageError> {
    read(engine, &meta_key(key))
}

/// Copies all of the caller's metadata values.
pub(crate) fn copy_meta(from: &dyn Engine, to: &dyn Engine) -> Result<(), StorageError> {
    let prefix = meta_key("");
    let entries = from.scan(Tree::Meta, &prefix, &[], Order::Ascending, usize::MAX)?;
    for (key, value) in entries.into_iter().filter(|(key, _)| key.starts_with(&prefix)) {
        to.insert(Tree::Meta, &key, Value::try_from(value)?)?;
    }
    Ok(())
}

/// Encodes the purge point: the index of the last purged record, and the caller's mark.
pub(super) fn encode_purge_point(index: u64, mark: &[u8]) -> Result<Value, StorageError> {
    frame(PURGE_KEY, &[&index.to_be_bytes(), mark].concat())
}

pub(super) fn write_purge_point(
    engine: &dyn Engine,
    meta_value: Value,
) -> Result<(), StorageError> {
    engine.insert(Tree::Meta, PURGE_KEY, meta_value)
}

/// Returns the index of the last purged record and the caller's mark, if the log was ever purged.
pub(super) fn read_purge_point(
    engine: &dyn Engine,
) -> Result<Option<(u64, Vec<u8>)>, StorageError> {
    let Some(content) = read(engine, PURGE_KEY)? else {
        return Ok(None);
    };
    match content.split_first_chunk::<8>() {
        Some((index, mark)) => Ok(Some((u64::from_be_bytes(*index), mark.to_vec()))),
        None => Err(StorageError::corruption("the purge mark is cut off")),
    }
}

pub(super) fn write_base(engine: &dyn Engine, index: u64) -> Result<(), StorageError> {
    engine.insert(Tree::Meta, BASE_KEY, frame(BASE_KEY, &index.to_be_bytes())?)
}

/// Returns the index at which the log begins if it was never purged.
pub(super) fn read_base(engine: &dyn Engine) -> Result<Option<u64>, StorageError> {
    let Some(content) = read(engine, BASE_KEY)? else {
        return Ok(None);
    };
    match <[u8; 8]>::try_from(content.as_slice()) {
        Ok(index) => Ok(Some(u64::from_be_bytes(index))),
        Err(_) => Err(StorageError::corruption("the base of the log is malformed")),
    }
}

fn read(engine: &dyn Engine, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
    let stored = engine.get(Tree::Meta, key)?;
    stored.map(|value| unframe(Tree::Meta, key, &value)).transpose()
}
