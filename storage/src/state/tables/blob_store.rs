//! The blob store: tables and manifests in the engine, as immutable blobs of any length, by id.
//!
//! ```text
//! key    0        1
//!        1..9     the id (big-endian, as the next two)
//!        9..13    the number of the blob
//!        13..17   the number of its piece
//! value           in a frame (`frame.rs`): the piece, then 1 if another follows. The last ends with 0, or with 2 if the
//!                 blob is compressed: its length (4 bytes, little-endian), then an LZ4 block
//! ```
//!
//! LZ4 decompresses a block in about a microsecond, so reads hardly notice it.
//!
//! # Invariant
//! The blobs under an id are kept as long as its [`Lease`] lives, and are *leftovers* after that.
//! The live state holds the leases of all ids that the stored head refers to, and releases them
//! only after another head was written. The engine preserves the order of writes, so no crash
//! leaves a head that refers to a removed blob.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};

use parking_lot::Mutex;

use super::block::Block;
use crate::frame::{frame, unframe};
use crate::state::bloom::BloomFilter;
use crate::state::cache::{Cache, Weight};
use crate::util::hex;
use crate::{Engine, Order, StorageError, Tree};

const PREFIX: u8 = 1;
/// The longest piece. sled keeps up to some twenty values in a page, and reads a page whole.
pub(super) const PIECE_BYTES: usize = 4 * 1024;
// The values of a piece's last byte.
const LAST: u8 = 0;
const MORE: u8 = 1;
const LAST_COMPRESSED: u8 = 2;
/// LZ4 cannot shrink anything by a greater factor.
const MAX_RATIO: usize = 255;
/// The least and the most pieces that one call of [`BlobStore::remove_leftovers`] aims to remove.
const REMOVED_PIECES: RangeInclusive<usize> = 16..=2048;

/// The ids that have no lease, and whose blobs are to be removed.
type Leftovers = Arc<Mutex<BTreeSet<u64>>>;

/// Keeps the blobs under an id from being removed, until it is dropped.
pub(super) struct Lease {
    pub(super) id: u64,
    leftovers: Leftovers,
}

impl Drop for Lease {
    fn drop(&mut self) {
        self.leftovers.lock().insert(self.id);
    }
}

/// The blobs in an engine, with caches of those that were read recently.
pub(in crate::state) struct BlobStore {
    engine: Arc<dyn Engine>,
    next_id: AtomicU64,
    /// Whether new blocks are compressed. Compressed ones are always read.
    pub(in crate::state) compresses: AtomicBool,
    /// Pieces that were written since leftovers were last removed.
    written: AtomicUsize,
    leftovers: Leftovers,
    blocks: Cache<(u64, u32), Arc<Block>>,
    /// A cache of its own, so that a long scan of blocks does not evict the filters.
    filters: Cache<(u64, u32), Arc<BloomFilter>>,
}

impl BlobStore {
    /// Finds the ids that the engine has. All are leftovers until they are
    /// [claimed](BlobStore::claim).
    pub(in crate::state) fn open(
        engine: Arc<dyn Engine>,
        cache_bytes: usize,
    ) -> Result<BlobStore, StorageError> {
        let mut found = BTreeSet::new();
        let mut next_id = 0;

        // Each scan reads one key, and the next one skips the rest of its id.
        let first_from = |id| engine.scan(Tree::State, &key(id, 0, 0), &[], Order::Ascending, 1);
        while let Some((stored_key, _)) = first_from(next_id)?.pop() {
            let id = id_of(&stored_key)
                .filter(|id| (next_id..u64::MAX / 2).contains(id))
                .ok_or_else(|| damaged(&stored_key, "belongs to no table"))?;
            found.insert(id);
            next_id = id + 1;
        }

        Ok(BlobStore {
            engine,
            next_id: AtomicU64::new(next_id),
            compresses: AtomicBool::new(false),
            written: AtomicUsize::new(0),
            leftovers: Arc::new(Mutex::new(found)),
            blocks: Cache::new(cache_bytes / 2, PIECE_BYTES),
            filters: Cache::new(cache_bytes / 2, PIECE_BYTES),
        })
    }

