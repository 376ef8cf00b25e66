//! The configuration: strict parsing of `cluster.toml`.
//!
//! A file either names only its own node, as `mesto init` and `mesto join` write it, or describes the whole cluster, and a node
//! is given its number (`mesto serve --node N`). Everything but the list of nodes has a default, and every key is explained by
//! a comment in the `cluster.toml` at the root of the repository.
//!
//! Invariants:
//! - An unknown key, a wrong type or an unsound value is refused before anything starts, with the
//!   path of the key (`raft.election_min_ms`); values are checked all at once, so that one run
//!   shows every mistake.
//! - Units are part of the key (`_ms`, `_s`, `_kb`, `_mb`, `_entries`), so a bare number is never
//!   ambiguous.
//! - Relative paths are relative to the file that names them, not to the working directory. `~` is the home directory.
//! - Secrets are never part of the file: it names files that hold them ([`SecuritySettings`]), and
//!   what is read from those prints as `[redacted]`.
//!
//! The environment overrides secrets and the data directory: `MESTO_CLUSTER_SECRET`, `MESTO_OPERATOR_TOKEN`, `MESTO_METRICS_TOKEN`,
//! `MESTO_DATA_DIR`. The cluster can store `[mail]`, `[backup]` and `[webhooks]` with their secrets; see `shared.rs`.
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
mod tls;

use std::collections::BTreeSet;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use thiserror::Error;

pub use address::{Address, AddressError};
pub use backup::BackupSettings;
pub use changes::changed_keys;
pub use data_key::{add_data_keys, read_data_keys};
pub use generated::{Setup, generate, shared_settings, with_node_id, with_self_repair};
pub use mail::{MailSettings, MailTransport, SMTP_CLIENT_SECRET_VARIABLE, SMTP_PASSWORD_VARIABLE};
pub use members::{Replacement, UNUSED_STORE_FILE, read_own_member_list, write_members};
pub use paths::expand_home;
pub use rotating::{RotatingSecret, write_secret_files};
pub use secret::{MIN_SECRET_CHARS, Secret, SecretError, create_secret_file, write_private_file};
pub use shared::{Values, default_values, environment_values};
pub use tls::TlsSettings;

use mesto_pages::SecureCookies;
use mesto_service::{limits::Limits, network::IpNetwork, text};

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

/// Keys that were renamed, as (released name, current name). Each has a `serde(alias)` on its field.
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
    /// Mistakes that the first release accepted: a node starts with a warning, and `mesto check-config` fails.
    #[serde(skip)]
    pub tolerated: Vec<ConfigProblem>,
    /// The keys that the file sets. They override those that the cluster stores.
    #[serde(skip)]
    given: BTreeSet<String>,
}

/// `[cluster]`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ClusterSettings {
    /// A name for people, 1 to 64 characters; shown by `mesto cluster status`.
    pub name: String,
    /// Whether a node with a damaged store rejoins its cluster by itself.
    pub self_repair: bool,
    /// Whether an empty node bootstraps or joins the cluster of the listed nodes by itself.
    pub auto_join: bool,
}

/// One `[[nodes]]` entry.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NodeSettings {
    /// The number of the node, from 1; never reused for another machine.
    pub id: u64,
    /// The node's address for clients.
    pub http: Address,
    /// The node's address for the other nodes.
    pub peer: Address,
    /// The node's data directory, which it must not share.
    pub data: PathBuf,
    /// The HTTP server's listen address, if it differs from `http`.
    #[serde(default)]
    pub http_listen: Option<Address>,
    /// The peer server's listen address, if it differs from `peer`.
    #[serde(default)]
    pub peer_listen: Option<Address>,
}

impl NodeSettings {
    /// Returns the listen address of the node's HTTP server.
    pub fn http_listen(&self) -> &Address {
        self.http_listen.as_ref().unwrap_or(&self.http)
    }

    /// Returns the listen address of the node's peer server.
    pub fn peer_listen(&self) -> &Address {
        self.peer_listen.as_ref().unwrap_or(&self.peer)
    }
}

/// `[security]`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct SecuritySettings {
    /// The file with the secret that nodes authenticate each other with; mode 0600.
    pub secret_file: PathBuf,
    /// The file with the token that operators' commands are authenticated with; mode 0600.
    pub operator_token_file: PathBuf,
    /// The file with the token that `/metrics` asks for; mode 0600. Without one, `/metrics` is open.
    pub metrics_token_file: Option<PathBuf>,
    /// The file with the data keys; mode 0600. Defaults to `data.key` beside `secret_file`.
    pub data_key_file: Option<PathBuf>,
}

