//! The replicated state machine: applies entries in groups, and installs snapshots.
//!
//! A group is one transaction and one commit: data, digest, and the record of what was applied (log id, membership, the
//! nodes that were ever removed). It is a commit in memory, and clients are answered right after it; the state is flushed
//! to the disk in the background, never ahead of the log that can rebuild it. So a restart finds an earlier commit, says
//! so by [`StateMachine::applied_state`], and is given the entries after it again. Applying waits only while the disk is so
//! far behind that memory would grow without bound.

mod snapshots;

use std::collections::BTreeSet;
use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use bytes::Bytes;
use futures_util::{Stream, StreamExt};
use mesto_storage::snapshot::SnapshotRestore;
use mesto_storage::{
    Applied, Log, MAX_APPLIED_RECORD_BYTES, SnapshotFiles, State, StorageError, Transaction,
};
use openraft::storage::{ApplyResponder, EntryResponder, RaftStateMachine};
use openraft::{EntryPayload, OptionalSend};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;

use self::snapshots::Snapshot;
pub(crate) use self::snapshots::{Filled, SnapshotData, SnapshotFile, Snapshots, snapshot_name};
use crate::admissions::{AdmissionChange, Admissions};
use crate::app::{App, Stamp};
use crate::blocking::Blocking;
use crate::codec;
use crate::gate;
use crate::health::divergence::{CHECKPOINT_ENTRIES, Digests};
use crate::identity::OwnCluster;
use crate::log_store::completed;
use crate::types::{
    Command, Entry, FIRST_FORMAT, LogId, Members, NodeId, Reply, SnapshotMeta, StorageId,
    StoredLogId, StoredMembership, Types,
};

/// A group ends with the command that brings it to this many bytes. A long command is much work: a few hundred of them
/// at once would keep consensus from its heartbeats for seconds.
const MAX_GROUP_BYTES: usize = 32 << 10;

/// The state's metadata, stored beside the application's data. It is part of every snapshot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AppliedRecord {
    pub(crate) log_id: Option<StoredLogId>,
    membership_log_id: Option<StoredLogId>,
    members: Members,
    /// Every node that was a member once and is none now. Node ids are never reused.
    removed: BTreeSet<NodeId>,
    /// The active format, once it is later than the first. It is encoded behind the rest, which so keeps its bytes.
    #[serde(skip)]
    raised_to: Option<u32>,
    /// Encoded behind the format, unless it is empty.
    #[serde(skip)]
    pub(crate) admissions: Admissions,
    /// The disk of the first member when [`gate::KEEPS_FIRST_DISK`] began. Every restore keeps it, so all relatives know it, whatever
    /// members they have by now. Encoded last.
    #[serde(skip)]
    pub(crate) first_disk: Option<StorageId>,
}

impl AppliedRecord {
    pub(crate) fn decode(applied: &Applied) -> Result<Self, io::Error> {
        if applied.record.is_empty() {
            return Ok(Self::default());
        }
        let tail = |left: usize| &applied.record[applied.record.len() - left..];
        let (mut record, mut left): (Self, _) =
            codec::decode_first(&applied.record).map_err(io::Error::other)?;
        if left > 0 {
            let (format, after) = codec::decode_first(tail(left)).map_err(io::Error::other)?;
            (record.raised_to, left) = (Some(format), after);
        }
        if left > 0 {
            (record.admissions, left) =
                codec::decode_first(tail(left)).map_err(io::Error::other)?;
        }
        if left > 0 {
            (record.admissions.replacements, left) =
                codec::decode_first(tail(left)).map_err(io::Error::other)?;
        }
        if left > 0 {
            record.first_disk = Some(codec::decode(tail(left)).map_err(io::Error::other)?);
        }
        Ok(record)
    }

    fn encode(&self) -> Vec<u8> {
        let mut bytes = codec::encode(self);
        bytes.extend(self.raised_to.iter().flat_map(codec::encode));

        // A part may be left out only if all that follow it are.
        let has_first_disk = self.first_disk.is_some();
        if has_first_disk || self.admissions != Admissions::default() {
            bytes.extend(codec::encode(&self.admissions));
        }
        if has_first_disk || !self.admissions.replacements.is_empty() {
            bytes.extend(codec::encode(&self.admissions.replacements));
        }
        bytes.extend(self.first_disk.iter().flat_map(codec::encode));
        bytes
    }

