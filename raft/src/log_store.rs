//! openraft's log storage, on `mesto_storage`'s log.
//!
//! Entries become records, and the vote becomes durable metadata.
//!
//! Raft is safe only if a node remembers, across a crash, what it has told its peers. This module
//! keeps three promises:
//!
//! - A vote is on the disk before `save_vote` returns, so a node cannot vote twice in one term.
//! - Entries are on the disk before the callback of `append` is called, and only then count towards
//!   a majority. They can be read as soon as `append` returns, so a leader replicates them while
//!   its own disk is still syncing.
//! - Entries are purged only as far as the state on the disk has applied them, because later
//!   changes exist only in the log.
//!
//! The entries and the vote live in [`Log`], so all clones of a [`LogStore`] see the same data.

mod metadata;

use std::fmt::Debug;
use std::io;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use mesto_storage::{Log, Record, State, StorageError};
use openraft::entry::RaftEntry;
use openraft::storage::{IOFlushed, LogState, RaftLogStorage};
use openraft::{OptionalSend, RaftLogReader};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

pub(crate) use self::metadata::{MetaError, completed, get_meta, put_meta};
use crate::codec;
use crate::health::disk_speed::DiskTimer;
use crate::types::{Entry, LogId, NodeId, StoredLogId, Types, Vote, decode_entry, encode_entry};

const VOTE_META: &str = "vote";
/// On a fast disk, a follower's consensus thread itself writes an append of up to this many
/// entries, because two thread switches would cost more than it could do meanwhile. Larger appends
/// come from many clients, and then it has other work.
const FEW_ENTRIES: usize = 2;

/// The log as openraft sees it.
#[derive(Clone)]
pub(crate) struct LogStore {
    log: Log,
    /// The state that the entries are applied to.
    state: State,
    /// The most that one AppendEntries message carries, in bytes of encoded entries.
    max_append_bytes: usize,
    id: NodeId,
    /// Whether this node has won the election of the last saved vote. It only decides which thread
    /// writes an append.
    is_leader: Arc<AtomicBool>,
    /// Measures the appends, so that the voters can compare their disks.
    pub(crate) disk_timer: Arc<Mutex<DiskTimer>>,
}

/// The stored form of a vote. It is this package's own, so that it does not change with openraft.
#[derive(Serialize, Deserialize)]
struct StoredVote {
    term: u64,
    voted_for: NodeId,
    /// Whether a quorum has granted the vote, so that `voted_for` leads in `term`.
    committed: bool,
}

/// The vote that was saved last.
pub(crate) fn get_vote(log: &Log) -> Result<Option<Vote>, io::Error> {
    let Some(stored) = get_meta::<StoredVote>(log, VOTE_META)? else {
        return Ok(None);
    };

    let vote = if stored.committed {
        Vote::new_committed(stored.term, stored.voted_for)
    } else {
        Vote::new(stored.term, stored.voted_for)
    };
    Ok(Some(vote))
}

impl LogStore {
    pub(crate) fn new(log: Log, state: State, max_append_bytes: usize, id: NodeId) -> Self {
        Self {
            log,
            state,
            max_append_bytes,
            id,
            is_leader: Arc::default(),
            disk_timer: Arc::default(),
        }
    }

    /// Reads the entries in `from..to` that the log has, until their sizes pass `max_bytes`.
    fn read_entries(&self, from: u64, to: u64, max_bytes: usize) -> Result<Vec<Entry>, io::Error> {
        // Purged entries are skipped. An empty log has no first index, and leaves nothing to read.
        let from = from.max(self.log.first_index().unwrap_or(u64::MAX));
        if from >= to {
            return Ok(Vec::new());
        }

        let records = self.log.read(from, to, max_bytes).map_err(io::Error::other)?;
        records.into_iter().map(|record| decode_record(&record)).collect()
    }

    /// The id of the last purged entry, which `purge` has left as the log's purge mark.
    fn last_purged(&self) -> Result<Option<LogId>, io::Error> {
        let Some(mark) = self.log.purge_mark() else {
            return Ok(None);
        };
        let log_id: StoredLogId = codec::decode(&mark).map_err(io::Error::other)?;
        Ok(Some(log_id.into()))
    }
}

fn decode_record(record: &Record) -> Result<Entry, io::Error> {
    decode_entry(record.index, &record.bytes).map_err(io::Error::other)
}

