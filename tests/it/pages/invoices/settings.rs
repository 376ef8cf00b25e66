//! The page "Invoicing" has the settings of invoices.

use serde_json::json;

use super::{
    assert_lacks, assert_leads_to, assert_says, close_march, owner_of, set_invoicing, with_flex,
};
use crate::api::club::Club;
use crate::pages::admin::admin;
use crate::pages::review::undo_of;

const PAGE: &str = "/admin/invoicing";
const ACCOUNTING: &str = "/admin/invoicing/accounting";

#[tokio::test]
async fn the_review_of_fees_in_advance_shows_two_fees_on_one_invoice() {
    let club = with_flex().await;
    let mut owner = owner_of(&club).await;
    let form = owner.open(PAGE).await.form(PAGE);

    let review = owner.submit(&form.fill("fees_in_advance", "yes")).await;
    assert_says(&review.words(), "The invoices for March 2026 have two months’ fees");
    assert_says(&review.words(), "Plan: Flex, for March");
    assert_says(&review.words(), "Plan: Flex, for April");

    let saved = owner.confirm(&review).await;
    assert_eq!(club.invoices("03").await.len(), 2);
    let undo = undo_of(&mut owner, &saved).await;
    owner.submit(&undo).await;
    assert_eq!(club.invoices("03").await.len(), 1);
}

#[tokio::test]
async fn a_form_of_the_last_release_leaves_fees_in_advance_alone() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"fees_in_advance": true})).await;
    let mut owner = owner_of(&club).await;

    let mut form = owner.open(PAGE).await.form(PAGE);
    form.fields.retain(|(name, _)| !name.contains("fees_in_advance"));
    owner.save(&form).await;
    assert_eq!(club.read("invoicing").await["fees_in_advance"], true);
}

#[tokio::test]
async fn a_cluster_in_format_11_has_only_its_own_settings() {
    let club = Club::in_format(11, &["anna"]).await;
    let mut owner = admin(&club.app).await;
    let page = owner.open(PAGE).await;
    assert_lacks(&page.text, "fees_in_advance");
    assert_lacks(&page.text, ACCOUNTING);

    assert_leads_to(&owner.save(&page.form(PAGE).fill("currency", "EUR")).await, PAGE);
    assert_eq!(club.read("invoicing").await["currency"], "EUR");
}

#[tokio::test]
async fn a_used_number_is_refused_at_its_field() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"number_prefix": "F-", "next_number": 212})).await;
    close_march(&club).await;
    let mut owner = owner_of(&club).await;

    let form = owner.open(PAGE).await.form_with(ACCOUNTING, "next_number");
    let refused = owner.submit(&form.fill("next_number", "212")).await;
    assert_says(&refused.words(), "An invoice already has this number");
    assert_eq!(refused.form_with(ACCOUNTING, "next_number").value("next_number"), "212");
}

#[tokio::test]
async fn a_sequence_is_begun_renamed_and_ended() {
    let club = with_flex().await;
    let mut owner = owner_of(&club).await;

    for (field, value, state) in [
        ("next_number", "212", "the next is 0212"),
        ("number_prefix", "F-", "the next is F-0212"),
        ("next_number", "", "not in sequence"),
    ] {
        let form = owner.open(PAGE).await.form_with(ACCOUNTING, field);
        let saved = owner.submit(&form.fill(field, value)).await;
        assert_says(&owner.follow(&saved).await.words(), state);
    }
}
