//! A node that is behind: it proposes through a leader, and applies only when made to catch up.
//!
//! It can stall, so that it never gets as far as it waits for, and lose its leader after some
//! writes.

use std::{
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicUsize, Ordering},
    },
    time::Duration,
};

use axum::http::StatusCode;
use bytes::Bytes;
use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::model::{DeskDraft, FloorPlan, HallDraft, Point, Role, SpaceDetails, User};
use mesto_booking::values::PasswordHash;
use mesto_booking::{Actor, Command, DedupKey, Envelope, Fingerprint, Store, decode_reply, query};
use mesto_service::shared::{
    ClusterView, Decided, Limits, LocalReplica, ManualClock, ProposeError, ReadError, Replica,
    SeededEntropy, ViewPosition,
};
use mesto_service::use_cases::{MailQueue, PasswordCost};
use mesto_service::{Service, ServiceParts};
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::sync::watch;

use super::accounts::erasure::member_with_501_bookings;
use super::fixture::{
    Fixture, MAIL_QUEUE_CAPACITY, OPERATOR, PASSWORD, START_MS, at, booking, delete, get, nevsky,
    patch, post, put,
};

struct Behind {
    leader: Arc<LocalReplica>,
    own: LocalReplica,
    waiting: Mutex<Vec<Bytes>>,
    /// Whether the node fails to reach an index that it waits for. A barrier still brings it up to
    /// date.
    stalled: AtomicBool,
    /// How many more proposals find a leader.
    proposals_left: AtomicUsize,
    /// The commands that enter the log just ahead of the next proposal.
    overtaking: Mutex<Vec<Command>>,
    unseen: AtomicUsize,
    /// The time by the other nodes' clocks, if they show this node's to be wrong.
    right_ms: Mutex<Option<u64>>,
}

impl Behind {
    async fn catch_up(&self) -> u64 {
        let waiting = std::mem::take(&mut *self.waiting.lock());
        for command in waiting {
            let decided = self.own.propose(command, Duration::ZERO, "behind").await;
            decided.expect("it has no fault");
        }
        *self.own.applied().borrow()
    }

    /// Changes the space's slots so that the leader knows and this node does not.
    async fn change_slots_unseen(&self, slot_minutes: u16) {
        let space = self.leader_sees(|store| query::space_by_id_or_slug(store, "nevsky"));
        let space = space.expect("the space is there");
        let command = Command::PutSpace {
            space: Some(space.id),
            details: SpaceDetails { slot_minutes, ..space.details },
            expected_revision: None,
        };
        self.unseen(command).await;
    }

    /// Has the operator do something that the leader knows of and this node does not.
    async fn unseen(&self, command: Command) {
        let number = self.unseen.fetch_add(1, Ordering::Relaxed);
        let mut dedup = [0xee; 16];
        dedup[..8].copy_from_slice(&number.to_be_bytes());
        let envelope = Envelope {
            step: Default::default(),
            month: Default::default(),
            timing: Default::default(),
            max_amount: Default::default(),
            dedup: DedupKey::Node(dedup),
            fingerprint: Fingerprint::of(&[]),
            actor: Actor::Operator,
            command,
            draw: None,
        };
        let decided = self.decide(Bytes::from(envelope.encode())).await;
        let reply = decode_reply(&decided.expect("it has no fault").reply).expect("a reply");
        assert!(reply.result.is_ok(), "{reply:?}");
    }

    async fn decide(&self, command: Bytes) -> Result<Decided, ProposeError> {
        self.waiting.lock().push(command.clone());
        self.leader.propose(command, Duration::ZERO, "behind").await
    }

    fn stall(&self) {
        self.stalled.store(true, Ordering::Relaxed);
    }

    fn lose_leader_after(&self, proposals: usize) {
        self.proposals_left.store(proposals, Ordering::Relaxed);
    }

    /// Runs `look` on the leader's state.
    fn leader_sees<T>(&self, look: impl FnOnce(&dyn Store) -> T) -> T {
        let mut look = Some(look);
        let mut seen = None;
        let read = self.leader.view(&mut |store, _| {
            if let Some(look) = look.take() {
                seen = Some(look(store));
            }
        });
        read.expect("a replica in memory can be read");
        seen.expect("the view was run")
    }

