//! The clusters that came before this one, and the member list that outlives a data directory.
//!
//! The history is written by a restore or a bootstrap and never changes. It is log metadata, which
//! released builds ignore, and members pass it on in their reports. So it exists in every format,
//! and it leaves the state's digest as the backup had it.

use std::collections::{BTreeMap, BTreeSet};

use mesto_storage::Log;
use serde::{Deserialize, Serialize};

use crate::generation::Family;
use crate::log_store::{MetaError, get_meta, put_meta};
use crate::types::{ClusterId, Member, NodeId, StorageId};

/// How far beyond the old state's index a restored cluster's log begins at the least: more than any cluster
/// writes between two backups.
pub const INDEX_LEAP: u64 = 1_000_000_000;
const HISTORY_META: &str = "history";
/// How many earlier clusters are remembered.
const MAX_PREDECESSORS: usize = 8;
/// How long a history may be, so that it fits one metadata value.
const MAX_HISTORY_BYTES: usize = 6 << 10;

/// The cluster whose state this one was restored or recovered from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ancestor {
    /// Its id.
    pub cluster: String,
    /// Its last index that was restored.
    pub index: u64,
    /// The wall clock at the restore, in milliseconds since the epoch.
    pub restored_at_ms: u64,
    /// Whether this cluster is a copy for a drill, which must not reach the outside.
    pub is_copy: bool,
}

/// An earlier cluster, and where its members were.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Predecessor {
    pub(crate) cluster: ClusterId,
    pub(crate) members: BTreeMap<NodeId, Member>,
}

impl Predecessor {
    /// Whether one of `members` has an address of this cluster.
    pub(crate) fn overlaps(&self, members: &BTreeMap<NodeId, Member>) -> bool {
        let is_ours = |new: &Member| self.members.values().any(|old| old.shares_address(new));
        members.values().any(is_ours)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct History {
    pub(crate) ancestor: Option<Ancestor>,
    /// The ancestor first, if there is one. The others had run at this cluster's addresses.
    pub(crate) predecessors: Vec<Predecessor>,
}

impl History {
    /// Adds those of the `earlier` clusters whose addresses the new `members` take over.
    pub(crate) fn inherit(
        &mut self,
        earlier: impl IntoIterator<Item = Predecessor>,
        members: &BTreeMap<NodeId, Member>,
    ) {
        for predecessor in earlier {
            if predecessor.overlaps(members) && !self.predecessors.contains(&predecessor) {
                self.predecessors.push(predecessor);
            }
        }

        // The history must fit one metadata value. The last predecessor loses its members one by
        // one, and is then dropped.
        self.predecessors.truncate(MAX_PREDECESSORS);
        while self.to_json().len() > MAX_HISTORY_BYTES
            && let Some(oldest) = self.predecessors.last_mut()
        {
            if oldest.members.pop_last().is_none() {
                self.predecessors.pop();
            }
        }
    }

    pub(crate) fn is_copy(&self) -> bool {
        self.ancestor.as_ref().is_some_and(|ancestor| ancestor.is_copy)
    }

    /// The family of a cluster with this history and these `members`. A state keeps its
    /// `first_disk` only from some format on, so until then a restore takes its ancestor's first.
    pub(crate) fn family(
        &self,
        first_disk: Option<StorageId>,
        members: &BTreeMap<NodeId, Member>,
    ) -> Option<Family> {
        let members = match (&self.ancestor, self.predecessors.first()) {
            (Some(_), Some(ancestor)) => &ancestor.members,
            _ => members,
        };
        first_disk.or(members.values().next().map(|member| member.storage)).map(Family)
    }

    fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a history is plain data")
    }

    /// The peer addresses of the clusters whose place `members` have taken, without their own.
    pub(crate) fn inherited_addresses(
        &self,
        members: &BTreeMap<NodeId, Member>,
    ) -> BTreeSet<String> {
        let replaced = self.predecessors.iter().filter(|earlier| earlier.overlaps(members));
        let old = replaced.flat_map(|earlier| earlier.members.values());
        let free = old.filter(|old| !members.values().any(|new| new.shares_address(old)));
        free.map(|member| member.peer.clone()).collect()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.predecessors.is_empty()
    }

    pub(crate) fn load(log: &Log) -> Result<Self, MetaError> {
        let text: Option<String> = get_meta(log, HISTORY_META)?;
        // A history that cannot be read comes back with the next report of a member.
        let history = text.and_then(|text| serde_json::from_str(&text).ok());
        Ok(history.unwrap_or_default())
    }

    /// Stores it as JSON, so that builds with more or fewer fields read it.
    pub(crate) async fn store(&self, log: &Log) -> Result<(), MetaError> {
        put_meta(log, HISTORY_META, &self.to_json()).await
    }
}

/// A node's last knowledge of its cluster's members. The application keeps it outside the data
/// directory.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberList {
    pub cluster: ClusterId,
    /// Whether the node that wrote the list was a read-only member.
    pub read_only: bool,
    pub members: BTreeMap<NodeId, Member>,
    pub(crate) predecessors: Vec<Predecessor>,
}

impl MemberList {
    /// The listed cluster, and those before it.
    pub(crate) fn into_clusters(self) -> impl Iterator<Item = Predecessor> {
        let own = Predecessor { cluster: self.cluster, members: self.members };
        [own].into_iter().chain(self.predecessors)
    }

    /// The peer addresses of the members, and of the clusters whose place they have taken. Those of
    /// a copy's ancestor are not among them.
    pub fn peer_addresses(&self) -> BTreeSet<String> {
        let replaced = self.predecessors.iter().filter(|earlier| earlier.overlaps(&self.members));
        let all =
            replaced.flat_map(|earlier| earlier.members.values()).chain(self.members.values());
        all.map(|member| member.peer.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STORED: &str = r#"{"ancestor":{"cluster":"07","index":5,"restored_at_ms":9,"is_copy":true},
        "predecessors":[{"cluster":7,"members":{"2":{"peer":"a:2","http":"a:1","storage":3}}}],"of_a_later_build":1}"#;

    #[test]
    fn only_clusters_at_the_new_addresses_are_inherited() {
        let stored: History = serde_json::from_str(STORED).expect("the stored form stays");
        assert!(stored.ancestor.is_some_and(|ancestor| ancestor.is_copy));
        for (peer, inherited) in [("a:2", 1), ("b:2", 0)] {
            let member = Member { peer: peer.to_owned(), ..Member::default() };
            let mut history = History::default();
            let twice = [stored.predecessors.clone(), stored.predecessors.clone()];
            history.inherit(twice.concat(), &BTreeMap::from([(1, member)]));
            assert_eq!(history.predecessors.len(), inherited);
        }
    }
}