    pub(crate) fn format(&self) -> u32 {
        self.raised_to.unwrap_or(FIRST_FORMAT)
    }

    fn raise_format(&mut self, format: u32) {
        self.raised_to = Some(format);
        if gate::KEEPS_FIRST_DISK.is_enabled(format) && self.first_disk.is_none() {
            let first_member = self.members.nodes.values().next();
            self.first_disk = first_member.map(|member| member.storage);
        }
    }

    pub(crate) fn is_removed(&self, node: NodeId) -> bool {
        self.removed.contains(&node)
    }

    pub(crate) fn members(&self) -> &Members {
        &self.members
    }

    /// Whether the record stays within what the store takes for it after `member` joined, twice over, since a change
    /// of the membership holds both sets for a while.
    pub(crate) fn has_room_for(&self, member: &crate::Member) -> bool {
        let one = codec::encode(member).len() + 32;
        self.encode().len() + self.admissions.reserved_bytes() + 2 * one <= MAX_APPLIED_RECORD_BYTES
    }

    /// The highest node id that has been used.
    pub(crate) fn last_node(&self) -> NodeId {
        let members = self.members.nodes.keys().next_back();
        let removed = self.removed.last();
        members.max(removed).copied().max(self.admissions.last_node()).unwrap_or(0)
    }

    pub(crate) fn change_admissions(&mut self, change: &AdmissionChange) {
        self.admissions.apply(change, self.last_node());
    }

    fn change_members(&mut self, members: Members, log_id: StoredLogId) {
        self.removed.extend(self.members.nodes.keys().filter(|id| !members.nodes.contains_key(id)));
        self.admissions.note_members(&self.members, &members);
        self.members = members;
        self.membership_log_id = Some(log_id);
    }

    fn stored_membership(&self) -> Result<StoredMembership, io::Error> {
        let membership = self.members.to_membership().map_err(io::Error::other)?;
        Ok(StoredMembership::new(self.membership_log_id.map(LogId::from), membership))
    }

    fn snapshot_meta(&self) -> Result<SnapshotMeta, io::Error> {
        Ok(SnapshotMeta {
            last_log_id: self.log_id.map(LogId::from),
            last_membership: self.stored_membership()?,
        })
    }
}

/// This node's progress in applying entries, shared with all readers.
pub(crate) struct ApplyProgress {
    pub(crate) applied: watch::Sender<u64>,
    pub(crate) record: Mutex<AppliedRecord>,
    pub(crate) snapshot_index: watch::Sender<Option<u64>>,
    /// Whether the last snapshot file was given up because the disk was full.
    pub(crate) lacks_room: AtomicBool,
    /// The cluster's time, in milliseconds since the epoch.
    pub(crate) now_ms: AtomicU64,
    pub(crate) digests: Mutex<Digests>,
}

impl ApplyProgress {
    /// Tells everyone where the state is now.
    fn publish(&self, state: &State, record: &AppliedRecord) {
        let (index, now_ms, digest) = state.read(|view| {
            let applied = view.applied();
            (applied.index, applied.now_ms, view.digest())
        });
        self.record.lock().clone_from(record);
        self.now_ms.store(now_ms, Ordering::Relaxed);
        self.digests.lock().record(index, digest);
        self.applied.send_replace(index);
    }
}

pub(crate) struct StateMachine {
    state: State,
    app: Arc<dyn App>,
    blocking: Blocking,
    progress: Arc<ApplyProgress>,
    pub(crate) snapshots: Arc<Snapshots>,
    /// In a mutex only to make it `Sync`, which a transaction is not; it is never locked.
    group: Mutex<ApplyBatch>,
}

/// Entries that were decided and wait to be committed together.
#[derive(Default)]
struct ApplyBatch {
    transaction: Option<Transaction>,
    answers: Vec<(Option<ApplyResponder<Types>>, Reply)>,
    command_bytes: usize,
    now_ms: u64,
    last: Option<LogId>,
    record: AppliedRecord,
}

