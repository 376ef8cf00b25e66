//! Billing details: who keeps them, what closing keeps of them, and their erasure.

use serde_json::{Value, json};

use super::cells;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, delete, get, patch};

fn details(name: &str) -> Value {
    json!({"billing": {
        "name": name, "address": "Kanalweg 12\r\n\r\n10115 Berlin", "vat_number": "DE123456789",
        "reference": "PO-7",
    }})
}

impl Club {
    async fn recipients(&self, month: &str) -> Vec<String> {
        let file = self.file(&format!("invoices?month=2026-{month}&program=xero")).await;
        let columns =
            ["*ContactName", "POAddressLine1", "POAddressLine2", "POAddressLine3", "Reference"];
        cells(&file, &columns)
    }
}

#[tokio::test]
async fn closing_keeps_the_details_of_each_kind_of_payer() {
    let club = Club::with_price_list(&["anna", "boris"]).await;
    club.start("anna", "Flex", None).await;
    club.start("boris", "Flex", Some("Acme")).await;
    club.walk_in("karin", "03-09", (9, 11)).await;
    let statement = club.read("statements/2026-03").await;
    let customer = statement["lines"].as_array().expect("a list").last().expect("a line")["payer"]
        .as_str()
        .expect("a text");
    let paths = [
        "teams/Acme".to_owned(),
        format!("users/{}", email("anna")),
        format!("customers/{customer}"),
    ];

    for (path, name) in paths.iter().zip(["Acme GmbH", "Anna Roth", "Vogt KG"]) {
        assert_eq!(club.change(path, details(name)).await["billing"]["name"], name);
    }
    club.close_after(3).await;
    for path in &paths {
        assert!(club.change(path, json!({"billing": null})).await.get("billing").is_none());
    }

    let rest = "Kanalweg 12 10115 Berlin DE123456789 PO-7";
    let wanted = ["Acme GmbH", "Anna Roth", "Vogt KG"].map(|name| format!("{name} {rest}"));
    assert_eq!(club.recipients("03").await, wanted);
    assert_eq!(club.recipients("04").await, ["Acme", "anna@example.com"]);
}

#[tokio::test]
async fn a_field_that_is_left_out_stays() {
    let club = Club::with_price_list(&["anna"]).await;
    club.set("anna", details("Anna Roth")).await;

    club.set("anna", json!({"billing": {"address": null, "reference": "PO-8"}})).await;

    let wanted = json!({"name": "Anna Roth", "address": null, "vat_number": "DE123456789", "reference": "PO-8"});
    assert_eq!(club.read(&format!("users/{}", email("anna"))).await["billing"], wanted);
}

#[tokio::test]
async fn a_member_cannot_rename_their_invoice() {
    let club = Club::with_price_list(&["anna"]).await;
    let rename = |name: &str| patch("/api/v1/me").json(&json!({"display_name": name}));
    for name in ["Ana Roth", "Anna Roth"] {
        succeeded(club.call("anna", rename(name)).await);
    }
    club.start("anna", "Flex", None).await;

    succeeded(club.call("anna", rename("zozo")).await);

    assert_eq!(club.recipients("03").await, ["Anna Roth"]);
    assert!(
        club.call("anna", patch("/api/v1/me").json(&details("zozo")))
            .await
            .status
            .is_client_error()
    );
}

#[tokio::test]
async fn the_front_desk_does_not_read_billing_details() {
    let club = Club::with_price_list(&["anna"]).await;
    club.change("settings", json!({"front_desk_sees_members": true})).await;
    club.set("anna", details("Anna Roth")).await;

    let account = club.call("desk", get(&format!("/api/v1/admin/users/{}", email("anna")))).await;

    assert!(succeeded(account).get("billing").is_none());
}

#[tokio::test]
async fn billing_details_are_erased_with_the_name() {
    let club = Club::with_price_list(&["anna"]).await;
    club.change("settings", json!({"invoice_names_days": 40})).await;
    club.start("anna", "Flex", None).await;
    club.set("anna", details("Anna Roth")).await;
    succeeded(club.end("anna", "03-31", false).await);
    club.close_after(3).await;

    let path = format!("/api/v1/admin/users/{}", email("anna"));
    succeeded(club.app.send(delete(&path).token(OPERATOR)).await);
    assert!(club.recipients("03").await[0].contains("Kanalweg"));

    club.go_to("05-20", 9).await;
    assert!(!club.stores("Kanalweg"));
}
