//! Branding in emails.

use mesto_service::use_cases::Transport;
use serde_json::json;

use super::{Leader, mock_server::MockServer, smtp::shown_subject, until};
use crate::api::{
    branding::png,
    fixture::{Fixture, OPERATOR, post, put},
};

#[tokio::test]
async fn emails_carry_the_name_as_text_the_logo_and_the_accent() {
    let app = Fixture::with_space().await;
    let name = "<i>A</i> =?utf-8?q?x?=";
    let set = put("/api/v1/admin/branding").token(OPERATOR);
    app.send(set.json(&json!({"name": name, "accent_color": "#b4367a"}))).await;
    let logo = put("/api/v1/admin/branding/logo").token(OPERATOR);
    app.send(logo.bare_body(&png(1, 8))).await;
    let anna = app.member("anna@example.com").await;
    app.book(&anna, &app.desks().await[0], "10:00", "12:00").await;
    let server = MockServer::start().await;
    let leader = Leader::begin(&app, server.transport());
    until("the confirmation", || server.accepted.lock().len() == 1).await;
    leader.end().await;

    let reset = post("/api/v1/password-resets").json(&json!({"email": "anna@example.com"}));
    app.send(reset).await;
    let email = app.mail_queue.take_newest_to("anna@example.com").expect("an email");
    let email = email.render("https://mesto.example");
    assert!(email.html.contains("&lt;i&gt;A") && !email.html.contains("<i>"));
    assert_eq!(server.transport().send(&email).await, Ok(()));

    let messages = server.accepted.lock().clone();
    assert_eq!(shown_subject(&messages[1]), format!("Reset your {name} password"));
    for message in messages {
        // Without the soft line breaks of quoted-printable.
        let message = message.replace("=\r\n", "").replace("=\n", "");
        for part in [
            "multipart/related",
            "Content-ID: <logo@mesto>",
            "cid:logo@mesto",
            "solid #b4367a",
            "&lt;i&gt;A",
        ] {
            assert!(message.contains(part), "{part} in {message}");
        }
    }
}
