//! Passwords in different Unicode forms, common passwords, and typed codes.

use mesto_service::shared::Limits;
use serde_json::json;

use super::{SETTINGS, refused_at, send, succeeded};
use crate::{
    api::{
        accounts::credentials::{code, turn_on},
        fixture::{Fixture, OPERATOR, PASSWORD, Response, get, patch, post, put},
    },
    pages::{admin::admin, browser::Browser},
};

const COMPOSED: &str = "caf\u{e9} cr\u{e8}me\u{a0}42";
const DECOMPOSED: &str = "cafe\u{301} cre\u{300}me\u{a0}42";
const MIXED: &str = "caf\u{e9} cre\u{300}me\u{a0}42";

async fn with(app: &Fixture, path: &str, email: &str, password: &str) -> Response {
    let body = json!({"email": email, "password": password});
    app.send(post(&format!("/api/v1/{path}")).json(&body)).await
}

#[tokio::test]
async fn a_password_signs_in_composed_and_decomposed() {
    // Under format 6 the bytes are hashed as typed, as the first release does.
    for (format, chosen) in [(6, COMPOSED), (6, DECOMPOSED), (7, DECOMPOSED), (7, MIXED)] {
        let app = Fixture::new();
        app.replica.set_format(format);
        succeeded(with(&app, "users", "anna@example.com", chosen).await);
        app.replica.set_format(7);
        for typed in [COMPOSED, DECOMPOSED, MIXED] {
            succeeded(with(&app, "sessions", "anna@example.com", typed).await);
        }
        let wrong = with(&app, "sessions", "anna@example.com", "cafe creme\u{a0}42").await;
        wrong.is_problem(401, "bad_credentials");
    }
}

#[tokio::test]
async fn all_spellings_share_one_limit_of_failed_sign_ins() {
    let app = Fixture::with(Limits { failed_sign_ins_per_account: 2, ..Limits::default() });
    app.register("ivan@пример.рф").await;
    for email in ["ivan@xn--e1afmkfd.xn--p1ai", "Ivan <ivan@пример.рф>"] {
        assert_eq!(with(&app, "sessions", email, MIXED).await.status, 401);
    }
    let third = with(&app, "sessions", "ivan@ПРИМЕР.рф", PASSWORD).await;
    third.is_problem(429, "too_many_attempts");
}

#[tokio::test]
async fn a_new_cluster_refuses_common_passwords_until_told_otherwise() {
    let app = Fixture::new();
    let first = with(&app, "users", "anna@example.com", "password").await;
    refused_at(&first, "/password", "too_common", "common");
    let anna = app.member("anna@example.com").await;
    for common in ["12345678", "pAsSwOrD", "password ", "яяяяяяяяя", "ｐａｓｓｗｏｒｄ"]
    {
        let response = with(&app, "users", "boris@example.com", common).await;
        refused_at(&response, "/password", "too_common", "common");
    }
    let change = json!({"current_password": PASSWORD, "new_password": "12345678"});
    let change = post("/api/v1/me/password").token(&anna).json(&change);
    let refused = app.send(change.clone()).await;
    refused_at(&refused, "/new_password", "too_common", "common");

    let forgot = json!({"email": "anna@example.com"});
    app.send(post("/api/v1/password-resets").json(&forgot)).await;
    let (_, token) = app.take_email().expect("an email");
    let reset = json!({"token": token, "password": "12345678"});
    let reset = post("/api/v1/password-resets/confirm").json(&reset);
    refused_at(&app.send(reset).await, "/password", "too_common", "common");

    let set = put("/api/v1/admin/users/anna@example.com/password");
    let set = send(&app, set, &json!({"password": "12345678"})).await;
    refused_at(&set, "/password", "too_common", "common");

    let mut visitor = Browser::new(&app);
    let form = visitor.open("/register").await.form("/register");
    let form = form.fill("email", "vera@example.com");
    let page = visitor.submit(&form.fill("password", "12345678")).await;
    assert!(page.text.contains("too common"), "{}", page.text);

    let off = json!({"refuse_common_passwords": false});
    succeeded(send(&app, patch(SETTINGS), &off).await);
    succeeded(app.send(change).await);
}

#[tokio::test]
async fn an_upgraded_cluster_takes_common_passwords_until_told_otherwise() {
    let app = Fixture::new();
    app.replica.set_format(6);
    succeeded(with(&app, "users", "anna@example.com", "password").await);
    let mut root = admin(&app).await;
    let form = root.open("/admin/settings").await.form("/admin/settings");
    assert_eq!(root.submit(&form).await.status, 303);
    let on = json!({"refuse_common_passwords": true});
    let early = send(&app, patch(SETTINGS), &on).await;
    early.is_problem(409, "upgrade_pending");

    app.replica.set_format(7);
    succeeded(with(&app, "users", "boris@example.com", "password").await);
    let settings = succeeded(app.send(get(SETTINGS).token(OPERATOR)).await);
    assert_eq!(settings["refuse_common_passwords"], false);
    let form = root.open("/admin/settings").await.form("/admin/settings");
    let form = form.fill("refuse_common_passwords", "yes");
    assert_eq!(root.submit(&form).await.status, 303);
    let late = with(&app, "users", "vera@example.com", "password").await;
    refused_at(&late, "/password", "too_common", "common");
    succeeded(with(&app, "sessions", "anna@example.com", "password").await);
}

#[tokio::test]
async fn a_code_may_be_typed_in_groups_or_pasted() {
    let app = Fixture::new();
    let anna = app.member("anna@example.com").await;
    let (secret, recovery) = turn_on(&app, &anna).await;
    app.clock.advance_ms(60_000);
    let digits = code(&app, &secret);
    for typed in [
        format!("\u{200e}{}-{} ", &digits[..3], &digits[3..]),
        recovery[0].to_lowercase().replace('-', "\u{a0}–\u{200b}"),
    ] {
        let body = json!({"email": "anna@example.com", "password": PASSWORD, "code": typed});
        succeeded(app.send(post("/api/v1/sessions").json(&body)).await);
    }
}
