//! Loads the stored state from the engine, at open and for the offline check.

use std::sync::Arc;

use super::head::{Head, StoredHead};
use super::merge::Range;
use super::tables::{BlobStore, Scrub, Tables};
use super::{Applied, Digest};
use crate::{Engine, StorageError};

/// The state as it was found in the engine.
pub(super) struct Stored {
    pub(super) blobs: BlobStore,
    /// `None` if nothing was stored yet.
    pub(super) head: Option<Head>,
    pub(super) tables: Tables,
}

/// Reads the head and the manifest that it names.
pub(super) fn open(engine: &Arc<dyn Engine>, cache_bytes: usize) -> Result<Stored, StorageError> {
    let stored_head = StoredHead::read(engine.as_ref())?;
    let blobs = BlobStore::open(Arc::clone(engine), cache_bytes)?;

    let (head, tables) = match stored_head {
        Some(StoredHead::Of { head, manifest }) => (Some(head), Tables::open(&blobs, manifest)?),

        // A blank head is written before the first table, so no crash explains this.
        None if blobs.has_leftovers() => {
            return Err(StorageError::corruption("the state has tables, but its head is missing"));
        }
        Some(StoredHead::Blank) | None => (None, Tables::default()),
    };
    Ok(Stored { blobs, head, tables })
}

/// Describes the gap if the log has purged records that the state lacks. The log is purged only
/// behind a durable state, so a gap means that a damaged disk has reverted to an earlier state.
pub(crate) fn gap(applied: u64, purged: Option<u64>) -> Option<String> {
    let purged = purged.filter(|purged| applied < *purged)?;
    Some(format!(
        "the state ends at entry {applied}, but the log is purged up to {purged}: the entries between are gone"
    ))
}

/// The stored digest beside the one that the entries really have.
pub(crate) struct Recomputed {
    pub(crate) applied: Applied,
    pub(crate) stored: Digest,
    pub(crate) computed: Digest,
    pub(crate) entries: u64,
}

/// Reads all live entries, passes each to `visit` in key order, and recomputes their digest for a
/// checker to compare.
pub(crate) fn recompute(
    engine: &Arc<dyn Engine>,
    visit: &mut dyn FnMut(&[u8], &[u8]),
) -> Result<Recomputed, StorageError> {
    let Stored { blobs, head, tables } = open(engine, 0)?;
    let head = head.unwrap_or_default();

    // The visit below reads no Bloom filter. The scrub also checks that a lookup would find each
    // key.
    let mut scrub = Scrub::of(&tables);
    while scrub.step(&blobs)? {}

    let mut digest = Digest::EMPTY;
    let mut entries = 0;
    tables.visit(&blobs, Vec::new(), Range::upwards(&[]), |key, value| {
        digest.add(key, value);
        visit(key, value);
        entries += 1;
        true
    })?;

    Ok(Recomputed { applied: head.applied, stored: head.digest, computed: digest, entries })
}
