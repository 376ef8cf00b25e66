//! One page keeps the billing details of members, teams and outside customers.

use serde_json::json;

use super::{MARCH, assert_leads_to, assert_says, click, owner_of, payer, with_flex};
use crate::api::club::succeeded;
use crate::pages::browser::{Browser, Form};
use crate::pages::statements::id_of;

async fn form_of_row(owner: &mut Browser<'_>, month: &str) -> Form {
    let page = click(owner, month, "Billing details").await;
    let id = page.text.split("action=\"/admin/billing/").nth(1).and_then(|it| it.split('"').next());
    page.form(&format!("/admin/billing/{}", id.expect("a form")))
}

#[tokio::test]
async fn each_kind_of_payer_gets_billing_details_from_their_row() {
    let club = with_flex().await;
    succeeded(club.admin_post("teams", &json!({"name": "Acme", "code": "Flex"})).await);
    club.set_desk(&club.room, json!({"code": "Flex"})).await;
    club.walk_in("gil", "03-10", (9, 11)).await;
    let mut owner = owner_of(&club).await;

    for kind in ["team", "member", "customer"] {
        let mut form = form_of_row(&mut owner, &format!("{MARCH}&by={kind}")).await;
        if kind != "customer" {
            form = form.fill("customer_ref", &format!("N-{kind}"));
        }
        let form = form.fill("billing/name", &format!("{kind} Ltd"));
        let saved = owner.submit(&form.fill("billing/address", "1 Quay\r\nCork")).await;
        assert_leads_to(&saved, MARCH);
    }

    let file = club.file("invoices?month=2026-03&program=xero").await;
    assert_eq!(file.matches(",1 Quay,Cork,").count(), 3, "{file}");
    for wanted in ["team Ltd", "member Ltd", "customer Ltd", "N-team", "N-member"] {
        assert_says(&file, wanted);
    }
}

#[tokio::test]
async fn a_payer_without_a_row_has_the_link_on_their_own_page() {
    let club = with_flex().await;
    club.team(&[], &[]).await;
    let mut owner = owner_of(&club).await;

    for (list, id) in
        [("users", payer(&club, "boris").await), ("teams", id_of(&club, "teams/Acme").await)]
    {
        let page = owner.open(&format!("/admin/{list}/{id}")).await;
        assert_eq!(page.links("/admin/billing/"), [format!("/admin/billing/{id}")]);
        assert_eq!(page.links("/admin/charges/"), [format!("/admin/charges/{id}")]);
    }
}

#[tokio::test]
async fn a_refused_form_keeps_its_texts_and_its_way_back() {
    let club = with_flex().await;
    let mut owner = owner_of(&club).await;
    let form = form_of_row(&mut owner, MARCH).await.fill("billing/address", "1 Quay");

    let refused = owner.submit(&form.clone().fill("billing/vat_number", &"9".repeat(41))).await;
    assert_says(&refused.text, ">1 Quay</textarea>");

    let corrected = refused.form(&form.action).fill("billing/vat_number", "IE1");
    assert_leads_to(&owner.submit(&corrected).await, MARCH);
}

#[tokio::test]
async fn the_way_back_leads_nowhere_but_to_months_end() {
    let club = with_flex().await;
    let path = format!("/admin/billing/{}", payer(&club, "anna").await);
    let mut owner = owner_of(&club).await;

    let form = owner.open(&format!("{path}?back=/profile")).await.form(&path);
    assert_leads_to(&owner.submit(&form).await, &path);
}
