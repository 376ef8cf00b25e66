//! Snapshot files that are used only while their data directory is in place.

use std::sync::{Arc, Weak};

use crate::disk_engine::DiskEngine;
use crate::presence::lost_error;
use crate::snapshot_files::DirSnapshots;
use crate::{SnapshotFiles, SnapshotReader, SnapshotWriter, StorageError};

pub(crate) struct GuardedSnapshots {
    pub(crate) files: DirSnapshots,
    pub(crate) engine: Weak<DiskEngine>,
}

impl GuardedSnapshots {
    /// Returns the files, unless the data directory is lost and their path may lead somewhere
    /// else.
    fn files(&self) -> Result<&DirSnapshots, StorageError> {
        let engine = self.engine.upgrade();
        if engine.is_some_and(|engine| engine.find_lost_file().is_some()) {
            return Err(lost_error("use the snapshot files"));
        }
        Ok(&self.files)
    }
}

impl SnapshotFiles for GuardedSnapshots {
    fn create(&self, name: &str) -> Result<Box<dyn SnapshotWriter>, StorageError> {
        let files = self.files()?;
        files.recreate_directory();
        files.create(name)
    }

    fn open(&self, name: &str) -> Result<Arc<dyn SnapshotReader>, StorageError> {
        self.files()?.open(name)
    }

    fn list(&self) -> Result<Vec<String>, StorageError> {
        self.files()?.list()
    }

    fn check_room(&self, written_bytes: u64) -> Result<(), StorageError> {
        self.files.check_room(written_bytes)
    }

    fn remove(&self, name: &str) -> Result<(), StorageError> {
        self.files()?.remove(name)
    }
}
