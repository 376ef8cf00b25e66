//! The list of sessions in the profile.

use axum::http::StatusCode;
use serde_json::json;

use super::browser::{Browser, HOST};
use crate::api::fixture::{Fixture, PASSWORD, post};

const ANNA: &str = "anna@example.com";
const FIREFOX: &str =
    "Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:128.0) Gecko/20100101 Firefox/128.0";
/// Its own name comes after the length to which a stored `User-Agent` is cut.
const EDGE: &str = "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/537.36 \
                    (KHTML, like Gecko) Chrome/126.0.0.0 Safari/537.36 Edg/126.0.0.0";
const CHROME: &str = "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) \
                      Chrome/126.0.0.0 Mobile Safari/537.36";
const SAFARI: &str = "Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 \
                      (KHTML, like Gecko) Version/17.5 Mobile/15E148 Safari/604.1";

async fn sign_in<'a>(app: &'a Fixture, user_agent: &str) -> Browser<'a> {
    let mut browser = Browser::new(app);
    let form = browser.open("/sign-in").await.form("/sign-in");
    let body = form.fill("email", ANNA).fill("password", PASSWORD).body();

    let call = post("/sign-in")
        .header("origin", &format!("http://{HOST}"))
        .header("user-agent", user_agent)
        .header("content-type", "application/x-www-form-urlencoded");
    assert_eq!(browser.send(call.bare_body(body.as_bytes())).await.status, StatusCode::SEE_OTHER);
    browser
}

/// The markup of each listed session.
fn listed(page: &str) -> Vec<&str> {
    let (_, rest) = page.split_once("<ul class=\"sessions\">").expect("the list");
    let (list, _) = rest.split_once("</ul>").expect("its end");
    list.split("<li>").skip(1).collect()
}

#[tokio::test]
async fn a_session_is_named_by_its_browser_and_stores_no_more() {
    let app = Fixture::new();
    app.register(ANNA).await;
    let mut current = sign_in(&app, FIREFOX).await;
    for user_agent in [EDGE, CHROME, "Something/1.0"] {
        sign_in(&app, user_agent).await;
    }
    let export = current.open("/profile/export").await.text;
    assert!(export.contains("Edge (macOS)") && !export.contains("Mozilla"), "{export}");

    // The API stores the `User-Agent`, as the pages of earlier releases did.
    for user_agent in [SAFARI, "curl/8.5.0"] {
        let call = post("/api/v1/sessions").header("user-agent", user_agent);
        app.send(call.json(&json!({"email": ANNA, "password": PASSWORD}))).await;
    }

    let page = current.open("/profile").await.text;
    let sessions = listed(&page);
    let names = [
        "Firefox on Windows",
        "curl/8.5.0",
        "Safari on iPhone",
        "Unknown browser",
        "Chrome on Android",
        "Edge on macOS",
    ];
    assert_eq!(sessions.len(), names.len());
    for (session, name) in sessions.into_iter().zip(names) {
        assert!(session.contains(&format!(">{name}</strong>")), "{name} in {session}");
        assert_eq!(session.contains("This browser"), name == names[0], "{session}");
    }
}

#[tokio::test]
async fn one_other_session_is_ended_and_only_by_its_user() {
    let app = Fixture::new();
    app.register(ANNA).await;
    let mut phone = sign_in(&app, SAFARI).await;
    let mut office = sign_in(&app, EDGE).await;
    let mut current = sign_in(&app, FIREFOX).await;

    let page = current.open("/profile").await;
    let item = listed(&page.text).into_iter().find(|item| item.contains("Safari on iPhone"));
    let action = item.and_then(|item| item.split("action=\"").nth(1)?.split('"').next());
    let form = page.form(action.expect("a form"));

    let mut boris = Browser::signed_in(&app, "boris@example.com").await;
    let mut foreign = boris.open("/profile").await.form("/sign-out");
    foreign.action.clone_from(&form.action);
    boris.submit(&foreign).await;
    assert_eq!(phone.open("/profile").await.status, StatusCode::OK);

    let closed = current.submit(&form).await;
    let location = closed.header("location").trim_end_matches("#sessions");
    let page = current.open(location).await.text;
    assert!(page.contains("The session has ended.") && !page.contains("on iPhone"), "{page}");
    assert_eq!(phone.open("/profile").await.status, StatusCode::SEE_OTHER);
    assert_eq!(office.open("/profile").await.status, StatusCode::OK);
}
