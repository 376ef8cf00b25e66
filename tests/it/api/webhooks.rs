//! Webhooks: delivery over HTTP across changes of leader, and SSRF protection.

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
use mesto_booking::{
    ids::MessageId,
    webhooks::{MAX_ATTEMPTS, MAX_RETRY_MS, Trouble},
};
use mesto_service::webhooks::{
    HttpWebhookClient, Post, Resolve, Signed, SystemResolver, WebhookClient,
    dispatcher::Dispatcher, ssrf::could_ever_call,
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
    /// What it answers first; then 204.
    responses: Arc<Mutex<VecDeque<StatusCode>>>,
    /// After how many messages it takes one and never answers.
    hang_after: Arc<Mutex<Option<usize>>>,
}

/// What it was told.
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
        let key = STANDARD
            .decode(secret.strip_prefix("whsec_").expect("the prefix"))
            .expect("Base64");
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
        let dispatcher = Dispatcher {
            service: Arc::clone(&app.service),
            client: Arc::new(client),
        };
        let task = tokio::spawn(dispatcher.run(stopped));
        Self { stop, task }
    }

    /// As a signal stops it: what is under way is finished.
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
        let response = app
            .send(get(&format!("{HOOKS}/{id}")).token(OPERATOR))
            .await;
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
async fn what_happens_is_told_in_order_and_signed_by_the_convention() {
    let app = Fixture::with_space().await;
    let (anna, desks) = (app.member("anna@example.com").await, app.desks().await);
    let receiver = Receiver::start().await;
    // What was before is not told.
    app.book(&anna, &desks[1], "08:00", "09:00").await;
    let wanted = json!({"url": receiver.url, "space": "nevsky"});
    let made = make(&app, wanted).await;
    let (id, secret) = (text(&made, "id"), text(&made, "secret"));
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
    // A secret is shown once, and not in what is looked at later.
    let seen = app.send(get(HOOKS).token(OPERATOR)).await;
    assert!(!seen.text.contains("whsec_"), "{seen:?}");
}

