//! A node's view of its cluster's archive: the bases, the end of the log, and whether the newest chain is whole.

use std::time::Duration;

use anyhow::Context as _;
use mesto_raft::Node;

use super::catalog::hour_folder;
use super::inventory::{Damage, Inventory};
use super::store::wait;
use super::{Archive, Base, Catalog, Segment};

const BARRIER_TIMEOUT: Duration = Duration::from_secs(3);
/// How many files one request lists.
const PAGE_FILES: usize = 1_000;

pub(super) struct View {
    /// Oldest first.
    pub(super) bases: Vec<Base>,
    /// The index after which the next segment begins. It may be before the newest base.
    pub(super) shipped: u64,
    /// Whether the whole of the newest chain must be listed before anything is written.
    pub(super) is_stale: bool,
    pub(super) inventory: Inventory,
    /// The folder in which the next segment is, or one before it.
    folder: String,
    /// The time of the folder that was checked last; `None` if it was that of the bases.
    checked_ms: Option<u64>,
}

impl View {
    pub(super) fn new(inventory: Inventory) -> Self {
        Self {
            bases: Vec::new(),
            shipped: 0,
            is_stale: true,
            inventory,
            folder: String::new(),
            checked_ms: None,
        }
    }

    /// The last index in the archive.
    pub(super) fn end(&self) -> u64 {
        self.bases.last().map_or(0, |it| it.index.max(self.shipped))
    }

    /// Lists the last two chains, and judges the newest. The view stays stale if this node cannot catch up with the archive.
    pub(super) fn list_all(
        &mut self,
        archive: &Archive,
        node: &Node,
    ) -> anyhow::Result<Option<Damage>> {
        let bases = archive.bases()?;
        // Segments may lag behind the newest base, so the search for their end begins at the one before it.
        let recent = &bases[bases.len().saturating_sub(2)..];
        let listed = match recent {
            [] => Catalog {
                bases: Vec::new(),
                segments: Vec::new(),
            },
            _ => archive.catalog(recent)?,
        };
        self.shipped = recent.first().map_or(0, |base| base.index);
        self.folder = recent.first().map(Base::log_start).unwrap_or_default();
        self.bases = bases;
        if self.inventory.is_foreign() && self.inventory.base_among(&self.bases).is_none() {
            self.inventory.clear();
        }
        self.add_listed(&listed.segments);
        self.is_stale = !self.check_history(node, &listed.segments)?;
        Ok(self
            .inventory
            .find_damage(listed)
            .filter(|_| !self.is_stale))
    }

    /// Lists only what is new since the last listing, as a follower does.
    pub(super) fn list_new(&mut self, archive: &Archive, node: &Node) -> anyhow::Result<()> {
        let bases = archive.bases()?;
        if self.bases.last().is_some_and(|it| bases.contains(it)) {
            self.bases = bases;
            let segments = archive.segments(&self.folder)?;
            self.add_listed(&segments);
        } else if !bases.is_empty() || !self.bases.is_empty() {
            self.list_all(archive, node)?;
        }
        Ok(())
    }

    /// Compares one folder of the newest chain with the inventory, another each time. A difference makes the view stale. Returns the
    /// number of requests that this takes in a bucket.
    pub(super) fn check_next_folder(&mut self, archive: &Archive) -> anyhow::Result<u32> {
        let next = self.inventory.next_folder(self.checked_ms);
        let (is_as_known, files) = if let Some((folder, time_ms)) = &next {
            let listed = archive.segments_in(folder, "")?;
            let is_ahead = listed.iter().any(|segment| segment.last > self.end());
            (
                !is_ahead && self.inventory.matches(*time_ms, &listed),
                listed.len(),
            )
        } else {
            let listed = archive.bases()?;
            (listed.last() == self.bases.last(), listed.len())
        };
        self.checked_ms = next.map(|(_, time_ms)| time_ms);
        self.is_stale |= !is_as_known;
        Ok(u32::try_from(1 + files / PAGE_FILES)?)
    }

    fn add_listed(&mut self, segments: &[Segment]) {
        self.inventory.learn(self.bases.last(), segments);
        let last = segments.iter().max_by_key(|segment| segment.last);
        if let Some(last) = last.filter(|last| last.last >= self.shipped) {
            (self.shipped, self.folder) = (last.last, hour_folder(last.time_ms));
        }
    }

    /// Records a segment that this node has written.
    pub(super) fn add_segment(&mut self, segment: &Segment) {
        self.shipped = segment.last;
        self.inventory.add(segment);
    }

    /// Records a base that this node has written.
    pub(super) fn add_base(&mut self, base: Base) {
        let Some(newest) = self.bases.last() else {
            (self.shipped, self.folder) = (base.index, base.log_start());
            self.inventory.begin_chain(&base);
            return self.bases.push(base);
        };
        // Another leader may have written a later one meanwhile.
        if (newest.index, newest.written_ms) < (base.index, base.written_ms) {
            self.inventory.begin_chain(&base);
            self.bases.push(base);
        }
    }

    /// Detects an archive with entries that the cluster never made. Returns `false` if that cannot be determined yet.
    fn check_history(&mut self, node: &Node, segments: &[Segment]) -> anyhow::Result<bool> {
        let applied = || *node.applied().borrow();
        if self.end() > applied() {
            // All that was shipped is committed, so a node has it after a read barrier.
            let node = node.clone();
            if wait(async move { node.read_barrier(BARRIER_TIMEOUT).await })?.is_err() {
                return Ok(false);
            }
        }
        let mut is_foreign = self.end() > applied();
        // The cluster may have passed the archive's end on another path. Its entries are then later than the file with their indexes.
        if let Some(last) = segments.iter().max_by_key(|segment| segment.last)
            && let Some(own) = node
                .read_segment(last.first, u64::MAX)
                .context("cannot read the log")?
        {
            is_foreign |= own
                .first_after(last.time_ms)?
                .is_some_and(|it| it <= last.last);
        }
        if is_foreign {
            self.inventory.set_foreign(true);
        }
        Ok(true)
    }
}
