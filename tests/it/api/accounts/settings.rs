//! Settings of the cluster, invitations, and the front desk of a space, over HTTP.

use axum::http::StatusCode;
use serde_json::{Value, json};

use crate::api::fixture::{
    Fixture, OPERATOR, PASSWORD, booking, delete, get, nevsky, patch, post, put,
};

const SETTINGS: &str = "/api/v1/admin/settings";
const INVITES: &str = "/api/v1/admin/invites";

async fn set(app: &Fixture, change: &Value) -> Value {
    let response = app.send(patch(SETTINGS).token(OPERATOR).json(change)).await;
    assert_eq!(response.status, StatusCode::OK, "{response:?}");
    response.body
}

fn register(email: &str, invite: Option<&str>) -> crate::api::fixture::Call {
    let mut body = json!({"email": email, "password": PASSWORD});
    if let Some(invite) = invite {
        body["invite"] = invite.into();
    }
    post("/api/v1/users").json(&body)
}

#[tokio::test]
async fn settings_are_read_changed_and_checked() {
    let app = Fixture::new();
    let admin = app.admin("admin@example.com").await;
    let member = app.member("anna@example.com").await;
    let first = app.send(get(SETTINGS).token(&admin)).await;
    assert_eq!(
        first.body,
        json!({"allowed_origins": [], "registration": {"policy": "open", "domains": []}, "verify_email": false, "language": "en", "refuse_common_passwords": true, "guest_retention_days": 30, "anonymize_after_days": null, "front_desk_sees_members": false, "front_desk_changes_amounts": true, "default_plan": null, "invoice_names_days": 60, "privacy_url": null, "imprint_url": null, "house_rules_url": null, "version": 0})
    );
    assert_eq!(first.header("etag"), "\"v0\"");
    app.send(get(SETTINGS).token(&member)).await.is_problem(403, "forbidden");
    let change = json!({"registration": {"policy": "domains", "domains": ["Example.org", "example.net"]}, "language": "ru"});
    app.send(patch(SETTINGS).token(&member).json(&change)).await.is_problem(403, "forbidden");
    let changed =
        app.send(patch(SETTINGS).token(&admin).header("if-match", "\"v0\"").json(&change)).await;
    assert_eq!(
        changed.body,
        json!({"allowed_origins": [], "registration": {"policy": "domains", "domains": ["example.net", "example.org"]}, "verify_email": false, "language": "ru", "refuse_common_passwords": true, "guest_retention_days": 30, "anonymize_after_days": null, "front_desk_sees_members": false, "front_desk_changes_amounts": true, "default_plan": null, "invoice_names_days": 60, "privacy_url": null, "imprint_url": null, "house_rules_url": null, "version": 1})
    );
    app.send(patch(SETTINGS).token(&admin).header("if-match", "\"v0\"").json(&change))
        .await
        .is_problem(412, "version_mismatch");
    let local = app.send(get("/api/v1/admin/settings?consistency=local").token(&admin)).await;
    assert_eq!(local.body, changed.body);
    for (bad, pointer) in [
        (json!({"registration": {"policy": "domains"}}), "/registration/domains"),
        (
            json!({"registration": {"policy": "domains", "domains": ["com"]}}),
            "/registration/domains/0",
        ),
        (
            json!({"registration": {"policy": "open", "domains": ["a.com"]}}),
            "/registration/domains",
        ),
        (json!({"registration": {"policy": "closed"}}), "/registration/policy"),
        (json!({"language": "tlh"}), "/language"),
        (json!({"verify": true}), "/verify"),
    ] {
        let response = app.send(patch(SETTINGS).token(&admin).json(&bad)).await;
        response.is_problem(422, "invalid_fields");
        assert_eq!(response.body["errors"][0]["pointer"], pointer, "{bad}");
    }
    let many: Vec<String> = (0..21).map(|n| format!("d{n}.example.com")).collect();
    let too_many = json!({"registration": {"policy": "domains", "domains": many}});
    app.send(patch(SETTINGS).token(&admin).json(&too_many)).await.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn strangers_register_as_far_as_the_settings_let_them() {
    let app = Fixture::new();
    set(&app, &json!({"registration": {"policy": "domains", "domains": ["example.org"]}})).await;
    app.send(register("anna@example.com", None)).await.is_problem(403, "email_domain_refused");
    let of_domain = app.send(register("anna@example.org", None)).await;
    assert_eq!(of_domain.status, StatusCode::CREATED, "{of_domain:?}");
    set(&app, &json!({"registration": {"policy": "invitation"}})).await;
    // Nobody learns from it whether there is such an account.
    for email in ["boris@example.org", "anna@example.org"] {
        app.send(register(email, None)).await.is_problem(403, "invitation_needed");
    }
    for bad in ["", "nonsense", &"A".repeat(43)] {
        app.send(register("boris@example.org", Some(bad))).await.is_problem(403, "invite_invalid");
    }
}

#[tokio::test]
async fn an_invitation_lets_one_person_in_with_its_role() {
    let app = Fixture::with_space().await;
    let admin = app.admin("admin@example.com").await;
    set(&app, &json!({"registration": {"policy": "invitation"}})).await;
    let wanted = json!({"email": "vera@example.com", "role": "front_desk", "space": "nevsky", "expires_in_days": 3});
    let invite = || post(INVITES).token(&admin).key("invite-1").json(&wanted);
    let made = app.send(invite()).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    let token = made.body["token"].as_str().expect("a token").to_owned();
    assert_eq!(made.body["expires_at"], "2026-03-05T06:30:00Z");
    assert_eq!((&made.body["role"], &made.body["used_by"]), (&json!("front_desk"), &Value::Null));
    // A retry is told the same token; it is nowhere else.
    assert_eq!(app.send(invite()).await.body, made.body);
    let list = app.send(get(INVITES).token(&admin)).await;
    assert!(!list.text.contains(&token));
    assert_eq!(list.body["items"][0]["id"], made.body["id"]);

    app.send(register("boris@example.com", Some(&token))).await.is_problem(403, "invite_invalid");
    let vera = register("vera@example.com", Some(&token)).key("register-1");
    let user = app.send(vera.clone()).await;
    assert_eq!(user.status, StatusCode::CREATED, "{user:?}");
    let space = app.send(get("/api/v1/spaces/nevsky")).await.body["id"].clone();
    assert_eq!((&user.body["role"], &user.body["space"]), (&json!("front_desk"), &space));
    assert_eq!(app.send(vera).await.body, user.body, "a retry is answered alike");
    app.send(register("vera@example.com", Some(&token))).await.is_problem(403, "invite_invalid");
    let list = app.send(get("/api/v1/admin/invites?limit=1").token(&admin)).await;
    assert_eq!(list.body["items"][0]["used_by"], user.body["id"]);

    // One that is taken back, and one that has expired, let nobody in.
    let open = app.send(post(INVITES).token(&admin).json(&json!({}))).await;
    let id = open.body["id"].as_str().expect("an id");
    let gone = app.send(delete(&format!("{INVITES}/{id}")).token(&admin)).await;
    assert_eq!(gone.status, StatusCode::NO_CONTENT);
    app.send(delete(&format!("{INVITES}/{id}")).token(&admin)).await.is_problem(404, "not_found");
    app.send(register("boris@example.com", open.body["token"].as_str()))
        .await
        .is_problem(403, "invite_invalid");
    let short = json!({"expires_in_days": 1});
    let short = app.send(post(INVITES).token(OPERATOR).json(&short)).await;
    app.clock.advance_ms(24 * 3_600 * 1_000);
    app.send(register("boris@example.com", short.body["token"].as_str()))
        .await
        .is_problem(403, "invite_invalid");
    for (bad, pointer) in [
        (json!({"expires_in_days": 91}), "/expires_in_days"),
        (json!({"expires_in_days": 0}), "/expires_in_days"),
        (json!({"role": "front_desk"}), "/space"),
        (json!({"role": "admin", "space": "nevsky"}), "/space"),
        (json!({"role": "front_desk", "space": "moika"}), "/space"),
        (json!({"email": "nobody"}), "/email"),
    ] {
        let response = app.send(post(INVITES).token(OPERATOR).json(&bad)).await;
        response.is_problem(422, "invalid_fields");
        assert_eq!(response.body["errors"][0]["pointer"], pointer, "{bad}");
    }
}

#[tokio::test]
async fn the_front_desk_manages_its_space_and_no_other() {
    let app = Fixture::with_space().await;
    let mut moika = nevsky();
    moika["slug"] = "moika".into();
    app.send(put("/api/v1/admin/spaces/moika").token(OPERATOR).json(&moika)).await;
    let other =
        app.send(get("/api/v1/spaces/moika")).await.body["halls"][0]["desks"][0]["id"].clone();
    let other = other.as_str().expect("an id");
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    let vera = app.front_desk("vera@example.com", "nevsky").await;
    let me = app.send(get("/api/v1/me").token(&anna)).await.body["id"].clone();

    let mut on_behalf = booking(&desks[0], "10:00", "11:00");
    on_behalf["user"] = me.clone();
    let booked = app.send(post("/api/v1/bookings").token(&vera).json(&on_behalf)).await;
    assert_eq!(booked.status, StatusCode::CREATED, "{booked:?}");
    assert_eq!(booked.body["user"], me);
    let path = format!("/api/v1/bookings/{}", booked.body["id"].as_str().expect("an id"));
    assert_eq!(app.send(get(&path).token(&vera)).await.body, booked.body);
    let moved = app.send(patch(&path).token(&vera).json(&json!({"desk": desks[1]}))).await;
    assert_eq!(moved.status, StatusCode::OK, "{moved:?}");
    app.send(patch(&path).token(&vera).json(&json!({"desk": other})))
        .await
        .is_problem(403, "forbidden");
    let cancelled = app.send(post(&format!("{path}/cancel")).token(&vera)).await;
    assert_eq!(cancelled.body["status"], "cancelled");

    on_behalf["desk"] = other.into();
    app.send(post("/api/v1/bookings").token(&vera).json(&on_behalf))
        .await
        .is_problem(403, "forbidden");
    let elsewhere = app.book(&anna, other, "10:00", "11:00").await;
    let path = format!("/api/v1/bookings/{}", elsewhere.body["id"].as_str().expect("an id"));
    app.send(get(&path).token(&vera)).await.is_problem(404, "not_found");

    let block = |desk: &str| json!({"desks": [desk], "starts_at": "2026-03-03T12:00:00+03:00", "ends_at": "2026-03-03T13:00:00+03:00"});
    let here = "/api/v1/admin/spaces/nevsky/blocks";
    let blocked = app.send(post(here).token(&vera).json(&block(&desks[0]))).await;
    assert_eq!(blocked.status, StatusCode::CREATED, "{blocked:?}");
    let list = app.send(get(here).token(&vera)).await;
    assert_eq!(list.body["items"].as_array().map(Vec::len), Some(1));
    let there = "/api/v1/admin/spaces/moika/blocks";
    app.send(get(there).token(&vera)).await.is_problem(403, "forbidden");
    app.send(post(there).token(&vera).json(&block(other))).await.is_problem(403, "forbidden");
    app.send(get(here).token(&anna)).await.is_problem(403, "forbidden");
    let gone = "/api/v1/admin/spaces/fontanka/blocks";
    app.send(get(gone).token(&vera)).await.is_problem(404, "not_found");

    // The role goes at once.
    let back = json!({"role": "member"});
    let role = put("/api/v1/admin/users/vera@example.com/role").token(OPERATOR);
    assert_eq!(app.send(role.clone().json(&back)).await.body["space"], Value::Null);
    app.send(get(here).token(&vera)).await.is_problem(403, "forbidden");
    for bad in [
        json!({"role": "front_desk"}),
        json!({"role": "member", "space": "nevsky"}),
        json!({"role": "front_desk", "space": "fontanka"}),
    ] {
        let response = app.send(role.clone().json(&bad)).await;
        response.is_problem(422, "invalid_fields");
        assert_eq!(response.body["errors"][0]["pointer"], "/space", "{bad}");
    }
}

/// A front desk sees who has a booking in its space, address included, and cannot find out who else
/// has an account.
#[tokio::test]
async fn the_front_desk_sees_its_guests_and_no_other_account() {
    let app = Fixture::with_space().await;
    let desks = app.desks().await;
    let anna = app.member("anna@example.com").await;
    app.member("boris@example.com").await;
    let vera = app.front_desk("vera@example.com", "nevsky").await;
    app.book(&anna, &desks[0], "10:00", "11:00").await;
    let list = |user: &str| {
        let uri = format!("/api/v1/admin/bookings?space=nevsky&user={user}");
        get(&uri)
    };
    let hers = app.send(list("anna@example.com").token(&vera)).await;
    assert_eq!(hers.body["items"][0]["user_email"], "anna@example.com");
    let has_none = app.send(list("boris@example.com").token(&vera)).await;
    assert_eq!(has_none.status, StatusCode::OK, "{has_none:?}");
    assert_eq!(has_none.body["items"], json!([]));
    for unknown in ["nobody@example.com", "usr_0000000000000", "nobody"] {
        let response = app.send(list(unknown).token(&vera)).await;
        assert_eq!(
            (response.status, &response.body),
            (has_none.status, &has_none.body),
            "{unknown}"
        );
        let told = app.send(list(unknown).token(OPERATOR)).await;
        told.is_problem(404, "not_found");
    }
}

/// A key of days ago, whose answer is forgotten, is as good as new: whatever is asked under it is
/// another invitation.
#[tokio::test]
async fn an_expired_idempotency_key_makes_another_invitation() {
    let app = Fixture::with_space().await;
    app.admin("admin@example.com").await;
    let wanted = |email: &str| json!({"email": email, "role": "member", "expires_in_days": 30});
    let call = |token: &str, email: &str| {
        let call = post(INVITES).token(token).key("invite-1");
        call.json(&wanted(email))
    };
    let admin = app.access("admin@example.com").await;
    let made = app.send(call(&admin, "vera@example.com")).await;
    assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
    app.clock.advance_ms(3 * 24 * 3_600_000);
    let admin = app.access("admin@example.com").await;
    let again = app.send(call(&admin, "vera@example.com")).await;
    assert_eq!(again.status, StatusCode::CREATED, "{again:?}");
    assert_ne!(again.body["id"], made.body["id"]);
    assert_ne!(again.body["token"], made.body["token"]);
    app.clock.advance_ms(3 * 24 * 3_600_000);
    let admin = app.access("admin@example.com").await;
    let other = app.send(call(&admin, "boris@example.com")).await;
    assert_eq!(other.status, StatusCode::CREATED, "{other:?}");
    assert_eq!(other.body["email"], "boris@example.com");
}
