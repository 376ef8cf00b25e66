//! The disks, backups and archives of the releases open whole.
//!
//! A real process answers from them as the release did.
//!
//! The data is stamped in 2090. Cluster time never runs backwards, so it stands still here: no
//! token expires and no timer fires, whatever today's date is.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use mesto_booking::values::format::NEWEST;
use mesto_storage::{DataDir, DataDirOptions, Order, Tree};
use reqwest::Method;
use serde::Deserialize;
use serde_json::Value;

use super::{FORMAT_12, Release, json, releases};
use crate::cluster::processes::{Cluster, OPERATOR};

/// The first byte of the key of every kind of record, by the format that added it.
const RECORD_KINDS: [(u32, &[u8]); 7] = [
    (
        6,
        &[
            0x01, 0x02, 0x03, 0x04, 0x05, 0x06, 0x07, 0x08, 0x09, 0x0a, 0x0b, 0x0c, 0x0d, 0x0e,
            0x0f, 0x10, 0x11, 0x12, 0x13, 0x14, 0x15, 0x16, 0x17, 0x20, 0x21, 0x22, 0x23, 0x24,
            0x25, 0x26, 0x27, 0x28, 0x2c, 0x2d, 0x2e, 0x2f, 0x30, 0x40, 0x50, 0x51, 0x54, 0x60,
            0x61, 0x62, 0x63, 0x64, 0x65, 0x66, 0x67,
        ],
    ),
    (
        7,
        &[
            0x70, 0x74, 0x75, 0x78, 0x79, 0x7a, 0x7b, 0x7c, 0x7d, 0x82, 0x86, 0x89, 0x8e, 0x8f,
            0x90, 0x92, 0x93, 0x94, 0x95, 0x96,
        ],
    ),
    (
        8,
        &[
            0x97, 0xa4, 0xa5, 0xa6, 0xb0, 0xb1, 0xb2, 0xb3, 0xb4, 0xb5, 0xb6, 0xb7, 0xb8, 0xb9,
            0xba, 0xbb, 0xbc, 0xbd, 0xbe, 0xbf, 0xc0, 0xc1, 0xc2, 0xc3, 0xc4, 0xc5, 0xc6, 0xc7,
            0xc8, 0xc9, 0xca, 0xcb, 0xcc, 0xcd,
        ],
    ),
    (
        9,
        &[
            0xce, 0xcf, 0xd0, 0xd1, 0xd2, 0xd3, 0xd4, 0xd5, 0xd6, 0xd7, 0xd8, 0xd9, 0xda, 0xdb,
            0xdc, 0xdd, 0xde, 0xdf, 0xe0, 0xe1, 0xe2, 0xe3, 0xe4, 0xe5, 0xe6, 0xe7, 0xe8, 0xe9,
            0xea, 0xeb, 0xec, 0xed, 0xee, 0xef, 0xf0, 0xf1, 0xf2, 0xf3, 0xf4, 0xf5, 0xf6, 0xf7,
            0xf8, 0xf9, 0xfa, 0xfb, 0xfc,
        ],
    ),
    (
        10,
        &[
            0x31, 0x32, 0x33, 0x34, 0x35, 0x36, 0x37, 0x38, 0x39, 0x3a, 0x3b, 0x3c, 0x3d, 0x3e,
            0x3f, 0x41, 0x42, 0x43, 0x44, 0x45, 0x46, 0x47, 0x48, 0x49, 0x4a, 0x4b, 0x88,
        ],
    ),
    (
        11,
        &[
            0x18, 0x19, 0x1a, 0x1b, 0x1c, 0x1d, 0x1e, 0x1f, 0x29, 0x2a, 0x2b, 0x4c, 0x4d, 0x4e,
            0x4f, 0x52, 0x8b,
        ],
    ),
    (
        12,
        &[
            0x55, 0x56, 0x57, 0x58, 0x59, 0x5a, 0x5b, 0x5c, 0x5d, 0x5e, 0x5f, 0x68, 0x69, 0x6a,
            0x6b, 0x6c, 0x6d, 0x6e, 0x6f, 0x71, 0x72, 0x73, 0x76, 0x7e,
        ],
    ),
];

