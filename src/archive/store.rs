//! The interface to an archive's files, which a directory and an S3 bucket implement.

use std::io::{self, Read, Write};
use std::ops::Range;
use std::sync::{LazyLock, mpsc};

use anyhow::{Context as _, anyhow};
use bytes::{Buf as _, Bytes};
use tokio::runtime::{Builder, Runtime};

/// The most that one request reads or writes.
pub(super) const PIECE_BYTES: usize = 8 << 20;

/// A file, named by its path from the store's root.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Object {
    pub(crate) name: String,
    pub(crate) bytes: u64,
}

/// Errors name the file or the location.
pub(super) trait ArchiveStore: Send + Sync {
    /// The names of the folders in `folder`, which is empty for the root.
    fn folders(&self, folder: &str) -> anyhow::Result<Vec<String>>;

    /// The files at any depth below `folder` whose names sort after `after`, in any order.
    fn list(&self, folder: &str, after: &str) -> anyhow::Result<Vec<Object>>;

    fn read(&self, name: &str, range: Range<u64>) -> anyhow::Result<Bytes>;

    /// The whole of a small file; `None` if there is none.
    fn get(&self, name: &str) -> anyhow::Result<Option<Bytes>>;

    fn create(&self, name: &str) -> anyhow::Result<Box<dyn Upload>>;

    /// Removes files. One that is gone already is no error.
    fn remove(&self, names: &[&str]) -> anyhow::Result<()>;

    /// Removes the partial files of killed writers, unless the store does that itself.
    fn remove_partial_files(&self) -> anyhow::Result<()> {
        Ok(())
    }

    /// Removes the folders without a file, also the root, if the store has folders at all.
    fn remove_empty_folders(&self) {}
}

/// A file that is being written. It appears, whole and durable, only when it is finished.
pub(super) trait Upload: Write {
    fn finish(self: Box<Self>) -> anyhow::Result<()>;
}

/// Reads a file from start to end.
pub(super) struct Download<'a> {
    store: &'a dyn ArchiveStore,
    name: &'a str,
    unread: Range<u64>,
    piece: Bytes,
}

impl<'a> Download<'a> {
    pub(super) fn new(store: &'a dyn ArchiveStore, object: &'a Object) -> Self {
        Self { store, name: &object.name, unread: 0..object.bytes, piece: Bytes::new() }
    }
}

impl Read for Download<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.piece.is_empty() && !self.unread.is_empty() {
            let Range { start, end } = self.unread;
            let end = end.min(start + PIECE_BYTES as u64);
            self.piece = self.store.read(self.name, start..end).map_err(io::Error::other)?;
            self.unread.start = end;
        }
        (&mut self.piece).reader().read(buffer)
    }
}

/// Runs a future on the archive's own runtime, so that it takes no time from clients or consensus,
/// and blocks until it ends.
pub(super) fn wait<T: Send + 'static>(
    future: impl Future<Output = T> + Send + 'static,
) -> anyhow::Result<T> {
    static RUNTIME: LazyLock<io::Result<Runtime>> = LazyLock::new(|| {
        let mut builder = Builder::new_multi_thread();
        builder.worker_threads(1).thread_name("backup-io");
        builder.enable_all().build()
    });
    let runtime = RUNTIME.as_ref().map_err(|error| anyhow!("cannot start a thread: {error}"))?;

    let (send, result) = mpsc::channel();
    runtime.spawn(async move { drop(send.send(future.await)) });
    result.recv().context("a task of the backup panicked")
}
