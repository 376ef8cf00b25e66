//! The requests that a cluster sends to S3: their number, credentials and checksums.

use std::fs;
use std::sync::Arc;
use std::time::{Duration, Instant};

use parking_lot::Mutex;

use super::STEADY;
use super::mock_s3::{self, Bucket};
use crate::cluster::processes::Cluster;

const MINUTE: Duration = Duration::from_secs(60);

impl Cluster {
    fn set_access_key(&self, id: &str) {
        let text = format!("[default]\naws_access_key_id = {id}\naws_secret_access_key = secret\n");
        fs::write(self.folder().join("credentials"), text).expect("our own folder");
    }

    /// Starts a node that has no `AWS_` variable but the one for its credentials file.
    fn spawn_for_s3(&mut self, id: u64) {
        let mut command = self.mesto(&["serve", "--node", &id.to_string()]);
        for (name, _) in std::env::vars_os() {
            if name.to_string_lossy().starts_with("AWS_") {
                command.env_remove(name);
            }
        }
        command.env("AWS_SHARED_CREDENTIALS_FILE", self.folder().join("credentials"));
        self.spawn_as(id, command);
    }

    /// Waits until every node knows that all is shipped.
    async fn known_to_be_shipped(&self) {
        let index = self.shipped().await;
        for id in self.running() {
            let knows = || async { self.series(id, "mesto_backup_index").await >= index };
            self.until("every node knows the archive's end", knows).await;
        }
    }
}

/// Two a minute, for the time since `began`. That includes one minute of [`Cluster::pass`], which
/// skips nine tenths of it if it can.
fn allowed_since(began: Instant) -> usize {
    let skips = cfg!(debug_assertions) && std::env::var_os("MESTO_TEST_REAL_TIME").is_none();
    let passed = began.elapsed() + MINUTE * 9 / 10 * u32::from(skips);
    passed.as_millis().div_ceil(30_000).try_into().expect("a few")
}

async fn start(size: u64, bucket: Bucket) -> (Cluster, Arc<Mutex<Bucket>>) {
    let (url, bucket) = mock_s3::serve(bucket).await;
    let settings = format!(
        "{STEADY}[mail]\ntransport = \"off\"\n[backup]\nto = \"s3://bucket/mesto\"\ns3_endpoint = \"{url}\"\n"
    );
    let mut cluster = Cluster::prepare(size, &settings);
    cluster.set_access_key("first");
    for id in cluster.ids() {
        cluster.spawn_for_s3(id);
    }
    cluster.initialize().await;
    (cluster, bucket)
}

