//! Invoices get numbers in sequence when their month is closed.

use serde_json::json;

use super::cells;
use crate::api::club::{Club, succeeded};

async fn numbered(members: &[&str]) -> Club {
    let club = Club::with_price_list(members).await;
    club.change("invoicing", json!({"number_prefix": "F-", "next_number": 212})).await;
    club
}

impl Club {
    async fn numbers(&self, month: &str) -> Vec<String> {
        let file = self.file(&format!("invoices?month=2026-{month}")).await;
        let mut numbers = cells(&file, &["InvoiceNumber", "ContactName"]);
        numbers.dedup();
        numbers
    }
}

#[tokio::test]
async fn only_payers_who_owe_something_get_a_number() {
    let club = numbered(&["anna", "boris", "carl", "dora"]).await;
    club.add_plan("Passes only", &[]).await;
    club.start("anna", "Flex", None).await;
    club.start("boris", "Passes only", None).await;
    club.start("carl", "Flex", Some("Acme")).await;
    club.start("dora", "Lite", Some("Acme")).await;

    club.close_after(3).await;

    assert_eq!(club.numbers("03").await, ["F-0213 Acme", "F-0212 anna@example.com"]);
    assert_eq!(club.read("invoicing").await["next_number"], 214);
}

#[tokio::test]
async fn a_number_is_never_given_twice() {
    let club = numbered(&["anna"]).await;
    club.start("anna", "Flex", None).await;
    club.close_after(3).await;
    club.change("invoicing", json!({"next_number": null})).await;

    let again = json!({"number_prefix": "F-", "next_number": 212, "due_days": 3});
    let refused = club.admin_patch("invoicing", &again).await;

    assert!(refused.text.contains("next_number"), "{refused:?}");
    assert_eq!(club.read("invoicing").await["due_days"], 14);
    assert_eq!(club.change("invoicing", json!({"number_prefix": "F-"})).await["next_number"], 213);
    assert_eq!(club.change("invoicing", json!({"number_prefix": "G-"})).await["next_number"], 1);
}

#[tokio::test]
async fn a_refused_request_saves_none_of_its_settings() {
    let club = numbered(&[]).await;
    club.close_after(3).await;

    let change = json!({"program": "xero", "due_days": 3, "from": "2026-03"});
    club.admin_patch("invoicing", &change).await.is_problem(409, "month_closed");

    assert!(club.read("invoicing").await["program"].is_null());
}

#[tokio::test]
async fn a_draft_that_turns_out_free_takes_no_number() {
    let club = numbered(&["anna"]).await;
    succeeded(club.admin_post("plans", &json!({"name": "New", "code": "NEW"})).await);
    club.start("anna", "New", None).await;
    club.close_after(3).await;

    succeeded(club.try_price("NEW", json!({"amount": "0", "from": "2026-03"})).await);

    assert_eq!(club.numbers("03").await, [""; 0]);
    assert_eq!(club.read("invoicing").await["next_number"], 212);
}
