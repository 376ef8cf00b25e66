//! The configuration stored in the cluster: `[mail]`, `[backup]`, `[webhooks]` and their secrets.
//!
//! The state machine stores the values without reading them; nodes parse and apply them. It decides
//! only who may change a key, and that a secret does not follow an administrator to another server.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::model::Wrapped;

/// The table whose keys administrators may change.
pub const ADMIN_TABLE: &str = "mail.";

/// The stored values. Secrets are stored apart, so that each can be wrapped again by itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterConfig {
    /// Counts the changes, those of secrets included.
    pub version: u32,
    /// By key, such as `mail.smtp_host`.
    pub values: BTreeMap<String, ConfigValue>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConfigValue {
    pub json: String,
    /// Whether an administrator set it, and not the operator.
    pub by_admin: bool,
    /// The log index at which it was set. After a restore, it tells a restored value from a new
    /// one.
    pub index: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ConfigSecret {
    SmtpPassword,
    SmtpClientSecret,
    S3AccessKeyId,
    S3SecretAccessKey,
}

impl ConfigSecret {
    pub const ALL: [Self; 4] =
        [Self::SmtpPassword, Self::SmtpClientSecret, Self::S3AccessKeyId, Self::S3SecretAccessKey];

    pub const fn key(self) -> &'static str {
        match self {
            Self::SmtpPassword => "mail.smtp_password",
            Self::SmtpClientSecret => "mail.smtp_oauth_client_secret",
            Self::S3AccessKeyId => "backup.s3_access_key_id",
            Self::S3SecretAccessKey => "backup.s3_secret_access_key",
        }
    }

    pub fn of_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|secret| secret.key() == key)
    }

    /// The keys that say who receives this secret, or a token that is fetched with it. When an
    /// administrator changes one of them, the stored secret is removed.
    pub const fn recipients(self) -> &'static [&'static str] {
        match self {
            Self::SmtpPassword => &["mail.smtp_host"],
            Self::SmtpClientSecret => &["mail.smtp_host", "mail.smtp_oauth_token_url"],
            Self::S3AccessKeyId | Self::S3SecretAccessKey => &[],
        }
    }
}

/// Sets some keys, and removes those whose value is `None`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConfigChange {
    /// The version with which the change was checked.
    pub expected_version: u32,
    /// Each value is JSON.
    pub values: BTreeMap<String, Option<String>>,
    /// Each is wrapped by the active data key: a secret is never stored in clear.
    pub secrets: BTreeMap<ConfigSecret, Option<Wrapped>>,
}

impl ClusterConfig {
    /// The configuration after a change of `values` at log index `index`, and the secrets that the
    /// change removes unless it sets them.
    #[must_use]
    pub fn changed(
        &self,
        values: &BTreeMap<String, Option<String>>,
        by_admin: bool,
        index: u64,
    ) -> (Self, Vec<ConfigSecret>) {
        let mut new = self.clone();
        new.version = self.version.wrapping_add(1);

        let mut removed_secrets = Vec::new();
        for (key, json) in values {
            if by_admin {
                // An administrator's form repeats the values that it showed, and those stay the
                // operator's.
                if self.values.get(key).map(|old| &old.json) == json.as_ref() {
                    continue;
                }

                // A stored secret must not follow an administrator's change to another server.
                let is_redirected =
                    |secret: &ConfigSecret| secret.recipients().contains(&key.as_str());
                removed_secrets.extend(ConfigSecret::ALL.into_iter().filter(is_redirected));
            }

            match json.clone() {
                Some(json) => new.values.insert(key.clone(), ConfigValue { json, by_admin, index }),
                None => new.values.remove(key),
            };
        }

        (new, removed_secrets)
    }
}
