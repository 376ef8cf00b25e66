//! Detects a lost data directory: open files that are no longer at their paths.
//!
//! A file stays writable after it is deleted, moved, unmounted or covered by a mount, but the next
//! start does not find it.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use crate::StorageError;

/// The identity of a file. No other file gets it for as long as this one is open.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Inode {
    device: u64,
    number: u64,
}

impl Inode {
    pub(crate) fn of(file: &File) -> io::Result<Inode> {
        file.metadata().map(Inode::from)
    }
}

impl From<fs::Metadata> for Inode {
    fn from(metadata: fs::Metadata) -> Inode {
        Inode { device: metadata.dev(), number: metadata.ino() }
    }
}

/// Whether `path` is known not to lead to the open file with this `inode`. Other errors, such as a
/// lack of permission, prove no loss.
pub(crate) fn is_gone(inode: Inode, path: &Path) -> bool {
    match fs::metadata(path) {
        Ok(found) => Inode::from(found) != inode,
        Err(error) => matches!(
            error.kind(),
            ErrorKind::NotFound | ErrorKind::NotADirectory | ErrorKind::StaleNetworkFileHandle
        ),
    }
}

/// Makes a path absolute if this process can use it so. A relative one would not notice a mount
/// over the working directory.
pub(crate) fn from_root(path: &Path) -> PathBuf {
    match std::path::absolute(path) {
        Ok(absolute) if absolute.try_exists().is_ok() => absolute,
        _ => path.to_owned(),
    }
}

/// The error for an operation that would reach whatever has taken the place of a lost directory.
pub(crate) fn lost_error(action: &str) -> StorageError {
    let cause = io::Error::new(ErrorKind::NotFound, "the data directory is lost");
    StorageError::io(action, cause)
}
