//! The shipper's choice of a folder, so that each folder holds one history.
//!
//! See [`crate::archive::branch`].
//!
//! A writer that finds somebody else's entries leaves the folder to them, and begins another with a
//! new base. So neither spoils or stops the other's backup. Both raise the alarm for as long as the
//! other's folder is there.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use mesto_service::shared::clock;
use mesto_service::use_cases::doctor::ROLLED_BACK;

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
    /// The place that holds the folders.
    root: Option<Archive>,
    /// All folders there but the one that this node ships to.
    pub(super) listed: OtherFolders,
    /// The folders with other histories of this cluster, each with its last index when this node
    /// first saw it.
    others: BTreeMap<String, u64>,
}

impl Branching {
    pub(super) fn load(cluster: String, data_dir: &Path) -> Self {
        Self {
            branch: Branch::load(data_dir, &cluster),
            cluster,
            data_dir: data_dir.to_owned(),
            root: None,
            listed: OtherFolders::default(),
            others: BTreeMap::new(),
        }
    }

    pub(super) fn location(&self, settings: &ArchiveSettings) -> Location {
        settings.location.join(&self.branch.folder)
    }

    /// Whether somebody else has written on in the folder that this node has left.
    fn is_origin_taken(&self) -> bool {
        let origin = self.branch.origin.as_ref();
        origin.is_some_and(|origin| self.others.contains_key(origin))
    }

    /// The message of the alarm about the other histories, which now end at the indexes in `ends`.
    /// `None` if there are none.
    fn alarm(&self, ends: &BTreeMap<String, u64>, settings: &ArchiveSettings) -> Option<String> {
        if ends.is_empty() {
            return None;
        }

        // Only a folder that has grown shows that another machine writes.
        let folders: Vec<&str> = ends.keys().map(String::as_str).collect();
        if let Some(foreign) = &self.branch.foreign
            && ends.get(&foreign.folder).is_some_and(|end| *end <= foreign.last)
            && *ends == self.others
            && self.branch.origin.is_none()
        {
            return Some(self.rollback_alarm(foreign, &folders, settings));
        }

        let cause = match (&self.branch.origin, self.branch.folder == self.cluster) {
            (None, true) => "a copy of this machine has written to the archive",
            (None, false) => {
                "this node has found entries there that it never made, so it is a copy, or was put back from one, or a copy wrote first"
            }
            (Some(_), _) => "this node is not at its recorded addresses, so it may be a copy",
        };
        Some(format!(
            "the backup archive has another history of this cluster, in the folder {}: {cause}. This node ships to the folder {}",
            folders.join(" and "),
            self.branch.folder
        ))
    }

    /// Says which writes are only in the archive, and how to get them back.
    fn rollback_alarm(
        &self,
        foreign: &ForeignEntries,
        folders: &[&str],
        settings: &ArchiveSettings,
    ) -> String {
        let mut source = settings.location.join(&foreign.folder).to_string();
        if let Location::Directory(_) = settings.location
            && let Ok(path) = std::path::absolute(&source)
        {
            source = path.display().to_string();
        }
        let quote = if source.contains(' ') { "'" } else { "" };
        let key = if settings.recipient.is_some() { " --identity backup-key.txt" } else { "" };
        let restore = format!("mesto restore {quote}{source}{quote}{key}");

        let mut message = format!(
            "{ROLLED_BACK}. It lacks {}. The archive has them in the folder {}, and this node now \
             ships to {}. To look at them, run `{restore} --config /var/tmp/drill/cluster.toml --copy`. To \
             go back to them, run `{restore}`",
            foreign.describe(),
            foreign.folder,
            self.branch.folder
        );
        for folder in folders.iter().filter(|folder| **folder != foreign.folder) {
            message += &format!(". The folder {folder} has yet another history");
        }
        message
    }
}

impl Shipper {
    /// Whether this is the only voter, at other addresses than its recorded ones. It may be a copy.
    fn has_moved(&self) -> bool {
        let is_only_voter = self.node.voters().iter().all(|voters| voters.len() == 1);
        self.has_links() && is_only_voter && self.node.has_other_addresses()
    }

