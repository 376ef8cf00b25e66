//! The layout of one cluster's archive: the names of its files, their chains, and pruning.
//!
//! ```text
//! CLUSTER/bases/INDEX-TIME-WRITTEN.base
//! CLUSTER/log/2026-11-30T03/FIRST-LAST-TIME.PREVIOUS-HASH.log
//! CLUSTER/notice/notice.json
//! ```
//!
//! `TIME` is the cluster's time when the file was made, in milliseconds since the epoch. It does
//! not advance between writes, so `WRITTEN` is the time that a write would have got at that moment.
//! Names sort by index, and the folders by hour keep listings short. `PREVIOUS-HASH` is a
//! [`SegmentHashes`], which formats before 9 leave out. Encrypted files have a further suffix.
//! Files with other names are left alone.

use std::io::{self, Read, Write};
use std::ops::RangeInclusive;
use std::sync::Arc;

use jiff::Timestamp;
use mesto_raft::LogSegment;

use super::directory::DirectoryStore;
use super::s3::Bucket;
use super::store::{ArchiveStore, Download};
use super::{AgeRecipient, FolderName, Identities, Location, Object, S3Options};

/// A segment's time is later than the cluster's by up to this many milliseconds, depending on the
/// node.
pub(super) const NAME_OFFSETS_MS: u64 = 32;
const BASES: &str = "bases";
const LOG: &str = "log";
const NOTICE: &str = "notice";
const TRIAL_FILE: &str = ".mesto-write-test";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Base {
    pub(crate) object: Object,
    pub(crate) index: u64,
    pub(crate) time_ms: u64,
    pub(crate) written_ms: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct Segment {
    pub(crate) object: Object,
    pub(crate) first: u64,
    pub(crate) last: u64,
    /// No entry in it is later.
    pub(crate) time_ms: u64,
    pub(super) link: Option<SegmentHashes>,
}

/// The hashes in a segment's name. With them a node can tell its own entries from others' without
/// the archive's key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SegmentHashes {
    /// The hash of the segment that this one continues; 0 if its writer did not know it.
    pub(super) previous: u64,
    /// The hash of `previous` and the entries.
    pub(super) hash: u64,
}

impl SegmentHashes {
    fn parse(text: &str) -> Option<Self> {
        let (previous, hash) = text.split_once('-')?;
        Some(Self {
            previous: u64::from_str_radix(previous, 16).ok()?,
            hash: u64::from_str_radix(hash, 16).ok()?,
        })
    }
}

impl Segment {
    fn parse(object: Object) -> Option<Self> {
        let (text, link) = match name_parts(&object.name)[..] {
            [text, "log"] => (text, None),
            [text, link, "log"] => (text, Some(SegmentHashes::parse(link)?)),
            _ => return None,
        };
        let [first, last, time_ms] = numbers(text)?;
        Some(Self { object, first, last, time_ms, link })
    }
}

/// The parts of a file's name between its dots, without the suffix of encryption.
fn name_parts(name: &str) -> Vec<&str> {
    let file = name.rsplit_once('/').map_or(name, |(_, file)| file);
    let mut parts: Vec<&str> = file.split('.').collect();
    if let [_, .., _, "age"] = parts[..] {
        parts.truncate(parts.len() - 2);
    }
    parts
}

/// The three numbers that a file's name begins with.
fn numbers(text: &str) -> Option<[u64; 3]> {
    // No index or time comes near the end of `u64`, so sums of them cannot overflow.
    let number = |text: &str| u64::try_from(text.parse::<i64>().ok()?).ok();
    let numbers: Vec<u64> = text.split('-').map(number).collect::<Option<_>>()?;
    numbers.try_into().ok()
}

/// The folder of the segments with this time.
pub(super) fn hour_folder(time_ms: u64) -> String {
    let time = i64::try_from(time_ms).map(Timestamp::from_millisecond);
    let time = time.ok().and_then(Result::ok).unwrap_or(Timestamp::MAX);
    format!("{LOG}/{}", time.strftime("%Y-%m-%dT%H"))
}

impl Base {
    fn parse(object: Object) -> Option<Self> {
        let [text, "base"] = name_parts(&object.name)[..] else {
            return None;
        };
        let [index, time_ms, written_ms] = numbers(text)?;
        Some(Self { object, index, time_ms, written_ms })
    }

