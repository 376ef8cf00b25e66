//! A token or a link ends with the role or the record that made it valid, and never wakes again.

use serde_json::{Value, json};

use super::{browser, club, emails_to, join_by_link};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{Response, get, post};
use crate::pages::browser::Browser;

async fn try_token(club: &Club, name: &str, scopes: &[&str]) -> Response {
    let wanted = json!({"name": "Robot", "scopes": scopes});
    club.call(name, post("/api/v1/me/tokens").json(&wanted)).await
}

async fn token(club: &Club, name: &str, scopes: &[&str]) -> String {
    let made = succeeded(try_token(club, name, scopes).await);
    made["token"].as_str().expect("a token").to_owned()
}

async fn status(club: &Club, token: &str, path: &str) -> u16 {
    club.app.send(get(&format!("/api/v1/{path}")).token(token)).await.status.as_u16()
}

#[tokio::test]
async fn a_token_for_staff_ends_with_the_role_and_stays_dead() {
    let club = club().await;
    let tokens =
        [token(&club, "olga", &["admin"]).await, token(&club, "olga", &["admin_read"]).await];

    for role in ["member", "admin"] {
        club.set("olga", json!({"role": role})).await;
        for token in &tokens {
            assert_eq!(status(&club, token, "admin/users").await, 401, "as {role}");
        }
    }
}

#[tokio::test]
async fn a_member_cannot_make_a_token_for_staff() {
    let club = club().await;
    join_by_link(&club, "anna").await;

    for scope in ["admin", "admin_read"] {
        try_token(&club, "anna", &["read", scope]).await.is_problem(422, "invalid_fields");
    }
}

#[tokio::test]
async fn a_token_gains_nothing_from_a_later_role() {
    let club = club().await;
    let of_desk = token(&club, "desk", &["admin"]).await;
    let for_reading = token(&club, "olga", &["read"]).await;

    club.set("olga", json!({"role": "member"})).await;
    assert_eq!(status(&club, &for_reading, "me").await, 200);
    club.set("olga", json!({"role": "admin"})).await;
    club.set("desk", json!({"role": "admin"})).await;

    assert_eq!(status(&club, &for_reading, "me").await, 401);
    assert_eq!(status(&club, &of_desk, "admin/users").await, 401);
}

#[tokio::test]
async fn the_upgrade_ends_a_members_token_for_staff() {
    let club = Club::in_format(12, &["anna"]).await;
    let for_staff = token(&club, "anna", &["read", "admin"]).await;

    club.app.replica.set_format(13);
    club.change("settings", json!({"language": "de"})).await;

    assert_eq!(status(&club, &for_staff, "me").await, 200);
    let listed = succeeded(club.call("anna", get("/api/v1/me/tokens")).await);
    assert_eq!(listed["items"][0]["scopes"], json!(["read"]));
}

#[tokio::test]
async fn the_owner_of_a_token_is_told_a_week_before_it_expires() {
    let club = club().await;
    token(&club, "olga", &["admin"]).await;

    club.go_to("05-23", 9).await;
    assert_eq!(emails_to(&club, "olga").await, [""; 0]);

    club.go_to("05-24", 9).await;
    let emails = emails_to(&club, "olga").await;
    assert!(matches!(&emails[..], [one] if one.contains("Robot")), "{emails:?}");
    assert!(browser(&club, "olga").await.open("/admin/today").await.text.contains("Robot"));
}

#[tokio::test]
async fn a_token_shows_its_last_use() {
    let club = club().await;
    let token = token(&club, "olga", &["read"]).await;
    let last_use = async || -> Value {
        tokio::task::yield_now().await;
        succeeded(club.call("olga", get("/api/v1/me/tokens")).await)["items"][0]["last_used_at"]
            .take()
    };
    assert_eq!(last_use().await, Value::Null);

    club.go_to("03-05", 9).await;
    status(&club, &token, "me").await;

    assert_eq!(last_use().await, "2026-03-05T08:00:00Z");
}

#[tokio::test]
async fn a_merge_ends_the_link_that_went_to_the_other_address() {
    let club = club().await;
    let mistyped = club.walk_in("karin.typo", "03-04", (9, 11)).await;
    let right = club.walk_in("karin", "03-05", (9, 11)).await;
    let emails = emails_to(&club, "karin.typo").await;
    let (_, rest) = emails[0].split_once("token=").expect("a link");
    let link = format!("/requests/confirm?token={}", rest.split_whitespace().next().expect("one"));

    let from = club.booking("desk", &mistyped).await["customer"].take();
    let into = club.booking("desk", &right).await["customer"].take();
    let merge = format!("customers/{}/merge", from.as_str().expect("an id"));
    succeeded(club.admin_post(&merge, &json!({"into": into})).await);
    club.change("spaces/berlin/messages", json!({"arrival_instructions": "Now 9090"})).await;

    assert!(!Browser::new(&club.app).open(&link).await.text.contains("9090"));
    assert_eq!(club.booking("desk", &mistyped).await["guest"]["email"], email("karin"));
    assert_eq!(emails_to(&club, "karin").await.len(), 1);
}