#[tokio::test]
async fn a_leader_that_dies_loses_nothing_and_repeats_under_the_same_id() {
    let app = Fixture::with_space().await;
    let (anna, desks) = (app.member("anna@example.com").await, app.desks().await);
    let receiver = Receiver::start().await;
    let id = text(&make(&app, json!({"url": receiver.url})).await, "id");
    let mut wanted = Vec::new();
    for hour in 10..19 {
        let (from, to) = (format!("{hour}:00"), format!("{}:00", hour + 1));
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
    assert_eq!(
        before,
        9 + 2 + 3,
        "the first five went before they were decided"
    );
    for copies in bodies.values() {
        assert!(copies.windows(2).all(|pair| pair[0].body == pair[1].body));
    }
}

#[tokio::test]
async fn a_receiver_that_takes_nothing_is_tried_again_and_then_no_more() {
    let app = Fixture::with_space().await;
    let (anna, desks) = (app.member("anna@example.com").await, app.desks().await);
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
    receiver
        .responses
        .lock()
        .extend([unavailable; MAX_ATTEMPTS as usize]);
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
async fn what_was_delivered_can_be_had_again_and_a_ping_at_any_time() {
    let app = Fixture::with_space().await;
    let (anna, desks) = (app.member("anna@example.com").await, app.desks().await);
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
    assert_eq!(
        (ping.kind(), ping.id()),
        ("ping".to_owned(), text(&pinged, "message"))
    );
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
    let (anna, desks) = (app.member("anna@example.com").await, app.desks().await);
    let receiver = Receiver::start().await;
    let call = post(HOOKS)
        .token(OPERATOR)
        .json(&json!({"url": receiver.url}));
    let made = app.send(call.clone().key("once")).await;
    let again = app.send(call.clone().key("once")).await;
    assert_eq!(made.body, again.body, "a retry is told the same");
    let (id, old) = (text(&made, "id"), text(&made, "secret"));
    let uri = format!("{HOOKS}/{id}");
    let rotate = post(&format!("{uri}/rotate-secret")).token(OPERATOR);
    let rotated = app
        .send(rotate.clone().json(&json!({"overlap_hours": 2})))
        .await;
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
    let (anna, desks) = (app.member("anna@example.com").await, app.desks().await);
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
    let refused = post(HOOKS)
        .token(&anna)
        .json(&json!({"url": "https://example.com"}));
    app.send(refused).await.is_problem(403, "forbidden");
    for (body, pointer) in [
        (json!({"url": "example.com"}), "/url"),
        (json!({"url": "https://a:b@example.com"}), "/url"),
        (json!({"url": "https://exa\u{430}mple.com"}), "/url"),
        (json!({"url": "ftp://example.com"}), "/url"),
        (json!({"url": "https:///in"}), "/url"),
        (
            json!({"url": "https://example.com", "events": ["registered"]}),
            "/events",
        ),
        (
            json!({"url": "https://example.com", "events": []}),
            "/events",
        ),
        (
            json!({"url": "https://example.com", "space": "nowhere"}),
            "/space",
        ),
        (
            json!({"url": "https://example.com", "secret": "mine"}),
            "/secret",
        ),
    ] {
        let response = app.send(post(HOOKS).token(OPERATOR).json(&body)).await;
        response.is_problem(422, "invalid_fields");
        assert_eq!(
            response.body["errors"][0]["pointer"], pointer,
            "{response:?}"
        );
    }
    // The operator has named this machine, and nothing else of what is not public.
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
    let changed = app
        .send(change(json!({"enabled": false, "events": null})))
        .await;
    assert_eq!(changed.body["state"], "paused", "{changed:?}");
    assert!(changed.body["events"].is_null());
    assert_eq!(changed.header("etag"), "\"v2\"");
    let nothing = app.send(change(json!({}))).await;
    assert_eq!(nothing.body["state"], "paused", "{nothing:?}");
    for number in 1..32 {
        make(
            &app,
            json!({"url": format!("https://example.com/{number}")}),
        )
        .await;
    }
    let more = post(HOOKS)
        .token(OPERATOR)
        .json(&json!({"url": "https://example.com"}));
    app.send(more).await.is_problem(409, "full");
    let page = app
        .send(get(&format!("{HOOKS}?limit=30")).token(OPERATOR))
        .await;
    let next = page.body["next_cursor"].as_str().expect("more");
    let rest = app
        .send(get(&format!("{HOOKS}?cursor={next}")).token(OPERATOR))
        .await;
    assert_eq!(
        rest.body["items"].as_array().map(Vec::len),
        Some(2),
        "{rest:?}"
    );
    let gone = app.send(delete(&uri).token(OPERATOR)).await;
    assert_eq!(gone.status, StatusCode::NO_CONTENT, "{gone:?}");
    app.send(get(&uri).token(OPERATOR))
        .await
        .is_problem(404, "not_found");
    let audit = app
        .send(get("/api/v1/admin/audit?kind=webhook_removed").token(OPERATOR))
        .await;
    assert_eq!(
        audit.body["items"].as_array().map(Vec::len),
        Some(1),
        "{audit:?}"
    );
}

/// Answers one list of addresses after the other.
#[derive(Debug)]
struct ScriptedResolver {
    responses: Mutex<VecDeque<Vec<&'static str>>>,
    asked: AtomicUsize,
}

impl ScriptedResolver {
    fn new(responses: &[&[&'static str]]) -> Arc<Self> {
        Arc::new(Self {
            responses: Mutex::new(responses.iter().map(|list| list.to_vec()).collect()),
            asked: AtomicUsize::new(0),
        })
    }
}

impl Resolve for ScriptedResolver {
    fn resolve<'a>(&'a self, _host: &'a str) -> BoxFuture<'a, io::Result<Vec<IpAddr>>> {
        self.asked.fetch_add(1, Ordering::Relaxed);
        let next = self.responses.lock().pop_front();
        let next = next.ok_or_else(|| io::Error::from(io::ErrorKind::NotFound));
        let parsed = next.map(|list| {
            let parse = |text: &str| text.parse().expect("an address");
            list.into_iter().map(parse).collect()
        });
        async move { parsed }.boxed()
    }
}

fn to(url: &str) -> Post {
    Post {
        id: MessageId::assigned(1, 0),
        url: url.parse().expect("a URL"),
        body: "{}".to_owned(),
        signed: Signed {
            at_s: 1,
            signature: "v1,".to_owned(),
        },
    }
}

#[tokio::test]
async fn only_checked_addresses_are_called() {
    let receiver = Receiver::start().await;
    let port = receiver
        .url
        .split([':', '/'])
        .nth(4)
        .expect("a port")
        .to_owned();
    // However an address of this machine is written, nobody calls it who was not told to.
    let strict = client(&[], Arc::new(SystemResolver));
    for host in [
        "127.0.0.1",
        "localhost",
        "127.1",
        "0x7f000001",
        "2130706433",
        "0177.0.0.1",
        "0.0.0.0",
        "[::ffff:127.0.0.1]",
        "[::ffff:7f00:1]",
    ] {
        for scheme in ["http", "https"] {
            let post = to(&format!("{scheme}://{host}:{port}/"));
            let response = strict.deliver(&post).await;
            assert_eq!(
                response,
                Err(Trouble::Forbidden.into()),
                "{scheme}://{host}"
            );
        }
    }
    // Hosts other than the test's receiver go to the check alone, so that a broken client cannot call them.
    let passes = |url: &str| could_ever_call(&[], &url.parse().expect("a URL"));
    for host in [
        "[::1]",
        "[::]",
        "169.254.169.254",
        "10.0.0.1",
        "[fd00:ec2::254]",
    ] {
        assert!(
            !passes(&format!("http://{host}/")) && !passes(&format!("https://{host}/")),
            "{host}"
        );
    }
    assert!(!passes("http://1.1.1.1/"), "plain HTTP to a public address");
    // A name is as good as what it leads to, at the moment of the call and not before: it is asked for once.
    let rebinding = ScriptedResolver::new(&[&["127.0.0.1", "::ffff:127.0.0.1"], &["127.0.0.1"]]);
    let only_one = client(&["127.0.0.2"], Arc::clone(&rebinding) as _);
    let url = format!("http://rebind.example:{port}/");
    assert_eq!(
        only_one.deliver(&to(&url)).await,
        Err(Trouble::Forbidden.into())
    );
    assert_eq!(rebinding.asked.load(Ordering::Relaxed), 1);
    assert_eq!(
        only_one.deliver(&to(&url)).await,
        Err(Trouble::Forbidden.into())
    );
    let unknown = only_one.deliver(&to(&url)).await;
    assert_eq!(unknown, Err(Trouble::Unresolved.into()));
    assert!(receiver.taken.lock().is_empty());
    // Of several addresses that one is called that may be.
    // This one would accept the connection and never answer.
    let _forbidden = TcpListener::bind(format!("127.0.0.2:{port}"))
        .await
        .expect("the same port");
    let several = ScriptedResolver::new(&[&["127.0.0.2", "127.0.0.1"]]);
    let loopback = client(&["127.0.0.1"], several);
    assert_eq!(loopback.deliver(&to(&url)).await, Ok(()));
    assert_eq!(
        receiver.taken.lock()[0].header("host"),
        format!("rebind.example:{port}")
    );
}

#[tokio::test]
async fn an_address_that_says_nothing_leaves_time_for_the_next() {
    let receiver = Receiver::start().await;
    let url = receiver.url.parse::<url::Url>().expect("a URL");
    let port = url.port().expect("a port");
    // Who accepts nothing and has a full queue lets whoever calls wait.
    let silent = TcpSocket::new_v4().expect("a socket");
    let address = SocketAddr::from(([127, 0, 0, 2], port));
    silent.bind(address).expect("the same port");
    let _silent = silent.listen(0).expect("a listener");
    let mut queue = Vec::new();
    let moment = Duration::from_millis(200);
    while let Ok(called) = tokio::time::timeout(moment, TcpStream::connect(address)).await {
        queue.push(called.expect("a place in the queue"));
    }
    let both = ScriptedResolver::new(&[&["127.0.0.2", "127.0.0.1"]]);
    let client = client(&["127.0.0.0/8"], both);
    let post = to(&format!("http://two.example:{port}/"));
    assert_eq!(client.deliver(&post).await, Ok(()));
}

#[tokio::test]
async fn a_redirect_is_not_followed_and_a_dead_end_is_told_apart() {
    let receiver = Receiver::start().await;
    let client = client(&["127.0.0.1"], Arc::new(SystemResolver));
    for status in [StatusCode::FOUND, StatusCode::PERMANENT_REDIRECT] {
        receiver.responses.lock().push_back(status);
        let response = client.deliver(&to(&receiver.url)).await;
        let status = status.as_u16();
        assert_eq!(response, Err(Trouble::Answered { status }.into()));
        assert!(receiver.taken.lock().is_empty());
    }
    let free = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let port = free.local_addr().expect("an address").port();
    drop(free);
    let nobody = client
        .deliver(&to(&format!("http://127.0.0.1:{port}/")))
        .await;
    assert_eq!(nobody, Err(Trouble::Unreachable.into()));
    // Who speaks no TLS is not spoken to without it.
    let bare = receiver.url.replace("http://", "https://");
    assert_eq!(client.deliver(&to(&bare)).await, Err(Trouble::Tls.into()));
    assert_eq!(client.deliver(&to(&receiver.url)).await, Ok(()));
}

/// Answers the first request of each connection with `response`, and closes the connection when more arrives. Returns its address.
async fn raw_receiver(response: Vec<u8>) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("an address");
    tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            // The body of every request is `{}`.
            while !response.is_empty() && stream.read_u8().await.is_ok_and(|byte| byte != b'}') {}
            let _ = stream.write_all(&response).await;
            let _ = stream.read_u8().await;
        }
    });
    address
}

