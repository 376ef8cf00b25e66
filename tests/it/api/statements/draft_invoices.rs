//! The file of draft invoices: prorated fees, companies that pay, and the guide's example.

use serde_json::json;

use super::{cells, rows};
use crate::api::club::{Club, days, email, hours, succeeded, with_overage};
use crate::api::fixture::{OPERATOR, delete, patch};

const GUIDE: &str = include_str!("../../../../docs/guide/invoicing/2026-03.csv");

/// A day costs 1 in LITE and 10 in FLEX, in a month of 31 days.
async fn prorating(members: &[&str]) -> Club {
    let club = Club::new(members).await;
    club.change("invoicing", json!({"currency": "EUR", "prorate": true})).await;
    club.add_priced_plan("LITE", "31").await;
    club.add_priced_plan("FLEX", "310").await;
    club
}

async fn pause(club: &Club, name: &str, from: &str, until: &str) {
    let days = json!({"from": format!("2026-{from}"), "until": format!("2026-{until}")});
    succeeded(club.admin_post(&format!("users/{}/membership/pause", email(name)), &days).await);
}

#[tokio::test]
async fn a_replaced_plan_and_the_days_before_a_pause_are_owed() {
    let club = prorating(&["anna"]).await;
    club.set("anna", json!({"plan": "LITE"})).await;
    club.set("anna", json!({"plan": "FLEX", "plan_from": "2026-05-06"})).await;
    pause(&club, "anna", "05-11", "05-24").await;

    let wanted = ["anna LITE 1 5.00", "anna FLEX 1 50.00", "anna FLEX 1 70.00"];
    assert_eq!(club.invoices("05").await, wanted);

    club.change("invoicing", json!({"prorate": false})).await;
    assert_eq!(club.invoices("05").await, ["anna FLEX 1 310.00"]);
}

#[tokio::test]
async fn the_default_plan_is_owed_between_two_pauses() {
    let club = prorating(&["anna"]).await;
    club.change("settings", json!({"default_plan": "LITE"})).await;
    pause(&club, "anna", "05-05", "05-10").await;
    pause(&club, "anna", "05-20", "06-05").await;
    assert_eq!(club.invoices("05").await, ["anna LITE 1 4.00", "anna LITE 1 9.00"]);
}

#[tokio::test]
async fn the_default_plan_is_owed_from_joining_until_a_pause() {
    // Anna joins on 2 March.
    let club = prorating(&["anna"]).await;
    club.change("settings", json!({"default_plan": "LITE"})).await;
    pause(&club, "anna", "03-20", "04-30").await;
    assert_eq!(club.invoices("03").await, ["anna LITE 1 18.00"]);
}

#[tokio::test]
async fn a_day_beyond_a_pass_does_not_cost_another_pass() {
    let club = prorating(&["anna"]).await;
    club.plan("anna", &[days(0, "desk")]).await;
    let mut pass = with_overage(days(1, "desk"));
    pass["code"] = "FLEX".into();
    club.pass("anna", pass).await;
    for date in ["03-09", "03-10"] {
        club.book("anna", &club.desk, date, (9, 10)).await;
    }

    let file = club.file("invoices?month=2026-03").await;
    let lines = cells(&file, &["Description", "Quantity", "UnitAmount"]);
    assert_eq!(lines, ["Use beyond the pass · 2026-03-10 1", "FLEX · 2026-03-02 1 310.00"]);
}

#[tokio::test]
async fn a_plan_that_is_taken_away_without_a_date_is_not_owed() {
    let club = prorating(&["anna"]).await;
    club.set("anna", json!({"plan": "FLEX"})).await;
    club.go_to("05-20", 9).await;
    club.set("anna", json!({"plan": null})).await;

    assert_eq!(club.lines("05").await, ["anna plan 0 ..05-20"]);
    assert_eq!(club.invoices("05").await, [""; 0]);
}

#[tokio::test]
async fn the_day_of_a_swap_of_desks_is_owed_once() {
    let club = prorating(&["anna"]).await;
    let desks = club.add_desks(2).await;
    club.set_desk(&desks[0], json!({"assigned_to": email("anna"), "code": "LITE"})).await;
    club.go_to("05-11", 9).await;
    club.set_desk(&desks[0], json!({"assigned_to": null})).await;
    club.set_desk(&desks[1], json!({"assigned_to": email("anna"), "code": "LITE"})).await;
    assert_eq!(club.invoices("05").await, ["anna LITE 1 10.00", "anna LITE 1 21.00"]);
}

/// Acme pays for Anna and Boris, who have the plan FLEX.
async fn with_company() -> Club {
    let club = prorating(&["anna", "boris"]).await;
    club.team(&["anna", "boris"], &[]).await;
    club.price("FREE", "0").await;
    let billing =
        json!({"code": "FREE", "pays_for_members": true, "billing_email": "pay@acme.example"});
    club.change("teams/Acme", billing).await;
    for name in ["anna", "boris"] {
        club.set(name, json!({"plan": "FLEX"})).await;
    }
    club
}

#[tokio::test]
async fn a_company_gets_one_invoice_for_its_people() {
    let club = with_company().await;
    club.sell(json!({"code": "LITE", "user": email("anna"), "from": "2026-04-01"})).await;
    pause(&club, "anna", "04-01", "04-30").await;

    let file = club.file("invoices?month=2026-04").await;
    assert_eq!(
        cells(&file, &["ContactName", "EmailAddress", "DueDate", "Description", "UnitAmount"]),
        [
            "Acme pay@acme.example 2026-05-14 LITE · anna@example.com · 2026-04-01 – 2026-04-30 31.00",
            "Acme pay@acme.example 2026-05-14 FLEX · boris@example.com 310.00",
        ]
    );
    let numbers = cells(&file, &["InvoiceNumber"]);
    assert_eq!(numbers[0], numbers[1]);

    let team = &rows(&file)[0]["Payer"];
    assert_eq!(club.file(&format!("invoices?month=2026-04&payer={team}")).await, file);
    for nothing in ["fees=false", "part=2"] {
        assert_eq!(rows(&club.file(&format!("invoices?month=2026-04&{nothing}")).await), []);
    }
}

