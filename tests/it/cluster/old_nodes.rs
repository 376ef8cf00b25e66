//! The old nodes of a recovered cluster hold once they meet it, also without an archive.

use std::fs;

use super::processes::Cluster;

async fn problems(cluster: &Cluster, id: u64) -> String {
    let view = cluster.view(id).await;
    view.map_or_default(|view| view["problems"].to_string())
}

#[tokio::test(flavor = "multi_thread")]
async fn old_nodes_that_start_first_hold_for_good() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 1).await;
    let people = cluster.people("member", 2).await;
    let cells = cluster.cells("house", 1, &people[0].token).await;
    let book_again = async |cluster: &Cluster, id| {
        let response = cluster.book(id, &people[1], &cells[0], None).await;
        response.expect("a response").status
    };
    cluster.converge().await;
    for id in cluster.ids() {
        cluster.kill(id);
    }

    let lost = cluster.folder().join("lost").display().to_string();
    fs::rename(cluster.data(3), &lost).expect("our own folder");
    cluster.done(&["recover", &lost, "--node", "3", "--yes-i-accept-data-loss"]);
    cluster.spawn(3);
    cluster.ready().await;
    assert!(cluster.book_day(3, &people[..1], 1).await > 0);
    cluster.kill(3);

    // Until they meet, nothing tells the old nodes of their successor.
    cluster.spawn(1);
    cluster.spawn(2);
    cluster.ready().await;
    assert!(cluster.book_day(1, &people[1..], 2).await > 0);

    cluster.spawn(3);
    cluster.done(&["cluster", "wait", "--node", "3", "--timeout-s", "60"]);
    assert_eq!(book_again(&cluster, 1).await, 503);
    assert_eq!(book_again(&cluster, 2).await, 503);
    assert_eq!(book_again(&cluster, 3).await, 409);

    let saved = cluster.folder().join("saved").display().to_string();
    cluster.done(&["backup", &saved, "--local", "--server", &cluster.address(1)]);

    for id in cluster.ids() {
        cluster.kill(id);
    }
    cluster.spawn(1);
    cluster.spawn(2);
    for id in [1, 2] {
        let holds = async || problems(&cluster, id).await.contains("took its place");
        cluster.until("it remembers its successor", holds).await;
        assert_eq!(book_again(&cluster, id).await, 503);
    }
}
