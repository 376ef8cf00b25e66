//! Voters that do not share the archive's directory, or its key.

use std::fs;
use std::path::Path;

use super::damage::identity_file;
use super::{STEADY, TO_DIRECTORY, files, text};
use crate::cluster::age_keys::{KEY, OTHER_KEY};
use crate::cluster::processes::Cluster;

impl Cluster {
    /// Restarts a node with a configuration of its own, in which `old` is replaced.
    async fn restart_differing(&mut self, id: u64, old: &str, new: &str) {
        self.terminate(id);
        let settings = fs::read_to_string(self.config()).expect("our own file");
        assert!(settings.contains(old));
        let own = self.folder().join(format!("node-{id}.toml"));
        fs::write(&own, settings.replace(old, new)).expect("our own folder");
        let mut command = self.mesto(&["serve", "--node", &id.to_string()]);
        command.env("MESTO_CONFIG", own);
        self.spawn_as(id, command);
        self.ready().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_leader_that_never_saw_the_share_writes_nothing_and_keeps_its_alarm() {
    let mut cluster = Cluster::start(&format!("{STEADY}{TO_DIRECTORY}")).await;
    cluster.shipped().await;
    let own = cluster.own_archive().await;
    for id in cluster.ids() {
        let has_seen = || async { cluster.series(id, "mesto_backup_index").await > 0 };
        cluster.until("every node has found the archive", has_seen).await;
    }
    let mount_point = cluster.folder().join("unmounted");
    fs::create_dir(&mount_point).expect("our own folder");
    cluster.restart_differing(3, "\"archive\"", "\"unmounted\"").await;
    cluster.make_leader(3).await;
    cluster.space("house", 1).await;
    cluster.alarm(3, Some("the cluster's marker")).await;
    assert_eq!(fs::read_dir(&mount_point).expect("it stays").count(), 0);

    // A tired operator creates the folder on the node's own disk.
    let folder = mount_point.join(own.file_name().expect("the cluster's id"));
    fs::create_dir(&folder).expect("our own folder");
    cluster.alarm(3, Some("is empty here")).await;
    assert!(files(&mount_point).is_empty());

    fs::remove_dir_all(&mount_point).expect("our own folder");
    std::os::unix::fs::symlink(cluster.archive(), &mount_point).expect("our own folder");
    cluster.shipped().await;
    cluster.alarm(3, None).await;
    assert_eq!(files(&own.join("bases")).len(), 1, "the chain goes on");
    cluster.done(&["verify", text(&own)]);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_voter_learns_of_the_marker_from_the_others_and_remembers_it() {
    let mut cluster = Cluster::start(&format!("{STEADY}{TO_DIRECTORY}")).await;
    cluster.make_leader(1).await;
    cluster.shipped().await;
    let own = cluster.own_archive().await;
    let seen = cluster.data(3).join("backup-folder");
    cluster.until("node 3 has seen it", || async { seen.exists() }).await;
    cluster.terminate(3);
    fs::remove_file(&seen).expect("our own file");
    fs::rename(cluster.archive(), cluster.folder().join("away")).expect("our own folder");
    cluster.spawn(3);
    cluster.ready().await;
    cluster.make_leader(3).await;
    cluster.alarm(3, Some("the cluster's marker")).await;
    assert_eq!(fs::read_to_string(seen).expect("it was written"), text(&own));
    assert!(!Path::new(&cluster.archive()).exists());
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_leader_with_another_recipient_ships_nothing_until_the_voters_agree() {
    let recipient = KEY.public;
    let other = OTHER_KEY.public;
    let mut cluster =
        Cluster::start(&format!("{STEADY}{TO_DIRECTORY}recipient = \"{recipient}\"\n")).await;
    let identity = identity_file(&cluster, "key.txt", &KEY);
    cluster.shipped().await;
    let own = cluster.own_archive().await;
    cluster.restart_differing(3, recipient, other).await;
    cluster.make_leader(3).await;
    cluster.space("house", 1).await;
    cluster.alarm(3, Some("until they agree")).await;
    cluster.make_leader(1).await;
    cluster.shipped().await;
    assert_eq!(files(&own.join("bases")).len(), 1);
    cluster.done(&["verify", text(&own), "--identity", &identity]);

    for id in [2, 1] {
        cluster.restart_differing(id, recipient, other).await;
    }
    cluster.bases_become(&own, 2).await;
    let identity = identity_file(&cluster, "other.txt", &OTHER_KEY);
    cluster.done(&["verify", text(&own), "--latest", "--identity", &identity]);
}
