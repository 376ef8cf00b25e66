//! Restores a snapshot file into the state, or only verifies the file.

use std::sync::Arc;

use super::format::{BlockKind, BlockReader, Footer, SnapshotHeader, decode_page};
use crate::{Digest, Import, KeyValue, SnapshotReader, State, StorageError};

/// A snapshot that is being read into a state, one page a step. The live state changes only in the
/// last step, so dropping this earlier leaves it untouched.
pub struct SnapshotRestore {
    reader: Arc<dyn SnapshotReader>,
    pages: PageReader,
    header: SnapshotHeader,
    /// `None` once the import is finished.
    import: Option<Import>,
}

impl SnapshotRestore {
    /// Checks the header and begins an import.
    ///
    /// # Errors
    /// `Corruption`; `Misuse` while another import is alive; `Io`.
    pub fn new(
        reader: Arc<dyn SnapshotReader>,
        state: &State,
    ) -> Result<SnapshotRestore, StorageError> {
        let (pages, header) = PageReader::begin(reader.as_ref())?;
        let import = Some(state.import()?);
        Ok(SnapshotRestore { reader, pages, header, import })
    }

    /// Imports one page beside the live state. Returns `true` once all pages are read and match the
    /// header. They take effect only in [`Self::step`], which then has little left to do.
    ///
    /// # Errors
    /// `Corruption` that names the block; `Io` or `Poisoned`.
    pub fn fill(&mut self) -> Result<bool, StorageError> {
        let Some(import) = self.import.as_mut() else {
            return Ok(true);
        };
        if let Some(entries) = self.pages.next(self.reader.as_ref())? {
            import.put_page(entries)?;
            return Ok(false);
        }

        import.check(self.header.digest)?;
        Ok(true)
    }

    /// Imports one page. Returns `true` once the file's content has replaced the live state,
    /// atomically and durably.
    ///
    /// # Errors
    /// `Corruption` that names the block; `Io` or `Poisoned`. The live state is unchanged then.
    pub fn step(&mut self) -> Result<bool, StorageError> {
        if !self.fill()? {
            return Ok(false);
        }
        if let Some(import) = self.import.take() {
            import.finish(self.header.applied.clone(), self.header.digest)?;
        }
        Ok(true)
    }

    /// Returns how many bytes of the file were read so far.
    pub fn read_bytes(&self) -> u64 {
        self.pages.blocks.offset()
    }

    pub fn header(&self) -> &SnapshotHeader {
        &self.header
    }
}

/// The result of [`check`] for a sound snapshot file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SnapshotSummary {
    pub header: SnapshotHeader,
    pub entries: u64,
    /// Its length, in bytes.
    pub bytes: u64,
}

/// Reads a whole snapshot file: every checksum, the order of the keys, the counts, the digest.
///
/// # Errors
/// `Corruption` that names the block; `Io`.
pub fn check(reader: &dyn SnapshotReader) -> Result<SnapshotSummary, StorageError> {
    Check::begin(reader)?.finish(reader)
}

/// A check under way, one page a step.
pub(super) struct Check {
    pages: PageReader,
    header: SnapshotHeader,
    digest: Digest,
    last_key: Option<Vec<u8>>,
}

impl Check {
    pub(super) fn begin(reader: &dyn SnapshotReader) -> Result<Check, StorageError> {
        let (pages, header) = PageReader::begin(reader)?;
        Ok(Check { pages, header, digest: Digest::EMPTY, last_key: None })
    }

    /// Returns the offset of the next block.
    pub(super) fn offset(&self) -> u64 {
        self.pages.blocks.offset()
    }

    /// Checks one block. Returns `false` once the footer was read.
    pub(super) fn step(&mut self, reader: &dyn SnapshotReader) -> Result<bool, StorageError> {
        let Some(entries) = self.pages.next(reader)? else {
            return Ok(false);
        };

        for (key, value) in entries {
            if self.last_key.as_ref().is_some_and(|last| *last >= key) {
                return Err(StorageError::corruption(format!(
                    "the snapshot's key {} does not rise",
                    crate::util::hex(&key)
                )));
            }
            self.digest.add(&key, &value);
            self.last_key = Some(key);
        }
        Ok(true)
    }

    /// Checks the remaining blocks, and then the digest.
    pub(super) fn finish(
        mut self,
        reader: &dyn SnapshotReader,
    ) -> Result<SnapshotSummary, StorageError> {
        while self.step(reader)? {}

        if self.digest != self.header.digest {
            return Err(StorageError::corruption(format!(
                "the snapshot's entries have the digest {}, but its header says {}",
                self.digest, self.header.digest
            )));
        }

        Ok(SnapshotSummary {
            header: self.header,
            entries: self.pages.counted.entries,
            bytes: reader.len(),
        })
    }
}

/// Walks the pages and checks the footer.
struct PageReader {
    blocks: BlockReader,
    /// The pages and entries read so far, which the footer must confirm.
    counted: Footer,
    /// The parts of the next page that were read so far.
    page: Vec<u8>,
    ended: bool,
}

impl PageReader {
    fn begin(reader: &dyn SnapshotReader) -> Result<(PageReader, SnapshotHeader), StorageError> {
        let mut blocks = BlockReader::begin(reader)?;
        let header = blocks.header(reader)?;
        Ok((
            PageReader { blocks, counted: Footer::default(), page: Vec::new(), ended: false },
            header,
        ))
    }

    /// Reads one block, and returns the entries of the page that it completes, if any. Returns `None`
    /// once the footer was read and checked.
    fn next(&mut self, reader: &dyn SnapshotReader) -> Result<Option<Vec<KeyValue>>, StorageError> {
        if self.ended {
            return Ok(None);
        }

        match self.blocks.next(reader)? {
            (BlockKind::PagePart, payload) => {
                self.page.extend(payload);
                Ok(Some(Vec::new()))
            }
            (BlockKind::Page, payload) => {
                self.page.extend(payload);
                let entries = decode_page(&std::mem::take(&mut self.page))
                    .ok_or_else(|| self.blocks.damaged("a malformed page before this block"))?;
                self.counted.pages += 1;
                self.counted.entries +=
                    u64::try_from(entries.len()).expect("a length fits 64 bits");
                Ok(Some(entries))
            }
            (BlockKind::Footer, payload) => {
                if Footer::decode(&payload) != Some(self.counted) || !self.page.is_empty() {
                    return Err(self.blocks.damaged("the footer counts otherwise"));
                }
                if !self.blocks.at_end(reader) {
                    return Err(self.blocks.damaged("bytes after the footer"));
                }
                self.ended = true;
                Ok(None)
            }
            (BlockKind::Header, _) => Err(self.blocks.damaged("a second header before this block")),
        }
    }
}
