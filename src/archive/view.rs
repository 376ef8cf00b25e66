//! A node's view of the archive: its bases, its log's end, and whether the newest chain is whole.

use std::time::Duration;

use anyhow::Context as _;
use mesto_raft::{LogSegment, Node};
use mesto_service::shared::{Clock as _, SystemClock};

use super::catalog::{SegmentHashes, hour_folder};
use super::inventory::{Damage, Inventory};
use super::store::wait;
use super::{Archive, Base, Catalog, Segment};

const BARRIER_TIMEOUT: Duration = Duration::from_secs(3);
/// How many files one request lists.
const PAGE_FILES: usize = 1_000;
/// How many of the last segments are compared with the log at each full listing, besides those that
/// are new.
const COMPARED_SEGMENTS: usize = 64;

pub(super) struct ArchiveContents {
    /// Oldest first.
    pub(super) bases: Vec<Base>,
    /// The index after which the next segment begins. It may be before the newest base.
    pub(super) shipped: u64,
    /// Whether the whole of the newest chain must be listed before anything is written.
    pub(super) is_stale: bool,
    /// Whether the newest base may be from a format without links. An older build would restore it
    /// without the linked segments.
    pub(super) has_older_base: bool,
    pub(super) inventory: Inventory,
    /// The time of the folder in which the next segment is, or of one before it.
    folder_ms: u64,
    /// The last index and the hash of the last segment, if it has a link.
    tip: Option<(u64, u64)>,
    /// The time of the folder that was checked last; `None` if it was that of the bases.
    checked_ms: Option<u64>,
}

impl ArchiveContents {
    pub(super) fn new(inventory: Inventory) -> Self {
        Self {
            bases: Vec::new(),
            shipped: 0,
            is_stale: true,
            has_older_base: false,
            inventory,
            folder_ms: 0,
            tip: None,
            checked_ms: None,
        }
    }

    /// The last index in the archive.
    pub(super) fn end(&self) -> u64 {
        self.bases.last().map_or(0, |base| base.index.max(self.shipped))
    }

    /// Lists the last two chains, and returns the damage of the newest. The view stays stale if
    /// this node cannot catch up with the archive.
    pub(super) fn list_all(
        &mut self,
        archive: &Archive,
        node: &Node,
    ) -> anyhow::Result<Option<Damage>> {
        let bases = archive.bases()?;
        // Segments may lag behind the newest base, so the search for their end begins at the one
        // before it.
        let recent = &bases[bases.len().saturating_sub(2)..];
        let listed = match recent {
            [] => Catalog { bases: Vec::new(), segments: Vec::new() },
            _ => archive.catalog(recent)?,
        };

        self.shipped = recent.first().map_or(0, |base| base.index);
        self.folder_ms = recent.first().map_or(0, |base| base.time_ms);
        self.bases = bases;

        let based = self.bases.last().map_or(0, |base| base.index);
        self.has_older_base =
            listed.segments.iter().any(|segment| segment.link.is_none() && segment.last > based);
        if self.inventory.is_foreign() && self.inventory.base_among(&self.bases).is_none() {
            self.inventory.clear();
        }

        // Chosen before the inventory learns the listing, after which no segment is new.
        let first_recent = listed.segments.len().saturating_sub(COMPARED_SEGMENTS);
        let compared: Vec<&Segment> = listed
            .segments
            .iter()
            .enumerate()
            .filter(|(position, segment)| {
                *position >= first_recent || self.inventory.is_new(segment)
            })
            .map(|(_, segment)| segment)
            .collect();
        self.add_listed(&listed.segments);
        self.is_stale = !self.check_history(node, &compared)?;

        let damage = self.inventory.find_damage(listed);
        Ok(if self.is_stale { None } else { damage })
    }

    /// Lists only what is new since the last listing, as a follower does.
    pub(super) fn list_new(&mut self, archive: &Archive, node: &Node) -> anyhow::Result<()> {
        let bases = archive.bases()?;
        if self.bases.last().is_some_and(|newest| bases.contains(newest)) {
            self.bases = bases;
            let segments = archive.segments(&hour_folder(self.folder_ms))?;
            self.add_listed(&segments);
        } else if !bases.is_empty() || !self.bases.is_empty() {
            self.list_all(archive, node)?;
        }
        Ok(())
    }

    /// Compares one folder of the newest chain with the inventory, another each time. It leaves
    /// that of the current hour to [`Self::check_end`]. A difference makes the view stale. Returns
    /// the number of requests that this takes in a bucket.
    pub(super) fn check_next_folder(&mut self, archive: &Archive) -> anyhow::Result<u32> {
        let next = self
            .inventory
            .next_folder(self.checked_ms)
            .filter(|(folder, _)| *folder != hour_folder(SystemClock.now_ms()));

        self.checked_ms = next.map(|(_, time_ms)| time_ms);
        if let Some(time_ms) = self.checked_ms {
            return self.check_folder(archive, time_ms);
        }

        let listed = archive.bases()?;
        self.is_stale |= listed.last() != self.bases.last();
        requests(listed.len())
    }

