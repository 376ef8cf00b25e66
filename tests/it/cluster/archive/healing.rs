//! Lost or truncated files of the newest chain: an alarm, a new base, and a whole restore.

use std::fs;
use std::path::Path;

use super::damage::identity_file;
use super::{STEADY, TO_DIRECTORY, files, text};
use crate::cluster::age_keys::KEY;
use crate::cluster::api::Person;
use crate::cluster::processes::Cluster;

/// Books two days, and has each shipped.
async fn fill(cluster: &Cluster) -> Vec<Person> {
    cluster.shipped().await;
    cluster.space("house", 1).await;
    let people = cluster.people("crowd", 1).await;
    for day in [1, 2] {
        cluster.book_day(1, &people, day).await;
        cluster.shipped().await;
    }
    people
}

fn cut_last_byte(file: &Path) {
    let whole = fs::read(file).expect("our own file");
    fs::write(file, &whole[..whole.len() - 1]).expect("our own file");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_deleted_segment_raises_the_alarm_and_is_shipped_again_beside_a_new_base() {
    let mut cluster = Cluster::start(&format!("{STEADY}{TO_DIRECTORY}")).await;
    let people = fill(&cluster).await;
    let own = cluster.own_archive().await;
    let leader = cluster.leader().await;
    fs::remove_file(&files(&own.join("log"))[0]).expect("our own file");
    cluster.alarm(leader, Some("had a gap")).await;
    cluster.bases_become(&own, 2).await;
    cluster.shipped().await;
    assert_eq!(cluster.done(&["verify", text(&own)]).matches("chain ").count(), 2);
    for id in cluster.ids() {
        cluster.hurried(cluster.alarm(id, None)).await;
    }
    assert_eq!(files(&own.join("bases")).len(), 2, "one repair is enough");
    cluster.destroy_disks();
    cluster.restore_archive(&[]).await;
    assert_eq!(cluster.active(1, &people[0]).await.len(), 48);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn every_kind_of_loss_in_an_encrypted_archive_heals_also_if_the_node_was_stopped() {
    let settings = format!("{TO_DIRECTORY}recipient = \"{}\"\n", KEY.public);
    let mut cluster = Cluster::prepare(1, &settings).begin().await;
    let identity = identity_file(&cluster, "key.txt", &KEY);
    let people = fill(&cluster).await;
    let own = cluster.own_archive().await;
    let newest = |folder: &str| files(&own.join(folder)).pop().expect("a file");
    let harms: [&dyn Fn(); 6] = [
        &|| cut_last_byte(&newest("log")),
        &|| fs::write(newest("log"), "").expect("our own file"),
        &|| fs::remove_file(newest("log")).expect("our own file"),
        &|| cut_last_byte(&newest("bases")),
        &|| fs::remove_file(newest("bases")).expect("our own file"),
        &|| {
            fs::remove_dir_all(&own).expect("our own folder");
            fs::create_dir(&own).expect("our own folder");
        },
    ];
    for (number, harm) in harms.into_iter().enumerate() {
        cluster.space(&format!("house-{number}"), 1).await;
        cluster.shipped().await;
        let before = files(&own.join("bases"));
        if number % 2 == 0 {
            cluster.terminate(1);
            harm();
            cluster.spawn(1);
            cluster.ready().await;
        } else {
            harm();
        }
        let is_repaired = || async {
            let is_new = |base: &_| !before.contains(base);
            files(&own.join("bases")).iter().any(is_new)
        };
        cluster.until(&format!("harm {number} is repaired"), is_repaired).await;
        cluster.alarm(1, Some("had a gap")).await;
        cluster.shipped().await;
        cluster.done(&["verify", text(&own), "--latest", "--identity", &identity]);
    }
    cluster.destroy_disks();
    cluster.restore_archive(&["--identity", &identity]).await;
    assert_eq!(cluster.active(1, &people[0]).await.len(), 48);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_loss_that_the_log_cannot_make_up_for_gets_a_new_base() {
    let compacting = "snapshot_every_entries = 100\nkeep_log_entries = 5\n";
    let mut cluster = Cluster::prepare(1, &format!("{compacting}{TO_DIRECTORY}")).begin().await;
    let people = fill(&cluster).await;
    for day in 3..=9 {
        cluster.book_day(1, &people, day).await;
        cluster.shipped().await;
    }
    let own = cluster.own_archive().await;
    fs::remove_file(&files(&own.join("log"))[0]).expect("our own file");
    cluster.alarm(1, Some("had a gap")).await;
    cluster.bases_become(&own, 2).await;
    cluster.book_day(1, &people, 10).await;
    cluster.shipped().await;
    cluster.destroy_disks();
    cluster.fails(&["verify", text(&own)], "1 of 2 chains");
    let printed = cluster.restore_archive(&[]).await;
    assert!(cluster.active(1, &people[0]).await.len() > 216, "{printed}");
}
