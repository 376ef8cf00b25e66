//! The page of a series while it has no booked date, or is interrupted.

use serde_json::{Value, json};

use super::browser::Browser;
use crate::api::{
    club::{Club, email, hours, local, succeeded, with_overage},
    fixture::post,
};

async fn club_with(mut body: Value) -> (Club, Value, String) {
    let club = Club::with_front_desk(&["anna", "boris"]).await;
    club.two_weeks_ahead(json!({})).await;
    club.plan("anna", &[with_overage(hours(1, "room"))]).await;

    body["desk"] = club.room.clone().into();
    body["starts_at"] = local("03-03", 9).into();
    body["rolling"] = true.into();
    let series = succeeded(club.call("anna", post("/api/v1/bookings/series").json(&body)).await);
    let page = format!("/series/{}", series["id"].as_str().expect("an id"));
    (club, series, page)
}

#[tokio::test]
async fn a_series_without_a_booked_date_is_found_and_edited() {
    let (club, series, page) = club_with(json!({"every": "month", "title": "Board"})).await;
    club.roll_to("03-05").await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    let list = anna.open("/bookings").await;
    assert_eq!(list.links("/series/"), [page.as_str()]);
    assert!(!list.text.contains("You have no upcoming bookings"));

    let form = anna.open(&page).await.form_with(&format!("{page}/change"), "was_title");
    assert_eq!((form.value("title"), form.value("start_time")), ("Board", "09:00"));
    let unchanged = anna.submit(&form).await;
    assert_eq!(unchanged.status, 303, "{}", unchanged.text);

    let form = anna.open(&page).await.form_with(&format!("{page}/change"), "was_title");
    let refused = anna.submit(&form.fill("title", "Council").fill("until", "2026-01-01")).await;
    let form = refused.form_with(&format!("{page}/change"), "was_title");
    assert_eq!(form.value("title"), "Council");

    anna.submit(&form.fill("until", "").fill("every", "fortnight")).await;
    let changed = club.series_now(&series).await;
    assert_eq!(
        (&changed["title"], &changed["rrule"]),
        (&json!("Council"), &json!("FREQ=WEEKLY;INTERVAL=2;BYDAY=FR"))
    );
}

#[tokio::test]
async fn a_skipped_cost_is_allowed_with_one_button() {
    let (club, series, page) = club_with(json!({"every": "week"})).await;
    club.roll_to("03-03").await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    let form = anna.open(&page).await.form_with(&format!("{page}/change"), "allow_overage");
    anna.submit(&form).await;
    while club.app.service.roll_series().await {}

    let now = club.series_now(&series).await;
    assert_eq!((&now["allow_overage"], &now["skipped"]), (&json!(true), &json!([])));
}

#[tokio::test]
async fn an_interruption_is_explained() {
    let (club, _, page) = club_with(json!({"every": "week", "allow_overage": true})).await;
    club.change(&format!("desks/{}", club.room), json!({"active": false})).await;
    club.roll_to("03-07").await;

    let shown = Browser::signed_in_as(&club.app, &email("anna")).await.open(&page).await;
    assert!(shown.text.contains("The series goes on by itself"), "{}", shown.text);
}

#[tokio::test]
async fn the_people_of_a_series_without_a_booked_date_are_edited() {
    let people = json!([{"name": "Doe, Jane", "email": email("jane")}, {"email": email("old")}]);
    let (club, series, page) = club_with(json!({"every": "month", "attendees": people})).await;
    club.roll_to("03-05").await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    let form = anna.open(&page).await.form_with(&format!("{page}/change"), "was_attendees");
    let shown = form.value("was_attendees").replace("&lt;", "<").replace("&gt;", ">");
    let typed = shown.replace(&email("old"), &email("new"));
    let form = form.fill("was_attendees", &shown).fill("attendees", &typed);
    assert_eq!(anna.submit(&form).await.status, 303);

    club.roll_to("03-25").await;
    let now = club.series_now(&series).await;
    let listed = now["bookings"][1]["attendees"].as_array().expect("attendees").iter();
    let listed: Vec<_> = listed.map(|one| (one["name"].as_str(), one["email"].clone())).collect();
    assert_eq!(listed, [(Some("Doe, Jane"), json!(email("jane"))), (None, json!(email("new")))]);
}

#[tokio::test]
async fn the_front_desk_hands_a_series_over() {
    let (club, _, page) = club_with(json!({"every": "week", "allow_overage": true})).await;
    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    let action = format!("{page}/hand-over");

    let form = desk.open(&page).await.form_with(&action, "user");
    let refused = desk.submit(&form.fill("user", "nobody@example.com")).await;
    let form = refused.form_with(&action, "user");
    assert_eq!(form.value("user"), "nobody@example.com");

    assert_eq!(desk.submit(&form.fill("user", &email("boris"))).await.status, 303);
    assert_eq!((club.active("anna").await.len(), club.active("boris").await.len()), (0, 2));
}

#[tokio::test]
async fn a_new_rhythm_counts_from_the_next_booked_date() {
    let (club, series, page) = club_with(json!({"every": "week"})).await;
    let id = |number: usize| series["bookings"][number]["id"].as_str().expect("an id");
    club.cancel("anna", id(0)).await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    let form = anna.open(&page).await.form_with(&format!("{page}/change"), "was_every");
    assert_eq!(anna.submit(&form.fill("every", "fortnight")).await.status, 303);

    assert_eq!(club.booking("anna", id(1)).await["status"], "active");
}
