//! The configuration: strict parsing of `cluster.toml`.
//!
//! A file either names only its own node, as `mesto init` and `mesto join` write it, or describes
//! the whole cluster, and a node is given its number (`mesto serve --node N`). Everything but the
//! list of nodes has a default, and every key is explained by a comment in the `cluster.toml` at
//! the root of the repository.
//!
//! Invariants:
//! - An unknown key, a wrong type or an unsound value is refused before anything starts, with the
//!   path of the key (`raft.election_min_ms`); values are checked all at once, so that one run
//!   shows every mistake.
//! - Units are part of the key (`_ms`, `_s`, `_kb`, `_mb`, `_entries`), so a bare number is never
//!   ambiguous.
//! - Relative paths are relative to the file that names them, not to the working directory. `~` is
//!   the home directory.
//! - Secrets are never part of the file: it names files that hold them ([`SecuritySettings`]), and
//!   what is read from those prints as `[redacted]`.
//!
//! The environment overrides secrets and the data directory: `MESTO_CLUSTER_SECRET`,
//! `MESTO_OPERATOR_TOKEN`, `MESTO_METRICS_TOKEN`, `MESTO_DATA_DIR`. The cluster can store `[mail]`,
//! `[backup]` and `[webhooks]` with their secrets; see `shared.rs`.
//!
//! Deliberately not here: the limits of the product itself (lengths of names, slots of a day, sizes
//! of pages). They must be equal on all nodes, so they are constants; see `limits.rs`. Membership
//! changes at run time are kept by the replicated log; the list of nodes here only says where each
//! node listens and stores.

mod address;
mod backup;
mod changes;
mod check;
mod data_key;
mod generated;
mod mail;
mod members;
mod paths;
mod public_url;
mod rotating;
mod secret;
mod shared;
mod tables;
mod tls;

use std::collections::BTreeSet;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use serde::Deserialize;
use thiserror::Error;

pub use address::{Address, AddressError};
pub use backup::BackupSettings;
pub use changes::changed_keys;
pub use data_key::{add_data_keys, read_data_keys};
pub use generated::{Setup, generate, shared_settings, with_node_id, with_self_repair};
pub use mail::{MailSettings, MailTransport, SMTP_CLIENT_SECRET_VARIABLE, SMTP_PASSWORD_VARIABLE};
pub use members::{
    ADMITTED_FILE, Replacement, UNUSED_STORE_FILE, read_own_member_list, write_members,
};
pub use paths::expand_home;
pub use rotating::{RotatingSecret, write_secret_files};
pub use secret::{MIN_SECRET_CHARS, Secret, SecretError, create_secret_file, write_private_file};
pub use shared::{Values, default_values, environment_values};
pub use tables::{
    ClusterSettings, HttpSettings, LogFormat, LogSettings, NodeSettings, PageSettings,
    RaftSettings, SecuritySettings, SignInSettings, StorageSettings, WebhookSettings,
};
pub use tls::TlsSettings;

use mesto_pages::SecureCookies;
use mesto_service::shared::{Limits, text};

/// Overrides the data directory of the node that is started.
pub const DATA_DIR_VARIABLE: &str = "MESTO_DATA_DIR";
/// Overrides the secret that nodes authenticate each other with.
pub const CLUSTER_SECRET_VARIABLE: &str = "MESTO_CLUSTER_SECRET";
/// Overrides the token that operators' commands are authenticated with.
pub const OPERATOR_TOKEN_VARIABLE: &str = "MESTO_OPERATOR_TOKEN";
/// Sets or overrides the token that `/metrics` asks for.
pub const METRICS_TOKEN_VARIABLE: &str = "MESTO_METRICS_TOKEN";

/// The most nodes that one cluster may have: each write waits for a majority of them.
pub const MAX_NODES: usize = 9;

/// Keys that were renamed, as (released name, current name). Each has a `serde(alias)` on its
/// field.
const RENAMED_KEYS: [(&str, &str); 4] = [
    ("sign_in.max_letters_per_account", "sign_in.max_emails_per_account"),
    ("sign_in.max_letters_per_address", "sign_in.max_emails_per_address"),
    ("sign_in.max_letters_unverified", "sign_in.max_emails_unverified"),
    ("mail.max_letters_per_second", "mail.max_emails_per_second"),
];

