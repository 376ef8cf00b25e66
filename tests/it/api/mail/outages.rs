//! Mail outages and bad recipients: nothing is lost, nobody is held up, and an outage is visible.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use axum::http::StatusCode;
use futures_util::{FutureExt, future::BoxFuture};
use mesto_booking::model::mail::MAX_RETRY_MS;
use mesto_booking::model::{NO_REPLY, OutageCause, OutageReason};
use mesto_booking::values::DAY_MS;
use mesto_service::shared::Limits;
use mesto_service::use_cases::{Email, SendError, Transport};
use parking_lot::Mutex;
use serde_json::json;

use super::{Leader, metric, outbox, pass};
use crate::{
    api::fixture::{Fixture, OPERATOR, post},
    pages::admin::admin,
};

pub(super) const RELAY_DENIED: SendError = inconclusive(554, false);
const DAILY_LIMIT: SendError = inconclusive(550, true);
const NO_ANSWER: SendError = inconclusive(NO_REPLY, false);
pub(super) const BAD_LOGIN: SendError =
    SendError::Unavailable(OutageReason { cause: OutageCause::Login, code: 535 });
const OUTAGE: &str = "mesto_mail_outage";

const fn inconclusive(code: u16, blames_account: bool) -> SendError {
    SendError::Inconclusive { code, blames_account }
}

