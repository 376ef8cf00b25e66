//! A webhook on a release's data delivers the bodies that the release delivered.

use std::time::Duration;

use axum::{Json, Router, routing::post};
use reqwest::Method;
use serde_json::{Value, json};
use tokio::{net::TcpListener, sync::mpsc, time::timeout};

use super::data::wait_for_reads;
use super::{Release, json, releases};
use crate::cluster::processes::{Cluster, OPERATOR};

/// Events that the releases before format 9 recorded and did not deliver. A webhook without
/// `events` gets the types that later versions add.
const ADDED_TYPES: [&str; 11] = [
    "archived",
    "restored",
    "deleted",
    "title_changed",
    "details_changed",
    "check_in_undone",
    "visitor_expected",
    "visitor_removed",
    "device_saved",
    "device_paired",
    "device_deleted",
];

#[tokio::test]
#[ignore = "long; scripts/verify runs it"]
async fn webhook_bodies_keep_their_fields() {
    for release in releases() {
        assert_bodies(release).await;
    }
}

async fn assert_bodies(release: Release) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let url = format!("http://{}/", listener.local_addr().expect("an address"));
    let (sender, mut bodies) = mpsc::unbounded_channel();
    let receive = async move |Json(body): Json<Value>| {
        if release.format >= 9 || !ADDED_TYPES.iter().any(|name| body["type"] == *name) {
            drop(sender.send(body));
        }
    };
    let receiver = Router::new().route("/", post(receive));
    tokio::spawn(axum::serve(listener, receiver).into_future());

    // Deliveries stay off until the webhook points at this test's receiver.
    let mut cluster =
        Cluster::prepare(1, "[webhooks]\nenabled = false\nallowed_networks = [\"127.0.0.1\"]");
    release.unpack("stopped", cluster.folder());
    release.install_data_key(cluster.folder());
    cluster.spawn(1);
    wait_for_reads(&cluster).await;
    let webhooks = cluster.get(1, "/admin/webhooks", OPERATOR).await.body;
    let id = webhooks["items"][0]["id"].as_str().expect("a webhook");
    let path = format!("/admin/webhooks/{id}");
    let change = json!({ "url": url });
    let changed = cluster.call(1, Method::PATCH, &path, Some(OPERATOR), None, Some(&change));
    assert_eq!(changed.await.expect("an answer").status, 200);
    let replay = format!("{path}/replay");
    let from = json!({ "from_index": 1 });
    let replayed = cluster.post(1, &replay, OPERATOR, &from).await;
    assert!(replayed.status.is_success(), "{replayed:?}");

    cluster.terminate(1);
    let config = cluster.folder().join("cluster.toml");
    let text = std::fs::read_to_string(&config).expect("the configuration");
    std::fs::write(config, text.replace("enabled = false", "")).expect("it is writable");
    cluster.spawn(1);

    let released = json::lines(&release.read_text("webhook-bodies.jsonl.gz"));
    assert!(released.len() > 30, "{} bodies", released.len());
    for mut released in released {
        let today = timeout(Duration::from_secs(30), bodies.recv()).await;
        let today = today.ok().flatten().expect("another delivery");
        // Format 8 sent its events about memberships with a `user` of null, against its own
        // documentation.
        if released["data"]["space"].is_null() && released["data"]["user"].is_null() {
            released["data"]["user"] = today["data"]["user"].clone();
        }
        let differences = json::differences("", &released, &today);
        assert!(differences.is_empty(), "{released}: {differences:?}");
    }
}
