//! Charges and credits with a text and an amount of their own.

use serde_json::{Value, json};

use super::cells;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, delete, patch, post};

fn credit(amount: &str) -> Value {
    json!({"user": email("anna"), "unit_amount": amount, "description": "Building noise"})
}

#[tokio::test]
async fn a_credit_is_a_line_with_its_own_text() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Flex", None).await;

    let sale = succeeded(club.admin_post("sales", &credit("-30")).await);

    assert_eq!([&sale["amount"], &sale["description"]], ["-30.00", "Building noise"]);
    let file = club.file("invoices?month=2026-03").await;
    assert_eq!(
        cells(&file, &["Description", "UnitAmount"])[1],
        "Building noise · 2026-03-02 -30.00"
    );
}

#[tokio::test]
async fn a_minus_is_understood_as_people_type_it() {
    let club = Club::with_price_list(&["anna"]).await;

    for (typed, amount) in [
        ("−30", "-30.00"),
        ("-€1,200.50", "-1200.50"),
        ("€ -30,5", "-30.50"),
        ("-.50", "-0.50"),
        ("30-", "-30.00"),
        ("(30.00)", "-30.00"),
        ("+30", "30.00"),
        ("30.-", "30.00"),
    ] {
        let sale = succeeded(club.admin_post("sales", &credit(typed)).await);
        assert_eq!(sale["amount"], amount, "{typed}");
    }
    for typed in ["--30", "-30-", "-", "3-0", "-1.234"] {
        assert!(club.admin_post("sales", &credit(typed)).await.status.is_client_error(), "{typed}");
    }
}

#[tokio::test]
async fn a_discount_runs_for_its_months() {
    let club = Club::with_price_list(&["anna"]).await;
    club.start("anna", "Flex", None).await;

    let mut discount = credit("-20");
    discount["from"] = "2026-03-01".into();
    discount["until"] = "2026-05-31".into();
    club.sell(discount).await;

    for (month, owed) in [("03", "anna 170.00"), ("05", "anna 170.00"), ("06", "anna 190.00")] {
        assert_eq!(club.owed(month).await, [owed]);
    }
}

#[tokio::test]
async fn removing_a_closed_credit_makes_a_correction() {
    let club = Club::with_price_list(&["anna"]).await;
    let sale = club.sell(credit("-30")).await;
    club.close_after(3).await;

    succeeded(club.app.send(delete(&format!("/api/v1/admin/sales/{sale}")).token(OPERATOR)).await);

    assert_eq!(club.owed("03").await, ["anna -30.00"]);
    assert_eq!(club.owed("04").await, ["anna 30.00"]);
}

#[tokio::test]
async fn a_code_lends_its_account_but_not_its_price() {
    let club = Club::with_price_list(&["anna"]).await;
    let price = json!({"amount": "500", "account": "820", "description": "Deposit"});
    succeeded(club.try_price("DEPOSIT", price).await);

    let mut returned = credit("-200");
    returned["code"] = "DEPOSIT".into();
    club.sell(returned).await;

    let file = club.file("invoices?month=2026-03").await;
    let row = cells(&file, &["Description", "UnitAmount", "AccountCode"]);
    assert_eq!(row, ["Building noise · 2026-03-02 -200.00 820"]);
}

#[tokio::test]
async fn an_outside_customer_can_get_a_credit_while_an_invoice_names_them() {
    let club = Club::with_price_list(&[]).await;
    club.walk_in("karin", "03-09", (9, 11)).await;
    let statement = club.read("statements/2026-03").await;
    let customer = &statement["lines"].as_array().expect("a list").last().expect("a line")["payer"];
    club.close_after(3).await;

    // By now the booking has lost the name.
    club.go_to("04-20", 9).await;
    club.sell(json!({"customer": customer, "unit_amount": "-5", "description": "Late start"}))
        .await;

    assert_eq!(club.owed("04").await, ["karin -5.00"]);
}

#[tokio::test]
async fn the_front_desk_neither_gives_nor_removes_a_credit() {
    let club = Club::with_price_list(&["anna"]).await;
    club.change("settings", json!({"front_desk_sees_members": true})).await;
    let mut monthly = credit("-30");
    monthly["from"] = "2026-03-01".into();
    let path = format!("/api/v1/admin/sales/{}", club.sell(monthly).await);

    for call in [
        post("/api/v1/admin/sales").json(&credit("-30")),
        patch(&path).json(&json!({"until": "2027-01-31"})),
        delete(&path),
    ] {
        club.call("desk", call).await.is_problem(403, "forbidden");
    }
}

#[tokio::test]
async fn the_text_of_a_credit_is_erased_with_the_name() {
    let club = Club::with_price_list(&["anna"]).await;
    club.sell(credit("-30")).await;
    club.close_after(3).await;
    club.change("settings", json!({"invoice_names_days": 0})).await;

    let path = format!("/api/v1/admin/users/{}", email("anna"));
    succeeded(club.app.send(delete(&path).token(OPERATOR)).await);

    assert!(!club.stores("Building noise"));
    let file = club.file("invoices?month=2026-03").await;
    assert_eq!(cells(&file, &["Description", "UnitAmount"]), ["CREDIT · 2026-03-02 -30.00"]);
}