#[tokio::test(flavor = "multi_thread")]
async fn an_idle_cluster_lists_twice_a_minute_reads_its_head_and_still_finds_a_loss() {
    let (cluster, bucket) = start(3, Bucket::default()).await;
    cluster.shipped().await;
    cluster.space("house", 1).await;
    cluster.known_to_be_shipped().await;
    let leader = cluster.leader().await;
    let applied = cluster.series(leader, "mesto_raft_applied_index").await;
    cluster.until("there is a head", || async { !bucket.lock().names(".json").is_empty() }).await;
    bucket.lock().requests.clear();
    let began = Instant::now();
    cluster.pass(MINUTE).await;
    let has_checked = || async { !bucket.lock().requests.is_empty() };
    cluster.until("the leader checks", has_checked).await;
    let requests = bucket.lock().requests.clone();
    let (reads, others): (Vec<_>, Vec<_>) = requests.iter().partition(|kind| **kind == "GET");
    assert!(others.len() <= allowed_since(began), "{requests:?}");
    // Each follower may still look for the head once.
    assert!(reads.len() as u64 <= 3 + began.elapsed().as_secs() / 5, "{requests:?}");
    assert_eq!(cluster.series(leader, "mesto_raft_applied_index").await, applied);

    bucket.lock().objects.clear();
    cluster.hurried(cluster.alarm(leader, Some("had a gap"))).await;
    let has_base = || async { bucket.lock().names(".base").len() == 1 };
    cluster.until("a new base", has_base).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_write_every_ten_seconds_costs_few_listings_and_refused_puts_back_off() {
    let (cluster, bucket) = start(3, Bucket::default()).await;
    cluster.known_to_be_shipped().await;
    cluster.until("there is a head", || async { !bucket.lock().names(".json").is_empty() }).await;
    bucket.lock().requests.clear();
    let began = Instant::now();
    for number in 0..6 {
        cluster.space(&format!("house-{number}"), 1).await;
        cluster.known_to_be_shipped().await;
        cluster.pass(MINUTE / 6).await;
    }
    let requests = bucket.lock().requests.clone();
    assert!(bucket.lock().count("LIST") <= allowed_since(began), "{requests:?}");
    assert!(bucket.lock().count("PUT") >= 6, "{requests:?}");
    for id in cluster.ids() {
        assert!(!cluster.logged(id).contains("continuous backup is behind"));
    }

    bucket.lock().refuses_puts = true;
    bucket.lock().requests.clear();
    cluster.space("refused", 1).await;
    cluster.pass(MINUTE / 3).await;
    // The leader reads its head at a pace of its own.
    let attempts = || bucket.lock().requests.iter().filter(|kind| *kind != "GET").count();
    cluster.until("the leader tries again", || async { attempts() >= 2 }).await;
    let requests = bucket.lock().requests.clone();
    assert!(attempts() <= 10, "{requests:?}");
    cluster.alarm(cluster.leader().await, Some("AccessDenied")).await;
    bucket.lock().refuses_puts = false;
    cluster.hurried(cluster.known_to_be_shipped()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn checksums_are_sent_unless_turned_off_and_renewed_credentials_need_no_restart() {
    let locked =
        Bucket { wants_checksum: Some(true), access_key: Some("first"), ..Bucket::default() };
    let (mut cluster, bucket) = start(1, locked).await;
    cluster.shipped().await;

    bucket.lock().access_key = Some("second");
    cluster.space("one", 1).await;
    cluster.hurried(cluster.alarm(1, Some("InvalidAccessKeyId"))).await;
    cluster.set_access_key("second");
    cluster.hurried(cluster.shipped()).await;

    bucket.lock().wants_checksum = Some(false);
    cluster.space("two", 1).await;
    cluster.hurried(cluster.alarm(1, Some("check backup.s3_checksums"))).await;
    cluster.terminate(1);
    cluster.change_settings("[backup]\n", "[backup]\ns3_checksums = false\n");
    cluster.spawn_for_s3(1);
    cluster.ready().await;
    cluster.shipped().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_bucket_without_bulk_deletes_is_pruned_one_by_one() {
    let (mut cluster, bucket) = start(1, Bucket::default()).await;
    cluster.shipped().await;
    cluster.terminate(1);
    let base = bucket.lock().names(".base").remove(0);
    let (folder, _) = base.rsplit_once('/').expect("a folder");
    let old = (1..60).map(|day| format!("{folder}/{:020}-1-{}.base", 0, day * 86_400_000_u64));
    let old = Vec::from_iter(old);
    bucket.lock().objects.extend(old.iter().map(|name| (name.clone(), "old".into())));
    cluster.spawn_for_s3(1);
    let is_pruned = || async { !bucket.lock().objects.contains_key(&old[0]) };
    cluster.until("the oldest base is removed", is_pruned).await;
    assert!(bucket.lock().objects.contains_key(&base));
}

/// A single server that is killed, and its successor, which has not started yet.
async fn killed_and_restored() -> (Cluster, Cluster, Arc<Mutex<Bucket>>) {
    let (mut old, bucket) = start(1, Bucket::default()).await;
    old.person("anna").await;
    old.shipped().await;
    let file = old.folder().join("backup");
    old.done(&["backup", super::text(&file)]);

    old.kill(1);

    let config = fs::read_to_string(old.config()).expect("our own file");
    let (settings, _) = config.split_once("[[nodes]]").expect("it has a node");
    let new = Cluster::prepare(1, settings.trim_start_matches("[raft]"));
    new.set_access_key("first");
    new.done(&["restore", super::text(&file)]);
    (old, new, bucket)
}

#[tokio::test(flavor = "multi_thread")]
async fn the_restore_of_a_file_takes_the_head_before_it_serves() {
    let (mut old, mut new, bucket) = killed_and_restored().await;
    bucket.lock().refused_suffix = Some(".base");
    new.spawn_for_s3(1);
    new.ready().await;
    assert_eq!(bucket.lock().names("notice.json").len(), 1);
    new.kill(1);

    old.spawn_for_s3(1);
    old.until("it answers", || async { old.view(1).await.is_some() }).await;
    assert!(old.detail_of("held").contains("took its place"));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_successor_that_cannot_leave_its_notice_serves() {
    let (_old, mut new, bucket) = killed_and_restored().await;
    bucket.lock().refused_suffix = Some("notice.json");
    new.spawn_for_s3(1);
    new.ready().await;
    assert!(new.logged(1).contains("has no notice in the backup archive yet"));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_successor_holds_until_it_can_tell_the_old_server_through_the_head() {
    let (_old, mut new, bucket) = killed_and_restored().await;
    bucket.lock().refuses_puts = true;
    new.spawn_for_s3(1);
    new.until("it holds", || async { new.logged(1).contains("takes no bookings") }).await;
    assert!(!new.answers(1, "/readyz").await);

    bucket.lock().refuses_puts = false;
    new.ready().await;
}

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(debug_assertions), ignore = "a release build has no test clock")]
async fn an_ancestors_folder_is_named_until_the_credentials_may_delete_it() {
    let (mut cluster, bucket) =
        start(1, Bucket { refuses_deletes: true, ..Bucket::default() }).await;
    cluster.person("anna").await;
    cluster.shipped().await;
    let file = cluster.folder().join("backup");
    cluster.done(&["backup", super::text(&file)]);
    cluster.destroy_disks();
    let mut old: Vec<String> = bucket.lock().objects.keys().cloned().collect();
    old.retain(|name| !name.contains("heads/"));

    cluster.change_settings("[backup]\n", "[backup]\nkeep_days = 1\n");
    cluster.done(&["restore", super::text(&file)]);
    cluster.spawn_for_s3(1);
    cluster.ready().await;
    cluster.shipped().await;

    cluster.leap_to(jiff::SignedDuration::from_hours(25)).await;
    let is_named = || async { cluster.detail_of("backup_not_pruned").contains("AccessDenied") };
    cluster.until("the folder is named", is_named).await;
    assert_eq!(cluster.detail_of("backup"), "");

    bucket.lock().refuses_deletes = false;
    cluster.terminate(1);
    cluster.spawn_for_s3(1);
    let is_removed = || async { !old.iter().any(|name| bucket.lock().objects.contains_key(name)) };
    cluster.until("the folder is removed", is_removed).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn the_doctor_of_a_stopped_server_says_whether_its_writes_were_shipped() {
    let (mut cluster, bucket) = start(1, Bucket::default()).await;
    cluster.shipped().await;
    bucket.lock().refuses_puts = true;
    cluster.person("anna").await;
    cluster.terminate(1);
    let said = cluster.detail_of("member_down");
    assert!(said.contains("its last writes were not shipped"), "{said}");

    bucket.lock().refuses_puts = false;
    cluster.spawn_for_s3(1);
    cluster.ready().await;
    cluster.shipped().await;
    cluster.person("boris").await;
    cluster.terminate(1);
    let said = cluster.detail_of("member_down");
    assert!(said.contains("all its writes are in the backup archive"), "{said}");

    // The note of that stop says nothing about a later life.
    cluster.spawn_for_s3(1);
    cluster.ready().await;
    cluster.kill(1);
    let said = cluster.detail_of("member_down");
    assert!(said.contains("does not answer"), "{said}");
}
