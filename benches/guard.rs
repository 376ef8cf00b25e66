//! Instruction counts of common operations, to catch performance regressions on a busy machine.
//!
//! `scripts/guard` runs each piece under valgrind, which counts the instructions inside
//! [`measured`] only, and compares them with `benches/guard.txt`. Run by hand, a piece takes its
//! time and says nothing.
//!
//! `guard PIECE TIMES`; without arguments it lists the pieces.

#![expect(clippy::print_stdout, reason = "a list of the pieces is what is asked for")]

use std::hint::black_box;
use std::sync::Arc;

use axum::Router;
use axum::body::{Body, Bytes, to_bytes};
use axum::http::{Request, StatusCode};
use mesto::node::BookingApp;
use mesto_booking::{Actor, Command, Outcome, decode_reply, values::format::NEWEST};
use mesto_raft::App;
use mesto_service::shared::{Limits, LocalReplica, ManualClock, Replica, SeededEntropy};
use mesto_service::use_cases::{MailQueue, PasswordCost};
use mesto_service::{Service, ServiceParts};
use mesto_storage::{Applied, DataDir, DataDirOptions, Log, LogOptions, State, StateOptions};
use serde_json::{Value, json};
use tower::ServiceExt;

mod support;

use support::Space;

/// Days with bookings in a young space, and in one with ten times as many.
const FEW_DAYS: u64 = 3;
const MANY_DAYS: u64 = 10 * FEW_DAYS;
/// Monday, 2 March 2026, 09:30 in Moscow.
const START_MS: u64 = 1_772_433_000_000;
const OPERATOR: &str = "operator-token-of-the-guard";
const DESKS: usize = 40;