impl ApplyBatch {
    fn decide(&mut self, app: &dyn App, state: &State, index: u64, command: &Command) -> Reply {
        if command.format() > self.record.format() {
            self.record.raise_format(command.format());
        }
        if command.is_raise() {
            return Reply::default();
        }
        if command.is_internal() {
            let change = codec::decode(&command.bytes);
            let change = change.expect("a build reads every entry of a format that it runs");
            self.record.change_admissions(&change);
            return Reply::default();
        }
        self.command_bytes += command.bytes.len();
        // Leaders' clocks differ; replicated time takes the later and never goes back.
        self.now_ms = self.now_ms.max(command.time_ms());
        let stamp = Stamp { index, now_ms: self.now_ms, format: self.record.format() };
        let transaction = self.transaction.get_or_insert_with(|| state.transaction());
        Reply(Bytes::from(app.apply(transaction, stamp, &command.bytes)))
    }
}

impl StateMachine {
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
        let group = ApplyBatch { now_ms: applied.now_ms, record, ..ApplyBatch::default() };
        let group = Mutex::new(group);
        let snapshots = Snapshots::open(
            state.clone(),
            log.purged_index(),
            files,
            blocking,
            Arc::clone(&progress),
            cluster,
        )?;
        let machine =
            Self { state, app, blocking, progress: Arc::clone(&progress), snapshots, group };
        Ok((machine, progress))
    }

    /// Applies entries for whose replies nobody waits, and commits them.
    pub(crate) async fn replay(&mut self, entries: Vec<Entry>) -> Result<(), io::Error> {
        for entry in entries {
            self.take(entry, None).await?;
        }
        self.commit_group().await
    }

    /// Forgets the cluster that the state came from: what follows is another one's, which has had no members but
    /// `members`, and whose log goes on behind `log_id`. With `reset_time_ms`, its time is no later than that.
    pub(crate) async fn begin_new_cluster(
        &mut self,
        log_id: StoredLogId,
        members: Members,
        reset_time_ms: Option<u64>,
    ) -> Result<(), io::Error> {
        let group = self.group.get_mut();
        let transaction = group.transaction.insert(self.state.transaction());
        if let Some(now_ms) = reset_time_ms.filter(|now_ms| *now_ms < group.now_ms) {
            group.now_ms = now_ms;
            self.app.reset_time(transaction, now_ms);
        }
        self.app.finish_restore(transaction);
        group.record = AppliedRecord {
            raised_to: group.record.raised_to,
            first_disk: group.record.first_disk,
            ..AppliedRecord::default()
        };
        group.record.change_members(members, log_id);
        group.last = Some(log_id.into());
        self.commit_group().await
    }

    /// Decides one entry, and commits when many have come together.
    async fn take(
        &mut self,
        entry: Entry,
        responder: Option<ApplyResponder<Types>>,
    ) -> Result<(), io::Error> {
        if let EntryPayload::Normal(command) = &entry.payload
            && command.format() > *self.app.formats().end()
        {
            return Err(io::Error::other(format!(
                "entry {} has format {}, which this build cannot run",
                entry.log_id.index,
                command.format()
            )));
        }
        let index = entry.log_id.index;
        let is_checkpoint = index > 0 && index.is_multiple_of(CHECKPOINT_ENTRIES);
        // A panic must stop the node, and openraft does not look after the task that it would end.
        let decided = catch_unwind(AssertUnwindSafe(|| self.decide(entry, responder)));
        decided.map_err(|unwound| match unwound.downcast::<StorageError>() {
            Ok(error) => io::Error::other(*error),
            Err(_) => io::Error::other("applying an entry panicked"),
        })?;
        if is_checkpoint || self.group.get_mut().command_bytes >= MAX_GROUP_BYTES {
            self.commit_group().await?;
            tokio::task::yield_now().await;
        }
        Ok(())
    }

    fn decide(&mut self, entry: Entry, responder: Option<ApplyResponder<Types>>) {
        let group = self.group.get_mut();
        let log_id = entry.log_id;
        let before = group.last.map(StoredLogId::from).or(group.record.log_id);
        assert!(
            before.is_none_or(|before| before.index < log_id.index),
            "entries are applied in order, each once"
        );
        let reply = match entry.payload {
            EntryPayload::Blank => Reply::default(),
            EntryPayload::Normal(command) => {
                group.decide(&*self.app, &self.state, log_id.index, &command)
            }
            EntryPayload::Membership(membership) => {
                group.record.change_members(Members::from_membership(&membership), log_id.into());
                Reply::default()
            }
        };
        group.last = Some(log_id);
        group.answers.push((responder, reply));
    }

    async fn commit_group(&mut self) -> Result<(), io::Error> {
        let group = self.group.get_mut();
        let Some(last) = group.last.take() else {
            return Ok(());
        };
        group.command_bytes = 0;
        group.record.log_id = Some(last.into());
        completed(|done| self.state.when_room(done)).await?;
        let transaction = group.transaction.take().unwrap_or_else(|| self.state.transaction());
        let record = group.record.encode();
        let applied = Applied { index: last.index, now_ms: group.now_ms, record };
        self.state.commit(transaction, applied).map_err(io::Error::other)?;
        self.progress.publish(&self.state, &group.record);
        for (responder, reply) in group.answers.drain(..) {
            if let Some(responder) = responder {
                responder.send(reply);
            }
        }
        Ok(())
    }
}

