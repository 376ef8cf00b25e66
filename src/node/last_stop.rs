//! The note of whether a single server has shipped all its writes at its stop.
//!
//! `mesto doctor` reads it, so that an operator knows before a move whether the archive is whole. A
//! start removes it, so a server that was killed has none.

use std::path::Path;
use std::{fs, io};

use anyhow::Context as _;
use mesto_service::shared::{Clock as _, SystemClock};
use serde::{Deserialize, Serialize};

const FILE: &str = "last-stop";

#[derive(Serialize, Deserialize)]
pub(crate) struct LastStop {
    pub(crate) is_shipped: bool,
    pub(crate) time_ms: u64,
}

impl LastStop {
    pub(super) fn write(data: &Path, is_shipped: bool) {
        let note = Self { is_shipped, time_ms: SystemClock.now_ms() };
        let json = serde_json::to_string(&note).expect("a note is plain data");
        if let Err(error) = fs::write(data.join(FILE), json) {
            tracing::warn!(%error, "cannot note whether the last writes were shipped");
        }
    }

    pub(crate) fn read(data: &Path) -> Option<Self> {
        serde_json::from_slice(&fs::read(data.join(FILE)).ok()?).ok()
    }

    /// Removes the note durably. One that came back after a power cut would vouch for later writes.
    pub(super) fn remove(data: &Path) -> anyhow::Result<()> {
        let path = data.join(FILE);
        let removed = match fs::remove_file(&path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
            removed => removed.and_then(|()| fs::File::open(data)?.sync_all()),
        };
        removed.with_context(|| format!("cannot remove {}", path.display()))
    }
}
