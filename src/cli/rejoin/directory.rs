//! The data directory during a rejoin: the new store inside it, and the old data set aside.
//!
//! The directory itself stays, because it may be a mount point. Only its entries move, in these
//! steps:
//!
//! 1. The new store is made in `rejoining/`. Once the cluster has admitted it, it gets its
//!    [`Replacement`].
//! 2. The old entries move into `replaced/`, and then `rejoining/` becomes `rejoined/`.
//! 3. The new entries move out of `rejoined/`, `replaced/` becomes a folder of old data, and
//!    `rejoined/` is removed.
//!
//! After the first step, the names say what is left to do, so the next process finishes a swap that
//! was interrupted.

use std::fs::{self, DirBuilder, File};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use mesto_raft::StorageId;
use mesto_storage::{DataDir, DataDirOptions};

use crate::cli::command_lock::CommandLock;
use crate::config::{ADMITTED_FILE, Replacement, UNUSED_STORE_FILE};

/// The file that a node locks while it runs.
const LOCK_FILE: &str = "lock";
/// The new store, until the cluster has admitted it.
const NEW_STORE: &str = "rejoining";
/// The new store, while its entries move into place.
const INCOMING: &str = "rejoined";
/// The old entries, until the new ones are in place.
const OUTGOING: &str = "replaced";
/// The start of the name of a folder with old data.
const OLD_PREFIX: &str = "old-";
/// The entries that a node makes in its directory. Anything else there is the operator's, such as a
/// certificate, and stays.
const NODE_ENTRIES: [&str; 15] = [
    "db",
    "snapshots",
    "mesto.marker",
    "mesto.unfinished",
    UNUSED_STORE_FILE,
    ADMITTED_FILE,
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

/// A data directory that this process has locked, so that no node starts on it.
pub(super) struct LockedDirectory {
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

/// Whether an admitted store has yet to take the place of the old one. No node may start before it
/// has.
pub(super) fn is_swapping(data: &Path) -> bool {
    let new = data.join(NEW_STORE);
    data.join(INCOMING).exists() || (has_store(&new) && Replacement::read(&new).is_some())
}

fn has_store(path: &Path) -> bool {
    DataDir::exists(path) && path.join("db").exists()
}

/// The places for the `number`th folder of old data: beside the directory, and inside it.
fn places(data: &Path, number: u32) -> [PathBuf; 2] {
    let name = format!("{OLD_PREFIX}{number}");
    [data.with_added_extension(&name), data.join(name)]
}

/// An empty store.
pub(super) struct EmptyStore {
    pub(super) path: PathBuf,
    pub(super) id: StorageId,
}

impl EmptyStore {
    fn open(path: PathBuf) -> anyhow::Result<Self> {
        let data = DataDir::open(&path, &DataDirOptions::default())?;
        let id = StorageId(data.storage_id());
        Ok(Self { path, id })
    }
}

impl LockedDirectory {
    /// Takes the lock, and finishes a swap that was interrupted.
    pub(super) fn open(path: PathBuf) -> anyhow::Result<Self> {
        let advice = "stop the node first, or wait for the other command";
        let lock = CommandLock::take(&path, LOCK_FILE, advice)?;

        let directory = Self { path, _lock: lock };
        directory.finish_swap()?;
        Ok(directory)
    }

    /// The store of an earlier rejoin, finished or not, on which no node has started.
    pub(super) fn unused_store(&self) -> Option<EmptyStore> {
        let read = |path: PathBuf| {
            let id = fs::read_to_string(path.join(UNUSED_STORE_FILE)).ok()?;
            let id = StorageId(u128::from_str_radix(&id, 16).ok()?);
            has_store(&path).then_some(EmptyStore { path, id })
        };
        read(self.path.join(NEW_STORE)).or_else(|| read(self.path.clone()))
    }

    /// Makes a new empty store in `rejoining/`, in place of any earlier one.
    pub(super) fn create_store(&self) -> anyhow::Result<EmptyStore> {
        let path = self.path.join(NEW_STORE);
        let create = || {
            if path.exists() {
                fs::remove_dir_all(&path)?;
            }
            let store = EmptyStore::open(path.clone())?;
            fs::write(path.join(UNUSED_STORE_FILE), store.id.to_string())?;
            anyhow::Ok(store)
        };
        create()
            .inspect_err(|_| self.discard_store())
            .with_context(|| format!("cannot create {}", path.display()))
    }

    /// Undoes [`LockedDirectory::create_store`]. If that fails, the next rejoin removes the store.
    pub(super) fn discard_store(&self) {
        let _ = fs::remove_dir_all(self.path.join(NEW_STORE));
    }

    /// The first number that no folder of old data has.
    pub(super) fn next_number(&self) -> u32 {
        let is_free =
            |number: &u32| !places(&self.path, *number).iter().any(|place| place.exists());
        (1..u32::MAX).find(is_free).unwrap_or(u32::MAX)
    }

    /// Moves an admitted store into place, if there is one. Returns where the old data is, if there
    /// was any.
    pub(super) fn finish_swap(&self) -> anyhow::Result<Option<PathBuf>> {
        self.swap_with(&mut rename_durably)
    }

    /// Does steps 2 and 3 of the swap. Tests pass a `rename` that fails.
    fn swap_with(&self, rename: &mut Rename<'_>) -> anyhow::Result<Option<PathBuf>> {
        if !is_swapping(&self.path) {
            return Ok(None);
        }

        let incoming = self.path.join(INCOMING);
        let outgoing = self.path.join(OUTGOING);

        if !incoming.exists() {
            move_entries(&self.path, &outgoing, rename)?;
            rename(&self.path.join(NEW_STORE), &incoming)?;
        }
        move_entries(&incoming, &self.path, rename)?;

        let [beside, inside] = places(&self.path, self.next_number());
        let old_data = if !outgoing.exists() {
            None
        } else if rename(&outgoing, &beside).is_ok() {
            Some(beside)
        } else {
            // The folder above is read-only, or on another file system.
            rename(&outgoing, &inside)?;
            Some(inside)
        };

        fs::remove_dir_all(&incoming)
            .with_context(|| format!("cannot remove {}", incoming.display()))?;
        Ok(old_data)
    }
}

/// The entries of `folder` that are a node's data, half-written ones too.
fn node_entries(folder: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let unreadable = || format!("cannot list {}", folder.display());
    let mut entries = Vec::new();
    for entry in fs::read_dir(folder.canonicalize()?).with_context(unreadable)? {
        let entry = entry.with_context(unreadable)?;
        let file_name = entry.file_name();
        let name = file_name.to_string_lossy();
        let stem = name.strip_suffix(".partial").or(name.strip_suffix(".aside"));
        if NODE_ENTRIES.iter().any(|known| *known == name || Some(*known) == stem) {
            entries.push(entry.path());
        }
    }
    Ok(entries)
}

type Rename<'a> = dyn FnMut(&Path, &Path) -> anyhow::Result<()> + 'a;

/// Syncs both folders, so that a power cut cannot reorder two renames.
fn rename_durably(from: &Path, to: &Path) -> anyhow::Result<()> {
    let rename = || {
        fs::rename(from, to)?;
        File::open(to.with_file_name("."))?.sync_all()?;
        File::open(from.with_file_name("."))?.sync_all()
    };
    rename().with_context(|| format!("cannot move {}", from.display()))
}

/// Moves a node's entries. Creates `to` only if there are any.
fn move_entries(from: &Path, to: &Path, rename: &mut Rename<'_>) -> anyhow::Result<()> {
    for entry in node_entries(from)? {
        DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(to)
            .with_context(|| format!("cannot create {}", to.display()))?;
        rename(&entry, &to.join(entry.file_name().unwrap_or_default()))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id_of(path: &Path) -> StorageId {
        EmptyStore::open(path.to_owned()).expect("it is whole").id
    }

    fn admit_store(directory: &LockedDirectory) -> StorageId {
        let store = directory.create_store().expect("a store");
        let replacement =
            Replacement { former_ids: vec![1], id: 4, repaired_at_ms: None, replaced_at_ms: None };
        replacement.write(&store.path).expect("our own folder");
        store.id
    }

    #[test]
    fn old_data_goes_beside_the_directory_or_else_inside_and_the_operators_files_stay() {
        // No folder can be made beside a directory whose name is as long as a name may be.
        for (name, place) in [("data".to_owned(), 0), ("d".repeat(255), 1)] {
            let folder = tempfile::tempdir().expect("a folder");
            let path = folder.path().join(name);
            let old = id_of(&path);
            let kept = ["cluster.secret", "mail.pem"].map(|name| path.join(name));
            for file in &kept {
                fs::write(file, "").expect("our own folder");
            }

            let directory = LockedDirectory::open(path.clone()).expect("it is not in use");
            assert!(LockedDirectory::open(path.clone()).is_err());
            let new = admit_store(&directory);
            let aside = directory.finish_swap().expect("it is moved");
            assert_eq!(aside.as_ref(), Some(&places(&directory.path, 1)[place]));
            assert_eq!(directory.unused_store().map(|store| store.id), Some(new));

            drop(directory);
            assert_eq!(aside.as_deref().map(id_of), Some(old));
            assert_eq!(id_of(&path), new);
            assert!(kept.iter().all(|file| file.exists()));
        }
    }

    #[test]
    fn a_swap_that_ends_at_any_rename_is_finished_with_both_stores_whole() {
        for renames in 0.. {
            let folder = tempfile::tempdir().expect("a folder");
            let path = folder.path().join("data");
            let old = id_of(&path);
            let directory = LockedDirectory::open(path.clone()).expect("it is not in use");
            let new = admit_store(&directory);

            let mut allowed = 0..renames;
            let swapped = directory.swap_with(&mut |from, to| {
                allowed.next().context("the process ends")?;
                rename_durably(from, to)
            });
            drop(directory);
            drop(LockedDirectory::open(path.clone()).expect("it is finished"));

            assert!(!is_swapping(&path) && Replacement::read(&path).is_some());
            assert_eq!(id_of(&path), new, "after {renames} renames");
            assert!(old_data(&path).map(|aside| id_of(&aside)).eq([old]));
            if swapped.is_ok() {
                break;
            }
        }
    }
}