    /// Leases a new id, which has no blobs.
    pub(super) fn lease(&self) -> Lease {
        self.lease_of(self.next_id.fetch_add(1, Ordering::Relaxed))
    }

    /// Leases an id that was found when the blob store was opened. Each can be claimed once.
    pub(super) fn claim(&self, id: u64) -> Result<Lease, StorageError> {
        if !self.leftovers.lock().remove(&id) {
            return Err(damaged(&key(id, 0, 0), "is missing"));
        }
        Ok(self.lease_of(id))
    }

    /// Writes the blob `number` under the leased id, uncompressed.
    pub(super) fn write(
        &self,
        lease: &Lease,
        number: u32,
        bytes: &[u8],
    ) -> Result<(), StorageError> {
        self.write_pieces(lease, number, bytes, LAST)
    }

    /// Writes a block of entries, compressed where that is enabled and pays. Nothing else is
    /// compressed: version 0.1.0 reads the manifest before it looks at the disk's format, and would
    /// call the disk damaged instead of too new.
    pub(super) fn write_block(
        &self,
        lease: &Lease,
        number: u32,
        bytes: &[u8],
    ) -> Result<(), StorageError> {
        if self.compresses.load(Ordering::Relaxed)
            && let Some(compressed) = compress(bytes)
        {
            return self.write_pieces(lease, number, &compressed, LAST_COMPRESSED);
        }
        self.write(lease, number, bytes)
    }

    /// Writes a blob as pieces, the last of which ends with `last_marker`. An empty blob has one
    /// piece too.
    fn write_pieces(
        &self,
        lease: &Lease,
        number: u32,
        mut rest: &[u8],
        last_marker: u8,
    ) -> Result<(), StorageError> {
        for piece in 0.. {
            let (part, after) = rest.split_at(rest.len().min(PIECE_BYTES));
            let marker = if after.is_empty() { last_marker } else { MORE };
            let content = [part, &[marker]].concat();

            let key = key(lease.id, number, piece);
            self.engine.insert(Tree::State, &key, frame(&key, &content)?)?;
            self.written.fetch_add(1, Ordering::Relaxed);

            rest = after;
            if rest.is_empty() {
                break;
            }
        }
        Ok(())
    }

    /// Reads a blob and decodes it with `decode`. A missing, damaged or undecodable blob is
    /// `Corruption`.
    pub(super) fn read<T>(
        &self,
        lease: &Lease,
        number: u32,
        decode: impl FnOnce(Vec<u8>) -> Option<T>,
    ) -> Result<T, StorageError> {
        let mut bytes = Vec::new();
        let mut piece = 0;
        let whole = loop {
            let key = key(lease.id, number, piece);
            let value =
                self.engine.get(Tree::State, &key)?.ok_or_else(|| damaged(&key, "is missing"))?;
            bytes.extend(unframe(Tree::State, &key, &value)?);

            // The last byte of a piece is its marker, and no part of the blob.
            match bytes.pop() {
                Some(MORE) => piece += 1,
                Some(LAST) => break Some(bytes),
                Some(LAST_COMPRESSED) => break decompress(&bytes),
                _ => break None,
            }
        };

        whole.and_then(decode).ok_or_else(|| damaged(&key(lease.id, number, 0), "is malformed"))
    }

    /// Reads a block, bypassing the cache. An empty block is `Corruption`.
    pub(super) fn read_block(&self, lease: &Lease, number: u32) -> Result<Block, StorageError> {
        let decode = |bytes| Block::decode(bytes).filter(|block| block.len() > 0);
        self.read(lease, number, decode)
    }

    /// Reads a Bloom filter, bypassing the cache.
    pub(super) fn read_filter(
        &self,
        lease: &Lease,
        number: u32,
    ) -> Result<BloomFilter, StorageError> {
        self.read(lease, number, |bytes| BloomFilter::decode(&bytes))
    }

