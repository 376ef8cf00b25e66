//! Pausing a membership: what it frees, what it keeps, and how it is taken back.

use serde_json::{Value, json};

use super::leaving::{later_dates, with_member};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::Response;

const WITH_PLAN: [&str; 3] = ["anna plan 1", "anna plan_allowance 0/5", "anna assigned_desk 1 D"];

async fn send(club: &Club, action: &str, body: Value) -> Response {
    club.admin_post(&format!("users/{}/membership/{action}", email("anna")), &body).await
}

async fn pause(club: &Club, from: &str, until: &str, cancel_bookings: bool) -> Response {
    let body = json!({"from": format!("2026-{from}"), "until": format!("2026-{until}"), "cancel_bookings": cancel_bookings});
    send(club, "pause", body).await
}

#[tokio::test]
async fn paused_months_invoice_only_the_desk_and_the_rest_comes_back() {
    let (club, _) = with_member().await;
    let anna = succeeded(pause(&club, "04-01", "05-31", true).await);
    assert_eq!(anna["pauses"], json!([{"from": "2026-04-01", "until": "2026-05-31"}]));
    assert_eq!(anna["membership_until"], json!(null));

    for month in ["04", "05"] {
        assert_eq!(club.lines_with(month, "anna").await, ["anna assigned_desk 1 D"]);
    }
    assert_eq!(club.lines_with("06", "anna plan ").await, ["anna plan 1 06-01.."]);
    assert_eq!(club.lines_with("07", "anna").await, WITH_PLAN);
    club.try_book("anna", &club.room, "04-03", (9, 10)).await.is_problem(409, "not_in_plan");

    club.roll_to("05-25").await;
    assert_eq!(later_dates(&club, "anna").await, ["03-31", "06-02"]);
    club.roll_to("06-01").await;
    assert_eq!(club.read(&format!("users/{}", email("anna"))).await["manages_team"], true);
}

#[tokio::test]
async fn bookings_after_a_pause_stay() {
    let (club, _) = with_member().await;
    succeeded(pause(&club, "03-30", "04-01", true).await);
    assert_eq!(later_dates(&club, "anna").await, ["04-02", "04-07"]);
}

#[tokio::test]
async fn a_series_skips_a_pause_that_cancels_nothing() {
    let (club, _) = with_member().await;
    succeeded(pause(&club, "04-10", "04-20", false).await);
    club.roll_to("04-09").await;
    assert_eq!(later_dates(&club, "anna").await, ["03-31", "04-02", "04-07", "04-21"]);
}

#[tokio::test]
async fn neither_notice_nor_another_plan_invoices_a_pause() {
    let (club, _) = with_member().await;
    succeeded(pause(&club, "04-01", "05-31", true).await);
    club.add_plan("Other", &[]).await;
    club.go_to("04-10", 9).await;

    club.set("anna", json!({"plan": "Other"})).await;
    club.set("anna", json!({"plan": "anna", "plan_from": "2026-05-01"})).await;
    succeeded(club.end("anna", "05-31", true).await);
    for month in ["04", "05", "06"] {
        assert_eq!(club.lines_with(month, "anna plan").await, [""; 0], "{month}");
    }
}

#[tokio::test]
async fn a_pause_that_is_shortened_gives_back_the_later_bookings() {
    let (club, _) = with_member().await;
    succeeded(pause(&club, "03-30", "05-31", true).await);

    let anna = succeeded(pause(&club, "03-30", "04-05", true).await);
    assert_eq!(anna["pauses"], json!([{"from": "2026-03-30", "until": "2026-04-05"}]));
    club.roll_to("03-27").await;
    assert_eq!(later_dates(&club, "anna").await, ["04-07"]);

    succeeded(send(&club, "resume", json!({"from": "2026-03-30"})).await);
    club.roll_to("04-02").await;
    assert_eq!(later_dates(&club, "anna").await, ["03-31", "04-02", "04-07", "04-14"]);
}

#[tokio::test]
async fn undo_takes_a_pause_back_with_its_bookings() {
    let (club, _) = with_member().await;
    succeeded(pause(&club, "04-01", "05-31", true).await);

    let undone = succeeded(club.undo_dates("anna").await);
    assert_eq!([&undone["bookings_restored"], &undone["bookings_lost"]], [2, 0]);
    assert_eq!(undone["user"]["pauses"], json!([]));
    assert_eq!(club.lines_with("05", "anna").await, WITH_PLAN);
}

#[tokio::test]
async fn impossible_pauses_are_refused() {
    let (club, _) = with_member().await;
    pause(&club, "04-02", "04-01", true).await.is_problem(422, "invalid_fields");
    send(&club, "resume", json!({"from": "2026-04-01"})).await.is_problem(422, "invalid_fields");

    succeeded(club.end("anna", "04-30", false).await);
    pause(&club, "05-01", "05-31", true).await.is_problem(422, "invalid_fields");

    club.roll_to("04-02").await;
    succeeded(club.close("03").await);
    pause(&club, "03-31", "04-10", true).await.is_problem(409, "month_closed");

    let old = Club::in_format(10, &["anna"]).await;
    pause(&old, "04-01", "04-30", true).await.is_problem(409, "upgrade_pending");
}
