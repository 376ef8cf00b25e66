//! The write-ahead log (WAL), or journal: append-only segment files for log records and metadata.
//!
//! Every acknowledged write waits for a sync of this file, so nothing stands between the two: a
//! write is appended to a buffer, a flush is one `pwrite` and one `fdatasync` on the caller's
//! thread. An index in memory says where the live values are; the log is short (what snapshots do
//! not cover), so the index is small.
//!
//! Why not in sled beside the state: a flush of sled's goes through its pool of threads and wakes
//! eight of them for one write, and it shares its segments with the state, so that short-lived log
//! records keep it busy collecting garbage. With the log in sled, a lone booking on three nodes and
//! two cores takes 90 context switches, about forty of them from sled's pool.
//!
//! ```text
//! DIR/0000000000000003.seg   oldest segment that holds something live
//! DIR/0000000000000004.seg   the active one, zeroed ahead of its end
//! DIR/retired                a segment that is no longer needed, kept to be used again
//! ```
//!
//! # Invariants
//!
//! - **One order.** After a power cut there is what was flushed, and some prefix of the rest. The
//!   first record that is not valid ends what is read; a new segment begins there, and notes where
//!   its predecessor ended.
//! - **Damage is told from a torn end.** Each record says how much was synced when it was
//!   written. If a record is invalid and a later one says that it had been synced, the file is
//!   damaged, and the open is refused.
//! - **Syncing is cheap.** A segment is extended with zeros some way ahead, and a retired one is
//!   used again as it is, so that a sync rarely has to write the file's length and extents.
//! - **Space is bounded.** The oldest segment is removed (*trimmed*) as soon as no value of the log
//!   in it is live. Metadata values that it still holds are written again first.
//!
//! Not here: what the keys mean; batches across more than one record. Damage to the last group that
//! was synced before a kill goes unnoticed, because no later record vouches for it; the seals of
//! `data_dir.rs` do after a few seconds.

pub(crate) mod fuzzing;
mod recovery;
mod segment;

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::ops::Bound;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use parking_lot::Mutex;

use self::segment::{HEADER_BYTES, Header, RecordBuilder};
use crate::presence::{Inode, is_gone, lost_error};
use crate::util::sync_directory;
use crate::{KeyValue, Order, StorageError, Tree, Value, sync_repair};

/// The size of a segment, in bytes.
pub(crate) const SEGMENT_BYTES: u32 = 16 << 20;
/// How far ahead of its end a segment is filled with zeros, in bytes.
const ZEROS_AHEAD_BYTES: u32 = 512 << 10;
/// The most zeros in one write. Linux caches a write in a folio of its size, and every later sync
/// of a few bytes there goes through the whole folio and counts it as written.
const ZEROS_PIECE_BYTES: u32 = 8 << 10;
/// Writes are handed to the kernel when this many bytes wait, even without a flush.
const BUFFER_BYTES: usize = 256 << 10;
/// How far a segment may outgrow its size in a lost directory, for the writes that are already in
/// flight.
const OVERFLOW_BYTES: u32 = 4 << 20;
const RETIRED: &str = "retired";

/// Where a value lies: `length` bytes at the offset `at` of the segment `sequence`.
#[derive(Debug, Clone, Copy)]
struct Location {
    sequence: u64,
    at: u32,
    length: u32,
}

struct Segment {
    file: Arc<File>,
    inode: Inode,
    path: PathBuf,
    /// The number of live values of the `Log` tree in it.
    live: u64,
}

/// A metadata value and the segment that holds its last record.
struct MetaValue {
    sequence: u64,
    value: Vec<u8>,
}

struct Inner {
    directory: PathBuf,
    segment_bytes: u32,
    /// The index of the `Log` tree, whose values are read from the segments.
    log: BTreeMap<Box<[u8]>, Location>,
    /// The `Meta` tree, with its values.
    metadata: BTreeMap<Box<[u8]>, MetaValue>,
    segments: BTreeMap<u64, Segment>,
    /// The sequence number of the segment that is written to.
    active: u64,
    /// The bytes not yet written to the kernel, starting at offset `buffer_at`.
    buffer: Vec<u8>,
    buffer_at: u32,
    /// How far the active segment is filled with zeros, or with data from an earlier use.
    filled_to: u32,
    /// How far the active segment is known to be synced. Each record carries this offset.
    synced_to: u32,
    /// Whether something was handed to the kernel since the last sync began.
    dirty: bool,
    /// The file of a trimmed segment, which the next segment uses again.
    retired: Option<PathBuf>,
    /// The first disk failure, which is permanent. The kernel reports a failed sync only once, so a
    /// later caller that finds nothing left to sync must not take that for success.
    failed: Option<StorageError>,
    lost_file: Arc<OnceLock<PathBuf>>,
}

