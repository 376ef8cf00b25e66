//! Moving in from a program that has invoiced the fees up to a date.
//!
//! The plans and prices are those of [`Club::with_price_list`].

use serde_json::json;

use super::issuing::lines;
use crate::api::club::{Club, email, succeeded};
use crate::api::fixture::{OPERATOR, PASSWORD, post};
use crate::api::imports;

const OLD_MEMBERS: &str = "Email,Plan,Member since\n\
    ada@example.com,Resident,2021-05-17\n\
    ben@example.com,Lite,2026-01-01\n\
    cleo@example.com,Lite,\n";
const ADA: &str = "Email,Plan,Member since\nada@example.com,Resident,2026-01-01\n";

impl Club {
    pub(crate) async fn import_members(&self, file: &str) {
        let report = imports::send(&self.app, OPERATOR, "members", file.as_bytes()).await;
        assert_eq!(report.body["refused"], 0, "{report:?}");
    }

    /// It is 25 March, and fees are invoiced in advance.
    async fn about_to_move_in() -> Self {
        let club = Self::with_price_list(&[]).await;
        club.change("invoicing", json!({"fees_in_advance": true, "from": "1970-01"})).await;
        club.go_to("03-25", 9).await;
        club
    }

    async fn add_resident(&self, name: &str, first_day: &str) {
        let member = json!({"email": email(name), "plan": "Resident", "plan_from": first_day});
        succeeded(self.admin_post("users", &member).await);
    }

    async fn move_in(&self, until: &str) {
        let settings = self.change("invoicing", json!({"invoiced_until": until})).await;
        assert_eq!(settings["invoiced_until"], until);
    }
}

const ONLY_APRIL: [&str; 3] = ["ada 310.00", "ben 31.00", "cleo 31.00"];

#[tokio::test]
async fn old_members_owe_only_later_fees_whether_they_come_before_or_after_the_answer() {
    let before = Club::about_to_move_in().await;
    before.import_members(OLD_MEMBERS).await;
    before.move_in("2026-03-31").await;

    let after = Club::about_to_move_in().await;
    after.move_in("2026-03-31").await;
    after.import_members(OLD_MEMBERS).await;

    for club in [before, after] {
        assert_eq!(club.owed("02").await, [""; 0]);
        assert_eq!(club.owed("03").await, ONLY_APRIL);
        club.close_after(3).await;
        assert_eq!(club.owed("03").await, ONLY_APRIL);
        assert_eq!(club.owed("04").await, ONLY_APRIL);
    }
}

#[tokio::test]
async fn fees_in_advance_from_the_month_before_the_first_one_mean_the_same() {
    let club = Club::about_to_move_in().await;
    club.change("invoicing", json!({"first_month": "2026-03"})).await;
    club.change("invoicing", json!({"fees_in_advance": true, "from": "2026-02"})).await;
    club.import_members(OLD_MEMBERS).await;

    assert_eq!(club.owed("03").await, ONLY_APRIL);
}

#[tokio::test]
async fn a_change_within_the_invoiced_days_is_owed_or_given_back() {
    let club = Club::about_to_move_in().await;
    club.import_members(OLD_MEMBERS).await;
    club.move_in("2026-03-31").await;

    club.set("ben", json!({"plan": "Resident", "plan_from": "2026-03-26"})).await;
    succeeded(club.end("ada", "03-28", true).await);

    let of_ben =
        ["Lite 03-26 03-31 -6.00", "Resident 03-26 03-31 60.00", "Resident 04-01 04-30 310.00"];
    assert_eq!(lines(&club.issue("ben").await), of_ben);
    assert_eq!(lines(&club.issue("ada").await), ["Resident 03-29 03-31 -30.00"]);
}

#[tokio::test]
async fn a_newcomer_is_invoiced_here_and_an_old_member_who_is_added_later_is_not() {
    let club = Club::about_to_move_in().await;
    club.move_in("2026-03-31").await;

    for (name, first_day) in [("new", "2026-03-25"), ("old", "2026-02-01")] {
        club.app.register(&email(name)).await;
        club.set(name, json!({"plan": "Resident", "plan_from": first_day})).await;
    }
    assert_eq!(club.owed("03").await, ["new 380.00", "old 310.00"]);
}

#[tokio::test]
async fn the_date_may_lie_within_a_month_or_in_the_next_one() {
    for (until, march, april) in [
        ("2026-03-15", vec!["ada 470.00"], vec!["ada 310.00"]),
        ("2026-04-30", vec![], vec!["ada 310.00"]),
    ] {
        let club = Club::about_to_move_in().await;
        club.import_members(ADA).await;
        club.move_in(until).await;

        assert_eq!(club.owed("03").await, march, "{until}");
        assert_eq!(club.owed("04").await, april, "{until}");
        club.close_after(3).await;
        assert_eq!(club.owed("04").await, april, "{until}");
    }
}

#[tokio::test]
async fn a_newcomer_stays_one_once_the_month_of_the_answer_is_closed() {
    let club = Club::about_to_move_in().await;
    club.move_in("2026-04-30").await;
    club.add_resident("nina", "2026-03-26").await;
    assert_eq!(club.owed("03").await, ["nina 370.00"]);

    club.close_after(3).await;
    club.set("nina", json!({"phone": "030 1234"})).await;
    assert_eq!(club.owed("04").await, ["nina 310.00"]);
}

