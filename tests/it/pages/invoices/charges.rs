//! A charge or a credit is added from a payer's row, and lands on the invoice that was open.

use serde_json::json;

use super::{
    APRIL, MARCH, assert_lacks, assert_leads_to, assert_says, click, close_march, credit, owner_of,
    payer, set_invoicing, with_flex,
};
use crate::api::club::{Club, email, succeeded};
use crate::pages::browser::{Browser, Form};
use crate::pages::review::undo_of;

const ADD: &str = "Add a charge or credit";

/// The form of the first row of a month, filled in with a credit of 25.
async fn credit_form(owner: &mut Browser<'_>, month: &str) -> Form {
    let page = click(owner, month, ADD).await;
    let id = page.text.split("action=\"/admin/charges/").nth(1).and_then(|it| it.split('"').next());
    let form = page.form(&format!("/admin/charges/{}", id.expect("a form")));
    form.fill("kind", "credit").fill("description", "Noise").fill("amount", "25")
}

/// Those of March to June whose invoices have a credit.
async fn months_with_credit(club: &Club) -> Vec<&'static str> {
    let mut months = Vec::new();
    for month in ["03", "04", "05", "06"] {
        let lines = club.invoices(month).await;
        months.extend(lines.iter().filter(|line| line.contains("CREDIT")).map(|_| month));
    }
    months
}

#[tokio::test]
async fn a_credit_lands_on_the_month_that_was_open_and_can_be_undone() {
    let club = with_flex().await;
    club.go_to("04-02", 9).await;
    let mut owner = owner_of(&club).await;

    let form = credit_form(&mut owner, MARCH).await;
    let saved = owner.submit(&form).await;
    assert_leads_to(&saved, MARCH);
    assert_eq!(club.invoices("03").await, ["anna Flex 1 190.00", "anna CREDIT 1 -25.00"]);

    let undo = undo_of(&mut owner, &saved).await;
    assert_leads_to(&owner.submit(&undo).await, MARCH);
    assert_eq!(months_with_credit(&club).await, [""; 0]);
}

#[tokio::test]
async fn a_credit_from_a_closed_month_lands_on_the_first_open_one() {
    let club = with_flex().await;
    close_march(&club).await;
    club.go_to("05-02", 9).await;
    let mut owner = owner_of(&club).await;

    let form = credit_form(&mut owner, MARCH).await;
    let saved = owner.submit(&form).await;
    assert_says(&owner.follow(&saved).await.text, "for April 2026.");
    assert_eq!(months_with_credit(&club).await, ["04"]);
}

#[tokio::test]
async fn a_monthly_credit_is_on_the_chosen_invoices_also_in_advance() {
    for is_in_advance in [false, true] {
        let club = with_flex().await;
        set_invoicing(&club, json!({"fees_in_advance": is_in_advance, "prorate": true})).await;
        let mut owner = owner_of(&club).await;

        let form = credit_form(&mut owner, APRIL).await;
        owner.submit(&form.fill("monthly", "yes").fill("last_month", "2026-05")).await;
        assert_eq!(months_with_credit(&club).await, ["04", "05"], "{is_in_advance}");
    }
}

#[tokio::test]
async fn a_credit_stays_with_a_member_whose_company_pays_for_other_days() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"prorate": true})).await;
    club.team(&[], &[]).await;
    club.change("teams/Acme", json!({"pays_for_members": true})).await;
    club.set("anna", json!({"team": "Acme", "team_from": "2026-03-20"})).await;
    club.go_to("04-02", 9).await;
    let mut owner = owner_of(&club).await;

    let form = credit_form(&mut owner, &format!("{MARCH}&by=member")).await;
    owner.submit(&form).await;
    assert_says(&club.invoices("03").await.join(", "), "anna CREDIT 1 -25.00");
}

#[tokio::test]
async fn the_form_on_a_members_page_says_that_their_company_pays() {
    let club = with_flex().await;
    club.team(&["anna"], &[]).await;
    club.change("teams/Acme", json!({"pays_for_members": true})).await;

    let member_page = format!("/admin/users/{}", payer(&club, "anna").await);
    let page = click(&mut owner_of(&club).await, &member_page, ADD).await;
    assert_says(&page.words(), "it goes on the invoice of Acme");
}

