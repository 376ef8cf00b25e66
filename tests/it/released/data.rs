//! The disks and the backup of the release open whole, and a real process answers from them as the release did.
//!
//! The data is stamped in 2090. Cluster time never runs backwards, so it stands still here: no token expires and no timer
//! fires, whatever today's date is.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use mesto_booking::format::NEWEST;
use serde::Deserialize;
use serde_json::Value;

use super::{json, read, read_text, recorded};
use crate::cluster::processes::{Cluster, OPERATOR};

/// The first byte of the key of every kind of record in format 6.
const RECORD_KINDS: [u8; 49] = [
    0x01, 0x02, 0x03, 0x04, 0x05, 0x06, 0x07, 0x08, 0x09, 0x0a, 0x0b, 0x0c, 0x0d, 0x0e, 0x0f, 0x10,
    0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x17, 0x20, 0x21, 0x22, 0x23, 0x24, 0x25, 0x26, 0x27, 0x28,
    0x2c, 0x2d, 0x2e, 0x2f, 0x30, 0x40, 0x50, 0x51, 0x54, 0x60, 0x61, 0x62, 0x63, 0x64, 0x65, 0x66,
    0x67,
];

/// What the released node reported when the data was taken.
#[derive(Deserialize)]
struct State {
    index: u64,
    digest: String,
}

impl State {
    fn of(name: &str) -> Self {
        serde_json::from_slice(&read(&format!("{name}.state.json"))).expect("a recorded state")
    }
}

/// A request, and what the release responded.
#[derive(Deserialize)]
struct Exchange {
    method: String,
    path: String,
    token: Option<String>,
    key: Option<String>,
    body: Option<Value>,
    status: u16,
    response: Value,
}

/// A cluster of one that sends nothing by itself, as when the responses were recorded.
fn quiet_cluster() -> Cluster {
    Cluster::prepare(
        1,
        "[mail]\ntransport = \"off\"\n[webhooks]\nenabled = false",
    )
}

/// Unpacks a recorded data directory as `node-1` in `folder`.
pub(super) fn unpack(name: &str, folder: &Path) {
    let status = Command::new("tar")
        .arg("-xzf")
        .arg(recorded(&format!("{name}.tar.gz")))
        .current_dir(folder)
        .status();
    assert!(status.expect("tar runs").success());
}

/// Waits until linearizable reads work. `/readyz` stays 503 on this data, because cluster time is ahead of the clock.
pub(super) async fn wait_for_reads(cluster: &Cluster) {
    let can_read = || async {
        let response = cluster
            .http
            .get(cluster.url(1, "/api/v1/spaces"))
            .send()
            .await;
        response.is_ok_and(|response| response.status() == 200)
    };
    cluster.until("the node answers a read", can_read).await;
}

fn text(path: &Path) -> &str {
    path.to_str().expect("a temporary path is UTF-8")
}

fn assert_sound(cluster: &Cluster, path: &Path) {
    let report = cluster.done(&["verify", text(path)]);
    assert_eq!(report.lines().last(), Some("sound"), "{report}");
}

/// Asserts that a data directory has the recorded digest, computed anew, and every kind of record.
fn assert_whole(directory: &Path, name: &str) {
    let mut kinds = BTreeSet::new();
    let report = mesto_storage::verify_with(directory, &mut |key, _| {
        kinds.insert(key[0]);
    });
    let report = report.expect("a data directory");
    assert!(report.is_sound(), "{report}");
    assert_eq!(report.digest.to_string(), State::of(name).digest);
    assert_eq!(kinds, RECORD_KINDS.into());
}

/// The lines of a calendar that were recorded.
fn calendar_lines(calendar: &str) -> Value {
    let names = ["UID:", "DTSTART:", "DTEND:", "STATUS:", "SEQUENCE:"];
    let is_recorded = |line: &&str| names.iter().any(|name| line.starts_with(name));
    calendar.lines().filter(is_recorded).collect()
}

