//! Emails with a token, through a node that cannot reach the mail server.

use std::sync::Arc;
use std::time::Duration;

use reqwest::Method;
use serde_json::json;

use super::{Cluster, MockServer, count, mail_to};
use crate::api::mail::mock_server::{HOLD, closed_port};

const LINK: &str = "/password-reset";

/// A cluster with a working mail server, in which the nodes `cut_off` send to `port` instead.
async fn cluster_with(cut_off: &[u64], port: u16) -> (Cluster, Arc<MockServer>) {
    let mut cluster = Cluster::start("").await;
    cluster.limits.until = Duration::from_secs(90);
    let server = MockServer::start().await;
    cluster.person("anna").await;
    cluster.typed(&format!("config set {}", mail_to(&server)), "", 0);

    for id in cut_off {
        cluster.restart_with(*id, &format!("[mail]\nsmtp_port = {port}\n")).await;
    }
    (cluster, server)
}

async fn ask_for_reset(cluster: &Cluster, id: u64) {
    let body = json!({"email": "anna@example.org"});
    let asked = cluster.call(id, Method::POST, "/password-resets", None, None, Some(&body)).await;
    assert_eq!(asked.expect("a response").status, 202);
}

/// Waits until no node has an email left, so that no further copy can come.
async fn await_empty_queues(cluster: &Cluster) {
    for id in cluster.running() {
        let is_empty = || async {
            let response = cluster.http.get(cluster.url(id, "/metrics")).send().await;
            let metrics = response.expect("it serves").text().await.expect("a body");
            metrics.contains("mesto_mail_token_emails{state=\"waiting\"} 0")
        };
        cluster.until("the queue is empty", is_empty).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_reset_finds_the_one_node_that_reaches_the_server() {
    let (_socket, port) = closed_port();
    let (cluster, server) = cluster_with(&[2, 3], port).await;
    ask_for_reset(&cluster, 2).await;

    cluster.await_emails(&server, LINK, 1).await;
    await_empty_queues(&cluster).await;
    assert_eq!(count(&server, LINK), 1);

    // Undo the quoted-printable encoding.
    let emails = server.accepted.lock().concat().replace("=\n", "").replace("=3D", "=");
    let (_, token) = emails.split_once("?token=").expect("a link");
    for id in cluster.ids() {
        let log = cluster.logged(id);
        assert!(!log.contains(&token[..20]) && !log.contains("anna@"), "{log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn other_nodes_send_the_resets_of_one_whose_server_never_greets() {
    let hanging = MockServer::start().await;
    hanging.always("GREETING", HOLD);
    let (cluster, server) = cluster_with(&[2], hanging.port).await;
    for _ in 0..5 {
        ask_for_reset(&cluster, 2).await;
    }

    cluster.await_emails(&server, LINK, 5).await;
    await_empty_queues(&cluster).await;
    assert_eq!(count(&server, LINK), 5);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "long; scripts/verify runs it"]
async fn a_server_that_confirms_nothing_holds_up_neither_later_resets_nor_a_stop() {
    let hanging = MockServer::start().await;
    hanging.always("DOT", HOLD);
    let (mut cluster, server) = cluster_with(&[2], hanging.port).await;

    // The first two take the connections, and may have been delivered.
    for _ in 0..3 {
        ask_for_reset(&cluster, 2).await;
    }
    cluster.await_emails(&server, LINK, 1).await;

    cluster.terminate(2);
    assert_eq!(count(&server, LINK), 1);
}
