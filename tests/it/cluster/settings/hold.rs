//! A server that cannot know holds: after a restore elsewhere, a rollback, or a leap of its clock.

use std::fs;
use std::sync::Arc;

use jiff::SignedDuration;
use mesto_testing::api::Cell;
use mesto_testing::folders::copy;
use mesto_testing::processes::free_port;
use reqwest::Method;

use super::{Cluster, MockServer, count, mail_to};
use crate::cluster::api::Person;

const YEAR: SignedDuration = SignedDuration::from_hours(365 * 24);

/// A cluster with mail, alerts and backup.
pub(super) struct Production {
    pub(super) old: Cluster,
    server: Arc<MockServer>,
    pub(super) anna: Person,
    pub(super) archive: String,
}

/// As in the guide, nobody can call it: it listens on other ports than its peer address has.
fn hide_peer_port(cluster: &Cluster) {
    let config = fs::read_to_string(cluster.config()).expect("our own file");
    let listen = format!("peer_listen = '127.0.0.1:{}'\n", free_port());
    fs::write(cluster.config(), config + &listen).expect("our own file");
}

pub(super) fn lone_server() -> Cluster {
    let cluster = Cluster::prepare(1, "");
    hide_peer_port(&cluster);
    cluster
}

/// A file in the archive's place stops even root.
pub(super) fn set_reachable(archive: &str, is_reachable: bool) {
    let away = format!("{archive}.away");
    if is_reachable {
        fs::remove_file(archive).expect("our own file");
        fs::rename(away, archive).expect("our own folder");
    } else {
        fs::rename(archive, away).expect("our own folder");
        fs::write(archive, "").expect("our own folder");
    }
}

