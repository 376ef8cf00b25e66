//! Builds the layers above a running Raft node.
//!
//! These are the replica, outbound traffic, the service, metrics and the router.

use std::path::PathBuf;
use std::sync::Arc;

use axum::Router;
use mesto_api::ServerSettings;
use mesto_raft::Node;
use mesto_service::shared::{SystemClock, SystemEntropy};
use mesto_service::use_cases::PasswordCost;
use mesto_service::{Service, ServiceParts};
use mesto_storage::DataDir;
use prometheus_client::registry::Registry;

use super::consensus::initial_members;
use crate::config::{Config, NodeSettings};
use crate::node::ClusterReplica;
use crate::node::https::{self, CertificateMetrics, Https};
use crate::node::metrics::NodeMetrics;
use crate::node::outbound::Outbound;
use crate::node::rotation::{Secrets, data_key::DataKeyFile};

/// This process's Raft node, with the store, secrets and settings that it runs on.
///
/// Fields are dropped from top to bottom, so `node` is released before the data directory that it
/// uses.
pub(super) struct LocalNode {
    pub(super) node: Node,
    pub(super) secrets: Arc<Secrets>,
    pub(super) data: Arc<DataDir>,
    pub(super) data_keys: Arc<DataKeyFile>,
    /// The path of `data`.
    pub(super) folder: PathBuf,
    /// This node's entry in `config`.
    pub(super) settings: NodeSettings,
    pub(super) config: Config,
}

impl LocalNode {
    pub(super) fn build_replica(&self, https: Option<Arc<Https>>) -> Arc<ClusterReplica> {
        let replica = ClusterReplica::new(self.node.clone(), initial_members(&self.config))
            .with_data_keys(Arc::clone(&self.data_keys))
            .with_secrets(&self.secrets)
            .with_https(https);
        Arc::new(replica)
    }

    /// Starts continuous backup and the mail queue.
    pub(super) fn start_outbound(&self, replica: &Arc<ClusterReplica>) -> anyhow::Result<Outbound> {
        Outbound::start(
            &self.config,
            &self.settings,
            &self.folder,
            &self.node,
            Arc::clone(replica),
            Arc::clone(&self.data_keys.keys),
        )
    }

    /// Builds the service, and hands it to the parts that were started before it.
    pub(super) fn start_service(
        &self,
        replica: &Arc<ClusterReplica>,
        outbound: &mut Outbound,
    ) -> Arc<Service> {
        let service = Service::new(ServiceParts {
            replica: Arc::clone(replica) as _,
            clock: Arc::new(SystemClock),
            entropy: Arc::new(SystemEntropy),
            limits: self.config.limits(),
            password_cost: PasswordCost::RECOMMENDED,
            operator_token: None,
            data_keys: Arc::clone(&self.data_keys.keys),
            mail_queue: outbound.mail_queue(),
            callable_networks: Vec::new(),
        });

        // These supply the operator tokens and the callable networks, which can change while the
        // node runs.
        self.secrets.serve(&self.node, &service);
        outbound.serve(&service);
        service
    }

    pub(super) fn build_metrics(
        &self,
        outbound: &Outbound,
        https: Option<&Arc<Https>>,
    ) -> Registry {
        let mut registry = Registry::default();
        registry.register_collector(Box::new(NodeMetrics::new(
            self.node.clone(),
            self.data.engine(),
            self.folder.clone(),
            Arc::clone(&self.data_keys),
        )));
        registry.register_collector(Box::new(outbound.backup_metrics()));
        if let Some(https) = https {
            registry.register_collector(Box::new(CertificateMetrics(Arc::clone(https))));
        }
        registry
    }

    /// Builds the routes of the API and the pages.
    pub(super) fn build_router(
        &self,
        service: &Arc<Service>,
        replica: Arc<ClusterReplica>,
        metrics: Registry,
        http_settings: ServerSettings,
        uses_tls: bool,
    ) -> Router {
        let site = mesto_pages::Site { secure_cookies: self.config.pages.secure_cookies };
        let router =
            mesto_api::router(Arc::clone(service), Some(replica), metrics, http_settings, site);
        // Over TLS, responses get HSTS, and handlers learn that the request came over HTTPS.
        if uses_tls { https::secure(router) } else { router }
    }
}
