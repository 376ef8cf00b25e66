//! The note of the error that ended a node's process, from which `mesto doctor` names the cause.
//!
//! It lies beside the data directory, which may be damaged, or must be empty for a restore. It may
//! be missing, as on a full disk, so the doctor makes its own checks first.

use std::fs::{self, File};
use std::io::Write as _;
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};

use mesto_service::shared::{Clock as _, SystemClock};
use mesto_storage::DataDir;
use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub(crate) struct LastFailure {
    pub(crate) error: String,
    pub(crate) time_ms: u64,
    /// The store that was in the directory. The note says nothing about one that has replaced it.
    storage_id: Option<String>,
}

impl LastFailure {
    /// Notes that the node with the directory `data` has ended with `error`, if that is possible.
    pub(crate) fn write(data: &Path, error: String) {
        let note = Self { error, time_ms: SystemClock.now_ms(), storage_id: storage_id(data) };
        let Ok(bytes) = serde_json::to_vec(&note) else {
            return;
        };

        // An earlier note must go even if this one cannot be written.
        Self::remove(data);
        let file = File::options().write(true).create_new(true).mode(0o600).open(path(data));
        drop(file.and_then(|mut file| file.write_all(&bytes)));
    }

    /// The failure since which the store in `data` has not served.
    pub(crate) fn read(data: &Path) -> Option<Self> {
        let note: Self = serde_json::from_slice(&fs::read(path(data)).ok()?).ok()?;
        (note.storage_id == storage_id(data)).then_some(note)
    }

    pub(super) fn remove(data: &Path) {
        drop(fs::remove_file(path(data)));
    }
}

fn path(data: &Path) -> PathBuf {
    data.with_added_extension("failure")
}

fn storage_id(data: &Path) -> Option<String> {
    // The whole id is a secret: it proves descent from the cluster.
    DataDir::storage_id_in(data).map(|id| format!("{:08x}", id >> 96))
}
