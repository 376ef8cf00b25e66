//! Runs a node's webhook dispatcher with its live settings.

use std::sync::Arc;

use mesto_service::Service;
use mesto_service::shared::IpNetwork;
use mesto_service::tasks::webhooks::dispatcher::Dispatcher;
use mesto_service::use_cases::{HttpWebhookClient, SystemResolver};
use tokio::sync::watch;

use super::{settings::LiveSettings, supervisor::supervise};

/// Runs the dispatcher while webhooks are on, and restarts it when the allowed networks change.
pub(super) async fn run(
    settings: Arc<LiveSettings>,
    service: Arc<Service>,
    stop: watch::Receiver<bool>,
) {
    let wanted = || {
        let current = settings.current();
        let networks = &current.config.webhooks.allowed_networks;
        current.delivers_webhooks().then(|| networks.clone())
    };

    let run = |networks: Vec<IpNetwork>, stop| {
        let dispatcher = Dispatcher {
            service: Arc::clone(&service),
            client: Arc::new(HttpWebhookClient::new(&networks, Arc::new(SystemResolver))),
        };
        dispatcher.run(stop)
    };

    supervise(wanted, run, stop).await;
}
