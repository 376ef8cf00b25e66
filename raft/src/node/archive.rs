//! A node's part in continuous backup: committed entries, a hold on log compaction, and an alarm.

use std::io;

use super::Node;
use crate::segment::{LogSegment, MAX_ENTRIES_BYTES};
use crate::state_machine::AppliedRecord;
use crate::types::{StoredLogId, decode_entry};

impl Node {
    /// The applied entries from index `from` to `to`, or as many as fit into a segment; `None` if
    /// the log does not have the first, or it is not applied. It blocks on the disk.
    pub fn read_segment(&self, from: u64, to: u64) -> io::Result<Option<LogSegment>> {
        let inner = &self.inner;
        let (applied, digest) = inner.state.read(|view| (view.applied().clone(), view.digest()));
        let end = applied.index + 1;
        let Some(cluster) = inner.peers.identity.cluster() else {
            return Ok(None);
        };
        if from >= end {
            return Ok(None);
        }

        let read = |from, end, bytes| inner.log.read(from, end, bytes).map_err(io::Error::other);

        // Between the installation of a snapshot and the purge, the log may still have entries that
        // were never committed. So it counts only if it has the very entry that was applied last.
        let Some(record) = read(applied.index, end, 0)?.pop() else {
            return Ok(None);
        };
        let logged = decode_entry(record.index, &record.bytes).map_err(io::Error::other)?;
        if Some(StoredLogId::from(logged.log_id)) != AppliedRecord::decode(&applied)?.log_id {
            return Ok(None);
        }

        let records = read(from, end.min(to.saturating_add(1)), MAX_ENTRIES_BYTES)?;
        if records.first().map(|record| record.index) != Some(from) {
            return Ok(None);
        }

        // The digest is that of the state after the last applied entry, so only a segment that
        // ends there can carry it.
        let is_complete = from + records.len() as u64 == end;
        Ok(Some(LogSegment {
            cluster,
            first: from,
            entries: records.into_iter().map(|record| record.bytes).collect(),
            digest: is_complete.then(|| digest.to_bytes()),
        }))
    }

    /// Keeps the entries after `index` in the log, up to
    /// [`Tuning::hold_log_entries`](super::Tuning::hold_log_entries) of them. `None` releases them.
    pub fn hold_log_after(&self, index: Option<u64>) {
        self.inner.retention.hold_for_archive(index);
    }

    /// Raises the backup alarm with its message, or ends it with `None`.
    pub fn set_backup_problem(&self, message: Option<String>) {
        *self.inner.monitor.backup_problem.lock() = message;
    }
}
