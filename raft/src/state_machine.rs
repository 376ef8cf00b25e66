//! The replicated state machine: applies committed entries in batches, and installs snapshots.
//!
//! openraft passes the committed entries to [`StateMachine::apply`], in the order of the log. From
//! there:
//!
//! 1. Each entry is *decided*. A client's command goes to the [`App`], which writes into the
//!    transaction of the current [`ApplyBatch`] and returns a reply. Other entries change only the
//!    [`AppliedRecord`].
//! 2. The batch is *committed*: the data, the digest and the record change together, in memory.
//! 3. The new index is published to readers, and then the clients get their replies.
//!
//! No reply waits for the state to reach the disk, because a majority's logs already have the
//! entry. The state is flushed in the background, never ahead of the log that can rebuild it. So a
//! restart finds an earlier commit, reports it through [`StateMachine::applied_state`], and is
//! given the entries after it again.

mod applied_record;
mod snapshots;

use std::any::Any;
use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use mesto_storage::snapshot::SnapshotRestore;
use mesto_storage::{Applied, Log, SnapshotFiles, State, StorageError, Transaction};
use openraft::storage::{ApplyResponder, EntryResponder, RaftStateMachine};
use openraft::{EntryPayload, OptionalSend};
use parking_lot::Mutex;
use tokio::sync::watch;

pub(crate) use self::applied_record::AppliedRecord;
use self::snapshots::Snapshot;
pub(crate) use self::snapshots::{Filled, SnapshotData, SnapshotFile, Snapshots, snapshot_name};
use crate::admissions::LearnerRole;
use crate::app::{App, Stamp};
use crate::blocking::Blocking;
use crate::codec;
use crate::health::divergence::{CHECKPOINT_ENTRIES, Digests};
use crate::history::INDEX_LEAP;
use crate::identity::OwnCluster;
use crate::log_store::completed;
use crate::types::{
    Command, Entry, LogId, Members, NodeId, Reply, SnapshotMeta, StoredLogId, StoredMembership,
    Types,
};

/// A batch ends with the command that brings it to this many bytes. A long command is much work: a
/// few hundred of them at once would keep consensus from its heartbeats for seconds.
const MAX_APPLY_BATCH_BYTES: usize = 32 << 10;

/// This node's progress in applying entries, shared with all readers.
pub(crate) struct ApplyProgress {
    /// The index of the last applied entry. A linearizable read waits for it to reach the read
    /// index.
    pub(crate) applied: watch::Sender<u64>,
    pub(crate) record: Mutex<AppliedRecord>,
    /// The last index of the newest snapshot. Log compaction follows it.
    pub(crate) snapshot_index: watch::Sender<Option<u64>>,
    /// Whether the last snapshot file was given up because the disk was full.
    pub(crate) lacks_room: AtomicBool,
    /// The cluster's time, in milliseconds since the epoch.
    pub(crate) now_ms: AtomicU64,
    pub(crate) digests: Mutex<Digests>,
}

impl ApplyProgress {
    pub(crate) fn is_read_only(&self, member: NodeId) -> bool {
        self.record.lock().admissions.role(member) == Some(LearnerRole::ReadOnly)
    }

    /// Publishes the last commit of `state`, whose record is `record`.
    fn publish(&self, state: &State, record: &AppliedRecord) {
        let (index, now_ms, digest) = state.read(|view| {
            let applied = view.applied();
            (applied.index, applied.now_ms, view.digest())
        });

        self.record.lock().clone_from(record);
        self.now_ms.store(now_ms, Ordering::Relaxed);
        self.digests.lock().record(index, digest);

        // The index comes last, so that a task which it wakes finds the rest up to date.
        self.applied.send_replace(index);
    }
}

