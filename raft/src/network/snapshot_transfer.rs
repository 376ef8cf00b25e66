//! Sends a snapshot file, chunk by chunk, to a member that is too far behind for the log.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use mesto_storage::SnapshotReader;
use openraft::alias::SnapshotOf;
use openraft::errors::{NetworkError, ReplicationClosed, StreamingError};
use openraft::raft::SnapshotResponse;
use tokio::time::Instant;

use super::PeerConnection;
use crate::peer::consensus::{SnapshotAnswer, SnapshotChunk, WireSnapshotMeta, WireVote};
use crate::peer::messages::PeerStatus;
use crate::peer::transport::Lane;
use crate::peer::wire::MessageKind;
use crate::state_machine::{SnapshotData, SnapshotFile};
use crate::types::{SnapshotMeta, Types, Vote};

/// The size of the chunks that a snapshot travels in, in bytes.
const SNAPSHOT_CHUNK_BYTES: usize = 1 << 20;
/// How long one chunk may take.
const SNAPSHOT_CHUNK_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a member may take to show that it is up, a new connection included.
const SNAPSHOT_PROBE_TIMEOUT: Duration = Duration::from_secs(2);
/// How often a receiver may ask for bytes again before the transfer fails.
const MAX_RESTARTS: u32 = 3;
/// The pause after a snapshot file could not be written doubles within these bounds. Each try on a
/// nearly full disk fills it for a moment.
pub(super) const WRITE_PAUSES: RangeInclusive<Duration> =
    Duration::from_secs(5)..=Duration::from_secs(80);

/// How an attempt to send a snapshot has ended, unless it has failed.
enum Attempt {
    Sent(SnapshotResponse<Types>),
    /// Nothing was sent, because the file is newer than the snapshot. It reaches this index.
    NewerFile {
        index: u64,
    },
}

impl PeerConnection {
    /// Sends `snapshot` within `time_limit`, unless `cancel` ends first. The log keeps the entries
    /// after it, which the member needs next.
    pub(super) async fn send_snapshot(
        &mut self,
        vote: Vote,
        snapshot: &SnapshotOf<Types, SnapshotData>,
        cancel: impl Future<Output = ReplicationClosed>,
        time_limit: Duration,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        self.network.retention.begin(self.target, last_index(&snapshot.meta));

        let attempt = tokio::select! {
            closed = cancel => Err(StreamingError::Closed(closed)),
            attempt = self.attempt_snapshot(vote, snapshot, time_limit) => attempt,
        };

        match attempt {
            Ok(Attempt::Sent(response)) => Ok(response),
            // openraft tries again, and then passes in the file's snapshot. The log is held for
            // that one.
            Ok(Attempt::NewerFile { index }) => {
                self.network.retention.begin(self.target, index);
                Err(cannot_send(&"its file was only just written"))
            }
            Err(error) => {
                self.network.retention.give_up(self.target);
                Err(error)
            }
        }
    }

    async fn attempt_snapshot(
        &mut self,
        vote: Vote,
        snapshot: &SnapshotOf<Types, SnapshotData>,
        time_limit: Duration,
    ) -> Result<Attempt, StreamingError<Types>> {
        // openraft credits the member with the snapshot that it has passed in, so no other may be
        // sent.
        let file = self.file_for(&vote, snapshot).await?;
        if file.meta != snapshot.meta {
            return Ok(Attempt::NewerFile { index: last_index(&file.meta) });
        }

        let member = self.target;
        let index = last_index(&file.meta);
        let began = Instant::now();
        tracing::info!(member, index, bytes = file.reader.len(), "sending a snapshot");

        // The time limit does not count the writing of the file.
        let sent =
            match tokio::time::timeout(time_limit, self.transfer(vote, file, time_limit)).await {
                Ok(sent) => sent.map(Attempt::Sent),
                Err(_) => Err(cannot_send(&"it took too long")),
            };

        let seconds = began.elapsed().as_secs();
        match &sent {
            Ok(_) => tracing::info!(member, index, seconds, "sent a snapshot"),
            Err(error) => tracing::warn!(member, index, seconds, %error, "a snapshot was not sent"),
        }
        sent
    }

