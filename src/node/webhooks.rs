//! Sets up a node's webhook client from its configuration.

use std::sync::Arc;

use mesto_service::webhooks::{HttpWebhookClient, SystemResolver, WebhookClient};

use crate::config::Config;

/// `None` if webhooks are disabled.
pub(super) fn client(config: &Config) -> Option<Arc<dyn WebhookClient>> {
    let settings = &config.webhooks;
    let client = || HttpWebhookClient::new(&settings.allowed_networks, Arc::new(SystemResolver));
    settings.enabled.then(|| Arc::new(client()) as _)
}
