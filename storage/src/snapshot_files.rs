//! Storage for snapshot files: the traits, and their implementation on a directory.
//!
//! A file is written aside, synced, renamed to its name, and the directory synced: after a power
//! cut it is there whole or not at all. Temporary files that a crash left are removed at open.

use std::fs::{self, File};
use std::io::{self, Write};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use crate::StorageError;
use crate::util::sync_directory;

const TEMP_SUFFIX: &str = ".aside";
const MAX_NAME_BYTES: usize = 128;
/// A file is synced whenever this many bytes were added to it. One sync of a large file at its end
/// would hold up the syncs of other files on the disk, and so every write of the cluster.
const SYNC_EVERY_BYTES: usize = 2 * 1024 * 1024;

/// The space that large files must leave free on their disk. The log and the state grow meanwhile,
/// by some mebibytes at a time, and a full disk is fatal to them but not to a snapshot. A small
/// snapshot is written whenever it fits twice, because the log that it covers can then be purged.
const RESERVE_BYTES: u64 = 64 * 1024 * 1024;

/// A place for whole, immutable files. Names consist of letters, digits, `-`, `_` and `.`.
pub trait SnapshotFiles: Send + Sync + 'static {
    /// Begins a file, which appears under `name` only when it is committed.
    ///
    /// # Errors
    /// `Misuse` for a malformed name; `Io`.
    fn create(&self, name: &str) -> Result<Box<dyn SnapshotWriter>, StorageError>;

    /// Opens the file `name`. It stays readable for as long as it is open, even when removed.
    ///
    /// # Errors
    /// `Misuse` for a malformed name; `Io`, of the kind `NotFound` when there is none.
    fn open(&self, name: &str) -> Result<Arc<dyn SnapshotReader>, StorageError>;

    /// Returns the names of all committed files, sorted.
    fn list(&self) -> Result<Vec<String>, StorageError>;

    /// Checks that a large write may go on after `written_bytes` bytes, of one file or of the state
    /// that a file is imported into. It fails as a full disk would, but while there is still room
    /// for the log and the state.
    ///
    /// # Errors
    /// `Io`, of the kind `StorageFull`.
    fn check_room(&self, written_bytes: u64) -> Result<(), StorageError> {
        let _ = written_bytes;
        Ok(())
    }

    /// Removes the file `name`, if it is there.
    ///
    /// # Errors
    /// `Misuse` for a malformed name; `Io`.
    fn remove(&self, name: &str) -> Result<(), StorageError>;
}

/// A file being written; dropped without a commit it disappears.
pub trait SnapshotWriter: Send {
    /// Adds `bytes` at the end.
    ///
    /// # Errors
    /// `Io`; the file cannot be committed then.
    fn write(&mut self, bytes: &[u8]) -> Result<(), StorageError>;

    /// Makes the file durable and then visible under its name, replacing one of that name.
    ///
    /// # Errors
    /// `Io`; the file is not there then, or the older one still is.
    fn commit(self: Box<Self>) -> Result<(), StorageError>;
}

/// An open snapshot file.
pub trait SnapshotReader: Send + Sync {
    /// Its length, in bytes.
    fn len(&self) -> u64;

    fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Fills `buffer` with the bytes from `offset` on.
    ///
    /// # Errors
    /// `Io`, also when the file ends before.
    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> Result<(), StorageError>;
}

/// Snapshot files in a directory.
#[derive(Debug, Clone)]
pub struct DirSnapshots {
    directory: PathBuf,
    reserve_bytes: u64,
}

impl DirSnapshots {
    /// Opens the directory, creates it if need be, and removes files that were never committed.
    pub fn open(directory: &Path) -> Result<DirSnapshots, StorageError> {
        fs::create_dir_all(directory)
            .map_err(|error| StorageError::file("create", directory, error))?;

        for entry in file_names(directory)? {
            if entry.to_string_lossy().ends_with(TEMP_SUFFIX) {
                let path = directory.join(&entry);
                fs::remove_file(&path)
                    .map_err(|error| StorageError::file("remove", &path, error))?;
            }
        }

        sync_directory(directory)?;
        Ok(DirSnapshots::existing(directory))
    }

    /// Sets the space that large files must leave free on the disk.
    pub fn leaving(mut self, reserve_bytes: u64) -> DirSnapshots {
        self.reserve_bytes = reserve_bytes;
        self
    }

    /// Creates the directory again if it was deleted, which loses nothing that the state lacks.
    pub(crate) fn recreate_directory(&self) {
        // It usually exists. Any other error shows when a file is created in it.
        let _ = fs::create_dir(&self.directory);
    }

    /// Returns the files in `directory`, without creating or removing anything.
    pub(crate) fn existing(directory: &Path) -> DirSnapshots {
        DirSnapshots { directory: directory.to_owned(), reserve_bytes: RESERVE_BYTES }
    }
}

impl SnapshotFiles for DirSnapshots {
    fn check_room(&self, written_bytes: u64) -> Result<(), StorageError> {
        // If the file system reports no size, the write goes on and fails when the disk is really
        // full.
        let Ok(room) = rustix::fs::statvfs(&self.directory) else {
            return Ok(());
        };

        let required_bytes = self.reserve_bytes.min(written_bytes);
        if room.f_blocks == 0 || room.f_bavail.saturating_mul(room.f_frsize) >= required_bytes {
            return Ok(());
        }
        let full = io::Error::from(io::ErrorKind::StorageFull);
        Err(StorageError::file("write to", &self.directory, full))
    }