    fn user(&self, email: &str) -> User {
        let email = email.parse().expect("an address");
        self.leader_sees(|store| query::user_by_email(store, &email)).expect("there is such a user")
    }
}

impl Replica for Behind {
    fn propose<'a>(
        &'a self,
        command: Bytes,
        _deadline: Duration,
        _request_id: &'a str,
    ) -> BoxFuture<'a, Result<Decided, ProposeError>> {
        async move {
            let left = self.proposals_left.load(Ordering::Relaxed);
            let left = left.checked_sub(1).ok_or(ProposeError::NoLeader)?;
            self.proposals_left.store(left, Ordering::Relaxed);
            let overtaking = std::mem::take(&mut *self.overtaking.lock());
            for command in overtaking {
                self.unseen(command).await;
            }
            self.decide(command).await
        }
        .boxed()
    }

    fn read_barrier(&self, _deadline: Duration) -> BoxFuture<'_, Result<u64, ReadError>> {
        async move { Ok(self.catch_up().await) }.boxed()
    }

    fn wait_applied(
        &self,
        index: u64,
        _deadline: Duration,
    ) -> BoxFuture<'_, Result<(), ReadError>> {
        async move {
            if !self.stalled.load(Ordering::Relaxed) {
                self.catch_up().await;
            }
            let applied = *self.own.applied().borrow();
            (applied >= index).ok_or(ReadError::Timeout)
        }
        .boxed()
    }

    fn view(&self, f: &mut dyn FnMut(&dyn Store, ViewPosition)) -> Result<(), ReadError> {
        self.own.view(f)
    }

    fn applied(&self) -> watch::Receiver<u64> {
        self.own.applied()
    }

    fn staleness(&self) -> Option<Duration> {
        None
    }

    fn corrected_ms(&self, clock_ms: u64) -> u64 {
        self.right_ms.lock().unwrap_or(clock_ms)
    }

    fn cluster(&self) -> ClusterView {
        self.own.cluster()
    }
}

/// The fixture of the lagging node.
fn app() -> (Fixture, Arc<Behind>) {
    let clock = ManualClock::new(START_MS);
    let leader = Arc::new(LocalReplica::new(Arc::new(clock.clone())));
    let behind = Arc::new(Behind {
        leader: Arc::clone(&leader),
        own: LocalReplica::new(Arc::new(clock.clone())),
        waiting: Mutex::default(),
        stalled: AtomicBool::new(false),
        proposals_left: AtomicUsize::new(usize::MAX),
        overtaking: Mutex::default(),
        unseen: AtomicUsize::new(0),
        right_ms: Mutex::default(),
    });
    (seen_from(Arc::clone(&behind) as _, leader, clock, 2), behind)
}

/// The same cluster, seen from the leader. The node behind never gets to know what is done here.
fn ahead(app: &Fixture) -> Fixture {
    let leader = Arc::clone(&app.replica);
    seen_from(Arc::clone(&leader) as _, leader, app.clock.clone(), 3)
}

fn seen_from(
    node: Arc<dyn Replica>,
    leader: Arc<LocalReplica>,
    clock: ManualClock,
    seed: u64,
) -> Fixture {
    let mail_queue = Arc::new(MailQueue::new(MAIL_QUEUE_CAPACITY));
    let service = Service::new(ServiceParts {
        replica: node,
        clock: Arc::new(clock.clone()),
        entropy: Arc::new(SeededEntropy::new(seed)),
        limits: Limits::default(),
        password_cost: PasswordCost::LEAST,
        operator_token: Some(OPERATOR.to_owned()),
        data_keys: Arc::default(),
        mail_queue: Arc::clone(&mail_queue),
        callable_networks: Vec::new(),
    });
    let registry = prometheus_client::registry::Registry::default();
    let router = mesto_api::router(
        Arc::clone(&service),
        None,
        registry,
        mesto_api::ServerSettings::default(),
        mesto_pages::Site::default(),
    );
    Fixture { mail_queue, router, service, replica: leader, clock }
}