    /// The time of its state. A base from before the cluster's first write has none, and counts
    /// from when it was written.
    pub(crate) fn begins_ms(&self) -> u64 {
        match self.time_ms {
            0 => self.written_ms,
            time_ms => time_ms,
        }
    }

    /// A name that sorts before all segments with entries after this base.
    pub(super) fn log_start(&self) -> String {
        hour_folder(self.time_ms)
    }

    pub(super) fn is_for(&self, recipient: Option<&AgeRecipient>) -> bool {
        let suffix = recipient.map_or_else(|| ".base".to_owned(), AgeRecipient::suffix);
        self.object.name.ends_with(&suffix)
    }
}

/// The files of one cluster. Clones share the connection.
#[derive(Clone)]
pub(crate) struct Archive {
    pub(crate) location: Location,
    pub(super) store: Arc<dyn ArchiveStore>,
}

impl Archive {
    pub(crate) fn open(location: Location, s3: &S3Options) -> anyhow::Result<Self> {
        let store: Arc<dyn ArchiveStore> = match &location {
            Location::Directory(path) => Arc::new(DirectoryStore(path.clone())),
            Location::S3 { bucket, prefix } => Arc::new(Bucket::open(bucket, prefix, s3)?),
        };
        Ok(Self { location, store })
    }

    /// The archives at a location: its own if it is a cluster's folder, and else those of the
    /// clusters that ship there.
    pub(crate) fn find(location: &Location, s3: &S3Options) -> anyhow::Result<Vec<Self>> {
        let root = Self::open(location.clone(), s3)?;
        let mut folders = root.store.folders("")?;
        if folders.iter().any(|name| name == BASES || name == LOG) || folders == [NOTICE] {
            return Ok(vec![root]);
        }

        folders.retain(|name| FolderName::parse(name).is_some());
        folders.sort();
        let open = |name: &String| Self::open(location.join(name), s3);
        folders.iter().map(open).collect()
    }

    /// The names of the clusters' folders, if this is the place that holds them.
    pub(super) fn cluster_folders(&self) -> anyhow::Result<Vec<String>> {
        let mut folders = self.store.folders("")?;
        folders.retain(|name| FolderName::parse(name).is_some());
        folders.sort();
        Ok(folders)
    }

    /// The last index, and when the newest file was written. `None` if there is no file.
    pub(super) fn end(&self) -> anyhow::Result<Option<(u64, u64)>> {
        let bases = self.bases()?;
        let mut ends: Vec<_> = bases.iter().map(|base| (base.index, base.written_ms)).collect();

        // Only the newest folder that has segments is listed.
        for folder in self.hour_folders()?.iter().rev() {
            let segments = self.segments_in(folder, "")?;
            ends.extend(segments.iter().map(|segment| (segment.last, segment.time_ms)));
            if !segments.is_empty() {
                break;
            }
        }

        Ok(ends.into_iter().reduce(|a, b| (a.0.max(b.0), a.1.max(b.1))))
    }

    /// The bases, oldest first.
    pub(crate) fn bases(&self) -> anyhow::Result<Vec<Base>> {
        let listed = self.store.list(BASES, "")?;
        let mut bases: Vec<Base> = listed.into_iter().filter_map(Base::parse).collect();
        bases.sort_by_key(|base| (base.index, base.written_ms));
        Ok(bases)
    }

    /// The segments whose names sort after `after`, by their first index.
    pub(super) fn segments(&self, after: &str) -> anyhow::Result<Vec<Segment>> {
        self.segments_in(LOG, after)
    }

    /// Lists the segments in one folder.
    pub(super) fn segments_in(&self, folder: &str, after: &str) -> anyhow::Result<Vec<Segment>> {
        let listed = self.store.list(folder, after)?;
        let mut segments: Vec<Segment> = listed.into_iter().filter_map(Segment::parse).collect();
        segments.sort_by_key(|segment| segment.first);
        Ok(segments)
    }

    /// The folders of the log, oldest first.
    pub(super) fn hour_folders(&self) -> anyhow::Result<Vec<String>> {
        let names = self.store.folders(LOG)?.into_iter();
        let mut folders: Vec<String> = names.map(|name| format!("{LOG}/{name}")).collect();
        folders.sort();
        Ok(folders)
    }

    /// `bases`, and all segments, also those that no base needs.
    pub(crate) fn whole_catalog(&self, bases: &[Base]) -> anyhow::Result<Catalog> {
        Ok(Catalog { bases: bases.to_vec(), segments: self.segments("")? })
    }

