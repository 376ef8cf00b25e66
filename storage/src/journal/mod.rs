//! The write-ahead log (WAL), called the journal: append-only segment files for log records and metadata.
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
//! DIR/retired                a segment whose turn is over, to be used again
//! ```
//!
//! # What holds
//!
//! - **One order.** After a power cut there is what was flushed, and some prefix of the rest. The
//!   first record that is not valid ends what is read; a new segment begins there, and notes where
//!   its predecessor ended.
//! - **Damage is told from a torn end.** Each record says how much was synced when it was
//!   written. If a record is invalid and a later one says that it had been synced, the file is
//!   damaged, and the open is refused.
//! - **Syncing is cheap.** A segment is extended with zeros some way ahead, and a retired one is
//!   used again as it is, so that a sync rarely has to write the file's length and extents.
//! - **Space is bounded.** The oldest segment goes as soon as nothing in it is live; metadata values that
//!   still stand in it are written again first.
//!
//! Not here: what the keys mean; batches across more than one record; the last group that was
//! synced before a kill, when just that part of the file is damaged afterwards (nothing later
//! vouches for it; the seals of `data_dir.rs` do after a few seconds).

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
use crate::presence::{is_gone, lost_error};
use crate::util::sync_directory;
use crate::{KeyValue, Order, StorageError, Tree, Value, sync_repair};

/// The size of a segment, in bytes.
pub(crate) const SEGMENT_BYTES: u32 = 16 << 20;
/// How far ahead of its end a segment is filled with zeros, in bytes.
const ZEROS_AHEAD_BYTES: u32 = 512 << 10;
/// The most zeros in one write. Linux caches a write in a folio of its size, and every later sync of a few bytes there goes
/// through the whole folio and counts it as written.
const ZEROS_PIECE_BYTES: u32 = 8 << 10;
/// Writes are handed to the kernel when this many bytes wait, even without a flush.
const BUFFER_BYTES: usize = 256 << 10;
/// How far a segment may outgrow its size in a lost directory, for the writes that are already in flight.
const OVERFLOW_BYTES: u32 = 4 << 20;
const RETIRED: &str = "retired";

#[derive(Debug, Clone, Copy)]
struct Location {
    sequence: u64,
    at: u32,
    length: u32,
}

struct Segment {
    file: Arc<File>,
    path: PathBuf,
    /// Values of the log tree in it that are live.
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
    log: BTreeMap<Box<[u8]>, Location>,
    metadata: BTreeMap<Box<[u8]>, MetaValue>,
    segments: BTreeMap<u64, Segment>,
    /// The sequence number of the segment that is written to.
    active: u64,
    /// The bytes not yet written to the kernel, starting at offset `buffer_at`.
    buffer: Vec<u8>,
    buffer_at: u32,
    /// How far the active segment is filled with zeros, or with data from an earlier use.
    filled_to: u32,
    synced_to: u32,
    /// Something was written since the last sync.
    dirty: bool,
    retired: Option<PathBuf>,
    /// The first disk failure, which is permanent. The kernel reports a failed sync only once, so a later caller that
    /// finds nothing left to sync must not take that for success.
    failed: Option<StorageError>,
    lost_file: Arc<OnceLock<PathBuf>>,
}

/// An append-only store of the trees `Log` and `Meta`.
pub(crate) struct Journal {
    inner: Mutex<Inner>,
    one_flush: Mutex<()>,
    /// The first file of the store that was found gone. From then on, nothing is created, renamed or removed by path.
    pub(crate) lost_file: Arc<OnceLock<PathBuf>>,
}