/// The kinds that a cluster no longer writes, by the format that retired them.
const RETIRED_KINDS: [(u32, &[u8]); 1] = [(9, &[0x7a])];

/// The index and digest that the released node reported when the data was recorded.
#[derive(Deserialize)]
struct State {
    index: u64,
    digest: String,
}

impl State {
    fn of(release: Release, name: &str) -> Self {
        let recorded = release.read(&format!("{name}.state.json"));
        serde_json::from_slice(&recorded).expect("a recorded state")
    }
}

/// A request, and the release's response.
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
pub(super) fn quiet_cluster(release: Release) -> Cluster {
    let settings = "[mail]\ntransport = \"off\"\n[webhooks]\nenabled = false";
    let cluster = Cluster::prepare(1, settings);
    release.install_data_key(cluster.folder());
    cluster
}

/// Waits until linearizable reads work. `/readyz` stays 503 on this data, because cluster time is
/// ahead of the clock.
pub(super) async fn wait_for_reads(cluster: &Cluster) {
    let can_read = || async {
        let response = cluster.http.get(cluster.url(1, "/api/v1/spaces")).send().await;
        response.is_ok_and(|response| response.status() == 200)
    };
    cluster.until("the node answers a read", can_read).await;
}

pub(super) fn text(path: &Path) -> &str {
    path.to_str().expect("a temporary path is UTF-8")
}

pub(super) fn assert_sound(cluster: &Cluster, path: &Path) {
    let report = cluster.done(&["verify", text(path)]);
    assert_eq!(report.lines().last(), Some("sound"), "{report}");
}

/// Asserts that a data directory's recomputed digest equals the recorded one. Returns its kinds of
/// records.
pub(super) fn assert_digest(directory: &Path, release: Release, name: &str) -> BTreeSet<u8> {
    let mut kinds = BTreeSet::new();
    let report = mesto_storage::verify_with(directory, &mut |key, _| {
        kinds.insert(key[0]);
    });
    let report = report.expect("a data directory");
    assert!(report.is_sound(), "{report}");
    assert_eq!(report.digest.to_string(), State::of(release, name).digest);
    kinds
}

/// Asserts that a data directory has the recorded digest, and every kind of record.
fn assert_whole(directory: &Path, release: Release, name: &str) {
    let kinds = assert_digest(directory, release, name);
    let kinds_in = |table: &[(u32, &[u8])]| -> BTreeSet<u8> {
        let reached = table.iter().filter(|(format, _)| *format <= release.format);
        reached.flat_map(|(_, kinds)| *kinds).copied().collect()
    };
    assert_eq!(kinds, &kinds_in(&RECORD_KINDS) - &kinds_in(&RETIRED_KINDS));
}

/// The lines of a calendar that were recorded.
fn calendar_lines(calendar: &str) -> Value {
    let names = ["UID:", "DTSTART:", "DTEND:", "STATUS:", "SEQUENCE:"];
    let is_recorded = |line: &&str| names.iter().any(|name| line.starts_with(name));
    calendar.lines().filter(is_recorded).collect()
}

/// The rows of a CSV file as objects, so that it may gain columns. The description of an invoice's
/// line is a text for people, and may change.
fn csv_rows(file: &str) -> Value {
    const DESCRIPTIONS: [&str; 4] =
        ["Description", "*Description", "ItemDescription", "Item Notes"];

    let mut reader = csv::Reader::from_reader(file.as_bytes());
    let header = reader.headers().expect("a header").clone();

    let mut rows = Vec::new();
    for row in reader.records() {
        let row = row.expect("a row of CSV");
        let cells = header.iter().zip(&row).filter(|(column, _)| !DESCRIPTIONS.contains(column));
        rows.push(cells.collect::<Value>());
    }
    Value::Array(rows)
}

