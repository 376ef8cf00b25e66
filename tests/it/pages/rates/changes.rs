//! A new price or code reaches only the months and the sales that its form names.

use serde_json::json;

use super::{assert_says, in_euros, owner_of, page_of_plan, priced_lines, set_rate};
use crate::api::club::{Club, email, local, succeeded};

const PRICES: &str = "/admin/prices";

#[tokio::test]
async fn a_new_code_for_next_month_spares_the_open_months() {
    let club = in_euros().await;
    club.add_priced_plan("FLEX", "190").await;
    club.set("anna", json!({"plan": "FLEX"})).await;
    club.go_to("04-10", 9).await;

    let mut owner = owner_of(&club).await;
    let page = page_of_plan(&club, "FLEX").await;
    let form = owner.open(&page).await.form_with(&page, "price").fill("terms_from", "next");
    let saved = owner.save(&form.fill("code", "FLEX-NEW").fill("price", "210")).await;

    assert_says(&owner.follow(&saved).await.words(), "€190 a month · €210.00 from May 2026");
    assert_eq!(priced_lines(&club, "03").await, ["anna FLEX 1 190.00"]);
    assert_eq!(priced_lines(&club, "04").await, ["anna FLEX 1 190.00"]);
    assert_eq!(priced_lines(&club, "05").await, ["anna FLEX-NEW 1 210.00"]);
}

/// Anna has had five lunches at 18.
async fn with_lunches() -> Club {
    let club = in_euros().await;
    club.price("LUNCH", "18").await;
    club.sell(json!({"code": "LUNCH", "user": email("anna"), "quantity": 5})).await;
    club
}

#[tokio::test]
async fn a_new_price_spares_what_is_sold() {
    let club = with_lunches().await;
    let mut owner = owner_of(&club).await;
    let form = owner.open(PRICES).await.form_with(PRICES, "listed");

    assert_eq!(owner.submit(&form.fill("amount", "20")).await.status, 303);
    assert_eq!(priced_lines(&club, "03").await, ["anna LUNCH 5 18.00"]);
}

#[tokio::test]
async fn a_begun_month_makes_a_reviewed_correction() {
    let club = with_lunches().await;
    let mut owner = owner_of(&club).await;
    let form = owner.open(PRICES).await.form_with(PRICES, "listed");

    let review = owner.submit(&form.fill("amount", "20").fill("from", "2026-03")).await;
    assert_says(&review.words(), "Correct the price of LUNCH");
    assert_says(&review.words(), "+€10.00");
    assert_eq!(priced_lines(&club, "03").await, ["anna LUNCH 5 18.00"]);

    owner.confirm(&review).await;
    assert_eq!(priced_lines(&club, "03").await, ["anna LUNCH 5 20.00"]);
}

#[tokio::test]
async fn hours_added_to_a_closed_month_keep_the_rooms_former_price() {
    let club = in_euros().await;
    set_rate(&club, "room", "20").await;
    club.set_desk(&club.room, json!({"code": "OLD"})).await;
    club.price("OLD", "50").await;
    let booking = club.book("anna", &club.room, "03-10", (9, 10)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    club.set_desk(&club.room, json!({"code": "NEW"})).await;
    club.price("NEW", "70").await;
    succeeded(club.correct(&booking, json!({"ends_at": local("03-10", 11)})).await);
    assert_eq!(priced_lines(&club, "04").await, ["anna OLD 1 50.00"]);
}

#[tokio::test]
async fn free_hours_added_to_a_closed_month_keep_the_rooms_former_code() {
    let club = in_euros().await;
    club.set_desk(&club.room, json!({"code": "OLD"})).await;
    let booking = club.book("anna", &club.room, "03-10", (9, 10)).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    club.set_desk(&club.room, json!({"code": "NEW"})).await;
    succeeded(club.correct(&booking, json!({"ends_at": local("03-10", 11)})).await);

    let file = club.file("statement?month=2026-04").await;
    let correction = file.lines().find(|line| line.contains("correction")).expect("a correction");
    assert!(correction.contains(",OLD,"), "{correction}");
}