#[tokio::test]
async fn a_session_that_this_node_has_not_heard_of_yet_is_good() {
    let (app, _) = app();
    let token = app.member("anna@example.com").await;
    // Its own state is still without the session; a local read must not make it less signed in.
    let me = app.send(get("/api/v1/me?consistency=local").token(&token)).await;
    assert_eq!(me.status, StatusCode::OK, "{me:?}");
    let stale = "/api/v1/spaces?consistency=local&max_staleness_ms=60000";
    app.send(get(stale)).await.is_problem(503, "too_stale");
}

#[tokio::test]
async fn a_node_whose_clock_is_wrong_reads_by_the_time_of_the_others() {
    let (app, behind) = app();
    app.create_space().await;
    let token = app.member("anna@example.com").await;
    let day = || get("/api/v1/spaces/nevsky/availability?date=2026-03-03").token(&token);
    let before = app.send(day()).await;
    assert_eq!(before.status, StatusCode::OK, "{before:?}");
    *behind.right_ms.lock() = Some(START_MS);
    app.clock.advance_ms(365 * 86_400_000);
    assert_eq!(app.send(day()).await.body, before.body);
}

#[tokio::test]
async fn a_booking_by_a_schedule_that_has_changed_is_placed_again() {
    let (app, behind) = app();
    app.create_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    behind.change_slots_unseen(120).await;
    let booked = app.book(&token, &desks[0], "10:00", "12:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    assert_eq!(booked.body["slots"], 1, "one slot of the newest schedule");
    behind.change_slots_unseen(180).await;
    let refused = app.book(&token, &desks[0], "12:00", "14:00").await;
    refused.is_problem(422, "off_grid");
}

#[tokio::test]
async fn a_cancelled_booking_that_cannot_be_shown_is_not_said_to_be_uncancelled() {
    let (app, behind) = app();
    let token = app.member("anna@example.com").await;
    let me = app.send(get("/api/v1/me").token(&token)).await;
    assert_eq!(me.status, StatusCode::OK, "{me:?}");
    behind.stall();
    let ahead = ahead(&app);
    ahead.create_space().await;
    let desks = ahead.desks().await;
    let booked = ahead.book(&token, &desks[0], "10:00", "11:00").await;
    let uri = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));
    let cancel = || post(&format!("{uri}/cancel")).token(&token).key("k");
    let lost = app.send(cancel()).await;
    lost.is_problem(503, "outcome_unknown");
    assert_eq!(lost.body["outcome"], "unknown");
    let found = ahead.send(get(&uri).token(&token)).await;
    assert_eq!(found.body["status"], "cancelled", "it took effect");
    let again = ahead.send(cancel()).await;
    assert_eq!((again.status, &again.body), (StatusCode::OK, &found.body));
}

#[tokio::test]
async fn a_booking_is_shown_by_a_node_that_has_not_applied_it() {
    let (app, behind) = app();
    app.create_space().await;
    let token = app.member("anna@example.com").await;
    let desks = app.desks().await;
    behind.stall();
    let booked = app.book(&token, &desks[0], "10:00", "11:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    assert_eq!(booked.body["desk_label"], "A-1");
    assert!(booked.index() > *behind.own.applied().borrow());
}

#[tokio::test]
async fn a_space_that_was_put_in_part_is_not_said_to_be_untouched() {
    let (app, behind) = app();
    let put_it = || put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&nevsky());
    behind.lose_leader_after(0);
    let nothing = app.send(put_it()).await;
    nothing.is_problem(503, "no_leader");
    assert_eq!(nothing.body["outcome"], "not_applied");
    for steps in 1..=2 {
        behind.lose_leader_after(steps);
        let part = app.send(put_it()).await;
        part.is_problem(503, "outcome_unknown");
        assert_eq!(part.body["outcome"], "unknown");
    }
    behind.lose_leader_after(usize::MAX);
    behind.stall();
    let unseen = app.send(put_it()).await;
    unseen.is_problem(503, "outcome_unknown");
    assert_eq!(unseen.body["outcome"], "unknown");
    let index = *app.replica.applied().borrow();
    let whole = app.send(put_it()).await;
    assert_eq!(whole.status, StatusCode::OK, "{whole:?}");
    assert_eq!(*app.replica.applied().borrow(), index, "nothing was left to do");
}

