//! `[backup]`: the settings of continuous backup.

use std::path::PathBuf;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{ConfigProblem, Secret};
use crate::archive::{
    AgeRecipient, ArchiveSettings, Location, S3Options, check_region, parse_endpoint,
};

const DAY_S: u64 = 24 * 3_600;

/// `[backup]`.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields, default)]
pub struct BackupSettings {
    /// A directory that all voters share, or `s3://bucket/prefix`. Without it, there is no
    /// continuous backup.
    pub to: Option<PathBuf>,
    /// How often new log entries are shipped.
    pub ship_every_s: u64,
    /// How often a new base is written.
    pub full_every_s: u64,
    /// How far back every moment can be restored.
    pub keep_days: u64,
    /// The age public key to which files are encrypted.
    pub recipient: Option<String>,
    /// The URL of the S3 server, if it is not Amazon's.
    pub s3_endpoint: Option<String>,
    pub s3_region: Option<String>,
    /// Whether each upload carries a checksum. Object Lock requires one, and some servers refuse
    /// it.
    pub s3_checksums: bool,
    /// The credentials come from the cluster's settings, never from the file.
    #[serde(skip)]
    pub s3_access_key_id: Option<Secret>,
    #[serde(skip)]
    pub s3_secret_access_key: Option<Secret>,
}

impl PartialEq for BackupSettings {
    fn eq(&self, other: &Self) -> bool {
        let numbers =
            |settings: &Self| [settings.ship_every_s, settings.full_every_s, settings.keep_days];
        (&self.to, &self.recipient) == (&other.to, &other.recipient)
            && numbers(self) == numbers(other)
            && self.s3_options() == other.s3_options()
    }
}

impl Default for BackupSettings {
    fn default() -> Self {
        Self {
            to: None,
            ship_every_s: 1,
            full_every_s: DAY_S,
            keep_days: 30,
            recipient: None,
            s3_endpoint: None,
            s3_region: None,
            s3_checksums: true,
            s3_access_key_id: None,
            s3_secret_access_key: None,
        }
    }
}

impl BackupSettings {
    pub(crate) fn s3_options(&self) -> S3Options {
        let text = |secret: &Secret| secret.expose().to_owned();
        S3Options {
            endpoint: self.s3_endpoint.clone(),
            region: self.s3_region.clone(),
            checksums: self.s3_checksums,
            access_key_id: self.s3_access_key_id.as_ref().map(text),
            secret_access_key: self.s3_secret_access_key.as_ref().map(text),
        }
    }

    /// The unsound values among the `s3_` keys.
    pub(super) fn s3_problems(&self) -> impl Iterator<Item = ConfigProblem> {
        let endpoint = self.s3_endpoint.as_deref().map(parse_endpoint);
        let region = self.s3_region.as_deref().map(check_region);
        let errors = [
            ("backup.s3_endpoint", endpoint.and_then(Result::err)),
            ("backup.s3_region", region.and_then(Result::err)),
        ];
        errors.into_iter().filter_map(|(key, error)| {
            let key = key.to_owned();
            let message = error?.to_string();
            Some(ConfigProblem { key, message })
        })
    }

    /// The shipper's settings, if there is an archive. It does not fail for a configuration that
    /// was checked.
    pub(crate) fn for_shipper(&self) -> anyhow::Result<Option<ArchiveSettings>> {
        let Some(to) = &self.to else {
            return Ok(None);
        };

        let recipient = self.recipient.as_deref().map(AgeRecipient::parse);
        Ok(Some(ArchiveSettings {
            location: Location::parse(to)?,
            s3: self.s3_options(),
            recipient: recipient.transpose()?,
            ship_every: Duration::from_secs(self.ship_every_s),
            full_every_ms: self.full_every_s * 1_000,
            keep_ms: self.keep_days * DAY_S * 1_000,
        }))
    }
}
