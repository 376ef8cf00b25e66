//! Password reset emails while the mail server fails.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use axum::http::StatusCode;
use futures_util::future::BoxFuture;
use mesto_booking::model::MailFailure;
use mesto_service::Service;
use mesto_service::use_cases::{MailQueue, QueueHost, SendError, TokenEmail, Transport as _};
use serde_json::json;

use super::{
    metric,
    mock_server::{HOLD, MockServer},
    outages::{BAD_LOGIN, RELAY_DENIED, Relay},
    outbox, pass,
};
use crate::api::fixture::{Fixture, post};

/// The node around a queue, with the queue of the next node if there is one.
struct Host {
    service: Arc<Service>,
    next: Option<Arc<MailQueue>>,
    forwards: AtomicUsize,
}

impl QueueHost for Host {
    fn public_url(&self) -> Option<String> {
        Some("https://mesto.example".to_owned())
    }

    fn now_ms(&self) -> u64 {
        self.service.now_ms()
    }

    fn forward<'a>(&'a self, email: &'a TokenEmail) -> BoxFuture<'a, bool> {
        self.forwards.fetch_add(1, Ordering::Relaxed);
        Box::pin(async { self.next.as_ref().is_some_and(|next| next.push(email.clone()).is_ok()) })
    }
}

fn run_queue(
    app: &Fixture,
    queue: &Arc<MailQueue>,
    relay: &Arc<Relay>,
    next: Option<&Arc<MailQueue>>,
) -> Arc<Host> {
    let service = Arc::clone(&app.service);
    let host = Arc::new(Host { service, next: next.cloned(), forwards: AtomicUsize::new(0) });
    tokio::spawn(Arc::clone(queue).run(Arc::clone(relay) as _, Arc::clone(&host) as _));
    host
}

/// A node whose queue sends to `relay`, and on which these members have asked for a password reset.
async fn after_requests(relay: &Arc<Relay>, names: &[&str]) -> Fixture {
    let app = Fixture::new();
    run_queue(&app, &app.mail_queue, relay, None);
    ask_for_resets(&app, names).await;
    app
}

async fn ask_for_resets(app: &Fixture, names: &[&str]) {
    for name in names {
        let email = format!("{name}@example.com");
        app.register(&email).await;
        let asked = app.send(post("/api/v1/password-resets").json(&json!({"email": email}))).await;
        assert_eq!(asked.status, StatusCode::ACCEPTED, "{asked:?}");
    }
    pass(app, 1).await;
}

/// Waiting emails, failed emails, and the outage gauge.
async fn status(app: &Fixture) -> [u64; 3] {
    let state = outbox(app).await;
    let number = |field: &str| state[field].as_u64().expect("a number");
    let outage = metric(app, "mesto_mail_outage").await;
    [number("token_emails_waiting"), number("token_emails_failed"), outage]
}

#[tokio::test(start_paused = true)]
async fn a_reset_email_outlasts_an_outage() {
    for error in [BAD_LOGIN, RELAY_DENIED] {
        let relay = Relay::with("", 0, Err(error));
        let app = after_requests(&relay, &["anna", "boris", "vera"]).await;
        pass(&app, 1_800).await;
        assert_eq!(status(&app).await, [3, 0, 1]);
        relay.recover();
        pass(&app, 31).await;
        assert_eq!((relay.count(), status(&app).await), (3, [0, 0, 0]));
    }
}

#[tokio::test(start_paused = true)]
async fn a_reset_email_that_cannot_be_sent_holds_up_no_other_and_is_counted() {
    let refused = SendError::Rejected(MailFailure::Refused { code: 550 });
    for (error, seconds) in [(refused, 0), (RELAY_DENIED, 0), (RELAY_DENIED, 300)] {
        let relay = Relay::with("bad", seconds, Err(error));
        let app = after_requests(&relay, &["bad", "anna"]).await;
        assert_eq!(relay.count(), 1);
        pass(&app, 4_000).await;
        assert_eq!(status(&app).await, [0, 1, 0]);
    }
}

/// Two nodes that forward to each other, and a password reset at the first. Returns the second's
/// queue, and the first's host.
async fn two_nodes(app: &Fixture, relays: &[Arc<Relay>; 2]) -> (Arc<MailQueue>, Arc<Host>) {
    let second = Arc::new(MailQueue::new(8));
    let host = run_queue(app, &app.mail_queue, &relays[0], Some(&second));
    run_queue(app, &second, &relays[1], Some(&app.mail_queue));
    ask_for_resets(app, &["anna"]).await;
    (second, host)
}

#[tokio::test(start_paused = true)]
async fn whichever_node_recovers_sends_the_email_once() {
    for error in [BAD_LOGIN, RELAY_DENIED] {
        for recovering in 0..2 {
            let app = Fixture::new();
            let relays = [(); 2].map(|()| Relay::with("", 0, Err(error)));
            two_nodes(&app, &relays).await;
            pass(&app, 300).await;

            relays[recovering].recover();
            pass(&app, 130).await;
            assert_eq!((relays[recovering].count(), status(&app).await), (1, [0, 0, 0]));
        }
    }
}

#[tokio::test(start_paused = true)]
async fn an_email_that_no_node_can_send_moves_slowly_and_expires() {
    let app = Fixture::new();
    let relays = [(); 2].map(|()| Relay::with("", 0, Err(BAD_LOGIN)));
    let (second, host) = two_nodes(&app, &relays).await;
    pass(&app, 4_000).await;

    let forwards = host.forwards.load(Ordering::Relaxed);
    assert!((2..70).contains(&forwards), "{forwards}");
    assert_eq!(app.mail_queue.status().failed + second.status().failed, 1);
}

#[tokio::test]
async fn a_hanging_server_is_given_up_early_unless_it_has_the_content() {
    let timeout = Duration::from_secs(60);
    for step in ["GREETING", "EHLO", "AUTH", "MAIL", "RCPT", "DATA", "DOT"] {
        let server = MockServer::start().await;
        server.always(step, &format!("{HOLD}250 ok"));
        let transport = server.transport();
        let email = super::smtp::email();
        let sending = tokio::spawn(async move { transport.send_promptly(&email, timeout).await });
        server.holding.notified().await;

        tokio::time::pause();
        tokio::time::sleep(2 * timeout).await;
        tokio::time::resume();
        assert_eq!(sending.is_finished(), step != "DOT", "{step}");

        server.release.notify_one();
        assert_eq!(sending.await.expect("it ends").is_ok(), step == "DOT", "{step}");
    }
}
