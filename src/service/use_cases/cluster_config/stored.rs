//! The stored configuration with its secrets unwrapped.

use std::collections::BTreeMap;

use mesto_booking::model::{ClusterConfig, ConfigSecret, PrivateKey, Wrappable};
use mesto_booking::{Store, query};

use crate::shared::DataKeys;

/// The stored configuration and its secrets in clear, which is why it has no `Debug`.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct StoredConfig {
    pub config: ClusterConfig,
    /// The stored secrets. One is `None` while this node lacks the data key that wraps it.
    pub secrets: BTreeMap<ConfigSecret, Option<String>>,
}

impl StoredConfig {
    pub fn read(store: &dyn Store, keys: &DataKeys) -> Self {
        let secrets = ConfigSecret::ALL.into_iter().filter_map(|secret| {
            let wrapped = Wrappable::<PrivateKey>::Wrapped(query::config_secret(store, secret)?);
            let clear = keys.open(&wrapped).ok();
            let text = clear.and_then(|clear| String::from_utf8(clear.expose().to_vec()).ok());
            Some((secret, text))
        });
        Self { config: query::cluster_config(store), secrets: secrets.collect() }
    }

    /// The configuration as the state machine will have it after this change.
    pub(super) fn changed(
        mut self,
        values: &BTreeMap<String, Option<String>>,
        secrets: &BTreeMap<ConfigSecret, Option<String>>,
        by_admin: bool,
    ) -> Self {
        let (config, removed) = self.config.changed(values, by_admin, u64::MAX);
        self.config = config;

        self.secrets.retain(|secret, _| !removed.contains(secret) && !secrets.contains_key(secret));
        let set = secrets.iter().filter(|(_, text)| text.is_some());
        self.secrets.extend(set.map(|(secret, text)| (*secret, text.clone())));
        self
    }
}

pub(super) fn bytes(secret: &str) -> PrivateKey {
    PrivateKey::new(secret.as_bytes().to_vec())
}
