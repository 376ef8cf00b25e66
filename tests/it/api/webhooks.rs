//! Webhooks: delivery over HTTP across changes of leader, and SSRF protection.

mod every_change;
mod http_client;

use std::{
    collections::{BTreeMap, VecDeque},
    io,
    net::{IpAddr, SocketAddr},
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    time::Duration,
};

use axum::{
    Router,
    body::Bytes,
    http::{HeaderMap, StatusCode},
};
use base64::{Engine, engine::general_purpose::STANDARD};
use futures_util::{FutureExt, future::BoxFuture};
use hmac::{Hmac, KeyInit, Mac};
use mesto_booking::model::DeliveryFailure;
use mesto_booking::model::webhooks::{MAX_ATTEMPTS, MAX_RETRY_MS};
use mesto_booking::values::MessageId;
use mesto_service::tasks::webhooks::dispatcher::Dispatcher;
use mesto_service::use_cases::webhooks::ssrf::could_ever_call;
use mesto_service::use_cases::{
    HttpWebhookClient, Post, Resolve, Signed, SystemResolver, WebhookClient,
};
use parking_lot::Mutex;
use serde_json::{Value, json};
use sha2::Sha256;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpSocket, TcpStream},
    sync::watch,
    task::JoinHandle,
};

use super::fixture::{Fixture, OPERATOR, Response, at, delete, get, patch, post};

const HOOKS: &str = "/api/v1/admin/webhooks";

/// A program of somebody else, which is told things.
#[derive(Clone)]
struct Receiver {
    url: String,
    taken: Arc<Mutex<Vec<Taken>>>,
    /// The statuses of the first responses; later ones are 204.
    responses: Arc<Mutex<VecDeque<StatusCode>>>,
    /// After how many messages it takes one and never answers.
    hang_after: Arc<Mutex<Option<usize>>>,
}

/// A request that the receiver got.
#[derive(Debug, Clone)]
struct Taken {
    headers: HeaderMap,
    body: Vec<u8>,
}

impl Taken {
    fn header(&self, name: &str) -> &str {
        self.headers[name].to_str().expect("ASCII")
    }

    fn id(&self) -> String {
        self.header("webhook-id").to_owned()
    }

    fn json(&self) -> Value {
        serde_json::from_slice(&self.body).expect("JSON")
    }

    fn kind(&self) -> String {
        self.json()["type"].as_str().expect("a type").to_owned()
    }

    /// As a receiver checks it who has read the convention and nothing of ours.
    fn is_signed_with(&self, secret: &str) -> bool {
        let key =
            STANDARD.decode(secret.strip_prefix("whsec_").expect("the prefix")).expect("Base64");
        let mut mac = Hmac::<Sha256>::new_from_slice(&key).expect("a key");
        mac.update(self.id().as_bytes());
        mac.update(b".");
        mac.update(self.header("webhook-timestamp").as_bytes());
        mac.update(b".");
        mac.update(&self.body);
        let expected = STANDARD.encode(mac.finalize().into_bytes());
        let mut given = self.header("webhook-signature").split(' ');
        given.any(|one| one.strip_prefix("v1,") == Some(expected.as_str()))
    }
}

impl Receiver {
    async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let port = listener.local_addr().expect("an address").port();
        let receiver = Self {
            url: format!("http://127.0.0.1:{port}/in?from=mesto"),
            taken: Arc::default(),
            responses: Arc::default(),
            hang_after: Arc::default(),
        };
        let inner = receiver.clone();
        let router = Router::new().fallback(move |headers, body| inner.clone().take(headers, body));
        tokio::spawn(async move { axum::serve(listener, router).await });
        receiver
    }

    async fn take(self, headers: HeaderMap, body: Bytes) -> (StatusCode, HeaderMap) {
        let mut response = HeaderMap::new();
        if let Some(status) = self.responses.lock().pop_front() {
            if status.is_redirection() {
                response.insert("location", self.url.parse().expect("a header"));
            }
            return (status, response);
        }
        let count = {
            let mut taken = self.taken.lock();
            let body = body.to_vec();
            taken.push(Taken { headers, body });
            taken.len()
        };
        let hangs = *self.hang_after.lock() == Some(count);
        if hangs {
            std::future::pending::<()>().await;
        }
        (StatusCode::NO_CONTENT, response)
    }

    fn kinds(&self) -> Vec<String> {
        self.taken.lock().iter().map(Taken::kind).collect()
    }

    async fn has_taken(&self, count: usize) {
        until("a message", || self.taken.lock().len() >= count).await;
    }
}

