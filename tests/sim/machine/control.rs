//! The cluster's controls, with new data keys from the seed.
//!
//! All nodes have such a key at once, since key files are not simulated.

use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use mesto::node::ClusterReplica;
use mesto_booking::model::DataKeyId;
use mesto_service::shared::{BackupStream, Control, ControlError, NewNode};

use crate::shared::Shared;

pub(super) struct SimControl {
    pub(super) cluster: Arc<ClusterReplica>,
    pub(super) shared: Arc<Shared>,
}

impl Control for SimControl {
    fn new_data_key(&self) -> BoxFuture<'_, Result<DataKeyId, ControlError>> {
        let text = format!("data key {}", self.shared.tick());
        async move { Ok(self.shared.data_keys.add(&text)) }.boxed()
    }

    fn initialize(&self) -> BoxFuture<'_, Result<String, ControlError>> {
        self.cluster.initialize()
    }

    fn transfer_leader(&self, to: Option<u64>) -> BoxFuture<'_, Result<(), ControlError>> {
        self.cluster.transfer_leader(to)
    }

    fn snapshot(&self) -> BoxFuture<'_, Result<u64, ControlError>> {
        self.cluster.snapshot()
    }

    fn backup(&self) -> BoxFuture<'_, Result<BackupStream, ControlError>> {
        self.cluster.backup()
    }

    fn add_node(&self, node: NewNode) -> BoxFuture<'_, Result<(), ControlError>> {
        self.cluster.add_node(node)
    }

    fn join_token(
        &self,
        read_only: bool,
        ttl: Duration,
    ) -> BoxFuture<'_, Result<String, ControlError>> {
        self.cluster.join_token(read_only, ttl)
    }

    fn remove_node(&self, id: u64) -> BoxFuture<'_, Result<(), ControlError>> {
        self.cluster.remove_node(id)
    }

    fn update_node(
        &self,
        id: u64,
        http: Option<String>,
        peer: Option<String>,
    ) -> BoxFuture<'_, Result<(), ControlError>> {
        self.cluster.update_node(id, http, peer)
    }

    fn confirm(&self) -> BoxFuture<'_, Result<(), ControlError>> {
        self.cluster.confirm()
    }

    fn backup_recipient(&self) -> Option<String> {
        self.cluster.backup_recipient()
    }

    fn upgrade(&self) -> BoxFuture<'_, Result<(), ControlError>> {
        self.cluster.upgrade()
    }

    fn rotate_secret(&self) -> BoxFuture<'_, Result<(), ControlError>> {
        self.cluster.rotate_secret()
    }

    fn rotate_operator_token(&self, token: String) -> BoxFuture<'_, Result<(), ControlError>> {
        self.cluster.rotate_operator_token(token)
    }
}
