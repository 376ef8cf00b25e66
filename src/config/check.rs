//! Validation of the configuration: ranges, and values that depend on each other.

use std::collections::BTreeSet;

use mesto_booking::model::MAX_SESSION_TTL_MS;
use mesto_service::use_cases::{Sender, SmtpTls, mail::parse_token_url};

use super::{Address, Config, ConfigProblem, MAX_NODES, NodeSettings, SecureCookies};
use crate::archive::{AgeRecipient, Location};

/// A follower must miss this many heartbeats before it may stand for election; fewer, and one late
/// packet deposes a healthy leader.
const MIN_MISSED_HEARTBEATS: u64 = 3;
/// Elections that start together fail together, so the random timeout needs at least this range.
const MIN_ELECTION_SPREAD_MS: u64 = 50;
const MAX_NAME_CHARS: usize = 64;
const DAY_MS: u64 = 24 * 3_600 * 1_000;

/// Every unsound value, in the order of the file.
pub(super) fn problems(config: &Config) -> Vec<ConfigProblem> {
    let mut found = Problems::default();
    let name_chars = config.cluster.name.chars().count();
    found.unless(
        (1..=MAX_NAME_CHARS).contains(&name_chars),
        "cluster.name",
        format!("must have 1 to {MAX_NAME_CHARS} characters"),
    );

    nodes(config, &mut found);
    raft(config, &mut found);
    storage(config, &mut found);
    http(config, &mut found);
    sign_in(config, &mut found);

    found.0.extend(shared_problems(config));

    found.unless(
are_log_directives(&config.log.level),
"log.level",
"must be a level (error, warn, info, debug, trace) or directives such as `info,mesto::http=debug`",
);
    found.0
}

/// The unsound values of the tables that the cluster can store.
pub(super) fn shared_problems(config: &Config) -> Vec<ConfigProblem> {
    let mut found = Problems::default();
    mail(config, &mut found);
    backup(config, &mut found);
    let networks = config.webhooks.allowed_networks.len();
    found.count("webhooks.allowed_networks", networks, 0, 64);
    found.0
}

/// Returns warnings about settings that are allowed but questionable.
pub(super) fn warnings(config: &Config) -> Vec<String> {
    let mistake = |ConfigProblem { key, message }: &ConfigProblem| {
        format!("mistake in the configuration at `{key}`: {message}")
    };
    let mut warnings: Vec<String> = config.tolerated.iter().map(mistake).collect();

    if config.nodes.len().is_multiple_of(2) {
        warnings.push(format!(
            "{} nodes survive no more failures than {} would; an odd number is better",
            config.nodes.len(),
            config.nodes.len() - 1
        ));
    }

    if !config.tls.is_on() && config.nodes.iter().any(|node| !node.http.is_loopback()) {
        warnings.push(
            "clients talk HTTP in the clear; set [tls], or put a proxy that ends TLS in front of the nodes"
                .to_owned(),
        );
    }
    if config.pages.secure_cookies == SecureCookies::Never
        && config.nodes.iter().any(|node| !node.http.is_loopback())
    {
        warnings.push(
"the cookies of the pages are not kept to TLS; set pages.secure_cookies once a proxy is in front"
.to_owned(),
);
    }

    let loopback = config.nodes.iter().filter(|node| node.peer.is_loopback()).count();
    if loopback != 0 && loopback != config.nodes.len() {
        warnings.push(
"some peers have loopback addresses and some have not: they cannot reach each other across machines"
.to_owned(),
);
    }
    warnings
}

#[derive(Default)]
struct Problems(Vec<ConfigProblem>);

impl Problems {
    fn add(&mut self, key: impl Into<String>, message: impl Into<String>) {
        self.0.push(ConfigProblem { key: key.into(), message: message.into() });
    }

    /// Adds a problem unless the condition `holds`.
    fn unless(&mut self, holds: bool, key: impl Into<String>, message: impl Into<String>) {
        if !holds {
            self.add(key, message);
        }
    }

    fn range(&mut self, key: &str, value: u64, least: u64, most: u64) {
        self.unless(
            (least..=most).contains(&value),
            key,
            format!("must be from {least} to {most}, but is {value}"),
        );
    }

    fn count(&mut self, key: &str, value: usize, least: u64, most: u64) {
        self.range(key, u64::try_from(value).unwrap_or(u64::MAX), least, most);
    }
}

fn backup(config: &Config, found: &mut Problems) {
    let backup = &config.backup;
    if let Some(to) = &backup.to {
        let in_data = config.nodes.iter().any(|node| to.starts_with(&node.data));
        found.unless(!in_data, "backup.to", "must not be inside a node's data directory");
        found.unless(
            !to.is_empty(),
            "backup.to",
            "is empty; leave it out to turn continuous backup off",
        );
        if let Err(error) = Location::parse(to) {
            found.add("backup.to", error.to_string());
        }
    }

    found.0.extend(backup.s3_problems());
    found.range("backup.ship_every_s", backup.ship_every_s, 1, 86_400);
    found.range("backup.full_every_s", backup.full_every_s, 1, 366 * 86_400);
    found.range("backup.keep_days", backup.keep_days, 1, 36_600);
    if let Some(Err(error)) = backup.recipient.as_deref().map(AgeRecipient::parse) {
        found.add("backup.recipient", error.to_string());
    }
}