    /// `bases`, and the segments that follow the first of them.
    pub(crate) fn catalog(&self, bases: &[Base]) -> anyhow::Result<Catalog> {
        let start = bases.first().map_or_default(Base::log_start);
        Ok(Catalog { bases: bases.to_vec(), segments: self.segments(&start)? })
    }

    /// Opens a file, and decrypts it if its name says so. `observe` wraps the stream of the stored
    /// bytes.
    pub(crate) fn read<'a>(
        &'a self,
        object: &'a Object,
        identities: &Identities,
        observe: impl FnOnce(Box<dyn Read + 'a>) -> Box<dyn Read + 'a>,
    ) -> anyhow::Result<Box<dyn Read + 'a>> {
        let stored = observe(Box::new(Download::new(&*self.store, object)));
        if object.name.ends_with(".age") {
            Ok(Box::new(identities.decrypt(&object.name, stored)?))
        } else {
            Ok(stored)
        }
    }

    /// Writes the file `name` with `fill`, encrypted if there is a `recipient`.
    fn write(
        &self,
        name: String,
        recipient: Option<&AgeRecipient>,
        fill: impl FnOnce(&mut dyn Write) -> anyhow::Result<()>,
    ) -> anyhow::Result<Object> {
        let name = name + &recipient.map_or_default(AgeRecipient::suffix);
        let mut upload = self.store.create(&name)?;

        let mut file = Counting { inner: &mut upload, bytes: 0 };
        match recipient {
            Some(recipient) => recipient.encrypt(&mut file, fill)?,
            None => fill(&mut file)?,
        }

        let bytes = file.bytes;
        upload.finish()?;
        Ok(Object { name, bytes })
    }

    /// The three numbers are `INDEX`, `TIME` and `WRITTEN` of the file's name.
    pub(super) fn write_base(
        &self,
        [index, time_ms, written_ms]: [u64; 3],
        recipient: Option<&AgeRecipient>,
        fill: impl FnOnce(&mut dyn Write) -> anyhow::Result<()>,
    ) -> anyhow::Result<Base> {
        let name = format!("{BASES}/{index:020}-{time_ms}-{written_ms}.base");
        Ok(Base { object: self.write(name, recipient, fill)?, index, time_ms, written_ms })
    }

    pub(super) fn write_segment(
        &self,
        segment: &LogSegment,
        time_ms: u64,
        link: Option<SegmentHashes>,
        recipient: Option<&AgeRecipient>,
    ) -> anyhow::Result<Segment> {
        let folder = hour_folder(time_ms);
        let first = segment.first();
        let last = segment.last();
        let hashes = link.map(|link| format!(".{:016x}-{:016x}", link.previous, link.hash));
        let hashes = hashes.unwrap_or_default();
        let name = format!("{folder}/{first:020}-{last:020}-{time_ms}{hashes}.log");

        let fill = |file: &mut dyn Write| Ok(file.write_all(&segment.encode())?);
        Ok(Segment { object: self.write(name, recipient, fill)?, first, last, time_ms, link })
    }

    /// Lists the root, and writes a small file there. The file is removed, unless the credentials
    /// may not remove files.
    pub(super) fn try_writing(&self) -> anyhow::Result<()> {
        self.store.folders("")?;
        let fill = |file: &mut dyn Write| Ok(file.write_all(b"You may remove this file.\n")?);
        self.write(TRIAL_FILE.to_owned(), None, fill)?;
        drop(self.store.remove(&[TRIAL_FILE]));
        Ok(())
    }

    /// Removes the first `count` of `bases`, which must leave one, and the segments that only they
    /// need.
    pub(super) fn prune(&self, bases: &[Base], count: usize) -> anyhow::Result<()> {
        if let (old @ [_, ..], [kept, ..]) = bases.split_at(count) {
            self.remove_chains(old, Some(kept))?;
        }
        self.store.remove_partial_files()
    }

    /// Removes all `bases` and all segments. The folder stays if it has a notice or other files.
    pub(super) fn clear(&self, bases: &[Base]) -> anyhow::Result<()> {
        self.remove_chains(bases, None)?;
        self.store.remove_partial_files()?;
        self.store.remove_empty_folders();
        Ok(())
    }

    /// Removes the `old` bases, and the segments that the base `kept` does not need.
    fn remove_chains(&self, old: &[Base], kept: Option<&Base>) -> anyhow::Result<()> {
        // Bases go first, so that an interruption leaves no base without its segments.
        let names: Vec<&str> = old.iter().map(|base| &*base.object.name).collect();
        self.store.remove(&names)?;

        let mut folders = self.hour_folders()?;
        folders.retain(|folder| kept.is_none_or(|kept| *folder <= kept.log_start()));
        for folder in folders {
            let mut segments = self.segments_in(&folder, "")?;
            segments.retain(|segment| kept.is_none_or(|kept| segment.last <= kept.index));
            let names: Vec<&str> = segments.iter().map(|segment| &*segment.object.name).collect();
            self.store.remove(&names)?;
        }
        Ok(())
    }
}

