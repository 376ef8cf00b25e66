//! Reliable webhooks: every change is an event, a fix is tried at once, and a stop is a finding.

use axum::http::StatusCode;
use serde_json::{Value, json};

use super::{HOOKS, Leader, Receiver, Taken, make, settled, text};
use crate::api::{
    club::{Club, email, local, succeeded},
    fixture::{OPERATOR, delete, patch, post},
};
use mesto_booking::values::MessageId;

fn findings(club: &Club) -> Vec<String> {
    let diagnosis = club.app.service.diagnosis(&mesto_service::Admin::Operator);
    let stopped = diagnosis.findings.into_iter().filter(|it| it.kind == "webhook_stopped");
    stopped.map(|it| it.detail).collect()
}

#[tokio::test]
async fn removals_titles_and_moves_to_another_space_are_events() {
    let club = Club::new(&["anna"]).await;
    let receiver = Receiver::start().await;
    club.app.create_space().await;
    let booking = club.book("anna", &club.room, "03-03", (9, 10)).await;
    make(&club.app, json!({"url": receiver.url})).await;
    let leader = Leader::begin(&club.app);
    club.app.succeeds(delete(&format!("/api/v1/admin/desks/{}", club.desk)).token(OPERATOR)).await;
    let change = |body: Value| patch(&format!("/api/v1/bookings/{booking}")).json(&body);
    succeeded(club.call("anna", change(json!({"title": "Secret"}))).await);
    let elsewhere = json!({"desk": club.app.desks().await[0], "starts_at": local("03-03", 9)});
    succeeded(club.call("anna", change(elsewhere)).await);
    receiver.has_taken(7).await;
    leader.end().await;
    let kinds = [
        "desk_changed",
        "archived",
        "desk_changed",
        "deleted",
        "title_changed",
        "cancelled",
        "booked",
    ];
    assert_eq!(receiver.kinds(), kinds);
    let bodies = Vec::from_iter(receiver.taken.lock().iter().map(Taken::json));
    assert_eq!(bodies[3]["data"]["desk"], club.desk);
    assert!(bodies[5..].iter().all(|it| it["data"]["moved"] == true), "{bodies:?}");
    assert!(!format!("{bodies:?}").contains("Secret"));
}

#[tokio::test]
async fn an_event_about_an_account_names_its_user() {
    let club = Club::new(&["anna"]).await;
    let receiver = Receiver::start().await;
    make(&club.app, json!({"url": receiver.url, "events": ["plan_set", "role_set", "barred"]}))
        .await;
    let leader = Leader::begin(&club.app);
    club.plan("anna", &[]).await;
    let anna = club.set("anna", json!({"status": "disabled", "role": "admin"})).await;
    receiver.has_taken(3).await;
    leader.end().await;
    assert_eq!(receiver.taken.lock()[1].json()["data"]["role"], "admin");
    assert!(receiver.taken.lock().iter().all(|it| it.json()["data"]["user"] == anna["id"]));
}

#[tokio::test]
async fn a_handover_names_each_upcoming_date() {
    let club = Club::new(&["anna", "boris"]).await;
    club.two_weeks_ahead(json!({})).await;
    club.team(&["anna", "boris"], &[]).await;
    let series = club.rolling(json!({})).await;
    let receiver = Receiver::start().await;
    make(&club.app, json!({"url": receiver.url, "events": ["handed_over"]})).await;

    let path = format!("/api/v1/bookings/series/{}", series["id"].as_str().expect("an id"));
    succeeded(club.call("anna", patch(&path).json(&json!({"user": email("boris")}))).await);
    let leader = Leader::begin(&club.app);
    receiver.has_taken(2).await;
    leader.end().await;

    // The window of two weeks holds the Tuesdays 3 and 10 March.
    let dates = club.active("boris").await;
    let messages: Vec<_> = receiver.taken.lock().iter().map(Taken::json).collect();
    assert_eq!((dates.len(), messages.len()), (2, 2));
    for date in dates {
        assert!(messages.iter().any(|it| it["data"]["booking"] == date["id"]), "{messages:?}");
    }
}

#[tokio::test]
async fn the_first_day_of_a_pause_names_its_member() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[]).await;
    let path = format!("users/{}", email("anna"));
    let pause = json!({"from": "2026-04-01", "until": "2026-05-31"});
    succeeded(club.admin_post(&format!("{path}/membership/pause"), &pause).await);
    let receiver = Receiver::start().await;
    make(&club.app, json!({"url": receiver.url, "events": ["membership_updated"]})).await;

    club.go_to("04-01", 12).await;
    club.fire_all_timers().await;
    let leader = Leader::begin(&club.app);
    receiver.has_taken(1).await;
    leader.end().await;

    let message = receiver.taken.lock()[0].json();
    assert_eq!(receiver.kinds(), ["membership_updated"]);
    assert_eq!(message["data"]["user"], club.read(&path).await["id"]);
}

#[tokio::test]
async fn a_ping_or_a_new_url_ends_the_wait_and_a_disabled_webhook_is_a_finding() {
    let club = Club::new(&[]).await;
    let receiver = Receiver::start().await;
    let id = text(&make(&club.app, json!({"url": receiver.url})).await, "id");
    let leader = Leader::begin(&club.app);
    let ping = || post(&format!("{HOOKS}/{id}/ping")).token(OPERATOR);
    let new_url = patch(&format!("{HOOKS}/{id}"))
        .token(OPERATOR)
        .json(&json!({"url": format!("{}&b", receiver.url)}));
    // The clock stands still, so no wait ends by itself.
    for (correction, delivered) in [(ping(), 2), (new_url, 3)] {
        receiver.responses.lock().push_back(StatusCode::SERVICE_UNAVAILABLE);
        club.app.succeeds(ping()).await;
        settled(&club.app, &id, "a failure", |it| it["failing"].is_object()).await;
        club.app.succeeds(correction).await;
        settled(&club.app, &id, "a delivery", |it| it["delivered"] == delivered).await;
    }
    assert!(findings(&club).is_empty());
    receiver.responses.lock().push_back(StatusCode::GONE);
    club.app.succeeds(ping()).await;
    settled(&club.app, &id, "its end", |it| it["state"] == "disabled").await;
    leader.end().await;
    assert_eq!(
        findings(&club),
        [format!("the webhook {id} is disabled: its receiver responded with 410")]
    );
}

#[tokio::test]
async fn a_wider_filter_brings_no_old_event_and_a_skip_drops_waiting_replays() {
    let club = Club::new(&["anna"]).await;
    let receiver = Receiver::start().await;
    let hook = make(&club.app, json!({"url": receiver.url, "events": ["cancelled"]})).await;
    let path = format!("webhooks/{}", text(&hook, "id"));
    let booking = club.book("anna", &club.desk, "03-03", (9, 10)).await;
    club.change(&path, json!({"events": ["booked", "cancelled"]})).await;
    club.cancel("anna", &booking).await;
    let leader = Leader::begin(&club.app);
    receiver.has_taken(1).await;
    leader.end().await;
    let first = receiver.taken.lock().remove(0).json();
    assert_eq!(first["type"], "cancelled");
    let index = first["data"]["index"].as_u64().expect("an index");
    let message = MessageId::assigned(index, 0);
    let replay = post(&format!("/api/v1/admin/{path}/messages/{message}/replay"));
    club.app.succeeds(replay.token(OPERATOR)).await;
    assert_ne!(club.read(&path).await["replaying"], json!([]));
    succeeded(club.admin_post(&format!("{path}/replay"), &json!({"from_index": 1_000})).await);
    assert_eq!(club.read(&path).await["replaying"], json!([]));
}
