//! An invoice keeps its recipient after an erasure, for as long as bookkeeping needs.

use serde_json::{Value, json};

use super::issuing::text;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, delete};

const DAY_MS: u64 = 24 * 3_600_000;

/// Anna pays for herself, Acme pays for Boris, and Gil is a customer. Each owes something in March.
async fn club() -> Club {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    let billing = json!({"address": "1 Main Street"});
    club.set("anna", json!({"plan": "Lite", "display_name": "Anna Berg", "billing": billing}))
        .await;
    club.set("boris", json!({"plan": "Lite", "display_name": "Boris Lund", "team": "Acme"})).await;
    club.walk_in("gil", "03-10", (9, 11)).await;
    club
}

async fn erase(club: &Club, name: &str) {
    club.app
        .succeeds(delete(&format!("/api/v1/admin/users/{}", email(name))).token(OPERATOR))
        .await;
}

async fn let_days_pass(club: &Club, days: u64) {
    club.app.clock.advance_ms(days * DAY_MS);
    // Erasing takes a timer that another one sets.
    for _ in 0..3 {
        club.app.service.fire_due_timers().await;
        club.app.clock.advance_ms(DAY_MS);
    }
}

async fn names(club: &Club) -> Vec<Value> {
    club.listed("2026-03").await.iter().map(|invoice| invoice["name"].clone()).collect()
}

#[tokio::test]
async fn closed_invoices_stay_as_they_are_for_ten_years() {
    let club = club().await;
    club.close_after(3).await;
    let issued = club.listed("2026-03").await;
    erase(&club, "anna").await;
    erase(&club, "boris").await;

    let_days_pass(&club, 3_600).await;
    assert_eq!(club.listed("2026-03").await, issued);

    let_days_pass(&club, 60).await;
    assert_eq!(names(&club).await, [json!("Acme"), Value::Null, Value::Null]);
    let later = json!(club.listed("2026-03").await).to_string();
    assert!(!later.contains("Boris") && !later.contains("Main Street"), "{later}");
}

#[tokio::test]
async fn a_shorter_time_that_the_owner_has_chosen_holds() {
    let club = club().await;
    club.change("settings", json!({"invoice_names_days": 30})).await;
    club.close_after(3).await;
    erase(&club, "anna").await;

    let_days_pass(&club, 40).await;
    assert_eq!(names(&club).await, [json!("Acme"), Value::Null, Value::Null]);
}

#[tokio::test]
async fn a_draft_keeps_its_recipient_until_it_is_issued() {
    let club = club().await;
    club.go_to("03-20", 9).await;
    erase(&club, "anna").await;
    let_days_pass(&club, 90).await;

    succeeded(club.close("03").await);
    assert_eq!(names(&club).await, ["Acme", "Anna Berg", "gil"]);
    assert_eq!(club.listed("2026-03").await[1]["billing"]["address"], "1 Main Street");
}

#[tokio::test]
async fn a_customer_who_returns_months_later_is_the_same_one() {
    let club = club().await;
    club.close_after(3).await;
    let gil = text(&club.listed("2026-03").await[2], "payer").to_owned();
    let_days_pass(&club, 90).await;

    let booking = club.walk_in("gil", "07-15", (9, 11)).await;
    assert_eq!(club.booking("desk", &booking).await["customer"], gil);
}

#[tokio::test]
async fn a_customer_who_returns_keeps_the_name_on_a_month_that_is_still_open() {
    let club = club().await;
    let_days_pass(&club, 100).await;
    club.walk_in("gil", "07-15", (9, 11)).await;

    succeeded(club.close("03").await);
    assert_eq!(names(&club).await, ["Acme", "Anna Berg", "gil"]);
}

/// Books the room for a customer, and returns the customer's id.
async fn customer_with_booking(club: &Club, name: &str, date: &str) -> Value {
    let booking = club.walk_in(name, date, (9, 11)).await;
    club.booking("desk", &booking).await["customer"].take()
}

#[tokio::test]
async fn the_credit_note_of_an_erased_customer_has_their_name() {
    let club = Club::with_price_list(&[]).await;
    let gil = customer_with_booking(&club, "gil", "03-10").await;
    succeeded(club.try_issue(&gil, json!({})).await);

    let path = format!("/api/v1/admin/customers/{}", gil.as_str().expect("an id"));
    club.app.succeeds(delete(&path).token(OPERATOR)).await;
    club.close_after(3).await;
    assert_eq!(names(&club).await, ["gil", "gil"]);
    assert_eq!(club.listed("2026-03").await[1]["total"], "-40.00");
}

#[tokio::test]
async fn a_merged_customer_is_not_invoiced_again() {
    let club = Club::with_price_list(&[]).await;
    let gil = customer_with_booking(&club, "gil", "03-10").await;
    let gill = customer_with_booking(&club, "gill", "03-11").await;
    succeeded(club.try_issue(&gil, json!({})).await);

    let path = format!("customers/{}/merge", gil.as_str().expect("an id"));
    succeeded(club.admin_post(&path, &json!({"into": gill})).await);
    club.close_after(3).await;
    assert_eq!(names(&club).await, ["gil", "gill"]);
    assert_eq!(club.owed("03").await, ["gil 40.00", "gill 40.00"]);
}