/// Counts the bytes that it passes on.
struct Counting<'a> {
    inner: &'a mut dyn Write,
    bytes: u64,
}

impl Write for Counting<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = self.inner.write(bytes)?;
        self.bytes += written as u64;
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.inner.flush()
    }
}

/// A listing of bases and segments, both in order.
pub(crate) struct Catalog {
    pub(crate) bases: Vec<Base>,
    pub(crate) segments: Vec<Segment>,
}

/// The entries that can be replayed after a base.
pub(crate) struct Replay<'a> {
    pub(crate) segments: Vec<&'a Segment>,
    pub(crate) last: u64,
    /// The missing entries that ended it early.
    pub(crate) gap: Option<RangeInclusive<u64>>,
}

impl Catalog {
    /// The last index in any file.
    pub(crate) fn last_index(&self) -> u64 {
        let bases = self.bases.iter().map(|base| base.index);
        let segments = self.segments.iter().map(|segment| segment.last);
        bases.chain(segments).max().unwrap_or(0)
    }

    /// The last index of the chain that begins with the base number `at`, which is usually the
    /// index of the next base.
    ///
    /// The log may not have reached the newest base yet, and never does if the cluster dies just
    /// then. That is no gap: the base has everything.
    pub(crate) fn chain_end(&self, at: usize) -> u64 {
        let log_end = self.segments.iter().map(|segment| segment.last).max();
        match &self.bases[at..] {
            [base, newest] => newest.index.min(log_end.unwrap_or(0)).max(base.index),
            [_, next, ..] => next.index,
            _ => self.last_index(),
        }
    }

    pub(crate) fn last_time_ms(&self) -> u64 {
        let bases = self.bases.iter().map(|base| base.time_ms);
        let segments = self.segments.iter().map(|segment| segment.time_ms);
        bases.chain(segments).max().unwrap_or(0)
    }

    /// The end of the first file that has the cluster's last write. The entries after it are only
    /// those of elections.
    pub(crate) fn last_write_index(&self) -> u64 {
        let bases = self.bases.iter().map(|base| (base.index, base.time_ms));
        let files =
            bases.chain(self.segments.iter().map(|segment| (segment.last, segment.time_ms)));

        let last_ms = self.last_time_ms().saturating_sub(NAME_OFFSETS_MS);
        let latest = files.filter(|(_, time_ms)| *time_ms >= last_ms);
        latest.map(|(index, _)| index).min().unwrap_or(0)
    }

    /// The segments that lead from `base` to the index `target`, as far as they go without a gap.
    pub(crate) fn replay(&self, base: &Base, target: u64) -> Replay<'_> {
        let mut segments = Vec::new();
        let mut last = base.index;
        let mut rest = &self.segments[..];

        while last < target {
            let (reachable, later) =
                rest.split_at(rest.partition_point(|next| next.first <= last + 1));
            rest = later;

            // Of two files with the same end, the smaller may be a damaged one that the other
            // replaces.
            let longest =
                reachable.iter().max_by_key(|segment| (segment.last, segment.object.bytes));
            let Some(next) = longest.filter(|segment| segment.last > last) else {
                break;
            };
            last = next.last.min(target);
            segments.push(next);
        }

        let resumes = rest.first().map_or(target, |next| next.first - 1);
        Replay { segments, last, gap: (last < target).then(|| last + 1..=resumes.min(target)) }
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    const HOUR_MS: u64 = 3_600_000;

