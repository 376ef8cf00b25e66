//! A node's live settings of mail, backup and webhooks.
//!
//! Each use reads the stored configuration, so a change is in effect as soon as the node has
//! applied it.

mod effective;

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use futures_util::{FutureExt as _, future::BoxFuture};
use mesto_raft::Node;
use mesto_service::FieldError;
use mesto_service::shared::{BackupReport, DataKeys, IpNetwork, MailRoute, NodeReport, Replica};
use mesto_service::use_cases::doctor::MAIL_OUTAGE;
use mesto_service::use_cases::{
    Configurator, Email, Setting, SettingChanges, StatedOrigin, StoredConfig, Transport as _,
};
use parking_lot::Mutex;
use serde_json::Value;

pub(super) use effective::{Effective, Route};

use self::effective::{Local, error};
use crate::archive::{self, Location};
use crate::config::{Address, BackupSettings, Config, default_values};

/// A change of only these keys is stored without trying the mail server or the archive.
const UNTRIED_KEYS: [&str; 7] = [
    "mail.public_url",
    "mail.max_emails_per_second",
    "mail.alert_after_s",
    "backup.ship_every_s",
    "backup.full_every_s",
    "backup.keep_days",
    "backup.recipient",
];

type ReportDetails = Box<dyn Fn(&mut NodeReport) + Send + Sync>;

/// The source of a node's current settings, which it recomputes when the stored ones change, or a
/// copy takes over.
pub struct LiveSettings {
    local: Local,
    replica: Arc<dyn Replica>,
    keys: Arc<DataKeys>,
    /// Says whether the cluster is a restored copy.
    node: Option<Node>,
    details: ReportDetails,
    cached: Mutex<Option<(StoredConfig, Arc<Effective>)>>,
}

impl LiveSettings {
    /// The settings of the node that serves clients at `http`.
    pub fn new(
        config: &Config,
        http: Address,
        data_dir: PathBuf,
        replica: Arc<dyn Replica>,
        keys: Arc<DataKeys>,
    ) -> Self {
        Self {
            local: Local::new(config, http, data_dir),
            replica,
            keys,
            node: None,
            details: Box::new(|_| {}),
            cached: Mutex::default(),
        }
    }

    pub(super) fn with_node(self, node: Node) -> Self {
        Self { node: Some(node), ..self }
    }

    /// The same settings, whose report `details` completes.
    pub(super) fn with_report(
        self,
        details: impl Fn(&mut NodeReport) + Send + Sync + 'static,
    ) -> Self {
        let details = Box::new(details);
        Self { details, ..self }
    }

    /// Reads the cluster's stored settings. `None` if the state cannot be read.
    fn stored(&self) -> Option<StoredConfig> {
        let mut stored = None;
        let mut read = |store: &dyn mesto_booking::Store, _| {
            stored = Some(StoredConfig::read(store, &self.keys));
        };
        self.replica.view(&mut read).ok()?;
        stored
    }

    /// Returns the settings in effect now.
    pub(super) fn current(&self) -> Arc<Effective> {
        let mut cached = self.cached.lock();
        let stored = self.stored();
        let is_copy = self.node.as_ref().is_some_and(Node::is_copy);

        // A node whose state cannot be read is about to end, and keeps its settings until then.
        if let Some((known, effective)) = &*cached
            && stored
                .as_ref()
                .is_none_or(|stored| stored == known && is_copy == effective.is_copy())
        {
            return Arc::clone(effective);
        }

        let stored = stored.unwrap_or_default();
        let effective = Effective::new(&self.local, &stored, is_copy);
        if let Some((known, ..)) = cached.as_ref()
            && known.config != stored.config
        {
            let from = known.config.version;
            let to = stored.config.version;
            tracing::info!(from, to, "applied a new version of the cluster's settings");
        }
        if let Route::Broken(why) = &effective.route {
            tracing::warn!("emails wait: {}", describe(why));
        }

        *cached = Some((stored, Arc::clone(&effective)));
        effective
    }

    /// Refuses a start that could never write its emails. Other settings can still be corrected
    /// through the cluster.
    pub(super) fn check_start(&self) -> anyhow::Result<()> {
        match &self.current().route {
            Route::Broken(why) if why.pointer == "/mail.spool" => anyhow::bail!("{}", why.detail),
            _ => Ok(()),
        }
    }

    /// Tries the mail server and the archive, each only if one of the `changed` keys bears on
    /// reaching it.
    async fn try_changes(&self, new: &Effective, changed: &BTreeSet<String>) -> Vec<FieldError> {
        let tries = |table: &str| {
            changed
                .iter()
                .any(|key| key.starts_with(table) && !UNTRIED_KEYS.contains(&key.as_str()))
        };

        let (mail, archive) =
            tokio::join!(try_mail(new, tries("mail.")), try_archive(new, tries("backup.")));
        mail.into_iter().chain(archive).collect()
    }
}

fn describe(error: &FieldError) -> String {
    format!("{}: {}", error.pointer.trim_start_matches('/'), error.detail)
}

/// Returns the problems of the `new` settings in the tables that have a `changed` key. Those of
/// other tables do not block a change.
fn malformed_values(new: &Effective, changed: &BTreeSet<String>) -> Vec<FieldError> {
    let is_in_changed_table = |key: &str| {
        let table =
            ["mail.", "backup.", "webhooks."].into_iter().find(|table| key.starts_with(table));
        table.is_some_and(|table| changed.iter().any(|other| other.starts_with(table)))
    };

    new.problems
        .iter()
        .filter(|problem| is_in_changed_table(&problem.key))
        .map(|problem| error(&problem.key, "malformed", &problem.message))
        .collect()
}

