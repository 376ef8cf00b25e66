//! Month's end and the review point out what would be invoiced otherwise than the owner expects.

use serde_json::json;

use super::{assert_says, in_euros, owner_of, set_rate};
use crate::api::club::{Club, email};
use crate::pages::statements::{id_of, page_of};

const MONTH: &str = "/admin/statement";

#[tokio::test]
async fn a_priced_room_without_a_rate_is_to_check() {
    let club = in_euros().await;
    club.set_desk(&club.room, json!({"code": "BOARD"})).await;
    club.price("BOARD", "20").await;
    club.book("anna", &club.room, "03-10", (9, 11)).await;

    let mut owner = owner_of(&club).await;
    assert_says(&owner.open(MONTH).await.words(), "Members booked priced rooms for free R");

    set_rate(&club, "room", "20").await;
    assert_says(&owner.open(MONTH).await.words(), "Nothing to check");
}

#[tokio::test]
async fn time_at_a_rate_shows_its_price_for_an_hour() {
    let club = in_euros().await;
    let mut owner = set_rate(&club, "room", "20").await;
    club.book("anna", &club.room, "03-10", (9, 11)).await;

    let words = owner.open(MONTH).await.words();
    assert_says(&words, "Rooms 2 h × €20.00 €40.00");
}

/// Anna has a plan and a locker.
async fn with_locker() -> Club {
    let club = in_euros().await;
    club.add_priced_plan("FLEX", "190").await;
    club.set("anna", json!({"plan": "FLEX"})).await;
    club.price("LOCKER", "10").await;
    club.sell(json!({"code": "LOCKER", "user": email("anna"), "from": "2026-03-02"})).await;
    club
}

#[tokio::test]
async fn the_review_names_a_locker_that_outlives_its_plan() {
    let club = with_locker().await;
    let mut owner = owner_of(&club).await;
    let path = format!("{}/membership/plan", page_of(&club, "anna").await);
    let plan = id_of(&club, "plans/FLEX").await;
    let form = owner.open(&path).await.form(&path).fill("plan", &plan);

    let review = owner.submit(&form.fill("plan_until", "2026-04-30")).await;
    assert_says(&review.words(), "they have no plan, but LOCKER goes on and is invoiced");
}

#[tokio::test]
async fn a_locker_after_its_plan_is_to_check() {
    let club = with_locker().await;
    club.set("anna", json!({"plan_until": "2026-03-31"})).await;

    let mut owner = owner_of(&club).await;
    assert_says(&owner.open(MONTH).await.words(), "Nothing to check");
    let april = owner.open(&format!("{MONTH}?month=2026-04")).await.words();
    assert_says(&april, "A monthly extra goes on after the plan has ended");
}
