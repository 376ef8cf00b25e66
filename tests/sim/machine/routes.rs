//! Routes that only simulated nodes have.
//!
//! Each enters the product just behind an exchange that needs a real socket or a browser.

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use axum::routing::post;
use axum::{Json, Router};
use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use bytes::Bytes;
use mesto_booking::model::{Meeting, Response};
use mesto_booking::values::codec;
use mesto_booking::{decode_reply, query};
use mesto_raft::{Node, Receive};
use mesto_service::use_cases::{SecretToken, SignInAttempt, Started};
use mesto_service::{Consistency, Context, Failure, Service, Viewer, Write};
use serde_json::{Value, json};

/// Proposes the encoded envelope in the body, for a command that no route of the product proposes
/// here.
pub(crate) const PROPOSE: &str = "/simulation/propose";
/// Stores the encoded ACME record in the body, as the leader does when it orders a certificate.
pub(crate) const ACME: &str = "/simulation/acme";
/// Finishes a sign-in that an identity provider has vouched for. The body is what the browser's
/// cookie holds, as JSON.
pub(crate) const SIGN_IN: &str = "/simulation/sign-in";
/// Pairs a display by the code in the body, and returns its token.
pub(crate) const PAIR: &str = "/simulation/pair";
/// Presses the first button of a kind that a display shows. The body is the display's token and the
/// name of the `Action`.
pub(crate) const PRESS: &str = "/simulation/press";
/// Accepts an invitation, as its page does. The body is the member's token and the id of the
/// series.
pub(crate) const ACCEPT: &str = "/simulation/accept";
/// Returns the token that was emailed to the last attendee of the booking whose id is the body.
pub(crate) const LINK: &str = "/simulation/link";
/// Searches for bookings that have lost their local times, as a new leader does.
pub(crate) const SHIFT: &str = "/simulation/shift";

/// Passes the body to the node's receiver of newcomers, which they would reach over TLS.
pub(crate) const JOIN: &str = "/simulation/join";

type Answer = (StatusCode, Json<Value>);

pub(super) fn router(service: Arc<Service>, node: &Node) -> Router {
    let newcomers = node.join_receiver(|| Ok(String::new()));
    Router::new()
        .route(PROPOSE, post(propose))
        .route(ACME, post(put_acme_record))
        .route(SIGN_IN, post(sign_in))
        .route(PAIR, post(pair))
        .route(PRESS, post(press))
        .route(ACCEPT, post(accept))
        .route(LINK, post(link))
        .route(SHIFT, post(shift))
        .with_state(service)
        .route(JOIN, post(join).with_state(newcomers))
}

async fn join(State(newcomers): State<Arc<dyn Receive>>, request: Bytes) -> Bytes {
    newcomers.receive(request).await.expect("the operator's request can be read")
}

async fn propose(State(service): State<Arc<Service>>, envelope: Bytes) -> Answer {
    let replica = service.replica();
    if codec::format_of(&envelope) > replica.format() {
        return refused("upgrade_pending");
    }
    let deadline = Duration::from_millis(service.limits().write_ms);
    let decided = match replica.propose(envelope, deadline, "simulation").await {
        Ok(decided) => decided,
        Err(error) => return failed(&error.into()),
    };
    match decode_reply(&decided.reply).expect("a reply decodes").result {
        Ok(_) => done(Value::Null),
        Err(refusal) => refused(&format!("{refusal:?}")),
    }
}

async fn put_acme_record(State(service): State<Arc<Service>>, record: Bytes) -> Answer {
    let record = codec::decode(&record).expect("a client sends a record");
    let stored = service.put_acme_record(record).await;
    stored.map_or_else(|failure| failed(&failure), |()| done(Value::Null))
}

async fn shift(State(service): State<Arc<Service>>) -> Answer {
    // The search reads locally, and this node may lag.
    let searched = async {
        service.read(Viewer::System, Consistency::Linearizable, |_| ()).await?;
        service.keep_local_times().await
    };
    searched.await.map_or_else(|failure| failed(&failure), |count| done(count.into()))
}

async fn sign_in(State(service): State<Arc<Service>>, Json(started): Json<Started>) -> Answer {
    let attempt = SignInAttempt {
        label: None,
        code: None,
        refresh_token: SecretToken::random(service.entropy()),
    };
    let context = Context::new("simulation");
    match service.finish_provider_sign_in(&context, &started, &attempt).await {
        Ok(Ok(signed_in)) => done(json!({"access_token": signed_in.access_token.reveal()})),
        Ok(Err(stopped)) => refused(&format!("{stopped:?}")),
        Err(failure) => failed(&failure),
    }
}

async fn pair(State(service): State<Arc<Service>>, Json(code): Json<String>) -> Answer {
    let write = Write::unkeyed(&Context::new("simulation"));
    let token = service.pair(Ipv4Addr::LOCALHOST.into(), &write, &code).await;
    token.map_or_else(|failure| failed(&failure), |it| done(it.reveal().into()))
}

async fn press(
    State(service): State<Arc<Service>>,
    Json((token, button)): Json<(String, String)>,
) -> Answer {
    let pressed = async {
        let display = service.authenticate_device(&token).await?;
        let rooms = service.screen(&display)?.value.rooms;
        let action = rooms
            .into_iter()
            .flat_map(|room| room.actions)
            .find(|it| format!("{it:?}").starts_with(&button))
            .ok_or(Failure::NotFound("button"))?;
        let write = Write::unkeyed(&Context::new("simulation"));
        service.press(&display, &write, action).await
    };
    pressed.await.map_or_else(|failure| failed(&failure), |_| done(Value::Null))
}

async fn accept(
    State(service): State<Arc<Service>>,
    Json((token, series)): Json<(String, String)>,
) -> Answer {
    let accepted = async {
        let caller = service.authenticate(&token).await?;
        let meeting = Meeting::Series(series.parse().expect("an id"));
        let write = Write::unkeyed(&Context::new("simulation"));
        service.respond(&caller, &write, meeting, Response::Accepted).await
    };
    accepted.await.map_or_else(|failure| failed(&failure), |_| done(Value::Null))
}

async fn link(State(service): State<Arc<Service>>, Json(id): Json<String>) -> Answer {
    let read = service.read(Viewer::System, Consistency::Linearizable, |view| {
        let booking = query::booking(view.store, id.parse().ok()?)?;
        let token = query::invitation_token(
            view.store,
            &booking,
            query::attendees(view.store, &booking).last()?,
        )?;
        Some(BASE64_URL_SAFE_NO_PAD.encode(token.to_bytes()))
    });
    read.await.map_or_else(|failure| failed(&failure), |it| done(it.value.into()))
}

fn done(body: Value) -> Answer {
    (StatusCode::OK, Json(body))
}

fn refused(code: &str) -> Answer {
    (StatusCode::CONFLICT, Json(json!({"code": code})))
}

fn failed(failure: &Failure) -> Answer {
    let code = if matches!(failure, Failure::Internal(_)) { "internal" } else { "unavailable" };
    (StatusCode::SERVICE_UNAVAILABLE, Json(json!({"code": code, "outcome": "unknown"})))
}