/// The start of the addresses, the seconds that an attempt takes, and its result.
type Fault = (&'static str, u64, Result<(), SendError>);

/// A transport that fails for some recipients, and accepts the emails to all others.
#[derive(Debug, Default)]
pub(super) struct Relay {
    fault: Mutex<Option<Fault>>,
    pub(super) accepted: Mutex<Vec<Email>>,
    attempts: Mutex<usize>,
}

impl Relay {
    pub(super) fn with(to: &'static str, seconds: u64, result: Result<(), SendError>) -> Arc<Self> {
        let relay = Self::default();
        *relay.fault.lock() = Some((to, seconds, result));
        Arc::new(relay)
    }

    pub(super) fn recover(&self) {
        *self.fault.lock() = None;
    }

    /// How many emails it has accepted; none may have come twice.
    pub(super) fn count(&self) -> usize {
        let accepted = self.accepted.lock();
        let ids: BTreeSet<_> = accepted.iter().map(|email| &email.id).collect();
        assert_eq!(ids.len(), accepted.len());
        ids.len()
    }
}

impl Transport for Relay {
    fn send<'a>(&'a self, email: &'a Email) -> BoxFuture<'a, Result<(), SendError>> {
        async move {
            *self.attempts.lock() += 1;
            let fault = self.fault.lock().filter(|(to, ..)| email.to.starts_with(to));
            if let Some((_, seconds, result)) = fault {
                tokio::time::sleep(Duration::from_secs(seconds)).await;
                result?;
            }
            self.accepted.lock().push(email.clone());
            Ok(())
        }
        .boxed()
    }
}

/// A space and its members, who may get any number of emails.
async fn space_of(names: &[&str]) -> Fixture {
    let app = Fixture::with(Limits { emails_unverified: 10_000, ..Limits::default() });
    app.create_space().await;
    for name in names {
        app.register(&format!("{name}@example.com")).await;
    }
    app
}

/// Causes an even number of emails to a member, by booking and cancelling.
async fn write_to(app: &Fixture, name: &str, emails: usize) {
    let token = app.access(&format!("{name}@example.com")).await;
    let desk = app.desks().await.remove(0);
    let body = json!({"desk": desk, "starts_at": "2026-03-24T10:00:00+03:00"});
    for _ in 0..emails / 2 {
        let booked = app.send(post("/api/v1/bookings").token(&token).json(&body)).await;
        let id = booked.body["id"].as_str().expect("an id");
        let cancel = post(&format!("/api/v1/bookings/{id}/cancel")).token(&token);
        assert_eq!(app.send(cancel).await.status, StatusCode::OK);
    }
}

async fn unsent(app: &Fixture) -> (u64, u64) {
    let state = outbox(app).await;
    let number = |field: &str| state[field].as_u64().expect("a number");
    (number("waiting"), number("dead"))
}

/// Lets days pass, with time for retries in each half.
async fn pass_days(app: &Fixture, days: u64) {
    for _ in 0..days * DAY_MS / MAX_RETRY_MS {
        app.clock.advance_ms(MAX_RETRY_MS);
        pass(app, 35).await;
    }
}

#[tokio::test(start_paused = true)]
async fn in_an_outage_of_days_all_emails_wait_visibly_and_are_sent_afterwards() {
    for (error, cause, code, names, each) in [
        (RELAY_DENIED, "messages", Some(554), &["anna"][..], 300),
        (RELAY_DENIED, "messages", Some(554), &["anna", "boris", "vera"], 2),
        (DAILY_LIMIT, "messages", Some(550), &["anna"], 10),
        (NO_ANSWER, "connection", None, &["anna", "boris"], 2),
        (BAD_LOGIN, "login", Some(535), &["anna", "boris"], 10),
    ] {
        let app = space_of(names).await;
        let relay = Relay::with("", 0, Err(error));
        let leader = Leader::begin(&app, Arc::clone(&relay) as _);
        for name in names {
            write_to(&app, name, each).await;
        }
        let emails = names.len() * each;
        let follower = app.beside();
        pass(&app, 10).await;
        let outage = outbox(&follower).await["outage"].clone();
        assert_eq!((&outage["cause"], &outage["smtp_code"]), (&json!(cause), &json!(code)));
        assert_eq!(metric(&follower, OUTAGE).await, 1);
        let page = admin(&follower).await.open("/admin/letters").await;
        assert!(page.text.contains("Mail outage since"), "{}", page.text);

        // A new leader goes on with the same outage.
        leader.end().await;
        let leader = Leader::begin(&app, Arc::clone(&relay) as _);
        pass_days(&app, 6).await;
        assert_eq!(outbox(&follower).await["outage"], outage);
        assert_eq!(unsent(&follower).await, (emails as u64, 0), "{error}");
        assert!(*relay.attempts.lock() < emails + 40, "only probes are sent");

        relay.recover();
        pass(&app, 45).await;
        assert_eq!((relay.count(), unsent(&app).await), (emails, (0, 0)), "{error}");
        assert_eq!(metric(&follower, OUTAGE).await, 0);
        leader.end().await;
    }
}

/// Format 6 has the shorter list, and cannot store an outage.
#[tokio::test(start_paused = true)]
async fn emails_beyond_a_full_list_wait_in_the_ledger_and_do_not_grow_too_old() {
    for error in [RELAY_DENIED, BAD_LOGIN] {
        let app = space_of(&["anna", "boris"]).await;
        let relay = Relay::with("", 0, Err(error));
        app.replica.set_format(6);
        write_to(&app, "anna", 150).await;
        write_to(&app, "boris", 150).await;
        let leader = Leader::begin(&app, Arc::clone(&relay) as _);
        pass(&app, 10).await;
        pass_days(&app, 3).await;
        assert_eq!((unsent(&app).await, metric(&app, OUTAGE).await), ((256, 0), 1));
        leader.end().await;
        relay.recover();
        let leader = Leader::begin(&app, Arc::clone(&relay) as _);
        pass(&app, 10).await;
        assert_eq!((relay.count(), unsent(&app).await), (300, (0, 0)), "{error}");
        leader.end().await;
    }
}

#[tokio::test(start_paused = true)]
async fn one_bad_recipient_holds_up_nobody_whatever_the_reply_seems_to_say() {
    for (error, seconds, emails) in [
        (RELAY_DENIED, 0, 300),
        (inconclusive(451, false), 0, 4),
        (DAILY_LIMIT, 0, 4),
        (NO_ANSWER, 300, 40),
    ] {
        let app = space_of(&["bad", "anna"]).await;
        let relay = Relay::with("bad", seconds, Err(error));
        let leader = Leader::begin(&app, Arc::clone(&relay) as _);
        write_to(&app, "bad", emails).await;
        pass(&app, 60).await;
        write_to(&app, "anna", 2).await;
        pass(&app, 3).await;
        assert_eq!((relay.count(), unsent(&app).await), (2, (emails as u64, 0)), "{error}");
        relay.recover();
        pass(&app, seconds + 60).await;
        assert_eq!((relay.count(), unsent(&app).await), (emails + 2, (0, 0)), "{error}");
        leader.end().await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_recipient_who_alone_is_refused_is_no_outage_and_ends_in_the_failed_list() {
    let app = space_of(&["bad", "anna"]).await;
    let relay = Relay::with("bad", 0, Err(RELAY_DENIED));
    write_to(&app, "bad", 4).await;
    write_to(&app, "anna", 2).await;
    let leader = Leader::begin(&app, Arc::clone(&relay) as _);
    for _ in 0..6 {
        pass_days(&app, 1).await;
        assert_eq!(metric(&app, OUTAGE).await, 0);
    }
    assert_eq!(unsent(&app).await, (0, 4));
    assert_eq!(metric(&app, "mesto_mail_booking_emails{state=\"failed\"}").await, 4);
    relay.recover();
    let state = outbox(&app).await;
    let id = state["items"][0]["id"].as_str().expect("an id");
    app.send(post(&format!("/api/v1/admin/outbox/{id}/retry")).token(OPERATOR)).await;
    pass(&app, 2).await;
    assert_eq!(relay.count(), 3);
    leader.end().await;
}

#[tokio::test(start_paused = true)]
async fn a_bad_recipient_does_not_hide_the_end_of_an_outage() {
    let app = space_of(&["bad", "anna"]).await;
    let relay = Relay::with("", 0, Err(RELAY_DENIED));
    write_to(&app, "bad", 40).await;
    write_to(&app, "anna", 2).await;
    let leader = Leader::begin(&app, Arc::clone(&relay) as _);
    pass(&app, 120).await;
    *relay.fault.lock() = Some(("bad", 0, Err(RELAY_DENIED)));
    pass(&app, 70).await;
    assert_eq!((relay.count(), metric(&app, OUTAGE).await), (2, 0));
    leader.end().await;
}

#[tokio::test(start_paused = true)]
async fn bad_recipients_who_fill_the_list_hold_up_nobody() {
    for (error, bad) in [
        (RELAY_DENIED, &["bad1"][..]),
        (inconclusive(450, false), &["bad1", "bad2"]),
        (DAILY_LIMIT, &["bad1", "bad2"]),
    ] {
        let app = space_of(&[bad, &["anna"]].concat()).await;
        app.replica.set_format(6);
        let relay = Relay::with("bad", 0, Err(error));
        for name in bad {
            write_to(&app, name, 260 / bad.len()).await;
        }
        write_to(&app, "anna", 14).await;
        let leader = Leader::begin(&app, Arc::clone(&relay) as _);
        pass(&app, 10).await;
        let (waiting, failed) = unsent(&app).await;
        assert_eq!((relay.count(), waiting + failed), (14, 260), "{error}");
        leader.end().await;
    }
}

#[tokio::test(start_paused = true)]
async fn an_old_backlog_survives_a_new_leader_in_the_middle_of_sending_it() {
    let app = space_of(&["anna"]).await;
    let relay = Relay::with("", 0, Err(BAD_LOGIN));
    app.replica.set_format(6);
    write_to(&app, "anna", 560).await;
    let leader = Leader::begin(&app, Arc::clone(&relay) as _);
    pass(&app, 10).await;
    pass_days(&app, 3).await;
    leader.end().await;
    relay.recover();
    let leader = Leader::begin(&app, Arc::clone(&relay) as _);
    let deadline = tokio::time::Instant::now() + Duration::from_secs(60);
    while relay.count() < 290 {
        assert!(tokio::time::Instant::now() < deadline, "the backlog is not sent");
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    leader.end().await;
    assert!(relay.count() < 500, "a backlog is left");
    let leader = Leader::begin(&app, Arc::clone(&relay) as _);
    pass(&app, 20).await;
    assert_eq!((relay.count(), unsent(&app).await), (560, (0, 0)));
    leader.end().await;
}

#[tokio::test(start_paused = true)]
async fn emails_that_may_have_arrived_are_not_copied_without_end() {
    let app = space_of(&["anna", "boris"]).await;
    let relay = Relay::with("", 0, Err(SendError::Unconfirmed));
    write_to(&app, "anna", 2).await;
    write_to(&app, "boris", 2).await;
    let leader = Leader::begin(&app, Arc::clone(&relay) as _);
    pass(&app, 10).await;
    assert_eq!(metric(&app, OUTAGE).await, 1);
    for _ in 0..12 {
        app.clock.advance_ms(MAX_RETRY_MS);
        pass(&app, 130).await;
    }
    assert_eq!(unsent(&app).await, (0, 4));
    assert_eq!(*relay.attempts.lock(), 40);
    leader.end().await;
}

#[tokio::test(start_paused = true)]
async fn a_slow_email_is_sent_once_and_holds_up_only_its_own_recipient() {
    let app = space_of(&["slow", "anna"]).await;
    let relay = Relay::with("slow", 63, Ok(()));
    write_to(&app, "slow", 2).await;
    write_to(&app, "anna", 2).await;
    let leader = Leader::begin(&app, Arc::clone(&relay) as _);
    pass(&app, 5).await;
    assert_eq!((relay.count(), unsent(&app).await), (2, (2, 0)));
    pass(&app, 130).await;
    assert_eq!((relay.count(), unsent(&app).await), (4, (0, 0)));
    leader.end().await;
}

#[tokio::test(start_paused = true)]
async fn a_silent_server_is_an_outage_before_its_timeout() {
    let app = space_of(&["anna"]).await;
    let relay = Relay::with("", 300, Err(NO_ANSWER));
    write_to(&app, "anna", 2).await;
    let leader = Leader::begin(&app, Arc::clone(&relay) as _);
    pass(&app, 30).await;
    assert_eq!(outbox(&app).await["outage"]["cause"], "timeout");
    leader.end().await;
}
