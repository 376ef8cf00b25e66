//! Snapshots and backups that an operator asks for.

use std::io;
use std::time::Duration;

use bytes::Bytes;
use futures_util::future::BoxFuture;
use futures_util::stream::BoxStream;

use super::Node;
use super::errors::broken;
use crate::backup::{Backup, streamed};
use crate::peer::messages::ControlError;
use crate::state_machine::{AppliedRecord, SnapshotFile};
use crate::types::LogId;

/// How long a requested snapshot may take.
pub const SNAPSHOT_TIMEOUT: Duration = Duration::from_secs(600);
/// How long to wait for a snapshot before triggering one again.
const TRIGGER_INTERVAL: Duration = Duration::from_secs(1);

impl Node {
    /// Has this node take a snapshot now, which lets it purge its log, and write a file of it.
    /// Returns the last index that it covers.
    pub fn snapshot(&self) -> BoxFuture<'_, Result<u64, ControlError>> {
        Box::pin(within_timeout(async {
            let index = self.take_snapshot().await?;
            self.snapshot_file().await?;
            Ok(index)
        }))
    }

    /// Triggers snapshots until one covers all that this node has applied by now. Returns its last
    /// index.
    async fn take_snapshot(&self) -> Result<u64, ControlError> {
        let wanted = *self.inner.progress.applied.borrow();
        let mut newest = self.inner.progress.snapshot_index.subscribe();

        // If a snapshot is already in progress, consensus ignores the trigger, and that snapshot
        // may cover less.
        loop {
            self.inner.raft.trigger().snapshot().await.map_err(|error| broken(&error))?;
            let covered = newest.wait_for(|index| index.is_some_and(|index| index >= wanted));
            match tokio::time::timeout(TRIGGER_INTERVAL, covered).await {
                Ok(Ok(index)) => return Ok(index.unwrap_or(0)),
                Ok(Err(_)) => return Err(ControlError::Unknown),
                Err(_) => {}
            }
        }
    }

    /// A file with everything that this node has applied by now.
    async fn snapshot_file(&self) -> Result<SnapshotFile, ControlError> {
        let applied = self.inner.progress.record.lock().log_id.map(LogId::from);
        self.inner
            .snapshots
            .file(applied)
            .await
            .map_err(|error| ControlError::Refused(error.to_string()))
    }

    /// A backup of everything that this node has applied by now, or of a little more. Building it
    /// takes a while; entries are applied meanwhile. It needs no quorum: with
    /// [`Node::read_barrier`] before, it holds all that was acknowledged.
    ///
    /// # Errors
    /// `Refused` where the file cannot be written; `Unknown` where it takes too long.
    pub fn backup(&self) -> BoxFuture<'_, Result<Backup, ControlError>> {
        Box::pin(within_timeout(async {
            if self.inner.state.applied().index == 0 {
                let nothing = "this node has nothing yet, and without a majority it learns nothing";
                return Err(ControlError::Refused(nothing.to_owned()));
            }
            let file = self.snapshot_file().await?;
            Ok(Backup::new(file.reader, self.inner.blocking))
        }))
    }

    /// Like [`Node::backup`], but it writes no file, so it works without a data directory.
    pub fn stream_backup(&self) -> io::Result<BoxStream<'static, io::Result<Bytes>>> {
        let view = self.inner.state.read_snapshot();
        let record = AppliedRecord::decode(view.applied())?;
        let provenance = self.inner.snapshots.provenance(&record);
        streamed::pieces(view, provenance, self.inner.blocking)
    }
}

async fn within_timeout<T>(
    work: impl Future<Output = Result<T, ControlError>>,
) -> Result<T, ControlError> {
    tokio::time::timeout(SNAPSHOT_TIMEOUT, work).await.unwrap_or(Err(ControlError::Unknown))
}