#[tokio::test]
async fn opening_a_session_needs_the_signing_key_and_refresh_works_on_a_lagging_node() {
    let (app, behind) = app();
    app.register("anna@example.com").await;
    behind.stall();
    let body = json!({"email": "anna@example.com", "password": PASSWORD});
    let failed = app.send(post("/api/v1/sessions").json(&body)).await;
    failed.is_problem(503, "outcome_unknown");
    let anna = behind.user("anna@example.com").id;
    let sessions = behind.leader_sees(|store| query::sessions_of_user(store, anna));
    assert_eq!(sessions, [], "the key was missing, so none was opened");
    let signed_in = app.sign_in("anna@example.com").await;

    // Its own state is still without the session, and that is no reason to call the token unknown.
    let body = json!({"refresh_token": signed_in["refresh_token"]});
    let refresh = post("/api/v1/sessions/refresh").json(&body);
    let continued = app.send(refresh).await;
    assert_eq!(continued.status, StatusCode::CREATED, "{continued:?}");
}

#[tokio::test]
async fn an_account_that_was_erased_in_part_is_not_said_to_be_untouched() {
    let (app, behind) = app();
    let token = member_with_501_bookings(&app).await;
    behind.lose_leader_after(1);
    let part = app.send(delete("/api/v1/me").token(&token)).await;
    part.is_problem(503, "outcome_unknown");
    assert_eq!(part.body["outcome"], "unknown");
    let me = app.send(get("/api/v1/me").token(&token)).await;
    me.is_problem(401, "unauthenticated");
}

#[tokio::test]
async fn a_retry_by_address_finishes_an_erasure_that_broke_off() {
    let (app, behind) = app();
    member_with_501_bookings(&app).await;
    let erase = || {
        let request = delete("/api/v1/admin/users/anna@example.com").token(OPERATOR);
        request.header("idempotency-key", "erase-anna")
    };

    behind.lose_leader_after(1);
    app.send(erase()).await.is_problem(503, "outcome_unknown");

    behind.lose_leader_after(usize::MAX);
    let retried = app.send(erase()).await;
    assert!(retried.status.is_success(), "{retried:?}");

    let cancelled = behind.leader_sees(|store| query::head(store).totals.bookings_cancelled);
    assert_eq!(cancelled, 501);
}

#[tokio::test]
async fn a_role_that_was_taken_away_reads_nothing_and_one_that_was_given_counts_at_once() {
    let (app, behind) = app();
    app.create_space().await;
    let anna = app.member("anna@example.com").await;
    let boss = app.admin("boss@example.com").await;
    let desks = app.desks().await;
    let booked = app.book(&anna, &desks[0], "10:00", "11:00").await;
    let uri = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));
    let seen = app.send(get(&uri).token(&boss)).await;
    assert_eq!(seen.status, StatusCode::OK, "{seen:?}");
    let role = |role| Command::SetRoleOf { user: behind.user("boss@example.com").id, role };

    behind.unseen(role(Role::Member)).await;
    app.send(get(&uri).token(&boss)).await.is_problem(404, "not_found");
    behind.unseen(role(Role::Admin)).await;
    let mut body = booking(&desks[1], "10:00", "11:00");
    body["user"] = json!(behind.user("anna@example.com").id.to_string());
    // Nothing has told this node of the role; the state machine knows it, and gets as far as a
    // later rule.
    let refused = app.send(post("/api/v1/bookings").token(&boss).json(&body)).await;
    refused.is_problem(409, "user_already_booked");
    behind.unseen(role(Role::Member)).await;
    let move_it = json!({"starts_at": at("12:00")});
    let moved = patch(&uri).token(&boss).json(&move_it);
    app.send(moved).await.is_problem(404, "not_found");
    behind.unseen(role(Role::Admin)).await;
    let put_it = put("/api/v1/admin/spaces/nevsky").token(&boss).json(&nevsky());
    assert_eq!(app.send(put_it.clone()).await.status, StatusCode::OK);
    behind.unseen(role(Role::Member)).await;
    app.send(put_it).await.is_problem(403, "forbidden");
}

