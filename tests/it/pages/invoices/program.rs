//! The accounting program chooses the main export, and what is to check for it.

use serde_json::json;

use super::{
    MARCH, assert_lacks, assert_leads_to, assert_says, click, close_march, credit, owner_of,
    set_invoicing, with_flex, words_of,
};
use crate::api::club::{email, succeeded};

const ACCOUNTING: &str = "/admin/invoicing/accounting";

#[tokio::test]
async fn the_export_menu_offers_to_name_a_program() {
    let club = with_flex().await;
    let mut owner = owner_of(&club).await;
    let page = click(&mut owner, MARCH, "Name your accounting program…").await;

    let saved = owner.submit(&page.form_with(ACCOUNTING, "program").fill("program", "xero")).await;
    assert_leads_to(&saved, MARCH);
    let file = click(&mut owner, MARCH, "Export for Xero (preview)").await;
    assert_says(&file.text, "PREVIEW-03-");
}

#[tokio::test]
async fn the_file_of_a_closed_month_is_no_preview() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"program": "xero", "number_prefix": "F-"})).await;
    close_march(&club).await;

    let file = click(&mut owner_of(&club).await, MARCH, "Export for Xero").await;
    assert_says(&file.text, "*ContactName");
    assert_says(&file.text, "F-0001");
}

#[tokio::test]
async fn a_large_month_is_offered_in_parts() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"program": "quickbooks"})).await;
    for number in 0..100 {
        let team = json!({"name": format!("Team {number}"), "code": "Flex"});
        succeeded(club.admin_post("teams", &team).await);
    }

    let label = "Export for QuickBooks (preview), part 2 of 2";
    let file = click(&mut owner_of(&club).await, MARCH, label).await;
    assert_eq!(file.text.lines().count(), 2, "{}", file.text);
}

#[tokio::test]
async fn a_file_that_would_lack_a_price_says_so() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"program": "xero"})).await;
    club.sell(json!({"code": "PRINT", "user": email("anna")})).await;

    let mut owner = owner_of(&club).await;
    let refused = click(&mut owner, MARCH, "Export for Xero (preview)").await;
    assert_leads_to(&refused, MARCH);
    assert_says(&owner.follow(&refused).await.text, "so the file would be incomplete");
}

#[tokio::test]
async fn xero_needs_an_account_and_a_tax_rate() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"program": "xero"})).await;
    assert_says(&words_of(&club, MARCH).await, "2 things to check Some lines have no account");

    let mut owner = owner_of(&club).await;
    let form = click(&mut owner, MARCH, "Set a default").await.form_with(ACCOUNTING, "account");
    let saved = owner.submit(&form.fill("account", "200").fill("tax", "20% VAT")).await;
    assert_leads_to(&saved, MARCH);
    assert_says(&words_of(&club, MARCH).await, "Nothing to check");
}

#[tokio::test]
async fn invoice_ninja_needs_a_percentage_in_a_prices_own_tax() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"program": "invoice_ninja"})).await;
    succeeded(club.try_price("Flex", json!({"amount": "190", "tax": "VAT"})).await);
    assert_says(&words_of(&club, MARCH).await, "“VAT” names no percentage");

    let mut owner = owner_of(&club).await;
    let form =
        click(&mut owner, MARCH, "Open the price").await.form_with("/admin/prices", "listed");
    assert_leads_to(&owner.save(&form.fill("tax", "VAT 20%")).await, MARCH);
    assert_says(&words_of(&club, MARCH).await, "Nothing to check");
}

#[tokio::test]
async fn a_credit_note_is_entered_in_quickbooks_by_hand() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"program": "quickbooks"})).await;
    credit(&club, "boris", "Deposit", "-100").await;
    assert_says(&words_of(&club, MARCH).await, "To enter in QuickBooks by hand boris@example.com");

    let words = click(&mut owner_of(&club).await, MARCH, "Show invoice").await.words();
    assert_says(&words, "Deposit Mon, 2 Mar · Credit −€100.00");
    assert_lacks(&words, "anna");
}

#[tokio::test]
async fn an_invoice_with_more_rows_than_a_file_is_to_check() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"program": "xero"})).await;
    club.team(&["anna", "boris"], &[]).await;
    club.change("teams/Acme", json!({"pays_for_members": true})).await;
    for (buyer, name) in
        [("user", email("anna")), ("user", email("boris")), ("team", "Acme".into())]
    {
        for _ in 0..167 {
            club.sell(json!({buyer: name, "description": "Coffee", "unit_amount": "2"})).await;
        }
    }

    assert_says(&words_of(&club, MARCH).await, "Too long for one file of Xero Acme");
}
