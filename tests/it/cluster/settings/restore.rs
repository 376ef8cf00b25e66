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
    let entries = fs::read_dir(archive).expect("it exists").flatten();
    entries.filter(|entry| entry.file_name() != "heads").count()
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
async fn a_drill_reaches_nobody() {
    let server = MockServer::start().await;
    let (old, anna, archive) = production(&server).await;
    let (copy, _) = Cluster::restored(&format!("{archive} --copy")).await;
    copy.finding("restored_copy").await;
    assert_eq!(copy.find("copy_in_use"), None);
    copy.book_one(&anna).await;
    copy.finding("copy_in_use").await;
    old.typed("cluster status --check", "", 0);

    // By the time that these have gone, the drill's emails would have too.
    for sent in 2..=4 {
        old.book_one(&anna).await;
        old.await_emails(&server, "text/calendar", sent).await;
        old.await_archive().await;
    }
    assert_eq!((count(&server, "text/calendar"), folders(&archive)), (4, 1));

    assert_eq!(copy.find("no_backup"), None);
    let said = copy.typed("config set mail.transport=smtp", "", 0);
    assert!(said.contains("these are off"), "{said}");
    copy.typed("mail test anna@example.org", "", 1);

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
async fn a_restore_holds_if_only_the_archive_shows_that_the_old_server_runs() {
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
    assert!(printed.contains("it holds, because the old cluster runs"), "{printed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_successor_without_the_archives_mount_holds_and_raises_the_alarm() {
    let mut old = Cluster::prepare(1, "").begin().await;
    let mount = old.folder().join("mount");
    fs::create_dir_all(mount.join("archive")).expect("our own folder");
    old.typed(&format!("config set backup.to={}/archive", mount.display()), "", 0);
    let file = old.folder().join("backup").display().to_string();
    old.typed(&format!("backup {file}"), "", 0);
    old.terminate(1);
    fs::remove_dir_all(mount.join("archive")).expect("our own folder");

    let mut new = Cluster::prepare(1, "");
    new.typed(&format!("restore {file}"), "", 0);
    new.spawn(1);
    new.until("it holds", || async { new.logged(1).contains("may not be mounted") }).await;
    new.finding("held").await;
    new.typed("cluster confirm --yes", "", 0);
    new.ready().await;

    new.finding("backup").await;
    assert!(!mount.join("archive").exists());
}
