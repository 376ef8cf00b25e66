//! Detects a lost data directory: open files that are no longer at their paths.
//!
//! A file stays writable after it is deleted, moved, unmounted or covered by a mount, but the next
//! start does not find it.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use crate::StorageError;

/// Whether `path` is known not to lead to `file`. Other errors, such as a lack of permission, prove
/// no loss.
pub(crate) fn is_gone(file: &File, path: &Path) -> bool {
    let inode = |metadata: fs::Metadata| (metadata.dev(), metadata.ino());
    match fs::metadata(path).map(inode) {
        Ok(found) => file.metadata().is_ok_and(|own| inode(own) != found),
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
