//! The files of invoices for Xero, QuickBooks and Invoice Ninja.

use std::collections::BTreeSet;
use std::fmt::Write;

use serde_json::json;

use super::{cells, rows};
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, get, post};

/// Anna owes 190 less a credit of 25, and Boris has only a credit of 30.
async fn club() -> Club {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    let defaults = json!({"account": "200", "tax": "VAT 19%", "number_prefix": "F-"});
    club.change("invoicing", defaults).await;
    club.start("anna", "Flex", None).await;
    for (name, amount) in [("anna", "-25"), ("boris", "-30")] {
        let text = "Key, -1st floor";
        club.sell(json!({"user": email(name), "unit_amount": amount, "description": text})).await;
    }
    club
}

async fn closed_file(program: &str) -> String {
    let club = club().await;
    club.close_after(3).await;
    club.file(&format!("invoices?month=2026-03&program={program}&incomplete=true")).await
}

#[tokio::test]
async fn xero_gets_credits_as_negative_amounts() {
    let file = closed_file("xero").await;

    let columns =
        ["*InvoiceNumber", "*Description", "*Quantity", "*UnitAmount", "*AccountCode", "*TaxType"];
    let wanted = [
        "F-0001 Flex · 2026-03-01 – 2026-03-31 1 190.00 200 VAT 19%",
        "F-0001 Key, -1st floor · 2026-03-02 1 -25.00 200 VAT 19%",
        "F-0002 Key, -1st floor · 2026-03-02 1 -30.00 200 VAT 19%",
    ];
    assert_eq!(cells(&file, &columns), wanted);
}

#[tokio::test]
async fn quickbooks_gets_no_negative_row() {
    let file = closed_file("quickbooks").await;

    let wanted = "F-0001 Flex · 2026-03-01 – 2026-03-31: 190.00 − Key, -1st floor · 2026-03-02: 25.00 \
        1 165.00 165.00";
    let columns = ["*InvoiceNo", "ItemDescription", "ItemQuantity", "ItemRate", "*ItemAmount"];
    assert_eq!(cells(&file, &columns), [wanted]);
}

#[tokio::test]
async fn quickbooks_deducts_no_credit_from_a_charge_with_another_tax() {
    let club = club().await;
    succeeded(club.try_price("Flex", json!({"amount": "190", "tax": "VAT 7%"})).await);

    let file = club.file("invoices?month=2026-03&program=quickbooks&incomplete=true").await;

    assert!(rows(&file).is_empty(), "{file}");
}

#[tokio::test]
async fn invoice_ninja_gets_the_cost_and_the_percentage() {
    let file = closed_file("invoice_ninja").await;

    let columns =
        ["Invoice Status", "Item Quantity", "Item Cost", "Item Tax Name 1", "Item Tax Rate 1"];
    assert_eq!(cells(&file, &columns)[0], "draft 1 190.00 VAT 19% 19");
}

#[tokio::test]
async fn a_preview_has_its_own_name_and_numbers() {
    let club = club().await;
    let download = async |query: &str| {
        let path = format!("/api/v1/admin/exports/invoices?month=2026-03{query}");
        club.app.send(get(&path).token(OPERATOR)).await
    };

    let preview = download("&program=xero").await;
    assert!(preview.header("content-disposition").contains("2026-03-xero-preview.csv"));
    assert!(rows(&preview.text)[0]["*InvoiceNumber"].starts_with("PREVIEW-03-"));
    assert!(rows(&download("").await.text)[0]["InvoiceNumber"].starts_with("INV-202603-"));

    club.close_after(3).await;
    let closed = download("&program=xero").await;
    assert!(closed.header("content-disposition").contains("2026-03-xero.csv"));
}

#[tokio::test]
async fn no_program_gets_a_file_while_a_price_is_missing() {
    let club = club().await;
    club.sell(json!({"user": email("anna"), "code": "PRINT"})).await;

    let path = "/api/v1/admin/exports/invoices?month=2026-03&program=invoice_ninja";
    let refused = club.app.send(get(path).token(OPERATOR)).await;

    assert_eq!(refused.status, 422);
    assert!(refused.text.contains("PRINT has no price"), "{refused:?}");
}

#[tokio::test]
async fn a_closed_month_keeps_its_defaults() {
    let club = club().await;
    club.close_after(3).await;

    club.change("invoicing", json!({"tax": "VAT 16%"})).await;

    for (month, tax) in [("03", "VAT 19%"), ("04", "VAT 16%")] {
        let file = club.file(&format!("invoices?month=2026-{month}")).await;
        assert_eq!(cells(&file, &["TaxType"])[0], tax);
    }
}

#[tokio::test]
async fn parts_have_each_invoice_once() {
    let club = Club::with_price_list(&[]).await;
    club.change("invoicing", json!({"fees_in_advance": true})).await;
    let mut members = "email,plan,plan_from\n".to_owned();
    for number in 0..260 {
        writeln!(members, "m{number}@example.org,Flex,2026-03-01").expect("a text grows");
    }
    let import = post("/api/v1/admin/imports/members").token(OPERATOR);
    club.app
        .succeeds(import.header("content-type", "text/csv").bare_body(members.as_bytes()))
        .await;

    for (program, column, sizes) in [
        ("quickbooks", "*InvoiceNo", [100, 100, 60, 0]),
        ("xero", "*InvoiceNumber", [250, 10, 0, 0]),
    ] {
        let mut all = BTreeSet::new();
        for (part, size) in (1..).zip(sizes) {
            let query = format!("invoices?month=2026-03&program={program}&part={part}");
            let numbers: BTreeSet<_> =
                cells(&club.file(&query).await, &[column]).into_iter().collect();
            assert_eq!(numbers.len(), size, "{query}");
            all.extend(numbers);
        }
        assert_eq!(all.len(), 260);
    }
}
