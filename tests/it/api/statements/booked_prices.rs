//! What is booked keeps its price when its month is charged anew.
//!
//! The plans and prices are those of [`Club::with_price_list`]: a room costs 20 an hour.

use serde_json::json;

use super::price_list::room_hours;
use crate::api::club::{Club, hours, succeeded};

#[tokio::test]
async fn a_teams_new_percentage_spares_what_is_booked() {
    let club = Club::with_price_list(&["anna"]).await;
    let guild = json!({"name": "Guild", "allowances": [room_hours(0, None)]});
    succeeded(club.admin_post("teams", &guild).await);
    club.set("anna", json!({"team": "Guild"})).await;
    let earlier = club.book("anna", &club.room, "03-10", (9, 12)).await;

    // The included hour makes the month be charged anew.
    let mut allowance = room_hours(1, None);
    allowance["percent_off"] = 50.into();
    club.change("teams/Guild", json!({"allowances": [allowance]})).await;
    let later = club.book("anna", &club.room, "03-11", (9, 12)).await;

    assert_eq!(club.booking("anna", &earlier).await["amount"], "40.00");
    assert_eq!(club.booking("anna", &later).await["amount"], "30.00");
}

#[tokio::test]
async fn a_price_that_is_corrected_into_a_months_rent_prices_no_hours() {
    let club = Club::with_price_list(&["anna"]).await;
    club.set_desk(&club.room, json!({"code": "OFFICE"})).await;
    club.price("OFFICE", "900").await;
    let booking = club.book("anna", &club.room, "03-10", (9, 11)).await;
    assert_eq!(club.booking("anna", &booking).await["amount"], "1800.00");

    let rent = json!({"amount": "900", "per": "month", "from": "2026-03"});
    succeeded(club.try_price("OFFICE", rent).await);

    assert_eq!(club.booking("anna", &booking).await["amount"], "40.00");
}

#[tokio::test]
async fn a_pass_that_one_month_gives_back_waits_there_for_an_undo() {
    let club = Club::with_price_list(&["anna"]).await;
    club.pass("anna", hours(2, "room")).await;
    let april = club.book("anna", &club.room, "04-02", (9, 11)).await;
    let march = club.book("anna", &club.room, "03-10", (9, 11)).await;
    let other = club.book("anna", &club.room, "03-11", (9, 10)).await;

    club.cancel("anna", &april).await;
    club.cancel("anna", &other).await;

    assert_eq!(club.booking("anna", &march).await["amount"], "40.00");
    assert_eq!(club.balances("anna", "04").await, "pass 0/2");
}
