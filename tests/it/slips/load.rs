//! The load: one client for each machine, all trying to book the same desk and hour at once.

use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use jiff::{SignedDuration, Timestamp};
use parking_lot::Mutex;
use reqwest::Response;
use serde_json::{Value, json};

use super::judge::{Booking, Judge};
use crate::cluster::api::PASSWORD;

/// Each client sends at most one booking in this time. The hours of a year then last for 36
/// minutes.
const TICK: Duration = Duration::from_millis(250);
/// A client signs in again before its access token expires.
const SESSION: Duration = Duration::from_secs(600);

/// A client of one machine, with the operator token that the machine has at the moment.
#[derive(Clone)]
pub(super) struct Client {
    pub(super) machine: u64,
    pub(super) http: reqwest::Client,
    pub(super) url: String,
    pub(super) token_file: PathBuf,
    /// Held during each booking and each start, so that no booking counts for the cluster of an
    /// earlier process.
    pub(super) process: Arc<tokio::sync::Mutex<()>>,
    /// Whether it leaves its machine's cluster as empty as it is.
    pub(super) is_idle: Arc<AtomicBool>,
}

pub(super) fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

pub(super) fn cell(booking: &Value) -> String {
    format!("{} at {}", text(&booking["desk"]), text(&booking["starts_at"]))
}

/// A client's sign-in to one cluster.
struct Session {
    cluster: String,
    token: String,
    desks: Vec<String>,
    at: Instant,
}

impl Client {
    /// The response, if it is a success.
    async fn send(&self, token: &str, path: &str, body: Option<&Value>) -> Option<Response> {
        let url = format!("{}/api/v1{path}", self.url);
        let request = match body {
            Some(body) => self.http.post(url).json(body),
            None => self.http.get(url),
        };
        let response = request.bearer_auth(token).send().await.ok()?;
        response.error_for_status().ok()
    }

    async fn call(&self, path: &str, body: Option<&Value>) -> Option<Value> {
        let token = std::fs::read_to_string(&self.token_file).ok()?;
        self.send(token.trim(), path, body).await?.json().await.ok()
    }

    pub(super) async fn get(&self, path: &str) -> Option<Value> {
        self.call(path, None).await
    }

    pub(super) async fn keep_booking(
        self,
        judge: Arc<Mutex<Judge>>,
        began: Instant,
        first_hour: Timestamp,
    ) {
        let mut session: Option<Session> = None;
        loop {
            let tick = began.elapsed().as_millis() / TICK.as_millis() + 1;
            let tick = u32::try_from(tick).expect("a short run");
            tokio::time::sleep_until((began + TICK * tick).into()).await;
            let _process = self.process.lock().await;
            let view = self.get("/cluster").await.unwrap_or_default();
            let cluster = view["cluster"].as_str();
            judge.lock().hear(self.machine, cluster);
            let Some(cluster) = cluster.filter(|_| !self.is_idle.load(Ordering::Relaxed)) else {
                continue;
            };
            if session.as_ref().is_none_or(|it| it.cluster != cluster || it.at.elapsed() > SESSION)
            {
                session = self.sign_in(cluster).await;
                // The other clients have gone on to later hours meanwhile.
                continue;
            }
            let Some(session) = &session else { continue };
            let desk = &session.desks[tick as usize % session.desks.len()];
            let hour = first_hour + SignedDuration::from_hours(tick.into());
            if let Some(booking) = self.book(session, desk, hour).await {
                judge.lock().booked(booking);
            }
        }
    }

    async fn book(&self, session: &Session, desk: &str, hour: Timestamp) -> Option<Booking> {
        let body = json!({ "desk": desk, "starts_at": hour.to_string() });
        let response = self.send(&session.token, "/bookings", Some(&body)).await?;
        let index = response.headers()["mesto-index"].to_str().expect("ASCII");
        let index = index.parse().expect("an index");
        let booking: Value = response.json().await.ok()?;
        Some(Booking {
            cluster: session.cluster.clone(),
            index,
            id: text(&booking["id"]),
            cell: cell(&booking),
            at: Instant::now(),
        })
    }

    /// An empty cluster first gets a user and a space, so that it books too if it takes writes.
    async fn sign_in(&self, cluster: &str) -> Option<Session> {
        let account = json!({ "email": "anna@example.org", "password": PASSWORD });
        if self.get("/spaces").await?["items"] == json!([]) {
            self.call("/users", Some(&account)).await;
            let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
            let hours = Value::from_iter(days.map(|day| (day, json!([["00:00", "24:00"]]))));
            let desks = [1, 2, 3].map(|x| json!({ "label": format!("D-{x}"), "x": x, "y": 1 }));
            let space = json!({
                "slug": "house", "name": "House", "time_zone": "UTC", "opening_hours": hours, "rules": { "days_ahead": 366 },
                "halls": [{ "name": "Hall", "plan": { "width": 10, "height": 10 }, "desks": desks }],
            });
            self.call("/admin/spaces", Some(&space)).await?;
        }
        let space = self.get("/spaces/house").await?;
        let desks = space["halls"][0]["desks"].as_array().filter(|it| !it.is_empty())?;
        Some(Session {
            cluster: cluster.to_owned(),
            token: text(&self.call("/sessions", Some(&account)).await?["access_token"]),
            desks: desks.iter().map(|it| text(&it["id"])).collect(),
            at: Instant::now(),
        })
    }
}
