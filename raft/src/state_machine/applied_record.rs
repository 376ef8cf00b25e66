//! The applied record: the state's own metadata, committed together with the application's data.

use std::collections::BTreeSet;
use std::io;

use mesto_storage::{Applied, MAX_APPLIED_RECORD_BYTES};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::admissions::{AdmissionChange, Admissions};
use crate::codec;
use crate::gate;
use crate::types::{
    FIRST_FORMAT, LogId, Member, Members, NodeId, SnapshotMeta, StorageId, StoredLogId,
    StoredMembership,
};

/// The state's metadata, stored beside the application's data. It is part of every snapshot.
///
/// The first format has only the first four fields, and their bytes must not change. So the others
/// are skipped by serde, and are encoded behind them as optional parts, in this order: the format,
/// the admissions, their replacements, the first disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AppliedRecord {
    /// The last entry that was applied.
    pub(crate) log_id: Option<StoredLogId>,
    /// The entry that `members` comes from.
    membership_log_id: Option<StoredLogId>,
    members: Members,
    /// Every former member. Node ids are never reused.
    removed: BTreeSet<NodeId>,
    /// The active format, once it is later than the first.
    #[serde(skip)]
    raised_to: Option<u32>,
    #[serde(skip)]
    pub(crate) admissions: Admissions,
    /// The disk of the first member when [`gate::KEEPS_FIRST_DISK`] began. Every restore keeps it,
    /// so related clusters recognise each other by it, whatever members they have by now.
    #[serde(skip)]
    pub(crate) first_disk: Option<StorageId>,
}

impl AppliedRecord {
    pub(crate) fn decode(applied: &Applied) -> Result<Self, io::Error> {
        if applied.record.is_empty() {
            return Ok(Self::default());
        }

        let mut rest = &applied.record[..];
        let mut record: Self = decode_part(&mut rest)?;

        // The bytes may end before any of the optional parts.
        if !rest.is_empty() {
            record.raised_to = Some(decode_part(&mut rest)?);
        }
        if !rest.is_empty() {
            record.admissions = decode_part(&mut rest)?;
        }
        if !rest.is_empty() {
            record.admissions.replacements = decode_part(&mut rest)?;
        }
        if !rest.is_empty() {
            record.first_disk = Some(codec::decode(rest).map_err(io::Error::other)?);
        }
        Ok(record)
    }

    pub(super) fn encode(&self) -> Vec<u8> {
        let mut bytes = codec::encode(self);
        if let Some(format) = &self.raised_to {
            bytes.extend(codec::encode(format));
        }

        // A part may be left out only if all that follow it are.
        let has_first_disk = self.first_disk.is_some();
        if has_first_disk || self.admissions != Admissions::default() {
            bytes.extend(codec::encode(&self.admissions));
        }
        if has_first_disk || !self.admissions.replacements.is_empty() {
            bytes.extend(codec::encode(&self.admissions.replacements));
        }
        if let Some(first_disk) = &self.first_disk {
            bytes.extend(codec::encode(first_disk));
        }
        bytes
    }

    /// The record that a restored cluster begins with. Only the format and the first disk are kept.
    pub(super) fn for_new_cluster(&self) -> Self {
        Self { raised_to: self.raised_to, first_disk: self.first_disk, ..Self::default() }
    }

    pub(crate) fn format(&self) -> u32 {
        self.raised_to.unwrap_or(FIRST_FORMAT)
    }

    pub(super) fn raise_format(&mut self, format: u32) {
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

    /// Whether the record stays within the store's limit if `member` joins. The member counts
    /// twice, because a change of the membership holds both sets for a while.
    pub(crate) fn has_room_for(&self, member: &Member) -> bool {
        let member_bytes = codec::encode(member).len() + 32;
        let record_bytes = self.encode().len() + self.admissions.reserved_bytes();
        record_bytes + 2 * member_bytes <= MAX_APPLIED_RECORD_BYTES
    }

    /// The highest node id that has been used.
    pub(crate) fn last_node(&self) -> NodeId {
        let last_member = self.members.nodes.keys().next_back().copied();
        let last_removed = self.removed.last().copied();
        last_member.max(last_removed).max(self.admissions.last_node()).unwrap_or(0)
    }

    pub(crate) fn change_admissions(&mut self, change: &AdmissionChange) {
        self.admissions.apply(change, self.last_node());
    }

    /// Adopts the membership of the entry `log_id`, and remembers the nodes that it removes.
    pub(super) fn change_members(&mut self, members: Members, log_id: StoredLogId) {
        let leaving = self.members.nodes.keys().filter(|id| !members.nodes.contains_key(id));
        self.removed.extend(leaving);
        self.admissions.note_members(&self.members, &members);

        self.members = members;
        self.membership_log_id = Some(log_id);
    }

    /// The membership in openraft's form.
    pub(super) fn stored_membership(&self) -> Result<StoredMembership, io::Error> {
        let membership = self.members.to_membership().map_err(io::Error::other)?;
        Ok(StoredMembership::new(self.membership_log_id.map(LogId::from), membership))
    }

    /// The metadata of a snapshot of the state that has this record.
    pub(super) fn snapshot_meta(&self) -> Result<SnapshotMeta, io::Error> {
        Ok(SnapshotMeta {
            last_log_id: self.log_id.map(LogId::from),
            last_membership: self.stored_membership()?,
        })
    }
}

/// Decodes the value at the start of `rest`, and moves `rest` behind it.
fn decode_part<T: DeserializeOwned>(rest: &mut &[u8]) -> Result<T, io::Error> {
    let (part, left) = codec::decode_first(rest).map_err(io::Error::other)?;
    *rest = &rest[rest.len() - left..];
    Ok(part)
}

#[cfg(test)]
mod tests {
    use super::*;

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