/// An append-only store of the trees `Log` and `Meta`.
pub(crate) struct Journal {
    inner: Mutex<Inner>,
    /// Held for a whole flush, also while `inner` is released for the sync.
    one_flush: Mutex<()>,
    /// The first file of the store that was found gone. From then on, nothing is created, renamed
    /// or removed by path.
    pub(crate) lost_file: Arc<OnceLock<PathBuf>>,
}

impl Journal {
    /// Opens or creates the journal in `directory`. New segments get the size `segment_bytes`;
    /// existing ones may have another.
    ///
    /// # Errors
    /// `Corruption` where something that was synced is missing or damaged; `Io`.
    pub(crate) fn open_with(directory: &Path, segment_bytes: u32) -> Result<Journal, StorageError> {
        fs::create_dir_all(directory)
            .map_err(|error| StorageError::file("create", directory, error))?;
        let found = recovery::read(directory)?;

        let mut inner = Inner {
            directory: directory.to_owned(),
            segment_bytes,
            log: found.log,
            metadata: found.metadata,
            segments: found.segments,
            active: found.last_sequence,
            buffer: Vec::new(),
            buffer_at: found.last_end,
            filled_to: 0,
            synced_to: 0,
            dirty: false,
            retired: None,
            failed: None,
            lost_file: Arc::default(),
        };

        // A recovered segment is never appended to. The new one records where its valid records
        // end.
        inner.begin_segment()?;
        Ok(Journal {
            lost_file: Arc::clone(&inner.lost_file),
            inner: Mutex::new(inner),
            one_flush: Mutex::new(()),
        })
    }

    pub(crate) fn exists(directory: &Path) -> bool {
        recovery::list(directory).is_ok_and(|segments| !segments.is_empty())
    }

    pub(crate) fn get(&self, tree: Tree, key: &[u8]) -> Result<Option<Vec<u8>>, StorageError> {
        let inner = self.inner.lock();
        if tree == Tree::Meta {
            return Ok(inner.metadata.get(key).map(|meta_value| meta_value.value.clone()));
        }

        // The location is looked up under the lock, and the file is read without it.
        let Some(location) = inner.log.get(key).copied() else {
            return Ok(None);
        };
        let source = inner.source(location);
        drop(inner);
        source.read().map(Some)
    }

    pub(crate) fn scan(
        &self,
        tree: Tree,
        (from, to): (&[u8], &[u8]),
        order: Order,
        limit: usize,
    ) -> Result<Vec<KeyValue>, StorageError> {
        if !to.is_empty() && from >= to {
            return Ok(Vec::new());
        }
        let upper = if to.is_empty() { Bound::Unbounded } else { Bound::Excluded(to) };
        let range = (Bound::Included(from), upper);

        let inner = self.inner.lock();
        if tree == Tree::Meta {
            let entries = inner.metadata.range::<[u8], _>(range);
            let entries = entries.map(|(key, meta_value)| (key.to_vec(), meta_value.value.clone()));
            return Ok(match order {
                Order::Ascending => entries.take(limit).collect(),
                Order::Descending => entries.rev().take(limit).collect(),
            });
        }

        // The locations are looked up under the lock, and the files are read without it.
        let locations = inner.log.range::<[u8], _>(range);
        let locations = locations.map(|(key, location)| (key.to_vec(), inner.source(*location)));
        let sources: Vec<_> = match order {
            Order::Ascending => locations.take(limit).collect(),
            Order::Descending => locations.rev().take(limit).collect(),
        };
        drop(inner);
        sources.into_iter().map(|(key, source)| Ok((key, source.read()?))).collect()
    }

    /// Sets or, with `None`, removes keys in one record, so that a crash keeps all of these writes
    /// or none.
    pub(crate) fn write(
        &self,
        tree: Tree,
        writes: &[(Vec<u8>, Option<Value>)],
    ) -> Result<(), StorageError> {
        if writes.is_empty() {
            return Ok(());
        }

        let mut inner = self.inner.lock();
        inner.healthy()?;
        let outcome = inner.write(tree, writes);
        inner.latched(outcome)
    }