#[tokio::test]
async fn a_monthly_credit_that_is_added_after_the_answer_is_given() {
    let club = Club::about_to_move_in().await;
    club.import_members(ADA).await;
    club.move_in("2026-03-31").await;

    let credit = json!({"user": email("ada"), "unit_amount": "-20", "description": "Noise", "from": "2026-03-01"});
    club.sell(credit).await;
    assert_eq!(club.owed("03").await, ["ada 270.00"]);
}

#[tokio::test]
async fn prorating_may_be_chosen_after_the_answer() {
    for prorate in [true, false] {
        let club = Club::about_to_move_in().await;
        club.change("invoicing", json!({"prorate": !prorate, "from": "2026-03"})).await;
        club.move_in("2026-03-31").await;
        club.import_members("Email,Plan,Member since\nada@example.com,Resident,2026-03-17\n").await;

        club.change("invoicing", json!({"prorate": prorate, "from": "2026-03"})).await;
        assert_eq!(club.owed("03").await, ["ada 310.00"], "{prorate}");
    }
}

#[tokio::test]
async fn a_corrected_answer_forgets_nothing_that_has_happened_since_the_first() {
    let club = Club::about_to_move_in().await;
    club.import_members(OLD_MEMBERS).await;
    club.move_in("2026-03-31").await;
    club.set("ben", json!({"plan": "Resident", "plan_from": "2026-03-26"})).await;
    club.add_resident("nina", "2026-03-27").await;
    club.go_to("03-29", 9).await;

    club.move_in("2026-04-30").await;
    assert_eq!(club.owed("03").await, ["ben 54.00", "nina 360.00"]);
}

#[tokio::test]
async fn the_answer_may_come_after_a_newcomers_invoice() {
    for day_of_answer in ["03-26", "04-02"] {
        let club = Club::about_to_move_in().await;
        club.import_members(ADA).await;
        club.add_resident("nina", "2026-03-25").await;
        club.issue("nina").await;

        club.go_to(day_of_answer, 9).await;
        club.move_in("2026-03-31").await;
        assert_eq!(club.owed("03").await, ["ada 310.00", "nina 380.00"], "{day_of_answer}");
    }
}

#[tokio::test]
async fn a_link_invoices_nobody_for_the_days_before_they_join() {
    let club = Club::with_price_list(&[]).await;
    let terms = json!({"plan": "Resident", "plan_from": "2026-03-05", "max_uses": 50, "expires_in_days": 90});
    let link = succeeded(club.admin_post("invites", &terms).await);
    club.go_to("04-16", 9).await;

    let body = json!({"email": email("ada"), "password": PASSWORD, "invite": link["token"]});
    succeeded(club.app.send(post("/api/v1/users").json(&body)).await);
    assert_eq!(club.owed("03").await, [""; 0]);
    assert_eq!(club.owed("04").await, ["ada 155.00"]);
}

#[tokio::test]
async fn an_imported_employee_is_in_the_company_from_the_day_of_joining() {
    let club = Club::with_price_list(&[]).await;
    club.go_to("04-03", 9).await;

    club.import_members("Email,Plan,Team,Member since\nann@example.com,Flex,Acme,2026-03-02\n")
        .await;
    assert_eq!(club.owed("03").await, ["Acme 183.87"]);
}

#[tokio::test]
async fn billing_details_are_imported_and_exported() {
    let club = Club::with_price_list(&[]).await;
    let file = "Email,Name,Billing address,VAT number\n\
        ada@example.com,Ada,\"1 Main Street\n10115 Berlin\",DE123456789\n";
    club.import_members(file).await;

    let billing = club.read(&format!("users/{}", email("ada"))).await["billing"].take();
    assert_eq!(billing["address"], "1 Main Street\n10115 Berlin");
    assert_eq!(billing["vat_number"], "DE123456789");

    let other = Club::with_price_list(&[]).await;
    other.import_members(&club.file("members").await).await;
    assert_eq!(other.read(&format!("users/{}", email("ada"))).await["billing"], billing);
}

#[tokio::test]
async fn a_member_who_is_imported_with_a_first_day_after_the_answer_is_a_newcomer() {
    let club = Club::about_to_move_in().await;
    club.move_in("2026-03-31").await;

    club.import_members(&format!("{ADA}ivy@example.com,Resident,2026-03-25\n")).await;
    assert_eq!(club.owed("03").await, ["ada 310.00", "ivy 380.00"]);
}

#[tokio::test]
async fn a_new_company_gets_the_address_beside_its_vat_number_from_several_columns() {
    let club = Club::with_price_list(&[]).await;
    let file = "Email,Company,Billing address,Postcode,City,Country,VAT number\n\
        ben@example.com,Bolt,2 Home Lane,,,,\n\
        eva@example.com,Acme,3 Home Lane,,,,DE987654321\n\
        ada@example.com,Bolt,1 Main Street,10115,Berlin,Germany,DE123456789\n";
    club.import_members(file).await;

    assert!(club.read("teams/Acme").await["billing"].is_null());
    let billing = club.read("teams/Bolt").await["billing"].take();
    assert_eq!(billing["address"], "1 Main Street\n10115 Berlin\nGermany");
    assert_eq!(billing["vat_number"], "DE123456789");
}
