//! An API client for tests of real clusters.

use std::sync::LazyLock;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use futures_util::StreamExt;
use reqwest::{Method, RequestBuilder, StatusCode};
use serde_json::{Value, json};

use super::processes::{Cluster, OPERATOR, must};

/// A node's answer is false. A fault may excuse a missing answer, but never a false one.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct WrongAnswer(pub String);

/// A signed-in person.
#[derive(Clone)]
pub struct Person {
    pub id: String,
    pub email: String,
    pub token: String,
}

/// The status and body of a response.
#[derive(Debug)]
pub struct Response {
    pub status: StatusCode,
    pub body: Value,
}

impl Response {
    pub fn code(&self) -> &str {
        self.body["code"].as_str().unwrap_or_default()
    }
}

/// A free cell: a desk and when.
#[derive(Clone, Debug)]
pub struct Cell {
    pub desk: String,
    pub starts_at: String,
}

pub const PASSWORD: &str = "a-password-of-a-test";

/// The API of one node. A task can keep it while the cluster changes.
#[derive(Clone)]
pub struct Endpoint {
    http: reqwest::Client,
    url: String,
}

impl Endpoint {
    /// Builds a request for `path` below `/api/v1`, with a bearer token and an idempotency key.
    pub fn request(
        &self,
        method: Method,
        path: &str,
        token: Option<&str>,
        key: Option<&str>,
        body: Option<&Value>,
    ) -> RequestBuilder {
        let mut request = self.http.request(method, format!("{}{path}", self.url));
        if let Some(token) = token {
            request = request.bearer_auth(token);
        }
        if let Some(key) = key {
            request = request.header("Idempotency-Key", key);
        }
        if let Some(body) = body {
            request = request.json(body);
        }
        request
    }
}

impl Cluster {
    pub fn endpoint(&self, id: u64) -> Endpoint {
        Endpoint { http: self.http.clone(), url: self.url(id, "/api/v1") }
    }

    /// The endpoints of the running nodes.
    pub fn endpoints(&self) -> Vec<Endpoint> {
        let running = self.running().into_iter();
        running.map(|id| self.endpoint(id)).collect()
    }

    /// One request to node `id`. `Err` is a failed connection.
    pub async fn call(
        &self,
        id: u64,
        method: Method,
        path: &str,
        token: Option<&str>,
        key: Option<&str>,
        body: Option<&Value>,
    ) -> Result<Response, reqwest::Error> {
        let request = self.endpoint(id).request(method, path, token, key, body);
        let response = request.send().await?;
        Ok(Response {
            status: response.status(),
            body: response.json().await.unwrap_or(Value::Null),
        })
    }

    pub async fn get(&self, id: u64, path: &str, token: &str) -> Response {
        self.call(id, Method::GET, path, Some(token), None, None).await.expect("the node answers")
    }

    pub async fn post(&self, id: u64, path: &str, token: &str, body: &Value) -> Response {
        self.call(id, Method::POST, path, Some(token), None, Some(body))
            .await
            .expect("the node answers")
    }

    /// Posts `body`, demands 201, and returns the response's body.
    async fn create(
        &self,
        id: u64,
        path: &str,
        token: Option<&str>,
        body: &Value,
    ) -> anyhow::Result<Value> {
        let made = self.call(id, Method::POST, path, token, None, Some(body));
        let made = made.await?;
        ensure!(made.status == 201, "{path}: {made:?}");
        Ok(made.body)
    }

    /// Registers and admits a person on one node, and signs them in on another.
    pub async fn try_person(&self, name: &str) -> anyhow::Result<Person> {
        let ids = self.ids();
        let email = format!("{name}@example.org");
        let account = json!({ "email": email, "password": PASSWORD });
        let user = self.create(ids[0], "/users", None, &account).await?;

        // An older format refuses this, and has no strangers.
        let path = format!("/admin/users/{email}");
        let admitted = json!({ "admitted": true });
        self.call(ids[0], Method::PATCH, &path, Some(OPERATOR), None, Some(&admitted)).await?;

        let other = ids[ids.len() - 1];
        let session = self.create(other, "/sessions", None, &account).await?;
        let text = |value: &Value| value.as_str().map(str::to_owned);
        Ok(Person {
            id: text(&user["id"]).context("a user has an id")?,
            email,
            token: text(&session["access_token"]).context("a session has a token")?,
        })
    }

    pub async fn person(&self, name: &str) -> Person {
        must(self.try_person(name).await)
    }

    /// Registers some at a time: a node hashes few passwords at once, and each takes long where
    /// nothing is optimised.
    pub async fn people(&self, prefix: &str, count: usize) -> Vec<Person> {
        let names = (0..count).map(|number| format!("{prefix}-{number}"));
        let people = names.map(|name| async move { self.person(&name).await });
        futures_util::stream::iter(people).buffered(8).collect().await
    }

