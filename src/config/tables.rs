//! The tables of `cluster.toml` and their defaults.
//!
//! `[mail]`, `[backup]` and `[tls]` have files of their own.

use std::path::PathBuf;

use mesto_pages::SecureCookies;
use mesto_service::shared::IpNetwork;
use serde::{Deserialize, Serialize};

use super::Address;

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
    /// The file with the token that `/metrics` asks for; mode 0600. Without one, `/metrics` is
    /// open.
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
    /// How long a leader that has lost its majority is silent before it tries to reach the others
    /// again.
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
    /// A snapshot is taken, and the log purged, each time this many entries have been applied since
    /// the last snapshot.
    pub snapshot_every_entries: u64,
    /// The number of entries before a snapshot that stay in the log, for followers that lag
    /// slightly.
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
    /// The free space below which a node reports `disk_low`; by default it depends on the size of
    /// the disk.
    pub low_disk_mb: Option<u64>,
}

impl StorageSettings {
    /// The quarter of `cache_mb` that is for the pages of the database.
    pub fn page_cache_bytes(&self) -> u64 {
        (self.cache_mb << 20) / 4
    }

    /// Returns the rest of the cache memory, which is for the state's read cache.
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
    /// Failed sign-ins and refused registrations that one client address may have within the
    /// window, before it must wait.
    pub max_failures_per_address: u32,
    /// The window in which failures are counted.
    pub failure_window_s: u64,
    /// How many passwords are hashed at one time; 0 for as many as there are cores.
    pub hash_workers: usize,
    /// The number of further requests that may wait for a turn. Beyond that, requests get a 503
    /// immediately.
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
