//! What the front desk may do about admission and money.

use serde_json::json;

use super::{browser, club, is_admitted, join_by_link, register};
use crate::api::club::{Club, succeeded};
use crate::api::fixture::{Response, post};

async fn waive(club: &Club, name: &str, booking: &str) -> Response {
    let call = post(&format!("/api/v1/bookings/{booking}/waive"));
    club.call(name, call.json(&json!({"reason": "The projector was broken"}))).await
}

/// Anna has the room on 4 March.
async fn club_with_booking() -> (Club, String) {
    let club = club().await;
    join_by_link(&club, "anna").await;
    let booking = club.book("anna", &club.room, "03-04", (9, 11)).await;
    (club, booking)
}

#[tokio::test]
async fn it_admits_and_takes_back_only_its_own_admissions() {
    let club = club().await;
    join_by_link(&club, "anna").await;
    let eve = register(&club, "eve").await["id"].take();
    let action = format!("/admin/users/{}/admission", eve.as_str().expect("an id"));
    let mut desk = browser(&club, "desk").await;

    let form = desk.open("/admin/today").await.form(&action);
    let admitted = desk.submit(&form).await;
    assert!(is_admitted(&club, "eve").await);
    let mut undo = desk.follow(&admitted).await.form(&action);
    desk.submit(&undo).await;
    assert!(!is_admitted(&club, "eve").await);

    let anna = club.id_of("anna").await;
    undo.action = format!("/admin/users/{}/admission", anna.as_str().expect("an id"));
    desk.submit(&undo).await;
    assert!(is_admitted(&club, "anna").await);
}

#[tokio::test]
async fn it_finds_its_own_decisions_of_the_day_on_today() {
    let club = club().await;
    let eve = register(&club, "eve").await["id"].take();
    club.go_to("03-02", 9).await;
    let action = format!("/admin/users/{}/admission", eve.as_str().expect("an id"));
    let mut desk = browser(&club, "desk").await;

    for is_expected in [true, false, true] {
        desk.open("/admin/today").await;
        let form = desk.open("/admin/today").await.form(&action);
        desk.submit(&form).await;
        assert_eq!(is_admitted(&club, "eve").await, is_expected);
    }
}

#[tokio::test]
async fn its_approval_does_not_overrule_the_owner() {
    let (club, _) = club_with_booking().await;
    club.set("anna", json!({"admitted": false})).await;
    let request = club.book("anna", &club.room, "03-05", (9, 11)).await;
    let approve = post(&format!("/api/v1/bookings/{request}/approve"));

    club.call("desk", approve.clone()).await.is_problem(403, "forbidden");
    assert!(!is_admitted(&club, "anna").await);

    succeeded(club.call("olga", approve).await);
    assert!(is_admitted(&club, "anna").await);
}

#[tokio::test]
async fn only_an_administrator_waives_in_a_closed_month() {
    let (club, booking) = club_with_booking().await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    waive(&club, "desk", &booking).await.is_problem(409, "month_closed");
    succeeded(waive(&club, "olga", &booking).await);
}

#[tokio::test]
async fn a_setting_keeps_it_from_changing_what_a_booking_costs() {
    let (club, booking) = club_with_booking().await;

    club.change("settings", json!({"front_desk_changes_amounts": false})).await;

    waive(&club, "desk", &booking).await.is_problem(403, "forbidden");
    club.correct(&booking, json!({"agreed_amount": "0"})).await.is_problem(403, "forbidden");
    let for_nothing = json!({"user": club.id_of("anna").await, "agreed_amount": "0"});
    club.staff_books(&club.room, "03-05", (9, 11), for_nothing).await.is_problem(403, "forbidden");

    club.change("settings", json!({"front_desk_changes_amounts": true})).await;
    succeeded(waive(&club, "desk", &booking).await);
}

#[tokio::test]
async fn it_adds_an_extra_to_a_booking_without_seeing_members() {
    let (club, booking) = club_with_booking().await;
    club.price("LUNCH", "12").await;
    let sell = |body| post("/api/v1/admin/sales").json(&body);

    succeeded(club.call("desk", sell(json!({"code": "LUNCH", "booking": booking}))).await);
    assert_eq!(club.totals("2026-03").await["anna"], 52_00);

    let to_member = json!({"code": "LUNCH", "user": club.id_of("anna").await});
    club.call("desk", sell(to_member)).await.is_problem(403, "forbidden");
}
