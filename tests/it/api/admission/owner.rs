//! What the owner sets and is told: newcomers, the visibility of a space, and closed days.

use serde_json::json;

use super::{CODE, add_door, browser, club, emails_to, is_admitted, join_by_link, opens, register};
use crate::api::club::{email, succeeded};
use crate::api::fixture::{Fixture, OPERATOR, get, nevsky, patch, post, put};
use crate::pages::admin::admin;

#[tokio::test]
async fn the_owner_is_emailed_about_each_person_who_registers_or_joins_by_a_link() {
    let club = club().await;
    register(&club, "eve").await;
    join_by_link(&club, "lina").await;
    succeeded(club.admin_post("users", &json!({"email": email("added")})).await);

    let emails = emails_to(&club, "olga").await;

    // One timer announces both.
    let [sent] = &emails[..] else { panic!("{emails:?}") };
    for said in ["eve@example.com has registered", "lina@example.com has joined"] {
        assert!(sent.contains(said), "{sent}");
    }
    assert!(!sent.contains("added@"), "{sent}");
}

#[tokio::test]
async fn today_lists_newcomers_and_admits_in_one_click() {
    let club = club().await;
    let id = register(&club, "eve").await["id"].take();
    join_by_link(&club, "lina").await;
    club.go_to("03-02", 9).await;
    let mut olga = browser(&club, "olga").await;

    let today = olga.open("/admin/today").await;
    assert!(today.text.contains(&email("eve")) && today.text.contains(&email("lina")));
    let action = format!("/admin/users/{}/admission", id.as_str().expect("an id"));
    let admitted = olga.submit(&today.form(&action)).await;
    assert!(is_admitted(&club, "eve").await);
    assert_eq!(emails_to(&club, "eve").await.len(), 1);

    let undo = olga.follow(&admitted).await.form(&action);
    olga.submit(&undo).await;
    assert!(!is_admitted(&club, "eve").await);
}

#[tokio::test]
async fn a_persons_page_admits_and_takes_it_back() {
    let club = club().await;
    let id = register(&club, "eve").await["id"].take();
    let path = format!("/admin/users/{}", id.as_str().expect("an id"));
    let mut olga = browser(&club, "olga").await;

    for is_expected in [true, false] {
        olga.open(&path).await;
        let form = olga.open(&path).await.form(&format!("{path}/admission"));
        olga.submit(&form).await;
        assert_eq!(is_admitted(&club, "eve").await, is_expected);
    }
}

#[tokio::test]
async fn a_request_says_that_approving_it_admits() {
    let club = club().await;
    register(&club, "eve").await;
    club.book("eve", &club.room, "03-04", (9, 11)).await;

    let page = browser(&club, "desk").await.open("/admin/requests").await.text;

    assert!(page.contains("Approving admits"), "{page}");
}

#[tokio::test]
async fn staff_cannot_be_made_strangers() {
    let club = club().await;

    let path = format!("users/{}", email("desk"));
    let refused = club.admin_patch(&path, &json!({"admitted": false})).await;

    refused.is_problem(422, "invalid_fields");
    assert!(refused.text.contains("role"), "{refused:?}");
}

#[tokio::test]
async fn another_setting_does_not_answer_who_may_join() {
    let app = Fixture::new();
    let mut root = admin(&app).await;
    let settings = || patch("/api/v1/admin/settings").token(OPERATOR);
    let mut ticked = async || root.open("/admin/setup").await.text.matches("badge ticked").count();

    app.succeeds(settings().json(&json!({"privacy_url": "https://loft.example/privacy"}))).await;
    assert_eq!(ticked().await, 0);

    app.succeeds(settings().json(&json!({"registration": {"policy": "open"}}))).await;
    assert_eq!(ticked().await, 1);
}

#[tokio::test]
async fn a_space_is_private_unless_it_says_otherwise() {
    let app = Fixture::new();
    let mut space = nevsky();
    space.as_object_mut().expect("an object").remove("visibility");
    app.succeeds(put("/api/v1/admin/spaces/nevsky").token(OPERATOR).json(&space)).await;
    space["slug"] = "annex".into();
    app.succeeds(post("/api/v1/admin/spaces").token(OPERATOR).json(&space)).await;

    for slug in ["nevsky", "annex"] {
        app.send(get(&format!("/api/v1/spaces/{slug}"))).await.is_problem(404, "not_found");
    }

    let account = json!({"email": email("eve"), "password": crate::api::fixture::PASSWORD});
    app.succeeds(post("/api/v1/users").json(&account)).await;
    let eve = app.access(&email("eve")).await;
    let shown = app.succeeds(get("/api/v1/spaces/nevsky").token(&eve)).await;
    let desk = shown["halls"][0]["desks"][0]["id"].as_str().expect("an id");
    assert_eq!(app.book(&eve, desk, "09:00", "10:00").await.status, 201);
}

#[tokio::test]
async fn an_exported_file_states_its_visibility() {
    let club = club().await;

    for visibility in ["members", "public"] {
        club.change("spaces/berlin", json!({"visibility": visibility})).await;
        assert_eq!(club.read("spaces/berlin/export").await["visibility"], visibility);
    }
}

#[tokio::test]
async fn the_door_stays_shut_on_a_day_that_was_closed_after_the_booking() {
    let club = club().await;
    join_by_link(&club, "anna").await;
    let door = add_door(&club).await;
    let booking = club.book("anna", &club.desk, "03-04", (9, 11)).await;

    let closures = json!([{"date": "2026-03-04", "reason": "Holiday"}]);
    club.change("spaces/berlin", json!({"closures": closures})).await;
    club.go_to("03-04", 9).await;

    assert!(!opens(&club, &door, "anna").await);
    assert!(club.booking("anna", &booking).await["checked_in_at"].is_null());
}

#[tokio::test]
async fn the_people_of_an_office_find_the_code_without_a_booking() {
    let club = club().await;
    join_by_link(&club, "anna").await;
    let team = club.set("anna", json!({"team": "Acme"})).await["team"].take();
    let mut anna = browser(&club, "anna").await;
    assert!(!anna.open("/").await.text.contains(CODE));

    club.set_desk(&club.room, json!({"assigned_to": team})).await;

    assert!(anna.open("/").await.text.contains(CODE));
}
