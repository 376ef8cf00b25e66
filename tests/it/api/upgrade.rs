//! Requests that need a format which is not active yet.

use serde_json::json;

use super::fixture::{Fixture, get, patch, put};

#[tokio::test]
async fn a_long_chinese_name_waits_for_format_7() {
    let app = Fixture::new();
    app.replica.set_format(6);
    let token = app.member("anna@example.com").await;
    let rename = |characters: usize| {
        let body = json!({"display_name": "桌".repeat(characters)});
        patch("/api/v1/me").token(&token).key(&characters.to_string()).json(&body)
    };
    assert_eq!(app.send(rename(66)).await.status, 200);
    let before = app.state();
    app.send(rename(100)).await.is_problem(409, "upgrade_pending");
    assert_eq!(app.state(), before);

    app.replica.set_format(7);
    assert_eq!(app.send(rename(100)).await.status, 200);
    let me = app.send(get("/api/v1/me").token(&token)).await;
    assert_eq!(me.body["display_name"], "桌".repeat(100));
    app.send(rename(101)).await.is_problem(422, "invalid_fields");
}

#[tokio::test]
async fn a_language_other_than_english_and_russian_waits_for_format_7() {
    let app = Fixture::new();
    app.replica.set_format(6);
    let token = app.member("anna@example.com").await;
    let path = "/api/v1/me/notifications";
    let choose = |tag: &str| put(path).token(&token).json(&json!({"language": tag}));
    assert_eq!(app.send(choose("ru")).await.status, 200);
    let early = app.send(choose("de")).await;
    early.is_problem(409, "upgrade_pending");

    app.replica.set_format(7);
    assert_eq!(app.send(choose("de")).await.status, 200);
    let chosen = app.send(get(path).token(&token)).await;
    assert_eq!(chosen.body["language"], "de");
    let unknown = app.send(choose("tlh")).await;
    unknown.is_problem(422, "invalid_fields");
}