    /// Makes a space that is open day and night in UTC, with `count` desks in one hall, bookable a
    /// year ahead. Returns the ids of the desks.
    pub async fn try_space(&self, slug: &str, count: usize) -> anyhow::Result<Vec<String>> {
        let all_day = json!([["00:00", "24:00"]]);
        let desks: Vec<Value> = (0..count)
            .map(|number| json!({ "label": format!("D-{number}"), "x": number % 40, "y": number / 40 }))
            .collect();
        let days = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
        let hours: serde_json::Map<String, Value> =
            days.iter().map(|day| ((*day).to_owned(), all_day.clone())).collect();
        let space = json!({
            "slug": slug, "name": "Test", "time_zone": "UTC", "opening_hours": hours,
            "visibility": "public",
            "rules": { "days_ahead": 366 },
            "halls": [{ "name": "Hall", "plan": { "width": 100, "height": 100 }, "desks": desks }],
        });
        let made = self.create(self.ids()[0], "/admin/spaces", Some(OPERATOR), &space);
        let made = made.await?;
        let desks = made["halls"][0]["desks"].as_array().into_iter().flatten();
        let ids: Vec<String> =
            desks.filter_map(|desk| desk["id"].as_str().map(str::to_owned)).collect();
        ensure!(ids.len() == count, "the space has {} desks", ids.len());
        Ok(ids)
    }

    pub async fn space(&self, slug: &str, desks: usize) {
        must(self.try_space(slug, desks).await);
    }

    /// Free cells of a space on one day, `days` days after the first day that begins at least six
    /// hours after this run began. So no cell begins while a test runs, and `days` names the same
    /// date before and after midnight.
    pub async fn cells(&self, slug: &str, days: i64, token: &str) -> Vec<Cell> {
        #[expect(clippy::disallowed_methods, reason = "real nodes keep real time")]
        static BEGAN: LazyLock<jiff::Timestamp> = LazyLock::new(jiff::Timestamp::now);
        let moment = *BEGAN + jiff::SignedDuration::from_hours(6 + 24 * (days + 1));
        let date = moment.to_zoned_datetime(jiff::tz::TimeZone::UTC).date();
        let path = format!("/spaces/{slug}/availability?date={date}");
        let day = self.get(self.running()[0], &path, token).await;
        assert_eq!(day.status, 200, "{day:?}");
        let slots = day.body["slots"].as_array().expect("slots");
        let mut cells = Vec::new();
        for desk in day.body["desks"].as_array().expect("desks") {
            for free in desk["free"].as_array().expect("indexes") {
                let slot =
                    &slots[usize::try_from(free.as_u64().expect("an index")).expect("small")];
                let text = |value: &Value| value.as_str().expect("text").to_owned();
                cells.push(Cell { desk: text(&desk["desk"]), starts_at: text(&slot["starts_at"]) });
            }
        }
        cells
    }

    /// Books one cell on node `id`.
    pub async fn book(
        &self,
        id: u64,
        person: &Person,
        cell: &Cell,
        key: Option<&str>,
    ) -> Result<Response, reqwest::Error> {
        let body = json!({ "desk": cell.desk, "starts_at": cell.starts_at });
        self.call(id, Method::POST, "/bookings", Some(&person.token), key, Some(&body)).await
    }

    /// Books a whole day of the space `house` for `people`, one desk each, all at once on node
    /// `id`. Returns the number of bookings.
    pub async fn book_day(&self, id: u64, people: &[Person], day: i64) -> usize {
        let cells = self.cells("house", day, &people[0].token).await;
        let mut desks: Vec<&str> = cells.iter().map(|cell| cell.desk.as_str()).collect();
        desks.dedup();
        let books = people.iter().zip(desks).map(|(person, desk)| {
            let own = cells.iter().filter(move |cell| cell.desk == desk);
            async move {
                let mut count = 0;
                for cell in own {
                    let response = self.book(id, person, cell, None).await.expect("a response");
                    assert_eq!(response.status, 201, "{response:?}");
                    count += 1;
                }
                count
            }
        });
        futures_util::future::join_all(books).await.into_iter().sum()
    }

    /// Books as a careful client does: the same key on another node after a failed connection or a
    /// retryable answer.
    pub async fn book_surely(
        &self,
        person: &Person,
        cell: &Cell,
        key: &str,
        first: u64,
    ) -> Response {
        let ids = self.ids();
        let mut at = ids.iter().position(|id| *id == first).expect("a node");
        let deadline = tokio::time::Instant::now() + Duration::from_secs(20);
        loop {
            match self.book(ids[at], person, cell, Some(key)).await {
                Ok(response) if !response.status.is_server_error() => return response,
                other => {
                    assert!(tokio::time::Instant::now() < deadline, "never answered: {other:?}");
                }
            }
            at = (at + 1) % ids.len();
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    /// All active bookings of a person, linearizable, from node `id`.
    pub async fn active(&self, id: u64, person: &Person) -> Vec<Value> {
        let mut all = Vec::new();
        let mut path = "/bookings?status=active&limit=100".to_owned();
        loop {
            let page = self.get(id, &path, &person.token).await;
            assert_eq!(page.status, 200, "{page:?}");
            all.extend(page.body["items"].as_array().expect("items").iter().cloned());
            match page.body["next_cursor"].as_str() {
                Some(cursor) => path = format!("/bookings?status=active&limit=100&cursor={cursor}"),
                None => return all,
            }
        }
    }
}
