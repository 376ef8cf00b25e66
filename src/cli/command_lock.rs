//! The lock that keeps two commands from setting up or changing one folder at the same time.

use std::fs::{self, DirBuilder, File, TryLockError};
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};
use mesto_storage::FileLock;

/// Another process holds the lock.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(super) struct InUse(String);

/// A held lock. Dropping it removes the file and the folder if `take` created them, the folder only
/// if it is empty.
pub(super) struct CommandLock {
    /// `None` on a file system without locks, which still serves a single command.
    _lock: Option<FileLock>,
    new_file: Option<PathBuf>,
    new_folder: Option<PathBuf>,
}

impl CommandLock {
    /// Locks the file `name` in `folder`. `advice` is for the case that another process has it.
    pub(super) fn take(folder: &Path, name: &str, advice: &str) -> anyhow::Result<Self> {
        let path = folder.join(name);
        let new_file = (!path.exists()).then(|| path.clone());
        let new_folder = (!folder.exists()).then(|| folder.to_owned());

        let place = folder.display();
        let file = DirBuilder::new()
            .recursive(true)
            .mode(0o700)
            .create(folder)
            .and_then(|()| File::options().create(true).append(true).open(&path))
            .with_context(|| format!("cannot write to {place}, and nothing was changed"))?;

        let lock = FileLock::exclusive(file);
        let is_held = matches!(lock, Err(TryLockError::WouldBlock));
        // The last holder may have removed the file since it was opened here.
        if is_held || lock.as_ref().is_ok_and(FileLock::is_removed) {
            bail!(InUse(format!("{place} is in use, and nothing was changed: {advice}")));
        }
        Ok(Self { _lock: lock.ok(), new_file, new_folder })
    }
}

impl Drop for CommandLock {
    fn drop(&mut self) {
        if let Some(file) = &self.new_file {
            drop(fs::remove_file(file));
        }
        if let Some(folder) = &self.new_folder {
            drop(fs::remove_dir(folder));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_command_is_refused_and_nothing_is_left() {
        let parent = tempfile::tempdir().expect("a folder");
        let folder = parent.path().join("new");
        let take = || CommandLock::take(&folder, "lock", "wait");
        let first = take().expect("it is free");
        assert!(take().is_err_and(|error| error.to_string().ends_with("wait")));
        drop(first);
        assert!(!folder.exists());
    }
}
