//! The owner's pages about a month say what its invoices have.

use mesto_booking::values::format::NEWEST;
use serde_json::json;

use super::{does_not_say, says};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::patch;
use crate::pages::calendar::browser;

#[tokio::test]
async fn a_day_for_a_desk_and_a_room_is_shown_once() {
    let club = Club::new(&["boris"]).await;
    club.plan("boris", &[json!({"unit": "days", "amount": 0, "overage": true})]).await;
    club.book("boris", &club.desk, "03-03", (9, 11)).await;
    club.book("boris", &club.desk, "03-03", (13, 14)).await;
    club.book("boris", &club.room, "03-03", (11, 12)).await;

    club.app.admin(&email("root")).await;
    let page = format!("/admin/statement/{}", club.id_of("boris").await.as_str().expect("an id"));
    says(&browser(&club, "root").await.open(&page).await, "Desks + Rooms: 1 day");
}

#[tokio::test]
async fn a_kept_price_is_a_thing_to_check_until_staff_set_the_amount() {
    let club = Club::in_format(12, &["anna"]).await;
    club.enter_price_list().await;
    let board = club.add_boardroom().await;
    club.set_desk(&board, json!({"charge_percent": 100})).await;

    // Format 12 keeps the price of the former room, which is 20 an hour and not 50.
    let booking = club.book("anna", &club.room, "03-03", (9, 11)).await;
    let change = patch(&format!("/api/v1/bookings/{booking}")).json(&json!({"desk": board}));
    succeeded(club.call("anna", change).await);
    club.app.replica.set_format(NEWEST);
    club.set("anna", json!({"note": "The upgrade has made her a stranger"})).await;
    club.set("anna", json!({"admitted": true})).await;

    club.app.admin(&email("root")).await;
    let mut root = browser(&club, "root").await;
    let month = "/admin/statement?month=2026-03";
    let page = root.open(month).await;
    says(&page, "€40.00 instead of €100.00");

    let path = format!("/admin/bookings/{booking}/amount");
    assert!(page.text.contains(&path));
    let form = root.open(&path).await.form(&path);
    assert_eq!(root.submit(&form).await.status, 303);

    assert_eq!(club.booking("anna", &booking).await["amount"], "100.00");
    does_not_say(&root.open(month).await, "instead of");
}