impl Journal {
    /// Opens or creates the journal in `directory`. New segments get this size; those that are
    /// there may have another.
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
        let Some(place) = inner.log.get(key).copied() else {
            return Ok(None);
        };
        let source = inner.source(place);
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
        let places = inner.log.range::<[u8], _>(range);
        let places = places.map(|(key, place)| (key.to_vec(), inner.source(*place)));
        let sources: Vec<_> = match order {
            Order::Ascending => places.take(limit).collect(),
            Order::Descending => places.rev().take(limit).collect(),
        };
        drop(inner);
        sources.into_iter().map(|(key, source)| Ok((key, source.read()?))).collect()
    }

    /// Writes in one record: all of them are there after a crash, or none.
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
        let _one = self.one_flush.lock();
        let mut inner = self.inner.lock();
        inner.healthy()?;
        let prepared = inner.prepare_trim();
        let doomed = inner.latched(prepared)?;
        let written = inner.write_out();
        inner.latched(written)?;
        if !inner.dirty {
            return Ok(());
        }
        inner.dirty = false;
        let sequence = inner.active;
        let end = inner.buffer_at;
        let (file, path) = inner.active_file();
        drop(inner);
        // Sync without the lock, so that readers, and writers whom a later flush covers, do not wait for the disk.
        let synced = sync(&file, &path);
        let mut inner = self.inner.lock();
        // Check before another thread may flush. The kernel reports a failed sync only once, and may have reported it
        // to a thread that began another segment meanwhile.
        inner.healthy()?;
        inner.latched(synced)?;
        if inner.active == sequence {
            inner.synced_to = end;
        }
        if !inner.detect_loss(sequence) {
            inner.remove(doomed);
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

/// The location of a value's bytes.
enum ValueSource {
    Bytes(Vec<u8>),
    File(Arc<File>, PathBuf, Location),
}

impl ValueSource {
    fn read(self) -> Result<Vec<u8>, StorageError> {
        match self {
            ValueSource::Bytes(bytes) => Ok(bytes),
            ValueSource::File(file, path, place) => {
                let mut bytes = vec![0; usize::try_from(place.length).unwrap_or(usize::MAX)];
                file.read_exact_at(&mut bytes, place.at.into())
                    .map_err(|error| StorageError::file("read", &path, error))?;
                Ok(bytes)
            }
        }
    }
}

impl Inner {
    fn healthy(&self) -> Result<(), StorageError> {
        self.failed.clone().map_or(Ok(()), Err)
    }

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
        if let Some(gone) = segments.find(|segment| is_gone(&segment.file, &segment.path)) {
            self.lost_file.get_or_init(|| gone.path.clone());
        }
        self.lost_file.get().is_some()
    }

    fn source(&self, place: Location) -> ValueSource {
        if place.sequence == self.active && place.at >= self.buffer_at {
            let start = usize::try_from(place.at - self.buffer_at).unwrap_or(usize::MAX);
            let end = start + usize::try_from(place.length).unwrap_or(usize::MAX);
            return ValueSource::Bytes(self.buffer[start..end].to_vec());
        }
        let segment = &self.segments[&place.sequence];
        ValueSource::File(Arc::clone(&segment.file), segment.path.clone(), place)
    }

    fn active_file(&self) -> (Arc<File>, PathBuf) {
        let segment = &self.segments[&self.active];
        (Arc::clone(&segment.file), segment.path.clone())
    }

    /// Where the next record goes.
    fn end(&self) -> u32 {
        self.buffer_at + u32::try_from(self.buffer.len()).expect("the buffer is bounded")
    }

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
        let at = self.append(builder)?;
        for ((key, value), value_at) in writes.iter().zip(values_at) {
            let Some(value) = value else {
                self.forget(tree, key);
                continue;
            };
            let length = u32::try_from(value.as_bytes().len()).expect("values are short");
            let place = Location {
                sequence: self.active,
                at: at + u32::try_from(value_at).expect("a record fits a segment"),
                length,
            };
            self.learn(tree, key, place, value.as_bytes());
        }
        Ok(())
    }

    fn learn(&mut self, tree: Tree, key: &[u8], place: Location, value: &[u8]) {
        if tree == Tree::Meta {
            let meta_value = MetaValue { sequence: place.sequence, value: value.to_vec() };
            self.metadata.insert(key.into(), meta_value);
            return;
        }
        self.forget(tree, key);
        self.log.insert(key.into(), place);
        self.count(place.sequence, 1);
    }

    fn forget(&mut self, tree: Tree, key: &[u8]) {
        if tree == Tree::Meta {
            self.metadata.remove(key);
        } else if let Some(place) = self.log.remove(key) {
            self.count(place.sequence, -1);
        }
    }

    fn count(&mut self, sequence: u64, change: i64) {
        if let Some(segment) = self.segments.get_mut(&sequence) {
            segment.live =
                segment.live.checked_add_signed(change).expect("what is removed was counted");
        }
    }

    /// Puts a record at the end and returns its place in the active segment.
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

    /// Moves on to a new segment. In a lost directory the active one grows instead, because a failure would end the process that
    /// may have the last copy of the data.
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

    /// Makes the active segment durable to its end: all but the last one always are.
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
                // The file's rename must be durable before its header identifies it as another segment.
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
        let header = Header { sequence, previous_end: self.buffer_at };
        file.write_all_at(&header.encode(), 0).map_err(failed)?;
        self.filled_to = if reused { self.segment_bytes } else { HEADER_BYTES };
        sync(&file, &temp)?;
        fs::rename(&temp, &path).map_err(failed)?;
        sync_directory(&self.directory)?;
        let segment = Segment { file: Arc::new(file), path, live: 0 };
        self.segments.insert(sequence, segment);
        self.active = sequence;
        self.buffer_at = HEADER_BYTES;
        self.synced_to = HEADER_BYTES;
        Ok(())
    }

    /// If the oldest segments hold nothing live, writes what makes them dispensable, and returns
    /// the oldest that stays: once that is synced, the older ones may go.
    fn prepare_trim(&mut self) -> Result<Option<u64>, StorageError> {
        let active = self.active;
        let needed = |(sequence, segment): (&u64, &Segment)| {
            (segment.live > 0 || *sequence == active).then_some(*sequence)
        };
        let Some(oldest) = self.segments.iter().find_map(needed) else {
            return Ok(None);
        };
        if self.segments.first_key_value().is_none_or(|(first, _)| *first == oldest) {
            return Ok(None);
        }
        let standing: Vec<(Box<[u8]>, Vec<u8>)> = self
            .metadata
            .iter()
            .filter(|(_, meta_value)| meta_value.sequence < oldest)
            .map(|(key, meta_value)| (key.clone(), meta_value.value.clone()))
            .collect();
        let mut builder = RecordBuilder::new();
        for (key, value) in &standing {
            builder.write(Tree::Meta, key, Some(value));
        }
        builder.trim(oldest);
        self.append(builder)?;
        let active = self.active;
        for (key, _) in standing {
            if let Some(meta_value) = self.metadata.get_mut(&key) {
                meta_value.sequence = active;
            }
        }
        Ok(Some(oldest))
    }

    /// Removes the segments before `oldest`, and keeps one of them for the next turn. A file that
    /// cannot be removed is only in the way: the next open removes it.
    fn remove(&mut self, oldest: Option<u64>) {
        let Some(oldest) = oldest else { return };
        let kept = self.segments.split_off(&oldest);
        for segment in std::mem::replace(&mut self.segments, kept).into_values() {
            let whole = u64::from(self.segment_bytes);
            let whole = segment.file.metadata().is_ok_and(|data| data.len() == whole);
            let retired = self.directory.join(RETIRED);
            let outcome = if whole && self.retired.is_none() {
                let renamed = fs::rename(&segment.path, &retired);
                self.retired = renamed.is_ok().then_some(retired);
                renamed
            } else {
                fs::remove_file(&segment.path)
            };
            if let Err(error) = outcome {
                tracing::warn!(%error, file = %segment.path.display(), "cannot remove a segment of the journal");
            }
        }
    }
}

fn sync(file: &File, path: &Path) -> Result<(), StorageError> {
    sync_repair::sync_data(file).map_err(|error| StorageError::file("sync", path, error))
}

#[cfg(test)]
mod tests;