/// A whole `cluster.toml`, checked.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    /// Set for the nodes of `mesto dev`, whose machine may sleep for days. It is no key.
    #[serde(skip)]
    pub trusts_clock: bool,
    #[serde(default)]
    pub cluster: ClusterSettings,
    /// Every node of the cluster, at least one, ids unique.
    pub nodes: Vec<NodeSettings>,
    #[serde(default)]
    pub security: SecuritySettings,
    /// Timing of elections and replication, snapshots.
    #[serde(default)]
    pub raft: RaftSettings,
    #[serde(default)]
    pub storage: StorageSettings,
    /// Limits of the HTTP server of a node.
    #[serde(default)]
    pub http: HttpSettings,
    #[serde(default)]
    pub tls: TlsSettings,
    /// Password hashing, tokens, and the limits on failed sign-ins.
    #[serde(default)]
    pub sign_in: SignInSettings,
    #[serde(default)]
    pub pages: PageSettings,
    #[serde(default)]
    pub mail: MailSettings,
    #[serde(default)]
    pub webhooks: WebhookSettings,
    #[serde(default)]
    pub log: LogSettings,
    #[serde(default)]
    pub backup: BackupSettings,
    /// Mistakes that the first release accepted: a node starts with a warning, and `mesto
    /// check-config` fails.
    #[serde(skip)]
    pub tolerated: Vec<ConfigProblem>,
    /// The keys that the file sets. They override those that the cluster stores.
    #[serde(skip)]
    given: BTreeSet<String>,
}

/// Why a configuration was refused.
#[derive(Debug, Error)]
pub enum ConfigError {
    /// The file could not be read.
    #[error("cannot read the configuration {path}: {source}")]
    Read { path: String, source: std::io::Error },
    /// The file is not TOML, or has an unknown key or a wrong type.
    #[error("the configuration {path} is not valid at `{key}`: {message}")]
    Syntax {
        path: String,
        /// The path of the key, or `.` for the file as a whole.
        key: String,
        /// The error message, with line and column.
        message: String,
    },
    /// The file reads well, but its values cannot work.
    #[error("the configuration {path} cannot work:{}", list(.problems))]
    Unsound { path: String, problems: Vec<ConfigProblem> },
}

/// One unsound value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigProblem {
    /// The path of the key, such as `raft.election_min_ms`.
    pub key: String,
    pub message: String,
}

/// Reads a file in any of the encodings that editors mark.
fn read_text(path: &Path) -> std::io::Result<String> {
    let bytes = fs::read(path)?;
    let text = text::decode_file(&bytes).map_err(std::io::Error::other)?;
    Ok(text.into_owned())
}

fn list(problems: &[ConfigProblem]) -> String {
    problems.iter().map(|problem| format!("\n  {}: {}", problem.key, problem.message)).collect()
}

impl Config {
    /// Reads and checks a file. Relative paths in it are resolved against its directory.
    pub fn load(path: &Path) -> Result<Self, ConfigError> {
        Self::load_with_text(path).map(|(config, _)| config)
    }

    /// Like [`Config::load`], and also returns the text of the file, for [`changed_keys`].
    pub fn load_with_text(path: &Path) -> Result<(Self, String), ConfigError> {
        let name = path.display().to_string();
        let text =
            read_text(path).map_err(|source| ConfigError::Read { path: name.clone(), source })?;
        let directory = path.parent().filter(|parent| !parent.is_empty());
        let config = Self::parse(&text, &name, directory.unwrap_or_else(|| Path::new(".")))?;
        Ok((config, text))
    }

    /// Parses and validates a text. Errors refer to it as `name`, and relative paths start from
    /// `directory`.
    pub fn parse(text: &str, name: &str, directory: &Path) -> Result<Self, ConfigError> {
        let syntax = |key: String, message: String| ConfigError::Syntax {
            path: name.to_owned(),
            key,
            message: message.trim_end().to_owned(),
        };

        let reader = toml::Deserializer::parse(text).map_err(|error| {
            let hint = text::syntax_hint(text, error.span().map_or(0, |span| span.start));
            syntax(".".to_owned(), format!("{}{hint}", error.to_string().trim_end()))
        })?;
        if let Some((old, new)) = changes::given_under_both_names(text) {
            let message =
                format!("it is the old name of `{new}`, which is set too; remove one of them");
            return Err(syntax(old.to_owned(), message));
        }

        let mut config: Self = serde_path_to_error::deserialize(reader)
            .map_err(|error| syntax(error.path().to_string(), error.inner().to_string()))?;
        config.given = changes::current_values(text).into_keys().collect();
        config.mail.convert_domains();

        let mut problems = paths::resolve_all(&mut config, directory);
        problems.extend(check::problems(&config));
        problems.extend(config.tls.check());

        if !problems.is_empty() {
            return Err(ConfigError::Unsound { path: name.to_owned(), problems });
        }

        public_url::check(&mut config);
        if config.tls.is_on() {
            config.pages.secure_cookies = SecureCookies::Always;
        }
        Ok(config)
    }