impl RaftStateMachine<Types> for StateMachine {
    type SnapshotData = SnapshotData;
    type SnapshotBuilder = Arc<Snapshots>;

    async fn applied_state(&mut self) -> Result<(Option<LogId>, StoredMembership), io::Error> {
        let record = self.group.get_mut().record.clone();
        Ok((record.log_id.map(LogId::from), record.stored_membership()?))
    }

    async fn apply<S>(&mut self, mut entries: S) -> Result<(), io::Error>
    where
        S: Stream<Item = Result<EntryResponder<Types>, io::Error>> + Unpin + OptionalSend,
    {
        let mut is_first = true;
        while let Some(item) = entries.next().await {
            let (entry, responder) = item?;
            if std::mem::take(&mut is_first) && responder.is_none() {
                // No client here waits for a follower to apply entries, but the leader may be waiting for its response.
                tokio::task::yield_now().await;
            }
            self.take(entry, responder).await?;
        }
        self.commit_group().await
    }

    async fn get_snapshot_builder(&mut self) -> Self::SnapshotBuilder {
        Arc::clone(&self.snapshots)
    }

    async fn install_snapshot(
        &mut self,
        meta: &SnapshotMeta,
        snapshot: SnapshotData,
    ) -> Result<(), io::Error> {
        let (name, restore) = match snapshot {
            SnapshotData::Received { name, filled } => (Some(name), filled.lock().take()),
            // openraft's conformance suite passes snapshots between state machines without a network.
            SnapshotData::Local(source) => {
                let file = source.file(meta.last_log_id).await?;
                let restore = SnapshotRestore::new(file.reader, &self.state);
                (None, Some(restore.map_err(io::Error::other)?))
            }
        };
        let restore = restore.ok_or_else(|| io::Error::other("the snapshot was not received"))?;
        self.blocking.run(restore, SnapshotRestore::step).await?.map_err(io::Error::other)?;
        let applied = self.state.applied();
        let record = AppliedRecord::decode(&applied)?;
        if record.log_id.map(LogId::from) != meta.last_log_id {
            return Err(io::Error::other(
                "the installed snapshot is not the one that was announced",
            ));
        }
        *self.group.get_mut() =
            ApplyBatch { now_ms: applied.now_ms, record: record.clone(), ..ApplyBatch::default() };
        self.progress.publish(&self.state, &record);
        self.snapshots.note_installed(meta, name).await;
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot>, io::Error> {
        Ok(self.snapshots.current())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Member;

    fn with_member(record: &mut AppliedRecord, id: NodeId, disk: u128) {
        let member = Member { storage: StorageId(disk), ..Member::default() };
        let members = Members { voters: vec![BTreeSet::from([id])], nodes: [(id, member)].into() };
        record.change_members(members, StoredLogId { term: 1, index: id });
    }

    #[test]
    fn the_first_disk_is_stored_from_its_format_on_and_outlasts_its_member() {
        let mut record = AppliedRecord::default();
        with_member(&mut record, 1, 77);
        record.raise_format(gate::KEEPS_FIRST_DISK.format() - 1);
        assert_eq!(record.first_disk, None);

        record.raise_format(gate::KEEPS_FIRST_DISK.format());
        with_member(&mut record, 2, 88);
        record.raise_format(gate::KEEPS_FIRST_DISK.format() + 1);
        let applied = Applied { index: 2, now_ms: 0, record: record.encode() };
        assert!(applied.record.ends_with(&[1, 0, 1, 77]));
        assert_eq!(AppliedRecord::decode(&applied).ok(), Some(record));
    }
}