#[tokio::test]
async fn a_closed_connection_is_a_failure_only_if_it_was_new() {
    let client = client(&["127.0.0.1"], Arc::new(SystemResolver));
    let once = raw_receiver(b"HTTP/1.1 204 No Content\r\n\r\n".to_vec()).await;
    for _ in 0..3 {
        assert_eq!(
            client.deliver(&to(&format!("http://{once}/"))).await,
            Ok(())
        );
    }
    let never = raw_receiver(Vec::new()).await;
    for (scheme, trouble) in [("http", Trouble::Unreachable), ("https", Trouble::Tls)] {
        let post = to(&format!("{scheme}://{never}/"));
        assert_eq!(client.deliver(&post).await, Err(trouble.into()));
    }
}

#[tokio::test]
async fn a_response_body_that_never_ends_does_not_fail_a_delivery() {
    let client = client(&["127.0.0.1"], Arc::new(SystemResolver));
    for bytes in [1, 1 << 20] {
        let head = b"HTTP/1.1 200 OK\r\ncontent-length: 999999999\r\n\r\n";
        let endless = raw_receiver([head.to_vec(), vec![b'x'; bytes]].concat()).await;
        assert_eq!(
            client.deliver(&to(&format!("http://{endless}/"))).await,
            Ok(())
        );
    }
}

