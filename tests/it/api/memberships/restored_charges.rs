//! Every Undo restores every total exactly.

use serde_json::json;

use super::priced_club::{PricedClub, place};
use crate::api::club::{local, succeeded};

#[tokio::test]
async fn undoing_a_pause_or_an_end_restores_the_invoice() {
    for (action, mut dates) in [
        ("pause", json!({"from": "2026-03-24", "until": "2026-03-28"})),
        ("end", json!({"until": "2026-03-23"})),
    ] {
        let (priced, _) = PricedClub::with_flex_used_up().await;
        dates["cancel_bookings"] = true.into();
        priced.membership(action, dates).await;

        succeeded(priced.club.undo_dates("anna").await);

        assert_eq!(priced.total().await, 19_000 + 8_000, "{action}");
    }
}

#[tokio::test]
async fn restoring_a_booking_that_staff_have_cleared_away_restores_the_invoice() {
    let (priced, [included, _]) = PricedClub::with_flex_used_up().await;
    let day =
        json!({"space": "berlin", "starts_at": local("03-25", 0), "ends_at": local("03-26", 0)});
    succeeded(priced.club.admin_post("bookings/cancel", &day).await);

    priced.act("desk", &included, "restore").await;

    assert_eq!(priced.total().await, 19_000 + 8_000);
}

#[tokio::test]
async fn restoring_a_declined_request_restores_the_invoice() {
    let priced = PricedClub::with_flex().await;
    let club = &priced.club;
    club.rules(json!({"approval": true})).await;
    let included = club.book("anna", &priced.board, "03-25", (9, 11)).await;
    club.book("anna", &club.room, "03-10", (9, 13)).await;
    priced.act("desk", &included, "decline").await;

    priced.act("desk", &included, "restore").await;

    assert_eq!(priced.total().await, 19_000 + 8_000);
}

#[tokio::test]
async fn a_restored_booking_spends_no_later_pass() {
    for is_given_first in [true, false] {
        let priced = PricedClub::new().await;
        let booking = priced.club.book("anna", &priced.club.room, "03-10", (9, 11)).await;
        if is_given_first {
            priced.give_three_hours().await;
        }
        priced.club.cancel("anna", &booking).await;
        if !is_given_first {
            priced.give_three_hours().await;
        }

        assert_eq!(priced.act("anna", &booking, "restore").await["amount"], "40.00");
        assert_eq!(priced.club.balances("anna", "03").await, "pass 0/3");
    }
}

#[tokio::test]
async fn undoing_a_move_gives_a_later_pass_back() {
    let priced = PricedClub::new().await;
    let booking = priced.club.book("anna", &priced.club.room, "03-10", (9, 11)).await;
    priced.give_three_hours().await;
    succeeded(priced.club.try_move("anna", &booking, "03-11", (9, 11)).await);

    assert_eq!(priced.act("anna", &booking, "undo").await["amount"], "40.00");
    assert_eq!(priced.club.balances("anna", "03").await, "pass 0/3");
}

#[tokio::test]
async fn declining_a_change_gives_a_later_pass_back() {
    let priced = PricedClub::new().await;
    let booking = priced.club.book("anna", &priced.club.room, "03-10", (9, 11)).await;
    priced.club.rules(json!({"approval": true})).await;
    priced.give_three_hours().await;
    succeeded(priced.club.try_move("anna", &booking, "03-10", (9, 12)).await);

    assert_eq!(priced.act("desk", &booking, "decline").await["amount"], "40.00");
    assert_eq!(priced.club.balances("anna", "03").await, "pass 0/3");
}

#[tokio::test]
async fn a_booking_that_returns_keeps_the_weight_of_its_hours() {
    for action in ["restore", "undo"] {
        let priced = PricedClub::new().await;
        let club = &priced.club;
        let booking = club.book("anna", &club.room, "03-10", (9, 11)).await;
        club.set_desk(&club.room, json!({"charge_percent": 300})).await;
        if action == "restore" {
            club.cancel("anna", &booking).await;
        } else {
            succeeded(priced.change(&booking, &place(&priced.board, "03-11", (9, 11))).await);
        }

        assert_eq!(priced.act("anna", &booking, action).await["amount"], "40.00", "{action}");
    }
}

#[tokio::test]
async fn a_restored_booking_keeps_the_price_of_its_day() {
    let priced = PricedClub::new().await;
    let club = &priced.club;
    club.price("DESK", "25").await;
    let rates = json!([{"kinds": ["desk"], "unit": "days", "code": "DESK"}]);
    club.change("invoicing", json!({"rates": rates})).await;
    let morning = club.book("anna", &club.desk, "03-10", (9, 12)).await;
    club.price("DESK", "40").await;
    let afternoon = club.book("anna", &club.desk, "03-10", (13, 17)).await;
    club.cancel("anna", &morning).await;
    club.cancel("anna", &afternoon).await;

    assert_eq!(priced.act("anna", &afternoon, "restore").await["amount"], "25.00");
}
