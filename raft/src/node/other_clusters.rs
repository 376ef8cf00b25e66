//! Finds other clusters at the configured addresses, such as those that `restore` makes when it is run on each machine.
//!
//! Each of them would book the same desks. A cluster that has a majority of the addresses serves on, so that one stray node
//! never stops it; any other stops.

use std::collections::BTreeMap;

use tokio::time::Instant;

use super::checks::name_nodes;
use super::{Inner, SMALL_TIMEOUT};
use crate::health::{Problem, ProblemKind, Severity};
use crate::types::{ClusterId, NodeId};

impl Inner {
    /// Asks the configured nodes that do not answer as members which cluster they belong to.
    pub(super) async fn look_for_other_clusters(&self) {
        let Some(ours) = self.peers.identity.cluster() else {
            return;
        };
        let strangers = self.monitor.configured.iter();
        let strangers = strangers.filter(|(id, _)| **id != self.id() && self.seen(**id).is_none());
        let asked = strangers.map(|(id, address)| async move {
            let began = Instant::now();
            let theirs = match self.peers.identify(*id, &address.peer, SMALL_TIMEOUT).await {
                Ok((introduction, _)) => introduction.cluster,
                // A node that is paused or cut off may still book. Only one that refuses the connection is known to be gone.
                Err(_) if began.elapsed() >= SMALL_TIMEOUT => {
                    self.monitor.other_clusters.lock().get(id).copied()
                }
                Err(_) => None,
            }?;
            (theirs != ours).then_some((*id, theirs))
        });
        let found = futures_util::future::join_all(asked).await;
        *self.monitor.other_clusters.lock() = found.into_iter().flatten().collect();
    }

    /// Whether this cluster's members are a majority of the configured nodes, leaving out `lost`.
    fn has_most_addresses(&self, lost: &BTreeMap<NodeId, ClusterId>) -> bool {
        let (configured, membership) = (&self.monitor.configured, self.membership());
        let is_ours = |id: &&NodeId| !lost.contains_key(id) && membership.get_node(id).is_some();
        configured.keys().filter(is_ours).count() * 2 > configured.len()
    }

    pub(super) fn other_cluster(&self) -> Option<Problem> {
        let found = self.monitor.other_clusters.lock().clone();
        let (first, cluster) = found.first_key_value()?;
        let (severity, verdict) = if !self.has_most_addresses(&found) {
            (
                Severity::Refusing,
                "both would book the same desks, so this node does not serve",
            )
        } else if self.is_out_of_step() {
            (
                Severity::Warning,
                "this node's own cluster has no majority, so the other may be the one in use",
            )
        } else {
            (
                Severity::Warning,
                "this cluster has most of the configured nodes and serves on",
            )
        };
        Some(Problem {
            kind: ProblemKind::OtherCluster,
            severity,
            message: format!(
                "another cluster ({cluster}) answers at {}, and this node shares no cluster with {}: {verdict}. Decide which cluster \
                 to keep; stop the nodes of the other, move their directories away, and add them with `mesto cluster add-node`. If \
                 that machine is gone for good, restart this node",
                self.monitor.configured[first].peer,
                name_nodes(found.keys())
            ),
        })
    }
}
