//! Requests that need a format which is not active yet.

use serde_json::json;

use super::fixture::{Fixture, get, patch};

#[tokio::test]
async fn a_long_chinese_name_waits_for_format_7() {
    let app = Fixture::new();
    app.replica.set_format(6);
    let token = app.member("anna@example.com").await;
    let rename = |characters: usize| {
        let body = json!({"display_name": "桌".repeat(characters)});
        patch("/api/v1/me")
            .token(&token)
            .key(&characters.to_string())
            .json(&body)
    };
    assert_eq!(app.send(rename(66)).await.status, 200);
    let before = app.state();
    app.send(rename(100))
        .await
        .is_problem(409, "upgrade_pending");
    assert_eq!(app.state(), before);

    app.replica.set_format(7);
    assert_eq!(app.send(rename(100)).await.status, 200);
    let me = app.send(get("/api/v1/me").token(&token)).await;
    assert_eq!(me.body["display_name"], "桌".repeat(100));
    app.send(rename(101))
        .await
        .is_problem(422, "invalid_fields");
}
