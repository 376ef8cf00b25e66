//! A restore on trial, into a temporary directory, to check a source or to read its state.

use std::fs::Permissions;
use std::ops::RangeInclusive;
use std::os::unix::fs::PermissionsExt as _;
use std::sync::Arc;

use anyhow::Context as _;
use mesto_booking::store::Store;
use mesto_raft::{Address, App, Blocking, RestoreTarget, Restored, Stamp, StorageId};
use mesto_storage::{DataDir, DataDirOptions, Transaction};
use parking_lot::Mutex;

use super::source::{Source, no_room};
use crate::node::BookingApp;

/// The booking application, which also reads the restored state.
struct ReadingApp<T> {
    read: fn(&dyn Store) -> T,
    found: Mutex<Option<T>>,
}

impl<T: Send + 'static> App for ReadingApp<T> {
    fn formats(&self) -> RangeInclusive<u32> {
        BookingApp.formats()
    }

    fn apply(&self, transaction: &mut Transaction, stamp: Stamp, command: &[u8]) -> Vec<u8> {
        BookingApp.apply(transaction, stamp, command)
    }

    fn finish_restore(&self, transaction: &mut Transaction, _: Stamp) {
        *self.found.lock() = Some(BookingApp.read(transaction, self.read));
    }
}

/// Restores into a temporary directory. Also returns what `read` finds in the state.
pub(in crate::cli) async fn try_restore<T: Send + 'static>(
    source: Source,
    read: fn(&dyn Store) -> T,
) -> anyhow::Result<(Restored, T)> {
    let scratch = tempfile::Builder::new()
        .prefix("mesto-verify-")
        .permissions(Permissions::from_mode(0o700))
        .tempdir()
        .with_context(no_room)?;
    let data = DataDir::begin(&scratch.path().join("data"), &DataDirOptions::default())?;

    let target = RestoreTarget {
        id: 1,
        address: Address { peer: String::new(), http: String::new() },
        storage_id: StorageId(data.storage_id()),
        engine: data.engine(),
        snapshots: data.snapshots(),
    };

    let source = source.into_restore_source()?;
    let app = Arc::new(ReadingApp { read, found: Mutex::new(None) });
    let restored =
        mesto_raft::restore(source, vec![target], Arc::clone(&app) as _, Blocking::Threads, None)
            .await?;
    let found = app.found.lock().take().context("the restore has not finished")?;
    Ok((restored, found))
}