    fn create(&self, name: &str) -> Result<Box<dyn SnapshotWriter>, StorageError> {
        check_name(name)?;
        let temp = self.directory.join(format!("{name}{TEMP_SUFFIX}"));
        let file =
            File::create(&temp).map_err(|error| StorageError::file("create", &temp, error))?;

        Ok(Box::new(FileWriter {
            file,
            temp,
            target: self.directory.join(name),
            files: self.clone(),
            bytes: 0,
            unsynced_bytes: 0,
            committed: false,
        }))
    }

    fn open(&self, name: &str) -> Result<Arc<dyn SnapshotReader>, StorageError> {
        check_name(name)?;
        open_file(&self.directory.join(name))
    }

    fn list(&self) -> Result<Vec<String>, StorageError> {
        let mut names: Vec<String> = file_names(&self.directory)?
            .into_iter()
            .filter_map(|name| name.into_string().ok())
            .filter(|name| !name.ends_with(TEMP_SUFFIX))
            .collect();
        names.sort_unstable();
        Ok(names)
    }

    fn remove(&self, name: &str) -> Result<(), StorageError> {
        check_name(name)?;
        let path = self.directory.join(name);
        match fs::remove_file(&path) {
            Ok(()) => sync_directory(&self.directory),
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            Err(error) => Err(StorageError::file("remove", &path, error)),
        }
    }
}

/// Opens a snapshot file that may be anywhere, such as one that an operator keeps.
pub fn open_file(path: &Path) -> Result<Arc<dyn SnapshotReader>, StorageError> {
    let file = File::open(path).map_err(|error| StorageError::file("open", path, error))?;
    let metadata = file.metadata().map_err(|error| StorageError::file("measure", path, error))?;
    Ok(Arc::new(FileReader { file, path: path.to_owned(), bytes: metadata.len() }))
}

struct FileWriter {
    file: File,
    temp: PathBuf,
    target: PathBuf,
    files: DirSnapshots,
    bytes: u64,
    unsynced_bytes: usize,
    committed: bool,
}

impl SnapshotWriter for FileWriter {
    fn write(&mut self, bytes: &[u8]) -> Result<(), StorageError> {
        self.file
            .write_all(bytes)
            .map_err(|error| StorageError::file("write", &self.temp, error))?;

        self.bytes += bytes.len() as u64;
        self.unsynced_bytes += bytes.len();
        if self.unsynced_bytes >= SYNC_EVERY_BYTES {
            self.unsynced_bytes = 0;
            self.file.sync_data().map_err(|error| StorageError::file("sync", &self.temp, error))?;
            self.files.check_room(self.bytes)?;
        }
        Ok(())
    }

    fn commit(mut self: Box<Self>) -> Result<(), StorageError> {
        self.file.sync_all().map_err(|error| StorageError::file("sync", &self.temp, error))?;
        fs::rename(&self.temp, &self.target)
            .map_err(|error| StorageError::file("rename", &self.temp, error))?;
        self.committed = true;
        sync_directory(&self.files.directory)
    }
}

impl Drop for FileWriter {
    fn drop(&mut self) {
        if !self.committed
            && let Err(error) = fs::remove_file(&self.temp)
        {
            // The next open removes it.
            tracing::warn!(
                file = %self.temp.display(),
                %error,
                "could not remove a half-written snapshot"
            );
        }
    }
}

struct FileReader {
    file: File,
    path: PathBuf,
    bytes: u64,
}

impl SnapshotReader for FileReader {
    fn len(&self) -> u64 {
        self.bytes
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> Result<(), StorageError> {
        self.file
            .read_exact_at(buffer, offset)
            .map_err(|error| StorageError::file("read", &self.path, error))
    }
}

/// Refuses names that could leave the directory or be taken for a file written aside.
pub(crate) fn check_name(name: &str) -> Result<(), StorageError> {
    let allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    let sound = !name.is_empty()
        && name.len() <= MAX_NAME_BYTES
        && !name.starts_with('.')
        && !name.ends_with(TEMP_SUFFIX)
        && name.bytes().all(allowed);
    if sound {
        Ok(())
    } else {
        Err(StorageError::misuse(format!("{name:?} is no name for a snapshot")))
    }
}

fn file_names(directory: &Path) -> Result<Vec<std::ffi::OsString>, StorageError> {
    fs::read_dir(directory)
        .and_then(|file_names| file_names.map(|entry| Ok(entry?.file_name())).collect())
        .map_err(|error| StorageError::file("list", directory, error))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_grows_asks_for_room_with_each_sync() {
        let root = tempfile::tempdir().expect("a temporary directory");
        let temp = root.path().join("aside");
        // As if it were larger already than any disk.
        let bytes = u64::MAX / 2;
        let mut writer = FileWriter {
            file: File::create(&temp).expect("it is made"),
            temp,
            target: root.path().join("target"),
            files: DirSnapshots::existing(root.path()).leaving(u64::MAX),
            bytes,
            unsynced_bytes: 0,
            committed: false,
        };
        assert!(writer.write(&vec![7; SYNC_EVERY_BYTES - 1]).is_ok());
        assert!(writer.write(&[7]).is_err_and(|error| error.is_full()));
        assert_eq!(writer.bytes, bytes + SYNC_EVERY_BYTES as u64);
    }
}