/// `[raft]`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct RaftSettings {
    /// How often a leader shows that it lives.
    pub heartbeat_ms: u64,
    /// The least time without a heartbeat after which a follower stands for election.
    pub election_min_ms: u64,
    /// The maximum election timeout. Each timeout is random between the minimum and this value.
    pub election_max_ms: u64,
    /// How long a leader that has lost its majority is silent before it tries to reach the others again.
    pub quorum_loss_probe_ms: u64,
    /// How far a node's clock may be from the voters' median before the node stops serving.
    pub max_clock_skew_ms: u64,
    /// How long one append to a peer may take, before it is tried again.
    pub append_timeout_ms: u64,
    /// How long it may take to send a whole snapshot and have it installed.
    pub install_snapshot_timeout_ms: u64,
    /// The most entries in one append to a peer.
    pub max_append_entries: u64,
    /// The most bytes of entries in one append to a peer.
    pub max_append_kb: u64,
    /// A snapshot is taken, and the log purged, each time this many entries have been applied since the last snapshot.
    pub snapshot_every_entries: u64,
    /// The number of entries before a snapshot that stay in the log, for followers that lag slightly.
    pub keep_log_entries: u64,
    /// The most proposals that wait in the leader at one time; more are refused as overload.
    pub max_inflight_proposals: usize,
}

/// `[storage]`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct StorageSettings {
    /// Memory for caching recent reads from the store.
    pub cache_mb: u64,
    /// Memory for recent log records, kept for followers and for apply.
    pub log_cache_mb: u64,
    /// The free space below which a node reports `disk_low`; by default it depends on the size of the disk.
    pub low_disk_mb: Option<u64>,
}

impl StorageSettings {
    /// The quarter of `cache_mb` that is for the pages of the database.
    #[must_use]
    pub fn page_cache_bytes(&self) -> u64 {
        (self.cache_mb << 20) / 4
    }

    /// Returns the rest of the cache memory, which is for the state's read cache.
    #[must_use]
    pub fn state_cache_bytes(&self) -> usize {
        usize::try_from(3 * self.page_cache_bytes()).unwrap_or(usize::MAX)
    }
}

/// `[http]`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct HttpSettings {
    /// The longest that a request may take as a whole; event streams are excepted.
    pub request_ms: u64,
    /// The time a connection may take to send the header of a request, or stay idle between two.
    pub header_read_ms: u64,
    /// How long a write waits for a leader and its decision.
    pub write_ms: u64,
    /// How long a linearizable read waits for its barrier.
    pub read_ms: u64,
    /// How long a read waits for `Mesto-Min-Index`.
    pub min_index_wait_ms: u64,
    /// The longest body of a request.
    pub max_body_kb: u64,
    /// The longest body of an administrative request that carries a whole space or an import.
    pub max_page_body_kb: u64,
    /// The maximum number of requests in flight. Further requests get a 503 immediately.
    pub max_inflight_requests: usize,
    /// The write budget of one account on this node, in units an hour; 0 means no limit.
    pub writes_per_account: u32,
    /// The most open connections of clients.
    pub max_connections: usize,
    /// The most open event streams.
    pub max_event_streams: usize,
    /// After how long a silence an event stream gets a comment.
    pub event_keep_alive_ms: u64,
    /// How long requests in flight may take to end when the node is stopped.
    pub shutdown_grace_ms: u64,
    /// Proxies whose `X-Forwarded-For` says who the client is.
    pub trusted_proxies: Vec<IpNetwork>,
}

/// `[sign_in]`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct SignInSettings {
    /// Failed sign-ins that one account may have within the window, before it must wait.
    pub max_failures_per_account: u32,
    /// Failed sign-ins and refused registrations that one client address may have within the window, before it must wait.
    pub max_failures_per_address: u32,
    /// The window in which failures are counted.
    pub failure_window_s: u64,
    /// How many passwords are hashed at one time; 0 for as many as there are cores.
    pub hash_workers: usize,
    /// The number of further requests that may wait for a turn. Beyond that, requests get a 503 immediately.
    pub hash_queue: usize,
    /// How long they may wait for it.
    pub hash_wait_ms: u64,
    /// How long an access token is valid.
    pub access_token_ttl_s: u64,
    /// How long a session can be refreshed.
    pub refresh_token_ttl_s: u64,
    /// Emails with a token that one account may be sent within the window.
    #[serde(alias = "max_letters_per_account")]
    pub max_emails_per_account: u32,
    /// Emails with a token that may be requested from one client address within the window.
    #[serde(alias = "max_letters_per_address")]
    pub max_emails_per_address: u32,
    /// Booking emails that an unverified address may be sent within the window.
    #[serde(alias = "max_letters_unverified")]
    pub max_emails_unverified: u32,
}