    /// Makes everything so far durable.
    ///
    /// # Errors
    /// `Io`, or `TooLarge` for a record that fits no segment; after an `Io` nothing succeeds.
    pub(crate) fn flush(&self) -> Result<(), StorageError> {
        let _flush_guard = self.one_flush.lock();
        let mut inner = self.inner.lock();
        inner.healthy()?;

        // A trim is a record, so it is added before the buffer is written, and shares the sync.
        let prepared = inner.prepare_trim();
        let trim_before = inner.latched(prepared)?;
        let written = inner.write_out();
        inner.latched(written)?;
        if !inner.dirty {
            return Ok(());
        }

        // Note what the sync covers. Writes that arrive during it are left to the next flush.
        inner.dirty = false;
        let sequence = inner.active;
        let end = inner.buffer_at;
        let (file, path) = inner.active_file();

        // Sync without the lock, so that readers, and writers whom a later flush covers, do not
        // wait for the disk.
        drop(inner);
        let synced = sync(&file, &path);
        let mut inner = self.inner.lock();

        // Check before another thread may flush. The kernel reports a failed sync only once, and
        // may have reported it to a thread that began another segment meanwhile.
        inner.healthy()?;
        inner.latched(synced)?;
        if inner.active == sequence {
            inner.synced_to = end;
        }

        // The trim is durable now, so its segments can go. In a lost directory, nothing is removed
        // by path.
        let is_lost = inner.detect_loss(sequence);
        if !is_lost && let Some(oldest) = trim_before {
            inner.remove_segments_before(oldest);
        }
        Ok(())
    }

    /// Looks for every segment, and sets [`Journal::lost_file`] if one is gone.
    pub(crate) fn detect_loss(&self) {
        self.inner.lock().detect_loss(0);
    }

    pub(crate) fn bytes_on_disk(&self) -> u64 {
        let inner = self.inner.lock();
        let length = |segment: &Segment| segment.file.metadata().map_or(0, |data| data.len());
        inner.segments.values().map(length).sum()
    }
}

/// Where to get a value's bytes from, once the journal's lock is released.
enum ValueSource {
    /// A copy from the buffer.
    Bytes(Vec<u8>),
    File(Arc<File>, PathBuf, Location),
}

impl ValueSource {
    fn read(self) -> Result<Vec<u8>, StorageError> {
        match self {
            ValueSource::Bytes(bytes) => Ok(bytes),
            ValueSource::File(file, path, location) => {
                let mut bytes = vec![0; usize::try_from(location.length).unwrap_or(usize::MAX)];
                file.read_exact_at(&mut bytes, location.at.into())
                    .map_err(|error| StorageError::file("read", &path, error))?;
                Ok(bytes)
            }
        }
    }
}

impl Inner {
    /// Returns the latched failure, if there is one.
    fn healthy(&self) -> Result<(), StorageError> {
        self.failed.clone().map_or(Ok(()), Err)
    }

    /// Passes `outcome` on, and latches it if it is the first failure.
    fn latched<T>(&mut self, outcome: Result<T, StorageError>) -> Result<T, StorageError> {
        // A record that is too long is refused before anything is written.
        if let Err(error) = &outcome
            && !matches!(error, StorageError::TooLarge { .. })
        {
            self.failed.get_or_insert_with(|| error.poison());
        }
        outcome
    }

    /// Looks for the segments from `first` on, and returns whether the directory is lost.
    fn detect_loss(&self, first: u64) -> bool {
        let mut segments = self.segments.range(first..).map(|(_, segment)| segment);
        if let Some(gone) = segments.find(|segment| is_gone(segment.inode, &segment.path)) {
            self.lost_file.get_or_init(|| gone.path.clone());
        }
        self.lost_file.get().is_some()
    }

    fn source(&self, location: Location) -> ValueSource {
        // A value that is still in the buffer is not in the file yet.
        if location.sequence == self.active && location.at >= self.buffer_at {
            let start = usize::try_from(location.at - self.buffer_at).unwrap_or(usize::MAX);
            let end = start + usize::try_from(location.length).unwrap_or(usize::MAX);
            return ValueSource::Bytes(self.buffer[start..end].to_vec());
        }

        let segment = &self.segments[&location.sequence];
        ValueSource::File(Arc::clone(&segment.file), segment.path.clone(), location)
    }

    fn active_file(&self) -> (Arc<File>, PathBuf) {
        let segment = &self.segments[&self.active];
        (Arc::clone(&segment.file), segment.path.clone())
    }

    /// Returns the offset of the next record in the active segment.
    fn end(&self) -> u32 {
        self.buffer_at + u32::try_from(self.buffer.len()).expect("the buffer is bounded")
    }