/// From the month after an upgrade to format 12, a fee without a code no longer makes a row without
/// an amount. Earlier months keep every row.
fn invoiced_rows(release: Release, path: &str, file: &str) -> Value {
    let mut rows = csv_rows(file);
    if release.format < FORMAT_12.format && path == "/admin/exports/invoices?month=2090-04" {
        let rows = rows.as_array_mut().expect("rows");
        rows.retain(|row| row["Code"] != "" || row["UnitAmount"] != "");
    }
    rows
}

async fn replay(cluster: &Cluster, release: Release, exchange: &Exchange) -> Vec<String> {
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
    if let Value::String(file) = &exchange.response {
        let [old, new] = [file, &body].map(|file| invoiced_rows(release, &exchange.path, file));
        return json::differences(&name, &old, &new);
    }

    let body = match body.as_str() {
        "" => Value::Null,
        body if body.starts_with("BEGIN:VCALENDAR") => calendar_lines(body),
        body => serde_json::from_str(body).expect("a body of JSON"),
    };
    json::differences(&name, &exchange.response, &body)
}

/// Asserts that the node answers the recorded requests as the release did. Returns their number.
pub(super) async fn assert_responses(cluster: &Cluster, release: Release, name: &str) -> usize {
    let exchanges = json::lines(&release.read_text(&format!("{name}.responses.jsonl.gz")));
    let count = exchanges.len();
    let mut differences = Vec::new();
    for exchange in exchanges {
        let exchange = serde_json::from_value(exchange).expect("a recorded exchange");
        differences.extend(replay(cluster, release, &exchange).await);
    }
    assert!(differences.is_empty(), "\n{}", differences.join("\n"));
    count
}

/// The node may report only what this test causes: the date of the data, and ports other than the
/// recorded ones.
async fn assert_no_other_problem(cluster: &Cluster) {
    let readiness = cluster.get(1, "/readyz", OPERATOR).await.body;
    let problems = readiness["problems"].as_array().expect("a list");
    let is_expected = |kind: &Value| kind == "time_ahead" || kind == "address_changed";
    assert!(problems.iter().all(is_expected), "{readiness}");
}

async fn assert_served(mut cluster: Cluster, release: Release, name: &str) {
    cluster.spawn(1);
    wait_for_reads(&cluster).await;
    let requests = assert_responses(&cluster, release, name).await;
    assert!(requests > 40, "{requests} requests");
    assert_no_other_problem(&cluster).await;
    cluster.terminate(1);
    assert_sound(&cluster, &cluster.data(1));
}

#[tokio::test]
async fn the_disk_of_a_stopped_node_is_whole_and_is_served() {
    for release in releases() {
        let cluster = quiet_cluster(release);
        release.unpack("stopped", cluster.folder());
        assert_sound(&cluster, &cluster.data(1));
        assert_whole(&cluster.data(1), release, "stopped");
        assert_served(cluster, release, "stopped").await;
    }
}

