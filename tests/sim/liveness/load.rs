//! The liveness test's clients: each books, reads and asks the doctor through one healthy node.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures_util::future::join_all;
use mesto_raft::NodeId;
use mesto_testing::liveness::{Waits, booking, large_space};
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::time::sleep;

use crate::clients::state::{Clients, Received};
use crate::clock::START_MS;
use crate::http::Request;
use crate::machine::OPERATOR;

const THINK_TIME: Duration = Duration::from_millis(250);
const RETRY_PAUSE: Duration = Duration::from_millis(20);
/// Longer than a node tries, so that no retry hides a request that hangs.
const PATIENCE_MS: u64 = 7_000;

pub(super) struct Load {
    clients: Arc<Clients>,
    pub(super) waits: Mutex<Waits>,
    diagnoses: Mutex<BTreeMap<NodeId, Value>>,
}

impl Load {
    pub(super) fn new(clients: &Arc<Clients>) -> Self {
        Self { clients: Arc::clone(clients), waits: Mutex::default(), diagnoses: Mutex::default() }
    }

    pub(super) fn diagnosis(&self, node: NodeId) -> Value {
        self.diagnoses.lock().get(&node).cloned().unwrap_or_default()
    }

    pub(super) async fn run(self: Arc<Self>, nodes: Vec<NodeId>) {
        self.put_space(nodes[0], 0).await;
        let show = Request::new("GET", "/api/v1/spaces/annex-0").token(OPERATOR);
        let space = self.send(nodes[0], show).await;

        // Only one node gets large writes, so the other must learn of their loss from it.
        let clients = nodes.iter().enumerate().map(|(number, node)| {
            let desk = &space["halls"][0]["desks"][number]["id"];
            self.book_through(*node, desk, number == 0)
        });
        join_all(clients).await;
    }

    async fn book_through(&self, node: NodeId, desk: &Value, writes_large: bool) {
        let account = json!({"email": format!("at-{node}@example.com"), "password": "a password of a member"});
        self.send(node, Request::new("POST", "/api/v1/users").body(account.clone())).await;
        let session = self.send(node, Request::new("POST", "/api/v1/sessions").body(account)).await;
        let token = session["access_token"].as_str().expect("a token");

        for round in 1.. {
            if self.clients.closing.load(Ordering::Relaxed) {
                return;
            }

            let book =
                Request::new("POST", "/api/v1/bookings").body(booking(desk, START_MS, round));
            let booked = self.send(node, book.token(token).key(&format!("round-{round}"))).await;
            let path = format!("/api/v1/bookings/{}", booked["id"].as_str().expect("an id"));
            self.send(node, Request::new("GET", path).token(token)).await;
            if writes_large && round % 4 == 0 {
                self.put_space(node, round).await;
            }

            let doctor = Request::new("GET", "/api/v1/cluster/doctor").token(OPERATOR);
            let diagnosis = self.send(node, doctor).await;
            self.diagnoses.lock().insert(node, diagnosis);
            sleep(THINK_TIME).await;
        }
    }

    async fn put_space(&self, node: NodeId, number: u64) {
        let request = Request::new("PUT", format!("/api/v1/admin/spaces/annex-{number}"))
            .body(large_space(number));
        self.send(node, request.token(OPERATOR)).await;
    }

    /// Retries until the request succeeds, and returns the body of the response.
    async fn send(&self, node: NodeId, request: Request) -> Value {
        let shared = &self.clients.shared;
        let number = self.waits.lock().begin(shared.now_ms());

        loop {
            if let Received::Answer(response) =
                self.clients.ask(node, request.clone(), PATIENCE_MS).await
            {
                if response.is_success() {
                    self.waits.lock().end(number, shared.now_ms());
                    return response.body.clone();
                }
                if response.status < 500 {
                    shared.fail("liveness", format!("{request}: {}", response.body));
                }
            }
            self.waits.lock().note_failure(shared.now_ms());
            sleep(RETRY_PAUSE).await;
        }
    }
}
