//! `scripts/cluster up` on data that the release filled and left by SIGKILL.

use std::path::{Path, PathBuf};
use std::process::Command;

use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use tempfile::TempDir;

use super::{NEWEST, assert_format, new_binary, path_from, released_binary};
use crate::released::json::differences;

const BOOKINGS: usize = 30;

/// A cluster run by the `scripts/cluster` of a checkout, which is stopped when this is dropped.
struct Scripted {
    checkout: PathBuf,
    binary: PathBuf,
    data: TempDir,
    port_base: u16,
    http: reqwest::Client,
}

fn succeed(command: &mut Command) -> String {
    let output = command.output().expect("the script runs");
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

async fn body_of(request: RequestBuilder) -> String {
    let response = request.send().await.expect("the node answers");
    let status = response.status();
    let url = response.url().clone();
    let body = response.text().await.expect("a whole body");
    assert!(status.is_success(), "{url}: {status} {body}");
    body
}

async fn json_of(request: RequestBuilder) -> Value {
    serde_json::from_str(&body_of(request).await).expect("a body of JSON")
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

impl Scripted {
    fn script(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(self.checkout.join("scripts/cluster"));
        command
            .args(arguments)
            .env("MESTO_BIN", &self.binary)
            .env("MESTO_DATA", self.data.path())
            .env("MESTO_HTTP_BASE", self.port_base.to_string())
            .env("MESTO_PEER_BASE", (self.port_base + 10).to_string());
        command
    }

    fn request(&self, node: u16, method: Method, path: &str) -> RequestBuilder {
        let path = path.trim_start_matches("/api/v1");
        let url = format!("http://127.0.0.1:{}/api/v1{path}", self.port_base + node);
        self.http.request(method, url)
    }

    async fn sign_in(&self, name: &str) -> String {
        let email = format!("{name}@example.com");
        let password = format!("{name}-example-password");
        let credentials = json!({ "email": email, "password": password });
        let session = json_of(self.request(1, Method::POST, "/sessions").json(&credentials)).await;
        text(&session["access_token"]).to_owned()
    }

    /// Books the first free slot of desk A-01 in the coming days.
    async fn book(&self, node: u16, member: &str) {
        for days in 1..30 {
            let date = jiff::Timestamp::now() + jiff::SignedDuration::from_hours(24 * days);
            let path = format!("/spaces/nevsky/availability?date={}", date.strftime("%F"));
            let day = json_of(self.request(node, Method::GET, &path)).await;
            let mut desks = day["desks"].as_array().expect("desks").iter();
            let Some(desk) = desks.find(|desk| desk["label"] == "A-01") else {
                continue;
            };
            let Some(slot) = desk["free"][0].as_u64() else {
                continue;
            };
            let slot = &day["slots"][usize::try_from(slot).expect("a small index")];
            let body = json!({ "desk": desk["desk"], "starts_at": slot["starts_at"] });
            let request = self.request(node, Method::POST, "/bookings");
            body_of(request.bearer_auth(member).json(&body)).await;
            return;
        }
        panic!("desk A-01 of the example space is never free");
    }

    /// All pages of a list. `path` has a query already.
    async fn list(&self, node: u16, token: &str, path: &str) -> Vec<Value> {
        let mut items = Vec::new();
        let mut cursor = String::new();
        loop {
            let request = self.request(node, Method::GET, &format!("{path}&cursor={cursor}"));
            let page = json_of(request.bearer_auth(token)).await;
            items.extend_from_slice(page["items"].as_array().expect("items"));
            match page["next_cursor"].as_str() {
                Some(next) => next.clone_into(&mut cursor),
                None => return items,
            }
        }
    }
}

impl Drop for Scripted {
    fn drop(&mut self) {
        // Nothing more can be done here if it fails.
        let _ = self.script(&["down"]).output();
    }
}

#[tokio::test]
#[ignore = "needs the released binary: scripts/upgrade"]
async fn up_serves_and_upgrades_what_a_killed_release_left() {
    let today = Path::new(env!("CARGO_MANIFEST_DIR"));
    let port_base = succeed(&mut Command::new(today.join("scripts/steps/free-ports")));
    let http = mesto_raft::http_client_builder();
    let mut cluster = Scripted {
        checkout: path_from("MESTO_RELEASED_SOURCE"),
        binary: released_binary(),
        data: TempDir::new().expect("a temporary directory"),
        port_base: port_base.trim().parse().expect("a port"),
        http: http.pool_max_idle_per_host(0).build().expect("a client"),
    };
    succeed(&mut cluster.script(&["up"]));
    let admin = cluster.sign_in("admin").await;
    let member = cluster.sign_in("member").await;
    let post = |path| cluster.request(1, Method::POST, path).bearer_auth(&member);
    let scopes = json!({ "name": "Script", "scopes": ["read"] });
    let api_token = json_of(post("/me/tokens").json(&scopes)).await;
    let feed = json_of(post("/me/calendar-token")).await;
    for node in (1..=3).cycle().take(BOOKINGS) {
        cluster.book(node, &member).await;
    }
    let view = json_of(cluster.request(1, Method::GET, "/cluster").bearer_auth(&admin)).await;
    let audit = format!("/admin/audit?limit=100&to={}", view["applied"]);
    let contents = async |cluster: &Scripted, node| {
        let feed = body_of(cluster.request(node, Method::GET, text(&feed["path"]))).await;
        json!({
            "accounts": cluster.list(node, &admin, "/admin/users?limit=100").await,
            "audit": cluster.list(node, &admin, &audit).await,
            "bookings": cluster.list(node, text(&api_token["token"]), "/bookings?limit=100").await,
            "feed": feed.lines().filter(|line| line.starts_with("UID:")).collect::<Vec<_>>(),
        })
    };
    let before = contents(&cluster, 1).await;
    for (name, at_least) in
        [("accounts", 2), ("audit", BOOKINGS), ("bookings", BOOKINGS), ("feed", BOOKINGS)]
    {
        assert!(before[name][at_least - 1] != Value::Null, "{before}");
    }
    for node in ["1", "2", "3"] {
        succeed(&mut cluster.script(&["kill", node]));
    }

    // The check below must not depend on the machine's free space.
    let file = cluster.data.path().join("cluster.toml");
    let config = std::fs::read_to_string(&file).expect("the script has written it");
    let config = config.replace("\n[storage]\n", "\n[storage]\nlow_disk_mb = 0\n");
    std::fs::write(file, config).expect("our own file");

    (cluster.checkout, cluster.binary) = (today.to_owned(), new_binary());
    succeed(&mut cluster.script(&["up"]));
    let status = succeed(&mut cluster.script(&["status", "--json", "--check"]));
    assert_format(&status, NEWEST);
    for node in 1..=3 {
        let changes = differences("", &before, &contents(&cluster, node).await);
        assert!(changes.is_empty(), "node {node}: {changes:#?}");
    }
    let member = cluster.sign_in("member").await;
    for node in 1..=3 {
        cluster.book(node, &member).await;
    }
}
