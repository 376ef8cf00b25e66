//! A node's notes that outlive a restart but are not replicated: `notes.json` in its directory.
//!
//! The file is a cache. Without it, a node may repeat an alert, or write a few emails to files
//! before it has heard from the others.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

use mesto_raft::{Node, dns};
use parking_lot::{Mutex, MutexGuard};
use serde::{Deserialize, Serialize};

const FILE: &str = "notes.json";

#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Notes {
    /// The other members that had a mail server when they last responded, each with whether its own
    /// file configured it.
    pub(super) mail_servers: BTreeMap<u64, bool>,
    /// The counters of [`Alerts`](mesto_service::use_cases::Alerts).
    pub(super) alerts: BTreeMap<String, u32>,
    /// The last good addresses of the peers' names, for a start while the resolver is down.
    pub(super) addresses: dns::Known,
}

pub(super) struct NotesFile {
    path: PathBuf,
    notes: Mutex<Notes>,
    saved: Mutex<Notes>,
}

impl NotesFile {
    /// Reads the notes, and gives the known addresses to the DNS cache. A missing or damaged file
    /// counts as empty.
    pub(super) fn open(data_dir: &Path) -> Arc<Self> {
        let path = data_dir.join(FILE);
        let bytes = fs::read(&path).unwrap_or_default();
        let notes: Notes = serde_json::from_slice(&bytes).unwrap_or_default();
        dns::remember(&notes.addresses);
        Arc::new(Self { path, saved: Mutex::new(notes.clone()), notes: Mutex::new(notes) })
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, Notes> {
        self.notes.lock()
    }

    /// Writes the file if the notes have changed.
    pub(super) fn save(&self, node: &Node) {
        let mut saved = self.saved.lock();
        self.lock().addresses = dns::known();
        let notes = self.lock().clone();
        if *saved == notes || node.has_lost_directory() {
            return;
        }

        let write = || -> io::Result<()> {
            let partial = self.path.with_added_extension("partial");
            fs::write(&partial, serde_json::to_vec(&notes)?)?;
            fs::rename(partial, &self.path)
        };
        if let Err(error) = tokio::task::block_in_place(write) {
            tracing::warn!(%error, "cannot write {}", self.path.display());
        }

        // A failed write is tried again only when the notes next change.
        *saved = notes;
    }
}
