//! Restore and disaster recovery: creates a new cluster from a backup, from an archive, or from one surviving disk of a lost cluster.
//!
//! ```text
//!   backup ────────────────────┐  state    ┌────────────┐  snapshot   ┌───────────────┐
//!   archive: base, segments ───┼─────────► │ 1st target │ ──────────► │ other targets │
//!   surviving disk: state and ─┘  entries  └────────────┘             └───────────────┘
//!   the log entries after it
//! ```
//!
//! A target is the empty store of a node that is to be. In the end each holds the same state, at the same index, with the
//! same members, and nothing in its log; started, they elect a leader and go on. Nothing here speaks to another node.
//!
//! # What is new, and why
//! - **The cluster's id and the disks' ids.** Peers refuse frames of another cluster, so what is left of the old one and
//!   the new one can never take part in each other, even where numbers and addresses of nodes are the same.
//! - **The members**, and with them the list of removed numbers, which is empty again: a number means something only in
//!   its cluster.
//! - **The index.** The old cluster may have gone on after the backup, or beyond what is left of it, and whatever it
//!   numbered by the log (ids of bookings and sessions, positions in event streams) may be remembered by somebody. The new
//!   log therefore begins at least [`INDEX_LEAP`] further, so that no index means two things.
//!
//! The format stays. Unless the application adjusts it, the state is not changed: its digest afterwards is that of the
//! backup. From a surviving disk, the entries behind the stored state are applied first, all of them: an entry on one
//! disk may have been on a quorum's, and so acknowledged, and one that was not may be applied, too, because its
//! proposer was never told that it would not be.
//!
//! # Not here
//! Whether the old cluster is really gone, which nobody can know from one disk. Each target records the old cluster's addresses
//! (see [`crate::history`]), and its node asks there before it serves.

pub(crate) mod compact;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::ops::RangeInclusive;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use mesto_storage::snapshot::{SnapshotRestore, read_header};
use mesto_storage::{
    Engine, Import, Log, LogOptions, ReadSnapshot, SnapshotFiles, SnapshotReader, State,
    StateOptions, StorageError,
};
use openraft::EntryPayload;
use openraft::storage::RaftLogStorage;
use thiserror::Error;
use tokio::task::JoinHandle;

use crate::app::App;
use crate::backup::Provenance;
use crate::blocking::Blocking;
use crate::codec;
use crate::history::{Ancestor, History, MemberList, Predecessor};
use crate::identity::{Identity, set_state_format, stored, stored_format};
use crate::log_store::{LogStore, completed, get_vote};
use crate::runtime::random_u128;
use crate::segment::LogSegment;
use crate::state_machine::{AppliedRecord, StateMachine};
use crate::types::{
    Address, ClusterId, Entry, Member, Members, NodeId, StorageId, StoredLogId, Vote, decode_entry,
};
use crate::writers::run_writer;

/// How far beyond the old state's index the new log begins at the least: more than any cluster writes between two backups.
pub const INDEX_LEAP: u64 = 1_000_000_000;
/// How much further it may begin. How far follows from the new cluster's id, so that two clusters which were restored from the same
/// state do not give the same index to different things.
const INDEX_SPREAD: u64 = 1 << 40;
/// No log may come near what an index can be.
const INDEX_MAX: u64 = 1 << 47;
/// The number of bytes read from a log or a read snapshot at a time.
const PIECE_BYTES: usize = 1 << 20;

/// The empty store of one node of the new cluster.
pub struct RestoreTarget {
    pub id: NodeId,
    pub address: Address,
    /// The incarnation of its disk.
    pub storage_id: StorageId,
    /// Its store, which must be empty.
    pub engine: Arc<dyn Engine>,
    pub snapshots: Arc<dyn SnapshotFiles>,
}

pub enum RestoreSource {
    Backup(Arc<dyn SnapshotReader>),
    /// A backup, and the entries after it up to index `last`. The segments are in order and may overlap.
    Archive {
        base: Arc<dyn SnapshotReader>,
        segments: Box<dyn Iterator<Item = io::Result<LogSegment>> + Send>,
        last: u64,
    },
    SurvivingDisk(Box<SurvivingDisk>),
}