/// A node that leads, as far as webhooks go.
struct Leader {
    stop: watch::Sender<bool>,
    task: JoinHandle<()>,
}

impl Leader {
    fn begin(app: &Fixture) -> Self {
        Self::with(app, client(&["127.0.0.1"], Arc::new(SystemResolver)))
    }

    fn with(app: &Fixture, client: HttpWebhookClient) -> Self {
        let (stop, stopped) = watch::channel(false);
        let dispatcher = Dispatcher { service: Arc::clone(&app.service), client: Arc::new(client) };
        let task = tokio::spawn(dispatcher.run(stopped));
        Self { stop, task }
    }

    /// Stops the dispatcher as a signal would: work in progress is finished.
    async fn end(self) {
        self.stop.send_replace(true);
        self.task.await.expect("a dispatcher ends by itself");
    }

    /// As a power cut does.
    async fn die(self) {
        self.task.abort();
        assert!(self.task.await.expect_err("it was aborted").is_cancelled());
    }
}

fn client(allowed: &[&str], resolver: Arc<dyn Resolve>) -> HttpWebhookClient {
    let networks = allowed.iter().map(|text| text.parse().expect("a network"));
    HttpWebhookClient::new(&networks.collect::<Vec<_>>(), resolver)
}

/// Waits for something, with a deadline.
async fn until(what: &str, mut holds: impl FnMut() -> bool) {
    for _ in 0..1_000 {
        if holds() {
            return;
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    panic!("{what} did not come about");
}

async fn make(app: &Fixture, wanted: Value) -> Response {
    let made = app.send(post(HOOKS).token(OPERATOR).json(&wanted)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    made
}

fn text(response: &Response, field: &str) -> String {
    response.body[field].as_str().expect("a text").to_owned()
}

/// Waits until a webhook is as it should be.
async fn settled(app: &Fixture, id: &str, what: &str, holds: impl Fn(&Value) -> bool) -> Value {
    let mut seen = Value::Null;
    for _ in 0..1_000 {
        let response = app.send(get(&format!("{HOOKS}/{id}")).token(OPERATOR)).await;
        assert_eq!(response.status, StatusCode::OK, "{response:?}");
        seen = response.body;
        if holds(&seen) {
            return seen;
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    panic!("{what} did not come about: {seen}");
}

#[tokio::test]
async fn events_are_delivered_in_order_with_standard_signatures() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let receiver = Receiver::start().await;
    // Events from before the webhook was created are not delivered.
    app.book(&anna, &desks[1], "08:00", "09:00").await;
    let wanted = json!({"url": receiver.url, "space": "nevsky"});
    let made = make(&app, wanted).await;
    let id = text(&made, "id");
    let secret = text(&made, "secret");
    assert_eq!(made.header("location"), format!("{HOOKS}/{id}"));
    let leader = Leader::begin(&app);
    let booked = app.book(&anna, &desks[0], "10:00", "12:00").await;
    let booking = text(&booked, "id");
    let uri = format!("/api/v1/bookings/{booking}");
    let to = json!({"starts_at": at("15:00")});
    let moved = app.send(patch(&uri).token(&anna).json(&to)).await;
    assert_eq!(moved.status, StatusCode::OK, "{moved:?}");
    app.register("boris@example.com").await;
    let cancel = post(&format!("{uri}/cancel")).token(&anna);
    assert_eq!(app.send(cancel).await.status, StatusCode::OK);
    receiver.has_taken(3).await;
    let state = settled(&app, &id, "three", |hook| hook["delivered"] == 3).await;
    leader.end().await;

    assert_eq!(receiver.kinds(), ["booked", "moved", "cancelled"]);
    let taken = receiver.taken.lock().clone();
    for message in &taken {
        assert!(message.is_signed_with(&secret), "{message:?}");
        assert_eq!(message.header("content-type"), "application/json");
        let id: MessageId = message.id().parse().expect("an id");
        let data = &message.json()["data"];
        assert_eq!(data["index"], id.origin().0, "{data}");
        assert_eq!(data["booking"], booking);
        assert_eq!(data["user"], booked.body["user"]);
        assert_eq!(data["space"], booked.body["space"]);
    }
    let mut forged = taken[0].clone();
    forged.body[0] = b' ';
    assert!(!forged.is_signed_with(&secret));
    assert!(state["failing"].is_null(), "{state}");
    // A secret is shown once, and not in later responses.
    let seen = app.send(get(HOOKS).token(OPERATOR)).await;
    assert!(!seen.text.contains("whsec_"), "{seen:?}");
}

#[tokio::test]
async fn events_about_memberships_go_only_to_a_webhook_that_names_them() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let all = Receiver::start().await;
    let passes = Receiver::start().await;
    make(&app, json!({"url": all.url})).await;
    make(&app, json!({"url": passes.url, "events": ["pass_given", "booked"]})).await;
    let leader = Leader::begin(&app);
    let pass = post("/api/v1/admin/users/anna@example.com/passes").token(OPERATOR);
    app.succeeds(pass.json(&json!({"unit": "days", "amount": 1}))).await;
    app.book(&anna, &app.desks().await[0], "10:00", "12:00").await;
    all.has_taken(1).await;
    passes.has_taken(2).await;
    leader.end().await;
    assert_eq!(all.kinds(), ["booked"]);
    assert_eq!(passes.kinds(), ["pass_given", "booked"]);
}

#[tokio::test]
async fn a_leader_that_dies_loses_nothing_and_repeats_under_the_same_id() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let receiver = Receiver::start().await;
    let id = text(&make(&app, json!({"url": receiver.url})).await, "id");
    let mut wanted = Vec::new();
    for hour in 10..19 {
        let from = format!("{hour}:00");
        let to = format!("{}:00", hour + 1);
        let booked = app.book(&anna, &desks[0], &from, &to).await;
        assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
        wanted.push(text(&booked, "id"));
    }
    for death_after in [2, 5] {
        *receiver.hang_after.lock() = Some(death_after);
        let leader = Leader::begin(&app);
        receiver.has_taken(death_after).await;
        leader.die().await;
    }
    *receiver.hang_after.lock() = None;
    let leader = Leader::begin(&app);
    settled(&app, &id, "all", |hook| hook["delivered"] == 9).await;
    leader.end().await;
    let next = Leader::begin(&app);
    let before = receiver.taken.lock().len();
    tokio::time::sleep(Duration::from_secs(3)).await;
    next.end().await;
    let taken = receiver.taken.lock().clone();
    assert_eq!(taken.len(), before, "something went again");

    let mut bodies: BTreeMap<String, Vec<Taken>> = BTreeMap::new();
    let mut first = Vec::new();
    for message in taken {
        let copies = bodies.entry(message.id()).or_default();
        if copies.is_empty() {
            first.push(message.json()["data"]["booking"].clone());
        }
        copies.push(message);
    }
    assert_eq!(first, wanted, "each, and in order");
    assert_eq!(before, 9 + 2 + 3, "the first five went before they were decided");
    for copies in bodies.values() {
        assert!(copies.windows(2).all(|pair| pair[0].body == pair[1].body));
    }
}

#[tokio::test]
async fn failing_receiver_is_retried_and_then_given_up() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let receiver = Receiver::start().await;
    let fine = Receiver::start().await;
    let id = text(&make(&app, json!({"url": receiver.url})).await, "id");
    make(&app, json!({"url": fine.url})).await;
    let unavailable = StatusCode::SERVICE_UNAVAILABLE;
    receiver.responses.lock().extend([unavailable; 2]);
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    let leader = Leader::begin(&app);
    let failing = |tries: u16| move |hook: &Value| hook["failing"]["attempts"] == tries;
    let seen = settled(&app, &id, "a failure", failing(1)).await;
    assert_eq!(seen["failing"]["trouble"], "answered", "{seen}");
    assert_eq!(seen["failing"]["status"], 503);
    // Others are not held up.
    fine.has_taken(1).await;
    let outbox = app.send(get("/api/v1/admin/outbox").token(OPERATOR)).await;
    assert_eq!(outbox.body["webhooks"][0]["id"], id, "{outbox:?}");
    assert_eq!(outbox.body["webhooks"].as_array().map(Vec::len), Some(1));
    app.clock.advance_ms(7_000);
    settled(&app, &id, "another", failing(2)).await;
    assert!(receiver.taken.lock().is_empty());
    app.clock.advance_ms(20_000);
    receiver.has_taken(1).await;
    let seen = settled(&app, &id, "success", |hook| hook["delivered"] == 1).await;
    assert!(seen["failing"].is_null(), "{seen}");

    // Too many tries: it is disabled, and goes on there once it is switched on.
    receiver.responses.lock().extend([unavailable; MAX_ATTEMPTS as usize]);
    app.book(&anna, &desks[0], "11:00", "12:00").await;
    app.book(&anna, &desks[0], "12:00", "13:00").await;
    for tries in 1..MAX_ATTEMPTS {
        settled(&app, &id, "a failure", failing(tries)).await;
        app.clock.advance_ms(MAX_RETRY_MS);
    }
    let is_off = |hook: &Value| hook["state"] == "disabled";
    let seen = settled(&app, &id, "its end", is_off).await;
    assert!(seen["failing"]["retry_at"].is_null(), "{seen}");
    let uri = format!("{HOOKS}/{id}");
    let ping = app.send(post(&format!("{uri}/ping")).token(OPERATOR)).await;
    ping.is_problem(409, "webhook_off");
    app.clock.advance_ms(MAX_RETRY_MS);
    assert_eq!(receiver.taken.lock().len(), 1);
    let on = patch(&uri).token(OPERATOR).json(&json!({"enabled": true}));
    assert_eq!(app.send(on).await.body["state"], "active");
    receiver.has_taken(3).await;
    // Gone for good is gone at once.
    receiver.responses.lock().push_back(StatusCode::GONE);
    let ping = app.send(post(&format!("{uri}/ping")).token(OPERATOR)).await;
    assert_eq!(ping.status, StatusCode::ACCEPTED, "{ping:?}");
    settled(&app, &id, "its end", is_off).await;
    leader.end().await;
}

#[tokio::test]
async fn deliveries_can_be_replayed_and_a_ping_sent_at_any_time() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let receiver = Receiver::start().await;
    let wanted = json!({"url": receiver.url, "events": ["booked"]});
    let id = text(&make(&app, wanted).await, "id");
    let uri = format!("{HOOKS}/{id}");
    let leader = Leader::begin(&app);
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    app.book(&anna, &desks[0], "11:00", "12:00").await;
    receiver.has_taken(2).await;
    settled(&app, &id, "two", |hook| hook["delivered"] == 2).await;
    let ids: Vec<String> = receiver.taken.lock().iter().map(Taken::id).collect();

    let pinged = app.send(post(&format!("{uri}/ping")).token(OPERATOR)).await;
    assert_eq!(pinged.status, StatusCode::ACCEPTED, "{pinged:?}");
    receiver.has_taken(3).await;
    let ping = receiver.taken.lock()[2].clone();
    assert_eq!((ping.kind(), ping.id()), ("ping".to_owned(), text(&pinged, "message")));
    assert_eq!(ping.json()["data"]["webhook"], id);
    settled(&app, &id, "three", |hook| hook["delivered"] == 3).await;

    let one = format!("{uri}/messages/{}/replay", ids[1]);
    let again = app.send(post(&one).token(OPERATOR)).await;
    assert_eq!(again.status, StatusCode::ACCEPTED, "{again:?}");
    receiver.has_taken(4).await;
    assert_eq!(receiver.taken.lock()[3].id(), ids[1]);
    settled(&app, &id, "four", |hook| hook["delivered"] == 4).await;

    let from = receiver.taken.lock()[0].json()["data"]["index"].clone();
    let back = post(&format!("{uri}/replay")).token(OPERATOR);
    let back = app.send(back.json(&json!({"from_index": from}))).await;
    assert_eq!(back.status, StatusCode::ACCEPTED, "{back:?}");
    receiver.has_taken(7).await;
    let all: Vec<String> = receiver.taken.lock().iter().map(Taken::id).collect();
    assert_eq!(all[4..6], ids[..]);
    assert_eq!(all[6], ping.id());
    leader.end().await;

    let absurd = post(&format!("{uri}/replay")).token(OPERATOR);
    let absurd = absurd.json(&json!({"from_index": u64::MAX}));
    app.send(absurd).await.is_problem(422, "invalid_fields");
    let unknown = format!("{uri}/messages/msg_0000000000000/replay");
    let unknown = app.send(post(&unknown).token(OPERATOR)).await;
    unknown.is_problem(404, "not_found");
}

