//! "Invoice now", a payer's own invoices, notice, and letting an office.

use serde_json::json;

use super::{
    MARCH, assert_lacks, assert_says, click, credit, owner_of, payer, set_invoicing, with_flex,
    words_of,
};
use crate::api::club::{Club, email};
use crate::api::fixture::{OPERATOR, delete};
use crate::pages::browser::{Browser, Form};
use crate::pages::statements::id_of;

/// The form of "Invoice now", reached from Anna's page.
async fn invoice_form(club: &Club, owner: &mut Browser<'_>) -> Form {
    let anna = payer(club, "anna").await;
    let preview = click(owner, &format!("/admin/users/{anna}"), "Invoice now").await;
    preview.form(&format!("/admin/invoice/{anna}"))
}

#[tokio::test]
async fn an_invoice_is_issued_from_its_preview_and_only_its_payer_sees_it() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"number_prefix": "F-", "next_number": 7})).await;
    let mut owner = owner_of(&club).await;

    let form = invoice_form(&club, &mut owner).await;
    let issued = owner.submit(&form).await;
    let page = owner.follow(&issued).await;
    assert_says(&page.words(), "Invoice F-0007");
    let file = owner.open(&page.links("/admin/exports/invoices")[0]).await;
    assert_says(&file.text, "F-0007");

    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;
    let link = anna.open("/membership").await.links("/invoices/").remove(0);
    assert_says(&anna.open(&link).await.words(), "€190.00");
    let mut boris = Browser::signed_in_as(&club.app, &email("boris")).await;
    assert_eq!(boris.open(&link).await.status, 404);
}

#[tokio::test]
async fn an_invoice_with_another_total_than_its_preview_is_not_issued() {
    let club = with_flex().await;
    let mut owner = owner_of(&club).await;
    let form = invoice_form(&club, &mut owner).await;
    credit(&club, "anna", "Noise", "-25").await;

    assert_says(&owner.submit(&form).await.words(), "The invoice has changed.");
    assert_eq!(club.numbered("03").await, ["draft 165.00"]);
}

#[tokio::test]
async fn a_member_gives_notice_for_the_end_of_the_month() {
    let club = with_flex().await;
    let mut anna = Browser::signed_in_as(&club.app, &email("anna")).await;

    let form = anna.open("/membership").await.form("/membership/end");
    assert_eq!(form.value("last_day"), "2026-03-31");
    let given = anna.submit(&form).await;
    assert_says(&anna.follow(&given).await.text, "You have given notice.");
    assert_eq!(club.owed("04").await, [""; 0]);
}

#[tokio::test]
async fn a_room_is_let_to_a_team_on_its_page() {
    let club = with_flex().await;
    club.team(&["boris"], &[]).await;
    let team = id_of(&club, "teams/Acme").await;
    let mut owner = owner_of(&club).await;

    let page = owner.open(&format!("/admin/spaces/berlin/places/{}", club.room)).await;
    let form = page.form_with("/admin/spaces/berlin/assignments", "team");
    assert_eq!(owner.save(&form.fill("team", &team)).await.status, 303);
    assert_eq!(club.read(&format!("desks/{}", club.room)).await["assigned_to"], team);
}

#[tokio::test]
async fn the_review_says_that_a_new_team_does_not_get_this_months_fee() {
    let club = with_flex().await;
    club.team(&[], &[]).await;
    club.change("teams/Acme", json!({"pays_for_members": true})).await;
    club.go_to("04-10", 9).await;

    let path = format!("users/{}?dry_run=true", email("anna"));
    let review = club.change(&path, json!({"team": "Acme"})).await;
    assert_says(&review.to_string(), "fee_not_paid_by_team");
}

#[tokio::test]
async fn a_newcomer_is_added_from_today_and_invoiced_at_once() {
    let club = with_flex().await;
    let plan = id_of(&club, "plans/Flex").await;
    let mut owner = owner_of(&club).await;

    let form = click(&mut owner, "/admin/today", "New member").await;
    let form = form.form("/admin/new-member").fill("plan", &plan).fill("invoice", "yes");
    let taken = owner.submit(&form.fill("email", &email("anna"))).await;
    assert_eq!(taken.status, 409);

    let form = taken.form("/admin/new-member").fill("invoice", "yes");
    let added = owner.submit(&form.fill("email", &email("nina"))).await;
    let preview = owner.follow(&added).await;
    assert_says(&preview.words(), "It has no postal address.");

    let action = format!("/admin/invoice/{}", payer(&club, "nina").await);
    owner.submit(&preview.form(&action)).await;
    let invoice = club.listed("2026-03").await.remove(1);
    assert_eq!((&invoice["issued"], &invoice["total"]), (&json!(true), &json!("190.00")));
}

#[tokio::test]
async fn a_deleted_account_is_offered_no_charge() {
    let club = with_flex().await;
    club.go_to("03-20", 9).await;
    assert_says(&words_of(&club, MARCH).await, "Add a charge or credit");

    let path = format!("/api/v1/admin/users/{}", email("anna"));
    club.app.succeeds(delete(&path).token(OPERATOR)).await;
    let words = words_of(&club, MARCH).await;
    assert_says(&words, "anna@example.com");
    assert_lacks(&words, "Add a charge or credit");
}
