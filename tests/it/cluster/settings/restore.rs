//! The stored settings in a restored cluster, and in a drill.

use std::fs;

use super::{Cluster, MockServer, count, mail_to};

/// A cluster of one with mail and backup, a member, and a shipped booking. Also returns the
/// archive.
async fn production(server: &MockServer) -> (Cluster, crate::cluster::api::Person, String) {
    let cluster = Cluster::prepare(1, "").begin().await;
    let anna = cluster.with_member().await;
    let archive = cluster.folder().join("archive").display().to_string();
    cluster.typed(&format!("config set {} backup.to={archive}", mail_to(server)), "", 0);
    cluster.book_one(&anna).await;
    cluster.await_emails(server, "text/calendar", 1).await;
    cluster.await_archive().await;
    (cluster, anna, archive)
}

impl Cluster {
    pub(super) async fn await_archive(&self) {
        let is_shipped = || async {
            let metrics = self.http.get(self.url(1, "/metrics")).send().await;
            let metrics = metrics.expect("a response").text().await.expect("a body");
            let value = |name| metrics.lines().find_map(|line| line.strip_prefix(name));
            value("mesto_backup_index ") == value("mesto_raft_applied_index ")
        };
        self.until("everything is shipped", is_shipped).await;
    }

    pub(super) async fn restored(source: &str) -> (Self, String) {
        let mut cluster = Self::prepare(1, "");
        let printed = cluster.typed(&format!("restore {source}"), "", 0);
        cluster.spawn(1);
        cluster.ready().await;
        (cluster, printed)
    }
}

fn folders(archive: &str) -> usize {
    fs::read_dir(archive).expect("it exists").count()
}

/// Restores beside the running old cluster. Also returns the printed command that takes over.
fn restored_beside(archive: &str) -> (Cluster, String) {
    let new = Cluster::prepare(1, "");
    let printed = new.typed(&format!("restore {archive}"), "", 0);
    let command = printed.split('`').find_map(|part| part.strip_prefix("mesto cluster unfence"));
    (new, format!("cluster unfence{}", command.expect("it names the command")))
}

