//! Tests of how real nodes report faults: in `/readyz`, in the log and in a metric.

use std::fs;

use mesto_testing::folders::copy;
use serde_json::Value;

use super::processes::{Cluster, OPERATOR};
use mesto_booking::values::format::NEWEST;

async fn text_of(cluster: &Cluster, id: u64, path: &str) -> Option<(u16, String)> {
    let response = cluster.http.get(cluster.url(id, path)).send().await.ok()?;
    Some((response.status().as_u16(), response.text().await.ok()?))
}

/// Waits until a node is not ready for this kind of problem, checks its log and metrics, and
/// returns the cause.
async fn cause_of(cluster: &Cluster, id: u64, kind: &str) -> String {
    let cause = async || {
        let (status, body) = text_of(cluster, id, "/readyz").await?;
        let body: Value = serde_json::from_str(&body).ok()?;
        let has_it = status == 503 && body["problems"].as_array()?.contains(&kind.into());
        body["detail"].as_str().filter(|_| has_it).map(str::to_owned)
    };
    let what = format!("node {id} is not ready: {kind}");
    cluster.until(&what, || async { cause().await.is_some() }).await;
    let shows = async |line: &str| {
        let metrics = text_of(cluster, id, "/metrics").await;
        metrics.is_some_and(|(_, text)| text.lines().any(|shown| shown == line))
    };
    let problem = format!("mesto_problem{{kind=\"{kind}\"}} 1");
    cluster.until(&problem, || shows(&problem)).await;
    cluster.until("mesto_ready 0", || shows("mesto_ready 0")).await;
    assert!(cluster.logged(id).contains(kind));
    cause().await.expect("it lasts")
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_node_that_differs_from_a_restored_majority_stops_serving() {
    let mut cluster = Cluster::start("").await;
    cluster.space("house", 5).await;
    let people = cluster.people("member", 3).await;
    let aside = |cluster: &Cluster, id| cluster.folder().join(format!("copy-{id}"));
    for id in [1, 2] {
        cluster.terminate(id);
        copy(&cluster.data(id), &aside(&cluster, id));
        cluster.spawn(id);
        cluster.ready().await;
    }
    assert!(cluster.book_day(3, &people, 1).await > 0);
    cluster.converge().await;
    for id in [3, 1, 2] {
        cluster.terminate(id);
    }
    for id in [1, 2] {
        fs::remove_dir_all(cluster.data(id)).expect("its folder");
        copy(&aside(&cluster, id), &cluster.data(id));
        cluster.spawn(id);
    }
    cluster.ready().await;
    assert!(cluster.book_day(1, &people[..1], 2).await > 0);

    cluster.spawn(3);
    let cause = cause_of(&cluster, 3, "diverged").await;
    assert!(cause.contains("differs from that of node"), "{cause}");
    let local = cluster.get(3, "/bookings?consistency=local", &people[0].token).await;
    assert_eq!(local.code(), "unavailable");
    assert!(cluster.book_day(2, &people, 3).await > 0);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn of_clusters_that_were_restored_side_by_side_one_takes_writes() {
    let mut cluster = Cluster::start("").await;
    let file = cluster.folder().join("mesto.backup");
    let file = file.to_str().expect("a path of ours is text");
    cluster.done(&["backup", file]);
    for id in cluster.ids() {
        cluster.kill(id);
        fs::remove_dir_all(cluster.data(id)).expect("its folder");
    }
    for id in cluster.ids() {
        cluster.done(&["restore", file, "--node", &id.to_string()]);
    }
    for id in cluster.ids() {
        cluster.spawn(id);
    }
    cluster.done(&["cluster", "wait", "--live", "--timeout-s", "60"]);
    let ready = async || {
        let mut ready = Vec::new();
        for id in cluster.ids() {
            let answer = text_of(&cluster, id, "/readyz").await;
            ready.extend(answer.filter(|(status, _)| *status == 200).map(|_| id));
        }
        ready
    };
    cluster.until("one serves", async || ready().await.len() == 1).await;
    let [winner] = ready().await[..] else { panic!("several serve") };
    let losers: Vec<u64> = (1..=3).filter(|id| *id != winner).collect();
    for &id in &losers {
        let cause = cause_of(&cluster, id, "held").await;
        assert!(cause.contains("holds"), "{cause}");
        let user = serde_json::json!({"email": "anna@example.com", "password": "a-long-password"});
        assert_eq!(cluster.post(id, "/users", OPERATOR, &user).await.code(), "held");
    }
    let loser = cluster.address(losers[0]);
    cluster.done(&["backup", file, "--server", &loser, "--local"]);
    for &id in &losers {
        cluster.kill(id);
        fs::remove_dir_all(cluster.data(id)).expect("its folder");
    }
    for &id in &losers {
        cluster.spawn(id);
        cluster.done(&["cluster", "wait", "--live", "--node", &id.to_string()]);
        cluster.add(id, winner);
    }
    cluster.ready().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_node_on_another_port_names_both_and_is_updated() {
    let mut cluster = Cluster::start("").await;
    let (_, old) = cluster.addresses(3);
    cluster.terminate(3);
    cluster.move_peer_port(3);
    let (_, new) = cluster.addresses(3);
    cluster.spawn(3);
    let cause = cause_of(&cluster, 3, "address_changed").await;
    assert!(cause.contains("update-node") && !cause.contains("127.0.0.1"), "{cause}");
    let told = cluster.view(3).await.expect("a response")["problems"].to_string();
    assert!(told.contains(&old) && told.contains(&new), "{told}");
    let dead = cluster.mesto(&["cluster", "transfer-leader", "--to", "3"]).output();
    let dead = dead.expect("mesto runs");
    assert_eq!(dead.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&dead.stderr).contains("node 3 is down"));

    cluster.done(&["cluster", "update-node", "--id", "3", "--peer", &new]);
    cluster.ready().await;
    for _twice in 0..2 {
        assert_eq!(
            cluster.done(&["cluster", "upgrade"]),
            format!("the cluster has format {NEWEST}\n")
        );
    }
}
