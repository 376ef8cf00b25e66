//! Bootstrap of a new cluster.
//!
//! Bootstrap is explicit and happens once, on one node: it asks every initial member who it is, and refuses if one of
//! them belongs to a cluster, or if a cluster runs at the addresses that this machine knows. Where two nodes are told to bootstrap at the same moment, at most one of the two clusters
//! can ever have a quorum, because each disk is admitted to one cluster for good.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::future::BoxFuture;
use openraft::errors::RaftError;

use super::errors::broken;
use super::{Inner, Node};
use crate::peer::messages::ControlError;
use crate::runtime::random_u128;
use crate::types::{Address, ClusterId, Member, NodeId};

impl Node {
    /// Bootstraps a cluster of `initial_members`, this node among them, and returns its id. All of them must be running
    /// and belong to no cluster.
    pub fn initialize(
        &self,
        initial_members: BTreeMap<NodeId, Address>,
    ) -> BoxFuture<'_, Result<String, ControlError>> {
        Box::pin(async {
            let inner = Arc::clone(&self.inner);
            // The bootstrap continues even if the caller stops waiting, because half a bootstrap is worse than a whole
            // one.
            let work = tokio::spawn(async move { inner.bootstrap(initial_members).await });
            work.await.unwrap_or(Err(ControlError::Unknown))
        })
    }
}

impl Inner {
    async fn bootstrap(
        &self,
        initial_members: BTreeMap<NodeId, Address>,
    ) -> Result<String, ControlError> {
        let identity = &self.peers.identity;
        let us = identity.party();
        let begun = identity.begun_bootstrap().map_err(|error| broken(&error))?;
        let unfinished = begun.is_some() && begun == identity.cluster();
        let initialized = self
            .raft
            .is_initialized()
            .await
            .map_err(|error| broken(&error))?;
        if initialized || (identity.cluster().is_some() && !unfinished) {
            return Err(ControlError::AlreadyInitialized);
        }
        if !initial_members.contains_key(&us.node) {
            return Err(ControlError::Refused(
                "this node is not among the initial members".to_owned(),
            ));
        }
        let mut members = BTreeMap::new();
        let mut format = *identity.formats.end();
        for (id, address) in initial_members {
            let storage = if id == us.node {
                us.storage
            } else {
                let (introduction, build) = self.introduce(id, &address.peer).await?;
                format = format.min(*build.formats.end());
                introduction.storage
            };
            let member = Member {
                peer: address.peer,
                http: address.http,
                storage,
            };
            members.insert(id, member);
        }
        if let Some(cluster) = self.cluster_in_place(members.len() == 1).await {
            return Err(ControlError::Refused(format!(
                "this machine was a member of a cluster that still runs ({cluster}), and a second one would book the same desks: stop \
                 this node and run `mesto rejoin`. To begin anew, first stop all nodes of that cluster, or use other addresses"
            )));
        }
        let history = self.history_for(&members);
        if members.len() == 1 {
            let renewed = self.renew_probation().await;
            renewed.map_err(|error| broken(&error))?;
        }
        let cluster = identity
            .begin_bootstrap(ClusterId(random_u128()))
            .await
            .map_err(|error| broken(&error))?;
        let learned = self.learn_history(&history).await;
        learned.map_err(|error| broken(&error))?;
        let raised = identity.raise_format(format).await;
        raised.map_err(|error| broken(&error))?;
        self.raft
            .initialize(members)
            .await
            .map_err(|error| match error {
                RaftError::APIError(_) => ControlError::AlreadyInitialized,
                RaftError::Fatal(fatal) => broken(&fatal),
            })?;
        tracing::info!(%cluster, "a new cluster was bootstrapped");
        Ok(cluster.to_string())
    }
}
