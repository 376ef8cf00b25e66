//! How long sessions, API tokens and calendar feeds outlast a sign-in through a provider.

use mesto_booking::values::{DAY_MS, HOUR_MS};
use serde_json::{Value, json};

use super::{ANNA, Browser, OPERATOR, START_MS, Setup, anna_with, delete, get, patch, post, put};
use crate::pages::admin::admin;

/// Anna's claims, in an ID token that outlasts every test.
fn anna() -> Value {
    anna_with("exp", (START_MS + 365 * DAY_MS) / 1_000)
}

async fn is_signed_in_after(setup: &Setup, browser: &mut Browser<'_>, ms: u64) -> bool {
    setup.app.clock.advance_ms(ms);
    browser.open("/profile").await.status == 200
}

/// An API token, and the URL of a calendar feed.
async fn token_and_feed(setup: &Setup, access: &str) -> (String, String) {
    let wanted = json!({"name": "t", "scopes": ["read"]});
    let token = setup.app.succeeds(post("/api/v1/me/tokens").token(access).json(&wanted)).await;
    let feed = setup.app.succeeds(post("/api/v1/me/calendar-token").token(access)).await;
    let text = |made: &Value| made["token"].as_str().expect("a token").to_owned();
    (text(&token), format!("/api/v1/me/calendar.ics?token={}", text(&feed)))
}

async fn statuses(setup: &Setup, (token, feed): &(String, String)) -> [u16; 2] {
    let by_token = setup.app.send(get("/api/v1/me").token(token)).await;
    [by_token.status, setup.app.send(get(feed)).await.status].map(|status| status.as_u16())
}

#[tokio::test]
async fn a_session_from_a_provider_ends_after_a_week_and_one_by_password_goes_on() {
    let setup = Setup::new().await;
    let mut linking = Browser::signed_in(&setup.app, ANNA).await;
    let callback = setup.begin(&mut linking, &anna()).await;
    assert_eq!(linking.open(&callback).await.status, 303);
    let mut by_password = Browser::signed_in_as(&setup.app, ANNA).await;
    let (mut browser, _) = setup.sign_in(&anna()).await;

    assert!(is_signed_in_after(&setup, &mut browser, 4 * DAY_MS).await);
    assert!(is_signed_in_after(&setup, &mut browser, 3 * DAY_MS - 1_000).await);
    let me = get("/api/v1/me").token(&browser.cookies["mesto_access"]);
    let refresh = json!({"refresh_token": browser.cookies["mesto_refresh"]});
    assert!(!is_signed_in_after(&setup, &mut browser, 1_000).await);
    assert_eq!(setup.app.send(me).await.status, 401);
    assert_eq!(setup.app.send(post("/api/v1/sessions/refresh").json(&refresh)).await.status, 401);
    assert!(is_signed_in_after(&setup, &mut by_password, DAY_MS).await);

    // Without passwords, only the provider can vouch for her.
    let off = put("/api/v1/admin/password-sign-in").token(OPERATOR);
    setup.app.succeeds(off.json(&json!({"enabled": false}))).await;
    assert!(!is_signed_in_after(&setup, &mut by_password, HOUR_MS).await);
}

#[tokio::test]
async fn a_shorter_limit_reaches_open_sessions_and_deleting_the_provider_extends_none() {
    let setup = Setup::new().await;
    let (mut before, _) = setup.sign_in(&anna()).await;
    setup.change(json!({"session_hours": 8})).await;
    assert!(!is_signed_in_after(&setup, &mut before, 8 * HOUR_MS).await);

    let (mut after, _) = setup.sign_in(&anna()).await;
    setup.app.succeeds(delete(&setup.path).token(OPERATOR)).await;
    assert!(is_signed_in_after(&setup, &mut after, 7 * HOUR_MS).await);
    assert!(!is_signed_in_after(&setup, &mut after, HOUR_MS).await);
}

#[tokio::test]
async fn a_session_from_format_7_ends_once_the_cluster_has_format_8() {
    let setup = Setup::in_format(7).await;
    let (mut browser, _) = setup.sign_in(&anna()).await;
    assert!(is_signed_in_after(&setup, &mut browser, 25 * DAY_MS).await);
    let shorter = patch(&setup.path).token(OPERATOR).json(&json!({"session_hours": 8}));
    setup.app.send(shorter).await.is_problem(409, "upgrade_pending");
    setup.app.replica.set_format(8);
    assert!(!is_signed_in_after(&setup, &mut browser, HOUR_MS).await);
}

#[tokio::test]
async fn tokens_and_feeds_lapse_by_the_setting_until_the_next_sign_in() {
    let setup = Setup::new().await;
    let (browser, _) = setup.sign_in(&anna()).await;
    let annas = token_and_feed(&setup, &browser.cookies["mesto_access"]).await;
    let unlinked = token_and_feed(&setup, &setup.app.member("boris@example.com").await).await;
    setup.app.clock.advance_ms(7 * DAY_MS);
    assert_eq!(statuses(&setup, &annas).await, [200; 2]);

    setup.change(json!({"tokens_lapse": true})).await;
    setup.change(json!({"name": "A change that omits the setting"})).await;
    assert_eq!(statuses(&setup, &annas).await, [401; 2]);
    assert_eq!(statuses(&setup, &unlinked).await, [200; 2]);
    setup.account(&anna()).await;
    setup.app.clock.advance_ms(7 * DAY_MS - 1_000);
    assert_eq!(statuses(&setup, &annas).await, [200; 2]);
    setup.app.clock.advance_ms(1_000);
    assert_eq!(statuses(&setup, &annas).await, [401; 2]);

    let identities = format!("/api/v1/admin/users/{ANNA}/identities");
    setup.app.succeeds(delete(&identities).token(OPERATOR)).await;
    assert_eq!(statuses(&setup, &annas).await, [401; 2]);
}

#[tokio::test]
async fn the_page_and_the_api_take_a_limit_of_one_hour_to_90_days() {
    let setup = Setup::new().await;
    let mut root = admin(&setup.app).await;
    let page = setup.path.trim_start_matches("/api/v1");
    let form = root.open(page).await.form(page);
    assert_eq!(form.value("session_hours"), "168");
    for hours in [0, 2_161] {
        let wrong = form.clone().fill("session_hours", &hours.to_string());
        assert_eq!(root.submit(&wrong).await.status, 422);
        let wrong = patch(&setup.path).token(OPERATOR).json(&json!({"session_hours": hours}));
        assert_eq!(setup.app.send(wrong).await.body["errors"][0]["pointer"], "/session_hours");
    }
    let form = form.fill("session_hours", "2160").fill("tokens_lapse", "yes");
    assert_eq!(root.submit(&form).await.status, 303);
    let stored = setup.app.succeeds(get(&setup.path).token(OPERATOR)).await;
    assert_eq!((&stored["session_hours"], &stored["tokens_lapse"]), (&json!(2_160), &json!(true)));
}
