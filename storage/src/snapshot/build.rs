//! Writes a read snapshot into a snapshot file, one page a step, so that the caller sets the pace.

use super::format::{
    BlockKind, Footer, MAGIC, MAX_BLOCK_BYTES, SnapshotHeader, block, encode_header, encode_page,
};
use crate::{Digest, ReadSnapshot, SnapshotWriter, StorageError};

/// The size that a page aims at, in bytes.
const PAGE_BYTES: usize = 64 * 1024;

/// A snapshot file being built. Dropped before it is complete, the file disappears.
pub struct SnapshotBuild {
    snapshot: ReadSnapshot,
    /// `None` once the file is committed.
    writer: Option<Box<dyn SnapshotWriter>>,
    header: SnapshotHeader,
    /// The digest of the entries written so far.
    digest: Digest,
    next_block: u64,
    footer: Footer,
    bytes: u64,
}

impl SnapshotBuild {
    /// Begins the file with the header: how far `snapshot` was applied, its digest, and `caller`.
    ///
    /// # Errors
    /// `Io`; `TooLarge` when `caller` exceeds some 4 MiB.
    pub fn new(
        snapshot: ReadSnapshot,
        writer: Box<dyn SnapshotWriter>,
        caller: Vec<u8>,
    ) -> Result<SnapshotBuild, StorageError> {
        let header = SnapshotHeader {
            applied: snapshot.applied().clone(),
            digest: snapshot.digest(),
            caller,
        };
        let mut build = SnapshotBuild {
            snapshot,
            writer: Some(writer),
            header,
            digest: Digest::EMPTY,
            next_block: 0,
            footer: Footer::default(),
            bytes: 0,
        };

        build.write(MAGIC)?;
        let payload = encode_header(&build.header);
        build.write_block(BlockKind::Header, &payload)?;
        Ok(build)
    }

    /// Writes one page. Returns `true` once the file is complete, durable and visible.
    ///
    /// # Errors
    /// `Corruption` when the entries do not have the state's digest; `Io`. After an error there is
    /// either no file, or a complete one that a power cut may still remove.
    pub fn step(&mut self) -> Result<bool, StorageError> {
        if self.writer.is_none() {
            return Ok(true);
        }
        let Some(entries) = self.snapshot.next_page(PAGE_BYTES)? else {
            self.complete()?;
            return Ok(true);
        };

        for (key, value) in &entries {
            self.digest.add(key, value);
        }
        self.footer.pages += 1;
        self.footer.entries += u64::try_from(entries.len()).expect("a length fits 64 bits");

        let page = encode_page(&entries);
        let mut rest = page.as_slice();
        while let Some(part) = rest.split_off(..MAX_BLOCK_BYTES) {
            self.write_block(BlockKind::PagePart, part)?;
        }
        self.write_block(BlockKind::Page, rest)?;
        Ok(false)
    }

    pub fn header(&self) -> &SnapshotHeader {
        &self.header
    }

    /// Returns the bytes written so far, which is the file's length once it is complete.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Checks the digest, so that a damaged state never becomes a snapshot. Then writes the footer
    /// and commits the file.
    fn complete(&mut self) -> Result<(), StorageError> {
        if self.digest != self.header.digest {
            return Err(StorageError::corruption(format!(
                "the state's entries have the digest {}, but {} was kept for index {}",
                self.digest, self.header.digest, self.header.applied.index
            )));
        }

        let footer = self.footer.encode();
        self.write_block(BlockKind::Footer, &footer)?;
        let writer = self.writer.take().expect("a build completes once");
        writer.commit()
    }

    fn write_block(&mut self, kind: BlockKind, payload: &[u8]) -> Result<(), StorageError> {
        let bytes = block(self.next_block, kind, payload)?;
        self.next_block += 1;
        self.write(&bytes)
    }

    fn write(&mut self, bytes: &[u8]) -> Result<(), StorageError> {
        let writer = self.writer.as_mut().expect("nothing is written once the file is complete");
        writer.write(bytes)?;
        self.bytes += u64::try_from(bytes.len()).expect("a length fits 64 bits");
        Ok(())
    }
}
