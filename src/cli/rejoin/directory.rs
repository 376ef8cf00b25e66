//! The data directory during a rejoin: the new store inside it, and the old data set aside.
//!
//! The directory itself stays, because it may be a mount point. Only its entries move.

use std::fs::{self, DirBuilder, File};
use std::io;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use mesto_raft::StorageId;
use mesto_storage::{DataDir, DataDirOptions};

use crate::cli::command_lock::CommandLock;
use crate::config::UNUSED_STORE_FILE;

/// The file that a node locks while it runs.
const LOCK_FILE: &str = "lock";
/// The new store, until the cluster has admitted it.
const NEW_STORE: &str = "rejoining";
/// The start of the name of a folder with old data.
const OLD_PREFIX: &str = "old-";
/// The entries that a node makes in its directory. Anything else there is the operator's, such as a certificate, and stays.
const NODE_ENTRIES: [&str; 14] = [
    "db",
    "snapshots",
    "mesto.marker",
    "mesto.unfinished",
    UNUSED_STORE_FILE,
    "members.json",
    "cluster.members",
    "replacement.json",
    "notes.json",
    "backup-branch",
    "backup-files",
    "backup-folder",
    "mail",
    "verify.aside",
];

pub(super) struct Directory {
    path: PathBuf,
    _lock: CommandLock,
}

/// The folders of old data that rejoins have left beside a data directory, or inside it.
pub(in crate::cli) fn old_data(data: &Path) -> impl Iterator<Item = PathBuf> {
    // A higher number is more likely the date of an operator's own copy.
    let all = (1..1_000).flat_map(|number| places(data, number));
    all.filter(|place| place.is_dir())
}

/// Whether a rejoin was interrupted in this data directory.
pub(super) fn is_rejoining(data: &Path) -> bool {
    data.join(NEW_STORE).exists()
}

/// The places for the `number`th folder of old data: beside the directory, and inside it.
fn places(data: &Path, number: u32) -> [PathBuf; 2] {
    let name = format!("{OLD_PREFIX}{number}");
    [data.with_added_extension(&name), data.join(name)]
}

/// An empty store.
pub(super) struct Store {
    pub(super) path: PathBuf,
    pub(super) id: StorageId,
}

impl Store {
    fn open(path: PathBuf) -> anyhow::Result<Self> {
        let data = DataDir::open(&path, &DataDirOptions::default())?;
        let id = StorageId(data.storage_id());
        Ok(Self { path, id })
    }
}

impl Directory {
    pub(super) fn open(path: PathBuf) -> anyhow::Result<Self> {
        let advice = "stop the node first, or wait for the other command";
        let lock = CommandLock::take(&path, LOCK_FILE, advice)?;
        Ok(Self { path, _lock: lock })
    }

    /// The store of an earlier rejoin, finished or not, on which no node has started.
    pub(super) fn unused_store(&self) -> Option<Store> {
        let read = |path: PathBuf| {
            let id = fs::read_to_string(path.join(UNUSED_STORE_FILE)).ok()?;
            let id = StorageId(u128::from_str_radix(&id, 16).ok()?);
            (DataDir::exists(&path) && path.join("db").exists()).then_some(Store { path, id })
        };
        read(self.path.join(NEW_STORE)).or_else(|| read(self.path.clone()))
    }

    pub(super) fn create_store(&self) -> anyhow::Result<Store> {
        let path = self.path.join(NEW_STORE);
        let create = || {
            if path.exists() {
                fs::remove_dir_all(&path)?;
            }
            let store = Store::open(path.clone())?;
            fs::write(path.join(UNUSED_STORE_FILE), store.id.to_string())?;
            anyhow::Ok(store)
        };
        create()
            .inspect_err(|_| self.discard_store())
            .with_context(|| format!("cannot create {}", path.display()))
    }

    /// Undoes [`Directory::create_store`]. If that fails, the next rejoin removes the store.
    pub(super) fn discard_store(&self) {
        let _ = fs::remove_dir_all(self.path.join(NEW_STORE));
    }

