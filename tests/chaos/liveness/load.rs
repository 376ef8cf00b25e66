//! The clients of the liveness test: each books and reads through one healthy node.

use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use mesto_testing::api::{Endpoint, Person};
use mesto_testing::liveness::{Waits, booking, large_space, stalling};
use mesto_testing::processes::OPERATOR;
use parking_lot::Mutex;
use reqwest::{Method, RequestBuilder};
use serde_json::Value;
use tokio::time::sleep;

use crate::nodes::Cluster;

const THINK_TIME: Duration = Duration::from_millis(100);
const RETRY_PAUSE: Duration = Duration::from_millis(20);

/// The clients run until their runtime ends.
pub(super) struct Load {
    timer: Timer,
    regulars: Vec<Arc<Client>>,
    /// Books once, so no rate limit delays the email.
    latecomer: Arc<Client>,
}

struct Client {
    timer: Timer,
    node: u64,
    endpoint: Endpoint,
    person: Person,
    desk: Value,
    acknowledged: Mutex<Vec<Value>>,
}

#[derive(Clone)]
struct Timer {
    began: Instant,
    waits: Arc<Mutex<Waits>>,
}

impl Load {
    pub(super) async fn start(cluster: &Cluster, nodes: &[u64]) -> Result<Self> {
        let timer = Timer { began: Instant::now(), waits: Arc::default() };
        let space = cluster.post(nodes[0], "/admin/spaces", OPERATOR, &large_space(0)).await;
        ensure!(space.status == 201, "{space:?}");

        let mut regulars = Vec::new();
        for (number, node) in nodes.iter().chain(&nodes[..1]).enumerate() {
            regulars.push(Arc::new(Client {
                timer: timer.clone(),
                node: *node,
                endpoint: cluster.endpoint(*node),
                person: cluster.try_person(&format!("member-{number}")).await?,
                desk: space.body["halls"][0]["desks"][number]["id"].clone(),
                acknowledged: Mutex::default(),
            }));
        }
        let latecomer = regulars.pop().expect("one more than there are nodes");

        // Only one node gets large writes, so the other must learn of their loss from it.
        for (number, client) in regulars.iter().enumerate() {
            tokio::spawn(Arc::clone(client).run(number == 0));
        }
        Ok(Self { timer, regulars, latecomer })
    }

    pub(super) fn now_ms(&self) -> u64 {
        self.timer.now_ms()
    }

    pub(super) fn longest_wait_ms(&self, since_ms: u64) -> u64 {
        self.timer.waits.lock().longest_ms(since_ms, self.now_ms())
    }

    pub(super) fn check_speed(&self, since_ms: u64) -> Result<()> {
        self.timer.waits.lock().check_speed(since_ms, self.now_ms())
    }

    /// See [`stalling::check_service`].
    pub(super) fn check_service(&self, since_ms: u64) -> Result<u64> {
        stalling::check_service(&self.timer.waits.lock(), since_ms, self.now_ms())
    }

    /// Returns the member's email address.
    pub(super) async fn book_as_latecomer(&self) -> Result<String> {
        tokio::time::timeout(Duration::from_secs(10), self.latecomer.book(0)).await?;
        Ok(self.latecomer.person.email.clone())
    }

    /// Checks that every acknowledged booking exists.
    pub(super) async fn check_bookings(&self, cluster: &Cluster) -> Result<()> {
        for client in &self.regulars {
            let acknowledged = client.acknowledged.lock().clone();
            let active = cluster.active(client.node, &client.person).await;
            for id in acknowledged {
                ensure!(
                    active.iter().any(|booking| booking["id"] == id),
                    "the booking {id} is lost"
                );
            }
        }
        Ok(())
    }
}

impl Client {
    async fn run(self: Arc<Self>, writes_large: bool) {
        for round in 1..u64::MAX {
            self.book(round).await;
            if writes_large && round % 5 == 0 {
                let space = large_space(round);
                let put = self.endpoint.request(
                    Method::PUT,
                    &format!("/admin/spaces/annex-{round}"),
                    Some(OPERATOR),
                    None,
                    Some(&space),
                );
                self.timer.send(put).await;
            }
            sleep(THINK_TIME).await;
        }
    }

    /// Books, and reads the booking.
    async fn book(&self, round: u64) {
        let token = Some(self.person.token.as_str());
        let now_ms = jiff::Timestamp::now().as_millisecond().unsigned_abs();
        let body = booking(&self.desk, now_ms, round);
        let key = format!("round-{round}");

        let post = self.endpoint.request(Method::POST, "/bookings", token, Some(&key), Some(&body));
        let booked = self.timer.send(post).await;
        self.acknowledged.lock().push(booked["id"].clone());

        let path = format!("/bookings/{}", booked["id"].as_str().unwrap_or_default());
        self.timer.send(self.endpoint.request(Method::GET, &path, token, None, None)).await;
    }
}

impl Timer {
    fn now_ms(&self) -> u64 {
        u64::try_from(self.began.elapsed().as_millis()).expect("a short run")
    }

    /// Retries until the request succeeds, and returns the body of the response.
    async fn send(&self, request: RequestBuilder) -> Value {
        let number = self.waits.lock().begin(self.now_ms());
        loop {
            let attempt = request.try_clone().expect("its body is in memory");
            if let Ok(response) = attempt.send().await
                && response.status().is_success()
                && let Ok(body) = response.json().await
            {
                self.waits.lock().end(number, self.now_ms());
                return body;
            }
            self.waits.lock().note_failure(self.now_ms());
            sleep(RETRY_PAUSE).await;
        }
    }
}
