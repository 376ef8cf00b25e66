//! The cluster that a restore comes from, and whether it still serves.

use std::collections::BTreeMap;

use futures_util::future::{BoxFuture, join_all};

use crate::peer::announcement::{self, Standing};
use crate::peer::transport::{HttpTransport, Transport};
use crate::peer::wire::ClusterKey;
use crate::types::{ClusterId, Member, NodeId};

/// The old cluster, as the restored state describes it.
#[derive(Clone, Debug)]
pub struct OldCluster {
    pub id: ClusterId,
    /// Its last index that was restored.
    pub index: u64,
    pub members: BTreeMap<NodeId, Member>,
    /// Whether the new cluster has some of its addresses and claims the others. Only one of the two
    /// can then serve, if they reach each other.
    pub is_replaced_in_place: bool,
}

impl OldCluster {
    /// Returns an address at which it serves, or at which a cluster that was restored from it does.
    pub fn serving_address(&self) -> BoxFuture<'_, Option<String>> {
        Box::pin(async {
            // Neither question needs the cluster's secret.
            let transport = HttpTransport::new(ClusterKey::from_secret(&[])).ok()?;

            let questions = self.members.values().map(|member| self.ask(&transport, member));
            join_all(questions).await.into_iter().flatten().next()
        })
    }

    /// Returns the address of `member` at which the old cluster serves, if there is one.
    async fn ask(&self, transport: &dyn Transport, member: &Member) -> Option<String> {
        let answer = transport.ask(&member.peer, bytes::Bytes::new()).await.ok();
        if let Some(theirs) = answer.and_then(|answer| announcement::decode(&answer))
            && theirs.is_or_follows(self.id)
            && theirs.standing == Standing::Serving
            && !theirs.gives_way
            && !theirs.is_drill
        {
            return Some(member.peer.clone());
        }

        // The peer port of a single server is usually closed to other machines.
        let ready = transport.readiness(&member.http).await?;
        ready.is_of(self.id, self.index).then(|| member.http.clone())
    }
}
