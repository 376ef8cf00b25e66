//! A node's side of the stored settings.
//!
//! It takes any value and puts none into effect, since mail and webhooks are simulated.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use mesto_booking::query;
use mesto_raft::Node;
use mesto_service::shared::{IpNetwork, NodeReport, Replica};
use mesto_service::use_cases::{
    Configurator, Email, Setting, SettingChanges, SettingSource, StatedOrigin, StoredConfig,
};
use mesto_service::{FieldError, Service};
use serde_json::Value;

/// How long a node tries the mail server. Another change may come between that and the proposal.
const CHECK_TIME: Duration = Duration::from_millis(30);

pub(super) struct SimConfigurator {
    pub(super) replica: Arc<dyn Replica>,
    pub(super) origin: StatedOrigin,
}

impl Configurator for SimConfigurator {
    fn settings(&self) -> Vec<Setting> {
        let mut values = BTreeMap::new();
        // A node that cannot read its state stops.
        let _ = self.replica.view(&mut |store, _| values = query::cluster_config(store).values);
        let settings = values.into_iter().map(|(key, stored)| {
            let value: Value = serde_json::from_str(&stored.json).expect("a stored value is JSON");
            Setting {
                key,
                is_secret: false,
                stored: Some(value.clone()),
                value,
                source: SettingSource::Cluster,
                overridden_on: Vec::new(),
            }
        });
        settings.collect()
    }

    fn local_values(&self) -> SettingChanges {
        SettingChanges::new()
    }

    fn parse(&self, _: &str, value: &Value) -> Result<Value, FieldError> {
        Ok(value.clone())
    }

    fn check<'a>(
        &'a self,
        _: &'a StoredConfig,
        _: &'a BTreeSet<String>,
    ) -> BoxFuture<'a, Result<(), Vec<FieldError>>> {
        tokio::time::sleep(CHECK_TIME).map(Ok).boxed()
    }

    fn origin(&self) -> StatedOrigin {
        self.origin.clone()
    }

    fn callable_networks(&self) -> Vec<IpNetwork> {
        Vec::new()
    }

    fn send_now<'a>(&'a self, _: &'a Email) -> BoxFuture<'a, Result<String, String>> {
        async { Err("a simulated node sends no test email".to_owned()) }.boxed()
    }

    fn report(&self) -> NodeReport {
        NodeReport::default()
    }
}

/// Passes a node's problems to the doctors of the others.
pub(super) async fn publish_report(node: Node, service: Arc<Service>) {
    loop {
        tokio::time::sleep(Duration::from_millis(500)).await;
        let report = service.own_report(&service.replica().cluster());
        node.set_notes(serde_json::to_string(&report).expect("a report is plain data"));
    }
}
