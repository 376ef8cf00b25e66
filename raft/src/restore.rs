//! Restore and disaster recovery: creates a new cluster from what is left of a lost one.
//!
//! The source is a backup, an archive, or one surviving disk.
//!
//! ```text
//!   backup ────────────────────┐  state    ┌────────────┐  snapshot   ┌───────────────┐
//!   archive: base, segments ───┼─────────► │ 1st target │ ──────────► │ other targets │
//!   surviving disk: state and ─┘  entries  └────────────┘             └───────────────┘
//!   the log entries after it
//! ```
//!
//! A target is the empty store of a future node. In the end each holds the same state, at the same
//! index, with the same members, and nothing in its log. Once started, they elect a leader and go
//! on.
//!
//! # What is new, and why
//! - **The cluster's id and the disks' ids.** Peers refuse frames of another cluster, so the
//!   remains of the old cluster can never mix with the new one, even where node ids and addresses
//!   are the same.
//! - **The members**, and with them the list of removed node ids, which is empty again: a node id
//!   means something only in its cluster.
//! - **The index.** The old cluster may have gone on after the backup, or beyond what is left of
//!   it, and whatever it numbered by the log (ids of bookings and sessions, positions in event
//!   streams) may be remembered by somebody. The new log therefore begins at least [`INDEX_LEAP`]
//!   further, so that no index means two things.
//!
//! The format stays. Unless the application adjusts it, the state is not changed: its digest
//! afterwards is that of the backup. From a surviving disk, the entries behind the stored state are
//! applied first, all of them: an entry on one disk may have been on a quorum's, and so
//! acknowledged, and one that was not may be applied, too, because its proposer was never told that
//! it would not be.
//!
//! # Not here
//! Whether the old cluster is really gone, which nobody can know from one disk. The caller decides
//! the new cluster's [`Place`].

pub(crate) mod compact;
mod old_cluster;
mod surviving_disk;
mod target;

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use mesto_storage::snapshot::read_header;
use mesto_storage::{Engine, SnapshotFiles, SnapshotReader, State, StorageError};
use thiserror::Error;

pub use self::old_cluster::OldCluster;
pub use self::surviving_disk::{SurvivingDisk, SurvivingDiskInfo};
use self::target::OpenTarget;
use crate::app::App;
use crate::backup::Provenance;
use crate::blocking::Blocking;
use crate::generation::Family;
use crate::history::{Ancestor, History, INDEX_LEAP, MemberList, Predecessor};
use crate::runtime::random_u128;
use crate::segment::LogSegment;
use crate::state_machine::{AppliedRecord, StateMachine};
use crate::types::{Address, ClusterId, Member, Members, NodeId, StorageId, StoredLogId};

/// How much further than [`INDEX_LEAP`] the new log may begin. How far follows from the new cluster's id, so that two clusters
/// which were restored from the same state do not give the same index to different things.
const INDEX_SPREAD: u64 = 1 << 40;
/// The highest index that a restore goes on from, so that indexes stay far from overflowing.
const MAX_INDEX: u64 = 1 << 47;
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

/// Where the state of the new cluster comes from.
pub enum RestoreSource {
    Backup(Arc<dyn SnapshotReader>),
    /// A backup, and the entries after it up to index `last`. The segments are in order and may
    /// overlap.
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
    /// Decides the place of a new cluster that is no copy.
    pub decide: Box<dyn FnOnce(OldCluster) -> BoxFuture<'static, Place> + Send>,
}

/// The place of a restored cluster beside the old one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// It takes the old cluster's place, with a generation of this number. With `must_check`, it
    /// writes nothing until the application has [checked](crate::Node::pass_check) its archive.
    Successor { generation: u64, must_check: bool },
    /// It holds, because the old cluster runs.
    Beside,
    /// It is for a drill.
    Copy,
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

/// The outcome of a restore.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restored {
    pub cluster: String,
    /// The id of the cluster that it was restored from.
    pub old_cluster: String,
    /// The last index of the old cluster that the state contains.
    pub old_index: u64,
    /// The index after which the new cluster's log begins.
    pub index: u64,
    /// The digest of the old cluster's state, in hexadecimal.
    pub digest: String,
    /// The old cluster's time, in milliseconds since the epoch.
    pub old_time_ms: u64,
    /// A cluster that is recovered from a copy is one too.
    pub place: Place,
    /// `None` if the old cluster had no members.
    pub family: Option<Family>,
    /// The peer addresses of earlier clusters that the new one claims and has no node at. Empty if
    /// it runs at other addresses.
    pub inherited_addresses: BTreeSet<String>,
}

