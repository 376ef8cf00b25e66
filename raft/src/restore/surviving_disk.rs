//! Reads the disk of a stopped node, as the source of a disaster recovery.

use std::io;
use std::ops::RangeInclusive;
use std::sync::Arc;

use mesto_storage::{Engine, Log, LogOptions, State, StateOptions};
use openraft::EntryPayload;

use super::{PIECE_BYTES, RestoreError, next_index};
use crate::codec;
use crate::identity::{stored, stored_format};
use crate::log_store::get_vote;
use crate::state_machine::AppliedRecord;
use crate::types::{Address, ClusterId, Entry, Members, NodeId, StoredLogId, decode_entry};

/// The cluster data on a stopped node's disk. Opening it changes nothing that starting the node
/// would not.
pub struct SurvivingDisk {
    pub(super) log: Log,
    pub(super) state: State,
    record: AppliedRecord,
    node: Option<NodeId>,
    pub(super) cluster: Option<ClusterId>,
    /// The term of the node's last vote.
    pub(super) term: u64,
    pub(super) format: u32,
}

/// How much of its cluster's history a surviving disk holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SurvivingDiskInfo {
    pub node: Option<NodeId>,
    pub cluster: Option<String>,
    /// The applied index of the stored state. The cluster's history up to here is committed and
    /// complete.
    pub applied: u64,
    /// The term and index of the log's last entry. Entries after `applied` may or may not have been
    /// acknowledged; entries after this one never reached this disk. Of several nodes, the most
    /// complete has the greatest term, and then the greatest index.
    pub last: (u64, u64),
    /// The newest term that the node knew.
    pub term: u64,
    /// The newest membership on this disk: each member with its address, and whether it votes.
    pub members: Vec<(NodeId, Address, bool)>,
}

impl SurvivingDisk {
    /// Opens what `engine` holds in one of these formats.
    ///
    /// # Errors
    /// Fails if the log or the state cannot be read, if they do not belong together, or if their
    /// format is unsupported.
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
        let newest = self.newest_members()?;
        let members = newest.nodes.iter().map(|(id, member)| {
            let address = Address { peer: member.peer.clone(), http: member.http.clone() };
            let is_voter = newest.voters.iter().any(|voters| voters.contains(id));
            (*id, address, is_voter)
        });

        Ok(SurvivingDiskInfo {
            node: self.node,
            cluster: self.cluster.map(|cluster| cluster.to_string()),
            applied: self.state.applied().index,
            last: self.last_log_id().map(|id| (id.term, id.index))?,
            term: self.term,
            members: members.collect(),
        })
    }

    /// The last membership in the entries after the stored state, or else that of the state.
    fn newest_members(&self) -> io::Result<Members> {
        let mut members = self.record.members().clone();
        let mut from = next_index(&self.state)?;
        while let Some(entries) = self.next_entries(&mut from)? {
            for entry in entries {
                if let EntryPayload::Membership(newer) = entry.payload {
                    members = Members::from_membership(&newer);
                }
            }
        }
        Ok(members)
    }

    /// The last entry on this disk, in the log or only in the state: an installed snapshot is ahead
    /// of the log until that is purged. It is zero if there is none.
    fn last_log_id(&self) -> io::Result<StoredLogId> {
        let zero = StoredLogId { term: 0, index: 0 };
        let applied = self.record.log_id.unwrap_or(zero);
        let logged = self.last_logged()?.unwrap_or(zero);
        Ok(if applied.index > logged.index { applied } else { logged })
    }

    /// The last entry of the log, or the last purged one if the log is empty.
    fn last_logged(&self) -> io::Result<Option<StoredLogId>> {
        let (last, purge_mark) = self.log.last_and_purge_mark();
        if let Some(record) = last {
            let entry = decode_entry(record.index, &record.bytes).map_err(io::Error::other)?;
            return Ok(Some(entry.log_id.into()));
        }

        purge_mark.map(|mark| codec::decode(&mark)).transpose().map_err(io::Error::other)
    }

    /// Reads some entries from index `from` on, and moves `from` behind them. Returns `None` after
    /// the last.
    pub(super) fn next_entries(&self, from: &mut u64) -> io::Result<Option<Vec<Entry>>> {
        let records = self.log.read(*from, u64::MAX, PIECE_BYTES).map_err(io::Error::other)?;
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
