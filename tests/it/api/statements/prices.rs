//! Prices and the settings of invoices: their months, and what closing fixes.

use serde_json::json;

use crate::api::{
    club::{Club, days, email, succeeded, with_overage},
    fixture::{OPERATOR, get, other, patch},
};

/// Anna has the plan FLEX, at 100.
async fn with_flex() -> Club {
    let club = Club::new(&["anna"]).await;
    club.add_priced_plan("FLEX", "100").await;
    club.set("anna", json!({"plan": "FLEX"})).await;
    club
}

#[tokio::test]
async fn a_first_price_is_for_all_open_months_and_a_change_begins_with_this_one() {
    let club = with_flex().await;
    club.go_to("04-10", 9).await;
    club.price("FLEX", "1.234,50").await;
    succeeded(club.try_price("FLEX", json!({"amount": "€ 20", "from": "2026-06"})).await);

    for (month, amount) in [("03", "100.00"), ("04", "1234.50"), ("05", "1234.50"), ("06", "20.00")]
    {
        assert_eq!(club.invoices(month).await, [format!("anna FLEX 1 {amount}")]);
    }

    let first = club.read("prices?limit=2").await;
    let cursor = first["next_cursor"].as_str().expect("a cursor");
    assert_eq!(club.read(&format!("prices?cursor={cursor}")).await["items"][0]["from"], "2026-06");
}

#[tokio::test]
async fn an_ambiguous_amount_is_refused() {
    let club = with_flex().await;
    let refused = club.try_price("FLEX", json!({"amount": "1.234"})).await;
    refused.is_problem(422, "invalid_fields");
    assert_eq!(refused.body["errors"][0]["code"], "ambiguous_number");
}

#[tokio::test]
async fn a_closed_month_keeps_its_file() {
    let club = with_flex().await;
    club.change("invoicing", json!({"currency": "EUR"})).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);
    let closed = club.file("invoices?month=2026-03").await;

    for from in ["2026-03", "2025-01"] {
        let price = json!({"amount": "90", "from": from});
        club.try_price("FLEX", price).await.is_problem(409, "month_closed");
    }
    for change in [json!({"prorate": true}), json!({"currency": "JPY"}), json!({"due_days": 1})] {
        let mut backdated = change.clone();
        backdated["from"] = "2026-03".into();
        club.admin_patch("invoicing", &backdated).await.is_problem(409, "month_closed");
        club.change("invoicing", change).await;
    }
    let removal = other("DELETE", "/api/v1/admin/prices/FLEX/1970-01").token(OPERATOR);
    club.app.send(removal).await.is_problem(409, "month_closed");

    succeeded(club.try_price("FLEX", json!({"amount": "90", "description": "New"})).await);
    assert_eq!(club.file("invoices?month=2026-03").await, closed);
    assert_eq!(club.invoices("04").await, ["anna FLEX 1 90"]);
}

#[tokio::test]
async fn a_missing_price_is_listed_and_can_be_filled_in_after_closing() {
    let club = with_flex().await;
    club.change("plans/FLEX", json!({"code": "NEW"})).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);
    assert_eq!(club.invoices("03").await, ["anna NEW 1"]);

    succeeded(club.try_price("NEW", json!({"amount": "70", "from": "2026-03"})).await);
    let with_account = json!({"amount": "70", "from": "2026-03", "account": "200"});
    succeeded(club.try_price("NEW", with_account).await);
    assert_eq!(club.invoices("03").await, ["anna NEW 1 70.00"]);

    let other_account = json!({"amount": "70", "from": "2026-03", "account": "201"});
    club.try_price("NEW", other_account).await.is_problem(409, "month_closed");
}

#[tokio::test]
async fn a_correction_has_the_price_of_its_own_month() {
    let club = Club::new(&["anna"]).await;
    let mut allowance = with_overage(days(0, "desk"));
    allowance["code"] = "DAY".into();
    club.plan("anna", &[allowance]).await;
    club.price("DAY", "20").await;
    let booking = club.book("anna", &club.desk, "03-09", (9, 10)).await;

    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);
    club.price("DAY", "25").await;
    club.waive(&booking).await;
    club.book("anna", &club.desk, "04-09", (9, 10)).await;
    assert_eq!(club.invoices("04").await, ["anna DAY 1 25.00", "anna DAY -1 20.00"]);
}

#[tokio::test]
async fn a_dry_run_shows_the_amounts_of_a_price_that_is_months_ahead() {
    let club = with_flex().await;
    let review = club.try_price("FLEX?dry_run=true", json!({"amount": "110", "from": "2026-09"}));
    let review = succeeded(review.await);

    let first = &review["months"][0];
    assert_eq!(first["month"], "2026-09");
    assert_eq!([&first["before"][0]["amount"], &first["after"][0]["amount"]], ["100.00", "110.00"]);
    assert_eq!(club.invoices("09").await, ["anna FLEX 1 100.00"]);
}

#[tokio::test]
async fn members_get_no_amounts() {
    let club = with_flex().await;
    assert_eq!(club.read("statements/2026-03").await["lines"][0]["amount"], "100.00");

    let own = club.call("anna", get("/api/v1/me/statements/2026-03")).await;
    assert_eq!(own.body["lines"][0]["code"], "FLEX");
    assert!(!own.text.contains("amount"), "{}", own.text);
}

#[tokio::test]
async fn a_new_text_for_a_planned_price_does_not_make_it_begin_earlier() {
    let club = Club::new(&[]).await;
    succeeded(club.try_price("FLEX", json!({"amount": "200", "from": "2026-06"})).await);
    succeeded(club.try_price("FLEX", json!({"amount": "200", "account": "4400"})).await);

    let prices = club.read("prices").await;
    let [price] = prices["items"].as_array().expect("a list").as_slice() else {
        panic!("{prices}")
    };
    assert_eq!([&price["from"], &price["account"]], ["2026-06", "4400"]);
}

#[tokio::test]
async fn a_price_that_a_closed_month_lacks_is_read_in_that_months_currency() {
    let club = Club::new(&["anna"]).await;
    club.change("invoicing", json!({"currency": "EUR"})).await;
    club.sell(json!({"code": "LUNCH", "user": email("anna")})).await;
    club.go_to("04-02", 9).await;
    succeeded(club.close("03").await);
    club.change("invoicing", json!({"currency": "JPY"})).await;

    succeeded(club.try_price("LUNCH", json!({"amount": "12.50", "from": "2026-03"})).await);
    assert_eq!(club.invoices("03").await, ["anna LUNCH 1 12.50"]);
}

#[tokio::test]
async fn a_booking_that_changes_only_its_room_costs_what_that_room_does() {
    let club = Club::with_price_list(&["anna"]).await;
    let boardroom = club.add_boardroom().await;
    club.set_desk(&boardroom, json!({"charge_percent": 100})).await;
    let booking = club.book("anna", &club.room, "03-10", (9, 11)).await;
    assert_eq!(club.totals("2026-03").await["anna"], 4_000);

    for (room, cents) in [(&boardroom, 10_000), (&club.room, 4_000)] {
        let change = patch(&format!("/api/v1/bookings/{booking}")).json(&json!({"desk": room}));
        succeeded(club.call("anna", change).await);
        assert_eq!(club.totals("2026-03").await["anna"], cents);
    }
}
