//! Tests of authorization: every route of the OpenAPI document, called as every kind of user.
//!
//! A call that gets past its gate may fail for any other reason; one that does not answers 401 or
//! 403, and nothing else. So the table says, for each method and path, who gets past. A route that
//! is not in it fails the test, as does a row of a route that is not there any more. `strangers.rs`
//! sends every route of the table, and every page, against a private space.

mod strangers;

use std::collections::BTreeSet;

use axum::http::StatusCode;
use mesto_api::openapi_document;
use serde_json::{Value, json};

use super::fixture::{Fixture, OPERATOR, Response, at, nevsky, other, post, put};

/// Everyone there is, in the order of the columns below.
const EVERYONE: [&str; 13] = [
    "anonymous",
    "member",
    "desk here",
    "desk elsewhere",
    "admin",
    "operator",
    "read token",
    "book token",
    "admin token",
    "admin_read token",
    "requester",
    "display",
    "door",
];

/// The callers that each route admits: one character per caller, in the order of [`EVERYONE`], with
/// `-` for a refused caller. The tokens belong to an administrator, so only their scopes restrict
/// them. The last three have the token of a request's link or of a device; a row that leaves them
/// out treats them as anonymous. `meetings/attendees.rs` has the rights of attendees.
const TABLE: &[(&str, &str, &str)] = &[
    // Registering, signing in and out.
    ("POST", "/api/v1/users", "xxxxxxxxxx"),
    ("POST", "/api/v1/sessions", "xxxxxxxxxx"),
    ("DELETE", "/api/v1/sessions", "-xxxx-----"),
    ("POST", "/api/v1/sessions/refresh", "xxxxxxxxxx"),
    ("DELETE", "/api/v1/sessions/current", "-xxxx-----"),
    ("POST", "/api/v1/password-resets", "xxxxxxxxxx"),
    ("POST", "/api/v1/password-resets/confirm", "xxxxxxxxxx"),
    ("POST", "/api/v1/email-verifications/confirm", "xxxxxxxxxx"),
    // Oneself.
    ("GET", "/api/v1/me", "-xxxx-x--x"),
    ("PATCH", "/api/v1/me", "-xxxx-----"),
    ("DELETE", "/api/v1/me", "-xxxx-----"),
    ("POST", "/api/v1/me/password", "-xxxx-----"),
    ("GET", "/api/v1/me/export", "-xxxx-x--x"),
    ("GET", "/api/v1/me/plan", "-xxxx-x--x"),
    ("GET", "/api/v1/me/statements/{month}", "-xxxx-x--x"),
    ("GET", "/api/v1/me/charges", "-xxxx-x--x"),
    ("GET", "/api/v1/me/team", "-xxxx-x--x"),
    ("GET", "/api/v1/me/team/invitations", "-xxxx-x--x"),
    ("POST", "/api/v1/me/team/invitations/{id}/accept", "-xxxx-----"),
    ("DELETE", "/api/v1/me/team/invitations/{id}", "-xxxx-----"),
    // No role makes a manager of a team: see `memberships/teams.rs`.
    ("GET", "/api/v1/me/team/bookings", "----------"),
    ("POST", "/api/v1/me/team/invitations", "----------"),
    ("DELETE", "/api/v1/me/team/members/{user}", "----------"),
    ("GET", "/api/v1/me/desks", "-xxxx-x--x"),
    ("POST", "/api/v1/me/email/verification", "-xxxx-----"),
    ("POST", "/api/v1/me/email", "-xxxx-----"),
    ("GET", "/api/v1/me/sessions", "-xxxx-x--x"),
    ("DELETE", "/api/v1/me/sessions/{id}", "-xxxx-----"),
    ("GET", "/api/v1/me/tokens", "-xxxx-x--x"),
    ("POST", "/api/v1/me/tokens", "-xxxx-----"),
    ("DELETE", "/api/v1/me/tokens/{id}", "-xxxx-----"),
    ("POST", "/api/v1/me/calendar-token", "-xxxx-----"),
    ("DELETE", "/api/v1/me/calendar-token", "-xxxx-----"),
    ("GET", "/api/v1/me/calendar.ics", "xxxxxxxxxx"),
    ("GET", "/api/v1/me/notifications", "-xxxx-x--x"),
    ("PUT", "/api/v1/me/notifications", "-xxxx-----"),
    ("GET", "/api/v1/desks/{desk}/calendar.ics", "----xx--xx"),
    ("GET", "/api/v1/me/totp", "-xxxx-x--x"),
    ("POST", "/api/v1/me/totp", "-xxxx-----"),
    ("DELETE", "/api/v1/me/totp", "-xxxx-----"),
    ("POST", "/api/v1/me/totp/confirm", "-xxxx-----"),
    // Spaces.
    ("GET", "/api/v1/spaces", "xxxxxxxxxx---"),
    ("GET", "/api/v1/spaces/{space}", "xxxxxxxxxx---"),
    ("GET", "/api/v1/spaces/{space}/availability", "xxxxxxxxxx---"),
    ("GET", "/api/v1/spaces/{space}/events", "xxxxxxxxxx---"),
    ("GET", "/api/v1/spaces/{space}/halls/{hall}/image", "xxxxxxxxxx---"),
    ("GET", "/api/v1/branding/logo", "xxxxxxxxxx"),
    ("GET", "/api/v1/spaces/{space}/people", "-xxxx-x--x"),
    // Bookings.
    ("POST", "/api/v1/bookings", "-xxxx--x--"),
    ("GET", "/api/v1/bookings", "-xxxx-x--x"),
    ("POST", "/api/v1/bookings/check", "-xxxx-x--x"),
    ("GET", "/api/v1/bookings/{id}", "-xxxx-x--x"),
    ("PATCH", "/api/v1/bookings/{id}", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/{id}/cancel", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/{id}/end", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/{id}/undo", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/{id}/restore", "-xxxx--x--"),
    ("GET", "/api/v1/bookings/{id}/attendance", "-xxxx-x--x"),
    ("PUT", "/api/v1/bookings/{id}/attendance", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/{id}/check-in", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/{id}/arrival", "-xxxx--x--"),
    ("POST", "/api/v1/desks/{id}/check-in", "-xxxx--x--"),
    ("POST", "/api/v1/waitlist", "-xxxx--x--"),
    ("GET", "/api/v1/waitlist", "-xxxx-x--x"),
    ("GET", "/api/v1/waitlist/{id}", "-xxxx-x--x"),
    ("DELETE", "/api/v1/waitlist/{id}", "-xxxx--x--"),
    ("POST", "/api/v1/waitlist/{id}/confirm", "-xxxx--x--"),
    ("POST", "/api/v1/desks/{id}/release", "-xxxx--x--"),
    ("POST", "/api/v1/desks/{id}/take-back", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/group", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/suggest", "-xxxx-x--x"),
    ("GET", "/api/v1/bookings/groups/{id}", "-xxxx-x--x"),
    ("POST", "/api/v1/bookings/groups/{id}/cancel", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/series", "-xxxx--x--"),
    ("GET", "/api/v1/bookings/series", "-xxxx-x--x"),
    ("GET", "/api/v1/bookings/series/{id}", "-xxxx-x--x"),
    ("PATCH", "/api/v1/bookings/series/{id}", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/series/{id}/cancel", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/series/{id}/restore", "-xxxx--x--"),
    // Meetings.
    ("POST", "/api/v1/bookings/{id}/approve", "--xxxx-x--"),
    ("POST", "/api/v1/bookings/{id}/waive", "--xxxx-x--"),
    ("DELETE", "/api/v1/bookings/{id}/waive", "--xxxx-x--"),
    ("POST", "/api/v1/bookings/{id}/decline", "--xxxx-x--"),
    ("DELETE", "/api/v1/bookings/{id}/attendance", "-xxxx--x--"),
    ("POST", "/api/v1/bookings/{id}/attendees/{number}/check-in", "--xxxx-x--"),
    ("POST", "/api/v1/spaces/{space}/visitors", "-xxxx--x--"),
    ("GET", "/api/v1/spaces/{space}/visitors", "-xxxx-x--x"),
    ("POST", "/api/v1/visitors/{id}/check-in", "-xxxx--x--"),
    ("DELETE", "/api/v1/visitors/{id}", "-xxxx--x--"),
    ("POST", "/api/v1/spaces/{space}/requests", "xxxxxxxxxx"),
    ("POST", "/api/v1/requests/confirm", "xxxxxxxxxx"),
    ("POST", "/api/v1/requests/withdraw", "xxxxxxxxxx"),
    ("POST", "/api/v1/requests/check-in", "xxxxxxxxxx"),
    ("POST", "/api/v1/attendance", "xxxxxxxxxx"),
    ("POST", "/api/v1/attendance/check-in", "xxxxxxxxxx"),
    ("POST", "/api/v1/bookings/series/{id}/approve", "--xxxx-x--"),
    ("POST", "/api/v1/bookings/series/{id}/decline", "--xxxx-x--"),
    ("POST", "/api/v1/desks/{desk}/calendar-token", "-xxxx-----"),
    ("DELETE", "/api/v1/desks/{desk}/calendar-token", "-xxxx-----"),
    ("GET", "/api/v1/desks/{desk}/busy.ics", "xxxxxxxxxx"),
    ("POST", "/api/v1/spaces/{space}/entries", "------------x"),
    ("GET", "/api/v1/admin/devices", "----xx--xx"),
    ("POST", "/api/v1/admin/devices", "----xx--x-"),
    ("PATCH", "/api/v1/admin/devices/{id}", "----xx--x-"),
    ("DELETE", "/api/v1/admin/devices/{id}", "----xx--x-"),
    ("POST", "/api/v1/admin/devices/{id}/pairing", "----xx--x-"),
    // Administrators, and the front desk of the space.
    ("GET", "/api/v1/admin/desks/{id}/check-in-code", "----xx--x-"),
    ("GET", "/api/v1/admin/desks/{id}/qr", "----xx--x-"),
    ("GET", "/api/v1/admin/spaces", "----xx--xx"),
    ("POST", "/api/v1/admin/spaces", "----xx--x-"),
    ("PUT", "/api/v1/admin/spaces/{slug}", "----xx--x-"),
    ("PATCH", "/api/v1/admin/spaces/{slug}", "----xx--x-"),
    ("GET", "/api/v1/admin/spaces/{slug}/messages", "----xx--x-"),
    ("PATCH", "/api/v1/admin/spaces/{slug}/messages", "----xx--x-"),
    ("GET", "/api/v1/admin/spaces/{slug}/export", "----xx--xx"),
    ("POST", "/api/v1/admin/spaces/{slug}/halls", "----xx--x-"),
    ("GET", "/api/v1/admin/spaces/{slug}/halls/{hall}", "----xx--xx"),
    ("PUT", "/api/v1/admin/spaces/{slug}/halls/{hall}", "----xx--x-"),
    ("GET", "/api/v1/admin/desks/{id}", "----xx--xx"),
    ("PATCH", "/api/v1/admin/desks/{id}", "----xx--x-"),
    ("DELETE", "/api/v1/admin/desks/{id}", "----xx--x-"),
    ("POST", "/api/v1/admin/desks/{id}/restore", "----xx--x-"),
    ("DELETE", "/api/v1/admin/spaces/{slug}", "----xx--x-"),
    ("POST", "/api/v1/admin/spaces/{slug}/restore", "----xx--x-"),
    ("DELETE", "/api/v1/admin/spaces/{slug}/halls/{hall}", "----xx--x-"),
    ("POST", "/api/v1/admin/spaces/{slug}/halls/{hall}/restore", "----xx--x-"),
    ("GET", "/api/v1/admin/spaces/{slug}/archived", "----xx--xx"),
    ("POST", "/api/v1/admin/spaces/{slug}/blocks", "--x-xx--x-"),
    ("GET", "/api/v1/admin/spaces/{slug}/blocks", "--x-xx--xx"),
    ("GET", "/api/v1/admin/spaces/{slug}/waitlist", "--x-xx--xx"),
    ("DELETE", "/api/v1/admin/spaces/{slug}/blocks/{id}", "--x-xx--x-"),
    ("POST", "/api/v1/admin/users", "----xx--x-"),
    ("GET", "/api/v1/admin/users", "----xx--xx"),
    ("GET", "/api/v1/admin/users/{user}", "----xx--xx"),
    ("PATCH", "/api/v1/admin/users/{user}", "----xx--x-"),
    ("DELETE", "/api/v1/admin/users/{user}", "----xx--x-"),
    ("PUT", "/api/v1/admin/users/{user}/role", "----xx--x-"),
    ("PUT", "/api/v1/admin/users/{user}/password", "-----x----"),
    ("DELETE", "/api/v1/admin/users/{user}/totp", "----xx--x-"),
    ("GET", "/api/v1/admin/plans", "----xx--xx"),
    ("POST", "/api/v1/admin/plans", "----xx--x-"),
    ("GET", "/api/v1/admin/plans/{plan}", "----xx--xx"),
    ("PATCH", "/api/v1/admin/plans/{plan}", "----xx--x-"),
    ("DELETE", "/api/v1/admin/plans/{plan}", "----xx--x-"),
    ("GET", "/api/v1/admin/teams", "----xx--xx"),
    ("POST", "/api/v1/admin/teams", "----xx--x-"),
    ("GET", "/api/v1/admin/teams/{team}", "----xx--xx"),
    ("PATCH", "/api/v1/admin/teams/{team}", "----xx--x-"),
    ("DELETE", "/api/v1/admin/teams/{team}", "----xx--x-"),
    ("GET", "/api/v1/admin/users/{user}/passes", "----xx--xx"),
    ("POST", "/api/v1/admin/users/{user}/passes", "----xx--x-"),
    ("DELETE", "/api/v1/admin/users/{user}/passes/{pass}", "----xx--x-"),
    ("POST", "/api/v1/admin/users/{user}/passes/{pass}/take-back", "----xx--x-"),
    ("GET", "/api/v1/admin/users/{user}/membership/end", "----xx--xx"),
    ("POST", "/api/v1/admin/users/{user}/membership/end", "----xx--x-"),
    ("POST", "/api/v1/admin/users/{user}/membership/undo", "----xx--x-"),
    ("POST", "/api/v1/admin/users/{user}/membership/pause", "----xx--x-"),
    ("POST", "/api/v1/admin/users/{user}/membership/resume", "----xx--x-"),
    ("POST", "/api/v1/admin/teams/{team}/end", "----xx--x-"),
    ("GET", "/api/v1/admin/identity-providers", "----xx--xx"),
    ("POST", "/api/v1/admin/identity-providers", "----xx--x-"),
    ("GET", "/api/v1/admin/identity-providers/{id}", "----xx--xx"),
    ("PATCH", "/api/v1/admin/identity-providers/{id}", "----xx--x-"),
    ("DELETE", "/api/v1/admin/identity-providers/{id}", "----xx--x-"),
    ("GET", "/api/v1/admin/password-sign-in", "----xx--xx"),
    ("PUT", "/api/v1/admin/password-sign-in", "----xx--x-"),
    ("DELETE", "/api/v1/admin/users/{user}/identities", "----xx--x-"),
    ("GET", "/api/v1/admin/usage", "----xx--xx"),
    ("GET", "/api/v1/admin/statements/{month}", "----xx--xx"),
    ("POST", "/api/v1/admin/statements/{month}/close", "----xx--x-"),
    ("GET", "/api/v1/admin/prices", "----xx--xx"),
    ("PUT", "/api/v1/admin/prices/{code}", "----xx--x-"),
    ("DELETE", "/api/v1/admin/prices/{code}/{month}", "----xx--x-"),
    ("GET", "/api/v1/admin/customers", "--xxxx--xx"),
    ("GET", "/api/v1/admin/customers/{id}", "--xxxx--xx"),
    ("PATCH", "/api/v1/admin/customers/{id}", "--xxxx--x-"),
    ("DELETE", "/api/v1/admin/customers/{id}", "----xx--x-"),
    ("POST", "/api/v1/admin/customers/{id}/merge", "----xx--x-"),
    ("GET", "/api/v1/admin/invoicing", "----xx--xx"),
    ("PATCH", "/api/v1/admin/invoicing", "----xx--x-"),
    ("GET", "/api/v1/admin/sales", "----xx--xx"),
    ("POST", "/api/v1/admin/sales", "----xx--x-"),
    ("GET", "/api/v1/admin/invoices", "----xx--xx"),
    ("POST", "/api/v1/admin/invoices", "----xx--x-"),
    ("GET", "/api/v1/admin/invoices/{id}", "----xx--xx"),
    ("POST", "/api/v1/me/membership/end", "-xxxx-----"),
    ("GET", "/api/v1/admin/sales/{sale}", "----xx--xx"),
    ("PATCH", "/api/v1/admin/sales/{sale}", "----xx--x-"),
    ("DELETE", "/api/v1/admin/sales/{sale}", "----xx--x-"),
    ("GET", "/api/v1/admin/exports/{list}", "----xx--xx"),
    ("GET", "/api/v1/admin/bookings", "--x-xx--xx"),
    ("POST", "/api/v1/admin/bookings/cancel", "--x-xx--x-"),
    ("POST", "/api/v1/admin/bookings/import", "----xx--x-"),
    ("GET", "/api/v1/admin/spaces/{slug}/analytics", "----xx--xx"),
    ("GET", "/api/v1/admin/imports", "----xx--xx"),
    ("POST", "/api/v1/admin/imports/members", "----xx--x-"),
    ("POST", "/api/v1/admin/imports/invitations", "----xx--x-"),
    ("POST", "/api/v1/admin/imports/desks", "----xx--x-"),
    ("POST", "/api/v1/admin/imports/bookings", "----xx--x-"),
    ("GET", "/api/v1/admin/audit", "----xx--xx"),
    ("GET", "/api/v1/admin/audit/proof", "----xx--xx"),
    ("GET", "/api/v1/admin/outbox", "----xx--x-"),
    ("POST", "/api/v1/admin/outbox/{id}/retry", "----xx--x-"),
    ("DELETE", "/api/v1/admin/outbox/{id}", "----xx--x-"),
    ("POST", "/api/v1/admin/webhooks", "----xx--x-"),
    ("GET", "/api/v1/admin/webhooks", "----xx--x-"),
    ("GET", "/api/v1/admin/webhooks/{id}", "----xx--x-"),
    ("PATCH", "/api/v1/admin/webhooks/{id}", "----xx--x-"),
    ("DELETE", "/api/v1/admin/webhooks/{id}", "----xx--x-"),
    ("POST", "/api/v1/admin/webhooks/{id}/rotate-secret", "----xx--x-"),
    ("POST", "/api/v1/admin/webhooks/{id}/ping", "----xx--x-"),
    ("POST", "/api/v1/admin/webhooks/{id}/replay", "----xx--x-"),
    ("POST", "/api/v1/admin/webhooks/{id}/messages/{message}/replay", "----xx--x-"),
    ("GET", "/api/v1/admin/branding", "----xx--xx"),
    ("PUT", "/api/v1/admin/branding", "----xx--x-"),
    ("PUT", "/api/v1/admin/branding/logo", "----xx--x-"),
    ("DELETE", "/api/v1/admin/branding/logo", "----xx--x-"),
    ("PUT", "/api/v1/admin/spaces/{slug}/halls/{hall}/image", "----xx--x-"),
    ("DELETE", "/api/v1/admin/spaces/{slug}/halls/{hall}/image", "----xx--x-"),
    ("GET", "/api/v1/admin/settings", "----xx--xx"),
    ("PATCH", "/api/v1/admin/settings", "----xx--x-"),
    ("POST", "/api/v1/admin/invites", "----xx--x-"),
    ("GET", "/api/v1/admin/invites", "----xx--xx"),
    ("DELETE", "/api/v1/admin/invites/{id}", "----xx--x-"),
    // The cluster.
    ("GET", "/api/v1/cluster", "----xx--x-"),
    ("GET", "/api/v1/cluster/doctor", "----xx--x-"),
    ("GET", "/api/v1/cluster/config", "-----x----"),
    ("PATCH", "/api/v1/cluster/config", "-----x----"),
    ("POST", "/api/v1/cluster/config/adopt", "-----x----"),
    ("POST", "/api/v1/cluster/test-email", "-----x----"),
    ("GET", "/api/v1/cluster/backup", "-----x----"),
    ("POST", "/api/v1/cluster/init", "----xx--x-"),
    ("POST", "/api/v1/cluster/transfer-leader", "----xx--x-"),
    ("POST", "/api/v1/cluster/snapshot", "----xx--x-"),
    ("POST", "/api/v1/cluster/upgrade", "----xx--x-"),
    ("POST", "/api/v1/cluster/confirm", "-----x----"),
    ("POST", "/api/v1/cluster/join-tokens", "-----x----"),
    ("POST", "/api/v1/cluster/rotate/signing-key", "-----x----"),
    ("POST", "/api/v1/cluster/rotate/desk-codes", "-----x----"),
    ("POST", "/api/v1/cluster/rotate/webhook-key", "-----x----"),
    ("POST", "/api/v1/cluster/rotate/data-key", "-----x----"),
    ("POST", "/api/v1/cluster/rotate/secret", "-----x----"),
    ("POST", "/api/v1/cluster/rotate/operator-token", "-----x----"),
    ("POST", "/api/v1/cluster/nodes", "----xx--x-"),
    ("PATCH", "/api/v1/cluster/nodes/{id}", "----xx--x-"),
    ("DELETE", "/api/v1/cluster/nodes/{id}", "----xx--x-"),
    // Health and documentation.
    ("GET", "/livez", "xxxxxxxxxx"),
    ("GET", "/readyz", "xxxxxxxxxx"),
    ("GET", "/metrics", "xxxxxxxxxx"),
    ("GET", "/api/v1/openapi.json", "xxxxxxxxxx"),
    ("GET", "/api/docs/problems", "xxxxxxxxxx"),
];

#[test]
fn every_route_has_its_row() {
    let document: Value = serde_json::from_str(openapi_document()).expect("JSON");
    let paths = document["paths"].as_object().expect("paths");
    let routes: BTreeSet<(String, &str)> = paths
        .iter()
        .flat_map(|(path, methods)| {
            let methods = methods.as_object().expect("methods").keys();
            methods.map(move |method| (method.to_uppercase(), path.as_str()))
        })
        .collect();
    let rows: BTreeSet<(String, &str)> =
        TABLE.iter().map(|(method, path, _)| ((*method).to_owned(), *path)).collect();
    let missing: Vec<_> = routes.difference(&rows).collect();
    assert!(missing.is_empty(), "routes without a row in the table: {missing:?}");
    let stale: Vec<_> = rows.difference(&routes).collect();
    assert!(stale.is_empty(), "rows without a route: {stale:?}");
    assert_eq!(rows.len(), TABLE.len(), "a route has two rows");
}

/// Generators of clients name their functions by these, and let one take the place of another where
/// two are the same.
#[test]
fn every_operation_has_a_name_of_its_own() {
    let document: Value = serde_json::from_str(openapi_document()).expect("JSON");
    let paths = document["paths"].as_object().expect("paths");
    let mut names = BTreeSet::new();
    for (path, methods) in paths {
        for (method, operation) in methods.as_object().expect("methods") {
            let name = operation["operationId"].as_str().unwrap_or("");
            let is_plain = name.starts_with(|first: char| first.is_ascii_lowercase())
                && name.chars().all(|one| one.is_ascii_lowercase() || one == '_')
                && !name.ends_with('_')
                && !name.contains("__");
            assert!(is_plain, "{method} {path} is called {name:?}");
            assert!(names.insert(name), "{method} {path} is not the only {name}");
        }
    }
}

#[tokio::test]
async fn every_route_admits_exactly_the_roles_and_scopes_of_its_row() {
    let mut wrong = Vec::new();
    for (method, path, row) in TABLE {
        assert!([10, EVERYONE.len()].contains(&row.len()), "{method} {path}");
        let row = (*row).to_owned() + &row[..1].repeat(3);
        // Some calls end the session that they are made with, or shut the caller out.
        let users = Users::new().await;
        // The last three go first, because an administrator's call may remove the space of their
        // devices.
        let mut callers = Vec::from_iter(EVERYONE.iter().zip(row.chars()));
        callers.rotate_right(3);
        for (who, expected) in callers {
            let token = users.token(who).await;
            let response = users.call(method, path, token.as_deref()).await;
            let code = response.body["code"].as_str().unwrap_or("");
            let gates = ["unauthenticated", "forbidden", "insufficient_scope"];
            let past = !gates.contains(&code);
            if past != (expected == 'x') {
                wrong.push(format!("{method} {path}: {who} got {} {code}", response.status));
            }
            let anonymous = *who == "anonymous" && !past;
            if anonymous && response.status != StatusCode::UNAUTHORIZED {
                wrong.push(format!("{method} {path}: anonymous got {}", response.status));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Two spaces and everyone there is.
struct Users {
    app: Fixture,
}

impl Users {
    async fn new() -> Self {
        let app = Fixture::with_space().await;
        let mut moika = nevsky();
        moika["slug"] = "moika".into();
        let made = app.send(put("/api/v1/admin/spaces/moika").token(OPERATOR).json(&moika)).await;
        assert_eq!(made.status, StatusCode::CREATED, "{made:?}");
        Self { app }
    }

    /// A token of somebody who was not there before.
    async fn token(&self, who: &str) -> Option<String> {
        let email = format!("{}@example.com", who.replace(' ', "-"));
        Some(match who {
            "anonymous" => return None,
            "operator" => OPERATOR.to_owned(),
            "member" => self.app.member(&email).await,
            "desk here" => self.app.front_desk(&email, "nevsky").await,
            "desk elsewhere" => self.app.front_desk(&email, "moika").await,
            "admin" => self.app.admin(&email).await,
            "requester" => self.request_token(&email).await,
            "display" | "door" => {
                let device = json!({"name": who, "kind": who, "space": "nevsky"});
                let made = self
                    .app
                    .succeeds(post("/api/v1/admin/devices").token(OPERATOR).json(&device))
                    .await;
                made["token"].as_str().expect("a token").to_owned()
            }
            _ => {
                let scope = who.strip_suffix(" token").expect("a token");
                let session = self.app.admin(&email).await;
                let wanted = json!({"name": scope, "scopes": [scope]});
                let made =
                    self.app.send(post("/api/v1/me/tokens").token(&session).json(&wanted)).await;
                made.body["token"].as_str().expect("a token").to_owned()
            }
        })
    }

    async fn request_token(&self, email: &str) -> String {
        let mut space = nevsky();
        (space["slug"], space["rules"]) = ("rooms".into(), json!({"public_requests": true}));
        space["halls"][0]["desks"][0]["kind"] = "room".into();
        let space =
            self.app.succeeds(put("/api/v1/admin/spaces/rooms").token(OPERATOR).json(&space)).await;
        let wish = json!({"desk": space["halls"][0]["desks"][0]["id"], "starts_at": at("12:00"), "name": "Guest", "email": email});
        self.app.succeeds(post("/api/v1/spaces/rooms/requests").json(&wish)).await;
        let mut emails = std::iter::from_fn(|| self.app.take_email());
        emails.find(|(to, _)| to == email).expect("a link").1
    }

    async fn call(&self, method: &str, path: &str, token: Option<&str>) -> Response {
        let kind = [
            ("/blocks/", "blk"),
            ("/sessions/", "ses"),
            ("/tokens/", "tok"),
            ("/invites/", "inv"),
            ("/invoices/", "ivc"),
            ("/invitations/", "tin"),
            ("/customers/", "cus"),
            ("/desks/", "dsk"),
            ("/devices/", "dev"),
            ("/visitors/", "vis"),
            ("/groups/", "grp"),
            ("/series/", "srs"),
            ("/webhooks/", "whk"),
            ("/identity-providers/", "idp"),
        ];
        let kind = kind.iter().find(|(part, _)| path.contains(part));
        let id = kind.map_or("bkg", |(_, prefix)| prefix);
        let mut uri = path
            .replace("{space}", "nevsky")
            .replace("{slug}", "nevsky")
            .replace("{hall}", "Main")
            .replace("{plan}", "Flex")
            .replace("{team}", "Acme")
            .replace("{pass}", "pas_0000000000000")
            .replace("{sale}", "sal_0000000000000")
            .replace("{code}", "LUNCH")
            .replace("{number}", "0")
            .replace("{month}", "2026-03")
            .replace("{list}", "members")
            .replace("{desk}", "dsk_0000000000000")
            .replace("{user}", "usr_0000000000000")
            .replace("{message}", "msg_0000000000000")
            .replace("{id}", &format!("{id}_0000000000000"));
        if (method, path) == ("GET", "/api/v1/admin/bookings") {
            uri += "?space=nevsky";
        }
        if (method, path) == ("GET", "/api/v1/admin/sales") {
            uri += "?team=Acme";
        }
        let mut call = other(method, &uri);
        if let Some(token) = token {
            call = call.token(token);
        }
        if matches!(method, "POST" | "PUT" | "PATCH") {
            call = call.json(&body(path).unwrap_or_else(|| json!({})));
        }
        if path.ends_with("/events") {
            // A stream does not end: that it begins is enough. The paused clock moves only when
            // the request is idle, so a slow refusal is not taken for a stream.
            tokio::time::pause();
            let response =
                tokio::time::timeout(std::time::Duration::from_millis(20), self.app.send(call));
            let response = response.await;
            tokio::time::resume();
            return response.unwrap_or_else(|_| Response {
                status: StatusCode::OK,
                headers: axum::http::HeaderMap::new(),
                body: Value::Null,
                text: String::new(),
            });
        }
        self.app.send(call).await
    }
}

/// A body that gets as far as the question of who asks, where that is asked after the body was
/// read.
fn body(path: &str) -> Option<Value> {
    let desks = json!(["dsk_0000000000000"]);
    let from = "2026-03-03T12:00:00+03:00";
    let to = "2026-03-03T13:00:00+03:00";
    match path {
        "/api/v1/admin/spaces/{slug}/blocks" => {
            Some(json!({"desks": desks, "starts_at": from, "ends_at": to}))
        }
        "/api/v1/me/team/invitations" | "/api/v1/spaces/{space}/entries" => {
            Some(json!({"email": "new@example.com"}))
        }
        "/api/v1/admin/users/{user}/passes" => Some(json!({"unit": "days", "amount": 1})),
        "/api/v1/admin/sales" => Some(json!({"code": "LUNCH", "team": "Acme"})),
        "/api/v1/admin/sales/{sale}" => Some(json!({"until": null})),
        "/api/v1/me/membership/end" => Some(json!({"until": "2026-04-30"})),
        "/api/v1/bookings/{id}/waive" => Some(json!({"reason": "A mistake"})),
        "/api/v1/admin/bookings/cancel" => {
            Some(json!({"space": "nevsky", "starts_at": from, "ends_at": to}))
        }
        _ => None,
    }
}

/// Exactly the callers who may remove a waitlist entry may also see it.
#[tokio::test]
async fn waitlist_entry_is_visible_to_callers_that_may_remove_it() {
    for (who, may) in
        [("member", false), ("desk here", true), ("desk elsewhere", false), ("admin", true)]
    {
        let app = Users::new().await.app;
        let anna = app.member("anna@example.com").await;
        let boris = app.member("boris@example.com").await;
        let desk = &app.desks().await[0];
        app.book(&anna, desk, "12:00", "13:00").await;
        let wish = json!({"space": "nevsky", "desk": desk, "starts_at": at("12:00"), "ends_at": at("13:00")});
        let wait = post("/api/v1/waitlist").token(&boris).json(&wish);
        let wait = app.send(wait).await;
        assert_eq!(wait.status, StatusCode::CREATED, "{wait:?}");
        let uri = format!("/api/v1/waitlist/{}", wait.body["id"].as_str().expect("an id"));
        let users = Users { app };
        let token = users.token(who).await.expect("a token");
        let seen = users.app.send(other("GET", &uri).token(&token)).await;
        let ended = users.app.send(other("DELETE", &uri).token(&token)).await;
        let of = |status: StatusCode| status.is_success();
        assert_eq!((of(seen.status), of(ended.status)), (may, may), "{who}: {seen:?} {ended:?}");
        if !may {
            seen.is_problem(404, "not_found");
            ended.is_problem(404, "not_found");
        }
    }
}