/// The state machine as openraft sees it.
pub(crate) struct StateMachine {
    state: State,
    app: Arc<dyn App>,
    blocking: Blocking,
    progress: Arc<ApplyProgress>,
    pub(crate) snapshots: Arc<Snapshots>,
    /// In a mutex only to make it `Sync`, which a transaction is not; it is never locked.
    batch: Mutex<ApplyBatch>,
}

/// Entries that were decided and wait to be committed together.
#[derive(Default)]
struct ApplyBatch {
    /// The application's changes. It is begun by the first command that the application sees.
    transaction: Option<Transaction>,
    /// The reply to each entry, with the responder that takes it if a client of this node is
    /// waiting.
    replies: Vec<(Option<ApplyResponder<Types>>, Reply)>,
    /// The size of the application's commands so far.
    command_bytes: usize,
    /// The cluster's time. It carries over into the next batch.
    now_ms: u64,
    /// The last entry of the batch, or `None` while it is empty.
    last: Option<LogId>,
    /// The record with the changes of these entries. It carries over into the next batch.
    record: AppliedRecord,
}

impl ApplyBatch {
    /// An empty batch on top of a state that has this record and this time.
    fn new(record: AppliedRecord, now_ms: u64) -> Self {
        Self { now_ms, record, ..Self::default() }
    }

    /// Decides the command at `index` and returns its reply.
    fn decide_command(
        &mut self,
        app: &dyn App,
        state: &State,
        index: u64,
        command: &Command,
    ) -> Reply {
        // The active format is the highest that any entry has carried so far.
        if command.format() > self.record.format() {
            self.record.raise_format(command.format());
        }

        // Two kinds of command are this package's own, and the application never sees them.
        if command.is_raise() {
            return Reply::default();
        }
        if command.is_internal() {
            let change = codec::decode(&command.bytes)
                .expect("a build reads every entry of a format that it runs");
            self.record.change_admissions(&change);
            return Reply::default();
        }

        // The clocks of successive leaders differ, and the cluster's time must never run backwards.
        self.now_ms = self.now_ms.max(command.time_ms());
        let stamp = Stamp { index, now_ms: self.now_ms, format: self.record.format() };

        // The commands of a batch share one transaction, so each sees the changes of those before
        // it.
        self.command_bytes += command.bytes.len();
        let transaction = self.transaction.get_or_insert_with(|| state.transaction());
        Reply(Bytes::from(app.apply(transaction, stamp, &command.bytes)))
    }
}

impl StateMachine {
    /// Opens the state machine at the last commit of `state`, and returns it with the progress that
    /// it publishes.
    pub(crate) fn open(
        state: State,
        log: &Log,
        app: Arc<dyn App>,
        files: Arc<dyn SnapshotFiles>,
        blocking: Blocking,
        cluster: OwnCluster,
    ) -> Result<(Self, Arc<ApplyProgress>), io::Error> {
        let applied = state.applied();
        let record = AppliedRecord::decode(&applied)?;

        let progress = Arc::new(ApplyProgress {
            applied: watch::Sender::new(applied.index),
            record: Mutex::new(record.clone()),
            snapshot_index: watch::Sender::new(None),
            lacks_room: AtomicBool::new(false),
            now_ms: AtomicU64::default(),
            digests: Mutex::default(),
        });
        progress.publish(&state, &record);

        let snapshots = Snapshots::open(
            state.clone(),
            log.purged_index(),
            files,
            blocking,
            Arc::clone(&progress),
            cluster,
        )?;

        let batch = Mutex::new(ApplyBatch::new(record, applied.now_ms));
        let machine =
            Self { state, app, blocking, progress: Arc::clone(&progress), snapshots, batch };
        Ok((machine, progress))
    }

    /// Applies and commits entries outside consensus, for a restore. Their replies are dropped.
    pub(crate) async fn replay(&mut self, entries: Vec<Entry>) -> Result<(), io::Error> {
        for entry in entries {
            self.apply_entry(entry, None).await?;
        }
        self.commit_batch().await
    }

