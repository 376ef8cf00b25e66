//! A member and a team's manager read fees in advance, credits and numbers in their own month.

use serde_json::json;

use super::{assert_lacks, assert_says, close_march, credit, set_invoicing, with_flex};
use crate::api::club::{Club, email};
use crate::pages::browser::Browser;

async fn read_by_anna(club: &Club, path: &str) -> String {
    Browser::signed_in_as(&club.app, &email("anna")).await.open(path).await.words()
}

/// It is April, and the closed invoice F-0212 for March has had its fee.
async fn in_advance() -> Club {
    let club = with_flex().await;
    let settings = json!({"fees_in_advance": true, "prorate": true, "number_prefix": "F-", "next_number": 212});
    set_invoicing(&club, settings).await;
    close_march(&club).await;
    club
}

#[tokio::test]
async fn a_member_reads_next_months_fee_a_credit_and_last_months_number() {
    let club = in_advance().await;
    credit(&club, "anna", "Noise", "-25").await;

    let words = read_by_anna(&club, "/membership").await;
    assert_says(&words, "Flex for May Monthly fee, in advance €190.00");
    assert_says(&words, "Noise Thu, 2 Apr · Credit −€25.00");
    assert_says(&words, "Mar 2026 invoice F-0212");
}

#[tokio::test]
async fn the_fee_beside_the_plan_is_not_that_of_next_months_plan() {
    let club = in_advance().await;
    club.add_priced_plan("Lite", "30").await;
    club.set("anna", json!({"plan": "Lite", "plan_from": "2026-05-01"})).await;

    assert_says(&read_by_anna(&club, "/membership").await, "Flex · €190.00 a month");
}

#[tokio::test]
async fn a_member_reads_what_a_change_of_plan_gives_back() {
    let club = in_advance().await;
    club.add_priced_plan("Lite", "30").await;
    club.set("anna", json!({"plan": "Lite", "plan_from": "2026-04-16"})).await;
    club.go_to("04-20", 9).await;

    let words = read_by_anna(&club, "/membership").await;
    assert_says(&words, "Lite · €30.00 a month");
    assert_says(&words, "Flex, 16–30 April given back · 15 of 30 days −€95.00");
    assert_says(&words, "Lite, 16–30 April Monthly fee · 15 of 30 days €15.00");
}

#[tokio::test]
async fn a_manager_reads_the_fees_in_advance_that_the_team_pays() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"fees_in_advance": true, "number_prefix": "F-"})).await;
    club.team(&["anna"], &[]).await;
    club.change("teams/Acme", json!({"pays_for_members": true})).await;
    club.set("anna", json!({"manages_team": true})).await;
    close_march(&club).await;

    let words = read_by_anna(&club, "/team?month=2026-03").await;
    assert_says(&words, "invoice F-0001");
    assert_says(&words, "Flex for April Monthly fee, in advance €190.00");
}

#[tokio::test]
async fn the_profile_names_a_billing_name_that_differs() {
    let club = with_flex().await;
    club.set("anna", json!({"display_name": "Anna", "billing": {"name": "Anna"}})).await;
    assert_lacks(&read_by_anna(&club, "/profile").await, "invoices are addressed");

    club.set("anna", json!({"display_name": "zozo"})).await;
    assert_says(&read_by_anna(&club, "/profile").await, "Your invoices are addressed to Anna.");
}
