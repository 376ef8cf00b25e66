//! The shipper's choice of a folder, so that each folder holds one history.
//!
//! A cluster that finds entries in its folder which it never made holds. If an operator gives those
//! up, it leaves the folder whole, and begins a [branch](crate::archive::branch) with a new base.

use std::path::{Path, PathBuf};

use mesto_service::shared::clock;

use super::{HEARING, Shipper};
use crate::archive::branch::Branch;
use crate::archive::foreign::ForeignEntries;
use crate::archive::inventory::Inventory;
use crate::archive::marker::Marker;
use crate::archive::other_folders::OtherFolders;
use crate::archive::peers::{self, ResponsiveVoters};
use crate::archive::view::ArchiveContents;
use crate::archive::{Archive, ArchiveSettings, Location};

pub(super) struct Branching {
    cluster: String,
    data_dir: PathBuf,
    pub(super) branch: Branch,
    /// All folders in the place but the one that this node ships to.
    pub(super) listed: OtherFolders,
}

impl Branching {
    pub(super) fn load(cluster: String, data_dir: &Path) -> Self {
        let branch = Branch::load(data_dir, &cluster);
        Self { branch, cluster, data_dir: data_dir.to_owned(), listed: OtherFolders::default() }
    }

    pub(super) fn location(&self, settings: &ArchiveSettings) -> Location {
        settings.location.join(&self.branch.folder)
    }
}

impl Shipper {
    /// Takes over a later branch from another voter.
    pub(super) fn follow_branch(&mut self, peers: &ResponsiveVoters) -> anyhow::Result<()> {
        let Branching { branch, cluster, .. } = &self.branching;
        let theirs = peers.notes.iter().filter_map(|(_, note)| note.branch.as_ref());
        match theirs.filter(|other| *other > branch && other.belongs_to(cluster)).max() {
            Some(later) => self.switch_to(later.clone()),
            None => Ok(()),
        }
    }

    /// Lists the folders in the place, for pruning.
    pub(super) fn list_folders(&mut self) -> anyhow::Result<()> {
        let root = Archive::open(self.settings.location.clone(), &self.settings.s3)?;
        let mut names = root.cluster_folders()?;

        // If this node's own folder has vanished, the archive must be listed again.
        let branch = &self.branching.branch;
        let is_gone = !self.view.bases.is_empty() && !names.contains(&branch.folder);
        self.view.is_stale |= is_gone && self.damage.is_none();

        names.retain(|folder| *folder != branch.folder);
        self.branching.listed = OtherFolders { names, earlier: branch.earlier.clone() };
        Ok(())
    }

    /// Holds the cluster if its folder has other entries, and leaves the folder once an operator
    /// has confirmed. Returns whether the folder has such entries.
    pub(super) fn leave_folder(
        &mut self,
        archive: &Archive,
        peers: &ResponsiveVoters,
    ) -> anyhow::Result<bool> {
        // Another voter may have begun a branch already.
        let is_early = !peers.is_alone && clock::since(self.hearing_since) < HEARING;
        if is_early || !self.view.inventory.is_foreign() {
            return Ok(false);
        }

        let is_given_up = self.node.note_missing_writes(&self.branching.branch.folder, || {
            match ForeignEntries::find(archive, &self.node) {
                Ok(Some(missing)) => missing.describe(&self.settings),
                _ => format!(
                    "{} has entries that it never made. Restore that folder to get them. \
                     `mesto cluster confirm` goes on without them, so their desks can be booked twice",
                    self.location
                ),
            }
        });
        if !self.has_links() {
            return Ok(false);
        }

        // A new folder has no base that would keep a node without the key from writing in clear.
        if is_given_up && self.may_write(peers)? {
            self.switch_to(self.branching.branch.forked())?;
            // The folder before was there, so the volume is mounted.
            if let Some(marker) = &mut self.marker {
                marker.check(true)?;
            }
        }
        Ok(true)
    }

    /// Stores `branch`, and begins again in its folder with an empty view.
    fn switch_to(&mut self, branch: Branch) -> anyhow::Result<()> {
        // A base that is being written belongs to the folder before.
        drop(self.maintenance.finish());
        let data_dir = self.branching.data_dir.clone();
        branch.store(&data_dir)?;
        self.branching.branch = branch;
        self.branching.listed = OtherFolders::default();

        self.location = self.branching.location(&self.settings);
        tracing::warn!(archive = %self.location, "continuous backup goes on in another folder");
        if let Location::Directory(folder) = &self.location {
            self.marker = Some(Marker::new(folder, &data_dir));
        }
        self.place = peers::place(&self.location, &self.settings.s3);

        let mut inventory = Inventory::load(&data_dir, &self.place);
        inventory.clear();
        self.view = ArchiveContents::new(inventory);
        self.archive = None;
        self.damage = None;
        // The end of the folder before would make the new one look up to date.
        self.set_end_from_view();
        Ok(())
    }
}