impl Production {
    pub(super) async fn start(size: u64) -> Self {
        let mut old = Cluster::prepare(size, "").begin().await;
        if size == 1 {
            old.terminate(1);
            hide_peer_port(&old);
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

        let heads = format!("{archive}/heads");
        let has_head =
            || async { fs::read_dir(&heads).is_ok_and(|mut files| files.next().is_some()) };
        old.until("the archive has a head", has_head).await;
        Self { old, server, anna, archive }
    }

    async fn free_cell(&self) -> Cell {
        self.old.cells("house", 1, &self.anna.token).await.remove(0)
    }

    /// Restores the archive at new addresses, and does not start the result.
    fn restore(&self) -> Cluster {
        let new = lone_server();
        new.typed(&format!("restore {}", self.archive), "", 0);
        new
    }

    async fn assert_holds(&self, cluster: &Cluster, cell: &Cell) {
        for id in cluster.running() {
            let refused = cluster.book(id, &self.anna, cell, None).await.expect("it answers");
            assert_eq!((refused.status.as_u16(), refused.code()), (503, "held"), "{refused:?}");
        }
    }

    async fn assert_sells(&self, cluster: &Cluster, cell: &Cell) {
        cluster.ready().await;
        let booked = cluster.book(1, &self.anna, cell, None).await.expect("it answers");
        assert_eq!(booked.status, 201, "{booked:?}");
    }
}

impl Cluster {
    pub(super) fn kill_all(&mut self) {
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

    async fn cause_of_hold(&self) -> String {
        self.finding("held").await["detail"].as_str().expect("a text").to_owned()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_that_boots_before_its_restore_has_started_holds_and_says_so_once() {
    let mut site = Production::start(1).await;
    let cell = site.free_cell().await;
    site.old.kill_all();
    let mut new = site.restore();

    site.old.start_all().await;

    site.assert_holds(&site.old, &cell).await;
    assert_eq!(site.old.get(1, "/me", &site.anna.token).await.status, 200);
    let ready =
        site.old.call(1, Method::GET, "/readyz", None, None, None).await.expect("it answers");
    assert_eq!((ready.status.as_u16(), ready.code()), (503, "held"));
    let page = site.old.http.get(site.old.url(1, "/sign-in")).send().await.expect("it answers");
    assert!(page.text().await.expect("a page").contains("nothing can be booked"));
    assert!(site.old.typed("doctor", "", 1).contains("took its place"));
    site.old.await_emails(&site.server, "held (node", 1).await;

    new.start_all().await;
    site.assert_sells(&new, &cell).await;
    new.await_emails(&site.server, "text/calendar", 1).await;
    new.await_archive().await;
    assert_eq!((new.find("held"), count(&site.server, "held (node")), (None, 1));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_that_wakes_from_a_freeze_sells_nothing() {
    let site = Production::start(1).await;
    let cell = site.free_cell().await;
    site.old.pause(1, true);
    let _new = site.restore();

    // The request waits at its port when it wakes.
    let wake = async {
        tokio::time::sleep(std::time::Duration::from_millis(200)).await;
        site.old.pause(1, false);
    };
    tokio::join!(site.assert_holds(&site.old, &cell), wake);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_that_boots_before_its_archive_answers_holds_until_it_does() {
    for size in [1, 3] {
        let mut site = Production::start(size).await;
        let cell = site.free_cell().await;
        // Every voter reads the head once a second until it has found it.
        tokio::time::sleep(std::time::Duration::from_secs(2)).await;
        site.old.kill_all();
        set_reachable(&site.archive, false);

        site.old.start_all().await;
        assert!(site.old.cause_of_hold().await.contains("does not know yet"));
        site.assert_holds(&site.old, &cell).await;

        set_reachable(&site.archive, true);
        site.assert_sells(&site.old, &cell).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn three_nodes_that_lose_one_and_their_archive_go_on() {
    let mut site = Production::start(3).await;
    let cell = site.free_cell().await;
    tokio::time::sleep(std::time::Duration::from_secs(2)).await;
    set_reachable(&site.archive, false);

    let leader = site.old.leader().await;
    site.old.kill(leader);
    site.old.spawn(leader);

    site.assert_sells(&site.old, &cell).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_confirmation_takes_the_place_back_and_a_later_restore_follows_it() {
    let mut site = Production::start(1).await;
    let cell = site.free_cell().await;
    site.old.kill_all();
    let mut new = site.restore();
    new.start_all().await;
    new.ready().await;
    new.await_archive().await;
    site.old.start_all().await;

    let asked = site.old.typed("cluster confirm", "no\n", 1);
    assert!(asked.contains("booked twice") && asked.contains("nothing was changed"), "{asked}");
    site.assert_holds(&site.old, &cell).await;
    site.old.typed("cluster confirm", "yes\n", 0);

    site.assert_sells(&site.old, &cell).await;
    site.assert_holds(&new, &cell).await;
    assert!(site.old.typed("cluster confirm --yes", "", 1).contains("does not hold"));

    site.old.await_archive().await;
    site.old.kill_all();
    let (last, _) = Cluster::restored(&site.archive).await;
    assert_eq!(last.book(1, &site.anna, &cell, None).await.expect("it answers").status, 409);
}

#[tokio::test(flavor = "multi_thread")]
async fn three_confirmed_nodes_sell_only_once_the_other_has_stopped() {
    let mut site = Production::start(3).await;
    let cell = site.free_cell().await;
    site.old.kill_all();
    let mut new = site.restore();
    new.start_all().await;
    new.ready().await;
    site.old.start_all().await;
    site.old.leader().await;
    site.old.cause_of_hold().await;

    // Only the archive tells the other, and not the nodes' peer ports.
    let began = tokio::time::Instant::now();
    site.old.typed("cluster confirm --yes", "", 0);

    assert!(began.elapsed().as_secs() >= 5, "the confirmation has not waited");
    site.assert_sells(&site.old, &cell).await;
    site.assert_holds(&new, &cell).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restore_does_not_take_the_head_of_an_unrelated_cluster_for_its_own() {
    let mut site = Production::start(1).await;
    site.old.kill_all();
    fs::remove_dir_all(format!("{}/heads", site.archive)).expect("our own folder");
    let mut fresh = Cluster::prepare(1, "").begin().await;
    fresh.typed(&format!("config set backup.to={}", site.archive), "", 0);
    let has_head = || async { fs::exists(format!("{}/heads", site.archive)).is_ok_and(|it| it) };
    fresh.until("the archive has a head", has_head).await;
    fresh.terminate(1);

    let printed = lone_server().typed(&format!("restore {}", site.archive), "", 1);

    assert!(printed.contains("name the folder"), "{printed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restore_beside_a_running_server_holds_and_stops_nobody() {
    let site = Production::start(1).await;
    let cell = site.free_cell().await;

    let mut new = site.restore();
    new.start_all().await;

    assert!(new.cause_of_hold().await.contains("was running"));
    site.assert_holds(&new, &cell).await;
    site.assert_sells(&site.old, &cell).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_server_that_was_rolled_back_holds_and_names_the_way_to_its_bookings() {
    for is_confirmed in [false, true] {
        let mut site = Production::start(1).await;
        let cell = site.free_cell().await;
        let snapshot = site.old.folder().join("snapshot");
        site.old.kill_all();
        copy(&site.old.data(1), &snapshot);
        site.old.start_all().await;
        site.assert_sells(&site.old, &cell).await;
        site.old.await_archive().await;

        site.old.kill_all();
        fs::remove_dir_all(site.old.data(1)).expect("our own folder");
        fs::rename(snapshot, site.old.data(1)).expect("our own folder");
        site.old.start_all().await;
        site.assert_holds(&site.old, &cell).await;

        let cause = site.old.cause_of_hold().await;
        let mut source = cause.split_once("`mesto restore ").expect(&cause).1.split('`').next();
        if is_confirmed {
            site.old.typed("cluster confirm --yes", "", 0);
            site.assert_sells(&site.old, &cell).await;
            site.old.await_archive().await;
            site.old.no_finding("backup").await;
            source = Some(&site.archive);
        }

        site.old.kill_all();
        let (new, _) = Cluster::restored(source.expect("a folder")).await;
        assert_eq!(new.book(1, &site.anna, &cell, None).await.expect("it answers").status, 409);
    }
}

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(debug_assertions), ignore = "a release build has no test clock")]
async fn a_clock_that_is_a_year_ahead_holds_and_correcting_it_is_all_the_remedy() {
    for is_at_boot in [false, true] {
        let mut site = Production::start(1).await;
        let cell = site.free_cell().await;

        if is_at_boot {
            site.old.kill_all();
        }
        site.old.set_wall_clock(1, YEAR);
        if is_at_boot {
            site.old.start_all().await;
        }
        assert!(site.old.cause_of_hold().await.contains("365 days ahead"));
        site.assert_holds(&site.old, &cell).await;

        site.old.set_wall_clock(1, SignedDuration::ZERO);
        site.assert_sells(&site.old, &cell).await;
        assert_eq!(site.old.find("time_ahead"), None);
    }
}

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(debug_assertions), ignore = "a release build has no test clock")]
async fn after_a_reset_of_the_time_a_restore_takes_the_present_folder() {
    let mut site = Production::start(1).await;
    let cell = site.free_cell().await;
    site.old.set_wall_clock(1, YEAR);
    site.old.cause_of_hold().await;
    site.old.typed("cluster confirm --yes", "", 0);
    site.old.ready().await;
    site.old.person("later").await;
    site.old.await_archive().await;
    site.old.kill_all();

    let (mut reset, _) = Cluster::restored(&format!("{} --reset-time", site.archive)).await;
    let bert = reset.person("bert").await;
    assert_eq!(reset.book(1, &bert, &cell, None).await.expect("it answers").status, 201);
    reset.await_archive().await;
    reset.kill_all();

    let (last, _) = Cluster::restored(&site.archive).await;
    assert_eq!(last.book(1, &bert, &cell, None).await.expect("it answers").status, 409);
}
