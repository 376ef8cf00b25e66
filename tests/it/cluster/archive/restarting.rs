//! Continuous backup that is turned on, moved and turned off while the nodes run.

use std::fs;

use super::{files, text};
use crate::cluster::processes::Cluster;

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_new_place_gets_a_new_archive_and_turning_backup_off_ends_its_alarm() {
    let cluster = Cluster::start("").await;
    let id = cluster.own_archive().await;
    let id = id.file_name().expect("the cluster's id");
    let set = |place: &str| format!("backup.to={}", text(&cluster.folder().join(place)));
    fs::create_dir(cluster.folder().join("mount")).expect("our own folder");
    cluster.fails(&["config", "set", &set("mount/mesto")], "empty mount point");

    for (number, place) in ["first", "second"].into_iter().enumerate() {
        cluster.done(&["config", "set", &set(place)]);
        let own = cluster.folder().join(place).join(id);
        cluster.bases_become(&own, 1).await;
        cluster.space(&format!("house-{number}"), 1).await;
        cluster.shipped().await;
        assert!(!files(&own.join("log")).is_empty());
        cluster.done(&["verify", text(&own)]);
    }
    for id in cluster.ids() {
        let log = cluster.logged(id);
        assert!(!log.contains("has a gap"), "{log}");
    }

    fs::remove_dir_all(cluster.folder().join("second")).expect("our own folder");
    for id in cluster.ids() {
        cluster.alarm(id, Some("the cluster's marker")).await;
    }
    cluster.done(&["config", "unset", "backup.to"]);
    for id in cluster.ids() {
        cluster.alarm(id, None).await;
        for name in ["mesto_backup_enabled", "mesto_backup_index"] {
            assert_eq!(cluster.series(id, name).await, 0);
        }
        assert!(cluster.series(id, "mesto_backup_failures_total").await > 0);
    }
}
