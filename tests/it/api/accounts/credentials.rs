//! Sessions, API tokens and the second factor, over HTTP.

use axum::http::StatusCode;
use hmac::{Hmac, KeyInit, Mac};
use mesto_service::shared::Limits;
use serde_json::{Value, json};
use sha1::Sha1;

use crate::api::fixture::{
    Fixture, OPERATOR, PASSWORD, Response, booking, delete, get, other, patch, post, put,
};

const MINUTE_MS: u64 = 60_000;

fn credentials(code: Option<&str>) -> Value {
    let mut body = json!({"email": "anna@example.com", "password": PASSWORD});
    if let Some(code) = code {
        body["code"] = code.into();
    }
    body
}

async fn sign_in(app: &Fixture, code: Option<&str>) -> Response {
    app.send(post("/api/v1/sessions").json(&credentials(code))).await
}

pub(crate) fn code(app: &Fixture, secret: &str) -> String {
    use mesto_service::shared::Clock;
    code_at(app.clock.now_ms(), secret)
}

/// Computes the code that an authenticator app shows, independently of the product: base 32, then
/// RFC 4226.
pub(crate) fn code_at(now_ms: u64, secret: &str) -> String {
    let mut bits = String::new();
    for symbol in secret.bytes() {
        let value = match symbol {
            b'A'..=b'Z' => symbol - b'A',
            b'2'..=b'7' => symbol - b'2' + 26,
            other => panic!("not base 32: {other}"),
        };
        bits += &format!("{value:05b}");
    }
    let bytes: Vec<u8> = bits
        .as_bytes()
        .chunks(8)
        .map(|byte| byte.iter().fold(0, |number, bit| number * 2 + (bit - b'0')))
        .collect();
    let step = now_ms / 30_000;
    let mut mac: Hmac<Sha1> = Hmac::new_from_slice(&bytes).expect("a key of any length");
    mac.update(&step.to_be_bytes());
    let hash = mac.finalize().into_bytes();
    let at = usize::from(hash[19] & 15);
    let number = u32::from_be_bytes([hash[at] & 127, hash[at + 1], hash[at + 2], hash[at + 3]]);
    format!("{:06}", number % 1_000_000)
}

/// Turns the second factor on, and returns its secret and the recovery codes.
pub(crate) async fn turn_on(app: &Fixture, token: &str) -> (String, Vec<String>) {
    let set_up = app.send(post("/api/v1/me/totp").token(token)).await;
    assert_eq!(set_up.status, StatusCode::CREATED, "{set_up:?}");
    let secret = set_up.body["secret"].as_str().expect("a secret").to_owned();
    let body = json!({"code": code(app, &secret)});
    let confirmed = app.send(post("/api/v1/me/totp/confirm").token(token).json(&body)).await;
    assert_eq!(confirmed.status, StatusCode::OK, "{confirmed:?}");
    let codes = confirmed.body["recovery_codes"].as_array().expect("codes").iter();
    let codes = codes.map(|code| code.as_str().expect("a code").to_owned());
    (secret, codes.collect())
}

#[tokio::test]
async fn sessions_are_listed_with_their_client_and_closed_one_by_one() {
    let app = Fixture::new();
    app.register("anna@example.com").await;
    let open = |agent: &str| {
        let call = post("/api/v1/sessions").header("user-agent", agent);
        app.send(call.json(&credentials(None)))
    };
    let first = open("Firefox/140").await.body;
    app.clock.advance_ms(MINUTE_MS);
    let second = open(&"x".repeat(500)).await.body;
    let token = |session: &Value| session["access_token"].as_str().expect("a token").to_owned();
    let list = app.send(get("/api/v1/me/sessions").token(&token(&first))).await;
    let items = list.body["items"].as_array().expect("items");
    assert_eq!(items.len(), 2, "{list:?}");
    assert_eq!(
        (&items[0]["user_agent"], &items[0]["current"]),
        (&json!("Firefox/140"), &json!(true))
    );
    assert_eq!(items[0]["created_at"], "2026-03-02T06:30:00Z");
    assert_eq!(items[1]["current"], false);
    assert_eq!(items[1]["user_agent"].as_str().map(str::len), Some(120));

    let boris = app.member("boris@example.com").await;
    let path = format!("/api/v1/me/sessions/{}", items[1]["id"].as_str().expect("an id"));
    app.send(delete(&path).token(&boris)).await.is_problem(404, "not_found");
    let admin = app.admin("admin@example.com").await;
    app.send(delete(&path).token(&admin)).await.is_problem(404, "not_found");
    let close = || delete(&path).token(&token(&first)).key("close-1");
    assert_eq!(app.send(close()).await.status, StatusCode::NO_CONTENT);
    assert_eq!(app.send(close()).await.status, StatusCode::NO_CONTENT, "a retry");
    app.send(get("/api/v1/me").token(&token(&second))).await.is_problem(401, "unauthenticated");
    app.send(delete(&path).token(&token(&first))).await.is_problem(404, "not_found");
    app.send(delete("/api/v1/me/sessions/nonsense").token(&token(&first)))
        .await
        .is_problem(404, "not_found");
}

