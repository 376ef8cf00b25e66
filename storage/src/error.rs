//! The error type of the store.
//!
//! The variants are few because a caller can do few different things: stop the node
//! (`Io`, `Corruption`, `Poisoned`), refuse to start (`Refused`, `Locked`), or fix its own
//! call (`TooLarge`, `Misuse`). The type is `Clone` because one failed flush answers
//! everyone who waited for it.

use std::io;
use std::path::Path;
use std::sync::Arc;

/// A failure of the store. Cheap to clone.
#[derive(Debug, Clone, thiserror::Error)]
#[non_exhaustive]
pub enum StorageError {
    #[error("could not {action}: {source}")]
    Io {
        /// The attempted operation and its file.
        action: Arc<str>,
        /// The operating system's error.
        source: Arc<io::Error>,
    },
    /// Stored bytes are not what was written. Names the tree, key, index or file.
    #[error("stored data is damaged: {what}")]
    Corruption {
        /// A description of the damage and its location.
        what: Arc<str>,
    },
    /// An earlier write or flush failed. That is final: the store refuses every later call.
    #[error("the store stopped after an earlier failure: {reason}")]
    Poisoned {
        /// The first failure.
        reason: Arc<str>,
    },
    #[error("{what} of {bytes} bytes exceeds the limit of {limit_bytes} bytes")]
    TooLarge { what: &'static str, bytes: usize, limit_bytes: usize },
    /// The directory may not be opened as it is; the reason says what to do.
    #[error("refusing to open the data directory: {reason}")]
    Refused {
        /// The reason, and a suggested remedy.
        reason: Arc<str>,
    },
    #[error("the data directory {path} is in use by another process")]
    Locked { path: Arc<str> },
    /// The caller broke the contract of a call (a gap in the log, a stale transaction, ...).
    #[error("misuse of the store: {reason}")]
    Misuse { reason: Arc<str> },
    #[error("the log writer has stopped")]
    Closed,
}

impl StorageError {
    pub(crate) fn io(action: impl Into<String>, source: io::Error) -> StorageError {
        StorageError::Io { action: Arc::from(action.into()), source: Arc::new(source) }
    }

    pub(crate) fn file(verb: &str, path: &Path, source: io::Error) -> StorageError {
        StorageError::io(format!("{verb} {}", path.display()), source)
    }

    pub(crate) fn corruption(what: impl Into<String>) -> StorageError {
        StorageError::Corruption { what: Arc::from(what.into()) }
    }

    pub(crate) fn refused(reason: impl Into<String>) -> StorageError {
        StorageError::Refused { reason: Arc::from(reason.into()) }
    }

    pub(crate) fn misuse(reason: impl Into<String>) -> StorageError {
        StorageError::Misuse { reason: Arc::from(reason.into()) }
    }

    /// Returns `TooLarge` if `bytes` is longer than `limit_bytes`. `what` names it in the error.
    pub(crate) fn check_length(
        what: &'static str,
        bytes: &[u8],
        limit_bytes: usize,
    ) -> Result<(), StorageError> {
        let bytes = bytes.len();
        if bytes > limit_bytes {
            return Err(StorageError::TooLarge { what, bytes, limit_bytes });
        }
        Ok(())
    }

    /// Returns whether the disk is full, or the quota is used up.
    pub fn is_full(&self) -> bool {
        let full = [io::ErrorKind::StorageFull, io::ErrorKind::QuotaExceeded];
        matches!(self, StorageError::Io { source, .. } if full.contains(&source.kind()))
    }

    /// Returns the error that later calls get, once this failure has stopped the store.
    pub(crate) fn poison(&self) -> StorageError {
        match self {
            StorageError::Poisoned { .. } | StorageError::Closed => self.clone(),
            first => StorageError::Poisoned { reason: Arc::from(first.to_string()) },
        }
    }
}