async fn replay(cluster: &Cluster, exchange: &Exchange) -> Vec<String> {
    let method = exchange.method.parse().expect("an HTTP method");
    let url = cluster.url(1, &format!("/api/v1{}", exchange.path));
    let mut request = cluster.http.request(method, url);
    if let Some(token) = &exchange.token {
        request = request.bearer_auth(token);
    }
    if let Some(key) = &exchange.key {
        request = request.header("Idempotency-Key", key);
    }
    if let Some(body) = &exchange.body {
        request = request.json(body);
    }
    let response = request.send().await.expect("the node answers");
    let status = response.status();
    let body = response.text().await.expect("a whole body");
    let name = format!("{} {}: ", exchange.method, exchange.path);
    if status != exchange.status {
        return vec![format!("{name}{status}, not {}: {body}", exchange.status)];
    }
    let body = match body.as_str() {
        "" => Value::Null,
        body if body.starts_with("BEGIN:VCALENDAR") => calendar_lines(body),
        body => serde_json::from_str(body).expect("a body of JSON"),
    };
    json::differences(&name, &exchange.response, &body)
}

async fn assert_responses(cluster: &Cluster, name: &str) {
    let exchanges = json::lines(&read_text(&format!("{name}.responses.jsonl.gz")));
    assert!(exchanges.len() > 40, "{} requests", exchanges.len());
    let mut differences = Vec::new();
    for exchange in exchanges {
        let exchange = serde_json::from_value(exchange).expect("a recorded exchange");
        differences.extend(replay(cluster, &exchange).await);
    }
    assert!(differences.is_empty(), "\n{}", differences.join("\n"));
}

/// The node may report only what this test causes: the date of the data, and ports other than the recorded ones.
async fn assert_no_other_problem(cluster: &Cluster) {
    let readiness = cluster.get(1, "/readyz", OPERATOR).await.body;
    let problems = readiness["problems"].as_array().expect("a list");
    let is_expected = |kind: &Value| kind == "time_ahead" || kind == "address_changed";
    assert!(problems.iter().all(is_expected), "{readiness}");
}

async fn assert_served(mut cluster: Cluster, name: &str) {
    cluster.spawn(1);
    wait_for_reads(&cluster).await;
    assert_responses(&cluster, name).await;
    assert_no_other_problem(&cluster).await;
    cluster.terminate(1);
    assert_sound(&cluster, &cluster.data(1));
}

#[tokio::test]
async fn the_disk_of_a_stopped_node_is_whole_and_is_served() {
    let cluster = quiet_cluster();
    unpack("stopped", cluster.folder());
    assert_sound(&cluster, &cluster.data(1));
    assert_whole(&cluster.data(1), "stopped");
    assert_served(cluster, "stopped").await;
}

#[tokio::test]
async fn the_disk_of_a_killed_node_is_served_with_the_commands_in_its_log() {
    let cluster = quiet_cluster();
    unpack("killed", cluster.folder());
    assert_sound(&cluster, &cluster.data(1));
    let report = mesto_storage::verify(&cluster.data(1)).expect("a data directory");
    let only_in_the_log = State::of("killed").index - report.applied_index;
    assert!(only_in_the_log > 40, "{report}");
    assert_served(cluster, "killed").await;
}

/// A serving node adds entries of its own at once, so only `recover` shows the state at the end of the old log.
#[test]
fn the_log_of_a_killed_node_replays_to_the_digest_of_the_release() {
    let cluster = quiet_cluster();
    let old = tempfile::tempdir().expect("a temporary directory");
    unpack("killed", old.path());
    let old = old.path().join("node-1");
    let accept = "--yes-i-accept-data-loss";
    cluster.done(&["recover", text(&old), "--node", "1", accept]);
    assert_whole(&cluster.data(1), "killed");
}

#[tokio::test]
async fn the_backup_is_restored_whole_and_is_served() {
    let cluster = quiet_cluster();
    let backup = cluster.folder().join("backup");
    fs::write(&backup, read("backup.gz")).expect("the folder is writable");
    assert_sound(&cluster, &backup);
    cluster.done(&["restore", text(&backup)]);
    assert_whole(&cluster.data(1), "backup");
    assert_served(cluster, "backup").await;
}

#[tokio::test]
async fn old_records_answer_the_same_after_the_format_is_raised() {
    let mut cluster = quiet_cluster();
    unpack("killed", cluster.folder());
    cluster.spawn(1);
    wait_for_reads(&cluster).await;
    let format = async |cluster: &Cluster| cluster.view(1).await.expect("a view")["format"].clone();
    assert_eq!(format(&cluster).await, 6);
    cluster.done(&["cluster", "upgrade"]);
    assert_eq!(format(&cluster).await, NEWEST);
    cluster.kill(1);
    assert_served(cluster, "killed").await;
}
