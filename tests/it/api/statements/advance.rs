//! Fees in advance, and the first month that Mesto invoices.
//!
//! The plans and prices are those of [`Club::with_price_list`].

use serde_json::json;

use super::cells;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, delete, patch};

async fn in_advance(members: &[&str]) -> Club {
    let club = Club::with_price_list(members).await;
    club.change("invoicing", json!({"fees_in_advance": true})).await;
    club
}

impl Club {
    /// Goes to the second day after a month, and closes it.
    pub(super) async fn close_after(&self, month: u8) {
        self.go_to(&format!("{:02}-02", month + 1), 9).await;
        succeeded(self.close(&format!("{month:02}")).await);
    }

    async fn described(&self, month: &str) -> Vec<String> {
        cells(
            &self.file(&format!("invoices?month=2026-{month}")).await,
            &["Description", "UnitAmount"],
        )
    }
}

#[tokio::test]
async fn a_change_of_plan_reaches_the_next_invoice() {
    let club = in_advance(&["anna"]).await;
    club.set("anna", json!({"plan": "Resident", "plan_from": "2026-03-17"})).await;
    club.close_after(3).await;

    club.set("anna", json!({"plan": "Lite", "plan_from": "2026-04-16"})).await;

    let march = [
        "Resident · 2026-03-17 – 2026-03-31 · 15/31 × 310.00 150.00",
        "Resident · 2026-04-01 – 2026-04-30 310.00",
    ];
    assert_eq!(club.described("03").await, march);
    let april = [
        "Resident · 2026-04-16 – 2026-04-30 · -1 × 15/30 × 310.00 -155.00",
        "Lite · 2026-04-16 – 2026-04-30 · 15/30 × 31.00 15.50",
        "Lite · 2026-05-01 – 2026-05-31 31.00",
    ];
    assert_eq!(club.described("04").await, april);
}

#[tokio::test]
async fn an_open_month_follows_a_change_by_itself() {
    let club = in_advance(&["anna"]).await;
    club.start("anna", "Resident", None).await;

    club.set("anna", json!({"plan": "Lite", "plan_from": "2026-04-16"})).await;

    assert_eq!(club.owed("03").await, ["anna 480.50"]);
    assert_eq!(club.owed("04").await, ["anna 31.00"]);
}

#[tokio::test]
async fn a_newcomer_owes_two_months_on_the_first_invoice() {
    let club = in_advance(&[]).await;
    club.go_to("04-01", 9).await;
    club.app.register(&email("anna")).await;

    club.set("anna", json!({"plan": "Flex"})).await;

    assert!(club.owed("03").await.is_empty());
    assert_eq!(club.owed("04").await, ["anna 380.00"]);
}

#[tokio::test]
async fn switching_off_leaves_one_month_without_fees() {
    let club = in_advance(&["anna"]).await;
    club.start("anna", "Flex", None).await;
    club.close_after(3).await;

    club.change("invoicing", json!({"fees_in_advance": false})).await;

    assert!(club.owed("04").await.is_empty());
    assert_eq!(club.owed("05").await, ["anna 190.00"]);
}

#[tokio::test]
async fn the_review_of_switching_on_shows_both_months() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Flex", None).await;

    let call = patch("/api/v1/admin/invoicing?dry_run=true").token(OPERATOR);
    let review = club.app.succeeds(call.json(&json!({"fees_in_advance": true}))).await;

    let text = review.to_string();
    assert!(text.contains(r#""fee_month":"2026-04""#), "{text}");
    assert_eq!(club.owed("03").await, ["anna 190.00"]);
}

#[tokio::test]
async fn a_company_gets_back_the_days_of_somebody_who_has_left_it() {
    let club = in_advance(&["anna"]).await;
    club.start("anna", "Flex", Some("Acme")).await;
    club.close_after(3).await;

    club.set("anna", json!({"team": null, "team_from": "2026-04-16"})).await;

    assert_eq!(club.owed("04").await, ["Acme -95.00", "anna 285.00"]);
}

#[tokio::test]
async fn a_deleted_account_gets_its_credit_note_by_name() {
    let club = in_advance(&["anna"]).await;
    club.start("anna", "Flex", None).await;
    club.close_after(3).await;
    succeeded(club.end("anna", "04-15", false).await);

    club.go_to("04-20", 9).await;
    let path = format!("/api/v1/admin/users/{}", email("anna"));
    succeeded(club.app.send(delete(&path).token(OPERATOR)).await);

    let file = club.file("invoices?month=2026-04").await;
    assert_eq!(cells(&file, &["EmailAddress", "UnitAmount"]), ["anna@example.com -95.00"]);
}

#[tokio::test]
async fn a_fee_that_was_closed_without_a_price_is_invoiced_once() {
    let club = in_advance(&["anna"]).await;
    succeeded(club.admin_post("plans", &json!({"name": "New", "code": "NEW"})).await);
    club.start("anna", "New", None).await;
    club.close_after(3).await;

    club.price("NEW", "100").await;
    succeeded(club.try_price("NEW", json!({"amount": "100", "from": "2026-03"})).await);

    assert_eq!(club.owed("03").await, ["anna 200.00"]);
    assert_eq!(club.owed("04").await, ["anna 100.00"]);
}

#[tokio::test]
async fn months_before_the_first_have_no_invoices() {
    let club = Club::with_price_list(&["anna"]).await;
    club.change("invoicing", json!({"prorate": true, "from": "2026-01", "next_number": 7})).await;
    club.set("anna", json!({"plan": "Flex", "plan_from": "2026-01-01"})).await;
    assert_eq!(club.owed("02").await, ["anna 190.00"]);

    let settings = club.change("invoicing", json!({"first_month": "2026-03"})).await;
    club.close_after(3).await;

    assert_eq!(settings["first_month"], "2026-03");
    assert!(club.owed("02").await.is_empty());
    let march = club.file("invoices?month=2026-03").await;
    assert_eq!(cells(&march, &["InvoiceNumber", "UnitAmount"]), ["0007 190.00"]);
    let earlier = club.admin_patch("invoicing", &json!({"first_month": "2026-02"})).await;
    earlier.is_problem(409, "month_closed");
}