fn nodes(config: &Config, found: &mut Problems) {
    found.count("nodes", config.nodes.len(), 1, MAX_NODES as u64);
    let mut ids = BTreeSet::new();
    let mut directories = BTreeSet::new();
    let mut reached = BTreeSet::<&Address>::new();

    for (position, node) in config.nodes.iter().enumerate() {
        let key = |name: &str| format!("nodes[{position}].{name}");
        found.unless(node.id >= 1, key("id"), "must be 1 or more");
        found.unless(ids.insert(node.id), key("id"), format!("node {} is listed twice", node.id));
        found.unless(
            directories.insert(&node.data),
            key("data"),
            "another node has the same directory; each needs one of its own",
        );

        for (name, address) in [("http", &node.http), ("peer", &node.peer)] {
            found.unless(reached.insert(address), key(name), format!("{address} is used twice"));
            found.unless(
                !address.is_unspecified(),
                key(name),
                format!("{address} cannot be connected to; name the host here and listen with `{name}_listen`"),
            );
        }

        found.unless(
            listens_apart(node),
            key("peer_listen"),
            "is where the HTTP server listens already",
        );
    }
}

/// Whether each directive ends in a level. The filter itself would take a misspelt level for the
/// name of a module, and log nothing.
fn are_log_directives(text: &str) -> bool {
    text.split(',').all(|directive| {
        let level = directive.rsplit_once('=').map_or(directive, |(_module, level)| level);
        // An empty level would be taken, and switch everything off that is not named.
        !level.is_empty() && level.parse::<tracing_subscriber::filter::LevelFilter>().is_ok()
    })
}

/// Whether the two servers listen at different addresses. Equal `http` and `peer` pass, because
/// they are reported as used twice.
fn listens_apart(node: &NodeSettings) -> bool {
    node.http_listen() != node.peer_listen() || node.http == node.peer
}

fn raft(config: &Config, found: &mut Problems) {
    let raft = &config.raft;
    // A clock is read over the network, which takes up to half a second.
    found.range("raft.max_clock_skew_ms", raft.max_clock_skew_ms, 250, 86_400_000);
    found.range("raft.heartbeat_ms", raft.heartbeat_ms, 10, 10_000);

    let least = raft.heartbeat_ms.saturating_mul(MIN_MISSED_HEARTBEATS);
    found.unless(
        raft.election_min_ms > least,
        "raft.election_min_ms",
        format!(
            "must be more than {MIN_MISSED_HEARTBEATS} heartbeats ({least} ms), but is {}",
            raft.election_min_ms
        ),
    );
    found.unless(
        raft.election_max_ms >= raft.election_min_ms.saturating_add(MIN_ELECTION_SPREAD_MS),
        "raft.election_max_ms",
        format!(
            "must be at least {MIN_ELECTION_SPREAD_MS} ms more than election_min_ms, but is {}",
            raft.election_max_ms
        ),
    );
    found.unless(
        raft.election_max_ms <= 120_000,
        "raft.election_max_ms",
        format!("must be at most 120000, but is {}", raft.election_max_ms),
    );
    found.unless(
        raft.quorum_loss_probe_ms >= raft.election_max_ms.saturating_mul(2),
        "raft.quorum_loss_probe_ms",
        format!("must be at least twice election_max_ms, but is {}", raft.quorum_loss_probe_ms),
    );

    found.range("raft.append_timeout_ms", raft.append_timeout_ms, 100, 60_000);
    found.range(
        "raft.install_snapshot_timeout_ms",
        raft.install_snapshot_timeout_ms,
        1_000,
        DAY_MS,
    );

    found.range("raft.max_append_entries", raft.max_append_entries, 1, 100_000);
    // The maximum is half of the frame size between nodes, because one more entry may be included.
    found.range("raft.max_append_kb", raft.max_append_kb, 64, 4_096);
    found.range("raft.snapshot_every_entries", raft.snapshot_every_entries, 100, 1_000_000_000);
    found.range("raft.keep_log_entries", raft.keep_log_entries, 0, 100_000_000);
    found.count("raft.max_inflight_proposals", raft.max_inflight_proposals, 1, 1_000_000);
}

fn storage(config: &Config, found: &mut Problems) {
    found.range("storage.cache_mb", config.storage.cache_mb, 8, 1_048_576);
    found.range("storage.log_cache_mb", config.storage.log_cache_mb, 1, 65_536);
    if let Some(mb) = config.storage.low_disk_mb {
        found.range("storage.low_disk_mb", mb, 0, 1_000_000_000);
    }
}

