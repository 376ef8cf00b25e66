//! The marker of an archive in a directory: the cluster's folder.
//!
//! It is created once for each cluster and place.
//!
//! A node that lacks a folder which it or another voter has seen has probably not mounted the
//! volume. Files would then go to its own disk, below the mount point, so it writes nothing.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};

use super::directory::create_folder;
use super::inspect::is_same_volume;

/// The file in a node's data directory that names the folder in which its cluster's archive is
/// known to be.
pub(crate) const SEEN_FILE: &str = "backup-folder";

pub(super) struct Marker {
    folder: PathBuf,
    data_dir: PathBuf,
    is_known: bool,
}

impl Marker {
    pub(super) fn new(folder: &Path, data_dir: &Path) -> Self {
        let folder = std::path::absolute(folder).unwrap_or_else(|_| folder.to_owned());
        let seen = fs::read(data_dir.join(SEEN_FILE));
        Self {
            is_known: seen.is_ok_and(|seen| seen == folder.as_os_str().as_encoded_bytes()),
            folder,
            data_dir: data_dir.to_owned(),
        }
    }

    /// Whether the folder is known to have been created.
    pub(super) fn is_known(&self) -> bool {
        self.is_known
    }

    pub(super) fn is_on_own_disk(&self) -> bool {
        is_same_volume(&self.folder, &self.data_dir)
    }

    /// Records that the folder has been created.
    pub(super) fn remember(&mut self) -> anyhow::Result<()> {
        if !self.is_known {
            let file = self.data_dir.join(SEEN_FILE);
            fs::write(&file, self.folder.as_os_str().as_encoded_bytes())
                .with_context(|| format!("cannot write {}", file.display()))?;
            self.is_known = true;
        }
        Ok(())
    }

    /// Fails if the folder is absent, unless this node `may_create` it and it has never existed.
    pub(super) fn check(&mut self, may_create: bool) -> anyhow::Result<()> {
        let name = self.folder.display();
        match fs::metadata(&self.folder) {
            Ok(_) => {}
            Err(_) if may_create && !self.is_known => {
                create_folder(&self.folder).with_context(|| format!("cannot create {name}"))?;
                if self.is_on_own_disk() {
                    tracing::warn!(
                        "the backup archive {name} is on the same volume as this node's data, and would be lost with it: is the \
                         shared volume mounted?"
                    );
                }
            }
            Err(error) => bail!(
                "the cluster's marker, the folder {name}, is not found ({error}): mount the directory that all voters share. If the \
                 archive is lost, create that folder to begin a new one"
            ),
        }

        self.remember()
    }
}