#[tokio::test]
async fn a_new_secret_takes_over_while_the_old_one_still_signs() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let receiver = Receiver::start().await;
    let call = post(HOOKS).token(OPERATOR).json(&json!({"url": receiver.url}));
    let made = app.send(call.clone().key("once")).await;
    let again = app.send(call.clone().key("once")).await;
    assert_eq!(made.body, again.body, "a retry is told the same");
    let id = text(&made, "id");
    let old = text(&made, "secret");
    let uri = format!("{HOOKS}/{id}");
    let rotate = post(&format!("{uri}/rotate-secret")).token(OPERATOR);
    let rotated = app.send(rotate.clone().json(&json!({"overlap_hours": 2}))).await;
    assert_eq!(rotated.status, StatusCode::OK, "{rotated:?}");
    let new = text(&rotated, "secret");
    assert_ne!(old, new);
    let leader = Leader::begin(&app);
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    receiver.has_taken(1).await;
    let message = receiver.taken.lock()[0].clone();
    assert!(message.is_signed_with(&old) && message.is_signed_with(&new));
    app.clock.advance_ms(2 * 60 * 60 * 1_000);
    let anna = app.access("anna@example.com").await;
    app.book(&anna, &desks[0], "14:00", "15:00").await;
    receiver.has_taken(2).await;
    let message = receiver.taken.lock()[1].clone();
    assert!(!message.is_signed_with(&old) && message.is_signed_with(&new));
    leader.end().await;
    let too_long = app.send(rotate.json(&json!({"overlap_hours": 169}))).await;
    too_long.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn a_new_webhook_key_ends_the_old_secrets() {
    let app = Fixture::with_space().await;
    app.service.data_keys().add("the data key");
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let receiver = Receiver::start().await;
    let made = make(&app, json!({"url": receiver.url})).await;
    let rotate = post("/api/v1/cluster/rotate/webhook-key").token(OPERATOR);
    assert_eq!(app.send(rotate).await.body, json!({"webhooks": 1}));
    let renew = post(&format!("{HOOKS}/{}/rotate-secret", text(&made, "id")));
    let renewed = app.send(renew.token(OPERATOR).json(&json!({}))).await;
    let leader = Leader::begin(&app);
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    receiver.has_taken(1).await;
    let message = receiver.taken.lock()[0].clone();
    assert!(!message.is_signed_with(&text(&made, "secret")));
    assert!(message.is_signed_with(&text(&renewed, "secret")));
    leader.end().await;
}