    /// The first number that no folder of old data has.
    pub(super) fn next_number(&self) -> u32 {
        let is_free = |number: &u32| {
            !places(&self.path, *number)
                .iter()
                .any(|place| place.exists())
        };
        (1..u32::MAX).find(is_free).unwrap_or(u32::MAX)
    }

    /// Sets the old data aside, and moves `store` into its place. Returns where the old data is, if there was any.
    pub(super) fn replace_with(&self, store: &Path) -> anyhow::Result<Option<PathBuf>> {
        if store == self.path {
            return Ok(None);
        }
        let old = node_entries(&self.path)?;
        let [beside, inside] = places(&self.path, self.next_number());
        let aside = match old.first() {
            None => None,
            // The folder above may be read-only, or on another file system.
            Some(first) if move_to_new_folder(first, &beside).is_ok() => Some(beside),
            Some(first) => {
                move_to_new_folder(first, &inside)
                    .with_context(|| format!("cannot move {}", first.display()))?;
                Some(inside)
            }
        };
        if let Some(aside) = &aside {
            move_all(&old[1..], aside)?;
            File::open(aside.join(".."))?.sync_all()?;
        }
        move_all(&node_entries(store)?, &self.path)?;
        fs::remove_dir_all(store).with_context(|| format!("cannot remove {}", store.display()))?;
        Ok(aside)
    }
}

/// The entries of `folder` that are a node's data, half-written ones too.
fn node_entries(folder: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let unreadable = || format!("cannot list {}", folder.display());
    let mut entries = Vec::new();
    for entry in fs::read_dir(folder.canonicalize()?).with_context(unreadable)? {
        let entry = entry.with_context(unreadable)?;
        let name = entry.file_name();
        let name = name.to_string_lossy();
        let whole = name
            .strip_suffix(".partial")
            .or(name.strip_suffix(".aside"));
        if NODE_ENTRIES
            .iter()
            .any(|it| *it == name || Some(*it) == whole)
        {
            entries.push(entry.path());
        }
    }
    Ok(entries)
}

fn move_into(entry: &Path, folder: &Path) -> io::Result<()> {
    fs::rename(entry, folder.join(entry.file_name().unwrap_or_default()))
}

fn move_to_new_folder(entry: &Path, folder: &Path) -> io::Result<()> {
    DirBuilder::new().mode(0o700).create(folder)?;
    move_into(entry, folder).inspect_err(|_| drop(fs::remove_dir(folder)))
}

fn move_all(entries: &[PathBuf], folder: &Path) -> anyhow::Result<()> {
    for entry in entries {
        move_into(entry, folder).with_context(|| format!("cannot move {}", entry.display()))?;
    }
    let synced = File::open(folder).and_then(|folder| folder.sync_all());
    synced.with_context(|| format!("cannot sync {}", folder.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_data_goes_beside_the_directory_or_else_inside_and_the_operators_files_stay() {
        // No folder can be made beside a directory whose name is as long as a name may be.
        for (name, place) in [("data".to_owned(), 0), ("d".repeat(255), 1)] {
            let folder = tempfile::tempdir().expect("a folder");
            let path = folder.path().join(name);
            let old = Store::open(path.clone()).expect("a store").id;
            let kept = ["cluster.secret", "mail.pem"].map(|name| path.join(name));
            for file in &kept {
                fs::write(file, "").expect("our own folder");
            }
            let directory = Directory::open(path.clone()).expect("it is not in use");
            assert!(Directory::open(path.clone()).is_err());
            let new = directory.create_store().expect("a store");
            let aside = directory.replace_with(&new.path).expect("it is moved");
            assert_eq!(aside.as_ref(), Some(&places(&directory.path, 1)[place]));
            assert_eq!(directory.unused_store().map(|it| it.id), Some(new.id));
            drop(directory);
            let id_of = |path| Store::open(path).expect("it is whole").id;
            assert_eq!((aside.map(id_of), id_of(path)), (Some(old), new.id));
            assert!(kept.iter().all(|file| file.exists()));
        }
    }
}