    /// Whether this node has moved, and is still in the folder of its recorded addresses.
    pub(super) fn must_move_out(&self) -> bool {
        self.has_moved() && self.branching.branch.origin.is_none()
    }

    /// Takes over a later branch from another voter.
    pub(super) fn follow_branch(&mut self, peers: &ResponsiveVoters) -> anyhow::Result<()> {
        let Branching { branch, cluster, .. } = &self.branching;
        let theirs = peers.notes.iter().filter_map(|(_, note)| note.branch.as_ref());
        match theirs.filter(|other| *other > branch && other.belongs_to(cluster)).max() {
            Some(later) => self.switch_to(later.clone()),
            None => Ok(()),
        }
    }

    /// Lists the cluster's folders, and raises or ends the alarm.
    pub(super) fn look_for_branches(&mut self) -> anyhow::Result<()> {
        let settings = &self.settings;
        let branching = &mut self.branching;
        let root = match &branching.root {
            Some(root) => root.clone(),
            None => Archive::open(settings.location.clone(), &settings.s3)?,
        };
        let (mut folders, neighbours) =
            branching.root.insert(root).split_folders(&branching.cluster)?;
        self.run.update(|health| health.has_neighbours = !neighbours.is_empty());

        // If this node's own folder has vanished, the archive must be listed again.
        let branch = &branching.branch;
        let is_gone = !self.view.bases.is_empty() && !folders.contains(&branch.folder);
        self.view.is_stale |= is_gone && self.damage.is_none();

        folders.retain(|folder| *folder != branch.folder);
        let names = [&folders[..], &neighbours].concat();
        branching.listed = OtherFolders { names, earlier: branch.earlier.clone() };

        // Find the folders with another history. One with only a notice has none, and the one that a
        // moved node has left has one only if it has grown since.
        let mut ends = BTreeMap::new();
        for folder in folders.into_iter().filter(|folder| !branch.earlier.contains(folder)) {
            let end = match Archive::open(settings.location.join(&folder), &settings.s3)?.end() {
                Ok(end) => end.map(|(index, _)| index),
                Err(error) if branch.origin.as_ref() == Some(&folder) => return Err(error),
                // It may be another user's, and must not stop this node's backup.
                Err(_) => Some(branching.others.get(&folder).copied().unwrap_or(0)),
            };
            let is_as_left = branch.origin.as_ref() == Some(&folder)
                && !branching.is_origin_taken()
                && end <= branch.moved_at();
            if let Some(end) = end.filter(|_| !is_as_left) {
                ends.insert(folder, end);
            }
        }

        branching.others.retain(|folder, _| ends.contains_key(folder));
        for (folder, end) in &ends {
            branching.others.entry(folder.clone()).or_insert(*end);
        }
        let message = branching.alarm(&ends, settings);
        self.run.update(|_| self.node.set_second_writer(message));
        Ok(())
    }

    /// Changes the folder if this leader must not write on in it, or may go back. Returns whether a
    /// change was due, even if it must still wait.
    pub(super) fn leave_folder(
        &mut self,
        archive: &Archive,
        peers: &ResponsiveVoters,
    ) -> anyhow::Result<bool> {
        // Another voter may have begun a branch already.
        let is_early = !peers.is_alone && clock::since(self.hearing_since) < HEARING;
        if !self.has_links() || is_early {
            return Ok(false);
        }

        let branch = self.branching.branch.clone();
        let is_foreign = self.view.inventory.is_foreign();
        let next = if self.must_move_out() {
            branch.moved(if is_foreign { 0 } else { self.view.end() })
        } else if is_foreign {
            branch.forked(ForeignEntries::find(archive, &self.node)?)
        } else if let Some(origin) = branch.returned()
            && !self.has_moved()
        {
            self.look_for_branches()?;
            if self.branching.is_origin_taken() { branch.settled() } else { origin }
        } else {
            return Ok(false);
        };

        // A new folder has no base that would keep a node without the key from writing in clear.
        if self.may_write(peers)? {
            self.switch_to(next)?;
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
        self.branching.others = BTreeMap::new();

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
