//! Where this cluster comes from: its ancestor and its history.
//!
//! This includes the list of members that a machine keeps outside its data directory.

use std::collections::BTreeMap;

use super::{Inner, Node};
use crate::admissions::LearnerRole;
use crate::history::{Ancestor, History, MemberList};
use crate::log_store::MetaError;
use crate::types::{ClusterId, Member, NodeId};

impl Node {
    /// The cluster that this one was restored or recovered from. A node that joins later knows it
    /// once it has asked a member for its status, which is before it can lead.
    pub fn ancestor(&self) -> Option<Ancestor> {
        self.inner.history.lock().ancestor.clone()
    }

    /// Whether this cluster is a copy for a drill, which must not reach the outside.
    pub fn is_copy(&self) -> bool {
        self.inner.is_copy()
    }

    /// The list to keep outside the data directory; `None` while this node knows no members.
    pub fn member_list(&self) -> Option<MemberList> {
        let inner = &self.inner;
        let members = inner.members();
        let role = inner.progress.record.lock().admissions.role(inner.id());
        let cluster = inner.peers.identity.cluster()?;

        // A newcomer passes through earlier memberships while it catches up.
        if !members.contains_key(&inner.id()) {
            return None;
        }

        Some(MemberList {
            cluster,
            read_only: role == Some(LearnerRole::ReadOnly),
            members,
            predecessors: inner.history.lock().predecessors.clone(),
        })
    }

    /// The cluster that this machine was a member of, while its node is empty.
    pub fn former_cluster(&self) -> Option<ClusterId> {
        let inner = &self.inner;
        let own = inner.monitor.configured.get(&inner.id())?;
        let list = inner.remembered()?;
        let was_here = list.members.values().any(|member| member.peer == own.peer);
        (was_here && inner.peers.identity.cluster().is_none()).then_some(list.cluster)
    }

    /// Gives the node the list that this machine has kept. With an empty disk, it asks those
    /// members before it bootstraps a cluster.
    pub fn remember(&self, list: MemberList) {
        self.inner.neighbours.lock().remembered = Some(list);
    }
}

impl Inner {
    pub(super) fn remembered(&self) -> Option<MemberList> {
        self.neighbours.lock().remembered.clone()
    }

    /// The cluster's history, unless it is empty.
    pub(super) fn history(&self) -> Option<History> {
        Some(self.history.lock().clone()).filter(|history| !history.is_empty())
    }

    /// Stores the cluster's history, unless this node has it.
    pub(super) async fn learn_history(&self, history: &History) -> Result<(), MetaError> {
        if history.is_empty() || !self.history.lock().is_empty() {
            return Ok(());
        }
        self.history.lock().clone_from(history);
        self.snapshots.predecessors.lock().clone_from(&history.predecessors);
        history.store(&self.log).await
    }

    /// The history of a cluster of `members` that is bootstrapped on this machine.
    pub(super) fn history_for(&self, members: &BTreeMap<NodeId, Member>) -> History {
        let mut history = History::default();
        history.inherit(self.remembered().into_iter().flat_map(MemberList::into_clusters), members);
        history
    }
}
