//! Retention in the folders of the clusters that came before.

use std::fs;
use std::path::Path;

use jiff::SignedDuration;
use mesto_testing::folders::copy;

use super::{TO_DIRECTORY, files, text};
use crate::cluster::processes::Cluster;

#[tokio::test(flavor = "multi_thread")]
#[cfg_attr(not(debug_assertions), ignore = "a release build has no test clock")]
async fn an_idle_cluster_removes_the_backups_of_two_ancestors() {
    let mut cluster = Cluster::prepare(1, &format!("{TO_DIRECTORY}keep_days = 2\n")).begin().await;
    cluster.person("anna").await;
    cluster.shipped().await;
    let grandparent = cluster.own_archive().await;

    cluster.kill(1);
    let old_disk = cluster.folder().join("old-disk");
    copy(&cluster.data(1), &old_disk);

    let parent = cluster.replace_by_restore("boris").await;
    let own = cluster.replace_by_restore("clara").await;
    let stranger = Path::new(&cluster.archive()).join("7".repeat(32));
    copy(&grandparent, &stranger);

    // A jump counts as one day. The advice shows that the leader has looked since.
    cluster.leap_to(SignedDuration::from_hours(60 * 24)).await;
    let is_named = || async { cluster.detail_of("backup_not_pruned").contains(&"7".repeat(32)) };
    cluster.until("the stranger's folder is named", is_named).await;
    cluster.bases_become(&own, 2).await;
    assert!(grandparent.join("bases").exists() && parent.join("bases").exists());

    cluster.leap_to(SignedDuration::from_hours(61 * 24 + 1)).await;
    let notice = [parent.join("notice/notice.json")];
    let are_removed = || async { !grandparent.exists() && !parent.join("log").exists() };
    cluster.until("the ancestors' backups are removed", are_removed).await;
    assert_eq!(files(&parent), notice);
    assert!(stranger.join("bases").exists());

    fs::remove_dir_all(&stranger).expect("our own folder");
    let has_ended = || async { cluster.detail_of("backup_not_pruned").is_empty() };
    cluster.until("the advice ends", has_ended).await;

    // A folder with only a notice disturbs no command.
    let printed = cluster.done(&["archive"]);
    assert!(printed.contains(&format!("restore     takes {}", text(&own))), "{printed}");
    cluster.destroy_disks();
    cluster.done(&["verify", &cluster.archive()]);
    cluster.fails(&["verify", text(&parent)], "has no base");
    let printed = cluster.done(&["restore", &cluster.archive()]);
    assert!(printed.contains(&format!("archive      {}", text(&own))), "{printed}");

    // The first server still holds.
    cluster.destroy_disks();
    fs::rename(old_disk, cluster.data(1)).expect("our own folder");
    cluster.spawn(1);
    let has_heard = || async { cluster.detail_of("held").contains("took its place") };
    cluster.until("it hears of its successor", has_heard).await;
}
