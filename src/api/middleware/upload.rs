//! File uploads: requests that get more time than others, of which only a few run at once.
//!
//! No route is an upload by itself. A handler makes its request one by calling
//! [`read_upload`](crate::extract::read_upload), after it has authenticated the caller, so a
//! stranger gets neither the time nor the memory.

use std::sync::{Arc, OnceLock};

use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use crate::problem::{Code, Problem};

/// The request extension by which a handler tells the middleware that its request is an upload.
#[derive(Debug, Clone)]
pub(crate) struct UploadSlot {
    permits: Arc<Semaphore>,
    /// Held until the request ends, because the handler keeps the file in memory.
    permit: Arc<OnceLock<OwnedSemaphorePermit>>,
}

impl UploadSlot {
    pub(super) fn new(permits: &Arc<Semaphore>) -> Self {
        Self { permits: Arc::clone(permits), permit: Arc::default() }
    }

    /// Makes the request an upload, unless too many are running.
    pub(crate) fn take(&self) -> Result<(), Problem> {
        let permit = Arc::clone(&self.permits).try_acquire_owned().map_err(|_| {
            Problem::new(Code::Overloaded, "too many files are being uploaded; try again soon")
        })?;
        self.permit.get_or_init(|| permit);
        Ok(())
    }

    pub(super) fn is_taken(&self) -> bool {
        self.permit.get().is_some()
    }
}
