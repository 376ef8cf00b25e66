//! Real nodes whose data directory is lost while they run, or cannot be written.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use reqwest::Method;
use serde_json::json;

use super::processes::{Cluster, OPERATOR};

/// As an empty volume that is mounted over the folder, or the mount point that an unmounted one
/// leaves.
fn cover(folder: &Path) -> io::Result<()> {
    fs::rename(folder, folder.with_extension("hidden"))?;
    fs::create_dir(folder)
}

fn empty(folder: &Path) -> io::Result<()> {
    for entry in entries(folder) {
        fs::remove_dir_all(&entry).or_else(|_| fs::remove_file(&entry))?;
    }
    Ok(())
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.map(|entry| entry.path()).collect()
}

async fn has_problem(cluster: &Cluster, kind: &str) -> bool {
    let view = cluster.view(1).await.expect("the node is up");
    view["problems"].to_string().contains(kind)
}

fn diagnosis(cluster: &Cluster) -> String {
    let output = cluster.mesto(&["doctor"]).output().expect("mesto runs");
    assert!(!output.status.success(), "{output:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

async fn assert_alarm(cluster: &Cluster) {
    cluster.until("the alarm", || has_problem(cluster, "directory_lost")).await;
    assert!(cluster.answers(1, "/livez").await);
    assert!(!cluster.answers(1, "/readyz").await);

    let said = diagnosis(cluster);
    assert!(said.contains("data directory was deleted") && said.contains("mesto backup"), "{said}");
}

/// Loses a `part` of a single node's directory, and follows the doctor's advice.
async fn assert_rescued(part: &str, lose: fn(&Path) -> io::Result<()>) {
    let mut cluster = Cluster::prepare(1, "").begin().await;
    cluster.space("house", 1).await;
    let anna = cluster.person("anna").await;
    let cells = cluster.cells("house", 1, &anna.token).await;

    // The first booking is in the tables and in a snapshot file, and the second only in the log and
    // in memory.
    cluster.book_surely(&anna, &cells[0], "first", 1).await;
    cluster.done(&["cluster", "snapshot", "--node", "1"]);
    cluster.book_surely(&anna, &cells[1], "second", 1).await;
    let acknowledged = cluster.active(1, &anna).await;
    assert_eq!(acknowledged.len(), 2);

    // Paused, so that a file which the node writes meanwhile cannot make the removal fail.
    let lost: PathBuf = cluster.data(1).join(part).components().collect();
    cluster.pause(1, true);
    lose(&lost).expect("our own folder");
    cluster.pause(1, false);
    assert_alarm(&cluster).await;

    let refused = cluster.book(1, &anna, &cells[2], None).await.expect("an answer");
    assert_eq!(refused.status, 503);
    assert_eq!(refused.body["outcome"], "not_applied");
    assert!(refused.body["detail"].to_string().contains("data directory"));

    // Both of these would write files.
    let change = json!({ "mail.from": "desks@example.com" });
    let changed =
        cluster.call(1, Method::PATCH, "/cluster/config", Some(OPERATOR), None, Some(&change));
    assert_eq!(changed.await.expect("an answer").status, 503);
    assert!(cluster.try_done(&["cluster", "snapshot", "--node", "1"]).is_err());

    let backup = cluster.folder().join("backup").display().to_string();
    cluster.done(&["backup", &backup]);
    cluster.terminate(1);
    assert_eq!(entries(&lost), Vec::<PathBuf>::new());

    empty(&cluster.data(1)).expect("our own folder");
    cluster.done(&["restore", &backup]);
    cluster.spawn(1);
    cluster.ready().await;
    assert_eq!(cluster.active(1, &anna).await, acknowledged);
}

#[tokio::test]
async fn a_single_node_is_rescued_from_a_deleted_directory() {
    assert_rescued("", |folder| fs::remove_dir_all(folder)).await;
}

#[tokio::test]
async fn a_single_node_is_rescued_from_an_emptied_directory() {
    assert_rescued("", empty).await;
}

#[tokio::test]
async fn a_single_node_is_rescued_from_a_covered_directory() {
    assert_rescued("", cover).await;
}

#[tokio::test]
async fn a_single_node_is_rescued_from_an_emptied_journal() {
    assert_rescued("db/journal", empty).await;
}

#[tokio::test]
async fn a_single_node_is_rescued_from_a_deleted_state() {
    assert_rescued("db/state", |folder| fs::remove_dir_all(folder)).await;
}

#[tokio::test]
async fn a_member_exits_and_returns_with_its_directory() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let anna = cluster.person("anna").await;
    let cells = cluster.cells("house", 1, &anna.token).await;
    let leader = cluster.leader().await;
    let data = cluster.data(leader);

    cover(&data).expect("our own folder");
    let booked = cluster.book_surely(&anna, &cells[0], "key", leader).await;
    assert_eq!(booked.status, 201);

    cluster.until("the exit", async || cluster.exit_status(leader).is_some()).await;
    assert!(!cluster.reap(leader).success());
    assert!(cluster.logged(leader).contains("a volume was mounted over it"));

    fs::rename(data.with_extension("hidden"), &data).expect("the new folder is still empty");
    cluster.spawn(leader);
    cluster.ready().await;
    assert_eq!(cluster.active(leader, &anna).await.len(), 1);
}

#[tokio::test]
async fn files_that_hold_no_data_may_be_deleted() {
    let cluster = Cluster::prepare(1, "").begin().await;
    fs::remove_dir_all(cluster.data(1).join("snapshots")).expect("our own folder");
    fs::remove_file(cluster.data(1).join("lock")).expect("our own file");

    cluster.done(&["cluster", "snapshot", "--node", "1"]);
    cluster.space("house", 1).await;
}

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn a_failed_seal_is_an_alarm_until_one_succeeds() {
    let cluster = Cluster::prepare(1, "").begin().await;
    let has_alarm = || has_problem(&cluster, "directory_unwritable");

    // Unlike a permission, a folder in the place of the next marker stops root too.
    let obstacle = cluster.data(1).join("mesto.marker.aside");
    cluster.until("the obstacle", async || fs::create_dir(&obstacle).is_ok()).await;
    cluster.until("the alarm", has_alarm).await;
    let said = diagnosis(&cluster);
    assert!(said.contains("Is a directory"), "{said}");

    fs::remove_dir(&obstacle).expect("our own folder");
    cluster.until("its end", async || !has_alarm().await).await;
}
