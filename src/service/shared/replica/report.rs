//! The report that each node gives the other members with its status.
//!
//! It travels as JSON outside the log, so it arrives without a majority and in every format. Builds
//! with more or fewer fields read each other's reports. Nodes before 0.3.0 send none.

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NodeReport {
    /// The kind and the message of each problem that the node knows.
    pub problems: Vec<(String, String)>,
    /// The version of the stored configuration that is in effect.
    pub config_version: u32,
    /// The keys that its file or environment sets.
    pub overrides: BTreeSet<String>,
    /// A digest of each override that differs from the stored value or the default. Secrets are
    /// left out.
    pub deviations: BTreeMap<String, String>,
    pub mail: MailRoute,
    /// `None` if continuous backup is off.
    pub backup: Option<BackupReport>,
    /// Whether it has yet to see its backup work, as after a start.
    pub is_backup_unproven: bool,
    /// Whether the archive is on the file system of its data.
    pub has_backup_on_data_disk: bool,
    /// The detail of the advice `backup_not_pruned`. Only a leader looks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unpruned_folders: Option<String>,
    /// The note that its continuous backup passes to those of the other voters.
    pub archive_note: Option<String>,
    /// The kind and the detail of a finding, if this is a restored copy, whose settings are off.
    pub paused: Option<(String, String)>,
    /// The detail of the advice `repaired`. It is not among the problems, because an older build
    /// would take it for one.
    pub repaired: Option<String>,
    /// A proxy that has lately forwarded a request, and is not in `http.trusted_proxies`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub untrusted_proxy: Option<IpAddr>,
    /// See [`Alerts`](crate::use_cases::Alerts).
    pub alerts: BTreeMap<String, u32>,
    /// The items of background work that are set aside, and when each failed.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub set_aside: BTreeMap<String, u64>,
    /// The version of its time-zone data.
    pub time_zone_data: String,
}

/// The route of an email under a node's own settings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MailRoute {
    Smtp,
    File,
    /// To a mail server, once its settings are complete.
    Incomplete,
    /// Nowhere.
    #[default]
    #[serde(other)]
    None,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct BackupReport {
    /// The age of the oldest write that is not in the archive; 0 if all are.
    pub age_s: u64,
    /// When the newest base was written, in milliseconds since the epoch; 0 if there is none yet.
    pub base_time_ms: u64,
}
