//! Booking emails: what is sent, and the outbox across changes of leader.

mod branding;
pub(crate) mod calendar_app;
pub(crate) mod calendars;
mod contents;
mod floods;
mod guests;
mod invitations;
pub(crate) mod mock_server;
mod oauth;
mod outages;
mod smtp;
mod smtp_reports;
mod token_emails;

use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
    time::Duration,
};

use axum::http::StatusCode;
use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::model::MailFailure;
use mesto_service::shared::Fault;
use mesto_service::tasks::mail::mailer::Mailer;
use mesto_service::use_cases::{Email, SendError, StatedOrigin, Transport};
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::{sync::watch, task::JoinHandle};

use super::fixture::{
    Fixture, OPERATOR, PASSWORD, START_MS, at, delete, get, nevsky, patch, post, put,
};
use crate::pages::admin::admin;

/// A transport that returns its queued errors first, and then accepts emails.
#[derive(Debug, Default)]
pub(crate) struct MockTransport {
    pub(crate) taken: Mutex<Vec<Email>>,
    pub(crate) responses: Mutex<VecDeque<SendError>>,
    /// How many emails are taken before one is taken and no answer is ever given.
    hang_after: Mutex<Option<usize>>,
}

impl Transport for MockTransport {
    fn send<'a>(&'a self, mail: &'a Email) -> BoxFuture<'a, Result<(), SendError>> {
        async move {
            if let Some(response) = self.responses.lock().pop_front() {
                return Err(response);
            }
            self.taken.lock().push(mail.clone());
            let hangs = *self.hang_after.lock() == Some(self.taken.lock().len());
            if hangs {
                std::future::pending::<()>().await;
            }
            Ok(())
        }
        .boxed()
    }
}

/// A node that leads, as far as mail goes.
pub(crate) struct Leader {
    stop: watch::Sender<bool>,
    task: JoinHandle<()>,
}

impl Leader {
    pub(crate) fn begin(app: &Fixture, transport: Arc<dyn Transport>) -> Self {
        let (stop, stopped) = watch::channel(false);
        let mailer = Mailer {
            service: Arc::clone(&app.service),
            token_transport: Arc::clone(&transport),
            transport,
            origin: StatedOrigin {
                sender: "mesto@example.com".to_owned(),
                public_url: "https://mesto.example/".to_owned(),
            },
            emails_per_second: 10_000,
        };
        let task = tokio::spawn(mailer.run(stopped));
        Self { stop, task }
    }

    /// Stops the mailer as a signal would: work in progress is finished.
    pub(crate) async fn end(self) {
        self.stop.send_replace(true);
        self.task.await.expect("a mailer ends by itself");
    }

    /// As a power cut does.
    async fn die(self) {
        self.task.abort();
        assert!(self.task.await.expect_err("it was aborted").is_cancelled());
    }
}