type Work = Box<dyn FnMut()>;
/// A measured piece: its name and its setup function.
type Piece = (&'static str, fn() -> Work);

const PIECES: &[Piece] = &[
    ("apply-booking", || booking_among(FEW_DAYS)),
    ("apply-booking-among-many", || booking_among(MANY_DAYS)),
    ("apply-cancelling", cancelling),
    ("apply-booking-in-team-of-5", || booking_in_team(5)),
    ("apply-booking-in-team-of-500", || booking_in_team(500)),
    ("apply-booking-at-rate", booking_at_rate),
    ("apply-booking-on-disk", booking_on_disk),
    ("http-booking", || Node::new().booking()),
    ("http-refusal", || Node::new().refusal()),
    ("http-availability", || Node::new().looking_ahead()),
    ("http-availability-kept", || {
        Node::new().getting("/api/v1/spaces/guard/availability?date=2026-03-03")
    }),
    ("page-plan", || Node::new().getting("/spaces/guard?date=2026-03-03")),
];

fn main() {
    let arguments: Vec<String> =
        std::env::args().skip(1).filter(|argument| argument != "--bench").collect();
    let [name, times] = arguments.as_slice() else {
        for (name, _) in PIECES {
            println!("{name}");
        }
        return;
    };
    let (_, prepare) = PIECES.iter().find(|(piece, _)| piece == name).expect("the name of a piece");
    let mut work = prepare();
    // Run once first, so that one-time initialisation is not measured.
    work();
    measured(&mut work, times.parse().expect("a number of times"));
}

/// Valgrind counts what happens in here, found by its name.
#[inline(never)]
fn measured(work: &mut Work, times: u32) {
    for _ in 0..times {
        work();
    }
}

fn booking_among(days: u64) -> Work {
    let mut space = Space::booked_for(days);
    let mut n = 0;
    Box::new(move || {
        let bytes = space.create(n);
        n += 1;
        let reply = decode_reply(&space.submit(&bytes)).expect("a reply");
        assert!(reply.result.is_ok(), "{reply:?}");
    })
}

/// The same five members book, whatever the size of their team.
fn booking_in_team(members: usize) -> Work {
    let mut space = Space::booked_for(FEW_DAYS);
    space.form_team(members);
    booking_of_five(space)
}

/// The same five members book at a standard rate.
fn booking_at_rate() -> Work {
    let mut space = Space::booked_for(FEW_DAYS);
    space.set_rate();
    booking_of_five(space)
}

fn booking_of_five(mut space: Space) -> Work {
    let mut n = 0;
    Box::new(move || {
        let bytes = space.create(n / 5 * support::DESKS + n % 5);
        n += 1;
        let reply = decode_reply(&space.submit(&bytes)).expect("a reply");
        assert!(reply.result.is_ok(), "{reply:?}");
    })
}

fn cancelling() -> Work {
    let mut space = Space::booked_for(FEW_DAYS);
    let mut n = 0;
    Box::new(move || {
        let bytes = space.create(n);
        n += 1;
        let reply = decode_reply(&space.submit(&bytes)).expect("a reply");
        let Ok(Outcome::Booking(booking)) = reply.result else { panic!("refused: {reply:?}") };
        let command = Command::CancelBooking { booking: booking.id, expected_version: None };
        let bytes = space.envelope(Actor::Member(booking.user), command);
        black_box(space.submit(&bytes));
    })
}

/// The same decision over the store that nodes have, with all that was there before in sled.
fn booking_on_disk() -> Work {
    let mut space = Space::booked_for(FEW_DAYS);
    let path = tempfile::tempdir().expect("a temporary directory");
    let data = DataDir::open(path.path(), &DataDirOptions::default()).expect("the directory opens");
    let (log, log_writer) = Log::open(data.engine(), LogOptions::default()).expect("the log opens");
    let (state, mut writer) =
        State::open(data.engine(), &log, StateOptions::default()).expect("the state opens");
    let mut transaction = state.transaction();
    for (key, value) in space.store.iter() {
        transaction.put(key, value.to_vec());
    }
    let mut index = space.index;
    commit(&state, transaction, index);
    state.persist(Box::new(|result| {
        result.expect("the state is flushed to the disk");
    }));
    while writer.step() {}
    let mut n = 0;
    Box::new(move || {
        let _keep = (&path, &data, &log, &log_writer, &writer);
        index += 1;
        space.index = index;
        let bytes = space.create(n);
        n += 1;
        let mut transaction = state.transaction();
        let stamp = mesto_raft::Stamp { index, now_ms: Space::now().as_ms(), format: NEWEST };
        let reply =
            decode_reply(&BookingApp.apply(&mut transaction, stamp, &bytes)).expect("a reply");
        assert!(reply.result.is_ok(), "{reply:?}");
        commit(&state, transaction, index);
    })
}

fn commit(state: &State, transaction: mesto_storage::Transaction, index: u64) {
    let applied = Applied { index, now_ms: index, record: Vec::new() };
    state.commit(transaction, applied).expect("a commit succeeds");
}

/// A node in one process, with a space of forty desks and one member: the whole way of a request
/// but for sockets and consensus.
struct Node {
    runtime: tokio::runtime::Runtime,
    router: Router,
    token: String,
    desks: Vec<String>,
}

impl Node {
    fn new() -> Node {
        let runtime =
            tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        let clock = ManualClock::new(START_MS);
        let service = Service::new(ServiceParts {
            replica: Arc::new(LocalReplica::new(Arc::new(clock.clone()))) as Arc<dyn Replica>,
            clock: Arc::new(clock),
            entropy: Arc::new(SeededEntropy::new(1)),
            limits: Limits::default(),
            password_cost: PasswordCost::LEAST,
            operator_token: Some(OPERATOR.to_owned()),
            data_keys: Arc::default(),
            mail_queue: Arc::new(MailQueue::new(1)),
            callable_networks: Vec::new(),
        });
        let registry = prometheus_client::registry::Registry::default();
        let router = mesto_api::router(
            service,
            None,
            registry,
            mesto_api::ServerSettings::default(),
            mesto_pages::Site::default(),
        );
        let mut node = Node { runtime, router, token: OPERATOR.to_owned(), desks: Vec::new() };
        let space = node.send("PUT", "/api/v1/admin/spaces/guard", "space", &layout());
        let desks = space["halls"][0]["desks"].as_array().expect("desks");
        node.desks =
            desks.iter().map(|desk| desk["id"].as_str().expect("an id").to_owned()).collect();
        node.sign_in("member");
        node
    }

    fn sign_in(&mut self, name: &str) {
        let member =
            json!({"email": format!("{name}@example.com"), "password": "correct horse battery"});
        self.send("POST", "/api/v1/users", &format!("user-{name}"), &member);
        OPERATOR.clone_into(&mut self.token);
        let account = format!("/api/v1/admin/users/{name}@example.com");
        self.send("PATCH", &account, &format!("admit-{name}"), &json!({"admitted": true}));

        let session = self.send("POST", "/api/v1/sessions", &format!("session-{name}"), &member);
        let token = session["access_token"].as_str().expect("a token");
        token.clone_into(&mut self.token);
    }

    fn send(&self, method: &str, uri: &str, key: &str, body: &Value) -> Value {
        serde_json::from_slice(&self.answer(method, uri, key, body)).unwrap_or(Value::Null)
    }

    /// The body of an answer. To read it is no part of a piece.
    fn answer(&self, method: &str, uri: &str, key: &str, body: &Value) -> Bytes {
        let (status, body) = self.ask(method, uri, key, body);
        assert!(status.is_success(), "{method} {uri}: {status} {body:?}");
        body
    }

    fn ask(&self, method: &str, uri: &str, key: &str, body: &Value) -> (StatusCode, Bytes) {
        let request = Request::builder()
            .method(method)
            .uri(uri)
            .header("authorization", format!("Bearer {}", self.token))
            .header("content-type", "application/json")
            .header("idempotency-key", key);
        let body = if body.is_null() { Body::empty() } else { Body::from(body.to_string()) };
        let request = request.body(body).expect("a request");
        self.runtime.block_on(async {
            let response =
                self.router.clone().oneshot(request).await.expect("every request is answered");
            let status = response.status();
            let body = to_bytes(response.into_body(), 1 << 20).await.expect("the body ends");
            (status, body)
        })
    }

    fn getting(self, uri: &'static str) -> Work {
        Box::new(move || drop(black_box(self.answer("GET", uri, "none", &Value::Null))))
    }

    /// Each time another day, so that no answer is there already, for the months that have 28 days
    /// at least.
    fn looking_ahead(self) -> Work {
        let mut n = 0;
        Box::new(move || {
            let month = 4 + n / 28;
            let day = 1 + n % 28;
            let uri = format!("/api/v1/spaces/guard/availability?date=2026-{month:02}-{day:02}");
            drop(black_box(self.answer("GET", &uri, "none", &Value::Null)));
            n += 1;
        })
    }

    /// Each time another hour at another desk, for the four hundred hours to the end of the month.
    fn booking(self) -> Work {
        let mut n = 0;
        Box::new(move || {
            let day = 3 + n / 14;
            let hour = 8 + n % 14;
            let desk = &self.desks[n % DESKS];
            let body = json!({"desk": desk, "starts_at": format!("2026-03-{day:02}T{hour:02}:00:00+03:00")});
            self.answer("POST", "/api/v1/bookings", &format!("booking-{n}"), &body);
            n += 1;
        })
    }

    /// A desk that somebody else has, which is refused with others to be had.
    fn refusal(mut self) -> Work {
        let body = json!({"desk": self.desks[0], "starts_at": "2026-03-03T10:00:00+03:00"});
        self.answer("POST", "/api/v1/bookings", "first", &body);
        self.sign_in("latecomer");
        let mut n = 0;
        Box::new(move || {
            let (status, _) = self.ask("POST", "/api/v1/bookings", &format!("late-{n}"), &body);
            assert_eq!(status, StatusCode::CONFLICT);
            n += 1;
        })
    }
}

fn layout() -> Value {
    let desk = |n: usize| json!({"label": format!("D-{n}"), "x": n % 10 * 40, "y": n / 10 * 40});
    let desks: Vec<Value> = (0..DESKS).map(desk).collect();
    let day = json!([["08:00", "22:00"]]);
    json!({
        "slug": "guard", "name": "Guard", "time_zone": "Europe/Moscow", "slot_minutes": 60, "rules": {"days_ahead": 90},
        "opening_hours": {"mon": day, "tue": day, "wed": day, "thu": day, "fri": day, "sat": day, "sun": day},
        "halls": [{"name": "Main", "plan": {"width": 400, "height": 200}, "desks": desks}],
    })
}