/// What a source says about its cluster before the state is read.
struct SourceCluster {
    id: ClusterId,
    format: u32,
    history: History,
}

impl SourceCluster {
    fn read(source: &RestoreSource) -> io::Result<Self> {
        match source {
            RestoreSource::Backup(base) | RestoreSource::Archive { base, .. } => {
                let header = read_header(base.as_ref()).map_err(io::Error::other)?;
                let (provenance, predecessors) = Provenance::decode(&header.caller)?;
                Ok(Self {
                    id: provenance.cluster.unwrap_or(ClusterId(0)),
                    format: provenance.format,
                    history: History { ancestor: None, predecessors },
                })
            }
            RestoreSource::SurvivingDisk(survivor) => Ok(Self {
                id: survivor.cluster.unwrap_or(ClusterId(0)),
                format: survivor.format,
                history: History::load(&survivor.log)?,
            }),
        }
    }
}

/// Creates a new cluster of the nodes in `targets` from the state of `source`. `app` must run the
/// old cluster's format. A restore on trial needs no `options`. When this returns, everything is
/// durable.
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

    let source_cluster = SourceCluster::read(&source)?;
    let source_format = source_cluster.format;
    if !app.formats().contains(&source_format) {
        return Err(RestoreError::Unfit(format!("this build cannot run format {source_format}")));
    }

    // The old cluster's state is rebuilt in the first target.
    let first = OpenTarget::open(first, cluster, source_format, blocking).await?;
    let (mut machine, voted_term) = rebuild_state(source, &first, &app).await?;
    let old_record = AppliedRecord::decode(&first.state.applied())?;

    // The replayed entries may have raised the format, and a disk records a format before any
    // snapshot in it.
    let format = source_format.max(old_record.format());
    first.identity.raise_format(format).await.map_err(io::Error::from)?;

    // The digest and the time are read while the state is still the old cluster's.
    let old_log_id = old_record.log_id.unwrap_or(StoredLogId { term: 0, index: 0 });
    let begin = log_beginning(cluster, old_log_id, voted_term)?;
    let digest = first.state.digest().to_string();
    let old_time_ms = first.state.applied().now_ms;

    // The state becomes the new cluster's.
    let reset_time_ms = match &options {
        Some(options) if options.reset_time => Some(options.now_ms),
        _ => None,
    };
    let mut history = History::default();
    let mut place = Place::Copy;
    let old_members = old_record.members();
    let family = History::default().family(old_record.first_disk, &old_members.nodes);
    if let Some(options) = options {
        history = new_history(&options, &source_cluster, old_log_id.index, old_members, &members);
        if !history.is_copy()
            && let Some(family) = family
        {
            let members = old_members.nodes.clone();
            place = (options.decide)(OldCluster { id: source_cluster.id, family, members }).await;
        }
    }
    let inherited_addresses = history.inherited_addresses(&members.nodes);
    machine.begin_new_cluster(begin, members, reset_time_ms).await?;

    // The other targets get it as a snapshot.
    let snapshot = write_snapshot(&machine, begin, &history).await?;
    for target in targets {
        let other = OpenTarget::open(target, cluster, format, blocking).await?;
        other.import_snapshot(Arc::clone(&snapshot)).await?;
        other.finish(begin, &history, place).await?;
    }
    first.finish(begin, &history, place).await?;

    Ok(Restored {
        cluster: cluster.to_string(),
        old_cluster: source_cluster.id.to_string(),
        old_index: old_log_id.index,
        index: begin.index,
        digest,
        old_time_ms,
        place,
        family,
        inherited_addresses,
    })
}