#[tokio::test]
async fn retry_after_is_read_in_seconds_and_as_a_date() {
    let client = client(&["127.0.0.1"], Arc::new(SystemResolver));
    let date = "date: Sun, 06 Nov 1994 07:49:37 GMT\r\n";
    for (other, value, wait_ms) in [
        ("", "3600", Some(3_600_000)),
        ("", "99999999999999999999999", Some(u64::MAX)),
        (date, "Sun, 06 Nov 1994 08:49:37 GMT", Some(3_600_000)),
        (date, "Sunday, 06-Nov-94 08:49:37 GMT", Some(3_600_000)),
        (date, "Sun Nov  6 08:49:37 1994", Some(3_600_000)),
        (date, "Sun, 06 Nov 1994 06:00:00 GMT", Some(0)),
        // The request is signed at second 1.
        ("", "Thu, 01 Jan 1970 00:01:01 GMT", Some(60_000)),
        ("", "-5", None),
        ("", "soon", None),
    ] {
        let address = raw_receiver(too_many_requests(other, value)).await;
        let result = client.deliver(&to(&format!("http://{address}/"))).await;
        assert_eq!(result.expect_err("429").retry_after_ms, wait_ms, "{value}");
    }
}

fn too_many_requests(other_headers: &str, retry_after: &str) -> Vec<u8> {
    let head = "HTTP/1.1 429 Too Many Requests\r\ncontent-length: 0\r\nconnection: close\r\n";
    format!("{head}{other_headers}retry-after: {retry_after}\r\n\r\n").into_bytes()
}

#[tokio::test]
async fn retry_after_delays_the_next_attempt_within_a_bound() {
    let app = Fixture::with_space().await;
    let leader = Leader::begin(&app);
    for (value, seconds) in [
        ("3600", 3_600..=3_600),
        ("31536000", 43_200..=43_200),
        ("0", 5..=7),
    ] {
        let address = raw_receiver(too_many_requests("", value)).await;
        let id = text(
            &make(&app, json!({"url": format!("http://{address}/")})).await,
            "id",
        );
        app.send(post(&format!("{HOOKS}/{id}/ping")).token(OPERATOR))
            .await;
        let seen = settled(&app, &id, "a failure", |hook| {
            hook["failing"]["status"] == 429
        })
        .await;
        let second = |field: &str| {
            let at = seen["failing"][field].as_str().expect("a time");
            at.parse::<jiff::Timestamp>().expect("a time").as_second()
        };
        let wait = second("retry_at") - second("tried_at");
        assert!(seconds.contains(&wait), "{value}: {seen}");
    }
    leader.end().await;
}