    /// The node with this id, if the file names it. If the environment sets `MESTO_DATA_DIR`, use
    /// [`Config::data_dir`] for its directory.
    pub fn node(&self, id: u64) -> Option<&NodeSettings> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// Returns a node's data directory: `MESTO_DATA_DIR`, or else the value in the file.
    pub fn data_dir(&self, node: &NodeSettings) -> PathBuf {
        env::var_os(DATA_DIR_VARIABLE)
            .filter(|value| !value.is_empty())
            .map_or_else(|| node.data.clone(), |value| expand_home(value.into()))
    }

    /// The folder to which the node with this data directory writes emails, unless it has a mail
    /// server.
    pub fn mail_folder(&self, data_dir: &Path) -> PathBuf {
        self.mail.spool.clone().unwrap_or_else(|| data_dir.join("mail"))
    }

    /// That folder of each node.
    pub fn mail_folders(&self) -> Vec<PathBuf> {
        self.nodes.iter().map(|node| self.mail_folder(&self.data_dir(node))).collect()
    }

    /// The secret that nodes authenticate each other with: from the environment, or its file.
    pub fn cluster_secret(&self) -> Result<Secret, SecretError> {
        Secret::load(CLUSTER_SECRET_VARIABLE, &self.security.secret_file)
    }

    /// The token that operators' commands present: from the environment, or its file.
    pub fn operator_token(&self) -> Result<Secret, SecretError> {
        Secret::load(OPERATOR_TOKEN_VARIABLE, &self.security.operator_token_file)
    }

    /// The token that `/metrics` asks for, if the environment or the configuration sets one.
    pub fn metrics_token(&self) -> Result<Option<Secret>, SecretError> {
        match &self.security.metrics_token_file {
            Some(file) => Secret::load(METRICS_TOKEN_VARIABLE, file).map(Some),
            None => Secret::from_environment(METRICS_TOKEN_VARIABLE),
        }
    }

    /// The limits of the HTTP server and the service layer.
    pub fn limits(&self) -> Limits {
        let bytes = |kb: u64| usize::try_from(kb.saturating_mul(1_024)).unwrap_or(usize::MAX);
        let http = &self.http;
        let sign_in = &self.sign_in;
        Limits {
            requests_in_flight: http.max_inflight_requests,
            writes_per_account: http.writes_per_account,
            connections: http.max_connections,
            request_ms: http.request_ms,
            header_read_ms: http.header_read_ms,
            write_ms: http.write_ms,
            read_ms: http.read_ms,
            min_index_wait_ms: http.min_index_wait_ms,
            access_token_s: sign_in.access_token_ttl_s,
            refresh_token_s: sign_in.refresh_token_ttl_s,
            body_bytes: bytes(http.max_body_kb),
            page_body_bytes: bytes(http.max_page_body_kb),
            password_hashes: sign_in.hash_workers,
            password_queue: sign_in.hash_queue,
            password_wait_ms: sign_in.hash_wait_ms,
            failed_sign_ins_per_account: sign_in.max_failures_per_account,
            failed_sign_ins_per_address: sign_in.max_failures_per_address,
            failed_sign_ins_window_ms: sign_in.failure_window_s.saturating_mul(1_000),
            emails_per_account: sign_in.max_emails_per_account,
            emails_per_address: sign_in.max_emails_per_address,
            emails_unverified: sign_in.max_emails_unverified,
            erasure_steps: Limits::default().erasure_steps,
            event_streams: http.max_event_streams,
            event_keep_alive_ms: http.event_keep_alive_ms,
        }
    }

    /// The settings of the API's middleware.
    pub fn http_settings(&self) -> Result<mesto_api::ServerSettings, SecretError> {
        let metrics_token = mesto_api::MetricsToken::default();
        metrics_token.set(self.metrics_token()?.as_ref().map(Secret::expose));
        Ok(mesto_api::ServerSettings {
            trusted_proxies: self.http.trusted_proxies.clone(),
            metrics_token,
        })
    }

    /// Returns the warnings to log at startup, about settings that are allowed but questionable.
    pub fn warnings(&self) -> Vec<String> {
        check::warnings(self)
    }
}

#[cfg(test)]
mod tests;
