//! A cluster is restored elsewhere and used, and the old one returns or has never gone.

use std::fs;
use std::sync::Arc;

use mesto_testing::folders::files;

use super::{Cluster, MockServer, count, mail_to};
use crate::cluster::api::Person;

/// A cluster with mail, alerts and backup.
pub(super) struct Production {
    pub(super) old: Cluster,
    pub(super) server: Arc<MockServer>,
    pub(super) anna: Person,
    pub(super) archive: String,
}

impl Production {
    /// As in the guide, nobody can call a cluster of one: it listens on another port than its peer address has.
    pub(super) async fn start(size: u64) -> Self {
        let mut old = Cluster::prepare(size, "").begin().await;
        if size == 1 {
            old.terminate(1);
            let port = mesto_testing::processes::free_port();
            let config = fs::read_to_string(old.config()).expect("our own file");
            fs::write(old.config(), format!("{config}peer_listen = '127.0.0.1:{port}'\n"))
                .expect("our own file");
            old.start_all().await;
            old.ready().await;
        }

        let server = MockServer::start().await;
        let anna = old.with_member().await;
        old.with_administrator().await;
        let archive = old.folder().join("archive").display().to_string();
        let settings = format!("{} mail.alert_after_s=1 backup.to={archive}", mail_to(&server));
        old.typed(&format!("config set {settings}"), "", 0);
        old.await_archive().await;
        Self { old, server, anna, archive }
    }

    /// Restores the archive at new addresses, and books there.
    async fn used_restore(&self, size: u64) -> Cluster {
        let mut new = Cluster::prepare(size, "");
        new.typed(&format!("restore {}", self.archive), "", 0);
        new.start_all().await;
        new.ready().await;
        new.book_one(&self.anna).await;
        new.until("it leaves a notice", || async { self.has_notice() }).await;
        new
    }

    /// Restores at a moment when the old server does not answer, and starts the result.
    async fn unreached_restore(&mut self) -> Cluster {
        let mut new = Cluster::prepare(1, "");
        self.old.pause(1, true);
        new.typed(&format!("restore {}", self.archive), "", 0);
        self.old.pause(1, false);

        // The booking shows that the old server has gone on since the restore.
        self.old.ready().await;
        self.old.book_one(&self.anna).await;
        new.start_all().await;
        new.ready().await;
        new
    }

    pub(super) fn has_notice(&self) -> bool {
        files(self.archive.as_ref()).iter().any(|file| file.ends_with("notice.json"))
    }

    async fn assert_books_emails_and_ships(&self, cluster: &Cluster) {
        let sent = count(&self.server, "text/calendar");
        cluster.book_one(&self.anna).await;
        cluster.await_emails(&self.server, "text/calendar", sent + 1).await;
        cluster.await_archive().await;
    }
}

impl Cluster {
    fn kill_all(&mut self) {
        for id in self.running() {
            self.kill(id);
        }
    }

    pub(super) async fn start_all(&mut self) {
        for id in self.ids() {
            self.spawn(id);
        }
        for id in self.ids() {
            self.until("the node answers", || async { self.view(id).await.is_some() }).await;
        }
    }

    pub(super) async fn cluster_id(&self) -> String {
        let view = self.view(1).await.expect("it answers");
        view["cluster"].as_str().expect("an id").to_owned()
    }

    async fn assert_alarm(&self) {
        self.finding("other_cluster").await;
        self.typed("doctor", "", 1);
        self.typed("cluster status --check", "", 1);
    }
}

