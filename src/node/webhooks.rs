//! Who delivers for a node's webhooks, by its configuration.

use std::sync::Arc;

use mesto_service::webhooks::{HttpMessenger, HttpMessengerOptions, Messenger, SystemResolver};

use crate::config::Config;

/// Sets it up; nobody, where nothing is to be delivered.
pub(super) fn messenger(config: &Config) -> Option<Arc<dyn Messenger>> {
    let settings = &config.webhooks;
    settings.enabled.then(|| {
        Arc::new(HttpMessenger::new(HttpMessengerOptions {
            allowed: settings.allowed_networks.clone(),
            resolver: Arc::new(SystemResolver),
        })) as _
    })
}
