//! Password reset emails while the mail server fails.

use std::sync::Arc;

use axum::http::StatusCode;
use mesto_booking::mail::MailFailure;
use mesto_service::mail::SendError;
use serde_json::json;

use super::{
    metric,
    outages::{BAD_LOGIN, RELAY_DENIED, Relay},
    outbox, pass,
};
use crate::api::fixture::{Fixture, post};

/// A node whose queue sends to `relay`, and on which these members have asked for a password reset.
async fn after_requests(relay: &Arc<Relay>, names: &[&str]) -> Fixture {
    let app = Fixture::new();
    let url = "https://mesto.example".to_owned();
    tokio::spawn(
        Arc::clone(&app.mail_queue).run(Arc::clone(relay) as _, move || Some(url.clone())),
    );
    for name in names {
        let email = format!("{name}@example.com");
        app.register(&email).await;
        let asked = app.send(post("/api/v1/password-resets").json(&json!({"email": email}))).await;
        assert_eq!(asked.status, StatusCode::ACCEPTED, "{asked:?}");
    }
    pass(&app, 1).await;
    app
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
