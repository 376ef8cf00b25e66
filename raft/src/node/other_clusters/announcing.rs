//! Builds the announcement in which this node describes its cluster to others.

use std::sync::atomic::Ordering;

use bytes::Bytes;

use super::addresses::Addresses;
use crate::node::Inner;
use crate::peer::announcement::{Announcement, Standing};

impl Inner {
    /// The standing of this node alone, for its report.
    pub(in crate::node) fn own_standing(&self) -> Standing {
        if self.superseded().is_some() {
            return Standing::Yielded;
        }
        let serving_state = self.others.lock().serving_state;
        serving_state.standing(self.has_lost_majority(), self.is_in_step())
    }

    /// Whether this node's own state has data. Once it has, that is remembered.
    pub(in crate::node) fn has_data(&self) -> bool {
        if self.others.lock().has_data {
            return true;
        }
        let has_data = self.state.read(|view| self.app.has_data(view));
        self.others.lock().has_data |= has_data;
        has_data
    }

    /// Whether this cluster was restored, and clients have used it since.
    pub(super) fn is_used_since_restore(&self) -> bool {
        let Some(ancestor) = self.others.lock().history.ancestor.clone() else {
            return false;
        };
        let Some(unused_to) = self.others.lock().unused_to else {
            return true;
        };

        // Only what was applied since the last call needs to be looked at.
        let unused_to = self.state.read(|view| {
            let is_used = self.app.is_used_after(view, unused_to.max(ancestor.index));
            (!is_used).then(|| view.applied().index)
        });
        self.others.lock().unused_to = unused_to;
        unused_to.is_none()
    }

    /// The time of this cluster's last write or of its restore, whichever is later.
    pub(super) fn used_at_ms(&self) -> u64 {
        let others = self.others.lock();
        let ancestor = others.history.ancestor.as_ref();
        let written_at_ms = self.progress.now_ms.load(Ordering::Relaxed);
        written_at_ms.max(ancestor.map_or(0, |ancestor| ancestor.restored_at_ms))
    }

    /// Describes this cluster as it is. `None` if this node belongs to no cluster.
    pub(super) fn announcement(&self, addresses: &Addresses) -> Option<Announcement> {
        let cluster = self.peers.identity.cluster()?;

        // The cluster has the best standing of any member, and has data if any member has.
        let mut standing = self.own_standing();
        let mut has_data = self.has_data();
        let mut running = Vec::new();
        let members = self.members();
        for (id, member) in &members {
            let seen = self.observed_status(*id);
            if *id == self.id() || seen.is_some() {
                running.push(member);
            }
            has_data |= seen.as_ref().is_some_and(|seen| seen.has_data);
            standing = standing.max(seen.map_or(Standing::Yielded, |seen| seen.standing));
        }

        // A serving cluster has a majority of its voters, also while this node has not heard from
        // them.
        let quorum = self.membership().voter_ids().count() / 2 + 1;
        let unheard = match standing {
            Standing::Serving => quorum.saturating_sub(running.len()),
            _ => 0,
        };

        // These two come before the lock, because they take it themselves.
        let used_at_ms = self.used_at_ms();
        let is_successor = self.is_used_since_restore();

        let others = self.others.lock();
        let ancestor = others.history.ancestor.as_ref();
        Some(Announcement {
            cluster,
            predecessors: others.history.descent(),
            standing,
            used_at_ms,
            written_at_ms: self.progress.now_ms.load(Ordering::Relaxed),
            nodes: running.len() + unheard,
            has_most_addresses: addresses.are_most(&running)
                || (unheard > 0 && addresses.are_most(&Vec::from_iter(members.values()))),
            gives_way: others.serving_state.gives_way(),
            insists: others.insists,
            has_data,
            is_drill: ancestor.is_some_and(|ancestor| ancestor.is_copy),
            is_successor,
            took_over_at_ms: others.takeover.at_ms,
            overruled: others.latest_decisions(),
        })
    }

    /// Describes this cluster for others: its announcement, with what it demands of them.
    pub(super) fn claim(&self, addresses: &Addresses) -> Option<Announcement> {
        let mut own = self.announcement(addresses)?;

        // Rivals heed the insistence only of a cluster that serves, and this one waits for nothing
        // but them.
        if own.insists && self.is_in_step() {
            own.standing = Standing::Serving;
        }

        Some(own)
    }

    /// Responds to a query from any sender, and records the caller if it counts.
    pub(in crate::node) fn announce(&self, question: &[u8]) -> Bytes {
        self.note_caller(question);
        let claim = self.claim(&self.addresses());
        let answer = serde_json::to_vec(&claim).expect("an announcement is plain data");
        answer.into()
    }
}
