//! A lock on a file keeps other processes out until it is dropped.

use std::fs::{File, TryLockError};
use std::os::unix::fs::MetadataExt as _;

/// A held lock on a file or a directory.
#[derive(Debug)]
pub struct FileLock(File);

impl FileLock {
    /// Locks `file` against everybody else, without waiting.
    ///
    /// # Errors
    /// `WouldBlock` if somebody else holds a lock on it.
    pub fn exclusive(file: File) -> Result<FileLock, TryLockError> {
        file.try_lock()?;
        Ok(FileLock(file))
    }

    /// Locks `file` against those who want it exclusively, without waiting.
    pub(crate) fn shared(file: File) -> Result<FileLock, TryLockError> {
        file.try_lock_shared()?;
        Ok(FileLock(file))
    }

    /// Returns whether the file was removed. Its lock then keeps nobody out.
    pub fn is_removed(&self) -> bool {
        self.0.metadata().is_ok_and(|metadata| metadata.nlink() == 0)
    }
}

impl Drop for FileLock {
    fn drop(&mut self) {
        // Closing the file is not enough. A child process that another thread is starting has a
        // copy of every descriptor, and would keep the lock until its program begins.
        let _ = self.0.unlock();
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    #[test]
    fn dropping_unlocks_despite_a_copied_descriptor() {
        let path = tempfile::NamedTempFile::new().expect("a temporary file");
        let open = || File::open(&path).expect("the file opens");
        let file = open();
        let _childs_copy = file.try_clone().expect("a second descriptor");

        let lock = FileLock::exclusive(file).expect("it is free");
        assert_matches!(FileLock::exclusive(open()), Err(TryLockError::WouldBlock));

        drop(lock);
        assert!(FileLock::exclusive(open()).is_ok());
    }
}