/// Imports the state of `source` into `target`, and applies the entries that follow it.
///
/// Returns the state machine, and the term of the source's last vote. Only a surviving disk has
/// one; otherwise it is 0.
async fn rebuild_state(
    source: RestoreSource,
    target: &OpenTarget,
    app: &Arc<dyn App>,
) -> Result<(StateMachine, u64), RestoreError> {
    match source {
        RestoreSource::Backup(base) => {
            target.import_snapshot(base).await?;
            Ok((target.state_machine(app)?, 0))
        }
        RestoreSource::Archive { base, segments, last } => {
            target.import_snapshot(base).await?;
            let mut machine = target.state_machine(app)?;
            replay_segments(&mut machine, &target.state, segments, last).await?;
            Ok((machine, 0))
        }
        RestoreSource::SurvivingDisk(survivor) => {
            target.copy_state(&survivor.state).await?;
            let mut machine = target.state_machine(app)?;

            let mut from = next_index(&target.state)?;
            while let Some(entries) = survivor.next_entries(&mut from)? {
                machine.replay(entries).await?;
            }
            Ok((machine, survivor.term))
        }
    }
}

/// The log id after which the log of the new `cluster` begins: in a later term than the source
/// knows, and far beyond its index.
fn log_beginning(
    cluster: ClusterId,
    old: StoredLogId,
    voted_term: u64,
) -> Result<StoredLogId, RestoreError> {
    if old.index > MAX_INDEX {
        return Err(RestoreError::Unfit(format!("index {} is too great to go on from", old.index)));
    }

    let spread = u64::try_from(cluster.0 % u128::from(INDEX_SPREAD)).unwrap_or_default();
    Ok(StoredLogId { term: old.term.max(voted_term) + 1, index: old.index + INDEX_LEAP + spread })
}

/// The history of a cluster of `new_members` that is restored from `source` at `old_index`.
fn new_history(
    options: &RestoreOptions,
    source: &SourceCluster,
    old_index: u64,
    old_members: &Members,
    new_members: &Members,
) -> History {
    let mut history = History {
        ancestor: Some(Ancestor {
            cluster: source.id.to_string(),
            index: old_index,
            restored_at_ms: options.now_ms,
            is_copy: options.is_copy || source.history.is_copy(),
        }),
        predecessors: vec![Predecessor { cluster: source.id, members: old_members.nodes.clone() }],
    };

    // Other clusters may have run at the new members' addresses: those that the machines have
    // listed, and the source's own predecessors.
    let listed = options.member_lists.iter().cloned().flat_map(MemberList::into_clusters);
    history.inherit(listed.chain(source.history.predecessors.clone()), &new_members.nodes);
    history
}

/// Writes a snapshot file of the new cluster's first state, which is at `begin`, and returns its
/// reader.
async fn write_snapshot(
    machine: &StateMachine,
    begin: StoredLogId,
    history: &History,
) -> io::Result<Arc<dyn SnapshotReader>> {
    // The file's header names the predecessors.
    machine.snapshots.predecessors.lock().clone_from(&history.predecessors);
    machine.snapshots.take().await?;

    let file = machine.snapshots.file(Some(begin.into())).await?;
    if file.meta.last_log_id != Some(begin.into()) {
        return Err(io::Error::other("no snapshot of the new state was built"));
    }
    Ok(file.reader)
}

/// Applies the entries up to index `last` that `state` lacks, and compares the digests that the
/// segments record.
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

        // Segments may overlap, but must leave no gap.
        let segment = match segments.next().transpose()? {
            Some(segment) if segment.first() <= next => segment,
            _ => return Err(RestoreError::Unfit(format!("the archive has no entry {next}"))),
        };
        let mut entries = segment.decode_entries()?;
        entries.retain(|entry| (next..=last).contains(&entry.log_id.index));
        machine.replay(entries).await?;

        // A segment's digest is that of the state after its last entry.
        let index = state.applied().index;
        if segment.last() == index
            && let Some(recorded) = segment.digest
            && recorded != state.digest().to_bytes()
        {
            return Err(RestoreError::Unfit(format!(
                "the replayed state differs from the one that the cluster had at index {index}"
            )));
        }
    }
}

/// The index of the first entry that a state does not contain. A log begins at 0.
fn next_index(state: &State) -> io::Result<u64> {
    let applied = AppliedRecord::decode(&state.applied())?.log_id;
    Ok(applied.map_or(0, |id| id.index + 1))
}

/// The membership of the new cluster, in which every target votes.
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