/// Returns why mail cannot work with the `new` settings. Unless `tries_mail` is set, nothing is
/// checked.
async fn try_mail(new: &Effective, tries_mail: bool) -> Option<FieldError> {
    if !tries_mail {
        return None;
    }

    match &new.route {
        Route::Broken(why) => Some(why.clone()),
        Route::Server(server) => {
            let report = server.check().await.err()?;
            Some(error("mail.smtp_host", "unreachable", report.to_string()))
        }
        _ => None,
    }
}

/// Returns why the archive of the `new` settings cannot be used.
async fn try_archive(new: &Effective, tries_archive: bool) -> Option<FieldError> {
    if !tries_archive {
        return None;
    }

    let why = check_archive(new.backup()?).await.err()?;
    Some(error("backup.to", "unreachable", format!("{why:#}")))
}

async fn check_archive(backup: &BackupSettings) -> anyhow::Result<()> {
    match backup.for_shipper()? {
        Some(settings) => archive::check(&settings).await,
        None => Ok(()),
    }
}

impl Configurator for LiveSettings {
    fn settings(&self) -> Vec<Setting> {
        self.current().settings.clone()
    }

    fn local_values(&self) -> SettingChanges {
        let current = self.current();
        let mail = &current.config.mail;
        let to = current.config.backup.to.as_deref();

        // The environment may have variables for other programs, and a secret that is not in effect
        // must not be stored.
        let is_used = |key: &str| {
            let is_own = current
                .settings
                .iter()
                .any(|setting| setting.key == key && setting.source.is_local());
            let has_use = match key.split_once('.') {
                Some(("backup", _)) => to.is_some_and(Location::is_url),
                _ => mail.smtp_user.is_some(),
            };
            is_own && has_use
        };

        let mut values = self.local.environment.clone();
        values.retain(|key, _| is_used(key));
        self.local.file.clone().into_iter().chain(values).collect()
    }

    fn parse(&self, key: &str, value: &Value) -> Result<Value, FieldError> {
        if !default_values().contains_key(key) {
            let detail =
                "the cluster stores no such key; `mesto config show` lists those that it does";
            return Err(error(key, "unknown", detail));
        }

        if value.is_null() {
            return Ok(Value::Null);
        }

        let parsed = self.local.config.parse_value(key, value);
        parsed.map_err(|why| error(key, "malformed", why))
    }

    fn check<'a>(
        &'a self,
        new: &'a StoredConfig,
        changed: &'a BTreeSet<String>,
    ) -> BoxFuture<'a, Result<(), Vec<FieldError>>> {
        async move {
            // Trying the settings would create the mail folder in the data directory. The write is
            // refused anyway.
            if self.replica.has_lost_directory() {
                return Ok(());
            }

            // A key that is removed from the cluster falls back to the file.
            let mut set = changed.clone();
            set.retain(|key| {
                new.config.values.contains_key(key)
                    || new.secrets.keys().any(|secret| secret.key() == key)
            });
            let effective = Effective::new(&self.local.without(&set), new, false);

            let mut errors = malformed_values(&effective, changed);
            if errors.is_empty() {
                errors = self.try_changes(&effective, changed).await;
            }
            if errors.is_empty() { Ok(()) } else { Err(errors) }
        }
        .boxed()
    }

    fn origin(&self) -> StatedOrigin {
        self.current().origin.clone()
    }

    fn callable_networks(&self) -> Vec<IpNetwork> {
        self.current().config.webhooks.allowed_networks.clone()
    }

    fn mail_folders(&self) -> Vec<PathBuf> {
        let writes_files = matches!(self.current().route, Route::Files { .. });
        if writes_files { self.local.config.mail_folders() } else { Vec::new() }
    }

    fn send_now<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<String, String>> {
        async move {
            let current = self.current();
            let node = self.replica.cluster().node;

            let why = match &current.route {
                Route::Server(server) => {
                    return server.send_reporting(email).await.map_err(|why| why.to_string());
                }
                Route::Files { bookings, .. } if bookings.send(email).await.is_ok() => {
                    "mail.transport is \"file\", so the email was only written to a file".to_owned()
                }
                Route::Files { .. } => "mail.transport is \"file\"".to_owned(),
                Route::Broken(why) => describe(why),
                _ if current.is_copy() => "its cluster is a restored copy".to_owned(),
                Route::Off => "mail.transport is \"off\"".to_owned(),
            };

            Err(format!("node {node} sends no email: {why}"))
        }
        .boxed()
    }

    fn report(&self) -> NodeReport {
        let current = self.current();
        let overrides = current.settings.iter().filter(|setting| setting.source.is_local());
        let mut report = NodeReport {
            config_version: current.version,
            overrides: overrides.map(|setting| setting.key.clone()).collect(),
            deviations: current.deviations.clone(),
            backup: current.backup().map(|_| BackupReport::default()),
            ..NodeReport::default()
        };

        match &current.route {
            Route::Server(_) => report.mail = MailRoute::Smtp,
            Route::Files { .. } => report.mail = MailRoute::File,
            Route::Broken(why) => {
                report.mail = MailRoute::Incomplete;
                report.problems.push((MAIL_OUTAGE.to_owned(), describe(why)));
            }
            Route::Off => {}
        }

        if let Some(mistake) = current.backup_mistake() {
            let detail = format!("{}: {}", mistake.key, mistake.message);
            report.problems.push(("backup".to_owned(), detail));
        }

        (self.details)(&mut report);
        report
    }
}