    /// A file that covers the snapshot, and perhaps more.
    async fn file_for(
        &mut self,
        vote: &Vote,
        snapshot: &SnapshotOf<Types, SnapshotData>,
    ) -> Result<SnapshotFile, StreamingError<Types>> {
        let SnapshotData::Local(snapshots) = &snapshot.snapshot else {
            return Err(cannot_send(&"it is not this node's"));
        };

        // A receiver would stop at a snapshot with an entry of a later term than its sender's.
        let last_log_id = snapshot.meta.last_log_id;
        if last_log_id.is_some_and(|last| *last.leader_id > vote.leader_id.term) {
            return Err(cannot_send(&"there is a newer leader"));
        }

        // No file is written for a member that is down.
        let _: PeerStatus =
            self.ask(Lane::Snapshot, MessageKind::Status, &(), SNAPSHOT_PROBE_TIMEOUT).await?;

        let file = snapshots.file(last_log_id).await;
        if file.is_err() {
            tokio::time::sleep(self.write_pause).await;
            self.write_pause = (2 * self.write_pause).min(*WRITE_PAUSES.end());
        }
        file.map_err(|error| cannot_send(&error))
    }

    /// Sends the chunks that the member asks for, until it has the whole file.
    async fn transfer(
        &self,
        vote: Vote,
        SnapshotFile { meta, reader }: SnapshotFile,
        time_limit: Duration,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let total_bytes = reader.len();
        let mut offset = 0;
        let mut restarts = 0;

        loop {
            // There are at least two chunks, so that the long wait for the last is only for a
            // member that has just answered.
            let length = (total_bytes - offset).min(total_bytes.div_ceil(2));
            let length = usize::try_from(length).unwrap_or(usize::MAX).min(SNAPSHOT_CHUNK_BYTES);
            let data = self.read_chunk(Arc::clone(&reader), offset, length).await?;
            let chunk = SnapshotChunk {
                vote: WireVote(vote),
                meta: WireSnapshotMeta(meta.clone()),
                total_bytes,
                offset,
                data,
            };

            // The last chunk is acknowledged only after the whole file is installed, so it gets all
            // the remaining time.
            let is_last = offset + chunk.data.len() as u64 == total_bytes;
            let timeout = if is_last { time_limit } else { SNAPSHOT_CHUNK_TIMEOUT };

            match self.ask(Lane::Snapshot, MessageKind::SnapshotChunk, &chunk, timeout).await? {
                SnapshotAnswer::Done(WireVote(vote)) => return Ok(SnapshotResponse { vote }),
                SnapshotAnswer::Failed => {
                    // It may be the receiver's disk, or our own file, which is checked before the
                    // next try.
                    return Err(cannot_send(&"the receiver could not store it"));
                }
                SnapshotAnswer::Continue { offset: wanted } => {
                    if wanted <= offset {
                        restarts += 1;
                    }
                    if restarts > MAX_RESTARTS || wanted > total_bytes {
                        return Err(cannot_send(&"the receiver keeps losing it"));
                    }
                    offset = wanted;
                }
            }
        }
    }

    async fn read_chunk(
        &self,
        reader: Arc<dyn SnapshotReader>,
        offset: u64,
        length: usize,
    ) -> Result<Bytes, StreamingError<Types>> {
        let read = move |data: &mut Vec<u8>| reader.read_at(offset, data).map(|()| true);
        match self.network.blocking.run(vec![0; length], read).await {
            Ok(Ok(data)) => Ok(Bytes::from(data)),
            Ok(Err(error)) => Err(cannot_send(&error)),
            Err(error) => Err(cannot_send(&error)),
        }
    }
}

fn last_index(meta: &SnapshotMeta) -> u64 {
    meta.last_log_id.map_or(0, |id| id.index)
}

fn cannot_send(error: &dyn std::fmt::Display) -> StreamingError<Types> {
    let message = format!("cannot send the snapshot: {error}");
    StreamingError::Network(NetworkError::from_string(message))
}