#[tokio::test]
async fn a_company_pays_from_one_month_until_another() {
    let club = with_company().await;
    let change = |pays, from| json!({"pays_for_members": pays, "pays_from": from});
    club.change("teams/Acme", json!({"pays_for_members": false})).await;
    club.change("teams/Acme", change(true, "2026-05")).await;
    club.change("teams/Acme", change(false, "2026-06")).await;

    let own = ["anna FLEX 1 310.00", "boris FLEX 1 310.00"];
    assert_eq!(club.invoices("04").await, own);
    assert_eq!(club.invoices("05").await, ["Acme FLEX 1 310.00"; 2]);
    assert_eq!(club.invoices("06").await, own);
    assert_eq!(club.read("teams/Acme").await["pays_from"], "2026-06");
}

#[tokio::test]
async fn a_line_without_any_name_is_described_in_words() {
    let club = Club::new(&["anna"]).await;
    club.plan("anna", &[with_overage(days(0, "desk"))]).await;
    club.book("anna", &club.desk, "03-09", (9, 10)).await;

    let file = club.file("invoices?month=2026-03").await;
    assert_eq!(cells(&file, &["Description"]), ["Use beyond the allowance · 2026-03-09"]);
}

#[tokio::test]
async fn a_correction_goes_to_whoever_has_paid_for_its_month() {
    let club = with_company().await;
    club.go_to("05-02", 9).await;
    succeeded(club.close("04").await);
    let closed = club.file("invoices?month=2026-04").await;

    club.change("teams/Acme", json!({"pays_for_members": false, "name": "Acme Ltd"})).await;
    club.sell(json!({"code": "LITE", "user": email("anna"), "date": "2026-04-20"})).await;
    assert_eq!(club.file("invoices?month=2026-04").await, closed);
    assert_eq!(
        club.invoices("05").await,
        ["Acme Ltd LITE 1 31.00", "anna FLEX 1 310.00", "boris FLEX 1 310.00"]
    );
}

#[tokio::test]
async fn a_company_also_pays_the_correction_of_a_month_without_lines() {
    let club = with_company().await;
    club.set("anna", json!({"plan": null})).await;
    club.go_to("05-02", 9).await;
    succeeded(club.close("04").await);

    club.change("teams/Acme", json!({"pays_for_members": false})).await;
    club.sell(json!({"code": "LITE", "user": email("anna"), "date": "2026-04-20"})).await;
    assert_eq!(club.invoices("05").await, ["Acme LITE 1 31.00", "boris FLEX 1 310.00"]);
}

#[tokio::test]
async fn a_companys_invoice_does_not_name_an_erased_member() {
    let club = with_company().await;
    club.change("settings", json!({"invoice_names_days": 90})).await;
    club.go_to("04-20", 9).await;
    let erase = delete(&format!("/api/v1/admin/users/{}", email("anna")));
    assert!(club.app.send(erase.token(OPERATOR)).await.status.is_success());

    let file = club.file("invoices?month=2026-04").await;
    assert_eq!(cells(&file, &["ContactName", "Code"]), ["Acme FLEX", "Acme FLEX"]);
    assert!(file.contains("boris") && !file.contains("anna"), "{file}");
}

#[tokio::test]
async fn a_text_stays_text_in_a_spreadsheet() {
    let club = prorating(&["anna"]).await;
    succeeded(club.try_price("4400", json!({"amount": "5", "description": "=1+1"})).await);
    club.sell(json!({"code": "4400", "user": email("anna")})).await;

    let file = club.file("invoices?month=2026-03").await;
    assert_eq!(cells(&file, &["Description", "Quantity", "Code"]), ["'=1+1 · 2026-03-02 1 4400"]);
}

/// `scripts/steps/hledger` runs the guide's command on this file.
#[tokio::test]
async fn the_guides_example_is_what_mesto_exports() {
    let club = Club::new(&["anna"]).await;
    club.change("invoicing", json!({"currency": "EUR", "prorate": true})).await;
    let mut allowance = with_overage(hours(4, "room"));
    allowance["code"] = "ROOM".into();
    let plan = json!({"name": "Flex 10", "code": "FLEX-10", "allowances": [allowance]});
    succeeded(club.admin_post("plans", &plan).await);
    club.price("FLEX-10", "190").await;
    for (code, amount, text) in [("ROOM", "18", "Extra room hours"), ("4400", "8.50", "Lunch")] {
        succeeded(club.try_price(code, json!({"amount": amount, "description": text})).await);
    }

    let terms = json!({"customer_ref": "C-17", "plan": "Flex 10", "plan_from": "2026-03-25"});
    club.set("anna", terms).await;
    succeeded(club.call("anna", patch("/api/v1/me").json(&json!({"display_name": "Anna"}))).await);
    club.book("anna", &club.room, "03-26", (9, 15)).await;
    club.sell(json!({"code": "4400", "quantity": 3, "user": email("anna"), "date": "2026-03-26"}))
        .await;

    // An id depends on the commands before it.
    let without_ids = |file: &str| {
        let mut all = rows(file);
        for row in &mut all {
            row.retain(|column, _| column != "Payer" && column != "InvoiceNumber");
        }
        all
    };
    let file = club.file("invoices?month=2026-03").await;
    assert_eq!(without_ids(&file), without_ids(GUIDE), "{file}");
}
