//! A missing price or name is a thing to check, whose button leads to its fix and back.

use serde_json::json;

use super::{
    APRIL, MARCH, assert_leads_to, assert_says, click, close_march, credit, owner_of, payer,
    set_invoicing, with_flex, words_of,
};
use crate::api::club::{Club, days, email, succeeded, with_overage};
use crate::pages::admin::admin;
use crate::pages::statements::id_of;

/// Follows the button of a thing to check, and saves the form that has a field.
async fn fix(club: &Club, button: &str, action: &str, (field, value): (&str, &str)) {
    let mut owner = owner_of(club).await;
    let form = click(&mut owner, MARCH, button).await.form_with(action, field);

    assert_leads_to(&owner.save(&form.fill(field, value)).await, MARCH);
    assert_says(&words_of(club, MARCH).await, "Nothing to check");
}

async fn page_of_plan(club: &Club, name: &str) -> String {
    format!("/admin/plans/{}", id_of(club, &format!("plans/{name}")).await)
}

fn price_form_of(place: &str) -> String {
    format!("/admin/spaces/berlin/places/{place}/price")
}

#[tokio::test]
async fn a_code_gets_its_price() {
    let club = with_flex().await;
    club.sell(json!({"code": "PRINT", "user": email("anna")})).await;

    assert_says(&words_of(&club, MARCH).await, "PRINT has no price anna@example.com");
    fix(&club, "Set a price", "/admin/prices", ("amount", "4")).await;
}

#[tokio::test]
async fn a_plan_that_includes_something_gets_a_fee_of_zero() {
    let club = with_flex().await;
    club.plan("boris", &[days(5, "desk")]).await;
    club.go_to("04-02", 9).await;

    assert_says(&words_of(&club, MARCH).await, "boris has no fee");
    fix(&club, "Set a price", &page_of_plan(&club, "boris").await, ("price", "0")).await;
}

#[tokio::test]
async fn a_passes_only_plan_and_a_team_need_no_fee() {
    let club = with_flex().await;
    club.plan("boris", &[days(0, "desk")]).await;
    club.team(&["boris"], &[]).await;

    assert_says(&words_of(&club, MARCH).await, "Nothing to check");
}

#[tokio::test]
async fn a_plan_without_allowances_needs_a_fee_only_without_rates() {
    let club = with_flex().await;
    club.add_plan("Open", &[]).await;
    club.set("boris", json!({"plan": "Open"})).await;
    assert_says(&words_of(&club, MARCH).await, "Open has no fee");

    club.price("DAY", "25").await;
    set_invoicing(&club, json!({"rates": [{"unit": "days", "code": "DAY"}]})).await;
    assert_says(&words_of(&club, MARCH).await, "Nothing to check");
}

#[tokio::test]
async fn an_assigned_desk_needs_a_price_unless_its_member_pays_a_fee() {
    let club = with_flex().await;
    club.set_desk(&club.desk, json!({"assigned_to": email("anna")})).await;
    assert_says(&words_of(&club, MARCH).await, "Nothing to check");

    club.set_desk(&club.desk, json!({"assigned_to": email("boris")})).await;
    assert_says(&words_of(&club, MARCH).await, "An assigned desk has no price");
    fix(&club, "Set a price", &price_form_of(&club.desk), ("price", "250")).await;
}

#[tokio::test]
async fn an_outside_customers_room_gets_its_price() {
    let club = with_flex().await;
    club.walk_in("gil", "03-10", (9, 11)).await;
    club.go_to("04-02", 9).await;

    fix(&club, "Set a price", &price_form_of(&club.room), ("price", "40")).await;
    assert_says(&words_of(&club, MARCH).await, "2 h × €40.00 €80.00");
}

async fn with_unpriced_overage() -> Club {
    let club = with_flex().await;
    club.plan("boris", &[with_overage(days(0, "desk"))]).await;
    club.book("boris", &club.desk, "03-09", (9, 10)).await;
    club.go_to("04-02", 9).await;
    club
}

#[tokio::test]
async fn time_beyond_an_allowance_gets_its_price_in_the_plan() {
    let club = with_unpriced_overage().await;

    assert_says(&words_of(&club, MARCH).await, "No price: Desks boris@example.com");
    let plan = page_of_plan(&club, "boris").await;
    fix(&club, "Set a price", &plan, ("allowances/0/price", "25")).await;
}

#[tokio::test]
async fn a_closed_line_without_a_code_leads_to_a_charge() {
    let club = with_unpriced_overage().await;
    succeeded(club.close("03").await);

    let page = click(&mut owner_of(&club).await, MARCH, "Add a charge").await;
    let form = page.form(&format!("/admin/charges/{}", payer(&club, "boris").await));
    assert_eq!(form.value("month"), "2026-04");
}

#[tokio::test]
async fn a_payer_gets_a_customer_number() {
    let club = with_flex().await;
    club.set("boris", json!({"plan": "Flex", "customer_ref": "C-2"})).await;

    assert_says(&words_of(&club, MARCH).await, "anna@example.com has no customer number");
    let action = format!("/admin/billing/{}", payer(&club, "anna").await);
    fix(&club, "Add number", &action, ("customer_ref", "C-1")).await;
}

#[tokio::test]
async fn a_namesake_gets_another_name_on_invoices() {
    let club = with_flex().await;
    for name in ["anna", "boris"] {
        club.set(name, json!({"plan": "Flex", "display_name": "Kim Lee"})).await;
    }

    let action = format!("/admin/billing/{}", payer(&club, "anna").await);
    fix(&club, "Change a name", &action, ("billing/name", "Kim Lee Design")).await;
}

#[tokio::test]
async fn invoices_get_a_currency() {
    let club = Club::new(&["anna"]).await;
    admin(&club.app).await;
    set_invoicing(&club, json!({"due_days": 7})).await;
    club.add_priced_plan("Flex", "190").await;
    club.set("anna", json!({"plan": "Flex"})).await;
    club.go_to("04-02", 9).await;

    fix(&club, "Set the currency", "/admin/invoicing", ("currency", "EUR")).await;
}

#[tokio::test]
async fn a_namesake_of_an_earlier_invoice_is_to_check() {
    let club = with_flex().await;
    club.set("anna", json!({"display_name": "Kim Lee"})).await;
    succeeded(club.end("anna", "03-31", true).await);
    close_march(&club).await;
    club.set("boris", json!({"plan": "Flex", "display_name": "Kim Lee"})).await;

    assert_says(&words_of(&club, APRIL).await, "Change a name");
}

#[tokio::test]
async fn a_fee_that_comes_back_beside_a_credit_is_to_check() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"fees_in_advance": true, "prorate": true})).await;
    close_march(&club).await;
    credit(&club, "anna", "April's fee", "-190").await;
    succeeded(club.end("anna", "04-10", true).await);

    assert_says(&words_of(&club, APRIL).await, "A fee comes back beside a credit");
}