#[tokio::test]
async fn role_is_not_given_to_a_new_holder_of_the_address() {
    let (app, behind) = app();
    app.register("anna@example.com").await;
    let id = behind.user("anna@example.com").id;
    let hash = "$argon2id$v=19$m=8,t=1,p=1$c2FsdHNhbHQ$aGFzaGhhc2g";
    *behind.overtaking.lock() = vec![
        Command::DeleteUser { user: id },
        Command::RegisterUser {
            email: "anna@example.com".parse().expect("an address"),
            display_name: None,
            password_hash: PasswordHash::new(hash.to_owned()).expect("a hash"),
            invite: None,
        },
    ];
    let role = put(&format!("/api/v1/admin/users/{id}/role"))
        .token(OPERATOR)
        .json(&json!({"role": "admin"}));
    app.send(role).await.is_problem(404, "not_found");
    let other = behind.user("anna@example.com");
    assert_ne!(other.id, id);
    assert_eq!(other.role, Role::Member);
}

#[tokio::test]
async fn a_hall_and_a_desk_that_someone_makes_in_between_are_not_made_twice() {
    made_in_between("Main", "A-5").await;
    made_in_between("MAIN", "a-5").await;
}

async fn made_in_between(hall: &str, label: &str) {
    let (app, behind) = app();
    let mut document = nevsky();
    let halls = document["halls"].take();
    document["halls"] = json!([]);
    let put_it = |body: &Value| put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(body);
    assert_eq!(app.send(put_it(&document)).await.status, StatusCode::CREATED);
    let space = behind
        .leader_sees(|store| query::space_by_id_or_slug(store, "nevsky"))
        .expect("the space is there");
    let draft = HallDraft {
        name: hall.parse().expect("a name"),
        plan: FloorPlan { width: 400, height: 200, walls: Vec::new(), labels: Vec::new() },
        zones: Vec::new(),
    };
    *behind.overtaking.lock() = vec![Command::PutHall {
        space: space.id,
        hall: None,
        draft,
        expected_version: None,
        names_seen: Default::default(),
    }];
    document["halls"] = halls;
    let response = app.send(put_it(&document)).await;
    assert_eq!(response.status, StatusCode::OK, "{:?}", response.body);
    let main = &response.body["halls"][0];
    assert_eq!(response.body["halls"].as_array().map(Vec::len), Some(2));
    assert_eq!(main["zones"].as_array().map(Vec::len), Some(2), "{main}");

    let halls = behind.leader_sees(|store| query::halls(store, space.id));
    let main = halls.first().expect("the hall is there");
    let desk = DeskDraft::new(label.parse().expect("a label"), Point { x: 5, y: 5 });
    *behind.overtaking.lock() = vec![Command::PutDesks {
        hall: main.id,
        desks: vec![desk],
        names_seen: Default::default(),
    }];
    let desks = document["halls"][0]["desks"].as_array_mut();
    desks.expect("desks").push(json!({"label": "A-5", "x": 7, "y": 7}));
    let response = app.send(put_it(&document)).await;
    assert_eq!(response.status, StatusCode::OK, "{:?}", response.body);
    let desks = &response.body["halls"][0]["desks"];
    assert_eq!(desks.as_array().map(Vec::len), Some(5), "{desks}");
    assert_eq!((&desks[4]["label"], &desks[4]["x"]), (&json!(label), &json!(7)));

    *behind.overtaking.lock() = vec![Command::PutHall {
        space: space.id,
        hall: None,
        draft: HallDraft {
            name: "Roof".parse().expect("a name"),
            plan: main.plan.clone(),
            zones: Vec::new(),
        },
        expected_version: None,
        names_seen: Default::default(),
    }];
    let roof = json!({"name": "roof", "plan": {"width": 9, "height": 9}});
    let create = post("/api/v1/admin/spaces/nevsky/halls").token(OPERATOR);
    app.send(create.json(&roof)).await.is_problem(409, "name_taken");
}

