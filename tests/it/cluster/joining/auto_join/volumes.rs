//! `auto_join` with a volume for each node, which may be missing or bound to another node.

use std::fs;

use mesto_testing::folders::{copy, files, remove};

use super::{
    Cluster, assert_waits, await_findings, await_member_lists, await_voters, findings, member_ids,
};

/// Three nodes with their data in `pod-N/node-N`.
async fn pods() -> Cluster {
    let mut cluster = Cluster::prepare(0, "[cluster]\nauto_join = true");
    for id in 1..=3 {
        cluster.configure(id, format!("pod-{id}/node-{id}"), None);
    }
    for id in 1..=3 {
        cluster.spawn(id);
    }
    await_voters(&cluster, 3).await;
    await_member_lists(&cluster).await;
    cluster
}

/// Kills a node, and takes `volume` off it.
fn unmount(cluster: &mut Cluster, id: u64, volume: u64) {
    cluster.kill(id);
    let pod = cluster.folder().join(format!("pod-{id}"));
    fs::rename(pod, cluster.folder().join(format!("volume-{volume}"))).expect("our own folder");
}

/// Gives a stopped node `volume`. Whatever it has written without one is gone.
fn mount(cluster: &Cluster, id: u64, volume: u64) {
    let pod = cluster.folder().join(format!("pod-{id}"));
    remove(&pod);
    fs::rename(cluster.folder().join(format!("volume-{volume}")), pod).expect("our own folder");
}

#[tokio::test(flavor = "multi_thread")]
async fn nodes_found_and_replace_nothing_beside_another_members_data() {
    let mut cluster = pods().await;
    let before = cluster.view(1).await.expect("it runs")["cluster"].clone();
    let swapped = [(1, 2), (2, 3), (3, 1)];

    for id in 1..=3 {
        unmount(&mut cluster, id, id);
    }
    for (id, volume) in swapped {
        mount(&cluster, id, volume);
        assert_waits(&mut cluster, id, &format!("the data of node {volume}")).await;
        assert!(!cluster.data(id).exists());
    }
    assert_eq!(findings(&cluster, "waiting_to_join").len(), 3);

    // Now a majority serves, and the third node has a copy of the wrong volume.
    for (id, volume) in swapped {
        unmount(&mut cluster, id, volume);
    }
    copy(&cluster.folder().join("volume-2"), &cluster.folder().join("pod-3"));
    for id in [1, 2] {
        mount(&cluster, id, id);
        cluster.spawn(id);
    }
    cluster.ready().await;
    assert_waits(&mut cluster, 3, "the data of node 2").await;

    mount(&cluster, 3, 3);
    await_voters(&cluster, 3).await;
    assert_eq!(member_ids(&cluster).await, [1, 2, 3]);
    assert_eq!(cluster.view(3).await.expect("it runs")["cluster"], before);
}

/// Counts them in the nodes' mail folders, on every volume.
fn emails_about_repair(cluster: &Cluster) -> usize {
    let paths = files(cluster.folder()).into_iter();
    let emails = paths.filter(|path| path.extension().is_some_and(|ending| ending == "eml"));
    let texts = emails.filter_map(|path| fs::read_to_string(path).ok());
    texts.filter(|text| text.contains("repaired (node 4)")).count()
}

/// The first two nodes have restarted without their volumes. One is replaced, and the other waits.
async fn after_two_missing_mounts() -> Cluster {
    let mut cluster = pods().await;
    cluster.person("vera").await;
    cluster.done(&["admin", "grant", "vera@example.org"]);

    unmount(&mut cluster, 1, 1);
    cluster.spawn(1);
    await_voters(&cluster, 3).await;
    let repaired = await_findings(&cluster, "repaired").await;
    assert!(repaired[0].contains(&cluster.address(1)), "{repaired:?}");
    cluster.until("it is emailed", async || emails_about_repair(&cluster) > 0).await;

    // A sender that dies before the others have heard of its email has it sent again.
    let has_heard = |id| {
        fs::read_to_string(cluster.data(id).join("notes.json"))
            .is_ok_and(|notes| notes.contains("repaired 4"))
    };
    cluster.until("the others know of the email", async || has_heard(1) && has_heard(3)).await;

    unmount(&mut cluster, 2, 2);
    assert_waits(&mut cluster, 2, "a person must agree").await;
    assert_eq!(member_ids(&cluster).await, [2, 3, 4]);
    cluster
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_second_replacement_waits_for_the_command_that_the_doctor_names() {
    let cluster = after_two_missing_mounts().await;
    assert!(findings(&cluster, "member_down").is_empty());

    let waiting = await_findings(&cluster, "waiting_to_join").await;
    let command = waiting[0].split('`').nth(1).expect("a command");
    cluster.done(&Vec::from_iter(command.split(' ').skip(1)));
    await_voters(&cluster, 3).await;
    assert_eq!(member_ids(&cluster).await, [3, 4, 5]);
    assert_eq!(emails_about_repair(&cluster), 1);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn no_booking_is_lost_when_the_mounts_return() {
    let mut cluster = after_two_missing_mounts().await;
    cluster.kill(2);
    cluster.space("house", 1).await;
    let anna = cluster.person("anna").await;
    let cell = &cluster.cells("house", 0, &anna.token).await[0];
    assert_eq!(cluster.book_surely(&anna, cell, "key", 1).await.status, 201);
    await_findings(&cluster, "no_data_key").await;

    unmount(&mut cluster, 3, 3);
    cluster.kill(1);
    for id in 1..=3 {
        mount(&cluster, id, id);
        cluster.spawn(id);
    }
    await_voters(&cluster, 3).await;
    assert_eq!(member_ids(&cluster).await, [2, 3, 5]);
    assert_eq!(cluster.active(1, &anna).await.len(), 1);
}