/// `[webhooks]`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(deny_unknown_fields, default)]
pub struct WebhookSettings {
    /// Whether anything is delivered.
    pub enabled: bool,
    /// Networks that may be called beside the public Internet, and by plain `http`.
    pub allowed_networks: Vec<IpNetwork>,
}

/// `[pages]`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct PageSettings {
    /// When the cookies of the pages are for TLS only. With `[tls]` they always are.
    pub secure_cookies: SecureCookies,
}

/// `[log]`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct LogSettings {
    pub format: LogFormat,
    /// The log filter: a level (`info`), or directives by module (`info,mesto::http=debug`).
    pub level: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LogFormat {
    /// For people.
    Text,
    /// One JSON object a line.
    Json,
}

impl Default for ClusterSettings {
    fn default() -> Self {
        Self { name: "mesto".to_owned(), self_repair: false, auto_join: false }
    }
}

impl Default for SecuritySettings {
    fn default() -> Self {
        Self {
            secret_file: "data/cluster.secret".into(),
            operator_token_file: "data/operator.token".into(),
            metrics_token_file: None,
            data_key_file: None,
        }
    }
}

impl Default for RaftSettings {
    fn default() -> Self {
        Self {
            heartbeat_ms: 50,
            election_min_ms: 200,
            election_max_ms: 400,
            quorum_loss_probe_ms: 800,
            max_clock_skew_ms: 5_000,
            append_timeout_ms: 1_000,
            install_snapshot_timeout_ms: 300_000,
            max_append_entries: 300,
            max_append_kb: 1_024,
            snapshot_every_entries: 100_000,
            keep_log_entries: 20_000,
            max_inflight_proposals: 4_096,
        }
    }
}

impl Default for StorageSettings {
    fn default() -> Self {
        Self { cache_mb: 64, log_cache_mb: 16, low_disk_mb: None }
    }
}

impl Default for HttpSettings {
    fn default() -> Self {
        Self {
            request_ms: 30_000,
            header_read_ms: 30_000,
            write_ms: 5_000,
            read_ms: 3_000,
            min_index_wait_ms: 5_000,
            max_body_kb: 64,
            max_page_body_kb: 1_024,
            max_inflight_requests: 1_024,
            writes_per_account: 20_000,
            max_connections: 4_096,
            max_event_streams: 1_024,
            event_keep_alive_ms: 15_000,
            shutdown_grace_ms: 5_000,
            trusted_proxies: Vec::new(),
        }
    }
}

impl Default for SignInSettings {
    fn default() -> Self {
        Self {
            max_failures_per_account: 10,
            max_failures_per_address: 300,
            failure_window_s: 900,
            hash_workers: 0,
            hash_queue: 512,
            hash_wait_ms: 20_000,
            access_token_ttl_s: 900,
            refresh_token_ttl_s: 30 * 24 * 3_600,
            max_emails_per_account: 5,
            max_emails_per_address: 100,
            max_emails_unverified: 30,
        }
    }
}

impl Default for WebhookSettings {
    fn default() -> Self {
        Self { enabled: true, allowed_networks: Vec::new() }
    }
}

impl Default for LogSettings {
    fn default() -> Self {
        Self { format: LogFormat::Text, level: "info".to_owned() }
    }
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
        let directory = path.parent().filter(|parent| !parent.as_os_str().is_empty());
        let config = Self::parse(&text, &name, directory.unwrap_or_else(|| Path::new(".")))?;
        Ok((config, text))
    }

    /// Parses and validates a text. Errors refer to it as `name`, and relative paths start from `directory`.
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
        if problems.is_empty() {
            public_url::check(&mut config);
            if config.tls.is_on() {
                config.pages.secure_cookies = SecureCookies::Always;
            }
            Ok(config)
        } else {
            Err(ConfigError::Unsound { path: name.to_owned(), problems })
        }
    }

    /// The node with this id, if the file names it. If the environment sets `MESTO_DATA_DIR`, use [`Config::data_dir`] for its
    /// directory.
    pub fn node(&self, id: u64) -> Option<&NodeSettings> {
        self.nodes.iter().find(|node| node.id == id)
    }

    /// Returns a node's data directory: `MESTO_DATA_DIR`, or else the value in the file.
    pub fn data_dir(&self, node: &NodeSettings) -> PathBuf {
        env::var_os(DATA_DIR_VARIABLE)
            .filter(|value| !value.is_empty())
            .map_or_else(|| node.data.clone(), |value| expand_home(value.into()))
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