impl RaftLogReader<Types> for LogStore {
    /// Reads every entry in `range` that the log has.
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> Result<Vec<Entry>, io::Error> {
        let from = match range.start_bound() {
            Bound::Included(&start) => start,
            Bound::Excluded(&start) => start + 1,
            Bound::Unbounded => 0,
        };
        let to = match range.end_bound() {
            Bound::Included(&end) => end + 1,
            Bound::Excluded(&end) => end,
            Bound::Unbounded => u64::MAX,
        };

        self.read_entries(from, to, usize::MAX)
    }

    async fn read_vote(&mut self) -> Result<Option<Vote>, io::Error> {
        get_vote(&self.log)
    }

    /// Reads the entries for one AppendEntries message: those from `start` on, as far as they fit.
    async fn limited_get_log_entries(
        &mut self,
        start: u64,
        end: u64,
    ) -> Result<Vec<Entry>, io::Error> {
        // The message must begin at `start`, so a purged entry cannot be skipped here.
        if self.log.first_index().is_none_or(|first| first > start) {
            return Err(io::Error::other(format!("the log no longer has entry {start}")));
        }

        self.read_entries(start, end, self.max_append_bytes)
    }
}

impl RaftLogStorage<Types> for LogStore {
    type LogReader = Self;

    async fn get_log_state(&mut self) -> Result<LogState<Types>, io::Error> {
        let last_purged_log_id = self.last_purged()?;
        let last_log_id = match self.log.last() {
            Some(record) => Some(decode_record(&record)?.log_id),
            // An empty log ends where it was purged.
            None => last_purged_log_id,
        };
        Ok(LogState { last_purged_log_id, last_log_id })
    }

    async fn get_log_reader(&mut self) -> Self::LogReader {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote) -> Result<(), io::Error> {
        let is_leader = vote.committed && vote.leader_id.voted_for == self.id;
        self.is_leader.store(is_leader, Ordering::Relaxed);

        let stored = StoredVote {
            term: vote.leader_id.term,
            voted_for: vote.leader_id.voted_for,
            committed: vote.committed,
        };
        Ok(put_meta(&self.log, VOTE_META, &stored).await?)
    }

    /// Appends entries, and calls `callback` when they are durable. That is usually after this has
    /// returned.
    async fn append<I>(&mut self, entries: I, callback: IOFlushed<Types>) -> Result<(), io::Error>
    where
        I: IntoIterator<Item = Entry> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        let records: Vec<Record> = entries
            .into_iter()
            .map(|entry| Record { index: entry.index(), bytes: encode_entry(&entry) })
            .collect();

        // Only one append is timed at a time.
        let is_timed = self.disk_timer.lock().begin();
        let timer = if is_timed { Some(Arc::clone(&self.disk_timer)) } else { None };
        let on_durable = Box::new(move |result: Result<(), StorageError>| {
            if let Some(timer) = timer {
                timer.lock().end();
            }
            callback.io_completed(result.map_err(io::Error::other));
        });

        if self.is_leader.load(Ordering::Relaxed) || records.len() > FEW_ENTRIES {
            // The log's own thread writes, because this one has other work: a leader replicates the
            // entries meanwhile.
            self.log.append(records, on_durable);
        } else {
            // The leader waits for nothing else from this follower, so this thread may block on a
            // fast disk.
            self.log.append_here(records, on_durable);
        }
        Ok(())
    }

    /// Removes the entries after `last_log_id`, which conflict with the leader's log.
    async fn truncate_after(&mut self, last_log_id: Option<LogId>) -> Result<(), io::Error> {
        let first_removed = last_log_id.map_or(0, |id| id.index + 1);
        Ok(completed(|done| self.log.truncate_from(first_removed, done)).await?)
    }

    /// Removes the entries up to and including `log_id`, which a snapshot covers.
    async fn purge(&mut self, log_id: LogId) -> Result<(), io::Error> {
        // The state must have these entries' changes on the disk before the log forgets them.
        // Consensus does nothing else meanwhile, but the wait is short: `Snapshots::take` has
        // already persisted and flushed the state up to the snapshot, so the purge flushes only
        // what has come since.
        completed(|done| self.state.persist_to(log_id.index, done)).await?;

        // openraft needs the id of the last purged entry after a restart, so the log keeps it as a
        // mark.
        let mark = codec::encode(&StoredLogId::from(log_id));
        Ok(completed(|done| self.log.purge_to(log_id.index, mark, done)).await?)
    }
}