/// The circumstances of a restore whose result is meant to run.
pub struct RestoreOptions {
    /// The wall clock, in milliseconds since the epoch.
    pub now_ms: u64,
    /// Whether the new cluster's time is to be no later than `now_ms`.
    pub reset_time: bool,
    /// Whether the new cluster is a copy for a drill.
    pub is_copy: bool,
    /// The lists that the targets' machines have kept. They may be newer than the source.
    pub member_lists: Vec<MemberList>,
}

/// Why no cluster was restored.
#[derive(Debug, Error)]
pub enum RestoreError {
    #[error(transparent)]
    Storage(#[from] StorageError),
    #[error("reading what is stored: {0}")]
    Io(#[from] io::Error),
    /// The source is readable, but unsuitable.
    #[error("{0}")]
    Unfit(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restored {
    pub cluster: String,
    /// The last index of the old cluster that the state contains.
    pub old_index: u64,
    /// The index that its own log begins behind.
    pub index: u64,
    /// The digest of the old cluster's state, in hexadecimal.
    pub digest: String,
    /// The old cluster's time, in milliseconds since the epoch.
    pub old_time_ms: u64,
    /// Whether it is a copy for a drill. A cluster that is recovered from a copy is one too.
    pub is_copy: bool,
    /// The peer addresses of earlier clusters that the new one claims and has no node at. Empty if it runs at other addresses.
    pub inherited_addresses: BTreeSet<String>,
}

/// The cluster data on a stopped node's disk. Opening it changes nothing that starting the node would not.
pub struct SurvivingDisk {
    log: Log,
    state: State,
    record: AppliedRecord,
    node: Option<NodeId>,
    cluster: Option<ClusterId>,
    term: u64,
    format: u32,
}

/// How much of its cluster's history a surviving disk holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SurvivingDiskInfo {
    pub node: Option<NodeId>,
    pub cluster: Option<String>,
    /// The applied index of the stored state. The cluster's history up to here is committed and complete.
    pub applied: u64,
    /// The term and index of the log's last entry. Entries after `applied` may or may not have been acknowledged;
    /// entries after this one never reached this disk. Of several nodes, the most complete has the greatest term, and
    /// then the greatest index.
    pub last: (u64, u64),
    /// The newest term that the node knew.
    pub term: u64,
    /// The members by the newest word that is here, each with its address, and whether it votes.
    pub members: Vec<(NodeId, Address, bool)>,
}

impl SurvivingDisk {
    /// Opens what `engine` holds in one of these formats.
    ///
    /// # Errors
    /// Fails if the log or the state cannot be read, if they do not belong together, or if their format is unsupported.
    pub fn open(
        engine: Arc<dyn Engine>,
        formats: &RangeInclusive<u32>,
    ) -> Result<Self, RestoreError> {
        // Both writers are dropped: nothing is written here any more.
        let (log, _) = Log::open(Arc::clone(&engine), LogOptions::default())?;
        let format =
            stored_format(&log, formats).map_err(|error| RestoreError::Unfit(error.to_string()))?;
        let (state, _) = State::open(engine, &log, StateOptions::default())?;
        let record = AppliedRecord::decode(&state.applied())?;
        let (node, cluster) = stored(&log).map_err(io::Error::from)?;
        let term = get_vote(&log)?.map_or(0, |vote| vote.leader_id.term);
        let survivor = Self { log, state, record, node, cluster, term, format };
        if survivor.cluster.is_none() {
            return Err(RestoreError::Unfit(
                "this disk has never belonged to a cluster".to_owned(),
            ));
        }
        Ok(survivor)
    }

    /// Summarizes what the disk holds.
    pub fn info(&self) -> io::Result<SurvivingDiskInfo> {
        let mut members = self.record.members().clone();
        let mut from = next_index(&self.state)?;
        while let Some(entries) = self.entries(&mut from)? {
            for entry in entries {
                if let EntryPayload::Membership(newer) = entry.payload {
                    members = Members::from_membership(&newer);
                }
            }
        }
        let votes = |id: &NodeId| members.voters.iter().any(|voters| voters.contains(id));
        let address =
            |member: &Member| Address { peer: member.peer.clone(), http: member.http.clone() };
        Ok(SurvivingDiskInfo {
            node: self.node,
            cluster: self.cluster.map(|cluster| cluster.to_string()),
            applied: self.state.applied().index,
            last: self.last()?,
            term: self.term,
            members: members
                .nodes
                .iter()
                .map(|(id, member)| (*id, address(member), votes(id)))
                .collect(),
        })
    }

    /// Term and index of the last entry that is here, be it in the log or only in the state: a snapshot that was installed
    /// is ahead of the log until this is purged.
    fn last(&self) -> io::Result<(u64, u64)> {
        let applied = self.record.log_id.map_or((0, 0), |id| (id.term, id.index));
        let logged = self.last_logged()?;
        Ok(if applied.1 > logged.1 { applied } else { logged })
    }

    fn last_logged(&self) -> io::Result<(u64, u64)> {
        let (last, purged) = self.log.last_and_purge_mark();
        if let Some(record) = last {
            let entry = decode_entry(record.index, &record.bytes).map_err(io::Error::other)?;
            return Ok((*entry.log_id.leader_id, entry.log_id.index));
        }
        let purged: Option<StoredLogId> =
            purged.map(|mark| codec::decode(&mark)).transpose().map_err(io::Error::other)?;
        Ok(purged.map_or((0, 0), |id| (id.term, id.index)))
    }

    /// The next entries from `from` on, which is moved behind them; `None` after the last.
    fn entries(&self, from: &mut u64) -> io::Result<Option<Vec<Entry>>> {
        let records = self.log.read(*from, u64::MAX, PIECE_BYTES);
        let records = records.map_err(io::Error::other)?;
        let Some(last) = records.last() else {
            return Ok(None);
        };
        if records[0].index != *from {
            return Err(io::Error::other(format!(
                "the log has no entry {from}, which the state needs next"
            )));
        }
        *from = last.index + 1;
        let entries = records
            .into_iter()
            .map(|record| decode_entry(record.index, &record.bytes).map_err(io::Error::other));
        entries.collect::<io::Result<_>>().map(Some)
    }
}

/// Creates a new cluster of the nodes in `targets` from the state of `source`. `app` must run the old
/// cluster's format. A restore on trial needs no `options`. When this returns, everything is durable.
///
/// # Errors
/// Fails if a store cannot be read or written. The targets are then unusable.
pub fn restore(
    source: RestoreSource,
    targets: Vec<RestoreTarget>,
    app: Arc<dyn App>,
    blocking: Blocking,
    options: Option<RestoreOptions>,
) -> BoxFuture<'static, Result<Restored, RestoreError>> {
    Box::pin(restore_cluster(source, targets, app, blocking, options))
}

async fn restore_cluster(
    source: RestoreSource,
    targets: Vec<RestoreTarget>,
    app: Arc<dyn App>,
    blocking: Blocking,
    options: Option<RestoreOptions>,
) -> Result<Restored, RestoreError> {
    let cluster = ClusterId(random_u128());
    let members = members_of(&targets);
    let mut targets = targets.into_iter();
    let first = targets
        .next()
        .ok_or_else(|| RestoreError::Unfit("a cluster needs a node to begin with".to_owned()))?;
    let (format, old_cluster, old_history) = match &source {
        RestoreSource::Backup(base) | RestoreSource::Archive { base, .. } => {
            let header = read_header(base.as_ref()).map_err(io::Error::other)?;
            let (from, predecessors) = Provenance::decode(&header.caller)?;
            let history = History { ancestor: None, predecessors };
            (from.format, from.cluster, history)
        }
        RestoreSource::SurvivingDisk(survivor) => {
            let history = History::load(&survivor.log).map_err(io::Error::from)?;
            (survivor.format, survivor.cluster, history)
        }
    };
    if !app.formats().contains(&format) {
        return Err(RestoreError::Unfit(format!("this build cannot run format {format}")));
    }
    let first = OpenTarget::open(first, cluster, format, blocking).await?;
    let (mut machine, term) = match source {
        RestoreSource::Backup(base) => {
            first.import_snapshot(base).await?;
            (first.machine(&app)?, 0)
        }
        RestoreSource::Archive { base, segments, last } => {
            first.import_snapshot(base).await?;
            let mut machine = first.machine(&app)?;
            replay_segments(&mut machine, &first.state, segments, last).await?;
            (machine, 0)
        }
        RestoreSource::SurvivingDisk(survivor) => {
            first.copy(&survivor).await?;
            let mut machine = first.machine(&app)?;
            let mut from = next_index(&first.state)?;
            while let Some(entries) = survivor.entries(&mut from)? {
                machine.replay(entries).await?;
            }
            (machine, survivor.term)
        }
    };
    let record = AppliedRecord::decode(&first.state.applied())?;
    // The replayed entries may have raised the format, and a disk records a format before any snapshot in it.
    let format = format.max(record.format());
    let raised = first.identity.raise_format(format).await;
    raised.map_err(io::Error::from)?;
    let old = record.log_id.unwrap_or(StoredLogId { term: 0, index: 0 });
    if old.index > INDEX_MAX {
        return Err(RestoreError::Unfit(format!("index {} is too great to go on from", old.index)));
    }
    let further = cluster.0 % u128::from(INDEX_SPREAD);
    let begin = StoredLogId {
        term: old.term.max(term) + 1,
        index: old.index + INDEX_LEAP + u64::try_from(further).unwrap_or_default(),
    };
    let digest = first.state.digest().to_string();
    let old_time_ms = first.state.applied().now_ms;
    let reset_time_ms = options.as_ref().filter(|it| it.reset_time).map(|it| it.now_ms);
    let mut history = History::default();
    if let Some(options) = options {
        let cluster = old_cluster.unwrap_or(ClusterId(0));
        history.ancestor = Some(Ancestor {
            cluster: cluster.to_string(),
            index: old.index,
            restored_at_ms: options.now_ms,
            is_copy: options.is_copy || old_history.ancestor.is_some_and(|it| it.is_copy),
        });
        history.predecessors.push(Predecessor { cluster, members: record.members().nodes.clone() });
        let listed = options.member_lists.into_iter();
        let listed = listed.flat_map(MemberList::into_clusters);
        history.inherit(listed.chain(old_history.predecessors), &members.nodes);
    }
    let inherited_addresses = history.inherited_addresses(&members.nodes);
    machine.begin_new_cluster(begin, members, reset_time_ms).await?;
    machine.snapshots.predecessors.lock().clone_from(&history.predecessors);
    machine.snapshots.take().await?;
    let snapshot = machine.snapshots.file(Some(begin.into())).await?;
    if snapshot.meta.last_log_id != Some(begin.into()) {
        return Err(RestoreError::Io(io::Error::other("no snapshot of the new state was built")));
    }
    for target in targets {
        let open = OpenTarget::open(target, cluster, format, blocking).await?;
        open.import_snapshot(Arc::clone(&snapshot.reader)).await?;
        open.finish(begin, &history).await?;
    }
    first.finish(begin, &history).await?;
    Ok(Restored {
        cluster: cluster.to_string(),
        old_index: old.index,
        index: begin.index,
        digest,
        old_time_ms,
        is_copy: history.ancestor.is_some_and(|it| it.is_copy),
        inherited_addresses,
    })
}

/// Applies the entries up to index `last` that `state` lacks, and compares the digests that the segments record.
async fn replay_segments(
    machine: &mut StateMachine,
    state: &State,
    mut segments: Box<dyn Iterator<Item = io::Result<LogSegment>> + Send>,
    last: u64,
) -> Result<(), RestoreError> {
    loop {
        let next = next_index(state)?;
        if next > last {
            return Ok(());
        }
        let segment = segments.next().transpose()?;
        let segment = segment
            .filter(|segment| segment.first() <= next)
            .ok_or_else(|| RestoreError::Unfit(format!("the archive has no entry {next}")))?;
        let mut entries = segment.decode_entries()?;
        entries.retain(|entry| (next..=last).contains(&entry.log_id.index));
        machine.replay(entries).await?;
        let index = state.applied().index;
        let recorded = segment.digest.filter(|_| segment.last() == index);
        if recorded.is_some_and(|digest| digest != state.digest().to_bytes()) {
            return Err(RestoreError::Unfit(format!(
                "the replayed state differs from the one that the cluster had at index {index}"
            )));
        }
    }
}

/// The index of the first entry that a state does not contain. The first of a log is 0.
fn next_index(state: &State) -> io::Result<u64> {
    let applied = AppliedRecord::decode(&state.applied())?.log_id;
    Ok(applied.map_or(0, |id| id.index + 1))
}

fn members_of(targets: &[RestoreTarget]) -> Members {
    let member = |target: &RestoreTarget| Member {
        peer: target.address.peer.clone(),
        http: target.address.http.clone(),
        storage: target.storage_id,
    };
    let nodes: BTreeMap<NodeId, Member> =
        targets.iter().map(|target| (target.id, member(target))).collect();
    let voters: BTreeSet<NodeId> = nodes.keys().copied().collect();
    Members { voters: vec![voters], nodes }
}

struct OpenTarget {
    target: RestoreTarget,
    identity: Identity,
    log: Log,
    state: State,
    blocking: Blocking,
    writers: Vec<JoinHandle<()>>,
}

impl OpenTarget {
    async fn open(
        target: RestoreTarget,
        cluster: ClusterId,
        format: u32,
        blocking: Blocking,
    ) -> Result<Self, RestoreError> {
        let (log, writer) = Log::open(Arc::clone(&target.engine), LogOptions::default())?;
        let log_writer = run_writer(writer, blocking, || 0..=0);
        let (state, writer) =
            State::open(Arc::clone(&target.engine), &log, StateOptions::default())?;
        let state_writer = run_writer(writer, blocking, || 1..=1);
        let failed = |error: &dyn std::fmt::Display| RestoreError::Unfit(error.to_string());
        let identity = Identity::open(
            log.clone(),
            target.id,
            target.storage_id,
            format..=format,
            Box::new(drop),
        )
        .await
        .map_err(|error| failed(&error))?;
        set_state_format(&state, format);
        if state.applied().index > 0 || log.last().is_some() || identity.cluster().is_some() {
            return Err(RestoreError::Unfit(format!(
                "the store of node {} is not empty",
                target.id
            )));
        }
        identity.join(cluster).await.map_err(|error| failed(&error))?;
        Ok(Self {
            target,
            identity,
            log,
            state,
            blocking,
            writers: log_writer.into_iter().chain(state_writer).collect(),
        })
    }

    fn machine(&self, app: &Arc<dyn App>) -> io::Result<StateMachine> {
        let (machine, _) = StateMachine::open(
            self.state.clone(),
            &self.log,
            Arc::clone(app),
            Arc::clone(&self.target.snapshots),
            self.blocking,
            self.identity.own_cluster(),
        )?;
        Ok(machine)
    }

    /// Takes in a whole snapshot.
    async fn import_snapshot(&self, reader: Arc<dyn SnapshotReader>) -> Result<(), RestoreError> {
        let job = SnapshotRestore::new(reader, &self.state)?;
        self.blocking.run(job, SnapshotRestore::step).await??;
        Ok(())
    }

    async fn copy(&self, survivor: &SurvivingDisk) -> Result<(), RestoreError> {
        let snapshot = survivor.state.read_snapshot();
        let copy = StateCopy { import: Some(self.state.import()?), snapshot };
        self.blocking.run(copy, StateCopy::step).await??;
        Ok(())
    }

    /// Lets the log begin behind `begin`, whose term is the one that the node knows, and makes everything durable.
    async fn finish(self, begin: StoredLogId, history: &History) -> Result<(), RestoreError> {
        history.store(&self.log).await.map_err(io::Error::from)?;
        let mut store =
            LogStore::new(self.log.clone(), self.state.clone(), PIECE_BYTES, self.target.id);
        store.save_vote(&Vote::new(begin.term, self.target.id)).await?;
        store.purge(begin.into()).await?;
        completed(|done| self.state.persist(done)).await.map_err(io::Error::from)?;
        self.state.flush()?;
        for writer in self.writers {
            writer.abort();
        }
        Ok(())
    }
}

/// A page-by-page copy of one state into another.
struct StateCopy {
    snapshot: ReadSnapshot,
    import: Option<Import>,
}

impl StateCopy {
    fn step(&mut self) -> Result<bool, StorageError> {
        let Some(import) = self.import.as_mut() else {
            return Ok(true);
        };
        if let Some(page) = self.snapshot.next_page(PIECE_BYTES)? {
            import.put_page(page)?;
            return Ok(false);
        }
        let import = self.import.take().expect("it was there a moment ago");
        import.finish(self.snapshot.applied().clone(), self.snapshot.digest())?;
        Ok(true)
    }
}
