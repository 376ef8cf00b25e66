//! Asks one address which cluster runs there, even if the node's build makes no announcement.

use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use tokio::time::{Instant, timeout_at};

use super::addresses::{AddressToAsk, Claim};
use crate::history::INDEX_LEAP;
use crate::node::Inner;
use crate::peer::announcement::{self, Announcement, AskingNode, Standing, fingerprint};
use crate::peer::dns;
use crate::peer::transport::NoAnnouncement;
use crate::types::ClusterId;

/// Stands for a cluster of an older build with another secret, which does not tell its id.
const UNKNOWN_CLUSTER: ClusterId = ClusterId(0);
/// How long all questions to one address may take. Two rounds must be shorter than
/// [`super::PAUSE_TIME`], or a slow address would look like a pause of this process.
const ADDRESS_TIMEOUT: Duration = Duration::from_millis(1_500);
const _: () = assert!(2 * ADDRESS_TIMEOUT.as_millis() < super::PAUSE_TIME.as_millis());

/// The result of asking one address.
pub(super) enum Heard {
    Cluster {
        theirs: Announcement,
        is_proven: bool,
    },
    /// No node runs there, or one without a cluster.
    Nothing,
    /// No answer came in time. A node may run there, paused or cut off.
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
        is_successor: false,
        took_over_at_ms: None,
        overruled: Vec::new(),
    }
}

impl Inner {
    /// Asks which cluster runs at an address. If this cluster has a claim on the address, the
    /// question carries its announcement, `own`.
    pub(super) async fn ask_address(
        &self,
        target: &AddressToAsk,
        own: Option<&Announcement>,
    ) -> Heard {
        let deadline = Instant::now() + ADDRESS_TIMEOUT;
        let has_claim = target.claim != Claim::None;
        let caller = match own {
            Some(own) if has_claim || own.took_over_at_ms.is_some() => Some(AskingNode {
                node: self.id(),
                announcement: if has_claim {
                    own.clone()
                } else {
                    own.clone().for_relatives_elsewhere()
                },
                to: target.peer.clone(),
                member_disk: target.member_disk.map(fingerprint),
                is_reserved: target.claim >= Claim::Reserved,
            }),
            _ => None,
        };

        // The cached address of a name may have gone to another machine, on which this cluster has
        // no claim.
        let question = match &caller {
            Some(caller) if has_claim && !dns::is_stale(&target.peer) => {
                caller.seal(&self.peers.keys.own())
            }
            _ => Bytes::new(),
        };
        let heard = timeout_at(deadline, self.send_question(target, question))
            .await
            .unwrap_or(Heard::Silence);
        let Heard::Cluster { theirs, .. } = &heard else {
            return heard;
        };

        // A relative may have another secret, so it is also called with the keys that it may share.
        if let Some(mut caller) = caller
            && caller.announcement.cluster != theirs.cluster
            && caller.announcement.is_related_to(theirs)
        {
            // Without a claim on the address, the call only tells of the takeover.
            caller.is_reserved = has_claim;
            let _ = timeout_at(deadline, self.call_relative(caller, theirs)).await;
        }

        // A stale address may be another machine's, so a cluster there counts only if it also
        // calls.
        let callers = &self.others.lock().callers;
        let is_calling = callers.keys().any(|(cluster, ..)| *cluster == theirs.cluster);
        if dns::is_stale(&target.peer) && !is_calling {
            return Heard::Nothing;
        }
        heard
    }

    async fn send_question(&self, target: &AddressToAsk, question: Bytes) -> Heard {
        let heard = match self.peers.transport.ask(&target.peer, question).await {
            Ok(answer) => announcement::decode(&answer)
                .map(|theirs| Heard::Cluster { theirs, is_proven: false }),
            Err(NoAnnouncement::Gone) => None,
            Err(NoAnnouncement::Silent) => Some(Heard::Silence),
            Err(NoAnnouncement::Unsupported) => self.ask_older_build(target).await,
        };
        heard.unwrap_or(Heard::Nothing)
    }

    /// Calls a relative, once with each key that the node there may share with this one.
    async fn call_relative(&self, caller: AskingNode, theirs: &Announcement) {
        let keys = self.keys_shared_with(theirs);
        let call = |key| self.peers.transport.ask(&caller.to, caller.seal(key));
        join_all(keys.iter().map(call)).await;
    }

    /// Asks a node of version 0.1 or 0.2, which makes no announcement. It tells its cluster to a
    /// node with its secret, and tells anybody whether it is ready.
    async fn ask_older_build(&self, target: &AddressToAsk) -> Option<Heard> {
        let cluster =
            match self.peers.identify(target.node, &target.peer, ADDRESS_TIMEOUT / 3).await {
                Ok((introduction, _)) => Some(introduction.cluster?),
                Err(_) => None,
            };
        let ours = self.peers.identity.cluster();
        if cluster.is_some() && cluster == ours {
            return None;
        }

        let is_proven = cluster.is_some();
        let Some(ready) = self.peers.transport.readiness(&target.http).await else {
            let theirs = without_claim(cluster?);
            return Some(Heard::Cluster { theirs, is_proven });
        };

        // A restore moves the index far ahead, so the index tells a relative from a member with a
        // wrong secret.
        let distance = ready.index.abs_diff(*self.progress.applied.borrow());
        let is_other = ours.is_none() || distance > INDEX_LEAP / 2;
        let cluster = match cluster {
            Some(cluster) => cluster,
            None if is_other => UNKNOWN_CLUSTER,
            None => return None,
        };

        let theirs = Announcement {
            // It does not tell its descent, so it counts as a relative of any restored cluster, and
            // as nobody's successor.
            predecessors: self.others.lock().history.descent(),
            standing: Standing::Serving,
            nodes: 1,
            gives_way: false,
            // Such a build may never look at this node.
            insists: true,
            has_data: true,
            ..without_claim(cluster)
        };
        Some(Heard::Cluster { theirs, is_proven })
    }
}
