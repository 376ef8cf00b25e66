//! Shipping to the archive: the loss of all disks, leader changes, an absent archive, and pruning.

use std::collections::BTreeSet;
use std::fs;
use std::time::Duration;

use parking_lot::Mutex;

use super::{TO_DIRECTORY, files, text};
use crate::cluster::api::{Cell, Person};
use crate::cluster::processes::Cluster;

/// Books one desk hour after hour, for ever. Adds the id of each booking to `log`.
async fn book_on(cluster: &Cluster, person: &Person, first: &Cell, log: &Mutex<Vec<String>>) {
    let start: jiff::Timestamp = first.starts_at.parse().expect("a time");
    for hour in 0.. {
        let cell = Cell {
            desk: first.desk.clone(),
            starts_at: (start + jiff::SignedDuration::from_hours(hour)).to_string(),
        };
        let key = format!("{}-{hour}", first.desk);
        let made = cluster.book_surely(person, &cell, &key, 1).await;
        assert_eq!(made.status, 201, "{made:?}");
        log.lock().push(made.body["id"].to_string());
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
}

/// Lets the load run for `time`. It passes in steps that each need a new booking, so a stall of the
/// machine or its disk does not use it up.
async fn run_load(cluster: &Cluster, log: &Mutex<Vec<String>>, time: Duration) {
    const STEP: Duration = Duration::from_millis(100);

    for _ in 0..time.as_millis() / STEP.as_millis() {
        let before = log.lock().len();
        tokio::time::sleep(STEP).await;
        cluster.until("another booking", async || log.lock().len() > before).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn all_disks_destroyed_under_load_lose_at_most_five_seconds_across_a_change_of_leader() {
    let mut cluster = Cluster::start(TO_DIRECTORY).await;
    cluster.space("house", 3).await;
    let people = cluster.people("crowd", 3).await;
    let mut firsts = cluster.cells("house", 1, &people[0].token).await;
    firsts.dedup_by_key(|cell| cell.desk.clone());
    let log = Mutex::default();
    let clients = people.iter().zip(&firsts);
    let load = clients.map(|(person, first)| book_on(&cluster, person, first, &log));
    let disaster = async {
        run_load(&cluster, &log, Duration::from_millis(1_500)).await;
        let leader = cluster.leader().await;
        Cluster::kill_pid(cluster.pid(leader));
        cluster.leader_but(Some(leader)).await;

        // Only the new leader can have shipped these.
        run_load(&cluster, &log, Duration::from_millis(900)).await;
        let must_survive = log.lock().len();
        run_load(&cluster, &log, Duration::from_secs(5)).await;
        must_survive
    };
    let must_survive = tokio::select! {
        _ = futures_util::future::join_all(load) => unreachable!("the load has no end"),
        count = disaster => count,
    };
    cluster.destroy_disks();

    cluster.done(&["verify", &cluster.archive()]);
    cluster.restore_archive(&[]).await;
    let mut restored = BTreeSet::new();
    for person in &people {
        let mut hours = BTreeSet::new();
        for booking in cluster.active(2, person).await {
            assert!(hours.insert(booking["starts_at"].to_string()), "doubled: {booking}");
            restored.insert(booking["id"].to_string());
        }
    }
    let log = log.into_inner();
    let lost: Vec<_> = log.iter().filter(|booking| !restored.contains(*booking)).collect();
    eprintln!("lost {} of {} bookings", lost.len(), log.len());
    assert!(must_survive > 0);
    for booking in &log[..must_survive] {
        assert!(restored.contains(booking), "{booking} is over five seconds old, and lost");
    }
    assert!(
        restored.len() <= log.len() - lost.len() + people.len(),
        "only requests in flight come on top"
    );

    // A client that retries gets the booking that it had.
    let key = format!("{}-0", firsts[0].desk);
    let start: jiff::Timestamp = firsts[0].starts_at.parse().expect("a time");
    firsts[0].starts_at = start.to_string();
    let again = cluster.book_surely(&people[0], &firsts[0], &key, 3).await;
    assert!(restored.contains(&again.body["id"].to_string()), "{again:?}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn an_archive_that_is_away_raises_the_alarm_and_misses_nothing_when_it_is_back() {
    let compacting = "snapshot_every_entries = 100\nkeep_log_entries = 5\n";
    let mut cluster = Cluster::start(&format!("{compacting}{TO_DIRECTORY}")).await;
    cluster.space("house", 3).await;
    let people = cluster.people("crowd", 3).await;
    cluster.shipped().await;
    let own = cluster.own_archive().await;
    for id in cluster.ids() {
        let has_seen = || async { cluster.series(id, "mesto_backup_index").await > 0 };
        cluster.until("every node has found the archive", has_seen).await;
    }
    let away = cluster.folder().join("unmounted");
    fs::rename(cluster.archive(), &away).expect("our own folder");
    fs::create_dir(cluster.archive()).expect("the empty mount point");

    for day in [1, 2] {
        assert_eq!(cluster.book_day(1, &people, day).await, 72);
    }
    // Neither a new leader nor a restart begins an archive below the mount point, or compacts what
    // is not shipped.
    let leader = cluster.leader().await;
    cluster.terminate(leader);
    cluster.spawn(leader);
    cluster.ready().await;
    for id in cluster.ids() {
        cluster.alarm(id, Some("the cluster's marker")).await;
        assert!(cluster.series(id, "mesto_backup_age_seconds").await > 0);
        assert!(cluster.series(id, "mesto_backup_failures_total").await > 0);
    }
    assert!(!own.exists());

    fs::rename(&away, cluster.archive()).expect("it replaces an empty folder");
    cluster.shipped().await;
    for id in cluster.ids() {
        cluster.alarm(id, None).await;
    }
    assert_eq!(files(&own.join("bases")).len(), 1, "the chain goes on");
    cluster.destroy_disks();
    cluster.restore_archive(&[]).await;
    assert_eq!(cluster.active(1, &people[2]).await.len(), 48);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_stops_ships_the_rest_and_old_chains_are_pruned() {
    let settings = format!("{TO_DIRECTORY}ship_every_s = 3600\nkeep_days = 1\n");
    let mut cluster = Cluster::prepare(1, &settings).begin().await;
    let own = cluster.own_archive().await;
    let bases = || files(&own.join("bases"));
    cluster.until("there is a base", || async { bases().len() == 1 }).await;
    cluster.space("house", 1).await;
    let people = cluster.people("crowd", 1).await;
    cluster.book_day(1, &people, 1).await;
    cluster.terminate(1);

    // As if the base had been written two days ago, and one more before that.
    let real = bases().remove(0);
    let (name, written) = text(&real).rsplit_once('-').expect("three numbers");
    let written_ms: u64 = written.trim_end_matches(".base").parse().expect("a time");
    let needed = format!("{name}-{}.base", written_ms - 2 * 86_400_000);
    fs::rename(&real, &needed).expect("our own file");
    let expired = own.join(format!("bases/{:020}-1-1.base", 0));
    fs::write(&expired, "").expect("our own folder");
    let until_stop = cluster.done(&["verify", text(&own), "--latest"]);
    cluster.spawn(1);
    cluster.ready().await;
    let is_pruned = || async { !expired.exists() && bases().len() == 2 };
    cluster.until("a new base is written, and the oldest pruned", is_pruned).await;
    assert_eq!(text(&bases()[0]), needed);
    let digest = &cluster.view(1).await.expect("a response")["digest"];
    assert!(until_stop.contains(digest.as_str().expect("a digest")), "{until_stop}");
}
