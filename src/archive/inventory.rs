//! The inventory: the files of the newest chain that this node has written or seen, with sizes.
//!
//! A node cannot read an encrypted archive, and a listing alone shows neither a lost last file nor
//! a truncated one. Comparing it with the inventory shows both. The inventory is also kept in the
//! data directory. Losing that copy only loses a check, so it is not synced.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::Write as _;
use std::path::{Path, PathBuf};

use super::catalog::hour_folder;
use super::{Base, Catalog, Segment};

const FILE: &str = "backup-files";
const FOREIGN: &str = "foreign";
const HOUR_MS: u64 = 3_600_000;

/// The reason why the newest chain cannot be restored to its end.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Damage {
    pub(super) cause: String,
    /// The first entry that no whole segment has.
    pub(super) first_missing: Option<u64>,
}

pub(super) struct Inventory {
    path: PathBuf,
    place: String,
    file: Option<File>,
    /// The index, the time of writing and the size.
    base: Option<[u64; 3]>,
    /// The size of each segment, by its time and its first and last index.
    segments: BTreeMap<[u64; 3], u64>,
    is_foreign: bool,
}

fn key(segment: &Segment) -> [u64; 3] {
    [segment.time_ms, segment.first, segment.last]
}

fn line([time_ms, first, last]: [u64; 3], bytes: u64) -> String {
    format!("log {time_ms} {first} {last} {bytes}\n")
}

impl Inventory {
    /// The stored inventory counts only if it is of the same `place`.
    pub(super) fn load(data_dir: &Path, place: &str) -> Self {
        let mut inventory = Self {
            path: data_dir.join(FILE),
            place: place.to_owned(),
            file: None,
            base: None,
            segments: BTreeMap::new(),
            is_foreign: false,
        };

        let text = fs::read_to_string(&inventory.path).unwrap_or_default();
        let own = text.strip_prefix(place).filter(|rest| rest.starts_with('\n'));
        for line in own.unwrap_or_default().lines() {
            let mut words = line.split(' ');
            let kind = words.next().unwrap_or_default();
            let numbers: Option<Vec<u64>> = words.map(|word| word.parse().ok()).collect();
            match (kind, &numbers.unwrap_or_default()[..]) {
                ("base", &[index, written_ms, bytes]) => {
                    inventory.base = Some([index, written_ms, bytes]);
                }
                ("log", &[time_ms, first, last, bytes]) => {
                    inventory.segments.insert([time_ms, first, last], bytes);
                }
                (FOREIGN, []) => inventory.is_foreign = true,
                _ => {}
            }
        }

        inventory
    }

    /// Writes a new file, so that a shipper that is still stopping cannot append to it.
    fn store(&mut self) {
        let mut text = format!("{}\n", self.place);
        if let Some([index, written_ms, bytes]) = self.base {
            text += &format!("base {index} {written_ms} {bytes}\n");
        }
        if self.is_foreign {
            text += &format!("{FOREIGN}\n");
        }
        text.extend(self.segments.iter().map(|(key, bytes)| line(*key, *bytes)));

        drop(fs::remove_file(&self.path));
        self.file = File::create(&self.path)
            .and_then(|mut file| file.write_all(text.as_bytes()).map(|()| file))
            .ok();
    }

    /// Whether the archive has entries that the cluster never made.
    pub(super) fn is_foreign(&self) -> bool {
        self.is_foreign
    }

    pub(super) fn set_foreign(&mut self, is_foreign: bool) {
        if std::mem::replace(&mut self.is_foreign, is_foreign) != is_foreign {
            self.store();
        }
    }

    /// Makes the chain of this base the newest.
    pub(super) fn begin_chain(&mut self, base: &Base) {
        self.base = Some([base.index, base.written_ms, base.object.bytes]);
        self.segments.retain(|[_, _, last], _| *last > base.index);
        self.store();
    }

    /// Forgets everything, because the archive starts over.
    pub(super) fn clear(&mut self) {
        self.base = None;
        self.segments = BTreeMap::new();
        self.is_foreign = false;
        self.store();
    }

