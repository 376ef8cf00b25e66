//! The checksum frame around each metadata value and each piece of a table.
//!
//! The metadata values are the vote, the purge mark, the storage id and the state's head.
//!
//! ```text
//! 0      version, 1
//! 1..5   crc32c of the key, then of the content (little-endian)
//! 5..    the content
//! ```
//!
//! The key is part of the checksum, so that a value found under another key is noticed.

use crate::engine::MAX_VALUE_BYTES;
use crate::util::hex;
use crate::{StorageError, Tree, Value};

const VERSION: u8 = 1;
const HEADER_BYTES: usize = 5;

/// The largest content of a frame, in bytes.
pub(crate) const MAX_CONTENT_BYTES: usize = MAX_VALUE_BYTES - HEADER_BYTES;

/// Wraps `content` for storing under `key`.
pub(crate) fn frame(key: &[u8], content: &[u8]) -> Result<Value, StorageError> {
    StorageError::check_length("metadata value", content, MAX_CONTENT_BYTES)?;
    let mut bytes = Vec::with_capacity(HEADER_BYTES + content.len());
    bytes.push(VERSION);
    bytes.extend_from_slice(&checksum(key, content).to_le_bytes());
    bytes.extend_from_slice(content);
    Value::try_from(bytes)
}

/// Returns the content of the framed value stored under `key`.
///
/// # Errors
/// `Corruption` that names the tree and key.
pub(crate) fn unframe(tree: Tree, key: &[u8], value: &[u8]) -> Result<Vec<u8>, StorageError> {
    let damaged = |what: &str| {
        StorageError::corruption(format!("{what} at key {} of tree {}", hex(key), tree.name()))
    };

    let (header, content) = value
        .split_first_chunk::<HEADER_BYTES>()
        .ok_or_else(|| damaged("a cut-off metadata value"))?;
    let [version, stored @ ..] = *header;

    if version != VERSION {
        return Err(damaged("an unknown version of a metadata value"));
    }
    if u32::from_le_bytes(stored) != checksum(key, content) {
        return Err(damaged("a wrong checksum of a metadata value"));
    }
    Ok(content.to_vec())
}

fn checksum(key: &[u8], content: &[u8]) -> u32 {
    crc32c::crc32c_append(crc32c::crc32c(key), content)
}
