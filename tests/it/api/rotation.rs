//! Rotation of the keys in the state through the API, and a node with and without the data key.

use mesto_booking::model::Wrappable;
use mesto_booking::query;
use mesto_booking::values::MINUTE_MS;
use mesto_service::use_cases::{Claims, accounts::tokens};
use serde_json::{Value, json};

use super::accounts::credentials::{code, turn_on};
use super::fixture::{Call, Fixture, OPERATOR, PASSWORD, Response, get, post};

const ANNA: &str = "anna@example.com";

fn rotation(name: &str, body: &Value) -> Call {
    let call = post(&format!("/api/v1/cluster/rotate/{name}"));
    call.token(OPERATOR).json(body)
}

async fn done(app: &Fixture, call: Call) -> Value {
    let response = app.send(call).await;
    assert!(response.status.is_success(), "{response:?}");
    response.body
}

async fn me(app: &Fixture, token: &str) -> Response {
    app.send(get("/api/v1/me").token(token)).await
}

async fn audited(app: &Fixture, kind: &str) -> usize {
    let trail = app.send(get("/api/v1/admin/audit").token(OPERATOR)).await;
    let records = trail.body["items"].as_array().expect("items").iter();
    records.filter(|record| record["kind"] == kind).count()
}

#[tokio::test]
async fn a_retired_signing_key_verifies_for_a_while_and_no_longer() {
    let app = Fixture::new();
    let token = app.member(ANNA).await;
    // Sign a token as an attacker who stole the key could.
    let key = app.look(query::newest_signing_key).expect("a key");
    let Wrappable::Clear(secret) = key.secret else {
        panic!("there is no data key");
    };
    let mut claims: Claims = tokens::verify(&token, secret.expose(), 0).expect("it is valid");
    claims.exp += 1_000_000;
    let lasting = tokens::sign(&claims, &key.id.to_string(), secret.expose()).expect("a token");

    let call = rotation("signing-key", &json!({})).key("once");
    let rotated = done(&app, call.clone()).await;
    assert_eq!(done(&app.beside(), call).await, rotated);
    assert_eq!(app.look(query::signing_keys).len(), 2);
    let kid = tokens::key_id(&app.access(ANNA).await).expect("a token");
    assert_eq!(rotated["key_id"], kid);

    app.clock.advance_ms(14 * MINUTE_MS);
    assert_eq!(me(&app, &token).await.status, 200);
    assert_eq!(me(&app, &lasting).await.status, 200);
    app.clock.advance_ms(2 * MINUTE_MS);
    me(&app, &lasting).await.is_problem(401, "token_expired");
}

#[tokio::test]
async fn revoking_ends_access_tokens_but_no_session_and_no_retry() {
    let app = Fixture::new();
    let other = app.beside();
    app.register(ANNA).await;
    let session = app.sign_in(ANNA).await;
    let token = session["access_token"].as_str().expect("a token");
    let wanted = json!({"name": "nightly", "scopes": ["read"]});
    let create = post("/api/v1/me/tokens").key("once").json(&wanted);
    let api_token = done(&app, create.clone().token(token)).await["token"].clone();
    let caller = other.service.authenticate(token).await.expect("it is valid");

    done(&app, rotation("signing-key", &json!({}))).await;
    done(&app, rotation("signing-key", &json!({"revoke": true}))).await;
    for node in [&app, &other] {
        me(node, token).await.is_problem(401, "token_expired");
    }
    let read = other.service.me(&caller, mesto_service::Consistency::Linearizable);
    assert!(read.await.is_err(), "a node that was behind checks again");
    assert_eq!(audited(&app, "access_tokens_revoked").await, 1);

    let refresh = json!({"refresh_token": session["refresh_token"]});
    let renewed = done(&other, post("/api/v1/sessions/refresh").json(&refresh)).await;
    let token = renewed["access_token"].as_str().expect("a token");
    assert_eq!(done(&other, create.token(token)).await["token"], api_token);
    let api_token = api_token.as_str().expect("a token");
    assert_eq!(me(&app, api_token).await.status, 200);
}

#[tokio::test]
async fn desk_codes_change_once_for_each_request() {
    let app = Fixture::with_space().await;
    let anna = app.member(ANNA).await;
    let desks = app.desks().await;
    let show = get(&format!("/api/v1/admin/desks/{}/check-in-code", desks[0])).token(OPERATOR);
    let old = done(&app, show.clone()).await["code"].clone();
    let call = rotation("desk-codes", &json!({})).key("once");
    done(&app, call.clone()).await;
    let new = done(&app, show.clone()).await["code"].clone();
    done(&app, call).await;
    assert_eq!(done(&app, show).await["code"], new);
    assert_ne!(old, new);
    assert_eq!(audited(&app, "desk_codes_rotated").await, 1);

    let check_in = post(&format!("/api/v1/desks/{}/check-in", desks[0])).token(&anna);
    let with_old = app.send(check_in.clone().json(&json!({"code": old}))).await;
    let with_new = app.send(check_in.json(&json!({"code": new}))).await;
    assert_eq!(with_old.body["code"], "wrong_desk_code");
    assert_ne!(with_new.body["code"], "wrong_desk_code");
}

#[tokio::test]
async fn rotation_waits_for_format_7() {
    let app = Fixture::new();
    app.replica.set_format(6);
    let before = app.state();
    for name in ["signing-key", "desk-codes", "webhook-key"] {
        let refused = app.send(rotation(name, &json!({}))).await;
        refused.is_problem(409, "upgrade_pending");
    }
    assert_eq!(app.state(), before);
}

#[tokio::test]
async fn a_new_cluster_wraps_its_keys_and_a_node_needs_the_data_key() {
    let app = Fixture::new();
    let id = app.service.data_keys().add("the data key");
    let token = app.member(ANNA).await;
    let (secret, _) = turn_on(&app, &token).await;
    let stored = app.look(|store| query::stored_keys(store, None, 9));
    let wrappers: Vec<_> = stored.iter().map(|(_, key)| key.data_key()).collect();
    assert_eq!(wrappers, [Some(id); 3]);

    app.clock.advance_ms(MINUTE_MS);
    let other = app.beside();
    other.service.data_keys().add("another data key");
    let body = json!({"email": ANNA, "password": PASSWORD, "code": code(&app, &secret)});
    let sign_in = post("/api/v1/sessions").json(&body);
    for refused in [me(&other, &token).await, other.send(sign_in.clone()).await] {
        refused.is_problem(503, "unavailable");
        assert!(refused.text.contains(&id.to_string()), "{refused:?}");
    }
    other.service.data_keys().add("the data key");
    assert_eq!(me(&other, &token).await.status, 200);
    done(&other, sign_in).await;
}