    /// An archive of empty files, in which entry N was made N hours after the epoch.
    fn archive(bases: &[u64], segments: &[(u64, u64)]) -> (tempfile::TempDir, Archive) {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let archive =
            Archive::open(Location::Directory(folder.path().to_owned()), &S3Options::default());
        let archive = archive.expect("a directory needs no settings");
        for index in bases {
            let numbers = [*index, index * HOUR_MS, index * HOUR_MS];
            let written = archive.write_base(numbers, None, |_| Ok(()));
            written.expect("it is writable");
        }
        for (first, last) in segments {
            let hour = hour_folder(last * HOUR_MS);
            let time_ms = last * HOUR_MS;
            let name = format!("{hour}/{first:020}-{last:020}-{time_ms}.log");
            archive.write(name, None, |_| Ok(())).expect("it is writable");
        }
        (folder, archive)
    }

    fn ranges<'a>(segments: impl IntoIterator<Item = &'a Segment>) -> Vec<(u64, u64)> {
        let range = |segment: &Segment| (segment.first, segment.last);
        segments.into_iter().map(range).collect()
    }

    #[test]
    fn names_are_read_with_and_without_a_link_and_encryption() {
        let link = Some(SegmentHashes { previous: 0, hash: 255 });
        for (name, expected) in [
            ("log/h/1-2-3.log", Some(None)),
            ("log/h/1-2-3.log.key.age", Some(None)),
            ("log/h/1-2-3.00-ff.log", Some(link)),
            ("log/h/1-2-3.00-ff.log.key.age", Some(link)),
            ("log/h/1-2-3.copy.log", None),
            ("log/h/1-2-3.log.age", None),
        ] {
            let name = name.to_owned();
            let bytes = 1;
            let parsed = Segment::parse(Object { name, bytes });
            assert_eq!(parsed.map(|it| it.link), expected);
        }
    }

    #[test]
    fn a_replay_takes_the_longest_of_overlapping_segments_and_stops_at_a_gap() {
        let segments = [(1, 4), (5, 12), (5, 8), (9, 10), (11, 15), (20, 25)];
        let (_folder, archive) = archive(&[6], &segments);
        let bases = archive.bases().expect("a listing");
        let catalog = archive.catalog(&bases).expect("a listing");
        assert_eq!(catalog.last_index(), 25);
        for (target, segments, last, gap) in [
            (6, &[][..], 6, None),
            (7, &[(5, 12)], 7, None),
            (15, &[(5, 12), (11, 15)], 15, None),
            (17, &[(5, 12), (11, 15)], 15, Some(16..=17)),
            (25, &[(5, 12), (11, 15)], 15, Some(16..=19)),
        ] {
            let replay = catalog.replay(&bases[0], target);
            assert_eq!(ranges(replay.segments), segments);
            assert_eq!((replay.last, replay.gap), (last, gap));
        }
    }

    #[test]
    fn only_the_newest_base_may_be_ahead_of_the_log() {
        for (segments, ends) in [
            (&[(11, 35)][..], [20, 30, 35]),
            (&[(11, 25), (31, 35)], [20, 30, 35]),
            (&[(11, 25)], [20, 25, 30]),
            (&[], [20, 20, 30]),
        ] {
            let (_folder, archive) = archive(&[10, 20, 30], segments);
            let bases = archive.bases().expect("a listing");
            let catalog = archive.catalog(&bases).expect("a listing");
            assert_eq!([0, 1, 2].map(|at| catalog.chain_end(at)), ends);
        }
    }

    #[test]
    fn pruning_keeps_the_segments_of_the_remaining_bases_and_other_peoples_files() {
        let segments = [(11, 18), (19, 22), (23, 30), (31, 35)];
        for (count, bases, kept) in [
            (0, &[10, 20, 30][..], &segments[..]),
            (1, &[20, 30], &segments[1..]),
            (2, &[30], &segments[3..]),
        ] {
            let (folder, archive) = archive(&[10, 20, 30], &segments);
            let foreign = folder.path().join("bases/1-2-3.base.copy");
            fs::write(&foreign, "").expect("it is writable");
            let listed = archive.bases().expect("a listing");
            archive.prune(&listed, count).expect("it is writable");
            let left = archive.bases().expect("a listing");
            let left: Vec<u64> = left.iter().map(|base| base.index).collect();
            assert_eq!(left, bases);
            assert_eq!(ranges(&archive.segments("").expect("a listing")), kept);
            let hours = fs::read_dir(folder.path().join(LOG)).expect("it stays");
            assert_eq!((hours.count(), foreign.exists()), (kept.len(), true));
        }
    }
}
