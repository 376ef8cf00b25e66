//! Staff admit the same strangers through all nodes at once, while the leader is killed.

use futures_util::future::join_all;
use mesto_testing::api::PASSWORD;
use reqwest::Method;
use serde_json::json;

use super::processes::{Cluster, OPERATOR};

const STRANGERS: usize = 6;

async fn register(cluster: &Cluster, number: usize) -> String {
    let account = json!({"email": format!("stranger{number}@example.org"), "password": PASSWORD});
    let made = cluster.call(1, Method::POST, "/users", None, None, Some(&account)).await;
    made.expect("the node answers").body["id"].as_str().expect("an id").to_owned()
}

async fn admit(cluster: &Cluster, node: u64, user: &str) -> bool {
    let path = format!("/admin/users/{user}");
    let body = json!({"admitted": true});
    let sent = cluster.call(node, Method::PATCH, &path, Some(OPERATOR), None, Some(&body)).await;
    sent.is_ok_and(|response| response.body["admitted"] == true)
}

#[tokio::test(flavor = "multi_thread")]
async fn each_stranger_is_admitted_once() {
    let mut cluster = Cluster::start("").await;
    let mut strangers = Vec::new();
    for number in 0..STRANGERS {
        strangers.push(register(&cluster, number).await);
    }
    let leader = cluster.leader().await;
    let follower = cluster.ids().into_iter().find(|id| *id != leader).expect("three nodes");

    for (number, user) in strangers.iter().enumerate() {
        let everywhere = join_all(cluster.ids().into_iter().map(|id| admit(&cluster, id, user)));
        let kill = async {
            if number == STRANGERS / 2 {
                tokio::task::yield_now().await;
                Cluster::kill_pid(cluster.pid(leader));
            }
        };
        tokio::join!(everywhere, kill);
        cluster
            .until("the stranger is admitted", async || admit(&cluster, follower, user).await)
            .await;
    }
    cluster.reap(leader);
    cluster.spawn(leader);
    cluster.ready().await;

    let log = cluster.get(leader, "/admin/audit?order=oldest&limit=100", OPERATOR).await;
    let records = log.body["items"].as_array().expect("records").iter();
    let admissions = records.filter(|record| record["kind"] == "admission_changed");
    let admitted: Vec<_> = admissions.filter_map(|record| record["account"].as_str()).collect();
    assert_eq!(admitted, strangers);
    cluster.converge().await;
}
