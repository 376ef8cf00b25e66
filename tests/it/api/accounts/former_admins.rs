//! Copied invitation links and webhooks end with their administrator's right.

use mesto_booking::model::MAX_COPIED_INVITATIONS;
use mesto_booking::{Actor, query};
use mesto_service::{Admin, Context};
use serde_json::{Value, json};

use crate::api::{
    fixture::{Call, Fixture, OPERATOR, PASSWORD, Response, delete, get, patch, post},
    imports::send,
};

const ROOT: &str = "root@example.com";
const OTHER: &str = "other@example.com";
const CARL: &str = "carl@example.com";

/// Carl is imported, and has no password.
async fn office() -> Fixture {
    let app = Fixture::with_space().await;
    app.admin(ROOT).await;
    app.admin(OTHER).await;
    send(&app, OPERATOR, "members", b"email,name\ncarl@example.com,Carl\n").await;
    app
}

fn account(email: &str) -> Call {
    get(&format!("/api/v1/admin/users/{email}")).token(OPERATOR)
}

async fn change(app: &Fixture, email: &str, change: Value) {
    let call = patch(&format!("/api/v1/admin/users/{email}")).token(OPERATOR);
    app.succeeds(call.json(&change)).await;
}

/// The token of Carl's link, as an administrator copies it.
async fn copy(app: &Fixture, admin: &str) -> String {
    let token = app.access(admin).await;
    let admin = app.service.authenticate_admin(&token).await;
    copy_as(app, &admin.expect("an administrator")).await
}

async fn copy_as(app: &Fixture, admin: &Admin) -> String {
    let carl = app.succeeds(account(CARL)).await;
    let carl = carl["id"].as_str().expect("an id").parse().expect("an id");
    let context = Context::new("test");
    let link = app.service.invitation_link(admin, &context, carl).await;
    let link = link.expect("a link");
    let (_, token) = link.reveal().split_once("token=").expect("a token");
    token.to_owned()
}

async fn set_password(app: &Fixture, token: &str) -> Response {
    let body = json!({"token": token, "password": PASSWORD});
    app.send(post("/api/v1/password-resets/confirm").json(&body)).await
}

/// Takes the role from `ROOT`. Returns the change that gives it back, if there is one.
async fn dismiss(app: &Fixture, way: &str) -> Option<Value> {
    let (loss, back) = match way {
        "suspended" => (json!({"status": "disabled"}), json!({"status": "active"})),
        "demoted" => (json!({"role": "member"}), json!({"role": "admin"})),
        _ => {
            let token = app.access(ROOT).await;
            app.succeeds(delete("/api/v1/me").token(&token)).await;
            return None;
        }
    };
    change(app, ROOT, loss).await;
    Some(back)
}

#[tokio::test]
async fn a_copied_link_ends_with_its_makers_right_and_another_makers_stays() {
    for way in ["suspended", "demoted", "erased"] {
        let app = office().await;
        let ended = copy(&app, ROOT).await;
        let others = copy(&app, OTHER).await;
        let back = dismiss(&app, way).await;
        let refused = set_password(&app, &ended).await;
        refused.is_problem(422, "token_invalid");
        if let Some(back) = back {
            change(&app, ROOT, back).await;
            assert_ne!(copy(&app, ROOT).await, ended, "{way}");
            let refused = set_password(&app, &ended).await;
            refused.is_problem(422, "token_invalid");
        }
        assert_eq!(set_password(&app, &others).await.status, 204, "{way}");
    }
}

#[tokio::test]
async fn a_copied_link_opens_no_administrators_account() {
    let app = office().await;
    let link = copy(&app, ROOT).await;
    change(&app, CARL, json!({"role": "admin"})).await;
    let refused = set_password(&app, &link).await;
    refused.is_problem(422, "token_invalid");
}

#[tokio::test]
async fn each_copy_is_audited_and_a_password_ends_all_copies() {
    let app = office().await;
    let link = copy(&app, ROOT).await;
    assert_eq!(copy(&app, ROOT).await, link);
    let others = copy(&app, OTHER).await;
    let query = format!("kind=invitation_copied&actor={ROOT}&account={CARL}");
    let audit = get(&format!("/api/v1/admin/audit?{query}")).token(OPERATOR);
    let audit = app.succeeds(audit).await;
    assert_eq!(audit["items"].as_array().map(Vec::len), Some(2), "{audit}");
    assert_eq!(set_password(&app, &link).await.status, 204);
    let refused = set_password(&app, &others).await;
    refused.is_problem(422, "token_invalid");
}

#[tokio::test]
async fn a_member_has_a_bounded_number_of_copied_links() {
    let app = office().await;
    for _ in 0..=MAX_COPIED_INVITATIONS {
        copy_as(&app, &Admin::Operator).await;
        app.clock.advance_ms(20 * 24 * 3_600_000);
    }
    let stored = app.look(|store| {
        let carl = query::user_by_email(store, &CARL.parse().expect("an address"));
        query::copied_invitations(store, carl.expect("Carl").id, Actor::Operator).len()
    });
    assert_eq!(stored, MAX_COPIED_INVITATIONS);
}

#[tokio::test]
async fn a_link_can_be_copied_before_the_upgrade() {
    let app = office().await;
    app.replica.set_format(7);
    let link = copy(&app, ROOT).await;
    assert_eq!(set_password(&app, &link).await.status, 204);
}

#[tokio::test]
async fn a_webhook_is_paused_when_its_owner_loses_the_role() {
    for way in ["suspended", "demoted", "erased"] {
        let app = office().await;
        let root = app.access(ROOT).await;
        let other = app.access(OTHER).await;
        let make = async |token: &str| {
            let call = post("/api/v1/admin/webhooks").token(token);
            let made = app.succeeds(call.json(&json!({"url": "http://127.0.0.1/a"})));
            let made = made.await;
            format!("/api/v1/admin/webhooks/{}", made["id"].as_str().expect("an id"))
        };
        let own = make(&root).await;
        let redirected = make(&other).await;
        let others = make(&other).await;
        let url = json!({"url": "http://127.0.0.1/b"});
        app.succeeds(patch(&redirected).token(&root).json(&url)).await;
        let state =
            async |hook: &str| app.succeeds(get(hook).token(OPERATOR)).await["state"].clone();

        dismiss(&app, way).await;
        assert_eq!(state(&own).await, "paused", "{way}");
        assert_eq!(state(&redirected).await, "paused", "{way}");
        assert_eq!(state(&others).await, "active", "{way}");

        // The operator takes one over, so it outlasts its creator too.
        let on = json!({"enabled": true});
        app.succeeds(patch(&redirected).token(OPERATOR).json(&on)).await;
        change(&app, OTHER, json!({"role": "member"})).await;
        assert_eq!(state(&redirected).await, "active", "{way}");
        assert_eq!(state(&others).await, "paused", "{way}");
    }
}