#[tokio::test]
async fn api_token_grants_its_scopes_until_it_is_revoked() {
    let app = Fixture::with_space().await;
    let session = app.member("anna@example.com").await;
    let wanted = json!({"name": "report", "scopes": ["read", "read"], "expires_in_days": 2});
    let make = || post("/api/v1/me/tokens").token(&session).key("token-1").json(&wanted);
    let made = app.send(make()).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let token = made.body["token"].as_str().expect("a token").to_owned();
    assert!(token.starts_with("mesto_"));
    assert_eq!(made.body["last_four"], token[token.len() - 4..]);
    assert_eq!(
        (&made.body["scopes"], &made.body["expires_at"]),
        (&json!(["read"]), &json!("2026-03-04T06:30:00Z"))
    );
    assert_eq!(app.send(make()).await.body, made.body, "a retry is told the same");
    let list = app.send(get("/api/v1/me/tokens").token(&token)).await;
    assert_eq!(list.body["items"].as_array().map(Vec::len), Some(1));
    assert!(!list.text.contains(&token));
    let head = app.send(other("HEAD", "/api/v1/me").token(&token)).await;
    assert_eq!(head.status, StatusCode::OK, "who may read it may ask for its header");

    let desks = app.desks().await;
    let refused = app.book(&token, &desks[0], "10:00", "11:00").await;
    refused.is_problem(403, "insufficient_scope");
    assert_eq!(refused.body["scope"], "book");
    let wanted = json!({"name": "robot", "scopes": ["book"]});
    let robot = app.send(post("/api/v1/me/tokens").token(&session).json(&wanted)).await;
    assert_eq!(robot.body["expires_at"], "2026-05-31T06:30:00Z", "ninety days");
    let robot = robot.body["token"].as_str().expect("a token").to_owned();
    let booked = app.book(&robot, &desks[0], "10:00", "11:00").await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    app.send(get("/api/v1/me").token(&robot)).await.is_problem(403, "insufficient_scope");

    // A changed character, another's id, no secret: none of it opens anything.
    let (head, last) = token.split_at(token.len() - 1);
    let other = if last == "A" { "B" } else { "A" };
    for bad in [
        format!("{head}{other}"),
        token.replacen("mesto_0", "mesto_1", 1),
        "mesto_".to_owned(),
        format!("{}{}", &token[..20], &robot[20..]),
    ] {
        app.send(get("/api/v1/me").token(&bad)).await.is_problem(401, "unauthenticated");
    }
    let id = made.body["id"].as_str().expect("an id");
    let path = format!("/api/v1/me/tokens/{id}");
    let boris = app.member("boris@example.com").await;
    app.send(delete(&path).token(&boris)).await.is_problem(404, "not_found");
    assert_eq!(app.send(delete(&path).token(&session)).await.status, StatusCode::NO_CONTENT);
    app.send(get("/api/v1/me").token(&token)).await.is_problem(401, "unauthenticated");
}