    /// Looks for files of another writer where the next segment would go.
    pub(super) fn check_end(&mut self, archive: &Archive) -> anyhow::Result<u32> {
        let folder = hour_folder(self.folder_ms);
        if folder >= hour_folder(SystemClock.now_ms()) {
            return self.check_last_folder(archive);
        }
        let folders = archive.hour_folders()?;
        self.is_stale |= folders.last().is_some_and(|last| *last > folder);
        requests(folders.len())
    }

    /// Like [`Self::check_end`], and also looks in the last folder if that is of an earlier hour.
    pub(super) fn check_end_fully(&mut self, archive: &Archive) -> anyhow::Result<()> {
        if hour_folder(self.folder_ms) < hour_folder(SystemClock.now_ms()) {
            self.check_last_folder(archive)?;
        }
        self.check_end(archive).map(drop)
    }

    fn check_last_folder(&mut self, archive: &Archive) -> anyhow::Result<u32> {
        self.check_folder(archive, self.folder_ms)
    }

    fn check_folder(&mut self, archive: &Archive, time_ms: u64) -> anyhow::Result<u32> {
        let listed = archive.segments_in(&hour_folder(time_ms), "")?;
        let has_new = listed.iter().any(|segment| self.inventory.is_new(segment));
        self.is_stale |= has_new || !self.inventory.matches(time_ms, &listed);
        requests(listed.len())
    }

    fn add_listed(&mut self, segments: &[Segment]) {
        self.inventory.learn(self.bases.last(), segments);
        let last = segments.iter().max_by_key(|segment| segment.last);
        if let Some(last) = last.filter(|last| last.last >= self.shipped) {
            self.set_last(last);
        }
    }

    fn set_last(&mut self, segment: &Segment) {
        self.shipped = segment.last;
        self.folder_ms = segment.time_ms;
        self.tip = segment.link.map(|link| (segment.last, link.hash));
    }

    /// The link of the next segment.
    pub(super) fn link_for(&self, segment: &LogSegment) -> SegmentHashes {
        let tip = self.tip.filter(|(last, _)| last + 1 == segment.first());
        let previous = tip.map_or(0, |(_, hash)| hash);
        let hash = segment.hash_after(previous);
        SegmentHashes { previous, hash }
    }

    /// Records a segment that this node has written.
    pub(super) fn add_segment(&mut self, segment: &Segment) {
        self.set_last(segment);
        self.inventory.add(segment);
    }

    /// Records a base that this node has written.
    pub(super) fn add_base(&mut self, base: Base) {
        let Some(newest) = self.bases.last() else {
            self.shipped = base.index;
            self.folder_ms = base.time_ms;
            self.inventory.begin_chain(&base);
            self.bases.push(base);
            return;
        };

        // Another leader may have written a later one meanwhile.
        if (newest.index, newest.written_ms) < (base.index, base.written_ms) {
            self.inventory.begin_chain(&base);
            self.bases.push(base);
        }
    }

    /// Detects an archive with entries that the cluster never made. Returns `false` if that cannot
    /// be determined yet.
    fn check_history(&mut self, node: &Node, segments: &[&Segment]) -> anyhow::Result<bool> {
        let applied = || *node.applied().borrow();
        if !catch_up(node, self.end())? {
            return Ok(false);
        }

        let mut is_foreign = self.end() > applied();
        // The cluster may have passed the archive's end on another path.
        let end = segments.iter().map(|segment| segment.last).max();
        for segment in segments {
            if !is_foreign && (segment.link.is_some() || Some(segment.last) == end) {
                is_foreign = differs(node, segment).context("cannot read the log")?;
            }
        }

        if is_foreign {
            self.inventory.set_foreign(true);
        }
        Ok(true)
    }
}

/// Lets a node that has not applied the `shipped` index catch up, after which it has all that its
/// cluster has committed. Returns `false` if it cannot.
pub(super) fn catch_up(node: &Node, shipped: u64) -> anyhow::Result<bool> {
    if shipped <= *node.applied().borrow() {
        return Ok(true);
    }
    let node = node.clone();
    Ok(wait(async move { node.read_barrier(BARRIER_TIMEOUT).await })?.is_ok())
}

/// Whether a segment has other entries than this node's log, as far as that still has them.
pub(super) fn differs(node: &Node, segment: &Segment) -> std::io::Result<bool> {
    let Some(own) = node.read_segment(segment.first, segment.last)? else {
        return Ok(false);
    };
    Ok(match segment.link {
        Some(link) => own.last() == segment.last && own.hash_after(link.previous) != link.hash,
        // Without a hash, the only sign is an entry that is later than the file with its index.
        None => own.first_after(segment.time_ms)?.is_some(),
    })
}

/// How many requests it takes to list this many files in a bucket.
fn requests(files: usize) -> anyhow::Result<u32> {
    Ok(u32::try_from(1 + files / PAGE_FILES)?)
}
