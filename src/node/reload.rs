//! Reloads the configuration on SIGHUP.
//!
//! `log.level`, the operator token, the metrics token and the certificate take effect at once.
//! Every other change is logged as one that needs a restart. A reload applies everything or
//! nothing: if a file is bad, the node keeps its running configuration.

use std::path::PathBuf;
use std::sync::Arc;

use mesto_api::MetricsToken;
use tokio::signal::unix::Signal;

use super::https::Https;
use super::rotation::{Secrets, Which};
use super::systemd;
use crate::config::{Config, ConfigError, Secret, changed_keys};

/// The log target of this module. The log filter always lets it through, so that a reload to `warn`
/// is confirmed too.
pub const RELOAD_LOG_TARGET: &str = module_path!();

const LOG_LEVEL: &str = "log.level";
const OPERATOR_TOKEN: &str = "security.operator_token_file";
const METRICS_TOKEN: &str = "security.metrics_token_file";
const CLUSTER_SECRET: &str = "security.secret_file";
const CERTIFICATE: [&str; 2] = ["tls.cert_file", "tls.key_file"];

/// Replaces the log filter with the one for a value of `log.level`.
pub type SetLogLevel = Box<dyn Fn(&str) -> anyhow::Result<()> + Send>;

/// The state that a node needs to reload its configuration.
pub struct Reloader {
    /// SIGHUP. One that arrived during start-up is handled when the node serves.
    pub hangups: Signal,
    pub path: PathBuf,
    /// Its text when the node started.
    pub started_with: String,
    /// The `log.level` in effect.
    pub log_level: String,
    /// Changes it.
    pub set_log_level: SetLogLevel,
}

/// The keys that differ from the running configuration.
struct ChangedKeys {
    applied: Vec<&'static str>,
    need_restart: Vec<String>,
}

impl Reloader {
    /// Handles each SIGHUP.
    pub(super) async fn run(
        mut self,
        secrets: Arc<Secrets>,
        metrics_token: MetricsToken,
        https: Option<Arc<Https>>,
    ) {
        while self.hangups.recv().await.is_some() {
            systemd::reloading();
            let reload = || self.reload(&secrets, &metrics_token, https.as_deref());
            match tokio::task::block_in_place(reload) {
                Ok(changes) => changes.log(),
                Err(error) => tracing::error!(
                    error = describe_config_error(&error),
                    "cannot reload the configuration; the running one stays in effect"
                ),
            }
            systemd::ready();
        }
    }

    /// Reads the configuration again, and applies the keys that need no restart.
    fn reload(
        &mut self,
        secrets: &Secrets,
        metrics_token: &MetricsToken,
        https: Option<&Https>,
    ) -> anyhow::Result<ChangedKeys> {
        // Read and check all files before anything is applied.
        let (config, text) = Config::load_with_text(&self.path)?;
        config.operator_tokens()?;
        let new_metrics_token = config.metrics_token()?;
        let secret_changed = {
            let running = secrets.cluster.lock();
            let secret = config.cluster_secret()?;
            !running.all().any(|valid| valid == secret.expose())
        };
        let update = https.map(|https| https.prepare(&config)).transpose()?;
        let reads_files = https.is_some_and(Https::reads_files) && config.tls.files().is_some();

        let mut applied = Vec::new();
        // The only step that can still fail comes first.
        if config.log.level != self.log_level {
            (self.set_log_level)(&config.log.level)?;
            self.log_level.clone_from(&config.log.level);
            applied.push(LOG_LEVEL);
        }
        secrets.change(Which::OperatorToken, |running| {
            // Read again under the lock, because a rotation may have changed the files meanwhile.
            let tokens = config.operator_tokens()?;
            if !tokens.all().eq(running.all()) {
                applied.push(OPERATOR_TOKEN);
            }
            *running = tokens;
            Ok(())
        })?;
        if metrics_token.set(new_metrics_token.as_ref().map(Secret::expose)) {
            applied.push(METRICS_TOKEN);
        }
        if let Some(https) = https
            && let Some(update) = update
        {
            if https.apply(update) {
                applied.extend(CERTIFICATE);
            }
            https.retry_now();
        }

        let mut need_restart = changed_keys(&self.started_with, &text);
        // For a secret the content of the file counts, not its name.
        let handled = [LOG_LEVEL, OPERATOR_TOKEN, METRICS_TOKEN, CLUSTER_SECRET];
        need_restart.retain(|key| !handled.contains(&&**key));
        need_restart.retain(|key| !(reads_files && CERTIFICATE.contains(&&**key)));
        if secret_changed {
            need_restart.push(CLUSTER_SECRET.to_owned());
        }
        Ok(ChangedKeys { applied, need_restart })
    }
}

impl ChangedKeys {
    fn log(&self) {
        let applied = match self.applied.as_slice() {
            [] => "nothing".to_owned(),
            keys => keys.join(", "),
        };
        tracing::info!(applied, "reloaded the configuration");
        if !self.need_restart.is_empty() {
            let keys = self.need_restart.join(", ");
            tracing::warn!(keys, "these changed keys need a restart");
        }
    }
}

/// The error on one line. A TOML error quotes the faulty line as `12 | text`; that is left out,
/// because it may be a secret that was put into the file by mistake.
pub(crate) fn describe_config_error(error: &anyhow::Error) -> String {
    let is_syntax = matches!(error.downcast_ref(), Some(ConfigError::Syntax { .. }));
    let is_quote = |line: &str| {
        let rest = line.trim_start_matches(|c: char| c.is_ascii_digit() || c == ' ');
        is_syntax && rest.starts_with('|')
    };

    let text = error.to_string();
    let lines = text.lines().filter(|line| !is_quote(line));
    lines.map(str::trim).collect::<Vec<_>>().join(" ")
}
