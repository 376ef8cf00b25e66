//! A CRM adds members, and finds them by its own numbers.

use serde_json::json;

use super::each;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, post};

#[tokio::test]
async fn a_member_is_added_in_one_call_and_found_by_number() {
    let club = Club::new(&["anna"]).await;
    club.add_priced_plan("Flex", "310").await;
    club.change("invoicing", json!({"prorate": true})).await;
    let team = succeeded(club.admin_post("teams", &json!({"name": "Acme"})).await);

    let wanted = json!({
        "email": "Bea <Bea@Example.com>", "display_name": "Bea", "phone": "", "team": "acme",
        "customer_ref": "C-17", "plan": "flex", "plan_from": "2026-03-22",
    });
    let added = club.admin_post("users", &wanted).await;
    assert_eq!(added.status, 201, "{added:?}");

    let user = &added.body;
    assert_eq!((&user["email"], &user["role"]), (&json!("bea@example.com"), &json!("member")));
    assert_eq!(user["team"], team["id"]);
    assert!(added.header("location").ends_with(user["id"].as_str().expect("an id")));

    // Ten of March's 31 days.
    assert_eq!(each(&club.read("invoices?month=2026-03").await, "total"), ["100.00"]);
    assert_eq!(each(&club.read("users?customer_ref=C-17").await, "email"), ["bea@example.com"]);
    assert_eq!(each(&club.read("users?customer_ref=C-1").await, "email"), [""; 0]);
}

#[tokio::test]
async fn an_address_that_has_an_account_is_refused_and_changes_nothing() {
    let club = Club::new(&["anna"]).await;
    let before = club.read("users").await;

    let wanted = json!({"email": email("anna"), "display_name": "Somebody else"});
    club.admin_post("users", &wanted).await.is_problem(409, "email_taken");
    assert_eq!(club.read("users").await, before);
}

#[tokio::test]
async fn a_retry_returns_the_same_member() {
    let club = Club::new(&[]).await;
    let call = || {
        post("/api/v1/admin/users")
            .token(OPERATOR)
            .key("once")
            .json(&json!({"email": email("bea")}))
    };
    let first = club.app.succeeds(call()).await;
    assert_eq!(club.app.succeeds(call()).await, first);

    // The address is somebody else's by the time of a late retry.
    club.set("bea", json!({"email": email("beatrix")})).await;
    club.app.register(&email("bea")).await;
    assert_eq!(club.app.succeeds(call()).await["id"], first["id"]);
}

#[tokio::test]
async fn a_wrong_field_is_named_and_makes_no_account() {
    let club = Club::new(&[]).await;
    club.add_priced_plan("Flex", "310").await;

    for (mut wanted, pointer) in [
        (json!({"plan": "Flax"}), "/plan"),
        (json!({"team": "Acne"}), "/team"),
        (json!({"plan_from": "2026-03-22"}), "/plan"),
        (json!({"plan": "Flex", "plan_from": "2062-03-22"}), "/plan_from"),
        (
            json!({"plan": "Flex", "plan_from": "2026-04-02", "plan_until": "2026-04-01"}),
            "/plan_until",
        ),
        (json!({"role": "admin"}), "/role"),
    ] {
        wanted["email"] = email("bea").into();
        let refused = club.admin_post("users", &wanted).await;
        assert_eq!(refused.body["errors"][0]["pointer"], pointer, "{wanted}: {refused:?}");
    }
    assert_eq!(each(&club.read("users").await, "email"), [""; 0]);
}
