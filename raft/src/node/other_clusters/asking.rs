//! Asks one address which cluster runs there, also if the node has a build that makes no announcement.

use bytes::Bytes;

use super::addresses::{Claim, Target};
use crate::node::{Inner, SMALL_TIMEOUT};
use crate::peer::announcement::{self, Announcement, Caller, Standing};
use crate::peer::dns;
use crate::peer::transport::NoAnnouncement;
use crate::restore::INDEX_LEAP;
use crate::types::ClusterId;

/// Stands for a cluster of an older build with another secret, which does not tell its id.
pub(super) const UNKNOWN_CLUSTER: ClusterId = ClusterId(0);

pub(super) enum Heard {
    Cluster(Announcement),
    /// No node runs there, or one without a cluster.
    Nothing,
    Silence,
}

/// The announcement of a cluster that is there, and holds up nobody.
pub(super) fn without_claim(cluster: ClusterId) -> Announcement {
    Announcement {
        cluster,
        predecessors: Vec::new(),
        standing: Standing::Yielded,
        used_at_ms: 0,
        written_at_ms: 0,
        nodes: 0,
        has_most_addresses: false,
        gives_way: true,
        insists: false,
        has_data: false,
        is_drill: false,
    }
}

impl Inner {
    pub(super) async fn ask(&self, target: &Target, own: Option<&Announcement>) -> Heard {
        let caller = own
            .filter(|_| target.claim != Claim::None)
            .map(|own| Caller {
                node: self.id(),
                announcement: own.clone(),
                to: target.peer.clone(),
                member_disk: target.member_disk,
                is_reserved: target.claim >= Claim::Reserved,
            });
        let question = caller.map_or_else(Bytes::new, |it| it.seal(&self.peers.keys.own()));
        let announced = match self.peers.transport.ask(&target.peer, question).await {
            Ok(answer) => announcement::decode(&answer),
            Err(NoAnnouncement::Gone) => None,
            Err(NoAnnouncement::Silent) => return Heard::Silence,
            Err(NoAnnouncement::Unsupported) => self.ask_older_build(target).await,
        };
        // The last address of a name that no longer resolves may have gone to an unrelated cluster. A known rival stays one.
        let is_known = |theirs: &Announcement| {
            let others = self.others.lock();
            let known = others.answers.get(&target.peer);
            known.is_some_and(|it| it.rival.announcement.cluster == theirs.cluster)
        };
        let announced = announced.filter(|it| !dns::has_failed(&target.peer) || is_known(it));
        announced.map_or(Heard::Nothing, Heard::Cluster)
    }

    /// Versions 0.1 and 0.2 tell their cluster to a node with their secret, and tell anybody whether they are ready.
    async fn ask_older_build(&self, target: &Target) -> Option<Announcement> {
        let identified = self
            .peers
            .identify(target.node, &target.peer, SMALL_TIMEOUT);
        let cluster = match identified.await {
            Ok((introduction, _)) => Some(introduction.cluster?),
            Err(_) => None,
        };
        let ours = self.peers.identity.cluster();
        if cluster.is_some() && cluster == ours {
            return None;
        }
        let Some(index) = self.peers.transport.ready_index(&target.http).await else {
            return cluster.map(without_claim);
        };
        // A restore moves the index far ahead, so the index tells a relative from a member with a wrong secret.
        let distance = index.abs_diff(*self.progress.applied.borrow());
        let is_other = ours.is_none() || distance > INDEX_LEAP / 2;
        Some(Announcement {
            standing: Standing::Serving,
            nodes: 1,
            gives_way: false,
            // Such a build may never look at this node.
            insists: true,
            has_data: true,
            ..without_claim(cluster.or(is_other.then_some(UNKNOWN_CLUSTER))?)
        })
    }
}