    /// Appends one record with all `writes`, and updates the index.
    fn write(
        &mut self,
        tree: Tree,
        writes: &[(Vec<u8>, Option<Value>)],
    ) -> Result<(), StorageError> {
        let mut builder = RecordBuilder::new();
        let mut values_at = Vec::with_capacity(writes.len());
        for (key, value) in writes {
            let value = value.as_ref().map(Value::as_bytes);
            values_at.push(builder.write(tree, key, value));
        }

        // The append may begin a new segment, so the values' locations are known only after it.
        let at = self.append(builder)?;
        for ((key, value), value_at) in writes.iter().zip(values_at) {
            let Some(value) = value else {
                self.remove_from_index(tree, key);
                continue;
            };
            let length = u32::try_from(value.as_bytes().len()).expect("values are short");
            let location = Location {
                sequence: self.active,
                at: at + u32::try_from(value_at).expect("a record fits a segment"),
                length,
            };
            self.add_to_index(tree, key, location, value.as_bytes());
        }
        Ok(())
    }

    fn add_to_index(&mut self, tree: Tree, key: &[u8], location: Location, value: &[u8]) {
        if tree == Tree::Meta {
            let meta_value = MetaValue { sequence: location.sequence, value: value.to_vec() };
            self.metadata.insert(key.into(), meta_value);
            return;
        }

        // An earlier value of the key must stop counting as live in its segment.
        self.remove_from_index(tree, key);
        self.log.insert(key.into(), location);
        self.count_live(location.sequence, 1);
    }

    fn remove_from_index(&mut self, tree: Tree, key: &[u8]) {
        if tree == Tree::Meta {
            self.metadata.remove(key);
        } else if let Some(location) = self.log.remove(key) {
            self.count_live(location.sequence, -1);
        }
    }

    /// Adds `change` to the number of live values in the segment `sequence`.
    fn count_live(&mut self, sequence: u64, change: i64) {
        if let Some(segment) = self.segments.get_mut(&sequence) {
            segment.live =
                segment.live.checked_add_signed(change).expect("what is removed was counted");
        }
    }

    /// Appends a record, in a new segment if the active one is full. Returns its offset in the
    /// active segment.
    fn append(&mut self, builder: RecordBuilder) -> Result<u32, StorageError> {
        let room = self.segment_bytes - HEADER_BYTES;
        let length = u32::try_from(builder.len()).unwrap_or(u32::MAX);
        if length > room {
            return Err(StorageError::TooLarge {
                what: "journal record",
                bytes: builder.len(),
                limit_bytes: usize::try_from(room).unwrap_or(usize::MAX),
            });
        }

        if self.end() + length > self.segment_bytes {
            self.roll_over()?;
        }

        let at = self.end();
        builder.finish(&mut self.buffer, self.active, at, self.synced_to);
        if self.buffer.len() >= BUFFER_BYTES {
            self.write_out()?;
        }
        Ok(at)
    }

    /// Hands the buffer to the kernel.
    fn write_out(&mut self) -> Result<(), StorageError> {
        if self.buffer.is_empty() {
            return Ok(());
        }

        let (file, path) = self.active_file();
        let failed = |error| StorageError::file("write", &path, error);
        let end = self.end();

        // Zeros ahead of the end grow the file now, so that the next syncs need not write its
        // length.
        if end > self.filled_to {
            let ahead = end.saturating_add(ZEROS_AHEAD_BYTES).min(self.segment_bytes);
            let mut at = end;
            while at < ahead {
                let next = (at + 1).next_multiple_of(ZEROS_PIECE_BYTES).min(ahead);
                let zeros = &[0; ZEROS_PIECE_BYTES as usize][..(next - at) as usize];
                file.write_all_at(zeros, at.into()).map_err(failed)?;
                at = next;
            }
            self.filled_to = ahead;
        }

        file.write_all_at(&self.buffer, self.buffer_at.into()).map_err(failed)?;
        self.buffer.clear();
        self.buffer_at = end;
        self.dirty = true;
        Ok(())
    }

    /// Moves on to a new segment. In a lost directory the active one grows instead, because a
    /// failure would end the process that may have the last copy of the data.
    fn roll_over(&mut self) -> Result<(), StorageError> {
        if self.lost_file.get().is_none() {
            self.finish_segment()?;
        }

        if !self.detect_loss(self.active) {
            let begun = self.begin_segment();
            // The directory may have gone since the check.
            if begun.is_ok() || !self.detect_loss(self.active) {
                return begun;
            }
        }

        if self.end() > self.segment_bytes + OVERFLOW_BYTES {
            return Err(lost_error("begin a segment of the journal"));
        }
        Ok(())
    }

