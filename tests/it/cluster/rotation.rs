//! Rotation of the keys in the state on real nodes, under load.

mod data_key;

use std::cell::Cell;
use std::net::TcpListener;
use std::time::{Duration, Instant};

use reqwest::Method;
use serde_json::{Value, json};

use super::api::{PASSWORD, Response};
use super::processes::{Cluster, OPERATOR};

/// A client that retries as the API's documentation says: under the same key, and with a new token
/// once its own has expired.
struct Client<'a> {
    cluster: &'a Cluster,
    session: Value,
    requests: u64,
    refreshes: u32,
}

impl Client<'_> {
    /// One request, on the next node, until it gets an answer that is not retryable.
    async fn retried(
        &mut self,
        key: &str,
        method: &Method,
        path: &str,
        body: Option<&Value>,
    ) -> Response {
        let deadline = Instant::now() + Duration::from_secs(20);
        loop {
            self.requests += 1;
            let node = self.requests % 3 + 1;
            let token = self.session["access_token"].as_str();
            let call = self.cluster.call(node, method.clone(), path, token, Some(key), body);
            let response = call.await.expect("the node answers");
            if response.body["retryable"] != true {
                return response;
            }
            assert!(Instant::now() < deadline, "{response:?}");
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    async fn must(&mut self, method: Method, path: &str, body: Option<&Value>) -> Value {
        let key = format!("request-{}", self.requests);
        let mut response = self.retried(&key, &method, path, body).await;
        if response.code() == "token_expired" {
            self.refreshes += 1;
            let refresh = json!({"refresh_token": self.session["refresh_token"]});
            let renewed = self.retried(&key, &Method::POST, "/sessions/refresh", Some(&refresh));
            self.session = renewed.await.body;
            response = self.retried(&key, &method, path, body).await;
        }
        assert!(response.status.is_success(), "{path}: {response:?}");
        response.body
    }
}

#[tokio::test]
async fn every_rotation_under_load_fails_no_request_and_changes_only_its_own() {
    let cluster = Cluster::start("[webhooks]\nallowed_networks = [\"127.0.0.1\"]").await;
    cluster.space("house", 1).await;
    let anna = cluster.person("anna").await;
    let cell = cluster.cells("house", 0, &anna.token).await.remove(0);
    let mut client = Client { cluster: &cluster, session: Value::Null, requests: 0, refreshes: 0 };
    let account = json!({"email": anna.email, "password": PASSWORD});
    client.session = client.must(Method::POST, "/sessions", Some(&account)).await;

    let receiver = TcpListener::bind("127.0.0.1:0").expect("a port");
    let webhook = json!({"url": format!("http://{}/", receiver.local_addr().expect("an address"))});
    // A repeated request for a webhook shows the secret that signs now.
    let secrets = async || {
        let token = Some(OPERATOR);
        let key = Some("once");
        let made = cluster.call(1, Method::POST, "/admin/webhooks", token, key, Some(&webhook));
        let made = made.await.expect("the node answers").body;
        let path = format!("/admin/desks/{}/check-in-code", cell.desk);
        let desk = cluster.get(2, &path, OPERATOR).await.body;
        [&desk["code"], &made["secret"]].map(|text| text.as_str().expect("a secret").to_owned())
    };

    let rounds = Cell::new(0);
    let is_done = Cell::new(false);
    let load = async {
        let booking = json!({"desk": cell.desk, "starts_at": cell.starts_at});
        while !is_done.get() {
            let made = client.must(Method::POST, "/bookings", Some(&booking)).await;
            let path = format!("/bookings/{}", made["id"].as_str().expect("an id"));
            client.must(Method::GET, &path, None).await;
            client.must(Method::POST, &format!("{path}/cancel"), None).await;
            client.must(Method::POST, "/me/totp", None).await;
            rounds.set(rounds.get() + 1);
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    let rotations = async {
        for (verb, changes) in [
            ("signing-key", [false, false]),
            ("data-key", [false, false]),
            ("desk-codes", [true, false]),
            ("webhook-key", [false, true]),
            ("data-key", [false, false]),
            ("signing-key --revoke", [false, false]),
        ] {
            let before = secrets().await;
            let mut command = tokio::process::Command::from(cluster.mesto(&["cluster", "rotate"]));
            let output = command.args(verb.split(' ')).output().await;
            let output = output.expect("mesto runs");
            assert!(output.status.success(), "{verb}: {output:?}");
            for node in cluster.ids() {
                let status = cluster.get(node, "/me", &anna.token).await.status;
                assert_eq!(status == 401, verb.ends_with("--revoke"), "{verb}: {status}");
            }
            let after = secrets().await;
            assert_eq!([0, 1].map(|at| before[at] != after[at]), changes, "{verb}");
            let goal = rounds.get() + 2;
            cluster.until("the load goes on", || async { rounds.get() >= goal }).await;
        }
        is_done.set(true);
    };
    tokio::join!(Box::pin(load), Box::pin(rotations));
    assert_eq!(client.refreshes, 1);
    cluster.converge().await;
}