#[tokio::test]
async fn webhooks_are_made_changed_and_removed_by_administrators() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let refused = post(HOOKS).token(&anna).json(&json!({"url": "https://example.com"}));
    app.send(refused).await.is_problem(403, "forbidden");
    for (body, pointer) in [
        (json!({"url": "example.com"}), "/url"),
        (json!({"url": "https://a:b@example.com"}), "/url"),
        (json!({"url": "https://exa\u{430}mple.com"}), "/url"),
        (json!({"url": "ftp://example.com"}), "/url"),
        (json!({"url": "https:///in"}), "/url"),
        (json!({"url": "https://example.com", "events": ["session_opened"]}), "/events"),
        (json!({"url": "https://example.com", "events": []}), "/events"),
        (json!({"url": "https://example.com", "space": "nowhere"}), "/space"),
        (json!({"url": "https://example.com", "secret": "mine"}), "/secret"),
    ] {
        let response = app.send(post(HOOKS).token(OPERATOR).json(&body)).await;
        response.is_problem(422, "invalid_fields");
        assert_eq!(response.body["errors"][0]["pointer"], pointer, "{response:?}");
    }
    // The operator has allowed this machine, and no other private address.
    let never = [
        "https://10.0.0.1/",
        "https://[::1]:8443/in",
        "https://2852039166/latest",
        "http://1.1.1.1/",
    ];
    for url in never {
        let call = post(HOOKS).token(OPERATOR).json(&json!({"url": url}));
        let response = app.send(call).await;
        response.is_problem(422, "invalid_fields");
        let error = &response.body["errors"][0];
        assert_eq!(error["pointer"], "/url", "{url}");
        assert_eq!(error["code"], "address_forbidden", "{url}");
    }
    let wanted = json!({"url": "https://EXAMPLE.com:443", "events": ["moved", "booked"]});
    let made = make(&app, wanted).await;
    assert_eq!(made.body["url"], "https://example.com/", "{made:?}");
    assert_eq!(made.body["events"], json!(["booked", "moved"]));
    let uri = format!("{HOOKS}/{}", text(&made, "id"));
    let elsewhere = patch(&uri).token(OPERATOR).json(&json!({"url": never[0]}));
    let elsewhere = app.send(elsewhere).await;
    elsewhere.is_problem(422, "invalid_fields");
    assert_eq!(elsewhere.body["errors"][0]["code"], "address_forbidden");
    let change = |body: Value| patch(&uri).token(OPERATOR).json(&body);
    let stale = change(json!({"enabled": false})).header("if-match", "\"v7\"");
    app.send(stale).await.is_problem(412, "version_mismatch");
    let changed = app.send(change(json!({"enabled": false, "events": null}))).await;
    assert_eq!(changed.body["state"], "paused", "{changed:?}");
    assert!(changed.body["events"].is_null());
    assert_eq!(changed.header("etag"), "\"v2\"");
    let nothing = app.send(change(json!({}))).await;
    assert_eq!(nothing.body["state"], "paused", "{nothing:?}");
    for number in 1..32 {
        make(&app, json!({"url": format!("https://example.com/{number}")})).await;
    }
    let more = post(HOOKS).token(OPERATOR).json(&json!({"url": "https://example.com"}));
    app.send(more).await.is_problem(409, "full");
    let page = app.send(get(&format!("{HOOKS}?limit=30")).token(OPERATOR)).await;
    let next = page.body["next_cursor"].as_str().expect("more");
    let rest = app.send(get(&format!("{HOOKS}?cursor={next}")).token(OPERATOR)).await;
    assert_eq!(rest.body["items"].as_array().map(Vec::len), Some(2), "{rest:?}");
    let gone = app.send(delete(&uri).token(OPERATOR)).await;
    assert_eq!(gone.status, StatusCode::NO_CONTENT, "{gone:?}");
    app.send(get(&uri).token(OPERATOR)).await.is_problem(404, "not_found");
    let audit = app.send(get("/api/v1/admin/audit?kind=webhook_removed").token(OPERATOR)).await;
    assert_eq!(audit.body["items"].as_array().map(Vec::len), Some(1), "{audit:?}");
}