    /// Makes the active segment durable to its end. Recovery relies on this for every segment but
    /// the last.
    fn finish_segment(&mut self) -> Result<(), StorageError> {
        self.write_out()?;
        let (file, path) = self.active_file();
        sync(&file, &path)?;
        self.dirty = false;
        Ok(())
    }

    /// Begins the segment after the active one. Its header is durable before its name is there.
    fn begin_segment(&mut self) -> Result<(), StorageError> {
        let sequence = self.active + 1;
        let path = self.directory.join(recovery::file_name(sequence));

        let (temp, reused) = match self.retired.take() {
            Some(retired) => {
                // The file's rename must be durable before its header identifies it as another
                // segment.
                sync_directory(&self.directory)?;
                (retired, true)
            }
            None => (self.directory.join(recovery::TEMP_NAME), false),
        };

        let failed = |error| StorageError::file("begin", &path, error);
        let file = File::options()
            .read(true)
            .write(true)
            .create(true)
            .truncate(!reused)
            .open(&temp)
            .map_err(failed)?;

        // Write and sync the header under the temporary name.
        let header = Header { sequence, previous_end: self.buffer_at };
        file.write_all_at(&header.encode(), 0).map_err(failed)?;
        self.filled_to = if reused { self.segment_bytes } else { HEADER_BYTES };
        sync(&file, &temp)?;

        // Give the file its name, and make that durable before any record goes into it.
        fs::rename(&temp, &path).map_err(failed)?;
        sync_directory(&self.directory)?;

        let inode = Inode::of(&file).map_err(failed)?;
        let segment = Segment { file: Arc::new(file), inode, path, live: 0 };
        self.segments.insert(sequence, segment);
        self.active = sequence;
        self.buffer_at = HEADER_BYTES;
        self.synced_to = HEADER_BYTES;
        Ok(())
    }

    /// If the oldest segments hold no live value of the log, appends a record that makes them
    /// dispensable. Returns the oldest segment that stays: once the record is synced, the older
    /// ones may go.
    fn prepare_trim(&mut self) -> Result<Option<u64>, StorageError> {
        let oldest_needed = self
            .segments
            .iter()
            .find(|(sequence, segment)| segment.live > 0 || **sequence == self.active);
        let Some((&oldest, _)) = oldest_needed else {
            return Ok(None);
        };
        if self.segments.first_key_value().is_none_or(|(first, _)| *first == oldest) {
            return Ok(None);
        }

        // The metadata in the older segments is written again, in the same record as the trim.
        let moved: Vec<(Box<[u8]>, Vec<u8>)> = self
            .metadata
            .iter()
            .filter(|(_, meta_value)| meta_value.sequence < oldest)
            .map(|(key, meta_value)| (key.clone(), meta_value.value.clone()))
            .collect();
        let mut builder = RecordBuilder::new();
        for (key, value) in &moved {
            builder.write(Tree::Meta, key, Some(value));
        }
        builder.trim(oldest);
        self.append(builder)?;

        let active = self.active;
        for (key, _) in moved {
            if let Some(meta_value) = self.metadata.get_mut(&key) {
                meta_value.sequence = active;
            }
        }
        Ok(Some(oldest))
    }

    /// Removes the segments before `oldest`, and keeps one of their files to be used again. A file
    /// that cannot be removed does no harm: the next open removes it.
    fn remove_segments_before(&mut self, oldest: u64) {
        let kept = self.segments.split_off(&oldest);
        let trimmed = std::mem::replace(&mut self.segments, kept);

        for segment in trimmed.into_values() {
            // A reused file is taken to be filled to its end, so only one of the full size is kept.
            let full_size = u64::from(self.segment_bytes);
            let has_full_size = segment.file.metadata().is_ok_and(|data| data.len() == full_size);
            let retired = self.directory.join(RETIRED);
            let outcome = if has_full_size && self.retired.is_none() {
                let renamed = fs::rename(&segment.path, &retired);
                if renamed.is_ok() {
                    self.retired = Some(retired);
                }
                renamed
            } else {
                fs::remove_file(&segment.path)
            };

            if let Err(error) = outcome {
                tracing::warn!(
                    %error,
                    file = %segment.path.display(),
                    "cannot remove a segment of the journal"
                );
            }
        }
    }
}

fn sync(file: &File, path: &Path) -> Result<(), StorageError> {
    sync_repair::sync_data(file).map_err(|error| StorageError::file("sync", path, error))
}

#[cfg(test)]
mod tests;
