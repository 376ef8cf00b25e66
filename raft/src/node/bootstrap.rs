//! Bootstrap of a new cluster.
//!
//! Bootstrap is explicit and happens once: it asks every initial member who it is, and refuses if
//! one of them belongs to a cluster, or if a cluster runs at the addresses that this machine knows.
//! The cluster's id is a hash of its initial members. So nodes that are told to bootstrap at the
//! same moment make the same cluster, with the same first entry. If their lists differ, at most one
//! of their clusters can have a quorum, because each disk is admitted to one cluster for good.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use openraft::errors::RaftError;

use super::errors::broken;
use super::membership::in_other_cluster;
use super::{Inner, Node};
use crate::codec;
use crate::peer::incoming_calls::Reachability;
use crate::peer::messages::ControlError;
use crate::runtime::random_u128;
use crate::types::{Address, ClusterId, Member, NodeId};

impl Node {
    /// Bootstraps a cluster of `initial_members`, this node among them, and returns its id. All of
    /// them must be running and belong to no cluster.
    pub fn initialize(
        &self,
        initial_members: BTreeMap<NodeId, Address>,
    ) -> BoxFuture<'_, Result<String, ControlError>> {
        Box::pin(async {
            let inner = Arc::clone(&self.inner);
            // The bootstrap continues even if the caller stops waiting, because half a bootstrap is
            // worse than a whole one.
            let work = tokio::spawn(async move { inner.bootstrap(initial_members).await });
            work.await.unwrap_or(Err(ControlError::Unknown))
        })
    }
}

/// The initial members' reports about themselves.
struct InitialMembers {
    members: BTreeMap<NodeId, Member>,
    /// The other members that belong to a cluster already, each with that cluster.
    joined: Vec<(NodeId, ClusterId)>,
    /// The highest format that all of them can run.
    format: u32,
}

impl Inner {
    async fn bootstrap(
        &self,
        initial_members: BTreeMap<NodeId, Address>,
    ) -> Result<String, ControlError> {
        let _one_at_a_time = self.membership_lock.lock().await;
        let identity = &self.peers.identity;

        // A bootstrap that began on this disk and was interrupted may go on. A disk that another
        // node has admitted must not bootstrap.
        let begun = identity.begun_bootstrap().map_err(|error| broken(&error))?;
        let is_resumed = begun.is_some() && begun == identity.cluster();
        let was_admitted = || identity.cluster().is_some() && !is_resumed;
        let is_initialized = self.raft.is_initialized().await.map_err(|error| broken(&error))?;
        if is_initialized || was_admitted() {
            return Err(ControlError::AlreadyInitialized);
        }
        if !initial_members.contains_key(&identity.node) {
            return Err(ControlError::Refused(
                "this node is not among the initial members".to_owned(),
            ));
        }

        // A member may belong to this same cluster already, if another node bootstraps it too.
        let InitialMembers { members, joined, format } =
            self.introduce_initial_members(initial_members).await?;
        let id = begun.unwrap_or_else(|| cluster_id(&members));
        if let Some((node, _)) = joined.iter().find(|(_, cluster)| *cluster != id) {
            return Err(in_other_cluster(*node));
        }

        // Look for a cluster that runs at this machine's addresses. Another node may have admitted
        // this one while it was asking.
        let in_place = self.cluster_in_place(members.len() == 1).await;
        if in_place == Some(id) || was_admitted() {
            return Err(ControlError::AlreadyInitialized);
        }
        if let Some(cluster) = in_place {
            return Err(ControlError::Refused(format!(
                "this machine was a member of a cluster that still runs ({cluster}), and a second \
                 one would book the same desks: stop this node and run `mesto rejoin`. To begin \
                 anew, first stop all nodes of that cluster, or use other addresses"
            )));
        }

        // Record the cluster, its history and its format on the disk before the first entry is
        // written.
        let history = self.history_for(&members);
        let cluster = identity.begin_bootstrap(id).await.map_err(|error| broken(&error))?;
        self.learn_history(&history).await.map_err(|error| broken(&error))?;
        identity.raise_format(format).await.map_err(|error| broken(&error))?;

        // A process stays silent until a member has called it, in case it is a clone. But the other
        // members are empty, and cannot call yet.
        let incoming = &self.peers.incoming;
        incoming.conclude(incoming.count(), Reachability::Confirmed);

        self.raft.initialize(members).await.map_err(|error| match error {
            RaftError::APIError(_) => ControlError::AlreadyInitialized,
            RaftError::Fatal(fatal) => broken(&fatal),
        })?;
        tracing::info!(%cluster, "a new cluster was bootstrapped");
        Ok(cluster.to_string())
    }

    /// Asks each of the other initial members for its disk, its cluster and its formats.
    async fn introduce_initial_members(
        &self,
        addresses: BTreeMap<NodeId, Address>,
    ) -> Result<InitialMembers, ControlError> {
        let identity = &self.peers.identity;
        let mut members = BTreeMap::new();
        let mut joined = Vec::new();
        let mut format = *identity.formats.end();

        for (id, address) in addresses {
            let storage = if id == identity.node {
                identity.storage
            } else {
                let (introduction, build) = self.introduce_any(id, &address.peer).await?;
                if let Some(cluster) = introduction.cluster {
                    joined.push((id, cluster));
                }
                format = format.min(*build.formats.end());
                introduction.storage
            };
            members.insert(id, Member { peer: address.peer, http: address.http, storage });
        }

        Ok(InitialMembers { members, joined, format })
    }
}

/// Derives a new cluster's id from its members. Disk ids are random, so the hash is unique. A
/// single node draws its id, in case its empty disk comes from a machine's image.
fn cluster_id(members: &BTreeMap<NodeId, Member>) -> ClusterId {
    if members.len() == 1 {
        return ClusterId(random_u128());
    }
    let hash = blake3::hash(&codec::encode(members));
    let half = hash.as_bytes().first_chunk().expect("a hash has 32 bytes");
    ClusterId(u128::from_be_bytes(*half))
}
