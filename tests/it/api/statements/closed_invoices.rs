//! No later change of prices, settings or people alters a closed invoice, or loses a fee.

use serde_json::{Value, json};

use super::cells;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{get, patch};
use crate::pages::browser::Browser;

async fn accounts(club: &Club) -> Vec<String> {
    cells(&club.file("invoices?month=2026-03").await, &["AccountCode", "TaxType"])
}

fn credit(amount: &str) -> Value {
    json!({"user": email("anna"), "unit_amount": amount, "description": "Hardship"})
}

/// Anna's plan begins in April, and so does the only price. March has that fee in advance.
async fn with_first_price_in_april() -> Club {
    let club = Club::new(&["anna"]).await;
    club.change("invoicing", json!({"currency": "EUR", "fees_in_advance": true})).await;
    succeeded(club.admin_post("plans", &json!({"name": "Fix", "code": "FIX"})).await);
    let price = json!({"amount": "310", "from": "2026-04", "account": "300", "tax": "7%"});
    succeeded(club.try_price("FIX", price).await);
    club.set("anna", json!({"plan": "Fix", "plan_from": "2026-04-01"})).await;
    club
}

#[tokio::test]
async fn the_first_month_has_its_own_fees() {
    let club = with_first_price_in_april().await;

    club.change("invoicing", json!({"first_month": "2026-04"})).await;

    assert_eq!(club.owed("04").await, ["anna 620.00"]);
}

#[tokio::test]
async fn a_first_month_cannot_wipe_a_closed_fee_in_advance() {
    let club = with_first_price_in_april().await;
    club.close_after(3).await;

    let refused = club.admin_patch("invoicing", &json!({"first_month": "2026-04"})).await;

    refused.is_problem(409, "month_closed");
}

#[tokio::test]
async fn a_month_that_was_invoiced_in_advance_keeps_its_currency() {
    let club = with_first_price_in_april().await;
    club.close_after(3).await;

    club.admin_patch("invoicing", &json!({"currency": "CHF"}))
        .await
        .is_problem(409, "month_closed");
    club.change("invoicing", json!({"currency": "CHF", "from": "2026-05"})).await;
}

#[tokio::test]
async fn a_closed_fee_in_advance_keeps_the_account_of_an_open_price() {
    let club = with_first_price_in_april().await;
    club.close_after(3).await;

    let price = json!({"amount": "310", "account": "999", "tax": "0%"});
    succeeded(club.try_price("FIX", price).await);

    assert_eq!(accounts(&club).await, ["300 7%"]);
}

#[tokio::test]
async fn a_usual_account_is_filled_in_only_once() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Flex", None).await;
    club.close_after(3).await;

    club.change("invoicing", json!({"account": "200", "tax": "20%"})).await;
    club.change("invoicing", json!({"account": "777", "tax": "0%"})).await;

    assert_eq!(accounts(&club).await, ["200 20%"]);
}

#[tokio::test]
async fn a_price_cannot_replace_the_usual_account_of_a_closed_month() {
    let club = Club::with_price_list(&["anna"]).await;
    club.change("invoicing", json!({"account": "200", "tax": "20%"})).await;
    club.start("anna", "Flex", None).await;
    club.close_after(3).await;

    let price = json!({"amount": "190", "from": "2026-03", "account": "777"});

    club.try_price("Flex", price).await.is_problem(409, "month_closed");
}

#[tokio::test]
async fn a_manager_keeps_seeing_the_fee_of_somebody_who_never_joined() {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    club.change("invoicing", json!({"fees_in_advance": true})).await;
    club.set("boris", json!({"team": "Acme", "manages_team": true})).await;
    club.start("anna", "Resident", None).await;
    club.set("anna", json!({"team": "Acme", "team_from": "2026-04-16"})).await;
    club.close_after(3).await;

    club.set("anna", json!({"next_team": null})).await;

    let mut boris = Browser::signed_in_as(&club.app, &email("boris")).await;
    assert!(boris.open("/team?month=2026-03").await.text.contains("155.00"));
}

#[tokio::test]
async fn a_credit_that_is_dated_ahead_keeps_the_name_of_an_erased_member() {
    let club = Club::with_price_list(&["anna"]).await;
    club.change("settings", json!({"invoice_names_days": 90})).await;
    let mut deposit = credit("-500");
    deposit["date"] = "2026-07-01".into();
    club.sell(deposit).await;

    club.erase("anna").await;

    let file = club.file("invoices?month=2026-07").await;
    assert_eq!(cells(&file, &["EmailAddress"]), [email("anna")]);
}

#[tokio::test]
async fn the_file_without_fees_has_a_monthly_credit() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Flex", None).await;
    let mut discount = credit("-20");
    discount["from"] = "2026-03-01".into();
    club.sell(discount).await;

    let file = club.file("invoices?month=2026-03&fees=false").await;

    assert_eq!(cells(&file, &["UnitAmount"]), ["-20.00"]);
}

#[tokio::test]
async fn the_front_desk_reads_no_credit() {
    let club = Club::with_price_list(&["anna"]).await;
    club.change("settings", json!({"front_desk_sees_members": true})).await;
    club.sell(credit("-30")).await;

    let sales = get(&format!("/api/v1/admin/sales?user={}", email("anna")));

    assert_eq!(succeeded(club.call("desk", sales).await)["items"], json!([]));
}

#[tokio::test]
async fn the_front_desk_cannot_give_a_credit_to_another_member() {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    let booking = club.book("anna", &club.desk, "03-03", (9, 10)).await;
    club.sell(json!({"booking": booking, "unit_amount": "-50", "description": "Sorry"})).await;
    club.go_to("03-04", 9).await;

    let other_user = json!({"user": club.id_of("boris").await});
    let change = patch(&format!("/api/v1/bookings/{booking}")).json(&other_user);
    succeeded(club.call("desk", change).await);

    assert_eq!(club.owed("03").await, ["anna -50.00"]);
}