#[tokio::test]
async fn an_outside_customers_credit_is_listed_and_removed() {
    let club = with_flex().await;
    club.walk_in("gil", "03-10", (9, 11)).await;
    let customers = format!("{MARCH}&by=customer");
    let mut owner = owner_of(&club).await;
    let form = credit_form(&mut owner, &customers).await;
    owner.submit(&form).await;

    let list = click(&mut owner, &customers, "Extras").await;
    assert_says(&list.words(), "Noise · −€25.00");
    owner.submit(&list.form("/admin/extras/delete")).await;
    assert_eq!(months_with_credit(&club).await, [""; 0]);
}

#[tokio::test]
async fn a_refused_form_keeps_what_was_typed() {
    let club = with_flex().await;
    let mut owner = owner_of(&club).await;

    for (field, value, why) in [
        ("amount", "0", "other than 0"),
        ("amount", "1,234", "thousands or decimals"),
        ("kind", "charge", "A charge has no minus"),
        ("last_month", "2026-02", "be before the first"),
        ("month", "soon", "Enter a month"),
    ] {
        let form =
            credit_form(&mut owner, MARCH).await.fill("amount", "-25").fill("monthly", "yes");
        let refused = owner.submit(&form.clone().fill(field, value)).await;
        assert_says(&refused.words(), why);
        assert_says(&refused.text, &format!("value=\"{value}\""));
        assert_eq!(refused.form(&form.action).value("description"), "Noise");
    }
    assert_eq!(months_with_credit(&club).await, [""; 0]);
}

#[tokio::test]
async fn the_front_desk_sees_no_credits() {
    let club = with_flex().await;
    club.change("settings", json!({"front_desk_sees_members": true})).await;
    credit(&club, "anna", "Noise", "-25").await;
    let anna = payer(&club, "anna").await;

    let mut desk = Browser::signed_in_as(&club.app, &email("desk")).await;
    for path in [format!("/admin/extras?user={anna}"), format!("/admin/users/{anna}")] {
        let words = desk.open(&path).await.words();
        for unwanted in ["Noise", ADD, "Billing details"] {
            assert_lacks(&words, unwanted);
        }
    }
    assert_eq!(desk.open(&format!("/admin/charges/{anna}")).await.status, 404);
}

#[tokio::test]
async fn a_returned_deposit_has_the_account_and_the_tax_rate_of_its_item() {
    let club = with_flex().await;
    set_invoicing(&club, json!({"account": "200", "tax": "VAT 20%"})).await;
    let deposit = json!({"amount": "300", "account": "850", "tax": "No VAT"});
    succeeded(club.try_price("DEPOSIT", deposit).await);
    let mut owner = owner_of(&club).await;

    let form = credit_form(&mut owner, MARCH).await;
    owner.submit(&form.fill("code", "DEPOSIT").fill("amount", "300")).await;

    let file = club.file("invoices?month=2026-03&program=xero").await;
    let row = file.lines().find(|row| row.contains("-300.00")).expect("the credit");
    assert!(row.contains(",850,No VAT"), "{row}");
}

#[tokio::test]
async fn a_credit_from_a_members_page_is_for_the_invoice_that_goes_out_next() {
    let club = with_flex().await;
    close_march(&club).await;
    club.go_to("05-01", 9).await;
    let mut owner = owner_of(&club).await;

    let action = format!("/admin/charges/{}", club.id_of("anna").await.as_str().expect("a text"));
    assert_eq!(owner.open(&action).await.form(&action).value("month"), "2026-04");
}

#[tokio::test]
async fn a_discount_in_a_paused_month_is_a_thing_to_check() {
    let club = with_flex().await;
    let mut owner = owner_of(&club).await;
    let form = credit_form(&mut owner, MARCH).await;
    owner.submit(&form.fill("monthly", "yes")).await;
    let pause = json!({"from": "2026-04-01", "until": "2026-04-30"});
    succeeded(club.admin_post(&format!("users/{}/membership/pause", email("anna")), &pause).await);

    let warning = "A monthly credit goes on during a pause";
    assert_says(&owner.open(APRIL).await.text, warning);
    assert_lacks(&owner.open(MARCH).await.text, warning);
}