#[tokio::test]
async fn api_tokens_end_with_their_time_and_their_user() {
    let app = Fixture::with_space().await;
    let make = |session: &str, scope: &str, days: u16| {
        let wanted = json!({"name": "t", "scopes": [scope], "expires_in_days": days});
        app.send(post("/api/v1/me/tokens").token(session).json(&wanted))
    };
    let text = |response: Response| response.body["token"].as_str().expect("a token").to_owned();
    let anna = app.member("anna@example.com").await;
    let short = text(make(&anna, "read", 1).await);
    let long = text(make(&anna, "read", 5).await);
    let boris = app.admin("boris@example.com").await;
    let managing = text(make(&boris, "admin", 5).await);
    assert_eq!(
        app.send(get("/api/v1/admin/settings").token(&managing)).await.status,
        StatusCode::OK
    );
    app.send(get("/api/v1/admin/settings").token(&long)).await.is_problem(403, "forbidden");
    app.clock.advance_ms(24 * 60 * MINUTE_MS);
    app.send(get("/api/v1/me").token(&short)).await.is_problem(401, "unauthenticated");
    assert_eq!(app.send(get("/api/v1/me").token(&long)).await.status, StatusCode::OK);
    // A role that was taken away is gone for the token too.
    let member = json!({"role": "member"});
    app.send(put("/api/v1/admin/users/boris@example.com/role").token(OPERATOR).json(&member)).await;
    app.send(get("/api/v1/admin/settings").token(&managing))
        .await
        .is_problem(401, "unauthenticated");
    let again = app.access("anna@example.com").await;
    assert_eq!(app.send(delete("/api/v1/me").token(&again)).await.status, StatusCode::NO_CONTENT);
    app.send(get("/api/v1/me").token(&long)).await.is_problem(401, "unauthenticated");
    for (bad, pointer) in [
        (json!({"name": "", "scopes": ["read"]}), "/name"),
        (json!({"name": "t", "scopes": []}), "/scopes"),
        (json!({"name": "t", "scopes": ["write"]}), "/scopes/0"),
        (json!({"name": "t", "scopes": ["read"], "expires_in_days": 367}), "/expires_in_days"),
    ] {
        let boris = app.access("boris@example.com").await;
        let response = app.send(post("/api/v1/me/tokens").token(&boris).json(&bad)).await;
        response.is_problem(422, "invalid_fields");
        assert_eq!(response.body["errors"][0]["pointer"], pointer, "{bad}");
    }
}

#[tokio::test]
async fn a_second_factor_is_asked_for_once_it_was_confirmed() {
    let app = Fixture::new();
    let token = app.member("anna@example.com").await;
    let none = app.send(get("/api/v1/me/totp").token(&token)).await;
    assert_eq!(
        none.body,
        json!({"enabled": false, "enabled_at": null, "pending": false, "recovery_codes_left": 0})
    );
    app.send(post("/api/v1/me/totp/confirm").token(&token).json(&json!({"code": "123456"})))
        .await
        .is_problem(404, "not_found");
    let set_up = || post("/api/v1/me/totp").token(&token).key("totp-1");
    let first = app.send(set_up()).await;
    assert_eq!(first.status, StatusCode::CREATED, "{first:?}");
    assert_eq!(app.send(set_up()).await.body, first.body, "a retry is told the same secret");
    let secret = first.body["secret"].as_str().expect("a secret").to_owned();
    assert_eq!(
        first.body["otpauth_uri"],
        format!(
            "otpauth://totp/Mesto:anna%40example.com?secret={secret}&issuer=Mesto&algorithm=SHA1&digits=6&period=30"
        )
    );
    assert_eq!(sign_in(&app, None).await.status, StatusCode::CREATED, "not asked for yet");
    app.send(post("/api/v1/me/totp/confirm").token(&token).json(&json!({"code": "000000"})))
        .await
        .is_problem(401, "code_rejected");
    let now = code(&app, &secret);
    let confirm = || {
        let call = post("/api/v1/me/totp/confirm").token(&token).key("confirm-1");
        call.json(&json!({"code": now}))
    };
    let codes = app.send(confirm()).await;
    assert_eq!(codes.status, StatusCode::OK, "{codes:?}");
    assert_eq!(codes.body["recovery_codes"].as_array().map(Vec::len), Some(10));
    // Much later still the same answer: the code is long over, and was used.
    app.clock.advance_ms(10 * MINUTE_MS);
    assert_eq!(app.send(confirm()).await.body, codes.body);
    app.send(post("/api/v1/me/totp").token(&token)).await.is_problem(409, "second_factor_on");

    sign_in(&app, None).await.is_problem(401, "second_factor_required");
    sign_in(&app, Some(&now)).await.is_problem(401, "code_rejected");
    let fresh = code(&app, &secret);
    assert_eq!(sign_in(&app, Some(&fresh)).await.status, StatusCode::CREATED);
    sign_in(&app, Some(&fresh)).await.is_problem(401, "code_rejected");
    let wrong_password =
        json!({"email": "anna@example.com", "password": "not her password", "code": fresh});
    app.send(post("/api/v1/sessions").json(&wrong_password))
        .await
        .is_problem(401, "bad_credentials");
    let recovery = codes.body["recovery_codes"][3].as_str().expect("a code");
    assert_eq!(sign_in(&app, Some(&recovery.to_lowercase())).await.status, StatusCode::CREATED);
    sign_in(&app, Some(recovery)).await.is_problem(401, "code_rejected");
    let left = app.send(get("/api/v1/me/totp").token(&token)).await;
    assert_eq!(
        (&left.body["enabled"], &left.body["recovery_codes_left"]),
        (&json!(true), &json!(9))
    );
}