    /// Turns a restored state into the first state of a new cluster, which has never had other
    /// members than `members`, and whose log goes on after `log_id`. A time that is later than
    /// `reset_time_ms` is set back to it.
    pub(crate) async fn begin_new_cluster(
        &mut self,
        log_id: StoredLogId,
        members: Members,
        reset_time_ms: Option<u64>,
    ) -> Result<(), io::Error> {
        let batch = self.batch.get_mut();

        // The application adjusts its data.
        let transaction = batch.transaction.insert(self.state.transaction());
        if let Some(reset_time_ms) = reset_time_ms
            && reset_time_ms < batch.now_ms
        {
            batch.now_ms = reset_time_ms;
            self.app.reset_time(transaction, reset_time_ms, batch.record.format());
        }
        let index = self.state.applied().index + INDEX_LEAP / 2;
        let stamp = Stamp { index, now_ms: batch.now_ms, format: batch.record.format() };
        self.app.finish_restore(transaction, stamp);

        // The old members are forgotten first, or `change_members` would record them as removed.
        batch.record = batch.record.for_new_cluster();
        batch.record.change_members(members, log_id);

        batch.last = Some(log_id.into());
        self.commit_batch().await
    }

    /// Adds one entry to the current batch, and commits the batch if it is full or has reached a
    /// checkpoint.
    async fn apply_entry(
        &mut self,
        entry: Entry,
        responder: Option<ApplyResponder<Types>>,
    ) -> Result<(), io::Error> {
        let index = entry.log_id.index;
        if let EntryPayload::Normal(command) = &entry.payload
            && command.format() > *self.app.formats().end()
        {
            let format = command.format();
            return Err(io::Error::other(format!(
                "entry {index} has format {format}, which this build cannot run"
            )));
        }

        // A panic must stop the node, but openraft does not watch the task that it would end. So it
        // becomes an error.
        catch_unwind(AssertUnwindSafe(|| self.decide_entry(entry, responder)))
            .map_err(error_from_unwind)?;

        // Nodes end their batches at different entries, and have a digest only there. All end one
        // at a checkpoint, so that they have digests to compare.
        let is_checkpoint = index > 0 && index.is_multiple_of(CHECKPOINT_ENTRIES);
        if is_checkpoint || self.batch.get_mut().command_bytes >= MAX_APPLY_BATCH_BYTES {
            self.commit_batch().await?;
            // Consensus shares this thread, and may have heartbeats to send.
            tokio::task::yield_now().await;
        }
        Ok(())
    }

    /// Decides one entry. Its changes and its reply stay in the batch until that is committed.
    fn decide_entry(&mut self, entry: Entry, responder: Option<ApplyResponder<Types>>) {
        let batch = self.batch.get_mut();
        let log_id = entry.log_id;
        let previous = batch.last.map(StoredLogId::from).or(batch.record.log_id);
        assert!(
            previous.is_none_or(|previous| previous.index < log_id.index),
            "entries are applied in order, each once"
        );

        let reply = match entry.payload {
            // The first entry of a new leader.
            EntryPayload::Blank => Reply::default(),
            EntryPayload::Normal(command) => {
                batch.decide_command(&*self.app, &self.state, log_id.index, &command)
            }
            EntryPayload::Membership(membership) => {
                batch.record.change_members(Members::from_membership(&membership), log_id.into());
                Reply::default()
            }
        };

        batch.last = Some(log_id);
        batch.replies.push((responder, reply));
    }