    /// [`BlobStore::read_block`], through the cache.
    pub(super) fn block(&self, lease: &Lease, number: u32) -> Result<Arc<Block>, StorageError> {
        let read = || self.read_block(lease, number).map(Arc::new);
        self.blocks.get(&(lease.id, number), read)
    }

    /// [`BlobStore::read_filter`], through the cache.
    pub(super) fn filter(
        &self,
        lease: &Lease,
        number: u32,
    ) -> Result<Arc<BloomFilter>, StorageError> {
        let read = || self.read_filter(lease, number).map(Arc::new);
        self.filters.get(&(lease.id, number), read)
    }

    pub(in crate::state) fn has_leftovers(&self) -> bool {
        !self.leftovers.lock().is_empty()
    }

    /// Removes some leftover pieces. It aims at twice as many as were written since the last call,
    /// so that they do not pile up.
    pub(in crate::state) fn remove_leftovers(&self) -> Result<(), StorageError> {
        let written = self.written.swap(0, Ordering::Relaxed);
        let mut budget = (2 * written).clamp(*REMOVED_PIECES.start(), *REMOVED_PIECES.end());

        while budget > 0 {
            let Some(id) = self.leftovers.lock().first().copied() else {
                break;
            };

            let from = key(id, 0, 0);
            let to = key(id + 1, 0, 0);
            let found = self.engine.scan(Tree::State, &from, &to, Order::Ascending, budget)?;
            for (key, _) in &found {
                self.engine.remove(Tree::State, key)?;
            }

            // A scan that ends below its limit has found the id's last piece.
            if found.len() < budget {
                self.leftovers.lock().remove(&id);
            }
            budget -= found.len();
        }
        Ok(())
    }

    fn lease_of(&self, id: u64) -> Lease {
        Lease { id, leftovers: Arc::clone(&self.leftovers) }
    }
}

impl Weight<(u64, u32)> for Arc<Block> {
    fn weight(&self, _: &(u64, u32)) -> usize {
        self.bytes()
    }
}

impl Weight<(u64, u32)> for Arc<BloomFilter> {
    fn weight(&self, _: &(u64, u32)) -> usize {
        self.bytes()
    }
}

/// Compresses `bytes`. Returns `None` unless that saves more than an eighth.
fn compress(bytes: &[u8]) -> Option<Vec<u8>> {
    let compressed = lz4_flex::block::compress_prepend_size(bytes);
    (compressed.len() < bytes.len() - bytes.len() / 8).then_some(compressed)
}

/// Returns `None` if `stored` is malformed.
fn decompress(stored: &[u8]) -> Option<Vec<u8>> {
    let (length, block) = lz4_flex::block::uncompressed_size(stored).ok()?;

    // A damaged length must not cause a huge allocation.
    if length > MAX_RATIO * block.len() {
        return None;
    }

    let bytes = lz4_flex::block::decompress(block, length).ok()?;
    (bytes.len() == length).then_some(bytes)
}

fn key(id: u64, number: u32, piece: u32) -> Vec<u8> {
    [&[PREFIX][..], &id.to_be_bytes(), &number.to_be_bytes(), &piece.to_be_bytes()].concat()
}

/// Returns the id in the key of a piece.
fn id_of(key: &[u8]) -> Option<u64> {
    let id = key.strip_prefix(&[PREFIX])?.first_chunk()?;
    Some(u64::from_be_bytes(*id))
}

fn damaged(key: &[u8], what: &str) -> StorageError {
    StorageError::corruption(format!("the piece {} of the state {what}", hex(key)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_compressed_blob_has_stable_bytes_and_a_wrong_length_is_refused() {
        let stored = b"\x20\0\0\0\x1fa\x01\0\x06\x60aaaaaa";
        assert_eq!(decompress(stored).as_deref(), Some(&[b'a'; 32][..]));
        for length in [31, 33, u32::MAX] {
            let wrong = [&length.to_le_bytes(), &stored[4..]].concat();
            assert_eq!(decompress(&wrong), None, "{length}");
        }
    }
}