async fn old_cluster_returns(size: u64) {
    let mut site = Production::start(size).await;
    let cell = site.old.cells("house", 1, &site.anna.token).await.remove(0);
    site.old.kill_all();
    let mut new = site.used_restore(size).await;

    // A link to itself makes an unrelated cluster's folder unreadable, even for root.
    let unrelated = format!("{}/{}", site.archive, "0".repeat(32));
    fs::create_dir(&unrelated).expect("our own folder");
    std::os::unix::fs::symlink("notice", format!("{unrelated}/notice")).expect("our own folder");

    // Only the archive can tell the old cluster, because the new one is down.
    new.kill_all();
    site.old.start_all().await;
    for id in site.old.ids() {
        let booked = site.old.book(id, &site.anna, &cell, None).await.expect("it answers");
        assert_eq!(booked.status, 503, "{booked:?}");
        assert!(site.old.logged(id).contains("cannot read the archive's notices"));
    }
    fs::remove_dir_all(unrelated).expect("our own folder");
    site.old.assert_alarm().await;
    site.old.await_emails(&site.server, "other_cluster (node", 1).await;

    new.start_all().await;
    new.ready().await;
    new.assert_alarm().await;
    new.await_emails(&site.server, "other_cluster (node", 2).await;
    let emails = site.server.accepted.lock().concat().replace("=\n", "");
    for (cluster, origin) in [(&site.old, "is the original"), (&new, "was restored at")] {
        let is_named = |id| {
            let address = cluster.address(id);
            emails.contains(&format!("from the server at {address}, whose cluster {origin}"))
        };
        assert!(cluster.ids().into_iter().any(is_named), "{emails}");
    }
    site.assert_books_emails_and_ships(&new).await;

    site.old.kill_all();
    new.no_finding("other_cluster").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_that_returns_gives_way_and_its_restore_keeps_mail_and_backup() {
    old_cluster_returns(1).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn three_nodes_that_return_give_way_too() {
    old_cluster_returns(3).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_drill_without_its_flag_does_not_stop_a_server_that_it_cannot_reach() {
    let mut site = Production::start(1).await;
    let mut drill = site.unreached_restore().await;
    site.old.assert_alarm().await;
    drill.assert_alarm().await;

    site.old.terminate(1);
    site.old.start_all().await;
    site.old.ready().await;
    site.assert_books_emails_and_ships(&site.old).await;

    let rival = drill.cluster_id().await;
    site.old.typed(&format!("cluster unfence --rival {rival} --accept-double-bookings"), "", 0);
    drill.until("the drill gives way", || async { !drill.answers(1, "/readyz").await }).await;
    drill.kill_all();
    site.old.no_finding("other_cluster").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restore_finds_an_old_server_without_its_archive_at_its_http_address() {
    let mut site = Production::start(1).await;
    site.old.kill_all();
    let new = site.used_restore(1).await;

    // The old server cannot read the notice, as after its credentials were revoked.
    let config = fs::read_to_string(site.old.config()).expect("our own file");
    let nowhere = site.old.config().join("archive").display().to_string();
    fs::write(site.old.config(), format!("{config}[backup]\nto = '{nowhere}'\n"))
        .expect("our own file");
    site.old.start_all().await;
    site.old.ready().await;

    let alarm = new.finding("other_cluster").await;
    assert!(alarm["detail"].as_str().expect("a detail").contains("both can book"), "{alarm}");
    site.assert_books_emails_and_ships(&new).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_copy_that_is_used_while_the_server_is_down_takes_nothing_over() {
    let mut site = Production::start(1).await;
    site.old.kill_all();
    let (copy, _) = Cluster::restored(&format!("{} --copy", site.archive)).await;
    copy.book_one(&site.anna).await;

    site.old.start_all().await;
    site.old.ready().await;
    site.assert_books_emails_and_ships(&site.old).await;
    site.old.typed("doctor", "", 0);
    assert!(!site.has_notice());
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_restore_does_not_pick_the_cluster_that_the_operator_has_given_up() {
    let mut site = Production::start(1).await;
    site.old.kill_all();
    let mut new = site.used_restore(1).await;
    new.await_archive().await;
    let rival = new.cluster_id().await;
    new.kill_all();

    site.old.start_all().await;
    site.old.typed(&format!("cluster unfence --rival {rival} --accept-double-bookings"), "", 0);
    let is_recorded = || async {
        let all = files(site.archive.as_ref());
        let notices = all.iter().filter(|file| file.ends_with("notice.json"));
        notices.flat_map(fs::read_to_string).any(|text| text.contains("overruled"))
    };
    site.old.until("the decision is in the archive", is_recorded).await;
    site.old.kill_all();

    let printed = Cluster::prepare(1, "").typed(&format!("restore {}", site.archive), "", 1);
    assert!(printed.contains("name the folder"), "{printed}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_suspended_server_gives_way_when_it_wakes() {
    let site = Production::start(1).await;
    site.old.pause(1, true);
    // A shorter pause counts as a stall.
    let suspension = tokio::time::sleep(std::time::Duration::from_secs(5));
    let (new, ()) = tokio::join!(site.used_restore(1), suspension);

    site.old.pause(1, false);
    site.old.finding("other_cluster").await;
    site.old.until("it gives way", || async { !site.old.answers(1, "/readyz").await }).await;
    site.assert_books_emails_and_ships(&new).await;
}
