//! Small things that staff need every day, on Today, in People and on a zone's page.

use serde_json::json;

use super::browser::Browser;
use crate::api::club::{Club, email};

async fn root(club: &Club) -> Browser<'_> {
    club.app.admin(&email("root")).await;
    Browser::signed_in_as(&club.app, &email("root")).await
}

#[tokio::test]
async fn today_opens_meetings_counts_requests_and_calls_no_newcomer_late() {
    let club = Club::new(&["anna", "boris"]).await;
    let check_in = json!({"opens_minutes_before": 30, "release_minutes_after": 45});
    club.rules(json!({"book_running_slot": true, "check_in": check_in})).await;
    club.go_to("03-03", 9).await;
    club.app.clock.advance_ms(5 * 60_000);
    let meeting = club.meeting("anna", ("03-03", 9, 11), json!({})).await;
    club.rules(json!({"book_running_slot": false, "approval": true})).await;
    club.meeting("boris", ("03-04", 9, 10), json!({})).await;
    let mut root = root(&club).await;
    let page = root.open("/admin/today").await.text;
    let (_, rooms) = page.split_once("id=\"today-rooms\"").expect("the rooms");
    assert!(rooms.contains(&format!("/bookings/{}", meeting["id"].as_str().expect("an id"))));
    assert!(page.contains(">1 request<") && page.contains("type=\"date\""), "{page}");
    assert!(!page.contains("id=\"today-late\""), "{page}");
    club.app.clock.advance_ms(16 * 60_000);
    assert!(root.open("/admin/today").await.text.contains("id=\"today-late\""));
}

#[tokio::test]
async fn people_are_found_by_phone_and_team_and_invited_together() {
    let club = Club::new(&["anna", "boris"]).await;
    club.set("anna", json!({"phone": "+44 7700 900123"})).await;
    club.team(&["boris"], &[]).await;
    let mut root = root(&club).await;
    for (search, found, other) in [("7700900123", "anna", "boris"), ("acme", "boris", "anna")] {
        let page = root.open(&format!("/admin/users?q={search}")).await.text;
        assert!(page.contains(&email(found)) && !page.contains(&email(other)), "{search}");
    }

    let file = format!("email\n{}\n{}\n", email("vera"), email("willi"));
    crate::api::imports::send(&club.app, crate::api::fixture::OPERATOR, "members", file.as_bytes())
        .await;
    club.emails().await;
    let page = root.open("/admin/users").await;
    let mut form = page.forms("/admin/users").pop().expect("a form").fill("invite", "yes");
    for user in club.read("users").await["items"].as_array().expect("users") {
        form.fields.push(("users".to_owned(), user["id"].as_str().expect("an id").to_owned()));
    }
    root.submit(&form).await;
    let invited = Vec::from_iter(club.emails().await.into_iter().map(|it| it.to));
    assert_eq!(invited, ["vera", "willi"].map(email));
}

#[tokio::test]
async fn a_zone_gets_opening_hours_of_its_own_and_gives_them_up() {
    let club = Club::new(&[]).await;
    let space = club
        .edit_space(|it| it["halls"][0]["zones"] = json!([{"name": "Quiet", "kind": "quiet"}]))
        .await;
    let hall = &space["halls"][0];
    let mut root = root(&club).await;
    let [hall, zone] = [&hall["id"], &hall["zones"][0]["id"]].map(|it| it.as_str().expect("an id"));
    let path = format!("/admin/spaces/berlin/halls/{hall}/zones/{zone}");
    for (own, monday) in [("yes", json!([["09:00", "12:00"]])), ("", json!(null))] {
        let form = root.open(&path).await.form(&path).fill("own_hours", own);
        let saved = root.submit(&form.fill("opening_hours/mon", "9-12")).await;
        assert_eq!(saved.status, 303, "{}", saved.text);
        let stored = club.read(&format!("spaces/berlin/halls/{hall}")).await;
        assert_eq!(stored["zones"][0]["rules"]["opening_hours"]["mon"], monday);
    }
}
