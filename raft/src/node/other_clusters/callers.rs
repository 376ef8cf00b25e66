//! Other clusters that call this node, and the proof that a caller is a relative.
//!
//! A cluster calls each of its addresses at which no member answers, and says what it is. The call
//! is sealed with the cluster's secret. A restore on a new machine has another secret, so relatives
//! also seal calls with the ids of the disks that both know. Those are random, and leave a cluster
//! only in its backups.

use std::collections::BTreeSet;

use super::Sighting;
use super::relatives::Source;
use super::rivals::Rival;
use crate::history::Predecessor;
use crate::node::Inner;
use crate::peer::announcement::{Announcement, AskingNode, fingerprint};
use crate::peer::wire::ClusterKey;
use crate::types::StorageId;

const MAX_CALLERS: usize = 32;

impl Inner {
    /// Whether this node has nothing to lose by believing any caller.
    pub(super) fn trusts_callers(&self) -> bool {
        self.peers.identity.cluster().is_none() || (self.is_alone() && !self.has_data())
    }

    /// Returns the keys that can prove a call between the two clusters: the ids of the disks that
    /// both may know, and the secret.
    pub(super) fn keys_shared_with(&self, theirs: &Announcement) -> Vec<ClusterKey> {
        let mut clusters = self.others.lock().history.predecessors.clone();
        if let Some(cluster) = self.peers.identity.cluster() {
            clusters.push(Predecessor { cluster, members: self.members() });
        }
        clusters.retain(|known| theirs.is_or_follows(known.cluster));

        let members = clusters.iter().flat_map(|common| common.members.values());
        let mut disks: BTreeSet<StorageId> = members.map(|member| member.storage).collect();
        // Every member may have been replaced since the backup.
        disks.extend(self.progress.record.lock().first_disk);

        disks
            .into_iter()
            .map(|disk| ClusterKey::from_secret(&disk.0.to_le_bytes()))
            .chain([self.peers.keys.own()])
            .collect()
    }

    /// Records the caller of a question, if it counts.
    pub(super) fn note_caller(&self, question: &[u8]) {
        let Some(caller) = AskingNode::read(question) else {
            return;
        };

        // This node's own cluster is no rival, nor is one that has this disk as a member.
        let us = &self.peers.identity;
        let cluster = caller.announcement.cluster;
        let is_its_member = [us.storage, fingerprint(us.storage)]
            .iter()
            .any(|disk| caller.member_disk == Some(*disk));
        if us.cluster() == Some(cluster) || is_its_member {
            return;
        }

        // A restore at an address that its backup does not know learns only from the call that it
        // is in a member's place. Any other call for an unknown address may have been replayed by
        // the node there.
        let is_ancestor = self.others.lock().serving_ancestor() == Some(cluster);
        let is_for_us = is_ancestor || self.own_peer_address().as_ref() == Some(&caller.to);
        let keys = self.keys_shared_with(&caller.announcement);
        let is_proven =
            is_for_us && keys.iter().any(|key| AskingNode::is_sealed_with(question, key));

        // An address that the caller has only inherited may since have gone to an unrelated
        // cluster. A caller that has taken over elsewhere does not claim the address at all.
        if caller.member_disk.is_none() && !caller.is_reserved {
            if is_proven && caller.announcement.took_over_at_ms.is_some() {
                self.others.lock().relatives.hear(Source::Call, caller.announcement);
            }
            return;
        }

        let is_heard = is_proven || (is_ancestor && self.is_alone()) || self.trusts_callers();
        if !is_heard {
            return;
        }

        let callers = &mut self.others.lock().callers;
        let key = (cluster, caller.node, is_proven);
        if callers.len() < MAX_CALLERS || callers.contains_key(&key) {
            let rival = Rival { announcement: caller.announcement, addresses: 0, is_proven };
            callers.insert(key, Sighting::new(caller.node, rival));
        }
    }

    pub(super) fn own_peer_address(&self) -> Option<String> {
        match self.monitor.configured.get(&self.id()) {
            Some(address) => Some(address.peer.clone()),
            None => self.member(self.id()).map(|member| member.peer),
        }
    }
}