#[tokio::test]
async fn the_disk_of_a_killed_node_is_served_with_the_commands_in_its_log() {
    for release in releases() {
        let cluster = quiet_cluster(release);
        release.unpack("killed", cluster.folder());
        assert_sound(&cluster, &cluster.data(1));
        let report = mesto_storage::verify(&cluster.data(1)).expect("a data directory");
        let only_in_the_log = State::of(release, "killed").index - report.applied_index;
        assert!(only_in_the_log > 20, "{report}");
        assert_served(cluster, release, "killed").await;
    }
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn the_disks_are_served_after_compaction() {
    for (release, name) in releases().flat_map(|it| [(it, "stopped"), (it, "killed")]) {
        let cluster = quiet_cluster(release);
        release.unpack(name, cluster.folder());
        let said = cluster.done(&["compact"]);
        assert_eq!(said.contains("not applied yet"), name == "killed", "{said}");
        assert_eq!(is_compressed(&cluster.data(1)), release.format >= 7, "{name}");
        assert_served(cluster, release, name).await;
    }
}

/// A serving node adds entries of its own at once, so only `recover` shows the state at the end of
/// the old log.
#[test]
fn the_log_of_a_killed_node_replays_to_the_digest_of_the_release() {
    for release in releases() {
        let cluster = quiet_cluster(release);
        let old = tempfile::tempdir().expect("a temporary directory");
        release.unpack("killed", old.path());
        let old = old.path().join("node-1");
        let accept = "--yes-i-accept-data-loss";
        cluster.done(&["recover", text(&old), "--node", "1", accept]);
        assert_whole(&cluster.data(1), release, "killed");
    }
}

#[test]
fn the_disks_have_compressed_tables_from_format_7() {
    for (release, name) in releases().flat_map(|it| [(it, "stopped"), (it, "killed")]) {
        let folder = tempfile::tempdir().expect("a temporary directory");
        release.unpack(name, folder.path());
        assert_eq!(is_compressed(&folder.path().join("node-1")), release.format >= 7, "{name}");
    }
}

fn is_compressed(data: &Path) -> bool {
    let disk = DataDir::open(data, &DataDirOptions::default()).expect("a data directory");
    // The keys of tables start with 1, and the last piece of a compressed block ends with 2.
    let pieces = (disk.engine()).scan(Tree::State, &[1], &[2], Order::Ascending, 10_000);
    let pieces = pieces.expect("a readable store");
    assert!(!pieces.is_empty());
    pieces.iter().any(|(_, piece)| piece.last() == Some(&2))
}

#[tokio::test]
async fn the_backup_is_restored_whole_and_is_served() {
    for release in releases() {
        let cluster = quiet_cluster(release);
        let backup = cluster.folder().join("backup");
        fs::write(&backup, release.read("backup.gz")).expect("the folder is writable");
        assert_sound(&cluster, &backup);
        cluster.done(&["restore", text(&backup)]);
        assert_whole(&cluster.data(1), release, "backup");
        assert_served(cluster, release, "backup").await;
    }
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn the_archives_are_sound_and_are_restored_to_a_moment() {
    for release in releases().filter(|release| release.format >= 7) {
        let identity = release.path("archive-identity.txt");
        let identity = ["--identity", text(&identity)];
        for (name, moment, flags) in
            [("archive", "killed", &[][..]), ("encrypted-archive", "backup", &identity)]
        {
            let cluster = quiet_cluster(release);
            release.unpack(name, cluster.folder());
            let archive = cluster.folder().join(name);
            let report = cluster.done(&[&["verify", text(&archive)], flags].concat());
            assert_eq!(report.lines().last(), Some("sound"), "{report}");
            let until = State::of(release, moment).index.to_string();
            cluster.done(&[&["restore", text(&archive), "--until", &until], flags].concat());
            assert_whole(&cluster.data(1), release, moment);
            assert_served(cluster, release, moment).await;
        }
    }
}

/// A rotation unwraps every stored key, and fails if one does not open.
#[tokio::test]
async fn every_wrapped_key_opens_with_the_data_key() {
    for release in releases().filter(|release| release.format >= 7) {
        let mut cluster = quiet_cluster(release);
        release.unpack("stopped", cluster.folder());
        cluster.spawn(1);
        wait_for_reads(&cluster).await;
        let path = "/cluster/rotate/data-key";
        let rotated = cluster.call(1, Method::POST, path, Some(OPERATOR), None, None);
        let rotated = rotated.await.expect("an answer");
        // Two signing keys, a two-factor secret, the webhook key, two ACME keys and a client
        // secret. From format 8, also the four secrets of the stored settings.
        let keys = if release.format >= 8 { 11 } else { 7 };
        assert_eq!(rotated.body["rewrapped"], keys, "{rotated:?}");
    }
}

#[tokio::test]
async fn old_records_answer_the_same_after_the_format_is_raised() {
    for release in releases() {
        let mut cluster = quiet_cluster(release);
        release.unpack("killed", cluster.folder());
        cluster.spawn(1);
        wait_for_reads(&cluster).await;
        let format = async || cluster.view(1).await.expect("a view")["format"].clone();
        assert_eq!(format().await, release.format);
        cluster.done(&["cluster", "upgrade"]);
        assert_eq!(format().await, NEWEST);
        cluster.kill(1);
        assert_served(cluster, release, "killed").await;
    }
}