    /// Commits the current batch in memory, unless it is empty, and sends its replies.
    async fn commit_batch(&mut self) -> Result<(), io::Error> {
        let batch = self.batch.get_mut();
        let Some(last) = batch.last.take() else {
            return Ok(());
        };
        batch.command_bytes = 0;
        batch.record.log_id = Some(last.into());

        // This waits only while the background flush is so far behind that memory would grow
        // without bound.
        completed(|done| self.state.when_room(done)).await?;

        // A batch without a command for the application has no transaction yet, and must still
        // advance the record.
        let transaction = batch.transaction.take().unwrap_or_else(|| self.state.transaction());
        let record = batch.record.encode();
        let applied = Applied { index: last.index, now_ms: batch.now_ms, record };
        self.state.commit(transaction, applied).map_err(io::Error::other)?;
        self.progress.publish(&self.state, &batch.record);

        // The replies come last, so that a client which has its reply finds its write in this
        // node's state.
        for (responder, reply) in batch.replies.drain(..) {
            if let Some(responder) = responder {
                responder.send(reply);
            }
        }
        Ok(())
    }
}

/// The error for an entry that has unwound: with the failure of its transaction, as [`App::apply`]
/// may, or by a panic.
fn error_from_unwind(payload: Box<dyn Any + Send>) -> io::Error {
    match payload.downcast::<StorageError>() {
        Ok(error) => io::Error::other(*error),
        Err(_) => io::Error::other("applying an entry panicked"),
    }
}

impl RaftStateMachine<Types> for StateMachine {
    type SnapshotData = SnapshotData;
    type SnapshotBuilder = Arc<Snapshots>;

    /// The last applied entry and the membership there. After a start, openraft goes on from that
    /// entry.
    async fn applied_state(&mut self) -> Result<(Option<LogId>, StoredMembership), io::Error> {
        let record = self.batch.get_mut().record.clone();
        Ok((record.log_id.map(LogId::from), record.stored_membership()?))
    }

    /// Applies committed entries. An entry has a responder only on the leader that proposed it.
    async fn apply<S>(&mut self, mut entries: S) -> Result<(), io::Error>
    where
        S: Stream<Item = Result<EntryResponder<Types>, io::Error>> + Unpin + OptionalSend,
    {
        let mut is_first = true;
        while let Some(item) = entries.next().await {
            let (entry, responder) = item?;

            // On a follower no client waits for these replies, but the leader may be waiting for
            // the response to its append. That goes first.
            if is_first && responder.is_none() {
                tokio::task::yield_now().await;
            }
            is_first = false;

            self.apply_entry(entry, responder).await?;
        }

        self.commit_batch().await
    }

    async fn get_snapshot_builder(&mut self) -> Self::SnapshotBuilder {
        Arc::clone(&self.snapshots)
    }

    /// Replaces the whole state with that of a snapshot.
    async fn install_snapshot(
        &mut self,
        meta: &SnapshotMeta,
        snapshot: SnapshotData,
    ) -> Result<(), io::Error> {
        let (file_name, restore) = match snapshot {
            SnapshotData::Received { name, filled } => (Some(name), filled.lock().take()),
            // openraft's conformance suite passes snapshots between state machines without a
            // network.
            SnapshotData::Local(source) => {
                let file = source.file(meta.last_log_id).await?;
                let restore = SnapshotRestore::new(file.reader, &self.state);
                (None, Some(restore.map_err(io::Error::other)?))
            }
        };
        let restore = restore.ok_or_else(|| io::Error::other("the snapshot was not received"))?;

        // A received file is already imported beside the live state. The remaining steps put it in
        // its place.
        self.blocking.run(restore, SnapshotRestore::step).await?.map_err(io::Error::other)?;

        let applied = self.state.applied();
        let record = AppliedRecord::decode(&applied)?;
        if record.log_id.map(LogId::from) != meta.last_log_id {
            return Err(io::Error::other(
                "the installed snapshot is not the one that was announced",
            ));
        }

        // Later entries build on the snapshot's record and time.
        *self.batch.get_mut() = ApplyBatch::new(record.clone(), applied.now_ms);
        self.progress.publish(&self.state, &record);
        self.snapshots.note_installed(meta, file_name).await;
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot>, io::Error> {
        Ok(self.snapshots.current())
    }
}
