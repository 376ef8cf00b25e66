//! Snapshots and backups that an operator asks for.

use std::sync::atomic::Ordering;
use std::time::Duration;

use futures_util::future::BoxFuture;

use super::Node;
use super::errors::broken;
use crate::backup::Backup;
use crate::peer::messages::ControlError;

/// How long a snapshot that was asked for may take.
pub const SNAPSHOT_TIMEOUT: Duration = Duration::from_secs(600);
/// How long it is waited for before it is asked for again.
const SNAPSHOT_WISH_INTERVAL: Duration = Duration::from_secs(1);
/// How often the file of a snapshot is looked for, when newer ones take its place.
const OPEN_TRIES: usize = 5;

impl Node {
    /// Has this node build a snapshot now, and gives the last index that it covers.
    pub fn snapshot(&self) -> BoxFuture<'_, Result<u64, ControlError>> {
        Box::pin(self.build_snapshot())
    }

    async fn build_snapshot(&self) -> Result<u64, ControlError> {
        let wanted = *self.inner.progress.applied.borrow();
        let mut newest = self.inner.progress.snapshot_index.subscribe();
        let without_room = || {
            let count = &self.inner.progress.snapshots_without_room;
            count.load(Ordering::Relaxed)
        };
        let before = without_room();
        let built = async {
            // One that is being built already makes consensus ignore the wish, and may cover less.
            loop {
                self.inner
                    .raft
                    .trigger()
                    .snapshot()
                    .await
                    .map_err(|error| broken(&error))?;
                let covered = newest.wait_for(|index| index.is_some_and(|index| index >= wanted));
                match tokio::time::timeout(SNAPSHOT_WISH_INTERVAL, covered).await {
                    Ok(Ok(index)) => return Ok(index.unwrap_or(0)),
                    Ok(Err(_)) => return Err(ControlError::Unknown),
                    Err(_) if without_room() > before => {
                        return Err(ControlError::Refused(
                            "the disk of this node has no room for a snapshot".to_owned(),
                        ));
                    }
                    Err(_) => {}
                }
            }
        };
        tokio::time::timeout(SNAPSHOT_TIMEOUT, built)
            .await
            .unwrap_or(Err(ControlError::Unknown))
    }

    /// A backup of everything that this node has applied by now, or of a little more. Building it takes a while; entries
    /// are applied meanwhile. It needs no quorum: with [`Node::read_barrier`] before, it holds all that was acknowledged.
    ///
    /// # Errors
    /// `Refused` where consensus has ended or the file cannot be opened; `Unknown` where it takes too long.
    pub fn backup(&self) -> BoxFuture<'_, Result<Backup, ControlError>> {
        Box::pin(self.open_backup())
    }

    async fn open_backup(&self) -> Result<Backup, ControlError> {
        if self.inner.state.applied().index == 0 {
            let nothing = "this node has nothing yet, and without a majority it learns nothing";
            return Err(ControlError::Refused(nothing.to_owned()));
        }
        let wanted = self.build_snapshot().await?;
        for _ in 0..OPEN_TRIES {
            let current = self.inner.raft.get_snapshot().await;
            let current = current.map_err(|error| broken(&error))?;
            // One that is gone, or older, was replaced by another a moment ago.
            if let Some(current) = current
                && current.meta.last_log_id.map(|id| id.index) >= Some(wanted)
                && let Ok(reader) = self.inner.files.open(&current.snapshot.name)
            {
                return Ok(Backup::new(reader, self.inner.blocking));
            }
        }
        Err(ControlError::Refused(
            "no snapshot could be opened".to_owned(),
        ))
    }
}
