//! Months that format 8 stored keep their figures, and can be closed.

use mesto_booking::rules::statements::sales;
use mesto_booking::values::format::NEWEST;
use serde_json::json;

use crate::api::{
    club::{Club, days, email, hours, succeeded, with_overage},
    fixture::{OPERATOR, post},
};

#[tokio::test]
async fn a_month_of_format_8_keeps_its_lines_through_the_upgrade_and_the_closing() {
    let club = Club::in_format(8, &["anna", "boris", "carl"]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    club.team(&["anna", "boris"], &[with_overage(hours(2, "room"))]).await;
    club.plan("carl", &[with_overage(days(0, "desk"))]).await;
    club.pass("carl", days(1, "desk")).await;
    club.book("boris", &club.room, "03-09", (9, 14)).await;
    club.book("carl", &club.desk, "03-02", (9, 10)).await;
    let last = club.book("carl", &club.desk, "03-30", (9, 10)).await;
    for date in ["03-25", "03-26"] {
        club.walk_in("gil", date, (9, 10)).await;
    }
    club.set("boris", json!({"team": null})).await;
    club.change("settings", json!({"anonymize_after_days": 32})).await;
    club.go_to("04-05", 9).await;
    let mut lines = vec![
        "Acme team_allowance 2/2 over 3",
        "carl plan 1",
        "carl plan_allowance 0/0 over 1",
        "carl pass_used 1",
        "carl pass_given /1 03-02..",
        "gil outside_guest 2",
    ];
    assert_eq!(club.lines("03").await, lines);
    let usage = club.read("usage?month=2026-03").await["members"].take();
    club.close("03").await.is_problem(409, "upgrade_pending");
    let waive = post(&format!("/api/v1/bookings/{last}/waive")).token(OPERATOR);
    club.app.send(waive.json(&json!({"reason": "Ill"}))).await.is_problem(409, "upgrade_pending");

    club.app.replica.set_format(NEWEST);
    assert_eq!(club.lines("03").await, lines);
    assert_eq!(club.read("settings").await["invoice_names_days"], 0);
    succeeded(club.close("03").await);
    assert!(club.app.look(sales::is_complete));
    lines.insert(0, "Acme team 1");
    assert_eq!(club.lines("03").await, lines);
    assert_eq!(club.read("usage?month=2026-03").await["members"], usage);
    club.waive(&last).await;
    assert_eq!(
        club.lines_with("04", "correction").await,
        ["carl correction 0 over -1 plan_allowance 03"]
    );
}

#[tokio::test]
async fn an_imported_month_of_format_8_keeps_the_line_of_a_team_that_paid_nothing() {
    let club = Club::in_format(8, &["anna"]).await;
    club.team(&["anna"], &[hours(2, "room")]).await;
    club.plan("anna", &[days(5, "desk")]).await;
    club.import("anna", "D", &["02-09"]).await;
    let lines = ["Acme team_allowance 0/2", "anna plan_allowance 1/5"];
    assert_eq!(club.lines_with("02", "allowance").await, lines);
    club.app.replica.set_format(NEWEST);
    succeeded(club.close("02").await);
    assert_eq!(club.lines_with("02", "allowance").await, lines);
}

#[tokio::test]
async fn closed_invoices_of_format_12_are_stored_as_they_were_and_add_nothing_to_the_next() {
    let club = Club::in_format(12, &["anna", "boris"]).await;
    club.app.front_desk(&email("desk"), "berlin").await;
    club.enter_price_list().await;
    club.change("invoicing", json!({"fees_in_advance": true, "next_number": 7})).await;
    club.set("anna", json!({"plan": "Resident", "plan_from": "2026-03-17"})).await;
    club.set("boris", json!({"plan": "Lite", "team": "Acme"})).await;
    club.walk_in("gil", "03-10", (9, 11)).await;
    club.close_after(3).await;
    club.set("anna", json!({"plan": "Lite", "plan_from": "2026-04-16"})).await;
    club.close_after(4).await;

    let files = async || {
        let mut all = Vec::new();
        for month in ["03", "04", "05"] {
            all.push(club.file(&format!("invoices?month=2026-{month}")).await);
            all.push(club.file(&format!("invoices?month=2026-{month}&program=xero")).await);
        }
        all
    };
    let before = files().await;

    club.app.replica.set_format(NEWEST);
    club.app.service.continue_statements().await;
    assert_eq!(files().await, before);
    assert!(
        !before[0].contains("· 2026-03-10"),
        "that release named no booked dates: {}",
        before[0]
    );
    assert_eq!(club.numbered("03").await, ["0008 61.00", "0007 460.00", "0009 40.00"]);
}

#[tokio::test]
async fn a_newcomer_of_the_first_month_still_owes_it_after_the_upgrade() {
    let club = Club::in_format(12, &["anna"]).await;
    club.enter_price_list().await;
    club.set("anna", json!({"plan": "Lite"})).await;
    club.go_to("04-16", 9).await;
    club.change("invoicing", json!({"first_month": "2026-04"})).await;
    club.change("invoicing", json!({"fees_in_advance": true, "from": "2026-03"})).await;
    club.app.register(&email("nina")).await;
    club.set("nina", json!({"plan": "Resident", "plan_from": "2026-04-16"})).await;
    assert_eq!(club.owed("04").await, ["anna 31.00", "nina 465.00"]);

    club.app.replica.set_format(NEWEST);
    club.app.service.continue_statements().await;
    assert_eq!(club.owed("04").await, ["anna 31.00", "nina 465.00"]);
}

#[tokio::test]
async fn an_invoice_of_format_12_that_turns_out_free_keeps_its_number() {
    let club = Club::in_format(12, &["anna"]).await;
    club.enter_price_list().await;
    club.change("invoicing", json!({"next_number": 7})).await;
    succeeded(club.admin_post("plans", &json!({"name": "New", "code": "NEW"})).await);
    club.set("anna", json!({"plan": "New"})).await;
    club.close_after(3).await;

    club.app.replica.set_format(NEWEST);
    succeeded(club.try_price("NEW", json!({"amount": "0", "from": "2026-03"})).await);
    club.app.service.continue_statements().await;
    assert_eq!(club.numbered("03").await, ["0007 0.00"]);
}