#[tokio::test(flavor = "multi_thread")]
async fn mail_and_backup_return_with_a_restore() {
    let server = MockServer::start().await;
    let (mut old, anna, archive) = production(&server).await;
    old.terminate(1);
    let (new, printed) = Cluster::restored(&archive).await;
    assert!(printed.contains(&format!("127.0.0.1:{}", server.port)), "{printed}");
    let before = count(&server, "text/calendar");
    new.book_one(&anna).await;
    new.await_emails(&server, "text/calendar", before + 1).await;
    new.await_archive().await;
    assert_eq!((folders(&archive), new.find("old_cluster_alive")), (2, None));
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_drill_reaches_nobody_with_or_without_the_flag() {
    let server = MockServer::start().await;
    let (old, anna, archive) = production(&server).await;
    let (copy, _) = Cluster::restored(&format!("{archive} --copy")).await;
    let (drill, printed) = Cluster::restored(&archive).await;
    assert!(printed.contains("a copy, because the old cluster runs"), "{printed}");
    for (cluster, kind) in [(&copy, "restored_copy"), (&drill, "old_cluster_alive")] {
        cluster.finding(kind).await;
        assert_eq!(cluster.find("copy_in_use"), None);
        cluster.book_one(&anna).await;
        cluster.finding("copy_in_use").await;
        cluster.typed("mail test anna@example.org", "", 1);
    }
    // Without the flag, its bookings may be real ones, for desks that the old cluster books too.
    drill.finding("other_cluster").await;
    for (cluster, code) in [(&old, 0), (&copy, 0), (&drill, 1)] {
        cluster.typed("cluster status --check", "", code);
    }

    // By the time that these have gone, the drills' emails would have too.
    for sent in 2..=4 {
        old.book_one(&anna).await;
        old.await_emails(&server, "text/calendar", sent).await;
        old.await_archive().await;
    }
    assert_eq!((count(&server, "text/calendar"), folders(&archive)), (4, 1));

    assert_eq!(drill.find("no_backup"), None);
    for cluster in [&copy, &drill] {
        let said = cluster.typed("config set mail.transport=smtp", "", 0);
        assert!(said.contains("these are off"), "{said}");
        cluster.typed("mail test anna@example.org", "", 1);
    }

    let mut copy = copy;
    copy.terminate(1);
    let lost = copy.folder().join("lost");
    fs::rename(copy.data(1), &lost).expect("our own folder");
    let recover = format!("recover {} --node 1 --yes-i-accept-data-loss", lost.display());
    assert!(copy.typed(&recover, "", 0).contains("sends no email"));
    copy.spawn(1);
    copy.ready().await;
    copy.finding("restored_copy").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restore_beside_the_old_server_takes_over_with_the_command_that_it_prints() {
    let server = MockServer::start().await;
    let (mut old, anna, archive) = production(&server).await;

    // A stop records the sent email, which would otherwise be a write after the restore.
    old.terminate(1);
    old.spawn(1);
    old.ready().await;
    old.await_archive().await;
    let (mut new, command) = restored_beside(&archive);

    old.terminate(1);
    new.spawn(1);
    new.ready().await;
    new.book_one(&anna).await;
    new.finding("copy_in_use").await;
    assert_eq!((count(&server, "text/calendar"), folders(&archive)), (1, 1));

    new.typed(&command, "", 0);
    new.await_emails(&server, "text/calendar", 2).await;
    new.until("it ships", || async { folders(&archive) == 2 }).await;
    new.no_finding("copy_in_use").await;
    new.typed("doctor", "", 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_copy_that_lacks_a_booking_takes_over_only_with_the_flag() {
    let server = MockServer::start().await;
    let (mut old, anna, archive) = production(&server).await;
    let (mut new, command) = restored_beside(&archive);
    old.book_one(&anna).await;
    old.terminate(1);
    new.spawn(1);
    new.ready().await;

    let refusal = new.typed(&command, "", 1);
    assert!(refusal.contains("that this copy lacks, from about 20"), "{refusal}");
    let finding = new.finding("old_cluster_alive").await;
    assert!(finding["detail"].as_str().expect("a detail").contains("restore again"), "{finding}");

    new.typed(&format!("{command} --accept-double-bookings"), "", 0);
    new.no_finding("old_cluster_alive").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_copy_without_its_archive_says_that_it_could_not_check() {
    let server = MockServer::start().await;
    let (mut old, _, archive) = production(&server).await;
    let (mut new, command) = restored_beside(&archive);
    old.terminate(1);
    fs::remove_dir_all(&archive).expect("our own folder");
    new.spawn(1);
    new.ready().await;

    let refusal = new.typed(&command, "", 1);
    assert!(refusal.contains("could not check"), "{refusal}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restore_is_a_copy_if_only_the_archive_shows_that_the_old_server_runs() {
    let server = MockServer::start().await;
    let (mut old, anna, archive) = production(&server).await;

    // It listens on other ports than its recorded ones, so the restore cannot reach it.
    old.terminate(1);
    let ports = crate::cluster::processes::free_ports(2);
    let config = fs::read_to_string(old.config()).expect("our own file");
    let http = format!("127.0.0.1:{}", ports[0]);
    let listen = format!("http_listen = '{http}'\npeer_listen = '127.0.0.1:{}'\n", ports[1]);
    fs::write(old.config(), config + &listen).expect("our own file");
    old.spawn(1);

    let write_for_ever = async {
        for number in 0..u64::MAX {
            let request = old.http.patch(format!("http://{http}/api/v1/me"));
            let body = serde_json::json!({ "display_name": format!("Anna {number}") });
            drop(request.bearer_auth(&anna.token).json(&body).send().await);
            tokio::time::sleep(std::time::Duration::from_millis(200)).await;
        }
    };
    let shipped = || mesto_testing::folders::files(archive.as_ref()).len();
    let before = shipped();
    let restore = async {
        old.until("it ships again", || async { shipped() > before + 1 }).await;
        let command = format!("restore {archive}");
        tokio::task::spawn_blocking(move || Cluster::prepare(1, "").typed(&command, "", 0)).await
    };

    let printed = tokio::select! {
        () = write_for_ever => unreachable!("it has no end"),
        printed = restore => printed.expect("the restore succeeds"),
    };
    assert!(printed.contains("its archive grows"), "{printed}");
    assert!(printed.contains("a copy, because the old cluster runs"), "{printed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_successor_without_the_archives_mount_raises_the_alarm() {
    let mut old = Cluster::prepare(1, "").begin().await;
    let mount = old.folder().join("mount");
    fs::create_dir_all(mount.join("archive")).expect("our own folder");
    old.typed(&format!("config set backup.to={}/archive", mount.display()), "", 0);
    let file = old.folder().join("backup").display().to_string();
    old.typed(&format!("backup {file}"), "", 0);
    old.terminate(1);
    fs::remove_dir_all(mount.join("archive")).expect("our own folder");

    let (new, _) = Cluster::restored(&file).await;

    new.finding("backup").await;
    assert!(!mount.join("archive").exists());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restored_node_that_gives_way_leaves_no_archive() {
    let mut cluster = Cluster::start("[backup]\nto = 'archive'").await;
    let archive = cluster.folder().join("archive").display().to_string();
    let file = cluster.folder().join("backup").display().to_string();
    cluster.space("house", 1).await;
    cluster.typed(&format!("backup {file}"), "", 0);
    let has_base =
        || async { cluster.json("doctor --json")["backup"]["base_time_ms"].as_u64() > Some(0) };
    cluster.until("a base is written", has_base).await;
    for id in [1, 2, 3] {
        cluster.terminate(id);
    }
    fs::remove_dir_all(cluster.data(1)).expect("our own folder");
    cluster.typed(&format!("restore {file} --node 1"), "", 0);
    cluster.spawn(2);
    cluster.spawn(3);
    cluster.ready().await;
    cluster.spawn(1);
    cluster.finding("other_cluster").await;
    cluster.typed("cluster wait --live", "", 0);
    cluster.terminate(1);
    assert_eq!(folders(&archive), 1);
}