#[tokio::test]
async fn codes_are_guessed_no_more_often_than_passwords() {
    let app = Fixture::with(Limits { failed_sign_ins_per_account: 3, ..Limits::default() });
    let token = app.member("anna@example.com").await;
    let (secret, _) = turn_on(&app, &token).await;
    app.clock.advance_ms(MINUTE_MS);
    for _ in 0..3 {
        // A correct password in between does not reset the count.
        sign_in(&app, None).await.is_problem(401, "second_factor_required");
        sign_in(&app, Some("000000")).await.is_problem(401, "code_rejected");
    }
    let right = code(&app, &secret);
    sign_in(&app, Some(&right)).await.is_problem(429, "too_many_attempts");
    app.clock.advance_ms(15 * MINUTE_MS);
    let right = code(&app, &secret);
    assert_eq!(sign_in(&app, Some(&right)).await.status, StatusCode::CREATED);

    let boris = app.member("boris@example.com").await;
    assert_eq!(app.send(post("/api/v1/me/totp").token(&boris)).await.status, StatusCode::CREATED);
    let guess = || post("/api/v1/me/totp/confirm").token(&boris).json(&json!({"code": "000000"}));
    for _ in 0..3 {
        app.send(guess()).await.is_problem(401, "code_rejected");
    }
    app.send(guess()).await.is_problem(429, "too_many_attempts");
}

#[tokio::test]
async fn a_session_cannot_guess_the_codes_of_a_confirmed_factor_or_lock_its_owner_out() {
    let app = Fixture::with(Limits { failed_sign_ins_per_account: 3, ..Limits::default() });
    let token = app.member("anna@example.com").await;
    let (secret, _) = turn_on(&app, &token).await;
    app.clock.advance_ms(MINUTE_MS);

    let right = code(&app, &secret);
    for guess in ["000000", "000001", "000002", &right] {
        let confirm = post("/api/v1/me/totp/confirm").token(&token).json(&json!({"code": guess}));
        app.send(confirm).await.is_problem(409, "second_factor_on");
    }
    assert_eq!(sign_in(&app, Some(&right)).await.status, StatusCode::CREATED);
}

#[tokio::test]
async fn a_replayed_sign_in_brings_no_more_guesses_at_the_code() {
    let app = Fixture::with(Limits { failed_sign_ins_per_account: 3, ..Limits::default() });
    let token = app.member("anna@example.com").await;
    let (secret, _) = turn_on(&app, &token).await;
    app.clock.advance_ms(MINUTE_MS);

    let body = credentials(Some(&code(&app, &secret)));
    for _ in 0..3 {
        app.succeeds(post("/api/v1/sessions").key("once").json(&body)).await;
        sign_in(&app, Some("000000")).await.is_problem(401, "code_rejected");
    }
    sign_in(&app, Some("000000")).await.is_problem(429, "too_many_attempts");
}

#[tokio::test]
async fn a_reused_key_brings_no_more_guesses_at_the_code() {
    let app = Fixture::with(Limits { failed_sign_ins_per_account: 3, ..Limits::default() });
    let token = app.member("anna@example.com").await;
    let (secret, _) = turn_on(&app, &token).await;
    app.clock.advance_ms(MINUTE_MS);

    let with_code =
        |code: &str| post("/api/v1/sessions").key("once").json(&credentials(Some(code)));
    app.succeeds(with_code(&code(&app, &secret))).await;
    for guess in ["000000", "000001", "000002"] {
        app.send(with_code(guess)).await.is_problem(422, "idempotency_key_reused");
    }
    app.send(with_code("000003")).await.is_problem(429, "too_many_attempts");
}