fn http(config: &Config, found: &mut Problems) {
    let http = &config.http;
    found.range("http.request_ms", http.request_ms, 100, 600_000);
    found.range("http.header_read_ms", http.header_read_ms, 100, 600_000);
    found.range("http.write_ms", http.write_ms, 100, http.request_ms);
    found.range("http.read_ms", http.read_ms, 100, http.request_ms);
    found.range("http.min_index_wait_ms", http.min_index_wait_ms, 0, http.request_ms);

    found.range("http.max_body_kb", http.max_body_kb, 4, 1_024);
    found.range("http.max_page_body_kb", http.max_page_body_kb, http.max_body_kb, 65_536);
    found.count("http.max_inflight_requests", http.max_inflight_requests, 8, 1_000_000);
    found.count("http.max_connections", http.max_connections, 8, 1_000_000);
    found.count("http.max_event_streams", http.max_event_streams, 0, 1_000_000);

    found.range("http.event_keep_alive_ms", http.event_keep_alive_ms, 1_000, 600_000);
    found.range("http.shutdown_grace_ms", http.shutdown_grace_ms, 0, 600_000);
    found.count("http.trusted_proxies", http.trusted_proxies.len(), 0, 64);
}

fn sign_in(config: &Config, found: &mut Problems) {
    let limits = &config.sign_in;
    found.range(
        "sign_in.max_failures_per_account",
        limits.max_failures_per_account.into(),
        1,
        1_000_000,
    );
    found.range(
        "sign_in.max_failures_per_address",
        limits.max_failures_per_address.into(),
        1,
        1_000_000,
    );
    found.range("sign_in.failure_window_s", limits.failure_window_s, 1, 24 * 3_600);

    found.count("sign_in.hash_workers", limits.hash_workers, 0, 256);
    found.count("sign_in.hash_queue", limits.hash_queue, 0, 100_000);
    found.range("sign_in.hash_wait_ms", limits.hash_wait_ms, 100, config.http.request_ms);

    found.range("sign_in.access_token_ttl_s", limits.access_token_ttl_s, 60, 24 * 3_600);
    found.range(
        "sign_in.refresh_token_ttl_s",
        limits.refresh_token_ttl_s,
        limits.access_token_ttl_s,
        MAX_SESSION_TTL_MS / 1_000,
    );

    found.range(
        "sign_in.max_emails_per_account",
        limits.max_emails_per_account.into(),
        1,
        1_000_000,
    );
    found.range(
        "sign_in.max_emails_per_address",
        limits.max_emails_per_address.into(),
        1,
        1_000_000,
    );
    found.range("sign_in.max_emails_unverified", limits.max_emails_unverified.into(), 0, 1_000_000);
}

fn mail(config: &Config, found: &mut Problems) {
    let is_header = |text: &str| {
        !text.is_empty() && text.len() <= 320 && text.bytes().all(|b| (b' '..=b'~').contains(&b))
    };

    let from = &config.mail.from;
    let is_sender = |sender: Sender| is_header(sender.email.as_ref());
    found.unless(
        from.len() <= 320 && !from.contains(char::is_control) && from.parse().is_ok_and(is_sender),
        "mail.from",
        "must be an address such as `Mesto <mesto@example.com>`, in ASCII before the @, and with no underscore after it",
    );

    let url = config.mail.public_url.as_deref();
    let is_url = |url: &str| {
        is_header(url)
            && !url.contains(' ')
            && (url.starts_with("https://") || url.starts_with("http://"))
    };
    found.unless(url.is_none_or(is_url), "mail.public_url", "must start with https:// or http://");

    let host = &config.mail.smtp_host;
    found.unless(
        is_header(host) && !host.contains(' '),
        "mail.smtp_host",
        "must be a host's name or address",
    );
    let helo_name = config.mail.smtp_helo_name.as_deref();
    found.unless(
        helo_name.is_none_or(|name| is_header(name) && !name.contains([' ', '/', '@'])),
        "mail.smtp_helo_name",
        "must be a host name in ASCII, such as mesto.example.com",
    );

    found.range("mail.smtp_port", config.mail.smtp_port.into(), 1, 65_535);
    let signs_in = config.mail.smtp_user.is_some();
    found.unless(
        !signs_in || config.mail.smtp_tls != SmtpTls::None,
        "mail.smtp_user",
        "a password is not sent in the clear; set mail.smtp_tls to starttls or tls",
    );
    let token_url = config.mail.smtp_oauth_token_url.as_deref();
    found.unless(
        token_url.is_none_or(|url| parse_token_url(url).is_some()),
        "mail.smtp_oauth_token_url",
        "must be an https URL without a user or password",
    );

    found.range("mail.alert_after_s", config.mail.alert_after_s, 0, 86_400);
    found.range("mail.max_emails_per_second", config.mail.max_emails_per_second.into(), 1, 10_000);
}
