//! Month's end has the totals, the payers with their lines, and the form that closes the month.

use serde_json::json;

use super::{
    APRIL, MARCH, assert_lacks, assert_leads_to, assert_says, close_march, credit, owner_of,
    set_invoicing, with_flex, words_of,
};
use crate::api::club::succeeded;

#[tokio::test]
async fn the_total_has_three_groups_beside_last_months() {
    let club = with_flex().await;
    club.price("ROOM", "20").await;
    set_invoicing(&club, json!({"rates": [{"kinds": ["room"], "unit": "hours", "code": "ROOM"}]}))
        .await;
    club.go_to("04-02", 9).await;
    club.book("boris", &club.room, "04-10", (9, 12)).await;
    credit(&club, "anna", "Noise", "-25").await;

    assert_says(
        &words_of(&club, APRIL).await,
        "April March Total +€35.00 €225.00 €190.00 Fees €190.00 €190.00 \
         Rooms and desks €60.00 €0.00 Extras and credits −€25.00 €0.00",
    );
}

#[tokio::test]
async fn a_filtered_list_has_no_cards() {
    let club = with_flex().await;
    assert_lacks(&words_of(&club, &format!("{MARCH}&q=anna")).await, "Charges, net");
}

#[tokio::test]
async fn a_fee_in_advance_names_its_month() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"fees_in_advance": true})).await;

    let words = words_of(&club, MARCH).await;
    assert_says(&words, "Flex, 2–31 March Monthly fee €190.00");
    assert_says(&words, "Flex for April Monthly fee, in advance €190.00");
    assert_lacks(&words, "2 × Flex");
}

#[tokio::test]
async fn a_fee_that_is_given_back_is_a_credit_note_with_nothing_to_check() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"fees_in_advance": true, "prorate": true})).await;
    close_march(&club).await;
    succeeded(club.end("anna", "04-15", true).await);

    let words = words_of(&club, APRIL).await;
    assert_says(&words, "Flex, 16–30 April given back · 15 of 30 days −€95.00");
    assert_says(&words, "Credit note −€95.00");
    assert_says(&words, "Nothing to check");
}

#[tokio::test]
async fn a_closed_invoice_is_found_by_its_number() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"number_prefix": "F-", "next_number": 212})).await;
    close_march(&club).await;

    assert_says(&words_of(&club, &format!("{MARCH}&q=F-0212")).await, "anna@example.com F-0212");
}

#[tokio::test]
async fn a_payer_who_owes_nothing_is_found_but_not_counted() {
    let club = with_flex().await;
    club.team(&[], &[]).await;

    let words = words_of(&club, MARCH).await;
    assert_says(&words, "1 payer All Members 1 Owe nothing 1");
    assert_lacks(&words, "Acme");
    for filter in ["by=nothing", "q=acme"] {
        assert_says(
            &words_of(&club, &format!("{MARCH}&{filter}")).await,
            "Acme Team Nothing to invoice",
        );
    }
}

#[tokio::test]
async fn the_closing_form_names_the_earlier_months_that_it_closes() {
    let club = with_flex().await;
    club.go_to("05-02", 9).await;

    assert_says(&words_of(&club, APRIL).await, "earlier months that have invoices: Mar 2026.");
    assert_lacks(&words_of(&club, MARCH).await, "earlier months that have invoices");
}

const QUESTION: &str = "Until when has your former program invoiced the fees?";

#[tokio::test]
async fn the_former_program_is_asked_about_once() {
    let club = with_flex().await;
    assert_lacks(&words_of(&club, MARCH).await, QUESTION);
    club.go_to("04-02", 9).await;

    let mut owner = owner_of(&club).await;
    let form = owner.open(APRIL).await.form("/admin/invoicing");
    assert_leads_to(&owner.save(&form.fill("invoiced_until", "2026-03-31")).await, APRIL);
    assert_lacks(&words_of(&club, APRIL).await, QUESTION);

    let march = words_of(&club, MARCH).await;
    assert_says(&march, "Another program has invoiced this month");
    assert_lacks(&march, "€");
}

#[tokio::test]
async fn the_former_program_is_not_asked_about_after_a_closing() {
    let club = with_flex().await;
    close_march(&club).await;
    club.go_to("05-02", 9).await;

    assert_lacks(&words_of(&club, APRIL).await, QUESTION);
}