#[tokio::test]
async fn turning_off_a_second_factor_needs_a_recent_sign_in() {
    let app = Fixture::new();
    let token = app.member("anna@example.com").await;
    let (secret, _) = turn_on(&app, &token).await;
    app.clock.advance_ms(14 * MINUTE_MS);
    let fresh = sign_in(&app, Some(&code(&app, &secret))).await;
    let fresh = fresh.body["access_token"].as_str().expect("a token").to_owned();
    app.clock.advance_ms(MINUTE_MS + 1_000);
    let refreshed = app.send(delete("/api/v1/me/totp").token(&token)).await;
    refreshed.is_problem(401, "token_expired");
    app.clock.advance_ms(13 * MINUTE_MS);
    let off = || delete("/api/v1/me/totp").token(&fresh).key("off-1");
    assert_eq!(app.send(off()).await.status, StatusCode::NO_CONTENT);
    assert_eq!(app.send(off()).await.status, StatusCode::NO_CONTENT, "a retry");
    app.send(delete("/api/v1/me/totp").token(&fresh)).await.is_problem(404, "not_found");
    assert_eq!(sign_in(&app, None).await.status, StatusCode::CREATED);

    // Too long after the sign-in it takes a new one; an administrator helps who can't.
    let session = app.sign_in("anna@example.com").await;
    let token = session["access_token"].as_str().expect("a token");
    turn_on(&app, token).await;
    app.clock.advance_ms(16 * MINUTE_MS);
    let refresh = json!({"refresh_token": session["refresh_token"]});
    let later = app.send(post("/api/v1/sessions/refresh").json(&refresh)).await.body;
    let later = later["access_token"].as_str().expect("a token");
    for call in [delete("/api/v1/me/totp"), post("/api/v1/me/totp"), delete("/api/v1/me")] {
        let response = app.send(call.token(later)).await;
        response.is_problem(403, "sign_in_too_old");
    }
    let id = session["user"]["id"].as_str().expect("an id");
    let path = format!("/api/v1/admin/users/{id}/totp");
    app.send(delete(&path).token(later)).await.is_problem(403, "forbidden");
    assert_eq!(app.send(delete(&path).token(OPERATOR)).await.status, StatusCode::NO_CONTENT);
    assert_eq!(sign_in(&app, None).await.status, StatusCode::CREATED);
}

#[tokio::test]
async fn credentials_are_in_the_export_and_gone_after_erasure() {
    let app = Fixture::with_space().await;
    let token = app.member("anna@example.com").await;
    let (_, codes) = turn_on(&app, &token).await;
    let wanted = json!({"name": "report", "scopes": ["read", "book"]});
    let made = app.send(post("/api/v1/me/tokens").token(&token).json(&wanted)).await;
    assert_eq!(
        app.send(post("/api/v1/me/email/verification").token(&token)).await.status,
        StatusCode::ACCEPTED
    );
    let invite = json!({"email": "anna@example.com"});
    app.send(post("/api/v1/admin/invites").token(OPERATOR).json(&invite)).await;
    let desks = app.desks().await;
    app.send(post("/api/v1/bookings").token(&token).json(&booking(&desks[0], "10:00", "11:00")))
        .await;
    let export = app.send(get("/api/v1/me/export").token(&token)).await;
    assert_eq!(export.body["api_tokens"][0]["name"], "report");
    assert_eq!(export.body["second_factor"]["enabled"], true);
    assert_eq!(export.body["letters"][0]["purpose"], "email_verification");
    assert_eq!(export.body["invites"][0]["email"], "anna@example.com");
    assert_eq!(export.body["sessions"].as_array().map(Vec::len), Some(1));
    let secrets = [made.body["token"].as_str().expect("a token"), &codes[0], "secret"];
    for secret in secrets {
        assert!(!export.text.contains(secret), "{secret} is in the export");
    }
    assert_eq!(app.send(delete("/api/v1/me").token(&token)).await.status, StatusCode::NO_CONTENT);
    let invites = app.send(get("/api/v1/admin/invites").token(OPERATOR)).await;
    assert_eq!(invites.body["items"], json!([]));
    let rename = json!({"display_name": "Anna"});
    for gone in [made.body["token"].as_str().expect("a token"), &token] {
        app.send(patch("/api/v1/me").token(gone).json(&rename))
            .await
            .is_problem(401, "unauthenticated");
    }
}

#[tokio::test]
async fn releasing_by_token_and_the_412_of_a_role_are_documented() {
    let document = Fixture::new().send(get("/api/v1/openapi.json")).await.body;
    let role = &document["paths"]["/api/v1/admin/users/{user}/role"]["put"];
    assert!(role["responses"]["412"].is_object(), "{role}");
    let docs = include_str!("../../../../docs/api/accounts.md");
    let scope = docs.lines().find(|line| line.starts_with("| `book` |"));
    assert!(scope.is_some_and(|line| line.contains("releasing an assigned desk")));
}