    /// Records a segment, if it belongs to the newest chain.
    pub(super) fn add(&mut self, segment: &Segment) {
        if self.base.is_none_or(|[index, ..]| segment.last <= index) {
            return;
        }

        self.segments.insert(key(segment), segment.object.bytes);
        let line = line(key(segment), segment.object.bytes);
        match &mut self.file {
            Some(file) => drop(file.write_all(line.as_bytes())),
            None => self.store(),
        }
    }

    /// Adds the new files of a listing, and forgets none of the newest chain.
    pub(super) fn learn(&mut self, newest: Option<&Base>, segments: &[Segment]) {
        let known = self.base.map(|[index, written_ms, _]| (index, written_ms));
        if let Some(base) = newest.filter(|base| Some((base.index, base.written_ms)) > known) {
            self.begin_chain(base);
        }
        for segment in segments {
            if !self.segments.contains_key(&key(segment)) {
                self.add(segment);
            }
        }
    }

    /// Whether a segment belongs to the newest chain, and this node has neither written nor seen
    /// it.
    pub(super) fn is_new(&self, segment: &Segment) -> bool {
        self.base.is_none_or(|[index, ..]| segment.last > index)
            && !self.segments.contains_key(&key(segment))
    }

    /// The base of the newest chain, if it is in the listing.
    pub(super) fn base_among<'a>(&self, bases: &'a [Base]) -> Option<&'a Base> {
        let [index, written_ms, _] = self.base?;
        bases.iter().find(|base| (base.index, base.written_ms) == (index, written_ms))
    }

    /// Whether a listed segment is not empty, and at least as long as this node knows it.
    fn is_whole(&self, segment: &Segment) -> bool {
        segment.object.bytes >= self.segments.get(&key(segment)).map_or(1, |bytes| 1.max(*bytes))
    }

    /// The folder of the first segment after the hour of `time_ms`, or of the very first, with that
    /// segment's time.
    pub(super) fn next_folder(&self, time_ms: Option<u64>) -> Option<(String, u64)> {
        let from_ms = time_ms.map_or(0, |ms| (ms / HOUR_MS + 1) * HOUR_MS);
        let ([time_ms, ..], _) = self.segments.range([from_ms, 0, 0]..).next()?;
        Some((hour_folder(*time_ms), *time_ms))
    }

    /// Whether the listing of the folder for `time_ms` has all its known files, whole.
    pub(super) fn matches(&self, time_ms: u64, listed: &[Segment]) -> bool {
        let whole = listed.iter().filter(|segment| self.is_whole(segment));
        let whole: BTreeSet<[u64; 3]> = whole.map(key).collect();
        let from_ms = time_ms / HOUR_MS * HOUR_MS;
        let mut known = self.segments.range([from_ms, 0, 0]..[from_ms + HOUR_MS, 0, 0]);
        known.all(|(key, _)| whole.contains(key))
    }

    /// Checks the newest chain in a listing that [`Self::learn`] has seen. Lost files that others
    /// make up for are forgotten.
    pub(super) fn find_damage(&mut self, mut listed: Catalog) -> Option<Damage> {
        let [index, _, bytes] = self.base?;
        let of_base = |cause| Some(Damage { cause, first_missing: None });
        let Some(base) = self.base_among(&listed.bases).cloned() else {
            return of_base(format!("the base of index {index} is gone"));
        };
        if base.object.bytes < bytes.max(1) {
            return of_base(format!("{} is truncated", base.object.name));
        }

        let end = self.segments.keys().map(|[_, _, last]| *last).max();
        listed.segments.retain(|segment| self.is_whole(segment));
        if let Some(gap) = listed.replay(&base, end.unwrap_or(index)).gap {
            let (first, last) = gap.into_inner();
            return Some(Damage {
                cause: format!("the files with entries {first} to {last} are gone or truncated"),
                first_missing: Some(first),
            });
        }

        let whole: BTreeSet<[u64; 3]> = listed.segments.iter().map(key).collect();
        self.segments.retain(|key, _| whole.contains(key));
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::archive::Object;

    fn object(bytes: u64) -> Object {
        let name = "file".to_owned();
        Object { name, bytes }
    }

    /// A listing with bases as (index, size) and segments as (first, last, size). Entry N was made
    /// N hours after the epoch.
    fn listing(bases: &[(u64, u64)], segments: &[(u64, u64, u64)]) -> Catalog {
        let base = |&(index, bytes): &(u64, u64)| Base {
            object: object(bytes),
            index,
            time_ms: index * HOUR_MS,
            written_ms: index * HOUR_MS,
        };
        let segment = |&(first, last, bytes): &(u64, u64, u64)| Segment {
            object: object(bytes),
            first,
            last,
            time_ms: last * HOUR_MS,
            link: None,
        };
        Catalog {
            bases: bases.iter().map(base).collect(),
            segments: segments.iter().map(segment).collect(),
        }
    }

    const BASES: [(u64, u64); 2] = [(1, 50), (4, 50)];
    const SEGMENTS: [(u64, u64, u64); 4] = [(2, 4, 9), (5, 6, 9), (7, 8, 9), (9, 9, 9)];

    /// An inventory that has seen the whole archive, after a restart with `place`.
    fn restarted(folder: &Path, place: &str) -> Inventory {
        let whole = listing(&BASES, &SEGMENTS);
        Inventory::load(folder, "here").learn(whole.bases.last(), &whole.segments);
        Inventory::load(folder, place)
    }

    fn judge(place: &str, listed: Catalog) -> Option<Option<u64>> {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let mut inventory = restarted(folder.path(), place);
        inventory.learn(listed.bases.last(), &listed.segments);
        inventory.find_damage(listed).map(|it| it.first_missing)
    }

    #[test]
    fn every_loss_in_the_newest_chain_is_found_after_a_restart() {
        let [old, first, middle, last] = SEGMENTS;
        for (bases, segments, found) in [
            (&BASES[..], &SEGMENTS[..], None),
            (&BASES[1..], &[first, middle, last], None),
            (&BASES, &[old, (5, 8, 9), last], None),
            (&[(9, 50)], &[], None),
            (&BASES, &[old, first, last], Some(Some(7))),
            (&BASES, &[old, first, middle], Some(Some(9))),
            (&BASES, &[old, first, (7, 8, 8), last], Some(Some(7))),
            (&BASES[..1], &SEGMENTS, Some(None)),
            (&[(4, 49)], &SEGMENTS, Some(None)),
            (&[], &[], Some(None)),
        ] {
            let damage = judge("here", listing(bases, segments));
            assert_eq!(damage, found, "{bases:?} {segments:?}");
        }
    }

    #[test]
    fn in_another_place_only_gaps_and_empty_files_are_found() {
        let [_, first, _, last] = SEGMENTS;
        assert_eq!(judge("there", listing(&[], &[])), None);
        assert_eq!(judge("there", listing(&BASES, &[first])), None);
        assert_eq!(judge("there", listing(&BASES, &[first, last])), Some(Some(7)));
        assert_eq!(judge("there", listing(&BASES, &[(5, 6, 0)])), Some(Some(5)));
        assert_eq!(judge("there", listing(&[(4, 0)], &[])), Some(None));
    }

    #[test]
    fn the_folders_of_the_newest_chain_are_checked_in_turn() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let inventory = restarted(folder.path(), "here");
        let next = |time_ms| inventory.next_folder(time_ms).map(|(_, time_ms)| time_ms);
        let times = std::iter::successors(next(None), |time_ms| next(Some(*time_ms)));
        assert_eq!(times.map(|ms| ms / HOUR_MS).collect::<Vec<_>>(), [6, 8, 9]);
        let matches = |listed| inventory.matches(8 * HOUR_MS, &listing(&[], listed).segments);
        assert!(matches(&[(7, 8, 9)]) && !matches(&[(7, 8, 8)]) && !matches(&[]));
    }
}