#[tokio::test]
async fn a_space_that_someone_makes_in_between_is_changed_by_a_put_and_refuses_a_post() {
    for is_put in [true, false] {
        let (app, behind) = app();
        app.create_space().await;
        let details = behind
            .leader_sees(|store| query::space_by_id_or_slug(store, "nevsky"))
            .expect("the space is there")
            .details;
        *behind.overtaking.lock() = vec![Command::PutSpace {
            space: None,
            details: SpaceDetails { slug: "arbat".parse().expect("a slug"), ..details },
            expected_revision: None,
        }];
        let mut document = nevsky();
        document["slug"] = "arbat".into();
        let call =
            if is_put { put("/api/v1/admin/spaces/arbat") } else { post("/api/v1/admin/spaces") };
        let call = call.token(OPERATOR).key("lay-out").json(&document);
        let response = app.send(call.clone()).await;
        let again = app.send(call).await;
        assert_eq!((again.status, &again.body["code"]), (response.status, &response.body["code"]));
        if is_put {
            assert_eq!(response.status, StatusCode::OK, "{:?}", response.body);
            assert_eq!(again.body, response.body);
            assert_eq!(response.body["halls"].as_array().map(Vec::len), Some(2));
        } else {
            response.is_problem(409, "slug_taken");
        }
    }
}

/// The first attempt loses a race with another change. The idempotency key finds the result of the
/// second, although the space has been renamed since.
#[tokio::test]
async fn a_space_is_renamed_at_the_second_try_and_a_retry_is_told_so() {
    let (app, behind) = app();
    app.create_space().await;
    let space = behind.leader_sees(|store| query::space_by_id_or_slug(store, "nevsky"));
    let space = space.expect("the space is there");
    *behind.overtaking.lock() = vec![Command::PutSpace {
        space: Some(space.id),
        details: SpaceDetails { slot_minutes: 30, ..space.details },
        expected_revision: None,
    }];
    let rename = patch("/api/v1/admin/spaces/nevsky")
        .token(OPERATOR)
        .key("rename")
        .json(&json!({"slug": "fontanka"}));
    let renamed = app.send(rename.clone()).await;
    assert_eq!(renamed.status, StatusCode::OK, "{renamed:?}");
    assert_eq!(
        (&renamed.body["slug"], &renamed.body["slot_minutes"]),
        (&json!("fontanka"), &json!(30))
    );
    let retried = app.send(rename).await;
    assert_eq!((retried.status, &retried.body), (StatusCode::OK, &renamed.body));
}

#[tokio::test]
async fn a_layout_that_broke_off_is_finished_under_its_key_and_answered_as_new() {
    for is_put in [true, false] {
        let (app, behind) = app();
        let call = |body: &Value| {
            let call = if is_put {
                put("/api/v1/admin/spaces/nevsky")
            } else {
                post("/api/v1/admin/spaces")
            };
            call.token(OPERATOR).key("lay-out").json(body)
        };
        behind.lose_leader_after(2);
        let broken = app.send(call(&nevsky())).await;
        broken.is_problem(503, "outcome_unknown");
        behind.lose_leader_after(usize::MAX);
        let made = app.send(call(&nevsky())).await;
        assert_eq!(made.status, StatusCode::CREATED, "{:?}", made.body);
        let mut changed = nevsky();
        changed["halls"][0]["desks"][0]["active"] = false.into();
        let reused = app.send(call(&changed)).await;
        reused.is_problem(422, "idempotency_key_reused");
        // A late retry does not undo a change made in between.
        let other = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
        let other = app.send(other.json(&changed)).await;
        assert_eq!(other.status, StatusCode::OK);
        let again = app.send(call(&nevsky())).await;
        assert_eq!((again.status, &again.body), (StatusCode::CREATED, &other.body));
    }
}
