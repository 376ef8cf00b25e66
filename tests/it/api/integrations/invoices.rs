//! Accounting fetches a month's invoices as JSON.

use serde_json::{Value, json};

use super::each;
use crate::api::club::{Club, email, succeeded};

/// Anna has a plan of 310 and three lunches at 8.50. Boris has a credit of 30.
async fn march() -> Club {
    let club = Club::new(&["anna", "boris"]).await;
    club.change("invoicing", json!({"currency": "EUR", "due_days": 14})).await;
    club.add_priced_plan("Flex", "310").await;
    club.price("LUNCH", "8.50").await;

    club.set("anna", json!({"plan": "Flex", "billing": {"name": "Anna Ltd"}})).await;
    club.sell(json!({"code": "LUNCH", "quantity": 3, "user": email("anna")})).await;
    club.sell(json!({"user": email("boris"), "unit_amount": "-30", "description": "Noise"})).await;
    club
}

#[tokio::test]
async fn a_closed_month_has_its_numbers_lines_and_totals() {
    let club = march().await;
    club.change("invoicing", json!({"number_prefix": "R-", "next_number": 41})).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);

    let all = club.read("invoices?month=2026-03").await;
    assert_eq!(each(&all, "total"), ["335.50", "-30.00"]);
    assert!(each(&all, "number")[0].ends_with("41") && each(&all, "number")[1].ends_with("42"));

    let anna = &all["items"][0];
    let head = ["name", "date", "due_date", "currency", "closed", "complete"].map(|it| &anna[it]);
    assert_eq!(json!(head), json!(["Anna Ltd", "2026-03-31", "2026-04-14", "EUR", true, true]));
    let lunch = ["code", "quantity", "unit_amount", "amount"].map(|it| &anna["lines"][1][it]);
    assert_eq!(json!(lunch), json!(["LUNCH", 3, "8.50", "25.50"]));
}

#[tokio::test]
async fn a_line_without_a_price_makes_its_invoice_incomplete() {
    let club = march().await;
    club.sell(json!({"code": "LUNHC", "user": email("anna")})).await;

    let anna = club.read("invoices").await["items"][0].take();
    assert_eq!((&anna["complete"], &anna["closed"]), (&json!(false), &json!(false)));
    assert_eq!(anna["lines"][2]["amount"], Value::Null);
}

#[tokio::test]
async fn invoices_can_be_paged_and_had_for_one_payer() {
    let club = march().await;
    let first = club.read("invoices?limit=1").await;
    let cursor = first["next_cursor"].as_str().expect("a cursor");
    let second = club.read(&format!("invoices?limit=1&cursor={cursor}")).await;
    assert_eq!([each(&first, "total"), each(&second, "total")], [["335.50"], ["-30.00"]]);

    let boris = &each(&second, "payer")[0];
    assert_eq!(club.read(&format!("invoices?payer={boris}")).await, second);
}
