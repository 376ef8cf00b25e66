//! The head of the stored state: one record of its tables, how far it was applied, and its digest.
//!
//! One write replaces it, so the stored state changes in one step.
//!
//! ```text
//! key    0        the only key of one byte, smaller than all others
//! value           in a frame (`frame.rs`); numbers are little-endian:
//!        0        version, 3. A blank head ends here
//!        1..9     the id of the manifest (`tables/manifest.rs`)
//!        9..25    digest of all entries
//!        25..33   index of the last applied log entry
//!        33..41   replicated time in milliseconds
//!        41..     the caller's record
//! ```
//! A blank head is written before the first table, so that tables without any head can only be
//! damage.

use super::{Applied, Digest, MAX_APPLIED_RECORD_BYTES};
use crate::frame::{frame, unframe};
use crate::{Engine, StorageError, Tree};

const KEY: &[u8] = &[0];
const VERSION: u8 = 3;

/// The digest and the applied position of the state after a commit.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Head {
    pub(super) digest: Digest,
    pub(super) applied: Applied,
}

/// The head in the engine.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum StoredHead {
    /// Nothing was stored yet.
    /// No state was stored yet, though tables for the first one may have been.
    Blank,
    /// A stored state, with the id of the manifest that lists its tables.
    Of { head: Head, manifest: u64 },
}

impl StoredHead {
    /// Reads the head. Returns `None` if there is none, not even a blank one.
    pub(super) fn read(engine: &dyn Engine) -> Result<Option<StoredHead>, StorageError> {
        let Some(value) = engine.get(Tree::State, KEY)? else {
            return Ok(None);
        };

        let head = StoredHead::decode(&unframe(Tree::State, KEY, &value)?)
            .ok_or_else(|| StorageError::corruption("the head of the state is malformed"))?;
        Ok(Some(head))
    }

    pub(super) fn write(&self, engine: &dyn Engine) -> Result<(), StorageError> {
        engine.insert(Tree::State, KEY, frame(KEY, &self.encode())?)
    }

    pub(super) fn encode(&self) -> Vec<u8> {
        let mut bytes = vec![VERSION];
        if let StoredHead::Of { head, manifest } = self {
            bytes.extend_from_slice(&manifest.to_le_bytes());
            bytes.extend_from_slice(&head.digest.to_bytes());
            bytes.extend_from_slice(&head.applied.index.to_le_bytes());
            bytes.extend_from_slice(&head.applied.now_ms.to_le_bytes());
            bytes.extend_from_slice(&head.applied.record);
        }
        bytes
    }

    pub(super) fn decode(content: &[u8]) -> Option<StoredHead> {
        let rest = content.strip_prefix(&[VERSION])?;
        if rest.is_empty() {
            return Some(StoredHead::Blank);
        }

        let (manifest, rest) = rest.split_first_chunk()?;
        let (digest, rest) = rest.split_first_chunk()?;
        let (index, rest) = rest.split_first_chunk()?;
        let (now_ms, record) = rest.split_first_chunk()?;

        let head = Head {
            digest: Digest::from_bytes(*digest),
            applied: Applied {
                index: u64::from_le_bytes(*index),
                now_ms: u64::from_le_bytes(*now_ms),
                record: record.to_vec(),
            },
        };
        Some(StoredHead::Of { head, manifest: u64::from_le_bytes(*manifest) })
    }
}

/// Refuses a record above its limit.
pub(super) fn check_record(applied: &Applied) -> Result<(), StorageError> {
    StorageError::check_length("applied record", &applied.record, MAX_APPLIED_RECORD_BYTES)
}