/// Waits for something, with a deadline.
pub(crate) async fn until(what: &str, mut holds: impl FnMut() -> bool) {
    for _ in 0..1_000 {
        if holds() {
            return;
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    panic!("{what} did not come about");
}

/// Lets time pass, for tasks and on the node's clock.
async fn pass(app: &Fixture, seconds: u64) {
    for _ in 0..seconds {
        app.clock.advance_ms(1_000);
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}

async fn metric(app: &Fixture, name: &str) -> u64 {
    let text = app.send(get("/metrics")).await.text;
    let value = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    value.expect("the metric").parse().expect("a number")
}

async fn outbox(app: &Fixture) -> Value {
    let response = app.send(get("/api/v1/admin/outbox").token(OPERATOR)).await;
    assert_eq!(response.status, StatusCode::OK, "{response:?}");
    response.body
}

/// Waits until the mail has been processed, and the outbox has `waiting` waiting and `dead` failed
/// emails.
pub(crate) async fn settled(app: &Fixture, waiting: u64, dead: u64) -> Value {
    for _ in 0..1_000 {
        let state = outbox(app).await;
        if (&state["waiting"], &state["dead"]) == (&json!(waiting), &json!(dead)) {
            return state;
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    panic!("{:?}", outbox(app).await);
}

#[tokio::test(start_paused = true)]
async fn booking_change_and_cancellation_each_send_one_email() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let russian = put("/api/v1/me/notifications").token(&anna);
    let chosen = app.send(russian.json(&json!({"language": "ru", "changed": false}))).await;
    assert_eq!(chosen.status, StatusCode::OK, "{chosen:?}");
    let booked = app.book(&anna, &desks[0], "10:00", "12:00").await;
    let id = booked.body["id"].as_str().expect("an id").to_owned();
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    until("the first email", || transport.taken.lock().len() == 1).await;

    let uri = format!("/api/v1/bookings/{id}");
    let moved = patch(&uri).token(&anna).json(&json!({"starts_at": at("15:00")}));
    assert_eq!(app.send(moved).await.status, StatusCode::OK);
    let admin = app.admin("root@example.com").await;
    let all = json!({
        "space": "nevsky", "starts_at": at("08:00"), "ends_at": at("22:00"), "notice": "Протекла крыша.",
    });
    let cancel = post("/api/v1/admin/bookings/cancel").token(&admin);
    let cancelled = app.send(cancel.json(&all)).await;
    assert_eq!(cancelled.status, StatusCode::OK, "{cancelled:?}");
    until("the second email", || transport.taken.lock().len() == 2).await;
    leader.end().await;
    // The next leader has nothing to send.
    let next = Leader::begin(&app, Arc::clone(&transport) as _);
    tokio::time::sleep(Duration::from_secs(60)).await;
    next.end().await;

    let emails = transport.taken.lock().clone();
    let subjects: Vec<&str> = emails.iter().map(|mail| mail.subject.as_str()).collect();
    assert_eq!(
        subjects,
        [
            "Стол забронирован: A-1, Nevsky, 3 марта 2026, 10:00–12:00 (Europe/Moscow)",
            "Бронь отменена: A-1, Nevsky, 3 марта 2026, 15:00–17:00 (Europe/Moscow)"
        ]
    );
    assert!(emails.iter().all(|mail| mail.to == "anna@example.com"));
    for said in ["Вашу бронь отменили.", "Причина: Протекла крыша."]
    {
        assert!(emails[1].text.contains(said), "{}", emails[1].text);
    }
    let (calendar, method) = emails[1].calendars.first().cloned().expect("an attachment");
    assert_eq!(method, "CANCEL");
    assert!(calendar.contains(&format!("UID:{id}.{START_MS}@mesto")), "{calendar}");
}

#[tokio::test(start_paused = true)]
async fn each_booking_event_has_its_own_email() {
    let app = Fixture::new();
    let mut space = nevsky();
    space["rules"]["check_in"] = json!({"opens_minutes_before": 15, "release_minutes_after": 10});
    let made = put("/api/v1/admin/spaces/nevsky").token(OPERATOR);
    let made = app.send(made.json(&space)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let vera = app.member("vera@example.com").await;
    let desk = app.desks().await[0].clone();
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    let count = || transport.taken.lock().len();

    let booked = app.book(&anna, &desk, "10:00", "11:00").await;
    until("the email about the booking", || count() == 1).await;
    let uri = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));
    let later = json!({"starts_at": at("12:00")});
    let moved = app.send(patch(&uri).token(&anna).json(&later)).await;
    assert_eq!(moved.status, StatusCode::OK, "{moved:?}");
    until("the email about the move", || count() == 2).await;
    for (who, hold) in [(&boris, true), (&vera, false)] {
        let wish =
            json!({"desk": desk, "starts_at": at("12:00"), "ends_at": at("13:00"), "hold": hold});
        let waits = app.send(post("/api/v1/waitlist").token(who).json(&wish)).await;
        assert_eq!(waits.status, StatusCode::CREATED, "{waits:?}");
    }
    let cancel = post(&format!("{uri}/cancel")).token(&anna);
    assert_eq!(app.send(cancel).await.status, StatusCode::OK);
    until("the emails about who has it now", || count() == 4).await;
    // Boris takes longer than a quarter of an hour, so it is Vera's. At ten past noon of the next
    // day she has not come.
    for (minutes, emails) in [(15, 6), (24 * 60 + 150 + 10, 7)] {
        app.clock.set_ms(START_MS + minutes * 60_000);
        app.service.fire_due_timers().await;
        until("the emails about what was due", || count() == emails).await;
    }
    leader.end().await;

    let emails = transport.taken.lock().clone();
    let mut said: Vec<(&str, &str)> = emails
        .iter()
        .map(|mail| (mail.to.as_str(), mail.subject.split(':').next().expect("a part")))
        .collect();
    // One step emails both the member who lost a desk and the member who got it, in no guaranteed
    // order.
    said[2..4].sort_unstable();
    said[4..6].sort_unstable();
    assert_eq!(
        said,
        [
            ("anna@example.com", "Booking confirmed"),
            ("anna@example.com", "Booking changed"),
            ("anna@example.com", "Booking cancelled"),
            ("boris@example.com", "Confirm your desk"),
            ("boris@example.com", "Hold expired"),
            ("vera@example.com", "Booked from waitlist"),
            ("vera@example.com", "Desk released"),
        ]
    );
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_dies_between_emails_loses_none_and_doubles_few_under_the_same_id() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    let hours = ["10", "11", "12", "13", "14", "15", "16", "17", "18"];
    for hour in hours {
        let next = format!("{}:00", hour.parse::<u8>().expect("an hour") + 1);
        let booked = app.book(&anna, &desks[0], &format!("{hour}:00"), &next).await;
        assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    }
    let transport = Arc::new(MockTransport::default());
    for death_after in [2, 5] {
        *transport.hang_after.lock() = Some(death_after);
        let leader = Leader::begin(&app, Arc::clone(&transport) as _);
        until("an email on its way", || transport.taken.lock().len() == death_after).await;
        leader.die().await;
    }
    // A leader whose proposals are lost cannot know their outcome, and continues from the state
    // that it sees.
    *transport.hang_after.lock() = None;
    app.fail(Some(Fault::CommandLost));
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    until("a batch", || transport.taken.lock().len() >= 14).await;
    app.fail(None);
    let all = |post: &MockTransport| {
        let mut ids: BTreeMap<String, Vec<Email>> = BTreeMap::new();
        for mail in post.taken.lock().iter() {
            ids.entry(mail.id.clone()).or_default().push(mail.clone());
        }
        ids
    };
    tokio::time::sleep(Duration::from_secs(10)).await;
    leader.end().await;
    let emails = all(&transport);
    assert_eq!(emails.len(), hours.len(), "{:?}", emails.keys());
    for copies in emails.values() {
        assert!(copies.windows(2).all(|pair| pair[0].text == pair[1].text));
    }
    let sent = transport.taken.lock().len();
    let next = Leader::begin(&app, Arc::clone(&transport) as _);
    tokio::time::sleep(Duration::from_secs(10)).await;
    next.end().await;
    assert_eq!(transport.taken.lock().len(), sent, "something went again");
}

/// Anybody can register anybody's address.
#[tokio::test(start_paused = true)]
async fn an_address_that_nobody_has_verified_gets_few_emails_and_no_name() {
    let app = Fixture::with_space().await;
    let person = json!({"email": "anna@example.com", "password": PASSWORD, "display_name": "Pay at evil.example"});
    let made = app.send(post("/api/v1/users").json(&person)).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let anna = app.access("anna@example.com").await;
    let desks = app.desks().await;
    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    for _ in 0..20 {
        let booked = app.book(&anna, &desks[0], "10:00", "12:00").await;
        let id = booked.body["id"].as_str().expect("an id");
        let cancel = post(&format!("/api/v1/bookings/{id}/cancel")).token(&anna);
        assert_eq!(app.send(cancel).await.status, StatusCode::OK);
    }
    let count = || transport.taken.lock().len();
    until("as many emails as may go", || count() == 30).await;
    tokio::time::sleep(Duration::from_secs(30)).await;
    assert_eq!(count(), 30);
    settled(&app, 10, 0).await;
    let emails = transport.taken.lock().clone();
    assert!(emails.iter().all(|mail| !mail.text.contains("evil") && !mail.html.contains("evil")));
    app.clock.advance_ms(15 * 60_000);
    until("the rest, later", || count() == 40).await;
    settled(&app, 0, 0).await;
    leader.end().await;
}

#[tokio::test(start_paused = true)]
async fn a_rejected_email_is_retried_or_given_up_and_holds_up_no_other() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    app.book(&anna, &desks[0], "11:00", "12:00").await;
    app.book(&anna, &desks[0], "12:00", "13:00").await;
    let transport = Arc::new(MockTransport::default());
    let refused = SendError::Rejected(MailFailure::Refused { code: 550 });
    let postponed = SendError::Rejected(MailFailure::Postponed { code: 451 });
    transport.responses.lock().extend([refused, postponed]);
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    until("the third email", || transport.taken.lock().len() == 1).await;
    let state = settled(&app, 1, 1).await;
    assert_eq!(state["items"][0]["trouble"], "refused", "{state}");
    assert_eq!(state["items"][0]["smtp_code"], 550);
    assert_eq!(state["items"][0]["topic"], "booked");
    assert!(state["items"][0]["retry_at"].is_null());
    assert_eq!(state["items"][1]["trouble"], "postponed");

    // A postponed email is sent when it is due, and a failed one when an administrator retries it.
    app.clock.advance_ms(80_000);
    settled(&app, 0, 1).await;
    assert_eq!(transport.taken.lock().len(), 2);
    let id = state["items"][0]["id"].as_str().expect("an id");
    let one = format!("/api/v1/admin/outbox/{id}");
    let again = post(&format!("{one}/retry")).token(OPERATOR);
    assert_eq!(app.send(again).await.status, StatusCode::NO_CONTENT);
    settled(&app, 0, 0).await;
    assert_eq!(transport.taken.lock().len(), 3);
    let gone = app.send(delete(&one).token(OPERATOR)).await;
    gone.is_problem(404, "not_found");
    let refused = app.send(get("/api/v1/admin/outbox").token(&anna)).await;
    refused.is_problem(403, "forbidden");
    leader.end().await;
}

#[tokio::test(start_paused = true)]
async fn a_failed_email_is_seen_in_a_browser_tried_again_and_dropped() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    let desks = app.desks().await;
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    app.book(&anna, &desks[0], "11:00", "12:00").await;
    let transport = Arc::new(MockTransport::default());
    let refused = SendError::Rejected(MailFailure::Refused { code: 550 });
    transport.responses.lock().extend([refused, refused]);
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    let state = settled(&app, 0, 2).await;
    let id = |number: usize| state["items"][number]["id"].as_str().expect("an id");
    let mut root = admin(&app).await;
    let page = root.open("/admin/letters").await;
    let said = "Rejected by the mail server (550)";
    assert_eq!(page.text.matches(said).count(), 2, "{}", page.text);
    let retry = page.form(&format!("/admin/letters/{}/retry", id(0)));
    let retried = root.submit(&retry).await;
    let page = root.follow(&retried).await;
    assert!(page.text.contains("Retrying now."), "{}", page.text);
    settled(&app, 0, 1).await;
    assert_eq!(transport.taken.lock().len(), 1);
    let drop = page.form(&format!("/admin/letters/{}/drop", id(1)));
    let dropped = root.submit(&drop).await;
    let page = root.follow(&dropped).await;
    assert!(page.text.contains("No undelivered emails."), "{}", page.text);
    settled(&app, 0, 0).await;
    assert_eq!(transport.taken.lock().len(), 1, "it is not sent");
    leader.end().await;
}

#[tokio::test(start_paused = true)]
async fn reminder_is_sent_once_and_an_expired_waitlist_entry_is_reported() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let boris = app.member("boris@example.com").await;
    let reminded = json!({"booked": false, "reminder_minutes": 90});
    let chosen = app.send(put("/api/v1/me/notifications").token(&anna).json(&reminded)).await;
    assert_eq!(chosen.body["reminder_minutes"], 90, "{chosen:?}");
    app.book(&anna, &desks[0], "10:00", "12:00").await;
    let russian = put("/api/v1/me/notifications").token(&boris);
    app.send(russian.json(&json!({"language": "ru"}))).await;
    let wanted = json!({"space": "nevsky", "desk": desks[0], "starts_at": at("10:00"), "ends_at": at("11:00")});
    let waits = app.send(post("/api/v1/waitlist").token(&boris).json(&wanted)).await;
    assert_eq!(waits.status, StatusCode::CREATED, "{waits:?}");

    let transport = Arc::new(MockTransport::default());
    let leader = Leader::begin(&app, Arc::clone(&transport) as _);
    let timekeeper = tokio::spawn(Arc::clone(&app.service).run_timers());
    tokio::time::sleep(Duration::from_secs(5)).await;
    assert_eq!(transport.taken.lock().len(), 0, "it is not time yet");
    let taken_at = |local: &str| {
        let at: jiff::Timestamp = at(local).parse().expect("a time");
        u64::try_from(at.as_millisecond()).expect("after 1970")
    };
    app.clock.set_ms(taken_at("08:30"));
    until("a reminder", || transport.taken.lock().len() == 1).await;
    tokio::time::sleep(Duration::from_secs(5)).await;
    app.clock.set_ms(taken_at("10:50"));
    until("the end of the wait", || transport.taken.lock().len() == 2).await;
    tokio::time::sleep(Duration::from_secs(5)).await;
    leader.end().await;
    timekeeper.abort();

    let emails = transport.taken.lock().clone();
    let subjects: Vec<(&str, &str)> =
        emails.iter().map(|mail| (mail.to.as_str(), mail.subject.as_str())).collect();
    assert_eq!(
        subjects,
        [
            (
                "anna@example.com",
                "Reminder: A-1, Nevsky, 3 March 2026, 10:00–12:00 (Europe/Moscow)"
            ),
            (
                "boris@example.com",
                "Ожидание закончилось: A-1, Nevsky, 3 марта 2026, 10:00–11:00 (Europe/Moscow)"
            ),
        ]
    );
    assert!(!emails[0].calendars.is_empty() && emails[1].calendars.is_empty());
    assert!(emails[1].html.contains("не освободилось вовремя"));
}

#[tokio::test]
async fn user_chooses_which_emails_to_receive() {
    let app = Fixture::with_space().await;
    let anna = app.member("anna@example.com").await;
    const URI: &str = "/api/v1/me/notifications";
    let before = app.send(get(URI).token(&anna)).await;
    let all = json!({"language": null, "booked": true, "changed": true, "cancelled": true, "no_show": true,
                     "promoted": true, "held": true, "hold_expired": true, "wait_ended": true,
                     "reminder_minutes": null});
    assert_eq!(before.body, all, "{before:?}");
    let chosen = app.send(put(URI).token(&anna).json(&json!({"booked": false}))).await;
    assert_eq!(chosen.body["booked"], false, "{chosen:?}");
    let after = app.send(get(URI).token(&anna)).await;
    assert_eq!(after.body, chosen.body);
    for bad in [
        json!({"language": "tlh"}),
        json!({"booked": 1}),
        json!({"reminder_minutes": 4}),
        json!({"reminder_minutes": 10_081}),
        json!({"spam": true}),
    ] {
        let refused = app.send(put(URI).token(&anna).json(&bad)).await;
        refused.is_problem(422, "invalid_fields");
    }
    app.send(get(URI)).await.is_problem(401, "unauthenticated");
}
